package lifecycle

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// TestedHost returns the host that is being tested if the account belongs to a self-test, and otherwise "". That
// account's instances may start only on this host. See model.Account.TestedHost.
func TestedHost(r store.Reader, account string) string {
	if a := store.Accounts.Get(r, account); a != nil {
		return a.TestedHost
	}
	return ""
}

// ignoreSelfTest subtracts the guests of a host's self-test from the usage. They end within minutes, so they may use
// the capacity that is kept free for On-Demand launches. Counting them would interrupt Spot instances, and raise the
// Spot price.
func (z *SpotCapacity) ignoreSelfTest(r store.Reader, host string) {
	if store.JobsByLock.First(r, model.LockMachines) == nil { // no self-test runs, so the boots need not be read
		return
	}
	for b := range store.BootsByHost.All(r, host) {
		if b.Phase < model.PhaseEnded && TestedHost(r, b.Account) != "" {
			z.used = z.used.plus(b, -1)
			z.onDemand = z.onDemand.plus(b, -1)
		}
	}
}
