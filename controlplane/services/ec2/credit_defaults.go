package ec2

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func (a *API) registerCreditDefaults(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "GetDefaultCreditSpecification"}, getDefaultCredits)
	wire.Check(r, "GetDefaultCreditSpecification", func(in *gen.GetDefaultCreditSpecificationRequest) error {
		return resource.CheckOneOf("instanceFamily", in.InstanceFamily, model.BurstableFamilies...)
	})

	wire.Handle(r, wire.Spec{Name: "ModifyDefaultCreditSpecification", Resource: "account", Mutates: true}, modifyDefaultCredits)
	wire.Check(r, "ModifyDefaultCreditSpecification", func(in *gen.ModifyDefaultCreditSpecificationRequest) error {
		return cmp.Or(
			resource.CheckOneOf("instanceFamily", in.InstanceFamily, model.BurstableFamilies...),
			resource.CheckOneOf("cpuCredits", in.CpuCredits, creditStandard, creditUnlimited),
		)
	})
}

// creditOption returns the credit option of a new instance, or "" if its type is not burstable.
func creditOption(c *action.Call, s *gen.CreditSpecificationRequest, t *InstanceType) (string, error) {
	requested := s != nil && s.CpuCredits != nil
	switch {
	case requested && !t.Burstable:
		return "", apierr.New("InvalidParameterCombination",
			"The specified instance type %s does not support credit specification. Only burstable performance instance types do.", t.Name)
	case requested:
		return *s.CpuCredits, nil
	case !t.Burstable:
		return "", nil
	}

	account := callersAccount(c)
	return account.DefaultCredits(c.Region, t.family()), nil
}

func defaultCreditsOf(c *action.Call, family string) *gen.InstanceFamilyCreditSpecification {
	account := callersAccount(c)
	return &gen.InstanceFamilyCreditSpecification{InstanceFamily: &family, CpuCredits: new(account.DefaultCredits(c.Region, family))}
}

func getDefaultCredits(c *action.Call, in *gen.GetDefaultCreditSpecificationRequest) (*gen.GetDefaultCreditSpecificationResult, error) {
	return &gen.GetDefaultCreditSpecificationResult{InstanceFamilyCreditSpecification: defaultCreditsOf(c, *in.InstanceFamily)}, nil
}

func modifyDefaultCredits(c *action.Call, in *gen.ModifyDefaultCreditSpecificationRequest) (*gen.ModifyDefaultCreditSpecificationResult, error) {
	if !c.Knows(schema.CPUCredits) {
		return nil, store.ErrUpgrading
	}

	next := callersAccount(c)
	next.Credits = withRegion(next.Credits, model.CreditsKey(c.Region, *in.InstanceFamily), *in.CpuCredits)
	if err := store.Accounts.Put(c.Tx, &next); err != nil {
		return nil, err
	}

	return &gen.ModifyDefaultCreditSpecificationResult{InstanceFamilyCreditSpecification: defaultCreditsOf(c, *in.InstanceFamily)}, nil
}
