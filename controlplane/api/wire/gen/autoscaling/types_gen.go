// Code generated from gen/models and gen/members/autoscaling.txt; DO NOT EDIT.

// Package autoscaling holds the generated types of Auto Scaling; see package gen.
package autoscaling

import "time"

// AcceleratorCountRequest is the structure of that name in the model.
type AcceleratorCountRequest struct {
	Min *int64 `xml:"Min"`
	Max *int64 `xml:"Max"`
}

// AcceleratorTotalMemoryMiBRequest is the structure of that name in the model.
type AcceleratorTotalMemoryMiBRequest struct {
	Min *int64 `xml:"Min"`
	Max *int64 `xml:"Max"`
}

// ActivitiesType is the structure of that name in the model.
type ActivitiesType struct {
	Activities []*Activity `xml:"Activities>member"`
	NextToken  *string     `xml:"NextToken"`
}

// Activity is the structure of that name in the model.
type Activity struct {
	ActivityId            *string    `xml:"ActivityId"`
	AutoScalingGroupName  *string    `xml:"AutoScalingGroupName"`
	Description           *string    `xml:"Description"`
	Cause                 *string    `xml:"Cause"`
	StartTime             *time.Time `xml:"StartTime"`
	EndTime               *time.Time `xml:"EndTime"`
	StatusCode            *string    `xml:"StatusCode"`
	StatusMessage         *string    `xml:"StatusMessage"`
	Progress              *int64     `xml:"Progress"`
	Details               *string    `xml:"Details"`
	AutoScalingGroupState *string    `xml:"AutoScalingGroupState"`
	AutoScalingGroupARN   *string    `xml:"AutoScalingGroupARN"`
}

// ActivityType is the structure of that name in the model.
type ActivityType struct {
	Activity   *Activity   `xml:"Activity"`
	Activities []*Activity `xml:"Activities>member"`
}

// AdjustmentType is the structure of that name in the model.
type AdjustmentType struct {
	AdjustmentType *string `xml:"AdjustmentType"`
}

// Alarm is the structure of that name in the model.
type Alarm struct {
	AlarmName *string `xml:"AlarmName"`
	AlarmARN  *string `xml:"AlarmARN"`
}

// AlarmSpecification is the structure of that name in the model.
type AlarmSpecification struct {
	Alarms []string `xml:"Alarms>member" wire:"Alarms.member"`
}

// AttachInstancesQuery is the structure of that name in the model.
type AttachInstancesQuery struct {
	InstanceIds          []string `wire:"InstanceIds.member"`
	AutoScalingGroupName *string
}

// AttachLoadBalancerTargetGroupsResultType is the structure of that name in the model.
type AttachLoadBalancerTargetGroupsResultType struct {
}

// AttachLoadBalancerTargetGroupsType is the structure of that name in the model.
type AttachLoadBalancerTargetGroupsType struct {
	AutoScalingGroupName *string
	TargetGroupARNs      []string `wire:"TargetGroupARNs.member"`
}

// AttachTrafficSourcesResultType is the structure of that name in the model.
type AttachTrafficSourcesResultType struct {
}

// AttachTrafficSourcesType is the structure of that name in the model.
type AttachTrafficSourcesType struct {
	AutoScalingGroupName     *string
	TrafficSources           []*TrafficSourceIdentifier `wire:"TrafficSources.member"`
	SkipZonalShiftValidation *bool
}

// AutoScalingGroup is the structure of that name in the model.
type AutoScalingGroup struct {
	AutoScalingGroupName             *string                           `xml:"AutoScalingGroupName"`
	AutoScalingGroupARN              *string                           `xml:"AutoScalingGroupARN"`
	LaunchConfigurationName          *string                           `xml:"LaunchConfigurationName"`
	LaunchTemplate                   *LaunchTemplateSpecification      `xml:"LaunchTemplate"`
	MixedInstancesPolicy             *MixedInstancesPolicy             `xml:"MixedInstancesPolicy"`
	MinSize                          *int64                            `xml:"MinSize"`
	MaxSize                          *int64                            `xml:"MaxSize"`
	DesiredCapacity                  *int64                            `xml:"DesiredCapacity"`
	PredictedCapacity                *int64                            `xml:"PredictedCapacity"`
	DefaultCooldown                  *int64                            `xml:"DefaultCooldown"`
	AvailabilityZones                []string                          `xml:"AvailabilityZones>member"`
	AvailabilityZoneIds              []string                          `xml:"AvailabilityZoneIds>member"`
	LoadBalancerNames                []string                          `xml:"LoadBalancerNames>member"`
	TargetGroupARNs                  []string                          `xml:"TargetGroupARNs>member"`
	HealthCheckType                  *string                           `xml:"HealthCheckType"`
	HealthCheckGracePeriod           *int64                            `xml:"HealthCheckGracePeriod"`
	Instances                        []*Instance                       `xml:"Instances>member"`
	CreatedTime                      *time.Time                        `xml:"CreatedTime"`
	SuspendedProcesses               []*SuspendedProcess               `xml:"SuspendedProcesses>member"`
	PlacementGroup                   *string                           `xml:"PlacementGroup"`
	VPCZoneIdentifier                *string                           `xml:"VPCZoneIdentifier"`
	EnabledMetrics                   []*EnabledMetric                  `xml:"EnabledMetrics>member"`
	Status                           *string                           `xml:"Status"`
	Tags                             []*TagDescription                 `xml:"Tags>member"`
	TerminationPolicies              []string                          `xml:"TerminationPolicies>member"`
	NewInstancesProtectedFromScaleIn *bool                             `xml:"NewInstancesProtectedFromScaleIn"`
	ServiceLinkedRoleARN             *string                           `xml:"ServiceLinkedRoleARN"`
	MaxInstanceLifetime              *int64                            `xml:"MaxInstanceLifetime"`
	CapacityRebalance                *bool                             `xml:"CapacityRebalance"`
	WarmPoolConfiguration            *WarmPoolConfiguration            `xml:"WarmPoolConfiguration"`
	WarmPoolSize                     *int64                            `xml:"WarmPoolSize"`
	Context                          *string                           `xml:"Context"`
	DesiredCapacityType              *string                           `xml:"DesiredCapacityType"`
	DefaultInstanceWarmup            *int64                            `xml:"DefaultInstanceWarmup"`
	TrafficSources                   []*TrafficSourceIdentifier        `xml:"TrafficSources>member"`
	InstanceMaintenancePolicy        *InstanceMaintenancePolicy        `xml:"InstanceMaintenancePolicy"`
	DeletionProtection               *string                           `xml:"DeletionProtection"`
	AvailabilityZoneDistribution     *AvailabilityZoneDistribution     `xml:"AvailabilityZoneDistribution"`
	AvailabilityZoneImpairmentPolicy *AvailabilityZoneImpairmentPolicy `xml:"AvailabilityZoneImpairmentPolicy"`
	CapacityReservationSpecification *CapacityReservationSpecification `xml:"CapacityReservationSpecification"`
	InstanceLifecyclePolicy          *InstanceLifecyclePolicy          `xml:"InstanceLifecyclePolicy"`
	Operator                         *Operator                         `xml:"Operator"`
}

// AutoScalingGroupNamesType is the structure of that name in the model.
type AutoScalingGroupNamesType struct {
	AutoScalingGroupNames []string `wire:"AutoScalingGroupNames.member"`
	IncludeInstances      *bool
	NextToken             *string
	MaxRecords            *int64
	Filters               []*Filter `wire:"Filters.member"`
}

// AutoScalingGroupsType is the structure of that name in the model.
type AutoScalingGroupsType struct {
	AutoScalingGroups []*AutoScalingGroup `xml:"AutoScalingGroups>member"`
	NextToken         *string             `xml:"NextToken"`
}

// AutoScalingInstanceDetails is the structure of that name in the model.
type AutoScalingInstanceDetails struct {
	InstanceId              *string                      `xml:"InstanceId"`
	InstanceType            *string                      `xml:"InstanceType"`
	AutoScalingGroupName    *string                      `xml:"AutoScalingGroupName"`
	AvailabilityZone        *string                      `xml:"AvailabilityZone"`
	AvailabilityZoneId      *string                      `xml:"AvailabilityZoneId"`
	LifecycleState          *string                      `xml:"LifecycleState"`
	HealthStatus            *string                      `xml:"HealthStatus"`
	LaunchConfigurationName *string                      `xml:"LaunchConfigurationName"`
	LaunchTemplate          *LaunchTemplateSpecification `xml:"LaunchTemplate"`
	ImageId                 *string                      `xml:"ImageId"`
	ProtectedFromScaleIn    *bool                        `xml:"ProtectedFromScaleIn"`
	WeightedCapacity        *string                      `xml:"WeightedCapacity"`
}

