package iam_test

import (
	"cmp"
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	gen "github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

// Each case has a Deny on one condition key, a request that it stops, and one that it does not.
func TestDenyOnConditionKeys(t *testing.T) {
	c := newCloud(t)
	const boundary = "arn:aws:iam::aws:policy/ReadOnlyAccess"
	tags := func(key string) []args { return []args{{"Key": key, "Value": "a", "TagKey": key, "TagValue": "a"}} }
	c.do("iam:CreateRole", args{"RoleName": "bounded", "AssumeRolePolicyDocument": trust, "PermissionsBoundary": boundary, "Tags": tags("team")})
	c.do("iam:CreateRole", args{"RoleName": "free", "AssumeRolePolicyDocument": trust})
	tagged, plain := member(c.do("kms:CreateKey", args{"Tags": tags("team")}), "KeyId"), member(c.do("kms:CreateKey", nil), "KeyId")
	c.do("kms:CreateAlias", args{"AliasName": "alias/a", "TargetKeyId": tagged})
	for i, test := range []struct {
		key, value, action string
		stopped, allowed   args
	}{
		{"iam:PermissionsBoundary", boundary, "iam:UpdateRole", args{"RoleName": "BOUNDED"}, args{"RoleName": "free"}},
		{"iam:ResourceTag/team", "a", "iam:GetRole", args{"RoleName": "BOUNDED"}, args{"RoleName": "free"}},
		{"aws:RequestTag/x", "a", "iam:TagRole", args{"RoleName": "free", "Tags": tags("x")}, args{"RoleName": "free", "Tags": tags("y")}},
		{"aws:RequestTag/x", "a", "kms:CreateKey", args{"Tags": tags("x")}, args{"Tags": tags("y")}},
		{"aws:RequestTag/x", "a", "sts:GetFederationToken", args{"Name": "vi", "Tags": tags("x")}, args{"Name": "vi", "Tags": tags("y")}},
		{"aws:ResourceTag/team", "a", "kms:DescribeKey", args{"KeyId": "alias/a"}, args{"KeyId": plain}},
		{"kms:RequestAlias", "alias/a", "kms:DescribeKey", args{"KeyId": "alias/a"}, args{"KeyId": tagged}},
		{"kms:BypassPolicyLockoutSafetyCheck", "true", "kms:CreateKey", args{"BypassPolicyLockoutSafetyCheck": true}, nil},
		{"kms:RotationPeriodInDays", "365", "kms:EnableKeyRotation", args{"KeyId": plain}, args{"KeyId": plain, "RotationPeriodInDays": 90}},
	} {
		user := c.user(fmt.Sprint("u", i), allow("*"), denyIf("StringEquals", test.key, test.value))
		user.want(denied, test.action, test.stopped)
		user.do(test.action, test.allowed)
	}

	// The keys of a KMS key also hold when another service names it.
	for i, deny := range []args{denyIf("ForAnyValue:StringEquals", "kms:ResourceAliases", "alias/a"), denyIf("StringEquals", "aws:ResourceTag/team", "a")} {
		user := c.user(fmt.Sprint("v", i), allow("*"), deny, denyIf("StringNotEquals", "kms:KeySpec", "SYMMETRIC_DEFAULT"))
		for key, want := range map[string]bool{tagged: false, plain: true} {
			err := user.update(func(call *action.Call) error { return c.Require(call, kit.UseKey(call, key, "ec2", "Decrypt")...) })
			if (err == nil) != want {
				t.Errorf("%v: %v", deny, err)
			}
		}
	}

	// A provider is authorized by the ARN that it will have.
	user := c.user("w", allow("*"), args{"Effect": "Deny", "Action": "*", "Resource": myARN + "oidc-provider/id.example"})
	user.want(denied, "iam:CreateOpenIDConnectProvider", args{"Url": "https://id.example/"})
}

func TestSimulationAcrossAccounts(t *testing.T) {
	c := newCloud(t)
	c.user("amy", allow("sns:*"))
	const amy, mine, theirs = myARN + "user/amy", "arn:aws:sns:r:" + me + ":t", "arn:aws:sns:r:" + other + ":t"
	allowing := func(principal string) string {
		return document(args{"Effect": "Allow", "Action": "sns:*", "Resource": "*", "Principal": args{"AWS": principal}})
	}
	for _, test := range []struct {
		resource string
		more     args
		want     string
	}{
		{mine, args{}, "allowed"},
		{"arn:aws:sns:*:*:t", args{}, "allowed"},
		{theirs, args{}, "implicitDeny"},
		{theirs, args{"ResourceOwner": myARN + "root"}, "implicitDeny"},
		{"*", args{"ResourceOwner": "arn:aws:iam::" + other + ":root"}, "implicitDeny"},
		{theirs, args{"ResourcePolicy": allowing(other)}, "implicitDeny"},
		{theirs, args{"ResourcePolicy": allowing(amy)}, "allowed"},
		{theirs, args{"ResourcePolicy": allowing(me)}, "allowed"},
	} {
		for name, in := range map[string]args{
			"iam:SimulatePrincipalPolicy": {"PolicySourceArn": amy},
			"iam:SimulateCustomPolicy":    {"CallerArn": amy, "PolicyInputList": []string{document(allow("sns:*"))}},
		} {
			maps.Copy(in, test.more)
			in["ActionNames"], in["ResourceArns"] = []string{"sns:Publish"}, []string{test.resource}
			if got := member(c.do(name, in), "EvalDecision"); got != test.want {
				t.Errorf("%s %v: %s, want %s", name, in, got, test.want)
			}
		}
	}
}

// The sessions that services act in have no access key, so nothing but their policies tells them apart.
func TestDelegatedSessions(t *testing.T) {
	c := newCloud(t)
	role := member(c.do("iam:CreateRole", args{"RoleName": "r", "AssumeRolePolicyDocument": trust}), "RoleId")
	c.do("iam:PutRolePolicy", args{"RoleName": "r", "PolicyName": "own", "PolicyDocument": document(allow("*"))})
	c.user("amy", allow("*"), denyIf("ForAnyValue:StringEquals", "aws:CalledVia", "dlm.amazonaws.com"))
	amy := member(c.do("iam:GetUser", args{"UserName": "amy"}), "UserId")
	stop, start := []string{document(allow("ec2:Stop*"))}, []string{document(allow("ec2:Start*"))}
	try := func(call *action.Call, d model.Delegation) error {
		d.Service = cmp.Or(d.Service, "ec2.amazonaws.com")
		inner, err := c.ActFor(t.Context(), call.Tx, call.Owner(), d, "arn:aws:dlm:r:"+me+":policy/p")
		require.NoError(t, err)
		return c.Require(inner, wire.Resource{ARN: "*", Action: "ec2:StopInstances"})
	}
	for range 2 { // the second time from the cache
		for _, test := range []struct {
			model.Delegation
			may bool
		}{
			{model.Delegation{Principal: role, Passed: true}, true},
			{model.Delegation{Principal: role, Session: "s", Policies: start}, false},
			{model.Delegation{Principal: role, Session: "s", Policies: stop}, true},
			{model.Delegation{Principal: role, Session: "s", Policies: []string{myARN + "policy/deleted"}}, false},
			{model.Delegation{Federated: "f", Policies: stop}, true},
			{model.Delegation{Federated: "f"}, false},
			{model.Delegation{Principal: amy, MFA: true}, true},
			{model.Delegation{Principal: amy, Federated: "f"}, false},
			{model.Delegation{Principal: amy, Service: "dlm.amazonaws.com"}, false},
		} {
			if err := c.update(func(call *action.Call) error { return try(call, test.Delegation) }); (test.may && err != nil) || (!test.may && !apierr.Is(err, denied)) {
				t.Errorf("%+v: %v", test, err)
			}
		}
	}
	// The cache also follows changes within one transaction.
	err := c.update(func(call *action.Call) error {
		for _, action := range []string{"ec2:Start*", "ec2:Stop*", "ec2:Start*"} {
			in := &gen.PutRolePolicyRequest{RoleName: new("r"), PolicyName: new("own"), PolicyDocument: new(document(allow(action)))}
			if _, err := c.Run(call, "iam:PutRolePolicy", in); err != nil {
				return err
			}
			if err := try(call, model.Delegation{Principal: role, Passed: true}); (err == nil) != (action == "ec2:Stop*") {
				t.Errorf("with %s: %v", action, err)
			}
		}
		return nil
	})
	require.NoError(t, err)
}

// A session's token has its user's name, which may be another user's by now.
func TestSessionEndsWithItsUser(t *testing.T) {
	c := newCloud(t)
	amy := c.user("amy", allow("*"))
	amy.who.Service, amy.who.Session = "iam", &action.Session{Issued: time.Now().Add(time.Minute)}
	amy.do("iam:ListUsers", nil)
	amy.who.Session.By = "AK" + me // a key that is not hers
	amy.want("InvalidClientTokenId", "iam:ListUsers", nil)
	amy.who.Session = &action.Session{Issued: time.Now().Add(-time.Hour)}
	amy.want("InvalidClientTokenId", "iam:ListUsers", nil)
}
