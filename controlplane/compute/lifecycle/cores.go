package lifecycle

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/cpuset"
)

// A dedicated guest has physical CPU cores to itself, and each of its vCPUs is pinned to one hardware thread. Its
// memory consists of huge pages, which make address translation cheaper. Both come from one NUMA node, which is a group
// of cores together with the memory and devices closest to them.
//
// The database has no counters of free dedicated cores and huge pages. The free amounts are always computed, as what
// the host has set aside minus what its guests use. They therefore cannot drift, and stay correct when the operator
// changes how much the host sets aside.

// CoresOf returns the dedicated cores that an instance needs when it next starts. It is zero for an instance that
// shares its cores.
func CoresOf(i *model.Instance) scheduler.Cores {
	switch {
	case i.CPUClass != model.CPUDedicated:
		return scheduler.Cores{}
	case i.HasSavedGuest():
		return scheduler.Cores{Count: i.Saved.Hardware.Cores, Threads: i.Saved.Hardware.Threads}
	}
	return scheduler.Cores{Count: i.CPU.Cores, Threads: i.CPU.Threads}
}

// coresOfGuest returns the dedicated cores that a running guest needs on another host.
func coresOfGuest(b *model.Boot) scheduler.Cores {
	if !b.Pinning.IsSet() {
		return scheduler.Cores{}
	}
	return scheduler.Cores{Count: b.Hardware.Cores, Threads: b.Hardware.Threads}
}

// AllNodes returns, for each NUMA node of a host, the cores and huge pages that are set aside for dedicated guests,
// whether used or free. It returns nil if the host has no dedicated cores.
func AllNodes(h *model.Host) (nodes []scheduler.Node) {
	if !slices.Contains(h.Features, model.FeatureDedicatedCores) {
		return nil
	}

	for _, n := range h.Nodes {
		node := scheduler.Node{ID: n.ID}
		for _, list := range n.Cores {
			core, _ := cpuset.Parse(list) // checked when the host registered
			node.Cores = append(node.Cores, core)
		}
		for _, p := range n.HugePages {
			node.HugePages = append(node.HugePages, scheduler.HugePagePool{PageKiB: p.SizeKiB, FreeMiB: p.MiB()})
		}
		slices.SortFunc(node.HugePages, func(a, b scheduler.HugePagePool) int { return cmp.Compare(b.PageKiB, a.PageKiB) })
		nodes = append(nodes, node)
	}
	return nodes
}

// FreeNodes is like AllNodes, but subtracts the cores and huge pages that the host's guests hold.
func FreeNodes(r store.Reader, h *model.Host) []scheduler.Node {
	nodes := AllNodes(h)
	if nodes == nil {
		return nil
	}
	for _, g := range DedicatedGuests(r, h.ID) {
		nodes = scheduler.Without(nodes, scheduler.Pinning(g.Pinning), g.MemoryMiB)
	}
	return nodes
}

// DedicatedGuest is a guest that holds cores and huge pages of a host.
type DedicatedGuest struct {
	Instance      string
	MemoryMiB     int
	model.Pinning // its NUMA node, and the hardware threads to which its vCPUs are pinned
}

// DedicatedGuests returns the dedicated guests of a host. It includes guests that are migrating to the host, and stray
// guests, which run there although the cluster's database does not assign them to it.
func DedicatedGuests(r store.Reader, host string) (guests []DedicatedGuest) {
	for b := range store.BootsByHost.All(r, host) {
		if b.Phase < model.PhaseEnded && b.Pinning.IsSet() {
			guests = append(guests, DedicatedGuest{b.Instance, b.MemoryMiB, b.Pinning})
		}
	}
	for s := range store.StraysByHost.All(r, host) {
		if s.Holds() && s.Pinning.IsSet() {
			guests = append(guests, DedicatedGuest{s.Instance, s.MemoryMiB, s.Pinning})
		}
	}
	return guests
}

// Nodes implements scheduler.NodeSource. It returns the free resources of each NUMA node of a host, including the free
// devices that the request can use.
func (s *storeHosts) Nodes(id string, r *scheduler.Request) []scheduler.Node {
	h := store.Hosts.Get(s.r, id)
	if h == nil {
		return nil
	}

	nodes := FreeNodes(s.r, h)
	if nodes == nil || len(r.Devices) == 0 {
		return nodes
	}

	nodes = append(nodes, scheduler.Node{ID: scheduler.AnyNode})
	free, nodeOf := slices.Collect(freeDevicesOf(s.r, id)), deviceNodes(s.r, id)
	for at, n := range nodes {
		nodes[at].Devices = map[string]int{}
		for _, d := range free {
			serves := func(need model.DeviceNeed) bool { return d.Pool().Serves(r.Account, need) }
			if nodeOf[d.Name] == n.ID && slices.ContainsFunc(r.Devices, serves) {
				nodes[at].Devices[d.Class]++
			}
		}
	}
	return nodes
}

// deviceNodes maps the names of a host's devices to their NUMA nodes. A device whose node is unknown has
// scheduler.AnyNode.
func deviceNodes(r store.Reader, host string) map[string]int {
	nodes := map[string]int{}
	for _, f := range ReportedDevices(r, host) {
		nodes[f.Name] = max(f.NUMANode, scheduler.AnyNode)
	}
	return nodes
}

// nearDevices returns the free devices that the guest b may take, in order of preference. A dedicated guest takes the
// devices of its own NUMA node first, then devices whose NUMA node is unknown, and no others. Any other guest may take
// every device.
func nearDevices(r store.Reader, b *model.Boot, free []*model.Device) []*model.Device {
	if !b.Pinning.IsSet() {
		return free
	}
	nodeOf := deviceNodes(r, b.Host)
	local := func(d *model.Device) bool { return nodeOf[d.Name] == b.Pinning.Node }
	return matchingFirst(slices.DeleteFunc(free, func(d *model.Device) bool { return !local(d) && nodeOf[d.Name] != scheduler.AnyNode }), local)
}

// matchingFirst returns a copy of a list with the matching devices first, and otherwise in the same order.
func matchingFirst(all []*model.Device, match func(*model.Device) bool) []*model.Device {
	matching := slices.DeleteFunc(slices.Clone(all), func(d *model.Device) bool { return !match(d) })
	return append(matching, slices.DeleteFunc(slices.Clone(all), match)...)
}

// pinningOf returns the cores that the scheduler has chosen for a dedicated guest. It is zero for other guests.
func pinningOf(a scheduler.Assignment) model.Pinning {
	if a.Pinning == nil {
		return model.Pinning{}
	}
	return model.Pinning(*a.Pinning)
}

// pinningForRestart returns the cores for the restart of a guest that has just ended. They are chosen again, because
// the host may have rebooted with other dedicated cores or another CPU topology. If too few cores are free, it returns
// the old cores. Should those no longer be dedicated, the host refuses the start, and the next attempt chooses again.
func pinningForRestart(r store.Reader, i *model.Instance, old *model.Boot) model.Pinning {
	h := store.Hosts.Get(r, old.Host)
	if h == nil || !old.Pinning.IsSet() {
		return old.Pinning
	}

	nodes := FreeNodes(r, h)
	if len(old.Devices) > 0 { // the guest keeps its devices, so it must stay on their NUMA node
		nodes = slices.DeleteFunc(nodes, func(n scheduler.Node) bool { return n.ID != old.Pinning.Node })
	}
	if pin := scheduler.Pin(nodes, CoresOf(i), old.MemoryMiB); pin != nil {
		return model.Pinning(*pin)
	}
	return old.Pinning
}
