package ec2

import (
	"fmt"
	"iter"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/commitment"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const standardOffering = "standard"

func (a *API) registerReservedInstances(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeReservedInstancesOfferings"}, a.describeReservedOfferings)
	wire.Handle(r, wire.Spec{Name: "DescribeReservedInstances"}, describeReservedInstances)
	wire.Handle(r, wire.Spec{Name: "PurchaseReservedInstancesOffering", Resource: "account", Mutates: true,
		Partial: "no queued purchases; the discount applies to one instance size"}, a.purchaseReserved)
}

// A reservedRow is a purchase, or the quote of an offering, with what its description needs from the call.
type reservedRow struct {
	*model.Commitment
	state, currency string
}

func (r reservedRow) scope() string {
	if r.Offering.Zone != "" {
		return "Availability Zone"
	}
	return "Region"
}

func (r reservedRow) zoneID() string {
	if r.Offering.Zone == "" {
		return ""
	}
	return model.ZoneID(r.Offering.Zone)
}

func (r reservedRow) seconds() int64      { return int64(r.Offering.Term.Seconds()) }
func (r reservedRow) fixedPrice() float64 { return math.Round(r.UpfrontFee()*1e6) / 1e6 }

func (r reservedRow) recurringCharges() []*gen.RecurringCharge {
	return []*gen.RecurringCharge{{Frequency: new("Hourly"), Amount: new(math.Round(r.RecurringFee()*1e6) / 1e6)}}
}

// reservedFields adds the filters that offerings and purchases share.
func reservedFields(f resource.Fields[reservedRow]) resource.Fields[reservedRow] {
	f["availability-zone"] = func(r reservedRow) []string { return resource.StringValue(r.Offering.Zone) }
	f["availability-zone-id"] = func(r reservedRow) []string { return resource.StringValue(r.zoneID()) }
	f["duration"] = func(r reservedRow) []string { return []string{strconv.FormatInt(r.seconds(), 10)} }
	f["fixed-price"] = func(r reservedRow) []string {
		text := strconv.FormatFloat(r.fixedPrice(), 'f', -1, 64)
		return []string{text, text + ".0"} // clients print whole prices both ways
	}
	f["instance-type"] = func(r reservedRow) []string { return []string{r.Offering.InstanceType} }
	f["product-description"] = func(reservedRow) []string { return []string{linux, linux + " (Amazon VPC)"} }
	f["scope"] = func(r reservedRow) []string { return []string{r.scope()} }
	f["usage-price"] = func(reservedRow) []string { return []string{"0", "0.0"} }
	return f
}

// unsetOr reports whether an optional member is absent or has a value.
func unsetOr(member *string, value string) bool { return ptr.Or(member, value) == value }

// quoteOf returns an offering of the caller's region at the current prices.
func quoteOf(c *action.Call, prices price.List, o *model.Offering) (reservedRow, bool) {
	if o == nil || o.Purchase != model.PurchaseReserved || o.Region != c.Region {
		return reservedRow{}, false
	}
	return reservedRow{Commitment: commitment.Quote(prices, o), currency: prices.Currency}, true
}

func (a *API) describeReservedOfferings(c *action.Call, in *gen.DescribeReservedInstancesOfferingsRequest) (*gen.DescribeReservedInstancesOfferingsResult, error) {
	if err := resource.CheckOneZone(in.AvailabilityZone, in.AvailabilityZoneId); err != nil {
		return nil, err
	}
	prices := price.Current(c)
	wanted := func(r reservedRow) bool {
		o := &r.Offering
		return unsetOr(in.AvailabilityZone, o.Zone) && unsetOr(in.AvailabilityZoneId, r.zoneID()) && unsetOr(in.InstanceType, o.InstanceType) &&
			unsetOr(in.OfferingClass, standardOffering) && unsetOr(in.OfferingType, commitment.PaymentOption(o)) &&
			unsetOr(in.InstanceTenancy, resource.TenancyDefault) && strings.HasPrefix(ptr.Or(in.ProductDescription, linux), linux) &&
			r.seconds() >= ptr.Val(in.MinDuration) && r.seconds() <= ptr.Or(in.MaxDuration, math.MaxInt64)
	}
	listing := resource.Listing[reservedRow]{
		Action: "DescribeReservedInstancesOfferings", Kind: resource.ReservedOfferingKind, Limits: wire.PageLimits{Min: 1, Max: 1000},
		ID: func(r reservedRow) string { return r.Offering.ID },
		Get: func(c *action.Call, id string) (reservedRow, bool) {
			return quoteOf(c, prices, store.Offerings.Get(c, id))
		},
		Rows: func(c *action.Call) iter.Seq[reservedRow] {
			return func(yield func(reservedRow) bool) {
				for _, o := range a.reservedOfferings(c, ptr.Val(in.InstanceType)) {
					if r, ok := quoteOf(c, prices, o); ok && wanted(r) && !yield(r) {
						return
					}
				}
			}
		},
		Filters: wire.FilterTable[reservedRow]{Fields: reservedFields(resource.Fields[reservedRow]{
			"marketplace":                    func(reservedRow) []string { return []string{"false"} },
			"reserved-instances-offering-id": func(r reservedRow) []string { return []string{r.Offering.ID} },
		})},
	}
	rows, next, err := listing.Page(c, in.ReservedInstancesOfferingIds, in.Filters, in.MaxResults, in.NextToken)
	rows = slices.DeleteFunc(rows, func(r reservedRow) bool { return !wanted(r) }) // those that were named by ID
	return &gen.DescribeReservedInstancesOfferingsResult{ReservedInstancesOfferings: kit.Map(rows, toReservedOffering), NextToken: next}, err
}

// placeholderPrefix begins the IDs of the offerings that only show which zones have a type. No random UUID begins like this.
const placeholderPrefix = "00000000-0000-0000-0000-"

// reservedOfferings returns the operator's offerings in the order of their IDs. If a request names a type that has none, the
// result is an offering without a discount for each zone that has the type. kOps finds a zone's types in this way.
func (a *API) reservedOfferings(c *action.Call, instanceType string) []*model.Offering {
	all := slices.Collect(store.Offerings.List(c))
	if instanceType == "" || slices.ContainsFunc(all, func(o *model.Offering) bool { return o.InstanceType == instanceType && o.Region == c.Region }) {
		return all
	}
	t := a.deps.Types.Get(instanceType)
	if t == nil {
		return nil
	}

	zones := map[string][]string{t.Arch: a.locationsOffering(c, t.Arch, "availability-zone")}
	all = nil
	for o := range a.offerings(c, []*InstanceType{t}, zones) {
		all = append(all, &model.Offering{
			ID: fmt.Sprintf("%s%012d", placeholderPrefix, len(all)), Purchase: model.PurchaseReserved, Region: c.Region, Zone: o.location,
			InstanceType: t.Name, VCPUs: t.VCPUs, MemoryMiB: t.MemoryMiB, Term: 365 * 24 * time.Hour,
		})
	}
	return all
}

func toReservedOffering(r reservedRow) *gen.ReservedInstancesOffering {
	o := &r.Offering
	return &gen.ReservedInstancesOffering{
		ReservedInstancesOfferingId: &o.ID, InstanceType: &o.InstanceType, Duration: new(r.seconds()),
		Scope: new(r.scope()), AvailabilityZone: ptr.NonZero(o.Zone), AvailabilityZoneId: ptr.NonZero(r.zoneID()),
		CurrencyCode: &r.currency, FixedPrice: new(r.fixedPrice()), UsagePrice: new(0.0), RecurringCharges: r.recurringCharges(),
		OfferingClass: new(standardOffering), OfferingType: new(commitment.PaymentOption(o)), ProductDescription: new(linux),
		InstanceTenancy: new(resource.TenancyDefault), Marketplace: new(false), PricingDetails: []*gen.PricingDetail{},
	}
}

func describeReservedInstances(c *action.Call, in *gen.DescribeReservedInstancesRequest) (*gen.DescribeReservedInstancesResult, error) {
	currency := price.Current(c).Currency
	rowOf := func(x *model.Commitment) reservedRow { return reservedRow{x, commitment.State(x, c.Now()), currency} }
	fields := resource.Fields[*model.Commitment]{}
	for name, values := range reservedFields(resource.Fields[reservedRow]{
		"reserved-instances-id": func(r reservedRow) []string { return []string{r.ID} },
		"start":                 func(r reservedRow) []string { return resource.TimeValue(r.Start) },
		"end":                   func(r reservedRow) []string { return resource.TimeValue(r.End) },
		"state":                 func(r reservedRow) []string { return []string{r.state} },
	}) {
		fields[name] = func(x *model.Commitment) []string { return values(rowOf(x)) }
	}
	listing := resource.ReservedInstances.Listing("DescribeReservedInstances", wire.PageLimits{}, fields)
	rows, _, err := listing.Page(c, in.ReservedInstancesIds, in.Filters, nil, nil)
	rows = slices.DeleteFunc(rows, func(x *model.Commitment) bool {
		return !unsetOr(in.OfferingClass, standardOffering) || !unsetOr(in.OfferingType, commitment.PaymentOption(&x.Offering))
	})
	return &gen.DescribeReservedInstancesResult{ReservedInstances: kit.Map(kit.Map(rows, rowOf), toReservedInstances)}, err
}

func toReservedInstances(r reservedRow) *gen.ReservedInstances {
	o := toReservedOffering(r)
	return &gen.ReservedInstances{
		ReservedInstancesId: &r.ID, InstanceCount: new(int64(r.Count)), Start: &r.Start, End: &r.End, State: &r.state, Tags: resource.ToTags(r.Tags),
		InstanceType: o.InstanceType, Duration: o.Duration, Scope: o.Scope, AvailabilityZone: o.AvailabilityZone, AvailabilityZoneId: o.AvailabilityZoneId,
		CurrencyCode: o.CurrencyCode, FixedPrice: o.FixedPrice, UsagePrice: o.UsagePrice, RecurringCharges: o.RecurringCharges,
		OfferingClass: o.OfferingClass, OfferingType: o.OfferingType, ProductDescription: o.ProductDescription, InstanceTenancy: o.InstanceTenancy,
	}
}

func (a *API) purchaseReserved(c *action.Call, in *gen.PurchaseReservedInstancesOfferingRequest) (*gen.PurchaseReservedInstancesOfferingResult, error) {
	r, ok := quoteOf(c, price.Current(c), store.Offerings.Get(c, *in.ReservedInstancesOfferingId))
	switch {
	case strings.HasPrefix(*in.ReservedInstancesOfferingId, placeholderPrefix):
		return nil, apierr.New("InvalidParameterValue", "This offering has no discount, and only shows that a zone has the instance type. "+
			"To hold capacity, create a Capacity Reservation. To get a discount, ask the operator for an offering.")
	case !ok:
		return nil, resource.ReservedOfferingKind.NotFound(*in.ReservedInstancesOfferingId)
	case *in.InstanceCount < 1 || *in.InstanceCount > maxLaunch:
		return nil, badCount(*in.InstanceCount)
	}
	r.Owned, r.Count = c.Owner(), int(*in.InstanceCount)
	if limit, total := ptr.Val(in.LimitPrice).Amount, r.fixedPrice()*float64(r.Count); limit != nil && total > *limit+1e-6 {
		return nil, apierr.New("InvalidParameterValue", "The upfront price of %f %s is higher than the limit price.", total, r.currency)
	}
	if o := &r.Offering; o.Zone != "" {
		held, err := a.createCapacityReservation(c, &gen.CreateCapacityReservationRequest{
			InstanceType: &o.InstanceType, InstancePlatform: new(linux), AvailabilityZone: &o.Zone,
			InstanceCount: in.InstanceCount, EndDate: new(c.Now().Add(o.Term)),
		})
		if err != nil {
			return nil, err
		}
		r.Reservation = *held.CapacityReservation.CapacityReservationId
	}
	err := commitment.Buy(c.Tx, r.Commitment, "ReservedInstancesLimitExceeded")
	c.Made = r.ID
	return &gen.PurchaseReservedInstancesOfferingResult{ReservedInstancesId: &r.ID}, err
}
