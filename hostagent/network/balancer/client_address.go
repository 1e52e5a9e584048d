package balancer

import (
	"fmt"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// preservesClientIP reports whether a group's targets must see the client's IP address as the source of connections.
func (w *writer) preservesClientIP(g *agentpb.Balancer_TargetGroup) bool {
	node, _ := netip.ParseAddr(w.PrivateIp)
	return g.KeepsClient && node.Is4()
}

// writeRelayRules writes the HAProxy rules that let a group's targets see the client's address. HAProxy would need root
// to connect from that address. So it connects *to* the client's address, *from* an address that encodes the target
// (plan.RelayAddress). The kernel's NAT rules then make the target the destination, and the client the source.
//
// That works only for clients that connected to the load balancer's private IPv4 address, w.PrivateIp. Others, such as
// IPv6 clients, appear to come from w.PrivateIp.
func (w *writer) writeRelayRules(g *agentpb.Balancer_TargetGroup) {
	if w.preservesClientIP(g) {
		w.writeLine(`  tcp-request content set-var(txn.source) ipv4(%[1]s)
  tcp-request content set-var(txn.source) src if { dst %[1]s }
  tcp-request content set-dst var(txn.source)`, w.PrivateIp)
	}
}

// serverAddress returns the address part of a target's "server" line. If the client's address is preserved, it also
// records the target for the kernel's address translation rules.
func (w *writer) serverAddress(g *agentpb.Balancer_TargetGroup, t *agentpb.Balancer_Target, to netip.AddrPort) string {
	ip := to.Addr()
	if !w.preservesClientIP(g) || !ip.Is4() {
		return to.String()
	}

	relay := plan.RelayAddress(ip)
	switch owner, taken := w.relayTargets[relay]; {
	case !taken:
		w.relayTargets[relay], w.kernelRules.Relayed = ip, append(w.kernelRules.Relayed, ip)
		if t.SeesClient {
			w.kernelRules.ClientIPTargets = append(w.kernelRules.ClientIPTargets, ip)
		}
	case owner != ip: // another public target has the same relay address, so connect directly
		return to.String()
	}
	return fmt.Sprintf("0.0.0.0:%d source %s", to.Port(), relay) // 0.0.0.0 is the connection's destination
}

// recordClientIPUDP adds a UDP listener's port to those for which the kernel leaves the client's source address
// unchanged, if the listener's target group asks for that.
func (w *writer) recordClientIPUDP(l *agentpb.Balancer_Listener) {
	if slices.ContainsFunc(w.Groups, func(g *agentpb.Balancer_TargetGroup) bool { return g.Arn == defaultGroup(l) && w.preservesClientIP(g) }) {
		w.kernelRules.ClientIPUDPPorts = append(w.kernelRules.ClientIPUDPPorts, uint16(l.Port))
	}
}
