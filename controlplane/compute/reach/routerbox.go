package reach

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Explanation codes for gateways with a router box. The last one is Mica's own.
const (
	vpnDown          = "BAD_STATE_VPN"
	gatewayHasNoPath = "VGW_REQUIRES_ADDRESS_IN_VPC_CIDR"
	vpnRefusesPacket = "VPN_ADDRESS_NOT_ALLOWED"
)

// A crossing is the way of a packet through a router box: the legs or tunnels by which it enters and leaves.
type crossing struct {
	box      *routerbox.Box
	from, to string
}

// siteEnd returns the other site of a VPN connection as an end of a walk.
func siteEnd(r store.Reader, id string) (end, string) {
	c := store.VPNConnections.Get(r, id)
	if c == nil {
		return end{}, "NO_SOURCE_OR_DESTINATION"
	}
	return end{site: c}, ""
}

// siteAddresses returns one address of each network of a connection's site, and those that the other end's rules name there.
func siteAddresses(r store.Reader, c *model.VPNConnection, other end) (addresses []netip.Addr) {
	networks := routerbox.SiteNetworks(c)
	if len(networks) == 0 {
		return []netip.Addr{someone} // the walk then says that a route is missing
	}

	blocks := slices.Clone(networks)
	if other.eni != nil {
		for _, group := range other.eni.Groups {
			for rule := range store.SecurityRulesByGroup.All(r, group) {
				if _, inSite := routerbox.Enclosing(networks, rule.CIDR); inSite {
					blocks = append(blocks, rule.CIDR)
				}
			}
		}
	}

	for _, block := range blocks {
		switch {
		case block.Bits() == 0:
			addresses = append(addresses, someone)
		case block.IsSingleIP():
			addresses = append(addresses, block.Addr())
		default:
			addresses = append(addresses, block.Addr().Next())
		}
	}
	return addresses
}

// SiteOf returns the ID of the VPN connection through which a VPC's gateway reaches an address, or "".
func SiteOf(r store.Reader, vpc string, address netip.Addr) string {
	g := store.VPNGatewaysByVPC.First(r, vpc)
	if vpc == "" || g == nil {
		return ""
	}

	var best netip.Prefix
	id := ""
	for c := range store.VPNConnectionsByGateway.All(r, g.ID) {
		if block := longestMatch(routerbox.SiteNetworks(c), address); block.Bits() > best.Bits() {
			best, id = block, c.ID
		}
	}
	return id
}

// legFor returns the router box and the leg that a VPC's route leads to. ok is false for any other route, and if the gateway
// is not attached to the VPC.
func (w *walker) legFor(route model.Hop) (box *routerbox.Box, leg string, ok bool) {
	box = routerbox.Describe(w.r, route.Route.Target)
	if box == nil || route.Header.Destination.Is6() {
		return nil, "", false
	}

	at := slices.IndexFunc(box.Legs, func(l routerbox.Leg) bool { return l.VPC == route.VPC })
	if at < 0 {
		return nil, "", false
	}
	return box, box.Legs[at].ID, true
}

// toGateway follows a packet that a VPC's route sends to a gateway with a router box.
func (w *walker) toGateway(route model.Hop) bool {
	box, leg, ok := w.legFor(route)
	if !ok {
		return w.stop("BAD_STATE_ROUTE", route)
	}
	return w.throughBox(box, leg, route.Header)
}

// fromSite follows a packet that the other site of a VPN connection sends.
func (w *walker) fromSite(c *model.VPNConnection, h model.Header) bool {
	w.begin(leg{site: c.ID, header: h})

	box := routerbox.Describe(w.r, c.Gateway)
	var tunnels []string
	for index := range c.Tunnels {
		if id := routerbox.TunnelID(c.ID, index); box != nil && box.Tunnel(id) != nil {
			tunnels = append(tunnels, id)
		}
	}
	if len(tunnels) == 0 {
		return w.stop(vpnDown, model.Hop{Kind: model.HopVPN, ID: c.ID, Header: h})
	}
	return w.throughBox(box, w.chooseTarget(box, tunnels), h)
}

// throughBox follows a request that enters a box by a leg or a tunnel.
func (w *walker) throughBox(box *routerbox.Box, from string, h model.Header) bool {
	to, ok := w.cross(box, from, h)
	if !ok {
		return false
	}
	w.leg().crossing = &crossing{box, from, to}

	if leg := box.Leg(to); leg != nil {
		return w.arrive(leg.VPC, h, nil, nil)
	}

	// The packet has reached the other site.
	c := box.Tunnel(to).Connection
	if w.to.eni != nil || w.to.gateway != nil || (w.to.site != nil && w.to.site.ID != c.ID) {
		return w.stop("NO_POSSIBLE_DESTINATION", model.Hop{Kind: model.HopVPN, ID: c.ID, Header: h})
	}
	return true
}

