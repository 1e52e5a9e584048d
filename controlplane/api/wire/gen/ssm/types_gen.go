// Code generated from gen/models and gen/members/ssm.txt; DO NOT EDIT.

// Package ssm holds the generated types of Amazon Simple Systems Manager (SSM); see package gen.
package ssm

import "time"

// AccountSharingInfo is the structure of that name in the model.
type AccountSharingInfo struct {
	AccountId             *string
	SharedDocumentVersion *string
}

// AddTagsToResourceRequest is the structure of that name in the model.
type AddTagsToResourceRequest struct {
	ResourceType *string
	ResourceId   *string
	Tags         []*Tag
}

// AddTagsToResourceResult is the structure of that name in the model.
type AddTagsToResourceResult struct {
}

// Alarm is the structure of that name in the model.
type Alarm struct {
	Name *string
}

// AlarmConfiguration is the structure of that name in the model.
type AlarmConfiguration struct {
	IgnorePollAlarmFailure *bool
	Alarms                 []*Alarm
}

// AlarmStateInformation is the structure of that name in the model.
type AlarmStateInformation struct {
	Name  *string
	State *string
}

// Association is the structure of that name in the model.
type Association struct {
	Name               *string
	InstanceId         *string
	AssociationId      *string
	AssociationVersion *string
	DocumentVersion    *string
	Targets            []*Target
	LastExecutionDate  *time.Time
	Overview           *AssociationOverview
	ScheduleExpression *string
	AssociationName    *string
	ScheduleOffset     *int64
	Duration           *int64
	TargetMaps         []map[string][]string
}

// AssociationDescription is the structure of that name in the model.
type AssociationDescription struct {
	Name                          *string
	InstanceId                    *string
	AssociationVersion            *string
	Date                          *time.Time
	LastUpdateAssociationDate     *time.Time
	Status                        *AssociationStatus
	Overview                      *AssociationOverview
	DocumentVersion               *string
	AutomationTargetParameterName *string
	Parameters                    map[string][]string
	AssociationId                 *string
	Targets                       []*Target
	ScheduleExpression            *string
	OutputLocation                *InstanceAssociationOutputLocation
	LastExecutionDate             *time.Time
	LastSuccessfulExecutionDate   *time.Time
	AssociationName               *string
	MaxErrors                     *string
	MaxConcurrency                *string
	ComplianceSeverity            *string
	SyncCompliance                *string
	ApplyOnlyAtCronInterval       *bool
	CalendarNames                 []string
	TargetLocations               []*TargetLocation
	ScheduleOffset                *int64
	Duration                      *int64
	TargetMaps                    []map[string][]string
	AlarmConfiguration            *AlarmConfiguration
	TriggeredAlarms               []*AlarmStateInformation
	AssociationDispatchAssumeRole *string
}

// AssociationExecution is the structure of that name in the model.
type AssociationExecution struct {
	AssociationId         *string
	AssociationVersion    *string
	ExecutionId           *string
	Status                *string
	DetailedStatus        *string
	CreatedTime           *time.Time
	LastExecutionDate     *time.Time
	ResourceCountByStatus *string
	AlarmConfiguration    *AlarmConfiguration
	TriggeredAlarms       []*AlarmStateInformation
}

// AssociationExecutionFilter is the structure of that name in the model.
type AssociationExecutionFilter struct {
	Key   *string
	Value *string
	Type  *string
}

// AssociationExecutionTarget is the structure of that name in the model.
type AssociationExecutionTarget struct {
	AssociationId      *string
	AssociationVersion *string
	ExecutionId        *string
	ResourceId         *string
	ResourceType       *string
	Status             *string
	DetailedStatus     *string
	LastExecutionDate  *time.Time
	OutputSource       *OutputSource
}

// AssociationExecutionTargetsFilter is the structure of that name in the model.
type AssociationExecutionTargetsFilter struct {
	Key   *string
	Value *string
}

// AssociationFilter is the structure of that name in the model.
type AssociationFilter struct {
	Key   *string `wire:"key"`
	Value *string `wire:"value"`
}

// AssociationOverview is the structure of that name in the model.
type AssociationOverview struct {
	Status                           *string
	DetailedStatus                   *string
	AssociationStatusAggregatedCount map[string]int64
}

// AssociationStatus is the structure of that name in the model.
type AssociationStatus struct {
	Date           *time.Time
	Name           *string
	Message        *string
	AdditionalInfo *string
}

// AttachmentContent is the structure of that name in the model.
type AttachmentContent struct {
	Name     *string
	Size     *int64
	Hash     *string
	HashType *string
	Url      *string
}

// AttachmentInformation is the structure of that name in the model.
type AttachmentInformation struct {
	Name *string
}

// AutomationExecution is the structure of that name in the model.
type AutomationExecution struct {
	AutomationExecutionId       *string
	DocumentName                *string
	DocumentVersion             *string
	ExecutionStartTime          *time.Time
	ExecutionEndTime            *time.Time
	AutomationExecutionStatus   *string
	StepExecutions              []*StepExecution
	StepExecutionsTruncated     *bool
	Parameters                  map[string][]string
	Outputs                     map[string][]string
	FailureMessage              *string
	WarningMessage              *string
	Mode                        *string
	ParentAutomationExecutionId *string
	ExecutedBy                  *string
	CurrentStepName             *string
	CurrentAction               *string
	TargetParameterName         *string
	Targets                     []*Target
	TargetMaps                  []map[string][]string
	ResolvedTargets             *ResolvedTargets
	MaxConcurrency              *string
	MaxErrors                   *string
	Target                      *string
	TargetLocations             []*TargetLocation
	ProgressCounters            *ProgressCounters
	AlarmConfiguration          *AlarmConfiguration
	TriggeredAlarms             []*AlarmStateInformation
	TargetLocationsURL          *string
	AutomationSubtype           *string
	ScheduledTime               *time.Time
	Runbooks                    []*Runbook
	OpsItemId                   *string
	AssociationId               *string
	ChangeRequestName           *string
	Variables                   map[string][]string
}

// AutomationExecutionFilter is the structure of that name in the model.
type AutomationExecutionFilter struct {
	Key    *string
	Values []string
}

// AutomationExecutionMetadata is the structure of that name in the model.
type AutomationExecutionMetadata struct {
	AutomationExecutionId       *string
	DocumentName                *string
	DocumentVersion             *string
	AutomationExecutionStatus   *string
	ExecutionStartTime          *time.Time
	ExecutionEndTime            *time.Time
	ExecutedBy                  *string
	LogFile                     *string
	Outputs                     map[string][]string
	Mode                        *string
	ParentAutomationExecutionId *string
	CurrentStepName             *string
	CurrentAction               *string
	FailureMessage              *string
	WarningMessage              *string
	TargetParameterName         *string
	Targets                     []*Target
	TargetMaps                  []map[string][]string
	ResolvedTargets             *ResolvedTargets
	MaxConcurrency              *string
	MaxErrors                   *string
	Target                      *string
	AutomationType              *string
	AlarmConfiguration          *AlarmConfiguration
	TriggeredAlarms             []*AlarmStateInformation
	TargetLocationsURL          *string
	AutomationSubtype           *string
	ScheduledTime               *time.Time
	Runbooks                    []*Runbook
	OpsItemId                   *string
	AssociationId               *string
	ChangeRequestName           *string
}

// CancelCommandRequest is the structure of that name in the model.
type CancelCommandRequest struct {
	CommandId   *string
	InstanceIds []string
}

// CancelCommandResult is the structure of that name in the model.
type CancelCommandResult struct {
}

// CancelMaintenanceWindowExecutionRequest is the structure of that name in the model.
type CancelMaintenanceWindowExecutionRequest struct {
	WindowExecutionId *string
}

