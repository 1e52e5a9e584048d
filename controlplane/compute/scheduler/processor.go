package scheduler

import "github.com/micacloud/mica/controlplane/state/model"

// Processor describes the CPU that a guest with saved memory needs. The guest's kernel has detected the CPU's features
// at boot, so it cannot resume on a different CPU. An empty field matches every host.
type Processor struct {
	Accel string // kvm (hardware virtualization), tcg (QEMU's emulation) or sim (no real guests)
	Model string // the required Host.CPU
	// Common is set instead of Model if the guest sees a named CPU model that several kinds of hosts can provide, and
	// not its host's own processor.
	Common model.CPUModel
}

// matches reports whether a host can provide the processor. A host that has not reported its model matches, because its
// agent checks the model before it resumes the guest.
func (p Processor) matches(h *Host) bool {
	if p.Common.Name != "" && (h.Processor == nil || h.Processor.Lacks(p.Common) != "") {
		return false
	}
	return (p.Accel == "" || p.Accel == h.Accel) && (p.Model == "" || h.CPU == "" || p.Model == h.CPU)
}

// NoProcessor reports whether a request was refused because the available hosts have another processor, and not because
// they are full.
func (e Explanation) NoProcessor() bool { return e.refusedFor(noProcessor) }

// belowCPULevel reports whether a host's processor is known to be older than an x86-64 microarchitecture level, such as
// 3 for x86-64-v3.
func (h *Host) belowCPULevel(level int) bool {
	return level > 1 && h.Processor != nil && h.Processor.Features.X86Level() < level
}

// NoCPULevel reports whether a request was refused because the available hosts have processors that are too old.
func (e Explanation) NoCPULevel() bool { return e.refusedFor(noCPULevel) }
