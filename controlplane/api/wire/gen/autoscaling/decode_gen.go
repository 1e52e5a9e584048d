// Code generated from gen/models and gen/members/autoscaling.txt; DO NOT EDIT.

package autoscaling

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AcceleratorCountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
			d.InRange(k, v.Min, 0, 9223372036854775807)
		case "Max":
			v.Max = d.Int(k, 32)
			d.InRange(k, v.Max, 0, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AcceleratorTotalMemoryMiBRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
			d.InRange(k, v.Min, 0, 9223372036854775807)
		case "Max":
			v.Max = d.Int(k, 32)
			d.InRange(k, v.Max, 0, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AlarmSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Alarms":
			v.Alarms = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Alarms = append(v.Alarms, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AttachInstancesQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceIds":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *AttachLoadBalancerTargetGroupsType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "TargetGroupARNs":
			v.TargetGroupARNs = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TargetGroupARNs = append(v.TargetGroupARNs, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(len(v.TargetGroupARNs) > 0, n, "TargetGroupARNs")
}

// DecodeQuery implements query.Decodable.
func (v *AttachTrafficSourcesType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "TrafficSources":
			v.TrafficSources = []*TrafficSourceIdentifier{}
			for k := range d.Items(k, "member") {
				e := new(TrafficSourceIdentifier)
				e.DecodeQuery(d, k)
				v.TrafficSources = append(v.TrafficSources, e)
			}
		case "SkipZonalShiftValidation":
			v.SkipZonalShiftValidation = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(len(v.TrafficSources) > 0, n, "TrafficSources")
}

// DecodeQuery implements query.Decodable.
func (v *AutoScalingGroupNamesType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupNames":
			v.AutoScalingGroupNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AutoScalingGroupNames = append(v.AutoScalingGroupNames, *e)
				}
			}
		case "IncludeInstances":
			v.IncludeInstances = d.Bool(k)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		case "Filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "member") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AvailabilityZoneDistribution) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityDistributionStrategy":
			v.CapacityDistributionStrategy = d.Enum(k, valuesCapacityDistributionStrategy)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *BaselineEbsBandwidthMbpsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
			d.InRange(k, v.Min, 0, 9223372036854775807)
		case "Max":
			v.Max = d.Int(k, 32)
			d.InRange(k, v.Max, 0, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *BaselinePerformanceFactorsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Cpu":
			if e := new(CpuPerformanceFactorRequest); d.Given(e, k) {
				v.Cpu = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *BatchDeleteScheduledActionType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ScheduledActionNames":
			v.ScheduledActionNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ScheduledActionNames = append(v.ScheduledActionNames, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(len(v.ScheduledActionNames) > 0, n, "ScheduledActionNames")
}

// DecodeQuery implements query.Decodable.
func (v *BatchPutScheduledUpdateGroupActionType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ScheduledUpdateGroupActions":
			v.ScheduledUpdateGroupActions = []*ScheduledUpdateGroupActionRequest{}
			for k := range d.Items(k, "member") {
				e := new(ScheduledUpdateGroupActionRequest)
				e.DecodeQuery(d, k)
				v.ScheduledUpdateGroupActions = append(v.ScheduledUpdateGroupActions, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(len(v.ScheduledUpdateGroupActions) > 0, n, "ScheduledUpdateGroupActions")
}

// DecodeQuery implements query.Decodable.
func (v *BlockDeviceMapping) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VirtualName":
			v.VirtualName = d.Text(k)
			d.Length(k, v.VirtualName, 1, 255)
		case "DeviceName":
			v.DeviceName = d.Text(k)
			d.Length(k, v.DeviceName, 1, 255)
		case "Ebs":
			if e := new(Ebs); d.Given(e, k) {
				v.Ebs = e
			}
		case "NoDevice":
			v.NoDevice = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DeviceName != nil, n, "DeviceName")
}

// DecodeQuery implements query.Decodable.
func (v *CancelInstanceRefreshType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "WaitForTransitioningInstances":
			d.Default(k, "true")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *CapacityReservationSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityReservationPreference":
			v.CapacityReservationPreference = d.Enum(k, valuesCapacityReservationPreference)
		case "CapacityReservationTarget":
			if e := new(CapacityReservationTarget); d.Given(e, k) {
				v.CapacityReservationTarget = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CapacityReservationTarget) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityReservationIds":
			v.CapacityReservationIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.CapacityReservationIds = append(v.CapacityReservationIds, *e)
				}
			}
		case "CapacityReservationResourceGroupArns":
			v.CapacityReservationResourceGroupArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.CapacityReservationResourceGroupArns = append(v.CapacityReservationResourceGroupArns, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CompleteLifecycleActionType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LifecycleHookName":
			v.LifecycleHookName = d.Text(k)
			d.Length(k, v.LifecycleHookName, 1, 255)
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 1600)
		case "LifecycleActionToken":
			v.LifecycleActionToken = d.Text(k)
			d.Length(k, v.LifecycleActionToken, 36, 36)
		case "LifecycleActionResult":
			v.LifecycleActionResult = d.Text(k)
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 19)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LifecycleHookName != nil, n, "LifecycleHookName")
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.LifecycleActionResult != nil, n, "LifecycleActionResult")
}

