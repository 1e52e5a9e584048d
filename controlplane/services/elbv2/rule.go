package elbv2

import (
	"cmp"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxRules     = 100   // per load balancer, not counting default rules
	maxPriority  = 50000 // of a rule
	maxValues    = 5     // of a rule's conditions, together
	defaultOrder = "default"
)

func registerRules(r *wire.Registry[*action.Call]) {
	const rule = "listener-rule"
	wire.Handle(r, spec("CreateRule", rule, true), createRule)
	wire.Handle(r, spec("DescribeRules", rule, false), describeRules)
	wire.Handle(r, spec("ModifyRule", rule, true), modifyRule)
	wire.Handle(r, spec("DeleteRule", rule, true), deleteRule)
	wire.Handle(r, spec("SetRulePriorities", rule, true), setRulePriorities)
}

// defaultRule returns the ARN of a listener's default rule.
func defaultRule(l *model.Listener) string {
	return strings.Replace(l.ID, ":listener/", ":listener-rule/", 1) + l.ID[strings.LastIndexByte(l.ID, '/'):]
}

// listenerOf returns the listener whose default rule has an ARN, or nil.
func listenerOf(c *action.Call, rule string) *model.Listener {
	at := strings.LastIndexByte(rule, '/')
	l := store.Listeners.Get(c, strings.Replace(rule[:max(at, 0)], ":listener-rule/", ":listener/", 1))
	if l == nil || !l.OwnedBy(c.Account, c.Region) || defaultRule(l) != rule {
		return nil
	}
	return l
}

// findRule returns a copy of one of the caller's rules.
func findRule(c *action.Call, id string) (*model.ListenerRule, error) {
	if r := store.ListenerRules.Get(c, id); r != nil && r.OwnedBy(c.Account, c.Region) {
		return new(*r), nil
	}
	if listenerOf(c, id) != nil {
		return nil, apierr.New("OperationNotPermitted", "Default rule '%s' cannot be modified or deleted. Modify its listener instead", id)
	}
	if typeOf(id) != "listener-rule" {
		return nil, invalid("'%s' is not a valid listener rule ARN", apierr.Clip(id))
	}
	return nil, notFound("RuleNotFound", "One or more rules")
}

func createRule(c *action.Call, in *elb.CreateRuleInput) (*elb.CreateRuleOutput, error) {
	l, err := findListener(c, *in.ListenerArn)
	if err != nil {
		return nil, err
	}
	b := store.LoadBalancers.Get(c, l.Balancer)
	if b.Type != model.BalancerApplication {
		return nil, apierr.New("InvalidConfigurationRequest", "Rules are supported for application load balancers only")
	}
	r := &model.ListenerRule{ID: childPrefix(l.ID, "listener-rule") + digits(), Owned: l.Owned, Listener: l.ID, Priority: int(*in.Priority)}
	if err := checkPriority(c, r); err != nil {
		return nil, err
	}
	if r.Conditions, err = conditionsOf(in.Conditions); err != nil {
		return nil, err
	}
	if r.Actions, err = actionsOf(c, b, in.Actions); err != nil {
		return nil, err
	}
	if r.Transforms, err = transformsOf(in.Transforms); err != nil {
		return nil, err
	}
	if r.Tags, err = newTags(in); err != nil {
		return nil, err
	}
	n := 0
	for l := range store.ListenersByBalancer.All(c, b.ID) {
		n += store.ListenerRulesByListener.Count(c, l.ID)
	}
	if n >= maxRules {
		return nil, apierr.New("TooManyRules", "The load balancer already has %d rules, the maximum allowed", n)
	}
	return &elb.CreateRuleOutput{Rules: []*elb.Rule{toRule(r)}}, putRule(c, r)
}

// checkPriority returns an error if a rule's priority is out of range, or if another rule of its listener has it.
func checkPriority(c *action.Call, r *model.ListenerRule) error {
	if r.Priority < 1 || r.Priority > maxPriority {
		return invalid("The priority '%d' must be between 1 and %d", r.Priority, maxPriority)
	}
	for other := range store.ListenerRulesByListener.All(c, r.Listener) {
		if other.ID != r.ID && other.Priority == r.Priority {
			return apierr.New("PriorityInUse", "Priority '%d' is currently in use", r.Priority)
		}
	}
	return nil
}

var (
	patternForm = lazy.Regexp(`^[a-zA-Z0-9_.$/~"'@:+&*?=,!()%{}\[\];|^<>#\\-]{1,128}$`)
	headerForm  = regexp.MustCompile(`^[a-zA-Z0-9!#$%&'*+.^_|~-]{1,40}$`)
	hostPattern = lazy.Regexp(`^[a-zA-Z0-9*?.:_-]{1,128}$`)
	valueForm   = lazy.Regexp(`^[ -~]{1,128}$`)
	methodForm  = regexp.MustCompile(`^[A-Z_-]{1,40}$`)
)

