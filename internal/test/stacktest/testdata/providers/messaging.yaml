Given:
  Topic: {Type: AWS::SNS::Topic}
  Topic2: {Type: AWS::SNS::Topic}
  Queue: {Type: AWS::SQS::Queue}
  Queue2: {Type: AWS::SQS::Queue}
Cases:
- Type: AWS::SNS::Topic
  Ref: arn:aws:sns:.*:test-It-\w+
  Attributes: {TopicName: test-It-\w+}
  Changes:
  - DisplayName: text
  - Subscription: [{Protocol: sqs, Endpoint: !GetAtt Queue.Arn}]
  - Subscription: [{Protocol: email, Endpoint: ops@mica.invalid}, {Protocol: https, Endpoint: "https://a:b@127.0.0.1/"}]
  - Tags: [{Key: a, Value: b}]
  - TopicName: named
  - {DisplayName: null, Subscription: null, Tags: null}
- Type: AWS::SNS::Subscription
  Ref: arn:aws:sns:.*:test-Topic-\w+:[0-9a-f-]+
  Create: {TopicArn: !Ref Topic, Protocol: email, Endpoint: ops@mica.invalid}
  Changes:
  - {Protocol: sqs, Endpoint: !GetAtt Queue.Arn}
  - RawMessageDelivery: true
  - TopicArn: !Ref Topic2
  - RawMessageDelivery: null
- Type: AWS::SNS::TopicPolicy
  Ref: test-It-\w+
  Create:
    Topics: [!Ref Topic]
    PolicyDocument: {Statement: [&allow {Effect: Allow, Principal: {Service: events.amazonaws.com}, Action: sns:Publish, Resource: "*"}]}
  Changes:
  - PolicyDocument: {Statement: [{<<: *allow, Sid: Second}]}
  - Topics: [!Ref Topic2]
  - Topics: [!Ref Topic, !Ref Topic2] # this fails if the first topic has kept the policy
- Type: AWS::SQS::Queue
  Ref: https://.*/111111111111/test-It-\w+
  Attributes: {Arn: 'arn:aws:sqs:.*', QueueName: test-It-\w+, QueueUrl: 'https://.*'}
  Changes:
  - DelaySeconds: 5
  - MaximumMessageSize: 2048
  - MessageRetentionPeriod: 600
  - ReceiveMessageWaitTimeSeconds: 10
  - VisibilityTimeout: 90
  - SqsManagedSseEnabled: false
  - RedrivePolicy: {deadLetterTargetArn: !GetAtt Queue.Arn, maxReceiveCount: 3}
  - RedriveAllowPolicy: {redrivePermission: denyAll}
  - Tags: [{Key: a, Value: b}]
  - QueueName: named
  - {DelaySeconds: null, MaximumMessageSize: null, MessageRetentionPeriod: null, ReceiveMessageWaitTimeSeconds: null,
     VisibilityTimeout: null, SqsManagedSseEnabled: null, RedrivePolicy: null, RedriveAllowPolicy: null, Tags: null}
- Type: AWS::SQS::QueuePolicy
  Ref: test-It-\w+
  Create: {Queues: [!Ref Queue], PolicyDocument: {Statement: [{<<: *allow, Action: sqs:SendMessage}]}}
  Changes:
  - PolicyDocument: {Statement: [{<<: *allow, Action: "sqs:*"}]}
  - Queues: [!Ref Queue2]
  - Queues: [!Ref Queue, !Ref Queue2]
- Type: AWS::Events::Rule
  Given:
    Role:
      Type: AWS::IAM::Role
      Properties:
        AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: events.amazonaws.com}}]}
  Ref: test-It-\w+
  Attributes: {Arn: 'arn:aws:events:.*:rule/test-It-\w+'}
  Create: {ScheduleExpression: rate(1 day)}
  Changes:
  - Description: text
  - EventBusName: !Sub arn:aws:events:${AWS::Region}:${AWS::AccountId}:event-bus/default
  - EventPattern: {source: [app], detail: {size: [{numeric: [">", 5]}]}}
  - RoleArn: !GetAtt Role.Arn
  - State: DISABLED
  - Targets: [{Id: a, Arn: !Ref Topic, Input: "{}"}, {Id: b, Arn: !GetAtt Queue.Arn}]
  - Targets: [{Id: b, Arn: !Ref Topic2, RetryPolicy: {MaximumRetryAttempts: 2}, InputTransformer: {InputPathsMap: {s: $.source}, InputTemplate: <s>}}]
  - Tags: [{Key: a, Value: b}]
  - Name: named
  - {Description: null, ScheduleExpression: null, RoleArn: null, State: null, Targets: null, Tags: null}
