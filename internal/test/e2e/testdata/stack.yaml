# The stack of services.txt.
Parameters:
  Delay: {Type: Number, Default: 1}
  Wait: {Type: String, Default: "false"}
Conditions:
  Waits: !Equals [!Ref Wait, true]
Resources:
  Queue:
    Type: AWS::SQS::Queue
    Properties: {DelaySeconds: !Ref Delay}
  Ready:
    Type: AWS::CloudFormation::WaitCondition
    Condition: Waits
    DependsOn: Queue
    CreationPolicy: {ResourceSignal: {Timeout: PT1H}}
Outputs:
  Queue: {Value: !Ref Queue, Export: {Name: queue}}
