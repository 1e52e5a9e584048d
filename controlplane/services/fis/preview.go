package fis

import (
	"encoding/json"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/selector"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// taggedTarget is the part of a template's target that selects by tags and filters.
type taggedTarget struct {
	ResourceType string
	ResourceTags map[string]string
	Filters      []model.TargetFilter
}

// Select returns the resources among which a target's selection mode would choose now.
func Select(env *kit.Env, c *action.Call, raw json.RawMessage) (out selector.Selection, err error) {
	in, err := selector.Decode[taggedTarget](raw)
	if err != nil {
		return out, err
	}
	kind := targetTypes[in.ResourceType]
	if kind == nil {
		return out, selector.Invalid("The resource type %q is not supported.", apierr.Clip(in.ResourceType))
	}

	t := model.ExperimentTarget{Type: in.ResourceType, Filters: in.Filters}
	all, err := kind.list(env, c, t)
	if err != nil {
		return out, err
	}

	describe := func(x candidate) selector.Resource { return selector.Resource{ID: x.id, Tags: x.tags} }
	all = narrow(all, kind, t)
	out.Candidates = kit.Map(all, describe)

	t.Tags = in.ResourceTags
	out.Matched = kit.Map(narrow(all, kind, t), describe)
	return out, nil
}