// CancelMaintenanceWindowExecutionResult is the structure of that name in the model.
type CancelMaintenanceWindowExecutionResult struct {
	WindowExecutionId *string
}

// CloudWatchOutputConfig is the structure of that name in the model.
type CloudWatchOutputConfig struct {
	CloudWatchLogGroupName  *string
	CloudWatchOutputEnabled *bool
}

// Command is the structure of that name in the model.
type Command struct {
	CommandId              *string
	DocumentName           *string
	DocumentVersion        *string
	Comment                *string
	ExpiresAfter           *time.Time
	Parameters             map[string][]string
	InstanceIds            []string
	Targets                []*Target
	RequestedDateTime      *time.Time
	Status                 *string
	StatusDetails          *string
	OutputS3Region         *string
	OutputS3BucketName     *string
	OutputS3KeyPrefix      *string
	MaxConcurrency         *string
	MaxErrors              *string
	TargetCount            *int64
	CompletedCount         *int64
	ErrorCount             *int64
	DeliveryTimedOutCount  *int64
	ServiceRole            *string
	NotificationConfig     *NotificationConfig
	CloudWatchOutputConfig *CloudWatchOutputConfig
	TimeoutSeconds         *int64
	AlarmConfiguration     *AlarmConfiguration
	TriggeredAlarms        []*AlarmStateInformation
}

// CommandFilter is the structure of that name in the model.
type CommandFilter struct {
	Key   *string `wire:"key"`
	Value *string `wire:"value"`
}

// CommandInvocation is the structure of that name in the model.
type CommandInvocation struct {
	CommandId              *string
	InstanceId             *string
	InstanceName           *string
	Comment                *string
	DocumentName           *string
	DocumentVersion        *string
	RequestedDateTime      *time.Time
	Status                 *string
	StatusDetails          *string
	TraceOutput            *string
	StandardOutputUrl      *string
	StandardErrorUrl       *string
	CommandPlugins         []*CommandPlugin
	ServiceRole            *string
	NotificationConfig     *NotificationConfig
	CloudWatchOutputConfig *CloudWatchOutputConfig
}

// CommandPlugin is the structure of that name in the model.
type CommandPlugin struct {
	Name                   *string
	Status                 *string
	StatusDetails          *string
	ResponseCode           *int64
	ResponseStartDateTime  *time.Time
	ResponseFinishDateTime *time.Time
	Output                 *string
	StandardOutputUrl      *string
	StandardErrorUrl       *string
	OutputS3Region         *string
	OutputS3BucketName     *string
	OutputS3KeyPrefix      *string
}

// ComplianceExecutionSummary is the structure of that name in the model.
type ComplianceExecutionSummary struct {
	ExecutionTime *time.Time
	ExecutionId   *string
	ExecutionType *string
}

// ComplianceItem is the structure of that name in the model.
type ComplianceItem struct {
	ComplianceType   *string
	ResourceType     *string
	ResourceId       *string
	Id               *string
	Title            *string
	Status           *string
	Severity         *string
	ExecutionSummary *ComplianceExecutionSummary
	Details          map[string]string
}

// ComplianceStringFilter is the structure of that name in the model.
type ComplianceStringFilter struct {
	Key    *string
	Values []string
	Type   *string
}

// CompliantSummary is the structure of that name in the model.
type CompliantSummary struct {
	CompliantCount  *int64
	SeveritySummary *SeveritySummary
}

// CreateAssociationRequest is the structure of that name in the model.
type CreateAssociationRequest struct {
	Name                    *string
	DocumentVersion         *string
	InstanceId              *string
	Parameters              map[string][]string
	Targets                 []*Target
	ScheduleExpression      *string
	AssociationName         *string
	MaxErrors               *string
	MaxConcurrency          *string
	ComplianceSeverity      *string
	ApplyOnlyAtCronInterval *bool
	Tags                    []*Tag
}

// CreateAssociationResult is the structure of that name in the model.
type CreateAssociationResult struct {
	AssociationDescription *AssociationDescription
}

// CreateDocumentRequest is the structure of that name in the model.
type CreateDocumentRequest struct {
	Content        *string
	Name           *string
	DisplayName    *string
	VersionName    *string
	DocumentType   *string
	DocumentFormat *string
	TargetType     *string
	Tags           []*Tag
}

// CreateDocumentResult is the structure of that name in the model.
type CreateDocumentResult struct {
	DocumentDescription *DocumentDescription
}

// CreateMaintenanceWindowRequest is the structure of that name in the model.
type CreateMaintenanceWindowRequest struct {
	Name                     *string
	Description              *string
	StartDate                *string
	EndDate                  *string
	Schedule                 *string
	ScheduleTimezone         *string
	ScheduleOffset           *int64
	Duration                 *int64
	Cutoff                   *int64
	AllowUnassociatedTargets *bool
	ClientToken              *string
	Tags                     []*Tag
}

// CreateMaintenanceWindowResult is the structure of that name in the model.
type CreateMaintenanceWindowResult struct {
	WindowId *string
}

// DeleteAssociationRequest is the structure of that name in the model.
type DeleteAssociationRequest struct {
	Name          *string
	InstanceId    *string
	AssociationId *string
}

// DeleteAssociationResult is the structure of that name in the model.
type DeleteAssociationResult struct {
}

// DeleteDocumentRequest is the structure of that name in the model.
type DeleteDocumentRequest struct {
	Name            *string
	DocumentVersion *string
	VersionName     *string
	Force           *bool
}

// DeleteDocumentResult is the structure of that name in the model.
type DeleteDocumentResult struct {
}

// DeleteMaintenanceWindowRequest is the structure of that name in the model.
type DeleteMaintenanceWindowRequest struct {
	WindowId *string
}

// DeleteMaintenanceWindowResult is the structure of that name in the model.
type DeleteMaintenanceWindowResult struct {
	WindowId *string
}

// DeleteParameterRequest is the structure of that name in the model.
type DeleteParameterRequest struct {
	Name *string
}

// DeleteParameterResult is the structure of that name in the model.
type DeleteParameterResult struct {
}

// DeleteParametersRequest is the structure of that name in the model.
type DeleteParametersRequest struct {
	Names []string
}

// DeleteParametersResult is the structure of that name in the model.
type DeleteParametersResult struct {
	DeletedParameters []string
	InvalidParameters []string
}

// DeregisterTargetFromMaintenanceWindowRequest is the structure of that name in the model.
type DeregisterTargetFromMaintenanceWindowRequest struct {
	WindowId       *string
	WindowTargetId *string
	Safe           *bool
}

// DeregisterTargetFromMaintenanceWindowResult is the structure of that name in the model.
type DeregisterTargetFromMaintenanceWindowResult struct {
	WindowId       *string
	WindowTargetId *string
}

// DeregisterTaskFromMaintenanceWindowRequest is the structure of that name in the model.
type DeregisterTaskFromMaintenanceWindowRequest struct {
	WindowId     *string
	WindowTaskId *string
}

// DeregisterTaskFromMaintenanceWindowResult is the structure of that name in the model.
type DeregisterTaskFromMaintenanceWindowResult struct {
	WindowId     *string
	WindowTaskId *string
}

// DescribeAssociationExecutionTargetsRequest is the structure of that name in the model.
type DescribeAssociationExecutionTargetsRequest struct {
	AssociationId *string
	ExecutionId   *string
	Filters       []*AssociationExecutionTargetsFilter
	MaxResults    *int64
	NextToken     *string
}

// DescribeAssociationExecutionTargetsResult is the structure of that name in the model.
type DescribeAssociationExecutionTargetsResult struct {
	AssociationExecutionTargets []*AssociationExecutionTarget
	NextToken                   *string
}

