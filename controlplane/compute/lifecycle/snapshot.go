package lifecycle

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// A host writes a snapshot's blocks into a repository, which is a folder or a bucket. Snapshots are incremental: a
// snapshot stores only the blocks that changed since its parent. A line is a series of snapshots that share blocks and
// the key that encrypts them. A replica is a snapshot that is sent to another host, so that the volume survives the
// loss of its own host.

// SnapshotReport is a host's report about a snapshot that it is creating or deleting.
type SnapshotReport struct {
	ID       string
	State    model.SnapshotState // deleted means that the host has removed its data
	Progress int                 // in percent
	Message  string              // why the snapshot failed or is delayed
	Stored   int64               // the bytes that the snapshot has added to the repository
	Begun    bool                // the snapshot's point in time is fixed: later writes to the volume are not included
	Written  time.Time           // when the last block was uploaded, if a user uploads the blocks
	UefiData []byte              // the firmware's boot settings, if the snapshot is for a new image that needs them

	// The following fields describe the transfer of a replica (a snapshot that is sent to another host).
	DataMiB     int  // how much data the volume has, before compression
	NoRoom      bool // the transfer failed because the receiving repository was too full
	Interrupted bool // the transfer failed although nothing is wrong with the volume or the receiver

	// The following fields describe a disk import or export.
	SizeGiB   int             // the size of the disk
	Bytes     int64           // the size of the disk's file
	Appliance model.Appliance // the virtual machine's description, if the file is an OVA archive
	Stage     string          // the current step of the task, as EC2 names it
	BootMode  string          // BIOS or UEFI, as detected on the disk
	ISO       bool            // the file is the image of a CD or DVD
	Checksum  string          // the checksum that the file was verified against
}

// ErrNoRepository means that no host has a snapshot repository that the operation can use.
var ErrNoRepository = errors.New("no snapshot repository is available")

// BeginSnapshot stores s as a pending snapshot of a volume, which the volume's host then creates. The caller must have
// filled in s with its account and region, and the details that the user supplied.
func BeginSnapshot(tx *store.Tx, v *model.Volume, s model.Snapshot) (*model.Snapshot, error) {
	return beginSnapshot(tx, v, s, false)
}

// BeginFullSnapshot is like BeginSnapshot, but the snapshot shares no blocks with earlier snapshots.
func BeginFullSnapshot(tx *store.Tx, v *model.Volume, s model.Snapshot) (*model.Snapshot, error) {
	return beginSnapshot(tx, v, s, true)
}

// beginSnapshot stores s as a pending snapshot of a volume. The snapshot is incremental unless full is set or it has no
// suitable parent.
func beginSnapshot(tx *store.Tx, v *model.Volume, s model.Snapshot, full bool) (*model.Snapshot, error) {
	if err := CheckVolumeUsable(v); err != nil {
		return nil, err
	}
	v, err := ensureVolumeHost(tx, v)
	if err == nil && s.Replica == "" { // a transfer to another host (a replica) would delay this snapshot, so cancel it
		err = cancelReplica(tx, cmp.Or(v.Instance, v.FileSystem))
	}
	if err != nil {
		return nil, err
	}

	h := store.Hosts.Get(tx, v.Host)
	if h == nil || cmp.Or(s.Repository, h.Repository) == "" {
		why := "the host runs an older release that does not support snapshots"
		if h == nil {
			why = "no host in the volume's zone has a repository"
		} else if h.RepositoryPlace != "" {
			why = h.RepositoryPlace
		}
		return nil, fmt.Errorf("%w: %s", ErrNoRepository, why)
	}

	s.ID, s.Volume, s.SizeGiB, s.Created = ids.New(ids.Snapshot), v.ID, v.SizeGiB, tx.Now()
	s.State, s.Host, s.Repository, s.KMSKey = model.SnapshotPending, v.Host, cmp.Or(s.Repository, h.Repository), v.KMSKey
	s.FileSystem = v.FileSystem
	s.Platform, s.Unused = platformOf(tx, v), v.Instance == "" && v.FileSystem == "" && v.Detached.IsZero() && v.Filled.IsZero()

	if p := parentOf(tx, v, &s); p != nil && !full {
		s.Parent, s.Line, s.Key = p.ID, p.Line, p.Key
		if s.Replica != "" {
			s.Verified = p.Verified
		}
	} else {
		s.Line = s.ID
		if v.KMSKey != "" {
			s.Key = v.DataKey
		} else {
			s.Key = make([]byte, 32)
			_, _ = rand.Read(s.Key)
		}
	}

	if s.Transfer.Resumable {
		reuseInterrupted(tx, v, &s)
	}
	return &s, store.Snapshots.Put(tx, &s)
}

