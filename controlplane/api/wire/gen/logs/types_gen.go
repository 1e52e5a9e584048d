// Code generated from gen/models and gen/members/logs.txt; DO NOT EDIT.

// Package logs holds the generated types of Amazon CloudWatch Logs; see package gen.
package logs

// AssociateKmsKeyRequest is the structure of that name in the model.
type AssociateKmsKeyRequest struct {
	LogGroupName       *string `wire:"logGroupName"`
	KmsKeyId           *string `wire:"kmsKeyId"`
	ResourceIdentifier *string `wire:"resourceIdentifier"`
}

// CreateLogGroupRequest is the structure of that name in the model.
type CreateLogGroupRequest struct {
	LogGroupName              *string           `wire:"logGroupName"`
	KmsKeyId                  *string           `wire:"kmsKeyId"`
	Tags                      map[string]string `wire:"tags"`
	LogGroupClass             *string           `wire:"logGroupClass"`
	DeletionProtectionEnabled *bool             `wire:"deletionProtectionEnabled"`
}

// CreateLogStreamRequest is the structure of that name in the model.
type CreateLogStreamRequest struct {
	LogGroupName  *string `wire:"logGroupName"`
	LogStreamName *string `wire:"logStreamName"`
}

// DeleteLogGroupRequest is the structure of that name in the model.
type DeleteLogGroupRequest struct {
	LogGroupName *string `wire:"logGroupName"`
}

// DeleteLogStreamRequest is the structure of that name in the model.
type DeleteLogStreamRequest struct {
	LogGroupName  *string `wire:"logGroupName"`
	LogStreamName *string `wire:"logStreamName"`
}

// DeleteMetricFilterRequest is the structure of that name in the model.
type DeleteMetricFilterRequest struct {
	LogGroupName *string `wire:"logGroupName"`
	FilterName   *string `wire:"filterName"`
}

// DeleteQueryDefinitionRequest is the structure of that name in the model.
type DeleteQueryDefinitionRequest struct {
	QueryDefinitionId *string `wire:"queryDefinitionId"`
}

// DeleteQueryDefinitionResponse is the structure of that name in the model.
type DeleteQueryDefinitionResponse struct {
	Success *bool `wire:"success"`
}

// DeleteRetentionPolicyRequest is the structure of that name in the model.
type DeleteRetentionPolicyRequest struct {
	LogGroupName *string `wire:"logGroupName"`
}

// DeleteSubscriptionFilterRequest is the structure of that name in the model.
type DeleteSubscriptionFilterRequest struct {
	LogGroupName *string `wire:"logGroupName"`
	FilterName   *string `wire:"filterName"`
}

// DescribeLogGroupsRequest is the structure of that name in the model.
type DescribeLogGroupsRequest struct {
	LogGroupNamePrefix    *string  `wire:"logGroupNamePrefix"`
	LogGroupNamePattern   *string  `wire:"logGroupNamePattern"`
	NextToken             *string  `wire:"nextToken"`
	Limit                 *int64   `wire:"limit"`
	IncludeLinkedAccounts *bool    `wire:"includeLinkedAccounts"`
	LogGroupClass         *string  `wire:"logGroupClass"`
	LogGroupIdentifiers   []string `wire:"logGroupIdentifiers"`
}

// DescribeLogGroupsResponse is the structure of that name in the model.
type DescribeLogGroupsResponse struct {
	LogGroups []*LogGroup `wire:"logGroups"`
	NextToken *string     `wire:"nextToken"`
}

// DescribeLogStreamsRequest is the structure of that name in the model.
type DescribeLogStreamsRequest struct {
	LogGroupName        *string `wire:"logGroupName"`
	LogGroupIdentifier  *string `wire:"logGroupIdentifier"`
	LogStreamNamePrefix *string `wire:"logStreamNamePrefix"`
	OrderBy             *string `wire:"orderBy"`
	Descending          *bool   `wire:"descending"`
	NextToken           *string `wire:"nextToken"`
	Limit               *int64  `wire:"limit"`
}

// DescribeLogStreamsResponse is the structure of that name in the model.
type DescribeLogStreamsResponse struct {
	LogStreams []*LogStream `wire:"logStreams"`
	NextToken  *string      `wire:"nextToken"`
}

