package iam_test

import (
	"context"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/compute/control"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	stopAll = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"ec2:StopInstances","Resource":"*"}}`
	trust   = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":{"Service":"ec2.amazonaws.com"},"Action":"sts:AssumeRole"}}`
)

func TestUsers(t *testing.T) {
	w := newWorld(t)
	u := ok[iam.CreateUserResponse](w, "CreateUser", "UserName", "amy", "Path", "/ops/", "Tags.member.1.Key", "team", "Tags.member.1.Value", "blue").User
	if *u.Arn != "arn:aws:iam::111111111111:user/ops/amy" || !strings.HasPrefix(*u.UserId, "AIDA") || len(*u.UserId) != 21 || *u.Tags[0].Value != "blue" {
		t.Errorf("the user is %s %s %v", *u.Arn, *u.UserId, u.Tags)
	}
	w.refuses("EntityAlreadyExists", "User with name AMY already exists.", "CreateUser", "UserName", "AMY")
	w.refuses("ValidationError", "reserved for the account", "CreateUser", "UserName", "root")
	w.refuses("ValidationError", "alphanumeric", "CreateUser", "UserName", "a b")
	w.refuses("ValidationError", "begin and end with /", "CreateUser", "UserName", "bob", "Path", "ops")
	w.refuses("NoSuchEntity", "The user with name bob cannot be found.", "GetUser", "UserName", "bob")
	if _, err := w.call("CreateUser"); err == nil {
		t.Error("a user without a name was made")
	}

	w.does("UpdateUser", "UserName", "amy", "NewUserName", "ann", "NewPath", "/")
	if got := ok[iam.GetUserResponse](w, "GetUser", "UserName", "ann").User; *got.UserId != *u.UserId || *got.Arn != "arn:aws:iam::111111111111:user/ann" {
		t.Errorf("the renamed user is %s %s", *got.UserId, *got.Arn)
	}
	w.does("DeleteUser", "UserName", "ann")
	if l := ok[iam.ListUsersResponse](w, "ListUsers"); l.Users == nil || len(l.Users) != 0 || *l.IsTruncated {
		t.Errorf("the list is %v", l)
	}
	if self := ok[iam.GetUserResponse](w, "GetUser").User; *self.Arn != "arn:aws:iam::111111111111:root" || self.UserName != nil {
		t.Errorf("the account's root is %v", self)
	}
}

func TestListsHavePages(t *testing.T) {
	w := newWorld(t)
	for i := range 7 {
		w.does("CreateUser", "UserName", fmt.Sprint("User", i), "Path", []string{"/a/", "/b/"}[i%2])
	}
	var names []string
	params := []string{"MaxItems", "3"}
	for {
		l := ok[iam.ListUsersResponse](w, "ListUsers", params...)
		for _, u := range l.Users {
			names = append(names, *u.UserName)
		}
		if !*l.IsTruncated {
			break
		}
		params = []string{"MaxItems", "3", "Marker", *l.Marker}
	}
	if got := strings.Join(names, " "); got != "User0 User1 User2 User3 User4 User5 User6" {
		t.Errorf("the pages have %s", got)
	}
	if l := ok[iam.ListUsersResponse](w, "ListUsers", "PathPrefix", "/b/"); len(l.Users) != 3 {
		t.Errorf("below /b/ there are %d users", len(l.Users))
	}
	w.refuses("ValidationError", "token of the previous response", "ListUsers", "Marker", "x")
}

