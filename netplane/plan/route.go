package plan

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
)

// HopKind says where a subnet's route table sends a packet.
type HopKind int

// The kinds of next hops.
const (
	HopNone      HopKind = iota // no route, or a route whose target does not exist
	HopLocal                    // within the VPC
	HopInternet                 // the internet gateway, or its outbound-only variant for IPv6
	HopInterface                // the interface of a NAT gateway, or of a guest that acts as a router
	HopPeering                  // a peered VPC
)

// Hop is where a packet goes next.
type Hop struct {
	Kind  HopKind
	ID    string       // the route's target, such as the ID of an interface or peering
	Route netip.Prefix // the destination prefix of the matching route
}

// lookupRoute returns where a subnet's route table sends packets for an address. The longest matching prefix wins. An
// explicit route wins over an implicit route of the same length to one of the VPC's own blocks.
func (v VPC) lookupRoute(s Subnet, to netip.Addr) Hop {
	var best Hop
	for _, c := range v.CIDRs {
		if c.Contains(to) {
			best = Hop{HopLocal, "", c.Masked()}
		}
	}

	matched, static := best.Route.IsValid(), false
	for _, r := range s.Routes {
		if !r.To.IsValid() || !r.To.Contains(to) {
			continue
		}
		if matched && (r.To.Bits() < best.Route.Bits() || (static && r.To.Bits() == best.Route.Bits())) {
			continue
		}
		matched, static = true, true
		best = v.resolveTarget(r)
	}

	// An interface with SourceDestCheck may receive only packets for its own addresses. A route to it delivers those,
	// and drops all others.
	if best.Kind == HopNone && slices.ContainsFunc(v.Interfaces, func(i Interface) bool { return i.ID == best.ID && i.HasAddress(to) }) {
		best.Kind = HopLocal
	}
	return best
}

// resolveTarget returns the next hop of a route. Its Kind is HopNone if the target is missing or cannot receive the
// packets.
func (v VPC) resolveTarget(r SubnetRoute) Hop {
	h := Hop{HopNone, r.Target, r.To.Masked()}
	switch {
	case r.Target == TargetInternet && v.InternetGateway, v.gateway6.isTargetOf(r):
		h.Kind = HopInternet
	case strings.HasPrefix(r.Target, "eni-"):
		if _, _, ok := v.nextHop(r.Target); ok {
			h.Kind = HopInterface
		}
	case strings.HasPrefix(r.Target, "pcx-"):
		if slices.ContainsFunc(v.Peerings, func(p Peering) bool { return p.ID == r.Target }) {
			h.Kind = HopPeering
		}
	}
	return h
}

// nextHop returns the address and subnet ID through which routes reach an interface, on this host or another. ok is
// false if the interface cannot be a next hop: it is unknown, or it is on this host and accepts only its own addresses
// (SourceDestCheck), or it is IPv6-only and the route is for IPv4.
func (v VPC) nextHop(eni string) (ip netip.Addr, subnet string, ok bool) {
	via := func(private netip.Addr, mac net.HardwareAddr) netip.Addr {
		if v.family() == IPv6 {
			return linkLocalOf(mac)
		}
		return private
	}

	for _, i := range v.Interfaces {
		if i.ID == eni {
			return via(i.PrivateIP, i.MAC), i.SubnetID, !i.SourceDestCheck && !v.isIPv6Only(i.PrivateIP, i.SubnetID)
		}
	}
	for _, r := range v.Remotes {
		if r.ID == eni {
			return via(r.PrivateIP, r.MAC), r.SubnetID, !v.isIPv6Only(r.PrivateIP, r.SubnetID)
		}
	}
	return netip.Addr{}, "", false
}

// RouteTable returns the number of a subnet's kernel routing table in its VPC's namespace.
func RouteTable(subnetID string) int {
	n, _ := strconv.ParseUint(idSuffix(subnetID, 7), 16, 32)
	return 1<<28 | int(n)
}

// realmOtherHost is the tag (see realms) on routes to interfaces on other hosts. Those hosts check the receiver's
// security groups.
const realmOtherHost = 1

// realms assigns a realm to each NAT gateway and router guest on this host, by interface ID. A realm is a 16-bit tag on
// a route that firewall rules can match. It tells the rules which interface will receive a packet, which the
// destination address does not.
func (n *namespaceBuilder) realms() map[string]int {
	out, taken := map[string]int{}, map[int]bool{}
	for _, i := range n.unchecked() {
		sum := sha256.Sum256([]byte(i.ID))
		r := int(binary.BigEndian.Uint16(sum[:]))
		for r <= realmOtherHost || taken[r] {
			r = (r + 1) & 0xffff
		}
		out[i.ID], taken[r] = r, true
	}
	return out
}

