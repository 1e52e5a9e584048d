// Code generated from gen/models and gen/members/config.txt; DO NOT EDIT.

// Package config holds the generated types of AWS Config; see package gen.
package config

import "time"

// BaseConfigurationItem is the structure of that name in the model.
type BaseConfigurationItem struct {
	Version                       *string           `wire:"version"`
	AccountId                     *string           `wire:"accountId"`
	ConfigurationItemCaptureTime  *time.Time        `wire:"configurationItemCaptureTime"`
	ConfigurationItemStatus       *string           `wire:"configurationItemStatus"`
	ConfigurationStateId          *string           `wire:"configurationStateId"`
	Arn                           *string           `wire:"arn"`
	ResourceType                  *string           `wire:"resourceType"`
	ResourceId                    *string           `wire:"resourceId"`
	ResourceName                  *string           `wire:"resourceName"`
	AwsRegion                     *string           `wire:"awsRegion"`
	AvailabilityZone              *string           `wire:"availabilityZone"`
	ResourceCreationTime          *time.Time        `wire:"resourceCreationTime"`
	Configuration                 *string           `wire:"configuration"`
	SupplementaryConfiguration    map[string]string `wire:"supplementaryConfiguration"`
	RecordingFrequency            *string           `wire:"recordingFrequency"`
	ConfigurationItemDeliveryTime *time.Time        `wire:"configurationItemDeliveryTime"`
}

// BatchGetResourceConfigRequest is the structure of that name in the model.
type BatchGetResourceConfigRequest struct {
	ResourceKeys []*ResourceKey `wire:"resourceKeys"`
}

// BatchGetResourceConfigResponse is the structure of that name in the model.
type BatchGetResourceConfigResponse struct {
	BaseConfigurationItems  []*BaseConfigurationItem `wire:"baseConfigurationItems"`
	UnprocessedResourceKeys []*ResourceKey           `wire:"unprocessedResourceKeys"`
}

// Compliance is the structure of that name in the model.
type Compliance struct {
	ComplianceType             *string
	ComplianceContributorCount *ComplianceContributorCount
}

// ComplianceByConfigRule is the structure of that name in the model.
type ComplianceByConfigRule struct {
	ConfigRuleName *string
	Compliance     *Compliance
}

// ComplianceByResource is the structure of that name in the model.
type ComplianceByResource struct {
	ResourceType *string
	ResourceId   *string
	Compliance   *Compliance
}

// ComplianceContributorCount is the structure of that name in the model.
type ComplianceContributorCount struct {
	CappedCount *int64
	CapExceeded *bool
}

// ConfigExportDeliveryInfo is the structure of that name in the model.
type ConfigExportDeliveryInfo struct {
	LastStatus         *string    `wire:"lastStatus"`
	LastErrorCode      *string    `wire:"lastErrorCode"`
	LastErrorMessage   *string    `wire:"lastErrorMessage"`
	LastAttemptTime    *time.Time `wire:"lastAttemptTime"`
	LastSuccessfulTime *time.Time `wire:"lastSuccessfulTime"`
	NextDeliveryTime   *time.Time `wire:"nextDeliveryTime"`
}

// ConfigRule is the structure of that name in the model.
type ConfigRule struct {
	ConfigRuleName            *string
	ConfigRuleArn             *string
	ConfigRuleId              *string
	Description               *string
	Scope                     *Scope
	Source                    *Source
	InputParameters           *string
	MaximumExecutionFrequency *string
	ConfigRuleState           *string
	CreatedBy                 *string
	EvaluationModes           []*EvaluationModeConfiguration
	RuleEvaluationVisibility  *string
}

// ConfigRuleEvaluationStatus is the structure of that name in the model.
type ConfigRuleEvaluationStatus struct {
	ConfigRuleName                   *string
	ConfigRuleArn                    *string
	ConfigRuleId                     *string
	LastSuccessfulInvocationTime     *time.Time
	LastFailedInvocationTime         *time.Time
	LastSuccessfulEvaluationTime     *time.Time
	LastFailedEvaluationTime         *time.Time
	FirstActivatedTime               *time.Time
	LastDeactivatedTime              *time.Time
	LastErrorCode                    *string
	LastErrorMessage                 *string
	FirstEvaluationStarted           *bool
	LastDebugLogDeliveryStatus       *string
	LastDebugLogDeliveryStatusReason *string
	LastDebugLogDeliveryTime         *time.Time
}

