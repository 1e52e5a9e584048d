// Package topology reads a host's NUMA nodes, cores and huge pages from sysfs, and divides its CPUs into dedicated cores
// and shared CPUs.
package topology

import (
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/guest/cpuset"
)

// Host is a machine's topology. The zero value is a host about which nothing is known.
type Host struct {
	Nodes []Node // ascending by ID
	// Isolated are the CPUs of isolcpus=. The kernel does not balance load between them, so they are useless as shared CPUs.
	Isolated cpuset.Set
	// DefaultShares is the CPU weight of a new cgroup: 100 under cgroup v2, 1024 under v1, and 0 without the cpu controller.
	DefaultShares int

	// Dedicated are the threads of the cores that Dedicate has set aside. Problems say what it had to leave out.
	Dedicated cpuset.Set
	Problems  []Problem
}

// Node is a NUMA node.
type Node struct {
	ID        int
	Cores     []cpuset.Set // the online threads of each core, ascending by the first
	HugePages []HugePages  // the pools that have pages, ascending by size
}

// HugePages is a node's pool of huge pages of one size.
type HugePages struct{ SizeKiB, Count int }

// Problem is a part of the setting dedicated-cpus that has no effect.
type Problem struct{ Detail, Fix string }

// CPUs returns the node's online CPUs.
func (n Node) CPUs() cpuset.Set { return cpuset.Of(slices.Concat(n.Cores...)...) }

// HugeMiB is the size of all of the node's pools.
func (n Node) HugeMiB() (mib int) {
	for _, p := range n.HugePages {
		mib += p.Count * p.SizeKiB >> 10
	}
	return mib
}

// HugeMiB is the memory in huge pages, which ordinary guests cannot use.
func (h Host) HugeMiB() (mib int) {
	for _, n := range h.Nodes {
		mib += n.HugeMiB()
	}
	return mib
}

// Online returns all online CPUs.
func (h Host) Online() (all cpuset.Set) {
	for _, n := range h.Nodes {
		all = all.Union(n.CPUs())
	}
	return all
}

// NodeCPUs returns the online CPUs of a node, or none if the node does not exist.
func (h Host) NodeCPUs(id int) cpuset.Set {
	if at := slices.IndexFunc(h.Nodes, func(n Node) bool { return n.ID == id }); at >= 0 {
		return h.Nodes[at].CPUs()
	}
	return nil
}

// DedicatedCores returns the cores of a node that are set aside.
func (h Host) DedicatedCores(n Node) []cpuset.Set {
	return slices.DeleteFunc(slices.Clone(n.Cores), func(core cpuset.Set) bool { return !core.Overlaps(h.Dedicated) })
}

// WholeCores returns cpus together with their sibling threads.
func (h Host) WholeCores(cpus cpuset.Set) cpuset.Set {
	whole := slices.Clone(cpus)
	for _, n := range h.Nodes {
		for _, core := range n.Cores {
			if core.Overlaps(cpus) {
				whole = append(whole, core...)
			}
		}
	}
	return cpuset.Of(whole...)
}

// Shared returns the CPUs for ordinary guests and for QEMU's own threads. held are the CPUs of running dedicated guests,
// which can lie outside Dedicated after the setting has changed.
func (h Host) Shared(held cpuset.Set) cpuset.Set {
	if len(h.Dedicated)+len(held) == 0 {
		return h.Online()
	}
	return h.Online().Minus(h.Dedicated).Minus(held).Minus(h.Isolated)
}

// Only returns the host with only some of its CPUs, for a board whose guests must stay on one kind of core.
func (h Host) Only(cpus cpuset.Set) Host {
	h.Nodes = slices.Clone(h.Nodes)
	for at, n := range h.Nodes {
		h.Nodes[at].Cores = slices.DeleteFunc(slices.Clone(n.Cores), func(core cpuset.Set) bool { return !core.Overlaps(cpus) })
	}
	return h
}

// Dedicate returns the host with the whole cores in wanted set aside. A wrong list is not an error, because a BIOS
// setting can make it wrong at any boot, and the agent must still serve the host's other guests.
func (h Host) Dedicate(wanted cpuset.Set) Host {
	h.Dedicated, h.Problems = nil, nil
	problem := func(fix, format string, args ...any) {
		h.Problems = append(h.Problems, Problem{fmt.Sprintf(format, args...), fix})
	}
	online := h.Online()
	if missing := wanted.Minus(online); len(missing) > 0 {
		problem("remove them from --dedicated-cpus", "the CPUs %v are not among the CPUs %v that guests can use", missing, online)
	}
	wanted = wanted.Intersect(online)
	siblings := h.WholeCores(wanted).Minus(wanted)
	if split := h.WholeCores(siblings).Minus(siblings); len(split) > 0 {
		problem(fmt.Sprintf("add the CPUs %v to --dedicated-cpus, or remove %v", siblings, split),
			"the CPUs %v are not dedicated, because their sibling threads %v are not in the list", split, siblings)
		wanted = wanted.Minus(split)
	}
	h.Dedicated = wanted
	if len(wanted) > 0 && len(h.Shared(nil)) == 0 {
		h.Dedicated = nil
		problem("leave at least one core that is not isolated out of --dedicated-cpus",
			"no CPUs are dedicated, because none would be left for the host, QEMU's own threads and other guests")
	}
	return h
}

// Problem returns the details of all problems as one line.
func (h Host) Problem() string {
	var details []string
	for _, p := range h.Problems {
		details = append(details, p.Detail)
	}
	return strings.Join(details, "; ")
}

// Simulated returns a host with two nodes, or one if it has fewer than eight CPUs. CPUs 0 and 1 are the threads of the first
// core, and so on. Each node has hugeMiB of 2 MiB pages for each of its dedicated CPUs.
func Simulated(cpus int, dedicated cpuset.Set, hugeMiB int) Host {
	h := Host{Nodes: []Node{{ID: 0}}}
	if cpus >= 8 {
		h.Nodes = append(h.Nodes, Node{ID: 1})
	}
	for cpu := 0; cpu < cpus; cpu += 2 {
		n := &h.Nodes[cpu*len(h.Nodes)/cpus]
		n.Cores = append(n.Cores, cpuset.Of(cpu, min(cpu+1, cpus-1)))
	}
	h = h.Dedicate(dedicated)
	for at, n := range h.Nodes {
		if pages := len(n.CPUs().Intersect(h.Dedicated)) * hugeMiB / 2; pages > 0 {
			h.Nodes[at].HugePages = []HugePages{{SizeKiB: 2048, Count: pages}}
		}
	}
	return h
}
