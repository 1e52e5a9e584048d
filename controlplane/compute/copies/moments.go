package copies

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Point is a snapshot that a volume can return to.
type Point struct {
	Volume   *model.Volume
	Snapshot *model.Snapshot
	// At is the last time at which the disk is known to have had this content. After a rollback, it is later than the snapshot.
	At time.Time
}

// Ancestors returns the volumes that held a disk before v did, and that may still have snapshots.
func Ancestors(r store.Reader, v *model.Volume) []string {
	origin := legacyOrigin(v)
	if origin == "" {
		return v.Ancestors
	}

	// A backup's snapshot has the tags of its volume.
	var all []string
	for s := range store.SnapshotsByAccount.All(r, v.Account) {
		if s.Tags[model.TagOrigin] == origin && s.Volume != v.ID && s.Volume != origin && !slices.Contains(all, s.Volume) {
			all = append(all, s.Volume)
		}
	}
	return append(all, origin) // the oldest comes last
}

// legacyOrigin returns the tag of a volume that a rollback created before schema 13, which recorded nothing else.
func legacyOrigin(v *model.Volume) string {
	if !v.Filled.IsZero() || v.FileSystem != "" {
		return ""
	}
	return v.Tags[model.TagOrigin]
}

// Points returns the completed snapshots of a disk, whichever volume held the disk at the time.
func Points(r store.Reader, v *model.Volume) (points []Point) {
	filled := v.Filled
	if legacyOrigin(v) != "" {
		filled = v.Created
	}
	add := func(s *model.Snapshot, at time.Time) {
		// A tag is the user's text, and must not lead to another account's snapshots. Nor must it lead a file system, which a
		// host mounts, to blocks that a guest has written.
		if s != nil && (s.FileSystem == "") == (v.FileSystem == "") && s.State == model.SnapshotCompleted && (s.Volume == v.ID || s.ID == v.SnapshotID || s.Account == v.Account) {
			points = append(points, Point{v, s, at})
		}
	}
	if !filled.IsZero() {
		add(store.Snapshots.Get(r, v.SnapshotID), filled)
	}

	// One backup can contain several of the volumes: an old one that the owner has kept, or a new one that is not attached yet.
	// The latest that was in use is the disk. An unused one lacks the TPM, and is the last resort.
	ancestors := Ancestors(r, v)
	var unused []*model.Snapshot
	waited, taken := map[string]bool{}, map[string]bool{} // by backup
	for _, id := range append([]string{v.ID}, ancestors...) {
		for s := range store.SnapshotsByVolume.All(r, id) {
			inBackup := s.Backup != ""
			switch {
			case id != v.ID && (taken[s.Backup] || (!s.Created.Before(v.Created) && !waited[s.Backup])):
			case s.Unused && len(ancestors) > 0:
				unused, waited[s.Backup] = append(unused, s), inBackup
			default:
				taken[s.Backup] = inBackup
				if s.ID != v.SnapshotID || filled.IsZero() {
					add(s, s.Created)
				}
			}
		}
	}
	if len(points) == 0 {
		for _, s := range unused {
			add(s, s.Created)
		}
	}
	return points
}

// heldPoints returns the disks that a volume has left on other hosts, and that are not snapshots yet.
func heldPoints(r store.Reader, v *model.Volume) (points []Point) {
	for s := range store.SnapshotsByVolume.All(r, v.ID) {
		if s.IsHeld() {
			points = append(points, Point{v, s, s.Created})
		}
	}
	return points
}

// Moments groups the points and the held disks of some volumes by a name of their snapshots. Groups that cover more volumes
// come first, and then newer ones. A backup that has not been read back yet is the last choice.
func Moments(r store.Reader, volumes []*model.Volume, name func(*model.Snapshot) string) [][]Point {
	groups := map[string][]Point{}
	for _, v := range volumes {
		for _, p := range append(Points(r, v), heldPoints(r, v)...) {
			key := name(p.Snapshot)
			if slices.ContainsFunc(groups[key], func(other Point) bool { return other.Volume.ID == v.ID }) {
				key = p.Snapshot.ID
			}
			groups[key] = append(groups[key], p)
		}
	}

	finished := func(group []Point) int {
		if isUnchecked(r, group[0].Snapshot) {
			return 0
		}
		return 1
	}
	return slices.SortedFunc(maps.Values(groups), func(a, b []Point) int {
		return cmp.Or(
			cmp.Compare(finished(b), finished(a)),
			cmp.Compare(len(b), len(a)),
			b[0].At.Compare(a[0].At),
			b[0].Snapshot.Created.Compare(a[0].Snapshot.Created), // a replica from the instant of a restore shows the later time
			cmp.Compare(a[0].Snapshot.ID, b[0].Snapshot.ID),
		)
	})
}

// Choose returns a usable snapshot for each volume that has one. As many volumes as possible come from one moment.
func Choose(r store.Reader, volumes []*model.Volume, usable func(*model.Snapshot) bool) map[string]*model.Snapshot {
	chosen := map[string]*model.Snapshot{}
	rest := slices.Clone(volumes)
	for _, whole := range []bool{true, false} { // a moment with an unusable snapshot is better than nothing
		for found := true; found; {
			found = false
			for _, moment := range Moments(r, rest, momentOf) {
				good := slices.DeleteFunc(slices.Clone(moment), func(p Point) bool { return !usable(p.Snapshot) })
				if found = len(good) == len(moment) || (!whole && len(good) > 0); !found {
					continue
				}
				for _, p := range good {
					chosen[p.Volume.ID] = p.Snapshot
				}
				break
			}
			rest = slices.DeleteFunc(rest, func(v *model.Volume) bool { return chosen[v.ID] != nil })
		}
	}
	return chosen
}
