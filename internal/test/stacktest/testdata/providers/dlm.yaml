Given:
  Role: &role
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: {Effect: Allow, Action: sts:AssumeRole, Principal: {Service: dlm.amazonaws.com}}}
  Role2: *role
Cases:
- Type: AWS::DLM::LifecyclePolicy
  Ref: policy-\w+
  Attributes: {Arn: 'arn:aws:dlm:.*:policy/policy-\w+'}
  Create:
    Description: nightly
    State: ENABLED
    ExecutionRoleArn: !GetAtt Role.Arn
    PolicyDetails:
      ResourceTypes: [VOLUME]
      TargetTags: &tags [{Key: backup, Value: daily}]
      Schedules: [&schedule {CreateRule: {Interval: 24, IntervalUnit: HOURS}, RetainRule: {Count: 3}}]
  Changes:
  - {Description: other, State: DISABLED, ExecutionRoleArn: !GetAtt Role2.Arn}
  - Tags: [{Key: team, Value: a}]
  - PolicyDetails:
      ResourceTypes: [VOLUME]
      TargetTags: *tags
      Schedules:
      - <<: *schedule
        Name: copied
        CrossRegionCopyRules: [{Target: eu-west-1, Encrypted: true, CopyTags: true, RetainRule: {Interval: 1, IntervalUnit: MONTHS}}]
  - PolicyDetails: {PolicyType: IMAGE_MANAGEMENT, ResourceTypes: [INSTANCE], TargetTags: *tags, Schedules: [*schedule]}
  - Tags: null
- Type: AWS::DLM::LifecyclePolicy
  Ref: policy-\w+
  Create: {Description: all, State: ENABLED, ExecutionRoleArn: !GetAtt Role.Arn, DefaultPolicy: VOLUME}
  Changes:
  - DefaultPolicy: INSTANCE
  - {CreateInterval: 2, RetainInterval: 10, CopyTags: true, ExtendDeletion: true}
  - {CrossRegionCopyTargets: [{TargetRegion: eu-west-1}], Exclusions: {ExcludeTags: *tags}}
  - {CopyTags: null, ExtendDeletion: null, CrossRegionCopyTargets: null, Exclusions: null}
