package cloudtrail

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudtrail"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.Trails.Prefix(c, store.Key(c.Account, c.Region, "")) {
			all[trailARN(row)] = row.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		list := kit.TagList(tags, func(key, value *string) *cloudtrail.Tag { return &cloudtrail.Tag{Key: key, Value: value} })
		return t.Run("cloudtrail:AddTags", &cloudtrail.AddTagsRequest{ResourceId: &t.ARN, TagsList: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		list := kit.Map(keys, func(key string) *cloudtrail.Tag { return &cloudtrail.Tag{Key: &key} })
		return t.Run("cloudtrail:RemoveTags", &cloudtrail.RemoveTagsRequest{ResourceId: &t.ARN, TagsList: list})
	},
}
