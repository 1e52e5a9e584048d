package plan

import (
	"net/netip"
	"slices"
)

// checkIPv6 removes invalid IPv6 blocks, addresses and prefixes, with a warning. Removing them allows no extra traffic,
// and the VPC's IPv4 keeps working.
func (n *namespaceBuilder) checkIPv6() {
	v := &n.vpc
	v.CIDRs6 = filtered(v.CIDRs6, n.checkBlock6)

	blocks := map[string]netip.Prefix{}
	for i, s := range v.Subnets {
		if n.checkSubnet6(s, v.Subnets[:i]) {
			blocks[s.ID] = s.CIDR6.Masked()
		}
		v.Subnets[i].CIDR6 = blocks[s.ID]
	}

	owners := map[netip.Prefix]string{}
	// claim assigns p, an address or a prefix, to the interface id, and reports whether it could. It fails if p is
	// invalid, is already assigned, or lies in a prefix that another interface has.
	claim := func(id, subnet string, p netip.Prefix, wellFormed bool) bool {
		block := blocks[subnet]
		around, _ := p.Addr().Prefix(DelegatedBits)
		switch {
		case len(v.CIDRs6) == 0: // the VPC has no usable IPv6 block; if it had an unusable one, checkBlock6 has already warned
		case !wellFormed || !block.Contains(p.Addr()) || p.Contains(block.Addr()) || p.Contains(router6(block)):
			n.warn("%s: %v is skipped: it is not a valid guest address or prefix in the IPv6 block of %s", id, p, subnet)
		case owners[p] != "" || (owners[around] != "" && owners[around] != id):
			n.warn("%s: %v is skipped: it is already in use", id, p)
		default:
			owners[p] = id
			return true
		}
		return false
	}

	each := func(visit func(id, subnet string, addrs *[]netip.Addr, prefixes *[]netip.Prefix)) {
		for k := range v.Interfaces {
			i := &v.Interfaces[k]
			visit(i.ID, i.SubnetID, &i.IPv6, &i.Prefixes6)
		}
		for k := range v.Remotes {
			r := &v.Remotes[k]
			visit(r.ID, r.SubnetID, &r.IPv6, &r.Prefixes6)
		}
	}

	// Claim all prefixes first, so that an address inside another interface's prefix is detected.
	each(func(id, subnet string, _ *[]netip.Addr, prefixes *[]netip.Prefix) {
		*prefixes = filtered(*prefixes, func(p netip.Prefix) bool { return claim(id, subnet, p, isDelegated(p)) })
	})
	each(func(id, subnet string, addrs *[]netip.Addr, _ *[]netip.Prefix) {
		*addrs = filtered(*addrs, func(a netip.Addr) bool { return claim(id, subnet, hostPrefix(a), a.Zone() == "") })
	})
}

// checkBlock6 reports whether this host can use an IPv6 block of the VPC, and records a warning if it cannot.
func (n *namespaceBuilder) checkBlock6(c netip.Prefix) bool {
	switch {
	case n.host.NoIPv6:
		n.warn("%v is skipped: this host cannot filter IPv6; run mica doctor on it", c)
	case n.host.MTU < MinMTU6:
		n.warn("%v is skipped: IPv6 needs an MTU of at least %d, but guests have %d", c, MinMTU6, n.host.MTU)
	case !isBlock6(c):
		n.warn("%v is skipped: expected a unicast IPv6 block from /32 to /64, outside of %s", c, Services6)
	default:
		return true
	}
	return false
}

// isBlock6 reports whether c can be the IPv6 block of a VPC or a subnet. Services6 is reserved for services such as
// DNS.
func isBlock6(c netip.Prefix) bool {
	a := c.Addr()
	return c.IsValid() && a.Is6() && !a.Is4In6() && a.IsGlobalUnicast() && c.Bits() >= 32 && c.Bits() <= 64 && !c.Overlaps(Services6)
}

// checkSubnet6 reports whether a subnet has a valid IPv6 block that overlaps none of the earlier subnets.
func (n *namespaceBuilder) checkSubnet6(s Subnet, earlier []Subnet) bool {
	within := func(c netip.Prefix) bool { return c.Contains(s.CIDR6.Addr()) && c.Bits() <= s.CIDR6.Bits() }
	switch {
	case !s.CIDR6.IsValid() || len(n.vpc.CIDRs6) == 0:
	case !isBlock6(s.CIDR6) || !slices.ContainsFunc(n.vpc.CIDRs6, within):
		n.warn("%s: %v is skipped: expected a /64 or a larger block inside the VPC's IPv6 blocks", s.ID, s.CIDR6)
	case slices.ContainsFunc(earlier, func(o Subnet) bool { return o.CIDR6.Overlaps(s.CIDR6) }):
		n.warn("%s: %v is skipped: it overlaps the block of another subnet", s.ID, s.CIDR6)
	default:
		return true
	}
	return false
}
