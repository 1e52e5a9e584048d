// Code generated from gen/models and gen/members/cloudwatch.txt; DO NOT EDIT.

package cloudwatch_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, cloudwatch.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, cloudwatch.Service, table) }

var table = wiretest.Table{
	"PutDashboard": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.PutDashboardInput), new(cloudwatch.PutDashboardOutput)
	},
	"GetDashboard": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.GetDashboardInput), new(cloudwatch.GetDashboardOutput)
	},
	"ListDashboards": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.ListDashboardsInput), new(cloudwatch.ListDashboardsOutput)
	},
	"DeleteDashboards": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.DeleteDashboardsInput), new(cloudwatch.DeleteDashboardsOutput)
	},
	"PutMetricData": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.PutMetricDataInput), new(cloudwatch.PutMetricDataResult)
	},
	"GetMetricData": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.GetMetricDataInput), new(cloudwatch.GetMetricDataOutput)
	},
	"GetMetricStatistics": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.GetMetricStatisticsInput), new(cloudwatch.GetMetricStatisticsOutput)
	},
	"ListMetrics": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.ListMetricsInput), new(cloudwatch.ListMetricsOutput)
	},
	"PutMetricAlarm": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.PutMetricAlarmInput), new(cloudwatch.PutMetricAlarmResult)
	},
	"PutCompositeAlarm": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.PutCompositeAlarmInput), new(cloudwatch.PutCompositeAlarmResult)
	},
	"DescribeAlarms": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.DescribeAlarmsInput), new(cloudwatch.DescribeAlarmsOutput)
	},
	"DescribeAlarmsForMetric": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.DescribeAlarmsForMetricInput), new(cloudwatch.DescribeAlarmsForMetricOutput)
	},
	"DeleteAlarms": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.DeleteAlarmsInput), new(cloudwatch.DeleteAlarmsResult)
	},
	"SetAlarmState": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.SetAlarmStateInput), new(cloudwatch.SetAlarmStateResult)
	},
	"EnableAlarmActions": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.EnableAlarmActionsInput), new(cloudwatch.EnableAlarmActionsResult)
	},
	"DisableAlarmActions": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.DisableAlarmActionsInput), new(cloudwatch.DisableAlarmActionsResult)
	},
	"DescribeAlarmHistory": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.DescribeAlarmHistoryInput), new(cloudwatch.DescribeAlarmHistoryOutput)
	},
	"TagResource": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.TagResourceInput), new(cloudwatch.TagResourceOutput)
	},
	"UntagResource": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.UntagResourceInput), new(cloudwatch.UntagResourceOutput)
	},
	"ListTagsForResource": func() (query.Decodable, protocol.Output) {
		return new(cloudwatch.ListTagsForResourceInput), new(cloudwatch.ListTagsForResourceOutput)
	},
}
