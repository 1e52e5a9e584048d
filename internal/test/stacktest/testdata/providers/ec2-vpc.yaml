Given:
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16, EnableDnsHostnames: true}}
  Vpc2: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.1.0.0/16}}
Cases:
  - Type: AWS::EC2::VPC
    Create: {CidrBlock: 10.2.0.0/16}
    Ref: vpc-\w+
    Attributes:
      CidrBlockAssociations: vpc-cidr-assoc-\w+
      DefaultNetworkAcl: acl-\w+
      DefaultSecurityGroup: sg-\w+
      VpcEncryptionControl: "-"
    Changes:
      - {EnableDnsHostnames: true, InstanceTenancy: default, Tags: &tags [{Key: team, Value: web}]}
      - {EnableDnsHostnames: null, EnableDnsSupport: false, Tags: null}
      - {CidrBlock: 10.3.0.0/16}

  - Type: AWS::EC2::VPCCidrBlock
    Create: {VpcId: !Ref Vpc, AmazonProvidedIpv6CidrBlock: true, Ipv6CidrBlockNetworkBorderGroup: eu-central-1}
    Ref: vpc-cidr-assoc-\w+
    Changes:
      - {VpcId: !Ref Vpc2, CidrBlock: 10.9.0.0/16, AmazonProvidedIpv6CidrBlock: null, Ipv6CidrBlockNetworkBorderGroup: null}
    Untested: {Ipv6Pool: &pool needs an address pool of the account, Ipv6CidrBlock: *pool}

  - Type: AWS::EC2::Subnet
    Given:
      Block: &block {Type: AWS::EC2::VPCCidrBlock, Properties: {VpcId: !Ref Vpc, AmazonProvidedIpv6CidrBlock: true}}
    Create: {VpcId: !Ref Vpc, CidrBlock: 10.0.0.0/24, AvailabilityZone: eu-central-1a}
    Ref: subnet-\w+
    Attributes: {NetworkAclAssociationId: aclassoc-\w+, OutpostArn: "-"}
    Changes:
      - {MapPublicIpOnLaunch: true, Tags: *tags, PrivateDnsNameOptionsOnLaunch: {HostnameType: resource-name}}
      - Ipv6CidrBlock: &first !Select [0, &blocks !Cidr [!Select [0, !GetAtt Vpc.Ipv6CidrBlocks], 2, 64]]
        AssignIpv6AddressOnCreation: true
        EnableDns64: true
      - {Ipv6CidrBlock: &second !Select [1, *blocks], MapPublicIpOnLaunch: null, PrivateDnsNameOptionsOnLaunch: null}
      - {CidrBlock: null, Ipv6Native: true, Ipv6CidrBlock: *first, AvailabilityZone: null, AvailabilityZoneId: euc1-az2}
      - {VpcId: !Ref Vpc2, CidrBlock: 10.1.0.0/24, Ipv6Native: null, Ipv6CidrBlock: null, AssignIpv6AddressOnCreation: null, EnableDns64: null}
    Untested: {OutpostArn: needs a LAN, EnableLniAtDeviceIndex: needs a LAN}

  - Type: AWS::EC2::SubnetCidrBlock
    Given:
      Block: *block
      A: &a {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.0.0/24, AvailabilityZone: eu-central-1a}}
      B: &b {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.1.0/24, AvailabilityZone: eu-central-1b}}
    Create: {SubnetId: !Ref A, Ipv6CidrBlock: *first}
    Ref: subnet-cidr-assoc-\w+
    Changes: [{Ipv6CidrBlock: *second}, {SubnetId: !Ref B}]

  - Type: AWS::EC2::VPCPeeringConnection
    Given:
      Vpc3: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.2.0.0/16}}
    Create: {VpcId: !Ref Vpc, PeerVpcId: !Ref Vpc2}
    Ref: pcx-\w+
    Attributes: {MultipathResilienceStatus: "-"}
    Changes:
      - {Tags: *tags}
      - {VpcId: !Ref Vpc2, PeerVpcId: !Ref Vpc3, PeerOwnerId: !Ref AWS::AccountId, PeerRegion: !Ref AWS::Region}
    Untested: {PeerRoleArn: TestPeeringWithAnotherAccount has it}

  - Type: AWS::EC2::VPCEndpoint
    Given:
      A: *a
      B: *b
      Table: &table {Type: AWS::EC2::RouteTable, Properties: {VpcId: !Ref Vpc}}
      Group: {Type: AWS::EC2::SecurityGroup, Properties: {VpcId: !Ref Vpc, GroupDescription: endpoint}}
    Create: {VpcId: !Ref Vpc2, ServiceName: com.amazonaws.eu-central-1.s3}
    Ref: vpce-\w+
    Changes:
      - {VpcId: !Ref Vpc, ServiceRegion: eu-central-1}
      - RouteTableIds: [!Ref Table]
        PolicyDocument: {Version: 2012-10-17, Statement: [{Effect: Allow, Principal: "*", Action: s3:GetObject, Resource: "*"}]}
        Tags: *tags
      - {ServiceName: com.amazonaws.eu-central-1.ec2, VpcEndpointType: Interface, RouteTableIds: null, SubnetIds: [!Ref A]}
      - {SubnetIds: [!Ref B], SecurityGroupIds: [!Ref Group], PrivateDnsEnabled: true, DnsOptions: {DnsRecordIpType: ipv4}}

  - Type: AWS::EC2::FlowLog
    Given:
      A: *a
      Bucket: {Type: AWS::S3::Bucket}
    Create: {ResourceId: !Ref Vpc, ResourceType: VPC, TrafficType: ALL, LogGroupName: flows, DeliverLogsPermissionArn: "arn:aws:iam::111111111111:role/flows"}
    Ref: fl-\w+
    Changes:
      - {Tags: *tags}
      - {LogFormat: "${srcaddr} ${dstaddr}", MaxAggregationInterval: 60}
      - {ResourceId: !Ref A, ResourceType: Subnet, TrafficType: REJECT}
      - LogGroupName: null
        DeliverLogsPermissionArn: null
        LogDestinationType: s3
        LogDestination: !GetAtt Bucket.Arn
        DestinationOptions: {FileFormat: plain-text, HiveCompatiblePartitions: false, PerHourPartition: true}

  - Type: AWS::EC2::InternetGateway
    Ref: igw-\w+
    Changes: [{Tags: *tags}]

  - Type: AWS::EC2::EgressOnlyInternetGateway
    Create: {VpcId: !Ref Vpc}
    Ref: eigw-\w+
    Changes: [{Tags: *tags}, {VpcId: !Ref Vpc2}]

  - Type: AWS::EC2::VPCGatewayAttachment
    Given: {Gateway: &gateway {Type: AWS::EC2::InternetGateway}, Gateway2: *gateway}
    Create: {VpcId: !Ref Vpc, InternetGatewayId: !Ref Gateway}
    Ref: IGW\|vpc-\w+
    Changes: [{VpcId: !Ref Vpc2}, {InternetGatewayId: !Ref Gateway2}]

  - Type: AWS::EC2::NatGateway
    Given:
      A: *a
      B: *b
      Gateway: *gateway
      Attached: &attached {Type: AWS::EC2::VPCGatewayAttachment, Properties: {VpcId: !Ref Vpc, InternetGatewayId: !Ref Gateway}}
      Address: {Type: AWS::EC2::EIP}
    Create: {SubnetId: !Ref A, AllocationId: !GetAtt Address.AllocationId}
    Ref: nat-\w+
    Attributes: {EniId: eni-\w+, AutoProvisionZones: "-", AutoScalingIps: "-", RouteTableId: "-"}
    Changes:
      - {Tags: *tags}
      - {SubnetId: !Ref B, AllocationId: null, ConnectivityType: private, PrivateIpAddress: 10.0.1.9}

  - Type: AWS::EC2::RouteTable
    Create: {VpcId: !Ref Vpc}
    Ref: rtb-\w+
    Changes: [{Tags: *tags}, {VpcId: !Ref Vpc2}]

  - Type: AWS::EC2::Route
    NotDrift: {DestinationPrefixListId: it names the route and the case has another destination}
    Given:
      A: *a
      Block: *block
      Table: *table
      Table2: *table
      Gateway: *gateway
      Attached: *attached
      Egress: {Type: AWS::EC2::EgressOnlyInternetGateway, Properties: {VpcId: !Ref Vpc}}
      Nat: {Type: AWS::EC2::NatGateway, Properties: {SubnetId: !Ref A, ConnectivityType: private}}
      Peering: {Type: AWS::EC2::VPCPeeringConnection, Properties: {VpcId: !Ref Vpc, PeerVpcId: !Ref Vpc2}}
      Interface: {Type: AWS::EC2::NetworkInterface, Properties: {SubnetId: !Ref A}}
      Router: {Type: AWS::EC2::Instance, Properties: {SubnetId: !Ref A, ImageId: ami-0123456789abcdef0}}
    Create: {RouteTableId: !Ref Table, DestinationCidrBlock: 0.0.0.0/0, GatewayId: !Ref Gateway}
    Ref: rtb-\w+\|0.0.0.0/0
    Changes:
      - {GatewayId: null, InstanceId: !Ref Router}
      - {InstanceId: null, NatGatewayId: !Ref Nat}
      - {NatGatewayId: null, NetworkInterfaceId: !Ref Interface}
      - {NetworkInterfaceId: null, VpcPeeringConnectionId: !Ref Peering, RouteTableId: !Ref Table2}
      - {VpcPeeringConnectionId: null, EgressOnlyInternetGatewayId: !Ref Egress, DestinationCidrBlock: null, DestinationIpv6CidrBlock: "::0/0"}
    Untested: {DestinationPrefixListId: &list no template can create a prefix list}

  - Type: AWS::EC2::SubnetRouteTableAssociation
    Given: {A: *a, B: *b, Table: *table, Table2: *table}
    Create: {SubnetId: !Ref A, RouteTableId: !Ref Table}
    Ref: rtbassoc-\w+
    Changes: [{RouteTableId: !Ref Table2}, {SubnetId: !Ref B}]

  - Type: AWS::EC2::NetworkAcl
    Create: {VpcId: !Ref Vpc}
    Ref: acl-\w+
    Changes: [{Tags: *tags}, {VpcId: !Ref Vpc2}]

  - Type: AWS::EC2::NetworkAclEntry
    Given: {Acl: &acl {Type: AWS::EC2::NetworkAcl, Properties: {VpcId: !Ref Vpc}}, Acl2: *acl}
    Create: {NetworkAclId: !Ref Acl, RuleNumber: 100, Protocol: -1, RuleAction: allow, CidrBlock: 0.0.0.0/0, PortRange: {From: 0, To: 65535}}
    Ref: test-It-\w+
    Changes:
      - {Protocol: 6, RuleAction: deny, PortRange: {From: 22, To: 22}}
      - {Egress: false, Protocol: 1, PortRange: null, Icmp: {Type: 8, Code: -1}}
      - {Egress: true, NetworkAclId: !Ref Acl2, RuleNumber: 200, Protocol: 58, CidrBlock: null, Ipv6CidrBlock: "::/0"}

  - Type: AWS::EC2::SubnetNetworkAclAssociation
    Given: {A: *a, B: *b, Acl: *acl, Acl2: *acl}
    Create: {SubnetId: !Ref A, NetworkAclId: !Ref Acl}
    Ref: aclassoc-\w+
    Changes: [{NetworkAclId: !Ref Acl2}, {SubnetId: !Ref B}]

  - Type: AWS::EC2::SecurityGroup
    Given: {Peer: &group {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: peer}}}
    Create: {GroupDescription: web}
    Ref: test-It-\w+
    Attributes: {GroupId: sg-\w+, VpcId: vpc-\w+}
    Changes:
      - Tags: *tags
        SecurityGroupIngress:
          - {IpProtocol: 6, FromPort: 22, ToPort: 22, CidrIp: 10.0.0.1/8}
          - {IpProtocol: -1, FromPort: 0, ToPort: 65535, SourceSecurityGroupName: !Ref Peer}
        SecurityGroupEgress: [{IpProtocol: udp, FromPort: 53, ToPort: 53, DestinationSecurityGroupId: !GetAtt Peer.GroupId}]
      - SecurityGroupIngress: [{IpProtocol: tcp, FromPort: 22, ToPort: 22, CidrIp: 10.0.0.0/8, Description: SSH}]
        SecurityGroupEgress: [{IpProtocol: -1, CidrIp: 0.0.0.0/0}]
      - {GroupName: web, GroupDescription: servers, VpcId: !Ref Vpc}

  - Type: AWS::EC2::SecurityGroupIngress
    Given: {Group: *group, Peer: *group}
    Create: &rule {GroupId: !GetAtt Group.GroupId, IpProtocol: tcp, FromPort: 80, ToPort: 80, CidrIp: 0.0.0.0/0}
    Ref: sgr-\w+
    Changes:
      - {Description: web}
      - &other {IpProtocol: udp, FromPort: 53, ToPort: 54, CidrIp: null, CidrIpv6: "::/0"}
      - {CidrIpv6: null, SourceSecurityGroupId: !GetAtt Peer.GroupId, SourceSecurityGroupOwnerId: !Ref AWS::AccountId}
      - {GroupId: null, GroupName: !Ref Peer, SourceSecurityGroupId: null, SourceSecurityGroupName: !Ref Group}
    Untested: {SourcePrefixListId: *list}

  - Type: AWS::EC2::SecurityGroupEgress
    Given: {Group: *group, Peer: *group}
    Create: *rule
    Ref: sgr-\w+
    Changes:
      - {Description: web}
      - *other
      - {GroupId: !GetAtt Peer.GroupId, CidrIpv6: null, DestinationSecurityGroupId: !GetAtt Group.GroupId}
    Untested: {DestinationPrefixListId: *list}
