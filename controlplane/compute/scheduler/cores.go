package scheduler

// Cores asks for dedicated cores for each boot, and for its memory as huge pages of the same NUMA node. The zero value
// asks for shared capacity.
type Cores struct {
	Count, Threads int // the guest's cores, and the threads of each
}

// Node is what one NUMA node of a host has left for dedicated guests.
type Node struct {
	ID      int
	Cores   [][]int        // the CPUs of each free core
	Pools   []Pool         // largest page size first
	Devices map[string]int // free devices by class
}

// Pool is the free part of a node's huge pages of one size.
type Pool struct{ PageKiB, FreeMiB int }

// Pinning is what one boot gets of a node.
type Pinning struct {
	Node    int
	VCPUs   []int // the host CPU of each vCPU
	Idle    []int // the other threads of those cores
	PageKiB int
}
