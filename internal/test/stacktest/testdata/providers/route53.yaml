Cases:
- Type: AWS::Route53::HostedZone
  Given:
    Vpc: &vpc {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
    Vpc2: *vpc
  Ref: Z\w+
  Attributes: {Id: Z\w+, NameServers: .+, HostedZoneFeatures: "-"}
  Create: {Name: First.example}
  Changes:
  - HostedZoneConfig: {Comment: text}
  - HostedZoneTags: [{Key: a, Value: b}]
  - Name: second.example.
  - VPCs: [&first {VPCId: !Ref Vpc, VPCRegion: eu-central-1}]
  - VPCs: [&second {VPCId: !Ref Vpc2, VPCRegion: eu-central-1}]
  - VPCs: [*first, *second]
  - {HostedZoneConfig: null, HostedZoneTags: null}
- Type: AWS::Route53::RecordSet
  Given:
    Zone: {Type: AWS::Route53::HostedZone, Properties: {Name: app.example}}
    Target:
      Type: AWS::Route53::RecordSet
      Properties: {HostedZoneId: !Ref Zone, Name: z.app.example, Type: A, TTL: 60, ResourceRecords: [10.0.0.9]}
  Ref: WWW.app.example
  Untested: {HealthCheckId: no resource type creates a health check}
  Create: {HostedZoneId: !Ref Zone, Name: WWW.app.example, Type: CNAME, TTL: 60, ResourceRecords: [z.app.example]}
  Changes:
  - {Type: A, ResourceRecords: [10.0.0.1, 10.0.0.2]}
  - ResourceRecords: [10.0.0.3]
  - TTL: "300"
  - {Name: "*.app.example.", HostedZoneId: null, HostedZoneName: app.example.}
  - {SetIdentifier: a, Weight: 5}
  - SetIdentifier: b
  - {Weight: null, Failover: SECONDARY}
  - {Failover: null, MultiValueAnswer: true}
  - {MultiValueAnswer: null, Region: eu-central-1}
  - {Region: null, GeoLocation: {CountryCode: "*"}}
  - {GeoLocation: null, GeoProximityLocation: {AWSRegion: eu-central-1, Bias: 5}}
  - {GeoProximityLocation: null, SetIdentifier: null}
  - {TTL: null, ResourceRecords: null, AliasTarget: {HostedZoneId: !Ref Zone, DNSName: !Ref Target}}
