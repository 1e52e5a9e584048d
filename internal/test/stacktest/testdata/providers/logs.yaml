Given: {Group: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: /app/longer}}}
Cases:
- Type: AWS::Logs::LogGroup
  Given:
    Key:
      Type: AWS::KMS::Key
      Properties:
        KeyPolicy:
          Statement:
          - {Effect: Allow, Action: "kms:*", Resource: "*", Principal: {AWS: !Ref AWS::AccountId, Service: logs.eu-central-1.amazonaws.com}}
  Ref: test-It-\w+
  Attributes: {Arn: 'arn:aws:logs:.*:log-group:test-It-\w+:\*'}
  Changes:
  - DeletionProtectionEnabled: true
  - DeletionProtectionEnabled: null
  - RetentionInDays: 7
  - KmsKeyId: !GetAtt Key.Arn
  - Tags: [{Key: a, Value: b}]
  - {LogGroupName: /app, LogGroupClass: INFREQUENT_ACCESS} # only a new group can have another class
  - {RetentionInDays: null, KmsKeyId: null, Tags: null}
- Type: AWS::Logs::MetricFilter
  Given: {Group2: {Type: AWS::Logs::LogGroup}}
  Ref: test-It-\w+
  Create:
    LogGroupName: !Ref Group
    FilterPattern: ERROR
    MetricTransformations: [{MetricNamespace: App, MetricName: Errors, MetricValue: "1", DefaultValue: 0}]
  Changes:
  - FilterPattern: '{ $.code = 500 }'
  - MetricTransformations: [{MetricNamespace: App, MetricName: Size, MetricValue: $.size, Unit: Bytes, Dimensions: [{Key: path, Value: $.path}]}]
  - LogGroupName: !Ref Group2
  - FilterName: named
- Type: AWS::Logs::QueryDefinition
  Ref: '[0-9a-f-]{36}'
  Create: {Name: first, QueryString: fields a}
  Changes:
  - Name: second
  - QueryString: fields b
  - LogGroupNames: [!Ref Group]
  - QueryLanguage: PPL
  - {LogGroupNames: null, QueryLanguage: null}
