package balancer

// This file decides which TCP listeners the kernel serves instead of HAProxy.

import (
	"cmp"
	"net/netip"
	"strings"

	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// defaultIdleTimeout is the idle timeout of a network load balancer's listeners, in seconds.
const defaultIdleTimeout = 350

// forwardInKernel decides which TCP listeners the kernel forwards by NAT, bypassing HAProxy, and records them in
// w.kernelRules. It reads w.servers, so it must run after writeBackend. It lists a target group even if HAProxy serves
// it now, because the kernel may still have older connections to its targets.
func (w *writer) forwardInKernel() {
	timeout := func(l *agentpb.Balancer_Listener) int { return cmp.Or(idleTimeout(l), defaultIdleTimeout) }
	for _, l := range w.Listeners {
		w.kernelRules.IdleSeconds = max(w.kernelRules.IdleSeconds, timeout(l))
	}

	for _, g := range w.Groups {
		if isHTTP(g.Protocol) || g.Protocol == "UDP" {
			continue
		}
		group := w.tcpGroup(g)
		for _, l := range w.Listeners {
			// The kernel has one idle timeout for all listeners.
			plain := strings.HasPrefix(l.Protocol, "TCP") && timeout(l) == w.kernelRules.IdleSeconds
			if plain && defaultGroup(l) == g.Arn && len(group.ActiveTargets) > 0 && !w.needsProxy(g) {
				group.Ports = append(group.Ports, uint16(l.Port))
			}
		}
		w.kernelRules.TCP = append(w.kernelRules.TCP, group)
	}
}

// needsProxy reports whether a group uses a feature that only HAProxy provides.
func (w *writer) needsProxy(g *agentpb.Balancer_TargetGroup) bool {
	return g.Protocol == "TLS" || g.Attributes["proxy_protocol_v2.enabled"] == "true" || g.Attributes["stickiness.enabled"] == "true" ||
		w.enabled("access_logs.s3.enabled")
}

// tcpGroup returns a target group's IPv4 targets for the kernel's rules: those that get new connections, and those that
// may keep their open connections. Both follow the targets' state in HAProxy's configuration.
func (w *writer) tcpGroup(g *agentpb.Balancer_TargetGroup) plan.TCPGroup {
	group := plan.TCPGroup{Name: backendName(g.Arn), PreservesClientIP: w.preservesClientIP(g)}
	for _, t := range g.Targets {
		to, _ := netip.ParseAddrPort(t.Address)
		if !to.Addr().Is4() {
			continue
		}

		s := w.servers[group.Name+"/"+serverName(to)]
		if s.serving {
			group.ActiveTargets = append(group.ActiveTargets, to)
		}
		if s.serving || !s.closesConnections {
			group.RetainedTargets = append(group.RetainedTargets, to)
		}
	}
	return group
}
