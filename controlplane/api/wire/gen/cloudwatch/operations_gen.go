// Code generated from gen/models and gen/members/cloudwatch.txt; DO NOT EDIT.

package cloudwatch

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon CloudWatch.
var Service = &protocol.Service{
	Name: "cloudwatch", Signs: "monitoring", Policy: "cloudwatch", Protocols: []protocol.Protocol{protocol.AWSQuery, protocol.JSON10, protocol.CBOR},
	Version: "2010-08-01", Namespace: "http://monitoring.amazonaws.com/doc/2010-08-01/", Target: "GraniteServiceVersion20100801", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "InvalidParameterValue",
	Empty: map[string]*protocol.EmptyList{
		"DescribeInsightRules":    {Members: "NextToken MaxResults", Lists: "InsightRules"},
		"ListAlarmMuteRules":      {Members: "AlarmName Statuses MaxRecords NextToken", Lists: "AlarmMuteRuleSummaries"},
		"ListManagedInsightRules": {Members: "ResourceARN NextToken MaxResults", Required: "ResourceARN", Lists: "ManagedRules"},
		"ListMetricStreams":       {Members: "NextToken MaxResults", Lists: "Entries"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceInput)(nil), Response: (*TagResourceOutput)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceInput)(nil), Response: (*UntagResourceOutput)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceInput)(nil), Response: (*ListTagsForResourceOutput)(nil)},
	},
	Classes: map[string]string{
		"InternalServiceError":        "InternalServiceFault",
		"InvalidFormat":               "InvalidFormatFault",
		"InvalidParameterCombination": "InvalidParameterCombinationException",
		"InvalidParameterInput":       "DashboardInvalidInputError",
		"InvalidParameterValue":       "InvalidParameterValueException",
		"LimitExceeded":               "LimitExceededFault",
		"MissingParameter":            "MissingRequiredParameterException",
		"ResourceNotFound":            "DashboardNotFoundError",
	},
}

// The methods Operation implement client.Request.

