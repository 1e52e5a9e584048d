package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
)

func TestStartOrderTagIsChecked(t *testing.T) {
	c := newCloud(t)
	tag := []string{"ResourceId.1", c.running(), "Tag.1.Key", "mica:start-order", "Tag.1.Value"}
	for _, value := range []string{"0", " 010 ", "9999"} {
		ok[gen.CreateTagsResult](c, "CreateTags", append(tag, value)...)
	}

	atLaunch := []string{"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "mica:start-order", "TagSpecification.1.Tag.1.Value"}
	for _, value := range []string{"", "-1", "10000", "1.5", "first"} {
		c.fails("InvalidParameterValue", "from 0 to 9999", "CreateTags", append(tag, value)...)
		c.fails("InvalidParameterValue", "from 0 to 9999", "RunInstances", c.launch(append(atLaunch, value)...)...)
	}
}
