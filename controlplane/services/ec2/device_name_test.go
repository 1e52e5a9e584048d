package ec2_test

import (
	"slices"
	"strconv"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// deviceMapping returns the parameters of the nth block device mapping. members are names and values in turn.
func deviceMapping(n int, device string, members ...string) []string {
	prefix := "BlockDeviceMapping." + strconv.Itoa(n) + "."
	out := []string{prefix + "DeviceName", device}
	for pair := range slices.Chunk(members, 2) {
		out = append(out, prefix+pair[0], pair[1])
	}
	return out
}

func TestBothNamesOfTheRootInALaunch(t *testing.T) {
	c := newCloud(t)
	xvda, sda1 := deviceMapping(1, "/dev/xvda", "Ebs.VolumeSize", "20"), deviceMapping(2, "/dev/sda1", "Ebs.VolumeSize", "30")
	for _, x := range []struct {
		want   string
		params []string
	}{
		{"/dev/xvda:30:attached", deviceMapping(1, "/dev/sda1", "Ebs.VolumeSize", "30")},
		{"/dev/xvda:3:attached", deviceMapping(1, "/dev/sda1", "NoDevice", "")},
		{"/dev/xvda:20:attached /dev/sda1:30:attached", slices.Concat(xvda, sda1)},
		{"/dev/xvda:20:attached", slices.Concat(xvda, sda1, []string{"BlockDeviceMapping.2.NoDevice", "1"})},
		{"/dev/xvda:30:attached", slices.Concat(xvda, sda1, []string{"BlockDeviceMapping.1.NoDevice", "1"})},
	} {
		if got := c.shown(c.running(x.params...)); got != x.want {
			t.Errorf("%q gave %s, want %s", x.params, got, x.want)
		}
	}
}

func TestBothNamesOfTheRootInAnInstance(t *testing.T) {
	c := newCloud(t)
	keep := deviceMapping(1, "/dev/sda1", "Ebs.DeleteOnTermination", "false")
	rootIsDeleted := func(id string) bool { return store.Volumes.Get(c.db.Stale(), c.row(id).RootVolume).DeleteOnTermination }
	both := c.running(slices.Concat(deviceMapping(1, "/dev/xvda", "Ebs.VolumeSize", "4"), deviceMapping(2, "/dev/sda1", "Ebs.VolumeSize", "5"))...)
	c.modify(both, keep...)
	id := c.stopped()
	c.modify(id, keep...)
	if !rootIsDeleted(both) || rootIsDeleted(id) {
		t.Error("/dev/sda1 must name the root, unless another volume has that name")
	}
	root := c.row(id).RootVolume
	ok[gen.VolumeAttachment](c, "DetachVolume", "VolumeId", root, "Device", "/dev/sda1")
	ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", root, "InstanceId", id, "Device", "/dev/sda1")
	if i := c.row(id); i.RootVolume != root || i.RootDevice != "/dev/sda1" {
		t.Errorf("the root is %q at %s", i.RootVolume, i.RootDevice)
	}
}

func TestDeviceNamesOfTheCSIDriver(t *testing.T) {
	c := newCloud(t)
	id := c.running()
	for _, device := range []string{"/dev/xvdaa", "/dev/xvdaz", "/dev/xvddx", "/dev/xvdb", "/dev/sdz", "/dev/sda2"} {
		ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", c.volume(), "InstanceId", id, "Device", device)
	}
	c.fails("InvalidParameterValue", "not a valid", "AttachVolume", "VolumeId", c.volume(), "InstanceId", id, "Device", "/dev/xvdea")
}

func TestRegisterImageMappings(t *testing.T) {
	c := newCloud(t)
	root := append(deviceMapping(1, "/dev/sda1", "Ebs.SnapshotId", store.Images.Get(c.db.Stale(), c.image).SnapshotID), "Name", "web")
	for _, value := range []string{"true", "false"} {
		c.fails("InvalidParameter", "encrypted flag", "RegisterImage", slices.Concat(root, []string{"BlockDeviceMapping.1.Ebs.Encrypted", value})...)
	}
	empty := deviceMapping(2, "/dev/sdf", "Ebs.VolumeSize", "1", "Ebs.Encrypted", "true")
	id := *ok[gen.RegisterImageResult](c, "RegisterImage", slices.Concat(root, empty)...).ImageId
	if i := store.Images.Get(c.db.Stale(), id); i.RootDevice != "/dev/xvda" || len(i.Devices) != 1 || !i.Devices[0].Encrypted {
		t.Errorf("the image has the root %s and the devices %+v", i.RootDevice, i.Devices)
	}
}

func TestDefaultRootSize(t *testing.T) {
	c := newCloud(t)
	for _, x := range []struct {
		diskGiB int64
		want    string
		params  []string
	}{
		{2, "/dev/xvda:8:attached", nil},
		{2, "/dev/xvda:2:attached", deviceMapping(1, "/dev/xvda", "Ebs.VolumeSize", "2")},
		{10, "/dev/xvda:10:attached", nil},
	} {
		name := "disk-" + strconv.FormatInt(x.diskGiB, 10)
		owner := model.Owned{Account: me, Region: region}
		id, err := c.register(ec2.LocalImage{Owner: owner, Name: name, Digest: name, VirtualBytes: x.diskGiB << 30, RootGiB: 8})
		require.NoError(t, err)
		if got := c.shown(c.running(append(x.params, "ImageId", id)...)); got != x.want {
			t.Errorf("%s with %q gave %s, want %s", name, x.params, got, x.want)
		}
	}
}
