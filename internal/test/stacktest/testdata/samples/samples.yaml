# The samples of commit 142ce6f that are about Mica's services. samples_test.go explains the fields.
samples:
  AutoScaling/AutoScalingMultiAZWithNotifications.yaml:
    refused: KmsMasterKeyId of NotificationTopic # no encrypted topics
  CloudFormation/StackSets/common-resources-pkg.json: {}
  CloudFormation/StackSets/log-setup-target-accounts.yaml:
    refused: DeadLetterConfig is not supported # rules have no dead-letter queues
  CloudFormation/fn-foreach-ddb.yaml:
    refused: AWS::DynamoDB::Table # no DynamoDB
  CloudFormation/fn-foreach-s3-outputs.yaml: {retains: [S3BucketA, S3BucketB, S3BucketC]}
  CloudWatch/CloudWatch_Dashboard_ClientVPN.yml: {}
  CloudWatch/CloudWatch_Dashboard_NAT_FlowLogs.yaml: {}
  EC2/EC2InstanceWithSecurityGroupSample.yaml: {}
  EC2/EC2_Instance_With_Ephemeral_Drives.yaml: {}
  EC2/EIP_With_Association.yaml: {}
  EC2/InstanceWithCfnInit.yaml: {}
  EC2/SingleENIwithMultipleEIPs.yaml: {}
  EC2/ec2_with_waitcondition_template.yaml: {}
  EFS/EFSAccessPoint.yaml:
    refused: AWS::EFS::AccessPoint # no access points
  ElasticLoadBalancing/NetworkLoadBalancerWithEIPs.yaml: {}
  RainModules/bucket-policy.yml: {}
  RainModules/load-balancer.yml: {}
  RainModules/vpc.yml: {}
  S3/compliant-bucket.yaml: {}
  S3/s3-bucket-and-policy-for-caa-v1.yaml: {}
  SNS/SNSTopic.yaml: {}
  SQS/SQSFIFOQueue.yaml:
    refused: ContentBasedDeduplication # no FIFO queues
  SQS/SQSStandardQueue.yaml:
    parameters: {KmsMasterKeyIdForSqs: ""} # the default is refused, because queues have no KMS keys
  Solutions/AmazonCloudWatchAgent/inline/amazon_linux.yaml: {}
  Solutions/AmazonCloudWatchAgent/inline/centos.yaml: {}
  Solutions/AmazonCloudWatchAgent/inline/debian.yaml: {}
  Solutions/AmazonCloudWatchAgent/inline/redhat.yaml: {}
  Solutions/AmazonCloudWatchAgent/inline/suse.yaml: {}
  Solutions/AmazonCloudWatchAgent/inline/ubuntu.yaml: {}
  Solutions/AmazonCloudWatchAgent/inline/windows.yaml: {}
  Solutions/AmazonCloudWatchAgent/ssm/amazon_linux.yaml: {}
  Solutions/AmazonCloudWatchAgent/ssm/centos.yaml: {}
  Solutions/AmazonCloudWatchAgent/ssm/debian.yaml: {}
  Solutions/AmazonCloudWatchAgent/ssm/redhat.yaml: {}
  Solutions/AmazonCloudWatchAgent/ssm/suse.yaml: {}
  Solutions/AmazonCloudWatchAgent/ssm/ubuntu.yaml: {}
  Solutions/AmazonCloudWatchAgent/ssm/windows.yaml: {}
  Solutions/CloudFormationEndpointSignals/cfn-endpoint-creationpolicy-no-igw.yaml: {}
  Solutions/CloudFormationEndpointSignals/cfn-endpoint-creationpolicy.yaml: {}
  Solutions/CloudFormationEndpointSignals/cfn-endpoint-waitcondition-no-igw.yaml: {}
  Solutions/CloudFormationEndpointSignals/cfn-endpoint-waitcondition.yaml: {}
  Solutions/DirectoryADClients/DIRECTORY-AD-CLIENTS.yaml:
    refused: SsmAssociations # it joins a domain of Directory Service
  Solutions/EC2DomainJoin/EC2-Domain-Join.yaml:
    refused: SsmAssociations # it joins a domain of Directory Service
  Solutions/OperatingSystems/RHEL9_cfn-hup.yaml: {}
  Solutions/OperatingSystems/Ubuntu22.04_cfn-hup.yaml: {}
  Solutions/OperatingSystems/ubuntu20.04_cfn-hup.yaml: {}
  Solutions/S3CrossAccountReplicationWithKMS/templates/destination.yaml: {}
  Solutions/S3CrossAccountReplicationWithKMS/templates/source.yaml:
    peer: destination.yaml
    parameters: {AccountIdSource: $Account}
    refused: AccessControlTranslation # no replication to another account
  Solutions/TaggingRootVolumesInEC2/Tagging_Root_volume.yaml: {}
  Solutions/VPCFlowLogs/templates/VPCFlowLogs-main.cfn.yaml: # by default it creates nothing
    parameters: {CreateVPCFlowLogsToCloudWatch: "true", CreateVPCFlowLogsToS3: "true"} # its unquoted Yes is a boolean, as at AWS
  Solutions/VPCFlowLogs/templates/VPCFlowLogsCloudWatch.cfn.yaml: {}
  Solutions/VPCFlowLogs/templates/VPCFlowLogsS3.cfn.yaml: {}
  Solutions/VPCPeering/templates/VPCPeering-Accepter-Role.cfn.yaml: {}
  Solutions/VPCPeering/templates/VPCPeering-Accepter.main.cfn.yaml:
    refused: custom resources need Lambda # in a nested template
  Solutions/VPCPeering/templates/VPCPeering-Requester-Setup.cfn.yaml: {peer: VPCPeering-Accepter-Role.cfn.yaml}
  Solutions/VPCPeering/templates/VPCPeering-Requester.main.cfn.yaml: {peer: VPCPeering-Accepter-Role.cfn.yaml}
  Solutions/VPCPeering/templates/VPCPeering-Updates.cfn.yaml: {}
  VPC/FindInMapAZs.yaml: {}
  VPC/VPC_EC2_Instance_With_Multiple_Static_IPAddresses.yaml: {}
  VPC/VPC_With_Managed_NAT_And_Private_Subnet.yaml: {}

