package lifecycle

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// putAsFileSystem stores a volume as the data of a new file system with the given ID. Clients cannot mount that file
// system until the user connects it to a subnet.
func putAsFileSystem(tx *store.Tx, v *model.Volume, id string, tags model.Tags) error {
	tags = tags.Clone()
	tags[model.TagSize] = fmt.Sprint(v.SizeGiB, "GiB")
	next := *v
	next.FileSystem, next.Tags = id, tags
	f := &model.FileSystem{ID: id, Owned: v.Owned, Volume: v.ID, Token: id, Created: tx.Now(), Tags: tags}
	return firstError(store.Volumes.Put(tx, &next), store.FileSystems.Put(tx, f))
}

// keptFileSystemTags returns the tags for a new file system that preserves another one's data from before a restore or
// a failover. original is the other file system's ID. The new name is that ID followed by when, such as "before the
// restore".
func keptFileSystemTags(original, when string) model.Tags {
	return model.Tags{"Name": original + " " + when, model.TagKeptFrom: original, model.TagReplicate: "off"}
}

// adoptFileSystem creates or updates the file system row for a volume that a host has reported. The cluster's database
// may lack that row after it was restored from a backup.
func adoptFileSystem(tx *store.Tx, v *model.Volume) error {
	if v.FileSystem == "" || FileSystemOf(tx, v) != nil {
		return nil
	}
	f := store.FileSystems.Get(tx, v.FileSystem)
	if f == nil {
		return putAsFileSystem(tx, v, v.FileSystem, v.Tags)
	}

	// The file system's row names a different volume than v. That happens when the file system was reverted to a
	// snapshot, which gives it a new volume. It keeps the newer of the two, and the older becomes a separate file
	// system.
	earlier, next := store.Volumes.Get(tx, f.Volume), *f
	if earlier != nil && earlier.Created.After(v.Created) {
		earlier = v
	} else {
		next.Volume, next.MoveTo = v.ID, ""
	}
	if err := store.FileSystems.Put(tx, &next); err != nil || earlier == nil {
		return err
	}
	return putAsFileSystem(tx, earlier, ids.New(ids.FileSystem), keptFileSystemTags(f.ID, "before the restore"))
}

// newRestoredFileVolume returns the row of a new volume, which a host in the zone will fill from a file system's
// snapshot.
func newRestoredFileVolume(tx *store.Tx, s *model.Snapshot, zone string) (*model.Volume, error) {
	v := &model.Volume{
		ID: ids.New(ids.Volume), FileSystem: s.FileSystem, Owned: s.Owned, Zone: zone, Type: model.VolumeTypeEFS, SizeGiB: s.SizeGiB,
		State: model.VolumeAvailable, SnapshotID: s.ID, Loading: true, Restore: model.RestoreLoading, Created: tx.Now(), Filled: tx.Now(),
	}
	if s.KMSKey != "" {
		v.KMSKey, v.DataKey = s.KMSKey, s.Key
	}
	if len(RestoreHosts(tx, v)) == 0 {
		return nil, apierr.New("IncorrectState", "No host in the zone %q has NFS-Ganesha and can access the backups.", zone)
	}
	return v, nil
}

// RestoreFileSystem creates a new file system from a file system's snapshot, and returns its ID.
func RestoreFileSystem(tx *store.Tx, s *model.Snapshot, zone string, tags model.Tags) (string, error) {
	v, err := newRestoredFileVolume(tx, s, zone)
	if err != nil {
		return "", err
	}
	id := ids.New(ids.FileSystem)
	return id, putAsFileSystem(tx, v, id, tags)
}

// RevertFileSystem replaces a file system's content with one of its snapshots. Unless discard is set, the replaced
// content becomes a new file system, whose ID is returned as kept.
func RevertFileSystem(tx *store.Tx, s *model.Snapshot, discard bool) (kept string, err error) {
	f := store.FileSystems.Get(tx, s.FileSystem)
	if f == nil || f.Deleting || store.Volumes.Get(tx, f.Volume) == nil {
		return "", apierr.New("IncorrectState", "The file system %s was deleted. Restore a copy instead, without --in-place.", s.FileSystem)
	}
	old := store.Volumes.Get(tx, f.Volume)
	if h := store.Hosts.Get(tx, old.Holder()); h != nil && !h.Up { // the host may still serve the old content to its own guests
		return "", apierr.New("IncorrectState", "The file system %s is on host %s, which is down. Restore a copy, or remove the host with --lost.",
			f.ID, h.Name)
	}

	v, err := newRestoredFileVolume(tx, s, old.Zone)
	if err != nil {
		return "", err
	}
	v.SizeGiB, v.Tags, v.Pool = max(v.SizeGiB, old.SizeGiB), f.Tags, old.Pool
	InheritLineage(tx, v, old)

	if discard || !old.Made {
		err = deleteVolume(tx, old)
	} else {
		kept = ids.New(ids.FileSystem)
		err = putAsFileSystem(tx, old, kept, keptFileSystemTags(f.ID, "before the restore"))
	}

	next := *f
	next.Volume, next.MoveTo, next.Server = v.ID, "", model.FileServer{}
	return kept, firstError(err, cancelReplica(tx, f.ID), store.Volumes.Put(tx, v), store.FileSystems.Put(tx, &next))
}
