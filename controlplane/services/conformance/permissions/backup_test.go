package permissions

import (
	"errors"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func init() {
	fixtures["backup"] = func(w *world) {
		owner, tags := model.Owned{Account: account, Region: region}, model.Tags{"team": "a"}
		vault := do[api.CreateBackupVaultOutput](w, "backup:CreateBackupVault",
			&api.CreateBackupVaultInput{BackupVaultName: new("fixture"), BackupVaultTags: tags})
		point := &model.RecoveryPoint{ID: owner.ARNOf("backup", "recovery-point:1"), Owned: owner, Tags: tags, Source: model.VaultSource{Type: "EFS"}}
		w.update(func(tx *store.Tx) error {
			plan := &model.VaultPlan{ID: "plan", Owned: owner, Tags: tags, Rules: []model.VaultRule{{Name: "daily", Vault: "fixture"}}}
			return errors.Join(store.RecoveryPoints.Put(tx, point), store.VaultPlans.Put(tx, plan))
		})
		w.set(map[string]string{"BackupVaultName": "fixture", "BackupPlanId": "plan", "RecoveryPointArn": point.ID, "ResourceArn": *vault.BackupVaultArn})
	}
}
