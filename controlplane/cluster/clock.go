package cluster

import (
	"context"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/clock"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// wrongClock is the largest clock offset from the other servers that is not reported as wrong. Time services keep
// machines within milliseconds of each other, and a status request takes up to two seconds.
const wrongClock = clock.Tolerance

// ClockWrong reports whether a server's clock offset is large enough for the operator to investigate.
func (s *Seen) ClockWrong() bool { return s.Clock.Abs() > wrongClock }

// compareClocks converts each Clock from an offset against the asking server's clock to an offset against the median
// clock. Two clocks do not show which one is right, so with fewer than three the asking server stays the reference.
func compareClocks(servers []Seen) {
	var all []time.Duration
	for _, s := range servers {
		if s.Healthy && !s.mute {
			all = append(all, s.Clock)
		}
	}
	if len(all) < 3 {
		return
	}
	slices.Sort(all)
	most := all[(len(all)-1)/2]
	for i := range servers {
		if s := &servers[i]; s.Healthy && !s.mute {
			s.Clock -= most
		}
	}
}

// warnOfClocks logs a warning on the leader for each server whose clock is wrong.
func (c *Cluster) warnOfClocks(servers []Seen) {
	for _, s := range servers {
		if s.ClockWrong() {
			c.cfg.Log.Warn("a server's clock is wrong; set it, and make sure that a time "+
				"service is running there", "server", s.ID, "name", s.Name, "ahead", s.Clock.Round(time.Second))
		}
	}
}

// hearClocks passes the other servers' wall clocks to this server's clock until ctx ends. Followers do so too, because
// they need the comparison at the moment when they begin to lead.
func (c *Cluster) hearClocks(ctx context.Context) {
	n := c.node.Load()
	for {
		var answers health
		c.probe(ctx, n, &answers)

		pause := time.Second // until the first server answers
		for id, p := range answers.peers {
			if p.ok && !p.status.Clock.IsZero() {
				n.Stale().Clock().Hear(nameOfServer(n.Stale(), id), c.cfg.Now().Add(p.status.ahead))
				pause = 10 * time.Second
			}
		}

		if !backoff.Sleep(ctx, pause) {
			return
		}
	}
}

// nameOfServer returns the name of a server's machine, which is usually also the name of the host there.
func nameOfServer(r store.Reader, id string) string {
	if s := store.Servers.Get(r, id); s != nil && s.Name != "" {
		return s.Name
	}
	return id
}
