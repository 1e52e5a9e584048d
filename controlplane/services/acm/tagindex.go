package acm

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/acm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.CertificatesByOwner.All(c, store.Key(c.Account, c.Region)) {
			all[row.ID] = row.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		list := kit.TagList(tags, func(key, value *string) *acm.Tag { return &acm.Tag{Key: key, Value: value} })
		return t.Run("acm:AddTagsToCertificate", &acm.AddTagsToCertificateRequest{CertificateArn: &t.ARN, Tags: list})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		list := kit.Map(keys, func(key string) *acm.Tag { return &acm.Tag{Key: &key} })
		return t.Run("acm:RemoveTagsFromCertificate", &acm.RemoveTagsFromCertificateRequest{CertificateArn: &t.ARN, Tags: list})
	},
}
