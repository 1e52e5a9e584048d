package model

import "time"

// AccountState says whether an account can be used.
type AccountState string

// The states of an account.
const (
	AccountActive    AccountState = "active"
	AccountSuspended AccountState = "suspended"
	AccountResetting AccountState = "resetting"
	AccountDeleting  AccountState = "deleting"
)

// CodeAccountStopped is the code of an instance's state reason after all instances of its account were stopped.
const CodeAccountStopped = "Server.AccountStopped"

// Suspension records that the operator has suspended an account. It is zero for other accounts.
type Suspension struct {
	Since  time.Time
	Reason string // shown to the account's users; may be empty
}

// AccountRemoval is the progress of a deletion or a reset. It is zero if neither is in progress.
type AccountRemoval struct {
	Began time.Time
	// Reset keeps the account itself.
	Reset bool
	// Snapshots are deleted snapshots whose files a host still has to remove. Their rows no longer name the account.
	Snapshots []string
	// Problem is the error of the last attempt, if it failed.
	Problem string
}

// State returns the account's state. A suspended account that is reset is suspended again afterwards.
func (a *Account) State() AccountState {
	switch {
	case a.Removing() && a.Removal.Reset:
		return AccountResetting
	case a.Removing():
		return AccountDeleting
	case !a.Suspension.Since.IsZero():
		return AccountSuspended
	}
	return AccountActive
}

// Removing reports whether the account is being deleted or reset. It accepts nil.
func (a *Account) Removing() bool { return a != nil && !a.Removal.Began.IsZero() }

// Locked reports whether the account's credentials are refused. It accepts nil.
func (a *Account) Locked() bool { return a != nil && a.State() != AccountActive }