// DescribeMetricFiltersRequest is the structure of that name in the model.
type DescribeMetricFiltersRequest struct {
	LogGroupName     *string `wire:"logGroupName"`
	FilterNamePrefix *string `wire:"filterNamePrefix"`
	NextToken        *string `wire:"nextToken"`
	Limit            *int64  `wire:"limit"`
	MetricName       *string `wire:"metricName"`
	MetricNamespace  *string `wire:"metricNamespace"`
}

// DescribeMetricFiltersResponse is the structure of that name in the model.
type DescribeMetricFiltersResponse struct {
	MetricFilters []*MetricFilter `wire:"metricFilters"`
	NextToken     *string         `wire:"nextToken"`
}

// DescribeQueryDefinitionsRequest is the structure of that name in the model.
type DescribeQueryDefinitionsRequest struct {
	QueryLanguage             *string `wire:"queryLanguage"`
	QueryDefinitionNamePrefix *string `wire:"queryDefinitionNamePrefix"`
	MaxResults                *int64  `wire:"maxResults"`
	NextToken                 *string `wire:"nextToken"`
}

// DescribeQueryDefinitionsResponse is the structure of that name in the model.
type DescribeQueryDefinitionsResponse struct {
	QueryDefinitions []*QueryDefinition `wire:"queryDefinitions"`
	NextToken        *string            `wire:"nextToken"`
}

// DescribeSubscriptionFiltersRequest is the structure of that name in the model.
type DescribeSubscriptionFiltersRequest struct {
	LogGroupName     *string `wire:"logGroupName"`
	FilterNamePrefix *string `wire:"filterNamePrefix"`
	NextToken        *string `wire:"nextToken"`
	Limit            *int64  `wire:"limit"`
}

// DescribeSubscriptionFiltersResponse is the structure of that name in the model.
type DescribeSubscriptionFiltersResponse struct {
	SubscriptionFilters []*SubscriptionFilter `wire:"subscriptionFilters"`
	NextToken           *string               `wire:"nextToken"`
}

// DisassociateKmsKeyRequest is the structure of that name in the model.
type DisassociateKmsKeyRequest struct {
	LogGroupName       *string `wire:"logGroupName"`
	ResourceIdentifier *string `wire:"resourceIdentifier"`
}

// Entity is the structure of that name in the model.
type Entity struct {
	KeyAttributes map[string]string `wire:"keyAttributes"`
	Attributes    map[string]string `wire:"attributes"`
}

// FilterLogEventsRequest is the structure of that name in the model.
type FilterLogEventsRequest struct {
	LogGroupName        *string  `wire:"logGroupName"`
	LogGroupIdentifier  *string  `wire:"logGroupIdentifier"`
	LogStreamNames      []string `wire:"logStreamNames"`
	LogStreamNamePrefix *string  `wire:"logStreamNamePrefix"`
	StartTime           *int64   `wire:"startTime"`
	EndTime             *int64   `wire:"endTime"`
	FilterPattern       *string  `wire:"filterPattern"`
	NextToken           *string  `wire:"nextToken"`
	Limit               *int64   `wire:"limit"`
	Interleaved         *bool    `wire:"interleaved"`
	Unmask              *bool    `wire:"unmask"`
}

// FilterLogEventsResponse is the structure of that name in the model.
type FilterLogEventsResponse struct {
	Events             []*FilteredLogEvent  `wire:"events"`
	SearchedLogStreams []*SearchedLogStream `wire:"searchedLogStreams"`
	NextToken          *string              `wire:"nextToken"`
}

// FilteredLogEvent is the structure of that name in the model.
type FilteredLogEvent struct {
	LogStreamName *string `wire:"logStreamName"`
	Timestamp     *int64  `wire:"timestamp"`
	Message       *string `wire:"message"`
	IngestionTime *int64  `wire:"ingestionTime"`
	EventId       *string `wire:"eventId"`
}

// GetLogEventsRequest is the structure of that name in the model.
type GetLogEventsRequest struct {
	LogGroupName       *string `wire:"logGroupName"`
	LogGroupIdentifier *string `wire:"logGroupIdentifier"`
	LogStreamName      *string `wire:"logStreamName"`
	StartTime          *int64  `wire:"startTime"`
	EndTime            *int64  `wire:"endTime"`
	NextToken          *string `wire:"nextToken"`
	Limit              *int64  `wire:"limit"`
	StartFromHead      *bool   `wire:"startFromHead"`
	Unmask             *bool   `wire:"unmask"`
}

