package boot

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// pinningOf converts the host CPU cores and huge pages that are reserved for a guest to the hypervisor's type. It
// returns nil if p is nil.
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
