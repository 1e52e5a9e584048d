// Code generated from gen/models and gen/members/ec2.txt; DO NOT EDIT.

package gen

import "time"

// AcceleratorCount is the structure of that name in the model.
type AcceleratorCount struct {
	Min *int64 `xml:"min"`
	Max *int64 `xml:"max"`
}

// AcceleratorCountRequest is the structure of that name in the model.
type AcceleratorCountRequest struct {
	Min *int64
	Max *int64
}

// AcceleratorTotalMemoryMiB is the structure of that name in the model.
type AcceleratorTotalMemoryMiB struct {
	Min *int64 `xml:"min"`
	Max *int64 `xml:"max"`
}

// AcceleratorTotalMemoryMiBRequest is the structure of that name in the model.
type AcceleratorTotalMemoryMiBRequest struct {
	Min *int64
	Max *int64
}

// AcceptVpcEndpointConnectionsRequest is the structure of that name in the model.
type AcceptVpcEndpointConnectionsRequest struct {
	DryRun         *bool
	ServiceId      *string
	VpcEndpointIds []string `wire:"VpcEndpointId"`
}

// AcceptVpcEndpointConnectionsResult is the structure of that name in the model.
type AcceptVpcEndpointConnectionsResult struct {
	Unsuccessful []*UnsuccessfulItem `xml:"unsuccessful>item"`
}

// AcceptVpcPeeringConnectionRequest is the structure of that name in the model.
type AcceptVpcPeeringConnectionRequest struct {
	DryRun                 *bool
	VpcPeeringConnectionId *string
}

// AcceptVpcPeeringConnectionResult is the structure of that name in the model.
type AcceptVpcPeeringConnectionResult struct {
	VpcPeeringConnection *VpcPeeringConnection `xml:"vpcPeeringConnection"`
}

// AccountAttribute is the structure of that name in the model.
type AccountAttribute struct {
	AttributeName   *string                  `xml:"attributeName"`
	AttributeValues []*AccountAttributeValue `xml:"attributeValueSet>item"`
}

// AccountAttributeValue is the structure of that name in the model.
type AccountAttributeValue struct {
	AttributeValue *string `xml:"attributeValue"`
}

// ActiveInstance is the structure of that name in the model.
type ActiveInstance struct {
	InstanceId            *string `xml:"instanceId"`
	InstanceType          *string `xml:"instanceType"`
	SpotInstanceRequestId *string `xml:"spotInstanceRequestId"`
	InstanceHealth        *string `xml:"instanceHealth"`
}

// AddPrefixListEntry is the structure of that name in the model.
type AddPrefixListEntry struct {
	Cidr        *string
	Description *string
}

// AddedPrincipal is the structure of that name in the model.
type AddedPrincipal struct {
	PrincipalType       *string `xml:"principalType"`
	Principal           *string `xml:"principal"`
	ServicePermissionId *string `xml:"servicePermissionId"`
	ServiceId           *string `xml:"serviceId"`
}

// AdditionalDetail is the structure of that name in the model.
type AdditionalDetail struct {
	AdditionalDetailType      *string                     `xml:"additionalDetailType"`
	Component                 *AnalysisComponent          `xml:"component"`
	VpcEndpointService        *AnalysisComponent          `xml:"vpcEndpointService"`
	RuleOptions               []*RuleOption               `xml:"ruleOptionSet>item"`
	RuleGroupTypePairs        []*RuleGroupTypePair        `xml:"ruleGroupTypePairSet>item"`
	RuleGroupRuleOptionsPairs []*RuleGroupRuleOptionsPair `xml:"ruleGroupRuleOptionsPairSet>item"`
	ServiceName               *string                     `xml:"serviceName"`
	LoadBalancers             []*AnalysisComponent        `xml:"loadBalancerSet>item"`
}

// Address is the structure of that name in the model.
type Address struct {
	AllocationId            *string `xml:"allocationId"`
	AssociationId           *string `xml:"associationId"`
	Domain                  *string `xml:"domain"`
	NetworkInterfaceId      *string `xml:"networkInterfaceId"`
	NetworkInterfaceOwnerId *string `xml:"networkInterfaceOwnerId"`
	PrivateIpAddress        *string `xml:"privateIpAddress"`
	Tags                    []*Tag  `xml:"tagSet>item"`
	PublicIpv4Pool          *string `xml:"publicIpv4Pool"`
	NetworkBorderGroup      *string `xml:"networkBorderGroup"`
	CustomerOwnedIp         *string `xml:"customerOwnedIp"`
	CustomerOwnedIpv4Pool   *string `xml:"customerOwnedIpv4Pool"`
	CarrierIp               *string `xml:"carrierIp"`
	SubnetId                *string `xml:"subnetId"`
	ServiceManaged          *string `xml:"serviceManaged"`
	InstanceId              *string `xml:"instanceId"`
	PublicIp                *string `xml:"publicIp"`
}

// AddressAttribute is the structure of that name in the model.
type AddressAttribute struct {
	PublicIp        *string          `xml:"publicIp"`
	AllocationId    *string          `xml:"allocationId"`
	PtrRecord       *string          `xml:"ptrRecord"`
	PtrRecordUpdate *PtrUpdateStatus `xml:"ptrRecordUpdate"`
}

// AllocateAddressRequest is the structure of that name in the model.
type AllocateAddressRequest struct {
	Domain                *string
	Address               *string
	PublicIpv4Pool        *string
	NetworkBorderGroup    *string
	CustomerOwnedIpv4Pool *string
	TagSpecifications     []*TagSpecification `wire:"TagSpecification"`
	DryRun                *bool
}

// AllocateAddressResult is the structure of that name in the model.
type AllocateAddressResult struct {
	AllocationId          *string `xml:"allocationId"`
	PublicIpv4Pool        *string `xml:"publicIpv4Pool"`
	NetworkBorderGroup    *string `xml:"networkBorderGroup"`
	Domain                *string `xml:"domain"`
	CustomerOwnedIp       *string `xml:"customerOwnedIp"`
	CustomerOwnedIpv4Pool *string `xml:"customerOwnedIpv4Pool"`
	CarrierIp             *string `xml:"carrierIp"`
	PublicIp              *string `xml:"publicIp"`
}

// AllocateHostsRequest is the structure of that name in the model.
type AllocateHostsRequest struct {
	InstanceFamily     *string
	TagSpecifications  []*TagSpecification `wire:"TagSpecification"`
	HostRecovery       *string
	OutpostArn         *string
	HostMaintenance    *string
	AssetIds           []string `wire:"AssetId"`
	AvailabilityZoneId *string
	AutoPlacement      *string
	ClientToken        *string
	InstanceType       *string
	Quantity           *int64
	AvailabilityZone   *string
}

// AllocateHostsResult is the structure of that name in the model.
type AllocateHostsResult struct {
	HostIds []string `xml:"hostIdSet>item"`
}

// AllowedPrincipal is the structure of that name in the model.
type AllowedPrincipal struct {
	PrincipalType       *string `xml:"principalType"`
	Principal           *string `xml:"principal"`
	ServicePermissionId *string `xml:"servicePermissionId"`
	Tags                []*Tag  `xml:"tagSet>item"`
	ServiceId           *string `xml:"serviceId"`
}

// AlternatePathHint is the structure of that name in the model.
type AlternatePathHint struct {
	ComponentId  *string `xml:"componentId"`
	ComponentArn *string `xml:"componentArn"`
}

// AnalysisAclRule is the structure of that name in the model.
type AnalysisAclRule struct {
	Cidr       *string    `xml:"cidr"`
	Egress     *bool      `xml:"egress"`
	PortRange  *PortRange `xml:"portRange"`
	Protocol   *string    `xml:"protocol"`
	RuleAction *string    `xml:"ruleAction"`
	RuleNumber *int64     `xml:"ruleNumber"`
}

// AnalysisComponent is the structure of that name in the model.
type AnalysisComponent struct {
	Id   *string `xml:"id"`
	Arn  *string `xml:"arn"`
	Name *string `xml:"name"`
}

// AnalysisLoadBalancerListener is the structure of that name in the model.
type AnalysisLoadBalancerListener struct {
	LoadBalancerPort *int64 `xml:"loadBalancerPort"`
	InstancePort     *int64 `xml:"instancePort"`
}

// AnalysisLoadBalancerTarget is the structure of that name in the model.
type AnalysisLoadBalancerTarget struct {
	Address            *string            `xml:"address"`
	AvailabilityZone   *string            `xml:"availabilityZone"`
	AvailabilityZoneId *string            `xml:"availabilityZoneId"`
	Instance           *AnalysisComponent `xml:"instance"`
	Port               *int64             `xml:"port"`
}

// AnalysisPacketHeader is the structure of that name in the model.
type AnalysisPacketHeader struct {
	DestinationAddresses  []string     `xml:"destinationAddressSet>item"`
	DestinationPortRanges []*PortRange `xml:"destinationPortRangeSet>item"`
	Protocol              *string      `xml:"protocol"`
	SourceAddresses       []string     `xml:"sourceAddressSet>item"`
	SourcePortRanges      []*PortRange `xml:"sourcePortRangeSet>item"`
}

// AnalysisRouteTableRoute is the structure of that name in the model.
type AnalysisRouteTableRoute struct {
	DestinationCidr             *string `xml:"destinationCidr"`
	DestinationPrefixListId     *string `xml:"destinationPrefixListId"`
	EgressOnlyInternetGatewayId *string `xml:"egressOnlyInternetGatewayId"`
	GatewayId                   *string `xml:"gatewayId"`
	InstanceId                  *string `xml:"instanceId"`
	NatGatewayId                *string `xml:"natGatewayId"`
	NetworkInterfaceId          *string `xml:"networkInterfaceId"`
	Origin                      *string `xml:"origin"`
	TransitGatewayId            *string `xml:"transitGatewayId"`
	VpcPeeringConnectionId      *string `xml:"vpcPeeringConnectionId"`
	State                       *string `xml:"state"`
	CarrierGatewayId            *string `xml:"carrierGatewayId"`
	CoreNetworkArn              *string `xml:"coreNetworkArn"`
	LocalGatewayId              *string `xml:"localGatewayId"`
}

// AnalysisSecurityGroupRule is the structure of that name in the model.
type AnalysisSecurityGroupRule struct {
	Cidr            *string    `xml:"cidr"`
	Direction       *string    `xml:"direction"`
	SecurityGroupId *string    `xml:"securityGroupId"`
	PortRange       *PortRange `xml:"portRange"`
	PrefixListId    *string    `xml:"prefixListId"`
	Protocol        *string    `xml:"protocol"`
}

// ApplicationStatusSummary is the structure of that name in the model.
type ApplicationStatusSummary struct {
	Status        *string    `xml:"status"`
	ImpairedSince *time.Time `xml:"impairedSince"`
}

// ApplySecurityGroupsToClientVpnTargetNetworkRequest is the structure of that name in the model.
type ApplySecurityGroupsToClientVpnTargetNetworkRequest struct {
	ClientVpnEndpointId *string
	VpcId               *string
	SecurityGroupIds    []string `wire:"SecurityGroupId"`
	DryRun              *bool
}

// ApplySecurityGroupsToClientVpnTargetNetworkResult is the structure of that name in the model.
type ApplySecurityGroupsToClientVpnTargetNetworkResult struct {
	SecurityGroupIds []string `xml:"securityGroupIds>item"`
}

// AssignIpv6AddressesRequest is the structure of that name in the model.
type AssignIpv6AddressesRequest struct {
	Ipv6PrefixCount    *int64
	Ipv6Prefixes       []string `wire:"Ipv6Prefix"`
	NetworkInterfaceId *string
	Ipv6Addresses      []string
	Ipv6AddressCount   *int64
}

// AssignIpv6AddressesResult is the structure of that name in the model.
type AssignIpv6AddressesResult struct {
	AssignedIpv6Addresses []string `xml:"assignedIpv6Addresses>item"`
	AssignedIpv6Prefixes  []string `xml:"assignedIpv6PrefixSet>item"`
	NetworkInterfaceId    *string  `xml:"networkInterfaceId"`
}

// AssignPrivateIpAddressesRequest is the structure of that name in the model.
type AssignPrivateIpAddressesRequest struct {
	Ipv4Prefixes                   []string `wire:"Ipv4Prefix"`
	Ipv4PrefixCount                *int64
	NetworkInterfaceId             *string
	PrivateIpAddresses             []string `wire:"PrivateIpAddress"`
	SecondaryPrivateIpAddressCount *int64
	AllowReassignment              *bool
}

// AssignPrivateIpAddressesResult is the structure of that name in the model.
type AssignPrivateIpAddressesResult struct {
	NetworkInterfaceId         *string                     `xml:"networkInterfaceId"`
	AssignedPrivateIpAddresses []*AssignedPrivateIpAddress `xml:"assignedPrivateIpAddressesSet>item"`
	AssignedIpv4Prefixes       []*Ipv4PrefixSpecification  `xml:"assignedIpv4PrefixSet>item"`
}

// AssignedPrivateIpAddress is the structure of that name in the model.
type AssignedPrivateIpAddress struct {
	PrivateIpAddress *string `xml:"privateIpAddress"`
}

// AssociateAddressRequest is the structure of that name in the model.
type AssociateAddressRequest struct {
	AllocationId       *string
	InstanceId         *string
	PublicIp           *string
	DryRun             *bool
	NetworkInterfaceId *string
	PrivateIpAddress   *string
	AllowReassociation *bool
}

// AssociateAddressResult is the structure of that name in the model.
type AssociateAddressResult struct {
	AssociationId *string `xml:"associationId"`
}

// AssociateClientVpnTargetNetworkRequest is the structure of that name in the model.
type AssociateClientVpnTargetNetworkRequest struct {
	ClientVpnEndpointId *string
	SubnetId            *string
	ClientToken         *string
	DryRun              *bool
}

// AssociateClientVpnTargetNetworkResult is the structure of that name in the model.
type AssociateClientVpnTargetNetworkResult struct {
	AssociationId *string            `xml:"associationId"`
	Status        *AssociationStatus `xml:"status"`
}

// AssociateDhcpOptionsRequest is the structure of that name in the model.
type AssociateDhcpOptionsRequest struct {
	DhcpOptionsId *string
	VpcId         *string
	DryRun        *bool
}

// AssociateIamInstanceProfileRequest is the structure of that name in the model.
type AssociateIamInstanceProfileRequest struct {
	IamInstanceProfile *IamInstanceProfileSpecification
	InstanceId         *string
}

// AssociateIamInstanceProfileResult is the structure of that name in the model.
type AssociateIamInstanceProfileResult struct {
	IamInstanceProfileAssociation *IamInstanceProfileAssociation `xml:"iamInstanceProfileAssociation"`
}

// AssociateRouteTableRequest is the structure of that name in the model.
type AssociateRouteTableRequest struct {
	GatewayId    *string
	DryRun       *bool
	SubnetId     *string
	RouteTableId *string
}

// AssociateRouteTableResult is the structure of that name in the model.
type AssociateRouteTableResult struct {
	AssociationId    *string                     `xml:"associationId"`
	AssociationState *RouteTableAssociationState `xml:"associationState"`
}

// AssociateSubnetCidrBlockRequest is the structure of that name in the model.
type AssociateSubnetCidrBlockRequest struct {
	SubnetId      *string
	Ipv6CidrBlock *string
}

// AssociateSubnetCidrBlockResult is the structure of that name in the model.
type AssociateSubnetCidrBlockResult struct {
	Ipv6CidrBlockAssociation *SubnetIpv6CidrBlockAssociation `xml:"ipv6CidrBlockAssociation"`
	SubnetId                 *string                         `xml:"subnetId"`
}

// AssociateTransitGatewayRouteTableRequest is the structure of that name in the model.
type AssociateTransitGatewayRouteTableRequest struct {
	TransitGatewayRouteTableId *string
	TransitGatewayAttachmentId *string
	DryRun                     *bool
}

// AssociateTransitGatewayRouteTableResult is the structure of that name in the model.
type AssociateTransitGatewayRouteTableResult struct {
	Association *TransitGatewayAssociation `xml:"association"`
}

// AssociateVpcCidrBlockRequest is the structure of that name in the model.
type AssociateVpcCidrBlockRequest struct {
	CidrBlock                       *string
	Ipv6CidrBlockNetworkBorderGroup *string
	Ipv6Pool                        *string
	Ipv6CidrBlock                   *string
	Ipv4IpamPoolId                  *string
	Ipv4NetmaskLength               *int64
	Ipv6IpamPoolId                  *string
	Ipv6NetmaskLength               *int64
	VpcId                           *string
	AmazonProvidedIpv6CidrBlock     *bool
}

// AssociateVpcCidrBlockResult is the structure of that name in the model.
type AssociateVpcCidrBlockResult struct {
	Ipv6CidrBlockAssociation *VpcIpv6CidrBlockAssociation `xml:"ipv6CidrBlockAssociation"`
	CidrBlockAssociation     *VpcCidrBlockAssociation     `xml:"cidrBlockAssociation"`
	VpcId                    *string                      `xml:"vpcId"`
}

// AssociatedTargetNetwork is the structure of that name in the model.
type AssociatedTargetNetwork struct {
	NetworkId   *string `xml:"networkId"`
	NetworkType *string `xml:"networkType"`
}

// AssociationStatus is the structure of that name in the model.
type AssociationStatus struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// AttachInternetGatewayRequest is the structure of that name in the model.
type AttachInternetGatewayRequest struct {
	DryRun            *bool
	InternetGatewayId *string
	VpcId             *string
}

// AttachNetworkInterfaceRequest is the structure of that name in the model.
type AttachNetworkInterfaceRequest struct {
	NetworkCardIndex    *int64
	EnaSrdSpecification *EnaSrdSpecification
	DryRun              *bool
	NetworkInterfaceId  *string
	InstanceId          *string
	DeviceIndex         *int64
}

// AttachNetworkInterfaceResult is the structure of that name in the model.
type AttachNetworkInterfaceResult struct {
	AttachmentId     *string `xml:"attachmentId"`
	NetworkCardIndex *int64  `xml:"networkCardIndex"`
}

// AttachVolumeRequest is the structure of that name in the model.
type AttachVolumeRequest struct {
	Device     *string
	InstanceId *string
	VolumeId   *string
	DryRun     *bool
}

// AttachVpnGatewayRequest is the structure of that name in the model.
type AttachVpnGatewayRequest struct {
	VpcId        *string
	VpnGatewayId *string
	DryRun       *bool
}

// AttachVpnGatewayResult is the structure of that name in the model.
type AttachVpnGatewayResult struct {
	VpcAttachment *VpcAttachment `xml:"attachment"`
}

// AttachmentEnaSrdSpecification is the structure of that name in the model.
type AttachmentEnaSrdSpecification struct {
	EnaSrdEnabled          *bool                             `xml:"enaSrdEnabled"`
	EnaSrdUdpSpecification *AttachmentEnaSrdUdpSpecification `xml:"enaSrdUdpSpecification"`
}

// AttachmentEnaSrdUdpSpecification is the structure of that name in the model.
type AttachmentEnaSrdUdpSpecification struct {
	EnaSrdUdpEnabled *bool `xml:"enaSrdUdpEnabled"`
}

// AttributeBooleanValue is the structure of that name in the model.
type AttributeBooleanValue struct {
	Value *bool `xml:"value"`
}

// AttributeValue is the structure of that name in the model.
type AttributeValue struct {
	Value *string `xml:"value"`
}

// AuthorizationRule is the structure of that name in the model.
type AuthorizationRule struct {
	ClientVpnEndpointId *string                           `xml:"clientVpnEndpointId"`
	Description         *string                           `xml:"description"`
	GroupId             *string                           `xml:"groupId"`
	AccessAll           *bool                             `xml:"accessAll"`
	DestinationCidr     *string                           `xml:"destinationCidr"`
	Status              *ClientVpnAuthorizationRuleStatus `xml:"status"`
}

// AuthorizeClientVpnIngressRequest is the structure of that name in the model.
type AuthorizeClientVpnIngressRequest struct {
	ClientVpnEndpointId *string
	TargetNetworkCidr   *string
	AuthorizeAllGroups  *bool
	Description         *string
	ClientToken         *string
	DryRun              *bool
}

// AuthorizeClientVpnIngressResult is the structure of that name in the model.
type AuthorizeClientVpnIngressResult struct {
	Status *ClientVpnAuthorizationRuleStatus `xml:"status"`
}

// AuthorizeSecurityGroupEgressRequest is the structure of that name in the model.
type AuthorizeSecurityGroupEgressRequest struct {
	TagSpecifications          []*TagSpecification `wire:"TagSpecification"`
	DryRun                     *bool
	GroupId                    *string
	SourceSecurityGroupName    *string
	SourceSecurityGroupOwnerId *string
	IpProtocol                 *string
	FromPort                   *int64
	ToPort                     *int64
	CidrIp                     *string
	IpPermissions              []*IpPermission
}

// AuthorizeSecurityGroupEgressResult is the structure of that name in the model.
type AuthorizeSecurityGroupEgressResult struct {
	Return             *bool                `xml:"return"`
	SecurityGroupRules []*SecurityGroupRule `xml:"securityGroupRuleSet>item"`
}

// AuthorizeSecurityGroupIngressRequest is the structure of that name in the model.
type AuthorizeSecurityGroupIngressRequest struct {
	CidrIp                     *string
	FromPort                   *int64
	GroupId                    *string
	GroupName                  *string
	IpPermissions              []*IpPermission
	IpProtocol                 *string
	SourceSecurityGroupName    *string
	SourceSecurityGroupOwnerId *string
	ToPort                     *int64
	TagSpecifications          []*TagSpecification `wire:"TagSpecification"`
	DryRun                     *bool
}

// AuthorizeSecurityGroupIngressResult is the structure of that name in the model.
type AuthorizeSecurityGroupIngressResult struct {
	Return             *bool                `xml:"return"`
	SecurityGroupRules []*SecurityGroupRule `xml:"securityGroupRuleSet>item"`
}

// AvailabilityZone is the structure of that name in the model.
type AvailabilityZone struct {
	OptInStatus        *string                         `xml:"optInStatus"`
	Messages           []*AvailabilityZoneMessage      `xml:"messageSet>item"`
	RegionName         *string                         `xml:"regionName"`
	ZoneName           *string                         `xml:"zoneName"`
	ZoneId             *string                         `xml:"zoneId"`
	GroupName          *string                         `xml:"groupName"`
	NetworkBorderGroup *string                         `xml:"networkBorderGroup"`
	ZoneType           *string                         `xml:"zoneType"`
	ParentZoneName     *string                         `xml:"parentZoneName"`
	ParentZoneId       *string                         `xml:"parentZoneId"`
	GroupLongName      *string                         `xml:"groupLongName"`
	Geography          []*AvailabilityZoneGeography    `xml:"geographySet>item"`
	SubGeography       []*AvailabilityZoneSubGeography `xml:"subGeographySet>item"`
	State              *string                         `xml:"zoneState"`
}

// AvailabilityZoneGeography is the structure of that name in the model.
type AvailabilityZoneGeography struct {
	Name *string `xml:"name"`
}

// AvailabilityZoneMessage is the structure of that name in the model.
type AvailabilityZoneMessage struct {
	Message *string `xml:"message"`
}

// AvailabilityZoneSubGeography is the structure of that name in the model.
type AvailabilityZoneSubGeography struct {
	Name *string `xml:"name"`
}

// AvailableCapacity is the structure of that name in the model.
type AvailableCapacity struct {
	AvailableInstanceCapacity []*InstanceCapacity `xml:"availableInstanceCapacity>item"`
	AvailableVCpus            *int64              `xml:"availableVCpus"`
}

// BaselineEbsBandwidthMbps is the structure of that name in the model.
type BaselineEbsBandwidthMbps struct {
	Min *int64 `xml:"min"`
	Max *int64 `xml:"max"`
}

// BaselineEbsBandwidthMbpsRequest is the structure of that name in the model.
type BaselineEbsBandwidthMbpsRequest struct {
	Min *int64
	Max *int64
}

// BaselinePerformanceFactors is the structure of that name in the model.
type BaselinePerformanceFactors struct {
	Cpu *CpuPerformanceFactor `xml:"cpu"`
}

// BaselinePerformanceFactorsRequest is the structure of that name in the model.
type BaselinePerformanceFactorsRequest struct {
	Cpu *CpuPerformanceFactorRequest
}

// BlockDeviceMapping is the structure of that name in the model.
type BlockDeviceMapping struct {
	Ebs         *EbsBlockDevice `xml:"ebs"`
	NoDevice    *string         `xml:"noDevice"`
	DeviceName  *string         `xml:"deviceName"`
	VirtualName *string         `xml:"virtualName"`
}

// BlockDeviceMappingResponse is the structure of that name in the model.
type BlockDeviceMappingResponse struct {
	DeviceName  *string                 `xml:"deviceName"`
	VirtualName *string                 `xml:"virtualName"`
	Ebs         *EbsBlockDeviceResponse `xml:"ebs"`
	NoDevice    *string                 `xml:"noDevice"`
}

// BlockPublicAccessStates is the structure of that name in the model.
type BlockPublicAccessStates struct {
	InternetGatewayBlockMode *string `xml:"internetGatewayBlockMode"`
}

// CancelCapacityReservationRequest is the structure of that name in the model.
type CancelCapacityReservationRequest struct {
	CapacityReservationId *string
	DryRun                *bool
}

// CancelCapacityReservationResult is the structure of that name in the model.
type CancelCapacityReservationResult struct {
	Return *bool `xml:"return"`
}

// CancelExportTaskRequest is the structure of that name in the model.
type CancelExportTaskRequest struct {
	ExportTaskId *string
}

// CancelImportTaskRequest is the structure of that name in the model.
type CancelImportTaskRequest struct {
	CancelReason *string
	DryRun       *bool
	ImportTaskId *string
}

// CancelImportTaskResult is the structure of that name in the model.
type CancelImportTaskResult struct {
	ImportTaskId  *string `xml:"importTaskId"`
	PreviousState *string `xml:"previousState"`
	State         *string `xml:"state"`
}

// CancelSpotFleetRequestsError is the structure of that name in the model.
type CancelSpotFleetRequestsError struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// CancelSpotFleetRequestsErrorItem is the structure of that name in the model.
type CancelSpotFleetRequestsErrorItem struct {
	Error              *CancelSpotFleetRequestsError `xml:"error"`
	SpotFleetRequestId *string                       `xml:"spotFleetRequestId"`
}

// CancelSpotFleetRequestsRequest is the structure of that name in the model.
type CancelSpotFleetRequestsRequest struct {
	DryRun              *bool
	SpotFleetRequestIds []string `wire:"SpotFleetRequestId"`
	TerminateInstances  *bool
}

// CancelSpotFleetRequestsResponse is the structure of that name in the model.
type CancelSpotFleetRequestsResponse struct {
	SuccessfulFleetRequests   []*CancelSpotFleetRequestsSuccessItem `xml:"successfulFleetRequestSet>item"`
	UnsuccessfulFleetRequests []*CancelSpotFleetRequestsErrorItem   `xml:"unsuccessfulFleetRequestSet>item"`
}

// CancelSpotFleetRequestsSuccessItem is the structure of that name in the model.
type CancelSpotFleetRequestsSuccessItem struct {
	CurrentSpotFleetRequestState  *string `xml:"currentSpotFleetRequestState"`
	PreviousSpotFleetRequestState *string `xml:"previousSpotFleetRequestState"`
	SpotFleetRequestId            *string `xml:"spotFleetRequestId"`
}

// CancelSpotInstanceRequestsRequest is the structure of that name in the model.
type CancelSpotInstanceRequestsRequest struct {
	DryRun                 *bool
	SpotInstanceRequestIds []string `wire:"SpotInstanceRequestId"`
}

// CancelSpotInstanceRequestsResult is the structure of that name in the model.
type CancelSpotInstanceRequestsResult struct {
	CancelledSpotInstanceRequests []*CancelledSpotInstanceRequest `xml:"spotInstanceRequestSet>item"`
}

// CancelledSpotInstanceRequest is the structure of that name in the model.
type CancelledSpotInstanceRequest struct {
	SpotInstanceRequestId *string `xml:"spotInstanceRequestId"`
	State                 *string `xml:"state"`
}

// CapacityAllocation is the structure of that name in the model.
type CapacityAllocation struct {
	AllocationType     *string                            `xml:"allocationType"`
	Count              *int64                             `xml:"count"`
	AllocationMetadata []*CapacityAllocationMetadataEntry `xml:"allocationMetadataList>item"`
}

// CapacityAllocationMetadataEntry is the structure of that name in the model.
type CapacityAllocationMetadataEntry struct {
	Key   *string `xml:"key"`
	Value *string `xml:"value"`
}

// CapacityReservation is the structure of that name in the model.
type CapacityReservation struct {
	CapacityReservationId           *string                               `xml:"capacityReservationId"`
	OwnerId                         *string                               `xml:"ownerId"`
	CapacityReservationArn          *string                               `xml:"capacityReservationArn"`
	AvailabilityZoneId              *string                               `xml:"availabilityZoneId"`
	InstanceType                    *string                               `xml:"instanceType"`
	InstancePlatform                *string                               `xml:"instancePlatform"`
	AvailabilityZone                *string                               `xml:"availabilityZone"`
	Tenancy                         *string                               `xml:"tenancy"`
	TotalInstanceCount              *int64                                `xml:"totalInstanceCount"`
	AvailableInstanceCount          *int64                                `xml:"availableInstanceCount"`
	EbsOptimized                    *bool                                 `xml:"ebsOptimized"`
	EphemeralStorage                *bool                                 `xml:"ephemeralStorage"`
	State                           *string                               `xml:"state"`
	StartDate                       *time.Time                            `xml:"startDate"`
	EndDate                         *time.Time                            `xml:"endDate"`
	EndDateType                     *string                               `xml:"endDateType"`
	InstanceMatchCriteria           *string                               `xml:"instanceMatchCriteria"`
	CreateDate                      *time.Time                            `xml:"createDate"`
	Tags                            []*Tag                                `xml:"tagSet>item"`
	OutpostArn                      *string                               `xml:"outpostArn"`
	CapacityReservationFleetId      *string                               `xml:"capacityReservationFleetId"`
	PlacementGroupArn               *string                               `xml:"placementGroupArn"`
	CapacityAllocations             []*CapacityAllocation                 `xml:"capacityAllocationSet>item"`
	ReservationType                 *string                               `xml:"reservationType"`
	UnusedReservationBillingOwnerId *string                               `xml:"unusedReservationBillingOwnerId"`
	CommitmentInfo                  *CapacityReservationCommitmentInfo    `xml:"commitmentInfo"`
	DeliveryPreference              *string                               `xml:"deliveryPreference"`
	CapacityBlockId                 *string                               `xml:"capacityBlockId"`
	Interruptible                   *bool                                 `xml:"interruptible"`
	InterruptibleCapacityAllocation *InterruptibleCapacityAllocation      `xml:"interruptibleCapacityAllocation"`
	InterruptionInfo                *InterruptionInfo                     `xml:"interruptionInfo"`
	AdjustmentStatus                *string                               `xml:"adjustmentStatus"`
	AdjustmentDetails               *CapacityReservationAdjustmentDetails `xml:"adjustmentDetails"`
	OriginalStartDate               *time.Time                            `xml:"originalStartDate"`
	ZeroSizePreference              *string                               `xml:"zeroSizePreference"`
	LaunchStatus                    *string                               `xml:"launchStatus"`
}

// CapacityReservationAdjustmentDetails is the structure of that name in the model.
type CapacityReservationAdjustmentDetails struct {
	StartDate          *time.Time `xml:"startDate"`
	EndDate            *time.Time `xml:"endDate"`
	CommitmentEndDate  *time.Time `xml:"commitmentEndDate"`
	EndDateType        *string    `xml:"endDateType"`
	CommitmentDuration *int64     `xml:"commitmentDuration"`
}

// CapacityReservationCommitmentInfo is the structure of that name in the model.
type CapacityReservationCommitmentInfo struct {
	CommittedInstanceCount *int64     `xml:"committedInstanceCount"`
	CommitmentEndDate      *time.Time `xml:"commitmentEndDate"`
	CommitmentDuration     *int64     `xml:"commitmentDuration"`
}

// CapacityReservationOptions is the structure of that name in the model.
type CapacityReservationOptions struct {
	UsageStrategy *string `xml:"usageStrategy"`
}

// CapacityReservationOptionsRequest is the structure of that name in the model.
type CapacityReservationOptionsRequest struct {
	UsageStrategy *string
}

// CapacityReservationSpecification is the structure of that name in the model.
type CapacityReservationSpecification struct {
	CapacityReservationPreference *string
	CapacityReservationTarget     *CapacityReservationTarget
}

// CapacityReservationSpecificationResponse is the structure of that name in the model.
type CapacityReservationSpecificationResponse struct {
	CapacityReservationPreference *string                            `xml:"capacityReservationPreference"`
	CapacityReservationTarget     *CapacityReservationTargetResponse `xml:"capacityReservationTarget"`
}

// CapacityReservationTarget is the structure of that name in the model.
type CapacityReservationTarget struct {
	CapacityReservationId               *string
	CapacityReservationResourceGroupArn *string
}

// CapacityReservationTargetResponse is the structure of that name in the model.
type CapacityReservationTargetResponse struct {
	CapacityReservationId               *string `xml:"capacityReservationId"`
	CapacityReservationResourceGroupArn *string `xml:"capacityReservationResourceGroupArn"`
}

// CertificateAuthentication is the structure of that name in the model.
type CertificateAuthentication struct {
	ClientRootCertificateChain *string `xml:"clientRootCertificateChain"`
}

// CertificateAuthenticationRequest is the structure of that name in the model.
type CertificateAuthenticationRequest struct {
	ClientRootCertificateChainArn *string
}

// CidrBlock is the structure of that name in the model.
type CidrBlock struct {
	CidrBlock *string `xml:"cidrBlock"`
}

// ClassicLoadBalancer is the structure of that name in the model.
type ClassicLoadBalancer struct {
	Name *string `xml:"name"`
}

// ClassicLoadBalancersConfig is the structure of that name in the model.
type ClassicLoadBalancersConfig struct {
	ClassicLoadBalancers []*ClassicLoadBalancer `xml:"classicLoadBalancers>item"`
}

// ClientCertificateRevocationListStatus is the structure of that name in the model.
type ClientCertificateRevocationListStatus struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// ClientConnectResponseOptions is the structure of that name in the model.
type ClientConnectResponseOptions struct {
	Enabled           *bool                             `xml:"enabled"`
	LambdaFunctionArn *string                           `xml:"lambdaFunctionArn"`
	Status            *ClientVpnEndpointAttributeStatus `xml:"status"`
}

// ClientData is the structure of that name in the model.
type ClientData struct {
	Comment     *string
	UploadEnd   *time.Time
	UploadSize  *float64
	UploadStart *time.Time
}

// ClientLoginBannerOptions is the structure of that name in the model.
type ClientLoginBannerOptions struct {
	Enabled    *bool
	BannerText *string
}

// ClientLoginBannerResponseOptions is the structure of that name in the model.
type ClientLoginBannerResponseOptions struct {
	Enabled    *bool   `xml:"enabled"`
	BannerText *string `xml:"bannerText"`
}

// ClientRouteEnforcementResponseOptions is the structure of that name in the model.
type ClientRouteEnforcementResponseOptions struct {
	Enforced *bool `xml:"enforced"`
}

// ClientVpnAuthentication is the structure of that name in the model.
type ClientVpnAuthentication struct {
	Type                    *string                         `xml:"type"`
	ActiveDirectory         *DirectoryServiceAuthentication `xml:"activeDirectory"`
	MutualAuthentication    *CertificateAuthentication      `xml:"mutualAuthentication"`
	FederatedAuthentication *FederatedAuthentication        `xml:"federatedAuthentication"`
}

// ClientVpnAuthenticationRequest is the structure of that name in the model.
type ClientVpnAuthenticationRequest struct {
	Type                 *string
	MutualAuthentication *CertificateAuthenticationRequest
}

// ClientVpnAuthorizationRuleStatus is the structure of that name in the model.
type ClientVpnAuthorizationRuleStatus struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// ClientVpnConnection is the structure of that name in the model.
type ClientVpnConnection struct {
	ClientVpnEndpointId                  *string                    `xml:"clientVpnEndpointId"`
	Timestamp                            *string                    `xml:"timestamp"`
	ConnectionId                         *string                    `xml:"connectionId"`
	Username                             *string                    `xml:"username"`
	ConnectionEstablishedTime            *string                    `xml:"connectionEstablishedTime"`
	IngressBytes                         *string                    `xml:"ingressBytes"`
	EgressBytes                          *string                    `xml:"egressBytes"`
	IngressPackets                       *string                    `xml:"ingressPackets"`
	EgressPackets                        *string                    `xml:"egressPackets"`
	ClientIp                             *string                    `xml:"clientIp"`
	ClientIpv6Address                    *string                    `xml:"clientIpv6Address"`
	CommonName                           *string                    `xml:"commonName"`
	Status                               *ClientVpnConnectionStatus `xml:"status"`
	ConnectionEndTime                    *string                    `xml:"connectionEndTime"`
	PostureComplianceStatuses            []string                   `xml:"postureComplianceStatusSet>item"`
	AuthorizationPolicyLastEvaluatedTime *string                    `xml:"authorizationPolicyLastEvaluatedTime"`
}

// ClientVpnConnectionStatus is the structure of that name in the model.
type ClientVpnConnectionStatus struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// ClientVpnEndpoint is the structure of that name in the model.
type ClientVpnEndpoint struct {
	ClientVpnEndpointId           *string                                               `xml:"clientVpnEndpointId"`
	Description                   *string                                               `xml:"description"`
	Status                        *ClientVpnEndpointStatus                              `xml:"status"`
	CreationTime                  *string                                               `xml:"creationTime"`
	DeletionTime                  *string                                               `xml:"deletionTime"`
	DnsName                       *string                                               `xml:"dnsName"`
	ClientCidrBlock               *string                                               `xml:"clientCidrBlock"`
	DnsServers                    []string                                              `xml:"dnsServer>item"`
	SplitTunnel                   *bool                                                 `xml:"splitTunnel"`
	VpnProtocol                   *string                                               `xml:"vpnProtocol"`
	TransportProtocol             *string                                               `xml:"transportProtocol"`
	VpnPort                       *int64                                                `xml:"vpnPort"`
	AssociatedTargetNetworks      []*AssociatedTargetNetwork                            `xml:"associatedTargetNetwork>item"`
	ServerCertificateArn          *string                                               `xml:"serverCertificateArn"`
	AuthenticationOptions         []*ClientVpnAuthentication                            `xml:"authenticationOptions>item"`
	ConnectionLogOptions          *ConnectionLogResponseOptions                         `xml:"connectionLogOptions"`
	Tags                          []*Tag                                                `xml:"tagSet>item"`
	SecurityGroupIds              []string                                              `xml:"securityGroupIdSet>item"`
	VpcId                         *string                                               `xml:"vpcId"`
	SelfServicePortalUrl          *string                                               `xml:"selfServicePortalUrl"`
	ClientConnectOptions          *ClientConnectResponseOptions                         `xml:"clientConnectOptions"`
	SessionTimeoutHours           *int64                                                `xml:"sessionTimeoutHours"`
	ClientLoginBannerOptions      *ClientLoginBannerResponseOptions                     `xml:"clientLoginBannerOptions"`
	ClientRouteEnforcementOptions *ClientRouteEnforcementResponseOptions                `xml:"clientRouteEnforcementOptions"`
	DisconnectOnSessionTimeout    *bool                                                 `xml:"disconnectOnSessionTimeout"`
	EndpointIpAddressType         *string                                               `xml:"endpointIpAddressType"`
	TrafficIpAddressType          *string                                               `xml:"trafficIpAddressType"`
	TransitGatewayConfiguration   *TransitGatewayConfigurationDescribeEndpointStructure `xml:"transitGatewayConfiguration"`
	DevicePostureOptions          *DevicePostureResponseOptions                         `xml:"devicePostureOptions"`
}

// ClientVpnEndpointAttributeStatus is the structure of that name in the model.
type ClientVpnEndpointAttributeStatus struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// ClientVpnEndpointStatus is the structure of that name in the model.
type ClientVpnEndpointStatus struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// ClientVpnRoute is the structure of that name in the model.
type ClientVpnRoute struct {
	ClientVpnEndpointId        *string               `xml:"clientVpnEndpointId"`
	DestinationCidr            *string               `xml:"destinationCidr"`
	TargetSubnet               *string               `xml:"targetSubnet"`
	Type                       *string               `xml:"type"`
	Origin                     *string               `xml:"origin"`
	Status                     *ClientVpnRouteStatus `xml:"status"`
	Description                *string               `xml:"description"`
	TransitGatewayAttachmentId *string               `xml:"transitGatewayAttachmentId"`
}

// ClientVpnRouteStatus is the structure of that name in the model.
type ClientVpnRouteStatus struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// ClientVpnTrustProvider is the structure of that name in the model.
type ClientVpnTrustProvider struct {
	TrustProviderType   *string `xml:"trustProviderType"`
	TenantId            *string `xml:"tenantId"`
	PublicSigningKeyUrl *string `xml:"publicSigningKeyUrl"`
}

// CloudWatchLogOptions is the structure of that name in the model.
type CloudWatchLogOptions struct {
	LogEnabled         *bool   `xml:"logEnabled"`
	LogGroupArn        *string `xml:"logGroupArn"`
	LogOutputFormat    *string `xml:"logOutputFormat"`
	BgpLogEnabled      *bool   `xml:"bgpLogEnabled"`
	BgpLogGroupArn     *string `xml:"bgpLogGroupArn"`
	BgpLogOutputFormat *string `xml:"bgpLogOutputFormat"`
}

// CloudWatchLogOptionsSpecification is the structure of that name in the model.
type CloudWatchLogOptionsSpecification struct {
	LogGroupArn        *string
	LogOutputFormat    *string
	BgpLogGroupArn     *string
	BgpLogOutputFormat *string
}

// ConnectionLogOptions is the structure of that name in the model.
type ConnectionLogOptions struct {
	Enabled             *bool
	CloudwatchLogGroup  *string
	CloudwatchLogStream *string
}

// ConnectionLogResponseOptions is the structure of that name in the model.
type ConnectionLogResponseOptions struct {
	Enabled                           *bool   `xml:"Enabled"`
	CloudwatchLogGroup                *string `xml:"CloudwatchLogGroup"`
	CloudwatchLogStream               *string `xml:"CloudwatchLogStream"`
	IncludeAuthorizationPolicyContext *bool   `xml:"IncludeAuthorizationPolicyContext"`
}

// ConnectionTrackingConfiguration is the structure of that name in the model.
type ConnectionTrackingConfiguration struct {
	TcpEstablishedTimeout *int64 `xml:"tcpEstablishedTimeout"`
	UdpStreamTimeout      *int64 `xml:"udpStreamTimeout"`
	UdpTimeout            *int64 `xml:"udpTimeout"`
}

// ConnectionTrackingSpecification is the structure of that name in the model.
type ConnectionTrackingSpecification struct {
	TcpEstablishedTimeout *int64 `xml:"tcpEstablishedTimeout"`
	UdpTimeout            *int64 `xml:"udpTimeout"`
	UdpStreamTimeout      *int64 `xml:"udpStreamTimeout"`
}

// ConnectionTrackingSpecificationRequest is the structure of that name in the model.
type ConnectionTrackingSpecificationRequest struct {
	TcpEstablishedTimeout *int64 `xml:"TcpEstablishedTimeout"`
	UdpStreamTimeout      *int64 `xml:"UdpStreamTimeout"`
	UdpTimeout            *int64 `xml:"UdpTimeout"`
}

// ConnectionTrackingSpecificationResponse is the structure of that name in the model.
type ConnectionTrackingSpecificationResponse struct {
	TcpEstablishedTimeout *int64 `xml:"tcpEstablishedTimeout"`
	UdpStreamTimeout      *int64 `xml:"udpStreamTimeout"`
	UdpTimeout            *int64 `xml:"udpTimeout"`
}

// CopyImageRequest is the structure of that name in the model.
type CopyImageRequest struct {
	ClientToken           *string
	Description           *string
	Encrypted             *bool
	KmsKeyId              *string
	Name                  *string
	SourceImageId         *string
	SourceRegion          *string
	DestinationOutpostArn *string
	CopyImageTags         *bool
	TagSpecifications     []*TagSpecification `wire:"TagSpecification"`
	DryRun                *bool
}

// CopyImageResult is the structure of that name in the model.
type CopyImageResult struct {
	ImageId *string `xml:"imageId"`
}

// CopySnapshotRequest is the structure of that name in the model.
type CopySnapshotRequest struct {
	Description           *string
	DestinationOutpostArn *string
	DestinationRegion     *string
	Encrypted             *bool
	KmsKeyId              *string
	PresignedUrl          *string
	SourceRegion          *string
	SourceSnapshotId      *string
	TagSpecifications     []*TagSpecification `wire:"TagSpecification"`
	DryRun                *bool
}

// CopySnapshotResult is the structure of that name in the model.
type CopySnapshotResult struct {
	Tags       []*Tag  `xml:"tagSet>item"`
	SnapshotId *string `xml:"snapshotId"`
}

// CpuOptions is the structure of that name in the model.
type CpuOptions struct {
	CoreCount            *int64  `xml:"coreCount"`
	ThreadsPerCore       *int64  `xml:"threadsPerCore"`
	AmdSevSnp            *string `xml:"amdSevSnp"`
	NestedVirtualization *string `xml:"nestedVirtualization"`
}

// CpuOptionsRequest is the structure of that name in the model.
type CpuOptionsRequest struct {
	CoreCount            *int64
	ThreadsPerCore       *int64
	AmdSevSnp            *string
	NestedVirtualization *string
}

// CpuPerformanceFactor is the structure of that name in the model.
type CpuPerformanceFactor struct {
	References []*PerformanceFactorReference `xml:"referenceSet>item" wire:"ReferenceSet"`
}

// CpuPerformanceFactorRequest is the structure of that name in the model.
type CpuPerformanceFactorRequest struct {
	References []*PerformanceFactorReferenceRequest `wire:"Reference"`
}

// CreateCapacityReservationRequest is the structure of that name in the model.
type CreateCapacityReservationRequest struct {
	ClientToken           *string
	InstanceType          *string
	InstancePlatform      *string
	AvailabilityZone      *string
	AvailabilityZoneId    *string
	Tenancy               *string
	InstanceCount         *int64
	EbsOptimized          *bool
	EphemeralStorage      *bool
	EndDate               *time.Time
	EndDateType           *string
	InstanceMatchCriteria *string
	TagSpecifications     []*TagSpecification
	DryRun                *bool
	OutpostArn            *string
	PlacementGroupArn     *string
}

// CreateCapacityReservationResult is the structure of that name in the model.
type CreateCapacityReservationResult struct {
	CapacityReservation *CapacityReservation `xml:"capacityReservation"`
}

// CreateClientVpnEndpointRequest is the structure of that name in the model.
type CreateClientVpnEndpointRequest struct {
	ClientCidrBlock            *string
	ServerCertificateArn       *string
	AuthenticationOptions      []*ClientVpnAuthenticationRequest `wire:"Authentication"`
	ConnectionLogOptions       *ConnectionLogOptions
	DnsServers                 []string
	TransportProtocol          *string
	VpnPort                    *int64
	Description                *string
	SplitTunnel                *bool
	DryRun                     *bool
	ClientToken                *string
	TagSpecifications          []*TagSpecification `wire:"TagSpecification"`
	SecurityGroupIds           []string            `wire:"SecurityGroupId"`
	VpcId                      *string
	SessionTimeoutHours        *int64
	ClientLoginBannerOptions   *ClientLoginBannerOptions
	DisconnectOnSessionTimeout *bool
}

// CreateClientVpnEndpointResult is the structure of that name in the model.
type CreateClientVpnEndpointResult struct {
	ClientVpnEndpointId *string                  `xml:"clientVpnEndpointId"`
	Status              *ClientVpnEndpointStatus `xml:"status"`
	DnsName             *string                  `xml:"dnsName"`
}

// CreateClientVpnRouteRequest is the structure of that name in the model.
type CreateClientVpnRouteRequest struct {
	ClientVpnEndpointId  *string
	DestinationCidrBlock *string
	TargetVpcSubnetId    *string
	Description          *string
	ClientToken          *string
	DryRun               *bool
}

// CreateClientVpnRouteResult is the structure of that name in the model.
type CreateClientVpnRouteResult struct {
	Status *ClientVpnRouteStatus `xml:"status"`
}

// CreateCustomerGatewayRequest is the structure of that name in the model.
type CreateCustomerGatewayRequest struct {
	BgpAsn            *int64
	PublicIp          *string
	Type              *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	DeviceName        *string
	IpAddress         *string
	BgpAsnExtended    *int64
	DryRun            *bool
}

// CreateCustomerGatewayResult is the structure of that name in the model.
type CreateCustomerGatewayResult struct {
	CustomerGateway *CustomerGateway `xml:"customerGateway"`
}

// CreateDefaultSubnetRequest is the structure of that name in the model.
type CreateDefaultSubnetRequest struct {
	AvailabilityZone   *string
	DryRun             *bool
	Ipv6Native         *bool
	AvailabilityZoneId *string
}

// CreateDefaultSubnetResult is the structure of that name in the model.
type CreateDefaultSubnetResult struct {
	Subnet *Subnet `xml:"subnet"`
}

// CreateDefaultVpcRequest is the structure of that name in the model.
type CreateDefaultVpcRequest struct {
	DryRun *bool
}

// CreateDefaultVpcResult is the structure of that name in the model.
type CreateDefaultVpcResult struct {
	Vpc *Vpc `xml:"vpc"`
}

// CreateDhcpOptionsRequest is the structure of that name in the model.
type CreateDhcpOptionsRequest struct {
	DhcpConfigurations []*NewDhcpConfiguration `wire:"DhcpConfiguration"`
	TagSpecifications  []*TagSpecification     `wire:"TagSpecification"`
	DryRun             *bool
}

// CreateDhcpOptionsResult is the structure of that name in the model.
type CreateDhcpOptionsResult struct {
	DhcpOptions *DhcpOptions `xml:"dhcpOptions"`
}

// CreateEgressOnlyInternetGatewayRequest is the structure of that name in the model.
type CreateEgressOnlyInternetGatewayRequest struct {
	ClientToken       *string
	DryRun            *bool
	VpcId             *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
}

// CreateEgressOnlyInternetGatewayResult is the structure of that name in the model.
type CreateEgressOnlyInternetGatewayResult struct {
	ClientToken               *string                    `xml:"clientToken"`
	EgressOnlyInternetGateway *EgressOnlyInternetGateway `xml:"egressOnlyInternetGateway"`
}

// CreateFleetError is the structure of that name in the model.
type CreateFleetError struct {
	LaunchTemplateAndOverrides *LaunchTemplateAndOverridesResponse `xml:"launchTemplateAndOverrides"`
	Lifecycle                  *string                             `xml:"lifecycle"`
	ErrorCode                  *string                             `xml:"errorCode"`
	ErrorMessage               *string                             `xml:"errorMessage"`
}

// CreateFleetInstance is the structure of that name in the model.
type CreateFleetInstance struct {
	LaunchTemplateAndOverrides *LaunchTemplateAndOverridesResponse `xml:"launchTemplateAndOverrides"`
	Lifecycle                  *string                             `xml:"lifecycle"`
	InstanceIds                []string                            `xml:"instanceIds>item"`
	InstanceType               *string                             `xml:"instanceType"`
	Platform                   *string                             `xml:"platform"`
	AvailabilityZoneId         *string                             `xml:"availabilityZoneId"`
	AvailabilityZone           *string                             `xml:"availabilityZone"`
	SubnetId                   *string                             `xml:"subnetId"`
}

// CreateFleetRequest is the structure of that name in the model.
type CreateFleetRequest struct {
	DryRun                           *bool
	ClientToken                      *string
	SpotOptions                      *SpotOptionsRequest
	OnDemandOptions                  *OnDemandOptionsRequest
	ExcessCapacityTerminationPolicy  *string
	LaunchTemplateConfigs            []*FleetLaunchTemplateConfigRequest
	TargetCapacitySpecification      *TargetCapacitySpecificationRequest
	TerminateInstancesWithExpiration *bool
	Type                             *string
	ValidFrom                        *time.Time
	ValidUntil                       *time.Time
	ReplaceUnhealthyInstances        *bool
	TagSpecifications                []*TagSpecification `wire:"TagSpecification"`
	Context                          *string
}

// CreateFleetResult is the structure of that name in the model.
type CreateFleetResult struct {
	FleetId   *string                `xml:"fleetId"`
	Errors    []*CreateFleetError    `xml:"errorSet>item"`
	Instances []*CreateFleetInstance `xml:"fleetInstanceSet>item"`
}

// CreateFlowLogsRequest is the structure of that name in the model.
type CreateFlowLogsRequest struct {
	DryRun                   *bool
	ClientToken              *string
	DeliverLogsPermissionArn *string
	DeliverCrossAccountRole  *string
	LogGroupName             *string
	ResourceIds              []string `wire:"ResourceId"`
	ResourceType             *string
	TrafficType              *string
	LogDestinationType       *string
	LogDestination           *string
	LogFormat                *string
	TagSpecifications        []*TagSpecification `wire:"TagSpecification"`
	MaxAggregationInterval   *int64
	DestinationOptions       *DestinationOptionsRequest
}

// CreateFlowLogsResult is the structure of that name in the model.
type CreateFlowLogsResult struct {
	ClientToken  *string             `xml:"clientToken"`
	FlowLogIds   []string            `xml:"flowLogIdSet>item"`
	Unsuccessful []*UnsuccessfulItem `xml:"unsuccessful>item"`
}

// CreateImageRequest is the structure of that name in the model.
type CreateImageRequest struct {
	TagSpecifications   []*TagSpecification `wire:"TagSpecification"`
	DryRun              *bool
	InstanceId          *string
	Name                *string
	Description         *string
	NoReboot            *bool
	BlockDeviceMappings []*BlockDeviceMapping `wire:"BlockDeviceMapping"`
}

// CreateImageResult is the structure of that name in the model.
type CreateImageResult struct {
	ImageId *string `xml:"imageId"`
}

// CreateInstanceConnectEndpointRequest is the structure of that name in the model.
type CreateInstanceConnectEndpointRequest struct {
	DryRun            *bool
	SubnetId          *string
	SecurityGroupIds  []string `wire:"SecurityGroupId"`
	PreserveClientIp  *bool
	ClientToken       *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
}

// CreateInstanceConnectEndpointResult is the structure of that name in the model.
type CreateInstanceConnectEndpointResult struct {
	InstanceConnectEndpoint *Ec2InstanceConnectEndpoint `xml:"instanceConnectEndpoint"`
	ClientToken             *string                     `xml:"clientToken"`
}

// CreateInternetGatewayRequest is the structure of that name in the model.
type CreateInternetGatewayRequest struct {
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	DryRun            *bool
}

// CreateInternetGatewayResult is the structure of that name in the model.
type CreateInternetGatewayResult struct {
	InternetGateway *InternetGateway `xml:"internetGateway"`
}

// CreateKeyPairRequest is the structure of that name in the model.
type CreateKeyPairRequest struct {
	KeyName           *string
	KeyType           *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	KeyFormat         *string
	DryRun            *bool
}

// CreateLaunchTemplateRequest is the structure of that name in the model.
type CreateLaunchTemplateRequest struct {
	DryRun             *bool
	ClientToken        *string
	LaunchTemplateName *string
	VersionDescription *string
	LaunchTemplateData *RequestLaunchTemplateData
	TagSpecifications  []*TagSpecification `wire:"TagSpecification"`
}

// CreateLaunchTemplateResult is the structure of that name in the model.
type CreateLaunchTemplateResult struct {
	LaunchTemplate *LaunchTemplate    `xml:"launchTemplate"`
	Warning        *ValidationWarning `xml:"warning"`
}

// CreateLaunchTemplateVersionRequest is the structure of that name in the model.
type CreateLaunchTemplateVersionRequest struct {
	DryRun             *bool
	ClientToken        *string
	LaunchTemplateId   *string
	LaunchTemplateName *string
	SourceVersion      *string
	VersionDescription *string
	LaunchTemplateData *RequestLaunchTemplateData
	ResolveAlias       *bool
}

// CreateLaunchTemplateVersionResult is the structure of that name in the model.
type CreateLaunchTemplateVersionResult struct {
	LaunchTemplateVersion *LaunchTemplateVersion `xml:"launchTemplateVersion"`
	Warning               *ValidationWarning     `xml:"warning"`
}

// CreateManagedPrefixListRequest is the structure of that name in the model.
type CreateManagedPrefixListRequest struct {
	DryRun            *bool
	PrefixListName    *string
	Entries           []*AddPrefixListEntry `wire:"Entry"`
	MaxEntries        *int64
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	AddressFamily     *string
	ClientToken       *string
}

// CreateManagedPrefixListResult is the structure of that name in the model.
type CreateManagedPrefixListResult struct {
	PrefixList *ManagedPrefixList `xml:"prefixList"`
}

// CreateNatGatewayRequest is the structure of that name in the model.
type CreateNatGatewayRequest struct {
	AllocationId                   *string
	ClientToken                    *string
	DryRun                         *bool
	SubnetId                       *string
	TagSpecifications              []*TagSpecification `wire:"TagSpecification"`
	ConnectivityType               *string
	PrivateIpAddress               *string
	SecondaryAllocationIds         []string `wire:"SecondaryAllocationId"`
	SecondaryPrivateIpAddresses    []string `wire:"SecondaryPrivateIpAddress"`
	SecondaryPrivateIpAddressCount *int64
}

// CreateNatGatewayResult is the structure of that name in the model.
type CreateNatGatewayResult struct {
	ClientToken *string     `xml:"clientToken"`
	NatGateway  *NatGateway `xml:"natGateway"`
}

// CreateNetworkAclEntryRequest is the structure of that name in the model.
type CreateNetworkAclEntryRequest struct {
	DryRun        *bool
	NetworkAclId  *string
	RuleNumber    *int64
	Protocol      *string
	RuleAction    *string
	Egress        *bool
	CidrBlock     *string
	Ipv6CidrBlock *string
	IcmpTypeCode  *IcmpTypeCode `wire:"Icmp"`
	PortRange     *PortRange
}

// CreateNetworkAclRequest is the structure of that name in the model.
type CreateNetworkAclRequest struct {
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	ClientToken       *string
	DryRun            *bool
	VpcId             *string
}

// CreateNetworkAclResult is the structure of that name in the model.
type CreateNetworkAclResult struct {
	NetworkAcl  *NetworkAcl `xml:"networkAcl"`
	ClientToken *string     `xml:"clientToken"`
}

// CreateNetworkInsightsPathRequest is the structure of that name in the model.
type CreateNetworkInsightsPathRequest struct {
	SourceIp            *string
	DestinationIp       *string
	Source              *string
	Destination         *string
	Protocol            *string
	DestinationPort     *int64
	TagSpecifications   []*TagSpecification `wire:"TagSpecification"`
	DryRun              *bool
	ClientToken         *string
	FilterAtSource      *PathRequestFilter
	FilterAtDestination *PathRequestFilter
}

// CreateNetworkInsightsPathResult is the structure of that name in the model.
type CreateNetworkInsightsPathResult struct {
	NetworkInsightsPath *NetworkInsightsPath `xml:"networkInsightsPath"`
}

// CreateNetworkInterfaceRequest is the structure of that name in the model.
type CreateNetworkInterfaceRequest struct {
	Ipv4Prefixes                    []*Ipv4PrefixSpecificationRequest `wire:"Ipv4Prefix"`
	Ipv4PrefixCount                 *int64
	Ipv6Prefixes                    []*Ipv6PrefixSpecificationRequest `wire:"Ipv6Prefix"`
	Ipv6PrefixCount                 *int64
	InterfaceType                   *string
	TagSpecifications               []*TagSpecification `wire:"TagSpecification"`
	ClientToken                     *string
	EnablePrimaryIpv6               *bool
	ConnectionTrackingSpecification *ConnectionTrackingSpecificationRequest
	SubnetId                        *string
	Description                     *string
	PrivateIpAddress                *string
	Groups                          []string `wire:"SecurityGroupId"`
	PrivateIpAddresses              []*PrivateIpAddressSpecification
	SecondaryPrivateIpAddressCount  *int64
	Ipv6Addresses                   []*InstanceIpv6Address
	Ipv6AddressCount                *int64
	DryRun                          *bool
}

// CreateNetworkInterfaceResult is the structure of that name in the model.
type CreateNetworkInterfaceResult struct {
	NetworkInterface *NetworkInterface `xml:"networkInterface"`
	ClientToken      *string           `xml:"clientToken"`
}

// CreatePlacementGroupRequest is the structure of that name in the model.
type CreatePlacementGroupRequest struct {
	PartitionCount    *int64
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	SpreadLevel       *string
	DryRun            *bool
	GroupName         *string
	Strategy          *string
}

// CreatePlacementGroupResult is the structure of that name in the model.
type CreatePlacementGroupResult struct {
	PlacementGroup *PlacementGroup `xml:"placementGroup"`
}

// CreateReplaceRootVolumeTaskRequest is the structure of that name in the model.
type CreateReplaceRootVolumeTaskRequest struct {
	InstanceId               *string
	SnapshotId               *string
	ClientToken              *string
	DryRun                   *bool
	TagSpecifications        []*TagSpecification `wire:"TagSpecification"`
	ImageId                  *string
	DeleteReplacedRootVolume *bool
	VolumeInitializationRate *int64
}

// CreateReplaceRootVolumeTaskResult is the structure of that name in the model.
type CreateReplaceRootVolumeTaskResult struct {
	ReplaceRootVolumeTask *ReplaceRootVolumeTask `xml:"replaceRootVolumeTask"`
}

// CreateRouteRequest is the structure of that name in the model.
type CreateRouteRequest struct {
	DestinationPrefixListId     *string
	VpcEndpointId               *string
	TransitGatewayId            *string
	LocalGatewayId              *string
	CarrierGatewayId            *string
	CoreNetworkArn              *string
	DryRun                      *bool
	RouteTableId                *string
	DestinationCidrBlock        *string
	GatewayId                   *string
	DestinationIpv6CidrBlock    *string
	EgressOnlyInternetGatewayId *string
	InstanceId                  *string
	NetworkInterfaceId          *string
	VpcPeeringConnectionId      *string
	NatGatewayId                *string
}

// CreateRouteResult is the structure of that name in the model.
type CreateRouteResult struct {
	Return *bool `xml:"return"`
}

// CreateRouteTableRequest is the structure of that name in the model.
type CreateRouteTableRequest struct {
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	ClientToken       *string
	DryRun            *bool
	VpcId             *string
}

// CreateRouteTableResult is the structure of that name in the model.
type CreateRouteTableResult struct {
	RouteTable  *RouteTable `xml:"routeTable"`
	ClientToken *string     `xml:"clientToken"`
}

// CreateSecurityGroupRequest is the structure of that name in the model.
type CreateSecurityGroupRequest struct {
	Description       *string `wire:"GroupDescription"`
	GroupName         *string
	VpcId             *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	DryRun            *bool
}

// CreateSecurityGroupResult is the structure of that name in the model.
type CreateSecurityGroupResult struct {
	GroupId          *string `xml:"groupId"`
	Tags             []*Tag  `xml:"tagSet>item"`
	SecurityGroupArn *string `xml:"securityGroupArn"`
}

// CreateSnapshotRequest is the structure of that name in the model.
type CreateSnapshotRequest struct {
	Description       *string
	OutpostArn        *string
	VolumeId          *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	DryRun            *bool
}

// CreateSnapshotsRequest is the structure of that name in the model.
type CreateSnapshotsRequest struct {
	Description           *string
	InstanceSpecification *InstanceSpecification
	OutpostArn            *string
	TagSpecifications     []*TagSpecification `wire:"TagSpecification"`
	DryRun                *bool
	CopyTagsFromSource    *string
}

// CreateSnapshotsResult is the structure of that name in the model.
type CreateSnapshotsResult struct {
	Snapshots []*SnapshotInfo `xml:"snapshotSet>item"`
}

// CreateSubnetCidrReservationRequest is the structure of that name in the model.
type CreateSubnetCidrReservationRequest struct {
	SubnetId          *string
	Cidr              *string
	ReservationType   *string
	Description       *string
	DryRun            *bool
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
}

// CreateSubnetCidrReservationResult is the structure of that name in the model.
type CreateSubnetCidrReservationResult struct {
	SubnetCidrReservation *SubnetCidrReservation `xml:"subnetCidrReservation"`
}

// CreateSubnetRequest is the structure of that name in the model.
type CreateSubnetRequest struct {
	TagSpecifications  []*TagSpecification `wire:"TagSpecification"`
	AvailabilityZone   *string
	AvailabilityZoneId *string
	CidrBlock          *string
	Ipv6CidrBlock      *string
	OutpostArn         *string
	VpcId              *string
	Ipv6Native         *bool
	Ipv4IpamPoolId     *string
	Ipv4NetmaskLength  *int64
	Ipv6IpamPoolId     *string
	Ipv6NetmaskLength  *int64
	DryRun             *bool
}

// CreateSubnetResult is the structure of that name in the model.
type CreateSubnetResult struct {
	Subnet *Subnet `xml:"subnet"`
}

// CreateTagsRequest is the structure of that name in the model.
type CreateTagsRequest struct {
	DryRun    *bool
	Resources []string `wire:"ResourceId"`
	Tags      []*Tag   `wire:"Tag"`
}

// CreateTrafficMirrorFilterRequest is the structure of that name in the model.
type CreateTrafficMirrorFilterRequest struct {
	Description       *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	DryRun            *bool
	ClientToken       *string
}

// CreateTrafficMirrorFilterResult is the structure of that name in the model.
type CreateTrafficMirrorFilterResult struct {
	TrafficMirrorFilter *TrafficMirrorFilter `xml:"trafficMirrorFilter"`
	ClientToken         *string              `xml:"clientToken"`
}

// CreateTrafficMirrorFilterRuleRequest is the structure of that name in the model.
type CreateTrafficMirrorFilterRuleRequest struct {
	TrafficMirrorFilterId *string
	TrafficDirection      *string
	RuleNumber            *int64
	RuleAction            *string
	DestinationPortRange  *TrafficMirrorPortRangeRequest
	SourcePortRange       *TrafficMirrorPortRangeRequest
	Protocol              *int64
	DestinationCidrBlock  *string
	SourceCidrBlock       *string
	Description           *string
	DryRun                *bool
	ClientToken           *string
	TagSpecifications     []*TagSpecification `wire:"TagSpecification"`
}

// CreateTrafficMirrorFilterRuleResult is the structure of that name in the model.
type CreateTrafficMirrorFilterRuleResult struct {
	TrafficMirrorFilterRule *TrafficMirrorFilterRule `xml:"trafficMirrorFilterRule"`
	ClientToken             *string                  `xml:"clientToken"`
}

// CreateTrafficMirrorSessionRequest is the structure of that name in the model.
type CreateTrafficMirrorSessionRequest struct {
	NetworkInterfaceId    *string
	TrafficMirrorTargetId *string
	TrafficMirrorFilterId *string
	SessionNumber         *int64
	VirtualNetworkId      *int64
	Description           *string
	TagSpecifications     []*TagSpecification `wire:"TagSpecification"`
	DryRun                *bool
	ClientToken           *string
}

// CreateTrafficMirrorSessionResult is the structure of that name in the model.
type CreateTrafficMirrorSessionResult struct {
	TrafficMirrorSession *TrafficMirrorSession `xml:"trafficMirrorSession"`
	ClientToken          *string               `xml:"clientToken"`
}

// CreateTrafficMirrorTargetRequest is the structure of that name in the model.
type CreateTrafficMirrorTargetRequest struct {
	NetworkInterfaceId     *string
	NetworkLoadBalancerArn *string
	Description            *string
	TagSpecifications      []*TagSpecification `wire:"TagSpecification"`
	DryRun                 *bool
	ClientToken            *string
}

// CreateTrafficMirrorTargetResult is the structure of that name in the model.
type CreateTrafficMirrorTargetResult struct {
	TrafficMirrorTarget *TrafficMirrorTarget `xml:"trafficMirrorTarget"`
	ClientToken         *string              `xml:"clientToken"`
}

// CreateTransitGatewayPrefixListReferenceRequest is the structure of that name in the model.
type CreateTransitGatewayPrefixListReferenceRequest struct {
	TransitGatewayRouteTableId *string
	PrefixListId               *string
	TransitGatewayAttachmentId *string
	Blackhole                  *bool
	DryRun                     *bool
}

// CreateTransitGatewayPrefixListReferenceResult is the structure of that name in the model.
type CreateTransitGatewayPrefixListReferenceResult struct {
	TransitGatewayPrefixListReference *TransitGatewayPrefixListReference `xml:"transitGatewayPrefixListReference"`
}

// CreateTransitGatewayRequest is the structure of that name in the model.
type CreateTransitGatewayRequest struct {
	Description       *string
	Options           *TransitGatewayRequestOptions
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	DryRun            *bool
}

// CreateTransitGatewayResult is the structure of that name in the model.
type CreateTransitGatewayResult struct {
	TransitGateway *TransitGateway `xml:"transitGateway"`
}

// CreateTransitGatewayRouteRequest is the structure of that name in the model.
type CreateTransitGatewayRouteRequest struct {
	DestinationCidrBlock       *string
	TransitGatewayRouteTableId *string
	TransitGatewayAttachmentId *string
	Blackhole                  *bool
	DryRun                     *bool
}

// CreateTransitGatewayRouteResult is the structure of that name in the model.
type CreateTransitGatewayRouteResult struct {
	Route *TransitGatewayRoute `xml:"route"`
}

// CreateTransitGatewayRouteTableRequest is the structure of that name in the model.
type CreateTransitGatewayRouteTableRequest struct {
	TransitGatewayId  *string
	TagSpecifications []*TagSpecification
	DryRun            *bool
}

// CreateTransitGatewayRouteTableResult is the structure of that name in the model.
type CreateTransitGatewayRouteTableResult struct {
	TransitGatewayRouteTable *TransitGatewayRouteTable `xml:"transitGatewayRouteTable"`
}

// CreateTransitGatewayVpcAttachmentRequest is the structure of that name in the model.
type CreateTransitGatewayVpcAttachmentRequest struct {
	TransitGatewayId  *string
	VpcId             *string
	SubnetIds         []string
	Options           *CreateTransitGatewayVpcAttachmentRequestOptions
	TagSpecifications []*TagSpecification
	DryRun            *bool
}

// CreateTransitGatewayVpcAttachmentRequestOptions is the structure of that name in the model.
type CreateTransitGatewayVpcAttachmentRequestOptions struct {
	DnsSupport                      *string
	SecurityGroupReferencingSupport *string
	Ipv6Support                     *string
	ApplianceModeSupport            *string
}

// CreateTransitGatewayVpcAttachmentResult is the structure of that name in the model.
type CreateTransitGatewayVpcAttachmentResult struct {
	TransitGatewayVpcAttachment *TransitGatewayVpcAttachment `xml:"transitGatewayVpcAttachment"`
}

// CreateVolumePermission is the structure of that name in the model.
type CreateVolumePermission struct {
	UserId *string `xml:"userId"`
	Group  *string `xml:"group"`
}

// CreateVolumePermissionModifications is the structure of that name in the model.
type CreateVolumePermissionModifications struct {
	Add    []*CreateVolumePermission
	Remove []*CreateVolumePermission
}

// CreateVolumeRequest is the structure of that name in the model.
type CreateVolumeRequest struct {
	AvailabilityZone         *string
	AvailabilityZoneId       *string
	Encrypted                *bool
	Iops                     *int64
	KmsKeyId                 *string
	OutpostArn               *string
	Size                     *int64
	SnapshotId               *string
	VolumeType               *string
	TagSpecifications        []*TagSpecification `wire:"TagSpecification"`
	MultiAttachEnabled       *bool
	Throughput               *int64
	ClientToken              *string
	VolumeInitializationRate *int64
	DryRun                   *bool
}

// CreateVpcBlockPublicAccessExclusionRequest is the structure of that name in the model.
type CreateVpcBlockPublicAccessExclusionRequest struct {
	DryRun                       *bool
	SubnetId                     *string
	VpcId                        *string
	InternetGatewayExclusionMode *string
	TagSpecifications            []*TagSpecification `wire:"TagSpecification"`
}

// CreateVpcBlockPublicAccessExclusionResult is the structure of that name in the model.
type CreateVpcBlockPublicAccessExclusionResult struct {
	VpcBlockPublicAccessExclusion *VpcBlockPublicAccessExclusion `xml:"vpcBlockPublicAccessExclusion"`
}

// CreateVpcEndpointRequest is the structure of that name in the model.
type CreateVpcEndpointRequest struct {
	DryRun               *bool
	VpcEndpointType      *string
	VpcId                *string
	ServiceName          *string
	PolicyDocument       *string
	RouteTableIds        []string `wire:"RouteTableId"`
	SubnetIds            []string `wire:"SubnetId"`
	SecurityGroupIds     []string `wire:"SecurityGroupId"`
	DnsOptions           *DnsOptionsSpecification
	ClientToken          *string
	PrivateDnsEnabled    *bool
	TagSpecifications    []*TagSpecification    `wire:"TagSpecification"`
	SubnetConfigurations []*SubnetConfiguration `wire:"SubnetConfiguration"`
	ServiceRegion        *string
}

// CreateVpcEndpointResult is the structure of that name in the model.
type CreateVpcEndpointResult struct {
	VpcEndpoint *VpcEndpoint `xml:"vpcEndpoint"`
	ClientToken *string      `xml:"clientToken"`
}

// CreateVpcEndpointServiceConfigurationRequest is the structure of that name in the model.
type CreateVpcEndpointServiceConfigurationRequest struct {
	DryRun                  *bool
	AcceptanceRequired      *bool
	NetworkLoadBalancerArns []string `wire:"NetworkLoadBalancerArn"`
	SupportedIpAddressTypes []string `wire:"SupportedIpAddressType"`
	SupportedRegions        []string `wire:"SupportedRegion"`
	ClientToken             *string
	TagSpecifications       []*TagSpecification `wire:"TagSpecification"`
}

// CreateVpcEndpointServiceConfigurationResult is the structure of that name in the model.
type CreateVpcEndpointServiceConfigurationResult struct {
	ServiceConfiguration *ServiceConfiguration `xml:"serviceConfiguration"`
	ClientToken          *string               `xml:"clientToken"`
}

// CreateVpcPeeringConnectionRequest is the structure of that name in the model.
type CreateVpcPeeringConnectionRequest struct {
	PeerRegion        *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	DryRun            *bool
	VpcId             *string
	PeerVpcId         *string
	PeerOwnerId       *string
}

// CreateVpcPeeringConnectionResult is the structure of that name in the model.
type CreateVpcPeeringConnectionResult struct {
	VpcPeeringConnection *VpcPeeringConnection `xml:"vpcPeeringConnection"`
}

// CreateVpcRequest is the structure of that name in the model.
type CreateVpcRequest struct {
	CidrBlock                       *string
	Ipv6Pool                        *string
	Ipv6CidrBlock                   *string
	Ipv4IpamPoolId                  *string
	Ipv4NetmaskLength               *int64
	Ipv6IpamPoolId                  *string
	Ipv6NetmaskLength               *int64
	Ipv6CidrBlockNetworkBorderGroup *string
	TagSpecifications               []*TagSpecification `wire:"TagSpecification"`
	DryRun                          *bool
	InstanceTenancy                 *string
	AmazonProvidedIpv6CidrBlock     *bool
}

// CreateVpcResult is the structure of that name in the model.
type CreateVpcResult struct {
	Vpc *Vpc `xml:"vpc"`
}

// CreateVpnConnectionRequest is the structure of that name in the model.
type CreateVpnConnectionRequest struct {
	CustomerGatewayId *string
	Type              *string
	VpnGatewayId      *string
	TransitGatewayId  *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	DryRun            *bool
	Options           *VpnConnectionOptionsSpecification
}

// CreateVpnConnectionResult is the structure of that name in the model.
type CreateVpnConnectionResult struct {
	VpnConnection *VpnConnection `xml:"vpnConnection"`
}

// CreateVpnConnectionRouteRequest is the structure of that name in the model.
type CreateVpnConnectionRouteRequest struct {
	DestinationCidrBlock *string
	VpnConnectionId      *string
}

// CreateVpnGatewayRequest is the structure of that name in the model.
type CreateVpnGatewayRequest struct {
	AvailabilityZone  *string
	Type              *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	AmazonSideAsn     *int64
	DryRun            *bool
}

// CreateVpnGatewayResult is the structure of that name in the model.
type CreateVpnGatewayResult struct {
	VpnGateway *VpnGateway `xml:"vpnGateway"`
}

// CreationDateCondition is the structure of that name in the model.
type CreationDateCondition struct {
	MaximumDaysSinceCreated *int64 `xml:"maximumDaysSinceCreated"`
}

// CreationDateConditionRequest is the structure of that name in the model.
type CreationDateConditionRequest struct {
	MaximumDaysSinceCreated *int64
}

// CreditSpecification is the structure of that name in the model.
type CreditSpecification struct {
	CpuCredits *string `xml:"cpuCredits"`
}

// CreditSpecificationRequest is the structure of that name in the model.
type CreditSpecificationRequest struct {
	CpuCredits *string
}

// CustomerGateway is the structure of that name in the model.
type CustomerGateway struct {
	CertificateArn    *string `xml:"certificateArn"`
	DeviceName        *string `xml:"deviceName"`
	Tags              []*Tag  `xml:"tagSet>item"`
	BgpAsnExtended    *string `xml:"bgpAsnExtended"`
	CustomerGatewayId *string `xml:"customerGatewayId"`
	State             *string `xml:"state"`
	Type              *string `xml:"type"`
	IpAddress         *string `xml:"ipAddress"`
	BgpAsn            *string `xml:"bgpAsn"`
}

// DefaultConnectionTrackingConfiguration is the structure of that name in the model.
type DefaultConnectionTrackingConfiguration struct {
	DefaultTcpEstablishedTimeout *int64 `xml:"defaultTcpEstablishedTimeout"`
	DefaultUdpTimeout            *int64 `xml:"defaultUdpTimeout"`
	DefaultUdpStreamTimeout      *int64 `xml:"defaultUdpStreamTimeout"`
}

// DeleteClientVpnEndpointRequest is the structure of that name in the model.
type DeleteClientVpnEndpointRequest struct {
	ClientVpnEndpointId *string
	DryRun              *bool
}

// DeleteClientVpnEndpointResult is the structure of that name in the model.
type DeleteClientVpnEndpointResult struct {
	Status *ClientVpnEndpointStatus `xml:"status"`
}

// DeleteClientVpnRouteRequest is the structure of that name in the model.
type DeleteClientVpnRouteRequest struct {
	ClientVpnEndpointId  *string
	TargetVpcSubnetId    *string
	DestinationCidrBlock *string
	DryRun               *bool
}

// DeleteClientVpnRouteResult is the structure of that name in the model.
type DeleteClientVpnRouteResult struct {
	Status *ClientVpnRouteStatus `xml:"status"`
}

// DeleteCustomerGatewayRequest is the structure of that name in the model.
type DeleteCustomerGatewayRequest struct {
	CustomerGatewayId *string
	DryRun            *bool
}

// DeleteDhcpOptionsRequest is the structure of that name in the model.
type DeleteDhcpOptionsRequest struct {
	DhcpOptionsId *string
	DryRun        *bool
}

// DeleteEgressOnlyInternetGatewayRequest is the structure of that name in the model.
type DeleteEgressOnlyInternetGatewayRequest struct {
	DryRun                      *bool
	EgressOnlyInternetGatewayId *string
}

// DeleteEgressOnlyInternetGatewayResult is the structure of that name in the model.
type DeleteEgressOnlyInternetGatewayResult struct {
	ReturnCode *bool `xml:"returnCode"`
}

// DeleteFleetError is the structure of that name in the model.
type DeleteFleetError struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// DeleteFleetErrorItem is the structure of that name in the model.
type DeleteFleetErrorItem struct {
	Error   *DeleteFleetError `xml:"error"`
	FleetId *string           `xml:"fleetId"`
}

// DeleteFleetSuccessItem is the structure of that name in the model.
type DeleteFleetSuccessItem struct {
	CurrentFleetState  *string `xml:"currentFleetState"`
	PreviousFleetState *string `xml:"previousFleetState"`
	FleetId            *string `xml:"fleetId"`
}

// DeleteFleetsRequest is the structure of that name in the model.
type DeleteFleetsRequest struct {
	DryRun             *bool
	FleetIds           []string `wire:"FleetId"`
	TerminateInstances *bool
}

// DeleteFleetsResult is the structure of that name in the model.
type DeleteFleetsResult struct {
	SuccessfulFleetDeletions   []*DeleteFleetSuccessItem `xml:"successfulFleetDeletionSet>item"`
	UnsuccessfulFleetDeletions []*DeleteFleetErrorItem   `xml:"unsuccessfulFleetDeletionSet>item"`
}

// DeleteFlowLogsRequest is the structure of that name in the model.
type DeleteFlowLogsRequest struct {
	DryRun     *bool
	FlowLogIds []string `wire:"FlowLogId"`
}

// DeleteFlowLogsResult is the structure of that name in the model.
type DeleteFlowLogsResult struct {
	Unsuccessful []*UnsuccessfulItem `xml:"unsuccessful>item"`
}

// DeleteInstanceConnectEndpointRequest is the structure of that name in the model.
type DeleteInstanceConnectEndpointRequest struct {
	DryRun                    *bool
	InstanceConnectEndpointId *string
}

// DeleteInstanceConnectEndpointResult is the structure of that name in the model.
type DeleteInstanceConnectEndpointResult struct {
	InstanceConnectEndpoint *Ec2InstanceConnectEndpoint `xml:"instanceConnectEndpoint"`
}

// DeleteInternetGatewayRequest is the structure of that name in the model.
type DeleteInternetGatewayRequest struct {
	DryRun            *bool
	InternetGatewayId *string
}

// DeleteKeyPairRequest is the structure of that name in the model.
type DeleteKeyPairRequest struct {
	KeyName   *string
	KeyPairId *string
	DryRun    *bool
}

// DeleteKeyPairResult is the structure of that name in the model.
type DeleteKeyPairResult struct {
	Return    *bool   `xml:"return"`
	KeyPairId *string `xml:"keyPairId"`
}

// DeleteLaunchTemplateRequest is the structure of that name in the model.
type DeleteLaunchTemplateRequest struct {
	DryRun             *bool
	LaunchTemplateId   *string
	LaunchTemplateName *string
}

// DeleteLaunchTemplateResult is the structure of that name in the model.
type DeleteLaunchTemplateResult struct {
	LaunchTemplate *LaunchTemplate `xml:"launchTemplate"`
}

// DeleteLaunchTemplateVersionsRequest is the structure of that name in the model.
type DeleteLaunchTemplateVersionsRequest struct {
	DryRun             *bool
	LaunchTemplateId   *string
	LaunchTemplateName *string
	Versions           []string `wire:"LaunchTemplateVersion"`
}

// DeleteLaunchTemplateVersionsResponseErrorItem is the structure of that name in the model.
type DeleteLaunchTemplateVersionsResponseErrorItem struct {
	LaunchTemplateId   *string        `xml:"launchTemplateId"`
	LaunchTemplateName *string        `xml:"launchTemplateName"`
	VersionNumber      *int64         `xml:"versionNumber"`
	ResponseError      *ResponseError `xml:"responseError"`
}

// DeleteLaunchTemplateVersionsResponseSuccessItem is the structure of that name in the model.
type DeleteLaunchTemplateVersionsResponseSuccessItem struct {
	LaunchTemplateId   *string `xml:"launchTemplateId"`
	LaunchTemplateName *string `xml:"launchTemplateName"`
	VersionNumber      *int64  `xml:"versionNumber"`
}

// DeleteLaunchTemplateVersionsResult is the structure of that name in the model.
type DeleteLaunchTemplateVersionsResult struct {
	SuccessfullyDeletedLaunchTemplateVersions   []*DeleteLaunchTemplateVersionsResponseSuccessItem `xml:"successfullyDeletedLaunchTemplateVersionSet>item"`
	UnsuccessfullyDeletedLaunchTemplateVersions []*DeleteLaunchTemplateVersionsResponseErrorItem   `xml:"unsuccessfullyDeletedLaunchTemplateVersionSet>item"`
}

// DeleteManagedPrefixListRequest is the structure of that name in the model.
type DeleteManagedPrefixListRequest struct {
	DryRun       *bool
	PrefixListId *string
}

// DeleteManagedPrefixListResult is the structure of that name in the model.
type DeleteManagedPrefixListResult struct {
	PrefixList *ManagedPrefixList `xml:"prefixList"`
}

// DeleteNatGatewayRequest is the structure of that name in the model.
type DeleteNatGatewayRequest struct {
	DryRun       *bool
	NatGatewayId *string
}

// DeleteNatGatewayResult is the structure of that name in the model.
type DeleteNatGatewayResult struct {
	NatGatewayId *string `xml:"natGatewayId"`
}

// DeleteNetworkAclEntryRequest is the structure of that name in the model.
type DeleteNetworkAclEntryRequest struct {
	DryRun       *bool
	NetworkAclId *string
	RuleNumber   *int64
	Egress       *bool
}

// DeleteNetworkAclRequest is the structure of that name in the model.
type DeleteNetworkAclRequest struct {
	DryRun       *bool
	NetworkAclId *string
}

// DeleteNetworkInsightsAnalysisRequest is the structure of that name in the model.
type DeleteNetworkInsightsAnalysisRequest struct {
	DryRun                    *bool
	NetworkInsightsAnalysisId *string
}

// DeleteNetworkInsightsAnalysisResult is the structure of that name in the model.
type DeleteNetworkInsightsAnalysisResult struct {
	NetworkInsightsAnalysisId *string `xml:"networkInsightsAnalysisId"`
}

// DeleteNetworkInsightsPathRequest is the structure of that name in the model.
type DeleteNetworkInsightsPathRequest struct {
	DryRun                *bool
	NetworkInsightsPathId *string
}

// DeleteNetworkInsightsPathResult is the structure of that name in the model.
type DeleteNetworkInsightsPathResult struct {
	NetworkInsightsPathId *string `xml:"networkInsightsPathId"`
}

// DeleteNetworkInterfaceRequest is the structure of that name in the model.
type DeleteNetworkInterfaceRequest struct {
	DryRun             *bool
	NetworkInterfaceId *string
}

// DeletePlacementGroupRequest is the structure of that name in the model.
type DeletePlacementGroupRequest struct {
	DryRun    *bool
	GroupName *string
}

// DeleteRouteRequest is the structure of that name in the model.
type DeleteRouteRequest struct {
	DestinationPrefixListId  *string
	DryRun                   *bool
	RouteTableId             *string
	DestinationCidrBlock     *string
	DestinationIpv6CidrBlock *string
}

// DeleteRouteTableRequest is the structure of that name in the model.
type DeleteRouteTableRequest struct {
	DryRun       *bool
	RouteTableId *string
}

// DeleteSecurityGroupRequest is the structure of that name in the model.
type DeleteSecurityGroupRequest struct {
	GroupId   *string
	GroupName *string
	DryRun    *bool
}

// DeleteSecurityGroupResult is the structure of that name in the model.
type DeleteSecurityGroupResult struct {
	Return  *bool   `xml:"return"`
	GroupId *string `xml:"groupId"`
}

// DeleteSnapshotRequest is the structure of that name in the model.
type DeleteSnapshotRequest struct {
	SnapshotId *string
	DryRun     *bool
}

// DeleteSnapshotReturnCode is the structure of that name in the model.
type DeleteSnapshotReturnCode struct {
	SnapshotId *string `xml:"snapshotId"`
	ReturnCode *string `xml:"returnCode"`
}

// DeleteSubnetCidrReservationRequest is the structure of that name in the model.
type DeleteSubnetCidrReservationRequest struct {
	SubnetCidrReservationId *string
	DryRun                  *bool
}

// DeleteSubnetCidrReservationResult is the structure of that name in the model.
type DeleteSubnetCidrReservationResult struct {
	DeletedSubnetCidrReservation *SubnetCidrReservation `xml:"deletedSubnetCidrReservation"`
}

// DeleteSubnetRequest is the structure of that name in the model.
type DeleteSubnetRequest struct {
	SubnetId *string
	DryRun   *bool
}

// DeleteTagsRequest is the structure of that name in the model.
type DeleteTagsRequest struct {
	DryRun    *bool
	Resources []string `wire:"ResourceId"`
	Tags      []*Tag   `wire:"Tag"`
}

// DeleteTrafficMirrorFilterRequest is the structure of that name in the model.
type DeleteTrafficMirrorFilterRequest struct {
	TrafficMirrorFilterId *string
	DryRun                *bool
}

// DeleteTrafficMirrorFilterResult is the structure of that name in the model.
type DeleteTrafficMirrorFilterResult struct {
	TrafficMirrorFilterId *string `xml:"trafficMirrorFilterId"`
}

// DeleteTrafficMirrorFilterRuleRequest is the structure of that name in the model.
type DeleteTrafficMirrorFilterRuleRequest struct {
	TrafficMirrorFilterRuleId *string
	DryRun                    *bool
}

// DeleteTrafficMirrorFilterRuleResult is the structure of that name in the model.
type DeleteTrafficMirrorFilterRuleResult struct {
	TrafficMirrorFilterRuleId *string `xml:"trafficMirrorFilterRuleId"`
}

// DeleteTrafficMirrorSessionRequest is the structure of that name in the model.
type DeleteTrafficMirrorSessionRequest struct {
	TrafficMirrorSessionId *string
	DryRun                 *bool
}

// DeleteTrafficMirrorSessionResult is the structure of that name in the model.
type DeleteTrafficMirrorSessionResult struct {
	TrafficMirrorSessionId *string `xml:"trafficMirrorSessionId"`
}

// DeleteTrafficMirrorTargetRequest is the structure of that name in the model.
type DeleteTrafficMirrorTargetRequest struct {
	TrafficMirrorTargetId *string
	DryRun                *bool
}

// DeleteTrafficMirrorTargetResult is the structure of that name in the model.
type DeleteTrafficMirrorTargetResult struct {
	TrafficMirrorTargetId *string `xml:"trafficMirrorTargetId"`
}

// DeleteTransitGatewayPrefixListReferenceRequest is the structure of that name in the model.
type DeleteTransitGatewayPrefixListReferenceRequest struct {
	TransitGatewayRouteTableId *string
	PrefixListId               *string
	DryRun                     *bool
}

// DeleteTransitGatewayPrefixListReferenceResult is the structure of that name in the model.
type DeleteTransitGatewayPrefixListReferenceResult struct {
	TransitGatewayPrefixListReference *TransitGatewayPrefixListReference `xml:"transitGatewayPrefixListReference"`
}

// DeleteTransitGatewayRequest is the structure of that name in the model.
type DeleteTransitGatewayRequest struct {
	TransitGatewayId *string
	DryRun           *bool
}

// DeleteTransitGatewayResult is the structure of that name in the model.
type DeleteTransitGatewayResult struct {
	TransitGateway *TransitGateway `xml:"transitGateway"`
}

// DeleteTransitGatewayRouteRequest is the structure of that name in the model.
type DeleteTransitGatewayRouteRequest struct {
	TransitGatewayRouteTableId *string
	DestinationCidrBlock       *string
	DryRun                     *bool
}

// DeleteTransitGatewayRouteResult is the structure of that name in the model.
type DeleteTransitGatewayRouteResult struct {
	Route *TransitGatewayRoute `xml:"route"`
}

// DeleteTransitGatewayRouteTableRequest is the structure of that name in the model.
type DeleteTransitGatewayRouteTableRequest struct {
	TransitGatewayRouteTableId *string
	DryRun                     *bool
}

// DeleteTransitGatewayRouteTableResult is the structure of that name in the model.
type DeleteTransitGatewayRouteTableResult struct {
	TransitGatewayRouteTable *TransitGatewayRouteTable `xml:"transitGatewayRouteTable"`
}

// DeleteTransitGatewayVpcAttachmentRequest is the structure of that name in the model.
type DeleteTransitGatewayVpcAttachmentRequest struct {
	TransitGatewayAttachmentId *string
	DryRun                     *bool
}

// DeleteTransitGatewayVpcAttachmentResult is the structure of that name in the model.
type DeleteTransitGatewayVpcAttachmentResult struct {
	TransitGatewayVpcAttachment *TransitGatewayVpcAttachment `xml:"transitGatewayVpcAttachment"`
}

// DeleteVolumeRequest is the structure of that name in the model.
type DeleteVolumeRequest struct {
	VolumeId *string
	DryRun   *bool
}

// DeleteVpcBlockPublicAccessExclusionRequest is the structure of that name in the model.
type DeleteVpcBlockPublicAccessExclusionRequest struct {
	DryRun      *bool
	ExclusionId *string
}

// DeleteVpcBlockPublicAccessExclusionResult is the structure of that name in the model.
type DeleteVpcBlockPublicAccessExclusionResult struct {
	VpcBlockPublicAccessExclusion *VpcBlockPublicAccessExclusion `xml:"vpcBlockPublicAccessExclusion"`
}

// DeleteVpcEndpointServiceConfigurationsRequest is the structure of that name in the model.
type DeleteVpcEndpointServiceConfigurationsRequest struct {
	DryRun     *bool
	ServiceIds []string `wire:"ServiceId"`
}

// DeleteVpcEndpointServiceConfigurationsResult is the structure of that name in the model.
type DeleteVpcEndpointServiceConfigurationsResult struct {
	Unsuccessful []*UnsuccessfulItem `xml:"unsuccessful>item"`
}

// DeleteVpcEndpointsRequest is the structure of that name in the model.
type DeleteVpcEndpointsRequest struct {
	DryRun         *bool
	VpcEndpointIds []string `wire:"VpcEndpointId"`
}

// DeleteVpcEndpointsResult is the structure of that name in the model.
type DeleteVpcEndpointsResult struct {
	Unsuccessful []*UnsuccessfulItem `xml:"unsuccessful>item"`
}

// DeleteVpcPeeringConnectionRequest is the structure of that name in the model.
type DeleteVpcPeeringConnectionRequest struct {
	DryRun                 *bool
	VpcPeeringConnectionId *string
}

// DeleteVpcPeeringConnectionResult is the structure of that name in the model.
type DeleteVpcPeeringConnectionResult struct {
	Return *bool `xml:"return"`
}

// DeleteVpcRequest is the structure of that name in the model.
type DeleteVpcRequest struct {
	VpcId  *string
	DryRun *bool
}

// DeleteVpnConnectionRequest is the structure of that name in the model.
type DeleteVpnConnectionRequest struct {
	VpnConnectionId *string
	DryRun          *bool
}

// DeleteVpnConnectionRouteRequest is the structure of that name in the model.
type DeleteVpnConnectionRouteRequest struct {
	DestinationCidrBlock *string
	VpnConnectionId      *string
}

// DeleteVpnGatewayRequest is the structure of that name in the model.
type DeleteVpnGatewayRequest struct {
	VpnGatewayId *string
	DryRun       *bool
}

// DeprecationTimeCondition is the structure of that name in the model.
type DeprecationTimeCondition struct {
	MaximumDaysSinceDeprecated *int64 `xml:"maximumDaysSinceDeprecated"`
}

// DeprecationTimeConditionRequest is the structure of that name in the model.
type DeprecationTimeConditionRequest struct {
	MaximumDaysSinceDeprecated *int64
}

// DeregisterImageRequest is the structure of that name in the model.
type DeregisterImageRequest struct {
	ImageId                   *string
	DeleteAssociatedSnapshots *bool
	DryRun                    *bool
}

// DeregisterImageResult is the structure of that name in the model.
type DeregisterImageResult struct {
	Return                *bool                       `xml:"return"`
	DeleteSnapshotResults []*DeleteSnapshotReturnCode `xml:"deleteSnapshotResultSet>item"`
}

// DescribeAccountAttributesRequest is the structure of that name in the model.
type DescribeAccountAttributesRequest struct {
	DryRun         *bool
	AttributeNames []string `wire:"AttributeName"`
}

// DescribeAccountAttributesResult is the structure of that name in the model.
type DescribeAccountAttributesResult struct {
	AccountAttributes []*AccountAttribute `xml:"accountAttributeSet>item"`
}

// DescribeAddressesAttributeRequest is the structure of that name in the model.
type DescribeAddressesAttributeRequest struct {
	AllocationIds []string `wire:"AllocationId"`
	Attribute     *string
	NextToken     *string
	MaxResults    *int64
	DryRun        *bool
}

// DescribeAddressesAttributeResult is the structure of that name in the model.
type DescribeAddressesAttributeResult struct {
	Addresses []*AddressAttribute `xml:"addressSet>item"`
	NextToken *string             `xml:"nextToken"`
}

// DescribeAddressesRequest is the structure of that name in the model.
type DescribeAddressesRequest struct {
	PublicIps     []string `wire:"PublicIp"`
	DryRun        *bool
	Filters       []*Filter `wire:"Filter"`
	AllocationIds []string  `wire:"AllocationId"`
}

// DescribeAddressesResult is the structure of that name in the model.
type DescribeAddressesResult struct {
	Addresses []*Address `xml:"addressesSet>item"`
}

// DescribeAvailabilityZonesRequest is the structure of that name in the model.
type DescribeAvailabilityZonesRequest struct {
	ZoneNames            []string `wire:"ZoneName"`
	ZoneIds              []string `wire:"ZoneId"`
	AllAvailabilityZones *bool
	DryRun               *bool
	Filters              []*Filter `wire:"Filter"`
}

// DescribeAvailabilityZonesResult is the structure of that name in the model.
type DescribeAvailabilityZonesResult struct {
	AvailabilityZones []*AvailabilityZone `xml:"availabilityZoneInfo>item"`
}

// DescribeCapacityReservationsRequest is the structure of that name in the model.
type DescribeCapacityReservationsRequest struct {
	CapacityReservationIds []string `wire:"CapacityReservationId"`
	NextToken              *string
	MaxResults             *int64
	Filters                []*Filter `wire:"Filter"`
	DryRun                 *bool
}

// DescribeCapacityReservationsResult is the structure of that name in the model.
type DescribeCapacityReservationsResult struct {
	NextToken            *string                `xml:"nextToken"`
	CapacityReservations []*CapacityReservation `xml:"capacityReservationSet>item"`
}

// DescribeClientVpnAuthorizationRulesRequest is the structure of that name in the model.
type DescribeClientVpnAuthorizationRulesRequest struct {
	ClientVpnEndpointId *string
	DryRun              *bool
	NextToken           *string
	Filters             []*Filter `wire:"Filter"`
	MaxResults          *int64
}

// DescribeClientVpnAuthorizationRulesResult is the structure of that name in the model.
type DescribeClientVpnAuthorizationRulesResult struct {
	AuthorizationRules []*AuthorizationRule `xml:"authorizationRule>item"`
	NextToken          *string              `xml:"nextToken"`
}

// DescribeClientVpnConnectionsRequest is the structure of that name in the model.
type DescribeClientVpnConnectionsRequest struct {
	ClientVpnEndpointId *string
	Filters             []*Filter `wire:"Filter"`
	NextToken           *string
	MaxResults          *int64
	DryRun              *bool
}

// DescribeClientVpnConnectionsResult is the structure of that name in the model.
type DescribeClientVpnConnectionsResult struct {
	Connections []*ClientVpnConnection `xml:"connections>item"`
	NextToken   *string                `xml:"nextToken"`
}

// DescribeClientVpnEndpointsRequest is the structure of that name in the model.
type DescribeClientVpnEndpointsRequest struct {
	ClientVpnEndpointIds []string `wire:"ClientVpnEndpointId"`
	MaxResults           *int64
	NextToken            *string
	Filters              []*Filter `wire:"Filter"`
	DryRun               *bool
}

// DescribeClientVpnEndpointsResult is the structure of that name in the model.
type DescribeClientVpnEndpointsResult struct {
	ClientVpnEndpoints []*ClientVpnEndpoint `xml:"clientVpnEndpoint>item"`
	NextToken          *string              `xml:"nextToken"`
}

// DescribeClientVpnRoutesRequest is the structure of that name in the model.
type DescribeClientVpnRoutesRequest struct {
	ClientVpnEndpointId *string
	Filters             []*Filter `wire:"Filter"`
	MaxResults          *int64
	NextToken           *string
	DryRun              *bool
}

// DescribeClientVpnRoutesResult is the structure of that name in the model.
type DescribeClientVpnRoutesResult struct {
	Routes    []*ClientVpnRoute `xml:"routes>item"`
	NextToken *string           `xml:"nextToken"`
}

// DescribeClientVpnTargetNetworksRequest is the structure of that name in the model.
type DescribeClientVpnTargetNetworksRequest struct {
	ClientVpnEndpointId *string
	AssociationIds      []string
	MaxResults          *int64
	NextToken           *string
	Filters             []*Filter `wire:"Filter"`
	DryRun              *bool
}

// DescribeClientVpnTargetNetworksResult is the structure of that name in the model.
type DescribeClientVpnTargetNetworksResult struct {
	ClientVpnTargetNetworks []*TargetNetwork `xml:"clientVpnTargetNetworks>item"`
	NextToken               *string          `xml:"nextToken"`
}

// DescribeCustomerGatewaysRequest is the structure of that name in the model.
type DescribeCustomerGatewaysRequest struct {
	CustomerGatewayIds []string  `wire:"CustomerGatewayId"`
	Filters            []*Filter `wire:"Filter"`
	DryRun             *bool
}

// DescribeCustomerGatewaysResult is the structure of that name in the model.
type DescribeCustomerGatewaysResult struct {
	CustomerGateways []*CustomerGateway `xml:"customerGatewaySet>item"`
}

// DescribeDhcpOptionsRequest is the structure of that name in the model.
type DescribeDhcpOptionsRequest struct {
	DhcpOptionsIds []string `wire:"DhcpOptionsId"`
	NextToken      *string
	MaxResults     *int64
	DryRun         *bool
	Filters        []*Filter `wire:"Filter"`
}

// DescribeDhcpOptionsResult is the structure of that name in the model.
type DescribeDhcpOptionsResult struct {
	NextToken   *string        `xml:"nextToken"`
	DhcpOptions []*DhcpOptions `xml:"dhcpOptionsSet>item"`
}

// DescribeEgressOnlyInternetGatewaysRequest is the structure of that name in the model.
type DescribeEgressOnlyInternetGatewaysRequest struct {
	DryRun                       *bool
	EgressOnlyInternetGatewayIds []string `wire:"EgressOnlyInternetGatewayId"`
	MaxResults                   *int64
	NextToken                    *string
	Filters                      []*Filter `wire:"Filter"`
}

// DescribeEgressOnlyInternetGatewaysResult is the structure of that name in the model.
type DescribeEgressOnlyInternetGatewaysResult struct {
	EgressOnlyInternetGateways []*EgressOnlyInternetGateway `xml:"egressOnlyInternetGatewaySet>item"`
	NextToken                  *string                      `xml:"nextToken"`
}

// DescribeExportImageTasksRequest is the structure of that name in the model.
type DescribeExportImageTasksRequest struct {
	DryRun             *bool
	Filters            []*Filter `wire:"Filter"`
	ExportImageTaskIds []string  `wire:"ExportImageTaskId"`
	MaxResults         *int64
	NextToken          *string
}

// DescribeExportImageTasksResult is the structure of that name in the model.
type DescribeExportImageTasksResult struct {
	ExportImageTasks []*ExportImageTask `xml:"exportImageTaskSet>item"`
	NextToken        *string            `xml:"nextToken"`
}

// DescribeFastLaunchImagesRequest is the structure of that name in the model.
type DescribeFastLaunchImagesRequest struct {
	ImageIds   []string  `wire:"ImageId"`
	Filters    []*Filter `wire:"Filter"`
	MaxResults *int64
	NextToken  *string
	DryRun     *bool
}

// DescribeFastLaunchImagesResult is the structure of that name in the model.
type DescribeFastLaunchImagesResult struct {
	FastLaunchImages []*DescribeFastLaunchImagesSuccessItem `xml:"fastLaunchImageSet>item"`
	NextToken        *string                                `xml:"nextToken"`
}

// DescribeFastLaunchImagesSuccessItem is the structure of that name in the model.
type DescribeFastLaunchImagesSuccessItem struct {
	ImageId               *string                                        `xml:"imageId"`
	ResourceType          *string                                        `xml:"resourceType"`
	SnapshotConfiguration *FastLaunchSnapshotConfigurationResponse       `xml:"snapshotConfiguration"`
	LaunchTemplate        *FastLaunchLaunchTemplateSpecificationResponse `xml:"launchTemplate"`
	MaxParallelLaunches   *int64                                         `xml:"maxParallelLaunches"`
	OwnerId               *string                                        `xml:"ownerId"`
	State                 *string                                        `xml:"state"`
	StateTransitionReason *string                                        `xml:"stateTransitionReason"`
	StateTransitionTime   *time.Time                                     `xml:"stateTransitionTime"`
}

// DescribeFastSnapshotRestoreSuccessItem is the structure of that name in the model.
type DescribeFastSnapshotRestoreSuccessItem struct {
	SnapshotId            *string    `xml:"snapshotId"`
	AvailabilityZone      *string    `xml:"availabilityZone"`
	AvailabilityZoneId    *string    `xml:"availabilityZoneId"`
	State                 *string    `xml:"state"`
	StateTransitionReason *string    `xml:"stateTransitionReason"`
	OwnerId               *string    `xml:"ownerId"`
	OwnerAlias            *string    `xml:"ownerAlias"`
	EnablingTime          *time.Time `xml:"enablingTime"`
	OptimizingTime        *time.Time `xml:"optimizingTime"`
	EnabledTime           *time.Time `xml:"enabledTime"`
	DisablingTime         *time.Time `xml:"disablingTime"`
	DisabledTime          *time.Time `xml:"disabledTime"`
}

// DescribeFastSnapshotRestoresRequest is the structure of that name in the model.
type DescribeFastSnapshotRestoresRequest struct {
	Filters    []*Filter `wire:"Filter"`
	MaxResults *int64
	NextToken  *string
	DryRun     *bool
}

// DescribeFastSnapshotRestoresResult is the structure of that name in the model.
type DescribeFastSnapshotRestoresResult struct {
	FastSnapshotRestores []*DescribeFastSnapshotRestoreSuccessItem `xml:"fastSnapshotRestoreSet>item"`
	NextToken            *string                                   `xml:"nextToken"`
}

// DescribeFleetError is the structure of that name in the model.
type DescribeFleetError struct {
	LaunchTemplateAndOverrides *LaunchTemplateAndOverridesResponse `xml:"launchTemplateAndOverrides"`
	Lifecycle                  *string                             `xml:"lifecycle"`
	ErrorCode                  *string                             `xml:"errorCode"`
	ErrorMessage               *string                             `xml:"errorMessage"`
}

// DescribeFleetInstancesRequest is the structure of that name in the model.
type DescribeFleetInstancesRequest struct {
	DryRun     *bool
	MaxResults *int64
	NextToken  *string
	FleetId    *string
	Filters    []*Filter `wire:"Filter"`
}

// DescribeFleetInstancesResult is the structure of that name in the model.
type DescribeFleetInstancesResult struct {
	ActiveInstances []*ActiveInstance `xml:"activeInstanceSet>item"`
	NextToken       *string           `xml:"nextToken"`
	FleetId         *string           `xml:"fleetId"`
}

// DescribeFleetsInstances is the structure of that name in the model.
type DescribeFleetsInstances struct {
	LaunchTemplateAndOverrides *LaunchTemplateAndOverridesResponse `xml:"launchTemplateAndOverrides"`
	Lifecycle                  *string                             `xml:"lifecycle"`
	InstanceIds                []string                            `xml:"instanceIds>item"`
	InstanceType               *string                             `xml:"instanceType"`
	Platform                   *string                             `xml:"platform"`
}

// DescribeFleetsRequest is the structure of that name in the model.
type DescribeFleetsRequest struct {
	DryRun     *bool
	MaxResults *int64
	NextToken  *string
	FleetIds   []string  `wire:"FleetId"`
	Filters    []*Filter `wire:"Filter"`
}

// DescribeFleetsResult is the structure of that name in the model.
type DescribeFleetsResult struct {
	NextToken *string      `xml:"nextToken"`
	Fleets    []*FleetData `xml:"fleetSet>item"`
}

// DescribeFlowLogsRequest is the structure of that name in the model.
type DescribeFlowLogsRequest struct {
	DryRun     *bool
	Filter     []*Filter
	FlowLogIds []string `wire:"FlowLogId"`
	MaxResults *int64
	NextToken  *string
}

// DescribeFlowLogsResult is the structure of that name in the model.
type DescribeFlowLogsResult struct {
	FlowLogs  []*FlowLog `xml:"flowLogSet>item"`
	NextToken *string    `xml:"nextToken"`
}

// DescribeHostsRequest is the structure of that name in the model.
type DescribeHostsRequest struct {
	HostIds    []string `wire:"HostId"`
	NextToken  *string
	MaxResults *int64
	Filter     []*Filter
}

// DescribeHostsResult is the structure of that name in the model.
type DescribeHostsResult struct {
	Hosts     []*Host `xml:"hostSet>item"`
	NextToken *string `xml:"nextToken"`
}

// DescribeIamInstanceProfileAssociationsRequest is the structure of that name in the model.
type DescribeIamInstanceProfileAssociationsRequest struct {
	AssociationIds []string  `wire:"AssociationId"`
	Filters        []*Filter `wire:"Filter"`
	MaxResults     *int64
	NextToken      *string
}

// DescribeIamInstanceProfileAssociationsResult is the structure of that name in the model.
type DescribeIamInstanceProfileAssociationsResult struct {
	IamInstanceProfileAssociations []*IamInstanceProfileAssociation `xml:"iamInstanceProfileAssociationSet>item"`
	NextToken                      *string                          `xml:"nextToken"`
}

// DescribeImageAttributeRequest is the structure of that name in the model.
type DescribeImageAttributeRequest struct {
	Attribute *string
	ImageId   *string
	DryRun    *bool
}

// DescribeImagesRequest is the structure of that name in the model.
type DescribeImagesRequest struct {
	ExecutableUsers   []string `wire:"ExecutableBy"`
	ImageIds          []string `wire:"ImageId"`
	Owners            []string `wire:"Owner"`
	IncludeDeprecated *bool
	IncludeDisabled   *bool
	MaxResults        *int64
	NextToken         *string
	DryRun            *bool
	Filters           []*Filter `wire:"Filter"`
}

// DescribeImagesResult is the structure of that name in the model.
type DescribeImagesResult struct {
	NextToken *string  `xml:"nextToken"`
	Images    []*Image `xml:"imagesSet>item"`
}

// DescribeImportImageTasksRequest is the structure of that name in the model.
type DescribeImportImageTasksRequest struct {
	DryRun        *bool
	Filters       []*Filter
	ImportTaskIds []string `wire:"ImportTaskId"`
	MaxResults    *int64
	NextToken     *string
}

// DescribeImportImageTasksResult is the structure of that name in the model.
type DescribeImportImageTasksResult struct {
	ImportImageTasks []*ImportImageTask `xml:"importImageTaskSet>item"`
	NextToken        *string            `xml:"nextToken"`
}

// DescribeImportSnapshotTasksRequest is the structure of that name in the model.
type DescribeImportSnapshotTasksRequest struct {
	DryRun        *bool
	Filters       []*Filter
	ImportTaskIds []string `wire:"ImportTaskId"`
	MaxResults    *int64
	NextToken     *string
}

// DescribeImportSnapshotTasksResult is the structure of that name in the model.
type DescribeImportSnapshotTasksResult struct {
	ImportSnapshotTasks []*ImportSnapshotTask `xml:"importSnapshotTaskSet>item"`
	NextToken           *string               `xml:"nextToken"`
}

// DescribeInstanceAttributeRequest is the structure of that name in the model.
type DescribeInstanceAttributeRequest struct {
	DryRun     *bool
	InstanceId *string
	Attribute  *string
}

// DescribeInstanceConnectEndpointsRequest is the structure of that name in the model.
type DescribeInstanceConnectEndpointsRequest struct {
	DryRun                     *bool
	MaxResults                 *int64
	NextToken                  *string
	Filters                    []*Filter `wire:"Filter"`
	InstanceConnectEndpointIds []string  `wire:"InstanceConnectEndpointId"`
}

// DescribeInstanceConnectEndpointsResult is the structure of that name in the model.
type DescribeInstanceConnectEndpointsResult struct {
	InstanceConnectEndpoints []*Ec2InstanceConnectEndpoint `xml:"instanceConnectEndpointSet>item"`
	NextToken                *string                       `xml:"nextToken"`
}

// DescribeInstanceCreditSpecificationsRequest is the structure of that name in the model.
type DescribeInstanceCreditSpecificationsRequest struct {
	DryRun      *bool
	Filters     []*Filter `wire:"Filter"`
	InstanceIds []string  `wire:"InstanceId"`
	MaxResults  *int64
	NextToken   *string
}

// DescribeInstanceCreditSpecificationsResult is the structure of that name in the model.
type DescribeInstanceCreditSpecificationsResult struct {
	InstanceCreditSpecifications []*InstanceCreditSpecification `xml:"instanceCreditSpecificationSet>item"`
	NextToken                    *string                        `xml:"nextToken"`
}

// DescribeInstanceStatusRequest is the structure of that name in the model.
type DescribeInstanceStatusRequest struct {
	InstanceIds             []string `wire:"InstanceId"`
	MaxResults              *int64
	NextToken               *string
	IncludeManagedResources *bool
	DryRun                  *bool
	Filters                 []*Filter `wire:"Filter"`
	IncludeAllInstances     *bool
}

// DescribeInstanceStatusResult is the structure of that name in the model.
type DescribeInstanceStatusResult struct {
	InstanceStatuses []*InstanceStatus `xml:"instanceStatusSet>item"`
	NextToken        *string           `xml:"nextToken"`
}

// DescribeInstanceTopologyRequest is the structure of that name in the model.
type DescribeInstanceTopologyRequest struct {
	DryRun      *bool
	NextToken   *string
	MaxResults  *int64
	InstanceIds []string  `wire:"InstanceId"`
	GroupNames  []string  `wire:"GroupName"`
	Filters     []*Filter `wire:"Filter"`
}

// DescribeInstanceTopologyResult is the structure of that name in the model.
type DescribeInstanceTopologyResult struct {
	Instances []*InstanceTopology `xml:"instanceSet>item"`
	NextToken *string             `xml:"nextToken"`
}

// DescribeInstanceTypeOfferingsRequest is the structure of that name in the model.
type DescribeInstanceTypeOfferingsRequest struct {
	DryRun       *bool
	LocationType *string
	Filters      []*Filter `wire:"Filter"`
	MaxResults   *int64
	NextToken    *string
}

// DescribeInstanceTypeOfferingsResult is the structure of that name in the model.
type DescribeInstanceTypeOfferingsResult struct {
	InstanceTypeOfferings []*InstanceTypeOffering `xml:"instanceTypeOfferingSet>item"`
	NextToken             *string                 `xml:"nextToken"`
}

// DescribeInstanceTypesRequest is the structure of that name in the model.
type DescribeInstanceTypesRequest struct {
	DryRun                     *bool
	InstanceTypes              []string  `wire:"InstanceType"`
	Filters                    []*Filter `wire:"Filter"`
	MaxResults                 *int64
	NextToken                  *string
	IncludeUnsupportedInRegion *bool
}

// DescribeInstanceTypesResult is the structure of that name in the model.
type DescribeInstanceTypesResult struct {
	InstanceTypes []*InstanceTypeInfo `xml:"instanceTypeSet>item"`
	NextToken     *string             `xml:"nextToken"`
}

// DescribeInstancesRequest is the structure of that name in the model.
type DescribeInstancesRequest struct {
	InstanceIds             []string `wire:"InstanceId"`
	IncludeManagedResources *bool
	DryRun                  *bool
	Filters                 []*Filter `wire:"Filter"`
	NextToken               *string
	MaxResults              *int64
}

// DescribeInstancesResult is the structure of that name in the model.
type DescribeInstancesResult struct {
	NextToken    *string        `xml:"nextToken"`
	Reservations []*Reservation `xml:"reservationSet>item"`
}

// DescribeInternetGatewaysRequest is the structure of that name in the model.
type DescribeInternetGatewaysRequest struct {
	NextToken          *string
	MaxResults         *int64
	DryRun             *bool
	InternetGatewayIds []string  `wire:"InternetGatewayId"`
	Filters            []*Filter `wire:"Filter"`
}

// DescribeInternetGatewaysResult is the structure of that name in the model.
type DescribeInternetGatewaysResult struct {
	InternetGateways []*InternetGateway `xml:"internetGatewaySet>item"`
	NextToken        *string            `xml:"nextToken"`
}

// DescribeIpv6PoolsRequest is the structure of that name in the model.
type DescribeIpv6PoolsRequest struct {
	PoolIds    []string `wire:"PoolId"`
	NextToken  *string
	MaxResults *int64
	DryRun     *bool
	Filters    []*Filter `wire:"Filter"`
}

// DescribeIpv6PoolsResult is the structure of that name in the model.
type DescribeIpv6PoolsResult struct {
	Ipv6Pools []*Ipv6Pool `xml:"ipv6PoolSet>item"`
	NextToken *string     `xml:"nextToken"`
}

// DescribeKeyPairsRequest is the structure of that name in the model.
type DescribeKeyPairsRequest struct {
	KeyNames         []string `wire:"KeyName"`
	KeyPairIds       []string `wire:"KeyPairId"`
	IncludePublicKey *bool
	DryRun           *bool
	Filters          []*Filter `wire:"Filter"`
}

// DescribeKeyPairsResult is the structure of that name in the model.
type DescribeKeyPairsResult struct {
	KeyPairs []*KeyPairInfo `xml:"keySet>item"`
}

// DescribeLaunchTemplateVersionsRequest is the structure of that name in the model.
type DescribeLaunchTemplateVersionsRequest struct {
	DryRun                  *bool
	LaunchTemplateId        *string
	LaunchTemplateName      *string
	Versions                []string `wire:"LaunchTemplateVersion"`
	MinVersion              *string
	MaxVersion              *string
	NextToken               *string
	MaxResults              *int64
	Filters                 []*Filter `wire:"Filter"`
	ResolveAlias            *bool
	IncludeManagedResources *bool
}

// DescribeLaunchTemplateVersionsResult is the structure of that name in the model.
type DescribeLaunchTemplateVersionsResult struct {
	LaunchTemplateVersions []*LaunchTemplateVersion `xml:"launchTemplateVersionSet>item"`
	NextToken              *string                  `xml:"nextToken"`
}

// DescribeLaunchTemplatesRequest is the structure of that name in the model.
type DescribeLaunchTemplatesRequest struct {
	DryRun                  *bool
	LaunchTemplateIds       []string  `wire:"LaunchTemplateId"`
	LaunchTemplateNames     []string  `wire:"LaunchTemplateName"`
	Filters                 []*Filter `wire:"Filter"`
	NextToken               *string
	MaxResults              *int64
	IncludeManagedResources *bool
}

// DescribeLaunchTemplatesResult is the structure of that name in the model.
type DescribeLaunchTemplatesResult struct {
	LaunchTemplates []*LaunchTemplate `xml:"launchTemplates>item"`
	NextToken       *string           `xml:"nextToken"`
}

// DescribeLocalGatewaysRequest is the structure of that name in the model.
type DescribeLocalGatewaysRequest struct {
	LocalGatewayIds []string  `wire:"LocalGatewayId"`
	Filters         []*Filter `wire:"Filter"`
	MaxResults      *int64
	NextToken       *string
	DryRun          *bool
}

// DescribeLocalGatewaysResult is the structure of that name in the model.
type DescribeLocalGatewaysResult struct {
	LocalGateways []*LocalGateway `xml:"localGatewaySet>item"`
	NextToken     *string         `xml:"nextToken"`
}

// DescribeLockedSnapshotsRequest is the structure of that name in the model.
type DescribeLockedSnapshotsRequest struct {
	Filters     []*Filter `wire:"Filter"`
	MaxResults  *int64
	NextToken   *string
	SnapshotIds []string `wire:"SnapshotId"`
	DryRun      *bool
}

// DescribeLockedSnapshotsResult is the structure of that name in the model.
type DescribeLockedSnapshotsResult struct {
	Snapshots []*LockedSnapshotsInfo `xml:"snapshotSet>item"`
	NextToken *string                `xml:"nextToken"`
}

// DescribeManagedPrefixListsRequest is the structure of that name in the model.
type DescribeManagedPrefixListsRequest struct {
	DryRun        *bool
	Filters       []*Filter `wire:"Filter"`
	MaxResults    *int64
	NextToken     *string
	PrefixListIds []string `wire:"PrefixListId"`
}

// DescribeManagedPrefixListsResult is the structure of that name in the model.
type DescribeManagedPrefixListsResult struct {
	NextToken   *string              `xml:"nextToken"`
	PrefixLists []*ManagedPrefixList `xml:"prefixListSet>item"`
}

// DescribeNatGatewaysRequest is the structure of that name in the model.
type DescribeNatGatewaysRequest struct {
	DryRun        *bool
	Filter        []*Filter
	MaxResults    *int64
	NatGatewayIds []string `wire:"NatGatewayId"`
	NextToken     *string
}

// DescribeNatGatewaysResult is the structure of that name in the model.
type DescribeNatGatewaysResult struct {
	NatGateways []*NatGateway `xml:"natGatewaySet>item"`
	NextToken   *string       `xml:"nextToken"`
}

// DescribeNetworkAclsRequest is the structure of that name in the model.
type DescribeNetworkAclsRequest struct {
	NextToken     *string
	MaxResults    *int64
	DryRun        *bool
	NetworkAclIds []string  `wire:"NetworkAclId"`
	Filters       []*Filter `wire:"Filter"`
}

// DescribeNetworkAclsResult is the structure of that name in the model.
type DescribeNetworkAclsResult struct {
	NetworkAcls []*NetworkAcl `xml:"networkAclSet>item"`
	NextToken   *string       `xml:"nextToken"`
}

// DescribeNetworkInsightsAnalysesRequest is the structure of that name in the model.
type DescribeNetworkInsightsAnalysesRequest struct {
	NetworkInsightsAnalysisIds []string `wire:"NetworkInsightsAnalysisId"`
	NetworkInsightsPathId      *string
	AnalysisStartTime          *time.Time
	AnalysisEndTime            *time.Time
	Filters                    []*Filter `wire:"Filter"`
	MaxResults                 *int64
	DryRun                     *bool
	NextToken                  *string
}

// DescribeNetworkInsightsAnalysesResult is the structure of that name in the model.
type DescribeNetworkInsightsAnalysesResult struct {
	NetworkInsightsAnalyses []*NetworkInsightsAnalysis `xml:"networkInsightsAnalysisSet>item"`
	NextToken               *string                    `xml:"nextToken"`
}

// DescribeNetworkInsightsPathsRequest is the structure of that name in the model.
type DescribeNetworkInsightsPathsRequest struct {
	NetworkInsightsPathIds []string  `wire:"NetworkInsightsPathId"`
	Filters                []*Filter `wire:"Filter"`
	MaxResults             *int64
	DryRun                 *bool
	NextToken              *string
}

// DescribeNetworkInsightsPathsResult is the structure of that name in the model.
type DescribeNetworkInsightsPathsResult struct {
	NetworkInsightsPaths []*NetworkInsightsPath `xml:"networkInsightsPathSet>item"`
	NextToken            *string                `xml:"nextToken"`
}

// DescribeNetworkInterfaceAttributeRequest is the structure of that name in the model.
type DescribeNetworkInterfaceAttributeRequest struct {
	DryRun             *bool
	NetworkInterfaceId *string
	Attribute          *string
}

// DescribeNetworkInterfaceAttributeResult is the structure of that name in the model.
type DescribeNetworkInterfaceAttributeResult struct {
	Attachment               *NetworkInterfaceAttachment `xml:"attachment"`
	Description              *AttributeValue             `xml:"description"`
	Groups                   []*GroupIdentifier          `xml:"groupSet>item"`
	NetworkInterfaceId       *string                     `xml:"networkInterfaceId"`
	SourceDestCheck          *AttributeBooleanValue      `xml:"sourceDestCheck"`
	AssociatePublicIpAddress *bool                       `xml:"associatePublicIpAddress"`
}

// DescribeNetworkInterfacesRequest is the structure of that name in the model.
type DescribeNetworkInterfacesRequest struct {
	NextToken               *string
	MaxResults              *int64
	IncludeManagedResources *bool
	DryRun                  *bool
	NetworkInterfaceIds     []string  `wire:"NetworkInterfaceId"`
	Filters                 []*Filter `wire:"Filter"`
}

// DescribeNetworkInterfacesResult is the structure of that name in the model.
type DescribeNetworkInterfacesResult struct {
	NetworkInterfaces []*NetworkInterface `xml:"networkInterfaceSet>item"`
	NextToken         *string             `xml:"nextToken"`
}

// DescribePlacementGroupsRequest is the structure of that name in the model.
type DescribePlacementGroupsRequest struct {
	GroupIds   []string `wire:"GroupId"`
	DryRun     *bool
	GroupNames []string  `wire:"GroupName"`
	Filters    []*Filter `wire:"Filter"`
}

// DescribePlacementGroupsResult is the structure of that name in the model.
type DescribePlacementGroupsResult struct {
	PlacementGroups []*PlacementGroup `xml:"placementGroupSet>item"`
}

// DescribePrefixListsRequest is the structure of that name in the model.
type DescribePrefixListsRequest struct {
	DryRun        *bool
	Filters       []*Filter `wire:"Filter"`
	MaxResults    *int64
	NextToken     *string
	PrefixListIds []string `wire:"PrefixListId"`
}

// DescribePrefixListsResult is the structure of that name in the model.
type DescribePrefixListsResult struct {
	NextToken   *string       `xml:"nextToken"`
	PrefixLists []*PrefixList `xml:"prefixListSet>item"`
}

// DescribeRegionsRequest is the structure of that name in the model.
type DescribeRegionsRequest struct {
	RegionNames []string `wire:"RegionName"`
	AllRegions  *bool
	DryRun      *bool
	Filters     []*Filter `wire:"Filter"`
}

// DescribeRegionsResult is the structure of that name in the model.
type DescribeRegionsResult struct {
	Regions []*Region `xml:"regionInfo>item"`
}

// DescribeReplaceRootVolumeTasksRequest is the structure of that name in the model.
type DescribeReplaceRootVolumeTasksRequest struct {
	ReplaceRootVolumeTaskIds []string  `wire:"ReplaceRootVolumeTaskId"`
	Filters                  []*Filter `wire:"Filter"`
	MaxResults               *int64
	NextToken                *string
	DryRun                   *bool
}

// DescribeReplaceRootVolumeTasksResult is the structure of that name in the model.
type DescribeReplaceRootVolumeTasksResult struct {
	ReplaceRootVolumeTasks []*ReplaceRootVolumeTask `xml:"replaceRootVolumeTaskSet>item"`
	NextToken              *string                  `xml:"nextToken"`
}

// DescribeReservedInstancesOfferingsRequest is the structure of that name in the model.
type DescribeReservedInstancesOfferingsRequest struct {
	AvailabilityZone             *string
	IncludeMarketplace           *bool
	InstanceType                 *string
	MaxDuration                  *int64
	MaxInstanceCount             *int64
	MinDuration                  *int64
	OfferingClass                *string
	ProductDescription           *string
	ReservedInstancesOfferingIds []string `wire:"ReservedInstancesOfferingId"`
	AvailabilityZoneId           *string
	DryRun                       *bool
	Filters                      []*Filter `wire:"Filter"`
	InstanceTenancy              *string
	OfferingType                 *string
	NextToken                    *string
	MaxResults                   *int64
}

// DescribeReservedInstancesOfferingsResult is the structure of that name in the model.
type DescribeReservedInstancesOfferingsResult struct {
	NextToken                  *string                      `xml:"nextToken"`
	ReservedInstancesOfferings []*ReservedInstancesOffering `xml:"reservedInstancesOfferingsSet>item"`
}

// DescribeReservedInstancesRequest is the structure of that name in the model.
type DescribeReservedInstancesRequest struct {
	OfferingClass        *string
	ReservedInstancesIds []string `wire:"ReservedInstancesId"`
	DryRun               *bool
	Filters              []*Filter `wire:"Filter"`
	OfferingType         *string
}

// DescribeReservedInstancesResult is the structure of that name in the model.
type DescribeReservedInstancesResult struct {
	ReservedInstances []*ReservedInstances `xml:"reservedInstancesSet>item"`
}

// DescribeRouteTablesRequest is the structure of that name in the model.
type DescribeRouteTablesRequest struct {
	NextToken     *string
	MaxResults    *int64
	DryRun        *bool
	RouteTableIds []string  `wire:"RouteTableId"`
	Filters       []*Filter `wire:"Filter"`
}

// DescribeRouteTablesResult is the structure of that name in the model.
type DescribeRouteTablesResult struct {
	RouteTables []*RouteTable `xml:"routeTableSet>item"`
	NextToken   *string       `xml:"nextToken"`
}

// DescribeSecurityGroupReferencesRequest is the structure of that name in the model.
type DescribeSecurityGroupReferencesRequest struct {
	DryRun  *bool
	GroupId []string
}

// DescribeSecurityGroupReferencesResult is the structure of that name in the model.
type DescribeSecurityGroupReferencesResult struct {
	SecurityGroupReferenceSet []*SecurityGroupReference `xml:"securityGroupReferenceSet>item"`
}

// DescribeSecurityGroupRulesRequest is the structure of that name in the model.
type DescribeSecurityGroupRulesRequest struct {
	Filters              []*Filter `wire:"Filter"`
	SecurityGroupRuleIds []string  `wire:"SecurityGroupRuleId"`
	DryRun               *bool
	NextToken            *string
	MaxResults           *int64
}

// DescribeSecurityGroupRulesResult is the structure of that name in the model.
type DescribeSecurityGroupRulesResult struct {
	SecurityGroupRules []*SecurityGroupRule `xml:"securityGroupRuleSet>item"`
	NextToken          *string              `xml:"nextToken"`
}

// DescribeSecurityGroupsRequest is the structure of that name in the model.
type DescribeSecurityGroupsRequest struct {
	GroupIds   []string `wire:"GroupId"`
	GroupNames []string `wire:"GroupName"`
	NextToken  *string
	MaxResults *int64
	DryRun     *bool
	Filters    []*Filter `wire:"Filter"`
}

// DescribeSecurityGroupsResult is the structure of that name in the model.
type DescribeSecurityGroupsResult struct {
	NextToken      *string          `xml:"nextToken"`
	SecurityGroups []*SecurityGroup `xml:"securityGroupInfo>item"`
}

// DescribeSnapshotAttributeRequest is the structure of that name in the model.
type DescribeSnapshotAttributeRequest struct {
	Attribute  *string
	SnapshotId *string
	DryRun     *bool
}

// DescribeSnapshotAttributeResult is the structure of that name in the model.
type DescribeSnapshotAttributeResult struct {
	ProductCodes            []*ProductCode            `xml:"productCodes>item"`
	SnapshotId              *string                   `xml:"snapshotId"`
	CreateVolumePermissions []*CreateVolumePermission `xml:"createVolumePermission>item"`
}

// DescribeSnapshotTierStatusRequest is the structure of that name in the model.
type DescribeSnapshotTierStatusRequest struct {
	Filters    []*Filter `wire:"Filter"`
	DryRun     *bool
	NextToken  *string
	MaxResults *int64
}

// DescribeSnapshotTierStatusResult is the structure of that name in the model.
type DescribeSnapshotTierStatusResult struct {
	SnapshotTierStatuses []*SnapshotTierStatus `xml:"snapshotTierStatusSet>item"`
	NextToken            *string               `xml:"nextToken"`
}

// DescribeSnapshotsRequest is the structure of that name in the model.
type DescribeSnapshotsRequest struct {
	MaxResults          *int64
	NextToken           *string
	OwnerIds            []string `wire:"Owner"`
	RestorableByUserIds []string `wire:"RestorableBy"`
	SnapshotIds         []string `wire:"SnapshotId"`
	DryRun              *bool
	Filters             []*Filter `wire:"Filter"`
}

// DescribeSnapshotsResult is the structure of that name in the model.
type DescribeSnapshotsResult struct {
	NextToken *string     `xml:"nextToken"`
	Snapshots []*Snapshot `xml:"snapshotSet>item"`
}

// DescribeSpotFleetInstancesRequest is the structure of that name in the model.
type DescribeSpotFleetInstancesRequest struct {
	DryRun             *bool
	SpotFleetRequestId *string
	NextToken          *string
	MaxResults         *int64
}

// DescribeSpotFleetInstancesResponse is the structure of that name in the model.
type DescribeSpotFleetInstancesResponse struct {
	ActiveInstances    []*ActiveInstance `xml:"activeInstanceSet>item"`
	NextToken          *string           `xml:"nextToken"`
	SpotFleetRequestId *string           `xml:"spotFleetRequestId"`
}

// DescribeSpotFleetRequestsRequest is the structure of that name in the model.
type DescribeSpotFleetRequestsRequest struct {
	DryRun              *bool
	SpotFleetRequestIds []string `wire:"SpotFleetRequestId"`
	NextToken           *string
	MaxResults          *int64
}

// DescribeSpotFleetRequestsResponse is the structure of that name in the model.
type DescribeSpotFleetRequestsResponse struct {
	NextToken               *string                   `xml:"nextToken"`
	SpotFleetRequestConfigs []*SpotFleetRequestConfig `xml:"spotFleetRequestConfigSet>item"`
}

// DescribeSpotInstanceRequestsRequest is the structure of that name in the model.
type DescribeSpotInstanceRequestsRequest struct {
	NextToken              *string
	MaxResults             *int64
	DryRun                 *bool
	SpotInstanceRequestIds []string  `wire:"SpotInstanceRequestId"`
	Filters                []*Filter `wire:"Filter"`
}

// DescribeSpotInstanceRequestsResult is the structure of that name in the model.
type DescribeSpotInstanceRequestsResult struct {
	SpotInstanceRequests []*SpotInstanceRequest `xml:"spotInstanceRequestSet>item"`
	NextToken            *string                `xml:"nextToken"`
}

// DescribeSpotPriceHistoryRequest is the structure of that name in the model.
type DescribeSpotPriceHistoryRequest struct {
	AvailabilityZoneId  *string
	DryRun              *bool
	StartTime           *time.Time
	EndTime             *time.Time
	InstanceTypes       []string  `wire:"InstanceType"`
	ProductDescriptions []string  `wire:"ProductDescription"`
	Filters             []*Filter `wire:"Filter"`
	AvailabilityZone    *string
	MaxResults          *int64
	NextToken           *string
}

// DescribeSpotPriceHistoryResult is the structure of that name in the model.
type DescribeSpotPriceHistoryResult struct {
	NextToken        *string      `xml:"nextToken"`
	SpotPriceHistory []*SpotPrice `xml:"spotPriceHistorySet>item"`
}

// DescribeStaleSecurityGroupsRequest is the structure of that name in the model.
type DescribeStaleSecurityGroupsRequest struct {
	DryRun     *bool
	MaxResults *int64
	NextToken  *string
	VpcId      *string
}

// DescribeStaleSecurityGroupsResult is the structure of that name in the model.
type DescribeStaleSecurityGroupsResult struct {
	NextToken             *string               `xml:"nextToken"`
	StaleSecurityGroupSet []*StaleSecurityGroup `xml:"staleSecurityGroupSet>item"`
}

// DescribeSubnetsRequest is the structure of that name in the model.
type DescribeSubnetsRequest struct {
	Filters    []*Filter `wire:"Filter"`
	SubnetIds  []string  `wire:"SubnetId"`
	NextToken  *string
	MaxResults *int64
	DryRun     *bool
}

// DescribeSubnetsResult is the structure of that name in the model.
type DescribeSubnetsResult struct {
	NextToken *string   `xml:"nextToken"`
	Subnets   []*Subnet `xml:"subnetSet>item"`
}

// DescribeTagsRequest is the structure of that name in the model.
type DescribeTagsRequest struct {
	DryRun     *bool
	Filters    []*Filter `wire:"Filter"`
	MaxResults *int64
	NextToken  *string
}

// DescribeTagsResult is the structure of that name in the model.
type DescribeTagsResult struct {
	NextToken *string           `xml:"nextToken"`
	Tags      []*TagDescription `xml:"tagSet>item"`
}

// DescribeTrafficMirrorFilterRulesRequest is the structure of that name in the model.
type DescribeTrafficMirrorFilterRulesRequest struct {
	TrafficMirrorFilterRuleIds []string `wire:"TrafficMirrorFilterRuleId"`
	TrafficMirrorFilterId      *string
	DryRun                     *bool
	Filters                    []*Filter `wire:"Filter"`
	MaxResults                 *int64
	NextToken                  *string
}

// DescribeTrafficMirrorFilterRulesResult is the structure of that name in the model.
type DescribeTrafficMirrorFilterRulesResult struct {
	TrafficMirrorFilterRules []*TrafficMirrorFilterRule `xml:"trafficMirrorFilterRuleSet>item"`
	NextToken                *string                    `xml:"nextToken"`
}

// DescribeTrafficMirrorFiltersRequest is the structure of that name in the model.
type DescribeTrafficMirrorFiltersRequest struct {
	TrafficMirrorFilterIds []string `wire:"TrafficMirrorFilterId"`
	DryRun                 *bool
	Filters                []*Filter `wire:"Filter"`
	MaxResults             *int64
	NextToken              *string
}

// DescribeTrafficMirrorFiltersResult is the structure of that name in the model.
type DescribeTrafficMirrorFiltersResult struct {
	TrafficMirrorFilters []*TrafficMirrorFilter `xml:"trafficMirrorFilterSet>item"`
	NextToken            *string                `xml:"nextToken"`
}

// DescribeTrafficMirrorSessionsRequest is the structure of that name in the model.
type DescribeTrafficMirrorSessionsRequest struct {
	TrafficMirrorSessionIds []string `wire:"TrafficMirrorSessionId"`
	DryRun                  *bool
	Filters                 []*Filter `wire:"Filter"`
	MaxResults              *int64
	NextToken               *string
}

// DescribeTrafficMirrorSessionsResult is the structure of that name in the model.
type DescribeTrafficMirrorSessionsResult struct {
	TrafficMirrorSessions []*TrafficMirrorSession `xml:"trafficMirrorSessionSet>item"`
	NextToken             *string                 `xml:"nextToken"`
}

// DescribeTrafficMirrorTargetsRequest is the structure of that name in the model.
type DescribeTrafficMirrorTargetsRequest struct {
	TrafficMirrorTargetIds []string `wire:"TrafficMirrorTargetId"`
	DryRun                 *bool
	Filters                []*Filter `wire:"Filter"`
	MaxResults             *int64
	NextToken              *string
}

// DescribeTrafficMirrorTargetsResult is the structure of that name in the model.
type DescribeTrafficMirrorTargetsResult struct {
	TrafficMirrorTargets []*TrafficMirrorTarget `xml:"trafficMirrorTargetSet>item"`
	NextToken            *string                `xml:"nextToken"`
}

// DescribeTransitGatewayAttachmentsRequest is the structure of that name in the model.
type DescribeTransitGatewayAttachmentsRequest struct {
	TransitGatewayAttachmentIds []string
	Filters                     []*Filter `wire:"Filter"`
	MaxResults                  *int64
	NextToken                   *string
	DryRun                      *bool
}

// DescribeTransitGatewayAttachmentsResult is the structure of that name in the model.
type DescribeTransitGatewayAttachmentsResult struct {
	TransitGatewayAttachments []*TransitGatewayAttachment `xml:"transitGatewayAttachments>item"`
	NextToken                 *string                     `xml:"nextToken"`
}

// DescribeTransitGatewayRouteTablesRequest is the structure of that name in the model.
type DescribeTransitGatewayRouteTablesRequest struct {
	TransitGatewayRouteTableIds []string
	Filters                     []*Filter `wire:"Filter"`
	MaxResults                  *int64
	NextToken                   *string
	DryRun                      *bool
}

// DescribeTransitGatewayRouteTablesResult is the structure of that name in the model.
type DescribeTransitGatewayRouteTablesResult struct {
	TransitGatewayRouteTables []*TransitGatewayRouteTable `xml:"transitGatewayRouteTables>item"`
	NextToken                 *string                     `xml:"nextToken"`
}

// DescribeTransitGatewayVpcAttachmentsRequest is the structure of that name in the model.
type DescribeTransitGatewayVpcAttachmentsRequest struct {
	TransitGatewayAttachmentIds []string
	Filters                     []*Filter `wire:"Filter"`
	MaxResults                  *int64
	NextToken                   *string
	DryRun                      *bool
}

// DescribeTransitGatewayVpcAttachmentsResult is the structure of that name in the model.
type DescribeTransitGatewayVpcAttachmentsResult struct {
	TransitGatewayVpcAttachments []*TransitGatewayVpcAttachment `xml:"transitGatewayVpcAttachments>item"`
	NextToken                    *string                        `xml:"nextToken"`
}

// DescribeTransitGatewaysRequest is the structure of that name in the model.
type DescribeTransitGatewaysRequest struct {
	TransitGatewayIds []string
	Filters           []*Filter `wire:"Filter"`
	MaxResults        *int64
	NextToken         *string
	DryRun            *bool
}

// DescribeTransitGatewaysResult is the structure of that name in the model.
type DescribeTransitGatewaysResult struct {
	TransitGateways []*TransitGateway `xml:"transitGatewaySet>item"`
	NextToken       *string           `xml:"nextToken"`
}

// DescribeVolumeAttributeRequest is the structure of that name in the model.
type DescribeVolumeAttributeRequest struct {
	Attribute *string
	VolumeId  *string
	DryRun    *bool
}

// DescribeVolumeAttributeResult is the structure of that name in the model.
type DescribeVolumeAttributeResult struct {
	AutoEnableIO *AttributeBooleanValue `xml:"autoEnableIO"`
	ProductCodes []*ProductCode         `xml:"productCodes>item"`
	VolumeId     *string                `xml:"volumeId"`
}

// DescribeVolumeStatusRequest is the structure of that name in the model.
type DescribeVolumeStatusRequest struct {
	MaxResults              *int64
	NextToken               *string
	VolumeIds               []string `wire:"VolumeId"`
	IncludeManagedResources *bool
	DryRun                  *bool
	Filters                 []*Filter `wire:"Filter"`
}

// DescribeVolumeStatusResult is the structure of that name in the model.
type DescribeVolumeStatusResult struct {
	NextToken      *string             `xml:"nextToken"`
	VolumeStatuses []*VolumeStatusItem `xml:"volumeStatusSet>item"`
}

// DescribeVolumesModificationsRequest is the structure of that name in the model.
type DescribeVolumesModificationsRequest struct {
	DryRun                  *bool
	VolumeIds               []string  `wire:"VolumeId"`
	Filters                 []*Filter `wire:"Filter"`
	NextToken               *string
	MaxResults              *int64
	IncludeManagedResources *bool
}

// DescribeVolumesModificationsResult is the structure of that name in the model.
type DescribeVolumesModificationsResult struct {
	NextToken            *string               `xml:"nextToken"`
	VolumesModifications []*VolumeModification `xml:"volumeModificationSet>item"`
}

// DescribeVolumesRequest is the structure of that name in the model.
type DescribeVolumesRequest struct {
	VolumeIds               []string `wire:"VolumeId"`
	IncludeManagedResources *bool
	DryRun                  *bool
	Filters                 []*Filter `wire:"Filter"`
	NextToken               *string
	MaxResults              *int64
}

// DescribeVolumesResult is the structure of that name in the model.
type DescribeVolumesResult struct {
	NextToken *string   `xml:"nextToken"`
	Volumes   []*Volume `xml:"volumeSet>item"`
}

// DescribeVpcAttributeRequest is the structure of that name in the model.
type DescribeVpcAttributeRequest struct {
	Attribute *string
	VpcId     *string
	DryRun    *bool
}

// DescribeVpcAttributeResult is the structure of that name in the model.
type DescribeVpcAttributeResult struct {
	EnableDnsHostnames               *AttributeBooleanValue `xml:"enableDnsHostnames"`
	EnableDnsSupport                 *AttributeBooleanValue `xml:"enableDnsSupport"`
	EnableNetworkAddressUsageMetrics *AttributeBooleanValue `xml:"enableNetworkAddressUsageMetrics"`
	VpcId                            *string                `xml:"vpcId"`
}

// DescribeVpcBlockPublicAccessExclusionsRequest is the structure of that name in the model.
type DescribeVpcBlockPublicAccessExclusionsRequest struct {
	DryRun       *bool
	Filters      []*Filter `wire:"Filter"`
	ExclusionIds []string  `wire:"ExclusionId"`
	NextToken    *string
	MaxResults   *int64
}

// DescribeVpcBlockPublicAccessExclusionsResult is the structure of that name in the model.
type DescribeVpcBlockPublicAccessExclusionsResult struct {
	VpcBlockPublicAccessExclusions []*VpcBlockPublicAccessExclusion `xml:"vpcBlockPublicAccessExclusionSet>item"`
	NextToken                      *string                          `xml:"nextToken"`
}

// DescribeVpcBlockPublicAccessOptionsRequest is the structure of that name in the model.
type DescribeVpcBlockPublicAccessOptionsRequest struct {
	DryRun *bool
}

// DescribeVpcBlockPublicAccessOptionsResult is the structure of that name in the model.
type DescribeVpcBlockPublicAccessOptionsResult struct {
	VpcBlockPublicAccessOptions *VpcBlockPublicAccessOptions `xml:"vpcBlockPublicAccessOptions"`
}

// DescribeVpcEndpointConnectionsRequest is the structure of that name in the model.
type DescribeVpcEndpointConnectionsRequest struct {
	DryRun     *bool
	Filters    []*Filter `wire:"Filter"`
	MaxResults *int64
	NextToken  *string
}

// DescribeVpcEndpointConnectionsResult is the structure of that name in the model.
type DescribeVpcEndpointConnectionsResult struct {
	VpcEndpointConnections []*VpcEndpointConnection `xml:"vpcEndpointConnectionSet>item"`
	NextToken              *string                  `xml:"nextToken"`
}

// DescribeVpcEndpointServiceConfigurationsRequest is the structure of that name in the model.
type DescribeVpcEndpointServiceConfigurationsRequest struct {
	DryRun     *bool
	ServiceIds []string  `wire:"ServiceId"`
	Filters    []*Filter `wire:"Filter"`
	MaxResults *int64
	NextToken  *string
}

// DescribeVpcEndpointServiceConfigurationsResult is the structure of that name in the model.
type DescribeVpcEndpointServiceConfigurationsResult struct {
	ServiceConfigurations []*ServiceConfiguration `xml:"serviceConfigurationSet>item"`
	NextToken             *string                 `xml:"nextToken"`
}

// DescribeVpcEndpointServicePermissionsRequest is the structure of that name in the model.
type DescribeVpcEndpointServicePermissionsRequest struct {
	DryRun     *bool
	ServiceId  *string
	Filters    []*Filter `wire:"Filter"`
	MaxResults *int64
	NextToken  *string
}

// DescribeVpcEndpointServicePermissionsResult is the structure of that name in the model.
type DescribeVpcEndpointServicePermissionsResult struct {
	AllowedPrincipals []*AllowedPrincipal `xml:"allowedPrincipals>item"`
	NextToken         *string             `xml:"nextToken"`
}

// DescribeVpcEndpointServicesRequest is the structure of that name in the model.
type DescribeVpcEndpointServicesRequest struct {
	DryRun         *bool
	ServiceNames   []string  `wire:"ServiceName"`
	Filters        []*Filter `wire:"Filter"`
	MaxResults     *int64
	NextToken      *string
	ServiceRegions []string `wire:"ServiceRegion"`
}

// DescribeVpcEndpointServicesResult is the structure of that name in the model.
type DescribeVpcEndpointServicesResult struct {
	ServiceNames   []string         `xml:"serviceNameSet>item"`
	ServiceDetails []*ServiceDetail `xml:"serviceDetailSet>item"`
	NextToken      *string          `xml:"nextToken"`
}

// DescribeVpcEndpointsRequest is the structure of that name in the model.
type DescribeVpcEndpointsRequest struct {
	DryRun         *bool
	VpcEndpointIds []string  `wire:"VpcEndpointId"`
	Filters        []*Filter `wire:"Filter"`
	MaxResults     *int64
	NextToken      *string
}

// DescribeVpcEndpointsResult is the structure of that name in the model.
type DescribeVpcEndpointsResult struct {
	VpcEndpoints []*VpcEndpoint `xml:"vpcEndpointSet>item"`
	NextToken    *string        `xml:"nextToken"`
}

// DescribeVpcPeeringConnectionsRequest is the structure of that name in the model.
type DescribeVpcPeeringConnectionsRequest struct {
	NextToken               *string
	MaxResults              *int64
	DryRun                  *bool
	VpcPeeringConnectionIds []string  `wire:"VpcPeeringConnectionId"`
	Filters                 []*Filter `wire:"Filter"`
}

// DescribeVpcPeeringConnectionsResult is the structure of that name in the model.
type DescribeVpcPeeringConnectionsResult struct {
	VpcPeeringConnections []*VpcPeeringConnection `xml:"vpcPeeringConnectionSet>item"`
	NextToken             *string                 `xml:"nextToken"`
}

// DescribeVpcsRequest is the structure of that name in the model.
type DescribeVpcsRequest struct {
	Filters    []*Filter `wire:"Filter"`
	VpcIds     []string  `wire:"VpcId"`
	NextToken  *string
	MaxResults *int64
	DryRun     *bool
}

// DescribeVpcsResult is the structure of that name in the model.
type DescribeVpcsResult struct {
	NextToken *string `xml:"nextToken"`
	Vpcs      []*Vpc  `xml:"vpcSet>item"`
}

// DescribeVpnConnectionsRequest is the structure of that name in the model.
type DescribeVpnConnectionsRequest struct {
	Filters          []*Filter `wire:"Filter"`
	VpnConnectionIds []string  `wire:"VpnConnectionId"`
	DryRun           *bool
}

// DescribeVpnConnectionsResult is the structure of that name in the model.
type DescribeVpnConnectionsResult struct {
	VpnConnections []*VpnConnection `xml:"vpnConnectionSet>item"`
}

// DescribeVpnGatewaysRequest is the structure of that name in the model.
type DescribeVpnGatewaysRequest struct {
	Filters       []*Filter `wire:"Filter"`
	VpnGatewayIds []string  `wire:"VpnGatewayId"`
	DryRun        *bool
}

// DescribeVpnGatewaysResult is the structure of that name in the model.
type DescribeVpnGatewaysResult struct {
	VpnGateways []*VpnGateway `xml:"vpnGatewaySet>item"`
}

// DestinationOptionsRequest is the structure of that name in the model.
type DestinationOptionsRequest struct {
	FileFormat               *string
	HiveCompatiblePartitions *bool
	PerHourPartition         *bool
}

// DestinationOptionsResponse is the structure of that name in the model.
type DestinationOptionsResponse struct {
	FileFormat               *string `xml:"fileFormat"`
	HiveCompatiblePartitions *bool   `xml:"hiveCompatiblePartitions"`
	PerHourPartition         *bool   `xml:"perHourPartition"`
}

// DetachInternetGatewayRequest is the structure of that name in the model.
type DetachInternetGatewayRequest struct {
	DryRun            *bool
	InternetGatewayId *string
	VpcId             *string
}

// DetachNetworkInterfaceRequest is the structure of that name in the model.
type DetachNetworkInterfaceRequest struct {
	DryRun       *bool
	AttachmentId *string
	Force        *bool
}

// DetachVolumeRequest is the structure of that name in the model.
type DetachVolumeRequest struct {
	Device     *string
	Force      *bool
	InstanceId *string
	VolumeId   *string
	DryRun     *bool
}

// DetachVpnGatewayRequest is the structure of that name in the model.
type DetachVpnGatewayRequest struct {
	VpcId        *string
	VpnGatewayId *string
	DryRun       *bool
}

// DevicePostureResponseOptions is the structure of that name in the model.
type DevicePostureResponseOptions struct {
	TrustProviders []*ClientVpnTrustProvider `xml:"trustProviderSet>item"`
}

// DhcpConfiguration is the structure of that name in the model.
type DhcpConfiguration struct {
	Key    *string           `xml:"key"`
	Values []*AttributeValue `xml:"valueSet>item"`
}

// DhcpOptions is the structure of that name in the model.
type DhcpOptions struct {
	OwnerId            *string              `xml:"ownerId"`
	Tags               []*Tag               `xml:"tagSet>item"`
	DhcpOptionsId      *string              `xml:"dhcpOptionsId"`
	DhcpConfigurations []*DhcpConfiguration `xml:"dhcpConfigurationSet>item"`
}

// DirectoryServiceAuthentication is the structure of that name in the model.
type DirectoryServiceAuthentication struct {
	DirectoryId *string `xml:"directoryId"`
}

// DisableAllowedImagesSettingsRequest is the structure of that name in the model.
type DisableAllowedImagesSettingsRequest struct {
	DryRun *bool
}

// DisableAllowedImagesSettingsResult is the structure of that name in the model.
type DisableAllowedImagesSettingsResult struct {
	AllowedImagesSettingsState *string `xml:"allowedImagesSettingsState"`
}

// DisableEbsEncryptionByDefaultRequest is the structure of that name in the model.
type DisableEbsEncryptionByDefaultRequest struct {
	DryRun *bool
}

// DisableEbsEncryptionByDefaultResult is the structure of that name in the model.
type DisableEbsEncryptionByDefaultResult struct {
	EbsEncryptionByDefault *bool `xml:"ebsEncryptionByDefault"`
}

// DisableFastLaunchRequest is the structure of that name in the model.
type DisableFastLaunchRequest struct {
	ImageId *string
	Force   *bool
	DryRun  *bool
}

// DisableFastLaunchResult is the structure of that name in the model.
type DisableFastLaunchResult struct {
	ImageId               *string                                        `xml:"imageId"`
	ResourceType          *string                                        `xml:"resourceType"`
	SnapshotConfiguration *FastLaunchSnapshotConfigurationResponse       `xml:"snapshotConfiguration"`
	LaunchTemplate        *FastLaunchLaunchTemplateSpecificationResponse `xml:"launchTemplate"`
	MaxParallelLaunches   *int64                                         `xml:"maxParallelLaunches"`
	OwnerId               *string                                        `xml:"ownerId"`
	State                 *string                                        `xml:"state"`
	StateTransitionReason *string                                        `xml:"stateTransitionReason"`
	StateTransitionTime   *time.Time                                     `xml:"stateTransitionTime"`
}

// DisableFastSnapshotRestoreErrorItem is the structure of that name in the model.
type DisableFastSnapshotRestoreErrorItem struct {
	SnapshotId                     *string                                     `xml:"snapshotId"`
	FastSnapshotRestoreStateErrors []*DisableFastSnapshotRestoreStateErrorItem `xml:"fastSnapshotRestoreStateErrorSet>item"`
}

// DisableFastSnapshotRestoreStateError is the structure of that name in the model.
type DisableFastSnapshotRestoreStateError struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// DisableFastSnapshotRestoreStateErrorItem is the structure of that name in the model.
type DisableFastSnapshotRestoreStateErrorItem struct {
	AvailabilityZone   *string                               `xml:"availabilityZone"`
	AvailabilityZoneId *string                               `xml:"availabilityZoneId"`
	Error              *DisableFastSnapshotRestoreStateError `xml:"error"`
}

// DisableFastSnapshotRestoreSuccessItem is the structure of that name in the model.
type DisableFastSnapshotRestoreSuccessItem struct {
	SnapshotId            *string    `xml:"snapshotId"`
	AvailabilityZone      *string    `xml:"availabilityZone"`
	AvailabilityZoneId    *string    `xml:"availabilityZoneId"`
	State                 *string    `xml:"state"`
	StateTransitionReason *string    `xml:"stateTransitionReason"`
	OwnerId               *string    `xml:"ownerId"`
	OwnerAlias            *string    `xml:"ownerAlias"`
	EnablingTime          *time.Time `xml:"enablingTime"`
	OptimizingTime        *time.Time `xml:"optimizingTime"`
	EnabledTime           *time.Time `xml:"enabledTime"`
	DisablingTime         *time.Time `xml:"disablingTime"`
	DisabledTime          *time.Time `xml:"disabledTime"`
}

// DisableFastSnapshotRestoresRequest is the structure of that name in the model.
type DisableFastSnapshotRestoresRequest struct {
	AvailabilityZones   []string `wire:"AvailabilityZone"`
	AvailabilityZoneIds []string `wire:"AvailabilityZoneId"`
	SourceSnapshotIds   []string `wire:"SourceSnapshotId"`
	DryRun              *bool
}

// DisableFastSnapshotRestoresResult is the structure of that name in the model.
type DisableFastSnapshotRestoresResult struct {
	Successful   []*DisableFastSnapshotRestoreSuccessItem `xml:"successful>item"`
	Unsuccessful []*DisableFastSnapshotRestoreErrorItem   `xml:"unsuccessful>item"`
}

// DisableImageDeprecationRequest is the structure of that name in the model.
type DisableImageDeprecationRequest struct {
	ImageId *string
	DryRun  *bool
}

// DisableImageDeprecationResult is the structure of that name in the model.
type DisableImageDeprecationResult struct {
	Return *bool `xml:"return"`
}

// DisableImageDeregistrationProtectionRequest is the structure of that name in the model.
type DisableImageDeregistrationProtectionRequest struct {
	ImageId *string
	DryRun  *bool
}

// DisableImageDeregistrationProtectionResult is the structure of that name in the model.
type DisableImageDeregistrationProtectionResult struct {
	Return *string `xml:"return"`
}

// DisableImageRequest is the structure of that name in the model.
type DisableImageRequest struct {
	ImageId *string
	DryRun  *bool
}

// DisableImageResult is the structure of that name in the model.
type DisableImageResult struct {
	Return *bool `xml:"return"`
}

// DisableSerialConsoleAccessRequest is the structure of that name in the model.
type DisableSerialConsoleAccessRequest struct {
	DryRun *bool
}

// DisableSerialConsoleAccessResult is the structure of that name in the model.
type DisableSerialConsoleAccessResult struct {
	SerialConsoleAccessEnabled *bool `xml:"serialConsoleAccessEnabled"`
}

// DisableSnapshotBlockPublicAccessRequest is the structure of that name in the model.
type DisableSnapshotBlockPublicAccessRequest struct {
	DryRun *bool
}

// DisableSnapshotBlockPublicAccessResult is the structure of that name in the model.
type DisableSnapshotBlockPublicAccessResult struct {
	State *string `xml:"state"`
}

// DisableTransitGatewayRouteTablePropagationRequest is the structure of that name in the model.
type DisableTransitGatewayRouteTablePropagationRequest struct {
	TransitGatewayRouteTableId *string
	TransitGatewayAttachmentId *string
	DryRun                     *bool
}

// DisableTransitGatewayRouteTablePropagationResult is the structure of that name in the model.
type DisableTransitGatewayRouteTablePropagationResult struct {
	Propagation *TransitGatewayPropagation `xml:"propagation"`
}

// DisableVgwRoutePropagationRequest is the structure of that name in the model.
type DisableVgwRoutePropagationRequest struct {
	GatewayId    *string
	RouteTableId *string
	DryRun       *bool
}

// DisassociateAddressRequest is the structure of that name in the model.
type DisassociateAddressRequest struct {
	AssociationId *string
	PublicIp      *string
	DryRun        *bool
}

// DisassociateClientVpnTargetNetworkRequest is the structure of that name in the model.
type DisassociateClientVpnTargetNetworkRequest struct {
	ClientVpnEndpointId *string
	AssociationId       *string
	DryRun              *bool
}

// DisassociateClientVpnTargetNetworkResult is the structure of that name in the model.
type DisassociateClientVpnTargetNetworkResult struct {
	AssociationId *string            `xml:"associationId"`
	Status        *AssociationStatus `xml:"status"`
}

// DisassociateIamInstanceProfileRequest is the structure of that name in the model.
type DisassociateIamInstanceProfileRequest struct {
	AssociationId *string
}

// DisassociateIamInstanceProfileResult is the structure of that name in the model.
type DisassociateIamInstanceProfileResult struct {
	IamInstanceProfileAssociation *IamInstanceProfileAssociation `xml:"iamInstanceProfileAssociation"`
}

// DisassociateRouteTableRequest is the structure of that name in the model.
type DisassociateRouteTableRequest struct {
	DryRun        *bool
	AssociationId *string
}

// DisassociateSubnetCidrBlockRequest is the structure of that name in the model.
type DisassociateSubnetCidrBlockRequest struct {
	AssociationId *string
}

// DisassociateSubnetCidrBlockResult is the structure of that name in the model.
type DisassociateSubnetCidrBlockResult struct {
	Ipv6CidrBlockAssociation *SubnetIpv6CidrBlockAssociation `xml:"ipv6CidrBlockAssociation"`
	SubnetId                 *string                         `xml:"subnetId"`
}

// DisassociateTransitGatewayRouteTableRequest is the structure of that name in the model.
type DisassociateTransitGatewayRouteTableRequest struct {
	TransitGatewayRouteTableId *string
	TransitGatewayAttachmentId *string
	DryRun                     *bool
}

// DisassociateTransitGatewayRouteTableResult is the structure of that name in the model.
type DisassociateTransitGatewayRouteTableResult struct {
	Association *TransitGatewayAssociation `xml:"association"`
}

// DisassociateVpcCidrBlockRequest is the structure of that name in the model.
type DisassociateVpcCidrBlockRequest struct {
	AssociationId *string
}

// DisassociateVpcCidrBlockResult is the structure of that name in the model.
type DisassociateVpcCidrBlockResult struct {
	Ipv6CidrBlockAssociation *VpcIpv6CidrBlockAssociation `xml:"ipv6CidrBlockAssociation"`
	CidrBlockAssociation     *VpcCidrBlockAssociation     `xml:"cidrBlockAssociation"`
	VpcId                    *string                      `xml:"vpcId"`
}

// DiskInfo is the structure of that name in the model.
type DiskInfo struct {
	SizeInGB *int64  `xml:"sizeInGB"`
	Count    *int64  `xml:"count"`
	Type     *string `xml:"type"`
}

// DnsEntry is the structure of that name in the model.
type DnsEntry struct {
	DnsName      *string `xml:"dnsName"`
	HostedZoneId *string `xml:"hostedZoneId"`
}

// DnsOptions is the structure of that name in the model.
type DnsOptions struct {
	DnsRecordIpType                          *string  `xml:"dnsRecordIpType"`
	PrivateDnsOnlyForInboundResolverEndpoint *bool    `xml:"privateDnsOnlyForInboundResolverEndpoint"`
	PrivateDnsPreference                     *string  `xml:"privateDnsPreference"`
	PrivateDnsSpecifiedDomains               []string `xml:"privateDnsSpecifiedDomainSet>item"`
}

// DnsOptionsSpecification is the structure of that name in the model.
type DnsOptionsSpecification struct {
	DnsRecordIpType *string
}

// DnsServersOptionsModifyStructure is the structure of that name in the model.
type DnsServersOptionsModifyStructure struct {
	CustomDnsServers []string
	Enabled          *bool
}

// EbsBlockDevice is the structure of that name in the model.
type EbsBlockDevice struct {
	DeleteOnTermination      *bool   `xml:"deleteOnTermination"`
	Iops                     *int64  `xml:"iops"`
	SnapshotId               *string `xml:"snapshotId"`
	VolumeSize               *int64  `xml:"volumeSize"`
	VolumeType               *string `xml:"volumeType"`
	KmsKeyId                 *string `xml:"kmsKeyId"`
	Throughput               *int64  `xml:"throughput"`
	OutpostArn               *string `xml:"outpostArn"`
	AvailabilityZone         *string `xml:"availabilityZone"`
	Encrypted                *bool   `xml:"encrypted"`
	VolumeInitializationRate *int64  `xml:"VolumeInitializationRate"`
	AvailabilityZoneId       *string `xml:"AvailabilityZoneId"`
	EbsCardIndex             *int64  `xml:"EbsCardIndex"`
}

// EbsBlockDeviceResponse is the structure of that name in the model.
type EbsBlockDeviceResponse struct {
	Encrypted           *bool   `xml:"encrypted"`
	DeleteOnTermination *bool   `xml:"deleteOnTermination"`
	Iops                *int64  `xml:"iops"`
	Throughput          *int64  `xml:"throughput"`
	KmsKeyId            *string `xml:"kmsKeyId"`
	SnapshotId          *string `xml:"snapshotId"`
	VolumeSize          *int64  `xml:"volumeSize"`
	VolumeType          *string `xml:"volumeType"`
}

// EbsCardInfo is the structure of that name in the model.
type EbsCardInfo struct {
	EbsCardIndex             *int64   `xml:"ebsCardIndex"`
	BaselineBandwidthInMbps  *int64   `xml:"baselineBandwidthInMbps"`
	BaselineThroughputInMBps *float64 `xml:"baselineThroughputInMBps"`
	BaselineIops             *int64   `xml:"baselineIops"`
	MaximumBandwidthInMbps   *int64   `xml:"maximumBandwidthInMbps"`
	MaximumThroughputInMBps  *float64 `xml:"maximumThroughputInMBps"`
	MaximumIops              *int64   `xml:"maximumIops"`
}

// EbsInfo is the structure of that name in the model.
type EbsInfo struct {
	EbsOptimizedSupport   *string           `xml:"ebsOptimizedSupport"`
	EncryptionSupport     *string           `xml:"encryptionSupport"`
	EbsOptimizedInfo      *EbsOptimizedInfo `xml:"ebsOptimizedInfo"`
	NvmeSupport           *string           `xml:"nvmeSupport"`
	MaximumEbsAttachments *int64            `xml:"maximumEbsAttachments"`
	AttachmentLimitType   *string           `xml:"attachmentLimitType"`
	MaximumEbsCards       *int64            `xml:"maximumEbsCards"`
	EbsCards              []*EbsCardInfo    `xml:"ebsCardSet>item"`
}

// EbsInstanceBlockDevice is the structure of that name in the model.
type EbsInstanceBlockDevice struct {
	AttachTime          *time.Time        `xml:"attachTime"`
	DeleteOnTermination *bool             `xml:"deleteOnTermination"`
	Status              *string           `xml:"status"`
	VolumeId            *string           `xml:"volumeId"`
	AssociatedResource  *string           `xml:"associatedResource"`
	VolumeOwnerId       *string           `xml:"volumeOwnerId"`
	Operator            *OperatorResponse `xml:"operator"`
	EbsCardIndex        *int64            `xml:"ebsCardIndex"`
}

// EbsInstanceBlockDeviceSpecification is the structure of that name in the model.
type EbsInstanceBlockDeviceSpecification struct {
	VolumeId            *string
	DeleteOnTermination *bool
}

// EbsOptimizedInfo is the structure of that name in the model.
type EbsOptimizedInfo struct {
	BaselineBandwidthInMbps  *int64   `xml:"baselineBandwidthInMbps"`
	BaselineThroughputInMBps *float64 `xml:"baselineThroughputInMBps"`
	BaselineIops             *int64   `xml:"baselineIops"`
	MaximumBandwidthInMbps   *int64   `xml:"maximumBandwidthInMbps"`
	MaximumThroughputInMBps  *float64 `xml:"maximumThroughputInMBps"`
	MaximumIops              *int64   `xml:"maximumIops"`
}

// EbsStatusDetails is the structure of that name in the model.
type EbsStatusDetails struct {
	ImpairedSince *time.Time `xml:"impairedSince"`
	Name          *string    `xml:"name"`
	Status        *string    `xml:"status"`
}

// EbsStatusSummary is the structure of that name in the model.
type EbsStatusSummary struct {
	Details []*EbsStatusDetails `xml:"details>item"`
	Status  *string             `xml:"status"`
}

// Ec2InstanceConnectEndpoint is the structure of that name in the model.
type Ec2InstanceConnectEndpoint struct {
	OwnerId                    *string                                `xml:"ownerId"`
	InstanceConnectEndpointId  *string                                `xml:"instanceConnectEndpointId"`
	InstanceConnectEndpointArn *string                                `xml:"instanceConnectEndpointArn"`
	State                      *string                                `xml:"state"`
	StateMessage               *string                                `xml:"stateMessage"`
	DnsName                    *string                                `xml:"dnsName"`
	FipsDnsName                *string                                `xml:"fipsDnsName"`
	NetworkInterfaceIds        []string                               `xml:"networkInterfaceIdSet>item"`
	VpcId                      *string                                `xml:"vpcId"`
	AvailabilityZone           *string                                `xml:"availabilityZone"`
	CreatedAt                  *time.Time                             `xml:"createdAt"`
	SubnetId                   *string                                `xml:"subnetId"`
	PreserveClientIp           *bool                                  `xml:"preserveClientIp"`
	SecurityGroupIds           []string                               `xml:"securityGroupIdSet>item"`
	Tags                       []*Tag                                 `xml:"tagSet>item"`
	IpAddressType              *string                                `xml:"ipAddressType"`
	PublicDnsNames             *InstanceConnectEndpointPublicDnsNames `xml:"publicDnsNames"`
	AvailabilityZoneId         *string                                `xml:"availabilityZoneId"`
}

// EfaInfo is the structure of that name in the model.
type EfaInfo struct {
	MaximumEfaInterfaces *int64 `xml:"maximumEfaInterfaces"`
}

// EgressOnlyInternetGateway is the structure of that name in the model.
type EgressOnlyInternetGateway struct {
	Attachments                 []*InternetGatewayAttachment `xml:"attachmentSet>item"`
	EgressOnlyInternetGatewayId *string                      `xml:"egressOnlyInternetGatewayId"`
	Tags                        []*Tag                       `xml:"tagSet>item"`
}

// ElasticGpuAssociation is the structure of that name in the model.
type ElasticGpuAssociation struct {
	ElasticGpuId               *string `xml:"elasticGpuId"`
	ElasticGpuAssociationId    *string `xml:"elasticGpuAssociationId"`
	ElasticGpuAssociationState *string `xml:"elasticGpuAssociationState"`
	ElasticGpuAssociationTime  *string `xml:"elasticGpuAssociationTime"`
}

// ElasticGpuSpecification is the structure of that name in the model.
type ElasticGpuSpecification struct {
	Type *string
}

// ElasticGpuSpecificationResponse is the structure of that name in the model.
type ElasticGpuSpecificationResponse struct {
	Type *string `xml:"type"`
}

// ElasticInferenceAccelerator is the structure of that name in the model.
type ElasticInferenceAccelerator struct {
	Type  *string
	Count *int64
}

// ElasticInferenceAcceleratorAssociation is the structure of that name in the model.
type ElasticInferenceAcceleratorAssociation struct {
	ElasticInferenceAcceleratorArn              *string    `xml:"elasticInferenceAcceleratorArn"`
	ElasticInferenceAcceleratorAssociationId    *string    `xml:"elasticInferenceAcceleratorAssociationId"`
	ElasticInferenceAcceleratorAssociationState *string    `xml:"elasticInferenceAcceleratorAssociationState"`
	ElasticInferenceAcceleratorAssociationTime  *time.Time `xml:"elasticInferenceAcceleratorAssociationTime"`
}

// EnaSrdSpecification is the structure of that name in the model.
type EnaSrdSpecification struct {
	EnaSrdEnabled          *bool
	EnaSrdUdpSpecification *EnaSrdUdpSpecification
}

// EnaSrdSpecificationRequest is the structure of that name in the model.
type EnaSrdSpecificationRequest struct {
	EnaSrdEnabled          *bool                          `xml:"EnaSrdEnabled"`
	EnaSrdUdpSpecification *EnaSrdUdpSpecificationRequest `xml:"EnaSrdUdpSpecification"`
}

// EnaSrdUdpSpecification is the structure of that name in the model.
type EnaSrdUdpSpecification struct {
	EnaSrdUdpEnabled *bool
}

// EnaSrdUdpSpecificationRequest is the structure of that name in the model.
type EnaSrdUdpSpecificationRequest struct {
	EnaSrdUdpEnabled *bool `xml:"EnaSrdUdpEnabled"`
}

// EnableAllowedImagesSettingsRequest is the structure of that name in the model.
type EnableAllowedImagesSettingsRequest struct {
	AllowedImagesSettingsState *string
	DryRun                     *bool
}

// EnableAllowedImagesSettingsResult is the structure of that name in the model.
type EnableAllowedImagesSettingsResult struct {
	AllowedImagesSettingsState *string `xml:"allowedImagesSettingsState"`
}

// EnableEbsEncryptionByDefaultRequest is the structure of that name in the model.
type EnableEbsEncryptionByDefaultRequest struct {
	DryRun *bool
}

// EnableEbsEncryptionByDefaultResult is the structure of that name in the model.
type EnableEbsEncryptionByDefaultResult struct {
	EbsEncryptionByDefault *bool `xml:"ebsEncryptionByDefault"`
}

// EnableFastLaunchRequest is the structure of that name in the model.
type EnableFastLaunchRequest struct {
	ImageId               *string
	ResourceType          *string
	SnapshotConfiguration *FastLaunchSnapshotConfigurationRequest
	LaunchTemplate        *FastLaunchLaunchTemplateSpecificationRequest
	MaxParallelLaunches   *int64
	DryRun                *bool
}

// EnableFastLaunchResult is the structure of that name in the model.
type EnableFastLaunchResult struct {
	ImageId               *string                                        `xml:"imageId"`
	ResourceType          *string                                        `xml:"resourceType"`
	SnapshotConfiguration *FastLaunchSnapshotConfigurationResponse       `xml:"snapshotConfiguration"`
	LaunchTemplate        *FastLaunchLaunchTemplateSpecificationResponse `xml:"launchTemplate"`
	MaxParallelLaunches   *int64                                         `xml:"maxParallelLaunches"`
	OwnerId               *string                                        `xml:"ownerId"`
	State                 *string                                        `xml:"state"`
	StateTransitionReason *string                                        `xml:"stateTransitionReason"`
	StateTransitionTime   *time.Time                                     `xml:"stateTransitionTime"`
}

// EnableFastSnapshotRestoreErrorItem is the structure of that name in the model.
type EnableFastSnapshotRestoreErrorItem struct {
	SnapshotId                     *string                                    `xml:"snapshotId"`
	FastSnapshotRestoreStateErrors []*EnableFastSnapshotRestoreStateErrorItem `xml:"fastSnapshotRestoreStateErrorSet>item"`
}

// EnableFastSnapshotRestoreStateError is the structure of that name in the model.
type EnableFastSnapshotRestoreStateError struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// EnableFastSnapshotRestoreStateErrorItem is the structure of that name in the model.
type EnableFastSnapshotRestoreStateErrorItem struct {
	AvailabilityZone   *string                              `xml:"availabilityZone"`
	AvailabilityZoneId *string                              `xml:"availabilityZoneId"`
	Error              *EnableFastSnapshotRestoreStateError `xml:"error"`
}

// EnableFastSnapshotRestoreSuccessItem is the structure of that name in the model.
type EnableFastSnapshotRestoreSuccessItem struct {
	SnapshotId            *string    `xml:"snapshotId"`
	AvailabilityZone      *string    `xml:"availabilityZone"`
	AvailabilityZoneId    *string    `xml:"availabilityZoneId"`
	State                 *string    `xml:"state"`
	StateTransitionReason *string    `xml:"stateTransitionReason"`
	OwnerId               *string    `xml:"ownerId"`
	OwnerAlias            *string    `xml:"ownerAlias"`
	EnablingTime          *time.Time `xml:"enablingTime"`
	OptimizingTime        *time.Time `xml:"optimizingTime"`
	EnabledTime           *time.Time `xml:"enabledTime"`
	DisablingTime         *time.Time `xml:"disablingTime"`
	DisabledTime          *time.Time `xml:"disabledTime"`
}

// EnableFastSnapshotRestoresRequest is the structure of that name in the model.
type EnableFastSnapshotRestoresRequest struct {
	AvailabilityZones   []string `wire:"AvailabilityZone"`
	AvailabilityZoneIds []string `wire:"AvailabilityZoneId"`
	SourceSnapshotIds   []string `wire:"SourceSnapshotId"`
	DryRun              *bool
}

// EnableFastSnapshotRestoresResult is the structure of that name in the model.
type EnableFastSnapshotRestoresResult struct {
	Successful   []*EnableFastSnapshotRestoreSuccessItem `xml:"successful>item"`
	Unsuccessful []*EnableFastSnapshotRestoreErrorItem   `xml:"unsuccessful>item"`
}

// EnableImageDeprecationRequest is the structure of that name in the model.
type EnableImageDeprecationRequest struct {
	ImageId     *string
	DeprecateAt *time.Time
	DryRun      *bool
}

// EnableImageDeprecationResult is the structure of that name in the model.
type EnableImageDeprecationResult struct {
	Return *bool `xml:"return"`
}

// EnableImageDeregistrationProtectionRequest is the structure of that name in the model.
type EnableImageDeregistrationProtectionRequest struct {
	ImageId      *string
	WithCooldown *bool
	DryRun       *bool
}

// EnableImageDeregistrationProtectionResult is the structure of that name in the model.
type EnableImageDeregistrationProtectionResult struct {
	Return *string `xml:"return"`
}

// EnableImageRequest is the structure of that name in the model.
type EnableImageRequest struct {
	ImageId *string
	DryRun  *bool
}

// EnableImageResult is the structure of that name in the model.
type EnableImageResult struct {
	Return *bool `xml:"return"`
}

// EnableSerialConsoleAccessRequest is the structure of that name in the model.
type EnableSerialConsoleAccessRequest struct {
	DryRun *bool
}

// EnableSerialConsoleAccessResult is the structure of that name in the model.
type EnableSerialConsoleAccessResult struct {
	SerialConsoleAccessEnabled *bool `xml:"serialConsoleAccessEnabled"`
}

// EnableSnapshotBlockPublicAccessRequest is the structure of that name in the model.
type EnableSnapshotBlockPublicAccessRequest struct {
	State  *string
	DryRun *bool
}

// EnableSnapshotBlockPublicAccessResult is the structure of that name in the model.
type EnableSnapshotBlockPublicAccessResult struct {
	State *string `xml:"state"`
}

// EnableTransitGatewayRouteTablePropagationRequest is the structure of that name in the model.
type EnableTransitGatewayRouteTablePropagationRequest struct {
	TransitGatewayRouteTableId *string
	TransitGatewayAttachmentId *string
	DryRun                     *bool
}

// EnableTransitGatewayRouteTablePropagationResult is the structure of that name in the model.
type EnableTransitGatewayRouteTablePropagationResult struct {
	Propagation *TransitGatewayPropagation `xml:"propagation"`
}

// EnableVgwRoutePropagationRequest is the structure of that name in the model.
type EnableVgwRoutePropagationRequest struct {
	GatewayId    *string
	RouteTableId *string
	DryRun       *bool
}

// EnableVolumeIORequest is the structure of that name in the model.
type EnableVolumeIORequest struct {
	DryRun   *bool
	VolumeId *string
}

// EnclaveOptions is the structure of that name in the model.
type EnclaveOptions struct {
	Enabled *bool `xml:"enabled"`
}

// EnclaveOptionsRequest is the structure of that name in the model.
type EnclaveOptionsRequest struct {
	Enabled *bool
}

// EncryptionSupport is the structure of that name in the model.
type EncryptionSupport struct {
	EncryptionState *string `xml:"encryptionState"`
	StateMessage    *string `xml:"stateMessage"`
}

// Explanation is the structure of that name in the model.
type Explanation struct {
	Acl                           *AnalysisComponent             `xml:"acl"`
	AclRule                       *AnalysisAclRule               `xml:"aclRule"`
	Address                       *string                        `xml:"address"`
	Addresses                     []string                       `xml:"addressSet>item"`
	AttachedTo                    *AnalysisComponent             `xml:"attachedTo"`
	AvailabilityZones             []string                       `xml:"availabilityZoneSet>item"`
	AvailabilityZoneIds           []string                       `xml:"availabilityZoneIdSet>item"`
	Cidrs                         []string                       `xml:"cidrSet>item"`
	Component                     *AnalysisComponent             `xml:"component"`
	CustomerGateway               *AnalysisComponent             `xml:"customerGateway"`
	Destination                   *AnalysisComponent             `xml:"destination"`
	DestinationVpc                *AnalysisComponent             `xml:"destinationVpc"`
	Direction                     *string                        `xml:"direction"`
	ExplanationCode               *string                        `xml:"explanationCode"`
	IngressRouteTable             *AnalysisComponent             `xml:"ingressRouteTable"`
	InternetGateway               *AnalysisComponent             `xml:"internetGateway"`
	LoadBalancerArn               *string                        `xml:"loadBalancerArn"`
	ClassicLoadBalancerListener   *AnalysisLoadBalancerListener  `xml:"classicLoadBalancerListener"`
	LoadBalancerListenerPort      *int64                         `xml:"loadBalancerListenerPort"`
	LoadBalancerTarget            *AnalysisLoadBalancerTarget    `xml:"loadBalancerTarget"`
	LoadBalancerTargetGroup       *AnalysisComponent             `xml:"loadBalancerTargetGroup"`
	LoadBalancerTargetGroups      []*AnalysisComponent           `xml:"loadBalancerTargetGroupSet>item"`
	LoadBalancerTargetPort        *int64                         `xml:"loadBalancerTargetPort"`
	ElasticLoadBalancerListener   *AnalysisComponent             `xml:"elasticLoadBalancerListener"`
	MissingComponent              *string                        `xml:"missingComponent"`
	NatGateway                    *AnalysisComponent             `xml:"natGateway"`
	NetworkInterface              *AnalysisComponent             `xml:"networkInterface"`
	PacketField                   *string                        `xml:"packetField"`
	VpcPeeringConnection          *AnalysisComponent             `xml:"vpcPeeringConnection"`
	Port                          *int64                         `xml:"port"`
	PortRanges                    []*PortRange                   `xml:"portRangeSet>item"`
	PrefixList                    *AnalysisComponent             `xml:"prefixList"`
	Protocols                     []string                       `xml:"protocolSet>item"`
	RouteTableRoute               *AnalysisRouteTableRoute       `xml:"routeTableRoute"`
	RouteTable                    *AnalysisComponent             `xml:"routeTable"`
	SecurityGroup                 *AnalysisComponent             `xml:"securityGroup"`
	SecurityGroupRule             *AnalysisSecurityGroupRule     `xml:"securityGroupRule"`
	SecurityGroups                []*AnalysisComponent           `xml:"securityGroupSet>item"`
	SourceVpc                     *AnalysisComponent             `xml:"sourceVpc"`
	State                         *string                        `xml:"state"`
	Subnet                        *AnalysisComponent             `xml:"subnet"`
	SubnetRouteTable              *AnalysisComponent             `xml:"subnetRouteTable"`
	Vpc                           *AnalysisComponent             `xml:"vpc"`
	VpcEndpoint                   *AnalysisComponent             `xml:"vpcEndpoint"`
	VpnConnection                 *AnalysisComponent             `xml:"vpnConnection"`
	VpnGateway                    *AnalysisComponent             `xml:"vpnGateway"`
	TransitGateway                *AnalysisComponent             `xml:"transitGateway"`
	TransitGatewayRouteTable      *AnalysisComponent             `xml:"transitGatewayRouteTable"`
	TransitGatewayRouteTableRoute *TransitGatewayRouteTableRoute `xml:"transitGatewayRouteTableRoute"`
	TransitGatewayAttachment      *AnalysisComponent             `xml:"transitGatewayAttachment"`
	ComponentAccount              *string                        `xml:"componentAccount"`
	ComponentRegion               *string                        `xml:"componentRegion"`
	FirewallStatelessRule         *FirewallStatelessRule         `xml:"firewallStatelessRule"`
	FirewallStatefulRule          *FirewallStatefulRule          `xml:"firewallStatefulRule"`
}

// ExportClientVpnClientCertificateRevocationListRequest is the structure of that name in the model.
type ExportClientVpnClientCertificateRevocationListRequest struct {
	ClientVpnEndpointId *string
	DryRun              *bool
}

// ExportClientVpnClientCertificateRevocationListResult is the structure of that name in the model.
type ExportClientVpnClientCertificateRevocationListResult struct {
	CertificateRevocationList *string                                `xml:"certificateRevocationList"`
	Status                    *ClientCertificateRevocationListStatus `xml:"status"`
}

// ExportClientVpnClientConfigurationRequest is the structure of that name in the model.
type ExportClientVpnClientConfigurationRequest struct {
	ClientVpnEndpointId *string
	DryRun              *bool
}

// ExportClientVpnClientConfigurationResult is the structure of that name in the model.
type ExportClientVpnClientConfigurationResult struct {
	ClientConfiguration *string `xml:"clientConfiguration"`
}

// ExportImageRequest is the structure of that name in the model.
type ExportImageRequest struct {
	ClientToken       *string
	Description       *string
	DiskImageFormat   *string
	DryRun            *bool
	ImageId           *string
	S3ExportLocation  *ExportTaskS3LocationRequest
	RoleName          *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
}

// ExportImageResult is the structure of that name in the model.
type ExportImageResult struct {
	Description       *string               `xml:"description"`
	DiskImageFormat   *string               `xml:"diskImageFormat"`
	ExportImageTaskId *string               `xml:"exportImageTaskId"`
	ImageId           *string               `xml:"imageId"`
	RoleName          *string               `xml:"roleName"`
	Progress          *string               `xml:"progress"`
	S3ExportLocation  *ExportTaskS3Location `xml:"s3ExportLocation"`
	Status            *string               `xml:"status"`
	StatusMessage     *string               `xml:"statusMessage"`
	Tags              []*Tag                `xml:"tagSet>item"`
}

// ExportImageTask is the structure of that name in the model.
type ExportImageTask struct {
	Description       *string               `xml:"description"`
	ExportImageTaskId *string               `xml:"exportImageTaskId"`
	ImageId           *string               `xml:"imageId"`
	Progress          *string               `xml:"progress"`
	S3ExportLocation  *ExportTaskS3Location `xml:"s3ExportLocation"`
	Status            *string               `xml:"status"`
	StatusMessage     *string               `xml:"statusMessage"`
	Tags              []*Tag                `xml:"tagSet>item"`
}

// ExportTaskS3Location is the structure of that name in the model.
type ExportTaskS3Location struct {
	S3Bucket *string `xml:"s3Bucket"`
	S3Prefix *string `xml:"s3Prefix"`
}

// ExportTaskS3LocationRequest is the structure of that name in the model.
type ExportTaskS3LocationRequest struct {
	S3Bucket *string
	S3Prefix *string
}

// FastLaunchLaunchTemplateSpecificationRequest is the structure of that name in the model.
type FastLaunchLaunchTemplateSpecificationRequest struct {
	LaunchTemplateId   *string
	LaunchTemplateName *string
	Version            *string
}

// FastLaunchLaunchTemplateSpecificationResponse is the structure of that name in the model.
type FastLaunchLaunchTemplateSpecificationResponse struct {
	LaunchTemplateId   *string `xml:"launchTemplateId"`
	LaunchTemplateName *string `xml:"launchTemplateName"`
	Version            *string `xml:"version"`
}

// FastLaunchSnapshotConfigurationRequest is the structure of that name in the model.
type FastLaunchSnapshotConfigurationRequest struct {
	TargetResourceCount *int64
}

// FastLaunchSnapshotConfigurationResponse is the structure of that name in the model.
type FastLaunchSnapshotConfigurationResponse struct {
	TargetResourceCount *int64 `xml:"targetResourceCount"`
}

// FederatedAuthentication is the structure of that name in the model.
type FederatedAuthentication struct {
	SamlProviderArn            *string `xml:"samlProviderArn"`
	SelfServiceSamlProviderArn *string `xml:"selfServiceSamlProviderArn"`
}

// Filter is the structure of that name in the model.
type Filter struct {
	Name   *string
	Values []string `wire:"Value"`
}

// FilterPortRange is the structure of that name in the model.
type FilterPortRange struct {
	FromPort *int64 `xml:"fromPort"`
	ToPort   *int64 `xml:"toPort"`
}

// FirewallStatefulRule is the structure of that name in the model.
type FirewallStatefulRule struct {
	RuleGroupArn     *string      `xml:"ruleGroupArn"`
	Sources          []string     `xml:"sourceSet>item"`
	Destinations     []string     `xml:"destinationSet>item"`
	SourcePorts      []*PortRange `xml:"sourcePortSet>item"`
	DestinationPorts []*PortRange `xml:"destinationPortSet>item"`
	Protocol         *string      `xml:"protocol"`
	RuleAction       *string      `xml:"ruleAction"`
	Direction        *string      `xml:"direction"`
}

// FirewallStatelessRule is the structure of that name in the model.
type FirewallStatelessRule struct {
	RuleGroupArn     *string      `xml:"ruleGroupArn"`
	Sources          []string     `xml:"sourceSet>item"`
	Destinations     []string     `xml:"destinationSet>item"`
	SourcePorts      []*PortRange `xml:"sourcePortSet>item"`
	DestinationPorts []*PortRange `xml:"destinationPortSet>item"`
	Protocols        []int64      `xml:"protocolSet>item"`
	RuleAction       *string      `xml:"ruleAction"`
	Priority         *int64       `xml:"priority"`
}

// FleetBlockDeviceMappingRequest is the structure of that name in the model.
type FleetBlockDeviceMappingRequest struct {
	DeviceName  *string
	VirtualName *string
	Ebs         *FleetEbsBlockDeviceRequest
	NoDevice    *string
}

// FleetData is the structure of that name in the model.
type FleetData struct {
	ActivityStatus                   *string                      `xml:"activityStatus"`
	CreateTime                       *time.Time                   `xml:"createTime"`
	FleetId                          *string                      `xml:"fleetId"`
	FleetState                       *string                      `xml:"fleetState"`
	ClientToken                      *string                      `xml:"clientToken"`
	ExcessCapacityTerminationPolicy  *string                      `xml:"excessCapacityTerminationPolicy"`
	FulfilledCapacity                *float64                     `xml:"fulfilledCapacity"`
	FulfilledOnDemandCapacity        *float64                     `xml:"fulfilledOnDemandCapacity"`
	LaunchTemplateConfigs            []*FleetLaunchTemplateConfig `xml:"launchTemplateConfigs>item"`
	TargetCapacitySpecification      *TargetCapacitySpecification `xml:"targetCapacitySpecification"`
	TerminateInstancesWithExpiration *bool                        `xml:"terminateInstancesWithExpiration"`
	Type                             *string                      `xml:"type"`
	ValidFrom                        *time.Time                   `xml:"validFrom"`
	ValidUntil                       *time.Time                   `xml:"validUntil"`
	ReplaceUnhealthyInstances        *bool                        `xml:"replaceUnhealthyInstances"`
	SpotOptions                      *SpotOptions                 `xml:"spotOptions"`
	OnDemandOptions                  *OnDemandOptions             `xml:"onDemandOptions"`
	ReservedCapacityOptions          *ReservedCapacityOptions     `xml:"reservedCapacityOptions"`
	Tags                             []*Tag                       `xml:"tagSet>item"`
	Errors                           []*DescribeFleetError        `xml:"errorSet>item"`
	Instances                        []*DescribeFleetsInstances   `xml:"fleetInstanceSet>item"`
	Context                          *string                      `xml:"context"`
}

// FleetEbsBlockDeviceRequest is the structure of that name in the model.
type FleetEbsBlockDeviceRequest struct {
	Encrypted           *bool
	DeleteOnTermination *bool
	Iops                *int64
	Throughput          *int64
	KmsKeyId            *string
	SnapshotId          *string
	VolumeSize          *int64
	VolumeType          *string
}

// FleetIamInstanceProfileSpecificationRequest is the structure of that name in the model.
type FleetIamInstanceProfileSpecificationRequest struct {
	Arn  *string
	Name *string
}

// FleetInstanceMetadataOptionsRequest is the structure of that name in the model.
type FleetInstanceMetadataOptionsRequest struct {
	HttpTokens              *string
	HttpPutResponseHopLimit *int64
	HttpEndpoint            *string
}

// FleetLaunchTemplateConfig is the structure of that name in the model.
type FleetLaunchTemplateConfig struct {
	LaunchTemplateSpecification *FleetLaunchTemplateSpecification `xml:"launchTemplateSpecification"`
	Overrides                   []*FleetLaunchTemplateOverrides   `xml:"overrides>item"`
}

// FleetLaunchTemplateConfigRequest is the structure of that name in the model.
type FleetLaunchTemplateConfigRequest struct {
	LaunchTemplateSpecification *FleetLaunchTemplateSpecificationRequest
	Overrides                   []*FleetLaunchTemplateOverridesRequest
}

// FleetLaunchTemplateOverrides is the structure of that name in the model.
type FleetLaunchTemplateOverrides struct {
	InstanceType         *string                       `xml:"instanceType"`
	MaxPrice             *string                       `xml:"maxPrice"`
	SubnetId             *string                       `xml:"subnetId"`
	AvailabilityZone     *string                       `xml:"availabilityZone"`
	WeightedCapacity     *float64                      `xml:"weightedCapacity"`
	Priority             *float64                      `xml:"priority"`
	Placement            *PlacementResponse            `xml:"placement"`
	InstanceRequirements *InstanceRequirements         `xml:"instanceRequirements"`
	ImageId              *string                       `xml:"imageId"`
	BlockDeviceMappings  []*BlockDeviceMappingResponse `xml:"blockDeviceMappingSet>item"`
	AvailabilityZoneId   *string                       `xml:"availabilityZoneId"`
}

// FleetLaunchTemplateOverridesRequest is the structure of that name in the model.
type FleetLaunchTemplateOverridesRequest struct {
	InstanceType         *string
	MaxPrice             *string
	SubnetId             *string
	AvailabilityZone     *string
	WeightedCapacity     *float64
	Priority             *float64
	Placement            *Placement
	KeyName              *string
	BlockDeviceMappings  []*FleetBlockDeviceMappingRequest `wire:"BlockDeviceMapping"`
	IamInstanceProfile   *FleetIamInstanceProfileSpecificationRequest
	MetadataOptions      *FleetInstanceMetadataOptionsRequest
	InstanceRequirements *InstanceRequirementsRequest
	ImageId              *string
	AvailabilityZoneId   *string
}

// FleetLaunchTemplateSpecification is the structure of that name in the model.
type FleetLaunchTemplateSpecification struct {
	LaunchTemplateId   *string `xml:"launchTemplateId"`
	LaunchTemplateName *string `xml:"launchTemplateName"`
	Version            *string `xml:"version"`
}

// FleetLaunchTemplateSpecificationRequest is the structure of that name in the model.
type FleetLaunchTemplateSpecificationRequest struct {
	LaunchTemplateId   *string
	LaunchTemplateName *string
	Version            *string
}

// FleetSpotCapacityRebalance is the structure of that name in the model.
type FleetSpotCapacityRebalance struct {
	ReplacementStrategy *string `xml:"replacementStrategy"`
	TerminationDelay    *int64  `xml:"terminationDelay"`
}

// FleetSpotCapacityRebalanceRequest is the structure of that name in the model.
type FleetSpotCapacityRebalanceRequest struct {
	ReplacementStrategy *string
	TerminationDelay    *int64
}

// FleetSpotMaintenanceStrategies is the structure of that name in the model.
type FleetSpotMaintenanceStrategies struct {
	CapacityRebalance *FleetSpotCapacityRebalance `xml:"capacityRebalance"`
}

// FleetSpotMaintenanceStrategiesRequest is the structure of that name in the model.
type FleetSpotMaintenanceStrategiesRequest struct {
	CapacityRebalance *FleetSpotCapacityRebalanceRequest
}

// FlowLog is the structure of that name in the model.
type FlowLog struct {
	CreationTime             *time.Time                       `xml:"creationTime"`
	DeliverLogsErrorMessage  *string                          `xml:"deliverLogsErrorMessage"`
	DeliverLogsPermissionArn *string                          `xml:"deliverLogsPermissionArn"`
	DeliverCrossAccountRole  *string                          `xml:"deliverCrossAccountRole"`
	DeliverLogsStatus        *string                          `xml:"deliverLogsStatus"`
	FlowLogId                *string                          `xml:"flowLogId"`
	FlowLogStatus            *string                          `xml:"flowLogStatus"`
	LogGroupName             *string                          `xml:"logGroupName"`
	ResourceId               *string                          `xml:"resourceId"`
	TrafficType              *string                          `xml:"trafficType"`
	LogDestinationType       *string                          `xml:"logDestinationType"`
	LogDestination           *string                          `xml:"logDestination"`
	LogFormat                *string                          `xml:"logFormat"`
	Tags                     []*Tag                           `xml:"tagSet>item"`
	MaxAggregationInterval   *int64                           `xml:"maxAggregationInterval"`
	DestinationOptions       *DestinationOptionsResponse      `xml:"destinationOptions"`
	TagFieldSpecifications   []*TagFieldSpecificationResponse `xml:"tagFieldSpecificationSet>item"`
}

// FpgaDeviceInfo is the structure of that name in the model.
type FpgaDeviceInfo struct {
	Name         *string               `xml:"name"`
	Manufacturer *string               `xml:"manufacturer"`
	Count        *int64                `xml:"count"`
	MemoryInfo   *FpgaDeviceMemoryInfo `xml:"memoryInfo"`
}

// FpgaDeviceMemoryInfo is the structure of that name in the model.
type FpgaDeviceMemoryInfo struct {
	SizeInMiB *int64 `xml:"sizeInMiB"`
}

// FpgaInfo is the structure of that name in the model.
type FpgaInfo struct {
	Fpgas                []*FpgaDeviceInfo `xml:"fpgas>item"`
	TotalFpgaMemoryInMiB *int64            `xml:"totalFpgaMemoryInMiB"`
}

// GetAllowedImagesSettingsRequest is the structure of that name in the model.
type GetAllowedImagesSettingsRequest struct {
	DryRun *bool
}

// GetAllowedImagesSettingsResult is the structure of that name in the model.
type GetAllowedImagesSettingsResult struct {
	State         *string           `xml:"state"`
	ImageCriteria []*ImageCriterion `xml:"imageCriterionSet>item"`
	ManagedBy     *string           `xml:"managedBy"`
}

// GetAssociatedIpv6PoolCidrsRequest is the structure of that name in the model.
type GetAssociatedIpv6PoolCidrsRequest struct {
	PoolId     *string
	NextToken  *string
	MaxResults *int64
	DryRun     *bool
}

// GetAssociatedIpv6PoolCidrsResult is the structure of that name in the model.
type GetAssociatedIpv6PoolCidrsResult struct {
	Ipv6CidrAssociations []*Ipv6CidrAssociation `xml:"ipv6CidrAssociationSet>item"`
	NextToken            *string                `xml:"nextToken"`
}

// GetCapacityReservationUsageRequest is the structure of that name in the model.
type GetCapacityReservationUsageRequest struct {
	CapacityReservationId *string
	NextToken             *string
	MaxResults            *int64
	DryRun                *bool
}

// GetCapacityReservationUsageResult is the structure of that name in the model.
type GetCapacityReservationUsageResult struct {
	NextToken                       *string                          `xml:"nextToken"`
	CapacityReservationId           *string                          `xml:"capacityReservationId"`
	InstanceType                    *string                          `xml:"instanceType"`
	TotalInstanceCount              *int64                           `xml:"totalInstanceCount"`
	AvailableInstanceCount          *int64                           `xml:"availableInstanceCount"`
	State                           *string                          `xml:"state"`
	InstanceUsages                  []*InstanceUsage                 `xml:"instanceUsageSet>item"`
	Interruptible                   *bool                            `xml:"interruptible"`
	InterruptibleCapacityAllocation *InterruptibleCapacityAllocation `xml:"interruptibleCapacityAllocation"`
	InterruptionInfo                *InterruptionInfo                `xml:"interruptionInfo"`
}

// GetConsoleOutputRequest is the structure of that name in the model.
type GetConsoleOutputRequest struct {
	InstanceId *string
	Latest     *bool
	DryRun     *bool
}

// GetConsoleOutputResult is the structure of that name in the model.
type GetConsoleOutputResult struct {
	InstanceId *string    `xml:"instanceId"`
	Timestamp  *time.Time `xml:"timestamp"`
	Output     *string    `xml:"output"`
}

// GetConsoleScreenshotRequest is the structure of that name in the model.
type GetConsoleScreenshotRequest struct {
	DryRun     *bool
	InstanceId *string
	WakeUp     *bool
}

// GetConsoleScreenshotResult is the structure of that name in the model.
type GetConsoleScreenshotResult struct {
	ImageData  *string `xml:"imageData"`
	InstanceId *string `xml:"instanceId"`
}

// GetDefaultCreditSpecificationRequest is the structure of that name in the model.
type GetDefaultCreditSpecificationRequest struct {
	DryRun         *bool
	InstanceFamily *string
}

// GetDefaultCreditSpecificationResult is the structure of that name in the model.
type GetDefaultCreditSpecificationResult struct {
	InstanceFamilyCreditSpecification *InstanceFamilyCreditSpecification `xml:"instanceFamilyCreditSpecification"`
}

// GetEbsDefaultKmsKeyIdRequest is the structure of that name in the model.
type GetEbsDefaultKmsKeyIdRequest struct {
	DryRun *bool
}

// GetEbsDefaultKmsKeyIdResult is the structure of that name in the model.
type GetEbsDefaultKmsKeyIdResult struct {
	KmsKeyId *string `xml:"kmsKeyId"`
}

// GetEbsEncryptionByDefaultRequest is the structure of that name in the model.
type GetEbsEncryptionByDefaultRequest struct {
	DryRun *bool
}

// GetEbsEncryptionByDefaultResult is the structure of that name in the model.
type GetEbsEncryptionByDefaultResult struct {
	EbsEncryptionByDefault *bool   `xml:"ebsEncryptionByDefault"`
	SseType                *string `xml:"sseType"`
}

// GetInstanceMetadataDefaultsRequest is the structure of that name in the model.
type GetInstanceMetadataDefaultsRequest struct {
	DryRun *bool
}

// GetInstanceMetadataDefaultsResult is the structure of that name in the model.
type GetInstanceMetadataDefaultsResult struct {
	AccountLevel *InstanceMetadataDefaultsResponse `xml:"accountLevel"`
}

// GetInstanceTypesFromInstanceRequirementsRequest is the structure of that name in the model.
type GetInstanceTypesFromInstanceRequirementsRequest struct {
	DryRun               *bool
	ArchitectureTypes    []string `wire:"ArchitectureType"`
	VirtualizationTypes  []string `wire:"VirtualizationType"`
	InstanceRequirements *InstanceRequirementsRequest
	MaxResults           *int64
	NextToken            *string
	Context              *string
}

// GetInstanceTypesFromInstanceRequirementsResult is the structure of that name in the model.
type GetInstanceTypesFromInstanceRequirementsResult struct {
	InstanceTypes []*InstanceTypeInfoFromInstanceRequirements `xml:"instanceTypeSet>item"`
	NextToken     *string                                     `xml:"nextToken"`
}

// GetInstanceUefiDataRequest is the structure of that name in the model.
type GetInstanceUefiDataRequest struct {
	InstanceId *string
	DryRun     *bool
}

// GetInstanceUefiDataResult is the structure of that name in the model.
type GetInstanceUefiDataResult struct {
	InstanceId *string `xml:"instanceId"`
	UefiData   *string `xml:"uefiData"`
}

// GetLaunchTemplateDataRequest is the structure of that name in the model.
type GetLaunchTemplateDataRequest struct {
	DryRun     *bool
	InstanceId *string
}

// GetLaunchTemplateDataResult is the structure of that name in the model.
type GetLaunchTemplateDataResult struct {
	LaunchTemplateData *ResponseLaunchTemplateData `xml:"launchTemplateData"`
}

// GetManagedPrefixListAssociationsRequest is the structure of that name in the model.
type GetManagedPrefixListAssociationsRequest struct {
	DryRun       *bool
	PrefixListId *string
	MaxResults   *int64
	NextToken    *string
}

// GetManagedPrefixListAssociationsResult is the structure of that name in the model.
type GetManagedPrefixListAssociationsResult struct {
	PrefixListAssociations []*PrefixListAssociation `xml:"prefixListAssociationSet>item"`
	NextToken              *string                  `xml:"nextToken"`
}

// GetManagedPrefixListEntriesRequest is the structure of that name in the model.
type GetManagedPrefixListEntriesRequest struct {
	DryRun        *bool
	PrefixListId  *string
	TargetVersion *int64
	MaxResults    *int64
	NextToken     *string
}

// GetManagedPrefixListEntriesResult is the structure of that name in the model.
type GetManagedPrefixListEntriesResult struct {
	Entries   []*PrefixListEntry `xml:"entrySet>item"`
	NextToken *string            `xml:"nextToken"`
}

// GetPasswordDataRequest is the structure of that name in the model.
type GetPasswordDataRequest struct {
	InstanceId *string
	DryRun     *bool
}

// GetPasswordDataResult is the structure of that name in the model.
type GetPasswordDataResult struct {
	InstanceId   *string    `xml:"instanceId"`
	Timestamp    *time.Time `xml:"timestamp"`
	PasswordData *string    `xml:"passwordData"`
}

// GetSecurityGroupsForVpcRequest is the structure of that name in the model.
type GetSecurityGroupsForVpcRequest struct {
	VpcId      *string
	NextToken  *string
	MaxResults *int64
	Filters    []*Filter `wire:"Filter"`
	DryRun     *bool
}

// GetSecurityGroupsForVpcResult is the structure of that name in the model.
type GetSecurityGroupsForVpcResult struct {
	NextToken            *string                `xml:"nextToken"`
	SecurityGroupForVpcs []*SecurityGroupForVpc `xml:"securityGroupForVpcSet>item"`
}

// GetSerialConsoleAccessStatusRequest is the structure of that name in the model.
type GetSerialConsoleAccessStatusRequest struct {
	DryRun *bool
}

// GetSerialConsoleAccessStatusResult is the structure of that name in the model.
type GetSerialConsoleAccessStatusResult struct {
	SerialConsoleAccessEnabled *bool   `xml:"serialConsoleAccessEnabled"`
	ManagedBy                  *string `xml:"managedBy"`
}

// GetSnapshotBlockPublicAccessStateRequest is the structure of that name in the model.
type GetSnapshotBlockPublicAccessStateRequest struct {
	DryRun *bool
}

// GetSnapshotBlockPublicAccessStateResult is the structure of that name in the model.
type GetSnapshotBlockPublicAccessStateResult struct {
	State     *string `xml:"state"`
	ManagedBy *string `xml:"managedBy"`
}

// GetSubnetCidrReservationsRequest is the structure of that name in the model.
type GetSubnetCidrReservationsRequest struct {
	Filters    []*Filter `wire:"Filter"`
	SubnetId   *string
	DryRun     *bool
	NextToken  *string
	MaxResults *int64
}

// GetSubnetCidrReservationsResult is the structure of that name in the model.
type GetSubnetCidrReservationsResult struct {
	SubnetIpv4CidrReservations []*SubnetCidrReservation `xml:"subnetIpv4CidrReservationSet>item"`
	SubnetIpv6CidrReservations []*SubnetCidrReservation `xml:"subnetIpv6CidrReservationSet>item"`
	NextToken                  *string                  `xml:"nextToken"`
}

// GetTransitGatewayAttachmentPropagationsRequest is the structure of that name in the model.
type GetTransitGatewayAttachmentPropagationsRequest struct {
	TransitGatewayAttachmentId *string
	Filters                    []*Filter `wire:"Filter"`
	MaxResults                 *int64
	NextToken                  *string
	DryRun                     *bool
}

// GetTransitGatewayAttachmentPropagationsResult is the structure of that name in the model.
type GetTransitGatewayAttachmentPropagationsResult struct {
	TransitGatewayAttachmentPropagations []*TransitGatewayAttachmentPropagation `xml:"transitGatewayAttachmentPropagations>item"`
	NextToken                            *string                                `xml:"nextToken"`
}

// GetTransitGatewayPrefixListReferencesRequest is the structure of that name in the model.
type GetTransitGatewayPrefixListReferencesRequest struct {
	TransitGatewayRouteTableId *string
	Filters                    []*Filter `wire:"Filter"`
	MaxResults                 *int64
	NextToken                  *string
	DryRun                     *bool
}

// GetTransitGatewayPrefixListReferencesResult is the structure of that name in the model.
type GetTransitGatewayPrefixListReferencesResult struct {
	TransitGatewayPrefixListReferences []*TransitGatewayPrefixListReference `xml:"transitGatewayPrefixListReferenceSet>item"`
	NextToken                          *string                              `xml:"nextToken"`
}

// GetTransitGatewayRouteTableAssociationsRequest is the structure of that name in the model.
type GetTransitGatewayRouteTableAssociationsRequest struct {
	TransitGatewayRouteTableId *string
	Filters                    []*Filter `wire:"Filter"`
	MaxResults                 *int64
	NextToken                  *string
	DryRun                     *bool
}

// GetTransitGatewayRouteTableAssociationsResult is the structure of that name in the model.
type GetTransitGatewayRouteTableAssociationsResult struct {
	Associations []*TransitGatewayRouteTableAssociation `xml:"associations>item"`
	NextToken    *string                                `xml:"nextToken"`
}

// GetTransitGatewayRouteTablePropagationsRequest is the structure of that name in the model.
type GetTransitGatewayRouteTablePropagationsRequest struct {
	TransitGatewayRouteTableId *string
	Filters                    []*Filter `wire:"Filter"`
	MaxResults                 *int64
	NextToken                  *string
	DryRun                     *bool
}

// GetTransitGatewayRouteTablePropagationsResult is the structure of that name in the model.
type GetTransitGatewayRouteTablePropagationsResult struct {
	TransitGatewayRouteTablePropagations []*TransitGatewayRouteTablePropagation `xml:"transitGatewayRouteTablePropagations>item"`
	NextToken                            *string                                `xml:"nextToken"`
}

// GetVpnConnectionDeviceSampleConfigurationRequest is the structure of that name in the model.
type GetVpnConnectionDeviceSampleConfigurationRequest struct {
	VpnConnectionId            *string
	VpnConnectionDeviceTypeId  *string
	InternetKeyExchangeVersion *string
	SampleType                 *string
	DryRun                     *bool
}

// GetVpnConnectionDeviceSampleConfigurationResult is the structure of that name in the model.
type GetVpnConnectionDeviceSampleConfigurationResult struct {
	VpnConnectionDeviceSampleConfiguration *string `xml:"vpnConnectionDeviceSampleConfiguration"`
}

// GetVpnConnectionDeviceTypesRequest is the structure of that name in the model.
type GetVpnConnectionDeviceTypesRequest struct {
	MaxResults *int64
	NextToken  *string
	DryRun     *bool
}

// GetVpnConnectionDeviceTypesResult is the structure of that name in the model.
type GetVpnConnectionDeviceTypesResult struct {
	VpnConnectionDeviceTypes []*VpnConnectionDeviceType `xml:"vpnConnectionDeviceTypeSet>item"`
	NextToken                *string                    `xml:"nextToken"`
}

// GpuDeviceInfo is the structure of that name in the model.
type GpuDeviceInfo struct {
	Name             *string              `xml:"name"`
	Manufacturer     *string              `xml:"manufacturer"`
	Count            *int64               `xml:"count"`
	LogicalGpuCount  *int64               `xml:"logicalGpuCount"`
	GpuPartitionSize *float64             `xml:"gpuPartitionSize"`
	Workloads        []string             `xml:"workloadSet>item"`
	MemoryInfo       *GpuDeviceMemoryInfo `xml:"memoryInfo"`
}

// GpuDeviceMemoryInfo is the structure of that name in the model.
type GpuDeviceMemoryInfo struct {
	SizeInMiB *int64 `xml:"sizeInMiB"`
}

// GpuInfo is the structure of that name in the model.
type GpuInfo struct {
	Gpus                []*GpuDeviceInfo `xml:"gpus>item"`
	TotalGpuMemoryInMiB *int64           `xml:"totalGpuMemoryInMiB"`
}

// GroupIdentifier is the structure of that name in the model.
type GroupIdentifier struct {
	GroupId   *string `xml:"groupId"`
	GroupName *string `xml:"groupName"`
}

// HibernationOptions is the structure of that name in the model.
type HibernationOptions struct {
	Configured *bool `xml:"configured"`
}

// HibernationOptionsRequest is the structure of that name in the model.
type HibernationOptionsRequest struct {
	Configured *bool
}

// Host is the structure of that name in the model.
type Host struct {
	AutoPlacement                      *string            `xml:"autoPlacement"`
	AvailabilityZone                   *string            `xml:"availabilityZone"`
	AvailableCapacity                  *AvailableCapacity `xml:"availableCapacity"`
	ClientToken                        *string            `xml:"clientToken"`
	HostId                             *string            `xml:"hostId"`
	HostProperties                     *HostProperties    `xml:"hostProperties"`
	HostReservationId                  *string            `xml:"hostReservationId"`
	Instances                          []*HostInstance    `xml:"instances>item"`
	State                              *string            `xml:"state"`
	AllocationTime                     *time.Time         `xml:"allocationTime"`
	ReleaseTime                        *time.Time         `xml:"releaseTime"`
	Tags                               []*Tag             `xml:"tagSet>item"`
	HostRecovery                       *string            `xml:"hostRecovery"`
	AllowsMultipleInstanceTypes        *string            `xml:"allowsMultipleInstanceTypes"`
	OwnerId                            *string            `xml:"ownerId"`
	AvailabilityZoneId                 *string            `xml:"availabilityZoneId"`
	MemberOfServiceLinkedResourceGroup *bool              `xml:"memberOfServiceLinkedResourceGroup"`
	OutpostArn                         *string            `xml:"outpostArn"`
	HostMaintenance                    *string            `xml:"hostMaintenance"`
	AssetId                            *string            `xml:"assetId"`
	CpuOptions                         *HostCpuOptions    `xml:"cpuOptions"`
}

// HostCpuOptions is the structure of that name in the model.
type HostCpuOptions struct {
	AmdSevSnp *string `xml:"amdSevSnp"`
}

// HostInstance is the structure of that name in the model.
type HostInstance struct {
	InstanceId   *string `xml:"instanceId"`
	InstanceType *string `xml:"instanceType"`
	OwnerId      *string `xml:"ownerId"`
}

// HostProperties is the structure of that name in the model.
type HostProperties struct {
	Cores          *int64  `xml:"cores"`
	InstanceType   *string `xml:"instanceType"`
	InstanceFamily *string `xml:"instanceFamily"`
	Sockets        *int64  `xml:"sockets"`
	TotalVCpus     *int64  `xml:"totalVCpus"`
}

// IKEVersionsListValue is the structure of that name in the model.
type IKEVersionsListValue struct {
	Value *string `xml:"value"`
}

// IKEVersionsRequestListValue is the structure of that name in the model.
type IKEVersionsRequestListValue struct {
	Value *string
}

// IamInstanceProfile is the structure of that name in the model.
type IamInstanceProfile struct {
	Arn *string `xml:"arn"`
	Id  *string `xml:"id"`
}

// IamInstanceProfileAssociation is the structure of that name in the model.
type IamInstanceProfileAssociation struct {
	AssociationId      *string             `xml:"associationId"`
	InstanceId         *string             `xml:"instanceId"`
	IamInstanceProfile *IamInstanceProfile `xml:"iamInstanceProfile"`
	State              *string             `xml:"state"`
	Timestamp          *time.Time          `xml:"timestamp"`
}

// IamInstanceProfileSpecification is the structure of that name in the model.
type IamInstanceProfileSpecification struct {
	Arn  *string `xml:"arn"`
	Name *string `xml:"name"`
}

// IcmpTypeCode is the structure of that name in the model.
type IcmpTypeCode struct {
	Code *int64 `xml:"code"`
	Type *int64 `xml:"type"`
}

// Image is the structure of that name in the model.
type Image struct {
	PlatformDetails           *string                    `xml:"platformDetails"`
	UsageOperation            *string                    `xml:"usageOperation"`
	BlockDeviceMappings       []*BlockDeviceMapping      `xml:"blockDeviceMapping>item"`
	Description               *string                    `xml:"description"`
	EnaSupport                *bool                      `xml:"enaSupport"`
	Hypervisor                *string                    `xml:"hypervisor"`
	ImageOwnerAlias           *string                    `xml:"imageOwnerAlias"`
	Name                      *string                    `xml:"name"`
	RootDeviceName            *string                    `xml:"rootDeviceName"`
	RootDeviceType            *string                    `xml:"rootDeviceType"`
	SriovNetSupport           *string                    `xml:"sriovNetSupport"`
	StateReason               *StateReason               `xml:"stateReason"`
	Tags                      []*Tag                     `xml:"tagSet>item"`
	VirtualizationType        *string                    `xml:"virtualizationType"`
	BootMode                  *string                    `xml:"bootMode"`
	TpmSupport                *string                    `xml:"tpmSupport"`
	DeprecationTime           *string                    `xml:"deprecationTime"`
	ImdsSupport               *string                    `xml:"imdsSupport"`
	SourceInstanceId          *string                    `xml:"sourceInstanceId"`
	DeregistrationProtection  *string                    `xml:"deregistrationProtection"`
	LastLaunchedTime          *string                    `xml:"lastLaunchedTime"`
	ImageAllowed              *bool                      `xml:"imageAllowed"`
	SourceImageId             *string                    `xml:"sourceImageId"`
	SourceImageRegion         *string                    `xml:"sourceImageRegion"`
	FreeTierEligible          *bool                      `xml:"freeTierEligible"`
	PublicSsmParameterName    *string                    `xml:"publicSsmParameterName"`
	ImageWatermarks           []*ImageWatermark          `xml:"imageWatermarkSet>item"`
	InstanceTypeSpecification *InstanceTypeSpecification `xml:"instanceTypeSpecification"`
	ImageId                   *string                    `xml:"imageId"`
	ImageLocation             *string                    `xml:"imageLocation"`
	State                     *string                    `xml:"imageState"`
	OwnerId                   *string                    `xml:"imageOwnerId"`
	CreationDate              *string                    `xml:"creationDate"`
	Public                    *bool                      `xml:"isPublic"`
	ProductCodes              []*ProductCode             `xml:"productCodes>item"`
	Architecture              *string                    `xml:"architecture"`
	ImageType                 *string                    `xml:"imageType"`
	KernelId                  *string                    `xml:"kernelId"`
	RamdiskId                 *string                    `xml:"ramdiskId"`
	Platform                  *string                    `xml:"platform"`
}

// ImageAttribute is the structure of that name in the model.
type ImageAttribute struct {
	Description              *AttributeValue       `xml:"description"`
	KernelId                 *AttributeValue       `xml:"kernel"`
	RamdiskId                *AttributeValue       `xml:"ramdisk"`
	SriovNetSupport          *AttributeValue       `xml:"sriovNetSupport"`
	BootMode                 *AttributeValue       `xml:"bootMode"`
	TpmSupport               *AttributeValue       `xml:"tpmSupport"`
	UefiData                 *AttributeValue       `xml:"uefiData"`
	LastLaunchedTime         *AttributeValue       `xml:"lastLaunchedTime"`
	ImdsSupport              *AttributeValue       `xml:"imdsSupport"`
	DeregistrationProtection *AttributeValue       `xml:"deregistrationProtection"`
	ImageId                  *string               `xml:"imageId"`
	LaunchPermissions        []*LaunchPermission   `xml:"launchPermission>item"`
	ProductCodes             []*ProductCode        `xml:"productCodes>item"`
	BlockDeviceMappings      []*BlockDeviceMapping `xml:"blockDeviceMapping>item"`
}

// ImageCriterion is the structure of that name in the model.
type ImageCriterion struct {
	ImageProviders           []string                        `xml:"imageProviderSet>item"`
	MarketplaceProductCodes  []string                        `xml:"marketplaceProductCodeSet>item"`
	ImageNames               []string                        `xml:"imageNameSet>item"`
	DeprecationTimeCondition *DeprecationTimeCondition       `xml:"deprecationTimeCondition"`
	CreationDateCondition    *CreationDateCondition          `xml:"creationDateCondition"`
	ImageWatermarks          []*ImageWatermarkFilterResponse `xml:"imageWatermarkSet>item"`
}

// ImageCriterionRequest is the structure of that name in the model.
type ImageCriterionRequest struct {
	ImageProviders           []string `wire:"ImageProvider"`
	ImageNames               []string `wire:"ImageName"`
	DeprecationTimeCondition *DeprecationTimeConditionRequest
	CreationDateCondition    *CreationDateConditionRequest
}

// ImageDiskContainer is the structure of that name in the model.
type ImageDiskContainer struct {
	Description *string
	DeviceName  *string
	Format      *string
	SnapshotId  *string
	Url         *string
	UserBucket  *UserBucket
}

// ImageRecycleBinInfo is the structure of that name in the model.
type ImageRecycleBinInfo struct {
	ImageId             *string    `xml:"imageId"`
	Name                *string    `xml:"name"`
	Description         *string    `xml:"description"`
	RecycleBinEnterTime *time.Time `xml:"recycleBinEnterTime"`
	RecycleBinExitTime  *time.Time `xml:"recycleBinExitTime"`
}

// ImageWatermark is the structure of that name in the model.
type ImageWatermark struct {
	WatermarkKey            *string    `xml:"watermarkKey"`
	SourceImageRegion       *string    `xml:"sourceImageRegion"`
	SourceImageId           *string    `xml:"sourceImageId"`
	SourceImageCreationTime *time.Time `xml:"sourceImageCreationTime"`
	WatermarkCreationTime   *time.Time `xml:"watermarkCreationTime"`
}

// ImageWatermarkFilterResponse is the structure of that name in the model.
type ImageWatermarkFilterResponse struct {
	WatermarkKey                       *string `xml:"watermarkKey"`
	SourceImageRegion                  *string `xml:"sourceImageRegion"`
	MaximumDaysSinceSourceImageCreated *int64  `xml:"maximumDaysSinceSourceImageCreated"`
	MaximumDaysSinceWatermarkCreated   *int64  `xml:"maximumDaysSinceWatermarkCreated"`
}

// ImportClientVpnClientCertificateRevocationListRequest is the structure of that name in the model.
type ImportClientVpnClientCertificateRevocationListRequest struct {
	ClientVpnEndpointId       *string
	CertificateRevocationList *string
	DryRun                    *bool
}

// ImportClientVpnClientCertificateRevocationListResult is the structure of that name in the model.
type ImportClientVpnClientCertificateRevocationListResult struct {
	Return *bool `xml:"return"`
}

// ImportImageLicenseConfigurationRequest is the structure of that name in the model.
type ImportImageLicenseConfigurationRequest struct {
	LicenseConfigurationArn *string
}

// ImportImageLicenseConfigurationResponse is the structure of that name in the model.
type ImportImageLicenseConfigurationResponse struct {
	LicenseConfigurationArn *string `xml:"licenseConfigurationArn"`
}

// ImportImageRequest is the structure of that name in the model.
type ImportImageRequest struct {
	Architecture          *string
	ClientData            *ClientData
	ClientToken           *string
	Description           *string
	DiskContainers        []*ImageDiskContainer `wire:"DiskContainer"`
	DryRun                *bool
	Encrypted             *bool
	Hypervisor            *string
	KmsKeyId              *string
	LicenseType           *string
	Platform              *string
	RoleName              *string
	LicenseSpecifications []*ImportImageLicenseConfigurationRequest
	TagSpecifications     []*TagSpecification `wire:"TagSpecification"`
	UsageOperation        *string
	BootMode              *string
}

// ImportImageResult is the structure of that name in the model.
type ImportImageResult struct {
	Architecture          *string                                    `xml:"architecture"`
	Description           *string                                    `xml:"description"`
	Encrypted             *bool                                      `xml:"encrypted"`
	Hypervisor            *string                                    `xml:"hypervisor"`
	ImageId               *string                                    `xml:"imageId"`
	ImportTaskId          *string                                    `xml:"importTaskId"`
	KmsKeyId              *string                                    `xml:"kmsKeyId"`
	LicenseType           *string                                    `xml:"licenseType"`
	Platform              *string                                    `xml:"platform"`
	Progress              *string                                    `xml:"progress"`
	SnapshotDetails       []*SnapshotDetail                          `xml:"snapshotDetailSet>item"`
	Status                *string                                    `xml:"status"`
	StatusMessage         *string                                    `xml:"statusMessage"`
	LicenseSpecifications []*ImportImageLicenseConfigurationResponse `xml:"licenseSpecifications>item"`
	Tags                  []*Tag                                     `xml:"tagSet>item"`
	UsageOperation        *string                                    `xml:"usageOperation"`
}

// ImportImageTask is the structure of that name in the model.
type ImportImageTask struct {
	Architecture          *string                                    `xml:"architecture"`
	Description           *string                                    `xml:"description"`
	Encrypted             *bool                                      `xml:"encrypted"`
	Hypervisor            *string                                    `xml:"hypervisor"`
	ImageId               *string                                    `xml:"imageId"`
	ImportTaskId          *string                                    `xml:"importTaskId"`
	KmsKeyId              *string                                    `xml:"kmsKeyId"`
	LicenseType           *string                                    `xml:"licenseType"`
	Platform              *string                                    `xml:"platform"`
	Progress              *string                                    `xml:"progress"`
	SnapshotDetails       []*SnapshotDetail                          `xml:"snapshotDetailSet>item"`
	Status                *string                                    `xml:"status"`
	StatusMessage         *string                                    `xml:"statusMessage"`
	Tags                  []*Tag                                     `xml:"tagSet>item"`
	LicenseSpecifications []*ImportImageLicenseConfigurationResponse `xml:"licenseSpecifications>item"`
	UsageOperation        *string                                    `xml:"usageOperation"`
	BootMode              *string                                    `xml:"bootMode"`
}

// ImportKeyPairRequest is the structure of that name in the model.
type ImportKeyPairRequest struct {
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
	DryRun            *bool
	KeyName           *string
	PublicKeyMaterial []byte
}

// ImportKeyPairResult is the structure of that name in the model.
type ImportKeyPairResult struct {
	KeyFingerprint *string `xml:"keyFingerprint"`
	KeyName        *string `xml:"keyName"`
	KeyPairId      *string `xml:"keyPairId"`
	Tags           []*Tag  `xml:"tagSet>item"`
}

// ImportSnapshotRequest is the structure of that name in the model.
type ImportSnapshotRequest struct {
	ClientData        *ClientData
	ClientToken       *string
	Description       *string
	DiskContainer     *SnapshotDiskContainer
	DryRun            *bool
	Encrypted         *bool
	KmsKeyId          *string
	RoleName          *string
	TagSpecifications []*TagSpecification `wire:"TagSpecification"`
}

// ImportSnapshotResult is the structure of that name in the model.
type ImportSnapshotResult struct {
	Description        *string             `xml:"description"`
	ImportTaskId       *string             `xml:"importTaskId"`
	SnapshotTaskDetail *SnapshotTaskDetail `xml:"snapshotTaskDetail"`
	Tags               []*Tag              `xml:"tagSet>item"`
}

// ImportSnapshotTask is the structure of that name in the model.
type ImportSnapshotTask struct {
	Description        *string             `xml:"description"`
	ImportTaskId       *string             `xml:"importTaskId"`
	SnapshotTaskDetail *SnapshotTaskDetail `xml:"snapshotTaskDetail"`
	Tags               []*Tag              `xml:"tagSet>item"`
}

// InferenceAcceleratorInfo is the structure of that name in the model.
type InferenceAcceleratorInfo struct {
	Accelerators              []*InferenceDeviceInfo `xml:"accelerators>member"`
	TotalInferenceMemoryInMiB *int64                 `xml:"totalInferenceMemoryInMiB"`
}

// InferenceDeviceInfo is the structure of that name in the model.
type InferenceDeviceInfo struct {
	Count        *int64                     `xml:"count"`
	Name         *string                    `xml:"name"`
	Manufacturer *string                    `xml:"manufacturer"`
	MemoryInfo   *InferenceDeviceMemoryInfo `xml:"memoryInfo"`
}

// InferenceDeviceMemoryInfo is the structure of that name in the model.
type InferenceDeviceMemoryInfo struct {
	SizeInMiB *int64 `xml:"sizeInMiB"`
}

// InitializationStatusDetails is the structure of that name in the model.
type InitializationStatusDetails struct {
	InitializationType               *string `xml:"initializationType"`
	Progress                         *int64  `xml:"progress"`
	EstimatedTimeToCompleteInSeconds *int64  `xml:"estimatedTimeToCompleteInSeconds"`
}

// Instance is the structure of that name in the model.
type Instance struct {
	Architecture                            *string                                   `xml:"architecture"`
	BlockDeviceMappings                     []*InstanceBlockDeviceMapping             `xml:"blockDeviceMapping>item"`
	ClientToken                             *string                                   `xml:"clientToken"`
	EbsOptimized                            *bool                                     `xml:"ebsOptimized"`
	EnaSupport                              *bool                                     `xml:"enaSupport"`
	Hypervisor                              *string                                   `xml:"hypervisor"`
	IamInstanceProfile                      *IamInstanceProfile                       `xml:"iamInstanceProfile"`
	InstanceLifecycle                       *string                                   `xml:"instanceLifecycle"`
	ElasticGpuAssociations                  []*ElasticGpuAssociation                  `xml:"elasticGpuAssociationSet>item"`
	ElasticInferenceAcceleratorAssociations []*ElasticInferenceAcceleratorAssociation `xml:"elasticInferenceAcceleratorAssociationSet>item"`
	NetworkInterfaces                       []*InstanceNetworkInterface               `xml:"networkInterfaceSet>item"`
	OutpostArn                              *string                                   `xml:"outpostArn"`
	RootDeviceName                          *string                                   `xml:"rootDeviceName"`
	RootDeviceType                          *string                                   `xml:"rootDeviceType"`
	SecurityGroups                          []*GroupIdentifier                        `xml:"groupSet>item"`
	SourceDestCheck                         *bool                                     `xml:"sourceDestCheck"`
	SpotInstanceRequestId                   *string                                   `xml:"spotInstanceRequestId"`
	SriovNetSupport                         *string                                   `xml:"sriovNetSupport"`
	StateReason                             *StateReason                              `xml:"stateReason"`
	Tags                                    []*Tag                                    `xml:"tagSet>item"`
	VirtualizationType                      *string                                   `xml:"virtualizationType"`
	CpuOptions                              *CpuOptions                               `xml:"cpuOptions"`
	CapacityBlockId                         *string                                   `xml:"capacityBlockId"`
	CapacityReservationId                   *string                                   `xml:"capacityReservationId"`
	CapacityReservationSpecification        *CapacityReservationSpecificationResponse `xml:"capacityReservationSpecification"`
	HibernationOptions                      *HibernationOptions                       `xml:"hibernationOptions"`
	Licenses                                []*LicenseConfiguration                   `xml:"licenseSet>item"`
	MetadataOptions                         *InstanceMetadataOptionsResponse          `xml:"metadataOptions"`
	EnclaveOptions                          *EnclaveOptions                           `xml:"enclaveOptions"`
	BootMode                                *string                                   `xml:"bootMode"`
	PlatformDetails                         *string                                   `xml:"platformDetails"`
	UsageOperation                          *string                                   `xml:"usageOperation"`
	UsageOperationUpdateTime                *time.Time                                `xml:"usageOperationUpdateTime"`
	PrivateDnsNameOptions                   *PrivateDnsNameOptionsResponse            `xml:"privateDnsNameOptions"`
	Ipv6Address                             *string                                   `xml:"ipv6Address"`
	TpmSupport                              *string                                   `xml:"tpmSupport"`
	MaintenanceOptions                      *InstanceMaintenanceOptions               `xml:"maintenanceOptions"`
	CurrentInstanceBootMode                 *string                                   `xml:"currentInstanceBootMode"`
	NetworkPerformanceOptions               *InstanceNetworkPerformanceOptions        `xml:"networkPerformanceOptions"`
	Operator                                *OperatorResponse                         `xml:"operator"`
	SecondaryInterfaces                     []*InstanceSecondaryInterface             `xml:"secondaryInterfaceSet>item"`
	InstanceId                              *string                                   `xml:"instanceId"`
	ImageId                                 *string                                   `xml:"imageId"`
	State                                   *InstanceState                            `xml:"instanceState"`
	PrivateDnsName                          *string                                   `xml:"privateDnsName"`
	PublicDnsName                           *string                                   `xml:"dnsName"`
	StateTransitionReason                   *string                                   `xml:"reason"`
	KeyName                                 *string                                   `xml:"keyName"`
	AmiLaunchIndex                          *int64                                    `xml:"amiLaunchIndex"`
	ProductCodes                            []*ProductCode                            `xml:"productCodes>item"`
	InstanceType                            *string                                   `xml:"instanceType"`
	LaunchTime                              *time.Time                                `xml:"launchTime"`
	Placement                               *Placement                                `xml:"placement"`
	KernelId                                *string                                   `xml:"kernelId"`
	RamdiskId                               *string                                   `xml:"ramdiskId"`
	Platform                                *string                                   `xml:"platform"`
	Monitoring                              *Monitoring                               `xml:"monitoring"`
	SubnetId                                *string                                   `xml:"subnetId"`
	VpcId                                   *string                                   `xml:"vpcId"`
	PrivateIpAddress                        *string                                   `xml:"privateIpAddress"`
	PublicIpAddress                         *string                                   `xml:"ipAddress"`
}

// InstanceAttachmentEnaSrdSpecification is the structure of that name in the model.
type InstanceAttachmentEnaSrdSpecification struct {
	EnaSrdEnabled          *bool                                     `xml:"enaSrdEnabled"`
	EnaSrdUdpSpecification *InstanceAttachmentEnaSrdUdpSpecification `xml:"enaSrdUdpSpecification"`
}

// InstanceAttachmentEnaSrdUdpSpecification is the structure of that name in the model.
type InstanceAttachmentEnaSrdUdpSpecification struct {
	EnaSrdUdpEnabled *bool `xml:"enaSrdUdpEnabled"`
}

// InstanceAttribute is the structure of that name in the model.
type InstanceAttribute struct {
	BlockDeviceMappings               []*InstanceBlockDeviceMapping `xml:"blockDeviceMapping>item"`
	DisableApiTermination             *AttributeBooleanValue        `xml:"disableApiTermination"`
	EnaSupport                        *AttributeBooleanValue        `xml:"enaSupport"`
	EnclaveOptions                    *EnclaveOptions               `xml:"enclaveOptions"`
	EbsOptimized                      *AttributeBooleanValue        `xml:"ebsOptimized"`
	InstanceId                        *string                       `xml:"instanceId"`
	InstanceInitiatedShutdownBehavior *AttributeValue               `xml:"instanceInitiatedShutdownBehavior"`
	InstanceType                      *AttributeValue               `xml:"instanceType"`
	KernelId                          *AttributeValue               `xml:"kernel"`
	ProductCodes                      []*ProductCode                `xml:"productCodes>item"`
	RamdiskId                         *AttributeValue               `xml:"ramdisk"`
	RootDeviceName                    *AttributeValue               `xml:"rootDeviceName"`
	SourceDestCheck                   *AttributeBooleanValue        `xml:"sourceDestCheck"`
	SriovNetSupport                   *AttributeValue               `xml:"sriovNetSupport"`
	UserData                          *AttributeValue               `xml:"userData"`
	DisableApiStop                    *AttributeBooleanValue        `xml:"disableApiStop"`
	Groups                            []*GroupIdentifier            `xml:"groupSet>item"`
}

// InstanceBlockDeviceMapping is the structure of that name in the model.
type InstanceBlockDeviceMapping struct {
	DeviceName *string                 `xml:"deviceName"`
	Ebs        *EbsInstanceBlockDevice `xml:"ebs"`
}

// InstanceBlockDeviceMappingSpecification is the structure of that name in the model.
type InstanceBlockDeviceMappingSpecification struct {
	DeviceName  *string
	Ebs         *EbsInstanceBlockDeviceSpecification
	VirtualName *string
	NoDevice    *string
}

// InstanceCapacity is the structure of that name in the model.
type InstanceCapacity struct {
	AvailableCapacity *int64  `xml:"availableCapacity"`
	InstanceType      *string `xml:"instanceType"`
	TotalCapacity     *int64  `xml:"totalCapacity"`
}

// InstanceConnectEndpointDnsNames is the structure of that name in the model.
type InstanceConnectEndpointDnsNames struct {
	DnsName     *string `xml:"dnsName"`
	FipsDnsName *string `xml:"fipsDnsName"`
}

// InstanceConnectEndpointPublicDnsNames is the structure of that name in the model.
type InstanceConnectEndpointPublicDnsNames struct {
	Ipv4      *InstanceConnectEndpointDnsNames `xml:"ipv4"`
	Dualstack *InstanceConnectEndpointDnsNames `xml:"dualstack"`
}

// InstanceCreditSpecification is the structure of that name in the model.
type InstanceCreditSpecification struct {
	InstanceId *string `xml:"instanceId"`
	CpuCredits *string `xml:"cpuCredits"`
}

// InstanceCreditSpecificationRequest is the structure of that name in the model.
type InstanceCreditSpecificationRequest struct {
	InstanceId *string
	CpuCredits *string
}

// InstanceFamilyCreditSpecification is the structure of that name in the model.
type InstanceFamilyCreditSpecification struct {
	InstanceFamily *string `xml:"instanceFamily"`
	CpuCredits     *string `xml:"cpuCredits"`
}

// InstanceIpv4Prefix is the structure of that name in the model.
type InstanceIpv4Prefix struct {
	Ipv4Prefix *string `xml:"ipv4Prefix"`
}

// InstanceIpv6Address is the structure of that name in the model.
type InstanceIpv6Address struct {
	Ipv6Address   *string `xml:"ipv6Address"`
	IsPrimaryIpv6 *bool   `xml:"isPrimaryIpv6"`
}

// InstanceIpv6AddressRequest is the structure of that name in the model.
type InstanceIpv6AddressRequest struct {
	Ipv6Address *string
}

// InstanceIpv6Prefix is the structure of that name in the model.
type InstanceIpv6Prefix struct {
	Ipv6Prefix *string `xml:"ipv6Prefix"`
}

// InstanceMaintenanceOptions is the structure of that name in the model.
type InstanceMaintenanceOptions struct {
	AutoRecovery    *string `xml:"autoRecovery"`
	RebootMigration *string `xml:"rebootMigration"`
}

// InstanceMaintenanceOptionsRequest is the structure of that name in the model.
type InstanceMaintenanceOptionsRequest struct {
	AutoRecovery *string
}

// InstanceMarketOptionsRequest is the structure of that name in the model.
type InstanceMarketOptionsRequest struct {
	MarketType  *string
	SpotOptions *SpotMarketOptions
}

// InstanceMetadataDefaultsResponse is the structure of that name in the model.
type InstanceMetadataDefaultsResponse struct {
	HttpTokens              *string `xml:"httpTokens"`
	HttpPutResponseHopLimit *int64  `xml:"httpPutResponseHopLimit"`
	HttpEndpoint            *string `xml:"httpEndpoint"`
	InstanceMetadataTags    *string `xml:"instanceMetadataTags"`
	ManagedBy               *string `xml:"managedBy"`
	ManagedExceptionMessage *string `xml:"managedExceptionMessage"`
	HttpTokensEnforced      *string `xml:"httpTokensEnforced"`
}

// InstanceMetadataOptionsRequest is the structure of that name in the model.
type InstanceMetadataOptionsRequest struct {
	HttpTokens              *string
	HttpPutResponseHopLimit *int64
	HttpEndpoint            *string
	HttpProtocolIpv6        *string
	InstanceMetadataTags    *string
}

// InstanceMetadataOptionsResponse is the structure of that name in the model.
type InstanceMetadataOptionsResponse struct {
	State                   *string `xml:"state"`
	HttpTokens              *string `xml:"httpTokens"`
	HttpPutResponseHopLimit *int64  `xml:"httpPutResponseHopLimit"`
	HttpEndpoint            *string `xml:"httpEndpoint"`
	HttpProtocolIpv6        *string `xml:"httpProtocolIpv6"`
	InstanceMetadataTags    *string `xml:"instanceMetadataTags"`
}

// InstanceMonitoring is the structure of that name in the model.
type InstanceMonitoring struct {
	InstanceId *string     `xml:"instanceId"`
	Monitoring *Monitoring `xml:"monitoring"`
}

// InstanceNetworkInterface is the structure of that name in the model.
type InstanceNetworkInterface struct {
	Association                     *InstanceNetworkInterfaceAssociation     `xml:"association"`
	Attachment                      *InstanceNetworkInterfaceAttachment      `xml:"attachment"`
	Description                     *string                                  `xml:"description"`
	Groups                          []*GroupIdentifier                       `xml:"groupSet>item"`
	Ipv6Addresses                   []*InstanceIpv6Address                   `xml:"ipv6AddressesSet>item"`
	MacAddress                      *string                                  `xml:"macAddress"`
	NetworkInterfaceId              *string                                  `xml:"networkInterfaceId"`
	OwnerId                         *string                                  `xml:"ownerId"`
	PrivateDnsName                  *string                                  `xml:"privateDnsName"`
	PrivateIpAddress                *string                                  `xml:"privateIpAddress"`
	PrivateIpAddresses              []*InstancePrivateIpAddress              `xml:"privateIpAddressesSet>item"`
	SourceDestCheck                 *bool                                    `xml:"sourceDestCheck"`
	Status                          *string                                  `xml:"status"`
	SubnetId                        *string                                  `xml:"subnetId"`
	VpcId                           *string                                  `xml:"vpcId"`
	InterfaceType                   *string                                  `xml:"interfaceType"`
	Ipv4Prefixes                    []*InstanceIpv4Prefix                    `xml:"ipv4PrefixSet>item"`
	Ipv6Prefixes                    []*InstanceIpv6Prefix                    `xml:"ipv6PrefixSet>item"`
	ConnectionTrackingConfiguration *ConnectionTrackingSpecificationResponse `xml:"connectionTrackingConfiguration"`
	Operator                        *OperatorResponse                        `xml:"operator"`
}

// InstanceNetworkInterfaceAssociation is the structure of that name in the model.
type InstanceNetworkInterfaceAssociation struct {
	CarrierIp       *string `xml:"carrierIp"`
	CustomerOwnedIp *string `xml:"customerOwnedIp"`
	IpOwnerId       *string `xml:"ipOwnerId"`
	PublicDnsName   *string `xml:"publicDnsName"`
	PublicIp        *string `xml:"publicIp"`
}

// InstanceNetworkInterfaceAttachment is the structure of that name in the model.
type InstanceNetworkInterfaceAttachment struct {
	AttachTime          *time.Time                             `xml:"attachTime"`
	AttachmentId        *string                                `xml:"attachmentId"`
	DeleteOnTermination *bool                                  `xml:"deleteOnTermination"`
	DeviceIndex         *int64                                 `xml:"deviceIndex"`
	Status              *string                                `xml:"status"`
	NetworkCardIndex    *int64                                 `xml:"networkCardIndex"`
	EnaSrdSpecification *InstanceAttachmentEnaSrdSpecification `xml:"enaSrdSpecification"`
	EnaQueueCount       *int64                                 `xml:"enaQueueCount"`
}

// InstanceNetworkInterfaceSpecification is the structure of that name in the model.
type InstanceNetworkInterfaceSpecification struct {
	AssociatePublicIpAddress        *bool                                   `xml:"associatePublicIpAddress"`
	DeleteOnTermination             *bool                                   `xml:"deleteOnTermination"`
	Description                     *string                                 `xml:"description"`
	DeviceIndex                     *int64                                  `xml:"deviceIndex"`
	Groups                          []string                                `xml:"SecurityGroupId>SecurityGroupId" wire:"SecurityGroupId"`
	Ipv6AddressCount                *int64                                  `xml:"ipv6AddressCount"`
	Ipv6Addresses                   []*InstanceIpv6Address                  `xml:"ipv6AddressesSet>item"`
	NetworkInterfaceId              *string                                 `xml:"networkInterfaceId"`
	PrivateIpAddress                *string                                 `xml:"privateIpAddress"`
	PrivateIpAddresses              []*PrivateIpAddressSpecification        `xml:"privateIpAddressesSet>item"`
	SecondaryPrivateIpAddressCount  *int64                                  `xml:"secondaryPrivateIpAddressCount"`
	SubnetId                        *string                                 `xml:"subnetId"`
	AssociateCarrierIpAddress       *bool                                   `xml:"AssociateCarrierIpAddress"`
	InterfaceType                   *string                                 `xml:"InterfaceType"`
	NetworkCardIndex                *int64                                  `xml:"NetworkCardIndex"`
	Ipv4Prefixes                    []*Ipv4PrefixSpecificationRequest       `xml:"Ipv4Prefix>item" wire:"Ipv4Prefix"`
	Ipv4PrefixCount                 *int64                                  `xml:"Ipv4PrefixCount"`
	Ipv6Prefixes                    []*Ipv6PrefixSpecificationRequest       `xml:"Ipv6Prefix>item" wire:"Ipv6Prefix"`
	Ipv6PrefixCount                 *int64                                  `xml:"Ipv6PrefixCount"`
	PrimaryIpv6                     *bool                                   `xml:"PrimaryIpv6"`
	EnaSrdSpecification             *EnaSrdSpecificationRequest             `xml:"EnaSrdSpecification"`
	ConnectionTrackingSpecification *ConnectionTrackingSpecificationRequest `xml:"ConnectionTrackingSpecification"`
	EnaQueueCount                   *int64                                  `xml:"EnaQueueCount"`
}

// InstanceNetworkPerformanceOptions is the structure of that name in the model.
type InstanceNetworkPerformanceOptions struct {
	BandwidthWeighting *string `xml:"bandwidthWeighting"`
}

// InstancePrivateIpAddress is the structure of that name in the model.
type InstancePrivateIpAddress struct {
	Association      *InstanceNetworkInterfaceAssociation `xml:"association"`
	Primary          *bool                                `xml:"primary"`
	PrivateDnsName   *string                              `xml:"privateDnsName"`
	PrivateIpAddress *string                              `xml:"privateIpAddress"`
}

// InstanceRequirements is the structure of that name in the model.
type InstanceRequirements struct {
	VCpuCount                                      *VCpuCountRange             `xml:"vCpuCount"`
	MemoryMiB                                      *MemoryMiB                  `xml:"memoryMiB"`
	CpuManufacturers                               []string                    `xml:"cpuManufacturerSet>item" wire:"CpuManufacturerSet"`
	MemoryGiBPerVCpu                               *MemoryGiBPerVCpu           `xml:"memoryGiBPerVCpu"`
	ExcludedInstanceTypes                          []string                    `xml:"excludedInstanceTypeSet>item" wire:"ExcludedInstanceTypeSet"`
	InstanceGenerations                            []string                    `xml:"instanceGenerationSet>item" wire:"InstanceGenerationSet"`
	SpotMaxPricePercentageOverLowestPrice          *int64                      `xml:"spotMaxPricePercentageOverLowestPrice"`
	OnDemandMaxPricePercentageOverLowestPrice      *int64                      `xml:"onDemandMaxPricePercentageOverLowestPrice"`
	BareMetal                                      *string                     `xml:"bareMetal"`
	BurstablePerformance                           *string                     `xml:"burstablePerformance"`
	RequireHibernateSupport                        *bool                       `xml:"requireHibernateSupport"`
	NetworkInterfaceCount                          *NetworkInterfaceCount      `xml:"networkInterfaceCount"`
	LocalStorage                                   *string                     `xml:"localStorage"`
	LocalStorageTypes                              []string                    `xml:"localStorageTypeSet>item" wire:"LocalStorageTypeSet"`
	TotalLocalStorageGB                            *TotalLocalStorageGB        `xml:"totalLocalStorageGB"`
	BaselineEbsBandwidthMbps                       *BaselineEbsBandwidthMbps   `xml:"baselineEbsBandwidthMbps"`
	AcceleratorTypes                               []string                    `xml:"acceleratorTypeSet>item" wire:"AcceleratorTypeSet"`
	AcceleratorCount                               *AcceleratorCount           `xml:"acceleratorCount"`
	AcceleratorManufacturers                       []string                    `xml:"acceleratorManufacturerSet>item" wire:"AcceleratorManufacturerSet"`
	AcceleratorNames                               []string                    `xml:"acceleratorNameSet>item" wire:"AcceleratorNameSet"`
	AcceleratorTotalMemoryMiB                      *AcceleratorTotalMemoryMiB  `xml:"acceleratorTotalMemoryMiB"`
	NetworkBandwidthGbps                           *NetworkBandwidthGbps       `xml:"networkBandwidthGbps"`
	AllowedInstanceTypes                           []string                    `xml:"allowedInstanceTypeSet>item" wire:"AllowedInstanceTypeSet"`
	MaxSpotPriceAsPercentageOfOptimalOnDemandPrice *int64                      `xml:"maxSpotPriceAsPercentageOfOptimalOnDemandPrice"`
	BaselinePerformanceFactors                     *BaselinePerformanceFactors `xml:"baselinePerformanceFactors"`
	RequireEncryptionInTransit                     *bool                       `xml:"requireEncryptionInTransit"`
}

// InstanceRequirementsRequest is the structure of that name in the model.
type InstanceRequirementsRequest struct {
	VCpuCount                                      *VCpuCountRangeRequest
	MemoryMiB                                      *MemoryMiBRequest
	CpuManufacturers                               []string `wire:"CpuManufacturer"`
	MemoryGiBPerVCpu                               *MemoryGiBPerVCpuRequest
	ExcludedInstanceTypes                          []string `wire:"ExcludedInstanceType"`
	InstanceGenerations                            []string `wire:"InstanceGeneration"`
	SpotMaxPricePercentageOverLowestPrice          *int64
	OnDemandMaxPricePercentageOverLowestPrice      *int64
	BareMetal                                      *string
	BurstablePerformance                           *string
	RequireHibernateSupport                        *bool
	NetworkInterfaceCount                          *NetworkInterfaceCountRequest
	LocalStorage                                   *string
	LocalStorageTypes                              []string `wire:"LocalStorageType"`
	TotalLocalStorageGB                            *TotalLocalStorageGBRequest
	BaselineEbsBandwidthMbps                       *BaselineEbsBandwidthMbpsRequest
	AcceleratorTypes                               []string `wire:"AcceleratorType"`
	AcceleratorCount                               *AcceleratorCountRequest
	AcceleratorManufacturers                       []string `wire:"AcceleratorManufacturer"`
	AcceleratorNames                               []string `wire:"AcceleratorName"`
	AcceleratorTotalMemoryMiB                      *AcceleratorTotalMemoryMiBRequest
	NetworkBandwidthGbps                           *NetworkBandwidthGbpsRequest
	AllowedInstanceTypes                           []string `wire:"AllowedInstanceType"`
	MaxSpotPriceAsPercentageOfOptimalOnDemandPrice *int64
	BaselinePerformanceFactors                     *BaselinePerformanceFactorsRequest
	RequireEncryptionInTransit                     *bool
}

// InstanceSecondaryInterface is the structure of that name in the model.
type InstanceSecondaryInterface struct {
	Attachment           *InstanceSecondaryInterfaceAttachment         `xml:"attachment"`
	MacAddress           *string                                       `xml:"macAddress"`
	SecondaryInterfaceId *string                                       `xml:"secondaryInterfaceId"`
	OwnerId              *string                                       `xml:"ownerId"`
	PrivateIpAddresses   []*InstanceSecondaryInterfacePrivateIpAddress `xml:"privateIpAddressSet>item"`
	SourceDestCheck      *bool                                         `xml:"sourceDestCheck"`
	Status               *string                                       `xml:"status"`
	SecondarySubnetId    *string                                       `xml:"secondarySubnetId"`
	SecondaryNetworkId   *string                                       `xml:"secondaryNetworkId"`
	InterfaceType        *string                                       `xml:"interfaceType"`
}

// InstanceSecondaryInterfaceAttachment is the structure of that name in the model.
type InstanceSecondaryInterfaceAttachment struct {
	AttachTime          *time.Time `xml:"attachTime"`
	AttachmentId        *string    `xml:"attachmentId"`
	DeleteOnTermination *bool      `xml:"deleteOnTermination"`
	DeviceIndex         *int64     `xml:"deviceIndex"`
	Status              *string    `xml:"status"`
	NetworkCardIndex    *int64     `xml:"networkCardIndex"`
}

// InstanceSecondaryInterfacePrivateIpAddress is the structure of that name in the model.
type InstanceSecondaryInterfacePrivateIpAddress struct {
	PrivateIpAddress *string `xml:"privateIpAddress"`
}

// InstanceSpecification is the structure of that name in the model.
type InstanceSpecification struct {
	InstanceId           *string
	ExcludeBootVolume    *bool
	ExcludeDataVolumeIds []string `wire:"ExcludeDataVolumeId"`
}

// InstanceState is the structure of that name in the model.
type InstanceState struct {
	Code *int64  `xml:"code"`
	Name *string `xml:"name"`
}

// InstanceStateChange is the structure of that name in the model.
type InstanceStateChange struct {
	InstanceId    *string        `xml:"instanceId"`
	CurrentState  *InstanceState `xml:"currentState"`
	PreviousState *InstanceState `xml:"previousState"`
}

// InstanceStatus is the structure of that name in the model.
type InstanceStatus struct {
	AvailabilityZone   *string                   `xml:"availabilityZone"`
	AvailabilityZoneId *string                   `xml:"availabilityZoneId"`
	OutpostArn         *string                   `xml:"outpostArn"`
	Operator           *OperatorResponse         `xml:"operator"`
	Events             []*InstanceStatusEvent    `xml:"eventsSet>item"`
	InstanceId         *string                   `xml:"instanceId"`
	InstanceState      *InstanceState            `xml:"instanceState"`
	InstanceStatus     *InstanceStatusSummary    `xml:"instanceStatus"`
	SystemStatus       *InstanceStatusSummary    `xml:"systemStatus"`
	AttachedEbsStatus  *EbsStatusSummary         `xml:"attachedEbsStatus"`
	ApplicationStatus  *ApplicationStatusSummary `xml:"applicationStatus"`
}

// InstanceStatusDetails is the structure of that name in the model.
type InstanceStatusDetails struct {
	ImpairedSince *time.Time `xml:"impairedSince"`
	Name          *string    `xml:"name"`
	Status        *string    `xml:"status"`
}

// InstanceStatusEvent is the structure of that name in the model.
type InstanceStatusEvent struct {
	InstanceEventId   *string    `xml:"instanceEventId"`
	Code              *string    `xml:"code"`
	Description       *string    `xml:"description"`
	NotAfter          *time.Time `xml:"notAfter"`
	NotBefore         *time.Time `xml:"notBefore"`
	NotBeforeDeadline *time.Time `xml:"notBeforeDeadline"`
}

// InstanceStatusSummary is the structure of that name in the model.
type InstanceStatusSummary struct {
	Details []*InstanceStatusDetails `xml:"details>item"`
	Status  *string                  `xml:"status"`
}

// InstanceStorageInfo is the structure of that name in the model.
type InstanceStorageInfo struct {
	TotalSizeInGB     *int64      `xml:"totalSizeInGB"`
	Disks             []*DiskInfo `xml:"disks>item"`
	NvmeSupport       *string     `xml:"nvmeSupport"`
	EncryptionSupport *string     `xml:"encryptionSupport"`
}

// InstanceTopology is the structure of that name in the model.
type InstanceTopology struct {
	InstanceId       *string  `xml:"instanceId"`
	InstanceType     *string  `xml:"instanceType"`
	GroupName        *string  `xml:"groupName"`
	NetworkNodes     []string `xml:"networkNodeSet>item"`
	AvailabilityZone *string  `xml:"availabilityZone"`
	ZoneId           *string  `xml:"zoneId"`
	CapacityBlockId  *string  `xml:"capacityBlockId"`
}

// InstanceTypeInfo is the structure of that name in the model.
type InstanceTypeInfo struct {
	InstanceType                  *string                   `xml:"instanceType"`
	CurrentGeneration             *bool                     `xml:"currentGeneration"`
	FreeTierEligible              *bool                     `xml:"freeTierEligible"`
	SupportedUsageClasses         []string                  `xml:"supportedUsageClasses>item"`
	SupportedRootDeviceTypes      []string                  `xml:"supportedRootDeviceTypes>item"`
	SupportedVirtualizationTypes  []string                  `xml:"supportedVirtualizationTypes>item"`
	BareMetal                     *bool                     `xml:"bareMetal"`
	Hypervisor                    *string                   `xml:"hypervisor"`
	ProcessorInfo                 *ProcessorInfo            `xml:"processorInfo"`
	VCpuInfo                      *VCpuInfo                 `xml:"vCpuInfo"`
	MemoryInfo                    *MemoryInfo               `xml:"memoryInfo"`
	InstanceStorageSupported      *bool                     `xml:"instanceStorageSupported"`
	InstanceStorageInfo           *InstanceStorageInfo      `xml:"instanceStorageInfo"`
	EbsInfo                       *EbsInfo                  `xml:"ebsInfo"`
	NetworkInfo                   *NetworkInfo              `xml:"networkInfo"`
	GpuInfo                       *GpuInfo                  `xml:"gpuInfo"`
	FpgaInfo                      *FpgaInfo                 `xml:"fpgaInfo"`
	PlacementGroupInfo            *PlacementGroupInfo       `xml:"placementGroupInfo"`
	InferenceAcceleratorInfo      *InferenceAcceleratorInfo `xml:"inferenceAcceleratorInfo"`
	HibernationSupported          *bool                     `xml:"hibernationSupported"`
	BurstablePerformanceSupported *bool                     `xml:"burstablePerformanceSupported"`
	DedicatedHostsSupported       *bool                     `xml:"dedicatedHostsSupported"`
	AutoRecoverySupported         *bool                     `xml:"autoRecoverySupported"`
	SupportedBootModes            []string                  `xml:"supportedBootModes>item"`
	NitroEnclavesSupport          *string                   `xml:"nitroEnclavesSupport"`
	NitroTpmSupport               *string                   `xml:"nitroTpmSupport"`
	NitroTpmInfo                  *NitroTpmInfo             `xml:"nitroTpmInfo"`
	MediaAcceleratorInfo          *MediaAcceleratorInfo     `xml:"mediaAcceleratorInfo"`
	NeuronInfo                    *NeuronInfo               `xml:"neuronInfo"`
	PhcSupport                    *string                   `xml:"phcSupport"`
	RebootMigrationSupport        *string                   `xml:"rebootMigrationSupport"`
	SupportedInRegion             *bool                     `xml:"supportedInRegion"`
}

// InstanceTypeInfoFromInstanceRequirements is the structure of that name in the model.
type InstanceTypeInfoFromInstanceRequirements struct {
	InstanceType *string `xml:"instanceType"`
}

// InstanceTypeItem is the structure of that name in the model.
type InstanceTypeItem struct {
	InstanceType *string `xml:"instanceType"`
}

// InstanceTypeOffering is the structure of that name in the model.
type InstanceTypeOffering struct {
	InstanceType *string `xml:"instanceType"`
	LocationType *string `xml:"locationType"`
	Location     *string `xml:"location"`
}

// InstanceTypeSpecification is the structure of that name in the model.
type InstanceTypeSpecification struct {
	SupportedInstanceTypes   []*InstanceTypeItem `xml:"supportedInstanceTypeSet>item"`
	UnsupportedInstanceTypes []*InstanceTypeItem `xml:"unsupportedInstanceTypeSet>item"`
}

// InstanceUsage is the structure of that name in the model.
type InstanceUsage struct {
	AccountId         *string `xml:"accountId"`
	UsedInstanceCount *int64  `xml:"usedInstanceCount"`
}

// InternetGateway is the structure of that name in the model.
type InternetGateway struct {
	Attachments       []*InternetGatewayAttachment `xml:"attachmentSet>item"`
	InternetGatewayId *string                      `xml:"internetGatewayId"`
	OwnerId           *string                      `xml:"ownerId"`
	Tags              []*Tag                       `xml:"tagSet>item"`
}

// InternetGatewayAttachment is the structure of that name in the model.
type InternetGatewayAttachment struct {
	State *string `xml:"state"`
	VpcId *string `xml:"vpcId"`
}

// InterruptibleCapacityAllocation is the structure of that name in the model.
type InterruptibleCapacityAllocation struct {
	InstanceCount                      *int64  `xml:"instanceCount"`
	TargetInstanceCount                *int64  `xml:"targetInstanceCount"`
	Status                             *string `xml:"status"`
	InterruptibleCapacityReservationId *string `xml:"interruptibleCapacityReservationId"`
	InterruptionType                   *string `xml:"interruptionType"`
	ZeroSizePreference                 *string `xml:"zeroSizePreference"`
}

// InterruptionInfo is the structure of that name in the model.
type InterruptionInfo struct {
	SourceCapacityReservationId *string `xml:"sourceCapacityReservationId"`
	InterruptionType            *string `xml:"interruptionType"`
}

// IpPermission is the structure of that name in the model.
type IpPermission struct {
	IpProtocol       *string            `xml:"ipProtocol"`
	FromPort         *int64             `xml:"fromPort"`
	ToPort           *int64             `xml:"toPort"`
	UserIdGroupPairs []*UserIdGroupPair `xml:"groups>item" wire:"Groups"`
	IpRanges         []*IpRange         `xml:"ipRanges>item"`
	Ipv6Ranges       []*Ipv6Range       `xml:"ipv6Ranges>item"`
	PrefixListIds    []*PrefixListId    `xml:"prefixListIds>item"`
}

// IpRange is the structure of that name in the model.
type IpRange struct {
	Description *string `xml:"description"`
	CidrIp      *string `xml:"cidrIp"`
}

// Ipv4PrefixSpecification is the structure of that name in the model.
type Ipv4PrefixSpecification struct {
	Ipv4Prefix *string `xml:"ipv4Prefix"`
}

// Ipv4PrefixSpecificationRequest is the structure of that name in the model.
type Ipv4PrefixSpecificationRequest struct {
	Ipv4Prefix *string `xml:"Ipv4Prefix"`
}

// Ipv4PrefixSpecificationResponse is the structure of that name in the model.
type Ipv4PrefixSpecificationResponse struct {
	Ipv4Prefix *string `xml:"ipv4Prefix"`
}

// Ipv6CidrAssociation is the structure of that name in the model.
type Ipv6CidrAssociation struct {
	Ipv6Cidr           *string `xml:"ipv6Cidr"`
	AssociatedResource *string `xml:"associatedResource"`
}

// Ipv6CidrBlock is the structure of that name in the model.
type Ipv6CidrBlock struct {
	Ipv6CidrBlock *string `xml:"ipv6CidrBlock"`
}

// Ipv6Pool is the structure of that name in the model.
type Ipv6Pool struct {
	PoolId         *string          `xml:"poolId"`
	Description    *string          `xml:"description"`
	PoolCidrBlocks []*PoolCidrBlock `xml:"poolCidrBlockSet>item"`
	Tags           []*Tag           `xml:"tagSet>item"`
}

// Ipv6PrefixSpecification is the structure of that name in the model.
type Ipv6PrefixSpecification struct {
	Ipv6Prefix *string `xml:"ipv6Prefix"`
}

// Ipv6PrefixSpecificationRequest is the structure of that name in the model.
type Ipv6PrefixSpecificationRequest struct {
	Ipv6Prefix *string `xml:"Ipv6Prefix"`
}

// Ipv6PrefixSpecificationResponse is the structure of that name in the model.
type Ipv6PrefixSpecificationResponse struct {
	Ipv6Prefix *string `xml:"ipv6Prefix"`
}

// Ipv6Range is the structure of that name in the model.
type Ipv6Range struct {
	Description *string `xml:"description"`
	CidrIpv6    *string `xml:"cidrIpv6"`
}

// KeyPair is the structure of that name in the model.
type KeyPair struct {
	KeyPairId      *string `xml:"keyPairId"`
	Tags           []*Tag  `xml:"tagSet>item"`
	KeyName        *string `xml:"keyName"`
	KeyFingerprint *string `xml:"keyFingerprint"`
	KeyMaterial    *string `xml:"keyMaterial"`
}

// KeyPairInfo is the structure of that name in the model.
type KeyPairInfo struct {
	KeyPairId      *string    `xml:"keyPairId"`
	KeyType        *string    `xml:"keyType"`
	Tags           []*Tag     `xml:"tagSet>item"`
	PublicKey      *string    `xml:"publicKey"`
	CreateTime     *time.Time `xml:"createTime"`
	KeyName        *string    `xml:"keyName"`
	KeyFingerprint *string    `xml:"keyFingerprint"`
}

// LastError is the structure of that name in the model.
type LastError struct {
	Message *string `xml:"message"`
	Code    *string `xml:"code"`
}

// LaunchPermission is the structure of that name in the model.
type LaunchPermission struct {
	OrganizationArn       *string `xml:"organizationArn"`
	OrganizationalUnitArn *string `xml:"organizationalUnitArn"`
	UserId                *string `xml:"userId"`
	Group                 *string `xml:"group"`
}

// LaunchPermissionModifications is the structure of that name in the model.
type LaunchPermissionModifications struct {
	Add    []*LaunchPermission
	Remove []*LaunchPermission
}

// LaunchSpecification is the structure of that name in the model.
type LaunchSpecification struct {
	UserData            *string                                  `xml:"userData"`
	AddressingType      *string                                  `xml:"addressingType"`
	BlockDeviceMappings []*BlockDeviceMapping                    `xml:"blockDeviceMapping>item"`
	EbsOptimized        *bool                                    `xml:"ebsOptimized"`
	IamInstanceProfile  *IamInstanceProfileSpecification         `xml:"iamInstanceProfile"`
	ImageId             *string                                  `xml:"imageId"`
	InstanceType        *string                                  `xml:"instanceType"`
	KernelId            *string                                  `xml:"kernelId"`
	KeyName             *string                                  `xml:"keyName"`
	NetworkInterfaces   []*InstanceNetworkInterfaceSpecification `xml:"networkInterfaceSet>item"`
	Placement           *SpotPlacement                           `xml:"placement"`
	RamdiskId           *string                                  `xml:"ramdiskId"`
	SubnetId            *string                                  `xml:"subnetId"`
	SecurityGroups      []*GroupIdentifier                       `xml:"groupSet>item"`
	Monitoring          *RunInstancesMonitoringEnabled           `xml:"monitoring"`
}

// LaunchTemplate is the structure of that name in the model.
type LaunchTemplate struct {
	LaunchTemplateId     *string           `xml:"launchTemplateId"`
	LaunchTemplateName   *string           `xml:"launchTemplateName"`
	CreateTime           *time.Time        `xml:"createTime"`
	CreatedBy            *string           `xml:"createdBy"`
	DefaultVersionNumber *int64            `xml:"defaultVersionNumber"`
	LatestVersionNumber  *int64            `xml:"latestVersionNumber"`
	Tags                 []*Tag            `xml:"tagSet>item"`
	Operator             *OperatorResponse `xml:"operator"`
}

// LaunchTemplateAndOverridesResponse is the structure of that name in the model.
type LaunchTemplateAndOverridesResponse struct {
	LaunchTemplateSpecification *FleetLaunchTemplateSpecification `xml:"launchTemplateSpecification"`
	Overrides                   *FleetLaunchTemplateOverrides     `xml:"overrides"`
}

// LaunchTemplateBlockDeviceMapping is the structure of that name in the model.
type LaunchTemplateBlockDeviceMapping struct {
	DeviceName  *string                       `xml:"deviceName"`
	VirtualName *string                       `xml:"virtualName"`
	Ebs         *LaunchTemplateEbsBlockDevice `xml:"ebs"`
	NoDevice    *string                       `xml:"noDevice"`
}

// LaunchTemplateBlockDeviceMappingRequest is the structure of that name in the model.
type LaunchTemplateBlockDeviceMappingRequest struct {
	DeviceName  *string
	VirtualName *string
	Ebs         *LaunchTemplateEbsBlockDeviceRequest
	NoDevice    *string
}

// LaunchTemplateCapacityReservationSpecificationRequest is the structure of that name in the model.
type LaunchTemplateCapacityReservationSpecificationRequest struct {
	CapacityReservationPreference *string
	CapacityReservationTarget     *CapacityReservationTarget
}

// LaunchTemplateCapacityReservationSpecificationResponse is the structure of that name in the model.
type LaunchTemplateCapacityReservationSpecificationResponse struct {
	CapacityReservationPreference *string                            `xml:"capacityReservationPreference"`
	CapacityReservationTarget     *CapacityReservationTargetResponse `xml:"capacityReservationTarget"`
}

// LaunchTemplateConfig is the structure of that name in the model.
type LaunchTemplateConfig struct {
	LaunchTemplateSpecification *FleetLaunchTemplateSpecification `xml:"launchTemplateSpecification"`
	Overrides                   []*LaunchTemplateOverrides        `xml:"overrides>item"`
}

// LaunchTemplateCpuOptions is the structure of that name in the model.
type LaunchTemplateCpuOptions struct {
	CoreCount            *int64  `xml:"coreCount"`
	ThreadsPerCore       *int64  `xml:"threadsPerCore"`
	AmdSevSnp            *string `xml:"amdSevSnp"`
	NestedVirtualization *string `xml:"nestedVirtualization"`
}

// LaunchTemplateCpuOptionsRequest is the structure of that name in the model.
type LaunchTemplateCpuOptionsRequest struct {
	CoreCount            *int64
	ThreadsPerCore       *int64
	AmdSevSnp            *string
	NestedVirtualization *string
}

// LaunchTemplateEbsBlockDevice is the structure of that name in the model.
type LaunchTemplateEbsBlockDevice struct {
	Encrypted                *bool   `xml:"encrypted"`
	DeleteOnTermination      *bool   `xml:"deleteOnTermination"`
	Iops                     *int64  `xml:"iops"`
	KmsKeyId                 *string `xml:"kmsKeyId"`
	SnapshotId               *string `xml:"snapshotId"`
	VolumeSize               *int64  `xml:"volumeSize"`
	VolumeType               *string `xml:"volumeType"`
	Throughput               *int64  `xml:"throughput"`
	VolumeInitializationRate *int64  `xml:"volumeInitializationRate"`
	EbsCardIndex             *int64  `xml:"ebsCardIndex"`
}

// LaunchTemplateEbsBlockDeviceRequest is the structure of that name in the model.
type LaunchTemplateEbsBlockDeviceRequest struct {
	Encrypted                *bool
	DeleteOnTermination      *bool
	Iops                     *int64
	KmsKeyId                 *string
	SnapshotId               *string
	VolumeSize               *int64
	VolumeType               *string
	Throughput               *int64
	VolumeInitializationRate *int64
	EbsCardIndex             *int64
}

// LaunchTemplateElasticInferenceAccelerator is the structure of that name in the model.
type LaunchTemplateElasticInferenceAccelerator struct {
	Type  *string
	Count *int64
}

// LaunchTemplateElasticInferenceAcceleratorResponse is the structure of that name in the model.
type LaunchTemplateElasticInferenceAcceleratorResponse struct {
	Type  *string `xml:"type"`
	Count *int64  `xml:"count"`
}

// LaunchTemplateEnaSrdSpecification is the structure of that name in the model.
type LaunchTemplateEnaSrdSpecification struct {
	EnaSrdEnabled          *bool                                 `xml:"enaSrdEnabled"`
	EnaSrdUdpSpecification *LaunchTemplateEnaSrdUdpSpecification `xml:"enaSrdUdpSpecification"`
}

// LaunchTemplateEnaSrdUdpSpecification is the structure of that name in the model.
type LaunchTemplateEnaSrdUdpSpecification struct {
	EnaSrdUdpEnabled *bool `xml:"enaSrdUdpEnabled"`
}

// LaunchTemplateEnclaveOptions is the structure of that name in the model.
type LaunchTemplateEnclaveOptions struct {
	Enabled *bool `xml:"enabled"`
}

// LaunchTemplateEnclaveOptionsRequest is the structure of that name in the model.
type LaunchTemplateEnclaveOptionsRequest struct {
	Enabled *bool
}

// LaunchTemplateHibernationOptions is the structure of that name in the model.
type LaunchTemplateHibernationOptions struct {
	Configured *bool `xml:"configured"`
}

// LaunchTemplateHibernationOptionsRequest is the structure of that name in the model.
type LaunchTemplateHibernationOptionsRequest struct {
	Configured *bool
}

// LaunchTemplateIamInstanceProfileSpecification is the structure of that name in the model.
type LaunchTemplateIamInstanceProfileSpecification struct {
	Arn  *string `xml:"arn"`
	Name *string `xml:"name"`
}

// LaunchTemplateIamInstanceProfileSpecificationRequest is the structure of that name in the model.
type LaunchTemplateIamInstanceProfileSpecificationRequest struct {
	Arn  *string
	Name *string
}

// LaunchTemplateInstanceMaintenanceOptions is the structure of that name in the model.
type LaunchTemplateInstanceMaintenanceOptions struct {
	AutoRecovery *string `xml:"autoRecovery"`
}

// LaunchTemplateInstanceMaintenanceOptionsRequest is the structure of that name in the model.
type LaunchTemplateInstanceMaintenanceOptionsRequest struct {
	AutoRecovery *string
}

// LaunchTemplateInstanceMarketOptions is the structure of that name in the model.
type LaunchTemplateInstanceMarketOptions struct {
	MarketType  *string                          `xml:"marketType"`
	SpotOptions *LaunchTemplateSpotMarketOptions `xml:"spotOptions"`
}

// LaunchTemplateInstanceMarketOptionsRequest is the structure of that name in the model.
type LaunchTemplateInstanceMarketOptionsRequest struct {
	MarketType  *string
	SpotOptions *LaunchTemplateSpotMarketOptionsRequest
}

// LaunchTemplateInstanceMetadataOptions is the structure of that name in the model.
type LaunchTemplateInstanceMetadataOptions struct {
	State                   *string `xml:"state"`
	HttpTokens              *string `xml:"httpTokens"`
	HttpPutResponseHopLimit *int64  `xml:"httpPutResponseHopLimit"`
	HttpEndpoint            *string `xml:"httpEndpoint"`
	HttpProtocolIpv6        *string `xml:"httpProtocolIpv6"`
	InstanceMetadataTags    *string `xml:"instanceMetadataTags"`
}

// LaunchTemplateInstanceMetadataOptionsRequest is the structure of that name in the model.
type LaunchTemplateInstanceMetadataOptionsRequest struct {
	HttpTokens              *string
	HttpPutResponseHopLimit *int64
	HttpEndpoint            *string
	HttpProtocolIpv6        *string
	InstanceMetadataTags    *string
}

// LaunchTemplateInstanceNetworkInterfaceSpecification is the structure of that name in the model.
type LaunchTemplateInstanceNetworkInterfaceSpecification struct {
	AssociateCarrierIpAddress       *bool                              `xml:"associateCarrierIpAddress"`
	AssociatePublicIpAddress        *bool                              `xml:"associatePublicIpAddress"`
	DeleteOnTermination             *bool                              `xml:"deleteOnTermination"`
	Description                     *string                            `xml:"description"`
	DeviceIndex                     *int64                             `xml:"deviceIndex"`
	Groups                          []string                           `xml:"groupSet>groupId"`
	InterfaceType                   *string                            `xml:"interfaceType"`
	Ipv6AddressCount                *int64                             `xml:"ipv6AddressCount"`
	Ipv6Addresses                   []*InstanceIpv6Address             `xml:"ipv6AddressesSet>item"`
	NetworkInterfaceId              *string                            `xml:"networkInterfaceId"`
	PrivateIpAddress                *string                            `xml:"privateIpAddress"`
	PrivateIpAddresses              []*PrivateIpAddressSpecification   `xml:"privateIpAddressesSet>item"`
	SecondaryPrivateIpAddressCount  *int64                             `xml:"secondaryPrivateIpAddressCount"`
	SubnetId                        *string                            `xml:"subnetId"`
	NetworkCardIndex                *int64                             `xml:"networkCardIndex"`
	Ipv4Prefixes                    []*Ipv4PrefixSpecificationResponse `xml:"ipv4PrefixSet>item"`
	Ipv4PrefixCount                 *int64                             `xml:"ipv4PrefixCount"`
	Ipv6Prefixes                    []*Ipv6PrefixSpecificationResponse `xml:"ipv6PrefixSet>item"`
	Ipv6PrefixCount                 *int64                             `xml:"ipv6PrefixCount"`
	PrimaryIpv6                     *bool                              `xml:"primaryIpv6"`
	EnaSrdSpecification             *LaunchTemplateEnaSrdSpecification `xml:"enaSrdSpecification"`
	ConnectionTrackingSpecification *ConnectionTrackingSpecification   `xml:"connectionTrackingSpecification"`
	EnaQueueCount                   *int64                             `xml:"enaQueueCount"`
}

// LaunchTemplateInstanceNetworkInterfaceSpecificationRequest is the structure of that name in the model.
type LaunchTemplateInstanceNetworkInterfaceSpecificationRequest struct {
	AssociateCarrierIpAddress       *bool
	AssociatePublicIpAddress        *bool
	DeleteOnTermination             *bool
	Description                     *string
	DeviceIndex                     *int64
	Groups                          []string `wire:"SecurityGroupId"`
	InterfaceType                   *string
	Ipv6AddressCount                *int64
	Ipv6Addresses                   []*InstanceIpv6AddressRequest
	NetworkInterfaceId              *string
	PrivateIpAddress                *string
	PrivateIpAddresses              []*PrivateIpAddressSpecification
	SecondaryPrivateIpAddressCount  *int64
	SubnetId                        *string
	NetworkCardIndex                *int64
	Ipv4Prefixes                    []*Ipv4PrefixSpecificationRequest `wire:"Ipv4Prefix"`
	Ipv4PrefixCount                 *int64
	Ipv6Prefixes                    []*Ipv6PrefixSpecificationRequest `wire:"Ipv6Prefix"`
	Ipv6PrefixCount                 *int64
	PrimaryIpv6                     *bool
	EnaSrdSpecification             *EnaSrdSpecificationRequest
	ConnectionTrackingSpecification *ConnectionTrackingSpecificationRequest
	EnaQueueCount                   *int64
}

// LaunchTemplateInstanceSecondaryInterfaceSpecification is the structure of that name in the model.
type LaunchTemplateInstanceSecondaryInterfaceSpecification struct {
	DeleteOnTermination   *bool                                              `xml:"deleteOnTermination"`
	DeviceIndex           *int64                                             `xml:"deviceIndex"`
	PrivateIpAddresses    []*SecondaryInterfacePrivateIpAddressSpecification `xml:"privateIpAddressesSet>item"`
	PrivateIpAddressCount *int64                                             `xml:"privateIpAddressCount"`
	SecondarySubnetId     *string                                            `xml:"secondarySubnetId"`
	InterfaceType         *string                                            `xml:"interfaceType"`
	NetworkCardIndex      *int64                                             `xml:"networkCardIndex"`
}

// LaunchTemplateInstanceSecondaryInterfaceSpecificationRequest is the structure of that name in the model.
type LaunchTemplateInstanceSecondaryInterfaceSpecificationRequest struct {
	DeleteOnTermination   *bool
	DeviceIndex           *int64
	PrivateIpAddresses    []*SecondaryInterfacePrivateIpAddressSpecificationRequest `wire:"PrivateIpAddress"`
	PrivateIpAddressCount *int64
	SecondarySubnetId     *string
	InterfaceType         *string
	NetworkCardIndex      *int64
}

// LaunchTemplateLicenseConfiguration is the structure of that name in the model.
type LaunchTemplateLicenseConfiguration struct {
	LicenseConfigurationArn *string `xml:"licenseConfigurationArn"`
}

// LaunchTemplateLicenseConfigurationRequest is the structure of that name in the model.
type LaunchTemplateLicenseConfigurationRequest struct {
	LicenseConfigurationArn *string
}

// LaunchTemplateNetworkPerformanceOptions is the structure of that name in the model.
type LaunchTemplateNetworkPerformanceOptions struct {
	BandwidthWeighting *string `xml:"bandwidthWeighting"`
}

// LaunchTemplateNetworkPerformanceOptionsRequest is the structure of that name in the model.
type LaunchTemplateNetworkPerformanceOptionsRequest struct {
	BandwidthWeighting *string
}

// LaunchTemplateOverrides is the structure of that name in the model.
type LaunchTemplateOverrides struct {
	InstanceType         *string               `xml:"instanceType"`
	SpotPrice            *string               `xml:"spotPrice"`
	SubnetId             *string               `xml:"subnetId"`
	AvailabilityZone     *string               `xml:"availabilityZone"`
	WeightedCapacity     *float64              `xml:"weightedCapacity"`
	Priority             *float64              `xml:"priority"`
	InstanceRequirements *InstanceRequirements `xml:"instanceRequirements"`
	AvailabilityZoneId   *string               `xml:"availabilityZoneId"`
}

// LaunchTemplatePlacement is the structure of that name in the model.
type LaunchTemplatePlacement struct {
	AvailabilityZone     *string `xml:"availabilityZone"`
	AvailabilityZoneId   *string `xml:"availabilityZoneId"`
	Affinity             *string `xml:"affinity"`
	GroupName            *string `xml:"groupName"`
	HostId               *string `xml:"hostId"`
	Tenancy              *string `xml:"tenancy"`
	SpreadDomain         *string `xml:"spreadDomain"`
	HostResourceGroupArn *string `xml:"hostResourceGroupArn"`
	PartitionNumber      *int64  `xml:"partitionNumber"`
	GroupId              *string `xml:"groupId"`
}

// LaunchTemplatePlacementRequest is the structure of that name in the model.
type LaunchTemplatePlacementRequest struct {
	AvailabilityZone     *string
	AvailabilityZoneId   *string
	Affinity             *string
	GroupName            *string
	HostId               *string
	Tenancy              *string
	SpreadDomain         *string
	HostResourceGroupArn *string
	PartitionNumber      *int64
	GroupId              *string
}

// LaunchTemplatePrivateDnsNameOptions is the structure of that name in the model.
type LaunchTemplatePrivateDnsNameOptions struct {
	HostnameType                    *string `xml:"hostnameType"`
	EnableResourceNameDnsARecord    *bool   `xml:"enableResourceNameDnsARecord"`
	EnableResourceNameDnsAAAARecord *bool   `xml:"enableResourceNameDnsAAAARecord"`
}

// LaunchTemplatePrivateDnsNameOptionsRequest is the structure of that name in the model.
type LaunchTemplatePrivateDnsNameOptionsRequest struct {
	HostnameType                    *string
	EnableResourceNameDnsARecord    *bool
	EnableResourceNameDnsAAAARecord *bool
}

// LaunchTemplateSpecification is the structure of that name in the model.
type LaunchTemplateSpecification struct {
	LaunchTemplateId   *string
	LaunchTemplateName *string
	Version            *string
}

// LaunchTemplateSpotMarketOptions is the structure of that name in the model.
type LaunchTemplateSpotMarketOptions struct {
	MaxPrice                     *string    `xml:"maxPrice"`
	SpotInstanceType             *string    `xml:"spotInstanceType"`
	BlockDurationMinutes         *int64     `xml:"blockDurationMinutes"`
	ValidUntil                   *time.Time `xml:"validUntil"`
	InstanceInterruptionBehavior *string    `xml:"instanceInterruptionBehavior"`
}

// LaunchTemplateSpotMarketOptionsRequest is the structure of that name in the model.
type LaunchTemplateSpotMarketOptionsRequest struct {
	MaxPrice                     *string
	SpotInstanceType             *string
	BlockDurationMinutes         *int64
	ValidUntil                   *time.Time
	InstanceInterruptionBehavior *string
}

// LaunchTemplateTagSpecification is the structure of that name in the model.
type LaunchTemplateTagSpecification struct {
	ResourceType *string `xml:"resourceType"`
	Tags         []*Tag  `xml:"tagSet>item"`
}

// LaunchTemplateTagSpecificationRequest is the structure of that name in the model.
type LaunchTemplateTagSpecificationRequest struct {
	ResourceType *string
	Tags         []*Tag `wire:"Tag"`
}

// LaunchTemplateVersion is the structure of that name in the model.
type LaunchTemplateVersion struct {
	LaunchTemplateId   *string                     `xml:"launchTemplateId"`
	LaunchTemplateName *string                     `xml:"launchTemplateName"`
	VersionNumber      *int64                      `xml:"versionNumber"`
	VersionDescription *string                     `xml:"versionDescription"`
	CreateTime         *time.Time                  `xml:"createTime"`
	CreatedBy          *string                     `xml:"createdBy"`
	DefaultVersion     *bool                       `xml:"defaultVersion"`
	LaunchTemplateData *ResponseLaunchTemplateData `xml:"launchTemplateData"`
	Operator           *OperatorResponse           `xml:"operator"`
}

// LaunchTemplatesMonitoring is the structure of that name in the model.
type LaunchTemplatesMonitoring struct {
	Enabled *bool `xml:"enabled"`
}

// LaunchTemplatesMonitoringRequest is the structure of that name in the model.
type LaunchTemplatesMonitoringRequest struct {
	Enabled *bool
}

// LicenseConfiguration is the structure of that name in the model.
type LicenseConfiguration struct {
	LicenseConfigurationArn *string `xml:"licenseConfigurationArn"`
}

// LicenseConfigurationRequest is the structure of that name in the model.
type LicenseConfigurationRequest struct {
	LicenseConfigurationArn *string
}

// ListImagesInRecycleBinRequest is the structure of that name in the model.
type ListImagesInRecycleBinRequest struct {
	ImageIds   []string `wire:"ImageId"`
	NextToken  *string
	MaxResults *int64
	DryRun     *bool
}

// ListImagesInRecycleBinResult is the structure of that name in the model.
type ListImagesInRecycleBinResult struct {
	Images    []*ImageRecycleBinInfo `xml:"imageSet>item"`
	NextToken *string                `xml:"nextToken"`
}

// ListSnapshotsInRecycleBinRequest is the structure of that name in the model.
type ListSnapshotsInRecycleBinRequest struct {
	MaxResults  *int64
	NextToken   *string
	SnapshotIds []string `wire:"SnapshotId"`
	DryRun      *bool
}

// ListSnapshotsInRecycleBinResult is the structure of that name in the model.
type ListSnapshotsInRecycleBinResult struct {
	Snapshots []*SnapshotRecycleBinInfo `xml:"snapshotSet>item"`
	NextToken *string                   `xml:"nextToken"`
}

// ListVolumesInRecycleBinRequest is the structure of that name in the model.
type ListVolumesInRecycleBinRequest struct {
	VolumeIds  []string `wire:"VolumeId"`
	DryRun     *bool
	MaxResults *int64
	NextToken  *string
}

// ListVolumesInRecycleBinResult is the structure of that name in the model.
type ListVolumesInRecycleBinResult struct {
	Volumes   []*VolumeRecycleBinInfo `xml:"volumeSet>item"`
	NextToken *string                 `xml:"nextToken"`
}

// LoadBalancersConfig is the structure of that name in the model.
type LoadBalancersConfig struct {
	ClassicLoadBalancersConfig *ClassicLoadBalancersConfig `xml:"classicLoadBalancersConfig"`
	TargetGroupsConfig         *TargetGroupsConfig         `xml:"targetGroupsConfig"`
}

// LocalGateway is the structure of that name in the model.
type LocalGateway struct {
	LocalGatewayId *string `xml:"localGatewayId"`
	OutpostArn     *string `xml:"outpostArn"`
	OwnerId        *string `xml:"ownerId"`
	State          *string `xml:"state"`
	Tags           []*Tag  `xml:"tagSet>item"`
}

// LockSnapshotRequest is the structure of that name in the model.
type LockSnapshotRequest struct {
	SnapshotId     *string
	DryRun         *bool
	LockMode       *string
	CoolOffPeriod  *int64
	LockDuration   *int64
	ExpirationDate *time.Time
}

// LockSnapshotResult is the structure of that name in the model.
type LockSnapshotResult struct {
	SnapshotId             *string    `xml:"snapshotId"`
	LockState              *string    `xml:"lockState"`
	LockDuration           *int64     `xml:"lockDuration"`
	CoolOffPeriod          *int64     `xml:"coolOffPeriod"`
	CoolOffPeriodExpiresOn *time.Time `xml:"coolOffPeriodExpiresOn"`
	LockCreatedOn          *time.Time `xml:"lockCreatedOn"`
	LockExpiresOn          *time.Time `xml:"lockExpiresOn"`
	LockDurationStartTime  *time.Time `xml:"lockDurationStartTime"`
}

// LockedSnapshotsInfo is the structure of that name in the model.
type LockedSnapshotsInfo struct {
	OwnerId                *string    `xml:"ownerId"`
	SnapshotId             *string    `xml:"snapshotId"`
	LockState              *string    `xml:"lockState"`
	LockDuration           *int64     `xml:"lockDuration"`
	CoolOffPeriod          *int64     `xml:"coolOffPeriod"`
	CoolOffPeriodExpiresOn *time.Time `xml:"coolOffPeriodExpiresOn"`
	LockCreatedOn          *time.Time `xml:"lockCreatedOn"`
	LockDurationStartTime  *time.Time `xml:"lockDurationStartTime"`
	LockExpiresOn          *time.Time `xml:"lockExpiresOn"`
}

// ManagedPrefixList is the structure of that name in the model.
type ManagedPrefixList struct {
	PrefixListId                      *string `xml:"prefixListId"`
	AddressFamily                     *string `xml:"addressFamily"`
	State                             *string `xml:"state"`
	StateMessage                      *string `xml:"stateMessage"`
	PrefixListArn                     *string `xml:"prefixListArn"`
	PrefixListName                    *string `xml:"prefixListName"`
	MaxEntries                        *int64  `xml:"maxEntries"`
	Version                           *int64  `xml:"version"`
	Tags                              []*Tag  `xml:"tagSet>item"`
	OwnerId                           *string `xml:"ownerId"`
	IpamPrefixListResolverTargetId    *string `xml:"ipamPrefixListResolverTargetId"`
	IpamPrefixListResolverSyncEnabled *bool   `xml:"ipamPrefixListResolverSyncEnabled"`
}

// MediaAcceleratorInfo is the structure of that name in the model.
type MediaAcceleratorInfo struct {
	Accelerators          []*MediaDeviceInfo `xml:"accelerators>item"`
	TotalMediaMemoryInMiB *int64             `xml:"totalMediaMemoryInMiB"`
}

// MediaDeviceInfo is the structure of that name in the model.
type MediaDeviceInfo struct {
	Count        *int64                 `xml:"count"`
	Name         *string                `xml:"name"`
	Manufacturer *string                `xml:"manufacturer"`
	MemoryInfo   *MediaDeviceMemoryInfo `xml:"memoryInfo"`
}

// MediaDeviceMemoryInfo is the structure of that name in the model.
type MediaDeviceMemoryInfo struct {
	SizeInMiB *int64 `xml:"sizeInMiB"`
}

// MemoryGiBPerVCpu is the structure of that name in the model.
type MemoryGiBPerVCpu struct {
	Min *float64 `xml:"min"`
	Max *float64 `xml:"max"`
}

// MemoryGiBPerVCpuRequest is the structure of that name in the model.
type MemoryGiBPerVCpuRequest struct {
	Min *float64
	Max *float64
}

// MemoryInfo is the structure of that name in the model.
type MemoryInfo struct {
	SizeInMiB *int64 `xml:"sizeInMiB"`
}

// MemoryMiB is the structure of that name in the model.
type MemoryMiB struct {
	Min *int64 `xml:"min"`
	Max *int64 `xml:"max"`
}

// MemoryMiBRequest is the structure of that name in the model.
type MemoryMiBRequest struct {
	Min *int64
	Max *int64
}

// ModifyAddressAttributeRequest is the structure of that name in the model.
type ModifyAddressAttributeRequest struct {
	AllocationId *string
	DomainName   *string
	DryRun       *bool
}

// ModifyAddressAttributeResult is the structure of that name in the model.
type ModifyAddressAttributeResult struct {
	Address *AddressAttribute `xml:"address"`
}

// ModifyCapacityReservationRequest is the structure of that name in the model.
type ModifyCapacityReservationRequest struct {
	CapacityReservationId *string
	InstanceCount         *int64
	EndDate               *time.Time
	EndDateType           *string
	Accept                *bool
	DryRun                *bool
	AdditionalInfo        *string
}

// ModifyCapacityReservationResult is the structure of that name in the model.
type ModifyCapacityReservationResult struct {
	Return            *bool                                 `xml:"return"`
	AdjustmentStatus  *string                               `xml:"adjustmentStatus"`
	AdjustmentDetails *CapacityReservationAdjustmentDetails `xml:"adjustmentDetails"`
}

// ModifyClientVpnEndpointRequest is the structure of that name in the model.
type ModifyClientVpnEndpointRequest struct {
	ClientVpnEndpointId        *string
	ServerCertificateArn       *string
	ConnectionLogOptions       *ConnectionLogOptions
	DnsServers                 *DnsServersOptionsModifyStructure
	VpnPort                    *int64
	Description                *string
	SplitTunnel                *bool
	DryRun                     *bool
	SecurityGroupIds           []string `wire:"SecurityGroupId"`
	VpcId                      *string
	SessionTimeoutHours        *int64
	ClientLoginBannerOptions   *ClientLoginBannerOptions
	DisconnectOnSessionTimeout *bool
}

// ModifyClientVpnEndpointResult is the structure of that name in the model.
type ModifyClientVpnEndpointResult struct {
	Return *bool `xml:"return"`
}

// ModifyDefaultCreditSpecificationRequest is the structure of that name in the model.
type ModifyDefaultCreditSpecificationRequest struct {
	DryRun         *bool
	InstanceFamily *string
	CpuCredits     *string
}

// ModifyDefaultCreditSpecificationResult is the structure of that name in the model.
type ModifyDefaultCreditSpecificationResult struct {
	InstanceFamilyCreditSpecification *InstanceFamilyCreditSpecification `xml:"instanceFamilyCreditSpecification"`
}

// ModifyEbsDefaultKmsKeyIdRequest is the structure of that name in the model.
type ModifyEbsDefaultKmsKeyIdRequest struct {
	KmsKeyId *string
	DryRun   *bool
}

// ModifyEbsDefaultKmsKeyIdResult is the structure of that name in the model.
type ModifyEbsDefaultKmsKeyIdResult struct {
	KmsKeyId *string `xml:"kmsKeyId"`
}

// ModifyFleetRequest is the structure of that name in the model.
type ModifyFleetRequest struct {
	DryRun                          *bool
	ExcessCapacityTerminationPolicy *string
	LaunchTemplateConfigs           []*FleetLaunchTemplateConfigRequest `wire:"LaunchTemplateConfig"`
	FleetId                         *string
	TargetCapacitySpecification     *TargetCapacitySpecificationRequest
	Context                         *string
}

// ModifyFleetResult is the structure of that name in the model.
type ModifyFleetResult struct {
	Return *bool `xml:"return"`
}

// ModifyHostsRequest is the structure of that name in the model.
type ModifyHostsRequest struct {
	HostRecovery    *string
	InstanceType    *string
	InstanceFamily  *string
	HostMaintenance *string
	HostIds         []string `wire:"HostId"`
	AutoPlacement   *string
}

// ModifyHostsResult is the structure of that name in the model.
type ModifyHostsResult struct {
	Successful   []string            `xml:"successful>item"`
	Unsuccessful []*UnsuccessfulItem `xml:"unsuccessful>item"`
}

// ModifyImageAttributeRequest is the structure of that name in the model.
type ModifyImageAttributeRequest struct {
	Attribute              *string
	Description            *AttributeValue
	ImageId                *string
	LaunchPermission       *LaunchPermissionModifications
	OperationType          *string
	ProductCodes           []string `wire:"ProductCode"`
	UserGroups             []string `wire:"UserGroup"`
	UserIds                []string `wire:"UserId"`
	Value                  *string
	OrganizationArns       []string `wire:"OrganizationArn"`
	OrganizationalUnitArns []string `wire:"OrganizationalUnitArn"`
	ImdsSupport            *AttributeValue
	DryRun                 *bool
}

// ModifyInstanceAttributeRequest is the structure of that name in the model.
type ModifyInstanceAttributeRequest struct {
	SourceDestCheck                   *AttributeBooleanValue
	DisableApiStop                    *AttributeBooleanValue
	DryRun                            *bool
	InstanceId                        *string
	Attribute                         *string
	Value                             *string
	BlockDeviceMappings               []*InstanceBlockDeviceMappingSpecification `wire:"BlockDeviceMapping"`
	DisableApiTermination             *AttributeBooleanValue
	InstanceType                      *AttributeValue
	Kernel                            *AttributeValue
	Ramdisk                           *AttributeValue
	UserData                          *SecureBlobAttributeValue
	InstanceInitiatedShutdownBehavior *AttributeValue
	Groups                            []string `wire:"GroupId"`
	EbsOptimized                      *AttributeBooleanValue
	SriovNetSupport                   *AttributeValue
	EnaSupport                        *AttributeBooleanValue
}

// ModifyInstanceCapacityReservationAttributesRequest is the structure of that name in the model.
type ModifyInstanceCapacityReservationAttributesRequest struct {
	InstanceId                       *string
	CapacityReservationSpecification *CapacityReservationSpecification
	DryRun                           *bool
}

// ModifyInstanceCapacityReservationAttributesResult is the structure of that name in the model.
type ModifyInstanceCapacityReservationAttributesResult struct {
	Return *bool `xml:"return"`
}

// ModifyInstanceCpuOptionsRequest is the structure of that name in the model.
type ModifyInstanceCpuOptionsRequest struct {
	InstanceId           *string
	CoreCount            *int64
	ThreadsPerCore       *int64
	NestedVirtualization *string
	DryRun               *bool
}

// ModifyInstanceCpuOptionsResult is the structure of that name in the model.
type ModifyInstanceCpuOptionsResult struct {
	InstanceId           *string `xml:"instanceId"`
	CoreCount            *int64  `xml:"coreCount"`
	ThreadsPerCore       *int64  `xml:"threadsPerCore"`
	NestedVirtualization *string `xml:"nestedVirtualization"`
}

// ModifyInstanceCreditSpecificationRequest is the structure of that name in the model.
type ModifyInstanceCreditSpecificationRequest struct {
	DryRun                       *bool
	ClientToken                  *string
	InstanceCreditSpecifications []*InstanceCreditSpecificationRequest `wire:"InstanceCreditSpecification"`
}

// ModifyInstanceCreditSpecificationResult is the structure of that name in the model.
type ModifyInstanceCreditSpecificationResult struct {
	SuccessfulInstanceCreditSpecifications   []*SuccessfulInstanceCreditSpecificationItem   `xml:"successfulInstanceCreditSpecificationSet>item"`
	UnsuccessfulInstanceCreditSpecifications []*UnsuccessfulInstanceCreditSpecificationItem `xml:"unsuccessfulInstanceCreditSpecificationSet>item"`
}

// ModifyInstanceMaintenanceOptionsRequest is the structure of that name in the model.
type ModifyInstanceMaintenanceOptionsRequest struct {
	InstanceId   *string
	AutoRecovery *string
	DryRun       *bool
}

// ModifyInstanceMaintenanceOptionsResult is the structure of that name in the model.
type ModifyInstanceMaintenanceOptionsResult struct {
	InstanceId      *string `xml:"instanceId"`
	AutoRecovery    *string `xml:"autoRecovery"`
	RebootMigration *string `xml:"rebootMigration"`
}

// ModifyInstanceMetadataDefaultsRequest is the structure of that name in the model.
type ModifyInstanceMetadataDefaultsRequest struct {
	HttpTokens              *string
	HttpPutResponseHopLimit *int64
	HttpEndpoint            *string
	InstanceMetadataTags    *string
	DryRun                  *bool
}

// ModifyInstanceMetadataDefaultsResult is the structure of that name in the model.
type ModifyInstanceMetadataDefaultsResult struct {
	Return *bool `xml:"return"`
}

// ModifyInstanceMetadataOptionsRequest is the structure of that name in the model.
type ModifyInstanceMetadataOptionsRequest struct {
	InstanceId              *string
	HttpTokens              *string
	HttpPutResponseHopLimit *int64
	HttpEndpoint            *string
	DryRun                  *bool
	HttpProtocolIpv6        *string
	InstanceMetadataTags    *string
}

// ModifyInstanceMetadataOptionsResult is the structure of that name in the model.
type ModifyInstanceMetadataOptionsResult struct {
	InstanceId              *string                          `xml:"instanceId"`
	InstanceMetadataOptions *InstanceMetadataOptionsResponse `xml:"instanceMetadataOptions"`
}

// ModifyInstancePlacementRequest is the structure of that name in the model.
type ModifyInstancePlacementRequest struct {
	GroupName            *string
	PartitionNumber      *int64
	HostResourceGroupArn *string
	GroupId              *string
	InstanceId           *string
	Tenancy              *string
	Affinity             *string
	HostId               *string
}

// ModifyInstancePlacementResult is the structure of that name in the model.
type ModifyInstancePlacementResult struct {
	Return *bool `xml:"return"`
}

// ModifyLaunchTemplateRequest is the structure of that name in the model.
type ModifyLaunchTemplateRequest struct {
	DryRun             *bool
	ClientToken        *string
	LaunchTemplateId   *string
	LaunchTemplateName *string
	DefaultVersion     *string `wire:"SetDefaultVersion"`
}

// ModifyLaunchTemplateResult is the structure of that name in the model.
type ModifyLaunchTemplateResult struct {
	LaunchTemplate *LaunchTemplate `xml:"launchTemplate"`
}

// ModifyManagedPrefixListRequest is the structure of that name in the model.
type ModifyManagedPrefixListRequest struct {
	DryRun         *bool
	PrefixListId   *string
	CurrentVersion *int64
	PrefixListName *string
	AddEntries     []*AddPrefixListEntry    `wire:"AddEntry"`
	RemoveEntries  []*RemovePrefixListEntry `wire:"RemoveEntry"`
	MaxEntries     *int64
}

// ModifyManagedPrefixListResult is the structure of that name in the model.
type ModifyManagedPrefixListResult struct {
	PrefixList *ManagedPrefixList `xml:"prefixList"`
}

// ModifyNetworkInterfaceAttributeRequest is the structure of that name in the model.
type ModifyNetworkInterfaceAttributeRequest struct {
	EnaSrdSpecification             *EnaSrdSpecification
	EnablePrimaryIpv6               *bool
	ConnectionTrackingSpecification *ConnectionTrackingSpecificationRequest
	AssociatePublicIpAddress        *bool
	DryRun                          *bool
	NetworkInterfaceId              *string
	Description                     *AttributeValue
	SourceDestCheck                 *AttributeBooleanValue
	Groups                          []string `wire:"SecurityGroupId"`
	Attachment                      *NetworkInterfaceAttachmentChanges
}

// ModifyPrivateDnsNameOptionsRequest is the structure of that name in the model.
type ModifyPrivateDnsNameOptionsRequest struct {
	DryRun                          *bool
	InstanceId                      *string
	PrivateDnsHostnameType          *string
	EnableResourceNameDnsARecord    *bool
	EnableResourceNameDnsAAAARecord *bool
}

// ModifyPrivateDnsNameOptionsResult is the structure of that name in the model.
type ModifyPrivateDnsNameOptionsResult struct {
	Return *bool `xml:"return"`
}

// ModifySecurityGroupRulesRequest is the structure of that name in the model.
type ModifySecurityGroupRulesRequest struct {
	GroupId            *string
	SecurityGroupRules []*SecurityGroupRuleUpdate `wire:"SecurityGroupRule"`
	DryRun             *bool
}

// ModifySecurityGroupRulesResult is the structure of that name in the model.
type ModifySecurityGroupRulesResult struct {
	Return *bool `xml:"return"`
}

// ModifySnapshotAttributeRequest is the structure of that name in the model.
type ModifySnapshotAttributeRequest struct {
	Attribute              *string
	CreateVolumePermission *CreateVolumePermissionModifications
	GroupNames             []string `wire:"UserGroup"`
	OperationType          *string
	SnapshotId             *string
	UserIds                []string `wire:"UserId"`
	DryRun                 *bool
}

// ModifySnapshotTierRequest is the structure of that name in the model.
type ModifySnapshotTierRequest struct {
	SnapshotId  *string
	StorageTier *string
	DryRun      *bool
}

// ModifySnapshotTierResult is the structure of that name in the model.
type ModifySnapshotTierResult struct {
	SnapshotId       *string    `xml:"snapshotId"`
	TieringStartTime *time.Time `xml:"tieringStartTime"`
}

// ModifySpotFleetRequestRequest is the structure of that name in the model.
type ModifySpotFleetRequestRequest struct {
	LaunchTemplateConfigs           []*LaunchTemplateConfig `wire:"LaunchTemplateConfig"`
	OnDemandTargetCapacity          *int64
	Context                         *string
	SpotFleetRequestId              *string
	TargetCapacity                  *int64
	ExcessCapacityTerminationPolicy *string
}

// ModifySpotFleetRequestResponse is the structure of that name in the model.
type ModifySpotFleetRequestResponse struct {
	Return *bool `xml:"return"`
}

// ModifySubnetAttributeRequest is the structure of that name in the model.
type ModifySubnetAttributeRequest struct {
	AssignIpv6AddressOnCreation             *AttributeBooleanValue
	MapPublicIpOnLaunch                     *AttributeBooleanValue
	SubnetId                                *string
	MapCustomerOwnedIpOnLaunch              *AttributeBooleanValue
	CustomerOwnedIpv4Pool                   *string
	EnableDns64                             *AttributeBooleanValue
	PrivateDnsHostnameTypeOnLaunch          *string
	EnableResourceNameDnsARecordOnLaunch    *AttributeBooleanValue
	EnableResourceNameDnsAAAARecordOnLaunch *AttributeBooleanValue
	EnableLniAtDeviceIndex                  *int64
	DisableLniAtDeviceIndex                 *AttributeBooleanValue
}

// ModifyTrafficMirrorFilterNetworkServicesRequest is the structure of that name in the model.
type ModifyTrafficMirrorFilterNetworkServicesRequest struct {
	TrafficMirrorFilterId *string
	AddNetworkServices    []string `wire:"AddNetworkService"`
	RemoveNetworkServices []string `wire:"RemoveNetworkService"`
	DryRun                *bool
}

// ModifyTrafficMirrorFilterNetworkServicesResult is the structure of that name in the model.
type ModifyTrafficMirrorFilterNetworkServicesResult struct {
	TrafficMirrorFilter *TrafficMirrorFilter `xml:"trafficMirrorFilter"`
}

// ModifyTrafficMirrorFilterRuleRequest is the structure of that name in the model.
type ModifyTrafficMirrorFilterRuleRequest struct {
	TrafficMirrorFilterRuleId *string
	TrafficDirection          *string
	RuleNumber                *int64
	RuleAction                *string
	DestinationPortRange      *TrafficMirrorPortRangeRequest
	SourcePortRange           *TrafficMirrorPortRangeRequest
	Protocol                  *int64
	DestinationCidrBlock      *string
	SourceCidrBlock           *string
	Description               *string
	RemoveFields              []string `wire:"RemoveField"`
	DryRun                    *bool
}

// ModifyTrafficMirrorFilterRuleResult is the structure of that name in the model.
type ModifyTrafficMirrorFilterRuleResult struct {
	TrafficMirrorFilterRule *TrafficMirrorFilterRule `xml:"trafficMirrorFilterRule"`
}

// ModifyTrafficMirrorSessionRequest is the structure of that name in the model.
type ModifyTrafficMirrorSessionRequest struct {
	TrafficMirrorSessionId *string
	TrafficMirrorTargetId  *string
	TrafficMirrorFilterId  *string
	SessionNumber          *int64
	VirtualNetworkId       *int64
	Description            *string
	RemoveFields           []string `wire:"RemoveField"`
	DryRun                 *bool
}

// ModifyTrafficMirrorSessionResult is the structure of that name in the model.
type ModifyTrafficMirrorSessionResult struct {
	TrafficMirrorSession *TrafficMirrorSession `xml:"trafficMirrorSession"`
}

// ModifyTransitGatewayOptions is the structure of that name in the model.
type ModifyTransitGatewayOptions struct {
	AddTransitGatewayCidrBlocks     []string
	RemoveTransitGatewayCidrBlocks  []string
	VpnEcmpSupport                  *string
	DnsSupport                      *string
	SecurityGroupReferencingSupport *string
	AutoAcceptSharedAttachments     *string
	DefaultRouteTableAssociation    *string
	AssociationDefaultRouteTableId  *string
	DefaultRouteTablePropagation    *string
	PropagationDefaultRouteTableId  *string
	AmazonSideAsn                   *int64
}

// ModifyTransitGatewayPrefixListReferenceRequest is the structure of that name in the model.
type ModifyTransitGatewayPrefixListReferenceRequest struct {
	TransitGatewayRouteTableId *string
	PrefixListId               *string
	TransitGatewayAttachmentId *string
	Blackhole                  *bool
	DryRun                     *bool
}

// ModifyTransitGatewayPrefixListReferenceResult is the structure of that name in the model.
type ModifyTransitGatewayPrefixListReferenceResult struct {
	TransitGatewayPrefixListReference *TransitGatewayPrefixListReference `xml:"transitGatewayPrefixListReference"`
}

// ModifyTransitGatewayRequest is the structure of that name in the model.
type ModifyTransitGatewayRequest struct {
	TransitGatewayId *string
	Description      *string
	Options          *ModifyTransitGatewayOptions
	DryRun           *bool
}

// ModifyTransitGatewayResult is the structure of that name in the model.
type ModifyTransitGatewayResult struct {
	TransitGateway *TransitGateway `xml:"transitGateway"`
}

// ModifyTransitGatewayVpcAttachmentRequest is the structure of that name in the model.
type ModifyTransitGatewayVpcAttachmentRequest struct {
	TransitGatewayAttachmentId *string
	AddSubnetIds               []string
	RemoveSubnetIds            []string
	Options                    *ModifyTransitGatewayVpcAttachmentRequestOptions
	DryRun                     *bool
}

// ModifyTransitGatewayVpcAttachmentRequestOptions is the structure of that name in the model.
type ModifyTransitGatewayVpcAttachmentRequestOptions struct {
	DnsSupport                      *string
	SecurityGroupReferencingSupport *string
	Ipv6Support                     *string
	ApplianceModeSupport            *string
}

// ModifyTransitGatewayVpcAttachmentResult is the structure of that name in the model.
type ModifyTransitGatewayVpcAttachmentResult struct {
	TransitGatewayVpcAttachment *TransitGatewayVpcAttachment `xml:"transitGatewayVpcAttachment"`
}

// ModifyVolumeAttributeRequest is the structure of that name in the model.
type ModifyVolumeAttributeRequest struct {
	AutoEnableIO *AttributeBooleanValue
	VolumeId     *string
	DryRun       *bool
}

// ModifyVolumeRequest is the structure of that name in the model.
type ModifyVolumeRequest struct {
	DryRun             *bool
	VolumeId           *string
	Size               *int64
	VolumeType         *string
	Iops               *int64
	Throughput         *int64
	MultiAttachEnabled *bool
}

// ModifyVolumeResult is the structure of that name in the model.
type ModifyVolumeResult struct {
	VolumeModification *VolumeModification `xml:"volumeModification"`
}

// ModifyVpcAttributeRequest is the structure of that name in the model.
type ModifyVpcAttributeRequest struct {
	EnableDnsHostnames               *AttributeBooleanValue
	EnableDnsSupport                 *AttributeBooleanValue
	VpcId                            *string
	EnableNetworkAddressUsageMetrics *AttributeBooleanValue
}

// ModifyVpcBlockPublicAccessExclusionRequest is the structure of that name in the model.
type ModifyVpcBlockPublicAccessExclusionRequest struct {
	DryRun                       *bool
	ExclusionId                  *string
	InternetGatewayExclusionMode *string
}

// ModifyVpcBlockPublicAccessExclusionResult is the structure of that name in the model.
type ModifyVpcBlockPublicAccessExclusionResult struct {
	VpcBlockPublicAccessExclusion *VpcBlockPublicAccessExclusion `xml:"vpcBlockPublicAccessExclusion"`
}

// ModifyVpcBlockPublicAccessOptionsRequest is the structure of that name in the model.
type ModifyVpcBlockPublicAccessOptionsRequest struct {
	DryRun                   *bool
	InternetGatewayBlockMode *string
}

// ModifyVpcBlockPublicAccessOptionsResult is the structure of that name in the model.
type ModifyVpcBlockPublicAccessOptionsResult struct {
	VpcBlockPublicAccessOptions *VpcBlockPublicAccessOptions `xml:"vpcBlockPublicAccessOptions"`
}

// ModifyVpcEndpointRequest is the structure of that name in the model.
type ModifyVpcEndpointRequest struct {
	DryRun                 *bool
	VpcEndpointId          *string
	ResetPolicy            *bool
	PolicyDocument         *string
	AddRouteTableIds       []string `wire:"AddRouteTableId"`
	RemoveRouteTableIds    []string `wire:"RemoveRouteTableId"`
	AddSubnetIds           []string `wire:"AddSubnetId"`
	RemoveSubnetIds        []string `wire:"RemoveSubnetId"`
	AddSecurityGroupIds    []string `wire:"AddSecurityGroupId"`
	RemoveSecurityGroupIds []string `wire:"RemoveSecurityGroupId"`
	DnsOptions             *DnsOptionsSpecification
	PrivateDnsEnabled      *bool
	SubnetConfigurations   []*SubnetConfiguration `wire:"SubnetConfiguration"`
}

// ModifyVpcEndpointResult is the structure of that name in the model.
type ModifyVpcEndpointResult struct {
	Return *bool `xml:"return"`
}

// ModifyVpcEndpointServiceConfigurationRequest is the structure of that name in the model.
type ModifyVpcEndpointServiceConfigurationRequest struct {
	DryRun                        *bool
	ServiceId                     *string
	RemovePrivateDnsName          *bool
	AcceptanceRequired            *bool
	AddNetworkLoadBalancerArns    []string `wire:"AddNetworkLoadBalancerArn"`
	RemoveNetworkLoadBalancerArns []string `wire:"RemoveNetworkLoadBalancerArn"`
	AddSupportedIpAddressTypes    []string `wire:"AddSupportedIpAddressType"`
	RemoveSupportedIpAddressTypes []string `wire:"RemoveSupportedIpAddressType"`
	AddSupportedRegions           []string `wire:"AddSupportedRegion"`
	RemoveSupportedRegions        []string `wire:"RemoveSupportedRegion"`
}

// ModifyVpcEndpointServiceConfigurationResult is the structure of that name in the model.
type ModifyVpcEndpointServiceConfigurationResult struct {
	Return *bool `xml:"return"`
}

// ModifyVpcEndpointServicePermissionsRequest is the structure of that name in the model.
type ModifyVpcEndpointServicePermissionsRequest struct {
	DryRun                  *bool
	ServiceId               *string
	AddAllowedPrincipals    []string
	RemoveAllowedPrincipals []string
}

// ModifyVpcEndpointServicePermissionsResult is the structure of that name in the model.
type ModifyVpcEndpointServicePermissionsResult struct {
	AddedPrincipals []*AddedPrincipal `xml:"addedPrincipalSet>item"`
	ReturnValue     *bool             `xml:"return"`
}

// ModifyVpcPeeringConnectionOptionsRequest is the structure of that name in the model.
type ModifyVpcPeeringConnectionOptionsRequest struct {
	AccepterPeeringConnectionOptions  *PeeringConnectionOptionsRequest
	DryRun                            *bool
	RequesterPeeringConnectionOptions *PeeringConnectionOptionsRequest
	VpcPeeringConnectionId            *string
}

// ModifyVpcPeeringConnectionOptionsResult is the structure of that name in the model.
type ModifyVpcPeeringConnectionOptionsResult struct {
	AccepterPeeringConnectionOptions  *PeeringConnectionOptions `xml:"accepterPeeringConnectionOptions"`
	RequesterPeeringConnectionOptions *PeeringConnectionOptions `xml:"requesterPeeringConnectionOptions"`
}

// ModifyVpcTenancyRequest is the structure of that name in the model.
type ModifyVpcTenancyRequest struct {
	VpcId           *string
	InstanceTenancy *string
	DryRun          *bool
}

// ModifyVpcTenancyResult is the structure of that name in the model.
type ModifyVpcTenancyResult struct {
	ReturnValue *bool `xml:"return"`
}

// ModifyVpnConnectionOptionsRequest is the structure of that name in the model.
type ModifyVpnConnectionOptionsRequest struct {
	VpnConnectionId       *string
	LocalIpv4NetworkCidr  *string
	RemoteIpv4NetworkCidr *string
	DryRun                *bool
}

// ModifyVpnConnectionOptionsResult is the structure of that name in the model.
type ModifyVpnConnectionOptionsResult struct {
	VpnConnection *VpnConnection `xml:"vpnConnection"`
}

// ModifyVpnConnectionRequest is the structure of that name in the model.
type ModifyVpnConnectionRequest struct {
	VpnConnectionId   *string
	TransitGatewayId  *string
	CustomerGatewayId *string
	VpnGatewayId      *string
	DryRun            *bool
}

// ModifyVpnConnectionResult is the structure of that name in the model.
type ModifyVpnConnectionResult struct {
	VpnConnection *VpnConnection `xml:"vpnConnection"`
}

// ModifyVpnTunnelOptionsRequest is the structure of that name in the model.
type ModifyVpnTunnelOptionsRequest struct {
	VpnConnectionId           *string
	VpnTunnelOutsideIpAddress *string
	TunnelOptions             *ModifyVpnTunnelOptionsSpecification
	DryRun                    *bool
	SkipTunnelReplacement     *bool
}

// ModifyVpnTunnelOptionsResult is the structure of that name in the model.
type ModifyVpnTunnelOptionsResult struct {
	VpnConnection *VpnConnection `xml:"vpnConnection"`
}

// ModifyVpnTunnelOptionsSpecification is the structure of that name in the model.
type ModifyVpnTunnelOptionsSpecification struct {
	TunnelInsideCidr           *string
	PreSharedKey               *string
	Phase1LifetimeSeconds      *int64
	Phase2LifetimeSeconds      *int64
	RekeyMarginTimeSeconds     *int64
	RekeyFuzzPercentage        *int64
	ReplayWindowSize           *int64
	DPDTimeoutSeconds          *int64
	DPDTimeoutAction           *string
	Phase1EncryptionAlgorithms []*Phase1EncryptionAlgorithmsRequestListValue `wire:"Phase1EncryptionAlgorithm"`
	Phase2EncryptionAlgorithms []*Phase2EncryptionAlgorithmsRequestListValue `wire:"Phase2EncryptionAlgorithm"`
	Phase1IntegrityAlgorithms  []*Phase1IntegrityAlgorithmsRequestListValue  `wire:"Phase1IntegrityAlgorithm"`
	Phase2IntegrityAlgorithms  []*Phase2IntegrityAlgorithmsRequestListValue  `wire:"Phase2IntegrityAlgorithm"`
	Phase1DHGroupNumbers       []*Phase1DHGroupNumbersRequestListValue       `wire:"Phase1DHGroupNumber"`
	Phase2DHGroupNumbers       []*Phase2DHGroupNumbersRequestListValue       `wire:"Phase2DHGroupNumber"`
	IKEVersions                []*IKEVersionsRequestListValue                `wire:"IKEVersion"`
	StartupAction              *string
	LogOptions                 *VpnTunnelLogOptionsSpecification
}

// MonitorInstancesRequest is the structure of that name in the model.
type MonitorInstancesRequest struct {
	InstanceIds []string `wire:"InstanceId"`
	DryRun      *bool
}

// MonitorInstancesResult is the structure of that name in the model.
type MonitorInstancesResult struct {
	InstanceMonitorings []*InstanceMonitoring `xml:"instancesSet>item"`
}

// Monitoring is the structure of that name in the model.
type Monitoring struct {
	State *string `xml:"state"`
}

// NatGateway is the structure of that name in the model.
type NatGateway struct {
	CreateTime           *time.Time                     `xml:"createTime"`
	DeleteTime           *time.Time                     `xml:"deleteTime"`
	FailureCode          *string                        `xml:"failureCode"`
	FailureMessage       *string                        `xml:"failureMessage"`
	NatGatewayAddresses  []*NatGatewayAddress           `xml:"natGatewayAddressSet>item"`
	NatGatewayId         *string                        `xml:"natGatewayId"`
	ProvisionedBandwidth *ProvisionedBandwidth          `xml:"provisionedBandwidth"`
	State                *string                        `xml:"state"`
	SubnetId             *string                        `xml:"subnetId"`
	VpcId                *string                        `xml:"vpcId"`
	Tags                 []*Tag                         `xml:"tagSet>item"`
	ConnectivityType     *string                        `xml:"connectivityType"`
	AvailabilityMode     *string                        `xml:"availabilityMode"`
	AutoScalingIps       *string                        `xml:"autoScalingIps"`
	AutoProvisionZones   *string                        `xml:"autoProvisionZones"`
	AttachedAppliances   []*NatGatewayAttachedAppliance `xml:"attachedApplianceSet>item"`
	RouteTableId         *string                        `xml:"routeTableId"`
}

// NatGatewayAddress is the structure of that name in the model.
type NatGatewayAddress struct {
	AllocationId       *string `xml:"allocationId"`
	NetworkInterfaceId *string `xml:"networkInterfaceId"`
	PrivateIp          *string `xml:"privateIp"`
	PublicIp           *string `xml:"publicIp"`
	AssociationId      *string `xml:"associationId"`
	IsPrimary          *bool   `xml:"isPrimary"`
	FailureMessage     *string `xml:"failureMessage"`
	Status             *string `xml:"status"`
	AvailabilityZone   *string `xml:"availabilityZone"`
	AvailabilityZoneId *string `xml:"availabilityZoneId"`
}

// NatGatewayAttachedAppliance is the structure of that name in the model.
type NatGatewayAttachedAppliance struct {
	Type              *string `xml:"type"`
	ApplianceArn      *string `xml:"applianceArn"`
	VpcEndpointId     *string `xml:"vpcEndpointId"`
	AttachmentState   *string `xml:"attachmentState"`
	ModificationState *string `xml:"modificationState"`
	FailureCode       *string `xml:"failureCode"`
	FailureMessage    *string `xml:"failureMessage"`
}

// NetworkAcl is the structure of that name in the model.
type NetworkAcl struct {
	Associations []*NetworkAclAssociation `xml:"associationSet>item"`
	Entries      []*NetworkAclEntry       `xml:"entrySet>item"`
	IsDefault    *bool                    `xml:"default"`
	NetworkAclId *string                  `xml:"networkAclId"`
	Tags         []*Tag                   `xml:"tagSet>item"`
	VpcId        *string                  `xml:"vpcId"`
	OwnerId      *string                  `xml:"ownerId"`
}

// NetworkAclAssociation is the structure of that name in the model.
type NetworkAclAssociation struct {
	NetworkAclAssociationId *string `xml:"networkAclAssociationId"`
	NetworkAclId            *string `xml:"networkAclId"`
	SubnetId                *string `xml:"subnetId"`
}

// NetworkAclEntry is the structure of that name in the model.
type NetworkAclEntry struct {
	CidrBlock     *string       `xml:"cidrBlock"`
	Egress        *bool         `xml:"egress"`
	IcmpTypeCode  *IcmpTypeCode `xml:"icmpTypeCode"`
	Ipv6CidrBlock *string       `xml:"ipv6CidrBlock"`
	PortRange     *PortRange    `xml:"portRange"`
	Protocol      *string       `xml:"protocol"`
	RuleAction    *string       `xml:"ruleAction"`
	RuleNumber    *int64        `xml:"ruleNumber"`
}

// NetworkBandwidthGbps is the structure of that name in the model.
type NetworkBandwidthGbps struct {
	Min *float64 `xml:"min"`
	Max *float64 `xml:"max"`
}

// NetworkBandwidthGbpsRequest is the structure of that name in the model.
type NetworkBandwidthGbpsRequest struct {
	Min *float64
	Max *float64
}

// NetworkCardInfo is the structure of that name in the model.
type NetworkCardInfo struct {
	NetworkCardIndex                    *int64   `xml:"networkCardIndex"`
	NetworkPerformance                  *string  `xml:"networkPerformance"`
	MaximumNetworkInterfaces            *int64   `xml:"maximumNetworkInterfaces"`
	AdditionalFlexibleNetworkInterfaces *int64   `xml:"additionalFlexibleNetworkInterfaces"`
	BaselineBandwidthInGbps             *float64 `xml:"baselineBandwidthInGbps"`
	PeakBandwidthInGbps                 *float64 `xml:"peakBandwidthInGbps"`
	DefaultEnaQueueCountPerInterface    *int64   `xml:"defaultEnaQueueCountPerInterface"`
	MaximumEnaQueueCount                *int64   `xml:"maximumEnaQueueCount"`
	MaximumEnaQueueCountPerInterface    *int64   `xml:"maximumEnaQueueCountPerInterface"`
	InterfaceTypes                      []string `xml:"interfaceTypeSet>item"`
}

// NetworkInfo is the structure of that name in the model.
type NetworkInfo struct {
	NetworkPerformance                 *string                                 `xml:"networkPerformance"`
	MaximumNetworkInterfaces           *int64                                  `xml:"maximumNetworkInterfaces"`
	MaximumNetworkCards                *int64                                  `xml:"maximumNetworkCards"`
	DefaultNetworkCardIndex            *int64                                  `xml:"defaultNetworkCardIndex"`
	NetworkCards                       []*NetworkCardInfo                      `xml:"networkCards>item"`
	Ipv4AddressesPerInterface          *int64                                  `xml:"ipv4AddressesPerInterface"`
	Ipv6AddressesPerInterface          *int64                                  `xml:"ipv6AddressesPerInterface"`
	Ipv6Supported                      *bool                                   `xml:"ipv6Supported"`
	EnaSupport                         *string                                 `xml:"enaSupport"`
	EfaSupported                       *bool                                   `xml:"efaSupported"`
	EfaInfo                            *EfaInfo                                `xml:"efaInfo"`
	EncryptionInTransitSupported       *bool                                   `xml:"encryptionInTransitSupported"`
	EnaSrdSupported                    *bool                                   `xml:"enaSrdSupported"`
	BandwidthWeightings                []string                                `xml:"bandwidthWeightings>item"`
	FlexibleEnaQueuesSupport           *string                                 `xml:"flexibleEnaQueuesSupport"`
	ConnectionTrackingConfiguration    *DefaultConnectionTrackingConfiguration `xml:"connectionTrackingConfiguration"`
	SecondaryNetworkSupported          *bool                                   `xml:"secondaryNetworkSupported"`
	MaximumSecondaryNetworkInterfaces  *int64                                  `xml:"maximumSecondaryNetworkInterfaces"`
	Ipv4AddressesPerSecondaryInterface *int64                                  `xml:"ipv4AddressesPerSecondaryInterface"`
}

// NetworkInsightsAnalysis is the structure of that name in the model.
type NetworkInsightsAnalysis struct {
	NetworkInsightsAnalysisId  *string              `xml:"networkInsightsAnalysisId"`
	NetworkInsightsAnalysisArn *string              `xml:"networkInsightsAnalysisArn"`
	NetworkInsightsPathId      *string              `xml:"networkInsightsPathId"`
	AdditionalAccounts         []string             `xml:"additionalAccountSet>item"`
	FilterInArns               []string             `xml:"filterInArnSet>item"`
	FilterOutArns              []string             `xml:"filterOutArnSet>item"`
	StartDate                  *time.Time           `xml:"startDate"`
	Status                     *string              `xml:"status"`
	StatusMessage              *string              `xml:"statusMessage"`
	WarningMessage             *string              `xml:"warningMessage"`
	NetworkPathFound           *bool                `xml:"networkPathFound"`
	ForwardPathComponents      []*PathComponent     `xml:"forwardPathComponentSet>item"`
	ReturnPathComponents       []*PathComponent     `xml:"returnPathComponentSet>item"`
	Explanations               []*Explanation       `xml:"explanationSet>item"`
	AlternatePathHints         []*AlternatePathHint `xml:"alternatePathHintSet>item"`
	SuggestedAccounts          []string             `xml:"suggestedAccountSet>item"`
	Tags                       []*Tag               `xml:"tagSet>item"`
}

// NetworkInsightsPath is the structure of that name in the model.
type NetworkInsightsPath struct {
	NetworkInsightsPathId  *string     `xml:"networkInsightsPathId"`
	NetworkInsightsPathArn *string     `xml:"networkInsightsPathArn"`
	CreatedDate            *time.Time  `xml:"createdDate"`
	Source                 *string     `xml:"source"`
	Destination            *string     `xml:"destination"`
	SourceArn              *string     `xml:"sourceArn"`
	DestinationArn         *string     `xml:"destinationArn"`
	SourceIp               *string     `xml:"sourceIp"`
	DestinationIp          *string     `xml:"destinationIp"`
	Protocol               *string     `xml:"protocol"`
	DestinationPort        *int64      `xml:"destinationPort"`
	Tags                   []*Tag      `xml:"tagSet>item"`
	FilterAtSource         *PathFilter `xml:"filterAtSource"`
	FilterAtDestination    *PathFilter `xml:"filterAtDestination"`
}

// NetworkInterface is the structure of that name in the model.
type NetworkInterface struct {
	Association                     *NetworkInterfaceAssociation        `xml:"association"`
	Attachment                      *NetworkInterfaceAttachment         `xml:"attachment"`
	AvailabilityZone                *string                             `xml:"availabilityZone"`
	ConnectionTrackingConfiguration *ConnectionTrackingConfiguration    `xml:"connectionTrackingConfiguration"`
	Description                     *string                             `xml:"description"`
	Groups                          []*GroupIdentifier                  `xml:"groupSet>item"`
	InterfaceType                   *string                             `xml:"interfaceType"`
	Ipv6Addresses                   []*NetworkInterfaceIpv6Address      `xml:"ipv6AddressesSet>item"`
	MacAddress                      *string                             `xml:"macAddress"`
	NetworkInterfaceId              *string                             `xml:"networkInterfaceId"`
	OutpostArn                      *string                             `xml:"outpostArn"`
	OwnerId                         *string                             `xml:"ownerId"`
	PrivateDnsName                  *string                             `xml:"privateDnsName"`
	PublicDnsName                   *string                             `xml:"publicDnsName"`
	PublicIpDnsNameOptions          *PublicIpDnsNameOptions             `xml:"publicIpDnsNameOptions"`
	PrivateIpAddress                *string                             `xml:"privateIpAddress"`
	PrivateIpAddresses              []*NetworkInterfacePrivateIpAddress `xml:"privateIpAddressesSet>item"`
	Ipv4Prefixes                    []*Ipv4PrefixSpecification          `xml:"ipv4PrefixSet>item"`
	Ipv6Prefixes                    []*Ipv6PrefixSpecification          `xml:"ipv6PrefixSet>item"`
	RequesterId                     *string                             `xml:"requesterId"`
	RequesterManaged                *bool                               `xml:"requesterManaged"`
	SourceDestCheck                 *bool                               `xml:"sourceDestCheck"`
	Status                          *string                             `xml:"status"`
	SubnetId                        *string                             `xml:"subnetId"`
	TagSet                          []*Tag                              `xml:"tagSet>item"`
	VpcId                           *string                             `xml:"vpcId"`
	DenyAllIgwTraffic               *bool                               `xml:"denyAllIgwTraffic"`
	Ipv6Native                      *bool                               `xml:"ipv6Native"`
	Ipv6Address                     *string                             `xml:"ipv6Address"`
	Operator                        *OperatorResponse                   `xml:"operator"`
	AssociatedSubnets               []string                            `xml:"associatedSubnetSet>item"`
	AvailabilityZoneId              *string                             `xml:"availabilityZoneId"`
}

// NetworkInterfaceAssociation is the structure of that name in the model.
type NetworkInterfaceAssociation struct {
	AllocationId    *string `xml:"allocationId"`
	AssociationId   *string `xml:"associationId"`
	IpOwnerId       *string `xml:"ipOwnerId"`
	PublicDnsName   *string `xml:"publicDnsName"`
	PublicIp        *string `xml:"publicIp"`
	CustomerOwnedIp *string `xml:"customerOwnedIp"`
	CarrierIp       *string `xml:"carrierIp"`
}

// NetworkInterfaceAttachment is the structure of that name in the model.
type NetworkInterfaceAttachment struct {
	AttachTime          *time.Time                     `xml:"attachTime"`
	AttachmentId        *string                        `xml:"attachmentId"`
	DeleteOnTermination *bool                          `xml:"deleteOnTermination"`
	DeviceIndex         *int64                         `xml:"deviceIndex"`
	NetworkCardIndex    *int64                         `xml:"networkCardIndex"`
	InstanceId          *string                        `xml:"instanceId"`
	InstanceOwnerId     *string                        `xml:"instanceOwnerId"`
	Status              *string                        `xml:"status"`
	EnaSrdSpecification *AttachmentEnaSrdSpecification `xml:"enaSrdSpecification"`
	EnaQueueCount       *int64                         `xml:"enaQueueCount"`
}

// NetworkInterfaceAttachmentChanges is the structure of that name in the model.
type NetworkInterfaceAttachmentChanges struct {
	DefaultEnaQueueCount *bool
	AttachmentId         *string
	DeleteOnTermination  *bool
}

// NetworkInterfaceCount is the structure of that name in the model.
type NetworkInterfaceCount struct {
	Min *int64 `xml:"min"`
	Max *int64 `xml:"max"`
}

// NetworkInterfaceCountRequest is the structure of that name in the model.
type NetworkInterfaceCountRequest struct {
	Min *int64
	Max *int64
}

// NetworkInterfaceIpv6Address is the structure of that name in the model.
type NetworkInterfaceIpv6Address struct {
	Ipv6Address       *string `xml:"ipv6Address"`
	PublicIpv6DnsName *string `xml:"publicIpv6DnsName"`
	IsPrimaryIpv6     *bool   `xml:"isPrimaryIpv6"`
}

// NetworkInterfacePrivateIpAddress is the structure of that name in the model.
type NetworkInterfacePrivateIpAddress struct {
	Association      *NetworkInterfaceAssociation `xml:"association"`
	Primary          *bool                        `xml:"primary"`
	PrivateDnsName   *string                      `xml:"privateDnsName"`
	PrivateIpAddress *string                      `xml:"privateIpAddress"`
}

// NeuronDeviceCoreInfo is the structure of that name in the model.
type NeuronDeviceCoreInfo struct {
	Count   *int64 `xml:"count"`
	Version *int64 `xml:"version"`
}

// NeuronDeviceInfo is the structure of that name in the model.
type NeuronDeviceInfo struct {
	Count      *int64                  `xml:"count"`
	Name       *string                 `xml:"name"`
	CoreInfo   *NeuronDeviceCoreInfo   `xml:"coreInfo"`
	MemoryInfo *NeuronDeviceMemoryInfo `xml:"memoryInfo"`
}

// NeuronDeviceMemoryInfo is the structure of that name in the model.
type NeuronDeviceMemoryInfo struct {
	SizeInMiB *int64 `xml:"sizeInMiB"`
}

// NeuronInfo is the structure of that name in the model.
type NeuronInfo struct {
	NeuronDevices                []*NeuronDeviceInfo `xml:"neuronDevices>item"`
	TotalNeuronDeviceMemoryInMiB *int64              `xml:"totalNeuronDeviceMemoryInMiB"`
}

// NewDhcpConfiguration is the structure of that name in the model.
type NewDhcpConfiguration struct {
	Key    *string
	Values []string `wire:"Value"`
}

// NitroTpmInfo is the structure of that name in the model.
type NitroTpmInfo struct {
	SupportedVersions []string `xml:"supportedVersions>item"`
}

// OnDemandOptions is the structure of that name in the model.
type OnDemandOptions struct {
	AllocationStrategy         *string                     `xml:"allocationStrategy"`
	CapacityReservationOptions *CapacityReservationOptions `xml:"capacityReservationOptions"`
	SingleInstanceType         *bool                       `xml:"singleInstanceType"`
	SingleAvailabilityZone     *bool                       `xml:"singleAvailabilityZone"`
	MinTargetCapacity          *int64                      `xml:"minTargetCapacity"`
	MaxTotalPrice              *string                     `xml:"maxTotalPrice"`
}

// OnDemandOptionsRequest is the structure of that name in the model.
type OnDemandOptionsRequest struct {
	AllocationStrategy         *string
	CapacityReservationOptions *CapacityReservationOptionsRequest
	SingleInstanceType         *bool
	SingleAvailabilityZone     *bool
	MinTargetCapacity          *int64
	MaxTotalPrice              *string
}

// OperatorResponse is the structure of that name in the model.
type OperatorResponse struct {
	Managed         *bool   `xml:"managed"`
	Principal       *string `xml:"principal"`
	HiddenByDefault *bool   `xml:"hiddenByDefault"`
}

// PathComponent is the structure of that name in the model.
type PathComponent struct {
	SequenceNumber                *int64                         `xml:"sequenceNumber"`
	AclRule                       *AnalysisAclRule               `xml:"aclRule"`
	AttachedTo                    *AnalysisComponent             `xml:"attachedTo"`
	Component                     *AnalysisComponent             `xml:"component"`
	DestinationVpc                *AnalysisComponent             `xml:"destinationVpc"`
	OutboundHeader                *AnalysisPacketHeader          `xml:"outboundHeader"`
	InboundHeader                 *AnalysisPacketHeader          `xml:"inboundHeader"`
	RouteTableRoute               *AnalysisRouteTableRoute       `xml:"routeTableRoute"`
	SecurityGroupRule             *AnalysisSecurityGroupRule     `xml:"securityGroupRule"`
	SourceVpc                     *AnalysisComponent             `xml:"sourceVpc"`
	Subnet                        *AnalysisComponent             `xml:"subnet"`
	Vpc                           *AnalysisComponent             `xml:"vpc"`
	AdditionalDetails             []*AdditionalDetail            `xml:"additionalDetailSet>item"`
	TransitGateway                *AnalysisComponent             `xml:"transitGateway"`
	TransitGatewayRouteTableRoute *TransitGatewayRouteTableRoute `xml:"transitGatewayRouteTableRoute"`
	Explanations                  []*Explanation                 `xml:"explanationSet>item"`
	ElasticLoadBalancerListener   *AnalysisComponent             `xml:"elasticLoadBalancerListener"`
	FirewallStatelessRule         *FirewallStatelessRule         `xml:"firewallStatelessRule"`
	FirewallStatefulRule          *FirewallStatefulRule          `xml:"firewallStatefulRule"`
	ServiceName                   *string                        `xml:"serviceName"`
}

// PathFilter is the structure of that name in the model.
type PathFilter struct {
	SourceAddress        *string          `xml:"sourceAddress"`
	SourcePortRange      *FilterPortRange `xml:"sourcePortRange"`
	DestinationAddress   *string          `xml:"destinationAddress"`
	DestinationPortRange *FilterPortRange `xml:"destinationPortRange"`
}

// PathRequestFilter is the structure of that name in the model.
type PathRequestFilter struct {
	SourceAddress        *string
	SourcePortRange      *RequestFilterPortRange
	DestinationAddress   *string
	DestinationPortRange *RequestFilterPortRange
}

// PayerResponsibilityEntry is the structure of that name in the model.
type PayerResponsibilityEntry struct {
	Scope                   *string `xml:"scope"`
	PayerResponsibilityType *string `xml:"payerResponsibilityType"`
}

// PeeringConnectionOptions is the structure of that name in the model.
type PeeringConnectionOptions struct {
	AllowDnsResolutionFromRemoteVpc            *bool `xml:"allowDnsResolutionFromRemoteVpc"`
	AllowEgressFromLocalClassicLinkToRemoteVpc *bool `xml:"allowEgressFromLocalClassicLinkToRemoteVpc"`
	AllowEgressFromLocalVpcToRemoteClassicLink *bool `xml:"allowEgressFromLocalVpcToRemoteClassicLink"`
}

// PeeringConnectionOptionsRequest is the structure of that name in the model.
type PeeringConnectionOptionsRequest struct {
	AllowDnsResolutionFromRemoteVpc            *bool
	AllowEgressFromLocalClassicLinkToRemoteVpc *bool
	AllowEgressFromLocalVpcToRemoteClassicLink *bool
}

// PerformanceFactorReference is the structure of that name in the model.
type PerformanceFactorReference struct {
	InstanceFamily *string `xml:"instanceFamily"`
}

// PerformanceFactorReferenceRequest is the structure of that name in the model.
type PerformanceFactorReferenceRequest struct {
	InstanceFamily *string
}

// Phase1DHGroupNumbersListValue is the structure of that name in the model.
type Phase1DHGroupNumbersListValue struct {
	Value *int64 `xml:"value"`
}

// Phase1DHGroupNumbersRequestListValue is the structure of that name in the model.
type Phase1DHGroupNumbersRequestListValue struct {
	Value *int64
}

// Phase1EncryptionAlgorithmsListValue is the structure of that name in the model.
type Phase1EncryptionAlgorithmsListValue struct {
	Value *string `xml:"value"`
}

// Phase1EncryptionAlgorithmsRequestListValue is the structure of that name in the model.
type Phase1EncryptionAlgorithmsRequestListValue struct {
	Value *string
}

// Phase1IntegrityAlgorithmsListValue is the structure of that name in the model.
type Phase1IntegrityAlgorithmsListValue struct {
	Value *string `xml:"value"`
}

// Phase1IntegrityAlgorithmsRequestListValue is the structure of that name in the model.
type Phase1IntegrityAlgorithmsRequestListValue struct {
	Value *string
}

// Phase2DHGroupNumbersListValue is the structure of that name in the model.
type Phase2DHGroupNumbersListValue struct {
	Value *int64 `xml:"value"`
}

// Phase2DHGroupNumbersRequestListValue is the structure of that name in the model.
type Phase2DHGroupNumbersRequestListValue struct {
	Value *int64
}

// Phase2EncryptionAlgorithmsListValue is the structure of that name in the model.
type Phase2EncryptionAlgorithmsListValue struct {
	Value *string `xml:"value"`
}

// Phase2EncryptionAlgorithmsRequestListValue is the structure of that name in the model.
type Phase2EncryptionAlgorithmsRequestListValue struct {
	Value *string
}

// Phase2IntegrityAlgorithmsListValue is the structure of that name in the model.
type Phase2IntegrityAlgorithmsListValue struct {
	Value *string `xml:"value"`
}

// Phase2IntegrityAlgorithmsRequestListValue is the structure of that name in the model.
type Phase2IntegrityAlgorithmsRequestListValue struct {
	Value *string
}

// Placement is the structure of that name in the model.
type Placement struct {
	AvailabilityZoneId   *string `xml:"availabilityZoneId"`
	Affinity             *string `xml:"affinity"`
	GroupName            *string `xml:"groupName"`
	PartitionNumber      *int64  `xml:"partitionNumber"`
	HostId               *string `xml:"hostId"`
	Tenancy              *string `xml:"tenancy"`
	SpreadDomain         *string `xml:"spreadDomain"`
	HostResourceGroupArn *string `xml:"hostResourceGroupArn"`
	GroupId              *string `xml:"groupId"`
	AvailabilityZone     *string `xml:"availabilityZone"`
}

// PlacementGroup is the structure of that name in the model.
type PlacementGroup struct {
	GroupName      *string           `xml:"groupName"`
	State          *string           `xml:"state"`
	Strategy       *string           `xml:"strategy"`
	PartitionCount *int64            `xml:"partitionCount"`
	GroupId        *string           `xml:"groupId"`
	Tags           []*Tag            `xml:"tagSet>item"`
	GroupArn       *string           `xml:"groupArn"`
	SpreadLevel    *string           `xml:"spreadLevel"`
	LinkedGroupId  *string           `xml:"linkedGroupId"`
	Operator       *OperatorResponse `xml:"operator"`
	ParentGroupId  *string           `xml:"parentGroupId"`
}

// PlacementGroupInfo is the structure of that name in the model.
type PlacementGroupInfo struct {
	SupportedStrategies []string `xml:"supportedStrategies>item"`
}

// PlacementResponse is the structure of that name in the model.
type PlacementResponse struct {
	GroupName *string `xml:"groupName"`
}

// PoolCidrBlock is the structure of that name in the model.
type PoolCidrBlock struct {
	Cidr *string `xml:"poolCidrBlock"`
}

// PortRange is the structure of that name in the model.
type PortRange struct {
	From *int64 `xml:"from"`
	To   *int64 `xml:"to"`
}

// PrefixList is the structure of that name in the model.
type PrefixList struct {
	Cidrs          []string `xml:"cidrSet>item"`
	PrefixListId   *string  `xml:"prefixListId"`
	PrefixListName *string  `xml:"prefixListName"`
}

// PrefixListAssociation is the structure of that name in the model.
type PrefixListAssociation struct {
	ResourceId    *string `xml:"resourceId"`
	ResourceOwner *string `xml:"resourceOwner"`
}

// PrefixListEntry is the structure of that name in the model.
type PrefixListEntry struct {
	Cidr        *string `xml:"cidr"`
	Description *string `xml:"description"`
}

// PrefixListId is the structure of that name in the model.
type PrefixListId struct {
	Description  *string `xml:"description"`
	PrefixListId *string `xml:"prefixListId"`
}

// PricingDetail is the structure of that name in the model.
type PricingDetail struct {
	Count *int64   `xml:"count"`
	Price *float64 `xml:"price"`
}

// PrivateDnsDetails is the structure of that name in the model.
type PrivateDnsDetails struct {
	PrivateDnsName *string `xml:"privateDnsName"`
}

// PrivateDnsNameConfiguration is the structure of that name in the model.
type PrivateDnsNameConfiguration struct {
	State *string `xml:"state"`
	Type  *string `xml:"type"`
	Value *string `xml:"value"`
	Name  *string `xml:"name"`
}

// PrivateDnsNameOptionsOnLaunch is the structure of that name in the model.
type PrivateDnsNameOptionsOnLaunch struct {
	HostnameType                    *string `xml:"hostnameType"`
	EnableResourceNameDnsARecord    *bool   `xml:"enableResourceNameDnsARecord"`
	EnableResourceNameDnsAAAARecord *bool   `xml:"enableResourceNameDnsAAAARecord"`
}

// PrivateDnsNameOptionsRequest is the structure of that name in the model.
type PrivateDnsNameOptionsRequest struct {
	HostnameType                    *string
	EnableResourceNameDnsARecord    *bool
	EnableResourceNameDnsAAAARecord *bool
}

// PrivateDnsNameOptionsResponse is the structure of that name in the model.
type PrivateDnsNameOptionsResponse struct {
	HostnameType                    *string `xml:"hostnameType"`
	EnableResourceNameDnsARecord    *bool   `xml:"enableResourceNameDnsARecord"`
	EnableResourceNameDnsAAAARecord *bool   `xml:"enableResourceNameDnsAAAARecord"`
}

// PrivateIpAddressSpecification is the structure of that name in the model.
type PrivateIpAddressSpecification struct {
	Primary          *bool   `xml:"primary"`
	PrivateIpAddress *string `xml:"privateIpAddress"`
}

// ProcessorInfo is the structure of that name in the model.
type ProcessorInfo struct {
	SupportedArchitectures   []string `xml:"supportedArchitectures>item"`
	SustainedClockSpeedInGhz *float64 `xml:"sustainedClockSpeedInGhz"`
	SupportedFeatures        []string `xml:"supportedFeatures>item"`
	Manufacturer             *string  `xml:"manufacturer"`
}

// ProductCode is the structure of that name in the model.
type ProductCode struct {
	ProductCodeId   *string `xml:"productCode"`
	ProductCodeType *string `xml:"type"`
}

// PropagatingVgw is the structure of that name in the model.
type PropagatingVgw struct {
	GatewayId *string `xml:"gatewayId"`
}

// ProvisionedBandwidth is the structure of that name in the model.
type ProvisionedBandwidth struct {
	ProvisionTime *time.Time `xml:"provisionTime"`
	Provisioned   *string    `xml:"provisioned"`
	RequestTime   *time.Time `xml:"requestTime"`
	Requested     *string    `xml:"requested"`
	Status        *string    `xml:"status"`
}

// PtrUpdateStatus is the structure of that name in the model.
type PtrUpdateStatus struct {
	Value  *string `xml:"value"`
	Status *string `xml:"status"`
	Reason *string `xml:"reason"`
}

// PublicIpDnsNameOptions is the structure of that name in the model.
type PublicIpDnsNameOptions struct {
	DnsHostnameType        *string `xml:"dnsHostnameType"`
	PublicIpv4DnsName      *string `xml:"publicIpv4DnsName"`
	PublicIpv6DnsName      *string `xml:"publicIpv6DnsName"`
	PublicDualStackDnsName *string `xml:"publicDualStackDnsName"`
}

// PurchaseReservedInstancesOfferingRequest is the structure of that name in the model.
type PurchaseReservedInstancesOfferingRequest struct {
	InstanceCount               *int64
	ReservedInstancesOfferingId *string
	DryRun                      *bool
	LimitPrice                  *ReservedInstanceLimitPrice
}

// PurchaseReservedInstancesOfferingResult is the structure of that name in the model.
type PurchaseReservedInstancesOfferingResult struct {
	ReservedInstancesId *string `xml:"reservedInstancesId"`
}

// RebootInstancesRequest is the structure of that name in the model.
type RebootInstancesRequest struct {
	InstanceIds []string `wire:"InstanceId"`
	DryRun      *bool
}

// RecurringCharge is the structure of that name in the model.
type RecurringCharge struct {
	Amount    *float64 `xml:"amount"`
	Frequency *string  `xml:"frequency"`
}

// ReferencedSecurityGroup is the structure of that name in the model.
type ReferencedSecurityGroup struct {
	GroupId                *string `xml:"groupId"`
	PeeringStatus          *string `xml:"peeringStatus"`
	UserId                 *string `xml:"userId"`
	VpcId                  *string `xml:"vpcId"`
	VpcPeeringConnectionId *string `xml:"vpcPeeringConnectionId"`
}

// Region is the structure of that name in the model.
type Region struct {
	OptInStatus *string            `xml:"optInStatus"`
	Geography   []*RegionGeography `xml:"geographySet>item"`
	RegionName  *string            `xml:"regionName"`
	Endpoint    *string            `xml:"regionEndpoint"`
}

// RegionGeography is the structure of that name in the model.
type RegionGeography struct {
	Name *string `xml:"name"`
}

// RegisterImageRequest is the structure of that name in the model.
type RegisterImageRequest struct {
	ImageLocation       *string
	BillingProducts     []string `wire:"BillingProduct"`
	BootMode            *string
	TpmSupport          *string
	UefiData            *string
	ImdsSupport         *string
	TagSpecifications   []*TagSpecification `wire:"TagSpecification"`
	DryRun              *bool
	Name                *string
	Description         *string
	Architecture        *string
	KernelId            *string
	RamdiskId           *string
	RootDeviceName      *string
	BlockDeviceMappings []*BlockDeviceMapping `wire:"BlockDeviceMapping"`
	VirtualizationType  *string
	SriovNetSupport     *string
	EnaSupport          *bool
}

// RegisterImageResult is the structure of that name in the model.
type RegisterImageResult struct {
	ImageId *string `xml:"imageId"`
}

// RejectVpcEndpointConnectionsRequest is the structure of that name in the model.
type RejectVpcEndpointConnectionsRequest struct {
	DryRun         *bool
	ServiceId      *string
	VpcEndpointIds []string `wire:"VpcEndpointId"`
}

// RejectVpcEndpointConnectionsResult is the structure of that name in the model.
type RejectVpcEndpointConnectionsResult struct {
	Unsuccessful []*UnsuccessfulItem `xml:"unsuccessful>item"`
}

// RejectVpcPeeringConnectionRequest is the structure of that name in the model.
type RejectVpcPeeringConnectionRequest struct {
	DryRun                 *bool
	VpcPeeringConnectionId *string
}

// RejectVpcPeeringConnectionResult is the structure of that name in the model.
type RejectVpcPeeringConnectionResult struct {
	Return *bool `xml:"return"`
}

// ReleaseAddressRequest is the structure of that name in the model.
type ReleaseAddressRequest struct {
	AllocationId       *string
	PublicIp           *string
	NetworkBorderGroup *string
	DryRun             *bool
}

// ReleaseHostsRequest is the structure of that name in the model.
type ReleaseHostsRequest struct {
	HostIds []string `wire:"HostId"`
}

// ReleaseHostsResult is the structure of that name in the model.
type ReleaseHostsResult struct {
	Successful   []string            `xml:"successful>item"`
	Unsuccessful []*UnsuccessfulItem `xml:"unsuccessful>item"`
}

// RemovePrefixListEntry is the structure of that name in the model.
type RemovePrefixListEntry struct {
	Cidr *string
}

// ReplaceIamInstanceProfileAssociationRequest is the structure of that name in the model.
type ReplaceIamInstanceProfileAssociationRequest struct {
	IamInstanceProfile *IamInstanceProfileSpecification
	AssociationId      *string
}

// ReplaceIamInstanceProfileAssociationResult is the structure of that name in the model.
type ReplaceIamInstanceProfileAssociationResult struct {
	IamInstanceProfileAssociation *IamInstanceProfileAssociation `xml:"iamInstanceProfileAssociation"`
}

// ReplaceImageCriteriaInAllowedImagesSettingsRequest is the structure of that name in the model.
type ReplaceImageCriteriaInAllowedImagesSettingsRequest struct {
	ImageCriteria []*ImageCriterionRequest `wire:"ImageCriterion"`
	DryRun        *bool
}

// ReplaceImageCriteriaInAllowedImagesSettingsResult is the structure of that name in the model.
type ReplaceImageCriteriaInAllowedImagesSettingsResult struct {
	ReturnValue *bool `xml:"return"`
}

// ReplaceNetworkAclAssociationRequest is the structure of that name in the model.
type ReplaceNetworkAclAssociationRequest struct {
	DryRun        *bool
	AssociationId *string
	NetworkAclId  *string
}

// ReplaceNetworkAclAssociationResult is the structure of that name in the model.
type ReplaceNetworkAclAssociationResult struct {
	NewAssociationId *string `xml:"newAssociationId"`
}

// ReplaceNetworkAclEntryRequest is the structure of that name in the model.
type ReplaceNetworkAclEntryRequest struct {
	DryRun        *bool
	NetworkAclId  *string
	RuleNumber    *int64
	Protocol      *string
	RuleAction    *string
	Egress        *bool
	CidrBlock     *string
	Ipv6CidrBlock *string
	IcmpTypeCode  *IcmpTypeCode `wire:"Icmp"`
	PortRange     *PortRange
}

// ReplaceRootVolumeTask is the structure of that name in the model.
type ReplaceRootVolumeTask struct {
	ReplaceRootVolumeTaskId  *string `xml:"replaceRootVolumeTaskId"`
	InstanceId               *string `xml:"instanceId"`
	TaskState                *string `xml:"taskState"`
	StartTime                *string `xml:"startTime"`
	CompleteTime             *string `xml:"completeTime"`
	Tags                     []*Tag  `xml:"tagSet>item"`
	ImageId                  *string `xml:"imageId"`
	SnapshotId               *string `xml:"snapshotId"`
	DeleteReplacedRootVolume *bool   `xml:"deleteReplacedRootVolume"`
}

// ReplaceRouteRequest is the structure of that name in the model.
type ReplaceRouteRequest struct {
	DestinationPrefixListId     *string
	VpcEndpointId               *string
	LocalTarget                 *bool
	TransitGatewayId            *string
	LocalGatewayId              *string
	CarrierGatewayId            *string
	CoreNetworkArn              *string
	DryRun                      *bool
	RouteTableId                *string
	DestinationCidrBlock        *string
	GatewayId                   *string
	DestinationIpv6CidrBlock    *string
	EgressOnlyInternetGatewayId *string
	InstanceId                  *string
	NetworkInterfaceId          *string
	VpcPeeringConnectionId      *string
	NatGatewayId                *string
}

// ReplaceRouteTableAssociationRequest is the structure of that name in the model.
type ReplaceRouteTableAssociationRequest struct {
	DryRun        *bool
	AssociationId *string
	RouteTableId  *string
}

// ReplaceRouteTableAssociationResult is the structure of that name in the model.
type ReplaceRouteTableAssociationResult struct {
	NewAssociationId *string                     `xml:"newAssociationId"`
	AssociationState *RouteTableAssociationState `xml:"associationState"`
}

// ReplaceTransitGatewayRouteRequest is the structure of that name in the model.
type ReplaceTransitGatewayRouteRequest struct {
	DestinationCidrBlock       *string
	TransitGatewayRouteTableId *string
	TransitGatewayAttachmentId *string
	Blackhole                  *bool
	DryRun                     *bool
}

// ReplaceTransitGatewayRouteResult is the structure of that name in the model.
type ReplaceTransitGatewayRouteResult struct {
	Route *TransitGatewayRoute `xml:"route"`
}

// RequestFilterPortRange is the structure of that name in the model.
type RequestFilterPortRange struct {
	FromPort *int64
	ToPort   *int64
}

// RequestLaunchTemplateData is the structure of that name in the model.
type RequestLaunchTemplateData struct {
	KernelId                          *string
	EbsOptimized                      *bool
	IamInstanceProfile                *LaunchTemplateIamInstanceProfileSpecificationRequest
	BlockDeviceMappings               []*LaunchTemplateBlockDeviceMappingRequest                    `wire:"BlockDeviceMapping"`
	NetworkInterfaces                 []*LaunchTemplateInstanceNetworkInterfaceSpecificationRequest `wire:"NetworkInterface"`
	ImageId                           *string
	InstanceType                      *string
	KeyName                           *string
	Monitoring                        *LaunchTemplatesMonitoringRequest
	Placement                         *LaunchTemplatePlacementRequest
	RamDiskId                         *string
	DisableApiTermination             *bool
	InstanceInitiatedShutdownBehavior *string
	UserData                          *string
	TagSpecifications                 []*LaunchTemplateTagSpecificationRequest     `wire:"TagSpecification"`
	ElasticGpuSpecifications          []*ElasticGpuSpecification                   `wire:"ElasticGpuSpecification"`
	ElasticInferenceAccelerators      []*LaunchTemplateElasticInferenceAccelerator `wire:"ElasticInferenceAccelerator"`
	SecurityGroupIds                  []string                                     `wire:"SecurityGroupId"`
	SecurityGroups                    []string                                     `wire:"SecurityGroup"`
	InstanceMarketOptions             *LaunchTemplateInstanceMarketOptionsRequest
	CreditSpecification               *CreditSpecificationRequest
	CpuOptions                        *LaunchTemplateCpuOptionsRequest
	CapacityReservationSpecification  *LaunchTemplateCapacityReservationSpecificationRequest
	LicenseSpecifications             []*LaunchTemplateLicenseConfigurationRequest `wire:"LicenseSpecification"`
	HibernationOptions                *LaunchTemplateHibernationOptionsRequest
	MetadataOptions                   *LaunchTemplateInstanceMetadataOptionsRequest
	EnclaveOptions                    *LaunchTemplateEnclaveOptionsRequest
	InstanceRequirements              *InstanceRequirementsRequest
	PrivateDnsNameOptions             *LaunchTemplatePrivateDnsNameOptionsRequest
	MaintenanceOptions                *LaunchTemplateInstanceMaintenanceOptionsRequest
	DisableApiStop                    *bool
	NetworkPerformanceOptions         *LaunchTemplateNetworkPerformanceOptionsRequest
	SecondaryInterfaces               []*LaunchTemplateInstanceSecondaryInterfaceSpecificationRequest `wire:"SecondaryInterface"`
}

// RequestSpotFleetRequest is the structure of that name in the model.
type RequestSpotFleetRequest struct {
	DryRun                 *bool
	SpotFleetRequestConfig *SpotFleetRequestConfigData
}

// RequestSpotFleetResponse is the structure of that name in the model.
type RequestSpotFleetResponse struct {
	SpotFleetRequestId *string `xml:"spotFleetRequestId"`
}

// RequestSpotInstancesRequest is the structure of that name in the model.
type RequestSpotInstancesRequest struct {
	LaunchSpecification          *RequestSpotLaunchSpecification
	TagSpecifications            []*TagSpecification `wire:"TagSpecification"`
	InstanceInterruptionBehavior *string
	DryRun                       *bool
	SpotPrice                    *string
	ClientToken                  *string
	InstanceCount                *int64
	Type                         *string
	ValidFrom                    *time.Time
	ValidUntil                   *time.Time
	LaunchGroup                  *string
	AvailabilityZoneGroup        *string
	BlockDurationMinutes         *int64
}

// RequestSpotInstancesResult is the structure of that name in the model.
type RequestSpotInstancesResult struct {
	SpotInstanceRequests []*SpotInstanceRequest `xml:"spotInstanceRequestSet>item"`
}

// RequestSpotLaunchSpecification is the structure of that name in the model.
type RequestSpotLaunchSpecification struct {
	SecurityGroupIds    []string `wire:"SecurityGroupId"`
	SecurityGroups      []string `wire:"SecurityGroup"`
	AddressingType      *string
	BlockDeviceMappings []*BlockDeviceMapping `wire:"BlockDeviceMapping"`
	EbsOptimized        *bool
	IamInstanceProfile  *IamInstanceProfileSpecification
	ImageId             *string
	InstanceType        *string
	KernelId            *string
	KeyName             *string
	Monitoring          *RunInstancesMonitoringEnabled
	NetworkInterfaces   []*InstanceNetworkInterfaceSpecification `wire:"NetworkInterface"`
	Placement           *SpotPlacement
	RamdiskId           *string
	SubnetId            *string
	UserData            *string
}

// Reservation is the structure of that name in the model.
type Reservation struct {
	ReservationId *string            `xml:"reservationId"`
	OwnerId       *string            `xml:"ownerId"`
	RequesterId   *string            `xml:"requesterId"`
	Groups        []*GroupIdentifier `xml:"groupSet>item"`
	Instances     []*Instance        `xml:"instancesSet>item"`
}

// ReservedCapacityFallbackOptions is the structure of that name in the model.
type ReservedCapacityFallbackOptions struct {
	MarketTypes []string `xml:"marketTypeSet>item"`
}

// ReservedCapacityOptions is the structure of that name in the model.
type ReservedCapacityOptions struct {
	AllocationStrategy              *string                          `xml:"allocationStrategy"`
	ReservationTypes                []string                         `xml:"reservationTypeSet>item"`
	ReservedCapacityFallbackOptions *ReservedCapacityFallbackOptions `xml:"reservedCapacityFallbackOptions"`
}

// ReservedInstanceLimitPrice is the structure of that name in the model.
type ReservedInstanceLimitPrice struct {
	Amount       *float64
	CurrencyCode *string
}

// ReservedInstances is the structure of that name in the model.
type ReservedInstances struct {
	CurrencyCode        *string            `xml:"currencyCode"`
	InstanceTenancy     *string            `xml:"instanceTenancy"`
	OfferingClass       *string            `xml:"offeringClass"`
	OfferingType        *string            `xml:"offeringType"`
	RecurringCharges    []*RecurringCharge `xml:"recurringCharges>item"`
	Scope               *string            `xml:"scope"`
	Tags                []*Tag             `xml:"tagSet>item"`
	AvailabilityZoneId  *string            `xml:"availabilityZoneId"`
	ReservedInstancesId *string            `xml:"reservedInstancesId"`
	InstanceType        *string            `xml:"instanceType"`
	AvailabilityZone    *string            `xml:"availabilityZone"`
	Start               *time.Time         `xml:"start"`
	End                 *time.Time         `xml:"end"`
	Duration            *int64             `xml:"duration"`
	UsagePrice          *float64           `xml:"usagePrice"`
	FixedPrice          *float64           `xml:"fixedPrice"`
	InstanceCount       *int64             `xml:"instanceCount"`
	ProductDescription  *string            `xml:"productDescription"`
	State               *string            `xml:"state"`
}

// ReservedInstancesOffering is the structure of that name in the model.
type ReservedInstancesOffering struct {
	CurrencyCode                *string            `xml:"currencyCode"`
	InstanceTenancy             *string            `xml:"instanceTenancy"`
	Marketplace                 *bool              `xml:"marketplace"`
	OfferingClass               *string            `xml:"offeringClass"`
	OfferingType                *string            `xml:"offeringType"`
	PricingDetails              []*PricingDetail   `xml:"pricingDetailsSet>item"`
	RecurringCharges            []*RecurringCharge `xml:"recurringCharges>item"`
	Scope                       *string            `xml:"scope"`
	AvailabilityZoneId          *string            `xml:"availabilityZoneId"`
	ReservedInstancesOfferingId *string            `xml:"reservedInstancesOfferingId"`
	InstanceType                *string            `xml:"instanceType"`
	AvailabilityZone            *string            `xml:"availabilityZone"`
	Duration                    *int64             `xml:"duration"`
	UsagePrice                  *float64           `xml:"usagePrice"`
	FixedPrice                  *float64           `xml:"fixedPrice"`
	ProductDescription          *string            `xml:"productDescription"`
}

// ResetAddressAttributeRequest is the structure of that name in the model.
type ResetAddressAttributeRequest struct {
	AllocationId *string
	Attribute    *string
	DryRun       *bool
}

// ResetAddressAttributeResult is the structure of that name in the model.
type ResetAddressAttributeResult struct {
	Address *AddressAttribute `xml:"address"`
}

// ResetEbsDefaultKmsKeyIdRequest is the structure of that name in the model.
type ResetEbsDefaultKmsKeyIdRequest struct {
	DryRun *bool
}

// ResetEbsDefaultKmsKeyIdResult is the structure of that name in the model.
type ResetEbsDefaultKmsKeyIdResult struct {
	KmsKeyId *string `xml:"kmsKeyId"`
}

// ResetInstanceAttributeRequest is the structure of that name in the model.
type ResetInstanceAttributeRequest struct {
	DryRun     *bool
	InstanceId *string
	Attribute  *string
}

// ResetNetworkInterfaceAttributeRequest is the structure of that name in the model.
type ResetNetworkInterfaceAttributeRequest struct {
	DryRun             *bool
	NetworkInterfaceId *string
	SourceDestCheck    *string
}

// ResetSnapshotAttributeRequest is the structure of that name in the model.
type ResetSnapshotAttributeRequest struct {
	Attribute  *string
	SnapshotId *string
	DryRun     *bool
}

// ResponseError is the structure of that name in the model.
type ResponseError struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// ResponseLaunchTemplateData is the structure of that name in the model.
type ResponseLaunchTemplateData struct {
	KernelId                          *string                                                  `xml:"kernelId"`
	EbsOptimized                      *bool                                                    `xml:"ebsOptimized"`
	IamInstanceProfile                *LaunchTemplateIamInstanceProfileSpecification           `xml:"iamInstanceProfile"`
	BlockDeviceMappings               []*LaunchTemplateBlockDeviceMapping                      `xml:"blockDeviceMappingSet>item"`
	NetworkInterfaces                 []*LaunchTemplateInstanceNetworkInterfaceSpecification   `xml:"networkInterfaceSet>item"`
	ImageId                           *string                                                  `xml:"imageId"`
	InstanceType                      *string                                                  `xml:"instanceType"`
	KeyName                           *string                                                  `xml:"keyName"`
	Monitoring                        *LaunchTemplatesMonitoring                               `xml:"monitoring"`
	Placement                         *LaunchTemplatePlacement                                 `xml:"placement"`
	RamDiskId                         *string                                                  `xml:"ramDiskId"`
	DisableApiTermination             *bool                                                    `xml:"disableApiTermination"`
	InstanceInitiatedShutdownBehavior *string                                                  `xml:"instanceInitiatedShutdownBehavior"`
	UserData                          *string                                                  `xml:"userData"`
	TagSpecifications                 []*LaunchTemplateTagSpecification                        `xml:"tagSpecificationSet>item"`
	ElasticGpuSpecifications          []*ElasticGpuSpecificationResponse                       `xml:"elasticGpuSpecificationSet>item"`
	ElasticInferenceAccelerators      []*LaunchTemplateElasticInferenceAcceleratorResponse     `xml:"elasticInferenceAcceleratorSet>item"`
	SecurityGroupIds                  []string                                                 `xml:"securityGroupIdSet>item"`
	SecurityGroups                    []string                                                 `xml:"securityGroupSet>item"`
	InstanceMarketOptions             *LaunchTemplateInstanceMarketOptions                     `xml:"instanceMarketOptions"`
	CreditSpecification               *CreditSpecification                                     `xml:"creditSpecification"`
	CpuOptions                        *LaunchTemplateCpuOptions                                `xml:"cpuOptions"`
	CapacityReservationSpecification  *LaunchTemplateCapacityReservationSpecificationResponse  `xml:"capacityReservationSpecification"`
	LicenseSpecifications             []*LaunchTemplateLicenseConfiguration                    `xml:"licenseSet>item"`
	HibernationOptions                *LaunchTemplateHibernationOptions                        `xml:"hibernationOptions"`
	MetadataOptions                   *LaunchTemplateInstanceMetadataOptions                   `xml:"metadataOptions"`
	EnclaveOptions                    *LaunchTemplateEnclaveOptions                            `xml:"enclaveOptions"`
	InstanceRequirements              *InstanceRequirements                                    `xml:"instanceRequirements"`
	PrivateDnsNameOptions             *LaunchTemplatePrivateDnsNameOptions                     `xml:"privateDnsNameOptions"`
	MaintenanceOptions                *LaunchTemplateInstanceMaintenanceOptions                `xml:"maintenanceOptions"`
	DisableApiStop                    *bool                                                    `xml:"disableApiStop"`
	Operator                          *OperatorResponse                                        `xml:"operator"`
	NetworkPerformanceOptions         *LaunchTemplateNetworkPerformanceOptions                 `xml:"networkPerformanceOptions"`
	SecondaryInterfaces               []*LaunchTemplateInstanceSecondaryInterfaceSpecification `xml:"secondaryInterfaceSet>item"`
}

// RestoreImageFromRecycleBinRequest is the structure of that name in the model.
type RestoreImageFromRecycleBinRequest struct {
	ImageId *string
	DryRun  *bool
}

// RestoreImageFromRecycleBinResult is the structure of that name in the model.
type RestoreImageFromRecycleBinResult struct {
	Return *bool `xml:"return"`
}

// RestoreManagedPrefixListVersionRequest is the structure of that name in the model.
type RestoreManagedPrefixListVersionRequest struct {
	DryRun          *bool
	PrefixListId    *string
	PreviousVersion *int64
	CurrentVersion  *int64
}

// RestoreManagedPrefixListVersionResult is the structure of that name in the model.
type RestoreManagedPrefixListVersionResult struct {
	PrefixList *ManagedPrefixList `xml:"prefixList"`
}

// RestoreSnapshotFromRecycleBinRequest is the structure of that name in the model.
type RestoreSnapshotFromRecycleBinRequest struct {
	SnapshotId *string
	DryRun     *bool
}

// RestoreSnapshotFromRecycleBinResult is the structure of that name in the model.
type RestoreSnapshotFromRecycleBinResult struct {
	SnapshotId  *string    `xml:"snapshotId"`
	OutpostArn  *string    `xml:"outpostArn"`
	Description *string    `xml:"description"`
	Encrypted   *bool      `xml:"encrypted"`
	OwnerId     *string    `xml:"ownerId"`
	Progress    *string    `xml:"progress"`
	StartTime   *time.Time `xml:"startTime"`
	State       *string    `xml:"status"`
	VolumeId    *string    `xml:"volumeId"`
	VolumeSize  *int64     `xml:"volumeSize"`
	SseType     *string    `xml:"sseType"`
}

// RestoreSnapshotTierRequest is the structure of that name in the model.
type RestoreSnapshotTierRequest struct {
	SnapshotId           *string
	TemporaryRestoreDays *int64
	PermanentRestore     *bool
	DryRun               *bool
}

// RestoreSnapshotTierResult is the structure of that name in the model.
type RestoreSnapshotTierResult struct {
	SnapshotId         *string    `xml:"snapshotId"`
	RestoreStartTime   *time.Time `xml:"restoreStartTime"`
	RestoreDuration    *int64     `xml:"restoreDuration"`
	IsPermanentRestore *bool      `xml:"isPermanentRestore"`
}

// RestoreVolumeFromRecycleBinRequest is the structure of that name in the model.
type RestoreVolumeFromRecycleBinRequest struct {
	VolumeId *string
	DryRun   *bool
}

// RestoreVolumeFromRecycleBinResult is the structure of that name in the model.
type RestoreVolumeFromRecycleBinResult struct {
	Return *bool `xml:"return"`
}

// RevokeClientVpnIngressRequest is the structure of that name in the model.
type RevokeClientVpnIngressRequest struct {
	ClientVpnEndpointId *string
	TargetNetworkCidr   *string
	RevokeAllGroups     *bool
	DryRun              *bool
}

// RevokeClientVpnIngressResult is the structure of that name in the model.
type RevokeClientVpnIngressResult struct {
	Status *ClientVpnAuthorizationRuleStatus `xml:"status"`
}

// RevokeSecurityGroupEgressRequest is the structure of that name in the model.
type RevokeSecurityGroupEgressRequest struct {
	SecurityGroupRuleIds       []string `wire:"SecurityGroupRuleId"`
	DryRun                     *bool
	GroupId                    *string
	SourceSecurityGroupName    *string
	SourceSecurityGroupOwnerId *string
	IpProtocol                 *string
	FromPort                   *int64
	ToPort                     *int64
	CidrIp                     *string
	IpPermissions              []*IpPermission
}

// RevokeSecurityGroupEgressResult is the structure of that name in the model.
type RevokeSecurityGroupEgressResult struct {
	Return                    *bool                       `xml:"return"`
	UnknownIpPermissions      []*IpPermission             `xml:"unknownIpPermissionSet>item"`
	RevokedSecurityGroupRules []*RevokedSecurityGroupRule `xml:"revokedSecurityGroupRuleSet>item"`
}

// RevokeSecurityGroupIngressRequest is the structure of that name in the model.
type RevokeSecurityGroupIngressRequest struct {
	CidrIp                     *string
	FromPort                   *int64
	GroupId                    *string
	GroupName                  *string
	IpPermissions              []*IpPermission
	IpProtocol                 *string
	SourceSecurityGroupName    *string
	SourceSecurityGroupOwnerId *string
	ToPort                     *int64
	SecurityGroupRuleIds       []string `wire:"SecurityGroupRuleId"`
	DryRun                     *bool
}

// RevokeSecurityGroupIngressResult is the structure of that name in the model.
type RevokeSecurityGroupIngressResult struct {
	Return                    *bool                       `xml:"return"`
	UnknownIpPermissions      []*IpPermission             `xml:"unknownIpPermissionSet>item"`
	RevokedSecurityGroupRules []*RevokedSecurityGroupRule `xml:"revokedSecurityGroupRuleSet>item"`
}

// RevokedSecurityGroupRule is the structure of that name in the model.
type RevokedSecurityGroupRule struct {
	SecurityGroupRuleId *string `xml:"securityGroupRuleId"`
	GroupId             *string `xml:"groupId"`
	IsEgress            *bool   `xml:"isEgress"`
	IpProtocol          *string `xml:"ipProtocol"`
	FromPort            *int64  `xml:"fromPort"`
	ToPort              *int64  `xml:"toPort"`
	CidrIpv4            *string `xml:"cidrIpv4"`
	CidrIpv6            *string `xml:"cidrIpv6"`
	PrefixListId        *string `xml:"prefixListId"`
	ReferencedGroupId   *string `xml:"referencedGroupId"`
	Description         *string `xml:"description"`
}

// Route is the structure of that name in the model.
type Route struct {
	DestinationCidrBlock        *string `xml:"destinationCidrBlock"`
	DestinationIpv6CidrBlock    *string `xml:"destinationIpv6CidrBlock"`
	DestinationPrefixListId     *string `xml:"destinationPrefixListId"`
	EgressOnlyInternetGatewayId *string `xml:"egressOnlyInternetGatewayId"`
	GatewayId                   *string `xml:"gatewayId"`
	InstanceId                  *string `xml:"instanceId"`
	InstanceOwnerId             *string `xml:"instanceOwnerId"`
	NatGatewayId                *string `xml:"natGatewayId"`
	TransitGatewayId            *string `xml:"transitGatewayId"`
	LocalGatewayId              *string `xml:"localGatewayId"`
	CarrierGatewayId            *string `xml:"carrierGatewayId"`
	NetworkInterfaceId          *string `xml:"networkInterfaceId"`
	Origin                      *string `xml:"origin"`
	State                       *string `xml:"state"`
	VpcPeeringConnectionId      *string `xml:"vpcPeeringConnectionId"`
	CoreNetworkArn              *string `xml:"coreNetworkArn"`
	OdbNetworkArn               *string `xml:"odbNetworkArn"`
	IpAddress                   *string `xml:"ipAddress"`
}

// RouteTable is the structure of that name in the model.
type RouteTable struct {
	Associations    []*RouteTableAssociation `xml:"associationSet>item"`
	PropagatingVgws []*PropagatingVgw        `xml:"propagatingVgwSet>item"`
	RouteTableId    *string                  `xml:"routeTableId"`
	Routes          []*Route                 `xml:"routeSet>item"`
	Tags            []*Tag                   `xml:"tagSet>item"`
	VpcId           *string                  `xml:"vpcId"`
	OwnerId         *string                  `xml:"ownerId"`
}

// RouteTableAssociation is the structure of that name in the model.
type RouteTableAssociation struct {
	Main                    *bool                       `xml:"main"`
	RouteTableAssociationId *string                     `xml:"routeTableAssociationId"`
	RouteTableId            *string                     `xml:"routeTableId"`
	SubnetId                *string                     `xml:"subnetId"`
	GatewayId               *string                     `xml:"gatewayId"`
	PublicIpv4Pool          *string                     `xml:"publicIpv4Pool"`
	AssociationState        *RouteTableAssociationState `xml:"associationState"`
}

// RouteTableAssociationState is the structure of that name in the model.
type RouteTableAssociationState struct {
	State         *string `xml:"state"`
	StatusMessage *string `xml:"statusMessage"`
}

// RuleGroupRuleOptionsPair is the structure of that name in the model.
type RuleGroupRuleOptionsPair struct {
	RuleGroupArn *string       `xml:"ruleGroupArn"`
	RuleOptions  []*RuleOption `xml:"ruleOptionSet>item"`
}

// RuleGroupTypePair is the structure of that name in the model.
type RuleGroupTypePair struct {
	RuleGroupArn  *string `xml:"ruleGroupArn"`
	RuleGroupType *string `xml:"ruleGroupType"`
}

// RuleOption is the structure of that name in the model.
type RuleOption struct {
	Keyword  *string  `xml:"keyword"`
	Settings []string `xml:"settingSet>item"`
}

// RunInstancesMonitoringEnabled is the structure of that name in the model.
type RunInstancesMonitoringEnabled struct {
	Enabled *bool `xml:"enabled"`
}

// RunInstancesRequest is the structure of that name in the model.
type RunInstancesRequest struct {
	BlockDeviceMappings               []*BlockDeviceMapping `wire:"BlockDeviceMapping"`
	ImageId                           *string
	InstanceType                      *string
	Ipv6AddressCount                  *int64
	Ipv6Addresses                     []*InstanceIpv6Address `wire:"Ipv6Address"`
	KernelId                          *string
	KeyName                           *string
	MaxCount                          *int64
	MinCount                          *int64
	Monitoring                        *RunInstancesMonitoringEnabled
	Placement                         *Placement
	RamdiskId                         *string
	SecurityGroupIds                  []string `wire:"SecurityGroupId"`
	SecurityGroups                    []string `wire:"SecurityGroup"`
	SubnetId                          *string
	UserData                          *string
	ElasticGpuSpecification           []*ElasticGpuSpecification
	ElasticInferenceAccelerators      []*ElasticInferenceAccelerator `wire:"ElasticInferenceAccelerator"`
	TagSpecifications                 []*TagSpecification            `wire:"TagSpecification"`
	LaunchTemplate                    *LaunchTemplateSpecification
	InstanceMarketOptions             *InstanceMarketOptionsRequest
	CreditSpecification               *CreditSpecificationRequest
	CpuOptions                        *CpuOptionsRequest
	CapacityReservationSpecification  *CapacityReservationSpecification
	HibernationOptions                *HibernationOptionsRequest
	LicenseSpecifications             []*LicenseConfigurationRequest `wire:"LicenseSpecification"`
	MetadataOptions                   *InstanceMetadataOptionsRequest
	EnclaveOptions                    *EnclaveOptionsRequest
	PrivateDnsNameOptions             *PrivateDnsNameOptionsRequest
	MaintenanceOptions                *InstanceMaintenanceOptionsRequest
	DisableApiStop                    *bool
	EnablePrimaryIpv6                 *bool
	DryRun                            *bool
	DisableApiTermination             *bool
	InstanceInitiatedShutdownBehavior *string
	PrivateIpAddress                  *string
	ClientToken                       *string
	AdditionalInfo                    *string
	NetworkInterfaces                 []*InstanceNetworkInterfaceSpecification `wire:"NetworkInterface"`
	IamInstanceProfile                *IamInstanceProfileSpecification
	EbsOptimized                      *bool
}

// SearchTransitGatewayRoutesRequest is the structure of that name in the model.
type SearchTransitGatewayRoutesRequest struct {
	TransitGatewayRouteTableId *string
	Filters                    []*Filter `wire:"Filter"`
	MaxResults                 *int64
	DryRun                     *bool
	NextToken                  *string
}

// SearchTransitGatewayRoutesResult is the structure of that name in the model.
type SearchTransitGatewayRoutesResult struct {
	Routes                    []*TransitGatewayRoute `xml:"routeSet>item"`
	AdditionalRoutesAvailable *bool                  `xml:"additionalRoutesAvailable"`
	NextToken                 *string                `xml:"nextToken"`
}

// SecondaryInterfacePrivateIpAddressSpecification is the structure of that name in the model.
type SecondaryInterfacePrivateIpAddressSpecification struct {
	PrivateIpAddress *string `xml:"privateIpAddress"`
}

// SecondaryInterfacePrivateIpAddressSpecificationRequest is the structure of that name in the model.
type SecondaryInterfacePrivateIpAddressSpecificationRequest struct {
	PrivateIpAddress *string
}

// SecureBlobAttributeValue is the structure of that name in the model.
type SecureBlobAttributeValue struct {
	Value []byte
}

// SecurityGroup is the structure of that name in the model.
type SecurityGroup struct {
	GroupId             *string         `xml:"groupId"`
	IpPermissionsEgress []*IpPermission `xml:"ipPermissionsEgress>item"`
	Tags                []*Tag          `xml:"tagSet>item"`
	VpcId               *string         `xml:"vpcId"`
	SecurityGroupArn    *string         `xml:"securityGroupArn"`
	OwnerId             *string         `xml:"ownerId"`
	GroupName           *string         `xml:"groupName"`
	Description         *string         `xml:"groupDescription"`
	IpPermissions       []*IpPermission `xml:"ipPermissions>item"`
}

// SecurityGroupForVpc is the structure of that name in the model.
type SecurityGroupForVpc struct {
	Description  *string `xml:"description"`
	GroupName    *string `xml:"groupName"`
	OwnerId      *string `xml:"ownerId"`
	GroupId      *string `xml:"groupId"`
	Tags         []*Tag  `xml:"tagSet>item"`
	PrimaryVpcId *string `xml:"primaryVpcId"`
}

// SecurityGroupIdentifier is the structure of that name in the model.
type SecurityGroupIdentifier struct {
	GroupId   *string `xml:"groupId"`
	GroupName *string `xml:"groupName"`
}

// SecurityGroupReference is the structure of that name in the model.
type SecurityGroupReference struct {
	GroupId                *string `xml:"groupId"`
	ReferencingVpcId       *string `xml:"referencingVpcId"`
	VpcPeeringConnectionId *string `xml:"vpcPeeringConnectionId"`
	TransitGatewayId       *string `xml:"transitGatewayId"`
}

// SecurityGroupRule is the structure of that name in the model.
type SecurityGroupRule struct {
	SecurityGroupRuleId  *string                  `xml:"securityGroupRuleId"`
	GroupId              *string                  `xml:"groupId"`
	GroupOwnerId         *string                  `xml:"groupOwnerId"`
	IsEgress             *bool                    `xml:"isEgress"`
	IpProtocol           *string                  `xml:"ipProtocol"`
	FromPort             *int64                   `xml:"fromPort"`
	ToPort               *int64                   `xml:"toPort"`
	CidrIpv4             *string                  `xml:"cidrIpv4"`
	CidrIpv6             *string                  `xml:"cidrIpv6"`
	PrefixListId         *string                  `xml:"prefixListId"`
	ReferencedGroupInfo  *ReferencedSecurityGroup `xml:"referencedGroupInfo"`
	Description          *string                  `xml:"description"`
	Tags                 []*Tag                   `xml:"tagSet>item"`
	SecurityGroupRuleArn *string                  `xml:"securityGroupRuleArn"`
}

// SecurityGroupRuleDescription is the structure of that name in the model.
type SecurityGroupRuleDescription struct {
	SecurityGroupRuleId *string
	Description         *string
}

// SecurityGroupRuleRequest is the structure of that name in the model.
type SecurityGroupRuleRequest struct {
	IpProtocol        *string
	FromPort          *int64
	ToPort            *int64
	CidrIpv4          *string
	CidrIpv6          *string
	PrefixListId      *string
	ReferencedGroupId *string
	Description       *string
}

// SecurityGroupRuleUpdate is the structure of that name in the model.
type SecurityGroupRuleUpdate struct {
	SecurityGroupRuleId *string
	SecurityGroupRule   *SecurityGroupRuleRequest
}

// ServiceConfiguration is the structure of that name in the model.
type ServiceConfiguration struct {
	ServiceType                 []*ServiceTypeDetail         `xml:"serviceType>item"`
	ServiceId                   *string                      `xml:"serviceId"`
	ServiceName                 *string                      `xml:"serviceName"`
	ServiceState                *string                      `xml:"serviceState"`
	AvailabilityZoneIds         []string                     `xml:"availabilityZoneIdSet>item"`
	AvailabilityZones           []string                     `xml:"availabilityZoneSet>item"`
	AcceptanceRequired          *bool                        `xml:"acceptanceRequired"`
	ManagesVpcEndpoints         *bool                        `xml:"managesVpcEndpoints"`
	NetworkLoadBalancerArns     []string                     `xml:"networkLoadBalancerArnSet>item"`
	GatewayLoadBalancerArns     []string                     `xml:"gatewayLoadBalancerArnSet>item"`
	SupportedIpAddressTypes     []string                     `xml:"supportedIpAddressTypeSet>item"`
	BaseEndpointDnsNames        []string                     `xml:"baseEndpointDnsNameSet>item"`
	PrivateDnsName              *string                      `xml:"privateDnsName"`
	PrivateDnsNameConfiguration *PrivateDnsNameConfiguration `xml:"privateDnsNameConfiguration"`
	PayerResponsibility         *string                      `xml:"payerResponsibility"`
	Tags                        []*Tag                       `xml:"tagSet>item"`
	SupportedRegions            []*SupportedRegionDetail     `xml:"supportedRegionSet>item"`
	RemoteAccessEnabled         *bool                        `xml:"remoteAccessEnabled"`
}

// ServiceDetail is the structure of that name in the model.
type ServiceDetail struct {
	ServiceName                     *string              `xml:"serviceName"`
	ServiceId                       *string              `xml:"serviceId"`
	ServiceType                     []*ServiceTypeDetail `xml:"serviceType>item"`
	ServiceRegion                   *string              `xml:"serviceRegion"`
	AvailabilityZoneIds             []string             `xml:"availabilityZoneIdSet>item"`
	AvailabilityZones               []string             `xml:"availabilityZoneSet>item"`
	Owner                           *string              `xml:"owner"`
	BaseEndpointDnsNames            []string             `xml:"baseEndpointDnsNameSet>item"`
	PrivateDnsName                  *string              `xml:"privateDnsName"`
	PrivateDnsNames                 []*PrivateDnsDetails `xml:"privateDnsNameSet>item"`
	VpcEndpointPolicySupported      *bool                `xml:"vpcEndpointPolicySupported"`
	AcceptanceRequired              *bool                `xml:"acceptanceRequired"`
	ManagesVpcEndpoints             *bool                `xml:"managesVpcEndpoints"`
	PayerResponsibility             *string              `xml:"payerResponsibility"`
	Tags                            []*Tag               `xml:"tagSet>item"`
	PrivateDnsNameVerificationState *string              `xml:"privateDnsNameVerificationState"`
	SupportedIpAddressTypes         []string             `xml:"supportedIpAddressTypeSet>item"`
}

// ServiceTypeDetail is the structure of that name in the model.
type ServiceTypeDetail struct {
	ServiceType *string `xml:"serviceType"`
}

// Snapshot is the structure of that name in the model.
type Snapshot struct {
	OwnerAlias                *string    `xml:"ownerAlias"`
	OutpostArn                *string    `xml:"outpostArn"`
	Tags                      []*Tag     `xml:"tagSet>item"`
	StorageTier               *string    `xml:"storageTier"`
	RestoreExpiryTime         *time.Time `xml:"restoreExpiryTime"`
	SseType                   *string    `xml:"sseType"`
	AvailabilityZone          *string    `xml:"availabilityZone"`
	TransferType              *string    `xml:"transferType"`
	CompletionDurationMinutes *int64     `xml:"completionDurationMinutes"`
	CompletionTime            *time.Time `xml:"completionTime"`
	FullSnapshotSizeInBytes   *int64     `xml:"fullSnapshotSizeInBytes"`
	SnapshotId                *string    `xml:"snapshotId"`
	VolumeId                  *string    `xml:"volumeId"`
	State                     *string    `xml:"status"`
	StateMessage              *string    `xml:"statusMessage"`
	StartTime                 *time.Time `xml:"startTime"`
	Progress                  *string    `xml:"progress"`
	OwnerId                   *string    `xml:"ownerId"`
	Description               *string    `xml:"description"`
	VolumeSize                *int64     `xml:"volumeSize"`
	Encrypted                 *bool      `xml:"encrypted"`
	KmsKeyId                  *string    `xml:"kmsKeyId"`
	DataEncryptionKeyId       *string    `xml:"dataEncryptionKeyId"`
}

// SnapshotDetail is the structure of that name in the model.
type SnapshotDetail struct {
	Description   *string            `xml:"description"`
	DeviceName    *string            `xml:"deviceName"`
	DiskImageSize *float64           `xml:"diskImageSize"`
	Format        *string            `xml:"format"`
	Progress      *string            `xml:"progress"`
	SnapshotId    *string            `xml:"snapshotId"`
	Status        *string            `xml:"status"`
	StatusMessage *string            `xml:"statusMessage"`
	Url           *string            `xml:"url"`
	UserBucket    *UserBucketDetails `xml:"userBucket"`
}

// SnapshotDiskContainer is the structure of that name in the model.
type SnapshotDiskContainer struct {
	Description *string
	Format      *string
	Url         *string
	UserBucket  *UserBucket
}

// SnapshotInfo is the structure of that name in the model.
type SnapshotInfo struct {
	Description      *string    `xml:"description"`
	Tags             []*Tag     `xml:"tagSet>item"`
	Encrypted        *bool      `xml:"encrypted"`
	VolumeId         *string    `xml:"volumeId"`
	State            *string    `xml:"state"`
	VolumeSize       *int64     `xml:"volumeSize"`
	StartTime        *time.Time `xml:"startTime"`
	Progress         *string    `xml:"progress"`
	OwnerId          *string    `xml:"ownerId"`
	SnapshotId       *string    `xml:"snapshotId"`
	OutpostArn       *string    `xml:"outpostArn"`
	SseType          *string    `xml:"sseType"`
	AvailabilityZone *string    `xml:"availabilityZone"`
}

// SnapshotRecycleBinInfo is the structure of that name in the model.
type SnapshotRecycleBinInfo struct {
	SnapshotId          *string    `xml:"snapshotId"`
	RecycleBinEnterTime *time.Time `xml:"recycleBinEnterTime"`
	RecycleBinExitTime  *time.Time `xml:"recycleBinExitTime"`
	Description         *string    `xml:"description"`
	VolumeId            *string    `xml:"volumeId"`
}

// SnapshotTaskDetail is the structure of that name in the model.
type SnapshotTaskDetail struct {
	Description   *string            `xml:"description"`
	DiskImageSize *float64           `xml:"diskImageSize"`
	Encrypted     *bool              `xml:"encrypted"`
	Format        *string            `xml:"format"`
	KmsKeyId      *string            `xml:"kmsKeyId"`
	Progress      *string            `xml:"progress"`
	SnapshotId    *string            `xml:"snapshotId"`
	Status        *string            `xml:"status"`
	StatusMessage *string            `xml:"statusMessage"`
	Url           *string            `xml:"url"`
	UserBucket    *UserBucketDetails `xml:"userBucket"`
}

// SnapshotTierStatus is the structure of that name in the model.
type SnapshotTierStatus struct {
	SnapshotId                       *string    `xml:"snapshotId"`
	VolumeId                         *string    `xml:"volumeId"`
	Status                           *string    `xml:"status"`
	OwnerId                          *string    `xml:"ownerId"`
	Tags                             []*Tag     `xml:"tagSet>item"`
	StorageTier                      *string    `xml:"storageTier"`
	LastTieringStartTime             *time.Time `xml:"lastTieringStartTime"`
	LastTieringProgress              *int64     `xml:"lastTieringProgress"`
	LastTieringOperationStatus       *string    `xml:"lastTieringOperationStatus"`
	LastTieringOperationStatusDetail *string    `xml:"lastTieringOperationStatusDetail"`
	ArchivalCompleteTime             *time.Time `xml:"archivalCompleteTime"`
	RestoreExpiryTime                *time.Time `xml:"restoreExpiryTime"`
}

// SpotCapacityRebalance is the structure of that name in the model.
type SpotCapacityRebalance struct {
	ReplacementStrategy *string `xml:"replacementStrategy"`
	TerminationDelay    *int64  `xml:"terminationDelay"`
}

// SpotFleetLaunchSpecification is the structure of that name in the model.
type SpotFleetLaunchSpecification struct {
	AddressingType       *string                                  `xml:"addressingType"`
	BlockDeviceMappings  []*BlockDeviceMapping                    `xml:"blockDeviceMapping>item" wire:"BlockDeviceMapping"`
	EbsOptimized         *bool                                    `xml:"ebsOptimized"`
	IamInstanceProfile   *IamInstanceProfileSpecification         `xml:"iamInstanceProfile"`
	ImageId              *string                                  `xml:"imageId"`
	InstanceType         *string                                  `xml:"instanceType"`
	KernelId             *string                                  `xml:"kernelId"`
	KeyName              *string                                  `xml:"keyName"`
	Monitoring           *SpotFleetMonitoring                     `xml:"monitoring"`
	NetworkInterfaces    []*InstanceNetworkInterfaceSpecification `xml:"networkInterfaceSet>item" wire:"NetworkInterfaceSet"`
	Placement            *SpotPlacement                           `xml:"placement"`
	RamdiskId            *string                                  `xml:"ramdiskId"`
	SpotPrice            *string                                  `xml:"spotPrice"`
	SubnetId             *string                                  `xml:"subnetId"`
	UserData             *string                                  `xml:"userData"`
	WeightedCapacity     *float64                                 `xml:"weightedCapacity"`
	TagSpecifications    []*SpotFleetTagSpecification             `xml:"tagSpecificationSet>item" wire:"TagSpecificationSet"`
	InstanceRequirements *InstanceRequirements                    `xml:"instanceRequirements"`
	SecurityGroups       []*GroupIdentifier                       `xml:"groupSet>item" wire:"GroupSet"`
}

// SpotFleetMonitoring is the structure of that name in the model.
type SpotFleetMonitoring struct {
	Enabled *bool `xml:"enabled"`
}

// SpotFleetRequestConfig is the structure of that name in the model.
type SpotFleetRequestConfig struct {
	ActivityStatus         *string                     `xml:"activityStatus"`
	CreateTime             *time.Time                  `xml:"createTime"`
	SpotFleetRequestConfig *SpotFleetRequestConfigData `xml:"spotFleetRequestConfig"`
	SpotFleetRequestId     *string                     `xml:"spotFleetRequestId"`
	SpotFleetRequestState  *string                     `xml:"spotFleetRequestState"`
	Tags                   []*Tag                      `xml:"tagSet>item"`
}

// SpotFleetRequestConfigData is the structure of that name in the model.
type SpotFleetRequestConfigData struct {
	AllocationStrategy               *string                         `xml:"allocationStrategy"`
	OnDemandAllocationStrategy       *string                         `xml:"onDemandAllocationStrategy"`
	SpotMaintenanceStrategies        *SpotMaintenanceStrategies      `xml:"spotMaintenanceStrategies"`
	ClientToken                      *string                         `xml:"clientToken"`
	ExcessCapacityTerminationPolicy  *string                         `xml:"excessCapacityTerminationPolicy"`
	FulfilledCapacity                *float64                        `xml:"fulfilledCapacity"`
	OnDemandFulfilledCapacity        *float64                        `xml:"onDemandFulfilledCapacity"`
	IamFleetRole                     *string                         `xml:"iamFleetRole"`
	LaunchSpecifications             []*SpotFleetLaunchSpecification `xml:"launchSpecifications>item"`
	LaunchTemplateConfigs            []*LaunchTemplateConfig         `xml:"launchTemplateConfigs>item"`
	SpotPrice                        *string                         `xml:"spotPrice"`
	TargetCapacity                   *int64                          `xml:"targetCapacity"`
	OnDemandTargetCapacity           *int64                          `xml:"onDemandTargetCapacity"`
	OnDemandMaxTotalPrice            *string                         `xml:"onDemandMaxTotalPrice"`
	SpotMaxTotalPrice                *string                         `xml:"spotMaxTotalPrice"`
	TerminateInstancesWithExpiration *bool                           `xml:"terminateInstancesWithExpiration"`
	Type                             *string                         `xml:"type"`
	ValidFrom                        *time.Time                      `xml:"validFrom"`
	ValidUntil                       *time.Time                      `xml:"validUntil"`
	ReplaceUnhealthyInstances        *bool                           `xml:"replaceUnhealthyInstances"`
	InstanceInterruptionBehavior     *string                         `xml:"instanceInterruptionBehavior"`
	LoadBalancersConfig              *LoadBalancersConfig            `xml:"loadBalancersConfig"`
	InstancePoolsToUseCount          *int64                          `xml:"instancePoolsToUseCount"`
	Context                          *string                         `xml:"context"`
	TargetCapacityUnitType           *string                         `xml:"targetCapacityUnitType"`
	TagSpecifications                []*TagSpecification             `xml:"TagSpecification>item" wire:"TagSpecification"`
}

// SpotFleetTagSpecification is the structure of that name in the model.
type SpotFleetTagSpecification struct {
	ResourceType *string `xml:"resourceType"`
	Tags         []*Tag  `xml:"tag>item" wire:"Tag"`
}

// SpotInstanceRequest is the structure of that name in the model.
type SpotInstanceRequest struct {
	ActualBlockHourlyPrice       *string                 `xml:"actualBlockHourlyPrice"`
	AvailabilityZoneGroup        *string                 `xml:"availabilityZoneGroup"`
	BlockDurationMinutes         *int64                  `xml:"blockDurationMinutes"`
	CreateTime                   *time.Time              `xml:"createTime"`
	Fault                        *SpotInstanceStateFault `xml:"fault"`
	InstanceId                   *string                 `xml:"instanceId"`
	LaunchGroup                  *string                 `xml:"launchGroup"`
	LaunchSpecification          *LaunchSpecification    `xml:"launchSpecification"`
	LaunchedAvailabilityZone     *string                 `xml:"launchedAvailabilityZone"`
	LaunchedAvailabilityZoneId   *string                 `xml:"launchedAvailabilityZoneId"`
	ProductDescription           *string                 `xml:"productDescription"`
	SpotInstanceRequestId        *string                 `xml:"spotInstanceRequestId"`
	SpotPrice                    *string                 `xml:"spotPrice"`
	State                        *string                 `xml:"state"`
	Status                       *SpotInstanceStatus     `xml:"status"`
	Tags                         []*Tag                  `xml:"tagSet>item"`
	Type                         *string                 `xml:"type"`
	ValidFrom                    *time.Time              `xml:"validFrom"`
	ValidUntil                   *time.Time              `xml:"validUntil"`
	InstanceInterruptionBehavior *string                 `xml:"instanceInterruptionBehavior"`
}

// SpotInstanceStateFault is the structure of that name in the model.
type SpotInstanceStateFault struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// SpotInstanceStatus is the structure of that name in the model.
type SpotInstanceStatus struct {
	Code       *string    `xml:"code"`
	Message    *string    `xml:"message"`
	UpdateTime *time.Time `xml:"updateTime"`
}

// SpotMaintenanceStrategies is the structure of that name in the model.
type SpotMaintenanceStrategies struct {
	CapacityRebalance *SpotCapacityRebalance `xml:"capacityRebalance"`
}

// SpotMarketOptions is the structure of that name in the model.
type SpotMarketOptions struct {
	MaxPrice                     *string
	SpotInstanceType             *string
	BlockDurationMinutes         *int64
	ValidUntil                   *time.Time
	InstanceInterruptionBehavior *string
}

// SpotOptions is the structure of that name in the model.
type SpotOptions struct {
	AllocationStrategy           *string                         `xml:"allocationStrategy"`
	MaintenanceStrategies        *FleetSpotMaintenanceStrategies `xml:"maintenanceStrategies"`
	InstanceInterruptionBehavior *string                         `xml:"instanceInterruptionBehavior"`
	InstancePoolsToUseCount      *int64                          `xml:"instancePoolsToUseCount"`
	SingleInstanceType           *bool                           `xml:"singleInstanceType"`
	SingleAvailabilityZone       *bool                           `xml:"singleAvailabilityZone"`
	MinTargetCapacity            *int64                          `xml:"minTargetCapacity"`
	MaxTotalPrice                *string                         `xml:"maxTotalPrice"`
}

// SpotOptionsRequest is the structure of that name in the model.
type SpotOptionsRequest struct {
	AllocationStrategy           *string
	MaintenanceStrategies        *FleetSpotMaintenanceStrategiesRequest
	InstanceInterruptionBehavior *string
	InstancePoolsToUseCount      *int64
	SingleInstanceType           *bool
	SingleAvailabilityZone       *bool
	MinTargetCapacity            *int64
	MaxTotalPrice                *string
}

// SpotPlacement is the structure of that name in the model.
type SpotPlacement struct {
	AvailabilityZone   *string `xml:"availabilityZone"`
	GroupName          *string `xml:"groupName"`
	Tenancy            *string `xml:"tenancy"`
	AvailabilityZoneId *string `xml:"availabilityZoneId"`
}

// SpotPrice is the structure of that name in the model.
type SpotPrice struct {
	AvailabilityZone   *string    `xml:"availabilityZone"`
	AvailabilityZoneId *string    `xml:"availabilityZoneId"`
	InstanceType       *string    `xml:"instanceType"`
	ProductDescription *string    `xml:"productDescription"`
	SpotPrice          *string    `xml:"spotPrice"`
	Timestamp          *time.Time `xml:"timestamp"`
}

// StaleIpPermission is the structure of that name in the model.
type StaleIpPermission struct {
	FromPort         *int64             `xml:"fromPort"`
	IpProtocol       *string            `xml:"ipProtocol"`
	IpRanges         []string           `xml:"ipRanges>item"`
	PrefixListIds    []string           `xml:"prefixListIds>item"`
	ToPort           *int64             `xml:"toPort"`
	UserIdGroupPairs []*UserIdGroupPair `xml:"groups>item"`
}

// StaleSecurityGroup is the structure of that name in the model.
type StaleSecurityGroup struct {
	Description              *string              `xml:"description"`
	GroupId                  *string              `xml:"groupId"`
	GroupName                *string              `xml:"groupName"`
	StaleIpPermissions       []*StaleIpPermission `xml:"staleIpPermissions>item"`
	StaleIpPermissionsEgress []*StaleIpPermission `xml:"staleIpPermissionsEgress>item"`
	VpcId                    *string              `xml:"vpcId"`
}

// StartInstancesRequest is the structure of that name in the model.
type StartInstancesRequest struct {
	InstanceIds    []string `wire:"InstanceId"`
	AdditionalInfo *string
	DryRun         *bool
}

// StartInstancesResult is the structure of that name in the model.
type StartInstancesResult struct {
	StartingInstances []*InstanceStateChange `xml:"instancesSet>item"`
}

// StartNetworkInsightsAnalysisRequest is the structure of that name in the model.
type StartNetworkInsightsAnalysisRequest struct {
	NetworkInsightsPathId *string
	AdditionalAccounts    []string `wire:"AdditionalAccount"`
	FilterInArns          []string `wire:"FilterInArn"`
	DryRun                *bool
	TagSpecifications     []*TagSpecification `wire:"TagSpecification"`
	ClientToken           *string
}

// StartNetworkInsightsAnalysisResult is the structure of that name in the model.
type StartNetworkInsightsAnalysisResult struct {
	NetworkInsightsAnalysis *NetworkInsightsAnalysis `xml:"networkInsightsAnalysis"`
}

// StateReason is the structure of that name in the model.
type StateReason struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// StopInstancesRequest is the structure of that name in the model.
type StopInstancesRequest struct {
	InstanceIds    []string `wire:"InstanceId"`
	Hibernate      *bool
	SkipOsShutdown *bool
	DryRun         *bool
	Force          *bool
}

// StopInstancesResult is the structure of that name in the model.
type StopInstancesResult struct {
	StoppingInstances []*InstanceStateChange `xml:"instancesSet>item"`
}

// Subnet is the structure of that name in the model.
type Subnet struct {
	AvailabilityZoneId            *string                           `xml:"availabilityZoneId"`
	EnableLniAtDeviceIndex        *int64                            `xml:"enableLniAtDeviceIndex"`
	MapCustomerOwnedIpOnLaunch    *bool                             `xml:"mapCustomerOwnedIpOnLaunch"`
	CustomerOwnedIpv4Pool         *string                           `xml:"customerOwnedIpv4Pool"`
	OwnerId                       *string                           `xml:"ownerId"`
	AssignIpv6AddressOnCreation   *bool                             `xml:"assignIpv6AddressOnCreation"`
	Ipv6CidrBlockAssociationSet   []*SubnetIpv6CidrBlockAssociation `xml:"ipv6CidrBlockAssociationSet>item"`
	Tags                          []*Tag                            `xml:"tagSet>item"`
	SubnetArn                     *string                           `xml:"subnetArn"`
	OutpostArn                    *string                           `xml:"outpostArn"`
	EnableDns64                   *bool                             `xml:"enableDns64"`
	Ipv6Native                    *bool                             `xml:"ipv6Native"`
	PrivateDnsNameOptionsOnLaunch *PrivateDnsNameOptionsOnLaunch    `xml:"privateDnsNameOptionsOnLaunch"`
	BlockPublicAccessStates       *BlockPublicAccessStates          `xml:"blockPublicAccessStates"`
	Type                          *string                           `xml:"type"`
	SubnetId                      *string                           `xml:"subnetId"`
	State                         *string                           `xml:"state"`
	VpcId                         *string                           `xml:"vpcId"`
	CidrBlock                     *string                           `xml:"cidrBlock"`
	AvailableIpAddressCount       *int64                            `xml:"availableIpAddressCount"`
	AvailabilityZone              *string                           `xml:"availabilityZone"`
	DefaultForAz                  *bool                             `xml:"defaultForAz"`
	MapPublicIpOnLaunch           *bool                             `xml:"mapPublicIpOnLaunch"`
}

// SubnetCidrBlockState is the structure of that name in the model.
type SubnetCidrBlockState struct {
	State         *string `xml:"state"`
	StatusMessage *string `xml:"statusMessage"`
}

// SubnetCidrReservation is the structure of that name in the model.
type SubnetCidrReservation struct {
	SubnetCidrReservationId *string `xml:"subnetCidrReservationId"`
	SubnetId                *string `xml:"subnetId"`
	Cidr                    *string `xml:"cidr"`
	ReservationType         *string `xml:"reservationType"`
	OwnerId                 *string `xml:"ownerId"`
	Description             *string `xml:"description"`
	Tags                    []*Tag  `xml:"tagSet>item"`
}

// SubnetConfiguration is the structure of that name in the model.
type SubnetConfiguration struct {
	SubnetId *string
	Ipv4     *string
}

// SubnetIpPrefixes is the structure of that name in the model.
type SubnetIpPrefixes struct {
	SubnetId   *string  `xml:"subnetId"`
	IpPrefixes []string `xml:"ipPrefixSet>item"`
}

// SubnetIpv6CidrBlockAssociation is the structure of that name in the model.
type SubnetIpv6CidrBlockAssociation struct {
	AssociationId        *string               `xml:"associationId"`
	Ipv6CidrBlock        *string               `xml:"ipv6CidrBlock"`
	Ipv6CidrBlockState   *SubnetCidrBlockState `xml:"ipv6CidrBlockState"`
	Ipv6AddressAttribute *string               `xml:"ipv6AddressAttribute"`
	IpSource             *string               `xml:"ipSource"`
}

// SuccessfulInstanceCreditSpecificationItem is the structure of that name in the model.
type SuccessfulInstanceCreditSpecificationItem struct {
	InstanceId *string `xml:"instanceId"`
}

// SupportedRegionDetail is the structure of that name in the model.
type SupportedRegionDetail struct {
	Region       *string `xml:"region"`
	ServiceState *string `xml:"serviceState"`
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string `xml:"key"`
	Value *string `xml:"value"`
}

// TagDescription is the structure of that name in the model.
type TagDescription struct {
	Key          *string `xml:"key"`
	ResourceId   *string `xml:"resourceId"`
	ResourceType *string `xml:"resourceType"`
	Value        *string `xml:"value"`
}

// TagFieldSpecificationResponse is the structure of that name in the model.
type TagFieldSpecificationResponse struct {
	ResourceType *string  `xml:"resourceType"`
	TagKeys      []string `xml:"tagKeySet>item"`
}

// TagSpecification is the structure of that name in the model.
type TagSpecification struct {
	ResourceType *string `xml:"resourceType"`
	Tags         []*Tag  `xml:"Tag>item" wire:"Tag"`
}

// TargetCapacitySpecification is the structure of that name in the model.
type TargetCapacitySpecification struct {
	TotalTargetCapacity       *int64  `xml:"totalTargetCapacity"`
	OnDemandTargetCapacity    *int64  `xml:"onDemandTargetCapacity"`
	SpotTargetCapacity        *int64  `xml:"spotTargetCapacity"`
	DefaultTargetCapacityType *string `xml:"defaultTargetCapacityType"`
	TargetCapacityUnitType    *string `xml:"targetCapacityUnitType"`
}

// TargetCapacitySpecificationRequest is the structure of that name in the model.
type TargetCapacitySpecificationRequest struct {
	TotalTargetCapacity       *int64
	OnDemandTargetCapacity    *int64
	SpotTargetCapacity        *int64
	DefaultTargetCapacityType *string
	TargetCapacityUnitType    *string
}

// TargetGroup is the structure of that name in the model.
type TargetGroup struct {
	Arn *string `xml:"arn"`
}

// TargetGroupsConfig is the structure of that name in the model.
type TargetGroupsConfig struct {
	TargetGroups []*TargetGroup `xml:"targetGroups>item"`
}

// TargetNetwork is the structure of that name in the model.
type TargetNetwork struct {
	AssociationId       *string            `xml:"associationId"`
	VpcId               *string            `xml:"vpcId"`
	TargetNetworkId     *string            `xml:"targetNetworkId"`
	ClientVpnEndpointId *string            `xml:"clientVpnEndpointId"`
	Status              *AssociationStatus `xml:"status"`
	SecurityGroups      []string           `xml:"securityGroups>item"`
	AvailabilityZones   []string           `xml:"availabilityZoneSet>item"`
	AvailabilityZoneIds []string           `xml:"availabilityZoneIdSet>item"`
}

// TerminateClientVpnConnectionsRequest is the structure of that name in the model.
type TerminateClientVpnConnectionsRequest struct {
	ClientVpnEndpointId *string
	ConnectionId        *string
	Username            *string
	DryRun              *bool
}

// TerminateClientVpnConnectionsResult is the structure of that name in the model.
type TerminateClientVpnConnectionsResult struct {
	ClientVpnEndpointId *string                      `xml:"clientVpnEndpointId"`
	Username            *string                      `xml:"username"`
	ConnectionStatuses  []*TerminateConnectionStatus `xml:"connectionStatuses>item"`
}

// TerminateConnectionStatus is the structure of that name in the model.
type TerminateConnectionStatus struct {
	ConnectionId   *string                    `xml:"connectionId"`
	PreviousStatus *ClientVpnConnectionStatus `xml:"previousStatus"`
	CurrentStatus  *ClientVpnConnectionStatus `xml:"currentStatus"`
}

// TerminateInstancesRequest is the structure of that name in the model.
type TerminateInstancesRequest struct {
	InstanceIds    []string `wire:"InstanceId"`
	Force          *bool
	SkipOsShutdown *bool
	DryRun         *bool
}

// TerminateInstancesResult is the structure of that name in the model.
type TerminateInstancesResult struct {
	TerminatingInstances []*InstanceStateChange `xml:"instancesSet>item"`
}

// TotalLocalStorageGB is the structure of that name in the model.
type TotalLocalStorageGB struct {
	Min *float64 `xml:"min"`
	Max *float64 `xml:"max"`
}

// TotalLocalStorageGBRequest is the structure of that name in the model.
type TotalLocalStorageGBRequest struct {
	Min *float64
	Max *float64
}

// TrafficMirrorFilter is the structure of that name in the model.
type TrafficMirrorFilter struct {
	TrafficMirrorFilterId *string                    `xml:"trafficMirrorFilterId"`
	IngressFilterRules    []*TrafficMirrorFilterRule `xml:"ingressFilterRuleSet>item"`
	EgressFilterRules     []*TrafficMirrorFilterRule `xml:"egressFilterRuleSet>item"`
	NetworkServices       []string                   `xml:"networkServiceSet>item"`
	Description           *string                    `xml:"description"`
	Tags                  []*Tag                     `xml:"tagSet>item"`
}

// TrafficMirrorFilterRule is the structure of that name in the model.
type TrafficMirrorFilterRule struct {
	TrafficMirrorFilterRuleId *string                 `xml:"trafficMirrorFilterRuleId"`
	TrafficMirrorFilterId     *string                 `xml:"trafficMirrorFilterId"`
	TrafficDirection          *string                 `xml:"trafficDirection"`
	RuleNumber                *int64                  `xml:"ruleNumber"`
	RuleAction                *string                 `xml:"ruleAction"`
	Protocol                  *int64                  `xml:"protocol"`
	DestinationPortRange      *TrafficMirrorPortRange `xml:"destinationPortRange"`
	SourcePortRange           *TrafficMirrorPortRange `xml:"sourcePortRange"`
	DestinationCidrBlock      *string                 `xml:"destinationCidrBlock"`
	SourceCidrBlock           *string                 `xml:"sourceCidrBlock"`
	Description               *string                 `xml:"description"`
	Tags                      []*Tag                  `xml:"tagSet>item"`
}

// TrafficMirrorPortRange is the structure of that name in the model.
type TrafficMirrorPortRange struct {
	FromPort *int64 `xml:"fromPort"`
	ToPort   *int64 `xml:"toPort"`
}

// TrafficMirrorPortRangeRequest is the structure of that name in the model.
type TrafficMirrorPortRangeRequest struct {
	FromPort *int64
	ToPort   *int64
}

// TrafficMirrorSession is the structure of that name in the model.
type TrafficMirrorSession struct {
	TrafficMirrorSessionId *string `xml:"trafficMirrorSessionId"`
	TrafficMirrorTargetId  *string `xml:"trafficMirrorTargetId"`
	TrafficMirrorFilterId  *string `xml:"trafficMirrorFilterId"`
	NetworkInterfaceId     *string `xml:"networkInterfaceId"`
	OwnerId                *string `xml:"ownerId"`
	PacketLength           *int64  `xml:"packetLength"`
	SessionNumber          *int64  `xml:"sessionNumber"`
	VirtualNetworkId       *int64  `xml:"virtualNetworkId"`
	Description            *string `xml:"description"`
	Tags                   []*Tag  `xml:"tagSet>item"`
}

// TrafficMirrorTarget is the structure of that name in the model.
type TrafficMirrorTarget struct {
	TrafficMirrorTargetId         *string `xml:"trafficMirrorTargetId"`
	NetworkInterfaceId            *string `xml:"networkInterfaceId"`
	NetworkLoadBalancerArn        *string `xml:"networkLoadBalancerArn"`
	Type                          *string `xml:"type"`
	Description                   *string `xml:"description"`
	OwnerId                       *string `xml:"ownerId"`
	Tags                          []*Tag  `xml:"tagSet>item"`
	GatewayLoadBalancerEndpointId *string `xml:"gatewayLoadBalancerEndpointId"`
}

// TransitGateway is the structure of that name in the model.
type TransitGateway struct {
	TransitGatewayId  *string                `xml:"transitGatewayId"`
	TransitGatewayArn *string                `xml:"transitGatewayArn"`
	State             *string                `xml:"state"`
	OwnerId           *string                `xml:"ownerId"`
	Description       *string                `xml:"description"`
	CreationTime      *time.Time             `xml:"creationTime"`
	Options           *TransitGatewayOptions `xml:"options"`
	Tags              []*Tag                 `xml:"tagSet>item"`
}

// TransitGatewayAssociation is the structure of that name in the model.
type TransitGatewayAssociation struct {
	TransitGatewayRouteTableId *string `xml:"transitGatewayRouteTableId"`
	TransitGatewayAttachmentId *string `xml:"transitGatewayAttachmentId"`
	ResourceId                 *string `xml:"resourceId"`
	ResourceType               *string `xml:"resourceType"`
	State                      *string `xml:"state"`
}

// TransitGatewayAttachment is the structure of that name in the model.
type TransitGatewayAttachment struct {
	TransitGatewayAttachmentId *string                              `xml:"transitGatewayAttachmentId"`
	TransitGatewayId           *string                              `xml:"transitGatewayId"`
	TransitGatewayOwnerId      *string                              `xml:"transitGatewayOwnerId"`
	ResourceOwnerId            *string                              `xml:"resourceOwnerId"`
	ResourceType               *string                              `xml:"resourceType"`
	ResourceId                 *string                              `xml:"resourceId"`
	State                      *string                              `xml:"state"`
	Association                *TransitGatewayAttachmentAssociation `xml:"association"`
	CreationTime               *time.Time                           `xml:"creationTime"`
	Tags                       []*Tag                               `xml:"tagSet>item"`
}

// TransitGatewayAttachmentAssociation is the structure of that name in the model.
type TransitGatewayAttachmentAssociation struct {
	TransitGatewayRouteTableId  *string `xml:"transitGatewayRouteTableId"`
	TransitGatewayPolicyTableId *string `xml:"transitGatewayPolicyTableId"`
	State                       *string `xml:"state"`
}

// TransitGatewayAttachmentPropagation is the structure of that name in the model.
type TransitGatewayAttachmentPropagation struct {
	TransitGatewayRouteTableId *string `xml:"transitGatewayRouteTableId"`
	State                      *string `xml:"state"`
}

// TransitGatewayConfigurationDescribeEndpointStructure is the structure of that name in the model.
type TransitGatewayConfigurationDescribeEndpointStructure struct {
	TransitGatewayId           *string  `xml:"transitGatewayId"`
	TransitGatewayAttachmentId *string  `xml:"transitGatewayAttachmentId"`
	AvailabilityZones          []string `xml:"availabilityZoneSet>item"`
	AvailabilityZoneIds        []string `xml:"availabilityZoneIdSet>item"`
}

// TransitGatewayOptions is the structure of that name in the model.
type TransitGatewayOptions struct {
	AmazonSideAsn                   *int64             `xml:"amazonSideAsn"`
	TransitGatewayCidrBlocks        []string           `xml:"transitGatewayCidrBlocks>item"`
	AutoAcceptSharedAttachments     *string            `xml:"autoAcceptSharedAttachments"`
	DefaultRouteTableAssociation    *string            `xml:"defaultRouteTableAssociation"`
	AssociationDefaultRouteTableId  *string            `xml:"associationDefaultRouteTableId"`
	DefaultRouteTablePropagation    *string            `xml:"defaultRouteTablePropagation"`
	PropagationDefaultRouteTableId  *string            `xml:"propagationDefaultRouteTableId"`
	VpnEcmpSupport                  *string            `xml:"vpnEcmpSupport"`
	DnsSupport                      *string            `xml:"dnsSupport"`
	SecurityGroupReferencingSupport *string            `xml:"securityGroupReferencingSupport"`
	MulticastSupport                *string            `xml:"multicastSupport"`
	EncryptionSupport               *EncryptionSupport `xml:"encryptionSupport"`
}

// TransitGatewayPrefixListAttachment is the structure of that name in the model.
type TransitGatewayPrefixListAttachment struct {
	TransitGatewayAttachmentId *string `xml:"transitGatewayAttachmentId"`
	ResourceType               *string `xml:"resourceType"`
	ResourceId                 *string `xml:"resourceId"`
}

// TransitGatewayPrefixListReference is the structure of that name in the model.
type TransitGatewayPrefixListReference struct {
	TransitGatewayRouteTableId *string                             `xml:"transitGatewayRouteTableId"`
	PrefixListId               *string                             `xml:"prefixListId"`
	PrefixListOwnerId          *string                             `xml:"prefixListOwnerId"`
	State                      *string                             `xml:"state"`
	Blackhole                  *bool                               `xml:"blackhole"`
	TransitGatewayAttachment   *TransitGatewayPrefixListAttachment `xml:"transitGatewayAttachment"`
}

// TransitGatewayPropagation is the structure of that name in the model.
type TransitGatewayPropagation struct {
	TransitGatewayAttachmentId             *string `xml:"transitGatewayAttachmentId"`
	ResourceId                             *string `xml:"resourceId"`
	ResourceType                           *string `xml:"resourceType"`
	TransitGatewayRouteTableId             *string `xml:"transitGatewayRouteTableId"`
	State                                  *string `xml:"state"`
	TransitGatewayRouteTableAnnouncementId *string `xml:"transitGatewayRouteTableAnnouncementId"`
}

// TransitGatewayRequestOptions is the structure of that name in the model.
type TransitGatewayRequestOptions struct {
	AmazonSideAsn                   *int64
	AutoAcceptSharedAttachments     *string
	DefaultRouteTableAssociation    *string
	DefaultRouteTablePropagation    *string
	VpnEcmpSupport                  *string
	DnsSupport                      *string
	SecurityGroupReferencingSupport *string
	MulticastSupport                *string
	TransitGatewayCidrBlocks        []string
}

// TransitGatewayRoute is the structure of that name in the model.
type TransitGatewayRoute struct {
	DestinationCidrBlock                   *string                          `xml:"destinationCidrBlock"`
	PrefixListId                           *string                          `xml:"prefixListId"`
	TransitGatewayRouteTableAnnouncementId *string                          `xml:"transitGatewayRouteTableAnnouncementId"`
	TransitGatewayAttachments              []*TransitGatewayRouteAttachment `xml:"transitGatewayAttachments>item"`
	Type                                   *string                          `xml:"type"`
	State                                  *string                          `xml:"state"`
}

// TransitGatewayRouteAttachment is the structure of that name in the model.
type TransitGatewayRouteAttachment struct {
	ResourceId                 *string `xml:"resourceId"`
	TransitGatewayAttachmentId *string `xml:"transitGatewayAttachmentId"`
	ResourceType               *string `xml:"resourceType"`
}

// TransitGatewayRouteTable is the structure of that name in the model.
type TransitGatewayRouteTable struct {
	TransitGatewayRouteTableId   *string    `xml:"transitGatewayRouteTableId"`
	TransitGatewayId             *string    `xml:"transitGatewayId"`
	State                        *string    `xml:"state"`
	DefaultAssociationRouteTable *bool      `xml:"defaultAssociationRouteTable"`
	DefaultPropagationRouteTable *bool      `xml:"defaultPropagationRouteTable"`
	CreationTime                 *time.Time `xml:"creationTime"`
	Tags                         []*Tag     `xml:"tagSet>item"`
}

// TransitGatewayRouteTableAssociation is the structure of that name in the model.
type TransitGatewayRouteTableAssociation struct {
	TransitGatewayAttachmentId *string `xml:"transitGatewayAttachmentId"`
	ResourceId                 *string `xml:"resourceId"`
	ResourceType               *string `xml:"resourceType"`
	State                      *string `xml:"state"`
}

// TransitGatewayRouteTablePropagation is the structure of that name in the model.
type TransitGatewayRouteTablePropagation struct {
	TransitGatewayAttachmentId             *string `xml:"transitGatewayAttachmentId"`
	ResourceId                             *string `xml:"resourceId"`
	ResourceType                           *string `xml:"resourceType"`
	State                                  *string `xml:"state"`
	TransitGatewayRouteTableAnnouncementId *string `xml:"transitGatewayRouteTableAnnouncementId"`
}

// TransitGatewayRouteTableRoute is the structure of that name in the model.
type TransitGatewayRouteTableRoute struct {
	DestinationCidr *string `xml:"destinationCidr"`
	State           *string `xml:"state"`
	RouteOrigin     *string `xml:"routeOrigin"`
	PrefixListId    *string `xml:"prefixListId"`
	AttachmentId    *string `xml:"attachmentId"`
	ResourceId      *string `xml:"resourceId"`
	ResourceType    *string `xml:"resourceType"`
}

// TransitGatewayVpcAttachment is the structure of that name in the model.
type TransitGatewayVpcAttachment struct {
	TransitGatewayAttachmentId *string                             `xml:"transitGatewayAttachmentId"`
	TransitGatewayId           *string                             `xml:"transitGatewayId"`
	VpcId                      *string                             `xml:"vpcId"`
	VpcOwnerId                 *string                             `xml:"vpcOwnerId"`
	State                      *string                             `xml:"state"`
	SubnetIds                  []string                            `xml:"subnetIds>item"`
	CreationTime               *time.Time                          `xml:"creationTime"`
	Options                    *TransitGatewayVpcAttachmentOptions `xml:"options"`
	Tags                       []*Tag                              `xml:"tagSet>item"`
}

// TransitGatewayVpcAttachmentOptions is the structure of that name in the model.
type TransitGatewayVpcAttachmentOptions struct {
	DnsSupport                      *string `xml:"dnsSupport"`
	SecurityGroupReferencingSupport *string `xml:"securityGroupReferencingSupport"`
	Ipv6Support                     *string `xml:"ipv6Support"`
	ApplianceModeSupport            *string `xml:"applianceModeSupport"`
}

// TunnelOption is the structure of that name in the model.
type TunnelOption struct {
	OutsideIpAddress             *string                                `xml:"outsideIpAddress"`
	TunnelInsideCidr             *string                                `xml:"tunnelInsideCidr"`
	TunnelInsideIpv6Cidr         *string                                `xml:"tunnelInsideIpv6Cidr"`
	PreSharedKey                 *string                                `xml:"preSharedKey"`
	Phase1LifetimeSeconds        *int64                                 `xml:"phase1LifetimeSeconds"`
	Phase2LifetimeSeconds        *int64                                 `xml:"phase2LifetimeSeconds"`
	RekeyMarginTimeSeconds       *int64                                 `xml:"rekeyMarginTimeSeconds"`
	RekeyFuzzPercentage          *int64                                 `xml:"rekeyFuzzPercentage"`
	ReplayWindowSize             *int64                                 `xml:"replayWindowSize"`
	DpdTimeoutSeconds            *int64                                 `xml:"dpdTimeoutSeconds"`
	DpdTimeoutAction             *string                                `xml:"dpdTimeoutAction"`
	Phase1EncryptionAlgorithms   []*Phase1EncryptionAlgorithmsListValue `xml:"phase1EncryptionAlgorithmSet>item"`
	Phase2EncryptionAlgorithms   []*Phase2EncryptionAlgorithmsListValue `xml:"phase2EncryptionAlgorithmSet>item"`
	Phase1IntegrityAlgorithms    []*Phase1IntegrityAlgorithmsListValue  `xml:"phase1IntegrityAlgorithmSet>item"`
	Phase2IntegrityAlgorithms    []*Phase2IntegrityAlgorithmsListValue  `xml:"phase2IntegrityAlgorithmSet>item"`
	Phase1DHGroupNumbers         []*Phase1DHGroupNumbersListValue       `xml:"phase1DHGroupNumberSet>item"`
	Phase2DHGroupNumbers         []*Phase2DHGroupNumbersListValue       `xml:"phase2DHGroupNumberSet>item"`
	IkeVersions                  []*IKEVersionsListValue                `xml:"ikeVersionSet>item"`
	StartupAction                *string                                `xml:"startupAction"`
	LogOptions                   *VpnTunnelLogOptions                   `xml:"logOptions"`
	EnableTunnelLifecycleControl *bool                                  `xml:"enableTunnelLifecycleControl"`
}

// UnassignIpv6AddressesRequest is the structure of that name in the model.
type UnassignIpv6AddressesRequest struct {
	Ipv6Prefixes       []string `wire:"Ipv6Prefix"`
	NetworkInterfaceId *string
	Ipv6Addresses      []string
}

// UnassignIpv6AddressesResult is the structure of that name in the model.
type UnassignIpv6AddressesResult struct {
	NetworkInterfaceId      *string  `xml:"networkInterfaceId"`
	UnassignedIpv6Addresses []string `xml:"unassignedIpv6Addresses>item"`
	UnassignedIpv6Prefixes  []string `xml:"unassignedIpv6PrefixSet>item"`
}

// UnassignPrivateIpAddressesRequest is the structure of that name in the model.
type UnassignPrivateIpAddressesRequest struct {
	Ipv4Prefixes       []string `wire:"Ipv4Prefix"`
	NetworkInterfaceId *string
	PrivateIpAddresses []string `wire:"PrivateIpAddress"`
}

// UnlockSnapshotRequest is the structure of that name in the model.
type UnlockSnapshotRequest struct {
	SnapshotId *string
	DryRun     *bool
}

// UnlockSnapshotResult is the structure of that name in the model.
type UnlockSnapshotResult struct {
	SnapshotId *string `xml:"snapshotId"`
}

// UnmonitorInstancesRequest is the structure of that name in the model.
type UnmonitorInstancesRequest struct {
	InstanceIds []string `wire:"InstanceId"`
	DryRun      *bool
}

// UnmonitorInstancesResult is the structure of that name in the model.
type UnmonitorInstancesResult struct {
	InstanceMonitorings []*InstanceMonitoring `xml:"instancesSet>item"`
}

// UnsuccessfulInstanceCreditSpecificationItem is the structure of that name in the model.
type UnsuccessfulInstanceCreditSpecificationItem struct {
	InstanceId *string                                           `xml:"instanceId"`
	Error      *UnsuccessfulInstanceCreditSpecificationItemError `xml:"error"`
}

// UnsuccessfulInstanceCreditSpecificationItemError is the structure of that name in the model.
type UnsuccessfulInstanceCreditSpecificationItemError struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// UnsuccessfulItem is the structure of that name in the model.
type UnsuccessfulItem struct {
	Error      *UnsuccessfulItemError `xml:"error"`
	ResourceId *string                `xml:"resourceId"`
}

// UnsuccessfulItemError is the structure of that name in the model.
type UnsuccessfulItemError struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// UpdateSecurityGroupRuleDescriptionsEgressRequest is the structure of that name in the model.
type UpdateSecurityGroupRuleDescriptionsEgressRequest struct {
	DryRun                        *bool
	GroupId                       *string
	GroupName                     *string
	IpPermissions                 []*IpPermission
	SecurityGroupRuleDescriptions []*SecurityGroupRuleDescription `wire:"SecurityGroupRuleDescription"`
}

// UpdateSecurityGroupRuleDescriptionsEgressResult is the structure of that name in the model.
type UpdateSecurityGroupRuleDescriptionsEgressResult struct {
	Return *bool `xml:"return"`
}

// UpdateSecurityGroupRuleDescriptionsIngressRequest is the structure of that name in the model.
type UpdateSecurityGroupRuleDescriptionsIngressRequest struct {
	DryRun                        *bool
	GroupId                       *string
	GroupName                     *string
	IpPermissions                 []*IpPermission
	SecurityGroupRuleDescriptions []*SecurityGroupRuleDescription `wire:"SecurityGroupRuleDescription"`
}

// UpdateSecurityGroupRuleDescriptionsIngressResult is the structure of that name in the model.
type UpdateSecurityGroupRuleDescriptionsIngressResult struct {
	Return *bool `xml:"return"`
}

// UserBucket is the structure of that name in the model.
type UserBucket struct {
	S3Bucket *string
	S3Key    *string
}

// UserBucketDetails is the structure of that name in the model.
type UserBucketDetails struct {
	S3Bucket *string `xml:"s3Bucket"`
	S3Key    *string `xml:"s3Key"`
}

// UserIdGroupPair is the structure of that name in the model.
type UserIdGroupPair struct {
	Description            *string `xml:"description"`
	UserId                 *string `xml:"userId"`
	GroupName              *string `xml:"groupName"`
	GroupId                *string `xml:"groupId"`
	VpcId                  *string `xml:"vpcId"`
	VpcPeeringConnectionId *string `xml:"vpcPeeringConnectionId"`
	PeeringStatus          *string `xml:"peeringStatus"`
}

// VCpuCountRange is the structure of that name in the model.
type VCpuCountRange struct {
	Min *int64 `xml:"min"`
	Max *int64 `xml:"max"`
}

// VCpuCountRangeRequest is the structure of that name in the model.
type VCpuCountRangeRequest struct {
	Min *int64
	Max *int64
}

// VCpuInfo is the structure of that name in the model.
type VCpuInfo struct {
	DefaultVCpus          *int64  `xml:"defaultVCpus"`
	DefaultCores          *int64  `xml:"defaultCores"`
	DefaultThreadsPerCore *int64  `xml:"defaultThreadsPerCore"`
	ValidCores            []int64 `xml:"validCores>item"`
	ValidThreadsPerCore   []int64 `xml:"validThreadsPerCore>item"`
}

// ValidationError is the structure of that name in the model.
type ValidationError struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// ValidationWarning is the structure of that name in the model.
type ValidationWarning struct {
	Errors []*ValidationError `xml:"errorSet>item"`
}

// VgwTelemetry is the structure of that name in the model.
type VgwTelemetry struct {
	AcceptedRouteCount *int64     `xml:"acceptedRouteCount"`
	LastStatusChange   *time.Time `xml:"lastStatusChange"`
	OutsideIpAddress   *string    `xml:"outsideIpAddress"`
	Status             *string    `xml:"status"`
	StatusMessage      *string    `xml:"statusMessage"`
	CertificateArn     *string    `xml:"certificateArn"`
}

// Volume is the structure of that name in the model.
type Volume struct {
	AvailabilityZoneId       *string             `xml:"availabilityZoneId"`
	OutpostArn               *string             `xml:"outpostArn"`
	SourceVolumeId           *string             `xml:"sourceVolumeId"`
	Iops                     *int64              `xml:"iops"`
	Tags                     []*Tag              `xml:"tagSet>item"`
	VolumeType               *string             `xml:"volumeType"`
	FastRestored             *bool               `xml:"fastRestored"`
	MultiAttachEnabled       *bool               `xml:"multiAttachEnabled"`
	Throughput               *int64              `xml:"throughput"`
	SseType                  *string             `xml:"sseType"`
	Operator                 *OperatorResponse   `xml:"operator"`
	VolumeInitializationRate *int64              `xml:"volumeInitializationRate"`
	VolumeArn                *string             `xml:"volumeArn"`
	OwnerId                  *string             `xml:"ownerId"`
	VolumeId                 *string             `xml:"volumeId"`
	Size                     *int64              `xml:"size"`
	SnapshotId               *string             `xml:"snapshotId"`
	AvailabilityZone         *string             `xml:"availabilityZone"`
	State                    *string             `xml:"status"`
	CreateTime               *time.Time          `xml:"createTime"`
	Attachments              []*VolumeAttachment `xml:"attachmentSet>item"`
	Encrypted                *bool               `xml:"encrypted"`
	KmsKeyId                 *string             `xml:"kmsKeyId"`
}

// VolumeAttachment is the structure of that name in the model.
type VolumeAttachment struct {
	DeleteOnTermination   *bool      `xml:"deleteOnTermination"`
	AssociatedResource    *string    `xml:"associatedResource"`
	InstanceOwningService *string    `xml:"instanceOwningService"`
	EbsCardIndex          *int64     `xml:"ebsCardIndex"`
	VolumeId              *string    `xml:"volumeId"`
	InstanceId            *string    `xml:"instanceId"`
	Device                *string    `xml:"device"`
	State                 *string    `xml:"status"`
	AttachTime            *time.Time `xml:"attachTime"`
}

// VolumeModification is the structure of that name in the model.
type VolumeModification struct {
	VolumeId                   *string           `xml:"volumeId"`
	ModificationState          *string           `xml:"modificationState"`
	StatusMessage              *string           `xml:"statusMessage"`
	TargetSize                 *int64            `xml:"targetSize"`
	TargetIops                 *int64            `xml:"targetIops"`
	TargetVolumeType           *string           `xml:"targetVolumeType"`
	TargetThroughput           *int64            `xml:"targetThroughput"`
	TargetMultiAttachEnabled   *bool             `xml:"targetMultiAttachEnabled"`
	OriginalSize               *int64            `xml:"originalSize"`
	OriginalIops               *int64            `xml:"originalIops"`
	OriginalVolumeType         *string           `xml:"originalVolumeType"`
	OriginalThroughput         *int64            `xml:"originalThroughput"`
	OriginalMultiAttachEnabled *bool             `xml:"originalMultiAttachEnabled"`
	Progress                   *int64            `xml:"progress"`
	StartTime                  *time.Time        `xml:"startTime"`
	EndTime                    *time.Time        `xml:"endTime"`
	Operator                   *OperatorResponse `xml:"operator"`
}

// VolumeRecycleBinInfo is the structure of that name in the model.
type VolumeRecycleBinInfo struct {
	VolumeId            *string           `xml:"volumeId"`
	VolumeType          *string           `xml:"volumeType"`
	State               *string           `xml:"state"`
	Size                *int64            `xml:"size"`
	Iops                *int64            `xml:"iops"`
	Throughput          *int64            `xml:"throughput"`
	OutpostArn          *string           `xml:"outpostArn"`
	AvailabilityZone    *string           `xml:"availabilityZone"`
	AvailabilityZoneId  *string           `xml:"availabilityZoneId"`
	SourceVolumeId      *string           `xml:"sourceVolumeId"`
	SnapshotId          *string           `xml:"snapshotId"`
	Operator            *OperatorResponse `xml:"operator"`
	CreateTime          *time.Time        `xml:"createTime"`
	RecycleBinEnterTime *time.Time        `xml:"recycleBinEnterTime"`
	RecycleBinExitTime  *time.Time        `xml:"recycleBinExitTime"`
}

// VolumeStatusAction is the structure of that name in the model.
type VolumeStatusAction struct {
	Code        *string `xml:"code"`
	Description *string `xml:"description"`
	EventId     *string `xml:"eventId"`
	EventType   *string `xml:"eventType"`
}

// VolumeStatusAttachmentStatus is the structure of that name in the model.
type VolumeStatusAttachmentStatus struct {
	IoPerformance *string `xml:"ioPerformance"`
	InstanceId    *string `xml:"instanceId"`
}

// VolumeStatusDetails is the structure of that name in the model.
type VolumeStatusDetails struct {
	Name   *string `xml:"name"`
	Status *string `xml:"status"`
}

// VolumeStatusEvent is the structure of that name in the model.
type VolumeStatusEvent struct {
	Description *string    `xml:"description"`
	EventId     *string    `xml:"eventId"`
	EventType   *string    `xml:"eventType"`
	NotAfter    *time.Time `xml:"notAfter"`
	NotBefore   *time.Time `xml:"notBefore"`
	InstanceId  *string    `xml:"instanceId"`
}

// VolumeStatusInfo is the structure of that name in the model.
type VolumeStatusInfo struct {
	Details []*VolumeStatusDetails `xml:"details>item"`
	Status  *string                `xml:"status"`
}

// VolumeStatusItem is the structure of that name in the model.
type VolumeStatusItem struct {
	Actions                     []*VolumeStatusAction           `xml:"actionsSet>item"`
	AvailabilityZone            *string                         `xml:"availabilityZone"`
	OutpostArn                  *string                         `xml:"outpostArn"`
	Events                      []*VolumeStatusEvent            `xml:"eventsSet>item"`
	VolumeId                    *string                         `xml:"volumeId"`
	VolumeStatus                *VolumeStatusInfo               `xml:"volumeStatus"`
	AttachmentStatuses          []*VolumeStatusAttachmentStatus `xml:"attachmentStatuses>item"`
	InitializationStatusDetails *InitializationStatusDetails    `xml:"initializationStatusDetails"`
	AvailabilityZoneId          *string                         `xml:"availabilityZoneId"`
	Operator                    *OperatorResponse               `xml:"operator"`
}

// Vpc is the structure of that name in the model.
type Vpc struct {
	OwnerId                     *string                        `xml:"ownerId"`
	InstanceTenancy             *string                        `xml:"instanceTenancy"`
	Ipv6CidrBlockAssociationSet []*VpcIpv6CidrBlockAssociation `xml:"ipv6CidrBlockAssociationSet>item"`
	CidrBlockAssociationSet     []*VpcCidrBlockAssociation     `xml:"cidrBlockAssociationSet>item"`
	IsDefault                   *bool                          `xml:"isDefault"`
	EncryptionControl           *VpcEncryptionControl          `xml:"encryptionControl"`
	Tags                        []*Tag                         `xml:"tagSet>item"`
	BlockPublicAccessStates     *BlockPublicAccessStates       `xml:"blockPublicAccessStates"`
	VpcId                       *string                        `xml:"vpcId"`
	State                       *string                        `xml:"state"`
	CidrBlock                   *string                        `xml:"cidrBlock"`
	DhcpOptionsId               *string                        `xml:"dhcpOptionsId"`
}

// VpcAttachment is the structure of that name in the model.
type VpcAttachment struct {
	VpcId *string `xml:"vpcId"`
	State *string `xml:"state"`
}

// VpcBlockPublicAccessExclusion is the structure of that name in the model.
type VpcBlockPublicAccessExclusion struct {
	ExclusionId                  *string    `xml:"exclusionId"`
	InternetGatewayExclusionMode *string    `xml:"internetGatewayExclusionMode"`
	ResourceArn                  *string    `xml:"resourceArn"`
	State                        *string    `xml:"state"`
	Reason                       *string    `xml:"reason"`
	CreationTimestamp            *time.Time `xml:"creationTimestamp"`
	LastUpdateTimestamp          *time.Time `xml:"lastUpdateTimestamp"`
	DeletionTimestamp            *time.Time `xml:"deletionTimestamp"`
	Tags                         []*Tag     `xml:"tagSet>item"`
}

// VpcBlockPublicAccessOptions is the structure of that name in the model.
type VpcBlockPublicAccessOptions struct {
	AwsAccountId             *string    `xml:"awsAccountId"`
	AwsRegion                *string    `xml:"awsRegion"`
	State                    *string    `xml:"state"`
	InternetGatewayBlockMode *string    `xml:"internetGatewayBlockMode"`
	Reason                   *string    `xml:"reason"`
	LastUpdateTimestamp      *time.Time `xml:"lastUpdateTimestamp"`
	ManagedBy                *string    `xml:"managedBy"`
	ExclusionsAllowed        *string    `xml:"exclusionsAllowed"`
}

// VpcCidrBlockAssociation is the structure of that name in the model.
type VpcCidrBlockAssociation struct {
	AssociationId  *string            `xml:"associationId"`
	CidrBlock      *string            `xml:"cidrBlock"`
	CidrBlockState *VpcCidrBlockState `xml:"cidrBlockState"`
}

// VpcCidrBlockState is the structure of that name in the model.
type VpcCidrBlockState struct {
	State         *string `xml:"state"`
	StatusMessage *string `xml:"statusMessage"`
}

// VpcEncryptionControl is the structure of that name in the model.
type VpcEncryptionControl struct {
	VpcId                  *string                         `xml:"vpcId"`
	VpcEncryptionControlId *string                         `xml:"vpcEncryptionControlId"`
	Mode                   *string                         `xml:"mode"`
	State                  *string                         `xml:"state"`
	StateMessage           *string                         `xml:"stateMessage"`
	ResourceExclusions     *VpcEncryptionControlExclusions `xml:"resourceExclusions"`
	Tags                   []*Tag                          `xml:"tagSet>item"`
}

// VpcEncryptionControlExclusion is the structure of that name in the model.
type VpcEncryptionControlExclusion struct {
	State        *string `xml:"state"`
	StateMessage *string `xml:"stateMessage"`
}

// VpcEncryptionControlExclusions is the structure of that name in the model.
type VpcEncryptionControlExclusions struct {
	InternetGateway           *VpcEncryptionControlExclusion `xml:"internetGateway"`
	EgressOnlyInternetGateway *VpcEncryptionControlExclusion `xml:"egressOnlyInternetGateway"`
	NatGateway                *VpcEncryptionControlExclusion `xml:"natGateway"`
	VirtualPrivateGateway     *VpcEncryptionControlExclusion `xml:"virtualPrivateGateway"`
	VpcPeering                *VpcEncryptionControlExclusion `xml:"vpcPeering"`
	Lambda                    *VpcEncryptionControlExclusion `xml:"lambda"`
	VpcLattice                *VpcEncryptionControlExclusion `xml:"vpcLattice"`
	ElasticFileSystem         *VpcEncryptionControlExclusion `xml:"elasticFileSystem"`
}

// VpcEndpoint is the structure of that name in the model.
type VpcEndpoint struct {
	VpcEndpointId            *string                     `xml:"vpcEndpointId"`
	VpcEndpointType          *string                     `xml:"vpcEndpointType"`
	VpcId                    *string                     `xml:"vpcId"`
	ServiceName              *string                     `xml:"serviceName"`
	State                    *string                     `xml:"state"`
	PolicyDocument           *string                     `xml:"policyDocument"`
	RouteTableIds            []string                    `xml:"routeTableIdSet>item"`
	SubnetIds                []string                    `xml:"subnetIdSet>item"`
	Groups                   []*SecurityGroupIdentifier  `xml:"groupSet>item"`
	IpAddressType            *string                     `xml:"ipAddressType"`
	DnsOptions               *DnsOptions                 `xml:"dnsOptions"`
	PrivateDnsEnabled        *bool                       `xml:"privateDnsEnabled"`
	RequesterManaged         *bool                       `xml:"requesterManaged"`
	NetworkInterfaceIds      []string                    `xml:"networkInterfaceIdSet>item"`
	DnsEntries               []*DnsEntry                 `xml:"dnsEntrySet>item"`
	CreationTimestamp        *time.Time                  `xml:"creationTimestamp"`
	Tags                     []*Tag                      `xml:"tagSet>item"`
	OwnerId                  *string                     `xml:"ownerId"`
	LastError                *LastError                  `xml:"lastError"`
	Ipv4Prefixes             []*SubnetIpPrefixes         `xml:"ipv4PrefixSet>item"`
	Ipv6Prefixes             []*SubnetIpPrefixes         `xml:"ipv6PrefixSet>item"`
	FailureReason            *string                     `xml:"failureReason"`
	ServiceNetworkArn        *string                     `xml:"serviceNetworkArn"`
	ResourceConfigurationArn *string                     `xml:"resourceConfigurationArn"`
	ServiceRegion            *string                     `xml:"serviceRegion"`
	PayerResponsibilities    []*PayerResponsibilityEntry `xml:"payerResponsibilitySet>item"`
}

// VpcEndpointConnection is the structure of that name in the model.
type VpcEndpointConnection struct {
	ServiceId               *string                     `xml:"serviceId"`
	VpcEndpointId           *string                     `xml:"vpcEndpointId"`
	VpcEndpointOwner        *string                     `xml:"vpcEndpointOwner"`
	VpcEndpointState        *string                     `xml:"vpcEndpointState"`
	CreationTimestamp       *time.Time                  `xml:"creationTimestamp"`
	DnsEntries              []*DnsEntry                 `xml:"dnsEntrySet>item"`
	NetworkLoadBalancerArns []string                    `xml:"networkLoadBalancerArnSet>item"`
	GatewayLoadBalancerArns []string                    `xml:"gatewayLoadBalancerArnSet>item"`
	IpAddressType           *string                     `xml:"ipAddressType"`
	VpcEndpointConnectionId *string                     `xml:"vpcEndpointConnectionId"`
	Tags                    []*Tag                      `xml:"tagSet>item"`
	VpcEndpointRegion       *string                     `xml:"vpcEndpointRegion"`
	PayerResponsibilities   []*PayerResponsibilityEntry `xml:"payerResponsibilitySet>item"`
}

// VpcIpv6CidrBlockAssociation is the structure of that name in the model.
type VpcIpv6CidrBlockAssociation struct {
	AssociationId        *string            `xml:"associationId"`
	Ipv6CidrBlock        *string            `xml:"ipv6CidrBlock"`
	Ipv6CidrBlockState   *VpcCidrBlockState `xml:"ipv6CidrBlockState"`
	NetworkBorderGroup   *string            `xml:"networkBorderGroup"`
	Ipv6Pool             *string            `xml:"ipv6Pool"`
	Ipv6AddressAttribute *string            `xml:"ipv6AddressAttribute"`
	IpSource             *string            `xml:"ipSource"`
}

// VpcPeeringConnection is the structure of that name in the model.
type VpcPeeringConnection struct {
	AccepterVpcInfo        *VpcPeeringConnectionVpcInfo     `xml:"accepterVpcInfo"`
	ExpirationTime         *time.Time                       `xml:"expirationTime"`
	RequesterVpcInfo       *VpcPeeringConnectionVpcInfo     `xml:"requesterVpcInfo"`
	Status                 *VpcPeeringConnectionStateReason `xml:"status"`
	Tags                   []*Tag                           `xml:"tagSet>item"`
	VpcPeeringConnectionId *string                          `xml:"vpcPeeringConnectionId"`
}

// VpcPeeringConnectionOptionsDescription is the structure of that name in the model.
type VpcPeeringConnectionOptionsDescription struct {
	AllowDnsResolutionFromRemoteVpc            *bool `xml:"allowDnsResolutionFromRemoteVpc"`
	AllowEgressFromLocalClassicLinkToRemoteVpc *bool `xml:"allowEgressFromLocalClassicLinkToRemoteVpc"`
	AllowEgressFromLocalVpcToRemoteClassicLink *bool `xml:"allowEgressFromLocalVpcToRemoteClassicLink"`
}

// VpcPeeringConnectionStateReason is the structure of that name in the model.
type VpcPeeringConnectionStateReason struct {
	Code    *string `xml:"code"`
	Message *string `xml:"message"`
}

// VpcPeeringConnectionVpcInfo is the structure of that name in the model.
type VpcPeeringConnectionVpcInfo struct {
	CidrBlock        *string                                 `xml:"cidrBlock"`
	Ipv6CidrBlockSet []*Ipv6CidrBlock                        `xml:"ipv6CidrBlockSet>item"`
	CidrBlockSet     []*CidrBlock                            `xml:"cidrBlockSet>item"`
	OwnerId          *string                                 `xml:"ownerId"`
	PeeringOptions   *VpcPeeringConnectionOptionsDescription `xml:"peeringOptions"`
	VpcId            *string                                 `xml:"vpcId"`
	Region           *string                                 `xml:"region"`
}

// VpnConnection is the structure of that name in the model.
type VpnConnection struct {
	Category                     *string               `xml:"category"`
	TransitGatewayId             *string               `xml:"transitGatewayId"`
	VpnConcentratorId            *string               `xml:"vpnConcentratorId"`
	CoreNetworkArn               *string               `xml:"coreNetworkArn"`
	CoreNetworkAttachmentArn     *string               `xml:"coreNetworkAttachmentArn"`
	GatewayAssociationState      *string               `xml:"gatewayAssociationState"`
	Options                      *VpnConnectionOptions `xml:"options"`
	Routes                       []*VpnStaticRoute     `xml:"routes>item"`
	Tags                         []*Tag                `xml:"tagSet>item"`
	VgwTelemetry                 []*VgwTelemetry       `xml:"vgwTelemetry>item"`
	PreSharedKeyArn              *string               `xml:"preSharedKeyArn"`
	VpnConnectionId              *string               `xml:"vpnConnectionId"`
	State                        *string               `xml:"state"`
	CustomerGatewayConfiguration *string               `xml:"customerGatewayConfiguration"`
	Type                         *string               `xml:"type"`
	CustomerGatewayId            *string               `xml:"customerGatewayId"`
	VpnGatewayId                 *string               `xml:"vpnGatewayId"`
}

// VpnConnectionDeviceType is the structure of that name in the model.
type VpnConnectionDeviceType struct {
	VpnConnectionDeviceTypeId *string `xml:"vpnConnectionDeviceTypeId"`
	Vendor                    *string `xml:"vendor"`
	Platform                  *string `xml:"platform"`
	Software                  *string `xml:"software"`
}

// VpnConnectionOptions is the structure of that name in the model.
type VpnConnectionOptions struct {
	EnableAcceleration                  *bool           `xml:"enableAcceleration"`
	StaticRoutesOnly                    *bool           `xml:"staticRoutesOnly"`
	LocalIpv4NetworkCidr                *string         `xml:"localIpv4NetworkCidr"`
	RemoteIpv4NetworkCidr               *string         `xml:"remoteIpv4NetworkCidr"`
	LocalIpv6NetworkCidr                *string         `xml:"localIpv6NetworkCidr"`
	RemoteIpv6NetworkCidr               *string         `xml:"remoteIpv6NetworkCidr"`
	OutsideIpAddressType                *string         `xml:"outsideIpAddressType"`
	TransportTransitGatewayAttachmentId *string         `xml:"transportTransitGatewayAttachmentId"`
	TunnelInsideIpVersion               *string         `xml:"tunnelInsideIpVersion"`
	TunnelOptions                       []*TunnelOption `xml:"tunnelOptionSet>item"`
	TunnelBandwidth                     *string         `xml:"tunnelBandwidth"`
}

// VpnConnectionOptionsSpecification is the structure of that name in the model.
type VpnConnectionOptionsSpecification struct {
	TunnelOptions         []*VpnTunnelOptionsSpecification
	LocalIpv4NetworkCidr  *string
	RemoteIpv4NetworkCidr *string
	StaticRoutesOnly      *bool
}

// VpnGateway is the structure of that name in the model.
type VpnGateway struct {
	AmazonSideAsn    *int64           `xml:"amazonSideAsn"`
	Tags             []*Tag           `xml:"tagSet>item"`
	VpnGatewayId     *string          `xml:"vpnGatewayId"`
	State            *string          `xml:"state"`
	Type             *string          `xml:"type"`
	AvailabilityZone *string          `xml:"availabilityZone"`
	VpcAttachments   []*VpcAttachment `xml:"attachments>item"`
}

// VpnStaticRoute is the structure of that name in the model.
type VpnStaticRoute struct {
	DestinationCidrBlock *string `xml:"destinationCidrBlock"`
	Source               *string `xml:"source"`
	State                *string `xml:"state"`
}

// VpnTunnelLogOptions is the structure of that name in the model.
type VpnTunnelLogOptions struct {
	CloudWatchLogOptions *CloudWatchLogOptions `xml:"cloudWatchLogOptions"`
}

// VpnTunnelLogOptionsSpecification is the structure of that name in the model.
type VpnTunnelLogOptionsSpecification struct {
	CloudWatchLogOptions *CloudWatchLogOptionsSpecification
}

// VpnTunnelOptionsSpecification is the structure of that name in the model.
type VpnTunnelOptionsSpecification struct {
	TunnelInsideCidr           *string
	PreSharedKey               *string
	Phase1LifetimeSeconds      *int64
	Phase2LifetimeSeconds      *int64
	RekeyMarginTimeSeconds     *int64
	RekeyFuzzPercentage        *int64
	ReplayWindowSize           *int64
	DPDTimeoutSeconds          *int64
	DPDTimeoutAction           *string
	Phase1EncryptionAlgorithms []*Phase1EncryptionAlgorithmsRequestListValue `wire:"Phase1EncryptionAlgorithm"`
	Phase2EncryptionAlgorithms []*Phase2EncryptionAlgorithmsRequestListValue `wire:"Phase2EncryptionAlgorithm"`
	Phase1IntegrityAlgorithms  []*Phase1IntegrityAlgorithmsRequestListValue  `wire:"Phase1IntegrityAlgorithm"`
	Phase2IntegrityAlgorithms  []*Phase2IntegrityAlgorithmsRequestListValue  `wire:"Phase2IntegrityAlgorithm"`
	Phase1DHGroupNumbers       []*Phase1DHGroupNumbersRequestListValue       `wire:"Phase1DHGroupNumber"`
	Phase2DHGroupNumbers       []*Phase2DHGroupNumbersRequestListValue       `wire:"Phase2DHGroupNumber"`
	IKEVersions                []*IKEVersionsRequestListValue                `wire:"IKEVersion"`
	StartupAction              *string
	LogOptions                 *VpnTunnelLogOptionsSpecification
}

// AssociateDhcpOptionsResult is the answer to AssociateDhcpOptions, which says no more than that it succeeded.
type AssociateDhcpOptionsResult struct{}

// AttachInternetGatewayResult is the answer to AttachInternetGateway, which says no more than that it succeeded.
type AttachInternetGatewayResult struct{}

// CancelExportTaskResult is the answer to CancelExportTask, which says no more than that it succeeded.
type CancelExportTaskResult struct{}

// CreateNetworkAclEntryResult is the answer to CreateNetworkAclEntry, which says no more than that it succeeded.
type CreateNetworkAclEntryResult struct{}

// CreateTagsResult is the answer to CreateTags, which says no more than that it succeeded.
type CreateTagsResult struct{}

// CreateVpnConnectionRouteResult is the answer to CreateVpnConnectionRoute, which says no more than that it succeeded.
type CreateVpnConnectionRouteResult struct{}

// DeleteCustomerGatewayResult is the answer to DeleteCustomerGateway, which says no more than that it succeeded.
type DeleteCustomerGatewayResult struct{}

// DeleteDhcpOptionsResult is the answer to DeleteDhcpOptions, which says no more than that it succeeded.
type DeleteDhcpOptionsResult struct{}

// DeleteInternetGatewayResult is the answer to DeleteInternetGateway, which says no more than that it succeeded.
type DeleteInternetGatewayResult struct{}

// DeleteNetworkAclResult is the answer to DeleteNetworkAcl, which says no more than that it succeeded.
type DeleteNetworkAclResult struct{}

// DeleteNetworkAclEntryResult is the answer to DeleteNetworkAclEntry, which says no more than that it succeeded.
type DeleteNetworkAclEntryResult struct{}

// DeleteNetworkInterfaceResult is the answer to DeleteNetworkInterface, which says no more than that it succeeded.
type DeleteNetworkInterfaceResult struct{}

// DeletePlacementGroupResult is the answer to DeletePlacementGroup, which says no more than that it succeeded.
type DeletePlacementGroupResult struct{}

// DeleteRouteResult is the answer to DeleteRoute, which says no more than that it succeeded.
type DeleteRouteResult struct{}

// DeleteRouteTableResult is the answer to DeleteRouteTable, which says no more than that it succeeded.
type DeleteRouteTableResult struct{}

// DeleteSnapshotResult is the answer to DeleteSnapshot, which says no more than that it succeeded.
type DeleteSnapshotResult struct{}

// DeleteSubnetResult is the answer to DeleteSubnet, which says no more than that it succeeded.
type DeleteSubnetResult struct{}

// DeleteTagsResult is the answer to DeleteTags, which says no more than that it succeeded.
type DeleteTagsResult struct{}

// DeleteVolumeResult is the answer to DeleteVolume, which says no more than that it succeeded.
type DeleteVolumeResult struct{}

// DeleteVpcResult is the answer to DeleteVpc, which says no more than that it succeeded.
type DeleteVpcResult struct{}

// DeleteVpnConnectionResult is the answer to DeleteVpnConnection, which says no more than that it succeeded.
type DeleteVpnConnectionResult struct{}

// DeleteVpnConnectionRouteResult is the answer to DeleteVpnConnectionRoute, which says no more than that it succeeded.
type DeleteVpnConnectionRouteResult struct{}

// DeleteVpnGatewayResult is the answer to DeleteVpnGateway, which says no more than that it succeeded.
type DeleteVpnGatewayResult struct{}

// DetachInternetGatewayResult is the answer to DetachInternetGateway, which says no more than that it succeeded.
type DetachInternetGatewayResult struct{}

// DetachNetworkInterfaceResult is the answer to DetachNetworkInterface, which says no more than that it succeeded.
type DetachNetworkInterfaceResult struct{}

// DetachVpnGatewayResult is the answer to DetachVpnGateway, which says no more than that it succeeded.
type DetachVpnGatewayResult struct{}

// DisableVgwRoutePropagationResult is the answer to DisableVgwRoutePropagation, which says no more than that it succeeded.
type DisableVgwRoutePropagationResult struct{}

// DisassociateAddressResult is the answer to DisassociateAddress, which says no more than that it succeeded.
type DisassociateAddressResult struct{}

// DisassociateRouteTableResult is the answer to DisassociateRouteTable, which says no more than that it succeeded.
type DisassociateRouteTableResult struct{}

// EnableVgwRoutePropagationResult is the answer to EnableVgwRoutePropagation, which says no more than that it succeeded.
type EnableVgwRoutePropagationResult struct{}

// EnableVolumeIOResult is the answer to EnableVolumeIO, which says no more than that it succeeded.
type EnableVolumeIOResult struct{}

// ModifyImageAttributeResult is the answer to ModifyImageAttribute, which says no more than that it succeeded.
type ModifyImageAttributeResult struct{}

// ModifyInstanceAttributeResult is the answer to ModifyInstanceAttribute, which says no more than that it succeeded.
type ModifyInstanceAttributeResult struct{}

// ModifyNetworkInterfaceAttributeResult is the answer to ModifyNetworkInterfaceAttribute, which says no more than that it succeeded.
type ModifyNetworkInterfaceAttributeResult struct{}

// ModifySnapshotAttributeResult is the answer to ModifySnapshotAttribute, which says no more than that it succeeded.
type ModifySnapshotAttributeResult struct{}

// ModifySubnetAttributeResult is the answer to ModifySubnetAttribute, which says no more than that it succeeded.
type ModifySubnetAttributeResult struct{}

// ModifyVolumeAttributeResult is the answer to ModifyVolumeAttribute, which says no more than that it succeeded.
type ModifyVolumeAttributeResult struct{}

// ModifyVpcAttributeResult is the answer to ModifyVpcAttribute, which says no more than that it succeeded.
type ModifyVpcAttributeResult struct{}

// RebootInstancesResult is the answer to RebootInstances, which says no more than that it succeeded.
type RebootInstancesResult struct{}

// ReleaseAddressResult is the answer to ReleaseAddress, which says no more than that it succeeded.
type ReleaseAddressResult struct{}

// ReplaceNetworkAclEntryResult is the answer to ReplaceNetworkAclEntry, which says no more than that it succeeded.
type ReplaceNetworkAclEntryResult struct{}

// ReplaceRouteResult is the answer to ReplaceRoute, which says no more than that it succeeded.
type ReplaceRouteResult struct{}

// ResetInstanceAttributeResult is the answer to ResetInstanceAttribute, which says no more than that it succeeded.
type ResetInstanceAttributeResult struct{}

// ResetNetworkInterfaceAttributeResult is the answer to ResetNetworkInterfaceAttribute, which says no more than that it succeeded.
type ResetNetworkInterfaceAttributeResult struct{}

// ResetSnapshotAttributeResult is the answer to ResetSnapshotAttribute, which says no more than that it succeeded.
type ResetSnapshotAttributeResult struct{}

// UnassignPrivateIpAddressesResult is the answer to UnassignPrivateIpAddresses, which says no more than that it succeeded.
type UnassignPrivateIpAddressesResult struct{}

// Values of IamInstanceProfileAssociationState.
const (
	IamInstanceProfileAssociationStateAssociating    = "associating"
	IamInstanceProfileAssociationStateAssociated     = "associated"
	IamInstanceProfileAssociationStateDisassociating = "disassociating"
)

// Values of State.
const (
	StatePending = "Pending"
)

// Values of Tenancy.
const (
	TenancyDefault   = "default"
	TenancyDedicated = "dedicated"
	TenancyHost      = "host"
)

// Values of VolumeAttributeName.
const (
	VolumeAttributeNameAutoEnableIO = "autoEnableIO"
	VolumeAttributeNameProductCodes = "productCodes"
)

// Values of VolumeModificationState.
const (
	VolumeModificationStateModifying = "modifying"
)

// Values of VolumeStatusInfoStatus.
const (
	VolumeStatusInfoStatusOk       = "ok"
	VolumeStatusInfoStatusImpaired = "impaired"
)

// Values of VolumeStatusName.
const (
	VolumeStatusNameIoEnabled     = "io-enabled"
	VolumeStatusNameIoPerformance = "io-performance"
)

// Values of VolumeType.
const (
	VolumeTypeGp3 = "gp3"
)