// DecodeQuery implements query.Decodable.
func (v *CpuPerformanceFactorRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Reference":
			v.References = []*PerformanceFactorReferenceRequest{}
			for k := range d.Items(k, "item") {
				e := new(PerformanceFactorReferenceRequest)
				e.DecodeQuery(d, k)
				v.References = append(v.References, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateAutoScalingGroupType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "LaunchConfigurationName":
			v.LaunchConfigurationName = d.Text(k)
			d.Length(k, v.LaunchConfigurationName, 1, 255)
		case "LaunchTemplate":
			if e := new(LaunchTemplateSpecification); d.Given(e, k) {
				v.LaunchTemplate = e
			}
		case "MixedInstancesPolicy":
			if e := new(MixedInstancesPolicy); d.Given(e, k) {
				v.MixedInstancesPolicy = e
			}
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 19)
		case "MinSize":
			v.MinSize = d.Int(k, 32)
		case "MaxSize":
			v.MaxSize = d.Int(k, 32)
		case "DesiredCapacity":
			v.DesiredCapacity = d.Int(k, 32)
		case "DefaultCooldown":
			v.DefaultCooldown = d.Int(k, 32)
		case "AvailabilityZones":
			v.AvailabilityZones = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AvailabilityZones = append(v.AvailabilityZones, *e)
				}
			}
		case "AvailabilityZoneIds":
			v.AvailabilityZoneIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AvailabilityZoneIds = append(v.AvailabilityZoneIds, *e)
				}
			}
		case "LoadBalancerNames":
			v.LoadBalancerNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.LoadBalancerNames = append(v.LoadBalancerNames, *e)
				}
			}
		case "TargetGroupARNs":
			v.TargetGroupARNs = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TargetGroupARNs = append(v.TargetGroupARNs, *e)
				}
			}
		case "HealthCheckType":
			v.HealthCheckType = d.Text(k)
			d.Length(k, v.HealthCheckType, 1, 32)
		case "HealthCheckGracePeriod":
			v.HealthCheckGracePeriod = d.Int(k, 32)
		case "PlacementGroup":
			v.PlacementGroup = d.Text(k)
			d.Length(k, v.PlacementGroup, 1, 255)
		case "VPCZoneIdentifier":
			v.VPCZoneIdentifier = d.Text(k)
			d.Length(k, v.VPCZoneIdentifier, 1, 5000)
		case "TerminationPolicies":
			v.TerminationPolicies = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TerminationPolicies = append(v.TerminationPolicies, *e)
				}
			}
		case "NewInstancesProtectedFromScaleIn":
			v.NewInstancesProtectedFromScaleIn = d.Bool(k)
		case "CapacityRebalance":
			v.CapacityRebalance = d.Bool(k)
		case "LifecycleHookSpecificationList":
			v.LifecycleHookSpecificationList = []*LifecycleHookSpecification{}
			for k := range d.Items(k, "member") {
				e := new(LifecycleHookSpecification)
				e.DecodeQuery(d, k)
				v.LifecycleHookSpecificationList = append(v.LifecycleHookSpecificationList, e)
			}
		case "DeletionProtection":
			v.DeletionProtection = d.Enum(k, valuesDeletionProtection)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		case "ServiceLinkedRoleARN":
			v.ServiceLinkedRoleARN = d.Text(k)
			d.Length(k, v.ServiceLinkedRoleARN, 1, 1600)
		case "MaxInstanceLifetime":
			v.MaxInstanceLifetime = d.Int(k, 32)
		case "Context":
			v.Context = d.Text(k)
		case "DesiredCapacityType":
			v.DesiredCapacityType = d.Text(k)
			d.Length(k, v.DesiredCapacityType, 1, 255)
		case "DefaultInstanceWarmup":
			v.DefaultInstanceWarmup = d.Int(k, 32)
		case "TrafficSources":
			v.TrafficSources = []*TrafficSourceIdentifier{}
			for k := range d.Items(k, "member") {
				e := new(TrafficSourceIdentifier)
				e.DecodeQuery(d, k)
				v.TrafficSources = append(v.TrafficSources, e)
			}
		case "InstanceMaintenancePolicy":
			if e := new(InstanceMaintenancePolicy); d.Given(e, k) {
				v.InstanceMaintenancePolicy = e
			}
		case "AvailabilityZoneDistribution":
			if e := new(AvailabilityZoneDistribution); d.Given(e, k) {
				v.AvailabilityZoneDistribution = e
			}
		case "AvailabilityZoneImpairmentPolicy":
			d.Default(k, "false", "IgnoreUnhealthy", "ReplaceUnhealthy")
		case "SkipZonalShiftValidation":
			v.SkipZonalShiftValidation = d.Bool(k)
		case "CapacityReservationSpecification":
			if e := new(CapacityReservationSpecification); d.Given(e, k) {
				v.CapacityReservationSpecification = e
			}
		case "InstanceLifecyclePolicy":
			d.Default(k, "terminate")
		case "Operator":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.MinSize != nil, n, "MinSize")
	d.Require(v.MaxSize != nil, n, "MaxSize")
}

// DecodeQuery implements query.Decodable.
func (v *CreateLaunchConfigurationType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchConfigurationName":
			v.LaunchConfigurationName = d.Text(k)
			d.Length(k, v.LaunchConfigurationName, 1, 255)
		case "ImageId":
			v.ImageId = d.Text(k)
			d.Length(k, v.ImageId, 1, 255)
		case "KeyName":
			v.KeyName = d.Text(k)
			d.Length(k, v.KeyName, 1, 255)
		case "SecurityGroups":
			v.SecurityGroups = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.SecurityGroups = append(v.SecurityGroups, *e)
				}
			}
		case "ClassicLinkVPCId":
			d.Refuse(k)
		case "ClassicLinkVPCSecurityGroups":
			d.Refuse(k)
		case "UserData":
			v.UserData = d.Text(k)
			d.Length(k, v.UserData, 0, 21847)
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 19)
		case "InstanceType":
			v.InstanceType = d.Text(k)
			d.Length(k, v.InstanceType, 1, 255)
		case "KernelId":
			v.KernelId = d.Text(k)
			d.Length(k, v.KernelId, 1, 255)
		case "RamdiskId":
			v.RamdiskId = d.Text(k)
			d.Length(k, v.RamdiskId, 1, 255)
		case "BlockDeviceMappings":
			v.BlockDeviceMappings = []*BlockDeviceMapping{}
			for k := range d.Items(k, "member") {
				e := new(BlockDeviceMapping)
				e.DecodeQuery(d, k)
				v.BlockDeviceMappings = append(v.BlockDeviceMappings, e)
			}
		case "InstanceMonitoring":
			if e := new(InstanceMonitoring); d.Given(e, k) {
				v.InstanceMonitoring = e
			}
		case "SpotPrice":
			v.SpotPrice = d.Text(k)
			d.Length(k, v.SpotPrice, 1, 255)
		case "IamInstanceProfile":
			v.IamInstanceProfile = d.Text(k)
			d.Length(k, v.IamInstanceProfile, 1, 1600)
		case "EbsOptimized":
			v.EbsOptimized = d.Bool(k)
		case "AssociatePublicIpAddress":
			v.AssociatePublicIpAddress = d.Bool(k)
		case "PlacementTenancy":
			v.PlacementTenancy = d.Text(k)
			d.Length(k, v.PlacementTenancy, 1, 64)
		case "MetadataOptions":
			if e := new(InstanceMetadataOptions); d.Given(e, k) {
				v.MetadataOptions = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LaunchConfigurationName != nil, n, "LaunchConfigurationName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateOrUpdateTagsType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.Tags) > 0, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *CustomizedMetricSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MetricName":
			v.MetricName = d.Text(k)
		case "Namespace":
			v.Namespace = d.Text(k)
		case "Dimensions":
			v.Dimensions = []*MetricDimension{}
			for k := range d.Items(k, "member") {
				e := new(MetricDimension)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
		case "Statistic":
			v.Statistic = d.Enum(k, valuesMetricStatistic)
		case "Unit":
			v.Unit = d.Text(k)
		case "Period":
			v.Period = d.Int(k, 32)
			d.InRange(k, v.Period, 1, 9223372036854775807)
		case "Metrics":
			v.Metrics = []*TargetTrackingMetricDataQuery{}
			for k := range d.Items(k, "member") {
				e := new(TargetTrackingMetricDataQuery)
				e.DecodeQuery(d, k)
				v.Metrics = append(v.Metrics, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteAutoScalingGroupType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ForceDelete":
			v.ForceDelete = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteLifecycleHookType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LifecycleHookName":
			v.LifecycleHookName = d.Text(k)
			d.Length(k, v.LifecycleHookName, 1, 255)
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LifecycleHookName != nil, n, "LifecycleHookName")
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteNotificationConfigurationType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "TopicARN":
			v.TopicARN = d.Text(k)
			d.Length(k, v.TopicARN, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.TopicARN != nil, n, "TopicARN")
}

// DecodeQuery implements query.Decodable.
func (v *DeletePolicyType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 1600)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyName != nil, n, "PolicyName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteScheduledActionType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ScheduledActionName":
			v.ScheduledActionName = d.Text(k)
			d.Length(k, v.ScheduledActionName, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.ScheduledActionName != nil, n, "ScheduledActionName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTagsType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.Tags) > 0, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteWarmPoolType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ForceDelete":
			v.ForceDelete = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAccountLimitsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAdjustmentTypesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAutoScalingInstancesType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceIds":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAutoScalingNotificationTypesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstanceRefreshesType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "InstanceRefreshIds":
			v.InstanceRefreshIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InstanceRefreshIds = append(v.InstanceRefreshIds, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLifecycleHookTypesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLifecycleHooksType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "LifecycleHookNames":
			v.LifecycleHookNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.LifecycleHookNames = append(v.LifecycleHookNames, *e)
				}
			}
			d.Count(k, len(v.LifecycleHookNames), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLoadBalancerTargetGroupsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLoadBalancersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMetricCollectionTypesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeNotificationConfigurationsType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupNames":
			v.AutoScalingGroupNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AutoScalingGroupNames = append(v.AutoScalingGroupNames, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribePoliciesType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "PolicyNames":
			v.PolicyNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.PolicyNames = append(v.PolicyNames, *e)
				}
			}
		case "PolicyTypes":
			v.PolicyTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.PolicyTypes = append(v.PolicyTypes, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeScalingActivitiesType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ActivityIds":
			v.ActivityIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ActivityIds = append(v.ActivityIds, *e)
				}
			}
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "IncludeDeletedGroups":
			v.IncludeDeletedGroups = d.Bool(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "Filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "member") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeScalingProcessTypesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeScheduledActionsType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ScheduledActionNames":
			v.ScheduledActionNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ScheduledActionNames = append(v.ScheduledActionNames, *e)
				}
			}
		case "StartTime":
			v.StartTime = d.Time(k)
		case "EndTime":
			v.EndTime = d.Time(k)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTagsType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "member") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTerminationPolicyTypesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTrafficSourcesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "TrafficSourceType":
			v.TrafficSourceType = d.Text(k)
			d.Length(k, v.TrafficSourceType, 1, 255)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeWarmPoolType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DesiredConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchTemplate":
			if e := new(LaunchTemplateSpecification); d.Given(e, k) {
				v.LaunchTemplate = e
			}
		case "MixedInstancesPolicy":
			if e := new(MixedInstancesPolicy); d.Given(e, k) {
				v.MixedInstancesPolicy = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DetachInstancesQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceIds":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ShouldDecrementDesiredCapacity":
			v.ShouldDecrementDesiredCapacity = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.ShouldDecrementDesiredCapacity != nil, n, "ShouldDecrementDesiredCapacity")
}

