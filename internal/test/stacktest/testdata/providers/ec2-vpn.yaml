Given:
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
Cases:
  - Type: AWS::EC2::VPNGateway
    Create: {Type: ipsec.1}
    Ref: vgw-\w+
    Changes: [{Tags: &tags [{Key: team, Value: web}]}, {AmazonSideAsn: 64600}]
    Untested: &oneType {Type: there is only ipsec.1}

  - Type: AWS::EC2::VPCGatewayAttachment
    Given: {Gateway: &gateway {Type: AWS::EC2::VPNGateway, Properties: {Type: ipsec.1}}, Gateway2: *gateway}
    Create: {VpcId: !Ref Vpc, VpnGatewayId: !Ref Gateway}
    Ref: VGW\|vpc-\w+
    Changes: [{VpnGatewayId: !Ref Gateway2}]

  - Type: AWS::EC2::CustomerGateway
    Create: {Type: ipsec.1, IpAddress: 198.51.100.1}
    Ref: cgw-\w+
    Changes:
      - {Tags: *tags}
      - {BgpAsn: 65001}
      - {IpAddress: 198.51.100.2, DeviceName: router, BgpAsn: null, BgpAsnExtended: 4200000000}
    Untested: *oneType

  - Type: AWS::EC2::VPNConnection
    Given:
      Gateway: *gateway
      Gateway2: *gateway
      Office: &office {Type: AWS::EC2::CustomerGateway, Properties: {Type: ipsec.1, IpAddress: 198.51.100.1}}
      Shop: {Type: AWS::EC2::CustomerGateway, Properties: {Type: ipsec.1, IpAddress: 198.51.100.2}}
    Create: {Type: ipsec.1, VpnGatewayId: !Ref Gateway, CustomerGatewayId: !Ref Office}
    Ref: vpn-\w+
    NotDrift: {VpnTunnelOptionsSpecifications.PreSharedKey+: a tunnel always has a key}
    Changes:
      - {Tags: *tags, CustomerGatewayId: !Ref Shop}
      - {VpnGatewayId: !Ref Gateway2}
      - StaticRoutesOnly: true
        LocalIpv4NetworkCidr: 10.8.0.0/16
        RemoteIpv4NetworkCidr: 10.0.0.0/16
        EnableAcceleration: false
        VpnTunnelOptionsSpecifications:
          - {PreSharedKey: first.secret, IKEVersions: [{Value: ikev2}], StartupAction: start}
          - {Phase1DHGroupNumbers: [{Value: 14}], DPDTimeoutSeconds: 40}
      - VpnTunnelOptionsSpecifications:
          - {PreSharedKey: second.secret, Phase2LifetimeSeconds: 1800}
          - {DPDTimeoutSeconds: 50, LogOptions: {CloudwatchLogOptions: {LogEnabled: false}}}
    Untested: *oneType

  - Type: AWS::EC2::VPNConnectionRoute
    Given:
      Gateway: *gateway
      Office: *office
      Connection: &connection
        Type: AWS::EC2::VPNConnection
        Properties: {Type: ipsec.1, VpnGatewayId: !Ref Gateway, CustomerGatewayId: !Ref Office, StaticRoutesOnly: true}
      Connection2: *connection
    Create: {VpnConnectionId: !Ref Connection, DestinationCidrBlock: 10.8.0.0/16}
    Ref: 10\.8\.0\.0/16\|vpn-\w+
    Changes: [{DestinationCidrBlock: 10.9.0.0/16}, {VpnConnectionId: !Ref Connection2}]

  - Type: AWS::EC2::VPNGatewayRoutePropagation
    Given:
      Vpc2: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.1.0.0/16}}
      Gateway: *gateway
      Gateway2: *gateway
      Attached: {Type: AWS::EC2::VPCGatewayAttachment, Properties: {VpcId: !Ref Vpc, VpnGatewayId: !Ref Gateway}}
      Attached2: {Type: AWS::EC2::VPCGatewayAttachment, Properties: {VpcId: !Ref Vpc2, VpnGatewayId: !Ref Gateway2}}
      A: &table {Type: AWS::EC2::RouteTable, DependsOn: Attached, Properties: {VpcId: !Ref Vpc}}
      B: *table
      C: {Type: AWS::EC2::RouteTable, DependsOn: Attached2, Properties: {VpcId: !Ref Vpc2}}
    Create: {VpnGatewayId: !Ref Gateway, RouteTableIds: [!Ref A]}
    Ref: test-It-\w+
    Shared: a route table does not record who has enabled the propagation
    Changes:
      - {RouteTableIds: [!Ref A, !Ref B]}
      - {VpnGatewayId: !Ref Gateway2, RouteTableIds: [!Ref C]}