// DescribeAssociationExecutionsRequest is the structure of that name in the model.
type DescribeAssociationExecutionsRequest struct {
	AssociationId *string
	Filters       []*AssociationExecutionFilter
	MaxResults    *int64
	NextToken     *string
}

// DescribeAssociationExecutionsResult is the structure of that name in the model.
type DescribeAssociationExecutionsResult struct {
	AssociationExecutions []*AssociationExecution
	NextToken             *string
}

// DescribeAssociationRequest is the structure of that name in the model.
type DescribeAssociationRequest struct {
	Name               *string
	InstanceId         *string
	AssociationId      *string
	AssociationVersion *string
}

// DescribeAssociationResult is the structure of that name in the model.
type DescribeAssociationResult struct {
	AssociationDescription *AssociationDescription
}

// DescribeAutomationExecutionsRequest is the structure of that name in the model.
type DescribeAutomationExecutionsRequest struct {
	Filters    []*AutomationExecutionFilter
	MaxResults *int64
	NextToken  *string
}

// DescribeAutomationExecutionsResult is the structure of that name in the model.
type DescribeAutomationExecutionsResult struct {
	AutomationExecutionMetadataList []*AutomationExecutionMetadata
	NextToken                       *string
}

// DescribeAutomationStepExecutionsRequest is the structure of that name in the model.
type DescribeAutomationStepExecutionsRequest struct {
	AutomationExecutionId *string
	Filters               []*StepExecutionFilter
	NextToken             *string
	MaxResults            *int64
	ReverseOrder          *bool
}

// DescribeAutomationStepExecutionsResult is the structure of that name in the model.
type DescribeAutomationStepExecutionsResult struct {
	StepExecutions []*StepExecution
	NextToken      *string
}

// DescribeDocumentPermissionRequest is the structure of that name in the model.
type DescribeDocumentPermissionRequest struct {
	Name           *string
	PermissionType *string
	MaxResults     *int64
	NextToken      *string
}

// DescribeDocumentPermissionResponse is the structure of that name in the model.
type DescribeDocumentPermissionResponse struct {
	AccountIds             []string
	AccountSharingInfoList []*AccountSharingInfo
	NextToken              *string
}

// DescribeDocumentRequest is the structure of that name in the model.
type DescribeDocumentRequest struct {
	Name            *string
	DocumentVersion *string
	VersionName     *string
}

// DescribeDocumentResult is the structure of that name in the model.
type DescribeDocumentResult struct {
	Document *DocumentDescription
}

// DescribeInstanceInformationRequest is the structure of that name in the model.
type DescribeInstanceInformationRequest struct {
	InstanceInformationFilterList []*InstanceInformationFilter
	Filters                       []*InstanceInformationStringFilter
	MaxResults                    *int64
	NextToken                     *string
}

// DescribeInstanceInformationResult is the structure of that name in the model.
type DescribeInstanceInformationResult struct {
	InstanceInformationList []*InstanceInformation
	NextToken               *string
}

// DescribeInstancePatchStatesRequest is the structure of that name in the model.
type DescribeInstancePatchStatesRequest struct {
	InstanceIds []string
	NextToken   *string
	MaxResults  *int64
}

// DescribeInstancePatchStatesResult is the structure of that name in the model.
type DescribeInstancePatchStatesResult struct {
	InstancePatchStates []*InstancePatchState
	NextToken           *string
}

// DescribeInstancePatchesRequest is the structure of that name in the model.
type DescribeInstancePatchesRequest struct {
	InstanceId *string
	Filters    []*PatchOrchestratorFilter
	NextToken  *string
	MaxResults *int64
}

// DescribeInstancePatchesResult is the structure of that name in the model.
type DescribeInstancePatchesResult struct {
	Patches   []*PatchComplianceData
	NextToken *string
}

// DescribeMaintenanceWindowExecutionTaskInvocationsRequest is the structure of that name in the model.
type DescribeMaintenanceWindowExecutionTaskInvocationsRequest struct {
	WindowExecutionId *string
	TaskId            *string
	Filters           []*MaintenanceWindowFilter
	MaxResults        *int64
	NextToken         *string
}

// DescribeMaintenanceWindowExecutionTaskInvocationsResult is the structure of that name in the model.
type DescribeMaintenanceWindowExecutionTaskInvocationsResult struct {
	WindowExecutionTaskInvocationIdentities []*MaintenanceWindowExecutionTaskInvocationIdentity
	NextToken                               *string
}

// DescribeMaintenanceWindowExecutionTasksRequest is the structure of that name in the model.
type DescribeMaintenanceWindowExecutionTasksRequest struct {
	WindowExecutionId *string
	Filters           []*MaintenanceWindowFilter
	MaxResults        *int64
	NextToken         *string
}

// DescribeMaintenanceWindowExecutionTasksResult is the structure of that name in the model.
type DescribeMaintenanceWindowExecutionTasksResult struct {
	WindowExecutionTaskIdentities []*MaintenanceWindowExecutionTaskIdentity
	NextToken                     *string
}

// DescribeMaintenanceWindowExecutionsRequest is the structure of that name in the model.
type DescribeMaintenanceWindowExecutionsRequest struct {
	WindowId   *string
	Filters    []*MaintenanceWindowFilter
	MaxResults *int64
	NextToken  *string
}

// DescribeMaintenanceWindowExecutionsResult is the structure of that name in the model.
type DescribeMaintenanceWindowExecutionsResult struct {
	WindowExecutions []*MaintenanceWindowExecution
	NextToken        *string
}

// DescribeMaintenanceWindowScheduleRequest is the structure of that name in the model.
type DescribeMaintenanceWindowScheduleRequest struct {
	WindowId     *string
	Targets      []*Target
	ResourceType *string
	Filters      []*PatchOrchestratorFilter
	MaxResults   *int64
	NextToken    *string
}

// DescribeMaintenanceWindowScheduleResult is the structure of that name in the model.
type DescribeMaintenanceWindowScheduleResult struct {
	ScheduledWindowExecutions []*ScheduledWindowExecution
	NextToken                 *string
}

// DescribeMaintenanceWindowTargetsRequest is the structure of that name in the model.
type DescribeMaintenanceWindowTargetsRequest struct {
	WindowId   *string
	Filters    []*MaintenanceWindowFilter
	MaxResults *int64
	NextToken  *string
}

// DescribeMaintenanceWindowTargetsResult is the structure of that name in the model.
type DescribeMaintenanceWindowTargetsResult struct {
	Targets   []*MaintenanceWindowTarget
	NextToken *string
}

// DescribeMaintenanceWindowTasksRequest is the structure of that name in the model.
type DescribeMaintenanceWindowTasksRequest struct {
	WindowId   *string
	Filters    []*MaintenanceWindowFilter
	MaxResults *int64
	NextToken  *string
}

// DescribeMaintenanceWindowTasksResult is the structure of that name in the model.
type DescribeMaintenanceWindowTasksResult struct {
	Tasks     []*MaintenanceWindowTask
	NextToken *string
}

// DescribeMaintenanceWindowsForTargetRequest is the structure of that name in the model.
type DescribeMaintenanceWindowsForTargetRequest struct {
	Targets      []*Target
	ResourceType *string
	MaxResults   *int64
	NextToken    *string
}

// DescribeMaintenanceWindowsForTargetResult is the structure of that name in the model.
type DescribeMaintenanceWindowsForTargetResult struct {
	WindowIdentities []*MaintenanceWindowIdentityForTarget
	NextToken        *string
}

// DescribeMaintenanceWindowsRequest is the structure of that name in the model.
type DescribeMaintenanceWindowsRequest struct {
	Filters    []*MaintenanceWindowFilter
	MaxResults *int64
	NextToken  *string
}

