# A guest without a role, and without a route out of its VPC, signals in each of the ways.
Parameters:
  Image: {Type: AWS::EC2::Image::Id}
  Type: {Type: String}
  Subnet: {Type: AWS::EC2::Subnet::Id}
  Setup: {Type: String}
Resources:
  Handle: {Type: AWS::CloudFormation::WaitConditionHandle}
  Wait:
    Type: AWS::CloudFormation::WaitCondition
    DependsOn: Server
    Properties: {Handle: !Ref Handle, Timeout: 60, Count: 2}
  Server:
    Type: AWS::EC2::Instance
    Metadata: {Greeting: hello}
    CreationPolicy: {ResourceSignal: {Timeout: PT10M}}
    Properties:
      ImageId: !Ref Image
      InstanceType: !Ref Type
      SubnetId: !Ref Subnet
      UserData:
        Fn::Base64: !Sub |
          #!/bin/bash -e
          trap '/opt/aws/bin/cfn-signal -e $? --stack ${AWS::StackName} --resource Server --region ${AWS::Region}' EXIT
          ${Setup}
          curl -fsS -X PUT -H 'Content-Type:' --data-binary '{"Status": "SUCCESS", "UniqueId": "curl", "Data": "plain"}' '${Handle}'

          # This is the request of cfn-init.
          token=$(curl -fsS -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 600' http://169.254.169.254/latest/api/token)
          metadata() { curl -fsS -H "X-aws-ec2-metadata-token: $token" "http://169.254.169.254/$1"; }
          metadata mica/ca.pem > /run/ca.pem
          greeting=$(curl -fsS --cacert /run/ca.pem -G https://cloudformation.${AWS::Region}.amazonaws.com \
            -H "Authorization: CFN_V1 $(metadata latest/dynamic/instance-identity/document | base64 -w0):" \
            -d 'Action=DescribeStackResource&ContentType=JSON&StackName=${AWS::StackName}&LogicalResourceId=Server' | grep -o hello)
          cfn-signal --id script --data "$greeting" "$(printf %s '${Handle}' | base64 -w0)"
Outputs:
  Data: {Value: !GetAtt Wait.Data}
