// Package balancing manages the lifecycle of load balancers' targets. Elastic Load Balancing's actions, Auto Scaling,
// hosts' reports and the control loops all use it.
//
// Another service adds an instance to a load balancer with Register, removes it with Deregister, and checks with
// HealthOf whether it receives requests:
//
//	err := balancing.Register(tx, groupARN, "i-0123456789abcdef0")
//	h := balancing.HealthOf(tx, groupARN, "i-0123456789abcdef0")
//	if h.State == balancing.Healthy { ... }
package balancing

import (
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ErrNoGroup means that a target group does not exist.
var ErrNoGroup = errors.New("the target group does not exist")

// The states of a target, as DescribeTargetHealth has them.
const (
	Initial     = "initial"
	Healthy     = "healthy"
	Unhealthy   = "unhealthy"
	Unused      = "unused"
	Draining    = "draining"
	Unavailable = "unavailable"
	// UnhealthyDraining is an unhealthy target that keeps its connections for its group's draining interval.
	UnhealthyDraining = "unhealthy.draining"
)

// Health is a target's health, as DescribeTargetHealth reports it.
type Health struct{ State, Reason, Description string }

// TargetID is the key of a target.
func TargetID(group, target string, port int) string {
	return store.Key(group, target, strconv.Itoa(port))
}

// Register adds instances to a group as targets, on the group's port. Existing targets are unchanged, and a draining
// target is registered again. Register checks neither the caller's permissions nor whether the instances are in the
// group's VPC.
func Register(tx *store.Tx, group string, instances ...string) error {
	g := store.TargetGroups.Get(tx, group)
	if g == nil {
		return fmt.Errorf("%w: %s", ErrNoGroup, group)
	}
	for _, i := range instances {
		if err := Add(tx, g, i, g.Port, ""); err != nil {
			return err
		}
	}
	return nil
}

// Add makes an instance or an address a target of a group.
func Add(tx *store.Tx, g *model.TargetGroup, target string, port int, zone string) error {
	id := TargetID(g.ID, target, port)
	if t := store.Targets.Get(tx, id); t != nil && t.Drains.IsZero() {
		return nil
	}
	return store.Targets.Put(tx, &model.Target{ID: id, Owned: g.Owned, Group: g.ID, Target: target, Port: port, Zone: zone, Registered: tx.Now()})
}

// Deregister removes instances from a group, on all ports. They get no new requests, and are Draining until the group's
// deregistration delay ends. A group that does not exist is treated as having no targets.
func Deregister(tx *store.Tx, group string, instances ...string) error {
	g := store.TargetGroups.Get(tx, group)
	if g == nil {
		return nil
	}
	for _, i := range instances {
		for _, t := range targetsOf(tx, group, i) {
			if err := Remove(tx, g, t); err != nil {
				return err
			}
		}
	}
	return nil
}

// Remove deregisters a target from its group. A target that receives no requests is deleted immediately.
func Remove(tx *store.Tx, g *model.TargetGroup, t *model.Target) error {
	delay := time.Duration(g.Delay()) * time.Second
	switch {
	case !t.Drains.IsZero():
		return nil
	case delay == 0 || BalancerOf(tx, g.ID) == "" || !lives(tx, g, t):
		return store.Targets.Delete(tx, t.ID)
	}
	next := *t
	next.Drains = tx.Now().Add(delay)
	return store.Targets.Put(tx, &next)
}

// Drained returns the time at which TargetGone should delete a target. Zero means never.
func Drained(r store.Reader, id string) time.Time {
	if t := store.Targets.Get(r, id); t != nil {
		if t.Drains.IsZero() && store.TargetGroups.Get(r, t.Group) != nil && isInstance(t) && store.Instances.Get(r, t.Target) == nil {
			return t.Registered // the instance's row was deleted
		}
		return t.Drains
	}
	return time.Time{}
}

// TargetGone deletes a target if the time that Drained returns has passed.
func TargetGone(tx *store.Tx, id string) error {
	if at := Drained(tx, id); at.IsZero() || tx.Now().Before(at) {
		return nil
	}
	return store.Targets.Delete(tx, id)
}

func isInstance(t *model.Target) bool { return len(t.Target) > 2 && t.Target[:2] == "i-" }

func targetsOf(r store.Reader, group, target string) (out []*model.Target) {
	for t := range store.TargetsByTarget.All(r, target) {
		if t.Group == group {
			out = append(out, t)
		}
	}
	return out
}

// BalancerOf returns the ARN of the load balancer that forwards to a target group, empty if none does.
func BalancerOf(r store.Reader, group string) string {
	for l := range store.ListenersByGroup.All(r, group) {
		return l.Balancer
	}
	for x := range store.ListenerRulesByGroup.All(r, group) {
		if l := store.Listeners.Get(r, x.Listener); l != nil {
			return l.Balancer
		}
	}
	return ""
}

// lives reports whether a target is a running instance, or is not an instance.
func lives(r store.Reader, g *model.TargetGroup, t *model.Target) bool {
	if g.Type != model.TargetInstance {
		return true
	}
	i := store.Instances.Get(r, t.Target)
	return i != nil && lifecycle.State(r, i) == model.StateRunning
}

// HealthOf returns the health of an instance or address in a target group. If it is registered on several ports, the
// best health counts. If it is not registered, it is Unused, with the reason Target.NotRegistered.
func HealthOf(r store.Reader, group, target string) Health {
	best := Health{Unused, "Target.NotRegistered", "Target is not registered to the target group"}
	for k, t := range targetsOf(r, group, target) {
		if h := Of(r, t); k == 0 || h.State == Healthy {
			best = h
		}
	}
	if best.State == UnhealthyDraining { // the difference matters only to its open connections
		best.State = Unhealthy
	}
	return best
}

// Of returns the health of a target.
func Of(r store.Reader, t *model.Target) Health {
	g := store.TargetGroups.Get(r, t.Group)
	var b *model.LoadBalancer
	if g != nil {
		b = store.LoadBalancers.Get(r, BalancerOf(r, g.ID))
	}
	switch {
	case !t.Drains.IsZero():
		return Health{Draining, "Target.DeregistrationInProgress", "Target deregistration is in progress"}
	case b == nil:
		return Health{Unused, "Target.NotInUse", "Target group is not configured to receive traffic from the load balancer"}
	}
	if g.Type == model.TargetInstance {
		i := store.Instances.Get(r, t.Target)
		if i == nil {
			return Health{Unused, "Target.InvalidState", "Target is in the terminated state"}
		}
		switch s := lifecycle.State(r, i); s {
		case model.StateRunning:
			if p := Primary(r, i.ID); g.IPv6 && p != nil && len(p.IPv6) == 0 { // Auto Scaling registers any instance
				return Health{Unused, "Target.InvalidState", "Target has no IPv6 address"}
			}
		case model.StatePending:
			return Health{Initial, "Elb.RegistrationInProgress", "Target registration is in progress"}
		default:
			return Health{Unused, "Target.InvalidState", "Target is in the " + s.Name + " state"}
		}
	}
	return seen(g, seenBy(r, b.ID, t))
}

// seen combines the nodes' health check results for a target. A target that any node finds healthy receives requests.
func seen(g *model.TargetGroup, byNode map[string]model.TargetSeen) Health {
	out := Health{Initial, "Elb.InitialHealthChecking", "Initial health checks in progress"}
	if len(byNode) == 0 {
		out = Health{Initial, "Elb.RegistrationInProgress", "Target registration is in progress"}
	}
	for _, s := range byNode {
		switch {
		case s.State == Healthy && g.Check.Off:
			return Health{Unavailable, "Target.HealthCheckDisabled", "Health checks are not enabled for this target"}
		case s.State == Healthy:
			return Health{State: Healthy}
		case s.State == UnhealthyDraining && (out.State != s.State || s.Reason < out.Reason),
			s.State == Unhealthy && (out.State == Initial || (out.State == Unhealthy && s.Reason < out.Reason)):
			out = Health{s.State, s.Reason, s.Text}
		}
	}
	return out
}

// Primary returns an instance's primary interface, which load balancers send to, or nil.
func Primary(r store.Reader, instance string) *model.Interface {
	for i := range store.InterfacesByInstance.All(r, instance) {
		if i.DeviceIndex == 0 {
			return i
		}
	}
	return nil
}