// conditionsOf parses a rule's conditions.
func conditionsOf(in []*elb.RuleCondition) ([]model.RuleCondition, error) {
	var out []model.RuleCondition
	values := 0
	for _, x := range in {
		r, err := conditionOf(x)
		if err != nil {
			return nil, err
		}
		if r.Regexes, err = regexesOf(x, r); err != nil {
			return nil, err
		}
		n := len(r.Values) + len(r.Query) + len(r.Regexes)
		if n == 0 {
			return nil, invalid("A condition value must be specified for field '%s'", apierr.Clip(r.Field))
		}
		if slices.ContainsFunc(out, func(o model.RuleCondition) bool {
			return o.Field == r.Field && r.Field != "http-header" && r.Field != "query-string"
		}) {
			return nil, invalid("A rule can only have one '%s' condition", r.Field)
		}
		values += n
		out = append(out, r)
	}
	if len(out) == 0 {
		return nil, invalid("A condition must be specified")
	}
	if values > maxValues {
		return nil, invalid("The rule has %d condition values. The maximum is %d", values, maxValues)
	}
	return out, nil
}

func conditionOf(x *elb.RuleCondition) (model.RuleCondition, error) {
	r := model.RuleCondition{Field: ptr.Val(x.Field)}
	plain := func(config []string, form *regexp.Regexp) error {
		if r.Values = config; len(r.Values) == 0 && r.Field != "http-header" {
			r.Values = x.Values
		}
		for _, v := range r.Values {
			if !form.MatchString(v) {
				return invalid("The condition value '%s' of field '%s' is not valid", apierr.Clip(v), r.Field)
			}
		}
		return nil
	}
	switch r.Field {
	case "host-header":
		return r, plain(ptr.Val(x.HostHeaderConfig).Values, hostPattern())
	case "path-pattern":
		return r, plain(ptr.Val(x.PathPatternConfig).Values, patternForm())
	case "http-request-method":
		return r, plain(ptr.Val(x.HttpRequestMethodConfig).Values, methodForm)
	case "http-header":
		r.Header = ptr.Val(ptr.Val(x.HttpHeaderConfig).HttpHeaderName)
		if !headerForm.MatchString(r.Header) {
			return r, invalid("The header name '%s' is not valid", apierr.Clip(r.Header))
		}
		return r, plain(ptr.Val(x.HttpHeaderConfig).Values, valueForm())
	case "source-ip":
		if err := plain(ptr.Val(x.SourceIpConfig).Values, regexp.MustCompile(`^[0-9a-fA-F.:/]+$`)); err != nil {
			return r, err
		}
		for _, v := range r.Values {
			if p, err := netip.ParsePrefix(v); err != nil || p.Masked() != p {
				return r, invalid("The condition value '%s' of field 'source-ip' must be a CIDR block", apierr.Clip(v))
			}
		}
		return r, nil
	case "query-string":
		for _, p := range ptr.Val(x.QueryStringConfig).Values {
			q := model.QueryPair{Key: ptr.Val(p.Key), Value: ptr.Val(p.Value)}
			if !valueForm.MatchString(q.Value) || (q.Key != "" && !valueForm.MatchString(q.Key)) {
				return r, invalid("The query string condition '%s' is not valid", apierr.Clip(q.Key+"="+q.Value))
			}
			r.Query = append(r.Query, q)
		}
		return r, nil
	}
	return r, invalid("Condition field '%s' must be one of '[path-pattern, host-header, http-header, http-request-method, query-string, source-ip]'", apierr.Clip(r.Field))
}

func toCondition(r model.RuleCondition) *elb.RuleCondition {
	x := &elb.RuleCondition{Field: &r.Field}
	switch r.Field {
	case "host-header":
		x.Values, x.HostHeaderConfig = r.Values, &elb.HostHeaderConditionConfig{Values: r.Values, RegexValues: r.Regexes}
	case "path-pattern":
		x.Values, x.PathPatternConfig = r.Values, &elb.PathPatternConditionConfig{Values: r.Values, RegexValues: r.Regexes}
	case "http-request-method":
		x.HttpRequestMethodConfig = &elb.HttpRequestMethodConditionConfig{Values: r.Values}
	case "http-header":
		x.HttpHeaderConfig = &elb.HttpHeaderConditionConfig{HttpHeaderName: &r.Header, Values: r.Values, RegexValues: r.Regexes}
	case "source-ip":
		x.SourceIpConfig = &elb.SourceIpConditionConfig{Values: r.Values}
	case "query-string":
		x.QueryStringConfig = &elb.QueryStringConditionConfig{}
		for _, q := range r.Query {
			x.QueryStringConfig.Values = append(x.QueryStringConfig.Values, &elb.QueryStringKeyValuePair{Key: ptr.NonZero(q.Key), Value: &q.Value})
		}
	}
	return x
}

