package ec2

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A zone's price changes by at least priceStep, at most once in priceEvery. Its last keptPrices are kept.
const priceStep, priceEvery, keptPrices = 0.05, 10 * time.Minute, 1000

// onDemand returns the type's On-Demand price for an hour.
func (t *InstanceType) onDemand(prices price.List) float64 {
	return prices.Instance(t.Name, t.VCPUs, t.MemoryMiB)
}

// prices returns a zone's history. It is written while the region has Spot requests; else the present use gives the last price.
func (a *API) prices(c *action.Call, zone string) []model.PricePoint {
	history := ptr.Val(store.SpotPrices.Get(c, zone)).History
	if len(history) > 0 && store.SpotRequestsByRegion.Has(c, c.Region) {
		return history
	}
	return append(slices.Clip(history), model.PricePoint{At: c.Now().Truncate(priceEvery), Share: lifecycle.SpotCapacityIn(c, a.deps.Placement, c.Region, zone).Price()})
}

// spotPrice returns the current Spot price in a zone of an instance with the given On-Demand price.
func (a *API) spotPrice(c *action.Call, zone string, onDemand float64) float64 {
	history := a.prices(c, zone)
	return price.Spot(onDemand, history[len(history)-1].Share)
}

func notePrice(tx *store.Tx, zone string, share float64) error {
	history := ptr.Val(store.SpotPrices.Get(tx, zone)).History
	if n := len(history) - 1; n >= 0 && (math.Abs(share/history[n].Share-1) < priceStep || tx.Now().Sub(history[n].At) < priceEvery) {
		return nil
	}
	return store.SpotPrices.Put(tx, &model.SpotPrice{ID: zone, History: append(slices.Clip(history[max(0, len(history)+1-keptPrices):]), model.PricePoint{At: tx.Now(), Share: share})})
}

func (a *API) zonesOf(region string) []string {
	return kit.Map(ptr.Val(a.cloud.Region(region)).Zones, func(z Zone) string { return z.Name })
}

func priceKey(p *gen.SpotPrice) string {
	return fmt.Sprintf("%020d %s %s", math.MaxInt64-p.Timestamp.Unix(), *p.AvailabilityZone, ptr.Val(p.InstanceType))
}

// describeSpotPrices lists the newest first, down to the one that was in force at the start time.
func (a *API) describeSpotPrices(c *action.Call, in *gen.DescribeSpotPriceHistoryRequest) (*gen.DescribeSpotPriceHistoryResult, error) {
	if err := resource.CheckOneZone(in.AvailabilityZone, in.AvailabilityZoneId); err != nil {
		return nil, err
	}
	shares := map[*gen.SpotPrice]float64{}
	linux := len(in.ProductDescriptions) == 0 || slices.ContainsFunc(in.ProductDescriptions, func(s string) bool { return strings.HasPrefix(s, spotProduct) })
	for _, zone := range a.zonesOf(c.Region) {
		zoneID := model.ZoneID(zone)
		wanted := ptr.Or(in.AvailabilityZone, zone) == zone && ptr.Or(in.AvailabilityZoneId, zoneID) == zoneID
		for _, p := range slices.Backward(a.prices(c, zone)) {
			if linux && wanted && !p.At.After(ptr.Or(in.EndTime, p.At)) {
				shares[&gen.SpotPrice{AvailabilityZone: &zone, AvailabilityZoneId: &zoneID, Timestamp: &p.At, ProductDescription: new(spotProduct)}] = p.Share
			}
			if !p.At.After(ptr.Val(in.StartTime)) {
				break
			}
		}
	}
	types := slices.DeleteFunc(a.describedTypes(c, in.InstanceTypes, in.Filters), func(t *InstanceType) bool {
		return len(in.InstanceTypes) > 0 && !slices.Contains(in.InstanceTypes, t.Name)
	})
	slices.SortFunc(types, func(x, y *InstanceType) int { return cmp.Compare(x.Name, y.Name) })
	list := price.Current(c)
	all := func(yield func(*gen.SpotPrice) bool) {
		for _, change := range slices.SortedFunc(maps.Keys(shares), func(x, y *gen.SpotPrice) int { return cmp.Compare(priceKey(x), priceKey(y)) }) {
			for _, t := range types {
				p := *change
				p.InstanceType, p.SpotPrice = &t.Name, new(fmt.Sprintf("%f", price.Spot(t.onDemand(list), shares[change])))
				if !yield(&p) {
					return
				}
			}
		}
	}
	size := min(ptr.Or(in.MaxResults, 1000), 1000) // a larger size is not an error: Karpenter asks for 2,000
	rows, next, err := (&resource.Listing[*gen.SpotPrice]{
		Action: "DescribeSpotPriceHistory", Rows: func(*action.Call) iter.Seq[*gen.SpotPrice] { return all }, ID: priceKey, Limits: wire.PageLimits{Min: 1, Max: 1000},
		Filters: wire.FilterTable[*gen.SpotPrice]{Fields: map[string]func(*gen.SpotPrice) []string{
			"availability-zone":    func(p *gen.SpotPrice) []string { return resource.StringValue(*p.AvailabilityZone) },
			"availability-zone-id": func(p *gen.SpotPrice) []string { return resource.StringValue(model.ZoneID(*p.AvailabilityZone)) },
			"timestamp":            func(p *gen.SpotPrice) []string { return resource.TimeValue(*p.Timestamp) },
			"instance-type":        func(p *gen.SpotPrice) []string { return resource.StringValue(*p.InstanceType) },
			"spot-price":           func(p *gen.SpotPrice) []string { return resource.StringValue(*p.SpotPrice) },
			"product-description":  resource.ConstantValue[*gen.SpotPrice](spotProduct),
		}},
	}).Page(c, nil, in.Filters, &size, in.NextToken)
	return &gen.DescribeSpotPriceHistoryResult{SpotPriceHistory: append([]*gen.SpotPrice{}, rows...), NextToken: next}, err
}
