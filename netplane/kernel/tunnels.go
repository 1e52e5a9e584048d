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

// tunnelFlags of a VXLAN device in a bridge: it learns nothing and floods nothing. Source
// MACs are not bound to it, as packets that were routed bear the router's.
var tunnelFlags = []nlmsg.PortFlag{
	{Attr: nl.IFLA_BRPORT_LEARNING, On: 0},
	{Attr: nl.IFLA_BRPORT_UNICAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_MCAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_BCAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_PROXYARP_WIFI, On: 1}, // the bridge answers ARP for the guests behind it
	{Attr: nl.IFLA_BRPORT_GUARD, On: 1},
}

// applyTunnel has the device as planned, guarded before it comes up. It runs in the
// namespace. A device with another VNI or address is made again: neither can be changed.
func (k *Kernel) applyTunnel(link, bridge netlink.Link, t plan.Tunnel, ports portState, namespace string) error {
	if v, ok := link.(*netlink.Vxlan); link != nil && (!ok || !isTunnel(v, t)) {
		if err := k.do("delete link "+t.Name+in(namespace), func() error { return netlink.LinkDel(link) }); err != nil {
			return err
		}
		link = nil
	}
	var err error
	if link == nil {
		if err := k.do("create tunnel "+t.Name+in(namespace), func() error { return k.createTunnel(t) }); err != nil {
			return err
		}
		if link, err = netlink.LinkByName(t.Name); err != nil {
			return err
		}
	}
	index := link.Attrs().Index
	if link.Attrs().MasterIndex != bridge.Attrs().Index {
		err := k.do(fmt.Sprintf("put %s into %s%s", t.Name, t.Bridge, in(namespace)), func() error {
			return errors.Join(netlink.LinkSetDown(link), netlink.LinkSetMaster(link, bridge))
		})
		if err != nil {
			return err
		}
		if link, err = netlink.LinkByIndex(index); err != nil {
			return err
		}
		if ports, err = observePorts(); err != nil {
			return err
		}
	}
	if !ports.has(index, tunnelFlags) {
		if err := k.do("guard port "+t.Name+in(namespace), func() error { return nlmsg.SetPortFlags(index, tunnelFlags) }); err != nil {
			return err
		}
	}
	var macs []net.HardwareAddr
	for _, f := range t.Entries {
		macs = append(macs, f.MAC)
	}
	if err := k.applyFar(index, t, ports.fdb[index], ports.fdbPorts, namespace); err != nil {
		return err
	}
	if err := k.applyStatic(index, t.Name, macs, ports.fdb[index], namespace); err != nil {
		return err
	}
	return k.applyLink(link, nil, t.MTU, namespace)
}

func isTunnel(v *netlink.Vxlan, t plan.Tunnel) bool {
	local, _ := netip.AddrFromSlice(v.SrcAddr.To4())
	return v.VxlanId == t.VNI && local == t.Local && v.Port == t.Port && !v.Learning
}

// createTunnel makes the device in the calling thread's namespace at once, with its outer
// side in the host's: a device that were made there and moved could be left behind.
func (k *Kernel) createTunnel(t plan.Tunnel) error {
	here, err := netns.Current()
	if err != nil {
		return err
	}
	defer here.Close()
	return netns.OnThread(func() error {
		if err := unix.Setns(int(k.host.Fd()), unix.CLONE_NEWNET); err != nil {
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

// applyFar makes the device's own entries, which say where a MAC is, those of the plan.
func (k *Kernel) applyFar(index int, t plan.Tunnel, list []netlink.Neigh, ports map[string]int, namespace string) error {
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
			continue // it is replaced below: a moment without it would lose packets
		}
		e.Flags, e.Family = netlink.NTF_SELF, unix.AF_BRIDGE
		err := k.do(fmt.Sprintf("delete fdb entry %s at %s on %s%s", e.HardwareAddr, to, t.Name, in(namespace)), func() error {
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

// ndaPort is the attribute of an entry whose packets go to another port than the device's.
const ndaPort = 6

// setFDBEntry says where the packets to a MAC go. The library knows no ports of entries.
func (k *Kernel) setFDBEntry(index int, tunnel string, f plan.FDBEntry, namespace string) error {
	return k.do(fmt.Sprintf("set fdb entry %s at %s on %s%s", f.MAC, f.At(), tunnel, in(namespace)), func() error {
		return addFDBEntry(index, f, unix.NLM_F_REPLACE)
	})
}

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

// fdbKey tells entries of tunnels apart.
func fdbKey(e netlink.Neigh) string {
	return fmt.Sprint(e.LinkIndex, " ", e.HardwareAddr, " ", e.IP)
}

// listFDB returns the entries of bridges and tunnels, and the ports of those that have one.
func listFDB() ([]netlink.Neigh, map[string]int, error) {
	msgs, err := nlmsg.Retry(func() ([][]byte, error) {
		req := nl.NewNetlinkRequest(unix.RTM_GETNEIGH, unix.NLM_F_DUMP)
		req.AddData(&netlink.Ndmsg{Family: unix.AF_BRIDGE})
		return req.Execute(unix.NETLINK_ROUTE, 0)
	})
	if err != nil {
		return nil, nil, err
	}
	var list []netlink.Neigh
	ports := map[string]int{}
	for _, m := range msgs {
		e, err := netlink.NeighDeserialize(m)
		if err != nil {
			return nil, nil, err
		}
		list = append(list, *e)
		if e.Flags&netlink.NTF_SELF == 0 || e.IP == nil {
			continue
		}
		attrs, err := nl.ParseRouteAttr(m[new(netlink.Ndmsg).Len():])
		if err != nil {
			return nil, nil, err
		}
		for _, a := range attrs {
			if a.Attr.Type == ndaPort && len(a.Value) == 2 {
				ports[fdbKey(*e)] = int(binary.BigEndian.Uint16(a.Value))
			}
		}
	}
	return list, ports, nil
}

// deleteFDBEntry takes both entries of a MAC away: where it is, and that its port may send it.
func (k *Kernel) deleteFDBEntry(index int, tunnel string, f plan.FDBEntry, namespace string) error {
	return k.do(fmt.Sprintf("delete fdb entries %s at %s on %s%s", f.MAC, f.Host, tunnel, in(namespace)), func() error {
		entry := netlink.Neigh{LinkIndex: index, Family: unix.AF_BRIDGE, Flags: netlink.NTF_SELF, HardwareAddr: f.MAC, IP: f.Host.AsSlice()}
		if err := netlink.NeighDel(&entry); err != nil {
			return err
		}
		entry.Flags, entry.IP = netlink.NTF_MASTER, nil
		return netlink.NeighDel(&entry)
	})
}

// ReadsVNI says whether filters can tell tunnels apart by their network identifier, by trying it
// in a namespace of its own. Without it plan.Host's MixedTunnels is to be set.
var ReadsVNI = sync.OnceValue(func() bool {
	return netns.OnThread(func() error {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return err
		}
		return exec.Command("iptables", "-A", "INPUT", "-p", "udp", "-m", "u32", "--u32", "0>>22&0x3C@12>>8=1", "-j", "DROP").Run()
	}) == nil
})
