package kernel

import (
	"context"
	"fmt"
	"net/netip"
	"os/exec"
	"reflect"
	"slices"
	"strings"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// SetBalancerRules writes the NAT rules with which a load balancer distributes connections to its targets, and closes
// the connections to former targets. eniID is the load balancer's network interface on this host. The targets are not
// part of the plan that Apply receives, because any health check can change them.
func (k *Kernel) SetBalancerRules(ctx context.Context, eniID string, spread plan.BalancerRules) error {
	k.mu.Lock()
	defer k.mu.Unlock()

	at := slices.IndexFunc(k.desired.Services, func(b plan.ServiceNamespace) bool { return b.ENI == eniID })
	if at < 0 {
		return fmt.Errorf("%s is not in this host's network plan", eniID)
	}
	b := k.desired.Services[at]

	s, want := k.tableCache(b.Name), []plan.Table{spread.Table(b.Address.Addr())}
	if (spread.Empty() && s.nat == nil && !s.keepsNAT) || (s.nat != nil && reflect.DeepEqual(s.balancerRules, spread)) {
		return nil
	}

	return netns.In(b.Name, func() error {
		if err := k.applySysctls(spread.Sysctls(), b.Name); err != nil {
			return err
		}
		if _, err := k.applyTables(ctx, b.Name, slices.Concat(b.Tables, want), nil); err != nil {
			return err
		}

		if _, err := netlink.ConntrackDeleteFilters(netlink.ConntrackTable, unix.AF_INET, staleUDPFlows(spread.UDP), staleTCPFlows(spread.TCP)); err != nil {
			return fmt.Errorf("close the flows to former targets: %w", err)
		}
		s.nat, s.balancerRules = want, spread
		return nil
	})
}

// staleUDPFlows matches the UDP flows whose replies come from an address that is no longer a target. It holds the
// current targets, by listener port.
type staleUDPFlows map[uint16][]netip.AddrPort

// MatchConntrackFlow implements netlink.CustomConntrackFilter.
func (targets staleUDPFlows) MatchConntrackFlow(f *netlink.ConntrackFlow) bool {
	return f.Forward.Protocol == unix.IPPROTO_UDP && !slices.Contains(targets[f.Forward.DstPort], targetOf(f))
}

// staleTCPFlows matches the TCP connections whose target is no longer in its target group's Connected list, which has
// the targets that may keep their connections. It holds the current target groups. The connections of any other group
// do not match, and so stay open.
type staleTCPFlows []plan.TCPGroup

// MatchConntrackFlow implements netlink.CustomConntrackFilter.
func (groups staleTCPFlows) MatchConntrackFlow(f *netlink.ConntrackFlow) bool {
	return slices.ContainsFunc(groups, func(g plan.TCPGroup) bool {
		return f.Mark == g.Mark() && !slices.Contains(g.RetainedTargets, targetOf(f))
	})
}

// targetOf returns the target that NAT chose for a flow, which is the source of its replies.
func targetOf(f *netlink.ConntrackFlow) netip.AddrPort {
	from, _ := netip.AddrFromSlice(f.Reverse.SrcIP)
	return netip.AddrPortFrom(from.Unmap(), f.Reverse.SrcPort)
}

// BalancerCounters returns how many bytes and connections the kernel has forwarded for the load balancer with the
// network interface eniID. It reads them from the counters of the iptables rules in the load balancer's namespace.
func (k *Kernel) BalancerCounters(ctx context.Context, eniID string) (plan.BalancerCounters, error) {
	var text []byte
	err := k.InServiceNamespace(eniID, func() (err error) {
		text, err = exec.CommandContext(ctx, "iptables-save", "--counters").Output()
		return err
	})

	counted := plan.BalancerCounters{Connections: map[string]uint64{}}
	for line := range strings.Lines(string(text)) {
		var packets, bytes uint64
		var chain string
		_, _ = fmt.Sscanf(line, "[%d:%d] -A %s", &packets, &bytes, &chain) // other lines leave the chain empty
		words := strings.Fields(line)
		switch chain {
		case "FORWARD":
			counted.Bytes += bytes
		case plan.ChainListeners:
			counted.Connections[words[len(words)-1]] += packets
		}
	}
	return counted, err
}
