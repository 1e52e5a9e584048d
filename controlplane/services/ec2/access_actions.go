package ec2

import "strings"

// access lists the resource types that each action is authorized on (Service Authorization Reference, "Actions,
// resources, and condition keys for Amazon EC2").
//
//	type   the request names resources of this type
//	+type  the action creates a resource of this type
//	?type  the same, but the resource is authorized only if the request tags it
//	*      the request names resources of any type
//
// An action with an empty entry is authorized on "*". So is a read-only action without an entry.
var access = map[string]string{
	// Launches. access_launch.go adds the resources that a launch uses.
	"RunInstances":               "+instance",
	"RequestSpotInstances":       "+spot-instances-request",
	"CancelSpotInstanceRequests": "spot-instances-request",
	"CreateFleet":                "+fleet",
	"ModifyFleet":                "fleet",
	"DeleteFleets":               "fleet",
	"DescribeFleetInstances":     "fleet",
	"RequestSpotFleet":           "+spot-fleet-request",
	"ModifySpotFleetRequest":     "spot-fleet-request",
	"CancelSpotFleetRequests":    "spot-fleet-request",
	"DescribeSpotFleetInstances": "spot-fleet-request",

	// Instances.
	"StartInstances":                              "instance",
	"StopInstances":                               "instance",
	"RebootInstances":                             "instance",
	"TerminateInstances":                          "instance",
	"GetConsoleOutput":                            "instance",
	"GetConsoleScreenshot":                        "instance",
	"GetPasswordData":                             "instance",
	"MonitorInstances":                            "instance",
	"UnmonitorInstances":                          "instance",
	"SendDiagnosticInterrupt":                     "instance",
	"DescribeInstanceAttribute":                   "instance",
	"ModifyInstanceAttribute":                     "instance security-group volume",
	"ResetInstanceAttribute":                      "instance",
	"ModifyInstanceMetadataOptions":               "instance",
	"ModifyPrivateDnsNameOptions":                 "instance",
	"GetInstanceUefiData":                         "instance",
	"ModifyInstancePlacement":                     "instance placement-group dedicated-host",
	"ModifyInstanceCapacityReservationAttributes": "instance capacity-reservation",
	"ModifyInstanceMetadataDefaults":              "",
	"ModifyInstanceMaintenanceOptions":            "instance",
	"ModifyInstanceCreditSpecification":           "instance",
	"ModifyInstanceCpuOptions":                    "instance",
	"AssociateIamInstanceProfile":                 "instance",
	"DisassociateIamInstanceProfile":              "instance",
	"ReplaceIamInstanceProfileAssociation":        "instance",

	// Images.
	"RegisterImage":                "+image snapshot",
	"CreateImage":                  "+image +snapshot instance",
	"CopyImage":                    "+image +snapshot",
	"DeregisterImage":              "image",
	"DescribeImageAttribute":       "image",
	"ModifyImageAttribute":         "image",
	"ResetImageAttribute":          "image",
	"ImportImage":                  "+import-image-task +image +snapshot snapshot",
	"ImportSnapshot":               "+import-snapshot-task +snapshot",
	"CancelImportTask":             "import-image-task import-snapshot-task",
	"ExportImage":                  "+export-image-task image",
	"CancelExportTask":             "export-image-task",
	"EnableImageDeprecation":       "image",
	"DisableImageDeprecation":      "image",
	"EnableImage":                  "image",
	"DisableImage":                 "image",
	"EnableFastLaunch":             "image launch-template",
	"DisableFastLaunch":            "image",
	"EnableAllowedImagesSettings":  "",
	"DisableAllowedImagesSettings": "",
	"ReplaceImageCriteriaInAllowedImagesSettings": "",

	// Key pairs.
	"CreateKeyPair": "+key-pair",
	"ImportKeyPair": "+key-pair",
	"DeleteKeyPair": "key-pair",

	// VPCs, gateways and addresses.
	"CreateVpc":                         "+vpc",
	"DeleteVpc":                         "vpc",
	"DescribeVpcAttribute":              "vpc",
	"ModifyVpcAttribute":                "vpc",
	"ModifyVpcTenancy":                  "vpc",
	"AssociateVpcCidrBlock":             "vpc",
	"DisassociateVpcCidrBlock":          "vpc",
	"CreateDefaultVpc":                  "",
	"CreateDefaultSubnet":               "",
	"CreateSubnet":                      "+subnet vpc",
	"DeleteSubnet":                      "subnet",
	"AssociateSubnetCidrBlock":          "subnet",
	"DisassociateSubnetCidrBlock":       "subnet",
	"ModifySubnetAttribute":             "subnet",
	"CreateRouteTable":                  "+route-table vpc",
	"DeleteRouteTable":                  "route-table",
	"AssociateRouteTable":               "route-table subnet internet-gateway",
	"DisassociateRouteTable":            "route-table subnet internet-gateway",
	"ReplaceRouteTableAssociation":      "route-table subnet internet-gateway",
	"CreateRoute":                       "route-table",
	"ReplaceRoute":                      "route-table",
	"DeleteRoute":                       "route-table",
	"CreateInternetGateway":             "+internet-gateway",
	"AttachInternetGateway":             "internet-gateway vpc",
	"DetachInternetGateway":             "internet-gateway vpc",
	"DeleteInternetGateway":             "internet-gateway",
	"CreateEgressOnlyInternetGateway":   "+egress-only-internet-gateway vpc",
	"DeleteEgressOnlyInternetGateway":   "egress-only-internet-gateway",
	"CreateNatGateway":                  "+natgateway subnet vpc elastic-ip",
	"DeleteNatGateway":                  "natgateway",
	"CreateInstanceConnectEndpoint":     "+instance-connect-endpoint subnet security-group",
	"DeleteInstanceConnectEndpoint":     "instance-connect-endpoint",
	"CreateSubnetCidrReservation":       "+subnet-cidr-reservation subnet",
	"DeleteSubnetCidrReservation":       "subnet-cidr-reservation",
	"AllocateAddress":                   "+elastic-ip",
	"AssociateAddress":                  "elastic-ip instance network-interface",
	"DisassociateAddress":               "elastic-ip network-interface",
	"ReleaseAddress":                    "elastic-ip",
	"ModifyAddressAttribute":            "elastic-ip",
	"ResetAddressAttribute":             "elastic-ip",
	"CreateVpcPeeringConnection":        "+vpc-peering-connection vpc",
	"AcceptVpcPeeringConnection":        "vpc-peering-connection vpc",
	"RejectVpcPeeringConnection":        "vpc-peering-connection",
	"DeleteVpcPeeringConnection":        "vpc-peering-connection",
	"ModifyVpcPeeringConnectionOptions": "vpc-peering-connection",

	// VPN gateways and VPC Block Public Access.
	"CreateVpnGateway":                    "+vpn-gateway",
	"AttachVpnGateway":                    "vpn-gateway vpc",
	"DetachVpnGateway":                    "vpn-gateway vpc",
	"DeleteVpnGateway":                    "vpn-gateway",
	"EnableVgwRoutePropagation":           "route-table vpn-gateway",
	"DisableVgwRoutePropagation":          "route-table vpn-gateway",
	"CreateCustomerGateway":               "+customer-gateway",
	"DeleteCustomerGateway":               "customer-gateway",
	"ModifyVpcBlockPublicAccessOptions":   "",
	"CreateVpcBlockPublicAccessExclusion": "+vpc-block-public-access-exclusion vpc subnet",
	"ModifyVpcBlockPublicAccessExclusion": "vpc-block-public-access-exclusion",
	"DeleteVpcBlockPublicAccessExclusion": "vpc-block-public-access-exclusion",

	// Placement.
	"AllocateHosts":               "+dedicated-host",
	"ReleaseHosts":                "dedicated-host",
	"ModifyHosts":                 "dedicated-host",
	"CreatePlacementGroup":        "+placement-group",
	"DeletePlacementGroup":        "placement-group",
	"CreateCapacityReservation":   "+capacity-reservation",
	"GetCapacityReservationUsage": "capacity-reservation",
	"ModifyCapacityReservation":   "capacity-reservation",
	"CancelCapacityReservation":   "capacity-reservation",

	// Security groups.
	"CreateSecurityGroup":                        "+security-group vpc",
	"DeleteSecurityGroup":                        "security-group",
	"AuthorizeSecurityGroupIngress":              "security-group ?security-group-rule",
	"AuthorizeSecurityGroupEgress":               "security-group ?security-group-rule",
	"RevokeSecurityGroupIngress":                 "security-group",
	"RevokeSecurityGroupEgress":                  "security-group",
	"ModifySecurityGroupRules":                   "security-group security-group-rule prefix-list",
	"DescribeSecurityGroupReferences":            "security-group",
	"UpdateSecurityGroupRuleDescriptionsIngress": "security-group",
	"UpdateSecurityGroupRuleDescriptionsEgress":  "security-group",

	// Network interfaces.
	"CreateNetworkInterface":          "+network-interface subnet security-group",
	"AttachNetworkInterface":          "network-interface instance",
	"DetachNetworkInterface":          "network-interface instance",
	"DeleteNetworkInterface":          "network-interface",
	"ModifyNetworkInterfaceAttribute": "network-interface security-group instance subnet",
	"ResetNetworkInterfaceAttribute":  "network-interface",
	"AssignPrivateIpAddresses":        "network-interface",
	"AssignIpv6Addresses":             "network-interface",
	"UnassignIpv6Addresses":           "network-interface",
	"UnassignPrivateIpAddresses":      "network-interface",

	// Network ACLs and other network features.
	"CreateNetworkAcl":                 "+network-acl vpc",
	"DeleteNetworkAcl":                 "network-acl",
	"CreateNetworkAclEntry":            "network-acl",
	"ReplaceNetworkAclEntry":           "network-acl",
	"DeleteNetworkAclEntry":            "network-acl",
	"ReplaceNetworkAclAssociation":     "network-acl subnet",
	"CreateDhcpOptions":                "+dhcp-options",
	"DeleteDhcpOptions":                "dhcp-options",
	"AssociateDhcpOptions":             "dhcp-options vpc",
	"GetSecurityGroupsForVpc":          "vpc",
	"CreateManagedPrefixList":          "+prefix-list",
	"ModifyManagedPrefixList":          "prefix-list",
	"DeleteManagedPrefixList":          "prefix-list",
	"GetManagedPrefixListEntries":      "prefix-list",
	"GetManagedPrefixListAssociations": "prefix-list",
	"RestoreManagedPrefixListVersion":  "prefix-list",
	"CreateVpcEndpoint":                "+vpc-endpoint vpc route-table subnet security-group",
	"ModifyVpcEndpoint":                "vpc-endpoint route-table subnet security-group",
	"DeleteVpcEndpoints":               "vpc-endpoint",

	// PrivateLink.
	"CreateVpcEndpointServiceConfiguration":  "+vpc-endpoint-service",
	"ModifyVpcEndpointServiceConfiguration":  "vpc-endpoint-service",
	"DeleteVpcEndpointServiceConfigurations": "vpc-endpoint-service",
	"DescribeVpcEndpointServicePermissions":  "vpc-endpoint-service",
	"ModifyVpcEndpointServicePermissions":    "vpc-endpoint-service",
	"AcceptVpcEndpointConnections":           "vpc-endpoint-service",
	"RejectVpcEndpointConnections":           "vpc-endpoint-service",

	"CreateFlowLogs":                "+vpc-flow-log vpc subnet network-interface natgateway",
	"DeleteFlowLogs":                "vpc-flow-log",
	"CreateNetworkInsightsPath":     "+network-insights-path instance internet-gateway network-interface vpc-peering-connection",
	"DeleteNetworkInsightsPath":     "network-insights-path",
	"StartNetworkInsightsAnalysis":  "+network-insights-analysis network-insights-path",
	"DeleteNetworkInsightsAnalysis": "network-insights-analysis",

	// Volumes and snapshots.
	"CreateVolume":                         "+volume snapshot",
	"DeleteVolume":                         "volume",
	"AttachVolume":                         "volume instance",
	"DetachVolume":                         "volume instance",
	"ModifyVolume":                         "volume",
	"ModifyVolumeAttribute":                "volume",
	"DescribeVolumeAttribute":              "volume",
	"EnableVolumeIO":                       "volume",
	"RestoreVolumeFromRecycleBin":          "volume",
	"CreateReplaceRootVolumeTask":          "+replace-root-volume-task +volume instance snapshot image",
	"CreateSnapshot":                       "+snapshot volume",
	"CreateSnapshots":                      "+snapshot instance volume",
	"DeleteSnapshot":                       "snapshot",
	"CopySnapshot":                         "+snapshot",
	"ModifySnapshotAttribute":              "snapshot",
	"ResetSnapshotAttribute":               "snapshot",
	"DescribeSnapshotAttribute":            "snapshot",
	"LockSnapshot":                         "snapshot",
	"UnlockSnapshot":                       "snapshot",
	"ModifySnapshotTier":                   "snapshot",
	"RestoreSnapshotTier":                  "snapshot",
	"RestoreSnapshotFromRecycleBin":        "snapshot",
	"RestoreImageFromRecycleBin":           "image",
	"EnableEbsEncryptionByDefault":         "",
	"DisableEbsEncryptionByDefault":        "",
	"ModifyEbsDefaultKmsKeyId":             "",
	"ResetEbsDefaultKmsKeyId":              "",
	"EnableSnapshotBlockPublicAccess":      "",
	"DisableSnapshotBlockPublicAccess":     "",
	"EnableImageBlockPublicAccess":         "",
	"DisableImageBlockPublicAccess":        "",
	"EnableFastSnapshotRestores":           "snapshot",
	"DisableFastSnapshotRestores":          "snapshot",
	"EnableSerialConsoleAccess":            "",
	"DisableSerialConsoleAccess":           "",
	"EnableImageDeregistrationProtection":  "image",
	"DisableImageDeregistrationProtection": "image",

	// Launch templates.
	"CreateLaunchTemplate":         "+launch-template",
	"CreateLaunchTemplateVersion":  "launch-template",
	"DeleteLaunchTemplate":         "launch-template",
	"DeleteLaunchTemplateVersions": "launch-template",
	"ModifyLaunchTemplate":         "launch-template",
	"GetLaunchTemplateData":        "instance",

	// Tags.
	"CreateTags": "*",
	"DeleteTags": "*",
}

// decided returns the resource types that an action is authorized on. known is false if the action needs an entry
// in access but has none.
func decided(name string) (types []string, known bool) {
	row, ok := access[name]
	if ok {
		return strings.Fields(row), true
	}
	for _, verb := range []string{"Describe", "Get", "List", "Search"} {
		if strings.HasPrefix(name, verb) {
			return nil, true
		}
	}
	return nil, false
}
