package boot

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// StepPanic is the timeline event for the guest's latest kernel panic. It equals model.StepKernelPanic.
const StepPanic = "kernel-panic"

// notePanic adds the guest's latest kernel panic to the record. The hypervisor has already reset the guest.
func (e *Executor) notePanic(r *Record, g *hypervisor.Guest) error {
	if r == nil || g == nil || g.Epoch != r.Epoch || g.LastPanic.IsZero() {
		return nil
	}
	if slices.ContainsFunc(r.Timeline, func(m TimelineEvent) bool { return m.Name == StepPanic && m.At.Equal(g.LastPanic) }) {
		return nil
	}

	r.Panics++
	r.mark(StepPanic, g.LastPanic, fmt.Sprintf("the guest was reset; see its console output (panic %d)", r.Panics))
	e.log().Warn("a guest was reset after a kernel panic", "instance_id", r.Instance, "boot", r.Epoch, "panics", r.Panics)
	return e.save(r)
}
