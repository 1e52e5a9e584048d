// Code generated from gen/models and gen/members/autoscaling.txt; DO NOT EDIT.

package autoscaling

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Auto Scaling.
var Service = &protocol.Service{
	Name: "autoscaling", Signs: "autoscaling", Policy: "autoscaling", Protocols: []protocol.Protocol{protocol.AWSQuery},
	Version: "2011-01-01", Namespace: "http://autoscaling.amazonaws.com/doc/2011-01-01/", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid:   "ValidationError",
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "CreateOrUpdateTags", Request: (*CreateOrUpdateTagsType)(nil), Response: (*CreateOrUpdateTagsResult)(nil)},
		{Action: "DeleteTags", Request: (*DeleteTagsType)(nil), Response: (*DeleteTagsResult)(nil)},
		{Action: "DescribeTags", Request: (*DescribeTagsType)(nil), Response: (*TagsType)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*CreateAutoScalingGroupType) Operation() (*protocol.Service, string, *CreateAutoScalingGroupResult) {
	return Service, "CreateAutoScalingGroup", new(CreateAutoScalingGroupResult)
}
func (*AutoScalingGroupNamesType) Operation() (*protocol.Service, string, *AutoScalingGroupsType) {
	return Service, "DescribeAutoScalingGroups", new(AutoScalingGroupsType)
}
func (*UpdateAutoScalingGroupType) Operation() (*protocol.Service, string, *UpdateAutoScalingGroupResult) {
	return Service, "UpdateAutoScalingGroup", new(UpdateAutoScalingGroupResult)
}
func (*SetDesiredCapacityType) Operation() (*protocol.Service, string, *SetDesiredCapacityResult) {
	return Service, "SetDesiredCapacity", new(SetDesiredCapacityResult)
}
func (*DeleteAutoScalingGroupType) Operation() (*protocol.Service, string, *DeleteAutoScalingGroupResult) {
	return Service, "DeleteAutoScalingGroup", new(DeleteAutoScalingGroupResult)
}
func (*CreateLaunchConfigurationType) Operation() (*protocol.Service, string, *CreateLaunchConfigurationResult) {
	return Service, "CreateLaunchConfiguration", new(CreateLaunchConfigurationResult)
}
func (*LaunchConfigurationNamesType) Operation() (*protocol.Service, string, *LaunchConfigurationsType) {
	return Service, "DescribeLaunchConfigurations", new(LaunchConfigurationsType)
}
func (*LaunchConfigurationNameType) Operation() (*protocol.Service, string, *DeleteLaunchConfigurationResult) {
	return Service, "DeleteLaunchConfiguration", new(DeleteLaunchConfigurationResult)
}
func (*DescribeAutoScalingInstancesType) Operation() (*protocol.Service, string, *AutoScalingInstancesType) {
	return Service, "DescribeAutoScalingInstances", new(AutoScalingInstancesType)
}
func (*TerminateInstanceInAutoScalingGroupType) Operation() (*protocol.Service, string, *ActivityType) {
	return Service, "TerminateInstanceInAutoScalingGroup", new(ActivityType)
}
func (*DescribeScalingActivitiesType) Operation() (*protocol.Service, string, *ActivitiesType) {
	return Service, "DescribeScalingActivities", new(ActivitiesType)
}
func (*EnterStandbyQuery) Operation() (*protocol.Service, string, *EnterStandbyAnswer) {
	return Service, "EnterStandby", new(EnterStandbyAnswer)
}
func (*ExitStandbyQuery) Operation() (*protocol.Service, string, *ExitStandbyAnswer) {
	return Service, "ExitStandby", new(ExitStandbyAnswer)
}
func (*AttachInstancesQuery) Operation() (*protocol.Service, string, *AttachInstancesResult) {
	return Service, "AttachInstances", new(AttachInstancesResult)
}
func (*DetachInstancesQuery) Operation() (*protocol.Service, string, *DetachInstancesAnswer) {
	return Service, "DetachInstances", new(DetachInstancesAnswer)
}
func (*SetInstanceHealthQuery) Operation() (*protocol.Service, string, *SetInstanceHealthResult) {
	return Service, "SetInstanceHealth", new(SetInstanceHealthResult)
}
func (*SetInstanceProtectionQuery) Operation() (*protocol.Service, string, *SetInstanceProtectionAnswer) {
	return Service, "SetInstanceProtection", new(SetInstanceProtectionAnswer)
}
func (*CreateOrUpdateTagsType) Operation() (*protocol.Service, string, *CreateOrUpdateTagsResult) {
	return Service, "CreateOrUpdateTags", new(CreateOrUpdateTagsResult)
}
func (*DeleteTagsType) Operation() (*protocol.Service, string, *DeleteTagsResult) {
	return Service, "DeleteTags", new(DeleteTagsResult)
}
func (*DescribeTagsType) Operation() (*protocol.Service, string, *TagsType) {
	return Service, "DescribeTags", new(TagsType)
}
func (*DescribeScalingProcessTypesRequest) Operation() (*protocol.Service, string, *ProcessesType) {
	return Service, "DescribeScalingProcessTypes", new(ProcessesType)
}
func (*EnableMetricsCollectionQuery) Operation() (*protocol.Service, string, *EnableMetricsCollectionResult) {
	return Service, "EnableMetricsCollection", new(EnableMetricsCollectionResult)
}
func (*DisableMetricsCollectionQuery) Operation() (*protocol.Service, string, *DisableMetricsCollectionResult) {
	return Service, "DisableMetricsCollection", new(DisableMetricsCollectionResult)
}
func (*DescribeMetricCollectionTypesRequest) Operation() (*protocol.Service, string, *DescribeMetricCollectionTypesAnswer) {
	return Service, "DescribeMetricCollectionTypes", new(DescribeMetricCollectionTypesAnswer)
}
func (*DescribeAccountLimitsRequest) Operation() (*protocol.Service, string, *DescribeAccountLimitsAnswer) {
	return Service, "DescribeAccountLimits", new(DescribeAccountLimitsAnswer)
}
func (*DescribeTerminationPolicyTypesRequest) Operation() (*protocol.Service, string, *DescribeTerminationPolicyTypesAnswer) {
	return Service, "DescribeTerminationPolicyTypes", new(DescribeTerminationPolicyTypesAnswer)
}
func (*AttachLoadBalancerTargetGroupsType) Operation() (*protocol.Service, string, *AttachLoadBalancerTargetGroupsResultType) {
	return Service, "AttachLoadBalancerTargetGroups", new(AttachLoadBalancerTargetGroupsResultType)
}
func (*DetachLoadBalancerTargetGroupsType) Operation() (*protocol.Service, string, *DetachLoadBalancerTargetGroupsResultType) {
	return Service, "DetachLoadBalancerTargetGroups", new(DetachLoadBalancerTargetGroupsResultType)
}
func (*DescribeLoadBalancerTargetGroupsRequest) Operation() (*protocol.Service, string, *DescribeLoadBalancerTargetGroupsResponse) {
	return Service, "DescribeLoadBalancerTargetGroups", new(DescribeLoadBalancerTargetGroupsResponse)
}
func (*AttachTrafficSourcesType) Operation() (*protocol.Service, string, *AttachTrafficSourcesResultType) {
	return Service, "AttachTrafficSources", new(AttachTrafficSourcesResultType)
}
func (*DetachTrafficSourcesType) Operation() (*protocol.Service, string, *DetachTrafficSourcesResultType) {
	return Service, "DetachTrafficSources", new(DetachTrafficSourcesResultType)
}
func (*DescribeTrafficSourcesRequest) Operation() (*protocol.Service, string, *DescribeTrafficSourcesResponse) {
	return Service, "DescribeTrafficSources", new(DescribeTrafficSourcesResponse)
}
func (*DescribeLoadBalancersRequest) Operation() (*protocol.Service, string, *DescribeLoadBalancersResponse) {
	return Service, "DescribeLoadBalancers", new(DescribeLoadBalancersResponse)
}
func (*PutLifecycleHookType) Operation() (*protocol.Service, string, *PutLifecycleHookAnswer) {
	return Service, "PutLifecycleHook", new(PutLifecycleHookAnswer)
}
func (*DeleteLifecycleHookType) Operation() (*protocol.Service, string, *DeleteLifecycleHookAnswer) {
	return Service, "DeleteLifecycleHook", new(DeleteLifecycleHookAnswer)
}
func (*DescribeLifecycleHooksType) Operation() (*protocol.Service, string, *DescribeLifecycleHooksAnswer) {
	return Service, "DescribeLifecycleHooks", new(DescribeLifecycleHooksAnswer)
}
func (*DescribeLifecycleHookTypesRequest) Operation() (*protocol.Service, string, *DescribeLifecycleHookTypesAnswer) {
	return Service, "DescribeLifecycleHookTypes", new(DescribeLifecycleHookTypesAnswer)
}
func (*CompleteLifecycleActionType) Operation() (*protocol.Service, string, *CompleteLifecycleActionAnswer) {
	return Service, "CompleteLifecycleAction", new(CompleteLifecycleActionAnswer)
}
func (*RecordLifecycleActionHeartbeatType) Operation() (*protocol.Service, string, *RecordLifecycleActionHeartbeatAnswer) {
	return Service, "RecordLifecycleActionHeartbeat", new(RecordLifecycleActionHeartbeatAnswer)
}
func (*PutScalingPolicyType) Operation() (*protocol.Service, string, *PolicyARNType) {
	return Service, "PutScalingPolicy", new(PolicyARNType)
}
func (*DeletePolicyType) Operation() (*protocol.Service, string, *DeletePolicyResult) {
	return Service, "DeletePolicy", new(DeletePolicyResult)
}
func (*DescribePoliciesType) Operation() (*protocol.Service, string, *PoliciesType) {
	return Service, "DescribePolicies", new(PoliciesType)
}
func (*ExecutePolicyType) Operation() (*protocol.Service, string, *ExecutePolicyResult) {
	return Service, "ExecutePolicy", new(ExecutePolicyResult)
}
func (*DescribeAdjustmentTypesRequest) Operation() (*protocol.Service, string, *DescribeAdjustmentTypesAnswer) {
	return Service, "DescribeAdjustmentTypes", new(DescribeAdjustmentTypesAnswer)
}
func (*PutScheduledUpdateGroupActionType) Operation() (*protocol.Service, string, *PutScheduledUpdateGroupActionResult) {
	return Service, "PutScheduledUpdateGroupAction", new(PutScheduledUpdateGroupActionResult)
}
func (*DeleteScheduledActionType) Operation() (*protocol.Service, string, *DeleteScheduledActionResult) {
	return Service, "DeleteScheduledAction", new(DeleteScheduledActionResult)
}
func (*DescribeScheduledActionsType) Operation() (*protocol.Service, string, *ScheduledActionsType) {
	return Service, "DescribeScheduledActions", new(ScheduledActionsType)
}
func (*BatchPutScheduledUpdateGroupActionType) Operation() (*protocol.Service, string, *BatchPutScheduledUpdateGroupActionAnswer) {
	return Service, "BatchPutScheduledUpdateGroupAction", new(BatchPutScheduledUpdateGroupActionAnswer)
}
func (*BatchDeleteScheduledActionType) Operation() (*protocol.Service, string, *BatchDeleteScheduledActionAnswer) {
	return Service, "BatchDeleteScheduledAction", new(BatchDeleteScheduledActionAnswer)
}
func (*GetPredictiveScalingForecastType) Operation() (*protocol.Service, string, *GetPredictiveScalingForecastAnswer) {
	return Service, "GetPredictiveScalingForecast", new(GetPredictiveScalingForecastAnswer)
}
func (*PutNotificationConfigurationType) Operation() (*protocol.Service, string, *PutNotificationConfigurationResult) {
	return Service, "PutNotificationConfiguration", new(PutNotificationConfigurationResult)
}
func (*DeleteNotificationConfigurationType) Operation() (*protocol.Service, string, *DeleteNotificationConfigurationResult) {
	return Service, "DeleteNotificationConfiguration", new(DeleteNotificationConfigurationResult)
}
func (*DescribeNotificationConfigurationsType) Operation() (*protocol.Service, string, *DescribeNotificationConfigurationsAnswer) {
	return Service, "DescribeNotificationConfigurations", new(DescribeNotificationConfigurationsAnswer)
}
func (*DescribeAutoScalingNotificationTypesRequest) Operation() (*protocol.Service, string, *DescribeAutoScalingNotificationTypesAnswer) {
	return Service, "DescribeAutoScalingNotificationTypes", new(DescribeAutoScalingNotificationTypesAnswer)
}
func (*PutWarmPoolType) Operation() (*protocol.Service, string, *PutWarmPoolAnswer) {
	return Service, "PutWarmPool", new(PutWarmPoolAnswer)
}
func (*DeleteWarmPoolType) Operation() (*protocol.Service, string, *DeleteWarmPoolAnswer) {
	return Service, "DeleteWarmPool", new(DeleteWarmPoolAnswer)
}
func (*DescribeWarmPoolType) Operation() (*protocol.Service, string, *DescribeWarmPoolAnswer) {
	return Service, "DescribeWarmPool", new(DescribeWarmPoolAnswer)
}
func (*StartInstanceRefreshType) Operation() (*protocol.Service, string, *StartInstanceRefreshAnswer) {
	return Service, "StartInstanceRefresh", new(StartInstanceRefreshAnswer)
}
func (*CancelInstanceRefreshType) Operation() (*protocol.Service, string, *CancelInstanceRefreshAnswer) {
	return Service, "CancelInstanceRefresh", new(CancelInstanceRefreshAnswer)
}
func (*RollbackInstanceRefreshType) Operation() (*protocol.Service, string, *RollbackInstanceRefreshAnswer) {
	return Service, "RollbackInstanceRefresh", new(RollbackInstanceRefreshAnswer)
}
func (*DescribeInstanceRefreshesType) Operation() (*protocol.Service, string, *DescribeInstanceRefreshesAnswer) {
	return Service, "DescribeInstanceRefreshes", new(DescribeInstanceRefreshesAnswer)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AttachInstances",
	"AttachLoadBalancerTargetGroups",
	"AttachLoadBalancers",
	"AttachTrafficSources",
	"BatchDeleteScheduledAction",
	"BatchPutScheduledUpdateGroupAction",
	"CancelInstanceRefresh",
	"CompleteLifecycleAction",
	"CreateAutoScalingGroup",
	"CreateLaunchConfiguration",
	"CreateOrUpdateTags",
	"DeleteAutoScalingGroup",
	"DeleteLaunchConfiguration",
	"DeleteLifecycleHook",
	"DeleteNotificationConfiguration",
	"DeletePolicy",
	"DeleteScheduledAction",
	"DeleteTags",
	"DeleteWarmPool",
	"DescribeAccountLimits",
	"DescribeAdjustmentTypes",
	"DescribeAutoScalingGroups",
	"DescribeAutoScalingInstances",
	"DescribeAutoScalingNotificationTypes",
	"DescribeInstanceRefreshes",
	"DescribeLaunchConfigurations",
	"DescribeLifecycleHookTypes",
	"DescribeLifecycleHooks",
	"DescribeLoadBalancerTargetGroups",
	"DescribeLoadBalancers",
	"DescribeMetricCollectionTypes",
	"DescribeNotificationConfigurations",
	"DescribePolicies",
	"DescribeScalingActivities",
	"DescribeScalingProcessTypes",
	"DescribeScheduledActions",
	"DescribeTags",
	"DescribeTerminationPolicyTypes",
	"DescribeTrafficSources",
	"DescribeWarmPool",
	"DetachInstances",
	"DetachLoadBalancerTargetGroups",
	"DetachLoadBalancers",
	"DetachTrafficSources",
	"DisableMetricsCollection",
	"EnableMetricsCollection",
	"EnterStandby",
	"ExecutePolicy",
	"ExitStandby",
	"GetPredictiveScalingForecast",
	"LaunchInstances",
	"PutLifecycleHook",
	"PutNotificationConfiguration",
	"PutScalingPolicy",
	"PutScheduledUpdateGroupAction",
	"PutWarmPool",
	"RecordLifecycleActionHeartbeat",
	"ResumeProcesses",
	"RollbackInstanceRefresh",
	"SetDesiredCapacity",
	"SetInstanceHealth",
	"SetInstanceProtection",
	"StartInstanceRefresh",
	"SuspendProcesses",
	"TerminateInstanceInAutoScalingGroup",
	"UpdateAutoScalingGroup",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateAutoScalingGroup",
	"DescribeAutoScalingGroups",
	"UpdateAutoScalingGroup",
	"SetDesiredCapacity",
	"DeleteAutoScalingGroup",
	"CreateLaunchConfiguration",
	"DescribeLaunchConfigurations",
	"DeleteLaunchConfiguration",
	"DescribeAutoScalingInstances",
	"TerminateInstanceInAutoScalingGroup",
	"DescribeScalingActivities",
	"EnterStandby",
	"ExitStandby",
	"AttachInstances",
	"DetachInstances",
	"SetInstanceHealth",
	"SetInstanceProtection",
	"CreateOrUpdateTags",
	"DeleteTags",
	"DescribeTags",
	"SuspendProcesses",
	"ResumeProcesses",
	"DescribeScalingProcessTypes",
	"EnableMetricsCollection",
	"DisableMetricsCollection",
	"DescribeMetricCollectionTypes",
	"DescribeAccountLimits",
	"DescribeTerminationPolicyTypes",
	"AttachLoadBalancerTargetGroups",
	"DetachLoadBalancerTargetGroups",
	"DescribeLoadBalancerTargetGroups",
	"AttachTrafficSources",
	"DetachTrafficSources",
	"DescribeTrafficSources",
	"DescribeLoadBalancers",
	"PutLifecycleHook",
	"DeleteLifecycleHook",
	"DescribeLifecycleHooks",
	"DescribeLifecycleHookTypes",
	"CompleteLifecycleAction",
	"RecordLifecycleActionHeartbeat",
	"PutScalingPolicy",
	"DeletePolicy",
	"DescribePolicies",
	"ExecutePolicy",
	"DescribeAdjustmentTypes",
	"PutScheduledUpdateGroupAction",
	"DeleteScheduledAction",
	"DescribeScheduledActions",
	"BatchPutScheduledUpdateGroupAction",
	"BatchDeleteScheduledAction",
	"GetPredictiveScalingForecast",
	"PutNotificationConfiguration",
	"DeleteNotificationConfiguration",
	"DescribeNotificationConfigurations",
	"DescribeAutoScalingNotificationTypes",
	"PutWarmPool",
	"DeleteWarmPool",
	"DescribeWarmPool",
	"StartInstanceRefresh",
	"CancelInstanceRefresh",
	"RollbackInstanceRefresh",
	"DescribeInstanceRefreshes",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateAutoScalingGroup":               "AutoScalingGroupName=x&MaxSize=1&MinSize=1",
	"DescribeAutoScalingGroups":            "",
	"UpdateAutoScalingGroup":               "AutoScalingGroupName=x",
	"SetDesiredCapacity":                   "AutoScalingGroupName=x&DesiredCapacity=1",
	"DeleteAutoScalingGroup":               "AutoScalingGroupName=x",
	"CreateLaunchConfiguration":            "LaunchConfigurationName=x",
	"DescribeLaunchConfigurations":         "",
	"DeleteLaunchConfiguration":            "LaunchConfigurationName=x",
	"DescribeAutoScalingInstances":         "",
	"TerminateInstanceInAutoScalingGroup":  "ShouldDecrementDesiredCapacity=true",
	"DescribeScalingActivities":            "",
	"EnterStandby":                         "AutoScalingGroupName=x&ShouldDecrementDesiredCapacity=true",
	"ExitStandby":                          "AutoScalingGroupName=x",
	"AttachInstances":                      "AutoScalingGroupName=x",
	"DetachInstances":                      "AutoScalingGroupName=x&ShouldDecrementDesiredCapacity=true",
	"SetInstanceHealth":                    "HealthStatus=x&InstanceId=x",
	"SetInstanceProtection":                "AutoScalingGroupName=x&InstanceIds.member.1=x&ProtectedFromScaleIn=true",
	"CreateOrUpdateTags":                   "Tags.member.1.Key=x",
	"DeleteTags":                           "Tags.member.1.Key=x",
	"DescribeTags":                         "",
	"SuspendProcesses":                     "AutoScalingGroupName=x",
	"ResumeProcesses":                      "AutoScalingGroupName=x",
	"DescribeScalingProcessTypes":          "",
	"EnableMetricsCollection":              "AutoScalingGroupName=x&Granularity=x",
	"DisableMetricsCollection":             "AutoScalingGroupName=x",
	"DescribeMetricCollectionTypes":        "",
	"DescribeAccountLimits":                "",
	"DescribeTerminationPolicyTypes":       "",
	"AttachLoadBalancerTargetGroups":       "AutoScalingGroupName=x&TargetGroupARNs.member.1=x",
	"DetachLoadBalancerTargetGroups":       "AutoScalingGroupName=x&TargetGroupARNs.member.1=x",
	"DescribeLoadBalancerTargetGroups":     "AutoScalingGroupName=x",
	"AttachTrafficSources":                 "AutoScalingGroupName=x&TrafficSources.member.1.Identifier=x",
	"DetachTrafficSources":                 "AutoScalingGroupName=x&TrafficSources.member.1.Identifier=x",
	"DescribeTrafficSources":               "AutoScalingGroupName=x",
	"DescribeLoadBalancers":                "AutoScalingGroupName=x",
	"PutLifecycleHook":                     "AutoScalingGroupName=x&LifecycleHookName=x",
	"DeleteLifecycleHook":                  "AutoScalingGroupName=x&LifecycleHookName=x",
	"DescribeLifecycleHooks":               "AutoScalingGroupName=x",
	"DescribeLifecycleHookTypes":           "",
	"CompleteLifecycleAction":              "AutoScalingGroupName=x&LifecycleActionResult=x&LifecycleHookName=x",
	"RecordLifecycleActionHeartbeat":       "AutoScalingGroupName=x&LifecycleHookName=x",
	"PutScalingPolicy":                     "AutoScalingGroupName=x&PolicyName=x",
	"DeletePolicy":                         "PolicyName=x",
	"DescribePolicies":                     "",
	"ExecutePolicy":                        "PolicyName=x",
	"DescribeAdjustmentTypes":              "",
	"PutScheduledUpdateGroupAction":        "AutoScalingGroupName=x&ScheduledActionName=x",
	"DeleteScheduledAction":                "AutoScalingGroupName=x&ScheduledActionName=x",
	"DescribeScheduledActions":             "",
	"BatchPutScheduledUpdateGroupAction":   "AutoScalingGroupName=x&ScheduledUpdateGroupActions.member.1.ScheduledActionName=x",
	"BatchDeleteScheduledAction":           "AutoScalingGroupName=x&ScheduledActionNames.member.1=x",
	"GetPredictiveScalingForecast":         "AutoScalingGroupName=x&EndTime=2026-01-01T00%3A00%3A00Z&PolicyName=x&StartTime=2026-01-01T00%3A00%3A00Z",
	"PutNotificationConfiguration":         "AutoScalingGroupName=x&NotificationTypes.member.1=x&TopicARN=x",
	"DeleteNotificationConfiguration":      "AutoScalingGroupName=x&TopicARN=x",
	"DescribeNotificationConfigurations":   "",
	"DescribeAutoScalingNotificationTypes": "",
	"PutWarmPool":                          "AutoScalingGroupName=x",
	"DeleteWarmPool":                       "AutoScalingGroupName=x",
	"DescribeWarmPool":                     "AutoScalingGroupName=x",
	"StartInstanceRefresh":                 "AutoScalingGroupName=x",
	"CancelInstanceRefresh":                "AutoScalingGroupName=x",
	"RollbackInstanceRefresh":              "AutoScalingGroupName=x",
	"DescribeInstanceRefreshes":            "AutoScalingGroupName=x",
}