// DescribeMaintenanceWindowsResult is the structure of that name in the model.
type DescribeMaintenanceWindowsResult struct {
	WindowIdentities []*MaintenanceWindowIdentity
	NextToken        *string
}

// DescribeParametersRequest is the structure of that name in the model.
type DescribeParametersRequest struct {
	Filters          []*ParametersFilter
	ParameterFilters []*ParameterStringFilter
	MaxResults       *int64
	NextToken        *string
	Shared           *bool
}

// DescribeParametersResult is the structure of that name in the model.
type DescribeParametersResult struct {
	Parameters []*ParameterMetadata
	NextToken  *string
}

// DescribeSessionsRequest is the structure of that name in the model.
type DescribeSessionsRequest struct {
	State      *string
	MaxResults *int64
	NextToken  *string
	Filters    []*SessionFilter
}

// DescribeSessionsResponse is the structure of that name in the model.
type DescribeSessionsResponse struct {
	Sessions  []*Session
	NextToken *string
}

// DocumentDefaultVersionDescription is the structure of that name in the model.
type DocumentDefaultVersionDescription struct {
	Name               *string
	DefaultVersion     *string
	DefaultVersionName *string
}

// DocumentDescription is the structure of that name in the model.
type DocumentDescription struct {
	Sha1                   *string
	Hash                   *string
	HashType               *string
	Name                   *string
	DisplayName            *string
	VersionName            *string
	Owner                  *string
	CreatedDate            *time.Time
	Status                 *string
	StatusInformation      *string
	DocumentVersion        *string
	Description            *string
	Parameters             []*DocumentParameter
	PlatformTypes          []string
	DocumentType           *string
	SchemaVersion          *string
	LatestVersion          *string
	DefaultVersion         *string
	DocumentFormat         *string
	TargetType             *string
	Tags                   []*Tag
	AttachmentsInformation []*AttachmentInformation
	Requires               []*DocumentRequires
	Author                 *string
	ReviewInformation      []*ReviewInformation
	ApprovedVersion        *string
	PendingReviewVersion   *string
	ReviewStatus           *string
	Category               []string
	CategoryEnum           []string
}

// DocumentFilter is the structure of that name in the model.
type DocumentFilter struct {
	Key   *string `wire:"key"`
	Value *string `wire:"value"`
}

// DocumentIdentifier is the structure of that name in the model.
type DocumentIdentifier struct {
	Name            *string
	CreatedDate     *time.Time
	DisplayName     *string
	Owner           *string
	VersionName     *string
	PlatformTypes   []string
	DocumentVersion *string
	DocumentType    *string
	SchemaVersion   *string
	DocumentFormat  *string
	TargetType      *string
	Tags            []*Tag
	Requires        []*DocumentRequires
	ReviewStatus    *string
	Author          *string
}

// DocumentKeyValuesFilter is the structure of that name in the model.
type DocumentKeyValuesFilter struct {
	Key    *string
	Values []string
}

// DocumentParameter is the structure of that name in the model.
type DocumentParameter struct {
	Name         *string
	Type         *string
	Description  *string
	DefaultValue *string
}

// DocumentRequires is the structure of that name in the model.
type DocumentRequires struct {
	Name        *string
	Version     *string
	RequireType *string
	VersionName *string
}

// DocumentVersionInfo is the structure of that name in the model.
type DocumentVersionInfo struct {
	Name              *string
	DisplayName       *string
	DocumentVersion   *string
	VersionName       *string
	CreatedDate       *time.Time
	IsDefaultVersion  *bool
	DocumentFormat    *string
	Status            *string
	StatusInformation *string
	ReviewStatus      *string
}

// FailureDetails is the structure of that name in the model.
type FailureDetails struct {
	FailureStage *string
	FailureType  *string
	Details      map[string][]string
}

// GetAutomationExecutionRequest is the structure of that name in the model.
type GetAutomationExecutionRequest struct {
	AutomationExecutionId *string
}

// GetAutomationExecutionResult is the structure of that name in the model.
type GetAutomationExecutionResult struct {
	AutomationExecution *AutomationExecution
}

// GetCommandInvocationRequest is the structure of that name in the model.
type GetCommandInvocationRequest struct {
	CommandId  *string
	InstanceId *string
	PluginName *string
}

// GetCommandInvocationResult is the structure of that name in the model.
type GetCommandInvocationResult struct {
	CommandId              *string
	InstanceId             *string
	Comment                *string
	DocumentName           *string
	DocumentVersion        *string
	PluginName             *string
	ResponseCode           *int64
	ExecutionStartDateTime *string
	ExecutionElapsedTime   *string
	ExecutionEndDateTime   *string
	Status                 *string
	StatusDetails          *string
	StandardOutputContent  *string
	StandardOutputUrl      *string
	StandardErrorContent   *string
	StandardErrorUrl       *string
	CloudWatchOutputConfig *CloudWatchOutputConfig
}

// GetConnectionStatusRequest is the structure of that name in the model.
type GetConnectionStatusRequest struct {
	Target *string
}

// GetConnectionStatusResponse is the structure of that name in the model.
type GetConnectionStatusResponse struct {
	Target *string
	Status *string
}

// GetDocumentRequest is the structure of that name in the model.
type GetDocumentRequest struct {
	Name            *string
	VersionName     *string
	DocumentVersion *string
	DocumentFormat  *string
}

// GetDocumentResult is the structure of that name in the model.
type GetDocumentResult struct {
	Name               *string
	CreatedDate        *time.Time
	DisplayName        *string
	VersionName        *string
	DocumentVersion    *string
	Status             *string
	StatusInformation  *string
	Content            *string
	DocumentType       *string
	DocumentFormat     *string
	Requires           []*DocumentRequires
	AttachmentsContent []*AttachmentContent
	ReviewStatus       *string
}

// GetMaintenanceWindowExecutionRequest is the structure of that name in the model.
type GetMaintenanceWindowExecutionRequest struct {
	WindowExecutionId *string
}

// GetMaintenanceWindowExecutionResult is the structure of that name in the model.
type GetMaintenanceWindowExecutionResult struct {
	WindowExecutionId *string
	TaskIds           []string
	Status            *string
	StatusDetails     *string
	StartTime         *time.Time
	EndTime           *time.Time
}

// GetMaintenanceWindowExecutionTaskInvocationRequest is the structure of that name in the model.
type GetMaintenanceWindowExecutionTaskInvocationRequest struct {
	WindowExecutionId *string
	TaskId            *string
	InvocationId      *string
}

// GetMaintenanceWindowExecutionTaskInvocationResult is the structure of that name in the model.
type GetMaintenanceWindowExecutionTaskInvocationResult struct {
	WindowExecutionId *string
	TaskExecutionId   *string
	InvocationId      *string
	ExecutionId       *string
	TaskType          *string
	Parameters        *string
	Status            *string
	StatusDetails     *string
	StartTime         *time.Time
	EndTime           *time.Time
	OwnerInformation  *string
	WindowTargetId    *string
}

// GetMaintenanceWindowExecutionTaskRequest is the structure of that name in the model.
type GetMaintenanceWindowExecutionTaskRequest struct {
	WindowExecutionId *string
	TaskId            *string
}

// GetMaintenanceWindowExecutionTaskResult is the structure of that name in the model.
type GetMaintenanceWindowExecutionTaskResult struct {
	WindowExecutionId  *string
	TaskExecutionId    *string
	TaskArn            *string
	ServiceRole        *string
	Type               *string
	TaskParameters     []map[string]*MaintenanceWindowTaskParameterValueExpression
	Priority           *int64
	MaxConcurrency     *string
	MaxErrors          *string
	Status             *string
	StatusDetails      *string
	StartTime          *time.Time
	EndTime            *time.Time
	AlarmConfiguration *AlarmConfiguration
	TriggeredAlarms    []*AlarmStateInformation
}

