// Code generated from gen/models and gen/members/iam.txt; DO NOT EDIT.

// Package iam holds the generated types of AWS Identity and Access Management; see package gen.
package iam

import "time"

// AccessKey is the structure of that name in the model.
type AccessKey struct {
	UserName        *string    `xml:"UserName"`
	AccessKeyId     *string    `xml:"AccessKeyId"`
	Status          *string    `xml:"Status"`
	SecretAccessKey *string    `xml:"SecretAccessKey"`
	CreateDate      *time.Time `xml:"CreateDate"`
}

// AccessKeyLastUsed is the structure of that name in the model.
type AccessKeyLastUsed struct {
	LastUsedDate *time.Time `xml:"LastUsedDate"`
	ServiceName  *string    `xml:"ServiceName"`
	Region       *string    `xml:"Region"`
}

// AccessKeyMetadata is the structure of that name in the model.
type AccessKeyMetadata struct {
	UserName    *string    `xml:"UserName"`
	AccessKeyId *string    `xml:"AccessKeyId"`
	Status      *string    `xml:"Status"`
	CreateDate  *time.Time `xml:"CreateDate"`
}

// AddClientIDToOpenIDConnectProviderRequest is the structure of that name in the model.
type AddClientIDToOpenIDConnectProviderRequest struct {
	OpenIDConnectProviderArn *string
	ClientID                 *string
}

// AddRoleToInstanceProfileRequest is the structure of that name in the model.
type AddRoleToInstanceProfileRequest struct {
	InstanceProfileName *string
	RoleName            *string
}

// AddUserToGroupRequest is the structure of that name in the model.
type AddUserToGroupRequest struct {
	GroupName *string
	UserName  *string
}

// AttachGroupPolicyRequest is the structure of that name in the model.
type AttachGroupPolicyRequest struct {
	GroupName *string
	PolicyArn *string
}

// AttachRolePolicyRequest is the structure of that name in the model.
type AttachRolePolicyRequest struct {
	RoleName  *string
	PolicyArn *string
}

// AttachUserPolicyRequest is the structure of that name in the model.
type AttachUserPolicyRequest struct {
	UserName  *string
	PolicyArn *string
}

// AttachedPermissionsBoundary is the structure of that name in the model.
type AttachedPermissionsBoundary struct {
	PermissionsBoundaryType *string `xml:"PermissionsBoundaryType"`
	PermissionsBoundaryArn  *string `xml:"PermissionsBoundaryArn"`
}

// AttachedPolicy is the structure of that name in the model.
type AttachedPolicy struct {
	PolicyName *string `xml:"PolicyName"`
	PolicyArn  *string `xml:"PolicyArn"`
}

// ChangePasswordRequest is the structure of that name in the model.
type ChangePasswordRequest struct {
	OldPassword *string
	NewPassword *string
}

// ContextEntry is the structure of that name in the model.
type ContextEntry struct {
	ContextKeyName   *string
	ContextKeyValues []string `wire:"ContextKeyValues.member"`
	ContextKeyType   *string
}

// CreateAccessKeyRequest is the structure of that name in the model.
type CreateAccessKeyRequest struct {
	UserName *string
}

// CreateAccessKeyResponse is the structure of that name in the model.
type CreateAccessKeyResponse struct {
	AccessKey *AccessKey `xml:"AccessKey"`
}

// CreateAccountAliasRequest is the structure of that name in the model.
type CreateAccountAliasRequest struct {
	AccountAlias *string
}

// CreateGroupRequest is the structure of that name in the model.
type CreateGroupRequest struct {
	Path      *string
	GroupName *string
}

// CreateGroupResponse is the structure of that name in the model.
type CreateGroupResponse struct {
	Group *Group `xml:"Group"`
}

// CreateInstanceProfileRequest is the structure of that name in the model.
type CreateInstanceProfileRequest struct {
	InstanceProfileName *string
	Path                *string
	Tags                []*Tag `wire:"Tags.member"`
}

// CreateInstanceProfileResponse is the structure of that name in the model.
type CreateInstanceProfileResponse struct {
	InstanceProfile *InstanceProfile `xml:"InstanceProfile"`
}

// CreateLoginProfileRequest is the structure of that name in the model.
type CreateLoginProfileRequest struct {
	UserName              *string
	Password              *string
	PasswordResetRequired *bool
}

// CreateLoginProfileResponse is the structure of that name in the model.
type CreateLoginProfileResponse struct {
	LoginProfile *LoginProfile `xml:"LoginProfile"`
}

// CreateOpenIDConnectProviderRequest is the structure of that name in the model.
type CreateOpenIDConnectProviderRequest struct {
	Url            *string
	ClientIDList   []string `wire:"ClientIDList.member"`
	ThumbprintList []string `wire:"ThumbprintList.member"`
	Tags           []*Tag   `wire:"Tags.member"`
}

// CreateOpenIDConnectProviderResponse is the structure of that name in the model.
type CreateOpenIDConnectProviderResponse struct {
	OpenIDConnectProviderArn *string `xml:"OpenIDConnectProviderArn"`
	Tags                     []*Tag  `xml:"Tags>member"`
}

// CreatePolicyRequest is the structure of that name in the model.
type CreatePolicyRequest struct {
	PolicyName     *string
	Path           *string
	PolicyDocument *string
	Description    *string
	Tags           []*Tag `wire:"Tags.member"`
}

// CreatePolicyResponse is the structure of that name in the model.
type CreatePolicyResponse struct {
	Policy *Policy `xml:"Policy"`
}

// CreatePolicyVersionRequest is the structure of that name in the model.
type CreatePolicyVersionRequest struct {
	PolicyArn      *string
	PolicyDocument *string
	SetAsDefault   *bool
}

// CreatePolicyVersionResponse is the structure of that name in the model.
type CreatePolicyVersionResponse struct {
	PolicyVersion *PolicyVersion `xml:"PolicyVersion"`
}

// CreateRoleRequest is the structure of that name in the model.
type CreateRoleRequest struct {
	Path                     *string
	RoleName                 *string
	AssumeRolePolicyDocument *string
	Description              *string
	MaxSessionDuration       *int64
	PermissionsBoundary      *string
	Tags                     []*Tag `wire:"Tags.member"`
}

// CreateRoleResponse is the structure of that name in the model.
type CreateRoleResponse struct {
	Role *Role `xml:"Role"`
}

// CreateServiceLinkedRoleRequest is the structure of that name in the model.
type CreateServiceLinkedRoleRequest struct {
	AWSServiceName *string
	Description    *string
	CustomSuffix   *string
}

// CreateServiceLinkedRoleResponse is the structure of that name in the model.
type CreateServiceLinkedRoleResponse struct {
	Role *Role `xml:"Role"`
}

// CreateUserRequest is the structure of that name in the model.
type CreateUserRequest struct {
	Path                *string
	UserName            *string
	PermissionsBoundary *string
	Tags                []*Tag `wire:"Tags.member"`
}

// CreateUserResponse is the structure of that name in the model.
type CreateUserResponse struct {
	User *User `xml:"User"`
}

// CreateVirtualMFADeviceRequest is the structure of that name in the model.
type CreateVirtualMFADeviceRequest struct {
	Path                 *string
	VirtualMFADeviceName *string
	Tags                 []*Tag `wire:"Tags.member"`
}

// CreateVirtualMFADeviceResponse is the structure of that name in the model.
type CreateVirtualMFADeviceResponse struct {
	VirtualMFADevice *VirtualMFADevice `xml:"VirtualMFADevice"`
}

// DeactivateMFADeviceRequest is the structure of that name in the model.
type DeactivateMFADeviceRequest struct {
	UserName     *string
	SerialNumber *string
}

// DeleteAccessKeyRequest is the structure of that name in the model.
type DeleteAccessKeyRequest struct {
	UserName    *string
	AccessKeyId *string
}

