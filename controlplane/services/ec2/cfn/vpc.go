package cfn

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
)

// ipam are the properties of IP Address Manager, which Mica does not have.
var ipam = []string{"Ipv4IpamPoolId", "Ipv4NetmaskLength", "Ipv6IpamPoolId", "Ipv6NetmaskLength"}

var vpc = &provider.Provider{
	Type: "AWS::EC2::VPC", Key: "VpcId", Tags: tags("vpc"), Live: []string{"Ipv6CidrBlocks", "CidrBlockAssociations"},
	Create: provider.Op{Action: "ec2:CreateVpc", Result: "Vpc.VpcId", Skips: ipam[:2]},
	Read: provider.Op{Action: "ec2:DescribeVpcs", Key: "VpcIds", Result: "Vpcs.0", Func: func(r *provider.Resource, found Map) {
		found["DefaultNetworkAcl"], found["DefaultSecurityGroup"] = defaultACL(r, r.ID), defaultGroup(r, r.ID)
		found["CidrBlockAssociations"] = pluck(blocks(found, "CidrBlock"), "AssociationId")
		found["Ipv6CidrBlocks"] = pluck(blocks(found, "Ipv6CidrBlock"), "Ipv6CidrBlock")
	}},
	Delete: provider.Op{Action: "ec2:DeleteVpc"},
	Replaces: func(property string, _, next Map) bool {
		return property == "InstanceTenancy" && cmp.Or(next.Text(property), "default") != "default"
	},
	Settings: []provider.Setting{
		hiddenAttribute("Vpc", "EnableDnsSupport", true),
		hiddenAttribute("Vpc", "EnableDnsHostnames", false),
		provider.SetBy(func(r *provider.Resource) {
			if cmp.Or(r.Props.Text("InstanceTenancy"), "default") != "default" { // only in a rollback
				r.Event("The VPC keeps the default tenancy, because that change cannot be undone")
				return
			}
			r.Call("ec2:ModifyVpcTenancy", Map{"VpcId": r.ID, "InstanceTenancy": "default"})
		}, "InstanceTenancy"),
	},
}

var subnet = &provider.Provider{
	Type: "AWS::EC2::Subnet", Key: "SubnetId", Tags: tags("subnet"), Live: []string{"Ipv6CidrBlocks", "NetworkAclAssociationId"},
	Create: provider.Op{Action: "ec2:CreateSubnet", Result: "Subnet.SubnetId", Skips: ipam},
	Read: provider.Op{
		Action: "ec2:DescribeSubnets", Key: "SubnetIds", Result: "Subnets.0",
		Func: func(r *provider.Resource, found Map) {
			found["NetworkAclAssociationId"] = aclOfSubnet(r, r.ID).Get("NetworkAclAssociationId")
			found["Ipv6CidrBlocks"] = pluck(blocks(found, "Ipv6CidrBlock"), "Ipv6CidrBlock")
			found["Ipv6CidrBlock"] = found.Get("Ipv6CidrBlocks.0")
		},
	},
	Filled: map[string]string{
		"PrivateDnsNameOptionsOnLaunch.HostnameType": "ip-name",
	},
	Delete: provider.Op{Action: "ec2:DeleteSubnet"},
	Replaces: func(property string, old, next Map) bool {
		return property == "Ipv6CidrBlock" && old.Has(property) && next.Bool("Ipv6Native")
	},
	Settings: []provider.Setting{
		attribute("Subnet", "MapPublicIpOnLaunch", false),
		provider.SetBy(setSubnetAddressing, "Ipv6CidrBlock", "AssignIpv6AddressOnCreation", "EnableDns64", "PrivateDnsNameOptionsOnLaunch"),
		{
			Properties: []string{"EnableLniAtDeviceIndex"},
			Set:        provider.Op{Action: "ec2:ModifySubnetAttribute"},
			Unset: provider.Op{Action: "ec2:ModifySubnetAttribute", Edit: func(_ *provider.Resource, request Map) {
				request.Set("DisableLniAtDeviceIndex.Value", true)
			}},
		},
	},
}

// setSubnetAddressing sets a subnet's IPv6 block, and the attributes that can depend on it.
func setSubnetAddressing(r *provider.Resource) {
	if found := r.Find(); r.Changed("Ipv6CidrBlock") && !samePrefix(found.Text("Ipv6CidrBlock"), r.Props.Text("Ipv6CidrBlock")) {
		for _, block := range blocks(found, "Ipv6CidrBlock") {
			setSubnetOptions(r, Map{})
			r.Call("ec2:DisassociateSubnetCidrBlock", block.Pick("AssociationId"))
		}
		if r.Props.Has("Ipv6CidrBlock") {
			r.Call("ec2:AssociateSubnetCidrBlock", Map{"SubnetId": r.ID, "Ipv6CidrBlock": r.Props["Ipv6CidrBlock"]})
		}
	}
	setSubnetOptions(r, r.Props)
}

