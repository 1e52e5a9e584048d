package model

import "slices"

// CPUClass says how a guest's vCPUs share the processors of its host. It comes from the instance type.
type CPUClass string

// The CPU classes.
const (
	CPUShared    CPUClass = ""          // on the host's shared CPUs
	CPUBurstable CPUClass = "burstable" // likewise, with a lower weight when guests compete
	CPUDedicated CPUClass = "dedicated" // on its own cores, with huge pages of the same NUMA node
)

// NUMANode is a NUMA node as its host registered it. CPU lists have the kernel's form, such as "0-3,8".
type NUMANode struct {
	ID   int
	CPUs string // all online CPUs
	// Cores are set aside for dedicated guests. Each is the CPU list of one core's threads.
	Cores     []string
	HugePages []HugePages
}

// HugePages is a node's pool of huge pages of one size.
type HugePages struct {
	SizeKiB int
	Count   int // used or free
}

// MiB is the size of the pool.
func (p HugePages) MiB() int { return p.Count * p.SizeKiB >> 10 }

// Pinning is the cores and huge pages that a dedicated guest holds on one NUMA node. It is zero for other guests.
type Pinning struct {
	Node    int
	VCPUs   []int // the host CPU of each vCPU
	Idle    []int // the other threads of those cores, which nothing may use
	PageKiB int   // the size of the huge pages that back all of its memory
}

// IsSet reports whether the guest is dedicated.
func (p Pinning) IsSet() bool { return len(p.VCPUs) > 0 }

// CPUs returns all host CPUs that the guest holds, sorted.
func (p Pinning) CPUs() []int { return slices.Sorted(slices.Values(slices.Concat(p.VCPUs, p.Idle))) }

// Shared returns how much of its host's shared capacity a boot holds. A dedicated guest holds none.
func (b *Boot) Shared() (vcpus, memoryMiB int) {
	if b.Pinning.IsSet() {
		return 0, 0
	}
	return b.VCPUs, b.MemoryMiB
}
