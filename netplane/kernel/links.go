package kernel

import (
	"bytes"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"slices"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/plan"
)

// ownLinkName matches the names of the links (network devices) that Mica creates in a VPC's namespace. Other devices
// are never touched, because the kernel may put devices such as tunl0 into every namespace.
var ownLinkName = regexp.MustCompile(`^(gw|probe|(br|vx|px|pl|up|dn|mi|ms|lg|tu)-[0-9a-f]{11}|[a-z0-9-]{1,5}t[0-9a-f]{9})$`)

// peeringLinkName matches the names of the veths (virtual cables) that connect two VPCs in a VPC peering.
var peeringLinkName = regexp.MustCompile(`^px-[0-9a-f]{11}$`)

// deleteOwnLinks deletes all of Mica's devices in the calling thread's namespace.
func deleteOwnLinks() error {
	links, err := nlmsg.Retry(netlink.LinkList)
	if err != nil {
		return err
	}
	for _, l := range links {
		if ownLinkName.MatchString(l.Attrs().Name) {
			if err := netlink.LinkDel(l); err != nil && !errors.Is(err, unix.ENODEV) {
				return err
			}
		}
	}
	return nil
}

// applyLinks makes the devices, addresses, routes, neighbours and bridge ports of a VPC match n. It runs in the VPC's
// namespace.
func (k *Kernel) applyLinks(n plan.Namespace) error {
	links, err := nlmsg.Retry(netlink.LinkList)
	if err != nil {
		return fmt.Errorf("list the links: %w", err)
	}
	have := map[string]netlink.Link{}
	for _, l := range links {
		have[l.Attrs().Name] = l
	}
	if err := k.removeLinks(n, have); err != nil {
		return err
	}

	for _, l := range n.Links {
		link := have[l.Name]
		if link == nil {
			err := k.runStep("create link "+l.Name+in(n.Name), func() error { return createBridge(l) })
			if err != nil {
				return err
			}
			if link, err = netlink.LinkByName(l.Name); err != nil {
				return fmt.Errorf("find the new link %s: %w", l.Name, err)
			}
			have[l.Name] = link
		}
		if err := k.applyAddresses(link, n); err != nil {
			return err
		}
		if err := k.applyLink(link, l.MAC, l.MTU, n.Name); err != nil {
			return err
		}
	}

	// The veths to the host and to peered VPCs are created by applyVeth and applyPeerings. Bring up their ends in this
	// namespace.
	for name, link := range have {
		outward := name == plan.GatewayLink || peeringLinkName.MatchString(name)
		if outward {
			if err := k.applyLink(link, nil, 0, n.Name); err != nil {
				return err
			}
		}
		if outward || link.Type() == "bridge" {
			if err := k.applyNeighbours(link, n.Neighbours, n.Name); err != nil {
				return err
			}
		}
	}

	if err := k.applyRouting(n, have); err != nil {
		return err
	}

	ports, err := observePorts()
	if err != nil {
		return err
	}
	for _, t := range n.Tunnels {
		if err := k.applyTunnel(have[t.Name], have[t.Bridge], t, ports, n.Name); err != nil {
			return err
		}
	}
	for _, p := range n.Ports {
		if link := have[p.Name]; link != nil { // if the guest's tap is not here yet, MoveTap attaches it later
			if err := k.applyPort(link, have[p.Bridge], p, ports, n.Name); err != nil {
				return err
			}
		}
	}
	return nil
}

// removeLinks deletes Mica's devices that the plan does not contain or that have the wrong type. have lists the
// existing devices by name, and loses the deleted ones.
func (k *Kernel) removeLinks(n plan.Namespace, have map[string]netlink.Link) error {
	wanted := map[string]string{}     // the type of each device by name; "" allows any type
	for _, nb := range n.Neighbours { // the veths to the host and to peered VPCs appear in the plan only here
		if nb.Link == plan.GatewayLink || peeringLinkName.MatchString(nb.Link) {
			wanted[nb.Link] = "veth"
		}
	}
	for _, l := range n.Links {
		wanted[l.Name] = l.Kind
	}
	for _, p := range n.Ports {
		wanted[p.Name] = ""
		for _, c := range p.Mirror.Copies {
			wanted[p.Mirror.Link], wanted[c.Link] = "veth", "vxlan"
		}
		if p.Rate != (plan.Rate{}) {
			wanted[plan.SendLimiterName(p.Shaper)] = "ifb"
			if p.SharesRate {
				wanted[plan.ReceiveLimiterName(p.Shaper)] = "ifb"
			}
		}
	}
	for _, t := range n.Tunnels {
		wanted[t.Name] = "vxlan"
	}

	for name, link := range have {
		kind, ok := wanted[name]
		if !ownLinkName.MatchString(name) || (ok && (kind == "" || kind == link.Type())) {
			continue
		}
		if err := k.removeLink(link, n.Name); err != nil {
			return err
		}
		delete(have, name)
	}
	return nil
}

