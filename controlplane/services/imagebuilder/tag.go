package imagebuilder

import (
	"maps"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var taggable = kit.Taggable[model.BuilderResource]{
	Rule: kit.TagRule{Invalid: "InvalidParameterException"}, Table: store.BuilderResources, Find: findExact,
	Tags: func(r *model.BuilderResource) *model.Tags { return &r.Tags },
}

// tagList joins sets of tags. Later sets win.
func tagList(sets ...map[string]string) []wire.Tag {
	all := model.Tags{}
	for _, tags := range sets {
		maps.Copy(all, tags)
	}
	return kit.TagList(all, func(key, value *string) wire.Tag { return wire.Tag{Key: key, Value: value} })
}

// ec2Tags is tagList for a request to EC2.
func ec2Tags(sets ...map[string]string) []value.Map {
	return kit.Map(tagList(sets...), func(t wire.Tag) value.Map { return value.Map{"Key": *t.Key, "Value": *t.Value} })
}

// checkTags checks tags that a build will put on other resources.
func checkTags(tags map[string]string) error {
	_, err := taggable.Rule.Add(nil, tagList(tags))
	return err
}

var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for r := range store.BuilderResourcesByOwner.All(c, store.Key(c.Account, c.Region)) {
			all[r.ID] = r.Tags
		}
	},
}
