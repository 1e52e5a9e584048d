package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// WithPeripherals adds to the hardware of a guest that boots on a host the peripherals that the host can give it.
func WithPeripherals(hardware model.Hardware, i *model.Instance, h *model.Host) model.Hardware {
	if !slices.Contains(h.Features, model.FeaturePeripherals) {
		return hardware
	}
	if hardware.Peripherals = i.Peripherals(); hardware.Peripherals.Compatible {
		hardware.NetQueues = 1 // an e1000e has no more
	}
	return hardware
}

// BootedPeripherals returns the peripherals of an instance's running or hibernated guest. booted is false if it has neither.
func BootedPeripherals(r store.Reader, i *model.Instance) (p model.Peripherals, booted bool) {
	if inGuest(r, i.ID) {
		return Boot(r, i).Hardware.Peripherals, true
	}
	return i.Saved.Hardware.Peripherals, i.HasSavedGuest()
}

// ImageAwaiting returns the image that CreateImage is making with a snapshot as its root, or nil.
func ImageAwaiting(r store.Reader, s *model.Snapshot) *model.Image {
	for i := range store.Images.By(r, "account", s.Account) {
		if i.State == ImagePending && i.SnapshotID == s.ID && i.OfInstance != "" {
			return i
		}
	}
	return nil
}

// keepVariables gives the image that waits for a snapshot the UEFI variables that the instance had at that moment.
func keepVariables(tx *store.Tx, s *model.Snapshot, data []byte) error {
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

// describeISOs makes CDs of the ISO files among the disks of an imported image. An image whose first file is an ISO gets an
// empty root volume, and the hardware for which installers have drivers. Beside a root disk, an ISO stays a disk unless it was
// imported with the format ISO: the guest may have no driver for a CD drive, and cloud-init reads a seed ISO from a disk too.
func describeISOs(r store.Reader, i *model.Image) {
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
