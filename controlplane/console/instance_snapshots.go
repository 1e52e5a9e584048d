package console

import (
	"encoding/json"
	"net/http"

	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
)

// snapshotRequest is the input of the handlers in this file. A POST has it as JSON, and other requests in the query.
type snapshotRequest struct {
	Instance, Snapshot, Name string
	// KeptDisks asks for a rollback to the disks that a failover has kept.
	KeptDisks bool
}

type snapshotHandler func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error)

// handleInstanceSnapshots adds the routes that take, list and delete instance snapshots, roll back, and clone.
func (c *Console) handleInstanceSnapshots(mux *http.ServeMux) {
	handle := func(method, path string, h snapshotHandler) {
		mux.HandleFunc(method+" "+prefix+path+"/{region}", c.signed(c.serveSnapshots(h)))
	}
	handle("GET", "instance-snapshots", func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
		return client.List(r.Context(), in.Instance)
	})
	handle("POST", "instance-snapshots", func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
		return client.Create(r.Context(), in.Instance, in.Name)
	})
	handle("DELETE", "instance-snapshots", func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
		return nil, client.Delete(r.Context(), in.Snapshot)
	})
	handle("GET", "rollback", func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
		plan, err := planRollback(r, client, in)
		if err != nil {
			return nil, err
		}
		return plan.Effects, nil
	})
	handle("POST", "rollback", startRollback)
	handle("POST", "clone", startClone)
	handle("GET", "instance-jobs", func(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
		all, err := client.ListJobs(r.Context(), in.Instance)
		return shownJobs(all, c.cfg.Now()), err
	})
	handle("DELETE", "instance-jobs", dismissJob)
}

func (c *Console) serveSnapshots(h snapshotHandler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		query := r.URL.Query()
		in := snapshotRequest{Instance: query.Get("instance"), Snapshot: query.Get("snapshot"), KeptDisks: query.Get("kept-disks") == "true"}
		if r.Method == http.MethodPost {
			if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 16<<10)).Decode(&in); err != nil {
				http.Error(w, "the request is not valid JSON: "+err.Error(), http.StatusBadRequest)
				return
			}
		}

		out, err := h(r, instancesnapshot.Client{API: c.retrying(r)}, in)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		answer(w, out)
	}
}
