package copies

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func stateWith(t *testing.T, rows func(*store.Tx) error) store.View {
	db := store.NewMemory()
	require.NoError(t, db.Update(t.Context(), store.Meta{}, rows))
	return db.Stale()
}

func day(n int) time.Time { return time.Date(2026, 1, n, 0, 0, 0, 0, time.UTC) }

// Before schema 13, a rollback left only the tag mica:origin, and a launch's root volume had no Made.
func TestRolledBackByAnEarlierRelease(t *testing.T) {
	owner, origin := model.Owned{Account: "1"}, model.Tags{model.TagOrigin: "vol-first"}
	snapshot := func(tx *store.Tx, id, volume, account, repository string, made int, tags model.Tags) error {
		return store.Snapshots.Put(tx, &model.Snapshot{
			ID: id, Owned: model.Owned{Account: account}, Volume: volume, State: model.SnapshotCompleted, Repository: repository, Created: day(made), Tags: tags,
		})
	}
	r := stateWith(t, func(tx *store.Tx) error {
		return errors.Join(
			store.Hosts.Put(tx, &model.Host{ID: "lost", Repository: "local"}),
			store.Hosts.Put(tx, &model.Host{ID: "other", Repository: "backups"}),
			store.Instances.Put(tx, &model.Instance{ID: "i", Owned: owner, RootVolume: "vol-third", Epoch: 3, Desired: model.WantRunning}),
			store.Volumes.Put(tx, &model.Volume{
				ID: "vol-third", Owned: owner, Host: "lost", Instance: "i", State: model.VolumeInUse, SnapshotID: "source", Created: day(9), Tags: origin,
			}),
			snapshot(tx, "source", "vol-first", "1", "local", 1, nil),
			snapshot(tx, "of-first", "vol-first", "1", "backups", 2, nil),
			snapshot(tx, "of-second", "vol-second", "1", "backups", 5, origin),
			snapshot(tx, "foreign", "vol-first", "2", "backups", 7, nil),
			snapshot(tx, "after-the-rollback", "vol-first", "1", "backups", 10, nil),
		)
	})

	want := []Item{
		{Kind: Instance, ID: "i", Account: "1", Saved: day(5)},
		{Kind: Volume, ID: "vol-third", Account: "1", Instance: "i", Saved: day(5), Snapshot: "of-second"},
		{Kind: Snapshot, ID: "source", Account: "1"},
	}
	got := Without(r, Machine{Host: "lost"})
	for n := range got {
		got[n].Saved = got[n].Saved.UTC()
	}
	if !slices.Equal(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
	if !Written(r, store.Volumes.Get(r, "vol-third")) {
		t.Error("a host could replace the root volume with a new one")
	}
}

// The owner replaced the root volume by hand, kept the old one, and later rolled the instance back.
func TestABackupWithSeveralVolumesOfADisk(t *testing.T) {
	owner, origin := model.Owned{Account: "1"}, model.Tags{model.TagOrigin: "first"}
	third := &model.Volume{ID: "third", Owned: owner, Created: day(20), Filled: day(20), Ancestors: []string{"second", "first"}}
	second := &model.Volume{ID: "second", Owned: owner, Created: day(2), Filled: day(5), Ancestors: []string{"first"}}
	r := stateWith(t, func(tx *store.Tx) (err error) {
		for _, s := range []*model.Snapshot{
			{ID: "first-in-use", Volume: "first", Backup: "a", Created: day(3)},
			{ID: "second-unused", Volume: "second", Backup: "a", Created: day(4), Unused: true},
			{ID: "second-in-use", Volume: "second", Backup: "b", Created: day(6), Tags: origin},
			{ID: "first-kept", Volume: "first", Backup: "b", Created: day(7)},
		} {
			s.Owned, s.State = owner, model.SnapshotCompleted
			err = errors.Join(err, store.Snapshots.Put(tx, s))
		}
		return err
	})

	legacy := &model.Volume{ID: "legacy", Owned: owner, Created: day(20), Tags: origin}
	if points := Points(r, legacy); len(points) == 0 || points[0].Snapshot.ID != "second-in-use" {
		t.Errorf("a volume from an earlier release's rollback can return to %+v", points)
	}
	for _, v := range []*model.Volume{second, third} {
		var got []string
		for _, p := range Points(r, v) {
			got = append(got, p.Snapshot.ID)
		}
		if want := []string{"second-in-use", "first-in-use"}; !slices.Equal(got, want) {
			t.Errorf("%s can return to %v, want %v", v.ID, got, want)
		}
	}
}

func TestServersThatShareAStoreLoseNoBucket(t *testing.T) {
	r := stateWith(t, func(tx *store.Tx) error {
		return errors.Join(
			store.Servers.Put(tx, &model.Server{ID: "a", Address: "a", BucketStore: "shared"}),
			store.Servers.Put(tx, &model.Server{ID: "b", Address: "b", BucketStore: "shared"}),
			store.Servers.Put(tx, &model.Server{ID: "c", Address: "c", BucketStore: "own"}),
			store.Buckets.Put(tx, &model.Bucket{Name: "twice", Store: "shared"}),
			store.Buckets.Put(tx, &model.Bucket{Name: "once", Store: "own"}),
		)
	})
	if got := Without(r, Machine{Server: "a"}); len(got) != 0 {
		t.Errorf("without a: %+v", got)
	}
	if got := Without(r, Machine{Server: "c"}); !slices.Equal(got, []Item{{Kind: Bucket, ID: "once"}}) {
		t.Errorf("without c: %+v", got)
	}
}
