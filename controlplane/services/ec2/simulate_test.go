package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestSimulateTagIsValidated(t *testing.T) {
	c := newCloud(t)
	id := c.running()
	image := store.Instances.Get(c.db.Stale(), id).ImageID

	c.fails("InvalidParameterValue", "Expecting hang", "CreateTags", "ResourceId.1", id, "Tag.1.Key", model.TagSimulate, "Tag.1.Value", "hung")
	c.fails("InvalidParameterValue", "Expecting hang", "RunInstances", "ImageId", image, "MinCount", "1", "MaxCount", "1",
		"TagSpecification.1.ResourceType", "instance",
		"TagSpecification.1.Tag.1.Key", model.TagSimulate, "TagSpecification.1.Tag.1.Value", "hung")

	ok[gen.CreateTagsResult](c, "CreateTags", "ResourceId.1", id, "Tag.1.Key", model.TagSimulate, "Tag.1.Value", model.SimulateHang)
}
