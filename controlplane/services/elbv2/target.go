package elbv2

import (
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func registerTargets(r *wire.Registry[*action.Call]) {
	const group = "targetgroup"
	wire.Handle(r, spec("RegisterTargets", group, true), registerTheTargets)
	wire.Handle(r, spec("DeregisterTargets", group, true), deregisterTargets)
	wire.Handle(r, spec("DescribeTargetHealth", group, false), describeTargetHealth)
}

func invalidTarget(format string, args ...any) error {
	return apierr.New("InvalidTarget", format, args...)
}

func registerTheTargets(c *action.Call, in *elb.RegisterTargetsInput) (*elb.RegisterTargetsOutput, error) {
	g, err := findGroup(c, *in.TargetGroupArn)
	if err != nil {
		return nil, err
	}
	for _, t := range in.Targets {
		if err := checkTarget(c, g, t); err != nil {
			return nil, err
		}
		if err := balancing.Add(c.Tx, g, targetID(t), portOf(g, t), ptr.Val(t.AvailabilityZone)); err != nil {
			return nil, err
		}
	}
	if n := store.TargetsByGroup.Count(c, g.ID); n > maxTargets {
		return nil, apierr.New("TooManyTargets", "The target group would have %d targets. The maximum is %d", n, maxTargets)
	}
	return nil, nil
}

func portOf(g *model.TargetGroup, t *elb.TargetDescription) int {
	return int(ptr.Or(t.Port, int64(g.Port)))
}

func checkTarget(c *action.Call, g *model.TargetGroup, t *elb.TargetDescription) error {
	if g.Type == model.TargetIP && g.IPv6 {
		return checkIPv6Target(c, g, t)
	}
	if g.Type == model.TargetIP {
		a, err := netip.ParseAddr(*t.Id)
		if err != nil || !a.Is4() {
			return invalid("The IP address '%s' is not a valid IPv4 address", apierr.Clip(*t.Id))
		}
		v := store.VPCs.Get(c, g.VPC)
		if v != nil && slices.ContainsFunc(v.CIDRs(), func(p netip.Prefix) bool { return p.Contains(a) }) {
			return nil
		}
		if !a.IsPrivate() && !netip.MustParsePrefix("100.64.0.0/10").Contains(a) {
			return invalid("The IP address '%s' must be within the VPC or a private address range", *t.Id)
		}
		if ptr.Val(t.AvailabilityZone) != "all" {
			return invalid("You must specify an Availability Zone 'all' for the IP address '%s', which is outside of the VPC", *t.Id)
		}
		return nil
	}
	i := store.Instances.Get(c, *t.Id)
	if i == nil || !i.OwnedBy(c.Account, c.Region) {
		return invalidTarget("The following targets are not valid instances: '%s'", apierr.Clip(*t.Id))
	}
	if s := lifecycle.State(c, i); s != model.StateRunning && s != model.StatePending {
		return invalidTarget("The following targets are not in a running state and cannot be registered: '%s'", i.ID)
	}
	if p := balancing.Primary(c, i.ID); p == nil || p.VPC != g.VPC {
		return invalidTarget("The following targets are not in the target group VPC '%s': '%s'", g.VPC, i.ID)
	} else if !g.IPv6 && p.IPv6Only() {
		return invalidTarget("The following targets are in an IPv6-only subnet and need a target group of the IP address type 'ipv6': '%s'", i.ID)
	} else if g.IPv6 && !p.PrimaryIPv6 {
		return invalidTarget("The following targets do not have a primary IPv6 address and cannot be registered: '%s'", i.ID)
	}
	return nil
}

// deregisterTargets removes targets. A target without a port in the request is removed on all ports.
func deregisterTargets(c *action.Call, in *elb.DeregisterTargetsInput) (*elb.DeregisterTargetsOutput, error) {
	g, err := findGroup(c, *in.TargetGroupArn)
	if err != nil {
		return nil, err
	}
	for _, t := range in.Targets {
		if t.Port == nil {
			err = balancing.Deregister(c.Tx, g.ID, targetID(t))
		} else if row := store.Targets.Get(c, balancing.TargetID(g.ID, targetID(t), int(*t.Port))); row != nil {
			err = balancing.Remove(c.Tx, g, row)
		}
		if err != nil {
			return nil, err
		}
	}
	return nil, nil
}

func describeTargetHealth(c *action.Call, in *elb.DescribeTargetHealthInput) (*elb.DescribeTargetHealthOutput, error) {
	g, err := findGroup(c, *in.TargetGroupArn)
	if err != nil {
		return nil, err
	}
	out := &elb.DescribeTargetHealthOutput{TargetHealthDescriptions: []*elb.TargetHealthDescription{}}
	add := func(t *model.Target, h balancing.Health) {
		port := strconv.Itoa(t.Port)
		if g.Check.Port != "traffic-port" {
			port = g.Check.Port
		}
		out.TargetHealthDescriptions = append(out.TargetHealthDescriptions, &elb.TargetHealthDescription{
			Target: &elb.TargetDescription{Id: &t.Target, Port: new(int64(t.Port)), AvailabilityZone: ptr.NonZero(t.Zone)}, HealthCheckPort: &port,
			TargetHealth: &elb.TargetHealth{State: &h.State, Reason: ptr.NonZero(h.Reason), Description: ptr.NonZero(h.Description)},
		})
	}
	if len(in.Targets) == 0 {
		for t := range store.TargetsByGroup.All(c, g.ID) {
			add(t, balancing.Of(c, t))
		}
		return out, nil
	}
	for _, want := range in.Targets {
		found := false
		for t := range store.TargetsByTarget.All(c, targetID(want)) {
			if t.Group == g.ID && (want.Port == nil || int(*want.Port) == t.Port) {
				add(t, balancing.Of(c, t))
				found = true
			}
		}
		if found {
			continue
		}
		if g.Type == model.TargetInstance && !strings.HasPrefix(*want.Id, "i-") {
			return nil, invalidTarget("The following targets are not valid instances: '%s'", apierr.Clip(*want.Id))
		}
		add(&model.Target{Target: *want.Id, Port: portOf(g, want)}, balancing.HealthOf(c, g.ID, ""))
	}
	return out, nil
}