func setSubnetOptions(r *provider.Resource, wanted Map) {
	set := func(member, from string, otherwise any) {
		if wanted.Has(from) || r.Old.Has(from) {
			request := Map{"SubnetId": r.ID}
			request.Set(member, cmp.Or(wanted.Get(from), otherwise))
			r.Call("ec2:ModifySubnetAttribute", request)
		}
	}
	native, hostname := wanted.Bool("Ipv6Native"), "ip-name"
	if native {
		hostname = "resource-name"
	}

	const names = "PrivateDnsNameOptionsOnLaunch."
	set("AssignIpv6AddressOnCreation.Value", "AssignIpv6AddressOnCreation", native)
	set("EnableDns64.Value", "EnableDns64", false)
	set("PrivateDnsHostnameTypeOnLaunch", names+"HostnameType", hostname)
	set("EnableResourceNameDnsARecordOnLaunch.Value", names+"EnableResourceNameDnsARecord", false)
	set("EnableResourceNameDnsAAAARecordOnLaunch.Value", names+"EnableResourceNameDnsAAAARecord", native)
}

var vpcBlock = &provider.Provider{
	Type: "AWS::EC2::VPCCidrBlock", Key: "AssociationId",
	Create: provider.Op{Action: "ec2:AssociateVpcCidrBlock", Skips: ipam, Func: func(r *provider.Resource, response Map) {
		r.ID = cmp.Or(response.Text("CidrBlockAssociation.AssociationId"), response.Text("Ipv6CidrBlockAssociation.AssociationId"))
	}},
	Read:     readBlock("Vpc"),
	Delete:   provider.Op{Action: "ec2:DisassociateVpcCidrBlock"},
	Constant: []string{"VpcId", "AmazonProvidedIpv6CidrBlock", "Ipv6CidrBlockNetworkBorderGroup"},
}

var subnetBlock = &provider.Provider{
	Type: "AWS::EC2::SubnetCidrBlock", Key: "AssociationId", DeleteFirst: true,
	Create:   provider.Op{Action: "ec2:AssociateSubnetCidrBlock", Result: "Ipv6CidrBlockAssociation.AssociationId"},
	Read:     readBlock("Subnet"),
	Delete:   provider.Op{Action: "ec2:DisassociateSubnetCidrBlock"},
	Constant: []string{"SubnetId"},
}

func readBlock(noun string) provider.Op {
	return readPart(func(r *provider.Resource) Map {
		network := r.Call("ec2:Describe"+noun+"s", Map{noun + "Ids": r.Props[noun+"Id"]}).Map(noun + "s.0")
		return item(append(blocks(network, "CidrBlock"), blocks(network, "Ipv6CidrBlock")...), "AssociationId", r.ID)
	})
}

// blocks returns the current associations of a VPC or a subnet. kind is CidrBlock or Ipv6CidrBlock.
func blocks(network Map, kind string) []Map {
	return slices.DeleteFunc(network.Maps(kind+"AssociationSet"), func(b Map) bool {
		return b.Text(kind+"State.State") != "associated"
	})
}

func pluck(list []Map, member string) []any {
	return value.Each(list, func(m Map) any { return m[member] })
}

// samePrefix reports whether two texts are equal, or spell the same CIDR block.
func samePrefix(a, b string) bool {
	x, _ := netip.ParsePrefix(a)
	y, _ := netip.ParsePrefix(b)
	return a == b || (x.IsValid() && x.Masked() == y.Masked())
}

var peering = &provider.Provider{
	Type: "AWS::EC2::VPCPeeringConnection", Key: "VpcPeeringConnectionId", Tags: tags("vpc-peering-connection"),
	Create: provider.Op{
		Action: "ec2:CreateVpcPeeringConnection", Result: "VpcPeeringConnection.VpcPeeringConnectionId",
		Func: acceptPeering, Uses: []string{"PeerRoleArn"},
	},
	Read: provider.Op{
		Action: "ec2:DescribeVpcPeeringConnections", Key: "VpcPeeringConnectionIds", Result: "VpcPeeringConnections.0",
		Func: func(r *provider.Resource, found Map) {
			if state := found.Text("Status.Code"); state != "active" && state != "pending-acceptance" {
				ended(r, state, found.Text("Status.Message"))
			}
			found["VpcId"] = found.Get("RequesterVpcInfo.VpcId")
			for name, v := range found.Map("AccepterVpcInfo") {
				found["Peer"+name] = v
			}
		},
	},
	Delete:   provider.Op{Action: "ec2:DeleteVpcPeeringConnection"},
	Constant: []string{"PeerRoleArn"},
}

