// Code generated from gen/models and gen/members/ec2.txt; DO NOT EDIT.

package gen

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AcceleratorCount) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AcceleratorCountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AcceleratorTotalMemoryMiB) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AcceleratorTotalMemoryMiBRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AcceptVpcEndpointConnectionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ServiceId":
			v.ServiceId = d.String(k)
		case "VpcEndpointId":
			v.VpcEndpointIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VpcEndpointIds = append(v.VpcEndpointIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ServiceId != nil, n, "ServiceId")
	d.Require(len(v.VpcEndpointIds) > 0, n, "VpcEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *AcceptVpcPeeringConnectionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcPeeringConnectionId":
			v.VpcPeeringConnectionId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcPeeringConnectionId != nil, n, "VpcPeeringConnectionId")
}

// DecodeQuery implements query.Decodable.
func (v *AddPrefixListEntry) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Cidr":
			v.Cidr = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Cidr != nil, n, "Cidr")
}

// DecodeQuery implements query.Decodable.
func (v *AllocateAddressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Domain":
			v.Domain = d.Enum(k, valuesDomainType)
		case "Address":
			v.Address = d.String(k)
		case "PublicIpv4Pool":
			v.PublicIpv4Pool = d.String(k)
		case "NetworkBorderGroup":
			v.NetworkBorderGroup = d.String(k)
		case "CustomerOwnedIpv4Pool":
			v.CustomerOwnedIpv4Pool = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "IpamPoolId":
			d.Refuse(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AllocateHostsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceFamily":
			v.InstanceFamily = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "HostRecovery":
			v.HostRecovery = d.Enum(k, valuesHostRecovery)
		case "OutpostArn":
			v.OutpostArn = d.String(k)
		case "HostMaintenance":
			v.HostMaintenance = d.Enum(k, valuesHostMaintenance)
		case "AssetId":
			v.AssetIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AssetIds = append(v.AssetIds, *e)
				}
			}
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		case "CpuOptions":
			d.Refuse(k, "false", "0")
		case "AutoPlacement":
			v.AutoPlacement = d.Enum(k, valuesAutoPlacement)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "InstanceType":
			v.InstanceType = d.String(k)
		case "Quantity":
			v.Quantity = d.Int(k, 32)
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ApplySecurityGroupsToClientVpnTargetNetworkRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "VpcId":
			v.VpcId = d.String(k)
		case "SecurityGroupId":
			v.SecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupIds = append(v.SecurityGroupIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
	d.Require(v.VpcId != nil, n, "VpcId")
	d.Require(len(v.SecurityGroupIds) > 0, n, "SecurityGroupId")
}

// DecodeQuery implements query.Decodable.
func (v *AssignIpv6AddressesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Ipv6PrefixCount":
			v.Ipv6PrefixCount = d.Int(k, 32)
		case "Ipv6Prefix":
			v.Ipv6Prefixes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Ipv6Prefixes = append(v.Ipv6Prefixes, *e)
				}
			}
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "Ipv6Addresses":
			v.Ipv6Addresses = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Ipv6Addresses = append(v.Ipv6Addresses, *e)
				}
			}
		case "Ipv6AddressCount":
			v.Ipv6AddressCount = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInterfaceId != nil, n, "NetworkInterfaceId")
}

// DecodeQuery implements query.Decodable.
func (v *AssignPrivateIpAddressesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Ipv4Prefix":
			v.Ipv4Prefixes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Ipv4Prefixes = append(v.Ipv4Prefixes, *e)
				}
			}
		case "Ipv4PrefixCount":
			v.Ipv4PrefixCount = d.Int(k, 32)
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "PrivateIpAddress":
			v.PrivateIpAddresses = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.PrivateIpAddresses = append(v.PrivateIpAddresses, *e)
				}
			}
		case "SecondaryPrivateIpAddressCount":
			v.SecondaryPrivateIpAddressCount = d.Int(k, 32)
		case "AllowReassignment":
			v.AllowReassignment = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInterfaceId != nil, n, "NetworkInterfaceId")
}

// DecodeQuery implements query.Decodable.
func (v *AssociateAddressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AllocationId":
			v.AllocationId = d.String(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "PublicIp":
			v.PublicIp = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "PrivateIpAddress":
			v.PrivateIpAddress = d.String(k)
		case "AllowReassociation":
			v.AllowReassociation = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AssociateClientVpnTargetNetworkRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "AvailabilityZone":
			d.Refuse(k)
		case "AvailabilityZoneId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
	d.Require(v.SubnetId != nil, n, "SubnetId")
}

// DecodeQuery implements query.Decodable.
func (v *AssociateDhcpOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DhcpOptionsId":
			v.DhcpOptionsId = d.String(k)
		case "VpcId":
			v.VpcId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DhcpOptionsId != nil, n, "DhcpOptionsId")
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *AssociateIamInstanceProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "IamInstanceProfile":
			if e := new(IamInstanceProfileSpecification); d.Given(e, k) {
				v.IamInstanceProfile = e
			}
		case "InstanceId":
			v.InstanceId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.IamInstanceProfile != nil, n, "IamInstanceProfile")
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *AssociateRouteTableRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GatewayId":
			v.GatewayId = d.String(k)
		case "PublicIpv4Pool":
			d.Refuse(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "RouteTableId":
			v.RouteTableId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RouteTableId != nil, n, "RouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *AssociateSubnetCidrBlockRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Ipv6IpamPoolId":
			d.Refuse(k)
		case "Ipv6NetmaskLength":
			d.Refuse(k, "false", "0")
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "Ipv6CidrBlock":
			v.Ipv6CidrBlock = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubnetId != nil, n, "SubnetId")
}

// DecodeQuery implements query.Decodable.
func (v *AssociateTransitGatewayRouteTableRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "TransitGatewayAttachmentId":
			v.TransitGatewayAttachmentId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
	d.Require(v.TransitGatewayAttachmentId != nil, n, "TransitGatewayAttachmentId")
}

// DecodeQuery implements query.Decodable.
func (v *AssociateVpcCidrBlockRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CidrBlock":
			v.CidrBlock = d.String(k)
		case "Ipv6CidrBlockNetworkBorderGroup":
			v.Ipv6CidrBlockNetworkBorderGroup = d.String(k)
		case "Ipv6Pool":
			v.Ipv6Pool = d.String(k)
		case "Ipv6CidrBlock":
			v.Ipv6CidrBlock = d.String(k)
		case "Ipv4IpamPoolId":
			v.Ipv4IpamPoolId = d.String(k)
		case "Ipv4NetmaskLength":
			v.Ipv4NetmaskLength = d.Int(k, 32)
		case "Ipv6IpamPoolId":
			v.Ipv6IpamPoolId = d.String(k)
		case "Ipv6NetmaskLength":
			v.Ipv6NetmaskLength = d.Int(k, 32)
		case "VpcId":
			v.VpcId = d.String(k)
		case "AmazonProvidedIpv6CidrBlock":
			v.AmazonProvidedIpv6CidrBlock = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *AttachInternetGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InternetGatewayId":
			v.InternetGatewayId = d.String(k)
		case "VpcId":
			v.VpcId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InternetGatewayId != nil, n, "InternetGatewayId")
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *AttachNetworkInterfaceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NetworkCardIndex":
			v.NetworkCardIndex = d.Int(k, 32)
		case "EnaSrdSpecification":
			if e := new(EnaSrdSpecification); d.Given(e, k) {
				v.EnaSrdSpecification = e
			}
		case "EnaQueueCount":
			d.Refuse(k, "false", "0")
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "DeviceIndex":
			v.DeviceIndex = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInterfaceId != nil, n, "NetworkInterfaceId")
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.DeviceIndex != nil, n, "DeviceIndex")
}

// DecodeQuery implements query.Decodable.
func (v *AttachVolumeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Device":
			v.Device = d.String(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "VolumeId":
			v.VolumeId = d.String(k)
		case "EbsCardIndex":
			d.Refuse(k, "false", "0")
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Device != nil, n, "Device")
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.VolumeId != nil, n, "VolumeId")
}

// DecodeQuery implements query.Decodable.
func (v *AttachVpnGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VpcId":
			v.VpcId = d.String(k)
		case "VpnGatewayId":
			v.VpnGatewayId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
	d.Require(v.VpnGatewayId != nil, n, "VpnGatewayId")
}

// DecodeQuery implements query.Decodable.
func (v *AttributeBooleanValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AttributeValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AuthorizeClientVpnIngressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "TargetNetworkCidr":
			v.TargetNetworkCidr = d.String(k)
		case "AccessGroupId":
			d.Refuse(k)
		case "AuthorizeAllGroups":
			v.AuthorizeAllGroups = d.Bool(k)
		case "Description":
			v.Description = d.Text(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
	d.Require(v.TargetNetworkCidr != nil, n, "TargetNetworkCidr")
}

// DecodeQuery implements query.Decodable.
func (v *AuthorizeSecurityGroupEgressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "GroupId":
			v.GroupId = d.String(k)
		case "SourceSecurityGroupName":
			v.SourceSecurityGroupName = d.String(k)
		case "SourceSecurityGroupOwnerId":
			v.SourceSecurityGroupOwnerId = d.String(k)
		case "IpProtocol":
			v.IpProtocol = d.String(k)
		case "FromPort":
			v.FromPort = d.Int(k, 32)
		case "ToPort":
			v.ToPort = d.Int(k, 32)
		case "CidrIp":
			v.CidrIp = d.String(k)
		case "IpPermissions":
			v.IpPermissions = []*IpPermission{}
			for k := range d.Items(k, "") {
				e := new(IpPermission)
				e.DecodeQuery(d, k)
				v.IpPermissions = append(v.IpPermissions, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupId != nil, n, "GroupId")
}

// DecodeQuery implements query.Decodable.
func (v *AuthorizeSecurityGroupIngressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CidrIp":
			v.CidrIp = d.String(k)
		case "FromPort":
			v.FromPort = d.Int(k, 32)
		case "GroupId":
			v.GroupId = d.String(k)
		case "GroupName":
			v.GroupName = d.String(k)
		case "IpPermissions":
			v.IpPermissions = []*IpPermission{}
			for k := range d.Items(k, "") {
				e := new(IpPermission)
				e.DecodeQuery(d, k)
				v.IpPermissions = append(v.IpPermissions, e)
			}
		case "IpProtocol":
			v.IpProtocol = d.String(k)
		case "SourceSecurityGroupName":
			v.SourceSecurityGroupName = d.String(k)
		case "SourceSecurityGroupOwnerId":
			v.SourceSecurityGroupOwnerId = d.String(k)
		case "ToPort":
			v.ToPort = d.Int(k, 32)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *BaselineEbsBandwidthMbps) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *BaselineEbsBandwidthMbpsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *BaselinePerformanceFactors) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Cpu":
			if e := new(CpuPerformanceFactor); d.Given(e, k) {
				v.Cpu = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *BaselinePerformanceFactorsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Cpu":
			if e := new(CpuPerformanceFactorRequest); d.Given(e, k) {
				v.Cpu = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *BlockDeviceMapping) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Ebs":
			if e := new(EbsBlockDevice); d.Given(e, k) {
				v.Ebs = e
			}
		case "NoDevice":
			v.NoDevice = d.Text(k)
		case "DeviceName":
			v.DeviceName = d.String(k)
		case "VirtualName":
			v.VirtualName = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CancelCapacityReservationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityReservationId":
			v.CapacityReservationId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ApplyCancellationCharges":
			d.Refuse(k)
		case "QuoteId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CapacityReservationId != nil, n, "CapacityReservationId")
}

// DecodeQuery implements query.Decodable.
func (v *CancelExportTaskRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ExportTaskId":
			v.ExportTaskId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ExportTaskId != nil, n, "ExportTaskId")
}

// DecodeQuery implements query.Decodable.
func (v *CancelImportTaskRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CancelReason":
			v.CancelReason = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ImportTaskId":
			v.ImportTaskId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CancelSpotFleetRequestsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SpotFleetRequestId":
			v.SpotFleetRequestIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SpotFleetRequestIds = append(v.SpotFleetRequestIds, *e)
				}
			}
		case "TerminateInstances":
			v.TerminateInstances = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.SpotFleetRequestIds) > 0, n, "SpotFleetRequestId")
	d.Require(v.TerminateInstances != nil, n, "TerminateInstances")
}

// DecodeQuery implements query.Decodable.
func (v *CancelSpotInstanceRequestsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SpotInstanceRequestId":
			v.SpotInstanceRequestIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SpotInstanceRequestIds = append(v.SpotInstanceRequestIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.SpotInstanceRequestIds) > 0, n, "SpotInstanceRequestId")
}

// DecodeQuery implements query.Decodable.
func (v *CapacityReservationOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UsageStrategy":
			v.UsageStrategy = d.Enum(k, valuesFleetCapacityReservationUsageStrategy)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CapacityReservationSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityReservationPreference":
			v.CapacityReservationPreference = d.Enum(k, valuesCapacityReservationPreference, "capacity-reservations-only")
		case "CapacityReservationTarget":
			if e := new(CapacityReservationTarget); d.Given(e, k) {
				v.CapacityReservationTarget = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CapacityReservationTarget) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityReservationId":
			v.CapacityReservationId = d.String(k)
		case "CapacityReservationResourceGroupArn":
			v.CapacityReservationResourceGroupArn = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CertificateAuthenticationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientRootCertificateChainArn":
			v.ClientRootCertificateChainArn = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ClassicLoadBalancer) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ClassicLoadBalancersConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClassicLoadBalancers":
			v.ClassicLoadBalancers = []*ClassicLoadBalancer{}
			for k := range d.Items(k, "") {
				e := new(ClassicLoadBalancer)
				e.DecodeQuery(d, k)
				v.ClassicLoadBalancers = append(v.ClassicLoadBalancers, e)
			}
			d.Count(k, len(v.ClassicLoadBalancers), 1, 5)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ClientData) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Comment":
			v.Comment = d.String(k)
		case "UploadEnd":
			v.UploadEnd = d.Time(k)
		case "UploadSize":
			v.UploadSize = d.Float(k)
		case "UploadStart":
			v.UploadStart = d.Time(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ClientLoginBannerOptions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Enabled":
			v.Enabled = d.Bool(k)
		case "BannerText":
			v.BannerText = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ClientVpnAuthenticationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.Enum(k, valuesClientVpnAuthenticationType)
		case "ActiveDirectory":
			d.Refuse(k, "false", "0")
		case "MutualAuthentication":
			if e := new(CertificateAuthenticationRequest); d.Given(e, k) {
				v.MutualAuthentication = e
			}
		case "FederatedAuthentication":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CloudWatchLogOptionsSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LogEnabled":
			d.Refuse(k, "false", "0")
		case "LogGroupArn":
			v.LogGroupArn = d.String(k)
		case "LogOutputFormat":
			v.LogOutputFormat = d.String(k)
		case "BgpLogEnabled":
			d.Refuse(k, "false", "0")
		case "BgpLogGroupArn":
			v.BgpLogGroupArn = d.String(k)
		case "BgpLogOutputFormat":
			v.BgpLogOutputFormat = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ConnectionLogOptions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Enabled":
			v.Enabled = d.Bool(k)
		case "CloudwatchLogGroup":
			v.CloudwatchLogGroup = d.String(k)
		case "CloudwatchLogStream":
			v.CloudwatchLogStream = d.String(k)
		case "IncludeAuthorizationPolicyContext":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ConnectionTrackingSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TcpEstablishedTimeout":
			v.TcpEstablishedTimeout = d.Int(k, 32)
		case "UdpStreamTimeout":
			v.UdpStreamTimeout = d.Int(k, 32)
		case "UdpTimeout":
			v.UdpTimeout = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CopyImageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientToken":
			v.ClientToken = d.String(k)
			d.Length(k, v.ClientToken, 0, 128)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 255)
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "KmsKeyId":
			v.KmsKeyId = d.String(k)
		case "Name":
			v.Name = d.String(k)
		case "SourceImageId":
			v.SourceImageId = d.String(k)
		case "SourceRegion":
			v.SourceRegion = d.String(k)
		case "DestinationOutpostArn":
			v.DestinationOutpostArn = d.String(k)
		case "CopyImageTags":
			v.CopyImageTags = d.Bool(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "SnapshotCopyCompletionDurationMinutes":
			d.Refuse(k, "false", "0")
		case "DestinationAvailabilityZone":
			d.Refuse(k)
		case "DestinationAvailabilityZoneId":
			d.Refuse(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.SourceImageId != nil, n, "SourceImageId")
	d.Require(v.SourceRegion != nil, n, "SourceRegion")
}

// DecodeQuery implements query.Decodable.
func (v *CopySnapshotRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Description":
			v.Description = d.Text(k)
		case "DestinationOutpostArn":
			v.DestinationOutpostArn = d.String(k)
		case "DestinationRegion":
			v.DestinationRegion = d.String(k)
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "KmsKeyId":
			v.KmsKeyId = d.String(k)
		case "PresignedUrl":
			v.PresignedUrl = d.String(k)
		case "SourceRegion":
			v.SourceRegion = d.String(k)
		case "SourceSnapshotId":
			v.SourceSnapshotId = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "CompletionDurationMinutes":
			d.Refuse(k, "false", "0")
		case "DestinationAvailabilityZone":
			d.Refuse(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SourceRegion != nil, n, "SourceRegion")
	d.Require(v.SourceSnapshotId != nil, n, "SourceSnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *CpuOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CoreCount":
			v.CoreCount = d.Int(k, 32)
		case "ThreadsPerCore":
			v.ThreadsPerCore = d.Int(k, 32)
		case "AmdSevSnp":
			v.AmdSevSnp = d.Enum(k, valuesAmdSevSnpSpecification)
		case "NestedVirtualization":
			v.NestedVirtualization = d.Enum(k, valuesNestedVirtualizationSpecification)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CpuPerformanceFactor) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ReferenceSet":
			v.References = []*PerformanceFactorReference{}
			for k := range d.Items(k, "") {
				e := new(PerformanceFactorReference)
				e.DecodeQuery(d, k)
				v.References = append(v.References, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CpuPerformanceFactorRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Reference":
			v.References = []*PerformanceFactorReferenceRequest{}
			for k := range d.Items(k, "") {
				e := new(PerformanceFactorReferenceRequest)
				e.DecodeQuery(d, k)
				v.References = append(v.References, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateCapacityReservationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "InstanceType":
			v.InstanceType = d.String(k)
		case "InstancePlatform":
			v.InstancePlatform = d.Enum(k, valuesCapacityReservationInstancePlatform)
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		case "Tenancy":
			v.Tenancy = d.Enum(k, valuesCapacityReservationTenancy)
		case "InstanceCount":
			v.InstanceCount = d.Int(k, 32)
		case "EbsOptimized":
			v.EbsOptimized = d.Bool(k)
		case "EphemeralStorage":
			v.EphemeralStorage = d.Bool(k)
		case "EndDate":
			v.EndDate = d.Time(k)
		case "EndDateType":
			v.EndDateType = d.Enum(k, valuesEndDateType)
		case "InstanceMatchCriteria":
			v.InstanceMatchCriteria = d.Enum(k, valuesInstanceMatchCriteria)
		case "TagSpecifications":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "OutpostArn":
			v.OutpostArn = d.String(k)
		case "PlacementGroupArn":
			v.PlacementGroupArn = d.String(k)
		case "StartDate":
			d.Refuse(k, "false", "0")
		case "CommitmentDuration":
			d.Refuse(k, "false", "0")
		case "DeliveryPreference":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceType != nil, n, "InstanceType")
	d.Require(v.InstancePlatform != nil, n, "InstancePlatform")
	d.Require(v.InstanceCount != nil, n, "InstanceCount")
}

// DecodeQuery implements query.Decodable.
func (v *CreateClientVpnEndpointRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientCidrBlock":
			v.ClientCidrBlock = d.String(k)
		case "ServerCertificateArn":
			v.ServerCertificateArn = d.String(k)
		case "Authentication":
			v.AuthenticationOptions = []*ClientVpnAuthenticationRequest{}
			for k := range d.Items(k, "") {
				e := new(ClientVpnAuthenticationRequest)
				e.DecodeQuery(d, k)
				v.AuthenticationOptions = append(v.AuthenticationOptions, e)
			}
		case "ConnectionLogOptions":
			if e := new(ConnectionLogOptions); d.Given(e, k) {
				v.ConnectionLogOptions = e
			}
		case "DnsServers":
			v.DnsServers = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.DnsServers = append(v.DnsServers, *e)
				}
			}
		case "TransportProtocol":
			v.TransportProtocol = d.Enum(k, valuesTransportProtocol)
		case "VpnPort":
			v.VpnPort = d.Int(k, 32)
		case "Description":
			v.Description = d.Text(k)
		case "SplitTunnel":
			v.SplitTunnel = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "SecurityGroupId":
			v.SecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupIds = append(v.SecurityGroupIds, *e)
				}
			}
		case "VpcId":
			v.VpcId = d.String(k)
		case "SelfServicePortal":
			d.Default(k, "disabled")
		case "ClientConnectOptions":
			d.Default(k, "false")
		case "SessionTimeoutHours":
			v.SessionTimeoutHours = d.Int(k, 32)
		case "ClientLoginBannerOptions":
			if e := new(ClientLoginBannerOptions); d.Given(e, k) {
				v.ClientLoginBannerOptions = e
			}
		case "ClientRouteEnforcementOptions":
			d.Default(k, "false")
		case "DisconnectOnSessionTimeout":
			v.DisconnectOnSessionTimeout = d.Bool(k)
		case "EndpointIpAddressType":
			d.Default(k, "ipv4")
		case "TrafficIpAddressType":
			d.Default(k, "ipv4")
		case "TransitGatewayConfiguration":
			d.Refuse(k, "false", "0")
		case "DevicePostureOptions":
			d.Default(k, "false")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientCidrBlock != nil, n, "ClientCidrBlock")
	d.Require(v.ServerCertificateArn != nil, n, "ServerCertificateArn")
	d.Require(len(v.AuthenticationOptions) > 0, n, "Authentication")
	d.Require(v.ConnectionLogOptions != nil, n, "ConnectionLogOptions")
}

// DecodeQuery implements query.Decodable.
func (v *CreateClientVpnRouteRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "TargetVpcSubnetId":
			v.TargetVpcSubnetId = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
	d.Require(v.DestinationCidrBlock != nil, n, "DestinationCidrBlock")
	d.Require(v.TargetVpcSubnetId != nil, n, "TargetVpcSubnetId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateCustomerGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "BgpAsn":
			v.BgpAsn = d.Int(k, 32)
		case "PublicIp":
			v.PublicIp = d.String(k)
		case "CertificateArn":
			d.Refuse(k)
		case "Type":
			v.Type = d.Enum(k, valuesGatewayType)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DeviceName":
			v.DeviceName = d.String(k)
		case "IpAddress":
			v.IpAddress = d.String(k)
		case "BgpAsnExtended":
			v.BgpAsnExtended = d.Int(k, 64)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *CreateDefaultSubnetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Ipv6Native":
			v.Ipv6Native = d.Bool(k)
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateDefaultVpcRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateDhcpOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DhcpConfiguration":
			v.DhcpConfigurations = []*NewDhcpConfiguration{}
			for k := range d.Items(k, "") {
				e := new(NewDhcpConfiguration)
				e.DecodeQuery(d, k)
				v.DhcpConfigurations = append(v.DhcpConfigurations, e)
			}
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.DhcpConfigurations) > 0, n, "DhcpConfiguration")
}

// DecodeQuery implements query.Decodable.
func (v *CreateEgressOnlyInternetGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcId":
			v.VpcId = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateFleetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "SpotOptions":
			if e := new(SpotOptionsRequest); d.Given(e, k) {
				v.SpotOptions = e
			}
		case "OnDemandOptions":
			if e := new(OnDemandOptionsRequest); d.Given(e, k) {
				v.OnDemandOptions = e
			}
		case "ReservedCapacityOptions":
			d.Refuse(k, "false", "0")
		case "ExcessCapacityTerminationPolicy":
			v.ExcessCapacityTerminationPolicy = d.String(k)
		case "LaunchTemplateConfigs":
			v.LaunchTemplateConfigs = []*FleetLaunchTemplateConfigRequest{}
			for k := range d.Items(k, "") {
				e := new(FleetLaunchTemplateConfigRequest)
				e.DecodeQuery(d, k)
				v.LaunchTemplateConfigs = append(v.LaunchTemplateConfigs, e)
			}
			d.Count(k, len(v.LaunchTemplateConfigs), 0, 50)
		case "TargetCapacitySpecification":
			if e := new(TargetCapacitySpecificationRequest); d.Given(e, k) {
				v.TargetCapacitySpecification = e
			}
		case "TerminateInstancesWithExpiration":
			v.TerminateInstancesWithExpiration = d.Bool(k)
		case "Type":
			v.Type = d.Enum(k, valuesFleetType)
		case "ValidFrom":
			v.ValidFrom = d.Time(k)
		case "ValidUntil":
			v.ValidUntil = d.Time(k)
		case "ReplaceUnhealthyInstances":
			v.ReplaceUnhealthyInstances = d.Bool(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "Context":
			v.Context = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.LaunchTemplateConfigs) > 0, n, "LaunchTemplateConfigs")
	d.Require(v.TargetCapacitySpecification != nil, n, "TargetCapacitySpecification")
}

// DecodeQuery implements query.Decodable.
func (v *CreateFlowLogsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "DeliverLogsPermissionArn":
			v.DeliverLogsPermissionArn = d.String(k)
		case "DeliverCrossAccountRole":
			v.DeliverCrossAccountRole = d.String(k)
		case "LogGroupName":
			v.LogGroupName = d.String(k)
		case "ResourceId":
			v.ResourceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ResourceIds = append(v.ResourceIds, *e)
				}
			}
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesFlowLogsResourceType, "RegionalNatGateway")
		case "TrafficType":
			v.TrafficType = d.Enum(k, valuesTrafficType)
		case "LogDestinationType":
			v.LogDestinationType = d.Enum(k, valuesLogDestinationType)
		case "LogDestination":
			v.LogDestination = d.String(k)
		case "LogFormat":
			v.LogFormat = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "MaxAggregationInterval":
			v.MaxAggregationInterval = d.Int(k, 32)
		case "DestinationOptions":
			if e := new(DestinationOptionsRequest); d.Given(e, k) {
				v.DestinationOptions = e
			}
		case "TagFieldSpecification":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.ResourceIds) > 0, n, "ResourceId")
	d.Require(v.ResourceType != nil, n, "ResourceType")
}

// DecodeQuery implements query.Decodable.
func (v *CreateImageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "SnapshotLocation":
			d.Default(k, "regional")
		case "BootModeOverride":
			d.Refuse(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "Name":
			v.Name = d.String(k)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 255)
		case "NoReboot":
			v.NoReboot = d.Bool(k)
		case "BlockDeviceMapping":
			v.BlockDeviceMappings = []*BlockDeviceMapping{}
			for k := range d.Items(k, "") {
				e := new(BlockDeviceMapping)
				e.DecodeQuery(d, k)
				v.BlockDeviceMappings = append(v.BlockDeviceMappings, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *CreateInstanceConnectEndpointRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "SecurityGroupId":
			v.SecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupIds = append(v.SecurityGroupIds, *e)
				}
			}
			d.Count(k, len(v.SecurityGroupIds), 0, 16)
		case "PreserveClientIp":
			v.PreserveClientIp = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "IpAddressType":
			d.Default(k, "ipv4")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubnetId != nil, n, "SubnetId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateInternetGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateKeyPairRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyName":
			v.KeyName = d.String(k)
		case "KeyType":
			v.KeyType = d.Enum(k, valuesKeyType)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "KeyFormat":
			v.KeyFormat = d.Enum(k, valuesKeyFormat)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyName != nil, n, "KeyName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateLaunchTemplateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "LaunchTemplateName":
			v.LaunchTemplateName = d.String(k)
		case "VersionDescription":
			v.VersionDescription = d.String(k)
			d.Length(k, v.VersionDescription, 0, 255)
		case "LaunchTemplateData":
			if e := new(RequestLaunchTemplateData); d.Given(e, k) {
				v.LaunchTemplateData = e
			}
		case "Operator":
			d.Refuse(k, "false", "0")
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.LaunchTemplateName != nil, n, "LaunchTemplateName")
	d.Require(v.LaunchTemplateData != nil, n, "LaunchTemplateData")
}

// DecodeQuery implements query.Decodable.
func (v *CreateLaunchTemplateVersionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "LaunchTemplateId":
			v.LaunchTemplateId = d.String(k)
		case "LaunchTemplateName":
			v.LaunchTemplateName = d.String(k)
			d.Length(k, v.LaunchTemplateName, 3, 128)
		case "SourceVersion":
			v.SourceVersion = d.String(k)
		case "VersionDescription":
			v.VersionDescription = d.String(k)
			d.Length(k, v.VersionDescription, 0, 255)
		case "LaunchTemplateData":
			if e := new(RequestLaunchTemplateData); d.Given(e, k) {
				v.LaunchTemplateData = e
			}
		case "ResolveAlias":
			v.ResolveAlias = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateManagedPrefixListRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "PrefixListName":
			v.PrefixListName = d.String(k)
		case "Entry":
			v.Entries = []*AddPrefixListEntry{}
			for k := range d.Items(k, "") {
				e := new(AddPrefixListEntry)
				e.DecodeQuery(d, k)
				v.Entries = append(v.Entries, e)
			}
			d.Count(k, len(v.Entries), 0, 100)
		case "MaxEntries":
			v.MaxEntries = d.Int(k, 32)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "AddressFamily":
			v.AddressFamily = d.String(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PrefixListName != nil, n, "PrefixListName")
	d.Require(v.MaxEntries != nil, n, "MaxEntries")
	d.Require(v.AddressFamily != nil, n, "AddressFamily")
}

// DecodeQuery implements query.Decodable.
func (v *CreateNatGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AvailabilityMode":
			d.Default(k, "zonal")
		case "AllocationId":
			v.AllocationId = d.String(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "VpcId":
			d.Refuse(k)
		case "AvailabilityZoneAddress":
			d.Refuse(k, "false", "0")
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "ConnectivityType":
			v.ConnectivityType = d.Enum(k, valuesConnectivityType)
		case "PrivateIpAddress":
			v.PrivateIpAddress = d.String(k)
		case "SecondaryAllocationId":
			v.SecondaryAllocationIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecondaryAllocationIds = append(v.SecondaryAllocationIds, *e)
				}
			}
		case "SecondaryPrivateIpAddress":
			v.SecondaryPrivateIpAddresses = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecondaryPrivateIpAddresses = append(v.SecondaryPrivateIpAddresses, *e)
				}
			}
		case "SecondaryPrivateIpAddressCount":
			v.SecondaryPrivateIpAddressCount = d.Int(k, 32)
			d.InRange(k, v.SecondaryPrivateIpAddressCount, 1, 31)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubnetId != nil, n, "SubnetId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateNetworkAclEntryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkAclId":
			v.NetworkAclId = d.String(k)
		case "RuleNumber":
			v.RuleNumber = d.Int(k, 32)
		case "Protocol":
			v.Protocol = d.String(k)
		case "RuleAction":
			v.RuleAction = d.Enum(k, valuesRuleAction)
		case "Egress":
			v.Egress = d.Bool(k)
		case "CidrBlock":
			v.CidrBlock = d.String(k)
		case "Ipv6CidrBlock":
			v.Ipv6CidrBlock = d.String(k)
		case "Icmp":
			if e := new(IcmpTypeCode); d.Given(e, k) {
				v.IcmpTypeCode = e
			}
		case "PortRange":
			if e := new(PortRange); d.Given(e, k) {
				v.PortRange = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkAclId != nil, n, "NetworkAclId")
	d.Require(v.RuleNumber != nil, n, "RuleNumber")
	d.Require(v.Protocol != nil, n, "Protocol")
	d.Require(v.RuleAction != nil, n, "RuleAction")
	d.Require(v.Egress != nil, n, "Egress")
}

