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

// Spread makes a load balancer's node translate the addresses of its targets. Flows to other targets end.
// Targets follow health checks and not assignments, so they are no part of the plan.
func (k *Kernel) Spread(ctx context.Context, eniID string, spread plan.Spread) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	at := slices.IndexFunc(k.desired.NATs, func(b plan.NATBox) bool { return b.ENI == eniID })
	if at < 0 {
		return fmt.Errorf("%s is not in this host's network plan", eniID)
	}
	b := k.desired.NATs[at]
	s, want := k.state(b.Name), []plan.Table{spread.Table(b.Address.Addr())}
	if (spread.Empty() && s.nat == nil && !s.keepsNAT) || (s.nat != nil && reflect.DeepEqual(s.spread, spread)) {
		return nil
	}
	return netns.In(b.Name, func() error {
		if err := k.applySysctls(spread.Sysctls(), b.Name); err != nil {
			return err
		}
		if _, err := k.applyTables(ctx, b.Name, slices.Concat(b.Tables, want), nil); err != nil {
			return err
		}
		if _, err := netlink.ConntrackDeleteFilters(netlink.ConntrackTable, unix.AF_INET, strayUDP(spread.UDP), strayTCP(spread.TCP)); err != nil {
			return err
		}
		s.nat, s.spread = want, spread
		return nil
	})
}

// strayUDP finds flows whose answers come from none of their port's targets.
type strayUDP map[uint16][]netip.AddrPort

// MatchConntrackFlow implements netlink.CustomConntrackFilter.
func (targets strayUDP) MatchConntrackFlow(f *netlink.ConntrackFlow) bool {
	return f.Forward.Protocol == unix.IPPROTO_UDP && !slices.Contains(targets[f.Forward.DstPort], targetOf(f))
}

// strayTCP finds the connections of targets that have left their group or lost their connections. The connections of a
// group that no listener uses any more continue.
type strayTCP []plan.TCPGroup

// MatchConntrackFlow implements netlink.CustomConntrackFilter.
func (groups strayTCP) MatchConntrackFlow(f *netlink.ConntrackFlow) bool {
	return slices.ContainsFunc(groups, func(g plan.TCPGroup) bool { return f.Mark == g.Mark() && !slices.Contains(g.Connected, targetOf(f)) })
}

func targetOf(f *netlink.ConntrackFlow) netip.AddrPort {
	from, _ := netip.AddrFromSlice(f.Reverse.SrcIP)
	return netip.AddrPortFrom(from.Unmap(), f.Reverse.SrcPort)
}

// Forwarded returns what the kernel has forwarded for a load balancer's node.
func (k *Kernel) Forwarded(ctx context.Context, eniID string) (plan.Forwarded, error) {
	var text []byte
	err := k.AtEndpoint(eniID, func() (err error) {
		text, err = exec.CommandContext(ctx, "iptables-save", "--counters").Output()
		return err
	})

	counted := plan.Forwarded{Connections: map[string]uint64{}}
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
