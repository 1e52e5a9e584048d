Cases:
- Type: AWS::Config::ConfigRule
  Ref: test-It-\w+
  Attributes: {Arn: 'arn:aws:config:.*:config-rule/.*', Compliance: "-"}
  Create: &rule {Source: {Owner: AWS, SourceIdentifier: EC2_IMDSV2_CHECK}}
  Changes:
  - Source: {Owner: AWS, SourceIdentifier: ACCESS_KEYS_ROTATED}
  - InputParameters: {maxAccessKeyAge: 30}
  - {Description: text, MaximumExecutionFrequency: One_Hour, Scope: {TagKey: team}}
  - ConfigRuleName: named
  - {Description: null, InputParameters: null, MaximumExecutionFrequency: null, Scope: null}
- Type: AWS::Config::RemediationConfiguration
  Given:
    First: {Type: AWS::Config::ConfigRule, Properties: *rule}
    Second: {Type: AWS::Config::ConfigRule, Properties: *rule}
  Ref: test-First-\w+
  Attributes: {Id: "-"}
  Create:
    ConfigRuleName: {Ref: First}
    TargetType: SSM_DOCUMENT
    TargetId: AWS-StopEC2Instance
    Parameters: {InstanceId: {ResourceValue: {Value: RESOURCE_ID}}}
  Changes:
  - {Automatic: true, MaximumAutomaticAttempts: 2, RetryAttemptSeconds: 30}
  - ExecutionControls: {SsmControls: {ErrorPercentage: 10}}
  - {ResourceType: "AWS::EC2::Instance", TargetId: AWS-CreateImage, TargetVersion: "1"}
  - Parameters: {InstanceId: {ResourceValue: {Value: RESOURCE_ID}}, NoReboot: {StaticValue: {Values: ["true"]}}}
  - ConfigRuleName: {Ref: Second}
