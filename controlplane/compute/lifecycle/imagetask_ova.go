package lifecycle

import (
	"crypto/rand"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// maxOVADisks is the most disks that are imported from an OVA, an archive with a virtual machine's disks and settings.
// It equals imagestore.MaxDisks.
const maxOVADisks = 16

// DataDevice returns the device name of an additional disk: /dev/sdb for position 1, /dev/sdc for position 2, and so
// on. root is the root disk's device name, whose letter is skipped.
func DataDevice(root string, position int) string {
	letter := byte('a' + position)
	if taken := strings.TrimRight(root, "0123456789"); taken != "" && taken[len(taken)-1] > 'a' && taken[len(taken)-1] <= letter {
		letter++
	}
	return "/dev/sd" + string(letter)
}

// continueImport is called when all snapshots of a task are complete. If the root disk came from an OVA with more
// disks, it starts their imports. Otherwise it finishes the task.
func continueImport(tx *store.Tx, t *model.ImageTask) error {
	root := store.Snapshots.Get(tx, t.Disks[0].Snapshot)
	disks := min(root.Import.Appliance.Disks, maxOVADisks)
	if t.Disks[0].Given || !root.Import.OVA.All || len(t.Disks) >= disks {
		return finishImport(tx, t)
	}

	for position := len(t.Disks); position < disks; position++ {
		s := dataSnapshot(tx, root, position)
		if err := store.Snapshots.Put(tx, s); err != nil {
			return err
		}
		d := t.Disks[0]
		d.Snapshot, d.Device, d.Bytes = s.ID, DataDevice(d.Device, position), 0
		t.Disks = append(t.Disks, d)
	}
	return store.ImageTasks.Put(tx, t)
}

// dataSnapshot returns a pending snapshot that imports the disk at the given position of the OVA from which root was
// imported. It is assigned to root's host, which has already unpacked that disk. It also carries the archive's
// checksum, so that a host that has to download the archive again notices if the file has changed.
func dataSnapshot(tx *store.Tx, root *model.Snapshot, position int) *model.Snapshot {
	from, id := root.Import, ids.New(ids.Snapshot)
	s := &model.Snapshot{
		ID: id, Line: id, Owned: root.Owned, Volume: UnknownVolume, Description: root.Description, Created: tx.Now(),
		State: model.SnapshotPending, Begun: true, Copied: true, Host: root.Host, Repository: root.Repository, KMSKey: root.KMSKey, Key: root.Key,
		Import: model.DiskImport{
			URL: from.URL, Reach: from.Reach, Place: from.Place, Grant: from.Grant, Object: from.Object, Upload: from.Upload,
			Checksum: from.Appliance.Source, OVA: model.OVADisk{Index: position, Root: root.ID},
		},
	}
	if s.KMSKey == "" {
		s.Key = make([]byte, 32)
		_, _ = rand.Read(s.Key)
	}
	return s
}

// applyOVASettings gives an imported image the settings of the virtual machine in the OVA, unless the task specifies
// its own: Secure Boot, a TPM, the kind of virtual devices, and whether it runs Windows.
func applyOVASettings(tx *store.Tx, t *model.ImageTask, root *model.Snapshot, i *model.Image) error {
	a := root.Import.Appliance
	if t.BootMode == "" && i.BootMode == "uefi" {
		i.SecureBoot = a.SecureBoot
		if a.TPM {
			i.TPM = "v2.0"
		}
	}

	if a.Disks > 0 && !a.Virtio {
		i.Hardware = model.HardwareCompatible
	}

	if t.Platform == "" && (a.Windows || root.Platform == model.PlatformWindows) && i.Arch != "arm64" {
		t.Platform = "Windows"
	}
	if t.Platform != "Windows" {
		return nil
	}

	i.MakeWindows()
	if t.Disks[0].Given {
		return nil
	}
	next := *root
	next.Platform = i.Platform
	return store.Snapshots.Put(tx, &next)
}

// platformOf returns the operating system platform, such as Windows, of the instance whose root volume is v. It returns
// "" if v is not a root volume.
func platformOf(r store.Reader, v *model.Volume) string {
	if i := store.Instances.Get(r, v.Instance); i != nil && i.RootVolume == v.ID {
		return i.Platform
	}
	return ""
}
