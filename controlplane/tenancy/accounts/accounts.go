// Package accounts suspends, resets and deletes accounts. Its functions change an account's state in the caller's
// transaction, and a loop on the leader then removes the resources. See DESIGN.md.
package accounts

import (
	"net/http"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// MaxReason is the longest reason for a suspension or a stop, in characters.
const MaxReason = 200

// operatorName is the name that a server gives to the operator's account. No other account can take it.
const operatorName = "root"

// Suspend refuses an account's credentials, stops its instances and keeps its data. The account's users see the reason,
// which may be empty. Suspending a suspended account replaces the reason.
func Suspend(tx *store.Tx, account, reason string) error {
	a, err := edit(tx, account, "suspended")
	if err != nil {
		return err
	}
	if a.State() == model.AccountDeleting {
		return nil
	}
	if err := checkReason(reason); err != nil {
		return err
	}
	if a.Suspension.Since.IsZero() {
		a.Suspension.Since = tx.Now()
	}
	a.Suspension.Reason = reason
	if err := store.Accounts.Put(tx, a); err != nil {
		return err
	}
	_, err = StopAll(tx, account, "The account was suspended")
	return err
}

// Resume ends a suspension, if there is one. It starts no instance.
func Resume(tx *store.Tx, account string) error {
	a, err := edit(tx, account, "suspended or resumed")
	switch {
	case err != nil:
		return err
	case a.State() == model.AccountDeleting:
		return beingDeleted(a, "resumed")
	case a.Suspension.Since.IsZero():
		return nil
	}
	a.Suspension = model.Suspension{}
	return store.Accounts.Put(tx, a)
}

// BeginDelete locks an account, and has the leader delete it with everything that it owns. This cannot be undone.
// The deletion is complete when the account's row is gone. Calling it again changes nothing.
func BeginDelete(tx *store.Tx, account string) error {
	a, err := edit(tx, account, "deleted")
	if err != nil || a.State() == model.AccountDeleting {
		return err
	}
	a.Removal.Began, a.Removal.Reset = tx.Now(), false
	return store.Accounts.Put(tx, a)
}

// BeginReset is like BeginDelete, but keeps the account, the credentials of its root user and its first administrator, its
// usage records and the operator's settings. The account is locked until it has a new default VPC.
func BeginReset(tx *store.Tx, account string) error {
	a, err := edit(tx, account, "reset")
	switch {
	case err != nil || a.State() == model.AccountResetting:
		return err
	case a.State() == model.AccountDeleting:
		return beingDeleted(a, "reset")
	}
	a.Removal = model.AccountRemoval{Began: tx.Now(), Reset: true}
	return store.Accounts.Put(tx, a)
}

// Blocked is the code of Refusal.
const Blocked = "Blocked"

// Refusal returns the error for a user of an account that is locked, or nil. Show it only after authentication.
func Refusal(r store.Reader, account string) error {
	a := store.Accounts.Get(r, account)
	if !a.Locked() {
		return nil
	}
	text := "is suspended. Ask the operator of this cloud to resume it."
	switch {
	case a.State() == model.AccountDeleting:
		text = "is being deleted."
	case a.State() == model.AccountResetting:
		text = "is being reset. Try again when the reset has finished."
	case a.Suspension.Reason != "":
		text += " Reason: " + a.Suspension.Reason
	}
	return apierr.WithStatus(http.StatusForbidden, Blocked, "The account %s %s", account, text)
}

// edit returns a copy of an account's row, unless the account's state cannot be changed. verb is for the message.
func edit(tx *store.Tx, account, verb string) (*model.Account, error) {
	switch a := store.Accounts.Get(tx, account); {
	case !tx.Knows(schema.AccountRemoval):
		return nil, store.ErrUpgrading
	case a == nil:
		return nil, apierr.New("InvalidParameterValue", "account %s does not exist", apierr.Clip(account))
	case a.Name == operatorName:
		return nil, apierr.New("OperationNotPermitted", "the operator's account cannot be %s", verb)
	default:
		return new(*a), nil
	}
}

func beingDeleted(a *model.Account, verb string) error {
	return apierr.New("IncorrectState", "account %s is being deleted, so it cannot be %s", a.ID, verb)
}

func checkReason(reason string) error {
	if utf8.RuneCountInString(reason) > MaxReason || !utf8.ValidString(reason) || strings.ContainsFunc(reason, unicode.IsControl) {
		return apierr.New("InvalidParameterValue", "the reason must be one line of at most %d characters", MaxReason)
	}
	return nil
}