// AutoScalingInstancesType is the structure of that name in the model.
type AutoScalingInstancesType struct {
	AutoScalingInstances []*AutoScalingInstanceDetails `xml:"AutoScalingInstances>member"`
	NextToken            *string                       `xml:"NextToken"`
}

// AvailabilityZoneDistribution is the structure of that name in the model.
type AvailabilityZoneDistribution struct {
	CapacityDistributionStrategy *string `xml:"CapacityDistributionStrategy"`
}

// AvailabilityZoneImpairmentPolicy is the structure of that name in the model.
type AvailabilityZoneImpairmentPolicy struct {
	ZonalShiftEnabled               *bool   `xml:"ZonalShiftEnabled"`
	ImpairedZoneHealthCheckBehavior *string `xml:"ImpairedZoneHealthCheckBehavior"`
}

// BaselineEbsBandwidthMbpsRequest is the structure of that name in the model.
type BaselineEbsBandwidthMbpsRequest struct {
	Min *int64 `xml:"Min"`
	Max *int64 `xml:"Max"`
}

// BaselinePerformanceFactorsRequest is the structure of that name in the model.
type BaselinePerformanceFactorsRequest struct {
	Cpu *CpuPerformanceFactorRequest `xml:"Cpu"`
}

// BatchDeleteScheduledActionAnswer is the structure of that name in the model.
type BatchDeleteScheduledActionAnswer struct {
	FailedScheduledActions []*FailedScheduledUpdateGroupActionRequest `xml:"FailedScheduledActions>member"`
}

// BatchDeleteScheduledActionType is the structure of that name in the model.
type BatchDeleteScheduledActionType struct {
	AutoScalingGroupName *string
	ScheduledActionNames []string `wire:"ScheduledActionNames.member"`
}

// BatchPutScheduledUpdateGroupActionAnswer is the structure of that name in the model.
type BatchPutScheduledUpdateGroupActionAnswer struct {
	FailedScheduledUpdateGroupActions []*FailedScheduledUpdateGroupActionRequest `xml:"FailedScheduledUpdateGroupActions>member"`
}

// BatchPutScheduledUpdateGroupActionType is the structure of that name in the model.
type BatchPutScheduledUpdateGroupActionType struct {
	AutoScalingGroupName        *string
	ScheduledUpdateGroupActions []*ScheduledUpdateGroupActionRequest `wire:"ScheduledUpdateGroupActions.member"`
}

// BlockDeviceMapping is the structure of that name in the model.
type BlockDeviceMapping struct {
	VirtualName *string `xml:"VirtualName"`
	DeviceName  *string `xml:"DeviceName"`
	Ebs         *Ebs    `xml:"Ebs"`
	NoDevice    *bool   `xml:"NoDevice"`
}

// CancelInstanceRefreshAnswer is the structure of that name in the model.
type CancelInstanceRefreshAnswer struct {
	InstanceRefreshId *string `xml:"InstanceRefreshId"`
}

// CancelInstanceRefreshType is the structure of that name in the model.
type CancelInstanceRefreshType struct {
	AutoScalingGroupName *string
}

// CapacityForecast is the structure of that name in the model.
type CapacityForecast struct {
	Timestamps []time.Time `xml:"Timestamps>member"`
	Values     []float64   `xml:"Values>member"`
}

// CapacityReservationSpecification is the structure of that name in the model.
type CapacityReservationSpecification struct {
	CapacityReservationPreference *string                    `xml:"CapacityReservationPreference"`
	CapacityReservationTarget     *CapacityReservationTarget `xml:"CapacityReservationTarget"`
}

// CapacityReservationTarget is the structure of that name in the model.
type CapacityReservationTarget struct {
	CapacityReservationIds               []string `xml:"CapacityReservationIds>member" wire:"CapacityReservationIds.member"`
	CapacityReservationResourceGroupArns []string `xml:"CapacityReservationResourceGroupArns>member" wire:"CapacityReservationResourceGroupArns.member"`
}

// CompleteLifecycleActionAnswer is the structure of that name in the model.
type CompleteLifecycleActionAnswer struct {
}

// CompleteLifecycleActionType is the structure of that name in the model.
type CompleteLifecycleActionType struct {
	LifecycleHookName     *string
	AutoScalingGroupName  *string
	LifecycleActionToken  *string
	LifecycleActionResult *string
	InstanceId            *string
}

// CpuPerformanceFactorRequest is the structure of that name in the model.
type CpuPerformanceFactorRequest struct {
	References []*PerformanceFactorReferenceRequest `xml:"Reference>item" wire:"Reference.item"`
}

// CreateAutoScalingGroupType is the structure of that name in the model.
type CreateAutoScalingGroupType struct {
	AutoScalingGroupName             *string
	LaunchConfigurationName          *string
	LaunchTemplate                   *LaunchTemplateSpecification
	MixedInstancesPolicy             *MixedInstancesPolicy
	InstanceId                       *string
	MinSize                          *int64
	MaxSize                          *int64
	DesiredCapacity                  *int64
	DefaultCooldown                  *int64
	AvailabilityZones                []string `wire:"AvailabilityZones.member"`
	AvailabilityZoneIds              []string `wire:"AvailabilityZoneIds.member"`
	LoadBalancerNames                []string `wire:"LoadBalancerNames.member"`
	TargetGroupARNs                  []string `wire:"TargetGroupARNs.member"`
	HealthCheckType                  *string
	HealthCheckGracePeriod           *int64
	PlacementGroup                   *string
	VPCZoneIdentifier                *string
	TerminationPolicies              []string `wire:"TerminationPolicies.member"`
	NewInstancesProtectedFromScaleIn *bool
	CapacityRebalance                *bool
	LifecycleHookSpecificationList   []*LifecycleHookSpecification `wire:"LifecycleHookSpecificationList.member"`
	DeletionProtection               *string
	Tags                             []*Tag `wire:"Tags.member"`
	ServiceLinkedRoleARN             *string
	MaxInstanceLifetime              *int64
	Context                          *string
	DesiredCapacityType              *string
	DefaultInstanceWarmup            *int64
	TrafficSources                   []*TrafficSourceIdentifier `wire:"TrafficSources.member"`
	InstanceMaintenancePolicy        *InstanceMaintenancePolicy
	AvailabilityZoneDistribution     *AvailabilityZoneDistribution
	SkipZonalShiftValidation         *bool
	CapacityReservationSpecification *CapacityReservationSpecification
}

// CreateLaunchConfigurationType is the structure of that name in the model.
type CreateLaunchConfigurationType struct {
	LaunchConfigurationName  *string
	ImageId                  *string
	KeyName                  *string
	SecurityGroups           []string `wire:"SecurityGroups.member"`
	UserData                 *string
	InstanceId               *string
	InstanceType             *string
	KernelId                 *string
	RamdiskId                *string
	BlockDeviceMappings      []*BlockDeviceMapping `wire:"BlockDeviceMappings.member"`
	InstanceMonitoring       *InstanceMonitoring
	SpotPrice                *string
	IamInstanceProfile       *string
	EbsOptimized             *bool
	AssociatePublicIpAddress *bool
	PlacementTenancy         *string
	MetadataOptions          *InstanceMetadataOptions
}

// CreateOrUpdateTagsType is the structure of that name in the model.
type CreateOrUpdateTagsType struct {
	Tags []*Tag `wire:"Tags.member"`
}

// CustomizedMetricSpecification is the structure of that name in the model.
type CustomizedMetricSpecification struct {
	MetricName *string                          `xml:"MetricName"`
	Namespace  *string                          `xml:"Namespace"`
	Dimensions []*MetricDimension               `xml:"Dimensions>member" wire:"Dimensions.member"`
	Statistic  *string                          `xml:"Statistic"`
	Unit       *string                          `xml:"Unit"`
	Period     *int64                           `xml:"Period"`
	Metrics    []*TargetTrackingMetricDataQuery `xml:"Metrics>member" wire:"Metrics.member"`
}

// DeleteAutoScalingGroupType is the structure of that name in the model.
type DeleteAutoScalingGroupType struct {
	AutoScalingGroupName *string
	ForceDelete          *bool
}

// DeleteLifecycleHookAnswer is the structure of that name in the model.
type DeleteLifecycleHookAnswer struct {
}

// DeleteLifecycleHookType is the structure of that name in the model.
type DeleteLifecycleHookType struct {
	LifecycleHookName    *string
	AutoScalingGroupName *string
}

