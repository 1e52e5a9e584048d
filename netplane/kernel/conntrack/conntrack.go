// Package conntrack reads and changes the kernel's connection tracking table. The kernel records each connection there,
// so that the firewall can admit replies and NAT can translate them. Mica uses the table to close connections that no
// rule allows, to transfer a migrating guest's connections, and to count traffic for flow logs.
//
// Every function works in the calling thread's network namespace, unless it takes a namespace's name.
package conntrack

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"
	"slices"

	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/plan"
)

// Constants from linux/netfilter/nfnetlink_conntrack.h and nf_conntrack_common.h that the netlink library lacks. Each
// cta constant is the type number of an attribute (a field) in a netlink message about a connection.
const (
	ctaProtoICMPID, ctaProtoICMPType, ctaProtoICMPCode       = 4, 5, 6
	ctaProtoICMPv6ID, ctaProtoICMPv6Type, ctaProtoICMPv6Code = 7, 8, 9
	ctaCounterPackets, ctaCounterBytes                       = 1, 2
	ctaTCPState                                              = 1

	tcpSynSent = 1 // TCP state: the first SYN has had no answer yet

	statusSeenReply = 0x02 // a packet was seen in the reply direction
	statusAssured   = 0x04 // the kernel does not evict the entry when the table is full
	statusConfirmed = 0x08 // the entry is in the table; set on every listed entry
)

// Tuple is one direction of a tracked connection. Protocols without ports have port 0.
type Tuple struct {
	Protocol           uint8
	Src, Dst           netip.AddrPort
	ICMPID             uint16 // pairs a request, such as a ping, with its reply
	ICMPType, ICMPCode uint8
}

// Count is the traffic in one direction of a connection.
type Count struct{ Packets, Bytes uint64 }

// Entry is a tracked connection.
type Entry struct {
	// Orig has the addresses of the first packet, and Reply the addresses that replies have. Without NAT, Reply is Orig
	// with source and destination swapped.
	Orig, Reply Tuple
	// State records which guests' network interfaces have let the connection through their firewall rules. The kernel
	// stores it in the entry's labels, 128 bits that firewall rules can set and test.
	State plan.State

	key, id        []byte // the raw Orig tuple and the kernel's ID, which identify the entry in later requests
	status         uint32 // bits such as statusSeenReply
	timeoutSeconds uint32 // the time until the entry expires
	tcpState       uint8  // in the kernel's numbering, such as tcpSynSent
	mark           uint32 // set by firewall rules: the IPv4 address of the load balancer that must get the replies, or 0
	counted        bool   // accounting was enabled when the connection began, so the counters are valid
	sent, replied  Count  // the counters, in the directions of Orig and Reply
}

// List returns all IPv4 and IPv6 entries.
func List() ([]Entry, error) {
	msgs, err := nlmsg.Retry(func() ([][]byte, error) {
		return request(nl.IPCTNL_MSG_CT_GET, unix.NLM_F_DUMP, unix.AF_UNSPEC).Execute(unix.NETLINK_NETFILTER, 0)
	})
	if err != nil {
		return nil, fmt.Errorf("list tracked connections: %w", err)
	}

	out := make([]Entry, 0, len(msgs))
	for _, m := range msgs {
		e, ok := parse(m)
		if !ok {
			return nil, errors.New("list tracked connections: the kernel sent an entry without addresses")
		}
		out = append(out, e)
	}
	return out, nil
}

// ParseEvent parses a message from a socket that subscribes to connection tracking events. ended is true if the entry was
// deleted. ok is false for other messages.
func ParseEvent(kind uint16, body []byte) (e Entry, ended, ok bool) {
	if kind>>8 != unix.NFNL_SUBSYS_CTNETLINK {
		return e, false, false
	}
	e, ok = parse(slices.Clone(body)) // the entry outlives the socket's buffer
	return e, kind&0xff == nl.IPCTNL_MSG_CT_DELETE, ok
}

// Answered reports whether the connection has seen a reply.
func (e Entry) Answered() bool { return e.status&statusSeenReply != 0 }

// Forwarded returns the connection as the firewall's FORWARD chain sees it: the destination is already translated by
// NAT, but the source is not. The translated destination is taken from Reply, where it is the source.
func (e Entry) Forwarded() plan.Flow {
	o := e.Orig
	f := plan.Flow{
		Protocol: int(o.Protocol), Src: o.Src.Addr(), Dst: e.Reply.Src.Addr(),
		DstPort: int(o.Dst.Port()), ICMPType: int(o.ICMPType), ICMPCode: int(o.ICMPCode),
		Via: plan.ForwarderOfMark(e.mark), State: e.State, Unanswered: !e.Answered(), Handshake: e.tcpState == tcpSynSent,
	}

	if o.Dst.Addr() != f.Dst {
		f.NATDst = o.Dst.Addr()
	}
	if back := e.Reply.Dst.Addr(); back != f.Src {
		f.NATSrc = back
	}
	return f
}

// Delete removes the entry from the table. An entry that no longer exists is not an error.
func (e Entry) Delete() error {
	req := request(nl.IPCTNL_MSG_CT_DELETE, unix.NLM_F_ACK, familyOf(e.Orig.Src))
	req.AddData(nl.NewRtAttr(nl.CTA_TUPLE_ORIG|unix.NLA_F_NESTED, e.key))
	if e.id != nil { // with the ID, a newer connection with the same addresses is not deleted by mistake
		req.AddData(nl.NewRtAttr(nl.CTA_ID, e.id))
	}

	_, err := req.Execute(unix.NETLINK_NETFILTER, 0)
	if err == unix.ENOENT {
		return nil
	}
	return err
}

