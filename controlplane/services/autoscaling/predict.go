package autoscaling

import (
	"cmp"
	"context"
	"iter"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	day = 24 * time.Hour
	// A forecast uses daysBack days of history. ahead is how far it reaches into the future.
	daysBack, ahead = 14, 2 * day
)

// prediction is the parsed configuration of a predictive scaling policy.
type prediction struct {
	*autoscaling.PredictiveScalingConfiguration
	load model.Metric
	// anHour is the number of load samples in an hour: one every ten seconds for CPU, and otherwise one a minute.
	anHour, target float64
}

func predictionOf(g *model.ScalingGroup, in *autoscaling.PredictiveScalingConfiguration) (prediction, error) {
	p := prediction{PredictiveScalingConfiguration: in, anHour: 60}
	if in == nil || len(in.MetricSpecifications) != 1 {
		return p, invalid("A predictive scaling policy requires a PredictiveScalingConfiguration with one metric specification.")
	}
	s := in.MetricSpecifications[0]
	pair, load := ptr.Val(s.PredefinedMetricPairSpecification), ptr.Val(s.PredefinedLoadMetricSpecification)
	kind := strings.NewReplacer("ASGTotal", "ASG", "TargetGroup", "").Replace(ptr.Val(cmp.Or(pair.PredefinedMetricType, load.PredefinedMetricType)))
	balancer, group, labelled := strings.Cut(ptr.Val(cmp.Or(pair.ResourceLabel, load.ResourceLabel)), "/targetgroup/")
	switch p.target = ptr.Val(s.TargetValue); {
	case !(p.target > 0) || ptr.Val(in.SchedulingBufferTime) > 3600 || ptr.Val(in.MaxCapacityBuffer) > 100:
		return p, invalid("TargetValue must be positive, SchedulingBufferTime at most 3600, and MaxCapacityBuffer at most 100.")
	case kind == "" || s.CustomizedLoadMetricSpecification != nil || s.CustomizedScalingMetricSpecification != nil || s.CustomizedCapacityMetricSpecification != nil:
		return p, invalid("Predictive scaling supports only predefined metrics. Specify a PredefinedMetricPairSpecification.")
	case kind == "ALBRequestCount" && !labelled:
		return p, invalid("ALBRequestCount requires a ResourceLabel such as app/NAME/ID/targetgroup/NAME/ID.")
	case kind == "ALBRequestCount":
		p.load = metric.Named("AWS/ApplicationELB", "RequestCount", "LoadBalancer", balancer, "TargetGroup", "targetgroup/"+group)
	default:
		p.load = metric.Named("AWS/EC2", strings.TrimPrefix(kind, "ASG"), "AutoScalingGroupName", g.Name)
		if kind == "ASGCPUUtilization" {
			p.anHour = 360
		}
	}
	return p, nil
}

// Forecaster is the control loop of predictive scaling policies. Its keys are the groups that have such a policy.
type Forecaster struct{ Metrics metric.Store }

// history caches the load of past hours while forecasts are computed.
type history struct {
	prediction
	from  metric.Store
	owner model.Owned
	now   time.Time
	sums  map[int64]metric.Sample
	most  int64 // the largest capacity, in the group's unit
}

func (f Forecaster) history(g *model.ScalingGroup, p model.ScalingPolicy, now time.Time) (*history, error) {
	how, err := predictionOf(g, kept[autoscaling.PutScalingPolicyType](p.Request).PredictiveScalingConfiguration)
	return &history{how, f.Metrics, g.Owned, now, map[int64]metric.Sample{}, maxCapacity(g)}, err
}

func (h *history) sum(ctx context.Context, hour time.Time) (metric.Sample, error) {
	total, known := h.sums[hour.Unix()]
	if known || h.from == nil || hour.Add(time.Hour).After(h.now) {
		return total, nil
	}
	all, err := h.from.Read(ctx, h.owner, h.load, hour, hour.Add(time.Hour))
	for _, s := range all {
		for _, x := range s.Samples {
			total.Add(x)
		}
	}
	h.sums[hour.Unix()] = total
	return total, err
}

// forecast returns the expected load in an hour, and the capacity that it needs. The load is the mean of the same hour
// on the same weekday of the last two weeks. If those hours have no data, it uses the same hour of all days with data.
// Without any data there is no forecast.
func (h *history) forecast(ctx context.Context, hour time.Time) (load float64, capacity int64, known bool, err error) {
	var weekly, daily metric.Sample
	for back := 1; back <= daysBack; back++ {
		then, err := h.sum(ctx, hour.Add(-time.Duration(back)*day))
		if err != nil {
			return 0, 0, false, err
		}
		if then.Count == 0 {
			continue
		}
		daily.Add(metric.One(hour, then.Sum))
		if back%7 == 0 {
			weekly.Add(metric.One(hour, then.Sum))
		}
	}
	of := cmp.Or(weekly, daily)
	if of.Count == 0 {
		return 0, 0, false, nil
	}
	load = of.Sum / of.Count / h.anHour
	return load, int64(min(math.Ceil(load/h.target), float64(h.most))), true, nil
}

