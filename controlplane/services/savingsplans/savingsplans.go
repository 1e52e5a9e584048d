// Package savingsplans has Savings Plans: commitments to spend an amount each hour, in return for the discount of one of
// the operator's offerings. Plans belong to an account, not to a region.
package savingsplans

import (
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	sp "github.com/micacloud/mica/controlplane/api/wire/gen/savingsplans"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/commitment"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

const service = "savingsplans"

// New returns the service.
func New(*kit.Env) kit.Service {
	return kit.Service{API: sp.Service, Register: register, Taggable: taggable, TagIndex: tagIndex}
}

func register(r *kit.Registry) {
	spec := func(name string, mutates bool) wire.Spec {
		return wire.Spec{Service: service, Name: name, Mutates: mutates, Resource: "savingsplan"}
	}
	wire.Handle(r, spec("DescribeSavingsPlansOfferings", false), describeOfferings)
	wire.Handle(r, spec("CreateSavingsPlan", true), createPlan)
	wire.Handle(r, spec("DescribeSavingsPlans", false), describePlans)
	r.ResourcesOf(service, resources)
}

func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	switch in := in.(type) {
	case *sp.DescribeSavingsPlansOfferingsRequest:
		return []wire.Resource{{ARN: "*"}}
	case *sp.CreateSavingsPlanRequest:
		if len(in.Tags) > 0 {
			return []wire.Resource{{ARN: "*"}, {ARN: planARN(c, "*"), Action: "savingsplans:TagResource"}}
		}
		return []wire.Resource{{ARN: "*"}}
	case *sp.DescribeSavingsPlansRequest:
		named := slices.Concat(in.SavingsPlanArns, kit.Map(in.SavingsPlanIds, func(id string) string { return planARN(c, id) }))
		if len(named) == 0 {
			named = []string{planARN(c, "*")}
		}
		return kit.Map(named, func(plan string) wire.Resource { return wire.Resource{ARN: plan} })
	}
	return []wire.Resource{{ARN: kit.Member(in, "ResourceArn")}}
}

func planARN(c *action.Call, id string) string {
	return arn.Of(service, "", c.Account, "savingsplan/"+id)
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

func notFound(what, id string) error {
	return apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "The %s '%s' does not exist.", what, apierr.Clip(id))
}

var taggable = kit.Taggable[model.Commitment]{
	Rule: kit.TagRule{Invalid: "ValidationException", TooMany: "ServiceQuotaExceededException"}, Table: store.Commitments,
	Tags: func(row *model.Commitment) *model.Tags { return &row.Tags },
	Find: func(c *action.Call, reference string) (*model.Commitment, error) {
		id, ok := strings.CutPrefix(reference, planARN(c, ""))
		if row := store.Commitments.Get(c, id); ok && row != nil && row.OwnedBy(c.Account, "") {
			return row, nil
		}
		return nil, notFound("Savings Plan", reference)
	},
}

var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for row := range commitment.Of(c, c.Account, model.PurchaseSavingsPlan) {
			all[planARN(c, row.ID)] = row.Tags
		}
	},
}
