package ec2_test

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// keepsSnapshots gives all hosts a repository.
func (c *cloud) keepsSnapshots() {
	c.update(func(tx *store.Tx) error {
		for h := range store.Hosts.List(tx) {
			next := *h
			next.Repository, next.Up = "repo-1", true
			if err := store.Hosts.Put(tx, &next); err != nil {
				return err
			}
		}
		return nil
	})
}

// tells reports a snapshot's state, as its host would.
func (c *cloud) tells(id string, state model.SnapshotState) {
	c.update(func(tx *store.Tx) error {
		return lifecycle.ReportSnapshot(tx, store.Snapshots.Get(tx, id).Host, lifecycle.SnapshotReport{ID: id, State: state, Progress: 40, Message: "why"})
	})
}

func (c *cloud) snapshot(id string) *gen.Snapshot {
	c.t.Helper()
	return ok[gen.DescribeSnapshotsResult](c, "DescribeSnapshots", "SnapshotId.1", id).Snapshots[0]
}

func TestSnapshots(t *testing.T) {
	c := newCloud(t)
	i := c.running()
	volume := c.row(i).RootVolume
	c.fails("Unsupported", "no snapshot repository", "CreateSnapshot", "VolumeId", volume)
	c.keepsSnapshots()
	create := func() string {
		return *ok[gen.Snapshot](c, "CreateSnapshot", "VolumeId", volume, "TagSpecification.1.ResourceType", "snapshot", "TagSpecification.1.Tag.1.Key", "a", "TagSpecification.1.Tag.1.Value", "b").SnapshotId
	}
	first := create()
	if s := c.snapshot(first); *s.State != "pending" || *s.VolumeId != volume || len(s.Tags) != 1 {
		t.Errorf("a new one: %+v", s)
	}
	c.tells(first, model.SnapshotPending)
	if s := c.snapshot(first); *s.Progress != "40%" {
		t.Errorf("progress %s", *s.Progress)
	}
	c.tells(first, model.SnapshotCompleted)
	if s := c.snapshot(first); *s.State != "completed" || *s.Progress != "100%" {
		t.Errorf("a completed one: %s %s", *s.State, *s.Progress)
	}
	// The next snapshot builds on the first. The first stays intact until the next completes, even if it is deleted.
	second := create()
	ok[gen.DeleteSnapshotResult](c, "DeleteSnapshot", "SnapshotId", first)
	c.fails("InvalidSnapshot.NotFound", first, "DescribeSnapshots", "SnapshotId.1", first)
	c.fails("InvalidSnapshot.NotFound", first, "DeleteSnapshot", "SnapshotId", first)
	c.update(func(tx *store.Tx) error {
		a, b := store.Snapshots.Get(tx, first), store.Snapshots.Get(tx, second)
		if b.Parent != first || b.Line != a.Line || string(b.Key) != string(a.Key) || !lifecycle.HasDependents(tx, a) {
			t.Errorf("%+v does not follow %+v", b, a)
		}
		return nil
	})
	c.tells(second, model.SnapshotError)
	if s := c.snapshot(second); *s.State != "error" || *s.StateMessage != "why" {
		t.Errorf("a failed one: %+v", s)
	}
	c.update(func(tx *store.Tx) error {
		if lifecycle.HasDependents(tx, store.Snapshots.Get(tx, first)) {
			t.Error("it is still followed")
		}
		return nil
	})
	c.tells(first, model.SnapshotDeleted)
	c.update(func(tx *store.Tx) error {
		if store.Snapshots.Get(tx, first) != nil {
			t.Error("the row of one of which nothing is left stays")
		}
		return nil
	})
	c.fails("InvalidParameterValue", "description", "CreateSnapshot", "VolumeId", volume, "Description", strings.Repeat("x", 256))
}

