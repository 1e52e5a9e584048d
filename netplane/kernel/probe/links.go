package probe

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"slices"
	"sync"

	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// linkFilter describes the packets on a link (a network device) that could be the probe, the test packet that is being
// traced. The kernel applies the filter, so other traffic is never copied to this process.
type linkFilter struct {
	family                plan.Family  // IPv4 or IPv6
	protocol, port        int          // the IP protocol number, and the destination port
	sources, destinations []netip.Addr // the possible addresses; nil sources match any source
}

// frameLayout has the offsets of header fields in an Ethernet frame. It assumes no IPv4 options or IPv6 extension
// headers, which a probe never has.
type frameLayout struct {
	protocol, source, destination, transport uint32 // transport is where the TCP, UDP or ICMP header begins
	addressSize                              uint32 // the length of an IP address, in bytes
}

// frameLayouts has the layout for each IP version.
var frameLayouts = [...]frameLayout{plan.IPv4: {23, 26, 30, 34, 4}, plan.IPv6: {20, 22, 38, 54, 16}}

// The byte offsets in a frame of the EtherType, IPv4's version and IPv4's fragment position, and the offset of the
// flags within a TCP header.
const etherTypeOffset, versionOffset, fragmentOffset, tcpFlagsOffset = 12, 14, 20, 13

// program compiles the filter to classic BPF, the bytecode with which the kernel filters a socket's packets.
func (f linkFilter) program() ([]bpf.RawInstruction, error) {
	var p []bpf.Instruction
	// need adds instructions that reject the packet unless a masked field has one of the values.
	need := func(offset uint32, size int, mask uint32, values ...uint32) {
		p = append(p, bpf.LoadAbsolute{Off: offset, Size: size}, bpf.ALUOpConstant{Op: bpf.ALUOpAnd, Val: mask})
		for n, v := range values {
			p = append(p, bpf.JumpIf{Cond: bpf.JumpEqual, Val: v, SkipTrue: uint8(len(values) - n)})
		}
		p = append(p, bpf.RetConstant{Val: 0})
	}

	const all = 0xffffffff
	at := frameLayouts[f.family]
	// needAddress compares only the last four bytes. sightingOf compares the whole addresses later.
	needAddress := func(offset uint32, list []netip.Addr) {
		var values []uint32
		for _, a := range list {
			b := a.As16()
			values = append(values, binary.BigEndian.Uint32(b[12:]))
		}
		need(offset+at.addressSize-4, 4, all, values...)
	}

	if f.family == plan.IPv6 {
		need(etherTypeOffset, 2, all, unix.ETH_P_IPV6)
	} else {
		need(etherTypeOffset, 2, all, unix.ETH_P_IP)
		need(versionOffset, 1, all, 0x45)  // IPv4 without options
		need(fragmentOffset, 2, 0x1fff, 0) // unfragmented or the first fragment; the others have no transport header
	}

	need(at.protocol, 1, all, uint32(f.protocol))
	needAddress(at.destination, f.destinations)
	if f.sources != nil {
		needAddress(at.source, f.sources)
	}

	switch {
	case isEcho(f.protocol):
		need(at.transport, 1, all, uint32(echoRequestTypes[f.protocol]))
	case f.protocol == plan.ProtocolTCP:
		need(at.transport+2, 2, all, uint32(f.port))
		need(at.transport+tcpFlagsOffset, 1, 0x12, 2) // SYN without ACK
	default:
		need(at.transport+2, 2, all, uint32(f.port))
	}
	// Accept the packet, and copy its first 128 bytes.
	return bpf.Assemble(append(p, bpf.RetConstant{Val: 128}))
}

