// Package eventbridge has the actions of EventBridge: rules, and where they send what happens. Package
// eventbus does the work.
package eventbridge

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ptr"
)

// API answers the actions.
type API struct{ env *kit.Env }

// New returns the service.
func New(env *kit.Env) kit.Service {
	return kit.Service{API: events.Service, Register: (&API{env}).register, Sensitive: map[string]string{"PutTargets": "Arn"}}
}

func (a *API) register(r *kit.Registry) {
	spec := func(name string, mutates bool, partial string) wire.Spec {
		return wire.Spec{Service: "events", Name: name, Mutates: mutates, Resource: "rule", Partial: partial}
	}
	wire.Handle(r, spec("PutRule", true, "on the default bus"), a.putRule)
	wire.Handle(r, spec("DescribeRule", false, ""), a.describeRule)
	wire.Handle(r, spec("ListRules", false, ""), a.listRules)
	wire.Handle(r, spec("EnableRule", true, ""), a.enableRule)
	wire.Handle(r, spec("DisableRule", true, ""), a.disableRule)
	wire.Handle(r, spec("DeleteRule", true, ""), a.deleteRule)
	wire.Handle(r, spec("PutTargets", true, "URLs; commands and files of the operator"), a.putTargets)
	wire.Handle(r, spec("RemoveTargets", true, ""), a.removeTargets)
	wire.Handle(r, spec("ListTargetsByRule", false, ""), a.listTargetsByRule)
	wire.Handle(r, spec("ListRuleNamesByTarget", false, ""), a.listRuleNamesByTarget)
	wire.Handle(r, spec("PutEvents", true, "on the default bus"), a.putEvents)
	wire.Handle(r, spec("TestEventPattern", false, ""), a.testEventPattern)
	wire.Handle(r, spec("TagResource", true, ""), a.tagResource)
	wire.Handle(r, spec("UntagResource", true, ""), a.untagResource)
	wire.Handle(r, spec("ListTagsForResource", false, ""), a.listTags)
	registerResources(r)
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

func notFound(name string) error {
	return apierr.New("ResourceNotFoundException", "Rule %s does not exist on EventBus default.", apierr.Clip(name))
}

func arn(c *action.Call, name string) string {
	return c.ARN("events", "rule/"+name)
}

// onDefault refuses other buses than the one that there is.
func onDefault(c *action.Call, bus *string) error {
	if name := ptr.Val(bus); name != "" && name != "default" && name != c.ARN("events", "event-bus/default") {
		return apierr.New("ResourceNotFoundException", "Event bus %s does not exist: the default one is all that there is.", apierr.Clip(name))
	}
	return nil
}

// rule returns a copy of the caller's rule of a name, to be changed and put.
func rule(c *action.Call, name string, bus *string) (*model.EventRule, error) {
	if err := onDefault(c, bus); err != nil {
		return nil, err
	}
	r := store.EventRules.Get(c, store.Key(c.Account, c.Region, name))
	if r == nil {
		return nil, notFound(name)
	}
	next := *r
	next.Tags = r.Tags.Clone()
	return &next, nil
}

// registerResources says for policies which rule a request names.
func registerResources(r *wire.Registry[*action.Call]) {
	of := func(c *action.Call, said *string) []wire.Resource {
		name := strings.TrimPrefix(ptr.Val(said), arn(c, ""))
		res := wire.Resource{ARN: arn(c, name), Keys: map[string][]string{}}
		if r := store.EventRules.Get(c, store.Key(c.Account, c.Region, name)); r != nil {
			for k, v := range r.Tags {
				res.Keys["aws:ResourceTag/"+k] = []string{v}
			}
		}
		return []wire.Resource{res}
	}
	wire.Resources(r, "events:PutRule", func(c *action.Call, in *events.PutRuleRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "events:DescribeRule", func(c *action.Call, in *events.DescribeRuleRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "events:EnableRule", func(c *action.Call, in *events.EnableRuleRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "events:DisableRule", func(c *action.Call, in *events.DisableRuleRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "events:DeleteRule", func(c *action.Call, in *events.DeleteRuleRequest) []wire.Resource { return of(c, in.Name) })
	wire.Resources(r, "events:PutTargets", func(c *action.Call, in *events.PutTargetsRequest) []wire.Resource { return of(c, in.Rule) })
	wire.Resources(r, "events:RemoveTargets", func(c *action.Call, in *events.RemoveTargetsRequest) []wire.Resource { return of(c, in.Rule) })
	wire.Resources(r, "events:ListTargetsByRule", func(c *action.Call, in *events.ListTargetsByRuleRequest) []wire.Resource { return of(c, in.Rule) })
	wire.Resources(r, "events:TagResource", func(c *action.Call, in *events.TagResourceRequest) []wire.Resource { return of(c, in.ResourceARN) })
	wire.Resources(r, "events:UntagResource", func(c *action.Call, in *events.UntagResourceRequest) []wire.Resource { return of(c, in.ResourceARN) })
	wire.Resources(r, "events:ListTagsForResource", func(c *action.Call, in *events.ListTagsForResourceRequest) []wire.Resource {
		return of(c, in.ResourceARN)
	})
	wire.Resources(r, "events:PutEvents", func(c *action.Call, _ *events.PutEventsRequest) []wire.Resource {
		return []wire.Resource{{ARN: c.ARN("events", "event-bus/default"), Keys: map[string][]string{}}}
	})
}

// page is a request's page of a listing that has the account's own rows alone.
func page(c *action.Call, listing string, limit *int64, token *string) (wire.Page, error) {
	if limit == nil {
		limit = new(int64(100))
	}
	return wire.PageLimits{Min: 1, Max: 100}.Page(store.Key(listing, c.Account, c.Region), 0, limit, token)
}
