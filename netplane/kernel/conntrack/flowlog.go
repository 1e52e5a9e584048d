package conntrack

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"
	"os"

	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// Flow is a tracked connection with its traffic counters. The addresses are the endpoints' own, not the addresses that
// NAT substitutes for them.
type Flow struct {
	ID       uint32 // the kernel's ID, unique while the connection is tracked
	Protocol uint8
	A, B     netip.AddrPort // A opened the connection to B; the ports are 0 for protocols without ports, such as ICMP
	AB, BA   Count          // the traffic from A to B, and from B to A
}

// Reject is a packet that the firewall dropped.
type Reject struct {
	Protocol uint8
	Src, Dst netip.AddrPort
	Bytes    int // the size of the IP packet
	TCPFlags uint8
}

// FlowWatch has the callbacks through which WatchFlows reports a VPC's traffic. They are all called from one goroutine.
type FlowWatch struct {
	Ended    func(Flow)   // a connection has ended, with these final counters
	Rejected func(Reject) // a packet was dropped; called only if flow logging is on for the VPC
	Lost     func()       // events were lost because the socket's buffer overflowed
	Ready    func()       // the watch has started and misses no later event; may be nil
}

// Flows lists the connections that have traffic counters. The kernel does not count for connections that began before
// flow logging was turned on.
func Flows() (out []Flow, err error) {
	list, err := List()
	for _, e := range list {
		if e.counted {
			out = append(out, e.flow())
		}
	}
	return out, err
}

// flow converts an entry to a Flow. B is the source of the replies, which is the real destination after any NAT.
func (e Entry) flow() Flow {
	return Flow{ID: uint32(bigEndian(e.id)), Protocol: e.Orig.Protocol, A: e.Orig.Src, B: e.Reply.Src, AB: e.sent, BA: e.replied}
}

// WatchFlows reports the ended connections and dropped packets of a namespace. It returns nil when ctx ends, or an
// error if a socket fails.
func WatchFlows(ctx context.Context, namespace string, w FlowWatch) error {
	var ended, rejected *os.File
	err := netns.In(namespace, func() (err error) {
		if ended, err = nlmsg.NetfilterSocket(1 << (unix.NFNLGRP_CONNTRACK_DESTROY - 1)); err != nil {
			return err
		}
		rejected, err = nlmsg.NetfilterSocket(0)
		if err == nil {
			err = bindLog(rejected, plan.RejectLogGroup)
		}
		return err
	})

	for _, f := range []*os.File{ended, rejected} {
		if f != nil {
			defer f.Close()
			defer context.AfterFunc(ctx, func() { nlmsg.Interrupt(f) })()
		}
	}
	if err != nil {
		return fmt.Errorf("watch flows in %s: %w", namespace, err)
	}

	if w.Ready != nil {
		w.Ready()
	}

	// Read both sockets into one channel, so that the callbacks run on one goroutine.
	type packet struct {
		data []byte
		err  error
	}
	packets, done := make(chan packet), make(chan struct{})
	defer close(done)
	for _, f := range []*os.File{ended, rejected} {
		go func() {
			buf := make([]byte, 1<<17)
			for {
				n, err := f.Read(buf)
				p := packet{append([]byte(nil), buf[:max(n, 0)]...), err}
				select {
				case packets <- p:
				case <-done:
					return
				}
				if err != nil && !errors.Is(err, unix.ENOBUFS) {
					return
				}
			}
		}()
	}

	for {
		var p packet
		select {
		case <-ctx.Done():
			return nil
		case p = <-packets:
		}
		switch {
		case errors.Is(p.err, unix.ENOBUFS):
			w.Lost()
		case p.err != nil && ctx.Err() != nil:
			return nil
		case p.err != nil:
			return fmt.Errorf("watch flows in %s: %w", namespace, p.err)
		}

		nlmsg.EachMessage(p.data, func(kind uint16, body []byte) {
			if e, over, ok := ParseEvent(kind, body); ok && over && e.counted {
				w.Ended(e.flow())
			} else if kind == unix.NFNL_SUBSYS_ULOG<<8|nfulnlPacket {
				if r, ok := parseReject(body); ok {
					w.Rejected(r)
				}
			}
		})
	}
}

