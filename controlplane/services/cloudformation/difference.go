package cloudformation

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/base/bounded"
)

// differences compares a property of a template with its actual value. It ignores what only the actual object has, because
// services fill in defaults. It also ignores the order of lists.
func differences(path string, expected, actual any) (all []*api.PropertyDifference) {
	if value.Equal(expected, actual) {
		return nil
	}
	_, isText := actual.(string)
	expected, actual = parsed(expected), parsed(actual)
	want, isObject := expected.(value.Map)
	have, hasObject := actual.(value.Map)
	_, isList := expected.([]any)
	_, hasList := actual.([]any)

	switch {
	case isObject && (hasObject || actual == nil):
		for _, name := range want.Names() {
			all = append(all, differences(path+"/"+name, want[name], have[name])...)
		}
		// A document, such as a policy, has no defaults, so an added member is a difference too.
		if all == nil && isText && differences(path, actual, expected) != nil {
			return difference(path, expected, actual)
		}
		return all
	case isList || hasList: // a policy can write a list of one item as that item
		return listDifferences(path, asList(expected), asList(actual))
	case sameScalar(value.Text(expected), value.Text(actual)):
		return nil
	}
	return difference(path, expected, actual)
}

func listDifferences(path string, expected, actual []any) (all []*api.PropertyDifference) {
	if len(expected) == 1 && len(actual) == 1 {
		return differences(path+"/0", expected[0], actual[0])
	}

	// The items with the most members choose first, because one with fewer could match several.
	order := make([]int, len(expected))
	for i := range order {
		order[i] = i
	}
	sizes := kit.Map(expected, func(item any) int { return len(value.Text(item)) })
	slices.SortStableFunc(order, func(a, b int) int { return sizes[b] - sizes[a] })

	extra := slices.Clone(actual)
	missing := slices.DeleteFunc(order, func(i int) bool {
		at := slices.IndexFunc(extra, func(item any) bool { return differences("", expected[i], item) == nil })
		if at >= 0 {
			extra = slices.Delete(extra, at, at+1)
		}
		return at >= 0
	})

	if slices.Sort(missing); len(missing) == 1 && len(extra) == 1 {
		return difference(path+"/"+strconv.Itoa(missing[0]), expected[missing[0]], extra[0])
	}
	for _, i := range missing {
		all = append(all, difference(path+"/"+strconv.Itoa(i), expected[i], nil)...)
	}
	for i, item := range extra {
		all = append(all, difference(path+"/"+strconv.Itoa(len(expected)+i), nil, item)...)
	}
	return all
}

func difference(path string, expected, actual any) []*api.PropertyDifference {
	kind := "NOT_EQUAL"
	if expected == nil {
		kind, expected = "ADD", "null"
	} else if actual == nil {
		kind, actual = "REMOVE", "null"
	}
	return []*api.PropertyDifference{{
		PropertyPath: &path, DifferenceType: &kind, ExpectedValue: new(value.Text(expected)), ActualValue: new(value.Text(actual)),
	}}
}

// parsed returns the object in a JSON text, and any other value as it is.
func parsed(v any) any {
	var object value.Map
	if text, ok := v.(string); ok && strings.HasPrefix(strings.TrimSpace(text), "{") && bounded.UnmarshalJSON(text, &object) == nil {
		return object
	}
	return v
}

func asList(v any) []any {
	if list, ok := v.([]any); ok || v == nil {
		return list
	}
	return []any{v}
}

// sameScalar also takes a missing value for false and 0, which responses often leave out.
func sameScalar(expected, actual string) bool {
	a, errA := strconv.ParseFloat(expected, 64)
	b, errB := strconv.ParseFloat(cmp.Or(actual, "0"), 64)
	lower := strings.ToLower(expected)
	return expected == actual || errA == nil && errB == nil && a == b || (lower == "true" || lower == "false") && lower == cmp.Or(actual, "false")
}