# The values of parameters that have no default.
required:
  ADDirectoryId: d-0123456789
  ADDirectoryName: corp.example.com
  ADDnsIpAddresses1: 172.31.0.20
  ADDnsIpAddresses2: 172.31.0.20
  AMI: $Image
  AZs: us-east-1a,us-east-1b
  AccountIdDestination: $PeerAccount
  AccountIdSource: $PeerAccount
  AgentID: example
  AppName: example
  BucketName: example
  CentralEventBusArn: arn:aws:events:us-east-1:$PeerAccount:event-bus/default
  CertificateArn: $Certificate
  DestinationSecurityGroupId: $Group
  DirectoryID: d-0123456789
  DirectoryName: corp.example.com
  DomainDNSServer1: 172.31.0.20
  DomainDNSServer2: 172.31.0.20
  DomainDNSServer3: 172.31.0.20
  DomainDNSServer4: 172.31.0.20
  DomainMembersLinuxInstanceProfile: $Profile
  DomainMembersSGID: $Group
  DomainMembersWindowsInstanceProfile: $Profile
  EBSKMSKey: ""
  EnvironmentName: example
  ImageId: $Image
  InstanceAZ: us-east-1a
  InstanceName: example
  KeyName: $KeyPair
  KeyPair: $KeyPair
  KeyPairName: $KeyPair
  KmsKeyArn: $Key
  LogGroupName: example
  NatGatewayID: nat-0123456789abcdef0
  NatGatewayPrivateIP: 172.31.0.10
  NumberOfRouteTables: 1
  NumberOfSecurityGroups: 1
  OperatorEMail: ops@example.com
  PeerName: example
  PeerOwnerId: $PeerAccount
  PeerOwnerIds: $Account
  PeerRoleARN: $PeerRoleARN
  PeerVPCCIDR: 10.1.0.0/16
  PeerVPCID: $PeerVpc
  PolicyBucketName: files
  PrimaryIPAddress: 172.31.0.10
  PrivateSubnet1ID: $SubnetA
  PrivateSubnet2ID: $SubnetB
  PublicSubnet1: $SubnetA
  PublicSubnet2: $SubnetB
  PublicSubnet: $SubnetA
  PublisherAccountID: $PeerAccount
  QueueName: example
  RouteTableIds: $Table
  S3AccessLogsBucketName: ""
  SSMLogsBucketName: ""
  SecondaryIPAddress: 172.31.0.11
  SecurityGroup1: $Group
  SecurityGroup2: $Group
  SecurityGroup3: $Group
  SecurityGroupIds: $Group
  SecurityGroups: $Group
  Subnet1: $SubnetA
  Subnet2: $SubnetB
  Subnet3: $SubnetC
  Subnet: $SubnetA
  SubnetId: $SubnetA
  Subnets: $SubnetA,$SubnetB
  SubscriptionEndPoint: $Queue
  TemplatesS3BucketName: files
  TemplatesS3BucketRegion: us-east-1
  TemplatesS3KeyPrefix: ""
  TestID: example
  TestTarget: example
  VPC: $Vpc
  VPCFlowLogsBucketKMSKey: ""
  VPCFlowLogsBucketName: ""
  VPCFlowLogsCloudWatchKMSKey: ""
  VPCID: $Vpc
  VPCId: $Vpc
  VPCPeeringConnectionId: $Peering
  VpcCidr: 172.31.0.0/16
  VpcId: $Vpc
