package kernel

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
)

// ndpProxy is a proxy entry of the kernel. It makes the host answer neighbour solicitations (IPv6's ARP requests) for a
// guest's address, so that the LAN sends the guest's packets to the host.
type ndpProxy struct {
	Link string // the name of the device on which the host answers
	IP   netip.Addr
}

// applyProxies adds the proxy entries in want. ours lists the entries that Mica added earlier; those that want lacks
// are deleted. Entries of other programs are kept.
func (k *Kernel) applyProxies(ours, want []ndpProxy) error {
	if len(ours)+len(want) == 0 {
		return nil
	}

	entries, err := nlmsg.Retry(func() ([]netlink.Neigh, error) { return netlink.NeighProxyList(0, netlink.FAMILY_V6) })
	if err != nil {
		return fmt.Errorf("list the IPv6 proxy entries: %w", err)
	}

	type place struct { // identifies a proxy entry
		device int // the device's index
		ip     netip.Addr
	}
	have := map[place]bool{}
	for _, e := range entries {
		ip, _ := netip.AddrFromSlice(e.IP)
		have[place{e.LinkIndex, ip}] = true
	}

	wanted, links := map[ndpProxy]bool{}, linkCache{}
	for _, p := range want {
		wanted[p] = true
	}
	for _, p := range slices.Concat(want, ours) {
		link, err := links.get(p.Link)
		// If the device is gone, so are its entries. The next plan will name another device.
		if errors.As(err, &netlink.LinkNotFoundError{}) {
			continue
		} else if err != nil {
			return err
		}

		at := place{link.Attrs().Index, p.IP}
		if have[at] == wanted[p] {
			continue
		}
		have[at] = wanted[p]
		if err := k.setProxy(link.Attrs(), p.IP, wanted[p]); err != nil {
			return err
		}
	}
	return nil
}

// setProxy adds and announces a proxy entry if answer is true, and deletes the entry otherwise.
func (k *Kernel) setProxy(link *netlink.LinkAttrs, ip netip.Addr, answer bool) error {
	entry := &netlink.Neigh{LinkIndex: link.Index, Family: netlink.FAMILY_V6, Flags: netlink.NTF_PROXY, IP: ip.AsSlice()}
	if !answer {
		return k.runStep(fmt.Sprintf("delete proxy %s on %s", ip, link.Name), func() error { return netlink.NeighDel(entry) })
	}
	return k.runStep(fmt.Sprintf("add proxy %s on %s", ip, link.Name), func() error {
		if err := netlink.NeighSet(entry); err != nil {
			return err
		}
		if err := advertise(link, ip); err != nil { // not fatal: the neighbours ask again after about half a minute
			k.log.Warn("cannot announce an IPv6 address", "address", ip, "device", link.Name, "err", err)
		}
		return nil
	})
}

// advertise tells the other machines on a link that an IPv6 address has moved to this host. It sets the override flag,
// which makes them replace the MAC that they have cached. The kernel's own proxy answers lack that flag, so a router
// would keep sending to a migrated guest's old host.
func advertise(link *netlink.LinkAttrs, ip netip.Addr) error {
	if len(link.HardwareAddr) != 6 {
		return nil // not an Ethernet link, so it has no neighbour discovery
	}

	fd, err := unix.Socket(unix.AF_INET6, unix.SOCK_RAW|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, unix.IPPROTO_ICMPV6)
	if err != nil {
		return fmt.Errorf("open an ICMPv6 socket: %w", err)
	}
	defer unix.Close(fd)
	// Receivers accept neighbour discovery only with a hop limit of 255, which proves that no router forwarded it.
	err = errors.Join(unix.SetsockoptInt(fd, unix.IPPROTO_IPV6, unix.IPV6_MULTICAST_HOPS, 255),
		unix.SetsockoptInt(fd, unix.IPPROTO_IPV6, unix.IPV6_MULTICAST_LOOP, 0))
	if err != nil {
		return fmt.Errorf("configure the ICMPv6 socket: %w", err)
	}

	// The message's ICMPv6 type, its flag, and the type of the option that carries the MAC (RFC 4861). The kernel adds
	// the checksum.
	const neighbourAdvertisement, override, targetAddressOption = 136, 0x20, 2
	message := slices.Concat([]byte{neighbourAdvertisement, 0, 0, 0, override, 0, 0, 0}, ip.AsSlice(), []byte{targetAddressOption, 1}, link.HardwareAddr)
	return unix.Sendto(fd, message, 0, &unix.SockaddrInet6{Addr: netip.IPv6LinkLocalAllNodes().As16(), ZoneId: uint32(link.Index)})
}
