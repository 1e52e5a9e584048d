package envelope

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// Maintain does what time brings: it deletes keys whose wait is over, gives new material to those that rotate by themselves,
// and seals them again once the servers have a newer key.
func Maintain(tx *store.Tx, keys *seal.Keyring) error {
	if !tx.Knows(schema.Encryption) {
		return nil
	}
	for k := range store.KMSKeys.List(tx) {
		if !k.Deletion.IsZero() && !tx.Now().Before(k.Deletion) {
			if err := remove(tx, k); err != nil {
				return err
			}
			continue
		}
		next, changed := *k, false
		if due := k.Rotates.AddDate(0, 0, k.RotateDays); k.RotateDays > 0 && Usable(k) == nil && !tx.Now().Before(due) {
			if Rotate(keys, &next, tx.Now(), false) == nil { // else the servers have no key at the moment, as their log says
				next.Rotates, changed = tx.Now(), true
			}
		}
		if resealed(keys, &next) || changed {
			if err := store.KMSKeys.Put(tx, &next); err != nil {
				return err
			}
		}
	}
	return nil
}

// resealed seals a key's materials by the newest of the servers' keys. What cannot be opened stays as it is: it is of no use, and
// holds up nothing else.
func resealed(keys *seal.Keyring, k *model.KMSKey) (changed bool) {
	for i, m := range k.Materials {
		if !keys.Old(m.Sealed) {
			continue
		}
		secret, err := keys.Open(m.Sealed, place(k, i))
		if err == nil {
			m.Sealed, err = keys.Seal(secret, place(k, i))
		}
		if err != nil {
			continue
		}
		if !changed {
			k.Materials, changed = slices.Clone(k.Materials), true
		}
		k.Materials[i] = m
	}
	return changed
}

func remove(tx *store.Tx, k *model.KMSKey) error {
	for a := range store.KMSAliasesByKey.All(tx, k.ID) {
		if err := store.KMSAliases.Delete(tx, a.ID); err != nil {
			return err
		}
	}
	for g := range store.KMSGrantsByKey.All(tx, k.ID) {
		if err := store.KMSGrants.Delete(tx, g.ID); err != nil {
			return err
		}
	}
	return store.KMSKeys.Delete(tx, k.ID)
}

// NextRotation is when a key gets new material by itself; zero: it does not.
func NextRotation(k *model.KMSKey) (at time.Time) {
	if k.RotateDays > 0 {
		at = k.Rotates.AddDate(0, 0, k.RotateDays)
	}
	return at
}
