package hostnet

import (
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// forwarders converts the load balancer nodes that send packets with their clients' source addresses into a VPC.
func (r *parser) forwarders(v *agentpb.VPC) (out []plan.Forwarder) {
	for _, f := range v.Forwarders {
		out = append(out, plan.Forwarder{ID: f.Id, SubnetID: f.SubnetId, PrivateIP: r.addr(f.Id, f.PrivateIp), Groups: f.Groups})
	}
	return out
}

// addServiceLink adds the link between a PrivateLink endpoint's node and the service's load balancer node to the VPC.
// An endpoint without a link accepts no connections.
func (r *parser) addServiceLink(v *plan.VPC, node *agentpb.NATGateway) {
	if l, eni := node.GetServiceLink(), node.GetInterface().GetId(); l.GetNode() != "" {
		v.ServiceLinks = append(v.ServiceLinks, plan.ServiceLink{Endpoint: eni, Node: l.Node, Address: r.addr(eni, l.Address), Filtered: l.Filtered})
	}
}

// omitForwarders removes the forwarders (load balancer nodes that preserve client addresses) if this kernel does not
// support their rules. Otherwise the kernel would reject the VPC's whole rule set. Such a host does not report the
// feature client-address, so no node sends it packets with a client's address.
func (p *planner) omitForwarders(vpcs []plan.VPC) {
	for i := range vpcs {
		if len(vpcs[i].Forwarders) > 0 && p.supportsForwarders != nil && !p.supportsForwarders() {
			vpcs[i].Forwarders = nil
		}
	}
}
