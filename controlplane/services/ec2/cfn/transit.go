package cfn

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

// transitSwitches has the options of a transit gateway that are enabled or disabled, with their defaults.
var transitSwitches = Map{
	"AutoAcceptSharedAttachments":     "disable",
	"DefaultRouteTableAssociation":    "enable",
	"DefaultRouteTablePropagation":    "enable",
	"DnsSupport":                      "enable",
	"SecurityGroupReferencingSupport": "disable",
	"VpnEcmpSupport":                  "enable",
}

var defaultTransitTables = []string{"AssociationDefaultRouteTableId", "PropagationDefaultRouteTableId"}

func transitRenames() map[string]string {
	paths := map[string]string{"Id": "TransitGatewayId", "EncryptionSupportState": "Options.EncryptionSupport.EncryptionState"}
	for _, name := range slices.Concat(transitSwitches.Names(), defaultTransitTables, []string{"AmazonSideAsn", "MulticastSupport", "TransitGatewayCidrBlocks"}) {
		paths[name] = "Options." + name
	}
	return paths
}

var transitGateway = &provider.Provider{
	Type: "AWS::EC2::TransitGateway", Key: "TransitGatewayId", Tags: tags("transit-gateway"), Rename: transitRenames(),
	Create: provider.Op{Action: "ec2:CreateTransitGateway", Result: "TransitGateway.TransitGatewayId"},
	Read:   provider.Op{Action: "ec2:DescribeTransitGateways", Key: "TransitGatewayIds", Result: "TransitGateways.0", Func: requireUndeleted},
	Settings: []provider.Setting{
		provider.SetBy(modifyTransitGateway,
			slices.Concat(transitSwitches.Names(), defaultTransitTables, []string{"Description", "TransitGatewayCidrBlocks"})...),
	},
	Delete: provider.Op{Action: "ec2:DeleteTransitGateway"},
	Fixed:  map[string]string{"EncryptionSupport": "disable"},
}

func modifyTransitGateway(r *provider.Resource) {
	options := maps.Clone(transitSwitches)
	maps.Copy(options, r.Props.Pick(slices.Concat(transitSwitches.Names(), defaultTransitTables)...))
	options["AddTransitGatewayCidrBlocks"], options["RemoveTransitGatewayCidrBlocks"] = r.Diff("TransitGatewayCidrBlocks")

	r.Call("ec2:ModifyTransitGateway", Map{"TransitGatewayId": r.ID, "Description": r.Props.Text("Description"), "Options": options})
}

// attachmentProvider returns one of the two types of VPC attachments. They differ only in how their subnets change.
func attachmentProvider(name string, subnetProperties ...string) *provider.Provider {
	return &provider.Provider{
		Type: name, Key: "TransitGatewayAttachmentId", Tags: tags("transit-gateway-attachment"), DeleteFirst: true,
		Rename: map[string]string{"Id": "TransitGatewayAttachmentId"},
		Create: provider.Op{Action: "ec2:CreateTransitGatewayVpcAttachment", Result: "TransitGatewayVpcAttachment.TransitGatewayAttachmentId"},
		Read: provider.Op{
			Action: "ec2:DescribeTransitGatewayVpcAttachments", Key: "TransitGatewayAttachmentIds", Result: "TransitGatewayVpcAttachments.0",
			Func: func(r *provider.Resource, found Map) {
				requireUndeleted(r, found)
				restateSubnets(r, found)
			},
		},
		Settings: []provider.Setting{provider.SetBy(modifyAttachment, append(subnetProperties, "Options")...)},
		Delete:   provider.Op{Action: "ec2:DeleteTransitGatewayVpcAttachment"},
		Filled: map[string]string{
			"Options.ApplianceModeSupport": "disable", "Options.DnsSupport": "enable",
			"Options.Ipv6Support": "disable", "Options.SecurityGroupReferencingSupport": "enable",
		},
	}
}

var (
	transitAttachment    = attachmentProvider("AWS::EC2::TransitGatewayAttachment", "SubnetIds")
	transitVPCAttachment = attachmentProvider("AWS::EC2::TransitGatewayVpcAttachment", "AddSubnetIds", "RemoveSubnetIds")
)

// restateSubnets expresses an attachment's actual subnets in the properties that the template uses for them.
func restateSubnets(r *provider.Resource, found Map) {
	actual, added, removed := found.List("SubnetIds"), r.Props.List("AddSubnetIds"), r.Props.List("RemoveSubnetIds")
	found["AddSubnetIds"] = value.Without(added, value.Without(added, actual))
	found["RemoveSubnetIds"] = value.Without(removed, actual)

	stated := r.Props.List("SubnetIds")
	statedAndRemoved := value.Without(value.Without(stated, value.Without(stated, removed)), actual)
	found["SubnetIds"] = append(value.Without(actual, value.Without(added, stated)), statedAndRemoved...)
}

