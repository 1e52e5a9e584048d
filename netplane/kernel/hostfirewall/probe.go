package hostfirewall

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"time"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/netns"
)

// Port is a TCP or UDP port.
type Port struct {
	Protocol string // tcp or udp
	Number   int
}

// Interface is where packets from other machines arrive.
type Interface struct {
	Device  string
	Address netip.Prefix // the host's address, with the length of its network
}

// remote is a documentation address, which stands for any machine beyond the host's own networks.
var remote = netip.MustParseAddr("203.0.113.1")

// InterfaceWith returns the interface that has an IPv4 address. For the unspecified address, it returns the interface of the
// default route. The result is false if there is no such interface.
func InterfaceWith(address netip.Addr) (Interface, bool) {
	if address.IsUnspecified() {
		routes, err := netlink.RouteGet(remote.AsSlice())
		if err != nil || len(routes) == 0 {
			return Interface{}, false
		}
		address, _ = netip.AddrFromSlice(routes[0].Src.To4())
	}

	addresses, _ := netlink.AddrList(nil, netlink.FAMILY_V4) // an interrupted listing is still useful
	for _, a := range addresses {
		if !a.IP.Equal(address.AsSlice()) {
			continue
		}
		if link, err := netlink.LinkByIndex(a.LinkIndex); err == nil {
			bits, _ := a.Mask.Size()
			return Interface{link.Attrs().Name, netip.PrefixFrom(address, bits)}, true
		}
	}
	return Interface{}, false
}

// Network returns the addresses of the interface's neighbours. An address without a network has all machines as neighbours.
func (i Interface) Network() netip.Prefix {
	if i.Address.Bits() > 30 {
		return netip.PrefixFrom(netip.IPv4Unspecified(), 0)
	}
	return i.Address.Masked()
}

// Admission says which machines reach a port. The zero value means that the port is closed.
type Admission struct {
	Network bool           // an arbitrary machine in the interface's network
	Named   []netip.Prefix // the addresses and networks among those that the firewall's rules name
}

// maxNamed limits the senders, because a block list can name many thousands of addresses.
const maxNamed = 64

var namedAddress = regexp.MustCompile(`\b\d+\.\d+\.\d+\.\d+(/\d+)?`)

// senders returns the interface's network, followed by the networks in the rules whose packets would arrive at the interface.
// A careful owner opens a port only to certain machines, and those must not be reported as closed.
func (f Firewall) senders(at Interface) []netip.Prefix {
	all := []netip.Prefix{at.Network()}
	link, err := netlink.LinkByName(at.Device)
	if err != nil {
		return all
	}

	for _, c := range slices.Backward(f.copies) { // the rules come before the members of ipsets
		for _, text := range namedAddress.FindAllString(c.text, 1000) {
			p, err := netip.ParsePrefix(text)
			if err != nil {
				p, err = netip.ParsePrefix(text + "/32")
			}
			if err != nil || !p.Addr().IsGlobalUnicast() || slices.Contains(all, p) || len(all) > maxNamed {
				continue
			}
			routes, err := netlink.RouteGet(memberOf(p, at).AsSlice())
			if err == nil && len(routes) > 0 && routes[0].LinkIndex == link.Attrs().Index && routes[0].Type == unix.RTN_UNICAST {
				all = append(all, p)
			}
		}
	}
	return all
}

// memberOf returns the address of another machine in a network. It avoids the first address, which is often the router's and
// can have its own rules.
func memberOf(p netip.Prefix, at Interface) netip.Addr {
	if p.Bits() == 0 {
		return remote
	}
	first := p.Masked().Addr()
	if p.Bits() > 30 {
		return first
	}
	if second := first.Next().Next(); second != at.Address.Addr() {
		return second
	}
	return first.Next()
}

// Admits reports for each port which machines the firewall lets through to it.
func (f Firewall) Admits(ctx context.Context, at Interface, ports []Port) (map[Port]Admission, error) {
	networks := f.senders(at)
	var sources []netip.Addr
	for _, p := range networks {
		sources = append(sources, memberOf(p, at))
	}

	// The namespaces have no names, so they end with the last of their sockets.
	var s sockets
	defer s.close()
	err := netns.OnThread(func() error {
		if err := f.buildHost(ctx, ports, &s); err != nil {
			return err
		}
		if err := buildSenders(at, slices.Compact(slices.SortedFunc(slices.Values(sources), netip.Addr.Compare))); err != nil {
			return err
		}
		return s.send(at.Address.Addr(), ports, sources)
	})
	if err != nil {
		return nil, fmt.Errorf("test a copy of the rules of %s: %w", f.Manager, err)
	}

	out := map[Port]Admission{}
	for port, arrived := range s.receive(sources[0]) {
		a := Admission{Network: arrived[sources[0]]}
		for n := 1; n < len(sources) && !a.Network; n++ {
			if arrived[sources[n]] {
				a.Named = append(a.Named, networks[n])
			}
		}
		out[port] = a
	}
	return out, nil
}

// buildHost moves the thread to a new namespace with a copy of the firewall, and listens on the ports there.
func (f Firewall) buildHost(ctx context.Context, ports []Port, s *sockets) error {
	if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
		return fmt.Errorf("create a network namespace: %w", err)
	}
	for _, c := range f.copies {
		if _, err := run(ctx, c); err != nil {
			return err
		}
	}

	s.listeners = map[Port]int{}
	for _, p := range ports {
		fd, err := s.open(p.Protocol, &unix.SockaddrInet4{Port: p.Number})
		if err == nil && p.Protocol == "tcp" {
			err = unix.Listen(fd, 2*maxNamed)
		}
		if err != nil {
			return fmt.Errorf("listen on %s port %d: %w", p.Protocol, p.Number, err)
		}
		s.listeners[p] = fd
	}
	return nil
}

