package control

import (
	"context"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// incomingBoots yields the IDs of the boots that are the destinations of live migrations. A boot is one run of an
// instance on a host.
func incomingBoots(v store.View) iter.Seq[string] {
	return reconcile.Where(store.Boots, store.BootsByWaiting.All(v, "incoming"), nil)
}

// reconcileMigration cancels a live migration that is no longer wanted or has timed out.
func (c *Control) reconcileMigration(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	b := store.Boots.Get(v, id)
	if b == nil || !b.Incoming() {
		return 0, nil
	}

	// Only the source host can confirm a cancellation. If that host is down at the timeout, end the migration without
	// it.
	if lifecycle.IsStranded(v, b, now) {
		return 0, db.Update(ctx, store.Meta{Action: "EndMigration", Actor: "control"}, func(tx *store.Tx) error {
			if b := store.Boots.Get(tx, id); b != nil && lifecycle.IsStranded(tx, b, tx.Now()) {
				return lifecycle.EndStranded(tx, b)
			}
			return nil
		})
	}

	why, due := lifecycle.MigrationCancelDue(v, b, now)
	if why == "" {
		if due.IsZero() || due.Sub(now) > retryAfter {
			return retryAfter, nil
		}
		return due.Sub(now), nil
	}

	return retryAfter, db.Update(ctx, store.Meta{Action: "CancelMigration", Actor: "control"}, func(tx *store.Tx) error {
		b := store.Boots.Get(tx, id)
		if b == nil {
			return nil
		}
		if why, _ := lifecycle.MigrationCancelDue(tx, b, tx.Now()); why != "" {
			return lifecycle.CancelMigration(tx, b, why)
		}
		return nil
	})
}

// drainingHosts yields the hosts whose guests must be moved to other hosts.
func drainingHosts(v store.View) iter.Seq[string] {
	return reconcile.Where(store.Hosts, store.Hosts.List(v), func(h *model.Host) bool { return lifecycle.NeedsEvacuation(v, h) })
}

// evacuate takes the next step in moving the guests off a host.
func (c *Control) evacuate(ctx context.Context, db store.DB, id string, _ time.Time) (time.Duration, error) {
	v := db.Stale()
	if h := store.Hosts.Get(v, id); h == nil || !lifecycle.NeedsEvacuation(v, h) {
		return 0, nil
	}
	return 0, db.Update(ctx, store.Meta{Action: "EvacuateHost", Actor: "control"}, func(tx *store.Tx) error {
		if h := store.Hosts.Get(tx, id); h == nil || !lifecycle.NeedsEvacuation(tx, h) {
			return nil // the drain was cancelled meanwhile
		}
		_, err := lifecycle.Evacuate(tx, id, c.Placement)
		return err
	})
}
