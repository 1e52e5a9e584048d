package kernel

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os/exec"
	"slices"
	"sync"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// tunnelFlags are the settings that a VXLAN device has as a port of its bridge (a virtual switch). The device carries a
// subnet's frames to other hosts inside UDP packets. The plan lists every remote MAC, so the bridge need not learn MACs
// from this port, or flood it with broadcasts and frames for unknown MACs. Unlike a guest's port, it accepts any source
// MAC, because routed packets arrive with the router's.
var tunnelFlags = []nlmsg.PortFlag{
	{Attr: nl.IFLA_BRPORT_LEARNING, On: 0},
	{Attr: nl.IFLA_BRPORT_UNICAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_MCAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_BCAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_PROXYARP_WIFI, On: 1}, // the bridge answers ARP requests on behalf of the remote guests
	{Attr: nl.IFLA_BRPORT_GUARD, On: 1},         // do not accept spanning tree messages (BPDUs) from the tunnel
}

// applyTunnel creates a VXLAN device, attaches it to its bridge, and sets its tunnelFlags and forwarding entries before
// it brings the device up. link is the existing device or nil, and ports is a snapshot of the bridges' ports. It runs
// in the VPC's namespace. A device with the wrong network identifier (VNI) or local address is recreated, because
// neither can be changed.
func (k *Kernel) applyTunnel(link, bridge netlink.Link, t plan.Tunnel, ports portState, namespace string) error {
	if v, ok := link.(*netlink.Vxlan); link != nil && (!ok || !tunnelMatches(v, t)) {
		if err := k.runStep("delete link "+t.Name+in(namespace), func() error { return netlink.LinkDel(link) }); err != nil {
			return err
		}
		link = nil
	}

	var err error
	if link == nil {
		if err := k.runStep("create tunnel "+t.Name+in(namespace), func() error { return k.createTunnel(t) }); err != nil {
			return err
		}
		if link, err = netlink.LinkByName(t.Name); err != nil {
			return fmt.Errorf("find the new tunnel %s: %w", t.Name, err)
		}
	}

	index := link.Attrs().Index
	if link.Attrs().MasterIndex != bridge.Attrs().Index {
		err := k.runStep(fmt.Sprintf("put %s into %s%s", t.Name, t.Bridge, in(namespace)), func() error {
			return errors.Join(netlink.LinkSetDown(link), netlink.LinkSetMaster(link, bridge))
		})
		if err != nil {
			return err
		}
		if link, err = netlink.LinkByIndex(index); err != nil {
			return fmt.Errorf("find the tunnel %s: %w", t.Name, err)
		}
		if ports, err = observePorts(); err != nil {
			return err
		}
	}

	if !ports.hasFlags(index, tunnelFlags) {
		if err := k.runStep("guard port "+t.Name+in(namespace), func() error { return nlmsg.SetPortFlags(index, tunnelFlags) }); err != nil {
			return err
		}
	}

	// Each remote MAC needs two forwarding entries: one makes the bridge send its frames to the tunnel, and one tells
	// the tunnel which host has the MAC.
	var macs []net.HardwareAddr
	for _, f := range t.Entries {
		macs = append(macs, f.MAC)
	}
	if err := k.applyRemoteFDB(index, t, ports.fdb[index], ports.fdbPorts, namespace); err != nil {
		return err
	}
	if err := k.applyStaticFDB(index, t.Name, macs, ports.fdb[index], namespace); err != nil {
		return err
	}

	return k.applyLink(link, nil, t.MTU, namespace)
}

// tunnelMatches reports whether an existing VXLAN device has the planned settings.
func tunnelMatches(v *netlink.Vxlan, t plan.Tunnel) bool {
	local, _ := netip.AddrFromSlice(v.SrcAddr.To4())
	return v.VxlanId == t.VNI && local == t.Local && v.Port == t.Port && !v.Learning
}

