// Package costexplorer implements AWS Cost Explorer on the usage ledger. The operator's account sees all accounts, like
// the management account of an organization. Every other account sees only itself.
package costexplorer

import (
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const service = "ce"

type api struct{ env *kit.Env }

var managedPolicies = []kit.Policy{{
	Name: "AWSBillingReadOnlyAccess", Description: "Allows viewing costs and budgets.",
	Statements: []string{kit.AllowAll("ce:Get*", "ce:List*", "budgets:ViewBudget")},
}}

// New returns the service.
func New(env *kit.Env) kit.Service {
	const noViews = "their only resources are billing views, which are refused"
	return kit.Service{
		API: ce.Service, Register: api{env}.register, Policies: managedPolicies,
		UnsetKeys: map[string]string{"Get* aws:ResourceTag/*": noViews},
		Taggable:  taggable, TagIndex: tagIndex, Loops: []reconcile.Loop{api{env}.anomalyLoop()},
		Reading: kit.Reading{
			ReadOnly: []string{"Get*", "List*"},
		},
	}
}

func (a api) register(r *kit.Registry) {
	reads := func(name string) wire.Spec { return wire.Spec{Service: service, Name: name, Resource: "usage"} }
	wire.Handle(r, reads("GetCostAndUsage"), a.getCostAndUsage)
	wire.Handle(r, reads("GetDimensionValues"), a.getDimensionValues)
	wire.Handle(r, reads("GetTags"), a.getTags)
	wire.Handle(r, reads("GetCostForecast"), a.getCostForecast)
	wire.Handle(r, reads("GetUsageForecast"), a.getUsageForecast)
	wire.Handle(r, reads("GetReservationCoverage"), a.getReservationCoverage)
	wire.Handle(r, reads("GetReservationUtilization"), a.getReservationUtilization)
	wire.Handle(r, reads("GetSavingsPlansCoverage"), a.getSavingsPlansCoverage)
	wire.Handle(r, reads("GetSavingsPlansUtilization"), a.getSavingsPlansUtilization)
	wire.Handle(r, reads("ListCostAllocationTags"), a.listAllocationTags)
	wire.Handle(r, wire.Spec{Service: service, Name: "UpdateCostAllocationTagsStatus", Resource: "usage", Mutates: true},
		a.updateAllocationTags)
	a.registerAnomalies(r)
	r.ResourcesOf(service, resources)
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}
