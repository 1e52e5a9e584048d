package eventbridge

import (
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/monitor/eventbus/pattern"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/cron"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

// EventBridge's quotas (EventBridge user guide, "Amazon EventBridge quotas").
const (
	maxRules   = 300
	maxTargets = 5
	maxPattern = 4096
)

var nameForm = lazy.Regexp(`^[.\-_A-Za-z0-9]{1,64}$`)

func badPattern(err error) error {
	return apierr.New("InvalidEventPatternException", "Event pattern is not valid. Reason: %s", apierr.Clip(err.Error()))
}

// putRule creates or updates a rule. Omitted settings get their defaults, but the rule keeps its targets and tags.
func (a *API) putRule(c *action.Call, in *events.PutRuleRequest) (*events.PutRuleResponse, error) {
	if !nameForm.MatchString(*in.Name) {
		return nil, invalid("The name %q is not valid. It must consist of 1 to 64 letters, digits, dots, hyphens and underscores.", apierr.Clip(*in.Name))
	}
	r, err := rule(c, *in.Name, in.EventBusName)
	switch {
	case apierr.Is(err, "ResourceNotFoundException") && onDefault(c, in.EventBusName) == nil:
		if len(slices.Collect(store.EventRules.Prefix(c, store.Key(c.Account, c.Region, "")))) >= maxRules {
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
			return nil, invalid("The event pattern is %d characters long. The maximum is %d.", len(r.Pattern), maxPattern)
		}
		if _, err := pattern.Compile(r.Pattern); err != nil {
			return nil, badPattern(err)
		}
	}
	if err := due(c, r); err != nil {
		return nil, err
	}
	if r.Tags, err = tagRule.Add(r.Tags, in.RequestTags()); err != nil {
		return nil, err
	}
	return &events.PutRuleResponse{RuleArn: new(ruleARN(c, r.Name))}, store.EventRules.Put(c.Tx, r)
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
	state := events.RuleStateENABLED
	if !r.Enabled {
		state = events.RuleStateDISABLED
	}
	return &events.Rule{
		Name: &r.Name, Arn: new(r.ARNOf("events", "rule/"+r.Name)), EventPattern: ptr.NonZero(r.Pattern),
		ScheduleExpression: ptr.NonZero(r.Schedule),
		Description:        ptr.NonZero(r.Description), RoleArn: ptr.NonZero(r.Role), State: &state, EventBusName: new("default"),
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

// rules lists the caller's rules that match.
func rules(c *action.Call, name string, match func(*model.EventRule) bool) kit.Listing[*model.EventRule] {
	return kit.Listing[*model.EventRule]{
		Name: name, Rows: store.EventRules.Prefix(c, store.Key(c.Account, c.Region, "")),
		Key: func(r *model.EventRule) string { return r.Name }, Match: match,
	}
}

func (a *API) listRules(c *action.Call, in *events.ListRulesRequest) (*events.ListRulesResponse, error) {
	if err := onDefault(c, in.EventBusName); err != nil {
		return nil, err
	}
	found, next, err := kit.Page(c, pager, in.Limit, in.NextToken, rules(c, "ListRules", func(r *model.EventRule) bool {
		return strings.HasPrefix(r.Name, ptr.Val(in.NamePrefix))
	}))
	return &events.ListRulesResponse{Rules: kit.Map(found, show), NextToken: next}, err
}

// setEnabled enables or disables a rule.
func setEnabled(c *action.Call, name string, bus *string, enabled bool) error {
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
	return nil, setEnabled(c, *in.Name, in.EventBusName, true)
}

func (a *API) disableRule(c *action.Call, in *events.DisableRuleRequest) (*events.DisableRuleResult, error) {
	return nil, setEnabled(c, *in.Name, in.EventBusName, false)
}

func (a *API) deleteRule(c *action.Call, in *events.DeleteRuleRequest) (*events.DeleteRuleResult, error) {
	r, err := rule(c, *in.Name, in.EventBusName)
	if err != nil { // on the default bus, deleting a rule that does not exist succeeds
		return nil, onDefault(c, in.EventBusName)
	}
	if len(r.All()) > 0 {
		return nil, invalid("Rule can't be deleted since it has targets.")
	}
	return nil, store.EventRules.Delete(c.Tx, r.ID)
}
