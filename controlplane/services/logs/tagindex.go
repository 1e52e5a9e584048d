package logs

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.LogGroupsByName.Prefix(c, store.Key(c.Account, c.Region, "")) {
			all[c.ARN("logs", "log-group:"+row.Name)] = row.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		return t.Run("logs:TagResource", &logs.TagResourceRequest{ResourceArn: &t.ARN, Tags: tags})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		return t.Run("logs:UntagResource", &logs.UntagResourceRequest{ResourceArn: &t.ARN, TagKeys: keys})
	},
}
