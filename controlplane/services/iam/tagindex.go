package iam

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.IdentitiesByName.Prefix(c, store.IAMName(c.Account, model.IAMUser, "")) {
			all[row.ARN()] = row.Tags
		}
		for row := range store.IdentitiesByName.Prefix(c, store.IAMName(c.Account, model.IAMRole, "")) {
			all[row.ARN()] = row.Tags
		}
		for row := range store.ManagedPoliciesByName.Prefix(c, store.IAMName(c.Account, "policy", "")) {
			all[row.ARN()] = row.Tags
		}
		for row := range store.InstanceProfilesByName.Prefix(c, store.IAMName(c.Account, "instance-profile", "")) {
			all[row.ARN()] = row.Tags
		}
		for row := range store.MFADevices.Prefix(c, serial(c.Account, "/", "")) {
			all[row.ID] = row.Tags
		}
		for row := range store.OIDCProviders.Prefix(c, issuerARN(c.Account, "")) {
			all[row.ID] = row.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		name := t.Parsed().Name()
		switch kind, _ := t.Parsed().Split(); kind {
		case "user":
			return t.Run("iam:TagUser", &iam.TagUserRequest{UserName: &name, Tags: tagsOf(tags)})
		case "role":
			return t.Run("iam:TagRole", &iam.TagRoleRequest{RoleName: &name, Tags: tagsOf(tags)})
		case "instance-profile":
			return t.Run("iam:TagInstanceProfile", &iam.TagInstanceProfileRequest{InstanceProfileName: &name, Tags: tagsOf(tags)})
		case "mfa":
			return t.Run("iam:TagMFADevice", &iam.TagMFADeviceRequest{SerialNumber: &t.ARN, Tags: tagsOf(tags)})
		case "oidc-provider":
			return t.Run("iam:TagOpenIDConnectProvider", &iam.TagOpenIDConnectProviderRequest{OpenIDConnectProviderArn: &t.ARN, Tags: tagsOf(tags)})
		default:
			return t.Run("iam:TagPolicy", &iam.TagPolicyRequest{PolicyArn: &t.ARN, Tags: tagsOf(tags)})
		}
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		name := t.Parsed().Name()
		switch kind, _ := t.Parsed().Split(); kind {
		case "user":
			return t.Run("iam:UntagUser", &iam.UntagUserRequest{UserName: &name, TagKeys: keys})
		case "role":
			return t.Run("iam:UntagRole", &iam.UntagRoleRequest{RoleName: &name, TagKeys: keys})
		case "instance-profile":
			return t.Run("iam:UntagInstanceProfile", &iam.UntagInstanceProfileRequest{InstanceProfileName: &name, TagKeys: keys})
		case "mfa":
			return t.Run("iam:UntagMFADevice", &iam.UntagMFADeviceRequest{SerialNumber: &t.ARN, TagKeys: keys})
		case "oidc-provider":
			return t.Run("iam:UntagOpenIDConnectProvider", &iam.UntagOpenIDConnectProviderRequest{OpenIDConnectProviderArn: &t.ARN, TagKeys: keys})
		default:
			return t.Run("iam:UntagPolicy", &iam.UntagPolicyRequest{PolicyArn: &t.ARN, TagKeys: keys})
		}
	},
}
