package hostnet

import "github.com/micacloud/mica/proto/agentpb"

// NATStatuses returns the status of the NAT gateways that have reached their assigned state: working or deleted. It
// omits those that are still changing. state reports what the kernel has.
func NATStatuses(nats []*agentpb.NATGateway, state func(vpc, eni string) (works, gone bool)) (out []*agentpb.NATStatus) {
	for _, n := range nats {
		works, gone := state(n.GetInterface().GetVpcId(), n.GetInterface().GetId())
		switch {
		case n.GetDeleted() && gone:
			out = append(out, &agentpb.NATStatus{Id: n.GetId(), State: agentpb.NATStatus_GONE})
		// Load balancer nodes and VPN servers report their own status.
		case !n.GetDeleted() && works && n.GetBalancer() == nil && n.GetClientVpn() == nil:
			out = append(out, &agentpb.NATStatus{Id: n.GetId(), State: agentpb.NATStatus_WORKS})
		}
	}
	return out
}
