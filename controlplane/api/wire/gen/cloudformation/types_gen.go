// Code generated from gen/models and gen/members/cloudformation.txt; DO NOT EDIT.

// Package cloudformation holds the generated types of AWS CloudFormation; see package gen.
package cloudformation

import "time"

// AccountLimit is the structure of that name in the model.
type AccountLimit struct {
	Name  *string `xml:"Name"`
	Value *int64  `xml:"Value"`
}

// CancelUpdateStackInput is the structure of that name in the model.
type CancelUpdateStackInput struct {
	StackName          *string
	ClientRequestToken *string
}

// Change is the structure of that name in the model.
type Change struct {
	Type                *string         `xml:"Type"`
	HookInvocationCount *int64          `xml:"HookInvocationCount"`
	ResourceChange      *ResourceChange `xml:"ResourceChange"`
}

// ChangeSetSummary is the structure of that name in the model.
type ChangeSetSummary struct {
	StackId                 *string    `xml:"StackId"`
	StackName               *string    `xml:"StackName"`
	ChangeSetId             *string    `xml:"ChangeSetId"`
	ChangeSetName           *string    `xml:"ChangeSetName"`
	ExecutionStatus         *string    `xml:"ExecutionStatus"`
	Status                  *string    `xml:"Status"`
	StatusReason            *string    `xml:"StatusReason"`
	CreationTime            *time.Time `xml:"CreationTime"`
	Description             *string    `xml:"Description"`
	IncludeNestedStacks     *bool      `xml:"IncludeNestedStacks"`
	ParentChangeSetId       *string    `xml:"ParentChangeSetId"`
	RootChangeSetId         *string    `xml:"RootChangeSetId"`
	ImportExistingResources *bool      `xml:"ImportExistingResources"`
}

// ContinueUpdateRollbackInput is the structure of that name in the model.
type ContinueUpdateRollbackInput struct {
	StackName          *string
	RoleARN            *string
	ResourcesToSkip    []string `wire:"ResourcesToSkip.member"`
	ClientRequestToken *string
}

// ContinueUpdateRollbackOutput is the structure of that name in the model.
type ContinueUpdateRollbackOutput struct {
}

// CreateChangeSetInput is the structure of that name in the model.
type CreateChangeSetInput struct {
	StackName               *string
	TemplateBody            *string
	TemplateURL             *string
	UsePreviousTemplate     *bool
	Parameters              []*Parameter `wire:"Parameters.member"`
	Capabilities            []string     `wire:"Capabilities.member"`
	ResourceTypes           []string     `wire:"ResourceTypes.member"`
	RoleARN                 *string
	NotificationARNs        []string `wire:"NotificationARNs.member"`
	Tags                    []*Tag   `wire:"Tags.member"`
	ChangeSetName           *string
	ClientToken             *string
	Description             *string
	ChangeSetType           *string
	IncludeNestedStacks     *bool
	OnStackFailure          *string
	ImportExistingResources *bool
	DisableValidation       *bool
}

// CreateChangeSetOutput is the structure of that name in the model.
type CreateChangeSetOutput struct {
	Id      *string `xml:"Id"`
	StackId *string `xml:"StackId"`
}

// CreateStackInput is the structure of that name in the model.
type CreateStackInput struct {
	StackName                   *string
	TemplateBody                *string
	TemplateURL                 *string
	Parameters                  []*Parameter `wire:"Parameters.member"`
	DisableRollback             *bool
	TimeoutInMinutes            *int64
	NotificationARNs            []string `wire:"NotificationARNs.member"`
	Capabilities                []string `wire:"Capabilities.member"`
	ResourceTypes               []string `wire:"ResourceTypes.member"`
	RoleARN                     *string
	OnFailure                   *string
	StackPolicyBody             *string
	StackPolicyURL              *string
	Tags                        []*Tag `wire:"Tags.member"`
	ClientRequestToken          *string
	EnableTerminationProtection *bool
	RetainExceptOnCreate        *bool
	DisableValidation           *bool
}

// CreateStackOutput is the structure of that name in the model.
type CreateStackOutput struct {
	StackId     *string `xml:"StackId"`
	OperationId *string `xml:"OperationId"`
}

// DeleteChangeSetInput is the structure of that name in the model.
type DeleteChangeSetInput struct {
	ChangeSetName *string
	StackName     *string
}

// DeleteChangeSetOutput is the structure of that name in the model.
type DeleteChangeSetOutput struct {
}

