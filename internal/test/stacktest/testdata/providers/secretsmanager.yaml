Cases:
- Type: AWS::SecretsManager::Secret # TestSecretKeepsItsValue checks the values
  Given: {Key: {Type: AWS::KMS::Key}}
  Ref: &arn arn:aws:secretsmanager:.*:secret:test-It-\w+-\w{6}
  Attributes: {Id: *arn}
  Changes:
  - SecretString: first
  - {SecretString: null, GenerateSecretString: {}}
  - Description: text
  - KmsKeyId: !Ref Key
  - Tags: [{Key: a, Value: b}]
  - Name: named
  - {Description: null, KmsKeyId: null, Tags: null}
