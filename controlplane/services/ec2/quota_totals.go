package ec2

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// These quotas limit totals over all instance types and volume types. EC2 lacks them, so they are unlimited by default.
var (
	quotaMemory = quota.Quota{
		Name: "memory-gib", Default: quota.Unlimited, Error: "InstanceLimitExceeded", Noun: "GiB of memory", AWS: "ec2",
		Title: "Memory of running instances, in GiB", Capacity: true,
	}
	quotaVolumeGiB = quota.Quota{
		Name: "volume-gib", Default: quota.Unlimited, Error: "VolumeLimitExceeded", Noun: "GiB of volumes", AWS: "ebs",
		Title: "Storage for volumes of all types, in GiB", Capacity: true,
	}
	quotaSnapshotGiB = quota.Quota{
		Name: "snapshot-gib", Default: quota.Unlimited, Error: "SnapshotLimitExceeded", Noun: "GiB of snapshots", AWS: "ebs",
		Title: "Volume size of all snapshots, in GiB", Capacity: true,
	}
)

// quotaStore limits the instance store of running instances, which takes room on the hosts' disks as volumes do.
var quotaStore = quota.Quota{
	Name: "instance-store-gb", Default: 4000, Error: "InstanceLimitExceeded", Noun: "GB of instance store", AWS: "ec2",
	Title: "Instance store of running instances, in GB", Capacity: true, Since: schema.AdoptedQuotas,
	Used: func(r store.Reader, account, region string) (int, bool) { return storeGB(r, account, region), true },
}

// storeGB returns the instance store of an account's running instances in a region.
func storeGB(r store.Reader, account, region string) (gb int) {
	for i, n := range store.RunningTypes(r, account, region) {
		gb += n * i.Store.TotalGB()
	}
	return gb
}

// storeRoom returns how many more instances of a type the caller's quota of instance store allows.
func (a *API) storeRoom(c *action.Call, instanceType string) instanceRoom {
	t := a.deps.Types.Get(instanceType)
	if t == nil || t.Store.Disks == 0 {
		return unlimitedRoom
	}
	q := quotaStore
	limit, used := a.cloud.Limit(c, q), storeGB(c, c.Account, c.Region)
	if limit >= quota.Unlimited {
		return unlimitedRoom
	}
	return roomFor(t.Store.TotalGB(), limit-used, 0, apierr.New(q.Error,
		"The request exceeds your limit of %d %s in this region (quota %s), of which you use %d GB. "+
			"Choose an instance type without instance store, or request an increase through Service Quotas.", limit, q.Noun, q.Name, used))
}

// totalExceeded returns the error of one of these quotas. used is in GiB.
func totalExceeded(q quota.Quota, limit int, used float64) error {
	return apierr.New(q.Error, "The request exceeds your limit of %d %s in this region (quota %s), of which you use %.9g GiB. "+
		"Request an increase through Service Quotas, or ask the operator of this cloud.", limit, q.Noun, q.Name, used)
}

// memoryMiB returns the memory of an account's running instances in a region, and of its unused capacity reservations.
func (t *TypeTable) memoryMiB(r store.Reader, account, region string) (running, reserved int) {
	for i, n := range store.RunningTypes(r, account, region) {
		if instanceType := t.Get(i.Type); instanceType != nil {
			running += n * instanceType.MemoryMiB
		} else if b := lifecycle.Boot(r, i); b != nil { // the type is no longer offered
			running += n * b.MemoryMiB
		}
	}
	for cr := range store.CapacityReservationsByAccount.All(r, account) {
		if cr.Region == region && cr.State == model.ReservationActive {
			reserved += cr.Available() * cr.MemoryMiB
		}
	}
	return running, reserved
}

// memoryRoom returns how many more instances of a size the caller's memory quota allows.
func (a *API) memoryRoom(c *action.Call, mib int) instanceRoom {
	limit := a.cloud.Limit(c, quotaMemory)
	if limit >= quota.Unlimited {
		return unlimitedRoom
	}
	running, reserved := a.deps.Types.memoryMiB(c, c.Account, c.Region)
	return roomFor(mib, limit<<10-running, reserved, totalExceeded(quotaMemory, limit, float64(running+reserved)/1024))
}

