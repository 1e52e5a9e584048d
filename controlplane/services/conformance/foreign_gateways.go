package conformance

import (
	"maps"
	"net/url"
	"testing"
)

const (
	noVPNGateway      = "InvalidVpnGatewayID.NotFound "
	noVPN             = "InvalidVpnConnectionID.NotFound VpnConnectionId={vpn}"
	noCustomerGateway = "InvalidCustomerGatewayID.NotFound "
	noExclusion       = "InvalidVpcBlockPublicAccessExclusionId.NotFound "
	allowEgress       = "&InternetGatewayExclusionMode=allow-egress"
)

// foreignGateways is the part of Foreign on VPN gateways and VPC Block Public Access.
var foreignGateways = map[string][]string{
	"CreateVpnGateway": {}, "DescribeVpcBlockPublicAccessOptions": {}, "ModifyVpcBlockPublicAccessOptions": {},

	"DescribeVpnGateways": {noVPNGateway + "VpnGatewayId.1={vgw}", "OK Filter.1.Name=attachment.vpc-id&Filter.1.Value.1={vpc}"},
	"AttachVpnGateway":    {noVPNGateway + "VpnGatewayId={vgw}&VpcId={own:vpc}", "InvalidVpcID.NotFound VpnGatewayId={own:vgw}&VpcId={vpc}"},
	"DetachVpnGateway":    {noVPNGateway + "VpnGatewayId={vgw}&VpcId={own:vpc}", "InvalidVpcID.NotFound VpnGatewayId={own:vgw}&VpcId={vpc}"},
	"DeleteVpnGateway":    {noVPNGateway + "VpnGatewayId={vgw}"},
	"EnableVgwRoutePropagation": {
		noVPNGateway + "GatewayId={vgw}&RouteTableId={own:rtb}", "InvalidRouteTableID.NotFound GatewayId={own:vgw}&RouteTableId={rtb}",
	},
	"DisableVgwRoutePropagation": {
		noVPNGateway + "GatewayId={vgw}&RouteTableId={own:rtb}", "InvalidRouteTableID.NotFound GatewayId={own:vgw}&RouteTableId={rtb}",
	},

	"GetVpnConnectionDeviceTypes": {},
	"CreateVpnConnection": {
		noVPNGateway + "Type=ipsec.1&VpnGatewayId={vgw}&CustomerGatewayId={own:cgw}",
		noCustomerGateway + "Type=ipsec.1&VpnGatewayId={own:vgw}&CustomerGatewayId={cgw}",
	},
	"DescribeVpnConnections": {
		"InvalidVpnConnectionID.NotFound VpnConnectionId.1={vpn}", "OK Filter.1.Name=vpn-gateway-id&Filter.1.Value.1={vgw}",
	},
	"ModifyVpnConnection": {
		noVPN + "&VpnGatewayId={own:vgw}",
		noVPNGateway + "VpnConnectionId={own:vpn}&VpnGatewayId={vgw}",
		noCustomerGateway + "VpnConnectionId={own:vpn}&CustomerGatewayId={cgw}",
	},
	"ModifyVpnConnectionOptions":                {noVPN + "&LocalIpv4NetworkCidr=10.0.0.0/8"},
	"ModifyVpnTunnelOptions":                    {noVPN + "&VpnTunnelOutsideIpAddress=100.127.0.1&TunnelOptions.StartupAction=add"},
	"DeleteVpnConnection":                       {noVPN},
	"CreateVpnConnectionRoute":                  {noVPN + "&DestinationCidrBlock=10.8.0.0/16"},
	"DeleteVpnConnectionRoute":                  {noVPN + "&DestinationCidrBlock=10.8.0.0/16"},
	"GetVpnConnectionDeviceSampleConfiguration": {noVPN + "&VpnConnectionDeviceTypeId=5fb390ba"},

	"DescribeLocalGateways": {"InvalidLocalGatewayID.NotFound LocalGatewayId.1=lgw-0123456789abcdef0"},

	"CreateVpcBlockPublicAccessExclusion": {
		"InvalidVpcID.NotFound VpcId={vpc}" + allowEgress, "InvalidSubnetID.NotFound SubnetId={subnet}" + allowEgress,
	},
	"DescribeVpcBlockPublicAccessExclusions": {noExclusion + "ExclusionId.1=vpcbpa-{exclude}"},
	"ModifyVpcBlockPublicAccessExclusion":    {noExclusion + "ExclusionId=vpcbpa-{exclude}" + allowEgress},
	"DeleteVpcBlockPublicAccessExclusion":    {noExclusion + "ExclusionId=vpcbpa-{exclude}"},
}

func init() {
	maps.Copy(Foreign, foreignGateways)
	for _, name := range []string{"CreateTags", "DeleteTags"} {
		Foreign[name] = append(Foreign[name], noVPNGateway+"ResourceId.1={vgw}&Tag.1.Key=Name",
			"InvalidVpnConnectionID.NotFound ResourceId.1={vpn}&Tag.1.Key=Name",
			noExclusion+"ResourceId.1=vpcbpa-{exclude}&Tag.1.Key=Name")
	}
	lists = append(lists, "DescribeVpnGateways", "DescribeVpnConnections", "DescribeVpcBlockPublicAccessExclusions")
}

// gateways gives both accounts a virtual private gateway with a connection, and a transit gateway. The first also gets an exclusion.
func (w World) gateways(t *testing.T) {
	t.Helper()
	vpc := idIn(t, "vpc", w.First("DescribeVpcs", url.Values{}))
	gateway := idIn(t, "vgw", w.First("CreateVpnGateway", url.Values{"Type": {"ipsec.1"}}))
	idIn(t, "vpc", w.First("AttachVpnGateway", url.Values{"VpnGatewayId": {gateway}, "VpcId": {vpc}}))
	connectSite(t, w.First, gateway)
	connectSite(t, w.Second, idIn(t, "vgw", w.Second("CreateVpnGateway", url.Values{"Type": {"ipsec.1"}})))
	attachToTransitGateway(t, w.First)
	attachToTransitGateway(t, w.Second)
	exclusion := url.Values{"VpcId": {vpc}, "InternetGatewayExclusionMode": {"allow-egress"}}
	idIn(t, "exclude", w.First("CreateVpcBlockPublicAccessExclusion", exclusion))
}

// connectSite gives an account's virtual private gateway a VPN connection.
func connectSite(t *testing.T, call func(string, url.Values) Answer, gateway string) {
	t.Helper()
	office := idIn(t, "cgw", call("CreateCustomerGateway", url.Values{"Type": {"ipsec.1"}}))
	idIn(t, "vpn", call("CreateVpnConnection", url.Values{
		"Type": {"ipsec.1"}, "VpnGatewayId": {gateway}, "CustomerGatewayId": {office}, "Options.StaticRoutesOnly": {"true"},
	}))
}
