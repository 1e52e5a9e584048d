// Code generated from gen/models and gen/members/iam.txt; DO NOT EDIT.

package iam

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Identity and Access Management.
var Service = &protocol.Service{
	Name: "iam", Signs: "iam", Policy: "iam", Protocols: []protocol.Protocol{protocol.AWSQuery},
	Version: "2010-05-08", Namespace: "https://iam.amazonaws.com/doc/2010-05-08/", Target: "", Global: true,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationError",
	StoresOnly: map[string]string{
		"CreateServiceLinkedRole": "no service needs such a role",
	},
	Empty: map[string]*protocol.EmptyList{
		"ListDelegationRequests":         {Members: "OwnerId Marker MaxItems", Lists: "DelegationRequests", False: "isTruncated"},
		"ListOrganizationsFeatures":      {Lists: "EnabledFeatures"},
		"ListSAMLProviders":              {Lists: "SAMLProviderList"},
		"ListServerCertificates":         {Members: "PathPrefix Marker MaxItems", Lists: "ServerCertificateMetadataList", False: "IsTruncated"},
		"ListSSHPublicKeys":              {Members: "UserName Marker MaxItems", Of: "GetUser", Lists: "SSHPublicKeys", False: "IsTruncated"},
		"ListServiceSpecificCredentials": {Members: "UserName ServiceName AllUsers Marker MaxItems", Of: "GetUser", Lists: "ServiceSpecificCredentials", False: "IsTruncated"},
		"ListSigningCertificates":        {Members: "UserName Marker MaxItems", Of: "GetUser", Lists: "Certificates", False: "IsTruncated"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagUser", Request: (*TagUserRequest)(nil), Response: (*TagUserResult)(nil)},
		{Action: "UntagUser", Request: (*UntagUserRequest)(nil), Response: (*UntagUserResult)(nil)},
		{Action: "ListUserTags", Request: (*ListUserTagsRequest)(nil), Response: (*ListUserTagsResponse)(nil)},
		{Action: "TagRole", Request: (*TagRoleRequest)(nil), Response: (*TagRoleResult)(nil)},
		{Action: "UntagRole", Request: (*UntagRoleRequest)(nil), Response: (*UntagRoleResult)(nil)},
		{Action: "ListRoleTags", Request: (*ListRoleTagsRequest)(nil), Response: (*ListRoleTagsResponse)(nil)},
		{Action: "TagPolicy", Request: (*TagPolicyRequest)(nil), Response: (*TagPolicyResult)(nil)},
		{Action: "UntagPolicy", Request: (*UntagPolicyRequest)(nil), Response: (*UntagPolicyResult)(nil)},
		{Action: "ListPolicyTags", Request: (*ListPolicyTagsRequest)(nil), Response: (*ListPolicyTagsResponse)(nil)},
		{Action: "TagInstanceProfile", Request: (*TagInstanceProfileRequest)(nil), Response: (*TagInstanceProfileResult)(nil)},
		{Action: "UntagInstanceProfile", Request: (*UntagInstanceProfileRequest)(nil), Response: (*UntagInstanceProfileResult)(nil)},
		{Action: "ListInstanceProfileTags", Request: (*ListInstanceProfileTagsRequest)(nil), Response: (*ListInstanceProfileTagsResponse)(nil)},
		{Action: "TagMFADevice", Request: (*TagMFADeviceRequest)(nil), Response: (*TagMFADeviceResult)(nil)},
		{Action: "UntagMFADevice", Request: (*UntagMFADeviceRequest)(nil), Response: (*UntagMFADeviceResult)(nil)},
		{Action: "ListMFADeviceTags", Request: (*ListMFADeviceTagsRequest)(nil), Response: (*ListMFADeviceTagsResponse)(nil)},
		{Action: "TagOpenIDConnectProvider", Request: (*TagOpenIDConnectProviderRequest)(nil), Response: (*TagOpenIDConnectProviderResult)(nil)},
		{Action: "UntagOpenIDConnectProvider", Request: (*UntagOpenIDConnectProviderRequest)(nil), Response: (*UntagOpenIDConnectProviderResult)(nil)},
		{Action: "ListOpenIDConnectProviderTags", Request: (*ListOpenIDConnectProviderTagsRequest)(nil), Response: (*ListOpenIDConnectProviderTagsResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*CreateUserRequest) Operation() (*protocol.Service, string, *CreateUserResponse) {
	return Service, "CreateUser", new(CreateUserResponse)
}
func (*GetUserRequest) Operation() (*protocol.Service, string, *GetUserResponse) {
	return Service, "GetUser", new(GetUserResponse)
}
func (*ListUsersRequest) Operation() (*protocol.Service, string, *ListUsersResponse) {
	return Service, "ListUsers", new(ListUsersResponse)
}
func (*UpdateUserRequest) Operation() (*protocol.Service, string, *UpdateUserResult) {
	return Service, "UpdateUser", new(UpdateUserResult)
}
func (*DeleteUserRequest) Operation() (*protocol.Service, string, *DeleteUserResult) {
	return Service, "DeleteUser", new(DeleteUserResult)
}
func (*CreateGroupRequest) Operation() (*protocol.Service, string, *CreateGroupResponse) {
	return Service, "CreateGroup", new(CreateGroupResponse)
}
func (*GetGroupRequest) Operation() (*protocol.Service, string, *GetGroupResponse) {
	return Service, "GetGroup", new(GetGroupResponse)
}
func (*ListGroupsRequest) Operation() (*protocol.Service, string, *ListGroupsResponse) {
	return Service, "ListGroups", new(ListGroupsResponse)
}
func (*UpdateGroupRequest) Operation() (*protocol.Service, string, *UpdateGroupResult) {
	return Service, "UpdateGroup", new(UpdateGroupResult)
}
func (*DeleteGroupRequest) Operation() (*protocol.Service, string, *DeleteGroupResult) {
	return Service, "DeleteGroup", new(DeleteGroupResult)
}
func (*AddUserToGroupRequest) Operation() (*protocol.Service, string, *AddUserToGroupResult) {
	return Service, "AddUserToGroup", new(AddUserToGroupResult)
}
func (*RemoveUserFromGroupRequest) Operation() (*protocol.Service, string, *RemoveUserFromGroupResult) {
	return Service, "RemoveUserFromGroup", new(RemoveUserFromGroupResult)
}
func (*ListGroupsForUserRequest) Operation() (*protocol.Service, string, *ListGroupsForUserResponse) {
	return Service, "ListGroupsForUser", new(ListGroupsForUserResponse)
}
func (*CreateRoleRequest) Operation() (*protocol.Service, string, *CreateRoleResponse) {
	return Service, "CreateRole", new(CreateRoleResponse)
}
func (*GetRoleRequest) Operation() (*protocol.Service, string, *GetRoleResponse) {
	return Service, "GetRole", new(GetRoleResponse)
}
func (*ListRolesRequest) Operation() (*protocol.Service, string, *ListRolesResponse) {
	return Service, "ListRoles", new(ListRolesResponse)
}
func (*UpdateRoleRequest) Operation() (*protocol.Service, string, *UpdateRoleResponse) {
	return Service, "UpdateRole", new(UpdateRoleResponse)
}
func (*UpdateRoleDescriptionRequest) Operation() (*protocol.Service, string, *UpdateRoleDescriptionResponse) {
	return Service, "UpdateRoleDescription", new(UpdateRoleDescriptionResponse)
}
func (*UpdateAssumeRolePolicyRequest) Operation() (*protocol.Service, string, *UpdateAssumeRolePolicyResult) {
	return Service, "UpdateAssumeRolePolicy", new(UpdateAssumeRolePolicyResult)
}
func (*DeleteRoleRequest) Operation() (*protocol.Service, string, *DeleteRoleResult) {
	return Service, "DeleteRole", new(DeleteRoleResult)
}
func (*CreateServiceLinkedRoleRequest) Operation() (*protocol.Service, string, *CreateServiceLinkedRoleResponse) {
	return Service, "CreateServiceLinkedRole", new(CreateServiceLinkedRoleResponse)
}
func (*DeleteServiceLinkedRoleRequest) Operation() (*protocol.Service, string, *DeleteServiceLinkedRoleResponse) {
	return Service, "DeleteServiceLinkedRole", new(DeleteServiceLinkedRoleResponse)
}
func (*GetServiceLinkedRoleDeletionStatusRequest) Operation() (*protocol.Service, string, *GetServiceLinkedRoleDeletionStatusResponse) {
	return Service, "GetServiceLinkedRoleDeletionStatus", new(GetServiceLinkedRoleDeletionStatusResponse)
}
func (*PutUserPolicyRequest) Operation() (*protocol.Service, string, *PutUserPolicyResult) {
	return Service, "PutUserPolicy", new(PutUserPolicyResult)
}
func (*GetUserPolicyRequest) Operation() (*protocol.Service, string, *GetUserPolicyResponse) {
	return Service, "GetUserPolicy", new(GetUserPolicyResponse)
}
func (*ListUserPoliciesRequest) Operation() (*protocol.Service, string, *ListUserPoliciesResponse) {
	return Service, "ListUserPolicies", new(ListUserPoliciesResponse)
}
func (*DeleteUserPolicyRequest) Operation() (*protocol.Service, string, *DeleteUserPolicyResult) {
	return Service, "DeleteUserPolicy", new(DeleteUserPolicyResult)
}
func (*PutGroupPolicyRequest) Operation() (*protocol.Service, string, *PutGroupPolicyResult) {
	return Service, "PutGroupPolicy", new(PutGroupPolicyResult)
}
func (*GetGroupPolicyRequest) Operation() (*protocol.Service, string, *GetGroupPolicyResponse) {
	return Service, "GetGroupPolicy", new(GetGroupPolicyResponse)
}
func (*ListGroupPoliciesRequest) Operation() (*protocol.Service, string, *ListGroupPoliciesResponse) {
	return Service, "ListGroupPolicies", new(ListGroupPoliciesResponse)
}
func (*DeleteGroupPolicyRequest) Operation() (*protocol.Service, string, *DeleteGroupPolicyResult) {
	return Service, "DeleteGroupPolicy", new(DeleteGroupPolicyResult)
}
func (*PutRolePolicyRequest) Operation() (*protocol.Service, string, *PutRolePolicyResult) {
	return Service, "PutRolePolicy", new(PutRolePolicyResult)
}
func (*GetRolePolicyRequest) Operation() (*protocol.Service, string, *GetRolePolicyResponse) {
	return Service, "GetRolePolicy", new(GetRolePolicyResponse)
}
func (*ListRolePoliciesRequest) Operation() (*protocol.Service, string, *ListRolePoliciesResponse) {
	return Service, "ListRolePolicies", new(ListRolePoliciesResponse)
}
func (*DeleteRolePolicyRequest) Operation() (*protocol.Service, string, *DeleteRolePolicyResult) {
	return Service, "DeleteRolePolicy", new(DeleteRolePolicyResult)
}
func (*AttachUserPolicyRequest) Operation() (*protocol.Service, string, *AttachUserPolicyResult) {
	return Service, "AttachUserPolicy", new(AttachUserPolicyResult)
}
func (*DetachUserPolicyRequest) Operation() (*protocol.Service, string, *DetachUserPolicyResult) {
	return Service, "DetachUserPolicy", new(DetachUserPolicyResult)
}
func (*ListAttachedUserPoliciesRequest) Operation() (*protocol.Service, string, *ListAttachedUserPoliciesResponse) {
	return Service, "ListAttachedUserPolicies", new(ListAttachedUserPoliciesResponse)
}
func (*AttachGroupPolicyRequest) Operation() (*protocol.Service, string, *AttachGroupPolicyResult) {
	return Service, "AttachGroupPolicy", new(AttachGroupPolicyResult)
}
func (*DetachGroupPolicyRequest) Operation() (*protocol.Service, string, *DetachGroupPolicyResult) {
	return Service, "DetachGroupPolicy", new(DetachGroupPolicyResult)
}
func (*ListAttachedGroupPoliciesRequest) Operation() (*protocol.Service, string, *ListAttachedGroupPoliciesResponse) {
	return Service, "ListAttachedGroupPolicies", new(ListAttachedGroupPoliciesResponse)
}
func (*AttachRolePolicyRequest) Operation() (*protocol.Service, string, *AttachRolePolicyResult) {
	return Service, "AttachRolePolicy", new(AttachRolePolicyResult)
}
func (*DetachRolePolicyRequest) Operation() (*protocol.Service, string, *DetachRolePolicyResult) {
	return Service, "DetachRolePolicy", new(DetachRolePolicyResult)
}
func (*ListAttachedRolePoliciesRequest) Operation() (*protocol.Service, string, *ListAttachedRolePoliciesResponse) {
	return Service, "ListAttachedRolePolicies", new(ListAttachedRolePoliciesResponse)
}
func (*PutUserPermissionsBoundaryRequest) Operation() (*protocol.Service, string, *PutUserPermissionsBoundaryResult) {
	return Service, "PutUserPermissionsBoundary", new(PutUserPermissionsBoundaryResult)
}
func (*DeleteUserPermissionsBoundaryRequest) Operation() (*protocol.Service, string, *DeleteUserPermissionsBoundaryResult) {
	return Service, "DeleteUserPermissionsBoundary", new(DeleteUserPermissionsBoundaryResult)
}
func (*PutRolePermissionsBoundaryRequest) Operation() (*protocol.Service, string, *PutRolePermissionsBoundaryResult) {
	return Service, "PutRolePermissionsBoundary", new(PutRolePermissionsBoundaryResult)
}
func (*DeleteRolePermissionsBoundaryRequest) Operation() (*protocol.Service, string, *DeleteRolePermissionsBoundaryResult) {
	return Service, "DeleteRolePermissionsBoundary", new(DeleteRolePermissionsBoundaryResult)
}
func (*CreatePolicyRequest) Operation() (*protocol.Service, string, *CreatePolicyResponse) {
	return Service, "CreatePolicy", new(CreatePolicyResponse)
}
func (*GetPolicyRequest) Operation() (*protocol.Service, string, *GetPolicyResponse) {
	return Service, "GetPolicy", new(GetPolicyResponse)
}
func (*ListPoliciesRequest) Operation() (*protocol.Service, string, *ListPoliciesResponse) {
	return Service, "ListPolicies", new(ListPoliciesResponse)
}
func (*DeletePolicyRequest) Operation() (*protocol.Service, string, *DeletePolicyResult) {
	return Service, "DeletePolicy", new(DeletePolicyResult)
}
func (*CreatePolicyVersionRequest) Operation() (*protocol.Service, string, *CreatePolicyVersionResponse) {
	return Service, "CreatePolicyVersion", new(CreatePolicyVersionResponse)
}
func (*GetPolicyVersionRequest) Operation() (*protocol.Service, string, *GetPolicyVersionResponse) {
	return Service, "GetPolicyVersion", new(GetPolicyVersionResponse)
}
func (*ListPolicyVersionsRequest) Operation() (*protocol.Service, string, *ListPolicyVersionsResponse) {
	return Service, "ListPolicyVersions", new(ListPolicyVersionsResponse)
}
func (*DeletePolicyVersionRequest) Operation() (*protocol.Service, string, *DeletePolicyVersionResult) {
	return Service, "DeletePolicyVersion", new(DeletePolicyVersionResult)
}
func (*SetDefaultPolicyVersionRequest) Operation() (*protocol.Service, string, *SetDefaultPolicyVersionResult) {
	return Service, "SetDefaultPolicyVersion", new(SetDefaultPolicyVersionResult)
}
func (*ListEntitiesForPolicyRequest) Operation() (*protocol.Service, string, *ListEntitiesForPolicyResponse) {
	return Service, "ListEntitiesForPolicy", new(ListEntitiesForPolicyResponse)
}
func (*CreateAccessKeyRequest) Operation() (*protocol.Service, string, *CreateAccessKeyResponse) {
	return Service, "CreateAccessKey", new(CreateAccessKeyResponse)
}
func (*GetAccessKeyLastUsedRequest) Operation() (*protocol.Service, string, *GetAccessKeyLastUsedResponse) {
	return Service, "GetAccessKeyLastUsed", new(GetAccessKeyLastUsedResponse)
}
func (*ListAccessKeysRequest) Operation() (*protocol.Service, string, *ListAccessKeysResponse) {
	return Service, "ListAccessKeys", new(ListAccessKeysResponse)
}
func (*UpdateAccessKeyRequest) Operation() (*protocol.Service, string, *UpdateAccessKeyResult) {
	return Service, "UpdateAccessKey", new(UpdateAccessKeyResult)
}
func (*DeleteAccessKeyRequest) Operation() (*protocol.Service, string, *DeleteAccessKeyResult) {
	return Service, "DeleteAccessKey", new(DeleteAccessKeyResult)
}
func (*CreateInstanceProfileRequest) Operation() (*protocol.Service, string, *CreateInstanceProfileResponse) {
	return Service, "CreateInstanceProfile", new(CreateInstanceProfileResponse)
}
func (*GetInstanceProfileRequest) Operation() (*protocol.Service, string, *GetInstanceProfileResponse) {
	return Service, "GetInstanceProfile", new(GetInstanceProfileResponse)
}
func (*ListInstanceProfilesRequest) Operation() (*protocol.Service, string, *ListInstanceProfilesResponse) {
	return Service, "ListInstanceProfiles", new(ListInstanceProfilesResponse)
}
func (*ListInstanceProfilesForRoleRequest) Operation() (*protocol.Service, string, *ListInstanceProfilesForRoleResponse) {
	return Service, "ListInstanceProfilesForRole", new(ListInstanceProfilesForRoleResponse)
}
func (*DeleteInstanceProfileRequest) Operation() (*protocol.Service, string, *DeleteInstanceProfileResult) {
	return Service, "DeleteInstanceProfile", new(DeleteInstanceProfileResult)
}
func (*AddRoleToInstanceProfileRequest) Operation() (*protocol.Service, string, *AddRoleToInstanceProfileResult) {
	return Service, "AddRoleToInstanceProfile", new(AddRoleToInstanceProfileResult)
}
func (*RemoveRoleFromInstanceProfileRequest) Operation() (*protocol.Service, string, *RemoveRoleFromInstanceProfileResult) {
	return Service, "RemoveRoleFromInstanceProfile", new(RemoveRoleFromInstanceProfileResult)
}
func (*TagUserRequest) Operation() (*protocol.Service, string, *TagUserResult) {
	return Service, "TagUser", new(TagUserResult)
}
func (*UntagUserRequest) Operation() (*protocol.Service, string, *UntagUserResult) {
	return Service, "UntagUser", new(UntagUserResult)
}
func (*ListUserTagsRequest) Operation() (*protocol.Service, string, *ListUserTagsResponse) {
	return Service, "ListUserTags", new(ListUserTagsResponse)
}
func (*TagRoleRequest) Operation() (*protocol.Service, string, *TagRoleResult) {
	return Service, "TagRole", new(TagRoleResult)
}
func (*UntagRoleRequest) Operation() (*protocol.Service, string, *UntagRoleResult) {
	return Service, "UntagRole", new(UntagRoleResult)
}
func (*ListRoleTagsRequest) Operation() (*protocol.Service, string, *ListRoleTagsResponse) {
	return Service, "ListRoleTags", new(ListRoleTagsResponse)
}
func (*TagPolicyRequest) Operation() (*protocol.Service, string, *TagPolicyResult) {
	return Service, "TagPolicy", new(TagPolicyResult)
}
func (*UntagPolicyRequest) Operation() (*protocol.Service, string, *UntagPolicyResult) {
	return Service, "UntagPolicy", new(UntagPolicyResult)
}
func (*ListPolicyTagsRequest) Operation() (*protocol.Service, string, *ListPolicyTagsResponse) {
	return Service, "ListPolicyTags", new(ListPolicyTagsResponse)
}
func (*TagInstanceProfileRequest) Operation() (*protocol.Service, string, *TagInstanceProfileResult) {
	return Service, "TagInstanceProfile", new(TagInstanceProfileResult)
}
func (*UntagInstanceProfileRequest) Operation() (*protocol.Service, string, *UntagInstanceProfileResult) {
	return Service, "UntagInstanceProfile", new(UntagInstanceProfileResult)
}
func (*ListInstanceProfileTagsRequest) Operation() (*protocol.Service, string, *ListInstanceProfileTagsResponse) {
	return Service, "ListInstanceProfileTags", new(ListInstanceProfileTagsResponse)
}
func (*GetAccountSummaryRequest) Operation() (*protocol.Service, string, *GetAccountSummaryResponse) {
	return Service, "GetAccountSummary", new(GetAccountSummaryResponse)
}
func (*GetAccountAuthorizationDetailsRequest) Operation() (*protocol.Service, string, *GetAccountAuthorizationDetailsResponse) {
	return Service, "GetAccountAuthorizationDetails", new(GetAccountAuthorizationDetailsResponse)
}
func (*CreateAccountAliasRequest) Operation() (*protocol.Service, string, *CreateAccountAliasResult) {
	return Service, "CreateAccountAlias", new(CreateAccountAliasResult)
}
func (*DeleteAccountAliasRequest) Operation() (*protocol.Service, string, *DeleteAccountAliasResult) {
	return Service, "DeleteAccountAlias", new(DeleteAccountAliasResult)
}
func (*ListAccountAliasesRequest) Operation() (*protocol.Service, string, *ListAccountAliasesResponse) {
	return Service, "ListAccountAliases", new(ListAccountAliasesResponse)
}
func (*SimulateCustomPolicyRequest) Operation() (*protocol.Service, string, *SimulatePolicyResponse) {
	return Service, "SimulateCustomPolicy", new(SimulatePolicyResponse)
}
func (*SimulatePrincipalPolicyRequest) Operation() (*protocol.Service, string, *SimulatePolicyResponse) {
	return Service, "SimulatePrincipalPolicy", new(SimulatePolicyResponse)
}
func (*GetContextKeysForCustomPolicyRequest) Operation() (*protocol.Service, string, *GetContextKeysForPolicyResponse) {
	return Service, "GetContextKeysForCustomPolicy", new(GetContextKeysForPolicyResponse)
}
func (*GetContextKeysForPrincipalPolicyRequest) Operation() (*protocol.Service, string, *GetContextKeysForPolicyResponse) {
	return Service, "GetContextKeysForPrincipalPolicy", new(GetContextKeysForPolicyResponse)
}
func (*CreateLoginProfileRequest) Operation() (*protocol.Service, string, *CreateLoginProfileResponse) {
	return Service, "CreateLoginProfile", new(CreateLoginProfileResponse)
}
func (*GetLoginProfileRequest) Operation() (*protocol.Service, string, *GetLoginProfileResponse) {
	return Service, "GetLoginProfile", new(GetLoginProfileResponse)
}
func (*UpdateLoginProfileRequest) Operation() (*protocol.Service, string, *UpdateLoginProfileResult) {
	return Service, "UpdateLoginProfile", new(UpdateLoginProfileResult)
}
func (*DeleteLoginProfileRequest) Operation() (*protocol.Service, string, *DeleteLoginProfileResult) {
	return Service, "DeleteLoginProfile", new(DeleteLoginProfileResult)
}
func (*ChangePasswordRequest) Operation() (*protocol.Service, string, *ChangePasswordResult) {
	return Service, "ChangePassword", new(ChangePasswordResult)
}
func (*GetAccountPasswordPolicyRequest) Operation() (*protocol.Service, string, *GetAccountPasswordPolicyResponse) {
	return Service, "GetAccountPasswordPolicy", new(GetAccountPasswordPolicyResponse)
}
func (*UpdateAccountPasswordPolicyRequest) Operation() (*protocol.Service, string, *UpdateAccountPasswordPolicyResult) {
	return Service, "UpdateAccountPasswordPolicy", new(UpdateAccountPasswordPolicyResult)
}
func (*DeleteAccountPasswordPolicyRequest) Operation() (*protocol.Service, string, *DeleteAccountPasswordPolicyResult) {
	return Service, "DeleteAccountPasswordPolicy", new(DeleteAccountPasswordPolicyResult)
}
func (*CreateVirtualMFADeviceRequest) Operation() (*protocol.Service, string, *CreateVirtualMFADeviceResponse) {
	return Service, "CreateVirtualMFADevice", new(CreateVirtualMFADeviceResponse)
}
func (*EnableMFADeviceRequest) Operation() (*protocol.Service, string, *EnableMFADeviceResult) {
	return Service, "EnableMFADevice", new(EnableMFADeviceResult)
}
func (*DeactivateMFADeviceRequest) Operation() (*protocol.Service, string, *DeactivateMFADeviceResult) {
	return Service, "DeactivateMFADevice", new(DeactivateMFADeviceResult)
}
func (*ResyncMFADeviceRequest) Operation() (*protocol.Service, string, *ResyncMFADeviceResult) {
	return Service, "ResyncMFADevice", new(ResyncMFADeviceResult)
}
func (*ListMFADevicesRequest) Operation() (*protocol.Service, string, *ListMFADevicesResponse) {
	return Service, "ListMFADevices", new(ListMFADevicesResponse)
}
func (*ListVirtualMFADevicesRequest) Operation() (*protocol.Service, string, *ListVirtualMFADevicesResponse) {
	return Service, "ListVirtualMFADevices", new(ListVirtualMFADevicesResponse)
}
func (*GetMFADeviceRequest) Operation() (*protocol.Service, string, *GetMFADeviceResponse) {
	return Service, "GetMFADevice", new(GetMFADeviceResponse)
}
func (*DeleteVirtualMFADeviceRequest) Operation() (*protocol.Service, string, *DeleteVirtualMFADeviceResult) {
	return Service, "DeleteVirtualMFADevice", new(DeleteVirtualMFADeviceResult)
}
func (*TagMFADeviceRequest) Operation() (*protocol.Service, string, *TagMFADeviceResult) {
	return Service, "TagMFADevice", new(TagMFADeviceResult)
}
func (*UntagMFADeviceRequest) Operation() (*protocol.Service, string, *UntagMFADeviceResult) {
	return Service, "UntagMFADevice", new(UntagMFADeviceResult)
}
func (*ListMFADeviceTagsRequest) Operation() (*protocol.Service, string, *ListMFADeviceTagsResponse) {
	return Service, "ListMFADeviceTags", new(ListMFADeviceTagsResponse)
}
func (*CreateOpenIDConnectProviderRequest) Operation() (*protocol.Service, string, *CreateOpenIDConnectProviderResponse) {
	return Service, "CreateOpenIDConnectProvider", new(CreateOpenIDConnectProviderResponse)
}
func (*GetOpenIDConnectProviderRequest) Operation() (*protocol.Service, string, *GetOpenIDConnectProviderResponse) {
	return Service, "GetOpenIDConnectProvider", new(GetOpenIDConnectProviderResponse)
}
func (*ListOpenIDConnectProvidersRequest) Operation() (*protocol.Service, string, *ListOpenIDConnectProvidersResponse) {
	return Service, "ListOpenIDConnectProviders", new(ListOpenIDConnectProvidersResponse)
}
func (*UpdateOpenIDConnectProviderThumbprintRequest) Operation() (*protocol.Service, string, *UpdateOpenIDConnectProviderThumbprintResult) {
	return Service, "UpdateOpenIDConnectProviderThumbprint", new(UpdateOpenIDConnectProviderThumbprintResult)
}
func (*AddClientIDToOpenIDConnectProviderRequest) Operation() (*protocol.Service, string, *AddClientIDToOpenIDConnectProviderResult) {
	return Service, "AddClientIDToOpenIDConnectProvider", new(AddClientIDToOpenIDConnectProviderResult)
}
func (*RemoveClientIDFromOpenIDConnectProviderRequest) Operation() (*protocol.Service, string, *RemoveClientIDFromOpenIDConnectProviderResult) {
	return Service, "RemoveClientIDFromOpenIDConnectProvider", new(RemoveClientIDFromOpenIDConnectProviderResult)
}
func (*DeleteOpenIDConnectProviderRequest) Operation() (*protocol.Service, string, *DeleteOpenIDConnectProviderResult) {
	return Service, "DeleteOpenIDConnectProvider", new(DeleteOpenIDConnectProviderResult)
}
func (*TagOpenIDConnectProviderRequest) Operation() (*protocol.Service, string, *TagOpenIDConnectProviderResult) {
	return Service, "TagOpenIDConnectProvider", new(TagOpenIDConnectProviderResult)
}
func (*UntagOpenIDConnectProviderRequest) Operation() (*protocol.Service, string, *UntagOpenIDConnectProviderResult) {
	return Service, "UntagOpenIDConnectProvider", new(UntagOpenIDConnectProviderResult)
}
func (*ListOpenIDConnectProviderTagsRequest) Operation() (*protocol.Service, string, *ListOpenIDConnectProviderTagsResponse) {
	return Service, "ListOpenIDConnectProviderTags", new(ListOpenIDConnectProviderTagsResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AcceptDelegationRequest",
	"AcquireRole",
	"AddClientIDToOpenIDConnectProvider",
	"AddRoleToInstanceProfile",
	"AddUserToGroup",
	"AssociateDelegationRequest",
	"AttachGroupPolicy",
	"AttachRolePolicy",
	"AttachUserPolicy",
	"ChangePassword",
	"CreateAccessKey",
	"CreateAccountAlias",
	"CreateDelegationRequest",
	"CreateGroup",
	"CreateInstanceProfile",
	"CreateLoginProfile",
	"CreateOpenIDConnectProvider",
	"CreatePolicy",
	"CreatePolicyVersion",
	"CreateRole",
	"CreateSAMLProvider",
	"CreateServiceLinkedRole",
	"CreateServiceSpecificCredential",
	"CreateUser",
	"CreateVirtualMFADevice",
	"DeactivateMFADevice",
	"DeleteAccessKey",
	"DeleteAccountAlias",
	"DeleteAccountPasswordPolicy",
	"DeleteGroup",
	"DeleteGroupPolicy",
	"DeleteInstanceProfile",
	"DeleteLoginProfile",
	"DeleteOpenIDConnectProvider",
	"DeletePolicy",
	"DeletePolicyVersion",
	"DeleteRole",
	"DeleteRolePermissionsBoundary",
	"DeleteRolePolicy",
	"DeleteSAMLProvider",
	"DeleteSSHPublicKey",
	"DeleteServerCertificate",
	"DeleteServiceLinkedRole",
	"DeleteServiceSpecificCredential",
	"DeleteSigningCertificate",
	"DeleteUser",
	"DeleteUserPermissionsBoundary",
	"DeleteUserPolicy",
	"DeleteVirtualMFADevice",
	"DetachGroupPolicy",
	"DetachRolePolicy",
	"DetachUserPolicy",
	"DisableOrganizationsRootCredentialsManagement",
	"DisableOrganizationsRootSessions",
	"DisableOutboundWebIdentityFederation",
	"EnableMFADevice",
	"EnableOrganizationsRootCredentialsManagement",
	"EnableOrganizationsRootSessions",
	"EnableOutboundWebIdentityFederation",
	"GenerateCredentialReport",
	"GenerateOrganizationsAccessReport",
	"GenerateServiceLastAccessedDetails",
	"GetAccessKeyLastUsed",
	"GetAccountAuthorizationDetails",
	"GetAccountPasswordPolicy",
	"GetAccountProperties",
	"GetAccountSummary",
	"GetContextKeysForCustomPolicy",
	"GetContextKeysForPrincipalPolicy",
	"GetCredentialReport",
	"GetDelegationRequest",
	"GetGroup",
	"GetGroupPolicy",
	"GetHumanReadableSummary",
	"GetInstanceProfile",
	"GetLoginProfile",
	"GetMFADevice",
	"GetOpenIDConnectProvider",
	"GetOrganizationsAccessReport",
	"GetOutboundWebIdentityFederationInfo",
	"GetPolicy",
	"GetPolicyVersion",
	"GetRole",
	"GetRolePolicy",
	"GetRoleTemplateVersion",
	"GetSAMLProvider",
	"GetSSHPublicKey",
	"GetServerCertificate",
	"GetServiceLastAccessedDetails",
	"GetServiceLastAccessedDetailsWithEntities",
	"GetServiceLinkedRoleDeletionStatus",
	"GetUser",
	"GetUserPolicy",
	"ListAccessKeys",
	"ListAccountAliases",
	"ListAttachedGroupPolicies",
	"ListAttachedRolePolicies",
	"ListAttachedUserPolicies",
	"ListDelegationRequests",
	"ListEntitiesForPolicy",
	"ListGroupPolicies",
	"ListGroups",
	"ListGroupsForUser",
	"ListInstanceProfileTags",
	"ListInstanceProfiles",
	"ListInstanceProfilesForRole",
	"ListMFADeviceTags",
	"ListMFADevices",
	"ListOpenIDConnectProviderTags",
	"ListOpenIDConnectProviders",
	"ListOrganizationsFeatures",
	"ListPolicies",
	"ListPoliciesGrantingServiceAccess",
	"ListPolicyTags",
	"ListPolicyVersions",
	"ListRolePolicies",
	"ListRoleTags",
	"ListRoles",
	"ListSAMLProviderTags",
	"ListSAMLProviders",
	"ListSSHPublicKeys",
	"ListServerCertificateTags",
	"ListServerCertificates",
	"ListServiceSpecificCredentials",
	"ListSigningCertificates",
	"ListUserPolicies",
	"ListUserTags",
	"ListUsers",
	"ListVirtualMFADevices",
	"PutAccountProperties",
	"PutGroupPolicy",
	"PutRolePermissionsBoundary",
	"PutRolePolicy",
	"PutUserPermissionsBoundary",
	"PutUserPolicy",
	"RejectDelegationRequest",
	"RemoveClientIDFromOpenIDConnectProvider",
	"RemoveRoleFromInstanceProfile",
	"RemoveUserFromGroup",
	"ResetServiceSpecificCredential",
	"ResyncMFADevice",
	"SendDelegationToken",
	"SetDefaultPolicyVersion",
	"SetSecurityTokenServicePreferences",
	"SimulateCustomPolicy",
	"SimulatePrincipalPolicy",
	"TagInstanceProfile",
	"TagMFADevice",
	"TagOpenIDConnectProvider",
	"TagPolicy",
	"TagRole",
	"TagSAMLProvider",
	"TagServerCertificate",
	"TagUser",
	"UntagInstanceProfile",
	"UntagMFADevice",
	"UntagOpenIDConnectProvider",
	"UntagPolicy",
	"UntagRole",
	"UntagSAMLProvider",
	"UntagServerCertificate",
	"UntagUser",
	"UpdateAccessKey",
	"UpdateAccountPasswordPolicy",
	"UpdateAssumeRolePolicy",
	"UpdateDelegationRequest",
	"UpdateGroup",
	"UpdateLoginProfile",
	"UpdateOpenIDConnectProviderThumbprint",
	"UpdateRole",
	"UpdateRoleDescription",
	"UpdateSAMLProvider",
	"UpdateSSHPublicKey",
	"UpdateServerCertificate",
	"UpdateServiceSpecificCredential",
	"UpdateSigningCertificate",
	"UpdateUser",
	"UploadSSHPublicKey",
	"UploadServerCertificate",
	"UploadSigningCertificate",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateUser",
	"GetUser",
	"ListUsers",
	"UpdateUser",
	"DeleteUser",
	"CreateGroup",
	"GetGroup",
	"ListGroups",
	"UpdateGroup",
	"DeleteGroup",
	"AddUserToGroup",
	"RemoveUserFromGroup",
	"ListGroupsForUser",
	"CreateRole",
	"GetRole",
	"ListRoles",
	"UpdateRole",
	"UpdateRoleDescription",
	"UpdateAssumeRolePolicy",
	"DeleteRole",
	"CreateServiceLinkedRole",
	"DeleteServiceLinkedRole",
	"GetServiceLinkedRoleDeletionStatus",
	"PutUserPolicy",
	"GetUserPolicy",
	"ListUserPolicies",
	"DeleteUserPolicy",
	"PutGroupPolicy",
	"GetGroupPolicy",
	"ListGroupPolicies",
	"DeleteGroupPolicy",
	"PutRolePolicy",
	"GetRolePolicy",
	"ListRolePolicies",
	"DeleteRolePolicy",
	"AttachUserPolicy",
	"DetachUserPolicy",
	"ListAttachedUserPolicies",
	"AttachGroupPolicy",
	"DetachGroupPolicy",
	"ListAttachedGroupPolicies",
	"AttachRolePolicy",
	"DetachRolePolicy",
	"ListAttachedRolePolicies",
	"PutUserPermissionsBoundary",
	"DeleteUserPermissionsBoundary",
	"PutRolePermissionsBoundary",
	"DeleteRolePermissionsBoundary",
	"CreatePolicy",
	"GetPolicy",
	"ListPolicies",
	"DeletePolicy",
	"CreatePolicyVersion",
	"GetPolicyVersion",
	"ListPolicyVersions",
	"DeletePolicyVersion",
	"SetDefaultPolicyVersion",
	"ListEntitiesForPolicy",
	"CreateAccessKey",
	"GetAccessKeyLastUsed",
	"ListAccessKeys",
	"UpdateAccessKey",
	"DeleteAccessKey",
	"CreateInstanceProfile",
	"GetInstanceProfile",
	"ListInstanceProfiles",
	"ListInstanceProfilesForRole",
	"DeleteInstanceProfile",
	"AddRoleToInstanceProfile",
	"RemoveRoleFromInstanceProfile",
	"TagUser",
	"UntagUser",
	"ListUserTags",
	"TagRole",
	"UntagRole",
	"ListRoleTags",
	"TagPolicy",
	"UntagPolicy",
	"ListPolicyTags",
	"TagInstanceProfile",
	"UntagInstanceProfile",
	"ListInstanceProfileTags",
	"GetAccountSummary",
	"GetAccountAuthorizationDetails",
	"CreateAccountAlias",
	"DeleteAccountAlias",
	"ListAccountAliases",
	"SimulateCustomPolicy",
	"SimulatePrincipalPolicy",
	"GetContextKeysForCustomPolicy",
	"GetContextKeysForPrincipalPolicy",
	"CreateLoginProfile",
	"GetLoginProfile",
	"UpdateLoginProfile",
	"DeleteLoginProfile",
	"ChangePassword",
	"GetAccountPasswordPolicy",
	"UpdateAccountPasswordPolicy",
	"DeleteAccountPasswordPolicy",
	"CreateVirtualMFADevice",
	"EnableMFADevice",
	"DeactivateMFADevice",
	"ResyncMFADevice",
	"ListMFADevices",
	"ListVirtualMFADevices",
	"GetMFADevice",
	"DeleteVirtualMFADevice",
	"TagMFADevice",
	"UntagMFADevice",
	"ListMFADeviceTags",
	"CreateOpenIDConnectProvider",
	"GetOpenIDConnectProvider",
	"ListOpenIDConnectProviders",
	"UpdateOpenIDConnectProviderThumbprint",
	"AddClientIDToOpenIDConnectProvider",
	"RemoveClientIDFromOpenIDConnectProvider",
	"DeleteOpenIDConnectProvider",
	"TagOpenIDConnectProvider",
	"UntagOpenIDConnectProvider",
	"ListOpenIDConnectProviderTags",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateUser":                              "UserName=x",
	"GetUser":                                 "",
	"ListUsers":                               "",
	"UpdateUser":                              "UserName=x",
	"DeleteUser":                              "UserName=x",
	"CreateGroup":                             "GroupName=x",
	"GetGroup":                                "GroupName=x",
	"ListGroups":                              "",
	"UpdateGroup":                             "GroupName=x",
	"DeleteGroup":                             "GroupName=x",
	"AddUserToGroup":                          "GroupName=x&UserName=x",
	"RemoveUserFromGroup":                     "GroupName=x&UserName=x",
	"ListGroupsForUser":                       "UserName=x",
	"CreateRole":                              "AssumeRolePolicyDocument=x&RoleName=x",
	"GetRole":                                 "RoleName=x",
	"ListRoles":                               "",
	"UpdateRole":                              "RoleName=x",
	"UpdateRoleDescription":                   "Description=x&RoleName=x",
	"UpdateAssumeRolePolicy":                  "PolicyDocument=x&RoleName=x",
	"DeleteRole":                              "RoleName=x",
	"CreateServiceLinkedRole":                 "AWSServiceName=x",
	"DeleteServiceLinkedRole":                 "RoleName=x",
	"GetServiceLinkedRoleDeletionStatus":      "DeletionTaskId=x",
	"PutUserPolicy":                           "PolicyDocument=x&PolicyName=x&UserName=x",
	"GetUserPolicy":                           "PolicyName=x&UserName=x",
	"ListUserPolicies":                        "UserName=x",
	"DeleteUserPolicy":                        "PolicyName=x&UserName=x",
	"PutGroupPolicy":                          "GroupName=x&PolicyDocument=x&PolicyName=x",
	"GetGroupPolicy":                          "GroupName=x&PolicyName=x",
	"ListGroupPolicies":                       "GroupName=x",
	"DeleteGroupPolicy":                       "GroupName=x&PolicyName=x",
	"PutRolePolicy":                           "PolicyDocument=x&PolicyName=x&RoleName=x",
	"GetRolePolicy":                           "PolicyName=x&RoleName=x",
	"ListRolePolicies":                        "RoleName=x",
	"DeleteRolePolicy":                        "PolicyName=x&RoleName=x",
	"AttachUserPolicy":                        "PolicyArn=xxxxxxxxxxxxxxxxxxxx&UserName=x",
	"DetachUserPolicy":                        "PolicyArn=xxxxxxxxxxxxxxxxxxxx&UserName=x",
	"ListAttachedUserPolicies":                "UserName=x",
	"AttachGroupPolicy":                       "GroupName=x&PolicyArn=xxxxxxxxxxxxxxxxxxxx",
	"DetachGroupPolicy":                       "GroupName=x&PolicyArn=xxxxxxxxxxxxxxxxxxxx",
	"ListAttachedGroupPolicies":               "GroupName=x",
	"AttachRolePolicy":                        "PolicyArn=xxxxxxxxxxxxxxxxxxxx&RoleName=x",
	"DetachRolePolicy":                        "PolicyArn=xxxxxxxxxxxxxxxxxxxx&RoleName=x",
	"ListAttachedRolePolicies":                "RoleName=x",
	"PutUserPermissionsBoundary":              "PermissionsBoundary=xxxxxxxxxxxxxxxxxxxx&UserName=x",
	"DeleteUserPermissionsBoundary":           "UserName=x",
	"PutRolePermissionsBoundary":              "PermissionsBoundary=xxxxxxxxxxxxxxxxxxxx&RoleName=x",
	"DeleteRolePermissionsBoundary":           "RoleName=x",
	"CreatePolicy":                            "PolicyDocument=x&PolicyName=x",
	"GetPolicy":                               "PolicyArn=xxxxxxxxxxxxxxxxxxxx",
	"ListPolicies":                            "",
	"DeletePolicy":                            "PolicyArn=xxxxxxxxxxxxxxxxxxxx",
	"CreatePolicyVersion":                     "PolicyArn=xxxxxxxxxxxxxxxxxxxx&PolicyDocument=x",
	"GetPolicyVersion":                        "PolicyArn=xxxxxxxxxxxxxxxxxxxx&VersionId=x",
	"ListPolicyVersions":                      "PolicyArn=xxxxxxxxxxxxxxxxxxxx",
	"DeletePolicyVersion":                     "PolicyArn=xxxxxxxxxxxxxxxxxxxx&VersionId=x",
	"SetDefaultPolicyVersion":                 "PolicyArn=xxxxxxxxxxxxxxxxxxxx&VersionId=x",
	"ListEntitiesForPolicy":                   "PolicyArn=xxxxxxxxxxxxxxxxxxxx",
	"CreateAccessKey":                         "",
	"GetAccessKeyLastUsed":                    "AccessKeyId=xxxxxxxxxxxxxxxx",
	"ListAccessKeys":                          "",
	"UpdateAccessKey":                         "AccessKeyId=xxxxxxxxxxxxxxxx&Status=Active",
	"DeleteAccessKey":                         "AccessKeyId=xxxxxxxxxxxxxxxx",
	"CreateInstanceProfile":                   "InstanceProfileName=x",
	"GetInstanceProfile":                      "InstanceProfileName=x",
	"ListInstanceProfiles":                    "",
	"ListInstanceProfilesForRole":             "RoleName=x",
	"DeleteInstanceProfile":                   "InstanceProfileName=x",
	"AddRoleToInstanceProfile":                "InstanceProfileName=x&RoleName=x",
	"RemoveRoleFromInstanceProfile":           "InstanceProfileName=x&RoleName=x",
	"TagUser":                                 "Tags.member.1.Key=x&Tags.member.1.Value=x&UserName=x",
	"UntagUser":                               "TagKeys.member.1=x&UserName=x",
	"ListUserTags":                            "UserName=x",
	"TagRole":                                 "RoleName=x&Tags.member.1.Key=x&Tags.member.1.Value=x",
	"UntagRole":                               "RoleName=x&TagKeys.member.1=x",
	"ListRoleTags":                            "RoleName=x",
	"TagPolicy":                               "PolicyArn=xxxxxxxxxxxxxxxxxxxx&Tags.member.1.Key=x&Tags.member.1.Value=x",
	"UntagPolicy":                             "PolicyArn=xxxxxxxxxxxxxxxxxxxx&TagKeys.member.1=x",
	"ListPolicyTags":                          "PolicyArn=xxxxxxxxxxxxxxxxxxxx",
	"TagInstanceProfile":                      "InstanceProfileName=x&Tags.member.1.Key=x&Tags.member.1.Value=x",
	"UntagInstanceProfile":                    "InstanceProfileName=x&TagKeys.member.1=x",
	"ListInstanceProfileTags":                 "InstanceProfileName=x",
	"GetAccountSummary":                       "",
	"GetAccountAuthorizationDetails":          "",
	"CreateAccountAlias":                      "AccountAlias=xxx",
	"DeleteAccountAlias":                      "AccountAlias=xxx",
	"ListAccountAliases":                      "",
	"SimulateCustomPolicy":                    "ActionNames.member.1=xxx&PolicyInputList.member.1=x",
	"SimulatePrincipalPolicy":                 "ActionNames.member.1=xxx&PolicySourceArn=xxxxxxxxxxxxxxxxxxxx",
	"GetContextKeysForCustomPolicy":           "PolicyInputList.member.1=x",
	"GetContextKeysForPrincipalPolicy":        "PolicySourceArn=xxxxxxxxxxxxxxxxxxxx",
	"CreateLoginProfile":                      "Password=x",
	"GetLoginProfile":                         "",
	"UpdateLoginProfile":                      "UserName=x",
	"DeleteLoginProfile":                      "",
	"ChangePassword":                          "NewPassword=x&OldPassword=x",
	"GetAccountPasswordPolicy":                "",
	"UpdateAccountPasswordPolicy":             "",
	"DeleteAccountPasswordPolicy":             "",
	"CreateVirtualMFADevice":                  "VirtualMFADeviceName=x",
	"EnableMFADevice":                         "AuthenticationCode1=xxxxxx&AuthenticationCode2=xxxxxx&SerialNumber=xxxxxxxxx&UserName=x",
	"DeactivateMFADevice":                     "SerialNumber=xxxxxxxxx&UserName=x",
	"ResyncMFADevice":                         "AuthenticationCode1=xxxxxx&AuthenticationCode2=xxxxxx&SerialNumber=xxxxxxxxx&UserName=x",
	"ListMFADevices":                          "",
	"ListVirtualMFADevices":                   "",
	"GetMFADevice":                            "SerialNumber=xxxxxxxxx",
	"DeleteVirtualMFADevice":                  "SerialNumber=xxxxxxxxx",
	"TagMFADevice":                            "SerialNumber=xxxxxxxxx&Tags.member.1.Key=x&Tags.member.1.Value=x",
	"UntagMFADevice":                          "SerialNumber=xxxxxxxxx&TagKeys.member.1=x",
	"ListMFADeviceTags":                       "SerialNumber=xxxxxxxxx",
	"CreateOpenIDConnectProvider":             "Url=x",
	"GetOpenIDConnectProvider":                "OpenIDConnectProviderArn=xxxxxxxxxxxxxxxxxxxx",
	"ListOpenIDConnectProviders":              "",
	"UpdateOpenIDConnectProviderThumbprint":   "OpenIDConnectProviderArn=xxxxxxxxxxxxxxxxxxxx&ThumbprintList.member.1=xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx",
	"AddClientIDToOpenIDConnectProvider":      "ClientID=x&OpenIDConnectProviderArn=xxxxxxxxxxxxxxxxxxxx",
	"RemoveClientIDFromOpenIDConnectProvider": "ClientID=x&OpenIDConnectProviderArn=xxxxxxxxxxxxxxxxxxxx",
	"DeleteOpenIDConnectProvider":             "OpenIDConnectProviderArn=xxxxxxxxxxxxxxxxxxxx",
	"TagOpenIDConnectProvider":                "OpenIDConnectProviderArn=xxxxxxxxxxxxxxxxxxxx&Tags.member.1.Key=x&Tags.member.1.Value=x",
	"UntagOpenIDConnectProvider":              "OpenIDConnectProviderArn=xxxxxxxxxxxxxxxxxxxx&TagKeys.member.1=x",
	"ListOpenIDConnectProviderTags":           "OpenIDConnectProviderArn=xxxxxxxxxxxxxxxxxxxx",
}
