package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// FileSystemRecovers reports whether another host would automatically take over a file system if its host failed now.
func FileSystemRecovers(r store.Reader, f *model.FileSystem) bool {
	x := ReplicatedOf(r, f.ID)
	switch {
	case x.Home == nil || !NeedsFileGuard(r, f, x.Home):
		return false
	case x.Home.Storage != "":
		return fileDestination(r, x.Volumes[0], func(h *model.Host) bool { return h.Storage == x.Home.Storage }) != ""
	}
	return f.Server.Host == x.Home.ID && f.Server.Guarded && isFreshEnough(r, f.ID, newestFileSystemCopy(r, f))
}

// newestFileSystemCopy returns the newest snapshot of a file system that another host could restore and serve now, or
// nil.
func newestFileSystemCopy(r store.Reader, f *model.FileSystem) *copies.Copy {
	v := store.Volumes.Get(r, f.Volume)
	if v.From != "" || whyCannotKeepDisk(r, v) != "" {
		return nil
	}

	survives := survivesHost(r, v.Host)
	return copies.Newest(r, []*model.Volume{v}, func(s *model.Snapshot) bool {
		restored := *v
		restored.SnapshotID = s.ID
		takesIt := func(h *model.Host) bool { return h.ID != v.Host && !h.Cordoned }
		return survives(s) && slices.ContainsFunc(RestoreHosts(r, &restored), takesIt)
	})
}

// failOverFileSystem fails a file system over, or records why the file system stays on the host.
func (o *failover) failOverFileSystem(f *model.FileSystem) error {
	item := copies.ItemOf(store.Volumes.Get(o.tx, f.Volume))
	c := newestFileSystemCopy(o.tx, f)
	switch {
	case c == nil:
		o.leaveOnHost(item, nil, "it has no copy that another host can serve now")
		return nil
	case !o.explicitlyRequested(item.ID) && FileReplicaInterval(o.tx, f) == 0:
		o.leaveOnHost(item, c, reasonNotReplicated)
		return nil
	case !o.HasStopped(f.Server.Host == o.host.ID && f.Server.Guarded):
		return apierr.New("IncorrectState", "%s may still serve the file system %s; "+
			"turn that machine off, and repeat the command with --host-is-off", o.host.Name, f.ID)
	}

	item, err := restoreFileSystemFromCopy(o.tx, f, c)
	o.FailedOver = append(o.FailedOver, item)
	return err
}

// restoreFileSystemFromCopy restores a file system from a copy. The disk on the failed host has newer writes, so it is kept as a
// separate file system.
func restoreFileSystemFromCopy(tx *store.Tx, f *model.FileSystem, c *copies.Copy) (copies.Item, error) {
	v := store.Volumes.Get(tx, f.Volume)
	s := c.Of(v)
	item := copies.ItemOf(v)
	item.Saved, item.Snapshot = s.Created, s.ID

	if err := cancelReplica(tx, f.ID); err != nil {
		return item, err
	}
	if _, err := failPendingSnapshots(tx, v); err != nil {
		return item, err
	}
	if err := moveFileSystem(tx, f, ""); err != nil {
		return item, err
	}

	tags := keptFileSystemTags(f.ID, "before the failover")
	if err := putAsFileSystem(tx, keptDisk(tx, v), ids.New(ids.FileSystem), tags); err != nil {
		return item, err
	}
	return item, reviveVolume(tx, v, s, model.RestoreClearing, v.Leftovers)
}