// DeleteStackInput is the structure of that name in the model.
type DeleteStackInput struct {
	StackName          *string
	RetainResources    []string `wire:"RetainResources.member"`
	RoleARN            *string
	ClientRequestToken *string
	DeletionMode       *string
}

// DeploymentConfig is the structure of that name in the model.
type DeploymentConfig struct {
	Mode            *string `xml:"Mode"`
	DisableRollback *bool   `xml:"DisableRollback"`
}

// DescribeAccountLimitsInput is the structure of that name in the model.
type DescribeAccountLimitsInput struct {
	NextToken *string
}

// DescribeAccountLimitsOutput is the structure of that name in the model.
type DescribeAccountLimitsOutput struct {
	AccountLimits []*AccountLimit `xml:"AccountLimits>member"`
	NextToken     *string         `xml:"NextToken"`
}

// DescribeChangeSetInput is the structure of that name in the model.
type DescribeChangeSetInput struct {
	ChangeSetName         *string
	StackName             *string
	NextToken             *string
	IncludePropertyValues *bool
}

// DescribeChangeSetOutput is the structure of that name in the model.
type DescribeChangeSetOutput struct {
	ChangeSetName           *string                `xml:"ChangeSetName"`
	ChangeSetId             *string                `xml:"ChangeSetId"`
	StackId                 *string                `xml:"StackId"`
	StackName               *string                `xml:"StackName"`
	Description             *string                `xml:"Description"`
	Parameters              []*Parameter           `xml:"Parameters>member"`
	CreationTime            *time.Time             `xml:"CreationTime"`
	ExecutionStatus         *string                `xml:"ExecutionStatus"`
	Status                  *string                `xml:"Status"`
	StatusReason            *string                `xml:"StatusReason"`
	StackDriftStatus        *string                `xml:"StackDriftStatus"`
	NotificationARNs        []string               `xml:"NotificationARNs>member"`
	RollbackConfiguration   *RollbackConfiguration `xml:"RollbackConfiguration"`
	Capabilities            []string               `xml:"Capabilities>member"`
	Tags                    []*Tag                 `xml:"Tags>member"`
	Changes                 []*Change              `xml:"Changes>member"`
	NextToken               *string                `xml:"NextToken"`
	IncludeNestedStacks     *bool                  `xml:"IncludeNestedStacks"`
	ParentChangeSetId       *string                `xml:"ParentChangeSetId"`
	RootChangeSetId         *string                `xml:"RootChangeSetId"`
	OnStackFailure          *string                `xml:"OnStackFailure"`
	ImportExistingResources *bool                  `xml:"ImportExistingResources"`
	DeploymentMode          *string                `xml:"DeploymentMode"`
	DeploymentConfig        *DeploymentConfig      `xml:"DeploymentConfig"`
}

// DescribeEventsInput is the structure of that name in the model.
type DescribeEventsInput struct {
	StackName     *string
	ChangeSetName *string
	Filters       *EventFilter
	NextToken     *string
}

// DescribeEventsOutput is the structure of that name in the model.
type DescribeEventsOutput struct {
	OperationEvents []*OperationEvent `xml:"OperationEvents>member"`
	NextToken       *string           `xml:"NextToken"`
}

// DescribeStackDriftDetectionStatusInput is the structure of that name in the model.
type DescribeStackDriftDetectionStatusInput struct {
	StackDriftDetectionId *string
}

// DescribeStackDriftDetectionStatusOutput is the structure of that name in the model.
type DescribeStackDriftDetectionStatusOutput struct {
	StackId                   *string    `xml:"StackId"`
	StackDriftDetectionId     *string    `xml:"StackDriftDetectionId"`
	StackDriftStatus          *string    `xml:"StackDriftStatus"`
	DetectionStatus           *string    `xml:"DetectionStatus"`
	DetectionStatusReason     *string    `xml:"DetectionStatusReason"`
	DriftedStackResourceCount *int64     `xml:"DriftedStackResourceCount"`
	Timestamp                 *time.Time `xml:"Timestamp"`
}

// DescribeStackEventsInput is the structure of that name in the model.
type DescribeStackEventsInput struct {
	StackName *string
	NextToken *string
}

// DescribeStackEventsOutput is the structure of that name in the model.
type DescribeStackEventsOutput struct {
	StackEvents []*StackEvent `xml:"StackEvents>member"`
	NextToken   *string       `xml:"NextToken"`
}

