package adminapi

import (
	"errors"
	"net/http"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// StartDrained names instances to start after a drain stopped them.
type StartDrained struct {
	Instances []string `json:"instances"`
}

// Started is the result of StartDrained.
type Started struct {
	Started []string          `json:"started"`
	Failed  map[string]string `json:"failed"` // reasons by instance ID
}

var errNotDrained = errors.New("it was not stopped by a drain of this host, or its state has changed since")

// startDrained starts each instance in its own transaction, so one refusal does not block the others. It calls
// StartInstances in the instance's account, so that account's quotas apply.
func (a *API) startDrained(r *http.Request, in StartDrained) (any, error) {
	h, err := lifecycle.FindHost(a.DB.Stale(), r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	out := Started{Started: []string{}, Failed: map[string]string{}}
	for _, id := range in.Instances {
		err := a.DB.Update(r.Context(), store.Meta{Action: "StartDrainedInstance", Actor: "operator"}, func(tx *store.Tx) error {
			i := store.Instances.Get(tx, id)
			if drainedFrom(tx, i) != h.ID {
				return errNotDrained
			}
			c, err := a.Services.ActFor(r.Context(), tx, i.Owned, model.Delegation{}, "operator")
			if err == nil {
				_, err = a.Services.Run(c, "ec2:StartInstances", &gen.StartInstancesRequest{InstanceIds: []string{id}})
			}
			return err
		})
		if err != nil {
			out.Failed[id] = err.Error()
		} else {
			out.Started = append(out.Started, id)
		}
	}
	return out, nil
}
