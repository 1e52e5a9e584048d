package route53

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.HostedZonesByAccount.All(c, c.Account) {
			all[arnOf(kindZone, row.ID)] = row.Tags
		}
		for row := range store.DNSHealthChecksByAccount.All(c, c.Account) {
			all[arnOf(kindCheck, row.ID)] = row.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		kind, id := t.Parsed().Split()
		list := kit.TagList(tags, func(key, value *string) *route53.Tag { return &route53.Tag{Key: key, Value: value} })
		return t.Run("route53:ChangeTagsForResource", &route53.ChangeTagsForResourceRequest{ResourceType: &kind, ResourceId: &id, AddTags: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		kind, id := t.Parsed().Split()
		return t.Run("route53:ChangeTagsForResource", &route53.ChangeTagsForResourceRequest{ResourceType: &kind, ResourceId: &id, RemoveTagKeys: keys})
	},
}
