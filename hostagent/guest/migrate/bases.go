package migrate

import (
	"errors"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// Bases describes the snapshots that both hosts of a migration know, so that only the changes since then are sent.
type Bases interface {
	// Base returns the snapshot that this host's file of an incoming volume overlays.
	Base(volume string) string
	// Bitmap returns the name of the dirty bitmap with a volume's changes since a snapshot, or "" if there is none.
	Bitmap(volume, snapshot string) string
}

// errNoChanges refuses a source that would send only its top files, although the files here overlay something else.
var errNoChanges = errors.New("the source host cannot send the changes since a replica")

// basesOf returns the snapshot for each volume of an expected guest that has one. The destination is the authority on them, because it
// has created the files.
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
