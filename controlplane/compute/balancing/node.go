package balancing

import (
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The states of a load balancer, as DescribeLoadBalancers has them.
const (
	Provisioning = "provisioning"
	Active       = "active"
	Impaired     = "active_impaired"
)

// StateOf returns the state of a load balancer, and the reason if something keeps it from being Active.
func StateOf(r store.Reader, b *model.LoadBalancer) (state, reason string) {
	nodes, started := lifecycle.BalancerNodes(r, b.ID), 0
	for _, n := range nodes {
		if n.State == model.NATAvailable {
			started++
		}
		if n.Host == "" {
			reason = "No host in the region can run the load balancer. Install haproxy on a host, and restart Mica on that host. " +
				"Regular expressions, transforms, renamed headers, IPv6, client IP preservation and PrivateLink also require an upgraded host."
		} else if n.Failure.Message != "" {
			reason = n.Failure.Message
		}
	}
	switch {
	case len(nodes) == 0:
		return Provisioning, "The load balancer's network interfaces are created after all servers are upgraded, if its subnets, " +
			"security groups and addresses still exist."
	case started > 0 && reason != "":
		return Impaired, reason
	case started < len(nodes):
		return Provisioning, reason
	}
	return Active, ""
}

// GroupsOf returns the target groups that a load balancer forwards to, by ARN.
func GroupsOf(r store.Reader, balancer string) (out []*model.TargetGroup) {
	var actions []model.ListenerAction
	for l := range store.ListenersByBalancer.All(r, balancer) {
		actions = append(actions, l.Actions...)
		for rule := range store.ListenerRulesByListener.All(r, l.ID) {
			actions = append(actions, rule.Actions...)
		}
	}
	for _, id := range slices.Sorted(slices.Values(model.GroupsOf(actions))) {
		if g := store.TargetGroups.Get(r, id); g != nil {
			out = append(out, g)
		}
	}
	return out
}

// Registration returns the ID by which nodes identify a target. Health checks start over for a target that is
// registered again.
func Registration(t *model.Target) string {
	return fmt.Sprintf("%s/%s:%d@%d", t.Group[strings.LastIndexByte(t.Group, '/')+1:], t.Target, t.Port, t.Registered.UnixNano())
}

// AddressOf returns a target's address and zone. The address is zero if the target cannot respond now. The zone is
// empty if the target is outside the VPC.
func AddressOf(r store.Reader, g *model.TargetGroup, t *model.Target) (address, zone string) {
	if g.Type == model.TargetIP {
		ip, _ := netip.ParseAddr(t.Target) // it was checked
		for s := range store.SubnetsByVPC.All(r, g.VPC) {
			if s.CIDR.Contains(ip) || s.IPv6.CIDR.Contains(ip) {
				zone = s.Zone
			}
		}
		return t.Target, zone
	}
	switch p := Primary(r, t.Target); {
	case p == nil || p.VPC != g.VPC || !lives(r, g, t):
	case !g.IPv6:
		return p.PrivateIP.String(), p.Zone
	case len(p.IPv6) > 0:
		return p.IPv6[0].IP.String(), p.Zone
	}
	return "", ""
}

// Dimension is how CloudWatch names a load balancer or a target group.
func Dimension(arn string) string {
	return strings.TrimPrefix(arn[strings.LastIndexByte(arn, ':')+1:], "loadbalancer/")
}

// NodeReport is a host's report about a node. See NodeStatus in agent.proto.
type NodeReport struct {
	ID, Failure string
	Targets     map[string]model.TargetSeen // by Registration
	Silent      []string
}

// ReportNode records a NodeReport. It ignores the report of a host that no longer has the node.
func ReportNode(tx *store.Tx, host string, r NodeReport) error {
	n := store.BalancerNodes.Get(tx, r.ID)
	if n == nil || n.Host != host || n.State == model.NATDeleting {
		return nil
	}
	var errs []error
	next := *n
	next.Failure.Message = r.Failure
	if r.Failure == "" {
		next.State = model.NATAvailable
	}
	if next.State != n.State || next.Failure != n.Failure {
		errs = append(errs, store.BalancerNodes.Put(tx, &next))
	}
	for _, g := range GroupsOf(tx, n.Balancer) {
		for t := range store.TargetsByGroup.All(tx, g.ID) {
			next := *t
			next.Seen = seenBy(tx, n.Balancer, t)
			delete(next.Seen, n.ID)
			if s, ok := r.Targets[Registration(t)]; ok {
				next.Seen[n.ID] = s
			}
			if !maps.Equal(next.Seen, t.Seen) {
				errs = append(errs, store.Targets.Put(tx, &next))
			}
		}
	}
	return errors.Join(append(errs, lifecycle.RescueNodes(tx, n.Balancer, r.Silent))...)
}

// seenBy returns the nodes' health check results for a target, except those of nodes that no longer exist.
func seenBy(r store.Reader, balancer string, t *model.Target) map[string]model.TargetSeen {
	out := map[string]model.TargetSeen{}
	for id, s := range t.Seen {
		if n := store.BalancerNodes.Get(r, id); n != nil && n.Balancer == balancer && n.Host != "" {
			out[id] = s
		}
	}
	return out
}
