package reconcile

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
)

// Shares are the accounts' shares of a server. An account's requests and its background work draw on the same shares.
type Shares interface {
	// Delay says how long an account's next turn in a loop must wait. If it returns zero, the turn starts.
	Delay(account, loop string) time.Duration
	// Measure charges the processor time that this goroutine uses until it calls stop.
	Measure(account, loop string) (stop func())
	// ChargeWriter charges time in the store's single writer.
	ChargeWriter(account, loop string, used time.Duration)
}

// OverQuotaError is the error of an update that was discarded, because its account has no room for it.
type OverQuotaError struct{ Refusal error }

// Error implements error.
func (e *OverQuotaError) Error() string { return e.Refusal.Error() }

// do runs one turn, at the expense of the key's account.
func (r Runner) do(ctx context.Context, l Loop, key string) (time.Duration, error) {
	v := r.DB.Stale()
	account := ""
	if l.Account != nil {
		account = l.Account(v, key)
	}
	if account == "" {
		return l.Do(ctx, r.DB, key, v.Now())
	}

	if r.Shares != nil {
		defer r.Shares.Measure(account, l.Name)()
	}
	return l.Do(ctx, accountDB{r.DB, &r, &l, account}, key, v.Now())
}

// accountDB is the store as one account's turn sees it.
type accountDB struct {
	store.DB
	runner  *Runner
	loop    *Loop
	account string
}

// Update implements store.DB.
func (db accountDB) Update(ctx context.Context, m store.Meta, fn func(*store.Tx) error) error {
	return db.DB.Update(ctx, m, func(tx *store.Tx) error {
		if shares := db.runner.Shares; shares != nil {
			began := time.Now()
			defer func() { shares.ChargeWriter(db.account, db.loop.Name, time.Since(began)) }()
		}

		before := tx.Savepoint()
		if err := fn(tx); err != nil {
			return err
		}
		// A turn that was cut short may have taken the context's error for a refusal, and recorded a failure.
		if err := ctx.Err(); err != nil {
			return err
		}
		if db.runner.CheckGrowth == nil || db.loop.Urgent {
			return nil
		}
		if refusal := db.runner.CheckGrowth(tx, tx.LimitedGrowth(before, db.account)); refusal != nil {
			return &OverQuotaError{refusal}
		}
		return nil
	})
}
