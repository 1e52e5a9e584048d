package ssm

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) describeParameters(c *action.Call, in *ssm.DescribeParametersRequest) (*ssm.DescribeParametersResult, error) {
	filters := in.ParameterFilters
	if len(in.Filters) > 0 && len(filters) > 0 {
		return nil, invalid("You can use either Filters or ParameterFilters in a single request.")
	}
	for _, f := range in.Filters { // the legacy form, which matches name prefixes
		option := "Equals"
		if *f.Key == ssm.ParametersFilterKeyName {
			option = "BeginsWith"
		}
		filters = append(filters, &ssm.ParameterStringFilter{Key: f.Key, Option: &option, Values: f.Values})
	}
	match, err := compile(c, filters, "Name", "Type", "KeyId", "Path", "Label", "Tier", "DataType", "tag:")
	if err != nil {
		return nil, err
	}
	found, next, err := kit.Page(c, pager(50), in.MaxResults, in.NextToken, kit.Listing[*model.Parameter]{
		Name: "DescribeParameters", From: rows(c, ""), Key: func(p *model.Parameter) string { return p.Name },
		Match: func(p *model.Parameter) bool { return !ptr.Val(in.Shared) && match(p) != nil },
	})
	out := &ssm.DescribeParametersResult{Parameters: []*ssm.ParameterMetadata{}, NextToken: next}
	for _, p := range found {
		v := store.ParameterVersions.Get(c, versionID(p, p.Newest))
		out.Parameters = append(out.Parameters, &ssm.ParameterMetadata{
			Name: &p.Name, ARN: new(parameterARN(p.Account, p.Region, p.Name)), Type: &p.Type, LastModifiedDate: &v.Written, LastModifiedUser: &v.By,
			Description: ptr.NonZero(v.Description), AllowedPattern: ptr.NonZero(v.Pattern), Version: new(int64(v.Number)),
			KeyId: ptr.NonZero(keyIDOf(p, v)), Tier: &v.Tier, Policies: []*ssm.ParameterInlinePolicy{}, DataType: &v.DataType,
		})
	}
	return out, err
}

// filter returns the parameter version that a request's filters select, or nil if they do not match. It is the newest
// version unless the filters name a label.
type filter func(*model.Parameter) *model.ParameterVersion

// compile combines filters into one condition. Each action supports only some filter keys.
func compile(c *action.Call, filters []*ssm.ParameterStringFilter, known ...string) (filter, error) {
	var conditions []func(*model.Parameter, *model.ParameterVersion) bool
	var labels []string
	for _, f := range filters {
		key, tag, _ := strings.Cut(*f.Key, ":")
		if tag != "" {
			key += ":"
		}
		if !slices.Contains(known, key) {
			return nil, apierr.New("InvalidFilterKey",
				"The filter key %q is not valid for this operation. Use one of %s.", apierr.Clip(*f.Key), strings.Join(known, ", "))
		}
		if key == "Label" {
			if labels != nil || len(f.Values) == 0 {
				return nil, apierr.New("InvalidFilterValue", "The Label filter requires at least one value and can be specified only once.")
			}
			labels = f.Values
			continue
		}
		same, err := comparison(c, key, ptr.Val(f.Option), f.Values)
		if err != nil {
			return nil, err
		}
		conditions = append(conditions, func(p *model.Parameter, v *model.ParameterVersion) bool {
			value, ok := map[string]string{
				"Name": p.Name, "Path": p.Name, "Type": p.TypeOf(v), "KeyId": keyIDOf(p, v), "Tier": v.Tier, "DataType": v.DataType,
			}[key]
			ok = ok && value != ""
			if key == "tag:" {
				value, ok = p.Tags[tag]
			}
			return ok && (len(f.Values) == 0 || slices.ContainsFunc(f.Values, func(want string) bool { return same(value, want) }))
		})
	}
	return func(p *model.Parameter) *model.ParameterVersion {
		v := store.ParameterVersions.Get(c, versionID(p, p.Newest))
		if labels != nil {
			v = nil
			for _, l := range labels {
				if v == nil {
					v = labelled(c, p, l)
				}
			}
		}
		for _, ok := range conditions {
			if v == nil || !ok(p, v) {
				return nil
			}
		}
		return v
	}, nil
}

// comparison returns how a filter compares a parameter's value with its own.
func comparison(c *action.Call, key, option string, values []string) (func(have, want string) bool, error) {
	if key == "Path" {
		if slices.ContainsFunc(values, func(v string) bool { return !strings.HasPrefix(v, "/") }) {
			return nil, apierr.New("InvalidFilterValue", "The values of the Path filter must begin with a slash.")
		}
		if option == "Recursive" || option == "OneLevel" || option == "" {
			return func(have, want string) bool {
				return under(strings.TrimSuffix(want, "/")+"/", have, option == "Recursive")
			}, nil
		}
	}
	switch {
	case (option == "Equals" || option == "") && key == "Name":
		return func(have, want string) bool { // the other spelling matches unless it is a separate parameter
			return have == want || (sameName(have, want) && findExact(c, want) == nil)
		}, nil
	case option == "Equals" || option == "":
		return func(have, want string) bool { return have == want }, nil
	case option == "BeginsWith" && key == "Name":
		return strings.HasPrefix, nil
	case option == "Contains" && key == "Name":
		return strings.Contains, nil
	}
	return nil, apierr.New("InvalidFilterOption", "The filter option %q is not valid for the key %s.", apierr.Clip(option), key)
}
