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

// writeRelayRules sets a connection's destination to the address that the target must see as the source. HAProxy
// connects to that address from the target's plan.RelayAddress, and the kernel then swaps source and destination.
// Clients that came over IPv6 or PrivateLink appear with the node's own address.
func (w *writer) writeRelayRules(g *agentpb.Balancer_TargetGroup) {
	if w.preservesClientIP(g) {
		w.line(`  tcp-request content set-var(txn.source) ipv4(%[1]s)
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
	switch owner, taken := w.relays[relay]; {
	case !taken:
		w.relays[relay], w.kernelRules.Relayed = ip, append(w.kernelRules.Relayed, ip)
		if t.SeesClient {
			w.kernelRules.ClientIPTargets = append(w.kernelRules.ClientIPTargets, ip)
		}
	case owner != ip: // two public addresses that differ only in their first four bits
		return to.String()
	}
	return fmt.Sprintf("0.0.0.0:%d source %s", to.Port(), relay) // 0.0.0.0 is the connection's destination
}

// recordClientIPUDP adds a UDP listener's port to the kernel's rules if its target group preserves the client's
// address.
func (w *writer) recordClientIPUDP(l *agentpb.Balancer_Listener) {
	if slices.ContainsFunc(w.Groups, func(g *agentpb.Balancer_TargetGroup) bool { return g.Arn == defaultGroup(l) && w.preservesClientIP(g) }) {
		w.kernelRules.ClientIPUDPPorts = append(w.kernelRules.ClientIPUDPPorts, uint16(l.Port))
	}
}
