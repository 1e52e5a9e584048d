package logs

import (
	"cmp"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The limits of a group, as at AWS.
const maxFilters, maxSubscriptions = 100, 2

var filterName = namePattern{regexp.MustCompile(`^[^:*\x00-\x1f]+$`)}

// withFilter returns a copy of the group that is to get a filter, after the checks that both kinds share.
func withFilter(c *action.Call, group *string, name, text string) (*model.LogGroup, error) {
	g, err := groupNamed(c, group)
	if err != nil {
		return nil, err
	}
	if g.InfrequentAccess {
		return nil, apierr.New("ValidationException", "This operation is only supported on the Standard log class.")
	}
	if _, err := parsePattern(text); err != nil {
		return nil, invalid("Invalid filter pattern: %s.", err)
	}
	if !filterName.matches(name) {
		return nil, invalid("A filter name can be at most 512 characters long and cannot contain : or *.")
	}
	if !c.Knows(schema.LogFilters) {
		return nil, store.ErrUpgrading
	}
	return g, nil
}

// isName reports whether a text can be part of a metric's name.
func isName(s string) bool {
	return s != "" && len(s) <= 255 && !strings.ContainsFunc(s, unicode.IsControl)
}

func putMetricFilter(c *action.Call, in *logs.PutMetricFilterRequest) (*logs.PutMetricFilterResult, error) {
	g, err := withFilter(c, in.LogGroupName, *in.FilterName, *in.FilterPattern)
	if err != nil {
		return nil, err
	}
	if len(in.MetricTransformations) != 1 {
		return nil, invalid("A metric filter must have exactly one transformation.")
	}
	t := in.MetricTransformations[0]
	f := model.MetricFilter{
		Name: *in.FilterName, Pattern: *in.FilterPattern, Created: c.Now(), Metric: model.Metric{Namespace: ptr.Val(t.MetricNamespace), Name: ptr.Val(t.MetricName)},
		Value: ptr.Val(t.MetricValue), Unit: ptr.Val(t.Unit), Default: ptr.Val(t.DefaultValue), HasDefault: t.DefaultValue != nil,
	}
	for _, name := range slices.Sorted(maps.Keys(t.Dimensions)) {
		if from := t.Dimensions[name]; !isName(name) || !isName(from) || from[0] != '$' {
			return nil, invalid("A dimension requires a name, and its value must be a field such as $.host or $host.")
		}
		f.Metric.Dimensions = append(f.Metric.Dimensions, model.Dimension{Name: name, Value: t.Dimensions[name]})
	}
	g.Filters = append(slices.DeleteFunc(slices.Clone(g.Filters), func(o model.MetricFilter) bool { return o.Name == f.Name }), f)
	switch _, isNumber := number(f.Value); {
	case !isName(f.Metric.Namespace) || !isName(f.Metric.Name) || strings.HasPrefix(f.Metric.Namespace, "AWS/"):
		return nil, invalid("A metric requires a name, and a namespace that does not start with AWS/.")
	case !isNumber && (!isName(f.Value) || f.Value[0] != '$'), !inRange(f.Default):
		return nil, invalid("The metric value must be a number, or a field such as $.size or $size.")
	case len(t.Dimensions) > 3 || (len(t.Dimensions) > 0 && f.HasDefault):
		return nil, invalid("A metric can have at most 3 dimensions, and a metric with dimensions cannot have a default value.")
	case len(g.Filters) > maxFilters:
		return nil, apierr.New("LimitExceededException", "A log group can have at most %d metric filters.", maxFilters)
	}
	return nil, store.LogGroups.Put(c.Tx, g)
}

func deleteMetricFilter(c *action.Call, in *logs.DeleteMetricFilterRequest) (*logs.DeleteMetricFilterResult, error) {
	g, err := groupNamed(c, in.LogGroupName)
	if err != nil {
		return nil, err
	}
	next := *g
	if next.Filters = slices.DeleteFunc(slices.Clone(g.Filters), func(f model.MetricFilter) bool { return f.Name == *in.FilterName }); len(next.Filters) == len(g.Filters) {
		return nil, apierr.New("ResourceNotFoundException", "The specified metric filter does not exist.")
	}
	return nil, store.LogGroups.Put(c.Tx, &next)
}

func describeMetricFilters(c *action.Call, in *logs.DescribeMetricFiltersRequest) (*logs.DescribeMetricFiltersResponse, error) {
	groups := store.LogGroupsByName.Prefix(c, store.Key(c.Account, c.Region, ""))
	if in.LogGroupName != nil {
		g, err := groupNamed(c, in.LogGroupName)
		if err != nil {
			return nil, err
		}
		groups = slices.Values([]*model.LogGroup{g})
	}
	var all []*logs.MetricFilter
	for g := range groups {
		for _, f := range g.Filters {
			m := f.Metric
			if strings.HasPrefix(f.Name, ptr.Val(in.FilterNamePrefix)) && cmp.Or(ptr.Val(in.MetricName), m.Name) == m.Name && cmp.Or(ptr.Val(in.MetricNamespace), m.Namespace) == m.Namespace {
				all = append(all, toMetricFilter(g, f))
			}
		}
	}
	key := func(f *logs.MetricFilter) string { return store.Key(*f.FilterName, *f.LogGroupName) }
	slices.SortFunc(all, func(a, b *logs.MetricFilter) int { return strings.Compare(key(a), key(b)) })
	rows, next, err := kit.Page(c, pager, in.Limit, in.NextToken, kit.Listing[*logs.MetricFilter]{
		Name: "DescribeMetricFilters", Rows: slices.Values(all), Key: key,
	})
	return &logs.DescribeMetricFiltersResponse{MetricFilters: append([]*logs.MetricFilter{}, rows...), NextToken: next}, err
}

func toMetricFilter(g *model.LogGroup, f model.MetricFilter) *logs.MetricFilter {
	t := &logs.MetricTransformation{MetricName: &f.Metric.Name, MetricNamespace: &f.Metric.Namespace, MetricValue: &f.Value, Unit: ptr.NonZero(f.Unit)}
	if f.HasDefault {
		t.DefaultValue = &f.Default
	}
	for n, d := range f.Metric.Dimensions {
		if n == 0 {
			t.Dimensions = map[string]string{}
		}
		t.Dimensions[d.Name] = d.Value
	}
	return &logs.MetricFilter{FilterName: &f.Name, FilterPattern: &f.Pattern, LogGroupName: &g.Name, CreationTime: new(f.Created.UnixMilli()), MetricTransformations: []*logs.MetricTransformation{t}}
}

func testMetricFilter(_ *action.Call, in *logs.TestMetricFilterRequest) (*logs.TestMetricFilterResponse, error) {
	p, err := parsePattern(*in.FilterPattern)
	if err != nil {
		return nil, invalid("Invalid filter pattern: %s.", err)
	}
	out := &logs.TestMetricFilterResponse{Matches: []*logs.MetricFilterMatchRecord{}}
	const mostFields = 5000
	fields := 0
	for n, message := range in.LogEventMessages {
		values := map[string]string{}
		if p.fields != nil {
			values = p.fields(message)
		}
		if fields += len(values); fields > mostFields {
			return nil, invalid("The messages have more than %d fields together. Test fewer messages.", mostFields)
		}
		if p.matches(message) {
			out.Matches = append(out.Matches, &logs.MetricFilterMatchRecord{EventNumber: new(int64(n + 1)), EventMessage: &message, ExtractedValues: values})
		}
	}
	return out, nil
}

// subscriptionsOf returns a group's subscriptions. It returns none while the key that sealed them is missing.
func subscriptionsOf(g *model.LogGroup) (out []model.LogSubscription) {
	_ = json.Unmarshal(g.Subscriptions, &out)
	return out
}

// setSubscription stores a group after removing the named subscription and adding the given subscriptions.
func setSubscription(c *action.Call, g *model.LogGroup, name string, add ...model.LogSubscription) (err error) {
	all := append(slices.DeleteFunc(subscriptionsOf(g), func(s model.LogSubscription) bool { return s.Name == name }), add...)
	if len(all) > maxSubscriptions {
		return apierr.New("LimitExceededException", "A log group can have at most %d subscription filters.", maxSubscriptions)
	}
	slices.SortFunc(all, func(a, b model.LogSubscription) int { return strings.Compare(a.Name, b.Name) })
	if g.Subscriptions, err = json.Marshal(all); err != nil {
		return err
	}
	return store.LogGroups.Put(c.Tx, g)
}

func putSubscriptionFilter(c *action.Call, in *logs.PutSubscriptionFilterRequest) (*logs.PutSubscriptionFilterResult, error) {
	g, err := withFilter(c, in.LogGroupName, *in.FilterName, *in.FilterPattern)
	if err != nil {
		return nil, err
	}
	if eventbus.CheckWebhook(*in.DestinationArn) != nil || len(*in.DestinationArn)+len(ptr.Val(in.RoleArn)) > 4096 {
		return nil, invalid("The destination must be a webhook: https://HOST/PATH or arn:aws:mica:::webhook/https://HOST/PATH.")
	}
	return nil, setSubscription(c, g, *in.FilterName, model.LogSubscription{Name: *in.FilterName, Pattern: *in.FilterPattern, Destination: *in.DestinationArn, Role: ptr.Val(in.RoleArn), Created: c.Now()})
}

func deleteSubscriptionFilter(c *action.Call, in *logs.DeleteSubscriptionFilterRequest) (*logs.DeleteSubscriptionFilterResult, error) {
	g, err := groupNamed(c, in.LogGroupName)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(subscriptionsOf(g), func(s model.LogSubscription) bool { return s.Name == *in.FilterName }) {
		return nil, apierr.New("ResourceNotFoundException", "The specified subscription filter does not exist.")
	}
	return nil, setSubscription(c, g, *in.FilterName)
}

func describeSubscriptionFilters(c *action.Call, in *logs.DescribeSubscriptionFiltersRequest) (*logs.DescribeSubscriptionFiltersResponse, error) {
	g, err := groupNamed(c, in.LogGroupName)
	if err != nil {
		return nil, err
	}
	rows, next, err := kit.Page(c, pager, in.Limit, in.NextToken, kit.Listing[model.LogSubscription]{
		Name: store.Key(g.ID, "subscriptions"), Rows: slices.Values(subscriptionsOf(g)), Key: func(s model.LogSubscription) string { return s.Name },
		Match: func(s model.LogSubscription) bool { return strings.HasPrefix(s.Name, ptr.Val(in.FilterNamePrefix)) },
	})
	out := &logs.DescribeSubscriptionFiltersResponse{SubscriptionFilters: []*logs.SubscriptionFilter{}, NextToken: next}
	for _, s := range rows {
		x := &logs.SubscriptionFilter{FilterName: &s.Name, LogGroupName: &g.Name, FilterPattern: &s.Pattern, DestinationArn: &s.Destination, Distribution: new("ByLogStream"), CreationTime: new(s.Created.UnixMilli())}
		x.RoleArn = ptr.NonZero(s.Role)
		out.SubscriptionFilters = append(out.SubscriptionFilters, x)
	}
	return out, err
}
