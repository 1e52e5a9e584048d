// Package reconcile describes the control loops that the leader runs. Package control runs them.
package reconcile

import (
	"context"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
)

// Loop says which keys exist, and what to do for one of them.
type Loop struct {
	Name string
	Keys func(v store.View) iter.Seq[string]
	// Do does what is due of a key. A positive duration asks to be called again after it; else the next
	// look at all keys, or Hint, tells.
	Do func(ctx context.Context, db store.DB, key string, now time.Time) (time.Duration, error)
	// Hint passes on the keys for which a written row may have made something due, so that they need
	// not wait for the next look. Nil is none.
	Hint func(v store.View, w store.Write, hint func(key string))
	// Account returns the account that a key belongs to, or "". Accounts take turns, so one account's slow keys do not hold up
	// another's. A table's method Account fits. Every loop with several Workers needs it.
	Account func(r store.Reader, key string) string
	// Rarely is how many times Resync lies between two looks at all keys; 0 is 1.
	Rarely  int
	Workers int              // how many keys at once; 0 is 1
	Timeout time.Duration    // of one Do; 0 is ten seconds
	Backoff [2]time.Duration // the pauses after errors, first and longest; 0 are 0.1 and 10 seconds
}

// One is the Keys of a loop that has a single key.
func One(store.View) iter.Seq[string] { return func(yield func(string) bool) { yield("all") } }
