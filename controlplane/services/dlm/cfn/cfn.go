// Package cfn has the CloudFormation provider of Data Lifecycle Manager.
package cfn

import (
	"cmp"
	"maps"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{lifecyclePolicy}

// ofDefaultPolicy are the properties that a default policy can have either at the top or in its PolicyDetails.
var ofDefaultPolicy = []string{"CopyTags", "CreateInterval", "CrossRegionCopyTargets", "Exclusions", "ExtendDeletion", "RetainInterval"}

var lifecyclePolicy = &provider.Provider{
	Type: "AWS::DLM::LifecyclePolicy", Key: "PolicyId",
	Tags:   provider.ByAttribute("Arn"),
	Rename: map[string]string{"Arn": "PolicyArn"},
	Filled: map[string]string{
		"PolicyDetails.PolicyType":     "EBS_SNAPSHOT_MANAGEMENT",
		"PolicyDetails.Schedules.Name": "Schedule 1|Schedule 2|Schedule 3|Schedule 4",
	},
	Replaces: func(property string, old, next provider.Map) bool {
		return property == "DefaultPolicy" || (property == "PolicyDetails" && policyType(old) != policyType(next))
	},

	Create: provider.Op{Action: "dlm:CreateLifecyclePolicy", Result: "PolicyId"},
	Read: provider.Op{Action: "dlm:GetLifecyclePolicy", Result: "Policy", Func: func(_ *provider.Resource, found provider.Map) {
		maps.Copy(found, found.Map("PolicyDetails").Pick(ofDefaultPolicy...))
		found["DefaultPolicy"] = found.Get("PolicyDetails.ResourceType") // the response has only a boolean
	}},
	Delete: provider.Op{Action: "dlm:DeleteLifecyclePolicy"},
	Settings: []provider.Setting{{
		Properties: []string{"Description", "ExecutionRoleArn", "State"},
		Set:        provider.Op{Action: "dlm:UpdateLifecyclePolicy"},
	}, {
		// New details replace the old ones, so whatever the template no longer has gets its default.
		Properties: append([]string{"PolicyDetails"}, ofDefaultPolicy...),
		Set: provider.Op{Action: "dlm:UpdateLifecyclePolicy", Edit: func(r *provider.Resource, request provider.Map) {
			request["PolicyDetails"] = provider.Map{"PolicyType": r.Find().Get("PolicyDetails.PolicyType")}.With(r.Props.Map("PolicyDetails"))
		}},
	}},
}

func policyType(properties provider.Map) string {
	return cmp.Or(properties.Text("PolicyDetails.PolicyType"), "EBS_SNAPSHOT_MANAGEMENT")
}
