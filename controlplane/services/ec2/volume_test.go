package ec2_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// volume makes an available volume in zone A.
func (c *cloud) volume(params ...string) string {
	c.t.Helper()
	return *ok[gen.Volume](c, "CreateVolume", append([]string{"AvailabilityZone", zoneA, "Size", "10"}, params...)...).VolumeId
}

func (c *cloud) showVolume(id string) *gen.Volume {
	c.t.Helper()
	return ok[gen.DescribeVolumesResult](c, "DescribeVolumes", "VolumeId.1", id).Volumes[0]
}

// wantVolume compares a volume's state, and that of its attachment, with "state attachment device".
func (c *cloud) wantVolume(id, want string) {
	c.t.Helper()
	v := c.showVolume(id)
	got := *v.State
	for _, a := range v.Attachments {
		got += " " + *a.State + " " + *a.Device
	}
	if got != want {
		c.t.Errorf("%s is %q, want %q", id, got, want)
	}
}

// told simulates the host's report that an instance has its desired disks attached.
func (c *cloud) told(instance string) { c.report(instance, model.PhaseRunning, "") }

func TestVolumeTypes(t *testing.T) {
	c := newCloud(t)
	for _, x := range []struct{ params, code, says string }{
		{"Size=10", "", "gp2 10 100 0"},
		{"Size=1000", "", "gp2 1000 3000 0"},
		{"Size=1 VolumeType=gp3 Iops=3000 Throughput=750", "", "gp3 1 3000 750"},
		{"Size=1 VolumeType=gp3", "", "gp3 1 3000 125"},
		{"Size=4 VolumeType=io2 Iops=2000", "", "io2 4 2000 0"},
		{"Size=4 VolumeType=io1 Iops=200", "", "io1 4 200 0"},
		{"Size=125 VolumeType=st1", "", "st1 125 0 0"},
		{"Size=1 VolumeType=standard", "", "standard 1 0 0"},
		{"VolumeType=gp3", "MissingParameter", "size/snapshot"},
		{"Size=10 VolumeType=gp9", "InvalidParameterValue", "gp9"},
		{"Size=10 VolumeType=gp2 Iops=0", "InvalidParameterCombination", "iops"},
		{"Size=10 VolumeType=io2", "InvalidParameterCombination", "iops"},
		{"Size=10 VolumeType=io1 Iops=100 Throughput=125", "InvalidParameterCombination", "throughput"},
		{"Size=10 VolumeType=gp3 Iops=3000 Throughput=751", "InvalidParameterValue", "ratio"},
		{"Size=10 VolumeType=gp3 Throughput=124", "InvalidParameterValue", "too low"},
		{"Size=10 VolumeType=gp3 Iops=5001", "InvalidParameterValue", "ratio"},
		{"Size=4 VolumeType=io1 Iops=201", "InvalidParameterValue", "ratio"},
		{"Size=4 VolumeType=io2 Iops=4004", "InvalidParameterValue", "ratio"},
		{"Size=0 VolumeType=gp3", "InvalidParameterValue", "too small"},
		{"Size=3 VolumeType=io1 Iops=100", "InvalidParameterValue", "too small"},
		{"Size=100 VolumeType=sc1", "InvalidParameterValue", "too small"},
		{"Size=1025 VolumeType=standard", "InvalidParameterValue", "too large"},
		{"Size=65537 VolumeType=gp3", "InvalidParameterValue", "too large"},
		{"Size=4 VolumeType=gp3 MultiAttachEnabled=true", "InvalidParameterCombination", "multiAttach"},
		{"Size=4 KmsKeyId=alias/none", "InvalidParameterDependency", "Encrypted"},
		{"Size=4 Encrypted=true KmsKeyId=alias/none", "InvalidParameterValue", "alias/none"},
		{"SnapshotId=snap-0123456789abcdef0", "InvalidSnapshot.NotFound", "snap-0123456789abcdef0"},
	} {
		params := append([]string{"AvailabilityZone", zoneA}, strings.FieldsFunc(x.params, func(r rune) bool { return r == ' ' || r == '=' })...)
		if x.code != "" {
			c.fails(x.code, x.says, "CreateVolume", params...)
			continue
		}
		made := ok[gen.Volume](c, "CreateVolume", params...)
		row := store.Volumes.Get(c.db.Stale(), *made.VolumeId)
		iops, throughput := row.Rates()
		if got := strings.Join([]string{row.Type, strconv.Itoa(row.SizeGiB), strconv.Itoa(iops), strconv.Itoa(throughput)}, " "); got != x.says || *made.State != "creating" {
			t.Errorf("%s: %s (%s), want %s", x.params, got, *made.State, x.says)
		}
		c.wantVolume(row.ID, "available")
	}
	c.fails("InvalidZone.NotFound", "nowhere", "CreateVolume", "AvailabilityZone", "nowhere", "Size", "1")
	c.fails("InvalidParameterValue", "instance", "CreateVolume", "AvailabilityZone", zoneA, "Size", "1", "TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "a")
	few := newCloudOf(t, map[string]int{"volumes-per-region": 1})
	few.volume()
	few.fails("VolumeLimitExceeded", "volumes", "CreateVolume", "AvailabilityZone", zoneA, "Size", "1")
}

// A volume created from an image's snapshot starts with the snapshot's content.
func TestVolumeOfASnapshot(t *testing.T) {
	c := newCloud(t)
	image := store.Images.Get(c.db.Stale(), c.image)
	v := ok[gen.Volume](c, "CreateVolume", "AvailabilityZone", zoneA, "SnapshotId", image.SnapshotID)
	if row := store.Volumes.Get(c.db.Stale(), *v.VolumeId); *v.Size != 3 || row.ImageDigest != image.Digest || *v.SnapshotId != image.SnapshotID {
		t.Errorf("%+v", row)
	}
	c.fails("InvalidParameterValue", "smaller", "CreateVolume", "AvailabilityZone", zoneA, "SnapshotId", image.SnapshotID, "Size", "2")
	c.as(other, region).fails("InvalidSnapshot.NotFound", "does not exist", "CreateVolume", "AvailabilityZone", zoneA, "SnapshotId", image.SnapshotID)
}

func TestAttachAndDetach(t *testing.T) {
	c := newCloud(t)
	i, v := c.running(), c.volume()
	c.fails("InvalidParameterValue", "not a valid EBS device", "AttachVolume", "VolumeId", v, "InstanceId", i, "Device", "/dev/sdi1")
	c.fails("InvalidParameterValue", "already in use", "AttachVolume", "VolumeId", v, "InstanceId", i, "Device", "/dev/sda1")
	c.fails("InvalidVolume.NotFound", "does not exist", "AttachVolume", "VolumeId", "vol-0123456789abcdef0", "InstanceId", i, "Device", "/dev/sdf")
	c.fails("InvalidVolume.ZoneMismatch", "zone", "AttachVolume", "VolumeId", *ok[gen.Volume](c, "CreateVolume", "AvailabilityZone", zoneB, "Size", "1").VolumeId, "InstanceId", i, "Device", "/dev/sdf")
	if a := ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", v, "InstanceId", i, "Device", "/dev/sdf"); *a.State != "attaching" || *a.InstanceId != i {
		t.Errorf("%+v", a)
	}
	c.wantVolume(v, "in-use attaching /dev/sdf")
	if at := store.Volumes.Get(c.db.Stale(), v).Host; at != "host-a1" {
		t.Errorf("the volume is on %q", at)
	}
	c.told(i)
	c.wantVolume(v, "in-use attached /dev/sdf")
	if got := list(c.describe(i).BlockDeviceMappings, func(m *gen.InstanceBlockDeviceMapping) string { return *m.DeviceName }); !strings.Contains(got, "/dev/sdf") {
		t.Errorf("the instance has %s", got)
	}
	second := c.volume()
	c.fails("VolumeInUse", "already attached", "AttachVolume", "VolumeId", v, "InstanceId", i, "Device", "/dev/sdg")
	c.fails("InvalidParameterValue", "already in use", "AttachVolume", "VolumeId", second, "InstanceId", i, "Device", "/dev/xvdf")
	c.fails("VolumeInUse", i, "DeleteVolume", "VolumeId", v)
	c.fails("InvalidAttachment.NotFound", "not attached", "DetachVolume", "VolumeId", v, "InstanceId", "i-0123456789abcdef0")
	c.fails("IncorrectState", "available", "DetachVolume", "VolumeId", second)
	c.fails("OperationNotPermitted", "root", "DetachVolume", "VolumeId", c.row(i).RootVolume)
	if d := ok[gen.VolumeAttachment](c, "DetachVolume", "VolumeId", v); *d.State != "detaching" || *d.Device != "/dev/sdf" {
		t.Errorf("%+v", d)
	}
	c.wantVolume(v, "in-use detaching /dev/sdf")
	c.told(i)
	c.wantVolume(v, "available")
	if got := ok[gen.DescribeVolumesResult](c, "DescribeVolumes", "VolumeId.1", v, "Filter.1.Name", "attachment.instance-id", "Filter.1.Value.1", i).Volumes; len(got) != 0 {
		t.Errorf("a filter on its attachment finds %v", got)
	}
	ok[gen.DeleteVolumeResult](c, "DeleteVolume", "VolumeId", second) // it never had a file
	c.fails("InvalidVolume.NotFound", "does not exist", "DeleteVolume", "VolumeId", second)
	ok[gen.DeleteVolumeResult](c, "DeleteVolume", "VolumeId", v)
	c.wantVolume(v, "deleting")
	c.update(func(tx *store.Tx) error {
		return lifecycle.ReportVolume(tx, "host-a1", lifecycle.VolumeReport{ID: v, State: lifecycle.VolumeDeleted})
	})
	c.fails("InvalidVolume.NotFound", "does not exist", "DescribeVolumes", "VolumeId.1", v)
}

