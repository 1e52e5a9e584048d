package iam

import (
	"context"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// RootPassword is a new password for an account's root user, who has proved their identity without the old password.
type RootPassword struct {
	account string
	fresh   *freshPassword
}

// NewRootPassword checks a password against the account's policy. Hashing it is slow, so call this before the transaction.
func NewRootPassword(ctx context.Context, r store.Reader, account, password string) (*RootPassword, error) {
	fresh, err := newPassword(ctx, passwordPolicy(r, account), loginOf(r, account, root), password)
	return &RootPassword{account, fresh}, err
}

// Recover sets the password, deactivates the root user's MFA devices, and ends that user's console sessions.
func (p *RootPassword) Recover(tx *store.Tx) error {
	login := model.Login{ID: store.Key(p.account, root), Account: p.account, Holder: root, Created: tx.Now()}
	if old := loginOf(tx, p.account, root); old != nil {
		login = *old
	}
	if err := setPassword(&login, p.fresh, tx.Now()); err != nil {
		return err
	}
	for _, old := range devicesOf(tx, p.account, root) {
		device := *old
		device.Holder = ""
		if err := store.MFADevices.Put(tx, &device); err != nil {
			return err
		}
	}
	for old := range store.ConsoleSessionsByUser.All(tx, store.Key(p.account, root)) {
		session := *old
		session.Ended = true
		if err := store.ConsoleSessions.Put(tx, &session); err != nil {
			return err
		}
	}
	return store.Logins.Put(tx, &login)
}