// DecodeQuery implements query.Decodable.
func (v *CreateNetworkAclRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcId":
			v.VpcId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateNetworkInsightsPathRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SourceIp":
			v.SourceIp = d.String(k)
		case "DestinationIp":
			v.DestinationIp = d.String(k)
		case "Source":
			v.Source = d.String(k)
		case "Destination":
			v.Destination = d.String(k)
		case "Protocol":
			v.Protocol = d.Enum(k, valuesProtocol)
		case "DestinationPort":
			v.DestinationPort = d.Int(k, 32)
			d.InRange(k, v.DestinationPort, 0, 65535)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "FilterAtSource":
			if e := new(PathRequestFilter); d.Given(e, k) {
				v.FilterAtSource = e
			}
		case "FilterAtDestination":
			if e := new(PathRequestFilter); d.Given(e, k) {
				v.FilterAtDestination = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Source != nil, n, "Source")
	d.Require(v.Protocol != nil, n, "Protocol")
	d.Require(v.ClientToken != nil, n, "ClientToken")
}

// DecodeQuery implements query.Decodable.
func (v *CreateNetworkInterfaceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Ipv4Prefix":
			v.Ipv4Prefixes = []*Ipv4PrefixSpecificationRequest{}
			for k := range d.Items(k, "") {
				e := new(Ipv4PrefixSpecificationRequest)
				e.DecodeQuery(d, k)
				v.Ipv4Prefixes = append(v.Ipv4Prefixes, e)
			}
		case "Ipv4PrefixCount":
			v.Ipv4PrefixCount = d.Int(k, 32)
		case "Ipv6Prefix":
			v.Ipv6Prefixes = []*Ipv6PrefixSpecificationRequest{}
			for k := range d.Items(k, "") {
				e := new(Ipv6PrefixSpecificationRequest)
				e.DecodeQuery(d, k)
				v.Ipv6Prefixes = append(v.Ipv6Prefixes, e)
			}
		case "Ipv6PrefixCount":
			v.Ipv6PrefixCount = d.Int(k, 32)
		case "InterfaceType":
			v.InterfaceType = d.Enum(k, valuesNetworkInterfaceCreationType)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "EnablePrimaryIpv6":
			v.EnablePrimaryIpv6 = d.Bool(k)
		case "ConnectionTrackingSpecification":
			if e := new(ConnectionTrackingSpecificationRequest); d.Given(e, k) {
				v.ConnectionTrackingSpecification = e
			}
		case "Operator":
			d.Refuse(k, "false", "0")
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		case "PrivateIpAddress":
			v.PrivateIpAddress = d.String(k)
		case "SecurityGroupId":
			v.Groups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Groups = append(v.Groups, *e)
				}
			}
		case "PrivateIpAddresses":
			v.PrivateIpAddresses = []*PrivateIpAddressSpecification{}
			for k := range d.Items(k, "") {
				e := new(PrivateIpAddressSpecification)
				e.DecodeQuery(d, k)
				v.PrivateIpAddresses = append(v.PrivateIpAddresses, e)
			}
		case "SecondaryPrivateIpAddressCount":
			v.SecondaryPrivateIpAddressCount = d.Int(k, 32)
		case "Ipv6Addresses":
			v.Ipv6Addresses = []*InstanceIpv6Address{}
			for k := range d.Items(k, "") {
				e := new(InstanceIpv6Address)
				e.DecodeQuery(d, k)
				v.Ipv6Addresses = append(v.Ipv6Addresses, e)
			}
		case "Ipv6AddressCount":
			v.Ipv6AddressCount = d.Int(k, 32)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubnetId != nil, n, "SubnetId")
}

// DecodeQuery implements query.Decodable.
func (v *CreatePlacementGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PartitionCount":
			v.PartitionCount = d.Int(k, 32)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "SpreadLevel":
			v.SpreadLevel = d.Enum(k, valuesSpreadLevel)
		case "LinkedGroupId":
			d.Refuse(k)
		case "Operator":
			d.Refuse(k, "false", "0")
		case "ParentGroupId":
			d.Refuse(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "GroupName":
			v.GroupName = d.String(k)
		case "Strategy":
			v.Strategy = d.Enum(k, valuesPlacementStrategy, "precision-time")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateReplaceRootVolumeTaskRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "ImageId":
			v.ImageId = d.String(k)
		case "DeleteReplacedRootVolume":
			v.DeleteReplacedRootVolume = d.Bool(k)
		case "VolumeInitializationRate":
			v.VolumeInitializationRate = d.Int(k, 64)
		case "VolumeId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateRouteRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DestinationPrefixListId":
			v.DestinationPrefixListId = d.String(k)
		case "VpcEndpointId":
			v.VpcEndpointId = d.String(k)
		case "TransitGatewayId":
			v.TransitGatewayId = d.String(k)
		case "LocalGatewayId":
			v.LocalGatewayId = d.String(k)
		case "CarrierGatewayId":
			v.CarrierGatewayId = d.String(k)
		case "CoreNetworkArn":
			v.CoreNetworkArn = d.String(k)
		case "OdbNetworkArn":
			d.Refuse(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "RouteTableId":
			v.RouteTableId = d.String(k)
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "GatewayId":
			v.GatewayId = d.String(k)
		case "DestinationIpv6CidrBlock":
			v.DestinationIpv6CidrBlock = d.String(k)
		case "EgressOnlyInternetGatewayId":
			v.EgressOnlyInternetGatewayId = d.String(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "VpcPeeringConnectionId":
			v.VpcPeeringConnectionId = d.String(k)
		case "NatGatewayId":
			v.NatGatewayId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RouteTableId != nil, n, "RouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateRouteTableRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcId":
			v.VpcId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateSecurityGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupDescription":
			v.Description = d.String(k)
		case "GroupName":
			v.GroupName = d.String(k)
		case "VpcId":
			v.VpcId = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Description != nil, n, "GroupDescription")
	d.Require(v.GroupName != nil, n, "GroupName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateSnapshotRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Description":
			v.Description = d.Text(k)
		case "OutpostArn":
			v.OutpostArn = d.String(k)
		case "VolumeId":
			v.VolumeId = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "Location":
			d.Default(k, "regional")
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VolumeId != nil, n, "VolumeId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateSnapshotsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Description":
			v.Description = d.Text(k)
		case "InstanceSpecification":
			if e := new(InstanceSpecification); d.Given(e, k) {
				v.InstanceSpecification = e
			}
		case "OutpostArn":
			v.OutpostArn = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "CopyTagsFromSource":
			v.CopyTagsFromSource = d.Enum(k, valuesCopyTagsFromSource)
		case "Location":
			d.Default(k, "regional")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceSpecification != nil, n, "InstanceSpecification")
}

// DecodeQuery implements query.Decodable.
func (v *CreateSubnetCidrReservationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "Cidr":
			v.Cidr = d.String(k)
		case "ReservationType":
			v.ReservationType = d.Enum(k, valuesSubnetCidrReservationType)
		case "Description":
			v.Description = d.Text(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubnetId != nil, n, "SubnetId")
	d.Require(v.Cidr != nil, n, "Cidr")
	d.Require(v.ReservationType != nil, n, "ReservationType")
}

// DecodeQuery implements query.Decodable.
func (v *CreateSubnetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		case "CidrBlock":
			v.CidrBlock = d.String(k)
		case "Ipv6CidrBlock":
			v.Ipv6CidrBlock = d.String(k)
		case "OutpostArn":
			v.OutpostArn = d.String(k)
		case "VpcId":
			v.VpcId = d.String(k)
		case "Ipv6Native":
			v.Ipv6Native = d.Bool(k)
		case "Ipv4IpamPoolId":
			v.Ipv4IpamPoolId = d.String(k)
		case "Ipv4NetmaskLength":
			v.Ipv4NetmaskLength = d.Int(k, 32)
		case "Ipv6IpamPoolId":
			v.Ipv6IpamPoolId = d.String(k)
		case "Ipv6NetmaskLength":
			v.Ipv6NetmaskLength = d.Int(k, 32)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ResourceId":
			v.Resources = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Resources = append(v.Resources, *e)
				}
			}
		case "Tag":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateTrafficMirrorFilterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Description":
			v.Description = d.Text(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateTrafficMirrorFilterRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorFilterId":
			v.TrafficMirrorFilterId = d.String(k)
		case "TrafficDirection":
			v.TrafficDirection = d.Enum(k, valuesTrafficDirection)
		case "RuleNumber":
			v.RuleNumber = d.Int(k, 32)
		case "RuleAction":
			v.RuleAction = d.Enum(k, valuesTrafficMirrorRuleAction)
		case "DestinationPortRange":
			if e := new(TrafficMirrorPortRangeRequest); d.Given(e, k) {
				v.DestinationPortRange = e
			}
		case "SourcePortRange":
			if e := new(TrafficMirrorPortRangeRequest); d.Given(e, k) {
				v.SourcePortRange = e
			}
		case "Protocol":
			v.Protocol = d.Int(k, 32)
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "SourceCidrBlock":
			v.SourceCidrBlock = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrafficMirrorFilterId != nil, n, "TrafficMirrorFilterId")
	d.Require(v.TrafficDirection != nil, n, "TrafficDirection")
	d.Require(v.RuleNumber != nil, n, "RuleNumber")
	d.Require(v.RuleAction != nil, n, "RuleAction")
	d.Require(v.DestinationCidrBlock != nil, n, "DestinationCidrBlock")
	d.Require(v.SourceCidrBlock != nil, n, "SourceCidrBlock")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTrafficMirrorSessionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "TrafficMirrorTargetId":
			v.TrafficMirrorTargetId = d.String(k)
		case "TrafficMirrorFilterId":
			v.TrafficMirrorFilterId = d.String(k)
		case "PacketLength":
			d.Refuse(k, "false", "0")
		case "SessionNumber":
			v.SessionNumber = d.Int(k, 32)
		case "VirtualNetworkId":
			v.VirtualNetworkId = d.Int(k, 32)
		case "Description":
			v.Description = d.Text(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInterfaceId != nil, n, "NetworkInterfaceId")
	d.Require(v.TrafficMirrorTargetId != nil, n, "TrafficMirrorTargetId")
	d.Require(v.TrafficMirrorFilterId != nil, n, "TrafficMirrorFilterId")
	d.Require(v.SessionNumber != nil, n, "SessionNumber")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTrafficMirrorTargetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "NetworkLoadBalancerArn":
			v.NetworkLoadBalancerArn = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "GatewayLoadBalancerEndpointId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateTransitGatewayPrefixListReferenceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "PrefixListId":
			v.PrefixListId = d.String(k)
		case "TransitGatewayAttachmentId":
			v.TransitGatewayAttachmentId = d.String(k)
		case "Blackhole":
			v.Blackhole = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
	d.Require(v.PrefixListId != nil, n, "PrefixListId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTransitGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Description":
			v.Description = d.Text(k)
		case "Options":
			if e := new(TransitGatewayRequestOptions); d.Given(e, k) {
				v.Options = e
			}
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateTransitGatewayRouteRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "TransitGatewayAttachmentId":
			v.TransitGatewayAttachmentId = d.String(k)
		case "Blackhole":
			v.Blackhole = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DestinationCidrBlock != nil, n, "DestinationCidrBlock")
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTransitGatewayRouteTableRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayId":
			v.TransitGatewayId = d.String(k)
		case "TagSpecifications":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayId != nil, n, "TransitGatewayId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTransitGatewayVpcAttachmentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayId":
			v.TransitGatewayId = d.String(k)
		case "VpcId":
			v.VpcId = d.String(k)
		case "SubnetIds":
			v.SubnetIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SubnetIds = append(v.SubnetIds, *e)
				}
			}
		case "Options":
			if e := new(CreateTransitGatewayVpcAttachmentRequestOptions); d.Given(e, k) {
				v.Options = e
			}
		case "TagSpecifications":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayId != nil, n, "TransitGatewayId")
	d.Require(v.VpcId != nil, n, "VpcId")
	d.Require(len(v.SubnetIds) > 0, n, "SubnetIds")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTransitGatewayVpcAttachmentRequestOptions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DnsSupport":
			v.DnsSupport = d.Enum(k, valuesDnsSupportValue)
		case "SecurityGroupReferencingSupport":
			v.SecurityGroupReferencingSupport = d.Enum(k, valuesSecurityGroupReferencingSupportValue)
		case "Ipv6Support":
			v.Ipv6Support = d.Enum(k, valuesIpv6SupportValue)
		case "ApplianceModeSupport":
			v.ApplianceModeSupport = d.Enum(k, valuesApplianceModeSupportValue)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateVolumePermission) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserId":
			v.UserId = d.String(k)
		case "Group":
			v.Group = d.Enum(k, valuesPermissionGroup)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateVolumePermissionModifications) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Add":
			v.Add = []*CreateVolumePermission{}
			for k := range d.Items(k, "") {
				e := new(CreateVolumePermission)
				e.DecodeQuery(d, k)
				v.Add = append(v.Add, e)
			}
		case "Remove":
			v.Remove = []*CreateVolumePermission{}
			for k := range d.Items(k, "") {
				e := new(CreateVolumePermission)
				e.DecodeQuery(d, k)
				v.Remove = append(v.Remove, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateVolumeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "Iops":
			v.Iops = d.Int(k, 32)
		case "KmsKeyId":
			v.KmsKeyId = d.String(k)
		case "OutpostArn":
			v.OutpostArn = d.String(k)
		case "Size":
			v.Size = d.Int(k, 32)
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "VolumeType":
			v.VolumeType = d.Enum(k, valuesVolumeType)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "MultiAttachEnabled":
			v.MultiAttachEnabled = d.Bool(k)
		case "Throughput":
			v.Throughput = d.Int(k, 32)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "VolumeInitializationRate":
			v.VolumeInitializationRate = d.Int(k, 32)
		case "Operator":
			d.Refuse(k, "false", "0")
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateVpcBlockPublicAccessExclusionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "VpcId":
			v.VpcId = d.String(k)
		case "InternetGatewayExclusionMode":
			v.InternetGatewayExclusionMode = d.Enum(k, valuesInternetGatewayExclusionMode)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InternetGatewayExclusionMode != nil, n, "InternetGatewayExclusionMode")
}

// DecodeQuery implements query.Decodable.
func (v *CreateVpcEndpointRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcEndpointType":
			v.VpcEndpointType = d.Enum(k, valuesVpcEndpointType, "GatewayLoadBalancer", "Resource", "ServiceNetwork", "Tunnel")
		case "VpcId":
			v.VpcId = d.String(k)
		case "ServiceName":
			v.ServiceName = d.String(k)
		case "PolicyDocument":
			v.PolicyDocument = d.String(k)
		case "RouteTableId":
			v.RouteTableIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RouteTableIds = append(v.RouteTableIds, *e)
				}
			}
		case "SubnetId":
			v.SubnetIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SubnetIds = append(v.SubnetIds, *e)
				}
			}
		case "SecurityGroupId":
			v.SecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupIds = append(v.SecurityGroupIds, *e)
				}
			}
		case "IpAddressType":
			d.Default(k, "ipv4")
		case "DnsOptions":
			if e := new(DnsOptionsSpecification); d.Given(e, k) {
				v.DnsOptions = e
			}
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "PrivateDnsEnabled":
			v.PrivateDnsEnabled = d.Bool(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "SubnetConfiguration":
			v.SubnetConfigurations = []*SubnetConfiguration{}
			for k := range d.Items(k, "") {
				e := new(SubnetConfiguration)
				e.DecodeQuery(d, k)
				v.SubnetConfigurations = append(v.SubnetConfigurations, e)
			}
		case "ServiceNetworkArn":
			d.Refuse(k)
		case "ResourceConfigurationArn":
			d.Refuse(k)
		case "ServiceRegion":
			v.ServiceRegion = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
	d.Require(v.ServiceName != nil, n, "ServiceName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateVpcEndpointServiceConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "AcceptanceRequired":
			v.AcceptanceRequired = d.Bool(k)
		case "PrivateDnsName":
			d.Refuse(k)
		case "NetworkLoadBalancerArn":
			v.NetworkLoadBalancerArns = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.NetworkLoadBalancerArns = append(v.NetworkLoadBalancerArns, *e)
				}
			}
		case "GatewayLoadBalancerArn":
			d.Refuse(k)
		case "SupportedIpAddressType":
			v.SupportedIpAddressTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SupportedIpAddressTypes = append(v.SupportedIpAddressTypes, *e)
				}
			}
		case "SupportedRegion":
			v.SupportedRegions = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SupportedRegions = append(v.SupportedRegions, *e)
				}
			}
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateVpcPeeringConnectionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PeerRegion":
			v.PeerRegion = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcId":
			v.VpcId = d.String(k)
		case "PeerVpcId":
			v.PeerVpcId = d.String(k)
		case "PeerOwnerId":
			v.PeerOwnerId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateVpcRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CidrBlock":
			v.CidrBlock = d.String(k)
		case "Ipv6Pool":
			v.Ipv6Pool = d.String(k)
		case "Ipv6CidrBlock":
			v.Ipv6CidrBlock = d.String(k)
		case "Ipv4IpamPoolId":
			v.Ipv4IpamPoolId = d.String(k)
		case "Ipv4NetmaskLength":
			v.Ipv4NetmaskLength = d.Int(k, 32)
		case "Ipv6IpamPoolId":
			v.Ipv6IpamPoolId = d.String(k)
		case "Ipv6NetmaskLength":
			v.Ipv6NetmaskLength = d.Int(k, 32)
		case "Ipv6CidrBlockNetworkBorderGroup":
			v.Ipv6CidrBlockNetworkBorderGroup = d.String(k)
		case "VpcEncryptionControl":
			d.Refuse(k, "false", "0")
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceTenancy":
			v.InstanceTenancy = d.Enum(k, valuesTenancy)
		case "AmazonProvidedIpv6CidrBlock":
			v.AmazonProvidedIpv6CidrBlock = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateVpnConnectionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CustomerGatewayId":
			v.CustomerGatewayId = d.String(k)
		case "Type":
			v.Type = d.String(k)
		case "VpnGatewayId":
			v.VpnGatewayId = d.String(k)
		case "TransitGatewayId":
			v.TransitGatewayId = d.String(k)
		case "VpnConcentratorId":
			d.Refuse(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "PreSharedKeyStorage":
			d.Default(k, "Standard")
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Options":
			if e := new(VpnConnectionOptionsSpecification); d.Given(e, k) {
				v.Options = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CustomerGatewayId != nil, n, "CustomerGatewayId")
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *CreateVpnConnectionRouteRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "VpnConnectionId":
			v.VpnConnectionId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DestinationCidrBlock != nil, n, "DestinationCidrBlock")
	d.Require(v.VpnConnectionId != nil, n, "VpnConnectionId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateVpnGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		case "Type":
			v.Type = d.Enum(k, valuesGatewayType)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "AmazonSideAsn":
			v.AmazonSideAsn = d.Int(k, 64)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *CreationDateConditionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaximumDaysSinceCreated":
			v.MaximumDaysSinceCreated = d.Int(k, 32)
			d.InRange(k, v.MaximumDaysSinceCreated, 0, 2147483647)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreditSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CpuCredits":
			v.CpuCredits = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CpuCredits != nil, n, "CpuCredits")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteClientVpnEndpointRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteClientVpnRouteRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "TargetVpcSubnetId":
			v.TargetVpcSubnetId = d.String(k)
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
	d.Require(v.DestinationCidrBlock != nil, n, "DestinationCidrBlock")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteCustomerGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CustomerGatewayId":
			v.CustomerGatewayId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CustomerGatewayId != nil, n, "CustomerGatewayId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteDhcpOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DhcpOptionsId":
			v.DhcpOptionsId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DhcpOptionsId != nil, n, "DhcpOptionsId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteEgressOnlyInternetGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "EgressOnlyInternetGatewayId":
			v.EgressOnlyInternetGatewayId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.EgressOnlyInternetGatewayId != nil, n, "EgressOnlyInternetGatewayId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteFleetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "FleetId":
			v.FleetIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.FleetIds = append(v.FleetIds, *e)
				}
			}
		case "TerminateInstances":
			v.TerminateInstances = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.FleetIds) > 0, n, "FleetId")
	d.Require(v.TerminateInstances != nil, n, "TerminateInstances")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteFlowLogsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "FlowLogId":
			v.FlowLogIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.FlowLogIds = append(v.FlowLogIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.FlowLogIds) > 0, n, "FlowLogId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteInstanceConnectEndpointRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceConnectEndpointId":
			v.InstanceConnectEndpointId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceConnectEndpointId != nil, n, "InstanceConnectEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteInternetGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InternetGatewayId":
			v.InternetGatewayId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InternetGatewayId != nil, n, "InternetGatewayId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteKeyPairRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyName":
			v.KeyName = d.String(k)
		case "KeyPairId":
			v.KeyPairId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteLaunchTemplateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "LaunchTemplateId":
			v.LaunchTemplateId = d.String(k)
		case "LaunchTemplateName":
			v.LaunchTemplateName = d.String(k)
			d.Length(k, v.LaunchTemplateName, 3, 128)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteLaunchTemplateVersionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "LaunchTemplateId":
			v.LaunchTemplateId = d.String(k)
		case "LaunchTemplateName":
			v.LaunchTemplateName = d.String(k)
			d.Length(k, v.LaunchTemplateName, 3, 128)
		case "LaunchTemplateVersion":
			v.Versions = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Versions = append(v.Versions, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.Versions) > 0, n, "LaunchTemplateVersion")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteManagedPrefixListRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "PrefixListId":
			v.PrefixListId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PrefixListId != nil, n, "PrefixListId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteNatGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NatGatewayId":
			v.NatGatewayId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NatGatewayId != nil, n, "NatGatewayId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteNetworkAclEntryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkAclId":
			v.NetworkAclId = d.String(k)
		case "RuleNumber":
			v.RuleNumber = d.Int(k, 32)
		case "Egress":
			v.Egress = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkAclId != nil, n, "NetworkAclId")
	d.Require(v.RuleNumber != nil, n, "RuleNumber")
	d.Require(v.Egress != nil, n, "Egress")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteNetworkAclRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkAclId":
			v.NetworkAclId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkAclId != nil, n, "NetworkAclId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteNetworkInsightsAnalysisRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkInsightsAnalysisId":
			v.NetworkInsightsAnalysisId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInsightsAnalysisId != nil, n, "NetworkInsightsAnalysisId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteNetworkInsightsPathRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkInsightsPathId":
			v.NetworkInsightsPathId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInsightsPathId != nil, n, "NetworkInsightsPathId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteNetworkInterfaceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInterfaceId != nil, n, "NetworkInterfaceId")
}

// DecodeQuery implements query.Decodable.
func (v *DeletePlacementGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "GroupName":
			v.GroupName = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteRouteRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DestinationPrefixListId":
			v.DestinationPrefixListId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "RouteTableId":
			v.RouteTableId = d.String(k)
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "DestinationIpv6CidrBlock":
			v.DestinationIpv6CidrBlock = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RouteTableId != nil, n, "RouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteRouteTableRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "RouteTableId":
			v.RouteTableId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RouteTableId != nil, n, "RouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteSecurityGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupId":
			v.GroupId = d.String(k)
		case "GroupName":
			v.GroupName = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteSnapshotRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SnapshotId != nil, n, "SnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteSubnetCidrReservationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubnetCidrReservationId":
			v.SubnetCidrReservationId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubnetCidrReservationId != nil, n, "SubnetCidrReservationId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteSubnetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubnetId != nil, n, "SubnetId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ResourceId":
			v.Resources = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Resources = append(v.Resources, *e)
				}
			}
		case "Tag":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTrafficMirrorFilterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorFilterId":
			v.TrafficMirrorFilterId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrafficMirrorFilterId != nil, n, "TrafficMirrorFilterId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTrafficMirrorFilterRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorFilterRuleId":
			v.TrafficMirrorFilterRuleId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrafficMirrorFilterRuleId != nil, n, "TrafficMirrorFilterRuleId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTrafficMirrorSessionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorSessionId":
			v.TrafficMirrorSessionId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrafficMirrorSessionId != nil, n, "TrafficMirrorSessionId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTrafficMirrorTargetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorTargetId":
			v.TrafficMirrorTargetId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrafficMirrorTargetId != nil, n, "TrafficMirrorTargetId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTransitGatewayPrefixListReferenceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "PrefixListId":
			v.PrefixListId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
	d.Require(v.PrefixListId != nil, n, "PrefixListId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTransitGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayId":
			v.TransitGatewayId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayId != nil, n, "TransitGatewayId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTransitGatewayRouteRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
	d.Require(v.DestinationCidrBlock != nil, n, "DestinationCidrBlock")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTransitGatewayRouteTableRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTransitGatewayVpcAttachmentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayAttachmentId":
			v.TransitGatewayAttachmentId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayAttachmentId != nil, n, "TransitGatewayAttachmentId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteVolumeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VolumeId":
			v.VolumeId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VolumeId != nil, n, "VolumeId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteVpcBlockPublicAccessExclusionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ExclusionId":
			v.ExclusionId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ExclusionId != nil, n, "ExclusionId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteVpcEndpointServiceConfigurationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ServiceId":
			v.ServiceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ServiceIds = append(v.ServiceIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.ServiceIds) > 0, n, "ServiceId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteVpcEndpointsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcEndpointId":
			v.VpcEndpointIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VpcEndpointIds = append(v.VpcEndpointIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.VpcEndpointIds) > 0, n, "VpcEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteVpcPeeringConnectionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcPeeringConnectionId":
			v.VpcPeeringConnectionId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcPeeringConnectionId != nil, n, "VpcPeeringConnectionId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteVpcRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VpcId":
			v.VpcId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteVpnConnectionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VpnConnectionId":
			v.VpnConnectionId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpnConnectionId != nil, n, "VpnConnectionId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteVpnConnectionRouteRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "VpnConnectionId":
			v.VpnConnectionId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DestinationCidrBlock != nil, n, "DestinationCidrBlock")
	d.Require(v.VpnConnectionId != nil, n, "VpnConnectionId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteVpnGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VpnGatewayId":
			v.VpnGatewayId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpnGatewayId != nil, n, "VpnGatewayId")
}

