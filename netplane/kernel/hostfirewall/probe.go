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

// This file finds out which ports a firewall of the host blocks. It copies the firewall's rules into a temporary
// network namespace, and sends packets to that copy from a second namespace.

// Port is a TCP or UDP port.
type Port struct {
	Protocol string // tcp or udp
	Number   int
}

// Interface is the host's network device at which packets from other machines arrive.
type Interface struct {
	Device  string
	Address netip.Prefix // the host's address, with the prefix length of its network
}

// These addresses, reserved for documentation, stand for an arbitrary machine outside the host's own networks.
var (
	outsideAddress4 = netip.MustParseAddr("203.0.113.1")
	outsideAddress6 = netip.MustParseAddr("2001:db8:ffff::1")
)

// InterfaceWith returns the interface that has the given address. For 0.0.0.0 or ::, it returns the interface of the
// IPv4 default route. The result is false if there is no such interface.
func InterfaceWith(address netip.Addr) (Interface, bool) {
	if address.IsUnspecified() {
		routes, err := netlink.RouteGet(outsideAddress4.AsSlice())
		if err != nil || len(routes) == 0 {
			return Interface{}, false
		}
		address, _ = netip.AddrFromSlice(routes[0].Src.To4())
	}

	addresses, _ := netlink.AddrList(nil, netlink.FAMILY_ALL) // an interrupted listing is still useful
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

// Network returns the network from which clients are expected: the one to which the interface is attached. If that
// network has at most two addresses, it has no room for clients, so Network returns the whole address space.
func (i Interface) Network() netip.Prefix {
	if isPointToPoint(i.Address) {
		return everywhere(i.Address.Addr())
	}
	return i.Address.Masked()
}

// isPointToPoint reports whether a network has at most two addresses.
func isPointToPoint(p netip.Prefix) bool { return p.Bits() > p.Addr().BitLen()-2 }

// everywhere returns 0.0.0.0/0 or ::/0, depending on the IP version of a.
func everywhere(a netip.Addr) netip.Prefix { return netip.PrefixFrom(a, 0).Masked() }

// Admission says which machines can reach a port. The zero value means that the port is closed.
type Admission struct {
	Network bool           // an arbitrary machine in the interface's network can reach it
	Named   []netip.Prefix // if Network is false: those addresses and networks named in the firewall's rules that can reach it
}

// maxRuleSources limits how many addresses from the rules are tested, because a block list can name many thousands.
const maxRuleSources = 64

// addressPattern matches an IPv4 or IPv6 address, with an optional prefix length, in the text of a rule.
var addressPattern = regexp.MustCompile(`\b(\d+\.\d+\.\d+\.\d+|[0-9a-f]+:[0-9a-f]*:[0-9a-f:]*)(/\d+)?`)

// sourceNetworks returns the networks from which to send test packets: the interface's network, and then each network
// that the rules name and that is routed through the interface. The latter are needed so that a port that is open only
// to certain machines is not reported as closed.
func (f Firewall) sourceNetworks(at Interface) []netip.Prefix {
	all := []netip.Prefix{at.Network()}
	link, err := netlink.LinkByName(at.Device)
	if err != nil {
		return all
	}

	for _, c := range slices.Backward(f.restoreCommands) { // search the rules before the members of ipsets
		for _, text := range addressPattern.FindAllString(c.stdin, 1000) {
			p, err := netip.ParsePrefix(text)
			if err != nil {
				p, err = netip.ParsePrefix(fmt.Sprint(text, "/", at.Address.Addr().BitLen()))
			}
			if err != nil || p.Addr().Is6() != at.Address.Addr().Is6() {
				continue
			}
			if !p.Addr().IsGlobalUnicast() || slices.Contains(all, p) || len(all) > maxRuleSources {
				continue
			}
			routes, err := netlink.RouteGet(sampleAddress(p, at).AsSlice())
			if err == nil && len(routes) > 0 && routes[0].LinkIndex == link.Attrs().Index && routes[0].Type == unix.RTN_UNICAST {
				all = append(all, p)
			}
		}
	}
	return all
}

// sampleAddress returns an address in p that is not the host's own. It avoids the network's first usable address, which
// is often the router's and can have its own rules.
func sampleAddress(p netip.Prefix, at Interface) netip.Addr {
	first := p.Masked().Addr()
	switch {
	case p.Bits() == 0 && first.Is6():
		return outsideAddress6
	case p.Bits() == 0:
		return outsideAddress4
	case isPointToPoint(p):
		return first
	}
	if second := first.Next().Next(); second != at.Address.Addr() {
		return second
	}
	return first.Next()
}

// Admits reports, for each port, which machines the firewall lets connect through the interface at.
func (f Firewall) Admits(ctx context.Context, at Interface, ports []Port) (map[Port]Admission, error) {
	networks := f.sourceNetworks(at)
	var sources []netip.Addr
	for _, p := range networks {
		sources = append(sources, sampleAddress(p, at))
	}

	// The namespaces have no names, so the kernel deletes them when their last socket is closed.
	var s sockets
	defer s.close()
	err := netns.OnThread(func() error {
		if err := f.enterFirewallCopy(ctx, everywhere(at.Address.Addr()).Addr(), ports, &s); err != nil {
			return err
		}
		if err := enterSenderNamespace(at, slices.Compact(slices.SortedFunc(slices.Values(sources), netip.Addr.Compare))); err != nil {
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

// enterFirewallCopy moves the thread to a new namespace and loads a copy of the firewall there. It then listens on the
// ports at the address local, and stores the sockets in s.
func (f Firewall) enterFirewallCopy(ctx context.Context, local netip.Addr, ports []Port, s *sockets) error {
	if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
		return fmt.Errorf("create a network namespace: %w", err)
	}
	for _, c := range f.restoreCommands {
		if _, err := run(ctx, c); err != nil {
			return err
		}
	}

	s.listeners = map[Port]int{}
	for _, p := range ports {
		fd, err := s.open(p.Protocol, local, p.Number)
		if err == nil && p.Protocol == "tcp" {
			err = unix.Listen(fd, 2*maxRuleSources)
		}
		if err != nil {
			return fmt.Errorf("listen on %s port %d: %w", p.Protocol, p.Number, err)
		}
		s.listeners[p] = fd
	}
	return nil
}

// enterSenderNamespace moves the thread from the namespace with the firewall's copy to a new namespace that has the
// source addresses. It connects the two with a veth pair (a virtual cable), whose end at the firewall gets the name and
// address of at.
func enterSenderNamespace(at Interface, sources []netip.Addr) error {
	inHost, err := netlink.NewHandle(unix.NETLINK_ROUTE)
	if err != nil {
		return fmt.Errorf("open a netlink socket: %w", err)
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
		own = append(own, netip.PrefixFrom(a, a.BitLen()))
	}
	return errors.Join(configureDevice(inHost, at.Device, at.Address), configureDevice(&netlink.Handle{}, device, own...))
}

// configureDevice gives a device the addresses, brings it up, and routes all destinations through it.
func configureDevice(h *netlink.Handle, device string, addresses ...netip.Prefix) error {
	link, err := h.LinkByName(device)
	if err != nil {
		return fmt.Errorf("find the link %s: %w", device, err)
	}
	for _, p := range addresses {
		if err := h.AddrAdd(link, &netlink.Addr{IPNet: ipNet(p), Flags: unix.IFA_F_NODAD}); err != nil {
			return fmt.Errorf("add the address %v: %w", p, err)
		}
	}

	if err := h.LinkSetUp(link); err != nil {
		return fmt.Errorf("bring up %s: %w", device, err)
	}
	return h.RouteAdd(&netlink.Route{LinkIndex: link.Attrs().Index, Dst: ipNet(everywhere(addresses[0].Addr())), Scope: netlink.SCOPE_LINK})
}

func ipNet(p netip.Prefix) *net.IPNet {
	return &net.IPNet{IP: p.Addr().AsSlice(), Mask: net.CIDRMask(p.Bits(), p.Addr().BitLen())}
}

func sockaddr(a netip.Addr, port int) unix.Sockaddr {
	if a.Is6() {
		return &unix.SockaddrInet6{Addr: a.As16(), Port: port}
	}
	return &unix.SockaddrInet4{Addr: a.As4(), Port: port}
}

// sockets holds the non-blocking sockets of one test. They are raw file descriptors, because package net would need a
// thread in the namespace for each concurrent dial.
type sockets struct {
	all       []int        // every open descriptor, so that close can release it
	listeners map[Port]int // the listening descriptor of each tested port
}

// open returns a new TCP or UDP socket that is bound to local and port.
func (s *sockets) open(protocol string, local netip.Addr, port int) (int, error) {
	family, kind := unix.AF_INET, unix.SOCK_STREAM
	if local.Is6() {
		family = unix.AF_INET6
	}
	if protocol == "udp" {
		kind = unix.SOCK_DGRAM
	}

	fd, err := unix.Socket(family, kind|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return 0, err
	}
	s.all = append(s.all, fd)

	// Close connections with a reset. A connection that closed gracefully would keep its namespace alive for a minute.
	if err := unix.SetsockoptLinger(fd, unix.SOL_SOCKET, unix.SO_LINGER, &unix.Linger{Onoff: 1}); err != nil {
		return 0, err
	}
	return fd, unix.Bind(fd, sockaddr(local, port))
}

func (s *sockets) close() {
	for _, fd := range s.all {
		_ = unix.Close(fd)
	}
}

// send opens a connection or sends a datagram from each source to each port of the address to.
func (s *sockets) send(to netip.Addr, ports []Port, sources []netip.Addr) error {
	for _, p := range ports {
		for _, source := range sources {
			fd, err := s.open(p.Protocol, source, 0)
			if err != nil {
				return fmt.Errorf("open a socket on %v: %w", source, err)
			}

			target := sockaddr(to, p.Number)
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

// receive checks the listeners pollRounds times, pollInterval apart. Packets normally arrive at once, but the total
// time must let the sender repeat a lost ARP request or its IPv6 equivalent.
const (
	pollRounds   = 30
	pollInterval = 50 * time.Millisecond
)

// receive returns, for each port, the sources whose packets arrived. It stops early once packets from the address
// decisive have reached all ports, because the other sources then do not matter.
func (s *sockets) receive(decisive netip.Addr) map[Port]map[netip.Addr]bool {
	arrived := map[Port]map[netip.Addr]bool{}
	for p := range s.listeners {
		arrived[p] = map[netip.Addr]bool{}
	}

	for range pollRounds {
		done := true
		for p, fd := range s.listeners {
			for source, ok := s.nextSource(p, fd); ok; source, ok = s.nextSource(p, fd) {
				arrived[p][source] = true
			}
			done = done && arrived[p][decisive]
		}
		if done {
			break
		}
		time.Sleep(pollInterval)
	}
	return arrived
}

// nextSource takes one waiting connection or datagram from fd, the listener of port p, and returns its source address.
// The result is false if nothing is waiting.
func (s *sockets) nextSource(p Port, fd int) (netip.Addr, bool) {
	var from unix.Sockaddr
	var err error
	if p.Protocol == "udp" {
		_, from, err = unix.Recvfrom(fd, make([]byte, 1), 0)
	} else if fd, from, err = unix.Accept4(fd, unix.SOCK_CLOEXEC); err == nil {
		s.all = append(s.all, fd)
	}

	switch source := from.(type) {
	case *unix.SockaddrInet4:
		return netip.AddrFrom4(source.Addr), err == nil
	case *unix.SockaddrInet6:
		return netip.AddrFrom16(source.Addr), err == nil
	}
	return netip.Addr{}, false
}
