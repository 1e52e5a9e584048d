package kernel

import (
	"encoding/binary"
	"fmt"
	"net"
	"net/netip"
	"slices"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/plan"
)

// This file writes a plan.Guard6, the IPv6 firewall rules that ip6tables cannot express, as three tables of nftables,
// Linux's packet filter. One table drops forged addresses, one answers neighbour solicitations (IPv6's equivalent of
// ARP requests), and one tags packets with a number, the mark, that identifies their next hop. See
// netplane/plan/DESIGN.md.
//
// An nftables rule is a list of expressions for a small virtual machine in the kernel. They load parts of a packet into
// numbered registers, compare them, and end with a verdict such as accept or drop.

// Offsets in an IPv6 packet without extension headers.
const (
	atPayloadLength, atNextHeader, atHopLimit = 4, 6, 7
	atSource6, atDestination6, atPayload6     = 8, 24, 40
)

// Offsets in a neighbour solicitation or advertisement (RFC 4861).
const atChecksum, atFlags, atTarget, atOption = 2, 4, 8, 24

// ICMPv6 types.
const routerSolicitation, neighbourSolicitation, neighbourAdvertisement = 133, 135, 136

// The names of the lookup sets in the table that checks addresses. A device here is a guest's connection to a bridge.
const (
	setAddresses = "addresses" // pairs of a device and an address that its guest owns
	setPrefixes  = "prefixes"  // pairs of a device and the first address of a range that is delegated to its guest
	setUnchecked = "unchecked" // devices whose guests may use any address, such as routers
)

// applyGuard6 writes the tables that check addresses and mark next hops. If g is nil, it removes both.
func (k *Kernel) applyGuard6(namespace string, g *plan.Guard6) error {
	return k.applyNFTables(namespace, addressCheckTable(g), hopTable(g))
}

// applyResponder writes a chain for each of g.Bridges that answers neighbour solicitations. The bridges must exist. If
// g is nil, it removes the chains.
func (k *Kernel) applyResponder(namespace string, g *plan.Guard6) error {
	t := nftTable{family: nftables.TableFamilyNetdev}
	if g != nil {
		for _, name := range g.Bridges {
			bridge, err := netlink.LinkByName(name)
			if err != nil {
				return fmt.Errorf("bridge %s: %w", name, err)
			}
			t.chains = append(t.chains, responderChain(name, bridge.Attrs().Index, g.RouterMAC))
		}
	}
	return k.applyNFTables(namespace, t)
}

