package secretsmanager

import (
	"github.com/micacloud/mica/controlplane/api/action"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range ownSecrets(c) {
			if row.Deleted.IsZero() {
				all[row.ID] = row.Tags
			}
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		list := tagList(tags)
		return t.Run("secretsmanager:TagResource", &sm.TagResourceRequest{SecretId: &t.ARN, Tags: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		return t.Run("secretsmanager:UntagResource", &sm.UntagResourceRequest{SecretId: &t.ARN, TagKeys: keys})
	},
}