// DeleteAccountAliasRequest is the structure of that name in the model.
type DeleteAccountAliasRequest struct {
	AccountAlias *string
}

// DeleteAccountPasswordPolicyRequest is the structure of that name in the model.
type DeleteAccountPasswordPolicyRequest struct {
}

// DeleteGroupPolicyRequest is the structure of that name in the model.
type DeleteGroupPolicyRequest struct {
	GroupName  *string
	PolicyName *string
}

// DeleteGroupRequest is the structure of that name in the model.
type DeleteGroupRequest struct {
	GroupName *string
}

// DeleteInstanceProfileRequest is the structure of that name in the model.
type DeleteInstanceProfileRequest struct {
	InstanceProfileName *string
}

// DeleteLoginProfileRequest is the structure of that name in the model.
type DeleteLoginProfileRequest struct {
	UserName *string
}

// DeleteOpenIDConnectProviderRequest is the structure of that name in the model.
type DeleteOpenIDConnectProviderRequest struct {
	OpenIDConnectProviderArn *string
}

// DeletePolicyRequest is the structure of that name in the model.
type DeletePolicyRequest struct {
	PolicyArn *string
}

// DeletePolicyVersionRequest is the structure of that name in the model.
type DeletePolicyVersionRequest struct {
	PolicyArn *string
	VersionId *string
}

// DeleteRolePermissionsBoundaryRequest is the structure of that name in the model.
type DeleteRolePermissionsBoundaryRequest struct {
	RoleName *string
}

// DeleteRolePolicyRequest is the structure of that name in the model.
type DeleteRolePolicyRequest struct {
	RoleName   *string
	PolicyName *string
}

// DeleteRoleRequest is the structure of that name in the model.
type DeleteRoleRequest struct {
	RoleName *string
}

// DeleteServiceLinkedRoleRequest is the structure of that name in the model.
type DeleteServiceLinkedRoleRequest struct {
	RoleName *string
}

// DeleteServiceLinkedRoleResponse is the structure of that name in the model.
type DeleteServiceLinkedRoleResponse struct {
	DeletionTaskId *string `xml:"DeletionTaskId"`
}

// DeleteUserPermissionsBoundaryRequest is the structure of that name in the model.
type DeleteUserPermissionsBoundaryRequest struct {
	UserName *string
}

// DeleteUserPolicyRequest is the structure of that name in the model.
type DeleteUserPolicyRequest struct {
	UserName   *string
	PolicyName *string
}

// DeleteUserRequest is the structure of that name in the model.
type DeleteUserRequest struct {
	UserName *string
}

// DeleteVirtualMFADeviceRequest is the structure of that name in the model.
type DeleteVirtualMFADeviceRequest struct {
	SerialNumber *string
}

// DeletionTaskFailureReasonType is the structure of that name in the model.
type DeletionTaskFailureReasonType struct {
	Reason        *string          `xml:"Reason"`
	RoleUsageList []*RoleUsageType `xml:"RoleUsageList>member"`
}

// DetachGroupPolicyRequest is the structure of that name in the model.
type DetachGroupPolicyRequest struct {
	GroupName *string
	PolicyArn *string
}

// DetachRolePolicyRequest is the structure of that name in the model.
type DetachRolePolicyRequest struct {
	RoleName  *string
	PolicyArn *string
}

// DetachUserPolicyRequest is the structure of that name in the model.
type DetachUserPolicyRequest struct {
	UserName  *string
	PolicyArn *string
}

// EnableMFADeviceRequest is the structure of that name in the model.
type EnableMFADeviceRequest struct {
	UserName            *string
	SerialNumber        *string
	AuthenticationCode1 *string
	AuthenticationCode2 *string
}

// EvaluationResult is the structure of that name in the model.
type EvaluationResult struct {
	EvalActionName                    *string                            `xml:"EvalActionName"`
	EvalResourceName                  *string                            `xml:"EvalResourceName"`
	EvalDecision                      *string                            `xml:"EvalDecision"`
	MatchedStatements                 []*Statement                       `xml:"MatchedStatements>member"`
	MissingContextValues              []string                           `xml:"MissingContextValues>member"`
	OrganizationsDecisionDetail       *OrganizationsDecisionDetail       `xml:"OrganizationsDecisionDetail"`
	PermissionsBoundaryDecisionDetail *PermissionsBoundaryDecisionDetail `xml:"PermissionsBoundaryDecisionDetail"`
	EvalDecisionDetails               map[string]string                  `xml:"EvalDecisionDetails"`
	ResourceSpecificResults           []*ResourceSpecificResult          `xml:"ResourceSpecificResults>member"`
}

// GetAccessKeyLastUsedRequest is the structure of that name in the model.
type GetAccessKeyLastUsedRequest struct {
	AccessKeyId *string
}

// GetAccessKeyLastUsedResponse is the structure of that name in the model.
type GetAccessKeyLastUsedResponse struct {
	UserName          *string            `xml:"UserName"`
	AccessKeyLastUsed *AccessKeyLastUsed `xml:"AccessKeyLastUsed"`
}

// GetAccountAuthorizationDetailsRequest is the structure of that name in the model.
type GetAccountAuthorizationDetailsRequest struct {
	Filter   []string `wire:"Filter.member"`
	MaxItems *int64
	Marker   *string
}

// GetAccountAuthorizationDetailsResponse is the structure of that name in the model.
type GetAccountAuthorizationDetailsResponse struct {
	UserDetailList  []*UserDetail          `xml:"UserDetailList>member"`
	GroupDetailList []*GroupDetail         `xml:"GroupDetailList>member"`
	RoleDetailList  []*RoleDetail          `xml:"RoleDetailList>member"`
	Policies        []*ManagedPolicyDetail `xml:"Policies>member"`
	IsTruncated     *bool                  `xml:"IsTruncated"`
	Marker          *string                `xml:"Marker"`
}

// GetAccountPasswordPolicyRequest is the structure of that name in the model.
type GetAccountPasswordPolicyRequest struct {
}

// GetAccountPasswordPolicyResponse is the structure of that name in the model.
type GetAccountPasswordPolicyResponse struct {
	PasswordPolicy *PasswordPolicy `xml:"PasswordPolicy"`
}

// GetAccountSummaryRequest is the structure of that name in the model.
type GetAccountSummaryRequest struct {
}

// GetAccountSummaryResponse is the structure of that name in the model.
type GetAccountSummaryResponse struct {
	SummaryMap map[string]int64 `xml:"SummaryMap"`
}

// GetContextKeysForCustomPolicyRequest is the structure of that name in the model.
type GetContextKeysForCustomPolicyRequest struct {
	PolicyInputList []string `wire:"PolicyInputList.member"`
}

// GetContextKeysForPolicyResponse is the structure of that name in the model.
type GetContextKeysForPolicyResponse struct {
	ContextKeyNames []string `xml:"ContextKeyNames>member"`
}

// GetContextKeysForPrincipalPolicyRequest is the structure of that name in the model.
type GetContextKeysForPrincipalPolicyRequest struct {
	PolicySourceArn *string
	PolicyInputList []string `wire:"PolicyInputList.member"`
}

// GetGroupPolicyRequest is the structure of that name in the model.
type GetGroupPolicyRequest struct {
	GroupName  *string
	PolicyName *string
}

// GetGroupPolicyResponse is the structure of that name in the model.
type GetGroupPolicyResponse struct {
	GroupName      *string `xml:"GroupName"`
	PolicyName     *string `xml:"PolicyName"`
	PolicyDocument *string `xml:"PolicyDocument"`
}

// GetGroupRequest is the structure of that name in the model.
type GetGroupRequest struct {
	GroupName *string
	Marker    *string
	MaxItems  *int64
}