// DecodeQuery implements query.Decodable.
func (v *DetachLoadBalancerTargetGroupsType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "TargetGroupARNs":
			v.TargetGroupARNs = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TargetGroupARNs = append(v.TargetGroupARNs, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(len(v.TargetGroupARNs) > 0, n, "TargetGroupARNs")
}

// DecodeQuery implements query.Decodable.
func (v *DetachTrafficSourcesType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "TrafficSources":
			v.TrafficSources = []*TrafficSourceIdentifier{}
			for k := range d.Items(k, "member") {
				e := new(TrafficSourceIdentifier)
				e.DecodeQuery(d, k)
				v.TrafficSources = append(v.TrafficSources, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(len(v.TrafficSources) > 0, n, "TrafficSources")
}

// DecodeQuery implements query.Decodable.
func (v *DisableMetricsCollectionQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "Metrics":
			v.Metrics = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Metrics = append(v.Metrics, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *Ebs) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SnapshotId":
			v.SnapshotId = d.Text(k)
			d.Length(k, v.SnapshotId, 1, 255)
		case "VolumeSize":
			v.VolumeSize = d.Int(k, 32)
			d.InRange(k, v.VolumeSize, 1, 16384)
		case "VolumeType":
			v.VolumeType = d.Text(k)
			d.Length(k, v.VolumeType, 1, 255)
		case "DeleteOnTermination":
			v.DeleteOnTermination = d.Bool(k)
		case "Iops":
			v.Iops = d.Int(k, 32)
			d.InRange(k, v.Iops, 100, 20000)
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "Throughput":
			v.Throughput = d.Int(k, 32)
			d.InRange(k, v.Throughput, 125, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EnableMetricsCollectionQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "Metrics":
			v.Metrics = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Metrics = append(v.Metrics, *e)
				}
			}
		case "Granularity":
			v.Granularity = d.Text(k)
			d.Length(k, v.Granularity, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.Granularity != nil, n, "Granularity")
}

// DecodeQuery implements query.Decodable.
func (v *EnterStandbyQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceIds":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ShouldDecrementDesiredCapacity":
			v.ShouldDecrementDesiredCapacity = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.ShouldDecrementDesiredCapacity != nil, n, "ShouldDecrementDesiredCapacity")
}

// DecodeQuery implements query.Decodable.
func (v *ExecutePolicyType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 1600)
		case "HonorCooldown":
			v.HonorCooldown = d.Bool(k)
		case "MetricValue":
			v.MetricValue = d.Float(k)
		case "BreachThreshold":
			v.BreachThreshold = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyName != nil, n, "PolicyName")
}

// DecodeQuery implements query.Decodable.
func (v *ExitStandbyQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceIds":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *Filter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetPredictiveScalingForecastType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 255)
		case "StartTime":
			v.StartTime = d.Time(k)
		case "EndTime":
			v.EndTime = d.Time(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.PolicyName != nil, n, "PolicyName")
	d.Require(v.StartTime != nil, n, "StartTime")
	d.Require(v.EndTime != nil, n, "EndTime")
}

