package lifecycle

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// FileSystemStep returns a function that applies the next pending change to a file system, such as a move or a
// failover, or nil if none is due. The function must run in the transaction that r reads from. fenced reports whether a
// host has certainly stopped serving.
func FileSystemStep(r store.Reader, id string, now time.Time, policy scheduler.Policy, fenced func(host string) bool) func(*store.Tx) error {
	f := store.FileSystems.Get(r, id)
	if f == nil {
		return nil
	}
	v := store.Volumes.Get(r, f.Volume)
	if v == nil && f.Deleting {
		return func(tx *store.Tx) error { return DeleteFileSystem(tx, f) }
	} else if v == nil || v.State != model.VolumeAvailable {
		return nil
	}

	switch h := store.Hosts.Get(r, v.Host); {
	case h == nil: // the volume is being restored, or its host was lost before formatting it
		if to, _ := chooseFileSystemHost(r, v, policy); to != nil && v.Restore == "" {
			return func(tx *store.Tx) error { return bringVolume(tx, v, to.ID) }
		}

	case h.Shutdown != "": // the host is expected back

	case v.From != "":
		if !h.Up { // the volume is being copied to h, which is down: abandon the copy, so that the source serves clients again
			back := *v
			back.Host, back.From, back.Fault, back.Leftovers = v.From, "", "", append(slices.Clone(v.Leftovers), v.Host)
			return func(tx *store.Tx) error { return store.Volumes.Put(tx, &back) }
		}

	case h.Storage != "" && fenced(h.ID):
		if to := fileDestination(r, v, func(to *model.Host) bool { return to.Storage == h.Storage && !fenced(to.ID) }); to != "" {
			return func(tx *store.Tx) error { return firstError(moveFileSystem(tx, f, ""), bringVolume(tx, v, to)) }
		}

	case !h.Up:
		if fenced(h.ID) && now.Sub(h.UpChanged) >= FailoverDelay && FileSystemRecovers(r, f) {
			return func(tx *store.Tx) error {
				_, err := restoreFileSystemFromCopy(tx, f, newestFileSystemCopy(tx, f))
				return err
			}
		}

	case ShouldServeFiles(f, v):
		if to := DrainDestination(r, v); to != "" {
			return func(tx *store.Tx) error { return moveFileSystem(tx, f, to) }
		}
	}
	return nil
}

// DrainDestination returns the host to which a file system's volume should move because its own host is being emptied
// (drained) or lacks the NFS server software. It returns "" if no move is needed, or if no other host can take the
// volume, which then stays where it is.
func DrainDestination(r store.Reader, v *model.Volume) string {
	h := store.Hosts.Get(r, v.Host)
	if h == nil || (!h.Draining && canServeFileSystem(h, v)) {
		return ""
	}
	return cmp.Or(fileDestination(r, v, func(to *model.Host) bool { return to.Storage == h.Storage }), fileDestination(r, v, nil))
}

// fileDestination returns another host that can take a file system's volume, or "". If suits is not nil, the host must
// also satisfy it.
func fileDestination(r store.Reader, v *model.Volume, suits func(*model.Host) bool) string {
	hosts, err := destinationsFor(r, []*model.Volume{v}, "", func(h *model.Host) bool { return h.ID != v.Host && (suits == nil || suits(h)) })
	if err != nil {
		return ""
	}
	return hosts[0]
}

// canHoldFileSystem reports whether a host can serve the file system in a volume, and has space for its files. It is
// true for a volume without a file system.
func canHoldFileSystem(r store.Reader, h *model.Host, v *model.Volume) bool {
	f := FileSystemOf(r, v)
	return f == nil || (canServeFileSystem(h, v) && (h.DiskMiB == 0 || CanReach(r, v, h.ID) || int64(poolFreeMiB(h, v))<<20 > f.Server.UsedBytes))
}

// moveFileSystem asks a file system's host to stop the NFS server, so that the volume can then move. to is the ID of
// the destination host. An empty to cancels the move.
func moveFileSystem(tx *store.Tx, f *model.FileSystem, to string) error {
	next := *f
	next.MoveTo = to
	// Each move gets a number, which the host repeats when it confirms that the server has stopped. The number is based
	// on the time, so that it is not reused after the cluster's database was restored from a backup.
	if f.MoveTo == "" {
		next.Move = max(f.Move+1, tx.Now().UnixMilli())
	}
	return store.FileSystems.Put(tx, &next)
}

// NeedsFileGuard reports whether a host's guardian, a watchdog process, must kill a file system's NFS server when the host
// loses contact with the cluster. Only then can another host safely take over.
func NeedsFileGuard(r store.Reader, f *model.FileSystem, h *model.Host) bool {
	if h.Shutdown != "" {
		return false
	}
	return h.Storage != "" || (h.Guardian && FileReplicaInterval(r, f) > 0 && ReplicationSettings(r).Automatic)
}
