package equivalent

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestEquivalentCommandsHaveNoSecrets(t *testing.T) {
	translator := newTranslator()
	const secret = "314159" // also valid as an MFA code and, with two more digits, as base64
	const topic, device = "&TopicArn=arn:aws:sns:r:111111111111:t", "&SerialNumber=arn:aws:iam::111111111111:mfa/amy"
	for _, s := range []struct{ service, request, want string }{
		{"iam", "CreateLoginProfile&UserName=amy&Password=%&PasswordResetRequired=true", "--password '<password>' --password-reset-required --user-name amy"},
		{"iam", "ChangePassword&OldPassword=%&NewPassword=%", "--new-password '<new-password>' --old-password '<old-password>'"},
		{"iam", "EnableMFADevice&UserName=amy&AuthenticationCode1=%&AuthenticationCode2=%" + device, "--authentication-code2 '<authentication-code2>'"},
		{"iam", "UpdateAccountPasswordPolicy&MinimumPasswordLength=12&AllowUsersToChangePassword=true", "change-password --minimum-password-length 12"},
		{"sts", "GetSessionToken&TokenCode=%" + device, "--token-code '<token-code>'"},
		{"sts", "AssumeRoleWithWebIdentity&RoleArn=arn:aws:iam::111111111111:role/r&RoleSessionName=ci&WebIdentityToken=%", "'<web-identity-token>'"},
		{"sns", "Subscribe&Protocol=https&Endpoint=https://chat.test/%" + topic, "--notification-endpoint '<endpoint>'"},
		{"sns", "Subscribe&Protocol=email&Endpoint=amy@mail.test" + topic, "--notification-endpoint amy@mail.test"},
		{"sns", "ConfirmSubscription&Token=%" + topic, "--token '<token>'"},
		{"ec2", "ModifyInstanceAttribute&InstanceId=i-1&UserData.Value=%00", `--user-data '{"Value":"<user-data>"}'`},
		{"ec2", "ModifyInstanceAttribute&InstanceId=i-1&Attribute=userData&Value=%00", "--value '<value>'"},
		{"ec2", "CreateLaunchTemplate&LaunchTemplateName=web&LaunchTemplateData.UserData=%00&ClientToken=abc", `'{"UserData":"<user-data>"}' --launch-template-name web`},
		{"ec2", "CreateTags&ResourceId.1=i-1&Tag.1.Key=k&Tag.1.Value=-----BEGIN+PRIVATE+KEY-----%", `"Value":"<value>"`},
		{"cloudformation", "CreateChangeSet&StackName=s&ChangeSetName=c&TemplateBody=%", "--template-body file://template.yaml"},
		{"iam", "CreateVirtualMFADevice&VirtualMFADeviceName=amy", "--bootstrap-method QRCodePNG --outfile mfa.png"},
	} {
		got, err := translator.Translate([]Request{query(s.service, "Action="+strings.ReplaceAll(s.request, "%", secret))})
		require.NoError(t, err)
		if strings.Contains(got.CLI+got.Boto3+got.Terraform, secret) || !strings.Contains(got.CLI, s.want) {
			t.Errorf("%s: got %+v, want %s and no secret", s.request, got, s.want)
		}
	}
}
