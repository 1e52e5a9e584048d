package ec2_test

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// stored makes a snapshot that is completed.
func (c *cloud) stored(params ...string) string {
	c.t.Helper()
	c.keepsSnapshots()
	volume := *ok[gen.Volume](c, "CreateVolume", "AvailabilityZone", zoneA, "Size", "1").VolumeId
	c.update(func(tx *store.Tx) error {
		v := *store.Volumes.Get(tx, volume)
		v.State = model.VolumeAvailable
		return store.Volumes.Put(tx, &v)
	})
	id := *ok[gen.Snapshot](c, "CreateSnapshot", append(params, "VolumeId", volume)...).SnapshotId
	c.tells(id, model.SnapshotCompleted)
	return id
}

// retains creates a Recycle Bin rule for resources with a tag.
func (c *cloud) retains(resourceType, tag string) {
	c.update(func(tx *store.Tx) error {
		return store.RetentionRules.Put(tx, &model.RetentionRule{ID: ids.New("rule"), Owned: model.Owned{Account: me, Region: region}, ResourceType: resourceType, Days: 2, Of: []model.TagPair{{Key: tag, AnyValue: true}}})
	})
}

func (c *cloud) seen(params ...string) string {
	c.t.Helper()
	return list(ok[gen.DescribeSnapshotsResult](c, "DescribeSnapshots", params...).Snapshots, func(s *gen.Snapshot) string { return *s.SnapshotId })
}

func TestSharedSnapshots(t *testing.T) {
	c := newCloud(t)
	s := c.stored("TagSpecification.1.ResourceType", "snapshot", "TagSpecification.1.Tag.1.Key", "a", "TagSpecification.1.Tag.1.Value", "b")
	them := c.as(other, region)
	volume := []string{"SnapshotId", s, "AvailabilityZone", zoneA}
	share := func(op string, whom ...string) {
		t.Helper()
		ok[gen.ModifySnapshotAttributeResult](c, "ModifySnapshotAttribute", append(whom, "SnapshotId", s, "Attribute", "createVolumePermission", "OperationType", op)...)
	}
	them.fails("InvalidSnapshot.NotFound", s, "CreateVolume", volume...)
	share("add", "UserId.1", other)
	if got := them.seen("RestorableBy.1", "self"); got != s {
		t.Errorf("the other account sees %q", got)
	}
	if x := them.snapshot(s); len(x.Tags) != 0 || *x.OwnerId != me {
		t.Errorf("another's snapshot is shown as %+v", x)
	}
	if got := them.seen("Owner.1", "self"); got != "" {
		t.Errorf("of its own it has %q", got)
	}
	ok[gen.Volume](them, "CreateVolume", volume...)
	copied := *ok[gen.CopySnapshotResult](them, "CopySnapshot", "SourceSnapshotId", s, "SourceRegion", region).SnapshotId
	if x := them.snapshot(copied); *x.OwnerId != other {
		t.Errorf("the copy is %s's", *x.OwnerId)
	}
	image := *ok[gen.RegisterImageResult](them, "RegisterImage", "Name", "theirs", "RootDeviceName", "/dev/xvda", "BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.SnapshotId", s).ImageId
	c.fails("InvalidSnapshot.InUse", "another account", "DeleteSnapshot", "SnapshotId", s)
	ok[gen.DeregisterImageResult](them, "DeregisterImage", "ImageId", image)
	them.fails("InvalidSnapshot.NotFound", s, "DeleteSnapshot", "SnapshotId", s)

	share("remove", "UserId.1", other)
	them.fails("InvalidSnapshot.NotFound", s, "CreateVolume", volume...)
	share("add", "UserGroup.1", "all")
	ok[gen.Volume](them, "CreateVolume", volume...)
	ok[gen.EnableSnapshotBlockPublicAccessResult](c, "EnableSnapshotBlockPublicAccess", "State", "block-all-sharing")
	them.fails("InvalidSnapshot.NotFound", s, "CreateVolume", volume...)
	ok[gen.ResetSnapshotAttributeResult](c, "ResetSnapshotAttribute", "SnapshotId", s, "Attribute", "createVolumePermission")
	c.fails("OperationNotPermitted", "block public access is enabled", "ModifySnapshotAttribute", "SnapshotId", s, "OperationType", "add", "UserGroup.1", "all")
	ok[gen.DisableSnapshotBlockPublicAccessResult](c, "DisableSnapshotBlockPublicAccess")
	c.fails("InvalidUserID.Malformed", "12-digit", "ModifySnapshotAttribute", "SnapshotId", s, "OperationType", "add", "UserId.1", "bob")
}

