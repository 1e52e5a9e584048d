package ec2

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// checkHardwareTags validates the tags that describe the hardware of an instance, or of an image's instances.
func checkHardwareTags(c *action.Call, arch string, tags model.Tags) error {
	set, hasSet := tags[model.TagHardware]
	boot, hasBoot := tags[model.TagBoot]
	switch {
	case hasSet && !slices.Contains(model.HardwareSets, set):
		return invalidTag(model.TagHardware, set, "Expecting virtio, scsi or compatible.")
	case hasBoot && boot != model.BootDisk && boot != model.BootCDROM:
		return invalidTag(model.TagBoot, boot, "Expecting disk or cdrom.")
	case set == model.HardwareCompatible && arch == "arm64":
		return invalidTag(model.TagHardware, set, "An arm64 instance has no SATA, so it supports only virtio and scsi.")
	case (set == model.HardwareCompatible || boot == model.BootCDROM) && !c.Knows(schema.Peripherals):
		return store.ErrUpgrading
	}
	return cmp.Or(checkKeptHardwareTags(c, tags), checkRequirementsTag(tags), checkStartOrderTag(tags))
}

func checkStartOrderTag(tags model.Tags) error {
	value, has := tags[model.TagStartOrder]
	if _, ok := model.ParseStartOrder(value); has && !ok {
		return invalidTag(model.TagStartOrder, value, fmt.Sprintf("Expecting a whole number from 0 to %d.", model.MaxStartOrder))
	}
	return nil
}

// checkKeptHardwareTags validates the tags that need model.FeatureKeptHardware.
func checkKeptHardwareTags(c *action.Call, tags model.Tags) error {
	uuid, hasUUID := tags[model.TagUUID]
	identity, hasIdentity := tags[model.TagEC2Identity]
	watchdog, hasWatchdog := tags[model.TagWatchdog]

	switch {
	case hasUUID && model.SystemUUID(uuid) == "":
		return invalidTag(model.TagUUID, uuid, "Expecting a UUID such as 6f1c2a9e-4b7d-4e35-9a10-c3d58e7f0b24, whose digits are not all 0 or all f.")
	case hasIdentity && !slices.Contains([]string{model.IdentityOn, model.IdentityOff, model.IdentityAmazon}, identity):
		return invalidTag(model.TagEC2Identity, identity, "Expecting amazon, on or off.")
	case identity == model.IdentityAmazon && !c.Knows(schema.AmazonFirmware):
		return store.ErrUpgrading
	case hasWatchdog && watchdog != model.WatchdogReset && watchdog != model.WatchdogOff:
		return invalidTag(model.TagWatchdog, watchdog, "Expecting reset or off.")
	case (&model.Instance{Tags: tags}).Peripherals().NeedKeptHardware() && !c.Knows(schema.KeptHardware):
		return store.ErrUpgrading
	}
	return nil
}

// checkNewHardwareTags is checkHardwareTags for tags that are added to a resource of any type.
func checkNewHardwareTags(c *action.Call, id string, added []*gen.Tag) error {
	tags := model.Tags{}
	for _, t := range added {
		tags[*t.Key] = ptr.Val(t.Value)
	}
	if i := store.Instances.Get(c, id); i != nil {
		return cmp.Or(checkHardwareTags(c, i.Arch, tags), checkSimulateTag(tags))
	}
	if i := store.Images.Get(c, id); i != nil {
		return checkHardwareTags(c, i.Arch, tags)
	}
	return nil
}

// withPeripherals sets the fields that decide the devices of a launch's instance, and returns it.
func (l *launch) withPeripherals(i *model.Instance) *model.Instance {
	i.ImageHardware = model.StoredHardware(l.image.HardwareSet())
	i.CDDrives = slices.ContainsFunc(l.volumes, func(s volumeSpec) bool { return model.IsCDDevice(s.device) })
	return i
}

// peripheralFeatures returns the host features that the CDs and the hardware tags of a launch's instances need.
func (l *launch) peripheralFeatures() []string {
	return l.withPeripherals(&model.Instance{Arch: l.image.Arch, Tags: l.tags["instance"]}).Needs()
}