func toRule(r *model.ListenerRule) *elb.Rule {
	return &elb.Rule{
		RuleArn: &r.ID, Priority: new(strconv.Itoa(r.Priority)), IsDefault: new(false),
		Conditions: kit.Map(r.Conditions, toCondition), Actions: kit.Map(r.Actions, toAction), Transforms: kit.Map(r.Transforms, toTransform),
	}
}

// toDefault returns a listener's default rule for a response.
func toDefault(l *model.Listener) *elb.Rule {
	return &elb.Rule{
		RuleArn: new(defaultRule(l)), Priority: new(defaultOrder), IsDefault: new(true),
		Conditions: []*elb.RuleCondition{}, Actions: kit.Map(l.Actions, toAction),
	}
}

// describeRule returns a rule by its ARN, which may be that of a default rule.
func describeRule(c *action.Call, id string) (*elb.Rule, error) {
	if l := listenerOf(c, id); l != nil {
		return toDefault(l), nil
	}
	r, err := findRule(c, id)
	if err != nil {
		return nil, err
	}
	return toRule(r), nil
}

func describeRules(c *action.Call, in *elb.DescribeRulesInput) (*elb.DescribeRulesOutput, error) {
	if len(in.RuleArns) > 0 {
		found, err := findAll(c, in.RuleArns, describeRule)
		return &elb.DescribeRulesOutput{Rules: found}, err
	}
	if in.ListenerArn == nil {
		return nil, invalid("You must specify either listener rule ARNs or a listener ARN")
	}
	l, err := findListener(c, *in.ListenerArn)
	if err != nil {
		return nil, err
	}
	rules := slices.SortedFunc(store.ListenerRulesByListener.All(c, l.ID), func(x, y *model.ListenerRule) int { return cmp.Compare(x.Priority, y.Priority) })
	rules = append(rules, &model.ListenerRule{Priority: maxPriority + 1})
	found, next, err := kit.Page(c, pager, in.PageSize, in.Marker, kit.Listing[*model.ListenerRule]{
		Name: "DescribeRules/" + l.ID, Rows: slices.Values(rules),
		Key: func(r *model.ListenerRule) string { return strconv.Itoa(100_000 + r.Priority) }, // of equal length, to sort as text
	})
	return &elb.DescribeRulesOutput{NextMarker: next, Rules: kit.Map(found, func(r *model.ListenerRule) *elb.Rule {
		if r.Priority > maxPriority {
			return toDefault(l)
		}
		return toRule(r)
	})}, err
}

func modifyRule(c *action.Call, in *elb.ModifyRuleInput) (*elb.ModifyRuleOutput, error) {
	r, err := findRule(c, *in.RuleArn)
	if err != nil {
		return nil, err
	}
	if in.Conditions != nil {
		if r.Conditions, err = conditionsOf(in.Conditions); err != nil {
			return nil, err
		}
	}
	if in.Actions != nil {
		b := store.LoadBalancers.Get(c, store.Listeners.Get(c, r.Listener).Balancer)
		if r.Actions, err = actionsOf(c, b, in.Actions); err != nil {
			return nil, err
		}
	}
	switch reset := ptr.Val(in.ResetTransforms); {
	case reset && len(in.Transforms) > 0:
		return nil, invalid("You can specify either Transforms or ResetTransforms, not both")
	case reset || len(in.Transforms) > 0:
		if r.Transforms, err = transformsOf(in.Transforms); err != nil {
			return nil, err
		}
	}
	return &elb.ModifyRuleOutput{Rules: []*elb.Rule{toRule(r)}}, putRule(c, r)
}

func deleteRule(c *action.Call, in *elb.DeleteRuleInput) (*elb.DeleteRuleOutput, error) {
	r, err := findRule(c, *in.RuleArn)
	if err != nil {
		return nil, err
	}
	return nil, store.ListenerRules.Delete(c.Tx, r.ID)
}

// setRulePriorities changes all priorities at once, so that two rules can be swapped.
func setRulePriorities(c *action.Call, in *elb.SetRulePrioritiesInput) (*elb.SetRulePrioritiesOutput, error) {
	var changed []*model.ListenerRule
	for _, p := range in.RulePriorities {
		r, err := findRule(c, ptr.Val(p.RuleArn))
		if err != nil {
			return nil, err
		}
		r.Priority = int(ptr.Val(p.Priority))
		if err := store.ListenerRules.Put(c.Tx, r); err != nil {
			return nil, err
		}
		changed = append(changed, r)
	}
	for _, r := range changed {
		if err := checkPriority(c, r); err != nil {
			return nil, err
		}
	}
	return &elb.SetRulePrioritiesOutput{Rules: kit.Map(changed, toRule)}, nil
}