// ConfigSnapshotDeliveryProperties is the structure of that name in the model.
type ConfigSnapshotDeliveryProperties struct {
	DeliveryFrequency *string `wire:"deliveryFrequency"`
}

// ConfigStreamDeliveryInfo is the structure of that name in the model.
type ConfigStreamDeliveryInfo struct {
	LastStatus           *string    `wire:"lastStatus"`
	LastErrorCode        *string    `wire:"lastErrorCode"`
	LastErrorMessage     *string    `wire:"lastErrorMessage"`
	LastStatusChangeTime *time.Time `wire:"lastStatusChangeTime"`
}

// ConfigurationItem is the structure of that name in the model.
type ConfigurationItem struct {
	Version                       *string           `wire:"version"`
	AccountId                     *string           `wire:"accountId"`
	ConfigurationItemCaptureTime  *time.Time        `wire:"configurationItemCaptureTime"`
	ConfigurationItemStatus       *string           `wire:"configurationItemStatus"`
	ConfigurationStateId          *string           `wire:"configurationStateId"`
	ConfigurationItemMD5Hash      *string           `wire:"configurationItemMD5Hash"`
	Arn                           *string           `wire:"arn"`
	ResourceType                  *string           `wire:"resourceType"`
	ResourceId                    *string           `wire:"resourceId"`
	ResourceName                  *string           `wire:"resourceName"`
	AwsRegion                     *string           `wire:"awsRegion"`
	AvailabilityZone              *string           `wire:"availabilityZone"`
	ResourceCreationTime          *time.Time        `wire:"resourceCreationTime"`
	Tags                          map[string]string `wire:"tags"`
	RelatedEvents                 []string          `wire:"relatedEvents"`
	Relationships                 []*Relationship   `wire:"relationships"`
	Configuration                 *string           `wire:"configuration"`
	SupplementaryConfiguration    map[string]string `wire:"supplementaryConfiguration"`
	RecordingFrequency            *string           `wire:"recordingFrequency"`
	ConfigurationItemDeliveryTime *time.Time        `wire:"configurationItemDeliveryTime"`
}

// ConfigurationRecorder is the structure of that name in the model.
type ConfigurationRecorder struct {
	Arn                *string             `wire:"arn"`
	Name               *string             `wire:"name"`
	RoleARN            *string             `wire:"roleARN"`
	RecordingGroup     *RecordingGroup     `wire:"recordingGroup"`
	RecordingMode      *RecordingMode      `wire:"recordingMode"`
	RecordingScope     *string             `wire:"recordingScope"`
	ServicePrincipal   *string             `wire:"servicePrincipal"`
	ConnectorArn       *string             `wire:"connectorArn"`
	ScopeConfiguration *ScopeConfiguration `wire:"scopeConfiguration"`
}

// ConfigurationRecorderStatus is the structure of that name in the model.
type ConfigurationRecorderStatus struct {
	Arn                  *string    `wire:"arn"`
	Name                 *string    `wire:"name"`
	LastStartTime        *time.Time `wire:"lastStartTime"`
	LastStopTime         *time.Time `wire:"lastStopTime"`
	Recording            *bool      `wire:"recording"`
	LastStatus           *string    `wire:"lastStatus"`
	LastErrorCode        *string    `wire:"lastErrorCode"`
	LastErrorMessage     *string    `wire:"lastErrorMessage"`
	LastStatusChangeTime *time.Time `wire:"lastStatusChangeTime"`
	ServicePrincipal     *string    `wire:"servicePrincipal"`
}

// CustomPolicyDetails is the structure of that name in the model.
type CustomPolicyDetails struct {
	PolicyRuntime          *string
	PolicyText             *string
	EnableDebugLogDelivery *bool
}

// DeleteConfigRuleRequest is the structure of that name in the model.
type DeleteConfigRuleRequest struct {
	ConfigRuleName *string
}

// DeleteConfigurationRecorderRequest is the structure of that name in the model.
type DeleteConfigurationRecorderRequest struct {
	ConfigurationRecorderName *string
}

// DeleteDeliveryChannelRequest is the structure of that name in the model.
type DeleteDeliveryChannelRequest struct {
	DeliveryChannelName *string
}

// DeleteRemediationConfigurationRequest is the structure of that name in the model.
type DeleteRemediationConfigurationRequest struct {
	ConfigRuleName *string
	ResourceType   *string
}

// DeleteRemediationConfigurationResponse is the structure of that name in the model.
type DeleteRemediationConfigurationResponse struct {
}

