Given:
  Configuration: {Type: AWS::AutoScaling::LaunchConfiguration, Properties: &launch {ImageId: ami-0123456789abcdef0, InstanceType: t3.micro}}
Cases:
  - Type: AWS::AutoScaling::AutoScalingGroup
    NotDrift: {MetricsCollection.Granularity: &one there is only one granularity, MetricsCollection.Granularity+: *one}
    Given:
      Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
      A: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.0.0/24, AvailabilityZone: eu-central-1a}}
      B: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.1.0/24, AvailabilityZone: eu-central-1b}}
      Template: {Type: AWS::EC2::LaunchTemplate, Properties: {LaunchTemplateData: *launch}}
      Partitions: {Type: AWS::EC2::PlacementGroup, Properties: {Strategy: partition}}
      Web: {Type: AWS::ElasticLoadBalancingV2::TargetGroup, Properties: {VpcId: !Ref Vpc, Protocol: HTTP, Port: 80}}
      Topic: &topic {Type: AWS::SNS::Topic}
      Topic2: *topic
    Create: {LaunchConfigurationName: !Ref Configuration, MinSize: 1, MaxSize: 1, DesiredCapacity: 1, VPCZoneIdentifier: [!Ref A]}
    Ref: test-It-\w+
    Changes:
      - AvailabilityZoneDistribution: {CapacityDistributionStrategy: balanced-only}
        CapacityRebalance: true
        CapacityReservationSpecification: {CapacityReservationPreference: none}
        Cooldown: 60
        DefaultInstanceWarmup: 30
        DeletionProtection: prevent-all-deletion
        DesiredCapacityType: units
        HealthCheckGracePeriod: 90
        HealthCheckType: ELB
        InstanceMaintenancePolicy: {MinHealthyPercentage: 90, MaxHealthyPercentage: 120}
        MaxInstanceLifetime: 86400
        NewInstancesProtectedFromScaleIn: true
        ServiceLinkedRoleARN: arn:aws:iam::111111111111:role/aws-service-role/autoscaling.amazonaws.com/AWSServiceRoleForAutoScaling_web
        TerminationPolicies: [OldestInstance]
      - DeletionProtection: null
        NewInstancesProtectedFromScaleIn: null
        LifecycleHookSpecificationList:
          - {LifecycleHookName: drain, LifecycleTransition: autoscaling:EC2_INSTANCE_TERMINATING, HeartbeatTimeout: 30}
        MetricsCollection: [{Granularity: 1Minute, Metrics: [GroupMinSize]}]
        NotificationConfigurations: [{TopicARN: !Ref Topic, NotificationTypes: [autoscaling:EC2_INSTANCE_LAUNCH]}]
        NotificationConfiguration: {TopicARN: !Ref Topic2, NotificationTypes: [autoscaling:EC2_INSTANCE_TERMINATE]}
        Tags: [{Key: team, Value: web, PropagateAtLaunch: true}]
        TargetGroupARNs: [!Ref Web]
      - MinSize: 0
        MaxSize: 3
        DesiredCapacity: 2
        LaunchConfigurationName: null
        LaunchTemplate: &template {LaunchTemplateId: !Ref Template, Version: !GetAtt Template.LatestVersionNumber}
        PlacementGroup: !Ref Partitions
        VPCZoneIdentifier: [!Ref A, !Ref B]
        AvailabilityZones: [eu-central-1a, eu-central-1b]
        TargetGroupARNs: null
      - LaunchTemplate: null
        MixedInstancesPolicy: {LaunchTemplate: {LaunchTemplateSpecification: *template, Overrides: [{InstanceType: t3.small}]}}
        TrafficSources: [{Identifier: !Ref Web, Type: elbv2}]
      - {AutoScalingGroupName: web}
    Kept: {DeletionProtection: &shown the service shows the default once it was set, DesiredCapacityType: *shown}

  - Type: AWS::AutoScaling::LaunchConfiguration
    Create: *launch
    Ref: test-It-\w+
    Changes:
      - AssociatePublicIpAddress: true
        BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeSize: 8}}]
        EbsOptimized: true
        IamInstanceProfile: web
        ImageId: ami-0123456789abcdef1
        InstanceMonitoring: false
        InstanceType: t3.small
        KeyName: key
        LaunchConfigurationName: web
        MetadataOptions: {HttpTokens: required}
        PlacementTenancy: default
        SecurityGroups: [default]
        SpotPrice: "0.5"
        UserData: !Base64 hello

  - Type: AWS::AutoScaling::ScalingPolicy
    Given: &groups
      Group: &group
        Type: AWS::AutoScaling::AutoScalingGroup
        Properties: {LaunchConfigurationName: !Ref Configuration, MinSize: 0, MaxSize: 2, AvailabilityZones: [eu-central-1a]}
      Group2: *group
    Create: {AutoScalingGroupName: !Ref Group, AdjustmentType: ChangeInCapacity, ScalingAdjustment: 1, Cooldown: 60}
    Ref: arn:.+:policyName/test-It-\w+
    Changes:
      - PolicyType: StepScaling
        AdjustmentType: PercentChangeInCapacity
        ScalingAdjustment: null
        Cooldown: null
        MinAdjustmentMagnitude: 1
        MetricAggregationType: Maximum
        StepAdjustments: [{MetricIntervalLowerBound: 0, ScalingAdjustment: 50}]
      - PolicyType: TargetTrackingScaling
        AdjustmentType: null
        MinAdjustmentMagnitude: null
        MetricAggregationType: null
        StepAdjustments: null
        EstimatedInstanceWarmup: 30
        TargetTrackingConfiguration: {TargetValue: 50, PredefinedMetricSpecification: {PredefinedMetricType: ASGAverageCPUUtilization}}
      - AutoScalingGroupName: !Ref Group2
        PolicyType: PredictiveScaling
        TargetTrackingConfiguration: null
        PredictiveScalingConfiguration:
          MetricSpecifications: [{TargetValue: 40, PredefinedMetricPairSpecification: {PredefinedMetricType: ASGCPUUtilization}}]

  - Type: AWS::AutoScaling::ScheduledAction
    Given: *groups
    Create: {AutoScalingGroupName: !Ref Group, Recurrence: 0 19 * * *, MinSize: 1}
    Ref: test-It-\w+
    Changes:
      - {Recurrence: 0 20 * * *, TimeZone: Europe/Berlin, MinSize: null, MaxSize: 2, DesiredCapacity: 2}
      - {AutoScalingGroupName: !Ref Group2, StartTime: 2090-01-01T00:00:00Z, EndTime: 2091-01-01T00:00:00Z}

  - Type: AWS::AutoScaling::LifecycleHook
    Given: {<<: *groups, Topic: *topic}
    Create: {AutoScalingGroupName: !Ref Group, LifecycleTransition: autoscaling:EC2_INSTANCE_LAUNCHING}
    Ref: test-It-\w+
    Changes:
      - LifecycleTransition: autoscaling:EC2_INSTANCE_TERMINATING
        DefaultResult: CONTINUE
        HeartbeatTimeout: 60
        NotificationMetadata: web
        NotificationTargetARN: !Ref Topic
        RoleARN: arn:aws:iam::111111111111:role/hooks
      - {AutoScalingGroupName: !Ref Group2, LifecycleHookName: drain}
