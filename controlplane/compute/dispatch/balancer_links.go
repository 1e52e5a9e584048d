package dispatch

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// forwarders returns the load balancer nodes of a VPC that forward packets with the client's source address. Every host
// of the VPC receives this list, so a target can migrate to any host.
func (a *assigner) forwarders(vpc string) (out []*agentpb.Forwarder) {
	for b := range store.LoadBalancersByVPC.All(a.r, vpc) {
		if !balancing.Forwards(a.r, b) {
			continue
		}
		for _, n := range lifecycle.BalancerNodes(a.r, b.ID) {
			out = append(out, &agentpb.Forwarder{Id: n.Interface, SubnetId: n.Subnet, PrivateIp: addrString(n.PrivateIP), Groups: b.Groups})
		}
	}
	slices.SortFunc(out, func(x, y *agentpb.Forwarder) int { return cmp.Compare(x.Id, y.Id) })
	return out
}

// serviceLink describes the connection from a PrivateLink endpoint's node to the service's load balancer. It is empty
// unless the service's owner has accepted the endpoint.
func (a *assigner) serviceLink(n *model.NetworkNode) *agentpb.ServiceLink {
	e, node := store.VPCEndpoints.Get(a.r, n.Endpoint), lifecycle.ServiceNode(a.r, n)
	b := store.LoadBalancers.Get(a.r, n.ServiceBalancer)
	if node == nil || b == nil || e.Acceptance != model.AcceptanceAccepted {
		return &agentpb.ServiceLink{}
	}
	return &agentpb.ServiceLink{
		Node: node.Interface, Address: addrString(n.LinkAddress), Filtered: b.Attributes[model.AttributePrivateLinkRules] != "off",
	}
}
