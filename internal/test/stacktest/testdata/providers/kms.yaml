Cases:
- Type: AWS::KMS::Key
  Ref: '[0-9a-f-]{36}'
  Attributes: {Arn: arn:aws:kms:.*}
  Changes:
  - Description: text
  - EnableKeyRotation: true
  - Enabled: false
  - RotationPeriodInDays: 100
  - KeyPolicy: {Statement: [{Effect: Allow, Principal: {AWS: !Ref AWS::AccountId}, Action: "kms:*", Resource: "*"}]}
  - BypassPolicyLockoutSafetyCheck: true
  - PendingWindowInDays: 7
  - Tags: [{Key: a, Value: b}]
  - {Description: null, EnableKeyRotation: null, Enabled: null, RotationPeriodInDays: null, KeyPolicy: null, Tags: null}
- Type: AWS::KMS::Alias
  Given: {Key: {Type: AWS::KMS::Key}, Key2: {Type: AWS::KMS::Key}}
  Ref: alias/first
  Create: {AliasName: alias/first, TargetKeyId: !Ref Key}
  Changes: [{TargetKeyId: !GetAtt Key2.Arn}, {AliasName: alias/second}]
