// Code generated from gen/models and gen/members/autoscaling.txt; DO NOT EDIT.

package autoscaling

import "github.com/micacloud/mica/controlplane/api/wire/xmlenc"

// AppendXML implements xmlenc.Appender.
func (v *AcceleratorCountRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<Min>", v.Min)
	b = xmlenc.Int(b, "<Max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AcceleratorTotalMemoryMiBRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<Min>", v.Min)
	b = xmlenc.Int(b, "<Max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ActivitiesType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Activities != nil {
		b = append(b, "<Activities>"...)
		for _, e := range v.Activities {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Activities>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Activity) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ActivityId>", v.ActivityId)
	b = xmlenc.String(b, "<AutoScalingGroupName>", v.AutoScalingGroupName)
	b = xmlenc.String(b, "<Description>", v.Description)
	b = xmlenc.String(b, "<Cause>", v.Cause)
	b = xmlenc.Time(b, "<StartTime>", v.StartTime)
	b = xmlenc.Time(b, "<EndTime>", v.EndTime)
	b = xmlenc.String(b, "<StatusCode>", v.StatusCode)
	b = xmlenc.String(b, "<StatusMessage>", v.StatusMessage)
	b = xmlenc.Int(b, "<Progress>", v.Progress)
	b = xmlenc.String(b, "<Details>", v.Details)
	b = xmlenc.String(b, "<AutoScalingGroupState>", v.AutoScalingGroupState)
	b = xmlenc.String(b, "<AutoScalingGroupARN>", v.AutoScalingGroupARN)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ActivityType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Activity != nil {
		b = append(b, "<Activity>"...)
		b = v.Activity.AppendXML(b)
		b = append(b, "</Activity>"...)
	}
	if v.Activities != nil {
		b = append(b, "<Activities>"...)
		for _, e := range v.Activities {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Activities>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AdjustmentType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AdjustmentType>", v.AdjustmentType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Alarm) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AlarmName>", v.AlarmName)
	b = xmlenc.String(b, "<AlarmARN>", v.AlarmARN)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AlarmSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Alarms != nil {
		b = append(b, "<Alarms>"...)
		for _, e := range v.Alarms {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Alarms>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachLoadBalancerTargetGroupsResultType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachTrafficSourcesResultType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AutoScalingGroup) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AutoScalingGroupName>", v.AutoScalingGroupName)
	b = xmlenc.String(b, "<AutoScalingGroupARN>", v.AutoScalingGroupARN)
	b = xmlenc.String(b, "<LaunchConfigurationName>", v.LaunchConfigurationName)
	if v.LaunchTemplate != nil {
		b = append(b, "<LaunchTemplate>"...)
		b = v.LaunchTemplate.AppendXML(b)
		b = append(b, "</LaunchTemplate>"...)
	}
	if v.MixedInstancesPolicy != nil {
		b = append(b, "<MixedInstancesPolicy>"...)
		b = v.MixedInstancesPolicy.AppendXML(b)
		b = append(b, "</MixedInstancesPolicy>"...)
	}
	b = xmlenc.Int(b, "<MinSize>", v.MinSize)
	b = xmlenc.Int(b, "<MaxSize>", v.MaxSize)
	b = xmlenc.Int(b, "<DesiredCapacity>", v.DesiredCapacity)
	b = xmlenc.Int(b, "<PredictedCapacity>", v.PredictedCapacity)
	b = xmlenc.Int(b, "<DefaultCooldown>", v.DefaultCooldown)
	if v.AvailabilityZones != nil {
		b = append(b, "<AvailabilityZones>"...)
		for _, e := range v.AvailabilityZones {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AvailabilityZones>"...)
	}
	if v.AvailabilityZoneIds != nil {
		b = append(b, "<AvailabilityZoneIds>"...)
		for _, e := range v.AvailabilityZoneIds {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AvailabilityZoneIds>"...)
	}
	if v.LoadBalancerNames != nil {
		b = append(b, "<LoadBalancerNames>"...)
		for _, e := range v.LoadBalancerNames {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</LoadBalancerNames>"...)
	}
	if v.TargetGroupARNs != nil {
		b = append(b, "<TargetGroupARNs>"...)
		for _, e := range v.TargetGroupARNs {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</TargetGroupARNs>"...)
	}
	b = xmlenc.String(b, "<HealthCheckType>", v.HealthCheckType)
	b = xmlenc.Int(b, "<HealthCheckGracePeriod>", v.HealthCheckGracePeriod)
	if v.Instances != nil {
		b = append(b, "<Instances>"...)
		for _, e := range v.Instances {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Instances>"...)
	}
	b = xmlenc.Time(b, "<CreatedTime>", v.CreatedTime)
	if v.SuspendedProcesses != nil {
		b = append(b, "<SuspendedProcesses>"...)
		for _, e := range v.SuspendedProcesses {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</SuspendedProcesses>"...)
	}
	b = xmlenc.String(b, "<PlacementGroup>", v.PlacementGroup)
	b = xmlenc.String(b, "<VPCZoneIdentifier>", v.VPCZoneIdentifier)
	if v.EnabledMetrics != nil {
		b = append(b, "<EnabledMetrics>"...)
		for _, e := range v.EnabledMetrics {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</EnabledMetrics>"...)
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	if v.TerminationPolicies != nil {
		b = append(b, "<TerminationPolicies>"...)
		for _, e := range v.TerminationPolicies {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</TerminationPolicies>"...)
	}
	b = xmlenc.Bool(b, "<NewInstancesProtectedFromScaleIn>", v.NewInstancesProtectedFromScaleIn)
	b = xmlenc.String(b, "<ServiceLinkedRoleARN>", v.ServiceLinkedRoleARN)
	b = xmlenc.Int(b, "<MaxInstanceLifetime>", v.MaxInstanceLifetime)
	b = xmlenc.Bool(b, "<CapacityRebalance>", v.CapacityRebalance)
	if v.WarmPoolConfiguration != nil {
		b = append(b, "<WarmPoolConfiguration>"...)
		b = v.WarmPoolConfiguration.AppendXML(b)
		b = append(b, "</WarmPoolConfiguration>"...)
	}
	b = xmlenc.Int(b, "<WarmPoolSize>", v.WarmPoolSize)
	b = xmlenc.String(b, "<Context>", v.Context)
	b = xmlenc.String(b, "<DesiredCapacityType>", v.DesiredCapacityType)
	b = xmlenc.Int(b, "<DefaultInstanceWarmup>", v.DefaultInstanceWarmup)
	if v.TrafficSources != nil {
		b = append(b, "<TrafficSources>"...)
		for _, e := range v.TrafficSources {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TrafficSources>"...)
	}
	if v.InstanceMaintenancePolicy != nil {
		b = append(b, "<InstanceMaintenancePolicy>"...)
		b = v.InstanceMaintenancePolicy.AppendXML(b)
		b = append(b, "</InstanceMaintenancePolicy>"...)
	}
	b = xmlenc.String(b, "<DeletionProtection>", v.DeletionProtection)
	if v.AvailabilityZoneDistribution != nil {
		b = append(b, "<AvailabilityZoneDistribution>"...)
		b = v.AvailabilityZoneDistribution.AppendXML(b)
		b = append(b, "</AvailabilityZoneDistribution>"...)
	}
	if v.AvailabilityZoneImpairmentPolicy != nil {
		b = append(b, "<AvailabilityZoneImpairmentPolicy>"...)
		b = v.AvailabilityZoneImpairmentPolicy.AppendXML(b)
		b = append(b, "</AvailabilityZoneImpairmentPolicy>"...)
	}
	if v.CapacityReservationSpecification != nil {
		b = append(b, "<CapacityReservationSpecification>"...)
		b = v.CapacityReservationSpecification.AppendXML(b)
		b = append(b, "</CapacityReservationSpecification>"...)
	}
	if v.InstanceLifecyclePolicy != nil {
		b = append(b, "<InstanceLifecyclePolicy>"...)
		b = v.InstanceLifecyclePolicy.AppendXML(b)
		b = append(b, "</InstanceLifecyclePolicy>"...)
	}
	if v.Operator != nil {
		b = append(b, "<Operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</Operator>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AutoScalingGroupsType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AutoScalingGroups != nil {
		b = append(b, "<AutoScalingGroups>"...)
		for _, e := range v.AutoScalingGroups {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AutoScalingGroups>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AutoScalingInstanceDetails) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<InstanceId>", v.InstanceId)
	b = xmlenc.String(b, "<InstanceType>", v.InstanceType)
	b = xmlenc.String(b, "<AutoScalingGroupName>", v.AutoScalingGroupName)
	b = xmlenc.String(b, "<AvailabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<AvailabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<LifecycleState>", v.LifecycleState)
	b = xmlenc.String(b, "<HealthStatus>", v.HealthStatus)
	b = xmlenc.String(b, "<LaunchConfigurationName>", v.LaunchConfigurationName)
	if v.LaunchTemplate != nil {
		b = append(b, "<LaunchTemplate>"...)
		b = v.LaunchTemplate.AppendXML(b)
		b = append(b, "</LaunchTemplate>"...)
	}
	b = xmlenc.String(b, "<ImageId>", v.ImageId)
	b = xmlenc.Bool(b, "<ProtectedFromScaleIn>", v.ProtectedFromScaleIn)
	b = xmlenc.String(b, "<WeightedCapacity>", v.WeightedCapacity)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AutoScalingInstancesType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AutoScalingInstances != nil {
		b = append(b, "<AutoScalingInstances>"...)
		for _, e := range v.AutoScalingInstances {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AutoScalingInstances>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AvailabilityZoneDistribution) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<CapacityDistributionStrategy>", v.CapacityDistributionStrategy)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AvailabilityZoneImpairmentPolicy) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<ZonalShiftEnabled>", v.ZonalShiftEnabled)
	b = xmlenc.String(b, "<ImpairedZoneHealthCheckBehavior>", v.ImpairedZoneHealthCheckBehavior)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *BaselineEbsBandwidthMbpsRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<Min>", v.Min)
	b = xmlenc.Int(b, "<Max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *BaselinePerformanceFactorsRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Cpu != nil {
		b = append(b, "<Cpu>"...)
		b = v.Cpu.AppendXML(b)
		b = append(b, "</Cpu>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *BatchDeleteScheduledActionAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.FailedScheduledActions != nil {
		b = append(b, "<FailedScheduledActions>"...)
		for _, e := range v.FailedScheduledActions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</FailedScheduledActions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *BatchPutScheduledUpdateGroupActionAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.FailedScheduledUpdateGroupActions != nil {
		b = append(b, "<FailedScheduledUpdateGroupActions>"...)
		for _, e := range v.FailedScheduledUpdateGroupActions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</FailedScheduledUpdateGroupActions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *BlockDeviceMapping) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<VirtualName>", v.VirtualName)
	b = xmlenc.String(b, "<DeviceName>", v.DeviceName)
	if v.Ebs != nil {
		b = append(b, "<Ebs>"...)
		b = v.Ebs.AppendXML(b)
		b = append(b, "</Ebs>"...)
	}
	b = xmlenc.Bool(b, "<NoDevice>", v.NoDevice)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CancelInstanceRefreshAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<InstanceRefreshId>", v.InstanceRefreshId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityForecast) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Timestamps != nil {
		b = append(b, "<Timestamps>"...)
		for _, e := range v.Timestamps {
			b = xmlenc.Time(b, "<member>", &e)
		}
		b = append(b, "</Timestamps>"...)
	}
	if v.Values != nil {
		b = append(b, "<Values>"...)
		for _, e := range v.Values {
			b = xmlenc.Float(b, "<member>", &e)
		}
		b = append(b, "</Values>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityReservationSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<CapacityReservationPreference>", v.CapacityReservationPreference)
	if v.CapacityReservationTarget != nil {
		b = append(b, "<CapacityReservationTarget>"...)
		b = v.CapacityReservationTarget.AppendXML(b)
		b = append(b, "</CapacityReservationTarget>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityReservationTarget) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.CapacityReservationIds != nil {
		b = append(b, "<CapacityReservationIds>"...)
		for _, e := range v.CapacityReservationIds {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</CapacityReservationIds>"...)
	}
	if v.CapacityReservationResourceGroupArns != nil {
		b = append(b, "<CapacityReservationResourceGroupArns>"...)
		for _, e := range v.CapacityReservationResourceGroupArns {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</CapacityReservationResourceGroupArns>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CompleteLifecycleActionAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CpuPerformanceFactorRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.References != nil {
		b = append(b, "<Reference>"...)
		for _, e := range v.References {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</Reference>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CustomizedMetricSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<MetricName>", v.MetricName)
	b = xmlenc.String(b, "<Namespace>", v.Namespace)
	if v.Dimensions != nil {
		b = append(b, "<Dimensions>"...)
		for _, e := range v.Dimensions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Dimensions>"...)
	}
	b = xmlenc.String(b, "<Statistic>", v.Statistic)
	b = xmlenc.String(b, "<Unit>", v.Unit)
	b = xmlenc.Int(b, "<Period>", v.Period)
	if v.Metrics != nil {
		b = append(b, "<Metrics>"...)
		for _, e := range v.Metrics {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Metrics>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteLifecycleHookAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteWarmPoolAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAccountLimitsAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<MaxNumberOfAutoScalingGroups>", v.MaxNumberOfAutoScalingGroups)
	b = xmlenc.Int(b, "<MaxNumberOfLaunchConfigurations>", v.MaxNumberOfLaunchConfigurations)
	b = xmlenc.Int(b, "<NumberOfAutoScalingGroups>", v.NumberOfAutoScalingGroups)
	b = xmlenc.Int(b, "<NumberOfLaunchConfigurations>", v.NumberOfLaunchConfigurations)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAdjustmentTypesAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AdjustmentTypes != nil {
		b = append(b, "<AdjustmentTypes>"...)
		for _, e := range v.AdjustmentTypes {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AdjustmentTypes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAutoScalingNotificationTypesAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AutoScalingNotificationTypes != nil {
		b = append(b, "<AutoScalingNotificationTypes>"...)
		for _, e := range v.AutoScalingNotificationTypes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AutoScalingNotificationTypes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeInstanceRefreshesAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceRefreshes != nil {
		b = append(b, "<InstanceRefreshes>"...)
		for _, e := range v.InstanceRefreshes {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</InstanceRefreshes>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeLifecycleHookTypesAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LifecycleHookTypes != nil {
		b = append(b, "<LifecycleHookTypes>"...)
		for _, e := range v.LifecycleHookTypes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</LifecycleHookTypes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeLifecycleHooksAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LifecycleHooks != nil {
		b = append(b, "<LifecycleHooks>"...)
		for _, e := range v.LifecycleHooks {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</LifecycleHooks>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeLoadBalancerTargetGroupsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LoadBalancerTargetGroups != nil {
		b = append(b, "<LoadBalancerTargetGroups>"...)
		for _, e := range v.LoadBalancerTargetGroups {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</LoadBalancerTargetGroups>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeLoadBalancersResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LoadBalancers != nil {
		b = append(b, "<LoadBalancers>"...)
		for _, e := range v.LoadBalancers {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</LoadBalancers>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeMetricCollectionTypesAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Metrics != nil {
		b = append(b, "<Metrics>"...)
		for _, e := range v.Metrics {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Metrics>"...)
	}
	if v.Granularities != nil {
		b = append(b, "<Granularities>"...)
		for _, e := range v.Granularities {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Granularities>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeNotificationConfigurationsAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.NotificationConfigurations != nil {
		b = append(b, "<NotificationConfigurations>"...)
		for _, e := range v.NotificationConfigurations {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</NotificationConfigurations>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTerminationPolicyTypesAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TerminationPolicyTypes != nil {
		b = append(b, "<TerminationPolicyTypes>"...)
		for _, e := range v.TerminationPolicyTypes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</TerminationPolicyTypes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTrafficSourcesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficSources != nil {
		b = append(b, "<TrafficSources>"...)
		for _, e := range v.TrafficSources {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</TrafficSources>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeWarmPoolAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.WarmPoolConfiguration != nil {
		b = append(b, "<WarmPoolConfiguration>"...)
		b = v.WarmPoolConfiguration.AppendXML(b)
		b = append(b, "</WarmPoolConfiguration>"...)
	}
	if v.Instances != nil {
		b = append(b, "<Instances>"...)
		for _, e := range v.Instances {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Instances>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DesiredConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplate != nil {
		b = append(b, "<LaunchTemplate>"...)
		b = v.LaunchTemplate.AppendXML(b)
		b = append(b, "</LaunchTemplate>"...)
	}
	if v.MixedInstancesPolicy != nil {
		b = append(b, "<MixedInstancesPolicy>"...)
		b = v.MixedInstancesPolicy.AppendXML(b)
		b = append(b, "</MixedInstancesPolicy>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DetachInstancesAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Activities != nil {
		b = append(b, "<Activities>"...)
		for _, e := range v.Activities {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Activities>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DetachLoadBalancerTargetGroupsResultType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DetachTrafficSourcesResultType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DistributionSegment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TargetCapacityTypes != nil {
		b = append(b, "<TargetCapacityTypes>"...)
		for _, e := range v.TargetCapacityTypes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</TargetCapacityTypes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ebs) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<SnapshotId>", v.SnapshotId)
	b = xmlenc.Int(b, "<VolumeSize>", v.VolumeSize)
	b = xmlenc.String(b, "<VolumeType>", v.VolumeType)
	b = xmlenc.Bool(b, "<DeleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.Int(b, "<Iops>", v.Iops)
	b = xmlenc.Bool(b, "<Encrypted>", v.Encrypted)
	b = xmlenc.Int(b, "<Throughput>", v.Throughput)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnabledMetric) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Metric>", v.Metric)
	b = xmlenc.String(b, "<Granularity>", v.Granularity)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnterStandbyAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Activities != nil {
		b = append(b, "<Activities>"...)
		for _, e := range v.Activities {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Activities>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ExitStandbyAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Activities != nil {
		b = append(b, "<Activities>"...)
		for _, e := range v.Activities {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Activities>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FailedScheduledUpdateGroupActionRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ScheduledActionName>", v.ScheduledActionName)
	b = xmlenc.String(b, "<ErrorCode>", v.ErrorCode)
	b = xmlenc.String(b, "<ErrorMessage>", v.ErrorMessage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetPredictiveScalingForecastAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LoadForecast != nil {
		b = append(b, "<LoadForecast>"...)
		for _, e := range v.LoadForecast {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</LoadForecast>"...)
	}
	if v.CapacityForecast != nil {
		b = append(b, "<CapacityForecast>"...)
		b = v.CapacityForecast.AppendXML(b)
		b = append(b, "</CapacityForecast>"...)
	}
	b = xmlenc.Time(b, "<UpdateTime>", v.UpdateTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Instance) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<InstanceId>", v.InstanceId)
	b = xmlenc.String(b, "<InstanceType>", v.InstanceType)
	b = xmlenc.String(b, "<AvailabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<AvailabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<LifecycleState>", v.LifecycleState)
	b = xmlenc.String(b, "<HealthStatus>", v.HealthStatus)
	b = xmlenc.String(b, "<LaunchConfigurationName>", v.LaunchConfigurationName)
	if v.LaunchTemplate != nil {
		b = append(b, "<LaunchTemplate>"...)
		b = v.LaunchTemplate.AppendXML(b)
		b = append(b, "</LaunchTemplate>"...)
	}
	b = xmlenc.String(b, "<ImageId>", v.ImageId)
	b = xmlenc.Bool(b, "<ProtectedFromScaleIn>", v.ProtectedFromScaleIn)
	b = xmlenc.String(b, "<WeightedCapacity>", v.WeightedCapacity)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceLifecyclePolicy) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.RetentionTriggers != nil {
		b = append(b, "<RetentionTriggers>"...)
		b = v.RetentionTriggers.AppendXML(b)
		b = append(b, "</RetentionTriggers>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceMaintenancePolicy) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<MinHealthyPercentage>", v.MinHealthyPercentage)
	b = xmlenc.Int(b, "<MaxHealthyPercentage>", v.MaxHealthyPercentage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceMetadataOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<HttpTokens>", v.HttpTokens)
	b = xmlenc.Int(b, "<HttpPutResponseHopLimit>", v.HttpPutResponseHopLimit)
	b = xmlenc.String(b, "<HttpEndpoint>", v.HttpEndpoint)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceMonitoring) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<Enabled>", v.Enabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceRefresh) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<InstanceRefreshId>", v.InstanceRefreshId)
	b = xmlenc.String(b, "<AutoScalingGroupName>", v.AutoScalingGroupName)
	b = xmlenc.String(b, "<Status>", v.Status)
	b = xmlenc.String(b, "<StatusReason>", v.StatusReason)
	b = xmlenc.Time(b, "<StartTime>", v.StartTime)
	b = xmlenc.Time(b, "<EndTime>", v.EndTime)
	b = xmlenc.Int(b, "<PercentageComplete>", v.PercentageComplete)
	b = xmlenc.Int(b, "<InstancesToUpdate>", v.InstancesToUpdate)
	if v.ProgressDetails != nil {
		b = append(b, "<ProgressDetails>"...)
		b = v.ProgressDetails.AppendXML(b)
		b = append(b, "</ProgressDetails>"...)
	}
	if v.Preferences != nil {
		b = append(b, "<Preferences>"...)
		b = v.Preferences.AppendXML(b)
		b = append(b, "</Preferences>"...)
	}
	if v.DesiredConfiguration != nil {
		b = append(b, "<DesiredConfiguration>"...)
		b = v.DesiredConfiguration.AppendXML(b)
		b = append(b, "</DesiredConfiguration>"...)
	}
	if v.RollbackDetails != nil {
		b = append(b, "<RollbackDetails>"...)
		b = v.RollbackDetails.AppendXML(b)
		b = append(b, "</RollbackDetails>"...)
	}
	b = xmlenc.String(b, "<Strategy>", v.Strategy)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceRefreshLivePoolProgress) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<PercentageComplete>", v.PercentageComplete)
	b = xmlenc.Int(b, "<InstancesToUpdate>", v.InstancesToUpdate)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceRefreshProgressDetails) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LivePoolProgress != nil {
		b = append(b, "<LivePoolProgress>"...)
		b = v.LivePoolProgress.AppendXML(b)
		b = append(b, "</LivePoolProgress>"...)
	}
	if v.WarmPoolProgress != nil {
		b = append(b, "<WarmPoolProgress>"...)
		b = v.WarmPoolProgress.AppendXML(b)
		b = append(b, "</WarmPoolProgress>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceRefreshWarmPoolProgress) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<PercentageComplete>", v.PercentageComplete)
	b = xmlenc.Int(b, "<InstancesToUpdate>", v.InstancesToUpdate)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceRequirements) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VCpuCount != nil {
		b = append(b, "<VCpuCount>"...)
		b = v.VCpuCount.AppendXML(b)
		b = append(b, "</VCpuCount>"...)
	}
	if v.MemoryMiB != nil {
		b = append(b, "<MemoryMiB>"...)
		b = v.MemoryMiB.AppendXML(b)
		b = append(b, "</MemoryMiB>"...)
	}
	if v.CpuManufacturers != nil {
		b = append(b, "<CpuManufacturers>"...)
		for _, e := range v.CpuManufacturers {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</CpuManufacturers>"...)
	}
	if v.MemoryGiBPerVCpu != nil {
		b = append(b, "<MemoryGiBPerVCpu>"...)
		b = v.MemoryGiBPerVCpu.AppendXML(b)
		b = append(b, "</MemoryGiBPerVCpu>"...)
	}
	if v.ExcludedInstanceTypes != nil {
		b = append(b, "<ExcludedInstanceTypes>"...)
		for _, e := range v.ExcludedInstanceTypes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</ExcludedInstanceTypes>"...)
	}
	if v.InstanceGenerations != nil {
		b = append(b, "<InstanceGenerations>"...)
		for _, e := range v.InstanceGenerations {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</InstanceGenerations>"...)
	}
	b = xmlenc.Int(b, "<SpotMaxPricePercentageOverLowestPrice>", v.SpotMaxPricePercentageOverLowestPrice)
	b = xmlenc.Int(b, "<MaxSpotPriceAsPercentageOfOptimalOnDemandPrice>", v.MaxSpotPriceAsPercentageOfOptimalOnDemandPrice)
	b = xmlenc.Int(b, "<OnDemandMaxPricePercentageOverLowestPrice>", v.OnDemandMaxPricePercentageOverLowestPrice)
	b = xmlenc.String(b, "<BareMetal>", v.BareMetal)
	b = xmlenc.String(b, "<BurstablePerformance>", v.BurstablePerformance)
	b = xmlenc.Bool(b, "<RequireHibernateSupport>", v.RequireHibernateSupport)
	if v.NetworkInterfaceCount != nil {
		b = append(b, "<NetworkInterfaceCount>"...)
		b = v.NetworkInterfaceCount.AppendXML(b)
		b = append(b, "</NetworkInterfaceCount>"...)
	}
	b = xmlenc.String(b, "<LocalStorage>", v.LocalStorage)
	if v.LocalStorageTypes != nil {
		b = append(b, "<LocalStorageTypes>"...)
		for _, e := range v.LocalStorageTypes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</LocalStorageTypes>"...)
	}
	if v.TotalLocalStorageGB != nil {
		b = append(b, "<TotalLocalStorageGB>"...)
		b = v.TotalLocalStorageGB.AppendXML(b)
		b = append(b, "</TotalLocalStorageGB>"...)
	}
	if v.BaselineEbsBandwidthMbps != nil {
		b = append(b, "<BaselineEbsBandwidthMbps>"...)
		b = v.BaselineEbsBandwidthMbps.AppendXML(b)
		b = append(b, "</BaselineEbsBandwidthMbps>"...)
	}
	if v.AcceleratorTypes != nil {
		b = append(b, "<AcceleratorTypes>"...)
		for _, e := range v.AcceleratorTypes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AcceleratorTypes>"...)
	}
	if v.AcceleratorCount != nil {
		b = append(b, "<AcceleratorCount>"...)
		b = v.AcceleratorCount.AppendXML(b)
		b = append(b, "</AcceleratorCount>"...)
	}
	if v.AcceleratorManufacturers != nil {
		b = append(b, "<AcceleratorManufacturers>"...)
		for _, e := range v.AcceleratorManufacturers {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AcceleratorManufacturers>"...)
	}
	if v.AcceleratorNames != nil {
		b = append(b, "<AcceleratorNames>"...)
		for _, e := range v.AcceleratorNames {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AcceleratorNames>"...)
	}
	if v.AcceleratorTotalMemoryMiB != nil {
		b = append(b, "<AcceleratorTotalMemoryMiB>"...)
		b = v.AcceleratorTotalMemoryMiB.AppendXML(b)
		b = append(b, "</AcceleratorTotalMemoryMiB>"...)
	}
	if v.NetworkBandwidthGbps != nil {
		b = append(b, "<NetworkBandwidthGbps>"...)
		b = v.NetworkBandwidthGbps.AppendXML(b)
		b = append(b, "</NetworkBandwidthGbps>"...)
	}
	if v.AllowedInstanceTypes != nil {
		b = append(b, "<AllowedInstanceTypes>"...)
		for _, e := range v.AllowedInstanceTypes {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AllowedInstanceTypes>"...)
	}
	if v.BaselinePerformanceFactors != nil {
		b = append(b, "<BaselinePerformanceFactors>"...)
		b = v.BaselinePerformanceFactors.AppendXML(b)
		b = append(b, "</BaselinePerformanceFactors>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceReusePolicy) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<ReuseOnScaleIn>", v.ReuseOnScaleIn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstancesDistribution) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<OnDemandAllocationStrategy>", v.OnDemandAllocationStrategy)
	b = xmlenc.Int(b, "<OnDemandBaseCapacity>", v.OnDemandBaseCapacity)
	b = xmlenc.Int(b, "<OnDemandPercentageAboveBaseCapacity>", v.OnDemandPercentageAboveBaseCapacity)
	b = xmlenc.String(b, "<SpotAllocationStrategy>", v.SpotAllocationStrategy)
	b = xmlenc.Int(b, "<SpotInstancePools>", v.SpotInstancePools)
	b = xmlenc.String(b, "<SpotMaxPrice>", v.SpotMaxPrice)
	if v.DistributionSegments != nil {
		b = append(b, "<DistributionSegments>"...)
		for _, e := range v.DistributionSegments {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</DistributionSegments>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<LaunchConfigurationName>", v.LaunchConfigurationName)
	b = xmlenc.String(b, "<LaunchConfigurationARN>", v.LaunchConfigurationARN)
	b = xmlenc.String(b, "<ImageId>", v.ImageId)
	b = xmlenc.String(b, "<KeyName>", v.KeyName)
	if v.SecurityGroups != nil {
		b = append(b, "<SecurityGroups>"...)
		for _, e := range v.SecurityGroups {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</SecurityGroups>"...)
	}
	b = xmlenc.String(b, "<ClassicLinkVPCId>", v.ClassicLinkVPCId)
	if v.ClassicLinkVPCSecurityGroups != nil {
		b = append(b, "<ClassicLinkVPCSecurityGroups>"...)
		for _, e := range v.ClassicLinkVPCSecurityGroups {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</ClassicLinkVPCSecurityGroups>"...)
	}
	b = xmlenc.String(b, "<UserData>", v.UserData)
	b = xmlenc.String(b, "<InstanceType>", v.InstanceType)
	b = xmlenc.String(b, "<KernelId>", v.KernelId)
	b = xmlenc.String(b, "<RamdiskId>", v.RamdiskId)
	if v.BlockDeviceMappings != nil {
		b = append(b, "<BlockDeviceMappings>"...)
		for _, e := range v.BlockDeviceMappings {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</BlockDeviceMappings>"...)
	}
	if v.InstanceMonitoring != nil {
		b = append(b, "<InstanceMonitoring>"...)
		b = v.InstanceMonitoring.AppendXML(b)
		b = append(b, "</InstanceMonitoring>"...)
	}
	b = xmlenc.String(b, "<SpotPrice>", v.SpotPrice)
	b = xmlenc.String(b, "<IamInstanceProfile>", v.IamInstanceProfile)
	b = xmlenc.Time(b, "<CreatedTime>", v.CreatedTime)
	b = xmlenc.Bool(b, "<EbsOptimized>", v.EbsOptimized)
	b = xmlenc.Bool(b, "<AssociatePublicIpAddress>", v.AssociatePublicIpAddress)
	b = xmlenc.String(b, "<PlacementTenancy>", v.PlacementTenancy)
	if v.MetadataOptions != nil {
		b = append(b, "<MetadataOptions>"...)
		b = v.MetadataOptions.AppendXML(b)
		b = append(b, "</MetadataOptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchConfigurationsType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchConfigurations != nil {
		b = append(b, "<LaunchConfigurations>"...)
		for _, e := range v.LaunchConfigurations {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</LaunchConfigurations>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplate) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplateSpecification != nil {
		b = append(b, "<LaunchTemplateSpecification>"...)
		b = v.LaunchTemplateSpecification.AppendXML(b)
		b = append(b, "</LaunchTemplateSpecification>"...)
	}
	if v.Overrides != nil {
		b = append(b, "<Overrides>"...)
		for _, e := range v.Overrides {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Overrides>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateOverrides) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<InstanceType>", v.InstanceType)
	b = xmlenc.String(b, "<WeightedCapacity>", v.WeightedCapacity)
	if v.LaunchTemplateSpecification != nil {
		b = append(b, "<LaunchTemplateSpecification>"...)
		b = v.LaunchTemplateSpecification.AppendXML(b)
		b = append(b, "</LaunchTemplateSpecification>"...)
	}
	if v.InstanceRequirements != nil {
		b = append(b, "<InstanceRequirements>"...)
		b = v.InstanceRequirements.AppendXML(b)
		b = append(b, "</InstanceRequirements>"...)
	}
	b = xmlenc.String(b, "<ImageId>", v.ImageId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<LaunchTemplateId>", v.LaunchTemplateId)
	b = xmlenc.String(b, "<LaunchTemplateName>", v.LaunchTemplateName)
	b = xmlenc.String(b, "<Version>", v.Version)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LifecycleHook) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<LifecycleHookName>", v.LifecycleHookName)
	b = xmlenc.String(b, "<AutoScalingGroupName>", v.AutoScalingGroupName)
	b = xmlenc.String(b, "<LifecycleTransition>", v.LifecycleTransition)
	b = xmlenc.String(b, "<NotificationTargetARN>", v.NotificationTargetARN)
	b = xmlenc.String(b, "<RoleARN>", v.RoleARN)
	b = xmlenc.String(b, "<NotificationMetadata>", v.NotificationMetadata)
	b = xmlenc.Int(b, "<HeartbeatTimeout>", v.HeartbeatTimeout)
	b = xmlenc.Int(b, "<GlobalTimeout>", v.GlobalTimeout)
	b = xmlenc.String(b, "<DefaultResult>", v.DefaultResult)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LoadBalancerState) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<LoadBalancerName>", v.LoadBalancerName)
	b = xmlenc.String(b, "<State>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LoadBalancerTargetGroupState) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<LoadBalancerTargetGroupARN>", v.LoadBalancerTargetGroupARN)
	b = xmlenc.String(b, "<State>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LoadForecast) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Timestamps != nil {
		b = append(b, "<Timestamps>"...)
		for _, e := range v.Timestamps {
			b = xmlenc.Time(b, "<member>", &e)
		}
		b = append(b, "</Timestamps>"...)
	}
	if v.Values != nil {
		b = append(b, "<Values>"...)
		for _, e := range v.Values {
			b = xmlenc.Float(b, "<member>", &e)
		}
		b = append(b, "</Values>"...)
	}
	if v.MetricSpecification != nil {
		b = append(b, "<MetricSpecification>"...)
		b = v.MetricSpecification.AppendXML(b)
		b = append(b, "</MetricSpecification>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MemoryGiBPerVCpuRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Float(b, "<Min>", v.Min)
	b = xmlenc.Float(b, "<Max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MemoryMiBRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<Min>", v.Min)
	b = xmlenc.Int(b, "<Max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Metric) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Namespace>", v.Namespace)
	b = xmlenc.String(b, "<MetricName>", v.MetricName)
	if v.Dimensions != nil {
		b = append(b, "<Dimensions>"...)
		for _, e := range v.Dimensions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Dimensions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MetricCollectionType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Metric>", v.Metric)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MetricDataQuery) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<Expression>", v.Expression)
	if v.MetricStat != nil {
		b = append(b, "<MetricStat>"...)
		b = v.MetricStat.AppendXML(b)
		b = append(b, "</MetricStat>"...)
	}
	b = xmlenc.String(b, "<Label>", v.Label)
	b = xmlenc.Bool(b, "<ReturnData>", v.ReturnData)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MetricDimension) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MetricGranularityType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Granularity>", v.Granularity)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MetricStat) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Metric != nil {
		b = append(b, "<Metric>"...)
		b = v.Metric.AppendXML(b)
		b = append(b, "</Metric>"...)
	}
	b = xmlenc.String(b, "<Stat>", v.Stat)
	b = xmlenc.String(b, "<Unit>", v.Unit)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MixedInstancesPolicy) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplate != nil {
		b = append(b, "<LaunchTemplate>"...)
		b = v.LaunchTemplate.AppendXML(b)
		b = append(b, "</LaunchTemplate>"...)
	}
	if v.InstancesDistribution != nil {
		b = append(b, "<InstancesDistribution>"...)
		b = v.InstancesDistribution.AppendXML(b)
		b = append(b, "</InstancesDistribution>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkBandwidthGbpsRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Float(b, "<Min>", v.Min)
	b = xmlenc.Float(b, "<Max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkInterfaceCountRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<Min>", v.Min)
	b = xmlenc.Int(b, "<Max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NotificationConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AutoScalingGroupName>", v.AutoScalingGroupName)
	b = xmlenc.String(b, "<TopicARN>", v.TopicARN)
	b = xmlenc.String(b, "<NotificationType>", v.NotificationType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Operator) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Principal>", v.Principal)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PerformanceFactorReferenceRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<InstanceFamily>", v.InstanceFamily)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PoliciesType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ScalingPolicies != nil {
		b = append(b, "<ScalingPolicies>"...)
		for _, e := range v.ScalingPolicies {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</ScalingPolicies>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PolicyARNType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PolicyARN>", v.PolicyARN)
	if v.Alarms != nil {
		b = append(b, "<Alarms>"...)
		for _, e := range v.Alarms {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Alarms>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PredefinedMetricSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PredefinedMetricType>", v.PredefinedMetricType)
	b = xmlenc.String(b, "<ResourceLabel>", v.ResourceLabel)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PredictiveScalingConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.MetricSpecifications != nil {
		b = append(b, "<MetricSpecifications>"...)
		for _, e := range v.MetricSpecifications {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</MetricSpecifications>"...)
	}
	b = xmlenc.String(b, "<Mode>", v.Mode)
	b = xmlenc.Int(b, "<SchedulingBufferTime>", v.SchedulingBufferTime)
	b = xmlenc.String(b, "<MaxCapacityBreachBehavior>", v.MaxCapacityBreachBehavior)
	b = xmlenc.Int(b, "<MaxCapacityBuffer>", v.MaxCapacityBuffer)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PredictiveScalingCustomizedCapacityMetric) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.MetricDataQueries != nil {
		b = append(b, "<MetricDataQueries>"...)
		for _, e := range v.MetricDataQueries {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</MetricDataQueries>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PredictiveScalingCustomizedLoadMetric) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.MetricDataQueries != nil {
		b = append(b, "<MetricDataQueries>"...)
		for _, e := range v.MetricDataQueries {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</MetricDataQueries>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PredictiveScalingCustomizedScalingMetric) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.MetricDataQueries != nil {
		b = append(b, "<MetricDataQueries>"...)
		for _, e := range v.MetricDataQueries {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</MetricDataQueries>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PredictiveScalingMetricSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Float(b, "<TargetValue>", v.TargetValue)
	if v.PredefinedMetricPairSpecification != nil {
		b = append(b, "<PredefinedMetricPairSpecification>"...)
		b = v.PredefinedMetricPairSpecification.AppendXML(b)
		b = append(b, "</PredefinedMetricPairSpecification>"...)
	}
	if v.PredefinedScalingMetricSpecification != nil {
		b = append(b, "<PredefinedScalingMetricSpecification>"...)
		b = v.PredefinedScalingMetricSpecification.AppendXML(b)
		b = append(b, "</PredefinedScalingMetricSpecification>"...)
	}
	if v.PredefinedLoadMetricSpecification != nil {
		b = append(b, "<PredefinedLoadMetricSpecification>"...)
		b = v.PredefinedLoadMetricSpecification.AppendXML(b)
		b = append(b, "</PredefinedLoadMetricSpecification>"...)
	}
	if v.CustomizedScalingMetricSpecification != nil {
		b = append(b, "<CustomizedScalingMetricSpecification>"...)
		b = v.CustomizedScalingMetricSpecification.AppendXML(b)
		b = append(b, "</CustomizedScalingMetricSpecification>"...)
	}
	if v.CustomizedLoadMetricSpecification != nil {
		b = append(b, "<CustomizedLoadMetricSpecification>"...)
		b = v.CustomizedLoadMetricSpecification.AppendXML(b)
		b = append(b, "</CustomizedLoadMetricSpecification>"...)
	}
	if v.CustomizedCapacityMetricSpecification != nil {
		b = append(b, "<CustomizedCapacityMetricSpecification>"...)
		b = v.CustomizedCapacityMetricSpecification.AppendXML(b)
		b = append(b, "</CustomizedCapacityMetricSpecification>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PredictiveScalingPredefinedLoadMetric) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PredefinedMetricType>", v.PredefinedMetricType)
	b = xmlenc.String(b, "<ResourceLabel>", v.ResourceLabel)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PredictiveScalingPredefinedMetricPair) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PredefinedMetricType>", v.PredefinedMetricType)
	b = xmlenc.String(b, "<ResourceLabel>", v.ResourceLabel)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PredictiveScalingPredefinedScalingMetric) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PredefinedMetricType>", v.PredefinedMetricType)
	b = xmlenc.String(b, "<ResourceLabel>", v.ResourceLabel)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ProcessType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ProcessName>", v.ProcessName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ProcessesType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Processes != nil {
		b = append(b, "<Processes>"...)
		for _, e := range v.Processes {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Processes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutLifecycleHookAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutWarmPoolAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RecordLifecycleActionHeartbeatAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RefreshPreferences) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<MinHealthyPercentage>", v.MinHealthyPercentage)
	b = xmlenc.Int(b, "<InstanceWarmup>", v.InstanceWarmup)
	if v.CheckpointPercentages != nil {
		b = append(b, "<CheckpointPercentages>"...)
		for _, e := range v.CheckpointPercentages {
			b = xmlenc.Int(b, "<member>", &e)
		}
		b = append(b, "</CheckpointPercentages>"...)
	}
	b = xmlenc.Int(b, "<CheckpointDelay>", v.CheckpointDelay)
	b = xmlenc.Bool(b, "<SkipMatching>", v.SkipMatching)
	b = xmlenc.Bool(b, "<AutoRollback>", v.AutoRollback)
	b = xmlenc.String(b, "<ScaleInProtectedInstances>", v.ScaleInProtectedInstances)
	b = xmlenc.String(b, "<StandbyInstances>", v.StandbyInstances)
	if v.AlarmSpecification != nil {
		b = append(b, "<AlarmSpecification>"...)
		b = v.AlarmSpecification.AppendXML(b)
		b = append(b, "</AlarmSpecification>"...)
	}
	b = xmlenc.Int(b, "<MaxHealthyPercentage>", v.MaxHealthyPercentage)
	b = xmlenc.Int(b, "<BakeTime>", v.BakeTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RetentionTriggers) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<TerminateHookAbandon>", v.TerminateHookAbandon)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RollbackDetails) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<RollbackReason>", v.RollbackReason)
	b = xmlenc.Time(b, "<RollbackStartTime>", v.RollbackStartTime)
	b = xmlenc.Int(b, "<PercentageCompleteOnRollback>", v.PercentageCompleteOnRollback)
	b = xmlenc.Int(b, "<InstancesToUpdateOnRollback>", v.InstancesToUpdateOnRollback)
	if v.ProgressDetailsOnRollback != nil {
		b = append(b, "<ProgressDetailsOnRollback>"...)
		b = v.ProgressDetailsOnRollback.AppendXML(b)
		b = append(b, "</ProgressDetailsOnRollback>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RollbackInstanceRefreshAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<InstanceRefreshId>", v.InstanceRefreshId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ScalingPolicy) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AutoScalingGroupName>", v.AutoScalingGroupName)
	b = xmlenc.String(b, "<PolicyName>", v.PolicyName)
	b = xmlenc.String(b, "<PolicyARN>", v.PolicyARN)
	b = xmlenc.String(b, "<PolicyType>", v.PolicyType)
	b = xmlenc.String(b, "<AdjustmentType>", v.AdjustmentType)
	b = xmlenc.Int(b, "<MinAdjustmentStep>", v.MinAdjustmentStep)
	b = xmlenc.Int(b, "<MinAdjustmentMagnitude>", v.MinAdjustmentMagnitude)
	b = xmlenc.Int(b, "<ScalingAdjustment>", v.ScalingAdjustment)
	b = xmlenc.Int(b, "<Cooldown>", v.Cooldown)
	if v.StepAdjustments != nil {
		b = append(b, "<StepAdjustments>"...)
		for _, e := range v.StepAdjustments {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</StepAdjustments>"...)
	}
	b = xmlenc.String(b, "<MetricAggregationType>", v.MetricAggregationType)
	b = xmlenc.Int(b, "<EstimatedInstanceWarmup>", v.EstimatedInstanceWarmup)
	if v.Alarms != nil {
		b = append(b, "<Alarms>"...)
		for _, e := range v.Alarms {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Alarms>"...)
	}
	if v.TargetTrackingConfiguration != nil {
		b = append(b, "<TargetTrackingConfiguration>"...)
		b = v.TargetTrackingConfiguration.AppendXML(b)
		b = append(b, "</TargetTrackingConfiguration>"...)
	}
	b = xmlenc.Bool(b, "<Enabled>", v.Enabled)
	if v.PredictiveScalingConfiguration != nil {
		b = append(b, "<PredictiveScalingConfiguration>"...)
		b = v.PredictiveScalingConfiguration.AppendXML(b)
		b = append(b, "</PredictiveScalingConfiguration>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ScheduledActionsType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ScheduledUpdateGroupActions != nil {
		b = append(b, "<ScheduledUpdateGroupActions>"...)
		for _, e := range v.ScheduledUpdateGroupActions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</ScheduledUpdateGroupActions>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ScheduledUpdateGroupAction) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AutoScalingGroupName>", v.AutoScalingGroupName)
	b = xmlenc.String(b, "<ScheduledActionName>", v.ScheduledActionName)
	b = xmlenc.String(b, "<ScheduledActionARN>", v.ScheduledActionARN)
	b = xmlenc.Time(b, "<Time>", v.Time)
	b = xmlenc.Time(b, "<StartTime>", v.StartTime)
	b = xmlenc.Time(b, "<EndTime>", v.EndTime)
	b = xmlenc.String(b, "<Recurrence>", v.Recurrence)
	b = xmlenc.Int(b, "<MinSize>", v.MinSize)
	b = xmlenc.Int(b, "<MaxSize>", v.MaxSize)
	b = xmlenc.Int(b, "<DesiredCapacity>", v.DesiredCapacity)
	b = xmlenc.String(b, "<TimeZone>", v.TimeZone)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetInstanceProtectionAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StartInstanceRefreshAnswer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<InstanceRefreshId>", v.InstanceRefreshId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StepAdjustment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Float(b, "<MetricIntervalLowerBound>", v.MetricIntervalLowerBound)
	b = xmlenc.Float(b, "<MetricIntervalUpperBound>", v.MetricIntervalUpperBound)
	b = xmlenc.Int(b, "<ScalingAdjustment>", v.ScalingAdjustment)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SuspendedProcess) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ProcessName>", v.ProcessName)
	b = xmlenc.String(b, "<SuspensionReason>", v.SuspensionReason)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagDescription) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ResourceId>", v.ResourceId)
	b = xmlenc.String(b, "<ResourceType>", v.ResourceType)
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	b = xmlenc.Bool(b, "<PropagateAtLaunch>", v.PropagateAtLaunch)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagsType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetTrackingConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PredefinedMetricSpecification != nil {
		b = append(b, "<PredefinedMetricSpecification>"...)
		b = v.PredefinedMetricSpecification.AppendXML(b)
		b = append(b, "</PredefinedMetricSpecification>"...)
	}
	if v.CustomizedMetricSpecification != nil {
		b = append(b, "<CustomizedMetricSpecification>"...)
		b = v.CustomizedMetricSpecification.AppendXML(b)
		b = append(b, "</CustomizedMetricSpecification>"...)
	}
	b = xmlenc.Float(b, "<TargetValue>", v.TargetValue)
	b = xmlenc.Bool(b, "<DisableScaleIn>", v.DisableScaleIn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetTrackingMetricDataQuery) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<Expression>", v.Expression)
	if v.MetricStat != nil {
		b = append(b, "<MetricStat>"...)
		b = v.MetricStat.AppendXML(b)
		b = append(b, "</MetricStat>"...)
	}
	b = xmlenc.String(b, "<Label>", v.Label)
	b = xmlenc.Int(b, "<Period>", v.Period)
	b = xmlenc.Bool(b, "<ReturnData>", v.ReturnData)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetTrackingMetricStat) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Metric != nil {
		b = append(b, "<Metric>"...)
		b = v.Metric.AppendXML(b)
		b = append(b, "</Metric>"...)
	}
	b = xmlenc.String(b, "<Stat>", v.Stat)
	b = xmlenc.String(b, "<Unit>", v.Unit)
	b = xmlenc.Int(b, "<Period>", v.Period)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TotalLocalStorageGBRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Float(b, "<Min>", v.Min)
	b = xmlenc.Float(b, "<Max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TrafficSourceIdentifier) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Identifier>", v.Identifier)
	b = xmlenc.String(b, "<Type>", v.Type)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TrafficSourceState) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<TrafficSource>", v.TrafficSource)
	b = xmlenc.String(b, "<State>", v.State)
	b = xmlenc.String(b, "<Identifier>", v.Identifier)
	b = xmlenc.String(b, "<Type>", v.Type)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VCpuCountRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<Min>", v.Min)
	b = xmlenc.Int(b, "<Max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *WarmPoolConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<MaxGroupPreparedCapacity>", v.MaxGroupPreparedCapacity)
	b = xmlenc.Int(b, "<MinSize>", v.MinSize)
	b = xmlenc.String(b, "<PoolState>", v.PoolState)
	b = xmlenc.String(b, "<Status>", v.Status)
	if v.InstanceReusePolicy != nil {
		b = append(b, "<InstanceReusePolicy>"...)
		b = v.InstanceReusePolicy.AppendXML(b)
		b = append(b, "</InstanceReusePolicy>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachInstancesResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateAutoScalingGroupResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateLaunchConfigurationResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateOrUpdateTagsResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteAutoScalingGroupResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteLaunchConfigurationResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteNotificationConfigurationResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeletePolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteScheduledActionResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTagsResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableMetricsCollectionResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableMetricsCollectionResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ExecutePolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutNotificationConfigurationResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutScheduledUpdateGroupActionResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResumeProcessesResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetDesiredCapacityResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetInstanceHealthResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SuspendProcessesResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateAutoScalingGroupResult) AppendXML(b []byte) []byte {
	return b
}