// GetGroupResponse is the structure of that name in the model.
type GetGroupResponse struct {
	Group       *Group  `xml:"Group"`
	Users       []*User `xml:"Users>member"`
	IsTruncated *bool   `xml:"IsTruncated"`
	Marker      *string `xml:"Marker"`
}

// GetInstanceProfileRequest is the structure of that name in the model.
type GetInstanceProfileRequest struct {
	InstanceProfileName *string
}

// GetInstanceProfileResponse is the structure of that name in the model.
type GetInstanceProfileResponse struct {
	InstanceProfile *InstanceProfile `xml:"InstanceProfile"`
}

// GetLoginProfileRequest is the structure of that name in the model.
type GetLoginProfileRequest struct {
	UserName *string
}

// GetLoginProfileResponse is the structure of that name in the model.
type GetLoginProfileResponse struct {
	LoginProfile *LoginProfile `xml:"LoginProfile"`
}

// GetMFADeviceRequest is the structure of that name in the model.
type GetMFADeviceRequest struct {
	SerialNumber *string
	UserName     *string
}

// GetMFADeviceResponse is the structure of that name in the model.
type GetMFADeviceResponse struct {
	UserName       *string           `xml:"UserName"`
	SerialNumber   *string           `xml:"SerialNumber"`
	EnableDate     *time.Time        `xml:"EnableDate"`
	Certifications map[string]string `xml:"Certifications"`
}

// GetOpenIDConnectProviderRequest is the structure of that name in the model.
type GetOpenIDConnectProviderRequest struct {
	OpenIDConnectProviderArn *string
}

// GetOpenIDConnectProviderResponse is the structure of that name in the model.
type GetOpenIDConnectProviderResponse struct {
	Url            *string    `xml:"Url"`
	ClientIDList   []string   `xml:"ClientIDList>member"`
	ThumbprintList []string   `xml:"ThumbprintList>member"`
	CreateDate     *time.Time `xml:"CreateDate"`
	Tags           []*Tag     `xml:"Tags>member"`
}

// GetPolicyRequest is the structure of that name in the model.
type GetPolicyRequest struct {
	PolicyArn *string
}

// GetPolicyResponse is the structure of that name in the model.
type GetPolicyResponse struct {
	Policy *Policy `xml:"Policy"`
}

// GetPolicyVersionRequest is the structure of that name in the model.
type GetPolicyVersionRequest struct {
	PolicyArn *string
	VersionId *string
}

// GetPolicyVersionResponse is the structure of that name in the model.
type GetPolicyVersionResponse struct {
	PolicyVersion *PolicyVersion `xml:"PolicyVersion"`
}

// GetRolePolicyRequest is the structure of that name in the model.
type GetRolePolicyRequest struct {
	RoleName   *string
	PolicyName *string
}

// GetRolePolicyResponse is the structure of that name in the model.
type GetRolePolicyResponse struct {
	RoleName       *string `xml:"RoleName"`
	PolicyName     *string `xml:"PolicyName"`
	PolicyDocument *string `xml:"PolicyDocument"`
}

// GetRoleRequest is the structure of that name in the model.
type GetRoleRequest struct {
	RoleName *string
}

// GetRoleResponse is the structure of that name in the model.
type GetRoleResponse struct {
	Role *Role `xml:"Role"`
}

// GetServiceLinkedRoleDeletionStatusRequest is the structure of that name in the model.
type GetServiceLinkedRoleDeletionStatusRequest struct {
	DeletionTaskId *string
}

// GetServiceLinkedRoleDeletionStatusResponse is the structure of that name in the model.
type GetServiceLinkedRoleDeletionStatusResponse struct {
	Status *string                        `xml:"Status"`
	Reason *DeletionTaskFailureReasonType `xml:"Reason"`
}

// GetUserPolicyRequest is the structure of that name in the model.
type GetUserPolicyRequest struct {
	UserName   *string
	PolicyName *string
}

// GetUserPolicyResponse is the structure of that name in the model.
type GetUserPolicyResponse struct {
	UserName       *string `xml:"UserName"`
	PolicyName     *string `xml:"PolicyName"`
	PolicyDocument *string `xml:"PolicyDocument"`
}

// GetUserRequest is the structure of that name in the model.
type GetUserRequest struct {
	UserName *string
}

// GetUserResponse is the structure of that name in the model.
type GetUserResponse struct {
	User *User `xml:"User"`
}

// Group is the structure of that name in the model.
type Group struct {
	Path       *string    `xml:"Path"`
	GroupName  *string    `xml:"GroupName"`
	GroupId    *string    `xml:"GroupId"`
	Arn        *string    `xml:"Arn"`
	CreateDate *time.Time `xml:"CreateDate"`
}

// GroupDetail is the structure of that name in the model.
type GroupDetail struct {
	Path                    *string           `xml:"Path"`
	GroupName               *string           `xml:"GroupName"`
	GroupId                 *string           `xml:"GroupId"`
	Arn                     *string           `xml:"Arn"`
	CreateDate              *time.Time        `xml:"CreateDate"`
	GroupPolicyList         []*PolicyDetail   `xml:"GroupPolicyList>member"`
	AttachedManagedPolicies []*AttachedPolicy `xml:"AttachedManagedPolicies>member"`
}

// InstanceProfile is the structure of that name in the model.
type InstanceProfile struct {
	Path                *string    `xml:"Path"`
	InstanceProfileName *string    `xml:"InstanceProfileName"`
	InstanceProfileId   *string    `xml:"InstanceProfileId"`
	Arn                 *string    `xml:"Arn"`
	CreateDate          *time.Time `xml:"CreateDate"`
	Roles               []*Role    `xml:"Roles>member"`
	Tags                []*Tag     `xml:"Tags>member"`
}

// ListAccessKeysRequest is the structure of that name in the model.
type ListAccessKeysRequest struct {
	UserName *string
	Marker   *string
	MaxItems *int64
}

// ListAccessKeysResponse is the structure of that name in the model.
type ListAccessKeysResponse struct {
	AccessKeyMetadata []*AccessKeyMetadata `xml:"AccessKeyMetadata>member"`
	IsTruncated       *bool                `xml:"IsTruncated"`
	Marker            *string              `xml:"Marker"`
}

// ListAccountAliasesRequest is the structure of that name in the model.
type ListAccountAliasesRequest struct {
	Marker   *string
	MaxItems *int64
}

// ListAccountAliasesResponse is the structure of that name in the model.
type ListAccountAliasesResponse struct {
	AccountAliases []string `xml:"AccountAliases>member"`
	IsTruncated    *bool    `xml:"IsTruncated"`
	Marker         *string  `xml:"Marker"`
}

// ListAttachedGroupPoliciesRequest is the structure of that name in the model.
type ListAttachedGroupPoliciesRequest struct {
	GroupName  *string
	PathPrefix *string
	Marker     *string
	MaxItems   *int64
}

// ListAttachedGroupPoliciesResponse is the structure of that name in the model.
type ListAttachedGroupPoliciesResponse struct {
	AttachedPolicies []*AttachedPolicy `xml:"AttachedPolicies>member"`
	IsTruncated      *bool             `xml:"IsTruncated"`
	Marker           *string           `xml:"Marker"`
}

// ListAttachedRolePoliciesRequest is the structure of that name in the model.
type ListAttachedRolePoliciesRequest struct {
	RoleName   *string
	PathPrefix *string
	Marker     *string
	MaxItems   *int64
}

// ListAttachedRolePoliciesResponse is the structure of that name in the model.
type ListAttachedRolePoliciesResponse struct {
	AttachedPolicies []*AttachedPolicy `xml:"AttachedPolicies>member"`
	IsTruncated      *bool             `xml:"IsTruncated"`
	Marker           *string           `xml:"Marker"`
}