// DeleteNotificationConfigurationType is the structure of that name in the model.
type DeleteNotificationConfigurationType struct {
	AutoScalingGroupName *string
	TopicARN             *string
}

// DeletePolicyType is the structure of that name in the model.
type DeletePolicyType struct {
	AutoScalingGroupName *string
	PolicyName           *string
}

// DeleteScheduledActionType is the structure of that name in the model.
type DeleteScheduledActionType struct {
	AutoScalingGroupName *string
	ScheduledActionName  *string
}

// DeleteTagsType is the structure of that name in the model.
type DeleteTagsType struct {
	Tags []*Tag `wire:"Tags.member"`
}

// DeleteWarmPoolAnswer is the structure of that name in the model.
type DeleteWarmPoolAnswer struct {
}

// DeleteWarmPoolType is the structure of that name in the model.
type DeleteWarmPoolType struct {
	AutoScalingGroupName *string
	ForceDelete          *bool
}

// DescribeAccountLimitsAnswer is the structure of that name in the model.
type DescribeAccountLimitsAnswer struct {
	MaxNumberOfAutoScalingGroups    *int64 `xml:"MaxNumberOfAutoScalingGroups"`
	MaxNumberOfLaunchConfigurations *int64 `xml:"MaxNumberOfLaunchConfigurations"`
	NumberOfAutoScalingGroups       *int64 `xml:"NumberOfAutoScalingGroups"`
	NumberOfLaunchConfigurations    *int64 `xml:"NumberOfLaunchConfigurations"`
}

// DescribeAccountLimitsRequest is the structure of that name in the model.
type DescribeAccountLimitsRequest struct {
}

// DescribeAdjustmentTypesAnswer is the structure of that name in the model.
type DescribeAdjustmentTypesAnswer struct {
	AdjustmentTypes []*AdjustmentType `xml:"AdjustmentTypes>member"`
}

// DescribeAdjustmentTypesRequest is the structure of that name in the model.
type DescribeAdjustmentTypesRequest struct {
}

// DescribeAutoScalingInstancesType is the structure of that name in the model.
type DescribeAutoScalingInstancesType struct {
	InstanceIds []string `wire:"InstanceIds.member"`
	MaxRecords  *int64
	NextToken   *string
}

// DescribeAutoScalingNotificationTypesAnswer is the structure of that name in the model.
type DescribeAutoScalingNotificationTypesAnswer struct {
	AutoScalingNotificationTypes []string `xml:"AutoScalingNotificationTypes>member"`
}

// DescribeAutoScalingNotificationTypesRequest is the structure of that name in the model.
type DescribeAutoScalingNotificationTypesRequest struct {
}

// DescribeInstanceRefreshesAnswer is the structure of that name in the model.
type DescribeInstanceRefreshesAnswer struct {
	InstanceRefreshes []*InstanceRefresh `xml:"InstanceRefreshes>member"`
	NextToken         *string            `xml:"NextToken"`
}

// DescribeInstanceRefreshesType is the structure of that name in the model.
type DescribeInstanceRefreshesType struct {
	AutoScalingGroupName *string
	InstanceRefreshIds   []string `wire:"InstanceRefreshIds.member"`
	NextToken            *string
	MaxRecords           *int64
}

// DescribeLifecycleHookTypesAnswer is the structure of that name in the model.
type DescribeLifecycleHookTypesAnswer struct {
	LifecycleHookTypes []string `xml:"LifecycleHookTypes>member"`
}

// DescribeLifecycleHookTypesRequest is the structure of that name in the model.
type DescribeLifecycleHookTypesRequest struct {
}

// DescribeLifecycleHooksAnswer is the structure of that name in the model.
type DescribeLifecycleHooksAnswer struct {
	LifecycleHooks []*LifecycleHook `xml:"LifecycleHooks>member"`
}

// DescribeLifecycleHooksType is the structure of that name in the model.
type DescribeLifecycleHooksType struct {
	AutoScalingGroupName *string
	LifecycleHookNames   []string `wire:"LifecycleHookNames.member"`
}

// DescribeLoadBalancerTargetGroupsRequest is the structure of that name in the model.
type DescribeLoadBalancerTargetGroupsRequest struct {
	AutoScalingGroupName *string
	NextToken            *string
	MaxRecords           *int64
}

// DescribeLoadBalancerTargetGroupsResponse is the structure of that name in the model.
type DescribeLoadBalancerTargetGroupsResponse struct {
	LoadBalancerTargetGroups []*LoadBalancerTargetGroupState `xml:"LoadBalancerTargetGroups>member"`
	NextToken                *string                         `xml:"NextToken"`
}

// DescribeLoadBalancersRequest is the structure of that name in the model.
type DescribeLoadBalancersRequest struct {
	AutoScalingGroupName *string
	NextToken            *string
	MaxRecords           *int64
}

// DescribeLoadBalancersResponse is the structure of that name in the model.
type DescribeLoadBalancersResponse struct {
	LoadBalancers []*LoadBalancerState `xml:"LoadBalancers>member"`
	NextToken     *string              `xml:"NextToken"`
}

// DescribeMetricCollectionTypesAnswer is the structure of that name in the model.
type DescribeMetricCollectionTypesAnswer struct {
	Metrics       []*MetricCollectionType  `xml:"Metrics>member"`
	Granularities []*MetricGranularityType `xml:"Granularities>member"`
}

// DescribeMetricCollectionTypesRequest is the structure of that name in the model.
type DescribeMetricCollectionTypesRequest struct {
}

// DescribeNotificationConfigurationsAnswer is the structure of that name in the model.
type DescribeNotificationConfigurationsAnswer struct {
	NotificationConfigurations []*NotificationConfiguration `xml:"NotificationConfigurations>member"`
	NextToken                  *string                      `xml:"NextToken"`
}

// DescribeNotificationConfigurationsType is the structure of that name in the model.
type DescribeNotificationConfigurationsType struct {
	AutoScalingGroupNames []string `wire:"AutoScalingGroupNames.member"`
	NextToken             *string
	MaxRecords            *int64
}

// DescribePoliciesType is the structure of that name in the model.
type DescribePoliciesType struct {
	AutoScalingGroupName *string
	PolicyNames          []string `wire:"PolicyNames.member"`
	PolicyTypes          []string `wire:"PolicyTypes.member"`
	NextToken            *string
	MaxRecords           *int64
}

// DescribeScalingActivitiesType is the structure of that name in the model.
type DescribeScalingActivitiesType struct {
	ActivityIds          []string `wire:"ActivityIds.member"`
	AutoScalingGroupName *string
	IncludeDeletedGroups *bool
	MaxRecords           *int64
	NextToken            *string
	Filters              []*Filter `wire:"Filters.member"`
}

// DescribeScalingProcessTypesRequest is the structure of that name in the model.
type DescribeScalingProcessTypesRequest struct {
}

// DescribeScheduledActionsType is the structure of that name in the model.
type DescribeScheduledActionsType struct {
	AutoScalingGroupName *string
	ScheduledActionNames []string `wire:"ScheduledActionNames.member"`
	StartTime            *time.Time
	EndTime              *time.Time
	NextToken            *string
	MaxRecords           *int64
}

// DescribeTagsType is the structure of that name in the model.
type DescribeTagsType struct {
	Filters    []*Filter `wire:"Filters.member"`
	NextToken  *string
	MaxRecords *int64
}

// DescribeTerminationPolicyTypesAnswer is the structure of that name in the model.
type DescribeTerminationPolicyTypesAnswer struct {
	TerminationPolicyTypes []string `xml:"TerminationPolicyTypes>member"`
}

// DescribeTerminationPolicyTypesRequest is the structure of that name in the model.
type DescribeTerminationPolicyTypesRequest struct {
}

// DescribeTrafficSourcesRequest is the structure of that name in the model.
type DescribeTrafficSourcesRequest struct {
	AutoScalingGroupName *string
	TrafficSourceType    *string
	NextToken            *string
	MaxRecords           *int64
}

// DescribeTrafficSourcesResponse is the structure of that name in the model.
type DescribeTrafficSourcesResponse struct {
	TrafficSources []*TrafficSourceState `xml:"TrafficSources>member"`
	NextToken      *string               `xml:"NextToken"`
}

// DescribeWarmPoolAnswer is the structure of that name in the model.
type DescribeWarmPoolAnswer struct {
	WarmPoolConfiguration *WarmPoolConfiguration `xml:"WarmPoolConfiguration"`
	Instances             []*Instance            `xml:"Instances>member"`
	NextToken             *string                `xml:"NextToken"`
}