// Keys yields the groups that have a predictive policy.
func (Forecaster) Keys(v store.View) iter.Seq[string] {
	return reconcile.Where(store.ScalingGroups, store.ScalingGroups.List(v), func(g *model.ScalingGroup) bool { return len(predictive(g)) > 0 })
}

// predictive returns the requests that created a group's predictive policies.
func predictive(g *model.ScalingGroup) (out []string) {
	for _, p := range ptr.Val(g).Policies {
		if p.Type == model.PolicyPredictive {
			out = append(out, p.Request)
		}
	}
	return out
}

// Hint reports a group whose predictive policies have changed.
func (Forecaster) Hint(_ store.View, w store.Write, hint func(string)) {
	if was, is, _ := store.ScalingGroups.In(w); is != nil && !slices.Equal(predictive(was), predictive(is)) {
		hint(is.ID)
	}
}

// Do scales a group out to the forecast for this hour, and to the forecast for the next hour once the policy's buffer
// time begins. Scaling in is left to other policies.
func (f Forecaster) Do(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	g, next := store.ScalingGroups.Get(db.Stale(), id), time.Duration(0)
	for _, p := range ptr.Val(g).Policies {
		if p.Type != model.PolicyPredictive {
			continue
		}
		h, err := f.history(g, p, now)
		if err != nil {
			return 0, err
		}
		need, soon := int64(0), now.Add(time.Duration(ptr.Or(h.SchedulingBufferTime, 300))*time.Second)
		for _, at := range []time.Time{now, soon} {
			if !p.Off && ptr.Val(h.Mode) == "ForecastAndScale" {
				_, capacity, _, failed := h.forecast(ctx, at.Truncate(time.Hour))
				need, err = max(need, capacity), cmp.Or(err, failed)
			}
			due := at.Truncate(time.Hour).Add(time.Hour).Sub(at)
			next = min(cmp.Or(next, due), due)
		}
		if err == nil && (need != p.Needs || min(need, g.Max) > g.Desired) {
			err = db.Update(ctx, meta, func(tx *store.Tx) error { return follow(tx, g, p.Name, h.prediction, need) })
		}
		if err != nil {
			return 0, err
		}
	}
	return next, nil
}

// follow stores the capacity that a policy's forecast needs, and scales out to it.
func follow(tx *store.Tx, of *model.ScalingGroup, policy string, how prediction, need int64) error {
	g, p, err := findPolicy(tx, of.Owned, of.Name, policy)
	if err != nil || p.Type != model.PolicyPredictive || g.Deleting {
		return nil // it was deleted meanwhile
	}
	p.Needs = need
	if ptr.Val(how.MaxCapacityBreachBehavior) == "IncreaseMaxCapacity" {
		g.Max = max(g.Max, min(need+need*ptr.Val(how.MaxCapacityBuffer)/100, maxCapacity(g)))
	}
	if to := min(need, g.Max); to > g.Desired && g.Does("AlarmNotification") {
		return scale(tx, g, p, to, "the forecast triggered")
	}
	return store.ScalingGroups.Put(tx, g)
}

func (f Forecaster) describe(c *action.Call, in *autoscaling.GetPredictiveScalingForecastType) (*autoscaling.GetPredictiveScalingForecastAnswer, error) {
	g, p, err := findPolicy(c, c.Owner(), *in.AutoScalingGroupName, *in.PolicyName)
	switch {
	case err != nil:
		return nil, err
	case p.Type != model.PolicyPredictive:
		return nil, invalid("The policy %s is not a predictive scaling policy.", p.Name)
	case !in.EndTime.After(*in.StartTime) || in.EndTime.Sub(*in.StartTime) > 30*day:
		return nil, invalid("EndTime must be after StartTime and within 30 days of it.")
	}
	h, err := f.history(g, *p, c.Now())
	if err != nil {
		return nil, err
	}
	loads := &autoscaling.LoadForecast{Timestamps: []time.Time{}, Values: []float64{}, MetricSpecification: h.MetricSpecifications[0]}
	capacities := &autoscaling.CapacityForecast{Values: []float64{}}
	for hour := in.StartTime.Add(time.Hour - 1).Truncate(time.Hour); hour.Before(*in.EndTime) && hour.Sub(c.Now()) < ahead; hour = hour.Add(time.Hour) {
		load, capacity, known, err := h.forecast(c, hour)
		if err != nil {
			return nil, err
		}
		if known {
			loads.Timestamps, loads.Values, capacities.Values = append(loads.Timestamps, hour), append(loads.Values, load), append(capacities.Values, float64(capacity))
		}
	}
	capacities.Timestamps = loads.Timestamps
	return &autoscaling.GetPredictiveScalingForecastAnswer{LoadForecast: []*autoscaling.LoadForecast{loads}, CapacityForecast: capacities, UpdateTime: new(c.Now())}, nil
}
