package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of images, volumes, snapshots and buckets.
var (
	Images          = Define("images", byQuota, func(r *model.Image) string { return r.ID }).Shown()
	ImagesByAccount = byAccount(Images)
	ImagesByName    = by(Images, "name", func(r *model.Image) string { return Key(r.Account, r.Region, r.Name) })
	ImagesByDigest  = by(Images, "digest", func(r *model.Image) string { return r.Digest })
	ImagesByBinned  = by(Images, "binned", func(r *model.Image) string { return binned(r.Bin) })

	// ImageAliases are the publishers' names that the operator has given to images.
	ImageAliases = Define("image_aliases", byOperator, func(r *model.ImageAlias) string { return r.ID }).Since(9)

	// ImageTasksBySnapshot has the snapshots that active tasks import. ImageTasksByBusy has the hosts that export.
	ImageTasks           = Define("image_tasks", byQuota, func(r *model.ImageTask) string { return r.ID }).Since(3)
	ImageTasksByAccount  = byAccount(ImageTasks)
	ImageTasksBySnapshot = byEach(ImageTasks, "snapshot", func(r *model.ImageTask) (out []string) {
		for _, d := range r.Disks {
			if r.State == model.TaskActive {
				out = append(out, d.Snapshot)
			}
		}
		return out
	})
	ImageTasksByBusy = by(ImageTasks, "busy", func(r *model.ImageTask) string {
		if !r.Exports() {
			return ""
		}
		return r.Host
	})

	FastLaunches          = Define("fast_launches", byQuota, func(r *model.FastLaunch) string { return r.ID }).Since(4)
	FastLaunchesByAccount = byAccount(FastLaunches)
	FastLaunchesByRegion  = by(FastLaunches, "region", func(r *model.FastLaunch) string { return r.Region })
	FastLaunchesByImage   = by(FastLaunches, "image",
		func(r *model.FastLaunch) string { return Key(r.Account, r.Image) })

	// VolumesByHost has all hosts with files of a volume, and VolumesByLoading the snapshots that volumes still
	// need. See VolumeGiB for VolumesByGiB.
	Volumes          = Define("volumes", byQuota, func(r *model.Volume) string { return r.ID }).Shown()
	VolumesByAccount = by(Volumes, "account", func(r *model.Volume) string {
		if r.FileSystem != "" { // the account has only the file system
			return ""
		}
		return r.Account
	})
	VolumesByInstance = by(Volumes, "instance", func(r *model.Volume) string { return r.Instance })
	VolumesByHost     = byEach(Volumes, "host", (*model.Volume).Hosts)
	VolumesByLoading  = by(Volumes, "loading", func(r *model.Volume) string {
		if !r.Loading {
			return ""
		}
		return r.Source()
	})
	VolumesByBinned  = by(Volumes, "binned", func(r *model.Volume) string { return binned(r.Bin) })
	VolumesByRestore = by(Volumes, "restore", func(r *model.Volume) string { return string(r.Restore) })
	VolumesByGiB     = byEach(Volumes, "gib", volumeSizes)

	// RootTasksByBusy has the instances that are waiting for their new root volumes.
	RootTasks           = Define("root_tasks", byQuota, func(r *model.RootTask) string { return r.ID }).Since(3)
	RootTasksByAccount  = byAccount(RootTasks)
	RootTasksByInstance = by(RootTasks, "instance", func(r *model.RootTask) string { return r.Instance })
	RootTasksByBusy     = by(RootTasks, "busy", func(r *model.RootTask) string {
		if !r.Busy() {
			return ""
		}
		return r.Instance
	})

	// SnapshotsByBusy has the hosts that create or remove snapshots, and SnapshotsByShared the other accounts that
	// may use them.
	Snapshots          = Define("snapshots", byQuota, func(r *model.Snapshot) string { return r.ID }).Since(2).Shown()
	SnapshotsByAccount = byAccount(Snapshots)
	SnapshotsByVolume  = by(Snapshots, "volume", func(r *model.Snapshot) string { return r.Volume })
	SnapshotsByLine    = by(Snapshots, "line", func(r *model.Snapshot) string { return r.Line })
	SnapshotsByBackup  = by(Snapshots, "backup", func(r *model.Snapshot) string { return r.Backup })
	SnapshotsBySource  = by(Snapshots, "source", func(r *model.Snapshot) string { return r.Source })
	SnapshotsByOwner   = byOwner(Snapshots)
	SnapshotsByBinned  = by(Snapshots, "binned", func(r *model.Snapshot) string { return binned(r.Bin) })
	SnapshotsByShared  = byEach(Snapshots, "shared", (*model.Snapshot).SharedWith)
	SnapshotsByGiB     = byEach(Snapshots, "gib", snapshotSizes)
	SnapshotsByOpen    = by(Snapshots, "open", func(r *model.Snapshot) string {
		if !r.Open() {
			return ""
		}
		return "open"
	})
	SnapshotsByBusy    = byEach(Snapshots, "busy", (*model.Snapshot).BusyHosts)
	SnapshotsBySite    = by(Snapshots, "site", func(r *model.Snapshot) string { return r.AtSite.Site })
	SnapshotsByReplica = by(Snapshots, "replica", func(r *model.Snapshot) string {
		if r.State == model.SnapshotDeleted {
			return ""
		}
		return r.Replica
	})
	// InstancesByReplicated has the instances that package replication must check even if the cluster has no default
	// interval.
	InstancesByReplicated = by(Instances, "replicated", func(r *model.Instance) string {
		if _, tagged := r.Tags[model.TagReplicate]; !tagged && !r.ReplicaLate {
			return ""
		}
		return "replicated"
	})

	RetentionRules = Define("retention_rules", byQuota,
		func(r *model.RetentionRule) string { return r.ID }).Since(2)
	RetentionRulesByOwner = byOwner(RetentionRules)

	LifecyclePolicies = Define("lifecycle_policies", byQuota,
		func(r *model.LifecyclePolicy) string { return r.ID }).Since(2)
	LifecyclePoliciesByOwner = byOwner(LifecyclePolicies)

	Buckets           = Define("buckets", byQuota, func(r *model.Bucket) string { return r.Name }).Since(11).Shown()
	BucketsByStableID = by(Buckets, "stable_id", (*model.Bucket).StableID)
	BucketsByAccount  = byAccount(Buckets)

	BucketJobs = Define("bucket_jobs", byOperator, func(r *model.BucketJob) string { return r.Name }).Since(16)

	KeptBuckets           = Define("kept_buckets", byOperator, func(r *model.KeptBucket) string { return r.ID }).Since(23)
	KeptBucketsByStableID = by(KeptBuckets, "stable_id", func(r *model.KeptBucket) string { return r.Bucket })

	PendingReplicas          = Define("pending_replicas", newestDropped, func(r *model.PendingReplica) string { return r.ID }).Since(16)
	PendingReplicasByAccount = byAccount(PendingReplicas)
	PendingReplicasByDue     = by(PendingReplicas, "due", func(r *model.PendingReplica) string { return Key(r.Account, Due(r.Next)) })
)

// InBin is the one key of the indexes "binned", which have the resources in the Recycle Bin.
const InBin = "bin"

func binned(b model.Bin) string {
	if b.Holds() {
		return InBin
	}
	return ""
}

func init() {
	removeWithAccount(Automation, inIndex(LifecyclePoliciesByOwner).listedAs("Snapshot lifecycle policies"))
	removeWithAccount(Automation, inIndex(RetentionRulesByOwner).listedAs("Recycle Bin rules"))
}
