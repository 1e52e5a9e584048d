package envelope

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// Maintain does the periodic work on keys. It deletes keys whose waiting period has ended, performs automatic
// rotations, and reseals keys after the servers get a newer sealing key.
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
			// An error means that the servers have no sealing key now, which they log.
			if Rotate(keys, &next, tx.Now(), false) == nil {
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

// resealed reseals a key's materials with the servers' newest key. It skips a material that cannot be opened, because
// that material is unusable and must not block the others.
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

// NextRotation returns the time of a key's next automatic rotation, or zero if there is none.
func NextRotation(k *model.KMSKey) (at time.Time) {
	if k.RotateDays > 0 {
		at = k.Rotates.AddDate(0, 0, k.RotateDays)
	}
	return at
}