// DescribeWarmPoolType is the structure of that name in the model.
type DescribeWarmPoolType struct {
	AutoScalingGroupName *string
	MaxRecords           *int64
	NextToken            *string
}

// DesiredConfiguration is the structure of that name in the model.
type DesiredConfiguration struct {
	LaunchTemplate       *LaunchTemplateSpecification `xml:"LaunchTemplate"`
	MixedInstancesPolicy *MixedInstancesPolicy        `xml:"MixedInstancesPolicy"`
}

// DetachInstancesAnswer is the structure of that name in the model.
type DetachInstancesAnswer struct {
	Activities []*Activity `xml:"Activities>member"`
}

// DetachInstancesQuery is the structure of that name in the model.
type DetachInstancesQuery struct {
	InstanceIds                    []string `wire:"InstanceIds.member"`
	AutoScalingGroupName           *string
	ShouldDecrementDesiredCapacity *bool
}

// DetachLoadBalancerTargetGroupsResultType is the structure of that name in the model.
type DetachLoadBalancerTargetGroupsResultType struct {
}

// DetachLoadBalancerTargetGroupsType is the structure of that name in the model.
type DetachLoadBalancerTargetGroupsType struct {
	AutoScalingGroupName *string
	TargetGroupARNs      []string `wire:"TargetGroupARNs.member"`
}

// DetachTrafficSourcesResultType is the structure of that name in the model.
type DetachTrafficSourcesResultType struct {
}

// DetachTrafficSourcesType is the structure of that name in the model.
type DetachTrafficSourcesType struct {
	AutoScalingGroupName *string
	TrafficSources       []*TrafficSourceIdentifier `wire:"TrafficSources.member"`
}

// DisableMetricsCollectionQuery is the structure of that name in the model.
type DisableMetricsCollectionQuery struct {
	AutoScalingGroupName *string
	Metrics              []string `wire:"Metrics.member"`
}

// DistributionSegment is the structure of that name in the model.
type DistributionSegment struct {
	TargetCapacityTypes []string `xml:"TargetCapacityTypes>member"`
}

// Ebs is the structure of that name in the model.
type Ebs struct {
	SnapshotId          *string `xml:"SnapshotId"`
	VolumeSize          *int64  `xml:"VolumeSize"`
	VolumeType          *string `xml:"VolumeType"`
	DeleteOnTermination *bool   `xml:"DeleteOnTermination"`
	Iops                *int64  `xml:"Iops"`
	Encrypted           *bool   `xml:"Encrypted"`
	Throughput          *int64  `xml:"Throughput"`
}

// EnableMetricsCollectionQuery is the structure of that name in the model.
type EnableMetricsCollectionQuery struct {
	AutoScalingGroupName *string
	Metrics              []string `wire:"Metrics.member"`
	Granularity          *string
}

// EnabledMetric is the structure of that name in the model.
type EnabledMetric struct {
	Metric      *string `xml:"Metric"`
	Granularity *string `xml:"Granularity"`
}

// EnterStandbyAnswer is the structure of that name in the model.
type EnterStandbyAnswer struct {
	Activities []*Activity `xml:"Activities>member"`
}

// EnterStandbyQuery is the structure of that name in the model.
type EnterStandbyQuery struct {
	InstanceIds                    []string `wire:"InstanceIds.member"`
	AutoScalingGroupName           *string
	ShouldDecrementDesiredCapacity *bool
}

// ExecutePolicyType is the structure of that name in the model.
type ExecutePolicyType struct {
	AutoScalingGroupName *string
	PolicyName           *string
	HonorCooldown        *bool
	MetricValue          *float64
	BreachThreshold      *float64
}

// ExitStandbyAnswer is the structure of that name in the model.
type ExitStandbyAnswer struct {
	Activities []*Activity `xml:"Activities>member"`
}

// ExitStandbyQuery is the structure of that name in the model.
type ExitStandbyQuery struct {
	InstanceIds          []string `wire:"InstanceIds.member"`
	AutoScalingGroupName *string
}

// FailedScheduledUpdateGroupActionRequest is the structure of that name in the model.
type FailedScheduledUpdateGroupActionRequest struct {
	ScheduledActionName *string `xml:"ScheduledActionName"`
	ErrorCode           *string `xml:"ErrorCode"`
	ErrorMessage        *string `xml:"ErrorMessage"`
}

// Filter is the structure of that name in the model.
type Filter struct {
	Name   *string
	Values []string `wire:"Values.member"`
}

// GetPredictiveScalingForecastAnswer is the structure of that name in the model.
type GetPredictiveScalingForecastAnswer struct {
	LoadForecast     []*LoadForecast   `xml:"LoadForecast>member"`
	CapacityForecast *CapacityForecast `xml:"CapacityForecast"`
	UpdateTime       *time.Time        `xml:"UpdateTime"`
}

// GetPredictiveScalingForecastType is the structure of that name in the model.
type GetPredictiveScalingForecastType struct {
	AutoScalingGroupName *string
	PolicyName           *string
	StartTime            *time.Time
	EndTime              *time.Time
}

// Instance is the structure of that name in the model.
type Instance struct {
	InstanceId              *string                      `xml:"InstanceId"`
	InstanceType            *string                      `xml:"InstanceType"`
	AvailabilityZone        *string                      `xml:"AvailabilityZone"`
	AvailabilityZoneId      *string                      `xml:"AvailabilityZoneId"`
	LifecycleState          *string                      `xml:"LifecycleState"`
	HealthStatus            *string                      `xml:"HealthStatus"`
	LaunchConfigurationName *string                      `xml:"LaunchConfigurationName"`
	LaunchTemplate          *LaunchTemplateSpecification `xml:"LaunchTemplate"`
	ImageId                 *string                      `xml:"ImageId"`
	ProtectedFromScaleIn    *bool                        `xml:"ProtectedFromScaleIn"`
	WeightedCapacity        *string                      `xml:"WeightedCapacity"`
}

// InstanceLifecyclePolicy is the structure of that name in the model.
type InstanceLifecyclePolicy struct {
	RetentionTriggers *RetentionTriggers `xml:"RetentionTriggers"`
}

// InstanceMaintenancePolicy is the structure of that name in the model.
type InstanceMaintenancePolicy struct {
	MinHealthyPercentage *int64 `xml:"MinHealthyPercentage"`
	MaxHealthyPercentage *int64 `xml:"MaxHealthyPercentage"`
}

// InstanceMetadataOptions is the structure of that name in the model.
type InstanceMetadataOptions struct {
	HttpTokens              *string `xml:"HttpTokens"`
	HttpPutResponseHopLimit *int64  `xml:"HttpPutResponseHopLimit"`
	HttpEndpoint            *string `xml:"HttpEndpoint"`
}

// InstanceMonitoring is the structure of that name in the model.
type InstanceMonitoring struct {
	Enabled *bool `xml:"Enabled"`
}

// InstanceRefresh is the structure of that name in the model.
type InstanceRefresh struct {
	InstanceRefreshId    *string                         `xml:"InstanceRefreshId"`
	AutoScalingGroupName *string                         `xml:"AutoScalingGroupName"`
	Status               *string                         `xml:"Status"`
	StatusReason         *string                         `xml:"StatusReason"`
	StartTime            *time.Time                      `xml:"StartTime"`
	EndTime              *time.Time                      `xml:"EndTime"`
	PercentageComplete   *int64                          `xml:"PercentageComplete"`
	InstancesToUpdate    *int64                          `xml:"InstancesToUpdate"`
	ProgressDetails      *InstanceRefreshProgressDetails `xml:"ProgressDetails"`
	Preferences          *RefreshPreferences             `xml:"Preferences"`
	DesiredConfiguration *DesiredConfiguration           `xml:"DesiredConfiguration"`
	RollbackDetails      *RollbackDetails                `xml:"RollbackDetails"`
	Strategy             *string                         `xml:"Strategy"`
}

// InstanceRefreshLivePoolProgress is the structure of that name in the model.
type InstanceRefreshLivePoolProgress struct {
	PercentageComplete *int64 `xml:"PercentageComplete"`
	InstancesToUpdate  *int64 `xml:"InstancesToUpdate"`
}

// InstanceRefreshProgressDetails is the structure of that name in the model.
type InstanceRefreshProgressDetails struct {
	LivePoolProgress *InstanceRefreshLivePoolProgress `xml:"LivePoolProgress"`
	WarmPoolProgress *InstanceRefreshWarmPoolProgress `xml:"WarmPoolProgress"`
}

