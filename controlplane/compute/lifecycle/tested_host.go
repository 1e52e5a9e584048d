package lifecycle

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// TestedHost returns the ID of the host that an account exists to test, or "" for an ordinary account. A host's
// self-test launches instances from such an account, and they may start only on that host.
func TestedHost(r store.Reader, account string) string {
	if a := store.Accounts.Get(r, account); a != nil {
		return a.TestedHost
	}
	return ""
}

// ignoreSelfTest subtracts from z's usage the guests that a self-test has launched on a host. Those guests end within
// minutes, so they may borrow the capacity that is kept free for On-Demand launches. Counting them would needlessly
// interrupt Spot instances (which run on spare capacity), and raise the Spot price.
func (z *SpotCapacity) ignoreSelfTest(r store.Reader, host string) {
	if store.JobsByLock.First(r, model.LockMachines) == nil { // a self-test takes this lock, so none is running
		return
	}
	for b := range store.BootsByHost.All(r, host) {
		if b.Phase < model.PhaseEnded && TestedHost(r, b.Account) != "" {
			z.used = z.used.plus(b, -1)
			z.onDemand = z.onDemand.plus(b, -1)
		}
	}
}
