package ec2_test

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// givesPeripherals upgrades all hosts.
func (c *cloud) givesPeripherals() {
	c.update(func(tx *store.Tx) error {
		for h := range store.Hosts.List(tx) {
			next := *h
			next.Features = []string{model.FeatureSavedMemory, model.FeatureHardware, model.FeaturePeripherals}
			next.Firmware = []string{model.FirmwareUEFI, model.FirmwareVariables}
			if err := store.Hosts.Put(tx, &next); err != nil {
				return err
			}
		}
		return nil
	})
}

func (c *cloud) iso() string {
	id, err := c.register(ec2.LocalImage{
		Owner: model.Owned{Account: me, Region: region}, Name: "installer", Digest: strings.Repeat("d", 64), VirtualBytes: 3 << 29, ISO: true, BootMode: "uefi-preferred",
	})
	require.NoError(c.t, err)
	return id
}

// layout describes an image's mappings as "device:GiB", with a star for those that have a snapshot.
func (c *cloud) layout(image string) string {
	var out []string
	for _, m := range ok[gen.DescribeImagesResult](c, "DescribeImages", "ImageId.1", image).Images[0].BlockDeviceMappings {
		out = append(out, fmt.Sprint(*m.DeviceName, ":", *m.Ebs.VolumeSize, map[bool]string{true: "*"}[m.Ebs.SnapshotId != nil]))
	}
	return strings.Join(out, " ")
}

func (c *cloud) wantPeripherals(id string, want model.Peripherals) {
	c.t.Helper()
	want.Tablet = true
	if got := lifecycle.Boot(c.db.Stale(), c.row(id)).Hardware.Peripherals; got != want {
		c.t.Errorf("%s has %+v, want %+v", id, got, want)
	}
}

func (c *cloud) restarted(id string) {
	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", id)
	c.report(id, model.PhaseReleased, model.EndAsked)
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", id)
	c.report(id, model.PhaseRunning, "")
}

func (c *cloud) attachParams(id, device string) []string {
	v := ok[gen.Volume](c, "CreateVolume", "AvailabilityZone", c.row(id).Zone, "Size", "1")
	return []string{"VolumeId", *v.VolumeId, "InstanceId", id, "Device", device}
}

var compatibleSet = model.Peripherals{Compatible: true, CDDrives: true}

func TestAnISOBecomesAnImageWithoutItsCD(t *testing.T) {
	c := newCloud(t)
	c.keepsSnapshots()
	iso := c.iso()
	if got := c.layout(iso); got != "/dev/xvda:20 /dev/sr0:2*" {
		t.Errorf("the ISO has %s", got)
	}
	c.fails("Unsupported", "needs CD drives", "RunInstances", c.launch("ImageId", iso)...)
	c.givesPeripherals()
	c.fails("UnsupportedOperation", "ISOs", "EnableFastLaunch", "ImageId", iso)

	id := c.running("ImageId", iso, "InstanceType", "t3.nano", "BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.VolumeSize", "1")
	c.wantPeripherals(id, compatibleSet)
	root, cd := store.Volumes.Get(c.db.Stale(), c.row(id).RootVolume), lifecycle.DataVolumes(c.db.Stale(), c.row(id))[0]
	if root.ImageDigest+root.SnapshotID != "" || root.SizeGiB != 1 || cd.ImageDigest == "" || !cd.IsCD() || !cd.DeleteOnTermination {
		t.Errorf("the root is %+v, and the CD %+v", root, cd)
	}
	c.fails("IncorrectState", "CD drive", "ModifyVolume", "VolumeId", cd.ID, "Size", "5")
	c.fails("InvalidParameterValue", "empty root", "CreateReplaceRootVolumeTask", "InstanceId", id)
	c.fails("InvalidParameterValue", "is an ISO", "CreateReplaceRootVolumeTask", "InstanceId", id, "ImageId", iso)

	ami := *ok[gen.CreateImageResult](c, "CreateImage", "InstanceId", id, "Name", "installed").ImageId
	c.carries(lifecycle.SnapshotReport{ID: store.Images.Get(c.db.Stale(), ami).SnapshotID, State: model.SnapshotCompleted, UefiData: []byte("boot entry")})
	variables := ok[gen.ImageAttribute](c, "DescribeImageAttribute", "ImageId", ami, "Attribute", "uefiData").UefiData
	if got := c.layout(ami); got != "/dev/xvda:1*" || *variables.Value != base64.StdEncoding.EncodeToString([]byte("boot entry")) {
		t.Errorf("the image has %s, and the variables %q", got, *variables.Value)
	}
	if mode := store.Images.Get(c.db.Stale(), ami).BootMode; mode != "uefi" {
		t.Errorf("a system that was installed by UEFI has the boot mode %s", mode)
	}
	c.wantPeripherals(c.run("ImageId", ami, "InstanceType", "t3.nano"), compatibleSet)
}