// GetMaintenanceWindowRequest is the structure of that name in the model.
type GetMaintenanceWindowRequest struct {
	WindowId *string
}

// GetMaintenanceWindowResult is the structure of that name in the model.
type GetMaintenanceWindowResult struct {
	WindowId                 *string
	Name                     *string
	Description              *string
	StartDate                *string
	EndDate                  *string
	Schedule                 *string
	ScheduleTimezone         *string
	ScheduleOffset           *int64
	NextExecutionTime        *string
	Duration                 *int64
	Cutoff                   *int64
	AllowUnassociatedTargets *bool
	Enabled                  *bool
	CreatedDate              *time.Time
	ModifiedDate             *time.Time
}

// GetMaintenanceWindowTaskRequest is the structure of that name in the model.
type GetMaintenanceWindowTaskRequest struct {
	WindowId     *string
	WindowTaskId *string
}

// GetMaintenanceWindowTaskResult is the structure of that name in the model.
type GetMaintenanceWindowTaskResult struct {
	WindowId                 *string
	WindowTaskId             *string
	Targets                  []*Target
	TaskArn                  *string
	ServiceRoleArn           *string
	TaskType                 *string
	TaskParameters           map[string]*MaintenanceWindowTaskParameterValueExpression
	TaskInvocationParameters *MaintenanceWindowTaskInvocationParameters
	Priority                 *int64
	MaxConcurrency           *string
	MaxErrors                *string
	LoggingInfo              *LoggingInfo
	Name                     *string
	Description              *string
	CutoffBehavior           *string
	AlarmConfiguration       *AlarmConfiguration
}

// GetParameterHistoryRequest is the structure of that name in the model.
type GetParameterHistoryRequest struct {
	Name           *string
	WithDecryption *bool
	MaxResults     *int64
	NextToken      *string
}

// GetParameterHistoryResult is the structure of that name in the model.
type GetParameterHistoryResult struct {
	Parameters []*ParameterHistory
	NextToken  *string
}

// GetParameterRequest is the structure of that name in the model.
type GetParameterRequest struct {
	Name           *string
	WithDecryption *bool
}

// GetParameterResult is the structure of that name in the model.
type GetParameterResult struct {
	Parameter *Parameter
}

// GetParametersByPathRequest is the structure of that name in the model.
type GetParametersByPathRequest struct {
	Path             *string
	Recursive        *bool
	ParameterFilters []*ParameterStringFilter
	WithDecryption   *bool
	MaxResults       *int64
	NextToken        *string
}

// GetParametersByPathResult is the structure of that name in the model.
type GetParametersByPathResult struct {
	Parameters []*Parameter
	NextToken  *string
}

// GetParametersRequest is the structure of that name in the model.
type GetParametersRequest struct {
	Names          []string
	WithDecryption *bool
}

// GetParametersResult is the structure of that name in the model.
type GetParametersResult struct {
	Parameters        []*Parameter
	InvalidParameters []string
}

// InstanceAggregatedAssociationOverview is the structure of that name in the model.
type InstanceAggregatedAssociationOverview struct {
	DetailedStatus                           *string
	InstanceAssociationStatusAggregatedCount map[string]int64
}

// InstanceAssociationOutputLocation is the structure of that name in the model.
type InstanceAssociationOutputLocation struct {
	S3Location *S3OutputLocation
}

// InstanceInformation is the structure of that name in the model.
type InstanceInformation struct {
	InstanceId                             *string
	PingStatus                             *string
	LastPingDateTime                       *time.Time
	AgentVersion                           *string
	IsLatestVersion                        *bool
	PlatformType                           *string
	PlatformName                           *string
	PlatformVersion                        *string
	ActivationId                           *string
	IamRole                                *string
	RegistrationDate                       *time.Time
	ResourceType                           *string
	Name                                   *string
	IPAddress                              *string
	ComputerName                           *string
	AssociationStatus                      *string
	LastAssociationExecutionDate           *time.Time
	LastSuccessfulAssociationExecutionDate *time.Time
	AssociationOverview                    *InstanceAggregatedAssociationOverview
	SourceId                               *string
	SourceType                             *string
	SourceLocation                         *string
}

// InstanceInformationFilter is the structure of that name in the model.
type InstanceInformationFilter struct {
	Key      *string  `wire:"key"`
	ValueSet []string `wire:"valueSet"`
}

// InstanceInformationStringFilter is the structure of that name in the model.
type InstanceInformationStringFilter struct {
	Key    *string
	Values []string
}

// InstancePatchState is the structure of that name in the model.
type InstancePatchState struct {
	InstanceId                       *string
	PatchGroup                       *string
	BaselineId                       *string
	SnapshotId                       *string
	InstallOverrideList              *string
	OwnerInformation                 *string
	InstalledCount                   *int64
	InstalledOtherCount              *int64
	InstalledPendingRebootCount      *int64
	InstalledRejectedCount           *int64
	MissingCount                     *int64
	FailedCount                      *int64
	UnreportedNotApplicableCount     *int64
	NotApplicableCount               *int64
	AvailableSecurityUpdateCount     *int64
	OperationStartTime               *time.Time
	OperationEndTime                 *time.Time
	Operation                        *string
	LastNoRebootInstallOperationTime *time.Time
	RebootOption                     *string
	CriticalNonCompliantCount        *int64
	SecurityNonCompliantCount        *int64
	OtherNonCompliantCount           *int64
}

// InventoryFilter is the structure of that name in the model.
type InventoryFilter struct {
	Key    *string
	Values []string
	Type   *string
}

// LabelParameterVersionRequest is the structure of that name in the model.
type LabelParameterVersionRequest struct {
	Name             *string
	ParameterVersion *int64
	Labels           []string
}

// LabelParameterVersionResult is the structure of that name in the model.
type LabelParameterVersionResult struct {
	InvalidLabels    []string
	ParameterVersion *int64
}

// ListAssociationsRequest is the structure of that name in the model.
type ListAssociationsRequest struct {
	AssociationFilterList []*AssociationFilter
	MaxResults            *int64
	NextToken             *string
}

// ListAssociationsResult is the structure of that name in the model.
type ListAssociationsResult struct {
	Associations []*Association
	NextToken    *string
}

// ListCommandInvocationsRequest is the structure of that name in the model.
type ListCommandInvocationsRequest struct {
	CommandId  *string
	InstanceId *string
	MaxResults *int64
	NextToken  *string
	Filters    []*CommandFilter
	Details    *bool
}

// ListCommandInvocationsResult is the structure of that name in the model.
type ListCommandInvocationsResult struct {
	CommandInvocations []*CommandInvocation
	NextToken          *string
}

// ListCommandsRequest is the structure of that name in the model.
type ListCommandsRequest struct {
	CommandId  *string
	InstanceId *string
	MaxResults *int64
	NextToken  *string
	Filters    []*CommandFilter
}

// ListCommandsResult is the structure of that name in the model.
type ListCommandsResult struct {
	Commands  []*Command
	NextToken *string
}

// ListComplianceItemsRequest is the structure of that name in the model.
type ListComplianceItemsRequest struct {
	Filters       []*ComplianceStringFilter
	ResourceIds   []string
	ResourceTypes []string
	NextToken     *string
	MaxResults    *int64
}

// ListComplianceItemsResult is the structure of that name in the model.
type ListComplianceItemsResult struct {
	ComplianceItems []*ComplianceItem
	NextToken       *string
}

// ListDocumentVersionsRequest is the structure of that name in the model.
type ListDocumentVersionsRequest struct {
	Name       *string
	MaxResults *int64
	NextToken  *string
}

// ListDocumentVersionsResult is the structure of that name in the model.
type ListDocumentVersionsResult struct {
	DocumentVersions []*DocumentVersionInfo
	NextToken        *string
}

