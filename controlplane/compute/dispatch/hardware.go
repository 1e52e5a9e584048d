package dispatch

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/proto/agentpb"
)

// nestedVirtualization maps the stored setting for whether a guest may run its own virtual machines to the value that
// is sent to hosts.
var nestedVirtualization = map[string]agentpb.Hardware_Nested{
	model.NestedEnabled:  agentpb.Hardware_ENABLED,
	model.NestedDisabled: agentpb.Hardware_DISABLED,
}

// toHardware converts a guest's virtual hardware to the message that is sent to its host. It returns nil if nothing is
// set.
func toHardware(h model.Hardware) *agentpb.Hardware {
	if h == (model.Hardware{}) {
		return nil
	}
	return &agentpb.Hardware{
		Cores: int32(h.Cores), Threads: int32(h.Threads), Nested: nestedVirtualization[h.Nested],
		NetQueues: int32(h.NetQueues), IoThreads: int32(h.IOThreads), Peripherals: toPeripherals(h.Peripherals),
		CpuModel: toCPUModel(h.CPUModel),
	}
}

// fromHardware reverses toHardware.
func fromHardware(h *agentpb.Hardware) model.Hardware {
	out := model.Hardware{
		Cores: int(h.GetCores()), Threads: int(h.GetThreads()), NetQueues: int(h.GetNetQueues()), IOThreads: int(h.GetIoThreads()),
		Peripherals: fromPeripherals(h.GetPeripherals()),
		CPUModel:    fromCPUModel(h.GetCpuModel()),
	}
	for name, value := range nestedVirtualization {
		if value == h.GetNested() {
			out.Nested = name
		}
	}
	return out
}
