Description: The existing resources that the samples' parameters ask for, beside the default VPC.
Parameters:
  Vpc: {Type: String}
Resources:
  Table: {Type: AWS::EC2::RouteTable, Properties: {VpcId: !Ref Vpc}}
  Group: {Type: AWS::EC2::SecurityGroup, Properties: {VpcId: !Ref Vpc, GroupDescription: given}}
  Other: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.1.0.0/16}}
  Peering: {Type: AWS::EC2::VPCPeeringConnection, Properties: {VpcId: !Ref Vpc, PeerVpcId: !Ref Other}}
  KeyPair: {Type: AWS::EC2::KeyPair, Properties: {KeyName: slinger_testing, KeyType: ed25519}} # one sample's default
  NamedKeyPair: {Type: AWS::EC2::KeyPair, Properties: {KeyName: sample, KeyType: ed25519}}
  Key: {Type: AWS::KMS::Key}
  Queue: {Type: AWS::SQS::Queue}
  Bucket: {Type: AWS::S3::Bucket, Properties: {BucketName: files}}
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: {Effect: Allow, Action: "sts:AssumeRole", Principal: {Service: ec2.amazonaws.com}}
  Profile: {Type: AWS::IAM::InstanceProfile, Properties: {InstanceProfileName: CloudWatchAgentAdminRole, Roles: [!Ref Role]}}
Outputs:
  Vpc: {Value: !Ref Vpc}
  Table: {Value: !Ref Table}
  Group: {Value: !Ref Group}
  Peering: {Value: !Ref Peering}
  KeyPair: {Value: !Ref KeyPair}
  Key: {Value: !GetAtt Key.Arn}
  Queue: {Value: !GetAtt Queue.Arn}
  Profile: {Value: !Ref Profile}