// Constants from linux/netfilter/nfnetlink_log.h. They belong to NFLOG, with which firewall rules send copies of
// packets to a program.
const (
	nfulnlPacket     = 0 // message type: a logged packet
	nfulnlConfig     = 1 // message type: a configuration request
	nfulaCfgCmd      = 1 // attribute: a command
	nfulaCfgMode     = 2 // attribute: how much of each packet to copy
	nfulaPayload     = 9 // attribute: the packet's bytes
	nfulnlCmdBind    = 1 // command: subscribe to a group
	nfulnlCopyPacket = 2 // copy mode: the packet's content, not only its metadata
)

// bindLog subscribes a socket to an NFLOG group, a numbered channel. The firewall rules that log to that group then
// send the socket the first plan.RejectLogBytes bytes of each packet that they match.
func bindLog(f *os.File, group uint16) error {
	config := func(attr int, value []byte) []byte {
		req := nl.NewNetlinkRequest(unix.NFNL_SUBSYS_ULOG<<8|nfulnlConfig, 0)
		req.AddData(&nl.Nfgenmsg{NfgenFamily: unix.AF_UNSPEC, Version: nl.NFNETLINK_V0, ResId: group<<8 | group>>8})
		req.AddData(nl.NewRtAttr(attr, value))
		return req.Serialize()
	}

	mode := append(binary.BigEndian.AppendUint32(nil, plan.RejectLogBytes), nfulnlCopyPacket, 0)
	for _, m := range [][]byte{config(nfulaCfgCmd, []byte{nfulnlCmdBind}), config(nfulaCfgMode, mode)} {
		if _, err := f.Write(m); err != nil {
			return fmt.Errorf("subscribe to NFLOG group %d: %w", group, err)
		}
	}
	return nil
}

// parseReject parses the headers of the packet in an NFLOG message.
func parseReject(m []byte) (r Reject, ok bool) {
	if len(m) < nl.SizeofNfgenmsg {
		return r, false
	}
	p := nlmsg.Find(m[nl.SizeofNfgenmsg:], nfulaPayload)
	if len(p) >= 40 && p[0]>>4 == 6 {
		return parseReject6(p), true
	}
	if len(p) < 20 || p[0]>>4 != 4 {
		return r, false
	}

	head := int(p[0]&15) * 4
	r.Protocol, r.Bytes = p[9], int(binary.BigEndian.Uint16(p[2:]))
	var transport []byte
	if first := binary.BigEndian.Uint16(p[6:])&0x1fff == 0; first && len(p) >= head { // a later fragment has no ports
		transport = p[head:]
	}

	return r.withEndpoints(netip.AddrFrom4([4]byte(p[12:16])), netip.AddrFrom4([4]byte(p[16:20])), transport), true
}

// parseReject6 parses the headers of an IPv6 packet. If the extension headers continue beyond the logged bytes, the
// last header type that was seen counts as the protocol.
func parseReject6(p []byte) Reject {
	r, rest := Reject{Protocol: p[6], Bytes: 40 + int(binary.BigEndian.Uint16(p[4:]))}, p[40:]
	for len(rest) >= 8 {
		size := 8
		switch r.Protocol {
		case unix.IPPROTO_HOPOPTS, unix.IPPROTO_ROUTING, unix.IPPROTO_DSTOPTS:
			size += 8 * int(rest[1])
		case unix.IPPROTO_FRAGMENT:
			if binary.BigEndian.Uint16(rest[2:])>>3 != 0 { // a later fragment has no ports
				size = len(rest)
			}
		default:
			size = 0
		}
		if size == 0 {
			break
		}
		r.Protocol, rest = rest[0], rest[min(size, len(rest)):]
	}
	return r.withEndpoints(netip.AddrFrom16([16]byte(p[8:24])), netip.AddrFrom16([16]byte(p[24:40])), rest)
}

// withEndpoints returns r with its addresses, and with the ports and TCP flags from the transport header.
func (r Reject) withEndpoints(src, dst netip.Addr, transport []byte) Reject {
	var from, to uint16
	if (r.Protocol == plan.ProtocolTCP || r.Protocol == plan.ProtocolUDP) && len(transport) >= 4 {
		from, to = binary.BigEndian.Uint16(transport), binary.BigEndian.Uint16(transport[2:])
	}
	if r.Protocol == plan.ProtocolTCP && len(transport) >= 14 {
		r.TCPFlags = transport[13]
	}
	r.Src, r.Dst = netip.AddrPortFrom(src, from), netip.AddrPortFrom(dst, to)
	return r
}
