package lifecycle

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ModifyVolume writes what a volume is to be from now on; next has its new shape. Rates are its
// host's next update. A size takes until the guest sees it; without a guest the file grows before
// the next one begins, and nobody has to wait for that.
func ModifyVolume(tx *store.Tx, v *model.Volume, next model.Volume) (*model.Volume, error) {
	next.Change = model.VolumeChange{From: v.Shape(), To: next.Shape(), Begun: tx.Now()}
	if next.SizeGiB == v.SizeGiB || v.Instance == "" || !inGuest(tx, v.Instance) {
		next.Change.Ended = tx.Now()
	}
	return &next, store.Volumes.Put(tx, &next)
}

// changeDone ends a change that waited for a guest which is gone.
func changeDone(v *model.Volume, now time.Time) {
	if v.Change.Running() {
		v.Change.Ended = now
	}
}