// DecodeQuery implements query.Decodable.
func (v *InstanceMaintenancePolicy) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MinHealthyPercentage":
			v.MinHealthyPercentage = d.Int(k, 32)
			d.InRange(k, v.MinHealthyPercentage, -1, 100)
		case "MaxHealthyPercentage":
			v.MaxHealthyPercentage = d.Int(k, 32)
			d.InRange(k, v.MaxHealthyPercentage, -1, 200)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceMetadataOptions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HttpTokens":
			v.HttpTokens = d.Enum(k, valuesInstanceMetadataHttpTokensState)
		case "HttpPutResponseHopLimit":
			v.HttpPutResponseHopLimit = d.Int(k, 32)
			d.InRange(k, v.HttpPutResponseHopLimit, 1, 64)
		case "HttpEndpoint":
			v.HttpEndpoint = d.Enum(k, valuesInstanceMetadataEndpointState)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceMonitoring) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Enabled":
			v.Enabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceRequirements) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VCpuCount":
			if e := new(VCpuCountRequest); d.Given(e, k) {
				v.VCpuCount = e
			}
		case "MemoryMiB":
			if e := new(MemoryMiBRequest); d.Given(e, k) {
				v.MemoryMiB = e
			}
		case "CpuManufacturers":
			v.CpuManufacturers = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesCpuManufacturer); e != nil {
					v.CpuManufacturers = append(v.CpuManufacturers, *e)
				}
			}
		case "MemoryGiBPerVCpu":
			if e := new(MemoryGiBPerVCpuRequest); d.Given(e, k) {
				v.MemoryGiBPerVCpu = e
			}
		case "ExcludedInstanceTypes":
			v.ExcludedInstanceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ExcludedInstanceTypes = append(v.ExcludedInstanceTypes, *e)
				}
			}
			d.Count(k, len(v.ExcludedInstanceTypes), 0, 400)
		case "InstanceGenerations":
			v.InstanceGenerations = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesInstanceGeneration); e != nil {
					v.InstanceGenerations = append(v.InstanceGenerations, *e)
				}
			}
		case "SpotMaxPricePercentageOverLowestPrice":
			v.SpotMaxPricePercentageOverLowestPrice = d.Int(k, 32)
			d.InRange(k, v.SpotMaxPricePercentageOverLowestPrice, 0, 9223372036854775807)
		case "MaxSpotPriceAsPercentageOfOptimalOnDemandPrice":
			v.MaxSpotPriceAsPercentageOfOptimalOnDemandPrice = d.Int(k, 32)
			d.InRange(k, v.MaxSpotPriceAsPercentageOfOptimalOnDemandPrice, 0, 9223372036854775807)
		case "OnDemandMaxPricePercentageOverLowestPrice":
			v.OnDemandMaxPricePercentageOverLowestPrice = d.Int(k, 32)
			d.InRange(k, v.OnDemandMaxPricePercentageOverLowestPrice, 0, 9223372036854775807)
		case "BareMetal":
			v.BareMetal = d.Enum(k, valuesBareMetal)
		case "BurstablePerformance":
			v.BurstablePerformance = d.Enum(k, valuesBurstablePerformance)
		case "RequireHibernateSupport":
			v.RequireHibernateSupport = d.Bool(k)
		case "NetworkInterfaceCount":
			if e := new(NetworkInterfaceCountRequest); d.Given(e, k) {
				v.NetworkInterfaceCount = e
			}
		case "LocalStorage":
			v.LocalStorage = d.Enum(k, valuesLocalStorage)
		case "LocalStorageTypes":
			v.LocalStorageTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesLocalStorageType); e != nil {
					v.LocalStorageTypes = append(v.LocalStorageTypes, *e)
				}
			}
		case "TotalLocalStorageGB":
			if e := new(TotalLocalStorageGBRequest); d.Given(e, k) {
				v.TotalLocalStorageGB = e
			}
		case "BaselineEbsBandwidthMbps":
			if e := new(BaselineEbsBandwidthMbpsRequest); d.Given(e, k) {
				v.BaselineEbsBandwidthMbps = e
			}
		case "AcceleratorTypes":
			v.AcceleratorTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesAcceleratorType); e != nil {
					v.AcceleratorTypes = append(v.AcceleratorTypes, *e)
				}
			}
		case "AcceleratorCount":
			if e := new(AcceleratorCountRequest); d.Given(e, k) {
				v.AcceleratorCount = e
			}
		case "AcceleratorManufacturers":
			v.AcceleratorManufacturers = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesAcceleratorManufacturer); e != nil {
					v.AcceleratorManufacturers = append(v.AcceleratorManufacturers, *e)
				}
			}
		case "AcceleratorNames":
			v.AcceleratorNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesAcceleratorName); e != nil {
					v.AcceleratorNames = append(v.AcceleratorNames, *e)
				}
			}
		case "AcceleratorTotalMemoryMiB":
			if e := new(AcceleratorTotalMemoryMiBRequest); d.Given(e, k) {
				v.AcceleratorTotalMemoryMiB = e
			}
		case "NetworkBandwidthGbps":
			if e := new(NetworkBandwidthGbpsRequest); d.Given(e, k) {
				v.NetworkBandwidthGbps = e
			}
		case "AllowedInstanceTypes":
			v.AllowedInstanceTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AllowedInstanceTypes = append(v.AllowedInstanceTypes, *e)
				}
			}
			d.Count(k, len(v.AllowedInstanceTypes), 0, 400)
		case "BaselinePerformanceFactors":
			if e := new(BaselinePerformanceFactorsRequest); d.Given(e, k) {
				v.BaselinePerformanceFactors = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VCpuCount != nil, n, "VCpuCount")
	d.Require(v.MemoryMiB != nil, n, "MemoryMiB")
}

// DecodeQuery implements query.Decodable.
func (v *InstanceReusePolicy) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ReuseOnScaleIn":
			v.ReuseOnScaleIn = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstancesDistribution) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OnDemandAllocationStrategy":
			v.OnDemandAllocationStrategy = d.Text(k)
		case "OnDemandBaseCapacity":
			v.OnDemandBaseCapacity = d.Int(k, 32)
		case "OnDemandPercentageAboveBaseCapacity":
			v.OnDemandPercentageAboveBaseCapacity = d.Int(k, 32)
		case "SpotAllocationStrategy":
			v.SpotAllocationStrategy = d.Text(k)
		case "SpotInstancePools":
			v.SpotInstancePools = d.Int(k, 32)
		case "SpotMaxPrice":
			v.SpotMaxPrice = d.Text(k)
			d.Length(k, v.SpotMaxPrice, 0, 255)
		case "DistributionSegments":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchConfigurationNameType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchConfigurationName":
			v.LaunchConfigurationName = d.Text(k)
			d.Length(k, v.LaunchConfigurationName, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LaunchConfigurationName != nil, n, "LaunchConfigurationName")
}

// DecodeQuery implements query.Decodable.
func (v *LaunchConfigurationNamesType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchConfigurationNames":
			v.LaunchConfigurationNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.LaunchConfigurationNames = append(v.LaunchConfigurationNames, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxRecords":
			v.MaxRecords = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplate) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchTemplateSpecification":
			if e := new(LaunchTemplateSpecification); d.Given(e, k) {
				v.LaunchTemplateSpecification = e
			}
		case "Overrides":
			v.Overrides = []*LaunchTemplateOverrides{}
			for k := range d.Items(k, "member") {
				e := new(LaunchTemplateOverrides)
				e.DecodeQuery(d, k)
				v.Overrides = append(v.Overrides, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateOverrides) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceType":
			v.InstanceType = d.Text(k)
			d.Length(k, v.InstanceType, 1, 255)
		case "WeightedCapacity":
			v.WeightedCapacity = d.Text(k)
			d.Length(k, v.WeightedCapacity, 1, 32)
		case "LaunchTemplateSpecification":
			if e := new(LaunchTemplateSpecification); d.Given(e, k) {
				v.LaunchTemplateSpecification = e
			}
		case "InstanceRequirements":
			if e := new(InstanceRequirements); d.Given(e, k) {
				v.InstanceRequirements = e
			}
		case "ImageId":
			v.ImageId = d.Text(k)
			d.Length(k, v.ImageId, 5, 21)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchTemplateId":
			v.LaunchTemplateId = d.Text(k)
			d.Length(k, v.LaunchTemplateId, 1, 255)
		case "LaunchTemplateName":
			v.LaunchTemplateName = d.Text(k)
			d.Length(k, v.LaunchTemplateName, 3, 128)
		case "Version":
			v.Version = d.Text(k)
			d.Length(k, v.Version, 1, 255)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LifecycleHookSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LifecycleHookName":
			v.LifecycleHookName = d.Text(k)
			d.Length(k, v.LifecycleHookName, 1, 255)
		case "LifecycleTransition":
			v.LifecycleTransition = d.Text(k)
		case "NotificationMetadata":
			v.NotificationMetadata = d.Text(k)
			d.Length(k, v.NotificationMetadata, 1, 4000)
		case "HeartbeatTimeout":
			v.HeartbeatTimeout = d.Int(k, 32)
		case "DefaultResult":
			v.DefaultResult = d.Text(k)
		case "NotificationTargetARN":
			v.NotificationTargetARN = d.Text(k)
			d.Length(k, v.NotificationTargetARN, 0, 255)
		case "RoleARN":
			v.RoleARN = d.Text(k)
			d.Length(k, v.RoleARN, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LifecycleHookName != nil, n, "LifecycleHookName")
	d.Require(v.LifecycleTransition != nil, n, "LifecycleTransition")
}

// DecodeQuery implements query.Decodable.
func (v *MemoryGiBPerVCpuRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Float(k)
		case "Max":
			v.Max = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MemoryMiBRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
			d.InRange(k, v.Min, 0, 9223372036854775807)
		case "Max":
			v.Max = d.Int(k, 32)
			d.InRange(k, v.Max, 0, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Min != nil, n, "Min")
}

// DecodeQuery implements query.Decodable.
func (v *Metric) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Namespace":
			v.Namespace = d.Text(k)
		case "MetricName":
			v.MetricName = d.Text(k)
		case "Dimensions":
			v.Dimensions = []*MetricDimension{}
			for k := range d.Items(k, "member") {
				e := new(MetricDimension)
				e.DecodeQuery(d, k)
				v.Dimensions = append(v.Dimensions, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Namespace != nil, n, "Namespace")
	d.Require(v.MetricName != nil, n, "MetricName")
}

// DecodeQuery implements query.Decodable.
func (v *MetricDataQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 1, 255)
		case "Expression":
			v.Expression = d.Text(k)
			d.Length(k, v.Expression, 1, 1023)
		case "MetricStat":
			if e := new(MetricStat); d.Given(e, k) {
				v.MetricStat = e
			}
		case "Label":
			v.Label = d.Text(k)
			d.Length(k, v.Label, 0, 2047)
		case "ReturnData":
			v.ReturnData = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *MetricDimension) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *MetricStat) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Metric":
			if e := new(Metric); d.Given(e, k) {
				v.Metric = e
			}
		case "Stat":
			v.Stat = d.Text(k)
			d.Length(k, v.Stat, 1, 100)
		case "Unit":
			v.Unit = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Metric != nil, n, "Metric")
	d.Require(v.Stat != nil, n, "Stat")
}

