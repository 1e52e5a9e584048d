// Code generated from gen/models and gen/members/autoscaling.txt; DO NOT EDIT.

package autoscaling_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, autoscaling.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, autoscaling.Service, table) }

var table = wiretest.Table{
	"CreateAutoScalingGroup": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.CreateAutoScalingGroupType), new(autoscaling.CreateAutoScalingGroupResult)
	},
	"DescribeAutoScalingGroups": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.AutoScalingGroupNamesType), new(autoscaling.AutoScalingGroupsType)
	},
	"UpdateAutoScalingGroup": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.UpdateAutoScalingGroupType), new(autoscaling.UpdateAutoScalingGroupResult)
	},
	"SetDesiredCapacity": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.SetDesiredCapacityType), new(autoscaling.SetDesiredCapacityResult)
	},
	"DeleteAutoScalingGroup": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DeleteAutoScalingGroupType), new(autoscaling.DeleteAutoScalingGroupResult)
	},
	"CreateLaunchConfiguration": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.CreateLaunchConfigurationType), new(autoscaling.CreateLaunchConfigurationResult)
	},
	"DescribeLaunchConfigurations": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.LaunchConfigurationNamesType), new(autoscaling.LaunchConfigurationsType)
	},
	"DeleteLaunchConfiguration": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.LaunchConfigurationNameType), new(autoscaling.DeleteLaunchConfigurationResult)
	},
	"DescribeAutoScalingInstances": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeAutoScalingInstancesType), new(autoscaling.AutoScalingInstancesType)
	},
	"TerminateInstanceInAutoScalingGroup": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.TerminateInstanceInAutoScalingGroupType), new(autoscaling.ActivityType)
	},
	"DescribeScalingActivities": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeScalingActivitiesType), new(autoscaling.ActivitiesType)
	},
	"EnterStandby": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.EnterStandbyQuery), new(autoscaling.EnterStandbyAnswer)
	},
	"ExitStandby": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.ExitStandbyQuery), new(autoscaling.ExitStandbyAnswer)
	},
	"AttachInstances": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.AttachInstancesQuery), new(autoscaling.AttachInstancesResult)
	},
	"DetachInstances": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DetachInstancesQuery), new(autoscaling.DetachInstancesAnswer)
	},
	"SetInstanceHealth": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.SetInstanceHealthQuery), new(autoscaling.SetInstanceHealthResult)
	},
	"SetInstanceProtection": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.SetInstanceProtectionQuery), new(autoscaling.SetInstanceProtectionAnswer)
	},
	"CreateOrUpdateTags": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.CreateOrUpdateTagsType), new(autoscaling.CreateOrUpdateTagsResult)
	},
	"DeleteTags": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DeleteTagsType), new(autoscaling.DeleteTagsResult)
	},
	"DescribeTags": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeTagsType), new(autoscaling.TagsType)
	},
	"SuspendProcesses": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.ScalingProcessQuery), new(autoscaling.SuspendProcessesResult)
	},
	"ResumeProcesses": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.ScalingProcessQuery), new(autoscaling.ResumeProcessesResult)
	},
	"DescribeScalingProcessTypes": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeScalingProcessTypesRequest), new(autoscaling.ProcessesType)
	},
	"EnableMetricsCollection": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.EnableMetricsCollectionQuery), new(autoscaling.EnableMetricsCollectionResult)
	},
	"DisableMetricsCollection": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DisableMetricsCollectionQuery), new(autoscaling.DisableMetricsCollectionResult)
	},
	"DescribeMetricCollectionTypes": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeMetricCollectionTypesRequest), new(autoscaling.DescribeMetricCollectionTypesAnswer)
	},
	"DescribeAccountLimits": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeAccountLimitsRequest), new(autoscaling.DescribeAccountLimitsAnswer)
	},
	"DescribeTerminationPolicyTypes": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeTerminationPolicyTypesRequest), new(autoscaling.DescribeTerminationPolicyTypesAnswer)
	},
	"AttachLoadBalancerTargetGroups": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.AttachLoadBalancerTargetGroupsType), new(autoscaling.AttachLoadBalancerTargetGroupsResultType)
	},
	"DetachLoadBalancerTargetGroups": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DetachLoadBalancerTargetGroupsType), new(autoscaling.DetachLoadBalancerTargetGroupsResultType)
	},
	"DescribeLoadBalancerTargetGroups": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeLoadBalancerTargetGroupsRequest), new(autoscaling.DescribeLoadBalancerTargetGroupsResponse)
	},
	"AttachTrafficSources": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.AttachTrafficSourcesType), new(autoscaling.AttachTrafficSourcesResultType)
	},
	"DetachTrafficSources": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DetachTrafficSourcesType), new(autoscaling.DetachTrafficSourcesResultType)
	},
	"DescribeTrafficSources": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeTrafficSourcesRequest), new(autoscaling.DescribeTrafficSourcesResponse)
	},
	"DescribeLoadBalancers": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeLoadBalancersRequest), new(autoscaling.DescribeLoadBalancersResponse)
	},
	"PutLifecycleHook": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.PutLifecycleHookType), new(autoscaling.PutLifecycleHookAnswer)
	},
	"DeleteLifecycleHook": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DeleteLifecycleHookType), new(autoscaling.DeleteLifecycleHookAnswer)
	},
	"DescribeLifecycleHooks": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeLifecycleHooksType), new(autoscaling.DescribeLifecycleHooksAnswer)
	},
	"DescribeLifecycleHookTypes": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeLifecycleHookTypesRequest), new(autoscaling.DescribeLifecycleHookTypesAnswer)
	},
	"CompleteLifecycleAction": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.CompleteLifecycleActionType), new(autoscaling.CompleteLifecycleActionAnswer)
	},
	"RecordLifecycleActionHeartbeat": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.RecordLifecycleActionHeartbeatType), new(autoscaling.RecordLifecycleActionHeartbeatAnswer)
	},
	"PutScalingPolicy": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.PutScalingPolicyType), new(autoscaling.PolicyARNType)
	},
	"DeletePolicy": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DeletePolicyType), new(autoscaling.DeletePolicyResult)
	},
	"DescribePolicies": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribePoliciesType), new(autoscaling.PoliciesType)
	},
	"ExecutePolicy": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.ExecutePolicyType), new(autoscaling.ExecutePolicyResult)
	},
	"DescribeAdjustmentTypes": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeAdjustmentTypesRequest), new(autoscaling.DescribeAdjustmentTypesAnswer)
	},
	"PutScheduledUpdateGroupAction": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.PutScheduledUpdateGroupActionType), new(autoscaling.PutScheduledUpdateGroupActionResult)
	},
	"DeleteScheduledAction": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DeleteScheduledActionType), new(autoscaling.DeleteScheduledActionResult)
	},
	"DescribeScheduledActions": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeScheduledActionsType), new(autoscaling.ScheduledActionsType)
	},
	"BatchPutScheduledUpdateGroupAction": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.BatchPutScheduledUpdateGroupActionType), new(autoscaling.BatchPutScheduledUpdateGroupActionAnswer)
	},
	"BatchDeleteScheduledAction": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.BatchDeleteScheduledActionType), new(autoscaling.BatchDeleteScheduledActionAnswer)
	},
	"GetPredictiveScalingForecast": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.GetPredictiveScalingForecastType), new(autoscaling.GetPredictiveScalingForecastAnswer)
	},
	"PutNotificationConfiguration": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.PutNotificationConfigurationType), new(autoscaling.PutNotificationConfigurationResult)
	},
	"DeleteNotificationConfiguration": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DeleteNotificationConfigurationType), new(autoscaling.DeleteNotificationConfigurationResult)
	},
	"DescribeNotificationConfigurations": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeNotificationConfigurationsType), new(autoscaling.DescribeNotificationConfigurationsAnswer)
	},
	"DescribeAutoScalingNotificationTypes": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeAutoScalingNotificationTypesRequest), new(autoscaling.DescribeAutoScalingNotificationTypesAnswer)
	},
	"PutWarmPool": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.PutWarmPoolType), new(autoscaling.PutWarmPoolAnswer)
	},
	"DeleteWarmPool": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DeleteWarmPoolType), new(autoscaling.DeleteWarmPoolAnswer)
	},
	"DescribeWarmPool": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeWarmPoolType), new(autoscaling.DescribeWarmPoolAnswer)
	},
	"StartInstanceRefresh": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.StartInstanceRefreshType), new(autoscaling.StartInstanceRefreshAnswer)
	},
	"CancelInstanceRefresh": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.CancelInstanceRefreshType), new(autoscaling.CancelInstanceRefreshAnswer)
	},
	"RollbackInstanceRefresh": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.RollbackInstanceRefreshType), new(autoscaling.RollbackInstanceRefreshAnswer)
	},
	"DescribeInstanceRefreshes": func() (query.Decodable, protocol.Output) {
		return new(autoscaling.DescribeInstanceRefreshesType), new(autoscaling.DescribeInstanceRefreshesAnswer)
	},
}
