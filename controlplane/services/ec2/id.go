package ec2

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ids"
)

// idKind says how a resource's ids look and what EC2 answers to wrong ones. The codes
// are listed in the EC2 API reference, "Error codes for the Amazon EC2 API"; their
// spelling follows no rule.
type idKind struct {
	prefix    string
	malformed string // the same as notFound where EC2 makes no difference
	notFound  string
	noun      string // of the message: "vpc ID"
	byPrefix  bool   // whatever has the prefix is of the form
}

var (
	vpcKind                = idKind{ids.VPC, "InvalidVpcID.NotFound", "InvalidVpcID.NotFound", "vpc ID", false}
	subnetKind             = idKind{ids.Subnet, "InvalidSubnetID.NotFound", "InvalidSubnetID.NotFound", "subnet ID", false}
	routeTableKind         = idKind{ids.RouteTable, "InvalidRouteTableId.Malformed", "InvalidRouteTableID.NotFound", "routeTable ID", false}
	gatewayKind            = idKind{ids.InternetGateway, "InvalidInternetGatewayId.Malformed", "InvalidInternetGatewayID.NotFound", "internetGateway ID", false}
	networkACLKind         = idKind{ids.NetworkACL, "InvalidNetworkAclId.Malformed", "InvalidNetworkAclID.NotFound", "networkAcl ID", false}
	dhcpOptionsKind        = idKind{ids.DHCPOptions, "InvalidDhcpOptionsId.Malformed", "InvalidDhcpOptionID.NotFound", "dhcpOption ID", false}
	interfaceKind          = idKind{ids.Interface, "InvalidNetworkInterfaceId.Malformed", "InvalidNetworkInterfaceID.NotFound", "networkInterface ID", false}
	securityGroupKind      = idKind{ids.SecurityGroup, "InvalidGroupId.Malformed", "InvalidGroup.NotFound", "security group", true}
	securityRuleKind       = idKind{ids.SecurityRule, "InvalidSecurityGroupRuleId.Malformed", "InvalidSecurityGroupRuleId.NotFound", "security group rule ID", false}
	addressKind            = idKind{ids.Address, "InvalidAllocationID.NotFound", "InvalidAllocationID.NotFound", "allocation ID", false}
	instanceKind           = idKind{ids.Instance, "InvalidInstanceID.Malformed", "InvalidInstanceID.NotFound", "instance ID", false}
	imageKind              = idKind{ids.Image, "InvalidAMIID.Malformed", "InvalidAMIID.NotFound", "image id", false}
	volumeKind             = idKind{ids.Volume, "InvalidVolumeID.Malformed", "InvalidVolume.NotFound", "volume", false}
	snapshotKind           = idKind{ids.Snapshot, "InvalidSnapshotID.Malformed", "InvalidSnapshot.NotFound", "snapshot", false}
	rootTaskKind           = idKind{ids.RootTask, "InvalidReplaceRootVolumeTaskId.Malformed", "InvalidReplaceRootVolumeTaskId.NotFound", "replace root volume task", false}
	keyPairKind            = idKind{ids.KeyPair, "InvalidKeyPair.NotFound", "InvalidKeyPair.NotFound", "key pair", false}
	capacityKind           = idKind{ids.CapacityReserve, "InvalidCapacityReservationId.Malformed", "InvalidCapacityReservationId.NotFound", "Capacity Reservation ID", false}
	flowLogKind            = idKind{ids.FlowLog, "InvalidFlowLogId.Malformed", "InvalidFlowLogId.NotFound", "flow log ID", false}
	dedicatedHostKind      = idKind{ids.DedicatedHost, "InvalidHostID.Malformed", "InvalidHostID.NotFound", "host ID", false}
	insightsPathKind       = idKind{ids.InsightsPath, "InvalidNetworkInsightsPathId.Malformed", "InvalidNetworkInsightsPathId.NotFound", "network insights path ID", false}
	insightsAnalysisKind   = idKind{ids.InsightsResult, "InvalidNetworkInsightsAnalysisId.Malformed", "InvalidNetworkInsightsAnalysisId.NotFound", "network insights analysis ID", false}
	egressOnlyKind         = idKind{ids.EgressOnly, "InvalidEgressOnlyInternetGatewayId.Malformed", "InvalidEgressOnlyInternetGatewayId.NotFound", "egress only internet gateway ID", false}
	natKind                = idKind{ids.NATGateway, "NatGatewayMalformed", "NatGatewayNotFound", "NAT gateway", false}
	spotRequestKind        = idKind{ids.SpotRequest, "InvalidSpotInstanceRequestID.Malformed", "InvalidSpotInstanceRequestID.NotFound", "spot instance request ID", true}
	spotFleetKind          = idKind{ids.SpotFleet, "InvalidSpotFleetRequestId.Malformed", "InvalidSpotFleetRequestId.NotFound", "Spot fleet request ID", false}
	fleetKind              = idKind{ids.Fleet, "InvalidFleetId.Malformed", "InvalidFleetId.NotFound", "fleet ID", false}
	connectEndpointKind    = idKind{ids.ConnectEndpoint, "InvalidInstanceConnectEndpointId.Malformed", "InvalidInstanceConnectEndpointId.NotFound", "instance connect endpoint ID", false}
	cidrReservationKind    = idKind{ids.CIDRReservation, "InvalidSubnetCidrReservationID.Malformed", "InvalidSubnetCidrReservationID.NotFound", "subnet CIDR reservation ID", false}
	peeringKind            = idKind{ids.Peering, "InvalidVpcPeeringConnectionId.Malformed", "InvalidVpcPeeringConnectionID.NotFound", "vpcPeeringConnection ID", false}
	profileAssociationKind = idKind{ids.ProfileAssoc, "InvalidAssociationID.Malformed", "InvalidAssociationID.NotFound", "association ID", false}
	placementGroupKind     = idKind{ids.PlacementGroup, "InvalidPlacementGroupId.Malformed", "InvalidPlacementGroup.Unknown", "Placement Group", false}
	prefixListKind         = idKind{ids.PrefixList, "InvalidPrefixListId.Malformed", "InvalidPrefixListID.NotFound", "prefix list ID", false}
	launchTemplateKind     = idKind{ids.LaunchTemplate, "InvalidLaunchTemplateId.Malformed", "InvalidLaunchTemplateId.NotFound", "launch template ID", false}
)

