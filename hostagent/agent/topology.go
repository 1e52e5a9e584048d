package agent

import (
	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/proto/agentpb"
)

// addTopology adds the host's NUMA nodes (groups of CPUs with their local memory) to the Hello, the first message that
// the agent sends to a server. It also subtracts from the general capacity the cores and the huge memory pages that are
// set aside for the exclusive use of guests. The host does that subtraction because older servers do not know about
// these reservations, and would give the same CPUs and memory to other guests.
func addTopology(hello *agentpb.Hello, host topology.Host) {
	hello.CoresProblem = host.Problem()
	hello.MemoryMib = max(hello.MemoryMib-int64(host.HugeMiB()), 0)
	if len(host.Dedicated) > 0 {
		hello.Vcpus = int32(len(host.Shared(nil)))
		hello.Features = append(hello.Features, "dedicated-cores")
	}

	for _, n := range host.Nodes {
		node := &agentpb.NUMANode{Id: int32(n.ID), Cpus: n.CPUs().String()}
		for _, core := range host.DedicatedCores(n) {
			node.Cores = append(node.Cores, core.String())
		}
		for _, p := range n.HugePages {
			node.HugePages = append(node.HugePages, &agentpb.NUMANode_HugePages{SizeKib: int64(p.SizeKiB), Count: int64(p.Count)})
		}
		hello.Nodes = append(hello.Nodes, node)
	}
}
