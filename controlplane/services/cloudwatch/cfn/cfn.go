// Package cfn has the CloudFormation providers of CloudWatch.
package cfn

import (
	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{alarm, dashboard}

var alarm = &provider.Provider{
	Type: "AWS::CloudWatch::Alarm", Key: "AlarmNames", Name: provider.Name{Property: "AlarmName", Max: 255},
	Filled: map[string]string{"Metrics.ReturnData": "true"},
	Tags:   provider.ByAttribute("Arn"), Rename: map[string]string{"Arn": "AlarmArn"},
	Create: provider.Op{Action: "cloudwatch:PutMetricAlarm"},
	Read:   provider.Op{Action: "cloudwatch:DescribeAlarms", Result: "MetricAlarms.0"},
	Delete: provider.Op{Action: "cloudwatch:DeleteAlarms"},
	Settings: []provider.Setting{{
		Properties: []string{
			"ActionsEnabled", "AlarmActions", "AlarmDescription", "ComparisonOperator", "DatapointsToAlarm", "Dimensions",
			"EvaluateLowSampleCountPercentile", "EvaluationPeriods", "ExtendedStatistic", "InsufficientDataActions", "MetricName",
			"Metrics", "Namespace", "OKActions", "Period", "Statistic", "Threshold", "ThresholdMetricId", "TreatMissingData", "Unit",
		},
		Set: provider.Op{Action: "cloudwatch:PutMetricAlarm", Key: "AlarmName"},
	}},
}

var dashboard = &provider.Provider{
	Type: "AWS::CloudWatch::Dashboard", Key: "DashboardName", Name: provider.Name{Property: "DashboardName", Max: 255},
	Create:   provider.Op{Action: "cloudwatch:PutDashboard"},
	Read:     provider.Op{Action: "cloudwatch:GetDashboard"},
	Delete:   provider.Op{Action: "cloudwatch:DeleteDashboards", Key: "DashboardNames"},
	Settings: []provider.Setting{{Properties: []string{"DashboardBody"}, Set: provider.Op{Action: "cloudwatch:PutDashboard"}}},
}