// UnknownVolume is the volume ID that EC2 shows for snapshots that were not created from a volume.
const UnknownVolume = "vol-ffffffff"

// ensureVolumeHost returns the volume with a host, if one is available. A volume that no guest has used has neither a
// host nor a file yet. It is assigned to the host of its instance, or else to a host that can read its source snapshot,
// and that host creates the file.
func ensureVolumeHost(tx *store.Tx, v *model.Volume) (*model.Volume, error) {
	if v.Host != "" {
		return v, nil
	}

	next := *v
	if i := store.Instances.Get(tx, v.Instance); i != nil {
		if root := store.Volumes.Get(tx, i.RootVolume); root != nil {
			next.Host = root.Host
		}
	}

	from := store.Snapshots.Get(tx, v.SnapshotID)
	for _, cordoned := range []bool{false, true} {
		for h := range store.HostsByZone.All(tx, store.Key(v.Region, v.Zone)) {
			if next.Host == "" && h.Up && h.Repository != "" && h.Cordoned == cordoned && (from == nil || CanRead(tx, from, h)) {
				next.Host = h.ID
			}
		}
	}

	if next.Host == "" {
		return v, nil
	}
	return &next, store.Volumes.Put(tx, &next)
}

// parentOf returns the snapshot on which next, an incremental snapshot of v, can build: the volume's latest snapshot,
// or else the snapshot that the volume was created from. It returns nil if next's repository has neither, or if the
// parent may share blocks with a damaged snapshot.
func parentOf(r store.Reader, v *model.Volume, next *model.Snapshot) (last *model.Snapshot) {
	fits := func(s *model.Snapshot) bool {
		return s != nil && s.State == model.SnapshotCompleted && s.Repository == next.Repository && s.Replica == next.Replica && s.SizeGiB <= v.SizeGiB &&
			s.KMSKey == v.KMSKey && (v.KMSKey == "" || bytes.Equal(s.Key, v.DataKey))
	}
	for s := range store.SnapshotsByVolume.All(r, v.ID) {
		if fits(s) && (last == nil || s.Created.After(last.Created)) {
			last = s
		}
	}
	if s := store.Snapshots.Get(r, v.SnapshotID); last == nil && fits(s) {
		last = s
	}
	if last != nil && isDamagedLine(r, last.Line) {
		return nil
	}
	return last
}

// isDamagedLine reports whether any snapshot of a line (a series of snapshots that share blocks) is damaged. A new
// snapshot must not share those blocks.
func isDamagedLine(r store.Reader, line string) bool {
	for s := range store.SnapshotsByLine.All(r, line) {
		if s.Damage != "" {
			return true
		}
	}
	return false
}

// DeleteSnapshot marks a snapshot as deleted and removes it from its account. A host then deletes the blocks that no
// other snapshot refers to.
func DeleteSnapshot(tx *store.Tx, s *model.Snapshot) error {
	next := *s
	next.Owned, next.State, next.Tags, next.Host, next.Bin = model.Owned{}, model.SnapshotDeleted, nil, repositoryHostFor(tx, s), model.Bin{}
	next.Backup = ""
	if err := store.Snapshots.Put(tx, &next); err != nil || !s.Import.Is() {
		return err
	}
	return settleTasks(tx, &next)
}

// IsKeptByAccount reports whether an account has locked a snapshot or made an image of it. Mica must then not delete the
// snapshot, even if it has created it for its own purposes.
func IsKeptByAccount(tx *store.Tx, s *model.Snapshot) bool {
	for i := range store.Images.List(tx) {
		if (i.State != ImageDeregistered || i.Bin.Holds()) && slices.Contains(i.Snapshots(), s.ID) {
			return true
		}
	}
	return s.Locked(tx.Now())
}