// DeliveryChannel is the structure of that name in the model.
type DeliveryChannel struct {
	Name                             *string                           `wire:"name"`
	S3BucketName                     *string                           `wire:"s3BucketName"`
	S3KeyPrefix                      *string                           `wire:"s3KeyPrefix"`
	S3KmsKeyArn                      *string                           `wire:"s3KmsKeyArn"`
	SnsTopicARN                      *string                           `wire:"snsTopicARN"`
	ConfigSnapshotDeliveryProperties *ConfigSnapshotDeliveryProperties `wire:"configSnapshotDeliveryProperties"`
}

// DeliveryChannelStatus is the structure of that name in the model.
type DeliveryChannelStatus struct {
	Name                       *string                   `wire:"name"`
	ConfigSnapshotDeliveryInfo *ConfigExportDeliveryInfo `wire:"configSnapshotDeliveryInfo"`
	ConfigHistoryDeliveryInfo  *ConfigExportDeliveryInfo `wire:"configHistoryDeliveryInfo"`
	ConfigStreamDeliveryInfo   *ConfigStreamDeliveryInfo `wire:"configStreamDeliveryInfo"`
}

// DescribeComplianceByConfigRuleRequest is the structure of that name in the model.
type DescribeComplianceByConfigRuleRequest struct {
	ConfigRuleNames []string
	ComplianceTypes []string
	NextToken       *string
}

// DescribeComplianceByConfigRuleResponse is the structure of that name in the model.
type DescribeComplianceByConfigRuleResponse struct {
	ComplianceByConfigRules []*ComplianceByConfigRule
	NextToken               *string
}

// DescribeComplianceByResourceRequest is the structure of that name in the model.
type DescribeComplianceByResourceRequest struct {
	ResourceType    *string
	ResourceId      *string
	ComplianceTypes []string
	Limit           *int64
	NextToken       *string
}

// DescribeComplianceByResourceResponse is the structure of that name in the model.
type DescribeComplianceByResourceResponse struct {
	ComplianceByResources []*ComplianceByResource
	NextToken             *string
}

// DescribeConfigRuleEvaluationStatusRequest is the structure of that name in the model.
type DescribeConfigRuleEvaluationStatusRequest struct {
	ConfigRuleNames []string
	NextToken       *string
	Limit           *int64
}

// DescribeConfigRuleEvaluationStatusResponse is the structure of that name in the model.
type DescribeConfigRuleEvaluationStatusResponse struct {
	ConfigRulesEvaluationStatus []*ConfigRuleEvaluationStatus
	NextToken                   *string
}

// DescribeConfigRulesRequest is the structure of that name in the model.
type DescribeConfigRulesRequest struct {
	ConfigRuleNames []string
	NextToken       *string
}

// DescribeConfigRulesResponse is the structure of that name in the model.
type DescribeConfigRulesResponse struct {
	ConfigRules []*ConfigRule
	NextToken   *string
}

// DescribeConfigurationRecorderStatusRequest is the structure of that name in the model.
type DescribeConfigurationRecorderStatusRequest struct {
	ConfigurationRecorderNames []string
	Arn                        *string
}

// DescribeConfigurationRecorderStatusResponse is the structure of that name in the model.
type DescribeConfigurationRecorderStatusResponse struct {
	ConfigurationRecordersStatus []*ConfigurationRecorderStatus
}

// DescribeConfigurationRecordersRequest is the structure of that name in the model.
type DescribeConfigurationRecordersRequest struct {
	ConfigurationRecorderNames []string
	Arn                        *string
}

// DescribeConfigurationRecordersResponse is the structure of that name in the model.
type DescribeConfigurationRecordersResponse struct {
	ConfigurationRecorders []*ConfigurationRecorder
}

// DescribeDeliveryChannelStatusRequest is the structure of that name in the model.
type DescribeDeliveryChannelStatusRequest struct {
	DeliveryChannelNames []string
}

// DescribeDeliveryChannelStatusResponse is the structure of that name in the model.
type DescribeDeliveryChannelStatusResponse struct {
	DeliveryChannelsStatus []*DeliveryChannelStatus
}

// DescribeDeliveryChannelsRequest is the structure of that name in the model.
type DescribeDeliveryChannelsRequest struct {
	DeliveryChannelNames []string
}

// DescribeDeliveryChannelsResponse is the structure of that name in the model.
type DescribeDeliveryChannelsResponse struct {
	DeliveryChannels []*DeliveryChannel
}

