// Package addrset computes with sets of IP addresses, for checks that must cover every client and not only some samples.
package addrset

import (
	"math"
	"net/netip"
	"slices"
)

// Set is a set of IPv4 and IPv6 addresses: sorted blocks that do not overlap. Its methods do not modify it.
type Set []netip.Prefix

// Of returns the addresses of some blocks. It ignores the zero Prefix.
func Of(blocks ...netip.Prefix) Set {
	var sorted []netip.Prefix
	for _, p := range blocks {
		if p.IsValid() {
			sorted = append(sorted, p.Masked())
		}
	}
	slices.SortFunc(sorted, func(a, b netip.Prefix) int {
		if order := a.Addr().Compare(b.Addr()); order != 0 {
			return order
		}
		return a.Bits() - b.Bits()
	})

	// Two blocks overlap only if one contains the other, and the larger one comes first.
	var s Set
	for _, p := range sorted {
		if len(s) == 0 || !s[len(s)-1].Overlaps(p) {
			s = append(s, p)
		}
	}
	return s
}

// Union returns the addresses that are in either set.
func (s Set) Union(other Set) Set { return Of(slices.Concat(s, other)...) }

// Intersect returns the addresses that are in both sets.
func (s Set) Intersect(other Set) (both Set) {
	s.eachCommon(other, func(p netip.Prefix) { both = append(both, p) })
	return both
}

// ShareIn is the Share of an intersection. It does not build that set.
func (s Set) ShareIn(other Set) (share float64) {
	s.eachCommon(other, func(p netip.Prefix) { share += math.Ldexp(1, -p.Bits()) })
	return share
}

// eachCommon visits the blocks of an intersection in order.
func (s Set) eachCommon(other Set, visit func(netip.Prefix)) {
	for len(s) > 0 && len(other) > 0 {
		a, b := s[0], other[0]
		switch {
		case a.Overlaps(b) && a.Bits() >= b.Bits():
			visit(a)
			s = s[1:]
		case a.Overlaps(b):
			visit(b)
			other = other[1:]
		case a.Addr().Less(b.Addr()):
			s = s[1:]
		default:
			other = other[1:]
		}
	}
}

// Without returns the addresses that another set lacks.
func (s Set) Without(other Set) (rest Set) {
	holes := s.Intersect(other)
	for _, p := range s {
		rest, holes = appendWithout(rest, p, holes)
	}
	return rest
}

// appendWithout appends a block without the holes in it, which come first among the holes. It returns the other holes.
func appendWithout(to Set, p netip.Prefix, holes Set) (extended, otherHoles Set) {
	switch {
	case len(holes) == 0 || !p.Overlaps(holes[0]):
		return append(to, p), holes
	case holes[0] == p:
		return to, holes[1:]
	}

	upper := p.Addr().AsSlice()
	upper[p.Bits()/8] |= 0x80 >> (p.Bits() % 8)
	middle, _ := netip.AddrFromSlice(upper)

	to, holes = appendWithout(to, netip.PrefixFrom(p.Addr(), p.Bits()+1), holes)
	return appendWithout(to, netip.PrefixFrom(middle, p.Bits()+1), holes)
}

// Share returns the size of a set of one address family as a part of that family: 1 for a /0, and 0.5 for a /1.
func (s Set) Share() (share float64) {
	for _, p := range s {
		share += math.Ldexp(1, -p.Bits())
	}
	return share
}

func parse(blocks ...string) Set {
	prefixes := make([]netip.Prefix, len(blocks))
	for i, text := range blocks {
		prefixes[i] = netip.MustParsePrefix(text)
	}
	return Of(prefixes...)
}

// The addresses that a client on the internet can have. They exclude the private, reserved and documentation ranges of
// RFC 6890 and RFC 9637.
var (
	PublicIPv4 = parse("0.0.0.0/0").Without(parse(
		"0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24", "192.0.2.0/24",
		"192.88.99.0/24", "192.168.0.0/16", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24", "224.0.0.0/3"))
	PublicIPv6 = parse("2000::/3").Without(parse("2001::/23", "2001:db8::/32", "3fff::/20"))
)
