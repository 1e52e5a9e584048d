package cluster

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// The time of the first start is kept until a release with a newer schema starts.
func TestUsedSince(t *testing.T) {
	dir, first := t.TempDir(), time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		now, want time.Time
		write     string
	}{
		{now: first, want: first},
		{now: first.Add(time.Hour), want: first},
		{now: first.Add(2 * time.Hour), want: first.Add(2 * time.Hour), write: "schema 1 2026-01-01T00:00:00Z\n"},
		{now: first.Add(3 * time.Hour), want: first.Add(3 * time.Hour), write: "schema"},
	} {
		if c.write != "" {
			require.NoError(t, os.WriteFile(filepath.Join(dir, sinceFile), []byte(c.write), 0o600))
		}
		if got, err := UsedSince(dir, c.now); err != nil || !got.Equal(c.want) {
			t.Errorf("after %q, at %v: %v, %v", c.write, c.now, got, err)
		}
	}
}

// After a new schema, the previous package would refuse to start, so the job could not roll a server back.
func TestAnUpgradeJobKeepsTheSchema(t *testing.T) {
	db := store.NewMemory()
	for lock, waits := range map[string]int{model.LockSchema: 1, model.LockMachines: 0} {
		require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			return store.Jobs.Put(tx, &model.Job{ID: "job-1", State: model.JobRunning, Locks: []string{lock}})
		}))
		u := Upgrade{Known: store.Schema, Servers: []Seen{{Schema: store.Schema, Since: time.Now()}}}
		u.await(db.Stale(), time.Hour)
		if len(u.Waits) != waits || u.Finishes.IsZero() != (waits > 0) {
			t.Errorf("with a job that locks the %s: %+v", lock, u)
		}
	}
}
