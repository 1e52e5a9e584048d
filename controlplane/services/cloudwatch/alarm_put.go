package cloudwatch

import (
	"math"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

func invalid(format string, args ...any) error { return apierr.New("ValidationError", format, args...) }

// The limits on alarms.
const (
	maxDay        = 86400  // seconds that an alarm with periods under an hour looks back
	maxWeek       = 604800 // the same for an alarm with longer periods
	maxOfAlarm    = 20     // queries
	maxExpression = 2048
)

var queryID = lazy.Regexp(`^[a-z][a-zA-Z0-9_]{0,254}$`)

func (a *api) putMetricAlarm(c *action.Call, in *cloudwatch.PutMetricAlarmInput) (*cloudwatch.PutMetricAlarmResult, error) {
	row := model.Alarm{
		Owned: c.Owner(), Name: *in.AlarmName, Description: ptr.Val(in.AlarmDescription), Compare: *in.ComparisonOperator, Limit: ptr.Val(in.Threshold),
		N: int(*in.EvaluationPeriods), M: int(ptr.Val(in.DatapointsToAlarm)), Missing: ptr.Val(in.TreatMissingData), Few: ptr.Val(in.EvaluateLowSampleCountPercentile),
		Quiet: !ptr.Or(in.ActionsEnabled, true), OnOK: in.OKActions, OnAlarm: in.AlarmActions, OnNoData: in.InsufficientDataActions,
	}
	var err error
	if in.Metrics != nil {
		row.Queries, row.Of, err = watchedQueries(in)
	} else {
		row.Queries, err = watchedMetric(in)
	}
	if err != nil {
		return nil, err
	}
	request := metric.Request{Queries: row.Queries}
	if _, err := request.Answer(c, nil); err != nil {
		return nil, refusal(err)
	}
	row.Band = ptr.Val(in.ThresholdMetricId)
	if err := checkBand(&row); err != nil {
		return nil, err
	}
	longest := request.Period()
	switch {
	case longest < 10:
		return nil, invalid("The Period of an alarm must be at least 10 seconds.")
	case in.Threshold == nil && row.Band == "":
		return nil, invalid("Threshold is required.")
	case math.IsNaN(row.Limit) || math.IsInf(row.Limit, 0):
		return nil, invalid("The Threshold must be a number.")
	case row.M > row.N:
		return nil, invalid("DatapointsToAlarm (%d) must not exceed EvaluationPeriods (%d).", row.M, row.N)
	case row.N > maxWeek/longest || (longest < 3600 && row.N > maxDay/longest):
		return nil, invalid("EvaluationPeriods multiplied by Period must not exceed one day, or one week if Period is an hour or longer.")
	case !slices.Contains([]string{"", "missing", "ignore", "breaching", "notBreaching"}, row.Missing):
		return nil, invalid("TreatMissingData %q is not valid. Valid values are missing, ignore, breaching and notBreaching.", apierr.Clip(row.Missing))
	case !slices.Contains([]string{"", "evaluate", "ignore"}, row.Few):
		return nil, invalid("EvaluateLowSampleCountPercentile %q is not valid. Valid values are evaluate and ignore.", apierr.Clip(row.Few))
	}
	return nil, a.keep(c, row, in.RequestTags())
}

// keep stores a user's alarm, which from then on acts with that user's permissions. As in CloudWatch, only a new alarm
// takes the request's tags.
func (a *api) keep(c *action.Call, row model.Alarm, tags []wire.Tag) (err error) {
	if slices.ContainsFunc(row.AllActions(), a.Alarms.NeedsPermission) {
		if row.ActsFor, err = a.Delegate(c, principal, "", row.ARN()); err != nil {
			return err
		}
	}
	for _, target := range row.AllActions() {
		if err := a.Alarms.Check(c, &row, target); err != nil {
			return invalid("%s", err)
		}
		if err := a.Alarms.Allowed(c, c.Tx, &row, target); err != nil {
			return err
		}
	}
	old := alarm.Get(c, row.Owned, row.Name)
	if old != nil && (old.Rule == "") != (row.Rule == "") {
		return invalid("An alarm named %s already exists with a different type (metric or composite). "+
			"Delete it first, or choose another name.", apierr.Clip(row.Name))
	}
	if old == nil {
		if row.Tags, err = tagRule.Add(nil, tags); err != nil {
			return err
		}
	}
	return alarm.Put(c.Tx, row)
}

// watchedMetric is the query of an alarm on one metric.
func watchedMetric(in *cloudwatch.PutMetricAlarmInput) ([]model.MetricQuery, error) {
	stat := ptr.Val(in.Statistic) + ptr.Val(in.ExtendedStatistic)
	switch {
	case in.MetricName == nil || in.Namespace == nil:
		return nil, invalid("Specify either Namespace and MetricName, or Metrics.")
	case in.Period == nil:
		return nil, invalid("Period is required for an alarm on a metric.")
	case (in.Statistic == nil) == (in.ExtendedStatistic == nil):
		return nil, invalid("An alarm on a metric requires either Statistic or ExtendedStatistic.")
	}
	q := model.MetricQuery{Metric: metricOf(*in.Namespace, *in.MetricName, in.Dimensions), Stat: stat, Unit: ptr.Val(in.Unit), Period: int(*in.Period)}
	return []model.MetricQuery{q}, checkStat(q)
}

func metricOf(namespace, name string, dimensions []*cloudwatch.Dimension) model.Metric {
	m := model.Metric{Namespace: namespace, Name: name}
	for _, d := range dimensions {
		m.Dimensions = append(m.Dimensions, model.Dimension{Name: *d.Name, Value: *d.Value})
	}
	m.Dimensions = alarm.Ordered(m.Dimensions)
	return m
}

func checkStat(q model.MetricQuery) error {
	simple := slices.Contains([]string{"SampleCount", "Average", "Sum", "Minimum", "Maximum"}, q.Stat)
	_, _, extended := metric.Extended(q.Stat)
	switch {
	case !simple && !extended:
		return invalid("The statistic %q is not valid. "+
			"Use SampleCount, Average, Sum, Minimum, Maximum, or an extended statistic such as p99, tm90, wm90, tc90 or ts90.", apierr.Clip(q.Stat))
	case !goodPeriod(q.Period):
		return invalid("Period must be 1, 5, 10, 20, 30 or a multiple of 60 seconds, not %d.", q.Period)
	}
	return nil
}

// goodPeriod reports whether a query may have a period of some seconds.
func goodPeriod(p int) bool {
	return slices.Contains([]int{1, 5, 10, 20, 30}, p) || (p > 0 && p%60 == 0)
}

// watchedQueries returns the queries of an alarm with Metrics, and identifies the query that is compared with the
// threshold.
func watchedQueries(in *cloudwatch.PutMetricAlarmInput) (out []model.MetricQuery, of string, err error) {
	if in.MetricName != nil || in.Namespace != nil || in.Statistic != nil || in.ExtendedStatistic != nil || in.Period != nil || len(in.Dimensions) > 0 || in.Unit != nil {
		return nil, "", invalid("Specify either Metrics or a single metric, not both.")
	}
	if out, err = queries(in.Metrics, maxOfAlarm); err != nil {
		return nil, "", err
	}
	for _, q := range out {
		switch {
		case q.Hidden, q.ID == ptr.Val(in.ThresholdMetricId):
		case of != "":
			return nil, "", invalid("Both %s and %s return data, but an alarm can evaluate only one query. "+
				"Set ReturnData to false on the others.", of, q.ID)
		default:
			of = q.ID
		}
	}
	if of == "" {
		return nil, "", invalid("No query in Metrics returns data. Set ReturnData to true on one query.")
	}
	return out, of, nil
}

// queries validates and converts a request's metric queries.
func queries(in []*cloudwatch.MetricDataQuery, most int) (out []model.MetricQuery, err error) {
	if len(in) == 0 || len(in) > most {
		return nil, invalid("A request must have 1 to %d metric queries, but this request has %d.", most, len(in))
	}
	seen := map[string]bool{}
	for _, x := range in {
		q := model.MetricQuery{ID: *x.Id, Expression: ptr.Val(x.Expression), Label: ptr.Val(x.Label), Period: int(ptr.Val(x.Period)), Hidden: x.ReturnData != nil && !*x.ReturnData}
		switch {
		case !queryID.MatchString(q.ID):
			return nil, invalid("The Id %q is not valid. It must start with a lowercase letter and contain only "+
				"letters, digits and underscores.", apierr.Clip(q.ID))
		case seen[q.ID]:
			return nil, invalid("More than one query has the Id %s.", q.ID)
		case q.Expression != "" && (x.MetricStat != nil || len(q.Expression) > maxExpression || (x.Period != nil && !goodPeriod(q.Period))):
			return nil, invalid("The query %s is not valid. An Expression must not exceed %d characters or be combined with MetricStat, and "+
				"Period must be a valid metric period.", q.ID, maxExpression)
		case q.Expression != "":
			seen[q.ID], out = true, append(out, q)
			continue
		case x.MetricStat == nil || x.MetricStat.Metric.MetricName == nil || x.MetricStat.Metric.Namespace == nil:
			return nil, invalid("The query %s requires a MetricStat whose Metric has a Namespace and a MetricName.", q.ID)
		}
		seen[q.ID] = true
		s := x.MetricStat
		q.Metric = metricOf(*s.Metric.Namespace, *s.Metric.MetricName, s.Metric.Dimensions)
		q.Stat, q.Unit, q.Period = *s.Stat, ptr.Val(s.Unit), int(*s.Period)
		if err := checkStat(q); err != nil {
			return nil, err
		}
		out = append(out, q)
	}
	return out, nil
}
