package lifecycle

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// CreateFileSystem stores a new file system, which clients mount over NFS as in Amazon EFS, and the new volume v that
// holds its data. The caller must have set the volume's size, and may have set its encryption key and zone.
func CreateFileSystem(tx *store.Tx, f *model.FileSystem, v model.Volume, policy scheduler.Policy) error {
	f.ID, f.Volume, f.Created = ids.New(ids.FileSystem), ids.New(ids.Volume), tx.Now()
	v.ID, v.FileSystem, v.Owned, v.Tags, v.Type = f.Volume, f.ID, f.Owned, f.Tags, model.VolumeTypeEFS

	h, err := chooseFileSystemHost(tx, &v, policy)
	if err != nil {
		return err
	}
	v.Host, v.Zone = h.ID, h.Zone
	_, err = CreateVolume(tx, v)
	return firstError(err, store.FileSystems.Put(tx, f))
}

// canServeFileSystem reports whether a host has the NFS server that a file system's volume needs. It is true for all
// other volumes.
func canServeFileSystem(h *model.Host, v *model.Volume) bool {
	return v.FileSystem == "" || slices.Contains(h.Features, model.FeatureFileSystems)
}

// chooseFileSystemHost chooses the host for a new file system's empty volume: the suitable host with the most free
// space.
func chooseFileSystemHost(r store.Reader, v *model.Volume, policy scheduler.Policy) (best *model.Host, err error) {
	installed := false
	for h := range store.Hosts.List(r) {
		if h.Region != v.Region || (v.Zone != "" && h.Zone != v.Zone) || !canServeFileSystem(h, v) {
			continue
		}
		installed = true
		_, hasRoom := policy.ChoosePool(h.AllPools(), schedulerVolume(v))
		if hasRoom && h.Up && !h.Cordoned && h.Unready == "" && (best == nil || poolFreeMiB(h, v) > poolFreeMiB(best, v)) {
			best = h
		}
	}

	where := cmp.Or(v.Zone, v.Region)
	switch {
	case !installed:
		return nil, apierr.New("UnsupportedAvailabilityZone", "No host in %s can serve file systems. The operator must run "+
			"`apt install nfs-ganesha nfs-ganesha-vfs e2fsprogs` on a host, and restart Mica there.", where)
	case best == nil:
		return nil, apierr.New("InsufficientVolumeCapacity", "No available host in %s has room for a file system of %d GiB. "+
			"Choose a smaller size with the tag %s.", where, v.SizeGiB, model.TagSize)
	}
	return best, nil
}

// UpdateFileSystem stores a file system, copies its tags to its volume, and grows the volume to sizeGiB. The volume
// never shrinks.
func UpdateFileSystem(tx *store.Tx, f *model.FileSystem, sizeGiB int, policy scheduler.Policy) error {
	v := store.Volumes.Get(tx, f.Volume)
	if v == nil {
		return store.FileSystems.Put(tx, f)
	}

	next := *v
	next.Tags, next.SizeGiB = f.Tags, max(v.SizeGiB, sizeGiB)
	if h, more := store.Hosts.Get(tx, v.Host), next.SizeGiB-v.SizeGiB; h != nil && more > 0 {
		if _, hasRoom := policy.ChoosePool(h.AllPools(), scheduler.Volume{Pool: poolOf(v), MiB: more << 10}); !hasRoom {
			return apierr.New("InsufficientVolumeCapacity", "The host of %s has no room for another %d GiB.", f.ID, more)
		}
	}
	return firstError(putVolume(tx, v, &next), store.FileSystems.Put(tx, f))
}

// DeleteFileSystem tells the hosts to delete a file system's data. The row stays, marked as Deleting, until they have
// done so.
func DeleteFileSystem(tx *store.Tx, f *model.FileSystem) error {
	if v := store.Volumes.Get(tx, f.Volume); v != nil {
		if err := deleteVolume(tx, v); err != nil {
			return err
		}
	}
	if store.Volumes.Get(tx, f.Volume) == nil {
		return store.FileSystems.Delete(tx, f.ID)
	}

	next := *f
	next.Deleting = true
	return store.FileSystems.Put(tx, &next)
}

