package lifecycle

import (
	"encoding/binary"
	"hash/fnv"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PrivateLink makes a service behind a load balancer reachable from another VPC, through an endpoint in that VPC. The
// endpoint and the load balancer each consist of nodes, one per subnet, and each node runs on a host.

// ServiceNode returns the load balancer node to which a node of a PrivateLink endpoint forwards its traffic, or nil. It
// prefers the load balancer's node in the same zone.
func ServiceNode(r store.Reader, n *model.NetworkNode) *model.NetworkNode {
	e, subnet := store.VPCEndpoints.Get(r, n.Endpoint), store.Subnets.Get(r, n.Subnet)
	s := store.VPCEndpointServicesByBalancer.First(r, n.ServiceBalancer)
	if e == nil || subnet == nil || s == nil || s.ID != e.Service {
		return nil
	}

	var best *model.NetworkNode
	for _, node := range BalancerNodes(r, n.ServiceBalancer) {
		if in := store.Subnets.Get(r, node.Subnet); best == nil || (in != nil && in.Zone == subnet.Zone) {
			best = node
		}
	}
	return best
}

// serviceNodeHost returns the host for a node of a PrivateLink endpoint, which is the host of its ServiceNode. The two
// nodes are connected by a veth pair, a virtual cable that works only within one host. An endpoint that the service's
// owner has rejected gets no host.
func serviceNodeHost(r store.Reader, n *model.NetworkNode) string {
	if e := store.VPCEndpoints.Get(r, n.Endpoint); e == nil || e.Acceptance == model.AcceptanceRejected {
		return ""
	}
	if node := ServiceNode(r, n); node != nil {
		if h := store.Hosts.Get(r, node.Host); h != nil && slices.Contains(h.Features, model.FeaturePrivateLink) {
			return h.ID
		}
	}
	return ""
}

// A link address identifies an endpoint's node to the load balancer, and is in 169.254.0.0/16. firstLink is the lowest
// value of its last 16 bits, and linkCount is the number of values. The range excludes the addresses that Mica uses for
// its own services and as gateways in routes.
const firstLink, linkCount = 256, 32512

// LinkToService chooses the load balancer and the link address for an endpoint's node, which the caller then stores. It
// reports false if none of the service's load balancers is in the zone.
//
// Both are derived from the node's random ID. A new node is therefore unlikely to get the address of a deleted node,
// for which the load balancer may still have connections.
func LinkToService(r store.Reader, s *model.VPCEndpointService, zone string, n *model.NetworkNode) bool {
	inZone := slices.DeleteFunc(slices.Clone(s.Balancers), func(id string) bool {
		b := store.LoadBalancers.Get(r, id)
		return b == nil || !slices.ContainsFunc(b.Subnets, func(x model.BalancerSubnet) bool { return x.Zone == zone })
	})
	if len(inZone) == 0 {
		return false
	}

	taken := map[netip.Addr]bool{}
	for e := range store.VPCEndpointsByService.All(r, s.ID) {
		for other := range store.EndpointNodesByEndpoint.All(r, e.ID) {
			taken[other.LinkAddress] = true
		}
	}

	hash := fnv.New32a()
	hash.Write([]byte(n.ID))
	start := hash.Sum32() >> 1
	n.ServiceBalancer = inZone[start%uint32(len(inZone))]
	for k := range uint32(linkCount) {
		link := binary.BigEndian.AppendUint16([]byte{169, 254}, uint16(firstLink+(start+k)%linkCount))
		if n.LinkAddress = netip.AddrFrom4([4]byte(link)); !taken[n.LinkAddress] {
			return true
		}
	}
	return false // the limit on a service's endpoints prevents this
}

// lacksNetworkFeatures reports whether a host's release is too old for a load balancer that preserves client IP
// addresses or belongs to an endpoint service.
func lacksNetworkFeatures(r store.Reader, h *model.Host, balancer string) bool {
	if !slices.Contains(h.Features, model.FeaturePrivateLink) && store.VPCEndpointServicesByBalancer.Has(r, balancer) {
		return true
	}
	if slices.Contains(h.Features, model.FeatureClientAddress) {
		return false
	}
	for l := range store.ListenersByBalancer.All(r, balancer) {
		for _, id := range model.GroupsOf(l.Actions) {
			if g := store.TargetGroups.Get(r, id); g != nil && g.ClientAddress == model.ClientAddressKept {
				return true
			}
		}
	}
	return false
}
