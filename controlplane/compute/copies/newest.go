package copies

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Copy is the disks of an instance or a file system as they were at one moment.
type Copy struct {
	Points []Point
	// Later has the volumes that were attached after that moment, and that the copy therefore lacks.
	Later []*model.Volume
}

// Of returns the copy's snapshot of a volume, or nil.
func (c *Copy) Of(v *model.Volume) *model.Snapshot {
	for _, p := range c.Points {
		if p.Volume.ID == v.ID {
			return p.Snapshot
		}
	}
	return nil
}

// Newest returns the newest copy from which an instance or a file system can continue, or nil. It can be a replica, a snapshot
// or a backup. Unlike Choose, Newest never joins disks from different moments.
func Newest(r store.Reader, volumes []*model.Volume, usable func(*model.Snapshot) bool) *Copy {
	var newest *Copy
	for _, moment := range Moments(r, volumes, momentOf) {
		moment = slices.DeleteFunc(moment, func(p Point) bool { return !usable(p.Snapshot) || !hasPresentDisk(p) })
		c := wholeCopy(r, moment, volumes)
		if c == nil {
			continue
		}

		// Moments lists the backups that were not read back last, so they win only if nothing else exists.
		if newest == nil || (!isUnchecked(r, c.Points[0].Snapshot) && c.Points[0].At.After(newest.Points[0].At)) {
			newest = c
		}
	}
	return newest
}

// momentOf returns the name that all snapshots of one moment share.
func momentOf(s *model.Snapshot) string { return cmp.Or(s.Moment, s.ID) }

// isUnchecked reports whether a snapshot belongs to a running backup that has not read it back yet.
func isUnchecked(r store.Reader, s *model.Snapshot) bool {
	b := store.Backups.Get(r, s.Backup)
	return b != nil && b.Open() && s.Verified.IsZero()
}

// hasPresentDisk reports whether a point is from after the volume's last restore and attachment. An earlier point would undo
// that restore, or could have another instance's TPM.
func hasPresentDisk(p Point) bool {
	v := p.Volume
	if p.Snapshot.ID == v.SnapshotID && !v.Filled.IsZero() {
		return true
	}
	return !p.At.Before(v.Filled) && !p.At.Before(v.Attached)
}

// wholeCopy returns the points of one moment as a Copy, or nil if they lack a disk that was in use at that moment.
func wholeCopy(r store.Reader, moment []Point, volumes []*model.Volume) *Copy {
	if len(moment) == 0 {
		return nil
	}
	c := &Copy{Points: moment}
	for _, v := range volumes {
		if c.Of(v) == nil {
			c.Later = append(c.Later, v)
		}
	}
	if len(c.Later) == 0 {
		return c
	}

	// Only a replica is known to have all disks of its moment. If it has a disk that is no longer attached, then a later volume
	// may have replaced that disk, and the guest would have neither.
	first := moment[0].Snapshot
	disks := 0
	for s := range store.SnapshotsByReplica.All(r, first.Replica) {
		if s.Moment == first.Moment {
			disks++
		}
	}
	wasInUse := func(v *model.Volume) bool { return !v.Attached.After(first.Created) }
	if first.Replica == "" || disks != len(moment) || slices.ContainsFunc(c.Later, wasInUse) {
		return nil
	}
	return c
}
