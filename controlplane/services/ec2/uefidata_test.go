package ec2_test

import (
	"encoding/base64"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/uefivars"
	"github.com/micacloud/mica/internal/test/require"
)

// An image supplies the initial UEFI variables, and an instance's host reports their current values.
func TestUefiData(t *testing.T) {
	c := newCloud(t)
	packed, err := uefivars.Pack([]uefivars.Variable{{Name: uefivars.PlatformKey, Attributes: 0x27, Data: []byte("key")}})
	require.NoError(t, err)
	data := base64.StdEncoding.EncodeToString(packed)
	snapshot := *ok[gen.DescribeImagesResult](c, "DescribeImages", "ImageId.1", c.image).Images[0].BlockDeviceMappings[0].Ebs.SnapshotId
	with := func(name, mode, data string) []string {
		return []string{"Name", name, "BootMode", mode, "UefiData", data, "RootDeviceName", "/dev/xvda", "BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.SnapshotId", snapshot}
	}
	c.fails("InvalidParameterCombination", "uefi", "RegisterImage", with("old", "legacy-bios", data)...)
	c.fails("InvalidParameterValue", "base64", "RegisterImage", with("damaged", "uefi", "?")...)
	c.fails("InvalidParameterValue", "AMZNUEFI", "RegisterImage", with("damaged", "uefi", "QU1aTlVF")...)
	id := *ok[gen.RegisterImageResult](c, "RegisterImage", with("with keys", "uefi", data)...).ImageId
	if got := ok[gen.ImageAttribute](c, "DescribeImageAttribute", "ImageId", id, "Attribute", "uefiData").UefiData; *got.Value != data {
		t.Errorf("the image has %q", *got.Value)
	}

	launch := func(image string) []string {
		return []string{"ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1"}
	}
	has := func(firmware ...string) {
		c.update(func(tx *store.Tx) error {
			h := *store.Hosts.Get(tx, "host-a1")
			h.Firmware = firmware
			return store.Hosts.Put(tx, &h)
		})
	}
	has(model.FirmwareUEFI) // a host of a release that would ignore the data
	c.fails("Unsupported", "UEFI", "RunInstances", launch(id)...)
	has(model.FirmwareUEFI, model.FirmwareVariables)
	instance := *ok[gen.Reservation](c, "RunInstances", launch(id)...).Instances[0].InstanceId
	got := ok[gen.GetInstanceUefiDataResult](c, "GetInstanceUefiData", "InstanceId", instance)
	if *got.InstanceId != instance || *got.UefiData != base64.StdEncoding.EncodeToString([]byte("host-a1 "+instance)) {
		t.Errorf("%+v", got)
	}
	old := *ok[gen.Reservation](c, "RunInstances", launch(c.image)...).Instances[0].InstanceId
	c.fails("UnsupportedOperation", "no UEFI variables", "GetInstanceUefiData", "InstanceId", old)
}