func TestGroups(t *testing.T) {
	w := newWorld(t)
	w.does("CreateUser", "UserName", "amy")
	w.does("CreateGroup", "GroupName", "ops")
	w.does("AddUserToGroup", "GroupName", "ops", "UserName", "amy")
	w.does("AddUserToGroup", "GroupName", "ops", "UserName", "amy")
	if g := ok[iam.GetGroupResponse](w, "GetGroup", "GroupName", "ops"); len(g.Users) != 1 || *g.Users[0].UserName != "amy" {
		t.Errorf("the group has %v", g.Users)
	}
	w.refuses("DeleteConflict", "remove users", "DeleteGroup", "GroupName", "ops")
	w.refuses("DeleteConflict", "from group", "DeleteUser", "UserName", "amy")
	w.does("UpdateGroup", "GroupName", "ops", "NewGroupName", "operators")
	if l := ok[iam.ListGroupsForUserResponse](w, "ListGroupsForUser", "UserName", "amy"); len(l.Groups) != 1 || *l.Groups[0].GroupName != "operators" {
		t.Errorf("the user is in %v", l.Groups)
	}
	w.does("RemoveUserFromGroup", "GroupName", "operators", "UserName", "amy")
	w.refuses("NoSuchEntity", "not in the group", "RemoveUserFromGroup", "GroupName", "operators", "UserName", "amy")
	w.does("DeleteGroup", "GroupName", "operators")
}

func TestInlinePolicies(t *testing.T) {
	w := newWorld(t)
	w.does("CreateRole", "RoleName", "deploy", "AssumeRolePolicyDocument", trust)
	w.does("PutRolePolicy", "RoleName", "deploy", "PolicyName", "stop", "PolicyDocument", stopAll)
	w.does("PutRolePolicy", "RoleName", "deploy", "PolicyName", "all", "PolicyDocument", strings.Replace(stopAll, "StopInstances", "*", 1))
	p := ok[iam.GetRolePolicyResponse](w, "GetRolePolicy", "RoleName", "deploy", "PolicyName", "stop")
	if document, err := url.PathUnescape(*p.PolicyDocument); err != nil || document != stopAll || strings.ContainsAny(*p.PolicyDocument, `{" +`) {
		t.Errorf("the document is %s", *p.PolicyDocument)
	}
	if l := ok[iam.ListRolePoliciesResponse](w, "ListRolePolicies", "RoleName", "deploy"); strings.Join(l.PolicyNames, " ") != "all stop" {
		t.Errorf("the role has %v", l.PolicyNames)
	}
	w.refuses("MalformedPolicyDocument", `line 1, column 53 (Statement.Effect)`, "PutRolePolicy", "RoleName", "deploy", "PolicyName", "x", "PolicyDocument", `{"Version":"2012-10-17","Statement":     {"Effect": "Yes","Action":"*","Resource":"*"}}`)
	w.refuses("LimitExceeded", "10240", "PutRolePolicy", "RoleName", "deploy", "PolicyName", "x", "PolicyDocument", strings.Replace(stopAll, "Stop", strings.Repeat("x", 10240), 1))
	w.refuses("DeleteConflict", "delete policies first", "DeleteRole", "RoleName", "deploy")
	w.does("DeleteRolePolicy", "RoleName", "deploy", "PolicyName", "stop")
	w.refuses("NoSuchEntity", "policy with name stop", "DeleteRolePolicy", "RoleName", "deploy", "PolicyName", "stop")
	w.does("DeleteRolePolicy", "RoleName", "deploy", "PolicyName", "all")
	w.does("DeleteRole", "RoleName", "deploy")
}