// removeLink deletes a device. A tap (the host's end of a guest's network card) that QEMU still has open is only
// disconnected. The guest may take a while to release an unplugged interface, and QEMU would busy-loop on the file
// descriptor of a deleted tap.
func (k *Kernel) removeLink(link netlink.Link, namespace string) error {
	a := link.Attrs()
	if link.Type() != "tuntap" || !tapBusy(a.Name) {
		return k.runStep("delete link "+a.Name+in(namespace), func() error { return netlink.LinkDel(link) })
	}

	if a.Flags&net.FlagUp == 0 && a.MasterIndex == 0 {
		return nil
	}
	return k.runStep("cut off "+a.Name+in(namespace), func() error {
		if err := netlink.LinkSetDown(link); err != nil {
			return err
		}
		return netlink.LinkSetNoMaster(link)
	})
}

// createBridge creates a bridge, which is a virtual Ethernet switch. A TxQLen of -1 keeps the kernel's default queue
// length.
func createBridge(l plan.Link) error {
	if l.Kind != plan.KindBridge {
		return fmt.Errorf("cannot create a link of type %s", l.Kind)
	}
	return netlink.LinkAdd(&netlink.Bridge{
		LinkAttrs:         netlink.LinkAttrs{Name: l.Name, HardwareAddr: l.MAC, MTU: l.MTU, TxQLen: -1},
		MulticastSnooping: new(false),
	})
}

// applyLink sets a device's MAC and MTU, unless they are zero, and brings the device up.
func (k *Kernel) applyLink(link netlink.Link, mac net.HardwareAddr, mtu int, namespace string) error {
	a := link.Attrs()
	if len(mac) > 0 && !bytes.Equal(a.HardwareAddr, mac) {
		err := k.runStep(fmt.Sprintf("set mac %s of %s%s", mac, a.Name, in(namespace)), func() error {
			return netlink.LinkSetHardwareAddr(link, mac)
		})
		if err != nil {
			return err
		}
	}

	if mtu > 0 && a.MTU != mtu {
		err := k.runStep(fmt.Sprintf("set mtu %d of %s%s", mtu, a.Name, in(namespace)), func() error {
			return netlink.LinkSetMTU(link, mtu)
		})
		if err != nil {
			return err
		}
	}

	if a.Flags&net.FlagUp != 0 {
		return nil
	}
	return k.runStep("bring up "+a.Name+in(namespace), func() error { return netlink.LinkSetUp(link) })
}

// applyAddresses gives a device the IP addresses that n has for it, and removes all others except loopback addresses.
func (k *Kernel) applyAddresses(link netlink.Link, n plan.Namespace) error {
	name := link.Attrs().Name
	addrs, err := nlmsg.Retry(func() ([]netlink.Addr, error) { return netlink.AddrList(link, netlink.FAMILY_ALL) })
	if err != nil {
		return fmt.Errorf("list the addresses of %s: %w", name, err)
	}
	have := map[netip.Prefix]netlink.Addr{}
	for _, a := range addrs {
		if !a.IP.IsLoopback() {
			have[prefixOf(a.IPNet)] = a
		}
	}

	for _, a := range n.Addresses {
		if a.Link != name {
			continue
		}
		if _, ok := have[a.Prefix]; ok {
			delete(have, a.Prefix)
			continue
		}
		err := k.runStep(fmt.Sprintf("add address %s to %s%s", a.Prefix, name, in(n.Name)), func() error {
			addr := &netlink.Addr{IPNet: ipnet(a.Prefix)}
			if a.Prefix.Addr().Is6() {
				// Skip IPv6's duplicate address detection, which would keep the address unusable until the link is
				// connected.
				addr.Flags = unix.IFA_F_NODAD
			}
			return netlink.AddrAdd(link, addr)
		})
		if err != nil {
			return err
		}
	}

	for p, a := range have {
		err := k.runStep(fmt.Sprintf("remove address %s from %s%s", p, name, in(n.Name)), func() error { return netlink.AddrDel(link, &a) })
		if err != nil {
			return err
		}
	}
	return nil
}

