package rbin

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/rbin"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.RetentionRulesByOwner.All(c, store.Key(c.Account, c.Region)) {
			all[ruleARN(c, row.ID)] = row.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		list := kit.TagList(tags, func(key, value *string) *rbin.Tag { return &rbin.Tag{Key: key, Value: value} })
		return t.Run("rbin:TagResource", &rbin.TagResourceRequest{ResourceArn: &t.ARN, Tags: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		return t.Run("rbin:UntagResource", &rbin.UntagResourceRequest{ResourceArn: &t.ARN, TagKeys: keys})
	},
}
