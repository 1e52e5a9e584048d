package model

import (
	"crypto/sha256"
	"encoding/binary"
	"net/netip"
	"time"
)

// The lengths of IPv6 ranges, as in EC2.
const (
	IPv6RangeBits  = 48 // an IPv6Range
	IPv6VPCBits    = 56
	IPv6SubnetBits = 64 // the smallest subnet
	IPv6PrefixBits = 80 // a prefix that is delegated to an interface
)

// IPv6Services contains the addresses of the metadata, DNS and time services. No VPC has a block in it.
var IPv6Services = netip.MustParsePrefix("fd00:ec2::/32")

// IPv6Range is a random /48 of unique local addresses (RFC 4193). VPCs get their blocks from these ranges unless the
// operator has set a pool. A range is never deleted, so that routes to it stay correct.
type IPv6Range struct {
	ID      string // the text of CIDR
	CIDR    netip.Prefix
	Created time.Time
}

// IPv6Block is an IPv6 block of a VPC or a subnet.
type IPv6Block struct {
	ID   string // vpc-cidr-assoc-... or subnet-cidr-assoc-...
	CIDR netip.Prefix
	Pool string // the ipv6pool-ec2-... in the request; empty for Amazon-provided and subnet blocks
}

// IPv6CIDRs returns the VPC's IPv6 blocks.
func (v *VPC) IPv6CIDRs() (out []netip.Prefix) {
	for _, b := range v.IPv6Blocks {
		out = append(out, b.CIDR)
	}
	return out
}

// DualStack reports whether the VPC has an IPv6 block. A nil VPC has none.
func (v *VPC) DualStack() bool { return v != nil && len(v.IPv6Blocks) > 0 }

// DualStack reports whether the subnet has an IPv6 block. A nil subnet has none.
func (s *Subnet) DualStack() bool { return s != nil && s.IPv6.CIDR.IsValid() }

// IPv6Address is an IPv6 address of an interface.
type IPv6Address struct {
	IP netip.Addr
	// Chosen means that the user chose the low 64 bits. Otherwise they are random.
	Chosen bool
}

// LANID returns the low 64 bits under which the address appears on a LAN whose prefix replaces the subnet's. They are
// unique in the cluster. A random address keeps its own bits. A chosen address gets a digest of itself instead: ::10 can
// then be used in every subnet, and no user can take the address of another machine on the LAN.
func (a IPv6Address) LANID() uint64 {
	b := a.IP.As16()
	if !a.Chosen {
		return binary.BigEndian.Uint64(b[8:])
	}
	sum := sha256.Sum256(b[:])
	return binary.BigEndian.Uint64(sum[:])
}

// IPv6Addrs returns the interface's IPv6 addresses, in the order they were assigned.
func (i *Interface) IPv6Addrs() (out []netip.Addr) {
	for _, a := range i.IPv6 {
		out = append(out, a.IP)
	}
	return out
}

// HasIPv6 reports whether the interface has an IPv6 address or prefix.
func (i *Interface) HasIPv6() bool { return len(i.IPv6) > 0 || len(i.IPv6Prefixes) > 0 }

// The IPv6 ranges of rules, entries and routes are in separate fields, so that code that reads the IPv4 field never gets
// an IPv6 range.

// IPv6Only reports whether the rule has an IPv6 range or the protocol ICMPv6. Such a rule matches no IPv4 packet.
func (r *SecurityRule) IPv6Only() bool { return r.IPv6CIDR.IsValid() || r.Protocol == "icmpv6" }

// IPv6Only reports whether the entry has an IPv6 range or the protocol ICMPv6. Such an entry matches no IPv4 packet.
func (e ACLEntry) IPv6Only() bool { return e.IPv6CIDR.IsValid() || e.Protocol == "58" }

// IPv6Only reports whether the route has an IPv6 destination.
func (r Route) IPv6Only() bool { return r.IPv6Destination.IsValid() }
