Cases:
  - Type: AWS::EC2::Instance
    NotDrift:
      BlockDeviceMappings+: &image-disks the image can have mappings that the template omits
      BlockDeviceMappings.Ebs+: *image-disks
      BlockDeviceMappings.Ebs.DeleteOnTermination+: *image-disks
      BlockDeviceMappings.Ebs.VolumeSize+: *image-disks
      NetworkInterfaces.AssociatePublicIpAddress+: the default comes from the subnet
      NetworkInterfaces.SubnetId+: an interface cannot move
    Given:
      Group: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: web}}
      Disk: &disk {Type: AWS::EC2::Volume, Properties: {AvailabilityZone: eu-central-1a, Size: 1}}
      Disk2: *disk
      Profile: {Type: AWS::IAM::InstanceProfile, Properties: {Roles: [!Ref Role]}}
      Role:
        Type: AWS::IAM::Role
        Properties:
          AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: ec2.amazonaws.com}, Action: sts:AssumeRole}]}
    Create:
      ImageId: &image ami-0123456789abcdef0
      InstanceType: t3.micro
      AvailabilityZone: eu-central-1a
      BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeSize: 4, DeleteOnTermination: false}}]
    Ref: i-\w+
    Attributes: {AvailabilityZone: eu-central-1a, PrivateIp: 172\..+, PublicIp: 100\..+}
    Shared: the second instance would leave its root volume behind
    Changes:
      - BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeSize: 4}}]
        CreditSpecification: {CPUCredits: standard}
        DisableApiTermination: true
        IamInstanceProfile: !Ref Profile
        InstanceInitiatedShutdownBehavior: terminate
        MetadataOptions: {HttpTokens: required, HttpPutResponseHopLimit: 3}
        Monitoring: true
        PropagateTagsToVolumeOnCreation: true
        SecurityGroupIds: [!Ref Group]
        SourceDestCheck: false
        Tags: &tags [{Key: team, Value: web}]
        Volumes: [{Device: /dev/sdf, VolumeId: !Ref Disk}]
      - DisableApiTermination: null
        EbsOptimized: true
        InstanceType: t3.small
        PrivateDnsNameOptions: {HostnameType: resource-name}
        Tenancy: default
        UserData: !Base64 hello
        Volumes: [{Device: /dev/sdg, VolumeId: !Ref Disk}, {Device: /dev/sdf, VolumeId: !Ref Disk2}]
    Untested: {HostId: needs a Dedicated Host, Affinity: needs a Dedicated Host}

  - Type: AWS::EC2::Instance
    Given:
      <<: &network
        Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
        Block: {Type: AWS::EC2::VPCCidrBlock, Properties: {VpcId: !Ref Vpc, AmazonProvidedIpv6CidrBlock: true}}
        A:
          Type: AWS::EC2::Subnet
          DependsOn: Block
          Properties:
            VpcId: !Ref Vpc
            CidrBlock: 10.0.0.0/24
            Ipv6CidrBlock: !Select [0, !Cidr [!Select [0, !GetAtt Vpc.Ipv6CidrBlocks], 1, 64]]
      Named: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: web}}
      Key: {Type: AWS::EC2::KeyPair, Properties: {KeyName: key, KeyType: ed25519}}
      Spread: {Type: AWS::EC2::PlacementGroup, Properties: {Strategy: partition}}
      Template: {Type: AWS::EC2::LaunchTemplate, Properties: {LaunchTemplateData: {InstanceType: m5.large, UserData: !Base64 template}}}
    Create: {ImageId: *image, SecurityGroups: [!Ref Named], AvailabilityZone: eu-central-1b}
    Ref: i-\w+
    Changes:
      - AvailabilityZone: null
        CpuOptions: {CoreCount: 1, ThreadsPerCore: 1}
        EnclaveOptions: {Enabled: false}
        HibernationOptions: {Configured: false}
        ImageId: ami-0123456789abcdef1
        Ipv6AddressCount: 1
        KeyName: !Ref Key
        LaunchTemplate: {LaunchTemplateId: !Ref Template, Version: !GetAtt Template.LatestVersionNumber}
        PlacementGroupName: !Ref Spread
        PrivateIpAddress: 10.0.0.99
        SecurityGroups: null
        SubnetId: !Ref A
      - {InstanceType: m5.xlarge, UserData: !Base64 own}
      - Ipv6AddressCount: null
        PrivateIpAddress: null
        SubnetId: null
        NetworkInterfaces:
          - {DeviceIndex: 0, SubnetId: !Ref A, GroupSet: [!GetAtt Vpc.DefaultSecurityGroup], AssociatePublicIpAddress: true}
      - {BlockDeviceMappings: [{DeviceName: /dev/sdb, Ebs: {VolumeSize: 2, DeleteOnTermination: true}}, {DeviceName: /dev/sdc, NoDevice: {}}]}
    Untested: {Ipv6Addresses: &ipv6 the subnet's block is not known in advance}

  - Type: AWS::EC2::NetworkInterface
    Given:
      <<: *network
      B: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.1.0/24}}
      Group: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: web, VpcId: !Ref Vpc}}
    Create: {SubnetId: !Ref B, PrivateIpAddresses: [&primary {Primary: true, PrivateIpAddress: 10.0.1.9}, {Primary: false, PrivateIpAddress: 10.0.1.10}]}
    Ref: eni-\w+
    Attributes: {PrimaryPrivateIpAddress: 10.0.1.9, SecondaryPrivateIpAddresses: 10.0.1.10, PrimaryIpv6Address: "-", PublicIpDnsNameOptions: "-"}
    Changes:
      - Description: web
        GroupSet: [!Ref Group]
        SourceDestCheck: false
        Tags: *tags
        PrivateIpAddresses: [*primary, {Primary: false, PrivateIpAddress: 10.0.1.11}]
      - {SubnetId: !Ref A, PrivateIpAddress: 10.0.0.9, PrivateIpAddresses: null, ConnectionTrackingSpecification: {UdpTimeout: 40}}
      - {SecondaryPrivateIpAddressCount: 2, Ipv6AddressCount: 2, Ipv6PrefixCount: 1, ConnectionTrackingSpecification: null}
      - {EnablePrimaryIpv6: true}
    OneWay: {EnablePrimaryIpv6: EC2 cannot turn it off}
    Untested: {Ipv6Addresses: *ipv6, Ipv6Prefixes: *ipv6, InterfaceType: Mica has only one type}

  - Type: AWS::EC2::NetworkInterfaceAttachment
    Given: &servers
      <<: *network
      Gateway: {Type: AWS::EC2::InternetGateway}
      Attached: {Type: AWS::EC2::VPCGatewayAttachment, Properties: {VpcId: !Ref Vpc, InternetGatewayId: !Ref Gateway}}
      Server: &server {Type: AWS::EC2::Instance, Properties: {ImageId: *image, InstanceType: m5.large, SubnetId: !Ref A}}
      Server2: *server
      Interface: &interface {Type: AWS::EC2::NetworkInterface, Properties: {SubnetId: !Ref A}}
      Interface2: *interface
    Create: {InstanceId: !Ref Server, NetworkInterfaceId: !Ref Interface, DeviceIndex: 1}
    Ref: eni-attach-\w+
    Changes: [{DeleteOnTermination: false}, {NetworkInterfaceId: !Ref Interface2}, {InstanceId: !Ref Server2, DeviceIndex: 2}]

  - Type: AWS::EC2::EIP
    Given: *servers
    Create: {Domain: vpc}
    Ref: 100\.127\.0\.\d+
    Attributes: {AllocationId: eipalloc-\w+}
    Changes:
      - {InstanceId: !Ref Server, Tags: *tags}
      - {InstanceId: !Ref Server2}
      - {InstanceId: null, NetworkBorderGroup: eu-central-1, PublicIpv4Pool: amazon}
    Untested: {Address: EC2 chooses the addresses of its own pool}

  - Type: AWS::EC2::EIPAssociation
    Given: {<<: *servers, Address: {Type: AWS::EC2::EIP}}
    Create: {AllocationId: !GetAtt Address.AllocationId, InstanceId: !Ref Server}
    Ref: eipassoc-\w+
    Changes:
      - {InstanceId: null, NetworkInterfaceId: !Ref Interface, PrivateIpAddress: !GetAtt Interface.PrimaryPrivateIpAddress}
      - {AllocationId: null, EIP: !Ref Address, InstanceId: !Ref Server2, NetworkInterfaceId: null, PrivateIpAddress: null}

  - Type: AWS::EC2::Volume
    Create: {AvailabilityZone: eu-central-1a, Size: 10, Encrypted: true}
    Ref: vol-\w+
    Changes:
      - {VolumeType: gp3, AutoEnableIO: true, Tags: *tags}
      - {Iops: 4000, Throughput: 200}
      - {Size: 20}
    OneWay: {Size: a volume cannot shrink}
    Untested: {AvailabilityZone: &fixed it cannot change, AvailabilityZoneId: *fixed, Encrypted: *fixed, KmsKeyId: *fixed, SnapshotId: *fixed}

  - Type: AWS::EC2::VolumeAttachment
    Given:
      Disk: *disk
      Disk2: *disk
      Server: &zonal {Type: AWS::EC2::Instance, Properties: {ImageId: *image, AvailabilityZone: eu-central-1a}}
      Server2: *zonal
    Create: {VolumeId: !Ref Disk, InstanceId: !Ref Server, Device: /dev/sdf}
    Ref: vol-\w+\|i-\w+
    Changes: [{Device: /dev/sdg}, {VolumeId: !Ref Disk2}, {InstanceId: !Ref Server2}]

  - Type: AWS::EC2::LaunchTemplate
    Create: {LaunchTemplateData: {InstanceType: t3.micro}}
    Ref: lt-\w+
    Attributes: {LatestVersionNumber: "1", DefaultVersionNumber: "1"}
    Changes:
      - VersionDescription: second
        TagSpecifications: [{ResourceType: launch-template, Tags: *tags}]
        LaunchTemplateData:
          ImageId: *image
          UserData: !Base64 hello
          Monitoring: {Enabled: false}
          BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeSize: 8}}]
          TagSpecifications: [{ResourceType: instance, Tags: *tags}]
      - {TagSpecifications: [{ResourceType: launch-template, Tags: [{Key: team, Value: data}]}]}
      - {LaunchTemplateName: web}

  - Type: AWS::EC2::KeyPair
    Create: {KeyName: first, KeyType: ed25519, KeyFormat: ppk}
    Ref: first
    Attributes: {KeyPairId: key-\w+}
    Changes:
      - {Tags: *tags}
      - KeyName: second
        KeyType: null
        KeyFormat: null
        PublicKeyMaterial: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB

  - Type: AWS::EC2::PlacementGroup
    Ref: test-It-\w+
    Changes: [{Tags: *tags}, {Strategy: partition, PartitionCount: 3}, {Strategy: spread, PartitionCount: null, SpreadLevel: rack}]