func modifyAttachment(r *provider.Resource) {
	wanted := value.Without(slices.Concat(r.Props.List("SubnetIds"), r.Props.List("AddSubnetIds")), r.Props.List("RemoveSubnetIds"))
	found := r.Call("ec2:DescribeTransitGatewayVpcAttachments", Map{"TransitGatewayAttachmentIds": r.ID})
	actual := found.List("TransitGatewayVpcAttachments.0.SubnetIds")

	options := Map{"ApplianceModeSupport": "disable", "DnsSupport": "enable", "Ipv6Support": "disable", "SecurityGroupReferencingSupport": "enable"}
	maps.Copy(options, r.Props.Map("Options"))

	r.Call("ec2:ModifyTransitGatewayVpcAttachment", Map{
		"TransitGatewayAttachmentId": r.ID,
		"AddSubnetIds":               value.Without(wanted, actual),
		"RemoveSubnetIds":            value.Without(actual, wanted),
		"Options":                    options,
	})
}

var transitTable = &provider.Provider{
	Type: "AWS::EC2::TransitGatewayRouteTable", Key: "TransitGatewayRouteTableId", Tags: tags("transit-gateway-route-table"),
	Create: provider.Op{Action: "ec2:CreateTransitGatewayRouteTable", Result: "TransitGatewayRouteTable.TransitGatewayRouteTableId"},
	Read: provider.Op{
		Action: "ec2:DescribeTransitGatewayRouteTables", Key: "TransitGatewayRouteTableIds", Result: "TransitGatewayRouteTables.0",
		Func: requireUndeleted,
	},
	Delete: provider.Op{Action: "ec2:DeleteTransitGatewayRouteTable"},
}

var transitRoute = &provider.Provider{
	Type: "AWS::EC2::TransitGatewayRoute", DeleteFirst: true,
	Create: provider.Op{
		Action: "ec2:CreateTransitGatewayRoute",
		Func: func(r *provider.Resource, _ Map) {
			r.ID = r.Props.Text("TransitGatewayRouteTableId") + "|" + destination(r.Props)
		},
	},
	Read: readPart(func(r *provider.Resource) Map {
		request := filters("type", "static", "route-search.exact-match", destination(r.Props))
		request["TransitGatewayRouteTableId"] = r.Props["TransitGatewayRouteTableId"]

		found := r.Call("ec2:SearchTransitGatewayRoutes", request).Map("Routes.0")
		if len(found) == 0 || found.Has("PrefixListId") {
			return nil
		}
		route := r.Props.Pick("TransitGatewayRouteTableId", "DestinationCidrBlock") // the search has matched both
		route["Blackhole"] = value.Of(found.Text("State") == "blackhole")
		maps.Copy(route, found.Map("TransitGatewayAttachments.0").Pick("TransitGatewayAttachmentId"))
		return route
	}),
	Delete: provider.Op{Action: "ec2:DeleteTransitGatewayRoute", Edit: provider.With("TransitGatewayRouteTableId", "DestinationCidrBlock")},
}

// tableLink returns a type that links an attachment to a table. The action list returns a table's links in a member.
func tableLink(name, create, list, member, remove string) *provider.Provider {
	const table, attachment = "TransitGatewayRouteTableId", "TransitGatewayAttachmentId"

	return &provider.Provider{
		Type: name, DeleteFirst: true,
		Create: provider.Op{
			Action: create,
			Func:   func(r *provider.Resource, _ Map) { r.ID = r.Props.Text(table) + "|" + r.Props.Text(attachment) },
		},
		Read: readPart(func(r *provider.Resource) Map {
			request := filters("transit-gateway-attachment-id", r.Props.Text(attachment))
			request[table] = r.Props[table]
			if len(r.Call(list, request).List(member)) == 0 {
				return nil
			}
			return r.Props.Pick(table, attachment)
		}),
		Delete: provider.Op{Action: remove, Edit: provider.With(table, attachment)},
	}
}

var (
	transitAssociation = tableLink("AWS::EC2::TransitGatewayRouteTableAssociation", "ec2:AssociateTransitGatewayRouteTable",
		"ec2:GetTransitGatewayRouteTableAssociations", "Associations", "ec2:DisassociateTransitGatewayRouteTable")
	transitPropagation = tableLink("AWS::EC2::TransitGatewayRouteTablePropagation", "ec2:EnableTransitGatewayRouteTablePropagation",
		"ec2:GetTransitGatewayRouteTablePropagations", "TransitGatewayRouteTablePropagations", "ec2:DisableTransitGatewayRouteTablePropagation")
)
