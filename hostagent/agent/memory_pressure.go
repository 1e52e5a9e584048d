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
	// Why the host is under pressure, or ""; not updated while the pressure lasts, because the servers store each
	// change.
	reason string
	since  time.Time // when the readings began to contradict the current state; zero if they agree with it
}

// observe takes a reading, and returns why the host is under pressure, or "".
func (p *memoryPressure) observe(m hypervisor.Memory, now time.Time) string {
	found, wait := shortage(m, 1), pressureAfter
	if p.reason != "" {
		found, wait = shortage(m, 2), reliefAfter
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

// shortage describes a lack of memory, or returns "". A margin of 2 requires twice the available memory and half the
// stall time, so that the state does not flap.
func shortage(m hypervisor.Memory, margin int64) string {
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