// createTunnel creates a VXLAN device in the calling thread's namespace. It sends the request from the host's
// namespace, because the device's UDP socket stays where the request came from, and must reach other hosts. One request
// both creates and places the device, so a crash cannot leave it in the host's namespace.
func (k *Kernel) createTunnel(t plan.Tunnel) error {
	here, err := netns.Current()
	if err != nil {
		return err
	}
	defer here.Close()

	return netns.OnThread(func() error {
		if err := unix.Setns(int(k.hostNetns.Fd()), unix.CLONE_NEWNET); err != nil {
			return err
		}
		err := netlink.LinkAdd(&netlink.Vxlan{
			LinkAttrs: netlink.LinkAttrs{Name: t.Name, MTU: t.MTU, TxQLen: -1, Namespace: netlink.NsFd(int(here.Fd()))},
			VxlanId:   t.VNI, SrcAddr: t.Local.AsSlice(), Port: t.Port, Learning: false,
		})
		if errors.Is(err, unix.EADDRINUSE) {
			return fmt.Errorf("%w: UDP port %d is in use by another program (see ss -lnup; ip -d link show type vxlan): "+
				"choose another --tunnel-port for this host", err, t.Port)
		}
		return err
	})
}

// applyRemoteFDB makes a VXLAN device's forwarding database (FDB) match the plan. Each entry maps a MAC address to the
// host that has it. index is the device's index, list has its current entries, and ports has their UDP ports, by
// fdbKey.
func (k *Kernel) applyRemoteFDB(index int, t plan.Tunnel, list []netlink.Neigh, ports map[string]int, namespace string) error {
	have := map[string]plan.FDBEntry{}
	for _, e := range list {
		if e.Flags&netlink.NTF_SELF == 0 || e.IP == nil {
			continue
		}
		to, _ := netip.AddrFromSlice(e.IP.To4())
		is := plan.FDBEntry{MAC: e.HardwareAddr, Host: to, Port: cmp.Or(ports[fdbKey(e)], t.Port)}
		if slices.ContainsFunc(t.Entries, func(f plan.FDBEntry) bool { return sameFDBEntry(f, is) }) {
			have[e.HardwareAddr.String()] = is
			continue
		}
		if slices.ContainsFunc(t.Entries, func(f plan.FDBEntry) bool { return bytes.Equal(f.MAC, e.HardwareAddr) }) {
			continue // replaced atomically below, so that no packet is lost
		}

		e.Flags, e.Family = netlink.NTF_SELF, unix.AF_BRIDGE
		err := k.runStep(fmt.Sprintf("delete fdb entry %s at %s on %s%s", e.HardwareAddr, to, t.Name, in(namespace)), func() error {
			return netlink.NeighDel(&e)
		})
		if err != nil && !errors.Is(err, unix.ENOENT) {
			return err
		}
	}

	for _, f := range t.Entries {
		if sameFDBEntry(have[f.MAC.String()], f) {
			continue
		}
		if err := k.setFDBEntry(index, t.Name, f, namespace); err != nil {
			return err
		}
	}
	return nil
}

// ndaPort is the netlink attribute NDA_PORT. It overrides the device's UDP destination port for one forwarding entry.
const ndaPort = 6

// setFDBEntry tells a VXLAN device to which host and UDP port it must send the frames for a MAC.
func (k *Kernel) setFDBEntry(index int, tunnel string, f plan.FDBEntry, namespace string) error {
	return k.runStep(fmt.Sprintf("set fdb entry %s at %s on %s%s", f.MAC, f.Endpoint(), tunnel, in(namespace)), func() error {
		return addFDBEntry(index, f, unix.NLM_F_REPLACE)
	})
}