// The root of a stopped instance is a volume like others.
func TestRootVolumeCanBeDetached(t *testing.T) {
	c := newCloud(t)
	i := c.stopped()
	root, device := c.row(i).RootVolume, c.row(i).RootDevice
	ok[gen.VolumeAttachment](c, "DetachVolume", "VolumeId", root)
	c.wantVolume(root, "available")
	c.fails("InvalidParameterValue", "does not have a volume attached at root", "StartInstances", "InstanceId.1", i)
	ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", root, "InstanceId", i, "Device", device)
	c.wantVolume(root, "in-use attached "+device)
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", i)
	c.told(i)
	c.wantState(i, "running")
}

// Volumes stay attached to a stopped instance, and survive termination unless DeleteOnTermination is set.
func TestVolumesOfAnInstancesLife(t *testing.T) {
	c := newCloud(t)
	c.host("host-a2", zoneA, 64, 65536)
	i, kept, gone := c.stopped(), c.volume(), c.volume()
	for device, v := range map[string]string{"/dev/sdf": kept, "/dev/sdg": gone} {
		ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", v, "InstanceId", i, "Device", device)
		c.wantVolume(v, "in-use attached "+device)
	}
	ok[gen.ModifyInstanceAttributeResult](c, "ModifyInstanceAttribute", "InstanceId", i, "BlockDeviceMapping.1.DeviceName", "/dev/sdg", "BlockDeviceMapping.1.Ebs.DeleteOnTermination", "true")
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", i)
	c.told(i)
	home := store.Volumes.Get(c.db.Stale(), c.row(i).RootVolume).Host
	if v := store.Volumes.Get(c.db.Stale(), kept); v.Host != home || !v.Made {
		t.Errorf("the volume is %+v, the root on %s", v, home)
	}
	ok[gen.TerminateInstancesResult](c, "TerminateInstances", "InstanceId.1", i)
	c.report(i, model.PhaseReleased, model.EndAsked)
	c.wantVolume(kept, "available")
	c.wantVolume(gone, "deleting detaching /dev/sdg")

	elsewhere := c.running()
	for store.Boots.Get(c.db.Stale(), model.BootID(elsewhere, 1)).Host == home {
		elsewhere = c.running()
	}
	c.fails("UnsupportedOperation", "different host", "AttachVolume", "VolumeId", kept, "InstanceId", elsewhere, "Device", "/dev/sdf")
	c.update(func(tx *store.Tx) error { // now the hosts can reach each other
		for _, id := range []string{"host-a1", "host-a2"} {
			h := *store.Hosts.Get(tx, id)
			h.Migration = id + ":7780"
			if err := store.Hosts.Put(tx, &h); err != nil {
				return err
			}
		}
		return nil
	})
	ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", kept, "InstanceId", elsewhere, "Device", "/dev/sdf")
	v := store.Volumes.Get(c.db.Stale(), kept)
	if v.From != home || v.Host == home || v.Moves != 1 {
		t.Errorf("%+v", v)
	}
	c.update(func(tx *store.Tx) error {
		return lifecycle.ReportVolume(tx, v.Host, lifecycle.VolumeReport{ID: kept, State: lifecycle.VolumeCreated, Arrived: 1})
	})
	if v = store.Volumes.Get(c.db.Stale(), kept); v.From != "" || !slices.Equal(v.Leftovers, []string{home}) {
		t.Errorf("%+v", v)
	}
	c.update(func(tx *store.Tx) error {
		return lifecycle.ReportVolume(tx, home, lifecycle.VolumeReport{ID: kept, State: lifecycle.VolumeDeleted})
	})
	c.told(elsewhere)
	c.wantVolume(kept, "in-use attached /dev/sdf")
	if v = store.Volumes.Get(c.db.Stale(), kept); len(v.Leftovers) != 0 {
		t.Errorf("%+v", v)
	}
}

