package cluster

import (
	"errors"
	"slices"
	"testing"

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
