package permissions

import (
	"github.com/micacloud/mica/controlplane/api/wire/gen/budgets"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

func init() {
	fixtures["budgets"] = func(w *world) {
		do[budgets.CreateBudgetResponse](w, "budgets:CreateBudget", &budgets.CreateBudgetRequest{
			AccountId: new(servicetest.Operator), ResourceTags: []*budgets.ResourceTag{{Key: new("team"), Value: new("a")}},
			Budget: &budgets.Budget{
				BudgetName: new("team"), BudgetType: new("COST"), TimeUnit: new("MONTHLY"), BudgetLimit: &budgets.Spend{Amount: new("1"), Unit: new("USD")},
			},
		})
		w.set(map[string]string{"BudgetName": "team", "ResourceARN": "arn:aws:budgets::" + servicetest.Operator + ":budget/team"})
	}
}