// ListAttachedUserPoliciesRequest is the structure of that name in the model.
type ListAttachedUserPoliciesRequest struct {
	UserName   *string
	PathPrefix *string
	Marker     *string
	MaxItems   *int64
}

// ListAttachedUserPoliciesResponse is the structure of that name in the model.
type ListAttachedUserPoliciesResponse struct {
	AttachedPolicies []*AttachedPolicy `xml:"AttachedPolicies>member"`
	IsTruncated      *bool             `xml:"IsTruncated"`
	Marker           *string           `xml:"Marker"`
}

// ListEntitiesForPolicyRequest is the structure of that name in the model.
type ListEntitiesForPolicyRequest struct {
	PolicyArn         *string
	EntityFilter      *string
	PathPrefix        *string
	PolicyUsageFilter *string
	Marker            *string
	MaxItems          *int64
}

// ListEntitiesForPolicyResponse is the structure of that name in the model.
type ListEntitiesForPolicyResponse struct {
	PolicyGroups []*PolicyGroup `xml:"PolicyGroups>member"`
	PolicyUsers  []*PolicyUser  `xml:"PolicyUsers>member"`
	PolicyRoles  []*PolicyRole  `xml:"PolicyRoles>member"`
	IsTruncated  *bool          `xml:"IsTruncated"`
	Marker       *string        `xml:"Marker"`
}

// ListGroupPoliciesRequest is the structure of that name in the model.
type ListGroupPoliciesRequest struct {
	GroupName *string
	Marker    *string
	MaxItems  *int64
}

// ListGroupPoliciesResponse is the structure of that name in the model.
type ListGroupPoliciesResponse struct {
	PolicyNames []string `xml:"PolicyNames>member"`
	IsTruncated *bool    `xml:"IsTruncated"`
	Marker      *string  `xml:"Marker"`
}

// ListGroupsForUserRequest is the structure of that name in the model.
type ListGroupsForUserRequest struct {
	UserName *string
	Marker   *string
	MaxItems *int64
}

// ListGroupsForUserResponse is the structure of that name in the model.
type ListGroupsForUserResponse struct {
	Groups      []*Group `xml:"Groups>member"`
	IsTruncated *bool    `xml:"IsTruncated"`
	Marker      *string  `xml:"Marker"`
}

// ListGroupsRequest is the structure of that name in the model.
type ListGroupsRequest struct {
	PathPrefix *string
	Marker     *string
	MaxItems   *int64
}

// ListGroupsResponse is the structure of that name in the model.
type ListGroupsResponse struct {
	Groups      []*Group `xml:"Groups>member"`
	IsTruncated *bool    `xml:"IsTruncated"`
	Marker      *string  `xml:"Marker"`
}

// ListInstanceProfileTagsRequest is the structure of that name in the model.
type ListInstanceProfileTagsRequest struct {
	InstanceProfileName *string
	Marker              *string
	MaxItems            *int64
}

// ListInstanceProfileTagsResponse is the structure of that name in the model.
type ListInstanceProfileTagsResponse struct {
	Tags        []*Tag  `xml:"Tags>member"`
	IsTruncated *bool   `xml:"IsTruncated"`
	Marker      *string `xml:"Marker"`
}

// ListInstanceProfilesForRoleRequest is the structure of that name in the model.
type ListInstanceProfilesForRoleRequest struct {
	RoleName *string
	Marker   *string
	MaxItems *int64
}

// ListInstanceProfilesForRoleResponse is the structure of that name in the model.
type ListInstanceProfilesForRoleResponse struct {
	InstanceProfiles []*InstanceProfile `xml:"InstanceProfiles>member"`
	IsTruncated      *bool              `xml:"IsTruncated"`
	Marker           *string            `xml:"Marker"`
}

// ListInstanceProfilesRequest is the structure of that name in the model.
type ListInstanceProfilesRequest struct {
	PathPrefix *string
	Marker     *string
	MaxItems   *int64
}

// ListInstanceProfilesResponse is the structure of that name in the model.
type ListInstanceProfilesResponse struct {
	InstanceProfiles []*InstanceProfile `xml:"InstanceProfiles>member"`
	IsTruncated      *bool              `xml:"IsTruncated"`
	Marker           *string            `xml:"Marker"`
}

// ListMFADeviceTagsRequest is the structure of that name in the model.
type ListMFADeviceTagsRequest struct {
	SerialNumber *string
	Marker       *string
	MaxItems     *int64
}

// ListMFADeviceTagsResponse is the structure of that name in the model.
type ListMFADeviceTagsResponse struct {
	Tags        []*Tag  `xml:"Tags>member"`
	IsTruncated *bool   `xml:"IsTruncated"`
	Marker      *string `xml:"Marker"`
}

// ListMFADevicesRequest is the structure of that name in the model.
type ListMFADevicesRequest struct {
	UserName *string
	Marker   *string
	MaxItems *int64
}

// ListMFADevicesResponse is the structure of that name in the model.
type ListMFADevicesResponse struct {
	MFADevices  []*MFADevice `xml:"MFADevices>member"`
	IsTruncated *bool        `xml:"IsTruncated"`
	Marker      *string      `xml:"Marker"`
}

// ListOpenIDConnectProviderTagsRequest is the structure of that name in the model.
type ListOpenIDConnectProviderTagsRequest struct {
	OpenIDConnectProviderArn *string
	Marker                   *string
	MaxItems                 *int64
}

// ListOpenIDConnectProviderTagsResponse is the structure of that name in the model.
type ListOpenIDConnectProviderTagsResponse struct {
	Tags        []*Tag  `xml:"Tags>member"`
	IsTruncated *bool   `xml:"IsTruncated"`
	Marker      *string `xml:"Marker"`
}

// ListOpenIDConnectProvidersRequest is the structure of that name in the model.
type ListOpenIDConnectProvidersRequest struct {
}

// ListOpenIDConnectProvidersResponse is the structure of that name in the model.
type ListOpenIDConnectProvidersResponse struct {
	OpenIDConnectProviderList []*OpenIDConnectProviderListEntry `xml:"OpenIDConnectProviderList>member"`
}

// ListPoliciesRequest is the structure of that name in the model.
type ListPoliciesRequest struct {
	Scope             *string
	OnlyAttached      *bool
	PathPrefix        *string
	PolicyUsageFilter *string
	Marker            *string
	MaxItems          *int64
}

// ListPoliciesResponse is the structure of that name in the model.
type ListPoliciesResponse struct {
	Policies    []*Policy `xml:"Policies>member"`
	IsTruncated *bool     `xml:"IsTruncated"`
	Marker      *string   `xml:"Marker"`
}

// ListPolicyTagsRequest is the structure of that name in the model.
type ListPolicyTagsRequest struct {
	PolicyArn *string
	Marker    *string
	MaxItems  *int64
}

// ListPolicyTagsResponse is the structure of that name in the model.
type ListPolicyTagsResponse struct {
	Tags        []*Tag  `xml:"Tags>member"`
	IsTruncated *bool   `xml:"IsTruncated"`
	Marker      *string `xml:"Marker"`
}

// ListPolicyVersionsRequest is the structure of that name in the model.
type ListPolicyVersionsRequest struct {
	PolicyArn *string
	Marker    *string
	MaxItems  *int64
}

// ListPolicyVersionsResponse is the structure of that name in the model.
type ListPolicyVersionsResponse struct {
	Versions    []*PolicyVersion `xml:"Versions>member"`
	IsTruncated *bool            `xml:"IsTruncated"`
	Marker      *string          `xml:"Marker"`
}

// ListRolePoliciesRequest is the structure of that name in the model.
type ListRolePoliciesRequest struct {
	RoleName *string
	Marker   *string
	MaxItems *int64
}

// ListRolePoliciesResponse is the structure of that name in the model.
type ListRolePoliciesResponse struct {
	PolicyNames []string `xml:"PolicyNames>member"`
	IsTruncated *bool    `xml:"IsTruncated"`
	Marker      *string  `xml:"Marker"`
}

