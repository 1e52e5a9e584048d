package agent

import (
	"sync/atomic"
	"time"
)

// cloudClock follows the servers' clock, which the times in assignments are from. The host's own wall clock may differ.
type cloudClock struct {
	last atomic.Pointer[cloudTime]
}

// cloudTime is the servers' time, and when it arrived by the monotonic clock.
type cloudTime struct{ told, arrived time.Time }

// set records the time in a server's welcome. A server of an earlier release sends none.
func (c *cloudClock) set(unixNano int64) {
	if unixNano != 0 {
		c.last.Store(&cloudTime{time.Unix(0, unixNano), time.Now()})
	}
}

// now returns the servers' time, or the host's own until a server has told it.
func (c *cloudClock) now() time.Time {
	if t := c.last.Load(); t != nil {
		return t.told.Add(time.Since(t.arrived))
	}
	return time.Now()
}
