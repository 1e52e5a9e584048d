// Code generated from gen/models and gen/members/events.txt; DO NOT EDIT.

// Package events holds the generated types of Amazon EventBridge; see package gen.
package events

import "time"

// AppSyncParameters is the structure of that name in the model.
type AppSyncParameters struct {
	GraphQLOperation *string
}

// AwsVpcConfiguration is the structure of that name in the model.
type AwsVpcConfiguration struct {
	Subnets        []string
	SecurityGroups []string
	AssignPublicIp *string
}

// BatchArrayProperties is the structure of that name in the model.
type BatchArrayProperties struct {
	Size *int64
}

// BatchParameters is the structure of that name in the model.
type BatchParameters struct {
	JobDefinition   *string
	JobName         *string
	ArrayProperties *BatchArrayProperties
	RetryStrategy   *BatchRetryStrategy
}

// BatchRetryStrategy is the structure of that name in the model.
type BatchRetryStrategy struct {
	Attempts *int64
}

// CapacityProviderStrategyItem is the structure of that name in the model.
type CapacityProviderStrategyItem struct {
	CapacityProvider *string `wire:"capacityProvider"`
	Weight           *int64  `wire:"weight"`
	Base             *int64  `wire:"base"`
}

// DeadLetterConfig is the structure of that name in the model.
type DeadLetterConfig struct {
	Arn *string
}

// DeleteRuleRequest is the structure of that name in the model.
type DeleteRuleRequest struct {
	Name         *string
	EventBusName *string
	Force        *bool
}

// DescribeRuleRequest is the structure of that name in the model.
type DescribeRuleRequest struct {
	Name         *string
	EventBusName *string
}

// DescribeRuleResponse is the structure of that name in the model.
type DescribeRuleResponse struct {
	Name               *string
	Arn                *string
	EventPattern       *string
	ScheduleExpression *string
	State              *string
	Description        *string
	RoleArn            *string
	ManagedBy          *string
	EventBusName       *string
	CreatedBy          *string
}

// DisableRuleRequest is the structure of that name in the model.
type DisableRuleRequest struct {
	Name         *string
	EventBusName *string
}

// EcsParameters is the structure of that name in the model.
type EcsParameters struct {
	TaskDefinitionArn        *string
	TaskCount                *int64
	LaunchType               *string
	NetworkConfiguration     *NetworkConfiguration
	PlatformVersion          *string
	Group                    *string
	CapacityProviderStrategy []*CapacityProviderStrategyItem
	EnableECSManagedTags     *bool
	EnableExecuteCommand     *bool
	PlacementConstraints     []*PlacementConstraint
	PlacementStrategy        []*PlacementStrategy
	PropagateTags            *string
	ReferenceId              *string
	Tags                     []*Tag
}

// EnableRuleRequest is the structure of that name in the model.
type EnableRuleRequest struct {
	Name         *string
	EventBusName *string
}

// EventBus is the structure of that name in the model.
type EventBus struct {
	Name             *string
	Arn              *string
	Description      *string
	Policy           *string
	CreationTime     *time.Time
	LastModifiedTime *time.Time
	ManagedBy        *string
}

// HttpParameters is the structure of that name in the model.
type HttpParameters struct {
	PathParameterValues   []string
	HeaderParameters      map[string]string
	QueryStringParameters map[string]string
}

// InputTransformer is the structure of that name in the model.
type InputTransformer struct {
	InputPathsMap map[string]string
	InputTemplate *string
}

// KinesisParameters is the structure of that name in the model.
type KinesisParameters struct {
	PartitionKeyPath *string
}

// ListEventBusesRequest is the structure of that name in the model.
type ListEventBusesRequest struct {
	NamePrefix *string
	NextToken  *string
	Limit      *int64
}

// ListEventBusesResponse is the structure of that name in the model.
type ListEventBusesResponse struct {
	EventBuses []*EventBus
	NextToken  *string
}

// ListRuleNamesByTargetRequest is the structure of that name in the model.
type ListRuleNamesByTargetRequest struct {
	TargetArn    *string
	EventBusName *string
	NextToken    *string
	Limit        *int64
}

// ListRuleNamesByTargetResponse is the structure of that name in the model.
type ListRuleNamesByTargetResponse struct {
	RuleNames []string
	NextToken *string
}

// ListRulesRequest is the structure of that name in the model.
type ListRulesRequest struct {
	NamePrefix   *string
	EventBusName *string
	NextToken    *string
	Limit        *int64
}

// ListRulesResponse is the structure of that name in the model.
type ListRulesResponse struct {
	Rules     []*Rule
	NextToken *string
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceARN *string
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags []*Tag
}

// ListTargetsByRuleRequest is the structure of that name in the model.
type ListTargetsByRuleRequest struct {
	Rule         *string
	EventBusName *string
	NextToken    *string
	Limit        *int64
}

// ListTargetsByRuleResponse is the structure of that name in the model.
type ListTargetsByRuleResponse struct {
	Targets   []*Target
	NextToken *string
}

// NetworkConfiguration is the structure of that name in the model.
type NetworkConfiguration struct {
	AwsvpcConfiguration *AwsVpcConfiguration `wire:"awsvpcConfiguration"`
}

// PlacementConstraint is the structure of that name in the model.
type PlacementConstraint struct {
	Type       *string `wire:"type"`
	Expression *string `wire:"expression"`
}

