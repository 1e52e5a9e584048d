package kernel

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// A mirror sends copies of a guest's frames to other interfaces, wrapped in VXLAN (UDP) packets. Each destination is
// one session. The mirror's devices have a very large MTU, so that they accept any frame; the VPC fragments a copy that
// is too large.
const (
	mirrorMTU     = 65000          // the MTU of the veth that carries the wrapped copies
	mirrorCopyMTU = mirrorMTU - 50 // the MTU of the VXLAN devices, which add 50 bytes of headers
	mirrorOutLink = "out"          // the name of the veth's end in the mirror's namespace
)

// applyMirror sets up traffic mirroring for a guest's interface p. It runs in the VPC's namespace. Filters on the tap,
// the host's end of that interface, copy the selected frames to VXLAN devices, which send through a separate namespace.
// A veth (a virtual cable) brings the wrapped copies back, and injects them at the tap as if the guest had sent them.
//
// Any difference causes the whole mirror to be rebuilt. A hash of the configuration is stored last, in the veth's alias
// (a free-text field), so a restarted agent recognizes a complete mirror.
func (k *Kernel) applyMirror(tap netlink.Link, p plan.Port, state portState, namespace string) error {
	index := tap.Attrs().Index
	if !p.Mirror.Active() {
		if !slices.ContainsFunc(state.qdiscs[index], func(q netlink.Qdisc) bool { return q.Type() == "clsact" }) {
			return nil
		}
		return k.removeMirrorFilters(tap, namespace)
	}

	stamp := fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, index, p.MAC, p.Mirror)))
	if intact, err := mirrorIntact(tap, p.Mirror, stamp); intact || err != nil {
		return err
	}

	if err := k.removeMirrorFilters(tap, namespace); err != nil {
		return err
	}
	return k.runStep("mirror "+p.Name+in(namespace), func() error { return buildMirror(tap, p, stamp) })
}

// logMirrorError logs err, unless it is nil. A mirror's failure is only logged, because it must not take the guest's
// network down. The next Apply tries again.
func (k *Kernel) logMirrorError(p plan.Port, err error) {
	if err != nil {
		k.log.Warn("traffic is not mirrored; the kernel needs cls_bpf and act_mirred", "interface_id", p.ENI, "err", err)
	}
}

// mirrorIntact reports whether a mirror was built with the configuration hash stamp, and still has all its devices and
// filters.
func mirrorIntact(tap netlink.Link, m plan.Mirror, stamp string) (bool, error) {
	veth, err := netlink.LinkByName(m.Link)
	if err != nil || veth.Attrs().Alias != stamp || !netns.Exists(m.Namespace) {
		return false, nil
	}

	want := 0
	for _, c := range m.Copies {
		if !c.Target.IsValid() {
			continue
		}
		if l, err := netlink.LinkByName(c.Link); err != nil || l.Attrs().Flags&net.FlagUp == 0 {
			return false, nil
		}
		want += 2 // one filter for each direction
	}

	filters, err := mirrorFilters(tap)
	return len(filters) == want, err
}

// buildMirror creates an interface's mirror from scratch, and stores the configuration hash stamp in the veth's alias.
func buildMirror(tap netlink.Link, p plan.Port, stamp string) error {
	m := p.Mirror
	names := []string{m.Link}
	for _, c := range m.Copies {
		names = append(names, c.Link)
	}
	if err := deleteLinks(names); err != nil {
		return err
	}

	if !netns.Exists(m.Namespace) {
		if err := netns.Create(m.Namespace); err != nil {
			return err
		}
	}
	if err := createVeth(plan.Link{Name: m.Link, MTU: mirrorMTU, Peer: mirrorOutLink, PeerMAC: p.MAC}, m.Namespace); err != nil {
		return err
	}

	here, err := netns.Current()
	if err != nil {
		return err
	}
	defer here.Close()
	if err := netns.In(m.Namespace, func() error { return buildMirrorSender(m, int(here.Fd())) }); err != nil {
		return err
	}

	veth, err := netlink.LinkByName(m.Link)
	if err != nil {
		return err
	}
	if err := injectAt(veth, tap); err != nil {
		return err
	}

	for i, c := range m.Copies {
		if c.Target.IsValid() {
			if err := startCopy(tap, m, i); err != nil {
				return fmt.Errorf("%s: %w", c.ID, err)
			}
		}
	}

	return netlink.LinkSetAlias(veth, stamp)
}

// deleteLinks deletes those of the named devices that exist.
func deleteLinks(names []string) error {
	for _, name := range names {
		if link, err := netlink.LinkByName(name); err == nil {
			if err := netlink.LinkDel(link); err != nil {
				return err
			}
		}
	}
	return nil
}

