package store

import (
	"iter"
	"math/bits"
	"strconv"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Sums over an account's rows are computed by counting index entries. The cost does not depend on the number of rows,
// no separate counter row can become wrong, and rows that an older release wrote are included.

// runningType returns an instance's key in the index "running", or "" if its desired state is not running.
func runningType(i *model.Instance) string {
	if i.Effective() != model.WantRunning {
		return ""
	}
	return Key(i.Account, i.Region, i.Type, "")
}

// RunningTypes yields one example instance and the number of instances for each type that an account runs in a region.
func RunningTypes(r Reader, account, region string) iter.Seq2[*model.Instance, int] {
	return func(yield func(*model.Instance, int) bool) {
		all, from := Key(account, region, ""), ""
		for {
			var first *model.Instance
			for first = range InstancesByRunning.Range(r, all, from) {
				break
			}
			if first == nil {
				return
			}
			of := runningType(first)
			if !yield(first, InstancesByRunning.Count(r, of)) {
				return
			}
			from = of + "\x00"
		}
	}
}

// volumeSizes returns a volume's keys in the index "gib": one key for each bit that is set in its size.
func volumeSizes(v *model.Volume) (out []string) {
	if v.State == model.VolumeDeleting {
		return nil
	}
	for size := uint(max(v.SizeGiB, 0)); size != 0; size &= size - 1 {
		out = append(out, sizeKey(v.Account, v.Region, v.Type, bits.TrailingZeros(size)))
	}
	return out
}

func sizeKey(account, region, kind string, digit int) string {
	return Key(account, region, kind, strconv.Itoa(digit), "")
}

// maxVolumeDigits is the maximum number of bits in a volume's size in GiB.
const maxVolumeDigits = 20

// VolumeGiB returns the total size in GiB of an account's volumes of one type in a region.
func VolumeGiB(r Reader, account, region, kind string) (gib int) {
	for digit := range maxVolumeDigits {
		gib += VolumesByGiB.Count(r, sizeKey(account, region, kind, digit)) << digit
	}
	return gib
}

// snapshotSizes returns a snapshot's keys in the index "gib": one key for each bit that is set in its size.
func snapshotSizes(s *model.Snapshot) (out []string) {
	if s.State == model.SnapshotDeleted || s.State == model.SnapshotError || s.Backup != "" {
		return nil
	}
	for size := uint(max(s.SizeGiB, 0)); size != 0; size &= size - 1 {
		out = append(out, sizeKey(s.Account, s.Region, "", bits.TrailingZeros(size)))
	}
	return out
}

// SnapshotGiB returns the sum of the volume sizes of an account's snapshots in a region. It excludes failed snapshots,
// and the operator's backups, which the account cannot delete.
func SnapshotGiB(r Reader, account, region string) (gib int) {
	for digit := range maxVolumeDigits {
		gib += SnapshotsByGiB.Count(r, sizeKey(account, region, "", digit)) << digit
	}
	return gib
}
