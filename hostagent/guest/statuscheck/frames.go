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
// Both protocols ask which MAC address has an IP address.
const (
	atSourceMAC = 6
	atEtherType = 12 // the protocol of the frame's payload

	atARPOperation = 20 // request or reply
	atARPSender    = 28 // the sender's IPv4 address

	atNextHeader = 20 // the protocol inside an IPv6 packet
	atIPv6Source = 22
	atICMPv6Type = 54 // the kind of ICMPv6 message
	atNDTarget   = 62 // the IPv6 address that a neighbour discovery message is about

	// headersLength covers all of these fields. The socket filter truncates frames to this length.
	headersLength = atNDTarget + net.IPv6len
)

// The values of ARP's operation field, and the ICMPv6 message types of neighbour discovery.
const (
	arpRequest = 1
	arpReply   = 2

	neighbourSolicitation  = 135 // IPv6's counterpart of an ARP request
	neighbourAdvertisement = 136 // IPv6's counterpart of an ARP reply
)

// probeSource has the source addresses of the host's probes: the requests that check whether a guest is alive.
type probeSource struct {
	mac        net.HardwareAddr
	ipv4, ipv6 netip.Addr
}

// request returns an ARP request or a neighbour solicitation for target, addressed to the guest's MAC address.
func (a probeSource) request(guest net.HardwareAddr, target netip.Addr) []byte {
	if target.Is4() {
		// The EtherType of ARP, then ARP's header: Ethernet, IPv4, the lengths of their addresses, and the operation.
		header := []byte{0x08, 0x06, 0, 1, 0x08, 0, 6, 4, 0, arpRequest}
		return slices.Concat[[]byte](guest, a.mac, header, a.mac, a.ipv4.AsSlice(), make([]byte, len(guest)), target.AsSlice())
	}

	// The message ends with an option that carries the host's MAC address, so that the guest can answer without looking
	// that address up.
	message := slices.Concat[[]byte]([]byte{neighbourSolicitation, 7: 0}, target.AsSlice(), []byte{1, 1}, a.mac)
	addresses := slices.Concat(a.ipv6.AsSlice(), target.AsSlice())
	pseudoHeader := slices.Concat(addresses, []byte{3: byte(len(message)), 7: unix.IPPROTO_ICMPV6})
	binary.BigEndian.PutUint16(message[2:], checksum(slices.Concat(pseudoHeader, message)))

	// The hop limit is 255. A guest ignores neighbour discovery with a lower limit, because such a packet may have
	// crossed a router.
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

// parseClaim returns the address that an ARP or neighbour discovery frame claims. It returns false for a frame that is
// too short, or that claims the all-zero address, as a guest does while it checks whether an address is free.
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

// socketFilter returns a BPF program, which the kernel runs on every frame that the guest sends, so that other traffic
// is never copied to this process. It passes ARP replies and neighbour advertisements. With withRequests, it also
// passes ARP requests and neighbour solicitations.
func socketFilter(withRequests bool) ([]bpf.RawInstruction, error) {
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
