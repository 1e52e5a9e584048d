package adminapi

import (
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/cpuset"
)

// NodeView is a NUMA node of a host, with what dedicated guests hold of it. CPU lists have the form "0-3,8".
type NodeView struct {
	ID                   int
	CPUs, DedicatedCPUs  string
	Cores, UsedCores     int // dedicated cores
	HugeMiB, UsedHugeMiB int
	Guests               []PinnedGuest `json:",omitempty"`
}

// PinnedGuest is a guest with dedicated cores.
type PinnedGuest struct {
	Instance           string
	CPUs               string // with idle sibling threads
	MemoryMiB, PageKiB int
}

func nodeViews(r store.Reader, h *model.Host) (views []NodeView) {
	if len(h.Nodes) == 0 {
		return nil
	}
	guests := lifecycle.DedicatedGuests(r, h.ID)
	for _, n := range h.Nodes {
		view := NodeView{ID: n.ID, CPUs: n.CPUs, Cores: len(n.Cores)}
		var held, dedicated cpuset.Set
		for _, g := range guests {
			held = held.Union(g.CPUs())
			if g.Node == n.ID {
				view.UsedHugeMiB += g.MemoryMiB
				view.Guests = append(view.Guests, PinnedGuest{g.Instance, cpuset.Of(g.CPUs()...).String(), g.MemoryMiB, g.PageKiB})
			}
		}
		for _, list := range n.Cores {
			core, _ := cpuset.Parse(list) // checked when the host registered
			dedicated = dedicated.Union(core)
			if core.Overlaps(held) {
				view.UsedCores++
			}
		}
		for _, p := range n.HugePages {
			view.HugeMiB += p.MiB()
		}
		view.DedicatedCPUs = dedicated.String()
		views = append(views, view)
	}
	return views
}
