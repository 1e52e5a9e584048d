package accounts

import "github.com/micacloud/mica/controlplane/state/store"

// CreateTemporary creates an account for one of the operator's jobs. The operator's quotas are for people, so they do not apply to it.
func CreateTemporary(tx *store.Tx, name string) (id string, err error) {
	if id, err = Create(tx, name); err != nil {
		return "", err
	}
	account := *store.Accounts.Get(tx, id)
	account.Limited = false
	return id, store.Accounts.Put(tx, &account)
}

// DeleteTemporary begins to delete such an account, unless it is gone already or was never created.
func DeleteTemporary(tx *store.Tx, id string) error {
	if store.Accounts.Get(tx, id) == nil {
		return nil
	}
	return BeginDelete(tx, id)
}