// addressCheckTable returns the table that drops IPv6 frames with forged addresses. It sees each frame on the bridge
// before the kernel's br_netfilter module passes it to connection tracking (conntrack) and ip6tables. So it checks
// every fragment, and conntrack never records a forged source. A frame that no rule accepts is dropped, so extension
// headers cannot be used to evade a rule.
func addressCheckTable(g *plan.Guard6) nftTable {
	t := nftTable{family: nftables.TableFamilyBridge}
	if g == nil {
		return t
	}

	addresses, prefixes, unchecked := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for _, o := range g.PortAddresses {
		key := deviceKey(o.Port) + string(o.Prefix.Addr().AsSlice())
		if o.Prefix.IsSingleIP() {
			addresses[key] = true
		} else {
			prefixes[key] = true
		}
	}
	for _, port := range g.UncheckedPorts {
		unchecked[deviceKey(port)] = true
	}

	pair := nftables.MustConcatSetType(nftables.TypeIFName, nftables.TypeIP6Addr)
	t.sets = []nftSet{{setAddresses, pair, addresses}, {setPrefixes, pair, prefixes}, {setUnchecked, nftables.TypeIFName, unchecked}}

	const priority = -200 // lower runs first: after ebtables' nat table, before br_netfilter
	accept, drop := verdict(expr.VerdictAccept, ""), verdict(expr.VerdictDrop, "")
	linkLocal := addressIn(atSource6, netip.MustParsePrefix("fe80::/10"))
	notToRouter := []expr.Any{load(1, expr.PayloadBaseLLHeader, 0, 6), &expr.Cmp{Op: expr.CmpOpNeq, Register: 1, Data: g.RouterMAC}}
	t.chains = []nftChain{
		{name: "prerouting", hook: nftables.ChainHookPrerouting, priority: priority, rules: []nftRule{
			rule("IPv6 from "+g.TapPrefix+"*", isIPv6(), deviceHasPrefix(expr.MetaKeyIIFNAME, g.TapPrefix), verdict(expr.VerdictGoto, "source")),
		}},
		{name: "discovery", rules: []nftRule{
			rule("neighbour solicitation", isICMPv6(neighbourSolicitation), accept),
			rule("router solicitation", isICMPv6(routerSolicitation), accept),
			rule("DHCPv6 request", linkLocal, matchHeader(atDestination6, plan.DHCPServers6.AsSlice()...),
				matchHeader(atNextHeader, unix.IPPROTO_UDP), matchHeader(atPayload6+2, be16(547)...), accept),
			rule("other", drop),
		}},
		{name: "source", rules: []nftRule{
			// A frame that is not for the router's MAC may only be one that the discovery chain accepts. Drop the rest
			// here, because br_netfilter would create a conntrack entry before any ip6tables rule saw the frame.
			rule("not to "+g.RouterMAC.String(), notToRouter, verdict(expr.VerdictGoto, "discovery")),
			rule("own address", deviceOwnsAddress(expr.MetaKeyIIFNAME, atSource6, setAddresses), accept),
			rule("own prefix", deviceOwnsAddress(expr.MetaKeyIIFNAME, atSource6, setPrefixes), accept),
			rule("link-local", linkLocal, verdict(expr.VerdictGoto, "discovery")),
			rule("services identify callers by address", addressIn(atDestination6, plan.Services6), drop),
			rule("no source check", deviceIn(expr.MetaKeyIIFNAME, setUnchecked), accept),
			rule("forged", drop),
		}},
		{name: "forward", hook: nftables.ChainHookForward, priority: priority, rules: []nftRule{
			rule("IPv6 from tunnels", isIPv6(), deviceHasPrefix(expr.MetaKeyIIFNAME, "vx-"), verdict(expr.VerdictGoto, "destination")),
			rule("other IPv6 must be routed", isIPv6(), drop),
		}},
		{name: "destination", rules: []nftRule{
			rule("own address", deviceOwnsAddress(expr.MetaKeyOIFNAME, atDestination6, setAddresses), accept),
			rule("own prefix", deviceOwnsAddress(expr.MetaKeyOIFNAME, atDestination6, setPrefixes), accept),
			rule("no destination check", deviceIn(expr.MetaKeyOIFNAME, setUnchecked), accept),
			rule("misdirected", drop),
		}},
	}
	return t
}

// afterSecurityTable is the priority of the chain that clears the next hop's mark. It must run after ip6tables'
// security table, the last one that reads the mark, whose priority is 150 with iptables-nft.
const afterSecurityTable = 160

// hopTable returns the table that marks each packet with its next hop, so that ip6tables' FORWARD rules know which
// guest's interface will receive it. The mark is cleared afterwards: it would stay on the packet through the tunnel to
// another host, and could match this host's own routing rules.
func hopTable(g *plan.Guard6) nftTable {
	t := nftTable{family: nftables.TableFamilyIPv6}
	if g == nil || len(g.Hops) == 0 {
		return t
	}

	setMark := func(mark int) []expr.Any {
		return []expr.Any{
			&expr.Immediate{Register: 1, Data: binary.NativeEndian.AppendUint32(nil, uint32(mark))},
			&expr.Meta{Key: expr.MetaKeyMARK, SourceRegister: true, Register: 1},
		}
	}

	mark := nftChain{name: "set-mark", hook: nftables.ChainHookForward, priority: -150}
	for _, h := range g.Hops {
		via := []expr.Any{&expr.Rt{Register: 1, Key: expr.RtNexthop6}, equals(h.Via.AsSlice())}
		mark.rules = append(mark.rules, rule(fmt.Sprintf("%s is %#x", h.Via, h.Mark), via, setMark(h.Mark)))
	}
	t.chains = []nftChain{mark, {name: "clear-mark", hook: nftables.ChainHookForward, priority: afterSecurityTable, rules: []nftRule{rule("clear", setMark(0))}}}
	return t
}

