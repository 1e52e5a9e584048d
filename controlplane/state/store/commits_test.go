package store

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

// TestCommits checks that occasional commits are seen immediately, that a burst is coalesced, and that the burst's last
// commit is not missed.
func TestCommits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, stop := NewMemory(), make(chan struct{})
		defer close(stop)
		looks, seen := 0, Version{}
		go func() {
			for range Commits(db, stop) {
				looks, seen = looks+1, db.Stale().Version()
			}
		}()
		commit := func(n int) {
			require.NoError(t, db.Update(t.Context(), Meta{}, func(tx *Tx) error { return Hosts.Put(tx, &model.Host{ID: "host-1", VCPUs: n}) }))
			synctest.Wait()
		}
		for n := range commitBurst {
			commit(n)
			if seen != db.Stale().Version() {
				t.Fatalf("commit %d of a quiet cloud had to wait", n)
			}
		}
		looks = 0
		for n := range 1000 {
			time.Sleep(time.Millisecond)
			commit(commitBurst + n)
		}
		time.Sleep(2 * commitPace)
		synctest.Wait()
		if most := int(time.Second/commitPace) + 3; looks > most || seen != db.Stale().Version() {
			t.Errorf("%d looks at a second of commits, %d at most; saw %v of %v", looks, most, seen, db.Stale().Version())
		}
	})
}
