package adminapi

import (
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/load"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// GuestLoad is a guest of a host, with its size and its present load.
type GuestLoad struct {
	Instance  string
	VCPUs     int
	MemoryMiB int
	Load      *load.Load `json:",omitempty"`
}

// guestLoads answers with the guests of all accounts on a host.
func (a *API) guestLoads(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	h, err := lifecycle.FindHost(v, r.PathValue("id"))
	if err != nil {
		return nil, err
	}

	out := []GuestLoad{}
	for b := range store.BootsByHost.All(v, h.ID) {
		if b.Phase >= model.PhaseEnded || b.Incoming() {
			continue
		}
		guest := GuestLoad{Instance: b.Instance, VCPUs: b.GuestVCPUs(), MemoryMiB: b.MemoryMiB}
		if h.Up {
			guest.Load = a.Loads.OfGuest(h.ID, b.Instance, v.Now())
		}
		out = append(out, guest)
	}

	slices.SortFunc(out, func(x, y GuestLoad) int { return strings.Compare(x.Instance, y.Instance) })
	return out, nil
}

// liveHostView is hostView with what only the leader knows. programs are the agents' versions, by host.
func (a *API) liveHostView(v store.View, h *model.Host, programs map[string]string) HostView {
	row := hostView(v, h)
	row.Program = programs[h.ID]
	row.SwapWarnings = swapWarnings(h, row.UsedMemoryMiB, a.Placement)
	if h.Up {
		row.Load = a.Loads.OfHost(h.ID, v.Now())
	}
	return row
}

func (a *API) programs() map[string]string {
	if a.Programs == nil {
		return nil
	}
	return a.Programs()
}
