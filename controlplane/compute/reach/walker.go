package reach

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// walker follows one packet.
type walker struct {
	r       store.Reader
	to      end
	out     model.Reachability
	legs    []*leg   // in order; the last one is being walked
	visited []string // NAT gateways that passed it on
	entered []boxEntry

	replying       bool // the request has arrived, and its reply is being walked
	privateOutside bool // see Query
	checkState     bool // see Query
}

func (w *walker) run(from end, h model.Header) model.Reachability {
	done := false
	switch {
	case from.gateway != nil:
		done = w.enter(from.gateway, h)
	case from.site != nil:
		done = w.fromSite(from.site, h)
	default:
		w.begin(leg{from: from.eni, header: h})
		done = (from.vpn == nil || w.throughVPN(from, h)) && w.leave(from.eni, h, from.eni)
	}
	if done {
		done = w.back()
	}
	w.out.Found = done
	return w.out
}

func (w *walker) hop(h model.Hop) {
	if w.replying {
		w.out.Return = append(w.out.Return, h)
	} else {
		w.out.Forward = append(w.out.Forward, h)
	}
}

// stop records why the packet is blocked.
func (w *walker) stop(code string, at model.Hop, groups ...string) bool {
	w.out.Obstacles = append(w.out.Obstacles, model.Obstacle{Code: code, Hop: at, Groups: groups, Return: w.replying})
	return false
}

func at(i *model.Interface, h model.Header) model.Hop {
	return model.Hop{Kind: model.HopInterface, ID: i.ID, VPC: i.VPC, Subnet: i.Subnet, Header: h}
}

// enter follows a packet that comes in from the internet.
func (w *walker) enter(g *model.InternetGateway, h model.Header) bool {
	here := model.Hop{Kind: model.HopInternet, ID: g.ID, VPC: g.VPC, Header: h}
	if h.Destination.Is6() {
		return w.enterIPv6(g, here)
	}
	i := store.InterfacesByPublic.First(w.r, h.Destination.String())
	if i != nil && i.VPC == g.VPC && (i.Instance != "" || i.Kind != "") {
		k := slices.IndexFunc(i.PrivateIPs(), func(a netip.Addr) bool { return publicOf(i, a) == h.Destination })
		if h.Source.IsPrivate() && (!w.privateOutside || w.inVPC(g.VPC, h.Source)) {
			return w.stop("IGW_SOURCE_ADDRESS_NOT_IN_RFC1918_INGRESS", here)
		}
		if w.blockMode(i) != model.BlockOff {
			return w.stop(publicAccessBlocked, here)
		}
		h.Destination = i.PrivateIPs()[k]
		here.Header = h
		w.hop(here)
		w.begin(leg{gateway: g.ID, header: h})
		return w.deliver(i, h, nil, nil)
	}
	return w.stop("IGW_PRIVATE_IP_ASSOCIATION_FOR_INGRESS", here)
}

func (w *walker) inVPC(id string, a netip.Addr) bool {
	v := store.VPCs.Get(w.r, id)
	return v != nil && slices.ContainsFunc(v.CIDRs(), func(p netip.Prefix) bool { return p.Contains(a) })
}

// publicOf is the public address of a private one, or the zero Addr.
func publicOf(i *model.Interface, private netip.Addr) netip.Addr {
	if i.PrivateIP == private {
		return i.PublicIP
	}
	for _, s := range i.Secondary {
		if s.IP == private {
			return s.Public
		}
	}
	return netip.Addr{}
}

// leave follows a packet out of an interface and along its subnet's routes. origin is the interface that rules see as
// the source. It is nil after address translation.
func (w *walker) leave(i *model.Interface, h model.Header, origin *model.Interface) bool {
	if i.SourceDestCheck && i.Kind == "" && !Owns(i, h.Source) {
		return w.stop("ENI_SOURCE_DEST_CHECK_RESTRICTION", at(i, h))
	}
	w.hop(at(i, h))
	if w.isDown(i) {
		return w.stop("BAD_STATE", at(i, h))
	}
	if (i.Kind == "" || i.Kind == model.KindClientVPN) && !w.groups(i, h, true, nil) {
		return false
	}
	return w.sendFrom(i, h, origin)
}

