package cluster

import (
	"context"
	"fmt"

	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Loop returns the leader's loop that seals, with the current key, the secrets that earlier releases wrote in plain text
// and those that were sealed with an old key. After that, an old key is needed only for old backups.
func (s *Sealer) Loop() reconcile.Loop {
	var done string // the ID of the key that all secrets are sealed with
	l := reconcile.Every("reseal", reconcileEvery, reconcileEvery, func(ctx context.Context) error {
		key := sealing(s.Node.Stale())
		if key == nil || key.ID == done {
			return nil
		}
		if err := s.reseal(ctx); err != nil {
			return fmt.Errorf("cannot re-encrypt all secrets with the newest key: %w", err)
		}
		done = key.ID
		return nil
	})
	l.Begin = func() { done = "" }
	return l
}

// reseal processes the whole state in batches of rows.
func (s *Sealer) reseal(ctx context.Context) error {
	for at := (store.Place{}); ; {
		err := s.Node.Update(ctx, store.Meta{Action: "SealSecrets", Actor: s.Node.Status().ID}, func(tx *store.Tx) (err error) {
			at, err = store.Reseal(tx, at)
			return err
		})
		if err != nil || at == (store.Place{}) {
			return err
		}
	}
}
