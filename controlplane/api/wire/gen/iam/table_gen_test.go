// Code generated from gen/models and gen/members/iam.txt; DO NOT EDIT.

package iam_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, iam.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, iam.Service, table) }

var table = wiretest.Table{
	"CreateUser": func() (query.Decodable, protocol.Output) {
		return new(iam.CreateUserRequest), new(iam.CreateUserResponse)
	},
	"GetUser": func() (query.Decodable, protocol.Output) { return new(iam.GetUserRequest), new(iam.GetUserResponse) },
	"ListUsers": func() (query.Decodable, protocol.Output) {
		return new(iam.ListUsersRequest), new(iam.ListUsersResponse)
	},
	"UpdateUser": func() (query.Decodable, protocol.Output) {
		return new(iam.UpdateUserRequest), new(iam.UpdateUserResult)
	},
	"DeleteUser": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteUserRequest), new(iam.DeleteUserResult)
	},
	"CreateGroup": func() (query.Decodable, protocol.Output) {
		return new(iam.CreateGroupRequest), new(iam.CreateGroupResponse)
	},
	"GetGroup": func() (query.Decodable, protocol.Output) { return new(iam.GetGroupRequest), new(iam.GetGroupResponse) },
	"ListGroups": func() (query.Decodable, protocol.Output) {
		return new(iam.ListGroupsRequest), new(iam.ListGroupsResponse)
	},
	"UpdateGroup": func() (query.Decodable, protocol.Output) {
		return new(iam.UpdateGroupRequest), new(iam.UpdateGroupResult)
	},
	"DeleteGroup": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteGroupRequest), new(iam.DeleteGroupResult)
	},
	"AddUserToGroup": func() (query.Decodable, protocol.Output) {
		return new(iam.AddUserToGroupRequest), new(iam.AddUserToGroupResult)
	},
	"RemoveUserFromGroup": func() (query.Decodable, protocol.Output) {
		return new(iam.RemoveUserFromGroupRequest), new(iam.RemoveUserFromGroupResult)
	},
	"ListGroupsForUser": func() (query.Decodable, protocol.Output) {
		return new(iam.ListGroupsForUserRequest), new(iam.ListGroupsForUserResponse)
	},
	"CreateRole": func() (query.Decodable, protocol.Output) {
		return new(iam.CreateRoleRequest), new(iam.CreateRoleResponse)
	},
	"GetRole": func() (query.Decodable, protocol.Output) { return new(iam.GetRoleRequest), new(iam.GetRoleResponse) },
	"ListRoles": func() (query.Decodable, protocol.Output) {
		return new(iam.ListRolesRequest), new(iam.ListRolesResponse)
	},
	"UpdateRole": func() (query.Decodable, protocol.Output) {
		return new(iam.UpdateRoleRequest), new(iam.UpdateRoleResponse)
	},
	"UpdateRoleDescription": func() (query.Decodable, protocol.Output) {
		return new(iam.UpdateRoleDescriptionRequest), new(iam.UpdateRoleDescriptionResponse)
	},
	"UpdateAssumeRolePolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.UpdateAssumeRolePolicyRequest), new(iam.UpdateAssumeRolePolicyResult)
	},
	"DeleteRole": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteRoleRequest), new(iam.DeleteRoleResult)
	},
	"CreateServiceLinkedRole": func() (query.Decodable, protocol.Output) {
		return new(iam.CreateServiceLinkedRoleRequest), new(iam.CreateServiceLinkedRoleResponse)
	},
	"DeleteServiceLinkedRole": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteServiceLinkedRoleRequest), new(iam.DeleteServiceLinkedRoleResponse)
	},
	"GetServiceLinkedRoleDeletionStatus": func() (query.Decodable, protocol.Output) {
		return new(iam.GetServiceLinkedRoleDeletionStatusRequest), new(iam.GetServiceLinkedRoleDeletionStatusResponse)
	},
	"PutUserPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.PutUserPolicyRequest), new(iam.PutUserPolicyResult)
	},
	"GetUserPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.GetUserPolicyRequest), new(iam.GetUserPolicyResponse)
	},
	"ListUserPolicies": func() (query.Decodable, protocol.Output) {
		return new(iam.ListUserPoliciesRequest), new(iam.ListUserPoliciesResponse)
	},
	"DeleteUserPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteUserPolicyRequest), new(iam.DeleteUserPolicyResult)
	},
	"PutGroupPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.PutGroupPolicyRequest), new(iam.PutGroupPolicyResult)
	},
	"GetGroupPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.GetGroupPolicyRequest), new(iam.GetGroupPolicyResponse)
	},
	"ListGroupPolicies": func() (query.Decodable, protocol.Output) {
		return new(iam.ListGroupPoliciesRequest), new(iam.ListGroupPoliciesResponse)
	},
	"DeleteGroupPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteGroupPolicyRequest), new(iam.DeleteGroupPolicyResult)
	},
	"PutRolePolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.PutRolePolicyRequest), new(iam.PutRolePolicyResult)
	},
	"GetRolePolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.GetRolePolicyRequest), new(iam.GetRolePolicyResponse)
	},
	"ListRolePolicies": func() (query.Decodable, protocol.Output) {
		return new(iam.ListRolePoliciesRequest), new(iam.ListRolePoliciesResponse)
	},
	"DeleteRolePolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteRolePolicyRequest), new(iam.DeleteRolePolicyResult)
	},
	"AttachUserPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.AttachUserPolicyRequest), new(iam.AttachUserPolicyResult)
	},
	"DetachUserPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.DetachUserPolicyRequest), new(iam.DetachUserPolicyResult)
	},
	"ListAttachedUserPolicies": func() (query.Decodable, protocol.Output) {
		return new(iam.ListAttachedUserPoliciesRequest), new(iam.ListAttachedUserPoliciesResponse)
	},
	"AttachGroupPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.AttachGroupPolicyRequest), new(iam.AttachGroupPolicyResult)
	},
	"DetachGroupPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.DetachGroupPolicyRequest), new(iam.DetachGroupPolicyResult)
	},
	"ListAttachedGroupPolicies": func() (query.Decodable, protocol.Output) {
		return new(iam.ListAttachedGroupPoliciesRequest), new(iam.ListAttachedGroupPoliciesResponse)
	},
	"AttachRolePolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.AttachRolePolicyRequest), new(iam.AttachRolePolicyResult)
	},
	"DetachRolePolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.DetachRolePolicyRequest), new(iam.DetachRolePolicyResult)
	},
	"ListAttachedRolePolicies": func() (query.Decodable, protocol.Output) {
		return new(iam.ListAttachedRolePoliciesRequest), new(iam.ListAttachedRolePoliciesResponse)
	},
	"PutUserPermissionsBoundary": func() (query.Decodable, protocol.Output) {
		return new(iam.PutUserPermissionsBoundaryRequest), new(iam.PutUserPermissionsBoundaryResult)
	},
	"DeleteUserPermissionsBoundary": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteUserPermissionsBoundaryRequest), new(iam.DeleteUserPermissionsBoundaryResult)
	},
	"PutRolePermissionsBoundary": func() (query.Decodable, protocol.Output) {
		return new(iam.PutRolePermissionsBoundaryRequest), new(iam.PutRolePermissionsBoundaryResult)
	},
	"DeleteRolePermissionsBoundary": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteRolePermissionsBoundaryRequest), new(iam.DeleteRolePermissionsBoundaryResult)
	},
	"CreatePolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.CreatePolicyRequest), new(iam.CreatePolicyResponse)
	},
	"GetPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.GetPolicyRequest), new(iam.GetPolicyResponse)
	},
	"ListPolicies": func() (query.Decodable, protocol.Output) {
		return new(iam.ListPoliciesRequest), new(iam.ListPoliciesResponse)
	},
	"DeletePolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.DeletePolicyRequest), new(iam.DeletePolicyResult)
	},
	"CreatePolicyVersion": func() (query.Decodable, protocol.Output) {
		return new(iam.CreatePolicyVersionRequest), new(iam.CreatePolicyVersionResponse)
	},
	"GetPolicyVersion": func() (query.Decodable, protocol.Output) {
		return new(iam.GetPolicyVersionRequest), new(iam.GetPolicyVersionResponse)
	},
	"ListPolicyVersions": func() (query.Decodable, protocol.Output) {
		return new(iam.ListPolicyVersionsRequest), new(iam.ListPolicyVersionsResponse)
	},
	"DeletePolicyVersion": func() (query.Decodable, protocol.Output) {
		return new(iam.DeletePolicyVersionRequest), new(iam.DeletePolicyVersionResult)
	},
	"SetDefaultPolicyVersion": func() (query.Decodable, protocol.Output) {
		return new(iam.SetDefaultPolicyVersionRequest), new(iam.SetDefaultPolicyVersionResult)
	},
	"ListEntitiesForPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.ListEntitiesForPolicyRequest), new(iam.ListEntitiesForPolicyResponse)
	},
	"CreateAccessKey": func() (query.Decodable, protocol.Output) {
		return new(iam.CreateAccessKeyRequest), new(iam.CreateAccessKeyResponse)
	},
	"GetAccessKeyLastUsed": func() (query.Decodable, protocol.Output) {
		return new(iam.GetAccessKeyLastUsedRequest), new(iam.GetAccessKeyLastUsedResponse)
	},
	"ListAccessKeys": func() (query.Decodable, protocol.Output) {
		return new(iam.ListAccessKeysRequest), new(iam.ListAccessKeysResponse)
	},
	"UpdateAccessKey": func() (query.Decodable, protocol.Output) {
		return new(iam.UpdateAccessKeyRequest), new(iam.UpdateAccessKeyResult)
	},
	"DeleteAccessKey": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteAccessKeyRequest), new(iam.DeleteAccessKeyResult)
	},
	"CreateInstanceProfile": func() (query.Decodable, protocol.Output) {
		return new(iam.CreateInstanceProfileRequest), new(iam.CreateInstanceProfileResponse)
	},
	"GetInstanceProfile": func() (query.Decodable, protocol.Output) {
		return new(iam.GetInstanceProfileRequest), new(iam.GetInstanceProfileResponse)
	},
	"ListInstanceProfiles": func() (query.Decodable, protocol.Output) {
		return new(iam.ListInstanceProfilesRequest), new(iam.ListInstanceProfilesResponse)
	},
	"ListInstanceProfilesForRole": func() (query.Decodable, protocol.Output) {
		return new(iam.ListInstanceProfilesForRoleRequest), new(iam.ListInstanceProfilesForRoleResponse)
	},
	"DeleteInstanceProfile": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteInstanceProfileRequest), new(iam.DeleteInstanceProfileResult)
	},
	"AddRoleToInstanceProfile": func() (query.Decodable, protocol.Output) {
		return new(iam.AddRoleToInstanceProfileRequest), new(iam.AddRoleToInstanceProfileResult)
	},
	"RemoveRoleFromInstanceProfile": func() (query.Decodable, protocol.Output) {
		return new(iam.RemoveRoleFromInstanceProfileRequest), new(iam.RemoveRoleFromInstanceProfileResult)
	},
	"TagUser":   func() (query.Decodable, protocol.Output) { return new(iam.TagUserRequest), new(iam.TagUserResult) },
	"UntagUser": func() (query.Decodable, protocol.Output) { return new(iam.UntagUserRequest), new(iam.UntagUserResult) },
	"ListUserTags": func() (query.Decodable, protocol.Output) {
		return new(iam.ListUserTagsRequest), new(iam.ListUserTagsResponse)
	},
	"TagRole":   func() (query.Decodable, protocol.Output) { return new(iam.TagRoleRequest), new(iam.TagRoleResult) },
	"UntagRole": func() (query.Decodable, protocol.Output) { return new(iam.UntagRoleRequest), new(iam.UntagRoleResult) },
	"ListRoleTags": func() (query.Decodable, protocol.Output) {
		return new(iam.ListRoleTagsRequest), new(iam.ListRoleTagsResponse)
	},
	"TagPolicy": func() (query.Decodable, protocol.Output) { return new(iam.TagPolicyRequest), new(iam.TagPolicyResult) },
	"UntagPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.UntagPolicyRequest), new(iam.UntagPolicyResult)
	},
	"ListPolicyTags": func() (query.Decodable, protocol.Output) {
		return new(iam.ListPolicyTagsRequest), new(iam.ListPolicyTagsResponse)
	},
	"TagInstanceProfile": func() (query.Decodable, protocol.Output) {
		return new(iam.TagInstanceProfileRequest), new(iam.TagInstanceProfileResult)
	},
	"UntagInstanceProfile": func() (query.Decodable, protocol.Output) {
		return new(iam.UntagInstanceProfileRequest), new(iam.UntagInstanceProfileResult)
	},
	"ListInstanceProfileTags": func() (query.Decodable, protocol.Output) {
		return new(iam.ListInstanceProfileTagsRequest), new(iam.ListInstanceProfileTagsResponse)
	},
	"GetAccountSummary": func() (query.Decodable, protocol.Output) {
		return new(iam.GetAccountSummaryRequest), new(iam.GetAccountSummaryResponse)
	},
	"GetAccountAuthorizationDetails": func() (query.Decodable, protocol.Output) {
		return new(iam.GetAccountAuthorizationDetailsRequest), new(iam.GetAccountAuthorizationDetailsResponse)
	},
	"CreateAccountAlias": func() (query.Decodable, protocol.Output) {
		return new(iam.CreateAccountAliasRequest), new(iam.CreateAccountAliasResult)
	},
	"DeleteAccountAlias": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteAccountAliasRequest), new(iam.DeleteAccountAliasResult)
	},
	"ListAccountAliases": func() (query.Decodable, protocol.Output) {
		return new(iam.ListAccountAliasesRequest), new(iam.ListAccountAliasesResponse)
	},
	"SimulateCustomPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.SimulateCustomPolicyRequest), new(iam.SimulatePolicyResponse)
	},
	"SimulatePrincipalPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.SimulatePrincipalPolicyRequest), new(iam.SimulatePolicyResponse)
	},
	"GetContextKeysForCustomPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.GetContextKeysForCustomPolicyRequest), new(iam.GetContextKeysForPolicyResponse)
	},
	"GetContextKeysForPrincipalPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.GetContextKeysForPrincipalPolicyRequest), new(iam.GetContextKeysForPolicyResponse)
	},
	"CreateLoginProfile": func() (query.Decodable, protocol.Output) {
		return new(iam.CreateLoginProfileRequest), new(iam.CreateLoginProfileResponse)
	},
	"GetLoginProfile": func() (query.Decodable, protocol.Output) {
		return new(iam.GetLoginProfileRequest), new(iam.GetLoginProfileResponse)
	},
	"UpdateLoginProfile": func() (query.Decodable, protocol.Output) {
		return new(iam.UpdateLoginProfileRequest), new(iam.UpdateLoginProfileResult)
	},
	"DeleteLoginProfile": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteLoginProfileRequest), new(iam.DeleteLoginProfileResult)
	},
	"ChangePassword": func() (query.Decodable, protocol.Output) {
		return new(iam.ChangePasswordRequest), new(iam.ChangePasswordResult)
	},
	"GetAccountPasswordPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.GetAccountPasswordPolicyRequest), new(iam.GetAccountPasswordPolicyResponse)
	},
	"UpdateAccountPasswordPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.UpdateAccountPasswordPolicyRequest), new(iam.UpdateAccountPasswordPolicyResult)
	},
	"DeleteAccountPasswordPolicy": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteAccountPasswordPolicyRequest), new(iam.DeleteAccountPasswordPolicyResult)
	},
	"CreateVirtualMFADevice": func() (query.Decodable, protocol.Output) {
		return new(iam.CreateVirtualMFADeviceRequest), new(iam.CreateVirtualMFADeviceResponse)
	},
	"EnableMFADevice": func() (query.Decodable, protocol.Output) {
		return new(iam.EnableMFADeviceRequest), new(iam.EnableMFADeviceResult)
	},
	"DeactivateMFADevice": func() (query.Decodable, protocol.Output) {
		return new(iam.DeactivateMFADeviceRequest), new(iam.DeactivateMFADeviceResult)
	},
	"ResyncMFADevice": func() (query.Decodable, protocol.Output) {
		return new(iam.ResyncMFADeviceRequest), new(iam.ResyncMFADeviceResult)
	},
	"ListMFADevices": func() (query.Decodable, protocol.Output) {
		return new(iam.ListMFADevicesRequest), new(iam.ListMFADevicesResponse)
	},
	"ListVirtualMFADevices": func() (query.Decodable, protocol.Output) {
		return new(iam.ListVirtualMFADevicesRequest), new(iam.ListVirtualMFADevicesResponse)
	},
	"GetMFADevice": func() (query.Decodable, protocol.Output) {
		return new(iam.GetMFADeviceRequest), new(iam.GetMFADeviceResponse)
	},
	"DeleteVirtualMFADevice": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteVirtualMFADeviceRequest), new(iam.DeleteVirtualMFADeviceResult)
	},
	"TagMFADevice": func() (query.Decodable, protocol.Output) {
		return new(iam.TagMFADeviceRequest), new(iam.TagMFADeviceResult)
	},
	"UntagMFADevice": func() (query.Decodable, protocol.Output) {
		return new(iam.UntagMFADeviceRequest), new(iam.UntagMFADeviceResult)
	},
	"ListMFADeviceTags": func() (query.Decodable, protocol.Output) {
		return new(iam.ListMFADeviceTagsRequest), new(iam.ListMFADeviceTagsResponse)
	},
	"CreateOpenIDConnectProvider": func() (query.Decodable, protocol.Output) {
		return new(iam.CreateOpenIDConnectProviderRequest), new(iam.CreateOpenIDConnectProviderResponse)
	},
	"GetOpenIDConnectProvider": func() (query.Decodable, protocol.Output) {
		return new(iam.GetOpenIDConnectProviderRequest), new(iam.GetOpenIDConnectProviderResponse)
	},
	"ListOpenIDConnectProviders": func() (query.Decodable, protocol.Output) {
		return new(iam.ListOpenIDConnectProvidersRequest), new(iam.ListOpenIDConnectProvidersResponse)
	},
	"UpdateOpenIDConnectProviderThumbprint": func() (query.Decodable, protocol.Output) {
		return new(iam.UpdateOpenIDConnectProviderThumbprintRequest), new(iam.UpdateOpenIDConnectProviderThumbprintResult)
	},
	"AddClientIDToOpenIDConnectProvider": func() (query.Decodable, protocol.Output) {
		return new(iam.AddClientIDToOpenIDConnectProviderRequest), new(iam.AddClientIDToOpenIDConnectProviderResult)
	},
	"RemoveClientIDFromOpenIDConnectProvider": func() (query.Decodable, protocol.Output) {
		return new(iam.RemoveClientIDFromOpenIDConnectProviderRequest), new(iam.RemoveClientIDFromOpenIDConnectProviderResult)
	},
	"DeleteOpenIDConnectProvider": func() (query.Decodable, protocol.Output) {
		return new(iam.DeleteOpenIDConnectProviderRequest), new(iam.DeleteOpenIDConnectProviderResult)
	},
	"TagOpenIDConnectProvider": func() (query.Decodable, protocol.Output) {
		return new(iam.TagOpenIDConnectProviderRequest), new(iam.TagOpenIDConnectProviderResult)
	},
	"UntagOpenIDConnectProvider": func() (query.Decodable, protocol.Output) {
		return new(iam.UntagOpenIDConnectProviderRequest), new(iam.UntagOpenIDConnectProviderResult)
	},
	"ListOpenIDConnectProviderTags": func() (query.Decodable, protocol.Output) {
		return new(iam.ListOpenIDConnectProviderTagsRequest), new(iam.ListOpenIDConnectProviderTagsResponse)
	},
}
