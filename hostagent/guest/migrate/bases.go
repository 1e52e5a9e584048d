package migrate

import (
	"errors"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// Bases describes the snapshots that both hosts of a migration know, so that only the changes since then are sent.
type Bases interface {
	// Base returns the snapshot on which this host's file of an incoming volume is based. The file stores only the
	// differences from that snapshot.
	Base(volume string) string
	// Bitmap returns the name of the dirty bitmap in which QEMU tracks the blocks of a volume that changed since a
	// snapshot, or "" if there is none.
	Bitmap(volume, snapshot string) string
}

// errNoChanges refuses a source that does not support bases. It would send only its overlay files, which are based on
// different data than the files on this host.
var errNoChanges = errors.New("the source host cannot send the changes since a replica")

// basesOf returns the base snapshot of each volume of an incoming guest that has one. The destination determines the
// bases, because it created the files.
func (m *Mover) basesOf(spec hypervisor.Spec) map[string]string {
	bases := map[string]string{}
	for _, d := range spec.Disks {
		if m.Bases != nil && d.Backing != nil && d.Backing.Socket != "" {
			bases[d.Backing.Serial] = m.Bases.Base(d.Backing.Serial)
		}
	}
	return bases
}

// bitmapsFor converts the destination's bases into hypervisor.Answer.Bitmaps.
func (m *Mover) bitmapsFor(bases map[string]string) map[string]string {
	bitmaps := map[string]string{}
	for volume, snapshot := range bases {
		bitmaps[boot.Serial(volume)] = m.Bases.Bitmap(volume, snapshot)
	}
	return bitmaps
}