// DescribeRemediationConfigurationsRequest is the structure of that name in the model.
type DescribeRemediationConfigurationsRequest struct {
	ConfigRuleNames []string
}

// DescribeRemediationConfigurationsResponse is the structure of that name in the model.
type DescribeRemediationConfigurationsResponse struct {
	RemediationConfigurations []*RemediationConfiguration
}

// DescribeRemediationExecutionStatusRequest is the structure of that name in the model.
type DescribeRemediationExecutionStatusRequest struct {
	ConfigRuleName *string
	ResourceKeys   []*ResourceKey
	Limit          *int64
	NextToken      *string
}

// DescribeRemediationExecutionStatusResponse is the structure of that name in the model.
type DescribeRemediationExecutionStatusResponse struct {
	RemediationExecutionStatuses []*RemediationExecutionStatus
	NextToken                    *string
}

// EvaluationModeConfiguration is the structure of that name in the model.
type EvaluationModeConfiguration struct {
	Mode *string
}

// EvaluationResult is the structure of that name in the model.
type EvaluationResult struct {
	EvaluationResultIdentifier *EvaluationResultIdentifier
	ComplianceType             *string
	ResultRecordedTime         *time.Time
	ConfigRuleInvokedTime      *time.Time
	Annotation                 *string
	ResultToken                *string
}

// EvaluationResultIdentifier is the structure of that name in the model.
type EvaluationResultIdentifier struct {
	EvaluationResultQualifier *EvaluationResultQualifier
	OrderingTimestamp         *time.Time
	ResourceEvaluationId      *string
}

// EvaluationResultQualifier is the structure of that name in the model.
type EvaluationResultQualifier struct {
	ConfigRuleName *string
	ResourceType   *string
	ResourceId     *string
	EvaluationMode *string
}

// ExclusionByResourceTypes is the structure of that name in the model.
type ExclusionByResourceTypes struct {
	ResourceTypes []string `wire:"resourceTypes"`
}

// ExecutionControls is the structure of that name in the model.
type ExecutionControls struct {
	SsmControls *SsmControls
}

// FailedRemediationBatch is the structure of that name in the model.
type FailedRemediationBatch struct {
	FailureMessage *string
	FailedItems    []*RemediationConfiguration
}

// GetComplianceDetailsByConfigRuleRequest is the structure of that name in the model.
type GetComplianceDetailsByConfigRuleRequest struct {
	ConfigRuleName  *string
	ComplianceTypes []string
	Limit           *int64
	NextToken       *string
}

// GetComplianceDetailsByConfigRuleResponse is the structure of that name in the model.
type GetComplianceDetailsByConfigRuleResponse struct {
	EvaluationResults []*EvaluationResult
	NextToken         *string
}

// GetComplianceDetailsByResourceRequest is the structure of that name in the model.
type GetComplianceDetailsByResourceRequest struct {
	ResourceType    *string
	ResourceId      *string
	ComplianceTypes []string
	NextToken       *string
}

// GetComplianceDetailsByResourceResponse is the structure of that name in the model.
type GetComplianceDetailsByResourceResponse struct {
	EvaluationResults []*EvaluationResult
	NextToken         *string
}

// GetDiscoveredResourceCountsRequest is the structure of that name in the model.
type GetDiscoveredResourceCountsRequest struct {
	ResourceTypes []string `wire:"resourceTypes"`
	Limit         *int64   `wire:"limit"`
	NextToken     *string  `wire:"nextToken"`
}

// GetDiscoveredResourceCountsResponse is the structure of that name in the model.
type GetDiscoveredResourceCountsResponse struct {
	TotalDiscoveredResources *int64           `wire:"totalDiscoveredResources"`
	ResourceCounts           []*ResourceCount `wire:"resourceCounts"`
	NextToken                *string          `wire:"nextToken"`
}

// GetResourceConfigHistoryRequest is the structure of that name in the model.
type GetResourceConfigHistoryRequest struct {
	ResourceType       *string    `wire:"resourceType"`
	ResourceId         *string    `wire:"resourceId"`
	LaterTime          *time.Time `wire:"laterTime"`
	EarlierTime        *time.Time `wire:"earlierTime"`
	ChronologicalOrder *string    `wire:"chronologicalOrder"`
	Limit              *int64     `wire:"limit"`
	NextToken          *string    `wire:"nextToken"`
}

// GetResourceConfigHistoryResponse is the structure of that name in the model.
type GetResourceConfigHistoryResponse struct {
	ConfigurationItems []*ConfigurationItem `wire:"configurationItems"`
	NextToken          *string              `wire:"nextToken"`
}

