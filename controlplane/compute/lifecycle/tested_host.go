package lifecycle

import "github.com/micacloud/mica/controlplane/state/store"

// TestedHost returns the only host on which an account's instances may start, or "". See model.Account.TestedHost.
func TestedHost(r store.Reader, account string) string {
	if a := store.Accounts.Get(r, account); a != nil {
		return a.TestedHost
	}
	return ""
}
