package plan

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
)

// This file plans IPv6 on "gw", the link between a VPC's namespace and the host, which leads to the networks outside
// the cloud. A subnet reaches them by a route to the internet gateway, or to the egress-only gateway, which allows only
// outgoing connections. In routed mode, guests' addresses appear outside unchanged. In LAN mode, they are translated to
// addresses of the host's LAN.
//
// The namespaceBuilder's methods here work on the IPv6-only copy of the VPC from VPC.view, in which InternetGateway is
// always false.

// chainGateway is the ip6tables chain that admits a new connection from outside only if the subnet routes its replies
// to the internet gateway. A subnet that routes them to the egress-only gateway thus gets no incoming connections.
const chainGateway = "gateway"

// The next hops of IPv6 routes across the link. No device has these addresses; fixed neighbour entries map them to the
// MACs of the link's ends.
var (
	hostNextHop6 = netip.MustParseAddr("fe80::a9fe:1") // stands for the host's end
	vpcNextHop6  = netip.MustParseAddr("fe80::a9fe:2") // stands for the VPC's end
)

// gateway6 describes a VPC's IPv6 access to the outside. It is zero if the link to the host carries no IPv6.
type gateway6 struct {
	Outside6      // the host's settings for IPv6 to the outside
	internet bool // the VPC has an internet gateway
}

// withGateway6 returns the VPC with gateway6 filled in. The field stays zero unless a subnet has an IPv6 route to a
// gateway.
func (v VPC) withGateway6(o Outside6) VPC {
	v.gateway6 = gateway6{o, v.InternetGateway}
	leaves := func(s Subnet) bool { return s.CIDR6.IsValid() && v.hasGatewayRoute6(s) }
	if len(v.CIDRs6) == 0 || !slices.ContainsFunc(v.Subnets, leaves) {
		v.gateway6 = gateway6{}
	}
	return v
}

// isTargetOf reports whether r is an IPv6 route to the egress-only gateway or to an existing internet gateway, on a
// host that has IPv6 access to the outside.
func (g gateway6) isTargetOf(r SubnetRoute) bool {
	return g.enabled() && r.To.Addr().Is6() && (r.Target == TargetEgressOnly || (r.Target == TargetInternet && g.internet))
}

// hasGatewayRoute6 reports whether a subnet has an IPv6 route to the internet gateway or to the egress-only gateway.
func (v VPC) hasGatewayRoute6(s Subnet) bool {
	return slices.ContainsFunc(s.Routes, v.gateway6.isTargetOf)
}

// hasOutsideAccess6 reports whether this host carries an interface's IPv6 traffic to and from the outside.
func (v VPC) hasOutsideAccess6(i Interface) bool {
	s, ok := v.subnet(i.SubnetID)
	return ok && v.hasGatewayRoute6(s) && !v.gateway6.Withdrawn[i.ID]
}

// publicAddresses6 returns an interface's IPv6 addresses, each with the address under which it appears outside.
func (v VPC) publicAddresses6(i Interface) (out []PrivateAddress) {
	if !v.hasOutsideAccess6(i) {
		return nil
	}
	for _, a := range i.IPv6 {
		if outside := v.gateway6.OutsideAddress(a); outside.IsValid() {
			out = append(out, PrivateAddress{a, outside})
		}
	}
	return out
}

// routedPrefixes returns the IPv6 prefixes assigned to an interface, if the outside can reach them without translation.
// That requires routed mode. In LAN mode the host must answer neighbour solicitations (IPv6's ARP requests) for its
// guests, which it can do only for single addresses.
func (v VPC) routedPrefixes(i Interface) []netip.Prefix {
	if len(i.Prefixes6) == 0 || v.gateway6.Mode != Mode6Routed || !v.hasOutsideAccess6(i) {
		return nil
	}
	return i.Prefixes6
}

// masqueradedPrefixes returns the IPv6 prefixes assigned to an interface, and the one outside address that all their
// packets leave with. It returns nothing except in LAN mode. Nothing outside can open a connection to these prefixes.
func (v VPC) masqueradedPrefixes(i Interface) ([]netip.Prefix, netip.Addr) {
	if len(i.Prefixes6) == 0 || v.gateway6.Mode != Mode6LAN {
		return nil, netip.Addr{}
	}
	public := v.publicAddresses6(i)
	if len(public) == 0 {
		return nil, netip.Addr{}
	}
	return i.Prefixes6, public[0].Public
}

// privateOf returns the interface's address that receives the connections to the outside address public. It returns
// false if public does not lead to the interface.
func (v VPC) privateOf(i Interface, public netip.Addr) (netip.Addr, bool) {
	for _, a := range v.addressesWithPublicIP(i) {
		if a.Public == public {
			return a.IP, true
		}
	}
	return public, containsAddr(v.routedPrefixes(i), public)
}

// admitsInbound6 reports whether an outside address can open connections to a subnet. The subnet must route the replies
// to the internet gateway, and not to the egress-only gateway.
func (v VPC) admitsInbound6(s Subnet, from netip.Addr) bool {
	h := v.lookupRoute(s, from)
	return h.Kind == HopInternet && h.ID == TargetInternet && !containsAddr(v.internalRanges6(), from)
}

// internalRanges6 returns the ranges that a packet from outside must not have as its source. Such a packet could pass
// as a member of a security group.
func (v VPC) internalRanges6() []netip.Prefix {
	out := slices.Clone(v.CIDRs)
	for _, p := range v.Peerings {
		out = append(out, p.CIDRs...)
	}
	return append(out, Services6)
}

