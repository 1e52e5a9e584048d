package dhcp

import (
	"encoding/binary"
	"net"
	"net/netip"

	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"
)

const (
	ip6HeaderLen = 40 // in bytes

	serverPort6 = 547 // the UDP port of a DHCPv6 server
	clientPort6 = 546 // the UDP port of a DHCPv6 client

	// ICMPv6 types (RFC 4861, section 4).
	routerSolicitation  = 133 // a guest asks for a router advertisement
	routerAdvertisement = 134 // a router announces itself and the subnet
	// onLinkHops is the hop limit (IPv6's TTL) that these two messages must have. It is the maximum, and any router
	// would decrement it, so it proves that the sender is on the same link.
	onLinkHops = 255
)

// frame6 is an IPv6 packet without extension headers, on Ethernet.
type frame6 struct {
	srcMAC, dstMAC net.HardwareAddr
	src, dst       netip.Addr
	protocol, hops byte   // the header fields "next header" and "hop limit"
	body           []byte // the ICMPv6 message or the UDP datagram, with its header
}

// parseFrame6 parses an Ethernet frame with an IPv6 packet. It does not verify checksums, because guests often leave
// them to a network card that does not exist (checksum offload).
func parseFrame6(b []byte) (frame6, bool) {
	if len(b) < etherHeaderLen+ip6HeaderLen || binary.BigEndian.Uint16(b[12:]) != unix.ETH_P_IPV6 {
		return frame6{}, false
	}
	ip := b[etherHeaderLen:]
	end := ip6HeaderLen + int(binary.BigEndian.Uint16(ip[4:]))
	if ip[0]>>4 != 6 || end > len(ip) {
		return frame6{}, false
	}

	return frame6{
		dstMAC: net.HardwareAddr(b[0:6:6]), srcMAC: net.HardwareAddr(b[6:12:12]),
		src: netip.AddrFrom16([16]byte(ip[8:24])), dst: netip.AddrFrom16([16]byte(ip[24:40])),
		protocol: ip[6], hops: ip[7], body: ip[ip6HeaderLen:end],
	}, true
}

// solicitsRouter reports whether the frame is a valid router solicitation (RFC 4861, section 6.1.1).
func (f frame6) solicitsRouter() bool {
	const headerLen = 8
	if f.protocol != unix.IPPROTO_ICMPV6 || f.hops != onLinkHops || len(f.body) < headerLen ||
		f.body[0] != routerSolicitation || f.body[1] != 0 {
		return false
	}

	// Each option has a type and a length in units of 8 bytes, which must not be zero.
	for options := f.body[headerLen:]; len(options) > 0; options = options[8*int(options[1]):] {
		if len(options) < 2 || options[1] == 0 || 8*int(options[1]) > len(options) {
			return false
		}
	}
	return true
}

// dhcpPayload returns the payload of a datagram that a client sent to the DHCPv6 server's port.
func (f frame6) dhcpPayload() ([]byte, bool) {
	if f.protocol != unix.IPPROTO_UDP || len(f.body) < udpHeaderLen || !f.src.IsLinkLocalUnicast() || f.src.Is4In6() {
		return nil, false
	}
	n := int(binary.BigEndian.Uint16(f.body[4:]))
	if n < udpHeaderLen || n > len(f.body) || binary.BigEndian.Uint16(f.body[2:]) != serverPort6 {
		return nil, false
	}
	return f.body[udpHeaderLen:n], true
}

// replyDatagram6 returns a UDP datagram from the DHCPv6 server's port to the client's port, without its checksum.
func replyDatagram6(payload []byte) []byte {
	udp := make([]byte, udpHeaderLen, udpHeaderLen+len(payload))
	binary.BigEndian.PutUint16(udp[0:], serverPort6)
	binary.BigEndian.PutUint16(udp[2:], clientPort6)
	binary.BigEndian.PutUint16(udp[4:], uint16(udpHeaderLen+len(payload)))
	return append(udp, payload...)
}

// bytes encodes the frame, and fills in the checksum of its body.
func (f frame6) bytes() []byte {
	b := make([]byte, etherHeaderLen+ip6HeaderLen+len(f.body))
	copy(b[0:6], f.dstMAC)
	copy(b[6:12], f.srcMAC)
	binary.BigEndian.PutUint16(b[12:], unix.ETH_P_IPV6)

	ip := b[etherHeaderLen:]
	ip[0], ip[6], ip[7] = 0x60, f.protocol, f.hops
	binary.BigEndian.PutUint16(ip[4:], uint16(len(f.body)))
	copy(ip[8:24], f.src.AsSlice())
	copy(ip[24:40], f.dst.AsSlice())
	body := ip[ip6HeaderLen:]
	copy(body, f.body)

	// The checksum also covers a pseudo-header with the addresses, the protocol and the length.
	pseudo := checksum(checksum(0, ip[8:40]), []byte{0, f.protocol, ip[4], ip[5]})
	check, at := ^checksum(pseudo, body), 2
	if f.protocol == unix.IPPROTO_UDP {
		at = 6
		if check == 0 {
			check = 0xffff // zero would mean "no checksum"
		}
	}
	binary.BigEndian.PutUint16(body[at:], check)
	return b
}

// filter6 is a BPF program that passes only router solicitations and datagrams for the DHCPv6 server to the socket. All
// routed traffic of a subnet crosses its bridge, so the kernel must filter out the rest instead of copying it to the
// agent.
var filter6 = []bpf.Instruction{
	bpf.LoadAbsolute{Off: etherHeaderLen + 6, Size: 1}, // the IPv6 field "next header"
	bpf.JumpIf{Cond: bpf.JumpNotEqual, Val: unix.IPPROTO_ICMPV6, SkipTrue: 2},
	bpf.LoadAbsolute{Off: etherHeaderLen + ip6HeaderLen, Size: 1}, // the ICMPv6 type
	bpf.JumpIf{Cond: bpf.JumpEqual, Val: routerSolicitation, SkipTrue: 3, SkipFalse: 4},
	bpf.JumpIf{Cond: bpf.JumpNotEqual, Val: unix.IPPROTO_UDP, SkipTrue: 3},
	bpf.LoadAbsolute{Off: etherHeaderLen + ip6HeaderLen + 2, Size: 2}, // the UDP destination port
	bpf.JumpIf{Cond: bpf.JumpNotEqual, Val: serverPort6, SkipTrue: 1},
	bpf.RetConstant{Val: 2048}, // accept up to 2048 bytes
	bpf.RetConstant{Val: 0},    // drop
}
