package store

import (
	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of AWS Backup.
var (
	Vaults        = Define("vaults", byQuota, func(r *model.Vault) string { return r.ID }).Since(22).Shown()
	VaultsByOwner = byOwner(Vaults)

	VaultPlans        = Define("vault_plans", byQuota, func(r *model.VaultPlan) string { return r.ID }).Since(22).Shown()
	VaultPlansByOwner = byOwner(VaultPlans)

	VaultSelections       = Define("vault_selections", byQuota, func(r *model.VaultSelection) string { return r.ID }).Since(22).Shown()
	VaultSelectionsByPlan = by(VaultSelections, "plan", func(r *model.VaultSelection) string { return r.Plan })

	VaultJobs        = Define("vault_jobs", byCountAndAge, func(r *model.VaultJob) string { return r.ID }).Since(22).Shown()
	VaultJobsByOwner = byOwner(VaultJobs)
	VaultJobsByEnded = by(VaultJobs, "ended", func(r *model.VaultJob) string { return endedKey(r.Owned, r.Ended) })

	RecoveryPoints        = Define("recovery_points", perResource, func(r *model.RecoveryPoint) string { return r.ID }).Since(22).Shown()
	RecoveryPointsByOwner = byOwner(RecoveryPoints)
	RecoveryPointsByVault = by(RecoveryPoints, "vault", func(r *model.RecoveryPoint) string { return r.Source.Vault })
	RecoveryPointsByPart  = byEach(RecoveryPoints, "part", (*model.RecoveryPoint).Parts)
	// RecoveryPointsByCreating has only the unfinished rows, by their account.
	RecoveryPointsByCreating = by(RecoveryPoints, "creating", func(r *model.RecoveryPoint) string {
		if !r.Completed.IsZero() {
			return ""
		}
		return r.Account
	})
)

func init() {
	removeWithAccount(Automation,
		inIndex(VaultPlansByOwner).listedAs("Backup plans").after(inIndex(VaultSelectionsByPlan)),
		inIndex(VaultJobsByOwner),
		inIndex(RecoveryPointsByOwner).listedAs("Recovery points, also in locked vaults"),
		inIndex(VaultsByOwner).listedAs("Backup vaults"),
	)
}