// DecodeQuery implements query.Decodable.
func (v *DeprecationTimeConditionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaximumDaysSinceDeprecated":
			v.MaximumDaysSinceDeprecated = d.Int(k, 32)
			d.InRange(k, v.MaximumDaysSinceDeprecated, 0, 2147483647)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeregisterImageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageId = d.String(k)
		case "DeleteAssociatedSnapshots":
			v.DeleteAssociatedSnapshots = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageId != nil, n, "ImageId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAccountAttributesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "AttributeName":
			v.AttributeNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AttributeNames = append(v.AttributeNames, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAddressesAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AllocationId":
			v.AllocationIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AllocationIds = append(v.AllocationIds, *e)
				}
			}
		case "Attribute":
			v.Attribute = d.Enum(k, valuesAddressAttributeName)
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAddressesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PublicIp":
			v.PublicIps = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.PublicIps = append(v.PublicIps, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "AllocationId":
			v.AllocationIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AllocationIds = append(v.AllocationIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAvailabilityZonesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ZoneName":
			v.ZoneNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ZoneNames = append(v.ZoneNames, *e)
				}
			}
		case "ZoneId":
			v.ZoneIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ZoneIds = append(v.ZoneIds, *e)
				}
			}
		case "AllAvailabilityZones":
			v.AllAvailabilityZones = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeCapacityReservationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityReservationId":
			v.CapacityReservationIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.CapacityReservationIds = append(v.CapacityReservationIds, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeClientVpnAuthorizationRulesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NextToken":
			v.NextToken = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeClientVpnConnectionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeClientVpnEndpointsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ClientVpnEndpointIds = append(v.ClientVpnEndpointIds, *e)
				}
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeClientVpnRoutesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeClientVpnTargetNetworksRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "AssociationIds":
			v.AssociationIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AssociationIds = append(v.AssociationIds, *e)
				}
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeCustomerGatewaysRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CustomerGatewayId":
			v.CustomerGatewayIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.CustomerGatewayIds = append(v.CustomerGatewayIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeDhcpOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DhcpOptionsId":
			v.DhcpOptionsIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.DhcpOptionsIds = append(v.DhcpOptionsIds, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeEgressOnlyInternetGatewaysRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "EgressOnlyInternetGatewayId":
			v.EgressOnlyInternetGatewayIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.EgressOnlyInternetGatewayIds = append(v.EgressOnlyInternetGatewayIds, *e)
				}
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 255)
		case "NextToken":
			v.NextToken = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeExportImageTasksRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "ExportImageTaskId":
			v.ExportImageTaskIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ExportImageTaskIds = append(v.ExportImageTaskIds, *e)
				}
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 500)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeFastLaunchImagesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ImageIds = append(v.ImageIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 0, 200)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeFastSnapshotRestoresRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 0, 200)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeFleetInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		case "FleetId":
			v.FleetId = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FleetId != nil, n, "FleetId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeFleetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		case "FleetId":
			v.FleetIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.FleetIds = append(v.FleetIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeFlowLogsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filter = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filter = append(v.Filter, e)
			}
		case "FlowLogId":
			v.FlowLogIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.FlowLogIds = append(v.FlowLogIds, *e)
				}
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeHostsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HostId":
			v.HostIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.HostIds = append(v.HostIds, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "Filter":
			v.Filter = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filter = append(v.Filter, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeIamInstanceProfileAssociationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociationId":
			v.AssociationIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AssociationIds = append(v.AssociationIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeImageAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Attribute":
			v.Attribute = d.Enum(k, valuesImageAttributeName)
		case "ImageId":
			v.ImageId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Attribute != nil, n, "Attribute")
	d.Require(v.ImageId != nil, n, "ImageId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeImagesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ExecutableBy":
			v.ExecutableUsers = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ExecutableUsers = append(v.ExecutableUsers, *e)
				}
			}
		case "ImageId":
			v.ImageIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ImageIds = append(v.ImageIds, *e)
				}
			}
		case "Owner":
			v.Owners = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Owners = append(v.Owners, *e)
				}
			}
		case "IncludeDeprecated":
			v.IncludeDeprecated = d.Bool(k)
		case "IncludeDisabled":
			v.IncludeDisabled = d.Bool(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeImportImageTasksRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "ImportTaskId":
			v.ImportTaskIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ImportTaskIds = append(v.ImportTaskIds, *e)
				}
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeImportSnapshotTasksRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "ImportTaskId":
			v.ImportTaskIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ImportTaskIds = append(v.ImportTaskIds, *e)
				}
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstanceAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "Attribute":
			v.Attribute = d.Enum(k, valuesInstanceAttributeName)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.Attribute != nil, n, "Attribute")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstanceConnectEndpointsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "InstanceConnectEndpointId":
			v.InstanceConnectEndpointIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceConnectEndpointIds = append(v.InstanceConnectEndpointIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstanceCreditSpecificationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "InstanceId":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstanceStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		case "IncludeManagedResources":
			v.IncludeManagedResources = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "IncludeAllInstances":
			v.IncludeAllInstances = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstanceTopologyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "InstanceId":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "GroupName":
			v.GroupNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.GroupNames = append(v.GroupNames, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstanceTypeOfferingsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "LocationType":
			v.LocationType = d.Enum(k, valuesLocationType)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstanceTypesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceType":
			v.InstanceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceTypes = append(v.InstanceTypes, *e)
				}
			}
			d.Count(k, len(v.InstanceTypes), 0, 100)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 100)
		case "NextToken":
			v.NextToken = d.String(k)
		case "IncludeUnsupportedInRegion":
			v.IncludeUnsupportedInRegion = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "IncludeManagedResources":
			v.IncludeManagedResources = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeInternetGatewaysRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InternetGatewayId":
			v.InternetGatewayIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InternetGatewayIds = append(v.InternetGatewayIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeIpv6PoolsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PoolId":
			v.PoolIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.PoolIds = append(v.PoolIds, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeKeyPairsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyName":
			v.KeyNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.KeyNames = append(v.KeyNames, *e)
				}
			}
		case "KeyPairId":
			v.KeyPairIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.KeyPairIds = append(v.KeyPairIds, *e)
				}
			}
		case "IncludePublicKey":
			v.IncludePublicKey = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLaunchTemplateVersionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "LaunchTemplateId":
			v.LaunchTemplateId = d.String(k)
		case "LaunchTemplateName":
			v.LaunchTemplateName = d.String(k)
			d.Length(k, v.LaunchTemplateName, 3, 128)
		case "LaunchTemplateVersion":
			v.Versions = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Versions = append(v.Versions, *e)
				}
			}
		case "MinVersion":
			v.MinVersion = d.String(k)
		case "MaxVersion":
			v.MaxVersion = d.String(k)
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "ResolveAlias":
			v.ResolveAlias = d.Bool(k)
		case "IncludeManagedResources":
			v.IncludeManagedResources = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLaunchTemplatesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "LaunchTemplateId":
			v.LaunchTemplateIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.LaunchTemplateIds = append(v.LaunchTemplateIds, *e)
				}
			}
		case "LaunchTemplateName":
			v.LaunchTemplateNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.LaunchTemplateNames = append(v.LaunchTemplateNames, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 200)
		case "IncludeManagedResources":
			v.IncludeManagedResources = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLocalGatewaysRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LocalGatewayId":
			v.LocalGatewayIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.LocalGatewayIds = append(v.LocalGatewayIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLockedSnapshotsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "SnapshotId":
			v.SnapshotIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SnapshotIds = append(v.SnapshotIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeManagedPrefixListsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "NextToken":
			v.NextToken = d.String(k)
		case "PrefixListId":
			v.PrefixListIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.PrefixListIds = append(v.PrefixListIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeNatGatewaysRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filter = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filter = append(v.Filter, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NatGatewayId":
			v.NatGatewayIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.NatGatewayIds = append(v.NatGatewayIds, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeNetworkAclsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkAclId":
			v.NetworkAclIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.NetworkAclIds = append(v.NetworkAclIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeNetworkInsightsAnalysesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NetworkInsightsAnalysisId":
			v.NetworkInsightsAnalysisIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.NetworkInsightsAnalysisIds = append(v.NetworkInsightsAnalysisIds, *e)
				}
			}
		case "NetworkInsightsPathId":
			v.NetworkInsightsPathId = d.String(k)
		case "AnalysisStartTime":
			v.AnalysisStartTime = d.Time(k)
		case "AnalysisEndTime":
			v.AnalysisEndTime = d.Time(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeNetworkInsightsPathsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NetworkInsightsPathId":
			v.NetworkInsightsPathIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.NetworkInsightsPathIds = append(v.NetworkInsightsPathIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeNetworkInterfaceAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "Attribute":
			v.Attribute = d.Enum(k, valuesNetworkInterfaceAttribute)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInterfaceId != nil, n, "NetworkInterfaceId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeNetworkInterfacesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "IncludeManagedResources":
			v.IncludeManagedResources = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkInterfaceId":
			v.NetworkInterfaceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.NetworkInterfaceIds = append(v.NetworkInterfaceIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribePlacementGroupsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupId":
			v.GroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.GroupIds = append(v.GroupIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "GroupName":
			v.GroupNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.GroupNames = append(v.GroupNames, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribePrefixListsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		case "PrefixListId":
			v.PrefixListIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.PrefixListIds = append(v.PrefixListIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeRegionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RegionName":
			v.RegionNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RegionNames = append(v.RegionNames, *e)
				}
			}
		case "AllRegions":
			v.AllRegions = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeReplaceRootVolumeTasksRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ReplaceRootVolumeTaskId":
			v.ReplaceRootVolumeTaskIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ReplaceRootVolumeTaskIds = append(v.ReplaceRootVolumeTaskIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeReservedInstancesOfferingsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		case "IncludeMarketplace":
			v.IncludeMarketplace = d.Bool(k)
		case "InstanceType":
			v.InstanceType = d.String(k)
		case "MaxDuration":
			v.MaxDuration = d.Int(k, 64)
		case "MaxInstanceCount":
			v.MaxInstanceCount = d.Int(k, 32)
		case "MinDuration":
			v.MinDuration = d.Int(k, 64)
		case "OfferingClass":
			v.OfferingClass = d.Enum(k, valuesOfferingClassType)
		case "ProductDescription":
			v.ProductDescription = d.Enum(k, valuesRIProductDescription)
		case "ReservedInstancesOfferingId":
			v.ReservedInstancesOfferingIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ReservedInstancesOfferingIds = append(v.ReservedInstancesOfferingIds, *e)
				}
			}
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "InstanceTenancy":
			v.InstanceTenancy = d.Enum(k, valuesTenancy)
		case "OfferingType":
			v.OfferingType = d.Enum(k, valuesOfferingTypeValues)
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeReservedInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OfferingClass":
			v.OfferingClass = d.Enum(k, valuesOfferingClassType)
		case "ReservedInstancesId":
			v.ReservedInstancesIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ReservedInstancesIds = append(v.ReservedInstancesIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "OfferingType":
			v.OfferingType = d.Enum(k, valuesOfferingTypeValues)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeRouteTablesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 100)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "RouteTableId":
			v.RouteTableIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RouteTableIds = append(v.RouteTableIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSecurityGroupReferencesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "GroupId":
			v.GroupId = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.GroupId = append(v.GroupId, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.GroupId) > 0, n, "GroupId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSecurityGroupRulesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "SecurityGroupRuleId":
			v.SecurityGroupRuleIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupRuleIds = append(v.SecurityGroupRuleIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSecurityGroupsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupId":
			v.GroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.GroupIds = append(v.GroupIds, *e)
				}
			}
		case "GroupName":
			v.GroupNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.GroupNames = append(v.GroupNames, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSnapshotAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Attribute":
			v.Attribute = d.Enum(k, valuesSnapshotAttributeName)
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Attribute != nil, n, "Attribute")
	d.Require(v.SnapshotId != nil, n, "SnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSnapshotTierStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSnapshotsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		case "Owner":
			v.OwnerIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.OwnerIds = append(v.OwnerIds, *e)
				}
			}
		case "RestorableBy":
			v.RestorableByUserIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RestorableByUserIds = append(v.RestorableByUserIds, *e)
				}
			}
		case "SnapshotId":
			v.SnapshotIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SnapshotIds = append(v.SnapshotIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSpotFleetInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SpotFleetRequestId":
			v.SpotFleetRequestId = d.String(k)
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SpotFleetRequestId != nil, n, "SpotFleetRequestId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSpotFleetRequestsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SpotFleetRequestId":
			v.SpotFleetRequestIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SpotFleetRequestIds = append(v.SpotFleetRequestIds, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSpotInstanceRequestsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SpotInstanceRequestId":
			v.SpotInstanceRequestIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SpotInstanceRequestIds = append(v.SpotInstanceRequestIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSpotPriceHistoryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "StartTime":
			v.StartTime = d.Time(k)
		case "EndTime":
			v.EndTime = d.Time(k)
		case "InstanceType":
			v.InstanceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceTypes = append(v.InstanceTypes, *e)
				}
			}
		case "ProductDescription":
			v.ProductDescriptions = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ProductDescriptions = append(v.ProductDescriptions, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeStaleSecurityGroupsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 255)
		case "NextToken":
			v.NextToken = d.String(k)
			d.Length(k, v.NextToken, 1, 1024)
		case "VpcId":
			v.VpcId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSubnetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "SubnetId":
			v.SubnetIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SubnetIds = append(v.SubnetIds, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTrafficMirrorFilterRulesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorFilterRuleId":
			v.TrafficMirrorFilterRuleIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TrafficMirrorFilterRuleIds = append(v.TrafficMirrorFilterRuleIds, *e)
				}
			}
		case "TrafficMirrorFilterId":
			v.TrafficMirrorFilterId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTrafficMirrorFiltersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorFilterId":
			v.TrafficMirrorFilterIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TrafficMirrorFilterIds = append(v.TrafficMirrorFilterIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTrafficMirrorSessionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorSessionId":
			v.TrafficMirrorSessionIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TrafficMirrorSessionIds = append(v.TrafficMirrorSessionIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTrafficMirrorTargetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorTargetId":
			v.TrafficMirrorTargetIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TrafficMirrorTargetIds = append(v.TrafficMirrorTargetIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTransitGatewayAttachmentsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayAttachmentIds":
			v.TransitGatewayAttachmentIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TransitGatewayAttachmentIds = append(v.TransitGatewayAttachmentIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTransitGatewayRouteTablesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableIds":
			v.TransitGatewayRouteTableIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TransitGatewayRouteTableIds = append(v.TransitGatewayRouteTableIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTransitGatewayVpcAttachmentsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayAttachmentIds":
			v.TransitGatewayAttachmentIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TransitGatewayAttachmentIds = append(v.TransitGatewayAttachmentIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTransitGatewaysRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayIds":
			v.TransitGatewayIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TransitGatewayIds = append(v.TransitGatewayIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVolumeAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Attribute":
			v.Attribute = d.Enum(k, valuesVolumeAttributeName)
		case "VolumeId":
			v.VolumeId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Attribute != nil, n, "Attribute")
	d.Require(v.VolumeId != nil, n, "VolumeId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVolumeStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		case "VolumeId":
			v.VolumeIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VolumeIds = append(v.VolumeIds, *e)
				}
			}
		case "IncludeManagedResources":
			v.IncludeManagedResources = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVolumesModificationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VolumeId":
			v.VolumeIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VolumeIds = append(v.VolumeIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "IncludeManagedResources":
			v.IncludeManagedResources = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVolumesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VolumeId":
			v.VolumeIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VolumeIds = append(v.VolumeIds, *e)
				}
			}
		case "IncludeManagedResources":
			v.IncludeManagedResources = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpcAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Attribute":
			v.Attribute = d.Enum(k, valuesVpcAttributeName)
		case "VpcId":
			v.VpcId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Attribute != nil, n, "Attribute")
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpcBlockPublicAccessExclusionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "ExclusionId":
			v.ExclusionIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ExclusionIds = append(v.ExclusionIds, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpcBlockPublicAccessOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpcEndpointConnectionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpcEndpointServiceConfigurationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ServiceId":
			v.ServiceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ServiceIds = append(v.ServiceIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpcEndpointServicePermissionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ServiceId":
			v.ServiceId = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ServiceId != nil, n, "ServiceId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpcEndpointServicesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ServiceName":
			v.ServiceNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ServiceNames = append(v.ServiceNames, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		case "ServiceRegion":
			v.ServiceRegions = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ServiceRegions = append(v.ServiceRegions, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpcEndpointsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcEndpointId":
			v.VpcEndpointIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VpcEndpointIds = append(v.VpcEndpointIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpcPeeringConnectionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcPeeringConnectionId":
			v.VpcPeeringConnectionIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VpcPeeringConnectionIds = append(v.VpcPeeringConnectionIds, *e)
				}
			}
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpcsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "VpcId":
			v.VpcIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VpcIds = append(v.VpcIds, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpnConnectionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "VpnConnectionId":
			v.VpnConnectionIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VpnConnectionIds = append(v.VpnConnectionIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeVpnGatewaysRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "VpnGatewayId":
			v.VpnGatewayIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VpnGatewayIds = append(v.VpnGatewayIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DestinationOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileFormat":
			v.FileFormat = d.Enum(k, valuesDestinationFileFormat)
		case "HiveCompatiblePartitions":
			v.HiveCompatiblePartitions = d.Bool(k)
		case "PerHourPartition":
			v.PerHourPartition = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DetachInternetGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InternetGatewayId":
			v.InternetGatewayId = d.String(k)
		case "VpcId":
			v.VpcId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InternetGatewayId != nil, n, "InternetGatewayId")
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *DetachNetworkInterfaceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "AttachmentId":
			v.AttachmentId = d.String(k)
		case "Force":
			v.Force = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AttachmentId != nil, n, "AttachmentId")
}

// DecodeQuery implements query.Decodable.
func (v *DetachVolumeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Device":
			v.Device = d.String(k)
		case "Force":
			v.Force = d.Bool(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "VolumeId":
			v.VolumeId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VolumeId != nil, n, "VolumeId")
}

// DecodeQuery implements query.Decodable.
func (v *DetachVpnGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VpcId":
			v.VpcId = d.String(k)
		case "VpnGatewayId":
			v.VpnGatewayId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
	d.Require(v.VpnGatewayId != nil, n, "VpnGatewayId")
}

// DecodeQuery implements query.Decodable.
func (v *DisableAllowedImagesSettingsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DisableEbsEncryptionByDefaultRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DisableFastLaunchRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageId = d.String(k)
		case "Force":
			v.Force = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageId != nil, n, "ImageId")
}

// DecodeQuery implements query.Decodable.
func (v *DisableFastSnapshotRestoresRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AvailabilityZone":
			v.AvailabilityZones = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AvailabilityZones = append(v.AvailabilityZones, *e)
				}
			}
		case "AvailabilityZoneId":
			v.AvailabilityZoneIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AvailabilityZoneIds = append(v.AvailabilityZoneIds, *e)
				}
			}
		case "SourceSnapshotId":
			v.SourceSnapshotIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SourceSnapshotIds = append(v.SourceSnapshotIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.SourceSnapshotIds) > 0, n, "SourceSnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *DisableImageDeprecationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageId != nil, n, "ImageId")
}

// DecodeQuery implements query.Decodable.
func (v *DisableImageDeregistrationProtectionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageId != nil, n, "ImageId")
}

// DecodeQuery implements query.Decodable.
func (v *DisableImageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageId != nil, n, "ImageId")
}

// DecodeQuery implements query.Decodable.
func (v *DisableSerialConsoleAccessRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DisableSnapshotBlockPublicAccessRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DisableTransitGatewayRouteTablePropagationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "TransitGatewayAttachmentId":
			v.TransitGatewayAttachmentId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "TransitGatewayRouteTableAnnouncementId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
	d.Require(v.TransitGatewayAttachmentId != nil, n, "TransitGatewayAttachmentId")
}

// DecodeQuery implements query.Decodable.
func (v *DisableVgwRoutePropagationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GatewayId":
			v.GatewayId = d.String(k)
		case "RouteTableId":
			v.RouteTableId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GatewayId != nil, n, "GatewayId")
	d.Require(v.RouteTableId != nil, n, "RouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *DisassociateAddressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociationId":
			v.AssociationId = d.String(k)
		case "PublicIp":
			v.PublicIp = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DisassociateClientVpnTargetNetworkRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "AssociationId":
			v.AssociationId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
	d.Require(v.AssociationId != nil, n, "AssociationId")
}

// DecodeQuery implements query.Decodable.
func (v *DisassociateIamInstanceProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociationId":
			v.AssociationId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AssociationId != nil, n, "AssociationId")
}

// DecodeQuery implements query.Decodable.
func (v *DisassociateRouteTableRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "AssociationId":
			v.AssociationId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AssociationId != nil, n, "AssociationId")
}

// DecodeQuery implements query.Decodable.
func (v *DisassociateSubnetCidrBlockRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociationId":
			v.AssociationId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AssociationId != nil, n, "AssociationId")
}

// DecodeQuery implements query.Decodable.
func (v *DisassociateTransitGatewayRouteTableRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "TransitGatewayAttachmentId":
			v.TransitGatewayAttachmentId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
	d.Require(v.TransitGatewayAttachmentId != nil, n, "TransitGatewayAttachmentId")
}

// DecodeQuery implements query.Decodable.
func (v *DisassociateVpcCidrBlockRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociationId":
			v.AssociationId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AssociationId != nil, n, "AssociationId")
}

// DecodeQuery implements query.Decodable.
func (v *DnsOptionsSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DnsRecordIpType":
			v.DnsRecordIpType = d.Enum(k, valuesDnsRecordIpType, "dualstack", "ipv6")
		case "PrivateDnsOnlyForInboundResolverEndpoint":
			d.Refuse(k, "false", "0")
		case "PrivateDnsPreference":
			d.Default(k, "VERIFIED_DOMAINS_ONLY")
		case "PrivateDnsSpecifiedDomain":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DnsServersOptionsModifyStructure) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CustomDnsServers":
			v.CustomDnsServers = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.CustomDnsServers = append(v.CustomDnsServers, *e)
				}
			}
		case "Enabled":
			v.Enabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EbsBlockDevice) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DeleteOnTermination":
			v.DeleteOnTermination = d.Bool(k)
		case "Iops":
			v.Iops = d.Int(k, 32)
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "VolumeSize":
			v.VolumeSize = d.Int(k, 32)
		case "VolumeType":
			v.VolumeType = d.Enum(k, valuesVolumeType)
		case "KmsKeyId":
			v.KmsKeyId = d.String(k)
		case "Throughput":
			v.Throughput = d.Int(k, 32)
		case "OutpostArn":
			v.OutpostArn = d.String(k)
		case "AvailabilityZone":
			d.Refuse(k)
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "VolumeInitializationRate":
			v.VolumeInitializationRate = d.Int(k, 32)
		case "AvailabilityZoneId":
			d.Refuse(k)
		case "EbsCardIndex":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EbsInstanceBlockDeviceSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VolumeId":
			v.VolumeId = d.String(k)
		case "DeleteOnTermination":
			v.DeleteOnTermination = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ElasticGpuSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *ElasticInferenceAccelerator) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.String(k)
		case "Count":
			v.Count = d.Int(k, 32)
			d.InRange(k, v.Count, 1, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *EnaSrdSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EnaSrdEnabled":
			v.EnaSrdEnabled = d.Bool(k)
		case "EnaSrdUdpSpecification":
			if e := new(EnaSrdUdpSpecification); d.Given(e, k) {
				v.EnaSrdUdpSpecification = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EnaSrdSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EnaSrdEnabled":
			v.EnaSrdEnabled = d.Bool(k)
		case "EnaSrdUdpSpecification":
			if e := new(EnaSrdUdpSpecificationRequest); d.Given(e, k) {
				v.EnaSrdUdpSpecification = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EnaSrdUdpSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EnaSrdUdpEnabled":
			v.EnaSrdUdpEnabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EnaSrdUdpSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EnaSrdUdpEnabled":
			v.EnaSrdUdpEnabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EnableAllowedImagesSettingsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AllowedImagesSettingsState":
			v.AllowedImagesSettingsState = d.Enum(k, valuesAllowedImagesSettingsEnabledState)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AllowedImagesSettingsState != nil, n, "AllowedImagesSettingsState")
}

// DecodeQuery implements query.Decodable.
func (v *EnableEbsEncryptionByDefaultRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EnableFastLaunchRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageId = d.String(k)
		case "ResourceType":
			v.ResourceType = d.String(k)
		case "SnapshotConfiguration":
			if e := new(FastLaunchSnapshotConfigurationRequest); d.Given(e, k) {
				v.SnapshotConfiguration = e
			}
		case "LaunchTemplate":
			if e := new(FastLaunchLaunchTemplateSpecificationRequest); d.Given(e, k) {
				v.LaunchTemplate = e
			}
		case "MaxParallelLaunches":
			v.MaxParallelLaunches = d.Int(k, 32)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageId != nil, n, "ImageId")
}

// DecodeQuery implements query.Decodable.
func (v *EnableFastSnapshotRestoresRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AvailabilityZone":
			v.AvailabilityZones = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AvailabilityZones = append(v.AvailabilityZones, *e)
				}
			}
		case "AvailabilityZoneId":
			v.AvailabilityZoneIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AvailabilityZoneIds = append(v.AvailabilityZoneIds, *e)
				}
			}
		case "SourceSnapshotId":
			v.SourceSnapshotIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SourceSnapshotIds = append(v.SourceSnapshotIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.SourceSnapshotIds) > 0, n, "SourceSnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *EnableImageDeprecationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageId = d.String(k)
		case "DeprecateAt":
			v.DeprecateAt = d.Time(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageId != nil, n, "ImageId")
	d.Require(v.DeprecateAt != nil, n, "DeprecateAt")
}

// DecodeQuery implements query.Decodable.
func (v *EnableImageDeregistrationProtectionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageId = d.String(k)
		case "WithCooldown":
			v.WithCooldown = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageId != nil, n, "ImageId")
}

// DecodeQuery implements query.Decodable.
func (v *EnableImageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageId != nil, n, "ImageId")
}

// DecodeQuery implements query.Decodable.
func (v *EnableSerialConsoleAccessRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EnableSnapshotBlockPublicAccessRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "State":
			v.State = d.Enum(k, valuesSnapshotBlockPublicAccessState)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.State != nil, n, "State")
}

// DecodeQuery implements query.Decodable.
func (v *EnableTransitGatewayRouteTablePropagationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "TransitGatewayAttachmentId":
			v.TransitGatewayAttachmentId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "TransitGatewayRouteTableAnnouncementId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
	d.Require(v.TransitGatewayAttachmentId != nil, n, "TransitGatewayAttachmentId")
}

// DecodeQuery implements query.Decodable.
func (v *EnableVgwRoutePropagationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GatewayId":
			v.GatewayId = d.String(k)
		case "RouteTableId":
			v.RouteTableId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GatewayId != nil, n, "GatewayId")
	d.Require(v.RouteTableId != nil, n, "RouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *EnableVolumeIORequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VolumeId":
			v.VolumeId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VolumeId != nil, n, "VolumeId")
}

// DecodeQuery implements query.Decodable.
func (v *EnclaveOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Enabled":
			v.Enabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ExportClientVpnClientCertificateRevocationListRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *ExportClientVpnClientConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *ExportImageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		case "DiskImageFormat":
			v.DiskImageFormat = d.Enum(k, valuesDiskImageFormat)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ImageId":
			v.ImageId = d.String(k)
		case "S3ExportLocation":
			if e := new(ExportTaskS3LocationRequest); d.Given(e, k) {
				v.S3ExportLocation = e
			}
		case "RoleName":
			v.RoleName = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DiskImageFormat != nil, n, "DiskImageFormat")
	d.Require(v.ImageId != nil, n, "ImageId")
	d.Require(v.S3ExportLocation != nil, n, "S3ExportLocation")
}

// DecodeQuery implements query.Decodable.
func (v *ExportTaskS3LocationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "S3Bucket":
			v.S3Bucket = d.String(k)
		case "S3Prefix":
			v.S3Prefix = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.S3Bucket != nil, n, "S3Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *FastLaunchLaunchTemplateSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchTemplateId":
			v.LaunchTemplateId = d.String(k)
		case "LaunchTemplateName":
			v.LaunchTemplateName = d.String(k)
		case "Version":
			v.Version = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Version != nil, n, "Version")
}

// DecodeQuery implements query.Decodable.
func (v *FastLaunchSnapshotConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetResourceCount":
			v.TargetResourceCount = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Filter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.String(k)
		case "Value":
			v.Values = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FleetBlockDeviceMappingRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DeviceName":
			v.DeviceName = d.String(k)
		case "VirtualName":
			v.VirtualName = d.String(k)
		case "Ebs":
			if e := new(FleetEbsBlockDeviceRequest); d.Given(e, k) {
				v.Ebs = e
			}
		case "NoDevice":
			v.NoDevice = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FleetEbsBlockDeviceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "DeleteOnTermination":
			v.DeleteOnTermination = d.Bool(k)
		case "Iops":
			v.Iops = d.Int(k, 32)
		case "Throughput":
			v.Throughput = d.Int(k, 32)
		case "KmsKeyId":
			v.KmsKeyId = d.String(k)
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "VolumeSize":
			v.VolumeSize = d.Int(k, 32)
		case "VolumeType":
			v.VolumeType = d.Enum(k, valuesVolumeType)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FleetIamInstanceProfileSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Arn":
			v.Arn = d.String(k)
		case "Name":
			v.Name = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FleetInstanceMetadataOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HttpTokens":
			v.HttpTokens = d.Enum(k, valuesFleetHttpTokensState)
		case "HttpPutResponseHopLimit":
			v.HttpPutResponseHopLimit = d.Int(k, 32)
		case "HttpEndpoint":
			v.HttpEndpoint = d.Enum(k, valuesFleetInstanceMetadataEndpointState)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FleetLaunchTemplateConfigRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchTemplateSpecification":
			if e := new(FleetLaunchTemplateSpecificationRequest); d.Given(e, k) {
				v.LaunchTemplateSpecification = e
			}
		case "Overrides":
			v.Overrides = []*FleetLaunchTemplateOverridesRequest{}
			for k := range d.Items(k, "") {
				e := new(FleetLaunchTemplateOverridesRequest)
				e.DecodeQuery(d, k)
				v.Overrides = append(v.Overrides, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FleetLaunchTemplateOverridesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceType":
			v.InstanceType = d.String(k)
		case "MaxPrice":
			v.MaxPrice = d.String(k)
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		case "WeightedCapacity":
			v.WeightedCapacity = d.Float(k)
		case "Priority":
			v.Priority = d.Float(k)
		case "Placement":
			if e := new(Placement); d.Given(e, k) {
				v.Placement = e
			}
		case "KeyName":
			v.KeyName = d.String(k)
		case "BlockDeviceMapping":
			v.BlockDeviceMappings = []*FleetBlockDeviceMappingRequest{}
			for k := range d.Items(k, "") {
				e := new(FleetBlockDeviceMappingRequest)
				e.DecodeQuery(d, k)
				v.BlockDeviceMappings = append(v.BlockDeviceMappings, e)
			}
		case "IamInstanceProfile":
			if e := new(FleetIamInstanceProfileSpecificationRequest); d.Given(e, k) {
				v.IamInstanceProfile = e
			}
		case "MetadataOptions":
			if e := new(FleetInstanceMetadataOptionsRequest); d.Given(e, k) {
				v.MetadataOptions = e
			}
		case "InstanceRequirements":
			if e := new(InstanceRequirementsRequest); d.Given(e, k) {
				v.InstanceRequirements = e
			}
		case "ImageId":
			v.ImageId = d.String(k)
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FleetLaunchTemplateSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchTemplateId":
			v.LaunchTemplateId = d.String(k)
		case "LaunchTemplateName":
			v.LaunchTemplateName = d.String(k)
			d.Length(k, v.LaunchTemplateName, 3, 128)
		case "Version":
			v.Version = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FleetLaunchTemplateSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchTemplateId":
			v.LaunchTemplateId = d.String(k)
		case "LaunchTemplateName":
			v.LaunchTemplateName = d.String(k)
			d.Length(k, v.LaunchTemplateName, 3, 128)
		case "Version":
			v.Version = d.String(k)
		case "LaunchTemplateSpecificationUserData":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FleetSpotCapacityRebalanceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ReplacementStrategy":
			v.ReplacementStrategy = d.Enum(k, valuesFleetReplacementStrategy)
		case "TerminationDelay":
			v.TerminationDelay = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FleetSpotMaintenanceStrategiesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityRebalance":
			if e := new(FleetSpotCapacityRebalanceRequest); d.Given(e, k) {
				v.CapacityRebalance = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetAllowedImagesSettingsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetAssociatedIpv6PoolCidrsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PoolId":
			v.PoolId = d.String(k)
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PoolId != nil, n, "PoolId")
}

// DecodeQuery implements query.Decodable.
func (v *GetCapacityReservationUsageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityReservationId":
			v.CapacityReservationId = d.String(k)
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CapacityReservationId != nil, n, "CapacityReservationId")
}

// DecodeQuery implements query.Decodable.
func (v *GetConsoleOutputRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "Latest":
			v.Latest = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *GetConsoleScreenshotRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "WakeUp":
			v.WakeUp = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *GetDefaultCreditSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceFamily":
			v.InstanceFamily = d.Enum(k, valuesUnlimitedSupportedInstanceFamily)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceFamily != nil, n, "InstanceFamily")
}

// DecodeQuery implements query.Decodable.
func (v *GetEbsDefaultKmsKeyIdRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetEbsEncryptionByDefaultRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetInstanceMetadataDefaultsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetInstanceTypesFromInstanceRequirementsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ArchitectureType":
			v.ArchitectureTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesArchitectureType); e != nil {
					v.ArchitectureTypes = append(v.ArchitectureTypes, *e)
				}
			}
			d.Count(k, len(v.ArchitectureTypes), 0, 3)
		case "VirtualizationType":
			v.VirtualizationTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesVirtualizationType); e != nil {
					v.VirtualizationTypes = append(v.VirtualizationTypes, *e)
				}
			}
			d.Count(k, len(v.VirtualizationTypes), 0, 2)
		case "InstanceRequirements":
			if e := new(InstanceRequirementsRequest); d.Given(e, k) {
				v.InstanceRequirements = e
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		case "Context":
			v.Context = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.ArchitectureTypes) > 0, n, "ArchitectureType")
	d.Require(len(v.VirtualizationTypes) > 0, n, "VirtualizationType")
	d.Require(v.InstanceRequirements != nil, n, "InstanceRequirements")
}

// DecodeQuery implements query.Decodable.
func (v *GetInstanceUefiDataRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *GetLaunchTemplateDataRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *GetManagedPrefixListAssociationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "PrefixListId":
			v.PrefixListId = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 255)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PrefixListId != nil, n, "PrefixListId")
}

// DecodeQuery implements query.Decodable.
func (v *GetManagedPrefixListEntriesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "PrefixListId":
			v.PrefixListId = d.String(k)
		case "TargetVersion":
			v.TargetVersion = d.Int(k, 64)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PrefixListId != nil, n, "PrefixListId")
}

// DecodeQuery implements query.Decodable.
func (v *GetPasswordDataRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *GetSecurityGroupsForVpcRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VpcId":
			v.VpcId = d.String(k)
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *GetSerialConsoleAccessStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetSnapshotBlockPublicAccessStateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetSubnetCidrReservationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubnetId != nil, n, "SubnetId")
}

// DecodeQuery implements query.Decodable.
func (v *GetTransitGatewayAttachmentPropagationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayAttachmentId":
			v.TransitGatewayAttachmentId = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayAttachmentId != nil, n, "TransitGatewayAttachmentId")
}

// DecodeQuery implements query.Decodable.
func (v *GetTransitGatewayPrefixListReferencesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *GetTransitGatewayRouteTableAssociationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *GetTransitGatewayRouteTablePropagationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *GetVpnConnectionDeviceSampleConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VpnConnectionId":
			v.VpnConnectionId = d.String(k)
		case "VpnConnectionDeviceTypeId":
			v.VpnConnectionDeviceTypeId = d.String(k)
		case "InternetKeyExchangeVersion":
			v.InternetKeyExchangeVersion = d.String(k)
		case "SampleType":
			v.SampleType = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpnConnectionId != nil, n, "VpnConnectionId")
	d.Require(v.VpnConnectionDeviceTypeId != nil, n, "VpnConnectionDeviceTypeId")
}

