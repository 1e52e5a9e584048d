package sns

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sns"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.TopicsByOwner.All(c, store.Key(c.Account, c.Region)) {
			all[row.ID] = row.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		list := kit.TagList(tags, func(key, value *string) *sns.Tag { return &sns.Tag{Key: key, Value: value} })
		return t.Run("sns:TagResource", &sns.TagResourceRequest{ResourceArn: &t.ARN, Tags: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		return t.Run("sns:UntagResource", &sns.UntagResourceRequest{ResourceArn: &t.ARN, TagKeys: keys})
	},
}
