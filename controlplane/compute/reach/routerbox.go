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
	networks := routerbox.SiteNetworks(r, c)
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

// SiteOf returns the ID of the VPN connection through which the gateways of a VPC reach an address, or "".
func SiteOf(r store.Reader, vpc string, address netip.Addr) string {
	if vpc == "" {
		return ""
	}

	var gateways []string
	for g := range store.VPNGatewaysByVPC.All(r, vpc) {
		gateways = append(gateways, g.ID)
	}
	for a := range store.TransitAttachmentsByResource.All(r, vpc) {
		gateways = append(gateways, a.Gateway)
	}

	var best netip.Prefix
	id := ""
	for _, gateway := range gateways {
		for c := range store.VPNConnectionsByGateway.All(r, gateway) {
			if block := longestMatch(routerbox.SiteNetworks(r, c), address); block.Bits() > best.Bits() {
				best, id = block, c.ID
			}
		}
	}
	return id
}

// toLeg follows a request or a reply from a VPC's route to the leg of a router box.
func (w *walker) toLeg(route model.Hop) (box *routerbox.Box, leg string, ok bool) {
	box = routerbox.Describe(w.r, route.Route.Target)
	if isTransitGateway(route.Route.Target) {
		leg, ok = w.toTransitLeg(route)
		return box, leg, ok
	}

	if box == nil || route.Header.Destination.Is6() || len(box.Legs) == 0 || box.Legs[0].VPC != route.VPC {
		return nil, "", w.stop("BAD_STATE_ROUTE", route)
	}
	return box, box.Legs[0].ID, true
}

// toGateway follows a packet that a VPC's route sends to a gateway with a router box. origin is as in leave.
func (w *walker) toGateway(route model.Hop, origin *model.Interface) bool {
	box, leg, ok := w.toLeg(route)
	return ok && w.throughBox(box, leg, route.Header, origin)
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
	return w.throughBox(box, w.chooseTarget(box, tunnels), h, nil)
}

// throughBox follows a request that enters a box by a leg or a tunnel.
func (w *walker) throughBox(box *routerbox.Box, from string, h model.Header, origin *model.Interface) bool {
	to, ok := w.cross(box, from, h)
	if !ok {
		return false
	}
	w.leg().crossing = &crossing{box, from, to}

	if leg := box.Leg(to); leg != nil && leg.Hidden {
		return w.arrive(leg.VPC, h, nil, nil)
	} else if leg != nil {
		return w.sendFrom(store.Interfaces.Get(w.r, leg.ID), h, origin)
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

	if isTransitGateway(box.ID) {
		return w.crossTransit(box, from, table, h)
	}

	if !store.VPNConnectionsByGateway.Has(w.r, box.ID) {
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

// replyThroughBox follows a reply that enters a box by a leg or a tunnel. The box keeps no state, so the reply needs its own
// route. It returns the interface that sends the reply on, or nil if the reply is back at the beginning of l.
func (w *walker) replyThroughBox(l *leg, box *routerbox.Box, from string) (sender *model.Interface, ok bool) {
	h := l.header.Back()
	to, ok := w.cross(box, from, h)
	if !ok {
		return nil, false
	}

	exit := box.Leg(to)
	switch {
	// The tunnel need not belong to the request's connection, because two connections with a route to the same address
	// lead to the same site.
	case exit == nil && l.site != "":
		return nil, true
	case exit == nil:
		return nil, w.stop("NO_POSSIBLE_DESTINATION", model.Hop{Kind: model.HopVPN, ID: box.Tunnel(to).Connection.ID, Header: h})
	case !exit.Hidden:
		return store.Interfaces.Get(w.r, exit.ID), true
	case l.from == nil || exit.VPC != l.from.VPC:
		return nil, w.stop("NO_POSSIBLE_DESTINATION", model.Hop{Kind: model.HopVPNGateway, ID: box.ID, Header: h})
	}

	// A virtual private gateway delivers straight to the owner of the address, even if the request took a router.
	return nil, w.acl(w.subnetOf(l.from), h, false)
}