// InstanceRefreshWarmPoolProgress is the structure of that name in the model.
type InstanceRefreshWarmPoolProgress struct {
	PercentageComplete *int64 `xml:"PercentageComplete"`
	InstancesToUpdate  *int64 `xml:"InstancesToUpdate"`
}

// InstanceRequirements is the structure of that name in the model.
type InstanceRequirements struct {
	VCpuCount                                      *VCpuCountRequest                  `xml:"VCpuCount"`
	MemoryMiB                                      *MemoryMiBRequest                  `xml:"MemoryMiB"`
	CpuManufacturers                               []string                           `xml:"CpuManufacturers>member" wire:"CpuManufacturers.member"`
	MemoryGiBPerVCpu                               *MemoryGiBPerVCpuRequest           `xml:"MemoryGiBPerVCpu"`
	ExcludedInstanceTypes                          []string                           `xml:"ExcludedInstanceTypes>member" wire:"ExcludedInstanceTypes.member"`
	InstanceGenerations                            []string                           `xml:"InstanceGenerations>member" wire:"InstanceGenerations.member"`
	SpotMaxPricePercentageOverLowestPrice          *int64                             `xml:"SpotMaxPricePercentageOverLowestPrice"`
	MaxSpotPriceAsPercentageOfOptimalOnDemandPrice *int64                             `xml:"MaxSpotPriceAsPercentageOfOptimalOnDemandPrice"`
	OnDemandMaxPricePercentageOverLowestPrice      *int64                             `xml:"OnDemandMaxPricePercentageOverLowestPrice"`
	BareMetal                                      *string                            `xml:"BareMetal"`
	BurstablePerformance                           *string                            `xml:"BurstablePerformance"`
	RequireHibernateSupport                        *bool                              `xml:"RequireHibernateSupport"`
	NetworkInterfaceCount                          *NetworkInterfaceCountRequest      `xml:"NetworkInterfaceCount"`
	LocalStorage                                   *string                            `xml:"LocalStorage"`
	LocalStorageTypes                              []string                           `xml:"LocalStorageTypes>member" wire:"LocalStorageTypes.member"`
	TotalLocalStorageGB                            *TotalLocalStorageGBRequest        `xml:"TotalLocalStorageGB"`
	BaselineEbsBandwidthMbps                       *BaselineEbsBandwidthMbpsRequest   `xml:"BaselineEbsBandwidthMbps"`
	AcceleratorTypes                               []string                           `xml:"AcceleratorTypes>member" wire:"AcceleratorTypes.member"`
	AcceleratorCount                               *AcceleratorCountRequest           `xml:"AcceleratorCount"`
	AcceleratorManufacturers                       []string                           `xml:"AcceleratorManufacturers>member" wire:"AcceleratorManufacturers.member"`
	AcceleratorNames                               []string                           `xml:"AcceleratorNames>member" wire:"AcceleratorNames.member"`
	AcceleratorTotalMemoryMiB                      *AcceleratorTotalMemoryMiBRequest  `xml:"AcceleratorTotalMemoryMiB"`
	NetworkBandwidthGbps                           *NetworkBandwidthGbpsRequest       `xml:"NetworkBandwidthGbps"`
	AllowedInstanceTypes                           []string                           `xml:"AllowedInstanceTypes>member" wire:"AllowedInstanceTypes.member"`
	BaselinePerformanceFactors                     *BaselinePerformanceFactorsRequest `xml:"BaselinePerformanceFactors"`
}

// InstanceReusePolicy is the structure of that name in the model.
type InstanceReusePolicy struct {
	ReuseOnScaleIn *bool `xml:"ReuseOnScaleIn"`
}

// InstancesDistribution is the structure of that name in the model.
type InstancesDistribution struct {
	OnDemandAllocationStrategy          *string                `xml:"OnDemandAllocationStrategy"`
	OnDemandBaseCapacity                *int64                 `xml:"OnDemandBaseCapacity"`
	OnDemandPercentageAboveBaseCapacity *int64                 `xml:"OnDemandPercentageAboveBaseCapacity"`
	SpotAllocationStrategy              *string                `xml:"SpotAllocationStrategy"`
	SpotInstancePools                   *int64                 `xml:"SpotInstancePools"`
	SpotMaxPrice                        *string                `xml:"SpotMaxPrice"`
	DistributionSegments                []*DistributionSegment `xml:"DistributionSegments>member" wire:"DistributionSegments.member"`
}

// LaunchConfiguration is the structure of that name in the model.
type LaunchConfiguration struct {
	LaunchConfigurationName      *string                  `xml:"LaunchConfigurationName"`
	LaunchConfigurationARN       *string                  `xml:"LaunchConfigurationARN"`
	ImageId                      *string                  `xml:"ImageId"`
	KeyName                      *string                  `xml:"KeyName"`
	SecurityGroups               []string                 `xml:"SecurityGroups>member"`
	ClassicLinkVPCId             *string                  `xml:"ClassicLinkVPCId"`
	ClassicLinkVPCSecurityGroups []string                 `xml:"ClassicLinkVPCSecurityGroups>member"`
	UserData                     *string                  `xml:"UserData"`
	InstanceType                 *string                  `xml:"InstanceType"`
	KernelId                     *string                  `xml:"KernelId"`
	RamdiskId                    *string                  `xml:"RamdiskId"`
	BlockDeviceMappings          []*BlockDeviceMapping    `xml:"BlockDeviceMappings>member"`
	InstanceMonitoring           *InstanceMonitoring      `xml:"InstanceMonitoring"`
	SpotPrice                    *string                  `xml:"SpotPrice"`
	IamInstanceProfile           *string                  `xml:"IamInstanceProfile"`
	CreatedTime                  *time.Time               `xml:"CreatedTime"`
	EbsOptimized                 *bool                    `xml:"EbsOptimized"`
	AssociatePublicIpAddress     *bool                    `xml:"AssociatePublicIpAddress"`
	PlacementTenancy             *string                  `xml:"PlacementTenancy"`
	MetadataOptions              *InstanceMetadataOptions `xml:"MetadataOptions"`
}

// LaunchConfigurationNameType is the structure of that name in the model.
type LaunchConfigurationNameType struct {
	LaunchConfigurationName *string
}

// LaunchConfigurationNamesType is the structure of that name in the model.
type LaunchConfigurationNamesType struct {
	LaunchConfigurationNames []string `wire:"LaunchConfigurationNames.member"`
	NextToken                *string
	MaxRecords               *int64
}

// LaunchConfigurationsType is the structure of that name in the model.
type LaunchConfigurationsType struct {
	LaunchConfigurations []*LaunchConfiguration `xml:"LaunchConfigurations>member"`
	NextToken            *string                `xml:"NextToken"`
}

// LaunchTemplate is the structure of that name in the model.
type LaunchTemplate struct {
	LaunchTemplateSpecification *LaunchTemplateSpecification `xml:"LaunchTemplateSpecification"`
	Overrides                   []*LaunchTemplateOverrides   `xml:"Overrides>member" wire:"Overrides.member"`
}

// LaunchTemplateOverrides is the structure of that name in the model.
type LaunchTemplateOverrides struct {
	InstanceType                *string                      `xml:"InstanceType"`
	WeightedCapacity            *string                      `xml:"WeightedCapacity"`
	LaunchTemplateSpecification *LaunchTemplateSpecification `xml:"LaunchTemplateSpecification"`
	InstanceRequirements        *InstanceRequirements        `xml:"InstanceRequirements"`
	ImageId                     *string                      `xml:"ImageId"`
}

// LaunchTemplateSpecification is the structure of that name in the model.
type LaunchTemplateSpecification struct {
	LaunchTemplateId   *string `xml:"LaunchTemplateId"`
	LaunchTemplateName *string `xml:"LaunchTemplateName"`
	Version            *string `xml:"Version"`
}

// LifecycleHook is the structure of that name in the model.
type LifecycleHook struct {
	LifecycleHookName     *string `xml:"LifecycleHookName"`
	AutoScalingGroupName  *string `xml:"AutoScalingGroupName"`
	LifecycleTransition   *string `xml:"LifecycleTransition"`
	NotificationTargetARN *string `xml:"NotificationTargetARN"`
	RoleARN               *string `xml:"RoleARN"`
	NotificationMetadata  *string `xml:"NotificationMetadata"`
	HeartbeatTimeout      *int64  `xml:"HeartbeatTimeout"`
	GlobalTimeout         *int64  `xml:"GlobalTimeout"`
	DefaultResult         *string `xml:"DefaultResult"`
}

