package iam

import (
	"context"
	"crypto/rand"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Administrator is the first user of a new account. The user has AdministratorAccess and a generated password.
type Administrator struct {
	Name     string
	Password string
	// MustReset requires a new password at the first sign-in.
	MustReset bool
	hash      string
}

// NewAdministrator generates a password of 100 random bits. Hashing it is slow, so call this before the transaction.
func NewAdministrator(ctx context.Context, name string, mustReset bool) (*Administrator, error) {
	text := rand.Text()
	password := text[:5] + "-" + strings.ToLower(text[5:10]+"-"+text[10:15]+"-"+text[15:20])
	hash, err := hashPassword(ctx, password)
	return &Administrator{Name: name, Password: password, MustReset: mustReset, hash: hash}, err
}

// AddTo creates the user in an account.
func (a *Administrator) AddTo(ctx context.Context, tx *store.Tx, account string) error {
	c := &action.Call{Tx: tx, Context: ctx, Account: account}
	user, err := users.create(c, &a.Name, nil, nil, nil, func(i *model.Identity) error {
		i.Attached = []string{arn.IAM(everyAccount, "policy/AdministratorAccess")}
		return nil
	})
	if err != nil {
		return err
	}
	return store.Logins.Put(tx, &model.Login{
		ID: store.Key(account, user.ID), Account: account, Holder: user.ID, Created: tx.Now(), Changed: tx.Now(), Hash: a.hash, Reset: a.MustReset,
	})
}
