package control

import (
	"iter"

	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// openUploads yields the unfinished snapshots that clients are uploading block by block.
func openUploads(v store.View) iter.Seq[string] {
	return reconcile.Where(store.Snapshots, store.SnapshotsByOpen.All(v, "open"), nil)
}
