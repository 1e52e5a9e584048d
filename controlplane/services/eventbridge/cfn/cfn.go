// Package cfn has the CloudFormation providers of EventBridge.
package cfn

import (
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{rule}

var rule = &provider.Provider{
	Type: "AWS::Events::Rule", Key: "Name", Name: provider.Name{Property: "Name", Max: 64}, Tags: provider.ByAttribute("Arn"),
	Rename:   map[string]string{"RuleName": "Name"},
	Constant: []string{"EventBusName"}, // PutRule accepts only the name or ARN of the default bus
	Filled: map[string]string{
		"Targets.RetryPolicy.MaximumEventAgeInSeconds": "86400",
		"Targets.RetryPolicy.MaximumRetryAttempts":     "185",
	},
	Create: provider.Op{Action: "events:PutRule"},
	Read:   provider.Op{Action: "events:DescribeRule"},
	Delete: provider.Op{Action: "events:DeleteRule", Edit: func(r *provider.Resource, _ provider.Map) {
		removeTargets(r, r.Props.List(targetIDs))
	}},
	Settings: []provider.Setting{{
		Properties: []string{"Description", "EventBusName", "EventPattern", "RoleArn", "ScheduleExpression", "State"},
		Set:        provider.Op{Action: "events:PutRule"},
	}, {
		Properties: []string{"Targets"},
		Set:        provider.Op{Func: setTargets},
		Get:        provider.Op{Action: "events:ListTargetsByRule", Key: "Rule"},
	}},
}

const targetIDs = "Targets.*.Id"

func setTargets(r *provider.Resource, _ provider.Map) {
	removeTargets(r, value.Without(r.Old.List(targetIDs), r.Props.List(targetIDs)))
	if targets := r.Props.List("Targets"); len(targets) > 0 {
		r.Call("events:PutTargets", provider.Map{"Rule": r.ID, "Targets": targets})
	}
}

func removeTargets(r *provider.Resource, ids []any) {
	if len(ids) > 0 {
		r.Call("events:RemoveTargets", provider.Map{"Rule": r.ID, "Ids": ids})
	}
}
