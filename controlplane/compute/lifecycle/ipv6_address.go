package lifecycle

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The reasons why an interface cannot get an IPv6 address or prefix.
var (
	ErrIPv6OutsideSubnet = errors.New("it is not in the subnet's IPv6 CIDR block")
	ErrIPv6Reserved      = errors.New("it is in the subnet's reserved address range")
	ErrIPv6InUse         = errors.New("it is in use")
	ErrNoIPv6            = errors.New("no IPv6 address is available")
)

// RequireIPv6 restricts a scheduler request to the hosts that support IPv6, if the instance has an interface in a
// subnet with an IPv6 range. The interface need not have an IPv6 address yet, because a user can assign one at any
// time.
func RequireIPv6(r store.Reader, i *model.Instance, request *scheduler.Request) {
	for _, id := range i.Interfaces {
		if n := store.Interfaces.Get(r, id); n != nil && store.Subnets.Get(r, n.Subnet).DualStack() {
			request.Features = append(request.Features, model.FeatureIPv6)
			return
		}
	}
}

// pickAttempts is how many random addresses are tried in one free range. Only a range that is nearly full needs more
// than one attempt.
const pickAttempts = 256

// AddIPv6Address appends an IPv6 address of the subnet to an interface, which the caller then stores. If wanted is the
// zero Addr, the address is random. The errors wrap the sentinel errors of this file.
func AddIPv6Address(r store.Reader, s *model.Subnet, eni *model.Interface, wanted netip.Addr) error {
	if wanted.IsValid() {
		a := model.IPv6Address{IP: wanted, Chosen: true}
		if err := checkIPv6Address(r, s, eni, a); err != nil {
			return fmt.Errorf("address %s cannot be assigned, because %w", wanted, err)
		}
		eni.IPv6 = append(slices.Clip(eni.IPv6), a)
		return nil
	}

	for _, free := range unreservedIPv6(r, s) {
		for range pickAttempts {
			// On a physical LAN, an address that a user has chosen appears with a hash in its low bits, so that the
			// user cannot take another machine's address. A user could force a particular "random" address by reserving
			// the rest of the subnet, so an address from a small range also counts as chosen.
			a := model.IPv6Address{IP: RandomIPv6(free), Chosen: free.Bits() > model.IPv6PrefixBits}
			if checkIPv6Address(r, s, eni, a) == nil {
				eni.IPv6 = append(slices.Clip(eni.IPv6), a)
				return nil
			}
		}
	}
	return fmt.Errorf("%w in subnet %s", ErrNoIPv6, s.ID)
}

// AddIPv6Prefix appends a /80 range of the subnet to an interface, which the caller then stores. If wanted is the zero
// Prefix, the range is random, and comes from the parts of the subnet that the user has reserved for prefixes if
// possible.
func AddIPv6Prefix(r store.Reader, s *model.Subnet, eni *model.Interface, wanted netip.Prefix) error {
	if wanted.IsValid() {
		if err := checkIPv6Prefix(r, s, eni, wanted); err != nil {
			return fmt.Errorf("prefix %s cannot be assigned, because %w", wanted, err)
		}
		eni.IPv6Prefixes = append(slices.Clip(eni.IPv6Prefixes), wanted)
		return nil
	}

	var ranges []netip.Prefix
	for reservation := range store.CIDRReservationsBySubnet.All(r, s.ID) {
		if reservation.Type == "prefix" && reservation.CIDR.Addr().Is6() {
			ranges = append(ranges, reservation.CIDR)
		}
	}

	for _, free := range append(ranges, unreservedIPv6(r, s)...) {
		for n := 0; n < pickAttempts && free.Bits() <= model.IPv6PrefixBits; n++ {
			if p := netip.PrefixFrom(RandomIPv6(free), model.IPv6PrefixBits).Masked(); checkIPv6Prefix(r, s, eni, p) == nil {
				eni.IPv6Prefixes = append(slices.Clip(eni.IPv6Prefixes), p)
				return nil
			}
		}
	}
	return fmt.Errorf("%w for a prefix in subnet %s", ErrNoIPv6, s.ID)
}

// checkIPv6Address returns the reason that an interface cannot get an address, or nil.
func checkIPv6Address(r store.Reader, s *model.Subnet, eni *model.Interface, a model.IPv6Address) error {
	switch {
	case !s.IPv6.CIDR.Contains(a.IP):
		return ErrIPv6OutsideSubnet
	case slices.Contains(reservedIPv6(s), a.IP):
		return ErrIPv6Reserved
	case store.InterfaceWithIPv6(r, a.IP) != nil, store.LANIDInUse(r, a.LANID()),
		store.StraysByAddress.Has(r, store.Key(s.ID, a.IP.String())),
		store.StraysByAddress.Has(r, store.Key(s.ID, netip.PrefixFrom(a.IP, model.IPv6PrefixBits).Masked().String())),
		slices.Contains(eni.IPv6Addrs(), a.IP),
		slices.ContainsFunc(eni.IPv6Prefixes, func(p netip.Prefix) bool { return p.Contains(a.IP) }):
		return ErrIPv6InUse
	}
	return nil
}

