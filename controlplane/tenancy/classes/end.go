package classes

import (
	"context"
	"errors"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
)

// The reasons of this package's suspensions. It resumes only accounts that have these texts, so they must not change.
const (
	reasonEnded   = "The class has ended."
	reasonDropped = "You are no longer on the roster of the class."
)

// Loop returns the control loop that ends classes at their end dates, and removes a deleted class after its accounts.
func Loop() reconcile.Loop {
	return reconcile.Loop{Name: "classes", Keys: waitingClasses, Do: advance, Timeout: time.Minute}
}

func waitingClasses(v store.View) iter.Seq[string] {
	return reconcile.Where(store.Classes, store.Classes.List(v), func(c *model.Class) bool {
		return c.Deleting || (!c.Ended && !c.Ends.IsZero())
	})
}

func advance(ctx context.Context, db store.DB, name string, now time.Time) (time.Duration, error) {
	if dueClass(db.Stale(), name, now) == nil {
		return 0, nil
	}
	return 0, db.Update(ctx, store.Meta{Action: "EndClass", Actor: "control"}, func(tx *store.Tx) error {
		switch c := dueClass(tx, name, now); {
		case c == nil:
			return nil
		case c.Deleting:
			return errors.Join(org.RemoveClass(tx, name), store.Classes.Delete(tx, name))
		default:
			return setEnded(tx, *c, true)
		}
	})
}

// dueClass returns a class if it must be ended or removed now.
func dueClass(r store.Reader, name string, now time.Time) *model.Class {
	c := store.Classes.Get(r, name)
	if c == nil || (c.Deleting && store.ClassMembersByClass.Has(r, name)) || (!c.Deleting && (c.Ended || !over(c, now))) {
		return nil
	}
	return c
}

func over(c *model.Class, now time.Time) bool { return !c.Ends.IsZero() && !now.Before(c.Ends) }

// setEnded stores a class, and suspends or resumes its accounts.
func setEnded(tx *store.Tx, c model.Class, ended bool) error {
	for _, m := range Members(tx, c.Name) {
		if err := setSuspended(tx, m.Account, reasonEnded, ended); err != nil {
			return err
		}
	}
	c.Ended = ended
	return store.Classes.Put(tx, &c)
}

// setSuspended begins or ends a suspension. It keeps a suspension that has another reason.
func setSuspended(tx *store.Tx, account, reason string, suspended bool) error {
	switch s := store.Accounts.Get(tx, account).Suspension; {
	case suspended && s.Since.IsZero():
		return accounts.Suspend(tx, account, reason)
	case !suspended && s.Reason == reason:
		return accounts.Resume(tx, account)
	}
	return nil
}