// DecodeQuery implements query.Decodable.
func (v *MixedInstancesPolicy) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchTemplate":
			if e := new(LaunchTemplate); d.Given(e, k) {
				v.LaunchTemplate = e
			}
		case "InstancesDistribution":
			if e := new(InstancesDistribution); d.Given(e, k) {
				v.InstancesDistribution = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *NetworkBandwidthGbpsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Float(k)
		case "Max":
			v.Max = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *NetworkInterfaceCountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
			d.InRange(k, v.Min, 0, 9223372036854775807)
		case "Max":
			v.Max = d.Int(k, 32)
			d.InRange(k, v.Max, 0, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PerformanceFactorReferenceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceFamily":
			v.InstanceFamily = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PredefinedMetricSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PredefinedMetricType":
			v.PredefinedMetricType = d.Enum(k, valuesMetricType)
		case "ResourceLabel":
			v.ResourceLabel = d.Text(k)
			d.Length(k, v.ResourceLabel, 1, 1023)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PredefinedMetricType != nil, n, "PredefinedMetricType")
}

// DecodeQuery implements query.Decodable.
func (v *PredictiveScalingConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MetricSpecifications":
			v.MetricSpecifications = []*PredictiveScalingMetricSpecification{}
			for k := range d.Items(k, "member") {
				e := new(PredictiveScalingMetricSpecification)
				e.DecodeQuery(d, k)
				v.MetricSpecifications = append(v.MetricSpecifications, e)
			}
		case "Mode":
			v.Mode = d.Enum(k, valuesPredictiveScalingMode)
		case "SchedulingBufferTime":
			v.SchedulingBufferTime = d.Int(k, 32)
			d.InRange(k, v.SchedulingBufferTime, 0, 9223372036854775807)
		case "MaxCapacityBreachBehavior":
			v.MaxCapacityBreachBehavior = d.Enum(k, valuesPredictiveScalingMaxCapacityBreachBehavior)
		case "MaxCapacityBuffer":
			v.MaxCapacityBuffer = d.Int(k, 32)
			d.InRange(k, v.MaxCapacityBuffer, 0, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.MetricSpecifications) > 0, n, "MetricSpecifications")
}

// DecodeQuery implements query.Decodable.
func (v *PredictiveScalingCustomizedCapacityMetric) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MetricDataQueries":
			v.MetricDataQueries = []*MetricDataQuery{}
			for k := range d.Items(k, "member") {
				e := new(MetricDataQuery)
				e.DecodeQuery(d, k)
				v.MetricDataQueries = append(v.MetricDataQueries, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.MetricDataQueries) > 0, n, "MetricDataQueries")
}

// DecodeQuery implements query.Decodable.
func (v *PredictiveScalingCustomizedLoadMetric) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MetricDataQueries":
			v.MetricDataQueries = []*MetricDataQuery{}
			for k := range d.Items(k, "member") {
				e := new(MetricDataQuery)
				e.DecodeQuery(d, k)
				v.MetricDataQueries = append(v.MetricDataQueries, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.MetricDataQueries) > 0, n, "MetricDataQueries")
}

// DecodeQuery implements query.Decodable.
func (v *PredictiveScalingCustomizedScalingMetric) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MetricDataQueries":
			v.MetricDataQueries = []*MetricDataQuery{}
			for k := range d.Items(k, "member") {
				e := new(MetricDataQuery)
				e.DecodeQuery(d, k)
				v.MetricDataQueries = append(v.MetricDataQueries, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.MetricDataQueries) > 0, n, "MetricDataQueries")
}

// DecodeQuery implements query.Decodable.
func (v *PredictiveScalingMetricSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetValue":
			v.TargetValue = d.Float(k)
		case "PredefinedMetricPairSpecification":
			if e := new(PredictiveScalingPredefinedMetricPair); d.Given(e, k) {
				v.PredefinedMetricPairSpecification = e
			}
		case "PredefinedScalingMetricSpecification":
			if e := new(PredictiveScalingPredefinedScalingMetric); d.Given(e, k) {
				v.PredefinedScalingMetricSpecification = e
			}
		case "PredefinedLoadMetricSpecification":
			if e := new(PredictiveScalingPredefinedLoadMetric); d.Given(e, k) {
				v.PredefinedLoadMetricSpecification = e
			}
		case "CustomizedScalingMetricSpecification":
			if e := new(PredictiveScalingCustomizedScalingMetric); d.Given(e, k) {
				v.CustomizedScalingMetricSpecification = e
			}
		case "CustomizedLoadMetricSpecification":
			if e := new(PredictiveScalingCustomizedLoadMetric); d.Given(e, k) {
				v.CustomizedLoadMetricSpecification = e
			}
		case "CustomizedCapacityMetricSpecification":
			if e := new(PredictiveScalingCustomizedCapacityMetric); d.Given(e, k) {
				v.CustomizedCapacityMetricSpecification = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetValue != nil, n, "TargetValue")
}

// DecodeQuery implements query.Decodable.
func (v *PredictiveScalingPredefinedLoadMetric) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PredefinedMetricType":
			v.PredefinedMetricType = d.Enum(k, valuesPredefinedLoadMetricType)
		case "ResourceLabel":
			v.ResourceLabel = d.Text(k)
			d.Length(k, v.ResourceLabel, 1, 1023)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PredefinedMetricType != nil, n, "PredefinedMetricType")
}

// DecodeQuery implements query.Decodable.
func (v *PredictiveScalingPredefinedMetricPair) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PredefinedMetricType":
			v.PredefinedMetricType = d.Enum(k, valuesPredefinedMetricPairType)
		case "ResourceLabel":
			v.ResourceLabel = d.Text(k)
			d.Length(k, v.ResourceLabel, 1, 1023)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PredefinedMetricType != nil, n, "PredefinedMetricType")
}

// DecodeQuery implements query.Decodable.
func (v *PredictiveScalingPredefinedScalingMetric) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PredefinedMetricType":
			v.PredefinedMetricType = d.Enum(k, valuesPredefinedScalingMetricType)
		case "ResourceLabel":
			v.ResourceLabel = d.Text(k)
			d.Length(k, v.ResourceLabel, 1, 1023)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PredefinedMetricType != nil, n, "PredefinedMetricType")
}

