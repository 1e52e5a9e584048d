package budgets

import (
	"time"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

var (
	budgetBlocked = problem.Define(problem.Kind{
		Name: "budget-blocked", Severity: problem.Warning, Needs: "budgets:ViewBudget",
		Title: "The budget of account {name} is used up", Page: "/costs/budgets",
		Many:     "accounts have used up their budgets",
		Remedy:   problem.Remedy{Label: "Show budgets", Command: "aws budgets describe-budgets --account-id {id}"},
		Operator: problem.Remedy{Label: "Show budgets", Command: "mica budget show {id}"}, OperatorPage: "/costs/budgets",
	})
)

func problems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for b := range store.BudgetsByAccount.Prefix(v, scope.Account) {
		if b.Operator && v.Now().Before(b.BlockedUntil) {
			name := ptr.Val(store.Accounts.Get(v, b.Account)).Name
			cause := "No instance can start until " + b.BlockedUntil.UTC().Format(time.DateOnly) + ", or until the operator raises the budget."
			out = append(out, budgetBlocked.Of(model.Owned{Account: b.Account}, b.Account, name, cause))
		}
	}
	return out
}
