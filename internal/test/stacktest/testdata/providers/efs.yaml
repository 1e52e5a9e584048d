Cases:
- Type: AWS::EFS::FileSystem
  Given: {Key: {Type: AWS::KMS::Key}}
  Ref: fs-\w+
  Attributes: {Arn: 'arn:aws:elasticfilesystem:.*'}
  Changes:
  - AvailabilityZoneName: eu-central-1b
  - Encrypted: true
  - KmsKeyId: !Ref Key
  - PerformanceMode: maxIO
  - BackupPolicy: {Status: DISABLED} # the cloud has no backups
  - FileSystemPolicy: {Statement: [{Effect: Allow, Principal: {AWS: "*"}, Action: elasticfilesystem:ClientMount}]}
  - FileSystemProtection: {ReplicationOverwriteProtection: DISABLED}
  - FileSystemTags: [{Key: Name, Value: b}]
  - LifecyclePolicies: [{TransitionToIA: AFTER_7_DAYS}]
  - {ThroughputMode: provisioned, ProvisionedThroughputInMibps: 10}
  - {FileSystemPolicy: null, FileSystemProtection: null, FileSystemTags: null, LifecyclePolicies: null, ThroughputMode: null,
     ProvisionedThroughputInMibps: null}
- Type: AWS::EFS::MountTarget
  Given:
    Files: {Type: AWS::EFS::FileSystem}
    Files2: {Type: AWS::EFS::FileSystem}
    Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
    Subnet: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.1.0/24, AvailabilityZone: eu-central-1a}}
    Subnet2: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.2.0/24, AvailabilityZone: eu-central-1a}}
    Group: {Type: AWS::EC2::SecurityGroup, Properties: {VpcId: !Ref Vpc, GroupDescription: NFS}}
  Ref: fsmt-\w+
  Attributes: {IpAddress: 10\.0\.1\.\d+}
  Create: {FileSystemId: !Ref Files, SubnetId: !Ref Subnet, SecurityGroups: [!GetAtt Vpc.DefaultSecurityGroup]}
  Changes: [{SecurityGroups: [!Ref Group]}, {SubnetId: !Ref Subnet2}, {IpAddress: 10.0.2.99}, {FileSystemId: !Ref Files2}]
