package conformance

import (
	"maps"
	"net/url"
	"testing"
)

const (
	noVPNGateway = "InvalidVpnGatewayID.NotFound "
	noExclusion  = "InvalidVpcBlockPublicAccessExclusionId.NotFound "
	allowEgress  = "&InternetGatewayExclusionMode=allow-egress"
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
			noExclusion+"ResourceId.1=vpcbpa-{exclude}&Tag.1.Key=Name")
	}
	lists = append(lists, "DescribeVpnGateways", "DescribeVpcBlockPublicAccessExclusions")
}

// gateways gives both accounts a virtual private gateway, and the first account an exclusion.
func (w World) gateways(t *testing.T) {
	t.Helper()
	vpc := idIn(t, "vpc", w.First("DescribeVpcs", url.Values{}))
	gateway := idIn(t, "vgw", w.First("CreateVpnGateway", url.Values{"Type": {"ipsec.1"}}))
	idIn(t, "vpc", w.First("AttachVpnGateway", url.Values{"VpnGatewayId": {gateway}, "VpcId": {vpc}}))
	idIn(t, "vgw", w.Second("CreateVpnGateway", url.Values{"Type": {"ipsec.1"}}))
	exclusion := url.Values{"VpcId": {vpc}, "InternetGatewayExclusionMode": {"allow-egress"}}
	idIn(t, "exclude", w.First("CreateVpcBlockPublicAccessExclusion", exclusion))
}