// DecodeQuery implements query.Decodable.
func (v *GetVpnConnectionDeviceTypesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 200, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GroupIdentifier) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupId":
			v.GroupId = d.String(k)
		case "GroupName":
			v.GroupName = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *HibernationOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Configured":
			v.Configured = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *IKEVersionsRequestListValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *IamInstanceProfileSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Arn":
			v.Arn = d.String(k)
		case "Name":
			v.Name = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *IcmpTypeCode) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Code":
			v.Code = d.Int(k, 32)
		case "Type":
			v.Type = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ImageCriterionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageProvider":
			v.ImageProviders = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ImageProviders = append(v.ImageProviders, *e)
				}
			}
		case "MarketplaceProductCode":
			d.Refuse(k)
		case "ImageName":
			v.ImageNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ImageNames = append(v.ImageNames, *e)
				}
			}
		case "DeprecationTimeCondition":
			if e := new(DeprecationTimeConditionRequest); d.Given(e, k) {
				v.DeprecationTimeCondition = e
			}
		case "CreationDateCondition":
			if e := new(CreationDateConditionRequest); d.Given(e, k) {
				v.CreationDateCondition = e
			}
		case "ImageWatermark":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ImageDiskContainer) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Description":
			v.Description = d.Text(k)
		case "DeviceName":
			v.DeviceName = d.String(k)
		case "Format":
			v.Format = d.String(k)
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "Url":
			v.Url = d.String(k)
		case "UserBucket":
			if e := new(UserBucket); d.Given(e, k) {
				v.UserBucket = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ImportClientVpnClientCertificateRevocationListRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "CertificateRevocationList":
			v.CertificateRevocationList = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
	d.Require(v.CertificateRevocationList != nil, n, "CertificateRevocationList")
}

// DecodeQuery implements query.Decodable.
func (v *ImportImageLicenseConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LicenseConfigurationArn":
			v.LicenseConfigurationArn = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ImportImageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Architecture":
			v.Architecture = d.String(k)
		case "ClientData":
			if e := new(ClientData); d.Given(e, k) {
				v.ClientData = e
			}
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		case "DiskContainer":
			v.DiskContainers = []*ImageDiskContainer{}
			for k := range d.Items(k, "") {
				e := new(ImageDiskContainer)
				e.DecodeQuery(d, k)
				v.DiskContainers = append(v.DiskContainers, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "Hypervisor":
			v.Hypervisor = d.String(k)
		case "KmsKeyId":
			v.KmsKeyId = d.String(k)
		case "LicenseType":
			v.LicenseType = d.String(k)
		case "Platform":
			v.Platform = d.String(k)
		case "RoleName":
			v.RoleName = d.String(k)
		case "LicenseSpecifications":
			v.LicenseSpecifications = []*ImportImageLicenseConfigurationRequest{}
			for k := range d.Items(k, "") {
				e := new(ImportImageLicenseConfigurationRequest)
				e.DecodeQuery(d, k)
				v.LicenseSpecifications = append(v.LicenseSpecifications, e)
			}
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "UsageOperation":
			v.UsageOperation = d.String(k)
		case "BootMode":
			v.BootMode = d.Enum(k, valuesBootModeValues)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ImportKeyPairRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "KeyName":
			v.KeyName = d.String(k)
		case "PublicKeyMaterial":
			v.PublicKeyMaterial = d.Blob(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyName != nil, n, "KeyName")
	d.Require(v.PublicKeyMaterial != nil, n, "PublicKeyMaterial")
}

// DecodeQuery implements query.Decodable.
func (v *ImportSnapshotRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientData":
			if e := new(ClientData); d.Given(e, k) {
				v.ClientData = e
			}
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		case "DiskContainer":
			if e := new(SnapshotDiskContainer); d.Given(e, k) {
				v.DiskContainer = e
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "KmsKeyId":
			v.KmsKeyId = d.String(k)
		case "RoleName":
			v.RoleName = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceBlockDeviceMappingSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DeviceName":
			v.DeviceName = d.String(k)
		case "Ebs":
			if e := new(EbsInstanceBlockDeviceSpecification); d.Given(e, k) {
				v.Ebs = e
			}
		case "VirtualName":
			v.VirtualName = d.String(k)
		case "NoDevice":
			v.NoDevice = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceCreditSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "CpuCredits":
			v.CpuCredits = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *InstanceIpv6Address) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Ipv6Address":
			v.Ipv6Address = d.String(k)
		case "IsPrimaryIpv6":
			v.IsPrimaryIpv6 = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceIpv6AddressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Ipv6Address":
			v.Ipv6Address = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceMaintenanceOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoRecovery":
			v.AutoRecovery = d.Enum(k, valuesInstanceAutoRecoveryState)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceMarketOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MarketType":
			v.MarketType = d.Enum(k, valuesMarketType, "interruptible-capacity-reservation", "on-demand")
		case "SpotOptions":
			if e := new(SpotMarketOptions); d.Given(e, k) {
				v.SpotOptions = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceMetadataOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HttpTokens":
			v.HttpTokens = d.Enum(k, valuesHttpTokensState)
		case "HttpPutResponseHopLimit":
			v.HttpPutResponseHopLimit = d.Int(k, 32)
		case "HttpEndpoint":
			v.HttpEndpoint = d.Enum(k, valuesInstanceMetadataEndpointState)
		case "HttpProtocolIpv6":
			v.HttpProtocolIpv6 = d.Enum(k, valuesInstanceMetadataProtocolState)
		case "InstanceMetadataTags":
			v.InstanceMetadataTags = d.Enum(k, valuesInstanceMetadataTagsState)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceNetworkInterfaceSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociatePublicIpAddress":
			v.AssociatePublicIpAddress = d.Bool(k)
		case "DeleteOnTermination":
			v.DeleteOnTermination = d.Bool(k)
		case "Description":
			v.Description = d.Text(k)
		case "DeviceIndex":
			v.DeviceIndex = d.Int(k, 32)
		case "SecurityGroupId":
			v.Groups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Groups = append(v.Groups, *e)
				}
			}
		case "Ipv6AddressCount":
			v.Ipv6AddressCount = d.Int(k, 32)
		case "Ipv6Addresses":
			v.Ipv6Addresses = []*InstanceIpv6Address{}
			for k := range d.Items(k, "") {
				e := new(InstanceIpv6Address)
				e.DecodeQuery(d, k)
				v.Ipv6Addresses = append(v.Ipv6Addresses, e)
			}
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "PrivateIpAddress":
			v.PrivateIpAddress = d.String(k)
		case "PrivateIpAddresses":
			v.PrivateIpAddresses = []*PrivateIpAddressSpecification{}
			for k := range d.Items(k, "") {
				e := new(PrivateIpAddressSpecification)
				e.DecodeQuery(d, k)
				v.PrivateIpAddresses = append(v.PrivateIpAddresses, e)
			}
		case "SecondaryPrivateIpAddressCount":
			v.SecondaryPrivateIpAddressCount = d.Int(k, 32)
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "AssociateCarrierIpAddress":
			v.AssociateCarrierIpAddress = d.Bool(k)
		case "InterfaceType":
			v.InterfaceType = d.String(k)
		case "NetworkCardIndex":
			v.NetworkCardIndex = d.Int(k, 32)
		case "Ipv4Prefix":
			v.Ipv4Prefixes = []*Ipv4PrefixSpecificationRequest{}
			for k := range d.Items(k, "") {
				e := new(Ipv4PrefixSpecificationRequest)
				e.DecodeQuery(d, k)
				v.Ipv4Prefixes = append(v.Ipv4Prefixes, e)
			}
		case "Ipv4PrefixCount":
			v.Ipv4PrefixCount = d.Int(k, 32)
		case "Ipv6Prefix":
			v.Ipv6Prefixes = []*Ipv6PrefixSpecificationRequest{}
			for k := range d.Items(k, "") {
				e := new(Ipv6PrefixSpecificationRequest)
				e.DecodeQuery(d, k)
				v.Ipv6Prefixes = append(v.Ipv6Prefixes, e)
			}
		case "Ipv6PrefixCount":
			v.Ipv6PrefixCount = d.Int(k, 32)
		case "PrimaryIpv6":
			v.PrimaryIpv6 = d.Bool(k)
		case "EnaSrdSpecification":
			if e := new(EnaSrdSpecificationRequest); d.Given(e, k) {
				v.EnaSrdSpecification = e
			}
		case "ConnectionTrackingSpecification":
			if e := new(ConnectionTrackingSpecificationRequest); d.Given(e, k) {
				v.ConnectionTrackingSpecification = e
			}
		case "EnaQueueCount":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceRequirements) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VCpuCount":
			if e := new(VCpuCountRange); d.Given(e, k) {
				v.VCpuCount = e
			}
		case "MemoryMiB":
			if e := new(MemoryMiB); d.Given(e, k) {
				v.MemoryMiB = e
			}
		case "CpuManufacturerSet":
			v.CpuManufacturers = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesCpuManufacturer); e != nil {
					v.CpuManufacturers = append(v.CpuManufacturers, *e)
				}
			}
		case "MemoryGiBPerVCpu":
			if e := new(MemoryGiBPerVCpu); d.Given(e, k) {
				v.MemoryGiBPerVCpu = e
			}
		case "ExcludedInstanceTypeSet":
			v.ExcludedInstanceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ExcludedInstanceTypes = append(v.ExcludedInstanceTypes, *e)
				}
			}
			d.Count(k, len(v.ExcludedInstanceTypes), 0, 400)
		case "InstanceGenerationSet":
			v.InstanceGenerations = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesInstanceGeneration); e != nil {
					v.InstanceGenerations = append(v.InstanceGenerations, *e)
				}
			}
		case "SpotMaxPricePercentageOverLowestPrice":
			v.SpotMaxPricePercentageOverLowestPrice = d.Int(k, 32)
		case "OnDemandMaxPricePercentageOverLowestPrice":
			v.OnDemandMaxPricePercentageOverLowestPrice = d.Int(k, 32)
		case "BareMetal":
			v.BareMetal = d.Enum(k, valuesBareMetal)
		case "BurstablePerformance":
			v.BurstablePerformance = d.Enum(k, valuesBurstablePerformance)
		case "RequireHibernateSupport":
			v.RequireHibernateSupport = d.Bool(k)
		case "NetworkInterfaceCount":
			if e := new(NetworkInterfaceCount); d.Given(e, k) {
				v.NetworkInterfaceCount = e
			}
		case "LocalStorage":
			v.LocalStorage = d.Enum(k, valuesLocalStorage)
		case "LocalStorageTypeSet":
			v.LocalStorageTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesLocalStorageType); e != nil {
					v.LocalStorageTypes = append(v.LocalStorageTypes, *e)
				}
			}
		case "TotalLocalStorageGB":
			if e := new(TotalLocalStorageGB); d.Given(e, k) {
				v.TotalLocalStorageGB = e
			}
		case "BaselineEbsBandwidthMbps":
			if e := new(BaselineEbsBandwidthMbps); d.Given(e, k) {
				v.BaselineEbsBandwidthMbps = e
			}
		case "AcceleratorTypeSet":
			v.AcceleratorTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesAcceleratorType); e != nil {
					v.AcceleratorTypes = append(v.AcceleratorTypes, *e)
				}
			}
		case "AcceleratorCount":
			if e := new(AcceleratorCount); d.Given(e, k) {
				v.AcceleratorCount = e
			}
		case "AcceleratorManufacturerSet":
			v.AcceleratorManufacturers = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesAcceleratorManufacturer); e != nil {
					v.AcceleratorManufacturers = append(v.AcceleratorManufacturers, *e)
				}
			}
		case "AcceleratorNameSet":
			v.AcceleratorNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesAcceleratorName); e != nil {
					v.AcceleratorNames = append(v.AcceleratorNames, *e)
				}
			}
		case "AcceleratorTotalMemoryMiB":
			if e := new(AcceleratorTotalMemoryMiB); d.Given(e, k) {
				v.AcceleratorTotalMemoryMiB = e
			}
		case "NetworkBandwidthGbps":
			if e := new(NetworkBandwidthGbps); d.Given(e, k) {
				v.NetworkBandwidthGbps = e
			}
		case "AllowedInstanceTypeSet":
			v.AllowedInstanceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AllowedInstanceTypes = append(v.AllowedInstanceTypes, *e)
				}
			}
			d.Count(k, len(v.AllowedInstanceTypes), 0, 400)
		case "MaxSpotPriceAsPercentageOfOptimalOnDemandPrice":
			v.MaxSpotPriceAsPercentageOfOptimalOnDemandPrice = d.Int(k, 32)
		case "BaselinePerformanceFactors":
			if e := new(BaselinePerformanceFactors); d.Given(e, k) {
				v.BaselinePerformanceFactors = e
			}
		case "RequireEncryptionInTransit":
			v.RequireEncryptionInTransit = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *InstanceRequirementsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VCpuCount":
			if e := new(VCpuCountRangeRequest); d.Given(e, k) {
				v.VCpuCount = e
			}
		case "MemoryMiB":
			if e := new(MemoryMiBRequest); d.Given(e, k) {
				v.MemoryMiB = e
			}
		case "CpuManufacturer":
			v.CpuManufacturers = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesCpuManufacturer); e != nil {
					v.CpuManufacturers = append(v.CpuManufacturers, *e)
				}
			}
		case "MemoryGiBPerVCpu":
			if e := new(MemoryGiBPerVCpuRequest); d.Given(e, k) {
				v.MemoryGiBPerVCpu = e
			}
		case "ExcludedInstanceType":
			v.ExcludedInstanceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ExcludedInstanceTypes = append(v.ExcludedInstanceTypes, *e)
				}
			}
			d.Count(k, len(v.ExcludedInstanceTypes), 0, 400)
		case "InstanceGeneration":
			v.InstanceGenerations = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesInstanceGeneration); e != nil {
					v.InstanceGenerations = append(v.InstanceGenerations, *e)
				}
			}
		case "SpotMaxPricePercentageOverLowestPrice":
			v.SpotMaxPricePercentageOverLowestPrice = d.Int(k, 32)
		case "OnDemandMaxPricePercentageOverLowestPrice":
			v.OnDemandMaxPricePercentageOverLowestPrice = d.Int(k, 32)
		case "BareMetal":
			v.BareMetal = d.Enum(k, valuesBareMetal)
		case "BurstablePerformance":
			v.BurstablePerformance = d.Enum(k, valuesBurstablePerformance)
		case "RequireHibernateSupport":
			v.RequireHibernateSupport = d.Bool(k)
		case "NetworkInterfaceCount":
			if e := new(NetworkInterfaceCountRequest); d.Given(e, k) {
				v.NetworkInterfaceCount = e
			}
		case "LocalStorage":
			v.LocalStorage = d.Enum(k, valuesLocalStorage)
		case "LocalStorageType":
			v.LocalStorageTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesLocalStorageType); e != nil {
					v.LocalStorageTypes = append(v.LocalStorageTypes, *e)
				}
			}
		case "TotalLocalStorageGB":
			if e := new(TotalLocalStorageGBRequest); d.Given(e, k) {
				v.TotalLocalStorageGB = e
			}
		case "BaselineEbsBandwidthMbps":
			if e := new(BaselineEbsBandwidthMbpsRequest); d.Given(e, k) {
				v.BaselineEbsBandwidthMbps = e
			}
		case "AcceleratorType":
			v.AcceleratorTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesAcceleratorType); e != nil {
					v.AcceleratorTypes = append(v.AcceleratorTypes, *e)
				}
			}
		case "AcceleratorCount":
			if e := new(AcceleratorCountRequest); d.Given(e, k) {
				v.AcceleratorCount = e
			}
		case "AcceleratorManufacturer":
			v.AcceleratorManufacturers = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesAcceleratorManufacturer); e != nil {
					v.AcceleratorManufacturers = append(v.AcceleratorManufacturers, *e)
				}
			}
		case "AcceleratorName":
			v.AcceleratorNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesAcceleratorName); e != nil {
					v.AcceleratorNames = append(v.AcceleratorNames, *e)
				}
			}
		case "AcceleratorTotalMemoryMiB":
			if e := new(AcceleratorTotalMemoryMiBRequest); d.Given(e, k) {
				v.AcceleratorTotalMemoryMiB = e
			}
		case "NetworkBandwidthGbps":
			if e := new(NetworkBandwidthGbpsRequest); d.Given(e, k) {
				v.NetworkBandwidthGbps = e
			}
		case "AllowedInstanceType":
			v.AllowedInstanceTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AllowedInstanceTypes = append(v.AllowedInstanceTypes, *e)
				}
			}
			d.Count(k, len(v.AllowedInstanceTypes), 0, 400)
		case "MaxSpotPriceAsPercentageOfOptimalOnDemandPrice":
			v.MaxSpotPriceAsPercentageOfOptimalOnDemandPrice = d.Int(k, 32)
		case "BaselinePerformanceFactors":
			if e := new(BaselinePerformanceFactorsRequest); d.Given(e, k) {
				v.BaselinePerformanceFactors = e
			}
		case "RequireEncryptionInTransit":
			v.RequireEncryptionInTransit = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VCpuCount != nil, n, "VCpuCount")
	d.Require(v.MemoryMiB != nil, n, "MemoryMiB")
}

