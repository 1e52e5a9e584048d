// Package admission checks an action's writes before the transaction commits. It inspects rows instead of requests, so
// it covers every mutating action, including those that a service runs for a user. A refused action has no effect.
package admission

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
)

// Guard has the limits of a cloud.
type Guard struct {
	Limits quota.Limits
	// Region is the first region, which has the quotas that count all regions.
	Region string
	// Operator is the account that may use all of the memory for the state.
	Operator string
	// Memory is how many bytes a server may use. Zero means that it is unknown.
	Memory int64
}

// releasing lists the name prefixes of the actions that remove or stop something. These actions must always work.
var releasing = []string{
	"Cancel", "Deactivate", "Delete", "Deregister", "Detach", "Disable", "Disassociate", "Reject", "Release", "Remove", "Retire",
	"Revoke", "ScheduleKeyDeletion", "Stop", "Suspend", "Terminate", "Unassign", "Unlock", "Unsubscribe", "Untag",
	"ChangeMessageVisibility", "PurgeQueue", "ReceiveMessage", // they are the way to empty a queue
	"ContinueUpdateRollback", "RollbackStack", // the calls of the rollback are checked one by one
	"RequestServiceQuotaIncrease", // it is the way out of a full quota
}

// Releases reports whether an action is exempt from quotas and budgets.
func Releases(name string) bool {
	return slices.ContainsFunc(releasing, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
}

// Run is the registry's guard.
func (g *Guard) Run(c *action.Call, a *wire.Action[*action.Call], run func() error) error {
	before := c.Savepoint()
	if err := run(); err != nil {
		return err
	}
	c.OverQuota = g.exceeded(c, c.Account, 0) != nil
	if Releases(a.Name) {
		return nil
	}

	err := g.checkState(c, a.Name, c.GrowthSince(before))
	if err == nil {
		err = checkConsumption(c.Tx, c.ChangesSince(before))
	}
	if err != nil {
		return cmp.Or(c.RollBack(before), err) // a service may continue its transaction
	}
	return nil
}

// checkConsumption refuses to start or enlarge something for an account that is locked, or has used up its budget.
func checkConsumption(tx *store.Tx, changes []store.Change) error {
	checked := ""
	for _, change := range changes {
		account := consumer(change)
		if account == "" || account == checked {
			continue
		}
		if err := cmp.Or(accounts.Refusal(tx, account), budget.Check(tx, account)); err != nil {
			return err
		}
		checked = account
	}
	return nil
}