// checkIPv6Prefix returns the reason that an interface cannot get a prefix, or nil.
func checkIPv6Prefix(r store.Reader, s *model.Subnet, eni *model.Interface, p netip.Prefix) error {
	switch {
	case !s.IPv6.CIDR.Contains(p.Addr()):
		return ErrIPv6OutsideSubnet
	case slices.ContainsFunc(reservedIPv6(s), p.Contains):
		return ErrIPv6Reserved
	case store.IPv6PrefixInUse(r, p), store.StraysByAddress.Has(r, store.Key(s.ID, p.String())),
		slices.Contains(eni.IPv6Prefixes, p), slices.ContainsFunc(eni.IPv6Addrs(), p.Contains):
		return ErrIPv6InUse
	}
	return nil
}

// reservedIPv6 returns the first four addresses of a subnet and the last, which EC2 does not assign.
func reservedIPv6(s *model.Subnet) []netip.Addr {
	first := s.IPv6.CIDR.Addr()
	last := first.As16()
	for bit := max(s.IPv6.CIDR.Bits(), 0); bit < 128; bit++ {
		last[bit/8] |= 0x80 >> (bit % 8)
	}
	return []netip.Addr{first, first.Next(), first.Next().Next(), first.Next().Next().Next(), netip.AddrFrom16(last)}
}

// unreservedIPv6 returns the parts of a subnet's IPv6 range that the user has not set aside with a CIDR reservation,
// the largest first.
func unreservedIPv6(r store.Reader, s *model.Subnet) []netip.Prefix {
	if !s.DualStack() {
		return nil
	}

	var reserved []netip.Prefix
	for reservation := range store.CIDRReservationsBySubnet.All(r, s.ID) {
		reserved = append(reserved, reservation.CIDR)
	}
	free := subtractPrefixes(s.IPv6.CIDR, reserved)
	slices.SortStableFunc(free, func(x, y netip.Prefix) int { return cmp.Compare(x.Bits(), y.Bits()) })
	return free
}

// subtractPrefixes returns the prefixes that cover an IPv6 range after the holes are removed from it.
func subtractPrefixes(p netip.Prefix, holes []netip.Prefix) []netip.Prefix {
	var inside []netip.Prefix
	for _, hole := range holes {
		if !hole.Overlaps(p) {
			continue
		}
		if hole.Bits() <= p.Bits() {
			return nil
		}
		inside = append(inside, hole)
	}

	if inside == nil {
		return []netip.Prefix{p}
	}
	// Split the range in half, and subtract the holes from each half.
	upper := p.Addr().As16()
	upper[p.Bits()/8] |= 0x80 >> (p.Bits() % 8)
	return append(subtractPrefixes(netip.PrefixFrom(p.Addr(), p.Bits()+1), inside), subtractPrefixes(netip.PrefixFrom(netip.AddrFrom16(upper), p.Bits()+1), inside)...)
}

// RandomIPv6 returns a random address in an IPv6 range.
func RandomIPv6(p netip.Prefix) netip.Addr {
	var out [16]byte
	rand.Read(out[:])
	for i, b := range p.Addr().As16() {
		host := byte(0xff) >> min(max(p.Bits()-8*i, 0), 8)
		out[i] = b&^host | out[i]&host
	}
	return netip.AddrFrom16(out)
}

// dropUnavailableIPv6 removes the IPv6 addresses and prefixes that are no longer free from the interface n. It is used
// when a running guest that the cluster state did not know is added to that state. It returns a note about each
// removal.
func dropUnavailableIPv6(r store.Reader, s *model.Subnet, n *model.Interface) (notes []string) {
	old := store.Interfaces.Get(r, n.ID)
	if old == nil {
		old = new(model.Interface)
	}

	lost := func(what fmt.Stringer, why error) bool {
		if why != nil {
			notes = append(notes, fmt.Sprintf("%s: it loses %s, because %v", n.ID, what, why))
		}
		return why != nil
	}

	none := new(model.Interface)
	n.IPv6 = slices.DeleteFunc(n.IPv6, func(a model.IPv6Address) bool {
		return !slices.Contains(old.IPv6Addrs(), a.IP) && lost(a.IP, checkIPv6Address(r, s, none, a))
	})
	n.IPv6Prefixes = slices.DeleteFunc(n.IPv6Prefixes, func(p netip.Prefix) bool {
		return !slices.Contains(old.IPv6Prefixes, p) && lost(p, checkIPv6Prefix(r, s, none, p))
	})
	n.PrimaryIPv6 = old.PrimaryIPv6 && len(n.IPv6) > 0 && n.IPv6[0].IP == old.IPv6[0].IP
	return notes
}
