package clock

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

const (
	// readingLife is how long another machine's report of its clock counts.
	readingLife = time.Minute

	// plausibleGap is how far a new leader's time may be ahead of the state without confirmation.
	plausibleGap = 5 * time.Minute
	// confirmationWait is how long a new leader waits for the confirmation of a larger gap.
	confirmationWait = 15 * time.Second
	// bootPeriod is how long after a machine's start its time service may still be about to set the clock.
	bootPeriod = 3 * time.Minute
)

// reading is another machine's wall clock, and the monotonic time at which it arrived.
type reading struct{ wall, arrived time.Time }

// doubt is a difference between the cloud's time and most clocks that is not followed yet.
type doubt struct {
	by    time.Duration
	since time.Time // on the monotonic clock
}

// Hear records the wall clock that another machine has just reported. A zero time is ignored.
func (c *Clock) Hear(machine string, wall time.Time) {
	if !c.machine.HearsOthers || machine == c.machine.Name || wall.IsZero() {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	c.others[machine] = reading{wall.Round(0), time.Now()}
}

// offsets returns how far each other machine's clock is ahead of the cloud's time.
func (c *Clock) offsets() map[string]time.Duration {
	maps.DeleteFunc(c.others, func(_ string, r reading) bool { return c.read.Sub(r.arrived) > readingLife })

	out := make(map[string]time.Duration, len(c.others))
	for machine, r := range c.others {
		out[machine] = r.wall.Add(c.read.Sub(r.arrived)).Sub(c.now)
	}
	return out
}

// votes returns the sorted offsets of the other machines, and own for this machine. A time service has a vote too.
func (c *Clock) votes(own time.Duration) []time.Duration {
	all := append(slices.Collect(maps.Values(c.offsets())), own)
	if c.machine.Synchronized() {
		all = append(all, c.wall.Sub(c.now))
	}

	slices.Sort(all)
	return all
}

// correct moves the cloud's time toward the clocks, once more than half of them have disagreed with it for long enough.
func (c *Clock) correct() {
	votes := c.votes(c.wall.Sub(c.now))

	// With an even number of votes, both of the middle ones must be on the same side.
	var by time.Duration
	if low, high := votes[(len(votes)-1)/2], votes[len(votes)/2]; low > Tolerance {
		by = low
	} else if high < -Tolerance {
		by = high
	}

	if by == 0 || (by-c.doubt.by).Abs() > Tolerance {
		c.doubt.since, c.excess = c.read, 0
	}
	c.doubt.by = by

	patience := Patience
	if len(votes) > 1 {
		patience = confirmedPatience
	}
	switch {
	case c.read.Sub(c.doubt.since) < patience:
	case by > 0:
		c.now, c.doubt = c.now.Add(by), doubt{}
	default:
		c.excess = -by
	}
}

// IsPlausible reports whether this server's time is so close to the state's time that it needs no confirmation.
func (c *Clock) IsPlausible(stored time.Time) bool { return c.Now(stored).Sub(stored) <= plausibleGap }

// Lead sets the time with which this server begins to lead. stored is the state's time. If this server's time is far
// ahead of it, either the cloud was idle or off, or the clock is wrong. Lead then waits briefly for another opinion.
// machines names the cloud's machines. Closing stop ends the wait.
func (c *Clock) Lead(stored time.Time, machines []string, stop <-chan struct{}) {
	if c.IsPlausible(stored) {
		return
	}

	hasOthers := c.machine.HearsOthers && slices.ContainsFunc(machines, func(name string) bool { return name != c.machine.Name })
	justStarted := c.machine.Uptime != nil && c.machine.Uptime() < bootPeriod
	limit := time.After(confirmationWait)
	for !c.followMajority(stored) && (hasOthers || justStarted) {
		select {
		case <-time.After(20 * time.Millisecond):
		case <-limit:
			return
		case <-stop:
			return
		}
	}
}

// followMajority sets the time to the median of the clocks, and reports whether there was a second opinion.
func (c *Clock) followMajority(stored time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.advance(stored)

	// A clock that is behind the state cannot tell how long the cloud was off.
	votes := slices.DeleteFunc(c.votes(0), func(by time.Duration) bool { return c.now.Add(by).Before(stored) })

	// Of two middle clocks the earlier one wins, because a time that is behind can be corrected at once.
	if by := votes[(len(votes)-1)/2]; by.Abs() > Tolerance {
		c.now, c.excess, c.doubt = c.now.Add(by), 0, doubt{}
	}
	return len(votes) > 1
}

// Jump is a step of a server's wall clock.
type Jump struct {
	At time.Time     `json:"at"` // in the cloud's time
	By time.Duration `json:"by_ns"`
}

// Difference is a machine whose wall clock disagrees with the cloud's time.
type Difference struct {
	Machine string        `json:"machine"`
	Ahead   time.Duration `json:"ahead_ns"` // negative if its clock is behind
}

// Status compares the cloud's time with the machines' clocks.
type Status struct {
	Now         time.Time    `json:"now"`
	Machines    int          `json:"machines"` // how many clocks were compared
	Differences []Difference `json:"differences,omitempty"`
	// CatchUp is how long the cloud's time will still run slower, because it is ahead of most clocks.
	CatchUp time.Duration `json:"catch_up_ns,omitempty"`
	// Jump is the last step of this server's wall clock since the server started.
	Jump Jump `json:"jump,omitzero"`
}

// Status returns the current comparison. stored is as for Now.
func (c *Clock) Status(stored time.Time) Status {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.advance(stored)
	offsets := c.offsets()
	offsets[cmp.Or(c.machine.Name, "this server")] = c.wall.Sub(c.now)

	s := Status{Now: c.now, Machines: len(offsets), CatchUp: c.excess * slowdown, Jump: c.jump}
	for _, machine := range slices.Sorted(maps.Keys(offsets)) {
		if offsets[machine].Abs() > Tolerance {
			s.Differences = append(s.Differences, Difference{machine, offsets[machine]})
		}
	}
	return s
}
