package dispatch

import (
	"fmt"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/guest/cpuset"
	"github.com/micacloud/mica/proto/agentpb"
)

// minHugePageKiB is the smallest size of huge pages (memory pages larger than normal, which speed up address
// translation) that guests may use. It excludes the 64 KiB huge pages of arm64, which improve performance only
// slightly.
const minHugePageKiB = 2048

// topologyOf returns the NUMA nodes that a host reports. A NUMA node is a group of CPU cores with its local memory.
// problem says why the host cannot dedicate cores to guests. It is the host's own text or, if the nodes are invalid, a
// description of the error; no nodes are returned then.
func topologyOf(h *agentpb.Hello) (nodes []model.NUMANode, problem string) {
	var seen cpuset.Set
	for at, n := range h.Nodes {
		cpus, err := cpuset.Parse(n.Cpus)
		if err != nil || n.Id < 0 || (at > 0 && n.Id <= h.Nodes[at-1].Id) {
			return nil, fmt.Sprintf("the host reported an invalid NUMA node %d", n.Id)
		}

		node := model.NUMANode{ID: int(n.Id), CPUs: cpus.String()}
		for _, list := range n.Cores {
			core, err := cpuset.Parse(list)
			if err != nil || len(core) == 0 || core.Overlaps(seen) {
				return nil, fmt.Sprintf("the host reported the invalid core %q", apierr.Clip(list))
			}
			node.Cores, seen = append(node.Cores, core.String()), seen.Union(core)
		}

		for _, p := range n.HugePages {
			if p.SizeKib >= minHugePageKiB && p.Count > 0 {
				node.HugePages = append(node.HugePages, model.HugePages{SizeKiB: int(p.SizeKib), Count: int(p.Count)})
			}
		}

		nodes = append(nodes, node)
	}
	return nodes, strings.ToValidUTF8(h.CoresProblem[:min(len(h.CoresProblem), 1024)], "")
}

// toPinning converts a guest's pinning, which binds each virtual CPU to one host CPU, to the protocol's message. It
// returns nil for a guest without dedicated cores.
func toPinning(p model.Pinning) *agentpb.Pinning {
	if !p.IsSet() {
		return nil
	}
	return &agentpb.Pinning{Node: int32(p.Node), Vcpus: convertCPUs[int32](p.VCPUs), Idle: convertCPUs[int32](p.Idle), PageKib: int64(p.PageKiB)}
}

// fromPinning reverses toPinning.
func fromPinning(p *agentpb.Pinning) model.Pinning {
	return model.Pinning{
		Node: int(p.GetNode()), VCPUs: convertCPUs[int](p.GetVcpus()), Idle: convertCPUs[int](p.GetIdle()), PageKiB: int(p.GetPageKib()),
	}
}

// convertCPUs converts a list of CPU numbers to another integer type.
func convertCPUs[To, From int | int32](cpus []From) (out []To) {
	for _, cpu := range cpus {
		out = append(out, To(cpu))
	}
	return out
}

// cpuClassOf returns how the guest that b describes uses its host's CPUs: it has dedicated cores, is limited by CPU
// credits (burstable), or simply shares the cores.
func cpuClassOf(b *agentpb.Boot) model.CPUClass {
	switch {
	case b.Pinning != nil:
		return model.CPUDedicated
	case b.Burstable:
		return model.CPUBurstable
	}
	return model.CPUShared
}
