Given:
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
  A: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.1.0/24}}
  B: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.2.0/24}}
  Vpc2: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.1.0.0/16}}
  C: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc2, CidrBlock: 10.1.1.0/24}}
  Hub: &hub {Type: AWS::EC2::TransitGateway, Properties: {DefaultRouteTableAssociation: disable, DefaultRouteTablePropagation: disable}}
Cases:
  - Type: AWS::EC2::TransitGateway
    Create: {}
    Ref: tgw-\w+
    Changes:
      - {Tags: &tags [{Key: team, Value: web}], Description: the hub}
      - AutoAcceptSharedAttachments: enable
        DefaultRouteTableAssociation: disable
        DefaultRouteTablePropagation: disable
        DnsSupport: disable
        SecurityGroupReferencingSupport: enable
        VpnEcmpSupport: disable
        TransitGatewayCidrBlocks: [10.99.0.0/24]
      - {TransitGatewayCidrBlocks: [10.98.0.0/24]}
      - {AmazonSideAsn: 64600, MulticastSupport: enable}
    Untested:
      AssociationDefaultRouteTableId: &circular a table of the gateway would depend on the gateway
      PropagationDefaultRouteTableId: *circular

  - Type: AWS::EC2::TransitGatewayAttachment
    Given: {Hub2: *hub}
    Create: &attachment {TransitGatewayId: !Ref Hub, VpcId: !Ref Vpc, SubnetIds: [!Ref A]}
    Ref: tgw-attach-\w+
    Changes:
      - {Tags: *tags, SubnetIds: [!Ref B]}
      - {Options: &options {ApplianceModeSupport: enable, DnsSupport: disable, Ipv6Support: enable, SecurityGroupReferencingSupport: disable}}
      - {TransitGatewayId: !Ref Hub2}
      - &otherVpc {VpcId: !Ref Vpc2, SubnetIds: [!Ref C]}

  - Type: AWS::EC2::TransitGatewayVpcAttachment
    Given: {Hub2: *hub}
    Create: *attachment
    Ref: tgw-attach-\w+
    Changes:
      - {Tags: *tags, Options: *options}
      - {AddSubnetIds: [!Ref B], RemoveSubnetIds: [!Ref A]}
      - {AddSubnetIds: null, RemoveSubnetIds: null}
      - {TransitGatewayId: !Ref Hub2}
      - *otherVpc

  - Type: AWS::EC2::TransitGatewayRouteTable
    Given: {Hub2: *hub}
    Create: {TransitGatewayId: !Ref Hub}
    Ref: tgw-rtb-\w+
    Changes: [{Tags: *tags}, {TransitGatewayId: !Ref Hub2}]

  - Type: AWS::EC2::TransitGatewayRoute
    Given: &parts
      Table: &table {Type: AWS::EC2::TransitGatewayRouteTable, Properties: {TransitGatewayId: !Ref Hub}}
      Table2: *table
      Spoke: {Type: AWS::EC2::TransitGatewayAttachment, Properties: *attachment}
      Spoke2: {Type: AWS::EC2::TransitGatewayAttachment, Properties: {TransitGatewayId: !Ref Hub, VpcId: !Ref Vpc2, SubnetIds: [!Ref C]}}
    Create: {TransitGatewayRouteTableId: !Ref Table, DestinationCidrBlock: 10.8.0.0/16, TransitGatewayAttachmentId: !Ref Spoke}
    Ref: tgw-rtb-\w+\|10\.8\.0\.0/16
    Changes:
      - {TransitGatewayAttachmentId: !Ref Spoke2}
      - {TransitGatewayAttachmentId: null, Blackhole: true}
      - {DestinationCidrBlock: 10.9.0.0/16}
      - {TransitGatewayRouteTableId: !Ref Table2}

  - Type: AWS::EC2::TransitGatewayRouteTableAssociation
    Given: *parts
    Create: &link {TransitGatewayRouteTableId: !Ref Table, TransitGatewayAttachmentId: !Ref Spoke}
    Ref: tgw-rtb-\w+\|tgw-attach-\w+
    Changes: &relink [{TransitGatewayRouteTableId: !Ref Table2}, {TransitGatewayAttachmentId: !Ref Spoke2}]

  - Type: AWS::EC2::TransitGatewayRouteTablePropagation
    Given: *parts
    Create: *link
    Ref: tgw-rtb-\w+\|tgw-attach-\w+
    Changes: *relink

  - Type: AWS::EC2::Route
    Given:
      Hub2: *hub
      Spoke: {Type: AWS::EC2::TransitGatewayAttachment, Properties: *attachment}
      Spoke2: {Type: AWS::EC2::TransitGatewayAttachment, Properties: {TransitGatewayId: !Ref Hub2, VpcId: !Ref Vpc, SubnetIds: [!Ref A]}}
      Table: {Type: AWS::EC2::RouteTable, DependsOn: [Spoke, Spoke2], Properties: {VpcId: !Ref Vpc}}
    Create: {RouteTableId: !Ref Table, DestinationCidrBlock: 10.8.0.0/16, TransitGatewayId: !Ref Hub}
    Ref: rtb-\w+\|10\.8\.0\.0/16
    Changes: [{TransitGatewayId: !Ref Hub2}]

  - Type: AWS::EC2::VPNConnection
    Given:
      Hub2: *hub
      Office: {Type: AWS::EC2::CustomerGateway, Properties: {Type: ipsec.1, IpAddress: 198.51.100.1}}
    Create: {Type: ipsec.1, TransitGatewayId: !Ref Hub, CustomerGatewayId: !Ref Office}
    Ref: vpn-\w+
    Changes: [{TransitGatewayId: !Ref Hub2}]
