package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (a *API) registerFailover(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/hosts/{id}/failover", answer(a.losing("FailOverHost", a.failOver)))
	handle("POST /v1/hosts/{id}/failover", answer(a.losing("FailOverHost", a.failOver)))
}

// failOver takes the operator's word that the host is off, or else the word of the host's guardian.
func (a *API) failOver(r *http.Request, tx *store.Tx, host string) ([]copies.Item, error) {
	isOff := r.URL.Query().Get("off") == "true"
	ended := func(guarded bool) bool { return isOff || guarded && a.Hosts.Fenced(host) }
	return lifecycle.FailOverHost(tx, host, ended, a.Placement)
}
