package kernel

import (
	"context"
	"fmt"
	"net/netip"
	"slices"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// Spread makes a load balancer's node translate the addresses of its targets. UDP flows to other targets end.
// Targets follow health checks and not assignments, so they are no part of the plan.
func (k *Kernel) Spread(ctx context.Context, eniID string, spread plan.Spread) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	at := slices.IndexFunc(k.desired.NATs, func(b plan.NATBox) bool { return b.ENI == eniID })
	if at < 0 {
		return fmt.Errorf("%s is not in this host's network plan", eniID)
	}
	b, want := k.desired.NATs[at], []plan.Table{spread.Table()}
	s := k.state(b.Name)
	if spread.Empty() && s.udp == nil && !s.keepsNAT || sameTables(s.udp, want) {
		return nil
	}
	return netns.In(b.Name, func() error {
		if _, err := k.applyTables(ctx, b.Name, slices.Concat(b.Tables, want), nil); err != nil {
			return err
		}
		if _, err := netlink.ConntrackDeleteFilters(netlink.ConntrackTable, unix.AF_INET, strayUDP(spread.UDP)); err != nil {
			return err
		}
		s.udp = want
		return nil
	})
}

// strayUDP finds flows whose answers come from none of their port's targets.
type strayUDP map[uint16][]netip.AddrPort

// MatchConntrackFlow implements netlink.CustomConntrackFilter.
func (targets strayUDP) MatchConntrackFlow(f *netlink.ConntrackFlow) bool {
	from, _ := netip.AddrFromSlice(f.Reverse.SrcIP)
	return f.Forward.Protocol == unix.IPPROTO_UDP && !slices.Contains(targets[f.Forward.DstPort], netip.AddrPortFrom(from.Unmap(), f.Reverse.SrcPort))
}
