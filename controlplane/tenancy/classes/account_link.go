package classes

// This file has the sign-in links of accounts outside a class, such as teachers' accounts.

import (
	"context"
	"crypto/rand"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// recoveryPrefix begins the code of a link that also opens an account in use. The stored hash covers the prefix, so the holder
// of another link cannot add it.
const recoveryPrefix = "recover_"

// NewAccountLink replaces the sign-in link of an account outside a class, and returns its code. Without recovery, the link works
// only while the account is unused, so that the operator's password or key is not enough to take over an account.
func NewAccountLink(tx *store.Tx, account string, expires time.Time, recovery bool) (code string, err error) {
	if !tx.Knows(schema.AccountLinks) {
		return "", store.ErrUpgrading
	}
	if err := accounts.Refusal(tx, account); err != nil {
		return "", err
	}
	if m := store.ClassMembers.Get(tx, account); m != nil {
		return "", invalid("the account belongs to a student of %s; create the link in that class", m.Class)
	}

	code = rand.Text()
	if recovery {
		code = recoveryPrefix + code
	} else if sign := accounts.SignOfUse(tx, account); sign != "" {
		return "", apierr.WithStatus(http.StatusForbidden, "AccountInUse", "the account is in use, because %s; to replace its root password, "+
			"sign in with a link from `mica console-login`, or run `mica account link --recover` on a server", sign)
	}
	return code, store.AccountLinks.Put(tx, &model.AccountLink{Account: account, Hash: linkHash(code), Expires: expires})
}

// IsAccountLink reports whether a code belongs to the link of an account outside a class.
func IsAccountLink(r store.Reader, code string) bool {
	return store.AccountLinksByHash.First(r, linkHash(code)) != nil
}

// AccountOfLink returns the account whose link has a code, if the link can be used. It does not use up the link.
func AccountOfLink(r store.Reader, code string, now time.Time) (string, error) {
	link := store.AccountLinksByHash.First(r, linkHash(code))
	switch {
	case link == nil:
		return "", apierr.WithStatus(http.StatusForbidden, "InvalidLink", "This link was already used or was replaced.")
	case !now.Before(link.Expires):
		return "", apierr.WithStatus(http.StatusForbidden, "ExpiredLink", "This link has expired. Ask the operator for a new link.")
	case !strings.HasPrefix(code, recoveryPrefix) && accounts.SignOfUse(r, link.Account) != "":
		return "", apierr.WithStatus(http.StatusForbidden, "InvalidLink",
			"This link no longer works, because the account is now in use. Ask the operator for a new link.")
	}
	return link.Account, accounts.Refusal(r, link.Account)
}

// UseAccountLink sets the password of the account's root user, and deletes the link in the same transaction.
func UseAccountLink(ctx context.Context, db store.DB, code, password string) error {
	v := db.Stale()
	account, err := AccountOfLink(v, code, v.Now()) // a wrong code must not cost a password hash
	if err != nil {
		return err
	}
	fresh, err := iam.NewRootPassword(ctx, v, account, password)
	if err != nil {
		return err
	}

	return db.Update(ctx, store.Meta{Action: "UseSignInLink", Actor: account}, func(tx *store.Tx) error {
		if _, err := AccountOfLink(tx, code, tx.Now()); err != nil {
			return err
		}
		if err := store.AccountLinks.Delete(tx, account); err != nil {
			return err
		}
		return fresh.Recover(tx)
	})
}
