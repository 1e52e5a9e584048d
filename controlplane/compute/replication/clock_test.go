package replication

import (
	"bytes"
	"context"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/state/clock"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// The only server starts with local time in its hardware clock, writes once, and is then corrected.
func TestReplicasContinueAfterAClockThatWasAhead(t *testing.T) {
	inWorld(t, func(w *world) {
		w.replicate(0)

		var state bytes.Buffer
		_, err := w.db.DB.(*store.Memory).Snapshot().WriteTo(&state)
		require.NoError(w, err)

		ahead := 8 * time.Hour
		replica := store.NewReplica()
		replica.UseClock(clock.New(clock.Machine{Wall: func() time.Time { return time.Now().Add(ahead) }}))
		require.NoError(w, replica.Restore(&state))
		w.db = eventbus.Wrap(store.MemoryOf(replica))
		w.changeHost("h2", func(h *model.Host) { h.FreeMiB++ })
		ahead = 0

		ctx, cancel := context.WithCancel(w.Context())
		defer cancel()
		go reconcile.Runner{DB: w.db, Log: slog.New(slog.DiscardHandler)}.Run(ctx, w.r.Loops()...)

		replicas := 0
		for range 3 * 60 {
			time.Sleep(time.Minute)
			synctest.Wait()

			for s := range store.Snapshots.List(w.db.Stale()) {
				if s.State != model.SnapshotPending {
					continue
				}
				w.report(model.SnapshotCompleted, s)
				if s.Volume == "root" {
					replicas++
				}
			}
		}

		// After an hour, the cloud's time begins to run a tenth slower.
		if replicas < 32 {
			w.Errorf("%d replicas in three hours, want about 34", replicas)
		}
	})
}
