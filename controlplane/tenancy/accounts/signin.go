package accounts

// This file decides which credentials a reset keeps.

import (
	"iter"
	"reflect"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// rootUser is the root user's name in access keys, and its ID in logins and MFA devices.
const rootUser = "root"

// identities is the kind of an account's users, groups or roles.
func identities(sort, label string) *kind[*model.Identity] {
	return found(store.Identities, label, func(r store.Reader, account string) iter.Seq[*model.Identity] {
		return store.IdentitiesByName.Prefix(r, store.IAMName(account, sort, ""))
	})
}

// keptUser reports whether a user, which may be nil, is the administrator that was created together with the account.
func keptUser(_ store.Reader, a *model.Account, user *model.Identity) bool {
	return user != nil && user.Created.Equal(a.Created)
}

func keptKey(r store.Reader, a *model.Account, k *model.AccessKey) bool {
	return k.User == rootUser || keptUser(r, a, store.IdentitiesByName.First(r, store.IAMName(a.ID, model.IAMUser, k.User)))
}

func keptLogin(r store.Reader, a *model.Account, l *model.Login) bool {
	return l.Holder == rootUser || keptUser(r, a, store.Identities.Get(r, l.Holder))
}

func keptDevice(r store.Reader, a *model.Account, d *model.MFADevice) bool {
	return d.Holder == rootUser || keptUser(r, a, store.Identities.Get(r, d.Holder))
}

// restoreAdministrator gives the user that a reset has kept its original permissions, in case it locked itself out.
func restoreAdministrator(p *pass) error {
	return each(identities(model.IAMUser, "").find(p, p.account.ID), func(user *model.Identity) error {
		original := &model.Identity{
			ID: user.ID, Account: user.Account, Kind: user.Kind, Name: user.Name, Path: user.Path, Created: user.Created,
			Attached: []string{arn.IAM("aws", "policy/AdministratorAccess")},
		}
		if reflect.DeepEqual(user, original) {
			return nil
		}
		return p.change(func() error { return store.Identities.Put(p.Tx, original) })
	})
}
