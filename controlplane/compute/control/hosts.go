package control

import (
	"context"
	"errors"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// indexBatch is how many hosts one update brings up to date in the index.
const indexBatch = 500

// index brings the scheduler's index of hosts up to date with what they are, and lets those
// on which launches failed be tried again when it is time.
func (c *Control) index(ctx context.Context, db store.DB, _ string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	var stale []string
	for h := range store.Hosts.List(v) {
		if lifecycle.RetryDue(h, now) || !lifecycle.Indexed(v, c.Placement, h.ID) {
			stale = append(stale, h.ID)
		}
	}
	for u := range store.HostUsage.List(v) { // of hosts that are gone
		if store.Hosts.Get(v, u.ID) == nil && u.Room != (model.Room{}) {
			stale = append(stale, u.ID)
		}
	}
	if !lifecycle.MachinesChosen(v) {
		if err := db.Update(ctx, store.Meta{Action: "ChooseMachines", Actor: "control"}, lifecycle.ChooseMachines); err != nil {
			return 0, err
		}
	}
	for len(stale) > 0 {
		batch := stale[:min(indexBatch, len(stale))]
		stale = stale[len(batch):]
		err := db.Update(ctx, store.Meta{Action: "IndexHosts", Actor: "control"}, func(tx *store.Tx) error {
			for _, id := range batch {
				if err := errors.Join(lifecycle.Retry(tx, id), lifecycle.Index(tx, c.Placement, id)); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return 0, err
		}
	}
	return 0, nil
}
