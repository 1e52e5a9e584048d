package kernel

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"regexp"
	"slices"
	"sync"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// portFlags of a tap in a bridge, which plan's DESIGN.md gives the reasons for.
var portFlags = []nlmsg.PortFlag{
	{Attr: nl.IFLA_BRPORT_LOCKED, On: 1},        // only MACs of static entries may send
	{Attr: nl.IFLA_BRPORT_LEARNING, On: 0},      // and nothing makes such an entry but us
	{Attr: nl.IFLA_BRPORT_UNICAST_FLOOD, On: 0}, // every MAC is known: nothing to flood
	{Attr: nl.IFLA_BRPORT_MCAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_BCAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_PROXYARP_WIFI, On: 1}, // the bridge answers ARP for this guest
	{Attr: nl.IFLA_BRPORT_GUARD, On: 1},         // no BPDUs
}

// portState is what bridges of the calling thread's namespace know of their ports.
type portState struct {
	flags    map[int]map[int]byte // by index of the device, then by attribute
	fdb      map[int][]netlink.Neigh
	fdbPorts map[string]int // ports of tunnels' entries, by fdbKey

	qdiscs map[int][]netlink.Qdisc
}

func observePorts() (portState, error) {
	s := portState{map[int]map[int]byte{}, map[int][]netlink.Neigh{}, nil, map[int][]netlink.Qdisc{}}
	qdiscs, err := nlmsg.Retry(func() ([]netlink.Qdisc, error) { return netlink.QdiscList(nil) })
	if err != nil {
		return s, err
	}
	for _, q := range qdiscs {
		s.qdiscs[q.Attrs().LinkIndex] = append(s.qdiscs[q.Attrs().LinkIndex], q)
	}
	msgs, err := nlmsg.Retry(func() ([][]byte, error) {
		req := nl.NewNetlinkRequest(unix.RTM_GETLINK, unix.NLM_F_DUMP)
		req.AddData(nl.NewIfInfomsg(unix.AF_BRIDGE))
		return req.Execute(unix.NETLINK_ROUTE, 0)
	})
	if err != nil {
		return s, err
	}
	for _, m := range msgs {
		info := nl.DeserializeIfInfomsg(m)
		attrs, err := nl.ParseRouteAttr(m[info.Len():])
		if err != nil {
			return s, err
		}
		for _, a := range attrs {
			if a.Attr.Type != unix.IFLA_PROTINFO|unix.NLA_F_NESTED {
				continue
			}
			flags, err := nl.ParseRouteAttr(a.Value)
			if err != nil {
				return s, err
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

func (s portState) has(index int, flags []nlmsg.PortFlag) bool {
	for _, f := range flags {
		if v, ok := s.flags[index][f.Attr]; !ok || v != f.On {
			return false
		}
	}
	return true
}

// applyPort puts the device into its bridge with everything that guards it, and only
// then brings it up. It runs in the namespace.
func (k *Kernel) applyPort(link, bridge netlink.Link, p plan.Port, state portState, namespace string) error {
	a := link.Attrs()
	if a.MasterIndex != bridge.Attrs().Index {
		err := k.do(fmt.Sprintf("put %s into %s%s", p.Name, p.Bridge, in(namespace)), func() error {
			// Down first: one that is up would be in the bridge without its flags.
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
			return err
		}
	}
	if err := k.guardTap(a.Index, p, state, namespace); err != nil {
		return err
	}
	if err := k.applyFDB(a.Index, p, state.fdb[a.Index], namespace); err != nil {
		return err
	}
	if err := k.applyRate(link, p, state, namespace); err != nil {
		return err
	}
	k.tolerateMirror(p, k.applyMirror(link, p, state, namespace))
	return k.applyLink(link, nil, p.MTU, namespace)
}

// ErrUnlocked means that the kernel's bridges do not hold a port to its MAC, and that the plan
// has no rules which do (plan.Host's Unlocked). The port stays down.
var ErrUnlocked = errors.New("the kernel does not support locked bridge ports (Linux 5.18 or newer does), " +
	"and no rule restricts this port to its MAC address")

// guardTap has the flags of a tap's port in force before it comes up. An older kernel takes
// those that it does not know and does nothing, so they are read back.
func (k *Kernel) guardTap(index int, p plan.Port, state portState, namespace string) error {
	flags := portFlags
	if p.Ruled {
		flags = slices.DeleteFunc(slices.Clone(flags), func(f nlmsg.PortFlag) bool { return f.Attr == nl.IFLA_BRPORT_LOCKED })
	}
	if state.has(index, flags) {
		return nil
	}
	return k.do("guard port "+p.Name+in(namespace), func() error {
		if err := k.setFlags(index, flags); err != nil {
			return err
		}
		now, err := flagsOf(index)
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

// flagsOf reads the flags of one port.
func flagsOf(index int) (map[int]byte, error) {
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

// LocksPorts says whether this kernel's bridges can hold a port to its MAC, by trying it in a
// namespace of its own. Linux can since 5.18.
var LocksPorts = sync.OnceValues(func() (locks bool, err error) {
	err = netns.OnThread(func() error {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return err
		}
		bridge := &netlink.Bridge{LinkAttrs: netlink.LinkAttrs{Name: "br"}}
		port := &netlink.Veth{LinkAttrs: netlink.LinkAttrs{Name: "port"}, PeerName: "peer"}
		if err := errors.Join(netlink.LinkAdd(bridge), netlink.LinkAdd(port)); err != nil {
			return err
		}
		link, err := netlink.LinkByName("port")
		if err != nil {
			return err
		}
		if err := netlink.LinkSetMaster(link, bridge); err != nil {
			return err
		}
		if err := nlmsg.SetPortFlags(link.Attrs().Index, []nlmsg.PortFlag{{Attr: nl.IFLA_BRPORT_LOCKED, On: 1}}); err != nil {
			return err
		}
		flags, err := flagsOf(link.Attrs().Index)
		locks = flags[nl.IFLA_BRPORT_LOCKED] == 1
		return err
	})
	return locks, err
})

// setFlags is nlmsg.SetPortFlags, by an old kernel in tests.
func (k *Kernel) setFlags(index int, flags []nlmsg.PortFlag) error {
	if k.old {
		flags = slices.DeleteFunc(slices.Clone(flags), func(f nlmsg.PortFlag) bool { return f.Attr == nl.IFLA_BRPORT_LOCKED })
	}
	return nlmsg.SetPortFlags(index, flags)
}

// applyFDB makes the guest's MAC the only one that the port may send from.
func (k *Kernel) applyFDB(index int, p plan.Port, list []netlink.Neigh, namespace string) error {
	return k.applyStatic(index, p.Name, []net.HardwareAddr{p.MAC}, list, namespace)
}

// applyStatic makes the bridge's entries for a port these ones.
func (k *Kernel) applyStatic(index int, port string, macs []net.HardwareAddr, list []netlink.Neigh, namespace string) error {
	found := map[string]bool{}
	for _, e := range list {
		// NTF_SELF entries are the device's own; permanent ones the bridge's.
		if (e.Flags&netlink.NTF_MASTER == 0 && e.MasterIndex == 0) || e.State&netlink.NUD_PERMANENT != 0 || e.Flags&netlink.NTF_SELF != 0 {
			continue
		}
		wanted := slices.ContainsFunc(macs, func(m net.HardwareAddr) bool { return bytes.Equal(m, e.HardwareAddr) })
		if wanted && e.State&netlink.NUD_NOARP != 0 {
			if e.Vlan == 0 { // a kernel with VLAN filtering adds an unused copy for VLAN 1
				found[e.HardwareAddr.String()] = true
			}
			continue
		}
		e.Flags, e.Family = netlink.NTF_MASTER, unix.AF_BRIDGE
		err := k.do(fmt.Sprintf("delete fdb entry %s of %s%s", e.HardwareAddr, port, in(namespace)), func() error {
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
		if err := k.setStatic(index, port, mac, namespace); err != nil {
			return err
		}
	}
	return nil
}

func (k *Kernel) setStatic(index int, port string, mac net.HardwareAddr, namespace string) error {
	return k.do(fmt.Sprintf("add fdb entry %s to %s%s", mac, port, in(namespace)), func() error {
		return netlink.NeighSet(&netlink.Neigh{
			LinkIndex: index, Family: unix.AF_BRIDGE, Flags: netlink.NTF_MASTER,
			State: netlink.NUD_NOARP, HardwareAddr: mac,
		})
	})
}

// isTapName tells whether a device in the host's namespace can be a tap of ours.
func (k *Kernel) isTapName(name string) bool {
	ok, _ := regexp.MatchString(`^`+regexp.QuoteMeta(plan.TapPattern(k.cfg.Prefix))+`[0-9a-f]{9}$`, name)
	return ok
}

func (k *Kernel) gatewayPattern() string {
	name := plan.GatewayName(k.cfg.Prefix, "vpc-00000000000000000")
	return name[:len(name)-9]
}

// CreateTap makes the persistent tap name in the host's namespace, ready for libvirt
// to open (<interface type='ethernet'><target dev='...' managed='no'/>). A tap that
// is already there, in whatever namespace, and that nobody has open is made again.
func (k *Kernel) CreateTap(_ context.Context, name string) error { return k.createTap(name, 0) }

// CreateMultiqueueTap is CreateTap for an interface with several queues. The kernel refuses to open a tap as the other kind.
func (k *Kernel) CreateMultiqueueTap(_ context.Context, name string) error {
	return k.createTap(name, unix.IFF_MULTI_QUEUE)
}

func (k *Kernel) createTap(name string, flags uint16) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.steps = nil
	if !k.isTapName(name) {
		return fmt.Errorf("%q is not a Mica tap name (see plan.TapName)", name)
	}
	if err := k.deleteTap(name, true); err != nil {
		return err
	}
	return k.do("create tap "+name, func() error { return makeTap(name, flags) })
}

// DeleteTap removes a tap wherever it is. One that doesn't exist is no error.
func (k *Kernel) DeleteTap(ctx context.Context, name string) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.steps = nil
	if !k.isTapName(name) {
		return fmt.Errorf("%q is not a Mica tap name (see plan.TapName)", name)
	}
	return k.deleteTap(name, false)
}

// deleteTap looks in the host's namespace, in those of all VPCs, and in that of the LANs.
func (k *Kernel) deleteTap(name string, onlyIdle bool) error {
	del := func(where string) func() error {
		return func() error {
			link, err := netlink.LinkByName(name)
			if errors.As(err, &netlink.LinkNotFoundError{}) {
				return nil
			}
			if err != nil {
				return err
			}
			if onlyIdle && link.Type() == "tuntap" && tapBusy(name) {
				return fmt.Errorf("tap %s%s: %w", name, in(where), ErrTapBusy)
			}
			return k.do("delete tap "+name+in(where), func() error { return netlink.LinkDel(link) })
		}
	}
	names, err := k.ownNamespaces()
	if err != nil {
		return err
	}
	errs := []error{del("")()}
	for _, ns := range append(names, plan.LANNamespaceName(k.cfg.Prefix)) {
		if netns.Exists(ns) {
			errs = append(errs, netns.In(ns, del(ns)))
		}
	}
	return errors.Join(errs...)
}

// openTap attaches to a tap, making it when it doesn't exist.
func openTap(name string, flags uint16) (*os.File, error) {
	f, err := os.OpenFile("/dev/net/tun", os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	ifr, err := unix.NewIfreq(name)
	if err != nil {
		f.Close()
		return nil, err
	}
	ifr.SetUint16(unix.IFF_TAP | unix.IFF_NO_PI | unix.IFF_VNET_HDR | flags)
	if err := unix.IoctlIfreq(int(f.Fd()), unix.TUNSETIFF, ifr); err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// tapBusy reports whether a process has a tap open.
func tapBusy(name string) bool {
	f, err := openTap(name, 0)
	if err == nil {
		f.Close()
	}
	if errors.Is(err, unix.EINVAL) { // a multiqueue tap: opening it as one would succeed, and take packets from the guest
		queues, err := openQueues(name)
		return err != nil || queues > 0
	}
	return errors.Is(err, unix.EBUSY)
}

// openQueues counts the descriptors of a multiqueue tap. QEMU disables those that the guest does not use.
func openQueues(name string) (int, error) {
	req := nl.NewNetlinkRequest(unix.RTM_GETLINK, unix.NLM_F_ACK)
	req.AddData(nl.NewIfInfomsg(unix.AF_UNSPEC))
	req.AddData(nl.NewRtAttr(unix.IFLA_IFNAME, nl.ZeroTerminated(name)))
	msgs, err := req.Execute(unix.NETLINK_ROUTE, 0)
	queues := 0
	for _, m := range msgs {
		data := nlmsg.Find(m[unix.SizeofIfInfomsg:], unix.IFLA_LINKINFO, nl.IFLA_INFO_DATA)
		for attr, value := range nlmsg.Attributes(data) {
			if attr == unix.IFLA_TUN_NUM_QUEUES || attr == unix.IFLA_TUN_NUM_DISABLED_QUEUES {
				queues += int(nl.NativeEndian().Uint32(value))
			}
		}
	}
	return queues, err
}

// makeTap makes a tap that outlives us and that only root may open: /dev/net/tun
// itself is open to all, and a tap without an owner would be too.
func makeTap(name string, flags uint16) error {
	f, err := openTap(name, flags)
	if err != nil {
		return err
	}
	defer f.Close()
	if err := unix.IoctlSetInt(int(f.Fd()), unix.TUNSETOWNER, 0); err != nil {
		return err
	}
	return unix.IoctlSetInt(int(f.Fd()), unix.TUNSETPERSIST, 1)
}

// MoveTap brings a tap that QEMU opened into the namespace of its VPC, protects its
// bridge port and then brings it up. A tap that is there already is only checked.
// The tap of a local network interface goes into the LAN namespace instead.
func (k *Kernel) MoveTap(ctx context.Context, name, vpcID string) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.steps = nil
	if p, local := k.lan.applied.Port(name); local {
		return k.moveLANTap(p)
	}
	n, ok := k.applied[vpcID]
	i := slices.IndexFunc(n.Ports, func(p plan.Port) bool { return p.Name == name })
	if !ok || i < 0 {
		return fmt.Errorf("move tap %s into %s: %w", name, vpcID, ErrNotPlanned)
	}
	if err := k.moveLink(name, n.Name); err != nil {
		return err
	}
	return netns.In(n.Name, func() error {
		link, err := netlink.LinkByName(name)
		if err != nil {
			return fmt.Errorf("tap %s%s: %w", name, in(n.Name), err)
		}
		state, err := observePorts()
		if err != nil {
			return err
		}
		bridge, err := netlink.LinkByName(n.Ports[i].Bridge)
		if err != nil {
			return fmt.Errorf("bridge %s%s: %w", n.Ports[i].Bridge, in(n.Name), err)
		}
		return k.applyPort(link, bridge, n.Ports[i], state, n.Name)
	})
}

// moveLink takes a device out of the host's namespace, if it is there.
func (k *Kernel) moveLink(name, namespace string) error {
	link, err := netlink.LinkByName(name)
	if errors.As(err, &netlink.LinkNotFoundError{}) {
		return nil
	}
	if err != nil {
		return err
	}
	ns, err := netns.Open(namespace)
	if err != nil {
		return err
	}
	defer ns.Close()
	return k.do("move "+name+" to "+namespace, func() error {
		// Down, so that it doesn't arrive there running.
		if err := netlink.LinkSetDown(link); err != nil {
			return err
		}
		return netlink.LinkSetNsFd(link, int(ns.Fd()))
	})
}
