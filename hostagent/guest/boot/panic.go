package boot

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// StepPanic names the event of the guest's latest kernel panic in the instance's timeline. The control plane has the
// same name as model.StepKernelPanic.
const StepPanic = "kernel-panic"

// notePanic adds g's latest kernel panic to r, the guest's state on disk, unless r already has it. The hypervisor has
// already reset the guest.
func (e *Executor) notePanic(r *Record, g *hypervisor.Guest) error {
	if r == nil || g == nil || g.Epoch != r.Epoch || g.LastPanic.IsZero() {
		return nil
	}
	if slices.ContainsFunc(r.Timeline, func(m TimelineEvent) bool { return m.Name == StepPanic && m.At.Equal(g.LastPanic) }) {
		return nil
	}

	r.Panics++
	r.setEvent(StepPanic, g.LastPanic, fmt.Sprintf("the guest was reset; see its console output (panic %d)", r.Panics))
	e.log().Warn("a guest was reset after a kernel panic", "instance_id", r.Instance, "boot", r.Epoch, "panics", r.Panics)
	return e.save(r)
}
