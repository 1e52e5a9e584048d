package scheduler

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/micacloud/mica/controlplane/state/model"
)

// pinnable has no shared capacity left, which must not matter to dedicated guests.
func pinnable(id string, nodes ...Node) Host {
	return Host{ID: id, Zone: "a", Up: true, VCPUs: 1, MemoryMiB: 64, UsedVCPUs: 99, UsedMemoryMiB: 99, Nodes: nodes}
}

func TestPin(t *testing.T) {
	small := []HugePagePool{{2048, 4096}}
	paired := Node{Cores: [][]int{{2, 6}, {3, 7}}, HugePages: small}
	for name, c := range map[string]struct {
		nodes []Node
		cores Cores
		mib   int
		want  string
	}{
		"siblings stay siblings": {[]Node{paired}, Cores{2, 2}, 512, "&{0 [2 6 3 7] [] 2048}"},
		"one thread a core":      {[]Node{paired}, Cores{2, 1}, 512, "&{0 [2 3] [6 7] 2048}"},
		"host without SMT":       {[]Node{{Cores: [][]int{{1}, {2}, {3}}, HugePages: small}}, Cores{1, 2}, 512, "&{0 [1 2] [] 2048}"},
		"hybrid, two threads":    {[]Node{{Cores: [][]int{{8}, {2, 3}}, HugePages: small}}, Cores{1, 2}, 512, "&{0 [2 3] [] 2048}"},
		"hybrid, one thread":     {[]Node{{Cores: [][]int{{2, 3}, {8}}, HugePages: small}}, Cores{1, 1}, 512, "&{0 [8] [] 2048}"},
		"smallest node":          {[]Node{paired, {ID: 1, Cores: [][]int{{4, 5}}, HugePages: small}}, Cores{1, 2}, 512, "&{1 [4 5] [] 2048}"},
		"largest pages":          {[]Node{{Cores: paired.Cores, HugePages: []HugePagePool{{1 << 20, 2048}, small[0]}}}, Cores{1, 2}, 1024, "&{0 [2 6] [] 1048576}"},
		"pages that divide it":   {[]Node{{Cores: paired.Cores, HugePages: []HugePagePool{{1 << 20, 2048}, small[0]}}}, Cores{1, 2}, 1536, "&{0 [2 6] [] 2048}"},
		"never two nodes":        {[]Node{paired, {ID: 1, Cores: [][]int{{4, 5}}, HugePages: small}}, Cores{3, 2}, 512, noCores},
		"pages on another node":  {[]Node{{Cores: paired.Cores}, {ID: 1, HugePages: small}}, Cores{1, 2}, 512, noHugePages},
		"no setting":             {nil, Cores{1, 1}, 512, noDedicated},
	} {
		place, why := Place(View{Hosts: List{pinnable("h", c.nodes...)}}, Request{Cores: c.cores, VCPUs: 4, MemoryMiB: c.mib, Min: 1, Max: 1})
		got := why.NoNode()
		if len(place.Assignments) > 0 {
			got = fmt.Sprint(place.Assignments[0].Pinning)
		}
		if got != c.want {
			t.Errorf("%s: %s, want %s (%s)", name, got, c.want, why)
		}
	}
}

func TestDevicesComeFromTheNodeOfTheCores(t *testing.T) {
	node := func(id, gpus int, cores ...[]int) Node {
		return Node{ID: id, Cores: cores, HugePages: []HugePagePool{{2048, 4096}}, Devices: map[string]int{"gpu": gpus}}
	}
	h := pinnable("h", node(0, 0, []int{1}), node(1, 1, []int{4}, []int{5}, []int{6}), node(2, 1))
	h.Devices = []model.FreeDevices{{DevicePool: model.DevicePool{Class: "gpu"}, Count: 3}}
	r := Request{Cores: Cores{1, 1}, VCPUs: 1, MemoryMiB: 512, Min: 1, Max: 3, Devices: []model.DeviceNeed{{Class: "gpu", Count: 1}}}
	if place, _ := Place(View{Hosts: List{h}}, r); len(place.Assignments) != 1 || place.Assignments[0].Pinning.Node != 1 {
		t.Errorf("only node 1 has cores and a GPU, but the placement is %+v", place)
	}
	h.Nodes = append(h.Nodes, node(AnyNode, 1))
	if place, _ := Place(View{Hosts: List{h}}, r); len(place.Assignments) != 2 {
		t.Errorf("with one more GPU of no node, the placement is %+v", place)
	}
	h.Nodes = []Node{h.Nodes[0], h.Nodes[2]}
	if _, why := Place(View{Hosts: List{h}}, r); why.NoNode() != noNodeDevices {
		t.Errorf("the refusal is %q", why)
	}
}