// repositoryHostFor returns the ID of a host that can work on a snapshot's data. It prefers, in this order:
//
// 1. The snapshot's own host, if it is up and can access the snapshot's repository.
//
// 2. For a replica, the host that stores the repository, even if it is down.
//
// 3. Any host that is up and can access the repository.
//
// 4. The snapshot's own host.
func repositoryHostFor(r store.Reader, s *model.Snapshot) string {
	if h := store.Hosts.Get(r, s.Host); h != nil && h.Up && h.Mounts(s.Repository) {
		return h.ID
	}
	if keeper := HostWithRepository(r, s.Repository, ""); keeper != nil && s.Replica != "" { // the host that sent a replica cannot delete it
		return keeper.ID
	}
	return cmp.Or(hostMounting(r, s.Repository, s.Host), s.Host)
}

// ReportSnapshot applies a host's report about a snapshot. Repeating a report changes nothing.
func ReportSnapshot(tx *store.Tx, host string, r SnapshotReport) error {
	s := store.Snapshots.Get(tx, r.ID)
	if s == nil {
		return reportExport(tx, host, r)
	}
	if s.Host != host && s.Replica != "" { // this host was sending a replica, which has since been canceled
		return nil
	}
	if s.Host != host {
		return fmt.Errorf("snapshot %s: %w; it belongs to %s", r.ID, ErrWrongHost, s.Host)
	}

	next := *s
	switch {
	case s.State == model.SnapshotDeleted && r.State == model.SnapshotDeleted:
		return store.Snapshots.Delete(tx, s.ID)
	case s.State != model.SnapshotPending:
		return nil
	case s.Open():
		if r.Written.After(s.Upload.Written) {
			next.Upload.Written = tx.Now()
			return store.Snapshots.Put(tx, &next)
		}
		return nil
	case r.ISO && s.Import.Bootable && !tx.Knows(schema.Peripherals):
		next.State, next.Message = model.SnapshotError, "ClientError: an ISO cannot be imported until all servers of this cloud are upgraded"
	case r.State == model.SnapshotPending:
		next.Progress, next.Message, next.Begun = max(s.Progress, min(r.Progress, 99)), clip(r.Message), s.Begun || r.Begun
	case r.State == model.SnapshotCompleted:
		next.State, next.Progress, next.Message, next.Stored, next.Completed = r.State, 100, "", r.Stored, tx.Now()
		if err := storeUEFIVariables(tx, s, r.UefiData); err != nil {
			return err
		}
	case r.State == model.SnapshotError:
		next.State, next.Message = r.State, clip(r.Message)
	}

	if s.Import.Is() {
		next.SizeGiB, next.Import.Bytes = max(s.SizeGiB, r.SizeGiB), max(s.Import.Bytes, r.Bytes)
		next.Import.Stage, next.Import.BootMode = r.Stage, cmp.Or(r.BootMode, s.Import.BootMode)
		next.Import.Appliance = cmp.Or(s.Import.Appliance, r.Appliance)
		next.Import.ISO = s.Import.ISO || r.ISO
		if s.Import.ChecksumList != "" {
			next.Import.Checksum = cmp.Or(s.Import.Checksum, clip(r.Checksum))
		}
	}

	reportTransfer(tx, &next, r)
	sameTransfer := next.Stored == s.Stored && next.Transfer.DataMiB == s.Transfer.DataMiB
	if sameTransfer && next.State == s.State && next.Progress == s.Progress && next.Message == s.Message && next.Begun == s.Begun && next.Import.Stage == s.Import.Stage {
		return nil
	}
	return putSnapshot(tx, &next)
}

// putSnapshot stores a snapshot. If the snapshot is no longer pending, it also updates the images and import tasks that
// wait for it.
func putSnapshot(tx *store.Tx, s *model.Snapshot) error {
	if err := store.Snapshots.Put(tx, s); err != nil || s.State == model.SnapshotPending {
		return err
	}
	return errors.Join(settleImages(tx, s), settleTasks(tx, s))
}

