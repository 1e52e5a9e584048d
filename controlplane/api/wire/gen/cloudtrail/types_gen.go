// Code generated from gen/models and gen/members/cloudtrail.txt; DO NOT EDIT.

// Package cloudtrail holds the generated types of AWS CloudTrail; see package gen.
package cloudtrail

import "time"

// AddTagsRequest is the structure of that name in the model.
type AddTagsRequest struct {
	ResourceId *string
	TagsList   []*Tag
}

// AddTagsResponse is the structure of that name in the model.
type AddTagsResponse struct {
}

// AdvancedEventSelector is the structure of that name in the model.
type AdvancedEventSelector struct {
	Name           *string
	FieldSelectors []*AdvancedFieldSelector
}

// AdvancedFieldSelector is the structure of that name in the model.
type AdvancedFieldSelector struct {
	Field         *string
	Equals        []string
	StartsWith    []string
	EndsWith      []string
	NotEquals     []string
	NotStartsWith []string
	NotEndsWith   []string
}

// CreateTrailRequest is the structure of that name in the model.
type CreateTrailRequest struct {
	Name                       *string
	S3BucketName               *string
	S3KeyPrefix                *string
	SnsTopicName               *string
	IncludeGlobalServiceEvents *bool
	IsMultiRegionTrail         *bool
	EnableLogFileValidation    *bool
	CloudWatchLogsLogGroupArn  *string
	CloudWatchLogsRoleArn      *string
	KmsKeyId                   *string
	IsOrganizationTrail        *bool
	TagsList                   []*Tag
}

// CreateTrailResponse is the structure of that name in the model.
type CreateTrailResponse struct {
	Name                       *string
	S3BucketName               *string
	S3KeyPrefix                *string
	SnsTopicName               *string
	SnsTopicARN                *string
	IncludeGlobalServiceEvents *bool
	IsMultiRegionTrail         *bool
	TrailARN                   *string
	LogFileValidationEnabled   *bool
	CloudWatchLogsLogGroupArn  *string
	CloudWatchLogsRoleArn      *string
	KmsKeyId                   *string
	IsOrganizationTrail        *bool
	RecursiveLogging           *bool
}

// DataResource is the structure of that name in the model.
type DataResource struct {
	Type   *string
	Values []string
}

// DeleteTrailRequest is the structure of that name in the model.
type DeleteTrailRequest struct {
	Name *string
}

// DeleteTrailResponse is the structure of that name in the model.
type DeleteTrailResponse struct {
}

// DescribeTrailsRequest is the structure of that name in the model.
type DescribeTrailsRequest struct {
	TrailNameList       []string `wire:"trailNameList"`
	IncludeShadowTrails *bool    `wire:"includeShadowTrails"`
}

// DescribeTrailsResponse is the structure of that name in the model.
type DescribeTrailsResponse struct {
	TrailList []*Trail `wire:"trailList"`
}

// Event is the structure of that name in the model.
type Event struct {
	EventId         *string
	EventName       *string
	ReadOnly        *string
	AccessKeyId     *string
	EventTime       *time.Time
	EventSource     *string
	Username        *string
	Resources       []*Resource
	CloudTrailEvent *string
}

// EventSelector is the structure of that name in the model.
type EventSelector struct {
	ReadWriteType                 *string
	IncludeManagementEvents       *bool
	DataResources                 []*DataResource
	ExcludeManagementEventSources []string
}

// GetEventSelectorsRequest is the structure of that name in the model.
type GetEventSelectorsRequest struct {
	TrailName *string
}

// GetEventSelectorsResponse is the structure of that name in the model.
type GetEventSelectorsResponse struct {
	TrailARN               *string
	EventSelectors         []*EventSelector
	AdvancedEventSelectors []*AdvancedEventSelector
}

// GetTrailRequest is the structure of that name in the model.
type GetTrailRequest struct {
	Name *string
}

// GetTrailResponse is the structure of that name in the model.
type GetTrailResponse struct {
	Trail *Trail
}

// GetTrailStatusRequest is the structure of that name in the model.
type GetTrailStatusRequest struct {
	Name *string
}

// GetTrailStatusResponse is the structure of that name in the model.
type GetTrailStatusResponse struct {
	IsLogging                          *bool
	LatestDeliveryError                *string
	LatestNotificationError            *string
	LatestDeliveryTime                 *time.Time
	LatestNotificationTime             *time.Time
	StartLoggingTime                   *time.Time
	StopLoggingTime                    *time.Time
	LatestCloudWatchLogsDeliveryError  *string
	LatestCloudWatchLogsDeliveryTime   *time.Time
	LatestDigestDeliveryTime           *time.Time
	LatestDigestDeliveryError          *string
	LatestDeliveryAttemptTime          *string
	LatestNotificationAttemptTime      *string
	LatestNotificationAttemptSucceeded *string
	LatestDeliveryAttemptSucceeded     *string
	TimeLoggingStarted                 *string
	TimeLoggingStopped                 *string
}

