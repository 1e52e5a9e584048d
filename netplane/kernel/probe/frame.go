package probe

import (
	"cmp"
	"encoding/binary"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/plan"
)

// frame returns the probe (the test packet) as an Ethernet frame with the given destination and source MACs.
func (p Packet) frame(to, from net.HardwareAddr) []byte {
	addresses, payload := slices.Concat(p.Source.AsSlice(), p.Destination.AsSlice()), p.transportPacket()

	// The transport checksum also covers a pseudo-header: the addresses, protocol and length. This is IPv4's layout.
	// IPv6's pads the last two with more zeros, which do not change the sum.
	pseudo := binary.BigEndian.AppendUint16(slices.Concat(addresses, []byte{0, byte(p.Protocol)}), uint16(len(payload)))
	sum := checksum(append(pseudo, payload...))
	switch p.Protocol {
	case plan.ProtocolTCP:
		binary.BigEndian.PutUint16(payload[16:], sum)
	case plan.ProtocolUDP:
		binary.BigEndian.PutUint16(payload[6:], cmp.Or(sum, 0xffff)) // in UDP, 0 means "no checksum"
	case plan.ProtocolICMP:
		binary.BigEndian.PutUint16(payload[2:], checksum(payload))
	case plan.ProtocolICMPv6:
		binary.BigEndian.PutUint16(payload[2:], sum)
	}

	const hops = 64
	if p.Source.Is6() {
		ip := binary.BigEndian.AppendUint16([]byte{0x60, 0, 0, 0}, uint16(len(payload)))
		return slices.Concat(to, from, binary.BigEndian.AppendUint16(nil, unix.ETH_P_IPV6), ip, []byte{byte(p.Protocol), hops}, addresses, payload)
	}

	ip := binary.BigEndian.AppendUint16([]byte{0x45, 0}, uint16(20+len(payload)))
	ip = binary.BigEndian.AppendUint16(ip, uint16(rand.Uint32()))
	// The "don't fragment" flag, the TTL, the protocol, and room for the checksum.
	ip = append(ip, 0x40, 0, hops, byte(p.Protocol), 0, 0)
	ip = append(ip, addresses...)
	binary.BigEndian.PutUint16(ip[10:], checksum(ip))
	return slices.Concat(to, from, binary.BigEndian.AppendUint16(nil, unix.ETH_P_IP), ip, payload)
}

// echoRequestTypes maps the protocol numbers of ICMP and ICMPv6 to the message type of an echo request (ping).
var echoRequestTypes = map[int]byte{plan.ProtocolICMP: 8, plan.ProtocolICMPv6: 128}

// isEcho reports whether a probe with this protocol is an echo request, which is so for ICMP and ICMPv6.
func isEcho(protocol int) bool { return echoRequestTypes[protocol] != 0 }

// protocolTo returns the protocol to use for a destination. For an echo request, that is ICMP or ICMPv6, depending on
// the destination's IP version.
func protocolTo(destination netip.Addr, protocol int) int {
	if isEcho(protocol) {
		return plan.FamilyOf(destination).ICMP()
	}
	return protocol
}

// transportPacket returns the IP payload, without its checksum: a TCP SYN, an empty UDP datagram, or an ICMP echo
// request.
func (p Packet) transportPacket() []byte {
	var s []byte
	switch p.Protocol {
	case plan.ProtocolICMP, plan.ProtocolICMPv6:
		s = binary.BigEndian.AppendUint16([]byte{echoRequestTypes[p.Protocol], 0, 0, 0}, uint16(p.SourcePort))
		return binary.BigEndian.AppendUint16(s, 1)
	case plan.ProtocolUDP:
		s = binary.BigEndian.AppendUint16(s, uint16(p.SourcePort))
		s = binary.BigEndian.AppendUint16(s, uint16(p.Port))
		return append(s, 0, 8, 0, 0)
	}

	s = binary.BigEndian.AppendUint16(s, uint16(p.SourcePort))
	s = binary.BigEndian.AppendUint16(s, uint16(p.Port))
	s = binary.BigEndian.AppendUint32(s, rand.Uint32())
	s = append(s, 0, 0, 0, 0)
	s = append(s, 5<<4, 2) // a header of five 32-bit words, and the SYN flag
	return append(s, 0xff, 0xff, 0, 0, 0, 0)
}

// checksum returns the Internet checksum of b (RFC 1071).
func checksum(b []byte) uint16 {
	var sum uint32
	for i := 0; i < len(b); i += 2 {
		sum += uint32(b[i]) << 8
		if i+1 < len(b) {
			sum += uint32(b[i+1])
		}
	}
	for sum > 0xffff {
		sum = sum>>16 + sum&0xffff
	}
	return ^uint16(sum)
}
