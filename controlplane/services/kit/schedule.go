package kit

import (
	"context"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// OnSchedule returns a loop that calls run in a transaction, with a copy of each row whose time has come. due returns the zero time for
// never. Until run stores a later time or deletes the row, it is called again every minute.
func OnSchedule[R any](name string, table *store.Table[*R], due func(*R) time.Time,
	run func(ctx context.Context, tx *store.Tx, row R, now time.Time) error) reconcile.Loop {
	planned := func(row *R) bool { return row != nil && !due(row).IsZero() }
	return reconcile.Loop{
		Name: name, Interval: time.Minute, Account: table.Account,
		Keys: func(v store.View) iter.Seq[string] {
			soon := v.Now().Add(2 * time.Minute)
			return reconcile.Where(table, table.List(v), func(row *R) bool { return planned(row) && due(row).Before(soon) })
		},
		Hint: func(v store.View, w store.Write, hint func(string)) {
			if _, row, _ := table.In(w); planned(row) && due(row).Sub(v.Now()) < 2*time.Minute {
				hint(table.KeyOf(row))
			}
		},
		Do: func(ctx context.Context, db store.DB, key string, now time.Time) (time.Duration, error) {
			if row := table.Get(db.Stale(), key); !planned(row) {
				return 0, nil
			} else if now.Before(due(row)) {
				return due(row).Sub(now), nil
			}

			return 0, db.Update(ctx, store.Meta{Action: name, Actor: "control"}, func(tx *store.Tx) error {
				if row := table.Get(tx, key); planned(row) && !now.Before(due(row)) {
					return run(ctx, tx, *row, now)
				}
				return nil
			})
		},
	}
}
