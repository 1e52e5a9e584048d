package eventbridge

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var tagRule = kit.TagRule{Invalid: "ValidationException"}

// ruleByARN returns the rule that an ARN names.
func ruleByARN(c *action.Call, reference string) (*model.EventRule, error) {
	name, ok := strings.CutPrefix(reference, ruleARN(c, ""))
	if !ok {
		return nil, notFound(reference)
	}
	return rule(c, name, nil)
}

func (a *API) tagResource(c *action.Call, in *events.TagResourceRequest) (*events.TagResourceResponse, error) {
	r, err := ruleByARN(c, *in.ResourceARN)
	if err != nil {
		return nil, err
	}
	if r.Tags, err = tagRule.Add(r.Tags, in.RequestTags()); err != nil {
		return nil, err
	}
	return nil, store.EventRules.Put(c.Tx, r)
}

func (a *API) untagResource(c *action.Call, in *events.UntagResourceRequest) (*events.UntagResourceResponse, error) {
	r, err := ruleByARN(c, *in.ResourceARN)
	if err != nil {
		return nil, err
	}
	r.Tags = tagRule.Remove(r.Tags, in.RemovedTagKeys())
	return nil, store.EventRules.Put(c.Tx, r)
}

func (a *API) listTags(c *action.Call, in *events.ListTagsForResourceRequest) (*events.ListTagsForResourceResponse, error) {
	r, err := ruleByARN(c, *in.ResourceARN)
	if err != nil {
		return nil, err
	}
	tags := kit.TagList(r.Tags, func(key, value *string) *events.Tag { return &events.Tag{Key: key, Value: value} })
	return &events.ListTagsForResourceResponse{Tags: tags}, nil
}
