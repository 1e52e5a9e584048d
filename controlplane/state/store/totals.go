package store

import (
	"iter"
	"math/bits"
	"strconv"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Sums over an account's rows come from counting entries of indexes: that takes no longer for
// many rows than for few, needs no row of its own that could be wrong, and knows what an older
// program wrote.

// runningType is where an instance that runs, or is to, is in the index "running".
func runningType(i *model.Instance) string {
	if i.Effective() != model.WantRunning {
		return ""
	}
	return Key(i.Account, i.Region, i.Type, "")
}

// RunningTypes yields the instance types of an account's running instances in a region, with how
// many there are of each, and one of them.
func RunningTypes(r Reader, account, region string) iter.Seq2[*model.Instance, int] {
	return func(yield func(*model.Instance, int) bool) {
		all, from := Key(account, region, ""), ""
		for {
			var first *model.Instance
			for first = range Instances.Range(r, "running", all, from) {
				break
			}
			if first == nil {
				return
			}
			of := runningType(first)
			if !yield(first, Instances.Count(r, "running", of)) {
				return
			}
			from = of + "\x00"
		}
	}
}

// volumeSizes is where a volume is in the index "gib": once for each binary digit of its size.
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

// maxVolumeDigits is how many binary digits a volume's size in GiB may have.
const maxVolumeDigits = 20

// VolumeGiB returns how many GiB an account's volumes of a type have in a region.
func VolumeGiB(r Reader, account, region, kind string) (gib int) {
	for digit := range maxVolumeDigits {
		gib += Volumes.Count(r, "gib", sizeKey(account, region, kind, digit)) << digit
	}
	return gib
}

// snapshotSizes lists a snapshot in the index "gib" once for each binary digit of its size.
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
		gib += Snapshots.Count(r, "gib", sizeKey(account, region, "", digit)) << digit
	}
	return gib
}
