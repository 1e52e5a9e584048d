package kernel

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
)

// The priorities of the traffic control (tc) filters on a tap, the host's end of a guest's network card. Lower runs
// first. The filters that copy frames for traffic mirroring come first, because no filter runs after a redirect.
const (
	firstMirrorPriority = 10  // for the first mirror session; each further session adds 1
	redirectPriority    = 100 // for the redirect to the device that limits bandwidth
)

// mirrorFilters lists the filters of a tap's mirror sessions, in both directions.
func mirrorFilters(tap netlink.Link) (found []netlink.Filter, err error) {
	for _, parent := range []uint32{netlink.HANDLE_MIN_INGRESS, netlink.HANDLE_MIN_EGRESS} {
		filters, err := nlmsg.Retry(func() ([]netlink.Filter, error) { return netlink.FilterList(tap, parent) })
		if err != nil {
			return nil, fmt.Errorf("list the filters of %s: %w", tap.Attrs().Name, err)
		}
		found = append(found, filterSlice(filters, func(f netlink.Filter) bool { return f.Type() == "bpf" })...)
	}
	return found, nil
}

func (k *Kernel) removeMirrorFilters(tap netlink.Link, namespace string) error {
	filters, err := mirrorFilters(tap)
	for _, f := range filters {
		attrs := *f.Attrs()
		attrs.Handle = 0 // handle 0 deletes all filters of this priority
		err = errors.Join(err, k.runStep("stop mirroring "+tap.Attrs().Name+in(namespace), func() error {
			return netlink.FilterDel(&netlink.GenericFilter{FilterAttrs: attrs, FilterType: "bpf"})
		}))
	}
	return err
}

// addMirrorFilter adds a filter to a tap that copies the frames selected by a classic BPF program to the device to.
// parent selects the direction, and session is the mirror session's index. It builds the netlink request itself,
// because the library supports only eBPF programs.
func addMirrorFilter(tap netlink.Link, parent uint32, session int, program []bpf.Instruction, to netlink.Link) error {
	raw, err := bpf.Assemble(program)
	if err != nil {
		return fmt.Errorf("assemble the mirror filter: %w", err)
	}
	ops, err := binary.Append(nil, binary.NativeEndian, raw)
	if err != nil {
		return err
	}

	// Filters cannot attach to the device directly. They need a clsact qdisc (queueing discipline), which has a hook
	// for each direction.
	if err := netlink.QdiscAdd(filterQdisc("clsact", tap.Attrs().Index)); err != nil && !errors.Is(err, unix.EEXIST) {
		return fmt.Errorf("add the clsact qdisc: %w", err)
	}

	options := nl.NewRtAttr(nl.TCA_OPTIONS, nil)
	options.AddRtAttr(nl.TCA_BPF_OPS_LEN, nl.Uint16Attr(uint16(len(raw))))
	options.AddRtAttr(nl.TCA_BPF_OPS, ops)
	mirror := netlink.NewMirredAction(to.Attrs().Index)
	// Copy the frame, and pass the original to the next filter.
	mirror.MirredAction, mirror.Action = netlink.TCA_EGRESS_MIRROR, netlink.TC_ACT_UNSPEC
	if err := netlink.EncodeActions(options.AddRtAttr(nl.TCA_BPF_ACT, nil), []netlink.Action{mirror}); err != nil {
		return err
	}

	req := nl.NewNetlinkRequest(unix.RTM_NEWTFILTER, unix.NLM_F_CREATE|unix.NLM_F_EXCL|unix.NLM_F_ACK)
	req.AddData(&nl.TcMsg{
		Ifindex: int32(tap.Attrs().Index), Parent: parent, Info: netlink.MakeHandle(uint16(firstMirrorPriority+session), nl.Swap16(unix.ETH_P_ALL)),
	})
	req.AddData(nl.NewRtAttr(nl.TCA_KIND, nl.ZeroTerminated("bpf")))
	req.AddData(options)
	_, err = req.Execute(unix.NETLINK_ROUTE, 0)
	return err
}

// injectAt redirects the frames that arrive at a veth so that they arrive at a tap instead, as if the guest had sent
// them.
func injectAt(veth, tap netlink.Link) error {
	index, redirect := veth.Attrs().Index, netlink.NewMirredAction(tap.Attrs().Index)
	redirect.MirredAction = netlink.TCA_INGRESS_REDIR
	return errors.Join(
		netlink.QdiscAdd(filterQdisc("clsact", index)),
		netlink.FilterAdd(&netlink.U32{
			FilterAttrs: netlink.FilterAttrs{LinkIndex: index, Parent: netlink.HANDLE_MIN_INGRESS, Priority: 1, Protocol: unix.ETH_P_ALL},
			Actions:     []netlink.Action{redirect},
		}),
		disableLinkLocal(veth), netlink.LinkSetUp(veth))
}

// disableOffloads makes the kernel compute checksums and split large TCP segments before the named VXLAN device wraps
// them. Normally that work is put off until the physical device (offloading). But a copy may be wrapped again by the
// tunnel between hosts, and Linux cannot offload through two tunnels.
func disableOffloads(name string) error {
	// The segmentation offloads depend on this one, so the kernel turns them off too.
	return setOffloads(name, false, "tx-checksum-ip-generic")
}
