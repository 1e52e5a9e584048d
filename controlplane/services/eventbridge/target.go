package eventbridge

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// The defaults for targets, as at AWS.
const (
	usualRetries = 185
	usualAge     = 24 * time.Hour
)

func (a *API) putTargets(c *action.Call, in *events.PutTargetsRequest) (*events.PutTargetsResponse, error) {
	r, err := rule(c, *in.Rule, in.EventBusName)
	if err != nil {
		return nil, err
	}
	all := slices.Clone(r.All())
	for _, t := range in.Targets {
		next, err := a.target(c, t)
		if err != nil {
			return nil, err
		}
		if err := a.requireTargetAccess(c, ruleARN(c, r.Name), next); err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(all, func(have model.EventTarget) bool { return have.ID == next.ID }); i >= 0 {
			all[i] = *next
		} else {
			all = append(all, *next)
		}
	}
	if len(all) > maxTargets {
		return nil, apierr.New("LimitExceededException", "The requested resource exceeds the maximum number allowed: %d targets per rule.", maxTargets)
	}
	r.Keep(all, c.Knows(schema.SealedTargets))
	return &events.PutTargetsResponse{FailedEntryCount: new(int64(0)), FailedEntries: []*events.PutTargetsResultEntry{}}, store.EventRules.Put(c.Tx, r)
}

func (a *API) target(c *action.Call, in *events.Target) (*model.EventTarget, error) {
	out := &model.EventTarget{ID: *in.Id, ARN: *in.Arn, Role: ptr.Val(in.RoleArn), Input: ptr.Val(in.Input), InputPath: ptr.Val(in.InputPath), Retries: usualRetries, MaxAge: usualAge}
	if !nameForm.MatchString(out.ID) {
		return nil, invalid("The target ID %q is not valid. "+
			"It must consist of 1 to 64 letters, digits, dots, hyphens and underscores.", apierr.Clip(out.ID))
	}
	if a.env.CheckTarget == nil {
		return nil, invalid("Event targets are not available on this server.")
	}
	if err := a.env.CheckTarget(c.Account, out.ARN); err != nil {
		return nil, invalid("Provided Arn %s is not valid: %s.", apierr.Clip(out.ARN), err.Error())
	}
	if h := in.HttpParameters; h != nil {
		out.Headers, out.Query = h.HeaderParameters, h.QueryStringParameters
	}
	if p := in.RetryPolicy; p != nil {
		out.Retries = int(ptr.Or(p.MaximumRetryAttempts, usualRetries))
		out.MaxAge = cmp.Or(time.Duration(ptr.Val(p.MaximumEventAgeInSeconds))*time.Second, usualAge)
	}
	return out, input(in, out)
}

// input validates the input that a target receives instead of the event.
func input(in *events.Target, out *model.EventTarget) error {
	ways := 0
	if out.Input != "" {
		ways++
		if err := userdoc.CheckJSON(out.Input); err != nil {
			return invalid("JSON syntax error in input for target %s: %v.", out.ID, err)
		}
	}
	if out.InputPath != "" {
		ways++
		if err := eventbus.CheckPath(out.InputPath); err != nil {
			return invalid("Invalid InputPath for target %s: %s.", out.ID, apierr.Clip(err.Error()))
		}
	}
	if t := in.InputTransformer; t != nil {
		ways++
		out.Template, out.Paths = *t.InputTemplate, t.InputPathsMap
		for _, path := range out.Paths {
			if err := eventbus.CheckPath(path); err != nil {
				return invalid("Invalid InputPathsMap for target %s: %s.", out.ID, apierr.Clip(err.Error()))
			}
		}
	}
	if ways > 1 {
		return invalid("Only one of Input, InputPath, or InputTransformer must be provided for target %s.", out.ID)
	}
	return nil
}

func (a *API) removeTargets(c *action.Call, in *events.RemoveTargetsRequest) (*events.RemoveTargetsResponse, error) {
	r, err := rule(c, *in.Rule, in.EventBusName)
	if err != nil {
		return nil, err
	}
	out := &events.RemoveTargetsResponse{FailedEntryCount: new(int64(0)), FailedEntries: []*events.RemoveTargetsResultEntry{}}
	all := slices.Clone(r.All())
	for _, id := range in.Ids {
		i := slices.IndexFunc(all, func(t model.EventTarget) bool { return t.ID == id })
		if i < 0 {
			out.FailedEntries = append(out.FailedEntries, &events.RemoveTargetsResultEntry{TargetId: &id, ErrorCode: new("ResourceNotFoundException"), ErrorMessage: new("Rule does not have this target.")})
			*out.FailedEntryCount++
			continue
		}
		all = slices.Delete(all, i, i+1)
	}
	r.Keep(all, c.Knows(schema.SealedTargets))
	return out, store.EventRules.Put(c.Tx, r)
}

func showTarget(t model.EventTarget) *events.Target {
	out := &events.Target{Id: &t.ID, Arn: &t.ARN, RoleArn: ptr.NonZero(t.Role), Input: ptr.NonZero(t.Input), InputPath: ptr.NonZero(t.InputPath)}
	if t.Template != "" {
		out.InputTransformer = &events.InputTransformer{InputTemplate: &t.Template, InputPathsMap: t.Paths}
	}
	if len(t.Headers)+len(t.Query) > 0 {
		out.HttpParameters = &events.HttpParameters{HeaderParameters: t.Headers, QueryStringParameters: t.Query}
	}
	if t.Retries != usualRetries || t.MaxAge != usualAge {
		out.RetryPolicy = &events.RetryPolicy{MaximumRetryAttempts: new(int64(t.Retries)), MaximumEventAgeInSeconds: new(int64(t.MaxAge / time.Second))}
	}
	return out
}

func (a *API) listTargetsByRule(c *action.Call, in *events.ListTargetsByRuleRequest) (*events.ListTargetsByRuleResponse, error) {
	r, err := rule(c, *in.Rule, in.EventBusName)
	if err != nil {
		return nil, err
	}
	all := slices.Clone(r.All())
	slices.SortFunc(all, func(x, y model.EventTarget) int { return strings.Compare(x.ID, y.ID) })
	found, next, err := kit.Page(c, pager, in.Limit, in.NextToken, kit.Listing[model.EventTarget]{
		Name: "ListTargetsByRule " + r.Name, Rows: slices.Values(all), Key: func(t model.EventTarget) string { return t.ID },
	})
	return &events.ListTargetsByRuleResponse{Targets: kit.Map(found, showTarget), NextToken: next}, err
}

func (a *API) listRuleNamesByTarget(c *action.Call, in *events.ListRuleNamesByTargetRequest) (*events.ListRuleNamesByTargetResponse, error) {
	if err := onDefault(c, in.EventBusName); err != nil {
		return nil, err
	}
	found, next, err := kit.Page(c, pager, in.Limit, in.NextToken, rules(c, "ListRuleNamesByTarget "+*in.TargetArn, func(r *model.EventRule) bool {
		return slices.ContainsFunc(r.All(), func(t model.EventTarget) bool { return t.ARN == *in.TargetArn })
	}))
	names := kit.Map(found, func(r *model.EventRule) string { return r.Name })
	return &events.ListRuleNamesByTargetResponse{RuleNames: names, NextToken: next}, err
}
