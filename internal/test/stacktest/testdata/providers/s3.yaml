Given:
  Other: {Type: AWS::S3::Bucket, Properties: {VersioningConfiguration: {Status: Enabled}}}
Cases:
- Type: AWS::S3::Bucket
  Given:
    Key: {Type: AWS::KMS::Key}
    Topic: {Type: AWS::SNS::Topic}
    Queue: {Type: AWS::SQS::Queue}
    QueuePolicy:
      Type: AWS::SQS::QueuePolicy
      Properties:
        Queues: [!Ref Queue]
        PolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: s3.amazonaws.com}, Action: sqs:SendMessage, Resource: "*"}]}
    Role:
      Type: AWS::IAM::Role
      Properties:
        AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: s3.amazonaws.com}}]}
  Ref: test-it-[a-z0-9]{12}
  Attributes: &attributes {Arn: 'arn:aws:s3:::test-it-\w+', WebsiteURL: "-", MetadataConfiguration: "-", MetadataTableConfiguration: "-"}
  Kept: {VersioningConfiguration: it is suspended instead; see TestBucketVersioningRollsBack}
  Changes:
  - BucketName: named
  - AccessControl: BucketOwnerFullControl
  - AccessControl: LogDeliveryWrite
  - BucketEncryption:
      ServerSideEncryptionConfiguration:
      - {BucketKeyEnabled: true, ServerSideEncryptionByDefault: {SSEAlgorithm: aws:kms, KMSMasterKeyID: !GetAtt Key.Arn}}
  - CorsConfiguration:
      CorsRules: [{Id: a, AllowedMethods: [GET], AllowedOrigins: ["*"], AllowedHeaders: [x-a], ExposedHeaders: [ETag], MaxAge: 60}]
  - LifecycleConfiguration:
      TransitionDefaultMinimumObjectSize: varies_by_storage_class
      Rules:
      - {Id: all, Status: Enabled, NoncurrentVersionExpiration: {NoncurrentDays: 3}, AbortIncompleteMultipartUpload: {DaysAfterInitiation: 1}}
      - {Status: Enabled, Prefix: a/, ExpirationInDays: 7, NoncurrentVersionExpirationInDays: 2}
      - {Status: Disabled, TagFilters: [{Key: a, Value: b}], ObjectSizeGreaterThan: 1, ObjectSizeLessThan: 9, ExpirationDate: 2040-01-01T00:00:00Z}
      - {Status: Enabled, ExpiredObjectDeleteMarker: true}
  - LoggingConfiguration: {LogFilePrefix: log/}
  - LoggingConfiguration: {DestinationBucketName: !Ref Other, TargetObjectKeyFormat: {SimplePrefix: {}}}
  - NotificationConfiguration:
      EventBridgeConfiguration: {EventBridgeEnabled: true}
      TopicConfigurations: [{Event: "s3:ObjectCreated:*", Topic: !Ref Topic, Filter: {S3Key: {Rules: [{Name: prefix, Value: in/}]}}}]
      QueueConfigurations: [{Event: "s3:ObjectRemoved:*", Queue: !GetAtt Queue.Arn}]
  - OwnershipControls: {Rules: [{ObjectOwnership: ObjectWriter}]}
  - PublicAccessBlockConfiguration: {BlockPublicAcls: true, BlockPublicPolicy: false}
  - VersioningConfiguration: {Status: Enabled}
    ReplicationConfiguration: {Role: !GetAtt Role.Arn, Rules: [{Status: Enabled, Destination: {Bucket: !GetAtt Other.Arn}}]}
  - ReplicationConfiguration:
      Role: !GetAtt Role.Arn
      Rules:
      - {Id: a, Priority: 1, Status: Enabled, Destination: {Bucket: !GetAtt Other.Arn}, Filter: {TagFilter: {Key: a, Value: b}}}
      - {Priority: 2, Status: Enabled, Destination: {Bucket: !GetAtt Other.Arn}, Filter: {And: {Prefix: a, TagFilters: [{Key: c, Value: d}]}}}
  - Tags: [{Key: a, Value: b}]
  - {VersioningConfiguration: {Status: Suspended}, ReplicationConfiguration: null}
  - {AccessControl: null, BucketEncryption: null, CorsConfiguration: null, LifecycleConfiguration: null, LoggingConfiguration: null,
     NotificationConfiguration: null, OwnershipControls: null, PublicAccessBlockConfiguration: null, Tags: null}
- Type: AWS::S3::Bucket
  Ref: test-it-\w+
  Attributes: *attributes
  OneWay: {ObjectLockEnabled: it cannot be turned off}
  Create: {ObjectLockEnabled: false}
  Changes:
  - ObjectLockEnabled: true
  - ObjectLockConfiguration: {ObjectLockEnabled: Enabled, Rule: {DefaultRetention: {Mode: GOVERNANCE, Days: 1}}}
  - ObjectLockConfiguration: null
- Type: AWS::S3::BucketPolicy
  Given: {Bucket: {Type: AWS::S3::Bucket}}
  Ref: test-bucket-\w+
  Create:
    Bucket: !Ref Bucket
    PolicyDocument: {Statement: [&deny {Effect: Deny, Principal: "*", Action: s3:PutObject, Resource: !Sub "${Bucket.Arn}/*"}]}
  Changes:
  - PolicyDocument: {Statement: [{<<: *deny, Action: s3:GetObject}]}
  - {Bucket: !Ref Other, PolicyDocument: {Statement: [{<<: *deny, Resource: !Sub "${Other.Arn}/*"}]}}
