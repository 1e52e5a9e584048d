// Code generated from gen/models and gen/members/ec2.txt; DO NOT EDIT.

package gen

import "github.com/micacloud/mica/controlplane/api/wire/xmlenc"

// AppendXML implements xmlenc.Appender.
func (v *AcceleratorCount) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<min>", v.Min)
	b = xmlenc.Int(b, "<max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AcceleratorTotalMemoryMiB) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<min>", v.Min)
	b = xmlenc.Int(b, "<max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AcceptVpcEndpointConnectionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Unsuccessful != nil {
		b = append(b, "<unsuccessful>"...)
		for _, e := range v.Unsuccessful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessful>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AcceptVpcPeeringConnectionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcPeeringConnection != nil {
		b = append(b, "<vpcPeeringConnection>"...)
		b = v.VpcPeeringConnection.AppendXML(b)
		b = append(b, "</vpcPeeringConnection>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AccountAttribute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<attributeName>", v.AttributeName)
	if v.AttributeValues != nil {
		b = append(b, "<attributeValueSet>"...)
		for _, e := range v.AttributeValues {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</attributeValueSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AccountAttributeValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<attributeValue>", v.AttributeValue)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ActiveInstance) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<spotInstanceRequestId>", v.SpotInstanceRequestId)
	b = xmlenc.String(b, "<instanceHealth>", v.InstanceHealth)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AddedPrincipal) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<principalType>", v.PrincipalType)
	b = xmlenc.String(b, "<principal>", v.Principal)
	b = xmlenc.String(b, "<servicePermissionId>", v.ServicePermissionId)
	b = xmlenc.String(b, "<serviceId>", v.ServiceId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AdditionalDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<additionalDetailType>", v.AdditionalDetailType)
	if v.Component != nil {
		b = append(b, "<component>"...)
		b = v.Component.AppendXML(b)
		b = append(b, "</component>"...)
	}
	if v.VpcEndpointService != nil {
		b = append(b, "<vpcEndpointService>"...)
		b = v.VpcEndpointService.AppendXML(b)
		b = append(b, "</vpcEndpointService>"...)
	}
	if v.RuleOptions != nil {
		b = append(b, "<ruleOptionSet>"...)
		for _, e := range v.RuleOptions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ruleOptionSet>"...)
	}
	if v.RuleGroupTypePairs != nil {
		b = append(b, "<ruleGroupTypePairSet>"...)
		for _, e := range v.RuleGroupTypePairs {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ruleGroupTypePairSet>"...)
	}
	if v.RuleGroupRuleOptionsPairs != nil {
		b = append(b, "<ruleGroupRuleOptionsPairSet>"...)
		for _, e := range v.RuleGroupRuleOptionsPairs {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ruleGroupRuleOptionsPairSet>"...)
	}
	b = xmlenc.String(b, "<serviceName>", v.ServiceName)
	if v.LoadBalancers != nil {
		b = append(b, "<loadBalancerSet>"...)
		for _, e := range v.LoadBalancers {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</loadBalancerSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Address) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<allocationId>", v.AllocationId)
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	b = xmlenc.String(b, "<domain>", v.Domain)
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	b = xmlenc.String(b, "<networkInterfaceOwnerId>", v.NetworkInterfaceOwnerId)
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<publicIpv4Pool>", v.PublicIpv4Pool)
	b = xmlenc.String(b, "<networkBorderGroup>", v.NetworkBorderGroup)
	b = xmlenc.String(b, "<customerOwnedIp>", v.CustomerOwnedIp)
	b = xmlenc.String(b, "<customerOwnedIpv4Pool>", v.CustomerOwnedIpv4Pool)
	b = xmlenc.String(b, "<carrierIp>", v.CarrierIp)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.String(b, "<serviceManaged>", v.ServiceManaged)
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<publicIp>", v.PublicIp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AddressAttribute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<publicIp>", v.PublicIp)
	b = xmlenc.String(b, "<allocationId>", v.AllocationId)
	b = xmlenc.String(b, "<ptrRecord>", v.PtrRecord)
	if v.PtrRecordUpdate != nil {
		b = append(b, "<ptrRecordUpdate>"...)
		b = v.PtrRecordUpdate.AppendXML(b)
		b = append(b, "</ptrRecordUpdate>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AllocateAddressResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<allocationId>", v.AllocationId)
	b = xmlenc.String(b, "<publicIpv4Pool>", v.PublicIpv4Pool)
	b = xmlenc.String(b, "<networkBorderGroup>", v.NetworkBorderGroup)
	b = xmlenc.String(b, "<domain>", v.Domain)
	b = xmlenc.String(b, "<customerOwnedIp>", v.CustomerOwnedIp)
	b = xmlenc.String(b, "<customerOwnedIpv4Pool>", v.CustomerOwnedIpv4Pool)
	b = xmlenc.String(b, "<carrierIp>", v.CarrierIp)
	b = xmlenc.String(b, "<publicIp>", v.PublicIp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AllocateHostsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.HostIds != nil {
		b = append(b, "<hostIdSet>"...)
		for _, e := range v.HostIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</hostIdSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AllowedPrincipal) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<principalType>", v.PrincipalType)
	b = xmlenc.String(b, "<principal>", v.Principal)
	b = xmlenc.String(b, "<servicePermissionId>", v.ServicePermissionId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<serviceId>", v.ServiceId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AlternatePathHint) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<componentId>", v.ComponentId)
	b = xmlenc.String(b, "<componentArn>", v.ComponentArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AnalysisAclRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<cidr>", v.Cidr)
	b = xmlenc.Bool(b, "<egress>", v.Egress)
	if v.PortRange != nil {
		b = append(b, "<portRange>"...)
		b = v.PortRange.AppendXML(b)
		b = append(b, "</portRange>"...)
	}
	b = xmlenc.String(b, "<protocol>", v.Protocol)
	b = xmlenc.String(b, "<ruleAction>", v.RuleAction)
	b = xmlenc.Int(b, "<ruleNumber>", v.RuleNumber)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AnalysisComponent) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<id>", v.Id)
	b = xmlenc.String(b, "<arn>", v.Arn)
	b = xmlenc.String(b, "<name>", v.Name)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AnalysisLoadBalancerListener) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<loadBalancerPort>", v.LoadBalancerPort)
	b = xmlenc.Int(b, "<instancePort>", v.InstancePort)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AnalysisLoadBalancerTarget) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<address>", v.Address)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	if v.Instance != nil {
		b = append(b, "<instance>"...)
		b = v.Instance.AppendXML(b)
		b = append(b, "</instance>"...)
	}
	b = xmlenc.Int(b, "<port>", v.Port)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AnalysisPacketHeader) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.DestinationAddresses != nil {
		b = append(b, "<destinationAddressSet>"...)
		for _, e := range v.DestinationAddresses {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</destinationAddressSet>"...)
	}
	if v.DestinationPortRanges != nil {
		b = append(b, "<destinationPortRangeSet>"...)
		for _, e := range v.DestinationPortRanges {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</destinationPortRangeSet>"...)
	}
	b = xmlenc.String(b, "<protocol>", v.Protocol)
	if v.SourceAddresses != nil {
		b = append(b, "<sourceAddressSet>"...)
		for _, e := range v.SourceAddresses {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</sourceAddressSet>"...)
	}
	if v.SourcePortRanges != nil {
		b = append(b, "<sourcePortRangeSet>"...)
		for _, e := range v.SourcePortRanges {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</sourcePortRangeSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AnalysisRouteTableRoute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<destinationCidr>", v.DestinationCidr)
	b = xmlenc.String(b, "<destinationPrefixListId>", v.DestinationPrefixListId)
	b = xmlenc.String(b, "<egressOnlyInternetGatewayId>", v.EgressOnlyInternetGatewayId)
	b = xmlenc.String(b, "<gatewayId>", v.GatewayId)
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<natGatewayId>", v.NatGatewayId)
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	b = xmlenc.String(b, "<origin>", v.Origin)
	b = xmlenc.String(b, "<transitGatewayId>", v.TransitGatewayId)
	b = xmlenc.String(b, "<vpcPeeringConnectionId>", v.VpcPeeringConnectionId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<carrierGatewayId>", v.CarrierGatewayId)
	b = xmlenc.String(b, "<coreNetworkArn>", v.CoreNetworkArn)
	b = xmlenc.String(b, "<localGatewayId>", v.LocalGatewayId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AnalysisSecurityGroupRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<cidr>", v.Cidr)
	b = xmlenc.String(b, "<direction>", v.Direction)
	b = xmlenc.String(b, "<securityGroupId>", v.SecurityGroupId)
	if v.PortRange != nil {
		b = append(b, "<portRange>"...)
		b = v.PortRange.AppendXML(b)
		b = append(b, "</portRange>"...)
	}
	b = xmlenc.String(b, "<prefixListId>", v.PrefixListId)
	b = xmlenc.String(b, "<protocol>", v.Protocol)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ApplicationStatusSummary) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.Time(b, "<impairedSince>", v.ImpairedSince)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ApplySecurityGroupsToClientVpnTargetNetworkResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SecurityGroupIds != nil {
		b = append(b, "<securityGroupIds>"...)
		for _, e := range v.SecurityGroupIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</securityGroupIds>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssignIpv6AddressesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AssignedIpv6Addresses != nil {
		b = append(b, "<assignedIpv6Addresses>"...)
		for _, e := range v.AssignedIpv6Addresses {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</assignedIpv6Addresses>"...)
	}
	if v.AssignedIpv6Prefixes != nil {
		b = append(b, "<assignedIpv6PrefixSet>"...)
		for _, e := range v.AssignedIpv6Prefixes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</assignedIpv6PrefixSet>"...)
	}
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssignPrivateIpAddressesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	if v.AssignedPrivateIpAddresses != nil {
		b = append(b, "<assignedPrivateIpAddressesSet>"...)
		for _, e := range v.AssignedPrivateIpAddresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</assignedPrivateIpAddressesSet>"...)
	}
	if v.AssignedIpv4Prefixes != nil {
		b = append(b, "<assignedIpv4PrefixSet>"...)
		for _, e := range v.AssignedIpv4Prefixes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</assignedIpv4PrefixSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssignedPrivateIpAddress) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssociateAddressResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssociateClientVpnTargetNetworkResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssociateIamInstanceProfileResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.IamInstanceProfileAssociation != nil {
		b = append(b, "<iamInstanceProfileAssociation>"...)
		b = v.IamInstanceProfileAssociation.AppendXML(b)
		b = append(b, "</iamInstanceProfileAssociation>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssociateRouteTableResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	if v.AssociationState != nil {
		b = append(b, "<associationState>"...)
		b = v.AssociationState.AppendXML(b)
		b = append(b, "</associationState>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssociateSubnetCidrBlockResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Ipv6CidrBlockAssociation != nil {
		b = append(b, "<ipv6CidrBlockAssociation>"...)
		b = v.Ipv6CidrBlockAssociation.AppendXML(b)
		b = append(b, "</ipv6CidrBlockAssociation>"...)
	}
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssociateTransitGatewayRouteTableResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Association != nil {
		b = append(b, "<association>"...)
		b = v.Association.AppendXML(b)
		b = append(b, "</association>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssociateVpcCidrBlockResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Ipv6CidrBlockAssociation != nil {
		b = append(b, "<ipv6CidrBlockAssociation>"...)
		b = v.Ipv6CidrBlockAssociation.AppendXML(b)
		b = append(b, "</ipv6CidrBlockAssociation>"...)
	}
	if v.CidrBlockAssociation != nil {
		b = append(b, "<cidrBlockAssociation>"...)
		b = v.CidrBlockAssociation.AppendXML(b)
		b = append(b, "</cidrBlockAssociation>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssociatedTargetNetwork) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<networkId>", v.NetworkId)
	b = xmlenc.String(b, "<networkType>", v.NetworkType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssociationStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachNetworkInterfaceResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<attachmentId>", v.AttachmentId)
	b = xmlenc.Int(b, "<networkCardIndex>", v.NetworkCardIndex)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachVpnGatewayResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcAttachment != nil {
		b = append(b, "<attachment>"...)
		b = v.VpcAttachment.AppendXML(b)
		b = append(b, "</attachment>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachmentEnaSrdSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enaSrdEnabled>", v.EnaSrdEnabled)
	if v.EnaSrdUdpSpecification != nil {
		b = append(b, "<enaSrdUdpSpecification>"...)
		b = v.EnaSrdUdpSpecification.AppendXML(b)
		b = append(b, "</enaSrdUdpSpecification>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachmentEnaSrdUdpSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enaSrdUdpEnabled>", v.EnaSrdUdpEnabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttributeBooleanValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttributeValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AuthorizationRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<clientVpnEndpointId>", v.ClientVpnEndpointId)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	b = xmlenc.Bool(b, "<accessAll>", v.AccessAll)
	b = xmlenc.String(b, "<destinationCidr>", v.DestinationCidr)
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AuthorizeClientVpnIngressResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AuthorizeSecurityGroupEgressResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	if v.SecurityGroupRules != nil {
		b = append(b, "<securityGroupRuleSet>"...)
		for _, e := range v.SecurityGroupRules {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</securityGroupRuleSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AuthorizeSecurityGroupIngressResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	if v.SecurityGroupRules != nil {
		b = append(b, "<securityGroupRuleSet>"...)
		for _, e := range v.SecurityGroupRules {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</securityGroupRuleSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AvailabilityZone) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<optInStatus>", v.OptInStatus)
	if v.Messages != nil {
		b = append(b, "<messageSet>"...)
		for _, e := range v.Messages {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</messageSet>"...)
	}
	b = xmlenc.String(b, "<regionName>", v.RegionName)
	b = xmlenc.String(b, "<zoneName>", v.ZoneName)
	b = xmlenc.String(b, "<zoneId>", v.ZoneId)
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	b = xmlenc.String(b, "<networkBorderGroup>", v.NetworkBorderGroup)
	b = xmlenc.String(b, "<zoneType>", v.ZoneType)
	b = xmlenc.String(b, "<parentZoneName>", v.ParentZoneName)
	b = xmlenc.String(b, "<parentZoneId>", v.ParentZoneId)
	b = xmlenc.String(b, "<groupLongName>", v.GroupLongName)
	if v.Geography != nil {
		b = append(b, "<geographySet>"...)
		for _, e := range v.Geography {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</geographySet>"...)
	}
	if v.SubGeography != nil {
		b = append(b, "<subGeographySet>"...)
		for _, e := range v.SubGeography {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</subGeographySet>"...)
	}
	b = xmlenc.String(b, "<zoneState>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AvailabilityZoneGeography) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<name>", v.Name)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AvailabilityZoneMessage) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AvailabilityZoneSubGeography) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<name>", v.Name)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AvailableCapacity) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AvailableInstanceCapacity != nil {
		b = append(b, "<availableInstanceCapacity>"...)
		for _, e := range v.AvailableInstanceCapacity {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</availableInstanceCapacity>"...)
	}
	b = xmlenc.Int(b, "<availableVCpus>", v.AvailableVCpus)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *BaselineEbsBandwidthMbps) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<min>", v.Min)
	b = xmlenc.Int(b, "<max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *BaselinePerformanceFactors) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Cpu != nil {
		b = append(b, "<cpu>"...)
		b = v.Cpu.AppendXML(b)
		b = append(b, "</cpu>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *BlockDeviceMapping) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Ebs != nil {
		b = append(b, "<ebs>"...)
		b = v.Ebs.AppendXML(b)
		b = append(b, "</ebs>"...)
	}
	b = xmlenc.String(b, "<noDevice>", v.NoDevice)
	b = xmlenc.String(b, "<deviceName>", v.DeviceName)
	b = xmlenc.String(b, "<virtualName>", v.VirtualName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *BlockDeviceMappingResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<deviceName>", v.DeviceName)
	b = xmlenc.String(b, "<virtualName>", v.VirtualName)
	if v.Ebs != nil {
		b = append(b, "<ebs>"...)
		b = v.Ebs.AppendXML(b)
		b = append(b, "</ebs>"...)
	}
	b = xmlenc.String(b, "<noDevice>", v.NoDevice)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *BlockPublicAccessStates) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<internetGatewayBlockMode>", v.InternetGatewayBlockMode)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CancelCapacityReservationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CancelImportTaskResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<importTaskId>", v.ImportTaskId)
	b = xmlenc.String(b, "<previousState>", v.PreviousState)
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CancelSpotFleetRequestsError) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CancelSpotFleetRequestsErrorItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Error != nil {
		b = append(b, "<error>"...)
		b = v.Error.AppendXML(b)
		b = append(b, "</error>"...)
	}
	b = xmlenc.String(b, "<spotFleetRequestId>", v.SpotFleetRequestId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CancelSpotFleetRequestsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SuccessfulFleetRequests != nil {
		b = append(b, "<successfulFleetRequestSet>"...)
		for _, e := range v.SuccessfulFleetRequests {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</successfulFleetRequestSet>"...)
	}
	if v.UnsuccessfulFleetRequests != nil {
		b = append(b, "<unsuccessfulFleetRequestSet>"...)
		for _, e := range v.UnsuccessfulFleetRequests {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessfulFleetRequestSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CancelSpotFleetRequestsSuccessItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<currentSpotFleetRequestState>", v.CurrentSpotFleetRequestState)
	b = xmlenc.String(b, "<previousSpotFleetRequestState>", v.PreviousSpotFleetRequestState)
	b = xmlenc.String(b, "<spotFleetRequestId>", v.SpotFleetRequestId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CancelSpotInstanceRequestsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.CancelledSpotInstanceRequests != nil {
		b = append(b, "<spotInstanceRequestSet>"...)
		for _, e := range v.CancelledSpotInstanceRequests {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</spotInstanceRequestSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CancelledSpotInstanceRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<spotInstanceRequestId>", v.SpotInstanceRequestId)
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityAllocation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<allocationType>", v.AllocationType)
	b = xmlenc.Int(b, "<count>", v.Count)
	if v.AllocationMetadata != nil {
		b = append(b, "<allocationMetadataList>"...)
		for _, e := range v.AllocationMetadata {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</allocationMetadataList>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityAllocationMetadataEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<key>", v.Key)
	b = xmlenc.String(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityReservation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<capacityReservationId>", v.CapacityReservationId)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<capacityReservationArn>", v.CapacityReservationArn)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<instancePlatform>", v.InstancePlatform)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<tenancy>", v.Tenancy)
	b = xmlenc.Int(b, "<totalInstanceCount>", v.TotalInstanceCount)
	b = xmlenc.Int(b, "<availableInstanceCount>", v.AvailableInstanceCount)
	b = xmlenc.Bool(b, "<ebsOptimized>", v.EbsOptimized)
	b = xmlenc.Bool(b, "<ephemeralStorage>", v.EphemeralStorage)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.Time(b, "<startDate>", v.StartDate)
	b = xmlenc.Time(b, "<endDate>", v.EndDate)
	b = xmlenc.String(b, "<endDateType>", v.EndDateType)
	b = xmlenc.String(b, "<instanceMatchCriteria>", v.InstanceMatchCriteria)
	b = xmlenc.Time(b, "<createDate>", v.CreateDate)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	b = xmlenc.String(b, "<capacityReservationFleetId>", v.CapacityReservationFleetId)
	b = xmlenc.String(b, "<placementGroupArn>", v.PlacementGroupArn)
	if v.CapacityAllocations != nil {
		b = append(b, "<capacityAllocationSet>"...)
		for _, e := range v.CapacityAllocations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</capacityAllocationSet>"...)
	}
	b = xmlenc.String(b, "<reservationType>", v.ReservationType)
	b = xmlenc.String(b, "<unusedReservationBillingOwnerId>", v.UnusedReservationBillingOwnerId)
	if v.CommitmentInfo != nil {
		b = append(b, "<commitmentInfo>"...)
		b = v.CommitmentInfo.AppendXML(b)
		b = append(b, "</commitmentInfo>"...)
	}
	b = xmlenc.String(b, "<deliveryPreference>", v.DeliveryPreference)
	b = xmlenc.String(b, "<capacityBlockId>", v.CapacityBlockId)
	b = xmlenc.Bool(b, "<interruptible>", v.Interruptible)
	if v.InterruptibleCapacityAllocation != nil {
		b = append(b, "<interruptibleCapacityAllocation>"...)
		b = v.InterruptibleCapacityAllocation.AppendXML(b)
		b = append(b, "</interruptibleCapacityAllocation>"...)
	}
	if v.InterruptionInfo != nil {
		b = append(b, "<interruptionInfo>"...)
		b = v.InterruptionInfo.AppendXML(b)
		b = append(b, "</interruptionInfo>"...)
	}
	b = xmlenc.String(b, "<adjustmentStatus>", v.AdjustmentStatus)
	if v.AdjustmentDetails != nil {
		b = append(b, "<adjustmentDetails>"...)
		b = v.AdjustmentDetails.AppendXML(b)
		b = append(b, "</adjustmentDetails>"...)
	}
	b = xmlenc.Time(b, "<originalStartDate>", v.OriginalStartDate)
	b = xmlenc.String(b, "<zeroSizePreference>", v.ZeroSizePreference)
	b = xmlenc.String(b, "<launchStatus>", v.LaunchStatus)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityReservationAdjustmentDetails) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<startDate>", v.StartDate)
	b = xmlenc.Time(b, "<endDate>", v.EndDate)
	b = xmlenc.Time(b, "<commitmentEndDate>", v.CommitmentEndDate)
	b = xmlenc.String(b, "<endDateType>", v.EndDateType)
	b = xmlenc.Int(b, "<commitmentDuration>", v.CommitmentDuration)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityReservationCommitmentInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<committedInstanceCount>", v.CommittedInstanceCount)
	b = xmlenc.Time(b, "<commitmentEndDate>", v.CommitmentEndDate)
	b = xmlenc.Int(b, "<commitmentDuration>", v.CommitmentDuration)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityReservationOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<usageStrategy>", v.UsageStrategy)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityReservationSpecificationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<capacityReservationPreference>", v.CapacityReservationPreference)
	if v.CapacityReservationTarget != nil {
		b = append(b, "<capacityReservationTarget>"...)
		b = v.CapacityReservationTarget.AppendXML(b)
		b = append(b, "</capacityReservationTarget>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CapacityReservationTargetResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<capacityReservationId>", v.CapacityReservationId)
	b = xmlenc.String(b, "<capacityReservationResourceGroupArn>", v.CapacityReservationResourceGroupArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CertificateAuthentication) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<clientRootCertificateChain>", v.ClientRootCertificateChain)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CidrBlock) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<cidrBlock>", v.CidrBlock)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClassicLoadBalancer) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<name>", v.Name)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClassicLoadBalancersConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ClassicLoadBalancers != nil {
		b = append(b, "<classicLoadBalancers>"...)
		for _, e := range v.ClassicLoadBalancers {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</classicLoadBalancers>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientCertificateRevocationListStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientConnectResponseOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enabled>", v.Enabled)
	b = xmlenc.String(b, "<lambdaFunctionArn>", v.LambdaFunctionArn)
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientLoginBannerResponseOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enabled>", v.Enabled)
	b = xmlenc.String(b, "<bannerText>", v.BannerText)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientRouteEnforcementResponseOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enforced>", v.Enforced)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientVpnAuthentication) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<type>", v.Type)
	if v.ActiveDirectory != nil {
		b = append(b, "<activeDirectory>"...)
		b = v.ActiveDirectory.AppendXML(b)
		b = append(b, "</activeDirectory>"...)
	}
	if v.MutualAuthentication != nil {
		b = append(b, "<mutualAuthentication>"...)
		b = v.MutualAuthentication.AppendXML(b)
		b = append(b, "</mutualAuthentication>"...)
	}
	if v.FederatedAuthentication != nil {
		b = append(b, "<federatedAuthentication>"...)
		b = v.FederatedAuthentication.AppendXML(b)
		b = append(b, "</federatedAuthentication>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientVpnAuthorizationRuleStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientVpnConnection) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<clientVpnEndpointId>", v.ClientVpnEndpointId)
	b = xmlenc.String(b, "<timestamp>", v.Timestamp)
	b = xmlenc.String(b, "<connectionId>", v.ConnectionId)
	b = xmlenc.String(b, "<username>", v.Username)
	b = xmlenc.String(b, "<connectionEstablishedTime>", v.ConnectionEstablishedTime)
	b = xmlenc.String(b, "<ingressBytes>", v.IngressBytes)
	b = xmlenc.String(b, "<egressBytes>", v.EgressBytes)
	b = xmlenc.String(b, "<ingressPackets>", v.IngressPackets)
	b = xmlenc.String(b, "<egressPackets>", v.EgressPackets)
	b = xmlenc.String(b, "<clientIp>", v.ClientIp)
	b = xmlenc.String(b, "<clientIpv6Address>", v.ClientIpv6Address)
	b = xmlenc.String(b, "<commonName>", v.CommonName)
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	b = xmlenc.String(b, "<connectionEndTime>", v.ConnectionEndTime)
	if v.PostureComplianceStatuses != nil {
		b = append(b, "<postureComplianceStatusSet>"...)
		for _, e := range v.PostureComplianceStatuses {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</postureComplianceStatusSet>"...)
	}
	b = xmlenc.String(b, "<authorizationPolicyLastEvaluatedTime>", v.AuthorizationPolicyLastEvaluatedTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientVpnConnectionStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientVpnEndpoint) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<clientVpnEndpointId>", v.ClientVpnEndpointId)
	b = xmlenc.String(b, "<description>", v.Description)
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	b = xmlenc.String(b, "<creationTime>", v.CreationTime)
	b = xmlenc.String(b, "<deletionTime>", v.DeletionTime)
	b = xmlenc.String(b, "<dnsName>", v.DnsName)
	b = xmlenc.String(b, "<clientCidrBlock>", v.ClientCidrBlock)
	if v.DnsServers != nil {
		b = append(b, "<dnsServer>"...)
		for _, e := range v.DnsServers {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</dnsServer>"...)
	}
	b = xmlenc.Bool(b, "<splitTunnel>", v.SplitTunnel)
	b = xmlenc.String(b, "<vpnProtocol>", v.VpnProtocol)
	b = xmlenc.String(b, "<transportProtocol>", v.TransportProtocol)
	b = xmlenc.Int(b, "<vpnPort>", v.VpnPort)
	if v.AssociatedTargetNetworks != nil {
		b = append(b, "<associatedTargetNetwork>"...)
		for _, e := range v.AssociatedTargetNetworks {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</associatedTargetNetwork>"...)
	}
	b = xmlenc.String(b, "<serverCertificateArn>", v.ServerCertificateArn)
	if v.AuthenticationOptions != nil {
		b = append(b, "<authenticationOptions>"...)
		for _, e := range v.AuthenticationOptions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</authenticationOptions>"...)
	}
	if v.ConnectionLogOptions != nil {
		b = append(b, "<connectionLogOptions>"...)
		b = v.ConnectionLogOptions.AppendXML(b)
		b = append(b, "</connectionLogOptions>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	if v.SecurityGroupIds != nil {
		b = append(b, "<securityGroupIdSet>"...)
		for _, e := range v.SecurityGroupIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</securityGroupIdSet>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<selfServicePortalUrl>", v.SelfServicePortalUrl)
	if v.ClientConnectOptions != nil {
		b = append(b, "<clientConnectOptions>"...)
		b = v.ClientConnectOptions.AppendXML(b)
		b = append(b, "</clientConnectOptions>"...)
	}
	b = xmlenc.Int(b, "<sessionTimeoutHours>", v.SessionTimeoutHours)
	if v.ClientLoginBannerOptions != nil {
		b = append(b, "<clientLoginBannerOptions>"...)
		b = v.ClientLoginBannerOptions.AppendXML(b)
		b = append(b, "</clientLoginBannerOptions>"...)
	}
	if v.ClientRouteEnforcementOptions != nil {
		b = append(b, "<clientRouteEnforcementOptions>"...)
		b = v.ClientRouteEnforcementOptions.AppendXML(b)
		b = append(b, "</clientRouteEnforcementOptions>"...)
	}
	b = xmlenc.Bool(b, "<disconnectOnSessionTimeout>", v.DisconnectOnSessionTimeout)
	b = xmlenc.String(b, "<endpointIpAddressType>", v.EndpointIpAddressType)
	b = xmlenc.String(b, "<trafficIpAddressType>", v.TrafficIpAddressType)
	if v.TransitGatewayConfiguration != nil {
		b = append(b, "<transitGatewayConfiguration>"...)
		b = v.TransitGatewayConfiguration.AppendXML(b)
		b = append(b, "</transitGatewayConfiguration>"...)
	}
	if v.DevicePostureOptions != nil {
		b = append(b, "<devicePostureOptions>"...)
		b = v.DevicePostureOptions.AppendXML(b)
		b = append(b, "</devicePostureOptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientVpnEndpointAttributeStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientVpnEndpointStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientVpnRoute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<clientVpnEndpointId>", v.ClientVpnEndpointId)
	b = xmlenc.String(b, "<destinationCidr>", v.DestinationCidr)
	b = xmlenc.String(b, "<targetSubnet>", v.TargetSubnet)
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.String(b, "<origin>", v.Origin)
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<transitGatewayAttachmentId>", v.TransitGatewayAttachmentId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientVpnRouteStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ClientVpnTrustProvider) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<trustProviderType>", v.TrustProviderType)
	b = xmlenc.String(b, "<tenantId>", v.TenantId)
	b = xmlenc.String(b, "<publicSigningKeyUrl>", v.PublicSigningKeyUrl)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CloudWatchLogOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<logEnabled>", v.LogEnabled)
	b = xmlenc.String(b, "<logGroupArn>", v.LogGroupArn)
	b = xmlenc.String(b, "<logOutputFormat>", v.LogOutputFormat)
	b = xmlenc.Bool(b, "<bgpLogEnabled>", v.BgpLogEnabled)
	b = xmlenc.String(b, "<bgpLogGroupArn>", v.BgpLogGroupArn)
	b = xmlenc.String(b, "<bgpLogOutputFormat>", v.BgpLogOutputFormat)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ConnectionLogResponseOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<Enabled>", v.Enabled)
	b = xmlenc.String(b, "<CloudwatchLogGroup>", v.CloudwatchLogGroup)
	b = xmlenc.String(b, "<CloudwatchLogStream>", v.CloudwatchLogStream)
	b = xmlenc.Bool(b, "<IncludeAuthorizationPolicyContext>", v.IncludeAuthorizationPolicyContext)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ConnectionTrackingConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<tcpEstablishedTimeout>", v.TcpEstablishedTimeout)
	b = xmlenc.Int(b, "<udpStreamTimeout>", v.UdpStreamTimeout)
	b = xmlenc.Int(b, "<udpTimeout>", v.UdpTimeout)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ConnectionTrackingSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<tcpEstablishedTimeout>", v.TcpEstablishedTimeout)
	b = xmlenc.Int(b, "<udpTimeout>", v.UdpTimeout)
	b = xmlenc.Int(b, "<udpStreamTimeout>", v.UdpStreamTimeout)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ConnectionTrackingSpecificationRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<TcpEstablishedTimeout>", v.TcpEstablishedTimeout)
	b = xmlenc.Int(b, "<UdpStreamTimeout>", v.UdpStreamTimeout)
	b = xmlenc.Int(b, "<UdpTimeout>", v.UdpTimeout)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ConnectionTrackingSpecificationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<tcpEstablishedTimeout>", v.TcpEstablishedTimeout)
	b = xmlenc.Int(b, "<udpStreamTimeout>", v.UdpStreamTimeout)
	b = xmlenc.Int(b, "<udpTimeout>", v.UdpTimeout)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CopyImageResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CopySnapshotResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CpuOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<coreCount>", v.CoreCount)
	b = xmlenc.Int(b, "<threadsPerCore>", v.ThreadsPerCore)
	b = xmlenc.String(b, "<amdSevSnp>", v.AmdSevSnp)
	b = xmlenc.String(b, "<nestedVirtualization>", v.NestedVirtualization)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CpuPerformanceFactor) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.References != nil {
		b = append(b, "<referenceSet>"...)
		for _, e := range v.References {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</referenceSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateCapacityReservationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.CapacityReservation != nil {
		b = append(b, "<capacityReservation>"...)
		b = v.CapacityReservation.AppendXML(b)
		b = append(b, "</capacityReservation>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateClientVpnEndpointResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<clientVpnEndpointId>", v.ClientVpnEndpointId)
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	b = xmlenc.String(b, "<dnsName>", v.DnsName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateClientVpnRouteResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateCustomerGatewayResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.CustomerGateway != nil {
		b = append(b, "<customerGateway>"...)
		b = v.CustomerGateway.AppendXML(b)
		b = append(b, "</customerGateway>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateDefaultSubnetResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Subnet != nil {
		b = append(b, "<subnet>"...)
		b = v.Subnet.AppendXML(b)
		b = append(b, "</subnet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateDefaultVpcResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Vpc != nil {
		b = append(b, "<vpc>"...)
		b = v.Vpc.AppendXML(b)
		b = append(b, "</vpc>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateDhcpOptionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.DhcpOptions != nil {
		b = append(b, "<dhcpOptions>"...)
		b = v.DhcpOptions.AppendXML(b)
		b = append(b, "</dhcpOptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateEgressOnlyInternetGatewayResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	if v.EgressOnlyInternetGateway != nil {
		b = append(b, "<egressOnlyInternetGateway>"...)
		b = v.EgressOnlyInternetGateway.AppendXML(b)
		b = append(b, "</egressOnlyInternetGateway>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateFleetError) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplateAndOverrides != nil {
		b = append(b, "<launchTemplateAndOverrides>"...)
		b = v.LaunchTemplateAndOverrides.AppendXML(b)
		b = append(b, "</launchTemplateAndOverrides>"...)
	}
	b = xmlenc.String(b, "<lifecycle>", v.Lifecycle)
	b = xmlenc.String(b, "<errorCode>", v.ErrorCode)
	b = xmlenc.String(b, "<errorMessage>", v.ErrorMessage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateFleetInstance) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplateAndOverrides != nil {
		b = append(b, "<launchTemplateAndOverrides>"...)
		b = v.LaunchTemplateAndOverrides.AppendXML(b)
		b = append(b, "</launchTemplateAndOverrides>"...)
	}
	b = xmlenc.String(b, "<lifecycle>", v.Lifecycle)
	if v.InstanceIds != nil {
		b = append(b, "<instanceIds>"...)
		for _, e := range v.InstanceIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</instanceIds>"...)
	}
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<platform>", v.Platform)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateFleetResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<fleetId>", v.FleetId)
	if v.Errors != nil {
		b = append(b, "<errorSet>"...)
		for _, e := range v.Errors {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</errorSet>"...)
	}
	if v.Instances != nil {
		b = append(b, "<fleetInstanceSet>"...)
		for _, e := range v.Instances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</fleetInstanceSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateFlowLogsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	if v.FlowLogIds != nil {
		b = append(b, "<flowLogIdSet>"...)
		for _, e := range v.FlowLogIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</flowLogIdSet>"...)
	}
	if v.Unsuccessful != nil {
		b = append(b, "<unsuccessful>"...)
		for _, e := range v.Unsuccessful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessful>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateImageResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateInstanceConnectEndpointResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceConnectEndpoint != nil {
		b = append(b, "<instanceConnectEndpoint>"...)
		b = v.InstanceConnectEndpoint.AppendXML(b)
		b = append(b, "</instanceConnectEndpoint>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateInternetGatewayResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InternetGateway != nil {
		b = append(b, "<internetGateway>"...)
		b = v.InternetGateway.AppendXML(b)
		b = append(b, "</internetGateway>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateLaunchTemplateResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplate != nil {
		b = append(b, "<launchTemplate>"...)
		b = v.LaunchTemplate.AppendXML(b)
		b = append(b, "</launchTemplate>"...)
	}
	if v.Warning != nil {
		b = append(b, "<warning>"...)
		b = v.Warning.AppendXML(b)
		b = append(b, "</warning>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateLaunchTemplateVersionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplateVersion != nil {
		b = append(b, "<launchTemplateVersion>"...)
		b = v.LaunchTemplateVersion.AppendXML(b)
		b = append(b, "</launchTemplateVersion>"...)
	}
	if v.Warning != nil {
		b = append(b, "<warning>"...)
		b = v.Warning.AppendXML(b)
		b = append(b, "</warning>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateManagedPrefixListResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PrefixList != nil {
		b = append(b, "<prefixList>"...)
		b = v.PrefixList.AppendXML(b)
		b = append(b, "</prefixList>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateNatGatewayResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	if v.NatGateway != nil {
		b = append(b, "<natGateway>"...)
		b = v.NatGateway.AppendXML(b)
		b = append(b, "</natGateway>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateNetworkAclResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.NetworkAcl != nil {
		b = append(b, "<networkAcl>"...)
		b = v.NetworkAcl.AppendXML(b)
		b = append(b, "</networkAcl>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateNetworkInsightsPathResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.NetworkInsightsPath != nil {
		b = append(b, "<networkInsightsPath>"...)
		b = v.NetworkInsightsPath.AppendXML(b)
		b = append(b, "</networkInsightsPath>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateNetworkInterfaceResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.NetworkInterface != nil {
		b = append(b, "<networkInterface>"...)
		b = v.NetworkInterface.AppendXML(b)
		b = append(b, "</networkInterface>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreatePlacementGroupResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PlacementGroup != nil {
		b = append(b, "<placementGroup>"...)
		b = v.PlacementGroup.AppendXML(b)
		b = append(b, "</placementGroup>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateReplaceRootVolumeTaskResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ReplaceRootVolumeTask != nil {
		b = append(b, "<replaceRootVolumeTask>"...)
		b = v.ReplaceRootVolumeTask.AppendXML(b)
		b = append(b, "</replaceRootVolumeTask>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateRouteResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateRouteTableResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.RouteTable != nil {
		b = append(b, "<routeTable>"...)
		b = v.RouteTable.AppendXML(b)
		b = append(b, "</routeTable>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateSecurityGroupResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<securityGroupArn>", v.SecurityGroupArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateSnapshotsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Snapshots != nil {
		b = append(b, "<snapshotSet>"...)
		for _, e := range v.Snapshots {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</snapshotSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateSubnetCidrReservationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SubnetCidrReservation != nil {
		b = append(b, "<subnetCidrReservation>"...)
		b = v.SubnetCidrReservation.AppendXML(b)
		b = append(b, "</subnetCidrReservation>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateSubnetResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Subnet != nil {
		b = append(b, "<subnet>"...)
		b = v.Subnet.AppendXML(b)
		b = append(b, "</subnet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTrafficMirrorFilterResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficMirrorFilter != nil {
		b = append(b, "<trafficMirrorFilter>"...)
		b = v.TrafficMirrorFilter.AppendXML(b)
		b = append(b, "</trafficMirrorFilter>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTrafficMirrorFilterRuleResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficMirrorFilterRule != nil {
		b = append(b, "<trafficMirrorFilterRule>"...)
		b = v.TrafficMirrorFilterRule.AppendXML(b)
		b = append(b, "</trafficMirrorFilterRule>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTrafficMirrorSessionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficMirrorSession != nil {
		b = append(b, "<trafficMirrorSession>"...)
		b = v.TrafficMirrorSession.AppendXML(b)
		b = append(b, "</trafficMirrorSession>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTrafficMirrorTargetResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficMirrorTarget != nil {
		b = append(b, "<trafficMirrorTarget>"...)
		b = v.TrafficMirrorTarget.AppendXML(b)
		b = append(b, "</trafficMirrorTarget>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTransitGatewayPrefixListReferenceResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayPrefixListReference != nil {
		b = append(b, "<transitGatewayPrefixListReference>"...)
		b = v.TransitGatewayPrefixListReference.AppendXML(b)
		b = append(b, "</transitGatewayPrefixListReference>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTransitGatewayResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGateway != nil {
		b = append(b, "<transitGateway>"...)
		b = v.TransitGateway.AppendXML(b)
		b = append(b, "</transitGateway>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTransitGatewayRouteResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Route != nil {
		b = append(b, "<route>"...)
		b = v.Route.AppendXML(b)
		b = append(b, "</route>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTransitGatewayRouteTableResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayRouteTable != nil {
		b = append(b, "<transitGatewayRouteTable>"...)
		b = v.TransitGatewayRouteTable.AppendXML(b)
		b = append(b, "</transitGatewayRouteTable>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTransitGatewayVpcAttachmentResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayVpcAttachment != nil {
		b = append(b, "<transitGatewayVpcAttachment>"...)
		b = v.TransitGatewayVpcAttachment.AppendXML(b)
		b = append(b, "</transitGatewayVpcAttachment>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateVolumePermission) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<userId>", v.UserId)
	b = xmlenc.String(b, "<group>", v.Group)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateVpcBlockPublicAccessExclusionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcBlockPublicAccessExclusion != nil {
		b = append(b, "<vpcBlockPublicAccessExclusion>"...)
		b = v.VpcBlockPublicAccessExclusion.AppendXML(b)
		b = append(b, "</vpcBlockPublicAccessExclusion>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateVpcEndpointResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcEndpoint != nil {
		b = append(b, "<vpcEndpoint>"...)
		b = v.VpcEndpoint.AppendXML(b)
		b = append(b, "</vpcEndpoint>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateVpcEndpointServiceConfigurationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ServiceConfiguration != nil {
		b = append(b, "<serviceConfiguration>"...)
		b = v.ServiceConfiguration.AppendXML(b)
		b = append(b, "</serviceConfiguration>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateVpcPeeringConnectionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcPeeringConnection != nil {
		b = append(b, "<vpcPeeringConnection>"...)
		b = v.VpcPeeringConnection.AppendXML(b)
		b = append(b, "</vpcPeeringConnection>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateVpcResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Vpc != nil {
		b = append(b, "<vpc>"...)
		b = v.Vpc.AppendXML(b)
		b = append(b, "</vpc>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateVpnConnectionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpnConnection != nil {
		b = append(b, "<vpnConnection>"...)
		b = v.VpnConnection.AppendXML(b)
		b = append(b, "</vpnConnection>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateVpnGatewayResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpnGateway != nil {
		b = append(b, "<vpnGateway>"...)
		b = v.VpnGateway.AppendXML(b)
		b = append(b, "</vpnGateway>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreationDateCondition) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<maximumDaysSinceCreated>", v.MaximumDaysSinceCreated)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreditSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<cpuCredits>", v.CpuCredits)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CustomerGateway) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<certificateArn>", v.CertificateArn)
	b = xmlenc.String(b, "<deviceName>", v.DeviceName)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<bgpAsnExtended>", v.BgpAsnExtended)
	b = xmlenc.String(b, "<customerGatewayId>", v.CustomerGatewayId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.String(b, "<ipAddress>", v.IpAddress)
	b = xmlenc.String(b, "<bgpAsn>", v.BgpAsn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DefaultConnectionTrackingConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<defaultTcpEstablishedTimeout>", v.DefaultTcpEstablishedTimeout)
	b = xmlenc.Int(b, "<defaultUdpTimeout>", v.DefaultUdpTimeout)
	b = xmlenc.Int(b, "<defaultUdpStreamTimeout>", v.DefaultUdpStreamTimeout)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteClientVpnEndpointResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteClientVpnRouteResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteEgressOnlyInternetGatewayResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<returnCode>", v.ReturnCode)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteFleetError) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteFleetErrorItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Error != nil {
		b = append(b, "<error>"...)
		b = v.Error.AppendXML(b)
		b = append(b, "</error>"...)
	}
	b = xmlenc.String(b, "<fleetId>", v.FleetId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteFleetSuccessItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<currentFleetState>", v.CurrentFleetState)
	b = xmlenc.String(b, "<previousFleetState>", v.PreviousFleetState)
	b = xmlenc.String(b, "<fleetId>", v.FleetId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteFleetsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SuccessfulFleetDeletions != nil {
		b = append(b, "<successfulFleetDeletionSet>"...)
		for _, e := range v.SuccessfulFleetDeletions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</successfulFleetDeletionSet>"...)
	}
	if v.UnsuccessfulFleetDeletions != nil {
		b = append(b, "<unsuccessfulFleetDeletionSet>"...)
		for _, e := range v.UnsuccessfulFleetDeletions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessfulFleetDeletionSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteFlowLogsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Unsuccessful != nil {
		b = append(b, "<unsuccessful>"...)
		for _, e := range v.Unsuccessful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessful>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteInstanceConnectEndpointResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceConnectEndpoint != nil {
		b = append(b, "<instanceConnectEndpoint>"...)
		b = v.InstanceConnectEndpoint.AppendXML(b)
		b = append(b, "</instanceConnectEndpoint>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteKeyPairResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	b = xmlenc.String(b, "<keyPairId>", v.KeyPairId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteLaunchTemplateResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplate != nil {
		b = append(b, "<launchTemplate>"...)
		b = v.LaunchTemplate.AppendXML(b)
		b = append(b, "</launchTemplate>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteLaunchTemplateVersionsResponseErrorItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<launchTemplateId>", v.LaunchTemplateId)
	b = xmlenc.String(b, "<launchTemplateName>", v.LaunchTemplateName)
	b = xmlenc.Int(b, "<versionNumber>", v.VersionNumber)
	if v.ResponseError != nil {
		b = append(b, "<responseError>"...)
		b = v.ResponseError.AppendXML(b)
		b = append(b, "</responseError>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteLaunchTemplateVersionsResponseSuccessItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<launchTemplateId>", v.LaunchTemplateId)
	b = xmlenc.String(b, "<launchTemplateName>", v.LaunchTemplateName)
	b = xmlenc.Int(b, "<versionNumber>", v.VersionNumber)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteLaunchTemplateVersionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SuccessfullyDeletedLaunchTemplateVersions != nil {
		b = append(b, "<successfullyDeletedLaunchTemplateVersionSet>"...)
		for _, e := range v.SuccessfullyDeletedLaunchTemplateVersions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</successfullyDeletedLaunchTemplateVersionSet>"...)
	}
	if v.UnsuccessfullyDeletedLaunchTemplateVersions != nil {
		b = append(b, "<unsuccessfullyDeletedLaunchTemplateVersionSet>"...)
		for _, e := range v.UnsuccessfullyDeletedLaunchTemplateVersions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessfullyDeletedLaunchTemplateVersionSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteManagedPrefixListResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PrefixList != nil {
		b = append(b, "<prefixList>"...)
		b = v.PrefixList.AppendXML(b)
		b = append(b, "</prefixList>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteNatGatewayResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<natGatewayId>", v.NatGatewayId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteNetworkInsightsAnalysisResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<networkInsightsAnalysisId>", v.NetworkInsightsAnalysisId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteNetworkInsightsPathResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<networkInsightsPathId>", v.NetworkInsightsPathId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteSecurityGroupResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteSnapshotReturnCode) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<returnCode>", v.ReturnCode)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteSubnetCidrReservationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.DeletedSubnetCidrReservation != nil {
		b = append(b, "<deletedSubnetCidrReservation>"...)
		b = v.DeletedSubnetCidrReservation.AppendXML(b)
		b = append(b, "</deletedSubnetCidrReservation>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTrafficMirrorFilterResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<trafficMirrorFilterId>", v.TrafficMirrorFilterId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTrafficMirrorFilterRuleResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<trafficMirrorFilterRuleId>", v.TrafficMirrorFilterRuleId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTrafficMirrorSessionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<trafficMirrorSessionId>", v.TrafficMirrorSessionId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTrafficMirrorTargetResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<trafficMirrorTargetId>", v.TrafficMirrorTargetId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTransitGatewayPrefixListReferenceResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayPrefixListReference != nil {
		b = append(b, "<transitGatewayPrefixListReference>"...)
		b = v.TransitGatewayPrefixListReference.AppendXML(b)
		b = append(b, "</transitGatewayPrefixListReference>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTransitGatewayResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGateway != nil {
		b = append(b, "<transitGateway>"...)
		b = v.TransitGateway.AppendXML(b)
		b = append(b, "</transitGateway>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTransitGatewayRouteResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Route != nil {
		b = append(b, "<route>"...)
		b = v.Route.AppendXML(b)
		b = append(b, "</route>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTransitGatewayRouteTableResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayRouteTable != nil {
		b = append(b, "<transitGatewayRouteTable>"...)
		b = v.TransitGatewayRouteTable.AppendXML(b)
		b = append(b, "</transitGatewayRouteTable>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTransitGatewayVpcAttachmentResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayVpcAttachment != nil {
		b = append(b, "<transitGatewayVpcAttachment>"...)
		b = v.TransitGatewayVpcAttachment.AppendXML(b)
		b = append(b, "</transitGatewayVpcAttachment>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteVpcBlockPublicAccessExclusionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcBlockPublicAccessExclusion != nil {
		b = append(b, "<vpcBlockPublicAccessExclusion>"...)
		b = v.VpcBlockPublicAccessExclusion.AppendXML(b)
		b = append(b, "</vpcBlockPublicAccessExclusion>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteVpcEndpointServiceConfigurationsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Unsuccessful != nil {
		b = append(b, "<unsuccessful>"...)
		for _, e := range v.Unsuccessful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessful>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteVpcEndpointsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Unsuccessful != nil {
		b = append(b, "<unsuccessful>"...)
		for _, e := range v.Unsuccessful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessful>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteVpcPeeringConnectionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeprecationTimeCondition) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<maximumDaysSinceDeprecated>", v.MaximumDaysSinceDeprecated)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeregisterImageResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	if v.DeleteSnapshotResults != nil {
		b = append(b, "<deleteSnapshotResultSet>"...)
		for _, e := range v.DeleteSnapshotResults {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</deleteSnapshotResultSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAccountAttributesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AccountAttributes != nil {
		b = append(b, "<accountAttributeSet>"...)
		for _, e := range v.AccountAttributes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</accountAttributeSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAddressesAttributeResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Addresses != nil {
		b = append(b, "<addressSet>"...)
		for _, e := range v.Addresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</addressSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAddressesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Addresses != nil {
		b = append(b, "<addressesSet>"...)
		for _, e := range v.Addresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</addressesSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAvailabilityZonesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AvailabilityZones != nil {
		b = append(b, "<availabilityZoneInfo>"...)
		for _, e := range v.AvailabilityZones {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</availabilityZoneInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeCapacityReservationsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.CapacityReservations != nil {
		b = append(b, "<capacityReservationSet>"...)
		for _, e := range v.CapacityReservations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</capacityReservationSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeClientVpnAuthorizationRulesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AuthorizationRules != nil {
		b = append(b, "<authorizationRule>"...)
		for _, e := range v.AuthorizationRules {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</authorizationRule>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeClientVpnConnectionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Connections != nil {
		b = append(b, "<connections>"...)
		for _, e := range v.Connections {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</connections>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeClientVpnEndpointsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ClientVpnEndpoints != nil {
		b = append(b, "<clientVpnEndpoint>"...)
		for _, e := range v.ClientVpnEndpoints {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</clientVpnEndpoint>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeClientVpnRoutesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Routes != nil {
		b = append(b, "<routes>"...)
		for _, e := range v.Routes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</routes>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeClientVpnTargetNetworksResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ClientVpnTargetNetworks != nil {
		b = append(b, "<clientVpnTargetNetworks>"...)
		for _, e := range v.ClientVpnTargetNetworks {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</clientVpnTargetNetworks>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeCustomerGatewaysResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.CustomerGateways != nil {
		b = append(b, "<customerGatewaySet>"...)
		for _, e := range v.CustomerGateways {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</customerGatewaySet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeDhcpOptionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.DhcpOptions != nil {
		b = append(b, "<dhcpOptionsSet>"...)
		for _, e := range v.DhcpOptions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</dhcpOptionsSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeEgressOnlyInternetGatewaysResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.EgressOnlyInternetGateways != nil {
		b = append(b, "<egressOnlyInternetGatewaySet>"...)
		for _, e := range v.EgressOnlyInternetGateways {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</egressOnlyInternetGatewaySet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeExportImageTasksResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ExportImageTasks != nil {
		b = append(b, "<exportImageTaskSet>"...)
		for _, e := range v.ExportImageTasks {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</exportImageTaskSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeFastLaunchImagesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.FastLaunchImages != nil {
		b = append(b, "<fastLaunchImageSet>"...)
		for _, e := range v.FastLaunchImages {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</fastLaunchImageSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeFastLaunchImagesSuccessItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	if v.SnapshotConfiguration != nil {
		b = append(b, "<snapshotConfiguration>"...)
		b = v.SnapshotConfiguration.AppendXML(b)
		b = append(b, "</snapshotConfiguration>"...)
	}
	if v.LaunchTemplate != nil {
		b = append(b, "<launchTemplate>"...)
		b = v.LaunchTemplate.AppendXML(b)
		b = append(b, "</launchTemplate>"...)
	}
	b = xmlenc.Int(b, "<maxParallelLaunches>", v.MaxParallelLaunches)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<stateTransitionReason>", v.StateTransitionReason)
	b = xmlenc.Time(b, "<stateTransitionTime>", v.StateTransitionTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeFastSnapshotRestoreSuccessItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<stateTransitionReason>", v.StateTransitionReason)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<ownerAlias>", v.OwnerAlias)
	b = xmlenc.Time(b, "<enablingTime>", v.EnablingTime)
	b = xmlenc.Time(b, "<optimizingTime>", v.OptimizingTime)
	b = xmlenc.Time(b, "<enabledTime>", v.EnabledTime)
	b = xmlenc.Time(b, "<disablingTime>", v.DisablingTime)
	b = xmlenc.Time(b, "<disabledTime>", v.DisabledTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeFastSnapshotRestoresResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.FastSnapshotRestores != nil {
		b = append(b, "<fastSnapshotRestoreSet>"...)
		for _, e := range v.FastSnapshotRestores {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</fastSnapshotRestoreSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeFleetError) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplateAndOverrides != nil {
		b = append(b, "<launchTemplateAndOverrides>"...)
		b = v.LaunchTemplateAndOverrides.AppendXML(b)
		b = append(b, "</launchTemplateAndOverrides>"...)
	}
	b = xmlenc.String(b, "<lifecycle>", v.Lifecycle)
	b = xmlenc.String(b, "<errorCode>", v.ErrorCode)
	b = xmlenc.String(b, "<errorMessage>", v.ErrorMessage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeFleetInstancesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ActiveInstances != nil {
		b = append(b, "<activeInstanceSet>"...)
		for _, e := range v.ActiveInstances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</activeInstanceSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	b = xmlenc.String(b, "<fleetId>", v.FleetId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeFleetsInstances) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplateAndOverrides != nil {
		b = append(b, "<launchTemplateAndOverrides>"...)
		b = v.LaunchTemplateAndOverrides.AppendXML(b)
		b = append(b, "</launchTemplateAndOverrides>"...)
	}
	b = xmlenc.String(b, "<lifecycle>", v.Lifecycle)
	if v.InstanceIds != nil {
		b = append(b, "<instanceIds>"...)
		for _, e := range v.InstanceIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</instanceIds>"...)
	}
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<platform>", v.Platform)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeFleetsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.Fleets != nil {
		b = append(b, "<fleetSet>"...)
		for _, e := range v.Fleets {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</fleetSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeFlowLogsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.FlowLogs != nil {
		b = append(b, "<flowLogSet>"...)
		for _, e := range v.FlowLogs {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</flowLogSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeHostsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Hosts != nil {
		b = append(b, "<hostSet>"...)
		for _, e := range v.Hosts {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</hostSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeIamInstanceProfileAssociationsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.IamInstanceProfileAssociations != nil {
		b = append(b, "<iamInstanceProfileAssociationSet>"...)
		for _, e := range v.IamInstanceProfileAssociations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</iamInstanceProfileAssociationSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeImagesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.Images != nil {
		b = append(b, "<imagesSet>"...)
		for _, e := range v.Images {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</imagesSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeImportImageTasksResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ImportImageTasks != nil {
		b = append(b, "<importImageTaskSet>"...)
		for _, e := range v.ImportImageTasks {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</importImageTaskSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeImportSnapshotTasksResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ImportSnapshotTasks != nil {
		b = append(b, "<importSnapshotTaskSet>"...)
		for _, e := range v.ImportSnapshotTasks {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</importSnapshotTaskSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeInstanceConnectEndpointsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceConnectEndpoints != nil {
		b = append(b, "<instanceConnectEndpointSet>"...)
		for _, e := range v.InstanceConnectEndpoints {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instanceConnectEndpointSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeInstanceCreditSpecificationsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceCreditSpecifications != nil {
		b = append(b, "<instanceCreditSpecificationSet>"...)
		for _, e := range v.InstanceCreditSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instanceCreditSpecificationSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeInstanceStatusResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceStatuses != nil {
		b = append(b, "<instanceStatusSet>"...)
		for _, e := range v.InstanceStatuses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instanceStatusSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeInstanceTopologyResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Instances != nil {
		b = append(b, "<instanceSet>"...)
		for _, e := range v.Instances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instanceSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeInstanceTypeOfferingsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceTypeOfferings != nil {
		b = append(b, "<instanceTypeOfferingSet>"...)
		for _, e := range v.InstanceTypeOfferings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instanceTypeOfferingSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeInstanceTypesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceTypes != nil {
		b = append(b, "<instanceTypeSet>"...)
		for _, e := range v.InstanceTypes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instanceTypeSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeInstancesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.Reservations != nil {
		b = append(b, "<reservationSet>"...)
		for _, e := range v.Reservations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</reservationSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeInternetGatewaysResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InternetGateways != nil {
		b = append(b, "<internetGatewaySet>"...)
		for _, e := range v.InternetGateways {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</internetGatewaySet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeIpv6PoolsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Ipv6Pools != nil {
		b = append(b, "<ipv6PoolSet>"...)
		for _, e := range v.Ipv6Pools {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6PoolSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeKeyPairsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.KeyPairs != nil {
		b = append(b, "<keySet>"...)
		for _, e := range v.KeyPairs {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</keySet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeLaunchTemplateVersionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplateVersions != nil {
		b = append(b, "<launchTemplateVersionSet>"...)
		for _, e := range v.LaunchTemplateVersions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</launchTemplateVersionSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeLaunchTemplatesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplates != nil {
		b = append(b, "<launchTemplates>"...)
		for _, e := range v.LaunchTemplates {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</launchTemplates>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeLocalGatewaysResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LocalGateways != nil {
		b = append(b, "<localGatewaySet>"...)
		for _, e := range v.LocalGateways {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</localGatewaySet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeLockedSnapshotsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Snapshots != nil {
		b = append(b, "<snapshotSet>"...)
		for _, e := range v.Snapshots {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</snapshotSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeManagedPrefixListsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.PrefixLists != nil {
		b = append(b, "<prefixListSet>"...)
		for _, e := range v.PrefixLists {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</prefixListSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeNatGatewaysResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.NatGateways != nil {
		b = append(b, "<natGatewaySet>"...)
		for _, e := range v.NatGateways {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</natGatewaySet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeNetworkAclsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.NetworkAcls != nil {
		b = append(b, "<networkAclSet>"...)
		for _, e := range v.NetworkAcls {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</networkAclSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeNetworkInsightsAnalysesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.NetworkInsightsAnalyses != nil {
		b = append(b, "<networkInsightsAnalysisSet>"...)
		for _, e := range v.NetworkInsightsAnalyses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</networkInsightsAnalysisSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeNetworkInsightsPathsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.NetworkInsightsPaths != nil {
		b = append(b, "<networkInsightsPathSet>"...)
		for _, e := range v.NetworkInsightsPaths {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</networkInsightsPathSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeNetworkInterfaceAttributeResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attachment != nil {
		b = append(b, "<attachment>"...)
		b = v.Attachment.AppendXML(b)
		b = append(b, "</attachment>"...)
	}
	if v.Description != nil {
		b = append(b, "<description>"...)
		b = v.Description.AppendXML(b)
		b = append(b, "</description>"...)
	}
	if v.Groups != nil {
		b = append(b, "<groupSet>"...)
		for _, e := range v.Groups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</groupSet>"...)
	}
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	if v.SourceDestCheck != nil {
		b = append(b, "<sourceDestCheck>"...)
		b = v.SourceDestCheck.AppendXML(b)
		b = append(b, "</sourceDestCheck>"...)
	}
	b = xmlenc.Bool(b, "<associatePublicIpAddress>", v.AssociatePublicIpAddress)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeNetworkInterfacesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.NetworkInterfaces != nil {
		b = append(b, "<networkInterfaceSet>"...)
		for _, e := range v.NetworkInterfaces {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</networkInterfaceSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribePlacementGroupsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PlacementGroups != nil {
		b = append(b, "<placementGroupSet>"...)
		for _, e := range v.PlacementGroups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</placementGroupSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribePrefixListsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.PrefixLists != nil {
		b = append(b, "<prefixListSet>"...)
		for _, e := range v.PrefixLists {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</prefixListSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeRegionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Regions != nil {
		b = append(b, "<regionInfo>"...)
		for _, e := range v.Regions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</regionInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeReplaceRootVolumeTasksResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ReplaceRootVolumeTasks != nil {
		b = append(b, "<replaceRootVolumeTaskSet>"...)
		for _, e := range v.ReplaceRootVolumeTasks {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</replaceRootVolumeTaskSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeReservedInstancesOfferingsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.ReservedInstancesOfferings != nil {
		b = append(b, "<reservedInstancesOfferingsSet>"...)
		for _, e := range v.ReservedInstancesOfferings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</reservedInstancesOfferingsSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeReservedInstancesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ReservedInstances != nil {
		b = append(b, "<reservedInstancesSet>"...)
		for _, e := range v.ReservedInstances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</reservedInstancesSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeRouteTablesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.RouteTables != nil {
		b = append(b, "<routeTableSet>"...)
		for _, e := range v.RouteTables {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</routeTableSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSecurityGroupReferencesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SecurityGroupReferenceSet != nil {
		b = append(b, "<securityGroupReferenceSet>"...)
		for _, e := range v.SecurityGroupReferenceSet {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</securityGroupReferenceSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSecurityGroupRulesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SecurityGroupRules != nil {
		b = append(b, "<securityGroupRuleSet>"...)
		for _, e := range v.SecurityGroupRules {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</securityGroupRuleSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSecurityGroupsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.SecurityGroups != nil {
		b = append(b, "<securityGroupInfo>"...)
		for _, e := range v.SecurityGroups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</securityGroupInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSnapshotAttributeResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ProductCodes != nil {
		b = append(b, "<productCodes>"...)
		for _, e := range v.ProductCodes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</productCodes>"...)
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	if v.CreateVolumePermissions != nil {
		b = append(b, "<createVolumePermission>"...)
		for _, e := range v.CreateVolumePermissions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</createVolumePermission>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSnapshotTierStatusResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SnapshotTierStatuses != nil {
		b = append(b, "<snapshotTierStatusSet>"...)
		for _, e := range v.SnapshotTierStatuses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</snapshotTierStatusSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSnapshotsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.Snapshots != nil {
		b = append(b, "<snapshotSet>"...)
		for _, e := range v.Snapshots {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</snapshotSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSpotFleetInstancesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ActiveInstances != nil {
		b = append(b, "<activeInstanceSet>"...)
		for _, e := range v.ActiveInstances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</activeInstanceSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	b = xmlenc.String(b, "<spotFleetRequestId>", v.SpotFleetRequestId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSpotFleetRequestsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.SpotFleetRequestConfigs != nil {
		b = append(b, "<spotFleetRequestConfigSet>"...)
		for _, e := range v.SpotFleetRequestConfigs {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</spotFleetRequestConfigSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSpotInstanceRequestsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SpotInstanceRequests != nil {
		b = append(b, "<spotInstanceRequestSet>"...)
		for _, e := range v.SpotInstanceRequests {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</spotInstanceRequestSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSpotPriceHistoryResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.SpotPriceHistory != nil {
		b = append(b, "<spotPriceHistorySet>"...)
		for _, e := range v.SpotPriceHistory {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</spotPriceHistorySet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeStaleSecurityGroupsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.StaleSecurityGroupSet != nil {
		b = append(b, "<staleSecurityGroupSet>"...)
		for _, e := range v.StaleSecurityGroupSet {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</staleSecurityGroupSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeSubnetsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.Subnets != nil {
		b = append(b, "<subnetSet>"...)
		for _, e := range v.Subnets {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</subnetSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTagsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTrafficMirrorFilterRulesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficMirrorFilterRules != nil {
		b = append(b, "<trafficMirrorFilterRuleSet>"...)
		for _, e := range v.TrafficMirrorFilterRules {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</trafficMirrorFilterRuleSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTrafficMirrorFiltersResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficMirrorFilters != nil {
		b = append(b, "<trafficMirrorFilterSet>"...)
		for _, e := range v.TrafficMirrorFilters {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</trafficMirrorFilterSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTrafficMirrorSessionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficMirrorSessions != nil {
		b = append(b, "<trafficMirrorSessionSet>"...)
		for _, e := range v.TrafficMirrorSessions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</trafficMirrorSessionSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTrafficMirrorTargetsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficMirrorTargets != nil {
		b = append(b, "<trafficMirrorTargetSet>"...)
		for _, e := range v.TrafficMirrorTargets {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</trafficMirrorTargetSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTransitGatewayAttachmentsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayAttachments != nil {
		b = append(b, "<transitGatewayAttachments>"...)
		for _, e := range v.TransitGatewayAttachments {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</transitGatewayAttachments>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTransitGatewayRouteTablesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayRouteTables != nil {
		b = append(b, "<transitGatewayRouteTables>"...)
		for _, e := range v.TransitGatewayRouteTables {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</transitGatewayRouteTables>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTransitGatewayVpcAttachmentsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayVpcAttachments != nil {
		b = append(b, "<transitGatewayVpcAttachments>"...)
		for _, e := range v.TransitGatewayVpcAttachments {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</transitGatewayVpcAttachments>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeTransitGatewaysResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGateways != nil {
		b = append(b, "<transitGatewaySet>"...)
		for _, e := range v.TransitGateways {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</transitGatewaySet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVolumeAttributeResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AutoEnableIO != nil {
		b = append(b, "<autoEnableIO>"...)
		b = v.AutoEnableIO.AppendXML(b)
		b = append(b, "</autoEnableIO>"...)
	}
	if v.ProductCodes != nil {
		b = append(b, "<productCodes>"...)
		for _, e := range v.ProductCodes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</productCodes>"...)
	}
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVolumeStatusResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.VolumeStatuses != nil {
		b = append(b, "<volumeStatusSet>"...)
		for _, e := range v.VolumeStatuses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</volumeStatusSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVolumesModificationsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.VolumesModifications != nil {
		b = append(b, "<volumeModificationSet>"...)
		for _, e := range v.VolumesModifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</volumeModificationSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVolumesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.Volumes != nil {
		b = append(b, "<volumeSet>"...)
		for _, e := range v.Volumes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</volumeSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpcAttributeResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.EnableDnsHostnames != nil {
		b = append(b, "<enableDnsHostnames>"...)
		b = v.EnableDnsHostnames.AppendXML(b)
		b = append(b, "</enableDnsHostnames>"...)
	}
	if v.EnableDnsSupport != nil {
		b = append(b, "<enableDnsSupport>"...)
		b = v.EnableDnsSupport.AppendXML(b)
		b = append(b, "</enableDnsSupport>"...)
	}
	if v.EnableNetworkAddressUsageMetrics != nil {
		b = append(b, "<enableNetworkAddressUsageMetrics>"...)
		b = v.EnableNetworkAddressUsageMetrics.AppendXML(b)
		b = append(b, "</enableNetworkAddressUsageMetrics>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpcBlockPublicAccessExclusionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcBlockPublicAccessExclusions != nil {
		b = append(b, "<vpcBlockPublicAccessExclusionSet>"...)
		for _, e := range v.VpcBlockPublicAccessExclusions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</vpcBlockPublicAccessExclusionSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpcBlockPublicAccessOptionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcBlockPublicAccessOptions != nil {
		b = append(b, "<vpcBlockPublicAccessOptions>"...)
		b = v.VpcBlockPublicAccessOptions.AppendXML(b)
		b = append(b, "</vpcBlockPublicAccessOptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpcEndpointConnectionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcEndpointConnections != nil {
		b = append(b, "<vpcEndpointConnectionSet>"...)
		for _, e := range v.VpcEndpointConnections {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</vpcEndpointConnectionSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpcEndpointServiceConfigurationsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ServiceConfigurations != nil {
		b = append(b, "<serviceConfigurationSet>"...)
		for _, e := range v.ServiceConfigurations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</serviceConfigurationSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpcEndpointServicePermissionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AllowedPrincipals != nil {
		b = append(b, "<allowedPrincipals>"...)
		for _, e := range v.AllowedPrincipals {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</allowedPrincipals>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpcEndpointServicesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ServiceNames != nil {
		b = append(b, "<serviceNameSet>"...)
		for _, e := range v.ServiceNames {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</serviceNameSet>"...)
	}
	if v.ServiceDetails != nil {
		b = append(b, "<serviceDetailSet>"...)
		for _, e := range v.ServiceDetails {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</serviceDetailSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpcEndpointsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcEndpoints != nil {
		b = append(b, "<vpcEndpointSet>"...)
		for _, e := range v.VpcEndpoints {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</vpcEndpointSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpcPeeringConnectionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcPeeringConnections != nil {
		b = append(b, "<vpcPeeringConnectionSet>"...)
		for _, e := range v.VpcPeeringConnections {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</vpcPeeringConnectionSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpcsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.Vpcs != nil {
		b = append(b, "<vpcSet>"...)
		for _, e := range v.Vpcs {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</vpcSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpnConnectionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpnConnections != nil {
		b = append(b, "<vpnConnectionSet>"...)
		for _, e := range v.VpnConnections {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</vpnConnectionSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeVpnGatewaysResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpnGateways != nil {
		b = append(b, "<vpnGatewaySet>"...)
		for _, e := range v.VpnGateways {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</vpnGatewaySet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DestinationOptionsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<fileFormat>", v.FileFormat)
	b = xmlenc.Bool(b, "<hiveCompatiblePartitions>", v.HiveCompatiblePartitions)
	b = xmlenc.Bool(b, "<perHourPartition>", v.PerHourPartition)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DevicePostureResponseOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrustProviders != nil {
		b = append(b, "<trustProviderSet>"...)
		for _, e := range v.TrustProviders {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</trustProviderSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DhcpConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<key>", v.Key)
	if v.Values != nil {
		b = append(b, "<valueSet>"...)
		for _, e := range v.Values {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</valueSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DhcpOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<dhcpOptionsId>", v.DhcpOptionsId)
	if v.DhcpConfigurations != nil {
		b = append(b, "<dhcpConfigurationSet>"...)
		for _, e := range v.DhcpConfigurations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</dhcpConfigurationSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DirectoryServiceAuthentication) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<directoryId>", v.DirectoryId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableAllowedImagesSettingsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<allowedImagesSettingsState>", v.AllowedImagesSettingsState)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableEbsEncryptionByDefaultResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<ebsEncryptionByDefault>", v.EbsEncryptionByDefault)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableFastLaunchResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	if v.SnapshotConfiguration != nil {
		b = append(b, "<snapshotConfiguration>"...)
		b = v.SnapshotConfiguration.AppendXML(b)
		b = append(b, "</snapshotConfiguration>"...)
	}
	if v.LaunchTemplate != nil {
		b = append(b, "<launchTemplate>"...)
		b = v.LaunchTemplate.AppendXML(b)
		b = append(b, "</launchTemplate>"...)
	}
	b = xmlenc.Int(b, "<maxParallelLaunches>", v.MaxParallelLaunches)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<stateTransitionReason>", v.StateTransitionReason)
	b = xmlenc.Time(b, "<stateTransitionTime>", v.StateTransitionTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableFastSnapshotRestoreErrorItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	if v.FastSnapshotRestoreStateErrors != nil {
		b = append(b, "<fastSnapshotRestoreStateErrorSet>"...)
		for _, e := range v.FastSnapshotRestoreStateErrors {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</fastSnapshotRestoreStateErrorSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableFastSnapshotRestoreStateError) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableFastSnapshotRestoreStateErrorItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	if v.Error != nil {
		b = append(b, "<error>"...)
		b = v.Error.AppendXML(b)
		b = append(b, "</error>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableFastSnapshotRestoreSuccessItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<stateTransitionReason>", v.StateTransitionReason)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<ownerAlias>", v.OwnerAlias)
	b = xmlenc.Time(b, "<enablingTime>", v.EnablingTime)
	b = xmlenc.Time(b, "<optimizingTime>", v.OptimizingTime)
	b = xmlenc.Time(b, "<enabledTime>", v.EnabledTime)
	b = xmlenc.Time(b, "<disablingTime>", v.DisablingTime)
	b = xmlenc.Time(b, "<disabledTime>", v.DisabledTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableFastSnapshotRestoresResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Successful != nil {
		b = append(b, "<successful>"...)
		for _, e := range v.Successful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</successful>"...)
	}
	if v.Unsuccessful != nil {
		b = append(b, "<unsuccessful>"...)
		for _, e := range v.Unsuccessful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessful>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableImageDeprecationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableImageDeregistrationProtectionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableImageResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableSerialConsoleAccessResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<serialConsoleAccessEnabled>", v.SerialConsoleAccessEnabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableSnapshotBlockPublicAccessResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableTransitGatewayRouteTablePropagationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Propagation != nil {
		b = append(b, "<propagation>"...)
		b = v.Propagation.AppendXML(b)
		b = append(b, "</propagation>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisassociateClientVpnTargetNetworkResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisassociateIamInstanceProfileResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.IamInstanceProfileAssociation != nil {
		b = append(b, "<iamInstanceProfileAssociation>"...)
		b = v.IamInstanceProfileAssociation.AppendXML(b)
		b = append(b, "</iamInstanceProfileAssociation>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisassociateSubnetCidrBlockResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Ipv6CidrBlockAssociation != nil {
		b = append(b, "<ipv6CidrBlockAssociation>"...)
		b = v.Ipv6CidrBlockAssociation.AppendXML(b)
		b = append(b, "</ipv6CidrBlockAssociation>"...)
	}
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisassociateTransitGatewayRouteTableResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Association != nil {
		b = append(b, "<association>"...)
		b = v.Association.AppendXML(b)
		b = append(b, "</association>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisassociateVpcCidrBlockResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Ipv6CidrBlockAssociation != nil {
		b = append(b, "<ipv6CidrBlockAssociation>"...)
		b = v.Ipv6CidrBlockAssociation.AppendXML(b)
		b = append(b, "</ipv6CidrBlockAssociation>"...)
	}
	if v.CidrBlockAssociation != nil {
		b = append(b, "<cidrBlockAssociation>"...)
		b = v.CidrBlockAssociation.AppendXML(b)
		b = append(b, "</cidrBlockAssociation>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DiskInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<sizeInGB>", v.SizeInGB)
	b = xmlenc.Int(b, "<count>", v.Count)
	b = xmlenc.String(b, "<type>", v.Type)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DnsEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<dnsName>", v.DnsName)
	b = xmlenc.String(b, "<hostedZoneId>", v.HostedZoneId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DnsOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<dnsRecordIpType>", v.DnsRecordIpType)
	b = xmlenc.Bool(b, "<privateDnsOnlyForInboundResolverEndpoint>", v.PrivateDnsOnlyForInboundResolverEndpoint)
	b = xmlenc.String(b, "<privateDnsPreference>", v.PrivateDnsPreference)
	if v.PrivateDnsSpecifiedDomains != nil {
		b = append(b, "<privateDnsSpecifiedDomainSet>"...)
		for _, e := range v.PrivateDnsSpecifiedDomains {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</privateDnsSpecifiedDomainSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EbsBlockDevice) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<deleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.Int(b, "<iops>", v.Iops)
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.Int(b, "<volumeSize>", v.VolumeSize)
	b = xmlenc.String(b, "<volumeType>", v.VolumeType)
	b = xmlenc.String(b, "<kmsKeyId>", v.KmsKeyId)
	b = xmlenc.Int(b, "<throughput>", v.Throughput)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.Bool(b, "<encrypted>", v.Encrypted)
	b = xmlenc.Int(b, "<VolumeInitializationRate>", v.VolumeInitializationRate)
	b = xmlenc.String(b, "<AvailabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.Int(b, "<EbsCardIndex>", v.EbsCardIndex)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EbsBlockDeviceResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<encrypted>", v.Encrypted)
	b = xmlenc.Bool(b, "<deleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.Int(b, "<iops>", v.Iops)
	b = xmlenc.Int(b, "<throughput>", v.Throughput)
	b = xmlenc.String(b, "<kmsKeyId>", v.KmsKeyId)
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.Int(b, "<volumeSize>", v.VolumeSize)
	b = xmlenc.String(b, "<volumeType>", v.VolumeType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EbsCardInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<ebsCardIndex>", v.EbsCardIndex)
	b = xmlenc.Int(b, "<baselineBandwidthInMbps>", v.BaselineBandwidthInMbps)
	b = xmlenc.Float(b, "<baselineThroughputInMBps>", v.BaselineThroughputInMBps)
	b = xmlenc.Int(b, "<baselineIops>", v.BaselineIops)
	b = xmlenc.Int(b, "<maximumBandwidthInMbps>", v.MaximumBandwidthInMbps)
	b = xmlenc.Float(b, "<maximumThroughputInMBps>", v.MaximumThroughputInMBps)
	b = xmlenc.Int(b, "<maximumIops>", v.MaximumIops)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EbsInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ebsOptimizedSupport>", v.EbsOptimizedSupport)
	b = xmlenc.String(b, "<encryptionSupport>", v.EncryptionSupport)
	if v.EbsOptimizedInfo != nil {
		b = append(b, "<ebsOptimizedInfo>"...)
		b = v.EbsOptimizedInfo.AppendXML(b)
		b = append(b, "</ebsOptimizedInfo>"...)
	}
	b = xmlenc.String(b, "<nvmeSupport>", v.NvmeSupport)
	b = xmlenc.Int(b, "<maximumEbsAttachments>", v.MaximumEbsAttachments)
	b = xmlenc.String(b, "<attachmentLimitType>", v.AttachmentLimitType)
	b = xmlenc.Int(b, "<maximumEbsCards>", v.MaximumEbsCards)
	if v.EbsCards != nil {
		b = append(b, "<ebsCardSet>"...)
		for _, e := range v.EbsCards {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ebsCardSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EbsInstanceBlockDevice) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<attachTime>", v.AttachTime)
	b = xmlenc.Bool(b, "<deleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	b = xmlenc.String(b, "<associatedResource>", v.AssociatedResource)
	b = xmlenc.String(b, "<volumeOwnerId>", v.VolumeOwnerId)
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	b = xmlenc.Int(b, "<ebsCardIndex>", v.EbsCardIndex)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EbsOptimizedInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<baselineBandwidthInMbps>", v.BaselineBandwidthInMbps)
	b = xmlenc.Float(b, "<baselineThroughputInMBps>", v.BaselineThroughputInMBps)
	b = xmlenc.Int(b, "<baselineIops>", v.BaselineIops)
	b = xmlenc.Int(b, "<maximumBandwidthInMbps>", v.MaximumBandwidthInMbps)
	b = xmlenc.Float(b, "<maximumThroughputInMBps>", v.MaximumThroughputInMBps)
	b = xmlenc.Int(b, "<maximumIops>", v.MaximumIops)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EbsStatusDetails) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<impairedSince>", v.ImpairedSince)
	b = xmlenc.String(b, "<name>", v.Name)
	b = xmlenc.String(b, "<status>", v.Status)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EbsStatusSummary) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Details != nil {
		b = append(b, "<details>"...)
		for _, e := range v.Details {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</details>"...)
	}
	b = xmlenc.String(b, "<status>", v.Status)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ec2InstanceConnectEndpoint) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<instanceConnectEndpointId>", v.InstanceConnectEndpointId)
	b = xmlenc.String(b, "<instanceConnectEndpointArn>", v.InstanceConnectEndpointArn)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<stateMessage>", v.StateMessage)
	b = xmlenc.String(b, "<dnsName>", v.DnsName)
	b = xmlenc.String(b, "<fipsDnsName>", v.FipsDnsName)
	if v.NetworkInterfaceIds != nil {
		b = append(b, "<networkInterfaceIdSet>"...)
		for _, e := range v.NetworkInterfaceIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</networkInterfaceIdSet>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.Time(b, "<createdAt>", v.CreatedAt)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.Bool(b, "<preserveClientIp>", v.PreserveClientIp)
	if v.SecurityGroupIds != nil {
		b = append(b, "<securityGroupIdSet>"...)
		for _, e := range v.SecurityGroupIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</securityGroupIdSet>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<ipAddressType>", v.IpAddressType)
	if v.PublicDnsNames != nil {
		b = append(b, "<publicDnsNames>"...)
		b = v.PublicDnsNames.AppendXML(b)
		b = append(b, "</publicDnsNames>"...)
	}
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EfaInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<maximumEfaInterfaces>", v.MaximumEfaInterfaces)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EgressOnlyInternetGateway) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attachments != nil {
		b = append(b, "<attachmentSet>"...)
		for _, e := range v.Attachments {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</attachmentSet>"...)
	}
	b = xmlenc.String(b, "<egressOnlyInternetGatewayId>", v.EgressOnlyInternetGatewayId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ElasticGpuAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<elasticGpuId>", v.ElasticGpuId)
	b = xmlenc.String(b, "<elasticGpuAssociationId>", v.ElasticGpuAssociationId)
	b = xmlenc.String(b, "<elasticGpuAssociationState>", v.ElasticGpuAssociationState)
	b = xmlenc.String(b, "<elasticGpuAssociationTime>", v.ElasticGpuAssociationTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ElasticGpuSpecificationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<type>", v.Type)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ElasticInferenceAcceleratorAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<elasticInferenceAcceleratorArn>", v.ElasticInferenceAcceleratorArn)
	b = xmlenc.String(b, "<elasticInferenceAcceleratorAssociationId>", v.ElasticInferenceAcceleratorAssociationId)
	b = xmlenc.String(b, "<elasticInferenceAcceleratorAssociationState>", v.ElasticInferenceAcceleratorAssociationState)
	b = xmlenc.Time(b, "<elasticInferenceAcceleratorAssociationTime>", v.ElasticInferenceAcceleratorAssociationTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnaSrdSpecificationRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<EnaSrdEnabled>", v.EnaSrdEnabled)
	if v.EnaSrdUdpSpecification != nil {
		b = append(b, "<EnaSrdUdpSpecification>"...)
		b = v.EnaSrdUdpSpecification.AppendXML(b)
		b = append(b, "</EnaSrdUdpSpecification>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnaSrdUdpSpecificationRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<EnaSrdUdpEnabled>", v.EnaSrdUdpEnabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableAllowedImagesSettingsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<allowedImagesSettingsState>", v.AllowedImagesSettingsState)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableEbsEncryptionByDefaultResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<ebsEncryptionByDefault>", v.EbsEncryptionByDefault)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableFastLaunchResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	if v.SnapshotConfiguration != nil {
		b = append(b, "<snapshotConfiguration>"...)
		b = v.SnapshotConfiguration.AppendXML(b)
		b = append(b, "</snapshotConfiguration>"...)
	}
	if v.LaunchTemplate != nil {
		b = append(b, "<launchTemplate>"...)
		b = v.LaunchTemplate.AppendXML(b)
		b = append(b, "</launchTemplate>"...)
	}
	b = xmlenc.Int(b, "<maxParallelLaunches>", v.MaxParallelLaunches)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<stateTransitionReason>", v.StateTransitionReason)
	b = xmlenc.Time(b, "<stateTransitionTime>", v.StateTransitionTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableFastSnapshotRestoreErrorItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	if v.FastSnapshotRestoreStateErrors != nil {
		b = append(b, "<fastSnapshotRestoreStateErrorSet>"...)
		for _, e := range v.FastSnapshotRestoreStateErrors {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</fastSnapshotRestoreStateErrorSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableFastSnapshotRestoreStateError) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableFastSnapshotRestoreStateErrorItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	if v.Error != nil {
		b = append(b, "<error>"...)
		b = v.Error.AppendXML(b)
		b = append(b, "</error>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableFastSnapshotRestoreSuccessItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<stateTransitionReason>", v.StateTransitionReason)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<ownerAlias>", v.OwnerAlias)
	b = xmlenc.Time(b, "<enablingTime>", v.EnablingTime)
	b = xmlenc.Time(b, "<optimizingTime>", v.OptimizingTime)
	b = xmlenc.Time(b, "<enabledTime>", v.EnabledTime)
	b = xmlenc.Time(b, "<disablingTime>", v.DisablingTime)
	b = xmlenc.Time(b, "<disabledTime>", v.DisabledTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableFastSnapshotRestoresResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Successful != nil {
		b = append(b, "<successful>"...)
		for _, e := range v.Successful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</successful>"...)
	}
	if v.Unsuccessful != nil {
		b = append(b, "<unsuccessful>"...)
		for _, e := range v.Unsuccessful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessful>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableImageDeprecationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableImageDeregistrationProtectionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableImageResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableSerialConsoleAccessResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<serialConsoleAccessEnabled>", v.SerialConsoleAccessEnabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableSnapshotBlockPublicAccessResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableTransitGatewayRouteTablePropagationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Propagation != nil {
		b = append(b, "<propagation>"...)
		b = v.Propagation.AppendXML(b)
		b = append(b, "</propagation>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnclaveOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enabled>", v.Enabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EncryptionSupport) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<encryptionState>", v.EncryptionState)
	b = xmlenc.String(b, "<stateMessage>", v.StateMessage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Explanation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Acl != nil {
		b = append(b, "<acl>"...)
		b = v.Acl.AppendXML(b)
		b = append(b, "</acl>"...)
	}
	if v.AclRule != nil {
		b = append(b, "<aclRule>"...)
		b = v.AclRule.AppendXML(b)
		b = append(b, "</aclRule>"...)
	}
	b = xmlenc.String(b, "<address>", v.Address)
	if v.Addresses != nil {
		b = append(b, "<addressSet>"...)
		for _, e := range v.Addresses {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</addressSet>"...)
	}
	if v.AttachedTo != nil {
		b = append(b, "<attachedTo>"...)
		b = v.AttachedTo.AppendXML(b)
		b = append(b, "</attachedTo>"...)
	}
	if v.AvailabilityZones != nil {
		b = append(b, "<availabilityZoneSet>"...)
		for _, e := range v.AvailabilityZones {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</availabilityZoneSet>"...)
	}
	if v.AvailabilityZoneIds != nil {
		b = append(b, "<availabilityZoneIdSet>"...)
		for _, e := range v.AvailabilityZoneIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</availabilityZoneIdSet>"...)
	}
	if v.Cidrs != nil {
		b = append(b, "<cidrSet>"...)
		for _, e := range v.Cidrs {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</cidrSet>"...)
	}
	if v.Component != nil {
		b = append(b, "<component>"...)
		b = v.Component.AppendXML(b)
		b = append(b, "</component>"...)
	}
	if v.CustomerGateway != nil {
		b = append(b, "<customerGateway>"...)
		b = v.CustomerGateway.AppendXML(b)
		b = append(b, "</customerGateway>"...)
	}
	if v.Destination != nil {
		b = append(b, "<destination>"...)
		b = v.Destination.AppendXML(b)
		b = append(b, "</destination>"...)
	}
	if v.DestinationVpc != nil {
		b = append(b, "<destinationVpc>"...)
		b = v.DestinationVpc.AppendXML(b)
		b = append(b, "</destinationVpc>"...)
	}
	b = xmlenc.String(b, "<direction>", v.Direction)
	b = xmlenc.String(b, "<explanationCode>", v.ExplanationCode)
	if v.IngressRouteTable != nil {
		b = append(b, "<ingressRouteTable>"...)
		b = v.IngressRouteTable.AppendXML(b)
		b = append(b, "</ingressRouteTable>"...)
	}
	if v.InternetGateway != nil {
		b = append(b, "<internetGateway>"...)
		b = v.InternetGateway.AppendXML(b)
		b = append(b, "</internetGateway>"...)
	}
	b = xmlenc.String(b, "<loadBalancerArn>", v.LoadBalancerArn)
	if v.ClassicLoadBalancerListener != nil {
		b = append(b, "<classicLoadBalancerListener>"...)
		b = v.ClassicLoadBalancerListener.AppendXML(b)
		b = append(b, "</classicLoadBalancerListener>"...)
	}
	b = xmlenc.Int(b, "<loadBalancerListenerPort>", v.LoadBalancerListenerPort)
	if v.LoadBalancerTarget != nil {
		b = append(b, "<loadBalancerTarget>"...)
		b = v.LoadBalancerTarget.AppendXML(b)
		b = append(b, "</loadBalancerTarget>"...)
	}
	if v.LoadBalancerTargetGroup != nil {
		b = append(b, "<loadBalancerTargetGroup>"...)
		b = v.LoadBalancerTargetGroup.AppendXML(b)
		b = append(b, "</loadBalancerTargetGroup>"...)
	}
	if v.LoadBalancerTargetGroups != nil {
		b = append(b, "<loadBalancerTargetGroupSet>"...)
		for _, e := range v.LoadBalancerTargetGroups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</loadBalancerTargetGroupSet>"...)
	}
	b = xmlenc.Int(b, "<loadBalancerTargetPort>", v.LoadBalancerTargetPort)
	if v.ElasticLoadBalancerListener != nil {
		b = append(b, "<elasticLoadBalancerListener>"...)
		b = v.ElasticLoadBalancerListener.AppendXML(b)
		b = append(b, "</elasticLoadBalancerListener>"...)
	}
	b = xmlenc.String(b, "<missingComponent>", v.MissingComponent)
	if v.NatGateway != nil {
		b = append(b, "<natGateway>"...)
		b = v.NatGateway.AppendXML(b)
		b = append(b, "</natGateway>"...)
	}
	if v.NetworkInterface != nil {
		b = append(b, "<networkInterface>"...)
		b = v.NetworkInterface.AppendXML(b)
		b = append(b, "</networkInterface>"...)
	}
	b = xmlenc.String(b, "<packetField>", v.PacketField)
	if v.VpcPeeringConnection != nil {
		b = append(b, "<vpcPeeringConnection>"...)
		b = v.VpcPeeringConnection.AppendXML(b)
		b = append(b, "</vpcPeeringConnection>"...)
	}
	b = xmlenc.Int(b, "<port>", v.Port)
	if v.PortRanges != nil {
		b = append(b, "<portRangeSet>"...)
		for _, e := range v.PortRanges {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</portRangeSet>"...)
	}
	if v.PrefixList != nil {
		b = append(b, "<prefixList>"...)
		b = v.PrefixList.AppendXML(b)
		b = append(b, "</prefixList>"...)
	}
	if v.Protocols != nil {
		b = append(b, "<protocolSet>"...)
		for _, e := range v.Protocols {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</protocolSet>"...)
	}
	if v.RouteTableRoute != nil {
		b = append(b, "<routeTableRoute>"...)
		b = v.RouteTableRoute.AppendXML(b)
		b = append(b, "</routeTableRoute>"...)
	}
	if v.RouteTable != nil {
		b = append(b, "<routeTable>"...)
		b = v.RouteTable.AppendXML(b)
		b = append(b, "</routeTable>"...)
	}
	if v.SecurityGroup != nil {
		b = append(b, "<securityGroup>"...)
		b = v.SecurityGroup.AppendXML(b)
		b = append(b, "</securityGroup>"...)
	}
	if v.SecurityGroupRule != nil {
		b = append(b, "<securityGroupRule>"...)
		b = v.SecurityGroupRule.AppendXML(b)
		b = append(b, "</securityGroupRule>"...)
	}
	if v.SecurityGroups != nil {
		b = append(b, "<securityGroupSet>"...)
		for _, e := range v.SecurityGroups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</securityGroupSet>"...)
	}
	if v.SourceVpc != nil {
		b = append(b, "<sourceVpc>"...)
		b = v.SourceVpc.AppendXML(b)
		b = append(b, "</sourceVpc>"...)
	}
	b = xmlenc.String(b, "<state>", v.State)
	if v.Subnet != nil {
		b = append(b, "<subnet>"...)
		b = v.Subnet.AppendXML(b)
		b = append(b, "</subnet>"...)
	}
	if v.SubnetRouteTable != nil {
		b = append(b, "<subnetRouteTable>"...)
		b = v.SubnetRouteTable.AppendXML(b)
		b = append(b, "</subnetRouteTable>"...)
	}
	if v.Vpc != nil {
		b = append(b, "<vpc>"...)
		b = v.Vpc.AppendXML(b)
		b = append(b, "</vpc>"...)
	}
	if v.VpcEndpoint != nil {
		b = append(b, "<vpcEndpoint>"...)
		b = v.VpcEndpoint.AppendXML(b)
		b = append(b, "</vpcEndpoint>"...)
	}
	if v.VpnConnection != nil {
		b = append(b, "<vpnConnection>"...)
		b = v.VpnConnection.AppendXML(b)
		b = append(b, "</vpnConnection>"...)
	}
	if v.VpnGateway != nil {
		b = append(b, "<vpnGateway>"...)
		b = v.VpnGateway.AppendXML(b)
		b = append(b, "</vpnGateway>"...)
	}
	if v.TransitGateway != nil {
		b = append(b, "<transitGateway>"...)
		b = v.TransitGateway.AppendXML(b)
		b = append(b, "</transitGateway>"...)
	}
	if v.TransitGatewayRouteTable != nil {
		b = append(b, "<transitGatewayRouteTable>"...)
		b = v.TransitGatewayRouteTable.AppendXML(b)
		b = append(b, "</transitGatewayRouteTable>"...)
	}
	if v.TransitGatewayRouteTableRoute != nil {
		b = append(b, "<transitGatewayRouteTableRoute>"...)
		b = v.TransitGatewayRouteTableRoute.AppendXML(b)
		b = append(b, "</transitGatewayRouteTableRoute>"...)
	}
	if v.TransitGatewayAttachment != nil {
		b = append(b, "<transitGatewayAttachment>"...)
		b = v.TransitGatewayAttachment.AppendXML(b)
		b = append(b, "</transitGatewayAttachment>"...)
	}
	b = xmlenc.String(b, "<componentAccount>", v.ComponentAccount)
	b = xmlenc.String(b, "<componentRegion>", v.ComponentRegion)
	if v.FirewallStatelessRule != nil {
		b = append(b, "<firewallStatelessRule>"...)
		b = v.FirewallStatelessRule.AppendXML(b)
		b = append(b, "</firewallStatelessRule>"...)
	}
	if v.FirewallStatefulRule != nil {
		b = append(b, "<firewallStatefulRule>"...)
		b = v.FirewallStatefulRule.AppendXML(b)
		b = append(b, "</firewallStatefulRule>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ExportClientVpnClientCertificateRevocationListResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<certificateRevocationList>", v.CertificateRevocationList)
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ExportClientVpnClientConfigurationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<clientConfiguration>", v.ClientConfiguration)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ExportImageResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<diskImageFormat>", v.DiskImageFormat)
	b = xmlenc.String(b, "<exportImageTaskId>", v.ExportImageTaskId)
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<roleName>", v.RoleName)
	b = xmlenc.String(b, "<progress>", v.Progress)
	if v.S3ExportLocation != nil {
		b = append(b, "<s3ExportLocation>"...)
		b = v.S3ExportLocation.AppendXML(b)
		b = append(b, "</s3ExportLocation>"...)
	}
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ExportImageTask) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<exportImageTaskId>", v.ExportImageTaskId)
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<progress>", v.Progress)
	if v.S3ExportLocation != nil {
		b = append(b, "<s3ExportLocation>"...)
		b = v.S3ExportLocation.AppendXML(b)
		b = append(b, "</s3ExportLocation>"...)
	}
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ExportTaskS3Location) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<s3Bucket>", v.S3Bucket)
	b = xmlenc.String(b, "<s3Prefix>", v.S3Prefix)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FastLaunchLaunchTemplateSpecificationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<launchTemplateId>", v.LaunchTemplateId)
	b = xmlenc.String(b, "<launchTemplateName>", v.LaunchTemplateName)
	b = xmlenc.String(b, "<version>", v.Version)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FastLaunchSnapshotConfigurationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<targetResourceCount>", v.TargetResourceCount)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FederatedAuthentication) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<samlProviderArn>", v.SamlProviderArn)
	b = xmlenc.String(b, "<selfServiceSamlProviderArn>", v.SelfServiceSamlProviderArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FilterPortRange) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<fromPort>", v.FromPort)
	b = xmlenc.Int(b, "<toPort>", v.ToPort)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FirewallStatefulRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ruleGroupArn>", v.RuleGroupArn)
	if v.Sources != nil {
		b = append(b, "<sourceSet>"...)
		for _, e := range v.Sources {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</sourceSet>"...)
	}
	if v.Destinations != nil {
		b = append(b, "<destinationSet>"...)
		for _, e := range v.Destinations {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</destinationSet>"...)
	}
	if v.SourcePorts != nil {
		b = append(b, "<sourcePortSet>"...)
		for _, e := range v.SourcePorts {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</sourcePortSet>"...)
	}
	if v.DestinationPorts != nil {
		b = append(b, "<destinationPortSet>"...)
		for _, e := range v.DestinationPorts {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</destinationPortSet>"...)
	}
	b = xmlenc.String(b, "<protocol>", v.Protocol)
	b = xmlenc.String(b, "<ruleAction>", v.RuleAction)
	b = xmlenc.String(b, "<direction>", v.Direction)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FirewallStatelessRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ruleGroupArn>", v.RuleGroupArn)
	if v.Sources != nil {
		b = append(b, "<sourceSet>"...)
		for _, e := range v.Sources {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</sourceSet>"...)
	}
	if v.Destinations != nil {
		b = append(b, "<destinationSet>"...)
		for _, e := range v.Destinations {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</destinationSet>"...)
	}
	if v.SourcePorts != nil {
		b = append(b, "<sourcePortSet>"...)
		for _, e := range v.SourcePorts {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</sourcePortSet>"...)
	}
	if v.DestinationPorts != nil {
		b = append(b, "<destinationPortSet>"...)
		for _, e := range v.DestinationPorts {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</destinationPortSet>"...)
	}
	if v.Protocols != nil {
		b = append(b, "<protocolSet>"...)
		for _, e := range v.Protocols {
			b = xmlenc.Int(b, "<item>", &e)
		}
		b = append(b, "</protocolSet>"...)
	}
	b = xmlenc.String(b, "<ruleAction>", v.RuleAction)
	b = xmlenc.Int(b, "<priority>", v.Priority)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FleetData) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<activityStatus>", v.ActivityStatus)
	b = xmlenc.Time(b, "<createTime>", v.CreateTime)
	b = xmlenc.String(b, "<fleetId>", v.FleetId)
	b = xmlenc.String(b, "<fleetState>", v.FleetState)
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	b = xmlenc.String(b, "<excessCapacityTerminationPolicy>", v.ExcessCapacityTerminationPolicy)
	b = xmlenc.Float(b, "<fulfilledCapacity>", v.FulfilledCapacity)
	b = xmlenc.Float(b, "<fulfilledOnDemandCapacity>", v.FulfilledOnDemandCapacity)
	if v.LaunchTemplateConfigs != nil {
		b = append(b, "<launchTemplateConfigs>"...)
		for _, e := range v.LaunchTemplateConfigs {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</launchTemplateConfigs>"...)
	}
	if v.TargetCapacitySpecification != nil {
		b = append(b, "<targetCapacitySpecification>"...)
		b = v.TargetCapacitySpecification.AppendXML(b)
		b = append(b, "</targetCapacitySpecification>"...)
	}
	b = xmlenc.Bool(b, "<terminateInstancesWithExpiration>", v.TerminateInstancesWithExpiration)
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.Time(b, "<validFrom>", v.ValidFrom)
	b = xmlenc.Time(b, "<validUntil>", v.ValidUntil)
	b = xmlenc.Bool(b, "<replaceUnhealthyInstances>", v.ReplaceUnhealthyInstances)
	if v.SpotOptions != nil {
		b = append(b, "<spotOptions>"...)
		b = v.SpotOptions.AppendXML(b)
		b = append(b, "</spotOptions>"...)
	}
	if v.OnDemandOptions != nil {
		b = append(b, "<onDemandOptions>"...)
		b = v.OnDemandOptions.AppendXML(b)
		b = append(b, "</onDemandOptions>"...)
	}
	if v.ReservedCapacityOptions != nil {
		b = append(b, "<reservedCapacityOptions>"...)
		b = v.ReservedCapacityOptions.AppendXML(b)
		b = append(b, "</reservedCapacityOptions>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	if v.Errors != nil {
		b = append(b, "<errorSet>"...)
		for _, e := range v.Errors {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</errorSet>"...)
	}
	if v.Instances != nil {
		b = append(b, "<fleetInstanceSet>"...)
		for _, e := range v.Instances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</fleetInstanceSet>"...)
	}
	b = xmlenc.String(b, "<context>", v.Context)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FleetLaunchTemplateConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplateSpecification != nil {
		b = append(b, "<launchTemplateSpecification>"...)
		b = v.LaunchTemplateSpecification.AppendXML(b)
		b = append(b, "</launchTemplateSpecification>"...)
	}
	if v.Overrides != nil {
		b = append(b, "<overrides>"...)
		for _, e := range v.Overrides {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</overrides>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FleetLaunchTemplateOverrides) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<maxPrice>", v.MaxPrice)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.Float(b, "<weightedCapacity>", v.WeightedCapacity)
	b = xmlenc.Float(b, "<priority>", v.Priority)
	if v.Placement != nil {
		b = append(b, "<placement>"...)
		b = v.Placement.AppendXML(b)
		b = append(b, "</placement>"...)
	}
	if v.InstanceRequirements != nil {
		b = append(b, "<instanceRequirements>"...)
		b = v.InstanceRequirements.AppendXML(b)
		b = append(b, "</instanceRequirements>"...)
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	if v.BlockDeviceMappings != nil {
		b = append(b, "<blockDeviceMappingSet>"...)
		for _, e := range v.BlockDeviceMappings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</blockDeviceMappingSet>"...)
	}
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FleetLaunchTemplateSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<launchTemplateId>", v.LaunchTemplateId)
	b = xmlenc.String(b, "<launchTemplateName>", v.LaunchTemplateName)
	b = xmlenc.String(b, "<version>", v.Version)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FleetSpotCapacityRebalance) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<replacementStrategy>", v.ReplacementStrategy)
	b = xmlenc.Int(b, "<terminationDelay>", v.TerminationDelay)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FleetSpotMaintenanceStrategies) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.CapacityRebalance != nil {
		b = append(b, "<capacityRebalance>"...)
		b = v.CapacityRebalance.AppendXML(b)
		b = append(b, "</capacityRebalance>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FlowLog) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<creationTime>", v.CreationTime)
	b = xmlenc.String(b, "<deliverLogsErrorMessage>", v.DeliverLogsErrorMessage)
	b = xmlenc.String(b, "<deliverLogsPermissionArn>", v.DeliverLogsPermissionArn)
	b = xmlenc.String(b, "<deliverCrossAccountRole>", v.DeliverCrossAccountRole)
	b = xmlenc.String(b, "<deliverLogsStatus>", v.DeliverLogsStatus)
	b = xmlenc.String(b, "<flowLogId>", v.FlowLogId)
	b = xmlenc.String(b, "<flowLogStatus>", v.FlowLogStatus)
	b = xmlenc.String(b, "<logGroupName>", v.LogGroupName)
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	b = xmlenc.String(b, "<trafficType>", v.TrafficType)
	b = xmlenc.String(b, "<logDestinationType>", v.LogDestinationType)
	b = xmlenc.String(b, "<logDestination>", v.LogDestination)
	b = xmlenc.String(b, "<logFormat>", v.LogFormat)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.Int(b, "<maxAggregationInterval>", v.MaxAggregationInterval)
	if v.DestinationOptions != nil {
		b = append(b, "<destinationOptions>"...)
		b = v.DestinationOptions.AppendXML(b)
		b = append(b, "</destinationOptions>"...)
	}
	if v.TagFieldSpecifications != nil {
		b = append(b, "<tagFieldSpecificationSet>"...)
		for _, e := range v.TagFieldSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagFieldSpecificationSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FpgaDeviceInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<name>", v.Name)
	b = xmlenc.String(b, "<manufacturer>", v.Manufacturer)
	b = xmlenc.Int(b, "<count>", v.Count)
	if v.MemoryInfo != nil {
		b = append(b, "<memoryInfo>"...)
		b = v.MemoryInfo.AppendXML(b)
		b = append(b, "</memoryInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FpgaDeviceMemoryInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<sizeInMiB>", v.SizeInMiB)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *FpgaInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Fpgas != nil {
		b = append(b, "<fpgas>"...)
		for _, e := range v.Fpgas {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</fpgas>"...)
	}
	b = xmlenc.Int(b, "<totalFpgaMemoryInMiB>", v.TotalFpgaMemoryInMiB)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetAllowedImagesSettingsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	if v.ImageCriteria != nil {
		b = append(b, "<imageCriterionSet>"...)
		for _, e := range v.ImageCriteria {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</imageCriterionSet>"...)
	}
	b = xmlenc.String(b, "<managedBy>", v.ManagedBy)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetAssociatedIpv6PoolCidrsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Ipv6CidrAssociations != nil {
		b = append(b, "<ipv6CidrAssociationSet>"...)
		for _, e := range v.Ipv6CidrAssociations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6CidrAssociationSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetCapacityReservationUsageResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	b = xmlenc.String(b, "<capacityReservationId>", v.CapacityReservationId)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.Int(b, "<totalInstanceCount>", v.TotalInstanceCount)
	b = xmlenc.Int(b, "<availableInstanceCount>", v.AvailableInstanceCount)
	b = xmlenc.String(b, "<state>", v.State)
	if v.InstanceUsages != nil {
		b = append(b, "<instanceUsageSet>"...)
		for _, e := range v.InstanceUsages {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instanceUsageSet>"...)
	}
	b = xmlenc.Bool(b, "<interruptible>", v.Interruptible)
	if v.InterruptibleCapacityAllocation != nil {
		b = append(b, "<interruptibleCapacityAllocation>"...)
		b = v.InterruptibleCapacityAllocation.AppendXML(b)
		b = append(b, "</interruptibleCapacityAllocation>"...)
	}
	if v.InterruptionInfo != nil {
		b = append(b, "<interruptionInfo>"...)
		b = v.InterruptionInfo.AppendXML(b)
		b = append(b, "</interruptionInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetConsoleOutputResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.Time(b, "<timestamp>", v.Timestamp)
	b = xmlenc.String(b, "<output>", v.Output)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetConsoleScreenshotResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<imageData>", v.ImageData)
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetDefaultCreditSpecificationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceFamilyCreditSpecification != nil {
		b = append(b, "<instanceFamilyCreditSpecification>"...)
		b = v.InstanceFamilyCreditSpecification.AppendXML(b)
		b = append(b, "</instanceFamilyCreditSpecification>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetEbsDefaultKmsKeyIdResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<kmsKeyId>", v.KmsKeyId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetEbsEncryptionByDefaultResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<ebsEncryptionByDefault>", v.EbsEncryptionByDefault)
	b = xmlenc.String(b, "<sseType>", v.SseType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetInstanceMetadataDefaultsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AccountLevel != nil {
		b = append(b, "<accountLevel>"...)
		b = v.AccountLevel.AppendXML(b)
		b = append(b, "</accountLevel>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetInstanceTypesFromInstanceRequirementsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceTypes != nil {
		b = append(b, "<instanceTypeSet>"...)
		for _, e := range v.InstanceTypes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instanceTypeSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetInstanceUefiDataResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<uefiData>", v.UefiData)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetLaunchTemplateDataResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplateData != nil {
		b = append(b, "<launchTemplateData>"...)
		b = v.LaunchTemplateData.AppendXML(b)
		b = append(b, "</launchTemplateData>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetManagedPrefixListAssociationsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PrefixListAssociations != nil {
		b = append(b, "<prefixListAssociationSet>"...)
		for _, e := range v.PrefixListAssociations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</prefixListAssociationSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetManagedPrefixListEntriesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Entries != nil {
		b = append(b, "<entrySet>"...)
		for _, e := range v.Entries {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</entrySet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetPasswordDataResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.Time(b, "<timestamp>", v.Timestamp)
	b = xmlenc.String(b, "<passwordData>", v.PasswordData)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetSecurityGroupsForVpcResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	if v.SecurityGroupForVpcs != nil {
		b = append(b, "<securityGroupForVpcSet>"...)
		for _, e := range v.SecurityGroupForVpcs {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</securityGroupForVpcSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetSerialConsoleAccessStatusResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<serialConsoleAccessEnabled>", v.SerialConsoleAccessEnabled)
	b = xmlenc.String(b, "<managedBy>", v.ManagedBy)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetSnapshotBlockPublicAccessStateResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<managedBy>", v.ManagedBy)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetSubnetCidrReservationsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SubnetIpv4CidrReservations != nil {
		b = append(b, "<subnetIpv4CidrReservationSet>"...)
		for _, e := range v.SubnetIpv4CidrReservations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</subnetIpv4CidrReservationSet>"...)
	}
	if v.SubnetIpv6CidrReservations != nil {
		b = append(b, "<subnetIpv6CidrReservationSet>"...)
		for _, e := range v.SubnetIpv6CidrReservations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</subnetIpv6CidrReservationSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetTransitGatewayAttachmentPropagationsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayAttachmentPropagations != nil {
		b = append(b, "<transitGatewayAttachmentPropagations>"...)
		for _, e := range v.TransitGatewayAttachmentPropagations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</transitGatewayAttachmentPropagations>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetTransitGatewayPrefixListReferencesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayPrefixListReferences != nil {
		b = append(b, "<transitGatewayPrefixListReferenceSet>"...)
		for _, e := range v.TransitGatewayPrefixListReferences {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</transitGatewayPrefixListReferenceSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetTransitGatewayRouteTableAssociationsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Associations != nil {
		b = append(b, "<associations>"...)
		for _, e := range v.Associations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</associations>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetTransitGatewayRouteTablePropagationsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayRouteTablePropagations != nil {
		b = append(b, "<transitGatewayRouteTablePropagations>"...)
		for _, e := range v.TransitGatewayRouteTablePropagations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</transitGatewayRouteTablePropagations>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetVpnConnectionDeviceSampleConfigurationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<vpnConnectionDeviceSampleConfiguration>", v.VpnConnectionDeviceSampleConfiguration)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetVpnConnectionDeviceTypesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpnConnectionDeviceTypes != nil {
		b = append(b, "<vpnConnectionDeviceTypeSet>"...)
		for _, e := range v.VpnConnectionDeviceTypes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</vpnConnectionDeviceTypeSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GpuDeviceInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<name>", v.Name)
	b = xmlenc.String(b, "<manufacturer>", v.Manufacturer)
	b = xmlenc.Int(b, "<count>", v.Count)
	b = xmlenc.Int(b, "<logicalGpuCount>", v.LogicalGpuCount)
	b = xmlenc.Float(b, "<gpuPartitionSize>", v.GpuPartitionSize)
	if v.Workloads != nil {
		b = append(b, "<workloadSet>"...)
		for _, e := range v.Workloads {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</workloadSet>"...)
	}
	if v.MemoryInfo != nil {
		b = append(b, "<memoryInfo>"...)
		b = v.MemoryInfo.AppendXML(b)
		b = append(b, "</memoryInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GpuDeviceMemoryInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<sizeInMiB>", v.SizeInMiB)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GpuInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Gpus != nil {
		b = append(b, "<gpus>"...)
		for _, e := range v.Gpus {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</gpus>"...)
	}
	b = xmlenc.Int(b, "<totalGpuMemoryInMiB>", v.TotalGpuMemoryInMiB)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GroupIdentifier) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HibernationOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<configured>", v.Configured)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Host) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<autoPlacement>", v.AutoPlacement)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	if v.AvailableCapacity != nil {
		b = append(b, "<availableCapacity>"...)
		b = v.AvailableCapacity.AppendXML(b)
		b = append(b, "</availableCapacity>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	b = xmlenc.String(b, "<hostId>", v.HostId)
	if v.HostProperties != nil {
		b = append(b, "<hostProperties>"...)
		b = v.HostProperties.AppendXML(b)
		b = append(b, "</hostProperties>"...)
	}
	b = xmlenc.String(b, "<hostReservationId>", v.HostReservationId)
	if v.Instances != nil {
		b = append(b, "<instances>"...)
		for _, e := range v.Instances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instances>"...)
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.Time(b, "<allocationTime>", v.AllocationTime)
	b = xmlenc.Time(b, "<releaseTime>", v.ReleaseTime)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<hostRecovery>", v.HostRecovery)
	b = xmlenc.String(b, "<allowsMultipleInstanceTypes>", v.AllowsMultipleInstanceTypes)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.Bool(b, "<memberOfServiceLinkedResourceGroup>", v.MemberOfServiceLinkedResourceGroup)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	b = xmlenc.String(b, "<hostMaintenance>", v.HostMaintenance)
	b = xmlenc.String(b, "<assetId>", v.AssetId)
	if v.CpuOptions != nil {
		b = append(b, "<cpuOptions>"...)
		b = v.CpuOptions.AppendXML(b)
		b = append(b, "</cpuOptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostCpuOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<amdSevSnp>", v.AmdSevSnp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostInstance) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *HostProperties) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<cores>", v.Cores)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<instanceFamily>", v.InstanceFamily)
	b = xmlenc.Int(b, "<sockets>", v.Sockets)
	b = xmlenc.Int(b, "<totalVCpus>", v.TotalVCpus)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *IKEVersionsListValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *IamInstanceProfile) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<arn>", v.Arn)
	b = xmlenc.String(b, "<id>", v.Id)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *IamInstanceProfileAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	if v.IamInstanceProfile != nil {
		b = append(b, "<iamInstanceProfile>"...)
		b = v.IamInstanceProfile.AppendXML(b)
		b = append(b, "</iamInstanceProfile>"...)
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.Time(b, "<timestamp>", v.Timestamp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *IamInstanceProfileSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<arn>", v.Arn)
	b = xmlenc.String(b, "<name>", v.Name)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *IcmpTypeCode) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<code>", v.Code)
	b = xmlenc.Int(b, "<type>", v.Type)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Image) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<platformDetails>", v.PlatformDetails)
	b = xmlenc.String(b, "<usageOperation>", v.UsageOperation)
	if v.BlockDeviceMappings != nil {
		b = append(b, "<blockDeviceMapping>"...)
		for _, e := range v.BlockDeviceMappings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</blockDeviceMapping>"...)
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.Bool(b, "<enaSupport>", v.EnaSupport)
	b = xmlenc.String(b, "<hypervisor>", v.Hypervisor)
	b = xmlenc.String(b, "<imageOwnerAlias>", v.ImageOwnerAlias)
	b = xmlenc.String(b, "<name>", v.Name)
	b = xmlenc.String(b, "<rootDeviceName>", v.RootDeviceName)
	b = xmlenc.String(b, "<rootDeviceType>", v.RootDeviceType)
	b = xmlenc.String(b, "<sriovNetSupport>", v.SriovNetSupport)
	if v.StateReason != nil {
		b = append(b, "<stateReason>"...)
		b = v.StateReason.AppendXML(b)
		b = append(b, "</stateReason>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<virtualizationType>", v.VirtualizationType)
	b = xmlenc.String(b, "<bootMode>", v.BootMode)
	b = xmlenc.String(b, "<tpmSupport>", v.TpmSupport)
	b = xmlenc.String(b, "<deprecationTime>", v.DeprecationTime)
	b = xmlenc.String(b, "<imdsSupport>", v.ImdsSupport)
	b = xmlenc.String(b, "<sourceInstanceId>", v.SourceInstanceId)
	b = xmlenc.String(b, "<deregistrationProtection>", v.DeregistrationProtection)
	b = xmlenc.String(b, "<lastLaunchedTime>", v.LastLaunchedTime)
	b = xmlenc.Bool(b, "<imageAllowed>", v.ImageAllowed)
	b = xmlenc.String(b, "<sourceImageId>", v.SourceImageId)
	b = xmlenc.String(b, "<sourceImageRegion>", v.SourceImageRegion)
	b = xmlenc.Bool(b, "<freeTierEligible>", v.FreeTierEligible)
	b = xmlenc.String(b, "<publicSsmParameterName>", v.PublicSsmParameterName)
	if v.ImageWatermarks != nil {
		b = append(b, "<imageWatermarkSet>"...)
		for _, e := range v.ImageWatermarks {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</imageWatermarkSet>"...)
	}
	if v.InstanceTypeSpecification != nil {
		b = append(b, "<instanceTypeSpecification>"...)
		b = v.InstanceTypeSpecification.AppendXML(b)
		b = append(b, "</instanceTypeSpecification>"...)
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<imageLocation>", v.ImageLocation)
	b = xmlenc.String(b, "<imageState>", v.State)
	b = xmlenc.String(b, "<imageOwnerId>", v.OwnerId)
	b = xmlenc.String(b, "<creationDate>", v.CreationDate)
	b = xmlenc.Bool(b, "<isPublic>", v.Public)
	if v.ProductCodes != nil {
		b = append(b, "<productCodes>"...)
		for _, e := range v.ProductCodes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</productCodes>"...)
	}
	b = xmlenc.String(b, "<architecture>", v.Architecture)
	b = xmlenc.String(b, "<imageType>", v.ImageType)
	b = xmlenc.String(b, "<kernelId>", v.KernelId)
	b = xmlenc.String(b, "<ramdiskId>", v.RamdiskId)
	b = xmlenc.String(b, "<platform>", v.Platform)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImageAttribute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Description != nil {
		b = append(b, "<description>"...)
		b = v.Description.AppendXML(b)
		b = append(b, "</description>"...)
	}
	if v.KernelId != nil {
		b = append(b, "<kernel>"...)
		b = v.KernelId.AppendXML(b)
		b = append(b, "</kernel>"...)
	}
	if v.RamdiskId != nil {
		b = append(b, "<ramdisk>"...)
		b = v.RamdiskId.AppendXML(b)
		b = append(b, "</ramdisk>"...)
	}
	if v.SriovNetSupport != nil {
		b = append(b, "<sriovNetSupport>"...)
		b = v.SriovNetSupport.AppendXML(b)
		b = append(b, "</sriovNetSupport>"...)
	}
	if v.BootMode != nil {
		b = append(b, "<bootMode>"...)
		b = v.BootMode.AppendXML(b)
		b = append(b, "</bootMode>"...)
	}
	if v.TpmSupport != nil {
		b = append(b, "<tpmSupport>"...)
		b = v.TpmSupport.AppendXML(b)
		b = append(b, "</tpmSupport>"...)
	}
	if v.UefiData != nil {
		b = append(b, "<uefiData>"...)
		b = v.UefiData.AppendXML(b)
		b = append(b, "</uefiData>"...)
	}
	if v.LastLaunchedTime != nil {
		b = append(b, "<lastLaunchedTime>"...)
		b = v.LastLaunchedTime.AppendXML(b)
		b = append(b, "</lastLaunchedTime>"...)
	}
	if v.ImdsSupport != nil {
		b = append(b, "<imdsSupport>"...)
		b = v.ImdsSupport.AppendXML(b)
		b = append(b, "</imdsSupport>"...)
	}
	if v.DeregistrationProtection != nil {
		b = append(b, "<deregistrationProtection>"...)
		b = v.DeregistrationProtection.AppendXML(b)
		b = append(b, "</deregistrationProtection>"...)
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	if v.LaunchPermissions != nil {
		b = append(b, "<launchPermission>"...)
		for _, e := range v.LaunchPermissions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</launchPermission>"...)
	}
	if v.ProductCodes != nil {
		b = append(b, "<productCodes>"...)
		for _, e := range v.ProductCodes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</productCodes>"...)
	}
	if v.BlockDeviceMappings != nil {
		b = append(b, "<blockDeviceMapping>"...)
		for _, e := range v.BlockDeviceMappings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</blockDeviceMapping>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImageCriterion) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ImageProviders != nil {
		b = append(b, "<imageProviderSet>"...)
		for _, e := range v.ImageProviders {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</imageProviderSet>"...)
	}
	if v.MarketplaceProductCodes != nil {
		b = append(b, "<marketplaceProductCodeSet>"...)
		for _, e := range v.MarketplaceProductCodes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</marketplaceProductCodeSet>"...)
	}
	if v.ImageNames != nil {
		b = append(b, "<imageNameSet>"...)
		for _, e := range v.ImageNames {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</imageNameSet>"...)
	}
	if v.DeprecationTimeCondition != nil {
		b = append(b, "<deprecationTimeCondition>"...)
		b = v.DeprecationTimeCondition.AppendXML(b)
		b = append(b, "</deprecationTimeCondition>"...)
	}
	if v.CreationDateCondition != nil {
		b = append(b, "<creationDateCondition>"...)
		b = v.CreationDateCondition.AppendXML(b)
		b = append(b, "</creationDateCondition>"...)
	}
	if v.ImageWatermarks != nil {
		b = append(b, "<imageWatermarkSet>"...)
		for _, e := range v.ImageWatermarks {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</imageWatermarkSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImageRecycleBinInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<name>", v.Name)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.Time(b, "<recycleBinEnterTime>", v.RecycleBinEnterTime)
	b = xmlenc.Time(b, "<recycleBinExitTime>", v.RecycleBinExitTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImageWatermark) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<watermarkKey>", v.WatermarkKey)
	b = xmlenc.String(b, "<sourceImageRegion>", v.SourceImageRegion)
	b = xmlenc.String(b, "<sourceImageId>", v.SourceImageId)
	b = xmlenc.Time(b, "<sourceImageCreationTime>", v.SourceImageCreationTime)
	b = xmlenc.Time(b, "<watermarkCreationTime>", v.WatermarkCreationTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImageWatermarkFilterResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<watermarkKey>", v.WatermarkKey)
	b = xmlenc.String(b, "<sourceImageRegion>", v.SourceImageRegion)
	b = xmlenc.Int(b, "<maximumDaysSinceSourceImageCreated>", v.MaximumDaysSinceSourceImageCreated)
	b = xmlenc.Int(b, "<maximumDaysSinceWatermarkCreated>", v.MaximumDaysSinceWatermarkCreated)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImportClientVpnClientCertificateRevocationListResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImportImageLicenseConfigurationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<licenseConfigurationArn>", v.LicenseConfigurationArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImportImageResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<architecture>", v.Architecture)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.Bool(b, "<encrypted>", v.Encrypted)
	b = xmlenc.String(b, "<hypervisor>", v.Hypervisor)
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<importTaskId>", v.ImportTaskId)
	b = xmlenc.String(b, "<kmsKeyId>", v.KmsKeyId)
	b = xmlenc.String(b, "<licenseType>", v.LicenseType)
	b = xmlenc.String(b, "<platform>", v.Platform)
	b = xmlenc.String(b, "<progress>", v.Progress)
	if v.SnapshotDetails != nil {
		b = append(b, "<snapshotDetailSet>"...)
		for _, e := range v.SnapshotDetails {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</snapshotDetailSet>"...)
	}
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	if v.LicenseSpecifications != nil {
		b = append(b, "<licenseSpecifications>"...)
		for _, e := range v.LicenseSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</licenseSpecifications>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<usageOperation>", v.UsageOperation)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImportImageTask) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<architecture>", v.Architecture)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.Bool(b, "<encrypted>", v.Encrypted)
	b = xmlenc.String(b, "<hypervisor>", v.Hypervisor)
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<importTaskId>", v.ImportTaskId)
	b = xmlenc.String(b, "<kmsKeyId>", v.KmsKeyId)
	b = xmlenc.String(b, "<licenseType>", v.LicenseType)
	b = xmlenc.String(b, "<platform>", v.Platform)
	b = xmlenc.String(b, "<progress>", v.Progress)
	if v.SnapshotDetails != nil {
		b = append(b, "<snapshotDetailSet>"...)
		for _, e := range v.SnapshotDetails {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</snapshotDetailSet>"...)
	}
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	if v.LicenseSpecifications != nil {
		b = append(b, "<licenseSpecifications>"...)
		for _, e := range v.LicenseSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</licenseSpecifications>"...)
	}
	b = xmlenc.String(b, "<usageOperation>", v.UsageOperation)
	b = xmlenc.String(b, "<bootMode>", v.BootMode)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImportKeyPairResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<keyFingerprint>", v.KeyFingerprint)
	b = xmlenc.String(b, "<keyName>", v.KeyName)
	b = xmlenc.String(b, "<keyPairId>", v.KeyPairId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImportSnapshotResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<importTaskId>", v.ImportTaskId)
	if v.SnapshotTaskDetail != nil {
		b = append(b, "<snapshotTaskDetail>"...)
		b = v.SnapshotTaskDetail.AppendXML(b)
		b = append(b, "</snapshotTaskDetail>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ImportSnapshotTask) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<importTaskId>", v.ImportTaskId)
	if v.SnapshotTaskDetail != nil {
		b = append(b, "<snapshotTaskDetail>"...)
		b = v.SnapshotTaskDetail.AppendXML(b)
		b = append(b, "</snapshotTaskDetail>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InferenceAcceleratorInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Accelerators != nil {
		b = append(b, "<accelerators>"...)
		for _, e := range v.Accelerators {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</accelerators>"...)
	}
	b = xmlenc.Int(b, "<totalInferenceMemoryInMiB>", v.TotalInferenceMemoryInMiB)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InferenceDeviceInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<count>", v.Count)
	b = xmlenc.String(b, "<name>", v.Name)
	b = xmlenc.String(b, "<manufacturer>", v.Manufacturer)
	if v.MemoryInfo != nil {
		b = append(b, "<memoryInfo>"...)
		b = v.MemoryInfo.AppendXML(b)
		b = append(b, "</memoryInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InferenceDeviceMemoryInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<sizeInMiB>", v.SizeInMiB)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InitializationStatusDetails) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<initializationType>", v.InitializationType)
	b = xmlenc.Int(b, "<progress>", v.Progress)
	b = xmlenc.Int(b, "<estimatedTimeToCompleteInSeconds>", v.EstimatedTimeToCompleteInSeconds)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Instance) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<architecture>", v.Architecture)
	if v.BlockDeviceMappings != nil {
		b = append(b, "<blockDeviceMapping>"...)
		for _, e := range v.BlockDeviceMappings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</blockDeviceMapping>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	b = xmlenc.Bool(b, "<ebsOptimized>", v.EbsOptimized)
	b = xmlenc.Bool(b, "<enaSupport>", v.EnaSupport)
	b = xmlenc.String(b, "<hypervisor>", v.Hypervisor)
	if v.IamInstanceProfile != nil {
		b = append(b, "<iamInstanceProfile>"...)
		b = v.IamInstanceProfile.AppendXML(b)
		b = append(b, "</iamInstanceProfile>"...)
	}
	b = xmlenc.String(b, "<instanceLifecycle>", v.InstanceLifecycle)
	if v.ElasticGpuAssociations != nil {
		b = append(b, "<elasticGpuAssociationSet>"...)
		for _, e := range v.ElasticGpuAssociations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</elasticGpuAssociationSet>"...)
	}
	if v.ElasticInferenceAcceleratorAssociations != nil {
		b = append(b, "<elasticInferenceAcceleratorAssociationSet>"...)
		for _, e := range v.ElasticInferenceAcceleratorAssociations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</elasticInferenceAcceleratorAssociationSet>"...)
	}
	if v.NetworkInterfaces != nil {
		b = append(b, "<networkInterfaceSet>"...)
		for _, e := range v.NetworkInterfaces {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</networkInterfaceSet>"...)
	}
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	b = xmlenc.String(b, "<rootDeviceName>", v.RootDeviceName)
	b = xmlenc.String(b, "<rootDeviceType>", v.RootDeviceType)
	if v.SecurityGroups != nil {
		b = append(b, "<groupSet>"...)
		for _, e := range v.SecurityGroups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</groupSet>"...)
	}
	b = xmlenc.Bool(b, "<sourceDestCheck>", v.SourceDestCheck)
	b = xmlenc.String(b, "<spotInstanceRequestId>", v.SpotInstanceRequestId)
	b = xmlenc.String(b, "<sriovNetSupport>", v.SriovNetSupport)
	if v.StateReason != nil {
		b = append(b, "<stateReason>"...)
		b = v.StateReason.AppendXML(b)
		b = append(b, "</stateReason>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<virtualizationType>", v.VirtualizationType)
	if v.CpuOptions != nil {
		b = append(b, "<cpuOptions>"...)
		b = v.CpuOptions.AppendXML(b)
		b = append(b, "</cpuOptions>"...)
	}
	b = xmlenc.String(b, "<capacityBlockId>", v.CapacityBlockId)
	b = xmlenc.String(b, "<capacityReservationId>", v.CapacityReservationId)
	if v.CapacityReservationSpecification != nil {
		b = append(b, "<capacityReservationSpecification>"...)
		b = v.CapacityReservationSpecification.AppendXML(b)
		b = append(b, "</capacityReservationSpecification>"...)
	}
	if v.HibernationOptions != nil {
		b = append(b, "<hibernationOptions>"...)
		b = v.HibernationOptions.AppendXML(b)
		b = append(b, "</hibernationOptions>"...)
	}
	if v.Licenses != nil {
		b = append(b, "<licenseSet>"...)
		for _, e := range v.Licenses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</licenseSet>"...)
	}
	if v.MetadataOptions != nil {
		b = append(b, "<metadataOptions>"...)
		b = v.MetadataOptions.AppendXML(b)
		b = append(b, "</metadataOptions>"...)
	}
	if v.EnclaveOptions != nil {
		b = append(b, "<enclaveOptions>"...)
		b = v.EnclaveOptions.AppendXML(b)
		b = append(b, "</enclaveOptions>"...)
	}
	b = xmlenc.String(b, "<bootMode>", v.BootMode)
	b = xmlenc.String(b, "<platformDetails>", v.PlatformDetails)
	b = xmlenc.String(b, "<usageOperation>", v.UsageOperation)
	b = xmlenc.Time(b, "<usageOperationUpdateTime>", v.UsageOperationUpdateTime)
	if v.PrivateDnsNameOptions != nil {
		b = append(b, "<privateDnsNameOptions>"...)
		b = v.PrivateDnsNameOptions.AppendXML(b)
		b = append(b, "</privateDnsNameOptions>"...)
	}
	b = xmlenc.String(b, "<ipv6Address>", v.Ipv6Address)
	b = xmlenc.String(b, "<tpmSupport>", v.TpmSupport)
	if v.MaintenanceOptions != nil {
		b = append(b, "<maintenanceOptions>"...)
		b = v.MaintenanceOptions.AppendXML(b)
		b = append(b, "</maintenanceOptions>"...)
	}
	b = xmlenc.String(b, "<currentInstanceBootMode>", v.CurrentInstanceBootMode)
	if v.NetworkPerformanceOptions != nil {
		b = append(b, "<networkPerformanceOptions>"...)
		b = v.NetworkPerformanceOptions.AppendXML(b)
		b = append(b, "</networkPerformanceOptions>"...)
	}
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	if v.SecondaryInterfaces != nil {
		b = append(b, "<secondaryInterfaceSet>"...)
		for _, e := range v.SecondaryInterfaces {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</secondaryInterfaceSet>"...)
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	if v.State != nil {
		b = append(b, "<instanceState>"...)
		b = v.State.AppendXML(b)
		b = append(b, "</instanceState>"...)
	}
	b = xmlenc.String(b, "<privateDnsName>", v.PrivateDnsName)
	b = xmlenc.String(b, "<dnsName>", v.PublicDnsName)
	b = xmlenc.String(b, "<reason>", v.StateTransitionReason)
	b = xmlenc.String(b, "<keyName>", v.KeyName)
	b = xmlenc.Int(b, "<amiLaunchIndex>", v.AmiLaunchIndex)
	if v.ProductCodes != nil {
		b = append(b, "<productCodes>"...)
		for _, e := range v.ProductCodes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</productCodes>"...)
	}
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.Time(b, "<launchTime>", v.LaunchTime)
	if v.Placement != nil {
		b = append(b, "<placement>"...)
		b = v.Placement.AppendXML(b)
		b = append(b, "</placement>"...)
	}
	b = xmlenc.String(b, "<kernelId>", v.KernelId)
	b = xmlenc.String(b, "<ramdiskId>", v.RamdiskId)
	b = xmlenc.String(b, "<platform>", v.Platform)
	if v.Monitoring != nil {
		b = append(b, "<monitoring>"...)
		b = v.Monitoring.AppendXML(b)
		b = append(b, "</monitoring>"...)
	}
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	b = xmlenc.String(b, "<ipAddress>", v.PublicIpAddress)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceAttachmentEnaSrdSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enaSrdEnabled>", v.EnaSrdEnabled)
	if v.EnaSrdUdpSpecification != nil {
		b = append(b, "<enaSrdUdpSpecification>"...)
		b = v.EnaSrdUdpSpecification.AppendXML(b)
		b = append(b, "</enaSrdUdpSpecification>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceAttachmentEnaSrdUdpSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enaSrdUdpEnabled>", v.EnaSrdUdpEnabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceAttribute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.BlockDeviceMappings != nil {
		b = append(b, "<blockDeviceMapping>"...)
		for _, e := range v.BlockDeviceMappings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</blockDeviceMapping>"...)
	}
	if v.DisableApiTermination != nil {
		b = append(b, "<disableApiTermination>"...)
		b = v.DisableApiTermination.AppendXML(b)
		b = append(b, "</disableApiTermination>"...)
	}
	if v.EnaSupport != nil {
		b = append(b, "<enaSupport>"...)
		b = v.EnaSupport.AppendXML(b)
		b = append(b, "</enaSupport>"...)
	}
	if v.EnclaveOptions != nil {
		b = append(b, "<enclaveOptions>"...)
		b = v.EnclaveOptions.AppendXML(b)
		b = append(b, "</enclaveOptions>"...)
	}
	if v.EbsOptimized != nil {
		b = append(b, "<ebsOptimized>"...)
		b = v.EbsOptimized.AppendXML(b)
		b = append(b, "</ebsOptimized>"...)
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	if v.InstanceInitiatedShutdownBehavior != nil {
		b = append(b, "<instanceInitiatedShutdownBehavior>"...)
		b = v.InstanceInitiatedShutdownBehavior.AppendXML(b)
		b = append(b, "</instanceInitiatedShutdownBehavior>"...)
	}
	if v.InstanceType != nil {
		b = append(b, "<instanceType>"...)
		b = v.InstanceType.AppendXML(b)
		b = append(b, "</instanceType>"...)
	}
	if v.KernelId != nil {
		b = append(b, "<kernel>"...)
		b = v.KernelId.AppendXML(b)
		b = append(b, "</kernel>"...)
	}
	if v.ProductCodes != nil {
		b = append(b, "<productCodes>"...)
		for _, e := range v.ProductCodes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</productCodes>"...)
	}
	if v.RamdiskId != nil {
		b = append(b, "<ramdisk>"...)
		b = v.RamdiskId.AppendXML(b)
		b = append(b, "</ramdisk>"...)
	}
	if v.RootDeviceName != nil {
		b = append(b, "<rootDeviceName>"...)
		b = v.RootDeviceName.AppendXML(b)
		b = append(b, "</rootDeviceName>"...)
	}
	if v.SourceDestCheck != nil {
		b = append(b, "<sourceDestCheck>"...)
		b = v.SourceDestCheck.AppendXML(b)
		b = append(b, "</sourceDestCheck>"...)
	}
	if v.SriovNetSupport != nil {
		b = append(b, "<sriovNetSupport>"...)
		b = v.SriovNetSupport.AppendXML(b)
		b = append(b, "</sriovNetSupport>"...)
	}
	if v.UserData != nil {
		b = append(b, "<userData>"...)
		b = v.UserData.AppendXML(b)
		b = append(b, "</userData>"...)
	}
	if v.DisableApiStop != nil {
		b = append(b, "<disableApiStop>"...)
		b = v.DisableApiStop.AppendXML(b)
		b = append(b, "</disableApiStop>"...)
	}
	if v.Groups != nil {
		b = append(b, "<groupSet>"...)
		for _, e := range v.Groups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</groupSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceBlockDeviceMapping) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<deviceName>", v.DeviceName)
	if v.Ebs != nil {
		b = append(b, "<ebs>"...)
		b = v.Ebs.AppendXML(b)
		b = append(b, "</ebs>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceCapacity) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<availableCapacity>", v.AvailableCapacity)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.Int(b, "<totalCapacity>", v.TotalCapacity)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceConnectEndpointDnsNames) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<dnsName>", v.DnsName)
	b = xmlenc.String(b, "<fipsDnsName>", v.FipsDnsName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceConnectEndpointPublicDnsNames) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Ipv4 != nil {
		b = append(b, "<ipv4>"...)
		b = v.Ipv4.AppendXML(b)
		b = append(b, "</ipv4>"...)
	}
	if v.Dualstack != nil {
		b = append(b, "<dualstack>"...)
		b = v.Dualstack.AppendXML(b)
		b = append(b, "</dualstack>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceCreditSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<cpuCredits>", v.CpuCredits)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceFamilyCreditSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceFamily>", v.InstanceFamily)
	b = xmlenc.String(b, "<cpuCredits>", v.CpuCredits)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceIpv4Prefix) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ipv4Prefix>", v.Ipv4Prefix)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceIpv6Address) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ipv6Address>", v.Ipv6Address)
	b = xmlenc.Bool(b, "<isPrimaryIpv6>", v.IsPrimaryIpv6)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceIpv6Prefix) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ipv6Prefix>", v.Ipv6Prefix)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceMaintenanceOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<autoRecovery>", v.AutoRecovery)
	b = xmlenc.String(b, "<rebootMigration>", v.RebootMigration)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceMetadataDefaultsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<httpTokens>", v.HttpTokens)
	b = xmlenc.Int(b, "<httpPutResponseHopLimit>", v.HttpPutResponseHopLimit)
	b = xmlenc.String(b, "<httpEndpoint>", v.HttpEndpoint)
	b = xmlenc.String(b, "<instanceMetadataTags>", v.InstanceMetadataTags)
	b = xmlenc.String(b, "<managedBy>", v.ManagedBy)
	b = xmlenc.String(b, "<managedExceptionMessage>", v.ManagedExceptionMessage)
	b = xmlenc.String(b, "<httpTokensEnforced>", v.HttpTokensEnforced)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceMetadataOptionsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<httpTokens>", v.HttpTokens)
	b = xmlenc.Int(b, "<httpPutResponseHopLimit>", v.HttpPutResponseHopLimit)
	b = xmlenc.String(b, "<httpEndpoint>", v.HttpEndpoint)
	b = xmlenc.String(b, "<httpProtocolIpv6>", v.HttpProtocolIpv6)
	b = xmlenc.String(b, "<instanceMetadataTags>", v.InstanceMetadataTags)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceMonitoring) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	if v.Monitoring != nil {
		b = append(b, "<monitoring>"...)
		b = v.Monitoring.AppendXML(b)
		b = append(b, "</monitoring>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceNetworkInterface) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Association != nil {
		b = append(b, "<association>"...)
		b = v.Association.AppendXML(b)
		b = append(b, "</association>"...)
	}
	if v.Attachment != nil {
		b = append(b, "<attachment>"...)
		b = v.Attachment.AppendXML(b)
		b = append(b, "</attachment>"...)
	}
	b = xmlenc.String(b, "<description>", v.Description)
	if v.Groups != nil {
		b = append(b, "<groupSet>"...)
		for _, e := range v.Groups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</groupSet>"...)
	}
	if v.Ipv6Addresses != nil {
		b = append(b, "<ipv6AddressesSet>"...)
		for _, e := range v.Ipv6Addresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6AddressesSet>"...)
	}
	b = xmlenc.String(b, "<macAddress>", v.MacAddress)
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<privateDnsName>", v.PrivateDnsName)
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	if v.PrivateIpAddresses != nil {
		b = append(b, "<privateIpAddressesSet>"...)
		for _, e := range v.PrivateIpAddresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</privateIpAddressesSet>"...)
	}
	b = xmlenc.Bool(b, "<sourceDestCheck>", v.SourceDestCheck)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<interfaceType>", v.InterfaceType)
	if v.Ipv4Prefixes != nil {
		b = append(b, "<ipv4PrefixSet>"...)
		for _, e := range v.Ipv4Prefixes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv4PrefixSet>"...)
	}
	if v.Ipv6Prefixes != nil {
		b = append(b, "<ipv6PrefixSet>"...)
		for _, e := range v.Ipv6Prefixes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6PrefixSet>"...)
	}
	if v.ConnectionTrackingConfiguration != nil {
		b = append(b, "<connectionTrackingConfiguration>"...)
		b = v.ConnectionTrackingConfiguration.AppendXML(b)
		b = append(b, "</connectionTrackingConfiguration>"...)
	}
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceNetworkInterfaceAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<carrierIp>", v.CarrierIp)
	b = xmlenc.String(b, "<customerOwnedIp>", v.CustomerOwnedIp)
	b = xmlenc.String(b, "<ipOwnerId>", v.IpOwnerId)
	b = xmlenc.String(b, "<publicDnsName>", v.PublicDnsName)
	b = xmlenc.String(b, "<publicIp>", v.PublicIp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceNetworkInterfaceAttachment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<attachTime>", v.AttachTime)
	b = xmlenc.String(b, "<attachmentId>", v.AttachmentId)
	b = xmlenc.Bool(b, "<deleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.Int(b, "<deviceIndex>", v.DeviceIndex)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.Int(b, "<networkCardIndex>", v.NetworkCardIndex)
	if v.EnaSrdSpecification != nil {
		b = append(b, "<enaSrdSpecification>"...)
		b = v.EnaSrdSpecification.AppendXML(b)
		b = append(b, "</enaSrdSpecification>"...)
	}
	b = xmlenc.Int(b, "<enaQueueCount>", v.EnaQueueCount)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceNetworkInterfaceSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<associatePublicIpAddress>", v.AssociatePublicIpAddress)
	b = xmlenc.Bool(b, "<deleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.Int(b, "<deviceIndex>", v.DeviceIndex)
	if v.Groups != nil {
		b = append(b, "<SecurityGroupId>"...)
		for _, e := range v.Groups {
			b = xmlenc.Text(b, "<SecurityGroupId>", e)
		}
		b = append(b, "</SecurityGroupId>"...)
	}
	b = xmlenc.Int(b, "<ipv6AddressCount>", v.Ipv6AddressCount)
	if v.Ipv6Addresses != nil {
		b = append(b, "<ipv6AddressesSet>"...)
		for _, e := range v.Ipv6Addresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6AddressesSet>"...)
	}
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	if v.PrivateIpAddresses != nil {
		b = append(b, "<privateIpAddressesSet>"...)
		for _, e := range v.PrivateIpAddresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</privateIpAddressesSet>"...)
	}
	b = xmlenc.Int(b, "<secondaryPrivateIpAddressCount>", v.SecondaryPrivateIpAddressCount)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.Bool(b, "<AssociateCarrierIpAddress>", v.AssociateCarrierIpAddress)
	b = xmlenc.String(b, "<InterfaceType>", v.InterfaceType)
	b = xmlenc.Int(b, "<NetworkCardIndex>", v.NetworkCardIndex)
	if v.Ipv4Prefixes != nil {
		b = append(b, "<Ipv4Prefix>"...)
		for _, e := range v.Ipv4Prefixes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</Ipv4Prefix>"...)
	}
	b = xmlenc.Int(b, "<Ipv4PrefixCount>", v.Ipv4PrefixCount)
	if v.Ipv6Prefixes != nil {
		b = append(b, "<Ipv6Prefix>"...)
		for _, e := range v.Ipv6Prefixes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</Ipv6Prefix>"...)
	}
	b = xmlenc.Int(b, "<Ipv6PrefixCount>", v.Ipv6PrefixCount)
	b = xmlenc.Bool(b, "<PrimaryIpv6>", v.PrimaryIpv6)
	if v.EnaSrdSpecification != nil {
		b = append(b, "<EnaSrdSpecification>"...)
		b = v.EnaSrdSpecification.AppendXML(b)
		b = append(b, "</EnaSrdSpecification>"...)
	}
	if v.ConnectionTrackingSpecification != nil {
		b = append(b, "<ConnectionTrackingSpecification>"...)
		b = v.ConnectionTrackingSpecification.AppendXML(b)
		b = append(b, "</ConnectionTrackingSpecification>"...)
	}
	b = xmlenc.Int(b, "<EnaQueueCount>", v.EnaQueueCount)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceNetworkPerformanceOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<bandwidthWeighting>", v.BandwidthWeighting)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstancePrivateIpAddress) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Association != nil {
		b = append(b, "<association>"...)
		b = v.Association.AppendXML(b)
		b = append(b, "</association>"...)
	}
	b = xmlenc.Bool(b, "<primary>", v.Primary)
	b = xmlenc.String(b, "<privateDnsName>", v.PrivateDnsName)
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceRequirements) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VCpuCount != nil {
		b = append(b, "<vCpuCount>"...)
		b = v.VCpuCount.AppendXML(b)
		b = append(b, "</vCpuCount>"...)
	}
	if v.MemoryMiB != nil {
		b = append(b, "<memoryMiB>"...)
		b = v.MemoryMiB.AppendXML(b)
		b = append(b, "</memoryMiB>"...)
	}
	if v.CpuManufacturers != nil {
		b = append(b, "<cpuManufacturerSet>"...)
		for _, e := range v.CpuManufacturers {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</cpuManufacturerSet>"...)
	}
	if v.MemoryGiBPerVCpu != nil {
		b = append(b, "<memoryGiBPerVCpu>"...)
		b = v.MemoryGiBPerVCpu.AppendXML(b)
		b = append(b, "</memoryGiBPerVCpu>"...)
	}
	if v.ExcludedInstanceTypes != nil {
		b = append(b, "<excludedInstanceTypeSet>"...)
		for _, e := range v.ExcludedInstanceTypes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</excludedInstanceTypeSet>"...)
	}
	if v.InstanceGenerations != nil {
		b = append(b, "<instanceGenerationSet>"...)
		for _, e := range v.InstanceGenerations {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</instanceGenerationSet>"...)
	}
	b = xmlenc.Int(b, "<spotMaxPricePercentageOverLowestPrice>", v.SpotMaxPricePercentageOverLowestPrice)
	b = xmlenc.Int(b, "<onDemandMaxPricePercentageOverLowestPrice>", v.OnDemandMaxPricePercentageOverLowestPrice)
	b = xmlenc.String(b, "<bareMetal>", v.BareMetal)
	b = xmlenc.String(b, "<burstablePerformance>", v.BurstablePerformance)
	b = xmlenc.Bool(b, "<requireHibernateSupport>", v.RequireHibernateSupport)
	if v.NetworkInterfaceCount != nil {
		b = append(b, "<networkInterfaceCount>"...)
		b = v.NetworkInterfaceCount.AppendXML(b)
		b = append(b, "</networkInterfaceCount>"...)
	}
	b = xmlenc.String(b, "<localStorage>", v.LocalStorage)
	if v.LocalStorageTypes != nil {
		b = append(b, "<localStorageTypeSet>"...)
		for _, e := range v.LocalStorageTypes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</localStorageTypeSet>"...)
	}
	if v.TotalLocalStorageGB != nil {
		b = append(b, "<totalLocalStorageGB>"...)
		b = v.TotalLocalStorageGB.AppendXML(b)
		b = append(b, "</totalLocalStorageGB>"...)
	}
	if v.BaselineEbsBandwidthMbps != nil {
		b = append(b, "<baselineEbsBandwidthMbps>"...)
		b = v.BaselineEbsBandwidthMbps.AppendXML(b)
		b = append(b, "</baselineEbsBandwidthMbps>"...)
	}
	if v.AcceleratorTypes != nil {
		b = append(b, "<acceleratorTypeSet>"...)
		for _, e := range v.AcceleratorTypes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</acceleratorTypeSet>"...)
	}
	if v.AcceleratorCount != nil {
		b = append(b, "<acceleratorCount>"...)
		b = v.AcceleratorCount.AppendXML(b)
		b = append(b, "</acceleratorCount>"...)
	}
	if v.AcceleratorManufacturers != nil {
		b = append(b, "<acceleratorManufacturerSet>"...)
		for _, e := range v.AcceleratorManufacturers {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</acceleratorManufacturerSet>"...)
	}
	if v.AcceleratorNames != nil {
		b = append(b, "<acceleratorNameSet>"...)
		for _, e := range v.AcceleratorNames {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</acceleratorNameSet>"...)
	}
	if v.AcceleratorTotalMemoryMiB != nil {
		b = append(b, "<acceleratorTotalMemoryMiB>"...)
		b = v.AcceleratorTotalMemoryMiB.AppendXML(b)
		b = append(b, "</acceleratorTotalMemoryMiB>"...)
	}
	if v.NetworkBandwidthGbps != nil {
		b = append(b, "<networkBandwidthGbps>"...)
		b = v.NetworkBandwidthGbps.AppendXML(b)
		b = append(b, "</networkBandwidthGbps>"...)
	}
	if v.AllowedInstanceTypes != nil {
		b = append(b, "<allowedInstanceTypeSet>"...)
		for _, e := range v.AllowedInstanceTypes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</allowedInstanceTypeSet>"...)
	}
	b = xmlenc.Int(b, "<maxSpotPriceAsPercentageOfOptimalOnDemandPrice>", v.MaxSpotPriceAsPercentageOfOptimalOnDemandPrice)
	if v.BaselinePerformanceFactors != nil {
		b = append(b, "<baselinePerformanceFactors>"...)
		b = v.BaselinePerformanceFactors.AppendXML(b)
		b = append(b, "</baselinePerformanceFactors>"...)
	}
	b = xmlenc.Bool(b, "<requireEncryptionInTransit>", v.RequireEncryptionInTransit)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceSecondaryInterface) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attachment != nil {
		b = append(b, "<attachment>"...)
		b = v.Attachment.AppendXML(b)
		b = append(b, "</attachment>"...)
	}
	b = xmlenc.String(b, "<macAddress>", v.MacAddress)
	b = xmlenc.String(b, "<secondaryInterfaceId>", v.SecondaryInterfaceId)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	if v.PrivateIpAddresses != nil {
		b = append(b, "<privateIpAddressSet>"...)
		for _, e := range v.PrivateIpAddresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</privateIpAddressSet>"...)
	}
	b = xmlenc.Bool(b, "<sourceDestCheck>", v.SourceDestCheck)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<secondarySubnetId>", v.SecondarySubnetId)
	b = xmlenc.String(b, "<secondaryNetworkId>", v.SecondaryNetworkId)
	b = xmlenc.String(b, "<interfaceType>", v.InterfaceType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceSecondaryInterfaceAttachment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<attachTime>", v.AttachTime)
	b = xmlenc.String(b, "<attachmentId>", v.AttachmentId)
	b = xmlenc.Bool(b, "<deleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.Int(b, "<deviceIndex>", v.DeviceIndex)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.Int(b, "<networkCardIndex>", v.NetworkCardIndex)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceSecondaryInterfacePrivateIpAddress) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceState) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<code>", v.Code)
	b = xmlenc.String(b, "<name>", v.Name)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceStateChange) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	if v.CurrentState != nil {
		b = append(b, "<currentState>"...)
		b = v.CurrentState.AppendXML(b)
		b = append(b, "</currentState>"...)
	}
	if v.PreviousState != nil {
		b = append(b, "<previousState>"...)
		b = v.PreviousState.AppendXML(b)
		b = append(b, "</previousState>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	if v.Events != nil {
		b = append(b, "<eventsSet>"...)
		for _, e := range v.Events {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</eventsSet>"...)
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	if v.InstanceState != nil {
		b = append(b, "<instanceState>"...)
		b = v.InstanceState.AppendXML(b)
		b = append(b, "</instanceState>"...)
	}
	if v.InstanceStatus != nil {
		b = append(b, "<instanceStatus>"...)
		b = v.InstanceStatus.AppendXML(b)
		b = append(b, "</instanceStatus>"...)
	}
	if v.SystemStatus != nil {
		b = append(b, "<systemStatus>"...)
		b = v.SystemStatus.AppendXML(b)
		b = append(b, "</systemStatus>"...)
	}
	if v.AttachedEbsStatus != nil {
		b = append(b, "<attachedEbsStatus>"...)
		b = v.AttachedEbsStatus.AppendXML(b)
		b = append(b, "</attachedEbsStatus>"...)
	}
	if v.ApplicationStatus != nil {
		b = append(b, "<applicationStatus>"...)
		b = v.ApplicationStatus.AppendXML(b)
		b = append(b, "</applicationStatus>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceStatusDetails) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<impairedSince>", v.ImpairedSince)
	b = xmlenc.String(b, "<name>", v.Name)
	b = xmlenc.String(b, "<status>", v.Status)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceStatusEvent) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceEventId>", v.InstanceEventId)
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.Time(b, "<notAfter>", v.NotAfter)
	b = xmlenc.Time(b, "<notBefore>", v.NotBefore)
	b = xmlenc.Time(b, "<notBeforeDeadline>", v.NotBeforeDeadline)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceStatusSummary) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Details != nil {
		b = append(b, "<details>"...)
		for _, e := range v.Details {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</details>"...)
	}
	b = xmlenc.String(b, "<status>", v.Status)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceStorageInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<totalSizeInGB>", v.TotalSizeInGB)
	if v.Disks != nil {
		b = append(b, "<disks>"...)
		for _, e := range v.Disks {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</disks>"...)
	}
	b = xmlenc.String(b, "<nvmeSupport>", v.NvmeSupport)
	b = xmlenc.String(b, "<encryptionSupport>", v.EncryptionSupport)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceTopology) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	if v.NetworkNodes != nil {
		b = append(b, "<networkNodeSet>"...)
		for _, e := range v.NetworkNodes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</networkNodeSet>"...)
	}
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<zoneId>", v.ZoneId)
	b = xmlenc.String(b, "<capacityBlockId>", v.CapacityBlockId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceTypeInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.Bool(b, "<currentGeneration>", v.CurrentGeneration)
	b = xmlenc.Bool(b, "<freeTierEligible>", v.FreeTierEligible)
	if v.SupportedUsageClasses != nil {
		b = append(b, "<supportedUsageClasses>"...)
		for _, e := range v.SupportedUsageClasses {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</supportedUsageClasses>"...)
	}
	if v.SupportedRootDeviceTypes != nil {
		b = append(b, "<supportedRootDeviceTypes>"...)
		for _, e := range v.SupportedRootDeviceTypes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</supportedRootDeviceTypes>"...)
	}
	if v.SupportedVirtualizationTypes != nil {
		b = append(b, "<supportedVirtualizationTypes>"...)
		for _, e := range v.SupportedVirtualizationTypes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</supportedVirtualizationTypes>"...)
	}
	b = xmlenc.Bool(b, "<bareMetal>", v.BareMetal)
	b = xmlenc.String(b, "<hypervisor>", v.Hypervisor)
	if v.ProcessorInfo != nil {
		b = append(b, "<processorInfo>"...)
		b = v.ProcessorInfo.AppendXML(b)
		b = append(b, "</processorInfo>"...)
	}
	if v.VCpuInfo != nil {
		b = append(b, "<vCpuInfo>"...)
		b = v.VCpuInfo.AppendXML(b)
		b = append(b, "</vCpuInfo>"...)
	}
	if v.MemoryInfo != nil {
		b = append(b, "<memoryInfo>"...)
		b = v.MemoryInfo.AppendXML(b)
		b = append(b, "</memoryInfo>"...)
	}
	b = xmlenc.Bool(b, "<instanceStorageSupported>", v.InstanceStorageSupported)
	if v.InstanceStorageInfo != nil {
		b = append(b, "<instanceStorageInfo>"...)
		b = v.InstanceStorageInfo.AppendXML(b)
		b = append(b, "</instanceStorageInfo>"...)
	}
	if v.EbsInfo != nil {
		b = append(b, "<ebsInfo>"...)
		b = v.EbsInfo.AppendXML(b)
		b = append(b, "</ebsInfo>"...)
	}
	if v.NetworkInfo != nil {
		b = append(b, "<networkInfo>"...)
		b = v.NetworkInfo.AppendXML(b)
		b = append(b, "</networkInfo>"...)
	}
	if v.GpuInfo != nil {
		b = append(b, "<gpuInfo>"...)
		b = v.GpuInfo.AppendXML(b)
		b = append(b, "</gpuInfo>"...)
	}
	if v.FpgaInfo != nil {
		b = append(b, "<fpgaInfo>"...)
		b = v.FpgaInfo.AppendXML(b)
		b = append(b, "</fpgaInfo>"...)
	}
	if v.PlacementGroupInfo != nil {
		b = append(b, "<placementGroupInfo>"...)
		b = v.PlacementGroupInfo.AppendXML(b)
		b = append(b, "</placementGroupInfo>"...)
	}
	if v.InferenceAcceleratorInfo != nil {
		b = append(b, "<inferenceAcceleratorInfo>"...)
		b = v.InferenceAcceleratorInfo.AppendXML(b)
		b = append(b, "</inferenceAcceleratorInfo>"...)
	}
	b = xmlenc.Bool(b, "<hibernationSupported>", v.HibernationSupported)
	b = xmlenc.Bool(b, "<burstablePerformanceSupported>", v.BurstablePerformanceSupported)
	b = xmlenc.Bool(b, "<dedicatedHostsSupported>", v.DedicatedHostsSupported)
	b = xmlenc.Bool(b, "<autoRecoverySupported>", v.AutoRecoverySupported)
	if v.SupportedBootModes != nil {
		b = append(b, "<supportedBootModes>"...)
		for _, e := range v.SupportedBootModes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</supportedBootModes>"...)
	}
	b = xmlenc.String(b, "<nitroEnclavesSupport>", v.NitroEnclavesSupport)
	b = xmlenc.String(b, "<nitroTpmSupport>", v.NitroTpmSupport)
	if v.NitroTpmInfo != nil {
		b = append(b, "<nitroTpmInfo>"...)
		b = v.NitroTpmInfo.AppendXML(b)
		b = append(b, "</nitroTpmInfo>"...)
	}
	if v.MediaAcceleratorInfo != nil {
		b = append(b, "<mediaAcceleratorInfo>"...)
		b = v.MediaAcceleratorInfo.AppendXML(b)
		b = append(b, "</mediaAcceleratorInfo>"...)
	}
	if v.NeuronInfo != nil {
		b = append(b, "<neuronInfo>"...)
		b = v.NeuronInfo.AppendXML(b)
		b = append(b, "</neuronInfo>"...)
	}
	b = xmlenc.String(b, "<phcSupport>", v.PhcSupport)
	b = xmlenc.String(b, "<rebootMigrationSupport>", v.RebootMigrationSupport)
	b = xmlenc.Bool(b, "<supportedInRegion>", v.SupportedInRegion)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceTypeInfoFromInstanceRequirements) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceTypeItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceTypeOffering) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<locationType>", v.LocationType)
	b = xmlenc.String(b, "<location>", v.Location)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceTypeSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SupportedInstanceTypes != nil {
		b = append(b, "<supportedInstanceTypeSet>"...)
		for _, e := range v.SupportedInstanceTypes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</supportedInstanceTypeSet>"...)
	}
	if v.UnsupportedInstanceTypes != nil {
		b = append(b, "<unsupportedInstanceTypeSet>"...)
		for _, e := range v.UnsupportedInstanceTypes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsupportedInstanceTypeSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceUsage) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<accountId>", v.AccountId)
	b = xmlenc.Int(b, "<usedInstanceCount>", v.UsedInstanceCount)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InternetGateway) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Attachments != nil {
		b = append(b, "<attachmentSet>"...)
		for _, e := range v.Attachments {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</attachmentSet>"...)
	}
	b = xmlenc.String(b, "<internetGatewayId>", v.InternetGatewayId)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InternetGatewayAttachment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InterruptibleCapacityAllocation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<instanceCount>", v.InstanceCount)
	b = xmlenc.Int(b, "<targetInstanceCount>", v.TargetInstanceCount)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<interruptibleCapacityReservationId>", v.InterruptibleCapacityReservationId)
	b = xmlenc.String(b, "<interruptionType>", v.InterruptionType)
	b = xmlenc.String(b, "<zeroSizePreference>", v.ZeroSizePreference)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InterruptionInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<sourceCapacityReservationId>", v.SourceCapacityReservationId)
	b = xmlenc.String(b, "<interruptionType>", v.InterruptionType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *IpPermission) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ipProtocol>", v.IpProtocol)
	b = xmlenc.Int(b, "<fromPort>", v.FromPort)
	b = xmlenc.Int(b, "<toPort>", v.ToPort)
	if v.UserIdGroupPairs != nil {
		b = append(b, "<groups>"...)
		for _, e := range v.UserIdGroupPairs {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</groups>"...)
	}
	if v.IpRanges != nil {
		b = append(b, "<ipRanges>"...)
		for _, e := range v.IpRanges {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipRanges>"...)
	}
	if v.Ipv6Ranges != nil {
		b = append(b, "<ipv6Ranges>"...)
		for _, e := range v.Ipv6Ranges {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6Ranges>"...)
	}
	if v.PrefixListIds != nil {
		b = append(b, "<prefixListIds>"...)
		for _, e := range v.PrefixListIds {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</prefixListIds>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *IpRange) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<cidrIp>", v.CidrIp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ipv4PrefixSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ipv4Prefix>", v.Ipv4Prefix)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ipv4PrefixSpecificationRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Ipv4Prefix>", v.Ipv4Prefix)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ipv4PrefixSpecificationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ipv4Prefix>", v.Ipv4Prefix)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ipv6CidrAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ipv6Cidr>", v.Ipv6Cidr)
	b = xmlenc.String(b, "<associatedResource>", v.AssociatedResource)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ipv6CidrBlock) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ipv6CidrBlock>", v.Ipv6CidrBlock)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ipv6Pool) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<poolId>", v.PoolId)
	b = xmlenc.String(b, "<description>", v.Description)
	if v.PoolCidrBlocks != nil {
		b = append(b, "<poolCidrBlockSet>"...)
		for _, e := range v.PoolCidrBlocks {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</poolCidrBlockSet>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ipv6PrefixSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ipv6Prefix>", v.Ipv6Prefix)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ipv6PrefixSpecificationRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Ipv6Prefix>", v.Ipv6Prefix)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ipv6PrefixSpecificationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ipv6Prefix>", v.Ipv6Prefix)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Ipv6Range) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<cidrIpv6>", v.CidrIpv6)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *KeyPair) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<keyPairId>", v.KeyPairId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<keyName>", v.KeyName)
	b = xmlenc.String(b, "<keyFingerprint>", v.KeyFingerprint)
	b = xmlenc.String(b, "<keyMaterial>", v.KeyMaterial)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *KeyPairInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<keyPairId>", v.KeyPairId)
	b = xmlenc.String(b, "<keyType>", v.KeyType)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<publicKey>", v.PublicKey)
	b = xmlenc.Time(b, "<createTime>", v.CreateTime)
	b = xmlenc.String(b, "<keyName>", v.KeyName)
	b = xmlenc.String(b, "<keyFingerprint>", v.KeyFingerprint)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LastError) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<message>", v.Message)
	b = xmlenc.String(b, "<code>", v.Code)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchPermission) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<organizationArn>", v.OrganizationArn)
	b = xmlenc.String(b, "<organizationalUnitArn>", v.OrganizationalUnitArn)
	b = xmlenc.String(b, "<userId>", v.UserId)
	b = xmlenc.String(b, "<group>", v.Group)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<userData>", v.UserData)
	b = xmlenc.String(b, "<addressingType>", v.AddressingType)
	if v.BlockDeviceMappings != nil {
		b = append(b, "<blockDeviceMapping>"...)
		for _, e := range v.BlockDeviceMappings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</blockDeviceMapping>"...)
	}
	b = xmlenc.Bool(b, "<ebsOptimized>", v.EbsOptimized)
	if v.IamInstanceProfile != nil {
		b = append(b, "<iamInstanceProfile>"...)
		b = v.IamInstanceProfile.AppendXML(b)
		b = append(b, "</iamInstanceProfile>"...)
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<kernelId>", v.KernelId)
	b = xmlenc.String(b, "<keyName>", v.KeyName)
	if v.NetworkInterfaces != nil {
		b = append(b, "<networkInterfaceSet>"...)
		for _, e := range v.NetworkInterfaces {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</networkInterfaceSet>"...)
	}
	if v.Placement != nil {
		b = append(b, "<placement>"...)
		b = v.Placement.AppendXML(b)
		b = append(b, "</placement>"...)
	}
	b = xmlenc.String(b, "<ramdiskId>", v.RamdiskId)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	if v.SecurityGroups != nil {
		b = append(b, "<groupSet>"...)
		for _, e := range v.SecurityGroups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</groupSet>"...)
	}
	if v.Monitoring != nil {
		b = append(b, "<monitoring>"...)
		b = v.Monitoring.AppendXML(b)
		b = append(b, "</monitoring>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplate) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<launchTemplateId>", v.LaunchTemplateId)
	b = xmlenc.String(b, "<launchTemplateName>", v.LaunchTemplateName)
	b = xmlenc.Time(b, "<createTime>", v.CreateTime)
	b = xmlenc.String(b, "<createdBy>", v.CreatedBy)
	b = xmlenc.Int(b, "<defaultVersionNumber>", v.DefaultVersionNumber)
	b = xmlenc.Int(b, "<latestVersionNumber>", v.LatestVersionNumber)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateAndOverridesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplateSpecification != nil {
		b = append(b, "<launchTemplateSpecification>"...)
		b = v.LaunchTemplateSpecification.AppendXML(b)
		b = append(b, "</launchTemplateSpecification>"...)
	}
	if v.Overrides != nil {
		b = append(b, "<overrides>"...)
		b = v.Overrides.AppendXML(b)
		b = append(b, "</overrides>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateBlockDeviceMapping) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<deviceName>", v.DeviceName)
	b = xmlenc.String(b, "<virtualName>", v.VirtualName)
	if v.Ebs != nil {
		b = append(b, "<ebs>"...)
		b = v.Ebs.AppendXML(b)
		b = append(b, "</ebs>"...)
	}
	b = xmlenc.String(b, "<noDevice>", v.NoDevice)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateCapacityReservationSpecificationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<capacityReservationPreference>", v.CapacityReservationPreference)
	if v.CapacityReservationTarget != nil {
		b = append(b, "<capacityReservationTarget>"...)
		b = v.CapacityReservationTarget.AppendXML(b)
		b = append(b, "</capacityReservationTarget>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplateSpecification != nil {
		b = append(b, "<launchTemplateSpecification>"...)
		b = v.LaunchTemplateSpecification.AppendXML(b)
		b = append(b, "</launchTemplateSpecification>"...)
	}
	if v.Overrides != nil {
		b = append(b, "<overrides>"...)
		for _, e := range v.Overrides {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</overrides>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateCpuOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<coreCount>", v.CoreCount)
	b = xmlenc.Int(b, "<threadsPerCore>", v.ThreadsPerCore)
	b = xmlenc.String(b, "<amdSevSnp>", v.AmdSevSnp)
	b = xmlenc.String(b, "<nestedVirtualization>", v.NestedVirtualization)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateEbsBlockDevice) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<encrypted>", v.Encrypted)
	b = xmlenc.Bool(b, "<deleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.Int(b, "<iops>", v.Iops)
	b = xmlenc.String(b, "<kmsKeyId>", v.KmsKeyId)
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.Int(b, "<volumeSize>", v.VolumeSize)
	b = xmlenc.String(b, "<volumeType>", v.VolumeType)
	b = xmlenc.Int(b, "<throughput>", v.Throughput)
	b = xmlenc.Int(b, "<volumeInitializationRate>", v.VolumeInitializationRate)
	b = xmlenc.Int(b, "<ebsCardIndex>", v.EbsCardIndex)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateElasticInferenceAcceleratorResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.Int(b, "<count>", v.Count)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateEnaSrdSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enaSrdEnabled>", v.EnaSrdEnabled)
	if v.EnaSrdUdpSpecification != nil {
		b = append(b, "<enaSrdUdpSpecification>"...)
		b = v.EnaSrdUdpSpecification.AppendXML(b)
		b = append(b, "</enaSrdUdpSpecification>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateEnaSrdUdpSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enaSrdUdpEnabled>", v.EnaSrdUdpEnabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateEnclaveOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enabled>", v.Enabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateHibernationOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<configured>", v.Configured)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateIamInstanceProfileSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<arn>", v.Arn)
	b = xmlenc.String(b, "<name>", v.Name)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateInstanceMaintenanceOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<autoRecovery>", v.AutoRecovery)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateInstanceMarketOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<marketType>", v.MarketType)
	if v.SpotOptions != nil {
		b = append(b, "<spotOptions>"...)
		b = v.SpotOptions.AppendXML(b)
		b = append(b, "</spotOptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateInstanceMetadataOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<httpTokens>", v.HttpTokens)
	b = xmlenc.Int(b, "<httpPutResponseHopLimit>", v.HttpPutResponseHopLimit)
	b = xmlenc.String(b, "<httpEndpoint>", v.HttpEndpoint)
	b = xmlenc.String(b, "<httpProtocolIpv6>", v.HttpProtocolIpv6)
	b = xmlenc.String(b, "<instanceMetadataTags>", v.InstanceMetadataTags)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateInstanceNetworkInterfaceSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<associateCarrierIpAddress>", v.AssociateCarrierIpAddress)
	b = xmlenc.Bool(b, "<associatePublicIpAddress>", v.AssociatePublicIpAddress)
	b = xmlenc.Bool(b, "<deleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.Int(b, "<deviceIndex>", v.DeviceIndex)
	if v.Groups != nil {
		b = append(b, "<groupSet>"...)
		for _, e := range v.Groups {
			b = xmlenc.Text(b, "<groupId>", e)
		}
		b = append(b, "</groupSet>"...)
	}
	b = xmlenc.String(b, "<interfaceType>", v.InterfaceType)
	b = xmlenc.Int(b, "<ipv6AddressCount>", v.Ipv6AddressCount)
	if v.Ipv6Addresses != nil {
		b = append(b, "<ipv6AddressesSet>"...)
		for _, e := range v.Ipv6Addresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6AddressesSet>"...)
	}
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	if v.PrivateIpAddresses != nil {
		b = append(b, "<privateIpAddressesSet>"...)
		for _, e := range v.PrivateIpAddresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</privateIpAddressesSet>"...)
	}
	b = xmlenc.Int(b, "<secondaryPrivateIpAddressCount>", v.SecondaryPrivateIpAddressCount)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.Int(b, "<networkCardIndex>", v.NetworkCardIndex)
	if v.Ipv4Prefixes != nil {
		b = append(b, "<ipv4PrefixSet>"...)
		for _, e := range v.Ipv4Prefixes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv4PrefixSet>"...)
	}
	b = xmlenc.Int(b, "<ipv4PrefixCount>", v.Ipv4PrefixCount)
	if v.Ipv6Prefixes != nil {
		b = append(b, "<ipv6PrefixSet>"...)
		for _, e := range v.Ipv6Prefixes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6PrefixSet>"...)
	}
	b = xmlenc.Int(b, "<ipv6PrefixCount>", v.Ipv6PrefixCount)
	b = xmlenc.Bool(b, "<primaryIpv6>", v.PrimaryIpv6)
	if v.EnaSrdSpecification != nil {
		b = append(b, "<enaSrdSpecification>"...)
		b = v.EnaSrdSpecification.AppendXML(b)
		b = append(b, "</enaSrdSpecification>"...)
	}
	if v.ConnectionTrackingSpecification != nil {
		b = append(b, "<connectionTrackingSpecification>"...)
		b = v.ConnectionTrackingSpecification.AppendXML(b)
		b = append(b, "</connectionTrackingSpecification>"...)
	}
	b = xmlenc.Int(b, "<enaQueueCount>", v.EnaQueueCount)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateInstanceSecondaryInterfaceSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<deleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.Int(b, "<deviceIndex>", v.DeviceIndex)
	if v.PrivateIpAddresses != nil {
		b = append(b, "<privateIpAddressesSet>"...)
		for _, e := range v.PrivateIpAddresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</privateIpAddressesSet>"...)
	}
	b = xmlenc.Int(b, "<privateIpAddressCount>", v.PrivateIpAddressCount)
	b = xmlenc.String(b, "<secondarySubnetId>", v.SecondarySubnetId)
	b = xmlenc.String(b, "<interfaceType>", v.InterfaceType)
	b = xmlenc.Int(b, "<networkCardIndex>", v.NetworkCardIndex)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateLicenseConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<licenseConfigurationArn>", v.LicenseConfigurationArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateNetworkPerformanceOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<bandwidthWeighting>", v.BandwidthWeighting)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateOverrides) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<spotPrice>", v.SpotPrice)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.Float(b, "<weightedCapacity>", v.WeightedCapacity)
	b = xmlenc.Float(b, "<priority>", v.Priority)
	if v.InstanceRequirements != nil {
		b = append(b, "<instanceRequirements>"...)
		b = v.InstanceRequirements.AppendXML(b)
		b = append(b, "</instanceRequirements>"...)
	}
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplatePlacement) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<affinity>", v.Affinity)
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	b = xmlenc.String(b, "<hostId>", v.HostId)
	b = xmlenc.String(b, "<tenancy>", v.Tenancy)
	b = xmlenc.String(b, "<spreadDomain>", v.SpreadDomain)
	b = xmlenc.String(b, "<hostResourceGroupArn>", v.HostResourceGroupArn)
	b = xmlenc.Int(b, "<partitionNumber>", v.PartitionNumber)
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplatePrivateDnsNameOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<hostnameType>", v.HostnameType)
	b = xmlenc.Bool(b, "<enableResourceNameDnsARecord>", v.EnableResourceNameDnsARecord)
	b = xmlenc.Bool(b, "<enableResourceNameDnsAAAARecord>", v.EnableResourceNameDnsAAAARecord)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateSpotMarketOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<maxPrice>", v.MaxPrice)
	b = xmlenc.String(b, "<spotInstanceType>", v.SpotInstanceType)
	b = xmlenc.Int(b, "<blockDurationMinutes>", v.BlockDurationMinutes)
	b = xmlenc.Time(b, "<validUntil>", v.ValidUntil)
	b = xmlenc.String(b, "<instanceInterruptionBehavior>", v.InstanceInterruptionBehavior)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateTagSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplateVersion) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<launchTemplateId>", v.LaunchTemplateId)
	b = xmlenc.String(b, "<launchTemplateName>", v.LaunchTemplateName)
	b = xmlenc.Int(b, "<versionNumber>", v.VersionNumber)
	b = xmlenc.String(b, "<versionDescription>", v.VersionDescription)
	b = xmlenc.Time(b, "<createTime>", v.CreateTime)
	b = xmlenc.String(b, "<createdBy>", v.CreatedBy)
	b = xmlenc.Bool(b, "<defaultVersion>", v.DefaultVersion)
	if v.LaunchTemplateData != nil {
		b = append(b, "<launchTemplateData>"...)
		b = v.LaunchTemplateData.AppendXML(b)
		b = append(b, "</launchTemplateData>"...)
	}
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LaunchTemplatesMonitoring) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enabled>", v.Enabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LicenseConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<licenseConfigurationArn>", v.LicenseConfigurationArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListImagesInRecycleBinResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Images != nil {
		b = append(b, "<imageSet>"...)
		for _, e := range v.Images {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</imageSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListSnapshotsInRecycleBinResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Snapshots != nil {
		b = append(b, "<snapshotSet>"...)
		for _, e := range v.Snapshots {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</snapshotSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListVolumesInRecycleBinResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Volumes != nil {
		b = append(b, "<volumeSet>"...)
		for _, e := range v.Volumes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</volumeSet>"...)
	}
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LoadBalancersConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ClassicLoadBalancersConfig != nil {
		b = append(b, "<classicLoadBalancersConfig>"...)
		b = v.ClassicLoadBalancersConfig.AppendXML(b)
		b = append(b, "</classicLoadBalancersConfig>"...)
	}
	if v.TargetGroupsConfig != nil {
		b = append(b, "<targetGroupsConfig>"...)
		b = v.TargetGroupsConfig.AppendXML(b)
		b = append(b, "</targetGroupsConfig>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LocalGateway) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<localGatewayId>", v.LocalGatewayId)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<state>", v.State)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LockSnapshotResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<lockState>", v.LockState)
	b = xmlenc.Int(b, "<lockDuration>", v.LockDuration)
	b = xmlenc.Int(b, "<coolOffPeriod>", v.CoolOffPeriod)
	b = xmlenc.Time(b, "<coolOffPeriodExpiresOn>", v.CoolOffPeriodExpiresOn)
	b = xmlenc.Time(b, "<lockCreatedOn>", v.LockCreatedOn)
	b = xmlenc.Time(b, "<lockExpiresOn>", v.LockExpiresOn)
	b = xmlenc.Time(b, "<lockDurationStartTime>", v.LockDurationStartTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LockedSnapshotsInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<lockState>", v.LockState)
	b = xmlenc.Int(b, "<lockDuration>", v.LockDuration)
	b = xmlenc.Int(b, "<coolOffPeriod>", v.CoolOffPeriod)
	b = xmlenc.Time(b, "<coolOffPeriodExpiresOn>", v.CoolOffPeriodExpiresOn)
	b = xmlenc.Time(b, "<lockCreatedOn>", v.LockCreatedOn)
	b = xmlenc.Time(b, "<lockDurationStartTime>", v.LockDurationStartTime)
	b = xmlenc.Time(b, "<lockExpiresOn>", v.LockExpiresOn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ManagedPrefixList) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<prefixListId>", v.PrefixListId)
	b = xmlenc.String(b, "<addressFamily>", v.AddressFamily)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<stateMessage>", v.StateMessage)
	b = xmlenc.String(b, "<prefixListArn>", v.PrefixListArn)
	b = xmlenc.String(b, "<prefixListName>", v.PrefixListName)
	b = xmlenc.Int(b, "<maxEntries>", v.MaxEntries)
	b = xmlenc.Int(b, "<version>", v.Version)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<ipamPrefixListResolverTargetId>", v.IpamPrefixListResolverTargetId)
	b = xmlenc.Bool(b, "<ipamPrefixListResolverSyncEnabled>", v.IpamPrefixListResolverSyncEnabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MediaAcceleratorInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Accelerators != nil {
		b = append(b, "<accelerators>"...)
		for _, e := range v.Accelerators {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</accelerators>"...)
	}
	b = xmlenc.Int(b, "<totalMediaMemoryInMiB>", v.TotalMediaMemoryInMiB)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MediaDeviceInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<count>", v.Count)
	b = xmlenc.String(b, "<name>", v.Name)
	b = xmlenc.String(b, "<manufacturer>", v.Manufacturer)
	if v.MemoryInfo != nil {
		b = append(b, "<memoryInfo>"...)
		b = v.MemoryInfo.AppendXML(b)
		b = append(b, "</memoryInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MediaDeviceMemoryInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<sizeInMiB>", v.SizeInMiB)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MemoryGiBPerVCpu) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Float(b, "<min>", v.Min)
	b = xmlenc.Float(b, "<max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MemoryInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<sizeInMiB>", v.SizeInMiB)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MemoryMiB) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<min>", v.Min)
	b = xmlenc.Int(b, "<max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyAddressAttributeResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Address != nil {
		b = append(b, "<address>"...)
		b = v.Address.AppendXML(b)
		b = append(b, "</address>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyCapacityReservationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	b = xmlenc.String(b, "<adjustmentStatus>", v.AdjustmentStatus)
	if v.AdjustmentDetails != nil {
		b = append(b, "<adjustmentDetails>"...)
		b = v.AdjustmentDetails.AppendXML(b)
		b = append(b, "</adjustmentDetails>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyClientVpnEndpointResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyDefaultCreditSpecificationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceFamilyCreditSpecification != nil {
		b = append(b, "<instanceFamilyCreditSpecification>"...)
		b = v.InstanceFamilyCreditSpecification.AppendXML(b)
		b = append(b, "</instanceFamilyCreditSpecification>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyEbsDefaultKmsKeyIdResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<kmsKeyId>", v.KmsKeyId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyFleetResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyHostsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Successful != nil {
		b = append(b, "<successful>"...)
		for _, e := range v.Successful {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</successful>"...)
	}
	if v.Unsuccessful != nil {
		b = append(b, "<unsuccessful>"...)
		for _, e := range v.Unsuccessful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessful>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyInstanceCapacityReservationAttributesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyInstanceCpuOptionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.Int(b, "<coreCount>", v.CoreCount)
	b = xmlenc.Int(b, "<threadsPerCore>", v.ThreadsPerCore)
	b = xmlenc.String(b, "<nestedVirtualization>", v.NestedVirtualization)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyInstanceCreditSpecificationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SuccessfulInstanceCreditSpecifications != nil {
		b = append(b, "<successfulInstanceCreditSpecificationSet>"...)
		for _, e := range v.SuccessfulInstanceCreditSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</successfulInstanceCreditSpecificationSet>"...)
	}
	if v.UnsuccessfulInstanceCreditSpecifications != nil {
		b = append(b, "<unsuccessfulInstanceCreditSpecificationSet>"...)
		for _, e := range v.UnsuccessfulInstanceCreditSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessfulInstanceCreditSpecificationSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyInstanceMaintenanceOptionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<autoRecovery>", v.AutoRecovery)
	b = xmlenc.String(b, "<rebootMigration>", v.RebootMigration)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyInstanceMetadataDefaultsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyInstanceMetadataOptionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	if v.InstanceMetadataOptions != nil {
		b = append(b, "<instanceMetadataOptions>"...)
		b = v.InstanceMetadataOptions.AppendXML(b)
		b = append(b, "</instanceMetadataOptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyInstancePlacementResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyLaunchTemplateResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LaunchTemplate != nil {
		b = append(b, "<launchTemplate>"...)
		b = v.LaunchTemplate.AppendXML(b)
		b = append(b, "</launchTemplate>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyManagedPrefixListResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PrefixList != nil {
		b = append(b, "<prefixList>"...)
		b = v.PrefixList.AppendXML(b)
		b = append(b, "</prefixList>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyPrivateDnsNameOptionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifySecurityGroupRulesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifySnapshotTierResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.Time(b, "<tieringStartTime>", v.TieringStartTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifySpotFleetRequestResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyTrafficMirrorFilterNetworkServicesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficMirrorFilter != nil {
		b = append(b, "<trafficMirrorFilter>"...)
		b = v.TrafficMirrorFilter.AppendXML(b)
		b = append(b, "</trafficMirrorFilter>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyTrafficMirrorFilterRuleResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficMirrorFilterRule != nil {
		b = append(b, "<trafficMirrorFilterRule>"...)
		b = v.TrafficMirrorFilterRule.AppendXML(b)
		b = append(b, "</trafficMirrorFilterRule>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyTrafficMirrorSessionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TrafficMirrorSession != nil {
		b = append(b, "<trafficMirrorSession>"...)
		b = v.TrafficMirrorSession.AppendXML(b)
		b = append(b, "</trafficMirrorSession>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyTransitGatewayPrefixListReferenceResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayPrefixListReference != nil {
		b = append(b, "<transitGatewayPrefixListReference>"...)
		b = v.TransitGatewayPrefixListReference.AppendXML(b)
		b = append(b, "</transitGatewayPrefixListReference>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyTransitGatewayResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGateway != nil {
		b = append(b, "<transitGateway>"...)
		b = v.TransitGateway.AppendXML(b)
		b = append(b, "</transitGateway>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyTransitGatewayVpcAttachmentResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TransitGatewayVpcAttachment != nil {
		b = append(b, "<transitGatewayVpcAttachment>"...)
		b = v.TransitGatewayVpcAttachment.AppendXML(b)
		b = append(b, "</transitGatewayVpcAttachment>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVolumeResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VolumeModification != nil {
		b = append(b, "<volumeModification>"...)
		b = v.VolumeModification.AppendXML(b)
		b = append(b, "</volumeModification>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVpcBlockPublicAccessExclusionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcBlockPublicAccessExclusion != nil {
		b = append(b, "<vpcBlockPublicAccessExclusion>"...)
		b = v.VpcBlockPublicAccessExclusion.AppendXML(b)
		b = append(b, "</vpcBlockPublicAccessExclusion>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVpcBlockPublicAccessOptionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpcBlockPublicAccessOptions != nil {
		b = append(b, "<vpcBlockPublicAccessOptions>"...)
		b = v.VpcBlockPublicAccessOptions.AppendXML(b)
		b = append(b, "</vpcBlockPublicAccessOptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVpcEndpointResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVpcEndpointServiceConfigurationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVpcEndpointServicePermissionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AddedPrincipals != nil {
		b = append(b, "<addedPrincipalSet>"...)
		for _, e := range v.AddedPrincipals {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</addedPrincipalSet>"...)
	}
	b = xmlenc.Bool(b, "<return>", v.ReturnValue)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVpcPeeringConnectionOptionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AccepterPeeringConnectionOptions != nil {
		b = append(b, "<accepterPeeringConnectionOptions>"...)
		b = v.AccepterPeeringConnectionOptions.AppendXML(b)
		b = append(b, "</accepterPeeringConnectionOptions>"...)
	}
	if v.RequesterPeeringConnectionOptions != nil {
		b = append(b, "<requesterPeeringConnectionOptions>"...)
		b = v.RequesterPeeringConnectionOptions.AppendXML(b)
		b = append(b, "</requesterPeeringConnectionOptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVpcTenancyResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.ReturnValue)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVpnConnectionOptionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpnConnection != nil {
		b = append(b, "<vpnConnection>"...)
		b = v.VpnConnection.AppendXML(b)
		b = append(b, "</vpnConnection>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVpnConnectionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpnConnection != nil {
		b = append(b, "<vpnConnection>"...)
		b = v.VpnConnection.AppendXML(b)
		b = append(b, "</vpnConnection>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVpnTunnelOptionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VpnConnection != nil {
		b = append(b, "<vpnConnection>"...)
		b = v.VpnConnection.AppendXML(b)
		b = append(b, "</vpnConnection>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MonitorInstancesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceMonitorings != nil {
		b = append(b, "<instancesSet>"...)
		for _, e := range v.InstanceMonitorings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instancesSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Monitoring) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NatGateway) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<createTime>", v.CreateTime)
	b = xmlenc.Time(b, "<deleteTime>", v.DeleteTime)
	b = xmlenc.String(b, "<failureCode>", v.FailureCode)
	b = xmlenc.String(b, "<failureMessage>", v.FailureMessage)
	if v.NatGatewayAddresses != nil {
		b = append(b, "<natGatewayAddressSet>"...)
		for _, e := range v.NatGatewayAddresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</natGatewayAddressSet>"...)
	}
	b = xmlenc.String(b, "<natGatewayId>", v.NatGatewayId)
	if v.ProvisionedBandwidth != nil {
		b = append(b, "<provisionedBandwidth>"...)
		b = v.ProvisionedBandwidth.AppendXML(b)
		b = append(b, "</provisionedBandwidth>"...)
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<connectivityType>", v.ConnectivityType)
	b = xmlenc.String(b, "<availabilityMode>", v.AvailabilityMode)
	b = xmlenc.String(b, "<autoScalingIps>", v.AutoScalingIps)
	b = xmlenc.String(b, "<autoProvisionZones>", v.AutoProvisionZones)
	if v.AttachedAppliances != nil {
		b = append(b, "<attachedApplianceSet>"...)
		for _, e := range v.AttachedAppliances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</attachedApplianceSet>"...)
	}
	b = xmlenc.String(b, "<routeTableId>", v.RouteTableId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NatGatewayAddress) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<allocationId>", v.AllocationId)
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	b = xmlenc.String(b, "<privateIp>", v.PrivateIp)
	b = xmlenc.String(b, "<publicIp>", v.PublicIp)
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	b = xmlenc.Bool(b, "<isPrimary>", v.IsPrimary)
	b = xmlenc.String(b, "<failureMessage>", v.FailureMessage)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NatGatewayAttachedAppliance) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.String(b, "<applianceArn>", v.ApplianceArn)
	b = xmlenc.String(b, "<vpcEndpointId>", v.VpcEndpointId)
	b = xmlenc.String(b, "<attachmentState>", v.AttachmentState)
	b = xmlenc.String(b, "<modificationState>", v.ModificationState)
	b = xmlenc.String(b, "<failureCode>", v.FailureCode)
	b = xmlenc.String(b, "<failureMessage>", v.FailureMessage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkAcl) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Associations != nil {
		b = append(b, "<associationSet>"...)
		for _, e := range v.Associations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</associationSet>"...)
	}
	if v.Entries != nil {
		b = append(b, "<entrySet>"...)
		for _, e := range v.Entries {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</entrySet>"...)
	}
	b = xmlenc.Bool(b, "<default>", v.IsDefault)
	b = xmlenc.String(b, "<networkAclId>", v.NetworkAclId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkAclAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<networkAclAssociationId>", v.NetworkAclAssociationId)
	b = xmlenc.String(b, "<networkAclId>", v.NetworkAclId)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkAclEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<cidrBlock>", v.CidrBlock)
	b = xmlenc.Bool(b, "<egress>", v.Egress)
	if v.IcmpTypeCode != nil {
		b = append(b, "<icmpTypeCode>"...)
		b = v.IcmpTypeCode.AppendXML(b)
		b = append(b, "</icmpTypeCode>"...)
	}
	b = xmlenc.String(b, "<ipv6CidrBlock>", v.Ipv6CidrBlock)
	if v.PortRange != nil {
		b = append(b, "<portRange>"...)
		b = v.PortRange.AppendXML(b)
		b = append(b, "</portRange>"...)
	}
	b = xmlenc.String(b, "<protocol>", v.Protocol)
	b = xmlenc.String(b, "<ruleAction>", v.RuleAction)
	b = xmlenc.Int(b, "<ruleNumber>", v.RuleNumber)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkBandwidthGbps) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Float(b, "<min>", v.Min)
	b = xmlenc.Float(b, "<max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkCardInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<networkCardIndex>", v.NetworkCardIndex)
	b = xmlenc.String(b, "<networkPerformance>", v.NetworkPerformance)
	b = xmlenc.Int(b, "<maximumNetworkInterfaces>", v.MaximumNetworkInterfaces)
	b = xmlenc.Int(b, "<additionalFlexibleNetworkInterfaces>", v.AdditionalFlexibleNetworkInterfaces)
	b = xmlenc.Float(b, "<baselineBandwidthInGbps>", v.BaselineBandwidthInGbps)
	b = xmlenc.Float(b, "<peakBandwidthInGbps>", v.PeakBandwidthInGbps)
	b = xmlenc.Int(b, "<defaultEnaQueueCountPerInterface>", v.DefaultEnaQueueCountPerInterface)
	b = xmlenc.Int(b, "<maximumEnaQueueCount>", v.MaximumEnaQueueCount)
	b = xmlenc.Int(b, "<maximumEnaQueueCountPerInterface>", v.MaximumEnaQueueCountPerInterface)
	if v.InterfaceTypes != nil {
		b = append(b, "<interfaceTypeSet>"...)
		for _, e := range v.InterfaceTypes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</interfaceTypeSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<networkPerformance>", v.NetworkPerformance)
	b = xmlenc.Int(b, "<maximumNetworkInterfaces>", v.MaximumNetworkInterfaces)
	b = xmlenc.Int(b, "<maximumNetworkCards>", v.MaximumNetworkCards)
	b = xmlenc.Int(b, "<defaultNetworkCardIndex>", v.DefaultNetworkCardIndex)
	if v.NetworkCards != nil {
		b = append(b, "<networkCards>"...)
		for _, e := range v.NetworkCards {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</networkCards>"...)
	}
	b = xmlenc.Int(b, "<ipv4AddressesPerInterface>", v.Ipv4AddressesPerInterface)
	b = xmlenc.Int(b, "<ipv6AddressesPerInterface>", v.Ipv6AddressesPerInterface)
	b = xmlenc.Bool(b, "<ipv6Supported>", v.Ipv6Supported)
	b = xmlenc.String(b, "<enaSupport>", v.EnaSupport)
	b = xmlenc.Bool(b, "<efaSupported>", v.EfaSupported)
	if v.EfaInfo != nil {
		b = append(b, "<efaInfo>"...)
		b = v.EfaInfo.AppendXML(b)
		b = append(b, "</efaInfo>"...)
	}
	b = xmlenc.Bool(b, "<encryptionInTransitSupported>", v.EncryptionInTransitSupported)
	b = xmlenc.Bool(b, "<enaSrdSupported>", v.EnaSrdSupported)
	if v.BandwidthWeightings != nil {
		b = append(b, "<bandwidthWeightings>"...)
		for _, e := range v.BandwidthWeightings {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</bandwidthWeightings>"...)
	}
	b = xmlenc.String(b, "<flexibleEnaQueuesSupport>", v.FlexibleEnaQueuesSupport)
	if v.ConnectionTrackingConfiguration != nil {
		b = append(b, "<connectionTrackingConfiguration>"...)
		b = v.ConnectionTrackingConfiguration.AppendXML(b)
		b = append(b, "</connectionTrackingConfiguration>"...)
	}
	b = xmlenc.Bool(b, "<secondaryNetworkSupported>", v.SecondaryNetworkSupported)
	b = xmlenc.Int(b, "<maximumSecondaryNetworkInterfaces>", v.MaximumSecondaryNetworkInterfaces)
	b = xmlenc.Int(b, "<ipv4AddressesPerSecondaryInterface>", v.Ipv4AddressesPerSecondaryInterface)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkInsightsAnalysis) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<networkInsightsAnalysisId>", v.NetworkInsightsAnalysisId)
	b = xmlenc.String(b, "<networkInsightsAnalysisArn>", v.NetworkInsightsAnalysisArn)
	b = xmlenc.String(b, "<networkInsightsPathId>", v.NetworkInsightsPathId)
	if v.AdditionalAccounts != nil {
		b = append(b, "<additionalAccountSet>"...)
		for _, e := range v.AdditionalAccounts {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</additionalAccountSet>"...)
	}
	if v.FilterInArns != nil {
		b = append(b, "<filterInArnSet>"...)
		for _, e := range v.FilterInArns {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</filterInArnSet>"...)
	}
	if v.FilterOutArns != nil {
		b = append(b, "<filterOutArnSet>"...)
		for _, e := range v.FilterOutArns {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</filterOutArnSet>"...)
	}
	b = xmlenc.Time(b, "<startDate>", v.StartDate)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	b = xmlenc.String(b, "<warningMessage>", v.WarningMessage)
	b = xmlenc.Bool(b, "<networkPathFound>", v.NetworkPathFound)
	if v.ForwardPathComponents != nil {
		b = append(b, "<forwardPathComponentSet>"...)
		for _, e := range v.ForwardPathComponents {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</forwardPathComponentSet>"...)
	}
	if v.ReturnPathComponents != nil {
		b = append(b, "<returnPathComponentSet>"...)
		for _, e := range v.ReturnPathComponents {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</returnPathComponentSet>"...)
	}
	if v.Explanations != nil {
		b = append(b, "<explanationSet>"...)
		for _, e := range v.Explanations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</explanationSet>"...)
	}
	if v.AlternatePathHints != nil {
		b = append(b, "<alternatePathHintSet>"...)
		for _, e := range v.AlternatePathHints {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</alternatePathHintSet>"...)
	}
	if v.SuggestedAccounts != nil {
		b = append(b, "<suggestedAccountSet>"...)
		for _, e := range v.SuggestedAccounts {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</suggestedAccountSet>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkInsightsPath) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<networkInsightsPathId>", v.NetworkInsightsPathId)
	b = xmlenc.String(b, "<networkInsightsPathArn>", v.NetworkInsightsPathArn)
	b = xmlenc.Time(b, "<createdDate>", v.CreatedDate)
	b = xmlenc.String(b, "<source>", v.Source)
	b = xmlenc.String(b, "<destination>", v.Destination)
	b = xmlenc.String(b, "<sourceArn>", v.SourceArn)
	b = xmlenc.String(b, "<destinationArn>", v.DestinationArn)
	b = xmlenc.String(b, "<sourceIp>", v.SourceIp)
	b = xmlenc.String(b, "<destinationIp>", v.DestinationIp)
	b = xmlenc.String(b, "<protocol>", v.Protocol)
	b = xmlenc.Int(b, "<destinationPort>", v.DestinationPort)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	if v.FilterAtSource != nil {
		b = append(b, "<filterAtSource>"...)
		b = v.FilterAtSource.AppendXML(b)
		b = append(b, "</filterAtSource>"...)
	}
	if v.FilterAtDestination != nil {
		b = append(b, "<filterAtDestination>"...)
		b = v.FilterAtDestination.AppendXML(b)
		b = append(b, "</filterAtDestination>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkInterface) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Association != nil {
		b = append(b, "<association>"...)
		b = v.Association.AppendXML(b)
		b = append(b, "</association>"...)
	}
	if v.Attachment != nil {
		b = append(b, "<attachment>"...)
		b = v.Attachment.AppendXML(b)
		b = append(b, "</attachment>"...)
	}
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	if v.ConnectionTrackingConfiguration != nil {
		b = append(b, "<connectionTrackingConfiguration>"...)
		b = v.ConnectionTrackingConfiguration.AppendXML(b)
		b = append(b, "</connectionTrackingConfiguration>"...)
	}
	b = xmlenc.String(b, "<description>", v.Description)
	if v.Groups != nil {
		b = append(b, "<groupSet>"...)
		for _, e := range v.Groups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</groupSet>"...)
	}
	b = xmlenc.String(b, "<interfaceType>", v.InterfaceType)
	if v.Ipv6Addresses != nil {
		b = append(b, "<ipv6AddressesSet>"...)
		for _, e := range v.Ipv6Addresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6AddressesSet>"...)
	}
	b = xmlenc.String(b, "<macAddress>", v.MacAddress)
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<privateDnsName>", v.PrivateDnsName)
	b = xmlenc.String(b, "<publicDnsName>", v.PublicDnsName)
	if v.PublicIpDnsNameOptions != nil {
		b = append(b, "<publicIpDnsNameOptions>"...)
		b = v.PublicIpDnsNameOptions.AppendXML(b)
		b = append(b, "</publicIpDnsNameOptions>"...)
	}
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	if v.PrivateIpAddresses != nil {
		b = append(b, "<privateIpAddressesSet>"...)
		for _, e := range v.PrivateIpAddresses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</privateIpAddressesSet>"...)
	}
	if v.Ipv4Prefixes != nil {
		b = append(b, "<ipv4PrefixSet>"...)
		for _, e := range v.Ipv4Prefixes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv4PrefixSet>"...)
	}
	if v.Ipv6Prefixes != nil {
		b = append(b, "<ipv6PrefixSet>"...)
		for _, e := range v.Ipv6Prefixes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6PrefixSet>"...)
	}
	b = xmlenc.String(b, "<requesterId>", v.RequesterId)
	b = xmlenc.Bool(b, "<requesterManaged>", v.RequesterManaged)
	b = xmlenc.Bool(b, "<sourceDestCheck>", v.SourceDestCheck)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	if v.TagSet != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.TagSet {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.Bool(b, "<denyAllIgwTraffic>", v.DenyAllIgwTraffic)
	b = xmlenc.Bool(b, "<ipv6Native>", v.Ipv6Native)
	b = xmlenc.String(b, "<ipv6Address>", v.Ipv6Address)
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	if v.AssociatedSubnets != nil {
		b = append(b, "<associatedSubnetSet>"...)
		for _, e := range v.AssociatedSubnets {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</associatedSubnetSet>"...)
	}
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkInterfaceAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<allocationId>", v.AllocationId)
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	b = xmlenc.String(b, "<ipOwnerId>", v.IpOwnerId)
	b = xmlenc.String(b, "<publicDnsName>", v.PublicDnsName)
	b = xmlenc.String(b, "<publicIp>", v.PublicIp)
	b = xmlenc.String(b, "<customerOwnedIp>", v.CustomerOwnedIp)
	b = xmlenc.String(b, "<carrierIp>", v.CarrierIp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkInterfaceAttachment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<attachTime>", v.AttachTime)
	b = xmlenc.String(b, "<attachmentId>", v.AttachmentId)
	b = xmlenc.Bool(b, "<deleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.Int(b, "<deviceIndex>", v.DeviceIndex)
	b = xmlenc.Int(b, "<networkCardIndex>", v.NetworkCardIndex)
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<instanceOwnerId>", v.InstanceOwnerId)
	b = xmlenc.String(b, "<status>", v.Status)
	if v.EnaSrdSpecification != nil {
		b = append(b, "<enaSrdSpecification>"...)
		b = v.EnaSrdSpecification.AppendXML(b)
		b = append(b, "</enaSrdSpecification>"...)
	}
	b = xmlenc.Int(b, "<enaQueueCount>", v.EnaQueueCount)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkInterfaceCount) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<min>", v.Min)
	b = xmlenc.Int(b, "<max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkInterfaceIpv6Address) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ipv6Address>", v.Ipv6Address)
	b = xmlenc.String(b, "<publicIpv6DnsName>", v.PublicIpv6DnsName)
	b = xmlenc.Bool(b, "<isPrimaryIpv6>", v.IsPrimaryIpv6)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NetworkInterfacePrivateIpAddress) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Association != nil {
		b = append(b, "<association>"...)
		b = v.Association.AppendXML(b)
		b = append(b, "</association>"...)
	}
	b = xmlenc.Bool(b, "<primary>", v.Primary)
	b = xmlenc.String(b, "<privateDnsName>", v.PrivateDnsName)
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NeuronDeviceCoreInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<count>", v.Count)
	b = xmlenc.Int(b, "<version>", v.Version)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NeuronDeviceInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<count>", v.Count)
	b = xmlenc.String(b, "<name>", v.Name)
	if v.CoreInfo != nil {
		b = append(b, "<coreInfo>"...)
		b = v.CoreInfo.AppendXML(b)
		b = append(b, "</coreInfo>"...)
	}
	if v.MemoryInfo != nil {
		b = append(b, "<memoryInfo>"...)
		b = v.MemoryInfo.AppendXML(b)
		b = append(b, "</memoryInfo>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NeuronDeviceMemoryInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<sizeInMiB>", v.SizeInMiB)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NeuronInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.NeuronDevices != nil {
		b = append(b, "<neuronDevices>"...)
		for _, e := range v.NeuronDevices {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</neuronDevices>"...)
	}
	b = xmlenc.Int(b, "<totalNeuronDeviceMemoryInMiB>", v.TotalNeuronDeviceMemoryInMiB)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *NitroTpmInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SupportedVersions != nil {
		b = append(b, "<supportedVersions>"...)
		for _, e := range v.SupportedVersions {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</supportedVersions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *OnDemandOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<allocationStrategy>", v.AllocationStrategy)
	if v.CapacityReservationOptions != nil {
		b = append(b, "<capacityReservationOptions>"...)
		b = v.CapacityReservationOptions.AppendXML(b)
		b = append(b, "</capacityReservationOptions>"...)
	}
	b = xmlenc.Bool(b, "<singleInstanceType>", v.SingleInstanceType)
	b = xmlenc.Bool(b, "<singleAvailabilityZone>", v.SingleAvailabilityZone)
	b = xmlenc.Int(b, "<minTargetCapacity>", v.MinTargetCapacity)
	b = xmlenc.String(b, "<maxTotalPrice>", v.MaxTotalPrice)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *OperatorResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<managed>", v.Managed)
	b = xmlenc.String(b, "<principal>", v.Principal)
	b = xmlenc.Bool(b, "<hiddenByDefault>", v.HiddenByDefault)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PathComponent) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<sequenceNumber>", v.SequenceNumber)
	if v.AclRule != nil {
		b = append(b, "<aclRule>"...)
		b = v.AclRule.AppendXML(b)
		b = append(b, "</aclRule>"...)
	}
	if v.AttachedTo != nil {
		b = append(b, "<attachedTo>"...)
		b = v.AttachedTo.AppendXML(b)
		b = append(b, "</attachedTo>"...)
	}
	if v.Component != nil {
		b = append(b, "<component>"...)
		b = v.Component.AppendXML(b)
		b = append(b, "</component>"...)
	}
	if v.DestinationVpc != nil {
		b = append(b, "<destinationVpc>"...)
		b = v.DestinationVpc.AppendXML(b)
		b = append(b, "</destinationVpc>"...)
	}
	if v.OutboundHeader != nil {
		b = append(b, "<outboundHeader>"...)
		b = v.OutboundHeader.AppendXML(b)
		b = append(b, "</outboundHeader>"...)
	}
	if v.InboundHeader != nil {
		b = append(b, "<inboundHeader>"...)
		b = v.InboundHeader.AppendXML(b)
		b = append(b, "</inboundHeader>"...)
	}
	if v.RouteTableRoute != nil {
		b = append(b, "<routeTableRoute>"...)
		b = v.RouteTableRoute.AppendXML(b)
		b = append(b, "</routeTableRoute>"...)
	}
	if v.SecurityGroupRule != nil {
		b = append(b, "<securityGroupRule>"...)
		b = v.SecurityGroupRule.AppendXML(b)
		b = append(b, "</securityGroupRule>"...)
	}
	if v.SourceVpc != nil {
		b = append(b, "<sourceVpc>"...)
		b = v.SourceVpc.AppendXML(b)
		b = append(b, "</sourceVpc>"...)
	}
	if v.Subnet != nil {
		b = append(b, "<subnet>"...)
		b = v.Subnet.AppendXML(b)
		b = append(b, "</subnet>"...)
	}
	if v.Vpc != nil {
		b = append(b, "<vpc>"...)
		b = v.Vpc.AppendXML(b)
		b = append(b, "</vpc>"...)
	}
	if v.AdditionalDetails != nil {
		b = append(b, "<additionalDetailSet>"...)
		for _, e := range v.AdditionalDetails {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</additionalDetailSet>"...)
	}
	if v.TransitGateway != nil {
		b = append(b, "<transitGateway>"...)
		b = v.TransitGateway.AppendXML(b)
		b = append(b, "</transitGateway>"...)
	}
	if v.TransitGatewayRouteTableRoute != nil {
		b = append(b, "<transitGatewayRouteTableRoute>"...)
		b = v.TransitGatewayRouteTableRoute.AppendXML(b)
		b = append(b, "</transitGatewayRouteTableRoute>"...)
	}
	if v.Explanations != nil {
		b = append(b, "<explanationSet>"...)
		for _, e := range v.Explanations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</explanationSet>"...)
	}
	if v.ElasticLoadBalancerListener != nil {
		b = append(b, "<elasticLoadBalancerListener>"...)
		b = v.ElasticLoadBalancerListener.AppendXML(b)
		b = append(b, "</elasticLoadBalancerListener>"...)
	}
	if v.FirewallStatelessRule != nil {
		b = append(b, "<firewallStatelessRule>"...)
		b = v.FirewallStatelessRule.AppendXML(b)
		b = append(b, "</firewallStatelessRule>"...)
	}
	if v.FirewallStatefulRule != nil {
		b = append(b, "<firewallStatefulRule>"...)
		b = v.FirewallStatefulRule.AppendXML(b)
		b = append(b, "</firewallStatefulRule>"...)
	}
	b = xmlenc.String(b, "<serviceName>", v.ServiceName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PathFilter) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<sourceAddress>", v.SourceAddress)
	if v.SourcePortRange != nil {
		b = append(b, "<sourcePortRange>"...)
		b = v.SourcePortRange.AppendXML(b)
		b = append(b, "</sourcePortRange>"...)
	}
	b = xmlenc.String(b, "<destinationAddress>", v.DestinationAddress)
	if v.DestinationPortRange != nil {
		b = append(b, "<destinationPortRange>"...)
		b = v.DestinationPortRange.AppendXML(b)
		b = append(b, "</destinationPortRange>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PayerResponsibilityEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<scope>", v.Scope)
	b = xmlenc.String(b, "<payerResponsibilityType>", v.PayerResponsibilityType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PeeringConnectionOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<allowDnsResolutionFromRemoteVpc>", v.AllowDnsResolutionFromRemoteVpc)
	b = xmlenc.Bool(b, "<allowEgressFromLocalClassicLinkToRemoteVpc>", v.AllowEgressFromLocalClassicLinkToRemoteVpc)
	b = xmlenc.Bool(b, "<allowEgressFromLocalVpcToRemoteClassicLink>", v.AllowEgressFromLocalVpcToRemoteClassicLink)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PerformanceFactorReference) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceFamily>", v.InstanceFamily)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Phase1DHGroupNumbersListValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Phase1EncryptionAlgorithmsListValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Phase1IntegrityAlgorithmsListValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Phase2DHGroupNumbersListValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Phase2EncryptionAlgorithmsListValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Phase2IntegrityAlgorithmsListValue) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Placement) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<affinity>", v.Affinity)
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	b = xmlenc.Int(b, "<partitionNumber>", v.PartitionNumber)
	b = xmlenc.String(b, "<hostId>", v.HostId)
	b = xmlenc.String(b, "<tenancy>", v.Tenancy)
	b = xmlenc.String(b, "<spreadDomain>", v.SpreadDomain)
	b = xmlenc.String(b, "<hostResourceGroupArn>", v.HostResourceGroupArn)
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PlacementGroup) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<strategy>", v.Strategy)
	b = xmlenc.Int(b, "<partitionCount>", v.PartitionCount)
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<groupArn>", v.GroupArn)
	b = xmlenc.String(b, "<spreadLevel>", v.SpreadLevel)
	b = xmlenc.String(b, "<linkedGroupId>", v.LinkedGroupId)
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	b = xmlenc.String(b, "<parentGroupId>", v.ParentGroupId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PlacementGroupInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SupportedStrategies != nil {
		b = append(b, "<supportedStrategies>"...)
		for _, e := range v.SupportedStrategies {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</supportedStrategies>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PlacementResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PoolCidrBlock) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<poolCidrBlock>", v.Cidr)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PortRange) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<from>", v.From)
	b = xmlenc.Int(b, "<to>", v.To)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PrefixList) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Cidrs != nil {
		b = append(b, "<cidrSet>"...)
		for _, e := range v.Cidrs {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</cidrSet>"...)
	}
	b = xmlenc.String(b, "<prefixListId>", v.PrefixListId)
	b = xmlenc.String(b, "<prefixListName>", v.PrefixListName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PrefixListAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	b = xmlenc.String(b, "<resourceOwner>", v.ResourceOwner)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PrefixListEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<cidr>", v.Cidr)
	b = xmlenc.String(b, "<description>", v.Description)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PrefixListId) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<prefixListId>", v.PrefixListId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PricingDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<count>", v.Count)
	b = xmlenc.Float(b, "<price>", v.Price)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PrivateDnsDetails) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<privateDnsName>", v.PrivateDnsName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PrivateDnsNameConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.String(b, "<value>", v.Value)
	b = xmlenc.String(b, "<name>", v.Name)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PrivateDnsNameOptionsOnLaunch) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<hostnameType>", v.HostnameType)
	b = xmlenc.Bool(b, "<enableResourceNameDnsARecord>", v.EnableResourceNameDnsARecord)
	b = xmlenc.Bool(b, "<enableResourceNameDnsAAAARecord>", v.EnableResourceNameDnsAAAARecord)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PrivateDnsNameOptionsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<hostnameType>", v.HostnameType)
	b = xmlenc.Bool(b, "<enableResourceNameDnsARecord>", v.EnableResourceNameDnsARecord)
	b = xmlenc.Bool(b, "<enableResourceNameDnsAAAARecord>", v.EnableResourceNameDnsAAAARecord)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PrivateIpAddressSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<primary>", v.Primary)
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ProcessorInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SupportedArchitectures != nil {
		b = append(b, "<supportedArchitectures>"...)
		for _, e := range v.SupportedArchitectures {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</supportedArchitectures>"...)
	}
	b = xmlenc.Float(b, "<sustainedClockSpeedInGhz>", v.SustainedClockSpeedInGhz)
	if v.SupportedFeatures != nil {
		b = append(b, "<supportedFeatures>"...)
		for _, e := range v.SupportedFeatures {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</supportedFeatures>"...)
	}
	b = xmlenc.String(b, "<manufacturer>", v.Manufacturer)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ProductCode) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<productCode>", v.ProductCodeId)
	b = xmlenc.String(b, "<type>", v.ProductCodeType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PropagatingVgw) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<gatewayId>", v.GatewayId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ProvisionedBandwidth) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<provisionTime>", v.ProvisionTime)
	b = xmlenc.String(b, "<provisioned>", v.Provisioned)
	b = xmlenc.Time(b, "<requestTime>", v.RequestTime)
	b = xmlenc.String(b, "<requested>", v.Requested)
	b = xmlenc.String(b, "<status>", v.Status)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PtrUpdateStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<value>", v.Value)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<reason>", v.Reason)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PublicIpDnsNameOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<dnsHostnameType>", v.DnsHostnameType)
	b = xmlenc.String(b, "<publicIpv4DnsName>", v.PublicIpv4DnsName)
	b = xmlenc.String(b, "<publicIpv6DnsName>", v.PublicIpv6DnsName)
	b = xmlenc.String(b, "<publicDualStackDnsName>", v.PublicDualStackDnsName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PurchaseReservedInstancesOfferingResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<reservedInstancesId>", v.ReservedInstancesId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RecurringCharge) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Float(b, "<amount>", v.Amount)
	b = xmlenc.String(b, "<frequency>", v.Frequency)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReferencedSecurityGroup) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	b = xmlenc.String(b, "<peeringStatus>", v.PeeringStatus)
	b = xmlenc.String(b, "<userId>", v.UserId)
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<vpcPeeringConnectionId>", v.VpcPeeringConnectionId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Region) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<optInStatus>", v.OptInStatus)
	if v.Geography != nil {
		b = append(b, "<geographySet>"...)
		for _, e := range v.Geography {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</geographySet>"...)
	}
	b = xmlenc.String(b, "<regionName>", v.RegionName)
	b = xmlenc.String(b, "<regionEndpoint>", v.Endpoint)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RegionGeography) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<name>", v.Name)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RegisterImageResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RejectVpcEndpointConnectionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Unsuccessful != nil {
		b = append(b, "<unsuccessful>"...)
		for _, e := range v.Unsuccessful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessful>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RejectVpcPeeringConnectionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReleaseHostsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Successful != nil {
		b = append(b, "<successful>"...)
		for _, e := range v.Successful {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</successful>"...)
	}
	if v.Unsuccessful != nil {
		b = append(b, "<unsuccessful>"...)
		for _, e := range v.Unsuccessful {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unsuccessful>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplaceIamInstanceProfileAssociationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.IamInstanceProfileAssociation != nil {
		b = append(b, "<iamInstanceProfileAssociation>"...)
		b = v.IamInstanceProfileAssociation.AppendXML(b)
		b = append(b, "</iamInstanceProfileAssociation>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplaceImageCriteriaInAllowedImagesSettingsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.ReturnValue)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplaceNetworkAclAssociationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<newAssociationId>", v.NewAssociationId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplaceRootVolumeTask) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<replaceRootVolumeTaskId>", v.ReplaceRootVolumeTaskId)
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<taskState>", v.TaskState)
	b = xmlenc.String(b, "<startTime>", v.StartTime)
	b = xmlenc.String(b, "<completeTime>", v.CompleteTime)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.Bool(b, "<deleteReplacedRootVolume>", v.DeleteReplacedRootVolume)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplaceRouteTableAssociationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<newAssociationId>", v.NewAssociationId)
	if v.AssociationState != nil {
		b = append(b, "<associationState>"...)
		b = v.AssociationState.AppendXML(b)
		b = append(b, "</associationState>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReplaceTransitGatewayRouteResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Route != nil {
		b = append(b, "<route>"...)
		b = v.Route.AppendXML(b)
		b = append(b, "</route>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RequestSpotFleetResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<spotFleetRequestId>", v.SpotFleetRequestId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RequestSpotInstancesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SpotInstanceRequests != nil {
		b = append(b, "<spotInstanceRequestSet>"...)
		for _, e := range v.SpotInstanceRequests {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</spotInstanceRequestSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Reservation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<reservationId>", v.ReservationId)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<requesterId>", v.RequesterId)
	if v.Groups != nil {
		b = append(b, "<groupSet>"...)
		for _, e := range v.Groups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</groupSet>"...)
	}
	if v.Instances != nil {
		b = append(b, "<instancesSet>"...)
		for _, e := range v.Instances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instancesSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReservedCapacityFallbackOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.MarketTypes != nil {
		b = append(b, "<marketTypeSet>"...)
		for _, e := range v.MarketTypes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</marketTypeSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReservedCapacityOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<allocationStrategy>", v.AllocationStrategy)
	if v.ReservationTypes != nil {
		b = append(b, "<reservationTypeSet>"...)
		for _, e := range v.ReservationTypes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</reservationTypeSet>"...)
	}
	if v.ReservedCapacityFallbackOptions != nil {
		b = append(b, "<reservedCapacityFallbackOptions>"...)
		b = v.ReservedCapacityFallbackOptions.AppendXML(b)
		b = append(b, "</reservedCapacityFallbackOptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReservedInstances) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<currencyCode>", v.CurrencyCode)
	b = xmlenc.String(b, "<instanceTenancy>", v.InstanceTenancy)
	b = xmlenc.String(b, "<offeringClass>", v.OfferingClass)
	b = xmlenc.String(b, "<offeringType>", v.OfferingType)
	if v.RecurringCharges != nil {
		b = append(b, "<recurringCharges>"...)
		for _, e := range v.RecurringCharges {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</recurringCharges>"...)
	}
	b = xmlenc.String(b, "<scope>", v.Scope)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<reservedInstancesId>", v.ReservedInstancesId)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.Time(b, "<start>", v.Start)
	b = xmlenc.Time(b, "<end>", v.End)
	b = xmlenc.Int(b, "<duration>", v.Duration)
	b = xmlenc.Float(b, "<usagePrice>", v.UsagePrice)
	b = xmlenc.Float(b, "<fixedPrice>", v.FixedPrice)
	b = xmlenc.Int(b, "<instanceCount>", v.InstanceCount)
	b = xmlenc.String(b, "<productDescription>", v.ProductDescription)
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ReservedInstancesOffering) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<currencyCode>", v.CurrencyCode)
	b = xmlenc.String(b, "<instanceTenancy>", v.InstanceTenancy)
	b = xmlenc.Bool(b, "<marketplace>", v.Marketplace)
	b = xmlenc.String(b, "<offeringClass>", v.OfferingClass)
	b = xmlenc.String(b, "<offeringType>", v.OfferingType)
	if v.PricingDetails != nil {
		b = append(b, "<pricingDetailsSet>"...)
		for _, e := range v.PricingDetails {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</pricingDetailsSet>"...)
	}
	if v.RecurringCharges != nil {
		b = append(b, "<recurringCharges>"...)
		for _, e := range v.RecurringCharges {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</recurringCharges>"...)
	}
	b = xmlenc.String(b, "<scope>", v.Scope)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<reservedInstancesOfferingId>", v.ReservedInstancesOfferingId)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.Int(b, "<duration>", v.Duration)
	b = xmlenc.Float(b, "<usagePrice>", v.UsagePrice)
	b = xmlenc.Float(b, "<fixedPrice>", v.FixedPrice)
	b = xmlenc.String(b, "<productDescription>", v.ProductDescription)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResetAddressAttributeResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Address != nil {
		b = append(b, "<address>"...)
		b = v.Address.AppendXML(b)
		b = append(b, "</address>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResetEbsDefaultKmsKeyIdResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<kmsKeyId>", v.KmsKeyId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResponseError) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResponseLaunchTemplateData) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<kernelId>", v.KernelId)
	b = xmlenc.Bool(b, "<ebsOptimized>", v.EbsOptimized)
	if v.IamInstanceProfile != nil {
		b = append(b, "<iamInstanceProfile>"...)
		b = v.IamInstanceProfile.AppendXML(b)
		b = append(b, "</iamInstanceProfile>"...)
	}
	if v.BlockDeviceMappings != nil {
		b = append(b, "<blockDeviceMappingSet>"...)
		for _, e := range v.BlockDeviceMappings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</blockDeviceMappingSet>"...)
	}
	if v.NetworkInterfaces != nil {
		b = append(b, "<networkInterfaceSet>"...)
		for _, e := range v.NetworkInterfaces {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</networkInterfaceSet>"...)
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<keyName>", v.KeyName)
	if v.Monitoring != nil {
		b = append(b, "<monitoring>"...)
		b = v.Monitoring.AppendXML(b)
		b = append(b, "</monitoring>"...)
	}
	if v.Placement != nil {
		b = append(b, "<placement>"...)
		b = v.Placement.AppendXML(b)
		b = append(b, "</placement>"...)
	}
	b = xmlenc.String(b, "<ramDiskId>", v.RamDiskId)
	b = xmlenc.Bool(b, "<disableApiTermination>", v.DisableApiTermination)
	b = xmlenc.String(b, "<instanceInitiatedShutdownBehavior>", v.InstanceInitiatedShutdownBehavior)
	b = xmlenc.String(b, "<userData>", v.UserData)
	if v.TagSpecifications != nil {
		b = append(b, "<tagSpecificationSet>"...)
		for _, e := range v.TagSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSpecificationSet>"...)
	}
	if v.ElasticGpuSpecifications != nil {
		b = append(b, "<elasticGpuSpecificationSet>"...)
		for _, e := range v.ElasticGpuSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</elasticGpuSpecificationSet>"...)
	}
	if v.ElasticInferenceAccelerators != nil {
		b = append(b, "<elasticInferenceAcceleratorSet>"...)
		for _, e := range v.ElasticInferenceAccelerators {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</elasticInferenceAcceleratorSet>"...)
	}
	if v.SecurityGroupIds != nil {
		b = append(b, "<securityGroupIdSet>"...)
		for _, e := range v.SecurityGroupIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</securityGroupIdSet>"...)
	}
	if v.SecurityGroups != nil {
		b = append(b, "<securityGroupSet>"...)
		for _, e := range v.SecurityGroups {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</securityGroupSet>"...)
	}
	if v.InstanceMarketOptions != nil {
		b = append(b, "<instanceMarketOptions>"...)
		b = v.InstanceMarketOptions.AppendXML(b)
		b = append(b, "</instanceMarketOptions>"...)
	}
	if v.CreditSpecification != nil {
		b = append(b, "<creditSpecification>"...)
		b = v.CreditSpecification.AppendXML(b)
		b = append(b, "</creditSpecification>"...)
	}
	if v.CpuOptions != nil {
		b = append(b, "<cpuOptions>"...)
		b = v.CpuOptions.AppendXML(b)
		b = append(b, "</cpuOptions>"...)
	}
	if v.CapacityReservationSpecification != nil {
		b = append(b, "<capacityReservationSpecification>"...)
		b = v.CapacityReservationSpecification.AppendXML(b)
		b = append(b, "</capacityReservationSpecification>"...)
	}
	if v.LicenseSpecifications != nil {
		b = append(b, "<licenseSet>"...)
		for _, e := range v.LicenseSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</licenseSet>"...)
	}
	if v.HibernationOptions != nil {
		b = append(b, "<hibernationOptions>"...)
		b = v.HibernationOptions.AppendXML(b)
		b = append(b, "</hibernationOptions>"...)
	}
	if v.MetadataOptions != nil {
		b = append(b, "<metadataOptions>"...)
		b = v.MetadataOptions.AppendXML(b)
		b = append(b, "</metadataOptions>"...)
	}
	if v.EnclaveOptions != nil {
		b = append(b, "<enclaveOptions>"...)
		b = v.EnclaveOptions.AppendXML(b)
		b = append(b, "</enclaveOptions>"...)
	}
	if v.InstanceRequirements != nil {
		b = append(b, "<instanceRequirements>"...)
		b = v.InstanceRequirements.AppendXML(b)
		b = append(b, "</instanceRequirements>"...)
	}
	if v.PrivateDnsNameOptions != nil {
		b = append(b, "<privateDnsNameOptions>"...)
		b = v.PrivateDnsNameOptions.AppendXML(b)
		b = append(b, "</privateDnsNameOptions>"...)
	}
	if v.MaintenanceOptions != nil {
		b = append(b, "<maintenanceOptions>"...)
		b = v.MaintenanceOptions.AppendXML(b)
		b = append(b, "</maintenanceOptions>"...)
	}
	b = xmlenc.Bool(b, "<disableApiStop>", v.DisableApiStop)
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	if v.NetworkPerformanceOptions != nil {
		b = append(b, "<networkPerformanceOptions>"...)
		b = v.NetworkPerformanceOptions.AppendXML(b)
		b = append(b, "</networkPerformanceOptions>"...)
	}
	if v.SecondaryInterfaces != nil {
		b = append(b, "<secondaryInterfaceSet>"...)
		for _, e := range v.SecondaryInterfaces {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</secondaryInterfaceSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RestoreImageFromRecycleBinResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RestoreManagedPrefixListVersionResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PrefixList != nil {
		b = append(b, "<prefixList>"...)
		b = v.PrefixList.AppendXML(b)
		b = append(b, "</prefixList>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RestoreSnapshotFromRecycleBinResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.Bool(b, "<encrypted>", v.Encrypted)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<progress>", v.Progress)
	b = xmlenc.Time(b, "<startTime>", v.StartTime)
	b = xmlenc.String(b, "<status>", v.State)
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	b = xmlenc.Int(b, "<volumeSize>", v.VolumeSize)
	b = xmlenc.String(b, "<sseType>", v.SseType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RestoreSnapshotTierResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.Time(b, "<restoreStartTime>", v.RestoreStartTime)
	b = xmlenc.Int(b, "<restoreDuration>", v.RestoreDuration)
	b = xmlenc.Bool(b, "<isPermanentRestore>", v.IsPermanentRestore)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RestoreVolumeFromRecycleBinResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RevokeClientVpnIngressResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RevokeSecurityGroupEgressResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	if v.UnknownIpPermissions != nil {
		b = append(b, "<unknownIpPermissionSet>"...)
		for _, e := range v.UnknownIpPermissions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unknownIpPermissionSet>"...)
	}
	if v.RevokedSecurityGroupRules != nil {
		b = append(b, "<revokedSecurityGroupRuleSet>"...)
		for _, e := range v.RevokedSecurityGroupRules {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</revokedSecurityGroupRuleSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RevokeSecurityGroupIngressResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	if v.UnknownIpPermissions != nil {
		b = append(b, "<unknownIpPermissionSet>"...)
		for _, e := range v.UnknownIpPermissions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</unknownIpPermissionSet>"...)
	}
	if v.RevokedSecurityGroupRules != nil {
		b = append(b, "<revokedSecurityGroupRuleSet>"...)
		for _, e := range v.RevokedSecurityGroupRules {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</revokedSecurityGroupRuleSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RevokedSecurityGroupRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<securityGroupRuleId>", v.SecurityGroupRuleId)
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	b = xmlenc.Bool(b, "<isEgress>", v.IsEgress)
	b = xmlenc.String(b, "<ipProtocol>", v.IpProtocol)
	b = xmlenc.Int(b, "<fromPort>", v.FromPort)
	b = xmlenc.Int(b, "<toPort>", v.ToPort)
	b = xmlenc.String(b, "<cidrIpv4>", v.CidrIpv4)
	b = xmlenc.String(b, "<cidrIpv6>", v.CidrIpv6)
	b = xmlenc.String(b, "<prefixListId>", v.PrefixListId)
	b = xmlenc.String(b, "<referencedGroupId>", v.ReferencedGroupId)
	b = xmlenc.String(b, "<description>", v.Description)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Route) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<destinationCidrBlock>", v.DestinationCidrBlock)
	b = xmlenc.String(b, "<destinationIpv6CidrBlock>", v.DestinationIpv6CidrBlock)
	b = xmlenc.String(b, "<destinationPrefixListId>", v.DestinationPrefixListId)
	b = xmlenc.String(b, "<egressOnlyInternetGatewayId>", v.EgressOnlyInternetGatewayId)
	b = xmlenc.String(b, "<gatewayId>", v.GatewayId)
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<instanceOwnerId>", v.InstanceOwnerId)
	b = xmlenc.String(b, "<natGatewayId>", v.NatGatewayId)
	b = xmlenc.String(b, "<transitGatewayId>", v.TransitGatewayId)
	b = xmlenc.String(b, "<localGatewayId>", v.LocalGatewayId)
	b = xmlenc.String(b, "<carrierGatewayId>", v.CarrierGatewayId)
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	b = xmlenc.String(b, "<origin>", v.Origin)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<vpcPeeringConnectionId>", v.VpcPeeringConnectionId)
	b = xmlenc.String(b, "<coreNetworkArn>", v.CoreNetworkArn)
	b = xmlenc.String(b, "<odbNetworkArn>", v.OdbNetworkArn)
	b = xmlenc.String(b, "<ipAddress>", v.IpAddress)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RouteTable) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Associations != nil {
		b = append(b, "<associationSet>"...)
		for _, e := range v.Associations {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</associationSet>"...)
	}
	if v.PropagatingVgws != nil {
		b = append(b, "<propagatingVgwSet>"...)
		for _, e := range v.PropagatingVgws {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</propagatingVgwSet>"...)
	}
	b = xmlenc.String(b, "<routeTableId>", v.RouteTableId)
	if v.Routes != nil {
		b = append(b, "<routeSet>"...)
		for _, e := range v.Routes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</routeSet>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RouteTableAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<main>", v.Main)
	b = xmlenc.String(b, "<routeTableAssociationId>", v.RouteTableAssociationId)
	b = xmlenc.String(b, "<routeTableId>", v.RouteTableId)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.String(b, "<gatewayId>", v.GatewayId)
	b = xmlenc.String(b, "<publicIpv4Pool>", v.PublicIpv4Pool)
	if v.AssociationState != nil {
		b = append(b, "<associationState>"...)
		b = v.AssociationState.AppendXML(b)
		b = append(b, "</associationState>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RouteTableAssociationState) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RuleGroupRuleOptionsPair) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ruleGroupArn>", v.RuleGroupArn)
	if v.RuleOptions != nil {
		b = append(b, "<ruleOptionSet>"...)
		for _, e := range v.RuleOptions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ruleOptionSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RuleGroupTypePair) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ruleGroupArn>", v.RuleGroupArn)
	b = xmlenc.String(b, "<ruleGroupType>", v.RuleGroupType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RuleOption) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<keyword>", v.Keyword)
	if v.Settings != nil {
		b = append(b, "<settingSet>"...)
		for _, e := range v.Settings {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</settingSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RunInstancesMonitoringEnabled) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enabled>", v.Enabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SearchTransitGatewayRoutesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Routes != nil {
		b = append(b, "<routeSet>"...)
		for _, e := range v.Routes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</routeSet>"...)
	}
	b = xmlenc.Bool(b, "<additionalRoutesAvailable>", v.AdditionalRoutesAvailable)
	b = xmlenc.String(b, "<nextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SecondaryInterfacePrivateIpAddressSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<privateIpAddress>", v.PrivateIpAddress)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SecurityGroup) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	if v.IpPermissionsEgress != nil {
		b = append(b, "<ipPermissionsEgress>"...)
		for _, e := range v.IpPermissionsEgress {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipPermissionsEgress>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<securityGroupArn>", v.SecurityGroupArn)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	b = xmlenc.String(b, "<groupDescription>", v.Description)
	if v.IpPermissions != nil {
		b = append(b, "<ipPermissions>"...)
		for _, e := range v.IpPermissions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipPermissions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SecurityGroupForVpc) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<primaryVpcId>", v.PrimaryVpcId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SecurityGroupIdentifier) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SecurityGroupReference) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	b = xmlenc.String(b, "<referencingVpcId>", v.ReferencingVpcId)
	b = xmlenc.String(b, "<vpcPeeringConnectionId>", v.VpcPeeringConnectionId)
	b = xmlenc.String(b, "<transitGatewayId>", v.TransitGatewayId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SecurityGroupRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<securityGroupRuleId>", v.SecurityGroupRuleId)
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	b = xmlenc.String(b, "<groupOwnerId>", v.GroupOwnerId)
	b = xmlenc.Bool(b, "<isEgress>", v.IsEgress)
	b = xmlenc.String(b, "<ipProtocol>", v.IpProtocol)
	b = xmlenc.Int(b, "<fromPort>", v.FromPort)
	b = xmlenc.Int(b, "<toPort>", v.ToPort)
	b = xmlenc.String(b, "<cidrIpv4>", v.CidrIpv4)
	b = xmlenc.String(b, "<cidrIpv6>", v.CidrIpv6)
	b = xmlenc.String(b, "<prefixListId>", v.PrefixListId)
	if v.ReferencedGroupInfo != nil {
		b = append(b, "<referencedGroupInfo>"...)
		b = v.ReferencedGroupInfo.AppendXML(b)
		b = append(b, "</referencedGroupInfo>"...)
	}
	b = xmlenc.String(b, "<description>", v.Description)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<securityGroupRuleArn>", v.SecurityGroupRuleArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ServiceConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ServiceType != nil {
		b = append(b, "<serviceType>"...)
		for _, e := range v.ServiceType {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</serviceType>"...)
	}
	b = xmlenc.String(b, "<serviceId>", v.ServiceId)
	b = xmlenc.String(b, "<serviceName>", v.ServiceName)
	b = xmlenc.String(b, "<serviceState>", v.ServiceState)
	if v.AvailabilityZoneIds != nil {
		b = append(b, "<availabilityZoneIdSet>"...)
		for _, e := range v.AvailabilityZoneIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</availabilityZoneIdSet>"...)
	}
	if v.AvailabilityZones != nil {
		b = append(b, "<availabilityZoneSet>"...)
		for _, e := range v.AvailabilityZones {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</availabilityZoneSet>"...)
	}
	b = xmlenc.Bool(b, "<acceptanceRequired>", v.AcceptanceRequired)
	b = xmlenc.Bool(b, "<managesVpcEndpoints>", v.ManagesVpcEndpoints)
	if v.NetworkLoadBalancerArns != nil {
		b = append(b, "<networkLoadBalancerArnSet>"...)
		for _, e := range v.NetworkLoadBalancerArns {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</networkLoadBalancerArnSet>"...)
	}
	if v.GatewayLoadBalancerArns != nil {
		b = append(b, "<gatewayLoadBalancerArnSet>"...)
		for _, e := range v.GatewayLoadBalancerArns {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</gatewayLoadBalancerArnSet>"...)
	}
	if v.SupportedIpAddressTypes != nil {
		b = append(b, "<supportedIpAddressTypeSet>"...)
		for _, e := range v.SupportedIpAddressTypes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</supportedIpAddressTypeSet>"...)
	}
	if v.BaseEndpointDnsNames != nil {
		b = append(b, "<baseEndpointDnsNameSet>"...)
		for _, e := range v.BaseEndpointDnsNames {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</baseEndpointDnsNameSet>"...)
	}
	b = xmlenc.String(b, "<privateDnsName>", v.PrivateDnsName)
	if v.PrivateDnsNameConfiguration != nil {
		b = append(b, "<privateDnsNameConfiguration>"...)
		b = v.PrivateDnsNameConfiguration.AppendXML(b)
		b = append(b, "</privateDnsNameConfiguration>"...)
	}
	b = xmlenc.String(b, "<payerResponsibility>", v.PayerResponsibility)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	if v.SupportedRegions != nil {
		b = append(b, "<supportedRegionSet>"...)
		for _, e := range v.SupportedRegions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</supportedRegionSet>"...)
	}
	b = xmlenc.Bool(b, "<remoteAccessEnabled>", v.RemoteAccessEnabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ServiceDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<serviceName>", v.ServiceName)
	b = xmlenc.String(b, "<serviceId>", v.ServiceId)
	if v.ServiceType != nil {
		b = append(b, "<serviceType>"...)
		for _, e := range v.ServiceType {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</serviceType>"...)
	}
	b = xmlenc.String(b, "<serviceRegion>", v.ServiceRegion)
	if v.AvailabilityZoneIds != nil {
		b = append(b, "<availabilityZoneIdSet>"...)
		for _, e := range v.AvailabilityZoneIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</availabilityZoneIdSet>"...)
	}
	if v.AvailabilityZones != nil {
		b = append(b, "<availabilityZoneSet>"...)
		for _, e := range v.AvailabilityZones {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</availabilityZoneSet>"...)
	}
	b = xmlenc.String(b, "<owner>", v.Owner)
	if v.BaseEndpointDnsNames != nil {
		b = append(b, "<baseEndpointDnsNameSet>"...)
		for _, e := range v.BaseEndpointDnsNames {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</baseEndpointDnsNameSet>"...)
	}
	b = xmlenc.String(b, "<privateDnsName>", v.PrivateDnsName)
	if v.PrivateDnsNames != nil {
		b = append(b, "<privateDnsNameSet>"...)
		for _, e := range v.PrivateDnsNames {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</privateDnsNameSet>"...)
	}
	b = xmlenc.Bool(b, "<vpcEndpointPolicySupported>", v.VpcEndpointPolicySupported)
	b = xmlenc.Bool(b, "<acceptanceRequired>", v.AcceptanceRequired)
	b = xmlenc.Bool(b, "<managesVpcEndpoints>", v.ManagesVpcEndpoints)
	b = xmlenc.String(b, "<payerResponsibility>", v.PayerResponsibility)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<privateDnsNameVerificationState>", v.PrivateDnsNameVerificationState)
	if v.SupportedIpAddressTypes != nil {
		b = append(b, "<supportedIpAddressTypeSet>"...)
		for _, e := range v.SupportedIpAddressTypes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</supportedIpAddressTypeSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ServiceTypeDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<serviceType>", v.ServiceType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Snapshot) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ownerAlias>", v.OwnerAlias)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<storageTier>", v.StorageTier)
	b = xmlenc.Time(b, "<restoreExpiryTime>", v.RestoreExpiryTime)
	b = xmlenc.String(b, "<sseType>", v.SseType)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<transferType>", v.TransferType)
	b = xmlenc.Int(b, "<completionDurationMinutes>", v.CompletionDurationMinutes)
	b = xmlenc.Time(b, "<completionTime>", v.CompletionTime)
	b = xmlenc.Int(b, "<fullSnapshotSizeInBytes>", v.FullSnapshotSizeInBytes)
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	b = xmlenc.String(b, "<status>", v.State)
	b = xmlenc.String(b, "<statusMessage>", v.StateMessage)
	b = xmlenc.Time(b, "<startTime>", v.StartTime)
	b = xmlenc.String(b, "<progress>", v.Progress)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.Int(b, "<volumeSize>", v.VolumeSize)
	b = xmlenc.Bool(b, "<encrypted>", v.Encrypted)
	b = xmlenc.String(b, "<kmsKeyId>", v.KmsKeyId)
	b = xmlenc.String(b, "<dataEncryptionKeyId>", v.DataEncryptionKeyId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SnapshotDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<deviceName>", v.DeviceName)
	b = xmlenc.Float(b, "<diskImageSize>", v.DiskImageSize)
	b = xmlenc.String(b, "<format>", v.Format)
	b = xmlenc.String(b, "<progress>", v.Progress)
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	b = xmlenc.String(b, "<url>", v.Url)
	if v.UserBucket != nil {
		b = append(b, "<userBucket>"...)
		b = v.UserBucket.AppendXML(b)
		b = append(b, "</userBucket>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SnapshotInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.Bool(b, "<encrypted>", v.Encrypted)
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.Int(b, "<volumeSize>", v.VolumeSize)
	b = xmlenc.Time(b, "<startTime>", v.StartTime)
	b = xmlenc.String(b, "<progress>", v.Progress)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	b = xmlenc.String(b, "<sseType>", v.SseType)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SnapshotRecycleBinInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.Time(b, "<recycleBinEnterTime>", v.RecycleBinEnterTime)
	b = xmlenc.Time(b, "<recycleBinExitTime>", v.RecycleBinExitTime)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SnapshotTaskDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.Float(b, "<diskImageSize>", v.DiskImageSize)
	b = xmlenc.Bool(b, "<encrypted>", v.Encrypted)
	b = xmlenc.String(b, "<format>", v.Format)
	b = xmlenc.String(b, "<kmsKeyId>", v.KmsKeyId)
	b = xmlenc.String(b, "<progress>", v.Progress)
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	b = xmlenc.String(b, "<url>", v.Url)
	if v.UserBucket != nil {
		b = append(b, "<userBucket>"...)
		b = v.UserBucket.AppendXML(b)
		b = append(b, "</userBucket>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SnapshotTierStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<storageTier>", v.StorageTier)
	b = xmlenc.Time(b, "<lastTieringStartTime>", v.LastTieringStartTime)
	b = xmlenc.Int(b, "<lastTieringProgress>", v.LastTieringProgress)
	b = xmlenc.String(b, "<lastTieringOperationStatus>", v.LastTieringOperationStatus)
	b = xmlenc.String(b, "<lastTieringOperationStatusDetail>", v.LastTieringOperationStatusDetail)
	b = xmlenc.Time(b, "<archivalCompleteTime>", v.ArchivalCompleteTime)
	b = xmlenc.Time(b, "<restoreExpiryTime>", v.RestoreExpiryTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotCapacityRebalance) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<replacementStrategy>", v.ReplacementStrategy)
	b = xmlenc.Int(b, "<terminationDelay>", v.TerminationDelay)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotFleetLaunchSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<addressingType>", v.AddressingType)
	if v.BlockDeviceMappings != nil {
		b = append(b, "<blockDeviceMapping>"...)
		for _, e := range v.BlockDeviceMappings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</blockDeviceMapping>"...)
	}
	b = xmlenc.Bool(b, "<ebsOptimized>", v.EbsOptimized)
	if v.IamInstanceProfile != nil {
		b = append(b, "<iamInstanceProfile>"...)
		b = v.IamInstanceProfile.AppendXML(b)
		b = append(b, "</iamInstanceProfile>"...)
	}
	b = xmlenc.String(b, "<imageId>", v.ImageId)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<kernelId>", v.KernelId)
	b = xmlenc.String(b, "<keyName>", v.KeyName)
	if v.Monitoring != nil {
		b = append(b, "<monitoring>"...)
		b = v.Monitoring.AppendXML(b)
		b = append(b, "</monitoring>"...)
	}
	if v.NetworkInterfaces != nil {
		b = append(b, "<networkInterfaceSet>"...)
		for _, e := range v.NetworkInterfaces {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</networkInterfaceSet>"...)
	}
	if v.Placement != nil {
		b = append(b, "<placement>"...)
		b = v.Placement.AppendXML(b)
		b = append(b, "</placement>"...)
	}
	b = xmlenc.String(b, "<ramdiskId>", v.RamdiskId)
	b = xmlenc.String(b, "<spotPrice>", v.SpotPrice)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.String(b, "<userData>", v.UserData)
	b = xmlenc.Float(b, "<weightedCapacity>", v.WeightedCapacity)
	if v.TagSpecifications != nil {
		b = append(b, "<tagSpecificationSet>"...)
		for _, e := range v.TagSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSpecificationSet>"...)
	}
	if v.InstanceRequirements != nil {
		b = append(b, "<instanceRequirements>"...)
		b = v.InstanceRequirements.AppendXML(b)
		b = append(b, "</instanceRequirements>"...)
	}
	if v.SecurityGroups != nil {
		b = append(b, "<groupSet>"...)
		for _, e := range v.SecurityGroups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</groupSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotFleetMonitoring) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enabled>", v.Enabled)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotFleetRequestConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<activityStatus>", v.ActivityStatus)
	b = xmlenc.Time(b, "<createTime>", v.CreateTime)
	if v.SpotFleetRequestConfig != nil {
		b = append(b, "<spotFleetRequestConfig>"...)
		b = v.SpotFleetRequestConfig.AppendXML(b)
		b = append(b, "</spotFleetRequestConfig>"...)
	}
	b = xmlenc.String(b, "<spotFleetRequestId>", v.SpotFleetRequestId)
	b = xmlenc.String(b, "<spotFleetRequestState>", v.SpotFleetRequestState)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotFleetRequestConfigData) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<allocationStrategy>", v.AllocationStrategy)
	b = xmlenc.String(b, "<onDemandAllocationStrategy>", v.OnDemandAllocationStrategy)
	if v.SpotMaintenanceStrategies != nil {
		b = append(b, "<spotMaintenanceStrategies>"...)
		b = v.SpotMaintenanceStrategies.AppendXML(b)
		b = append(b, "</spotMaintenanceStrategies>"...)
	}
	b = xmlenc.String(b, "<clientToken>", v.ClientToken)
	b = xmlenc.String(b, "<excessCapacityTerminationPolicy>", v.ExcessCapacityTerminationPolicy)
	b = xmlenc.Float(b, "<fulfilledCapacity>", v.FulfilledCapacity)
	b = xmlenc.Float(b, "<onDemandFulfilledCapacity>", v.OnDemandFulfilledCapacity)
	b = xmlenc.String(b, "<iamFleetRole>", v.IamFleetRole)
	if v.LaunchSpecifications != nil {
		b = append(b, "<launchSpecifications>"...)
		for _, e := range v.LaunchSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</launchSpecifications>"...)
	}
	if v.LaunchTemplateConfigs != nil {
		b = append(b, "<launchTemplateConfigs>"...)
		for _, e := range v.LaunchTemplateConfigs {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</launchTemplateConfigs>"...)
	}
	b = xmlenc.String(b, "<spotPrice>", v.SpotPrice)
	b = xmlenc.Int(b, "<targetCapacity>", v.TargetCapacity)
	b = xmlenc.Int(b, "<onDemandTargetCapacity>", v.OnDemandTargetCapacity)
	b = xmlenc.String(b, "<onDemandMaxTotalPrice>", v.OnDemandMaxTotalPrice)
	b = xmlenc.String(b, "<spotMaxTotalPrice>", v.SpotMaxTotalPrice)
	b = xmlenc.Bool(b, "<terminateInstancesWithExpiration>", v.TerminateInstancesWithExpiration)
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.Time(b, "<validFrom>", v.ValidFrom)
	b = xmlenc.Time(b, "<validUntil>", v.ValidUntil)
	b = xmlenc.Bool(b, "<replaceUnhealthyInstances>", v.ReplaceUnhealthyInstances)
	b = xmlenc.String(b, "<instanceInterruptionBehavior>", v.InstanceInterruptionBehavior)
	if v.LoadBalancersConfig != nil {
		b = append(b, "<loadBalancersConfig>"...)
		b = v.LoadBalancersConfig.AppendXML(b)
		b = append(b, "</loadBalancersConfig>"...)
	}
	b = xmlenc.Int(b, "<instancePoolsToUseCount>", v.InstancePoolsToUseCount)
	b = xmlenc.String(b, "<context>", v.Context)
	b = xmlenc.String(b, "<targetCapacityUnitType>", v.TargetCapacityUnitType)
	if v.TagSpecifications != nil {
		b = append(b, "<TagSpecification>"...)
		for _, e := range v.TagSpecifications {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</TagSpecification>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotFleetTagSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	if v.Tags != nil {
		b = append(b, "<tag>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tag>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotInstanceRequest) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<actualBlockHourlyPrice>", v.ActualBlockHourlyPrice)
	b = xmlenc.String(b, "<availabilityZoneGroup>", v.AvailabilityZoneGroup)
	b = xmlenc.Int(b, "<blockDurationMinutes>", v.BlockDurationMinutes)
	b = xmlenc.Time(b, "<createTime>", v.CreateTime)
	if v.Fault != nil {
		b = append(b, "<fault>"...)
		b = v.Fault.AppendXML(b)
		b = append(b, "</fault>"...)
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<launchGroup>", v.LaunchGroup)
	if v.LaunchSpecification != nil {
		b = append(b, "<launchSpecification>"...)
		b = v.LaunchSpecification.AppendXML(b)
		b = append(b, "</launchSpecification>"...)
	}
	b = xmlenc.String(b, "<launchedAvailabilityZone>", v.LaunchedAvailabilityZone)
	b = xmlenc.String(b, "<launchedAvailabilityZoneId>", v.LaunchedAvailabilityZoneId)
	b = xmlenc.String(b, "<productDescription>", v.ProductDescription)
	b = xmlenc.String(b, "<spotInstanceRequestId>", v.SpotInstanceRequestId)
	b = xmlenc.String(b, "<spotPrice>", v.SpotPrice)
	b = xmlenc.String(b, "<state>", v.State)
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.Time(b, "<validFrom>", v.ValidFrom)
	b = xmlenc.Time(b, "<validUntil>", v.ValidUntil)
	b = xmlenc.String(b, "<instanceInterruptionBehavior>", v.InstanceInterruptionBehavior)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotInstanceStateFault) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotInstanceStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	b = xmlenc.Time(b, "<updateTime>", v.UpdateTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotMaintenanceStrategies) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.CapacityRebalance != nil {
		b = append(b, "<capacityRebalance>"...)
		b = v.CapacityRebalance.AppendXML(b)
		b = append(b, "</capacityRebalance>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<allocationStrategy>", v.AllocationStrategy)
	if v.MaintenanceStrategies != nil {
		b = append(b, "<maintenanceStrategies>"...)
		b = v.MaintenanceStrategies.AppendXML(b)
		b = append(b, "</maintenanceStrategies>"...)
	}
	b = xmlenc.String(b, "<instanceInterruptionBehavior>", v.InstanceInterruptionBehavior)
	b = xmlenc.Int(b, "<instancePoolsToUseCount>", v.InstancePoolsToUseCount)
	b = xmlenc.Bool(b, "<singleInstanceType>", v.SingleInstanceType)
	b = xmlenc.Bool(b, "<singleAvailabilityZone>", v.SingleAvailabilityZone)
	b = xmlenc.Int(b, "<minTargetCapacity>", v.MinTargetCapacity)
	b = xmlenc.String(b, "<maxTotalPrice>", v.MaxTotalPrice)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotPlacement) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	b = xmlenc.String(b, "<tenancy>", v.Tenancy)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SpotPrice) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<instanceType>", v.InstanceType)
	b = xmlenc.String(b, "<productDescription>", v.ProductDescription)
	b = xmlenc.String(b, "<spotPrice>", v.SpotPrice)
	b = xmlenc.Time(b, "<timestamp>", v.Timestamp)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StaleIpPermission) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<fromPort>", v.FromPort)
	b = xmlenc.String(b, "<ipProtocol>", v.IpProtocol)
	if v.IpRanges != nil {
		b = append(b, "<ipRanges>"...)
		for _, e := range v.IpRanges {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</ipRanges>"...)
	}
	if v.PrefixListIds != nil {
		b = append(b, "<prefixListIds>"...)
		for _, e := range v.PrefixListIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</prefixListIds>"...)
	}
	b = xmlenc.Int(b, "<toPort>", v.ToPort)
	if v.UserIdGroupPairs != nil {
		b = append(b, "<groups>"...)
		for _, e := range v.UserIdGroupPairs {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</groups>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StaleSecurityGroup) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	if v.StaleIpPermissions != nil {
		b = append(b, "<staleIpPermissions>"...)
		for _, e := range v.StaleIpPermissions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</staleIpPermissions>"...)
	}
	if v.StaleIpPermissionsEgress != nil {
		b = append(b, "<staleIpPermissionsEgress>"...)
		for _, e := range v.StaleIpPermissionsEgress {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</staleIpPermissionsEgress>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StartInstancesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.StartingInstances != nil {
		b = append(b, "<instancesSet>"...)
		for _, e := range v.StartingInstances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instancesSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StartNetworkInsightsAnalysisResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.NetworkInsightsAnalysis != nil {
		b = append(b, "<networkInsightsAnalysis>"...)
		b = v.NetworkInsightsAnalysis.AppendXML(b)
		b = append(b, "</networkInsightsAnalysis>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StateReason) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *StopInstancesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.StoppingInstances != nil {
		b = append(b, "<instancesSet>"...)
		for _, e := range v.StoppingInstances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instancesSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Subnet) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.Int(b, "<enableLniAtDeviceIndex>", v.EnableLniAtDeviceIndex)
	b = xmlenc.Bool(b, "<mapCustomerOwnedIpOnLaunch>", v.MapCustomerOwnedIpOnLaunch)
	b = xmlenc.String(b, "<customerOwnedIpv4Pool>", v.CustomerOwnedIpv4Pool)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.Bool(b, "<assignIpv6AddressOnCreation>", v.AssignIpv6AddressOnCreation)
	if v.Ipv6CidrBlockAssociationSet != nil {
		b = append(b, "<ipv6CidrBlockAssociationSet>"...)
		for _, e := range v.Ipv6CidrBlockAssociationSet {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6CidrBlockAssociationSet>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<subnetArn>", v.SubnetArn)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	b = xmlenc.Bool(b, "<enableDns64>", v.EnableDns64)
	b = xmlenc.Bool(b, "<ipv6Native>", v.Ipv6Native)
	if v.PrivateDnsNameOptionsOnLaunch != nil {
		b = append(b, "<privateDnsNameOptionsOnLaunch>"...)
		b = v.PrivateDnsNameOptionsOnLaunch.AppendXML(b)
		b = append(b, "</privateDnsNameOptionsOnLaunch>"...)
	}
	if v.BlockPublicAccessStates != nil {
		b = append(b, "<blockPublicAccessStates>"...)
		b = v.BlockPublicAccessStates.AppendXML(b)
		b = append(b, "</blockPublicAccessStates>"...)
	}
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<cidrBlock>", v.CidrBlock)
	b = xmlenc.Int(b, "<availableIpAddressCount>", v.AvailableIpAddressCount)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.Bool(b, "<defaultForAz>", v.DefaultForAz)
	b = xmlenc.Bool(b, "<mapPublicIpOnLaunch>", v.MapPublicIpOnLaunch)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SubnetCidrBlockState) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SubnetCidrReservation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<subnetCidrReservationId>", v.SubnetCidrReservationId)
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	b = xmlenc.String(b, "<cidr>", v.Cidr)
	b = xmlenc.String(b, "<reservationType>", v.ReservationType)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<description>", v.Description)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SubnetIpPrefixes) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<subnetId>", v.SubnetId)
	if v.IpPrefixes != nil {
		b = append(b, "<ipPrefixSet>"...)
		for _, e := range v.IpPrefixes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</ipPrefixSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SubnetIpv6CidrBlockAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	b = xmlenc.String(b, "<ipv6CidrBlock>", v.Ipv6CidrBlock)
	if v.Ipv6CidrBlockState != nil {
		b = append(b, "<ipv6CidrBlockState>"...)
		b = v.Ipv6CidrBlockState.AppendXML(b)
		b = append(b, "</ipv6CidrBlockState>"...)
	}
	b = xmlenc.String(b, "<ipv6AddressAttribute>", v.Ipv6AddressAttribute)
	b = xmlenc.String(b, "<ipSource>", v.IpSource)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SuccessfulInstanceCreditSpecificationItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SupportedRegionDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<region>", v.Region)
	b = xmlenc.String(b, "<serviceState>", v.ServiceState)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Tag) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<key>", v.Key)
	b = xmlenc.String(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagDescription) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<key>", v.Key)
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	b = xmlenc.String(b, "<value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagFieldSpecificationResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	if v.TagKeys != nil {
		b = append(b, "<tagKeySet>"...)
		for _, e := range v.TagKeys {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</tagKeySet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagSpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	if v.Tags != nil {
		b = append(b, "<Tag>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</Tag>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetCapacitySpecification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<totalTargetCapacity>", v.TotalTargetCapacity)
	b = xmlenc.Int(b, "<onDemandTargetCapacity>", v.OnDemandTargetCapacity)
	b = xmlenc.Int(b, "<spotTargetCapacity>", v.SpotTargetCapacity)
	b = xmlenc.String(b, "<defaultTargetCapacityType>", v.DefaultTargetCapacityType)
	b = xmlenc.String(b, "<targetCapacityUnitType>", v.TargetCapacityUnitType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetGroup) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<arn>", v.Arn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetGroupsConfig) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TargetGroups != nil {
		b = append(b, "<targetGroups>"...)
		for _, e := range v.TargetGroups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</targetGroups>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TargetNetwork) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<targetNetworkId>", v.TargetNetworkId)
	b = xmlenc.String(b, "<clientVpnEndpointId>", v.ClientVpnEndpointId)
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	if v.SecurityGroups != nil {
		b = append(b, "<securityGroups>"...)
		for _, e := range v.SecurityGroups {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</securityGroups>"...)
	}
	if v.AvailabilityZones != nil {
		b = append(b, "<availabilityZoneSet>"...)
		for _, e := range v.AvailabilityZones {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</availabilityZoneSet>"...)
	}
	if v.AvailabilityZoneIds != nil {
		b = append(b, "<availabilityZoneIdSet>"...)
		for _, e := range v.AvailabilityZoneIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</availabilityZoneIdSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TerminateClientVpnConnectionsResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<clientVpnEndpointId>", v.ClientVpnEndpointId)
	b = xmlenc.String(b, "<username>", v.Username)
	if v.ConnectionStatuses != nil {
		b = append(b, "<connectionStatuses>"...)
		for _, e := range v.ConnectionStatuses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</connectionStatuses>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TerminateConnectionStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<connectionId>", v.ConnectionId)
	if v.PreviousStatus != nil {
		b = append(b, "<previousStatus>"...)
		b = v.PreviousStatus.AppendXML(b)
		b = append(b, "</previousStatus>"...)
	}
	if v.CurrentStatus != nil {
		b = append(b, "<currentStatus>"...)
		b = v.CurrentStatus.AppendXML(b)
		b = append(b, "</currentStatus>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TerminateInstancesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.TerminatingInstances != nil {
		b = append(b, "<instancesSet>"...)
		for _, e := range v.TerminatingInstances {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instancesSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TotalLocalStorageGB) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Float(b, "<min>", v.Min)
	b = xmlenc.Float(b, "<max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TrafficMirrorFilter) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<trafficMirrorFilterId>", v.TrafficMirrorFilterId)
	if v.IngressFilterRules != nil {
		b = append(b, "<ingressFilterRuleSet>"...)
		for _, e := range v.IngressFilterRules {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ingressFilterRuleSet>"...)
	}
	if v.EgressFilterRules != nil {
		b = append(b, "<egressFilterRuleSet>"...)
		for _, e := range v.EgressFilterRules {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</egressFilterRuleSet>"...)
	}
	if v.NetworkServices != nil {
		b = append(b, "<networkServiceSet>"...)
		for _, e := range v.NetworkServices {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</networkServiceSet>"...)
	}
	b = xmlenc.String(b, "<description>", v.Description)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TrafficMirrorFilterRule) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<trafficMirrorFilterRuleId>", v.TrafficMirrorFilterRuleId)
	b = xmlenc.String(b, "<trafficMirrorFilterId>", v.TrafficMirrorFilterId)
	b = xmlenc.String(b, "<trafficDirection>", v.TrafficDirection)
	b = xmlenc.Int(b, "<ruleNumber>", v.RuleNumber)
	b = xmlenc.String(b, "<ruleAction>", v.RuleAction)
	b = xmlenc.Int(b, "<protocol>", v.Protocol)
	if v.DestinationPortRange != nil {
		b = append(b, "<destinationPortRange>"...)
		b = v.DestinationPortRange.AppendXML(b)
		b = append(b, "</destinationPortRange>"...)
	}
	if v.SourcePortRange != nil {
		b = append(b, "<sourcePortRange>"...)
		b = v.SourcePortRange.AppendXML(b)
		b = append(b, "</sourcePortRange>"...)
	}
	b = xmlenc.String(b, "<destinationCidrBlock>", v.DestinationCidrBlock)
	b = xmlenc.String(b, "<sourceCidrBlock>", v.SourceCidrBlock)
	b = xmlenc.String(b, "<description>", v.Description)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TrafficMirrorPortRange) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<fromPort>", v.FromPort)
	b = xmlenc.Int(b, "<toPort>", v.ToPort)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TrafficMirrorSession) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<trafficMirrorSessionId>", v.TrafficMirrorSessionId)
	b = xmlenc.String(b, "<trafficMirrorTargetId>", v.TrafficMirrorTargetId)
	b = xmlenc.String(b, "<trafficMirrorFilterId>", v.TrafficMirrorFilterId)
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.Int(b, "<packetLength>", v.PacketLength)
	b = xmlenc.Int(b, "<sessionNumber>", v.SessionNumber)
	b = xmlenc.Int(b, "<virtualNetworkId>", v.VirtualNetworkId)
	b = xmlenc.String(b, "<description>", v.Description)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TrafficMirrorTarget) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<trafficMirrorTargetId>", v.TrafficMirrorTargetId)
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	b = xmlenc.String(b, "<networkLoadBalancerArn>", v.NetworkLoadBalancerArn)
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<gatewayLoadBalancerEndpointId>", v.GatewayLoadBalancerEndpointId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGateway) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayId>", v.TransitGatewayId)
	b = xmlenc.String(b, "<transitGatewayArn>", v.TransitGatewayArn)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.Time(b, "<creationTime>", v.CreationTime)
	if v.Options != nil {
		b = append(b, "<options>"...)
		b = v.Options.AppendXML(b)
		b = append(b, "</options>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayRouteTableId>", v.TransitGatewayRouteTableId)
	b = xmlenc.String(b, "<transitGatewayAttachmentId>", v.TransitGatewayAttachmentId)
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayAttachment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayAttachmentId>", v.TransitGatewayAttachmentId)
	b = xmlenc.String(b, "<transitGatewayId>", v.TransitGatewayId)
	b = xmlenc.String(b, "<transitGatewayOwnerId>", v.TransitGatewayOwnerId)
	b = xmlenc.String(b, "<resourceOwnerId>", v.ResourceOwnerId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	b = xmlenc.String(b, "<state>", v.State)
	if v.Association != nil {
		b = append(b, "<association>"...)
		b = v.Association.AppendXML(b)
		b = append(b, "</association>"...)
	}
	b = xmlenc.Time(b, "<creationTime>", v.CreationTime)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayAttachmentAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayRouteTableId>", v.TransitGatewayRouteTableId)
	b = xmlenc.String(b, "<transitGatewayPolicyTableId>", v.TransitGatewayPolicyTableId)
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayAttachmentPropagation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayRouteTableId>", v.TransitGatewayRouteTableId)
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayConfigurationDescribeEndpointStructure) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayId>", v.TransitGatewayId)
	b = xmlenc.String(b, "<transitGatewayAttachmentId>", v.TransitGatewayAttachmentId)
	if v.AvailabilityZones != nil {
		b = append(b, "<availabilityZoneSet>"...)
		for _, e := range v.AvailabilityZones {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</availabilityZoneSet>"...)
	}
	if v.AvailabilityZoneIds != nil {
		b = append(b, "<availabilityZoneIdSet>"...)
		for _, e := range v.AvailabilityZoneIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</availabilityZoneIdSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<amazonSideAsn>", v.AmazonSideAsn)
	if v.TransitGatewayCidrBlocks != nil {
		b = append(b, "<transitGatewayCidrBlocks>"...)
		for _, e := range v.TransitGatewayCidrBlocks {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</transitGatewayCidrBlocks>"...)
	}
	b = xmlenc.String(b, "<autoAcceptSharedAttachments>", v.AutoAcceptSharedAttachments)
	b = xmlenc.String(b, "<defaultRouteTableAssociation>", v.DefaultRouteTableAssociation)
	b = xmlenc.String(b, "<associationDefaultRouteTableId>", v.AssociationDefaultRouteTableId)
	b = xmlenc.String(b, "<defaultRouteTablePropagation>", v.DefaultRouteTablePropagation)
	b = xmlenc.String(b, "<propagationDefaultRouteTableId>", v.PropagationDefaultRouteTableId)
	b = xmlenc.String(b, "<vpnEcmpSupport>", v.VpnEcmpSupport)
	b = xmlenc.String(b, "<dnsSupport>", v.DnsSupport)
	b = xmlenc.String(b, "<securityGroupReferencingSupport>", v.SecurityGroupReferencingSupport)
	b = xmlenc.String(b, "<multicastSupport>", v.MulticastSupport)
	if v.EncryptionSupport != nil {
		b = append(b, "<encryptionSupport>"...)
		b = v.EncryptionSupport.AppendXML(b)
		b = append(b, "</encryptionSupport>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayPrefixListAttachment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayAttachmentId>", v.TransitGatewayAttachmentId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayPrefixListReference) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayRouteTableId>", v.TransitGatewayRouteTableId)
	b = xmlenc.String(b, "<prefixListId>", v.PrefixListId)
	b = xmlenc.String(b, "<prefixListOwnerId>", v.PrefixListOwnerId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.Bool(b, "<blackhole>", v.Blackhole)
	if v.TransitGatewayAttachment != nil {
		b = append(b, "<transitGatewayAttachment>"...)
		b = v.TransitGatewayAttachment.AppendXML(b)
		b = append(b, "</transitGatewayAttachment>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayPropagation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayAttachmentId>", v.TransitGatewayAttachmentId)
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	b = xmlenc.String(b, "<transitGatewayRouteTableId>", v.TransitGatewayRouteTableId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<transitGatewayRouteTableAnnouncementId>", v.TransitGatewayRouteTableAnnouncementId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayRoute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<destinationCidrBlock>", v.DestinationCidrBlock)
	b = xmlenc.String(b, "<prefixListId>", v.PrefixListId)
	b = xmlenc.String(b, "<transitGatewayRouteTableAnnouncementId>", v.TransitGatewayRouteTableAnnouncementId)
	if v.TransitGatewayAttachments != nil {
		b = append(b, "<transitGatewayAttachments>"...)
		for _, e := range v.TransitGatewayAttachments {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</transitGatewayAttachments>"...)
	}
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayRouteAttachment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	b = xmlenc.String(b, "<transitGatewayAttachmentId>", v.TransitGatewayAttachmentId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayRouteTable) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayRouteTableId>", v.TransitGatewayRouteTableId)
	b = xmlenc.String(b, "<transitGatewayId>", v.TransitGatewayId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.Bool(b, "<defaultAssociationRouteTable>", v.DefaultAssociationRouteTable)
	b = xmlenc.Bool(b, "<defaultPropagationRouteTable>", v.DefaultPropagationRouteTable)
	b = xmlenc.Time(b, "<creationTime>", v.CreationTime)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayRouteTableAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayAttachmentId>", v.TransitGatewayAttachmentId)
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayRouteTablePropagation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayAttachmentId>", v.TransitGatewayAttachmentId)
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<transitGatewayRouteTableAnnouncementId>", v.TransitGatewayRouteTableAnnouncementId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayRouteTableRoute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<destinationCidr>", v.DestinationCidr)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<routeOrigin>", v.RouteOrigin)
	b = xmlenc.String(b, "<prefixListId>", v.PrefixListId)
	b = xmlenc.String(b, "<attachmentId>", v.AttachmentId)
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	b = xmlenc.String(b, "<resourceType>", v.ResourceType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayVpcAttachment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<transitGatewayAttachmentId>", v.TransitGatewayAttachmentId)
	b = xmlenc.String(b, "<transitGatewayId>", v.TransitGatewayId)
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<vpcOwnerId>", v.VpcOwnerId)
	b = xmlenc.String(b, "<state>", v.State)
	if v.SubnetIds != nil {
		b = append(b, "<subnetIds>"...)
		for _, e := range v.SubnetIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</subnetIds>"...)
	}
	b = xmlenc.Time(b, "<creationTime>", v.CreationTime)
	if v.Options != nil {
		b = append(b, "<options>"...)
		b = v.Options.AppendXML(b)
		b = append(b, "</options>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TransitGatewayVpcAttachmentOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<dnsSupport>", v.DnsSupport)
	b = xmlenc.String(b, "<securityGroupReferencingSupport>", v.SecurityGroupReferencingSupport)
	b = xmlenc.String(b, "<ipv6Support>", v.Ipv6Support)
	b = xmlenc.String(b, "<applianceModeSupport>", v.ApplianceModeSupport)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TunnelOption) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<outsideIpAddress>", v.OutsideIpAddress)
	b = xmlenc.String(b, "<tunnelInsideCidr>", v.TunnelInsideCidr)
	b = xmlenc.String(b, "<tunnelInsideIpv6Cidr>", v.TunnelInsideIpv6Cidr)
	b = xmlenc.String(b, "<preSharedKey>", v.PreSharedKey)
	b = xmlenc.Int(b, "<phase1LifetimeSeconds>", v.Phase1LifetimeSeconds)
	b = xmlenc.Int(b, "<phase2LifetimeSeconds>", v.Phase2LifetimeSeconds)
	b = xmlenc.Int(b, "<rekeyMarginTimeSeconds>", v.RekeyMarginTimeSeconds)
	b = xmlenc.Int(b, "<rekeyFuzzPercentage>", v.RekeyFuzzPercentage)
	b = xmlenc.Int(b, "<replayWindowSize>", v.ReplayWindowSize)
	b = xmlenc.Int(b, "<dpdTimeoutSeconds>", v.DpdTimeoutSeconds)
	b = xmlenc.String(b, "<dpdTimeoutAction>", v.DpdTimeoutAction)
	if v.Phase1EncryptionAlgorithms != nil {
		b = append(b, "<phase1EncryptionAlgorithmSet>"...)
		for _, e := range v.Phase1EncryptionAlgorithms {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</phase1EncryptionAlgorithmSet>"...)
	}
	if v.Phase2EncryptionAlgorithms != nil {
		b = append(b, "<phase2EncryptionAlgorithmSet>"...)
		for _, e := range v.Phase2EncryptionAlgorithms {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</phase2EncryptionAlgorithmSet>"...)
	}
	if v.Phase1IntegrityAlgorithms != nil {
		b = append(b, "<phase1IntegrityAlgorithmSet>"...)
		for _, e := range v.Phase1IntegrityAlgorithms {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</phase1IntegrityAlgorithmSet>"...)
	}
	if v.Phase2IntegrityAlgorithms != nil {
		b = append(b, "<phase2IntegrityAlgorithmSet>"...)
		for _, e := range v.Phase2IntegrityAlgorithms {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</phase2IntegrityAlgorithmSet>"...)
	}
	if v.Phase1DHGroupNumbers != nil {
		b = append(b, "<phase1DHGroupNumberSet>"...)
		for _, e := range v.Phase1DHGroupNumbers {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</phase1DHGroupNumberSet>"...)
	}
	if v.Phase2DHGroupNumbers != nil {
		b = append(b, "<phase2DHGroupNumberSet>"...)
		for _, e := range v.Phase2DHGroupNumbers {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</phase2DHGroupNumberSet>"...)
	}
	if v.IkeVersions != nil {
		b = append(b, "<ikeVersionSet>"...)
		for _, e := range v.IkeVersions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ikeVersionSet>"...)
	}
	b = xmlenc.String(b, "<startupAction>", v.StartupAction)
	if v.LogOptions != nil {
		b = append(b, "<logOptions>"...)
		b = v.LogOptions.AppendXML(b)
		b = append(b, "</logOptions>"...)
	}
	b = xmlenc.Bool(b, "<enableTunnelLifecycleControl>", v.EnableTunnelLifecycleControl)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UnassignIpv6AddressesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<networkInterfaceId>", v.NetworkInterfaceId)
	if v.UnassignedIpv6Addresses != nil {
		b = append(b, "<unassignedIpv6Addresses>"...)
		for _, e := range v.UnassignedIpv6Addresses {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</unassignedIpv6Addresses>"...)
	}
	if v.UnassignedIpv6Prefixes != nil {
		b = append(b, "<unassignedIpv6PrefixSet>"...)
		for _, e := range v.UnassignedIpv6Prefixes {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</unassignedIpv6PrefixSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UnlockSnapshotResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UnmonitorInstancesResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceMonitorings != nil {
		b = append(b, "<instancesSet>"...)
		for _, e := range v.InstanceMonitorings {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</instancesSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UnsuccessfulInstanceCreditSpecificationItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	if v.Error != nil {
		b = append(b, "<error>"...)
		b = v.Error.AppendXML(b)
		b = append(b, "</error>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UnsuccessfulInstanceCreditSpecificationItemError) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UnsuccessfulItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Error != nil {
		b = append(b, "<error>"...)
		b = v.Error.AppendXML(b)
		b = append(b, "</error>"...)
	}
	b = xmlenc.String(b, "<resourceId>", v.ResourceId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UnsuccessfulItemError) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateSecurityGroupRuleDescriptionsEgressResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateSecurityGroupRuleDescriptionsIngressResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<return>", v.Return)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UserBucketDetails) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<s3Bucket>", v.S3Bucket)
	b = xmlenc.String(b, "<s3Key>", v.S3Key)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UserIdGroupPair) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<userId>", v.UserId)
	b = xmlenc.String(b, "<groupName>", v.GroupName)
	b = xmlenc.String(b, "<groupId>", v.GroupId)
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<vpcPeeringConnectionId>", v.VpcPeeringConnectionId)
	b = xmlenc.String(b, "<peeringStatus>", v.PeeringStatus)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VCpuCountRange) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<min>", v.Min)
	b = xmlenc.Int(b, "<max>", v.Max)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VCpuInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<defaultVCpus>", v.DefaultVCpus)
	b = xmlenc.Int(b, "<defaultCores>", v.DefaultCores)
	b = xmlenc.Int(b, "<defaultThreadsPerCore>", v.DefaultThreadsPerCore)
	if v.ValidCores != nil {
		b = append(b, "<validCores>"...)
		for _, e := range v.ValidCores {
			b = xmlenc.Int(b, "<item>", &e)
		}
		b = append(b, "</validCores>"...)
	}
	if v.ValidThreadsPerCore != nil {
		b = append(b, "<validThreadsPerCore>"...)
		for _, e := range v.ValidThreadsPerCore {
			b = xmlenc.Int(b, "<item>", &e)
		}
		b = append(b, "</validThreadsPerCore>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ValidationError) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ValidationWarning) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Errors != nil {
		b = append(b, "<errorSet>"...)
		for _, e := range v.Errors {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</errorSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VgwTelemetry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<acceptedRouteCount>", v.AcceptedRouteCount)
	b = xmlenc.Time(b, "<lastStatusChange>", v.LastStatusChange)
	b = xmlenc.String(b, "<outsideIpAddress>", v.OutsideIpAddress)
	b = xmlenc.String(b, "<status>", v.Status)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	b = xmlenc.String(b, "<certificateArn>", v.CertificateArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Volume) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	b = xmlenc.String(b, "<sourceVolumeId>", v.SourceVolumeId)
	b = xmlenc.Int(b, "<iops>", v.Iops)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<volumeType>", v.VolumeType)
	b = xmlenc.Bool(b, "<fastRestored>", v.FastRestored)
	b = xmlenc.Bool(b, "<multiAttachEnabled>", v.MultiAttachEnabled)
	b = xmlenc.Int(b, "<throughput>", v.Throughput)
	b = xmlenc.String(b, "<sseType>", v.SseType)
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	b = xmlenc.Int(b, "<volumeInitializationRate>", v.VolumeInitializationRate)
	b = xmlenc.String(b, "<volumeArn>", v.VolumeArn)
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	b = xmlenc.Int(b, "<size>", v.Size)
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<status>", v.State)
	b = xmlenc.Time(b, "<createTime>", v.CreateTime)
	if v.Attachments != nil {
		b = append(b, "<attachmentSet>"...)
		for _, e := range v.Attachments {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</attachmentSet>"...)
	}
	b = xmlenc.Bool(b, "<encrypted>", v.Encrypted)
	b = xmlenc.String(b, "<kmsKeyId>", v.KmsKeyId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VolumeAttachment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<deleteOnTermination>", v.DeleteOnTermination)
	b = xmlenc.String(b, "<associatedResource>", v.AssociatedResource)
	b = xmlenc.String(b, "<instanceOwningService>", v.InstanceOwningService)
	b = xmlenc.Int(b, "<ebsCardIndex>", v.EbsCardIndex)
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	b = xmlenc.String(b, "<device>", v.Device)
	b = xmlenc.String(b, "<status>", v.State)
	b = xmlenc.Time(b, "<attachTime>", v.AttachTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VolumeModification) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	b = xmlenc.String(b, "<modificationState>", v.ModificationState)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	b = xmlenc.Int(b, "<targetSize>", v.TargetSize)
	b = xmlenc.Int(b, "<targetIops>", v.TargetIops)
	b = xmlenc.String(b, "<targetVolumeType>", v.TargetVolumeType)
	b = xmlenc.Int(b, "<targetThroughput>", v.TargetThroughput)
	b = xmlenc.Bool(b, "<targetMultiAttachEnabled>", v.TargetMultiAttachEnabled)
	b = xmlenc.Int(b, "<originalSize>", v.OriginalSize)
	b = xmlenc.Int(b, "<originalIops>", v.OriginalIops)
	b = xmlenc.String(b, "<originalVolumeType>", v.OriginalVolumeType)
	b = xmlenc.Int(b, "<originalThroughput>", v.OriginalThroughput)
	b = xmlenc.Bool(b, "<originalMultiAttachEnabled>", v.OriginalMultiAttachEnabled)
	b = xmlenc.Int(b, "<progress>", v.Progress)
	b = xmlenc.Time(b, "<startTime>", v.StartTime)
	b = xmlenc.Time(b, "<endTime>", v.EndTime)
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VolumeRecycleBinInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	b = xmlenc.String(b, "<volumeType>", v.VolumeType)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.Int(b, "<size>", v.Size)
	b = xmlenc.Int(b, "<iops>", v.Iops)
	b = xmlenc.Int(b, "<throughput>", v.Throughput)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	b = xmlenc.String(b, "<sourceVolumeId>", v.SourceVolumeId)
	b = xmlenc.String(b, "<snapshotId>", v.SnapshotId)
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	b = xmlenc.Time(b, "<createTime>", v.CreateTime)
	b = xmlenc.Time(b, "<recycleBinEnterTime>", v.RecycleBinEnterTime)
	b = xmlenc.Time(b, "<recycleBinExitTime>", v.RecycleBinExitTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VolumeStatusAction) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<eventId>", v.EventId)
	b = xmlenc.String(b, "<eventType>", v.EventType)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VolumeStatusAttachmentStatus) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ioPerformance>", v.IoPerformance)
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VolumeStatusDetails) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<name>", v.Name)
	b = xmlenc.String(b, "<status>", v.Status)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VolumeStatusEvent) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<description>", v.Description)
	b = xmlenc.String(b, "<eventId>", v.EventId)
	b = xmlenc.String(b, "<eventType>", v.EventType)
	b = xmlenc.Time(b, "<notAfter>", v.NotAfter)
	b = xmlenc.Time(b, "<notBefore>", v.NotBefore)
	b = xmlenc.String(b, "<instanceId>", v.InstanceId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VolumeStatusInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Details != nil {
		b = append(b, "<details>"...)
		for _, e := range v.Details {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</details>"...)
	}
	b = xmlenc.String(b, "<status>", v.Status)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VolumeStatusItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Actions != nil {
		b = append(b, "<actionsSet>"...)
		for _, e := range v.Actions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</actionsSet>"...)
	}
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	b = xmlenc.String(b, "<outpostArn>", v.OutpostArn)
	if v.Events != nil {
		b = append(b, "<eventsSet>"...)
		for _, e := range v.Events {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</eventsSet>"...)
	}
	b = xmlenc.String(b, "<volumeId>", v.VolumeId)
	if v.VolumeStatus != nil {
		b = append(b, "<volumeStatus>"...)
		b = v.VolumeStatus.AppendXML(b)
		b = append(b, "</volumeStatus>"...)
	}
	if v.AttachmentStatuses != nil {
		b = append(b, "<attachmentStatuses>"...)
		for _, e := range v.AttachmentStatuses {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</attachmentStatuses>"...)
	}
	if v.InitializationStatusDetails != nil {
		b = append(b, "<initializationStatusDetails>"...)
		b = v.InitializationStatusDetails.AppendXML(b)
		b = append(b, "</initializationStatusDetails>"...)
	}
	b = xmlenc.String(b, "<availabilityZoneId>", v.AvailabilityZoneId)
	if v.Operator != nil {
		b = append(b, "<operator>"...)
		b = v.Operator.AppendXML(b)
		b = append(b, "</operator>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Vpc) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	b = xmlenc.String(b, "<instanceTenancy>", v.InstanceTenancy)
	if v.Ipv6CidrBlockAssociationSet != nil {
		b = append(b, "<ipv6CidrBlockAssociationSet>"...)
		for _, e := range v.Ipv6CidrBlockAssociationSet {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6CidrBlockAssociationSet>"...)
	}
	if v.CidrBlockAssociationSet != nil {
		b = append(b, "<cidrBlockAssociationSet>"...)
		for _, e := range v.CidrBlockAssociationSet {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</cidrBlockAssociationSet>"...)
	}
	b = xmlenc.Bool(b, "<isDefault>", v.IsDefault)
	if v.EncryptionControl != nil {
		b = append(b, "<encryptionControl>"...)
		b = v.EncryptionControl.AppendXML(b)
		b = append(b, "</encryptionControl>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	if v.BlockPublicAccessStates != nil {
		b = append(b, "<blockPublicAccessStates>"...)
		b = v.BlockPublicAccessStates.AppendXML(b)
		b = append(b, "</blockPublicAccessStates>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<cidrBlock>", v.CidrBlock)
	b = xmlenc.String(b, "<dhcpOptionsId>", v.DhcpOptionsId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcAttachment) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcBlockPublicAccessExclusion) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<exclusionId>", v.ExclusionId)
	b = xmlenc.String(b, "<internetGatewayExclusionMode>", v.InternetGatewayExclusionMode)
	b = xmlenc.String(b, "<resourceArn>", v.ResourceArn)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<reason>", v.Reason)
	b = xmlenc.Time(b, "<creationTimestamp>", v.CreationTimestamp)
	b = xmlenc.Time(b, "<lastUpdateTimestamp>", v.LastUpdateTimestamp)
	b = xmlenc.Time(b, "<deletionTimestamp>", v.DeletionTimestamp)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcBlockPublicAccessOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<awsAccountId>", v.AwsAccountId)
	b = xmlenc.String(b, "<awsRegion>", v.AwsRegion)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<internetGatewayBlockMode>", v.InternetGatewayBlockMode)
	b = xmlenc.String(b, "<reason>", v.Reason)
	b = xmlenc.Time(b, "<lastUpdateTimestamp>", v.LastUpdateTimestamp)
	b = xmlenc.String(b, "<managedBy>", v.ManagedBy)
	b = xmlenc.String(b, "<exclusionsAllowed>", v.ExclusionsAllowed)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcCidrBlockAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	b = xmlenc.String(b, "<cidrBlock>", v.CidrBlock)
	if v.CidrBlockState != nil {
		b = append(b, "<cidrBlockState>"...)
		b = v.CidrBlockState.AppendXML(b)
		b = append(b, "</cidrBlockState>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcCidrBlockState) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<statusMessage>", v.StatusMessage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcEncryptionControl) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<vpcEncryptionControlId>", v.VpcEncryptionControlId)
	b = xmlenc.String(b, "<mode>", v.Mode)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<stateMessage>", v.StateMessage)
	if v.ResourceExclusions != nil {
		b = append(b, "<resourceExclusions>"...)
		b = v.ResourceExclusions.AppendXML(b)
		b = append(b, "</resourceExclusions>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcEncryptionControlExclusion) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<stateMessage>", v.StateMessage)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcEncryptionControlExclusions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InternetGateway != nil {
		b = append(b, "<internetGateway>"...)
		b = v.InternetGateway.AppendXML(b)
		b = append(b, "</internetGateway>"...)
	}
	if v.EgressOnlyInternetGateway != nil {
		b = append(b, "<egressOnlyInternetGateway>"...)
		b = v.EgressOnlyInternetGateway.AppendXML(b)
		b = append(b, "</egressOnlyInternetGateway>"...)
	}
	if v.NatGateway != nil {
		b = append(b, "<natGateway>"...)
		b = v.NatGateway.AppendXML(b)
		b = append(b, "</natGateway>"...)
	}
	if v.VirtualPrivateGateway != nil {
		b = append(b, "<virtualPrivateGateway>"...)
		b = v.VirtualPrivateGateway.AppendXML(b)
		b = append(b, "</virtualPrivateGateway>"...)
	}
	if v.VpcPeering != nil {
		b = append(b, "<vpcPeering>"...)
		b = v.VpcPeering.AppendXML(b)
		b = append(b, "</vpcPeering>"...)
	}
	if v.Lambda != nil {
		b = append(b, "<lambda>"...)
		b = v.Lambda.AppendXML(b)
		b = append(b, "</lambda>"...)
	}
	if v.VpcLattice != nil {
		b = append(b, "<vpcLattice>"...)
		b = v.VpcLattice.AppendXML(b)
		b = append(b, "</vpcLattice>"...)
	}
	if v.ElasticFileSystem != nil {
		b = append(b, "<elasticFileSystem>"...)
		b = v.ElasticFileSystem.AppendXML(b)
		b = append(b, "</elasticFileSystem>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcEndpoint) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<vpcEndpointId>", v.VpcEndpointId)
	b = xmlenc.String(b, "<vpcEndpointType>", v.VpcEndpointType)
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<serviceName>", v.ServiceName)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<policyDocument>", v.PolicyDocument)
	if v.RouteTableIds != nil {
		b = append(b, "<routeTableIdSet>"...)
		for _, e := range v.RouteTableIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</routeTableIdSet>"...)
	}
	if v.SubnetIds != nil {
		b = append(b, "<subnetIdSet>"...)
		for _, e := range v.SubnetIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</subnetIdSet>"...)
	}
	if v.Groups != nil {
		b = append(b, "<groupSet>"...)
		for _, e := range v.Groups {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</groupSet>"...)
	}
	b = xmlenc.String(b, "<ipAddressType>", v.IpAddressType)
	if v.DnsOptions != nil {
		b = append(b, "<dnsOptions>"...)
		b = v.DnsOptions.AppendXML(b)
		b = append(b, "</dnsOptions>"...)
	}
	b = xmlenc.Bool(b, "<privateDnsEnabled>", v.PrivateDnsEnabled)
	b = xmlenc.Bool(b, "<requesterManaged>", v.RequesterManaged)
	if v.NetworkInterfaceIds != nil {
		b = append(b, "<networkInterfaceIdSet>"...)
		for _, e := range v.NetworkInterfaceIds {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</networkInterfaceIdSet>"...)
	}
	if v.DnsEntries != nil {
		b = append(b, "<dnsEntrySet>"...)
		for _, e := range v.DnsEntries {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</dnsEntrySet>"...)
	}
	b = xmlenc.Time(b, "<creationTimestamp>", v.CreationTimestamp)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	if v.LastError != nil {
		b = append(b, "<lastError>"...)
		b = v.LastError.AppendXML(b)
		b = append(b, "</lastError>"...)
	}
	if v.Ipv4Prefixes != nil {
		b = append(b, "<ipv4PrefixSet>"...)
		for _, e := range v.Ipv4Prefixes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv4PrefixSet>"...)
	}
	if v.Ipv6Prefixes != nil {
		b = append(b, "<ipv6PrefixSet>"...)
		for _, e := range v.Ipv6Prefixes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6PrefixSet>"...)
	}
	b = xmlenc.String(b, "<failureReason>", v.FailureReason)
	b = xmlenc.String(b, "<serviceNetworkArn>", v.ServiceNetworkArn)
	b = xmlenc.String(b, "<resourceConfigurationArn>", v.ResourceConfigurationArn)
	b = xmlenc.String(b, "<serviceRegion>", v.ServiceRegion)
	if v.PayerResponsibilities != nil {
		b = append(b, "<payerResponsibilitySet>"...)
		for _, e := range v.PayerResponsibilities {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</payerResponsibilitySet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcEndpointConnection) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<serviceId>", v.ServiceId)
	b = xmlenc.String(b, "<vpcEndpointId>", v.VpcEndpointId)
	b = xmlenc.String(b, "<vpcEndpointOwner>", v.VpcEndpointOwner)
	b = xmlenc.String(b, "<vpcEndpointState>", v.VpcEndpointState)
	b = xmlenc.Time(b, "<creationTimestamp>", v.CreationTimestamp)
	if v.DnsEntries != nil {
		b = append(b, "<dnsEntrySet>"...)
		for _, e := range v.DnsEntries {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</dnsEntrySet>"...)
	}
	if v.NetworkLoadBalancerArns != nil {
		b = append(b, "<networkLoadBalancerArnSet>"...)
		for _, e := range v.NetworkLoadBalancerArns {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</networkLoadBalancerArnSet>"...)
	}
	if v.GatewayLoadBalancerArns != nil {
		b = append(b, "<gatewayLoadBalancerArnSet>"...)
		for _, e := range v.GatewayLoadBalancerArns {
			b = xmlenc.Text(b, "<item>", e)
		}
		b = append(b, "</gatewayLoadBalancerArnSet>"...)
	}
	b = xmlenc.String(b, "<ipAddressType>", v.IpAddressType)
	b = xmlenc.String(b, "<vpcEndpointConnectionId>", v.VpcEndpointConnectionId)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<vpcEndpointRegion>", v.VpcEndpointRegion)
	if v.PayerResponsibilities != nil {
		b = append(b, "<payerResponsibilitySet>"...)
		for _, e := range v.PayerResponsibilities {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</payerResponsibilitySet>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcIpv6CidrBlockAssociation) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<associationId>", v.AssociationId)
	b = xmlenc.String(b, "<ipv6CidrBlock>", v.Ipv6CidrBlock)
	if v.Ipv6CidrBlockState != nil {
		b = append(b, "<ipv6CidrBlockState>"...)
		b = v.Ipv6CidrBlockState.AppendXML(b)
		b = append(b, "</ipv6CidrBlockState>"...)
	}
	b = xmlenc.String(b, "<networkBorderGroup>", v.NetworkBorderGroup)
	b = xmlenc.String(b, "<ipv6Pool>", v.Ipv6Pool)
	b = xmlenc.String(b, "<ipv6AddressAttribute>", v.Ipv6AddressAttribute)
	b = xmlenc.String(b, "<ipSource>", v.IpSource)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcPeeringConnection) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AccepterVpcInfo != nil {
		b = append(b, "<accepterVpcInfo>"...)
		b = v.AccepterVpcInfo.AppendXML(b)
		b = append(b, "</accepterVpcInfo>"...)
	}
	b = xmlenc.Time(b, "<expirationTime>", v.ExpirationTime)
	if v.RequesterVpcInfo != nil {
		b = append(b, "<requesterVpcInfo>"...)
		b = v.RequesterVpcInfo.AppendXML(b)
		b = append(b, "</requesterVpcInfo>"...)
	}
	if v.Status != nil {
		b = append(b, "<status>"...)
		b = v.Status.AppendXML(b)
		b = append(b, "</status>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<vpcPeeringConnectionId>", v.VpcPeeringConnectionId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcPeeringConnectionOptionsDescription) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<allowDnsResolutionFromRemoteVpc>", v.AllowDnsResolutionFromRemoteVpc)
	b = xmlenc.Bool(b, "<allowEgressFromLocalClassicLinkToRemoteVpc>", v.AllowEgressFromLocalClassicLinkToRemoteVpc)
	b = xmlenc.Bool(b, "<allowEgressFromLocalVpcToRemoteClassicLink>", v.AllowEgressFromLocalVpcToRemoteClassicLink)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcPeeringConnectionStateReason) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<code>", v.Code)
	b = xmlenc.String(b, "<message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpcPeeringConnectionVpcInfo) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<cidrBlock>", v.CidrBlock)
	if v.Ipv6CidrBlockSet != nil {
		b = append(b, "<ipv6CidrBlockSet>"...)
		for _, e := range v.Ipv6CidrBlockSet {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</ipv6CidrBlockSet>"...)
	}
	if v.CidrBlockSet != nil {
		b = append(b, "<cidrBlockSet>"...)
		for _, e := range v.CidrBlockSet {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</cidrBlockSet>"...)
	}
	b = xmlenc.String(b, "<ownerId>", v.OwnerId)
	if v.PeeringOptions != nil {
		b = append(b, "<peeringOptions>"...)
		b = v.PeeringOptions.AppendXML(b)
		b = append(b, "</peeringOptions>"...)
	}
	b = xmlenc.String(b, "<vpcId>", v.VpcId)
	b = xmlenc.String(b, "<region>", v.Region)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpnConnection) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<category>", v.Category)
	b = xmlenc.String(b, "<transitGatewayId>", v.TransitGatewayId)
	b = xmlenc.String(b, "<vpnConcentratorId>", v.VpnConcentratorId)
	b = xmlenc.String(b, "<coreNetworkArn>", v.CoreNetworkArn)
	b = xmlenc.String(b, "<coreNetworkAttachmentArn>", v.CoreNetworkAttachmentArn)
	b = xmlenc.String(b, "<gatewayAssociationState>", v.GatewayAssociationState)
	if v.Options != nil {
		b = append(b, "<options>"...)
		b = v.Options.AppendXML(b)
		b = append(b, "</options>"...)
	}
	if v.Routes != nil {
		b = append(b, "<routes>"...)
		for _, e := range v.Routes {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</routes>"...)
	}
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	if v.VgwTelemetry != nil {
		b = append(b, "<vgwTelemetry>"...)
		for _, e := range v.VgwTelemetry {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</vgwTelemetry>"...)
	}
	b = xmlenc.String(b, "<preSharedKeyArn>", v.PreSharedKeyArn)
	b = xmlenc.String(b, "<vpnConnectionId>", v.VpnConnectionId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<customerGatewayConfiguration>", v.CustomerGatewayConfiguration)
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.String(b, "<customerGatewayId>", v.CustomerGatewayId)
	b = xmlenc.String(b, "<vpnGatewayId>", v.VpnGatewayId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpnConnectionDeviceType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<vpnConnectionDeviceTypeId>", v.VpnConnectionDeviceTypeId)
	b = xmlenc.String(b, "<vendor>", v.Vendor)
	b = xmlenc.String(b, "<platform>", v.Platform)
	b = xmlenc.String(b, "<software>", v.Software)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpnConnectionOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<enableAcceleration>", v.EnableAcceleration)
	b = xmlenc.Bool(b, "<staticRoutesOnly>", v.StaticRoutesOnly)
	b = xmlenc.String(b, "<localIpv4NetworkCidr>", v.LocalIpv4NetworkCidr)
	b = xmlenc.String(b, "<remoteIpv4NetworkCidr>", v.RemoteIpv4NetworkCidr)
	b = xmlenc.String(b, "<localIpv6NetworkCidr>", v.LocalIpv6NetworkCidr)
	b = xmlenc.String(b, "<remoteIpv6NetworkCidr>", v.RemoteIpv6NetworkCidr)
	b = xmlenc.String(b, "<outsideIpAddressType>", v.OutsideIpAddressType)
	b = xmlenc.String(b, "<transportTransitGatewayAttachmentId>", v.TransportTransitGatewayAttachmentId)
	b = xmlenc.String(b, "<tunnelInsideIpVersion>", v.TunnelInsideIpVersion)
	if v.TunnelOptions != nil {
		b = append(b, "<tunnelOptionSet>"...)
		for _, e := range v.TunnelOptions {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tunnelOptionSet>"...)
	}
	b = xmlenc.String(b, "<tunnelBandwidth>", v.TunnelBandwidth)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpnGateway) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<amazonSideAsn>", v.AmazonSideAsn)
	if v.Tags != nil {
		b = append(b, "<tagSet>"...)
		for _, e := range v.Tags {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</tagSet>"...)
	}
	b = xmlenc.String(b, "<vpnGatewayId>", v.VpnGatewayId)
	b = xmlenc.String(b, "<state>", v.State)
	b = xmlenc.String(b, "<type>", v.Type)
	b = xmlenc.String(b, "<availabilityZone>", v.AvailabilityZone)
	if v.VpcAttachments != nil {
		b = append(b, "<attachments>"...)
		for _, e := range v.VpcAttachments {
			b = append(b, "<item>"...)
			b = e.AppendXML(b)
			b = append(b, "</item>"...)
		}
		b = append(b, "</attachments>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpnStaticRoute) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<destinationCidrBlock>", v.DestinationCidrBlock)
	b = xmlenc.String(b, "<source>", v.Source)
	b = xmlenc.String(b, "<state>", v.State)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VpnTunnelLogOptions) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.CloudWatchLogOptions != nil {
		b = append(b, "<cloudWatchLogOptions>"...)
		b = v.CloudWatchLogOptions.AppendXML(b)
		b = append(b, "</cloudWatchLogOptions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AssociateDhcpOptionsResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *AttachInternetGatewayResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *CancelExportTaskResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *CreateNetworkAclEntryResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *CreateTagsResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *CreateVpnConnectionRouteResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteCustomerGatewayResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteDhcpOptionsResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteInternetGatewayResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteNetworkAclResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteNetworkAclEntryResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteNetworkInterfaceResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeletePlacementGroupResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteRouteResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteRouteTableResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteSnapshotResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteSubnetResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteTagsResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteVolumeResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteVpcResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteVpnConnectionResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteVpnConnectionRouteResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteVpnGatewayResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DetachInternetGatewayResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DetachNetworkInterfaceResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DetachVpnGatewayResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DisableVgwRoutePropagationResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DisassociateAddressResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *DisassociateRouteTableResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *EnableVgwRoutePropagationResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *EnableVolumeIOResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyImageAttributeResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyInstanceAttributeResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyNetworkInterfaceAttributeResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ModifySnapshotAttributeResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ModifySubnetAttributeResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVolumeAttributeResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ModifyVpcAttributeResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *RebootInstancesResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ReleaseAddressResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ReplaceNetworkAclEntryResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ReplaceRouteResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ResetInstanceAttributeResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ResetNetworkInterfaceAttributeResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *ResetSnapshotAttributeResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}

// AppendXML implements xmlenc.Appender.
func (v *UnassignPrivateIpAddressesResult) AppendXML(b []byte) []byte {
	return xmlenc.Bool(b, "<return>", new(true))
}
