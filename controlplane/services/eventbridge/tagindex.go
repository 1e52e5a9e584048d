package eventbridge

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.EventRules.Prefix(c, store.Key(c.Account, c.Region, "")) {
			all[ruleARN(c, row.Name)] = row.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		list := kit.TagList(tags, func(key, value *string) *events.Tag { return &events.Tag{Key: key, Value: value} })
		return t.Run("events:TagResource", &events.TagResourceRequest{ResourceARN: &t.ARN, Tags: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		return t.Run("events:UntagResource", &events.UntagResourceRequest{ResourceARN: &t.ARN, TagKeys: keys})
	},
}