// DecodeQuery implements query.Decodable.
func (v *InstanceSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "ExcludeBootVolume":
			v.ExcludeBootVolume = d.Bool(k)
		case "ExcludeDataVolumeId":
			v.ExcludeDataVolumeIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ExcludeDataVolumeIds = append(v.ExcludeDataVolumeIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *IpPermission) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "IpProtocol":
			v.IpProtocol = d.String(k)
		case "FromPort":
			v.FromPort = d.Int(k, 32)
		case "ToPort":
			v.ToPort = d.Int(k, 32)
		case "Groups":
			v.UserIdGroupPairs = []*UserIdGroupPair{}
			for k := range d.Items(k, "") {
				e := new(UserIdGroupPair)
				e.DecodeQuery(d, k)
				v.UserIdGroupPairs = append(v.UserIdGroupPairs, e)
			}
		case "IpRanges":
			v.IpRanges = []*IpRange{}
			for k := range d.Items(k, "") {
				e := new(IpRange)
				e.DecodeQuery(d, k)
				v.IpRanges = append(v.IpRanges, e)
			}
		case "Ipv6Ranges":
			v.Ipv6Ranges = []*Ipv6Range{}
			for k := range d.Items(k, "") {
				e := new(Ipv6Range)
				e.DecodeQuery(d, k)
				v.Ipv6Ranges = append(v.Ipv6Ranges, e)
			}
		case "PrefixListIds":
			v.PrefixListIds = []*PrefixListId{}
			for k := range d.Items(k, "") {
				e := new(PrefixListId)
				e.DecodeQuery(d, k)
				v.PrefixListIds = append(v.PrefixListIds, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *IpRange) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Description":
			v.Description = d.Text(k)
		case "CidrIp":
			v.CidrIp = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Ipv4PrefixSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Ipv4Prefix":
			v.Ipv4Prefix = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Ipv6PrefixSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Ipv6Prefix":
			v.Ipv6Prefix = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Ipv6Range) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Description":
			v.Description = d.Text(k)
		case "CidrIpv6":
			v.CidrIpv6 = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchPermission) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OrganizationArn":
			v.OrganizationArn = d.String(k)
		case "OrganizationalUnitArn":
			v.OrganizationalUnitArn = d.String(k)
		case "UserId":
			v.UserId = d.String(k)
		case "Group":
			v.Group = d.Enum(k, valuesPermissionGroup)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchPermissionModifications) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Add":
			v.Add = []*LaunchPermission{}
			for k := range d.Items(k, "") {
				e := new(LaunchPermission)
				e.DecodeQuery(d, k)
				v.Add = append(v.Add, e)
			}
		case "Remove":
			v.Remove = []*LaunchPermission{}
			for k := range d.Items(k, "") {
				e := new(LaunchPermission)
				e.DecodeQuery(d, k)
				v.Remove = append(v.Remove, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateBlockDeviceMappingRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DeviceName":
			v.DeviceName = d.String(k)
		case "VirtualName":
			v.VirtualName = d.String(k)
		case "Ebs":
			if e := new(LaunchTemplateEbsBlockDeviceRequest); d.Given(e, k) {
				v.Ebs = e
			}
		case "NoDevice":
			v.NoDevice = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateCapacityReservationSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityReservationPreference":
			v.CapacityReservationPreference = d.Enum(k, valuesCapacityReservationPreference, "capacity-reservations-only")
		case "CapacityReservationTarget":
			if e := new(CapacityReservationTarget); d.Given(e, k) {
				v.CapacityReservationTarget = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchTemplateSpecification":
			if e := new(FleetLaunchTemplateSpecification); d.Given(e, k) {
				v.LaunchTemplateSpecification = e
			}
		case "Overrides":
			v.Overrides = []*LaunchTemplateOverrides{}
			for k := range d.Items(k, "") {
				e := new(LaunchTemplateOverrides)
				e.DecodeQuery(d, k)
				v.Overrides = append(v.Overrides, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateCpuOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CoreCount":
			v.CoreCount = d.Int(k, 32)
		case "ThreadsPerCore":
			v.ThreadsPerCore = d.Int(k, 32)
		case "AmdSevSnp":
			v.AmdSevSnp = d.Enum(k, valuesAmdSevSnpSpecification)
		case "NestedVirtualization":
			v.NestedVirtualization = d.Enum(k, valuesNestedVirtualizationSpecification)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateEbsBlockDeviceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "DeleteOnTermination":
			v.DeleteOnTermination = d.Bool(k)
		case "Iops":
			v.Iops = d.Int(k, 32)
		case "KmsKeyId":
			v.KmsKeyId = d.String(k)
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "VolumeSize":
			v.VolumeSize = d.Int(k, 32)
		case "VolumeType":
			v.VolumeType = d.Enum(k, valuesVolumeType)
		case "Throughput":
			v.Throughput = d.Int(k, 32)
		case "VolumeInitializationRate":
			v.VolumeInitializationRate = d.Int(k, 32)
		case "EbsCardIndex":
			v.EbsCardIndex = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateElasticInferenceAccelerator) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.String(k)
		case "Count":
			v.Count = d.Int(k, 32)
			d.InRange(k, v.Count, 1, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateEnclaveOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Enabled":
			v.Enabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateHibernationOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Configured":
			v.Configured = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateIamInstanceProfileSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Arn":
			v.Arn = d.String(k)
		case "Name":
			v.Name = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateInstanceMaintenanceOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoRecovery":
			v.AutoRecovery = d.Enum(k, valuesLaunchTemplateAutoRecoveryState)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateInstanceMarketOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MarketType":
			v.MarketType = d.Enum(k, valuesMarketType, "interruptible-capacity-reservation", "on-demand")
		case "SpotOptions":
			if e := new(LaunchTemplateSpotMarketOptionsRequest); d.Given(e, k) {
				v.SpotOptions = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateInstanceMetadataOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HttpTokens":
			v.HttpTokens = d.Enum(k, valuesLaunchTemplateHttpTokensState)
		case "HttpPutResponseHopLimit":
			v.HttpPutResponseHopLimit = d.Int(k, 32)
		case "HttpEndpoint":
			v.HttpEndpoint = d.Enum(k, valuesLaunchTemplateInstanceMetadataEndpointState)
		case "HttpProtocolIpv6":
			v.HttpProtocolIpv6 = d.Enum(k, valuesLaunchTemplateInstanceMetadataProtocolIpv6)
		case "InstanceMetadataTags":
			v.InstanceMetadataTags = d.Enum(k, valuesLaunchTemplateInstanceMetadataTagsState)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateInstanceNetworkInterfaceSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssociateCarrierIpAddress":
			v.AssociateCarrierIpAddress = d.Bool(k)
		case "AssociatePublicIpAddress":
			v.AssociatePublicIpAddress = d.Bool(k)
		case "DeleteOnTermination":
			v.DeleteOnTermination = d.Bool(k)
		case "Description":
			v.Description = d.Text(k)
		case "DeviceIndex":
			v.DeviceIndex = d.Int(k, 32)
		case "SecurityGroupId":
			v.Groups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Groups = append(v.Groups, *e)
				}
			}
		case "InterfaceType":
			v.InterfaceType = d.String(k)
		case "Ipv6AddressCount":
			v.Ipv6AddressCount = d.Int(k, 32)
		case "Ipv6Addresses":
			v.Ipv6Addresses = []*InstanceIpv6AddressRequest{}
			for k := range d.Items(k, "") {
				e := new(InstanceIpv6AddressRequest)
				e.DecodeQuery(d, k)
				v.Ipv6Addresses = append(v.Ipv6Addresses, e)
			}
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "PrivateIpAddress":
			v.PrivateIpAddress = d.String(k)
		case "PrivateIpAddresses":
			v.PrivateIpAddresses = []*PrivateIpAddressSpecification{}
			for k := range d.Items(k, "") {
				e := new(PrivateIpAddressSpecification)
				e.DecodeQuery(d, k)
				v.PrivateIpAddresses = append(v.PrivateIpAddresses, e)
			}
		case "SecondaryPrivateIpAddressCount":
			v.SecondaryPrivateIpAddressCount = d.Int(k, 32)
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "NetworkCardIndex":
			v.NetworkCardIndex = d.Int(k, 32)
		case "Ipv4Prefix":
			v.Ipv4Prefixes = []*Ipv4PrefixSpecificationRequest{}
			for k := range d.Items(k, "") {
				e := new(Ipv4PrefixSpecificationRequest)
				e.DecodeQuery(d, k)
				v.Ipv4Prefixes = append(v.Ipv4Prefixes, e)
			}
		case "Ipv4PrefixCount":
			v.Ipv4PrefixCount = d.Int(k, 32)
		case "Ipv6Prefix":
			v.Ipv6Prefixes = []*Ipv6PrefixSpecificationRequest{}
			for k := range d.Items(k, "") {
				e := new(Ipv6PrefixSpecificationRequest)
				e.DecodeQuery(d, k)
				v.Ipv6Prefixes = append(v.Ipv6Prefixes, e)
			}
		case "Ipv6PrefixCount":
			v.Ipv6PrefixCount = d.Int(k, 32)
		case "PrimaryIpv6":
			v.PrimaryIpv6 = d.Bool(k)
		case "EnaSrdSpecification":
			if e := new(EnaSrdSpecificationRequest); d.Given(e, k) {
				v.EnaSrdSpecification = e
			}
		case "ConnectionTrackingSpecification":
			if e := new(ConnectionTrackingSpecificationRequest); d.Given(e, k) {
				v.ConnectionTrackingSpecification = e
			}
		case "EnaQueueCount":
			v.EnaQueueCount = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateInstanceSecondaryInterfaceSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DeleteOnTermination":
			v.DeleteOnTermination = d.Bool(k)
		case "DeviceIndex":
			v.DeviceIndex = d.Int(k, 32)
		case "PrivateIpAddress":
			v.PrivateIpAddresses = []*SecondaryInterfacePrivateIpAddressSpecificationRequest{}
			for k := range d.Items(k, "") {
				e := new(SecondaryInterfacePrivateIpAddressSpecificationRequest)
				e.DecodeQuery(d, k)
				v.PrivateIpAddresses = append(v.PrivateIpAddresses, e)
			}
		case "PrivateIpAddressCount":
			v.PrivateIpAddressCount = d.Int(k, 32)
		case "SecondarySubnetId":
			v.SecondarySubnetId = d.String(k)
		case "InterfaceType":
			v.InterfaceType = d.Enum(k, valuesSecondaryInterfaceType)
		case "NetworkCardIndex":
			v.NetworkCardIndex = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateLicenseConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LicenseConfigurationArn":
			v.LicenseConfigurationArn = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateNetworkPerformanceOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "BandwidthWeighting":
			v.BandwidthWeighting = d.Enum(k, valuesInstanceBandwidthWeighting)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateOverrides) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceType":
			v.InstanceType = d.String(k)
		case "SpotPrice":
			v.SpotPrice = d.String(k)
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		case "WeightedCapacity":
			v.WeightedCapacity = d.Float(k)
		case "Priority":
			v.Priority = d.Float(k)
		case "InstanceRequirements":
			if e := new(InstanceRequirements); d.Given(e, k) {
				v.InstanceRequirements = e
			}
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplatePlacementRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		case "Affinity":
			v.Affinity = d.String(k)
		case "GroupName":
			v.GroupName = d.String(k)
		case "HostId":
			v.HostId = d.String(k)
		case "Tenancy":
			v.Tenancy = d.Enum(k, valuesTenancy)
		case "SpreadDomain":
			v.SpreadDomain = d.String(k)
		case "HostResourceGroupArn":
			v.HostResourceGroupArn = d.String(k)
		case "PartitionNumber":
			v.PartitionNumber = d.Int(k, 32)
		case "GroupId":
			v.GroupId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplatePrivateDnsNameOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HostnameType":
			v.HostnameType = d.Enum(k, valuesHostnameType)
		case "EnableResourceNameDnsARecord":
			v.EnableResourceNameDnsARecord = d.Bool(k)
		case "EnableResourceNameDnsAAAARecord":
			v.EnableResourceNameDnsAAAARecord = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchTemplateId":
			v.LaunchTemplateId = d.String(k)
		case "LaunchTemplateName":
			v.LaunchTemplateName = d.String(k)
		case "Version":
			v.Version = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateSpotMarketOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaxPrice":
			v.MaxPrice = d.String(k)
		case "SpotInstanceType":
			v.SpotInstanceType = d.Enum(k, valuesSpotInstanceType)
		case "BlockDurationMinutes":
			v.BlockDurationMinutes = d.Int(k, 32)
		case "ValidUntil":
			v.ValidUntil = d.Time(k)
		case "InstanceInterruptionBehavior":
			v.InstanceInterruptionBehavior = d.Enum(k, valuesInstanceInterruptionBehavior)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplateTagSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceType)
		case "Tag":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LaunchTemplatesMonitoringRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Enabled":
			v.Enabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LicenseConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LicenseConfigurationArn":
			v.LicenseConfigurationArn = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListImagesInRecycleBinRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ImageIds = append(v.ImageIds, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.String(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListSnapshotsInRecycleBinRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "NextToken":
			v.NextToken = d.String(k)
		case "SnapshotId":
			v.SnapshotIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SnapshotIds = append(v.SnapshotIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListVolumesInRecycleBinRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VolumeId":
			v.VolumeIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VolumeIds = append(v.VolumeIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LoadBalancersConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClassicLoadBalancersConfig":
			if e := new(ClassicLoadBalancersConfig); d.Given(e, k) {
				v.ClassicLoadBalancersConfig = e
			}
		case "TargetGroupsConfig":
			if e := new(TargetGroupsConfig); d.Given(e, k) {
				v.TargetGroupsConfig = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LockSnapshotRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "LockMode":
			v.LockMode = d.Enum(k, valuesLockMode)
		case "CoolOffPeriod":
			v.CoolOffPeriod = d.Int(k, 32)
			d.InRange(k, v.CoolOffPeriod, 1, 72)
		case "LockDuration":
			v.LockDuration = d.Int(k, 32)
			d.InRange(k, v.LockDuration, 1, 36500)
		case "ExpirationDate":
			v.ExpirationDate = d.Time(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SnapshotId != nil, n, "SnapshotId")
	d.Require(v.LockMode != nil, n, "LockMode")
}

// DecodeQuery implements query.Decodable.
func (v *MemoryGiBPerVCpu) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Float(k)
		case "Max":
			v.Max = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MemoryGiBPerVCpuRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Float(k)
		case "Max":
			v.Max = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MemoryMiB) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MemoryMiBRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Min != nil, n, "Min")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyAddressAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AllocationId":
			v.AllocationId = d.String(k)
		case "DomainName":
			v.DomainName = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AllocationId != nil, n, "AllocationId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyCapacityReservationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityReservationId":
			v.CapacityReservationId = d.String(k)
		case "InstanceCount":
			v.InstanceCount = d.Int(k, 32)
		case "EndDate":
			v.EndDate = d.Time(k)
		case "EndDateType":
			v.EndDateType = d.Enum(k, valuesEndDateType)
		case "Accept":
			v.Accept = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "AdditionalInfo":
			v.AdditionalInfo = d.String(k)
		case "InstanceMatchCriteria":
			d.Refuse(k)
		case "AcceptModificationTerms":
			d.Refuse(k, "false", "0")
		case "StartDate":
			d.Refuse(k, "false", "0")
		case "QuoteId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CapacityReservationId != nil, n, "CapacityReservationId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyClientVpnEndpointRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "ServerCertificateArn":
			v.ServerCertificateArn = d.String(k)
		case "ConnectionLogOptions":
			if e := new(ConnectionLogOptions); d.Given(e, k) {
				v.ConnectionLogOptions = e
			}
		case "DnsServers":
			if e := new(DnsServersOptionsModifyStructure); d.Given(e, k) {
				v.DnsServers = e
			}
		case "VpnPort":
			v.VpnPort = d.Int(k, 32)
		case "Description":
			v.Description = d.Text(k)
		case "SplitTunnel":
			v.SplitTunnel = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SecurityGroupId":
			v.SecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupIds = append(v.SecurityGroupIds, *e)
				}
			}
		case "VpcId":
			v.VpcId = d.String(k)
		case "SelfServicePortal":
			d.Default(k, "disabled")
		case "ClientConnectOptions":
			d.Default(k, "false")
		case "SessionTimeoutHours":
			v.SessionTimeoutHours = d.Int(k, 32)
		case "ClientLoginBannerOptions":
			if e := new(ClientLoginBannerOptions); d.Given(e, k) {
				v.ClientLoginBannerOptions = e
			}
		case "ClientRouteEnforcementOptions":
			d.Default(k, "false")
		case "DisconnectOnSessionTimeout":
			v.DisconnectOnSessionTimeout = d.Bool(k)
		case "TransitGatewayConfiguration":
			d.Refuse(k, "false", "0")
		case "DevicePostureOptions":
			d.Default(k, "false")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyDefaultCreditSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceFamily":
			v.InstanceFamily = d.Enum(k, valuesUnlimitedSupportedInstanceFamily)
		case "CpuCredits":
			v.CpuCredits = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceFamily != nil, n, "InstanceFamily")
	d.Require(v.CpuCredits != nil, n, "CpuCredits")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyEbsDefaultKmsKeyIdRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KmsKeyId":
			v.KmsKeyId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KmsKeyId != nil, n, "KmsKeyId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyFleetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ExcessCapacityTerminationPolicy":
			v.ExcessCapacityTerminationPolicy = d.String(k)
		case "LaunchTemplateConfig":
			v.LaunchTemplateConfigs = []*FleetLaunchTemplateConfigRequest{}
			for k := range d.Items(k, "") {
				e := new(FleetLaunchTemplateConfigRequest)
				e.DecodeQuery(d, k)
				v.LaunchTemplateConfigs = append(v.LaunchTemplateConfigs, e)
			}
			d.Count(k, len(v.LaunchTemplateConfigs), 0, 50)
		case "FleetId":
			v.FleetId = d.String(k)
		case "TargetCapacitySpecification":
			if e := new(TargetCapacitySpecificationRequest); d.Given(e, k) {
				v.TargetCapacitySpecification = e
			}
		case "Context":
			v.Context = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FleetId != nil, n, "FleetId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyHostsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HostRecovery":
			v.HostRecovery = d.Enum(k, valuesHostRecovery)
		case "InstanceType":
			v.InstanceType = d.String(k)
		case "InstanceFamily":
			v.InstanceFamily = d.String(k)
		case "HostMaintenance":
			v.HostMaintenance = d.Enum(k, valuesHostMaintenance)
		case "HostId":
			v.HostIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.HostIds = append(v.HostIds, *e)
				}
			}
		case "AutoPlacement":
			v.AutoPlacement = d.Enum(k, valuesAutoPlacement)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.HostIds) > 0, n, "HostId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyImageAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Attribute":
			v.Attribute = d.String(k)
		case "Description":
			if e := new(AttributeValue); d.Given(e, k) {
				v.Description = e
			}
		case "ImageId":
			v.ImageId = d.String(k)
		case "LaunchPermission":
			if e := new(LaunchPermissionModifications); d.Given(e, k) {
				v.LaunchPermission = e
			}
		case "OperationType":
			v.OperationType = d.Enum(k, valuesOperationType)
		case "ProductCode":
			v.ProductCodes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ProductCodes = append(v.ProductCodes, *e)
				}
			}
		case "UserGroup":
			v.UserGroups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.UserGroups = append(v.UserGroups, *e)
				}
			}
		case "UserId":
			v.UserIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.UserIds = append(v.UserIds, *e)
				}
			}
		case "Value":
			v.Value = d.Text(k)
		case "OrganizationArn":
			v.OrganizationArns = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.OrganizationArns = append(v.OrganizationArns, *e)
				}
			}
		case "OrganizationalUnitArn":
			v.OrganizationalUnitArns = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.OrganizationalUnitArns = append(v.OrganizationalUnitArns, *e)
				}
			}
		case "ImdsSupport":
			if e := new(AttributeValue); d.Given(e, k) {
				v.ImdsSupport = e
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageId != nil, n, "ImageId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyInstanceAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SourceDestCheck":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.SourceDestCheck = e
			}
		case "EnclaveOptions":
			d.Refuse(k, "false", "0")
		case "DisableApiStop":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.DisableApiStop = e
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "Attribute":
			v.Attribute = d.Enum(k, valuesInstanceAttributeName)
		case "Value":
			v.Value = d.Text(k)
		case "BlockDeviceMapping":
			v.BlockDeviceMappings = []*InstanceBlockDeviceMappingSpecification{}
			for k := range d.Items(k, "") {
				e := new(InstanceBlockDeviceMappingSpecification)
				e.DecodeQuery(d, k)
				v.BlockDeviceMappings = append(v.BlockDeviceMappings, e)
			}
		case "DisableApiTermination":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.DisableApiTermination = e
			}
		case "InstanceType":
			if e := new(AttributeValue); d.Given(e, k) {
				v.InstanceType = e
			}
		case "Kernel":
			if e := new(AttributeValue); d.Given(e, k) {
				v.Kernel = e
			}
		case "Ramdisk":
			if e := new(AttributeValue); d.Given(e, k) {
				v.Ramdisk = e
			}
		case "UserData":
			if e := new(SecureBlobAttributeValue); d.Given(e, k) {
				v.UserData = e
			}
		case "InstanceInitiatedShutdownBehavior":
			if e := new(AttributeValue); d.Given(e, k) {
				v.InstanceInitiatedShutdownBehavior = e
			}
		case "GroupId":
			v.Groups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Groups = append(v.Groups, *e)
				}
			}
		case "EbsOptimized":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.EbsOptimized = e
			}
		case "SriovNetSupport":
			if e := new(AttributeValue); d.Given(e, k) {
				v.SriovNetSupport = e
			}
		case "EnaSupport":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.EnaSupport = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyInstanceCapacityReservationAttributesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "CapacityReservationSpecification":
			if e := new(CapacityReservationSpecification); d.Given(e, k) {
				v.CapacityReservationSpecification = e
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.CapacityReservationSpecification != nil, n, "CapacityReservationSpecification")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyInstanceCpuOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "CoreCount":
			v.CoreCount = d.Int(k, 32)
		case "ThreadsPerCore":
			v.ThreadsPerCore = d.Int(k, 32)
		case "NestedVirtualization":
			v.NestedVirtualization = d.Enum(k, valuesNestedVirtualizationSpecification)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyInstanceCreditSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "InstanceCreditSpecification":
			v.InstanceCreditSpecifications = []*InstanceCreditSpecificationRequest{}
			for k := range d.Items(k, "") {
				e := new(InstanceCreditSpecificationRequest)
				e.DecodeQuery(d, k)
				v.InstanceCreditSpecifications = append(v.InstanceCreditSpecifications, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.InstanceCreditSpecifications) > 0, n, "InstanceCreditSpecification")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyInstanceMaintenanceOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "AutoRecovery":
			v.AutoRecovery = d.Enum(k, valuesInstanceAutoRecoveryState)
		case "RebootMigration":
			d.Default(k, "default")
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyInstanceMetadataDefaultsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HttpTokens":
			v.HttpTokens = d.Enum(k, valuesMetadataDefaultHttpTokensState)
		case "HttpPutResponseHopLimit":
			v.HttpPutResponseHopLimit = d.Int(k, 32)
		case "HttpEndpoint":
			v.HttpEndpoint = d.Enum(k, valuesDefaultInstanceMetadataEndpointState)
		case "InstanceMetadataTags":
			v.InstanceMetadataTags = d.Enum(k, valuesDefaultInstanceMetadataTagsState)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "HttpTokensEnforced":
			d.Default(k, "disabled", "no-preference")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ModifyInstanceMetadataOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "HttpTokens":
			v.HttpTokens = d.Enum(k, valuesHttpTokensState)
		case "HttpPutResponseHopLimit":
			v.HttpPutResponseHopLimit = d.Int(k, 32)
		case "HttpEndpoint":
			v.HttpEndpoint = d.Enum(k, valuesInstanceMetadataEndpointState)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "HttpProtocolIpv6":
			v.HttpProtocolIpv6 = d.Enum(k, valuesInstanceMetadataProtocolState)
		case "InstanceMetadataTags":
			v.InstanceMetadataTags = d.Enum(k, valuesInstanceMetadataTagsState)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyInstancePlacementRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
		case "PartitionNumber":
			v.PartitionNumber = d.Int(k, 32)
		case "HostResourceGroupArn":
			v.HostResourceGroupArn = d.String(k)
		case "GroupId":
			v.GroupId = d.String(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "Tenancy":
			v.Tenancy = d.Enum(k, valuesHostTenancy)
		case "Affinity":
			v.Affinity = d.Enum(k, valuesAffinity)
		case "HostId":
			v.HostId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyLaunchTemplateRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "LaunchTemplateId":
			v.LaunchTemplateId = d.String(k)
		case "LaunchTemplateName":
			v.LaunchTemplateName = d.String(k)
			d.Length(k, v.LaunchTemplateName, 3, 128)
		case "SetDefaultVersion":
			v.DefaultVersion = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ModifyManagedPrefixListRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "PrefixListId":
			v.PrefixListId = d.String(k)
		case "CurrentVersion":
			v.CurrentVersion = d.Int(k, 64)
		case "PrefixListName":
			v.PrefixListName = d.String(k)
		case "AddEntry":
			v.AddEntries = []*AddPrefixListEntry{}
			for k := range d.Items(k, "") {
				e := new(AddPrefixListEntry)
				e.DecodeQuery(d, k)
				v.AddEntries = append(v.AddEntries, e)
			}
			d.Count(k, len(v.AddEntries), 0, 100)
		case "RemoveEntry":
			v.RemoveEntries = []*RemovePrefixListEntry{}
			for k := range d.Items(k, "") {
				e := new(RemovePrefixListEntry)
				e.DecodeQuery(d, k)
				v.RemoveEntries = append(v.RemoveEntries, e)
			}
			d.Count(k, len(v.RemoveEntries), 0, 100)
		case "MaxEntries":
			v.MaxEntries = d.Int(k, 32)
		case "IpamPrefixListResolverSyncEnabled":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PrefixListId != nil, n, "PrefixListId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyNetworkInterfaceAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EnaSrdSpecification":
			if e := new(EnaSrdSpecification); d.Given(e, k) {
				v.EnaSrdSpecification = e
			}
		case "EnablePrimaryIpv6":
			v.EnablePrimaryIpv6 = d.Bool(k)
		case "ConnectionTrackingSpecification":
			if e := new(ConnectionTrackingSpecificationRequest); d.Given(e, k) {
				v.ConnectionTrackingSpecification = e
			}
		case "AssociatePublicIpAddress":
			v.AssociatePublicIpAddress = d.Bool(k)
		case "AssociatedSubnetId":
			d.Refuse(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "Description":
			if e := new(AttributeValue); d.Given(e, k) {
				v.Description = e
			}
		case "SourceDestCheck":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.SourceDestCheck = e
			}
		case "SecurityGroupId":
			v.Groups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Groups = append(v.Groups, *e)
				}
			}
		case "Attachment":
			if e := new(NetworkInterfaceAttachmentChanges); d.Given(e, k) {
				v.Attachment = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInterfaceId != nil, n, "NetworkInterfaceId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyPrivateDnsNameOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "PrivateDnsHostnameType":
			v.PrivateDnsHostnameType = d.Enum(k, valuesHostnameType)
		case "EnableResourceNameDnsARecord":
			v.EnableResourceNameDnsARecord = d.Bool(k)
		case "EnableResourceNameDnsAAAARecord":
			v.EnableResourceNameDnsAAAARecord = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifySecurityGroupRulesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupId":
			v.GroupId = d.String(k)
		case "SecurityGroupRule":
			v.SecurityGroupRules = []*SecurityGroupRuleUpdate{}
			for k := range d.Items(k, "") {
				e := new(SecurityGroupRuleUpdate)
				e.DecodeQuery(d, k)
				v.SecurityGroupRules = append(v.SecurityGroupRules, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupId != nil, n, "GroupId")
	d.Require(len(v.SecurityGroupRules) > 0, n, "SecurityGroupRule")
}

// DecodeQuery implements query.Decodable.
func (v *ModifySnapshotAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Attribute":
			v.Attribute = d.Enum(k, valuesSnapshotAttributeName)
		case "CreateVolumePermission":
			if e := new(CreateVolumePermissionModifications); d.Given(e, k) {
				v.CreateVolumePermission = e
			}
		case "UserGroup":
			v.GroupNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.GroupNames = append(v.GroupNames, *e)
				}
			}
		case "OperationType":
			v.OperationType = d.Enum(k, valuesOperationType)
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "UserId":
			v.UserIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.UserIds = append(v.UserIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SnapshotId != nil, n, "SnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifySnapshotTierRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "StorageTier":
			v.StorageTier = d.Enum(k, valuesTargetStorageTier)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SnapshotId != nil, n, "SnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifySpotFleetRequestRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchTemplateConfig":
			v.LaunchTemplateConfigs = []*LaunchTemplateConfig{}
			for k := range d.Items(k, "") {
				e := new(LaunchTemplateConfig)
				e.DecodeQuery(d, k)
				v.LaunchTemplateConfigs = append(v.LaunchTemplateConfigs, e)
			}
		case "OnDemandTargetCapacity":
			v.OnDemandTargetCapacity = d.Int(k, 32)
		case "Context":
			v.Context = d.String(k)
		case "SpotFleetRequestId":
			v.SpotFleetRequestId = d.String(k)
		case "TargetCapacity":
			v.TargetCapacity = d.Int(k, 32)
		case "ExcessCapacityTerminationPolicy":
			v.ExcessCapacityTerminationPolicy = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SpotFleetRequestId != nil, n, "SpotFleetRequestId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifySubnetAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssignIpv6AddressOnCreation":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.AssignIpv6AddressOnCreation = e
			}
		case "MapPublicIpOnLaunch":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.MapPublicIpOnLaunch = e
			}
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "MapCustomerOwnedIpOnLaunch":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.MapCustomerOwnedIpOnLaunch = e
			}
		case "CustomerOwnedIpv4Pool":
			v.CustomerOwnedIpv4Pool = d.String(k)
		case "EnableDns64":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.EnableDns64 = e
			}
		case "PrivateDnsHostnameTypeOnLaunch":
			v.PrivateDnsHostnameTypeOnLaunch = d.Enum(k, valuesHostnameType)
		case "EnableResourceNameDnsARecordOnLaunch":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.EnableResourceNameDnsARecordOnLaunch = e
			}
		case "EnableResourceNameDnsAAAARecordOnLaunch":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.EnableResourceNameDnsAAAARecordOnLaunch = e
			}
		case "EnableLniAtDeviceIndex":
			v.EnableLniAtDeviceIndex = d.Int(k, 32)
		case "DisableLniAtDeviceIndex":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.DisableLniAtDeviceIndex = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubnetId != nil, n, "SubnetId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyTrafficMirrorFilterNetworkServicesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorFilterId":
			v.TrafficMirrorFilterId = d.String(k)
		case "AddNetworkService":
			v.AddNetworkServices = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesTrafficMirrorNetworkService); e != nil {
					v.AddNetworkServices = append(v.AddNetworkServices, *e)
				}
			}
		case "RemoveNetworkService":
			v.RemoveNetworkServices = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesTrafficMirrorNetworkService); e != nil {
					v.RemoveNetworkServices = append(v.RemoveNetworkServices, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrafficMirrorFilterId != nil, n, "TrafficMirrorFilterId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyTrafficMirrorFilterRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorFilterRuleId":
			v.TrafficMirrorFilterRuleId = d.String(k)
		case "TrafficDirection":
			v.TrafficDirection = d.Enum(k, valuesTrafficDirection)
		case "RuleNumber":
			v.RuleNumber = d.Int(k, 32)
		case "RuleAction":
			v.RuleAction = d.Enum(k, valuesTrafficMirrorRuleAction)
		case "DestinationPortRange":
			if e := new(TrafficMirrorPortRangeRequest); d.Given(e, k) {
				v.DestinationPortRange = e
			}
		case "SourcePortRange":
			if e := new(TrafficMirrorPortRangeRequest); d.Given(e, k) {
				v.SourcePortRange = e
			}
		case "Protocol":
			v.Protocol = d.Int(k, 32)
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "SourceCidrBlock":
			v.SourceCidrBlock = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		case "RemoveField":
			v.RemoveFields = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesTrafficMirrorFilterRuleField); e != nil {
					v.RemoveFields = append(v.RemoveFields, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrafficMirrorFilterRuleId != nil, n, "TrafficMirrorFilterRuleId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyTrafficMirrorSessionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TrafficMirrorSessionId":
			v.TrafficMirrorSessionId = d.String(k)
		case "TrafficMirrorTargetId":
			v.TrafficMirrorTargetId = d.String(k)
		case "TrafficMirrorFilterId":
			v.TrafficMirrorFilterId = d.String(k)
		case "PacketLength":
			d.Refuse(k, "false", "0")
		case "SessionNumber":
			v.SessionNumber = d.Int(k, 32)
		case "VirtualNetworkId":
			v.VirtualNetworkId = d.Int(k, 32)
		case "Description":
			v.Description = d.Text(k)
		case "RemoveField":
			v.RemoveFields = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesTrafficMirrorSessionField); e != nil {
					v.RemoveFields = append(v.RemoveFields, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TrafficMirrorSessionId != nil, n, "TrafficMirrorSessionId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyTransitGatewayOptions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AddTransitGatewayCidrBlocks":
			v.AddTransitGatewayCidrBlocks = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AddTransitGatewayCidrBlocks = append(v.AddTransitGatewayCidrBlocks, *e)
				}
			}
		case "RemoveTransitGatewayCidrBlocks":
			v.RemoveTransitGatewayCidrBlocks = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RemoveTransitGatewayCidrBlocks = append(v.RemoveTransitGatewayCidrBlocks, *e)
				}
			}
		case "VpnEcmpSupport":
			v.VpnEcmpSupport = d.Enum(k, valuesVpnEcmpSupportValue)
		case "DnsSupport":
			v.DnsSupport = d.Enum(k, valuesDnsSupportValue)
		case "SecurityGroupReferencingSupport":
			v.SecurityGroupReferencingSupport = d.Enum(k, valuesSecurityGroupReferencingSupportValue)
		case "AutoAcceptSharedAttachments":
			v.AutoAcceptSharedAttachments = d.Enum(k, valuesAutoAcceptSharedAttachmentsValue)
		case "DefaultRouteTableAssociation":
			v.DefaultRouteTableAssociation = d.Enum(k, valuesDefaultRouteTableAssociationValue)
		case "AssociationDefaultRouteTableId":
			v.AssociationDefaultRouteTableId = d.String(k)
		case "DefaultRouteTablePropagation":
			v.DefaultRouteTablePropagation = d.Enum(k, valuesDefaultRouteTablePropagationValue)
		case "PropagationDefaultRouteTableId":
			v.PropagationDefaultRouteTableId = d.String(k)
		case "AmazonSideAsn":
			v.AmazonSideAsn = d.Int(k, 64)
		case "EncryptionSupport":
			d.Default(k, "disable")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ModifyTransitGatewayPrefixListReferenceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "PrefixListId":
			v.PrefixListId = d.String(k)
		case "TransitGatewayAttachmentId":
			v.TransitGatewayAttachmentId = d.String(k)
		case "Blackhole":
			v.Blackhole = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
	d.Require(v.PrefixListId != nil, n, "PrefixListId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyTransitGatewayRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayId":
			v.TransitGatewayId = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		case "Options":
			if e := new(ModifyTransitGatewayOptions); d.Given(e, k) {
				v.Options = e
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayId != nil, n, "TransitGatewayId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyTransitGatewayVpcAttachmentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayAttachmentId":
			v.TransitGatewayAttachmentId = d.String(k)
		case "AddSubnetIds":
			v.AddSubnetIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AddSubnetIds = append(v.AddSubnetIds, *e)
				}
			}
		case "RemoveSubnetIds":
			v.RemoveSubnetIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RemoveSubnetIds = append(v.RemoveSubnetIds, *e)
				}
			}
		case "Options":
			if e := new(ModifyTransitGatewayVpcAttachmentRequestOptions); d.Given(e, k) {
				v.Options = e
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayAttachmentId != nil, n, "TransitGatewayAttachmentId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyTransitGatewayVpcAttachmentRequestOptions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DnsSupport":
			v.DnsSupport = d.Enum(k, valuesDnsSupportValue)
		case "SecurityGroupReferencingSupport":
			v.SecurityGroupReferencingSupport = d.Enum(k, valuesSecurityGroupReferencingSupportValue)
		case "Ipv6Support":
			v.Ipv6Support = d.Enum(k, valuesIpv6SupportValue)
		case "ApplianceModeSupport":
			v.ApplianceModeSupport = d.Enum(k, valuesApplianceModeSupportValue)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVolumeAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AutoEnableIO":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.AutoEnableIO = e
			}
		case "VolumeId":
			v.VolumeId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VolumeId != nil, n, "VolumeId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVolumeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VolumeId":
			v.VolumeId = d.String(k)
		case "Size":
			v.Size = d.Int(k, 32)
		case "VolumeType":
			v.VolumeType = d.Enum(k, valuesVolumeType)
		case "Iops":
			v.Iops = d.Int(k, 32)
		case "Throughput":
			v.Throughput = d.Int(k, 32)
		case "MultiAttachEnabled":
			v.MultiAttachEnabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VolumeId != nil, n, "VolumeId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpcAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EnableDnsHostnames":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.EnableDnsHostnames = e
			}
		case "EnableDnsSupport":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.EnableDnsSupport = e
			}
		case "VpcId":
			v.VpcId = d.String(k)
		case "EnableNetworkAddressUsageMetrics":
			if e := new(AttributeBooleanValue); d.Given(e, k) {
				v.EnableNetworkAddressUsageMetrics = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpcBlockPublicAccessExclusionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ExclusionId":
			v.ExclusionId = d.String(k)
		case "InternetGatewayExclusionMode":
			v.InternetGatewayExclusionMode = d.Enum(k, valuesInternetGatewayExclusionMode)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ExclusionId != nil, n, "ExclusionId")
	d.Require(v.InternetGatewayExclusionMode != nil, n, "InternetGatewayExclusionMode")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpcBlockPublicAccessOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InternetGatewayBlockMode":
			v.InternetGatewayBlockMode = d.Enum(k, valuesInternetGatewayBlockMode)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InternetGatewayBlockMode != nil, n, "InternetGatewayBlockMode")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpcEndpointRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcEndpointId":
			v.VpcEndpointId = d.String(k)
		case "ResetPolicy":
			v.ResetPolicy = d.Bool(k)
		case "PolicyDocument":
			v.PolicyDocument = d.String(k)
		case "AddRouteTableId":
			v.AddRouteTableIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AddRouteTableIds = append(v.AddRouteTableIds, *e)
				}
			}
		case "RemoveRouteTableId":
			v.RemoveRouteTableIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RemoveRouteTableIds = append(v.RemoveRouteTableIds, *e)
				}
			}
		case "AddSubnetId":
			v.AddSubnetIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AddSubnetIds = append(v.AddSubnetIds, *e)
				}
			}
		case "RemoveSubnetId":
			v.RemoveSubnetIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RemoveSubnetIds = append(v.RemoveSubnetIds, *e)
				}
			}
		case "AddSecurityGroupId":
			v.AddSecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AddSecurityGroupIds = append(v.AddSecurityGroupIds, *e)
				}
			}
		case "RemoveSecurityGroupId":
			v.RemoveSecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RemoveSecurityGroupIds = append(v.RemoveSecurityGroupIds, *e)
				}
			}
		case "IpAddressType":
			d.Default(k, "ipv4")
		case "DnsOptions":
			if e := new(DnsOptionsSpecification); d.Given(e, k) {
				v.DnsOptions = e
			}
		case "PrivateDnsEnabled":
			v.PrivateDnsEnabled = d.Bool(k)
		case "SubnetConfiguration":
			v.SubnetConfigurations = []*SubnetConfiguration{}
			for k := range d.Items(k, "") {
				e := new(SubnetConfiguration)
				e.DecodeQuery(d, k)
				v.SubnetConfigurations = append(v.SubnetConfigurations, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcEndpointId != nil, n, "VpcEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpcEndpointServiceConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ServiceId":
			v.ServiceId = d.String(k)
		case "PrivateDnsName":
			d.Refuse(k)
		case "RemovePrivateDnsName":
			v.RemovePrivateDnsName = d.Bool(k)
		case "AcceptanceRequired":
			v.AcceptanceRequired = d.Bool(k)
		case "AddNetworkLoadBalancerArn":
			v.AddNetworkLoadBalancerArns = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AddNetworkLoadBalancerArns = append(v.AddNetworkLoadBalancerArns, *e)
				}
			}
		case "RemoveNetworkLoadBalancerArn":
			v.RemoveNetworkLoadBalancerArns = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RemoveNetworkLoadBalancerArns = append(v.RemoveNetworkLoadBalancerArns, *e)
				}
			}
		case "AddGatewayLoadBalancerArn":
			d.Refuse(k)
		case "RemoveGatewayLoadBalancerArn":
			d.Refuse(k)
		case "AddSupportedIpAddressType":
			v.AddSupportedIpAddressTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AddSupportedIpAddressTypes = append(v.AddSupportedIpAddressTypes, *e)
				}
			}
		case "RemoveSupportedIpAddressType":
			v.RemoveSupportedIpAddressTypes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RemoveSupportedIpAddressTypes = append(v.RemoveSupportedIpAddressTypes, *e)
				}
			}
		case "AddSupportedRegion":
			v.AddSupportedRegions = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AddSupportedRegions = append(v.AddSupportedRegions, *e)
				}
			}
		case "RemoveSupportedRegion":
			v.RemoveSupportedRegions = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RemoveSupportedRegions = append(v.RemoveSupportedRegions, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ServiceId != nil, n, "ServiceId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpcEndpointServicePermissionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ServiceId":
			v.ServiceId = d.String(k)
		case "AddAllowedPrincipals":
			v.AddAllowedPrincipals = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AddAllowedPrincipals = append(v.AddAllowedPrincipals, *e)
				}
			}
		case "RemoveAllowedPrincipals":
			v.RemoveAllowedPrincipals = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.RemoveAllowedPrincipals = append(v.RemoveAllowedPrincipals, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ServiceId != nil, n, "ServiceId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpcPeeringConnectionOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccepterPeeringConnectionOptions":
			if e := new(PeeringConnectionOptionsRequest); d.Given(e, k) {
				v.AccepterPeeringConnectionOptions = e
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "RequesterPeeringConnectionOptions":
			if e := new(PeeringConnectionOptionsRequest); d.Given(e, k) {
				v.RequesterPeeringConnectionOptions = e
			}
		case "VpcPeeringConnectionId":
			v.VpcPeeringConnectionId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcPeeringConnectionId != nil, n, "VpcPeeringConnectionId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpcTenancyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VpcId":
			v.VpcId = d.String(k)
		case "InstanceTenancy":
			v.InstanceTenancy = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcId != nil, n, "VpcId")
	d.Require(v.InstanceTenancy != nil, n, "InstanceTenancy")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpnConnectionOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VpnConnectionId":
			v.VpnConnectionId = d.String(k)
		case "LocalIpv4NetworkCidr":
			v.LocalIpv4NetworkCidr = d.String(k)
		case "RemoteIpv4NetworkCidr":
			v.RemoteIpv4NetworkCidr = d.String(k)
		case "LocalIpv6NetworkCidr":
			d.Refuse(k)
		case "RemoteIpv6NetworkCidr":
			d.Refuse(k)
		case "TunnelBandwidth":
			d.Default(k, "standard")
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpnConnectionId != nil, n, "VpnConnectionId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpnConnectionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VpnConnectionId":
			v.VpnConnectionId = d.String(k)
		case "TransitGatewayId":
			v.TransitGatewayId = d.String(k)
		case "CustomerGatewayId":
			v.CustomerGatewayId = d.String(k)
		case "VpnGatewayId":
			v.VpnGatewayId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpnConnectionId != nil, n, "VpnConnectionId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpnTunnelOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VpnConnectionId":
			v.VpnConnectionId = d.String(k)
		case "VpnTunnelOutsideIpAddress":
			v.VpnTunnelOutsideIpAddress = d.String(k)
		case "TunnelOptions":
			if e := new(ModifyVpnTunnelOptionsSpecification); d.Given(e, k) {
				v.TunnelOptions = e
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SkipTunnelReplacement":
			v.SkipTunnelReplacement = d.Bool(k)
		case "PreSharedKeyStorage":
			d.Default(k, "Standard")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpnConnectionId != nil, n, "VpnConnectionId")
	d.Require(v.VpnTunnelOutsideIpAddress != nil, n, "VpnTunnelOutsideIpAddress")
	d.Require(v.TunnelOptions != nil, n, "TunnelOptions")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyVpnTunnelOptionsSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TunnelInsideCidr":
			v.TunnelInsideCidr = d.String(k)
		case "TunnelInsideIpv6Cidr":
			d.Refuse(k)
		case "PreSharedKey":
			v.PreSharedKey = d.String(k)
		case "Phase1LifetimeSeconds":
			v.Phase1LifetimeSeconds = d.Int(k, 32)
		case "Phase2LifetimeSeconds":
			v.Phase2LifetimeSeconds = d.Int(k, 32)
		case "RekeyMarginTimeSeconds":
			v.RekeyMarginTimeSeconds = d.Int(k, 32)
		case "RekeyFuzzPercentage":
			v.RekeyFuzzPercentage = d.Int(k, 32)
		case "ReplayWindowSize":
			v.ReplayWindowSize = d.Int(k, 32)
		case "DPDTimeoutSeconds":
			v.DPDTimeoutSeconds = d.Int(k, 32)
		case "DPDTimeoutAction":
			v.DPDTimeoutAction = d.String(k)
		case "Phase1EncryptionAlgorithm":
			v.Phase1EncryptionAlgorithms = []*Phase1EncryptionAlgorithmsRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase1EncryptionAlgorithmsRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase1EncryptionAlgorithms = append(v.Phase1EncryptionAlgorithms, e)
			}
		case "Phase2EncryptionAlgorithm":
			v.Phase2EncryptionAlgorithms = []*Phase2EncryptionAlgorithmsRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase2EncryptionAlgorithmsRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase2EncryptionAlgorithms = append(v.Phase2EncryptionAlgorithms, e)
			}
		case "Phase1IntegrityAlgorithm":
			v.Phase1IntegrityAlgorithms = []*Phase1IntegrityAlgorithmsRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase1IntegrityAlgorithmsRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase1IntegrityAlgorithms = append(v.Phase1IntegrityAlgorithms, e)
			}
		case "Phase2IntegrityAlgorithm":
			v.Phase2IntegrityAlgorithms = []*Phase2IntegrityAlgorithmsRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase2IntegrityAlgorithmsRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase2IntegrityAlgorithms = append(v.Phase2IntegrityAlgorithms, e)
			}
		case "Phase1DHGroupNumber":
			v.Phase1DHGroupNumbers = []*Phase1DHGroupNumbersRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase1DHGroupNumbersRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase1DHGroupNumbers = append(v.Phase1DHGroupNumbers, e)
			}
		case "Phase2DHGroupNumber":
			v.Phase2DHGroupNumbers = []*Phase2DHGroupNumbersRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase2DHGroupNumbersRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase2DHGroupNumbers = append(v.Phase2DHGroupNumbers, e)
			}
		case "IKEVersion":
			v.IKEVersions = []*IKEVersionsRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(IKEVersionsRequestListValue)
				e.DecodeQuery(d, k)
				v.IKEVersions = append(v.IKEVersions, e)
			}
		case "StartupAction":
			v.StartupAction = d.String(k)
		case "LogOptions":
			if e := new(VpnTunnelLogOptionsSpecification); d.Given(e, k) {
				v.LogOptions = e
			}
		case "EnableTunnelLifecycleControl":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MonitorInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.InstanceIds) > 0, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *NetworkBandwidthGbps) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Float(k)
		case "Max":
			v.Max = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *NetworkBandwidthGbpsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Float(k)
		case "Max":
			v.Max = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *NetworkInterfaceAttachmentChanges) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DefaultEnaQueueCount":
			v.DefaultEnaQueueCount = d.Bool(k)
		case "EnaQueueCount":
			d.Refuse(k, "false", "0")
		case "AttachmentId":
			v.AttachmentId = d.String(k)
		case "DeleteOnTermination":
			v.DeleteOnTermination = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *NetworkInterfaceCount) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *NetworkInterfaceCountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *NewDhcpConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.String(k)
		case "Value":
			v.Values = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *OnDemandOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AllocationStrategy":
			v.AllocationStrategy = d.String(k)
		case "CapacityReservationOptions":
			if e := new(CapacityReservationOptionsRequest); d.Given(e, k) {
				v.CapacityReservationOptions = e
			}
		case "SingleInstanceType":
			v.SingleInstanceType = d.Bool(k)
		case "SingleAvailabilityZone":
			v.SingleAvailabilityZone = d.Bool(k)
		case "MinTargetCapacity":
			v.MinTargetCapacity = d.Int(k, 32)
		case "MaxTotalPrice":
			v.MaxTotalPrice = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PathRequestFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SourceAddress":
			v.SourceAddress = d.String(k)
		case "SourcePortRange":
			if e := new(RequestFilterPortRange); d.Given(e, k) {
				v.SourcePortRange = e
			}
		case "DestinationAddress":
			v.DestinationAddress = d.String(k)
		case "DestinationPortRange":
			if e := new(RequestFilterPortRange); d.Given(e, k) {
				v.DestinationPortRange = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PeeringConnectionOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AllowDnsResolutionFromRemoteVpc":
			v.AllowDnsResolutionFromRemoteVpc = d.Bool(k)
		case "AllowEgressFromLocalClassicLinkToRemoteVpc":
			v.AllowEgressFromLocalClassicLinkToRemoteVpc = d.Bool(k)
		case "AllowEgressFromLocalVpcToRemoteClassicLink":
			v.AllowEgressFromLocalVpcToRemoteClassicLink = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PerformanceFactorReference) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceFamily":
			v.InstanceFamily = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PerformanceFactorReferenceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceFamily":
			v.InstanceFamily = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Phase1DHGroupNumbersRequestListValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Phase1EncryptionAlgorithmsRequestListValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Phase1IntegrityAlgorithmsRequestListValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Phase2DHGroupNumbersRequestListValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Phase2EncryptionAlgorithmsRequestListValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Phase2IntegrityAlgorithmsRequestListValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Placement) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		case "Affinity":
			v.Affinity = d.String(k)
		case "GroupName":
			v.GroupName = d.String(k)
		case "PartitionNumber":
			v.PartitionNumber = d.Int(k, 32)
		case "HostId":
			v.HostId = d.String(k)
		case "Tenancy":
			v.Tenancy = d.Enum(k, valuesTenancy)
		case "SpreadDomain":
			v.SpreadDomain = d.String(k)
		case "HostResourceGroupArn":
			v.HostResourceGroupArn = d.String(k)
		case "GroupId":
			v.GroupId = d.String(k)
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PortRange) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "From":
			v.From = d.Int(k, 32)
		case "To":
			v.To = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PrefixListId) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Description":
			v.Description = d.Text(k)
		case "PrefixListId":
			v.PrefixListId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PrivateDnsNameOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HostnameType":
			v.HostnameType = d.Enum(k, valuesHostnameType)
		case "EnableResourceNameDnsARecord":
			v.EnableResourceNameDnsARecord = d.Bool(k)
		case "EnableResourceNameDnsAAAARecord":
			v.EnableResourceNameDnsAAAARecord = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PrivateIpAddressSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Primary":
			v.Primary = d.Bool(k)
		case "PrivateIpAddress":
			v.PrivateIpAddress = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PurchaseReservedInstancesOfferingRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceCount":
			v.InstanceCount = d.Int(k, 32)
		case "ReservedInstancesOfferingId":
			v.ReservedInstancesOfferingId = d.String(k)
		case "PurchaseTime":
			d.Refuse(k, "false", "0")
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "LimitPrice":
			if e := new(ReservedInstanceLimitPrice); d.Given(e, k) {
				v.LimitPrice = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceCount != nil, n, "InstanceCount")
	d.Require(v.ReservedInstancesOfferingId != nil, n, "ReservedInstancesOfferingId")
}

