package adminapi

import (
	"errors"
	"net/http/httptest"
	"net/netip"
	"reflect"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// outlookChecker returns a function that changes a new state, and then checks the outlook.
func outlookChecker(t *testing.T) func(change func(*store.Tx) error, want ...Outlook) {
	a := &API{DB: store.NewMemory(), KeepsQuorum: func(without string) bool { return without != "s1" }}
	return func(change func(*store.Tx) error, want ...Outlook) {
		t.Helper()
		require.NoError(t, a.DB.Update(t.Context(), store.Meta{Action: "test"}, change))
		if got, err := a.outlook(httptest.NewRequest("GET", PathOutlook, nil)); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, %v\nwant %+v", got, err, want)
		}
	}
}

func TestOutlook(t *testing.T) {
	check := outlookChecker(t)
	check(func(tx *store.Tx) error {
		return errors.Join(store.Hosts.Put(tx, &model.Host{Up: true, ID: "h1", Name: "a", Repository: "r1"}),
			store.Buckets.Put(tx, &model.Bucket{Name: "photos", Store: "store-1"}),
			store.Volumes.Put(tx, &model.Volume{ID: "v", Host: "h1", Made: true}))
	}, Outlook{Name: "a", Host: "h1", StopsAPI: true, OnlyState: true, Lost: []Count{{copies.Volume, 1}, {copies.Bucket, 1}}})

	saved := time.Unix(1e9, 0).UTC()
	check(func(tx *store.Tx) error {
		return errors.Join(store.Servers.Put(tx, &model.Server{ID: "s1", Name: "a", BucketStore: "store-1"}),
			store.Servers.Put(tx, &model.Server{ID: "s2", Name: "other", Address: "10.0.0.2:7443"}),
			store.Hosts.Put(tx, &model.Host{Up: true, ID: "h2", Name: "b", Repository: "r2", Underlay: netip.MustParseAddr("10.0.0.2")}),
			store.Snapshots.Put(tx, &model.Snapshot{ID: "s", Volume: "v", Repository: "r2", State: model.SnapshotCompleted, Created: saved}))
	},
		Outlook{Name: "a", Host: "h1", Server: "s1", StopsAPI: true, Lost: []Count{{copies.Bucket, 1}}, ByCommand: []Count{{copies.Volume, 1}}, Oldest: saved,
			Commands: []string{"mica cluster recover", "mica host remove a --lost"}},
		Outlook{Name: "b", Host: "h2", Server: "s2", Lost: []Count{{copies.Snapshot, 1}}})
}

func TestSnapshotsAreUselessWithoutTheState(t *testing.T) {
	check, saved := outlookChecker(t), time.Unix(1e9, 0).UTC()
	other := Outlook{Name: "b", Host: "h2"}
	check(func(tx *store.Tx) error {
		return errors.Join(store.Servers.Put(tx, &model.Server{ID: "s1", Name: "a"}),
			store.Hosts.Put(tx, &model.Host{Up: true, ID: "h1", Name: "a", Repository: "shared"}),
			store.Hosts.Put(tx, &model.Host{Up: true, ID: "h2", Name: "b", Repository: "shared"}),
			store.Volumes.Put(tx, &model.Volume{ID: "v", Host: "h1", Made: true}),
			store.Snapshots.Put(tx, &model.Snapshot{ID: "s", Volume: "v", Repository: "shared", State: model.SnapshotCompleted, Created: saved}))
	}, Outlook{Name: "a", Host: "h1", Server: "s1", StopsAPI: true, OnlyState: true, Lost: []Count{{copies.Volume, 1}}}, other)

	check(func(tx *store.Tx) error {
		return store.BackupPlans.Put(tx, &model.BackupPlan{ID: model.BackupPlanID, Enabled: true, Repository: "shared", Saved: saved})
	}, Outlook{Name: "a", Host: "h1", Server: "s1", StopsAPI: true, OnlyState: true, ByCommand: []Count{{copies.Volume, 1}}, Oldest: saved,
		Commands: []string{"mica backup restore", "mica host remove a --lost"}}, other)
}

// Data that a failover has kept is no reason to remove a machine, but the machine's own list must name it.
func TestKeptDataIsListedButNotCounted(t *testing.T) {
	a := &API{DB: store.NewMemory(), KeepsQuorum: func(string) bool { return true }}
	require.NoError(t, a.DB.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		return errors.Join(store.Accounts.Put(tx, &model.Account{ID: "1"}),
			store.Servers.Put(tx, &model.Server{ID: "s1", Name: "a", BucketStore: "old"}),
			store.Servers.Put(tx, &model.Server{ID: "s2", Name: "b"}),
			store.Hosts.Put(tx, &model.Host{Up: true, ID: "h1", Name: "a", Repository: "r1"}),
			store.Hosts.Put(tx, &model.Host{Up: true, ID: "h2", Name: "b", Repository: "r2"}),
			store.KeptBuckets.Put(tx, &model.KeptBucket{ID: "kept", Name: "photos", Store: "old", Owned: model.Owned{Account: "1"}}),
			store.Volumes.Put(tx, &model.Volume{ID: "v", Host: "h1", Made: true, Tags: model.Tags{model.TagKeptFrom: "other"}}),
			store.Snapshots.Put(tx, &model.Snapshot{ID: "s", Volume: "v", Repository: "r2", State: model.SnapshotCompleted, Created: tx.Now()}))
	}))

	answer, err := a.outlook(httptest.NewRequest("GET", PathOutlook+"?machine=a", nil))
	require.NoError(t, err)
	got := answer.([]Outlook)[0]
	if len(got.Items) != 2 || got.Items[0].Snapshot != "s" || got.Items[1].Kind != copies.BucketCopy {
		t.Errorf("the items are %+v", got.Items)
	}

	got.Items = nil
	if want := (Outlook{Name: "a", Host: "h1", Server: "s1", Kept: 2}); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v\nwant %+v", got, want)
	}
}