// reassignPendingSnapshots hands a volume's pending snapshots over to host, to which the volume's guest has moved. It
// does so only if the old and the new host share their storage, so that the new host can read the same file.
func reassignPendingSnapshots(tx *store.Tx, v *model.Volume, host string) error {
	if v.Host == host || !sameStorage(tx, v.Host, host) {
		return nil
	}

	for _, s := range slices.Collect(store.SnapshotsByVolume.All(tx, v.ID)) {
		if s.State != model.SnapshotPending || s.Host != v.Host {
			continue
		}
		next := *s
		next.Host = host
		if store.Hosts.Get(tx, host).Repository != s.Repository {
			next.State, next.Message = model.SnapshotError, "the volume moved to a host with a different repository before the snapshot was complete"
		}
		if err := putSnapshot(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// abandonHostSnapshots handles the snapshot work of a lost or removed host. The snapshots that it was creating fail,
// unless another host can continue their upload or import. Another host takes over its deletions.
func abandonHostSnapshots(tx *store.Tx, host string) error {
	if err := reassignTransfers(tx, host); err != nil {
		return err
	}

	for _, s := range slices.Collect(store.SnapshotsByBusy.All(tx, host)) {
		next := *s
		var err error
		if other := hostMounting(tx, s.Repository, host); s.State == model.SnapshotPending && s.Upload.Patience > 0 && other != "" {
			next.Host = other
			err = store.Snapshots.Put(tx, &next)
		} else if s.State == model.SnapshotPending {
			next.State, next.Message = model.SnapshotError, "the host was lost before the snapshot was complete"
			err = putSnapshot(tx, &next)
		} else if next.Host = hostMounting(tx, s.Repository, host); next.Host == "" {
			err = store.Snapshots.Delete(tx, s.ID)
		} else {
			err = store.Snapshots.Put(tx, &next)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// hostMounting returns the ID of a host that is up and can access the given repository, or "". It skips the host named
// by besides.
func hostMounting(r store.Reader, repository, besides string) string {
	for h := range store.Hosts.List(r) {
		if h.Up && h.ID != besides && h.Mounts(repository) {
			return h.ID
		}
	}
	return ""
}

// The states of an image. An image that is created from snapshots is pending until they are completed.
const (
	ImagePending      = "pending"
	ImageFailed       = "failed"
	ImageAvailable    = "available"
	ImageDeregistered = "deregistered"
)

// settleImages updates the pending images that wait for the snapshot s. An image fails if one of its snapshots has
// failed, and becomes available once all are completed.
func settleImages(tx *store.Tx, s *model.Snapshot) error {
	for i := range store.ImagesByAccount.All(tx, s.Account) {
		if i.State != ImagePending || !slices.Contains(i.Snapshots(), s.ID) {
			continue
		}
		next := *i
		next.State = ImageAvailable
		for _, id := range i.Snapshots() {
			switch x := store.Snapshots.Get(tx, id); {
			case x == nil:
			case x.State == model.SnapshotError:
				next.State = ImageFailed
			case x.State == model.SnapshotPending && next.State != ImageFailed:
				next.State = ImagePending
			}
		}

		if next.State == ImagePending {
			continue
		}
		if err := store.Images.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// HasDependents reports whether a snapshot's data must be kept for work in progress. It may be the parent or the source
// of a pending snapshot, a volume may still be loading from it, or a migration may be sending only the changes since
// it.
func HasDependents(r store.Reader, s *model.Snapshot) bool {
	for range store.VolumesByLoading.All(r, s.ID) {
		return true
	}
	if isBase(r, s) {
		return true
	}
	for x := range store.SnapshotsBySource.All(r, s.ID) {
		if x.State == model.SnapshotPending {
			return true
		}
	}
	for x := range store.SnapshotsByLine.All(r, s.Line) {
		if x.State == model.SnapshotPending && (x.Parent == s.ID || slices.Contains(x.Transfer.Reuses, s.ID)) {
			return true
		}
	}
	return false
}

// HasLaterSharers reports whether a later snapshot may share the blocks of a deleted snapshot. The deleted snapshot's
// row then stays for as long as those blocks are needed.
func HasLaterSharers(r store.Reader, s *model.Snapshot) bool {
	for x := range store.SnapshotsByLine.All(r, s.Line) {
		if x.ID == s.ID || x.Created.Before(s.Created) {
			continue
		}
		if x.State == model.SnapshotCompleted || (x.State == model.SnapshotDeleted && HasDependents(r, x)) {
			return true
		}
	}
	return false
}
