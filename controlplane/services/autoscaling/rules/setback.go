package rules

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	// firstPause is how long a zone is left alone after a launch there failed; it doubles up to longestPause.
	firstPause, longestPause = 15 * time.Second, time.Hour
	// settled is how long an instance has to last for its launch to count as a success.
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

// Failed returns a group's setbacks after a launch failed in a zone; died says that there was an instance, which did not last.
// What fails while the zone is left alone anyway counts once.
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

// Short reports whether an instance that has to go did not last: its group should wait before it makes another like it.
func Short(m *Member, now time.Time) bool { return now.Sub(m.Joined) < settled && !m.Ended }

// recovered finds zones where instances last again.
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
