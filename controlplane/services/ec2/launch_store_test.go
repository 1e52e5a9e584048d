package ec2_test

import (
	"slices"
	"testing"
)

func TestALaunchNamesItsScratchDisks(t *testing.T) {
	c := newCloud(t)
	id := c.run(
		"BlockDeviceMapping.1.DeviceName", "/dev/sdc", "BlockDeviceMapping.1.VirtualName", "ephemeral1",
		"BlockDeviceMapping.2.DeviceName", "/dev/sdd", "BlockDeviceMapping.2.VirtualName", "ephemeral99999999")

	if got := c.row(id).StoreDevices; !slices.Equal(got, []string{"", "/dev/sdc"}) {
		t.Errorf("the names are %q", got)
	}
}
