// Code generated from gen/models and gen/members/organizations.txt; DO NOT EDIT.

// Package organizations holds the generated types of AWS Organizations; see package gen.
package organizations

import "time"

// Account is the structure of that name in the model.
type Account struct {
	Id              *string
	Arn             *string
	Email           *string
	Name            *string
	Status          *string
	State           *string
	Paths           []string
	JoinedMethod    *string
	JoinedTimestamp *time.Time
}

// AttachPolicyRequest is the structure of that name in the model.
type AttachPolicyRequest struct {
	PolicyId *string
	TargetId *string
}

// Child is the structure of that name in the model.
type Child struct {
	Id   *string
	Type *string
}

// CloseAccountRequest is the structure of that name in the model.
type CloseAccountRequest struct {
	AccountId *string
}

// CreateAccountRequest is the structure of that name in the model.
type CreateAccountRequest struct {
	Email       *string
	AccountName *string
	RoleName    *string
	Tags        []*Tag
}

// CreateAccountResponse is the structure of that name in the model.
type CreateAccountResponse struct {
	CreateAccountStatus *CreateAccountStatus
}

// CreateAccountStatus is the structure of that name in the model.
type CreateAccountStatus struct {
	Id                 *string
	AccountName        *string
	State              *string
	RequestedTimestamp *time.Time
	CompletedTimestamp *time.Time
	AccountId          *string
	GovCloudAccountId  *string
	FailureReason      *string
}

// CreateOrganizationRequest is the structure of that name in the model.
type CreateOrganizationRequest struct {
}

// CreateOrganizationResponse is the structure of that name in the model.
type CreateOrganizationResponse struct {
	Organization *Organization
}

// CreateOrganizationalUnitRequest is the structure of that name in the model.
type CreateOrganizationalUnitRequest struct {
	ParentId *string
	Name     *string
	Tags     []*Tag
}

// CreateOrganizationalUnitResponse is the structure of that name in the model.
type CreateOrganizationalUnitResponse struct {
	OrganizationalUnit *OrganizationalUnit
}

// CreatePolicyRequest is the structure of that name in the model.
type CreatePolicyRequest struct {
	Content     *string
	Description *string
	Name        *string
	Type        *string
	Tags        []*Tag
}

// CreatePolicyResponse is the structure of that name in the model.
type CreatePolicyResponse struct {
	Policy *Policy
}

// DeleteOrganizationRequest is the structure of that name in the model.
type DeleteOrganizationRequest struct {
}

// DeleteOrganizationalUnitRequest is the structure of that name in the model.
type DeleteOrganizationalUnitRequest struct {
	OrganizationalUnitId *string
}

// DeletePolicyRequest is the structure of that name in the model.
type DeletePolicyRequest struct {
	PolicyId *string
}

// DescribeAccountRequest is the structure of that name in the model.
type DescribeAccountRequest struct {
	AccountId *string
}

// DescribeAccountResponse is the structure of that name in the model.
type DescribeAccountResponse struct {
	Account *Account
}

// DescribeCreateAccountStatusRequest is the structure of that name in the model.
type DescribeCreateAccountStatusRequest struct {
	CreateAccountRequestId *string
}

// DescribeCreateAccountStatusResponse is the structure of that name in the model.
type DescribeCreateAccountStatusResponse struct {
	CreateAccountStatus *CreateAccountStatus
}

// DescribeOrganizationRequest is the structure of that name in the model.
type DescribeOrganizationRequest struct {
}

// DescribeOrganizationResponse is the structure of that name in the model.
type DescribeOrganizationResponse struct {
	Organization *Organization
}

// DescribeOrganizationalUnitRequest is the structure of that name in the model.
type DescribeOrganizationalUnitRequest struct {
	OrganizationalUnitId *string
}

// DescribeOrganizationalUnitResponse is the structure of that name in the model.
type DescribeOrganizationalUnitResponse struct {
	OrganizationalUnit *OrganizationalUnit
}

