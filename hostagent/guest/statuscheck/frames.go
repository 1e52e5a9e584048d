package statuscheck

import (
	"bytes"
	"encoding/binary"
	"net"
	"net/netip"
	"slices"

	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"
)

// Byte offsets in an Ethernet frame that carries ARP (RFC 826) or its IPv6 counterpart, neighbour discovery (RFC 4861).
const (
	atSourceMAC = 6
	atEtherType = 12

	atARPOperation = 20
	atARPSender    = 28

	atNextHeader = 20
	atIPv6Source = 22
	atICMPv6Type = 54
	atNDTarget   = 62

	// headersLength covers all of these fields. The socket filter truncates frames to this length.
	headersLength = atNDTarget + net.IPv6len
)

const (
	arpRequest = 1
	arpReply   = 2

	neighbourSolicitation  = 135
	neighbourAdvertisement = 136
)

// probeSource has the source addresses that the host uses in its requests to a guest.
type probeSource struct {
	mac        net.HardwareAddr
	ipv4, ipv6 netip.Addr
}

// request returns an ARP request or a neighbour solicitation for target, addressed to the guest's MAC address.
func (a probeSource) request(guest net.HardwareAddr, target netip.Addr) []byte {
	if target.Is4() {
		// The EtherType, then Ethernet and IPv4 with the lengths of their addresses.
		header := []byte{0x08, 0x06, 0, 1, 0x08, 0, 6, 4, 0, arpRequest}
		return slices.Concat[[]byte](guest, a.mac, header, a.mac, a.ipv4.AsSlice(), make([]byte, len(guest)), target.AsSlice())
	}

	// The option at the end carries the source's MAC address, so that the guest can answer without looking that address
	// up.
	message := slices.Concat[[]byte]([]byte{neighbourSolicitation, 7: 0}, target.AsSlice(), []byte{1, 1}, a.mac)
	addresses := slices.Concat(a.ipv6.AsSlice(), target.AsSlice())
	pseudoHeader := slices.Concat(addresses, []byte{3: byte(len(message)), 7: unix.IPPROTO_ICMPV6})
	binary.BigEndian.PutUint16(message[2:], checksum(slices.Concat(pseudoHeader, message)))

	// A guest ignores neighbour discovery with a hop limit below 255, because it may have crossed a router.
	header := []byte{0x86, 0xdd, 0x60, 0, 0, 0, 0, byte(len(message)), unix.IPPROTO_ICMPV6, 255}
	return slices.Concat[[]byte](guest, a.mac, header, addresses, message)
}

// checksum returns the internet checksum (RFC 1071) of an even number of bytes.
func checksum(data []byte) uint16 {
	var sum uint32
	for word := range slices.Chunk(data, 2) {
		sum += uint32(binary.BigEndian.Uint16(word))
	}
	for sum > 0xffff {
		sum = sum>>16 + sum&0xffff
	}
	return ^uint16(sum)
}

// claim is an ARP or neighbour discovery frame in which a guest says that it has an IP address.
type claim struct {
	address  netip.Addr
	from, to net.HardwareAddr // the frame's source and destination; slices of the frame's buffer
}

// parseClaim reads a frame that has passed the filter. A guest that is still checking whether an address is free sends
// from the unspecified address, and claims nothing.
func parseClaim(frame []byte) (c claim, ok bool) {
	var address []byte
	switch {
	case len(frame) < atARPSender+net.IPv4len:
		return c, false
	case binary.BigEndian.Uint16(frame[atEtherType:]) == unix.ETH_P_ARP:
		address = frame[atARPSender:][:net.IPv4len]
	case len(frame) < headersLength:
		return c, false
	case frame[atICMPv6Type] == neighbourAdvertisement:
		address = frame[atNDTarget:][:net.IPv6len]
	default:
		address = frame[atIPv6Source:][:net.IPv6len]
	}

	c.address, _ = netip.AddrFromSlice(address)
	c.to, c.from = frame[:atSourceMAC], frame[atSourceMAC:atEtherType]
	return c, !c.address.IsUnspecified()
}

// answers reports whether the claim is addressed to the probe's source, and so is a reply to a probe.
func (c claim) answers(a probeSource) bool { return bytes.Equal(c.to, a.mac) }

// filter returns a BPF program, which the kernel runs on every frame that the guest sends. It passes only ARP replies
// and neighbour advertisements, and optionally their requests, so other traffic is never copied to this process.
func filter(withRequests bool) ([]bpf.RawInstruction, error) {
	var firstOperation, firstType uint32 = arpReply, neighbourAdvertisement
	if withRequests {
		firstOperation, firstType = arpRequest, neighbourSolicitation
	}

	return bpf.Assemble([]bpf.Instruction{
		bpf.LoadAbsolute{Off: atEtherType, Size: 2},
		bpf.JumpIf{Cond: bpf.JumpEqual, Val: unix.ETH_P_ARP, SkipFalse: 2},
		bpf.LoadAbsolute{Off: atARPOperation, Size: 2},
		bpf.JumpIf{Cond: bpf.JumpGreaterOrEqual, Val: firstOperation, SkipTrue: 6, SkipFalse: 7},

		bpf.JumpIf{Cond: bpf.JumpEqual, Val: unix.ETH_P_IPV6, SkipFalse: 6},
		bpf.LoadAbsolute{Off: atNextHeader, Size: 1},
		bpf.JumpIf{Cond: bpf.JumpEqual, Val: unix.IPPROTO_ICMPV6, SkipFalse: 4},
		bpf.LoadAbsolute{Off: atICMPv6Type, Size: 1},
		bpf.JumpIf{Cond: bpf.JumpGreaterOrEqual, Val: firstType, SkipFalse: 2},
		bpf.JumpIf{Cond: bpf.JumpGreaterThan, Val: neighbourAdvertisement, SkipTrue: 1},

		bpf.RetConstant{Val: headersLength},
		bpf.RetConstant{Val: 0},
	})
}