// DescribeStackResourceDriftsInput is the structure of that name in the model.
type DescribeStackResourceDriftsInput struct {
	StackName                       *string
	StackResourceDriftStatusFilters []string `wire:"StackResourceDriftStatusFilters.member"`
	NextToken                       *string
	MaxResults                      *int64
}

// DescribeStackResourceDriftsOutput is the structure of that name in the model.
type DescribeStackResourceDriftsOutput struct {
	StackResourceDrifts []*StackResourceDrift `xml:"StackResourceDrifts>member"`
	NextToken           *string               `xml:"NextToken"`
}

// DescribeStackResourceInput is the structure of that name in the model.
type DescribeStackResourceInput struct {
	StackName         *string
	LogicalResourceId *string
}

// DescribeStackResourceOutput is the structure of that name in the model.
type DescribeStackResourceOutput struct {
	StackResourceDetail *StackResourceDetail `xml:"StackResourceDetail"`
}

// DescribeStackResourcesInput is the structure of that name in the model.
type DescribeStackResourcesInput struct {
	StackName          *string
	LogicalResourceId  *string
	PhysicalResourceId *string
}

// DescribeStackResourcesOutput is the structure of that name in the model.
type DescribeStackResourcesOutput struct {
	StackResources []*StackResource `xml:"StackResources>member"`
}

// DescribeStacksInput is the structure of that name in the model.
type DescribeStacksInput struct {
	StackName *string
	NextToken *string
}

// DescribeStacksOutput is the structure of that name in the model.
type DescribeStacksOutput struct {
	Stacks    []*Stack `xml:"Stacks>member"`
	NextToken *string  `xml:"NextToken"`
}

// DetectStackDriftInput is the structure of that name in the model.
type DetectStackDriftInput struct {
	StackName          *string
	LogicalResourceIds []string `wire:"LogicalResourceIds.member"`
}

// DetectStackDriftOutput is the structure of that name in the model.
type DetectStackDriftOutput struct {
	StackDriftDetectionId *string `xml:"StackDriftDetectionId"`
}

// DetectStackResourceDriftInput is the structure of that name in the model.
type DetectStackResourceDriftInput struct {
	StackName         *string
	LogicalResourceId *string
}

// DetectStackResourceDriftOutput is the structure of that name in the model.
type DetectStackResourceDriftOutput struct {
	StackResourceDrift *StackResourceDrift `xml:"StackResourceDrift"`
}

// EventFilter is the structure of that name in the model.
type EventFilter struct {
	FailedEvents *bool
}

// ExecuteChangeSetInput is the structure of that name in the model.
type ExecuteChangeSetInput struct {
	ChangeSetName        *string
	StackName            *string
	ClientRequestToken   *string
	DisableRollback      *bool
	RetainExceptOnCreate *bool
}

// ExecuteChangeSetOutput is the structure of that name in the model.
type ExecuteChangeSetOutput struct {
}

// Export is the structure of that name in the model.
type Export struct {
	ExportingStackId *string `xml:"ExportingStackId"`
	Name             *string `xml:"Name"`
	Value            *string `xml:"Value"`
}

// GetStackPolicyInput is the structure of that name in the model.
type GetStackPolicyInput struct {
	StackName *string
}

// GetStackPolicyOutput is the structure of that name in the model.
type GetStackPolicyOutput struct {
	StackPolicyBody *string `xml:"StackPolicyBody"`
}

// GetTemplateInput is the structure of that name in the model.
type GetTemplateInput struct {
	StackName     *string
	ChangeSetName *string
	TemplateStage *string
}

// GetTemplateOutput is the structure of that name in the model.
type GetTemplateOutput struct {
	TemplateBody    *string  `xml:"TemplateBody"`
	StagesAvailable []string `xml:"StagesAvailable>member"`
}

// GetTemplateSummaryInput is the structure of that name in the model.
type GetTemplateSummaryInput struct {
	TemplateBody *string
	TemplateURL  *string
	StackName    *string
}

// GetTemplateSummaryOutput is the structure of that name in the model.
type GetTemplateSummaryOutput struct {
	Parameters                  []*ParameterDeclaration      `xml:"Parameters>member"`
	Description                 *string                      `xml:"Description"`
	Capabilities                []string                     `xml:"Capabilities>member"`
	CapabilitiesReason          *string                      `xml:"CapabilitiesReason"`
	ResourceTypes               []string                     `xml:"ResourceTypes>member"`
	Version                     *string                      `xml:"Version"`
	Metadata                    *string                      `xml:"Metadata"`
	DeclaredTransforms          []string                     `xml:"DeclaredTransforms>member"`
	ResourceIdentifierSummaries []*ResourceIdentifierSummary `xml:"ResourceIdentifierSummaries>member"`
	Warnings                    *Warnings                    `xml:"Warnings"`
}

