package plan

import "net/netip"

// ipv6Only reports whether the subnet is IPv6-only. Such a subnet still has a link-local IPv4 block, through which its
// guests reach services such as metadata (ADR 210). All IPv6-only subnets of a VPC share that block. The result is
// false in the IPv6 copy that VPC.view makes.
func (s Subnet) ipv6Only() bool { return linkLocal.Contains(s.CIDR.Addr()) && !s.Gateway }

// isIPv6Only reports whether an interface with this primary address and subnet is in an IPv6-only subnet.
func (v VPC) isIPv6Only(address netip.Addr, subnetID string) bool {
	if !linkLocal.Contains(address) {
		return false
	}
	s, _ := v.subnet(subnetID)
	return !s.Gateway
}

// routerAddress returns the IPv4 address of the subnet's bridge. It is a /32 in an IPv6-only subnet, because a shorter
// prefix would make the kernel route the whole shared block to this bridge.
func (s Subnet) routerAddress() netip.Prefix {
	if s.ipv6Only() {
		return hostPrefix(s.Router)
	}
	return netip.PrefixFrom(s.Router, s.CIDR.Bits())
}

// routeLinkLocal adds a route for each interface in an IPv6-only subnet, so that IPv4 replies from services such as
// metadata reach the right bridge.
func (n *namespaceBuilder) routeLinkLocal() {
	for _, i := range n.vpc.Interfaces {
		if n.vpc.isIPv6Only(i.PrivateIP, i.SubnetID) {
			n.out.Routes = append(n.out.Routes, Route{To: hostPrefix(i.PrivateIP), Link: BridgeName(i.SubnetID)})
		}
	}
}

// ipv6OnlyRules drop all IPv4 packets that would be forwarded from an IPv6-only subnet. The general ban on forwarding
// link-local addresses is not enough, because an interface without SourceDestCheck can use any address.
func (n *namespaceBuilder) ipv6OnlyRules() (out []string) {
	for _, s := range n.vpc.Subnets {
		if s.ipv6Only() {
			out = append(out, "-i "+BridgeName(s.ID)+" -j DROP")
		}
	}
	return out
}
