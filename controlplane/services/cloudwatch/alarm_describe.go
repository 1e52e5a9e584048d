package cloudwatch

import (
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The two kinds of alarms.
const (
	ofMetrics = "MetricAlarm"
	ofAlarms  = "CompositeAlarm"
)

func kindOf(composite bool) string {
	if composite {
		return ofAlarms
	}
	return ofMetrics
}

// describeAlarms leaves composite alarms out unless asked, as CloudWatch does.
func describeAlarms(c *action.Call, in *cloudwatch.DescribeAlarmsInput) (*cloudwatch.DescribeAlarmsOutput, error) {
	if in.AlarmNames != nil && in.AlarmNamePrefix != nil {
		return nil, invalid("AlarmNames and AlarmNamePrefix cannot be used together.")
	}
	kinds := in.AlarmTypes
	if len(kinds) == 0 {
		kinds = []string{ofMetrics}
	}
	family, err := relatives(c, in)
	if err != nil {
		return nil, err
	}
	match := func(a *model.Alarm) bool {
		does := func(arn string) bool { return strings.HasPrefix(arn, ptr.Val(in.ActionPrefix)) }
		return (family != nil || slices.Contains(kinds, kindOf(a.Rule != ""))) && (family == nil || family[a.Name]) &&
			(in.StateValue == nil || a.State == *in.StateValue) && strings.HasPrefix(a.Name, ptr.Val(in.AlarmNamePrefix)) &&
			(in.ActionPrefix == nil || slices.ContainsFunc(a.AllActions(), does))
	}
	from := func(name string) iter.Seq[*model.Alarm] {
		if len(in.AlarmNames) == 0 {
			return alarm.Of(c, c.Owner(), max(name, ptr.Val(in.AlarmNamePrefix)))
		}
		return func(yield func(*model.Alarm) bool) {
			for _, name := range slices.Compact(slices.Sorted(slices.Values(in.AlarmNames))) {
				if a := alarm.Get(c, c.Owner(), name); a != nil && !yield(a) {
					return
				}
			}
		}
	}
	rows, next, err := kit.Page(c, pager(100), in.MaxRecords, in.NextToken, kit.Listing[*model.Alarm]{
		Name: "DescribeAlarms", From: from, Key: func(a *model.Alarm) string { return a.Name }, Match: match,
	})
	out := &cloudwatch.DescribeAlarmsOutput{MetricAlarms: []*cloudwatch.MetricAlarm{}, CompositeAlarms: []*cloudwatch.CompositeAlarm{}, NextToken: next}
	for _, a := range rows {
		if a.Rule != "" {
			out.CompositeAlarms = append(out.CompositeAlarms, toComposite(a))
		} else {
			out.MetricAlarms = append(out.MetricAlarms, toAlarm(a))
		}
	}
	return out, err
}

// relatives returns the children of a composite alarm, or the composite parents of an alarm. It returns nil if the
// request asks for neither.
func relatives(c *action.Call, in *cloudwatch.DescribeAlarmsInput) (map[string]bool, error) {
	if in.ChildrenOfAlarmName == nil && in.ParentsOfAlarmName == nil {
		return nil, nil
	}
	if in.ChildrenOfAlarmName != nil && in.ParentsOfAlarmName != nil {
		return nil, invalid("ChildrenOfAlarmName and ParentsOfAlarmName cannot be used together.")
	}
	out := map[string]bool{}
	for a := range alarm.Of(c, c.Owner(), "") {
		if a.Rule == "" {
			continue
		}
		rule, err := alarm.ParseRule(a.Rule)
		if err != nil {
			return nil, err
		}
		for _, name := range rule.Names {
			if a.Name == ptr.Val(in.ChildrenOfAlarmName) {
				out[name] = true
			}
			if name == ptr.Val(in.ParentsOfAlarmName) {
				out[a.Name] = true
			}
		}
	}
	return out, nil
}

func describeAlarmsForMetric(c *action.Call, in *cloudwatch.DescribeAlarmsForMetricInput) (*cloudwatch.DescribeAlarmsForMetricOutput, error) {
	want := metricOf(*in.Namespace, *in.MetricName, in.Dimensions)
	out := &cloudwatch.DescribeAlarmsForMetricOutput{MetricAlarms: []*cloudwatch.MetricAlarm{}}
	for a := range alarm.Of(c, c.Owner(), "") {
		if slices.ContainsFunc(a.Queries, func(q model.MetricQuery) bool {
			m := q.Metric
			return m.Namespace == want.Namespace && m.Name == want.Name && slices.Equal(m.Dimensions, want.Dimensions) &&
				(in.Statistic == nil || q.Stat == *in.Statistic) && (in.ExtendedStatistic == nil || q.Stat == *in.ExtendedStatistic) &&
				(in.Period == nil || int64(q.Period) == *in.Period) && (in.Unit == nil || q.Unit == *in.Unit)
		}) {
			out.MetricAlarms = append(out.MetricAlarms, toAlarm(a))
		}
	}
	return out, nil
}

// orEmpty never returns nil, so that an answer has an empty list instead of no list.
func orEmpty(s []string) []string { return append([]string{}, s...) }

func toAlarm(a *model.Alarm) *cloudwatch.MetricAlarm {
	out := &cloudwatch.MetricAlarm{
		AlarmName: &a.Name, AlarmArn: new(a.ARN()), AlarmDescription: ptr.NonZero(a.Description), AlarmConfigurationUpdatedTimestamp: &a.Configured,
		ActionsEnabled: new(!a.Quiet), OKActions: orEmpty(a.OnOK), AlarmActions: orEmpty(a.OnAlarm), InsufficientDataActions: orEmpty(a.OnNoData),
		StateValue: &a.State, StateReason: &a.Reason, StateReasonData: ptr.NonZero(a.ReasonData), StateUpdatedTimestamp: &a.Updated, StateTransitionedTimestamp: &a.Turned,
		EvaluationPeriods: new(int64(a.N)), Threshold: thresholdOf(a), ThresholdMetricId: ptr.NonZero(a.Band), ComparisonOperator: &a.Compare,
		TreatMissingData: ptr.NonZero(a.Missing), EvaluateLowSampleCountPercentile: ptr.NonZero(a.Few),
	}
	if a.M != a.N {
		out.DatapointsToAlarm = new(int64(a.M))
	}
	if len(a.Queries) == 1 && a.Queries[0].ID == "" {
		q := &a.Queries[0]
		out.Namespace, out.MetricName, out.Dimensions = &q.Metric.Namespace, &q.Metric.Name, toDimensions(q.Metric.Dimensions)
		out.Period, out.Unit = new(int64(q.Period)), ptr.NonZero(q.Unit)
		if _, _, extended := metric.Extended(q.Stat); extended {
			out.ExtendedStatistic = &q.Stat
		} else {
			out.Statistic = &q.Stat
		}
		return out
	}
	out.Metrics = kit.Map(a.Queries, toQuery)
	return out
}

func toDimensions(of []model.Dimension) []*cloudwatch.Dimension {
	return kit.Map(of, func(d model.Dimension) *cloudwatch.Dimension {
		return &cloudwatch.Dimension{Name: &d.Name, Value: &d.Value}
	})
}

func toMetric(m model.Metric) *cloudwatch.Metric {
	return &cloudwatch.Metric{Namespace: &m.Namespace, MetricName: &m.Name, Dimensions: toDimensions(m.Dimensions)}
}

func toQuery(q model.MetricQuery) *cloudwatch.MetricDataQuery {
	out := &cloudwatch.MetricDataQuery{Id: &q.ID, Label: ptr.NonZero(q.Label), ReturnData: new(!q.Hidden)}
	if q.Expression != "" {
		out.Expression, out.Period = &q.Expression, ptr.NonZero(int64(q.Period))
		return out
	}
	out.MetricStat = &cloudwatch.MetricStat{Metric: toMetric(q.Metric), Period: new(int64(q.Period)), Stat: &q.Stat, Unit: ptr.NonZero(q.Unit)}
	return out
}

func describeAlarmHistory(c *action.Call, in *cloudwatch.DescribeAlarmHistoryInput) (*cloudwatch.DescribeAlarmHistoryOutput, error) {
	history := store.AlarmHistory.Prefix(c, store.Key(c.Account, c.Region, ""))
	if in.AlarmName != nil {
		history = store.AlarmHistoryByAlarm.All(c, alarm.ID(c.Owner(), *in.AlarmName))
	}
	var rows []*model.AlarmHistory
	for h := range history {
		if ptr.Or(in.HistoryItemType, h.Kind) == h.Kind && (len(in.AlarmTypes) == 0 || slices.Contains(in.AlarmTypes, kindOf(h.Composite))) &&
			!h.At.Before(ptr.Val(in.StartDate)) && (in.EndDate == nil || !h.At.After(*in.EndDate)) {
			rows = append(rows, h)
		}
	}
	// The default order is newest first, but page keys must ascend.
	newestFirst := ptr.Val(in.ScanBy) != "TimestampAscending"
	if newestFirst {
		slices.Reverse(rows)
	}
	key := func(h *model.AlarmHistory) string {
		if newestFirst {
			return inverted(h.ID)
		}
		return h.ID
	}
	taken, next, err := kit.Page(c, pager(100), in.MaxRecords, in.NextToken, kit.Listing[*model.AlarmHistory]{
		Name: "DescribeAlarmHistory" + ptr.Val(in.ScanBy), Rows: slices.Values(rows), Key: key,
	})
	out := &cloudwatch.DescribeAlarmHistoryOutput{AlarmHistoryItems: []*cloudwatch.AlarmHistoryItem{}, NextToken: next}
	for _, h := range taken {
		out.AlarmHistoryItems = append(out.AlarmHistoryItems, &cloudwatch.AlarmHistoryItem{
			AlarmName: &h.Alarm, AlarmType: new(kindOf(h.Composite)), Timestamp: new(h.At.Truncate(time.Millisecond)), HistoryItemType: &h.Kind, HistorySummary: &h.Summary, HistoryData: &h.Data,
		})
	}
	return out, err
}

// inverted maps an ASCII key to a key that sorts in the opposite order, so that the newest comes first.
func inverted(key string) string {
	b := []byte(key)
	for i := range b {
		b[i] = 0x7f - b[i]&0x7f
	}
	return string(b)
}
