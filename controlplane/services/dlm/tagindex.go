package dlm

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.LifecyclePoliciesByOwner.All(c, store.Key(c.Account, c.Region)) {
			all[policyARN(row.Owned, row.ID)] = row.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		return t.Run("dlm:TagResource", &dlm.TagResourceRequest{ResourceArn: &t.ARN, Tags: tags})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		return t.Run("dlm:UntagResource", &dlm.UntagResourceRequest{ResourceArn: &t.ARN, TagKeys: keys})
	},
}