// ListDocumentsRequest is the structure of that name in the model.
type ListDocumentsRequest struct {
	DocumentFilterList []*DocumentFilter
	Filters            []*DocumentKeyValuesFilter
	MaxResults         *int64
	NextToken          *string
}

// ListDocumentsResult is the structure of that name in the model.
type ListDocumentsResult struct {
	DocumentIdentifiers []*DocumentIdentifier
	NextToken           *string
}

// ListInventoryEntriesRequest is the structure of that name in the model.
type ListInventoryEntriesRequest struct {
	InstanceId *string
	TypeName   *string
	Filters    []*InventoryFilter
	NextToken  *string
	MaxResults *int64
}

// ListInventoryEntriesResult is the structure of that name in the model.
type ListInventoryEntriesResult struct {
	TypeName      *string
	InstanceId    *string
	SchemaVersion *string
	CaptureTime   *string
	Entries       []map[string]string
	NextToken     *string
}

// ListResourceComplianceSummariesRequest is the structure of that name in the model.
type ListResourceComplianceSummariesRequest struct {
	Filters    []*ComplianceStringFilter
	NextToken  *string
	MaxResults *int64
}

// ListResourceComplianceSummariesResult is the structure of that name in the model.
type ListResourceComplianceSummariesResult struct {
	ResourceComplianceSummaryItems []*ResourceComplianceSummaryItem
	NextToken                      *string
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceType *string
	ResourceId   *string
}

// ListTagsForResourceResult is the structure of that name in the model.
type ListTagsForResourceResult struct {
	TagList []*Tag
}

// LoggingInfo is the structure of that name in the model.
type LoggingInfo struct {
	S3BucketName *string
	S3KeyPrefix  *string
	S3Region     *string
}

// MaintenanceWindowAutomationParameters is the structure of that name in the model.
type MaintenanceWindowAutomationParameters struct {
	DocumentVersion *string
	Parameters      map[string][]string
}

// MaintenanceWindowExecution is the structure of that name in the model.
type MaintenanceWindowExecution struct {
	WindowId          *string
	WindowExecutionId *string
	Status            *string
	StatusDetails     *string
	StartTime         *time.Time
	EndTime           *time.Time
}

// MaintenanceWindowExecutionTaskIdentity is the structure of that name in the model.
type MaintenanceWindowExecutionTaskIdentity struct {
	WindowExecutionId  *string
	TaskExecutionId    *string
	Status             *string
	StatusDetails      *string
	StartTime          *time.Time
	EndTime            *time.Time
	TaskArn            *string
	TaskType           *string
	AlarmConfiguration *AlarmConfiguration
	TriggeredAlarms    []*AlarmStateInformation
}

// MaintenanceWindowExecutionTaskInvocationIdentity is the structure of that name in the model.
type MaintenanceWindowExecutionTaskInvocationIdentity struct {
	WindowExecutionId *string
	TaskExecutionId   *string
	InvocationId      *string
	ExecutionId       *string
	TaskType          *string
	Parameters        *string
	Status            *string
	StatusDetails     *string
	StartTime         *time.Time
	EndTime           *time.Time
	OwnerInformation  *string
	WindowTargetId    *string
}

// MaintenanceWindowFilter is the structure of that name in the model.
type MaintenanceWindowFilter struct {
	Key    *string
	Values []string
}

// MaintenanceWindowIdentity is the structure of that name in the model.
type MaintenanceWindowIdentity struct {
	WindowId          *string
	Name              *string
	Description       *string
	Enabled           *bool
	Duration          *int64
	Cutoff            *int64
	Schedule          *string
	ScheduleTimezone  *string
	ScheduleOffset    *int64
	EndDate           *string
	StartDate         *string
	NextExecutionTime *string
}

// MaintenanceWindowIdentityForTarget is the structure of that name in the model.
type MaintenanceWindowIdentityForTarget struct {
	WindowId *string
	Name     *string
}

// MaintenanceWindowLambdaParameters is the structure of that name in the model.
type MaintenanceWindowLambdaParameters struct {
	ClientContext *string
	Qualifier     *string
	Payload       []byte
}

// MaintenanceWindowRunCommandParameters is the structure of that name in the model.
type MaintenanceWindowRunCommandParameters struct {
	Comment                *string
	CloudWatchOutputConfig *CloudWatchOutputConfig
	DocumentHash           *string
	DocumentHashType       *string
	DocumentVersion        *string
	NotificationConfig     *NotificationConfig
	OutputS3BucketName     *string
	OutputS3KeyPrefix      *string
	Parameters             map[string][]string
	ServiceRoleArn         *string
	TimeoutSeconds         *int64
}

// MaintenanceWindowStepFunctionsParameters is the structure of that name in the model.
type MaintenanceWindowStepFunctionsParameters struct {
	Input *string
	Name  *string
}

// MaintenanceWindowTarget is the structure of that name in the model.
type MaintenanceWindowTarget struct {
	WindowId         *string
	WindowTargetId   *string
	ResourceType     *string
	Targets          []*Target
	OwnerInformation *string
	Name             *string
	Description      *string
}

// MaintenanceWindowTask is the structure of that name in the model.
type MaintenanceWindowTask struct {
	WindowId           *string
	WindowTaskId       *string
	TaskArn            *string
	Type               *string
	Targets            []*Target
	TaskParameters     map[string]*MaintenanceWindowTaskParameterValueExpression
	Priority           *int64
	LoggingInfo        *LoggingInfo
	ServiceRoleArn     *string
	MaxConcurrency     *string
	MaxErrors          *string
	Name               *string
	Description        *string
	CutoffBehavior     *string
	AlarmConfiguration *AlarmConfiguration
}

// MaintenanceWindowTaskInvocationParameters is the structure of that name in the model.
type MaintenanceWindowTaskInvocationParameters struct {
	RunCommand    *MaintenanceWindowRunCommandParameters
	Automation    *MaintenanceWindowAutomationParameters
	StepFunctions *MaintenanceWindowStepFunctionsParameters
	Lambda        *MaintenanceWindowLambdaParameters
}

// MaintenanceWindowTaskParameterValueExpression is the structure of that name in the model.
type MaintenanceWindowTaskParameterValueExpression struct {
	Values []string
}

// NonCompliantSummary is the structure of that name in the model.
type NonCompliantSummary struct {
	NonCompliantCount *int64
	SeveritySummary   *SeveritySummary
}

// NotificationConfig is the structure of that name in the model.
type NotificationConfig struct {
	NotificationArn    *string
	NotificationEvents []string
	NotificationType   *string
}

// OutputSource is the structure of that name in the model.
type OutputSource struct {
	OutputSourceId   *string
	OutputSourceType *string
}

// Parameter is the structure of that name in the model.
type Parameter struct {
	Name             *string
	Type             *string
	Value            *string
	Version          *int64
	Selector         *string
	SourceResult     *string
	LastModifiedDate *time.Time
	ARN              *string
	DataType         *string
}

// ParameterHistory is the structure of that name in the model.
type ParameterHistory struct {
	Name             *string
	Type             *string
	KeyId            *string
	LastModifiedDate *time.Time
	LastModifiedUser *string
	Description      *string
	Value            *string
	AllowedPattern   *string
	Version          *int64
	Labels           []string
	Tier             *string
	Policies         []*ParameterInlinePolicy
	DataType         *string
}

// ParameterInlinePolicy is the structure of that name in the model.
type ParameterInlinePolicy struct {
	PolicyText   *string
	PolicyType   *string
	PolicyStatus *string
}

