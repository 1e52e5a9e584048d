// Code generated from gen/models and gen/members/cloudformation.txt; DO NOT EDIT.

package cloudformation

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS CloudFormation.
var Service = &protocol.Service{
	Name: "cloudformation", Signs: "cloudformation", Policy: "cloudformation", Protocols: []protocol.Protocol{protocol.AWSQuery},
	Version: "2010-05-15", Namespace: "http://cloudformation.amazonaws.com/doc/2010-05-15/", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationError",
	Instead: "Mica's CloudFormation has stacks and change sets, but no StackSets, extensions, hooks or generated templates.",
	Empty: map[string]*protocol.EmptyList{
		"ListGeneratedTemplates": {Members: "NextToken MaxResults", Lists: "Summaries"},
		"ListHookResults":        {Members: "TargetType TargetId TypeArn Status NextToken", Lists: "HookResults"},
		"ListResourceScans":      {Members: "NextToken MaxResults ScanTypeFilter", Lists: "ResourceScanSummaries"},
		"ListStackRefactors":     {Members: "ExecutionStatusFilter NextToken MaxResults", Lists: "StackRefactorSummaries"},
		"ListStackSets":          {Members: "NextToken MaxResults Status CallAs", Lists: "Summaries"},
		"ListTypeRegistrations":  {Members: "Type TypeName TypeArn RegistrationStatusFilter MaxResults NextToken", Lists: "RegistrationTokenList"},
	},
	Sensitive: map[string][]string{},
}

// The methods Operation implement client.Request.

