package resource

import (
	"regexp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// IDKind describes the ids of one resource type, and EC2's errors for wrong ids. The codes are listed in the EC2 API
// reference, "Error codes for the Amazon EC2 API". Their spelling follows no rule.
type IDKind struct {
	Prefix        string
	MalformedCode string // equal to NotFoundCode if EC2 has only one code
	NotFoundCode  string
	noun          string // of the message: "vpc ID"
	ByPrefix      bool   // an id with the prefix is never reported as malformed
}

// The id kinds of the resource types.
var (
	VPCKind                 = IDKind{ids.VPC, "InvalidVpcID.NotFound", "InvalidVpcID.NotFound", "vpc ID", false}
	SubnetKind              = IDKind{ids.Subnet, "InvalidSubnetID.NotFound", "InvalidSubnetID.NotFound", "subnet ID", false}
	RouteTableKind          = IDKind{ids.RouteTable, "InvalidRouteTableId.Malformed", "InvalidRouteTableID.NotFound", "routeTable ID", false}
	InternetGatewayKind     = IDKind{ids.InternetGateway, "InvalidInternetGatewayId.Malformed", "InvalidInternetGatewayID.NotFound", "internetGateway ID", false}
	NetworkACLKind          = IDKind{ids.NetworkACL, "InvalidNetworkAclId.Malformed", "InvalidNetworkAclID.NotFound", "networkAcl ID", false}
	DHCPOptionsKind         = IDKind{ids.DHCPOptions, "InvalidDhcpOptionsId.Malformed", "InvalidDhcpOptionID.NotFound", "dhcpOption ID", false}
	InterfaceKind           = IDKind{ids.Interface, "InvalidNetworkInterfaceId.Malformed", "InvalidNetworkInterfaceID.NotFound", "networkInterface ID", false}
	SecurityGroupKind       = IDKind{ids.SecurityGroup, "InvalidGroupId.Malformed", "InvalidGroup.NotFound", "security group", true}
	SecurityRuleKind        = IDKind{ids.SecurityRule, "InvalidSecurityGroupRuleId.Malformed", "InvalidSecurityGroupRuleId.NotFound", "security group rule ID", false}
	AddressKind             = IDKind{ids.Address, "InvalidAllocationID.NotFound", "InvalidAllocationID.NotFound", "allocation ID", false}
	InstanceKind            = IDKind{ids.Instance, "InvalidInstanceID.Malformed", "InvalidInstanceID.NotFound", "instance ID", false}
	ImageKind               = IDKind{ids.Image, "InvalidAMIID.Malformed", "InvalidAMIID.NotFound", "image id", false}
	VolumeKind              = IDKind{ids.Volume, "InvalidVolumeID.Malformed", "InvalidVolume.NotFound", "volume", false}
	SnapshotKind            = IDKind{ids.Snapshot, "InvalidSnapshotID.Malformed", "InvalidSnapshot.NotFound", "snapshot", false}
	RootTaskKind            = IDKind{ids.RootTask, "InvalidReplaceRootVolumeTaskId.Malformed", "InvalidReplaceRootVolumeTaskId.NotFound", "replace root volume task", false}
	KeyPairKind             = IDKind{ids.KeyPair, "InvalidKeyPair.NotFound", "InvalidKeyPair.NotFound", "key pair", false}
	CapacityReservationKind = IDKind{ids.CapacityReserve, "InvalidCapacityReservationId.Malformed", "InvalidCapacityReservationId.NotFound", "Capacity Reservation ID", false}
	FlowLogKind             = IDKind{ids.FlowLog, "InvalidFlowLogId.Malformed", "InvalidFlowLogId.NotFound", "flow log ID", false}
	DedicatedHostKind       = IDKind{ids.DedicatedHost, "InvalidHostID.Malformed", "InvalidHostID.NotFound", "host ID", false}
	InsightsPathKind        = IDKind{ids.InsightsPath, "InvalidNetworkInsightsPathId.Malformed", "InvalidNetworkInsightsPathId.NotFound", "network insights path ID", false}
	InsightsAnalysisKind    = IDKind{ids.InsightsResult, "InvalidNetworkInsightsAnalysisId.Malformed", "InvalidNetworkInsightsAnalysisId.NotFound", "network insights analysis ID", false}
	EgressOnlyKind          = IDKind{ids.EgressOnly, "InvalidEgressOnlyInternetGatewayId.Malformed", "InvalidEgressOnlyInternetGatewayId.NotFound", "egress only internet gateway ID", false}
	NATGatewayKind          = IDKind{ids.NATGateway, "NatGatewayMalformed", "NatGatewayNotFound", "NAT gateway", false}
	SpotRequestKind         = IDKind{ids.SpotRequest, "InvalidSpotInstanceRequestID.Malformed", "InvalidSpotInstanceRequestID.NotFound", "spot instance request ID", true}
	SpotFleetKind           = IDKind{ids.SpotFleet, "InvalidSpotFleetRequestId.Malformed", "InvalidSpotFleetRequestId.NotFound", "Spot fleet request ID", false}
	FleetKind               = IDKind{ids.Fleet, "InvalidFleetId.Malformed", "InvalidFleetId.NotFound", "fleet ID", false}
	ConnectEndpointKind     = IDKind{ids.ConnectEndpoint, "InvalidInstanceConnectEndpointId.Malformed", "InvalidInstanceConnectEndpointId.NotFound", "instance connect endpoint ID", false}
	CIDRReservationKind     = IDKind{ids.CIDRReservation, "InvalidSubnetCidrReservationID.Malformed", "InvalidSubnetCidrReservationID.NotFound", "subnet CIDR reservation ID", false}
	IPv6PoolKind            = IDKind{ids.IPv6Pool, "InvalidIpv6PoolID.Malformed", "InvalidIpv6PoolID.NotFound", "IPv6 pool ID", false}
	PeeringKind             = IDKind{ids.Peering, "InvalidVpcPeeringConnectionId.Malformed", "InvalidVpcPeeringConnectionID.NotFound", "vpcPeeringConnection ID", false}
	ProfileAssociationKind  = IDKind{ids.ProfileAssoc, "InvalidAssociationID.Malformed", "InvalidAssociationID.NotFound", "association ID", false}
	PlacementGroupKind      = IDKind{ids.PlacementGroup, "InvalidPlacementGroupId.Malformed", "InvalidPlacementGroup.Unknown", "Placement Group", false}
	PrefixListKind          = IDKind{ids.PrefixList, "InvalidPrefixListId.Malformed", "InvalidPrefixListID.NotFound", "prefix list ID", false}
	VPCEndpointKind         = IDKind{ids.VPCEndpoint, "InvalidVpcEndpointId.Malformed", "InvalidVpcEndpointId.NotFound", "Vpc Endpoint Id", false}
	EndpointServiceKind     = IDKind{ids.EndpointService, "InvalidVpcEndpointServiceId.Malformed", "InvalidVpcEndpointServiceId.NotFound", "VpcEndpointService Id", false}
	LaunchTemplateKind      = IDKind{ids.LaunchTemplate, "InvalidLaunchTemplateId.Malformed", "InvalidLaunchTemplateId.NotFound", "launch template ID", false}
)

// Some actions on egress-only gateways, NAT gateways and routes use their own error codes.
var (
	RouteNATKind      = IDKind{ids.NATGateway, "InvalidNatGatewayID.Malformed", "InvalidNatGatewayID.NotFound", "natGateway ID", false}
	EgressOnlyVPCKind = IDKind{ids.VPC, "InvalidVpcId.Malformed", "InvalidVpcID.NotFound", "vpc ID", false}
	NATSubnetKind     = IDKind{ids.Subnet, "InvalidSubnet", "InvalidSubnetID.NotFound", "subnet ID", false}
	NATAddressKind    = IDKind{ids.Address, "InvalidElasticIpID.Malformed", "InvalidAllocationID.NotFound", "allocation ID", false}
)

// Reserved Instances and their offerings have UUIDs without a prefix.
var (
	ReservedKind         = IDKind{"", "InvalidReservedInstancesId", "InvalidReservedInstancesId", "Reserved Instances ID", false}
	ReservedOfferingKind = IDKind{"", "InvalidReservedInstancesOfferingId", "InvalidReservedInstancesOfferingId", "offering ID", false}
)

var uuid = regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)

