package adminapi

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// downInstance says which instance blocks a path by its state, such as "instance i-1 is stopped". It is empty if none does.
func downInstance(v store.Reader, m model.Reachability) string {
	for _, o := range m.Obstacles {
		i := store.Interfaces.Get(v, cmp.Or(o.Hop.Route.Target, o.Hop.ID))
		if i == nil || !strings.HasPrefix(o.Code, "BAD_STATE") {
			continue
		}
		if state, down := reach.Down(v, i); down {
			return fmt.Sprintf("instance %s is %s", i.Instance, state.Name)
		}
	}
	return ""
}

// requestRouters returns the interfaces of the instances that forward a path's request. Each has two hops in a row: one
// receives the packet, and one sends it on.
func requestRouters(m model.Reachability) (out []string) {
	for n, h := range m.Forward {
		if n > 0 && h.Kind == model.HopInterface && m.Forward[n-1].ID == h.ID {
			out = append(out, h.ID)
		}
	}
	return out
}

// noteRouters states what the analysis assumes about each router instance on the path.
func (p *Path) noteRouters(v store.Reader) {
	routers := requestRouters(p.Result)
	for _, h := range p.Result.Return {
		if h.Kind == model.HopInterface && !slices.Contains(routers, h.ID) {
			routers = append(routers, h.ID)
		}
	}

	for _, id := range routers {
		if i := store.Interfaces.Get(v, id); i != nil {
			p.Notes = append(p.Notes, fmt.Sprintf("The model assumes that %s forwards packets unchanged, through %s. "+
				"If it translates addresses, as a NAT instance does, the later hops do not apply: trace the rest of the path from %s.",
				i.Instance, i.ID, i.ID))
		}
	}
}