// DecodeQuery implements query.Decodable.
func (v *PutLifecycleHookType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LifecycleHookName":
			v.LifecycleHookName = d.Text(k)
			d.Length(k, v.LifecycleHookName, 1, 255)
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "LifecycleTransition":
			v.LifecycleTransition = d.Text(k)
		case "RoleARN":
			v.RoleARN = d.Text(k)
			d.Length(k, v.RoleARN, 1, 255)
		case "NotificationTargetARN":
			v.NotificationTargetARN = d.Text(k)
			d.Length(k, v.NotificationTargetARN, 0, 255)
		case "NotificationMetadata":
			v.NotificationMetadata = d.Text(k)
			d.Length(k, v.NotificationMetadata, 1, 4000)
		case "HeartbeatTimeout":
			v.HeartbeatTimeout = d.Int(k, 32)
		case "DefaultResult":
			v.DefaultResult = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LifecycleHookName != nil, n, "LifecycleHookName")
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *PutNotificationConfigurationType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "TopicARN":
			v.TopicARN = d.Text(k)
			d.Length(k, v.TopicARN, 1, 255)
		case "NotificationTypes":
			v.NotificationTypes = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.NotificationTypes = append(v.NotificationTypes, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.TopicARN != nil, n, "TopicARN")
	d.Require(len(v.NotificationTypes) > 0, n, "NotificationTypes")
}

// DecodeQuery implements query.Decodable.
func (v *PutScalingPolicyType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 255)
		case "PolicyType":
			v.PolicyType = d.Text(k)
			d.Length(k, v.PolicyType, 1, 64)
		case "AdjustmentType":
			v.AdjustmentType = d.Text(k)
			d.Length(k, v.AdjustmentType, 1, 255)
		case "MinAdjustmentStep":
			v.MinAdjustmentStep = d.Int(k, 32)
		case "MinAdjustmentMagnitude":
			v.MinAdjustmentMagnitude = d.Int(k, 32)
		case "ScalingAdjustment":
			v.ScalingAdjustment = d.Int(k, 32)
		case "Cooldown":
			v.Cooldown = d.Int(k, 32)
		case "MetricAggregationType":
			v.MetricAggregationType = d.Text(k)
			d.Length(k, v.MetricAggregationType, 1, 32)
		case "StepAdjustments":
			v.StepAdjustments = []*StepAdjustment{}
			for k := range d.Items(k, "member") {
				e := new(StepAdjustment)
				e.DecodeQuery(d, k)
				v.StepAdjustments = append(v.StepAdjustments, e)
			}
		case "EstimatedInstanceWarmup":
			v.EstimatedInstanceWarmup = d.Int(k, 32)
		case "TargetTrackingConfiguration":
			if e := new(TargetTrackingConfiguration); d.Given(e, k) {
				v.TargetTrackingConfiguration = e
			}
		case "Enabled":
			v.Enabled = d.Bool(k)
		case "PredictiveScalingConfiguration":
			if e := new(PredictiveScalingConfiguration); d.Given(e, k) {
				v.PredictiveScalingConfiguration = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.PolicyName != nil, n, "PolicyName")
}

// DecodeQuery implements query.Decodable.
func (v *PutScheduledUpdateGroupActionType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ScheduledActionName":
			v.ScheduledActionName = d.Text(k)
			d.Length(k, v.ScheduledActionName, 1, 255)
		case "Time":
			v.Time = d.Time(k)
		case "StartTime":
			v.StartTime = d.Time(k)
		case "EndTime":
			v.EndTime = d.Time(k)
		case "Recurrence":
			v.Recurrence = d.Text(k)
			d.Length(k, v.Recurrence, 1, 255)
		case "MinSize":
			v.MinSize = d.Int(k, 32)
		case "MaxSize":
			v.MaxSize = d.Int(k, 32)
		case "DesiredCapacity":
			v.DesiredCapacity = d.Int(k, 32)
		case "TimeZone":
			v.TimeZone = d.Text(k)
			d.Length(k, v.TimeZone, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.ScheduledActionName != nil, n, "ScheduledActionName")
}

// DecodeQuery implements query.Decodable.
func (v *PutWarmPoolType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "MaxGroupPreparedCapacity":
			v.MaxGroupPreparedCapacity = d.Int(k, 32)
			d.InRange(k, v.MaxGroupPreparedCapacity, -1, 9223372036854775807)
		case "MinSize":
			v.MinSize = d.Int(k, 32)
			d.InRange(k, v.MinSize, 0, 9223372036854775807)
		case "PoolState":
			v.PoolState = d.Enum(k, valuesWarmPoolState)
		case "InstanceReusePolicy":
			if e := new(InstanceReusePolicy); d.Given(e, k) {
				v.InstanceReusePolicy = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *RecordLifecycleActionHeartbeatType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LifecycleHookName":
			v.LifecycleHookName = d.Text(k)
			d.Length(k, v.LifecycleHookName, 1, 255)
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 1600)
		case "LifecycleActionToken":
			v.LifecycleActionToken = d.Text(k)
			d.Length(k, v.LifecycleActionToken, 36, 36)
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 19)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LifecycleHookName != nil, n, "LifecycleHookName")
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *RefreshPreferences) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MinHealthyPercentage":
			v.MinHealthyPercentage = d.Int(k, 32)
			d.InRange(k, v.MinHealthyPercentage, 0, 100)
		case "InstanceWarmup":
			v.InstanceWarmup = d.Int(k, 32)
			d.InRange(k, v.InstanceWarmup, 0, 9223372036854775807)
		case "CheckpointPercentages":
			v.CheckpointPercentages = []int64{}
			for k := range d.Items(k, "member") {
				if e := d.Int(k, 32); e != nil {
					v.CheckpointPercentages = append(v.CheckpointPercentages, *e)
				}
			}
		case "CheckpointDelay":
			v.CheckpointDelay = d.Int(k, 32)
			d.InRange(k, v.CheckpointDelay, 0, 172800)
		case "SkipMatching":
			v.SkipMatching = d.Bool(k)
		case "AutoRollback":
			v.AutoRollback = d.Bool(k)
		case "ScaleInProtectedInstances":
			v.ScaleInProtectedInstances = d.Enum(k, valuesScaleInProtectedInstances)
		case "StandbyInstances":
			v.StandbyInstances = d.Enum(k, valuesStandbyInstances)
		case "AlarmSpecification":
			if e := new(AlarmSpecification); d.Given(e, k) {
				v.AlarmSpecification = e
			}
		case "MaxHealthyPercentage":
			v.MaxHealthyPercentage = d.Int(k, 32)
			d.InRange(k, v.MaxHealthyPercentage, 100, 200)
		case "BakeTime":
			v.BakeTime = d.Int(k, 32)
			d.InRange(k, v.BakeTime, 0, 172800)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RollbackInstanceRefreshType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *ScalingProcessQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ScalingProcesses":
			v.ScalingProcesses = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ScalingProcesses = append(v.ScalingProcesses, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *ScheduledUpdateGroupActionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ScheduledActionName":
			v.ScheduledActionName = d.Text(k)
			d.Length(k, v.ScheduledActionName, 1, 255)
		case "StartTime":
			v.StartTime = d.Time(k)
		case "EndTime":
			v.EndTime = d.Time(k)
		case "Recurrence":
			v.Recurrence = d.Text(k)
			d.Length(k, v.Recurrence, 1, 255)
		case "MinSize":
			v.MinSize = d.Int(k, 32)
		case "MaxSize":
			v.MaxSize = d.Int(k, 32)
		case "DesiredCapacity":
			v.DesiredCapacity = d.Int(k, 32)
		case "TimeZone":
			v.TimeZone = d.Text(k)
			d.Length(k, v.TimeZone, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ScheduledActionName != nil, n, "ScheduledActionName")
}

// DecodeQuery implements query.Decodable.
func (v *SetDesiredCapacityType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "DesiredCapacity":
			v.DesiredCapacity = d.Int(k, 32)
		case "HonorCooldown":
			v.HonorCooldown = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.DesiredCapacity != nil, n, "DesiredCapacity")
}

