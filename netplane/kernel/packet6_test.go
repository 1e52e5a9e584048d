package kernel_test

import (
	"encoding/binary"
	"net"
	"net/netip"
	"slices"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/plan"
)

const etherIPv6 = 0x86dd

var everywhere6 = prefix("::/0")

// six maps a.b.c.d to 2001:db8:b:c::1d, so that a test's IPv6 addresses follow from its IPv4 addresses.
func six(a netip.Addr) netip.Addr {
	b := a.As4()
	return netip.AddrFrom16([16]byte{0x20, 0x01, 0x0d, 0xb8, 5: b[1], 7: b[2], 14: 1, 15: b[3]})
}

// sixBlock returns the IPv6 block that contains six(a) for each address a of an IPv4 block. A /24 becomes a /64.
func sixBlock(p netip.Prefix) netip.Prefix {
	bits := p.Bits()
	switch {
	case bits == 0:
	case bits <= 16:
		bits += 32
	case bits <= 24:
		bits += 40
	default:
		bits += 96
	}
	return netip.PrefixFrom(six(p.Addr()), bits).Masked()
}

// delegatedTo is the prefix that a test may delegate to an interface, and an address in it.
func delegatedTo(i plan.Interface) (netip.Prefix, netip.Addr) {
	a := six(i.PrivateIP).As16()
	a[9] = a[15]
	return netip.PrefixFrom(netip.AddrFrom16(a), plan.DelegatedBits).Masked(), netip.AddrFrom16(a)
}

func mapped[T any](list []T, f func(T) T) (out []T) {
	for _, v := range list {
		out = append(out, f(v))
	}
	return out
}

func sixRule(r plan.Rule) plan.Rule {
	if r.CIDR.IsValid() {
		r.CIDR = sixBlock(r.CIDR)
	}
	if r.Protocol == plan.ProtocolICMP {
		r.Protocol, r.ICMPType = plan.ProtocolICMPv6, sixICMP[r.ICMPType]
	}
	return r
}

var sixICMP = map[int]int{-1: -1, 8: 128, 0: 129}

func sixEntry(e plan.ACLEntry) plan.ACLEntry {
	r := sixRule(plan.Rule{Protocol: e.Protocol, CIDR: e.CIDR, ICMPType: e.ICMPType})
	e.Protocol, e.CIDR, e.ICMPType = r.Protocol, r.CIDR, r.ICMPType
	return e
}

func sixRoute(r plan.SubnetRoute) plan.SubnetRoute {
	return plan.SubnetRoute{To: sixBlock(r.To), Target: r.Target}
}

func withSix[T any](list []T, f func(T) T) []T { return slices.Concat(list, mapped(list, f)) }

// addIPv6 gives a VPC the IPv6 counterpart of each of its blocks, addresses, rules and routes.
func addIPv6(v *plan.VPC) {
	v.CIDRs6 = mapped(v.CIDRs, sixBlock)
	v.Subnets = mapped(v.Subnets, func(s plan.Subnet) plan.Subnet {
		s.CIDR6, s.Routes = sixBlock(s.CIDR), withSix(s.Routes, sixRoute)
		return s
	})
	v.Interfaces = mapped(v.Interfaces, func(i plan.Interface) plan.Interface {
		if !i.NAT {
			i.IPv6 = []netip.Addr{six(i.PrivateIP)}
		}
		return i
	})
	v.Remotes = mapped(v.Remotes, func(r plan.Remote) plan.Remote {
		r.IPv6 = []netip.Addr{six(r.PrivateIP)}
		return r
	})
	v.Groups = mapped(v.Groups, func(g plan.Group) plan.Group {
		g.Ingress, g.Egress, g.Members = withSix(g.Ingress, sixRule), withSix(g.Egress, sixRule), withSix(g.Members, six)
		return g
	})
	v.ACLs = mapped(v.ACLs, func(a plan.ACL) plan.ACL {
		a.Ingress, a.Egress = withSix(a.Ingress, sixEntry), withSix(a.Egress, sixEntry)
		return a
	})
	v.PrefixLists = mapped(v.PrefixLists, func(l plan.PrefixList) plan.PrefixList {
		l.CIDRs = withSix(l.CIDRs, sixBlock)
		return l
	})
	v.Peerings = mapped(v.Peerings, func(p plan.Peering) plan.Peering {
		p.CIDRs = withSix(p.CIDRs, sixBlock)
		return p
	})
}

