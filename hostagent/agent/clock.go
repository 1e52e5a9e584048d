package agent

import (
	"sync/atomic"
	"time"
)

// cloudClock estimates the control-plane servers' time. The timestamps that the servers send come from their own
// clocks, and this host's wall clock may differ.
type cloudClock struct {
	last atomic.Pointer[cloudTime]
}

// cloudTime is a time that a server sent, and the local (monotonic) time at which it arrived.
type cloudTime struct{ serverTime, arrived time.Time }

// set records the time that a server sent when this host connected. Servers of older releases send zero, which is
// ignored.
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