// DecodeQuery implements query.Decodable.
func (v *RebootInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.InstanceIds) > 0, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *RegisterImageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageLocation":
			v.ImageLocation = d.String(k)
		case "BillingProduct":
			v.BillingProducts = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.BillingProducts = append(v.BillingProducts, *e)
				}
			}
		case "BootMode":
			v.BootMode = d.Enum(k, valuesBootModeValues)
		case "TpmSupport":
			v.TpmSupport = d.Enum(k, valuesTpmSupportValues)
		case "UefiData":
			v.UefiData = d.String(k)
			d.Length(k, v.UefiData, 0, 64000)
		case "ImdsSupport":
			v.ImdsSupport = d.Enum(k, valuesImdsSupportValues)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Name":
			v.Name = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		case "Architecture":
			v.Architecture = d.Enum(k, valuesArchitectureValues)
		case "KernelId":
			v.KernelId = d.String(k)
		case "RamdiskId":
			v.RamdiskId = d.String(k)
		case "RootDeviceName":
			v.RootDeviceName = d.String(k)
		case "BlockDeviceMapping":
			v.BlockDeviceMappings = []*BlockDeviceMapping{}
			for k := range d.Items(k, "") {
				e := new(BlockDeviceMapping)
				e.DecodeQuery(d, k)
				v.BlockDeviceMappings = append(v.BlockDeviceMappings, e)
			}
		case "VirtualizationType":
			v.VirtualizationType = d.String(k)
		case "SriovNetSupport":
			v.SriovNetSupport = d.String(k)
		case "EnaSupport":
			v.EnaSupport = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *RejectVpcEndpointConnectionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "ServiceId":
			v.ServiceId = d.String(k)
		case "VpcEndpointId":
			v.VpcEndpointIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.VpcEndpointIds = append(v.VpcEndpointIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ServiceId != nil, n, "ServiceId")
	d.Require(len(v.VpcEndpointIds) > 0, n, "VpcEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *RejectVpcPeeringConnectionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "VpcPeeringConnectionId":
			v.VpcPeeringConnectionId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VpcPeeringConnectionId != nil, n, "VpcPeeringConnectionId")
}

// DecodeQuery implements query.Decodable.
func (v *ReleaseAddressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AllocationId":
			v.AllocationId = d.String(k)
		case "PublicIp":
			v.PublicIp = d.String(k)
		case "NetworkBorderGroup":
			v.NetworkBorderGroup = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ReleaseHostsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "HostId":
			v.HostIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.HostIds = append(v.HostIds, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.HostIds) > 0, n, "HostId")
}

// DecodeQuery implements query.Decodable.
func (v *RemovePrefixListEntry) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Cidr":
			v.Cidr = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Cidr != nil, n, "Cidr")
}

// DecodeQuery implements query.Decodable.
func (v *ReplaceIamInstanceProfileAssociationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "IamInstanceProfile":
			if e := new(IamInstanceProfileSpecification); d.Given(e, k) {
				v.IamInstanceProfile = e
			}
		case "AssociationId":
			v.AssociationId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.IamInstanceProfile != nil, n, "IamInstanceProfile")
	d.Require(v.AssociationId != nil, n, "AssociationId")
}

// DecodeQuery implements query.Decodable.
func (v *ReplaceImageCriteriaInAllowedImagesSettingsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageCriterion":
			v.ImageCriteria = []*ImageCriterionRequest{}
			for k := range d.Items(k, "") {
				e := new(ImageCriterionRequest)
				e.DecodeQuery(d, k)
				v.ImageCriteria = append(v.ImageCriteria, e)
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ReplaceNetworkAclAssociationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "AssociationId":
			v.AssociationId = d.String(k)
		case "NetworkAclId":
			v.NetworkAclId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AssociationId != nil, n, "AssociationId")
	d.Require(v.NetworkAclId != nil, n, "NetworkAclId")
}

// DecodeQuery implements query.Decodable.
func (v *ReplaceNetworkAclEntryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkAclId":
			v.NetworkAclId = d.String(k)
		case "RuleNumber":
			v.RuleNumber = d.Int(k, 32)
		case "Protocol":
			v.Protocol = d.String(k)
		case "RuleAction":
			v.RuleAction = d.Enum(k, valuesRuleAction)
		case "Egress":
			v.Egress = d.Bool(k)
		case "CidrBlock":
			v.CidrBlock = d.String(k)
		case "Ipv6CidrBlock":
			v.Ipv6CidrBlock = d.String(k)
		case "Icmp":
			if e := new(IcmpTypeCode); d.Given(e, k) {
				v.IcmpTypeCode = e
			}
		case "PortRange":
			if e := new(PortRange); d.Given(e, k) {
				v.PortRange = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkAclId != nil, n, "NetworkAclId")
	d.Require(v.RuleNumber != nil, n, "RuleNumber")
	d.Require(v.Protocol != nil, n, "Protocol")
	d.Require(v.RuleAction != nil, n, "RuleAction")
	d.Require(v.Egress != nil, n, "Egress")
}

// DecodeQuery implements query.Decodable.
func (v *ReplaceRouteRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DestinationPrefixListId":
			v.DestinationPrefixListId = d.String(k)
		case "VpcEndpointId":
			v.VpcEndpointId = d.String(k)
		case "LocalTarget":
			v.LocalTarget = d.Bool(k)
		case "TransitGatewayId":
			v.TransitGatewayId = d.String(k)
		case "LocalGatewayId":
			v.LocalGatewayId = d.String(k)
		case "CarrierGatewayId":
			v.CarrierGatewayId = d.String(k)
		case "CoreNetworkArn":
			v.CoreNetworkArn = d.String(k)
		case "OdbNetworkArn":
			d.Refuse(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "RouteTableId":
			v.RouteTableId = d.String(k)
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "GatewayId":
			v.GatewayId = d.String(k)
		case "DestinationIpv6CidrBlock":
			v.DestinationIpv6CidrBlock = d.String(k)
		case "EgressOnlyInternetGatewayId":
			v.EgressOnlyInternetGatewayId = d.String(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "VpcPeeringConnectionId":
			v.VpcPeeringConnectionId = d.String(k)
		case "NatGatewayId":
			v.NatGatewayId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RouteTableId != nil, n, "RouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *ReplaceRouteTableAssociationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "AssociationId":
			v.AssociationId = d.String(k)
		case "RouteTableId":
			v.RouteTableId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AssociationId != nil, n, "AssociationId")
	d.Require(v.RouteTableId != nil, n, "RouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *ReplaceTransitGatewayRouteRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DestinationCidrBlock":
			v.DestinationCidrBlock = d.String(k)
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "TransitGatewayAttachmentId":
			v.TransitGatewayAttachmentId = d.String(k)
		case "Blackhole":
			v.Blackhole = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DestinationCidrBlock != nil, n, "DestinationCidrBlock")
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
}

// DecodeQuery implements query.Decodable.
func (v *RequestFilterPortRange) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FromPort":
			v.FromPort = d.Int(k, 32)
			d.InRange(k, v.FromPort, 0, 65535)
		case "ToPort":
			v.ToPort = d.Int(k, 32)
			d.InRange(k, v.ToPort, 0, 65535)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RequestLaunchTemplateData) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KernelId":
			v.KernelId = d.String(k)
		case "EbsOptimized":
			v.EbsOptimized = d.Bool(k)
		case "IamInstanceProfile":
			if e := new(LaunchTemplateIamInstanceProfileSpecificationRequest); d.Given(e, k) {
				v.IamInstanceProfile = e
			}
		case "BlockDeviceMapping":
			v.BlockDeviceMappings = []*LaunchTemplateBlockDeviceMappingRequest{}
			for k := range d.Items(k, "") {
				e := new(LaunchTemplateBlockDeviceMappingRequest)
				e.DecodeQuery(d, k)
				v.BlockDeviceMappings = append(v.BlockDeviceMappings, e)
			}
		case "NetworkInterface":
			v.NetworkInterfaces = []*LaunchTemplateInstanceNetworkInterfaceSpecificationRequest{}
			for k := range d.Items(k, "") {
				e := new(LaunchTemplateInstanceNetworkInterfaceSpecificationRequest)
				e.DecodeQuery(d, k)
				v.NetworkInterfaces = append(v.NetworkInterfaces, e)
			}
		case "ImageId":
			v.ImageId = d.String(k)
		case "InstanceType":
			v.InstanceType = d.String(k)
		case "KeyName":
			v.KeyName = d.String(k)
		case "Monitoring":
			if e := new(LaunchTemplatesMonitoringRequest); d.Given(e, k) {
				v.Monitoring = e
			}
		case "Placement":
			if e := new(LaunchTemplatePlacementRequest); d.Given(e, k) {
				v.Placement = e
			}
		case "RamDiskId":
			v.RamDiskId = d.String(k)
		case "DisableApiTermination":
			v.DisableApiTermination = d.Bool(k)
		case "InstanceInitiatedShutdownBehavior":
			v.InstanceInitiatedShutdownBehavior = d.Enum(k, valuesShutdownBehavior)
		case "UserData":
			v.UserData = d.String(k)
		case "TagSpecification":
			v.TagSpecifications = []*LaunchTemplateTagSpecificationRequest{}
			for k := range d.Items(k, "") {
				e := new(LaunchTemplateTagSpecificationRequest)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "ElasticGpuSpecification":
			v.ElasticGpuSpecifications = []*ElasticGpuSpecification{}
			for k := range d.Items(k, "") {
				e := new(ElasticGpuSpecification)
				e.DecodeQuery(d, k)
				v.ElasticGpuSpecifications = append(v.ElasticGpuSpecifications, e)
			}
		case "ElasticInferenceAccelerator":
			v.ElasticInferenceAccelerators = []*LaunchTemplateElasticInferenceAccelerator{}
			for k := range d.Items(k, "") {
				e := new(LaunchTemplateElasticInferenceAccelerator)
				e.DecodeQuery(d, k)
				v.ElasticInferenceAccelerators = append(v.ElasticInferenceAccelerators, e)
			}
		case "SecurityGroupId":
			v.SecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupIds = append(v.SecurityGroupIds, *e)
				}
			}
		case "SecurityGroup":
			v.SecurityGroups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroups = append(v.SecurityGroups, *e)
				}
			}
		case "InstanceMarketOptions":
			if e := new(LaunchTemplateInstanceMarketOptionsRequest); d.Given(e, k) {
				v.InstanceMarketOptions = e
			}
		case "CreditSpecification":
			if e := new(CreditSpecificationRequest); d.Given(e, k) {
				v.CreditSpecification = e
			}
		case "CpuOptions":
			if e := new(LaunchTemplateCpuOptionsRequest); d.Given(e, k) {
				v.CpuOptions = e
			}
		case "CapacityReservationSpecification":
			if e := new(LaunchTemplateCapacityReservationSpecificationRequest); d.Given(e, k) {
				v.CapacityReservationSpecification = e
			}
		case "LicenseSpecification":
			v.LicenseSpecifications = []*LaunchTemplateLicenseConfigurationRequest{}
			for k := range d.Items(k, "") {
				e := new(LaunchTemplateLicenseConfigurationRequest)
				e.DecodeQuery(d, k)
				v.LicenseSpecifications = append(v.LicenseSpecifications, e)
			}
		case "HibernationOptions":
			if e := new(LaunchTemplateHibernationOptionsRequest); d.Given(e, k) {
				v.HibernationOptions = e
			}
		case "MetadataOptions":
			if e := new(LaunchTemplateInstanceMetadataOptionsRequest); d.Given(e, k) {
				v.MetadataOptions = e
			}
		case "EnclaveOptions":
			if e := new(LaunchTemplateEnclaveOptionsRequest); d.Given(e, k) {
				v.EnclaveOptions = e
			}
		case "InstanceRequirements":
			if e := new(InstanceRequirementsRequest); d.Given(e, k) {
				v.InstanceRequirements = e
			}
		case "PrivateDnsNameOptions":
			if e := new(LaunchTemplatePrivateDnsNameOptionsRequest); d.Given(e, k) {
				v.PrivateDnsNameOptions = e
			}
		case "MaintenanceOptions":
			if e := new(LaunchTemplateInstanceMaintenanceOptionsRequest); d.Given(e, k) {
				v.MaintenanceOptions = e
			}
		case "DisableApiStop":
			v.DisableApiStop = d.Bool(k)
		case "Operator":
			d.Refuse(k, "false", "0")
		case "NetworkPerformanceOptions":
			if e := new(LaunchTemplateNetworkPerformanceOptionsRequest); d.Given(e, k) {
				v.NetworkPerformanceOptions = e
			}
		case "SecondaryInterface":
			v.SecondaryInterfaces = []*LaunchTemplateInstanceSecondaryInterfaceSpecificationRequest{}
			for k := range d.Items(k, "") {
				e := new(LaunchTemplateInstanceSecondaryInterfaceSpecificationRequest)
				e.DecodeQuery(d, k)
				v.SecondaryInterfaces = append(v.SecondaryInterfaces, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RequestSpotFleetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SpotFleetRequestConfig":
			if e := new(SpotFleetRequestConfigData); d.Given(e, k) {
				v.SpotFleetRequestConfig = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SpotFleetRequestConfig != nil, n, "SpotFleetRequestConfig")
}

// DecodeQuery implements query.Decodable.
func (v *RequestSpotInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LaunchSpecification":
			if e := new(RequestSpotLaunchSpecification); d.Given(e, k) {
				v.LaunchSpecification = e
			}
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "InstanceInterruptionBehavior":
			v.InstanceInterruptionBehavior = d.Enum(k, valuesInstanceInterruptionBehavior)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "SpotPrice":
			v.SpotPrice = d.String(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "InstanceCount":
			v.InstanceCount = d.Int(k, 32)
		case "Type":
			v.Type = d.Enum(k, valuesSpotInstanceType)
		case "ValidFrom":
			v.ValidFrom = d.Time(k)
		case "ValidUntil":
			v.ValidUntil = d.Time(k)
		case "LaunchGroup":
			v.LaunchGroup = d.String(k)
		case "AvailabilityZoneGroup":
			v.AvailabilityZoneGroup = d.String(k)
		case "BlockDurationMinutes":
			v.BlockDurationMinutes = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RequestSpotLaunchSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecurityGroupId":
			v.SecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupIds = append(v.SecurityGroupIds, *e)
				}
			}
		case "SecurityGroup":
			v.SecurityGroups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroups = append(v.SecurityGroups, *e)
				}
			}
		case "AddressingType":
			v.AddressingType = d.String(k)
		case "BlockDeviceMapping":
			v.BlockDeviceMappings = []*BlockDeviceMapping{}
			for k := range d.Items(k, "") {
				e := new(BlockDeviceMapping)
				e.DecodeQuery(d, k)
				v.BlockDeviceMappings = append(v.BlockDeviceMappings, e)
			}
		case "EbsOptimized":
			v.EbsOptimized = d.Bool(k)
		case "IamInstanceProfile":
			if e := new(IamInstanceProfileSpecification); d.Given(e, k) {
				v.IamInstanceProfile = e
			}
		case "ImageId":
			v.ImageId = d.String(k)
		case "InstanceType":
			v.InstanceType = d.String(k)
		case "KernelId":
			v.KernelId = d.String(k)
		case "KeyName":
			v.KeyName = d.String(k)
		case "Monitoring":
			if e := new(RunInstancesMonitoringEnabled); d.Given(e, k) {
				v.Monitoring = e
			}
		case "NetworkInterface":
			v.NetworkInterfaces = []*InstanceNetworkInterfaceSpecification{}
			for k := range d.Items(k, "") {
				e := new(InstanceNetworkInterfaceSpecification)
				e.DecodeQuery(d, k)
				v.NetworkInterfaces = append(v.NetworkInterfaces, e)
			}
		case "Placement":
			if e := new(SpotPlacement); d.Given(e, k) {
				v.Placement = e
			}
		case "RamdiskId":
			v.RamdiskId = d.String(k)
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "UserData":
			v.UserData = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ReservedInstanceLimitPrice) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Amount":
			v.Amount = d.Float(k)
		case "CurrencyCode":
			v.CurrencyCode = d.Enum(k, valuesCurrencyCodeValues)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ResetAddressAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AllocationId":
			v.AllocationId = d.String(k)
		case "Attribute":
			v.Attribute = d.Enum(k, valuesAddressAttributeName)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AllocationId != nil, n, "AllocationId")
	d.Require(v.Attribute != nil, n, "Attribute")
}

// DecodeQuery implements query.Decodable.
func (v *ResetEbsDefaultKmsKeyIdRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ResetInstanceAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "InstanceId":
			v.InstanceId = d.String(k)
		case "Attribute":
			v.Attribute = d.Enum(k, valuesInstanceAttributeName)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceId != nil, n, "InstanceId")
	d.Require(v.Attribute != nil, n, "Attribute")
}

// DecodeQuery implements query.Decodable.
func (v *ResetNetworkInterfaceAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "SourceDestCheck":
			v.SourceDestCheck = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInterfaceId != nil, n, "NetworkInterfaceId")
}

// DecodeQuery implements query.Decodable.
func (v *ResetSnapshotAttributeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Attribute":
			v.Attribute = d.Enum(k, valuesSnapshotAttributeName)
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Attribute != nil, n, "Attribute")
	d.Require(v.SnapshotId != nil, n, "SnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *RestoreImageFromRecycleBinRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ImageId":
			v.ImageId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ImageId != nil, n, "ImageId")
}

// DecodeQuery implements query.Decodable.
func (v *RestoreManagedPrefixListVersionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "PrefixListId":
			v.PrefixListId = d.String(k)
		case "PreviousVersion":
			v.PreviousVersion = d.Int(k, 64)
		case "CurrentVersion":
			v.CurrentVersion = d.Int(k, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PrefixListId != nil, n, "PrefixListId")
	d.Require(v.PreviousVersion != nil, n, "PreviousVersion")
	d.Require(v.CurrentVersion != nil, n, "CurrentVersion")
}

// DecodeQuery implements query.Decodable.
func (v *RestoreSnapshotFromRecycleBinRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SnapshotId != nil, n, "SnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *RestoreSnapshotTierRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "TemporaryRestoreDays":
			v.TemporaryRestoreDays = d.Int(k, 32)
		case "PermanentRestore":
			v.PermanentRestore = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SnapshotId != nil, n, "SnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *RestoreVolumeFromRecycleBinRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "VolumeId":
			v.VolumeId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VolumeId != nil, n, "VolumeId")
}

// DecodeQuery implements query.Decodable.
func (v *RevokeClientVpnIngressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "TargetNetworkCidr":
			v.TargetNetworkCidr = d.String(k)
		case "AccessGroupId":
			d.Refuse(k)
		case "RevokeAllGroups":
			v.RevokeAllGroups = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
	d.Require(v.TargetNetworkCidr != nil, n, "TargetNetworkCidr")
}

// DecodeQuery implements query.Decodable.
func (v *RevokeSecurityGroupEgressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecurityGroupRuleId":
			v.SecurityGroupRuleIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupRuleIds = append(v.SecurityGroupRuleIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "GroupId":
			v.GroupId = d.String(k)
		case "SourceSecurityGroupName":
			v.SourceSecurityGroupName = d.String(k)
		case "SourceSecurityGroupOwnerId":
			v.SourceSecurityGroupOwnerId = d.String(k)
		case "IpProtocol":
			v.IpProtocol = d.String(k)
		case "FromPort":
			v.FromPort = d.Int(k, 32)
		case "ToPort":
			v.ToPort = d.Int(k, 32)
		case "CidrIp":
			v.CidrIp = d.String(k)
		case "IpPermissions":
			v.IpPermissions = []*IpPermission{}
			for k := range d.Items(k, "") {
				e := new(IpPermission)
				e.DecodeQuery(d, k)
				v.IpPermissions = append(v.IpPermissions, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupId != nil, n, "GroupId")
}

// DecodeQuery implements query.Decodable.
func (v *RevokeSecurityGroupIngressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CidrIp":
			v.CidrIp = d.String(k)
		case "FromPort":
			v.FromPort = d.Int(k, 32)
		case "GroupId":
			v.GroupId = d.String(k)
		case "GroupName":
			v.GroupName = d.String(k)
		case "IpPermissions":
			v.IpPermissions = []*IpPermission{}
			for k := range d.Items(k, "") {
				e := new(IpPermission)
				e.DecodeQuery(d, k)
				v.IpPermissions = append(v.IpPermissions, e)
			}
		case "IpProtocol":
			v.IpProtocol = d.String(k)
		case "SourceSecurityGroupName":
			v.SourceSecurityGroupName = d.String(k)
		case "SourceSecurityGroupOwnerId":
			v.SourceSecurityGroupOwnerId = d.String(k)
		case "ToPort":
			v.ToPort = d.Int(k, 32)
		case "SecurityGroupRuleId":
			v.SecurityGroupRuleIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupRuleIds = append(v.SecurityGroupRuleIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RunInstancesMonitoringEnabled) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Enabled":
			v.Enabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Enabled != nil, n, "Enabled")
}

// DecodeQuery implements query.Decodable.
func (v *RunInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "BlockDeviceMapping":
			v.BlockDeviceMappings = []*BlockDeviceMapping{}
			for k := range d.Items(k, "") {
				e := new(BlockDeviceMapping)
				e.DecodeQuery(d, k)
				v.BlockDeviceMappings = append(v.BlockDeviceMappings, e)
			}
		case "ImageId":
			v.ImageId = d.String(k)
		case "InstanceType":
			v.InstanceType = d.String(k)
		case "Ipv6AddressCount":
			v.Ipv6AddressCount = d.Int(k, 32)
		case "Ipv6Address":
			v.Ipv6Addresses = []*InstanceIpv6Address{}
			for k := range d.Items(k, "") {
				e := new(InstanceIpv6Address)
				e.DecodeQuery(d, k)
				v.Ipv6Addresses = append(v.Ipv6Addresses, e)
			}
		case "KernelId":
			v.KernelId = d.String(k)
		case "KeyName":
			v.KeyName = d.String(k)
		case "MaxCount":
			v.MaxCount = d.Int(k, 32)
		case "MinCount":
			v.MinCount = d.Int(k, 32)
		case "Monitoring":
			if e := new(RunInstancesMonitoringEnabled); d.Given(e, k) {
				v.Monitoring = e
			}
		case "Placement":
			if e := new(Placement); d.Given(e, k) {
				v.Placement = e
			}
		case "RamdiskId":
			v.RamdiskId = d.String(k)
		case "SecurityGroupId":
			v.SecurityGroupIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroupIds = append(v.SecurityGroupIds, *e)
				}
			}
		case "SecurityGroup":
			v.SecurityGroups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroups = append(v.SecurityGroups, *e)
				}
			}
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "UserData":
			v.UserData = d.String(k)
		case "ElasticGpuSpecification":
			v.ElasticGpuSpecification = []*ElasticGpuSpecification{}
			for k := range d.Items(k, "") {
				e := new(ElasticGpuSpecification)
				e.DecodeQuery(d, k)
				v.ElasticGpuSpecification = append(v.ElasticGpuSpecification, e)
			}
		case "ElasticInferenceAccelerator":
			v.ElasticInferenceAccelerators = []*ElasticInferenceAccelerator{}
			for k := range d.Items(k, "") {
				e := new(ElasticInferenceAccelerator)
				e.DecodeQuery(d, k)
				v.ElasticInferenceAccelerators = append(v.ElasticInferenceAccelerators, e)
			}
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "LaunchTemplate":
			if e := new(LaunchTemplateSpecification); d.Given(e, k) {
				v.LaunchTemplate = e
			}
		case "InstanceMarketOptions":
			if e := new(InstanceMarketOptionsRequest); d.Given(e, k) {
				v.InstanceMarketOptions = e
			}
		case "CreditSpecification":
			if e := new(CreditSpecificationRequest); d.Given(e, k) {
				v.CreditSpecification = e
			}
		case "CpuOptions":
			if e := new(CpuOptionsRequest); d.Given(e, k) {
				v.CpuOptions = e
			}
		case "CapacityReservationSpecification":
			if e := new(CapacityReservationSpecification); d.Given(e, k) {
				v.CapacityReservationSpecification = e
			}
		case "HibernationOptions":
			if e := new(HibernationOptionsRequest); d.Given(e, k) {
				v.HibernationOptions = e
			}
		case "LicenseSpecification":
			v.LicenseSpecifications = []*LicenseConfigurationRequest{}
			for k := range d.Items(k, "") {
				e := new(LicenseConfigurationRequest)
				e.DecodeQuery(d, k)
				v.LicenseSpecifications = append(v.LicenseSpecifications, e)
			}
		case "MetadataOptions":
			if e := new(InstanceMetadataOptionsRequest); d.Given(e, k) {
				v.MetadataOptions = e
			}
		case "EnclaveOptions":
			if e := new(EnclaveOptionsRequest); d.Given(e, k) {
				v.EnclaveOptions = e
			}
		case "PrivateDnsNameOptions":
			if e := new(PrivateDnsNameOptionsRequest); d.Given(e, k) {
				v.PrivateDnsNameOptions = e
			}
		case "MaintenanceOptions":
			if e := new(InstanceMaintenanceOptionsRequest); d.Given(e, k) {
				v.MaintenanceOptions = e
			}
		case "DisableApiStop":
			v.DisableApiStop = d.Bool(k)
		case "EnablePrimaryIpv6":
			v.EnablePrimaryIpv6 = d.Bool(k)
		case "NetworkPerformanceOptions":
			d.Default(k, "default")
		case "Operator":
			d.Refuse(k, "false", "0")
		case "SecondaryInterface":
			d.Refuse(k, "false", "0")
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "DisableApiTermination":
			v.DisableApiTermination = d.Bool(k)
		case "InstanceInitiatedShutdownBehavior":
			v.InstanceInitiatedShutdownBehavior = d.Enum(k, valuesShutdownBehavior)
		case "PrivateIpAddress":
			v.PrivateIpAddress = d.String(k)
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "AdditionalInfo":
			v.AdditionalInfo = d.String(k)
		case "NetworkInterface":
			v.NetworkInterfaces = []*InstanceNetworkInterfaceSpecification{}
			for k := range d.Items(k, "") {
				e := new(InstanceNetworkInterfaceSpecification)
				e.DecodeQuery(d, k)
				v.NetworkInterfaces = append(v.NetworkInterfaces, e)
			}
		case "IamInstanceProfile":
			if e := new(IamInstanceProfileSpecification); d.Given(e, k) {
				v.IamInstanceProfile = e
			}
		case "EbsOptimized":
			v.EbsOptimized = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.MaxCount != nil, n, "MaxCount")
	d.Require(v.MinCount != nil, n, "MinCount")
}

