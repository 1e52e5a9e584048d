package savingsplans

import (
	"math"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	sp "github.com/micacloud/mica/controlplane/api/wire/gen/savingsplans"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/commitment"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	product    = "EC2"
	timeLayout = "2006-01-02T15:04:05.000Z"
	// The bounds of an hourly commitment are AWS's.
	minCommitment, maxCommitment = 0.001, 1e6
)

var pager = kit.Pager{Max: 1000, Invalid: "ValidationException"}

// selects reports whether a request's list is empty or has a value.
func selects[T comparable](list []T, value T) bool {
	return len(list) == 0 || slices.Contains(list, value)
}

func describeOfferings(c *action.Call, in *sp.DescribeSavingsPlansOfferingsRequest) (*sp.DescribeSavingsPlansOfferingsResponse, error) {
	currency := price.Current(c).Currency
	rows, next, err := kit.Page(c, pager, ptr.NonZero(ptr.Val(in.MaxResults)), in.NextToken, kit.Listing[*model.Offering]{
		Name: "DescribeSavingsPlansOfferings", Rows: store.Offerings.List(c), Key: func(o *model.Offering) string { return o.ID },
		Match: func(o *model.Offering) bool {
			x := toOffering(o, currency)
			excludes := func(f *sp.SavingsPlanOfferingFilterElement) bool {
				return !selects(f.Values, map[string]string{"region": o.Region, "instanceFamily": o.Family}[ptr.Val(f.Name)])
			}
			return o.Purchase == model.PurchaseSavingsPlan && ptr.Or(in.ProductType, product) == product &&
				selects(in.OfferingIds, o.ID) && selects(in.PaymentOptions, *x.PaymentOption) && selects(in.PlanTypes, *x.PlanType) &&
				selects(in.Durations, *x.DurationSeconds) && selects(in.Currencies, currency) && selects(in.Descriptions, *x.Description) &&
				!slices.ContainsFunc(in.Filters, excludes)
		},
	})
	found := kit.Map(rows, func(o *model.Offering) *sp.SavingsPlanOffering { return toOffering(o, currency) })
	return &sp.DescribeSavingsPlansOfferingsResponse{SearchResults: found, NextToken: next}, err
}

func toOffering(o *model.Offering, currency string) *sp.SavingsPlanOffering {
	out := &sp.SavingsPlanOffering{
		OfferingId: &o.ID, PlanType: new("Compute"), ProductTypes: []string{product}, Description: new(commitment.Describe(o)),
		PaymentOption: new(commitment.PaymentOption(o)), DurationSeconds: new(int64(o.Term.Seconds())), Currency: &currency,
		Properties: []*sp.SavingsPlanOfferingProperty{},
	}
	if o.Family != "" {
		out.PlanType = new("EC2Instance")
		out.Properties = []*sp.SavingsPlanOfferingProperty{{Name: new("instanceFamily"), Value: &o.Family}, {Name: new("region"), Value: &o.Region}}
	}
	return out
}

func createPlan(c *action.Call, in *sp.CreateSavingsPlanRequest) (_ *sp.CreateSavingsPlanResponse, err error) {
	o := store.Offerings.Get(c, *in.SavingsPlanOfferingId)
	if o == nil || o.Purchase != model.PurchaseSavingsPlan {
		return nil, notFound("offering", *in.SavingsPlanOfferingId)
	}
	plan := &model.Commitment{Owned: model.Owned{Account: c.Account}, Offering: *o, Count: 1}
	if plan.Hourly, err = strconv.ParseFloat(*in.Commitment, 64); err != nil || !(plan.Hourly >= minCommitment && plan.Hourly <= maxCommitment) {
		return nil, invalid("The commitment '%s' is not valid. It must be an hourly amount between 0.001 and 1000000.", apierr.Clip(*in.Commitment))
	}
	if in.UpfrontPaymentAmount != nil {
		if err := setUpfront(plan, *in.UpfrontPaymentAmount); err != nil {
			return nil, err
		}
	}
	if plan.Tags, err = taggable.Rule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	err = commitment.Buy(c.Tx, plan, "ServiceQuotaExceededException")
	c.Made = plan.ID
	return &sp.CreateSavingsPlanResponse{SavingsPlanId: &plan.ID}, err
}

