package dispatch

import (
	"context"
	"time"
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
