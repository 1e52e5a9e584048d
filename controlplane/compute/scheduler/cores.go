package scheduler

import (
	"cmp"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Cores asks for dedicated cores for each boot, and for its memory as huge pages of the same NUMA node. Such a boot takes
// nothing of the host's shared capacity. The zero value asks for shared capacity.
type Cores struct {
	Count, Threads int // the guest's cores, and the threads of each
}

// Node is what one NUMA node of a host has left for dedicated guests.
type Node struct {
	ID    int
	Cores [][]int // the CPUs of each free core
	Pools []Pool  // largest page size first
	// Devices counts the free devices that the request may take, by class.
	Devices map[string]int
}

// AnyNode is the ID of a Node without cores. It has the devices whose node is unknown, which a guest of any node can take.
const AnyNode = -1

// Pool is the free part of a node's huge pages of one size.
type Pool struct{ PageKiB, FreeMiB int }

// Pinning is what one boot gets of a node.
type Pinning struct {
	Node    int
	VCPUs   []int // the host CPU of each vCPU
	Idle    []int // the other threads of those cores
	PageKiB int
}

// NodeSource is a Hosts that leaves Host.Nodes nil, so that other requests do not pay for it.
type NodeSource interface {
	// Nodes returns what a host has left for a request. It is nil if the host has set no cores aside.
	Nodes(host string, r *Request) []Node
}

// Why a host cannot take a dedicated guest, from the least progress to the most.
const (
	noDedicated   = "without dedicated cores"
	noCores       = "without enough free dedicated cores in one NUMA node"
	noHugePages   = "without enough free huge pages in the NUMA node of the cores"
	noNodeDevices = "without the required free devices in the NUMA node of the cores"
)

var nodeReasons = []string{noDedicated, noCores, noHugePages, noNodeDevices}

// NoNode says what the best host lacked for a refused request with Cores, or returns "". The text has no figures, so it
// can be shown to the account.
func (e Explanation) NoNode() string {
	for _, why := range slices.Backward(nodeReasons) {
		if e.Rejected[why] > 0 && e.Fit == 0 && (why != noDedicated || e.refusedFor(why)) {
			return why
		}
	}
	return ""
}

// dedicate turns a request with Cores into one that needs no shared capacity.
func (p *placer) dedicate() {
	if p.r.Cores.Count > 0 {
		p.hugeMiB, p.r.VCPUs, p.r.MemoryMiB = p.r.MemoryMiB, 0, 0
		p.r.Slots = nil // a reservation from before the type became dedicated keeps only shared capacity
	}
}

// lacksNodes reports whether a request needs dedicated cores and a host has set none aside. It loads Host.Nodes.
func (p *placer) lacksNodes(h *Host) bool {
	if p.r.Cores.Count == 0 {
		return false
	}
	if source, ok := p.Hosts.(NodeSource); ok && h.Nodes == nil {
		h.Nodes = source.Nodes(h.ID, p.r)
	}
	return h.Nodes == nil
}

// shortOfCores is short for a request with Cores.
func (p *placer) shortOfCores(h *Host) string {
	if pin, why := choose(h.Nodes, p.r.Cores, p.hugeMiB, p.r.Devices); pin == nil {
		return why
	}
	if p.fullDisk(h) {
		return noDisk
	}
	return ""
}

// pin takes the cores, huge pages and devices of one boot from a host that has them. It returns nil for a request without Cores.
func (p *placer) pin(h *Host) *Pinning {
	if p.r.Cores.Count == 0 {
		return nil
	}
	pin, _ := choose(h.Nodes, p.r.Cores, p.hugeMiB, p.r.Devices)
	h.Nodes = Without(h.Nodes, *pin, p.hugeMiB)
	for _, need := range p.r.Devices {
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
	if p.r.Cores.Count == 0 {
		return 0
	}
	free := func(h *Host) (cores int) {
		for _, n := range h.Nodes {
			cores += len(n.Cores)
		}
		return cores
	}
	if p.e.Strategy == Pack {
		return cmp.Compare(free(a), free(b))
	}
	return cmp.Compare(free(b), free(a))
}

// Pin returns the place for one guest among a host's nodes, or nil.
func Pin(nodes []Node, c Cores, memoryMiB int) *Pinning {
	pin, _ := choose(nodes, c, memoryMiB, nil)
	return pin
}

// Fits returns how many guests of a size a host's nodes can take.
func Fits(nodes []Node, c Cores, memoryMiB int) (guests int) {
	for pin := Pin(nodes, c, memoryMiB); pin != nil; pin = Pin(nodes, c, memoryMiB) {
		nodes, guests = Without(nodes, *pin, memoryMiB), guests+1
	}
	return guests
}

// choose takes the suitable node with the fewest free cores, which keeps the others for larger guests. Without one, it says
// what the best node lacks.
func choose(nodes []Node, c Cores, memoryMiB int, devices []model.DeviceNeed) (best *Pinning, why string) {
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

// pin gives each core of a guest its own core of the node, so that the guest's sibling threads are the host's. Where the
// node's cores have too few threads, a core of the guest takes several.
func (n Node) pin(c Cores, memoryMiB int) (*Pinning, string) {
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
	for _, pool := range n.Pools {
		if pool.FreeMiB >= memoryMiB && memoryMiB<<10%pool.PageKiB == 0 {
			pin.PageKiB = pool.PageKiB
			return pin, ""
		}
	}
	return nil, noHugePages
}

// Without returns a copy of a host's nodes without what a guest holds. A core is taken if any of its threads is, on
// whichever node it is now: the host's topology may have changed since the guest was placed.
func Without(nodes []Node, pin Pinning, memoryMiB int) []Node {
	held := func(cpu int) bool { return slices.Contains(pin.VCPUs, cpu) || slices.Contains(pin.Idle, cpu) }
	nodes = slices.Clone(nodes)
	for at := range nodes {
		n := &nodes[at]
		n.Cores = slices.DeleteFunc(slices.Clone(n.Cores), func(core []int) bool { return slices.ContainsFunc(core, held) })
		if pool := slices.IndexFunc(n.Pools, func(p Pool) bool { return p.PageKiB == pin.PageKiB }); pool >= 0 && n.ID == pin.Node {
			n.Pools = slices.Clone(n.Pools)
			n.Pools[pool].FreeMiB = max(n.Pools[pool].FreeMiB-memoryMiB, 0)
		}
	}
	return nodes
}
