Given:
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
  A: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.0.0/24, AvailabilityZone: eu-central-1a}}
  B: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.1.0/24, AvailabilityZone: eu-central-1b}}
Cases:
  - Type: AWS::ElasticLoadBalancingV2::LoadBalancer
    NotDrift: {LoadBalancerAttributes+: an attribute that the template omits is like a property that it omits}
    Given:
      C: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.2.0/24, AvailabilityZone: eu-central-1c}}
      Empty: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.3.0/24, AvailabilityZone: eu-central-1b}}
      Group: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: web, VpcId: !Ref Vpc}}
      Gateway: {Type: AWS::EC2::InternetGateway}
      Attached: {Type: AWS::EC2::VPCGatewayAttachment, Properties: {VpcId: !Ref Vpc, InternetGatewayId: !Ref Gateway}}
    Create: {Subnets: [!Ref A, !Ref B]}
    Ref: arn:aws:elasticloadbalancing:.+
    Attributes: {LoadBalancerFullName: app/test-It-\w+/\w+, SecurityGroups: sg-\w+, DNSName: .+}
    Changes:
      - Subnets: [!Ref A, !Ref C]
        SecurityGroups: [!Ref Group]
        IpAddressType: ipv4
        LoadBalancerAttributes: [{Key: idle_timeout.timeout_seconds, Value: 30}]
        Tags: &tags [{Key: team, Value: web}]
      - Name: web
        Type: network
        Scheme: internal
        Subnets: null
        SubnetMappings: [{SubnetId: !Ref Empty, PrivateIPv4Address: 10.0.3.99}]
        LoadBalancerAttributes: null
        EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic: "off"

  - Type: AWS::ElasticLoadBalancingV2::TargetGroup
    NotDrift: {TargetGroupAttributes+: an attribute that the template omits is like a property that it omits}
    Given:
      Vpc2: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.1.0.0/16}}
    Create: {VpcId: !Ref Vpc2, Protocol: HTTP, Port: 80, ProtocolVersion: HTTP2}
    Ref: arn:aws:elasticloadbalancing:.+
    Attributes: {TargetGroupFullName: targetgroup/test-It-\w+/\w+}
    Changes:
      - {HealthCheckEnabled: true, HealthCheckPort: 81, HealthyThresholdCount: 2, UnhealthyThresholdCount: 4, Tags: *tags}
      - {Name: web, VpcId: !Ref Vpc, Protocol: TCP, Port: 8080, ProtocolVersion: null, TargetType: ip, IpAddressType: ipv4}
      - HealthCheckProtocol: HTTP
        HealthCheckPath: /health
        HealthCheckIntervalSeconds: 6
        HealthCheckTimeoutSeconds: 3
        Matcher: {HttpCode: 204}
        TargetGroupAttributes: [{Key: deregistration_delay.timeout_seconds, Value: 20}]
        Targets: [{Id: 10.0.0.9}, {Id: 10.0.0.9, Port: 81}]
      - {Targets: [{Id: 10.0.0.9, Port: 81}]}

  - Type: AWS::ElasticLoadBalancingV2::Listener
    NotDrift: {ListenerAttributes+: an attribute that the template omits is like a property that it omits}
    Given:
      Balancer: &balancer {Type: AWS::ElasticLoadBalancingV2::LoadBalancer, Properties: {Scheme: internal, Subnets: [!Ref A, !Ref B]}}
      Network: {Type: AWS::ElasticLoadBalancingV2::LoadBalancer, Properties: {Scheme: internal, Type: network, Subnets: [!Ref A]}}
      Web: &web {Type: AWS::ElasticLoadBalancingV2::TargetGroup, Properties: {VpcId: !Ref Vpc, Protocol: HTTP, Port: 80}}
      Plain: {Type: AWS::ElasticLoadBalancingV2::TargetGroup, Properties: {VpcId: !Ref Vpc, Protocol: TCP, Port: 80}}
    Create: &listener {LoadBalancerArn: !Ref Balancer, Protocol: HTTP, Port: 80, DefaultActions: &forward [{Type: forward, TargetGroupArn: !Ref Web}]}
    Ref: arn:.+:listener/.+
    Changes:
      - Port: 81
        DefaultActions: &refuse [{Type: fixed-response, FixedResponseConfig: {StatusCode: 404}}]
        ListenerAttributes: [{Key: routing.http.response.x_frame_options.header_value, Value: DENY}]
      - {LoadBalancerArn: !Ref Network, Protocol: TCP, DefaultActions: [{Type: forward, TargetGroupArn: !Ref Plain}], ListenerAttributes: null}
    Untested: {Certificates: &tls see TestListenerWithTLS, SslPolicy: *tls, AlpnPolicy: *tls, MutualAuthentication: *tls}

  - Type: AWS::ElasticLoadBalancingV2::ListenerRule
    Given:
      Balancer: *balancer
      Web: *web
      Listener: {Type: AWS::ElasticLoadBalancingV2::Listener, Properties: *listener}
      Listener2: {Type: AWS::ElasticLoadBalancingV2::Listener, Properties: {<<: *listener, Port: 81}}
    Create: {ListenerArn: !Ref Listener, Priority: 1, Actions: *refuse, Conditions: [{Field: path-pattern, Values: [/old]}]}
    Ref: arn:.+:listener-rule/.+
    Changes:
      - Priority: 2
        Actions: *forward
        Conditions: [{Field: host-header, HostHeaderConfig: {Values: [example.com]}}]
        Transforms: [{Type: url-rewrite, UrlRewriteConfig: {Rewrites: [{Regex: ^/old, Replace: /new}]}}]
      - {ListenerArn: !Ref Listener2}