// ListChangeSetsInput is the structure of that name in the model.
type ListChangeSetsInput struct {
	StackName *string
	NextToken *string
}

// ListChangeSetsOutput is the structure of that name in the model.
type ListChangeSetsOutput struct {
	Summaries []*ChangeSetSummary `xml:"Summaries>member"`
	NextToken *string             `xml:"NextToken"`
}

// ListExportsInput is the structure of that name in the model.
type ListExportsInput struct {
	NextToken *string
}

// ListExportsOutput is the structure of that name in the model.
type ListExportsOutput struct {
	Exports   []*Export `xml:"Exports>member"`
	NextToken *string   `xml:"NextToken"`
}

// ListImportsInput is the structure of that name in the model.
type ListImportsInput struct {
	ExportName *string
	NextToken  *string
}

// ListImportsOutput is the structure of that name in the model.
type ListImportsOutput struct {
	Imports   []string `xml:"Imports>member"`
	NextToken *string  `xml:"NextToken"`
}

// ListStackResourcesInput is the structure of that name in the model.
type ListStackResourcesInput struct {
	StackName *string
	NextToken *string
}

// ListStackResourcesOutput is the structure of that name in the model.
type ListStackResourcesOutput struct {
	StackResourceSummaries []*StackResourceSummary `xml:"StackResourceSummaries>member"`
	NextToken              *string                 `xml:"NextToken"`
}

// ListStacksInput is the structure of that name in the model.
type ListStacksInput struct {
	NextToken         *string
	StackStatusFilter []string `wire:"StackStatusFilter.member"`
}

// ListStacksOutput is the structure of that name in the model.
type ListStacksOutput struct {
	StackSummaries []*StackSummary `xml:"StackSummaries>member"`
	NextToken      *string         `xml:"NextToken"`
}

// LiveResourceDrift is the structure of that name in the model.
type LiveResourceDrift struct {
	PreviousValue           *string    `xml:"PreviousValue"`
	ActualValue             *string    `xml:"ActualValue"`
	DriftDetectionTimestamp *time.Time `xml:"DriftDetectionTimestamp"`
}

// ModuleInfo is the structure of that name in the model.
type ModuleInfo struct {
	TypeHierarchy      *string `xml:"TypeHierarchy"`
	LogicalIdHierarchy *string `xml:"LogicalIdHierarchy"`
}

// OperationEntry is the structure of that name in the model.
type OperationEntry struct {
	OperationType *string `xml:"OperationType"`
	OperationId   *string `xml:"OperationId"`
}

// OperationEvent is the structure of that name in the model.
type OperationEvent struct {
	EventId                *string    `xml:"EventId"`
	StackId                *string    `xml:"StackId"`
	OperationId            *string    `xml:"OperationId"`
	OperationType          *string    `xml:"OperationType"`
	OperationStatus        *string    `xml:"OperationStatus"`
	EventType              *string    `xml:"EventType"`
	LogicalResourceId      *string    `xml:"LogicalResourceId"`
	PhysicalResourceId     *string    `xml:"PhysicalResourceId"`
	ResourceType           *string    `xml:"ResourceType"`
	Timestamp              *time.Time `xml:"Timestamp"`
	StartTime              *time.Time `xml:"StartTime"`
	EndTime                *time.Time `xml:"EndTime"`
	ResourceStatus         *string    `xml:"ResourceStatus"`
	ResourceStatusReason   *string    `xml:"ResourceStatusReason"`
	ResourceProperties     *string    `xml:"ResourceProperties"`
	ClientRequestToken     *string    `xml:"ClientRequestToken"`
	HookType               *string    `xml:"HookType"`
	HookStatus             *string    `xml:"HookStatus"`
	HookStatusReason       *string    `xml:"HookStatusReason"`
	HookInvocationPoint    *string    `xml:"HookInvocationPoint"`
	HookFailureMode        *string    `xml:"HookFailureMode"`
	DetailedStatus         *string    `xml:"DetailedStatus"`
	ValidationFailureMode  *string    `xml:"ValidationFailureMode"`
	ValidationName         *string    `xml:"ValidationName"`
	ValidationStatus       *string    `xml:"ValidationStatus"`
	ValidationStatusReason *string    `xml:"ValidationStatusReason"`
	ValidationPath         *string    `xml:"ValidationPath"`
}

