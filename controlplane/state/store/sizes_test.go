package store

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

func TestCountedTablesHaveOwners(t *testing.T) {
	closeSchema()
	for _, table := range program.sorted {
		if table.bound.counted() && table.owner == nil {
			t.Errorf("the table %s is counted, but its rows have no field Account. Add the field, or a function to owners.", table.name)
		}
	}
}

// TestSizesFollowTheRows runs updates that put, move and delete rows, of which some fail and some roll back.
func TestSizesFollowTheRows(t *testing.T) {
	db, r := NewMemory(), rand.New(rand.NewPCG(1, 2))
	write := func(tx *Tx) error {
		id := fmt.Sprint(r.IntN(20))
		if r.IntN(3) == 0 {
			return Dashboards.Delete(tx, id)
		}
		return Dashboards.Put(tx, &model.Dashboard{ID: id, Account: fmt.Sprint("account", r.IntN(3)), Body: strings.Repeat("x", r.IntN(5000))})
	}
	for range 300 {
		_ = db.Update(t.Context(), Meta{}, func(tx *Tx) error {
			err := write(tx)
			size, p := AccountBytes(tx, ""), tx.Savepoint()
			err = errors.Join(err, write(tx), write(tx))
			if r.IntN(3) == 0 {
				err = errors.Join(err, tx.RollBack(p))
				if now := AccountBytes(tx, ""); now != size || len(tx.GrowthSince(p)) > 0 {
					t.Errorf("%d bytes before the savepoint, and %d after the rollback", size, now)
				}
			}
			if err != nil {
				t.Error(err)
			}
			if r.IntN(4) == 0 {
				return errors.New("failed")
			}
			return nil
		})
		require.NoError(t, db.Stale().CheckIndexes())
	}

	want := int64(0)
	for d := range DashboardsByAccount.All(db.Stale(), "account1") {
		want += int64(len(d.Body))
	}
	got := AccountBytes(db.Stale(), "account1")
	if got <= want || got > want+20*2*rowOverhead || !slices.Equal(LargestTables(db.Stale(), "account1"), []TableBytes{{"dashboards", got}}) {
		t.Errorf("the account counts %d bytes for bodies of %d bytes: %v", got, want, LargestTables(db.Stale(), "account1"))
	}

	var snapshot bytes.Buffer
	restored := NewReplica()
	if _, err := db.Snapshot().WriteTo(&snapshot); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(restored.Restore(&snapshot), restored.View().CheckIndexes()); err != nil || AccountBytes(restored.View(), "account1") != got {
		t.Errorf("after a restore the account counts %d bytes, want %d: %v", AccountBytes(restored.View(), "account1"), got, err)
	}
}

func TestCacheKeepsItsSize(t *testing.T) {
	db := NewMemory()
	for n := range 30 {
		err := db.Update(t.Context(), Meta{}, func(tx *Tx) (err error) {
			for i := range 50 {
				err = errors.Join(err, Dashboards.Put(tx, &model.Dashboard{ID: fmt.Sprint(n, "/", i), Body: strings.Repeat("x", 30_000)}))
			}
			return err
		})
		require.NoError(t, err)
	}
	v := db.Stale()
	for d := range Dashboards.List(v) {
		Dashboards.Get(v, d.ID)
	}
	held := 0
	for page := range cachePages {
		for i := 0; i < pageRows && v.db.cache.pages[page].Load() != nil; i++ {
			if row := v.db.cache.pages[page].Load().rows[i].Load(); row != nil {
				held += len(row.encoded)
			}
		}
	}
	if held > cacheBytes || held < cacheBytes/2 {
		t.Errorf("the cache holds %d bytes after reading 45 MB, and its limit is %d", held, cacheBytes)
	}
}
