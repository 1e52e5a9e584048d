Cases:
- Type: AWS::SSM::Parameter
  Ref: CFN-test-It-\w+
  Attributes: {Type: String, Value: "34", Arn: 'arn:aws:ssm:.*:parameter/CFN-.*'}
  Kept: {Tier: a parameter stays advanced}
  Create: {Type: String, Value: 34}
  Changes:
  - Value: ami-0123456789abcdef0
  - DataType: aws:ec2:image
  - AllowedPattern: ^ami-
  - Description: text
  - Tier: Advanced
  - Tier: Intelligent-Tiering
  - Tags: {a.b: c}
  - Name: /app/named
  - {DataType: null, AllowedPattern: null, Description: null, Tags: null}
  - Type: StringList
- Type: AWS::SSM::Document
  Ref: CFN-test-It-\w+
  Create:
    Content: &content
      schemaVersion: "2.2"
      parameters: {commands: {type: StringList, default: [date]}}
      mainSteps: [{name: run, action: aws:runShellScript, inputs: {runCommand: [date]}}]
  Changes:
  - Content: {<<: *content, description: second}
  - DocumentType: Command
  - DocumentFormat: YAML
  - TargetType: /
  - Tags: [{Key: a, Value: b}]
  - Name: named
  - {UpdateMethod: NewVersion, Content: {<<: *content, description: third}}
  - {VersionName: v4, Content: {<<: *content, description: fourth}}
  - {VersionName: v5, Content: {<<: *content, description: fifth}}
  - {VersionName: v6, TargetType: /AWS::EC2::Instance}
  - {VersionName: null, TargetType: null, Tags: null}
- Type: AWS::SSM::Association
  Given:
    Document: {Type: AWS::SSM::Document, Properties: {Content: *content}}
    Instance: {Type: AWS::EC2::Instance, Properties: {ImageId: ami-0123456789abcdef0, InstanceType: t3.nano}}
  Ref: '[0-9a-f-]{36}'
  Create: {Name: AWS-RunShellScript, Parameters: {commands: [date]}, Targets: [{Key: tag:role, Values: [web]}]}
  Changes:
  - WaitForSuccessTimeoutSeconds: 60
  - Name: !Ref Document
  - WaitForSuccessTimeoutSeconds: null
  - AssociationName: named
  - ComplianceSeverity: HIGH
  - DocumentVersion: $LATEST
  - MaxConcurrency: "2"
  - MaxErrors: 10%
  - Parameters: {commands: [uptime]}
  - ScheduleExpression: cron(0 2 ? * SUN *)
  - ApplyOnlyAtCronInterval: true
  - Targets: [{Key: tag:role, Values: [db]}]
  - {Targets: null, InstanceId: !Ref Instance}
  - {AssociationName: null, ComplianceSeverity: null, DocumentVersion: null, MaxConcurrency: null, MaxErrors: null, Parameters: null,
     ScheduleExpression: null, ApplyOnlyAtCronInterval: null}
