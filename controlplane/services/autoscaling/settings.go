package autoscaling

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/services/autoscaling/rules"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// This file has the actions that toggle a group's processes and metrics, and the actions that list the available types.

var processes = []string{"AZRebalance", "AddToLoadBalancer", "AlarmNotification", "HealthCheck", "InstanceRefresh", "Launch", "ReplaceUnhealthy", "ScheduledActions", "Terminate"}

const granularity = "1Minute"

var metricNames = strings.Fields(`GroupMinSize GroupMaxSize GroupDesiredCapacity
	GroupInServiceInstances GroupPendingInstances GroupStandbyInstances GroupTerminatingInstances GroupTotalInstances
	GroupInServiceCapacity GroupPendingCapacity GroupStandbyCapacity GroupTerminatingCapacity GroupTotalCapacity
	WarmPoolMinSize WarmPoolDesiredCapacity WarmPoolPendingCapacity WarmPoolTerminatingCapacity WarmPoolWarmedCapacity WarmPoolTotalCapacity
	GroupAndWarmPoolDesiredCapacity GroupAndWarmPoolTotalCapacity`)

// GroupMetrics returns the names of all metrics that a group can report.
func GroupMetrics() []string { return slices.Clone(metricNames) }

func registerSettings(r *registry) {
	wire.Handle(r, writes("SuspendProcesses", groupResource), func(c *action.Call, in *autoscaling.ScalingProcessQuery) (*autoscaling.SuspendProcessesResult, error) {
		return nil, suspend(c, in, "User suspended at "+stamp(c.Now()))
	})
	wire.Handle(r, writes("ResumeProcesses", groupResource), func(c *action.Call, in *autoscaling.ScalingProcessQuery) (*autoscaling.ResumeProcessesResult, error) {
		return nil, suspend(c, in, "")
	})
	wire.Handle(r, writes("EnableMetricsCollection", groupResource), enableMetrics)
	wire.Handle(r, writes("DisableMetricsCollection", groupResource), disableMetrics)
	wire.Handle(r, reads("DescribeScalingProcessTypes", "*"), func(*action.Call, *autoscaling.DescribeScalingProcessTypesRequest) (*autoscaling.ProcessesType, error) {
		types := kit.Map(processes, func(name string) *autoscaling.ProcessType { return &autoscaling.ProcessType{ProcessName: &name} })
		return &autoscaling.ProcessesType{Processes: types}, nil
	})
	wire.Handle(r, reads("DescribeMetricCollectionTypes", "*"), func(*action.Call, *autoscaling.DescribeMetricCollectionTypesRequest) (*autoscaling.DescribeMetricCollectionTypesAnswer, error) {
		out := &autoscaling.DescribeMetricCollectionTypesAnswer{Granularities: []*autoscaling.MetricGranularityType{{Granularity: new(granularity)}}}
		out.Metrics = kit.Map(metricNames, func(name string) *autoscaling.MetricCollectionType {
			return &autoscaling.MetricCollectionType{Metric: &name}
		})
		return out, nil
	})
	wire.Handle(r, reads("DescribeTerminationPolicyTypes", "*"), func(*action.Call, *autoscaling.DescribeTerminationPolicyTypesRequest) (*autoscaling.DescribeTerminationPolicyTypesAnswer, error) {
		return &autoscaling.DescribeTerminationPolicyTypesAnswer{TerminationPolicyTypes: rules.TerminationPolicies()}, nil
	})
	wire.Handle(r, reads("DescribeAccountLimits", "*"), func(c *action.Call, _ *autoscaling.DescribeAccountLimitsRequest) (*autoscaling.DescribeAccountLimitsAnswer, error) {
		own := store.Key(c.Account, c.Region, "")
		return &autoscaling.DescribeAccountLimitsAnswer{
			MaxNumberOfAutoScalingGroups: new(int64(maxGroups)), NumberOfAutoScalingGroups: new(int64(store.ScalingGroupsByName.Count(c, own))),
			MaxNumberOfLaunchConfigurations: new(int64(maxConfigurations)), NumberOfLaunchConfigurations: new(int64(store.LaunchConfigurationsByName.Count(c, own))),
		}, nil
	})
}

// allOf returns an error if a value is not in known.
func allOf(known []string, said ...string) error {
	for _, s := range said {
		if !slices.Contains(known, s) {
			return invalid("'%s' is not valid. Valid values are: %s.", apierr.Clip(s), strings.Join(known, ", "))
		}
	}
	return nil
}

// suspend suspends processes, or resumes them if reason is empty.
func suspend(c *action.Call, in *autoscaling.ScalingProcessQuery, reason string) error {
	return edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		next := map[string]string{}
		for _, name := range processes {
			next[name] = g.Suspended[name]
			if wanted(in.ScalingProcesses, name) {
				next[name] = reason
			}
		}
		maps.DeleteFunc(next, func(_, reason string) bool { return reason == "" })
		// Time spent suspended does not count as stalled.
		if r := g.Refreshing(); r != nil && !g.Does("InstanceRefresh") && r.Moved.Before(c.Now()) {
			g.Refreshes = slices.Clone(g.Refreshes)
			g.Refreshing().Moved = c.Now()
		}
		g.Suspended = next
		return allOf(processes, in.ScalingProcesses...)
	})
}

func enableMetrics(c *action.Call, in *autoscaling.EnableMetricsCollectionQuery) (*autoscaling.EnableMetricsCollectionResult, error) {
	return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		g.Metrics = without(metricNames, func(name string) bool { return !wanted(in.Metrics, name) && !slices.Contains(g.Metrics, name) })
		return cmp.Or(allOf(metricNames, in.Metrics...), allOf([]string{granularity}, *in.Granularity))
	})
}

func disableMetrics(c *action.Call, in *autoscaling.DisableMetricsCollectionQuery) (*autoscaling.DisableMetricsCollectionResult, error) {
	return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		g.Metrics = without(g.Metrics, func(name string) bool { return wanted(in.Metrics, name) })
		return allOf(metricNames, in.Metrics...)
	})
}

// Gauges reports the metrics that groups have enabled.
func Gauges(r store.Reader, set metric.Gauge) {
	for g := range store.ScalingGroups.List(r) {
		if len(g.Metrics) == 0 {
			continue
		}
		n := map[string]int{
			"GroupMinSize": int(g.Min), "GroupMaxSize": int(g.Max), "GroupDesiredCapacity": int(g.Desired),
			"WarmPoolMinSize": int(g.Pool.Min), "WarmPoolDesiredCapacity": rules.PoolSize(g), "GroupAndWarmPoolDesiredCapacity": int(g.Desired) + rules.PoolSize(g),
		}
		for m := range store.ScalingInstancesByGroup.All(r, g.ID) {
			state, _, _ := strings.Cut(strings.TrimPrefix(string(m.State), "Warmed:"), ":")
			place := "Group"
			if m.State.Warmed() {
				place = "WarmPool"
				if state != "Pending" && state != "Terminating" {
					state = "Warmed"
				}
			}
			for _, name := range []string{place + state, place + "Total", "GroupAndWarmPoolTotal"} {
				n[name+"Instances"]++
				n[name+"Capacity"] += m.Units()
			}
		}
		for _, name := range g.Metrics {
			set(g.Owned, metric.Named("AWS/AutoScaling", name, "AutoScalingGroupName", g.Name), n[name])
		}
	}
}