// volumeGiB returns the size of an account's volumes of all types in a region, including those in the Recycle Bin and
// those of file systems.
func volumeGiB(r store.Reader, account, region string) (gib int) {
	for _, v := range volumeCodes {
		gib += store.VolumeGiB(r, account, region, v.kind)
	}
	return gib + store.VolumeGiB(r, account, region, model.VolumeTypeEFS)
}

// CheckVolumeTotal returns VolumeLimitExceeded unless the caller may add gib to its volumes. cloud is as in SnapshotQuota.
func CheckVolumeTotal(c *action.Call, cloud map[string]int, gib int) error {
	limits := quota.Limits{Cloud: cloud}
	if limit, used := limits.Of(c, c.Account, c.Region, &quotaVolumeGiB), volumeGiB(c, c.Account, c.Region); used+gib > limit {
		return totalExceeded(quotaVolumeGiB, limit, float64(used))
	}
	return nil
}

// withinVolumeTotal returns how many times, from least to most, the caller may add gib to its volumes.
func (a *API) withinVolumeTotal(c *action.Call, gib, least, most int) (int, error) {
	limit := a.cloud.Limit(c, quotaVolumeGiB)
	if limit >= quota.Unlimited || gib <= 0 {
		return most, nil
	}
	used := volumeGiB(c, c.Account, c.Region)
	if most = min(most, (limit-used)/gib); most < least {
		return 0, totalExceeded(quotaVolumeGiB, limit, float64(used))
	}
	return most, nil
}

// SnapshotQuota returns a function that looks up an account's snapshot quotas in a region. cloud has the limits that
// the operator set for all accounts.
func SnapshotQuota(cloud map[string]int) lifecycle.SnapshotQuota {
	limits := quota.Limits{Cloud: cloud}
	return func(r store.Reader, o model.Owned) (count, gib int) {
		return limits.Of(r, o.Account, o.Region, &quotaSnapshots), limits.Of(r, o.Account, o.Region, &quotaSnapshotGiB)
	}
}

// CheckSnapshotQuota returns SnapshotLimitExceeded unless the caller may create snapshots of the given sizes in GiB. cloud has
// the limits that the operator set for all accounts.
func CheckSnapshotQuota(c *action.Call, cloud map[string]int, sizes ...int) error {
	if len(sizes) == 0 {
		return nil
	}
	count, limit := SnapshotQuota(cloud)(c, c.Owner())
	if store.SnapshotsByOwner.Count(c, store.Key(c.Account, c.Region))+len(sizes) > count {
		return apierr.New(quotaSnapshots.Error, "The maximum number of snapshots has been reached.")
	}
	used, more := store.SnapshotGiB(c, c.Account, c.Region), 0
	for _, size := range sizes {
		more += size
	}
	if limit < quota.Unlimited && used+more > limit {
		return totalExceeded(quotaSnapshotGiB, limit, float64(used))
	}
	return nil
}

// leastImportGiB stands for the size of an imported disk until its host reports it. See lifecycle.CheckImportQuota.
const leastImportGiB = 1

// moreSnapshots refuses snapshots that the caller's quotas do not allow. Call it once, before the first snapshot is written.
func (a *API) moreSnapshots(c *action.Call, sizes ...int) error {
	return CheckSnapshotQuota(c, a.deps.Quotas, sizes...)
}

// snapshotSizes returns the sizes of an image's snapshots. The file of an image that the operator imported is not a snapshot.
func snapshotSizes(r store.Reader, image *model.Image) (sizes []int) {
	for _, id := range image.Snapshots() {
		if s := store.Snapshots.Get(r, id); s != nil {
			sizes = append(sizes, s.SizeGiB)
		}
	}
	return sizes
}
