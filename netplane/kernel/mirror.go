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

// A mirror's devices take frames of any size. The VPC fragments what has grown too large for it.
const (
	mirrorMTU     = 65000
	mirrorCopyMTU = mirrorMTU - 50
	mirrorOut     = "out" // the end of the veth in the mirror's namespace
)

// applyMirror makes a port's mirror, in the VPC's namespace. It is rebuilt as a whole when anything of it differs. The
// alias of its veth, which is written last, identifies what was built, so a restarted agent leaves it alone.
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
	return k.do("mirror "+p.Name+in(namespace), func() error { return buildMirror(tap, p, stamp) })
}

// tolerateMirror keeps a failed mirror from taking the guest's network down. The next full check tries again.
func (k *Kernel) tolerateMirror(p plan.Port, err error) {
	if err != nil {
		k.log.Warn("traffic is not mirrored; the kernel needs cls_bpf and act_mirred", "interface_id", p.ENI, "err", err)
	}
}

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
		want += 2
	}
	filters, err := mirrorFilters(tap)
	return len(filters) == want, err
}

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
	if err := createVeth(plan.Link{Name: m.Link, MTU: mirrorMTU, Peer: mirrorOut, PeerMAC: p.MAC}, m.Namespace); err != nil {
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

// buildMirrorSender runs in the mirror's namespace. It puts the VXLAN devices into the VPC's namespace, vpc.
func buildMirrorSender(m plan.Mirror, vpc int) error {
	out, err := netlink.LinkByName(mirrorOut)
	if err != nil {
		return err
	}
	index := out.Attrs().Index
	// With permanent neighbours and no IPv6 address, the namespace sends nothing by itself.
	err = errors.Join(
		withoutIPv6Address(out), netlink.AddrAdd(out, &netlink.Addr{IPNet: ipnet(netip.PrefixFrom(m.Source, 32))}), netlink.LinkSetUp(out))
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

// addCopyDevice gives each device a port of its own to listen on, because sessions can have the same VNI. A device of a
// session that was just deleted may still have a port.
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

// startCopy points a session's device at its target, and adds its filters to the tap.
func startCopy(tap netlink.Link, m plan.Mirror, index int) error {
	c := m.Copies[index]
	device, err := netlink.LinkByName(c.Link)
	if err != nil {
		return err
	}
	everyMAC := plan.FDBEntry{MAC: make(net.HardwareAddr, 6), Host: c.Target, Port: plan.MirrorPort}
	err = errors.Join(addFDBEntry(device.Attrs().Index, everyMAC, unix.NLM_F_APPEND), withoutIPv6Address(device), withoutOffloads(c.Link), netlink.LinkSetUp(device))
	if err != nil {
		return err
	}
	return errors.Join(
		addMirrorFilter(tap, netlink.HANDLE_MIN_INGRESS, index, m.Filter(index, true), device),
		addMirrorFilter(tap, netlink.HANDLE_MIN_EGRESS, index, m.Filter(index, false), device))
}

// removeMirrors deletes the namespaces of mirrors that are no longer planned. Their devices go with them.
func (k *Kernel) removeMirrors(d plan.Desired) error {
	if len(d.Keep) > 0 { // one of them may belong to a VPC that is left unchanged
		return nil
	}
	names, err := netns.Names()
	errs, wanted := []error{err}, d.MirrorNamespaces()
	for _, name := range names {
		if id, ours := strings.CutPrefix(name, k.cfg.Prefix+"-mirror-"); ours && len(id) == 17 && !slices.Contains(wanted, name) {
			errs = append(errs, k.do("delete namespace "+name, func() error { return netns.Delete(name) }))
		}
	}
	return errors.Join(errs...)
}

// withoutIPv6Address keeps a device from getting a link-local address, and so from sending packets of its own.
func withoutIPv6Address(link netlink.Link) error {
	const none = 1 // IN6_ADDR_GEN_MODE_NONE
	err := netlink.LinkSetIP6AddrGenMode(link, none)
	if errors.Is(err, unix.EAFNOSUPPORT) {
		return nil
	}
	return err
}