// DecodeQuery implements query.Decodable.
func (v *SearchTransitGatewayRoutesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitGatewayRouteTableId":
			v.TransitGatewayRouteTableId = d.String(k)
		case "Filter":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 5, 1000)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "NextToken":
			v.NextToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TransitGatewayRouteTableId != nil, n, "TransitGatewayRouteTableId")
	d.Require(len(v.Filters) > 0, n, "Filter")
}

// DecodeQuery implements query.Decodable.
func (v *SecondaryInterfacePrivateIpAddressSpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PrivateIpAddress":
			v.PrivateIpAddress = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SecureBlobAttributeValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Value":
			v.Value = d.Bytes(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SecurityGroupRuleDescription) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecurityGroupRuleId":
			v.SecurityGroupRuleId = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SecurityGroupRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "IpProtocol":
			v.IpProtocol = d.String(k)
		case "FromPort":
			v.FromPort = d.Int(k, 32)
		case "ToPort":
			v.ToPort = d.Int(k, 32)
		case "CidrIpv4":
			v.CidrIpv4 = d.String(k)
		case "CidrIpv6":
			v.CidrIpv6 = d.String(k)
		case "PrefixListId":
			v.PrefixListId = d.String(k)
		case "ReferencedGroupId":
			v.ReferencedGroupId = d.String(k)
		case "Description":
			v.Description = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SecurityGroupRuleUpdate) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecurityGroupRuleId":
			v.SecurityGroupRuleId = d.String(k)
		case "SecurityGroupRule":
			if e := new(SecurityGroupRuleRequest); d.Given(e, k) {
				v.SecurityGroupRule = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecurityGroupRuleId != nil, n, "SecurityGroupRuleId")
}

// DecodeQuery implements query.Decodable.
func (v *SnapshotDiskContainer) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Description":
			v.Description = d.Text(k)
		case "Format":
			v.Format = d.String(k)
		case "Url":
			v.Url = d.String(k)
		case "UserBucket":
			if e := new(UserBucket); d.Given(e, k) {
				v.UserBucket = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SpotCapacityRebalance) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ReplacementStrategy":
			v.ReplacementStrategy = d.Enum(k, valuesReplacementStrategy)
		case "TerminationDelay":
			v.TerminationDelay = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SpotFleetLaunchSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AddressingType":
			v.AddressingType = d.String(k)
		case "BlockDeviceMapping":
			v.BlockDeviceMappings = []*BlockDeviceMapping{}
			for k := range d.Items(k, "") {
				e := new(BlockDeviceMapping)
				e.DecodeQuery(d, k)
				v.BlockDeviceMappings = append(v.BlockDeviceMappings, e)
			}
		case "EbsOptimized":
			v.EbsOptimized = d.Bool(k)
		case "IamInstanceProfile":
			if e := new(IamInstanceProfileSpecification); d.Given(e, k) {
				v.IamInstanceProfile = e
			}
		case "ImageId":
			v.ImageId = d.String(k)
		case "InstanceType":
			v.InstanceType = d.String(k)
		case "KernelId":
			v.KernelId = d.String(k)
		case "KeyName":
			v.KeyName = d.String(k)
		case "Monitoring":
			if e := new(SpotFleetMonitoring); d.Given(e, k) {
				v.Monitoring = e
			}
		case "NetworkInterfaceSet":
			v.NetworkInterfaces = []*InstanceNetworkInterfaceSpecification{}
			for k := range d.Items(k, "") {
				e := new(InstanceNetworkInterfaceSpecification)
				e.DecodeQuery(d, k)
				v.NetworkInterfaces = append(v.NetworkInterfaces, e)
			}
		case "Placement":
			if e := new(SpotPlacement); d.Given(e, k) {
				v.Placement = e
			}
		case "RamdiskId":
			v.RamdiskId = d.String(k)
		case "SpotPrice":
			v.SpotPrice = d.String(k)
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "UserData":
			v.UserData = d.String(k)
		case "WeightedCapacity":
			v.WeightedCapacity = d.Float(k)
		case "TagSpecificationSet":
			v.TagSpecifications = []*SpotFleetTagSpecification{}
			for k := range d.Items(k, "") {
				e := new(SpotFleetTagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "InstanceRequirements":
			if e := new(InstanceRequirements); d.Given(e, k) {
				v.InstanceRequirements = e
			}
		case "GroupSet":
			v.SecurityGroups = []*GroupIdentifier{}
			for k := range d.Items(k, "") {
				e := new(GroupIdentifier)
				e.DecodeQuery(d, k)
				v.SecurityGroups = append(v.SecurityGroups, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SpotFleetMonitoring) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Enabled":
			v.Enabled = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SpotFleetRequestConfigData) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AllocationStrategy":
			v.AllocationStrategy = d.Enum(k, valuesAllocationStrategy)
		case "OnDemandAllocationStrategy":
			v.OnDemandAllocationStrategy = d.Enum(k, valuesOnDemandAllocationStrategy)
		case "SpotMaintenanceStrategies":
			if e := new(SpotMaintenanceStrategies); d.Given(e, k) {
				v.SpotMaintenanceStrategies = e
			}
		case "ClientToken":
			v.ClientToken = d.String(k)
		case "ExcessCapacityTerminationPolicy":
			v.ExcessCapacityTerminationPolicy = d.String(k)
		case "FulfilledCapacity":
			v.FulfilledCapacity = d.Float(k)
		case "OnDemandFulfilledCapacity":
			v.OnDemandFulfilledCapacity = d.Float(k)
		case "IamFleetRole":
			v.IamFleetRole = d.String(k)
		case "LaunchSpecifications":
			v.LaunchSpecifications = []*SpotFleetLaunchSpecification{}
			for k := range d.Items(k, "") {
				e := new(SpotFleetLaunchSpecification)
				e.DecodeQuery(d, k)
				v.LaunchSpecifications = append(v.LaunchSpecifications, e)
			}
		case "LaunchTemplateConfigs":
			v.LaunchTemplateConfigs = []*LaunchTemplateConfig{}
			for k := range d.Items(k, "") {
				e := new(LaunchTemplateConfig)
				e.DecodeQuery(d, k)
				v.LaunchTemplateConfigs = append(v.LaunchTemplateConfigs, e)
			}
		case "SpotPrice":
			v.SpotPrice = d.String(k)
		case "TargetCapacity":
			v.TargetCapacity = d.Int(k, 32)
		case "OnDemandTargetCapacity":
			v.OnDemandTargetCapacity = d.Int(k, 32)
		case "OnDemandMaxTotalPrice":
			v.OnDemandMaxTotalPrice = d.String(k)
		case "SpotMaxTotalPrice":
			v.SpotMaxTotalPrice = d.String(k)
		case "TerminateInstancesWithExpiration":
			v.TerminateInstancesWithExpiration = d.Bool(k)
		case "Type":
			v.Type = d.Enum(k, valuesFleetType)
		case "ValidFrom":
			v.ValidFrom = d.Time(k)
		case "ValidUntil":
			v.ValidUntil = d.Time(k)
		case "ReplaceUnhealthyInstances":
			v.ReplaceUnhealthyInstances = d.Bool(k)
		case "InstanceInterruptionBehavior":
			v.InstanceInterruptionBehavior = d.Enum(k, valuesInstanceInterruptionBehavior)
		case "LoadBalancersConfig":
			if e := new(LoadBalancersConfig); d.Given(e, k) {
				v.LoadBalancersConfig = e
			}
		case "InstancePoolsToUseCount":
			v.InstancePoolsToUseCount = d.Int(k, 32)
		case "Context":
			v.Context = d.String(k)
		case "TargetCapacityUnitType":
			v.TargetCapacityUnitType = d.Enum(k, valuesTargetCapacityUnitType)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.IamFleetRole != nil, n, "IamFleetRole")
	d.Require(v.TargetCapacity != nil, n, "TargetCapacity")
}

// DecodeQuery implements query.Decodable.
func (v *SpotFleetTagSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceType)
		case "Tag":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SpotMaintenanceStrategies) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CapacityRebalance":
			if e := new(SpotCapacityRebalance); d.Given(e, k) {
				v.CapacityRebalance = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SpotMarketOptions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaxPrice":
			v.MaxPrice = d.String(k)
		case "SpotInstanceType":
			v.SpotInstanceType = d.Enum(k, valuesSpotInstanceType)
		case "BlockDurationMinutes":
			v.BlockDurationMinutes = d.Int(k, 32)
		case "ValidUntil":
			v.ValidUntil = d.Time(k)
		case "InstanceInterruptionBehavior":
			v.InstanceInterruptionBehavior = d.Enum(k, valuesInstanceInterruptionBehavior)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SpotOptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AllocationStrategy":
			v.AllocationStrategy = d.String(k)
		case "MaintenanceStrategies":
			if e := new(FleetSpotMaintenanceStrategiesRequest); d.Given(e, k) {
				v.MaintenanceStrategies = e
			}
		case "InstanceInterruptionBehavior":
			v.InstanceInterruptionBehavior = d.Enum(k, valuesSpotInstanceInterruptionBehavior)
		case "InstancePoolsToUseCount":
			v.InstancePoolsToUseCount = d.Int(k, 32)
		case "SingleInstanceType":
			v.SingleInstanceType = d.Bool(k)
		case "SingleAvailabilityZone":
			v.SingleAvailabilityZone = d.Bool(k)
		case "MinTargetCapacity":
			v.MinTargetCapacity = d.Int(k, 32)
		case "MaxTotalPrice":
			v.MaxTotalPrice = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SpotPlacement) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AvailabilityZone":
			v.AvailabilityZone = d.String(k)
		case "GroupName":
			v.GroupName = d.String(k)
		case "Tenancy":
			v.Tenancy = d.Enum(k, valuesTenancy)
		case "AvailabilityZoneId":
			v.AvailabilityZoneId = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *StartInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "AdditionalInfo":
			v.AdditionalInfo = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.InstanceIds) > 0, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *StartNetworkInsightsAnalysisRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NetworkInsightsPathId":
			v.NetworkInsightsPathId = d.String(k)
		case "AdditionalAccount":
			v.AdditionalAccounts = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AdditionalAccounts = append(v.AdditionalAccounts, *e)
				}
			}
		case "FilterInArn":
			v.FilterInArns = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.FilterInArns = append(v.FilterInArns, *e)
				}
			}
		case "FilterOutArn":
			d.Refuse(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "TagSpecification":
			v.TagSpecifications = []*TagSpecification{}
			for k := range d.Items(k, "") {
				e := new(TagSpecification)
				e.DecodeQuery(d, k)
				v.TagSpecifications = append(v.TagSpecifications, e)
			}
		case "ClientToken":
			v.ClientToken = d.String(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInsightsPathId != nil, n, "NetworkInsightsPathId")
	d.Require(v.ClientToken != nil, n, "ClientToken")
}

// DecodeQuery implements query.Decodable.
func (v *StopInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "Hibernate":
			v.Hibernate = d.Bool(k)
		case "SkipOsShutdown":
			v.SkipOsShutdown = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "Force":
			v.Force = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.InstanceIds) > 0, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *SubnetConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubnetId":
			v.SubnetId = d.String(k)
		case "Ipv4":
			v.Ipv4 = d.String(k)
		case "Ipv6":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.String(k)
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TagSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceType)
		case "Tag":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TargetCapacitySpecificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TotalTargetCapacity":
			v.TotalTargetCapacity = d.Int(k, 32)
		case "OnDemandTargetCapacity":
			v.OnDemandTargetCapacity = d.Int(k, 32)
		case "SpotTargetCapacity":
			v.SpotTargetCapacity = d.Int(k, 32)
		case "DefaultTargetCapacityType":
			v.DefaultTargetCapacityType = d.Enum(k, valuesDefaultTargetCapacityType)
		case "TargetCapacityUnitType":
			v.TargetCapacityUnitType = d.Enum(k, valuesTargetCapacityUnitType)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TotalTargetCapacity != nil, n, "TotalTargetCapacity")
}

// DecodeQuery implements query.Decodable.
func (v *TargetGroup) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Arn":
			v.Arn = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TargetGroupsConfig) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetGroups":
			v.TargetGroups = []*TargetGroup{}
			for k := range d.Items(k, "") {
				e := new(TargetGroup)
				e.DecodeQuery(d, k)
				v.TargetGroups = append(v.TargetGroups, e)
			}
			d.Count(k, len(v.TargetGroups), 1, 5)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TerminateClientVpnConnectionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ClientVpnEndpointId":
			v.ClientVpnEndpointId = d.String(k)
		case "ConnectionId":
			v.ConnectionId = d.String(k)
		case "Username":
			v.Username = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ClientVpnEndpointId != nil, n, "ClientVpnEndpointId")
}

// DecodeQuery implements query.Decodable.
func (v *TerminateInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "Force":
			v.Force = d.Bool(k)
		case "SkipOsShutdown":
			v.SkipOsShutdown = d.Bool(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TotalLocalStorageGB) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Float(k)
		case "Max":
			v.Max = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TotalLocalStorageGBRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Float(k)
		case "Max":
			v.Max = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TrafficMirrorPortRangeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FromPort":
			v.FromPort = d.Int(k, 32)
		case "ToPort":
			v.ToPort = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TransitGatewayRequestOptions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AmazonSideAsn":
			v.AmazonSideAsn = d.Int(k, 64)
		case "AutoAcceptSharedAttachments":
			v.AutoAcceptSharedAttachments = d.Enum(k, valuesAutoAcceptSharedAttachmentsValue)
		case "DefaultRouteTableAssociation":
			v.DefaultRouteTableAssociation = d.Enum(k, valuesDefaultRouteTableAssociationValue)
		case "DefaultRouteTablePropagation":
			v.DefaultRouteTablePropagation = d.Enum(k, valuesDefaultRouteTablePropagationValue)
		case "VpnEcmpSupport":
			v.VpnEcmpSupport = d.Enum(k, valuesVpnEcmpSupportValue)
		case "DnsSupport":
			v.DnsSupport = d.Enum(k, valuesDnsSupportValue)
		case "SecurityGroupReferencingSupport":
			v.SecurityGroupReferencingSupport = d.Enum(k, valuesSecurityGroupReferencingSupportValue)
		case "MulticastSupport":
			v.MulticastSupport = d.Enum(k, valuesMulticastSupportValue)
		case "TransitGatewayCidrBlocks":
			v.TransitGatewayCidrBlocks = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TransitGatewayCidrBlocks = append(v.TransitGatewayCidrBlocks, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *UnassignIpv6AddressesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Ipv6Prefix":
			v.Ipv6Prefixes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Ipv6Prefixes = append(v.Ipv6Prefixes, *e)
				}
			}
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "Ipv6Addresses":
			v.Ipv6Addresses = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Ipv6Addresses = append(v.Ipv6Addresses, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInterfaceId != nil, n, "NetworkInterfaceId")
}

// DecodeQuery implements query.Decodable.
func (v *UnassignPrivateIpAddressesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Ipv4Prefix":
			v.Ipv4Prefixes = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Ipv4Prefixes = append(v.Ipv4Prefixes, *e)
				}
			}
		case "NetworkInterfaceId":
			v.NetworkInterfaceId = d.String(k)
		case "PrivateIpAddress":
			v.PrivateIpAddresses = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.PrivateIpAddresses = append(v.PrivateIpAddresses, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NetworkInterfaceId != nil, n, "NetworkInterfaceId")
}

// DecodeQuery implements query.Decodable.
func (v *UnlockSnapshotRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SnapshotId":
			v.SnapshotId = d.String(k)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SnapshotId != nil, n, "SnapshotId")
}

// DecodeQuery implements query.Decodable.
func (v *UnmonitorInstancesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceId":
			v.InstanceIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.InstanceIds = append(v.InstanceIds, *e)
				}
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.InstanceIds) > 0, n, "InstanceId")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateSecurityGroupRuleDescriptionsEgressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "GroupId":
			v.GroupId = d.String(k)
		case "GroupName":
			v.GroupName = d.String(k)
		case "IpPermissions":
			v.IpPermissions = []*IpPermission{}
			for k := range d.Items(k, "") {
				e := new(IpPermission)
				e.DecodeQuery(d, k)
				v.IpPermissions = append(v.IpPermissions, e)
			}
		case "SecurityGroupRuleDescription":
			v.SecurityGroupRuleDescriptions = []*SecurityGroupRuleDescription{}
			for k := range d.Items(k, "") {
				e := new(SecurityGroupRuleDescription)
				e.DecodeQuery(d, k)
				v.SecurityGroupRuleDescriptions = append(v.SecurityGroupRuleDescriptions, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *UpdateSecurityGroupRuleDescriptionsIngressRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "GroupId":
			v.GroupId = d.String(k)
		case "GroupName":
			v.GroupName = d.String(k)
		case "IpPermissions":
			v.IpPermissions = []*IpPermission{}
			for k := range d.Items(k, "") {
				e := new(IpPermission)
				e.DecodeQuery(d, k)
				v.IpPermissions = append(v.IpPermissions, e)
			}
		case "SecurityGroupRuleDescription":
			v.SecurityGroupRuleDescriptions = []*SecurityGroupRuleDescription{}
			for k := range d.Items(k, "") {
				e := new(SecurityGroupRuleDescription)
				e.DecodeQuery(d, k)
				v.SecurityGroupRuleDescriptions = append(v.SecurityGroupRuleDescriptions, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *UserBucket) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "S3Bucket":
			v.S3Bucket = d.String(k)
		case "S3Key":
			v.S3Key = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *UserIdGroupPair) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Description":
			v.Description = d.Text(k)
		case "UserId":
			v.UserId = d.String(k)
		case "GroupName":
			v.GroupName = d.String(k)
		case "GroupId":
			v.GroupId = d.String(k)
		case "VpcId":
			v.VpcId = d.String(k)
		case "VpcPeeringConnectionId":
			v.VpcPeeringConnectionId = d.String(k)
		case "PeeringStatus":
			v.PeeringStatus = d.String(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *VCpuCountRange) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *VCpuCountRangeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Min":
			v.Min = d.Int(k, 32)
		case "Max":
			v.Max = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Min != nil, n, "Min")
}

// DecodeQuery implements query.Decodable.
func (v *VpnConnectionOptionsSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EnableAcceleration":
			d.Refuse(k, "false", "0")
		case "TunnelInsideIpVersion":
			d.Default(k, "ipv4")
		case "TunnelOptions":
			v.TunnelOptions = []*VpnTunnelOptionsSpecification{}
			if k.Kid("2") != nil && len(k.Kids()) == 1 {
				v.TunnelOptions = append(v.TunnelOptions, new(VpnTunnelOptionsSpecification))
			}
			for k := range d.Items(k, "") {
				e := new(VpnTunnelOptionsSpecification)
				e.DecodeQuery(d, k)
				v.TunnelOptions = append(v.TunnelOptions, e)
			}
		case "LocalIpv4NetworkCidr":
			v.LocalIpv4NetworkCidr = d.String(k)
		case "RemoteIpv4NetworkCidr":
			v.RemoteIpv4NetworkCidr = d.String(k)
		case "LocalIpv6NetworkCidr":
			d.Refuse(k)
		case "RemoteIpv6NetworkCidr":
			d.Refuse(k)
		case "OutsideIpAddressType":
			d.Default(k, "PublicIpv4")
		case "TransportTransitGatewayAttachmentId":
			d.Refuse(k)
		case "TunnelBandwidth":
			d.Default(k, "standard")
		case "StaticRoutesOnly":
			v.StaticRoutesOnly = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *VpnTunnelLogOptionsSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CloudWatchLogOptions":
			if e := new(CloudWatchLogOptionsSpecification); d.Given(e, k) {
				v.CloudWatchLogOptions = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *VpnTunnelOptionsSpecification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TunnelInsideCidr":
			v.TunnelInsideCidr = d.String(k)
		case "TunnelInsideIpv6Cidr":
			d.Refuse(k)
		case "PreSharedKey":
			v.PreSharedKey = d.String(k)
		case "Phase1LifetimeSeconds":
			v.Phase1LifetimeSeconds = d.Int(k, 32)
		case "Phase2LifetimeSeconds":
			v.Phase2LifetimeSeconds = d.Int(k, 32)
		case "RekeyMarginTimeSeconds":
			v.RekeyMarginTimeSeconds = d.Int(k, 32)
		case "RekeyFuzzPercentage":
			v.RekeyFuzzPercentage = d.Int(k, 32)
		case "ReplayWindowSize":
			v.ReplayWindowSize = d.Int(k, 32)
		case "DPDTimeoutSeconds":
			v.DPDTimeoutSeconds = d.Int(k, 32)
		case "DPDTimeoutAction":
			v.DPDTimeoutAction = d.String(k)
		case "Phase1EncryptionAlgorithm":
			v.Phase1EncryptionAlgorithms = []*Phase1EncryptionAlgorithmsRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase1EncryptionAlgorithmsRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase1EncryptionAlgorithms = append(v.Phase1EncryptionAlgorithms, e)
			}
		case "Phase2EncryptionAlgorithm":
			v.Phase2EncryptionAlgorithms = []*Phase2EncryptionAlgorithmsRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase2EncryptionAlgorithmsRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase2EncryptionAlgorithms = append(v.Phase2EncryptionAlgorithms, e)
			}
		case "Phase1IntegrityAlgorithm":
			v.Phase1IntegrityAlgorithms = []*Phase1IntegrityAlgorithmsRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase1IntegrityAlgorithmsRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase1IntegrityAlgorithms = append(v.Phase1IntegrityAlgorithms, e)
			}
		case "Phase2IntegrityAlgorithm":
			v.Phase2IntegrityAlgorithms = []*Phase2IntegrityAlgorithmsRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase2IntegrityAlgorithmsRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase2IntegrityAlgorithms = append(v.Phase2IntegrityAlgorithms, e)
			}
		case "Phase1DHGroupNumber":
			v.Phase1DHGroupNumbers = []*Phase1DHGroupNumbersRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase1DHGroupNumbersRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase1DHGroupNumbers = append(v.Phase1DHGroupNumbers, e)
			}
		case "Phase2DHGroupNumber":
			v.Phase2DHGroupNumbers = []*Phase2DHGroupNumbersRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(Phase2DHGroupNumbersRequestListValue)
				e.DecodeQuery(d, k)
				v.Phase2DHGroupNumbers = append(v.Phase2DHGroupNumbers, e)
			}
		case "IKEVersion":
			v.IKEVersions = []*IKEVersionsRequestListValue{}
			for k := range d.Items(k, "") {
				e := new(IKEVersionsRequestListValue)
				e.DecodeQuery(d, k)
				v.IKEVersions = append(v.IKEVersions, e)
			}
		case "StartupAction":
			v.StartupAction = d.String(k)
		case "LogOptions":
			if e := new(VpnTunnelLogOptionsSpecification); d.Given(e, k) {
				v.LogOptions = e
			}
		case "EnableTunnelLifecycleControl":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

var valuesAcceleratorManufacturer = []string{"amazon-web-services", "amd", "nvidia", "xilinx", "habana"}

var valuesAcceleratorName = []string{"a100", "inferentia", "k520", "k80", "m60", "radeon-pro-v520", "t4", "vu9p", "v100", "a10g", "h100", "t4g", "l40s", "l4", "gaudi-hl-205", "inferentia2", "trainium", "trainium2", "u30"}

var valuesAcceleratorType = []string{"gpu", "fpga", "inference", "media"}

var valuesAddressAttributeName = []string{"domain-name"}

var valuesAffinity = []string{"default", "host"}

var valuesAllocationStrategy = []string{"lowestPrice", "diversified", "capacityOptimized", "capacityOptimizedPrioritized", "priceCapacityOptimized"}

var valuesAllowedImagesSettingsEnabledState = []string{"enabled", "audit-mode"}

var valuesAmdSevSnpSpecification = []string{"enabled", "disabled"}

var valuesApplianceModeSupportValue = []string{"enable", "disable"}

var valuesArchitectureType = []string{"i386", "x86_64", "arm64", "x86_64_mac", "arm64_mac"}

var valuesArchitectureValues = []string{"i386", "x86_64", "arm64", "x86_64_mac", "arm64_mac"}

var valuesAutoAcceptSharedAttachmentsValue = []string{"enable", "disable"}

var valuesAutoPlacement = []string{"on", "off"}

var valuesBareMetal = []string{"included", "required", "excluded"}

var valuesBootModeValues = []string{"legacy-bios", "uefi", "uefi-preferred"}

var valuesBurstablePerformance = []string{"included", "required", "excluded"}

var valuesCapacityReservationInstancePlatform = []string{"Linux/UNIX", "Red Hat Enterprise Linux", "SUSE Linux", "Windows", "Windows with SQL Server", "Windows with SQL Server Enterprise", "Windows with SQL Server Standard", "Windows with SQL Server Web", "Linux with SQL Server Standard", "Linux with SQL Server Web", "Linux with SQL Server Enterprise", "RHEL with SQL Server Standard", "RHEL with SQL Server Enterprise", "RHEL with SQL Server Web", "RHEL with HA", "RHEL with HA and SQL Server Standard", "RHEL with HA and SQL Server Enterprise", "Ubuntu Pro"}

var valuesCapacityReservationPreference = []string{"open", "none"}

var valuesCapacityReservationTenancy = []string{"default", "dedicated"}

var valuesClientVpnAuthenticationType = []string{"certificate-authentication", "directory-service-authentication", "federated-authentication"}

var valuesConnectivityType = []string{"private", "public"}

var valuesCopyTagsFromSource = []string{"volume"}

var valuesCpuManufacturer = []string{"intel", "amd", "amazon-web-services", "apple"}

var valuesCurrencyCodeValues = []string{"USD"}

var valuesDefaultInstanceMetadataEndpointState = []string{"disabled", "enabled", "no-preference"}

var valuesDefaultInstanceMetadataTagsState = []string{"disabled", "enabled", "no-preference"}

var valuesDefaultRouteTableAssociationValue = []string{"enable", "disable"}

var valuesDefaultRouteTablePropagationValue = []string{"enable", "disable"}

var valuesDefaultTargetCapacityType = []string{"spot", "on-demand", "capacity-block", "reserved-capacity"}

var valuesDestinationFileFormat = []string{"plain-text", "parquet"}

var valuesDiskImageFormat = []string{"VMDK", "RAW", "VHD"}

var valuesDnsRecordIpType = []string{"ipv4", "service-defined"}

var valuesDnsSupportValue = []string{"enable", "disable"}

var valuesDomainType = []string{"vpc", "standard"}

var valuesEndDateType = []string{"unlimited", "limited"}

var valuesFleetCapacityReservationUsageStrategy = []string{"use-capacity-reservations-first"}

var valuesFleetHttpTokensState = []string{"optional", "required"}

var valuesFleetInstanceMetadataEndpointState = []string{"disabled", "enabled"}

var valuesFleetReplacementStrategy = []string{"launch", "launch-before-terminate"}

var valuesFleetType = []string{"request", "maintain", "instant"}

var valuesFlowLogsResourceType = []string{"VPC", "Subnet", "NetworkInterface", "TransitGateway", "TransitGatewayAttachment"}

var valuesGatewayType = []string{"ipsec.1"}

var valuesHostMaintenance = []string{"on", "off"}

var valuesHostRecovery = []string{"on", "off"}

var valuesHostTenancy = []string{"default", "dedicated", "host"}

var valuesHostnameType = []string{"ip-name", "resource-name"}

var valuesHttpTokensState = []string{"optional", "required"}

var valuesImageAttributeName = []string{"description", "kernel", "ramdisk", "launchPermission", "productCodes", "blockDeviceMapping", "sriovNetSupport", "bootMode", "tpmSupport", "uefiData", "lastLaunchedTime", "imdsSupport", "deregistrationProtection"}

var valuesImdsSupportValues = []string{"v2.0"}

var valuesInstanceAttributeName = []string{"instanceType", "kernel", "ramdisk", "userData", "disableApiTermination", "instanceInitiatedShutdownBehavior", "rootDeviceName", "blockDeviceMapping", "productCodes", "sourceDestCheck", "groupSet", "ebsOptimized", "sriovNetSupport", "enaSupport", "enclaveOptions", "disableApiStop"}

var valuesInstanceAutoRecoveryState = []string{"disabled", "default"}

var valuesInstanceBandwidthWeighting = []string{"default", "vpc-1", "ebs-1"}

var valuesInstanceGeneration = []string{"current", "previous"}

var valuesInstanceInterruptionBehavior = []string{"hibernate", "stop", "terminate"}

var valuesInstanceMatchCriteria = []string{"open", "targeted"}

var valuesInstanceMetadataEndpointState = []string{"disabled", "enabled"}

var valuesInstanceMetadataProtocolState = []string{"disabled", "enabled"}

var valuesInstanceMetadataTagsState = []string{"disabled", "enabled"}

var valuesInternetGatewayBlockMode = []string{"off", "block-bidirectional", "block-ingress"}

var valuesInternetGatewayExclusionMode = []string{"allow-bidirectional", "allow-egress"}

var valuesIpv6SupportValue = []string{"enable", "disable"}

var valuesKeyFormat = []string{"pem", "ppk"}

