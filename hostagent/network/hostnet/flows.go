package hostnet

import (
	"context"
	"net/netip"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/network/flowlog"
	"github.com/micacloud/mica/hostagent/network/logspool"
	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/proto/agentpb"
)

// flowPollInterval is how often the kernel's connection counters are read. It is also the precision of the times in
// flow log records.
const flowPollInterval = 5 * time.Second

// flowLogs returns the flow logs (EC2's records of an interface's traffic) by VPC ID. Each log lists the interfaces on
// this host that it covers.
func flowLogs(set *assigned.Set) map[string][]flowlog.Log {
	out := map[string][]flowlog.Log{}
	set.Each("flowlog/", func(item *agentpb.Item) {
		f := item.GetFlowLog()
		byVPC := map[string][]flowlog.Interface{}
		set.Each("boot/", func(item *agentpb.Item) {
			b := item.GetBoot()
			for _, n := range b.GetInterfaces() {
				if f.Resource == n.Id || f.Resource == n.SubnetId || f.Resource == n.VpcId {
					byVPC[n.VpcId] = append(byVPC[n.VpcId], loggedInterface(set, b, n))
				}
			}
		})
		addLoggedVPNs(byVPC, set, f)

		for vpc, nics := range byVPC {
			out[vpc] = append(out[vpc], flowlog.Log{
				ID: f.Id, Folder: f.Folder, Traffic: f.Traffic, Format: f.Format, Interval: time.Duration(f.IntervalS) * time.Second,
				Header: f.Header, Token: f.LogToken, Interfaces: nics,
			})
		}
	})
	return out
}

// loggedInterface converts the interface n of the guest b to the form that package flowlog needs.
func loggedInterface(set *assigned.Set, b *agentpb.Boot, n *agentpb.Interface) flowlog.Interface {
	m := b.GetMetadata()
	i := flowlog.Interface{ID: n.Id, Account: m.GetAccount(), VPC: n.VpcId, Subnet: n.SubnetId, Instance: b.InstanceId, Region: m.GetRegion(), ZoneID: m.GetZoneId()}

	add := func(s string) {
		if a, err := netip.ParseAddr(s); err == nil {
			i.Addresses = append(i.Addresses, a)
		}
	}
	add(n.PrivateIp)
	if len(i.Addresses) > 0 {
		i.Primary = i.Addresses[0]
	}

	for _, s := range n.Secondary {
		add(s.PrivateIp)
	}
	for _, a := range n.Ipv6Addresses {
		add(a)
	}
	for _, c := range n.Ipv6Prefixes {
		if p, err := netip.ParsePrefix(c); err == nil {
			i.Prefixes = append(i.Prefixes, p)
		}
	}

	for _, c := range slices.Concat(set.VPC(n.VpcId).GetCidrs(), set.VPC(n.VpcId).GetIpv6Cidrs()) {
		if p, err := netip.ParsePrefix(c); err == nil {
			i.VPCBlocks = append(i.VPCBlocks, p)
		}
	}
	i.Routes = loggedRoutes(set.VPC(n.VpcId), n.SubnetId)
	return i
}

// loggedRoutes returns a subnet's routes, with what flow logs call their targets.
func loggedRoutes(v *agentpb.VPC, subnet string) (routes []flowlog.Route) {
	for _, s := range slices.Concat(v.GetSubnets(), v.GetIpv6OnlySubnets()) {
		if s.Id != subnet {
			continue
		}

		for _, r := range slices.Concat(s.Routes, s.Ipv6Routes) {
			if to, err := netip.ParsePrefix(r.Destination); err == nil {
				routes = append(routes, flowlog.Route{To: to, Path: trafficPath(v, r.Target)})
			}
		}
	}
	return routes
}

func trafficPath(v *agentpb.VPC, target string) string {
	switch {
	case target == v.GetGatewaySubnet().GetLeg().GetId():
		return flowlog.PathVPNGateway
	case strings.HasPrefix(target, "eni-"):
		return flowlog.PathInVPC
	case strings.HasPrefix(target, "pcx-"):
		return flowlog.PathPeering
	}
	return flowlog.PathInternet
}

// logFlows writes a VPC's flow logs until ctx ends. It then also writes the records whose interval is not over yet.
// They would be lost, because a restarted agent counts only the traffic after its own start.
func (n *Network) logFlows(ctx context.Context, vpcID string) error {
	var mu sync.Mutex // guards r
	r := flowlog.NewRecorder()

	// poll reads the counters and writes the records whose interval is over. If all is true, it writes every record.
	poll := func(all bool) error {
		flows, err := n.kernel.FlowTable(vpcID)
		mu.Lock()
		now := time.Now()
		files := r.Set(flowLogs(n.cfg.Set)[vpcID], now)
		if err == nil {
			r.Observe(flows, now)
		}
		files = append(files, r.Flush(now, all)...)
		mu.Unlock()

		for _, f := range files {
			if err := f.Write(filepath.Join(n.cfg.DataDir, "flow-logs")); err != nil {
				n.cfg.Log.Error("flow log records were lost", "vpc_id", vpcID, "err", err)
			}
			if f.Token != "" {
				n.cfg.Spool.Add(logspool.Destination{Source: f.Log, Token: f.Token}, f.Lines)
			}
			if n.cfg.Set.Item("flowlog/" + f.Log).GetFlowLog().GetToGroup() {
				for some := range slices.Chunk(f.Lines, 5000) {
					n.cfg.Measured(&agentpb.Measurement{Of: f.Interface, FlowLog: f.Log, AtUnixMilli: now.UnixMilli(), Lines: some})
				}
			}
		}
		return err
	}

	if err := poll(false); err != nil {
		return err
	}

	// Polling would miss rejected packets and the last traffic of closed connections, so the kernel reports those as
	// events.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	locked := func(fn func()) { mu.Lock(); defer mu.Unlock(); fn() }
	watched := make(chan error, 1)
	go func() {
		defer cancel()
		watched <- n.kernel.WatchFlows(ctx, vpcID, conntrack.FlowWatch{
			Ended:    func(f conntrack.Flow) { locked(func() { r.Ended(f, time.Now()) }) },
			Rejected: func(p conntrack.Reject) { locked(func() { r.Rejected(p, time.Now()) }) },
			Lost:     func() { locked(r.Lost) },
		})
	}()

	tick := time.NewTicker(flowPollInterval)
	defer tick.Stop()
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-tick.C:
			if err := poll(false); err != nil {
				n.cfg.Log.Warn("cannot read flows", "vpc_id", vpcID, "err", err)
			}
		}
	}

	err := <-watched
	_ = poll(true) // the VPC's network namespace may be gone, but the collected records are still written
	return err
}