// applyRoutes makes the routes through link in the main routing table match want. It keeps the routes that the kernel
// created automatically.
func (k *Kernel) applyRoutes(link netlink.Link, want []plan.Route, namespace string) error {
	filter := &netlink.Route{LinkIndex: link.Attrs().Index, Table: unix.RT_TABLE_MAIN}
	routes, err := nlmsg.Retry(func() ([]netlink.Route, error) {
		return netlink.RouteListFiltered(netlink.FAMILY_ALL, filter, netlink.RT_FILTER_OIF|netlink.RT_FILTER_TABLE)
	})
	if err != nil {
		return fmt.Errorf("list the routes of %s: %w", link.Attrs().Name, err)
	}

	name := link.Attrs().Name
	have := map[string]bool{}
	for _, r := range routes {
		if !isManagedRoute(r) {
			continue
		}
		as := routeOf(r, name)
		if slices.Contains(want, as) {
			have[as.String()] = true
			continue
		}
		if err := k.runStep("delete route "+as.String()+in(namespace), func() error { return netlink.RouteDel(&r) }); err != nil {
			return err
		}
	}

	for _, r := range want {
		if have[r.String()] {
			continue
		}
		if err := k.setRoute(r, kernelRoute(r, link), namespace); err != nil {
			return err
		}
	}
	return nil
}

// routeOf converts a route from netlink's form to the plan's form. link is the name of the route's device.
func routeOf(r netlink.Route, link string) plan.Route {
	out := plan.Route{To: plan.IPv4.Everywhere(), Link: link, Via: addrOf(r.Gw), Source: addrOf(r.Src)}
	if r.Family == unix.AF_INET6 {
		out.To = plan.IPv6.Everywhere()
	}
	if r.Dst != nil {
		out.To = prefixOf(r.Dst)
	}
	if r.Table != unix.RT_TABLE_MAIN {
		out.Table = r.Table
	}
	out.Realm, out.Blackhole, out.Throw = r.Realm, r.Type == unix.RTN_BLACKHOLE, r.Type == unix.RTN_THROW
	if out.Blackhole || out.Throw {
		out.Link = "" // such routes have no device, though the kernel lists the IPv6 ones on lo
	}
	return out
}

// applyNeighbours makes a link's permanent neighbour entries, which map IP addresses to MACs, match the entries in want
// that name this link. With such an entry, the kernel never asks the network for the MAC (by ARP or its IPv6
// equivalent), so a guest cannot forge the answer.
func (k *Kernel) applyNeighbours(link netlink.Link, want []plan.Neighbour, namespace string) error {
	a := link.Attrs()
	list, err := nlmsg.Retry(func() ([]netlink.Neigh, error) { return netlink.NeighList(a.Index, netlink.FAMILY_ALL) })
	if err != nil {
		return fmt.Errorf("list the neighbours of %s: %w", a.Name, err)
	}
	have := map[netip.Addr]string{}
	for _, n := range list {
		if ip := addrOf(n.IP); ip.IsValid() && n.State == netlink.NUD_PERMANENT {
			have[ip] = n.HardwareAddr.String()
		}
	}

	for _, n := range want {
		if n.Link != a.Name {
			continue
		}
		mac := have[n.IP]
		delete(have, n.IP)
		if mac == n.MAC.String() {
			continue
		}
		if err := k.setNeighbour(link, n, namespace); err != nil {
			return err
		}
	}

	for ip := range have {
		if err := k.deleteNeighbour(link, ip, namespace); err != nil {
			return err
		}
	}
	return nil
}

// setNeighbour adds or replaces the permanent entry that maps an IP address to a MAC on a link.
func (k *Kernel) setNeighbour(link netlink.Link, n plan.Neighbour, namespace string) error {
	a := link.Attrs()
	return k.runStep(fmt.Sprintf("set neighbour %s = %s on %s%s", n.IP, n.MAC, a.Name, in(namespace)), func() error {
		return netlink.NeighSet(&netlink.Neigh{
			LinkIndex: a.Index, Family: addressFamily(plan.FamilyOf(n.IP)), State: netlink.NUD_PERMANENT,
			IP: n.IP.AsSlice(), HardwareAddr: n.MAC,
		})
	})
}

// deleteNeighbour deletes the entry that maps ip to a MAC on a link.
func (k *Kernel) deleteNeighbour(link netlink.Link, ip netip.Addr, namespace string) error {
	a := link.Attrs()
	return k.runStep(fmt.Sprintf("delete neighbour %s on %s%s", ip, a.Name, in(namespace)), func() error {
		return netlink.NeighDel(&netlink.Neigh{LinkIndex: a.Index, Family: addressFamily(plan.FamilyOf(ip)), IP: ip.AsSlice()})
	})
}

func ipnet(p netip.Prefix) *net.IPNet {
	return &net.IPNet{IP: p.Addr().AsSlice(), Mask: net.CIDRMask(p.Bits(), p.Addr().BitLen())}
}

func prefixOf(n *net.IPNet) netip.Prefix {
	ones, _ := n.Mask.Size()
	return netip.PrefixFrom(addrOf(n.IP), ones)
}

// addrOf converts an IPv4 or IPv6 address to a netip.Addr. It returns the zero Addr for nil.
func addrOf(ip net.IP) netip.Addr {
	a, _ := netip.AddrFromSlice(ip)
	return a.Unmap()
}
