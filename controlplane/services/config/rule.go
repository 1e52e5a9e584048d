package config

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/services/config/rules"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxRules = 150

// rule is a stored rule with its parsed settings.
type rule struct {
	*model.ConfigRule
	managed    rules.Rule
	parameters value.Map
	scope      api.Scope
	types      []string
}

func parseRule(row *model.ConfigRule) (r *rule, err error) {
	in := kit.Unpack[api.ConfigRule](row.Settings)
	source := ptr.Val(in.Source)
	r = &rule{ConfigRule: row, managed: rules.Managed[ptr.Val(source.SourceIdentifier)], scope: ptr.Val(in.Scope)}
	if ptr.Val(source.Owner) != "AWS" || len(source.SourceDetails) > 0 || source.CustomPolicyDetails != nil || r.managed.Types == nil {
		return r, invalid("Only managed rules are supported, with the Owner AWS and one of the identifiers %s.",
			strings.Join(slices.Sorted(maps.Keys(rules.Managed)), ", "))
	}
	if r.parameters, err = r.managed.Parse(firstValue(ptr.Val(in.InputParameters))); err != nil {
		return r, invalid("InputParameters are not valid: %v.", err)
	}

	for _, name := range r.scope.ComplianceResourceTypes {
		if !slices.Contains(r.managed.Types, name) {
			return r, invalid("The rule cannot evaluate %s. Its types are %s.", name, strings.Join(r.managed.Types, ", "))
		}
	}
	if r.scope.TagValue != nil && r.scope.TagKey == nil {
		return r, invalid("A scope with TagValue needs TagKey.")
	}
	r.types = slices.DeleteFunc(slices.Clone(r.managed.Types), func(name string) bool { return !wanted(r.scope.ComplianceResourceTypes, name) })
	return r, nil
}

// firstValue removes the text after a JSON value, which earlier releases stored and ignored.
func firstValue(text string) string {
	var first json.RawMessage
	if err := json.NewDecoder(strings.NewReader(text)).Decode(&first); err != nil {
		return text
	}
	return string(first)
}

// checkRule checks a rule before it is stored. It is stricter than parseRule, which must accept the rules of earlier releases.
func checkRule(row *model.ConfigRule) error {
	r, err := parseRule(row)
	if err != nil {
		return err
	}

	whole := ptr.Val(kit.Unpack[api.ConfigRule](row.Settings).InputParameters)
	if _, err := r.managed.Parse(whole); err != nil {
		return invalid("InputParameters are not valid: %v.", err)
	}

	for _, name := range r.parameters.Names() {
		if tag, ok := strings.CutSuffix(name, "Value"); ok && r.parameters.Text(name) != "" && r.parameters.Text(tag+"Key") == "" {
			return invalid("InputParameters are not valid: the parameter %s needs %sKey.", name, tag)
		}
	}
	return nil
}

// rulesOf returns an owner's rules by name. A rule that only a later release knows has no types.
func rulesOf(r store.Reader, o model.Owned) (all []*rule) {
	for row := range store.ConfigRules.Prefix(r, under(o, "")) {
		parsed, _ := parseRule(row)
		all = append(all, parsed)
	}
	return all
}

// evaluate returns the results of the rules that apply to a resource.
func evaluate(all []*rule, kind string, x item) (results []model.ConfigResult) {
	for _, r := range all {
		tag, tagged := x.Tags[ptr.Val(r.scope.TagKey)]
		inScope := slices.Contains(r.types, kind) && ptr.Or(r.scope.ComplianceResourceId, x.id) == x.id &&
			(r.scope.TagKey == nil || (tagged && ptr.Or(r.scope.TagValue, tag) == tag))
		if !inScope || (r.managed.Applies != nil && !r.managed.Applies(x.Item)) {
			continue
		}

		// More sources can only open more ports, so a violation holds without the missing list.
		result := model.ConfigResult{Rule: r.ID, Violation: fmt.Sprintf("%.256s", r.managed.Violation(x.Item, r.parameters))}
		if result.Violation == "" && r.managed.UsesPrefixLists {
			result.Unknown = fmt.Sprintf("%.256s", x.Unread)
		}
		results = append(results, result)
	}
	return results
}

// findRule returns a copy of one of the caller's rules.
func findRule(c *action.Call, name string) (*model.ConfigRule, error) {
	if row := store.ConfigRules.Get(c, under(c.Owner(), name)); row != nil {
		return new(*row), nil
	}
	return nil, apierr.New("NoSuchConfigRuleException", "The rule '%s' does not exist.", apierr.Clip(name))
}

// namedRules returns the rules with some names, or all rules.
func namedRules(c *action.Call, names ...string) ([]*rule, error) {
	for _, name := range names {
		if _, err := findRule(c, name); err != nil {
			return nil, err
		}
	}
	return slices.DeleteFunc(rulesOf(c, c.Owner()), func(r *rule) bool { return !wanted(names, r.Name) }), nil
}

