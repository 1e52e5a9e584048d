package model

import "net/netip"

// LinkLocalGuests contains the PrivateIP of every interface of an IPv6-only subnet. As on EC2, such an address reaches
// only the metadata, DNS and time services, and the API never shows it. It is unique in its VPC (ADR 210).
var LinkLocalGuests = netip.MustParsePrefix("169.254.64.0/18")

// IPv6Only reports whether the subnet has no IPv4 block (Ipv6Native). DualStack is true for such a subnet too.
func (s *Subnet) IPv6Only() bool { return s.DualStack() && !s.CIDR.IsValid() }

// IPv6Only reports whether the interface is in an IPv6-only subnet. A nil interface is not.
func (i *Interface) IPv6Only() bool { return i != nil && LinkLocalGuests.Contains(i.PrivateIP) }

// IPv4 returns the interface's primary private address, or the zero Addr in an IPv6-only subnet.
func (i *Interface) IPv4() netip.Addr {
	if i.IPv6Only() {
		return netip.Addr{}
	}
	return i.PrivateIP
}

// GuestIPs is PrivateIPs, but includes the link-local address in an IPv6-only subnet.
func (i *Interface) GuestIPs() []netip.Addr {
	if i.IPv6Only() {
		return []netip.Addr{i.PrivateIP}
	}
	return i.PrivateIPs()
}
