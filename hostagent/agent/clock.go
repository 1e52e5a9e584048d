package agent

import (
	"sync/atomic"
	"time"
)

// cloudClock estimates the servers' time. Timestamps in assignments come from the servers' clock, and the host's wall
// clock may differ from it.
type cloudClock struct {
	last atomic.Pointer[cloudTime]
}

// cloudTime is a time that a server sent, and the local (monotonic) time at which it arrived.
type cloudTime struct{ serverTime, arrived time.Time }

// set records the time from a server's welcome message. Older servers send zero, which is ignored.
func (c *cloudClock) set(unixNano int64) {
	if unixNano != 0 {
		c.last.Store(&cloudTime{time.Unix(0, unixNano), time.Now()})
	}
}

// now returns the servers' time, or the host's time if no server has sent a time yet.
func (c *cloudClock) now() time.Time {
	if t := c.last.Load(); t != nil {
		return t.serverTime.Add(time.Since(t.arrived))
	}
	return time.Now()
}
