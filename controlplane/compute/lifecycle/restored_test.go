package lifecycle

import (
	"errors"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// A host reports that a boot ended on request, but the state was restored from a backup and has no such request. The
// instance follows the user's request, and is not restarted.
func TestEndedByACallThatIsForgotten(t *testing.T) {
	w := newWorld(t)
	for id, deleted := range map[string]bool{"stopped": false, "terminated": true} {
		w.running(id, nil)
		w.update(func(tx *store.Tx) error {
			return ReportBoot(tx, "host-1", BootReport{Instance: id, Epoch: 1, Phase: model.PhaseReleased, Cause: model.EndAsked, DiskDeleted: deleted})
		})
		w.wantState(id, id)
		if why := model.StateReasonOf(w.instance(id)); why.Code != "Client.UserInitiatedShutdown" || !strings.Contains(why.Message, id+" after that backup") {
			t.Errorf("%s because %+v", id, why)
		}
	}
	w.wantUsage()
	if v := store.Interfaces.Get(w.view(), "eni-terminated"); v != nil {
		t.Errorf("it keeps %+v", v)
	}
	w.start("stopped")
	w.wantState("stopped", "pending")
}

func TestARestoredVolumeReturnsToItsInstancesHost(t *testing.T) {
	for freeMiB, want := range map[int]string{10 << 10: "host-1", 1 << 9: "host-2"} {
		w := newWorld(t)
		w.running("web", nil)
		w.update(func(tx *store.Tx) error {
			first := *store.Hosts.Get(tx, "host-1")
			first.Repository, first.Features, first.FreeMiB = "backups", []string{model.FeatureBackups}, freeMiB
			second := first
			second.ID, second.Name, second.FreeMiB = "host-2", "second", 100<<10

			v := *store.Volumes.Get(tx, store.Instances.Get(tx, "web").RootVolume)
			v.Region, v.Zone = first.Region, first.Zone
			v.Host, v.SnapshotID, v.SizeGiB = "", "snap-1", 1
			s := &model.Snapshot{Owned: v.Owned, ID: v.SnapshotID, Repository: "backups", State: model.SnapshotCompleted}
			require.NoError(t, errors.Join(store.Hosts.Put(tx, &first), store.Hosts.Put(tx, &second), store.Snapshots.Put(tx, s)))
			require.NoError(t, store.Volumes.Put(tx, new(v)))

			require.NoError(t, FetchRestored(tx, &v))
			if got := store.Volumes.Get(tx, v.ID).Host; got != want {
				t.Errorf("with %d MiB free on its host, the volume goes to %q, want %s", freeMiB, got, want)
			}
			return nil
		})
	}
}
