package rules

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// stalled is how long a refresh may make no progress before it fails.
const stalled = time.Hour

// By default, a tenth of a group is replaced at a time.
var (
	TerminateFirst = model.HealthyRange{Min: 90, Max: 100}
	launchFirst    = model.HealthyRange{Min: 100, Max: 110}
)

// replace handles the most urgent reason to replace healthy instances.
func (p *pass) replace() {
	if r := p.Refreshing(); r != nil {
		p.refresh(*r)
		return
	}
	for _, reason := range []struct {
		applies func(*Member) bool
		healthy model.HealthyRange
		why     string
	}{
		{func(m *Member) bool { return p.CapacityRebalance && m.AtRisk }, launchFirst, "an EC2 instance rebalance recommendation"},
		{func(m *Member) bool { return p.Does("AZRebalance") && !slices.Contains(p.ScalingGroup.Zones, m.Zone) }, launchFirst, "its zone being removed from the group"},
		{func(m *Member) bool { return p.MaxLifetime > 0 && p.due(After(m.Joined, p.MaxLifetime)) }, TerminateFirst, "it reaching the maximum instance lifetime"},
	} {
		if old := among(p.left, func(m *Member) bool { return !m.Protected && reason.applies(m) }); old != nil {
			p.roll(old, p.ready(old, RefreshWarmup(p.ScalingGroup)), cmp.Or(p.Maintenance, reason.healthy), reason.why)
			return
		}
	}
}

// RefreshWarmup returns the default number of seconds that a replacement must serve before it counts as ready. A
// refresh can override it.
func RefreshWarmup(g *model.ScalingGroup) int64 { return given(g.Warmup, g.Grace) }

// given returns the first value that is not -1.
func given(values ...int64) int64 {
	return values[max(0, slices.IndexFunc(values, func(v int64) bool { return v >= 0 }))]
}

// ready returns the capacity in service: the old instances, and the other instances that have warmed up.
func (p *pass) ready(old []*Member, warmup int64) int {
	warm := func(m *Member) bool { return p.due(After(m.Since, warmup)) }
	return size(among(p.left, func(m *Member) bool { return m.serves() && warm(m) })) + size(among(old, func(m *Member) bool { return m.serves() && !warm(m) }))
}

// roll terminates as many old instances as the healthy range allows, and makes room for replacements next to the
// remaining instances. A range that is too narrow for one instance is widened by one instance.
func (p *pass) roll(old []*Member, ready int, healthy model.HealthyRange, why string) {
	if !p.Does("Launch") || !p.Does("Terminate") || len(old) == 0 {
		return
	}
	desired, one := int(p.Desired), old[0].Units()
	floor, ceiling := percentUp(desired, healthy.Min), desired*int(healthy.Max)/100
	switch {
	case ceiling-floor >= one:
	case healthy.Min == 100 || healthy.Max > 100:
		ceiling = floor + one
	default:
		floor = ceiling - one
	}
	for _, m := range old {
		if !m.serves() {
			p.terminate(m, why)
		} else if ready-m.Units() >= floor {
			ready -= m.Units()
			p.terminate(m, why)
		}
	}
	p.target = min(ceiling, desired+size(old))
	p.most = max(p.most, p.target)
}

// refresh takes an instance refresh one step further.
func (p *pass) refresh(r model.Refresh) {
	if !p.Does("InstanceRefresh") {
		return
	}
	if len(r.Alarms) > 0 {
		p.due(p.now.Add(10 * time.Second))
	}
	var old []*Member
	var left []string
	for i := range p.Members {
		m := &p.Members[i]
		if _, is := slices.BinarySearch(r.Old, m.ID); is && !m.State.Ending() {
			old, left = append(old, m), append(left, m.ID)
		}
	}
	ready := p.ready(old, r.Warmup)
	whole, mayGo := ready >= int(p.Desired), percentUp(r.Total, r.Checkpoints[0])-(r.Total-len(old))
	switch {
	case p.Alarmed != "" && r.Status == model.RefreshInProgress:
		p.fail(&r, "The alarm "+p.Alarmed+" is in the ALARM state.")
	case !p.due(r.Moved):
		return
	case len(old) < len(r.Old):
		r.Left, r.Old, r.Moved = len(r.Old), slices.Sorted(slices.Values(left)), p.now
	case whole && mayGo <= 0:
		last := r.Checkpoints[len(r.Checkpoints)-1:]
		r.Left, r.Moved = len(old), After(p.now, r.Delay)
		r.Checkpoints = slices.DeleteFunc(slices.Clone(r.Checkpoints), func(c int64) bool { return percentUp(r.Total, c) <= r.Total-r.Left })
		if len(r.Checkpoints) == 0 && r.Bake > 0 && !r.Baking && r.Status == model.RefreshInProgress {
			r.Checkpoints, r.Baking, r.Moved = last, true, After(p.now, r.Bake) // it passes its last checkpoint again afterwards
		} else if len(r.Checkpoints) == 0 {
			p.finish(&r, model.RefreshSuccessful, model.RollbackSuccessful)
		}
	case p.due(After(r.Moved, r.Warmup).Add(stalled)):
		p.fail(&r, map[bool]string{true: "Instances remained protected from scale-in or in standby for an hour.", false: "New instances did not become healthy within an hour."}[whole])
	default:
		old = among(old, func(m *Member) bool {
			return m.State.Warmed() || (m.State.Counts() && (!m.Protected || r.Protected)) || (m.State == model.MemberStandby && r.Standby)
		})
		p.roll(old[:min(len(old), max(mayGo, 0))], ready, r.Healthy, "an instance refresh")
		return
	}
	p.do(Step{Do: Progress, Refresh: &r})
}

func (p *pass) fail(r *model.Refresh, why string) {
	r.Reason = why
	if r.AutoRollback && r.Status == model.RefreshInProgress {
		RollBack(p.Group, r, p.now)
	} else {
		p.finish(r, model.RefreshFailed, model.RollbackFailed)
	}
}

func (p *pass) finish(r *model.Refresh, status, ofRollback string) {
	if r.Status == model.RollbackInProgress {
		status = ofRollback
	}
	r.Status, r.Ended, r.Old = status, p.now, nil
}

// RollBack reverses a refresh. The instances launched since it began are replaced with instances of the group's
// previous configuration.
func RollBack(g *Group, r *model.Refresh, now time.Time) {
	var since []string
	for _, m := range g.Members {
		if !m.Joined.Before(r.Started) && !m.State.Ending() && !slices.Contains(r.Old, m.ID) {
			since = append(since, m.ID)
		}
	}
	slices.Sort(since)
	r.Status, r.Old, r.Total, r.Left, r.Moved, r.Checkpoints = model.RollbackInProgress, since, len(since), len(since), now, []int64{100}
}