// buildMirrorSender configures the mirror's namespace, which sends the wrapped copies, and runs in it. It creates the
// VXLAN devices in the VPC's namespace, whose file descriptor is vpc. A VXLAN device always sends from the namespace
// that created it.
func buildMirrorSender(m plan.Mirror, vpc int) error {
	out, err := netlink.LinkByName(mirrorOutLink)
	if err != nil {
		return err
	}
	index := out.Attrs().Index

	// With permanent neighbour entries and no IPv6 address, the namespace sends no ARP or neighbour discovery packets.
	err = errors.Join(
		disableLinkLocal(out), netlink.AddrAdd(out, &netlink.Addr{IPNet: ipnet(netip.PrefixFrom(m.Source, 32))}), netlink.LinkSetUp(out))
	for _, c := range m.Copies {
		if err != nil || !c.Target.IsValid() {
			continue
		}
		err = errors.Join(
			netlink.RouteReplace(&netlink.Route{Dst: ipnet(netip.PrefixFrom(c.Target, 32)), LinkIndex: index, Scope: netlink.SCOPE_LINK}),
			netlink.NeighSet(&netlink.Neigh{LinkIndex: index, IP: c.Target.AsSlice(), HardwareAddr: c.NextHop, State: netlink.NUD_PERMANENT}),
			addCopyDevice(m, c, vpc))
	}
	return err
}

// addCopyDevice creates the VXLAN device of one mirror session, in the namespace whose file descriptor is vpc. Sessions
// can share a VXLAN network identifier (VNI), but devices with the same VNI must listen on different UDP ports. The
// function searches for a free port, because the device of a session that was just deleted may still hold one.
func addCopyDevice(m plan.Mirror, c plan.MirrorCopy, vpc int) (err error) {
	for port := plan.MirrorPort; port < plan.MirrorPort+64; port++ {
		err = netlink.LinkAdd(&netlink.Vxlan{
			LinkAttrs: netlink.LinkAttrs{Name: c.Link, MTU: mirrorCopyMTU, TxQLen: -1, Namespace: netlink.NsFd(vpc)},
			VxlanId:   c.VNI, SrcAddr: m.Source.AsSlice(), Port: port, TOS: plan.MirrorTOS,
		})
		if !errors.Is(err, unix.EEXIST) {
			break
		}
	}
	return err
}

// startCopy starts the session m.Copies[index]. It points the session's VXLAN device at the target, and adds the
// filters that copy the tap's frames to that device.
func startCopy(tap netlink.Link, m plan.Mirror, index int) error {
	c := m.Copies[index]
	device, err := netlink.LinkByName(c.Link)
	if err != nil {
		return err
	}

	// A VXLAN device chooses a frame's remote address by its destination MAC. The entry for the all-zero MAC is the
	// default, and so applies to every frame.
	everyMAC := plan.FDBEntry{MAC: make(net.HardwareAddr, 6), Host: c.Target, Port: plan.MirrorPort}
	err = errors.Join(addFDBEntry(device.Attrs().Index, everyMAC, unix.NLM_F_APPEND), disableLinkLocal(device), disableOffloads(c.Link), netlink.LinkSetUp(device))
	if err != nil {
		return err
	}

	return errors.Join(
		addMirrorFilter(tap, netlink.HANDLE_MIN_INGRESS, index, m.Filter(index, true), device),
		addMirrorFilter(tap, netlink.HANDLE_MIN_EGRESS, index, m.Filter(index, false), device))
}

// removeMirrors deletes the namespaces of mirrors that are no longer planned, which also deletes their devices.
func (k *Kernel) removeMirrors(d plan.Desired) error {
	if len(d.Keep) > 0 { // d.Keep lists VPCs that must be left unchanged, and any mirror may belong to one of them
		return nil
	}
	names, err := netns.Names()
	errs, wanted := []error{err}, d.MirrorNamespaces()
	for _, name := range names {
		if id, ours := strings.CutPrefix(name, k.cfg.Prefix+"-mirror-"); ours && len(id) == 17 && !slices.Contains(wanted, name) {
			errs = append(errs, k.runStep("delete namespace "+name, func() error { return netns.Delete(name) }))
		}
	}
	return errors.Join(errs...)
}

// disableLinkLocal keeps a device from getting an IPv6 link-local address, so that it sends no packets by itself.
func disableLinkLocal(link netlink.Link) error {
	const none = 1 // IN6_ADDR_GEN_MODE_NONE
	err := netlink.LinkSetIP6AddrGenMode(link, none)
	if errors.Is(err, unix.EAFNOSUPPORT) {
		return nil
	}
	return err
}
