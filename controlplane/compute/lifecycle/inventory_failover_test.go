package lifecycle

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The state was saved while "b" ran on host-1. It then failed over to host-2, where its owner stopped it. The order in which
// the hosts connect to the restored server must not matter.
func TestAnInstanceThatWasStoppedAfterAFailoverStaysStopped(t *testing.T) {
	oldHost := func(w *world, hasRenamed bool) {
		w.update(func(tx *store.Tx) error {
			listed := map[string]bool{"vol-a": true, "vol-b": !hasRenamed}
			if err := MarkUnlistedMissing(tx, "host-1", listed); err != nil {
				return err
			}
			return ApplyInventoryEntry(tx, "host-1", InventoryEntry{Instance: "b", Epoch: 1, LastEpoch: 1, Cause: model.EndHost})
		})
		w.update(func(tx *store.Tx) error {
			return ReportBoot(tx, "host-1", BootReport{Instance: "b", Epoch: 1, Phase: model.PhaseEnded, Cause: model.EndHost})
		})
		w.reconcile()
	}
	newHost := func(w *world) {
		found := FoundVolume{Volume: *w.volume("vol-b")}
		found.Host, found.Made, found.Filled = "host-2", true, time.Now()
		w.update(func(tx *store.Tx) error {
			return ApplyInventoryEntry(tx, "host-2", InventoryEntry{Instance: "b", Epoch: 2, LastEpoch: 2, Cause: model.EndAsked, Volumes: []FoundVolume{found}})
		})
	}

	for name, connect := range map[string]func(*world){
		"the new host is first": func(w *world) {
			newHost(w)
			oldHost(w, true)
		},
		"the old host is first, and has renamed its disk": func(w *world) {
			oldHost(w, true)
			w.wantState("b", "stopped")
			newHost(w)
		},
		"the old host is first, and has not heard of the failover": func(w *world) {
			oldHost(w, false)
			if epoch := w.instance("b").Epoch; epoch != 2 {
				w.t.Fatalf("the epoch is %d, want a restart that uses 2 again", epoch)
			}
			newHost(w)
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := restoredWorld(t, true)
			w.running("b", nil)

			connect(w)

			w.wantState("b", "stopped")
			w.wantUsage()
			if v := w.volume("vol-b"); v.Host != "host-2" || v.Missing {
				t.Errorf("the volume is %+v, want it on host-2", v)
			}
		})
	}
}
