package control

import (
	"context"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (c *Control) fenced(host string) bool { return c.Fenced != nil && c.Fenced(host) }

// lostInstances yields the instances whose guests have certainly been ended because their hosts lost contact with the
// cluster.
func (c *Control) lostInstances(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		each := func(boots iter.Seq[*model.Boot]) bool {
			for b := range boots {
				i := store.Instances.Get(v, b.Instance)
				if i != nil && i.Epoch == b.Epoch && lifecycle.NeedsRecovery(v, i, c.fenced) && !yield(i.ID) {
					return false
				}
			}
			return true
		}

		if !each(store.BootsByWaiting.All(v, "fenced")) {
			return
		}

		// Restarting a guest elsewhere is safe only if its old host has a guardian, a process that ends guests when the
		// host loses contact.
		for h := range store.Hosts.List(v) {
			if (h.Storage != "" || h.Guardian) && c.fenced(h.ID) && !each(store.BootsByHost.All(v, h.ID)) {
				return
			}
		}
	}
}

// recoverInstance restarts an instance whose guest was ended because its host lost contact with the cluster.
func (c *Control) recoverInstance(ctx context.Context, db store.DB, id string, _ time.Time) (time.Duration, error) {
	v := db.Stale()
	if i := store.Instances.Get(v, id); i == nil || !lifecycle.NeedsRecovery(v, i, c.fenced) {
		return 0, nil
	}
	return 0, db.Update(ctx, store.Meta{Action: "RecoverInstance", Actor: "control"}, func(tx *store.Tx) error {
		return lifecycle.Recover(tx, id, c.Placement, c.fenced)
	})
}
