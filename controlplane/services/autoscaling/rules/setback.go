package rules

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	// firstPause is the backoff for a zone after a failed launch. It doubles up to longestPause.
	firstPause, longestPause = 15 * time.Second, time.Hour
	// settled is how long an instance must survive for its launch to count as a success.
	settled = 10 * time.Minute
)

// Failing returns what is known about failures in a zone, or nil.
func Failing(g *model.ScalingGroup, zone string) *model.Setback {
	for i := range g.Setbacks {
		if g.Setbacks[i].Zone == zone {
			return &g.Setbacks[i]
		}
	}
	return nil
}

// Failed returns a group's setbacks after a launch failed in a zone. died says that the instance launched but did not
// survive. Further failures during the zone's backoff do not extend it.
func Failed(g *model.ScalingGroup, zone string, died bool, now time.Time) []model.Setback {
	s := model.Setback{Zone: zone, First: now}
	if old := Failing(g, zone); old != nil && now.Before(old.Until.Add(2*longestPause)) {
		s = *old
	}
	s.Last, s.Died = now, died
	if !now.Before(s.Until) {
		s.Count++
		s.Until = now.Add(backoff.Between(firstPause, longestPause).After(s.Count))
	}
	return append(Recovered(g, zone), s)
}

// Recovered returns a group's setbacks without those in a zone.
func Recovered(g *model.ScalingGroup, zone string) []model.Setback {
	return slices.DeleteFunc(slices.Clone(g.Setbacks), func(s model.Setback) bool { return s.Zone == zone })
}

// Short reports whether an instance that must be replaced was short-lived. Its group should then back off before it
// launches another.
func Short(m *Member, now time.Time) bool { return now.Sub(m.Joined) < settled && !m.Ended }

// recovered finds the zones in which launches succeed again.
func (p *pass) recovered() {
	for _, s := range p.Setbacks {
		for _, m := range p.left {
			if !s.Died || m.Zone != s.Zone || m.State != model.MemberInService || m.Joined.Before(s.Last) {
				continue
			}
			if !p.due(m.Joined.Add(settled)) {
				continue
			}
			p.do(Step{Do: Recover, Zone: s.Zone})
			break
		}
	}
}
