package budget

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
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

// Set creates or replaces the operator's budget for an account, and evaluates it at once. It writes nothing if the
// account already has this budget.
func Set(tx *store.Tx, account string, l Limit) error {
	old := ptr.Val(Of(tx, account))
	b := model.Budget{
		Account: account, Name: model.OperatorBudget, Operator: true, Limit: l.Amount, TimeUnit: model.BudgetMonthly,
		End: NoEnd, Stops: !l.NotifyOnly, Updated: tx.Now(),
	}
	if l.Term {
		b.TimeUnit = model.BudgetCustom
	}
	switch {
	case !l.Start.IsZero():
		b.Start = report.DayOf(l.Start)
	case b.TimeUnit == old.TimeUnit:
		b.Start = old.Start
	default:
		b.Start = DefaultStart(b.TimeUnit, tx.Now())
	}
	if !l.End.IsZero() && l.End.Before(NoEnd) {
		b.End = l.End.UTC()
	}
	switch {
	case !(l.Amount >= 0 && l.Amount <= MaxAmount): // also NaN
		return invalid("invalid budget %v: expected an amount from 0 to %.0f", l.Amount, MaxAmount)
	case !b.Start.Before(b.End):
		return invalid("the budget ends before it starts on %s", b.Start.Format(time.DateOnly))
	case b.Limit == old.Limit && b.TimeUnit == old.TimeUnit && b.Start.Equal(old.Start) && b.End.Equal(old.End) &&
		b.Stops == old.Stops && slices.Equal(l.Notify, Recipients(&old)):
		return nil
	}
	var err error
	if b.Notifications, err = notificationsFor(tx, l.Notify, &old); err != nil {
		return err
	}
	return Save(tx, b, "")
}

// Recipients returns Limit.Notify of an operator's budget.
func Recipients(b *model.Budget) []string {
	out := []string{}
	if len(b.Notifications) > 0 {
		for _, s := range b.Notifications[0].Subscribers {
			out = append(out, s.Address)
		}
	}
	return out
}

func notificationsFor(r store.Reader, recipients []string, old *model.Budget) (out []model.BudgetNotification, err error) {
	if len(recipients) > MaxSubscribers {
		return nil, invalid("a budget can notify at most %d topics and addresses", MaxSubscribers)
	}
	var subscribers []model.BudgetSubscriber
	for _, address := range recipients {
		s := model.BudgetSubscriber{Type: Topic, Address: address}
		if IsEmail(address) {
			s.Type = Email
		} else if store.Topics.Get(r, address) == nil && !slices.Contains(Recipients(old), address) {
			return nil, invalid("cannot notify %q: expected an email address or the ARN of an existing topic", apierr.Clip(address))
		}
		if !slices.Contains(subscribers, s) {
			subscribers = append(subscribers, s)
		}
	}
	if len(subscribers) == 0 {
		return nil, nil
	}
	for i, percent := range []float64{80, 100} {
		n := model.BudgetNotification{Threshold: model.BudgetThreshold{Comparison: "EQUAL_TO", Value: percent}, Subscribers: subscribers}
		if i < len(old.Notifications) {
			n.SentFor = old.Notifications[i].SentFor
		}
		out = append(out, n)
	}
	return out, nil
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

// Check returns an error if the account has used up the operator's budget, and so must not start or enlarge anything.
func Check(tx *store.Tx, account string) error {
	if !Blocked(tx, account, tx.Now()) {
		return nil
	}
	b := Of(tx, account)
	return apierr.New("BudgetExceeded", "This account has used up its budget of %s %s. %s",
		report.Readable(b.Limit), UnitOf(tx, b), untilWhen(b))
}

// CheckPurchase returns an error unless the operator's budget covers a commitment that is not stored yet. The budget must
// have room for its upfront fee, and for the hourly fees of all commitments until the budget's period ends.
func CheckPurchase(tx *store.Tx, c *model.Commitment) error {
	b := Of(tx, c.Account)
	if err := Check(tx, c.Account); err != nil || b == nil || !b.Stops {
		return err
	}
	s, err := Measure(tx, b, "", tx.Now())
	if err != nil || !s.Period.Contains(tx.Now()) {
		return err
	}

	hourlyFees := func(c *model.Commitment) float64 {
		left := min(c.End.Sub(tx.Now()), s.Period.End.Sub(tx.Now()))
		return max(left.Hours(), 0) * c.RecurringFee() * float64(c.Count)
	}
	cost, left := c.UpfrontFee()*float64(c.Count)+hourlyFees(c), s.Limit-s.Actual
	for other := range store.CommitmentsByAccount.All(tx, c.Account) {
		left -= hourlyFees(other)
	}
	if cost <= left {
		return nil
	}
	return apierr.New("BudgetExceeded", "The purchase costs %s %s in this budget period, but only %s %[2]s of the account's budget are left. "+
		"Ask the operator to raise the budget.", report.Readable(cost), s.Unit, report.Readable(max(left, 0)))
}

func untilWhen(b *model.Budget) string {
	const text = "Instances cannot be launched or started, and nothing else that costs money can be created, " +
		"until the operator raises the budget"
	if !b.BlockedUntil.Before(NoEnd) {
		return text + "."
	}
	return text + ", or its period ends at " + b.BlockedUntil.UTC().Format("2006-01-02 15:04 MST") + "."
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterValue", format, args...)
}
