// Package cfn has the CloudFormation providers of IAM.
package cfn

import (
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{role, user, group, instanceProfile, managedPolicy, inlinePolicy, rolePolicy}

var role = &provider.Provider{
	Type: "AWS::IAM::Role", Key: "RoleName", Name: provider.Name{Property: "RoleName", Max: 64}, Tags: provider.ByAttribute("Arn"),
	Create: provider.Op{Action: "iam:CreateRole"},
	Read:   provider.Op{Action: "iam:GetRole", Result: "Role", Func: readIdentity},
	Delete: provider.Op{Action: "iam:DeleteRole", Edit: roles.removePolicies},
	Settings: []provider.Setting{roles.boundary(), roles.inlinePolicies(), roles.managedPolicies(), {
		Properties: []string{"AssumeRolePolicyDocument"},
		Set: provider.Op{Action: "iam:UpdateAssumeRolePolicy", Edit: func(_ *provider.Resource, request provider.Map) {
			request.Move("AssumeRolePolicyDocument", "PolicyDocument")
		}},
	}, {
		Properties: []string{"Description", "MaxSessionDuration"}, Defaults: provider.Map{"Description": "", "MaxSessionDuration": 3600},
		Set: provider.Op{Action: "iam:UpdateRole"},
	}},
}

func readIdentity(_ *provider.Resource, found provider.Map) {
	found["AssumeRolePolicyDocument"] = decoded(found.Text("AssumeRolePolicyDocument"))
	found["PermissionsBoundary"] = found.Get("PermissionsBoundary.PermissionsBoundaryArn")
}

var group = &provider.Provider{
	Type: "AWS::IAM::Group", Key: "GroupName", Name: provider.Name{Property: "GroupName", Max: 128},
	Create:   provider.Op{Action: "iam:CreateGroup"},
	Read:     provider.Op{Action: "iam:GetGroup", Result: "Group"},
	Delete:   provider.Op{Action: "iam:DeleteGroup", Edit: groups.removePolicies},
	Settings: []provider.Setting{groups.path(), groups.inlinePolicies(), groups.managedPolicies()},
}

var user = &provider.Provider{
	Type: "AWS::IAM::User", Key: "UserName", Name: provider.Name{Property: "UserName", Max: 64},
	Tags:   provider.Tags{ARN: func(r *provider.Resource) string { return r.Find().Text("Arn") }}, // it changes with the path
	Hidden: []string{"LoginProfile"},
	Create: provider.Op{Action: "iam:CreateUser"},
	Read:   provider.Op{Action: "iam:GetUser", Result: "User", Func: readIdentity},
	Delete: provider.Op{Action: "iam:DeleteUser", Edit: func(r *provider.Resource, request provider.Map) {
		users.removePolicies(r, request)
		leaveGroups(r, r.Props.List("Groups"))
		if r.Props.Has("LoginProfile") {
			deleteLogin(r, request)
		}
	}},
	Settings: []provider.Setting{users.path(), users.boundary(), users.inlinePolicies(), users.managedPolicies(), {
		Properties: []string{"Groups"},
		Set:        provider.Op{Func: setGroups},
		Get: provider.Op{Action: "iam:ListGroupsForUser", Func: func(_ *provider.Resource, found provider.Map) {
			found["Groups"] = found.Get("Groups.*.GroupName")
		}},
	}, {
		Properties: []string{"LoginProfile"},
		Set:        provider.Op{Func: setLogin},
		Unset:      provider.Op{Func: deleteLogin},
		Get: provider.Op{Action: "iam:GetLoginProfile", Func: func(r *provider.Resource, found provider.Map) {
			// IAM clears PasswordResetRequired when the user chooses a password, so it is not compared either.
			found["LoginProfile"] = r.Props["LoginProfile"]
			r.CannotCompare("LoginProfile", "a password cannot be read")
		}},
	}},
}

func setGroups(r *provider.Resource, _ provider.Map) {
	added, removed := r.Diff("Groups")
	leaveGroups(r, removed)
	for _, name := range added {
		r.Call("iam:AddUserToGroup", provider.Map{"UserName": r.ID, "GroupName": name})
	}
}

func leaveGroups(r *provider.Resource, names []any) {
	for _, name := range names {
		r.Try("iam:RemoveUserFromGroup", provider.Map{"UserName": r.ID, "GroupName": name})
	}
}

func setLogin(r *provider.Resource, _ provider.Map) {
	login := r.Props.Map("LoginProfile")
	request := provider.Map{"UserName": r.ID, "Password": login["Password"], "PasswordResetRequired": login.Bool("PasswordResetRequired")}
	if !r.Try("iam:GetLoginProfile", request.Pick("UserName")).Has("LoginProfile") {
		r.Call("iam:CreateLoginProfile", request)
		return
	}

	if login.Text("Password") == r.Old.Text("LoginProfile.Password") { // the user may have chosen another password
		delete(request, "Password")
	}
	r.Call("iam:UpdateLoginProfile", request)
}

func deleteLogin(r *provider.Resource, _ provider.Map) {
	r.Try("iam:DeleteLoginProfile", provider.Map{"UserName": r.ID})
}

var instanceProfile = &provider.Provider{
	Type: "AWS::IAM::InstanceProfile", Key: "InstanceProfileName", Name: provider.Name{Property: "InstanceProfileName", Max: 128},
	Create: provider.Op{Action: "iam:CreateInstanceProfile"},
	Read: provider.Op{Action: "iam:GetInstanceProfile", Result: "InstanceProfile", Func: func(_ *provider.Resource, found provider.Map) {
		found["Roles"] = found.Get("Roles.*.RoleName")
	}},
	Delete: provider.Op{Action: "iam:DeleteInstanceProfile", Edit: func(r *provider.Resource, _ provider.Map) { setRoles(r, nil) }},
	Settings: []provider.Setting{{
		Properties: []string{"Roles"},
		Set:        provider.Op{Func: func(r *provider.Resource, _ provider.Map) { setRoles(r, r.Props.List("Roles")) }},
	}},
}

func setRoles(r *provider.Resource, wanted []any) {
	actual := r.Find().List("Roles")
	for _, name := range value.Without(actual, wanted) {
		r.Call("iam:RemoveRoleFromInstanceProfile", provider.Map{"InstanceProfileName": r.ID, "RoleName": name})
	}
	for _, name := range value.Without(wanted, actual) {
		r.Call("iam:AddRoleToInstanceProfile", provider.Map{"InstanceProfileName": r.ID, "RoleName": name})
	}
}
