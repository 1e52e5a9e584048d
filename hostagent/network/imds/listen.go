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

// defaultIPTTL is the IP TTL of responses to which no hop limit applies.
const defaultIPTTL = 64

// unackedTimeout is how long sent bytes may stay unacknowledged. Connections inherit it from the listening socket.
const unackedTimeout = 20 * time.Second

// synackLimits returns the hop limit of each address whose instance requires tokens. The limit already applies to the
// SYN-ACK, so a more distant client, such as a container, cannot connect at all. Other instances must be able to
// connect from any distance, because IMDSv1 has no hop limit and the request is not yet known during the TCP handshake.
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
	serve     func(net.Listener)
	listeners []*net.TCPListener // in the kernel's order; closing one socket would renumber the others
	index     map[int]int        // TTL -> index in listeners
	limits    map[netip.Addr]int // the TTLs that the current program applies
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
		return control(rc, func(fd int) error {
			return cmp.Or(
				unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_REUSEADDR, 1),
				unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_REUSEPORT, 1),
				// The address may not be assigned to its network device yet, or may be removed and added again.
				unix.SetsockoptInt(fd, unix.IPPROTO_IP, unix.IP_FREEBIND, 1),
				// Stop retransmitting a response that is dropped at its hop limit.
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
	return control(rc, func(fd int) error {
		return unix.SetsockoptSockFprog(fd, unix.SOL_SOCKET, unix.SO_ATTACH_REUSEPORT_CBPF,
			&unix.SockFprog{Len: uint16(len(prog)), Filter: &prog[0]})
	})
}

// maxProgramAddresses is how many IPv4 addresses fit in a BPF program, at two of its 4,096 instructions each. SYN-ACKs
// to further addresses are not limited, but their token responses still are.
const maxProgramAddresses = 2000

// netOffset is the kernel's SKF_NET_OFF. A BPF program adds it to an offset to read from the IP header.
const netOffset = 0xfff00000

// program returns a classic BPF program. It loads the packet's source address, compares it with each limited address,
// and returns the index of the listener to use.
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