// FileSystemOf returns the file system whose data is stored in a volume, or nil.
func FileSystemOf(r store.Reader, v *model.Volume) *model.FileSystem {
	if v.FileSystem == "" {
		return nil
	}
	if f := store.FileSystems.Get(r, v.FileSystem); f != nil && f.Volume == v.ID {
		return f
	}
	return nil
}

// FileSystemState returns a file system's state as the EFS API shows it, such as "available", and the problem that
// keeps it from serving clients, if any. A temporary failure, such as a host that is down, is returned as a problem but
// does not change the state.
func FileSystemState(r store.Reader, f *model.FileSystem) (state, problem string) {
	v := store.Volumes.Get(r, f.Volume)
	switch {
	case f.Deleting:
		return "deleting", ""
	case v == nil:
		return "error", "its data was not restored"
	case v.State == model.VolumeError || v.Missing:
		return "error", v.Fault
	}

	switch h := store.Hosts.Get(r, v.Holder()); {
	case h == nil:
		problem = "it waits for a host in " + v.Zone + " that has NFS-Ganesha"
	case !h.Up:
		problem = "its host " + h.Name + " is down"
	case f.Server.Host == h.ID:
		problem = f.Server.Problem
	}

	problem = cmp.Or(problem, v.Fault)
	switch {
	case !ShouldServeFiles(f, v) || (f.Server.Host != v.Host && v.Made):
		return "updating", problem
	case !v.Made:
		return "creating", problem
	}
	return "available", problem
}

// ShouldServeFiles reports whether the host of a file system's volume should run the NFS server. The server is off while the
// volume is being moved, restored or renamed.
func ShouldServeFiles(f *model.FileSystem, v *model.Volume) bool {
	return v.State == model.VolumeAvailable && f.MoveTo == "" && v.From == "" && v.Restore == "" && v.Renames == "" && !v.PoolMove.Running
}

// ReportFileServer applies s, a host's report about the NFS server of a volume. Before a volume moves to another host,
// its server must stop. If the host has stopped it for that reason, stopped is the number that identifies the move, and
// the move then begins.
func ReportFileServer(tx *store.Tx, volume string, s model.FileServer, stopped int64) error {
	v := store.Volumes.Get(tx, volume)
	if v == nil || v.Host != s.Host || FileSystemOf(tx, v) == nil {
		return nil
	}

	f := FileSystemOf(tx, v)
	next := *f
	s.Problem, s.UsedBytes = clip(s.Problem), cmp.Or(s.UsedBytes, f.Server.UsedBytes)
	next.Server = s

	var err error
	switch {
	case f.MoveTo != "" && stopped == f.Move:
		next.MoveTo = ""
		if fileDestination(tx, v, func(h *model.Host) bool { return h.ID == f.MoveTo }) != "" {
			err = bringVolume(tx, v, f.MoveTo)
		}
	// Made records that the volume may now contain clients' data, so that it is never formatted again.
	case s.Serving && !v.Made && v.Restore == "":
		made := *v
		made.Made = true
		err = store.Volumes.Put(tx, &made)
	case s == f.Server:
		return nil
	}
	return firstError(err, store.FileSystems.Put(tx, &next))
}

// mountTargetHost returns the host for a mount target, the network interface through which a subnet's clients reach a
// file system. That is always the host with the file system's data, even if it is marked as down, because its NFS
// server may still be running.
func mountTargetHost(r store.Reader, n *model.NetworkNode) string {
	if f := store.FileSystems.Get(r, n.FileSystem); f != nil {
		if v := store.Volumes.Get(r, f.Volume); v != nil {
			return v.Holder()
		}
	}
	return ""
}
