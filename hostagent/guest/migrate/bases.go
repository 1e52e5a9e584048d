package migrate

import (
	"errors"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// Bases finds the base of a migrating volume: a snapshot of it that the destination already has, so that only the
// changes since that snapshot are sent.
type Bases interface {
	// Base returns the snapshot on which this host's file of an incoming volume is based. The file stores only the
	// differences from that snapshot.
	Base(volume string) string
	// Bitmap returns the name of the QEMU dirty bitmap, a map with one bit per block, that marks the blocks of a volume
	// that were written since a snapshot. It returns "" if there is none.
	Bitmap(volume, snapshot string) string
}

// errBasesUnsupported is the destination's refusal of a source that does not support bases. That source would send only
// its files of differences, which are relative to other data than the snapshots on this host.
var errBasesUnsupported = errors.New("the source host cannot send the changes since a replica")

// basesOf returns, by volume ID, the base snapshots of an incoming guest's volumes. The destination names the bases,
// because it chose them when it created its files of the volumes.
func (m *Mover) basesOf(spec hypervisor.Spec) map[string]string {
	bases := map[string]string{}
	for _, d := range spec.Disks {
		if m.Bases != nil && d.Backing != nil && d.Backing.Socket != "" {
			bases[d.Backing.Serial] = m.Bases.Base(d.Backing.Serial)
		}
	}
	return bases
}

// bitmapsFor runs on the source. For each volume with a base, it returns the name of the dirty bitmap of the changes
// since that base, by the disk's serial number.
func (m *Mover) bitmapsFor(bases map[string]string) map[string]string {
	bitmaps := map[string]string{}
	for volume, snapshot := range bases {
		bitmaps[boot.Serial(volume)] = m.Bases.Bitmap(volume, snapshot)
	}
	return bitmaps
}
