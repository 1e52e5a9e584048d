package cloudwatch

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.AlarmsByOwner.All(c, store.Key(c.Account, c.Region)) {
			all[row.ARN()] = row.Tags
		}
		for row := range store.DashboardsByAccount.All(c, c.Account) {
			all[dashboardARN(c, row.Name)] = row.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		list := kit.TagList(tags, func(key, value *string) *cloudwatch.Tag { return &cloudwatch.Tag{Key: key, Value: value} })
		return t.Run("cloudwatch:TagResource", &cloudwatch.TagResourceInput{ResourceARN: &t.ARN, Tags: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		return t.Run("cloudwatch:UntagResource", &cloudwatch.UntagResourceInput{ResourceARN: &t.ARN, TagKeys: keys})
	},
}