// buildRoutes gives each subnet its own kernel routing table, which applies to the packets that arrive from the
// subnet's bridge.
func (n *namespaceBuilder) buildRoutes() {
	realms := n.realms()
	for _, s := range n.vpc.Subnets {
		table := RouteTable(s.ID)
		n.out.RoutingRules = append(n.out.RoutingRules, RoutingRule{Link: BridgeName(s.ID), Table: table, Family: n.family})

		routes := map[netip.Prefix]Route{}
		add := func(r Route) {
			if _, there := routes[r.To]; !there { // the first route for a prefix wins
				r.Table = table
				routes[r.To] = r
			}
		}

		for _, r := range s.Routes {
			// Mica routes IPv6 even within a subnet, but the subnet's route table must not apply to that traffic.
			ownSubnet := n.family == IPv6 && s.CIDR.Contains(r.To.Addr()) && r.To.Bits() >= s.CIDR.Bits()
			if r.To.IsValid() && !r.To.Addr().Is4In6() && !ownSubnet {
				add(n.route(n.vpc.resolveTarget(r), realms))
			}
		}
		for _, r := range n.routesToOwnAddresses(s) {
			add(r)
		}

		// The implicit routes within the VPC lead to the subnets' bridges.
		for _, o := range n.vpc.Subnets {
			switch local := n.vpc.lookupRoute(s, o.CIDR.Masked().Addr()).Kind == HopLocal; {
			case n.family == IPv4 && local:
				add(Route{To: o.CIDR.Masked(), Link: BridgeName(o.ID)})
			case n.family == IPv6 && (local || o.ID == s.ID):
				// A "throw" route continues the lookup in the namespace's main routing table. That table has the
				// subnets, and also the IPv6 prefixes that are delegated to interfaces.
				add(Route{To: o.CIDR.Masked(), Throw: true})
			}
		}
		for _, c := range n.vpc.CIDRs {
			add(Route{To: c.Masked(), Blackhole: true}) // addresses of the VPC that are in no subnet
		}

		// Without a default route, lookups would continue in the main table, which is for the namespace's own packets.
		add(Route{To: n.family.Everywhere(), Blackhole: true})

		for _, to := range slices.SortedFunc(maps.Keys(routes), comparePrefix) {
			n.out.Routes = append(n.out.Routes, routes[to])
		}
	}
}

// routesToOwnAddresses handles the subnet's routes whose target is an interface with SourceDestCheck. Such a route
// drops all packets but those for the interface's own addresses, so this returns a more specific route for each of
// these.
func (n *namespaceBuilder) routesToOwnAddresses(s Subnet) (out []Route) {
	for _, r := range s.Routes {
		if !strings.HasPrefix(r.Target, "eni-") {
			continue
		}
		at := slices.IndexFunc(n.vpc.Interfaces, func(i Interface) bool { return i.ID == r.Target && i.SourceDestCheck })
		if at < 0 {
			continue
		}

		target := n.vpc.Interfaces[at]
		for _, own := range target.ownPrefixes() {
			switch {
			case n.vpc.lookupRoute(s, own.Addr()).ID != target.ID:
			case n.family == IPv6:
				out = append(out, Route{To: own, Throw: true})
			default:
				out = append(out, Route{To: own, Link: BridgeName(target.SubnetID)})
			}
		}
	}
	return out
}

// route converts a Hop to a kernel route. realms has the tags for routes to local interfaces, by ID.
func (n *namespaceBuilder) route(h Hop, realms map[string]int) Route {
	r := Route{To: h.Route}
	switch h.Kind {
	case HopInternet:
		r.Via, r.Link = [...]netip.Addr{IPv4: hostNextHop, IPv6: hostNextHop6}[n.family], GatewayLink
	case HopInterface:
		via, subnet, _ := n.vpc.nextHop(h.ID)
		r.Via, r.Link = via, BridgeName(subnet)
		if n.family == IPv4 { // IPv6 routes have no realm, so Guard6.Hops marks their packets instead
			r.Realm = cmp.Or(realms[h.ID], realmOtherHost)
		}
	case HopPeering:
		r.Via, r.Link = n.peerNextHop(), PeeringName(h.ID)
	default:
		r.Blackhole = true
	}
	return r
}

func comparePrefix(a, b netip.Prefix) int {
	return cmp.Or(a.Addr().Compare(b.Addr()), cmp.Compare(a.Bits(), b.Bits()))
}

// reachesInternet reports whether any IPv4 route of the subnet leads to the internet gateway.
func (v VPC) reachesInternet(s Subnet) bool {
	return v.InternetGateway && slices.ContainsFunc(s.Routes, func(r SubnetRoute) bool { return r.Target == TargetInternet && !IPv4.excludes(r.To) })
}
