package kms

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.KMSKeysByOwner.All(c, store.Key(c.Account, c.Region)) {
			if !row.Managed {
				all[row.ARN()] = row.Tags
			}
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		list := kit.TagList(tags, func(key, value *string) *kms.Tag { return &kms.Tag{TagKey: key, TagValue: value} })
		return t.Run("kms:TagResource", &kms.TagResourceRequest{KeyId: &t.ARN, Tags: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		return t.Run("kms:UntagResource", &kms.UntagResourceRequest{KeyId: &t.ARN, TagKeys: keys})
	},
}