// Valid reports whether an id is well formed.
func (k IDKind) Valid(id string) bool {
	if k.Prefix == "" {
		return uuid.MatchString(id)
	}
	return ids.Valid(k.Prefix, id)
}

// Check returns an error for the first id that is malformed.
func (k IDKind) Check(wanted ...string) error {
	for _, id := range wanted {
		switch {
		case k.Valid(id):
		case k.MalformedCode == k.NotFoundCode, k.ByPrefix && strings.HasPrefix(id, k.Prefix+"-"):
			return k.NotFound(id)
		default:
			return apierr.New(k.MalformedCode, "Invalid id: \"%s\" (expecting \"%s-...\")", apierr.Clip(id), k.Prefix)
		}
	}
	return nil
}

// NotFound returns the error for ids that do not exist. Ids of other accounts get the same error.
func (k IDKind) NotFound(wanted ...string) error {
	if len(wanted) == 1 {
		return apierr.New(k.NotFoundCode, "The %s '%s' does not exist", k.noun, apierr.Clip(wanted[0]))
	}
	return apierr.New(k.NotFoundCode, "The %ss '%s' do not exist", k.noun, strings.Join(wanted, ", "))
}

// Require returns the caller's row with the given id, or EC2's error.
func Require[P OwnedRow](c *action.Call, k IDKind, t *store.Table[P], id string) (none P, _ error) {
	if err := k.Check(id); err != nil {
		return none, err
	}
	p, ok := OwnedByID(t)(c, id)
	if !ok {
		return none, k.NotFound(id)
	}
	return p, nil
}

// The id kinds of import and export tasks.
var (
	ImportImageTaskKind    = IDKind{ids.ImportImage, "InvalidConversionTaskId.Malformed", "InvalidConversionTaskId", "import image task", false}
	ImportSnapshotTaskKind = IDKind{ids.ImportSnapshot, "InvalidConversionTaskId.Malformed", "InvalidConversionTaskId", "import snapshot task", false}
	ExportImageTaskKind    = IDKind{ids.ExportImage, "InvalidExportTaskID.Malformed", "InvalidExportTaskID.NotFound", "export image task", false}
)