func (*CreateStackInput) Operation() (*protocol.Service, string, *CreateStackOutput) {
	return Service, "CreateStack", new(CreateStackOutput)
}
func (*UpdateStackInput) Operation() (*protocol.Service, string, *UpdateStackOutput) {
	return Service, "UpdateStack", new(UpdateStackOutput)
}
func (*DeleteStackInput) Operation() (*protocol.Service, string, *DeleteStackResult) {
	return Service, "DeleteStack", new(DeleteStackResult)
}
func (*DescribeStacksInput) Operation() (*protocol.Service, string, *DescribeStacksOutput) {
	return Service, "DescribeStacks", new(DescribeStacksOutput)
}
func (*ListStacksInput) Operation() (*protocol.Service, string, *ListStacksOutput) {
	return Service, "ListStacks", new(ListStacksOutput)
}
func (*CancelUpdateStackInput) Operation() (*protocol.Service, string, *CancelUpdateStackResult) {
	return Service, "CancelUpdateStack", new(CancelUpdateStackResult)
}
func (*ContinueUpdateRollbackInput) Operation() (*protocol.Service, string, *ContinueUpdateRollbackOutput) {
	return Service, "ContinueUpdateRollback", new(ContinueUpdateRollbackOutput)
}
func (*RollbackStackInput) Operation() (*protocol.Service, string, *RollbackStackOutput) {
	return Service, "RollbackStack", new(RollbackStackOutput)
}
func (*DescribeStackEventsInput) Operation() (*protocol.Service, string, *DescribeStackEventsOutput) {
	return Service, "DescribeStackEvents", new(DescribeStackEventsOutput)
}
func (*DescribeEventsInput) Operation() (*protocol.Service, string, *DescribeEventsOutput) {
	return Service, "DescribeEvents", new(DescribeEventsOutput)
}
func (*DescribeStackResourceInput) Operation() (*protocol.Service, string, *DescribeStackResourceOutput) {
	return Service, "DescribeStackResource", new(DescribeStackResourceOutput)
}
func (*DescribeStackResourcesInput) Operation() (*protocol.Service, string, *DescribeStackResourcesOutput) {
	return Service, "DescribeStackResources", new(DescribeStackResourcesOutput)
}
func (*ListStackResourcesInput) Operation() (*protocol.Service, string, *ListStackResourcesOutput) {
	return Service, "ListStackResources", new(ListStackResourcesOutput)
}
func (*GetTemplateInput) Operation() (*protocol.Service, string, *GetTemplateOutput) {
	return Service, "GetTemplate", new(GetTemplateOutput)
}
func (*GetTemplateSummaryInput) Operation() (*protocol.Service, string, *GetTemplateSummaryOutput) {
	return Service, "GetTemplateSummary", new(GetTemplateSummaryOutput)
}
func (*ValidateTemplateInput) Operation() (*protocol.Service, string, *ValidateTemplateOutput) {
	return Service, "ValidateTemplate", new(ValidateTemplateOutput)
}
func (*CreateChangeSetInput) Operation() (*protocol.Service, string, *CreateChangeSetOutput) {
	return Service, "CreateChangeSet", new(CreateChangeSetOutput)
}
func (*DescribeChangeSetInput) Operation() (*protocol.Service, string, *DescribeChangeSetOutput) {
	return Service, "DescribeChangeSet", new(DescribeChangeSetOutput)
}
func (*ExecuteChangeSetInput) Operation() (*protocol.Service, string, *ExecuteChangeSetOutput) {
	return Service, "ExecuteChangeSet", new(ExecuteChangeSetOutput)
}
func (*DeleteChangeSetInput) Operation() (*protocol.Service, string, *DeleteChangeSetOutput) {
	return Service, "DeleteChangeSet", new(DeleteChangeSetOutput)
}
func (*ListChangeSetsInput) Operation() (*protocol.Service, string, *ListChangeSetsOutput) {
	return Service, "ListChangeSets", new(ListChangeSetsOutput)
}
func (*ListExportsInput) Operation() (*protocol.Service, string, *ListExportsOutput) {
	return Service, "ListExports", new(ListExportsOutput)
}
func (*ListImportsInput) Operation() (*protocol.Service, string, *ListImportsOutput) {
	return Service, "ListImports", new(ListImportsOutput)
}
func (*GetStackPolicyInput) Operation() (*protocol.Service, string, *GetStackPolicyOutput) {
	return Service, "GetStackPolicy", new(GetStackPolicyOutput)
}
func (*SetStackPolicyInput) Operation() (*protocol.Service, string, *SetStackPolicyResult) {
	return Service, "SetStackPolicy", new(SetStackPolicyResult)
}
func (*UpdateTerminationProtectionInput) Operation() (*protocol.Service, string, *UpdateTerminationProtectionOutput) {
	return Service, "UpdateTerminationProtection", new(UpdateTerminationProtectionOutput)
}
func (*SignalResourceInput) Operation() (*protocol.Service, string, *SignalResourceResult) {
	return Service, "SignalResource", new(SignalResourceResult)
}
func (*DetectStackDriftInput) Operation() (*protocol.Service, string, *DetectStackDriftOutput) {
	return Service, "DetectStackDrift", new(DetectStackDriftOutput)
}
func (*DetectStackResourceDriftInput) Operation() (*protocol.Service, string, *DetectStackResourceDriftOutput) {
	return Service, "DetectStackResourceDrift", new(DetectStackResourceDriftOutput)
}
func (*DescribeStackDriftDetectionStatusInput) Operation() (*protocol.Service, string, *DescribeStackDriftDetectionStatusOutput) {
	return Service, "DescribeStackDriftDetectionStatus", new(DescribeStackDriftDetectionStatusOutput)
}
func (*DescribeStackResourceDriftsInput) Operation() (*protocol.Service, string, *DescribeStackResourceDriftsOutput) {
	return Service, "DescribeStackResourceDrifts", new(DescribeStackResourceDriftsOutput)
}
func (*DescribeAccountLimitsInput) Operation() (*protocol.Service, string, *DescribeAccountLimitsOutput) {
	return Service, "DescribeAccountLimits", new(DescribeAccountLimitsOutput)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"ActivateOrganizationsAccess",
	"ActivateType",
	"BatchDescribeTypeConfigurations",
	"CancelUpdateStack",
	"ContinueUpdateRollback",
	"CreateChangeSet",
	"CreateGeneratedTemplate",
	"CreateStack",
	"CreateStackInstances",
	"CreateStackRefactor",
	"CreateStackSet",
	"DeactivateOrganizationsAccess",
	"DeactivateType",
	"DeleteChangeSet",
	"DeleteGeneratedTemplate",
	"DeleteStack",
	"DeleteStackInstances",
	"DeleteStackSet",
	"DeregisterType",
	"DescribeAccountLimits",
	"DescribeChangeSet",
	"DescribeChangeSetHooks",
	"DescribeEvents",
	"DescribeGeneratedTemplate",
	"DescribeOrganizationsAccess",
	"DescribePublisher",
	"DescribeResourceScan",
	"DescribeStackDriftDetectionStatus",
	"DescribeStackEvents",
	"DescribeStackInstance",
	"DescribeStackRefactor",
	"DescribeStackResource",
	"DescribeStackResourceDrifts",
	"DescribeStackResources",
	"DescribeStackSet",
	"DescribeStackSetOperation",
	"DescribeStacks",
	"DescribeType",
	"DescribeTypeRegistration",
	"DetectStackDrift",
	"DetectStackResourceDrift",
	"DetectStackSetDrift",
	"EstimateTemplateCost",
	"ExecuteChangeSet",
	"ExecuteStackRefactor",
	"GetGeneratedTemplate",
	"GetHookResult",
	"GetStackPolicy",
	"GetTemplate",
	"GetTemplateSummary",
	"ImportStacksToStackSet",
	"ListChangeSets",
	"ListExports",
	"ListGeneratedTemplates",
	"ListHookResults",
	"ListImports",
	"ListResourceScanRelatedResources",
	"ListResourceScanResources",
	"ListResourceScans",
	"ListStackInstanceResourceDrifts",
	"ListStackInstances",
	"ListStackRefactorActions",
	"ListStackRefactors",
	"ListStackResources",
	"ListStackSetAutoDeploymentTargets",
	"ListStackSetOperationResults",
	"ListStackSetOperations",
	"ListStackSets",
	"ListStacks",
	"ListTypeRegistrations",
	"ListTypeVersions",
	"ListTypes",
	"PublishType",
	"RecordHandlerProgress",
	"RegisterPublisher",
	"RegisterType",
	"RollbackStack",
	"SetStackPolicy",
	"SetTypeConfiguration",
	"SetTypeDefaultVersion",
	"SignalResource",
	"StartResourceScan",
	"StopStackSetOperation",
	"TestType",
	"UpdateGeneratedTemplate",
	"UpdateStack",
	"UpdateStackInstances",
	"UpdateStackSet",
	"UpdateTerminationProtection",
	"ValidateTemplate",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateStack",
	"UpdateStack",
	"DeleteStack",
	"DescribeStacks",
	"ListStacks",
	"CancelUpdateStack",
	"ContinueUpdateRollback",
	"RollbackStack",
	"DescribeStackEvents",
	"DescribeEvents",
	"DescribeStackResource",
	"DescribeStackResources",
	"ListStackResources",
	"GetTemplate",
	"GetTemplateSummary",
	"ValidateTemplate",
	"CreateChangeSet",
	"DescribeChangeSet",
	"ExecuteChangeSet",
	"DeleteChangeSet",
	"ListChangeSets",
	"ListExports",
	"ListImports",
	"GetStackPolicy",
	"SetStackPolicy",
	"UpdateTerminationProtection",
	"SignalResource",
	"DetectStackDrift",
	"DetectStackResourceDrift",
	"DescribeStackDriftDetectionStatus",
	"DescribeStackResourceDrifts",
	"DescribeAccountLimits",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateStack":                       "StackName=x",
	"UpdateStack":                       "StackName=x",
	"DeleteStack":                       "StackName=x",
	"DescribeStacks":                    "",
	"ListStacks":                        "",
	"CancelUpdateStack":                 "StackName=x",
	"ContinueUpdateRollback":            "StackName=x",
	"RollbackStack":                     "StackName=x",
	"DescribeStackEvents":               "StackName=x",
	"DescribeEvents":                    "",
	"DescribeStackResource":             "LogicalResourceId=x&StackName=x",
	"DescribeStackResources":            "",
	"ListStackResources":                "StackName=x",
	"GetTemplate":                       "",
	"GetTemplateSummary":                "",
	"ValidateTemplate":                  "",
	"CreateChangeSet":                   "ChangeSetName=x&StackName=x",
	"DescribeChangeSet":                 "ChangeSetName=x",
	"ExecuteChangeSet":                  "ChangeSetName=x",
	"DeleteChangeSet":                   "ChangeSetName=x",
	"ListChangeSets":                    "StackName=x",
	"ListExports":                       "",
	"ListImports":                       "ExportName=x",
	"GetStackPolicy":                    "StackName=x",
	"SetStackPolicy":                    "StackName=x",
	"UpdateTerminationProtection":       "EnableTerminationProtection=true&StackName=x",
	"SignalResource":                    "LogicalResourceId=x&StackName=x&Status=SUCCESS&UniqueId=x",
	"DetectStackDrift":                  "StackName=x",
	"DetectStackResourceDrift":          "LogicalResourceId=x&StackName=x",
	"DescribeStackDriftDetectionStatus": "StackDriftDetectionId=x",
	"DescribeStackResourceDrifts":       "StackName=x",
	"DescribeAccountLimits":             "",
}