// sendFrom follows a packet that has left an interface. origin is as in leave.
func (w *walker) sendFrom(i *model.Interface, h model.Header, origin *model.Interface) bool {
	subnet := store.Subnets.Get(w.r, i.Subnet)
	if subnet == nil {
		return w.stop("UNKNOWN_RESOURCE", at(i, h))
	}
	if contains(subnet, h.Destination) {
		return w.arrive(i.VPC, h, subnet, origin)
	}
	if w.leavesSubnet(subnet, h.Destination) && !w.acl(subnet, h, true) {
		return false
	}
	return w.route(i, subnet, h, origin)
}

func contains(s *model.Subnet, a netip.Addr) bool {
	return s.CIDR.Contains(a) || s.IPv6.CIDR.Contains(a)
}

// leavesSubnet reports whether a routed packet crosses the subnet's border, and thus its ACL. A packet for a router in
// the same subnet does not. As on EC2, one for a transit gateway always does.
func (w *walker) leavesSubnet(s *model.Subnet, to netip.Addr) bool {
	_, route := routeFor(w.r, s, to)
	router := store.Interfaces.Get(w.r, route.Target)
	return router == nil || router.Subnet != s.ID
}

// route follows a packet along a subnet's routes.
func (w *walker) route(i *model.Interface, subnet *model.Subnet, h model.Header, origin *model.Interface) bool {
	here := routeHop(w.r, subnet, h)
	route := here.Route
	if route.Target == "" {
		return w.stop("NO_ROUTE_TO_DESTINATION", here)
	}
	w.hop(here)
	kind, _, _ := strings.Cut(route.Target, "-")
	switch kind {
	case "local":
		return w.arrive(subnet.VPC, h, subnet, origin)
	case "igw":
		return w.toInternet(i, route.Target, here)
	case "eigw":
		return w.toEgressOnly(i, route.Target, here)
	case "vgw", "tgw":
		return w.toGateway(here, origin)
	case "nat":
		return w.throughNAT(route.Target, here)
	case "pcx":
		return w.throughPeering(route.Target, here, subnet, origin)
	case "eni":
		return w.throughRouter(here, subnet, origin)
	}
	return w.stop("BAD_STATE_ROUTE", here)
}

// throughRouter hands a packet to the interface that a route leads to. The analysis assumes that its guest sends the packet
// on unchanged, through the same interface.
func (w *walker) throughRouter(here model.Hop, from *model.Subnet, origin *model.Interface) bool {
	h, router := here.Header, w.routerAt(here.Route)
	if router == nil || w.isDown(router) || slices.Contains(w.leg().routers, router.ID) || (w.leg().from != nil && router.ID == w.leg().from.ID) {
		return w.stop("BAD_STATE_ROUTE", here)
	}
	if !w.deliver(router, h, from, origin) {
		return false
	}
	if w.arrivedAt(router, h) && !slices.Contains(router.PublicIPs(), h.Destination) { // only the gateway knows that address
		return true
	}
	if Owns(router, h.Destination) {
		return w.stop("NO_POSSIBLE_DESTINATION", at(router, h))
	}

	w.leg().routers = append(w.leg().routers, router.ID)
	w.leg().to = nil
	return w.leave(router, h, origin)
}

// routerAt returns the instance's interface that a route leads to, or nil.
func (w *walker) routerAt(route model.Route) *model.Interface {
	i := store.Interfaces.Get(w.r, route.Target)
	if i == nil || i.Instance == "" || i.LAN != "" {
		return nil
	}
	return i
}

func (w *walker) toInternet(i *model.Interface, id string, here model.Hop) bool {
	h := here.Header
	g := store.InternetGateways.Get(w.r, id)
	if g == nil || g.VPC != here.VPC {
		return w.stop("BAD_STATE_ROUTE", here)
	}
	gate := model.Hop{Kind: model.HopInternet, ID: id, VPC: g.VPC, Header: h}
	if h.Destination.Is6() {
		return w.exitIPv6(i, gate, w.blockMode(i) != model.BlockOff)
	}
	public := publicOf(i, h.Source)
	switch {
	case h.Destination.IsPrivate() && (!w.privateOutside || w.to.eni != nil):
		return w.stop("IGW_DESTINATION_ADDRESS_NOT_IN_RFC1918_EGRESS", gate)
	case !public.IsValid():
		return w.stop("IGW_PUBLIC_IP_ASSOCIATION_FOR_EGRESS", gate)
	case w.blockMode(i).Blocks(i):
		return w.stop(publicAccessBlocked, gate)
	}
	h.Source = public
	gate.Header = h
	w.hop(gate)
	return w.beyond(gate)
}

