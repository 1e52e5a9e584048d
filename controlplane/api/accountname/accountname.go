// Package accountname finds the account that a user names at sign-in.
package accountname

import "github.com/micacloud/mica/controlplane/state/store"

// Resolve returns the ID of the account that has an ID, an IAM alias or a name, or "" if no account has it.
//
// An ID takes precedence over an alias, and an alias over a name, so a name never captures another account's ID or alias.
// All three are compared exactly.
func Resolve(r store.Reader, text string) (id string) {
	if text == "" {
		return ""
	}
	if a := store.Accounts.Get(r, text); a != nil {
		return a.ID
	}
	if a := store.AccountsByAlias.First(r, text); a != nil {
		return a.ID
	}
	for a := range store.Accounts.List(r) { // no early return: an unknown name takes as long as a known name
		if a.Name == text {
			id = a.ID
		}
	}
	return id
}
