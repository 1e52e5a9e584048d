package kernel

import (
	"context"
	"errors"
	"fmt"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// TapState says which network namespace a guest's tap is in. A tap is the device at the host's end of a guest's virtual
// network card.
type TapState int

// The states of a tap.
const (
	TapAbsent   TapState = iota // in none of the namespaces below
	TapInHost                   // in the host's own namespace, where CreateTap creates it
	TapAttached                 // moved by MoveTap to its VPC's namespace, or to the namespace for guests that are directly on a physical LAN
)

// TapState reports where the tap with that name is. It looks in the host's namespace, then in the VPC's, then in the
// namespace for guests that are directly on a physical LAN.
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

// Traffic counts what a guest has received (In) and sent (Out).
type Traffic struct{ BytesIn, BytesOut, PacketsIn, PacketsOut uint64 }

// Traffic returns what a guest has received and sent through the network interface eniID. It reads the tap's counters.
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
