package adminapi

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The periods of an operator's budget.
const (
	BudgetMonth = "month"
	BudgetTerm  = "term"
)

// BudgetView is the operator's budget for an account.
type BudgetView struct {
	Account  string   `json:"account"`
	Name     string   `json:"name"` // the account's
	Amount   float64  `json:"amount"`
	Currency string   `json:"currency"`
	Period   string   `json:"period"`
	From     string   `json:"from"`
	To       string   `json:"to,omitempty"` // the last day
	Stops    bool     `json:"stops"`
	Notify   []string `json:"notify"`
	Spent    float64  `json:"spent"`
	Forecast *float64 `json:"forecast,omitempty"`
	State    string   `json:"state"` // ok, exceeded, blocked or inactive
}

// BudgetChange sets the operator's budget for an account. An omitted field keeps its value, except that a new period
// resets the dates.
type BudgetChange struct {
	Amount *float64  `json:"amount,omitempty"`
	Period string    `json:"period,omitempty"`
	From   string    `json:"from,omitempty"`
	To     string    `json:"to,omitempty"` // the last day, or "never"
	Stops  *bool     `json:"stops,omitempty"`
	Notify *[]string `json:"notify,omitempty"`
}

func (a *API) budgets(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []BudgetView{}
	for b := range store.Budgets.List(v) {
		if b.Operator {
			out = append(out, budgetView(v, b, v.Now()))
		}
	}
	slices.SortStableFunc(out, func(x, y BudgetView) int { return cmp.Compare(x.Name, y.Name) })
	return out, nil
}

func budgetView(r store.Reader, b *model.Budget, now time.Time) BudgetView {
	s, _ := budget.Measure(r, b, "", now) // it has no filter that could be invalid
	view := BudgetView{
		Account: b.Account, Name: ptr.Val(store.Accounts.Get(r, b.Account)).Name, Amount: b.Limit, Currency: s.Unit, Period: BudgetMonth,
		From: b.Start.Format(time.DateOnly), Stops: b.Stops, Notify: budget.Recipients(b), Spent: s.Actual, State: "ok",
	}
	if b.TimeUnit == model.BudgetCustom {
		view.Period = BudgetTerm
	}
	if b.End.Before(budget.NoEnd) {
		view.To = lastDayBefore(b.End)
	}
	if s.HasForecast() {
		view.Forecast = new(s.Forecast())
	}
	switch {
	case now.Before(b.BlockedUntil):
		view.State = "blocked"
	case !s.Period.Contains(now):
		view.State = "inactive"
	case s.Actual >= s.Limit:
		view.State = "exceeded"
	}
	return view
}

func (a *API) setBudget(r *http.Request, in BudgetChange) (any, error) {
	if slices.ContainsFunc(ptr.Val(in.Notify), budget.IsEmail) && !a.Services.Mail {
		return nil, apierr.New("InvalidParameterValue", "cannot notify an email address, because the server has no --smtp setting")
	}
	var out BudgetView
	err := a.DB.Update(r.Context(), store.Meta{Action: "SetBudget", Actor: "operator"}, func(tx *store.Tx) error {
		account, _, err := a.quotaPlace(tx, r.PathValue("account"), "")
		if err != nil {
			return err
		}
		limit, err := in.applyTo(budget.Of(tx, account))
		if err != nil {
			return err
		}
		if err := budget.Set(tx, account, limit); err != nil {
			return err
		}
		out = budgetView(tx, budget.Of(tx, account), tx.Now())
		return nil
	})
	return out, err
}

// applyTo returns the changed settings of a budget, which may be nil.
func (in BudgetChange) applyTo(old *model.Budget) (l budget.Limit, err error) {
	switch {
	case in.Period != "" && in.Period != BudgetMonth && in.Period != BudgetTerm:
		return l, apierr.New("InvalidParameterValue", "invalid period %q: expected month or term", in.Period)
	case old != nil:
		l = budget.Limit{
			Amount: old.Limit, Term: old.TimeUnit == model.BudgetCustom, End: old.End, NotifyOnly: !old.Stops, Notify: budget.Recipients(old),
		}
	case in.Amount == nil:
		return l, apierr.New("InvalidParameterValue", "a new budget needs an amount")
	}
	ptr.Assign(&l.Amount, in.Amount)
	ptr.Assign(&l.Notify, in.Notify)
	l.NotifyOnly = !ptr.Or(in.Stops, !l.NotifyOnly)
	if term := in.Period == BudgetTerm; in.Period != "" && term != l.Term {
		l.Term, l.End = term, time.Time{}
	}
	if in.From != "" {
		first, err := parseDays(in.From)
		if err != nil {
			return l, err
		}
		l.Start = first.Start
	}
	last := report.Period{End: l.End}
	if in.To == "never" {
		last.End = time.Time{}
	} else if in.To != "" {
		last, err = parseDays(in.To)
	}
	l.End = last.End
	return l, err
}

func (a *API) removeBudget(r *http.Request) (any, error) {
	return struct{}{}, a.DB.Update(r.Context(), store.Meta{Action: "RemoveBudget", Actor: "operator"}, func(tx *store.Tx) error {
		account, _, err := a.quotaPlace(tx, r.PathValue("account"), "")
		if err != nil {
			return err
		}
		if budget.Of(tx, account) == nil {
			return apierr.New("InvalidParameterValue", "account %q has no budget; `mica budget list` shows the budgets", r.PathValue("account"))
		}
		return budget.Remove(tx, account)
	})
}
