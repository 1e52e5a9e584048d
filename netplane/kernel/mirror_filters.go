package kernel

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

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
	ethtool, err := netlink.GenlFamilyGet(unix.ETHTOOL_GENL_NAME)
	if err != nil {
		return fmt.Errorf("find the ethtool netlink family: %w", err)
	}

	device := nl.NewRtAttr(unix.NLA_F_NESTED|unix.ETHTOOL_A_FEATURES_HEADER, nil)
	device.AddRtAttr(unix.ETHTOOL_A_HEADER_DEV_NAME, nl.ZeroTerminated(name))
	// Turn checksum offload off, by listing the feature without a value. That also turns off the segmentation offloads,
	// which depend on it.
	features := nl.NewRtAttr(unix.NLA_F_NESTED|unix.ETHTOOL_A_FEATURES_WANTED, nil)
	features.AddRtAttr(unix.NLA_F_NESTED|unix.ETHTOOL_A_BITSET_BITS, nil).
		AddRtAttr(unix.NLA_F_NESTED|unix.ETHTOOL_A_BITSET_BITS_BIT, nil).
		AddRtAttr(unix.ETHTOOL_A_BITSET_BIT_NAME, nl.ZeroTerminated("tx-checksum-ip-generic"))

	req := nl.NewNetlinkRequest(int(ethtool.ID), unix.NLM_F_ACK)
	// Write the generic netlink header by hand, because the library's Genlmsg type leaves its two reserved bytes
	// undefined.
	req.AddRawData(slices.Concat([]byte{unix.ETHTOOL_MSG_FEATURES_SET, unix.ETHTOOL_GENL_VERSION, 0, 0}, device.Serialize(), features.Serialize()))
	_, err = req.Execute(unix.NETLINK_GENERIC, 0)
	return err
}
