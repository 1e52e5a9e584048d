package lifecycle

import (
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ModifyVolume stores next, which has a volume's new size, type, IOPS and throughput. The new I/O limits take effect
// with the host's next update. A resize is in progress until the guest sees the new size. Without a guest, the
// modification completes immediately, and the file grows before the next guest starts. A move to another storage pool
// follows in the background.
func ModifyVolume(tx *store.Tx, v *model.Volume, next model.Volume, policy scheduler.Policy) (*model.Volume, error) {
	if err := movePoolIfNeeded(tx, v, &next, policy); err != nil {
		return nil, err
	}
	next.Change = model.VolumeChange{From: v.Shape(), To: next.Shape(), Begun: tx.Now()}
	if next.SizeGiB == v.SizeGiB || v.Instance == "" || !hasLiveBoot(tx, v.Instance) {
		next.Change.Ended = tx.Now()
	}
	return &next, store.Volumes.Put(tx, &next)
}

// completeModification completes a volume modification that was waiting for a guest that has ended.
func completeModification(v *model.Volume, now time.Time) {
	if v.Change.Running() {
		v.Change.Ended = now
	}
}
