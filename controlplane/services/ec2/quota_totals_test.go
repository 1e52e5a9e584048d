package ec2_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (c *cloud) setQuota(name string, limit int) {
	c.update(func(tx *store.Tx) error { return quota.Grant(tx, me, region, &quota.Quota{Name: name}, limit) })
}

func (c *cloud) wantQuotaUsage(name string, want int) {
	c.t.Helper()
	if got, _ := ec2.Usage(c.db.Stale(), ec2.StandardTypes(), me, region, &quota.Quota{Name: name}); got != want {
		c.t.Errorf("the usage of %s is %d, want %d", name, got, want)
	}
}

func TestMemoryQuota(t *testing.T) {
	inMarket(t, func(c *cloud) {
		refused := func(name string, params ...string) { c.fails("InstanceLimitExceeded", "memory-gib", name, params...) }
		c.setQuota("memory-gib", 4)
		grown := c.stopped()
		c.modify(grown, "InstanceType.Value", "t3.large")
		refused("StartInstances", "InstanceId.1", grown)
		reservation := *c.reservation("InstanceType", "t3.small").CapacityReservationId
		if n := len(c.reserve("MaxCount", "9").Instances); n != 2 {
			c.t.Errorf("%d instances of 1 GiB were launched beside a reservation of 2 GiB", n)
		}
		refused("RunInstances", c.launch("InstanceType", "t3.nano")...)
		refused("ModifyCapacityReservation", "CapacityReservationId", reservation, "InstanceCount", "2")
		refused("CreateCapacityReservation",
			"InstanceType", "t3.nano", "InstancePlatform", "Linux/UNIX", "AvailabilityZone", zoneA, "InstanceCount", "1")
		c.run("InstanceType", "t3.small") // in the reservation
		c.askSpot()
		c.wantRequests(time.Minute, "constraint-not-fulfillable:1")
		fleet := ok[gen.CreateFleetResult](c, "CreateFleet", instantFleet(c.template("web", "ImageId", c.image, "InstanceType", "t3.nano"), "1")...)
		if len(fleet.Errors) != 1 || *fleet.Errors[0].ErrorCode != "InstanceLimitExceeded" {
			c.t.Errorf("the fleet has %d errors, want InstanceLimitExceeded", len(fleet.Errors))
		}
		c.wantQuotaUsage("memory-gib", 4)
		c.setQuota("memory-gib", 5)
		c.wantRequests(time.Minute, "fulfilled:1")
	})
}

func TestVolumeQuotaCoversAllTypes(t *testing.T) {
	c := newCloud(t)
	refused := func(name string, params ...string) { c.fails("VolumeLimitExceeded", "volume-gib", name, params...) }
	c.setQuota("volume-gib", 30)
	c.retains("EBS_VOLUME", "keep")
	instance, volume := c.running(), c.volume("VolumeType", "gp3")
	binned := c.volume("VolumeType", "standard", "TagSpecification.1.ResourceType", "volume", "TagSpecification.1.Tag.1.Key", "keep")
	ok[gen.DeleteVolumeResult](c, "DeleteVolume", "VolumeId", binned)
	if n := len(c.reserve("MaxCount", "9").Instances); n != 2 {
		t.Errorf("%d instances with 3 GiB were launched into 7 GiB", n)
	}
	refused("RunInstances", c.launch()...)
	refused("CreateVolume", "AvailabilityZone", zoneA, "Size", "2", "VolumeType", "gp2")
	refused("ModifyVolume", "VolumeId", volume, "Size", "12", "VolumeType", "gp2")
	refused("CreateReplaceRootVolumeTask", "InstanceId", instance)
	ok[gen.ModifyVolumeResult](c, "ModifyVolume", "VolumeId", volume, "Size", "11", "VolumeType", "gp2")
	ok[gen.RestoreVolumeFromRecycleBinResult](c, "RestoreVolumeFromRecycleBin", "VolumeId", binned)
	c.wantQuotaUsage("volume-gib", 30)
}

func TestSnapshotQuotas(t *testing.T) {
	for name, each := range map[string]int{"snapshots-per-region": 1, "snapshot-gib": 3} {
		c := newCloud(t)
		c.imports()
		refused := func(name string, params ...string) { c.fails("SnapshotLimitExceeded", "", name, params...) }
		c.setQuota(name, 2*each)
		c.retains("EBS_SNAPSHOT", "keep")
		instance := c.running()
		twoDisks := c.running("BlockDeviceMapping.1.DeviceName", "/dev/sdf", "BlockDeviceMapping.1.Ebs.VolumeSize", "1")
		root, image := c.row(instance).RootVolume, *ok[gen.CreateImageResult](c, "CreateImage", "InstanceId", instance, "Name", "one").ImageId
		first := store.Images.Get(c.db.Stale(), image).SnapshotID
		c.tells(first, model.SnapshotCompleted)
		refused("CreateImage", "InstanceId", twoDisks, "Name", "two")
		refused("CreateSnapshots", "InstanceSpecification.InstanceId", twoDisks)
		binned := *ok[gen.Snapshot](c, "CreateSnapshot", "VolumeId", root,
			"TagSpecification.1.ResourceType", "snapshot", "TagSpecification.1.Tag.1.Key", "keep").SnapshotId
		c.tells(binned, model.SnapshotCompleted)
		ok[gen.DeleteSnapshotResult](c, "DeleteSnapshot", "SnapshotId", binned)
		refused("CreateSnapshot", "VolumeId", root)
		refused("CopySnapshot", "SourceRegion", region, "SourceSnapshotId", first)
		refused("CopyImage", "SourceRegion", region, "SourceImageId", image, "Name", "copy")
		refused("ImportImage", "DiskContainer.1.Url", diskURL)
		ok[gen.RestoreSnapshotFromRecycleBinResult](c, "RestoreSnapshotFromRecycleBin", "SnapshotId", binned)
		c.wantQuotaUsage(name, 2*each)
	}
}

func TestAnImportFailsWhenItsSizeExceedsTheQuota(t *testing.T) {
	for size, used := range map[int]int{10: 10, 11: 0} {
		c := newCloud(t)
		c.imports()
		c.setQuota("snapshot-gib", 10)
		id := *ok[gen.ImportImageResult](c, "ImportImage", "DiskContainer.1.Url", diskURL).ImportTaskId
		for _, state := range []model.SnapshotState{model.SnapshotPending, model.SnapshotCompleted} {
			r := lifecycle.SnapshotReport{ID: c.task(id).Disks[0].Snapshot, State: state, Progress: 5, SizeGiB: size}
			c.update(func(tx *store.Tx) error {
				return errors.Join(lifecycle.CheckImportQuota(tx, "host-a1", r, ec2.SnapshotQuota(nil)), lifecycle.ReportSnapshot(tx, "host-a1", r))
			})
		}
		if task := c.task(id); strings.Contains(task.Message, "quota of 10 GiB") != (used == 0) {
			t.Errorf("a disk of %d GiB: %+v", size, task)
		}
		c.wantQuotaUsage("snapshot-gib", used)
	}
}