// setUpfront lets the buyer of a Partial Upfront plan pay more at the purchase than the offering requires.
func setUpfront(plan *model.Commitment, text string) error {
	o := &plan.Offering
	if o.Upfront == 0 || o.Upfront == 100 {
		return invalid("An upfront payment amount can be specified only for a Partial Upfront offering.")
	}
	total := plan.Hourly * o.Term.Hours()
	paid, err := strconv.ParseFloat(text, 64)
	if err != nil || !(paid >= plan.UpfrontFee()-1e-8 && paid < total) {
		return invalid("The upfront payment amount must be at least %s and less than %s.", amount(plan.UpfrontFee()), amount(total))
	}
	o.Upfront = 100 * paid / total
	return nil
}

func amount(x float64) string { return strconv.FormatFloat(math.Round(x*1e8)/1e8, 'f', -1, 64) }

func describePlans(c *action.Call, in *sp.DescribeSavingsPlansRequest) (*sp.DescribeSavingsPlansResponse, error) {
	currency := price.Current(c).Currency
	var plans []*sp.SavingsPlan
	for row := range commitment.Of(c, c.Account, model.PurchaseSavingsPlan) {
		plans = append(plans, toPlan(c, row, currency))
	}
	plans, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[*sp.SavingsPlan]{
		Name: "DescribeSavingsPlans", Rows: slices.Values(plans), Key: func(p *sp.SavingsPlan) string { return *p.SavingsPlanId },
		Match: func(p *sp.SavingsPlan) bool {
			fields := filterFields(p)
			return selects(in.SavingsPlanIds, *p.SavingsPlanId) && selects(in.SavingsPlanArns, *p.SavingsPlanArn) && selects(in.States, *p.State) &&
				!slices.ContainsFunc(in.Filters, func(f *sp.SavingsPlanFilter) bool { return !selects(f.Values, ptr.Val(fields[ptr.Val(f.Name)])) })
		},
	})
	return &sp.DescribeSavingsPlansResponse{SavingsPlans: append([]*sp.SavingsPlan{}, plans...), NextToken: next}, err
}

func filterFields(p *sp.SavingsPlan) map[string]*string {
	return map[string]*string{
		"region": p.Region, "ec2-instance-family": p.Ec2InstanceFamily, "instance-family": p.Ec2InstanceFamily,
		"commitment": p.Commitment, "upfront": p.UpfrontPaymentAmount, "term": new(strconv.FormatInt(*p.TermDurationInSeconds, 10)),
		"savings-plan-type": p.SavingsPlanType, "payment-option": p.PaymentOption, "start": p.Start, "end": p.End,
	}
}

func toPlan(c *action.Call, row *model.Commitment, currency string) *sp.SavingsPlan {
	o := toOffering(&row.Offering, currency)
	return &sp.SavingsPlan{
		SavingsPlanId: &row.ID, SavingsPlanArn: new(planARN(c, row.ID)), State: new(commitment.State(row, c.Now())), Tags: row.Tags.Clone(),
		Start: new(row.Start.Format(timeLayout)), End: new(row.End.Format(timeLayout)), TermDurationInSeconds: o.DurationSeconds,
		OfferingId: o.OfferingId, Description: o.Description, SavingsPlanType: o.PlanType, ProductTypes: o.ProductTypes,
		Region: ptr.NonZero(row.Offering.Region), Ec2InstanceFamily: ptr.NonZero(row.Offering.Family),
		Currency: o.Currency, PaymentOption: o.PaymentOption, Commitment: new(amount(row.Hourly)),
		UpfrontPaymentAmount: new(amount(row.UpfrontFee())), RecurringPaymentAmount: new(amount(row.RecurringFee())),
	}
}