// PlacementStrategy is the structure of that name in the model.
type PlacementStrategy struct {
	Type  *string `wire:"type"`
	Field *string `wire:"field"`
}

// PutEventsRequest is the structure of that name in the model.
type PutEventsRequest struct {
	Entries []*PutEventsRequestEntry
}

// PutEventsRequestEntry is the structure of that name in the model.
type PutEventsRequestEntry struct {
	Time         *time.Time
	Source       *string
	Resources    []string
	DetailType   *string
	Detail       *string
	EventBusName *string
	TraceHeader  *string
}

// PutEventsResponse is the structure of that name in the model.
type PutEventsResponse struct {
	FailedEntryCount *int64
	Entries          []*PutEventsResultEntry
}

// PutEventsResultEntry is the structure of that name in the model.
type PutEventsResultEntry struct {
	EventId      *string
	ErrorCode    *string
	ErrorMessage *string
}

// PutRuleRequest is the structure of that name in the model.
type PutRuleRequest struct {
	Name               *string
	ScheduleExpression *string
	EventPattern       *string
	State              *string
	Description        *string
	RoleArn            *string
	Tags               []*Tag
	EventBusName       *string
}

// PutRuleResponse is the structure of that name in the model.
type PutRuleResponse struct {
	RuleArn *string
}

// PutTargetsRequest is the structure of that name in the model.
type PutTargetsRequest struct {
	Rule         *string
	EventBusName *string
	Targets      []*Target
}

// PutTargetsResponse is the structure of that name in the model.
type PutTargetsResponse struct {
	FailedEntryCount *int64
	FailedEntries    []*PutTargetsResultEntry
}

// PutTargetsResultEntry is the structure of that name in the model.
type PutTargetsResultEntry struct {
	TargetId     *string
	ErrorCode    *string
	ErrorMessage *string
}

// RedshiftDataParameters is the structure of that name in the model.
type RedshiftDataParameters struct {
	SecretManagerArn *string
	Database         *string
	DbUser           *string
	Sql              *string
	StatementName    *string
	WithEvent        *bool
	Sqls             []string
}

// RemoveTargetsRequest is the structure of that name in the model.
type RemoveTargetsRequest struct {
	Rule         *string
	EventBusName *string
	Ids          []string
	Force        *bool
}

// RemoveTargetsResponse is the structure of that name in the model.
type RemoveTargetsResponse struct {
	FailedEntryCount *int64
	FailedEntries    []*RemoveTargetsResultEntry
}

// RemoveTargetsResultEntry is the structure of that name in the model.
type RemoveTargetsResultEntry struct {
	TargetId     *string
	ErrorCode    *string
	ErrorMessage *string
}

// RetryPolicy is the structure of that name in the model.
type RetryPolicy struct {
	MaximumRetryAttempts     *int64
	MaximumEventAgeInSeconds *int64
}

// Rule is the structure of that name in the model.
type Rule struct {
	Name               *string
	Arn                *string
	EventPattern       *string
	State              *string
	Description        *string
	ScheduleExpression *string
	RoleArn            *string
	ManagedBy          *string
	EventBusName       *string
}

// RunCommandParameters is the structure of that name in the model.
type RunCommandParameters struct {
	RunCommandTargets []*RunCommandTarget
}

// RunCommandTarget is the structure of that name in the model.
type RunCommandTarget struct {
	Key    *string
	Values []string
}

// SageMakerPipelineParameter is the structure of that name in the model.
type SageMakerPipelineParameter struct {
	Name  *string
	Value *string
}

// SageMakerPipelineParameters is the structure of that name in the model.
type SageMakerPipelineParameters struct {
	PipelineParameterList []*SageMakerPipelineParameter
}

// SqsParameters is the structure of that name in the model.
type SqsParameters struct {
	MessageGroupId *string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceARN *string
	Tags        []*Tag
}

// TagResourceResponse is the structure of that name in the model.
type TagResourceResponse struct {
}

// Target is the structure of that name in the model.
type Target struct {
	Id                          *string
	Arn                         *string
	RoleArn                     *string
	Input                       *string
	InputPath                   *string
	InputTransformer            *InputTransformer
	KinesisParameters           *KinesisParameters
	RunCommandParameters        *RunCommandParameters
	EcsParameters               *EcsParameters
	BatchParameters             *BatchParameters
	SqsParameters               *SqsParameters
	HttpParameters              *HttpParameters
	RedshiftDataParameters      *RedshiftDataParameters
	SageMakerPipelineParameters *SageMakerPipelineParameters
	DeadLetterConfig            *DeadLetterConfig
	RetryPolicy                 *RetryPolicy
	AppSyncParameters           *AppSyncParameters
}

// TestEventPatternRequest is the structure of that name in the model.
type TestEventPatternRequest struct {
	EventPattern *string
	Event        *string
}

// TestEventPatternResponse is the structure of that name in the model.
type TestEventPatternResponse struct {
	Result *bool
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceARN *string
	TagKeys     []string
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}

// DeleteRuleResult is the answer to DeleteRule, which says no more than that it succeeded.
type DeleteRuleResult struct{}

// DisableRuleResult is the answer to DisableRule, which says no more than that it succeeded.
type DisableRuleResult struct{}

// EnableRuleResult is the answer to EnableRule, which says no more than that it succeeded.
type EnableRuleResult struct{}

// Values of RuleState.
const (
	RuleStateENABLED  = "ENABLED"
	RuleStateDISABLED = "DISABLED"
)
