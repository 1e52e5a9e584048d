// Package internet opens the connections whose destination an account chooses: webhooks, OpenID Connect issuers and image
// imports. Servers and hosts can reach more than accounts may, so all such connections go through [Dialer].
package internet

import (
	"net"
	"net/netip"
	"slices"
)

// special are networks outside the internet that netip does not know, from IANA's registries of special-purpose addresses.
var special = []netip.Prefix{
	netip.MustParsePrefix("0.0.0.0/8"),      // "this network"
	netip.MustParsePrefix("100.64.0.0/10"),  // carrier-grade NAT
	netip.MustParsePrefix("192.0.0.0/24"),   // IETF protocol assignments
	netip.MustParsePrefix("198.18.0.0/15"),  // benchmarks, and Mica's default public pool
	netip.MustParsePrefix("240.0.0.0/4"),    // reserved
	netip.MustParsePrefix("fec0::/10"),      // site-local
	netip.MustParsePrefix("::/96"),          // IPv4-compatible; this and the following networks embed IPv4 addresses
	netip.MustParsePrefix("64:ff9b::/96"),   // NAT64
	netip.MustParsePrefix("64:ff9b:1::/48"), // local NAT64
	netip.MustParsePrefix("2002::/16"),      // 6to4
	netip.MustParsePrefix("2001::/32"),      // Teredo
}

// permitted reports whether an address is in an allowed network, or else is public and outside the machine's own networks.
func permitted(ip netip.Addr, allowed, own []netip.Prefix) bool {
	ip = ip.Unmap().WithZone("")
	public := ip.IsGlobalUnicast() && !ip.IsPrivate() && !within(ip, special)
	return within(ip, allowed) || (public && !within(ip, own))
}

func within(ip netip.Addr, networks []netip.Prefix) bool {
	return slices.ContainsFunc(networks, func(p netip.Prefix) bool { return p.Contains(ip) })
}

// networksOf returns the networks that a machine with these interface addresses is directly connected to.
func networksOf(addresses []net.Addr) (out []netip.Prefix) {
	for _, a := range addresses {
		p, err := netip.ParsePrefix(a.String())
		if err != nil {
			continue
		}
		if p.Addr().Is6() && p.Bits() > 64 { // DHCPv6 assigns a /128, although the link is a /64
			p = netip.PrefixFrom(p.Addr(), 64)
		}
		out = append(out, p.Masked())
	}
	return out
}
