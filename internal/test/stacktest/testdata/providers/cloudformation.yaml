Cases:
- Type: AWS::CloudFormation::Stack
  Ref: arn:aws:cloudformation:.*:stack/test-It-.*
  Attributes: # Fn::GetAtt accepts only Outputs.NAME
    {ChangeSetId: "-", CreationTime: "-", LastUpdateTime: "-", Outputs: "-", ParentId: "-", RootId: "-", StackId: "-", StackStatus: "-"}
  Given: {Topic: {Type: AWS::SNS::Topic}}
  Objects:
    first: "{Parameters: {A: {Type: String, Default: a}}, Resources: {Group: {Type: AWS::IAM::Group}}}"
    second: "{Parameters: {A: {Type: String, Default: a}}, Resources: {Group: {Type: AWS::IAM::Group, Properties: {Path: /b/}}}}"
  Create: {TemplateURL: s3://templates/first}
  Changes:
  - TemplateURL: s3://templates/second
  - {Parameters: {A: b}, Tags: [{Key: a, Value: b}], NotificationARNs: [!Ref Topic], TimeoutInMinutes: 5}
