package imds

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"maps"
	"net"
	"net/netip"
	"slices"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/proto/agentpb"
)

// defaultIPTTL is the IP TTL of ordinary responses. An instance's hop limit is a lower TTL, which keeps its session
// tokens from being routed out of the guest.
const defaultIPTTL = 64

// unackedTimeout is how long sent bytes may stay unacknowledged before the kernel closes the connection.
const unackedTimeout = 20 * time.Second

// synackLimits returns the IP TTL for the SYN-ACK (the server's reply in the TCP handshake), by guest address. It
// covers a VPC's IPv4 or IPv6 addresses whose instances require session tokens. The TTL is the instance's hop limit, so
// a more distant client, such as a container, cannot connect at all. Other instances are left out, because they also
// allow requests without a token, from any distance.
func synackLimits(boots []*agentpb.Boot, vpcID string, ipv6 bool) map[netip.Addr]int {
	out := map[netip.Addr]int{}
	for _, b := range boots {
		if b.GetMetadata().GetHttpTokens() != "required" {
			continue
		}
		for _, n := range b.GetInterfaces() {
			for _, text := range append([]string{n.GetPrivateIp()}, n.GetIpv6Addresses()...) {
				ip, err := netip.ParseAddr(text)
				if err == nil && ip.Is6() == ipv6 && n.GetVpcId() == vpcID && allowsAddress(b, ip) {
					out[ip] = hopLimit(b)
				}
			}
		}
	}
	return out
}

// listenerGroup holds a VPC's listening sockets. A SYN-ACK takes its TTL from the listening socket, so the group has
// one socket for each TTL in use. They share one address (SO_REUSEPORT), and a BPF program in the kernel selects the
// socket by the caller's address.
type listenerGroup struct {
	address   netip.AddrPort
	serve     func(net.Listener) // starts to accept connections from a new socket
	listeners []*net.TCPListener // in the kernel's order; none is closed early, as that would renumber the others
	index     map[int]int        // TTL -> index in listeners
	limits    map[netip.Addr]int // the TTL by guest address, as in the current BPF program
}

func newListenerGroup(at netip.AddrPort, serve func(net.Listener)) *listenerGroup {
	return &listenerGroup{address: at, serve: serve, index: map[int]int{}}
}

// apply makes SYN-ACKs to the given addresses use the given TTLs, and all others defaultIPTTL. It must run inside the
// VPC's network namespace.
func (g *listenerGroup) apply(limits map[netip.Addr]int) error {
	if g.limits != nil && maps.Equal(g.limits, limits) {
		return nil
	}

	if err := g.ensureListener(defaultIPTTL); err != nil {
		return err
	}
	for _, ttl := range slices.Sorted(maps.Values(limits)) {
		if err := g.ensureListener(ttl); err != nil {
			return err
		}
	}

	if err := g.attachProgram(limits); err != nil {
		return fmt.Errorf("attach the BPF program that selects a listener: %w", err)
	}
	g.limits = maps.Clone(limits)
	return nil
}

// ensureListener opens the listening socket for a TTL, unless it exists.
func (g *listenerGroup) ensureListener(ttl int) error {
	if _, ok := g.index[ttl]; ok {
		return nil
	}

	level, name := hopOption(g.address.Addr())
	lc := net.ListenConfig{Control: func(_, _ string, rc syscall.RawConn) error {
		return withDescriptor(rc, func(fd int) error {
			return cmp.Or(
				unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_REUSEADDR, 1),
				unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_REUSEPORT, 1),
				// Allow binding to the service's IP address even while no network device has that address.
				unix.SetsockoptInt(fd, unix.IPPROTO_IP, unix.IP_FREEBIND, 1),
				// Give up on a response whose TTL is too low to reach the client, instead of retransmitting it for
				// minutes.
				unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(unackedTimeout.Milliseconds())),
				unix.SetsockoptInt(fd, level, name, ttl))
		})
	}}
	lc.SetMultipathTCP(false)

	l, err := lc.Listen(context.Background(), "tcp", g.address.String())
	if err != nil {
		return err
	}
	g.index[ttl] = len(g.listeners)
	g.listeners = append(g.listeners, l.(*net.TCPListener))
	g.serve(l)
	return nil
}

// attachProgram loads the BPF program that selects the listener for each new connection. Attaching it to one socket
// applies it to the whole group.
func (g *listenerGroup) attachProgram(limits map[netip.Addr]int) error {
	rc, err := g.listeners[0].SyscallConn()
	if err != nil {
		return err
	}
	prog := g.program(limits)
	return withDescriptor(rc, func(fd int) error {
		return unix.SetsockoptSockFprog(fd, unix.SOL_SOCKET, unix.SO_ATTACH_REUSEPORT_CBPF,
			&unix.SockFprog{Len: uint16(len(prog)), Filter: &prog[0]})
	})
}

// maxProgramAddresses is how many IPv4 addresses fit in a BPF program, at two of its 4,096 instructions each. Any
// further guests get SYN-ACKs with defaultIPTTL, but the responses that carry their tokens still have the hop limit.
const maxProgramAddresses = 2000

// netOffset is the kernel's SKF_NET_OFF. A BPF program adds it to an offset to read from the IP header.
const netOffset = 0xfff00000

// program returns a BPF program in the classic instruction set. It looks for the packet's source address in limits, and
// returns the index of the listener with that address's TTL, or with defaultIPTTL.
func (g *listenerGroup) program(limits map[netip.Addr]int) []unix.SockFilter {
	if g.address.Addr().Is6() {
		return g.program6(limits)
	}
	prog := []unix.SockFilter{{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: netOffset + 12}}
	addrs := slices.SortedFunc(maps.Keys(limits), netip.Addr.Compare)
	for _, ip := range addrs[:min(len(addrs), maxProgramAddresses)] {
		b := ip.As4()
		prog = append(prog,
			unix.SockFilter{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: binary.BigEndian.Uint32(b[:]), Jf: 1},
			unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: uint32(g.index[limits[ip]])})
	}
	return append(prog, unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: uint32(g.index[defaultIPTTL])})
}

// close closes all listeners.
func (g *listenerGroup) close() {
	for _, l := range g.listeners {
		_ = l.Close()
	}
}
