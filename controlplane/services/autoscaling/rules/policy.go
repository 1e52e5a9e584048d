package rules

import (
	"math"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Cooling reports whether a group is in the cooldown of its simple scaling policies.
func Cooling(g *model.ScalingGroup, now time.Time) bool { return g.Cooling > 0 || now.Before(g.Cooled) }

// Cooldown returns how many seconds simple scaling policies wait after the policy p has scaled the group.
func Cooldown(g *model.ScalingGroup, p *model.ScalingPolicy) int64 {
	return given(p.Cooldown, g.Cooldown)
}

// Wanted returns the capacity that a policy asks for, given its metric's value and its alarm's threshold.
//
// Instances that are warming up do not show in the metric yet, so the policy starts from the other instances. This
// keeps an alarm that stays in ALARM from adding the same capacity again. The policy does not scale in during the
// warm-up.
func Wanted(g *Group, p *model.ScalingPolicy, value, threshold float64, now time.Time) int64 {
	measured := After(now, -2*p.Period) // the newest value of an alarm may be this old
	warm, settled := int64(0), !measured.Before(g.Scaled)
	for _, m := range g.Members {
		if m.State == model.MemberInService && !measured.Before(After(m.Since, given(p.Warmup, g.Warmup, g.Cooldown))) {
			warm += int64(m.Units())
		} else if m.State.Counts() {
			settled = false
		}
	}
	want, out := g.Desired, false
	switch p.Type {
	case model.PolicySimple:
		want, settled = adjusted(p, g.Desired, p.Steps[0].By), true
		out = want > g.Desired
	case model.PolicyTracking:
		want, out = int64(math.Ceil(max(0, min(float64(max(warm, 1))*value/p.Target, float64(g.Max))))), value > p.Target
	default:
		for _, s := range p.Steps { // a bound belongs to the step that is further from the threshold
			if by := value - threshold; (s.Low < by && by < s.High) || (by == s.Low && by >= 0) || (by == s.High && by <= 0) {
				want = adjusted(p, warm, s.By)
				out = want >= warm
			}
		}
	}
	switch {
	case out:
		return min(max(want, g.Desired), g.Max)
	case settled:
		return max(min(want, g.Desired), g.Min)
	}
	return g.Desired
}

func adjusted(p *model.ScalingPolicy, capacity, by int64) int64 {
	switch {
	case p.Adjustment == "ExactCapacity":
		return by
	case p.Adjustment == "ChangeInCapacity" || by == 0:
		return capacity + by
	case by > 0:
		return capacity + max(capacity*by/100, p.Least, 1)
	}
	return capacity - max(capacity*-by/100, p.Least, 1)
}
