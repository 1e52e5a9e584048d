package scheduler

import "github.com/micacloud/mica/controlplane/state/model"

// Processor is what a guest's saved memory depends on: a guest cannot continue on other hardware than it has detected.
// An empty field matches every host.
type Processor struct {
	Accel string // kvm, tcg or sim
	Model string // as Host.CPU
	// Common is set instead of Model for a guest that has a CPU model and not its host's own processor.
	Common model.CPUModel
}

// matches reports whether a host has the processor. A host that has not reported its model checks the model itself.
func (p Processor) matches(h *Host) bool {
	if p.Common.Name != "" && (h.Processor == nil || h.Processor.Lacks(p.Common) != "") {
		return false
	}
	return (p.Accel == "" || p.Accel == h.Accel) && (p.Model == "" || h.CPU == "" || p.Model == h.CPU)
}

// NoProcessor reports whether a request was refused because the available hosts have another processor, and not because
// they are full.
func (e Explanation) NoProcessor() bool { return e.refusedFor(noProcessor) }

// below reports whether a host's processor is known to be below an x86-64 level.
func (h *Host) below(level int) bool {
	return level > 1 && h.Processor != nil && h.Processor.Features.X86Level() < level
}

// NoCPULevel reports whether a request was refused because the available hosts have processors that are too old.
func (e Explanation) NoCPULevel() bool { return e.refusedFor(noCPULevel) }
