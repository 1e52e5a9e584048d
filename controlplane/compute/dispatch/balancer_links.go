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

// forwarders returns a VPC's load balancer nodes (the proxies, one in each zone) that keep the client's source address
// on the packets that they forward. A backend's host must send the replies back through such a node. Every host of the
// VPC receives the list, so that a backend can migrate to any host.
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

// serviceLink tells n, the proxy of a PrivateLink endpoint, how to reach the load balancer behind the endpoint.
// PrivateLink lets clients in one VPC use a service in another VPC. The result is empty unless the account that offers
// the service has accepted the endpoint.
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
