package scheduler

import (
	"cmp"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Cores requests dedicated CPU cores for each boot, with memory in huge pages from the same NUMA node. Huge pages are
// large memory pages that the host has set aside, and they speed up address translation. Such a boot uses none of the
// host's shared capacity. The zero value requests shared capacity.
type Cores struct {
	Count, Threads int // the number of cores, and of hardware threads in each core
}

// Node contains the free resources for dedicated guests in one NUMA node. A NUMA node is a group of a host's cores with
// the memory that is closest to them.
type Node struct {
	ID        int
	Cores     [][]int        // the CPU numbers (hardware threads) of each free core
	HugePages []HugePagePool // largest page size first
	// Devices counts the free devices that the request may take, by class.
	Devices map[string]int
}

// AnyNode is the ID of a placeholder Node without cores. It has the devices whose NUMA node is unknown, which a guest
// on any node can use.
const AnyNode = -1

// HugePagePool is the free memory in a node's huge pages of one size.
type HugePagePool struct{ PageKiB, FreeMiB int }

// Pinning lists the host CPUs and the huge page size that one boot gets in a NUMA node.
type Pinning struct {
	Node    int
	VCPUs   []int // the host CPU of each vCPU
	Idle    []int // the other threads of those cores, which stay unused
	PageKiB int
}

// NodeSource is an optional interface for a Hosts that leaves Host.Nodes nil. The nodes are then computed only for
// requests with dedicated cores.
type NodeSource interface {
	// Nodes returns a host's free resources for a request. It returns nil if the host has no dedicated cores.
	Nodes(host string, r *Request) []Node
}

// These are the reasons that a host cannot take a guest with dedicated cores, in the order in which they are checked.
const (
	noDedicated   = "without dedicated cores"
	noCores       = "without enough free dedicated cores in one NUMA node"
	noHugePages   = "without enough free huge pages in the NUMA node of the cores"
	noNodeDevices = "without the required free devices in the NUMA node of the cores"
)

var nodeReasons = []string{noDedicated, noCores, noHugePages, noNodeDevices}

// NoNode returns what the closest match lacked when a request for dedicated cores was refused, or "". The text reveals
// no numbers about the hosts, so it can be shown to the account's users.
func (e Explanation) NoNode() string {
	for _, why := range slices.Backward(nodeReasons) {
		if e.Rejected[why] > 0 && e.Fit == 0 && (why != noDedicated || e.refusedFor(why)) {
			return why
		}
	}
	return ""
}

// prepareDedicatedCores changes a request with Cores so that it needs no shared vCPUs or memory. Its memory comes from
// huge pages instead.
func (p *placer) prepareDedicatedCores() {
	if p.request.Cores.Count > 0 {
		p.hugePagesMiB, p.request.VCPUs, p.request.MemoryMiB = p.request.MemoryMiB, 0, 0
		p.request.Slots = nil // a reservation holds only shared capacity, which this request cannot use
	}
}

// lacksNodes reports whether the request needs dedicated cores and the host has none at all. It loads Host.Nodes.
func (p *placer) lacksNodes(h *Host) bool {
	if p.request.Cores.Count == 0 {
		return false
	}
	if source, ok := p.Hosts.(NodeSource); ok && h.Nodes == nil {
		h.Nodes = source.Nodes(h.ID, p.request)
	}
	return h.Nodes == nil
}

// missingDedicatedCapacity returns the reason that a host has too little capacity for one more boot with dedicated
// cores, or "" if it has enough.
func (p *placer) missingDedicatedCapacity(h *Host) string {
	if pin, why := chooseNode(h.Nodes, p.request.Cores, p.hugePagesMiB, p.request.Devices); pin == nil {
		return why
	}
	if p.lacksDiskSpace(h) {
		return noDiskSpace
	}
	return ""
}

// allocateCores subtracts the cores, huge pages and devices of one boot from a host, which must have enough of them. It
// returns nil for a request without Cores.
func (p *placer) allocateCores(h *Host) *Pinning {
	if p.request.Cores.Count == 0 {
		return nil
	}

	pin, _ := chooseNode(h.Nodes, p.request.Cores, p.hugePagesMiB, p.request.Devices)
	h.Nodes = Without(h.Nodes, *pin, p.hugePagesMiB)

	for _, need := range p.request.Devices {
		missing := need.Count
		for _, id := range []int{pin.Node, AnyNode} {
			if at := slices.IndexFunc(h.Nodes, func(n Node) bool { return n.ID == id && n.Devices[need.Class] > 0 }); at >= 0 {
				n := &h.Nodes[at]
				taken := min(missing, n.Devices[need.Class])
				n.Devices = maps.Clone(n.Devices)
				n.Devices[need.Class] -= taken
				missing -= taken
			}
		}
	}
	return pin
}

// compareCores orders hosts for a request with Cores: the most free cores first under Spread, the fewest under Pack.
func (p *placer) compareCores(a, b *Host) int {
	if p.request.Cores.Count == 0 {
		return 0
	}
	free := func(h *Host) (cores int) {
		for _, n := range h.Nodes {
			cores += len(n.Cores)
		}
		return cores
	}
	if p.explanation.Strategy == Pack {
		return cmp.Compare(free(a), free(b))
	}
	return cmp.Compare(free(b), free(a))
}

// Pin chooses the cores and huge pages for one guest from a host's nodes. It returns nil if the guest does not fit.
func Pin(nodes []Node, c Cores, memoryMiB int) *Pinning {
	pin, _ := chooseNode(nodes, c, memoryMiB, nil)
	return pin
}

// CountFitting returns how many guests of a size fit in a host's nodes.
func CountFitting(nodes []Node, c Cores, memoryMiB int) (guests int) {
	for pin := Pin(nodes, c, memoryMiB); pin != nil; pin = Pin(nodes, c, memoryMiB) {
		nodes, guests = Without(nodes, *pin, memoryMiB), guests+1
	}
	return guests
}

// chooseNode pins a guest to the suitable node with the fewest free cores, which keeps the other nodes for larger
// guests. If no node is suitable, it returns nil and what the closest match lacks.
func chooseNode(nodes []Node, c Cores, memoryMiB int, devices []model.DeviceNeed) (best *Pinning, why string) {
	why, fewest := noCores, 0
	for _, n := range nodes {
		pin, lacking := n.pin(c, memoryMiB)
		if pin != nil && slices.ContainsFunc(devices, func(d model.DeviceNeed) bool { return devicesFor(nodes, n.ID, d.Class) < d.Count }) {
			pin, lacking = nil, noNodeDevices
		}

		switch {
		case pin == nil && slices.Index(nodeReasons, lacking) > slices.Index(nodeReasons, why):
			why = lacking
		case pin != nil && (best == nil || len(n.Cores) < fewest):
			best, fewest = pin, len(n.Cores)
		}
	}
	return best, why
}

// devicesFor counts the free devices of a class that a guest on a node can take.
func devicesFor(nodes []Node, id int, class string) (free int) {
	for _, n := range nodes {
		if n.ID == id || n.ID == AnyNode {
			free += n.Devices[class]
		}
	}
	return free
}

// pin maps each core of a guest to a separate core of the node, so that threads that share a core in the guest also
// share a core on the host. If the node's cores have too few threads, one core of the guest uses several. If the guest
// does not fit, pin returns nil and the reason.
func (n Node) pin(c Cores, memoryMiB int) (*Pinning, string) {
	// Prefer the cores that leave the fewest threads idle.
	waste := func(core []int) int {
		if len(core) < c.Threads {
			return 1 << 30
		}
		return len(core) - c.Threads
	}
	free := slices.SortedStableFunc(slices.Values(n.Cores), func(a, b []int) int { return cmp.Compare(waste(a), waste(b)) })

	pin := &Pinning{Node: n.ID}
	for range c.Count {
		var threads []int
		for ; len(threads) < c.Threads; free = free[1:] {
			if len(free) == 0 {
				return nil, noCores
			}
			threads = append(threads, free[0]...)
		}
		pin.VCPUs, pin.Idle = append(pin.VCPUs, threads[:c.Threads]...), append(pin.Idle, threads[c.Threads:]...)
	}

	// The guest's memory must be a whole number of pages.
	for _, pool := range n.HugePages {
		if pool.FreeMiB >= memoryMiB && memoryMiB<<10%pool.PageKiB == 0 {
			pin.PageKiB = pool.PageKiB
			return pin, ""
		}
	}
	return nil, noHugePages
}

// Without returns a copy of a host's nodes without the cores and huge pages that a guest uses. It removes every core of
// which the guest has a thread, in any node, because the host's topology may have changed since the guest was placed.
func Without(nodes []Node, pin Pinning, memoryMiB int) []Node {
	held := func(cpu int) bool { return slices.Contains(pin.VCPUs, cpu) || slices.Contains(pin.Idle, cpu) }
	nodes = slices.Clone(nodes)
	for at := range nodes {
		n := &nodes[at]
		n.Cores = slices.DeleteFunc(slices.Clone(n.Cores), func(core []int) bool { return slices.ContainsFunc(core, held) })
		if pool := slices.IndexFunc(n.HugePages, func(p HugePagePool) bool { return p.PageKiB == pin.PageKiB }); pool >= 0 && n.ID == pin.Node {
			n.HugePages = slices.Clone(n.HugePages)
			n.HugePages[pool].FreeMiB = max(n.HugePages[pool].FreeMiB-memoryMiB, 0)
		}
	}
	return nodes
}