// cross takes a request or a reply through a box, as the box's firewall and routes do. It returns the leg or tunnel by which
// the packet leaves.
func (w *walker) cross(box *routerbox.Box, from string, h model.Header) (to string, ok bool) {
	here := model.Hop{Kind: model.HopVPNGateway, ID: box.ID, Header: h}

	var table string
	if leg := box.Leg(from); leg != nil {
		table, here.VPC = leg.Table, leg.VPC
	} else {
		table = box.Tunnel(from).Table
		if !w.passTunnel(box, box.Tunnel(from), h, true) {
			return "", false
		}
	}

	if !store.VPNConnectionsByGateway.Has(w.r, box.ID) && len(box.Legs) < 2 {
		return "", w.stop(vpnDown, here)
	}
	route, found := box.Lookup(table, h.Destination)
	if !found || h.Destination.IsLinkLocalUnicast() {
		return "", w.stop(noRouteCode(box, from), here)
	}

	here.Route.Destination = route.Destination
	if to = w.chooseTarget(box, route.Targets); to == "" {
		return "", w.stop(vpnDown, here)
	}

	if leg := box.Leg(to); leg != nil {
		here.Route.Target, here.VPC = leg.VPC, leg.VPC
		w.hop(here)
		return to, true
	}

	here.Route.Target = box.Tunnel(to).Connection.ID
	if to == from {
		return "", w.stop(noRouteCode(box, from), here)
	}
	w.hop(here)
	return to, w.passTunnel(box, box.Tunnel(to), h, false)
}

func noRouteCode(box *routerbox.Box, from string) string {
	if box.Leg(from) == nil {
		return gatewayHasNoPath
	}
	return "NO_ROUTE_TO_DESTINATION"
}

// chooseTarget returns the first target that is up, or else the first one, as hosts do. It returns "" if there is none.
func (w *walker) chooseTarget(box *routerbox.Box, targets []string) string {
	for _, id := range targets {
		if t := box.Tunnel(id); t == nil || w.isUp(t) {
			return id
		}
	}
	if len(targets) == 0 {
		return ""
	}
	return targets[0]
}

func (w *walker) isUp(t *routerbox.Tunnel) bool {
	up, _ := routerbox.TunnelState(w.r, t.Connection, t.Index)
	return up
}

// passTunnel checks a packet that comes from a tunnel, if inbound is set, or that goes into it. The hop has the block that
// admits the site's address in Route.Destination.
func (w *walker) passTunnel(box *routerbox.Box, t *routerbox.Tunnel, h model.Header, inbound bool) bool {
	c := t.Connection
	site, cloud := h.Destination, h.Source
	if inbound {
		site, cloud = h.Source, h.Destination
	}

	here := model.Hop{Kind: model.HopVPN, ID: c.ID, Egress: !inbound, Header: h}
	here.Route.Destination = longestMatch(t.Sources, site)
	posesAsCloud := inbound && longestMatch(box.CloudBlocks(w.r), site).IsValid()

	switch {
	case !here.Route.Destination.IsValid(), posesAsCloud, !c.SiteBlock.Contains(site), !c.CloudBlock.Contains(cloud):
		here.Route.Destination = netip.Prefix{}
		return w.stop(vpnRefusesPacket, here)
	case w.checkState && !w.isUp(t):
		return w.stop(vpnDown, here)
	}

	w.hop(here)
	return true
}

// replyFromSite follows the reply to a request that has left through a tunnel, until it is back in the first VPC or site.
// The box keeps no state, so the reply needs its own route.
func (w *walker) replyFromSite(l *leg) bool {
	h, box := l.header.Back(), l.crossing.box

	to, ok := w.cross(box, l.crossing.to, h)
	if !ok {
		return false
	}
	if l.from == nil {
		return w.isAtSite(box, to, l.site, h)
	}

	if leg := box.Leg(to); leg == nil || leg.VPC != l.from.VPC {
		return w.stop("NO_POSSIBLE_DESTINATION", model.Hop{Kind: model.HopVPNGateway, ID: box.ID, Header: h})
	}

	// The gateway delivers straight to the owner of the address, even if the request took a router.
	return w.acl(w.subnetOf(l.from), h, false)
}

// replyToSite follows a reply that a VPC's route sends to a gateway, back to the site that the request came from.
func (w *walker) replyToSite(l *leg, route model.Hop) bool {
	box, leg, ok := w.legFor(route)
	if !ok {
		return w.stop("BAD_STATE_ROUTE", route)
	}
	w.hop(route)

	to, ok := w.cross(box, leg, route.Header)
	return ok && w.isAtSite(box, to, l.site, route.Header)
}

// isAtSite checks that a reply has left a box through a tunnel. That need not be a tunnel of the request's connection,
// because two connections with a route to the same address lead to the same site.
func (w *walker) isAtSite(box *routerbox.Box, port, connection string, h model.Header) bool {
	if box.Tunnel(port) == nil {
		return w.stop("NO_POSSIBLE_DESTINATION", model.Hop{Kind: model.HopVPN, ID: connection, Header: h})
	}
	return true
}
