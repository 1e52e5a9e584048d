package classes

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Change replaces a class's settings. Only the settings that differ are copied to the accounts, so an exception that the
// operator made for one student lasts until that setting changes.
func (cl Cloud) Change(tx *store.Tx, old, next *model.Class) error {
	if old.Deleting {
		return checkOpen(old)
	}
	if err := cl.checkSettings(next); err != nil {
		return err
	}
	for _, m := range Members(tx, old.Name) {
		if err := cl.apply(tx, m.Account, old, next); err != nil {
			return err
		}
	}
	if ended := over(next, tx.Now()); ended != old.Ended {
		return setEnded(tx, *next, ended)
	}
	return store.Classes.Put(tx, next)
}

func (cl Cloud) checkSettings(c *model.Class) error {
	for name, limit := range c.Quotas {
		if len(cl.Quotas(name)) == 0 {
			return invalid("quota %q does not exist; `mica quota list root` shows the names", apierr.Clip(name))
		}
		if limit < 0 || limit > quota.Unlimited {
			return invalid("invalid limit %d for quota %s: expected 0 to %d", limit, name, quota.Unlimited)
		}
	}
	if c.Budget < 0 || c.Budget > budget.MaxAmount {
		return invalid("invalid budget %v: expected an amount from 0 to %.0f", c.Budget, budget.MaxAmount)
	}
	return runlimit.Check(c.MaxRunTime, c.IdleStop)
}

// apply gives an account the settings that differ between old and next.
func (cl Cloud) apply(tx *store.Tx, account string, old, next *model.Class) error {
	limits := runlimit.OfAccount(tx, account)
	if next.MaxRunTime != old.MaxRunTime {
		limits.MaxRunTime = next.MaxRunTime
	}
	if next.IdleStop != old.IdleStop {
		limits.IdleStop = next.IdleStop
	}

	if err := runlimit.SetAccount(tx, account, limits.MaxRunTime, limits.IdleStop); err != nil {
		return err
	}
	if err := cl.applyQuotas(tx, account, old, next); err != nil {
		return err
	}
	return applyBudget(tx, account, old, next)
}

// limitsOf expands a class's quota patterns. "*" sorts before letters and digits, so an exact name takes precedence.
func (cl Cloud) limitsOf(c *model.Class) map[string]int {
	out := map[string]int{}
	for _, name := range slices.Sorted(maps.Keys(c.Quotas)) {
		for _, q := range cl.Quotas(name) {
			out[q.Name] = c.Quotas[name]
		}
	}
	return out
}

func (cl Cloud) applyQuotas(tx *store.Tx, account string, old, next *model.Class) error {
	before, after := cl.limitsOf(old), cl.limitsOf(next)
	for _, q := range cl.Quotas("*") {
		was, had := before[q.Name]
		limit, has := after[q.Name]
		if was == limit && had == has {
			continue
		}
		for _, region := range cl.Regions {
			if err := quota.Change(tx, account, region, q, func(row *model.Quota) { row.Limit, row.Granted = limit, has }); err != nil {
				return err
			}
		}
	}
	return nil
}

// applyBudget sets a budget without an end, so that it also limits an account that is resumed after the class.
func applyBudget(tx *store.Tx, account string, old, next *model.Class) error {
	switch {
	case next.Budget == old.Budget && (next.Budget == 0 || next.BudgetUnit == old.BudgetUnit):
		return nil
	case next.Budget == 0:
		return budget.Remove(tx, account)
	}
	limit := budget.Limit{Amount: next.Budget, Term: next.BudgetUnit == model.BudgetCustom, Start: next.Created}
	if b := budget.Of(tx, account); b != nil {
		limit.Notify = budget.Recipients(b)
	}
	return budget.Set(tx, account, limit)
}
