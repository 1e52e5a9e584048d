package cfn

import (
	"cmp"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

var routeTable = &provider.Provider{
	Type: "AWS::EC2::RouteTable", Key: "RouteTableId", Tags: tags("route-table"),
	Create: provider.Op{Action: "ec2:CreateRouteTable", Result: "RouteTable.RouteTableId"},
	Read:   provider.Op{Action: "ec2:DescribeRouteTables", Key: "RouteTableIds", Result: "RouteTables.0"},
	Delete: provider.Op{Action: "ec2:DeleteRouteTable"},
}

var nameRoute = provider.With("RouteTableId", "DestinationCidrBlock", "DestinationIpv6CidrBlock", "DestinationPrefixListId")

var route = &provider.Provider{
	Type: "AWS::EC2::Route",
	Create: provider.Op{
		Action: "ec2:CreateRoute",
		Skips:  []string{"CarrierGatewayId", "CoreNetworkArn", "LocalGatewayId", "VpcEndpointId"},
		Edit: func(r *provider.Resource, request Map) {
			if id := request.Text("GatewayId"); strings.HasPrefix(id, "igw-") {
				awaitGateway(r, "internet-gateway-id", id)
			}
		},
		Func: func(r *provider.Resource, _ Map) { r.ID = r.Props.Text("RouteTableId") + "|" + destination(r.Props) },
	},
	Read: readPart(func(r *provider.Resource) Map {
		for _, found := range tableOf(r).Maps("Routes") {
			if found.Text("Origin") != "EnableVgwRoutePropagation" && samePrefix(destination(found), destination(r.Props)) {
				nameRoute(r, found)
				found["CidrBlock"] = destination(found)
				return found
			}
		}
		return nil
	}),
	Delete: provider.Op{Action: "ec2:DeleteRoute", Edit: nameRoute},
	Settings: []provider.Setting{{
		Properties: []string{
			"GatewayId", "EgressOnlyInternetGatewayId", "InstanceId", "NatGatewayId", "NetworkInterfaceId", "TransitGatewayId",
			"VpcPeeringConnectionId",
		},
		Set: provider.Op{Action: "ec2:ReplaceRoute", Edit: nameRoute},
	}},
}

func destination(route Map) string {
	return cmp.Or(route.Text("DestinationCidrBlock"), route.Text("DestinationIpv6CidrBlock"), route.Text("DestinationPrefixListId"))
}

func tableOf(r *provider.Resource) Map {
	return r.Call("ec2:DescribeRouteTables", Map{"RouteTableIds": r.Props["RouteTableId"]}).Map("RouteTables.0")
}

var routeTableAssociation = &provider.Provider{
	Type: "AWS::EC2::SubnetRouteTableAssociation", Key: "AssociationId", DeleteFirst: true,
	Create: provider.Op{Action: "ec2:AssociateRouteTable", Result: "AssociationId"},
	Existing: func(r *provider.Resource) string {
		return item(tableOf(r).Maps("Associations"), "SubnetId", r.Props.Text("SubnetId")).Text("RouteTableAssociationId")
	},
	Read: readPart(func(r *provider.Resource) Map {
		return item(tableOf(r).Maps("Associations"), "RouteTableAssociationId", r.ID)
	}),
	Delete: provider.Op{Action: "ec2:DisassociateRouteTable"},
}
