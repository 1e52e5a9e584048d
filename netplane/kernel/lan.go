package kernel

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/coreos/go-iptables/iptables"
	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// lanState caches the state of the local network interfaces. Such an interface attaches a guest directly to a physical
// LAN instead of a VPC. The devices of all these interfaces are in one network namespace, the LAN namespace.
type lanState struct {
	applied       plan.LANNamespace // the last plan whose firewall rules were written
	noAcceptRules bool              // the host's FORWARD chains are known to have no rules that accept LAN traffic
}

// lanLinkName matches the names of the bridges, macvlans, veths and VLAN devices that Mica creates in the LAN
// namespace.
var lanLinkName = regexp.MustCompile(`^((br|mv|ve)-[0-9a-f]{11}|vl[0-9a-f]+\.[0-9]+)$`)

// lanPortFlags keep a bridge from learning which MAC is behind which of its two devices, so that it passes every frame
// from one device to the other.
var lanPortFlags = []nlmsg.PortFlag{{Attr: nl.IFLA_BRPORT_LEARNING, On: 0}}

// ApplyLANs makes the host's local network interfaces match the given list. Each interface gets a bridge that joins the
// guest's tap (the host's end of its network card) to an uplink, which leads to the LAN. The uplink is a macvlan (a
// virtual device with its own MAC on a physical device), or a veth (a virtual cable) into one of the host's bridges.
//
// An interface that fails does not affect the others. On a host without such interfaces, the call costs one system
// call.
func (k *Kernel) ApplyLANs(ctx context.Context, interfaces []plan.LANInterface) error {
	k.mu.Lock()
	defer k.mu.Unlock()

	name := plan.LANNamespaceName(k.cfg.Prefix)
	exists := netns.Exists(name)
	if !exists {
		k.lan.applied = plan.LANNamespace{}
		delete(k.tables, name)
		if len(interfaces) == 0 {
			return nil
		}
		if err := k.runStep("create namespace "+name, func() error { return netns.Create(name) }); err != nil {
			return err
		}
	}

	links, err := HostLinks()
	if err != nil {
		return err
	}
	n := plan.BuildLANs(k.cfg.Prefix, interfaces, links)

	var taps int
	err = netns.In(name, func() (err error) {
		// Remove old uplinks before the firewall rules change. Otherwise a guest whose uplink changes from a macvlan to
		// a veth would briefly have the macvlan with rules meant for the veth.
		if taps, err = k.removeLANLinks(n); err != nil {
			return err
		}
		if err := k.applySysctls(n.Sysctls, name); err != nil {
			return err
		}
		_, err = k.applyTables(ctx, name, nil, n.BridgeTables)
		return err
	})
	if err != nil {
		k.lan.applied = plan.LANNamespace{}
		return fmt.Errorf("%s: %w", name, err)
	}
	k.lan.applied = n

	errs := []error{k.applyLANAccept(ctx, n.HostAcceptRules != nil)}
	for _, v := range n.VLANs {
		errs = append(errs, k.applyVLAN(v, name))
	}
	for _, p := range n.Ports {
		if err := errors.Join(k.createUplink(p, name), netns.In(name, func() error { return k.applyLANPort(p, name) })); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", p.ENI, err))
		}
	}

	// Delete the namespace once it has no interfaces and no taps.
	if err := errors.Join(errs...); err != nil || len(n.Ports)+taps > 0 {
		return err
	}
	return k.removeNamespace(name)
}

