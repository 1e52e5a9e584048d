package lifecycle

import (
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// retentionDays returns the number of days for which a deleted resource with the given tags stays recoverable in its
// account's Recycle Bin. Rules that select resources by tag take precedence over rules for the whole region. Among the
// rules of one kind, the longest period applies.
func retentionDays(r store.Reader, of model.Owned, resourceType string, tags model.Tags) int {
	named, general := 0, 0
	for x := range store.RetentionRulesByOwner.All(r, store.Key(of.Account, of.Region)) {
		switch {
		case x.ResourceType != resourceType:
		case len(x.Of) == 0:
			general = max(general, x.Days)
		case slices.ContainsFunc(x.Of, func(p model.TagPair) bool { return p.In(tags) }):
			named = max(named, x.Days)
		}
	}
	if named > 0 {
		return named
	}
	return general
}

// newBinEntry returns the Recycle Bin retention period for a resource that is deleted now. It is zero if no retention
// rule applies.
func newBinEntry(tx *store.Tx, of model.Owned, resourceType string, tags model.Tags) model.Bin {
	if days := retentionDays(tx, of, resourceType, tags); days > 0 {
		return model.Bin{Entered: tx.Now(), Leaves: tx.Now().AddDate(0, 0, days)}
	}
	return model.Bin{}
}

// DiscardSnapshot deletes a snapshot at its user's request. The snapshot goes to the recycle bin if a retention rule
// applies.
func DiscardSnapshot(tx *store.Tx, s *model.Snapshot) error {
	next := *s
	if next.Bin = newBinEntry(tx, s.Owned, model.RetainSnapshots, s.Tags); s.State != model.SnapshotCompleted || !next.Bin.Holds() {
		return DeleteSnapshot(tx, s)
	}
	next.Users, next.Public, next.FastRestores = nil, false, nil
	return store.Snapshots.Put(tx, &next)
}

// discardVolume deletes a volume at its user's request, or together with its instance. The volume goes to the recycle
// bin if a retention rule applies.
func discardVolume(tx *store.Tx, v *model.Volume) error {
	kept := newBinEntry(tx, v.Owned, model.RetainVolumes, v.Tags)
	if !kept.Holds() || (v.State != model.VolumeAvailable && v.State != model.VolumeInUse) {
		return deleteVolume(tx, v)
	}
	next := *v
	if v.Instance != "" {
		next = *detachedCopy(tx, v)
	}
	next.Bin = kept
	return store.Volumes.Put(tx, &next)
}

// DeregisterImage makes an image unavailable to its users. The row is kept, because instances refer to it, and because
// volumes that were created from the image may still read their unchanged blocks from its file.
func DeregisterImage(tx *store.Tx, i *model.Image) error {
	next := *i
	next.State, next.Deregistered = ImageDeregistered, tx.Now()
	if i.State == ImageAvailable {
		next.Bin = newBinEntry(tx, i.Owned, model.RetainImages, i.Tags)
	}
	return firstError(store.Images.Put(tx, &next), endFastLaunches(tx, i))
}

// RecycleBinIDs yields the IDs of the snapshots, volumes and images in the recycle bin.
func RecycleBinIDs(r store.Reader) iter.Seq[string] {
	return func(yield func(string) bool) {
		for s := range store.SnapshotsByBinned.All(r, store.InBin) {
			if !yield(s.ID) {
				return
			}
		}
		for v := range store.VolumesByBinned.All(r, store.InBin) {
			if !yield(v.ID) {
				return
			}
		}
		for i := range store.ImagesByBinned.All(r, store.InBin) {
			if !yield(i.ID) {
				return
			}
		}
	}
}

// BinExpiry returns the time at which a resource's retention period ends, or zero if it is not in the recycle bin.
func BinExpiry(r store.Reader, id string) time.Time {
	if s := store.Snapshots.Get(r, id); s != nil {
		return s.Bin.Leaves
	}
	if i := store.Images.Get(r, id); i != nil {
		return i.Bin.Leaves
	}
	if v := store.Volumes.Get(r, id); v != nil {
		return v.Bin.Leaves
	}
	return time.Time{}
}

// DeleteExpiredFromBin permanently deletes a resource in the recycle bin if its retention period has ended.
func DeleteExpiredFromBin(tx *store.Tx, id string, now time.Time) error {
	if leaves := BinExpiry(tx, id); leaves.IsZero() || now.Before(leaves) {
		return nil
	}
	if s := store.Snapshots.Get(tx, id); s != nil {
		return DeleteSnapshot(tx, s)
	}
	if v := store.Volumes.Get(tx, id); v != nil {
		return deleteVolume(tx, v)
	}
	next := *store.Images.Get(tx, id)
	next.Bin = model.Bin{}
	return store.Images.Put(tx, &next)
}
