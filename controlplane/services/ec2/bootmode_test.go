package ec2_test

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

// An image sets its instances' boot mode, and UEFI instances are placed on hosts that have UEFI firmware.
func TestBootMode(t *testing.T) {
	c := newCloud(t)
	image := func(mode string) string {
		id, err := c.register(ec2.LocalImage{Owner: model.Owned{Account: me, Region: region}, Name: "boots by " + mode, Digest: strings.Repeat("c", 64), VirtualBytes: 1 << 30, BootMode: mode})
		require.NoError(t, err)
		return id
	}
	uefi, either := image("uefi"), image("uefi-preferred")
	run := func(image string) *gen.Instance {
		t.Helper()
		return ok[gen.Reservation](c, "RunInstances", "ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1").Instances[0]
	}
	modes := func(i *gen.Instance) string { return *i.BootMode + " " + *i.CurrentInstanceBootMode }
	launch := []string{"ImageId", uefi, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1"}
	c.fails("Unsupported", "no host in the Availability Zone", "RunInstances", launch...)
	if got := modes(run(either)); got != "uefi-preferred legacy-bios" {
		t.Errorf("without UEFI anywhere: %s", got)
	}
	c.host("host-a2", zoneA, 64, 65536)
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-a2")
		h.Firmware = []string{model.FirmwareUEFI}
		return store.Hosts.Put(tx, &h)
	})
	if got := modes(run(either)); got != "uefi-preferred uefi" {
		t.Errorf("with UEFI: %s", got)
	}
	if got := modes(run(c.image)); got != "legacy-bios legacy-bios" {
		t.Errorf("an image that says nothing: %s", got)
	}
	i := run(uefi)
	row := store.Instances.Get(c.db.Stale(), *i.InstanceId)
	if b := store.Boots.Get(c.db.Stale(), model.BootID(row.ID, 1)); modes(i) != "uefi uefi" || b.Host != "host-a2" {
		t.Errorf("%s on %s", modes(i), b.Host)
	}
	found := ok[gen.DescribeInstancesResult](c, "DescribeInstances", "Filter.1.Name", "current-instance-boot-mode", "Filter.1.Value.1", "uefi", "Filter.2.Name", "boot-mode", "Filter.2.Value.1", "uefi")
	if len(found.Reservations) != 1 || *found.Reservations[0].Instances[0].InstanceId != *i.InstanceId {
		t.Errorf("found %+v", found.Reservations)
	}
	launch[3] = "t2.nano"
	c.fails("InvalidParameterValue", "does not support an AMI with a boot mode of UEFI", "RunInstances", launch...)
	if _, err := c.register(ec2.LocalImage{Owner: model.Owned{Account: me, Region: region}, Name: "bios", BootMode: "bios"}); err == nil {
		t.Error("an image boots by anything")
	}
}

// An account that may launch an image can register its content again, with another boot mode.
func TestRegisterImage(t *testing.T) {
	c := newCloud(t)
	snapshot := *ok[gen.DescribeImagesResult](c, "DescribeImages", "ImageId.1", c.image).Images[0].BlockDeviceMappings[0].Ebs.SnapshotId
	with := func(more ...string) []string {
		return append([]string{"Name", "by UEFI", "RootDeviceName", "/dev/sda1", "BlockDeviceMapping.1.DeviceName", "/dev/sda1", "BlockDeviceMapping.1.Ebs.SnapshotId", snapshot}, more...)
	}
	id := *ok[gen.RegisterImageResult](c, "RegisterImage", with("BootMode", "uefi", "Architecture", "x86_64", "VirtualizationType", "hvm", "EnaSupport", "true",
		"TagSpecification.1.ResourceType", "image", "TagSpecification.1.Tag.1.Key", "os", "TagSpecification.1.Tag.1.Value", "debian")...).ImageId
	i := ok[gen.DescribeImagesResult](c, "DescribeImages", "ImageId.1", id).Images[0]
	if *i.BootMode != "uefi" || *i.RootDeviceName != "/dev/sda1" || *i.BlockDeviceMappings[0].Ebs.SnapshotId != snapshot || *i.Public || len(i.Tags) != 1 {
		t.Errorf("%+v", i)
	}
	base, made := store.Images.Get(c.db.Stale(), c.image), store.Images.Get(c.db.Stale(), id)
	if made.Digest != base.Digest || made.VirtualBytes != base.VirtualBytes {
		t.Errorf("%+v is not of %+v", made, base)
	}
	c.fails("InvalidAMIName.Duplicate", id, "RegisterImage", with()...)
	c.fails("InvalidSnapshot.NotFound", "snap-0123456789abcdef0", "RegisterImage", with("BlockDeviceMapping.1.Ebs.SnapshotId", "snap-0123456789abcdef0")...)
	c.as(other, region).fails("InvalidSnapshot.NotFound", snapshot, "RegisterImage", with()...)
	c.fails("InvalidBlockDeviceMapping", "no snapshot", "RegisterImage", "Name", "nothing")
	c.fails("UnsupportedOperation", "S3", "RegisterImage", "Name", "old", "ImageLocation", "bucket/manifest")
}

// A TPM and Secure Boot require UEFI, and a host that supports them.
func TestTPMAndSecureBoot(t *testing.T) {
	c := newCloud(t)
	in := ec2.LocalImage{Owner: model.Owned{Account: me, Region: region}, Name: "measured", Digest: strings.Repeat("c", 64), VirtualBytes: 1 << 30, SecureBoot: true, TPM: "v2.0"}
	if _, err := c.register(in); !apierr.Is(err, "InvalidParameterCombination") {
		t.Errorf("by a BIOS: %v", err)
	}
	in.BootMode = "uefi"
	id, err := c.register(in)
	require.NoError(t, err)
	if i := ok[gen.DescribeImagesResult](c, "DescribeImages", "Filter.1.Name", "tpm-support", "Filter.1.Value.1", "v2.0").Images; len(i) != 1 || *i[0].TpmSupport != "v2.0" {
		t.Errorf("%+v", i)
	}
	launch := []string{"ImageId", id, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1"}
	has := func(firmware ...string) {
		c.update(func(tx *store.Tx) error {
			h := *store.Hosts.Get(tx, "host-a1")
			h.Firmware = firmware
			return store.Hosts.Put(tx, &h)
		})
	}
	has(model.FirmwareSecureBoot, model.FirmwareUEFI)
	c.fails("Unsupported", "swtpm", "RunInstances", launch...)
	has(model.FirmwareSecureBoot, model.FirmwareTPM, model.FirmwareUEFI)
	if i := ok[gen.Reservation](c, "RunInstances", launch...).Instances[0]; *i.TpmSupport != "v2.0" || *i.CurrentInstanceBootMode != "uefi" {
		t.Errorf("%+v", i)
	}
}
