package autoscaling

import (
	"errors"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A target tracking policy scales out after three periods above the target, and scales in after fifteen periods below
// 90% of the target.
const periodsHigh, periodsLow, lowShare = 3, 15, 0.9

// track creates the alarms of a target tracking policy.
func track(c *action.Call, g *model.ScalingGroup, p *model.ScalingPolicy, in *autoscaling.TargetTrackingConfiguration) (err error) {
	if in == nil || ptr.Val(in.TargetValue) <= 0 || (in.PredefinedMetricSpecification == nil) == (in.CustomizedMetricSpecification == nil) {
		return invalid("Target tracking requires a positive TargetValue and either a predefined or a customized metric.")
	}
	a := model.Alarm{Owned: g.Owned, OnAlarm: []string{policyARN(g, *p)}, Description: "DO NOT EDIT OR DELETE. For TargetTrackingScaling policy " + policyARN(g, *p) + "."}
	a.ActsFor = model.Delegation{Service: principal} // the alarm is part of the policy, and outlives the policy's author
	if in.PredefinedMetricSpecification != nil {
		a.Queries, err = predefined(g, in.PredefinedMetricSpecification)
	} else {
		a.Queries, a.Of, err = customized(c, in.CustomizedMetricSpecification)
	}
	if err != nil {
		return err
	}
	p.Target, p.Period, p.High = *in.TargetValue, int64(metric.Request{Queries: a.Queries}.Period()), "TargetTracking-"+g.Name+"-AlarmHigh-"+ids.UUID()
	a.Name, a.Compare, a.Limit, a.N = p.High, "GreaterThanThreshold", p.Target, periodsHigh
	if err := alarm.Put(c.Tx, a); err != nil || ptr.Val(in.DisableScaleIn) {
		return err
	}
	p.Low = "TargetTracking-" + g.Name + "-AlarmLow-" + ids.UUID()
	a.Name, a.Compare, a.Limit, a.N = p.Low, "LessThanThreshold", lowShare*p.Target, periodsLow
	return alarm.Put(c.Tx, a)
}

func removeAlarms(tx *store.Tx, g *model.ScalingGroup, p model.ScalingPolicy) error {
	return errors.Join(alarm.Remove(tx, g.Owned, p.High), alarm.Remove(tx, g.Owned, p.Low))
}

// trackedNeed returns the capacity to which a group may scale in. A group scales in only when all tracked metrics are
// below their targets, and never below the capacity that any policy needs.
func trackedNeed(r store.Reader, g *model.ScalingGroup) (need int64) {
	state := func(name string) string { return ptr.Val(alarm.Get(r, g.Owned, name)).State }
	for _, p := range g.Policies {
		switch {
		case p.Off || p.Type != model.PolicyTracking:
		case state(p.Low) == model.AlarmFires:
			need = max(need, min(p.Needs, g.Desired))
		case p.Low != "" || state(p.High) == model.AlarmFires:
			return g.Desired
		}
	}
	return need
}

func predefined(g *model.ScalingGroup, in *autoscaling.PredefinedMetricSpecification) ([]model.MetricQuery, error) {
	kind := ptr.Val(in.PredefinedMetricType)
	if name, ok := strings.CutPrefix(kind, "ASGAverage"); ok || kind != "ALBRequestCountPerTarget" {
		err := allOf([]string{"ASGAverageCPUUtilization", "ASGAverageNetworkIn", "ASGAverageNetworkOut", "ALBRequestCountPerTarget"}, kind)
		return []model.MetricQuery{{Metric: metric.Named("AWS/EC2", name, "AutoScalingGroupName", g.Name), Stat: "Average", Period: 60}}, err
	}
	of, group, ok := strings.Cut(ptr.Val(in.ResourceLabel), "/targetgroup/")
	if !ok {
		return nil, invalid("ALBRequestCountPerTarget requires a ResourceLabel such as app/NAME/ID/targetgroup/NAME/ID.")
	}
	return []model.MetricQuery{{Metric: metric.Named("AWS/ApplicationELB", "RequestCountPerTarget", "LoadBalancer", of, "TargetGroup", "targetgroup/"+group), Stat: "Sum", Period: 60}}, nil
}

// customized returns the queries of a customized metric, and the ID of the tracked query.
func customized(c *action.Call, in *autoscaling.CustomizedMetricSpecification) (out []model.MetricQuery, tracked string, err error) {
	queries, shown := in.Metrics, 0
	if len(queries) == 0 {
		one := &autoscaling.Metric{Namespace: in.Namespace, MetricName: in.MetricName, Dimensions: in.Dimensions}
		queries = []*autoscaling.TargetTrackingMetricDataQuery{{MetricStat: &autoscaling.TargetTrackingMetricStat{Metric: one, Stat: in.Statistic, Unit: in.Unit, Period: in.Period}}}
	}
	for _, x := range queries {
		q := model.MetricQuery{ID: ptr.Val(x.Id), Expression: ptr.Val(x.Expression), Label: ptr.Val(x.Label), Hidden: !ptr.Or(x.ReturnData, true)}
		if s := x.MetricStat; s != nil {
			q.Metric, q.Stat, q.Unit, q.Period = model.Metric{Namespace: ptr.Val(s.Metric.Namespace), Name: ptr.Val(s.Metric.MetricName)}, ptr.Val(s.Stat), ptr.Val(s.Unit), int(ptr.Or(s.Period, 60))
			for _, d := range s.Metric.Dimensions {
				q.Metric.Dimensions = append(q.Metric.Dimensions, model.Dimension{Name: ptr.Val(d.Name), Value: ptr.Val(d.Value)})
			}
			if err := allOf([]string{"Average", "Minimum", "Maximum", "SampleCount", "Sum"}, q.Stat); err != nil {
				return nil, "", err
			}
			if q.Metric.Namespace == "" || q.Metric.Name == "" || !slices.Contains([]int{10, 30, 60}, q.Period) {
				return nil, "", invalid("A metric requires a namespace and a name, and its period must be 10, 30 or 60 seconds.")
			}
		}
		if (x.MetricStat == nil) == (q.Expression == "") {
			return nil, "", invalid("Each metric must have either a MetricStat or an Expression.")
		}
		out = append(out, q)
		if !q.Hidden {
			tracked, shown = q.ID, shown+1
		}
	}
	if shown != 1 {
		return nil, "", invalid("Exactly one metric must have ReturnData set to true.")
	}
	if _, err := (metric.Request{Queries: out}).Answer(c, nil); err != nil {
		return nil, "", invalid("The customized metric is not valid: %v", err)
	}
	return out, tracked, nil
}