// beyond follows a packet that has left through a gateway.
func (w *walker) beyond(gate model.Hop) bool {
	if w.to.site != nil {
		return w.stop("NO_POSSIBLE_DESTINATION", gate)
	}
	if w.to.eni == nil {
		return w.to.gateway == nil || w.to.gateway.ID == gate.ID || w.stop("NO_POSSIBLE_DESTINATION", gate)
	}
	// The destination is an interface with a public address: the packet comes in again.
	for g := range store.InternetGatewaysByVPC.All(w.r, w.to.eni.VPC) {
		return w.enter(g, gate.Header)
	}
	return w.stop("NO_POSSIBLE_DESTINATION", gate)
}

func (w *walker) throughNAT(id string, here model.Hop) bool {
	n := store.NATGateways.Get(w.r, id)
	if n == nil || n.State != model.NATAvailable || here.Header.Destination.Is6() { // there is no NAT64
		return w.stop("BAD_STATE_ROUTE", here)
	}
	h := here.Header
	gate := model.Hop{Kind: model.HopNAT, ID: id, VPC: n.VPC, Subnet: n.Subnet, Header: h}
	eni, subnet := store.Interfaces.Get(w.r, n.Interface), store.Subnets.Get(w.r, n.Subnet)
	switch {
	case eni == nil || subnet == nil || slices.Contains(w.visited, eni.ID):
		return w.stop("BAD_STATE", gate)
	case here.VPC != n.VPC:
		return w.stop("NGW_REQUIRES_SOURCE_IN_VPC", gate)
	}
	w.visited = append(w.visited, eni.ID)
	if here.Subnet != n.Subnet && !w.acl(subnet, h, false) {
		return false
	}
	w.leg().to = eni

	h.Source = eni.PrivateIP
	gate.Header = h
	w.hop(gate)
	w.begin(leg{from: eni, header: h})
	return w.leave(eni, h, nil)
}

func (w *walker) throughPeering(id string, here model.Hop, from *model.Subnet, origin *model.Interface) bool {
	p := store.Peerings.Get(w.r, id)
	if p == nil || p.State != model.PeeringActive || p.Other(here.VPC) == nil {
		return w.stop("BAD_STATE_ROUTE", here)
	}
	gate := model.Hop{Kind: model.HopPeering, ID: id, VPC: here.VPC, Header: here.Header}
	other := store.VPCs.Get(w.r, p.Other(here.VPC).VPC)
	contains := func(c netip.Prefix) bool { return c.Contains(here.Header.Destination) }
	if other == nil || !slices.ContainsFunc(append(other.CIDRs(), other.IPv6CIDRs()...), contains) {
		return w.stop("PCX_REQUIRES_ADDRESS_IN_VPC_CIDR", gate)
	}
	if w.leg().crossing != nil && !w.inVPC(here.VPC, here.Header.Source) { // a peering carries only its two VPCs' packets
		return w.stop("PCX_REQUIRES_ADDRESS_IN_VPC_CIDR", gate)
	}
	w.hop(gate)
	w.leg().peering = id
	return w.arrive(other.ID, here.Header, from, origin)
}

// arrive delivers a packet to the owner of its destination address in a VPC.
func (w *walker) arrive(vpc string, h model.Header, from *model.Subnet, origin *model.Interface) bool {
	for subnet := range store.SubnetsByVPC.All(w.r, vpc) {
		if i := InterfaceAt(w.r, subnet, h.Destination); i != nil && i.LAN == "" && i.Kind != model.KindTransit {
			return w.deliver(i, h, from, origin) && (w.arrivedAt(i, h) || w.stop("NO_POSSIBLE_DESTINATION", at(i, h)))
		}
	}
	return w.stop("NO_POSSIBLE_DESTINATION", model.Hop{Kind: model.HopInterface, VPC: vpc, Header: h})
}

// arrivedAt reports whether an interface is the packet's destination.
func (w *walker) arrivedAt(i *model.Interface, h model.Header) bool {
	if w.to == (end{}) {
		return Owns(i, h.Destination)
	}
	return w.to.eni != nil && w.to.eni.ID == i.ID
}

// kindsWithInboundRules are the kinds of interfaces whose security groups deliver checks. Those of a Network Load Balancer
// are optional, and are left to Admit.
var kindsWithInboundRules = []string{"", model.KindVPCEndpoint, model.KindMountTarget, model.KindApplicationBalancer}

