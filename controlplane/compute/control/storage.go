package control

import (
	"iter"

	"github.com/micacloud/mica/controlplane/state/store"
)

// uploads yields the snapshots that clients write block by block.
func uploads(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		for s := range store.SnapshotsByOpen.All(v, "open") {
			if !yield(s.ID) {
				return
			}
		}
	}
}