// SetState replaces the entry's labels, unless the connection has ended.
func (e Entry) SetState(state plan.State) error {
	req := request(nl.IPCTNL_MSG_CT_NEW, unix.NLM_F_ACK, familyOf(e.Orig.Src))
	req.AddData(nl.NewRtAttr(nl.CTA_TUPLE_ORIG|unix.NLA_F_NESTED, e.key))
	req.AddData(labelsAttr(state))

	_, err := req.Execute(unix.NETLINK_NETFILTER, 0)
	if err == unix.ENOENT {
		return nil
	}
	return err
}

// labelsAttr returns the netlink attribute that sets an entry's labels. Its byte order is right only on little-endian
// processors, which are all that Mica runs on.
func labelsAttr(state plan.State) *nl.RtAttr { return nl.NewRtAttr(nl.CTA_LABELS, state[:]) }

// find returns the entry to which packets from one address and port to another belong, in either direction.
func find(protocol uint8, from, to netip.AddrPort) (e Entry, found bool, err error) {
	req := request(nl.IPCTNL_MSG_CT_GET, unix.NLM_F_ACK, familyOf(from))
	req.AddData(tupleAttr(nl.CTA_TUPLE_ORIG, protocol, from, to))

	msgs, err := req.Execute(unix.NETLINK_NETFILTER, 0)
	if err == unix.ENOENT || (err == nil && len(msgs) == 0) {
		return e, false, nil
	}
	if err != nil {
		return e, false, err
	}

	e, found = parse(msgs[0])
	return e, found, nil
}

func familyOf(a netip.AddrPort) uint8 {
	if a.Addr().Is6() {
		return unix.AF_INET6
	}
	return unix.AF_INET
}

// request returns a netlink request with a connection tracking command, and no attributes yet.
func request(cmd, flags int, family uint8) *nl.NetlinkRequest {
	req := nl.NewNetlinkRequest(unix.NFNL_SUBSYS_CTNETLINK<<8|cmd, flags)
	req.AddData(&nl.Nfgenmsg{NfgenFamily: family, Version: nl.NFNETLINK_V0})
	return req
}

// parse decodes an entry from a netlink dump or event. The entry refers to the memory of m.
func parse(m []byte) (e Entry, ok bool) {
	if len(m) < nl.SizeofNfgenmsg {
		return e, false
	}

	for kind, value := range nlmsg.Attributes(m[nl.SizeofNfgenmsg:]) {
		switch kind {
		case nl.CTA_TUPLE_ORIG:
			e.key, e.Orig = value, parseTuple(value)
		case nl.CTA_TUPLE_REPLY:
			e.Reply = parseTuple(value)
		case nl.CTA_ID:
			e.id = value
		case nl.CTA_STATUS:
			e.status = uint32(bigEndian(value))
		case nl.CTA_MARK:
			e.mark = uint32(bigEndian(value))
		case nl.CTA_LABELS:
			copy(e.State[:], value)
		case nl.CTA_TIMEOUT:
			e.timeoutSeconds = uint32(bigEndian(value))
		case nl.CTA_PROTOINFO:
			e.tcpState = uint8(bigEndian(nlmsg.Find(value, nl.CTA_PROTOINFO_TCP, ctaTCPState)))
		case nl.CTA_COUNTERS_ORIG:
			e.counted, e.sent = true, parseCount(value)
		case nl.CTA_COUNTERS_REPLY:
			e.replied = parseCount(value)
		}
	}
	return e, e.Orig.Src.IsValid() && e.Reply.Src.IsValid()
}

func parseTuple(b []byte) Tuple {
	ip, proto := nlmsg.Find(b, nl.CTA_TUPLE_IP), nlmsg.Find(b, nl.CTA_TUPLE_PROTO)
	field := func(attr int) uint64 { return bigEndian(nlmsg.Find(proto, attr)) }
	end := func(address, port int) netip.AddrPort {
		a, _ := netip.AddrFromSlice(nlmsg.Find(ip, address))
		return netip.AddrPortFrom(a, uint16(field(port)))
	}

	src, dst, id, kind, code := nl.CTA_IP_V4_SRC, nl.CTA_IP_V4_DST, ctaProtoICMPID, ctaProtoICMPType, ctaProtoICMPCode
	if nlmsg.Find(ip, nl.CTA_IP_V6_SRC) != nil {
		src, dst, id, kind, code = nl.CTA_IP_V6_SRC, nl.CTA_IP_V6_DST, ctaProtoICMPv6ID, ctaProtoICMPv6Type, ctaProtoICMPv6Code
	}
	return Tuple{
		Protocol: uint8(field(nl.CTA_PROTO_NUM)),
		Src:      end(src, nl.CTA_PROTO_SRC_PORT), Dst: end(dst, nl.CTA_PROTO_DST_PORT),
		ICMPID: uint16(field(id)), ICMPType: uint8(field(kind)), ICMPCode: uint8(field(code)),
	}
}

func parseCount(b []byte) Count {
	return Count{bigEndian(nlmsg.Find(b, ctaCounterPackets)), bigEndian(nlmsg.Find(b, ctaCounterBytes))}
}

// bigEndian decodes a big-endian attribute of any width. A missing attribute is 0.
func bigEndian(b []byte) (n uint64) {
	for _, digit := range b {
		n = n<<8 | uint64(digit)
	}
	return n
}

// be16 and be32 encode a number in big-endian byte order.
func be16(v uint16) []byte { return binary.BigEndian.AppendUint16(nil, v) }
func be32(v uint32) []byte { return binary.BigEndian.AppendUint32(nil, v) }
