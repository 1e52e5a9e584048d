// Code generated from models/apis/monitoring/2010-08-01/api-2.json of github.com/aws/aws-sdk-go@v1.55.8; DO NOT EDIT.

package cloudwatch

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon CloudWatch.
var Service = &protocol.Service{
	Name: "cloudwatch", Signs: "monitoring", Policy: "cloudwatch", Protocols: []protocol.Protocol{protocol.AWSQuery, protocol.JSON10, protocol.CBOR},
	Version: "2010-08-01", Namespace: "http://monitoring.amazonaws.com/doc/2010-08-01/", Target: "GraniteServiceVersion20100801", Global: false, Model: "models/apis/monitoring/2010-08-01/api-2.json",
	Operations: Operations, Minimal: Minimal,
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

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"DeleteAlarms",
	"DeleteAnomalyDetector",
	"DeleteDashboards",
	"DeleteInsightRules",
	"DeleteMetricStream",
	"DescribeAlarmHistory",
	"DescribeAlarms",
	"DescribeAlarmsForMetric",
	"DescribeAnomalyDetectors",
	"DescribeInsightRules",
	"DisableAlarmActions",
	"DisableInsightRules",
	"EnableAlarmActions",
	"EnableInsightRules",
	"GetDashboard",
	"GetInsightRuleReport",
	"GetMetricData",
	"GetMetricStatistics",
	"GetMetricStream",
	"GetMetricWidgetImage",
	"ListDashboards",
	"ListManagedInsightRules",
	"ListMetricStreams",
	"ListMetrics",
	"ListTagsForResource",
	"PutAnomalyDetector",
	"PutCompositeAlarm",
	"PutDashboard",
	"PutInsightRule",
	"PutManagedInsightRules",
	"PutMetricAlarm",
	"PutMetricData",
	"PutMetricStream",
	"SetAlarmState",
	"StartMetricStreams",
	"StopMetricStreams",
	"TagResource",
	"UntagResource",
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
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"PutDashboard":            "DashboardBody=x&DashboardName=x",
	"GetDashboard":            "DashboardName=x",
	"ListDashboards":          "",
	"DeleteDashboards":        "DashboardNames.member.1=x",
	"PutMetricData":           "MetricData.member.1.MetricName=x&Namespace=x",
	"GetMetricData":           "EndTime=2026-01-01T00%3A00%3A00Z&MetricDataQueries.member.1.Id=x&StartTime=2026-01-01T00%3A00%3A00Z",
	"GetMetricStatistics":     "EndTime=2026-01-01T00%3A00%3A00Z&MetricName=x&Namespace=x&Period=1&StartTime=2026-01-01T00%3A00%3A00Z",
	"ListMetrics":             "",
	"PutMetricAlarm":          "AlarmName=x&ComparisonOperator=GreaterThanOrEqualToThreshold&EvaluationPeriods=1",
	"PutCompositeAlarm":       "AlarmName=x&AlarmRule=x",
	"DescribeAlarms":          "",
	"DescribeAlarmsForMetric": "MetricName=x&Namespace=x",
	"DeleteAlarms":            "AlarmNames.member.1=x",
	"SetAlarmState":           "AlarmName=x&StateReason=x&StateValue=OK",
	"EnableAlarmActions":      "AlarmNames.member.1=x",
	"DisableAlarmActions":     "AlarmNames.member.1=x",
	"DescribeAlarmHistory":    "",
	"TagResource":             "ResourceARN=x&Tags.member.1.Key=x&Tags.member.1.Value=x",
	"UntagResource":           "ResourceARN=x&TagKeys.member.1=x",
	"ListTagsForResource":     "ResourceARN=x",
}
