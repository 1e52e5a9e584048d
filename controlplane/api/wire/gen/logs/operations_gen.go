// Code generated from gen/models and gen/members/logs.txt; DO NOT EDIT.

package logs

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon CloudWatch Logs.
var Service = &protocol.Service{
	Name: "logs", Signs: "logs", Policy: "logs", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2014-03-28", Namespace: "", Target: "Logs_20140328", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "InvalidParameterException",
	StoresOnly: map[string]string{
		"PutQueryDefinition": "Mica has no Logs Insights to run the query",
	},
	Empty: map[string]*protocol.EmptyList{
		"DescribeAccountPolicies":        {Members: "policyType policyName accountIdentifiers nextToken", Required: "policyType", Lists: "accountPolicies"},
		"DescribeConfigurationTemplates": {Members: "service logTypes resourceTypes deliveryDestinationTypes nextToken limit", Lists: "configurationTemplates"},
		"DescribeDeliveries":             {Members: "nextToken limit", Lists: "deliveries"},
		"DescribeDeliveryDestinations":   {Members: "nextToken limit", Lists: "deliveryDestinations"},
		"DescribeDeliverySources":        {Members: "nextToken limit", Lists: "deliverySources"},
		"DescribeDestinations":           {Members: "DestinationNamePrefix nextToken limit", Lists: "destinations"},
		"DescribeExportTasks":            {Members: "taskId statusCode nextToken limit", Lists: "exportTasks"},
		"DescribeFieldIndexes":           {Members: "logGroupIdentifiers indexCategories nextToken", Required: "logGroupIdentifiers", Lists: "fieldIndexes"},
		"DescribeImportTasks":            {Members: "importId importStatus importSourceArn limit nextToken", Lists: "imports"},
		"DescribeIndexPolicies":          {Members: "logGroupIdentifiers nextToken", Required: "logGroupIdentifiers", Lists: "indexPolicies"},
		"DescribeLookupTables":           {Members: "lookupTableNamePrefix maxResults nextToken", Lists: "lookupTables"},
		"DescribeQueries":                {Members: "logGroupName status maxResults nextToken queryLanguage", Lists: "queries"},
		"DescribeResourcePolicies":       {Members: "nextToken limit resourceArn policyScope", Lists: "resourcePolicies"},
		"ListAnomalies":                  {Members: "anomalyDetectorArn suppressionState limit nextToken", Lists: "anomalies"},
		"ListIntegrations":               {Members: "integrationNamePrefix integrationType integrationStatus", Lists: "integrationSummaries"},
		"ListLogAnomalyDetectors":        {Members: "filterLogGroupArn limit nextToken", Lists: "anomalyDetectors"},
		"ListScheduledQueries":           {Members: "maxResults nextToken state scheduleType", Lists: "scheduledQueries"},
		"ListSyslogConfigurations":       {Members: "logGroupIdentifier vpcEndpointId nextToken maxResults", Lists: "syslogConfigurations"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResult)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResult)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
		{Action: "TagLogGroup", Request: (*TagLogGroupRequest)(nil), Response: (*TagLogGroupResult)(nil)},
		{Action: "UntagLogGroup", Request: (*UntagLogGroupRequest)(nil), Response: (*UntagLogGroupResult)(nil)},
		{Action: "ListTagsLogGroup", Request: (*ListTagsLogGroupRequest)(nil), Response: (*ListTagsLogGroupResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*CreateLogGroupRequest) Operation() (*protocol.Service, string, *CreateLogGroupResult) {
	return Service, "CreateLogGroup", new(CreateLogGroupResult)
}
func (*DescribeLogGroupsRequest) Operation() (*protocol.Service, string, *DescribeLogGroupsResponse) {
	return Service, "DescribeLogGroups", new(DescribeLogGroupsResponse)
}
func (*DeleteLogGroupRequest) Operation() (*protocol.Service, string, *DeleteLogGroupResult) {
	return Service, "DeleteLogGroup", new(DeleteLogGroupResult)
}
func (*PutRetentionPolicyRequest) Operation() (*protocol.Service, string, *PutRetentionPolicyResult) {
	return Service, "PutRetentionPolicy", new(PutRetentionPolicyResult)
}
func (*DeleteRetentionPolicyRequest) Operation() (*protocol.Service, string, *DeleteRetentionPolicyResult) {
	return Service, "DeleteRetentionPolicy", new(DeleteRetentionPolicyResult)
}
func (*CreateLogStreamRequest) Operation() (*protocol.Service, string, *CreateLogStreamResult) {
	return Service, "CreateLogStream", new(CreateLogStreamResult)
}
func (*DescribeLogStreamsRequest) Operation() (*protocol.Service, string, *DescribeLogStreamsResponse) {
	return Service, "DescribeLogStreams", new(DescribeLogStreamsResponse)
}
func (*DeleteLogStreamRequest) Operation() (*protocol.Service, string, *DeleteLogStreamResult) {
	return Service, "DeleteLogStream", new(DeleteLogStreamResult)
}
func (*PutLogEventsRequest) Operation() (*protocol.Service, string, *PutLogEventsResponse) {
	return Service, "PutLogEvents", new(PutLogEventsResponse)
}
func (*GetLogEventsRequest) Operation() (*protocol.Service, string, *GetLogEventsResponse) {
	return Service, "GetLogEvents", new(GetLogEventsResponse)
}
func (*FilterLogEventsRequest) Operation() (*protocol.Service, string, *FilterLogEventsResponse) {
	return Service, "FilterLogEvents", new(FilterLogEventsResponse)
}
func (*PutMetricFilterRequest) Operation() (*protocol.Service, string, *PutMetricFilterResult) {
	return Service, "PutMetricFilter", new(PutMetricFilterResult)
}
func (*DescribeMetricFiltersRequest) Operation() (*protocol.Service, string, *DescribeMetricFiltersResponse) {
	return Service, "DescribeMetricFilters", new(DescribeMetricFiltersResponse)
}
func (*DeleteMetricFilterRequest) Operation() (*protocol.Service, string, *DeleteMetricFilterResult) {
	return Service, "DeleteMetricFilter", new(DeleteMetricFilterResult)
}
func (*TestMetricFilterRequest) Operation() (*protocol.Service, string, *TestMetricFilterResponse) {
	return Service, "TestMetricFilter", new(TestMetricFilterResponse)
}
func (*PutSubscriptionFilterRequest) Operation() (*protocol.Service, string, *PutSubscriptionFilterResult) {
	return Service, "PutSubscriptionFilter", new(PutSubscriptionFilterResult)
}
func (*DescribeSubscriptionFiltersRequest) Operation() (*protocol.Service, string, *DescribeSubscriptionFiltersResponse) {
	return Service, "DescribeSubscriptionFilters", new(DescribeSubscriptionFiltersResponse)
}
func (*DeleteSubscriptionFilterRequest) Operation() (*protocol.Service, string, *DeleteSubscriptionFilterResult) {
	return Service, "DeleteSubscriptionFilter", new(DeleteSubscriptionFilterResult)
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
func (*TagLogGroupRequest) Operation() (*protocol.Service, string, *TagLogGroupResult) {
	return Service, "TagLogGroup", new(TagLogGroupResult)
}
func (*UntagLogGroupRequest) Operation() (*protocol.Service, string, *UntagLogGroupResult) {
	return Service, "UntagLogGroup", new(UntagLogGroupResult)
}
func (*ListTagsLogGroupRequest) Operation() (*protocol.Service, string, *ListTagsLogGroupResponse) {
	return Service, "ListTagsLogGroup", new(ListTagsLogGroupResponse)
}
func (*AssociateKmsKeyRequest) Operation() (*protocol.Service, string, *AssociateKmsKeyResult) {
	return Service, "AssociateKmsKey", new(AssociateKmsKeyResult)
}
func (*DisassociateKmsKeyRequest) Operation() (*protocol.Service, string, *DisassociateKmsKeyResult) {
	return Service, "DisassociateKmsKey", new(DisassociateKmsKeyResult)
}
func (*PutLogGroupDeletionProtectionRequest) Operation() (*protocol.Service, string, *PutLogGroupDeletionProtectionResult) {
	return Service, "PutLogGroupDeletionProtection", new(PutLogGroupDeletionProtectionResult)
}
func (*PutQueryDefinitionRequest) Operation() (*protocol.Service, string, *PutQueryDefinitionResponse) {
	return Service, "PutQueryDefinition", new(PutQueryDefinitionResponse)
}
func (*DescribeQueryDefinitionsRequest) Operation() (*protocol.Service, string, *DescribeQueryDefinitionsResponse) {
	return Service, "DescribeQueryDefinitions", new(DescribeQueryDefinitionsResponse)
}
func (*DeleteQueryDefinitionRequest) Operation() (*protocol.Service, string, *DeleteQueryDefinitionResponse) {
	return Service, "DeleteQueryDefinition", new(DeleteQueryDefinitionResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AssociateKmsKey",
	"AssociateSourceToS3TableIntegration",
	"CancelExportTask",
	"CancelImportTask",
	"CreateDelivery",
	"CreateExportTask",
	"CreateImportTask",
	"CreateLogAnomalyDetector",
	"CreateLogGroup",
	"CreateLogStream",
	"CreateLookupTable",
	"CreateScheduledQuery",
	"DeleteAccountPolicy",
	"DeleteDataProtectionPolicy",
	"DeleteDelivery",
	"DeleteDeliveryDestination",
	"DeleteDeliveryDestinationPolicy",
	"DeleteDeliverySource",
	"DeleteDestination",
	"DeleteIndexPolicy",
	"DeleteIntegration",
	"DeleteLogAnomalyDetector",
	"DeleteLogGroup",
	"DeleteLogStream",
	"DeleteLookupTable",
	"DeleteMetricFilter",
	"DeleteQueryDefinition",
	"DeleteResourcePolicy",
	"DeleteRetentionPolicy",
	"DeleteScheduledQuery",
	"DeleteSubscriptionFilter",
	"DeleteSyslogConfiguration",
	"DeleteTransformer",
	"DescribeAccountPolicies",
	"DescribeConfigurationTemplates",
	"DescribeDeliveries",
	"DescribeDeliveryDestinations",
	"DescribeDeliverySources",
	"DescribeDestinations",
	"DescribeExportTasks",
	"DescribeFieldIndexes",
	"DescribeImportTaskBatches",
	"DescribeImportTasks",
	"DescribeIndexPolicies",
	"DescribeLogGroups",
	"DescribeLogStreams",
	"DescribeLookupTables",
	"DescribeMetricFilters",
	"DescribeQueries",
	"DescribeQueryDefinitions",
	"DescribeResourcePolicies",
	"DescribeSubscriptionFilters",
	"DisassociateKmsKey",
	"DisassociateSourceFromS3TableIntegration",
	"FilterLogEvents",
	"GetDataProtectionPolicy",
	"GetDelivery",
	"GetDeliveryDestination",
	"GetDeliveryDestinationPolicy",
	"GetDeliverySource",
	"GetIntegration",
	"GetLogAnomalyDetector",
	"GetLogEvents",
	"GetLogFields",
	"GetLogGroupFields",
	"GetLogObject",
	"GetLogRecord",
	"GetLookupTable",
	"GetQueryResults",
	"GetScheduledQuery",
	"GetScheduledQueryHistory",
	"GetStorageTierPolicy",
	"GetTransformer",
	"ListAggregateLogGroupSummaries",
	"ListAnomalies",
	"ListIntegrations",
	"ListLogAnomalyDetectors",
	"ListLogGroups",
	"ListLogGroupsForQuery",
	"ListScheduledQueries",
	"ListSourcesForS3TableIntegration",
	"ListSyslogConfigurations",
	"ListTagsForResource",
	"ListTagsLogGroup",
	"PutAccountPolicy",
	"PutBearerTokenAuthentication",
	"PutDataProtectionPolicy",
	"PutDeliveryDestination",
	"PutDeliveryDestinationPolicy",
	"PutDeliverySource",
	"PutDestination",
	"PutDestinationPolicy",
	"PutIndexPolicy",
	"PutIntegration",
	"PutLogEvents",
	"PutLogGroupDeletionProtection",
	"PutMetricFilter",
	"PutQueryDefinition",
	"PutResourcePolicy",
	"PutRetentionPolicy",
	"PutStorageTierPolicy",
	"PutSubscriptionFilter",
	"PutSyslogConfiguration",
	"PutTransformer",
	"StartLiveTail",
	"StartQuery",
	"StopQuery",
	"TagLogGroup",
	"TagResource",
	"TestMetricFilter",
	"TestTransformer",
	"UntagLogGroup",
	"UntagResource",
	"UpdateAnomaly",
	"UpdateDeliveryConfiguration",
	"UpdateLogAnomalyDetector",
	"UpdateLookupTable",
	"UpdateScheduledQuery",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateLogGroup",
	"DescribeLogGroups",
	"DeleteLogGroup",
	"PutRetentionPolicy",
	"DeleteRetentionPolicy",
	"CreateLogStream",
	"DescribeLogStreams",
	"DeleteLogStream",
	"PutLogEvents",
	"GetLogEvents",
	"FilterLogEvents",
	"PutMetricFilter",
	"DescribeMetricFilters",
	"DeleteMetricFilter",
	"TestMetricFilter",
	"PutSubscriptionFilter",
	"DescribeSubscriptionFilters",
	"DeleteSubscriptionFilter",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
	"TagLogGroup",
	"UntagLogGroup",
	"ListTagsLogGroup",
	"AssociateKmsKey",
	"DisassociateKmsKey",
	"PutLogGroupDeletionProtection",
	"PutQueryDefinition",
	"DescribeQueryDefinitions",
	"DeleteQueryDefinition",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateLogGroup":                "{\"logGroupName\":\"x\"}",
	"DescribeLogGroups":             "{}",
	"DeleteLogGroup":                "{\"logGroupName\":\"x\"}",
	"PutRetentionPolicy":            "{\"logGroupName\":\"x\",\"retentionInDays\":1}",
	"DeleteRetentionPolicy":         "{\"logGroupName\":\"x\"}",
	"CreateLogStream":               "{\"logGroupName\":\"x\",\"logStreamName\":\"x\"}",
	"DescribeLogStreams":            "{}",
	"DeleteLogStream":               "{\"logGroupName\":\"x\",\"logStreamName\":\"x\"}",
	"PutLogEvents":                  "{\"logEvents\":[{\"message\":\"x\",\"timestamp\":1}],\"logGroupName\":\"x\",\"logStreamName\":\"x\"}",
	"GetLogEvents":                  "{\"logStreamName\":\"x\"}",
	"FilterLogEvents":               "{}",
	"PutMetricFilter":               "{\"filterName\":\"x\",\"filterPattern\":\"x\",\"logGroupName\":\"x\",\"metricTransformations\":[{\"metricName\":\"x\",\"metricNamespace\":\"x\",\"metricValue\":\"x\"}]}",
	"DescribeMetricFilters":         "{}",
	"DeleteMetricFilter":            "{\"filterName\":\"x\",\"logGroupName\":\"x\"}",
	"TestMetricFilter":              "{\"filterPattern\":\"x\",\"logEventMessages\":[\"x\"]}",
	"PutSubscriptionFilter":         "{\"destinationArn\":\"x\",\"filterName\":\"x\",\"filterPattern\":\"x\",\"logGroupName\":\"x\"}",
	"DescribeSubscriptionFilters":   "{\"logGroupName\":\"x\"}",
	"DeleteSubscriptionFilter":      "{\"filterName\":\"x\",\"logGroupName\":\"x\"}",
	"TagResource":                   "{\"resourceArn\":\"x\",\"tags\":{\"x\":\"x\"}}",
	"UntagResource":                 "{\"resourceArn\":\"x\",\"tagKeys\":[\"x\"]}",
	"ListTagsForResource":           "{\"resourceArn\":\"x\"}",
	"TagLogGroup":                   "{\"logGroupName\":\"x\",\"tags\":{\"x\":\"x\"}}",
	"UntagLogGroup":                 "{\"logGroupName\":\"x\",\"tags\":[\"x\"]}",
	"ListTagsLogGroup":              "{\"logGroupName\":\"x\"}",
	"AssociateKmsKey":               "{\"kmsKeyId\":\"x\"}",
	"DisassociateKmsKey":            "{}",
	"PutLogGroupDeletionProtection": "{\"deletionProtectionEnabled\":true,\"logGroupIdentifier\":\"x\"}",
	"PutQueryDefinition":            "{\"name\":\"x\",\"queryString\":\"x\"}",
	"DescribeQueryDefinitions":      "{}",
	"DeleteQueryDefinition":         "{\"queryDefinitionId\":\"x\"}",
}
