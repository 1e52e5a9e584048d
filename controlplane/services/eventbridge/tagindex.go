package eventbridge

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
)

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range store.EventRules.Prefix(c, store.Key(c.Account, c.Region, "")) {
			all[ruleARN(c, row.Name)] = row.Tags
		}
	},
}
