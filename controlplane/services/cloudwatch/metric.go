package cloudwatch

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The limits of one request.
const (
	maxStatistics = 1440
	maxQueries    = 500
	maxPoints     = 100_800
	metricsAPage  = 500
)

// These actions do not change the state, so any server answers them from its own copy.
func (a *api) registerMetrics(r *wire.Registry[*action.Call]) {
	const service, resource = "cloudwatch", "metric"
	wire.Handle(r, wire.Spec{Service: service, Name: "PutMetricData", Resource: resource}, a.putMetricData)
	wire.Handle(r, wire.Spec{Service: service, Name: "GetMetricStatistics", Resource: resource}, a.getMetricStatistics)
	wire.Handle(r, wire.Spec{Service: service, Name: "GetMetricData", Resource: resource, Partial: "no SEARCH or Metrics Insights"}, a.getMetricData)
	wire.Handle(r, wire.Spec{Service: service, Name: "ListMetrics", Resource: resource}, a.listMetrics)
}

// firstPeriod rounds a start time down as CloudWatch does: to the finest step that is kept for its age.
func firstPeriod(start time.Time, period int) time.Time {
	switch age := time.Since(start); {
	case age > metric.KeepFiveMinutes:
		return start.Truncate(time.Hour)
	case age > metric.KeepSamples:
		return start.Truncate(5 * time.Minute)
	}
	return start.Truncate(time.Duration(min(period, 60)) * time.Second)
}

// refusal tells the caller what is wrong with a query.
func refusal(err error) error {
	if errors.Is(err, metric.ErrQuery) {
		return invalid("%s", err)
	}
	return err
}

func (a *api) getMetricStatistics(c *action.Call, in *cloudwatch.GetMetricStatisticsInput) (*cloudwatch.GetMetricStatisticsOutput, error) {
	period := int(*in.Period)
	switch {
	case !in.StartTime.Before(*in.EndTime):
		return nil, badValue("The parameter StartTime must be less than the parameter EndTime.")
	case !goodPeriod(period):
		return nil, badValue("The parameter Period must be 1, 5, 10, 20, 30 or a multiple of 60.")
	case len(in.Statistics)+len(in.ExtendedStatistics) == 0:
		return nil, badCombination("Must specify either Statistics or ExtendedStatistics.")
	case (in.EndTime.Unix()-in.StartTime.Unix())/int64(period) > maxStatistics:
		return nil, badCombination("You have requested more than %d datapoints, which exceeds the limit. Increase the Period, or decrease the time range.", maxStatistics)
	case a.Metrics == nil:
		return nil, errNoMetrics
	}
	for _, stat := range in.ExtendedStatistics {
		if _, _, ok := metric.Extended(stat); !ok {
			return nil, badValue("The extended statistic %q is not valid. Examples of valid values are p99, tm90, wm90, tc90 and ts90.", apierr.Clip(stat))
		}
	}
	from := firstPeriod(*in.StartTime, period)
	series, err := a.Metrics.Read(c, c.Owner(), metricOf(*in.Namespace, *in.MetricName, in.Dimensions), from, *in.EndTime)
	if err != nil {
		return nil, refusal(err)
	}
	units := map[string]bool{}
	for _, s := range series {
		units[cmp.Or(ptr.Val(in.Unit), s.Unit)] = true
	}
	out := &cloudwatch.GetMetricStatisticsOutput{Label: in.MetricName, Datapoints: []*cloudwatch.Datapoint{}}
	for _, unit := range slices.Sorted(maps.Keys(units)) {
		periods := metric.Periods(series, unit, from, period)
		for _, at := range slices.Sorted(maps.Keys(periods)) {
			p := toDatapoint(periods[at], in)
			p.Timestamp, p.Unit = new(time.Unix(at, 0).UTC()), &unit
			out.Datapoints = append(out.Datapoints, p)
		}
	}
	return out, nil
}

func toDatapoint(p metric.Period, in *cloudwatch.GetMetricStatisticsInput) *cloudwatch.Datapoint {
	asked := func(stat string) *float64 {
		if !slices.Contains(in.Statistics, stat) {
			return nil
		}
		v, _ := p.Statistic(stat) // every period has these
		return &v
	}
	out := &cloudwatch.Datapoint{SampleCount: asked("SampleCount"), Average: asked("Average"), Sum: asked("Sum"), Minimum: asked("Minimum"), Maximum: asked("Maximum")}
	for _, stat := range in.ExtendedStatistics {
		if v, ok := p.Statistic(stat); ok {
			if out.ExtendedStatistics == nil {
				out.ExtendedStatistics = map[string]float64{}
			}
			out.ExtendedStatistics[stat] = v
		}
	}
	return out
}

