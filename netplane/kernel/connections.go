package kernel

import (
	"context"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/plan"
)

// ExportFlows returns a guest's entries in the kernel's connection table, so that the firewall of another host lets the
// connections continue after a live migration. The guest is identified by its addresses, of, and by the address ranges
// that are delegated to it. If the guest is a router, the result includes the connections that it forwards.
func (k *Kernel) ExportFlows(_ context.Context, vpcID string, of []netip.Addr, delegated ...netip.Prefix) (out []conntrack.MigratedFlow, err error) {
	vpc := k.vpcModel(vpcID)
	err = k.InNamespace(vpcID, func() (err error) {
		out, err = conntrack.Export(func(f plan.Flow) (plan.State, bool) { return vpc.ExportState(f, addressMatcher(of, delegated)) })
		return err
	})
	return out, err
}

// ImportFlows adds the tracked connections of a guest that migrated from another host. It ignores connections that do not
// belong to the given addresses and prefixes.
func (k *Kernel) ImportFlows(_ context.Context, vpcID string, of []netip.Addr, flows []conntrack.MigratedFlow, delegated ...netip.Prefix) error {
	vpc := k.vpcModel(vpcID)
	return k.InNamespace(vpcID, func() error {
		return conntrack.Import(flows, func(f plan.Flow) (plan.State, bool) { return vpc.ImportState(f, addressMatcher(of, delegated)) })
	})
}

// vpcModel returns the description of the VPC from which its current kernel configuration was built.
func (k *Kernel) vpcModel(vpcID string) plan.VPC {
	k.mu.Lock()
	defer k.mu.Unlock()

	k.mergeDeltas()
	return k.vpcModels[vpcID]
}

// addressMatcher returns a function that reports whether an address is one of addresses, or is in a delegated prefix.
func addressMatcher(addresses []netip.Addr, delegated []netip.Prefix) func(netip.Addr) bool {
	return func(a netip.Addr) bool {
		return slices.Contains(addresses, a) || slices.ContainsFunc(delegated, func(p netip.Prefix) bool { return p.Contains(a) })
	}
}

// FlowTable lists a VPC's open connections with their packet and byte counts. Connections that began before flow
// logging was turned on have no counts, and are left out.
func (k *Kernel) FlowTable(vpcID string) (out []conntrack.Flow, err error) {
	err = k.InNamespace(vpcID, func() (err error) {
		out, err = conntrack.Flows()
		return err
	})
	return out, err
}

// WatchFlows reports a VPC's ended connections and dropped packets to w. It returns nil when ctx ends, or an error if
// reading the kernel's events fails.
func (k *Kernel) WatchFlows(ctx context.Context, vpcID string, w conntrack.FlowWatch) error {
	return conntrack.WatchFlows(ctx, plan.NamespaceName(k.cfg.Prefix, vpcID), w)
}
