package store

import (
	"errors"
	"sync/atomic"
)

// AfterCommit has fn called when the transaction has been committed, on the goroutine of the update's caller. If the outcome
// of the update is unknown, fn is called with ErrUnknownOutcome. RollBack discards fn together with the writes.
func (tx *Tx) AfterCommit(fn func(err error)) { tx.after = append(tx.after, fn) }

// IsReadOnly reports whether the transaction cannot write.
func (tx *Tx) IsReadOnly() bool { return tx.readOnly }

// IsRehearsal reports whether the transaction belongs to Rehearse, which discards its writes.
func (tx *Tx) IsRehearsal() bool { return tx.rehearsal }

// RunUpdate is for implementations of DB. It passes fn to update, and then calls the functions of AfterCommit.
func RunUpdate(fn func(*Tx) error, update func(func(*Tx) error) error) error {
	// After an unknown outcome, the writer may still be inside fn, so a plain variable would be a data race.
	var ran atomic.Pointer[[]func(error)]
	err := update(func(tx *Tx) error {
		ran.Store(nil) // an earlier run had no effect
		if err := fn(tx); err != nil {
			return err
		}
		if len(tx.after) > 0 {
			ran.Store(new(tx.after))
		}
		return nil
	})
	if err != nil && !errors.Is(err, ErrUnknownOutcome) {
		return err
	}

	if after := ran.Load(); after != nil {
		for _, call := range *after {
			call(err)
		}
	}
	return err
}