// ListTagsRequest is the structure of that name in the model.
type ListTagsRequest struct {
	ResourceIdList []string
	NextToken      *string
}

// ListTagsResponse is the structure of that name in the model.
type ListTagsResponse struct {
	ResourceTagList []*ResourceTag
	NextToken       *string
}

// ListTrailsRequest is the structure of that name in the model.
type ListTrailsRequest struct {
	NextToken *string
}

// ListTrailsResponse is the structure of that name in the model.
type ListTrailsResponse struct {
	Trails    []*TrailInfo
	NextToken *string
}

// LookupAttribute is the structure of that name in the model.
type LookupAttribute struct {
	AttributeKey   *string
	AttributeValue *string
}

// LookupEventsRequest is the structure of that name in the model.
type LookupEventsRequest struct {
	LookupAttributes []*LookupAttribute
	StartTime        *time.Time
	EndTime          *time.Time
	EventCategory    *string
	MaxResults       *int64
	NextToken        *string
}

// LookupEventsResponse is the structure of that name in the model.
type LookupEventsResponse struct {
	Events    []*Event
	NextToken *string
}

// PutEventSelectorsRequest is the structure of that name in the model.
type PutEventSelectorsRequest struct {
	TrailName              *string
	EventSelectors         []*EventSelector
	AdvancedEventSelectors []*AdvancedEventSelector
}

// PutEventSelectorsResponse is the structure of that name in the model.
type PutEventSelectorsResponse struct {
	TrailARN               *string
	EventSelectors         []*EventSelector
	AdvancedEventSelectors []*AdvancedEventSelector
}

// RemoveTagsRequest is the structure of that name in the model.
type RemoveTagsRequest struct {
	ResourceId *string
	TagsList   []*Tag
}

// RemoveTagsResponse is the structure of that name in the model.
type RemoveTagsResponse struct {
}

// Resource is the structure of that name in the model.
type Resource struct {
	ResourceType *string
	ResourceName *string
}

// ResourceTag is the structure of that name in the model.
type ResourceTag struct {
	ResourceId *string
	TagsList   []*Tag
}

// StartLoggingRequest is the structure of that name in the model.
type StartLoggingRequest struct {
	Name *string
}

// StartLoggingResponse is the structure of that name in the model.
type StartLoggingResponse struct {
}

// StopLoggingRequest is the structure of that name in the model.
type StopLoggingRequest struct {
	Name *string
}

// StopLoggingResponse is the structure of that name in the model.
type StopLoggingResponse struct {
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// Trail is the structure of that name in the model.
type Trail struct {
	Name                       *string
	S3BucketName               *string
	S3KeyPrefix                *string
	SnsTopicName               *string
	SnsTopicARN                *string
	IncludeGlobalServiceEvents *bool
	IsMultiRegionTrail         *bool
	HomeRegion                 *string
	TrailARN                   *string
	LogFileValidationEnabled   *bool
	CloudWatchLogsLogGroupArn  *string
	CloudWatchLogsRoleArn      *string
	KmsKeyId                   *string
	HasCustomEventSelectors    *bool
	HasInsightSelectors        *bool
	IsOrganizationTrail        *bool
	RecursiveLogging           *bool
}

// TrailInfo is the structure of that name in the model.
type TrailInfo struct {
	TrailARN   *string
	Name       *string
	HomeRegion *string
}

// UpdateTrailRequest is the structure of that name in the model.
type UpdateTrailRequest struct {
	Name                       *string
	S3BucketName               *string
	S3KeyPrefix                *string
	SnsTopicName               *string
	IncludeGlobalServiceEvents *bool
	IsMultiRegionTrail         *bool
	EnableLogFileValidation    *bool
	CloudWatchLogsLogGroupArn  *string
	CloudWatchLogsRoleArn      *string
	KmsKeyId                   *string
	IsOrganizationTrail        *bool
}

// UpdateTrailResponse is the structure of that name in the model.
type UpdateTrailResponse struct {
	Name                       *string
	S3BucketName               *string
	S3KeyPrefix                *string
	SnsTopicName               *string
	SnsTopicARN                *string
	IncludeGlobalServiceEvents *bool
	IsMultiRegionTrail         *bool
	TrailARN                   *string
	LogFileValidationEnabled   *bool
	CloudWatchLogsLogGroupArn  *string
	CloudWatchLogsRoleArn      *string
	KmsKeyId                   *string
	IsOrganizationTrail        *bool
	RecursiveLogging           *bool
}

// Values of ReadWriteType.
const (
	ReadWriteTypeAll = "All"
)