// removeLANs removes all local network interfaces and the LAN namespace, even if guests still have taps open there.
func (k *Kernel) removeLANs(ctx context.Context) error {
	if err := k.ApplyLANs(ctx, nil); err != nil {
		return err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if name := plan.LANNamespaceName(k.cfg.Prefix); netns.Exists(name) {
		return k.removeNamespace(name)
	}
	return nil
}

// removeLANLinks removes the devices that are not in the plan or differ from it, and returns the number of taps that
// remain. It runs in the LAN namespace.
func (k *Kernel) removeLANLinks(n plan.LANNamespace) (taps int, err error) {
	links, err := nlmsg.Retry(netlink.LinkList)
	if err != nil {
		return 0, fmt.Errorf("list the links: %w", err)
	}

	for _, link := range links {
		name := link.Attrs().Name
		if !lanLinkName.MatchString(name) && !k.isTapName(name) {
			continue
		}
		if !isWantedLANLink(n, link, links) {
			// ENODEV is expected: deleting a VLAN device earlier in this loop also deleted its macvlans.
			if err := k.removeLink(link, n.Name); err != nil && !errors.Is(err, unix.ENODEV) {
				return 0, err
			}
		}
		if k.isTapName(name) {
			if _, err := netlink.LinkByName(name); err == nil {
				taps++
			}
		}
	}
	return taps, nil
}

// isWantedLANLink reports whether a device in the LAN namespace matches the plan. A macvlan must also have the planned
// parent device and MAC. all lists the namespace's devices.
func isWantedLANLink(n plan.LANNamespace, link netlink.Link, all []netlink.Link) bool {
	a := link.Attrs()
	if slices.ContainsFunc(n.VLANs, func(v plan.VLANLink) bool { return v.Name == a.Name }) {
		return true // the name encodes the parent and the VLAN ID, so both match
	}

	return slices.ContainsFunc(n.Ports, func(p plan.LANPort) bool {
		switch {
		case a.Name != p.Uplink.Name:
			return a.Name == p.Tap || a.Name == p.Bridge.Name
		case p.Uplink.Kind == plan.KindVeth:
			return true // even on the wrong host bridge: createUplink corrects that
		case p.VLAN == "":
			// A NetNsID of 0 or more means that the parent is in another namespace.
			return a.NetNsID >= 0 && a.ParentIndex == macvlanParent(p.Device) && bytes.Equal(a.HardwareAddr, p.MAC)
		}
		isParent := func(l netlink.Link) bool { return l.Attrs().Name == p.VLAN && l.Attrs().Index == a.ParentIndex }
		return a.NetNsID < 0 && slices.ContainsFunc(all, isParent) && bytes.Equal(a.HardwareAddr, p.MAC)
	})
}

// macvlanParent returns the index that the kernel reports as the parent of a macvlan that is created on device. If
// device is itself a macvlan, the kernel uses the physical device below it.
func macvlanParent(device plan.HostLink) int {
	if device.Kind != plan.KindMacvlan {
		return device.Index
	}
	return device.ParentInAnyNamespace
}

// hasLink reports whether a namespace has a device.
func hasLink(namespace, name string) bool {
	return netns.In(namespace, func() error { _, err := netlink.LinkByName(name); return err }) == nil
}

// createIn creates the device that the function link describes, directly in the named namespace. The device's parent,
// or its other end, is in the calling thread's namespace. name is used only for the log.
func (k *Kernel) createIn(namespace, name string, link func(netlink.NsFd) netlink.Link) error {
	ns, err := netns.Open(namespace)
	if err != nil {
		return err
	}
	defer ns.Close()
	return k.runStep("create link "+name+in(namespace), func() error { return netlink.LinkAdd(link(netlink.NsFd(ns.Fd()))) })
}

// applyVLAN creates a VLAN device in the named namespace, and brings it up. It runs in the host's namespace, where the
// parent device is.
func (k *Kernel) applyVLAN(v plan.VLANLink, namespace string) error {
	if !hasLink(namespace, v.Name) {
		err := k.createIn(namespace, v.Name, func(ns netlink.NsFd) netlink.Link {
			return &netlink.Vlan{LinkAttrs: netlink.LinkAttrs{Name: v.Name, ParentIndex: v.Parent.Index, Namespace: ns, TxQLen: -1}, VlanId: v.ID}
		})
		if err != nil {
			return err
		}
	}
	if !v.Parent.Up {
		return nil // the kernel refuses to bring a VLAN device up while its parent is down
	}
	return netns.In(namespace, func() error {
		link, err := netlink.LinkByName(v.Name)
		if err != nil {
			return fmt.Errorf("find the VLAN device %s: %w", v.Name, err)
		}
		return k.applyLink(link, nil, v.Parent.MTU, namespace)
	})
}

// createUplink creates the device that connects a guest's bridge to the LAN, if it is missing. It runs in the host's
// namespace.
func (k *Kernel) createUplink(p plan.LANPort, namespace string) error {
	u := p.Uplink
	macvlan := func(parent int, ns any) netlink.Link {
		attrs := netlink.LinkAttrs{Name: u.Name, HardwareAddr: u.MAC, ParentIndex: parent, Namespace: ns, TxQLen: -1}
		return &netlink.Macvlan{LinkAttrs: attrs, Mode: netlink.MACVLAN_MODE_BRIDGE}
	}

	switch {
	case u.Kind == plan.KindVeth:
		return k.applyLANVeth(p, namespace)
	case u.Name == "" || hasLink(namespace, u.Name):
		return nil
	case p.VLAN == "":
		return k.createIn(namespace, u.Name, func(ns netlink.NsFd) netlink.Link { return macvlan(p.Device.Index, ns) })
	}

	return netns.In(namespace, func() error {
		vlan, err := netlink.LinkByName(p.VLAN)
		if err != nil {
			return fmt.Errorf("link %s: %w", p.VLAN, err)
		}
		return k.runStep("create link "+u.Name+in(namespace), func() error { return netlink.LinkAdd(macvlan(vlan.Attrs().Index, nil)) })
	})
}

// applyLANVeth creates a veth uplink, and attaches its other end to the host's existing bridge for the LAN. It runs in
// the host's namespace.
func (k *Kernel) applyLANVeth(p plan.LANPort, namespace string) error {
	u := p.Uplink
	if !hasLink(namespace, u.Name) {
		// The host's end may still exist, if an earlier LAN namespace was deleted while a process was using it.
		if stale, err := netlink.LinkByName(u.Peer); err == nil {
			if err := k.runStep("delete link "+u.Peer, func() error { return netlink.LinkDel(stale) }); err != nil {
				return err
			}
		}
		pair := plan.Link{Name: u.Peer, MAC: u.PeerMAC, MTU: u.MTU, Peer: u.Name}
		if err := k.runStep("create link "+u.Peer, func() error { return createVeth(pair, namespace) }); err != nil {
			return err
		}
	}

	peer, err := netlink.LinkByName(u.Peer)
	if err != nil {
		return fmt.Errorf("link %s: %w", u.Peer, err)
	}
	if err := k.applySysctls([]plan.Sysctl{{Path: "net/ipv6/conf/" + u.Peer + "/disable_ipv6", Value: "1", Optional: true}}, ""); err != nil {
		return err
	}

	if peer.Attrs().MasterIndex != p.Device.Index {
		err := k.runStep(fmt.Sprintf("put %s into %s", u.Peer, p.Device.Name), func() error { return netlink.LinkSetMasterByIndex(peer, p.Device.Index) })
		if err != nil {
			return err
		}
	}
	return k.applyLink(peer, nil, u.MTU, "")
}

// applyLANPort creates an interface's bridge, and attaches the uplink and the tap if they exist. It runs in the LAN
// namespace.
func (k *Kernel) applyLANPort(p plan.LANPort, namespace string) error {
	bridge, err := k.applyLANBridge(p, namespace)
	if err != nil {
		return err
	}

	var uplinkErr error
	if uplink, err := netlink.LinkByName(p.Uplink.Name); p.Uplink.Name != "" && err == nil {
		uplinkErr = k.joinLANBridge(uplink, bridge, p, namespace)
	}
	if tap, err := netlink.LinkByName(p.Tap); err == nil { // if the tap is not here yet, MoveTap attaches it later
		return errors.Join(uplinkErr, k.joinLANBridge(tap, bridge, p, namespace))
	}
	return uplinkErr
}

// applyLANBridge creates an interface's bridge if it is missing, brings it up, and returns it.
func (k *Kernel) applyLANBridge(p plan.LANPort, namespace string) (netlink.Link, error) {
	bridge, err := netlink.LinkByName(p.Bridge.Name)
	if _, missing := errors.AsType[netlink.LinkNotFoundError](err); missing {
		if err := k.runStep("create link "+p.Bridge.Name+in(namespace), func() error { return createBridge(p.Bridge) }); err != nil {
			return nil, err
		}
		bridge, err = netlink.LinkByName(p.Bridge.Name)
	}
	if err != nil {
		return nil, fmt.Errorf("find the bridge %s: %w", p.Bridge.Name, err)
	}
	return bridge, k.applyLink(bridge, p.Bridge.MAC, p.Bridge.MTU, namespace)
}

// joinLANBridge attaches an interface's tap or uplink to its bridge, and brings it up.
func (k *Kernel) joinLANBridge(link, bridge netlink.Link, p plan.LANPort, namespace string) error {
	a := link.Attrs()
	if a.MasterIndex != bridge.Attrs().Index {
		err := k.runStep(fmt.Sprintf("put %s into %s%s", a.Name, p.Bridge.Name, in(namespace)), func() error { return netlink.LinkSetMaster(link, bridge) })
		if err != nil {
			return err
		}
	}

	state, err := observePorts()
	if err != nil {
		return err
	}
	if !state.hasFlags(a.Index, lanPortFlags) {
		if err := k.runStep("set flags of "+a.Name+in(namespace), func() error { return nlmsg.SetPortFlags(a.Index, lanPortFlags) }); err != nil {
			return err
		}
	}

	// The macvlan has the guest's MAC address. A bridge treats frames for the MAC of an attached device as its own, and
	// would not forward them. A static forwarding entry sends them to the tap instead.
	if a.Name == p.Tap {
		if err := k.applyFDB(a.Index, plan.Port{Name: p.Tap, MAC: p.MAC}, state.fdb[a.Index], namespace); err != nil {
			return err
		}
	}

	return k.applyLink(link, nil, p.Bridge.MTU, namespace)
}

// moveLANTap moves a local network interface's tap into the LAN namespace, and attaches it to its bridge. It succeeds
// even if the uplink is missing.
func (k *Kernel) moveLANTap(p plan.LANPort) error {
	namespace := k.lan.applied.Name
	if err := k.moveLink(p.Tap, namespace); err != nil {
		return err
	}
	return netns.In(namespace, func() error {
		tap, err := netlink.LinkByName(p.Tap)
		if err != nil {
			return fmt.Errorf("tap %s%s: %w", p.Tap, in(namespace), err)
		}
		bridge, err := k.applyLANBridge(p, namespace)
		if err != nil {
			return err
		}
		return k.joinLANBridge(tap, bridge, p, namespace)
	})
}

// applyLANAccept adds (if wanted) or removes the rules in the host's FORWARD chains that accept the IPv4 and IPv6
// traffic of veth uplinks. If the module br_netfilter is active, frames on the host's bridges pass those chains, which
// may drop them by default.
func (k *Kernel) applyLANAccept(ctx context.Context, wanted bool) error {
	if !wanted && k.lan.noAcceptRules {
		return nil
	}
	k.lan.noAcceptRules = false

	for program, protocol := range map[string]iptables.Protocol{"iptables": iptables.ProtocolIPv4, "ip6tables": iptables.ProtocolIPv6} {
		if _, err := exec.LookPath(program); err != nil {
			continue
		}
		k.counts.Execs++
		_, err := withIPTables(ctx, func(*iptables.IPTables) (any, error) {
			ipt, err := iptables.New(iptables.IPFamily(protocol), iptables.Timeout(lockWaitSeconds))
			if err != nil {
				return nil, err
			}
			for _, rule := range plan.LANAcceptRules(k.cfg.Prefix) {
				if err := setForwardRule(ipt, rule, wanted); err != nil {
					return nil, fmt.Errorf("%s FORWARD %s: %w", program, strings.Join(rule, " "), err)
				}
			}
			return nil, nil
		})
		if err != nil {
			return err
		}
	}

	k.lan.noAcceptRules = !wanted
	return nil
}

// setForwardRule adds a rule to the FORWARD chain if wanted is true, and removes it otherwise.
func setForwardRule(ipt *iptables.IPTables, rule []string, wanted bool) error {
	// Exists fails if the kernel lacks the IP version or a module that the rule needs. Then there can be no rule to
	// remove.
	present, err := ipt.Exists("filter", "FORWARD", rule...)
	switch {
	case err != nil && !wanted, present == wanted:
		return nil
	case wanted:
		return ipt.Insert("filter", "FORWARD", 1, rule...)
	}
	return ipt.Delete("filter", "FORWARD", rule...)
}

// LANPort returns the planned devices and addresses of a local network interface. The result is false if ApplyLANs has
// not applied that interface.
func (k *Kernel) LANPort(eniID string) (plan.LANPort, bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.lan.applied.Port(plan.TapName(k.cfg.Prefix, eniID))
}

// AnnounceOnLAN tells the LAN's switches that a local network interface is now on this host, by sending a broadcast
// from the guest's MAC. Like QEMU, it sends a reverse ARP request, which needs no IP address: the guest's addresses are
// not known.
func (k *Kernel) AnnounceOnLAN(eniID string) error {
	p, planned := k.LANPort(eniID)
	if !planned || p.Uplink.Name == "" {
		return fmt.Errorf("announce %s: %w", eniID, ErrNotPlanned)
	}

	// The header has the EtherType of reverse ARP, the address types (Ethernet, IPv4), their lengths, and the operation
	// "reverse request" (RFC 903). The sender's and the target's addresses and padding follow it.
	broadcast, header, noAddress := bytes.Repeat([]byte{0xff}, 6), []byte{0x80, 0x35, 0, 1, 8, 0, 6, 4, 0, 3}, make([]byte, 4)
	frame := slices.Concat[[]byte](broadcast, p.MAC, header, p.MAC, noAddress, p.MAC, noAddress, make([]byte, 18))

	return netns.In(plan.LANNamespaceName(k.cfg.Prefix), func() error {
		link, err := netlink.LinkByName(p.Uplink.Name)
		if err != nil {
			return fmt.Errorf("announce %s: %w", eniID, err)
		}
		fd, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC, 0)
		if err != nil {
			return fmt.Errorf("open a packet socket: %w", err)
		}
		defer unix.Close(fd)
		return unix.Sendto(fd, frame, 0, &unix.SockaddrLinklayer{Ifindex: link.Attrs().Index})
	})
}
