# With Next set to true, an update adds, changes, replaces and removes resources, also in a nested stack.
Parameters:
  Next: {Type: String, Default: "false"}
Conditions:
  New: !Equals [!Ref Next, true]
  Old: !Not [!Condition New]
Resources:
  Network: {Type: "AWS::EC2::VPC", Properties: {CidrBlock: 10.0.0.0/16}}
  Subnet:
    Type: AWS::EC2::Subnet
    Properties: {VpcId: !Ref Network, CidrBlock: 10.0.0.0/24, AvailabilityZone: eu-central-1a, MapPublicIpOnLaunch: !Ref Next}
  Firewall:
    Type: AWS::EC2::SecurityGroup
    Properties:
      VpcId: !Ref Network
      GroupDescription: web
      SecurityGroupIngress: [{IpProtocol: tcp, FromPort: 80, ToPort: !If [New, 81, 80], CidrIp: 10.0.0.0/8}]
  Server:
    Type: AWS::EC2::Instance
    Properties:
      ImageId: ami-0123456789abcdef0
      InstanceType: !If [New, t3.micro, t3.nano]
      SubnetId: !Ref Subnet
      SecurityGroupIds: [!Ref Firewall]
  OldDisk: {Type: "AWS::EC2::Volume", Condition: Old, Properties: {AvailabilityZone: eu-central-1a, Size: 1}}
  NewDisk: {Type: "AWS::EC2::Volume", Condition: New, Properties: {AvailabilityZone: eu-central-1a, Size: 2}}
  Attachment:
    Type: AWS::EC2::VolumeAttachment
    Properties: {InstanceId: !Ref Server, VolumeId: !If [New, !Ref NewDisk, !Ref OldDisk], Device: /dev/sdf}
  Bucket:
    Type: AWS::S3::Bucket
    Properties: {BucketName: !Sub "data-${Next}", VersioningConfiguration: {Status: Enabled}}
  Child:
    Type: AWS::CloudFormation::Stack
    Properties: {TemplateURL: "https://s3.amazonaws.com/templates/child", Parameters: {Next: !Ref Next, Subnet: !Ref Subnet}}
  Last:
    Type: AWS::SSM::Parameter
    DependsOn: [Attachment, Bucket]
    Properties: {Type: String, Value: !GetAtt Child.Outputs.Server}
Outputs:
  Server: {Value: !GetAtt Child.Outputs.Server, Export: {Name: server}}