// ListRoleTagsRequest is the structure of that name in the model.
type ListRoleTagsRequest struct {
	RoleName *string
	Marker   *string
	MaxItems *int64
}

// ListRoleTagsResponse is the structure of that name in the model.
type ListRoleTagsResponse struct {
	Tags        []*Tag  `xml:"Tags>member"`
	IsTruncated *bool   `xml:"IsTruncated"`
	Marker      *string `xml:"Marker"`
}

// ListRolesRequest is the structure of that name in the model.
type ListRolesRequest struct {
	PathPrefix *string
	Marker     *string
	MaxItems   *int64
}

// ListRolesResponse is the structure of that name in the model.
type ListRolesResponse struct {
	Roles       []*Role `xml:"Roles>member"`
	IsTruncated *bool   `xml:"IsTruncated"`
	Marker      *string `xml:"Marker"`
}

// ListUserPoliciesRequest is the structure of that name in the model.
type ListUserPoliciesRequest struct {
	UserName *string
	Marker   *string
	MaxItems *int64
}

// ListUserPoliciesResponse is the structure of that name in the model.
type ListUserPoliciesResponse struct {
	PolicyNames []string `xml:"PolicyNames>member"`
	IsTruncated *bool    `xml:"IsTruncated"`
	Marker      *string  `xml:"Marker"`
}

// ListUserTagsRequest is the structure of that name in the model.
type ListUserTagsRequest struct {
	UserName *string
	Marker   *string
	MaxItems *int64
}

// ListUserTagsResponse is the structure of that name in the model.
type ListUserTagsResponse struct {
	Tags        []*Tag  `xml:"Tags>member"`
	IsTruncated *bool   `xml:"IsTruncated"`
	Marker      *string `xml:"Marker"`
}

// ListUsersRequest is the structure of that name in the model.
type ListUsersRequest struct {
	PathPrefix *string
	Marker     *string
	MaxItems   *int64
}

// ListUsersResponse is the structure of that name in the model.
type ListUsersResponse struct {
	Users       []*User `xml:"Users>member"`
	IsTruncated *bool   `xml:"IsTruncated"`
	Marker      *string `xml:"Marker"`
}

// ListVirtualMFADevicesRequest is the structure of that name in the model.
type ListVirtualMFADevicesRequest struct {
	AssignmentStatus *string
	Marker           *string
	MaxItems         *int64
}

// ListVirtualMFADevicesResponse is the structure of that name in the model.
type ListVirtualMFADevicesResponse struct {
	VirtualMFADevices []*VirtualMFADevice `xml:"VirtualMFADevices>member"`
	IsTruncated       *bool               `xml:"IsTruncated"`
	Marker            *string             `xml:"Marker"`
}

// LoginProfile is the structure of that name in the model.
type LoginProfile struct {
	UserName              *string    `xml:"UserName"`
	CreateDate            *time.Time `xml:"CreateDate"`
	PasswordResetRequired *bool      `xml:"PasswordResetRequired"`
}

// MFADevice is the structure of that name in the model.
type MFADevice struct {
	UserName     *string    `xml:"UserName"`
	SerialNumber *string    `xml:"SerialNumber"`
	EnableDate   *time.Time `xml:"EnableDate"`
}

// ManagedPolicyDetail is the structure of that name in the model.
type ManagedPolicyDetail struct {
	PolicyName                    *string          `xml:"PolicyName"`
	PolicyId                      *string          `xml:"PolicyId"`
	Arn                           *string          `xml:"Arn"`
	Path                          *string          `xml:"Path"`
	DefaultVersionId              *string          `xml:"DefaultVersionId"`
	AttachmentCount               *int64           `xml:"AttachmentCount"`
	PermissionsBoundaryUsageCount *int64           `xml:"PermissionsBoundaryUsageCount"`
	IsAttachable                  *bool            `xml:"IsAttachable"`
	Description                   *string          `xml:"Description"`
	CreateDate                    *time.Time       `xml:"CreateDate"`
	UpdateDate                    *time.Time       `xml:"UpdateDate"`
	PolicyVersionList             []*PolicyVersion `xml:"PolicyVersionList>member"`
}

// OpenIDConnectProviderListEntry is the structure of that name in the model.
type OpenIDConnectProviderListEntry struct {
	Arn *string `xml:"Arn"`
}

// OrganizationsDecisionDetail is the structure of that name in the model.
type OrganizationsDecisionDetail struct {
	AllowedByOrganizations *bool `xml:"AllowedByOrganizations"`
}

// PasswordPolicy is the structure of that name in the model.
type PasswordPolicy struct {
	MinimumPasswordLength      *int64 `xml:"MinimumPasswordLength"`
	RequireSymbols             *bool  `xml:"RequireSymbols"`
	RequireNumbers             *bool  `xml:"RequireNumbers"`
	RequireUppercaseCharacters *bool  `xml:"RequireUppercaseCharacters"`
	RequireLowercaseCharacters *bool  `xml:"RequireLowercaseCharacters"`
	AllowUsersToChangePassword *bool  `xml:"AllowUsersToChangePassword"`
	ExpirePasswords            *bool  `xml:"ExpirePasswords"`
	MaxPasswordAge             *int64 `xml:"MaxPasswordAge"`
	PasswordReusePrevention    *int64 `xml:"PasswordReusePrevention"`
	HardExpiry                 *bool  `xml:"HardExpiry"`
}

// PermissionsBoundaryDecisionDetail is the structure of that name in the model.
type PermissionsBoundaryDecisionDetail struct {
	AllowedByPermissionsBoundary *bool `xml:"AllowedByPermissionsBoundary"`
}

// Policy is the structure of that name in the model.
type Policy struct {
	PolicyName                    *string    `xml:"PolicyName"`
	PolicyId                      *string    `xml:"PolicyId"`
	Arn                           *string    `xml:"Arn"`
	Path                          *string    `xml:"Path"`
	DefaultVersionId              *string    `xml:"DefaultVersionId"`
	AttachmentCount               *int64     `xml:"AttachmentCount"`
	PermissionsBoundaryUsageCount *int64     `xml:"PermissionsBoundaryUsageCount"`
	IsAttachable                  *bool      `xml:"IsAttachable"`
	Description                   *string    `xml:"Description"`
	CreateDate                    *time.Time `xml:"CreateDate"`
	UpdateDate                    *time.Time `xml:"UpdateDate"`
	Tags                          []*Tag     `xml:"Tags>member"`
}

// PolicyDetail is the structure of that name in the model.
type PolicyDetail struct {
	PolicyName     *string `xml:"PolicyName"`
	PolicyDocument *string `xml:"PolicyDocument"`
}

// PolicyGroup is the structure of that name in the model.
type PolicyGroup struct {
	GroupName *string `xml:"GroupName"`
	GroupId   *string `xml:"GroupId"`
}

// PolicyRole is the structure of that name in the model.
type PolicyRole struct {
	RoleName *string `xml:"RoleName"`
	RoleId   *string `xml:"RoleId"`
}

// PolicyUser is the structure of that name in the model.
type PolicyUser struct {
	UserName *string `xml:"UserName"`
	UserId   *string `xml:"UserId"`
}

// PolicyVersion is the structure of that name in the model.
type PolicyVersion struct {
	Document         *string    `xml:"Document"`
	VersionId        *string    `xml:"VersionId"`
	IsDefaultVersion *bool      `xml:"IsDefaultVersion"`
	CreateDate       *time.Time `xml:"CreateDate"`
}

// Position is the structure of that name in the model.
type Position struct {
	Line   *int64 `xml:"Line"`
	Column *int64 `xml:"Column"`
}

