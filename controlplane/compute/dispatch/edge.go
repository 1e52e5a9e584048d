package dispatch

import (
	"fmt"
	"net/netip"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/proto/agentpb"
)

// maxEdgeItems limits the number of BGP sessions, and of IPv6 addresses, that are accepted from a host's report.
const maxEdgeItems = 64

// fromEdge converts a host's report about its connection to the outside network: its BGP sessions with routers, and its
// IPv6 addresses. It shortens the texts and replaces unprintable characters, because error texts can come from those
// routers and are shown in the operator's terminal.
func fromEdge(e *agentpb.EdgeStatus) model.HostEdge {
	text := func(s string) string {
		return strings.Map(func(r rune) rune {
			if r < ' ' || r > '~' {
				return ' '
			}
			return r
		}, fmt.Sprintf("%.400s", s))
	}

	out := model.HostEdge{BGPProblem: text(e.GetBgpProblem()), IPv6: model.HostIPv6{Mode: text(e.GetIpv6Mode()), Problem: text(e.GetIpv6Problem())}}
	for _, s := range e.GetBgp() {
		if len(out.BGP) < maxEdgeItems {
			out.BGP = append(out.BGP, model.BGPSession{Peer: text(s.Peer), AS: int64(s.As), State: text(s.State), Error: text(s.Error)})
		}
	}

	if p, err := netip.ParsePrefix(e.GetIpv6LanPrefix()); err == nil && p.Addr().Is6() && p.Bits() == 64 {
		out.IPv6.LANPrefix = p.Masked()
	}
	for _, s := range e.GetIpv6Addresses() {
		if a, err := netip.ParseAddr(s); err == nil && a.Is6() && !a.Is4In6() && a.IsGlobalUnicast() && len(out.IPv6.Addresses) < maxEdgeItems {
			out.IPv6.Addresses = append(out.IPv6.Addresses, a.WithZone(""))
		}
	}
	return out
}
