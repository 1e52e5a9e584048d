package plan

import "net/netip"

// ipv6Only reports whether the subnet's IPv4 block is link-local (ADR 210). All such subnets of a VPC share that block.
// It is false in an IPv6 view, where these subnets are like all others.
func (s Subnet) ipv6Only() bool { return linkLocal.Contains(s.CIDR.Addr()) }

// routerAddress is the IPv4 address of the subnet's bridge. A shared block must not become a route to one bridge.
func (s Subnet) routerAddress() netip.Prefix {
	if s.ipv6Only() {
		return host32(s.Router)
	}
	return netip.PrefixFrom(s.Router, s.CIDR.Bits())
}

// routeLinkLocal leads the services' replies to the bridge of each interface in an IPv6-only subnet.
func (n *nsBuilder) routeLinkLocal() {
	for _, i := range n.vpc.Interfaces {
		if linkLocal.Contains(i.PrivateIP) {
			n.out.Routes = append(n.out.Routes, Route{To: host32(i.PrivateIP), Link: BridgeName(i.SubnetID)})
		}
	}
}

// ipv6OnlyRules drop all forwarded IPv4 of IPv6-only subnets. Interfaces without SourceDestCheck could otherwise exchange
// packets between addresses that are not link-local.
func (n *nsBuilder) ipv6OnlyRules() (out []string) {
	for _, s := range n.vpc.Subnets {
		if s.ipv6Only() {
			out = append(out, "-i "+BridgeName(s.ID)+" -j DROP")
		}
	}
	return out
}
