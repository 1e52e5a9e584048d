package classes

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// How long a sign-in link is valid.
const (
	DefaultLinkLife = 14 * 24 * time.Hour
	MaxLinkLife     = 90 * 24 * time.Hour
)

// linkHash needs no salt or stretching, because a code has 128 random bits.
func linkHash(code string) string {
	sum := sha256.Sum256([]byte(code))
	return hex.EncodeToString(sum[:])
}

// NewLink replaces a student's sign-in link, and returns its code. The student's password works until the link is used.
// Single sign-on finds the account by its address again.
func NewLink(tx *store.Tx, c *model.Class, account string, expires time.Time) (code string, err error) {
	old := store.ClassMembers.Get(tx, account)
	if old == nil || old.Class != c.Name {
		return "", invalid("account %q is not in class %q", apierr.Clip(account), c.Name)
	}
	m, code := *old, rand.Text()
	m.LinkHash, m.LinkExpires, m.Subject = linkHash(code), expires, ""
	return code, store.ClassMembers.Put(tx, &m)
}

// LinkOwner returns the student whose link has a code, if the link can be used. It does not use up the link.
func LinkOwner(r store.Reader, code string, now time.Time) (*model.ClassMember, error) {
	switch m := store.ClassMembersByLink.First(r, linkHash(code)); {
	case m == nil:
		return nil, apierr.WithStatus(http.StatusForbidden, "InvalidLink",
			"This link was already used, was replaced or is incomplete. Sign in with your password, or ask your teacher or the operator for a new link.")
	case !now.Before(m.LinkExpires):
		return nil, apierr.WithStatus(http.StatusForbidden, "ExpiredLink", "This link has expired. Ask your teacher for a new link.")
	default:
		return m, accounts.Refusal(r, m.Account)
	}
}

// UseLink sets the password of the account's root user, and invalidates the link in the same transaction.
func UseLink(ctx context.Context, db store.DB, code, password string) error {
	v := db.Stale()
	owner, err := LinkOwner(v, code, v.Now()) // a wrong code must not cost a password hash
	if err != nil {
		return err
	}
	fresh, err := iam.NewRootPassword(ctx, v, owner.Account, password)
	if err != nil {
		return err
	}
	return db.Update(ctx, store.Meta{Action: "UseSignInLink", Actor: owner.Account}, func(tx *store.Tx) error {
		old, err := LinkOwner(tx, code, tx.Now())
		if err != nil {
			return err
		}
		m := *old
		m.LinkHash, m.LinkExpires, m.Joined = "", time.Time{}, tx.Now()
		if err := store.ClassMembers.Put(tx, &m); err != nil {
			return err
		}
		return fresh.Recover(tx)
	})
}