// deliver checks a packet that enters an interface against the interface's security groups and, unless the packet comes
// from the same subnet, the subnet's ACL. origin is as in leave.
func (w *walker) deliver(i *model.Interface, h model.Header, from *model.Subnet, origin *model.Interface) bool {
	subnet := store.Subnets.Get(w.r, i.Subnet)
	if subnet == nil {
		return w.stop("UNKNOWN_RESOURCE", at(i, h))
	}
	if w.isDown(i) {
		return w.stop("BAD_STATE", at(i, h))
	}
	if (from == nil || from.ID != subnet.ID) && !w.acl(subnet, h, false) {
		return false
	}
	if origin != nil && !Owns(origin, h.Source) {
		origin = nil
	}
	if slices.Contains(kindsWithInboundRules, i.Kind) && !w.groups(i, h, false, origin) {
		return false
	}
	if i.SourceDestCheck && !Owns(i, h.Destination) {
		return w.stop("ENI_SOURCE_DEST_CHECK_RESTRICTION", at(i, h))
	}
	w.hop(at(i, h))
	w.leg().to = i
	return true
}

// acl checks a packet against the ACL of a subnet.
func (w *walker) acl(subnet *model.Subnet, h model.Header, egress bool) bool {
	hop, passes := judgeACL(w.r, subnet, h, egress)
	if !passes {
		return w.stop("SUBNET_ACL_RESTRICTION", hop)
	}
	if hop.ID != "" {
		w.hop(hop)
	}
	return true
}

// routeHop looks a packet up in the route table of a subnet.
func routeHop(r store.Reader, subnet *model.Subnet, h model.Header) model.Hop {
	table, route := routeFor(r, subnet, h.Destination)
	hop := model.Hop{Kind: model.HopRouteTable, VPC: subnet.VPC, Subnet: subnet.ID, Header: h, Route: route}
	if table != nil {
		hop.ID = table.ID
	}
	return hop
}

// routeFor returns a subnet's route table, and the route with the longest prefix that matches an address.
func routeFor(r store.Reader, subnet *model.Subnet, to netip.Addr) (table *model.RouteTable, best model.Route) {
	for t := range store.RouteTablesByVPC.All(r, subnet.VPC) {
		if t.Subnets[subnet.ID] != "" || (t.Main && table == nil) {
			table = t
		}
	}
	if table == nil {
		return nil, best
	}
	bits := -1
	for _, route := range routerbox.AllRoutes(r, table) {
		for _, p := range prefixesOf(r, cmp.Or(route.Destination, route.IPv6Destination), route.PrefixList) {
			if p.Contains(to) && p.Bits() > bits {
				best, bits = route, p.Bits()
			}
		}
	}
	return table, best
}

// prefixesOf returns the CIDR blocks of a route or a rule.
func prefixesOf(r store.Reader, one netip.Prefix, list string) (out []netip.Prefix) {
	if one.IsValid() {
		return []netip.Prefix{one}
	}
	if l := store.PrefixLists.Get(r, list); list != "" && l != nil {
		for _, e := range l.Entries {
			out = append(out, e.CIDR)
		}
	}
	return out
}

// judgeACL finds the entry that decides on a packet at the border of a subnet.
func judgeACL(r store.Reader, subnet *model.Subnet, h model.Header, egress bool) (model.Hop, bool) {
	hop := model.Hop{Kind: model.HopACL, VPC: subnet.VPC, Subnet: subnet.ID, Egress: egress, Header: h}
	for n := range store.NetworkACLsByVPC.All(r, subnet.VPC) {
		if n.Subnets[subnet.ID] == "" {
			continue
		}
		hop.ID = n.ID
		entries := slices.SortedFunc(slices.Values(n.Entries), func(x, y model.ACLEntry) int { return cmp.Compare(x.Number, y.Number) })
		for _, e := range entries {
			if e.Egress == egress && entryMatches(e, h) {
				hop.Entry = e
				return hop, e.Allow
			}
		}
		hop.Entry = model.ACLEntry{Number: 32767, Egress: egress, Protocol: "-1", CIDR: netip.PrefixFrom(netip.IPv4Unspecified(), 0)}
		if h.Destination.Is6() {
			hop.Entry = model.ACLEntry{Number: 32768, Egress: egress, Protocol: "-1", IPv6CIDR: netip.PrefixFrom(netip.IPv6Unspecified(), 0)}
		}
		return hop, false
	}
	return hop, true // a subnet without an ACL does not occur in a valid state
}
