package testkit

import "net/netip"

// Subnet6 returns the nth /64 of a VPC's IPv6 block, which is a /56.
func Subnet6(block string, n int) string {
	a := netip.MustParsePrefix(block).Addr().As16()
	a[7] = byte(n)
	return netip.PrefixFrom(netip.AddrFrom16(a), 64).String()
}
