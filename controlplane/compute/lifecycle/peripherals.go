package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// WithPeripherals adds to a guest's hardware the optional virtual devices that its instance requests, such as CD drives
// or a watchdog, as far as the host h can provide them.
func WithPeripherals(hardware model.Hardware, i *model.Instance, h *model.Host) model.Hardware {
	if !slices.Contains(h.Features, model.FeaturePeripherals) {
		return hardware
	}
	if hardware.Peripherals = i.Peripherals(); hardware.Peripherals.Compatible {
		// This mode, for guests without virtio drivers, emulates an Intel e1000e network card, which has only one
		// queue.
		hardware.NetQueues = 1
	}

	// Users request hardware with tags, which may have changed since the host was chosen. An automatic restart stays on
	// the same host, so leave out the hardware that this host's release cannot provide.
	p := &hardware.Peripherals
	if !slices.Contains(h.Features, model.FeatureKeptHardware) {
		p.SCSI, p.Watchdog, p.NoEC2Identity, p.UUID = false, false, false, ""
	}
	if !slices.Contains(h.Features, model.FeatureAmazonFirmware) {
		hardware.Peripherals.AmazonFirmware = false
	}
	return hardware
}

// BootedPeripherals returns the peripherals of an instance's running or hibernated guest. booted is false if it has
// neither.
func BootedPeripherals(r store.Reader, i *model.Instance) (p model.Peripherals, booted bool) {
	if hasLiveBoot(r, i.ID) {
		return Boot(r, i).Hardware.Peripherals, true
	}
	return i.Saved.Hardware.Peripherals, i.HasSavedGuest()
}

// ImageAwaiting returns the pending image that is being created from an instance and has s as its root snapshot, or
// nil.
func ImageAwaiting(r store.Reader, s *model.Snapshot) *model.Image {
	for i := range store.ImagesByAccount.All(r, s.Account) {
		if i.State == ImagePending && i.SnapshotID == s.ID && i.OfInstance != "" {
			return i
		}
	}
	return nil
}

// storeUEFIVariables stores a guest's UEFI variables, such as its boot entries and Secure Boot keys, in the pending
// image whose root snapshot is s. data has the variables from the time of the snapshot.
func storeUEFIVariables(tx *store.Tx, s *model.Snapshot, data []byte) error {
	if len(data) == 0 {
		return nil
	}
	image := ImageAwaiting(tx, s)
	if image == nil {
		return nil
	}
	next := *image
	next.UefiData = data
	return store.Images.Put(tx, &next)
}

// convertISOsToCDs attaches the ISO files among the disks of an imported image as CDs. If the first file is an ISO, the
// image is an installer: it gets an empty root volume, and emulated hardware for which installers have drivers.
//
// If the first file is an ordinary disk, a later ISO is attached as a disk too, unless the user gave its format as ISO.
// The guest may have no driver for a CD drive, and cloud-init, the guest's setup program, can also read its
// configuration ISO from a disk.
func convertISOsToCDs(r store.Reader, i *model.Image) {
	free := slices.DeleteFunc(slices.Clone(model.CDDevices), func(device string) bool {
		return slices.ContainsFunc(i.Devices, func(d model.ImageDevice) bool { return d.Device == device })
	})
	if store.Snapshots.Get(r, i.SnapshotID).Import.ISO {
		i.ISO, i.Hardware, i.Root = true, model.HardwareCompatible, model.ImageDevice{}
		free = slices.DeleteFunc(free, func(device string) bool { return device == model.CDDevices[0] })
	}
	for n := range i.Devices {
		d := &i.Devices[n]
		file := store.Snapshots.Get(r, d.SnapshotID).Import
		if file.ISO && (i.ISO || file.Format == "iso") && !model.IsCDDevice(d.Device) && len(free) > 0 {
			d.Device, free = free[0], free[1:]
		}
	}
}