func TestISOsAreImportedRegisteredAndCopied(t *testing.T) {
	c := newCloud(t)
	c.imports()
	params := []string{"DiskContainer.1.Url", diskURL, "DiskContainer.1.Format", "ISO", "DiskContainer.2.Url", diskURL}
	c.fails("Unsupported", "must be upgraded", "ImportImage", params...)
	c.givesPeripherals()
	task := *ok[gen.ImportImageResult](c, "ImportImage", params...).ImportTaskId
	disks := c.task(task).Disks
	for _, d := range disks {
		c.carries(lifecycle.SnapshotReport{ID: d.Snapshot, State: model.SnapshotCompleted, SizeGiB: 3, ISO: true})
	}
	if got := c.layout(c.task(task).Image); got != "/dev/sda1:20 /dev/sr0:3* /dev/sr1:3*" {
		t.Errorf("two imported ISOs: %s", got)
	}
	for name, device := range map[string]string{"as the root": "/dev/xvda", "as a CD": "/dev/sr0"} {
		ami := *ok[gen.RegisterImageResult](c, "RegisterImage", "Name", name,
			"BlockDeviceMapping.1.DeviceName", device, "BlockDeviceMapping.1.Ebs.SnapshotId", disks[1].Snapshot).ImageId
		if got := c.layout(ami); got != "/dev/xvda:20 /dev/sr0:3*" {
			t.Errorf("registered %s: %s", name, got)
		}
		c.wantPeripherals(c.run("ImageId", ami), compatibleSet)
	}
	copied := *ok[gen.CopyImageResult](c, "CopyImage", "SourceImageId", c.iso(), "SourceRegion", region, "Name", "copy").ImageId
	if got := c.layout(copied); got != "/dev/xvda:20 /dev/sr0:2*" {
		t.Errorf("a copy: %s", got)
	}
}

func TestAnISOBesideARootDiskStaysADisk(t *testing.T) {
	c := newCloud(t)
	c.imports()
	c.givesPeripherals()
	task := *ok[gen.ImportImageResult](c, "ImportImage", "DiskContainer.1.Url", diskURL, "DiskContainer.2.Url", diskURL,
		"DiskContainer.3.Url", diskURL, "DiskContainer.3.Format", "ISO").ImportTaskId
	for n, d := range c.task(task).Disks {
		c.carries(lifecycle.SnapshotReport{ID: d.Snapshot, State: model.SnapshotCompleted, SizeGiB: 3, ISO: n > 0})
	}
	if got := c.layout(c.task(task).Image); got != "/dev/sda1:3* /dev/sdb:3* /dev/sr0:3*" {
		t.Errorf("a disk, an ISO, and an ISO with its format: %s", got)
	}
}

func TestTagsChooseTheHardware(t *testing.T) {
	c := newCloud(t)
	c.givesPeripherals()
	tag := func(id, key, value string) []string {
		return []string{"ResourceId.1", id, "Tag.1.Key", key, "Tag.1.Value", value}
	}
	id := c.running()
	c.wantPeripherals(id, model.Peripherals{})
	c.fails("InvalidParameterValue", "virtio, scsi or compatible", "CreateTags", tag(id, model.TagHardware, "ide")...)
	c.fails("InvalidParameterValue", "disk or cdrom", "CreateTags", tag(id, model.TagBoot, "net")...)
	c.fails("IncorrectInstanceState", "without CD drives", "AttachVolume", c.attachParams(id, "/dev/sr0")...)

	ok[gen.CreateTagsResult](c, "CreateTags", tag(id, model.TagHardware, "compatible")...)
	ok[gen.CreateTagsResult](c, "CreateTags", tag(id, model.TagBoot, "cdrom")...)
	if !*c.describe(id).EnaSupport {
		t.Error("a running guest is shown with the hardware of its next start")
	}
	c.restarted(id)
	c.wantPeripherals(id, model.Peripherals{Compatible: true, CDDrives: true, BootCD: true})
	if *c.describe(id).EnaSupport {
		t.Error("compatible hardware is not shown")
	}

	ok[gen.CreateTagsResult](c, "CreateTags", tag(c.image, model.TagHardware, "compatible")...)
	copied := *ok[gen.CopyImageResult](c, "CopyImage", "SourceImageId", c.image, "SourceRegion", region, "Name", "without tags").ImageId
	c.wantPeripherals(c.run("ImageId", copied), compatibleSet)
	c.wantPeripherals(c.run("TagSpecification.1.ResourceType", "instance",
		"TagSpecification.1.Tag.1.Key", model.TagHardware, "TagSpecification.1.Tag.1.Value", "virtio"), model.Peripherals{})
}

func TestOnlyHotpluggedDisksAndCDsLeaveACompatibleGuest(t *testing.T) {
	c := newCloud(t)
	c.givesPeripherals()
	id := c.stopped("ImageId", c.iso())
	sata := *ok[gen.VolumeAttachment](c, "AttachVolume", c.attachParams(id, "/dev/sdf")...).VolumeId
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", id)
	c.report(id, model.PhaseRunning, "")
	virtio := *ok[gen.VolumeAttachment](c, "AttachVolume", c.attachParams(id, "/dev/sdg")...).VolumeId
	cd := *ok[gen.VolumeAttachment](c, "AttachVolume", c.attachParams(id, "/dev/sr1")...).VolumeId
	c.fails("InvalidParameterValue", "already in use", "AttachVolume", c.attachParams(id, "/dev/sr1")...)
	c.fails("InvalidParameterValue", "not a valid", "AttachVolume", c.attachParams(id, "/dev/sr2")...)
	c.restarted(id)
	c.fails("IncorrectInstanceState", "SATA", "DetachVolume", "VolumeId", sata)
	ok[gen.VolumeAttachment](c, "DetachVolume", "VolumeId", virtio)
	ok[gen.VolumeAttachment](c, "DetachVolume", "VolumeId", cd)
}