func TestManagedPolicies(t *testing.T) {
	w := newWorld(t)
	p := ok[iam.CreatePolicyResponse](w, "CreatePolicy", "PolicyName", "stop", "PolicyDocument", stopAll, "Description", "d").Policy
	w.refuses("EntityAlreadyExists", "Stop", "CreatePolicy", "PolicyName", "Stop", "PolicyDocument", stopAll)
	w.does("CreateUser", "UserName", "amy", "PermissionsBoundary", *p.Arn)
	w.does("AttachUserPolicy", "UserName", "amy", "PolicyArn", *p.Arn)
	w.does("AttachUserPolicy", "UserName", "amy", "PolicyArn", "arn:aws:iam::aws:policy/ReadOnlyAccess")
	w.refuses("NoSuchEntity", "does not exist", "AttachUserPolicy", "UserName", "amy", "PolicyArn", "arn:aws:iam::aws:policy/Nothing")
	w.refuses("ValidationError", "not valid", "AttachUserPolicy", "UserName", "amy", "PolicyArn", "arn:aws:iam::aws:user/x")
	if l := ok[iam.ListAttachedUserPoliciesResponse](w, "ListAttachedUserPolicies", "UserName", "amy"); len(l.AttachedPolicies) != 2 || *l.AttachedPolicies[0].PolicyName != "stop" {
		t.Errorf("attached are %v", l.AttachedPolicies)
	}
	if got := ok[iam.GetPolicyResponse](w, "GetPolicy", "PolicyArn", *p.Arn).Policy; *got.AttachmentCount != 1 || *got.PermissionsBoundaryUsageCount != 1 || *got.Description != "d" {
		t.Errorf("the policy is attached %d times", *got.AttachmentCount)
	}
	if l := ok[iam.ListEntitiesForPolicyResponse](w, "ListEntitiesForPolicy", "PolicyArn", *p.Arn); len(l.PolicyUsers) != 1 || l.PolicyRoles == nil {
		t.Errorf("the policy has %v", l.PolicyUsers)
	}
	for range 4 {
		w.does("CreatePolicyVersion", "PolicyArn", *p.Arn, "PolicyDocument", stopAll, "SetAsDefault", "true")
	}
	w.refuses("LimitExceeded", "VersionsPerPolicy: 5", "CreatePolicyVersion", "PolicyArn", *p.Arn, "PolicyDocument", stopAll)
	w.refuses("DeleteConflict", "default version", "DeletePolicyVersion", "PolicyArn", *p.Arn, "VersionId", "v5")
	w.does("SetDefaultPolicyVersion", "PolicyArn", *p.Arn, "VersionId", "v1")
	if l := ok[iam.ListPolicyVersionsResponse](w, "ListPolicyVersions", "PolicyArn", *p.Arn); len(l.Versions) != 5 || *l.Versions[0].VersionId != "v5" || !*l.Versions[4].IsDefaultVersion {
		t.Errorf("the versions are %v", l.Versions)
	}
	w.refuses("DeleteConflict", "attached to entities", "DeletePolicy", "PolicyArn", *p.Arn)
	w.does("DetachUserPolicy", "UserName", "amy", "PolicyArn", *p.Arn)
	w.refuses("NoSuchEntity", "was not found", "DetachUserPolicy", "UserName", "amy", "PolicyArn", *p.Arn)
	w.does("DeleteUserPermissionsBoundary", "UserName", "amy")
	w.refuses("DeleteConflict", "more than one version", "DeletePolicy", "PolicyArn", *p.Arn)
	for _, v := range []string{"v2", "v3", "v4", "v5"} {
		w.does("DeletePolicyVersion", "PolicyArn", *p.Arn, "VersionId", v)
	}
	w.does("DeletePolicy", "PolicyArn", *p.Arn)
	if l := ok[iam.ListPoliciesResponse](w, "ListPolicies", "OnlyAttached", "true"); len(l.Policies) != 1 || *l.Policies[0].PolicyName != "ReadOnlyAccess" {
		t.Errorf("attached are %v", l.Policies)
	}
	w.refuses("NoSuchEntity", "AWS managed", "DeletePolicy", "PolicyArn", "arn:aws:iam::aws:policy/ReadOnlyAccess")
	for _, p := range ok[iam.ListPoliciesResponse](w, "ListPolicies", "Scope", "AWS").Policies { // each has a document that can be read
		if *p.Path == "/aws-service-role/" {
			continue // only a service-linked role can have it
		}
		w.does("AttachUserPolicy", "UserName", "amy", "PolicyArn", *p.Arn)
		w.does("SimulatePrincipalPolicy", "PolicySourceArn", "arn:aws:iam::111111111111:user/amy", "ActionNames.member.1", "ec2:RunInstances")
		w.does("DetachUserPolicy", "UserName", "amy", "PolicyArn", *p.Arn)
	}
}