func (a *api) getMetricData(c *action.Call, in *cloudwatch.GetMetricDataInput) (*cloudwatch.GetMetricDataOutput, error) {
	asked, err := queries(in.MetricDataQueries, maxQueries)
	switch {
	case err != nil:
		return nil, err
	case !in.StartTime.Before(*in.EndTime):
		return nil, invalid("The parameter EndTime must be greater than StartTime.")
	case a.Metrics == nil:
		return nil, errNoMetrics
	}
	zone, err := labelZone(in.LabelOptions)
	if err != nil {
		return nil, err
	}
	labelMetrics(c.Owner(), asked)
	r := metric.Request{Owner: c.Owner(), Queries: asked, To: *in.EndTime, Detector: alarm.Detectors(c, c.Owner())}
	r.From = firstPeriod(*in.StartTime, r.Period())
	lines, err := r.Answer(c, a.Metrics)
	if err != nil {
		return nil, refusal(err)
	}
	asked = slices.DeleteFunc(asked, func(q model.MetricQuery) bool { return q.Hidden })
	shown, more, err := pageOfTimes(in, asked, lines)
	if err != nil {
		return nil, err
	}
	out := &cloudwatch.GetMetricDataOutput{MetricDataResults: []*cloudwatch.MetricDataResult{}, Messages: []*cloudwatch.MessageData{}}
	status := "Complete"
	if more {
		status, out.NextToken = "PartialData", new(strconv.FormatInt(shown[len(shown)-1], 10))
	}
	for _, q := range asked {
		for _, l := range lines[q.ID] {
			label := resultLabel(q, l, zone)
			x := &cloudwatch.MetricDataResult{Id: &q.ID, Label: &label, StatusCode: &status, Timestamps: []time.Time{}, Values: []float64{}}
			for _, at := range shown {
				if v, ok := l.Values[at]; ok {
					x.Timestamps, x.Values = append(x.Timestamps, time.Unix(at, 0).UTC()), append(x.Values, v)
				}
			}
			out.MetricDataResults = append(out.MetricDataResults, x)
		}
	}
	return out, nil
}

// pageOfTimes returns the times that a page shows, in its order. A token is the last time of the page before.
func pageOfTimes(in *cloudwatch.GetMetricDataInput, asked []model.MetricQuery, lines map[string][]metric.Line) (times []int64, more bool, err error) {
	after, err := strconv.ParseInt(cmp.Or(ptr.Val(in.NextToken), "0"), 10, 64)
	if err != nil {
		return nil, false, apierr.New("InvalidNextToken", "The NextToken is not valid. Pass the token of the previous response, unchanged.")
	}
	ascending, points := ptr.Val(in.ScanBy) == "TimestampAscending", map[int64]int64{}
	for _, q := range asked {
		for _, l := range lines[q.ID] {
			for at := range l.Values {
				if after == 0 || (at != after && at > after == ascending) {
					points[at]++
				}
			}
		}
	}
	times = slices.Sorted(maps.Keys(points))
	if !ascending {
		slices.Reverse(times)
	}
	room := min(cmp.Or(ptr.Val(in.MaxDatapoints), maxPoints), maxPoints)
	for i, at := range times {
		if room -= points[at]; room < 0 && i > 0 {
			return times[:i], true, nil
		}
	}
	return times, false, nil
}

func (a *api) listMetrics(c *action.Call, in *cloudwatch.ListMetricsInput) (*cloudwatch.ListMetricsOutput, error) {
	if a.Metrics == nil {
		return nil, errNoMetrics
	}
	since := metric.MaxAge
	if in.RecentlyActive != nil {
		since = 3 * time.Hour
	}
	all, err := a.Metrics.List(c, c.Owner(), ptr.Val(in.Namespace), ptr.Val(in.MetricName), time.Now().Add(-since))
	if err != nil {
		return nil, err
	}
	named := map[string]model.Metric{}
	for _, m := range all {
		named[fmt.Sprintf("%q", m)] = m
	}
	names, next, err := kit.Page(c, pager(metricsAPage), nil, in.NextToken, kit.Listing[string]{
		Name: "ListMetrics", Rows: slices.Values(slices.Sorted(maps.Keys(named))), Key: func(name string) string { return name },
		Match: func(name string) bool {
			return !slices.ContainsFunc(in.Dimensions, func(f *cloudwatch.DimensionFilter) bool {
				return !slices.ContainsFunc(named[name].Dimensions, func(d model.Dimension) bool { return d.Name == *f.Name && (f.Value == nil || d.Value == *f.Value) })
			})
		},
	})
	metrics := kit.Map(names, func(name string) *cloudwatch.Metric { return toMetric(named[name]) })
	return &cloudwatch.ListMetricsOutput{Metrics: metrics, NextToken: next}, err
}