// Output is the structure of that name in the model.
type Output struct {
	OutputKey   *string `xml:"OutputKey"`
	OutputValue *string `xml:"OutputValue"`
	Description *string `xml:"Description"`
	ExportName  *string `xml:"ExportName"`
}

// Parameter is the structure of that name in the model.
type Parameter struct {
	ParameterKey     *string `xml:"ParameterKey"`
	ParameterValue   *string `xml:"ParameterValue"`
	UsePreviousValue *bool   `xml:"UsePreviousValue"`
	ResolvedValue    *string `xml:"ResolvedValue"`
}

// ParameterConstraints is the structure of that name in the model.
type ParameterConstraints struct {
	AllowedValues []string `xml:"AllowedValues>member"`
}

// ParameterDeclaration is the structure of that name in the model.
type ParameterDeclaration struct {
	ParameterKey         *string               `xml:"ParameterKey"`
	DefaultValue         *string               `xml:"DefaultValue"`
	ParameterType        *string               `xml:"ParameterType"`
	NoEcho               *bool                 `xml:"NoEcho"`
	Description          *string               `xml:"Description"`
	ParameterConstraints *ParameterConstraints `xml:"ParameterConstraints"`
}

// PhysicalResourceIdContextKeyValuePair is the structure of that name in the model.
type PhysicalResourceIdContextKeyValuePair struct {
	Key   *string `xml:"Key"`
	Value *string `xml:"Value"`
}

// PropertyDifference is the structure of that name in the model.
type PropertyDifference struct {
	PropertyPath   *string `xml:"PropertyPath"`
	ExpectedValue  *string `xml:"ExpectedValue"`
	ActualValue    *string `xml:"ActualValue"`
	DifferenceType *string `xml:"DifferenceType"`
}

// ResourceChange is the structure of that name in the model.
type ResourceChange struct {
	PolicyAction                   *string                          `xml:"PolicyAction"`
	Action                         *string                          `xml:"Action"`
	LogicalResourceId              *string                          `xml:"LogicalResourceId"`
	PhysicalResourceId             *string                          `xml:"PhysicalResourceId"`
	ResourceType                   *string                          `xml:"ResourceType"`
	Replacement                    *string                          `xml:"Replacement"`
	Scope                          []string                         `xml:"Scope>member"`
	ResourceDriftStatus            *string                          `xml:"ResourceDriftStatus"`
	ResourceDriftIgnoredAttributes []*ResourceDriftIgnoredAttribute `xml:"ResourceDriftIgnoredAttributes>member"`
	Details                        []*ResourceChangeDetail          `xml:"Details>member"`
	ChangeSetId                    *string                          `xml:"ChangeSetId"`
	ModuleInfo                     *ModuleInfo                      `xml:"ModuleInfo"`
	BeforeContext                  *string                          `xml:"BeforeContext"`
	AfterContext                   *string                          `xml:"AfterContext"`
	PreviousDeploymentContext      *string                          `xml:"PreviousDeploymentContext"`
}

// ResourceChangeDetail is the structure of that name in the model.
type ResourceChangeDetail struct {
	Target        *ResourceTargetDefinition `xml:"Target"`
	Evaluation    *string                   `xml:"Evaluation"`
	ChangeSource  *string                   `xml:"ChangeSource"`
	CausingEntity *string                   `xml:"CausingEntity"`
}

// ResourceDriftIgnoredAttribute is the structure of that name in the model.
type ResourceDriftIgnoredAttribute struct {
	Path   *string `xml:"Path"`
	Reason *string `xml:"Reason"`
}

// ResourceIdentifierSummary is the structure of that name in the model.
type ResourceIdentifierSummary struct {
	ResourceType        *string  `xml:"ResourceType"`
	LogicalResourceIds  []string `xml:"LogicalResourceIds>member"`
	ResourceIdentifiers []string `xml:"ResourceIdentifiers>member"`
}

// ResourceTargetDefinition is the structure of that name in the model.
type ResourceTargetDefinition struct {
	Attribute           *string            `xml:"Attribute"`
	Name                *string            `xml:"Name"`
	RequiresRecreation  *string            `xml:"RequiresRecreation"`
	Path                *string            `xml:"Path"`
	BeforeValue         *string            `xml:"BeforeValue"`
	AfterValue          *string            `xml:"AfterValue"`
	BeforeValueFrom     *string            `xml:"BeforeValueFrom"`
	AfterValueFrom      *string            `xml:"AfterValueFrom"`
	Drift               *LiveResourceDrift `xml:"Drift"`
	AttributeChangeType *string            `xml:"AttributeChangeType"`
}

