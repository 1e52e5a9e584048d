package dlm

import (
	"encoding/json"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/selector"
	"github.com/micacloud/mica/controlplane/state/model"
)

// Select returns the resources that a policy with some PolicyDetails would take snapshots of now.
func Select(_ *kit.Env, c *action.Call, raw json.RawMessage) (out selector.Selection, err error) {
	in, err := selector.Decode[dlm.PolicyDetails](raw)
	if err != nil {
		return out, err
	}
	if slices.Contains(in.TargetTags, nil) || len(in.TargetTags) > selector.MaxTags {
		return out, selector.Invalid("A preview needs at most %d target tags, each with a key and a value.", selector.MaxTags)
	}

	// Only default policies have exclusions, and those policies have no target tags.
	d := &dlm.PolicyDetails{ResourceTypes: in.ResourceTypes, TargetTags: in.TargetTags}
	p := &model.LifecyclePolicy{Owned: c.Owner()}
	for t := range candidates(c, p, d) {
		resource := selector.Resource{ID: t.id, Tags: t.tags}
		out.Candidates = append(out.Candidates, resource)
		if selects(p, d, t) {
			out.Matched = append(out.Matched, resource)
		}
	}
	return out, nil
}
