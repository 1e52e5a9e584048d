package kernel

import (
	"context"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/plan"
)

// Flows returns the tracked connections of a VPC that a guest has admitted. The guest has the given addresses and
// delegated prefixes. For a router, they include the connections that it passes on.
func (k *Kernel) Flows(_ context.Context, vpcID string, of []netip.Addr, delegated ...netip.Prefix) (out []conntrack.Carried, err error) {
	vpc := k.model(vpcID)
	err = k.InNamespace(vpcID, func() (err error) {
		out, err = conntrack.Export(func(f plan.Flow) (plan.State, bool) { return vpc.Leaving(f, ownerOf(of, delegated)) })
		return err
	})
	return out, err
}

// Carry adds the connections of a guest that came from another host to a VPC's connection tracking. It ignores the
// connections of other guests.
func (k *Kernel) Carry(_ context.Context, vpcID string, of []netip.Addr, flows []conntrack.Carried, delegated ...netip.Prefix) error {
	vpc := k.model(vpcID)
	return k.InNamespace(vpcID, func() error {
		return conntrack.Import(flows, func(f plan.Flow) (plan.State, bool) { return vpc.Arriving(f, ownerOf(of, delegated)) })
	})
}

// model returns a VPC as it was last applied.
func (k *Kernel) model(vpcID string) plan.VPC {
	k.mu.Lock()
	defer k.mu.Unlock()

	k.addUp()
	return k.models[vpcID]
}

func ownerOf(addresses []netip.Addr, delegated []netip.Prefix) func(netip.Addr) bool {
	return func(a netip.Addr) bool {
		return slices.Contains(addresses, a) || slices.ContainsFunc(delegated, func(p netip.Prefix) bool { return p.Contains(a) })
	}
}

// FlowTable lists the connections of a VPC that have counters.
func (k *Kernel) FlowTable(vpcID string) (out []conntrack.Flow, err error) {
	err = k.InNamespace(vpcID, func() (err error) {
		out, err = conntrack.Flows()
		return err
	})
	return out, err
}

// WatchFlows reports a VPC's flows until ctx ends (then it returns nil) or its socket fails.
func (k *Kernel) WatchFlows(ctx context.Context, vpcID string, w conntrack.FlowWatch) error {
	return conntrack.WatchFlows(ctx, plan.NamespaceName(k.cfg.Prefix, vpcID), w)
}
