package lifecycle

import (
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ModifyVolume replaces the volume v with next, which has the new size, type, IOPS and throughput. New I/O limits take
// effect as soon as the host learns of them. A resize is in progress until the guest sees the new size. Without a
// running guest, the modification completes immediately, and the file grows before the next start. If the new settings
// need another of the host's storage pools, the file moves there in the background.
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

// completeModification marks a volume's modification as complete, if one is in progress. It is for a volume that no
// guest uses any more, so that no guest has to see the new size.
func completeModification(v *model.Volume, now time.Time) {
	if v.Change.Running() {
		v.Change.Ended = now
	}
}