// PutGroupPolicyRequest is the structure of that name in the model.
type PutGroupPolicyRequest struct {
	GroupName      *string
	PolicyName     *string
	PolicyDocument *string
}

// PutRolePermissionsBoundaryRequest is the structure of that name in the model.
type PutRolePermissionsBoundaryRequest struct {
	RoleName            *string
	PermissionsBoundary *string
}

// PutRolePolicyRequest is the structure of that name in the model.
type PutRolePolicyRequest struct {
	RoleName       *string
	PolicyName     *string
	PolicyDocument *string
}

// PutUserPermissionsBoundaryRequest is the structure of that name in the model.
type PutUserPermissionsBoundaryRequest struct {
	UserName            *string
	PermissionsBoundary *string
}

// PutUserPolicyRequest is the structure of that name in the model.
type PutUserPolicyRequest struct {
	UserName       *string
	PolicyName     *string
	PolicyDocument *string
}

// RemoveClientIDFromOpenIDConnectProviderRequest is the structure of that name in the model.
type RemoveClientIDFromOpenIDConnectProviderRequest struct {
	OpenIDConnectProviderArn *string
	ClientID                 *string
}

// RemoveRoleFromInstanceProfileRequest is the structure of that name in the model.
type RemoveRoleFromInstanceProfileRequest struct {
	InstanceProfileName *string
	RoleName            *string
}

// RemoveUserFromGroupRequest is the structure of that name in the model.
type RemoveUserFromGroupRequest struct {
	GroupName *string
	UserName  *string
}

// ResourceSpecificResult is the structure of that name in the model.
type ResourceSpecificResult struct {
	EvalResourceName                  *string                            `xml:"EvalResourceName"`
	EvalResourceDecision              *string                            `xml:"EvalResourceDecision"`
	MatchedStatements                 []*Statement                       `xml:"MatchedStatements>member"`
	MissingContextValues              []string                           `xml:"MissingContextValues>member"`
	EvalDecisionDetails               map[string]string                  `xml:"EvalDecisionDetails"`
	PermissionsBoundaryDecisionDetail *PermissionsBoundaryDecisionDetail `xml:"PermissionsBoundaryDecisionDetail"`
}

// ResyncMFADeviceRequest is the structure of that name in the model.
type ResyncMFADeviceRequest struct {
	UserName            *string
	SerialNumber        *string
	AuthenticationCode1 *string
	AuthenticationCode2 *string
}

// Role is the structure of that name in the model.
type Role struct {
	Path                     *string                      `xml:"Path"`
	RoleName                 *string                      `xml:"RoleName"`
	RoleId                   *string                      `xml:"RoleId"`
	Arn                      *string                      `xml:"Arn"`
	CreateDate               *time.Time                   `xml:"CreateDate"`
	AssumeRolePolicyDocument *string                      `xml:"AssumeRolePolicyDocument"`
	Description              *string                      `xml:"Description"`
	MaxSessionDuration       *int64                       `xml:"MaxSessionDuration"`
	PermissionsBoundary      *AttachedPermissionsBoundary `xml:"PermissionsBoundary"`
	Tags                     []*Tag                       `xml:"Tags>member"`
	RoleLastUsed             *RoleLastUsed                `xml:"RoleLastUsed"`
	SourceRoleTemplate       *SourceRoleTemplate          `xml:"SourceRoleTemplate"`
}

// RoleDetail is the structure of that name in the model.
type RoleDetail struct {
	Path                     *string                      `xml:"Path"`
	RoleName                 *string                      `xml:"RoleName"`
	RoleId                   *string                      `xml:"RoleId"`
	Arn                      *string                      `xml:"Arn"`
	CreateDate               *time.Time                   `xml:"CreateDate"`
	AssumeRolePolicyDocument *string                      `xml:"AssumeRolePolicyDocument"`
	InstanceProfileList      []*InstanceProfile           `xml:"InstanceProfileList>member"`
	RolePolicyList           []*PolicyDetail              `xml:"RolePolicyList>member"`
	AttachedManagedPolicies  []*AttachedPolicy            `xml:"AttachedManagedPolicies>member"`
	PermissionsBoundary      *AttachedPermissionsBoundary `xml:"PermissionsBoundary"`
	Tags                     []*Tag                       `xml:"Tags>member"`
	RoleLastUsed             *RoleLastUsed                `xml:"RoleLastUsed"`
}

// RoleLastUsed is the structure of that name in the model.
type RoleLastUsed struct {
	LastUsedDate *time.Time `xml:"LastUsedDate"`
	Region       *string    `xml:"Region"`
}

// RoleUsageType is the structure of that name in the model.
type RoleUsageType struct {
	Region    *string  `xml:"Region"`
	Resources []string `xml:"Resources>member"`
}

// SetDefaultPolicyVersionRequest is the structure of that name in the model.
type SetDefaultPolicyVersionRequest struct {
	PolicyArn *string
	VersionId *string
}

// SimulateCustomPolicyRequest is the structure of that name in the model.
type SimulateCustomPolicyRequest struct {
	PolicyInputList                    []string `wire:"PolicyInputList.member"`
	PermissionsBoundaryPolicyInputList []string `wire:"PermissionsBoundaryPolicyInputList.member"`
	ActionNames                        []string `wire:"ActionNames.member"`
	ResourceArns                       []string `wire:"ResourceArns.member"`
	ResourcePolicy                     *string
	ResourceOwner                      *string
	CallerArn                          *string
	ContextEntries                     []*ContextEntry `wire:"ContextEntries.member"`
	ResourceHandlingOption             *string
	MaxItems                           *int64
	Marker                             *string
}

// SimulatePolicyResponse is the structure of that name in the model.
type SimulatePolicyResponse struct {
	EvaluationResults []*EvaluationResult `xml:"EvaluationResults>member"`
	IsTruncated       *bool               `xml:"IsTruncated"`
	Marker            *string             `xml:"Marker"`
}

// SimulatePrincipalPolicyRequest is the structure of that name in the model.
type SimulatePrincipalPolicyRequest struct {
	PolicySourceArn                    *string
	PolicyInputList                    []string `wire:"PolicyInputList.member"`
	PermissionsBoundaryPolicyInputList []string `wire:"PermissionsBoundaryPolicyInputList.member"`
	ActionNames                        []string `wire:"ActionNames.member"`
	ResourceArns                       []string `wire:"ResourceArns.member"`
	ResourcePolicy                     *string
	ResourceOwner                      *string
	CallerArn                          *string
	ContextEntries                     []*ContextEntry `wire:"ContextEntries.member"`
	ResourceHandlingOption             *string
	MaxItems                           *int64
	Marker                             *string
}

// SourceRoleTemplate is the structure of that name in the model.
type SourceRoleTemplate struct {
	TemplateArn          *string `xml:"TemplateArn"`
	TemplateMinorVersion *int64  `xml:"TemplateMinorVersion"`
}

// Statement is the structure of that name in the model.
type Statement struct {
	SourcePolicyId   *string   `xml:"SourcePolicyId"`
	SourcePolicyType *string   `xml:"SourcePolicyType"`
	StartPosition    *Position `xml:"StartPosition"`
	EndPosition      *Position `xml:"EndPosition"`
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string `xml:"Key"`
	Value *string `xml:"Value"`
}

// TagInstanceProfileRequest is the structure of that name in the model.
type TagInstanceProfileRequest struct {
	InstanceProfileName *string
	Tags                []*Tag `wire:"Tags.member"`
}

// TagMFADeviceRequest is the structure of that name in the model.
type TagMFADeviceRequest struct {
	SerialNumber *string
	Tags         []*Tag `wire:"Tags.member"`
}

// TagOpenIDConnectProviderRequest is the structure of that name in the model.
type TagOpenIDConnectProviderRequest struct {
	OpenIDConnectProviderArn *string
	Tags                     []*Tag `wire:"Tags.member"`
}