// TestCoresProperty places and ends guests at random. It keeps its own account of who has which CPU and how many pages.
func TestCoresProperty(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var all []Node
		threads, cpu := rapid.SampledFrom([]int{1, 2, 4, 0}).Draw(t, "threads, or 0 for mixed"), 0
		for id := range rapid.IntRange(1, 3).Draw(t, "nodes") {
			n := Node{ID: id, HugePages: []HugePagePool{{1 << 20, 1024 * rapid.IntRange(0, 3).Draw(t, "GiB")}, {2048, 256 * rapid.IntRange(0, 12).Draw(t, "small")}}}
			for range rapid.IntRange(0, 8).Draw(t, "cores") {
				var core []int
				for range max(threads, rapid.IntRange(1, 2).Draw(t, "mixed")*boolInt(threads == 0)) {
					core, cpu = append(core, cpu), cpu+1
				}
				n.Cores = append(n.Cores, core)
			}
			all = append(all, n)
		}
		type guest struct {
			Pinning
			mib int
		}
		var guests []guest
		left := func(n Node, pool HugePagePool) (cores, mib int) {
			cores, mib = len(n.Cores), pool.FreeMiB
			for _, g := range guests {
				if g.Node == n.ID {
					cores -= (len(g.VCPUs) + len(g.Idle)) / max(threads, 1)
					mib -= g.mib * boolInt(g.PageKiB == pool.PageKiB)
				}
			}
			return cores, mib
		}
		t.Repeat(map[string]func(*rapid.T){
			"end": func(t *rapid.T) {
				if len(guests) > 0 {
					at := rapid.IntRange(0, len(guests)-1).Draw(t, "guest")
					guests = slices.Delete(guests, at, at+1)
				}
			},
			"launch": func(t *rapid.T) {
				c := Cores{rapid.IntRange(1, 4).Draw(t, "cores"), rapid.IntRange(1, 2).Draw(t, "threads")}
				r := Request{Cores: c, VCPUs: c.Count * c.Threads, MemoryMiB: 256 * rapid.IntRange(1, 8).Draw(t, "memory"), Min: 1, Max: rapid.IntRange(1, 4).Draw(t, "max")}
				free := all
				for _, g := range guests {
					free = Without(free, g.Pinning, g.mib)
				}
				before := fmt.Sprint(all, free)
				place, _ := Place(View{Hosts: List{pinnable("h", free...)}}, r)
				if fmt.Sprint(all, free) != before {
					t.Fatal("Place modified its view")
				}
				for _, a := range place.Assignments {
					if len(a.Pinning.VCPUs) != r.VCPUs || r.MemoryMiB<<10%a.Pinning.PageKiB != 0 {
						t.Fatalf("%+v got %+v", r, a.Pinning)
					}
					guests = append(guests, guest{*a.Pinning, r.MemoryMiB})
				}
				if len(place.Assignments) == r.Max || threads == 0 {
					return
				}
				for _, n := range all {
					for _, pool := range n.HugePages {
						cores, mib := left(n, pool)
						if cores >= c.Count*((c.Threads+threads-1)/threads) && mib >= r.MemoryMiB && r.MemoryMiB<<10%pool.PageKiB == 0 {
							t.Fatalf("node %d could take one more of %+v", n.ID, r)
						}
					}
				}
			},
			"": func(t *rapid.T) {
				owner := map[int]int{}
				for at, g := range guests {
					for _, cpu := range slices.Concat(g.VCPUs, g.Idle) {
						if owner[cpu] != 0 || !slices.Contains(slices.Concat(all[g.Node].Cores...), cpu) {
							t.Fatalf("CPU %d of %+v has two guests, or is on another node", cpu, g)
						}
						owner[cpu] = at + 1
					}
				}
				for _, n := range all {
					for _, core := range n.Cores {
						if slices.ContainsFunc(core, func(cpu int) bool { return owner[cpu] != owner[core[0]] }) {
							t.Fatalf("the core %v is split", core)
						}
					}
					for _, pool := range n.HugePages {
						if _, mib := left(n, pool); mib < 0 {
							t.Fatalf("node %d lacks %d MiB", n.ID, -mib)
						}
					}
				}
			},
		})
	})
}