// DecodeQuery implements query.Decodable.
func (v *SetInstanceHealthQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 19)
		case "HealthStatus":
			v.HealthStatus = d.Text(k)
			d.Length(k, v.HealthStatus, 1, 32)
		case "ShouldRespectGracePeriod":
			v.ShouldRespectGracePeriod = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.HealthStatus != nil, n, "HealthStatus")
}

// DecodeQuery implements query.Decodable.
func (v *SetInstanceProtectionQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceIds":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ProtectedFromScaleIn":
			v.ProtectedFromScaleIn = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.InstanceIds) > 0, n, "InstanceIds")
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
	d.Require(v.ProtectedFromScaleIn != nil, n, "ProtectedFromScaleIn")
}

// DecodeQuery implements query.Decodable.
func (v *StartInstanceRefreshType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "Strategy":
			v.Strategy = d.Enum(k, valuesRefreshStrategy)
		case "DesiredConfiguration":
			if e := new(DesiredConfiguration); d.Given(e, k) {
				v.DesiredConfiguration = e
			}
		case "Preferences":
			if e := new(RefreshPreferences); d.Given(e, k) {
				v.Preferences = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *StepAdjustment) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MetricIntervalLowerBound":
			v.MetricIntervalLowerBound = d.Float(k)
		case "MetricIntervalUpperBound":
			v.MetricIntervalUpperBound = d.Float(k)
		case "ScalingAdjustment":
			v.ScalingAdjustment = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ScalingAdjustment != nil, n, "ScalingAdjustment")
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceId":
			v.ResourceId = d.Text(k)
		case "ResourceType":
			v.ResourceType = d.Text(k)
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 256)
		case "PropagateAtLaunch":
			v.PropagateAtLaunch = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
}

// DecodeQuery implements query.Decodable.
func (v *TargetTrackingConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PredefinedMetricSpecification":
			if e := new(PredefinedMetricSpecification); d.Given(e, k) {
				v.PredefinedMetricSpecification = e
			}
		case "CustomizedMetricSpecification":
			if e := new(CustomizedMetricSpecification); d.Given(e, k) {
				v.CustomizedMetricSpecification = e
			}
		case "TargetValue":
			v.TargetValue = d.Float(k)
		case "DisableScaleIn":
			v.DisableScaleIn = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetValue != nil, n, "TargetValue")
}

// DecodeQuery implements query.Decodable.
func (v *TargetTrackingMetricDataQuery) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
			d.Length(k, v.Id, 1, 64)
		case "Expression":
			v.Expression = d.Text(k)
			d.Length(k, v.Expression, 1, 2047)
		case "MetricStat":
			if e := new(TargetTrackingMetricStat); d.Given(e, k) {
				v.MetricStat = e
			}
		case "Label":
			v.Label = d.Text(k)
			d.Length(k, v.Label, 0, 2047)
		case "Period":
			d.Default(k, "60")
		case "ReturnData":
			v.ReturnData = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
}

// DecodeQuery implements query.Decodable.
func (v *TargetTrackingMetricStat) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Metric":
			if e := new(Metric); d.Given(e, k) {
				v.Metric = e
			}
		case "Stat":
			v.Stat = d.Text(k)
			d.Length(k, v.Stat, 1, 100)
		case "Unit":
			v.Unit = d.Text(k)
		case "Period":
			v.Period = d.Int(k, 32)
			d.InRange(k, v.Period, 1, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Metric != nil, n, "Metric")
	d.Require(v.Stat != nil, n, "Stat")
}

// DecodeQuery implements query.Decodable.
func (v *TerminateInstanceInAutoScalingGroupType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.Text(k)
			d.Length(k, v.InstanceId, 1, 19)
		case "InstanceIds":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
			d.Count(k, len(v.InstanceIds), 1, 100)
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "ShouldDecrementDesiredCapacity":
			v.ShouldDecrementDesiredCapacity = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ShouldDecrementDesiredCapacity != nil, n, "ShouldDecrementDesiredCapacity")
}

// DecodeQuery implements query.Decodable.
func (v *TotalLocalStorageGBRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Float(k)
		case "Max":
			v.Max = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TrafficSourceIdentifier) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Identifier":
			v.Identifier = d.Text(k)
			d.Length(k, v.Identifier, 1, 511)
		case "Type":
			v.Type = d.Text(k)
			d.Length(k, v.Type, 1, 511)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Identifier != nil, n, "Identifier")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateAutoScalingGroupType) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoScalingGroupName":
			v.AutoScalingGroupName = d.Text(k)
			d.Length(k, v.AutoScalingGroupName, 1, 255)
		case "LaunchConfigurationName":
			v.LaunchConfigurationName = d.Text(k)
			d.Length(k, v.LaunchConfigurationName, 1, 255)
		case "LaunchTemplate":
			if e := new(LaunchTemplateSpecification); d.Given(e, k) {
				v.LaunchTemplate = e
			}
		case "MixedInstancesPolicy":
			if e := new(MixedInstancesPolicy); d.Given(e, k) {
				v.MixedInstancesPolicy = e
			}
		case "MinSize":
			v.MinSize = d.Int(k, 32)
		case "MaxSize":
			v.MaxSize = d.Int(k, 32)
		case "DesiredCapacity":
			v.DesiredCapacity = d.Int(k, 32)
		case "DefaultCooldown":
			v.DefaultCooldown = d.Int(k, 32)
		case "AvailabilityZones":
			v.AvailabilityZones = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AvailabilityZones = append(v.AvailabilityZones, *e)
				}
			}
		case "AvailabilityZoneIds":
			v.AvailabilityZoneIds = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.AvailabilityZoneIds = append(v.AvailabilityZoneIds, *e)
				}
			}
		case "HealthCheckType":
			v.HealthCheckType = d.Text(k)
			d.Length(k, v.HealthCheckType, 1, 32)
		case "HealthCheckGracePeriod":
			v.HealthCheckGracePeriod = d.Int(k, 32)
		case "PlacementGroup":
			v.PlacementGroup = d.Text(k)
			d.Length(k, v.PlacementGroup, 0, 255)
		case "VPCZoneIdentifier":
			v.VPCZoneIdentifier = d.Text(k)
			d.Length(k, v.VPCZoneIdentifier, 1, 5000)
		case "TerminationPolicies":
			v.TerminationPolicies = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TerminationPolicies = append(v.TerminationPolicies, *e)
				}
			}
		case "NewInstancesProtectedFromScaleIn":
			v.NewInstancesProtectedFromScaleIn = d.Bool(k)
		case "ServiceLinkedRoleARN":
			v.ServiceLinkedRoleARN = d.Text(k)
			d.Length(k, v.ServiceLinkedRoleARN, 1, 1600)
		case "MaxInstanceLifetime":
			v.MaxInstanceLifetime = d.Int(k, 32)
		case "CapacityRebalance":
			v.CapacityRebalance = d.Bool(k)
		case "Context":
			v.Context = d.Text(k)
		case "DesiredCapacityType":
			v.DesiredCapacityType = d.Text(k)
			d.Length(k, v.DesiredCapacityType, 1, 255)
		case "DefaultInstanceWarmup":
			v.DefaultInstanceWarmup = d.Int(k, 32)
		case "InstanceMaintenancePolicy":
			if e := new(InstanceMaintenancePolicy); d.Given(e, k) {
				v.InstanceMaintenancePolicy = e
			}
		case "AvailabilityZoneDistribution":
			if e := new(AvailabilityZoneDistribution); d.Given(e, k) {
				v.AvailabilityZoneDistribution = e
			}
		case "AvailabilityZoneImpairmentPolicy":
			d.Default(k, "false", "IgnoreUnhealthy", "ReplaceUnhealthy")
		case "SkipZonalShiftValidation":
			v.SkipZonalShiftValidation = d.Bool(k)
		case "CapacityReservationSpecification":
			if e := new(CapacityReservationSpecification); d.Given(e, k) {
				v.CapacityReservationSpecification = e
			}
		case "InstanceLifecyclePolicy":
			d.Default(k, "terminate")
		case "DeletionProtection":
			v.DeletionProtection = d.Enum(k, valuesDeletionProtection)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AutoScalingGroupName != nil, n, "AutoScalingGroupName")
}

