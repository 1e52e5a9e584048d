package reach

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ICMPv6 is the protocol of a header that a query for "icmp" gets in IPv6.
const ICMPv6 = "icmpv6"

// The types of ICMPv6 (RFC 4443). A Header has the type in ToPort, and that of the reply in FromPort.
const echoRequest6, echoReply6 = 128, 129

// someoneIPv6 is an address that stands for the IPv6 internet.
var someoneIPv6 = netip.MustParseAddr("2001:db8:ffff:ffff::1")

// isIPv6 reports whether a query is about IPv6.
func (q Query) isIPv6() bool { return q.IPv6 || q.Header.Source.Is6() || q.Header.Destination.Is6() }

// ImpliesIPv6 reports whether a query names no IPv4 address, and has an end in an IPv6-only subnet.
func ImpliesIPv6(r store.Reader, q Query) bool {
	from, _ := find(r, q.Source) // Walk reports a missing end
	to, _ := find(r, q.Destination)
	return q.impliesIPv6(from, to)
}

func (q Query) impliesIPv6(from, to end) bool {
	return (from.eni.IPv6Only() || to.eni.IPv6Only()) && !q.Header.Source.Is4() && !q.Header.Destination.Is4()
}

func isICMP(protocol string) bool { return protocol == "icmp" || protocol == ICMPv6 }

// Owns reports whether an address is an interface's: a private or IPv6 address, or one in a delegated prefix.
func Owns(i *model.Interface, a netip.Addr) bool {
	return slices.Contains(i.PrivateIPs(), a) || slices.Contains(i.IPv6Addrs(), a) ||
		slices.ContainsFunc(i.IPv6Prefixes, func(p netip.Prefix) bool { return p.Contains(a) })
}

// InterfaceAt returns the interface of a subnet that owns an address, or nil.
func InterfaceAt(r store.Reader, s *model.Subnet, a netip.Addr) *model.Interface {
	switch {
	case s.CIDR.Contains(a):
		return store.InterfacesByAddress.First(r, store.Key(s.ID, a.String()))
	case s.IPv6.CIDR.Contains(a):
		return store.InterfaceWithIPv6(r, a)
	}
	return nil
}

// ipv6AddressesOf is addressesOf for IPv6. One address stands for a delegated prefix.
func ipv6AddressesOf(r store.Reader, of, other end, destination bool) []netip.Addr {
	if of.eni != nil {
		out := of.eni.IPv6Addrs()
		for _, p := range of.eni.IPv6Prefixes {
			out = append(out, p.Addr().Next())
		}
		return out
	}
	out := []netip.Addr{someoneIPv6}
	if other.eni == nil {
		return out
	}
	for _, g := range other.eni.Groups {
		for rule := range store.SecurityRulesByGroup.All(r, g) {
			if rule.IPv6CIDR.Bits() > 0 && rule.Egress == destination && !rule.IPv6CIDR.Addr().IsPrivate() {
				out = append(out, rule.IPv6CIDR.Addr())
			}
		}
	}
	return out
}

// enterIPv6 takes an IPv6 packet in from the internet. A gateway that puts a LAN's prefix on addresses is not shown.
func (w *walker) enterIPv6(g *model.InternetGateway, here model.Hop) bool {
	i := store.InterfaceWithIPv6(w.r, here.Header.Destination)
	switch {
	case i == nil || i.VPC != g.VPC || i.LAN != "" || (i.Instance == "" && i.Kind == ""):
		return w.stop("NO_POSSIBLE_DESTINATION", here)
	case w.blockMode(i) != model.BlockOff:
		return w.stop(publicAccessBlocked, here)
	}
	w.hop(here)
	w.begin(leg{gateway: g.ID, header: here.Header})
	return w.deliver(i, here.Header, nil, nil) && (w.arrivedAt(i, here.Header) || w.stop("NO_POSSIBLE_DESTINATION", at(i, here.Header)))
}

// toEgressOnly takes a packet out through an egress-only internet gateway.
func (w *walker) toEgressOnly(i *model.Interface, id string, here model.Hop) bool {
	if g := store.EgressOnlyGateways.Get(w.r, id); g == nil || g.VPC != here.VPC || !here.Header.Destination.Is6() {
		return w.stop("BAD_STATE_ROUTE", here)
	}
	gate := model.Hop{Kind: model.HopEgressOnly, ID: id, VPC: here.VPC, Header: here.Header}
	return w.exitIPv6(i, gate, w.blockMode(i) == model.BlockBidirectional)
}

// exitIPv6 takes an IPv6 packet through a gateway, and into the destination's VPC if the destination is an interface.
func (w *walker) exitIPv6(from *model.Interface, gate model.Hop, blocked bool) bool {
	switch {
	case !Owns(from, gate.Header.Source): // as in IPv4, a router must use its own address
		return w.stop("IGW_PUBLIC_IP_ASSOCIATION_FOR_EGRESS", gate)
	case gate.Header.Destination.IsPrivate() && !w.privateOutside:
		return w.stop("IGW_DESTINATION_ADDRESS_NOT_IN_RFC1918_EGRESS", gate)
	case blocked:
		return w.stop(publicAccessBlocked, gate)
	}
	w.hop(gate)
	return w.beyond(gate)
}