// addFDBEntry writes a forwarding entry of the VXLAN device with that index. flags are extra netlink flags. It uses a
// raw netlink request, because the library cannot set an entry's UDP port.
func addFDBEntry(index int, f plan.FDBEntry, flags int) error {
	req := nl.NewNetlinkRequest(unix.RTM_NEWNEIGH, unix.NLM_F_CREATE|unix.NLM_F_ACK|flags)
	req.AddData(&netlink.Ndmsg{
		Family: unix.AF_BRIDGE, Index: uint32(index), State: netlink.NUD_PERMANENT | netlink.NUD_NOARP, Flags: netlink.NTF_SELF,
	})
	req.AddData(nl.NewRtAttr(netlink.NDA_DST, f.Host.AsSlice()))
	req.AddData(nl.NewRtAttr(netlink.NDA_LLADDR, f.MAC))
	req.AddData(nl.NewRtAttr(ndaPort, binary.BigEndian.AppendUint16(nil, uint16(f.Port))))
	_, err := req.Execute(unix.NETLINK_ROUTE, 0)
	return err
}

// fdbKey returns a map key that identifies a VXLAN forwarding entry.
func fdbKey(e netlink.Neigh) string {
	return fmt.Sprint(e.LinkIndex, " ", e.HardwareAddr, " ", e.IP)
}

// listFDB returns the forwarding entries of all bridges and VXLAN devices, which say where the frames for a MAC go. The
// map has the UDP ports of the entries that set one, by fdbKey.
func listFDB() ([]netlink.Neigh, map[string]int, error) {
	msgs, err := nlmsg.Retry(func() ([][]byte, error) {
		req := nl.NewNetlinkRequest(unix.RTM_GETNEIGH, unix.NLM_F_DUMP)
		req.AddData(&netlink.Ndmsg{Family: unix.AF_BRIDGE})
		return req.Execute(unix.NETLINK_ROUTE, 0)
	})
	if err != nil {
		return nil, nil, fmt.Errorf("list the forwarding entries: %w", err)
	}

	var list []netlink.Neigh
	ports := map[string]int{}
	for _, m := range msgs {
		e, err := netlink.NeighDeserialize(m)
		if err != nil {
			return nil, nil, fmt.Errorf("parse a forwarding entry: %w", err)
		}
		list = append(list, *e)
		if e.Flags&netlink.NTF_SELF == 0 || e.IP == nil {
			continue
		}

		attrs, err := nl.ParseRouteAttr(m[new(netlink.Ndmsg).Len():])
		if err != nil {
			return nil, nil, fmt.Errorf("parse the attributes of a forwarding entry: %w", err)
		}
		for _, a := range attrs {
			if a.Attr.Type == ndaPort && len(a.Value) == 2 {
				ports[fdbKey(*e)] = int(binary.BigEndian.Uint16(a.Value))
			}
		}
	}
	return list, ports, nil
}

// deleteFDBEntry deletes both forwarding entries of a remote MAC: the tunnel's, which says which host has the MAC, and
// the bridge's, which leads to the tunnel.
func (k *Kernel) deleteFDBEntry(index int, tunnel string, f plan.FDBEntry, namespace string) error {
	return k.runStep(fmt.Sprintf("delete fdb entries %s at %s on %s%s", f.MAC, f.Host, tunnel, in(namespace)), func() error {
		entry := netlink.Neigh{LinkIndex: index, Family: unix.AF_BRIDGE, Flags: netlink.NTF_SELF, HardwareAddr: f.MAC, IP: f.Host.AsSlice()}
		if err := netlink.NeighDel(&entry); err != nil {
			return err
		}
		entry.Flags, entry.IP = netlink.NTF_MASTER, nil
		return netlink.NeighDel(&entry)
	})
}

// CanMatchVNI reports whether iptables can match on a VXLAN packet's network identifier (VNI), which requires the
// kernel module u32. It tests that once, in a temporary network namespace. If the result is false, the caller must set
// plan.Host.NoVNIMatch, so that the plan has no such rules.
var CanMatchVNI = sync.OnceValue(func() bool {
	return worksInScratchNamespace(func() error {
		return exec.Command("iptables", "-A", "INPUT", "-p", "udp", "-m", "u32", "--u32", "0>>22&0x3C@12>>8=1", "-j", "DROP").Run()
	})
})
