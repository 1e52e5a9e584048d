package course

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// shop is the load balancer of the scaling exercise.
type shop struct {
	nodes        []*model.NetworkNode
	targetGroups []string // of its listener on port 80
	*model.LoadBalancer
}

func (s *student) shop() (*shop, error) {
	if err := s.may("elasticloadbalancing:DescribeLoadBalancers", "elasticloadbalancing:DescribeListeners"); err != nil {
		return nil, err
	}
	b := store.LoadBalancersByName.First(s, store.Key(s.Account, s.Region, shopName))
	if b == nil {
		return nil, missing("You have no load balancer named %s in %s.", shopName, s.Region)
	}
	for l := range store.ListenersByBalancer.All(s, b.ID) {
		if groups := model.GroupsOf(l.Actions); l.Port == 80 && len(groups) > 0 {
			return &shop{LoadBalancer: b, nodes: lifecycle.BalancerNodes(s, b.ID), targetGroups: groups}, nil
		}
	}
	return nil, missing("The load balancer has no listener on port 80 that forwards to a target group.")
}

func checkBalancer(s *student) error {
	b, err := s.shop()
	if err != nil {
		return err
	}
	if b.Internal {
		return missing("The load balancer is internal. Create an internet-facing load balancer instead.")
	}
	if state, reason := balancing.StateOf(s, b.LoadBalancer); !strings.HasPrefix(state, "active") {
		return missing("The load balancer's state is %s. %s", state, cmp.Or(reason, "Check again in a moment."))
	}
	return anyPasses(b.nodes, missing("The load balancer has no nodes."), func(n *model.NetworkNode) error {
		h := httpFrom(anyClient)
		if err := s.reachable(b.VPC, n.Interface, h); err != nil {
			return err
		}
		return obstacle(reach.Admit(s, store.Interfaces.Get(s, n.Interface), nil, h), 80) // the walk skips a node's groups
	})
}

func (s *student) scalingGroup() (*model.ScalingGroup, error) {
	if err := s.may("autoscaling:DescribeAutoScalingGroups"); err != nil {
		return nil, err
	}
	g := store.ScalingGroupsByName.First(s, store.Key(s.Account, s.Region, shopName))
	if g == nil || g.Deleting {
		return nil, missing("You have no Auto Scaling group named %s in %s.", shopName, s.Region)
	}
	return g, nil
}

// target is an instance of the group, as the load balancer sees it.
type target struct {
	*model.ScalingInstance
	health balancing.Health
}

// targets returns the group's instances, oldest first.
func (s *student) targets() (all []target, err error) {
	g, err := s.scalingGroup()
	if err != nil {
		return nil, err
	}
	b, err := s.shop()
	if err = cmp.Or(err, s.may("elasticloadbalancing:DescribeTargetHealth")); err != nil {
		return nil, err
	}
	n := slices.IndexFunc(b.targetGroups, func(id string) bool { return slices.Contains(g.TargetGroups, id) })
	if n < 0 {
		return nil, missing("The Auto Scaling group is not attached to the load balancer's target group.")
	}
	for member := range store.ScalingInstancesByGroup.All(s, g.ID) {
		all = append(all, target{member, balancing.HealthOf(s, b.targetGroups[n], member.ID)})
	}
	if len(all) == 0 {
		return nil, missing("The group has no instances. Check its desired size, and look for failed launches in its activities.")
	}
	slices.SortStableFunc(all, func(a, b target) int { return a.Joined.Compare(b.Joined) })
	return all, nil
}

// needHealthy returns an error unless enough of the targets pass the load balancer's health check.
func needHealthy(targets []target, want int) error {
	healthy, hint := 0, "The group's activities show whether a launch failed."
	for _, t := range targets {
		switch t.health.State {
		case balancing.Healthy:
			healthy++
		case balancing.Unhealthy:
			hint = t.ID + " is unhealthy. If it has finished booting, check its user data, and that its security group allows port 80."
		default:
			hint = t.ID + ": " + t.health.Description + "."
		}
	}
	if healthy < want {
		return missing("Healthy instances: %d of %d. %s", healthy, want, hint)
	}
	return nil
}

func checkGroup(s *student) error {
	targets, err := s.targets()
	return cmp.Or(err, needHealthy(targets, 1))
}

func checkGrowth(s *student) error {
	g, err := s.scalingGroup()
	switch err = cmp.Or(err, s.may("autoscaling:DescribePolicies")); {
	case err != nil:
		return err
	case g.Min < 2:
		return missing("The group's minimum size is %d. Raise it to 2, or the policy will remove the idle second instance.", g.Min)
	case g.Max == g.Min:
		return missing("The group cannot grow, because its maximum size equals its minimum size.")
	case !slices.ContainsFunc(g.Policies, func(p model.ScalingPolicy) bool { return p.Type == "TargetTrackingScaling" && !p.Off }):
		return missing("The group has no target tracking policy.")
	}
	targets, err := s.targets()
	return cmp.Or(err, needHealthy(targets, 2))
}

var balancerNodes = panel{"Load balancer nodes", func(s *student) (string, error) {
	b, err := s.shop()
	if err = cmp.Or(err, s.may("ec2:DescribeNetworkInterfaces")); err != nil {
		return "", err
	}
	lines := []string{"INTERFACE\tSTATE\tPRIVATE\tPUBLIC"}
	for _, n := range b.nodes {
		eni, public := ptr.Val(store.Interfaces.Get(s, n.Interface)), "none"
		if eni.PublicIP.IsValid() {
			public = eni.PublicIP.String()
		}
		lines = append(lines, fmt.Sprintf("%s\t%s\t%s\t%s", n.Interface, n.State, eni.PrivateIP, public))
	}
	return columns(lines), nil
}}

var targetHealth = panel{"Health checks", func(s *student) (string, error) {
	targets, err := s.targets()
	return columns(kit.Map(targets, func(t target) string { return t.ID + "\t" + t.health.State + "\t" + t.health.Description })), err
}}

var newestBoot = panel{"Boot timeline of the newest instance", func(s *student) (string, error) {
	targets, err := s.targets()
	if err = cmp.Or(err, s.may("ec2:DescribeInstances")); err != nil {
		return "", err
	}
	return s.bootTimeline(store.Instances.Get(s, targets[len(targets)-1].ID))
}}

var activities = panel{"Latest scaling activities (UTC)", func(s *student) (string, error) {
	const shown = 10
	g, err := s.scalingGroup()
	if err = cmp.Or(err, s.may("autoscaling:DescribeScalingActivities")); err != nil {
		return "", err
	}
	all := slices.SortedFunc(store.ScalingActivitiesByGroup.All(s, g.ID), func(a, b *model.ScalingActivity) int {
		return a.Began.Compare(b.Began)
	})
	if len(all) == 0 {
		return "", missing("The group has no activities yet.")
	}
	return columns(kit.Map(all[max(0, len(all)-shown):], func(a *model.ScalingActivity) string {
		return a.Began.UTC().Format(time.TimeOnly) + "\t" + a.What + "\t" + a.Failure
	})), nil
}}
