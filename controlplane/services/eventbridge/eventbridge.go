// Package eventbridge has the actions of EventBridge, which manage rules and their targets. Package eventbus matches
// and delivers the events.
package eventbridge

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/monitor/eventbus/pattern"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// API implements the actions.
type API struct {
	env       *kit.Env
	ownEvents func() []pattern.Outline
}

// New returns the service.
func New(env *kit.Env) kit.Service {
	a := &API{env: env, ownEvents: ownEvents(env)}
	return kit.Service{
		API: events.Service, Register: a.register, Taggable: taggable, TagIndex: tagIndex, UnsetKeys: unsetKeys,
		Problems:  problem.Join(deliveryProblems, kit.FindingProblems(ruleNeverFires, a.findings)),
		Findings:  a.findings,
		Sensitive: map[string]string{"PutTargets": "Arn"},
		Reading: kit.Reading{
			ReadOnly: []string{"Describe*", "List*", "TestEventPattern"},
			Audit:    []string{"Describe*", "List*"},
			ViewOnly: []string{"List*"},
		},
	}
}

func (a *API) register(r *kit.Registry) {
	spec := func(name string, mutates bool, partial string) wire.Spec {
		return wire.Spec{Service: "events", Name: name, Mutates: mutates, Resource: "rule", Partial: partial}
	}
	wire.Handle(r, spec("PutRule", true, "default event bus only"), a.putRule)
	wire.Handle(r, spec("DescribeRule", false, ""), a.describeRule)
	wire.Handle(r, spec("ListRules", false, ""), a.listRules)
	wire.Handle(r, spec("EnableRule", true, ""), a.enableRule)
	wire.Handle(r, spec("DisableRule", true, ""), a.disableRule)
	wire.Handle(r, spec("DeleteRule", true, ""), a.deleteRule)
	wire.Handle(r, spec("PutTargets", true, "SNS, SQS and URL targets; the operator account can also use commands and files"), a.putTargets)
	wire.Handle(r, spec("RemoveTargets", true, ""), a.removeTargets)
	wire.Handle(r, spec("ListTargetsByRule", false, ""), a.listTargetsByRule)
	wire.Handle(r, spec("ListRuleNamesByTarget", false, ""), a.listRuleNamesByTarget)
	wire.Handle(r, spec("PutEvents", true, "default event bus only"), a.putEvents)
	wire.Handle(r, spec("ListEventBuses", false, ""), listBuses)
	wire.Handle(r, spec("TestEventPattern", false, ""), a.testEventPattern)
	r.ResourcesOf("events", resources)
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}

func notFound(name string) error {
	return apierr.New("ResourceNotFoundException", "Rule %s does not exist on EventBus default.", apierr.Clip(name))
}

func ruleARN(c *action.Call, name string) string {
	return c.ARN("events", "rule/"+name)
}

// onDefault rejects any event bus other than the default bus, which is the only one.
func onDefault(c *action.Call, bus *string) error {
	if name := ptr.Val(bus); name != "" && name != "default" && name != c.ARN("events", "event-bus/default") {
		return apierr.New("ResourceNotFoundException", "Event bus %s does not exist. Only the default event bus is supported.", apierr.Clip(name))
	}
	return nil
}

func listBuses(c *action.Call, in *events.ListEventBusesRequest) (*events.ListEventBusesResponse, error) {
	found, next, err := kit.Page(c, pager, in.Limit, in.NextToken, kit.Listing[string]{
		Name: "ListEventBuses", Rows: slices.Values([]string{"default"}), Key: func(name string) string { return name },
		Match: func(name string) bool { return strings.HasPrefix(name, ptr.Val(in.NamePrefix)) },
	})

	buses := kit.Map(found, func(name string) *events.EventBus {
		return &events.EventBus{Name: &name, Arn: new(c.ARN("events", "event-bus/"+name))}
	})
	return &events.ListEventBusesResponse{EventBuses: buses, NextToken: next}, err
}

// rule returns a copy of the caller's rule with a name. The copy can be changed and stored.
func rule(c *action.Call, name string, bus *string) (*model.EventRule, error) {
	if err := onDefault(c, bus); err != nil {
		return nil, err
	}
	r := store.EventRules.Get(c, store.Key(c.Account, c.Region, name))
	if r == nil {
		return nil, notFound(name)
	}
	return new(*r), nil
}

var pager = kit.Pager{Max: 100, Invalid: "ValidationException", BadToken: "InvalidToken"}
