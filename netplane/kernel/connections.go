package kernel

import (
	"context"
	"net/netip"

	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/plan"
)

// Flows returns the tracked connections of a VPC that one of the addresses or delegated prefixes takes part in.
func (k *Kernel) Flows(_ context.Context, vpcID string, of []netip.Addr, delegated ...netip.Prefix) (out []conntrack.Carried, err error) {
	err = k.InNamespace(vpcID, func() (err error) {
		out, err = conntrack.Export(of, delegated...)
		return err
	})
	return out, err
}

// Carry adds connections of the addresses, which came from another host, to a VPC's connection tracking.
func (k *Kernel) Carry(_ context.Context, vpcID string, of []netip.Addr, flows []conntrack.Carried, delegated ...netip.Prefix) error {
	return k.InNamespace(vpcID, func() error { return conntrack.Import(of, flows, delegated...) })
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