var valuesKeyType = []string{"rsa", "ed25519"}

var valuesLaunchTemplateAutoRecoveryState = []string{"default", "disabled"}

var valuesLaunchTemplateHttpTokensState = []string{"optional", "required"}

var valuesLaunchTemplateInstanceMetadataEndpointState = []string{"disabled", "enabled"}

var valuesLaunchTemplateInstanceMetadataProtocolIpv6 = []string{"disabled", "enabled"}

var valuesLaunchTemplateInstanceMetadataTagsState = []string{"disabled", "enabled"}

var valuesLocalStorage = []string{"included", "required", "excluded"}

var valuesLocalStorageType = []string{"hdd", "ssd"}

var valuesLocationType = []string{"region", "availability-zone", "availability-zone-id", "outpost"}

var valuesLockMode = []string{"compliance", "governance"}

var valuesLogDestinationType = []string{"cloud-watch-logs", "s3", "kinesis-data-firehose"}

var valuesMarketType = []string{"spot", "capacity-block"}

var valuesMetadataDefaultHttpTokensState = []string{"optional", "required", "no-preference"}

var valuesMulticastSupportValue = []string{"enable", "disable"}

var valuesNestedVirtualizationSpecification = []string{"enabled", "disabled"}

var valuesNetworkInterfaceAttribute = []string{"description", "groupSet", "sourceDestCheck", "attachment", "associatePublicIpAddress"}

var valuesNetworkInterfaceCreationType = []string{"efa", "efa-only", "branch", "trunk"}

var valuesOfferingClassType = []string{"standard", "convertible"}

var valuesOfferingTypeValues = []string{"Heavy Utilization", "Medium Utilization", "Light Utilization", "No Upfront", "Partial Upfront", "All Upfront"}

var valuesOnDemandAllocationStrategy = []string{"lowestPrice", "prioritized"}

var valuesOperationType = []string{"add", "remove"}

var valuesPermissionGroup = []string{"all"}

var valuesPlacementStrategy = []string{"cluster", "spread", "partition"}

var valuesProtocol = []string{"tcp", "udp"}

var valuesRIProductDescription = []string{"Linux/UNIX", "Linux/UNIX (Amazon VPC)", "Windows", "Windows (Amazon VPC)"}

var valuesReplacementStrategy = []string{"launch", "launch-before-terminate"}

var valuesResourceType = []string{"capacity-reservation", "client-vpn-endpoint", "customer-gateway", "carrier-gateway", "coip-pool", "declarative-policies-report", "dedicated-host", "dhcp-options", "egress-only-internet-gateway", "elastic-ip", "elastic-gpu", "export-image-task", "export-instance-task", "fleet", "fpga-image", "host-reservation", "image", "image-usage-report", "import-image-task", "import-snapshot-task", "instance", "instance-event-window", "internet-gateway", "ipam", "ipam-pool", "ipam-scope", "ipv4pool-ec2", "ipv6pool-ec2", "key-pair", "launch-template", "local-gateway", "local-gateway-route-table", "local-gateway-virtual-interface", "local-gateway-virtual-interface-group", "local-gateway-route-table-vpc-association", "local-gateway-route-table-virtual-interface-group-association", "natgateway", "network-acl", "network-interface", "network-insights-analysis", "network-insights-path", "network-insights-access-scope", "network-insights-access-scope-analysis", "outpost-lag", "placement-group", "prefix-list", "replace-root-volume-task", "reserved-instances", "route-table", "security-group", "security-group-rule", "service-link-virtual-interface", "snapshot", "spot-fleet-request", "spot-instances-request", "subnet", "subnet-cidr-reservation", "traffic-mirror-filter", "traffic-mirror-session", "traffic-mirror-target", "transit-gateway", "transit-gateway-attachment", "transit-gateway-connect-peer", "transit-gateway-multicast-domain", "transit-gateway-policy-table", "transit-gateway-metering-policy", "transit-gateway-route-table", "transit-gateway-route-table-announcement", "volume", "vpc", "vpc-endpoint", "vpc-endpoint-connection", "vpc-endpoint-service", "vpc-endpoint-service-permission", "vpc-peering-connection", "vpn-connection", "vpn-gateway", "vpc-flow-log", "capacity-reservation-fleet", "traffic-mirror-filter-rule", "vpc-endpoint-connection-device-type", "verified-access-instance", "verified-access-group", "verified-access-endpoint", "verified-access-policy", "verified-access-trust-provider", "vpn-connection-device-type", "vpc-block-public-access-exclusion", "vpc-encryption-control", "route-server", "route-server-endpoint", "route-server-peer", "ipam-resource-discovery", "ipam-resource-discovery-association", "instance-connect-endpoint", "verified-access-endpoint-target", "ipam-external-resource-verification-token", "capacity-block", "mac-modification-task", "ipam-prefix-list-resolver", "ipam-policy", "ipam-prefix-list-resolver-target", "ipam-internet-registry-association", "secondary-interface", "secondary-network", "secondary-subnet", "capacity-manager-data-export", "vpn-concentrator", "ipam-pool-allocation", "capacity-reservation-cancellation-quote", "application-status-check", "capacity-reservation-modification-quote"}

var valuesRuleAction = []string{"allow", "deny"}

var valuesSecondaryInterfaceType = []string{"secondary"}

var valuesSecurityGroupReferencingSupportValue = []string{"enable", "disable"}

var valuesShutdownBehavior = []string{"stop", "terminate"}

var valuesSnapshotAttributeName = []string{"productCodes", "createVolumePermission"}

var valuesSnapshotBlockPublicAccessState = []string{"block-all-sharing", "block-new-sharing", "unblocked"}

var valuesSpotInstanceInterruptionBehavior = []string{"hibernate", "stop", "terminate"}

var valuesSpotInstanceType = []string{"one-time", "persistent"}

var valuesSpreadLevel = []string{"host", "rack"}

var valuesSubnetCidrReservationType = []string{"prefix", "explicit"}

var valuesTargetCapacityUnitType = []string{"vcpu", "memory-mib", "units"}

var valuesTargetStorageTier = []string{"archive"}

var valuesTenancy = []string{"default", "dedicated", "host"}

var valuesTpmSupportValues = []string{"v2.0"}

var valuesTrafficDirection = []string{"ingress", "egress"}

var valuesTrafficMirrorFilterRuleField = []string{"destination-port-range", "source-port-range", "protocol", "description"}

var valuesTrafficMirrorNetworkService = []string{"amazon-dns"}

var valuesTrafficMirrorRuleAction = []string{"accept", "reject"}

var valuesTrafficMirrorSessionField = []string{"packet-length", "description", "virtual-network-id"}

var valuesTrafficType = []string{"ACCEPT", "REJECT", "ALL"}

var valuesTransportProtocol = []string{"tcp", "udp"}

var valuesUnlimitedSupportedInstanceFamily = []string{"t2", "t3", "t3a", "t4g", "t8i"}

var valuesVirtualizationType = []string{"hvm", "paravirtual"}

var valuesVolumeAttributeName = []string{"autoEnableIO", "productCodes"}

var valuesVolumeType = []string{"standard", "io1", "io2", "gp2", "sc1", "st1", "gp3"}

var valuesVpcAttributeName = []string{"enableDnsSupport", "enableDnsHostnames", "enableNetworkAddressUsageMetrics"}

var valuesVpcEndpointType = []string{"Interface", "Gateway"}

var valuesVpnEcmpSupportValue = []string{"enable", "disable"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AcceptVpcEndpointConnectionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AcceptVpcEndpointConnectionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AcceptVpcPeeringConnectionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AcceptVpcPeeringConnectionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AllocateAddressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AllocateAddressRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *AllocateAddressRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AllocateHostsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AllocateHostsRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *AllocateHostsRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ApplySecurityGroupsToClientVpnTargetNetworkRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ApplySecurityGroupsToClientVpnTargetNetworkRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssignIpv6AddressesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssignIpv6AddressesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssignPrivateIpAddressesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssignPrivateIpAddressesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssociateAddressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssociateAddressRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssociateClientVpnTargetNetworkRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssociateClientVpnTargetNetworkRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssociateDhcpOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssociateDhcpOptionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssociateIamInstanceProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssociateIamInstanceProfileRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssociateRouteTableRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssociateRouteTableRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssociateSubnetCidrBlockRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssociateSubnetCidrBlockRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssociateTransitGatewayRouteTableRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssociateTransitGatewayRouteTableRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AssociateVpcCidrBlockRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AssociateVpcCidrBlockRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AttachInternetGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AttachInternetGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AttachNetworkInterfaceRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AttachNetworkInterfaceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AttachVolumeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AttachVolumeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AttachVpnGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AttachVpnGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AuthorizeClientVpnIngressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AuthorizeClientVpnIngressRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AuthorizeSecurityGroupEgressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AuthorizeSecurityGroupEgressRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// RequestTags implements wire.Tagging.
func (v *AuthorizeSecurityGroupEgressRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AuthorizeSecurityGroupIngressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AuthorizeSecurityGroupIngressRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// RequestTags implements wire.Tagging.
func (v *AuthorizeSecurityGroupIngressRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelCapacityReservationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelCapacityReservationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelExportTaskRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelExportTaskRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelImportTaskRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelImportTaskRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelSpotFleetRequestsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelSpotFleetRequestsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelSpotInstanceRequestsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelSpotInstanceRequestsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CopyImageRequest) AsksDryRun() (asked, has bool) { return v.DryRun != nil && *v.DryRun, true }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CopyImageRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *CopyImageRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CopySnapshotRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CopySnapshotRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CopySnapshotRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateCapacityReservationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateCapacityReservationRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateCapacityReservationRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateClientVpnEndpointRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateClientVpnEndpointRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateClientVpnEndpointRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateClientVpnRouteRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateClientVpnRouteRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateCustomerGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateCustomerGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateCustomerGatewayRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateDefaultSubnetRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateDefaultSubnetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateDefaultVpcRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateDefaultVpcRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateDhcpOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateDhcpOptionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateDhcpOptionsRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateEgressOnlyInternetGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateEgressOnlyInternetGatewayRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateEgressOnlyInternetGatewayRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateFleetRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateFleetRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *CreateFleetRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateFlowLogsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateFlowLogsRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *CreateFlowLogsRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateImageRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateImageRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateImageRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateInstanceConnectEndpointRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateInstanceConnectEndpointRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateInstanceConnectEndpointRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateInternetGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateInternetGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateInternetGatewayRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateKeyPairRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateKeyPairRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateKeyPairRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateLaunchTemplateRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateLaunchTemplateRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateLaunchTemplateRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateLaunchTemplateVersionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateLaunchTemplateVersionRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateManagedPrefixListRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateManagedPrefixListRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateManagedPrefixListRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateNatGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateNatGatewayRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *CreateNatGatewayRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateNetworkAclEntryRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateNetworkAclEntryRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateNetworkAclRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateNetworkAclRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *CreateNetworkAclRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateNetworkInsightsPathRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateNetworkInsightsPathRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateNetworkInsightsPathRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateNetworkInterfaceRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateNetworkInterfaceRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateNetworkInterfaceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreatePlacementGroupRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreatePlacementGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreatePlacementGroupRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateReplaceRootVolumeTaskRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateReplaceRootVolumeTaskRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateReplaceRootVolumeTaskRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateRouteRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateRouteRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateRouteTableRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateRouteTableRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *CreateRouteTableRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateSecurityGroupRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateSecurityGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateSecurityGroupRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateSnapshotRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateSnapshotRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateSnapshotRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateSnapshotsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateSnapshotsRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateSnapshotsRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateSubnetCidrReservationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateSubnetCidrReservationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// RequestTags implements wire.Tagging.
func (v *CreateSubnetCidrReservationRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateSubnetRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateSubnetRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateSubnetRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTagsRequest) AsksDryRun() (asked, has bool) { return v.DryRun != nil && *v.DryRun, true }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateTagsRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTrafficMirrorFilterRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTrafficMirrorFilterRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateTrafficMirrorFilterRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTrafficMirrorFilterRuleRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTrafficMirrorFilterRuleRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateTrafficMirrorFilterRuleRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTrafficMirrorSessionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTrafficMirrorSessionRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateTrafficMirrorSessionRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTrafficMirrorTargetRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTrafficMirrorTargetRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateTrafficMirrorTargetRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTransitGatewayPrefixListReferenceRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTransitGatewayPrefixListReferenceRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTransitGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTransitGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateTransitGatewayRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTransitGatewayRouteRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTransitGatewayRouteRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTransitGatewayRouteTableRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTransitGatewayRouteTableRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// RequestTags implements wire.Tagging.
func (v *CreateTransitGatewayRouteTableRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTransitGatewayVpcAttachmentRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTransitGatewayVpcAttachmentRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// RequestTags implements wire.Tagging.
func (v *CreateTransitGatewayVpcAttachmentRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateVolumeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateVolumeRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *CreateVolumeRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateVpcBlockPublicAccessExclusionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateVpcBlockPublicAccessExclusionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// RequestTags implements wire.Tagging.
func (v *CreateVpcBlockPublicAccessExclusionRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateVpcEndpointRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateVpcEndpointRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateVpcEndpointRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateVpcEndpointServiceConfigurationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateVpcEndpointServiceConfigurationRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *CreateVpcEndpointServiceConfigurationRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateVpcPeeringConnectionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateVpcPeeringConnectionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// RequestTags implements wire.Tagging.
func (v *CreateVpcPeeringConnectionRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateVpcRequest) AsksDryRun() (asked, has bool) { return v.DryRun != nil && *v.DryRun, true }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateVpcRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateVpcRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateVpnConnectionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateVpnConnectionRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateVpnConnectionRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateVpnConnectionRouteRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateVpnConnectionRouteRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateVpnGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateVpnGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateVpnGatewayRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteClientVpnEndpointRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteClientVpnEndpointRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteClientVpnRouteRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteClientVpnRouteRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteCustomerGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteCustomerGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteDhcpOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteDhcpOptionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteEgressOnlyInternetGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteEgressOnlyInternetGatewayRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteFleetsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteFleetsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteFlowLogsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteFlowLogsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteInstanceConnectEndpointRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteInstanceConnectEndpointRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteInternetGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteInternetGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteKeyPairRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteKeyPairRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteLaunchTemplateRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteLaunchTemplateRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteLaunchTemplateVersionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteLaunchTemplateVersionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteManagedPrefixListRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteManagedPrefixListRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteNatGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteNatGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteNetworkAclEntryRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteNetworkAclEntryRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteNetworkAclRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteNetworkAclRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteNetworkInsightsAnalysisRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteNetworkInsightsAnalysisRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteNetworkInsightsPathRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteNetworkInsightsPathRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteNetworkInterfaceRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteNetworkInterfaceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeletePlacementGroupRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeletePlacementGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteRouteRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteRouteRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteRouteTableRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteRouteTableRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteSecurityGroupRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteSecurityGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteSnapshotRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteSnapshotRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteSubnetCidrReservationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteSubnetCidrReservationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteSubnetRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteSubnetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTagsRequest) AsksDryRun() (asked, has bool) { return v.DryRun != nil && *v.DryRun, true }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *DeleteTagsRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTrafficMirrorFilterRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTrafficMirrorFilterRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTrafficMirrorFilterRuleRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTrafficMirrorFilterRuleRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTrafficMirrorSessionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTrafficMirrorSessionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTrafficMirrorTargetRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTrafficMirrorTargetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTransitGatewayPrefixListReferenceRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTransitGatewayPrefixListReferenceRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTransitGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTransitGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTransitGatewayRouteRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTransitGatewayRouteRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTransitGatewayRouteTableRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTransitGatewayRouteTableRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTransitGatewayVpcAttachmentRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTransitGatewayVpcAttachmentRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteVolumeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteVolumeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteVpcBlockPublicAccessExclusionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteVpcBlockPublicAccessExclusionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteVpcEndpointServiceConfigurationsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteVpcEndpointServiceConfigurationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteVpcEndpointsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteVpcEndpointsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteVpcPeeringConnectionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteVpcPeeringConnectionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteVpcRequest) AsksDryRun() (asked, has bool) { return v.DryRun != nil && *v.DryRun, true }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteVpcRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteVpnConnectionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteVpnConnectionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteVpnConnectionRouteRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteVpnConnectionRouteRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteVpnGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteVpnGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeregisterImageRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeregisterImageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAccountAttributesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAccountAttributesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAddressesAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAddressesAttributeRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAddressesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAddressesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAvailabilityZonesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAvailabilityZonesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeCapacityReservationsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeCapacityReservationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeClientVpnAuthorizationRulesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeClientVpnAuthorizationRulesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeClientVpnConnectionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeClientVpnConnectionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeClientVpnEndpointsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeClientVpnEndpointsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeClientVpnRoutesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeClientVpnRoutesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeClientVpnTargetNetworksRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeClientVpnTargetNetworksRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeCustomerGatewaysRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeCustomerGatewaysRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeDhcpOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeDhcpOptionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeEgressOnlyInternetGatewaysRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeEgressOnlyInternetGatewaysRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeExportImageTasksRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeExportImageTasksRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeFastLaunchImagesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeFastLaunchImagesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeFastSnapshotRestoresRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeFastSnapshotRestoresRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeFleetInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeFleetInstancesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeFleetsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeFleetsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeFlowLogsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeFlowLogsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeHostsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeHostsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeIamInstanceProfileAssociationsRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeIamInstanceProfileAssociationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeImageAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeImageAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeImagesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeImagesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeImportImageTasksRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeImportImageTasksRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeImportSnapshotTasksRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeImportSnapshotTasksRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstanceAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstanceAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstanceConnectEndpointsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstanceConnectEndpointsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstanceCreditSpecificationsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstanceCreditSpecificationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstanceStatusRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstanceStatusRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstanceTopologyRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstanceTopologyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstanceTypeOfferingsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstanceTypeOfferingsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstanceTypesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstanceTypesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInstancesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeInternetGatewaysRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeInternetGatewaysRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeIpv6PoolsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeIpv6PoolsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeKeyPairsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeKeyPairsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLaunchTemplateVersionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLaunchTemplateVersionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLaunchTemplatesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLaunchTemplatesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLocalGatewaysRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLocalGatewaysRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLockedSnapshotsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLockedSnapshotsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeManagedPrefixListsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeManagedPrefixListsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeNatGatewaysRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeNatGatewaysRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeNetworkAclsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeNetworkAclsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeNetworkInsightsAnalysesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeNetworkInsightsAnalysesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeNetworkInsightsPathsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeNetworkInsightsPathsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeNetworkInterfaceAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeNetworkInterfaceAttributeRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeNetworkInterfacesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeNetworkInterfacesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribePlacementGroupsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribePlacementGroupsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribePrefixListsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribePrefixListsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeRegionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeRegionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeReplaceRootVolumeTasksRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeReplaceRootVolumeTasksRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeReservedInstancesOfferingsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeReservedInstancesOfferingsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeReservedInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeReservedInstancesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeRouteTablesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeRouteTablesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSecurityGroupReferencesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSecurityGroupReferencesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSecurityGroupRulesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSecurityGroupRulesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSecurityGroupsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSecurityGroupsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSnapshotAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSnapshotAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSnapshotTierStatusRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSnapshotTierStatusRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSnapshotsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSnapshotsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSpotFleetInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSpotFleetInstancesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSpotFleetRequestsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSpotFleetRequestsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSpotInstanceRequestsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSpotInstanceRequestsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSpotPriceHistoryRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSpotPriceHistoryRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeStaleSecurityGroupsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeStaleSecurityGroupsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSubnetsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSubnetsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTagsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTrafficMirrorFilterRulesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTrafficMirrorFilterRulesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTrafficMirrorFiltersRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTrafficMirrorFiltersRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTrafficMirrorSessionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTrafficMirrorSessionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTrafficMirrorTargetsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTrafficMirrorTargetsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTransitGatewayAttachmentsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTransitGatewayAttachmentsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTransitGatewayRouteTablesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTransitGatewayRouteTablesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTransitGatewayVpcAttachmentsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTransitGatewayVpcAttachmentsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTransitGatewaysRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTransitGatewaysRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVolumeAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVolumeAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVolumeStatusRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVolumeStatusRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVolumesModificationsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVolumesModificationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVolumesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVolumesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpcAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpcAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpcBlockPublicAccessExclusionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpcBlockPublicAccessExclusionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpcBlockPublicAccessOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpcBlockPublicAccessOptionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpcEndpointConnectionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpcEndpointConnectionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpcEndpointServiceConfigurationsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpcEndpointServiceConfigurationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpcEndpointServicePermissionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpcEndpointServicePermissionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpcEndpointServicesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpcEndpointServicesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpcEndpointsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpcEndpointsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpcPeeringConnectionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpcPeeringConnectionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpcsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpcsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpnConnectionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpnConnectionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeVpnGatewaysRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeVpnGatewaysRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetachInternetGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetachInternetGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetachNetworkInterfaceRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetachNetworkInterfaceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetachVolumeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetachVolumeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetachVpnGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetachVpnGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableAllowedImagesSettingsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableAllowedImagesSettingsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableEbsEncryptionByDefaultRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableEbsEncryptionByDefaultRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableFastLaunchRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableFastLaunchRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableFastSnapshotRestoresRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableFastSnapshotRestoresRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableImageDeprecationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableImageDeprecationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableImageDeregistrationProtectionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableImageDeregistrationProtectionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableImageRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableImageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableSerialConsoleAccessRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableSerialConsoleAccessRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableSnapshotBlockPublicAccessRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableSnapshotBlockPublicAccessRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableTransitGatewayRouteTablePropagationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableTransitGatewayRouteTablePropagationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableVgwRoutePropagationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableVgwRoutePropagationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisassociateAddressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisassociateAddressRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisassociateClientVpnTargetNetworkRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisassociateClientVpnTargetNetworkRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisassociateIamInstanceProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisassociateIamInstanceProfileRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisassociateRouteTableRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisassociateRouteTableRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisassociateSubnetCidrBlockRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisassociateSubnetCidrBlockRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisassociateTransitGatewayRouteTableRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisassociateTransitGatewayRouteTableRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisassociateVpcCidrBlockRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisassociateVpcCidrBlockRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableAllowedImagesSettingsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableAllowedImagesSettingsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableEbsEncryptionByDefaultRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableEbsEncryptionByDefaultRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableFastLaunchRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableFastLaunchRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableFastSnapshotRestoresRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableFastSnapshotRestoresRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableImageDeprecationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableImageDeprecationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableImageDeregistrationProtectionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableImageDeregistrationProtectionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableImageRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableImageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableSerialConsoleAccessRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableSerialConsoleAccessRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableSnapshotBlockPublicAccessRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableSnapshotBlockPublicAccessRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableTransitGatewayRouteTablePropagationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableTransitGatewayRouteTablePropagationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableVgwRoutePropagationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableVgwRoutePropagationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableVolumeIORequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableVolumeIORequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ExportClientVpnClientCertificateRevocationListRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ExportClientVpnClientCertificateRevocationListRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ExportClientVpnClientConfigurationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ExportClientVpnClientConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ExportImageRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ExportImageRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *ExportImageRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAllowedImagesSettingsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAllowedImagesSettingsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAssociatedIpv6PoolCidrsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAssociatedIpv6PoolCidrsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetCapacityReservationUsageRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetCapacityReservationUsageRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetConsoleOutputRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetConsoleOutputRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetConsoleScreenshotRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetConsoleScreenshotRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetDefaultCreditSpecificationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetDefaultCreditSpecificationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetEbsDefaultKmsKeyIdRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetEbsDefaultKmsKeyIdRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetEbsEncryptionByDefaultRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetEbsEncryptionByDefaultRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetInstanceMetadataDefaultsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetInstanceMetadataDefaultsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetInstanceTypesFromInstanceRequirementsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetInstanceTypesFromInstanceRequirementsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetInstanceUefiDataRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetInstanceUefiDataRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetLaunchTemplateDataRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetLaunchTemplateDataRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetManagedPrefixListAssociationsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetManagedPrefixListAssociationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetManagedPrefixListEntriesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetManagedPrefixListEntriesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetPasswordDataRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetPasswordDataRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetSecurityGroupsForVpcRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetSecurityGroupsForVpcRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetSerialConsoleAccessStatusRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetSerialConsoleAccessStatusRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetSnapshotBlockPublicAccessStateRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetSnapshotBlockPublicAccessStateRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetSubnetCidrReservationsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetSubnetCidrReservationsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTransitGatewayAttachmentPropagationsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTransitGatewayAttachmentPropagationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTransitGatewayPrefixListReferencesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTransitGatewayPrefixListReferencesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTransitGatewayRouteTableAssociationsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTransitGatewayRouteTableAssociationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTransitGatewayRouteTablePropagationsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTransitGatewayRouteTablePropagationsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetVpnConnectionDeviceSampleConfigurationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetVpnConnectionDeviceSampleConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetVpnConnectionDeviceTypesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetVpnConnectionDeviceTypesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ImportClientVpnClientCertificateRevocationListRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ImportClientVpnClientCertificateRevocationListRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ImportImageRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ImportImageRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *ImportImageRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ImportKeyPairRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ImportKeyPairRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *ImportKeyPairRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ImportSnapshotRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ImportSnapshotRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *ImportSnapshotRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListImagesInRecycleBinRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListImagesInRecycleBinRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListSnapshotsInRecycleBinRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListSnapshotsInRecycleBinRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListVolumesInRecycleBinRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListVolumesInRecycleBinRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *LockSnapshotRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *LockSnapshotRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyAddressAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyAddressAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyCapacityReservationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyCapacityReservationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyClientVpnEndpointRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyClientVpnEndpointRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyDefaultCreditSpecificationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyDefaultCreditSpecificationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyEbsDefaultKmsKeyIdRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyEbsDefaultKmsKeyIdRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyFleetRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyFleetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyHostsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyHostsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyImageAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyImageAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyInstanceAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyInstanceAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyInstanceCapacityReservationAttributesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyInstanceCapacityReservationAttributesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyInstanceCpuOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyInstanceCpuOptionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyInstanceCreditSpecificationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyInstanceCreditSpecificationRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyInstanceMaintenanceOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyInstanceMaintenanceOptionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyInstanceMetadataDefaultsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyInstanceMetadataDefaultsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyInstanceMetadataOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyInstanceMetadataOptionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyInstancePlacementRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyInstancePlacementRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyLaunchTemplateRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyLaunchTemplateRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyManagedPrefixListRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyManagedPrefixListRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyNetworkInterfaceAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyNetworkInterfaceAttributeRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyPrivateDnsNameOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyPrivateDnsNameOptionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifySecurityGroupRulesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifySecurityGroupRulesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifySnapshotAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifySnapshotAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifySnapshotTierRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifySnapshotTierRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifySpotFleetRequestRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifySpotFleetRequestRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifySubnetAttributeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifySubnetAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyTrafficMirrorFilterNetworkServicesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyTrafficMirrorFilterNetworkServicesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyTrafficMirrorFilterRuleRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyTrafficMirrorFilterRuleRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyTrafficMirrorSessionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyTrafficMirrorSessionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyTransitGatewayPrefixListReferenceRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyTransitGatewayPrefixListReferenceRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyTransitGatewayRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyTransitGatewayRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyTransitGatewayVpcAttachmentRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyTransitGatewayVpcAttachmentRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVolumeAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVolumeAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVolumeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVolumeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVpcAttributeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVpcAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVpcBlockPublicAccessExclusionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVpcBlockPublicAccessExclusionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVpcBlockPublicAccessOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVpcBlockPublicAccessOptionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVpcEndpointRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVpcEndpointRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVpcEndpointServiceConfigurationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVpcEndpointServiceConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVpcEndpointServicePermissionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVpcEndpointServicePermissionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVpcPeeringConnectionOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVpcPeeringConnectionOptionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVpcTenancyRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVpcTenancyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVpnConnectionOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVpnConnectionOptionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVpnConnectionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVpnConnectionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyVpnTunnelOptionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyVpnTunnelOptionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *MonitorInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *MonitorInstancesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PurchaseReservedInstancesOfferingRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PurchaseReservedInstancesOfferingRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RebootInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RebootInstancesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RegisterImageRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RegisterImageRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *RegisterImageRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RejectVpcEndpointConnectionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RejectVpcEndpointConnectionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RejectVpcPeeringConnectionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RejectVpcPeeringConnectionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ReleaseAddressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ReleaseAddressRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ReleaseHostsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ReleaseHostsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ReplaceIamInstanceProfileAssociationRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ReplaceIamInstanceProfileAssociationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ReplaceImageCriteriaInAllowedImagesSettingsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ReplaceImageCriteriaInAllowedImagesSettingsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ReplaceNetworkAclAssociationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ReplaceNetworkAclAssociationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ReplaceNetworkAclEntryRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ReplaceNetworkAclEntryRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ReplaceRouteRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ReplaceRouteRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ReplaceRouteTableAssociationRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ReplaceRouteTableAssociationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ReplaceTransitGatewayRouteRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ReplaceTransitGatewayRouteRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RequestSpotFleetRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RequestSpotFleetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RequestSpotInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RequestSpotInstancesRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *RequestSpotInstancesRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ResetAddressAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ResetAddressAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ResetEbsDefaultKmsKeyIdRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ResetEbsDefaultKmsKeyIdRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ResetInstanceAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ResetInstanceAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ResetNetworkInterfaceAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ResetNetworkInterfaceAttributeRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ResetSnapshotAttributeRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ResetSnapshotAttributeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RestoreImageFromRecycleBinRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RestoreImageFromRecycleBinRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RestoreManagedPrefixListVersionRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RestoreManagedPrefixListVersionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RestoreSnapshotFromRecycleBinRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RestoreSnapshotFromRecycleBinRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RestoreSnapshotTierRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RestoreSnapshotTierRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RestoreVolumeFromRecycleBinRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RestoreVolumeFromRecycleBinRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RevokeClientVpnIngressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RevokeClientVpnIngressRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RevokeSecurityGroupEgressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RevokeSecurityGroupEgressRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RevokeSecurityGroupIngressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RevokeSecurityGroupIngressRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RunInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RunInstancesRequest) Idempotency() (token *string, has bool) { return v.ClientToken, true }

// RequestTags implements wire.Tagging.
func (v *RunInstancesRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SearchTransitGatewayRoutesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SearchTransitGatewayRoutesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartInstancesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartNetworkInsightsAnalysisRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartNetworkInsightsAnalysisRequest) Idempotency() (token *string, has bool) {
	return v.ClientToken, true
}

// RequestTags implements wire.Tagging.
func (v *StartNetworkInsightsAnalysisRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.TagSpecifications {
		for _, x := range t.Tags {
			tag := query.Tag{Key: x.Key, Value: x.Value}
			if t.ResourceType != nil {
				tag.ResourceType = *t.ResourceType
			}
			out = append(out, tag)
		}
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StopInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StopInstancesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TerminateClientVpnConnectionsRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TerminateClientVpnConnectionsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TerminateInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TerminateInstancesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UnassignIpv6AddressesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UnassignIpv6AddressesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UnassignPrivateIpAddressesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UnassignPrivateIpAddressesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UnlockSnapshotRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UnlockSnapshotRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UnmonitorInstancesRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UnmonitorInstancesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateSecurityGroupRuleDescriptionsEgressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateSecurityGroupRuleDescriptionsEgressRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateSecurityGroupRuleDescriptionsIngressRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateSecurityGroupRuleDescriptionsIngressRequest) Idempotency() (token *string, has bool) {
	return nil, false
}
