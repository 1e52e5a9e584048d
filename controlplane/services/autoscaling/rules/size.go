package rules

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Difference is the usual reason for a launch or a termination.
const Difference = "a difference between desired and actual capacity"

// shrink terminates surplus instances, or returns them to the warm pool.
func (p *pass) shrink() {
	for room := PoolSize(p.ScalingGroup) - len(p.warm); size(p.left) > p.target && p.Does("Terminate") && len(p.steps) < AtOnce; room-- {
		m := p.surplus()
		if m == nil {
			return
		}
		p.left = slices.DeleteFunc(p.left, func(x *Member) bool { return x == m })
		p.zones[m.Zone] -= m.Units()
		if p.Pool.Reuse && room > 0 && m.serves() {
			p.move(m, model.WarmedPending)
		} else {
			p.terminate(m, Difference)
		}
	}
}

// grow adds the missing capacity from the warm pool, or by launching instances.
func (p *pass) grow() {
	missing := min(p.target-size(p.left), p.most-p.alive)
	if missing <= 0 || !p.Does("Launch") {
		return
	}
	ready := among(p.warm, func(m *Member) bool {
		return m.Unhealthy == "" && !m.Lost && (m.State == model.WarmedRunning || m.EC2 == model.StateStopped) && p.open(m.Zone)
	})
	if ready != nil {
		m := slices.MinFunc(ready, func(a, b *Member) int { return p.zones[a.Zone] - p.zones[b.Zone] })
		p.do(Step{Do: Wake, Instance: m.ID, Zone: m.Zone})
		return
	}
	p.launch(missing, p.zones, model.MemberPending, Difference)
}

// launch launches the emptiest zone's share of n instances. The other zones get their shares in later passes.
func (p *pass) launch(n int, sizes map[string]int, to model.LifecycleState, why string) {
	s := Step{Do: Launch, Zone: p.emptiest(sizes), To: to, Why: why}
	if s.Zone == "" {
		return
	}
	if p.Launching().Mixed.Request != "" { // its weight is known afterwards
		n, s.Spot = 1, p.onDemandOver() >= 0
	}
	for sizes = maps.Clone(sizes); n > 0 && s.Count < AtOnce; n-- {
		zone := p.emptiest(sizes)
		sizes[zone]++
		if zone == s.Zone {
			s.Count++
		}
	}
	p.do(s)
}

// onDemandOver returns by how much a mixed group's On-Demand capacity exceeds its share. The share is rounded up.
func (p *pass) onDemandOver() int {
	mix := p.Launching().Mixed
	wanted := max(p.target, 1)
	if mix.Percent == 100 || mix.Base >= wanted { // instances launched beyond the target are On-Demand too
		return -1
	}
	return size(among(p.left, func(m *Member) bool { return !m.Spot })) - mix.Base - percentUp(wanted-mix.Base, int64(mix.Percent))
}

func percentUp(of int, percent int64) int { return (of*int(percent) + 99) / 100 }

// open reports whether launches may be tried in a zone.
func (p *pass) open(zone string) bool {
	s := Failing(p.ScalingGroup, zone)
	return slices.Contains(p.Group.Zones, zone) && (s == nil || p.due(s.Until))
}

// emptiest returns the open zone with the least capacity, or "".
func (p *pass) emptiest(sizes map[string]int) (best string) {
	for _, zone := range p.Group.Zones {
		if p.open(zone) && (best == "" || sizes[zone] < sizes[best]) {
			best = zone
		}
	}
	if p.ZoneDistribution == model.BalancedOnly && slices.ContainsFunc(p.Group.Zones, func(z string) bool { return sizes[z] < sizes[best] }) {
		return "" // the emptiest zone is failing, and no other zone may take its share
	}
	return best
}

// rebalance launches one extra instance in the emptiest zone. Once that instance is in service, shrink terminates an
// instance in the fullest zone. Mixed groups are not rebalanced, because shrink may choose by market or weight and undo
// the launch.
func (p *pass) rebalance() {
	if !p.Does("AZRebalance") || !p.Does("Launch") || p.Mixed.Request != "" || p.Refreshing() != nil || !p.steady() || p.alive != int(p.Desired) {
		return
	}
	least := p.zones[p.emptiest(p.zones)]
	if slices.ContainsFunc(p.left, func(m *Member) bool { return !m.Protected && p.zones[m.Zone] > least+1 }) {
		p.launch(1, p.zones, model.MemberPending, "a need to balance the group's zones")
	}
}

// PoolSize returns the desired number of instances in a group's warm pool.
func PoolSize(g *model.ScalingGroup) int {
	switch {
	case g.Pool.State == "" || g.Pool.Deleting:
		return 0
	case g.Pool.Prepared < 0:
		return int(max(g.Pool.Min, g.Max-g.Desired))
	}
	return int(max(g.Pool.Min, g.Pool.Prepared-g.Desired))
}

// pool keeps the warm pool at its size.
func (p *pass) pool() {
	const why = "a difference between desired and actual warm pool size"
	all, sizes := 0, map[string]int{}
	for _, m := range p.Members {
		if m.State.Warmed() && !(m.Lost && m.State.Ending()) {
			all++
			sizes[m.Zone]++
		}
	}
	switch want := PoolSize(p.ScalingGroup); {
	case len(p.warm) > want && p.Does("Terminate") && (p.Pool.Deleting || size(p.left) >= p.target):
		for _, m := range p.warm[want:] {
			p.terminate(m, why)
		}
	case all < want && p.Does("Launch"):
		p.launch(want-all, sizes, model.WarmedPending, why)
	case all == 0 && p.Pool.Deleting:
		p.do(Step{Do: RemovePool})
	}
}