// GetLogEventsResponse is the structure of that name in the model.
type GetLogEventsResponse struct {
	Events            []*OutputLogEvent `wire:"events"`
	NextForwardToken  *string           `wire:"nextForwardToken"`
	NextBackwardToken *string           `wire:"nextBackwardToken"`
}

// InputLogEvent is the structure of that name in the model.
type InputLogEvent struct {
	Timestamp *int64  `wire:"timestamp"`
	Message   *string `wire:"message"`
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceArn *string `wire:"resourceArn"`
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags map[string]string `wire:"tags"`
}

// ListTagsLogGroupRequest is the structure of that name in the model.
type ListTagsLogGroupRequest struct {
	LogGroupName *string `wire:"logGroupName"`
}

// ListTagsLogGroupResponse is the structure of that name in the model.
type ListTagsLogGroupResponse struct {
	Tags map[string]string `wire:"tags"`
}

// LogGroup is the structure of that name in the model.
type LogGroup struct {
	LogGroupName                     *string  `wire:"logGroupName"`
	CreationTime                     *int64   `wire:"creationTime"`
	RetentionInDays                  *int64   `wire:"retentionInDays"`
	MetricFilterCount                *int64   `wire:"metricFilterCount"`
	Arn                              *string  `wire:"arn"`
	StoredBytes                      *int64   `wire:"storedBytes"`
	KmsKeyId                         *string  `wire:"kmsKeyId"`
	DataProtectionStatus             *string  `wire:"dataProtectionStatus"`
	InheritedProperties              []string `wire:"inheritedProperties"`
	LogGroupClass                    *string  `wire:"logGroupClass"`
	LogGroupArn                      *string  `wire:"logGroupArn"`
	DeletionProtectionEnabled        *bool    `wire:"deletionProtectionEnabled"`
	BearerTokenAuthenticationEnabled *bool    `wire:"bearerTokenAuthenticationEnabled"`
}

// LogStream is the structure of that name in the model.
type LogStream struct {
	LogStreamName       *string `wire:"logStreamName"`
	CreationTime        *int64  `wire:"creationTime"`
	FirstEventTimestamp *int64  `wire:"firstEventTimestamp"`
	LastEventTimestamp  *int64  `wire:"lastEventTimestamp"`
	LastIngestionTime   *int64  `wire:"lastIngestionTime"`
	UploadSequenceToken *string `wire:"uploadSequenceToken"`
	Arn                 *string `wire:"arn"`
	StoredBytes         *int64  `wire:"storedBytes"`
}

// MetricFilter is the structure of that name in the model.
type MetricFilter struct {
	FilterName                *string                 `wire:"filterName"`
	FilterPattern             *string                 `wire:"filterPattern"`
	MetricTransformations     []*MetricTransformation `wire:"metricTransformations"`
	CreationTime              *int64                  `wire:"creationTime"`
	LogGroupName              *string                 `wire:"logGroupName"`
	ApplyOnTransformedLogs    *bool                   `wire:"applyOnTransformedLogs"`
	FieldSelectionCriteria    *string                 `wire:"fieldSelectionCriteria"`
	EmitSystemFieldDimensions []string                `wire:"emitSystemFieldDimensions"`
}

// MetricFilterMatchRecord is the structure of that name in the model.
type MetricFilterMatchRecord struct {
	EventNumber     *int64            `wire:"eventNumber"`
	EventMessage    *string           `wire:"eventMessage"`
	ExtractedValues map[string]string `wire:"extractedValues"`
}

// MetricTransformation is the structure of that name in the model.
type MetricTransformation struct {
	MetricName      *string           `wire:"metricName"`
	MetricNamespace *string           `wire:"metricNamespace"`
	MetricValue     *string           `wire:"metricValue"`
	DefaultValue    *float64          `wire:"defaultValue"`
	Dimensions      map[string]string `wire:"dimensions"`
	Unit            *string           `wire:"unit"`
}

// OutputLogEvent is the structure of that name in the model.
type OutputLogEvent struct {
	Timestamp     *int64  `wire:"timestamp"`
	Message       *string `wire:"message"`
	IngestionTime *int64  `wire:"ingestionTime"`
}