// needsPeripherals reports whether the instances of a launch have CDs, or other hardware than the default.
func (l *launch) needsPeripherals() bool { return len(l.peripheralFeatures()) > 0 }

// checkPeripherals validates what a launch says about its instances' devices.
func (l *launch) checkPeripherals(c *action.Call) error {
	if err := checkHardwareTags(c, l.image.Arch, l.tags["instance"]); err != nil {
		return err
	}
	if err := checkSimulateTag(l.tags["instance"]); err != nil {
		return err
	}
	if l.needsPeripherals() && !c.Knows(schema.Peripherals) {
		return store.ErrUpgrading
	}
	return nil
}

func noCDDrives(zones []string) error {
	return apierr.New("Unsupported",
		"The requested configuration is currently not supported: the instance needs CD drives or compatible hardware, and the "+
			"available hosts in the Availability Zone (%s) run an older release without them. Ask the operator to upgrade the hosts.",
		strings.Join(zones, ", "))
}

func noKeptHardware(zones []string) error {
	return apierr.New("Unsupported",
		"The requested configuration is currently not supported: the instance needs SCSI disks, a watchdog or a chosen identity, and the "+
			"available hosts in the Availability Zone (%s) run an older release without them. Ask the operator to upgrade the hosts.",
		strings.Join(zones, ", "))
}

// checkInsert refuses a CD for a guest that booted without drives, and for an instance that could then start on no host.
func checkInsert(c *action.Call, i *model.Instance, device string) error {
	if !model.IsCDDevice(device) {
		return nil
	}
	if !c.Knows(schema.Peripherals) {
		return store.ErrUpgrading
	}
	if has, booted := lifecycle.BootedPeripherals(c, i); booted && !has.CDDrives {
		return apierr.New("IncorrectInstanceState",
			"The instance '%s' was started without CD drives. Stop it without hibernation, insert the CD, and start it again. "+
				"It then keeps its drives.", i.ID)
	} else if !booted && !canStartWithDrives(c, i) {
		return noCDDrives([]string{i.Zone})
	}
	return nil
}

// canStartWithDrives reports whether a stopped instance's volumes can be on a host that provides CD drives. An instance keeps
// its drives after the CD is ejected, so it could otherwise not start until a host is upgraded.
func canStartWithDrives(r store.Reader, i *model.Instance) bool {
	choices := lifecycle.HostsToStart(r, i)
	hosts := choices[len(choices)-1]
	for h := range store.HostsByZone.All(r, store.Key(i.Region, i.Zone)) {
		if slices.Contains(h.Features, model.FeaturePeripherals) && (hosts == nil || slices.Contains(hosts, h.ID)) {
			return true
		}
	}
	return false
}

// checkUnplug refuses to detach a SATA disk from a running guest, because QEMU cannot remove it.
func checkUnplug(c *action.Call, i *model.Instance, v *model.Volume) error {
	if has, booted := lifecycle.BootedPeripherals(c, i); booted && has.Compatible && !v.Hotplugged && !v.IsCD() {
		return apierr.New("IncorrectInstanceState",
			"The volume '%s' is a SATA disk of the instance '%s', and cannot be detached while the instance runs. Stop the instance first.",
			v.ID, i.ID)
	}
	return nil
}

// currentHardware returns the hardware set that an instance has now, or else at its next start.
func (i *instanceRow) currentHardware() string {
	switch b := i.boot; {
	case b == nil || b.Phase >= model.PhaseEnded:
		return i.HardwareSet()
	case b.Hardware.Peripherals.Compatible:
		return model.HardwareCompatible
	case b.Hardware.Peripherals.SCSI:
		return model.HardwareSCSI
	}
	return model.HardwareVirtio
}

// hasVirtio reports whether an instance has virtio network interfaces. It is shown as EnaSupport.
func (i *instanceRow) hasVirtio() bool { return i.currentHardware() != model.HardwareCompatible }
