package resource

import (
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// The id kinds of VPN resources, and of exclusions from VPC Block Public Access.
var (
	VPNGatewayKind      = IDKind{ids.VPNGateway, "InvalidVpnGatewayID.NotFound", "InvalidVpnGatewayID.NotFound", "vpnGateway ID", false}
	VPNConnectionKind   = IDKind{"vpn", "InvalidVpnConnectionID.NotFound", "InvalidVpnConnectionID.NotFound", "vpnConnection ID", false}
	CustomerGatewayKind = IDKind{
		ids.CustomerGateway, "InvalidCustomerGatewayId.Malformed", "InvalidCustomerGatewayID.NotFound", "customerGateway ID", false,
	}
	PublicAccessExclusionKind = IDKind{
		ids.PublicExclusion, "InvalidVpcBlockPublicAccessExclusionId.Malformed", "InvalidVpcBlockPublicAccessExclusionId.NotFound",
		"VPC Block Public Access exclusion ID", false,
	}
)

// ClientVPNEndpoints is the resource type of Client VPN endpoints.
var ClientVPNEndpoints = NewType("client-vpn-endpoint",
	IDKind{ids.ClientVPN, "InvalidClientVpnEndpointId.NotFound", "InvalidClientVpnEndpointId.NotFound", "Client VPN endpoint", false},
	store.ClientVPNEndpoints)

// LocalGatewayKind is the id kind of the local gateways that stand for LANs.
var LocalGatewayKind = IDKind{ids.LocalGateway, "InvalidLocalGatewayID.Malformed", "InvalidLocalGatewayID.NotFound", "localGateway ID", false}

// The resource types of VPN gateways, and of exclusions from VPC Block Public Access.
var (
	VPNGateways            = NewType("vpn-gateway", VPNGatewayKind, store.VPNGateways)
	CustomerGateways       = NewType("customer-gateway", CustomerGatewayKind, store.CustomerGateways)
	PublicAccessExclusions = NewType("vpc-block-public-access-exclusion", PublicAccessExclusionKind, store.PublicAccessExclusions)
)