func TestAccessKeys(t *testing.T) {
	w := newWorld(t)
	w.does("CreateUser", "UserName", "amy")
	k := ok[iam.CreateAccessKeyResponse](w, "CreateAccessKey", "UserName", "amy").AccessKey
	if len(*k.AccessKeyId) != 20 || len(*k.SecretAccessKey) != 40 || *k.Status != "Active" || *k.UserName != "amy" {
		t.Errorf("the key is %v", k)
	}
	w.does("CreateAccessKey", "UserName", "amy")
	w.refuses("LimitExceeded", "AccessKeysPerUser: 2", "CreateAccessKey", "UserName", "amy")
	w.does("UpdateAccessKey", "UserName", "amy", "AccessKeyId", *k.AccessKeyId, "Status", "Inactive")
	w.refuses("DeleteConflict", "access keys", "DeleteUser", "UserName", "amy")
	w.does("UpdateUser", "UserName", "amy", "NewUserName", "ann")
	own := *w
	own.user = "ann"
	l := ok[iam.ListAccessKeysResponse](&own, "ListAccessKeys")
	if len(l.AccessKeyMetadata) != 2 {
		t.Fatalf("the user's own keys are %v", l.AccessKeyMetadata)
	}
	for _, m := range l.AccessKeyMetadata {
		if (*m.Status == "Inactive") != (*m.AccessKeyId == *k.AccessKeyId) {
			t.Errorf("%s is %s", *m.AccessKeyId, *m.Status)
		}
		own.does("DeleteAccessKey", "AccessKeyId", *m.AccessKeyId)
	}
	w.does("DeleteUser", "UserName", "ann")

	// The root user's access key can be replaced, but its last key cannot be removed.
	const old = "AKIA" + me
	w.refuses("DeleteConflict", "last active access key", "DeleteAccessKey", "AccessKeyId", old)
	w.refuses("DeleteConflict", "last active access key", "UpdateAccessKey", "AccessKeyId", old, "Status", "Inactive")
	w.does("CreateAccessKey")
	w.does("DeleteAccessKey", "AccessKeyId", old)
	if l := ok[iam.ListAccessKeysResponse](w, "ListAccessKeys"); len(l.AccessKeyMetadata) != 1 {
		t.Errorf("the account's own keys are %v", l.AccessKeyMetadata)
	}
	require.NoError(t, w.db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error { return control.EnsureRootAccount(tx, me, old, "s") }))
	if k, err := auth.FromStore(w.db)(context.Background(), old); k != nil || err != nil {
		t.Errorf("a server that starts brings a deleted key back: %v, %v", k, err)
	}
	w.refuses("NoSuchEntity", "cannot be found", "DeleteAccessKey", "AccessKeyId", "AKIA222222222222")
}

func TestInstanceProfiles(t *testing.T) {
	w := newWorld(t)
	w.does("CreateRole", "RoleName", "web", "AssumeRolePolicyDocument", trust, "MaxSessionDuration", "7200")
	w.does("CreateInstanceProfile", "InstanceProfileName", "web")
	w.does("AddRoleToInstanceProfile", "InstanceProfileName", "web", "RoleName", "web")
	w.refuses("LimitExceeded", "1", "AddRoleToInstanceProfile", "InstanceProfileName", "web", "RoleName", "web")
	if p := ok[iam.GetInstanceProfileResponse](w, "GetInstanceProfile", "InstanceProfileName", "web").InstanceProfile; len(p.Roles) != 1 || *p.Roles[0].MaxSessionDuration != 7200 {
		t.Errorf("the profile is %v", p)
	}
	if l := ok[iam.ListInstanceProfilesForRoleResponse](w, "ListInstanceProfilesForRole", "RoleName", "web"); len(l.InstanceProfiles) != 1 {
		t.Errorf("the role is in %v", l.InstanceProfiles)
	}
	w.refuses("DeleteConflict", "instance profile", "DeleteRole", "RoleName", "web")
	w.refuses("DeleteConflict", "instance profile", "DeleteInstanceProfile", "InstanceProfileName", "web")
	w.does("RemoveRoleFromInstanceProfile", "InstanceProfileName", "web", "RoleName", "web")
	w.does("DeleteInstanceProfile", "InstanceProfileName", "web")
	w.does("UpdateRole", "RoleName", "web", "Description", "x")
	w.refuses("MalformedPolicyDocument", "only sts actions", "UpdateAssumeRolePolicy", "RoleName", "web", "PolicyDocument", strings.Replace(trust, "sts:AssumeRole", "ec2:*", 1))
	w.does("DeleteRole", "RoleName", "web")
}