// acceptPeering accepts a new connection. For another account, the stack must be allowed to assume one of that account's roles.
func acceptPeering(r *provider.Resource, _ Map) {
	accept := func() { r.Call("ec2:AcceptVpcPeeringConnection", Map{"VpcPeeringConnectionId": r.ID}) }
	owner, arn := r.Find().Text("PeerOwnerId"), r.Props.Text("PeerRoleArn")
	switch {
	case arn == "" && owner == r.As.Account:
		accept()
		return
	case arn == "":
		r.Event("The account %s must accept the connection", owner)
		return
	}

	const session = "AWSCloudFormation"
	r.Call("sts:AssumeRole", Map{"RoleArn": arn, "RoleSessionName": session})
	if r.Stopped() {
		return
	}

	role := kit.Role(r.As, owner, arn)
	if role == nil {
		r.Fail("The PeerRoleArn must be a role of the account %s.", owner)
		return
	}
	r.ActFor(model.Owned{Account: owner, Region: r.As.Region}, model.Delegation{Principal: role.ID, Session: session}, r.Stack.ID, accept)
}

var endpoint = &provider.Provider{
	Type: "AWS::EC2::VPCEndpoint", Key: "VpcEndpointIds", Tags: tags("vpc-endpoint"), Lingers: true,
	Filled: map[string]string{"DnsOptions.DnsRecordIpType": "ipv4|service-defined"},
	Create: provider.Op{
		Action: "ec2:CreateVpcEndpoint", Result: "VpcEndpoint.VpcEndpointId",
		Edit: func(r *provider.Resource, request Map) {
			request["PrivateDnsEnabled"] = r.Props.Bool("PrivateDnsEnabled") // EC2 has the opposite default
		},
	},
	Read: provider.Op{Action: "ec2:DescribeVpcEndpoints", Result: "VpcEndpoints.0", Func: func(r *provider.Resource, found Map) {
		if state := found.Text("State"); state == "deleted" {
			ended(r, state, "")
		}
		found["SecurityGroupIds"] = found.Get("Groups.*.GroupId")
		found["DnsEntries"] = value.Each(found.Maps("DnsEntries"), func(e Map) any {
			return e.Text("HostedZoneId") + ":" + e.Text("DnsName")
		})
	}},
	Ready: func(r *provider.Resource, found Map) {
		switch state := found.Text("State"); strings.ToLower(state) {
		case "pending":
			r.Wait("the endpoint is pending")
		case "failed", "rejected":
			r.Fail("The state of %s is %s. %s", r.ID, state, found.Text("LastError.Message"))
		}
	},
	Delete: provider.Op{Action: "ec2:DeleteVpcEndpoints", Func: checkBatch},
	Fixed:  map[string]string{"IpAddressType": "ipv4"},
	Settings: []provider.Setting{{
		Properties: []string{"PolicyDocument", "PrivateDnsEnabled", "DnsOptions", "RouteTableIds", "SubnetIds", "SecurityGroupIds"},
		Defaults:   Map{"PrivateDnsEnabled": false, "DnsOptions": Map{"DnsRecordIpType": "ipv4"}},
		Set:        provider.Op{Action: "ec2:ModifyVpcEndpoint", Key: "VpcEndpointId", Edit: editEndpoint},
	}},
}

func editEndpoint(r *provider.Resource, request Map) {
	found := r.Find()
	if found.Text("VpcEndpointType") == "Interface" && len(request.List("SecurityGroupIds")) == 0 {
		request["SecurityGroupIds"] = []any{defaultGroup(r, found.Text("VpcId"))}
	}
	for _, list := range []string{"RouteTableIds", "SubnetIds", "SecurityGroupIds"} {
		has, wanted := found.List(list), request.List(list)
		if r.Changed(list) {
			request["Add"+list], request["Remove"+list] = value.Without(wanted, has), value.Without(has, wanted)
		}
		delete(request, list)
	}
	request["ResetPolicy"] = r.Changed("PolicyDocument") && !request.Has("PolicyDocument")
}

// A resource cannot have two flow logs that differ only in their format.
var flowLog = &provider.Provider{
	Type: "AWS::EC2::FlowLog", Key: "FlowLogIds", Tags: tags("vpc-flow-log"), DeleteFirst: true,
	Rename: map[string]string{"ResourceId": "ResourceIds"},
	Create: provider.Op{
		Action: "ec2:CreateFlowLogs", Result: "FlowLogIds.0", Func: checkBatch, Skips: []string{"DeliverCrossAccountRole"},
	},
	Read:     provider.Op{Action: "ec2:DescribeFlowLogs", Result: "FlowLogs.0"},
	Delete:   provider.Op{Action: "ec2:DeleteFlowLogs", Func: checkBatch},
	Constant: []string{"ResourceType"},
}
