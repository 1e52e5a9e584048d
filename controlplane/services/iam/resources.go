package iam

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// general are the actions that are not about a single resource. Policies can only allow them on "*".
var general = []string{
	"CreateAccountAlias", "DeleteAccountAlias", "GetAccountAuthorizationDetails", "GetAccountSummary", "GetContextKeysForCustomPolicy",
	"ListAccountAliases", "ListGroups", "ListInstanceProfiles", "ListPolicies", "ListRoles", "ListUsers", "SimulateCustomPolicy",
	"GetAccountPasswordPolicy", "UpdateAccountPasswordPolicy", "DeleteAccountPasswordPolicy", "ListVirtualMFADevices",
	"ListOpenIDConnectProviders",
}

// withBoundary are the actions in which iam:PermissionsBoundary is the boundary that the user or role already has.
var withBoundary = []string{
	"AttachRolePolicy", "AttachUserPolicy", "DeleteRole", "DeleteRolePermissionsBoundary", "DeleteRolePolicy",
	"DeleteUserPermissionsBoundary", "DeleteUserPolicy", "DetachRolePolicy", "DetachUserPolicy", "GetRole", "PutRolePolicy",
	"PutUserPolicy", "UpdateAssumeRolePolicy", "UpdateRole", "UpdateRoleDescription",
}

var unsetKeys = map[string]string{
	"iam:FIDO-*":              "only virtual MFA devices are supported",
	"iam:RegisterSecurityKey": "only virtual MFA devices are supported",
	"iam:RoleTemplateARN":     "role templates are not supported",
}

// nameMembers has, by resource type, the member of a request that has the resource's name.
var nameMembers = map[string]string{
	model.IAMUser: "UserName", model.IAMGroup: "GroupName", model.IAMRole: "RoleName", "policy": "PolicyName",
	"instance-profile": "InstanceProfileName",
}

// withPath are the actions that create a resource at the request's Path.
var withPath = []string{"CreateGroup", "CreateInstanceProfile", "CreatePolicy", "CreateRole", "CreateUser"}

// resources returns what a request is about, as policies see it. types has the resource type of each action.
func resources(types map[string]string) func(*action.Call, string, wire.Input) []wire.Resource {
	return func(c *action.Call, name string, in wire.Input) []wire.Resource {
		if slices.Contains(general, name) {
			return nil
		}
		text := func(member string) string { return kit.Member(in, member) }
		target := wire.Resource{ARN: targetOf(c, text, name, types[name])}.With("iam:PolicyARN", text("PolicyArn")).
			With("iam:PermissionsBoundary", text("PermissionsBoundary")).With("iam:AWSServiceName", text("AWSServiceName"))
		if i := identityAt(c, target.ARN); i != nil && slices.Contains(withBoundary, name) {
			target = target.With("iam:PermissionsBoundary", i.Boundary)
		}
		switch name {
		case "UpdateUser", "UpdateGroup": // it must also be allowed on the new ARN, which will have the same tags
			next := ResourceNamed(c, target.ARN)
			if next.ARN = renamed(target.ARN, text("NewPath"), text("New"+nameMembers[types[name]])); next.ARN != target.ARN {
				return []wire.Resource{target, next}
			}
		case "AddRoleToInstanceProfile":
			return []wire.Resource{target, kit.PassRole(existing(c, model.IAMRole, text("RoleName")), "ec2.amazonaws.com", "")}
		}
		return []wire.Resource{target}
	}
}

// targetOf returns the ARN of the resource that a request acts on. text returns a member of the request.
func targetOf(c *action.Call, text func(member string) string, name, resourceType string) string {
	path, called := cmp.Or(text("Path"), "/"), text(nameMembers[resourceType])
	switch {
	case resourceType == "mfa" && arn.Is(text("SerialNumber")):
		return text("SerialNumber")
	case resourceType == "mfa":
		return serial(c.Account, path, text("VirtualMFADeviceName"))
	case resourceType == "oidc-provider" && arn.Is(text("OpenIDConnectProviderArn")):
		return text("OpenIDConnectProviderArn")
	case resourceType == "oidc-provider":
		return issuerARN(c.Account, issuerName(text("Url")))
	case text("AWSServiceName") != "":
		service := text("AWSServiceName")
		return arn.IAM(c.Account, model.IAMRole+servicePath+service+"/"+serviceRoleName(service, text("CustomSuffix")))
	case taskForm.MatchString(text("DeletionTaskId")):
		task := text("DeletionTaskId")
		return arn.IAM(c.Account, model.IAMRole+task[len("task"):strings.LastIndexByte(task, '/')])
	case text("PolicySourceArn") != "":
		return text("PolicySourceArn")
	case resourceType == "policy" && text("PolicyArn") != "":
		return text("PolicyArn")
	case slices.Contains(withPath, name):
		return arn.IAM(c.Account, resourceType+path+called)
	case name == "GetAccessKeyLastUsed":
		if k := store.AccessKeys.Get(c, text("AccessKeyId")); k != nil && k.Account == c.Account {
			called = k.User
		}
	}
	if called == "" && resourceType == model.IAMUser { // the caller's own
		if i, err := self(c); err == nil && i != nil {
			return i.ARN()
		}
	}
	return existing(c, resourceType, called)
}

// existing returns the ARN of a resource by its name, with its path and spelling if it exists.
func existing(c *action.Call, resourceType, name string) string {
	key := store.IAMName(c.Account, resourceType, name)
	if resourceType == "instance-profile" {
		if p := store.InstanceProfilesByName.First(c, key); p != nil {
			return p.ARN()
		}
	} else if i := store.IdentitiesByName.First(c, key); i != nil {
		return i.ARN()
	}
	return arn.IAM(c.Account, resourceType+"/"+name)
}

// renamed returns an ARN with another path or name. An empty one stays as it is.
func renamed(old, path, name string) string {
	first, last := strings.IndexByte(old, '/'), strings.LastIndexByte(old, '/')
	return old[:first] + cmp.Or(path, old[first:last+1]) + cmp.Or(name, old[last+1:])
}

// resourceTags is the service's Tags.
func resourceTags(c *action.Call, a arn.ARN) model.Tags {
	if a.Account != c.Account {
		return nil
	}
	switch resourceType, _ := a.Split(); resourceType {
	case "mfa":
		if d := store.MFADevices.Get(c, a.String()); d != nil {
			return d.Tags
		}
	case "oidc-provider":
		if p := store.OIDCProviders.Get(c, a.String()); p != nil {
			return p.Tags
		}
	case "policy":
		if p := policyNamed(c, c.Account, a.String()); p != nil {
			return p.Tags
		}
	case "instance-profile":
		if p, err := findProfile(c, a.Name()); err == nil && p.ARN() == a.String() {
			return p.Tags
		}
	default:
		if i := identityAt(c, a.String()); i != nil {
			return i.Tags
		}
	}
	return nil
}
