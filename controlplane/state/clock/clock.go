// Package clock keeps the cloud's time, which is stored in the state and which every loop compares with it.
//
// The cloud's time is normally the server's wall clock. When that clock is set, the cloud's time continues on the
// monotonic clock until the new time has proved right. ADR 240 has the reasons and the limits.
package clock

import (
	"sync"
	"time"
)

const (
	// Tolerance is the largest difference at which two clocks agree. Time services keep machines within milliseconds.
	Tolerance = 5 * time.Second
	// Patience is how long a difference must last before it is followed, if only one clock shows it.
	Patience = time.Hour
	// confirmedPatience replaces Patience if several machines or a time service confirm the difference.
	confirmedPatience = 10 * time.Second
	// slowdown sets how fast the cloud's time is corrected while it is ahead: it loses one second in every slowdown
	// seconds. It never goes back, because everything that is due would then wait for the whole difference.
	slowdown = 10
)

// Machine has the clocks of the server's machine. All fields are optional.
type Machine struct {
	// Name is the name under which other processes of this machine report their clock. Such reports are ignored.
	Name string
	// HearsOthers says that other machines can report their clocks, so that a new leader may wait for them. Without it,
	// all reports are from this machine.
	HearsOthers bool
	// Wall is the wall clock. The default is time.Now.
	Wall func() time.Time
	// Synchronized reports whether a time service keeps the wall clock right.
	Synchronized func() bool
	// Uptime is the time since the machine started. Unlike Go's monotonic clock, it counts while the machine is suspended.
	Uptime func() time.Duration
}

// Clock is one server's view of the cloud's time. It is safe for concurrent use.
type Clock struct {
	machine Machine

	mu   sync.Mutex
	now  time.Time // the cloud's time at the last reading; it has no monotonic part
	wall time.Time // the wall clock at the last reading; it has no monotonic part either
	read time.Time // the monotonic clock at the last reading

	others map[string]reading // by machine
	judged time.Time          // when the clocks were last compared, on the monotonic clock
	doubt  doubt
	excess time.Duration // how much the cloud's time still has to lose
	jump   Jump

	began       time.Time     // the first reading, on the monotonic clock
	beganUptime time.Duration // the uptime then, plus the suspensions since
}

// New returns a clock that begins with the machine's wall clock.
func New(m Machine) *Clock {
	if m.Wall == nil {
		m.Wall = time.Now
	}
	if m.Synchronized == nil {
		m.Synchronized = func() bool { return false }
	}
	return &Clock{machine: m, others: map[string]reading{}}
}

// Now returns the cloud's time, in UTC. It is never before stored, which is a time that the state already has.
func (c *Clock) Now(stored time.Time) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.advance(stored)
	return c.now
}

// Excess returns how far the cloud's time is known to be ahead of the machines' clocks. It is normally zero. Subtract it
// to compare with times that hosts and clients have chosen, such as those of metrics.
func (c *Clock) Excess() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.excess
}

// advance brings c.now up to date.
func (c *Clock) advance(stored time.Time) {
	read, wall := time.Now(), c.machine.Wall().Round(0).UTC()
	if c.read.IsZero() {
		c.begin(read, wall)
	}

	elapsed := read.Sub(c.read)
	if wall.Sub(c.wall.Add(elapsed)).Abs() > Tolerance {
		elapsed += c.newSuspension(read)
	}
	if by := wall.Sub(c.wall.Add(elapsed)); by.Abs() > Tolerance {
		c.jump = Jump{At: c.now.Add(elapsed), By: by}
	}
	c.read, c.wall = read, wall

	slowest := c.now.Add(elapsed - elapsed/slowdown)
	lost := min(elapsed/slowdown, c.excess)
	c.now, c.excess = c.now.Add(elapsed-lost), c.excess-lost
	c.doubt.by += lost

	// Small differences are the ordinary work of a time service.
	if c.excess == 0 && wall.Sub(c.now).Abs() <= Tolerance {
		c.now = later(wall, slowest)
	}
	c.now = later(c.now, stored.UTC())

	if read.Sub(c.judged) >= time.Second {
		c.judged = read
		c.correct()
	}
}

func (c *Clock) begin(read, wall time.Time) {
	c.now, c.wall, c.read, c.began = wall, wall, read, read
	if c.machine.Uptime != nil {
		c.beganUptime = c.machine.Uptime()
	}
}

// newSuspension returns how long the machine was suspended since the last call. That time has really passed.
func (c *Clock) newSuspension(read time.Time) time.Duration {
	if c.machine.Uptime == nil {
		return 0
	}

	suspended := max(c.machine.Uptime()-c.beganUptime-read.Sub(c.began), 0)
	c.beganUptime += suspended
	return suspended
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
