package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestDataVolumesFollowTheCloudsSetting(t *testing.T) {
	c := newCloud(t)
	c.changeHost(func(h *model.Host) { h.Disks = 16 })
	mapping := func(more ...string) []string {
		return append([]string{"BlockDeviceMapping.1.DeviceName", "/dev/sdf", "BlockDeviceMapping.1.Ebs.VolumeSize", "1"}, more...)
	}
	want := func(deleted bool, what, id string) {
		t.Helper()
		if v := lifecycle.DataVolumes(c.db.Stale(), c.row(id)); len(v) != 1 || v[0].DeleteOnTermination != deleted {
			t.Errorf("%s: want one data volume with DeleteOnTermination=%t", what, deleted)
		}
	}
	image := func(name string) string {
		root := store.Images.Get(c.db.Stale(), c.image)
		return *ok[gen.RegisterImageResult](c, "RegisterImage", mapping("Name", name, "RootDeviceName", "/dev/xvda",
			"BlockDeviceMapping.2.DeviceName", "/dev/xvda", "BlockDeviceMapping.2.Ebs.SnapshotId", root.SnapshotID)...).ImageId
	}

	template := c.template("data", mapping("ImageId", c.image, "InstanceType", "t3.nano")...)
	older, olderImage := c.run(mapping()...), image("older")
	want(false, "an upgraded cloud", older)

	c.update(func(tx *store.Tx) error {
		return store.CloudSettings.Put(tx, &model.CloudSetting{Name: model.OptionDataVolumes.Name, Value: model.DataVolumesDelete})
	})
	want(false, "an existing volume", older)
	want(false, "an existing image", c.run("ImageId", olderImage))
	want(false, "a request that keeps it", c.run(mapping("BlockDeviceMapping.1.Ebs.DeleteOnTermination", "false")...))
	want(true, "a launch", c.run(mapping()...))
	want(true, "a template", c.run("LaunchTemplate.LaunchTemplateId", template))
	want(true, "a new image", c.run("ImageId", image("newer")))

	const config = "LaunchTemplateConfigs.1.LaunchTemplateSpecification."
	fleet := ok[gen.CreateFleetResult](c, "CreateFleet", "Type", "instant", config+"LaunchTemplateId", template, config+"Version", "1",
		"TargetCapacitySpecification.TotalTargetCapacity", "1", "TargetCapacitySpecification.DefaultTargetCapacityType", "on-demand")
	want(true, "a fleet", fleet.Instances[0].InstanceIds[0])
}
