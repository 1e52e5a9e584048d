package quota

import (
	"context"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// AdoptLoop puts the quotas of a new release in force for existing accounts, once the upgrade is finished.
func AdoptLoop(limits *Limits, regions []string) reconcile.Loop {
	return reconcile.Loop{
		Name: "new-quotas", Interval: 10 * time.Second,
		Keys: func(v store.View) iter.Seq[string] {
			return reconcile.Where(store.Accounts, store.Accounts.List(v), func(a *model.Account) bool {
				return v.Knows(schema.AdoptedQuotas) && a.Limited && a.QuotaSchema < v.Schema()
			})
		},
		Do: func(ctx context.Context, db store.DB, account string, _ time.Time) (time.Duration, error) {
			return 0, db.Update(ctx, store.Meta{Action: "AdoptQuotas", Actor: "control"}, func(tx *store.Tx) error {
				return limits.Adopt(tx, account, regions)
			})
		},
	}
}

// Adopt makes the newer quotas apply to an account. If the account uses more than half of a default, it is granted twice
// its usage, so an upgrade never leaves it at or over a quota. Adopt does nothing while a usage is unknown.
func (l *Limits) Adopt(tx *store.Tx, account string, regions []string) error {
	was := store.Accounts.Get(tx, account)
	if was == nil {
		return nil
	}

	before := tx.Savepoint()
	for i := range l.All {
		q := &l.All[i]
		if q.Since.Number() <= was.QuotaSchema || !tx.Knows(q.Since) {
			continue
		}
		known, err := l.adopt(tx, account, regions, q)
		if err != nil {
			return err
		}
		if !known {
			return tx.RollBack(before)
		}
	}

	next := *was
	next.QuotaSchema = tx.Schema()
	return store.Accounts.Put(tx, &next)
}

func (l *Limits) adopt(tx *store.Tx, account string, regions []string, q *Quota) (known bool, err error) {
	for n, region := range regions {
		if row := Row(tx, account, region, q); (n > 0 && q.Global) || (row != nil && row.Granted) {
			continue
		}
		used, known := q.Used(tx, account, region)
		if !known {
			return false, nil
		}
		if 2*used <= l.Default(q) {
			continue
		}
		if err := Grant(tx, account, region, q, min(2*used, Unlimited)); err != nil {
			return false, err
		}
	}
	return true, nil
}
