package lifecycle

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// TaskVisibleFor is how long the API still lists a task that imports or exports a disk image after the task has ended.
const TaskVisibleFor = 7 * 24 * time.Hour

// ImportSnapshot creates a pending snapshot, and assigns a host to import it from a disk image file. The caller must
// have set the owning account, the file's location, the details that the user supplied, and the encryption.
func ImportSnapshot(tx *store.Tx, s model.Snapshot) (*model.Snapshot, error) {
	h, err := ChooseImportHost(tx, s.Region, &s.Import)
	if err != nil {
		return nil, err
	}
	s.ID, s.Volume, s.Created, s.State, s.Begun, s.Copied = ids.New(ids.Snapshot), UnknownVolume, tx.Now(), model.SnapshotPending, true, true
	s.Host, s.Repository = h.ID, h.Repository
	s.Line = s.ID
	if s.KMSKey == "" {
		s.Key = make([]byte, 32)
		_, _ = rand.Read(s.Key)
	}
	return &s, store.Snapshots.Put(tx, &s)
}

// ChooseImportHost returns the host that should import a disk image into its repository, the store for its snapshots.
// It returns ErrNoRepository if no host can.
func ChooseImportHost(r store.Reader, region string, from *model.DiskImport) (*model.Host, error) {
	readsOVA := func(h *model.Host) bool {
		return h.Repository != "" && slices.Contains(h.Features, model.FeatureOVADisks) && supportsGrant(h, from.Grant)
	}
	if from.OVA.All { // the file may be an OVA archive with several disks, so prefer a host that can import them all
		if h := transferHost(r, region, readsOVA); h != nil {
			return h, nil
		}
	}

	fits := func(h *model.Host) bool { return h.Repository != "" && canImport(h, from) }
	knowsISOs := func(h *model.Host) bool { return fits(h) && slices.Contains(h.Features, model.FeaturePeripherals) }
	if h := cmp.Or(transferHost(r, region, knowsISOs), transferHost(r, region, fits)); h != nil {
		return h, nil
	}

	if transferHost(r, region, func(h *model.Host) bool { return h.Repository != "" }) != nil {
		return nil, fmt.Errorf("%w: the hosts must be upgraded before they can verify a checksum or import an upload, an ISO or an S3 object", ErrNoRepository)
	}
	return nil, fmt.Errorf("%w: no host that is up has a repository and supports disk imports", ErrNoRepository)
}

// canImport reports whether a host's release supports all features of an import. An older release would, for example,
// ignore the checksum.
func canImport(h *model.Host, from *model.DiskImport) bool {
	if from.OVA.Index > 0 && !slices.Contains(h.Features, model.FeatureOVADisks) {
		return false
	}
	if from.Format == "iso" && !slices.Contains(h.Features, model.FeaturePeripherals) {
		return false
	}
	return supportsGrant(h, from.Grant) && (!from.Verified() || slices.Contains(h.Features, model.FeatureVerifiedImports))
}

// supportsGrant reports whether a host's release of Mica can use g, a task's permission to access an S3 bucket. It is
// true if g is empty, because the task then uses no bucket.
func supportsGrant(h *model.Host, g model.BucketGrant) bool {
	return !g.Is() || slices.Contains(h.Features, model.FeatureBuckets)
}

// transferHost returns a host of a region that is up, supports disk imports and exports, and satisfies fits. It chooses
// the host with the fewest snapshots and tasks in progress, and returns nil if no host is suitable.
func transferHost(r store.Reader, region string, fits func(*model.Host) bool) (best *model.Host) {
	least := 0
	for h := range store.Hosts.List(r) {
		if !h.Up || !h.Transfers || h.Region != region || !fits(h) {
			continue
		}
		if at := store.SnapshotsByBusy.Count(r, h.ID) + store.ImageTasksByBusy.Count(r, h.ID); best == nil || at < least {
			best, least = h, at
		}
	}
	return best
}

// BeginExport assigns a host to export an image to a bucket. The caller must have set the task's source and
// destination.
func BeginExport(tx *store.Tx, t *model.ImageTask) error {
	t.Host, t.State, t.Stage = chooseExportHost(tx, t, ""), model.TaskActive, "pending"
	if t.Host == "" && t.Grant.Is() {
		return fmt.Errorf("%w for the image %s: no host that is up can access its repository and has a release with S3", ErrNoRepository, t.Image)
	}
	if t.Host == "" {
		return fmt.Errorf("%w for the image %s: no host that is up can access its repository", ErrNoRepository, t.Image)
	}
	return store.ImageTasks.Put(tx, t)
}