func TestTags(t *testing.T) {
	w := newWorld(t)
	w.does("CreateUser", "UserName", "amy")
	w.does("TagUser", "UserName", "amy", "Tags.member.1.Key", "team", "Tags.member.1.Value", "a", "Tags.member.2.Key", "x", "Tags.member.2.Value", "")
	w.does("TagUser", "UserName", "amy", "Tags.member.1.Key", "Team", "Tags.member.1.Value", "b")
	if l := ok[iam.ListUserTagsResponse](w, "ListUserTags", "UserName", "amy"); len(l.Tags) != 2 || *l.Tags[0].Key != "Team" || *l.Tags[0].Value != "b" {
		t.Errorf("the tags are %v", l.Tags)
	}
	w.refuses("InvalidInput", "reserved", "TagUser", "UserName", "amy", "Tags.member.1.Key", "aws:x", "Tags.member.1.Value", "")
	w.does("UntagUser", "UserName", "amy", "TagKeys.member.1", "TEAM")
	if l := ok[iam.ListUserTagsResponse](w, "ListUserTags", "UserName", "amy"); len(l.Tags) != 1 {
		t.Errorf("the tags are %v", l.Tags)
	}
}

func TestAccounts(t *testing.T) {
	w := newWorld(t)
	other := *w
	other.account = "222222222222"
	w.does("CreateUser", "UserName", "amy")
	w.does("CreateRole", "RoleName", "deploy", "AssumeRolePolicyDocument", trust)
	w.does("AttachRolePolicy", "RoleName", "deploy", "PolicyArn", "arn:aws:iam::aws:policy/PowerUserAccess")
	w.does("CreateAccountAlias", "AccountAlias", "north")
	other.refuses("EntityAlreadyExists", "north", "CreateAccountAlias", "AccountAlias", "north")
	other.refuses("NoSuchEntity", "amy", "GetUser", "UserName", "amy")
	if s := ok[iam.GetAccountSummaryResponse](w, "GetAccountSummary").SummaryMap; s["Users"] != 1 || s["Roles"] != 1 || s["AccountAccessKeysPresent"] != 1 {
		t.Errorf("the summary is %v", s)
	}
	d := ok[iam.GetAccountAuthorizationDetailsResponse](w, "GetAccountAuthorizationDetails")
	if len(d.UserDetailList) != 1 || len(d.RoleDetailList) != 1 || len(d.Policies) != 1 || len(d.RoleDetailList[0].AttachedManagedPolicies) != 1 {
		t.Errorf("the details are %v", d)
	}
	w.does("DeleteAccountAlias", "AccountAlias", "north")
}

