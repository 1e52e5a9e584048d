package kernel

import (
	"context"
	"errors"
	"fmt"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// TapState says which network namespace a guest's tap device is in.
type TapState int

// The states of a tap.
const (
	TapAbsent   TapState = iota
	TapInHost            // in the host's namespace, as CreateTap leaves it
	TapAttached          // in its VPC's namespace or the LAN namespace, as MoveTap leaves it
)

// TapState finds a tap. It looks in the host's namespace, the VPC's namespace and the LAN namespace.
func (k *Kernel) TapState(_ context.Context, name, vpcID string) (TapState, error) {
	there := func() (bool, error) {
		_, err := netlink.LinkByName(name)
		if _, absent := errors.AsType[netlink.LinkNotFoundError](err); absent {
			return false, nil
		}
		return err == nil, err
	}

	ok, err := there()
	if ok || err != nil {
		return TapInHost, err
	}

	for _, namespace := range []string{plan.NamespaceName(k.cfg.Prefix, vpcID), plan.LANNamespaceName(k.cfg.Prefix)} {
		if !netns.Exists(namespace) {
			continue
		}
		if err := netns.In(namespace, func() (err error) { ok, err = there(); return err }); err != nil {
			return TapAbsent, fmt.Errorf("tap %s: %w", name, err)
		}
		if ok {
			return TapAttached, nil
		}
	}
	return TapAbsent, nil
}

// Traffic counts what a guest has received and sent.
type Traffic struct{ BytesIn, BytesOut, PacketsIn, PacketsOut uint64 }

// Traffic returns the counters of an interface's tap.
func (k *Kernel) Traffic(vpcID, eniID string) (out Traffic, err error) {
	namespace := plan.NamespaceName(k.cfg.Prefix, vpcID)
	if !hasLink(namespace, plan.TapName(k.cfg.Prefix, eniID)) {
		namespace = plan.LANNamespaceName(k.cfg.Prefix)
	}

	err = netns.In(namespace, func() error {
		link, err := netlink.LinkByName(plan.TapName(k.cfg.Prefix, eniID))
		if err == nil && link.Attrs().Statistics != nil {
			s := link.Attrs().Statistics // the tap counts from the host's side: it transmits what the guest receives
			out = Traffic{BytesIn: s.TxBytes, BytesOut: s.RxBytes, PacketsIn: s.TxPackets, PacketsOut: s.RxPackets}
		}
		return err
	})
	return out, err
}
