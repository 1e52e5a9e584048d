package lifecycle

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// SnapshotQuota returns how many snapshots an account may have in a region, and their total size.
type SnapshotQuota func(store.Reader, model.Owned) (count, gib int)

// CheckImportQuota fails the task that imports a disk image if the disk size or the number of disks in a host's report
// would exceed the account's snapshot quotas. An OVA, which is an archive of a whole virtual machine, can contain
// several disks. Call CheckImportQuota before ReportSnapshot in the same transaction, because ReportSnapshot may create
// a snapshot for each of those disks.
func CheckImportQuota(tx *store.Tx, host string, r SnapshotReport, quota SnapshotQuota) error {
	s := store.Snapshots.Get(tx, r.ID)
	if s == nil || s.Host != host || s.State != model.SnapshotPending || !s.Import.Is() {
		return nil
	}

	count, gib := quota(tx, s.Owned)
	disks := min(max(s.Import.Appliance.Disks, r.Appliance.Disks), maxOVADisks)
	var why string
	switch {
	case s.Import.OVA.All && disks > 1 && store.SnapshotsByOwner.Count(tx, store.Key(s.Account, s.Region))+disks-1 > count:
		why = fmt.Sprintf("the OVA's %d disks would exceed the account's quota of %d snapshots", disks, count)
	case r.SizeGiB > s.SizeGiB && store.SnapshotGiB(tx, s.Account, s.Region)+r.SizeGiB-s.SizeGiB > gib:
		why = fmt.Sprintf("the disk's %d GiB would exceed the account's quota of %d GiB of snapshots", r.SizeGiB, gib)
	default:
		return nil
	}

	message := "ClientError: SnapshotLimitExceeded: " + why + ". Delete snapshots or request a higher quota, and import it again."
	for _, t := range slices.Collect(store.ImageTasksBySnapshot.All(tx, s.ID)) {
		next := *t
		if err := endTask(tx, &next, model.TaskFailed, message); err != nil {
			return err
		}
		if err := deleteImportedSnapshots(tx, &next); err != nil {
			return err
		}
	}
	return nil
}