func TestSimulator(t *testing.T) {
	w := newWorld(t)
	r := ok[iam.SimulatePolicyResponse](w, "SimulateCustomPolicy", "PolicyInputList.member.1", strings.Replace(stopAll, `"Resource"`, `"Condition":{"StringEquals":{"aws:ResourceTag/Team":"a"}},"Resource"`, 1),
		"ActionNames.member.1", "ec2:StopInstances", "ActionNames.member.2", "ec2:StartInstances",
		"ContextEntries.member.1.ContextKeyName", "aws:resourcetag/team", "ContextEntries.member.1.ContextKeyType", "string", "ContextEntries.member.1.ContextKeyValues.member.1", "a").EvaluationResults
	if len(r) != 2 || *r[0].EvalDecision != "allowed" || *r[1].EvalDecision != "implicitDeny" || *r[0].MatchedStatements[0].SourcePolicyId != "PolicyInputList.1" || len(r[0].MissingContextValues) != 0 {
		t.Errorf("the results are %v", r)
	}
	w.refuses("InvalidInput", "line 1, column 1", "SimulateCustomPolicy", "PolicyInputList.member.1", "[]", "ActionNames.member.1", "ec2:StopInstances")

	w.does("CreateUser", "UserName", "amy")
	w.does("CreateGroup", "GroupName", "ops")
	w.does("AddUserToGroup", "GroupName", "ops", "UserName", "amy")
	w.does("PutGroupPolicy", "GroupName", "ops", "PolicyName", "stop", "PolicyDocument", stopAll)
	r = ok[iam.SimulatePolicyResponse](w, "SimulatePrincipalPolicy", "PolicySourceArn", "arn:aws:iam::111111111111:user/amy", "ActionNames.member.1", "ec2:StopInstances").EvaluationResults
	if *r[0].EvalDecision != "allowed" || *r[0].MatchedStatements[0].SourcePolicyType != "group" || *r[0].MatchedStatements[0].SourcePolicyId != "stop of the group ops" {
		t.Errorf("the result is %v", r[0])
	}
	if k := ok[iam.GetContextKeysForPolicyResponse](w, "GetContextKeysForPrincipalPolicy", "PolicySourceArn", "arn:aws:iam::111111111111:user/amy"); k.ContextKeyNames == nil || len(k.ContextKeyNames) != 0 {
		t.Errorf("the keys are %v", k.ContextKeyNames)
	}
}

// TestServiceLinkedRoles checks that such a role is created by service name, allows only descriptive changes, and is
// deleted by a deletion task.
func TestServiceLinkedRoles(t *testing.T) {
	w := newWorld(t)
	w.does("CreateServiceLinkedRole", "AWSServiceName", "autoscaling.amazonaws.com", "CustomSuffix", "web")
	const name = "AWSServiceRoleForAutoScaling_web"
	r := ok[iam.GetRoleResponse](w, "GetRole", "RoleName", name).Role
	if *r.Arn != "arn:aws:iam::"+me+":role/aws-service-role/autoscaling.amazonaws.com/"+name {
		t.Error(*r.Arn)
	}
	w.refuses("InvalidInput", "different suffix", "CreateServiceLinkedRole", "AWSServiceName", "autoscaling.amazonaws.com", "CustomSuffix", "web")
	w.refuses("InvalidInput", "not a valid service name", "CreateServiceLinkedRole", "AWSServiceName", "autoscaling")
	w.does("UpdateRoleDescription", "RoleName", name, "Description", "scales")
	w.refuses("UnmodifiableEntity", name, "AttachRolePolicy", "RoleName", name, "PolicyArn", "arn:aws:iam::aws:policy/ReadOnlyAccess")
	w.refuses("UnmodifiableEntity", name, "UpdateRole", "RoleName", name, "MaxSessionDuration", "7200")
	w.refuses("UnmodifiableEntity", name, "DeleteRole", "RoleName", name)
	task := ok[iam.DeleteServiceLinkedRoleResponse](w, "DeleteServiceLinkedRole", "RoleName", name).DeletionTaskId
	if got := ok[iam.GetServiceLinkedRoleDeletionStatusResponse](w, "GetServiceLinkedRoleDeletionStatus", "DeletionTaskId", *task); *got.Status != "SUCCEEDED" {
		t.Error(*got.Status)
	}
	w.refuses("NoSuchEntity", name, "GetRole", "RoleName", name)
}
