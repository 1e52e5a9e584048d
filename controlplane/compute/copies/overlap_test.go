package copies

import (
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestOverlapFollowsTheData(t *testing.T) {
	// Each case changes a copy in the region far, which has its own blocks in its own repository.
	cases := map[string]struct {
		change func(original, copied *model.Snapshot)
		want   Overlap
	}{
		"apart": {func(_, _ *model.Snapshot) {}, ""},
		"same blocks": {func(original, copied *model.Snapshot) {
			copied.Source, copied.Parent = "", original.ID
			copied.Line, copied.Repository = original.Line, original.Repository
		}, SharedBlocks},
		"both moved into the backup location": {func(original, copied *model.Snapshot) {
			original.Repository, copied.Repository = "backups", "backups"
		}, SharedRepository},
		"each is the other's peer copy": {func(original, copied *model.Snapshot) {
			original.PeerCopy, copied.PeerCopy = copied.Repository, original.Repository
		}, SharedRepository},
		"a third place": {func(original, copied *model.Snapshot) {
			original.PeerCopy, copied.PeerCopy = copied.Repository, "third"
		}, ""},
		"the original was deleted": {func(original, _ *model.Snapshot) {
			original.State = model.SnapshotDeleted
		}, ""},
		"the original was deleted, and the copy is in its region": {func(original, copied *model.Snapshot) {
			original.State = model.SnapshotDeleted
			copied.Repository = original.Repository
		}, SharedRegion},
		"an incremental snapshot is no copy": {func(original, copied *model.Snapshot) {
			copied.Copied, copied.Source, copied.Parent = false, "", original.ID
			copied.Line, copied.Repository = original.Line, original.Repository
		}, ""},
	}

	for name, c := range cases {
		original := &model.Snapshot{ID: "a", Line: "a", Repository: "near-disk", State: model.SnapshotCompleted}
		copied := &model.Snapshot{
			ID: "b", Owned: model.Owned{Region: "far"}, Line: "b", Repository: "far-disk", State: model.SnapshotCompleted,
			Copied: true, Source: "a", OfRegion: "near",
		}
		c.change(original, copied)

		db := store.NewMemory()
		require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			return errors.Join(
				store.Hosts.Put(tx, &model.Host{ID: "h", Region: "near", Zone: "neara", Repository: "near-disk"}),
				store.Snapshots.Put(tx, original),
				store.Snapshots.Put(tx, copied),
			)
		}))

		image := &model.Image{OfImage: "ami-a", SnapshotID: copied.ID}
		if got := ImageOverlap(db.Stale(), image); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
