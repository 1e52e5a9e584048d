package cfn

import (
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

var internetGateway = &provider.Provider{
	Type: "AWS::EC2::InternetGateway", Key: "InternetGatewayId", Tags: tags("internet-gateway"),
	Create: provider.Op{Action: "ec2:CreateInternetGateway", Result: "InternetGateway.InternetGatewayId"},
	Read:   provider.Op{Action: "ec2:DescribeInternetGateways", Key: "InternetGatewayIds", Result: "InternetGateways.0"},
	Delete: provider.Op{Action: "ec2:DeleteInternetGateway"},
}

var gatewayAttachment = &provider.Provider{
	Type: "AWS::EC2::VPCGatewayAttachment", DeleteFirst: true,
	Create: provider.Op{Uses: []string{"VpcId", "InternetGatewayId", "VpnGatewayId"}, Func: func(r *provider.Resource, _ Map) {
		if r.Props.Has("InternetGatewayId") == r.Props.Has("VpnGatewayId") {
			r.Fail("Specify either InternetGatewayId or VpnGatewayId.")
		}
		noun, kind := gatewayKind(r)
		r.Call("ec2:Attach"+noun, r.Props)
		r.ID = kind + "|" + r.Props.Text("VpcId")
	}},
	Existing: func(r *provider.Resource) string { return r.Props.Text("VpnGatewayId") },
	Read: readPart(func(r *provider.Resource) Map {
		noun, kind := gatewayKind(r)
		gateway := r.Call("ec2:Describe"+noun+"s", Map{noun + "Ids": r.Props[noun+"Id"]}).Map(noun + "s.0")
		found := item(append(gateway.Maps("Attachments"), gateway.Maps("VpcAttachments")...), "VpcId", r.Props.Text("VpcId"))
		if found == nil || found.Text("State") == "detached" {
			return nil
		}
		return Map{"VpcId": found["VpcId"], noun + "Id": gateway[noun+"Id"], "AttachmentType": kind}
	}),
	Delete: provider.Op{Func: func(r *provider.Resource, _ Map) {
		noun, _ := gatewayKind(r)
		r.Call("ec2:Detach"+noun, r.Props)
	}},
	Replaces: func(string, Map, Map) bool { return true },
}

func gatewayKind(r *provider.Resource) (noun, attachmentType string) {
	if r.Props.Has("VpnGatewayId") {
		return "VpnGateway", "VGW"
	}
	return "InternetGateway", "IGW"
}

// awaitGateway waits briefly until an internet gateway is attached. Many templates lack that DependsOn, and work on AWS.
func awaitGateway(r *provider.Resource, filter, id string) {
	found := r.Call("ec2:DescribeInternetGateways", filters(filter, id))
	if !found.Has("InternetGateways.0.Attachments.0") && r.Elapsed() < 30*time.Second {
		r.Wait("the internet gateway is not attached")
	}
}

var egressOnlyGateway = &provider.Provider{
	Type: "AWS::EC2::EgressOnlyInternetGateway", Key: "EgressOnlyInternetGatewayId", Tags: tags("egress-only-internet-gateway"),
	Create: provider.Op{Action: "ec2:CreateEgressOnlyInternetGateway", Result: "EgressOnlyInternetGateway.EgressOnlyInternetGatewayId"},
	Read: provider.Op{
		Action: "ec2:DescribeEgressOnlyInternetGateways", Key: "EgressOnlyInternetGatewayIds", Result: "EgressOnlyInternetGateways.0",
		Func: func(_ *provider.Resource, found Map) { found["VpcId"] = found.Get("Attachments.0.VpcId") },
	},
	Delete: provider.Op{Action: "ec2:DeleteEgressOnlyInternetGateway"},
}

var natGateway = &provider.Provider{
	Type: "AWS::EC2::NatGateway", Key: "NatGatewayId", Tags: tags("natgateway"), Lingers: true,
	Create: provider.Op{
		Action: "ec2:CreateNatGateway", Result: "NatGateway.NatGatewayId",
		Skips: []string{"SecondaryAllocationIds", "SecondaryPrivateIpAddresses", "SecondaryPrivateIpAddressCount"},
		Edit: func(r *provider.Resource, request Map) {
			if request.Has("AllocationId") && request.Has("SubnetId") {
				awaitGateway(r, "attachment.vpc-id", vpcOfSubnet(r))
			}
		},
	},
	Read: provider.Op{
		Action: "ec2:DescribeNatGateways", Key: "NatGatewayIds", Result: "NatGateways.0",
		Func: func(r *provider.Resource, found Map) {
			if state := found.Text("State"); state == "failed" || state == "deleted" {
				ended(r, state, found.Text("FailureMessage"))
			}
			a := found.Map("NatGatewayAddresses.0")
			found["AllocationId"], found["PrivateIpAddress"], found["EniId"] = a["AllocationId"], a["PrivateIp"], a["NetworkInterfaceId"]
		},
	},
	Ready: func(r *provider.Resource, found Map) {
		if state := found.Text("State"); state != "available" {
			r.Wait("the NAT gateway is %s", state)
		}
	},
	Delete: provider.Op{Action: "ec2:DeleteNatGateway"},
	Fixed:  map[string]string{"AvailabilityMode": "zonal"},
}

func vpcOfSubnet(r *provider.Resource) string {
	return r.Call("ec2:DescribeSubnets", Map{"SubnetIds": r.Props["SubnetId"]}).Text("Subnets.0.VpcId")
}
