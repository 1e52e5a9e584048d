package permissions

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

func init() {
	exempt["iam"] = map[string]string{
		"*Role RoleName":                         "the action is about the role, and does not hand it over",
		"*Role*y RoleName":                       "the action is about the role's policy or boundary",
		"List* RoleName":                         "it only reads",
		"UpdateRoleDescription RoleName":         "it only describes the role",
		"RemoveRoleFromInstanceProfile RoleName": "it takes the role away",
	}
	fixtures["iam"] = func(w *world) {
		const boundary = "arn:aws:iam::aws:policy/ReadOnlyAccess"
		name, tags := new("fixture"), []*iam.Tag{{Key: new("team"), Value: new("a")}}
		user := do[iam.CreateUserResponse](w, "iam:CreateUser", &iam.CreateUserRequest{UserName: name, Tags: tags, PermissionsBoundary: new(boundary)}).User
		do[iam.PutRolePermissionsBoundaryResult](w, "iam:PutRolePermissionsBoundary",
			&iam.PutRolePermissionsBoundaryRequest{RoleName: name, PermissionsBoundary: new(boundary)})
		policy := do[iam.CreatePolicyResponse](w, "iam:CreatePolicy", &iam.CreatePolicyRequest{
			PolicyName: name, Tags: tags, PolicyDocument: new(`{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"*","Resource":"*"}}`),
		}).Policy
		provider := do[iam.CreateOpenIDConnectProviderResponse](w, "iam:CreateOpenIDConnectProvider",
			&iam.CreateOpenIDConnectProviderRequest{Url: new("https://id.example"), Tags: tags})
		device := do[iam.CreateVirtualMFADeviceResponse](w, "iam:CreateVirtualMFADevice",
			&iam.CreateVirtualMFADeviceRequest{VirtualMFADeviceName: name, Tags: tags}).VirtualMFADevice
		linked := do[iam.CreateServiceLinkedRoleResponse](w, "iam:CreateServiceLinkedRole",
			&iam.CreateServiceLinkedRoleRequest{AWSServiceName: new("spot.amazonaws.com")}).Role
		do[iam.TagRoleResult](w, "iam:TagRole", &iam.TagRoleRequest{RoleName: linked.RoleName, Tags: tags})
		key := do[iam.CreateAccessKeyResponse](w, "iam:CreateAccessKey", &iam.CreateAccessKeyRequest{UserName: name}).AccessKey
		w.update(func(tx *store.Tx) error { // ChangePassword is about the caller. The root has no user, so it resolves to the empty name
			return store.Identities.Put(tx, &model.Identity{ID: "AIDACALLER", Account: account, Kind: model.IAMUser, Path: "/", Tags: model.Tags{"team": "a"}})
		})
		linkedARN, _ := arn.Parse(*linked.Arn)
		w.set(map[string]string{
			"UserName": *name, "RoleName": *name, "InstanceProfileName": *name, "PolicyName": *name, "VirtualMFADeviceName": *name, "Path": "/",
			"PolicyArn": *policy.Arn, "PolicySourceArn": *user.Arn, "SerialNumber": *device.SerialNumber, "AccessKeyId": *key.AccessKeyId,
			"OpenIDConnectProviderArn": *provider.OpenIDConnectProviderArn, "Url": "https://id.example",
			"AWSServiceName": "spot.amazonaws.com", "CustomSuffix": "",
			"DeletionTaskId": "task" + strings.TrimPrefix(linkedARN.Resource, "role") + "/" + strings.Repeat("0", 32),
		})
	}
}
