package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
)

func TestReplicationTagIsChecked(t *testing.T) {
	c := newCloud(t)
	tag := []string{"ResourceId.1", c.running(), "Tag.1.Key", "mica:replicate", "Tag.1.Value"}
	for _, value := range []string{"5m", " 1H ", "Off"} {
		ok[gen.CreateTagsResult](c, "CreateTags", append(tag, value)...)
	}
	for _, value := range []string{"10s", "25h", "yes"} {
		c.fails("InvalidParameterValue", "from 1m to 24h", "CreateTags", append(tag, value)...)
	}
}
