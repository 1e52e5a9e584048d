package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/compute/clientvpn"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PathClientVPNs lists the Client VPN endpoints of all accounts.
const PathClientVPNs = "/v1/client-vpns"

// ClientVPNView is the health of a Client VPN endpoint.
type ClientVPNView struct {
	ID       string   `json:"id"`
	Host     string   `json:"host"` // the name of the host that runs its server, or empty
	Problems []string `json:"problems"`
}

func (a *API) clientVPNs(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []ClientVPNView{}
	for e := range store.ClientVPNEndpoints.List(v) {
		view := ClientVPNView{ID: e.ID, Problems: clientvpn.Problems(v, e, v.Now())}
		if server := lifecycle.VPNServer(v, e.ID); server != nil {
			if h := store.Hosts.Get(v, server.Host); h != nil {
				view.Host = h.Name
			}
		}
		out = append(out, view)
	}
	return out, nil
}
