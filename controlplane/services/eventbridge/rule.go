package eventbridge

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/monitor/eventbus/pattern"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/cron"
	"github.com/micacloud/mica/internal/ptr"
)

// EventBridge's quotas (EventBridge user guide, "Amazon EventBridge quotas").
const (
	maxRules   = 300
	maxTargets = 5
	maxPattern = 4096
)

var nameForm = regexp.MustCompile(`^[.\-_A-Za-z0-9]{1,64}$`)

func badPattern(err error) error {
	return apierr.New("InvalidEventPatternException", "Event pattern is not valid. Reason: %s", apierr.Clip(err.Error()))
}

// putRule makes a rule, or changes one. What the request leaves out is as for a new one, except its
// targets and tags.
func (a *API) putRule(c *action.Call, in *events.PutRuleRequest) (*events.PutRuleResponse, error) {
	if !nameForm.MatchString(*in.Name) {
		return nil, invalid("The name %q is not valid: it has 1 to 64 letters, digits, dots, hyphens and underscores.", apierr.Clip(*in.Name))
	}
	r, err := rule(c, *in.Name, in.EventBusName)
	switch {
	case apierr.Is(err, "ResourceNotFoundException") && onDefault(c, in.EventBusName) == nil:
		if len(slices.Collect(store.EventRules.Prefix(c, "id", store.Key(c.Account, c.Region, "")))) >= maxRules {
			return nil, apierr.New("LimitExceededException", "The requested resource exceeds the maximum number allowed: %d rules.", maxRules)
		}
		r = &model.EventRule{ID: store.Key(c.Account, c.Region, *in.Name), Owned: c.Owner(), Name: *in.Name, Created: c.Now(), Tags: model.Tags{}}
	case err != nil:
		return nil, err
	}
	r.Description, r.Role, r.Pattern, r.Schedule = ptr.Val(in.Description), ptr.Val(in.RoleArn), ptr.Val(in.EventPattern), ptr.Val(in.ScheduleExpression)
	r.Enabled = ptr.Val(in.State) != events.RuleStateDISABLED
	if r.Pattern == "" && r.Schedule == "" {
		return nil, invalid("Parameter(s) EventPattern or ScheduleExpression must be specified.")
	}
	if r.Pattern != "" {
		if len(r.Pattern) > maxPattern {
			return nil, invalid("The pattern has %d characters. The most that it may have is %d.", len(r.Pattern), maxPattern)
		}
		if _, err := pattern.Compile(r.Pattern); err != nil {
			return nil, badPattern(err)
		}
	}
	if err := due(c, r); err != nil {
		return nil, err
	}
	if err := addTags(r.Tags, in.Tags); err != nil {
		return nil, err
	}
	return &events.PutRuleResponse{RuleArn: new(arn(c, r.Name))}, store.EventRules.Put(c.Tx, r)
}

// due works out when a rule's schedule is due next.
func due(c *action.Call, r *model.EventRule) error {
	r.Next = time.Time{}
	if r.Schedule == "" {
		return nil
	}
	s, err := cron.Parse(r.Schedule)
	if err != nil {
		return invalid("Parameter ScheduleExpression is not valid: %s.", apierr.Clip(err.Error()))
	}
	r.Next = s.Next(c.Now())
	return nil
}

func show(r *model.EventRule) *events.Rule {
	text := func(s string) *string {
		if s == "" {
			return nil
		}
		return &s
	}
	state := events.RuleStateENABLED
	if !r.Enabled {
		state = events.RuleStateDISABLED
	}
	return &events.Rule{
		Name: &r.Name, Arn: new(r.ARNOf("events", "rule/"+r.Name)), EventPattern: text(r.Pattern), ScheduleExpression: text(r.Schedule),
		Description: text(r.Description), RoleArn: text(r.Role), State: &state, EventBusName: new("default"),
	}
}

func (a *API) describeRule(c *action.Call, in *events.DescribeRuleRequest) (*events.DescribeRuleResponse, error) {
	r, err := rule(c, *in.Name, in.EventBusName)
	if err != nil {
		return nil, err
	}
	s := show(r)
	return &events.DescribeRuleResponse{
		Name: s.Name, Arn: s.Arn, EventPattern: s.EventPattern, ScheduleExpression: s.ScheduleExpression, Description: s.Description, RoleArn: s.RoleArn,
		State: s.State, EventBusName: s.EventBusName, CreatedBy: &r.Account,
	}, nil
}

