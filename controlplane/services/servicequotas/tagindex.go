package servicequotas

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
)

// tagIndex connects the service to the Resource Groups Tagging API.
func (a *API) tagIndex() kit.TagIndex {
	return kit.TagIndex{
		List: func(c *action.Call, all kit.Tagged) {
			for _, q := range a.limits.All {
				all[quotaARN(c, &q)] = tagsOf(c, &q)
			}
		},
		Tag: func(t kit.TagTarget, tags model.Tags) error {
			list := kit.TagList(tags, func(key, value *string) *servicequotas.Tag { return &servicequotas.Tag{Key: key, Value: value} })
			return t.Run("servicequotas:TagResource", &servicequotas.TagResourceRequest{ResourceARN: &t.ARN, Tags: list})
		},
		Untag: func(t kit.TagTarget, keys []string) error {
			return t.Run("servicequotas:UntagResource", &servicequotas.UntagResourceRequest{ResourceARN: &t.ARN, TagKeys: keys})
		},
	}
}
