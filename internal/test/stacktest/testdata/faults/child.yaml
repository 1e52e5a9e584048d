Parameters:
  Next: {Type: String}
  Subnet: {Type: "AWS::EC2::Subnet::Id"}
Conditions:
  Old: !Equals [!Ref Next, false]
Resources:
  Server:
    Type: AWS::EC2::Instance
    Properties: {ImageId: !If [Old, ami-0123456789abcdef0, ami-0123456789abcdef1], InstanceType: t3.nano, SubnetId: !Ref Subnet}
  Bucket: {Type: "AWS::S3::Bucket", Condition: Old}
  Queue: {Type: "AWS::SQS::Queue", DependsOn: Server, Properties: {DelaySeconds: !If [Old, 1, 2]}}
Outputs:
  Server: {Value: !Ref Server}
