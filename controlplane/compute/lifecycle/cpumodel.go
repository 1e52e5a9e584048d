package lifecycle

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// CPUModelOn returns the CPU model of a guest that boots on a host now. nested is as in model.CPUOptions.
func CPUModelOn(h *model.Host, nested string) model.CPUModel {
	m := h.CPUModel
	if m.Name == "" || !h.HasCPUModels() {
		return model.CPUModel{}
	}
	if nested == model.NestedEnabled || (nested == "" && h.Processor.NestedByDefault) {
		m.Features = model.WordsOf(slices.Concat(m.Features.List(), h.CPUModelNested.List()))
	}
	if h.Processor.Lacks(m) != "" { // the host has changed, and the zone's model is not chosen again yet
		return model.CPUModel{}
	}
	return m
}

// maxModelMiB is the most memory of a guest with a CPU model. A named model has 40 address bits, or 1 TiB, and the
// devices need some of that range.
const maxModelMiB = 896 << 10

// needsOwnProcessor reports whether a guest needs all address bits of its host. That is true of a very large guest, and
// of a guest with a host device, such as a GPU, which cannot migrate anyway.
func needsOwnProcessor(i *model.Instance, memoryMiB int) bool {
	return len(i.Devices) > 0 || memoryMiB > maxModelMiB
}

// unfitCPU says why a host cannot provide the processor of a guest that runs on another host, or returns "".
func unfitCPU(i *model.Instance, b *model.Boot, was, h *model.Host) string {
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
	advice := ""
	common := CPUModelFor(was, b.Hardware.Nested, Requirements(i).CPULevel)
	if common.Name != "" && b.MemoryMiB <= maxModelMiB && h.HasCPUModels() && h.Processor.Lacks(common) == "" {
		advice = fmt.Sprintf("; stop and start the instance to give it the zone's CPU model %s", common.Name)
	}
	if was.CPU != "" && h.CPU != "" && was.CPU != h.CPU {
		return fmt.Sprintf("its processor is %s, but the guest was started on %s%s", h.CPU, was.CPU, advice)
	}
	if !was.HasCPUModels() || !h.HasCPUModels() {
		return ""
	}
	// The microcode, the kernel and QEMU also decide which features a guest sees.
	if lacks := was.Processor.Features.Without(h.Processor.Features); len(lacks) > 0 {
		return fmt.Sprintf("its processor lacks %s, which the guest has on %s%s", model.NameSome(lacks), was.ID, advice)
	}
	return ""
}