// LifecycleHookSpecification is the structure of that name in the model.
type LifecycleHookSpecification struct {
	LifecycleHookName     *string
	LifecycleTransition   *string
	NotificationMetadata  *string
	HeartbeatTimeout      *int64
	DefaultResult         *string
	NotificationTargetARN *string
	RoleARN               *string
}

// LoadBalancerState is the structure of that name in the model.
type LoadBalancerState struct {
	LoadBalancerName *string `xml:"LoadBalancerName"`
	State            *string `xml:"State"`
}

// LoadBalancerTargetGroupState is the structure of that name in the model.
type LoadBalancerTargetGroupState struct {
	LoadBalancerTargetGroupARN *string `xml:"LoadBalancerTargetGroupARN"`
	State                      *string `xml:"State"`
}

// LoadForecast is the structure of that name in the model.
type LoadForecast struct {
	Timestamps          []time.Time                           `xml:"Timestamps>member"`
	Values              []float64                             `xml:"Values>member"`
	MetricSpecification *PredictiveScalingMetricSpecification `xml:"MetricSpecification"`
}

// MemoryGiBPerVCpuRequest is the structure of that name in the model.
type MemoryGiBPerVCpuRequest struct {
	Min *float64 `xml:"Min"`
	Max *float64 `xml:"Max"`
}

// MemoryMiBRequest is the structure of that name in the model.
type MemoryMiBRequest struct {
	Min *int64 `xml:"Min"`
	Max *int64 `xml:"Max"`
}

// Metric is the structure of that name in the model.
type Metric struct {
	Namespace  *string            `xml:"Namespace"`
	MetricName *string            `xml:"MetricName"`
	Dimensions []*MetricDimension `xml:"Dimensions>member" wire:"Dimensions.member"`
}

// MetricCollectionType is the structure of that name in the model.
type MetricCollectionType struct {
	Metric *string `xml:"Metric"`
}

// MetricDataQuery is the structure of that name in the model.
type MetricDataQuery struct {
	Id         *string     `xml:"Id"`
	Expression *string     `xml:"Expression"`
	MetricStat *MetricStat `xml:"MetricStat"`
	Label      *string     `xml:"Label"`
	ReturnData *bool       `xml:"ReturnData"`
}

// MetricDimension is the structure of that name in the model.
type MetricDimension struct {
	Name  *string `xml:"Name"`
	Value *string `xml:"Value"`
}

// MetricGranularityType is the structure of that name in the model.
type MetricGranularityType struct {
	Granularity *string `xml:"Granularity"`
}

// MetricStat is the structure of that name in the model.
type MetricStat struct {
	Metric *Metric `xml:"Metric"`
	Stat   *string `xml:"Stat"`
	Unit   *string `xml:"Unit"`
}

// MixedInstancesPolicy is the structure of that name in the model.
type MixedInstancesPolicy struct {
	LaunchTemplate        *LaunchTemplate        `xml:"LaunchTemplate"`
	InstancesDistribution *InstancesDistribution `xml:"InstancesDistribution"`
}

// NetworkBandwidthGbpsRequest is the structure of that name in the model.
type NetworkBandwidthGbpsRequest struct {
	Min *float64 `xml:"Min"`
	Max *float64 `xml:"Max"`
}

// NetworkInterfaceCountRequest is the structure of that name in the model.
type NetworkInterfaceCountRequest struct {
	Min *int64 `xml:"Min"`
	Max *int64 `xml:"Max"`
}

// NotificationConfiguration is the structure of that name in the model.
type NotificationConfiguration struct {
	AutoScalingGroupName *string `xml:"AutoScalingGroupName"`
	TopicARN             *string `xml:"TopicARN"`
	NotificationType     *string `xml:"NotificationType"`
}

// Operator is the structure of that name in the model.
type Operator struct {
	Principal *string `xml:"Principal"`
}

// PerformanceFactorReferenceRequest is the structure of that name in the model.
type PerformanceFactorReferenceRequest struct {
	InstanceFamily *string `xml:"InstanceFamily"`
}

// PoliciesType is the structure of that name in the model.
type PoliciesType struct {
	ScalingPolicies []*ScalingPolicy `xml:"ScalingPolicies>member"`
	NextToken       *string          `xml:"NextToken"`
}

// PolicyARNType is the structure of that name in the model.
type PolicyARNType struct {
	PolicyARN *string  `xml:"PolicyARN"`
	Alarms    []*Alarm `xml:"Alarms>member"`
}

// PredefinedMetricSpecification is the structure of that name in the model.
type PredefinedMetricSpecification struct {
	PredefinedMetricType *string `xml:"PredefinedMetricType"`
	ResourceLabel        *string `xml:"ResourceLabel"`
}

// PredictiveScalingConfiguration is the structure of that name in the model.
type PredictiveScalingConfiguration struct {
	MetricSpecifications      []*PredictiveScalingMetricSpecification `xml:"MetricSpecifications>member" wire:"MetricSpecifications.member"`
	Mode                      *string                                 `xml:"Mode"`
	SchedulingBufferTime      *int64                                  `xml:"SchedulingBufferTime"`
	MaxCapacityBreachBehavior *string                                 `xml:"MaxCapacityBreachBehavior"`
	MaxCapacityBuffer         *int64                                  `xml:"MaxCapacityBuffer"`
}

// PredictiveScalingCustomizedCapacityMetric is the structure of that name in the model.
type PredictiveScalingCustomizedCapacityMetric struct {
	MetricDataQueries []*MetricDataQuery `xml:"MetricDataQueries>member" wire:"MetricDataQueries.member"`
}

// PredictiveScalingCustomizedLoadMetric is the structure of that name in the model.
type PredictiveScalingCustomizedLoadMetric struct {
	MetricDataQueries []*MetricDataQuery `xml:"MetricDataQueries>member" wire:"MetricDataQueries.member"`
}

// PredictiveScalingCustomizedScalingMetric is the structure of that name in the model.
type PredictiveScalingCustomizedScalingMetric struct {
	MetricDataQueries []*MetricDataQuery `xml:"MetricDataQueries>member" wire:"MetricDataQueries.member"`
}

// PredictiveScalingMetricSpecification is the structure of that name in the model.
type PredictiveScalingMetricSpecification struct {
	TargetValue                           *float64                                   `xml:"TargetValue"`
	PredefinedMetricPairSpecification     *PredictiveScalingPredefinedMetricPair     `xml:"PredefinedMetricPairSpecification"`
	PredefinedScalingMetricSpecification  *PredictiveScalingPredefinedScalingMetric  `xml:"PredefinedScalingMetricSpecification"`
	PredefinedLoadMetricSpecification     *PredictiveScalingPredefinedLoadMetric     `xml:"PredefinedLoadMetricSpecification"`
	CustomizedScalingMetricSpecification  *PredictiveScalingCustomizedScalingMetric  `xml:"CustomizedScalingMetricSpecification"`
	CustomizedLoadMetricSpecification     *PredictiveScalingCustomizedLoadMetric     `xml:"CustomizedLoadMetricSpecification"`
	CustomizedCapacityMetricSpecification *PredictiveScalingCustomizedCapacityMetric `xml:"CustomizedCapacityMetricSpecification"`
}

// PredictiveScalingPredefinedLoadMetric is the structure of that name in the model.
type PredictiveScalingPredefinedLoadMetric struct {
	PredefinedMetricType *string `xml:"PredefinedMetricType"`
	ResourceLabel        *string `xml:"ResourceLabel"`
}

// PredictiveScalingPredefinedMetricPair is the structure of that name in the model.
type PredictiveScalingPredefinedMetricPair struct {
	PredefinedMetricType *string `xml:"PredefinedMetricType"`
	ResourceLabel        *string `xml:"ResourceLabel"`
}

// PredictiveScalingPredefinedScalingMetric is the structure of that name in the model.
type PredictiveScalingPredefinedScalingMetric struct {
	PredefinedMetricType *string `xml:"PredefinedMetricType"`
	ResourceLabel        *string `xml:"ResourceLabel"`
}

// ProcessType is the structure of that name in the model.
type ProcessType struct {
	ProcessName *string `xml:"ProcessName"`
}

// ProcessesType is the structure of that name in the model.
type ProcessesType struct {
	Processes []*ProcessType `xml:"Processes>member"`
}

// PutLifecycleHookAnswer is the structure of that name in the model.
type PutLifecycleHookAnswer struct {
}

// PutLifecycleHookType is the structure of that name in the model.
type PutLifecycleHookType struct {
	LifecycleHookName     *string
	AutoScalingGroupName  *string
	LifecycleTransition   *string
	RoleARN               *string
	NotificationTargetARN *string
	NotificationMetadata  *string
	HeartbeatTimeout      *int64
	DefaultResult         *string
}