// ListDiscoveredResourcesRequest is the structure of that name in the model.
type ListDiscoveredResourcesRequest struct {
	ResourceType            *string  `wire:"resourceType"`
	ResourceIds             []string `wire:"resourceIds"`
	ResourceName            *string  `wire:"resourceName"`
	Limit                   *int64   `wire:"limit"`
	IncludeDeletedResources *bool    `wire:"includeDeletedResources"`
	NextToken               *string  `wire:"nextToken"`
}

// ListDiscoveredResourcesResponse is the structure of that name in the model.
type ListDiscoveredResourcesResponse struct {
	ResourceIdentifiers []*ResourceIdentifier `wire:"resourceIdentifiers"`
	NextToken           *string               `wire:"nextToken"`
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceArn *string
	Limit       *int64
	NextToken   *string
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags      []*Tag
	NextToken *string
}

// PutConfigRuleRequest is the structure of that name in the model.
type PutConfigRuleRequest struct {
	ConfigRule *ConfigRule
	Tags       []*Tag
}

// PutConfigurationRecorderRequest is the structure of that name in the model.
type PutConfigurationRecorderRequest struct {
	ConfigurationRecorder *ConfigurationRecorder
	Tags                  []*Tag
}

// PutDeliveryChannelRequest is the structure of that name in the model.
type PutDeliveryChannelRequest struct {
	DeliveryChannel *DeliveryChannel
}

// PutRemediationConfigurationsRequest is the structure of that name in the model.
type PutRemediationConfigurationsRequest struct {
	RemediationConfigurations []*RemediationConfiguration
}

// PutRemediationConfigurationsResponse is the structure of that name in the model.
type PutRemediationConfigurationsResponse struct {
	FailedBatches []*FailedRemediationBatch
}

// RecordingGroup is the structure of that name in the model.
type RecordingGroup struct {
	AllSupported               *bool                     `wire:"allSupported"`
	IncludeGlobalResourceTypes *bool                     `wire:"includeGlobalResourceTypes"`
	ResourceTypes              []string                  `wire:"resourceTypes"`
	ExclusionByResourceTypes   *ExclusionByResourceTypes `wire:"exclusionByResourceTypes"`
	RecordingStrategy          *RecordingStrategy        `wire:"recordingStrategy"`
}

// RecordingMode is the structure of that name in the model.
type RecordingMode struct {
	RecordingFrequency     *string                  `wire:"recordingFrequency"`
	RecordingModeOverrides []*RecordingModeOverride `wire:"recordingModeOverrides"`
}

// RecordingModeOverride is the structure of that name in the model.
type RecordingModeOverride struct {
	Description        *string  `wire:"description"`
	ResourceTypes      []string `wire:"resourceTypes"`
	RecordingFrequency *string  `wire:"recordingFrequency"`
}

// RecordingStrategy is the structure of that name in the model.
type RecordingStrategy struct {
	UseOnly *string `wire:"useOnly"`
}

// Relationship is the structure of that name in the model.
type Relationship struct {
	ResourceType     *string `wire:"resourceType"`
	ResourceId       *string `wire:"resourceId"`
	ResourceName     *string `wire:"resourceName"`
	RelationshipName *string `wire:"relationshipName"`
}

// RemediationConfiguration is the structure of that name in the model.
type RemediationConfiguration struct {
	ConfigRuleName           *string
	TargetType               *string
	TargetId                 *string
	TargetVersion            *string
	Parameters               map[string]*RemediationParameterValue
	ResourceType             *string
	Automatic                *bool
	ExecutionControls        *ExecutionControls
	MaximumAutomaticAttempts *int64
	RetryAttemptSeconds      *int64
	Arn                      *string
	CreatedByService         *string
}

// RemediationExecutionStatus is the structure of that name in the model.
type RemediationExecutionStatus struct {
	ResourceKey     *ResourceKey
	State           *string
	StepDetails     []*RemediationExecutionStep
	InvocationTime  *time.Time
	LastUpdatedTime *time.Time
}

// RemediationExecutionStep is the structure of that name in the model.
type RemediationExecutionStep struct {
	Name         *string
	State        *string
	ErrorMessage *string
	StartTime    *time.Time
	StopTime     *time.Time
}

// RemediationParameterValue is the structure of that name in the model.
type RemediationParameterValue struct {
	ResourceValue *ResourceValue
	StaticValue   *StaticValue
}

