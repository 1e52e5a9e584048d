package cluster

import (
	"context"
	"errors"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
)

// Reseal runs while this server is the leader. It seals, with the current key, the secrets that earlier releases wrote
// in plain text and those that were sealed with an old key. After that, an old key is needed only for old backups.
func (s *Sealer) Reseal(ctx context.Context) {
	tick := time.NewTicker(reconcileEvery)
	defer tick.Stop()
	for done := ""; ; {
		if now := sealing(s.Node.Stale()); now != nil && now.ID != done {
			err := s.reseal(ctx)
			switch {
			case err == nil:
				done = now.ID
			case ctx.Err() == nil && !errors.Is(err, store.ErrNotLeader):
				s.Log.Error("cannot re-encrypt all secrets with the newest key", "err", err)
			}
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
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