// PutLogEventsRequest is the structure of that name in the model.
type PutLogEventsRequest struct {
	LogGroupName  *string          `wire:"logGroupName"`
	LogStreamName *string          `wire:"logStreamName"`
	LogEvents     []*InputLogEvent `wire:"logEvents"`
	SequenceToken *string          `wire:"sequenceToken"`
	Entity        *Entity          `wire:"entity"`
}

// PutLogEventsResponse is the structure of that name in the model.
type PutLogEventsResponse struct {
	NextSequenceToken     *string                `wire:"nextSequenceToken"`
	RejectedLogEventsInfo *RejectedLogEventsInfo `wire:"rejectedLogEventsInfo"`
	RejectedEntityInfo    *RejectedEntityInfo    `wire:"rejectedEntityInfo"`
}

// PutLogGroupDeletionProtectionRequest is the structure of that name in the model.
type PutLogGroupDeletionProtectionRequest struct {
	LogGroupIdentifier        *string `wire:"logGroupIdentifier"`
	DeletionProtectionEnabled *bool   `wire:"deletionProtectionEnabled"`
}

// PutMetricFilterRequest is the structure of that name in the model.
type PutMetricFilterRequest struct {
	LogGroupName          *string                 `wire:"logGroupName"`
	FilterName            *string                 `wire:"filterName"`
	FilterPattern         *string                 `wire:"filterPattern"`
	MetricTransformations []*MetricTransformation `wire:"metricTransformations"`
}

// PutQueryDefinitionRequest is the structure of that name in the model.
type PutQueryDefinitionRequest struct {
	QueryLanguage     *string  `wire:"queryLanguage"`
	Name              *string  `wire:"name"`
	QueryDefinitionId *string  `wire:"queryDefinitionId"`
	LogGroupNames     []string `wire:"logGroupNames"`
	QueryString       *string  `wire:"queryString"`
	ClientToken       *string  `wire:"clientToken"`
}

// PutQueryDefinitionResponse is the structure of that name in the model.
type PutQueryDefinitionResponse struct {
	QueryDefinitionId *string `wire:"queryDefinitionId"`
}

// PutRetentionPolicyRequest is the structure of that name in the model.
type PutRetentionPolicyRequest struct {
	LogGroupName    *string `wire:"logGroupName"`
	RetentionInDays *int64  `wire:"retentionInDays"`
}

// PutSubscriptionFilterRequest is the structure of that name in the model.
type PutSubscriptionFilterRequest struct {
	LogGroupName   *string `wire:"logGroupName"`
	FilterName     *string `wire:"filterName"`
	FilterPattern  *string `wire:"filterPattern"`
	DestinationArn *string `wire:"destinationArn"`
	RoleArn        *string `wire:"roleArn"`
	Distribution   *string `wire:"distribution"`
}

// QueryDefinition is the structure of that name in the model.
type QueryDefinition struct {
	QueryLanguage     *string           `wire:"queryLanguage"`
	QueryDefinitionId *string           `wire:"queryDefinitionId"`
	Name              *string           `wire:"name"`
	QueryString       *string           `wire:"queryString"`
	LastModified      *int64            `wire:"lastModified"`
	LogGroupNames     []string          `wire:"logGroupNames"`
	Parameters        []*QueryParameter `wire:"parameters"`
}

// QueryParameter is the structure of that name in the model.
type QueryParameter struct {
	Name         *string `wire:"name"`
	DefaultValue *string `wire:"defaultValue"`
	Description  *string `wire:"description"`
}

// RejectedEntityInfo is the structure of that name in the model.
type RejectedEntityInfo struct {
	ErrorType *string `wire:"errorType"`
}

// RejectedLogEventsInfo is the structure of that name in the model.
type RejectedLogEventsInfo struct {
	TooNewLogEventStartIndex *int64 `wire:"tooNewLogEventStartIndex"`
	TooOldLogEventEndIndex   *int64 `wire:"tooOldLogEventEndIndex"`
	ExpiredLogEventEndIndex  *int64 `wire:"expiredLogEventEndIndex"`
}

// SearchedLogStream is the structure of that name in the model.
type SearchedLogStream struct {
	LogStreamName      *string `wire:"logStreamName"`
	SearchedCompletely *bool   `wire:"searchedCompletely"`
}

