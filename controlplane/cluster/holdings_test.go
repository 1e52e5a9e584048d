package cluster

import (
	"errors"
	"slices"
	"testing"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// The setting buckets has changed from "old" to "new", and the operator has not listed the old store yet.
func TestServerKeepsEveryStoreWithBuckets(t *testing.T) {
	db := store.NewMemory()
	row := model.Server{ID: "a", Address: "a", BucketStore: "old", OtherStores: []string{"emptied", "moved"}}
	c := &Cluster{cfg: Config{Holdings: func() (Holdings, error) { return Holdings{BucketStore: "new", OtherStores: []string{"listed"}}, nil }}}
	require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		err := errors.Join(store.Servers.Put(tx, new(row)), store.Servers.Put(tx, &model.Server{ID: "b", Address: "b", OtherStores: []string{"moved"}}))
		for _, id := range []string{"listed", "moved", "new", "old"} {
			err = errors.Join(err, store.Buckets.Put(tx, &model.Bucket{Name: id, Store: id}))
		}
		return errors.Join(err, store.Servers.Put(tx, new(c.withLocalFacts(tx, row))))
	}))

	v := db.Stale()
	if got := store.Servers.Get(v, "a").Stores(); !slices.Equal(got, []string{"new", "listed", "old"}) {
		t.Errorf("the server has the stores %q", got)
	}
	if got := onlyBuckets(v, "a"); !slices.Equal(got, []string{"listed", "new", "old"}) {
		t.Errorf("its removal would lose %q", got)
	}
}

func TestUnrecoveredCopyKeepsItsServer(t *testing.T) {
	kept := model.KeptBucket{ID: "kept", Name: "data", Store: "old", Owned: model.Owned{Account: "1"}}
	err := store.NewMemory().Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		require.NoError(t, store.Accounts.Put(tx, &model.Account{ID: "1"}))
		require.NoError(t, store.Servers.Put(tx, &model.Server{ID: "s1", BucketStore: "old"}))
		require.NoError(t, store.KeptBuckets.Put(tx, new(kept)))
		if items := objects.UnrecoveredOn(tx, "s1"); len(items) != 1 || items[0].ID != "data" {
			t.Error("the server can be removed with the only copy of the last writes")
		}

		kept.Recovered = tx.Now()
		require.NoError(t, store.KeptBuckets.Put(tx, new(kept)))
		if len(objects.UnrecoveredOn(tx, "s1")) > 0 {
			t.Error("a recovered copy still keeps its server")
		}
		return nil
	})
	require.NoError(t, err)
}