// TagPolicyRequest is the structure of that name in the model.
type TagPolicyRequest struct {
	PolicyArn *string
	Tags      []*Tag `wire:"Tags.member"`
}

// TagRoleRequest is the structure of that name in the model.
type TagRoleRequest struct {
	RoleName *string
	Tags     []*Tag `wire:"Tags.member"`
}

// TagUserRequest is the structure of that name in the model.
type TagUserRequest struct {
	UserName *string
	Tags     []*Tag `wire:"Tags.member"`
}

// UntagInstanceProfileRequest is the structure of that name in the model.
type UntagInstanceProfileRequest struct {
	InstanceProfileName *string
	TagKeys             []string `wire:"TagKeys.member"`
}

// UntagMFADeviceRequest is the structure of that name in the model.
type UntagMFADeviceRequest struct {
	SerialNumber *string
	TagKeys      []string `wire:"TagKeys.member"`
}

// UntagOpenIDConnectProviderRequest is the structure of that name in the model.
type UntagOpenIDConnectProviderRequest struct {
	OpenIDConnectProviderArn *string
	TagKeys                  []string `wire:"TagKeys.member"`
}

// UntagPolicyRequest is the structure of that name in the model.
type UntagPolicyRequest struct {
	PolicyArn *string
	TagKeys   []string `wire:"TagKeys.member"`
}

// UntagRoleRequest is the structure of that name in the model.
type UntagRoleRequest struct {
	RoleName *string
	TagKeys  []string `wire:"TagKeys.member"`
}

// UntagUserRequest is the structure of that name in the model.
type UntagUserRequest struct {
	UserName *string
	TagKeys  []string `wire:"TagKeys.member"`
}

// UpdateAccessKeyRequest is the structure of that name in the model.
type UpdateAccessKeyRequest struct {
	UserName    *string
	AccessKeyId *string
	Status      *string
}

// UpdateAccountPasswordPolicyRequest is the structure of that name in the model.
type UpdateAccountPasswordPolicyRequest struct {
	MinimumPasswordLength      *int64
	RequireSymbols             *bool
	RequireNumbers             *bool
	RequireUppercaseCharacters *bool
	RequireLowercaseCharacters *bool
	AllowUsersToChangePassword *bool
	MaxPasswordAge             *int64
	PasswordReusePrevention    *int64
	HardExpiry                 *bool
}

// UpdateAssumeRolePolicyRequest is the structure of that name in the model.
type UpdateAssumeRolePolicyRequest struct {
	RoleName       *string
	PolicyDocument *string
}

// UpdateGroupRequest is the structure of that name in the model.
type UpdateGroupRequest struct {
	GroupName    *string
	NewPath      *string
	NewGroupName *string
}

// UpdateLoginProfileRequest is the structure of that name in the model.
type UpdateLoginProfileRequest struct {
	UserName              *string
	Password              *string
	PasswordResetRequired *bool
}

// UpdateOpenIDConnectProviderThumbprintRequest is the structure of that name in the model.
type UpdateOpenIDConnectProviderThumbprintRequest struct {
	OpenIDConnectProviderArn *string
	ThumbprintList           []string `wire:"ThumbprintList.member"`
}

// UpdateRoleDescriptionRequest is the structure of that name in the model.
type UpdateRoleDescriptionRequest struct {
	RoleName    *string
	Description *string
}

// UpdateRoleDescriptionResponse is the structure of that name in the model.
type UpdateRoleDescriptionResponse struct {
	Role *Role `xml:"Role"`
}

// UpdateRoleRequest is the structure of that name in the model.
type UpdateRoleRequest struct {
	RoleName           *string
	Description        *string
	MaxSessionDuration *int64
}

// UpdateRoleResponse is the structure of that name in the model.
type UpdateRoleResponse struct {
}

// UpdateUserRequest is the structure of that name in the model.
type UpdateUserRequest struct {
	UserName    *string
	NewPath     *string
	NewUserName *string
}

// User is the structure of that name in the model.
type User struct {
	Path                *string                      `xml:"Path"`
	UserName            *string                      `xml:"UserName"`
	UserId              *string                      `xml:"UserId"`
	Arn                 *string                      `xml:"Arn"`
	CreateDate          *time.Time                   `xml:"CreateDate"`
	PasswordLastUsed    *time.Time                   `xml:"PasswordLastUsed"`
	PermissionsBoundary *AttachedPermissionsBoundary `xml:"PermissionsBoundary"`
	Tags                []*Tag                       `xml:"Tags>member"`
}

// UserDetail is the structure of that name in the model.
type UserDetail struct {
	Path                    *string                      `xml:"Path"`
	UserName                *string                      `xml:"UserName"`
	UserId                  *string                      `xml:"UserId"`
	Arn                     *string                      `xml:"Arn"`
	CreateDate              *time.Time                   `xml:"CreateDate"`
	UserPolicyList          []*PolicyDetail              `xml:"UserPolicyList>member"`
	GroupList               []string                     `xml:"GroupList>member"`
	AttachedManagedPolicies []*AttachedPolicy            `xml:"AttachedManagedPolicies>member"`
	PermissionsBoundary     *AttachedPermissionsBoundary `xml:"PermissionsBoundary"`
	Tags                    []*Tag                       `xml:"Tags>member"`
}

// VirtualMFADevice is the structure of that name in the model.
type VirtualMFADevice struct {
	SerialNumber     *string    `xml:"SerialNumber"`
	Base32StringSeed []byte     `xml:"Base32StringSeed"`
	QRCodePNG        []byte     `xml:"QRCodePNG"`
	User             *User      `xml:"User"`
	EnableDate       *time.Time `xml:"EnableDate"`
	Tags             []*Tag     `xml:"Tags>member"`
}

// AddClientIDToOpenIDConnectProviderResult is the answer to AddClientIDToOpenIDConnectProvider, which says no more than that it succeeded.
type AddClientIDToOpenIDConnectProviderResult struct{}

// AddRoleToInstanceProfileResult is the answer to AddRoleToInstanceProfile, which says no more than that it succeeded.
type AddRoleToInstanceProfileResult struct{}

// AddUserToGroupResult is the answer to AddUserToGroup, which says no more than that it succeeded.
type AddUserToGroupResult struct{}

// AttachGroupPolicyResult is the answer to AttachGroupPolicy, which says no more than that it succeeded.
type AttachGroupPolicyResult struct{}

// AttachRolePolicyResult is the answer to AttachRolePolicy, which says no more than that it succeeded.
type AttachRolePolicyResult struct{}

// AttachUserPolicyResult is the answer to AttachUserPolicy, which says no more than that it succeeded.
type AttachUserPolicyResult struct{}

// ChangePasswordResult is the answer to ChangePassword, which says no more than that it succeeded.
type ChangePasswordResult struct{}

// CreateAccountAliasResult is the answer to CreateAccountAlias, which says no more than that it succeeded.
type CreateAccountAliasResult struct{}

// DeactivateMFADeviceResult is the answer to DeactivateMFADevice, which says no more than that it succeeded.
type DeactivateMFADeviceResult struct{}

// DeleteAccessKeyResult is the answer to DeleteAccessKey, which says no more than that it succeeded.
type DeleteAccessKeyResult struct{}

// DeleteAccountAliasResult is the answer to DeleteAccountAlias, which says no more than that it succeeded.
type DeleteAccountAliasResult struct{}

// DeleteAccountPasswordPolicyResult is the answer to DeleteAccountPasswordPolicy, which says no more than that it succeeded.
type DeleteAccountPasswordPolicyResult struct{}

// DeleteGroupResult is the answer to DeleteGroup, which says no more than that it succeeded.
type DeleteGroupResult struct{}

// DeleteGroupPolicyResult is the answer to DeleteGroupPolicy, which says no more than that it succeeded.
type DeleteGroupPolicyResult struct{}

