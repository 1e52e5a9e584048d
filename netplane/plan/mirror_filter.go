package plan

import (
	"encoding/binary"
	"net/netip"
	"slices"

	"golang.org/x/net/bpf"
)

// Names that begin with "at" are the byte offsets of header fields in an Ethernet frame. A final 4 or 6 is the IP
// version.
const (
	atType                                  = 12                 // the EtherType, which identifies the frame's protocol
	atIP                                    = 14                 // the start of the IP header
	atTOS4, atFragment4                     = atIP + 1, atIP + 6 // the type of service; the flags and fragment offset
	atProtocol4, atProtocol6                = atIP + 9, atIP + 6
	atSource4, atDestination4               = atIP + 12, atIP + 16
	atSource6, atDestination6               = atIP + 8, atIP + 24
	atPorts6                                = atIP + 40      // the start of the TCP, UDP or ICMPv6 header
	typeIPv4, typeIPv6                      = 0x0800, 0x86dd // values of the EtherType
	fragmentOffsetMask                      = 0x1fff         // selects the fragment offset at atFragment4
	sourcePortOffset, destinationPortOffset = 0, 2           // offsets in the TCP or UDP header
)

// The return values of a BPF filter, which are the number of the packet's bytes to keep.
const skipPacket, selectPacket = 0, 0xffffffff

// A comparison loads a value from the frame and compares it with val. A clause is a list of comparisons that must all
// pass.
type comparison struct {
	load []bpf.Instruction // if empty, the previously loaded value is compared again
	cond bpf.JumpTest      // the operator, such as "equal"
	val  uint32
}

// Filter returns the program that selects the frames for the session m.Copies[index]. It is in classic BPF, the
// kernel's bytecode for packet filters. The program is for the frames that the guest sends if egress is set, and for
// those that it receives otherwise. A frame is mirrored only by the first session that accepts it.
func (m Mirror) Filter(index int, egress bool) (program []bpf.Instruction) {
	for _, clause := range slices.Concat(neverMirrored(egress), m.mirroredPacketClauses(egress)) {
		program = append(program, compileClause(clause, bpf.RetConstant{Val: skipPacket})...)
	}

	for i, c := range m.Copies[:index+1] {
		accept := bpf.RetConstant{Val: skipPacket}
		if i == index {
			accept.Val = selectPacket
		}
		program = append(program, m.compileSession(c, egress, accept)...)
	}
	return append(program, bpf.RetConstant{Val: skipPacket})
}

// compileSession compiles one session's rules for one direction. The code executes the instruction accept if the
// session accepts the frame. Otherwise the program continues after this code.
func (m Mirror) compileSession(c MirrorCopy, egress bool, accept bpf.Instruction) (code []bpf.Instruction) {
	var rejections []int
	reject := func(clause []comparison) {
		code = append(code, compileClause(clause, bpf.Jump{})...)
		rejections = append(rejections, len(code)-1)
	}

	for _, resolver := range []netip.Addr{m.Resolver, DNSAddress, netip.MustParseAddr("fd00:ec2::253")} {
		if !c.DNS && resolver.IsValid() {
			reject(addressIn(netip.PrefixFrom(resolver, resolver.BitLen()), egress))
		}
	}

	for _, r := range c.Rules {
		switch {
		case r.Egress != egress:
		case r.Accept:
			code = append(code, compileClause(r.clause(), accept)...)
		default:
			reject(r.clause())
		}
	}

	// The length of the code is known now, so point each rejection's jump at its end.
	for _, at := range rejections {
		code[at] = bpf.Jump{Skip: uint32(len(code) - at - 1)}
	}
	return code
}

// neverMirrored returns clauses that match metadata, time, DHCP and neighbour discovery packets. ARP needs no clause,
// because rules match only IP.
func neverMirrored(egress bool) (clauses [][]comparison) {
	for _, p := range []string{"169.254.169.254/32", "169.254.169.123/32", "fd00:ec2::254/128", "fd00:ec2::123/128"} {
		clauses = append(clauses, addressIn(netip.MustParsePrefix(p), egress))
	}
	for _, p := range []string{"fe80::/10", "ff02::/16"} {
		clauses = append(clauses, addressIn(netip.MustParsePrefix(p), true), addressIn(netip.MustParsePrefix(p), false))
	}

	udp := []comparison{fieldEquals(atType, 2, typeIPv4), fieldEquals(atProtocol4, 1, ProtocolUDP)}
	icmpType := []bpf.Instruction{bpf.LoadAbsolute{Off: atPorts6, Size: 1}}
	dhcp := &[2]uint16{67, 68}
	const solicitation, advertisement = 135, 136
	return append(clauses,
		slices.Concat(udp, portsIn(false, sourcePortOffset, dhcp), portsIn(false, destinationPortOffset, dhcp)),
		[]comparison{
			fieldEquals(atType, 2, typeIPv6), fieldEquals(atProtocol6, 1, ProtocolICMPv6),
			{icmpType, bpf.JumpGreaterOrEqual, solicitation}, {icmpType, bpf.JumpLessOrEqual, advertisement},
		})
}

