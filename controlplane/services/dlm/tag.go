package dlm

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var tagRule = kit.TagRule{Invalid: "InvalidRequestException"}

var taggable = kit.Taggable[model.LifecyclePolicy]{
	Rule: tagRule, Table: store.LifecyclePolicies,
	Find: func(c *action.Call, reference string) (*model.LifecyclePolicy, error) {
		return find(c, idOf(c, reference))
	},
	Tags: func(row *model.LifecyclePolicy) *model.Tags { return &row.Tags },
}
