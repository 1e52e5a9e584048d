package eventbridge

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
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