// ParameterMetadata is the structure of that name in the model.
type ParameterMetadata struct {
	Name             *string
	ARN              *string
	Type             *string
	KeyId            *string
	LastModifiedDate *time.Time
	LastModifiedUser *string
	Description      *string
	AllowedPattern   *string
	Version          *int64
	Tier             *string
	Policies         []*ParameterInlinePolicy
	DataType         *string
}

// ParameterStringFilter is the structure of that name in the model.
type ParameterStringFilter struct {
	Key    *string
	Option *string
	Values []string
}

// ParametersFilter is the structure of that name in the model.
type ParametersFilter struct {
	Key    *string
	Values []string
}

// ParentStepDetails is the structure of that name in the model.
type ParentStepDetails struct {
	StepExecutionId *string
	StepName        *string
	Action          *string
	Iteration       *int64
	IteratorValue   *string
}

// PatchComplianceData is the structure of that name in the model.
type PatchComplianceData struct {
	Title          *string
	KBId           *string
	Classification *string
	Severity       *string
	State          *string
	InstalledTime  *time.Time
	CVEIds         *string
}

// PatchOrchestratorFilter is the structure of that name in the model.
type PatchOrchestratorFilter struct {
	Key    *string
	Values []string
}

// ProgressCounters is the structure of that name in the model.
type ProgressCounters struct {
	TotalSteps     *int64
	SuccessSteps   *int64
	FailedSteps    *int64
	CancelledSteps *int64
	TimedOutSteps  *int64
}

// PutParameterRequest is the structure of that name in the model.
type PutParameterRequest struct {
	Name           *string
	Description    *string
	Value          *string
	Type           *string
	KeyId          *string
	Overwrite      *bool
	AllowedPattern *string
	Tags           []*Tag
	Tier           *string
	Policies       *string
	DataType       *string
}

// PutParameterResult is the structure of that name in the model.
type PutParameterResult struct {
	Version *int64
	Tier    *string
}

// RegisterTargetWithMaintenanceWindowRequest is the structure of that name in the model.
type RegisterTargetWithMaintenanceWindowRequest struct {
	WindowId         *string
	ResourceType     *string
	Targets          []*Target
	OwnerInformation *string
	Name             *string
	Description      *string
	ClientToken      *string
}

// RegisterTargetWithMaintenanceWindowResult is the structure of that name in the model.
type RegisterTargetWithMaintenanceWindowResult struct {
	WindowTargetId *string
}

// RegisterTaskWithMaintenanceWindowRequest is the structure of that name in the model.
type RegisterTaskWithMaintenanceWindowRequest struct {
	WindowId                 *string
	Targets                  []*Target
	TaskArn                  *string
	ServiceRoleArn           *string
	TaskType                 *string
	TaskParameters           map[string]*MaintenanceWindowTaskParameterValueExpression
	TaskInvocationParameters *MaintenanceWindowTaskInvocationParameters
	Priority                 *int64
	MaxConcurrency           *string
	MaxErrors                *string
	Name                     *string
	Description              *string
	ClientToken              *string
	CutoffBehavior           *string
}

// RegisterTaskWithMaintenanceWindowResult is the structure of that name in the model.
type RegisterTaskWithMaintenanceWindowResult struct {
	WindowTaskId *string
}

// RemoveTagsFromResourceRequest is the structure of that name in the model.
type RemoveTagsFromResourceRequest struct {
	ResourceType *string
	ResourceId   *string
	TagKeys      []string
}

// RemoveTagsFromResourceResult is the structure of that name in the model.
type RemoveTagsFromResourceResult struct {
}

// ResolvedTargets is the structure of that name in the model.
type ResolvedTargets struct {
	ParameterValues []string
	Truncated       *bool
}

// ResourceComplianceSummaryItem is the structure of that name in the model.
type ResourceComplianceSummaryItem struct {
	ComplianceType      *string
	ResourceType        *string
	ResourceId          *string
	Status              *string
	OverallSeverity     *string
	ExecutionSummary    *ComplianceExecutionSummary
	CompliantSummary    *CompliantSummary
	NonCompliantSummary *NonCompliantSummary
}

// ResumeSessionRequest is the structure of that name in the model.
type ResumeSessionRequest struct {
	SessionId *string
}

// ResumeSessionResponse is the structure of that name in the model.
type ResumeSessionResponse struct {
	SessionId  *string
	TokenValue *string
	StreamUrl  *string
}

// ReviewInformation is the structure of that name in the model.
type ReviewInformation struct {
	ReviewedTime *time.Time
	Status       *string
	Reviewer     *string
}

// Runbook is the structure of that name in the model.
type Runbook struct {
	DocumentName        *string
	DocumentVersion     *string
	Parameters          map[string][]string
	TargetParameterName *string
	Targets             []*Target
	TargetMaps          []map[string][]string
	MaxConcurrency      *string
	MaxErrors           *string
	TargetLocations     []*TargetLocation
}

// S3OutputLocation is the structure of that name in the model.
type S3OutputLocation struct {
	OutputS3Region     *string
	OutputS3BucketName *string
	OutputS3KeyPrefix  *string
}

// ScheduledWindowExecution is the structure of that name in the model.
type ScheduledWindowExecution struct {
	WindowId      *string
	Name          *string
	ExecutionTime *string
}

// SendAutomationSignalRequest is the structure of that name in the model.
type SendAutomationSignalRequest struct {
	AutomationExecutionId *string
	SignalType            *string
	Payload               map[string][]string
}

// SendAutomationSignalResult is the structure of that name in the model.
type SendAutomationSignalResult struct {
}

// SendCommandRequest is the structure of that name in the model.
type SendCommandRequest struct {
	InstanceIds            []string
	Targets                []*Target
	DocumentName           *string
	DocumentVersion        *string
	DocumentHash           *string
	TimeoutSeconds         *int64
	Comment                *string
	Parameters             map[string][]string
	OutputS3Region         *string
	MaxConcurrency         *string
	MaxErrors              *string
	CloudWatchOutputConfig *CloudWatchOutputConfig
}

// SendCommandResult is the structure of that name in the model.
type SendCommandResult struct {
	Command *Command
}

// Session is the structure of that name in the model.
type Session struct {
	SessionId          *string
	Target             *string
	Status             *string
	StartDate          *time.Time
	EndDate            *time.Time
	DocumentName       *string
	Owner              *string
	Reason             *string
	Details            *string
	OutputUrl          *SessionManagerOutputUrl
	MaxSessionDuration *string
	AccessType         *string
}

// SessionFilter is the structure of that name in the model.
type SessionFilter struct {
	Key   *string `wire:"key"`
	Value *string `wire:"value"`
}

// SessionManagerOutputUrl is the structure of that name in the model.
type SessionManagerOutputUrl struct {
	S3OutputUrl         *string
	CloudWatchOutputUrl *string
}

// SeveritySummary is the structure of that name in the model.
type SeveritySummary struct {
	CriticalCount      *int64
	HighCount          *int64
	MediumCount        *int64
	LowCount           *int64
	InformationalCount *int64
	UnspecifiedCount   *int64
}

// StartAssociationsOnceRequest is the structure of that name in the model.
type StartAssociationsOnceRequest struct {
	AssociationIds []string
}

// StartAssociationsOnceResult is the structure of that name in the model.
type StartAssociationsOnceResult struct {
}

// StartAutomationExecutionRequest is the structure of that name in the model.
type StartAutomationExecutionRequest struct {
	DocumentName        *string
	DocumentVersion     *string
	Parameters          map[string][]string
	ClientToken         *string
	TargetParameterName *string
	Targets             []*Target
	MaxConcurrency      *string
	MaxErrors           *string
	Tags                []*Tag
}

// StartAutomationExecutionResult is the structure of that name in the model.
type StartAutomationExecutionResult struct {
	AutomationExecutionId *string
}

// StartSessionRequest is the structure of that name in the model.
type StartSessionRequest struct {
	Target       *string
	DocumentName *string
	Reason       *string
	Parameters   map[string][]string
}

