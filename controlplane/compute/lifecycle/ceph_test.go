package lifecycle

import (
	"testing"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// An instance that was not recovered, for example with AutoRecovery=disabled, stops and keeps its volumes.
func TestVolumesInCephOutliveTheirHost(t *testing.T) {
	for _, reinstalled := range []bool{false, true} {
		w := newWorld(t)
		w.launch("i", nil)
		w.reported("i", 1, model.PhaseRunning, "")
		lost := w.host()
		lost.Storage, lost.Features = "ceph-1", []string{model.FeatureCeph, model.FeatureManagedCeph}
		heir := lost
		heir.ID, heir.Name, lost.Up, lost.CephMiB = "host-heir", "heir", false, 1
		w.update(func(tx *store.Tx) error { return firstError(store.Hosts.Put(tx, &lost), store.Hosts.Put(tx, &heir)) })
		w.refusesRemoval("member of Ceph")

		w.update(func(tx *store.Tx) error {
			if reinstalled {
				return HandleStorageChange(tx, lost.ID, "")
			}
			lost.CephMiB = 0
			put := store.Hosts.Put(tx, &lost)
			loss, err := RemoveLost(tx, lost.ID, scheduler.Policy{})
			if len(loss) > 0 {
				t.Errorf("lost: %+v", loss)
			}
			return firstError(put, err)
		})
		w.wantState("i", "stopped")
		if v := store.Volumes.Get(w.view(), w.instance("i").RootVolume); v.Host != heir.ID || v.Restore != "" || v.Missing {
			t.Errorf("reinstalled %t: %+v", reinstalled, v)
		}
	}
}
