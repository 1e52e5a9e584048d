package fis

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
)

// actionType describes one kind of action, such as aws:ec2:stop-instances. Each function may be nil.
type actionType struct {
	description string
	// targetKey is the key under which an action names its target, whose type is targetType. Both may be empty.
	targetKey, targetType string
	parameters            map[string]parameter
	// duration names the parameter that says how long the action lasts.
	duration string

	// check validates parameters that depend on each other or on the template's owner.
	check func(owner model.Owned, parameters map[string]string) error
	// inject starts the action as the experiment's role. It writes a model.Fault for each change that must be undone.
	inject func(a *actionRun, role *action.Call) error
	// poll is called at every step while the action runs. It reports whether the action still waits for its resources.
	poll func(a *actionRun) (busy bool, err error)
	// undo reverts one fault. It must work without the role.
	undo func(a *actionRun, f *model.Fault) error
}

// parameter describes a parameter of an action type or a target type.
type parameter struct {
	description string
	required    bool
	check       func(value string) error // may be nil
}

var durationParameter = parameter{
	description: "How long the action lasts, such as PT5M.", required: true, check: durationBetween("PT1S", "PT12H"),
}

var actionTypes = map[string]*actionType{
	"aws:cloudwatch:assert-alarm-state":        assertAlarmAction,
	"aws:ec2:reboot-instances":                 rebootAction,
	"aws:ec2:send-spot-instance-interruptions": interruptAction,
	"aws:ec2:stop-instances":                   stopAction,
	"aws:ec2:terminate-instances":              terminateAction,
	"aws:network:disrupt-connectivity":         disruptAction,
	"aws:fis:wait": {
		description: "Wait before the next action.", duration: "duration", parameters: map[string]parameter{"duration": durationParameter},
	},
}

// keyListing pages through the keys of a map.
func keyListing[V any](name string, m map[string]V) kit.Listing[string] {
	return kit.Listing[string]{Name: name, Rows: slices.Values(sortedKeys(m)), Key: func(key string) string { return key }}
}

func toAction(c *action.Call, id string) *fis.Action {
	kind := actionTypes[id]
	out := &fis.Action{
		Id: &id, Arn: new(c.ARN(service, "action/"+id)), Description: &kind.description,
		Targets: map[string]*fis.ActionTarget{}, Tags: map[string]string{},
		Parameters: mapValues(kind.parameters, func(p parameter) *fis.ActionParameter {
			return &fis.ActionParameter{Description: &p.description, Required: &p.required}
		}),
	}
	if kind.targetKey != "" {
		out.Targets[kind.targetKey] = &fis.ActionTarget{ResourceType: &kind.targetType}
	}
	return out
}

func getAction(c *action.Call, in *fis.GetActionRequest) (*fis.GetActionResponse, error) {
	if actionTypes[*in.Id] == nil {
		return nil, notFound("action", *in.Id)
	}
	return &fis.GetActionResponse{Action: toAction(c, *in.Id)}, nil
}

func listActions(c *action.Call, in *fis.ListActionsRequest) (*fis.ListActionsResponse, error) {
	names, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, keyListing("ListActions", actionTypes))
	summaries := kit.Map(names, func(id string) *fis.ActionSummary {
		a := toAction(c, id)
		return &fis.ActionSummary{Id: a.Id, Arn: a.Arn, Description: a.Description, Targets: a.Targets, Tags: a.Tags}
	})
	return &fis.ListActionsResponse{Actions: summaries, NextToken: next}, err
}

func getTargetType(_ *action.Call, in *fis.GetTargetResourceTypeRequest) (*fis.GetTargetResourceTypeResponse, error) {
	kind := targetTypes[*in.ResourceType]
	if kind == nil {
		return nil, notFound("resource type", *in.ResourceType)
	}
	return &fis.GetTargetResourceTypeResponse{TargetResourceType: &fis.TargetResourceType{
		ResourceType: in.ResourceType, Description: &kind.description,
		Parameters: mapValues(kind.parameters, func(p parameter) *fis.TargetResourceTypeParameter {
			return &fis.TargetResourceTypeParameter{Description: &p.description, Required: &p.required}
		}),
	}}, nil
}

func listTargetTypes(c *action.Call, in *fis.ListTargetResourceTypesRequest) (*fis.ListTargetResourceTypesResponse, error) {
	names, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, keyListing("ListTargetResourceTypes", targetTypes))
	summaries := kit.Map(names, func(name string) *fis.TargetResourceTypeSummary {
		return &fis.TargetResourceTypeSummary{ResourceType: &name, Description: &targetTypes[name].description}
	})
	return &fis.ListTargetResourceTypesResponse{TargetResourceTypes: summaries, NextToken: next}, err
}
