// Package reconcile describes and runs the leader's loops. Package assembly lists them.
package reconcile

import (
	"context"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Loop says which keys exist, and what to do for one of them.
type Loop struct {
	Name string
	Keys func(v store.View) iter.Seq[string]
	// Do does what is due for a key. A positive duration asks for another call after that time. Otherwise the key waits for
	// the next scan or hint. now is the cloud's time, as from View.Now.
	Do func(ctx context.Context, db store.DB, key string, now time.Time) (time.Duration, error)
	// Hint names the keys for which a written row may have made something due, so that they need not wait for a scan.
	Hint func(v store.View, w store.Write, hint func(key string))
	// Wake makes the loop scan at once.
	Wake <-chan struct{}
	// Account returns the account that a key belongs to, or "". Accounts take turns, so one account's slow keys do not hold up
	// another's. Each call of Do is charged to the account's shares of the server, and its quota is checked at each commit. A
	// table's method Account fits. Every loop with several Workers needs it.
	Account func(r store.Reader, key string) string
	// Urgent work is charged, but neither waits for its account's share nor is refused by its quota.
	Urgent bool

	Interval time.Duration  // between scans of all keys; 0 is one second
	Workers  int            // how many keys at once; 0 is 1
	Timeout  time.Duration  // of one Do; 0 is ten seconds
	Backoff  backoff.Policy // after errors; zero is from 0.1 to 10 seconds

	// Begin and End are called when this server becomes the leader, and after the last Do of its term. They may be nil.
	Begin, End func()
}

// NoTimeout is the Timeout of a loop whose Do may take any time, or start work that lasts until the end of the term.
const NoTimeout = -1

// Every returns a loop that calls step again and again, with a pause in between. While step fails, the pause grows up to
// longest. It has no timeout.
func Every(name string, pause, longest time.Duration, step func(context.Context) error) Loop {
	return Loop{
		Name: name, Keys: One, Interval: 24 * time.Hour, Timeout: NoTimeout, Backoff: backoff.Between(pause, longest),
		Do: func(ctx context.Context, _ store.DB, _ string, _ time.Time) (time.Duration, error) {
			return pause, step(ctx)
		},
	}
}

// One is the Keys of a loop that has a single key.
func One(store.View) iter.Seq[string] { return func(yield func(string) bool) { yield("all") } }

// Where yields the keys of some rows of a table that meet a condition. A nil condition selects all of them.
//
//go:noinline
func Where[R any](t *store.Table[R], rows iter.Seq[R], wanted func(R) bool) iter.Seq[string] {
	return func(yield func(string) bool) {
		for row := range rows {
			if (wanted == nil || wanted(row)) && !yield(t.KeyOf(row)) {
				return
			}
		}
	}
}

// Rows returns the Keys of a loop over a table's rows that meet a condition. A nil condition selects all rows.
//
//go:noinline
func Rows[R any](t *store.Table[R], wanted func(R) bool) func(store.View) iter.Seq[string] {
	return func(v store.View) iter.Seq[string] { return Where(t, t.List(v), wanted) }
}