// PutNotificationConfigurationType is the structure of that name in the model.
type PutNotificationConfigurationType struct {
	AutoScalingGroupName *string
	TopicARN             *string
	NotificationTypes    []string `wire:"NotificationTypes.member"`
}

// PutScalingPolicyType is the structure of that name in the model.
type PutScalingPolicyType struct {
	AutoScalingGroupName           *string
	PolicyName                     *string
	PolicyType                     *string
	AdjustmentType                 *string
	MinAdjustmentStep              *int64
	MinAdjustmentMagnitude         *int64
	ScalingAdjustment              *int64
	Cooldown                       *int64
	MetricAggregationType          *string
	StepAdjustments                []*StepAdjustment `wire:"StepAdjustments.member"`
	EstimatedInstanceWarmup        *int64
	TargetTrackingConfiguration    *TargetTrackingConfiguration
	Enabled                        *bool
	PredictiveScalingConfiguration *PredictiveScalingConfiguration
}

// PutScheduledUpdateGroupActionType is the structure of that name in the model.
type PutScheduledUpdateGroupActionType struct {
	AutoScalingGroupName *string
	ScheduledActionName  *string
	Time                 *time.Time
	StartTime            *time.Time
	EndTime              *time.Time
	Recurrence           *string
	MinSize              *int64
	MaxSize              *int64
	DesiredCapacity      *int64
	TimeZone             *string
}

// PutWarmPoolAnswer is the structure of that name in the model.
type PutWarmPoolAnswer struct {
}

// PutWarmPoolType is the structure of that name in the model.
type PutWarmPoolType struct {
	AutoScalingGroupName     *string
	MaxGroupPreparedCapacity *int64
	MinSize                  *int64
	PoolState                *string
	InstanceReusePolicy      *InstanceReusePolicy
}

// RecordLifecycleActionHeartbeatAnswer is the structure of that name in the model.
type RecordLifecycleActionHeartbeatAnswer struct {
}

// RecordLifecycleActionHeartbeatType is the structure of that name in the model.
type RecordLifecycleActionHeartbeatType struct {
	LifecycleHookName    *string
	AutoScalingGroupName *string
	LifecycleActionToken *string
	InstanceId           *string
}

// RefreshPreferences is the structure of that name in the model.
type RefreshPreferences struct {
	MinHealthyPercentage      *int64              `xml:"MinHealthyPercentage"`
	InstanceWarmup            *int64              `xml:"InstanceWarmup"`
	CheckpointPercentages     []int64             `xml:"CheckpointPercentages>member" wire:"CheckpointPercentages.member"`
	CheckpointDelay           *int64              `xml:"CheckpointDelay"`
	SkipMatching              *bool               `xml:"SkipMatching"`
	AutoRollback              *bool               `xml:"AutoRollback"`
	ScaleInProtectedInstances *string             `xml:"ScaleInProtectedInstances"`
	StandbyInstances          *string             `xml:"StandbyInstances"`
	AlarmSpecification        *AlarmSpecification `xml:"AlarmSpecification"`
	MaxHealthyPercentage      *int64              `xml:"MaxHealthyPercentage"`
	BakeTime                  *int64              `xml:"BakeTime"`
}

// RetentionTriggers is the structure of that name in the model.
type RetentionTriggers struct {
	TerminateHookAbandon *string `xml:"TerminateHookAbandon"`
}

// RollbackDetails is the structure of that name in the model.
type RollbackDetails struct {
	RollbackReason               *string                         `xml:"RollbackReason"`
	RollbackStartTime            *time.Time                      `xml:"RollbackStartTime"`
	PercentageCompleteOnRollback *int64                          `xml:"PercentageCompleteOnRollback"`
	InstancesToUpdateOnRollback  *int64                          `xml:"InstancesToUpdateOnRollback"`
	ProgressDetailsOnRollback    *InstanceRefreshProgressDetails `xml:"ProgressDetailsOnRollback"`
}

// RollbackInstanceRefreshAnswer is the structure of that name in the model.
type RollbackInstanceRefreshAnswer struct {
	InstanceRefreshId *string `xml:"InstanceRefreshId"`
}

// RollbackInstanceRefreshType is the structure of that name in the model.
type RollbackInstanceRefreshType struct {
	AutoScalingGroupName *string
}

// ScalingPolicy is the structure of that name in the model.
type ScalingPolicy struct {
	AutoScalingGroupName           *string                         `xml:"AutoScalingGroupName"`
	PolicyName                     *string                         `xml:"PolicyName"`
	PolicyARN                      *string                         `xml:"PolicyARN"`
	PolicyType                     *string                         `xml:"PolicyType"`
	AdjustmentType                 *string                         `xml:"AdjustmentType"`
	MinAdjustmentStep              *int64                          `xml:"MinAdjustmentStep"`
	MinAdjustmentMagnitude         *int64                          `xml:"MinAdjustmentMagnitude"`
	ScalingAdjustment              *int64                          `xml:"ScalingAdjustment"`
	Cooldown                       *int64                          `xml:"Cooldown"`
	StepAdjustments                []*StepAdjustment               `xml:"StepAdjustments>member"`
	MetricAggregationType          *string                         `xml:"MetricAggregationType"`
	EstimatedInstanceWarmup        *int64                          `xml:"EstimatedInstanceWarmup"`
	Alarms                         []*Alarm                        `xml:"Alarms>member"`
	TargetTrackingConfiguration    *TargetTrackingConfiguration    `xml:"TargetTrackingConfiguration"`
	Enabled                        *bool                           `xml:"Enabled"`
	PredictiveScalingConfiguration *PredictiveScalingConfiguration `xml:"PredictiveScalingConfiguration"`
}

// ScalingProcessQuery is the structure of that name in the model.
type ScalingProcessQuery struct {
	AutoScalingGroupName *string
	ScalingProcesses     []string `wire:"ScalingProcesses.member"`
}

// ScheduledActionsType is the structure of that name in the model.
type ScheduledActionsType struct {
	ScheduledUpdateGroupActions []*ScheduledUpdateGroupAction `xml:"ScheduledUpdateGroupActions>member"`
	NextToken                   *string                       `xml:"NextToken"`
}

// ScheduledUpdateGroupAction is the structure of that name in the model.
type ScheduledUpdateGroupAction struct {
	AutoScalingGroupName *string    `xml:"AutoScalingGroupName"`
	ScheduledActionName  *string    `xml:"ScheduledActionName"`
	ScheduledActionARN   *string    `xml:"ScheduledActionARN"`
	Time                 *time.Time `xml:"Time"`
	StartTime            *time.Time `xml:"StartTime"`
	EndTime              *time.Time `xml:"EndTime"`
	Recurrence           *string    `xml:"Recurrence"`
	MinSize              *int64     `xml:"MinSize"`
	MaxSize              *int64     `xml:"MaxSize"`
	DesiredCapacity      *int64     `xml:"DesiredCapacity"`
	TimeZone             *string    `xml:"TimeZone"`
}

// ScheduledUpdateGroupActionRequest is the structure of that name in the model.
type ScheduledUpdateGroupActionRequest struct {
	ScheduledActionName *string
	StartTime           *time.Time
	EndTime             *time.Time
	Recurrence          *string
	MinSize             *int64
	MaxSize             *int64
	DesiredCapacity     *int64
	TimeZone            *string
}

// SetDesiredCapacityType is the structure of that name in the model.
type SetDesiredCapacityType struct {
	AutoScalingGroupName *string
	DesiredCapacity      *int64
	HonorCooldown        *bool
}

// SetInstanceHealthQuery is the structure of that name in the model.
type SetInstanceHealthQuery struct {
	InstanceId               *string
	HealthStatus             *string
	ShouldRespectGracePeriod *bool
}

// SetInstanceProtectionAnswer is the structure of that name in the model.
type SetInstanceProtectionAnswer struct {
}

// SetInstanceProtectionQuery is the structure of that name in the model.
type SetInstanceProtectionQuery struct {
	InstanceIds          []string `wire:"InstanceIds.member"`
	AutoScalingGroupName *string
	ProtectedFromScaleIn *bool
}

// StartInstanceRefreshAnswer is the structure of that name in the model.
type StartInstanceRefreshAnswer struct {
	InstanceRefreshId *string `xml:"InstanceRefreshId"`
}

// StartInstanceRefreshType is the structure of that name in the model.
type StartInstanceRefreshType struct {
	AutoScalingGroupName *string
	Strategy             *string
	DesiredConfiguration *DesiredConfiguration
	Preferences          *RefreshPreferences
}

