package acm

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.CertificatesByOwner.All(c, store.Key(c.Account, c.Region)) {
			all[row.ID] = row.Tags
		}
	},
	Tag:   kit.TagWith("acm:AddTagsToCertificate"),
	Untag: kit.UntagWith("acm:RemoveTagsFromCertificate"),
}
