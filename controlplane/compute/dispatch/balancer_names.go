package dispatch

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// affinityPercent maps each value of a load balancer's attribute dns_record.client_routing_policy to the percentage of
// DNS queries that are answered with the load balancer's address in the client's own availability zone.
var affinityPercent = map[string]int32{"availability_zone_affinity": 100, "partial_availability_zone_affinity": 85}

// balancerNames returns the DNS entry that maps a load balancer's name to n, the interface of one of its nodes (its
// proxy in one availability zone). It returns nil if the node is currently left out of DNS, for example because it has
// no healthy targets.
func (a *assigner) balancerNames(node *model.NetworkNode, n *model.Interface) []*agentpb.Name {
	b := store.LoadBalancers.Get(a.r, node.Balancer)
	if b == nil || !slices.ContainsFunc(balancing.NodesInDNS(a.r, b), func(o *model.NetworkNode) bool { return o.ID == node.ID }) {
		return nil
	}

	name := &agentpb.Name{Ip: n.PrivateIP.String(), PublicName: b.DNSName()}
	if len(n.IPv6) > 0 {
		name.Ipv6Resource, name.Ipv6 = name.PublicName, []string{n.IPv6[0].IP.String()}
	}

	if name.AffinityPercent = affinityPercent[b.Settings["dns_record.client_routing_policy"]]; name.AffinityPercent > 0 {
		for s := range store.SubnetsByVPC.All(a.r, b.VPC) {
			if s.Zone == n.Zone {
				name.AffinitySubnets = append(name.AffinitySubnets, s.CIDR.String())
			}
			if s.Zone == n.Zone && s.DualStack() {
				name.AffinitySubnets = append(name.AffinitySubnets, s.IPv6.CIDR.String())
			}
		}
	}
	return []*agentpb.Name{name}
}