// StepAdjustment is the structure of that name in the model.
type StepAdjustment struct {
	MetricIntervalLowerBound *float64 `xml:"MetricIntervalLowerBound"`
	MetricIntervalUpperBound *float64 `xml:"MetricIntervalUpperBound"`
	ScalingAdjustment        *int64   `xml:"ScalingAdjustment"`
}

// SuspendedProcess is the structure of that name in the model.
type SuspendedProcess struct {
	ProcessName      *string `xml:"ProcessName"`
	SuspensionReason *string `xml:"SuspensionReason"`
}

// Tag is the structure of that name in the model.
type Tag struct {
	ResourceId        *string
	ResourceType      *string
	Key               *string
	Value             *string
	PropagateAtLaunch *bool
}

// TagDescription is the structure of that name in the model.
type TagDescription struct {
	ResourceId        *string `xml:"ResourceId"`
	ResourceType      *string `xml:"ResourceType"`
	Key               *string `xml:"Key"`
	Value             *string `xml:"Value"`
	PropagateAtLaunch *bool   `xml:"PropagateAtLaunch"`
}

// TagsType is the structure of that name in the model.
type TagsType struct {
	Tags      []*TagDescription `xml:"Tags>member"`
	NextToken *string           `xml:"NextToken"`
}

// TargetTrackingConfiguration is the structure of that name in the model.
type TargetTrackingConfiguration struct {
	PredefinedMetricSpecification *PredefinedMetricSpecification `xml:"PredefinedMetricSpecification"`
	CustomizedMetricSpecification *CustomizedMetricSpecification `xml:"CustomizedMetricSpecification"`
	TargetValue                   *float64                       `xml:"TargetValue"`
	DisableScaleIn                *bool                          `xml:"DisableScaleIn"`
}

// TargetTrackingMetricDataQuery is the structure of that name in the model.
type TargetTrackingMetricDataQuery struct {
	Id         *string                   `xml:"Id"`
	Expression *string                   `xml:"Expression"`
	MetricStat *TargetTrackingMetricStat `xml:"MetricStat"`
	Label      *string                   `xml:"Label"`
	Period     *int64                    `xml:"Period"`
	ReturnData *bool                     `xml:"ReturnData"`
}

// TargetTrackingMetricStat is the structure of that name in the model.
type TargetTrackingMetricStat struct {
	Metric *Metric `xml:"Metric"`
	Stat   *string `xml:"Stat"`
	Unit   *string `xml:"Unit"`
	Period *int64  `xml:"Period"`
}

// TerminateInstanceInAutoScalingGroupType is the structure of that name in the model.
type TerminateInstanceInAutoScalingGroupType struct {
	InstanceId                     *string
	InstanceIds                    []string `wire:"InstanceIds.member"`
	AutoScalingGroupName           *string
	ShouldDecrementDesiredCapacity *bool
}

// TotalLocalStorageGBRequest is the structure of that name in the model.
type TotalLocalStorageGBRequest struct {
	Min *float64 `xml:"Min"`
	Max *float64 `xml:"Max"`
}

// TrafficSourceIdentifier is the structure of that name in the model.
type TrafficSourceIdentifier struct {
	Identifier *string `xml:"Identifier"`
	Type       *string `xml:"Type"`
}

// TrafficSourceState is the structure of that name in the model.
type TrafficSourceState struct {
	TrafficSource *string `xml:"TrafficSource"`
	State         *string `xml:"State"`
	Identifier    *string `xml:"Identifier"`
	Type          *string `xml:"Type"`
}

// UpdateAutoScalingGroupType is the structure of that name in the model.
type UpdateAutoScalingGroupType struct {
	AutoScalingGroupName             *string
	LaunchConfigurationName          *string
	LaunchTemplate                   *LaunchTemplateSpecification
	MixedInstancesPolicy             *MixedInstancesPolicy
	MinSize                          *int64
	MaxSize                          *int64
	DesiredCapacity                  *int64
	DefaultCooldown                  *int64
	AvailabilityZones                []string `wire:"AvailabilityZones.member"`
	AvailabilityZoneIds              []string `wire:"AvailabilityZoneIds.member"`
	HealthCheckType                  *string
	HealthCheckGracePeriod           *int64
	PlacementGroup                   *string
	VPCZoneIdentifier                *string
	TerminationPolicies              []string `wire:"TerminationPolicies.member"`
	NewInstancesProtectedFromScaleIn *bool
	ServiceLinkedRoleARN             *string
	MaxInstanceLifetime              *int64
	CapacityRebalance                *bool
	Context                          *string
	DesiredCapacityType              *string
	DefaultInstanceWarmup            *int64
	InstanceMaintenancePolicy        *InstanceMaintenancePolicy
	AvailabilityZoneDistribution     *AvailabilityZoneDistribution
	SkipZonalShiftValidation         *bool
	CapacityReservationSpecification *CapacityReservationSpecification
	DeletionProtection               *string
}

// VCpuCountRequest is the structure of that name in the model.
type VCpuCountRequest struct {
	Min *int64 `xml:"Min"`
	Max *int64 `xml:"Max"`
}

// WarmPoolConfiguration is the structure of that name in the model.
type WarmPoolConfiguration struct {
	MaxGroupPreparedCapacity *int64               `xml:"MaxGroupPreparedCapacity"`
	MinSize                  *int64               `xml:"MinSize"`
	PoolState                *string              `xml:"PoolState"`
	Status                   *string              `xml:"Status"`
	InstanceReusePolicy      *InstanceReusePolicy `xml:"InstanceReusePolicy"`
}

// AttachInstancesResult is the answer to AttachInstances, which says no more than that it succeeded.
type AttachInstancesResult struct{}

// CreateAutoScalingGroupResult is the answer to CreateAutoScalingGroup, which says no more than that it succeeded.
type CreateAutoScalingGroupResult struct{}

// CreateLaunchConfigurationResult is the answer to CreateLaunchConfiguration, which says no more than that it succeeded.
type CreateLaunchConfigurationResult struct{}

// CreateOrUpdateTagsResult is the answer to CreateOrUpdateTags, which says no more than that it succeeded.
type CreateOrUpdateTagsResult struct{}

// DeleteAutoScalingGroupResult is the answer to DeleteAutoScalingGroup, which says no more than that it succeeded.
type DeleteAutoScalingGroupResult struct{}

// DeleteLaunchConfigurationResult is the answer to DeleteLaunchConfiguration, which says no more than that it succeeded.
type DeleteLaunchConfigurationResult struct{}

// DeleteNotificationConfigurationResult is the answer to DeleteNotificationConfiguration, which says no more than that it succeeded.
type DeleteNotificationConfigurationResult struct{}

// DeletePolicyResult is the answer to DeletePolicy, which says no more than that it succeeded.
type DeletePolicyResult struct{}

// DeleteScheduledActionResult is the answer to DeleteScheduledAction, which says no more than that it succeeded.
type DeleteScheduledActionResult struct{}

// DeleteTagsResult is the answer to DeleteTags, which says no more than that it succeeded.
type DeleteTagsResult struct{}

// DisableMetricsCollectionResult is the answer to DisableMetricsCollection, which says no more than that it succeeded.
type DisableMetricsCollectionResult struct{}

// EnableMetricsCollectionResult is the answer to EnableMetricsCollection, which says no more than that it succeeded.
type EnableMetricsCollectionResult struct{}

// ExecutePolicyResult is the answer to ExecutePolicy, which says no more than that it succeeded.
type ExecutePolicyResult struct{}

// PutNotificationConfigurationResult is the answer to PutNotificationConfiguration, which says no more than that it succeeded.
type PutNotificationConfigurationResult struct{}

// PutScheduledUpdateGroupActionResult is the answer to PutScheduledUpdateGroupAction, which says no more than that it succeeded.
type PutScheduledUpdateGroupActionResult struct{}

// ResumeProcessesResult is the answer to ResumeProcesses, which says no more than that it succeeded.
type ResumeProcessesResult struct{}

// SetDesiredCapacityResult is the answer to SetDesiredCapacity, which says no more than that it succeeded.
type SetDesiredCapacityResult struct{}

// SetInstanceHealthResult is the answer to SetInstanceHealth, which says no more than that it succeeded.
type SetInstanceHealthResult struct{}

// SuspendProcessesResult is the answer to SuspendProcesses, which says no more than that it succeeded.
type SuspendProcessesResult struct{}

// UpdateAutoScalingGroupResult is the answer to UpdateAutoScalingGroup, which says no more than that it succeeded.
type UpdateAutoScalingGroupResult struct{}
