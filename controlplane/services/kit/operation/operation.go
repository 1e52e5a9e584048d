// Package operation is the shell around the engines that work in the background. An engine takes one turn of one row. The shell
// finds the unfinished rows, and applies the rules that all engines share. See DESIGN.md.
package operation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Kind describes the operations of one table.
type Kind[R model.Operation] struct {
	// Name names the loop in logs and metrics.
	Name  string
	Table *store.Table[R]
	// Index has the rows that need turns under Prefix. An index by endedKey has them under Unfinished.
	Index  *store.Index[R]
	Prefix string
	// Only selects some of these rows. It may be nil.
	Only func(R) bool

	// Turn does what is due for an unfinished row, and returns the time until its next turn. The row is from a recent view, so
	// a transaction must read it again.
	Turn func(ctx context.Context, db store.DB, row R, now time.Time) (time.Duration, error)
	// Hint names the rows that a write makes due. If it is nil, each write of a row makes that row due.
	Hint func(v store.View, w store.Write, hint func(key string))

	// StopsWhenLocked interrupts the operation when its account is suspended. It is for work that is bound to its time.
	// Other operations pause until the account is resumed.
	StopsWhenLocked bool

	Workers  int
	Interval time.Duration // between scans; zero is a minute
	Timeout  time.Duration // of a turn; zero is ten seconds
}

// Unfinished is the Prefix of the unfinished rows in an index that History can use.
const Unfinished = "no"

// Loop returns the leader's loop that runs the operations.
func (k Kind[R]) Loop() reconcile.Loop {
	return reconcile.Loop{
		Name: k.Name, Keys: k.keys, Hint: k.hint, Do: k.do, Account: k.Table.Account,
		Workers: k.Workers, Interval: cmp.Or(k.Interval, time.Minute), Timeout: k.Timeout,
	}
}

func (k Kind[R]) keys(v store.View) iter.Seq[string] {
	return reconcile.Where(k.Table, k.Index.Prefix(v, k.Prefix), k.Only)
}

func (k Kind[R]) runs(row R) bool {
	var none R
	return any(row) != any(none) && row.Unfinished() && (k.Only == nil || k.Only(row))
}

func (k Kind[R]) hint(v store.View, w store.Write, hint func(string)) {
	if k.Hint != nil {
		k.Hint(v, w, hint)
	}
	if _, row, _ := k.Table.In(w); k.runs(row) && k.Hint == nil {
		hint(k.Table.KeyOf(row))
	}

	if before, after, _ := store.Accounts.In(w); after != nil && before.Locked() != after.Locked() {
		for key := range k.keys(v) {
			if k.Table.Account(v, key) == after.ID {
				hint(key)
			}
		}
	}
}

// atOnce asks for the next turn without a pause.
const atOnce = time.Millisecond

func (k Kind[R]) do(ctx context.Context, db store.DB, key string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	row := k.Table.Get(v, key)
	if !k.runs(row) {
		return 0, nil
	}

	account := store.Accounts.Get(v, k.Table.Account(v, key))
	if account.Locked() && !k.StopsWhenLocked {
		return 0, nil
	}
	if account.Locked() && !row.Ending() {
		return atOnce, interrupt(ctx, db, k.Table.Name(), key, fmt.Sprintf("The account is %s.", account.State()))
	}

	if row.Ending() {
		db = cleanupDB{db}
	}
	again, err := k.Turn(ctx, db, row, now)
	if full, ok := errors.AsType[*reconcile.OverQuotaError](err); ok {
		return atOnce, interrupt(ctx, db, k.Table.Name(), key, Reason(full))
	}
	return again, err
}

func interrupt(ctx context.Context, db store.DB, table, key, reason string) error {
	return db.Update(ctx, store.Meta{Action: "InterruptOperation", Actor: "control"}, func(tx *store.Tx) error {
		return store.Interrupt(tx, table, key, reason)
	})
}

// Reason says why an operation that has no room ends.
func Reason(full *reconcile.OverQuotaError) string {
	refusal := apierr.From(full.Refusal)
	return refusal.Code + ": " + refusal.Message
}

// cleanupDB is the store for an operation that is ending, which the account's quota must not hold up.
type cleanupDB struct{ store.DB }

// Update implements store.DB.
func (db cleanupDB) Update(ctx context.Context, m store.Meta, fn func(*store.Tx) error) error {
	return db.DB.Update(ctx, m, func(tx *store.Tx) error {
		tx.MarkCleanup()
		return fn(tx)
	})
}

// Poll returns the delay until the next check of work that started at began. The delay grows, so the end of short work
// is noticed soon and long work needs few checks.
func Poll(began, now time.Time) time.Duration {
	return min(max(now.Sub(began)/10, 250*time.Millisecond), 10*time.Second)
}
