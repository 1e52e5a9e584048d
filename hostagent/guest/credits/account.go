// Package credits counts the CPU credits of burstable guests, which may use their full CPU only in bursts. The rules
// are EC2's. Such a guest earns credits at a fixed rate, and spends one credit for each minute of one vCPU. Without
// credits, it is throttled, unless it is in unlimited mode, where it borrows "surplus" credits and repays them from
// later earnings.
//
// The balances stay on the host and out of the cluster's replicated database, because they change all the time. A file
// preserves them across a restart of the agent, and a migration passes a balance to the other host. An instance that is
// stopped and started begins without earned credits.
package credits

import (
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// maxBalanceHours limits the balance, and the borrowed surplus, to what a guest earns in this many hours.
	maxBalanceHours = 24
	// overdraft is the largest debt of a guest that is not in unlimited mode, as run time of all its vCPUs. The
	// throttle takes effect some time after the last credit is spent. The guest repays what it used meanwhile, so that
	// it cannot gain from the delay.
	overdraft = 30 * time.Second
)

// account is a guest's credit balance.
type account struct {
	// Earned is the credits earned minus the credits spent. It is negative while the guest has borrowed credits or an
	// overdraft.
	Earned float64 `json:"earned"`
	// Launch is what remains of the credits that the guest was given at its start. They are spent first, and do not
	// count towards the maximum balance.
	Launch float64 `json:"launch,omitempty"`
}

// advance updates the balance for a period in which the guest b used the CPU time used. It returns the borrowed credits
// that EC2 would now bill: those beyond the borrowing limit, or all of them if the guest has left unlimited mode.
func (a *account) advance(b *agentpb.Boot, period, used time.Duration) (charged float64) {
	terms := b.CpuCredits
	if terms.Unlimited {
		a.Launch = 0
	}

	fromLaunch := min(a.Launch, used.Minutes())
	a.Launch -= fromLaunch
	before, most := a.Earned, terms.PerHour*maxBalanceHours
	a.Earned = min(a.Earned+terms.PerHour*period.Hours()-(used.Minutes()-fromLaunch), most)

	allowance := overdraft.Minutes() * float64(b.Vcpus)
	switch {
	case terms.Unlimited:
		charged = max(-most-a.Earned, 0)
		a.Earned = max(a.Earned, -most)
	case before < -allowance: // the guest has just left unlimited mode, so its surplus is charged now
		charged, a.Earned = -before, 0
	case terms.Enforced:
		a.Earned = max(a.Earned, -allowance)
	default:
		a.Earned = max(a.Earned, 0)
	}
	return charged
}

// limit returns the fraction of a CPU that each vCPU may use, or 0 if the guest is not limited.
func (a *account) limit(b *agentpb.Boot) float64 {
	terms := b.GetCpuCredits()
	if !terms.GetEnforced() || a.Earned+a.Launch >= 0 {
		return 0
	}
	return min(terms.PerHour/60/float64(b.Vcpus), 1)
}
