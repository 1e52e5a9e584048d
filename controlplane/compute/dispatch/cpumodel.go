package dispatch

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/proto/agentpb"
)

// toCPUModel converts the CPU model that a guest sees to the protocol's message. It returns nil if no model is set.
func toCPUModel(m model.CPUModel) *agentpb.CPUModel {
	if m.Name == "" {
		return nil
	}
	return &agentpb.CPUModel{Vendor: m.Vendor, Name: m.Name, Features: m.Features.List()}
}

// fromCPUModel reverses toCPUModel, and drops malformed names.
func fromCPUModel(m *agentpb.CPUModel) model.CPUModel {
	return model.CPUModel{Vendor: string(sanitizeCPUNames(m.GetVendor())), Name: string(sanitizeCPUNames(m.GetName())), Features: sanitizeCPUNames(m.GetFeatures()...)}
}

// fromProcessor converts a host's report of the CPU models and features that it can offer to guests.
func fromProcessor(p *agentpb.Processor) model.Processor {
	return model.Processor{
		Vendor: string(sanitizeCPUNames(p.GetVendor())), Models: sanitizeCPUNames(p.GetModels()...), Features: sanitizeCPUNames(p.GetFeatures()...),
		NestedFeatures: sanitizeCPUNames(p.GetNestedFeatures()...), NestedByDefault: p.GetNestedByDefault(),
	}
}

// cpuNamePattern matches a valid name of a CPU vendor, model or feature.
var cpuNamePattern = lazy.Regexp(`^[A-Za-z0-9_.-]{1,64}$`)

// maxCPUNames limits the length of a host's list of CPU models or features. Real lists are far shorter.
const maxCPUNames = 1024

// sanitizeCPUNames drops malformed names from a host's report, because the names are passed on to other hosts and shown
// in the operator's terminal.
func sanitizeCPUNames(names ...string) model.Words {
	names = slices.Clone(names[:min(len(names), maxCPUNames)])
	return model.WordsOf(slices.DeleteFunc(names, func(name string) bool { return !cpuNamePattern.MatchString(name) }))
}
