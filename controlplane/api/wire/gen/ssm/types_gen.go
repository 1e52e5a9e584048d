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

// CancelCommandRequest is the structure of that name in the model.
type CancelCommandRequest struct {
	CommandId   *string
	InstanceIds []string
}

// CancelCommandResult is the structure of that name in the model.
type CancelCommandResult struct {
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

// RemoveTagsFromResourceRequest is the structure of that name in the model.
type RemoveTagsFromResourceRequest struct {
	ResourceType *string
	ResourceId   *string
	TagKeys      []string
}

// RemoveTagsFromResourceResult is the structure of that name in the model.
type RemoveTagsFromResourceResult struct {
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

// S3OutputLocation is the structure of that name in the model.
type S3OutputLocation struct {
	OutputS3Region     *string
	OutputS3BucketName *string
	OutputS3KeyPrefix  *string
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
