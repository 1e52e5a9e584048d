package hypervisor

import "slices"

// Pinning dedicates whole cores and huge pages to a guest. All of them are in one NUMA node, which is a group of cores
// with their local memory.
type Pinning struct {
	Node    int   // the number of that NUMA node
	VCPUs   []int // the host CPU of each vCPU
	Idle    []int // the other hardware threads of those cores, which must stay unused
	PageKiB int   // the size of the huge pages that back the guest's memory
}

// CPUs returns all host CPUs that are dedicated to the guest, including the idle ones, sorted. It is nil if p is nil.
func (p *Pinning) CPUs() []int {
	if p == nil {
		return nil
	}
	return slices.Sorted(slices.Values(slices.Concat(p.VCPUs, p.Idle)))
}

// Tuning is how a host schedules the threads of a guest. The guest cannot see it, so it can differ after a migration.
type Tuning struct {
	// SharedCPUs lists the host CPUs for all threads that Pinning does not place, such as "0-3,8". Empty is any CPU.
	SharedCPUs string
	// Shares is the guest's relative share of CPU time when CPUs are scarce: cpu.weight with cgroups v2, or cpu.shares
	// with v1. 0 selects the default.
	Shares int
	// OneNode says that the host has only one NUMA node.
	OneNode bool
}
