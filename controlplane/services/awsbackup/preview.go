package awsbackup

import (
	"encoding/json"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/selector"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Select returns what a plan would back up now if it had only one BackupSelection.
func Select(_ *kit.Env, c *action.Call, raw json.RawMessage) (selector.Selection, error) {
	in, err := selector.Decode[api.BackupSelection](raw)
	if err != nil {
		return selector.Selection{}, err
	}
	if !hasAllKeys(&in) {
		return selector.Selection{}, selector.Invalid("Each condition needs a ConditionKey.")
	}

	// The name and the role do not affect what is selected, and a form may not know them yet.
	in.SelectionName, in.IamRoleArn = new("preview"), new("")
	if err := checkCriteria(&in); err != nil {
		return selector.Selection{}, err
	}

	describe := func(x *resource) selector.Resource { return selector.Resource{ID: x.id, Tags: x.tags} }
	candidates := resourcesOf(c, c.Owner())
	assigned, _ := assign(candidates, []*model.VaultSelection{{Criteria: kit.Pack(&in)}})
	return selector.Selection{
		Candidates: kit.Map(candidates, describe),
		Matched:    kit.Map(assigned, func(a assignment) selector.Resource { return describe(a.resource) }),
	}, nil
}

// hasAllKeys checks what the API's decoder would have checked.
func hasAllKeys(in *api.BackupSelection) bool {
	x := ptr.Val(in.Conditions)
	for _, condition := range slices.Concat(x.StringEquals, x.StringNotEquals, x.StringLike, x.StringNotLike) {
		if ptr.Val(condition).ConditionKey == nil {
			return false
		}
	}
	return !slices.ContainsFunc(in.ListOfTags, func(t *api.Condition) bool { return ptr.Val(t).ConditionKey == nil })
}