// DecodeQuery implements query.Decodable.
func (v *VCpuCountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
			d.InRange(k, v.Min, 0, 9223372036854775807)
		case "Max":
			v.Max = d.Int(k, 32)
			d.InRange(k, v.Max, 0, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Min != nil, n, "Min")
}

var valuesAcceleratorManufacturer = []string{"nvidia", "amd", "amazon-web-services", "xilinx"}

var valuesAcceleratorName = []string{"a100", "v100", "k80", "t4", "m60", "radeon-pro-v520", "vu9p"}

var valuesAcceleratorType = []string{"gpu", "fpga", "inference"}

var valuesBareMetal = []string{"included", "excluded", "required"}

var valuesBurstablePerformance = []string{"included", "excluded", "required"}

var valuesCapacityDistributionStrategy = []string{"balanced-only", "balanced-best-effort", "reservations-then-balanced"}

var valuesCapacityReservationPreference = []string{"capacity-reservations-only", "capacity-reservations-first", "none", "default"}

var valuesCpuManufacturer = []string{"intel", "amd", "amazon-web-services", "apple"}

var valuesDeletionProtection = []string{"none", "prevent-force-deletion", "prevent-all-deletion"}

var valuesInstanceGeneration = []string{"current", "previous"}

var valuesInstanceMetadataEndpointState = []string{"disabled", "enabled"}

var valuesInstanceMetadataHttpTokensState = []string{"optional", "required"}

var valuesLocalStorage = []string{"included", "excluded", "required"}

var valuesLocalStorageType = []string{"hdd", "ssd"}

var valuesMetricStatistic = []string{"Average", "Minimum", "Maximum", "SampleCount", "Sum"}

var valuesMetricType = []string{"ASGAverageCPUUtilization", "ASGAverageNetworkIn", "ASGAverageNetworkOut", "ALBRequestCountPerTarget"}

var valuesPredefinedLoadMetricType = []string{"ASGTotalCPUUtilization", "ASGTotalNetworkIn", "ASGTotalNetworkOut", "ALBTargetGroupRequestCount"}

var valuesPredefinedMetricPairType = []string{"ASGCPUUtilization", "ASGNetworkIn", "ASGNetworkOut", "ALBRequestCount"}

var valuesPredefinedScalingMetricType = []string{"ASGAverageCPUUtilization", "ASGAverageNetworkIn", "ASGAverageNetworkOut", "ALBRequestCountPerTarget"}

var valuesPredictiveScalingMaxCapacityBreachBehavior = []string{"HonorMaxCapacity", "IncreaseMaxCapacity"}

var valuesPredictiveScalingMode = []string{"ForecastAndScale", "ForecastOnly"}

var valuesRefreshStrategy = []string{"Rolling", "ReplaceRootVolume"}

var valuesScaleInProtectedInstances = []string{"Refresh", "Ignore", "Wait"}

var valuesStandbyInstances = []string{"Terminate", "Ignore", "Wait"}

var valuesWarmPoolState = []string{"Stopped", "Running", "Hibernated"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AttachInstancesQuery) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AttachInstancesQuery) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AttachLoadBalancerTargetGroupsType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AttachLoadBalancerTargetGroupsType) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AttachTrafficSourcesType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AttachTrafficSourcesType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AutoScalingGroupNamesType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AutoScalingGroupNamesType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *BatchDeleteScheduledActionType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *BatchDeleteScheduledActionType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *BatchPutScheduledUpdateGroupActionType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *BatchPutScheduledUpdateGroupActionType) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelInstanceRefreshType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelInstanceRefreshType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CompleteLifecycleActionType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CompleteLifecycleActionType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateAutoScalingGroupType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateAutoScalingGroupType) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateAutoScalingGroupType) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateLaunchConfigurationType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateLaunchConfigurationType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateOrUpdateTagsType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateOrUpdateTagsType) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateOrUpdateTagsType) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteAutoScalingGroupType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteAutoScalingGroupType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteLifecycleHookType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteLifecycleHookType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteNotificationConfigurationType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteNotificationConfigurationType) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeletePolicyType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeletePolicyType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteScheduledActionType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteScheduledActionType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTagsType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTagsType) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *DeleteTagsType) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteWarmPoolType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteWarmPoolType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAccountLimitsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAccountLimitsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAdjustmentTypesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAdjustmentTypesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAutoScalingInstancesType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAutoScalingInstancesType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAutoScalingNotificationTypesRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAutoScalingNotificationTypesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstanceRefreshesType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstanceRefreshesType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLifecycleHookTypesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLifecycleHookTypesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLifecycleHooksType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLifecycleHooksType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLoadBalancerTargetGroupsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLoadBalancerTargetGroupsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLoadBalancersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLoadBalancersRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMetricCollectionTypesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMetricCollectionTypesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeNotificationConfigurationsType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeNotificationConfigurationsType) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribePoliciesType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribePoliciesType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeScalingActivitiesType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeScalingActivitiesType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeScalingProcessTypesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeScalingProcessTypesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeScheduledActionsType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeScheduledActionsType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTagsType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTagsType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTerminationPolicyTypesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTerminationPolicyTypesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTrafficSourcesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTrafficSourcesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeWarmPoolType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeWarmPoolType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetachInstancesQuery) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetachInstancesQuery) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetachLoadBalancerTargetGroupsType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetachLoadBalancerTargetGroupsType) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetachTrafficSourcesType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetachTrafficSourcesType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableMetricsCollectionQuery) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableMetricsCollectionQuery) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableMetricsCollectionQuery) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableMetricsCollectionQuery) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnterStandbyQuery) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnterStandbyQuery) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ExecutePolicyType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ExecutePolicyType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ExitStandbyQuery) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ExitStandbyQuery) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetPredictiveScalingForecastType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetPredictiveScalingForecastType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *LaunchConfigurationNameType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *LaunchConfigurationNameType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *LaunchConfigurationNamesType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *LaunchConfigurationNamesType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutLifecycleHookType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutLifecycleHookType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutNotificationConfigurationType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutNotificationConfigurationType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutScalingPolicyType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutScalingPolicyType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutScheduledUpdateGroupActionType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutScheduledUpdateGroupActionType) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutWarmPoolType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutWarmPoolType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RecordLifecycleActionHeartbeatType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RecordLifecycleActionHeartbeatType) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RollbackInstanceRefreshType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RollbackInstanceRefreshType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ScalingProcessQuery) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ScalingProcessQuery) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetDesiredCapacityType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetDesiredCapacityType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetInstanceHealthQuery) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetInstanceHealthQuery) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetInstanceProtectionQuery) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetInstanceProtectionQuery) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartInstanceRefreshType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartInstanceRefreshType) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TerminateInstanceInAutoScalingGroupType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TerminateInstanceInAutoScalingGroupType) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateAutoScalingGroupType) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateAutoScalingGroupType) Idempotency() (token *string, has bool) { return nil, false }
