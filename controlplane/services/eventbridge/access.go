package eventbridge

import (
	"encoding/json"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/ptr"
)

const principal = "events.amazonaws.com"

var unsetKeys = map[string]string{
	"events:ManagedBy":            "no service creates rules on an account's behalf",
	"PutEvents aws:ResourceTag/*": "the default bus cannot be tagged",
	"events:SystemMetadata/*":     "events are not forwarded between buses",
}

// ruleResource returns what policies see of a rule's name or ARN.
func ruleResource(c *action.Call, reference string) wire.Resource {
	return wire.Resource{ARN: ruleARN(c, strings.TrimPrefix(reference, ruleARN(c, "")))}.With("events:creatorAccount", c.Account)
}

// resources returns the resources of a request.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	switch in := in.(type) {
	case *events.PutRuleRequest:
		return putRuleResources(c, in)
	case *events.PutTargetsRequest:
		return putTargetsResources(c, in)
	case *events.PutEventsRequest:
		return putEventsResources(c, in)
	}
	return kit.Map(kit.Members(in, "Name", "Rule", "ResourceARN"), func(reference string) wire.Resource { return ruleResource(c, reference) })
}

// patternFields are the fields of an event pattern that have a condition key.
var patternFields = []string{"source", "detail-type", "detail.service", "detail.eventTypeCode", "detail.userIdentity.principalId"}

func putRuleResources(c *action.Call, in *events.PutRuleRequest) []wire.Resource {
	res := ruleResource(c, *in.Name)
	out := []wire.Resource{res}
	var pattern any
	_ = bounded.UnmarshalJSON(ptr.Val(in.EventPattern), &pattern) // the handler reports an invalid pattern
	for _, field := range patternFields {
		out[0] = out[0].With("events:"+field, patternValues(pattern, field)...)
	}
	if len(in.Tags) > 0 {
		res.Action = "events:TagResource"
		out = append(out, res)
	}
	if role := ptr.Val(in.RoleArn); role != "" {
		out = append(out, kit.PassRole(role, principal, res.ARN))
	}
	return out
}

// patternValues returns the values that a pattern lists for a field. A matcher such as {"prefix":""} is returned as
// JSON, so that it cannot slip past a policy that allows a list of values.
func patternValues(pattern any, field string) (out []string) {
	for name := range strings.SplitSeq(field, ".") {
		object, _ := pattern.(map[string]any)
		pattern = object[name]
	}
	list, _ := pattern.([]any)
	for _, item := range list {
		text, ok := item.(string)
		if !ok {
			encoded, _ := json.Marshal(item) // it was decoded from JSON
			text = string(encoded)
		}
		out = append(out, text)
	}
	return out
}

// putTargetsResources authorizes each target separately, so that an allowed target does not carry a forbidden one.
func putTargetsResources(c *action.Call, in *events.PutTargetsRequest) (out []wire.Resource) {
	res := ruleResource(c, *in.Rule)
	if len(in.Targets) == 0 {
		return []wire.Resource{res}
	}
	for _, t := range in.Targets {
		target := *t.Arn
		if !arn.Is(target) { // a webhook can be given by its URL
			target = arn.Of("mica", "", "", "webhook/"+target)
		}
		out = append(out, res.With("events:TargetArn", target))
		if role := ptr.Val(t.RoleArn); role != "" {
			out = append(out, kit.PassRole(role, principal, res.ARN))
		}
	}
	return out
}

// putEventsResources authorizes each event separately.
func putEventsResources(c *action.Call, in *events.PutEventsRequest) (out []wire.Resource) {
	bus := wire.Resource{ARN: c.ARN("events", "event-bus/default")}.With("events:eventBusInvocation", "false")
	for _, e := range in.Entries {
		out = append(out, bus.With("events:source", ptr.Val(e.Source)).With("events:detail-type", ptr.Val(e.DetailType)))
	}
	return out
}

// requireTargetAccess returns an error if neither the caller nor the target's role may send to a topic or a queue. Delivery does
// not check again. A queue without a role needs no permission here, because its policy must allow each delivery.
func (a *API) requireTargetAccess(c *action.Call, rule string, t *model.EventTarget) error {
	switch target, _ := arn.Parse(t.ARN); {
	case target.Service == "sns":
		return a.env.RequireOfEither(c, principal, t.Role, rule, wire.Resource{ARN: t.ARN, Action: "sns:Publish"})
	case target.Service != "sqs":
		return nil
	case !c.Knows(schema.Queues):
		return store.ErrUpgrading
	case t.Role == "":
		return nil
	}
	return a.env.RequireOfEither(c, principal, t.Role, rule, wire.Resource{ARN: t.ARN, Action: "sqs:SendMessage"})
}
