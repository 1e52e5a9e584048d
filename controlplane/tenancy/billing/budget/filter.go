package budget

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// costFilters has the dimensions by their names in a budget's CostFilters.
var costFilters = map[string]string{
	"AZ": "AZ", "InstanceType": "INSTANCE_TYPE", "InstanceTypeFamily": "INSTANCE_TYPE_FAMILY", "LinkedAccount": "LINKED_ACCOUNT",
	"Operation": "OPERATION", "PurchaseType": "PURCHASE_TYPE", "RecordType": "RECORD_TYPE", "Region": "REGION", "Service": "SERVICE",
	"UsageType": "USAGE_TYPE", "UsageTypeGroup": "USAGE_TYPE_GROUP",
}

// usageUnits has the ledger's units by their spellings in usage budgets, in lower case.
var usageUnits = map[string]string{"hrs": "Hrs", "hours": "Hrs", "gb": "GB-Mo", "gb-mo": "GB-Mo", "gb-month": "GB-Mo"}

// IsUsageUnit reports whether a usage budget can have a unit.
func IsUsageUnit(unit string) bool { return usageUnits[strings.ToLower(unit)] != "" }

func metricOf(b *model.Budget) report.Metric {
	switch m, named := report.ParseMetric(b.Metric); {
	case named:
		return m
	case b.Usage:
		return report.Quantity
	case b.CostTypes["UseAmortized"]:
		return report.Amortized
	}
	return report.Unblended
}

// filterOf returns the filter for the lines that a budget counts.
func filterOf(b *model.Budget) (report.Filter, error) {
	e, err := expressionOf(b)
	if err != nil {
		return nil, err
	}
	selects, err := e.Compile()
	includes := func(costType string) bool {
		on, set := b.CostTypes[costType]
		return !b.Usage && (on || !set)
	}
	upfront, recurring, unit := includes("IncludeUpfront"), includes("IncludeRecurring"), usageUnits[strings.ToLower(b.Unit)]

	// GB also stands for storage, so only a budget that selects usage types counts data transfer.
	transfer := strings.EqualFold(b.Unit, "GB") && selectsUsageTypes(e)
	return func(i *report.Item) bool {
		if transfer && i.Kind == model.UsageTransfer {
			return selects(i)
		}
		excluded := (i.Kind == model.UsageUpfront && !upfront) || (i.Kind == model.UsageFee && !recurring) || (b.Usage && i.Kind.Unit() != unit)
		return !excluded && selects(i)
	}, err
}

func selectsUsageTypes(e *report.Expression) bool {
	return e != nil && ((e.Dimensions != nil && strings.HasPrefix(e.Dimensions.Key, "USAGE_TYPE")) || slices.ContainsFunc(slices.Concat(e.And, e.Or), selectsUsageTypes))
}

func expressionOf(b *model.Budget) (*report.Expression, error) {
	all := &report.Expression{}
	if b.Expression != "" {
		return all, json.Unmarshal([]byte(b.Expression), all)
	}
	if len(b.CostFilters) == 0 {
		return nil, nil
	}
	for _, name := range slices.Sorted(maps.Keys(b.CostFilters)) {
		e, err := costFilter(name, b.CostFilters[name])
		if err != nil {
			return nil, err
		}
		all.And = append(all.And, e)
	}
	return all, nil
}

func costFilter(name string, values []string) (*report.Expression, error) {
	switch {
	case costFilters[name] == "" && name != "TagKeyValue":
		return nil, fmt.Errorf("the cost filter %q is not supported; use TagKeyValue, %s",
			apierr.Clip(name), strings.Join(slices.Sorted(maps.Keys(costFilters)), ", "))
	case len(values) == 0:
		return nil, fmt.Errorf("the cost filter %s has no values", name)
	case name != "TagKeyValue":
		return &report.Expression{Dimensions: &report.Values{Key: costFilters[name], Values: values}}, nil
	}
	anyTag := &report.Expression{}
	for _, text := range values {
		key, value, ok := strings.Cut(strings.TrimPrefix(text, "user:"), "$")
		if !ok {
			return nil, fmt.Errorf("the tag filter %q must have the form user:KEY$VALUE", apierr.Clip(text))
		}
		anyTag.Or = append(anyTag.Or, &report.Expression{Tags: &report.Values{Key: key, Values: []string{value}}})
	}
	return anyTag, nil
}
