package lifecycle

import (
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// retention returns for how many days the rules of an account keep something with some tags. Rules that
// name tags come before those of the whole region, and the longest time counts.
func retention(r store.Reader, of model.Owned, resourceType string, tags model.Tags) int {
	named, general := 0, 0
	for x := range store.RetentionRules.By(r, "owner", store.Key(of.Account, of.Region)) {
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

// bin returns what a thing's Bin becomes when it is deleted.
func bin(tx *store.Tx, of model.Owned, resourceType string, tags model.Tags) model.Bin {
	if days := retention(tx, of, resourceType, tags); days > 0 {
		return model.Bin{Entered: tx.Now(), Leaves: tx.Now().AddDate(0, 0, days)}
	}
	return model.Bin{}
}

// DiscardSnapshot deletes a snapshot for its user: into the recycle bin where a rule says so.
func DiscardSnapshot(tx *store.Tx, s *model.Snapshot) error {
	next := *s
	if next.Bin = bin(tx, s.Owned, model.RetainSnapshots, s.Tags); s.State != model.SnapshotCompleted || !next.Bin.Holds() {
		return DeleteSnapshot(tx, s)
	}
	next.Users, next.Public, next.FastRestores = nil, false, nil
	return store.Snapshots.Put(tx, &next)
}

// discardVolume deletes a volume for its user, or with its instance: into the recycle bin where a rule says so.
func discardVolume(tx *store.Tx, v *model.Volume) error {
	kept := bin(tx, v.Owned, model.RetainVolumes, v.Tags)
	if !kept.Holds() || v.State != model.VolumeAvailable && v.State != model.VolumeInUse {
		return deleteVolume(tx, v)
	}
	next := *v
	if v.Instance != "" {
		next = *freeVolume(tx, v)
	}
	next.Bin = kept
	return store.Volumes.Put(tx, &next)
}

// DeregisterImage takes an image from its users. The row stays: instances name it, and it says that the image's file may
// still be some volume's base.
func DeregisterImage(tx *store.Tx, i *model.Image) error {
	next := *i
	next.State, next.Deregistered = ImageDeregistered, tx.Now()
	if i.State == ImageAvailable {
		next.Bin = bin(tx, i.Owned, model.RetainImages, i.Tags)
	}
	return errorsOf(store.Images.Put(tx, &next), endFastLaunches(tx, i))
}

// Binned yields the ids of what is in the recycle bin.
func Binned(r store.Reader) iter.Seq[string] {
	return func(yield func(string) bool) {
		for s := range store.Snapshots.By(r, "binned", store.InBin) {
			if !yield(s.ID) {
				return
			}
		}
		for v := range store.Volumes.By(r, "binned", store.InBin) {
			if !yield(v.ID) {
				return
			}
		}
		for i := range store.Images.By(r, "binned", store.InBin) {
			if !yield(i.ID) {
				return
			}
		}
	}
}

// LeavesBin returns when something has been in the recycle bin for long enough; zero: it is not there.
func LeavesBin(r store.Reader, id string) time.Time {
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

// EmptyBin deletes for good what has been in the recycle bin for long enough.
func EmptyBin(tx *store.Tx, id string, now time.Time) error {
	if leaves := LeavesBin(tx, id); leaves.IsZero() || now.Before(leaves) {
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
