package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/compute/cephcluster"
)

// PathCeph answers GET with a cephcluster.Status. POST takes a cephcluster.Change, and returns its Preview.
const PathCeph = "/v1/ceph"

func (a *API) registerCeph(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+PathCeph, answer(func(r *http.Request) (any, error) {
		v, err := a.read(r)
		if err != nil {
			return nil, err
		}
		return cephcluster.StatusOf(v), nil
	}))
	handle("POST "+PathCeph, withBody(func(r *http.Request, in cephcluster.Change) (any, error) {
		return cephcluster.Apply(r.Context(), a.DB, a.Hosts, in)
	}))
}