// A volume's status shows the problems that its host reports.
func TestVolumeStatus(t *testing.T) {
	c := newCloud(t)
	i, v := c.running(), c.volume()
	ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", v, "InstanceId", i, "Device", "/dev/sdf")
	status := func() string {
		s := ok[gen.DescribeVolumeStatusResult](c, "DescribeVolumeStatus", "VolumeId.1", v).VolumeStatuses[0]
		return *s.VolumeStatus.Status + " " + list(s.VolumeStatus.Details, func(d *gen.VolumeStatusDetails) string { return *d.Name + ":" + *d.Status }) + list(s.Events, func(e *gen.VolumeStatusEvent) string { return " " + *e.Description })
	}
	report := func(r lifecycle.VolumeReport) {
		r.ID = v
		c.update(func(tx *store.Tx) error { return lifecycle.ReportVolume(tx, "host-a1", r) })
	}
	report(lifecycle.VolumeReport{State: lifecycle.VolumeFailed, Message: "the disk is full"})
	if got := status(); got != "impaired io-enabled:failed io-performance:not-applicable the disk is full" {
		t.Error(got)
	}
	report(lifecycle.VolumeReport{State: lifecycle.VolumeCreated})
	if got := status(); got != "ok io-enabled:passed io-performance:not-applicable" {
		t.Error(got)
	}
	auto := func() bool {
		return *ok[gen.DescribeVolumeAttributeResult](c, "DescribeVolumeAttribute", "VolumeId", v, "Attribute", "autoEnableIO").AutoEnableIO.Value
	}
	before := auto()
	ok[gen.ModifyVolumeAttributeResult](c, "ModifyVolumeAttribute", "VolumeId", v, "AutoEnableIO.Value", "true")
	if before || !auto() {
		t.Errorf("autoEnableIO was %v and is %v", before, auto())
	}
	ok[gen.EnableVolumeIOResult](c, "EnableVolumeIO", "VolumeId", v)
}