func TestACDIsRefusedWhereNoHostHasDrives(t *testing.T) {
	c := newCloud(t)
	id := c.stopped()
	c.fails("Unsupported", "needs CD drives", "AttachVolume", c.attachParams(id, "/dev/sr0")...)
	c.givesPeripherals()
	ok[gen.VolumeAttachment](c, "AttachVolume", c.attachParams(id, "/dev/sr0")...)
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", id)
	c.wantPeripherals(id, model.Peripherals{CDDrives: true})
}

func TestAHybridISOThatIsImportedAgain(t *testing.T) {
	c := newCloud(t)
	again := func(name string, iso bool) (string, error) {
		return c.register(ec2.LocalImage{Owner: model.Owned{Account: me, Region: region}, Name: name, Digest: strings.Repeat("d", 64), VirtualBytes: 3 << 29, ISO: iso})
	}
	c.iso()
	if id, err := again("installer", false); err == nil || !strings.Contains(err.Error(), "as a CD") {
		t.Errorf("importing it as a disk returned %q, %v", id, err)
	}
	// The previous release imported it as a disk. That image stays a disk.
	disk, err := again("live", false)
	require.NoError(t, err)
	if id, err := again("live", true); id != disk || err != nil || c.layout(disk) != "/dev/xvda:2*" {
		t.Errorf("importing it again returned %q, %v, and the image has %s", id, err, c.layout(disk))
	}
}

func TestKeptHardwareTags(t *testing.T) {
	const uuid = "6f1c2a9e-4b7d-4e35-9a10-c3d58e7f0b24"
	c := newCloud(t)
	c.givesPeripherals()
	id := c.running()
	tag := func(key, value string) []string {
		return []string{"ResourceId.1", id, "Tag.1.Key", key, "Tag.1.Value", value}
	}
	isSCSI := func() bool {
		out := ok[gen.DescribeInstancesResult](c, "DescribeInstances", "Filter.1.Name", model.TagHardware, "Filter.1.Value.1", "scsi")
		return len(out.Reservations) > 0
	}

	for _, bad := range []string{"", uuid + ",serial=1", "{" + uuid + "}", uuid[1:], "00000000-0000-0000-0000-000000000000"} {
		c.fails("InvalidParameterValue", "Expecting a UUID", "CreateTags", tag(model.TagUUID, bad)...)
	}
	c.fails("InvalidParameterValue", "on or off", "CreateTags", tag(model.TagEC2Identity, "false")...)
	c.fails("InvalidParameterValue", "reset or off", "CreateTags", tag(model.TagWatchdog, "poweroff")...)

	tags := model.Tags{model.TagHardware: "scsi", model.TagUUID: strings.ToUpper(uuid), model.TagEC2Identity: "off", model.TagWatchdog: "reset"}
	for key, value := range tags {
		ok[gen.CreateTagsResult](c, "CreateTags", tag(key, value)...)
		c.fails("Unsupported", "upgrade the hosts", "RunInstances", "ImageId", c.row(id).ImageID, "MinCount", "1", "MaxCount", "1",
			"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", key, "TagSpecification.1.Tag.1.Value", value)
	}
	if isSCSI() {
		t.Error("the running guest's hardware has changed")
	}

	c.hostOffers(model.FeatureHardware, model.FeaturePeripherals, model.FeatureKeptHardware)
	c.restarted(id)
	c.wantPeripherals(id, model.Peripherals{SCSI: true, Watchdog: true, NoEC2Identity: true, UUID: uuid})
	if !isSCSI() {
		t.Error("the filter does not find the instance")
	}
}

func TestAmazonsFirmwareNeedsANewerHost(t *testing.T) {
	c := newCloud(t)
	c.givesPeripherals()
	c.hostOffers(model.FeatureHardware, model.FeaturePeripherals, model.FeatureKeptHardware)
	tag := []string{
		"TagSpecification.1.ResourceType", "instance",
		"TagSpecification.1.Tag.1.Key", model.TagEC2Identity, "TagSpecification.1.Tag.1.Value", model.IdentityAmazon,
	}

	c.fails("Unsupported", "upgrade the hosts", "RunInstances", append(tag, "ImageId", c.image, "MinCount", "1", "MaxCount", "1")...)

	c.hostOffers(model.FeatureHardware, model.FeaturePeripherals, model.FeatureKeptHardware, model.FeatureAmazonFirmware)
	c.wantPeripherals(c.running(tag...), model.Peripherals{AmazonFirmware: true})
}