// DescribePolicyRequest is the structure of that name in the model.
type DescribePolicyRequest struct {
	PolicyId *string
}

// DescribePolicyResponse is the structure of that name in the model.
type DescribePolicyResponse struct {
	Policy *Policy
}

// DetachPolicyRequest is the structure of that name in the model.
type DetachPolicyRequest struct {
	PolicyId *string
	TargetId *string
}

// DisablePolicyTypeRequest is the structure of that name in the model.
type DisablePolicyTypeRequest struct {
	RootId     *string
	PolicyType *string
}

// DisablePolicyTypeResponse is the structure of that name in the model.
type DisablePolicyTypeResponse struct {
	Root *Root
}

// EnablePolicyTypeRequest is the structure of that name in the model.
type EnablePolicyTypeRequest struct {
	RootId     *string
	PolicyType *string
}

// EnablePolicyTypeResponse is the structure of that name in the model.
type EnablePolicyTypeResponse struct {
	Root *Root
}

// ListAccountsForParentRequest is the structure of that name in the model.
type ListAccountsForParentRequest struct {
	ParentId   *string
	NextToken  *string
	MaxResults *int64
}

// ListAccountsForParentResponse is the structure of that name in the model.
type ListAccountsForParentResponse struct {
	Accounts  []*Account
	NextToken *string
}

// ListAccountsRequest is the structure of that name in the model.
type ListAccountsRequest struct {
	NextToken  *string
	MaxResults *int64
}

// ListAccountsResponse is the structure of that name in the model.
type ListAccountsResponse struct {
	Accounts  []*Account
	NextToken *string
}

// ListChildrenRequest is the structure of that name in the model.
type ListChildrenRequest struct {
	ParentId   *string
	ChildType  *string
	NextToken  *string
	MaxResults *int64
}

// ListChildrenResponse is the structure of that name in the model.
type ListChildrenResponse struct {
	Children  []*Child
	NextToken *string
}

// ListCreateAccountStatusRequest is the structure of that name in the model.
type ListCreateAccountStatusRequest struct {
	States     []string
	NextToken  *string
	MaxResults *int64
}

// ListCreateAccountStatusResponse is the structure of that name in the model.
type ListCreateAccountStatusResponse struct {
	CreateAccountStatuses []*CreateAccountStatus
	NextToken             *string
}

// ListOrganizationalUnitsForParentRequest is the structure of that name in the model.
type ListOrganizationalUnitsForParentRequest struct {
	ParentId   *string
	NextToken  *string
	MaxResults *int64
}

// ListOrganizationalUnitsForParentResponse is the structure of that name in the model.
type ListOrganizationalUnitsForParentResponse struct {
	OrganizationalUnits []*OrganizationalUnit
	NextToken           *string
}

// ListParentsRequest is the structure of that name in the model.
type ListParentsRequest struct {
	ChildId    *string
	NextToken  *string
	MaxResults *int64
}

// ListParentsResponse is the structure of that name in the model.
type ListParentsResponse struct {
	Parents   []*Parent
	NextToken *string
}

// ListPoliciesForTargetRequest is the structure of that name in the model.
type ListPoliciesForTargetRequest struct {
	TargetId   *string
	Filter     *string
	NextToken  *string
	MaxResults *int64
}

// ListPoliciesForTargetResponse is the structure of that name in the model.
type ListPoliciesForTargetResponse struct {
	Policies  []*PolicySummary
	NextToken *string
}

// ListPoliciesRequest is the structure of that name in the model.
type ListPoliciesRequest struct {
	Filter     *string
	NextToken  *string
	MaxResults *int64
}

// ListPoliciesResponse is the structure of that name in the model.
type ListPoliciesResponse struct {
	Policies  []*PolicySummary
	NextToken *string
}

// ListRootsRequest is the structure of that name in the model.
type ListRootsRequest struct {
	NextToken  *string
	MaxResults *int64
}

