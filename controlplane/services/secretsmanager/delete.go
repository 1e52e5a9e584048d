package secretsmanager

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The bounds of a recovery window, in days. The longest is the default.
const minWindow, maxWindow = 7, 30

func deleteSecret(c *action.Call, in *sm.DeleteSecretRequest) (*sm.DeleteSecretResponse, error) {
	force, days := ptr.Val(in.ForceDeleteWithoutRecovery), ptr.Or(in.RecoveryWindowInDays, maxWindow)
	s, err := find(c, *in.SecretId)
	switch {
	case force && in.RecoveryWindowInDays != nil:
		return nil, invalid("Specify either ForceDeleteWithoutRecovery or RecoveryWindowInDays, but not both.")
	case days < minWindow || days > maxWindow:
		return nil, invalid("RecoveryWindowInDays must be between %d and %d.", minWindow, maxWindow)
	case err != nil && force: // as at AWS, a forced deletion can be repeated
		return &sm.DeleteSecretResponse{Name: in.SecretId}, nil
	case err != nil:
		return nil, err
	case force:
		return &sm.DeleteSecretResponse{ARN: &s.ID, Name: &s.Name, DeletionDate: new(c.Now())}, purge(c.Tx, s)
	case s.Deleted.IsZero(): // a repeated request keeps the first window
		s.Deleted, s.Purge = c.Now(), c.Now().AddDate(0, 0, int(days))
	}
	return &sm.DeleteSecretResponse{ARN: &s.ID, Name: &s.Name, DeletionDate: &s.Purge}, save(c, s)
}

func restoreSecret(c *action.Call, in *sm.RestoreSecretRequest) (*sm.RestoreSecretResponse, error) {
	s, err := find(c, *in.SecretId)
	if err != nil {
		return nil, err
	}
	s.Deleted, s.Purge = time.Time{}, time.Time{}
	return &sm.RestoreSecretResponse{ARN: &s.ID, Name: &s.Name}, save(c, s)
}

// purge deletes a secret and its versions.
func purge(tx *store.Tx, s *model.Secret) error {
	for _, v := range versionsOf(tx, s) {
		if err := store.SecretVersions.Delete(tx, store.Key(s.ID, v.Version)); err != nil {
			return err
		}
	}
	return store.Secrets.Delete(tx, s.ID)
}

// purgeLoop deletes the secrets whose recovery window has ended, one in each transaction.
var purgeLoop = reconcile.Loop{
	Name: "secrets", Keys: reconcile.One,
	Do: func(ctx context.Context, db store.DB, _ string, now time.Time) (_ time.Duration, err error) {
		for err == nil && firstExpired(db.Stale(), now) != nil {
			err = db.Update(ctx, store.Meta{Action: "PurgeSecret", Actor: "control"}, func(tx *store.Tx) error {
				if s := firstExpired(tx, now); s != nil { // it may have been restored meanwhile
					return purge(tx, s)
				}
				return nil
			})
		}
		return 0, err
	},
}

func firstExpired(r store.Reader, now time.Time) (expired *model.Secret) {
	for s := range store.SecretsByPurge.Prefix(r, "") {
		if !now.Before(s.Purge) {
			expired = s
		}
		break // the index is in the order of Purge
	}
	return expired
}