func pageOfRules(c *action.Call, names []string, limit *int64, token *string) ([]*rule, *string, error) {
	all, err := namedRules(c, names...)
	if err != nil {
		return nil, nil, err
	}
	return page(c, limit, token, kit.Sorted("Rules", all, func(r *rule) string { return r.Name }))
}

var ruleName = lazy.Regexp(`^[\w-]{1,128}$`)

func (s *service) putRule(c *action.Call, in *api.PutConfigRuleRequest) (*api.PutConfigRuleResult, error) {
	given, recorder := in.ConfigRule, recorderOf(c, c.Owner())
	row, err := findRule(c, *given.ConfigRuleName)
	switch {
	case recorder.Name == "":
		return nil, errNoRecorder
	case !ruleName.MatchString(*given.ConfigRuleName):
		return nil, invalid("A rule's name must have 1 to 128 letters, digits, _ and -.")
	case err == nil && row.Remediation != "": // a changed rule can select other resources, so check the caller
		err = s.delegateRemediation(c, row)
	case err == nil:
	case len(slices.Collect(store.ConfigRules.Prefix(c, under(c.Owner(), "")))) >= maxRules:
		return nil, apierr.New("MaxNumberOfConfigRulesExceededException", "An account can have %d rules in a region.", maxRules)
	default:
		row = &model.ConfigRule{ID: ids.New("config-rule"), Owned: c.Owner(), Name: *given.ConfigRuleName, Created: c.Now()}
		row.Tags, err = tagRule.Add(nil, in.RequestTags())
	}

	row.Evaluated, row.Settings = time.Time{}, kit.Pack(api.ConfigRule{
		Description: given.Description, Source: given.Source, Scope: given.Scope, InputParameters: given.InputParameters,
		MaximumExecutionFrequency: given.MaximumExecutionFrequency,
	})
	if wrong := checkRule(row); cmp.Or(err, wrong) != nil {
		return nil, cmp.Or(err, wrong)
	}
	if err := revise(c.Tx, recorder); err != nil {
		return nil, err
	}
	return nil, store.ConfigRules.Put(c.Tx, row)
}

func deleteRule(c *action.Call, in *api.DeleteConfigRuleRequest) (*api.DeleteConfigRuleResult, error) {
	row, err := findRule(c, *in.ConfigRuleName)
	if err != nil {
		return nil, err
	}
	if row.Remediation != "" {
		return nil, apierr.New("ResourceInUseException", "The rule %s has a remediation configuration. Delete that first.", row.Name)
	}
	if err := store.ConfigRules.Delete(c.Tx, store.ConfigRules.KeyOf(row)); err != nil {
		return nil, err
	}
	return nil, revise(c.Tx, recorderOf(c, row.Owned))
}

func startEvaluation(c *action.Call, in *api.StartConfigRulesEvaluationRequest) (*api.StartConfigRulesEvaluationResponse, error) {
	all, err := namedRules(c, in.ConfigRuleNames...)
	if err != nil {
		return nil, err
	}

	for _, r := range all {
		next := *r.ConfigRule
		next.Evaluated = time.Time{}
		if err := store.ConfigRules.Put(c.Tx, &next); err != nil {
			return nil, err
		}
	}
	return nil, revise(c.Tx, recorderOf(c, c.Owner()))
}

func describeRules(c *action.Call, in *api.DescribeConfigRulesRequest) (*api.DescribeConfigRulesResponse, error) {
	found, next, err := pageOfRules(c, in.ConfigRuleNames, nil, in.NextToken)
	return &api.DescribeConfigRulesResponse{NextToken: next, ConfigRules: kit.Map(found, func(r *rule) *api.ConfigRule {
		out := kit.Unpack[api.ConfigRule](r.Settings)
		out.ConfigRuleName, out.ConfigRuleId, out.ConfigRuleArn, out.ConfigRuleState = &r.Name, &r.ID, new(r.ARN()), new("ACTIVE")
		out.EvaluationModes = []*api.EvaluationModeConfiguration{{Mode: new("DETECTIVE")}}
		return out
	})}, err
}

func describeRuleStatus(c *action.Call, in *api.DescribeConfigRuleEvaluationStatusRequest) (*api.DescribeConfigRuleEvaluationStatusResponse, error) {
	found, next, err := pageOfRules(c, in.ConfigRuleNames, in.Limit, in.NextToken)
	list := kit.Map(found, func(r *rule) *api.ConfigRuleEvaluationStatus {
		out := &api.ConfigRuleEvaluationStatus{
			ConfigRuleName: &r.Name, ConfigRuleId: &r.ID, ConfigRuleArn: new(r.ARN()), FirstActivatedTime: &r.Created,
			FirstEvaluationStarted: new(!r.Evaluated.IsZero()), LastErrorMessage: ptr.NonZero(r.whyUnknown(recorderOf(c, r.Owned), r.types...)),
		}
		if out.LastErrorMessage == nil {
			out.LastSuccessfulInvocationTime, out.LastSuccessfulEvaluationTime = &r.Evaluated, &r.Evaluated
		}
		return out
	})
	return &api.DescribeConfigRuleEvaluationStatusResponse{ConfigRulesEvaluationStatus: list, NextToken: next}, err
}
