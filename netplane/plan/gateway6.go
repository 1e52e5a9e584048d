package plan

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
)

// This file plans IPv6 on "gw", the link between a VPC's namespace and the host. The builder's methods here work on the
// VPC's IPv6 view (see VPC.view), in which InternetGateway is always false.

// chainGateway admits a new connection from outside only if the subnet routes its replies to the internet gateway. It
// thereby makes the egress-only gateway one-way.
const chainGateway = "gateway"

// hostNextHop6 and vpcNextHop6 are the next hops that IPv6 routes use for the two ends of the link. No device has these
// addresses.
var (
	hostNextHop6 = netip.MustParseAddr("fe80::a9fe:1")
	vpcNextHop6  = netip.MustParseAddr("fe80::a9fe:2")
)

// gateway6 describes a VPC's IPv6 access to the outside. It is zero if the link to the host carries no IPv6.
type gateway6 struct {
	Outside6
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

// isTargetOf reports whether an IPv6 route leads to a working gateway.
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

// routedPrefixes returns an interface's delegated prefixes that the outside can reach without translation. That
// requires routed mode, because on a LAN the host can answer neighbour solicitations only for single addresses.
func (v VPC) routedPrefixes(i Interface) []netip.Prefix {
	if len(i.Prefixes6) == 0 || v.gateway6.Mode != Mode6Routed || !v.hasOutsideAccess6(i) {
		return nil
	}
	return i.Prefixes6
}

// masqueradedPrefixes returns an interface's delegated prefixes whose packets leave with the interface's first outside
// address, and that address. This applies only in LAN mode. Nothing outside can open a connection to these prefixes.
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

// privateOf returns the interface's address that receives the connections to an outside address.
func (v VPC) privateOf(i Interface, public netip.Addr) (netip.Addr, bool) {
	for _, a := range v.publicAddresses(i) {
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

// gatewayRaw6 returns the rules of the raw table that drop packets from outside with a forged internal source. Without
// a gateway, they drop all IPv6 from the link.
func (n *namespaceBuilder) gatewayRaw6() (out []string) {
	if !n.vpc.gateway6.enabled() {
		return []string{"-i gw -j DROP"}
	}
	for _, c := range n.vpc.internalRanges6() {
		out = append(out, fmt.Sprintf("-s %s -i gw -j DROP", c.Masked()))
	}
	return out
}

// gatewayForward6 returns the rules of FORWARD for new connections through the gateway. They run before the sender's
// security groups are checked.
func (n *namespaceBuilder) gatewayForward6() (out []string) {
	if !n.vpc.gateway6.enabled() {
		return []string{"-o gw -j DROP"}
	}

	// Packets for the VPC's own addresses must not leave it, even if no subnet contains the address.
	for _, c := range n.vpc.CIDRs {
		out = append(out, fmt.Sprintf("-d %s -o gw -j DROP", c.Masked()))
	}
	if n.vpc.gateway6.Mode == Mode6LAN {
		out = append(out, untranslatedFromGateway)
	}

	// Only addresses with outside access may use the gateway, in either direction.
	public := IPv6.set(setPublic)
	return append(out,
		"-i gw -m set ! --match-set "+public+" dst -j DROP",
		"-i gw -j "+chainGateway,
		"-i gw -g "+chainIngress,
		"-o gw -m set ! --match-set "+public+" src -j DROP")
}

// gatewayChains6 returns chainGateway, which enforces admitsInbound6 in the kernel. It returns nil if there is no
// gateway.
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

// buildGateway6 adds the gateway's IPv6 routes, neighbour entries, ipset and NAT rules to the plans of the VPC and of
// the host. It must run after the rest of the namespace is planned.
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

	public := Set{Name: IPv6.set(setPublic), Type: SetHashNet, Family: IPv6}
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
