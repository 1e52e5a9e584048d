package plan

import (
	"net/netip"
	"slices"
)

// Family is a version of IP.
type Family int

// The families. The zero value is IPv4.
const (
	IPv4 Family = iota
	IPv6
)

// FamilyOf returns the family of an address. An invalid address counts as IPv4.
func FamilyOf(a netip.Addr) Family {
	if a.Is6() {
		return IPv6
	}
	return IPv4
}

// String returns "IPv4" or "IPv6".
func (f Family) String() string { return [...]string{"IPv4", "IPv6"}[f] }

// Program returns the name of the program that manages the family's tables.
func (f Family) Program() string { return [...]string{"iptables", "ip6tables"}[f] }

// ICMP returns the protocol number of the family's ICMP.
func (f Family) ICMP() int { return [...]int{ProtocolICMP, ProtocolICMPv6}[f] }

// Everywhere returns the prefix that contains all addresses of the family.
func (f Family) Everywhere() netip.Prefix {
	return netip.PrefixFrom([...]netip.Addr{netip.IPv4Unspecified(), netip.IPv6Unspecified()}[f], 0)
}

// Tables returns the firewall tables in all that belong to the family.
func (f Family) Tables(all []Table) []Table {
	return filtered(all, func(t Table) bool { return t.Family == f })
}

// setName returns the name of the family's version of an ipset, a set of addresses in the kernel. An ipset holds only
// one family, so IPv6 needs a second set with another name.
func (f Family) setName(name string) string {
	if f == IPv6 {
		return name + "-v6"
	}
	return name
}

// excludes reports whether p is a prefix of the other family. An invalid prefix is excluded by neither family.
func (f Family) excludes(p netip.Prefix) bool { return p.IsValid() && FamilyOf(p.Addr()) != f }

// prefixes returns all without the prefixes of the other family.
func (f Family) prefixes(all []netip.Prefix) []netip.Prefix {
	return filtered(all, func(p netip.Prefix) bool { return !f.excludes(p) })
}

// filtered returns the values for which keep is true, and calls it once for each value, in order.
// It returns the list itself if all values are kept, and never modifies the list.
func filtered[T any](list []T, keep func(T) bool) []T {
	first := slices.IndexFunc(list, func(v T) bool { return !keep(v) })
	if first < 0 {
		return list
	}
	out := append(make([]T, 0, len(list)-1), list[:first]...)
	for _, v := range list[first+1:] {
		if keep(v) {
			out = append(out, v)
		}
	}
	return out
}

// family returns the IP family of the VPC's CIDRs. That is IPv4, except in the copy that view(IPv6) returns.
func (v VPC) family() Family {
	if len(v.CIDRs) == 0 {
		return IPv4
	}
	return FamilyOf(v.CIDRs[0].Addr())
}

// view returns a copy of the VPC with only the addresses, routes and rules of one IP family. The code that builds
// firewall rules and checks connections works on such copies, so it serves both families.
//
// In the IPv6 copy, VPC.CIDRs and Subnet.CIDR hold the IPv6 blocks. An interface has no PrivateIP there, and all its
// IPv6 addresses are in Secondary.
func (v VPC) view(f Family) VPC {
	dualStack := len(v.CIDRs6) > 0
	if f == IPv6 {
		v = v.addressedByIPv6()
	} else {
		v.gateway6 = gateway6{}
	}

	v.Subnets = slices.Clone(v.Subnets)
	for i, s := range v.Subnets {
		v.Subnets[i].Routes = filtered(s.Routes, func(r SubnetRoute) bool { return !f.excludes(r.To) })
	}

	v.ACLs = slices.Clone(v.ACLs)
	entry := func(e ACLEntry) bool { return !f.excludes(e.CIDR) }
	for i, a := range v.ACLs {
		v.ACLs[i].Ingress, v.ACLs[i].Egress = filtered(a.Ingress, entry), filtered(a.Egress, entry)
	}

	v.PrefixLists = slices.Clone(v.PrefixLists)
	for i, l := range v.PrefixLists {
		v.PrefixLists[i].CIDRs = f.prefixes(l.CIDRs)
	}
	v.Peerings = slices.Clone(v.Peerings)
	for i, p := range v.Peerings {
		v.Peerings[i].CIDRs = f.prefixes(p.CIDRs)
	}

	// A VPC without IPv6 keeps its IPv6 rules, so that they are later reported as invalid instead of silently ignored.
	if dualStack {
		v.Groups = slices.Clone(v.Groups)
		rule := func(r Rule) bool { return !f.excludes(r.CIDR) }
		for i, g := range v.Groups {
			v.Groups[i].Ingress, v.Groups[i].Egress = filtered(g.Ingress, rule), filtered(g.Egress, rule)
		}
	}
	return v
}

// addressedByIPv6 returns the part of the VPC that has IPv6, with IPv6 addresses in the place of IPv4 ones. It copies
// only the fields that it lists, so a feature that supports only IPv4 is left out and adds no IPv6 rules.
func (v VPC) addressedByIPv6() VPC {
	out := VPC{
		ID: v.ID, CIDRs: v.CIDRs6, Groups: v.Groups, PrefixLists: v.PrefixLists, ACLs: v.ACLs, Peerings: v.Peerings,
		LogFlows: v.LogFlows, DNS: v.DNS, gateway6: v.gateway6,
	}

	has := map[string]bool{}
	for _, s := range v.Subnets {
		if s.CIDR6.IsValid() && len(v.CIDRs6) > 0 {
			has[s.ID] = true
			out.Subnets = append(out.Subnets, Subnet{ID: s.ID, CIDR: s.CIDR6, Router: router6(s.CIDR6), Routes: s.Routes, ACL: s.ACL, VNI: s.VNI})
		}
	}

	out.Interfaces = make([]Interface, 0, len(v.Interfaces))
	for _, i := range v.Interfaces {
		if !has[i.SubnetID] || i.NAT {
			continue
		}
		six := Interface{ID: i.ID, SubnetID: i.SubnetID, MAC: i.MAC, IPv6: i.IPv6, Prefixes6: i.Prefixes6, Groups: i.Groups, SourceDestCheck: i.SourceDestCheck}
		six.privateIP4 = i.PrivateIP
		for _, a := range i.IPv6 {
			six.Secondary = append(six.Secondary, PrivateAddress{IP: a})
		}
		out.Interfaces = append(out.Interfaces, six)
	}

	out.skippedMiddleboxes = filtered(v.skippedMiddleboxes, func(r Remote) bool { return has[r.SubnetID] && r.Router })
	out.Remotes = make([]Remote, 0, len(v.Remotes))
	for _, r := range v.Remotes {
		if has[r.SubnetID] {
			r.PrivateIP, r.Secondary = netip.Addr{}, r.IPv6
			r.NAT = false // Mica's NAT gateways do not handle IPv6
			out.Remotes = append(out.Remotes, r)
		}
	}
	return out
}

// HasAddress reports whether a is one of the interface's private or IPv6 addresses, or is in an IPv6 prefix that is
// assigned to the interface.
func (i Interface) HasAddress(a netip.Addr) bool {
	return i.PrivateIP == a || slices.Contains(i.IPv6, a) || containsAddr(i.Prefixes6, a) ||
		slices.ContainsFunc(i.Secondary, func(p PrivateAddress) bool { return p.IP == a })
}

// hasAddress reports whether a is one of the addresses of an interface on another host, or is in one of its IPv6
// prefixes.
func (r Remote) hasAddress(a netip.Addr) bool {
	return r.PrivateIP == a || slices.Contains(r.Secondary, a) || containsAddr(r.Prefixes6, a)
}
