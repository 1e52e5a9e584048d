package adminapi

import (
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/jobs"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Migration is the answer to a request to move an instance.
type Migration struct {
	Instance string `json:"instance"`
	From     string `json:"from"`
	To       string `json:"to"`
	Epoch    int64  `json:"epoch"` // of the boot that it moves to
	Why      string `json:"why"`   // why that host was chosen
	// Volumes are set instead of Epoch for a stopped instance. They are being copied.
	Volumes []string `json:"volumes,omitempty"`
	// Job follows the migration. It is empty in a preview, for a suspended account, and during an upgrade from a release without such jobs.
	Job string `json:"job,omitempty"`
}

func (a *API) registerMigration(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/instances/{id}/migrate", answer(a.previewMigration))
	handle("POST /v1/instances/{id}/migrate", answer(a.migrate))
}

// migrate begins to move an instance to another host.
func (a *API) migrate(r *http.Request) (any, error) {
	var out Migration
	err := a.DB.Update(r.Context(), store.Meta{Action: "MigrateInstance", Actor: "operator"}, func(tx *store.Tx) (err error) {
		if out, err = a.beginMigration(tx, r); err != nil {
			return err
		}

		move := jobs.Migration{Instance: out.Instance, From: out.From, To: out.To, Epoch: out.Epoch, Volumes: out.Volumes}
		out.Job, err = jobs.FollowMigration(r.Context(), a.Services, tx, move)
		return err
	})
	return out, err
}

// previewMigration runs the migration's first transaction on a copy of the state.
func (a *API) previewMigration(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}

	var out Migration
	_, err = store.Rehearse(v, func(tx *store.Tx) (err error) {
		out, err = a.beginMigration(tx, r)
		return err
	})
	return out, err
}

func (a *API) beginMigration(tx *store.Tx, r *http.Request) (Migration, error) {
	i, err := find(tx, r.PathValue("id"))
	if err != nil {
		return Migration{}, err
	}
	to, err := requestedHost(tx, r)
	if err != nil {
		return Migration{}, err
	}
	if lifecycle.State(tx, i) == model.StateStopped {
		return a.moveStopped(tx, i, to)
	}

	b, err := lifecycle.Migrate(tx, i.ID, to, "operator", a.Placement)
	if err != nil {
		return Migration{}, err
	}
	return Migration{Instance: i.ID, From: b.Move.From, To: b.Host, Epoch: b.Epoch, Why: b.Placement}, nil
}

func (a *API) moveStopped(tx *store.Tx, i *model.Instance, to string) (out Migration, err error) {
	out.Instance = i.ID
	for v := range store.VolumesByInstance.All(tx, i.ID) {
		out.Volumes = append(out.Volumes, v.ID)
		if v.ID == i.RootVolume {
			out.From = v.Host
		}
	}
	out.To, err = lifecycle.MoveStopped(tx, i, to, a.Placement)
	return out, err
}

// boots answers with an instance's boots, oldest first, each with its timeline.
func (a *API) boots(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	i, err := find(v, r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	return bootsOf(v, i.ID), nil
}

func bootsOf(r store.Reader, instance string) []*model.Boot {
	out := slices.Collect(store.BootsByInstance.All(r, instance))
	slices.SortFunc(out, func(x, y *model.Boot) int { return int(x.Epoch - y.Epoch) })
	return out
}