// responderChain returns a chain that answers neighbour solicitations on a bridge. It rewrites each well-formed
// solicitation into an advertisement of the router's MAC, and sends that back to the sender. It keeps no state.
// Duplicate address detection, whose source address is ::, gets no answer.
func responderChain(bridge string, index int, router net.HardwareAddr) nftChain {
	solicitation := slices.Concat(isIPv6(), isICMPv6(neighbourSolicitation))
	valid := slices.Concat(solicitation, matchHeader(atHopLimit, 255), matchHeader(atPayload6+1, 0), []expr.Any{
		load(1, expr.PayloadBaseNetworkHeader, atSource6, 16),
		&expr.Cmp{Op: expr.CmpOpNeq, Register: 1, Data: make([]byte, 16)},
	})

	const sourceOption, targetOption = 1, 2 // option types for the sender's and the target's MAC; each option is 8 bytes long
	hasOption := slices.Concat(matchHeader(atPayloadLength, be16(atOption+8)...), matchHeader(atPayload6+atOption, sourceOption, 1))
	setOption := setICMPv6(atOption, slices.Concat([]byte{targetOption, 1}, router)...)
	answer := answerSolicitation(index, router)

	// A chain is rewritten when the comments of its rules change. A recreated bridge has a new index, so the index is
	// part of the comment.
	comment := fmt.Sprintf("answer with %s on device %d", router, index)
	return nftChain{name: bridge, hook: nftables.ChainHookIngress, device: bridge, rules: []nftRule{
		rule(comment, valid, hasOption, setOption, answer),
		rule(comment+", without an option", valid, matchHeader(atPayloadLength, be16(atOption)...), answer),
		rule("other solicitations", solicitation, verdict(expr.VerdictDrop, "")),
	}}
}

// answerSolicitation returns the expressions that rewrite a solicitation into an advertisement, send a copy out of the
// device, and drop the original.
func answerSolicitation(device int, router net.HardwareAddr) []expr.Any {
	const source, destination, target = 2, 3, 4 // registers
	const network, transport, link = expr.PayloadBaseNetworkHeader, expr.PayloadBaseTransportHeader, expr.PayloadBaseLLHeader
	const routerSolicitedOverride = 0xe0
	return slices.Concat(
		setICMPv6(0, neighbourAdvertisement, 0),
		setICMPv6(atFlags, routerSolicitedOverride, 0, 0, 0),
		[]expr.Any{
			load(source, network, atSource6, 16),
			load(destination, network, atDestination6, 16),
			load(target, transport, atTarget, 16),
			// The ICMPv6 checksum covers both IP addresses. The answer's addresses are the target and the old source,
			// so in the sum the target replaces the old destination. The nftables library cannot request a checksum
			// update for a change of the IP header. Instead, put the destination into the target field without an
			// update, and write the target back with an update, which changes the checksum by the same amount.
			store(destination, transport, atTarget, 16),
			storeICMPv6(target, atTarget, 16),
			store(target, network, atSource6, 16),
			store(source, network, atDestination6, 16),

			// Send the frame to the MAC that it came from, with the router's MAC as its source.
			load(1, link, 6, 6),
			store(1, link, 0, 6),
			&expr.Immediate{Register: 1, Data: router},
			store(1, link, 6, 6),

			&expr.Immediate{Register: 1, Data: binary.NativeEndian.AppendUint32(nil, uint32(device))},
			&expr.Dup{RegDev: 1, IsRegDevSet: true},
		},
		verdict(expr.VerdictDrop, ""))
}

// rule joins lists of expressions into one rule.
func rule(comment string, parts ...[]expr.Any) nftRule {
	return nftRule{comment, slices.Concat(parts...)}
}

// verdict returns the expression that ends a rule, such as accept or drop. chain is the target of a goto, or empty.
func verdict(kind expr.VerdictKind, chain string) []expr.Any {
	return []expr.Any{&expr.Verdict{Kind: kind, Chain: chain}}
}

// equals matches if register 1 holds value.
func equals(value []byte) expr.Any { return &expr.Cmp{Op: expr.CmpOpEq, Register: 1, Data: value} }