// fromOutside reports whether a flow entered through the internet gateway and the gateway would still admit it.
func (j evaluator) fromOutside() bool {
	f := j.flow
	if f.Dst.Is4() {
		return f.NATDst.IsValid()
	}

	i, here := j.byAddress(f.Dst)
	inside, public := j.vpc.privateOf(i, cmp.Or(f.NATDst, f.Dst))
	s, _ := j.vpc.subnet(i.SubnetID)
	return here && public && inside == f.Dst && j.vpc.admitsInbound6(s, f.Src)
}

// gatewayRaw6 returns the rules that drop packets from outside with a forged internal source. They belong in the raw
// table, which sees packets first. Without a gateway, the rules drop all IPv6 from "gw".
func (n *namespaceBuilder) gatewayRaw6() (out []string) {
	if !n.vpc.gateway6.enabled() {
		return []string{"-i gw -j DROP"}
	}
	for _, c := range n.vpc.internalRanges6() {
		out = append(out, fmt.Sprintf("-s %s -i gw -j DROP", c.Masked()))
	}
	return out
}

// gatewayForward6 returns the rules of the FORWARD chain for new connections through the gateway. They run before the
// sender's security groups are checked.
func (n *namespaceBuilder) gatewayForward6() (out []string) {
	if !n.vpc.gateway6.enabled() {
		return []string{"-o gw -j DROP"}
	}

	// Packets for the VPC's own addresses must not leave it, even if no subnet contains the address.
	for _, c := range n.vpc.CIDRs {
		out = append(out, fmt.Sprintf("-d %s -o gw -j DROP", c.Masked()))
	}
	if n.vpc.gateway6.Mode == Mode6LAN {
		out = append(out, dropUntranslatedFromGateway)
	}

	// Only addresses with outside access may use the gateway, in either direction.
	public := IPv6.setName(setPublic)
	return append(out,
		"-i gw -m set ! --match-set "+public+" dst -j DROP",
		"-i gw -j "+chainGateway,
		"-i gw -g "+chainIngress,
		"-o gw -m set ! --match-set "+public+" src -j DROP")
}

// gatewayChains6 returns chainGateway, which drops a new connection from outside unless the subnet's route back to the
// sender leads to the internet gateway. It returns nil if there is no gateway.
func (n *namespaceBuilder) gatewayChains6() []Chain {
	if !n.vpc.gateway6.enabled() {
		return nil
	}

	c := Chain{Name: chainGateway}
	for _, s := range n.vpc.Subnets {
		if !slices.ContainsFunc(s.Routes, func(r SubnetRoute) bool { return r.Target == TargetInternet && n.vpc.gateway6.isTargetOf(r) }) {
			continue
		}

		// Imitate a route lookup for the sender's address: the longest matching prefix decides.
		routes := slices.Clone(s.Routes)
		slices.SortStableFunc(routes, func(a, b SubnetRoute) int { return b.To.Bits() - a.To.Bits() })
		for _, r := range routes {
			from, verdict := "", "DROP"
			if r.To.Bits() > 0 { // ip6tables-save does not print ::/0
				from = fmt.Sprintf("-s %s ", r.To.Masked())
			}
			if r.Target == TargetInternet {
				verdict = "RETURN"
			}
			if r.To.IsValid() && !r.To.Addr().Is4In6() {
				c.Rules = append(c.Rules, fmt.Sprintf("%s-o %s -j %s", from, BridgeName(s.ID), verdict))
			}
		}
	}

	c.Rules = append(c.Rules, "-j DROP")
	return []Chain{c}
}

// buildGateway6 adds the gateway's IPv6 routes, neighbour entries, NAT rules and the set of addresses with outside
// access to the plans of the VPC and of the host (root). It must run after the rest of the namespace is planned.
func (n *namespaceBuilder) buildGateway6(root *HostNamespace) {
	if !n.vpc.gateway6.enabled() {
		return
	}

	link := n.gatewayLink()
	if !n.vpc.gateway6.internet { // with an internet gateway, buildGateway has already added the link
		root.Links = append(root.Links, link)
	}
	root.Neighbours = append(root.Neighbours, Neighbour{link.Name, vpcNextHop6, link.PeerMAC})
	n.out.Neighbours = append(n.out.Neighbours, Neighbour{GatewayLink, hostNextHop6, link.MAC})
	n.out.Routes = append(n.out.Routes, Route{To: IPv6.Everywhere(), Via: hostNextHop6, Link: GatewayLink})

	public := Set{Name: IPv6.setName(setPublic), Type: SetHashNet, Family: IPv6}
	for _, i := range n.vpc.Interfaces {
		for _, a := range n.vpc.publicAddresses6(i) {
			public.Members = append(public.Members, Member{IP: a.IP})
			root.Routes = append(root.Routes, Route{To: hostPrefix(a.Public), Via: vpcNextHop6, Link: link.Name})
		}
		for _, p := range n.vpc.routedPrefixes(i) {
			public.Members = append(public.Members, Member{IP: p.Addr(), Bits: p.Bits()})
			root.Routes = append(root.Routes, Route{To: p, Via: vpcNextHop6, Link: link.Name})
		}
		shared, _ := n.vpc.masqueradedPrefixes(i)
		for _, p := range shared {
			public.Members = append(public.Members, Member{IP: p.Addr(), Bits: p.Bits()})
		}
	}
	sortMembers([]Set{public})
	n.out.Sets = append(n.out.Sets, public)

	if n.vpc.gateway6.Mode == Mode6LAN {
		n.out.Tables = append(n.out.Tables, n.natTable())
	}
}
