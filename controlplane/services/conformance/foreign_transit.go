package conformance

import (
	"maps"
	"net/url"
	"testing"
)

const (
	noTransitGateway    = "InvalidTransitGatewayID.NotFound "
	noTransitAttachment = "InvalidTransitGatewayAttachmentID.NotFound "
	noTransitTable      = "InvalidRouteTableID.NotFound "

	foreignTransitTable = noTransitTable + "TransitGatewayRouteTableId={tgw-rtb}"
	foreignAttachment   = noTransitAttachment + "TransitGatewayAttachmentId={tgw-attach}"
)

// tableOrAttachment returns the lines for an action that names a table and an attachment, and has further parameters.
func tableOrAttachment(more string) []string {
	return []string{
		foreignTransitTable + "&TransitGatewayAttachmentId={own:tgw-attach}" + more,
		foreignAttachment + "&TransitGatewayRouteTableId={own:tgw-rtb}" + more,
	}
}

// foreignTransit is the part of Foreign on transit gateways.
var foreignTransit = map[string][]string{
	"CreateTransitGateway":    {},
	"DescribeTransitGateways": {noTransitGateway + "TransitGatewayIds.1={tgw}", "OK Filter.1.Name=transit-gateway-id&Filter.1.Value.1={tgw}"},
	"DeleteTransitGateway":    {noTransitGateway + "TransitGatewayId={tgw}"},
	"ModifyTransitGateway": {
		noTransitGateway + "TransitGatewayId={tgw}&Description=x",
		noTransitTable + "TransitGatewayId={own:tgw}&Options.AssociationDefaultRouteTableId={tgw-rtb}",
		noTransitTable + "TransitGatewayId={own:tgw}&Options.PropagationDefaultRouteTableId={tgw-rtb}",
	},

	"CreateTransitGatewayVpcAttachment": {
		noTransitGateway + "TransitGatewayId={tgw}&VpcId={own:vpc}&SubnetIds.1={own:subnet}",
		"InvalidVpcID.NotFound TransitGatewayId={own:tgw}&VpcId={vpc}&SubnetIds.1={subnet}",
	},
	"ModifyTransitGatewayVpcAttachment": {
		foreignAttachment, "InvalidSubnetID.NotFound TransitGatewayAttachmentId={own:tgw-attach}&AddSubnetIds.1={subnet}",
	},
	"DeleteTransitGatewayVpcAttachment":       {foreignAttachment},
	"DescribeTransitGatewayVpcAttachments":    {noTransitAttachment + "TransitGatewayAttachmentIds.1={tgw-attach}"},
	"DescribeTransitGatewayAttachments":       {noTransitAttachment + "TransitGatewayAttachmentIds.1={tgw-attach}"},
	"GetTransitGatewayAttachmentPropagations": {foreignAttachment},

	"CreateTransitGatewayRouteTable":          {noTransitGateway + "TransitGatewayId={tgw}"},
	"DeleteTransitGatewayRouteTable":          {foreignTransitTable},
	"DescribeTransitGatewayRouteTables":       {noTransitTable + "TransitGatewayRouteTableIds.1={tgw-rtb}"},
	"GetTransitGatewayRouteTableAssociations": {foreignTransitTable},
	"GetTransitGatewayRouteTablePropagations": {foreignTransitTable},

	"AssociateTransitGatewayRouteTable":          tableOrAttachment(""),
	"DisassociateTransitGatewayRouteTable":       tableOrAttachment(""),
	"EnableTransitGatewayRouteTablePropagation":  tableOrAttachment(""),
	"DisableTransitGatewayRouteTablePropagation": tableOrAttachment(""),

	"CreateTransitGatewayRoute":  tableOrAttachment("&DestinationCidrBlock=10.8.0.0/16"),
	"ReplaceTransitGatewayRoute": tableOrAttachment("&DestinationCidrBlock=10.8.0.0/16"),
	"DeleteTransitGatewayRoute":  {foreignTransitTable + "&DestinationCidrBlock=10.8.0.0/16"},
	"SearchTransitGatewayRoutes": {foreignTransitTable + "&Filter.1.Name=type&Filter.1.Value.1=propagated"},

	"CreateTransitGatewayPrefixListReference": {
		foreignTransitTable + "&PrefixListId={pl}&Blackhole=true",
		"InvalidPrefixListID.NotFound TransitGatewayRouteTableId={own:tgw-rtb}&PrefixListId={pl}&Blackhole=true",
	},
	"ModifyTransitGatewayPrefixListReference": tableOrAttachment("&PrefixListId={pl}"),
	"DeleteTransitGatewayPrefixListReference": {foreignTransitTable + "&PrefixListId={pl}"},
	"GetTransitGatewayPrefixListReferences":   {foreignTransitTable},
}

func init() {
	maps.Copy(Foreign, foreignTransit)

	Foreign["CreateRoute"] = append(Foreign["CreateRoute"], noTransitGateway+"RouteTableId={own:rtb}&DestinationCidrBlock=10.8.0.0/16&TransitGatewayId={tgw}")
	Foreign["CreateVpnConnection"] = append(Foreign["CreateVpnConnection"], noTransitGateway+"Type=ipsec.1&TransitGatewayId={tgw}&CustomerGatewayId={own:cgw}")
	Foreign["ModifyVpnConnection"] = append(Foreign["ModifyVpnConnection"], noTransitGateway+"VpnConnectionId={own:vpn}&TransitGatewayId={tgw}")

	for _, name := range []string{"CreateTags", "DeleteTags"} {
		Foreign[name] = append(Foreign[name], noTransitGateway+"ResourceId.1={tgw}&Tag.1.Key=Name",
			noTransitAttachment+"ResourceId.1={tgw-attach}&Tag.1.Key=Name", noTransitTable+"ResourceId.1={tgw-rtb}&Tag.1.Key=Name")
	}
	lists = append(lists,
		"DescribeTransitGateways", "DescribeTransitGatewayAttachments", "DescribeTransitGatewayVpcAttachments", "DescribeTransitGatewayRouteTables")
}

// attachToTransitGateway gives an account a transit gateway, and attaches one of its VPCs.
func attachToTransitGateway(t *testing.T, call func(string, url.Values) Answer) {
	t.Helper()
	gateway := idIn(t, "tgw", call("CreateTransitGateway", url.Values{}))
	subnet := idIn(t, "subnet", call("DescribeSubnets", url.Values{}))
	vpc := idIn(t, "vpc", call("DescribeSubnets", url.Values{"SubnetId.1": {subnet}}))
	idIn(t, "tgw-attach", call("CreateTransitGatewayVpcAttachment", url.Values{"TransitGatewayId": {gateway}, "VpcId": {vpc}, "SubnetIds.1": {subnet}}))
}
