package autoscaling

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxTargetGroups = 50
	sourceType      = "elbv2" // the only supported type of traffic source
)

func (a *API) registerTargets(r *registry) {
	wire.Handle(r, writes("AttachLoadBalancerTargetGroups", groupResource), func(c *action.Call, in *autoscaling.AttachLoadBalancerTargetGroupsType) (*autoscaling.AttachLoadBalancerTargetGroupsResultType, error) {
		return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error { return a.attachTargets(c, g, in.TargetGroupARNs) })
	})
	wire.Handle(r, writes("AttachTrafficSources", groupResource), func(c *action.Call, in *autoscaling.AttachTrafficSourcesType) (*autoscaling.AttachTrafficSourcesResultType, error) {
		return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error { return a.attachTargets(c, g, identifiers(in.TrafficSources)) })
	})
	wire.Handle(r, writes("DetachLoadBalancerTargetGroups", groupResource), func(c *action.Call, in *autoscaling.DetachLoadBalancerTargetGroupsType) (*autoscaling.DetachLoadBalancerTargetGroupsResultType, error) {
		return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error { return detachTargets(c, g, in.TargetGroupARNs) })
	})
	wire.Handle(r, writes("DetachTrafficSources", groupResource), func(c *action.Call, in *autoscaling.DetachTrafficSourcesType) (*autoscaling.DetachTrafficSourcesResultType, error) {
		return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error { return detachTargets(c, g, identifiers(in.TrafficSources)) })
	})
	wire.Handle(r, reads("DescribeTrafficSources", groupResource), describeSources)
	wire.Handle(r, reads("DescribeLoadBalancerTargetGroups", groupResource), describeTargetGroups)
	wire.Handle(r, reads("DescribeLoadBalancers", groupResource), func(c *action.Call, in *autoscaling.DescribeLoadBalancersRequest) (*autoscaling.DescribeLoadBalancersResponse, error) {
		_, err := groupNamed(c, *in.AutoScalingGroupName) // this action is for Classic Load Balancers
		return &autoscaling.DescribeLoadBalancersResponse{LoadBalancers: []*autoscaling.LoadBalancerState{}}, err
	})
}

func identifiers(sources []*autoscaling.TrafficSourceIdentifier) []string {
	return kit.Map(sources, func(s *autoscaling.TrafficSourceIdentifier) string { return ptr.Val(s.Identifier) })
}

func deregister(tx *store.Tx, groups []string, instances ...string) error {
	for _, id := range groups {
		if err := balancing.Deregister(tx, id, instances...); err != nil {
			return err
		}
	}
	return nil
}

func inService(r store.Reader, g *model.ScalingGroup) (out []string) {
	for m := range store.ScalingInstancesByGroup.All(r, g.ID) {
		if m.State == model.MemberInService {
			out = append(out, m.ID)
		}
	}
	return out
}

// attachTargets needs no permission on the target groups, as at AWS. Policies limit them with autoscaling:TargetGroupARNs.
func (a *API) attachTargets(c *action.Call, g *model.ScalingGroup, groups []string) error {
	if g.TargetGroups = sortedSet(slices.Concat(g.TargetGroups, groups)); max(len(groups), len(g.TargetGroups)) > maxTargetGroups {
		return invalid("A group may have at most %d target groups.", maxTargetGroups)
	}
	for _, id := range groups {
		if t := ptr.Val(store.TargetGroups.Get(c, id)); t.Owned != g.Owned || t.Type != model.TargetInstance || !inVPC(c, g, t.VPC) {
			return invalid("Provided Target Groups may not be valid: %.200s must exist, be in the group's VPC and have the target type instance.", id)
		}
	}
	control, err := controlMembers(c, a.Env, c.Tx, g)
	if err != nil {
		return err
	}
	return control.register(groups, inService(c, g)...)
}

func detachTargets(c *action.Call, g *model.ScalingGroup, groups []string) error {
	for _, id := range groups {
		if !slices.Contains(g.TargetGroups, id) {
			return invalid("Trying to remove Target Groups that are not part of the group: %.200s", id)
		}
		g.TargetGroups = without(g.TargetGroups, func(o string) bool { return o == id })
	}
	return deregister(c.Tx, groups, inService(c, g)...)
}

func describeSources(c *action.Call, in *autoscaling.DescribeTrafficSourcesRequest) (*autoscaling.DescribeTrafficSourcesResponse, error) {
	g, err := groupNamed(c, *in.AutoScalingGroupName)
	if err != nil {
		return nil, err
	}
	var all []*autoscaling.TrafficSourceState
	instances := inService(c, g)
	for _, id := range g.TargetGroups {
		state := "Added"
		if slices.ContainsFunc(instances, func(i string) bool { return balancing.HealthOf(c, id, i).State == balancing.Healthy }) {
			state = "InService"
		}
		if ptr.Or(in.TrafficSourceType, sourceType) == sourceType {
			all = append(all, &autoscaling.TrafficSourceState{Identifier: &id, TrafficSource: &id, Type: new(sourceType), State: &state})
		}
	}
	rows, next, err := pageOf(c, "DescribeTrafficSources", all, func(s *autoscaling.TrafficSourceState) string { return *s.Identifier }, in.MaxRecords, in.NextToken)
	return &autoscaling.DescribeTrafficSourcesResponse{TrafficSources: rows, NextToken: next}, err
}

func describeTargetGroups(c *action.Call, in *autoscaling.DescribeLoadBalancerTargetGroupsRequest) (*autoscaling.DescribeLoadBalancerTargetGroupsResponse, error) {
	found, err := describeSources(c, &autoscaling.DescribeTrafficSourcesRequest{AutoScalingGroupName: in.AutoScalingGroupName, MaxRecords: in.MaxRecords, NextToken: in.NextToken})
	if err != nil {
		return nil, err
	}
	out := &autoscaling.DescribeLoadBalancerTargetGroupsResponse{NextToken: found.NextToken, LoadBalancerTargetGroups: []*autoscaling.LoadBalancerTargetGroupState{}}
	for _, s := range found.TrafficSources {
		out.LoadBalancerTargetGroups = append(out.LoadBalancerTargetGroups, &autoscaling.LoadBalancerTargetGroupState{LoadBalancerTargetGroupARN: s.Identifier, State: s.State})
	}
	return out, nil
}
