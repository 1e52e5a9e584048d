package dhcp

import (
	"net"
	"net/netip"
	"slices"
)

// The IPv4 and IPv6 addresses of the VPC's DNS resolver for guests in IPv6-only subnets. Such guests cannot reach its
// usual address in the VPC's IPv4 block.
var (
	linkLocalResolver = netip.MustParseAddr("169.254.169.253")
	resolver6         = netip.MustParseAddr("fd00:ec2::253")
)

// providedDNS is the keyword for the VPC's own resolver in a VPC's list of DNS servers.
const providedDNS = "AmazonProvidedDNS"

// ipv6Only reports whether the interface is in an IPv6-only subnet. Such an interface has only a link-local IPv4
// address, and its lease has no router (ADR 210).
func (g *guest) ipv6Only() bool { return g.ip.IsLinkLocalUnicast() }

// onLinkPrefix returns the addresses that the guest reaches without a router, normally its subnet. In an IPv6-only
// subnet, the primary interface gets 169.254.0.0/16, so that it reaches the metadata, DNS and time services. Other
// interfaces there get only their own address, so that traffic for those services always uses the primary interface.
func (g *guest) onLinkPrefix() netip.Prefix {
	switch {
	case !g.ipv6Only():
		return g.subnet
	case g.primary:
		return netip.PrefixFrom(g.ip, 16).Masked()
	}
	return netip.PrefixFrom(g.ip, 32)
}

// dropUnreachableServers keeps only the link-local DNS and time servers, because an IPv6-only interface cannot reach
// other IPv4 addresses. base holds the usual address of the VPC's resolver. If that is among the DNS servers,
// linkLocalResolver replaces it.
func (g *guest) dropUnreachableServers(base []netip.Addr) {
	usesResolver := slices.ContainsFunc(g.dns, func(a netip.Addr) bool { return a == linkLocalResolver || slices.Contains(base, a) })
	g.dns, g.netbios = nil, nil
	if usesResolver {
		g.dns = []netip.Addr{linkLocalResolver}
	}
	g.ntp = slices.DeleteFunc(g.ntp, func(a net.IP) bool { return !a.IsLinkLocalUnicast() })
}
