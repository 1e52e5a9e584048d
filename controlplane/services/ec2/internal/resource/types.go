package resource

import (
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// The resource types that several files use. A type that only its own actions use is declared beside them.
var (
	CIDRReservations = NewType("subnet-cidr-reservation", store.CIDRReservationsByAccount,
		IDs(ids.CIDRReservation, "subnet CIDR reservation ID", "InvalidSubnetCidrReservationID"))
	CapacityReservations = NewType("capacity-reservation", store.CapacityReservationsByAccount,
		IDs(ids.CapacityReserve, "Capacity Reservation ID", "InvalidCapacityReservationId"))
	ClientVPNEndpoints = NewType("client-vpn-endpoint", store.ClientVPNEndpointsByAccount,
		IDsWithCodes(ids.ClientVPN, "Client VPN endpoint",
			"InvalidClientVpnEndpointId.NotFound", "InvalidClientVpnEndpointId.NotFound"))
	ConnectEndpoints = NewType("instance-connect-endpoint", store.ConnectEndpointsByAccount,
		IDs(ids.ConnectEndpoint, "instance connect endpoint ID", "InvalidInstanceConnectEndpointId"))
	DHCPOptions = NewType("dhcp-options", store.DHCPOptionsByAccount,
		IDsWithCodes(ids.DHCPOptions, "dhcpOption ID",
			"InvalidDhcpOptionsId.Malformed", "InvalidDhcpOptionID.NotFound"))
	DedicatedHosts = NewType("dedicated-host", store.DedicatedHostsByAccount,
		IDs(ids.DedicatedHost, "host ID", "InvalidHostID"))
	EgressOnlyGateways = NewType("egress-only-internet-gateway", store.EgressOnlyGatewaysByAccount,
		IDs(ids.EgressOnly, "egress only internet gateway ID", "InvalidEgressOnlyInternetGatewayId"))
	ElasticIPs = NewType("elastic-ip", store.ElasticIPsByAccount,
		IDsWithCodes(ids.Address, "allocation ID", "InvalidAllocationID.NotFound", "InvalidAllocationID.NotFound"))
	EndpointServices = NewType("vpc-endpoint-service", store.VPCEndpointServicesByAccount,
		IDs(ids.EndpointService, "VpcEndpointService Id", "InvalidVpcEndpointServiceId"))
	ExportImageTasks = NewType("export-image-task", store.ImageTasksByAccount,
		IDs(ids.ExportImage, "export image task", "InvalidExportTaskID"))
	Fleets = NewType("fleet", store.FleetsByAccount,
		IDs(ids.Fleet, "fleet ID", "InvalidFleetId"))
	FlowLogs = NewType("vpc-flow-log", store.FlowLogsByAccount,
		IDs(ids.FlowLog, "flow log ID", "InvalidFlowLogId"))
	Images = NewType("image", store.ImagesByAccount,
		IDs(ids.Image, "image id", "InvalidAMIID"))
	ImportImageTasks = NewType("import-image-task", store.ImageTasksByAccount,
		IDsWithCodes(ids.ImportImage, "import image task",
			"InvalidConversionTaskId.Malformed", "InvalidConversionTaskId"))
	ImportSnapshotTasks = NewType("import-snapshot-task", store.ImageTasksByAccount,
		IDsWithCodes(ids.ImportSnapshot, "import snapshot task",
			"InvalidConversionTaskId.Malformed", "InvalidConversionTaskId"))
	InsightsAnalyses = NewType("network-insights-analysis", store.InsightsAnalysesByAccount,
		IDs(ids.InsightsResult, "network insights analysis ID", "InvalidNetworkInsightsAnalysisId"))
	InsightsPaths = NewType("network-insights-path", store.InsightsPathsByAccount,
		IDs(ids.InsightsPath, "network insights path ID", "InvalidNetworkInsightsPathId"))
	Instances = NewType("instance", store.InstancesByAccount,
		IDs(ids.Instance, "instance ID", "InvalidInstanceID"))
	Interfaces = NewType("network-interface", store.InterfacesByAccount,
		IDsWithCodes(ids.Interface, "networkInterface ID",
			"InvalidNetworkInterfaceId.Malformed", "InvalidNetworkInterfaceID.NotFound"))
	InternetGateways = NewType("internet-gateway", store.InternetGatewaysByAccount,
		IDsWithCodes(ids.InternetGateway, "internetGateway ID",
			"InvalidInternetGatewayId.Malformed", "InvalidInternetGatewayID.NotFound"))
	KeyPairs = NewType("key-pair", store.KeyPairsByAccount,
		IDsWithCodes(ids.KeyPair, "key pair", "InvalidKeyPair.NotFound", "InvalidKeyPair.NotFound"))
	LaunchTemplates = NewType("launch-template", store.LaunchTemplatesByAccount,
		IDs(ids.LaunchTemplate, "launch template ID", "InvalidLaunchTemplateId"))
	MirrorFilters = NewType("traffic-mirror-filter", store.MirrorFiltersByAccount,
		IDs(ids.MirrorFilter, "traffic mirror filter", "InvalidTrafficMirrorFilterId"))
	MirrorRules = NewType("traffic-mirror-filter-rule", store.MirrorRulesByAccount,
		IDs(ids.MirrorRule, "traffic mirror filter rule", "InvalidTrafficMirrorFilterRuleId"))
	MirrorSessions = NewType("traffic-mirror-session", store.MirrorSessionsByAccount,
		IDs(ids.MirrorSession, "traffic mirror session", "InvalidTrafficMirrorSessionId"))
	MirrorTargets = NewType("traffic-mirror-target", store.MirrorTargetsByAccount,
		IDs(ids.MirrorTarget, "traffic mirror target", "InvalidTrafficMirrorTargetId"))
	NATGateways = NewType("natgateway", store.NATGatewaysByAccount,
		IDsWithCodes(ids.NATGateway, "NAT gateway", "NatGatewayMalformed", "NatGatewayNotFound"))
	NetworkACLs = NewType("network-acl", store.NetworkACLsByAccount,
		IDsWithCodes(ids.NetworkACL, "networkAcl ID",
			"InvalidNetworkAclId.Malformed", "InvalidNetworkAclID.NotFound").neverMalformed())
	Peerings = NewType("vpc-peering-connection", store.PeeringsByAccount,
		IDsWithCodes(ids.Peering, "vpcPeeringConnection ID",
			"InvalidVpcPeeringConnectionId.Malformed", "InvalidVpcPeeringConnectionID.NotFound"))
	PlacementGroups = NewType("placement-group", store.PlacementGroupsByAccount,
		IDsWithCodes(ids.PlacementGroup, "Placement Group",
			"InvalidPlacementGroupId.Malformed", "InvalidPlacementGroup.Unknown"))
	PrefixLists = NewType("prefix-list", store.PrefixListsByAccount,
		IDsWithCodes(ids.PrefixList, "prefix list ID",
			"InvalidPrefixListId.Malformed", "InvalidPrefixListID.NotFound"))
	PublicAccessExclusions = NewType("vpc-block-public-access-exclusion", store.PublicAccessExclusionsByAccount,
		IDs(ids.PublicExclusion, "VPC Block Public Access exclusion ID", "InvalidVpcBlockPublicAccessExclusionId"))
	// Reserved Instances have UUIDs without a prefix. The Savings Plans in their table are in no region.
	ReservedInstances = NewType("reserved-instances", store.CommitmentsByAccount,
		IDsWithCodes("", "Reserved Instances ID", "InvalidReservedInstancesId", "InvalidReservedInstancesId"))
	RootTasks = NewType("replace-root-volume-task", store.RootTasksByAccount,
		IDs(ids.RootTask, "replace root volume task", "InvalidReplaceRootVolumeTaskId"))
	RouteTables = NewType("route-table", store.RouteTablesByAccount,
		IDsWithCodes(ids.RouteTable, "routeTable ID",
			"InvalidRouteTableId.Malformed", "InvalidRouteTableID.NotFound"))
	SecurityGroups = NewType("security-group", store.SecurityGroupsByAccount,
		IDsWithCodes(ids.SecurityGroup, "security group",
			"InvalidGroupId.Malformed", "InvalidGroup.NotFound").neverMalformed())
	SecurityRules = NewType("security-group-rule", store.SecurityRulesByAccount,
		IDs(ids.SecurityRule, "security group rule ID", "InvalidSecurityGroupRuleId"))
	Snapshots = NewType("snapshot", store.SnapshotsByAccount,
		IDsWithCodes(ids.Snapshot, "snapshot", "InvalidSnapshotID.Malformed", "InvalidSnapshot.NotFound"))
	SpotFleets = NewType("spot-fleet-request", store.SpotFleetsByAccount,
		IDs(ids.SpotFleet, "Spot fleet request ID", "InvalidSpotFleetRequestId"))
	SpotRequests = NewType("spot-instances-request", store.SpotRequestsByAccount,
		IDs(ids.SpotRequest, "spot instance request ID", "InvalidSpotInstanceRequestID").neverMalformed())
	Subnets = NewType("subnet", store.SubnetsByAccount,
		IDsWithCodes(ids.Subnet, "subnet ID", "InvalidSubnetID.NotFound", "InvalidSubnetID.NotFound"))
	VPCEndpoints = NewType("vpc-endpoint", store.VPCEndpointsByAccount,
		IDs(ids.VPCEndpoint, "Vpc Endpoint Id", "InvalidVpcEndpointId"))
	VPCs = NewType("vpc", store.VPCsByAccount,
		IDsWithCodes(ids.VPC, "vpc ID", "InvalidVpcID.NotFound", "InvalidVpcID.NotFound"))
	VPNGateways = NewType("vpn-gateway", store.VPNGatewaysByAccount,
		IDsWithCodes(ids.VPNGateway, "vpnGateway ID",
			"InvalidVpnGatewayID.NotFound", "InvalidVpnGatewayID.NotFound"))
	Volumes = NewType("volume", store.VolumesByAccount,
		IDsWithCodes(ids.Volume, "volume", "InvalidVolumeID.Malformed", "InvalidVolume.NotFound"))
)

// The IDs that have no type with tags, and those for which some actions have their own error codes.
var (
	IPv6PoolKind           = IDs(ids.IPv6Pool, "IPv6 pool ID", "InvalidIpv6PoolID")
	ProfileAssociationKind = IDs(ids.ProfileAssoc, "association ID", "InvalidAssociationID")
	RouteNATKind           = IDs(ids.NATGateway, "natGateway ID", "InvalidNatGatewayID")
	EgressOnlyVPCKind      = IDsWithCodes(ids.VPC, "vpc ID", "InvalidVpcId.Malformed", "InvalidVpcID.NotFound")
	NATSubnetKind          = IDsWithCodes(ids.Subnet, "subnet ID", "InvalidSubnet", "InvalidSubnetID.NotFound")
	NATAddressKind         = IDsWithCodes(ids.Address, "allocation ID", "InvalidElasticIpID.Malformed", "InvalidAllocationID.NotFound")
	ReservedOfferingKind   = IDsWithCodes("", "offering ID", "InvalidReservedInstancesOfferingId", "InvalidReservedInstancesOfferingId")
	LocalGatewayKind       = IDs(ids.LocalGateway, "localGateway ID", "InvalidLocalGatewayID")
)
