package cluster

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
)

func TestANewBucketIsOrphanedOnlyIfAServerWasRemoved(t *testing.T) {
	require.NoError(t, store.NewMemory().Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		want := func(n int, err error) {
			t.Helper()
			if got := orphanedBuckets(tx); len(got) != n || err != nil {
				t.Errorf("got %v and %v, want %d buckets", got, err, n)
			}
		}
		want(0, store.Buckets.Put(tx, &model.Bucket{Name: "new", Store: "a", Created: tx.Now()}))
		want(1, store.Buckets.Put(tx, &model.Bucket{Name: "old", Store: "b", Created: tx.Now().Add(-time.Hour)}))
		want(2, store.Memberships.Put(tx, &model.Membership{ID: "server-2", Role: string(pki.RoleServer), Removed: tx.Now()}))
		return nil
	}))
}
