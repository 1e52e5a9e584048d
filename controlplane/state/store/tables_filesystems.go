package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of EFS.
var (
	FileSystems          = Define("file_systems", byQuota, func(r *model.FileSystem) string { return r.ID }).Since(18).Shown()
	FileSystemsByAccount = byAccount(FileSystems)
	FileSystemsByOwner   = byOwner(FileSystems)

	// MountTargets accept a file system's NFS connections. All of them run on its server's host.
	MountTargets             = Define("mount_targets", perResource, func(r *model.NetworkNode) string { return r.ID }).Since(18).Shown()
	MountTargetsByFileSystem = by(MountTargets, "file_system", func(r *model.NetworkNode) string { return r.FileSystem })
	MountTargetsByInterface  = by(MountTargets, "interface", func(r *model.NetworkNode) string { return r.Interface })
	MountTargetsByHost       = by(MountTargets, "host", func(r *model.NetworkNode) string { return r.Host })
)
