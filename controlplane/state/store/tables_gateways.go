package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of a VPC's gateways and endpoints.
var (
	InternetGateways = Define("internet_gateways", byQuota,
		func(r *model.InternetGateway) string { return r.ID })
	InternetGatewaysByAccount = byAccount(InternetGateways)
	InternetGatewaysByVPC     = by(InternetGateways, "vpc", func(r *model.InternetGateway) string { return r.VPC })

	EgressOnlyGateways = Define("egress_only_gateways", byQuota,
		func(r *model.EgressOnlyGateway) string { return r.ID })
	EgressOnlyGatewaysByAccount = byAccount(EgressOnlyGateways)
	EgressOnlyGatewaysByVPC     = by(EgressOnlyGateways, "vpc",
		func(r *model.EgressOnlyGateway) string { return r.VPC })

	NATGateways            = Define("nat_gateways", byQuota, func(r *model.NetworkNode) string { return r.ID })
	NATGatewaysByAccount   = byAccount(NATGateways)
	NATGatewaysByVPC       = by(NATGateways, "vpc", func(r *model.NetworkNode) string { return r.VPC })
	NATGatewaysBySubnet    = by(NATGateways, "subnet", func(r *model.NetworkNode) string { return r.Subnet })
	NATGatewaysByInterface = by(NATGateways, "interface", func(r *model.NetworkNode) string { return r.Interface })
	NATGatewaysByHost      = by(NATGateways, "host", func(r *model.NetworkNode) string { return r.Host })

	Peerings          = Define("peerings", byQuota, func(r *model.Peering) string { return r.ID })
	PeeringsByAccount = byEach(Peerings, "account",
		func(r *model.Peering) []string { return []string{r.Requester.Account, r.Accepter.Account} })
	PeeringsByVPC = byEach(Peerings, "vpc",
		func(r *model.Peering) []string { return []string{r.Requester.VPC, r.Accepter.VPC} })

	VPNGateways          = Define("vpn_gateways", byQuota, func(r *model.VPNGateway) string { return r.ID }).Since(9)
	VPNGatewaysByAccount = byAccount(VPNGateways)
	VPNGatewaysByVPC     = by(VPNGateways, "vpc", func(r *model.VPNGateway) string { return r.VPC })

	CustomerGateways = Define("customer_gateways", byQuota,
		func(r *model.CustomerGateway) string { return r.ID }).Since(9)
	CustomerGatewaysByAccount = byAccount(CustomerGateways)

	// PublicAccessOptions are stored by Key(account, region).
	PublicAccessOptions = Define("public_access_options", byQuota,
		func(r *model.PublicAccessOptions) string { return r.ID }).Since(9)

	PublicAccessExclusions = Define("public_access_exclusions", byQuota,
		func(r *model.PublicAccessExclusion) string { return r.ID }).Since(9)
	PublicAccessExclusionsByAccount  = byAccount(PublicAccessExclusions)
	PublicAccessExclusionsByResource = unique(PublicAccessExclusions, "resource",
		func(r *model.PublicAccessExclusion) string { return r.Resource })

	// ConnectEndpoints are EC2 Instance Connect endpoints.
	ConnectEndpoints = Define("connect_endpoints", byQuota,
		func(r *model.NetworkNode) string { return r.ID }).Since(3)
	ConnectEndpointsByAccount   = byAccount(ConnectEndpoints)
	ConnectEndpointsByVPC       = by(ConnectEndpoints, "vpc", func(r *model.NetworkNode) string { return r.VPC })
	ConnectEndpointsByInterface = by(ConnectEndpoints, "interface",
		func(r *model.NetworkNode) string { return r.Interface })
	ConnectEndpointsByHost = by(ConnectEndpoints, "host", func(r *model.NetworkNode) string { return r.Host })

	VPCEndpoints          = Define("vpc_endpoints", byQuota, func(r *model.VPCEndpoint) string { return r.ID }).Since(9)
	VPCEndpointsByAccount = byAccount(VPCEndpoints)
	VPCEndpointsByService = by(VPCEndpoints, "service", func(r *model.VPCEndpoint) string { return r.Service })
	VPCEndpointsByVPC     = by(VPCEndpoints, "vpc", func(r *model.VPCEndpoint) string { return r.VPC })

	// VPCEndpointServices are the services of PrivateLink.
	VPCEndpointServices = Define("vpc_endpoint_services", byQuota,
		func(r *model.VPCEndpointService) string { return r.ID }).Since(11)
	VPCEndpointServicesByAccount  = byAccount(VPCEndpointServices)
	VPCEndpointServicesByBalancer = uniqueEach(VPCEndpointServices, "balancer",
		func(r *model.VPCEndpointService) []string { return r.Balancers })

	// EndpointNodes accept the connections of interface endpoints, one in each of their subnets.
	EndpointNodes = Define("endpoint_nodes", perResource,
		func(r *model.NetworkNode) string { return r.ID }).Since(9)
	EndpointNodesByEndpoint  = by(EndpointNodes, "endpoint", func(r *model.NetworkNode) string { return r.Endpoint })
	EndpointNodesByInterface = by(EndpointNodes, "interface", func(r *model.NetworkNode) string { return r.Interface })
	EndpointNodesByHost      = by(EndpointNodes, "host", func(r *model.NetworkNode) string { return r.Host })

	ClientVPNEndpoints = Define("client_vpn_endpoints", byQuota,
		func(r *model.ClientVPNEndpoint) string { return r.ID }).Since(11).Shown()
	ClientVPNEndpointsByAccount = byAccount(ClientVPNEndpoints)
	ClientVPNEndpointsByVPC     = by(ClientVPNEndpoints, "vpc",
		func(r *model.ClientVPNEndpoint) string { return r.VPC })
	ClientVPNEndpointsByPublic = unique(ClientVPNEndpoints, "public",
		func(r *model.ClientVPNEndpoint) string { return r.Address.String() })
	ClientVPNEndpointsByGroup = byEach(ClientVPNEndpoints, "group",
		func(r *model.ClientVPNEndpoint) []string { return r.Groups })
	ClientVPNEndpointsByCertificate = byEach(ClientVPNEndpoints, "certificate",
		func(r *model.ClientVPNEndpoint) []string {
			return []string{r.ServerCertificate, r.ClientAuthority}
		})

	// ClientVPNNodes are the target networks of Client VPN endpoints, by association ID.
	ClientVPNNodes = Define("client_vpn_nodes", perResource,
		func(r *model.NetworkNode) string { return r.ID }).Since(11).Shown()
	ClientVPNNodesByEndpoint  = by(ClientVPNNodes, "endpoint", func(r *model.NetworkNode) string { return r.ClientVPN })
	ClientVPNNodesByInterface = by(ClientVPNNodes, "interface", func(r *model.NetworkNode) string { return r.Interface })
	ClientVPNNodesByHost      = by(ClientVPNNodes, "host", func(r *model.NetworkNode) string { return r.Host })
)

// BlockModeOf returns the mode of VPC Block Public Access after the exclusions of the given resources. Pass a VPC's id,
// or the ids of a subnet and its VPC.
func BlockModeOf(r Reader, owner model.Owned, resources ...string) model.BlockMode {
	options := PublicAccessOptions.Get(r, Key(owner.Account, owner.Region))
	if options == nil || options.Mode == model.BlockOff {
		return model.BlockOff
	}
	mode := options.Mode
	for _, id := range resources {
		mode = mode.Except(PublicAccessExclusionsByResource.First(r, id))
	}
	return mode
}

func init() {
	removeWithAccount(Unreferenced, inIndex(CustomerGatewaysByAccount).listedAs("Customer gateways"))
}