// chooseExportHost returns the ID of a host that can read the image that a task exports, or "". It never returns the
// host whose ID is besides.
func chooseExportHost(r store.Reader, t *model.ImageTask, besides string) string {
	s := store.Snapshots.Get(r, t.SnapshotID)
	h := transferHost(r, t.Region, func(h *model.Host) bool {
		return h.ID != besides && supportsGrant(h, t.Grant) && (t.Digest != "" || (s != nil && h.Repository == s.Repository))
	})
	if h == nil {
		return ""
	}
	return h.ID
}

// reportExport applies a host's report about an export task.
func reportExport(tx *store.Tx, host string, r SnapshotReport) error {
	t := store.ImageTasks.Get(tx, r.ID)
	if t == nil || !t.Exports() {
		return nil
	}
	if t.Host != host {
		return fmt.Errorf("export %s: %w; it belongs to %s", r.ID, ErrWrongHost, t.Host)
	}

	next := *t
	switch r.State {
	case model.SnapshotCompleted:
		next.Progress, next.Stage = 100, ""
		return endTask(tx, &next, model.TaskCompleted, "")
	case model.SnapshotError:
		return endTask(tx, &next, model.TaskFailed, r.Message)
	}

	next.Progress, next.Stage, next.Message = max(t.Progress, min(r.Progress, 99)), cmp.Or(r.Stage, t.Stage), clip(r.Message)
	if next.Progress == t.Progress && next.Stage == t.Stage && next.Message == t.Message {
		return nil
	}
	return store.ImageTasks.Put(tx, &next)
}

// endTask stores a task with its final state and message, and the time at which it ended.
func endTask(tx *store.Tx, t *model.ImageTask, state, message string) error {
	t.State, t.Message, t.Ended = state, clip(message), tx.Now()
	return store.ImageTasks.Put(tx, t)
}

// CancelTask cancels a task at its user's request, and deletes the snapshots that the task has created. The caller must
// check that the task is active.
func CancelTask(tx *store.Tx, t *model.ImageTask, reason string) error {
	next := *t
	if err := endTask(tx, &next, model.TaskDeleted, reason); err != nil {
		return err
	}
	return deleteImportedSnapshots(tx, &next)
}

// deleteImportedSnapshots deletes the snapshots that a task has created.
func deleteImportedSnapshots(tx *store.Tx, t *model.ImageTask) error {
	for _, d := range t.Disks {
		s := store.Snapshots.Get(tx, d.Snapshot)
		if s == nil || d.Given || s.State == model.SnapshotDeleted {
			continue
		}
		if err := DeleteSnapshot(tx, s); err != nil {
			return err
		}
	}
	return nil
}

