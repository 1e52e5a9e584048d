package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A terminated instance's root volume is hidden from its owner, but stays on its host until the Recycle Bin's retention
// period ends.
func TestVolumesInTheRecycleBin(t *testing.T) {
	c := newCloud(t)
	c.retains(model.RetainVolumes, "keep")
	id := c.running("TagSpecification.1.ResourceType", "volume", "TagSpecification.1.Tag.1.Key", "keep")
	root := c.row(id).RootVolume
	row := func() *model.Volume { return store.Volumes.Get(c.db.Stale(), root) }
	ok[gen.TerminateInstancesResult](c, "TerminateInstances", "InstanceId.1", id)
	c.report(id, model.PhaseReleased, model.EndAsked)
	c.fails("InvalidVolume.NotFound", "", "DescribeVolumes", "VolumeId.1", root)
	c.fails("InvalidVolume.NotFound", "", "DeleteVolume", "VolumeId", root)
	c.as(other, region).fails("InvalidVolume.NotFound", "", "RestoreVolumeFromRecycleBin", "VolumeId", root)
	if v := row(); v.State != model.VolumeAvailable || !v.Made {
		t.Fatalf("in the bin: %+v", v)
	}
	ok[gen.RestoreVolumeFromRecycleBinResult](c, "RestoreVolumeFromRecycleBin", "VolumeId", root)
	ok[gen.DeleteVolumeResult](c, "DeleteVolume", "VolumeId", root)
	for days, want := range []model.VolumeState{model.VolumeAvailable, model.VolumeAvailable, model.VolumeDeleting} {
		c.update(func(tx *store.Tx) error {
			return lifecycle.DeleteExpiredFromBin(tx, root, tx.Now().AddDate(0, 0, days))
		})
		if got := row().State; got != want {
			t.Errorf("after %d of 2 days it is %s", days, got)
		}
	}
}
