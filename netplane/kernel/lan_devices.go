package kernel

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"sync"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// HostLinks describes the network devices of the calling thread's namespace, which should be the host's.
func HostLinks() (plan.HostLinks, error) {
	links, err := nlmsg.Retry(netlink.LinkList)
	if err != nil {
		return nil, err
	}
	all, err := nlmsg.Retry(func() ([]netlink.Addr, error) { return netlink.AddrList(nil, netlink.FAMILY_V4) })
	if err != nil {
		return nil, err
	}

	addresses, rpFilterOfAll := map[int][]netip.Prefix{}, rpFilter("all")
	for _, a := range all {
		addresses[a.LinkIndex] = append(addresses[a.LinkIndex], prefixOf(a.IPNet))
	}

	var out plan.HostLinks
	for _, link := range links {
		a := link.Attrs()
		l := plan.HostLink{
			Name: a.Name, Kind: link.Type(), Index: a.Index, MTU: a.MTU, Master: a.MasterIndex, ParentInAnyNamespace: a.ParentIndex, Ethernet: a.EncapType == "ether",
			Wireless: link.Type() == "device" && isWireless(a.Name),
			Up:       a.Flags&net.FlagUp != 0, Carrier: a.RawFlags&unix.IFF_LOWER_UP != 0, Addresses: addresses[a.Index],
			RPFilter: max(rpFilterOfAll, rpFilter(a.Name)),
		}
		if a.NetNsID < 0 { // a NetNsID of 0 or more means that the parent device is in another namespace
			l.Parent = a.ParentIndex
		}
		if vlan, ok := link.(*netlink.Vlan); ok && vlan.VlanProtocol != netlink.VLAN_PROTOCOL_8021AD {
			l.VLAN = vlan.VlanId
		}
		out = append(out, l)
	}
	return out, nil
}

// rpFilter returns a device's setting for reverse path filtering, which drops packets whose source has no matching
// route. It returns 0 (off) if the setting cannot be read.
func rpFilter(device string) int {
	text, _ := os.ReadFile("/proc/sys/net/ipv4/conf/" + device + "/rp_filter")
	value, _ := strconv.Atoi(strings.TrimSpace(string(text)))
	return value
}

// isWireless reports whether a device has an 802.11 radio.
func isWireless(name string) bool {
	return unix.Access("/sys/class/net/"+name+"/phy80211", unix.F_OK) == nil || unix.Access("/sys/class/net/"+name+"/wireless", unix.F_OK) == nil
}

// CheckLAN returns an error if this host, whose devices are links, cannot attach guests to the physical network l.
func CheckLAN(l plan.LAN, links plan.HostLinks) error {
	needsVLAN, err := l.Check(links)
	switch {
	case err != nil:
		return err
	case needsVLAN && lacksVLANs():
		return errors.New("the kernel does not support VLANs; install its 8021q module and restart Mica")
	case lacksMacvlans():
		return errors.New("the kernel does not support macvlan devices; install its macvlan module and restart Mica")
	}
	return nil
}

// These functions report whether the kernel cannot create VLAN devices, or macvlans (virtual devices with their own MAC
// on a physical device). Each tests the kernel only once.
var (
	lacksVLANs = sync.OnceValue(func() bool {
		return lacksLinkType(func(a netlink.LinkAttrs) netlink.Link { return &netlink.Vlan{LinkAttrs: a, VlanId: 1} })
	})
	lacksMacvlans = sync.OnceValue(func() bool {
		return lacksLinkType(func(a netlink.LinkAttrs) netlink.Link { return &netlink.Macvlan{LinkAttrs: a} })
	})
)

// lacksLinkType reports whether the kernel lacks support for the type of device that the function link describes. It
// tries to create such a device in a temporary namespace.
func lacksLinkType(link func(netlink.LinkAttrs) netlink.Link) bool {
	err := netns.OnThread(func() error {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return err
		}
		parent := &netlink.Veth{LinkAttrs: netlink.LinkAttrs{Name: "parent"}, PeerName: "peer"}
		if err := netlink.LinkAdd(parent); err != nil {
			return fmt.Errorf("create a veth: %w", err)
		}
		return netlink.LinkAdd(link(netlink.LinkAttrs{Name: "child", ParentIndex: parent.Index}))
	})
	return errors.Is(err, unix.EOPNOTSUPP)
}
