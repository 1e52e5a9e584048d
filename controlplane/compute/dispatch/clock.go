package dispatch

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/state/clock"
)

// hearClock passes a host's wall clock to the cloud's clock. An agent of an earlier release reports none, and an agent
// without a certificate runs on this machine.
func (s *Server) hearClock(ctx context.Context, name string, unixNano int64) {
	remote := true
	if s.HostOf != nil {
		_, remote = s.HostOf(ctx)
	}

	if remote && unixNano != 0 {
		s.DB.Stale().Clock().Hear(name, time.Unix(0, unixNano))
	}
}

// noteClock records how far the host's wall clock is ahead of the cloud's time.
func (s *session) noteClock(unixNano int64, now time.Time) {
	ahead := time.Unix(0, unixNano).Sub(now)
	if unixNano == 0 || ahead.Abs() <= clock.Tolerance {
		ahead = 0
	}
	s.ahead.Store(int64(ahead))
}

// cloudTime converts a time from the host's wall clock. The zero time stays zero.
func (s *session) cloudTime(t time.Time) time.Time {
	if t.IsZero() {
		return t
	}
	return t.Add(-time.Duration(s.ahead.Load()))
}