// buildSenders moves the thread from the host's copy to a new namespace with the sources, and connects the two.
func buildSenders(at Interface, sources []netip.Addr) error {
	inHost, err := netlink.NewHandle(unix.NETLINK_ROUTE)
	if err != nil {
		return err
	}
	defer inHost.Close()
	host, err := netns.Current()
	if err != nil {
		return err
	}
	defer host.Close()

	if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
		return fmt.Errorf("create a network namespace: %w", err)
	}
	const device = "senders"
	err = netlink.LinkAdd(&netlink.Veth{
		LinkAttrs: netlink.LinkAttrs{Name: device, TxQLen: -1}, PeerName: at.Device, PeerNamespace: netlink.NsFd(host.Fd()),
	})
	if err != nil {
		return fmt.Errorf("create a veth pair: %w", err)
	}

	var own []netip.Prefix
	for _, a := range sources {
		own = append(own, netip.PrefixFrom(a, 32))
	}
	return errors.Join(configure(inHost, at.Device, at.Address), configure(&netlink.Handle{}, device, own...))
}

// configure brings a device up with its addresses and the default route.
func configure(h *netlink.Handle, device string, addresses ...netip.Prefix) error {
	link, err := h.LinkByName(device)
	if err != nil {
		return err
	}
	for _, p := range addresses {
		if err := h.AddrAdd(link, &netlink.Addr{IPNet: &net.IPNet{IP: p.Addr().AsSlice(), Mask: net.CIDRMask(p.Bits(), 32)}}); err != nil {
			return fmt.Errorf("add the address %v: %w", p, err)
		}
	}
	if err := h.LinkSetUp(link); err != nil {
		return err
	}
	everywhere := &net.IPNet{IP: net.IPv4zero, Mask: net.CIDRMask(0, 32)}
	return h.RouteAdd(&netlink.Route{LinkIndex: link.Attrs().Index, Dst: everywhere, Scope: netlink.SCOPE_LINK})
}

// sockets are the non-blocking sockets of one test. Those of package net would need a thread in the namespace for each dial.
type sockets struct {
	all       []int
	listeners map[Port]int
}

func (s *sockets) open(protocol string, local unix.Sockaddr) (int, error) {
	kind := unix.SOCK_STREAM
	if protocol == "udp" {
		kind = unix.SOCK_DGRAM
	}
	fd, err := unix.Socket(unix.AF_INET, kind|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return 0, err
	}
	s.all = append(s.all, fd)

	// A connection that closed gracefully would keep its namespace alive for a minute.
	if err := unix.SetsockoptLinger(fd, unix.SOL_SOCKET, unix.SO_LINGER, &unix.Linger{Onoff: 1}); err != nil {
		return 0, err
	}
	return fd, unix.Bind(fd, local)
}

func (s *sockets) close() {
	for _, fd := range s.all {
		_ = unix.Close(fd)
	}
}

// send opens a connection or sends a datagram from each source to each port.
func (s *sockets) send(to netip.Addr, ports []Port, sources []netip.Addr) error {
	for _, p := range ports {
		for _, source := range sources {
			fd, err := s.open(p.Protocol, &unix.SockaddrInet4{Addr: source.As4()})
			if err != nil {
				return err
			}

			target := &unix.SockaddrInet4{Addr: to.As4(), Port: p.Number}
			if p.Protocol == "udp" {
				err = unix.Sendto(fd, []byte{0}, 0, target)
			} else {
				err = unix.Connect(fd, target)
			}
			if err != nil && !errors.Is(err, unix.EINPROGRESS) && !errors.Is(err, unix.ECONNREFUSED) {
				return fmt.Errorf("send from %v: %w", source, err)
			}
		}
	}
	return nil
}

// A veth delivers a packet while it is being sent, so the rounds only cover a new link and a busy kernel. Together they
// outlast the repetition of a lost ARP request.
const (
	rounds    = 30
	roundTime = 50 * time.Millisecond
)

// receive returns the sources whose packets arrived at each port. It stops early once one source has reached all ports.
func (s *sockets) receive(enough netip.Addr) map[Port]map[netip.Addr]bool {
	arrived := map[Port]map[netip.Addr]bool{}
	for p := range s.listeners {
		arrived[p] = map[netip.Addr]bool{}
	}

	for range rounds {
		done := true
		for p, fd := range s.listeners {
			for source, ok := s.next(p, fd); ok; source, ok = s.next(p, fd) {
				arrived[p][source] = true
			}
			done = done && arrived[p][enough]
		}
		if done {
			break
		}
		time.Sleep(roundTime)
	}
	return arrived
}

// next returns the source of a connection or datagram that waits at a listener.
func (s *sockets) next(p Port, fd int) (netip.Addr, bool) {
	var from unix.Sockaddr
	var err error
	if p.Protocol == "udp" {
		_, from, err = unix.Recvfrom(fd, make([]byte, 1), 0)
	} else if fd, from, err = unix.Accept4(fd, unix.SOCK_CLOEXEC); err == nil {
		s.all = append(s.all, fd)
	}

	source, ok := from.(*unix.SockaddrInet4)
	if err != nil || !ok {
		return netip.Addr{}, false
	}
	return netip.AddrFrom4(source.Addr), true
}