func TestLockedSnapshots(t *testing.T) {
	c := newCloud(t)
	s := c.stored()
	lock := func(params ...string) string {
		t.Helper()
		return *ok[gen.LockSnapshotResult](c, "LockSnapshot", append(params, "SnapshotId", s)...).LockState
	}
	c.fails("InvalidParameterCombination", "either", "LockSnapshot", "SnapshotId", s, "LockMode", "governance", "LockDuration", "1", "ExpirationDate", "2099-01-01T00:00:00Z")
	c.fails("InvalidParameterCombination", "only in compliance mode", "LockSnapshot", "SnapshotId", s, "LockMode", "governance", "LockDuration", "1", "CoolOffPeriod", "1")
	if got := lock("LockMode", "compliance", "LockDuration", "1", "CoolOffPeriod", "1"); got != "compliance-cooloff" {
		t.Errorf("it is %s", got)
	}
	c.fails("OperationNotPermitted", "locked", "DeleteSnapshot", "SnapshotId", s)
	ok[gen.UnlockSnapshotResult](c, "UnlockSnapshot", "SnapshotId", s)
	if got := lock("LockMode", "compliance", "LockDuration", "2"); got != "compliance" {
		t.Errorf("it is %s", got)
	}
	c.fails("OperationNotPermitted", "compliance", "UnlockSnapshot", "SnapshotId", s)
	c.fails("OperationNotPermitted", "only be extended", "LockSnapshot", "SnapshotId", s, "LockMode", "compliance", "LockDuration", "1")
	c.fails("OperationNotPermitted", "only be extended", "LockSnapshot", "SnapshotId", s, "LockMode", "governance", "LockDuration", "9")
	lock("LockMode", "compliance", "LockDuration", "3")
	c.update(func(tx *store.Tx) error { // time passes
		row := *store.Snapshots.Get(tx, s)
		row.Completed, row.Lock.Created, row.Lock.Expires = row.Completed.AddDate(0, 0, -9), row.Lock.Created.AddDate(0, 0, -9), row.Lock.Expires.AddDate(0, 0, -9)
		return store.Snapshots.Put(tx, &row)
	})
	if got := *ok[gen.DescribeLockedSnapshotsResult](c, "DescribeLockedSnapshots").Snapshots[0].LockState; got != "expired" {
		t.Errorf("after its time it is %s", got)
	}
	ok[gen.DeleteSnapshotResult](c, "DeleteSnapshot", "SnapshotId", s)
}

func TestArchivedSnapshots(t *testing.T) {
	c := newCloud(t)
	s := c.stored()
	volume := []string{"SnapshotId", s, "AvailabilityZone", zoneA}
	ok[gen.ModifySnapshotTierResult](c, "ModifySnapshotTier", "SnapshotId", s, "StorageTier", "archive")
	c.fails("IncorrectState", "RestoreSnapshotTier", "CreateVolume", volume...)
	ok[gen.RestoreSnapshotTierResult](c, "RestoreSnapshotTier", "SnapshotId", s, "TemporaryRestoreDays", "1")
	ok[gen.Volume](c, "CreateVolume", volume...)
	if x := c.snapshot(s); *x.StorageTier != "archive" || x.RestoreExpiryTime == nil {
		t.Errorf("restored for a day it is %+v", x)
	}
	ok[gen.RestoreSnapshotTierResult](c, "RestoreSnapshotTier", "SnapshotId", s, "PermanentRestore", "true")
	if x := c.snapshot(s); *x.StorageTier != "standard" {
		t.Errorf("restored it is %+v", x)
	}
}

func TestRecycleBin(t *testing.T) {
	c := newCloud(t)
	c.retains(model.RetainSnapshots, "keep")
	gone, kept := c.stored(), c.stored("TagSpecification.1.ResourceType", "snapshot", "TagSpecification.1.Tag.1.Key", "keep", "TagSpecification.1.Tag.1.Value", "b")
	image := *ok[gen.RegisterImageResult](c, "RegisterImage", "Name", "mine", "RootDeviceName", "/dev/xvda", "BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.SnapshotId", kept).ImageId
	out := ok[gen.DeregisterImageResult](c, "DeregisterImage", "ImageId", image, "DeleteAssociatedSnapshots", "true")
	if len(out.DeleteSnapshotResults) != 1 || *out.DeleteSnapshotResults[0].ReturnCode != "success" {
		t.Errorf("deleted with the image: %+v", out.DeleteSnapshotResults)
	}
	ok[gen.DeleteSnapshotResult](c, "DeleteSnapshot", "SnapshotId", gone)
	binned := func() string {
		return list(ok[gen.ListSnapshotsInRecycleBinResult](c, "ListSnapshotsInRecycleBin").Snapshots, func(s *gen.SnapshotRecycleBinInfo) string { return *s.SnapshotId })
	}
	if got := binned(); got != kept {
		t.Errorf("the bin has %q, and not %q", got, kept)
	}
	for _, id := range []string{gone, kept} {
		c.fails("InvalidSnapshot.NotFound", id, "DescribeSnapshots", "SnapshotId.1", id)
		c.fails("InvalidSnapshot.NotFound", id, "CreateVolume", "SnapshotId", id, "AvailabilityZone", zoneA)
		c.fails("InvalidSnapshot.NotFound", id, "CreateTags", "ResourceId.1", id, "Tag.1.Key", "a", "Tag.1.Value", "b")
	}
	c.fails("InvalidSnapshot.NotFound", gone, "RestoreSnapshotFromRecycleBin", "SnapshotId", gone)
	ok[gen.RestoreSnapshotFromRecycleBinResult](c, "RestoreSnapshotFromRecycleBin", "SnapshotId", kept)
	c.snapshot(kept)
	ok[gen.DeleteSnapshotResult](c, "DeleteSnapshot", "SnapshotId", kept)
	empty := func(in time.Duration) {
		c.update(func(tx *store.Tx) error {
			for id := range lifecycle.RecycleBinIDs(tx) {
				return lifecycle.DeleteExpiredFromBin(tx, id, time.Now().Add(in))
			}
			return nil
		})
	}
	empty(47 * time.Hour)
	if binned() != kept {
		t.Error("it left the bin too early")
	}
	empty(49 * time.Hour)
	if binned() != "" {
		t.Error("it stays in the bin")
	}
	c.fails("InvalidSnapshot.NotFound", kept, "RestoreSnapshotFromRecycleBin", "SnapshotId", kept)
}
