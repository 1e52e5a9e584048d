package ec2_test

import (
	"bytes"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// kmsKey makes a key of the account.
func (c *cloud) kmsKey() *model.KMSKey {
	c.t.Helper()
	var k *model.KMSKey
	c.update(func(tx *store.Tx) (err error) {
		k, err = envelope.NewKey(tx, sealing, model.KMSKey{Owned: model.Owned{Account: c.account, Region: c.region}})
		return err
	})
	return k
}

func (c *cloud) disable(k *model.KMSKey, disabled bool) {
	c.update(func(tx *store.Tx) error {
		next := *store.KMSKeys.Get(tx, k.ID)
		next.Disabled = disabled
		return store.KMSKeys.Put(tx, &next)
	})
}

func (c *cloud) newVolume(params ...string) *model.Volume {
	c.t.Helper()
	v := ok[gen.Volume](c, "CreateVolume", append([]string{"AvailabilityZone", zoneA}, params...)...)
	return store.Volumes.Get(c.db.Stale(), *v.VolumeId)
}

// This test checks which KMS key encrypts each new resource, and which resources share a data key.
func TestEncryptedVolumes(t *testing.T) {
	c := newCloud(t)
	c.keepsSnapshots()
	k := c.kmsKey()
	plain, a := c.newVolume("Size", "1"), c.newVolume("Size", "1", "Encrypted", "true", "KmsKeyId", k.ID)
	if plain.KMSKey != "" || plain.DataKey != nil || a.KMSKey != k.ARN() {
		t.Fatalf("%+v, %+v", plain, a)
	}
	key, err := envelope.DataKey(c.db.Stale(), sealing, a.DataKey)
	if err != nil || len(key) != 32 || bytes.Contains(a.DataKey, key) {
		t.Fatalf("the data key: %d bytes, %v", len(key), err)
	}
	snap := func(v *model.Volume) *model.Snapshot {
		id := *ok[gen.Snapshot](c, "CreateSnapshot", "VolumeId", v.ID).SnapshotId
		c.tells(id, model.SnapshotCompleted)
		return store.Snapshots.Get(c.db.Stale(), id)
	}
	s := snap(a)
	b := c.newVolume("SnapshotId", s.ID)
	if s.KMSKey != k.ARN() || !bytes.Equal(s.Key, a.DataKey) || !bytes.Equal(b.DataKey, a.DataKey) || b.KMSKey != k.ARN() {
		t.Errorf("the snapshot %+v, and a volume of it %+v", s, b)
	}
	if next := snap(b); next.Parent != s.ID || next.Line != s.Line {
		t.Errorf("a snapshot of that volume shares nothing: %+v", next)
	}
	// Another KMS key starts a new lineage, which shares nothing.
	other := c.newVolume("SnapshotId", s.ID, "Encrypted", "true", "KmsKeyId", envelope.EBSAlias)
	if other.KMSKey == k.ARN() || bytes.Equal(other.DataKey, s.Key) || snap(other).Parent != "" {
		t.Errorf("under another key: %+v", other)
	}
	if got := ok[gen.DescribeVolumesResult](c, "DescribeVolumes", "Filter.1.Name", "encrypted", "Filter.1.Value.1", "true"); len(got.Volumes) != 3 || *got.Volumes[0].KmsKeyId == "" {
		t.Errorf("%d encrypted volumes", len(got.Volumes))
	}
	copied := func(of *model.Snapshot, params ...string) *model.Snapshot {
		id := *ok[gen.CopySnapshotResult](c, "CopySnapshot", append([]string{"SourceRegion", region, "SourceSnapshotId", of.ID}, params...)...).SnapshotId
		return store.Snapshots.Get(c.db.Stale(), id)
	}
	if x := copied(s, "Encrypted", "true", "KmsKeyId", k.ARN()); x.Parent != s.ID || x.Source != "" {
		t.Errorf("a copy under the same key: %+v", x)
	}
	p := snap(plain)
	x := copied(p, "Encrypted", "true")
	if x.Source != p.ID || x.Parent != "" || x.Line != x.ID || x.KMSKey == "" {
		t.Errorf("an encrypted copy of a plain one: %+v", x)
	}
	ok[gen.DeleteSnapshotResult](c, "DeleteSnapshot", "SnapshotId", p.ID)
	c.update(func(tx *store.Tx) error {
		if !lifecycle.HasDependents(tx, store.Snapshots.Get(tx, p.ID)) {
			t.Error("the source is taken away while it is copied")
		}
		return nil
	})
}

func TestEncryptionByDefault(t *testing.T) {
	c := newCloud(t)
	k := c.kmsKey()
	ok[gen.EnableEbsEncryptionByDefaultResult](c, "EnableEbsEncryptionByDefault")
	v := c.newVolume("Size", "1")
	if managed := envelope.Find(c.db.Stale(), me, region, envelope.EBSAlias); managed == nil || v.KMSKey != managed.ARN() || !managed.Managed {
		t.Errorf("%+v is under %+v", v, managed)
	}
	if got := *ok[gen.ModifyEbsDefaultKmsKeyIdResult](c, "ModifyEbsDefaultKmsKeyId", "KmsKeyId", k.ID).KmsKeyId; got != k.ARN() {
		t.Error(got)
	}
	i := c.row(c.running())
	if root := store.Volumes.Get(c.db.Stale(), i.RootVolume); root.KMSKey != k.ARN() || root.ImageDigest == "" {
		t.Errorf("the root of a launch: %+v", root)
	}
	c.as(other, region).fails("InvalidParameterValue", k.ID, "ModifyEbsDefaultKmsKeyId", "KmsKeyId", k.ID)
	ok[gen.DisableEbsEncryptionByDefaultResult](c, "DisableEbsEncryptionByDefault")
	ok[gen.ResetEbsDefaultKmsKeyIdResult](c, "ResetEbsDefaultKmsKeyId")
	if v := c.newVolume("Size", "1"); v.KMSKey != "" {
		t.Errorf("%+v", v)
	}
}

// Disabling a key blocks operations that need it, but does not affect running instances.
func TestDisabledKey(t *testing.T) {
	c := newCloud(t)
	k := c.kmsKey()
	mapping := []string{"BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.Encrypted", "true", "BlockDeviceMapping.1.Ebs.KmsKeyId", k.ID}
	runs, stopped := c.running(mapping...), c.stopped(mapping...)
	v := c.newVolume("Size", "1", "Encrypted", "true", "KmsKeyId", k.ID)
	c.disable(k, true)
	const code = "InvalidKMSKey.InvalidState"
	c.fails(code, "disabled", "AttachVolume", "VolumeId", v.ID, "InstanceId", runs, "Device", "/dev/sdf")
	c.fails(code, "disabled", "StartInstances", "InstanceId.1", stopped)
	c.fails(code, "disabled", "RunInstances", c.launch(mapping...)...)
	c.fails(code, "disabled", "CreateVolume", "AvailabilityZone", zoneA, "Size", "1", "Encrypted", "true", "KmsKeyId", k.ID)
	c.wantState(runs, "running")
	c.disable(k, false)
	ok[gen.VolumeAttachment](c, "AttachVolume", "VolumeId", v.ID, "InstanceId", runs, "Device", "/dev/sdf")
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", stopped)
}
