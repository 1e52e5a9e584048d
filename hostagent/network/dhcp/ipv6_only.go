package dhcp

import (
	"net"
	"net/netip"
	"slices"
)

// The resolver's addresses for guests in IPv6-only subnets, which have no route to the VPC's IPv4 block.
var (
	linkLocalResolver = netip.MustParseAddr("169.254.169.253")
	resolver6         = netip.MustParseAddr("fd00:ec2::253")
)

// providedDNS stands for the VPC's resolver in DHCP options.
const providedDNS = "AmazonProvidedDNS"

// ipv6Only reports whether the interface is in an IPv6-only subnet. Its lease then has no router (ADR 210).
func (g *guest) ipv6Only() bool { return g.ip.IsLinkLocalUnicast() }

// onLink returns the addresses that the guest is to reach without a router. In an IPv6-only subnet, the primary interface
// reaches the services this way. Other interfaces get only their own address, so that they do not take over that route.
func (g *guest) onLink() netip.Prefix {
	switch {
	case !g.ipv6Only():
		return g.subnet
	case g.primary:
		return netip.PrefixFrom(g.ip, 16).Masked()
	}
	return netip.PrefixFrom(g.ip, 32)
}

// dropUnreachableServers leaves an IPv6-only interface only link-local servers. base is the resolver's address in the VPC.
func (g *guest) dropUnreachableServers(base []netip.Addr) {
	usesResolver := slices.ContainsFunc(g.dns, func(a netip.Addr) bool { return a == linkLocalResolver || slices.Contains(base, a) })
	g.dns, g.netbios = nil, nil
	if usesResolver {
		g.dns = []netip.Addr{linkLocalResolver}
	}
	g.ntp = slices.DeleteFunc(g.ntp, func(a net.IP) bool { return !a.IsLinkLocalUnicast() })
}
