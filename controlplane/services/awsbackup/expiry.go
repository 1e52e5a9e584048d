package awsbackup

import (
	"context"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// expiryLoop deletes expired recovery points. A suspended account gets no new backups, so it keeps its old ones.
func (s *service) expiryLoop() reconcile.Loop {
	return kit.OnSchedule("backup-expiry", store.RecoveryPoints, (*model.RecoveryPoint).Expires,
		func(ctx context.Context, tx *store.Tx, p model.RecoveryPoint, _ time.Time) error {
			if store.Accounts.Get(tx, p.Account).Locked() || isLastGood(tx, &p) {
				return nil
			}

			c, err := s.env.ActFor(ctx, tx, p.Owned, model.Delegation{}, p.Source.Vault)
			if err != nil {
				return err
			}
			shown := &api.DeleteRecoveryPointInput{BackupVaultName: vaultName(p.Source.Vault), RecoveryPointArn: &p.ID}
			return s.env.RunAs(c, "backup:DeleteRecoveryPoint", shown, func() (wire.Output, error) { return nil, removePoint(tx, &p) })
		})
}

// isLastGood reports whether all later backups of a resource that still exists have failed or are damaged. For a copy, only
// later copies in its own vault count: it is needed most when the resource's region no longer makes backups.
func isLastGood(r store.Reader, p *model.RecoveryPoint) bool {
	home := model.Owned{Account: p.Account, Region: ownerOf(p.Source.Resource).Region}
	if _, err := findResource(r, home, p.Source.Resource); err != nil || damageOf(r, p) != "" {
		return false
	}

	for later := range store.RecoveryPointsByOwner.All(r, ownerKey(p.Owned)) {
		if succeeds(later, p) && !later.Completed.IsZero() && damageOf(r, later) == "" {
			return false
		}
	}

	for j := range store.VaultJobsByOwner.All(r, ownerKey(home)) {
		recent := r.Now().Sub(j.Created) < keptFor && j.Created.After(p.Created)
		if recent && j.Source.Resource == p.Source.Resource && j.Point != p.ID && failsToReplace(r, j, p) {
			return true
		}
	}
	return false
}

// succeeds reports whether a recovery point is a later one that can take the place of p.
func succeeds(later, p *model.RecoveryPoint) bool {
	if later.Source.Resource != p.Source.Resource || !later.Created.After(p.Created) {
		return false
	}
	return !p.IsCopy() || later.Source.Vault == p.Source.Vault
}

// failsToReplace reports whether a later job for the same resource should have created the successor of p. The caller has
// found no good successor. It is no failure if the user has deleted the job's recovery point.
func failsToReplace(r store.Reader, j *model.VaultJob, p *model.RecoveryPoint) bool {
	made := store.RecoveryPoints.Get(r, j.Point)
	unsuccessful := j.State != completed || (made != nil && damageOf(r, made) != "")

	switch {
	case !p.IsCopy():
		return j.Kind() == model.VaultBackup && unsuccessful
	case j.Kind() == model.VaultCopy:
		return j.Source.Vault == p.Source.Vault && unsuccessful
	}
	copiesHere := slices.ContainsFunc(j.Copies, func(a model.VaultCopyAction) bool { return a.Vault == p.Source.Vault })
	return copiesHere && j.State != completed
}