func (*PutDashboardInput) Operation() (*protocol.Service, string, *PutDashboardOutput) {
	return Service, "PutDashboard", new(PutDashboardOutput)
}
func (*GetDashboardInput) Operation() (*protocol.Service, string, *GetDashboardOutput) {
	return Service, "GetDashboard", new(GetDashboardOutput)
}
func (*ListDashboardsInput) Operation() (*protocol.Service, string, *ListDashboardsOutput) {
	return Service, "ListDashboards", new(ListDashboardsOutput)
}
func (*DeleteDashboardsInput) Operation() (*protocol.Service, string, *DeleteDashboardsOutput) {
	return Service, "DeleteDashboards", new(DeleteDashboardsOutput)
}
func (*PutMetricDataInput) Operation() (*protocol.Service, string, *PutMetricDataResult) {
	return Service, "PutMetricData", new(PutMetricDataResult)
}
func (*GetMetricDataInput) Operation() (*protocol.Service, string, *GetMetricDataOutput) {
	return Service, "GetMetricData", new(GetMetricDataOutput)
}
func (*GetMetricStatisticsInput) Operation() (*protocol.Service, string, *GetMetricStatisticsOutput) {
	return Service, "GetMetricStatistics", new(GetMetricStatisticsOutput)
}
func (*ListMetricsInput) Operation() (*protocol.Service, string, *ListMetricsOutput) {
	return Service, "ListMetrics", new(ListMetricsOutput)
}
func (*PutMetricAlarmInput) Operation() (*protocol.Service, string, *PutMetricAlarmResult) {
	return Service, "PutMetricAlarm", new(PutMetricAlarmResult)
}
func (*PutCompositeAlarmInput) Operation() (*protocol.Service, string, *PutCompositeAlarmResult) {
	return Service, "PutCompositeAlarm", new(PutCompositeAlarmResult)
}
func (*DescribeAlarmsInput) Operation() (*protocol.Service, string, *DescribeAlarmsOutput) {
	return Service, "DescribeAlarms", new(DescribeAlarmsOutput)
}
func (*DescribeAlarmsForMetricInput) Operation() (*protocol.Service, string, *DescribeAlarmsForMetricOutput) {
	return Service, "DescribeAlarmsForMetric", new(DescribeAlarmsForMetricOutput)
}
func (*DeleteAlarmsInput) Operation() (*protocol.Service, string, *DeleteAlarmsResult) {
	return Service, "DeleteAlarms", new(DeleteAlarmsResult)
}
func (*SetAlarmStateInput) Operation() (*protocol.Service, string, *SetAlarmStateResult) {
	return Service, "SetAlarmState", new(SetAlarmStateResult)
}
func (*EnableAlarmActionsInput) Operation() (*protocol.Service, string, *EnableAlarmActionsResult) {
	return Service, "EnableAlarmActions", new(EnableAlarmActionsResult)
}
func (*DisableAlarmActionsInput) Operation() (*protocol.Service, string, *DisableAlarmActionsResult) {
	return Service, "DisableAlarmActions", new(DisableAlarmActionsResult)
}
func (*DescribeAlarmHistoryInput) Operation() (*protocol.Service, string, *DescribeAlarmHistoryOutput) {
	return Service, "DescribeAlarmHistory", new(DescribeAlarmHistoryOutput)
}
func (*TagResourceInput) Operation() (*protocol.Service, string, *TagResourceOutput) {
	return Service, "TagResource", new(TagResourceOutput)
}
func (*UntagResourceInput) Operation() (*protocol.Service, string, *UntagResourceOutput) {
	return Service, "UntagResource", new(UntagResourceOutput)
}
func (*ListTagsForResourceInput) Operation() (*protocol.Service, string, *ListTagsForResourceOutput) {
	return Service, "ListTagsForResource", new(ListTagsForResourceOutput)
}
func (*PutAnomalyDetectorInput) Operation() (*protocol.Service, string, *PutAnomalyDetectorOutput) {
	return Service, "PutAnomalyDetector", new(PutAnomalyDetectorOutput)
}
func (*DescribeAnomalyDetectorsInput) Operation() (*protocol.Service, string, *DescribeAnomalyDetectorsOutput) {
	return Service, "DescribeAnomalyDetectors", new(DescribeAnomalyDetectorsOutput)
}
func (*DeleteAnomalyDetectorInput) Operation() (*protocol.Service, string, *DeleteAnomalyDetectorOutput) {
	return Service, "DeleteAnomalyDetector", new(DeleteAnomalyDetectorOutput)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AssociateDatasetKmsKey",
	"CreateResourceMetricsConfiguration",
	"DeleteAlarmMuteRule",
	"DeleteAlarms",
	"DeleteAnomalyDetector",
	"DeleteDashboards",
	"DeleteInsightRules",
	"DeleteMetricStream",
	"DeleteResourceMetricsConfiguration",
	"DescribeAlarmContributors",
	"DescribeAlarmHistory",
	"DescribeAlarms",
	"DescribeAlarmsForMetric",
	"DescribeAnomalyDetectors",
	"DescribeInsightRules",
	"DisableAlarmActions",
	"DisableInsightRules",
	"DisassociateDatasetKmsKey",
	"EnableAlarmActions",
	"EnableInsightRules",
	"GetAlarmMuteRule",
	"GetDashboard",
	"GetDataset",
	"GetInsightRuleReport",
	"GetMetricData",
	"GetMetricStatistics",
	"GetMetricStream",
	"GetMetricWidgetImage",
	"GetOTelEnrichment",
	"GetResourceMetricsConfiguration",
	"ListAlarmMuteRules",
	"ListDashboards",
	"ListManagedInsightRules",
	"ListMetricStreams",
	"ListMetrics",
	"ListTagsForResource",
	"PutAlarmMuteRule",
	"PutAnomalyDetector",
	"PutCompositeAlarm",
	"PutDashboard",
	"PutInsightRule",
	"PutLogAlarm",
	"PutManagedInsightRules",
	"PutMetricAlarm",
	"PutMetricData",
	"PutMetricStream",
	"SetAlarmState",
	"StartMetricStreams",
	"StartOTelEnrichment",
	"StopMetricStreams",
	"StopOTelEnrichment",
	"TagResource",
	"UntagResource",
	"UpdateOTelEnrichment",
	"UpdateResourceMetricsConfiguration",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"PutDashboard",
	"GetDashboard",
	"ListDashboards",
	"DeleteDashboards",
	"PutMetricData",
	"GetMetricData",
	"GetMetricStatistics",
	"ListMetrics",
	"PutMetricAlarm",
	"PutCompositeAlarm",
	"DescribeAlarms",
	"DescribeAlarmsForMetric",
	"DeleteAlarms",
	"SetAlarmState",
	"EnableAlarmActions",
	"DisableAlarmActions",
	"DescribeAlarmHistory",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
	"PutAnomalyDetector",
	"DescribeAnomalyDetectors",
	"DeleteAnomalyDetector",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"PutDashboard":             "DashboardBody=x&DashboardName=x",
	"GetDashboard":             "DashboardName=x",
	"ListDashboards":           "",
	"DeleteDashboards":         "DashboardNames.member.1=x",
	"PutMetricData":            "Namespace=x",
	"GetMetricData":            "EndTime=2026-01-01T00%3A00%3A00Z&MetricDataQueries.member.1.Id=x&StartTime=2026-01-01T00%3A00%3A00Z",
	"GetMetricStatistics":      "EndTime=2026-01-01T00%3A00%3A00Z&MetricName=x&Namespace=x&Period=1&StartTime=2026-01-01T00%3A00%3A00Z",
	"ListMetrics":              "",
	"PutMetricAlarm":           "AlarmName=x&ComparisonOperator=GreaterThanOrEqualToThreshold&EvaluationPeriods=1",
	"PutCompositeAlarm":        "AlarmName=x&AlarmRule=x",
	"DescribeAlarms":           "",
	"DescribeAlarmsForMetric":  "MetricName=x&Namespace=x",
	"DeleteAlarms":             "AlarmNames.member.1=x",
	"SetAlarmState":            "AlarmName=x&StateReason=x&StateValue=OK",
	"EnableAlarmActions":       "AlarmNames.member.1=x",
	"DisableAlarmActions":      "AlarmNames.member.1=x",
	"DescribeAlarmHistory":     "",
	"TagResource":              "ResourceARN=x&Tags.member.1.Key=x&Tags.member.1.Value=x",
	"UntagResource":            "ResourceARN=x&TagKeys.member.1=x",
	"ListTagsForResource":      "ResourceARN=x",
	"PutAnomalyDetector":       "",
	"DescribeAnomalyDetectors": "",
	"DeleteAnomalyDetector":    "",
}