// DeleteInstanceProfileResult is the answer to DeleteInstanceProfile, which says no more than that it succeeded.
type DeleteInstanceProfileResult struct{}

// DeleteLoginProfileResult is the answer to DeleteLoginProfile, which says no more than that it succeeded.
type DeleteLoginProfileResult struct{}

// DeleteOpenIDConnectProviderResult is the answer to DeleteOpenIDConnectProvider, which says no more than that it succeeded.
type DeleteOpenIDConnectProviderResult struct{}

// DeletePolicyResult is the answer to DeletePolicy, which says no more than that it succeeded.
type DeletePolicyResult struct{}

// DeletePolicyVersionResult is the answer to DeletePolicyVersion, which says no more than that it succeeded.
type DeletePolicyVersionResult struct{}

// DeleteRoleResult is the answer to DeleteRole, which says no more than that it succeeded.
type DeleteRoleResult struct{}

// DeleteRolePermissionsBoundaryResult is the answer to DeleteRolePermissionsBoundary, which says no more than that it succeeded.
type DeleteRolePermissionsBoundaryResult struct{}

// DeleteRolePolicyResult is the answer to DeleteRolePolicy, which says no more than that it succeeded.
type DeleteRolePolicyResult struct{}

// DeleteUserResult is the answer to DeleteUser, which says no more than that it succeeded.
type DeleteUserResult struct{}

// DeleteUserPermissionsBoundaryResult is the answer to DeleteUserPermissionsBoundary, which says no more than that it succeeded.
type DeleteUserPermissionsBoundaryResult struct{}

// DeleteUserPolicyResult is the answer to DeleteUserPolicy, which says no more than that it succeeded.
type DeleteUserPolicyResult struct{}

// DeleteVirtualMFADeviceResult is the answer to DeleteVirtualMFADevice, which says no more than that it succeeded.
type DeleteVirtualMFADeviceResult struct{}

// DetachGroupPolicyResult is the answer to DetachGroupPolicy, which says no more than that it succeeded.
type DetachGroupPolicyResult struct{}

// DetachRolePolicyResult is the answer to DetachRolePolicy, which says no more than that it succeeded.
type DetachRolePolicyResult struct{}

// DetachUserPolicyResult is the answer to DetachUserPolicy, which says no more than that it succeeded.
type DetachUserPolicyResult struct{}

// EnableMFADeviceResult is the answer to EnableMFADevice, which says no more than that it succeeded.
type EnableMFADeviceResult struct{}

// PutGroupPolicyResult is the answer to PutGroupPolicy, which says no more than that it succeeded.
type PutGroupPolicyResult struct{}

// PutRolePermissionsBoundaryResult is the answer to PutRolePermissionsBoundary, which says no more than that it succeeded.
type PutRolePermissionsBoundaryResult struct{}

// PutRolePolicyResult is the answer to PutRolePolicy, which says no more than that it succeeded.
type PutRolePolicyResult struct{}

// PutUserPermissionsBoundaryResult is the answer to PutUserPermissionsBoundary, which says no more than that it succeeded.
type PutUserPermissionsBoundaryResult struct{}

// PutUserPolicyResult is the answer to PutUserPolicy, which says no more than that it succeeded.
type PutUserPolicyResult struct{}

// RemoveClientIDFromOpenIDConnectProviderResult is the answer to RemoveClientIDFromOpenIDConnectProvider, which says no more than that it succeeded.
type RemoveClientIDFromOpenIDConnectProviderResult struct{}

// RemoveRoleFromInstanceProfileResult is the answer to RemoveRoleFromInstanceProfile, which says no more than that it succeeded.
type RemoveRoleFromInstanceProfileResult struct{}

// RemoveUserFromGroupResult is the answer to RemoveUserFromGroup, which says no more than that it succeeded.
type RemoveUserFromGroupResult struct{}

// ResyncMFADeviceResult is the answer to ResyncMFADevice, which says no more than that it succeeded.
type ResyncMFADeviceResult struct{}

// SetDefaultPolicyVersionResult is the answer to SetDefaultPolicyVersion, which says no more than that it succeeded.
type SetDefaultPolicyVersionResult struct{}

// TagInstanceProfileResult is the answer to TagInstanceProfile, which says no more than that it succeeded.
type TagInstanceProfileResult struct{}

// TagMFADeviceResult is the answer to TagMFADevice, which says no more than that it succeeded.
type TagMFADeviceResult struct{}

// TagOpenIDConnectProviderResult is the answer to TagOpenIDConnectProvider, which says no more than that it succeeded.
type TagOpenIDConnectProviderResult struct{}

// TagPolicyResult is the answer to TagPolicy, which says no more than that it succeeded.
type TagPolicyResult struct{}

// TagRoleResult is the answer to TagRole, which says no more than that it succeeded.
type TagRoleResult struct{}

// TagUserResult is the answer to TagUser, which says no more than that it succeeded.
type TagUserResult struct{}

// UntagInstanceProfileResult is the answer to UntagInstanceProfile, which says no more than that it succeeded.
type UntagInstanceProfileResult struct{}

// UntagMFADeviceResult is the answer to UntagMFADevice, which says no more than that it succeeded.
type UntagMFADeviceResult struct{}

// UntagOpenIDConnectProviderResult is the answer to UntagOpenIDConnectProvider, which says no more than that it succeeded.
type UntagOpenIDConnectProviderResult struct{}

// UntagPolicyResult is the answer to UntagPolicy, which says no more than that it succeeded.
type UntagPolicyResult struct{}

// UntagRoleResult is the answer to UntagRole, which says no more than that it succeeded.
type UntagRoleResult struct{}

// UntagUserResult is the answer to UntagUser, which says no more than that it succeeded.
type UntagUserResult struct{}

// UpdateAccessKeyResult is the answer to UpdateAccessKey, which says no more than that it succeeded.
type UpdateAccessKeyResult struct{}

// UpdateAccountPasswordPolicyResult is the answer to UpdateAccountPasswordPolicy, which says no more than that it succeeded.
type UpdateAccountPasswordPolicyResult struct{}

// UpdateAssumeRolePolicyResult is the answer to UpdateAssumeRolePolicy, which says no more than that it succeeded.
type UpdateAssumeRolePolicyResult struct{}

// UpdateGroupResult is the answer to UpdateGroup, which says no more than that it succeeded.
type UpdateGroupResult struct{}

// UpdateLoginProfileResult is the answer to UpdateLoginProfile, which says no more than that it succeeded.
type UpdateLoginProfileResult struct{}

// UpdateOpenIDConnectProviderThumbprintResult is the answer to UpdateOpenIDConnectProviderThumbprint, which says no more than that it succeeded.
type UpdateOpenIDConnectProviderThumbprintResult struct{}

// UpdateUserResult is the answer to UpdateUser, which says no more than that it succeeded.
type UpdateUserResult struct{}

// Values of EntityType.
const (
	EntityTypeUser               = "User"
	EntityTypeRole               = "Role"
	EntityTypeGroup              = "Group"
	EntityTypeLocalManagedPolicy = "LocalManagedPolicy"
	EntityTypeAWSManagedPolicy   = "AWSManagedPolicy"
)

// Values of PolicySourceType.
const (
	PolicySourceTypeUser        = "user"
	PolicySourceTypeGroup       = "group"
	PolicySourceTypeRole        = "role"
	PolicySourceTypeAwsManaged  = "aws-managed"
	PolicySourceTypeUserManaged = "user-managed"
	PolicySourceTypeResource    = "resource"
	PolicySourceTypeNone        = "none"
)

// Values of PolicyUsageType.
const (
	PolicyUsageTypePermissionsPolicy   = "PermissionsPolicy"
	PolicyUsageTypePermissionsBoundary = "PermissionsBoundary"
)
