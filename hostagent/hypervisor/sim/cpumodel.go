package sim

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

var _ hypervisor.CPUModeler = (*Hypervisor)(nil)

// Processor implements hypervisor.CPUModeler.
func (h *Hypervisor) Processor(context.Context, hypervisor.Accel) (hypervisor.Processor, error) {
	return h.opt.Processor, nil
}

// generations are the processors that simulated hosts can have, oldest first. Each has QEMU's name for the model, and a
// few of the CPU features that the model introduced, separated by spaces.
var generations = []struct{ model, features string }{
	{"qemu64", "cx16 lm pni sse sse2"},
	{"Nehalem", "lahf_lm popcnt sse4.1 sse4.2 ssse3"},
	{"Haswell", "abm aes avx avx2 bmi1 bmi2 f16c fma movbe xsave"},
	{"Skylake-Server", "avx512bw avx512cd avx512dq avx512f avx512vl"},
	{"Icelake-Server", "avx512vbmi gfni vaes"},
}

// ProcessorNamed returns the simulated Intel processor with the given model name, which also supports all older models.
// An empty name gives a processor that reports no models.
func ProcessorNamed(name string) (hypervisor.Processor, error) {
	if name == "" {
		return hypervisor.Processor{}, nil
	}
	p := hypervisor.Processor{Vendor: "Intel", NestedFeatures: []string{"vmx"}}
	for _, g := range generations {
		p.Models, p.Features = slices.Insert(p.Models, 0, g.model), append(p.Features, strings.Fields(g.features)...)
		if g.model == name {
			slices.Sort(p.Features)
			return p, nil
		}
	}
	return hypervisor.Processor{}, fmt.Errorf("%q is not a simulated processor; use one of %s", name, strings.Join(p.Models, ", "))
}
