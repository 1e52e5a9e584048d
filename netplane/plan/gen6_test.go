package plan_test

import (
	"net/netip"
	"slices"

	"pgregory.net/rapid"

	"github.com/micacloud/mica/netplane/plan"
)

// six maps a.b.c.d to 2001:db8:b:c::1d, and link-local addresses to link-local ones. The generators draw IPv4 values, and
// a second, independent draw is mapped to IPv6.
func six(a netip.Addr) netip.Addr {
	b := a.As4()
	if a.IsLinkLocalUnicast() {
		return netip.AddrFrom16([16]byte{0xfe, 0x80, 15: b[3]})
	}
	return netip.AddrFrom16([16]byte{0x20, 0x01, 0x0d, 0xb8, b[0], b[1], 0, b[2], 14: 1, 15: b[3]})
}

// sixBlock returns the IPv6 block that contains six(a) for each address a of an IPv4 block. A /24 becomes a /64.
func sixBlock(p netip.Prefix) netip.Prefix {
	bits := p.Bits()
	switch {
	case !p.Addr().Is4():
		return p
	case bits == 0:
	case bits <= 16:
		bits += 32
	case bits <= 24:
		bits += 40
	default:
		bits += 96
	}
	return netip.PrefixFrom(six(p.Addr()), bits).Masked()
}

// inPrefix is an address in the prefix that may be delegated to the interface with the IPv4 address a.
func inPrefix(a netip.Addr) netip.Addr {
	b := six(a).As16()
	b[9] = b[15]
	return netip.AddrFrom16(b)
}

var (
	sixProtocol = map[int]int{plan.ProtocolICMP: plan.ProtocolICMPv6, plan.ProtocolICMPv6: plan.ProtocolICMP}
	sixType     = map[int]int{0: 129, 8: 128}
)

func swapped(m map[int]int, n int) int {
	if other, ok := m[n]; ok {
		return other
	}
	return n
}

// genIPv6 makes a drawn VPC dual-stack, with its own IPv6 rules and routes.
func genIPv6(t *rapid.T, v *plan.VPC) {
	v.CIDRs6 = []netip.Prefix{sixBlock(v.CIDRs[0])}
	for n := range v.Subnets {
		s := &v.Subnets[n]
		s.CIDR6 = sixBlock(s.CIDR)
		for _, r := range genRoutes(t) {
			if r.Target == plan.TargetInternet && rapid.Bool().Draw(t, "egress-only") {
				r.Target = plan.TargetEgressOnly
			}
			s.Routes = append(s.Routes, plan.SubnetRoute{To: sixBlock(r.To), Target: r.Target})
		}
	}
	addresses := func(a netip.Addr) (list []netip.Addr, delegated []netip.Prefix) {
		if rapid.Bool().Draw(t, "delegated") {
			delegated = []netip.Prefix{netip.PrefixFrom(inPrefix(a), plan.DelegatedBits).Masked()}
		}
		if rapid.IntRange(0, 5).Draw(t, "addressed") > 0 {
			list = []netip.Addr{six(a)}
		}
		return list, delegated
	}
	for n := range v.Interfaces {
		i := &v.Interfaces[n]
		i.IPv6, i.Prefixes6 = addresses(i.PrivateIP)
	}
	for n := range v.Remotes {
		r := &v.Remotes[n]
		r.IPv6, r.Prefixes6 = addresses(r.PrivateIP)
	}
	rules := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) plan.Rule {
		r := genRule(t)
		r.CIDR, r.Protocol, r.ICMPType = sixBlock(r.CIDR), swapped(sixProtocol, r.Protocol), swapped(sixType, r.ICMPType)
		return r
	}), 0, 4)
	for n := range v.Groups {
		g := &v.Groups[n]
		if g.VPC != "" {
			g.Members = append(g.Members, six(g.Members[0]), six(g.Members[1]))
			continue
		}
		g.Ingress, g.Egress = append(g.Ingress, rules.Draw(t, "ingress6")...), append(g.Egress, rules.Draw(t, "egress6")...)
		for _, r := range v.Remotes {
			if slices.Contains(g.Members, r.PrivateIP) {
				g.Members, g.Prefixes6 = append(g.Members, r.IPv6...), append(g.Prefixes6, r.Prefixes6...)
			}
		}
	}
	for n := range v.Peerings {
		v.Peerings[n].CIDRs = append(v.Peerings[n].CIDRs, sixBlock(peerCIDR))
	}
	for _, c := range v.PrefixLists[0].CIDRs {
		v.PrefixLists[0].CIDRs = append(v.PrefixLists[0].CIDRs, sixBlock(c))
	}
}

// genFlow6 draws an IPv6 connection, whose ends may be in delegated prefixes.
func genFlow6(t *rapid.T, v plan.VPC) plan.Flow {
	f := genFlow(t, v)
	end := func(a netip.Addr) netip.Addr {
		if rapid.IntRange(0, 3).Draw(t, "in a prefix") == 3 {
			return inPrefix(a)
		}
		return six(a)
	}
	f.Src, f.Dst, f.Protocol, f.ICMPType = end(f.Src), end(f.Dst), swapped(sixProtocol, f.Protocol), swapped(sixType, f.ICMPType)
	return f
}