func TestModifyVolume(t *testing.T) {
	c := newCloud(t)
	i, v := c.running(), c.volume()
	c.fails("InvalidVolumeModification.NotFound", v, "DescribeVolumesModifications", "VolumeId.1", v)
	if got := ok[gen.DescribeVolumesModificationsResult](c, "DescribeVolumesModifications", "Filter.1.Name", "volume-id", "Filter.1.Value.1", v).VolumesModifications; len(got) != 0 {
		t.Errorf("%v", got)
	}
	modify := func(params ...string) string {
		m := ok[gen.ModifyVolumeResult](c, "ModifyVolume", append([]string{"VolumeId", v}, params...)...).VolumeModification
		return strings.Join([]string{*m.OriginalVolumeType, strconv.Itoa(int(*m.OriginalSize)), *m.TargetVolumeType, strconv.Itoa(int(*m.TargetSize)), strconv.Itoa(int(*m.TargetIops)), *m.ModificationState}, " ")
	}
	state := func() string {
		m := ok[gen.DescribeVolumesModificationsResult](c, "DescribeVolumesModifications", "VolumeId.1", v).VolumesModifications[0]
		return *m.ModificationState + " " + strconv.Itoa(int(*m.Progress))
	}
	if got := modify("VolumeType", "gp3"); got != "gp2 10 gp3 10 3000 modifying" || state() != "completed 100" {
		t.Errorf("%s, then %s", got, state())
	}
	if got := modify("Iops", "4000"); got != "gp3 10 gp3 10 4000 modifying" {
		t.Error(got)
	}
	ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", v, "InstanceId", i, "Device", "/dev/sdf")
	c.told(i)
	if got := modify("Size", "20"); got != "gp3 10 gp3 20 4000 modifying" || state() != "modifying 0" {
		t.Errorf("%s, then %s", got, state())
	}
	c.fails("IncorrectModificationState", "while", "ModifyVolume", "VolumeId", v, "Size", "21")
	for _, size := range []int{10, 20} {
		if state() != "modifying 0" {
			t.Errorf("%s before the guest sees %d GiB", state(), size)
		}
		c.update(func(tx *store.Tx) error {
			return lifecycle.ReportVolume(tx, "host-a1", lifecycle.VolumeReport{ID: v, State: lifecycle.VolumeCreated, SizeGiB: size})
		})
	}
	if state() != "completed 100" || *c.showVolume(v).Size != 20 {
		t.Errorf("%s, %d GiB", state(), *c.showVolume(v).Size)
	}
	c.fails("InvalidParameterValue", "smaller", "ModifyVolume", "VolumeId", v, "Size", "19")
	c.fails("MissingParameter", "size", "ModifyVolume", "VolumeId", v)
	c.fails("InvalidParameterCombination", "iops", "ModifyVolume", "VolumeId", v, "VolumeType", "io2")
	c.fails("InvalidVolume.NotFound", "does not exist", "ModifyVolume", "VolumeId", "vol-0123456789abcdef0", "Size", "9")
	c.fails("InvalidParameterValue", "boot volume", "ModifyVolume", "VolumeId", c.row(i).RootVolume, "VolumeType", "st1", "Size", "125")
}

