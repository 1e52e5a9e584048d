package replication

import (
	"errors"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// files is a replicated file system whose guarded server runs on h1.
type files struct {
	*world
	id string
}

func (w *world) addFiles(storage string) files {
	for _, id := range []string{"h1", "h2"} {
		w.changeHost(id, func(h *model.Host) {
			h.Storage, h.Features = storage, []string{model.FeatureReplication, model.FeatureFileSystems, model.FeatureBackups}
		})
	}
	row := &model.FileSystem{Owned: w.instance().Owned, Tags: model.Tags{model.TagReplicate: "5m"}}
	w.update(func(tx *store.Tx) error {
		return lifecycle.CreateFileSystem(tx, row, model.Volume{SizeGiB: 1}, scheduler.Policy{})
	})

	f := files{w, row.ID}
	f.report(model.FileServer{Host: "h1", Serving: true, Guarded: true}, 0)
	return f
}

func (f files) row() *model.FileSystem { return store.FileSystems.Get(f.db.Stale(), f.id) }

func (f files) report(s model.FileServer, stopped int64) {
	f.update(func(tx *store.Tx) error { return lifecycle.ReportFileServer(tx, f.row().Volume, s, stopped) })
}

// expectOn takes the step that is due while a host is fenced, and checks the volume's host.
func (f files) expectOn(want, fenced, when string) {
	f.Helper()
	f.update(func(tx *store.Tx) error {
		if step := lifecycle.FileSystemStep(tx, f.id, tx.Now(), scheduler.Policy{}, func(h string) bool { return h == fenced }); step != nil {
			return step(tx)
		}
		return nil
	})
	if v := store.Volumes.Get(f.db.Stale(), f.row().Volume); v.Host != want {
		f.Fatalf("%s, the volume is on %q, want %q", when, v.Host, want)
	}
}

func TestFileSystemFailsOverOnlyWhenFenced(t *testing.T) {
	inWorld(t, func(w *world) {
		f := w.addFiles("")
		_, err := w.r.advance(w.Context(), w.db, f.id, time.Now())
		require.NoError(w, err)
		w.update(func(tx *store.Tx) error {
			done := lifecycle.SnapshotReport{ID: lifecycle.Replicas(tx, f.id)[0][0].ID, State: model.SnapshotCompleted}
			return errors.Join(lifecycle.ReportSnapshot(tx, "h1", done),
				store.ReplicationSettings.Put(tx, &model.ReplicationSettings{ID: model.ReplicationSettingsID, Automatic: true}))
		})

		w.setUp("h1", false)
		f.expectOn("h1", "h1", "before the delay")
		time.Sleep(lifecycle.FailoverDelay)
		f.expectOn("h1", "", "with a lease")
		f.report(model.FileServer{Host: "h1"}, 0)
		f.expectOn("h1", "h1", "without a guardian")
		f.report(model.FileServer{Host: "h1", Guarded: true}, 0)
		f.expectOn("", "h1", "until a host fetches the replica")
	})
}

func TestFileSystemMovesOnlyAfterItsServerHasStopped(t *testing.T) {
	for _, storage := range []string{"", "nas"} {
		inWorld(t, func(w *world) {
			f := w.addFiles(storage)
			w.changeHost("h1", func(h *model.Host) { h.Draining = true })
			f.expectOn("h1", "", "before the confirmation")
			f.report(model.FileServer{Host: "h1"}, f.row().Move-1)
			f.expectOn("h1", "", "after an old confirmation")
			f.report(model.FileServer{Host: "h1"}, f.row().Move)
			f.expectOn("h2", "", "after the confirmation")

			f.report(model.FileServer{Host: "h1", Ticket: 7}, 0)
			if f.row().Server.Ticket != 0 {
				w.Error("the old host has got a ticket")
			}
			w.setUp("h2", false)
			if storage != "" {
				f.expectOn("h2", "", "with a lease")
			}
			f.expectOn("h1", "h2", "after the loss of the destination")
		})
	}
}

func TestFileSystemStaysOnItsHostDuringAShutdown(t *testing.T) {
	inWorld(t, func(w *world) {
		f := w.addFiles("nas")
		w.changeHost("h1", func(h *model.Host) { h.Shutdown = "job-1" })
		w.setUp("h1", false)
		f.expectOn("h1", "h1", "while the host is expected back")

		w.changeHost("h1", func(h *model.Host) { h.Shutdown = "" })
		f.expectOn("h2", "h1", "when the host counts as failed")
	})
}
