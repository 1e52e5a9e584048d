package budgets

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/budgets"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

var taggable = kit.Taggable[model.Budget]{
	Rule: kit.TagRule{Invalid: "InvalidParameterException", TooMany: "ServiceQuotaExceededException"}, Table: store.Budgets,
	Find: func(c *action.Call, resource string) (*model.Budget, error) {
		return changeable(findByARN(c, resource))
	},
	Tags: func(b *model.Budget) *model.Tags { return &b.Tags },
}

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for b := range store.BudgetsByAccount.All(c, c.Account) {
			if !b.Operator {
				all[arnOf(b.Account, b.Name)] = b.Tags
			}
		}
	},
}

func findByARN(c *action.Call, resource string) (*model.Budget, error) {
	name, ok := strings.CutPrefix(resource, arnOf(c.Account, ""))
	if !ok {
		return nil, notFound("%q is not the ARN of a budget in your account.", apierr.Clip(resource))
	}
	return find(c, c.Account, name)
}

func tagList(tags model.Tags) []*budgets.ResourceTag {
	return kit.TagList(tags, func(key, value *string) *budgets.ResourceTag { return &budgets.ResourceTag{Key: key, Value: value} })
}

func listTags(c *action.Call, in *budgets.ListTagsForResourceRequest) (*budgets.ListTagsForResourceResponse, error) {
	b, err := findByARN(c, *in.ResourceARN)
	return &budgets.ListTagsForResourceResponse{ResourceTags: tagList(ptr.Val(b).Tags)}, err
}