// shown returns an instance's devices and their sizes, in the instance's order.
func (c *cloud) shown(instance string) string {
	c.t.Helper()
	return list(c.describe(instance).BlockDeviceMappings, func(m *gen.InstanceBlockDeviceMapping) string {
		return *m.DeviceName + ":" + strconv.Itoa(int(*c.showVolume(*m.Ebs.VolumeId).Size)) + ":" + *m.Ebs.Status
	})
}

// A launch creates the volumes that the image and the request specify.
func TestLaunchWithVolumes(t *testing.T) {
	c := newCloud(t)
	mapping := func(n int, device string, more ...string) []string {
		p := "BlockDeviceMapping." + strconv.Itoa(n) + "."
		out := []string{p + "DeviceName", device}
		for k := 0; k < len(more); k += 2 {
			out = append(out, p+more[k], more[k+1])
		}
		return out
	}
	snapshot := store.Images.Get(c.db.Stale(), c.image).SnapshotID
	i := c.run(slices.Concat(
		mapping(1, "/dev/sdg", "Ebs.SnapshotId", snapshot, "Ebs.DeleteOnTermination", "true"),
		mapping(2, "/dev/sdf", "Ebs.VolumeSize", "20", "Ebs.VolumeType", "io2", "Ebs.Iops", "2000"),
		mapping(3, "/dev/xvda", "Ebs.VolumeSize", "4", "Ebs.VolumeType", "io1", "Ebs.Iops", "150"),
		mapping(4, "/dev/sdc", "VirtualName", "ephemeral0"),
		[]string{"TagSpecification.1.ResourceType", "volume", "TagSpecification.1.Tag.1.Key", "a", "TagSpecification.1.Tag.1.Value", "b"},
	)...)
	if got := c.shown(i); got != "/dev/xvda:4:attaching /dev/sdf:20:attaching /dev/sdg:3:attaching" {
		t.Error(got)
	}
	c.told(i)
	if got := c.shown(i); got != "/dev/xvda:4:attached /dev/sdf:20:attached /dev/sdg:3:attached" {
		t.Error(got)
	}
	for _, v := range lifecycle.DataVolumes(c.db.Stale(), c.row(i)) {
		if v.Tags["a"] != "b" || v.Host != "host-a1" || v.DeleteOnTermination != (v.Device == "/dev/sdg") || (v.ImageDigest != "") != (v.Device == "/dev/sdg") {
			t.Errorf("%+v", v)
		}
	}

	image := *ok[gen.RegisterImageResult](c, "RegisterImage", slices.Concat([]string{"Name", "with volumes", "RootDeviceName", "/dev/sda1"},
		mapping(1, "/dev/sda1", "Ebs.SnapshotId", snapshot), mapping(2, "/dev/sdh", "Ebs.VolumeSize", "2", "Ebs.VolumeType", "gp3"), mapping(3, "/dev/sdi", "Ebs.VolumeSize", "4"))...).ImageId
	shown := ok[gen.DescribeImagesResult](c, "DescribeImages", "Filter.1.Name", "block-device-mapping.device-name", "Filter.1.Value.1", "/dev/sdh").Images
	if len(shown) != 1 || *shown[0].ImageId != image || len(shown[0].BlockDeviceMappings) != 3 || shown[0].BlockDeviceMappings[1].Ebs.SnapshotId != nil {
		t.Errorf("%+v", shown)
	}
	second := c.running(append(slices.Concat(mapping(1, "/dev/sdi", "NoDevice", ""), mapping(2, "/dev/sdh", "Ebs.VolumeSize", "5", "NoDevice", "0")), "ImageId", image)...)
	if got := c.shown(second); got != "/dev/sda1:3:attached /dev/sdh:5:attached" {
		t.Error(got)
	}
	c.fails("InvalidBlockDeviceMapping", "Use the image's device name", "RunInstances",
		c.launch(append(mapping(1, "/dev/xvdh", "Ebs.VolumeSize", "9"), "ImageId", image)...)...)
	c.fails("InvalidParameterDependency", "Encrypted", "RunInstances", c.launch(mapping(1, "/dev/sdf", "Ebs.VolumeSize", "9", "Ebs.KmsKeyId", "alias/none")...)...)
}
