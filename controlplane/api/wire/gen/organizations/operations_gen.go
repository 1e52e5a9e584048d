// Code generated from gen/models and gen/members/organizations.txt; DO NOT EDIT.

package organizations

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Organizations.
var Service = &protocol.Service{
	Name: "organizations", Signs: "organizations", Policy: "organizations", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2016-11-28", Namespace: "", Target: "AWSOrganizationsV20161128", Global: true,
	Operations: Operations, Minimal: Minimal,
	Invalid: "InvalidInputException",
	Instead: "Every account of the cloud is a member of its one organization. To end an account, close it (in Terraform, set close_on_deletion).",
	Empty: map[string]*protocol.EmptyList{
		"ListAWSServiceAccessForOrganization": {Members: "NextToken MaxResults", Lists: "EnabledServicePrincipals"},
		"ListDelegatedAdministrators":         {Members: "ServicePrincipal NextToken MaxResults", Lists: "DelegatedAdministrators"},
		"ListHandshakesForAccount":            {Members: "Filter NextToken MaxResults", Lists: "Handshakes"},
		"ListHandshakesForOrganization":       {Members: "Filter NextToken MaxResults", Lists: "Handshakes"},
	},
	Sensitive: map[string][]string{
		"CreateAccount": {"AccountName", "Email"},
	},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResult)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResult)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*CreateOrganizationRequest) Operation() (*protocol.Service, string, *CreateOrganizationResponse) {
	return Service, "CreateOrganization", new(CreateOrganizationResponse)
}
func (*DeleteOrganizationRequest) Operation() (*protocol.Service, string, *DeleteOrganizationResult) {
	return Service, "DeleteOrganization", new(DeleteOrganizationResult)
}
func (*DescribeOrganizationRequest) Operation() (*protocol.Service, string, *DescribeOrganizationResponse) {
	return Service, "DescribeOrganization", new(DescribeOrganizationResponse)
}
func (*ListRootsRequest) Operation() (*protocol.Service, string, *ListRootsResponse) {
	return Service, "ListRoots", new(ListRootsResponse)
}
func (*EnablePolicyTypeRequest) Operation() (*protocol.Service, string, *EnablePolicyTypeResponse) {
	return Service, "EnablePolicyType", new(EnablePolicyTypeResponse)
}
func (*DisablePolicyTypeRequest) Operation() (*protocol.Service, string, *DisablePolicyTypeResponse) {
	return Service, "DisablePolicyType", new(DisablePolicyTypeResponse)
}
func (*CreateOrganizationalUnitRequest) Operation() (*protocol.Service, string, *CreateOrganizationalUnitResponse) {
	return Service, "CreateOrganizationalUnit", new(CreateOrganizationalUnitResponse)
}
func (*UpdateOrganizationalUnitRequest) Operation() (*protocol.Service, string, *UpdateOrganizationalUnitResponse) {
	return Service, "UpdateOrganizationalUnit", new(UpdateOrganizationalUnitResponse)
}
func (*DeleteOrganizationalUnitRequest) Operation() (*protocol.Service, string, *DeleteOrganizationalUnitResult) {
	return Service, "DeleteOrganizationalUnit", new(DeleteOrganizationalUnitResult)
}
func (*DescribeOrganizationalUnitRequest) Operation() (*protocol.Service, string, *DescribeOrganizationalUnitResponse) {
	return Service, "DescribeOrganizationalUnit", new(DescribeOrganizationalUnitResponse)
}
func (*ListOrganizationalUnitsForParentRequest) Operation() (*protocol.Service, string, *ListOrganizationalUnitsForParentResponse) {
	return Service, "ListOrganizationalUnitsForParent", new(ListOrganizationalUnitsForParentResponse)
}
func (*ListChildrenRequest) Operation() (*protocol.Service, string, *ListChildrenResponse) {
	return Service, "ListChildren", new(ListChildrenResponse)
}
func (*ListParentsRequest) Operation() (*protocol.Service, string, *ListParentsResponse) {
	return Service, "ListParents", new(ListParentsResponse)
}
func (*CreateAccountRequest) Operation() (*protocol.Service, string, *CreateAccountResponse) {
	return Service, "CreateAccount", new(CreateAccountResponse)
}
func (*DescribeCreateAccountStatusRequest) Operation() (*protocol.Service, string, *DescribeCreateAccountStatusResponse) {
	return Service, "DescribeCreateAccountStatus", new(DescribeCreateAccountStatusResponse)
}
func (*ListCreateAccountStatusRequest) Operation() (*protocol.Service, string, *ListCreateAccountStatusResponse) {
	return Service, "ListCreateAccountStatus", new(ListCreateAccountStatusResponse)
}
func (*DescribeAccountRequest) Operation() (*protocol.Service, string, *DescribeAccountResponse) {
	return Service, "DescribeAccount", new(DescribeAccountResponse)
}
func (*ListAccountsRequest) Operation() (*protocol.Service, string, *ListAccountsResponse) {
	return Service, "ListAccounts", new(ListAccountsResponse)
}
func (*ListAccountsForParentRequest) Operation() (*protocol.Service, string, *ListAccountsForParentResponse) {
	return Service, "ListAccountsForParent", new(ListAccountsForParentResponse)
}
func (*MoveAccountRequest) Operation() (*protocol.Service, string, *MoveAccountResult) {
	return Service, "MoveAccount", new(MoveAccountResult)
}
func (*CloseAccountRequest) Operation() (*protocol.Service, string, *CloseAccountResult) {
	return Service, "CloseAccount", new(CloseAccountResult)
}
func (*CreatePolicyRequest) Operation() (*protocol.Service, string, *CreatePolicyResponse) {
	return Service, "CreatePolicy", new(CreatePolicyResponse)
}
func (*UpdatePolicyRequest) Operation() (*protocol.Service, string, *UpdatePolicyResponse) {
	return Service, "UpdatePolicy", new(UpdatePolicyResponse)
}
func (*DeletePolicyRequest) Operation() (*protocol.Service, string, *DeletePolicyResult) {
	return Service, "DeletePolicy", new(DeletePolicyResult)
}
func (*DescribePolicyRequest) Operation() (*protocol.Service, string, *DescribePolicyResponse) {
	return Service, "DescribePolicy", new(DescribePolicyResponse)
}
func (*ListPoliciesRequest) Operation() (*protocol.Service, string, *ListPoliciesResponse) {
	return Service, "ListPolicies", new(ListPoliciesResponse)
}
func (*AttachPolicyRequest) Operation() (*protocol.Service, string, *AttachPolicyResult) {
	return Service, "AttachPolicy", new(AttachPolicyResult)
}
func (*DetachPolicyRequest) Operation() (*protocol.Service, string, *DetachPolicyResult) {
	return Service, "DetachPolicy", new(DetachPolicyResult)
}
func (*ListPoliciesForTargetRequest) Operation() (*protocol.Service, string, *ListPoliciesForTargetResponse) {
	return Service, "ListPoliciesForTarget", new(ListPoliciesForTargetResponse)
}
func (*ListTargetsForPolicyRequest) Operation() (*protocol.Service, string, *ListTargetsForPolicyResponse) {
	return Service, "ListTargetsForPolicy", new(ListTargetsForPolicyResponse)
}
func (*TagResourceRequest) Operation() (*protocol.Service, string, *TagResourceResult) {
	return Service, "TagResource", new(TagResourceResult)
}
func (*UntagResourceRequest) Operation() (*protocol.Service, string, *UntagResourceResult) {
	return Service, "UntagResource", new(UntagResourceResult)
}
func (*ListTagsForResourceRequest) Operation() (*protocol.Service, string, *ListTagsForResourceResponse) {
	return Service, "ListTagsForResource", new(ListTagsForResourceResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AcceptHandshake",
	"AttachPolicy",
	"CancelHandshake",
	"CloseAccount",
	"CreateAccount",
	"CreateGovCloudAccount",
	"CreateOrganization",
	"CreateOrganizationalUnit",
	"CreatePolicy",
	"DeclineHandshake",
	"DeleteOrganization",
	"DeleteOrganizationalUnit",
	"DeletePolicy",
	"DeleteResourcePolicy",
	"DeregisterDelegatedAdministrator",
	"DescribeAccount",
	"DescribeCreateAccountStatus",
	"DescribeEffectivePolicy",
	"DescribeHandshake",
	"DescribeOrganization",
	"DescribeOrganizationalUnit",
	"DescribePolicy",
	"DescribeResourcePolicy",
	"DescribeResponsibilityTransfer",
	"DetachPolicy",
	"DisableAWSServiceAccess",
	"DisablePolicyType",
	"EnableAWSServiceAccess",
	"EnableAllFeatures",
	"EnablePolicyType",
	"InviteAccountToOrganization",
	"InviteOrganizationToTransferResponsibility",
	"LeaveOrganization",
	"ListAWSServiceAccessForOrganization",
	"ListAccounts",
	"ListAccountsForParent",
	"ListAccountsWithInvalidEffectivePolicy",
	"ListChildren",
	"ListCreateAccountStatus",
	"ListDelegatedAdministrators",
	"ListDelegatedServicesForAccount",
	"ListEffectivePolicyValidationErrors",
	"ListHandshakesForAccount",
	"ListHandshakesForOrganization",
	"ListInboundResponsibilityTransfers",
	"ListOrganizationalUnitsForParent",
	"ListOutboundResponsibilityTransfers",
	"ListParents",
	"ListPolicies",
	"ListPoliciesForTarget",
	"ListRoots",
	"ListTagsForResource",
	"ListTargetsForPolicy",
	"MoveAccount",
	"PutResourcePolicy",
	"RegisterDelegatedAdministrator",
	"RemoveAccountFromOrganization",
	"TagResource",
	"TerminateResponsibilityTransfer",
	"UntagResource",
	"UpdateOrganizationalUnit",
	"UpdatePolicy",
	"UpdateResponsibilityTransfer",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateOrganization",
	"DeleteOrganization",
	"DescribeOrganization",
	"ListRoots",
	"EnablePolicyType",
	"DisablePolicyType",
	"CreateOrganizationalUnit",
	"UpdateOrganizationalUnit",
	"DeleteOrganizationalUnit",
	"DescribeOrganizationalUnit",
	"ListOrganizationalUnitsForParent",
	"ListChildren",
	"ListParents",
	"CreateAccount",
	"DescribeCreateAccountStatus",
	"ListCreateAccountStatus",
	"DescribeAccount",
	"ListAccounts",
	"ListAccountsForParent",
	"MoveAccount",
	"CloseAccount",
	"CreatePolicy",
	"UpdatePolicy",
	"DeletePolicy",
	"DescribePolicy",
	"ListPolicies",
	"AttachPolicy",
	"DetachPolicy",
	"ListPoliciesForTarget",
	"ListTargetsForPolicy",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateOrganization":               "{}",
	"DeleteOrganization":               "{}",
	"DescribeOrganization":             "{}",
	"ListRoots":                        "{}",
	"EnablePolicyType":                 "{\"PolicyType\":\"SERVICE_CONTROL_POLICY\",\"RootId\":\"x\"}",
	"DisablePolicyType":                "{\"PolicyType\":\"SERVICE_CONTROL_POLICY\",\"RootId\":\"x\"}",
	"CreateOrganizationalUnit":         "{\"Name\":\"x\",\"ParentId\":\"x\"}",
	"UpdateOrganizationalUnit":         "{\"OrganizationalUnitId\":\"x\"}",
	"DeleteOrganizationalUnit":         "{\"OrganizationalUnitId\":\"x\"}",
	"DescribeOrganizationalUnit":       "{\"OrganizationalUnitId\":\"x\"}",
	"ListOrganizationalUnitsForParent": "{\"ParentId\":\"x\"}",
	"ListChildren":                     "{\"ChildType\":\"ACCOUNT\",\"ParentId\":\"x\"}",
	"ListParents":                      "{\"ChildId\":\"x\"}",
	"CreateAccount":                    "{\"AccountName\":\"x\",\"Email\":\"xxxxxx\"}",
	"DescribeCreateAccountStatus":      "{\"CreateAccountRequestId\":\"x\"}",
	"ListCreateAccountStatus":          "{}",
	"DescribeAccount":                  "{\"AccountId\":\"x\"}",
	"ListAccounts":                     "{}",
	"ListAccountsForParent":            "{\"ParentId\":\"x\"}",
	"MoveAccount":                      "{\"AccountId\":\"x\",\"DestinationParentId\":\"x\",\"SourceParentId\":\"x\"}",
	"CloseAccount":                     "{\"AccountId\":\"x\"}",
	"CreatePolicy":                     "{\"Content\":\"x\",\"Description\":\"x\",\"Name\":\"x\",\"Type\":\"SERVICE_CONTROL_POLICY\"}",
	"UpdatePolicy":                     "{\"PolicyId\":\"x\"}",
	"DeletePolicy":                     "{\"PolicyId\":\"x\"}",
	"DescribePolicy":                   "{\"PolicyId\":\"x\"}",
	"ListPolicies":                     "{\"Filter\":\"SERVICE_CONTROL_POLICY\"}",
	"AttachPolicy":                     "{\"PolicyId\":\"x\",\"TargetId\":\"x\"}",
	"DetachPolicy":                     "{\"PolicyId\":\"x\",\"TargetId\":\"x\"}",
	"ListPoliciesForTarget":            "{\"Filter\":\"SERVICE_CONTROL_POLICY\",\"TargetId\":\"x\"}",
	"ListTargetsForPolicy":             "{\"PolicyId\":\"x\"}",
	"TagResource":                      "{\"ResourceId\":\"x\",\"Tags\":[{\"Key\":\"x\",\"Value\":\"x\"}]}",
	"UntagResource":                    "{\"ResourceId\":\"x\",\"TagKeys\":[\"x\"]}",
	"ListTagsForResource":              "{\"ResourceId\":\"x\"}",
}
