package reach

import (
	"net/netip"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Explanation codes for Client VPN endpoints. They are Mica's own, because EC2's analyzer has no such source.
const (
	vpnNotAuthorized = "CLIENT_VPN_NO_AUTHORIZATION_RULE"
	vpnBlocked       = "CLIENT_VPN_BLOCKED_DESTINATION"
)

// vpnEnd returns the clients of an endpoint as a source. Their packets enter the VPC at the interface of the server.
func vpnEnd(r store.Reader, id string) (end, string) {
	e := store.ClientVPNEndpoints.Get(r, id)
	if e == nil {
		return end{}, "NO_SOURCE_OR_DESTINATION"
	}
	why := "UNASSOCIATED_COMPONENT"
	for n := range store.ClientVPNNodesByEndpoint.All(r, id) {
		eni := store.Interfaces.Get(r, n.Interface)
		if eni == nil {
			continue
		}
		if n.Host != "" && n.State == model.NATAvailable && n.Failure.Message == "" {
			return end{eni: eni, vpn: e}, ""
		}
		why = "BAD_STATE"
	}
	return end{}, why
}

// throughVPN checks a client's packet against the endpoint's routes and authorization rules. h has the translated source.
// The hops have the deciding block in Route.Destination.
func (w *walker) throughVPN(from end, h model.Header) bool {
	e := from.vpn
	h.Source = e.Clients.Addr().Next().Next() // the first client
	route := model.Hop{Kind: model.HopClientVPNRoute, ID: e.ID, VPC: e.VPC, Subnet: from.eni.Subnet, Header: h}
	rule := route
	rule.Kind = model.HopClientVPNRule
	if e.Clients.Contains(h.Destination) || h.Destination.IsLinkLocalUnicast() {
		return w.stop(vpnBlocked, route)
	}
	if route.Route.Destination = longestMatch(e.RoutesThrough(from.eni.Subnet), h.Destination); !route.Route.Destination.IsValid() {
		return w.stop("NO_ROUTE_TO_DESTINATION", route)
	}
	w.hop(route)
	if rule.Route.Destination = longestMatch(e.Authorized(), h.Destination); !rule.Route.Destination.IsValid() {
		return w.stop(vpnNotAuthorized, rule)
	}
	w.hop(rule)
	return true
}

// longestMatch returns the smallest block that has an address, or the zero Prefix.
func longestMatch(blocks []netip.Prefix, a netip.Addr) (best netip.Prefix) {
	for _, p := range blocks {
		if p.Contains(a) && p.Bits() > best.Bits() {
			best = p
		}
	}
	return best
}
