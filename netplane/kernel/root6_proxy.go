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

// proxy is an address for which the host answers neighbour solicitations on a device.
type proxy struct {
	Link string
	IP   netip.Addr
}

// applyProxies adds the wanted proxy entries, and deletes the other ones of ours. The owner's own entries stay.
func (k *Kernel) applyProxies(ours, want []proxy) error {
	if len(ours)+len(want) == 0 {
		return nil
	}
	entries, err := nlmsg.Retry(func() ([]netlink.Neigh, error) { return netlink.NeighProxyList(0, netlink.FAMILY_V6) })
	if err != nil {
		return err
	}
	type place struct {
		device int
		ip     netip.Addr
	}
	have := map[place]bool{}
	for _, e := range entries {
		ip, _ := netip.AddrFromSlice(e.IP)
		have[place{e.LinkIndex, ip}] = true
	}
	wanted, links := map[proxy]bool{}, linksByName{}
	for _, p := range want {
		wanted[p] = true
	}
	for _, p := range slices.Concat(want, ours) {
		link, err := links.get(p.Link)
		if errors.As(err, &netlink.LinkNotFoundError{}) { // its entries went with it, and the next plan has another uplink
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

func (k *Kernel) setProxy(link *netlink.LinkAttrs, ip netip.Addr, answer bool) error {
	entry := &netlink.Neigh{LinkIndex: link.Index, Family: netlink.FAMILY_V6, Flags: netlink.NTF_PROXY, IP: ip.AsSlice()}
	if !answer {
		return k.do(fmt.Sprintf("delete proxy %s on %s", ip, link.Name), func() error { return netlink.NeighDel(entry) })
	}
	return k.do(fmt.Sprintf("add proxy %s on %s", ip, link.Name), func() error {
		if err := netlink.NeighSet(entry); err != nil {
			return err
		}
		if err := advertise(link, ip); err != nil { // the neighbours ask again by themselves, but that takes half a minute
			k.log.Warn("cannot announce an IPv6 address", "address", ip, "device", link.Name, "err", err)
		}
		return nil
	})
}

// advertise tells the neighbours on a link that an address is at this host now. The kernel's own answers for a proxy lack
// the override flag, so a router would keep sending to a migrated guest's old host.
func advertise(link *netlink.LinkAttrs, ip netip.Addr) error {
	if len(link.HardwareAddr) != 6 {
		return nil // a link without neighbours
	}
	fd, err := unix.Socket(unix.AF_INET6, unix.SOCK_RAW|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, unix.IPPROTO_ICMPV6)
	if err != nil {
		return err
	}
	defer unix.Close(fd)
	err = errors.Join(unix.SetsockoptInt(fd, unix.IPPROTO_IPV6, unix.IPV6_MULTICAST_HOPS, 255),
		unix.SetsockoptInt(fd, unix.IPPROTO_IPV6, unix.IPV6_MULTICAST_LOOP, 0))
	if err != nil {
		return err
	}
	const neighbourAdvertisement, override, targetAddressOption = 136, 0x20, 2 // RFC 4861; the kernel adds the checksum
	message := slices.Concat([]byte{neighbourAdvertisement, 0, 0, 0, override, 0, 0, 0}, ip.AsSlice(), []byte{targetAddressOption, 1}, link.HardwareAddr)
	return unix.Sendto(fd, message, 0, &unix.SockaddrInet6{Addr: netip.IPv6LinkLocalAllNodes().As16(), ZoneId: uint32(link.Index)})
}
