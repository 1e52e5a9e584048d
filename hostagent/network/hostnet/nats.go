package hostnet

import "github.com/micacloud/mica/proto/agentpb"

// NATStatuses returns the status of the NAT gateways that have finished being created or deleted, and omits the others.
// The function state reports whether a gateway's interface works in the kernel, or is gone from it.
func NATStatuses(nats []*agentpb.NATGateway, state func(vpc, eni string) (works, gone bool)) (out []*agentpb.NATStatus) {
	for _, n := range nats {
		works, gone := state(n.GetInterface().GetVpcId(), n.GetInterface().GetId())
		switch {
		case n.GetDeleted() && gone:
			out = append(out, &agentpb.NATStatus{Id: n.GetId(), State: agentpb.NATStatus_GONE})
		// Load balancers and VPN servers are also in nats, but report their own status.
		case !n.GetDeleted() && works && n.GetBalancer() == nil && n.GetClientVpn() == nil:
			out = append(out, &agentpb.NATStatus{Id: n.GetId(), State: agentpb.NATStatus_WORKS})
		}
	}
	return out
}
