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

var taggable = kit.Taggable[model.EventRule]{
	Rule: tagRule, Table: store.EventRules, Find: ruleByARN,
	Tags: func(row *model.EventRule) *model.Tags { return &row.Tags },
}

// ruleByARN returns the rule that an ARN names.
func ruleByARN(c *action.Call, reference string) (*model.EventRule, error) {
	name, ok := strings.CutPrefix(reference, ruleARN(c, ""))
	if !ok {
		return nil, notFound(reference)
	}
	return rule(c, name, nil)
}

func (a *API) tagResource(c *action.Call, in *events.TagResourceRequest) (*events.TagResourceResponse, error) {
	return nil, taggable.Change(c, *in.ResourceARN, in)
}

func (a *API) untagResource(c *action.Call, in *events.UntagResourceRequest) (*events.UntagResourceResponse, error) {
	return nil, taggable.Change(c, *in.ResourceARN, in)
}

func (a *API) listTags(c *action.Call, in *events.ListTagsForResourceRequest) (*events.ListTagsForResourceResponse, error) {
	tags, err := taggable.Get(c, *in.ResourceARN)
	list := kit.TagList(tags, func(key, value *string) *events.Tag { return &events.Tag{Key: key, Value: value} })
	return &events.ListTagsForResourceResponse{Tags: list}, err
}
