package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// registerReplicaControls adds the routes for one instance or file system. Each answers with its replication.Status.
func (a *API) registerReplicaControls(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+PathReplication+"/{id}", answer(a.replicaStatus))
	handle("POST "+PathReplication+"/{id}/now", answer(a.replicateNow))
	handle("PUT "+PathReplication+"/{id}/peer", withBody(a.choosePeer))
}

// PeerChoice says where the replicas of an instance or a file system go. Mica chooses what is empty.
type PeerChoice struct {
	Peer string `json:"peer,omitempty"` // a host's name or ID
	Pool string `json:"pool,omitempty"` // requires Peer
}

// findReplicated returns the ID of the instance or the file system that a request names.
func findReplicated(v store.Reader, r *http.Request) (string, error) {
	name := r.PathValue("id")
	if store.FileSystems.Get(v, name) != nil {
		return name, nil
	}

	id, err := instanceOrFileSystem(v, name)
	if apierr.Is(err, "InvalidInstanceID.NotFound") {
		return "", apierr.WithStatus(http.StatusNotFound, "InvalidInstanceID.NotFound",
			"no instance or file system has the name or ID %q; see `mica replication status`", apierr.Clip(name))
	}
	return id, err
}

func (a *API) replicaStatus(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	id, err := findReplicated(v, r)
	if err != nil {
		return nil, err
	}

	return replication.Of(v, id, v.Now()), nil
}

func (a *API) replicateNow(r *http.Request) (any, error) {
	return a.changeReplicaPlan(r, "ReplicateNow", replication.Request)
}

func (a *API) choosePeer(r *http.Request, in PeerChoice) (any, error) {
	if in.Peer == "" && in.Pool != "" {
		return nil, apierr.New("InvalidParameterValue", "a pool belongs to one host; name the peer too")
	}
	return a.changeReplicaPlan(r, "SetReplicaPeer", func(tx *store.Tx, id string) (err error) {
		var peer *model.Host
		if in.Peer != "" {
			if peer, err = lifecycle.FindHost(tx, in.Peer); err != nil {
				return err
			}
		}
		return replication.ChoosePeer(tx, id, peer, in.Pool)
	})
}

func (a *API) changeReplicaPlan(r *http.Request, action string, change func(tx *store.Tx, id string) error) (any, error) {
	var out replication.Status
	err := a.DB.Update(r.Context(), store.Meta{Action: action, Actor: "operator"}, func(tx *store.Tx) error {
		id, err := findReplicated(tx, r)
		if err != nil {
			return err
		}
		if err := change(tx, id); err != nil {
			return err
		}

		out = replication.Of(tx, id, tx.Now())
		return nil
	})
	return out, err
}
