// Package budget compares budgets with the ledger, sends their notifications, and enforces the operator's budgets.
package budget

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Limit describes the operator's budget for an account.
type Limit struct {
	// Amount is in the currency of the prices.
	Amount float64
	// Term makes Amount apply once, to the UTC days from Start until End. Otherwise it applies to each calendar month.
	Term bool
	// A zero Start keeps the start of an existing term, and otherwise means today. A zero End means no end.
	Start, End time.Time
	// NotifyOnly lets the account's instances run on when the budget is used up.
	NotifyOnly bool
	// Notify has the topic ARNs and email addresses to notify at 80% and 100%.
	Notify []string
}

// Of returns the operator's budget for an account, or nil.
func Of(r store.Reader, account string) *model.Budget {
	return store.Budgets.Get(r, store.Key(account, model.OperatorBudget))
}

// Set creates or replaces the operator's budget for an account.
func Set(tx *store.Tx, account string, l Limit) error {
	b := &model.Budget{
		Account: account, Name: model.OperatorBudget, Operator: true, Limit: l.Amount, TimeUnit: model.BudgetMonthly,
		Start: l.Start, End: l.End, Stops: !l.NotifyOnly, Updated: tx.Now(),
	}
	if l.Term {
		b.TimeUnit = model.BudgetCustom
	}
	return store.Budgets.Put(tx, b)
}

// Remove deletes the operator's budget for an account, if it has one.
func Remove(tx *store.Tx, account string) error {
	return store.Budgets.Delete(tx, store.Key(account, model.OperatorBudget))
}

// Blocked reports whether the operator's budget keeps the account's instances from starting.
func Blocked(r store.Reader, account string, now time.Time) bool {
	b := Of(r, account)
	return b != nil && now.Before(b.BlockedUntil)
}