// sightingOf parses a frame that the BPF program accepted. ok is false if the frame is not the probe after all.
func (f linkFilter) sightingOf(frame []byte) (s Sighting, ok bool) {
	at := frameLayouts[f.family]
	if len(frame) < int(at.transport)+8 {
		return s, false
	}

	port := func(offset uint32) uint16 { return binary.BigEndian.Uint16(frame[at.transport+offset:]) }
	from, to := port(0), port(2)
	if isEcho(f.protocol) {
		from, to = port(4), 0 // an echo request has no ports, so its ID serves as the source port
	}

	source, _ := netip.AddrFromSlice(frame[at.source:][:at.addressSize])
	destination, _ := netip.AddrFromSlice(frame[at.destination:][:at.addressSize])
	s.Source, s.Destination = netip.AddrPortFrom(source, from), netip.AddrPortFrom(destination, to)
	return s, slices.Contains(f.destinations, destination) && (f.sources == nil || slices.Contains(f.sources, source))
}

// linkWatch captures packets on all links of a namespace, in order, as tcpdump does. It sees an incoming packet before
// the firewall does, and an outgoing packet only when the link really sends it.
type linkWatch struct {
	socket *os.File       // the packet socket that captures the frames
	reader sync.WaitGroup // the goroutine that reads the socket
}

// watchLinks calls onSighting, from another goroutine, for each packet in a namespace that matches filter.
func watchLinks(namespace string, filter linkFilter, onSighting func(Sighting)) (*linkWatch, error) {
	program, err := filter.program()
	if err != nil {
		return nil, err
	}

	w := &linkWatch{}
	err = netns.In(namespace, func() (err error) {
		w.socket, err = packetSocket(program)
		return err
	})
	if err != nil {
		return nil, err
	}

	raw, err := w.socket.SyscallConn()
	if err != nil {
		w.socket.Close()
		return nil, err
	}

	w.reader.Go(func() {
		buf := make([]byte, 256)
		for {
			var got int
			var from unix.Sockaddr
			var link string
			var failed error
			err := raw.Read(func(fd uintptr) bool {
				got, from, failed = unix.Recvfrom(int(fd), buf, 0)
				if failed == nil {
					link = linkName(int(fd), from)
				}
				return !errors.Is(failed, unix.EAGAIN)
			})
			if err != nil {
				return
			}

			at, ok := from.(*unix.SockaddrLinklayer)
			if failed != nil || !ok { // for example, a link went down
				continue
			}
			if s, ok := filter.sightingOf(buf[:got]); ok {
				s.Link, s.Out = link, at.Pkttype == unix.PACKET_OUTGOING
				onSighting(s)
			}
		}
	})
	return w, nil
}

func (w *linkWatch) close() {
	nlmsg.Interrupt(w.socket)
	w.reader.Wait()
	w.socket.Close()
}

// packetSocket opens a socket that captures packets on all links of the calling thread's namespace. It attaches the
// filter before it binds the socket, so that no unfiltered packet is queued.
func packetSocket(filter []bpf.RawInstruction) (*os.File, error) {
	fd, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, 0)
	if err != nil {
		return nil, fmt.Errorf("open a packet socket: %w", err)
	}
	f := os.NewFile(uintptr(fd), "packets")

	code := make([]unix.SockFilter, len(filter))
	for n, i := range filter {
		code[n] = unix.SockFilter{Code: i.Op, Jt: i.Jt, Jf: i.Jf, K: i.K}
	}
	err = unix.SetsockoptSockFprog(fd, unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, &unix.SockFprog{Len: uint16(len(code)), Filter: &code[0]})
	if err == nil {
		err = unix.Bind(fd, &unix.SockaddrLinklayer{Protocol: unix.ETH_P_ALL<<8 | unix.ETH_P_ALL>>8})
	}
	if err != nil {
		f.Close()
		return nil, fmt.Errorf("set up the packet socket: %w", err)
	}
	return f, nil
}

// linkName returns the name of the link on which the socket fd captured a packet; from is the address that Recvfrom
// returned. It asks the kernel through that socket, because the calling thread may be in another namespace.
func linkName(fd int, from unix.Sockaddr) string {
	at, ok := from.(*unix.SockaddrLinklayer)
	if !ok {
		return ""
	}

	r, err := unix.NewIfreq("")
	if err != nil {
		return ""
	}
	r.SetUint32(uint32(at.Ifindex))
	if unix.IoctlIfreq(fd, unix.SIOCGIFNAME, r) != nil {
		return "" // the link has been deleted
	}
	return r.Name()
}
