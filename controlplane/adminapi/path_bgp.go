package adminapi

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// addBGPNotes describes the BGP sessions on which a path through an internet gateway depends. They are those of the host
// that holds the public address, which has the interface or NAT gateway next to the internet gateway.
func (p *Path) addBGPNotes(r store.Reader) {
	var stations []model.Hop
	for _, h := range p.Result.Forward {
		if nat := p.NAT[h.ID]; nat != "" {
			h.Kind, h.ID = model.HopInterface, nat
		}
		if h.Kind == model.HopInterface || isGatewayToOutside(h) {
			stations = append(stations, h)
		}
	}
	for n, h := range stations {
		i := store.Interfaces.Get(r, h.ID)
		if i == nil || !slices.ContainsFunc(stations[max(n-1, 0):min(n+2, len(stations))], isGatewayToOutside) {
			continue
		}
		if host := store.Hosts.Get(r, hostOf(r, i)); host != nil {
			if note := bgpNote(host, p.Result.Forward[0].Header.Destination.Is6()); note != "" && !slices.Contains(p.Notes, note) {
				p.Notes = append(p.Notes, note)
			}
		}
	}
}

func isGatewayToOutside(h model.Hop) bool {
	return h.Kind == model.HopInternet || h.Kind == model.HopEgressOnly
}

// bgpNote returns "" for a host that has no BGP peer of the family.
func bgpNote(h *model.Host, ipv6 bool) string {
	if h.Edge.BGPProblem != "" {
		return fmt.Sprintf("Host %s may not announce its public addresses by BGP: %s.", h.Name, h.Edge.BGPProblem)
	}
	var sentences []string
	for _, s := range h.Edge.BGP {
		switch peer, _ := netip.ParseAddr(s.Peer); {
		case peer.Is6() != ipv6:
		case s.State == model.BGPEstablished:
			sentences = append(sentences, fmt.Sprintf("Host %s announces its public addresses to %s by BGP.", h.Name, s.Peer))
		default:
			sentences = append(sentences, fmt.Sprintf("The BGP session of host %s with %s is down, so that router learns no route to the host.", h.Name, s.Peer))
		}
	}
	return strings.Join(sentences, " ")
}
