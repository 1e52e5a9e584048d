Given:
  Main: {Type: AWS::Backup::BackupVault, Properties: {BackupVaultName: main}}
  Other: {Type: AWS::Backup::BackupVault, Properties: {BackupVaultName: other}}
Cases:
- Type: AWS::Backup::BackupVault
  Given:
    Topic: {Type: AWS::SNS::Topic}
    Key: {Type: AWS::KMS::Key}
  Ref: first
  Attributes: {BackupVaultArn: 'arn:aws:backup:.*:backup-vault:first', BackupVaultName: first}
  Create: {BackupVaultName: first}
  Changes:
  - BackupVaultTags: {team: a}
  - Notifications: {SNSTopicArn: !Ref Topic, BackupVaultEvents: [COPY_JOB_FAILED, BACKUP_JOB_FAILED]}
  - LockConfiguration: {MinRetentionDays: 7, MaxRetentionDays: 30}
  - {BackupVaultName: second, EncryptionKeyArn: !GetAtt Key.Arn}
  - {BackupVaultTags: null, Notifications: null, LockConfiguration: null}
- Type: AWS::Backup::BackupPlan
  Ref: '[-0-9a-f]{36}'
  Attributes: {BackupPlanArn: 'arn:aws:backup:.*:backup-plan:.*'}
  Create:
    BackupPlan: {BackupPlanName: daily, BackupPlanRule: [&night {RuleName: night, TargetBackupVault: !Ref Main}]}
  Changes:
  - BackupPlanTags: {team: a}
  - BackupPlan:
      BackupPlanName: copied
      BackupPlanRule:
      - *night
      - RuleName: weekly
        TargetBackupVault: !Ref Main
        ScheduleExpression: cron(0 2 ? * SUN *)
        ScheduleExpressionTimezone: Europe/Berlin
        StartWindowMinutes: 60
        CompletionWindowMinutes: 600
        Lifecycle: {DeleteAfterDays: 14}
        RecoveryPointTags: {kind: weekly}
        CopyActions: [{DestinationBackupVaultArn: !GetAtt Other.BackupVaultArn, Lifecycle: {DeleteAfterDays: 90}}]
  - {BackupPlanTags: null, BackupPlan: {BackupPlanName: daily, BackupPlanRule: [*night]}}
- Type: AWS::Backup::BackupSelection
  Given:
    Role:
      Type: AWS::IAM::Role
      Properties:
        AssumeRolePolicyDocument: {Statement: {Effect: Allow, Action: sts:AssumeRole, Principal: {Service: backup.amazonaws.com}}}
    Plan: &plan
      Type: AWS::Backup::BackupPlan
      Properties: {BackupPlan: {BackupPlanName: daily, BackupPlanRule: [*night]}}
    Plan2: *plan
  Ref: '[-0-9a-f]{36}_[-0-9a-f]{36}'
  Create:
    BackupPlanId: !Ref Plan
    BackupSelection: {SelectionName: all, IamRoleArn: !GetAtt Role.Arn, Resources: ["*"]}
  Changes:
  - BackupSelection:
      SelectionName: tagged
      IamRoleArn: !GetAtt Role.Arn
      ListOfTags: [{ConditionType: STRINGEQUALS, ConditionKey: backup, ConditionValue: daily}]
      Conditions: {StringNotEquals: [{ConditionKey: "aws:ResourceTag/stage", ConditionValue: test}]}
  - BackupPlanId: !Ref Plan2