// rules returns a page of the caller's rules that match.
func rules(c *action.Call, p wire.Page, match func(*model.EventRule) bool) ([]*model.EventRule, *string) {
	return wire.Take(p, store.EventRules.Prefix(c, "id", store.Key(c.Account, c.Region, "")), func(r *model.EventRule) string { return r.Name }, match)
}

func (a *API) listRules(c *action.Call, in *events.ListRulesRequest) (*events.ListRulesResponse, error) {
	if err := onDefault(c, in.EventBusName); err != nil {
		return nil, err
	}
	p, err := page(c, "ListRules", in.Limit, in.NextToken)
	if err != nil {
		return nil, err
	}
	found, next := rules(c, p, func(r *model.EventRule) bool { return strings.HasPrefix(r.Name, ptr.Val(in.NamePrefix)) })
	out := &events.ListRulesResponse{Rules: []*events.Rule{}, NextToken: next}
	for _, r := range found {
		out.Rules = append(out.Rules, show(r))
	}
	return out, nil
}

// able enables or disables a rule.
func able(c *action.Call, name string, bus *string, enabled bool) error {
	r, err := rule(c, name, bus)
	if err != nil || r.Enabled == enabled {
		return err
	}
	r.Enabled = enabled
	if err := due(c, r); err != nil {
		return err
	}
	return store.EventRules.Put(c.Tx, r)
}

func (a *API) enableRule(c *action.Call, in *events.EnableRuleRequest) (*events.EnableRuleResult, error) {
	return nil, able(c, *in.Name, in.EventBusName, true)
}

func (a *API) disableRule(c *action.Call, in *events.DisableRuleRequest) (*events.DisableRuleResult, error) {
	return nil, able(c, *in.Name, in.EventBusName, false)
}

func (a *API) deleteRule(c *action.Call, in *events.DeleteRuleRequest) (*events.DeleteRuleResult, error) {
	r, err := rule(c, *in.Name, in.EventBusName)
	if apierr.Is(err, "ResourceNotFoundException") && onDefault(c, in.EventBusName) == nil {
		return nil, nil // as EventBridge answers
	}
	if err != nil {
		return nil, err
	}
	if len(r.All()) > 0 {
		return nil, invalid("Rule can't be deleted since it has targets.")
	}
	return nil, store.EventRules.Delete(c.Tx, r.ID)
}

func addTags(tags model.Tags, more []*events.Tag) error {
	for _, t := range more {
		if *t.Key == "" || len(*t.Key) > 128 || len(*t.Value) > 256 || strings.HasPrefix(strings.ToLower(*t.Key), "aws:") {
			return invalid("The tag %q is not valid: a key has 1 to 128 characters and does not begin with aws:, a value has 256 at most.", apierr.Clip(*t.Key))
		}
		tags[*t.Key] = *t.Value
	}
	if len(tags) > 50 {
		return invalid("The rule would have %d tags. The most that it may have is 50.", len(tags))
	}
	return nil
}

// tagged returns the rule that an ARN names.
func tagged(c *action.Call, said string) (*model.EventRule, error) {
	name, ok := strings.CutPrefix(said, arn(c, ""))
	if !ok {
		return nil, notFound(said)
	}
	return rule(c, name, nil)
}

func (a *API) tagResource(c *action.Call, in *events.TagResourceRequest) (*events.TagResourceResponse, error) {
	r, err := tagged(c, *in.ResourceARN)
	if err != nil {
		return nil, err
	}
	if err := addTags(r.Tags, in.Tags); err != nil {
		return nil, err
	}
	return nil, store.EventRules.Put(c.Tx, r)
}

func (a *API) untagResource(c *action.Call, in *events.UntagResourceRequest) (*events.UntagResourceResponse, error) {
	r, err := tagged(c, *in.ResourceARN)
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(r.Tags, func(k, _ string) bool { return slices.Contains(in.TagKeys, k) })
	return nil, store.EventRules.Put(c.Tx, r)
}

func (a *API) listTags(c *action.Call, in *events.ListTagsForResourceRequest) (*events.ListTagsForResourceResponse, error) {
	r, err := tagged(c, *in.ResourceARN)
	if err != nil {
		return nil, err
	}
	out := &events.ListTagsForResourceResponse{Tags: []*events.Tag{}}
	for _, k := range slices.Sorted(maps.Keys(r.Tags)) {
		out.Tags = append(out.Tags, &events.Tag{Key: &k, Value: new(r.Tags[k])})
	}
	return out, nil
}
