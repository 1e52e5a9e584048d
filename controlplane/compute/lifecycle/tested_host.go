package lifecycle

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// TestedHost returns the only host on which an account's instances may start, or "". See model.Account.TestedHost.
func TestedHost(r store.Reader, account string) string {
	if a := store.Accounts.Get(r, account); a != nil {
		return a.TestedHost
	}
	return ""
}

// ignoreSelfTest takes a self-test's guests on a host out of the usage. They end within minutes, so they may use the Spot reserve.
// Counting them would interrupt Spot instances, and raise the price.
func (z *Room) ignoreSelfTest(r store.Reader, host string) {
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