// SubscriptionFilter is the structure of that name in the model.
type SubscriptionFilter struct {
	FilterName             *string  `wire:"filterName"`
	LogGroupName           *string  `wire:"logGroupName"`
	FilterPattern          *string  `wire:"filterPattern"`
	DestinationArn         *string  `wire:"destinationArn"`
	RoleArn                *string  `wire:"roleArn"`
	Distribution           *string  `wire:"distribution"`
	ApplyOnTransformedLogs *bool    `wire:"applyOnTransformedLogs"`
	CreationTime           *int64   `wire:"creationTime"`
	FieldSelectionCriteria *string  `wire:"fieldSelectionCriteria"`
	EmitSystemFields       []string `wire:"emitSystemFields"`
}

// TagLogGroupRequest is the structure of that name in the model.
type TagLogGroupRequest struct {
	LogGroupName *string           `wire:"logGroupName"`
	Tags         map[string]string `wire:"tags"`
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceArn *string           `wire:"resourceArn"`
	Tags        map[string]string `wire:"tags"`
}

// TestMetricFilterRequest is the structure of that name in the model.
type TestMetricFilterRequest struct {
	FilterPattern    *string  `wire:"filterPattern"`
	LogEventMessages []string `wire:"logEventMessages"`
}

// TestMetricFilterResponse is the structure of that name in the model.
type TestMetricFilterResponse struct {
	Matches []*MetricFilterMatchRecord `wire:"matches"`
}

// UntagLogGroupRequest is the structure of that name in the model.
type UntagLogGroupRequest struct {
	LogGroupName *string  `wire:"logGroupName"`
	Tags         []string `wire:"tags"`
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceArn *string  `wire:"resourceArn"`
	TagKeys     []string `wire:"tagKeys"`
}

// AssociateKmsKeyResult is the answer to AssociateKmsKey, which says no more than that it succeeded.
type AssociateKmsKeyResult struct{}

// CreateLogGroupResult is the answer to CreateLogGroup, which says no more than that it succeeded.
type CreateLogGroupResult struct{}

// CreateLogStreamResult is the answer to CreateLogStream, which says no more than that it succeeded.
type CreateLogStreamResult struct{}

// DeleteLogGroupResult is the answer to DeleteLogGroup, which says no more than that it succeeded.
type DeleteLogGroupResult struct{}

// DeleteLogStreamResult is the answer to DeleteLogStream, which says no more than that it succeeded.
type DeleteLogStreamResult struct{}

// DeleteMetricFilterResult is the answer to DeleteMetricFilter, which says no more than that it succeeded.
type DeleteMetricFilterResult struct{}

// DeleteRetentionPolicyResult is the answer to DeleteRetentionPolicy, which says no more than that it succeeded.
type DeleteRetentionPolicyResult struct{}

// DeleteSubscriptionFilterResult is the answer to DeleteSubscriptionFilter, which says no more than that it succeeded.
type DeleteSubscriptionFilterResult struct{}

// DisassociateKmsKeyResult is the answer to DisassociateKmsKey, which says no more than that it succeeded.
type DisassociateKmsKeyResult struct{}

// PutLogGroupDeletionProtectionResult is the answer to PutLogGroupDeletionProtection, which says no more than that it succeeded.
type PutLogGroupDeletionProtectionResult struct{}

// PutMetricFilterResult is the answer to PutMetricFilter, which says no more than that it succeeded.
type PutMetricFilterResult struct{}

// PutRetentionPolicyResult is the answer to PutRetentionPolicy, which says no more than that it succeeded.
type PutRetentionPolicyResult struct{}

// PutSubscriptionFilterResult is the answer to PutSubscriptionFilter, which says no more than that it succeeded.
type PutSubscriptionFilterResult struct{}

// TagLogGroupResult is the answer to TagLogGroup, which says no more than that it succeeded.
type TagLogGroupResult struct{}

// TagResourceResult is the answer to TagResource, which says no more than that it succeeded.
type TagResourceResult struct{}

// UntagLogGroupResult is the answer to UntagLogGroup, which says no more than that it succeeded.
type UntagLogGroupResult struct{}

// UntagResourceResult is the answer to UntagResource, which says no more than that it succeeded.
type UntagResourceResult struct{}
