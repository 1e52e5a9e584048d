package balancing

import (
	"fmt"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Forwards reports whether a load balancer's nodes may send packets with their clients' addresses. That stays true after
// the attribute is turned off, so that open connections continue.
func Forwards(r store.Reader, b *model.LoadBalancer) bool {
	return b.Type == model.BalancerNetwork &&
		slices.ContainsFunc(GroupsOf(r, b.ID), func(g *model.TargetGroup) bool { return g.ClientAddress != "" })
}

// InterfaceOf returns the interface in the group's VPC that has a target's address, or nil.
func InterfaceOf(r store.Reader, g *model.TargetGroup, t *model.Target) *model.Interface {
	if g.Type == model.TargetInstance {
		if p := Primary(r, t.Target); p != nil && p.VPC == g.VPC {
			return p
		}
		return nil
	}
	ip, _ := netip.ParseAddr(t.Target) // it was checked
	for s := range store.SubnetsByVPC.All(r, g.VPC) {
		if s.CIDR.Contains(ip) {
			return store.InterfacesByAddress.First(r, store.Key(s.ID, t.Target))
		}
	}
	return nil
}

// WhyNodeAddress explains why a target sees the node's address instead of the client's. It returns "" if the target sees
// the client's address.
func WhyNodeAddress(r store.Reader, b *model.LoadBalancer, g *model.TargetGroup, t *model.Target) string {
	if g.ClientAddress != model.ClientAddressKept {
		return "preserve_client_ip.enabled is false"
	}
	eni := InterfaceOf(r, g, t)
	if eni == nil || eni.Instance == "" || eni.LAN != "" {
		return "it is not an instance in the load balancer's VPC"
	}
	for boot := range store.BootsByInstance.All(r, eni.Instance) { // during a migration there are two
		h := store.Hosts.Get(r, boot.Host)
		if h != nil && boot.Phase < model.PhaseReleased && !slices.Contains(h.Features, model.FeatureClientAddress) {
			return fmt.Sprintf("its host %s lacks the feature %s", h.ID, model.FeatureClientAddress)
		}
	}
	for _, s := range b.Subnets {
		if via := routedThrough(r, b.VPC, s.Subnet, eni.Subnet); via != "" {
			return fmt.Sprintf("%s routes its traffic through %s", s.Subnet, via)
		}
	}
	return ""
}

// routedThrough returns the appliance to which one subnet routes the traffic for another subnet of its VPC, or "".
func routedThrough(r store.Reader, vpc, from, to string) string {
	var table *model.RouteTable
	for t := range store.RouteTablesByVPC.All(r, vpc) {
		if t.Subnets[from] != "" || (t.Main && table == nil) {
			table = t
		}
	}
	subnet := store.Subnets.Get(r, to)
	if table == nil || subnet == nil {
		return ""
	}
	var best model.Route
	for _, x := range table.Routes {
		if x.Destination.Contains(subnet.CIDR.Addr()) && x.Destination.Bits() > best.Destination.Bits() {
			best = x
		}
	}
	if best.Target == "local" {
		return ""
	}
	return best.Target
}

// Finding is a load balancer or an endpoint that does not work as its settings say.
type Finding struct {
	Resource string `json:"resource"`
	Problem  string `json:"problem"`
}

// Findings returns the target groups that do not keep client addresses although they are set to, and the accepted
// PrivateLink endpoints that do not work.
func Findings(r store.Reader) (out []Finding) {
	for b := range store.LoadBalancers.List(r) {
		for _, g := range GroupsOf(r, b.ID) {
			if g.ClientAddress != model.ClientAddressKept {
				continue
			}
			for t := range store.TargetsByGroup.All(r, g.ID) {
				address, _ := AddressOf(r, g, t)
				if why := WhyNodeAddress(r, b, g, t); address != "" && why != "" {
					out = append(out, Finding{g.ID, fmt.Sprintf("target %s does not see client addresses, because %s", t.Target, why)})
					break // one is enough for a group
				}
			}
		}
	}
	for s := range store.VPCEndpointServices.List(r) {
		for e := range store.VPCEndpointsByService.All(r, s.ID) {
			unplaced := slices.ContainsFunc(lifecycle.EndpointNodes(r, e.ID), func(n *model.NetworkNode) bool { return n.Host == "" })
			if e.Acceptance == model.AcceptanceAccepted && unplaced {
				out = append(out, Finding{e.ID, "no host runs the load balancer of " + s.ID + "; install haproxy on an upgraded host"})
			}
		}
	}
	return out
}
