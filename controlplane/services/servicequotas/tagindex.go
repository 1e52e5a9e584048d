package servicequotas

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
)

// tagIndex connects the service to the Resource Groups Tagging API.
func (a *API) tagIndex() kit.TagIndex {
	return kit.TagIndex{
		List: func(c *action.Call, all kit.Tagged) {
			for _, q := range a.limits.All {
				all[quotaARN(c, &q)] = tagsOf(c, &q)
			}
		},
	}
}
