package boot

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// pinningOf converts a guest's pinning, the host CPUs and huge memory pages that are reserved for it, from the control
// plane's type to the hypervisor's. It returns nil if p is nil.
func pinningOf(p *agentpb.Pinning) *hypervisor.Pinning {
	if p == nil {
		return nil
	}
	ints := func(cpus []int32) (out []int) {
		for _, cpu := range cpus {
			out = append(out, int(cpu))
		}
		return out
	}
	return &hypervisor.Pinning{Node: int(p.Node), VCPUs: ints(p.Vcpus), Idle: ints(p.Idle), PageKiB: int(p.PageKib)}
}