// settleTasks updates the tasks that import the snapshot s after s has changed. A task proceeds once all its snapshots
// are complete. If s has failed or was deleted, the task ends, and the snapshots that it created are deleted.
func settleTasks(tx *store.Tx, s *model.Snapshot) error {
	for _, t := range slices.Collect(store.ImageTasksBySnapshot.All(tx, s.ID)) {
		next := *t
		next.Disks = slices.Clone(t.Disks)
		whole := true
		for i, d := range t.Disks {
			x := store.Snapshots.Get(tx, d.Snapshot)
			whole = whole && x != nil && x.State == model.SnapshotCompleted
			if x != nil && !d.Given {
				next.Disks[i].Bytes = x.Import.Bytes
			}
		}

		var err error
		switch {
		case s.State == model.SnapshotError:
			if err = endTask(tx, &next, model.TaskFailed, s.Message); err == nil {
				err = deleteImportedSnapshots(tx, &next)
			}
		case s.State == model.SnapshotDeleted:
			if err = endTask(tx, &next, model.TaskDeleted, "the snapshot "+s.ID+" was deleted"); err == nil {
				err = deleteImportedSnapshots(tx, &next)
			}
		case whole:
			err = continueImport(tx, &next)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// SettleTask advances the tasks that import a snapshot, and completes each task whose snapshots are all complete.
func SettleTask(tx *store.Tx, snapshot string) error {
	return settleTasks(tx, store.Snapshots.Get(tx, snapshot))
}

// ImportedRootDevice is the device name of an imported image's root disk, as in EC2.
const ImportedRootDevice = "/dev/sda1"

// finishImport completes an import task, and creates its image unless the task imports only a snapshot.
func finishImport(tx *store.Tx, t *model.ImageTask) error {
	t.Progress, t.Stage = 100, ""
	if t.Arch == "" { // the task imports only a snapshot
		return endTask(tx, t, model.TaskCompleted, "")
	}

	root := store.Snapshots.Get(tx, t.Disks[0].Snapshot)
	i := &model.Image{
		ID: ids.New(ids.Image), Owned: t.Owned, Name: t.ID, Description: t.Description, VirtualBytes: int64(root.SizeGiB) << 30, Arch: t.Arch,
		RootDevice: cmp.Or(t.Disks[0].Device, ImportedRootDevice), SnapshotID: root.ID, BootMode: cmp.Or(t.BootMode, root.Import.BootMode, "legacy-bios"),
		ENASupport: true, State: ImageAvailable, Created: tx.Now(), Encrypted: root.KMSKey != "",
	}
	if t.Arch == "arm64" { // arm64 has no BIOS, so the boot mode detected on the disk is ignored
		i.BootMode = cmp.Or(t.BootMode, "uefi")
	}
	for _, d := range t.Disks[1:] {
		s := store.Snapshots.Get(tx, d.Snapshot)
		i.Devices = append(i.Devices, model.ImageDevice{
			Device: d.Device, Shape: model.VolumeShape{SizeGiB: s.SizeGiB, Type: "gp2"}, SnapshotID: s.ID, DeleteOnTermination: true, Encrypted: s.KMSKey != "",
		})
	}

	if err := applyOVASettings(tx, t, root, i); err != nil {
		return err
	}
	t.Image, i.Source = i.ID, root.Import.Checksum
	if t.Result != (model.ImportedImage{}) {
		applyImportOptions(tx, i, t.Result)
	}
	convertISOsToCDs(tx, i)

	if err := endTask(tx, t, model.TaskCompleted, ""); err != nil {
		return err
	}
	return store.Images.Put(tx, i)
}

// applyImportOptions gives a new image the name and settings that its import task requested. If another image has taken
// the name since the task began, the last eight characters of the new image's ID are appended to make it unique.
func applyImportOptions(r store.Reader, i *model.Image, want model.ImportedImage) {
	i.Name, i.Public, i.Requirements = cmp.Or(want.Name, i.Name), want.Public, want.Requirements
	for other := range store.ImagesByName.All(r, store.Key(i.Account, i.Region, i.Name)) {
		if other.State != ImageDeregistered {
			i.Name = i.Name[:min(len(i.Name), 119)] + "-" + i.ID[len(i.ID)-8:]
			break
		}
	}
	if want.LoginUser != "" {
		i.Tags = model.Tags{model.TagLoginUser: want.LoginUser}
	}
	if int64(want.Root.SizeGiB)<<30 > i.VirtualBytes {
		i.Root = model.ImageDevice{Device: i.RootDevice, Shape: want.Root, DeleteOnTermination: true}
	}
}

// reassignTransfers reassigns the imports and exports of a lost or removed host to other hosts. A transfer that no
// other host can take over fails.
func reassignTransfers(tx *store.Tx, host string) error {
	for _, t := range slices.Collect(store.ImageTasksByBusy.All(tx, host)) {
		next := *t
		if next.Host = chooseExportHost(tx, t, host); next.Host == "" {
			if err := endTask(tx, &next, model.TaskFailed, "the task's host was lost, and no other host can access the image"); err != nil {
				return err
			}
		} else if err := store.ImageTasks.Put(tx, &next); err != nil {
			return err
		}
	}

	for _, s := range slices.Collect(store.SnapshotsByBusy.All(tx, host)) {
		if s.State != model.SnapshotPending || !s.Import.Is() {
			continue
		}
		other := transferHost(tx, s.Region, func(h *model.Host) bool {
			return h.ID != host && h.Repository == s.Repository && canImport(h, &s.Import)
		})
		if other == nil {
			continue
		}
		next := *s
		next.Host = other.ID
		if err := store.Snapshots.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// ForgetTasks deletes the tasks that ended at least TaskVisibleFor ago.
func ForgetTasks(tx *store.Tx) error {
	for t := range store.ImageTasks.List(tx) {
		if !t.Ended.IsZero() && tx.Now().Sub(t.Ended) >= TaskVisibleFor {
			if err := store.ImageTasks.Delete(tx, t.ID); err != nil {
				return err
			}
		}
	}
	return nil
}
