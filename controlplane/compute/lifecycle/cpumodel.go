package lifecycle

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// CPUModelOn returns the CPU model for a guest that starts on a host now. A CPU model is a named set of processor
// features that QEMU shows the guest, so that the guest can migrate between different processors. The zero value gives
// the guest the host's own processor. nested says whether the guest may run virtual machines itself, and "" means the
// host's default.
func CPUModelOn(h *model.Host, nested string) model.CPUModel {
	m := h.CPUModel
	if m.Name == "" || !h.HasCPUModels() {
		return model.CPUModel{}
	}

	if nested == model.NestedEnabled || (nested == "" && h.Processor.NestedByDefault) {
		m.Features = model.WordsOf(slices.Concat(m.Features.List(), h.CPUModelNested.List()))
	}
	if h.Processor.Lacks(m) != "" { // the host's processor has changed since the model was chosen for the hosts of its zone
		return model.CPUModel{}
	}
	return m
}

// maxMiBWithCPUModel is the most memory that a guest with a named CPU model can have. Such a model has 40 physical
// address bits, or 1 TiB, and memory-mapped devices need part of that range.
const maxMiBWithCPUModel = 896 << 10

// needsHostCPU reports whether a guest must see the host's own processor, which can address more memory than a named
// CPU model. A very large guest needs that. So does a guest with a passthrough device, such as a GPU, whose memory is
// mapped into the guest. Such a guest cannot migrate anyway, so a named model would not help it.
func needsHostCPU(i *model.Instance, memoryMiB int) bool {
	return len(i.Devices) > 0 || memoryMiB > maxMiBWithCPUModel
}

// whyCPUIncompatible says why a running guest's processor prevents a migration from source to h, or returns "". A guest
// reads the CPU's features when it boots, and would crash if one of them disappeared.
func whyCPUIncompatible(i *model.Instance, b *model.Boot, source, h *model.Host) string {
	m := b.Hardware.CPUModel
	switch {
	case m.Name != "" && !slices.Contains(h.Features, model.FeatureCPUModel):
		return fmt.Sprintf("it runs an older release, which cannot provide the guest's CPU model %s", m.Name)
	case m.Name != "" && !h.HasCPUModels():
		return "it has not reported which CPU models it can run"
	case m.Name != "":
		if lacks := h.Processor.Lacks(m); lacks != "" {
			return fmt.Sprintf("its processor %s, and the guest keeps its CPU model %s until the instance is stopped and started", lacks, m.Name)
		}
		return ""
	}

	// The guest has no named model, so it sees the source's own processor. The destination needs the same processor.
	advice := ""
	common := CPUModelFor(source, b.Hardware.Nested, Requirements(i).CPULevel)
	if common.Name != "" && b.MemoryMiB <= maxMiBWithCPUModel && h.HasCPUModels() && h.Processor.Lacks(common) == "" {
		advice = fmt.Sprintf("; stop and start the instance to give it the zone's CPU model %s", common.Name)
	}
	if source.CPU != "" && h.CPU != "" && source.CPU != h.CPU {
		return fmt.Sprintf("its processor is %s, but the guest was started on %s%s", h.CPU, source.CPU, advice)
	}

	if !source.HasCPUModels() || !h.HasCPUModels() {
		return ""
	}
	// Equal processors are not enough: the microcode, the kernel and QEMU also decide which features a guest sees.
	if lacks := source.Processor.Features.Without(h.Processor.Features); len(lacks) > 0 {
		return fmt.Sprintf("its processor lacks %s, which the guest has on %s%s", model.NameSome(lacks), source.ID, advice)
	}
	return ""
}
