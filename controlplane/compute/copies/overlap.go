package copies

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// An Overlap says what a user's copy of a snapshot or an image has in common with its original. It is a sentence for that user.
// It is empty for a copy that is stored apart from its original, and for anything that is not a copy.
//
// An Overlap is computed for each request, because snapshots move: into the backup location, away from a retired host, or to
// their peer copy.
type Overlap string

// The kinds of overlap.
const (
	SharedBlocks     Overlap = "This copy shares its blocks with the original, so it adds no protection against the loss of their storage."
	SharedRepository Overlap = "This copy is in the same repository as the original, so it adds no protection against the loss of their storage."
	SharedRegion     Overlap = "This copy is in a repository of the original's region, so it adds no protection against the loss of that storage."
	SharedFile       Overlap = "This copy uses the same file as the original, so it adds no protection against the loss of their storage."
)

// SnapshotOverlap compares the places of a snapshot and of its original.
func SnapshotOverlap(r store.Reader, s *model.Snapshot) Overlap {
	id := s.Original()
	if id == "" || s.State == model.SnapshotError {
		return ""
	}

	original := store.Snapshots.Get(r, id)
	if original == nil || original.State == model.SnapshotDeleted {
		return regionOverlap(r, s)
	}

	// Peer copies can put the original into the repository of its copy. The copy then adds a place only with its own peer copy.
	addsPeer := s.PeerCopy != "" && !original.IsIn(s.PeerCopy)
	switch {
	case s.Line == original.Line && s.Repository == original.Repository:
		return SharedBlocks
	case s.Repository == original.Repository, original.IsIn(s.Repository) && !addsPeer:
		return SharedRepository
	}
	return ""
}

// regionOverlap judges a copy that has outlived its original. Its owner still expects it to survive the original's region.
func regionOverlap(r store.Reader, s *model.Snapshot) Overlap {
	if s.OfRegion == "" || s.OfRegion == s.Region {
		return ""
	}

	for h := range store.HostsByZone.Prefix(r, store.Key(s.OfRegion, "")) {
		if repositoryOf(h) == s.Repository {
			return SharedRegion
		}
	}
	return ""
}

// SnapshotsOverlap returns the first overlap of some snapshots. An instance cannot be restored without all of its disks.
func SnapshotsOverlap(r store.Reader, ids []string) Overlap {
	for _, id := range ids {
		s := store.Snapshots.Get(r, id)
		if s == nil {
			continue
		}
		if overlap := SnapshotOverlap(r, s); overlap != "" {
			return overlap
		}
	}
	return ""
}

// ImageOverlap compares the places of an image and of its original.
func ImageOverlap(r store.Reader, i *model.Image) Overlap {
	if i.OfImage == "" {
		return ""
	}

	original := store.Images.Get(r, i.OfImage)
	if i.Digest != "" && original != nil && original.Deregistered.IsZero() {
		return SharedFile
	}
	return SnapshotsOverlap(r, i.Snapshots())
}
