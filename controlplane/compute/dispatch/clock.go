package dispatch

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/state/clock"
)

// observeHostClock passes a host's wall clock time to the cluster's clock, which compares the machines' times to detect
// a wrong clock. It ignores an old agent, which reports no time, and an agent without a certificate, which runs on this
// machine and shares its clock.
func (s *Server) observeHostClock(ctx context.Context, name string, unixNano int64) {
	remote := true
	if s.HostOf != nil {
		_, remote = s.HostOf(ctx)
	}

	if remote && unixNano != 0 {
		s.DB.Stale().Clock().Hear(name, time.Unix(0, unixNano))
	}
}

// recordClockOffset records how far unixNano, the time on the host's wall clock, is ahead of now, the cluster's time.
// An offset within clock.Tolerance counts as zero.
func (s *session) recordClockOffset(unixNano int64, now time.Time) {
	ahead := time.Unix(0, unixNano).Sub(now)
	if unixNano == 0 || ahead.Abs() <= clock.Tolerance {
		ahead = 0
	}
	s.clockOffset.Store(int64(ahead))
}

// toClusterTime converts a time from the host's wall clock to the cluster's clock. The zero time stays zero.
func (s *session) toClusterTime(t time.Time) time.Time {
	if t.IsZero() {
		return t
	}
	return t.Add(-time.Duration(s.clockOffset.Load()))
}