// RollbackConfiguration is the structure of that name in the model.
type RollbackConfiguration struct {
	RollbackTriggers        []*RollbackTrigger `xml:"RollbackTriggers>member"`
	MonitoringTimeInMinutes *int64             `xml:"MonitoringTimeInMinutes"`
}

// RollbackStackInput is the structure of that name in the model.
type RollbackStackInput struct {
	StackName            *string
	RoleARN              *string
	ClientRequestToken   *string
	RetainExceptOnCreate *bool
}

// RollbackStackOutput is the structure of that name in the model.
type RollbackStackOutput struct {
	StackId     *string `xml:"StackId"`
	OperationId *string `xml:"OperationId"`
}

// RollbackTrigger is the structure of that name in the model.
type RollbackTrigger struct {
	Arn  *string `xml:"Arn"`
	Type *string `xml:"Type"`
}

// SetStackPolicyInput is the structure of that name in the model.
type SetStackPolicyInput struct {
	StackName       *string
	StackPolicyBody *string
	StackPolicyURL  *string
}

// SignalResourceInput is the structure of that name in the model.
type SignalResourceInput struct {
	StackName         *string
	LogicalResourceId *string
	UniqueId          *string
	Status            *string
}

// Stack is the structure of that name in the model.
type Stack struct {
	StackId                     *string                `xml:"StackId"`
	StackName                   *string                `xml:"StackName"`
	ChangeSetId                 *string                `xml:"ChangeSetId"`
	Description                 *string                `xml:"Description"`
	Parameters                  []*Parameter           `xml:"Parameters>member"`
	CreationTime                *time.Time             `xml:"CreationTime"`
	DeletionTime                *time.Time             `xml:"DeletionTime"`
	LastUpdatedTime             *time.Time             `xml:"LastUpdatedTime"`
	RollbackConfiguration       *RollbackConfiguration `xml:"RollbackConfiguration"`
	StackStatus                 *string                `xml:"StackStatus"`
	StackStatusReason           *string                `xml:"StackStatusReason"`
	DisableRollback             *bool                  `xml:"DisableRollback"`
	DeploymentConfig            *DeploymentConfig      `xml:"DeploymentConfig"`
	NotificationARNs            []string               `xml:"NotificationARNs>member"`
	TimeoutInMinutes            *int64                 `xml:"TimeoutInMinutes"`
	Capabilities                []string               `xml:"Capabilities>member"`
	Outputs                     []*Output              `xml:"Outputs>member"`
	RoleARN                     *string                `xml:"RoleARN"`
	Tags                        []*Tag                 `xml:"Tags>member"`
	EnableTerminationProtection *bool                  `xml:"EnableTerminationProtection"`
	ParentId                    *string                `xml:"ParentId"`
	RootId                      *string                `xml:"RootId"`
	DriftInformation            *StackDriftInformation `xml:"DriftInformation"`
	RetainExceptOnCreate        *bool                  `xml:"RetainExceptOnCreate"`
	DeletionMode                *string                `xml:"DeletionMode"`
	DetailedStatus              *string                `xml:"DetailedStatus"`
	LastOperations              []*OperationEntry      `xml:"LastOperations>member"`
}

// StackDriftInformation is the structure of that name in the model.
type StackDriftInformation struct {
	StackDriftStatus   *string    `xml:"StackDriftStatus"`
	LastCheckTimestamp *time.Time `xml:"LastCheckTimestamp"`
}

// StackDriftInformationSummary is the structure of that name in the model.
type StackDriftInformationSummary struct {
	StackDriftStatus   *string    `xml:"StackDriftStatus"`
	LastCheckTimestamp *time.Time `xml:"LastCheckTimestamp"`
}