// ListRootsResponse is the structure of that name in the model.
type ListRootsResponse struct {
	Roots     []*Root
	NextToken *string
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceId *string
	NextToken  *string
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags      []*Tag
	NextToken *string
}

// ListTargetsForPolicyRequest is the structure of that name in the model.
type ListTargetsForPolicyRequest struct {
	PolicyId   *string
	NextToken  *string
	MaxResults *int64
}

// ListTargetsForPolicyResponse is the structure of that name in the model.
type ListTargetsForPolicyResponse struct {
	Targets   []*PolicyTargetSummary
	NextToken *string
}

// MoveAccountRequest is the structure of that name in the model.
type MoveAccountRequest struct {
	AccountId           *string
	SourceParentId      *string
	DestinationParentId *string
}

// Organization is the structure of that name in the model.
type Organization struct {
	Id                   *string
	Arn                  *string
	FeatureSet           *string
	MasterAccountArn     *string
	MasterAccountId      *string
	MasterAccountEmail   *string
	AvailablePolicyTypes []*PolicyTypeSummary
}

// OrganizationalUnit is the structure of that name in the model.
type OrganizationalUnit struct {
	Id   *string
	Arn  *string
	Name *string
	Path *string
}

// Parent is the structure of that name in the model.
type Parent struct {
	Id   *string
	Type *string
}

// Policy is the structure of that name in the model.
type Policy struct {
	PolicySummary *PolicySummary
	Content       *string
}

// PolicySummary is the structure of that name in the model.
type PolicySummary struct {
	Id          *string
	Arn         *string
	Name        *string
	Description *string
	Type        *string
	AwsManaged  *bool
}

// PolicyTargetSummary is the structure of that name in the model.
type PolicyTargetSummary struct {
	TargetId *string
	Arn      *string
	Name     *string
	Type     *string
}

// PolicyTypeSummary is the structure of that name in the model.
type PolicyTypeSummary struct {
	Type   *string
	Status *string
}

// Root is the structure of that name in the model.
type Root struct {
	Id          *string
	Arn         *string
	Name        *string
	PolicyTypes []*PolicyTypeSummary
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceId *string
	Tags       []*Tag
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceId *string
	TagKeys    []string
}

// UpdateOrganizationalUnitRequest is the structure of that name in the model.
type UpdateOrganizationalUnitRequest struct {
	OrganizationalUnitId *string
	Name                 *string
}

// UpdateOrganizationalUnitResponse is the structure of that name in the model.
type UpdateOrganizationalUnitResponse struct {
	OrganizationalUnit *OrganizationalUnit
}

// UpdatePolicyRequest is the structure of that name in the model.
type UpdatePolicyRequest struct {
	PolicyId    *string
	Name        *string
	Description *string
	Content     *string
}

// UpdatePolicyResponse is the structure of that name in the model.
type UpdatePolicyResponse struct {
	Policy *Policy
}

// AttachPolicyResult is the answer to AttachPolicy, which says no more than that it succeeded.
type AttachPolicyResult struct{}

// CloseAccountResult is the answer to CloseAccount, which says no more than that it succeeded.
type CloseAccountResult struct{}

// DeleteOrganizationResult is the answer to DeleteOrganization, which says no more than that it succeeded.
type DeleteOrganizationResult struct{}

// DeleteOrganizationalUnitResult is the answer to DeleteOrganizationalUnit, which says no more than that it succeeded.
type DeleteOrganizationalUnitResult struct{}

// DeletePolicyResult is the answer to DeletePolicy, which says no more than that it succeeded.
type DeletePolicyResult struct{}

// DetachPolicyResult is the answer to DetachPolicy, which says no more than that it succeeded.
type DetachPolicyResult struct{}

// MoveAccountResult is the answer to MoveAccount, which says no more than that it succeeded.
type MoveAccountResult struct{}

// TagResourceResult is the answer to TagResource, which says no more than that it succeeded.
type TagResourceResult struct{}

// UntagResourceResult is the answer to UntagResource, which says no more than that it succeeded.
type UntagResourceResult struct{}
