package hostnet

import "github.com/micacloud/mica/proto/agentpb"

// NATStatuses says which NAT gateways are as assigned, once the network was applied: of what is
// not so yet, nothing is said.
func NATStatuses(nats []*agentpb.NATGateway, state func(vpc, eni string) (works, gone bool)) (out []*agentpb.NATStatus) {
	for _, n := range nats {
		works, gone := state(n.GetInterface().GetVpcId(), n.GetInterface().GetId())
		switch {
		case n.GetDeleted() && gone:
			out = append(out, &agentpb.NATStatus{Id: n.GetId(), State: agentpb.NATStatus_GONE})
		case !n.GetDeleted() && works && n.GetBalancer() == nil && n.GetClientVpn() == nil: // a node reports for itself
			out = append(out, &agentpb.NATStatus{Id: n.GetId(), State: agentpb.NATStatus_WORKS})
		}
	}
	return out
}
