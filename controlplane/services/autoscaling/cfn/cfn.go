// Package cfn has the CloudFormation providers of EC2 Auto Scaling.
package cfn

import (
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{group, launchConfiguration, scalingPolicy, scheduledAction, lifecycleHook}

// Map is provider.Map.
type Map = provider.Map

var launchConfiguration = &provider.Provider{
	Type: "AWS::AutoScaling::LaunchConfiguration", Key: "LaunchConfigurationName",
	Name:   provider.Name{Property: "LaunchConfigurationName", Max: 255},
	Rename: map[string]string{"InstanceMonitoring": "InstanceMonitoring.Enabled"},
	Create: provider.Op{
		Action: "autoscaling:CreateLaunchConfiguration", Skips: []string{"InstanceId", "KernelId", "RamDiskId"},
		Edit: (*provider.Resource).ResolveImage,
	},
	Read: provider.Op{
		Action: "autoscaling:DescribeLaunchConfigurations", Key: "LaunchConfigurationNames", Result: "LaunchConfigurations.0",
		Func: func(r *provider.Resource, found Map) { r.RestateImage(found, r.Props.Text("ImageId")) },
	},
	Delete: provider.Op{Action: "autoscaling:DeleteLaunchConfiguration"},
}

// inGroup adds the group to a request about one of its parts. The service has no error code for a missing group.
func inGroup(r *provider.Resource, request Map) {
	name := r.Props["AutoScalingGroupName"]
	found := r.Call("autoscaling:DescribeAutoScalingGroups", Map{"AutoScalingGroupNames": name, "IncludeInstances": false})
	if !found.Has("AutoScalingGroups.0") || found.Has("AutoScalingGroups.0.Status") { // only a deletion has a status
		r.Missing()
	}
	request["AutoScalingGroupName"] = name
}

var scalingPolicy = &provider.Provider{
	Type: "AWS::AutoScaling::ScalingPolicy", Key: "PolicyName", Ref: "Arn",
	Rename: map[string]string{"Arn": "PolicyARN"},
	Create: provider.Op{Action: "autoscaling:PutScalingPolicy", Edit: generateName},
	Read:   provider.Op{Action: "autoscaling:DescribePolicies", Key: "PolicyNames", Result: "ScalingPolicies.0", Edit: inGroup},
	Filled: map[string]string{
		"PredictiveScalingConfiguration.MaxCapacityBreachBehavior": "HonorMaxCapacity",
		"PredictiveScalingConfiguration.Mode":                      "ForecastOnly",
	},
	Delete: provider.Op{Action: "autoscaling:DeletePolicy", Edit: inGroup},
	Settings: []provider.Setting{{
		Properties: []string{
			"PolicyType", "AdjustmentType", "Cooldown", "EstimatedInstanceWarmup", "MetricAggregationType", "MinAdjustmentMagnitude",
			"PredictiveScalingConfiguration", "ScalingAdjustment", "StepAdjustments", "TargetTrackingConfiguration",
		},
		Set: provider.Op{Action: "autoscaling:PutScalingPolicy", Edit: inGroup},
	}},
}

// generateName names a resource whose type has no property for that.
func generateName(r *provider.Resource, request Map) {
	r.ID = r.GeneratedName(provider.Name{Max: 255})
	request[r.Provider.Key] = r.ID
}

var scheduledAction = &provider.Provider{
	Type: "AWS::AutoScaling::ScheduledAction", Key: "ScheduledActionName",
	Create: provider.Op{Action: "autoscaling:PutScheduledUpdateGroupAction", Edit: generateName},
	Read: provider.Op{
		Action: "autoscaling:DescribeScheduledActions", Key: "ScheduledActionNames", Result: "ScheduledUpdateGroupActions.0", Edit: inGroup,
		Func: readStartTime,
	},
	Delete: provider.Op{Action: "autoscaling:DeleteScheduledAction", Edit: inGroup},
	Settings: []provider.Setting{{
		Properties: []string{"Recurrence", "TimeZone", "StartTime", "EndTime", "MinSize", "MaxSize", "DesiredCapacity"},
		Set: provider.Op{Action: "autoscaling:PutScheduledUpdateGroupAction", Edit: func(r *provider.Resource, request Map) {
			inGroup(r, request)
			if start, err := time.Parse(time.RFC3339, request.Text("StartTime")); err == nil && start.Before(r.As.Now()) {
				delete(request, "StartTime") // the recurrence has already begun
			}
		}},
	}},
}

// readStartTime gives the start time the template's spelling. Once that time has passed, the service shows only the next run.
func readStartTime(r *provider.Resource, found Map) {
	stated, err := time.Parse(time.RFC3339, r.Props.Text("StartTime"))
	if err != nil {
		return
	}

	next, _ := time.Parse(time.RFC3339, found.Text("StartTime"))
	switch {
	case next.Equal(stated):
		found["StartTime"] = r.Props["StartTime"]
	case stated.Before(r.As.Now()):
		found["StartTime"] = r.Props["StartTime"]
		r.CannotCompare("StartTime", "it has passed, and the service shows only the next run")
	}
}

var lifecycleHook = &provider.Provider{
	Type: "AWS::AutoScaling::LifecycleHook", Key: "LifecycleHookName",
	Name:   provider.Name{Property: "LifecycleHookName", Max: 255},
	Create: provider.Op{Action: "autoscaling:PutLifecycleHook"},
	Read: provider.Op{
		Action: "autoscaling:DescribeLifecycleHooks", Key: "LifecycleHookNames", Result: "LifecycleHooks.0", Edit: inGroup,
	},
	Delete: provider.Op{Action: "autoscaling:DeleteLifecycleHook", Edit: inGroup},
	Settings: []provider.Setting{provider.SetBy(func(r *provider.Resource) { putHook(r, r.Old, r.Props) },
		"LifecycleTransition", "DefaultResult", "HeartbeatTimeout", "NotificationMetadata", "NotificationTargetARN", "RoleARN")},
}

// putHook changes a hook. No request can remove its metadata or its role, so in that case it is created again.
func putHook(r *provider.Resource, old, next Map) {
	if (old.Has("NotificationMetadata") && !next.Has("NotificationMetadata")) || (old.Has("RoleARN") && !next.Has("RoleARN")) {
		r.Call("autoscaling:DeleteLifecycleHook", next.Pick("AutoScalingGroupName", "LifecycleHookName"))
	}
	defaults := Map{"DefaultResult": "ABANDON", "HeartbeatTimeout": 3600, "NotificationTargetARN": ""}
	r.Call("autoscaling:PutLifecycleHook", defaults.With(next))
}
