package lifecycle

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// FileSystemStep returns the change that is due for a file system, or nil. It must be called in the transaction that applies it.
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
	case h == nil: // unless it is being restored, its host was lost before it was formatted
		if to, _ := firstFileHost(r, v, policy); to != nil && v.Restore == "" {
			return func(tx *store.Tx) error { return bringVolume(tx, v, to.ID) }
		}

	case v.From != "":
		if !h.Up { // clients wait during a copy, so the source serves them again
			back := *v
			back.Host, back.From, back.Fault, back.Leftovers = v.From, "", "", append(slices.Clone(v.Leftovers), v.Host)
			return func(tx *store.Tx) error { return store.Volumes.Put(tx, &back) }
		}

	case h.Storage != "" && fenced(h.ID):
		if to := fileDestination(r, v, func(to *model.Host) bool { return to.Storage == h.Storage && !fenced(to.ID) }); to != "" {
			return func(tx *store.Tx) error { return errorsOf(moveFileSystem(tx, f, ""), bringVolume(tx, v, to)) }
		}

	case !h.Up:
		if fenced(h.ID) && now.Sub(h.UpChanged) >= FailoverDelay && FileSystemRecovers(r, f) {
			return func(tx *store.Tx) error {
				_, err := failOverFiles(tx, f, filesCopy(tx, f))
				return err
			}
		}

	case ServesFiles(f, v):
		if to := DrainsTo(r, v); to != "" {
			return func(tx *store.Tx) error { return moveFileSystem(tx, f, to) }
		}
	}
	return nil
}

// DrainsTo returns the host to which a drain moves a file system's volume, or "". Without such a host, the server keeps running.
// A host that lacks NFS-Ganesha counts as draining.
func DrainsTo(r store.Reader, v *model.Volume) string {
	h := store.Hosts.Get(r, v.Host)
	if h == nil || (!h.Draining && canServe(h, v)) {
		return ""
	}
	return cmp.Or(fileDestination(r, v, func(to *model.Host) bool { return to.Storage == h.Storage }), fileDestination(r, v, nil))
}

// fileDestination returns another host that can take a file system's volume, or "". suits may be nil.
func fileDestination(r store.Reader, v *model.Volume, suits func(*model.Host) bool) string {
	hosts, err := destinationsFor(r, []*model.Volume{v}, "", func(h *model.Host) bool { return h.ID != v.Host && (suits == nil || suits(h)) })
	if err != nil {
		return ""
	}
	return hosts[0]
}

// canHold reports whether a host can serve a volume's file system, if it has one, and has room for the files.
func canHold(r store.Reader, h *model.Host, v *model.Volume) bool {
	f := FileSystemOf(r, v)
	return f == nil || (canServe(h, v) && (h.DiskMiB == 0 || CanReach(r, v, h.ID) || int64(freeFor(h, v))<<20 > f.Server.UsedBytes))
}

// moveFileSystem has the server stop, so that the volume can then go to a host. An empty host cancels the move.
func moveFileSystem(tx *store.Tx, f *model.FileSystem, to string) error {
	next := *f
	next.MoveTo = to
	if f.MoveTo == "" { // a restored state has forgotten later numbers
		next.Move = max(f.Move+1, tx.Now().UnixMilli())
	}
	return store.FileSystems.Put(tx, &next)
}

// GuardsFiles reports whether a host's guardian must fence a file system's server.
func GuardsFiles(r store.Reader, f *model.FileSystem, h *model.Host) bool {
	return h.Storage != "" || (h.Guardian && FileReplicaInterval(r, f) > 0 && ReplicationSettings(r).Automatic)
}
