package hostnet

import (
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// forwarders converts v's forwarders to their form in the network plan. A forwarder is a load balancer node (a load
// balancer's presence in one subnet) that keeps the client's address as the source of the packets that it sends to
// targets.
func (r *parser) forwarders(v *agentpb.VPC) (out []plan.Forwarder) {
	for _, f := range v.Forwarders {
		out = append(out, plan.Forwarder{ID: f.Id, SubnetID: f.SubnetId, PrivateIP: r.addr(f.Id, f.PrivateIp), Groups: f.Groups})
	}
	return out
}

// addServiceLink adds a PrivateLink connection to v: a direct link from node, the network interface of a VPC endpoint,
// to the load balancer of the service behind that endpoint. It adds nothing until the service's owner has accepted the
// endpoint.
func (r *parser) addServiceLink(v *plan.VPC, node *agentpb.NATGateway) {
	if l, eni := node.GetServiceLink(), node.GetInterface().GetId(); l.GetNode() != "" {
		v.ServiceLinks = append(v.ServiceLinks, plan.ServiceLink{Endpoint: eni, Node: l.Node, Address: r.addr(eni, l.Address), Filtered: l.Filtered})
	}
}

// omitForwarders removes the forwarders if this kernel does not support their firewall rules, because the kernel would
// then reject the VPC's whole rule set. The rules are not missed: such a host does not report the feature
// "client-address", so no load balancer sends it packets with a client's source address.
func (p *planner) omitForwarders(vpcs []plan.VPC) {
	for i := range vpcs {
		if len(vpcs[i].Forwarders) > 0 && p.canPreserveClientIP != nil && !p.canPreserveClientIP() {
			vpcs[i].Forwarders = nil
		}
	}
}