func TestCreateImage(t *testing.T) {
	c := newCloud(t)
	i := c.running()
	c.keepsSnapshots()
	c.fails("InvalidAMIName.Malformed", "between 3", "CreateImage", "InstanceId", i, "Name", "ab")
	made := *ok[gen.CreateImageResult](c, "CreateImage", "InstanceId", i, "Name", "web").ImageId
	if n := c.row(i).RebootCount; n != 1 {
		t.Errorf("it was rebooted %d times", n)
	}
	c.fails("InvalidAMIName.Duplicate", made, "CreateImage", "InstanceId", i, "Name", "web")
	show := func() *gen.Image {
		return ok[gen.DescribeImagesResult](c, "DescribeImages", "ImageId.1", made).Images[0]
	}
	snapshot := *show().BlockDeviceMappings[0].Ebs.SnapshotId
	if state := *show().State; state != "pending" {
		t.Errorf("a new one is %s", state)
	}
	c.fails("InvalidAMIID.Unavailable", made, "RunInstances", "ImageId", made, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1")
	c.tells(snapshot, model.SnapshotCompleted)
	if state := *show().State; state != "available" {
		t.Errorf("a whole one is %s", state)
	}
	c.fails("InvalidSnapshot.InUse", made, "DeleteSnapshot", "SnapshotId", snapshot)
	ok[gen.DeregisterImageResult](c, "DeregisterImage", "ImageId", made)
	ok[gen.DeleteSnapshotResult](c, "DeleteSnapshot", "SnapshotId", snapshot)
	ok[gen.CreateImageResult](c, "CreateImage", "InstanceId", i, "Name", "web", "NoReboot", "true")
	if n := c.row(i).RebootCount; n != 1 {
		t.Errorf("without a reboot it was rebooted: %d", n)
	}
}

// TestOfAllVolumes checks that the snapshots of an instance's volumes are taken at one point in time, and that an image
// created from them launches instances with the same volumes.
func TestOfAllVolumes(t *testing.T) {
	c := newCloud(t)
	c.keepsSnapshots()
	run := func(image string, more ...string) string {
		t.Helper()
		return *ok[gen.Reservation](c, "RunInstances", append([]string{"ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1"}, more...)...).Instances[0].InstanceId
	}
	i := c.running("BlockDeviceMapping.1.DeviceName", "/dev/sdf", "BlockDeviceMapping.1.Ebs.VolumeSize", "3", "BlockDeviceMapping.2.DeviceName", "/dev/sdg", "BlockDeviceMapping.2.Ebs.VolumeSize", "2")
	data := map[string]string{}
	c.update(func(tx *store.Tx) error {
		for v := range store.VolumesByInstance.All(tx, i) {
			data[v.Device] = v.ID
		}
		return nil
	})
	root := c.row(i).RootVolume
	c.fails("InvalidParameterValue", "ExcludeBootVolume", "CreateSnapshots", "InstanceSpecification.InstanceId", i, "InstanceSpecification.ExcludeDataVolumeId.1", root)
	made := ok[gen.CreateSnapshotsResult](c, "CreateSnapshots", "InstanceSpecification.InstanceId", i, "InstanceSpecification.ExcludeDataVolumeId.1", data["/dev/sdg"]).Snapshots
	if len(made) != 2 || *made[0].VolumeId != root || *made[1].VolumeId != data["/dev/sdf"] {
		t.Fatalf("%+v", made)
	}
	c.update(func(tx *store.Tx) error {
		if a, b := store.Snapshots.Get(tx, *made[0].SnapshotId), store.Snapshots.Get(tx, *made[1].SnapshotId); a.Moment == "" || a.Moment != b.Moment {
			t.Errorf("%+v and %+v are of two moments", a, b)
		}
		return nil
	})
	image := *ok[gen.CreateImageResult](c, "CreateImage", "InstanceId", i, "Name", "all", "BlockDeviceMapping.1.DeviceName", "/dev/sdg", "BlockDeviceMapping.1.NoDevice", "",
		"BlockDeviceMapping.2.DeviceName", "/dev/sdh", "BlockDeviceMapping.2.Ebs.VolumeSize", "5").ImageId
	show := func() *gen.Image {
		return ok[gen.DescribeImagesResult](c, "DescribeImages", "ImageId.1", image).Images[0]
	}
	var parts []string
	for _, m := range show().BlockDeviceMappings {
		if m.Ebs.SnapshotId != nil {
			parts = append(parts, *m.Ebs.SnapshotId)
		}
	}
	if len(parts) != 2 || len(show().BlockDeviceMappings) != 3 {
		t.Fatalf("the image has %+v", show().BlockDeviceMappings)
	}
	c.tells(parts[0], model.SnapshotCompleted)
	if state := *show().State; state != "pending" {
		t.Errorf("with one of two snapshots it is %s", state)
	}
	c.tells(parts[1], model.SnapshotCompleted)
	if state := *show().State; state != "available" {
		t.Errorf("with all of its snapshots it is %s", state)
	}
	c.fails("InvalidSnapshot.InUse", image, "DeleteSnapshot", "SnapshotId", parts[1])
	copied := run(image)
	c.update(func(tx *store.Tx) error {
		sizes := map[string]int{}
		for v := range store.VolumesByInstance.All(tx, copied) {
			sizes[v.Device] = v.SizeGiB
			if (v.SnapshotID != "") != (v.Device != "/dev/sdh") {
				t.Errorf("%s is of the snapshot %q", v.Device, v.SnapshotID)
			}
		}
		if len(sizes) != 3 || sizes["/dev/sdf"] != 3 || sizes["/dev/sdh"] != 5 {
			t.Errorf("its instance has %v", sizes)
		}
		return nil
	})
	c.tells(*made[0].SnapshotId, model.SnapshotCompleted)
	registered := *ok[gen.RegisterImageResult](c, "RegisterImage", "Name", "mine", "RootDeviceName", "/dev/xvda", "BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.SnapshotId", *made[0].SnapshotId).ImageId
	run(registered)
}

// TestSnapshotOfANewVolume checks that a snapshot assigns a host to a volume that was never attached.
func TestSnapshotOfANewVolume(t *testing.T) {
	c := newCloud(t)
	c.keepsSnapshots()
	v := ok[gen.Volume](c, "CreateVolume", "AvailabilityZone", zoneA, "Size", "1")
	s := ok[gen.Snapshot](c, "CreateSnapshot", "VolumeId", *v.VolumeId)
	c.tells(*s.SnapshotId, model.SnapshotCompleted)
	if s := c.snapshot(*s.SnapshotId); *s.State != "completed" {
		t.Errorf("%+v", s)
	}
}

// TestLaunchesGoWhereTheirSnapshotIs has two hosts. At first only one can reach the snapshot, and later neither can.
func TestLaunchesGoWhereTheirSnapshotIs(t *testing.T) {
	c := newCloud(t)
	c.keepsSnapshots()
	s := *ok[gen.Snapshot](c, "CreateSnapshot", "VolumeId", c.row(c.running()).RootVolume).SnapshotId
	c.tells(s, model.SnapshotCompleted)
	image := *ok[gen.RegisterImageResult](c, "RegisterImage", "Name", "mine", "RootDeviceName", "/dev/xvda", "BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.SnapshotId", s).ImageId
	only := ""
	keep := func(one bool) {
		c.update(func(tx *store.Tx) error {
			for h := range store.Hosts.List(tx) {
				next := *h
				next.Repository = "repo-2"
				if one && (only == "" || only == h.ID) {
					next.Repository, only = "repo-1", h.ID
				}
				if err := store.Hosts.Put(tx, &next); err != nil {
					return err
				}
			}
			return nil
		})
	}
	keep(true)
	launch := []string{"ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1"}
	for range 4 {
		i := c.row(*ok[gen.Reservation](c, "RunInstances", launch...).Instances[0].InstanceId)
		if host := lifecycle.Boot(c.db.Stale(), i).Host; host != only {
			t.Errorf("it is on %s, and only %s reaches the snapshot", host, only)
		}
	}
	keep(false)
	c.fails("InsufficientInstanceCapacity", s, "RunInstances", launch...)
}

func TestCopySnapshot(t *testing.T) {
	c := newCloud(t)
	c.keepsSnapshots()
	of := *ok[gen.Snapshot](c, "CreateSnapshot", "VolumeId", c.row(c.running()).RootVolume).SnapshotId
	c.fails("IncorrectState", of, "CopySnapshot", "SourceSnapshotId", of, "SourceRegion", region)
	c.tells(of, model.SnapshotCompleted)
	c.fails("InvalidSnapshot.NotFound", of, "CopySnapshot", "SourceSnapshotId", of, "SourceRegion", "elsewhere")
	made := *ok[gen.CopySnapshotResult](c, "CopySnapshot", "SourceSnapshotId", of, "SourceRegion", region, "Description", "kept").SnapshotId
	ok[gen.DeleteSnapshotResult](c, "DeleteSnapshot", "SnapshotId", of)
	c.update(func(tx *store.Tx) error {
		if !lifecycle.HasDependents(tx, store.Snapshots.Get(tx, of)) {
			t.Error("what is being copied may be removed")
		}
		return nil
	})
	c.tells(made, model.SnapshotCompleted)
	if s := c.snapshot(made); *s.State != "completed" || *s.VolumeId != "vol-ffffffff" || *s.Description != "kept" {
		t.Errorf("%+v", s)
	}
}