// Actions with codes of their own: on egress-only gateways, on NAT gateways, and on routes to
// these.
var (
	routeNATKind      = idKind{ids.NATGateway, "InvalidNatGatewayID.Malformed", "InvalidNatGatewayID.NotFound", "natGateway ID", false}
	egressOnlyVPCKind = idKind{ids.VPC, "InvalidVpcId.Malformed", "InvalidVpcID.NotFound", "vpc ID", false}
	natSubnetKind     = idKind{ids.Subnet, "InvalidSubnet", "InvalidSubnetID.NotFound", "subnet ID", false}
	natAddressKind    = idKind{ids.Address, "InvalidElasticIpID.Malformed", "InvalidAllocationID.NotFound", "allocation ID", false}
)

// check refuses ids that are not of the kind's form.
func (k idKind) check(wanted ...string) error {
	for _, id := range wanted {
		switch {
		case ids.Valid(k.prefix, id):
		case k.malformed == k.notFound, k.byPrefix && strings.HasPrefix(id, k.prefix+"-"):
			return k.missing(id)
		default:
			return apierr.New(k.malformed, "Invalid id: \"%s\" (expecting \"%s-...\")", apierr.Clip(id), k.prefix)
		}
	}
	return nil
}

// missing is the error for ids that nothing of the caller's has. Those of another
// account are no different.
func (k idKind) missing(wanted ...string) error {
	if len(wanted) == 1 {
		return apierr.New(k.notFound, "The %s '%s' does not exist", k.noun, apierr.Clip(wanted[0]))
	}
	return apierr.New(k.notFound, "The %ss '%s' do not exist", k.noun, strings.Join(wanted, ", "))
}

// require returns the caller's row with an id, or EC2's error.
func require[T any, P ownedRow[T]](c *action.Call, k idKind, t *store.Table[T], id string) (P, error) {
	if err := k.check(id); err != nil {
		return nil, err
	}
	p, ok := ownedByID[T, P](t)(c, id)
	if !ok {
		return nil, k.missing(id)
	}
	return p, nil
}
