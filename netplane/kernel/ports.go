package kernel

import (
	"bytes"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// In this file, a port is a network device that is attached to a bridge (a virtual switch). A guest's port is a tap,
// the host's end of its network card.
//
// portFlags are the bridge's settings for a guest's tap. They keep a guest from forging its MAC address and from
// receiving other guests' frames.
var portFlags = []nlmsg.PortFlag{
	{Attr: nl.IFLA_BRPORT_LOCKED, On: 1},        // accept only source MACs that have a static forwarding entry for this port
	{Attr: nl.IFLA_BRPORT_LEARNING, On: 0},      // never create forwarding entries from the guest's frames
	{Attr: nl.IFLA_BRPORT_UNICAST_FLOOD, On: 0}, // all valid MACs are known, so send the guest no frames for unknown MACs
	{Attr: nl.IFLA_BRPORT_MCAST_FLOOD, On: 0},   // send the guest no multicast frames
	{Attr: nl.IFLA_BRPORT_BCAST_FLOOD, On: 0},   // send the guest no broadcast frames
	{Attr: nl.IFLA_BRPORT_PROXYARP_WIFI, On: 1}, // the bridge answers ARP requests on behalf of this guest
	{Attr: nl.IFLA_BRPORT_GUARD, On: 1},         // do not accept spanning tree messages (BPDUs) from the guest
}

// portState is a snapshot of the bridge ports in one namespace.
type portState struct {
	flags    map[int]map[int]byte    // the values of the port flags, by device index and then by netlink attribute
	fdb      map[int][]netlink.Neigh // by device index: the forwarding database, which maps MACs to ports
	fdbPorts map[string]int          // the UDP port to which each forwarding entry of a VXLAN tunnel sends, by fdbKey

	qdiscs map[int][]netlink.Qdisc // by device index: the queueing disciplines, which limit bandwidth
}

// observePorts reads the state of all bridge ports in the calling thread's namespace.
func observePorts() (portState, error) {
	s := portState{map[int]map[int]byte{}, map[int][]netlink.Neigh{}, nil, map[int][]netlink.Qdisc{}}
	qdiscs, err := nlmsg.Retry(func() ([]netlink.Qdisc, error) { return netlink.QdiscList(nil) })
	if err != nil {
		return s, fmt.Errorf("list the queueing disciplines: %w", err)
	}
	for _, q := range qdiscs {
		s.qdiscs[q.Attrs().LinkIndex] = append(s.qdiscs[q.Attrs().LinkIndex], q)
	}

	// The netlink library does not read all of the port flags, so request and parse them here.
	msgs, err := nlmsg.Retry(func() ([][]byte, error) {
		req := nl.NewNetlinkRequest(unix.RTM_GETLINK, unix.NLM_F_DUMP)
		req.AddData(nl.NewIfInfomsg(unix.AF_BRIDGE))
		return req.Execute(unix.NETLINK_ROUTE, 0)
	})
	if err != nil {
		return s, fmt.Errorf("list the bridge ports: %w", err)
	}
	for _, m := range msgs {
		info := nl.DeserializeIfInfomsg(m)
		attrs, err := nl.ParseRouteAttr(m[info.Len():])
		if err != nil {
			return s, fmt.Errorf("parse a bridge port: %w", err)
		}
		for _, a := range attrs {
			if a.Attr.Type != unix.IFLA_PROTINFO|unix.NLA_F_NESTED {
				continue
			}
			flags, err := nl.ParseRouteAttr(a.Value)
			if err != nil {
				return s, fmt.Errorf("parse the flags of a bridge port: %w", err)
			}
			have := map[int]byte{}
			for _, f := range flags {
				if len(f.Value) > 0 {
					have[int(f.Attr.Type)] = f.Value[0]
				}
			}
			s.flags[int(info.Index)] = have
		}
	}

	entries, far, err := listFDB()
	s.fdbPorts = far
	for _, e := range entries {
		s.fdb[e.LinkIndex] = append(s.fdb[e.LinkIndex], e)
	}
	return s, err
}

// hasFlags reports whether the bridge port with the given device index has all the given flag values.
func (s portState) hasFlags(index int, flags []nlmsg.PortFlag) bool {
	for _, f := range flags {
		if v, ok := s.flags[index][f.Attr]; !ok || v != f.On {
			return false
		}
	}
	return true
}

// applyPort attaches a device to its bridge, sets its anti-spoofing protections, rate limits and mirroring, and only
// then brings it up. It runs in the VPC's namespace.
func (k *Kernel) applyPort(link, bridge netlink.Link, p plan.Port, state portState, namespace string) error {
	a := link.Attrs()
	if a.MasterIndex != bridge.Attrs().Index {
		err := k.runStep(fmt.Sprintf("put %s into %s%s", p.Name, p.Bridge, in(namespace)), func() error {
			// Take the device down first. Otherwise it would pass frames before its port flags are set.
			if err := netlink.LinkSetDown(link); err != nil {
				return err
			}
			return netlink.LinkSetMaster(link, bridge)
		})
		if err != nil {
			return err
		}

		if state, err = observePorts(); err != nil {
			return err
		}
		if link, err = netlink.LinkByIndex(a.Index); err != nil {
			return fmt.Errorf("find the port %s: %w", p.Name, err)
		}
	}

	if err := k.applyPortFlags(a.Index, p, state, namespace); err != nil {
		return err
	}
	if err := k.applyFDB(a.Index, p, state.fdb[a.Index], namespace); err != nil {
		return err
	}
	if err := k.applyRate(link, p, state, namespace); err != nil {
		return err
	}
	k.logMirrorError(p, k.applyMirror(link, p, state, namespace))

	return k.applyLink(link, nil, p.MTU, namespace)
}

// ErrUnlocked means that nothing would keep a guest from forging its MAC address: the kernel cannot lock a bridge port
// to one MAC, and the plan has no firewall rules that check the MAC instead. The guest's tap stays down.
var ErrUnlocked = errors.New("the kernel does not support locked bridge ports (Linux 5.18 or newer does), " +
	"and no rule restricts this port to its MAC address")

// applyPortFlags sets the bridge port flags of a tap. It reads them back, because an older kernel silently ignores the
// flags that it does not know.
func (k *Kernel) applyPortFlags(index int, p plan.Port, state portState, namespace string) error {
	flags := portFlags
	if p.MACCheckedByRules { // a firewall rule checks the source MAC, so the port need not be locked to it
		flags = slices.DeleteFunc(slices.Clone(flags), func(f nlmsg.PortFlag) bool { return f.Attr == nl.IFLA_BRPORT_LOCKED })
	}
	if state.hasFlags(index, flags) {
		return nil
	}

	return k.runStep("guard port "+p.Name+in(namespace), func() error {
		if err := k.setPortFlags(index, flags); err != nil {
			return err
		}

		now, err := readPortFlags(index)
		if err != nil {
			return err
		}
		for _, f := range flags {
			if v, ok := now[f.Attr]; ok && v == f.On {
				continue
			}
			if f.Attr == nl.IFLA_BRPORT_LOCKED {
				return ErrUnlocked
			}
			return fmt.Errorf("the kernel did not accept bridge port flag %d", f.Attr)
		}
		return nil
	})
}

// readPortFlags returns the flags of one bridge port, by netlink attribute.
func readPortFlags(index int) (map[int]byte, error) {
	req := nl.NewNetlinkRequest(unix.RTM_GETLINK, unix.NLM_F_ACK)
	msg := nl.NewIfInfomsg(unix.AF_UNSPEC)
	msg.Index = int32(index)
	req.AddData(msg)
	msgs, err := req.Execute(unix.NETLINK_ROUTE, 0)
	if err != nil {
		return nil, err
	}

	out := map[int]byte{}
	for _, m := range msgs {
		flags := nlmsg.Find(m[nl.DeserializeIfInfomsg(m).Len():], unix.IFLA_LINKINFO, nl.IFLA_INFO_SLAVE_DATA)
		if flags == nil {
			return nil, errors.New("the device is not attached to a bridge")
		}
		for attr, value := range nlmsg.Attributes(flags) {
			if len(value) > 0 {
				out[attr] = value[0]
			}
		}
	}
	return out, nil
}

// CanLockPorts reports whether this kernel can lock a bridge port to its MAC address, as Linux can since 5.18. It tests
// the feature once, in a temporary network namespace.
var CanLockPorts = sync.OnceValues(func() (locks bool, err error) {
	err = netns.OnThread(func() error {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return fmt.Errorf("create a network namespace: %w", err)
		}

		bridge := &netlink.Bridge{LinkAttrs: netlink.LinkAttrs{Name: "br"}}
		port := &netlink.Veth{LinkAttrs: netlink.LinkAttrs{Name: "port"}, PeerName: "peer"}
		if err := errors.Join(netlink.LinkAdd(bridge), netlink.LinkAdd(port)); err != nil {
			return fmt.Errorf("create a test bridge and port: %w", err)
		}
		link, err := netlink.LinkByName("port")
		if err != nil {
			return fmt.Errorf("find the test port: %w", err)
		}
		if err := netlink.LinkSetMaster(link, bridge); err != nil {
			return fmt.Errorf("attach the test port to its bridge: %w", err)
		}

		if err := nlmsg.SetPortFlags(link.Attrs().Index, []nlmsg.PortFlag{{Attr: nl.IFLA_BRPORT_LOCKED, On: 1}}); err != nil {
			return fmt.Errorf("lock the test port: %w", err)
		}
		flags, err := readPortFlags(link.Attrs().Index)
		locks = flags[nl.IFLA_BRPORT_LOCKED] == 1
		return err
	})
	return locks, err
})