// ResourceCount is the structure of that name in the model.
type ResourceCount struct {
	ResourceType *string `wire:"resourceType"`
	Count        *int64  `wire:"count"`
}

// ResourceIdentifier is the structure of that name in the model.
type ResourceIdentifier struct {
	ResourceType         *string    `wire:"resourceType"`
	ResourceId           *string    `wire:"resourceId"`
	ResourceName         *string    `wire:"resourceName"`
	ResourceDeletionTime *time.Time `wire:"resourceDeletionTime"`
}

// ResourceKey is the structure of that name in the model.
type ResourceKey struct {
	ResourceType *string `wire:"resourceType"`
	ResourceId   *string `wire:"resourceId"`
}

// ResourceValue is the structure of that name in the model.
type ResourceValue struct {
	Value *string
}

// Scope is the structure of that name in the model.
type Scope struct {
	ComplianceResourceTypes []string
	TagKey                  *string
	TagValue                *string
	ComplianceResourceId    *string
	ServicePrincipals       []string
}

// ScopeConfiguration is the structure of that name in the model.
type ScopeConfiguration struct {
	ScopeType       *string  `wire:"scopeType"`
	ScopeValues     []string `wire:"scopeValues"`
	AllRegions      *bool    `wire:"allRegions"`
	IncludedRegions []string `wire:"includedRegions"`
}

// Source is the structure of that name in the model.
type Source struct {
	Owner               *string
	SourceIdentifier    *string
	SourceDetails       []*SourceDetail
	CustomPolicyDetails *CustomPolicyDetails
}

// SourceDetail is the structure of that name in the model.
type SourceDetail struct {
	EventSource               *string
	MessageType               *string
	MaximumExecutionFrequency *string
}

// SsmControls is the structure of that name in the model.
type SsmControls struct {
	ConcurrentExecutionRatePercentage *int64
	ErrorPercentage                   *int64
}

// StartConfigRulesEvaluationRequest is the structure of that name in the model.
type StartConfigRulesEvaluationRequest struct {
	ConfigRuleNames []string
}

// StartConfigRulesEvaluationResponse is the structure of that name in the model.
type StartConfigRulesEvaluationResponse struct {
}

// StartConfigurationRecorderRequest is the structure of that name in the model.
type StartConfigurationRecorderRequest struct {
	ConfigurationRecorderName *string
}

// StartRemediationExecutionRequest is the structure of that name in the model.
type StartRemediationExecutionRequest struct {
	ConfigRuleName *string
	ResourceKeys   []*ResourceKey
}

// StartRemediationExecutionResponse is the structure of that name in the model.
type StartRemediationExecutionResponse struct {
	FailureMessage *string
	FailedItems    []*ResourceKey
}

// StaticValue is the structure of that name in the model.
type StaticValue struct {
	Values []string
}

// StopConfigurationRecorderRequest is the structure of that name in the model.
type StopConfigurationRecorderRequest struct {
	ConfigurationRecorderName *string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceArn *string
	Tags        []*Tag
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceArn *string
	TagKeys     []string
}

// DeleteConfigRuleResult is the answer to DeleteConfigRule, which says no more than that it succeeded.
type DeleteConfigRuleResult struct{}

// DeleteConfigurationRecorderResult is the answer to DeleteConfigurationRecorder, which says no more than that it succeeded.
type DeleteConfigurationRecorderResult struct{}

// DeleteDeliveryChannelResult is the answer to DeleteDeliveryChannel, which says no more than that it succeeded.
type DeleteDeliveryChannelResult struct{}

// PutConfigRuleResult is the answer to PutConfigRule, which says no more than that it succeeded.
type PutConfigRuleResult struct{}

// PutConfigurationRecorderResult is the answer to PutConfigurationRecorder, which says no more than that it succeeded.
type PutConfigurationRecorderResult struct{}

// PutDeliveryChannelResult is the answer to PutDeliveryChannel, which says no more than that it succeeded.
type PutDeliveryChannelResult struct{}

// StartConfigurationRecorderResult is the answer to StartConfigurationRecorder, which says no more than that it succeeded.
type StartConfigurationRecorderResult struct{}

// StopConfigurationRecorderResult is the answer to StopConfigurationRecorder, which says no more than that it succeeded.
type StopConfigurationRecorderResult struct{}

// TagResourceResult is the answer to TagResource, which says no more than that it succeeded.
type TagResourceResult struct{}

// UntagResourceResult is the answer to UntagResource, which says no more than that it succeeded.
type UntagResourceResult struct{}