// StackEvent is the structure of that name in the model.
type StackEvent struct {
	StackId              *string    `xml:"StackId"`
	EventId              *string    `xml:"EventId"`
	StackName            *string    `xml:"StackName"`
	OperationId          *string    `xml:"OperationId"`
	LogicalResourceId    *string    `xml:"LogicalResourceId"`
	PhysicalResourceId   *string    `xml:"PhysicalResourceId"`
	ResourceType         *string    `xml:"ResourceType"`
	Timestamp            *time.Time `xml:"Timestamp"`
	ResourceStatus       *string    `xml:"ResourceStatus"`
	ResourceStatusReason *string    `xml:"ResourceStatusReason"`
	ResourceProperties   *string    `xml:"ResourceProperties"`
	ClientRequestToken   *string    `xml:"ClientRequestToken"`
	HookType             *string    `xml:"HookType"`
	HookStatus           *string    `xml:"HookStatus"`
	HookStatusReason     *string    `xml:"HookStatusReason"`
	HookInvocationPoint  *string    `xml:"HookInvocationPoint"`
	HookInvocationId     *string    `xml:"HookInvocationId"`
	HookFailureMode      *string    `xml:"HookFailureMode"`
	DetailedStatus       *string    `xml:"DetailedStatus"`
}

// StackResource is the structure of that name in the model.
type StackResource struct {
	StackName            *string                        `xml:"StackName"`
	StackId              *string                        `xml:"StackId"`
	LogicalResourceId    *string                        `xml:"LogicalResourceId"`
	PhysicalResourceId   *string                        `xml:"PhysicalResourceId"`
	ResourceType         *string                        `xml:"ResourceType"`
	Timestamp            *time.Time                     `xml:"Timestamp"`
	ResourceStatus       *string                        `xml:"ResourceStatus"`
	ResourceStatusReason *string                        `xml:"ResourceStatusReason"`
	Description          *string                        `xml:"Description"`
	DriftInformation     *StackResourceDriftInformation `xml:"DriftInformation"`
	ModuleInfo           *ModuleInfo                    `xml:"ModuleInfo"`
}

// StackResourceDetail is the structure of that name in the model.
type StackResourceDetail struct {
	StackName            *string                        `xml:"StackName"`
	StackId              *string                        `xml:"StackId"`
	LogicalResourceId    *string                        `xml:"LogicalResourceId"`
	PhysicalResourceId   *string                        `xml:"PhysicalResourceId"`
	ResourceType         *string                        `xml:"ResourceType"`
	LastUpdatedTimestamp *time.Time                     `xml:"LastUpdatedTimestamp"`
	ResourceStatus       *string                        `xml:"ResourceStatus"`
	ResourceStatusReason *string                        `xml:"ResourceStatusReason"`
	Description          *string                        `xml:"Description"`
	Metadata             *string                        `xml:"Metadata"`
	DriftInformation     *StackResourceDriftInformation `xml:"DriftInformation"`
	ModuleInfo           *ModuleInfo                    `xml:"ModuleInfo"`
}

// StackResourceDrift is the structure of that name in the model.
type StackResourceDrift struct {
	StackId                   *string                                  `xml:"StackId"`
	LogicalResourceId         *string                                  `xml:"LogicalResourceId"`
	PhysicalResourceId        *string                                  `xml:"PhysicalResourceId"`
	PhysicalResourceIdContext []*PhysicalResourceIdContextKeyValuePair `xml:"PhysicalResourceIdContext>member"`
	ResourceType              *string                                  `xml:"ResourceType"`
	ExpectedProperties        *string                                  `xml:"ExpectedProperties"`
	ActualProperties          *string                                  `xml:"ActualProperties"`
	PropertyDifferences       []*PropertyDifference                    `xml:"PropertyDifferences>member"`
	StackResourceDriftStatus  *string                                  `xml:"StackResourceDriftStatus"`
	Timestamp                 *time.Time                               `xml:"Timestamp"`
	ModuleInfo                *ModuleInfo                              `xml:"ModuleInfo"`
	DriftStatusReason         *string                                  `xml:"DriftStatusReason"`
}

// StackResourceDriftInformation is the structure of that name in the model.
type StackResourceDriftInformation struct {
	StackResourceDriftStatus *string    `xml:"StackResourceDriftStatus"`
	LastCheckTimestamp       *time.Time `xml:"LastCheckTimestamp"`
}

// StackResourceDriftInformationSummary is the structure of that name in the model.
type StackResourceDriftInformationSummary struct {
	StackResourceDriftStatus *string    `xml:"StackResourceDriftStatus"`
	LastCheckTimestamp       *time.Time `xml:"LastCheckTimestamp"`
}

