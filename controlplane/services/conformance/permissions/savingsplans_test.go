package permissions

import (
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/savingsplans"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/commitment"
)

func init() {
	fixtures["savingsplans"] = func(w *world) {
		offering := &model.Offering{Purchase: model.PurchaseSavingsPlan, Term: time.Hour}
		w.update(func(tx *store.Tx) error { return commitment.Offer(tx, offering) })
		do[savingsplans.CreateSavingsPlanResponse](w, "savingsplans:CreateSavingsPlan", &savingsplans.CreateSavingsPlanRequest{
			SavingsPlanOfferingId: &offering.ID, Commitment: new("1"), Tags: map[string]string{"team": "a"},
		})
		plan := do[savingsplans.DescribeSavingsPlansResponse](w, "savingsplans:DescribeSavingsPlans",
			&savingsplans.DescribeSavingsPlansRequest{}).SavingsPlans[0]
		w.set(map[string]string{"ResourceArn": *plan.SavingsPlanArn, "SavingsPlanArns": *plan.SavingsPlanArn, "SavingsPlanIds": *plan.SavingsPlanId})
	}
}