// setPortFlags sets flags on the bridge port with the given device index. In tests, it can omit the lock flag, as an
// old kernel would.
func (k *Kernel) setPortFlags(index int, flags []nlmsg.PortFlag) error {
	if k.noLockedPorts {
		flags = slices.DeleteFunc(slices.Clone(flags), func(f nlmsg.PortFlag) bool { return f.Attr == nl.IFLA_BRPORT_LOCKED })
	}
	return nlmsg.SetPortFlags(index, flags)
}

// applyFDB makes the guest's MAC the only entry for its tap in the bridge's forwarding database (FDB). The bridge then
// delivers that MAC's frames to the tap and, if the port is locked, accepts no other source MAC from it. index is the
// tap's device index, and list has its current entries.
func (k *Kernel) applyFDB(index int, p plan.Port, list []netlink.Neigh, namespace string) error {
	return k.applyStaticFDB(index, p.Name, []net.HardwareAddr{p.MAC}, list, namespace)
}

// applyStaticFDB makes the bridge's forwarding entries for a port match macs. list has the port's current entries.
func (k *Kernel) applyStaticFDB(index int, port string, macs []net.HardwareAddr, list []netlink.Neigh, namespace string) error {
	found := map[string]bool{}
	for _, e := range list {
		// Skip the entries that belong to the device itself instead of the bridge (NTF_SELF), and the permanent entries
		// that the bridge creates for the MACs of its attached devices.
		if (e.Flags&netlink.NTF_MASTER == 0 && e.MasterIndex == 0) || e.State&netlink.NUD_PERMANENT != 0 || e.Flags&netlink.NTF_SELF != 0 {
			continue
		}

		wanted := slices.ContainsFunc(macs, func(m net.HardwareAddr) bool { return bytes.Equal(m, e.HardwareAddr) })
		if wanted && e.State&netlink.NUD_NOARP != 0 {
			if e.Vlan == 0 { // ignore the unused copy for VLAN 1 that a kernel with VLAN support adds
				found[e.HardwareAddr.String()] = true
			}
			continue
		}

		e.Flags, e.Family = netlink.NTF_MASTER, unix.AF_BRIDGE
		err := k.runStep(fmt.Sprintf("delete fdb entry %s of %s%s", e.HardwareAddr, port, in(namespace)), func() error {
			return netlink.NeighDel(&e)
		})
		if err != nil && !errors.Is(err, unix.ENOENT) {
			return err
		}
	}

	for _, mac := range macs {
		if found[mac.String()] {
			continue
		}
		if err := k.addStaticFDB(index, port, mac, namespace); err != nil {
			return err
		}
	}
	return nil
}

// addStaticFDB adds a forwarding entry that never expires. In a bridge's FDB, the state NUD_NOARP means "static".
func (k *Kernel) addStaticFDB(index int, port string, mac net.HardwareAddr, namespace string) error {
	return k.runStep(fmt.Sprintf("add fdb entry %s to %s%s", mac, port, in(namespace)), func() error {
		return netlink.NeighSet(&netlink.Neigh{
			LinkIndex: index, Family: unix.AF_BRIDGE, Flags: netlink.NTF_MASTER,
			State: netlink.NUD_NOARP, HardwareAddr: mac,
		})
	})
}