// StackResourceSummary is the structure of that name in the model.
type StackResourceSummary struct {
	LogicalResourceId    *string                               `xml:"LogicalResourceId"`
	PhysicalResourceId   *string                               `xml:"PhysicalResourceId"`
	ResourceType         *string                               `xml:"ResourceType"`
	LastUpdatedTimestamp *time.Time                            `xml:"LastUpdatedTimestamp"`
	ResourceStatus       *string                               `xml:"ResourceStatus"`
	ResourceStatusReason *string                               `xml:"ResourceStatusReason"`
	DriftInformation     *StackResourceDriftInformationSummary `xml:"DriftInformation"`
	ModuleInfo           *ModuleInfo                           `xml:"ModuleInfo"`
}

// StackSummary is the structure of that name in the model.
type StackSummary struct {
	StackId             *string                       `xml:"StackId"`
	StackName           *string                       `xml:"StackName"`
	TemplateDescription *string                       `xml:"TemplateDescription"`
	CreationTime        *time.Time                    `xml:"CreationTime"`
	LastUpdatedTime     *time.Time                    `xml:"LastUpdatedTime"`
	DeletionTime        *time.Time                    `xml:"DeletionTime"`
	StackStatus         *string                       `xml:"StackStatus"`
	StackStatusReason   *string                       `xml:"StackStatusReason"`
	ParentId            *string                       `xml:"ParentId"`
	RootId              *string                       `xml:"RootId"`
	DriftInformation    *StackDriftInformationSummary `xml:"DriftInformation"`
	LastOperations      []*OperationEntry             `xml:"LastOperations>member"`
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string `xml:"Key"`
	Value *string `xml:"Value"`
}

// TemplateParameter is the structure of that name in the model.
type TemplateParameter struct {
	ParameterKey *string `xml:"ParameterKey"`
	DefaultValue *string `xml:"DefaultValue"`
	NoEcho       *bool   `xml:"NoEcho"`
	Description  *string `xml:"Description"`
}

// UpdateStackInput is the structure of that name in the model.
type UpdateStackInput struct {
	StackName                   *string
	TemplateBody                *string
	TemplateURL                 *string
	UsePreviousTemplate         *bool
	StackPolicyDuringUpdateBody *string
	StackPolicyDuringUpdateURL  *string
	Parameters                  []*Parameter `wire:"Parameters.member"`
	Capabilities                []string     `wire:"Capabilities.member"`
	ResourceTypes               []string     `wire:"ResourceTypes.member"`
	RoleARN                     *string
	StackPolicyBody             *string
	StackPolicyURL              *string
	NotificationARNs            []string `wire:"NotificationARNs.member"`
	Tags                        []*Tag   `wire:"Tags.member"`
	DisableRollback             *bool
	ClientRequestToken          *string
	RetainExceptOnCreate        *bool
	DisableValidation           *bool
}

// UpdateStackOutput is the structure of that name in the model.
type UpdateStackOutput struct {
	StackId     *string `xml:"StackId"`
	OperationId *string `xml:"OperationId"`
}

// UpdateTerminationProtectionInput is the structure of that name in the model.
type UpdateTerminationProtectionInput struct {
	EnableTerminationProtection *bool
	StackName                   *string
}

// UpdateTerminationProtectionOutput is the structure of that name in the model.
type UpdateTerminationProtectionOutput struct {
	StackId *string `xml:"StackId"`
}

// ValidateTemplateInput is the structure of that name in the model.
type ValidateTemplateInput struct {
	TemplateBody *string
	TemplateURL  *string
}

// ValidateTemplateOutput is the structure of that name in the model.
type ValidateTemplateOutput struct {
	Parameters         []*TemplateParameter `xml:"Parameters>member"`
	Description        *string              `xml:"Description"`
	Capabilities       []string             `xml:"Capabilities>member"`
	CapabilitiesReason *string              `xml:"CapabilitiesReason"`
	DeclaredTransforms []string             `xml:"DeclaredTransforms>member"`
}

// Warnings is the structure of that name in the model.
type Warnings struct {
	UnrecognizedResourceTypes []string `xml:"UnrecognizedResourceTypes>member"`
}

// CancelUpdateStackResult is the answer to CancelUpdateStack, which says no more than that it succeeded.
type CancelUpdateStackResult struct{}

// DeleteStackResult is the answer to DeleteStack, which says no more than that it succeeded.
type DeleteStackResult struct{}

// SetStackPolicyResult is the answer to SetStackPolicy, which says no more than that it succeeded.
type SetStackPolicyResult struct{}

// SignalResourceResult is the answer to SignalResource, which says no more than that it succeeded.
type SignalResourceResult struct{}
