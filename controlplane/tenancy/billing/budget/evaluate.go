package budget

import (
	"context"
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Save stores a new or changed budget and evaluates it at once. A notification whose condition no longer holds, for
// example because the limit was raised, can be sent again in the same period.
func Save(tx *store.Tx, b model.Budget, operator string) error {
	s, err := Measure(tx, &b, operator, tx.Now())
	if err != nil {
		return apierr.New("InvalidParameterException", "The budget's filter is not valid: %v.", err)
	}
	b.Notifications = slices.Clone(b.Notifications)
	for i, n := range b.Notifications {
		if !s.Crossed(n.Threshold) {
			b.Notifications[i].SentFor = time.Time{}
		}
	}
	if err := store.Budgets.Put(tx, &b); err != nil {
		return err
	}
	return act(tx, b, s)
}

// act does what a budget's status calls for. One transaction queues a message and records that it was sent, so a new
// leader neither repeats nor loses it.
func act(tx *store.Tx, b model.Budget, s Status) error {
	// A block outlasts small corrections of the ledger, which would otherwise lift it for a few seconds.
	block := b.Stops && s.Actual >= s.Limit && s.Period.Contains(tx.Now()) && !tx.Now().Before(b.BlockedUntil)
	if block {
		b.BlockedUntil = s.Period.End
	}
	changed := block
	b.Notifications = slices.Clone(b.Notifications)
	for i, n := range b.Notifications {
		if !n.SentFor.Before(s.Period.Start) || !s.Crossed(n.Threshold) {
			continue
		}
		sent, err := notify(tx, &b, n, s)
		if err != nil {
			return err
		}
		if sent {
			b.Notifications[i].SentFor, changed = s.Period.Start, true
		}
	}
	if changed {
		if err := store.Budgets.Put(tx, &b); err != nil {
			return err
		}
	}
	if tx.Now().Before(b.BlockedUntil) {
		_, err := accounts.StopAll(tx, b.Account, "The account's budget is used up")
		return err
	}
	return nil
}

// Loop evaluates each budget about once a minute.
func Loop(operator string) reconcile.Loop {
	return reconcile.Loop{
		Name: "budgets", Interval: time.Minute, Keys: activeKeys,
		Do: func(ctx context.Context, db store.DB, key string, _ time.Time) (time.Duration, error) {
			run := func(tx *store.Tx) error { return evaluate(tx, key, operator) }
			// Almost every evaluation changes nothing, and should not make other updates wait while it reads the ledger.
			if changes, err := store.Rehearse(db.Stale(), run); err != nil || len(changes) == 0 {
				return 0, err
			}
			return 0, db.Update(ctx, store.Meta{Action: "EvaluateBudget", Actor: "control"}, run)
		},
	}
}

// activeKeys yields the budgets that can have an effect.
func activeKeys(v store.View) iter.Seq[string] {
	return reconcile.Where(store.Budgets, store.Budgets.List(v), func(b *model.Budget) bool {
		return b.Stops || len(b.Notifications) > 0
	})
}

func evaluate(tx *store.Tx, key, operator string) error {
	b := store.Budgets.Get(tx, key)
	if b == nil || !tx.Now().Before(b.End) {
		return nil
	}
	s, err := Measure(tx, b, operator, tx.Now())
	if err != nil {
		return err
	}
	return act(tx, *b, s)
}