// StartSessionResponse is the structure of that name in the model.
type StartSessionResponse struct {
	SessionId  *string
	TokenValue *string
	StreamUrl  *string
}

// StepExecution is the structure of that name in the model.
type StepExecution struct {
	StepName             *string
	Action               *string
	TimeoutSeconds       *int64
	OnFailure            *string
	MaxAttempts          *int64
	ExecutionStartTime   *time.Time
	ExecutionEndTime     *time.Time
	StepStatus           *string
	ResponseCode         *string
	Inputs               map[string]string
	Outputs              map[string][]string
	Response             *string
	FailureMessage       *string
	WarningMessage       *string
	FailureDetails       *FailureDetails
	StepExecutionId      *string
	OverriddenParameters map[string][]string
	IsEnd                *bool
	NextStep             *string
	IsCritical           *bool
	ValidNextSteps       []string
	Targets              []*Target
	TargetLocation       *TargetLocation
	TriggeredAlarms      []*AlarmStateInformation
	ParentStepDetails    *ParentStepDetails
}

// StepExecutionFilter is the structure of that name in the model.
type StepExecutionFilter struct {
	Key    *string
	Values []string
}

// StopAutomationExecutionRequest is the structure of that name in the model.
type StopAutomationExecutionRequest struct {
	AutomationExecutionId *string
}

// StopAutomationExecutionResult is the structure of that name in the model.
type StopAutomationExecutionResult struct {
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// Target is the structure of that name in the model.
type Target struct {
	Key    *string
	Values []string
}

// TargetLocation is the structure of that name in the model.
type TargetLocation struct {
	Accounts                         []string
	Regions                          []string
	TargetLocationMaxConcurrency     *string
	TargetLocationMaxErrors          *string
	ExecutionRoleName                *string
	TargetLocationAlarmConfiguration *AlarmConfiguration
	IncludeChildOrganizationUnits    *bool
	ExcludeAccounts                  []string
	Targets                          []*Target
	TargetsMaxConcurrency            *string
	TargetsMaxErrors                 *string
}

// TerminateSessionRequest is the structure of that name in the model.
type TerminateSessionRequest struct {
	SessionId *string
}

// TerminateSessionResponse is the structure of that name in the model.
type TerminateSessionResponse struct {
	SessionId *string
}

// UnlabelParameterVersionRequest is the structure of that name in the model.
type UnlabelParameterVersionRequest struct {
	Name             *string
	ParameterVersion *int64
	Labels           []string
}

// UnlabelParameterVersionResult is the structure of that name in the model.
type UnlabelParameterVersionResult struct {
	RemovedLabels []string
	InvalidLabels []string
}

// UpdateAssociationRequest is the structure of that name in the model.
type UpdateAssociationRequest struct {
	AssociationId           *string
	Parameters              map[string][]string
	DocumentVersion         *string
	ScheduleExpression      *string
	Name                    *string
	Targets                 []*Target
	AssociationName         *string
	AssociationVersion      *string
	MaxErrors               *string
	MaxConcurrency          *string
	ComplianceSeverity      *string
	ApplyOnlyAtCronInterval *bool
}

// UpdateAssociationResult is the structure of that name in the model.
type UpdateAssociationResult struct {
	AssociationDescription *AssociationDescription
}

// UpdateDocumentDefaultVersionRequest is the structure of that name in the model.
type UpdateDocumentDefaultVersionRequest struct {
	Name            *string
	DocumentVersion *string
}

// UpdateDocumentDefaultVersionResult is the structure of that name in the model.
type UpdateDocumentDefaultVersionResult struct {
	Description *DocumentDefaultVersionDescription
}

// UpdateDocumentRequest is the structure of that name in the model.
type UpdateDocumentRequest struct {
	Content         *string
	Name            *string
	DisplayName     *string
	VersionName     *string
	DocumentVersion *string
	DocumentFormat  *string
	TargetType      *string
}

// UpdateDocumentResult is the structure of that name in the model.
type UpdateDocumentResult struct {
	DocumentDescription *DocumentDescription
}

// UpdateMaintenanceWindowRequest is the structure of that name in the model.
type UpdateMaintenanceWindowRequest struct {
	WindowId                 *string
	Name                     *string
	Description              *string
	StartDate                *string
	EndDate                  *string
	Schedule                 *string
	ScheduleTimezone         *string
	ScheduleOffset           *int64
	Duration                 *int64
	Cutoff                   *int64
	AllowUnassociatedTargets *bool
	Enabled                  *bool
	Replace                  *bool
}

// UpdateMaintenanceWindowResult is the structure of that name in the model.
type UpdateMaintenanceWindowResult struct {
	WindowId                 *string
	Name                     *string
	Description              *string
	StartDate                *string
	EndDate                  *string
	Schedule                 *string
	ScheduleTimezone         *string
	ScheduleOffset           *int64
	Duration                 *int64
	Cutoff                   *int64
	AllowUnassociatedTargets *bool
	Enabled                  *bool
}

// UpdateMaintenanceWindowTargetRequest is the structure of that name in the model.
type UpdateMaintenanceWindowTargetRequest struct {
	WindowId         *string
	WindowTargetId   *string
	Targets          []*Target
	OwnerInformation *string
	Name             *string
	Description      *string
	Replace          *bool
}

// UpdateMaintenanceWindowTargetResult is the structure of that name in the model.
type UpdateMaintenanceWindowTargetResult struct {
	WindowId         *string
	WindowTargetId   *string
	Targets          []*Target
	OwnerInformation *string
	Name             *string
	Description      *string
}

// UpdateMaintenanceWindowTaskRequest is the structure of that name in the model.
type UpdateMaintenanceWindowTaskRequest struct {
	WindowId                 *string
	WindowTaskId             *string
	Targets                  []*Target
	TaskArn                  *string
	ServiceRoleArn           *string
	TaskParameters           map[string]*MaintenanceWindowTaskParameterValueExpression
	TaskInvocationParameters *MaintenanceWindowTaskInvocationParameters
	Priority                 *int64
	MaxConcurrency           *string
	MaxErrors                *string
	Name                     *string
	Description              *string
	Replace                  *bool
	CutoffBehavior           *string
}

// UpdateMaintenanceWindowTaskResult is the structure of that name in the model.
type UpdateMaintenanceWindowTaskResult struct {
	WindowId                 *string
	WindowTaskId             *string
	Targets                  []*Target
	TaskArn                  *string
	ServiceRoleArn           *string
	TaskParameters           map[string]*MaintenanceWindowTaskParameterValueExpression
	TaskInvocationParameters *MaintenanceWindowTaskInvocationParameters
	Priority                 *int64
	MaxConcurrency           *string
	MaxErrors                *string
	LoggingInfo              *LoggingInfo
	Name                     *string
	Description              *string
	CutoffBehavior           *string
	AlarmConfiguration       *AlarmConfiguration
}

// Values of ParameterTier.
const (
	ParameterTierStandard           = "Standard"
	ParameterTierAdvanced           = "Advanced"
	ParameterTierIntelligentTiering = "Intelligent-Tiering"
)

// Values of ParameterType.
const (
	ParameterTypeString       = "String"
	ParameterTypeSecureString = "SecureString"
)

// Values of ParametersFilterKey.
const (
	ParametersFilterKeyName = "Name"
)

// Values of ResourceTypeForTagging.
const (
	ResourceTypeForTaggingParameter = "Parameter"
)

// Values of SessionState.
const (
	SessionStateActive = "Active"
)

// Values of SessionStatus.
const (
	SessionStatusConnected  = "Connected"
	SessionStatusConnecting = "Connecting"
	SessionStatusTerminated = "Terminated"
)
