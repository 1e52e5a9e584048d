package store

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/clock"
)

// UseClock replaces the replica's clock, which otherwise knows only time.Now. Call it before any other method.
func (r *Replica) UseClock(c *clock.Clock) { r.committed.Load().db.clock = c }

// Clock returns this server's clock of the cloud's time. Use Now to read it.
func (v View) Clock() *clock.Clock { return v.db.clock }

// Now returns the cloud's current time, in UTC. Every stored time comes from this clock, so it is the only clock that a
// stored time may be compared with. Within an update, Now is the time of the update.
func (v View) Now() time.Time {
	if v.work != nil {
		return v.Time()
	}
	return v.db.clock.Now(v.Time())
}
