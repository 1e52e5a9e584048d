package agent

import (
	"fmt"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// A shortage of memory must last for pressureAfter before the host reports it, and must have been over for reliefAfter
// before the host accepts new guests again.
const (
	pressureAfter = 15 * time.Second
	reliefAfter   = time.Minute
)

// memoryPressure decides whether the host is short of memory. The zero value is a host without pressure.
type memoryPressure struct {
	// reason says why the host is under pressure, and is "" if it is not. The text is not updated while the pressure
	// lasts, because the servers store each change.
	reason string
	since  time.Time // when the readings began to disagree with reason about whether memory is short; zero while they agree
	killed bool      // the kernel has killed a guest during this pressure
}

// noteKill begins the pressure at once, because the kernel has killed a guest.
func (p *memoryPressure) noteKill() {
	*p = memoryPressure{reason: "the kernel has killed a guest for lack of memory", killed: true}
}

// observe takes a reading, and returns why the host is under pressure, or "".
func (p *memoryPressure) observe(m hypervisor.Memory, now time.Time) string {
	found, wait := describeShortage(m, 1), pressureAfter
	if p.reason != "" {
		found, wait = describeShortage(m, 2), reliefAfter
	}
	// The kill itself has freed memory. The guest needs more than that to run again.
	if p.killed && m.AvailableKiB < m.TotalKiB/5 {
		found = p.reason
	}

	switch {
	case (found == "") == (p.reason == ""):
		p.since = time.Time{}
	case p.since.IsZero():
		p.since = now
	case now.Sub(p.since) >= wait:
		*p = memoryPressure{reason: found}
	}
	return p.reason
}

// describeShortage describes a lack of memory, or returns "". margin is 1 to detect a shortage, and 2 to check whether
// it is over. Recovery thus takes twice the available memory or half the waiting for memory, so that the result does
// not flap.
func describeShortage(m hypervisor.Memory, margin int64) string {
	total, available := m.TotalKiB>>10, m.AvailableKiB>>10
	floor := min(max(total/50, 128), 2048)
	amount := fmt.Sprintf("available memory fell to %d of %d MiB", available, total)

	switch {
	case total <= 0: // not measured
	case available < floor*margin:
		return amount
	// Stalls (time that programs wait for memory) count only if memory is also low. A container at its own limit and
	// the compaction of huge pages also cause stalls.
	case available < total/10*margin && m.StalledPercent >= 10/float64(margin):
		return fmt.Sprintf("%s, and programs waited for memory %.0f%% of the time", amount, m.StalledPercent)
	}
	return ""
}
