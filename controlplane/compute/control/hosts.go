package control

import (
	"context"
	"errors"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// indexBatchSize limits how many hosts one transaction updates in the scheduler's index.
const indexBatchSize = 500

// reconcileHosts updates the scheduler's index of free capacity from the hosts' rows. It also allows a trial launch on
// each host whose backoff after failed launches has expired.
func (c *Control) reconcileHosts(ctx context.Context, db store.DB, _ string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	var stale []string
	for h := range store.Hosts.List(v) {
		if lifecycle.RetryDue(h, now) || !lifecycle.IsIndexCurrent(v, c.Placement, h.ID) {
			stale = append(stale, h.ID)
		}
	}
	for u := range store.HostUsage.List(v) { // find the index entries of deleted hosts
		if store.Hosts.Get(v, u.ID) == nil && u.Room != (model.Room{}) {
			stale = append(stale, u.ID)
		}
	}

	// Each host's row records the QEMU machine type (the virtual chipset's version) for its new guests.
	if !lifecycle.MachineTypesChosen(v) {
		if err := db.Update(ctx, store.Meta{Action: "ChooseMachines", Actor: "control"}, lifecycle.ChooseMachineTypes); err != nil {
			return 0, err
		}
	}

	for len(stale) > 0 {
		batch := stale[:min(indexBatchSize, len(stale))]
		stale = stale[len(batch):]
		err := db.Update(ctx, store.Meta{Action: "IndexHosts", Actor: "control"}, func(tx *store.Tx) error {
			for _, id := range batch {
				if err := errors.Join(lifecycle.AllowTrialLaunch(tx, id), lifecycle.UpdateIndex(tx, c.Placement, id)); err != nil {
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