// setIPv6 configures eth0 as DHCPv6 and a router advertisement would. The guest also gets its address in the prefix
// that may be delegated to it, but uses that as a source only if a socket is bound to it. It runs in the guest.
func (g *guest) setIPv6() {
	if len(g.iface.IPv6) == 0 {
		return
	}
	t := g.w.t
	eth0 := link(t, "eth0")
	own := &net.IPNet{IP: g.iface.IPv6[0].AsSlice(), Mask: net.CIDRMask(64, 128)}
	require.NoError(t, netlink.AddrAdd(eth0, &netlink.Addr{IPNet: own, Flags: unix.IFA_F_NODAD}))
	_, inside := delegatedTo(g.iface)
	deprecated := &netlink.Addr{IPNet: &net.IPNet{IP: inside.AsSlice(), Mask: net.CIDRMask(128, 128)}, Flags: unix.IFA_F_NODAD, ValidLft: 1 << 30}
	require.NoError(t, netlink.AddrAdd(eth0, deprecated))
	require.NoError(t, netlink.RouteReplace(&netlink.Route{LinkIndex: eth0.Attrs().Index, Gw: plan.RouterLinkLocal.AsSlice()}))
}

// tcp is the network on which the guest listens.
func (g *guest) tcp() string {
	if len(g.iface.IPv6) > 0 {
		return "tcp"
	}
	return "tcp4"
}

func sockaddr(a netip.Addr, port int) (domain int, _ unix.Sockaddr) {
	if a.Is6() {
		return unix.AF_INET6, &unix.SockaddrInet6{Addr: a.As16(), Port: port}
	}
	return unix.AF_INET, &unix.SockaddrInet4{Addr: a.As4(), Port: port}
}

func hostPort(a netip.Addr, port uint16) string { return netip.AddrPortFrom(a, port).String() }

// ipv6 is an IPv6 packet with the hop limit 255.
func ipv6(next byte, src, dst netip.Addr, payload []byte) []byte {
	h := []byte{0x60, 0, 0, 0, byte(len(payload) >> 8), byte(len(payload)), next, 255}
	return slices.Concat(h, src.AsSlice(), dst.AsSlice(), payload)
}

// sum6 is the sum of a UDP datagram or ICMPv6 message with its pseudo-header. It is 0xffff if the checksum is right.
func sum6(protocol byte, src, dst netip.Addr, message []byte) uint16 {
	return sum16(uint32(len(message))+uint32(protocol), slices.Concat(src.AsSlice(), dst.AsSlice(), message, []byte{0}))
}

func icmp6(kind byte, src, dst netip.Addr, body []byte) []byte {
	m := append([]byte{kind, 0, 0, 0}, body...)
	binary.BigEndian.PutUint16(m[2:], ^sum6(58, src, dst, m))
	return m
}

func udp6(src, dst netip.Addr, sport, dport uint16, payload string) []byte {
	m := udp(sport, dport, payload)
	binary.BigEndian.PutUint16(m[6:], ^sum6(17, src, dst, m))
	return m
}

// extension is a hop-by-hop, routing or destination options header of 8 bytes, and what follows it.
func extension(next byte, rest []byte) []byte {
	return append([]byte{next, 0, 0, 0, 0, 0, 0, 0}, rest...)
}

// fragment is a fragment header and the part of a packet that starts at offset.
func fragment(next byte, id uint32, offset int, more bool, part []byte) []byte {
	if more {
		offset |= 1
	}
	return append(binary.BigEndian.AppendUint32([]byte{next, 0, byte(offset >> 8), byte(offset)}, id), part...)
}

// solicitation asks for the MAC of target. mac may be nil.
func solicitation(src, dst, target netip.Addr, mac net.HardwareAddr) []byte {
	body := append(make([]byte, 4), target.AsSlice()...)
	if mac != nil {
		body = slices.Concat(body, []byte{1, 1}, mac)
	}
	return ipv6(58, src, dst, icmp6(135, src, dst, body))
}
