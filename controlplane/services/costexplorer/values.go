package costexplorer

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/base/ptr"
)

const linkedAccount = "LINKED_ACCOUNT"

// contexts has the purchase option whose usage a context lists, besides the instances that it could cover.
var contexts = map[string]string{"RESERVATIONS": model.PurchaseReserved, "SAVINGS_PLANS": model.PurchaseSavingsPlan}

func (a api) getDimensionValues(c *action.Call, in *ce.GetDimensionValuesRequest) (*ce.GetDimensionValuesResponse, error) {
	key, err := report.Dimension(*in.Dimension)
	if err != nil {
		return nil, invalid("The dimension is not valid: %v.", err)
	}
	periods, periodErr := periodsOf(in.TimePeriod, nil)
	scope, scopeErr := a.scope(c, in.Filter)
	if err := cmp.Or(periodErr, scopeErr); err != nil {
		return nil, err
	}
	purchase, limited := contexts[ptr.Val(in.Context)]
	found := valueSums{}
	for item := range scope.Items(periods[0]) {
		if value := key(item); value != "" && (!limited || item.Kind == model.UsageInstance || item.Purchase == purchase) {
			found.add(value, item)
		}
	}
	found.search(in.SearchString)
	values, next, err := found.page(c, *in.Dimension, in.SortBy, in.MaxResults, in.NextPageToken)
	describe := func(v string) *ce.DimensionValuesWithAttributes {
		return describeValue(c, *in.Dimension, v, found[v].Unit)
	}
	return &ce.GetDimensionValuesResponse{
		DimensionValues: kit.Map(values, describe), NextPageToken: next,
		ReturnSize: new(int64(len(values))), TotalSize: new(int64(len(found))),
	}, err
}

func describeValue(r store.Reader, dimension, value, unit string) *ce.DimensionValuesWithAttributes {
	attributes := map[string]string{}
	switch dimension {
	case linkedAccount:
		attributes["description"] = ptr.Val(store.Accounts.Get(r, value)).Name
	case "USAGE_TYPE", "USAGE_TYPE_GROUP":
		attributes["unit"] = unit
	}
	return &ce.DimensionValuesWithAttributes{Value: &value, Attributes: attributes}
}

// getTags lists the tag keys in the usage, or the values of one key. The empty value stands for usage without the tag.
func (a api) getTags(c *action.Call, in *ce.GetTagsRequest) (*ce.GetTagsResponse, error) {
	periods, periodErr := periodsOf(in.TimePeriod, nil)
	scope, scopeErr := a.scope(c, in.Filter)
	if err := cmp.Or(periodErr, scopeErr); err != nil {
		return nil, err
	}
	found, wanted := valueSums{}, ptr.Val(in.TagKey)
	for item := range scope.Items(periods[0]) {
		if wanted != "" {
			found.add(item.Tags[wanted], item)
			continue
		}
		for key := range item.Tags {
			found.add(key, item)
		}
	}
	found.search(in.SearchString)
	values, next, err := found.page(c, "tag:"+wanted, in.SortBy, in.MaxResults, in.NextPageToken)
	return &ce.GetTagsResponse{
		Tags: append([]string{}, values...), NextPageToken: next, ReturnSize: new(int64(len(values))), TotalSize: new(int64(len(found))),
	}, err
}

// valueSums has the usage of each value of a dimension or tag.
type valueSums map[string]report.Sum

func (v valueSums) add(value string, item *report.Item) {
	sum := v[value]
	sum.Add(item.UsageLine)
	v[value] = sum
}

// search removes the values that do not contain a text, ignoring case.
func (v valueSums) search(text *string) {
	part := strings.ToLower(ptr.Val(text))
	maps.DeleteFunc(v, func(value string, _ report.Sum) bool { return !strings.Contains(strings.ToLower(value), part) })
}

// page returns values in alphabetical order. As in AWS, a list that is sorted by a metric has only a first page.
func (v valueSums) page(c *action.Call, name string, by []*ce.SortDefinition, size *int64, token *string) ([]string, *string, error) {
	values := slices.Sorted(maps.Keys(v))
	if len(by) == 0 {
		return kit.Page(c, pager, size, token, kit.Listing[string]{
			Name: name, Rows: slices.Values(values), Key: func(value string) string { return "=" + value }, // a key must not be empty
		})
	}
	if len(by) > 1 || token != nil {
		return nil, nil, invalid("SortBy can have only one key, and cannot be used with NextPageToken.")
	}
	m, err := metricOf(*by[0].Key)
	if err != nil {
		return nil, nil, err
	}
	direction := -1
	if ptr.Val(by[0].SortOrder) == "ASCENDING" {
		direction = 1
	}
	slices.SortStableFunc(values, func(a, b string) int { return direction * cmp.Compare(m.Of(v[a]), m.Of(v[b])) })
	return values[:min(int64(len(values)), ptr.Or(size, pager.Max))], nil, nil
}