// mirroredPacketClauses returns clauses that match packets which are already copies, so that they are not mirrored
// again. An outbound packet matches only if it goes to the target of one of the interface's sessions. A guest could
// otherwise hide traffic by making it look like a copy. Inbound copies can have any source, because they may come
// through a load balancer.
func (m Mirror) mirroredPacketClauses(egress bool) (clauses [][]comparison) {
	marked := []comparison{fieldEquals(atType, 2, typeIPv4), fieldEquals(atProtocol4, 1, ProtocolUDP), maskedFieldEquals(atTOS4, 1, 0xfc, MirrorTOS)}
	laterFragment := maskedFieldEquals(atFragment4, 2, fragmentOffsetMask, 0)
	laterFragment.cond = bpf.JumpNotEqual
	both := func(address []comparison) [][]comparison {
		return [][]comparison{
			slices.Concat(marked, address, portsIn(false, destinationPortOffset, &[2]uint16{MirrorPort, MirrorPort})),
			slices.Concat(marked, address, []comparison{laterFragment}),
		}
	}

	if !egress {
		return both(nil)
	}
	for _, c := range m.Copies {
		if c.Target.IsValid() {
			clauses = append(clauses, both(addressIn(netip.PrefixFrom(c.Target, 32), true))...)
		}
	}
	return clauses
}

// clause returns the comparisons that match the rule's addresses, protocol and ports.
func (r MirrorRule) clause() []comparison {
	is6 := r.Source.Addr().Is6()
	clause := append(addressIn(r.Source, false), addressIn(r.Destination, true)...)
	if r.Protocol != 0 && is6 {
		clause = append(clause, fieldEquals(atProtocol6, 1, uint32(r.Protocol)))
	} else if r.Protocol != 0 {
		clause = append(clause, fieldEquals(atProtocol4, 1, uint32(r.Protocol)))
	}
	return slices.Concat(clause, portsIn(is6, sourcePortOffset, r.SourcePorts), portsIn(is6, destinationPortOffset, r.DestinationPorts))
}

// addressIn returns a clause that matches if an address of the packet is in p. It tests the destination address if
// destination is true, and the source address if it is false.
func addressIn(p netip.Prefix, destination bool) []comparison {
	kind, at := uint32(typeIPv4), [2]uint32{atSource4, atDestination4}
	if p.Addr().Is6() {
		kind, at = typeIPv6, [2]uint32{atSource6, atDestination6}
	}

	clause, offset, address := []comparison{fieldEquals(atType, 2, kind)}, at[0], p.Masked().Addr().AsSlice()
	if destination {
		offset = at[1]
	}

	for word := 0; word*32 < p.Bits(); word++ {
		mask := ^uint32(0) << max(0, (word+1)*32-p.Bits())
		clause = append(clause, maskedFieldEquals(offset+uint32(4*word), 4, mask, binary.BigEndian.Uint32(address[4*word:])))
	}
	return clause
}

// portsIn returns a clause that matches the ports from within[0] to within[1], or all ports if within is nil. port is
// sourcePortOffset or destinationPortOffset. Only the first fragment of a packet has ports, so later fragments do not
// match.
func portsIn(is6 bool, port uint32, within *[2]uint16) (clause []comparison) {
	if within == nil {
		return nil
	}

	load := []bpf.Instruction{bpf.LoadAbsolute{Off: atPorts6 + port, Size: 2}}
	if !is6 {
		clause = []comparison{maskedFieldEquals(atFragment4, 2, fragmentOffsetMask, 0)}
		// The IPv4 header has a variable length, which LoadMemShift reads.
		load = []bpf.Instruction{bpf.LoadMemShift{Off: atIP}, bpf.LoadIndirect{Off: atIP + port, Size: 2}}
	}
	return append(clause, comparison{load, bpf.JumpGreaterOrEqual, uint32(within[0])}, comparison{nil, bpf.JumpLessOrEqual, uint32(within[1])})
}

// fieldEquals tests whether the size bytes at offset in the frame equal value.
func fieldEquals(offset uint32, size int, value uint32) comparison {
	return comparison{[]bpf.Instruction{bpf.LoadAbsolute{Off: offset, Size: size}}, bpf.JumpEqual, value}
}

// maskedFieldEquals is like fieldEquals, but looks only at the bits in mask.
func maskedFieldEquals(offset uint32, size int, mask, value uint32) comparison {
	c := fieldEquals(offset, size, value)
	c.load = append(c.load, bpf.ALUOpConstant{Op: bpf.ALUOpAnd, Val: mask})
	return c
}

// compileClause returns code that runs one instruction, the argument then, only if all comparisons in clause pass.
func compileClause(clause []comparison, then bpf.Instruction) (code []bpf.Instruction) {
	left := 1
	for _, c := range clause {
		left += len(c.load) + 1
	}

	for _, c := range clause {
		left -= len(c.load) + 1
		code = append(append(code, c.load...), bpf.JumpIf{Cond: c.cond, Val: c.val, SkipFalse: uint8(left)})
	}
	return append(code, then)
}
