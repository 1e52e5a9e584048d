package libvirt

import (
	"context"
	"errors"
	"fmt"
	"slices"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// cdBus returns the bus of a guest's CD drives. The x86 chipset (q35) always has a SATA controller, for which every
// installer has a driver. The arm64 chipset has no SATA controller.
func cdBus(spec hypervisor.Spec) string {
	if spec.ARM64() {
		return "scsi"
	}
	return "sata"
}

// addCDDrives adds the CD drives with their media, and sets the boot order. libvirt cannot hot-plug a SATA device, so
// the drives exist from the start, and only their media change.
//
// The root disk comes first unless the spec says otherwise. The firmware skips an empty disk, so the guest boots from
// an installer CD only until the system is installed.
func addCDDrives(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if !spec.CDDrives {
		return
	}

	bus := cdBus(spec)
	if bus == "scsi" {
		addSCSIController(d)
	}

	order := []*libvirtxml.DomainDeviceBoot{}
	for n, serial := range hypervisor.CDSerials {
		drive := libvirtxml.DomainDisk{
			Device: "cdrom", Serial: serial, ReadOnly: &libvirtxml.DomainDiskReadOnly{},
			Target: &libvirtxml.DomainDiskTarget{Dev: portName(firstCDPort + n), Bus: bus},
		}
		if bus == "scsi" && spec.SCSI {
			drive.Address = scsiTarget(firstCDPort + n)
		} else if bus == "scsi" {
			drive.Address = scsiTarget(n)
		}

		var medium hypervisor.Disk
		if at := slices.IndexFunc(spec.Disks, func(d hypervisor.Disk) bool { return d.Serial == serial }); at >= 0 {
			medium = spec.Disks[at]
		}

		// Leave empty SCSI drives out of the boot order, because the firmware would scan the whole SCSI bus for each
		// drive. That would slow the boot of all arm64 guests, which always have CD drives.
		if medium.Path != "" || bus == "sata" {
			drive.Boot = &libvirtxml.DomainDeviceBoot{}
			order = append(order, drive.Boot)
		}
		d.Devices.Disks = append(d.Devices.Disks, withMedium(drive, medium))
	}

	root := d.Devices.Disks[0].Boot
	if spec.BootCD {
		order = append(order, root)
	} else {
		order = slices.Insert(order, 0, root)
	}
	for n, boot := range order {
		boot.Order = uint(n + 1)
	}
}

// withMedium returns the drive with the volume v inserted as its CD, or emptied if v has no path.
func withMedium(drive libvirtxml.DomainDisk, v hypervisor.Disk) libvirtxml.DomainDisk {
	drive.Driver = &libvirtxml.DomainDiskDriver{Name: "qemu", Type: "raw"}
	drive.Source, drive.BackingStore, drive.Auth, drive.Encryption = nil, nil, nil, nil
	if v.Path != "" {
		drive.Driver.Type, drive.Source, drive.BackingStore = v.Format, diskSource(v), backingChain(v.Backing)
	}
	return drive
}

func isCDDrive(d libvirtxml.DomainDisk) bool { return d.Device == "cdrom" }

// isEmptyDrive reports whether a device is a CD drive without a medium. If the guest ejects a CD, libvirt only opens
// the tray and keeps the medium, so that drive does not count as empty.
func isEmptyDrive(d libvirtxml.DomainDisk) bool {
	s := d.Source
	return isCDDrive(d) && (s == nil || ((s.File == nil || s.File.File == "") && (s.Network == nil || s.Network.Name == "")))
}

// changeMedium returns the libvirt call that inserts cd if want is Up, and ejects it otherwise. have lists the guest's
// disks and drives. The call is nil if nothing has to change. The flag Force makes it work even if the guest has locked
// the tray.
func changeMedium(have []libvirtxml.DomainDisk, cd hypervisor.Disk, want hypervisor.DeviceState) (plugCall, error) {
	at := slices.IndexFunc(have, func(d libvirtxml.DomainDisk) bool { return d.Serial == cd.Serial })
	inserted := at >= 0 && !isEmptyDrive(have[at])
	switch {
	case inserted == (want == hypervisor.Up):
		return nil, nil
	case at < 0:
		return nil, errors.New("the guest has no CD drives; stop and start the instance to add them")
	case inserted:
		cd = hypervisor.Disk{}
	case cd.Path == "":
		return nil, errors.New("the CD is not in the guest's drive")
	}

	drive := withMedium(have[at], cd)
	drive.Target.Tray = ""
	text, err := drive.Marshal()
	return func(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
		return l.DomainUpdateDeviceFlags(dom, text, golibvirt.DomainDeviceModifyLive|golibvirt.DomainDeviceModifyForce)
	}, err
}

var _ hypervisor.Keyboard = (*Driver)(nil)

// PressEnter implements hypervisor.Keyboard. It presses the Enter key on the guest's virtual keyboard.
func (d *Driver) PressEnter(ctx context.Context, instance string, epoch int64) error {
	const keyEnter = 28 // in Linux's input-event-codes.h
	dom, _, err := d.activeDomain(ctx, instance, epoch)
	if err == nil {
		err = mapNoDomain(d.callQEMU(ctx, instance, d.opt.CallLimit, false, func(l *golibvirt.Libvirt) error {
			return l.DomainSendKey(dom, uint32(golibvirt.KeycodeSetLinux), 0, []uint32{keyEnter}, 0)
		}))
	}
	if err != nil {
		return fmt.Errorf("press a key in %s/%d: %w", instance, epoch, err)
	}
	return nil
}