// load copies bytes of the packet into a register.
func load(register uint32, base expr.PayloadBase, offset, size uint32) expr.Any {
	return &expr.Payload{DestRegister: register, Base: base, Offset: offset, Len: size}
}

// store copies a register into the packet, without updating any checksum.
func store(register uint32, base expr.PayloadBase, offset, size uint32) *expr.Payload {
	return &expr.Payload{OperationType: expr.PayloadWrite, SourceRegister: register, Base: base, Offset: offset, Len: size}
}

// storeICMPv6 writes a register into the ICMPv6 message, and adjusts its checksum.
func storeICMPv6(register, offset, size uint32) expr.Any {
	e := store(register, expr.PayloadBaseTransportHeader, offset, size)
	e.CsumType, e.CsumOffset = expr.CsumTypeInet, atChecksum
	return e
}

// setICMPv6 writes constant bytes at an offset in the ICMPv6 message, and adjusts its checksum.
func setICMPv6(offset uint32, value ...byte) []expr.Any {
	return []expr.Any{&expr.Immediate{Register: 1, Data: value}, storeICMPv6(1, offset, uint32(len(value)))}
}

// matchHeader matches the bytes at an offset from the start of the IPv6 header.
func matchHeader(offset uint32, value ...byte) []expr.Any {
	return []expr.Any{load(1, expr.PayloadBaseNetworkHeader, offset, uint32(len(value))), equals(value)}
}

// isIPv6 matches IPv6 frames.
func isIPv6() []expr.Any {
	return []expr.Any{&expr.Meta{Key: expr.MetaKeyPROTOCOL, Register: 1}, equals(be16(unix.ETH_P_IPV6))}
}

// isICMPv6 matches ICMPv6 messages of one type, but only if they directly follow the IPv6 header.
func isICMPv6(kind byte) []expr.Any {
	return slices.Concat(matchHeader(atNextHeader, unix.IPPROTO_ICMPV6), matchHeader(atPayload6, kind))
}

// maskPrefix keeps only the first bits of the IPv6 address in a register.
func maskPrefix(register uint32, bits int) expr.Any {
	return &expr.Bitwise{SourceRegister: register, DestRegister: register, Len: 16, Mask: net.CIDRMask(bits, 128), Xor: make([]byte, 16)}
}

// addressIn matches if the IPv6 address at a header offset is in p.
func addressIn(offset uint32, p netip.Prefix) []expr.Any {
	return []expr.Any{load(1, expr.PayloadBaseNetworkHeader, offset, 16), maskPrefix(1, p.Bits()), equals(p.Addr().AsSlice())}
}

// deviceHasPrefix matches if the name of the incoming or outgoing device begins with prefix.
func deviceHasPrefix(device expr.MetaKey, prefix string) []expr.Any {
	return []expr.Any{&expr.Meta{Key: device, Register: 1}, equals([]byte(prefix))}
}

// deviceIn matches if the name of the incoming or outgoing device is in a set.
func deviceIn(device expr.MetaKey, set string) []expr.Any {
	return []expr.Any{&expr.Meta{Key: device, Register: 1}, &expr.Lookup{SourceRegister: 1, SetName: set}}
}

// deviceOwnsAddress matches if the incoming or outgoing device and the address at a header offset are a pair in set,
// which is setAddresses or setPrefixes.
func deviceOwnsAddress(device expr.MetaKey, offset uint32, set string) []expr.Any {
	out := []expr.Any{&expr.Meta{Key: device, Register: 1}, load(2, expr.PayloadBaseNetworkHeader, offset, 16)}
	if set == setPrefixes {
		out = append(out, maskPrefix(2, plan.DelegatedBits))
	}
	return append(out, &expr.Lookup{SourceRegister: 1, SetName: set})
}

// deviceKey pads a device's name with zero bytes, as nftables stores it.
func deviceKey(name string) string {
	var key [unix.IFNAMSIZ]byte
	copy(key[:], name)
	return string(key[:])
}

// be16 encodes a number in big-endian byte order.
func be16(v uint16) []byte { return binary.BigEndian.AppendUint16(nil, v) }
