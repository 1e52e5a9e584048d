package rules

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// policy narrows a list of instances down to the instances to terminate first.
type policy func(g *model.ScalingGroup, of []*Member, now time.Time) []*Member

// policies are the termination policies by their names.
var policies map[string]policy

func init() {
	policies = map[string]policy{ // Default looks up the others
		"OldestInstance":            by(func(m *Member, _ time.Time) int64 { return m.Launched.UnixNano() }),
		"NewestInstance":            by(func(m *Member, _ time.Time) int64 { return -m.Launched.UnixNano() }),
		"OldestLaunchConfiguration": ofConfigurations,
		"OldestLaunchTemplate":      ofTemplates,
		"ClosestToNextInstanceHour": by(func(m *Member, now time.Time) int64 { return int64(time.Hour - now.Sub(m.Launched)%time.Hour) }),
		"AllocationStrategy":        func(_ *model.ScalingGroup, of []*Member, _ time.Time) []*Member { return of },
		"Default": func(g *model.ScalingGroup, of []*Member, now time.Time) []*Member {
			for _, name := range []string{"AllocationStrategy", "OldestLaunchConfiguration", "OldestLaunchTemplate", "ClosestToNextInstanceHour"} {
				of = policies[name](g, of, now)
			}
			return of
		},
	}
}

// TerminationPolicies returns the names of all termination policies.
func TerminationPolicies() []string { return slices.Sorted(maps.Keys(policies)) }

// by returns a policy that selects the instances with the lowest value.
func by(value func(*Member, time.Time) int64) policy {
	return func(_ *model.ScalingGroup, of []*Member, now time.Time) (out []*Member) {
		least := int64(0)
		for _, m := range of {
			switch v := value(m, now); {
			case out == nil || v < least:
				out, least = []*Member{m}, v
			case v == least:
				out = append(out, m)
			}
		}
		return out
	}
}

var oldestSource = by(func(m *Member, _ time.Time) int64 {
	if m.Source.IsZero() {
		return 0
	}
	return m.Source.UnixNano()
})

// ofConfigurations selects the instances with the oldest launch configuration, if there are any.
func ofConfigurations(g *model.ScalingGroup, of []*Member, now time.Time) []*Member {
	if some := among(of, func(m *Member) bool { return m.Launch.Configuration != "" }); some != nil {
		return oldestSource(g, some, now)
	}
	return of
}

// ofTemplates selects the instances whose template is not the group's, or else the instances with the oldest version.
func ofTemplates(g *model.ScalingGroup, of []*Member, now time.Time) []*Member {
	if some := among(of, func(m *Member) bool { return m.Launch.Template != g.Launch.Template }); some != nil {
		of = some
	}
	return oldestSource(g, of, now)
}

// among returns the members that meet a condition, or nil.
func among(of []*Member, holds func(*Member) bool) (out []*Member) {
	for _, m := range of {
		if holds(m) {
			out = append(out, m)
		}
	}
	return out
}

// surplus returns the instance to terminate when the group is too large, or nil if no instance may be terminated yet.
// It chooses by market in a mixed group, then by zone balance, and then by the termination policies.
func (p *pass) surplus() *Member {
	over := size(p.left) - p.target
	of := among(p.left, func(m *Member) bool { return !m.Protected && m.Units() <= over })
	if p.Launching().Mixed.Request != "" {
		spot := p.onDemandOver() <= 0
		if some := among(of, func(m *Member) bool { return m.Spot == spot }); some != nil {
			of = some
		}
	}
	most := 0
	for _, m := range of {
		most = max(most, p.zones[m.Zone])
	}
	of = among(of, func(m *Member) bool { return p.zones[m.Zone] == most })
	for _, name := range p.TerminationPolicy {
		if choose := policies[name]; choose != nil {
			of = choose(p.ScalingGroup, of, p.now)
		}
	}
	if len(of) == 0 {
		return nil
	}
	m := slices.MinFunc(of, func(a, b *Member) int {
		return cmp.Or(a.Launched.Compare(b.Launched), cmp.Compare(a.ID, b.ID))
	})
	arrived := func(m *Member) bool {
		return m.serves() || (m.State == model.MemberInService && !m.Unchecked && p.due(After(m.Since, p.Grace)))
	}
	if arrived(m) && size(among(p.left, arrived))-m.Units() < int(p.Desired) {
		return nil // the other instances are not in service yet
	}
	return m
}
