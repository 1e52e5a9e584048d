package secretsmanager

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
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
}
