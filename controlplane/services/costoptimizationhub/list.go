package costoptimizationhub

import (
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	hub "github.com/micacloud/mica/controlplane/api/wire/gen/costoptimizationhub"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/tenancy/billing/advice"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

var pager = kit.Pager{Max: 1000, Invalid: "ValidationException"}

// A dimension returns a property of a recommendation as text that sorts in the property's order.
type dimension func(*hub.Recommendation) string

// groupings are the dimensions that summaries can be grouped by.
var groupings = map[string]dimension{
	"AccountId":            func(r *hub.Recommendation) string { return *r.AccountId },
	"Region":               func(r *hub.Recommendation) string { return *r.Region },
	"ResourceType":         func(r *hub.Recommendation) string { return *r.CurrentResourceType },
	"ActionType":           func(r *hub.Recommendation) string { return *r.ActionType },
	"ImplementationEffort": func(r *hub.Recommendation) string { return *r.ImplementationEffort },
	"RestartNeeded":        func(r *hub.Recommendation) string { return strconv.FormatBool(*r.RestartNeeded) },
	"RollbackPossible":     func(r *hub.Recommendation) string { return strconv.FormatBool(*r.RollbackPossible) },
}

// orderings are the dimensions that recommendations can be sorted by.
var orderings = map[string]dimension{
	"AccountId": groupings["AccountId"], "Region": groupings["Region"],
	"ResourceType": groupings["ResourceType"], "ActionType": groupings["ActionType"],
	"SavingsAmount":     func(r *hub.Recommendation) string { return fmt.Sprintf("%028.6f", *r.EstimatedMonthlySavings) },
	"SavingsPercentage": func(r *hub.Recommendation) string { return fmt.Sprintf("%010.6f", *r.EstimatedSavingsPercentage) },
}

func findDimension(among map[string]dimension, member, name string) (dimension, error) {
	for known, d := range among {
		if strings.EqualFold(known, name) {
			return d, nil
		}
	}
	return nil, apierr.New("ValidationException", "The value '%s' of %s is not valid. It must be one of %s.",
		apierr.Clip(name), member, strings.Join(slices.Sorted(maps.Keys(among)), ", "))
}

// sortKey returns a key whose ascending order is the requested order of values. A page token holds such a key, so it stays
// valid when the caller deletes the resources of the previous page.
func sortKey(value, order string) string {
	key := append([]byte(value), 0)
	if order == "Desc" {
		for n := range key {
			key[n] = ^key[n]
		}
	}
	return hex.EncodeToString(key)
}

// page returns a page of a map's values, in the order of their keys. The model allows the size 0, which means the default.
func page[R any](c *action.Call, name string, all map[string]R, size *int64, token *string) ([]R, *string, error) {
	keys, next, err := kit.Page(c, pager, ptr.NonZero(ptr.Val(size)), token, kit.Listing[string]{
		Name: name, Rows: slices.Values(slices.Sorted(maps.Keys(all))), Key: func(key string) string { return key },
	})
	return kit.Map(keys, func(key string) R { return all[key] }), next, err
}

func (a api) list(c *action.Call, in *hub.ListRecommendationsRequest) (*hub.ListRecommendationsResponse, error) {
	name, order := ptr.Or(ptr.Val(in.OrderBy).Dimension, "SavingsAmount"), ptr.Or(ptr.Val(in.OrderBy).Order, "Desc")
	by, err := findDimension(orderings, "orderBy.dimension", name)
	if err != nil {
		return nil, err
	}
	all, err := a.recommendations(c, in.Filter)
	if err != nil {
		return nil, err
	}
	keyed := map[string]*hub.Recommendation{}
	for _, r := range all {
		keyed[sortKey(by(r), order)+*r.ResourceId] = r
	}
	items, next, err := page(c, "ListRecommendations "+name+order, keyed, in.MaxResults, in.NextToken)
	return &hub.ListRecommendationsResponse{Items: items, NextToken: next}, err
}

func (a api) summarize(c *action.Call, in *hub.ListRecommendationSummariesRequest) (*hub.ListRecommendationSummariesResponse, error) {
	by, err := findDimension(groupings, "groupBy", *in.GroupBy)
	if err != nil {
		return nil, err
	}
	all, err := a.recommendations(c, in.Filter)
	if err != nil {
		return nil, err
	}
	groups, saving, cost := map[string]*hub.RecommendationSummary{}, 0.0, 0.0
	for _, r := range all {
		g := groups[by(r)]
		if g == nil {
			g = &hub.RecommendationSummary{Group: new(by(r)), EstimatedMonthlySavings: new(0.0), RecommendationCount: new(int64(0))}
			groups[by(r)] = g
		}
		*g.RecommendationCount++
		*g.EstimatedMonthlySavings = advice.Round(*g.EstimatedMonthlySavings + *r.EstimatedMonthlySavings)
		saving, cost = saving+*r.EstimatedMonthlySavings, cost+*r.EstimatedMonthlyCost
	}
	out := &hub.ListRecommendationSummariesResponse{
		GroupBy: in.GroupBy, CurrencyCode: new(price.Current(c).Currency), EstimatedTotalDedupedSavings: new(advice.Round(saving)),
	}
	if len(in.Metrics) > 0 { // SavingsPercentage is the only metric
		out.Metrics = &hub.SummaryMetricsResult{SavingsPercentage: new(fmt.Sprintf("%.2f", percent(saving, cost)))}
	}
	out.Items, out.NextToken, err = page(c, "ListRecommendationSummaries "+*in.GroupBy, groups, in.MaxResults, in.NextToken)
	return out, err
}
