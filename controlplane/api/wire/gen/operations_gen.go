// Code generated from gen/models and gen/members/ec2.txt; DO NOT EDIT.

package gen

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon Elastic Compute Cloud.
var Service = &protocol.Service{
	Name: "ec2", Signs: "ec2", Policy: "ec2", Protocols: []protocol.Protocol{protocol.EC2Query},
	Version: "2016-11-15", Namespace: "http://ec2.amazonaws.com/doc/2016-11-15/", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	StoresOnly: map[string]string{
		"MonitorInstances":            "the setting does not change the metrics",
		"UnmonitorInstances":          "the setting does not change the metrics",
		"ModifyVolumeAttribute":       "nothing disables the I/O of a volume",
		"EnableFastSnapshotRestores":  "nothing is loaded ahead, because a new volume is usable at once",
		"DisableFastSnapshotRestores": "nothing is loaded ahead, because a new volume is usable at once",
		"ModifyAddressAttribute":      "Mica does not serve reverse DNS for public addresses",
		"ResetAddressAttribute":       "Mica does not serve reverse DNS for public addresses",
	},
	Empty: map[string]*protocol.EmptyList{
		"DescribeAddressTransfers":                                        {Members: "AllocationId NextToken MaxResults DryRun", Lists: "addressTransferSet"},
		"DescribeApplicationStatusCheckAssociations":                      {Members: "ApplicationStatusCheckId Filter MaxResults NextToken DryRun", Lists: "associationSet tagSet"},
		"DescribeApplicationStatusChecks":                                 {Members: "ApplicationStatusCheckId Filter MaxResults NextToken IncludeAll DryRun", Lists: "applicationStatusCheckSet"},
		"DescribeAwsNetworkPerformanceMetricSubscriptions":                {Members: "MaxResults NextToken Filter DryRun", Lists: "subscriptionSet"},
		"DescribeByoipCidrs":                                              {Members: "DryRun MaxResults NextToken", Required: "MaxResults", Lists: "byoipCidrSet"},
		"DescribeCapacityBlockExtensionHistory":                           {Members: "CapacityReservationId NextToken MaxResults Filter DryRun", Lists: "capacityBlockExtensionSet"},
		"DescribeCapacityBlockOfferings":                                  {Members: "DryRun InstanceType InstanceCount StartDateRange EndDateRange CapacityDurationHours NextToken MaxResults UltraserverType UltraserverCount AllAvailabilityZones", Required: "CapacityDurationHours", Lists: "capacityBlockOfferingSet"},
		"DescribeCapacityBlockStatus":                                     {Members: "CapacityBlockId NextToken MaxResults Filter DryRun", Lists: "capacityBlockStatusSet"},
		"DescribeCapacityBlocks":                                          {Members: "CapacityBlockId NextToken MaxResults Filter DryRun", Lists: "capacityBlockSet"},
		"DescribeCapacityManagerDataExports":                              {Members: "CapacityManagerDataExportId MaxResults NextToken DryRun Filter", Lists: "capacityManagerDataExportSet"},
		"DescribeCapacityReservationBillingRequests":                      {Members: "CapacityReservationId Role NextToken MaxResults Filter DryRun", Required: "Role", Lists: "capacityReservationBillingRequestSet"},
		"DescribeCapacityReservationCancellationQuotes":                   {Members: "CapacityReservationCancellationQuoteId MaxResults NextToken DryRun Filter", Lists: "capacityReservationCancellationQuoteSet"},
		"DescribeCapacityReservationDateChangeQuotes":                     {Members: "CapacityReservationModificationQuoteId MaxResults NextToken DryRun Filter", Lists: "capacityReservationModificationQuoteSet"},
		"DescribeCoipPools":                                               {Members: "PoolId Filter MaxResults NextToken DryRun", Lists: "coipPoolSet"},
		"DescribeDeclarativePoliciesReports":                              {Members: "DryRun NextToken MaxResults ReportId", Lists: "reportSet"},
		"DescribeElasticGpus":                                             {Members: "ElasticGpuId DryRun Filter MaxResults NextToken", Lists: "elasticGpuSet"},
		"DescribeHostReservationOfferings":                                {Members: "Filter MaxDuration MaxResults MinDuration NextToken OfferingId", Lists: "offeringSet"},
		"DescribeHostReservations":                                        {Members: "Filter HostReservationIdSet MaxResults NextToken", Lists: "hostReservationSet"},
		"DescribeImageUsageReportEntries":                                 {Members: "ImageId ReportId NextToken Filter DryRun MaxResults", Lists: "imageUsageReportEntrySet"},
		"DescribeImageUsageReports":                                       {Members: "ImageId ReportId NextToken Filter DryRun MaxResults", Lists: "imageUsageReportSet"},
		"DescribeInstanceSqlHaHistoryStates":                              {Members: "InstanceId StartTime EndTime NextToken MaxResults Filter DryRun", Lists: "instanceSet"},
		"DescribeInstanceSqlHaStates":                                     {Members: "InstanceId NextToken MaxResults Filter DryRun", Lists: "instanceSet"},
		"DescribeMacHosts":                                                {Members: "Filter HostId MaxResults NextToken", Lists: "macHostSet"},
		"DescribeMacModificationTasks":                                    {Members: "DryRun Filter MacModificationTaskId MaxResults NextToken", Lists: "macModificationTaskSet"},
		"DescribeMovingAddresses":                                         {Members: "DryRun PublicIp NextToken Filter MaxResults", Lists: "movingAddressStatusSet"},
		"DescribeOutpostLags":                                             {Members: "OutpostLagId Filter MaxResults NextToken DryRun", Lists: "outpostLagSet"},
		"DescribeReservedInstancesListings":                               {Members: "ReservedInstancesId ReservedInstancesListingId Filter", Lists: "reservedInstancesListingsSet"},
		"DescribeReservedInstancesModifications":                          {Members: "ReservedInstancesModificationId NextToken Filter", Lists: "reservedInstancesModificationsSet"},
		"DescribeScheduledInstanceAvailability":                           {Members: "DryRun Filter FirstSlotStartTimeRange MaxResults MaxSlotDurationInHours MinSlotDurationInHours NextToken Recurrence", Required: "FirstSlotStartTimeRange Recurrence", Lists: "scheduledInstanceAvailabilitySet"},
		"DescribeScheduledInstances":                                      {Members: "DryRun Filter MaxResults NextToken ScheduledInstanceId SlotStartTimeRange", Lists: "scheduledInstanceSet"},
		"DescribeSecondaryInterfaces":                                     {Members: "DryRun Filter MaxResults NextToken SecondaryInterfaceId", Lists: "secondaryInterfaceSet"},
		"DescribeSecondaryNetworks":                                       {Members: "DryRun Filter MaxResults NextToken SecondaryNetworkId", Lists: "secondaryNetworkSet"},
		"DescribeSecondarySubnets":                                        {Members: "DryRun Filter MaxResults NextToken SecondarySubnetId", Lists: "secondarySubnetSet"},
		"DescribeSecurityGroupVpcAssociations":                            {Members: "Filter NextToken MaxResults DryRun", Lists: "securityGroupVpcAssociationSet"},
		"DescribeServiceLinkVirtualInterfaces":                            {Members: "ServiceLinkVirtualInterfaceId Filter MaxResults NextToken DryRun", Lists: "serviceLinkVirtualInterfaceSet"},
		"DescribeStoreImageTasks":                                         {Members: "ImageId DryRun Filter NextToken MaxResults", Lists: "storeImageTaskResultSet"},
		"DescribeTrunkInterfaceAssociations":                              {Members: "AssociationId DryRun Filter NextToken MaxResults", Lists: "interfaceAssociationSet"},
		"DescribeVpcEncryptionControls":                                   {Members: "DryRun Filter VpcEncryptionControlId VpcId NextToken MaxResults", Lists: "vpcEncryptionControlSet"},
		"DescribeVpcEndpointAssociations":                                 {Members: "DryRun VpcEndpointId Filter MaxResults NextToken", Lists: "vpcEndpointAssociationSet"},
		"DescribeVpnConcentrators":                                        {Members: "VpnConcentratorId Filter MaxResults NextToken DryRun", Lists: "vpnConcentratorSet"},
		"DescribeIpamByoasn":                                              {Members: "DryRun MaxResults NextToken", Lists: "byoasnSet"},
		"DescribeIpamExternalResourceVerificationTokens":                  {Members: "DryRun Filter NextToken MaxResults IpamExternalResourceVerificationTokenId", Lists: "ipamExternalResourceVerificationTokenSet"},
		"DescribeIpamInternetRegistryAssociations":                        {Members: "DryRun IpamInternetRegistryAssociationId MaxResults NextToken Filter", Lists: "ipamInternetRegistryAssociationSet"},
		"DescribeIpamPolicies":                                            {Members: "DryRun Filter MaxResults NextToken IpamPolicyId", Lists: "ipamPolicySet"},
		"DescribeIpamPoolAllocations":                                     {Members: "DryRun IpamPoolAllocationId Filter MaxResults NextToken", Lists: "ipamPoolAllocationSet"},
		"DescribeIpamPrefixListResolverTargets":                           {Members: "DryRun Filter MaxResults NextToken IpamPrefixListResolverTargetId IpamPrefixListResolverId", Lists: "ipamPrefixListResolverTargetSet"},
		"DescribeIpamPrefixListResolvers":                                 {Members: "DryRun Filter MaxResults NextToken IpamPrefixListResolverId", Lists: "ipamPrefixListResolverSet"},
		"DescribeIpamResourceDiscoveries":                                 {Members: "DryRun IpamResourceDiscoveryId NextToken MaxResults Filter", Lists: "ipamResourceDiscoverySet"},
		"DescribeIpamResourceDiscoveryAssociations":                       {Members: "DryRun IpamResourceDiscoveryAssociationId NextToken MaxResults Filter", Lists: "ipamResourceDiscoveryAssociationSet"},
		"DescribeLocalGatewayRouteTableVirtualInterfaceGroupAssociations": {Members: "LocalGatewayRouteTableVirtualInterfaceGroupAssociationId Filter MaxResults NextToken DryRun", Lists: "localGatewayRouteTableVirtualInterfaceGroupAssociationSet"},
		"DescribeLocalGatewayRouteTableVpcAssociations":                   {Members: "LocalGatewayRouteTableVpcAssociationId Filter MaxResults NextToken DryRun", Lists: "localGatewayRouteTableVpcAssociationSet"},
		"DescribeLocalGatewayRouteTables":                                 {Members: "LocalGatewayRouteTableId Filter MaxResults NextToken DryRun", Lists: "localGatewayRouteTableSet"},
		"DescribeLocalGatewayVirtualInterfaceGroups":                      {Members: "LocalGatewayVirtualInterfaceGroupId Filter MaxResults NextToken DryRun", Lists: "localGatewayVirtualInterfaceGroupSet"},
		"DescribeLocalGatewayVirtualInterfaces":                           {Members: "LocalGatewayVirtualInterfaceId Filter MaxResults NextToken DryRun", Lists: "localGatewayVirtualInterfaceSet"},
		"DescribeNetworkInsightsAccessScopeAnalyses":                      {Members: "NetworkInsightsAccessScopeAnalysisId NetworkInsightsAccessScopeId AnalysisStartTimeBegin AnalysisStartTimeEnd Filter MaxResults DryRun NextToken", Lists: "networkInsightsAccessScopeAnalysisSet"},
		"DescribeNetworkInsightsAccessScopes":                             {Members: "NetworkInsightsAccessScopeId Filter MaxResults DryRun NextToken", Lists: "networkInsightsAccessScopeSet"},
		"DescribeRouteServerEndpoints":                                    {Members: "RouteServerEndpointId NextToken MaxResults Filter DryRun", Lists: "routeServerEndpointSet"},
		"DescribeRouteServerPeers":                                        {Members: "RouteServerPeerId NextToken MaxResults Filter DryRun", Lists: "routeServerPeerSet"},
		"DescribeRouteServers":                                            {Members: "RouteServerId NextToken MaxResults Filter DryRun", Lists: "routeServerSet"},
		"DescribeTransitGatewayConnectPeers":                              {Members: "TransitGatewayConnectPeerIds Filter MaxResults NextToken DryRun", Lists: "transitGatewayConnectPeerSet"},
		"DescribeTransitGatewayMeteringPolicies":                          {Members: "TransitGatewayMeteringPolicyIds Filter MaxResults NextToken DryRun", Lists: "transitGatewayMeteringPolicies"},
		"DescribeTransitGatewayMulticastDomains":                          {Members: "TransitGatewayMulticastDomainIds Filter MaxResults NextToken DryRun", Lists: "transitGatewayMulticastDomains"},
		"DescribeTransitGatewayPolicyTables":                              {Members: "TransitGatewayPolicyTableIds Filter MaxResults NextToken DryRun", Lists: "transitGatewayPolicyTables"},
		"DescribeTransitGatewayRouteTableAnnouncements":                   {Members: "TransitGatewayRouteTableAnnouncementIds Filter MaxResults NextToken DryRun", Lists: "transitGatewayRouteTableAnnouncements"},
		"DescribeVerifiedAccessEndpoints":                                 {Members: "VerifiedAccessEndpointId VerifiedAccessInstanceId VerifiedAccessGroupId MaxResults NextToken Filter DryRun", Lists: "verifiedAccessEndpointSet"},
		"DescribeVerifiedAccessGroups":                                    {Members: "VerifiedAccessGroupId VerifiedAccessInstanceId MaxResults NextToken Filter DryRun", Lists: "verifiedAccessGroupSet"},
		"DescribeVerifiedAccessInstanceLoggingConfigurations":             {Members: "VerifiedAccessInstanceId MaxResults NextToken Filter DryRun", Lists: "loggingConfigurationSet"},
		"DescribeVerifiedAccessInstances":                                 {Members: "VerifiedAccessInstanceId MaxResults NextToken Filter DryRun", Lists: "verifiedAccessInstanceSet"},
		"DescribeVerifiedAccessTrustProviders":                            {Members: "VerifiedAccessTrustProviderId MaxResults NextToken Filter DryRun", Lists: "verifiedAccessTrustProviderSet"},
		"DescribeBundleTasks":                                             {Members: "BundleId DryRun Filter", Names: "BundleId", NotFound: "InvalidBundleID.NotFound", Lists: "bundleInstanceTasksSet"},
		"DescribeCapacityReservationFleets":                               {Members: "CapacityReservationFleetId NextToken MaxResults Filter DryRun", Names: "CapacityReservationFleetId", NotFound: "InvalidCapacityReservationFleetId.NotFound", Lists: "capacityReservationFleetSet"},
		"DescribeCarrierGateways":                                         {Members: "CarrierGatewayId Filter MaxResults NextToken DryRun", Names: "CarrierGatewayId", NotFound: "InvalidCarrierGatewayID.NotFound", Lists: "carrierGatewaySet"},
		"DescribeConversionTasks":                                         {Members: "DryRun ConversionTaskId", Names: "ConversionTaskId", NotFound: "InvalidConversionTaskId", Lists: "conversionTasks"},
		"DescribeExportTasks":                                             {Members: "Filter ExportTaskId", Names: "ExportTaskId", NotFound: "InvalidExportTaskID.NotFound", Lists: "exportTaskSet"},
		"DescribeFpgaImages":                                              {Members: "DryRun FpgaImageId Owner Filter NextToken MaxResults", Names: "FpgaImageId", NotFound: "InvalidFpgaImageID.NotFound", Lists: "fpgaImageSet"},
		"DescribeInstanceEventWindows":                                    {Members: "DryRun InstanceEventWindowId Filter MaxResults NextToken", Names: "InstanceEventWindowId", NotFound: "InvalidInstanceEventWindowId.NotFound", Lists: "instanceEventWindowSet"},
		"DescribeIpamPools":                                               {Members: "DryRun Filter MaxResults NextToken IpamPoolId", Names: "IpamPoolId", NotFound: "InvalidIpamPoolId.NotFound", Lists: "ipamPoolSet"},
		"DescribeIpamScopes":                                              {Members: "DryRun Filter MaxResults NextToken IpamScopeId", Names: "IpamScopeId", NotFound: "InvalidIpamScopeId.NotFound", Lists: "ipamScopeSet"},
		"DescribeIpams":                                                   {Members: "DryRun Filter MaxResults NextToken IpamId", Names: "IpamId", NotFound: "InvalidIpamId.NotFound", Lists: "ipamSet"},
		"DescribeNetworkInterfacePermissions":                             {Members: "NetworkInterfacePermissionId Filter NextToken MaxResults", Names: "NetworkInterfacePermissionId", NotFound: "InvalidPermissionID.NotFound", Lists: "networkInterfacePermissions"},
		"DescribePublicIpv4Pools":                                         {Members: "PoolId NextToken MaxResults Filter", Names: "PoolId", NotFound: "InvalidPublicIpv4PoolID.NotFound", Lists: "publicIpv4PoolSet"},
		"DescribeTransitGatewayConnects":                                  {Members: "TransitGatewayAttachmentIds Filter MaxResults NextToken DryRun", Names: "TransitGatewayAttachmentIds", NotFound: "InvalidTransitGatewayAttachmentID.NotFound", Lists: "transitGatewayConnectSet"},
		"DescribeTransitGatewayPeeringAttachments":                        {Members: "TransitGatewayAttachmentIds Filter MaxResults NextToken DryRun", Names: "TransitGatewayAttachmentIds", NotFound: "InvalidTransitGatewayAttachmentID.NotFound", Lists: "transitGatewayPeeringAttachments"},
		"DescribeVpcEndpointConnectionNotifications":                      {Members: "DryRun ConnectionNotificationId Filter MaxResults NextToken", Names: "ConnectionNotificationId", NotFound: "InvalidConnectionNotification", Lists: "connectionNotificationSet"},
	},
	Sensitive: map[string][]string{
		"ModifyInstanceAttribute": {"Value"},
		"RegisterImage":           {"UefiData"},
		"ImportImage":             {"Url"},
		"ImportSnapshot":          {"Url"},
		"CopySnapshot":            {"PresignedUrl"},
		"CreateVpnConnection":     {"PreSharedKey"},
		"ModifyVpnTunnelOptions":  {"TunnelOptions"},
	},
	Tagging: []protocol.Exchange{
		{Action: "CreateTags", Request: (*CreateTagsRequest)(nil), Response: (*CreateTagsResult)(nil)},
		{Action: "DeleteTags", Request: (*DeleteTagsRequest)(nil), Response: (*DeleteTagsResult)(nil)},
		{Action: "DescribeTags", Request: (*DescribeTagsRequest)(nil), Response: (*DescribeTagsResult)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*RunInstancesRequest) Operation() (*protocol.Service, string, *Reservation) {
	return Service, "RunInstances", new(Reservation)
}
func (*DescribeInstancesRequest) Operation() (*protocol.Service, string, *DescribeInstancesResult) {
	return Service, "DescribeInstances", new(DescribeInstancesResult)
}
func (*DescribeInstanceStatusRequest) Operation() (*protocol.Service, string, *DescribeInstanceStatusResult) {
	return Service, "DescribeInstanceStatus", new(DescribeInstanceStatusResult)
}
func (*StartInstancesRequest) Operation() (*protocol.Service, string, *StartInstancesResult) {
	return Service, "StartInstances", new(StartInstancesResult)
}
func (*StopInstancesRequest) Operation() (*protocol.Service, string, *StopInstancesResult) {
	return Service, "StopInstances", new(StopInstancesResult)
}
func (*RebootInstancesRequest) Operation() (*protocol.Service, string, *RebootInstancesResult) {
	return Service, "RebootInstances", new(RebootInstancesResult)
}
func (*TerminateInstancesRequest) Operation() (*protocol.Service, string, *TerminateInstancesResult) {
	return Service, "TerminateInstances", new(TerminateInstancesResult)
}
func (*GetConsoleOutputRequest) Operation() (*protocol.Service, string, *GetConsoleOutputResult) {
	return Service, "GetConsoleOutput", new(GetConsoleOutputResult)
}
func (*GetConsoleScreenshotRequest) Operation() (*protocol.Service, string, *GetConsoleScreenshotResult) {
	return Service, "GetConsoleScreenshot", new(GetConsoleScreenshotResult)
}
func (*DescribeInstanceAttributeRequest) Operation() (*protocol.Service, string, *InstanceAttribute) {
	return Service, "DescribeInstanceAttribute", new(InstanceAttribute)
}
func (*ModifyInstanceAttributeRequest) Operation() (*protocol.Service, string, *ModifyInstanceAttributeResult) {
	return Service, "ModifyInstanceAttribute", new(ModifyInstanceAttributeResult)
}
func (*ResetInstanceAttributeRequest) Operation() (*protocol.Service, string, *ResetInstanceAttributeResult) {
	return Service, "ResetInstanceAttribute", new(ResetInstanceAttributeResult)
}
func (*ModifyInstanceMetadataOptionsRequest) Operation() (*protocol.Service, string, *ModifyInstanceMetadataOptionsResult) {
	return Service, "ModifyInstanceMetadataOptions", new(ModifyInstanceMetadataOptionsResult)
}
func (*GetInstanceMetadataDefaultsRequest) Operation() (*protocol.Service, string, *GetInstanceMetadataDefaultsResult) {
	return Service, "GetInstanceMetadataDefaults", new(GetInstanceMetadataDefaultsResult)
}
func (*ModifyInstanceMetadataDefaultsRequest) Operation() (*protocol.Service, string, *ModifyInstanceMetadataDefaultsResult) {
	return Service, "ModifyInstanceMetadataDefaults", new(ModifyInstanceMetadataDefaultsResult)
}
func (*GetSerialConsoleAccessStatusRequest) Operation() (*protocol.Service, string, *GetSerialConsoleAccessStatusResult) {
	return Service, "GetSerialConsoleAccessStatus", new(GetSerialConsoleAccessStatusResult)
}
func (*EnableSerialConsoleAccessRequest) Operation() (*protocol.Service, string, *EnableSerialConsoleAccessResult) {
	return Service, "EnableSerialConsoleAccess", new(EnableSerialConsoleAccessResult)
}
func (*DisableSerialConsoleAccessRequest) Operation() (*protocol.Service, string, *DisableSerialConsoleAccessResult) {
	return Service, "DisableSerialConsoleAccess", new(DisableSerialConsoleAccessResult)
}
func (*GetInstanceTypesFromInstanceRequirementsRequest) Operation() (*protocol.Service, string, *GetInstanceTypesFromInstanceRequirementsResult) {
	return Service, "GetInstanceTypesFromInstanceRequirements", new(GetInstanceTypesFromInstanceRequirementsResult)
}
func (*DescribeInstanceTopologyRequest) Operation() (*protocol.Service, string, *DescribeInstanceTopologyResult) {
	return Service, "DescribeInstanceTopology", new(DescribeInstanceTopologyResult)
}
func (*ModifyPrivateDnsNameOptionsRequest) Operation() (*protocol.Service, string, *ModifyPrivateDnsNameOptionsResult) {
	return Service, "ModifyPrivateDnsNameOptions", new(ModifyPrivateDnsNameOptionsResult)
}
func (*ModifyInstanceMaintenanceOptionsRequest) Operation() (*protocol.Service, string, *ModifyInstanceMaintenanceOptionsResult) {
	return Service, "ModifyInstanceMaintenanceOptions", new(ModifyInstanceMaintenanceOptionsResult)
}
func (*ModifyInstanceCreditSpecificationRequest) Operation() (*protocol.Service, string, *ModifyInstanceCreditSpecificationResult) {
	return Service, "ModifyInstanceCreditSpecification", new(ModifyInstanceCreditSpecificationResult)
}
func (*ModifyInstanceCpuOptionsRequest) Operation() (*protocol.Service, string, *ModifyInstanceCpuOptionsResult) {
	return Service, "ModifyInstanceCpuOptions", new(ModifyInstanceCpuOptionsResult)
}
func (*DescribeInstanceTypesRequest) Operation() (*protocol.Service, string, *DescribeInstanceTypesResult) {
	return Service, "DescribeInstanceTypes", new(DescribeInstanceTypesResult)
}
func (*DescribeInstanceTypeOfferingsRequest) Operation() (*protocol.Service, string, *DescribeInstanceTypeOfferingsResult) {
	return Service, "DescribeInstanceTypeOfferings", new(DescribeInstanceTypeOfferingsResult)
}
func (*DescribeInstanceCreditSpecificationsRequest) Operation() (*protocol.Service, string, *DescribeInstanceCreditSpecificationsResult) {
	return Service, "DescribeInstanceCreditSpecifications", new(DescribeInstanceCreditSpecificationsResult)
}
func (*GetDefaultCreditSpecificationRequest) Operation() (*protocol.Service, string, *GetDefaultCreditSpecificationResult) {
	return Service, "GetDefaultCreditSpecification", new(GetDefaultCreditSpecificationResult)
}
func (*ModifyDefaultCreditSpecificationRequest) Operation() (*protocol.Service, string, *ModifyDefaultCreditSpecificationResult) {
	return Service, "ModifyDefaultCreditSpecification", new(ModifyDefaultCreditSpecificationResult)
}
func (*GetInstanceUefiDataRequest) Operation() (*protocol.Service, string, *GetInstanceUefiDataResult) {
	return Service, "GetInstanceUefiData", new(GetInstanceUefiDataResult)
}
func (*MonitorInstancesRequest) Operation() (*protocol.Service, string, *MonitorInstancesResult) {
	return Service, "MonitorInstances", new(MonitorInstancesResult)
}
func (*UnmonitorInstancesRequest) Operation() (*protocol.Service, string, *UnmonitorInstancesResult) {
	return Service, "UnmonitorInstances", new(UnmonitorInstancesResult)
}
func (*GetPasswordDataRequest) Operation() (*protocol.Service, string, *GetPasswordDataResult) {
	return Service, "GetPasswordData", new(GetPasswordDataResult)
}
func (*GetEbsEncryptionByDefaultRequest) Operation() (*protocol.Service, string, *GetEbsEncryptionByDefaultResult) {
	return Service, "GetEbsEncryptionByDefault", new(GetEbsEncryptionByDefaultResult)
}
func (*EnableEbsEncryptionByDefaultRequest) Operation() (*protocol.Service, string, *EnableEbsEncryptionByDefaultResult) {
	return Service, "EnableEbsEncryptionByDefault", new(EnableEbsEncryptionByDefaultResult)
}
func (*DisableEbsEncryptionByDefaultRequest) Operation() (*protocol.Service, string, *DisableEbsEncryptionByDefaultResult) {
	return Service, "DisableEbsEncryptionByDefault", new(DisableEbsEncryptionByDefaultResult)
}
func (*GetEbsDefaultKmsKeyIdRequest) Operation() (*protocol.Service, string, *GetEbsDefaultKmsKeyIdResult) {
	return Service, "GetEbsDefaultKmsKeyId", new(GetEbsDefaultKmsKeyIdResult)
}
func (*ModifyEbsDefaultKmsKeyIdRequest) Operation() (*protocol.Service, string, *ModifyEbsDefaultKmsKeyIdResult) {
	return Service, "ModifyEbsDefaultKmsKeyId", new(ModifyEbsDefaultKmsKeyIdResult)
}
func (*ResetEbsDefaultKmsKeyIdRequest) Operation() (*protocol.Service, string, *ResetEbsDefaultKmsKeyIdResult) {
	return Service, "ResetEbsDefaultKmsKeyId", new(ResetEbsDefaultKmsKeyIdResult)
}
func (*AssociateIamInstanceProfileRequest) Operation() (*protocol.Service, string, *AssociateIamInstanceProfileResult) {
	return Service, "AssociateIamInstanceProfile", new(AssociateIamInstanceProfileResult)
}
func (*DescribeIamInstanceProfileAssociationsRequest) Operation() (*protocol.Service, string, *DescribeIamInstanceProfileAssociationsResult) {
	return Service, "DescribeIamInstanceProfileAssociations", new(DescribeIamInstanceProfileAssociationsResult)
}
func (*DisassociateIamInstanceProfileRequest) Operation() (*protocol.Service, string, *DisassociateIamInstanceProfileResult) {
	return Service, "DisassociateIamInstanceProfile", new(DisassociateIamInstanceProfileResult)
}
func (*ReplaceIamInstanceProfileAssociationRequest) Operation() (*protocol.Service, string, *ReplaceIamInstanceProfileAssociationResult) {
	return Service, "ReplaceIamInstanceProfileAssociation", new(ReplaceIamInstanceProfileAssociationResult)
}
func (*CreateLaunchTemplateRequest) Operation() (*protocol.Service, string, *CreateLaunchTemplateResult) {
	return Service, "CreateLaunchTemplate", new(CreateLaunchTemplateResult)
}
func (*CreateLaunchTemplateVersionRequest) Operation() (*protocol.Service, string, *CreateLaunchTemplateVersionResult) {
	return Service, "CreateLaunchTemplateVersion", new(CreateLaunchTemplateVersionResult)
}
func (*DescribeLaunchTemplatesRequest) Operation() (*protocol.Service, string, *DescribeLaunchTemplatesResult) {
	return Service, "DescribeLaunchTemplates", new(DescribeLaunchTemplatesResult)
}
func (*DescribeLaunchTemplateVersionsRequest) Operation() (*protocol.Service, string, *DescribeLaunchTemplateVersionsResult) {
	return Service, "DescribeLaunchTemplateVersions", new(DescribeLaunchTemplateVersionsResult)
}
func (*ModifyLaunchTemplateRequest) Operation() (*protocol.Service, string, *ModifyLaunchTemplateResult) {
	return Service, "ModifyLaunchTemplate", new(ModifyLaunchTemplateResult)
}
func (*DeleteLaunchTemplateRequest) Operation() (*protocol.Service, string, *DeleteLaunchTemplateResult) {
	return Service, "DeleteLaunchTemplate", new(DeleteLaunchTemplateResult)
}
func (*DeleteLaunchTemplateVersionsRequest) Operation() (*protocol.Service, string, *DeleteLaunchTemplateVersionsResult) {
	return Service, "DeleteLaunchTemplateVersions", new(DeleteLaunchTemplateVersionsResult)
}
func (*GetLaunchTemplateDataRequest) Operation() (*protocol.Service, string, *GetLaunchTemplateDataResult) {
	return Service, "GetLaunchTemplateData", new(GetLaunchTemplateDataResult)
}
func (*DescribeImagesRequest) Operation() (*protocol.Service, string, *DescribeImagesResult) {
	return Service, "DescribeImages", new(DescribeImagesResult)
}
func (*DeregisterImageRequest) Operation() (*protocol.Service, string, *DeregisterImageResult) {
	return Service, "DeregisterImage", new(DeregisterImageResult)
}
func (*DescribeImageAttributeRequest) Operation() (*protocol.Service, string, *ImageAttribute) {
	return Service, "DescribeImageAttribute", new(ImageAttribute)
}
func (*ModifyImageAttributeRequest) Operation() (*protocol.Service, string, *ModifyImageAttributeResult) {
	return Service, "ModifyImageAttribute", new(ModifyImageAttributeResult)
}
func (*RegisterImageRequest) Operation() (*protocol.Service, string, *RegisterImageResult) {
	return Service, "RegisterImage", new(RegisterImageResult)
}
func (*CreateImageRequest) Operation() (*protocol.Service, string, *CreateImageResult) {
	return Service, "CreateImage", new(CreateImageResult)
}
func (*CopyImageRequest) Operation() (*protocol.Service, string, *CopyImageResult) {
	return Service, "CopyImage", new(CopyImageResult)
}
func (*EnableImageRequest) Operation() (*protocol.Service, string, *EnableImageResult) {
	return Service, "EnableImage", new(EnableImageResult)
}
func (*DisableImageRequest) Operation() (*protocol.Service, string, *DisableImageResult) {
	return Service, "DisableImage", new(DisableImageResult)
}
func (*EnableImageDeprecationRequest) Operation() (*protocol.Service, string, *EnableImageDeprecationResult) {
	return Service, "EnableImageDeprecation", new(EnableImageDeprecationResult)
}
func (*DisableImageDeprecationRequest) Operation() (*protocol.Service, string, *DisableImageDeprecationResult) {
	return Service, "DisableImageDeprecation", new(DisableImageDeprecationResult)
}
func (*EnableAllowedImagesSettingsRequest) Operation() (*protocol.Service, string, *EnableAllowedImagesSettingsResult) {
	return Service, "EnableAllowedImagesSettings", new(EnableAllowedImagesSettingsResult)
}
func (*DisableAllowedImagesSettingsRequest) Operation() (*protocol.Service, string, *DisableAllowedImagesSettingsResult) {
	return Service, "DisableAllowedImagesSettings", new(DisableAllowedImagesSettingsResult)
}
func (*GetAllowedImagesSettingsRequest) Operation() (*protocol.Service, string, *GetAllowedImagesSettingsResult) {
	return Service, "GetAllowedImagesSettings", new(GetAllowedImagesSettingsResult)
}
func (*ReplaceImageCriteriaInAllowedImagesSettingsRequest) Operation() (*protocol.Service, string, *ReplaceImageCriteriaInAllowedImagesSettingsResult) {
	return Service, "ReplaceImageCriteriaInAllowedImagesSettings", new(ReplaceImageCriteriaInAllowedImagesSettingsResult)
}
func (*EnableFastLaunchRequest) Operation() (*protocol.Service, string, *EnableFastLaunchResult) {
	return Service, "EnableFastLaunch", new(EnableFastLaunchResult)
}
func (*DisableFastLaunchRequest) Operation() (*protocol.Service, string, *DisableFastLaunchResult) {
	return Service, "DisableFastLaunch", new(DisableFastLaunchResult)
}
func (*DescribeFastLaunchImagesRequest) Operation() (*protocol.Service, string, *DescribeFastLaunchImagesResult) {
	return Service, "DescribeFastLaunchImages", new(DescribeFastLaunchImagesResult)
}
func (*EnableImageDeregistrationProtectionRequest) Operation() (*protocol.Service, string, *EnableImageDeregistrationProtectionResult) {
	return Service, "EnableImageDeregistrationProtection", new(EnableImageDeregistrationProtectionResult)
}
func (*DisableImageDeregistrationProtectionRequest) Operation() (*protocol.Service, string, *DisableImageDeregistrationProtectionResult) {
	return Service, "DisableImageDeregistrationProtection", new(DisableImageDeregistrationProtectionResult)
}
func (*ImportImageRequest) Operation() (*protocol.Service, string, *ImportImageResult) {
	return Service, "ImportImage", new(ImportImageResult)
}
func (*DescribeImportImageTasksRequest) Operation() (*protocol.Service, string, *DescribeImportImageTasksResult) {
	return Service, "DescribeImportImageTasks", new(DescribeImportImageTasksResult)
}
func (*ImportSnapshotRequest) Operation() (*protocol.Service, string, *ImportSnapshotResult) {
	return Service, "ImportSnapshot", new(ImportSnapshotResult)
}
func (*DescribeImportSnapshotTasksRequest) Operation() (*protocol.Service, string, *DescribeImportSnapshotTasksResult) {
	return Service, "DescribeImportSnapshotTasks", new(DescribeImportSnapshotTasksResult)
}
func (*CancelImportTaskRequest) Operation() (*protocol.Service, string, *CancelImportTaskResult) {
	return Service, "CancelImportTask", new(CancelImportTaskResult)
}
func (*ExportImageRequest) Operation() (*protocol.Service, string, *ExportImageResult) {
	return Service, "ExportImage", new(ExportImageResult)
}
func (*DescribeExportImageTasksRequest) Operation() (*protocol.Service, string, *DescribeExportImageTasksResult) {
	return Service, "DescribeExportImageTasks", new(DescribeExportImageTasksResult)
}
func (*CancelExportTaskRequest) Operation() (*protocol.Service, string, *CancelExportTaskResult) {
	return Service, "CancelExportTask", new(CancelExportTaskResult)
}
func (*CreateSnapshotRequest) Operation() (*protocol.Service, string, *Snapshot) {
	return Service, "CreateSnapshot", new(Snapshot)
}
func (*CreateSnapshotsRequest) Operation() (*protocol.Service, string, *CreateSnapshotsResult) {
	return Service, "CreateSnapshots", new(CreateSnapshotsResult)
}
func (*CopySnapshotRequest) Operation() (*protocol.Service, string, *CopySnapshotResult) {
	return Service, "CopySnapshot", new(CopySnapshotResult)
}
func (*DeleteSnapshotRequest) Operation() (*protocol.Service, string, *DeleteSnapshotResult) {
	return Service, "DeleteSnapshot", new(DeleteSnapshotResult)
}
func (*DescribeSnapshotsRequest) Operation() (*protocol.Service, string, *DescribeSnapshotsResult) {
	return Service, "DescribeSnapshots", new(DescribeSnapshotsResult)
}
func (*ModifySnapshotAttributeRequest) Operation() (*protocol.Service, string, *ModifySnapshotAttributeResult) {
	return Service, "ModifySnapshotAttribute", new(ModifySnapshotAttributeResult)
}
func (*DescribeSnapshotAttributeRequest) Operation() (*protocol.Service, string, *DescribeSnapshotAttributeResult) {
	return Service, "DescribeSnapshotAttribute", new(DescribeSnapshotAttributeResult)
}
func (*ResetSnapshotAttributeRequest) Operation() (*protocol.Service, string, *ResetSnapshotAttributeResult) {
	return Service, "ResetSnapshotAttribute", new(ResetSnapshotAttributeResult)
}
func (*EnableSnapshotBlockPublicAccessRequest) Operation() (*protocol.Service, string, *EnableSnapshotBlockPublicAccessResult) {
	return Service, "EnableSnapshotBlockPublicAccess", new(EnableSnapshotBlockPublicAccessResult)
}
func (*DisableSnapshotBlockPublicAccessRequest) Operation() (*protocol.Service, string, *DisableSnapshotBlockPublicAccessResult) {
	return Service, "DisableSnapshotBlockPublicAccess", new(DisableSnapshotBlockPublicAccessResult)
}
func (*GetSnapshotBlockPublicAccessStateRequest) Operation() (*protocol.Service, string, *GetSnapshotBlockPublicAccessStateResult) {
	return Service, "GetSnapshotBlockPublicAccessState", new(GetSnapshotBlockPublicAccessStateResult)
}
func (*LockSnapshotRequest) Operation() (*protocol.Service, string, *LockSnapshotResult) {
	return Service, "LockSnapshot", new(LockSnapshotResult)
}
func (*UnlockSnapshotRequest) Operation() (*protocol.Service, string, *UnlockSnapshotResult) {
	return Service, "UnlockSnapshot", new(UnlockSnapshotResult)
}
func (*DescribeLockedSnapshotsRequest) Operation() (*protocol.Service, string, *DescribeLockedSnapshotsResult) {
	return Service, "DescribeLockedSnapshots", new(DescribeLockedSnapshotsResult)
}
func (*ModifySnapshotTierRequest) Operation() (*protocol.Service, string, *ModifySnapshotTierResult) {
	return Service, "ModifySnapshotTier", new(ModifySnapshotTierResult)
}
func (*DescribeSnapshotTierStatusRequest) Operation() (*protocol.Service, string, *DescribeSnapshotTierStatusResult) {
	return Service, "DescribeSnapshotTierStatus", new(DescribeSnapshotTierStatusResult)
}
func (*RestoreSnapshotTierRequest) Operation() (*protocol.Service, string, *RestoreSnapshotTierResult) {
	return Service, "RestoreSnapshotTier", new(RestoreSnapshotTierResult)
}
func (*EnableFastSnapshotRestoresRequest) Operation() (*protocol.Service, string, *EnableFastSnapshotRestoresResult) {
	return Service, "EnableFastSnapshotRestores", new(EnableFastSnapshotRestoresResult)
}
func (*DisableFastSnapshotRestoresRequest) Operation() (*protocol.Service, string, *DisableFastSnapshotRestoresResult) {
	return Service, "DisableFastSnapshotRestores", new(DisableFastSnapshotRestoresResult)
}
func (*DescribeFastSnapshotRestoresRequest) Operation() (*protocol.Service, string, *DescribeFastSnapshotRestoresResult) {
	return Service, "DescribeFastSnapshotRestores", new(DescribeFastSnapshotRestoresResult)
}
func (*ListSnapshotsInRecycleBinRequest) Operation() (*protocol.Service, string, *ListSnapshotsInRecycleBinResult) {
	return Service, "ListSnapshotsInRecycleBin", new(ListSnapshotsInRecycleBinResult)
}
func (*RestoreSnapshotFromRecycleBinRequest) Operation() (*protocol.Service, string, *RestoreSnapshotFromRecycleBinResult) {
	return Service, "RestoreSnapshotFromRecycleBin", new(RestoreSnapshotFromRecycleBinResult)
}
func (*ListVolumesInRecycleBinRequest) Operation() (*protocol.Service, string, *ListVolumesInRecycleBinResult) {
	return Service, "ListVolumesInRecycleBin", new(ListVolumesInRecycleBinResult)
}
func (*RestoreVolumeFromRecycleBinRequest) Operation() (*protocol.Service, string, *RestoreVolumeFromRecycleBinResult) {
	return Service, "RestoreVolumeFromRecycleBin", new(RestoreVolumeFromRecycleBinResult)
}
func (*ListImagesInRecycleBinRequest) Operation() (*protocol.Service, string, *ListImagesInRecycleBinResult) {
	return Service, "ListImagesInRecycleBin", new(ListImagesInRecycleBinResult)
}
func (*RestoreImageFromRecycleBinRequest) Operation() (*protocol.Service, string, *RestoreImageFromRecycleBinResult) {
	return Service, "RestoreImageFromRecycleBin", new(RestoreImageFromRecycleBinResult)
}
func (*CreateKeyPairRequest) Operation() (*protocol.Service, string, *KeyPair) {
	return Service, "CreateKeyPair", new(KeyPair)
}
func (*ImportKeyPairRequest) Operation() (*protocol.Service, string, *ImportKeyPairResult) {
	return Service, "ImportKeyPair", new(ImportKeyPairResult)
}
func (*DescribeKeyPairsRequest) Operation() (*protocol.Service, string, *DescribeKeyPairsResult) {
	return Service, "DescribeKeyPairs", new(DescribeKeyPairsResult)
}
func (*DeleteKeyPairRequest) Operation() (*protocol.Service, string, *DeleteKeyPairResult) {
	return Service, "DeleteKeyPair", new(DeleteKeyPairResult)
}
func (*DescribeVpcsRequest) Operation() (*protocol.Service, string, *DescribeVpcsResult) {
	return Service, "DescribeVpcs", new(DescribeVpcsResult)
}
func (*DescribeVpcAttributeRequest) Operation() (*protocol.Service, string, *DescribeVpcAttributeResult) {
	return Service, "DescribeVpcAttribute", new(DescribeVpcAttributeResult)
}
func (*DescribeSubnetsRequest) Operation() (*protocol.Service, string, *DescribeSubnetsResult) {
	return Service, "DescribeSubnets", new(DescribeSubnetsResult)
}
func (*DescribeRouteTablesRequest) Operation() (*protocol.Service, string, *DescribeRouteTablesResult) {
	return Service, "DescribeRouteTables", new(DescribeRouteTablesResult)
}
func (*DescribeInternetGatewaysRequest) Operation() (*protocol.Service, string, *DescribeInternetGatewaysResult) {
	return Service, "DescribeInternetGateways", new(DescribeInternetGatewaysResult)
}
func (*DescribeNetworkInterfacesRequest) Operation() (*protocol.Service, string, *DescribeNetworkInterfacesResult) {
	return Service, "DescribeNetworkInterfaces", new(DescribeNetworkInterfacesResult)
}
func (*DescribeNetworkAclsRequest) Operation() (*protocol.Service, string, *DescribeNetworkAclsResult) {
	return Service, "DescribeNetworkAcls", new(DescribeNetworkAclsResult)
}
func (*DescribeDhcpOptionsRequest) Operation() (*protocol.Service, string, *DescribeDhcpOptionsResult) {
	return Service, "DescribeDhcpOptions", new(DescribeDhcpOptionsResult)
}
func (*DescribeAddressesRequest) Operation() (*protocol.Service, string, *DescribeAddressesResult) {
	return Service, "DescribeAddresses", new(DescribeAddressesResult)
}
func (*DescribeAddressesAttributeRequest) Operation() (*protocol.Service, string, *DescribeAddressesAttributeResult) {
	return Service, "DescribeAddressesAttribute", new(DescribeAddressesAttributeResult)
}
func (*DescribeVolumesRequest) Operation() (*protocol.Service, string, *DescribeVolumesResult) {
	return Service, "DescribeVolumes", new(DescribeVolumesResult)
}
func (*CreateVolumeRequest) Operation() (*protocol.Service, string, *Volume) {
	return Service, "CreateVolume", new(Volume)
}
func (*DeleteVolumeRequest) Operation() (*protocol.Service, string, *DeleteVolumeResult) {
	return Service, "DeleteVolume", new(DeleteVolumeResult)
}
func (*AttachVolumeRequest) Operation() (*protocol.Service, string, *VolumeAttachment) {
	return Service, "AttachVolume", new(VolumeAttachment)
}
func (*DetachVolumeRequest) Operation() (*protocol.Service, string, *VolumeAttachment) {
	return Service, "DetachVolume", new(VolumeAttachment)
}
func (*DescribeVolumeStatusRequest) Operation() (*protocol.Service, string, *DescribeVolumeStatusResult) {
	return Service, "DescribeVolumeStatus", new(DescribeVolumeStatusResult)
}
func (*DescribeVolumeAttributeRequest) Operation() (*protocol.Service, string, *DescribeVolumeAttributeResult) {
	return Service, "DescribeVolumeAttribute", new(DescribeVolumeAttributeResult)
}
func (*ModifyVolumeAttributeRequest) Operation() (*protocol.Service, string, *ModifyVolumeAttributeResult) {
	return Service, "ModifyVolumeAttribute", new(ModifyVolumeAttributeResult)
}
func (*EnableVolumeIORequest) Operation() (*protocol.Service, string, *EnableVolumeIOResult) {
	return Service, "EnableVolumeIO", new(EnableVolumeIOResult)
}
func (*ModifyVolumeRequest) Operation() (*protocol.Service, string, *ModifyVolumeResult) {
	return Service, "ModifyVolume", new(ModifyVolumeResult)
}
func (*DescribeVolumesModificationsRequest) Operation() (*protocol.Service, string, *DescribeVolumesModificationsResult) {
	return Service, "DescribeVolumesModifications", new(DescribeVolumesModificationsResult)
}
func (*CreateReplaceRootVolumeTaskRequest) Operation() (*protocol.Service, string, *CreateReplaceRootVolumeTaskResult) {
	return Service, "CreateReplaceRootVolumeTask", new(CreateReplaceRootVolumeTaskResult)
}
func (*DescribeReplaceRootVolumeTasksRequest) Operation() (*protocol.Service, string, *DescribeReplaceRootVolumeTasksResult) {
	return Service, "DescribeReplaceRootVolumeTasks", new(DescribeReplaceRootVolumeTasksResult)
}
func (*DescribeAccountAttributesRequest) Operation() (*protocol.Service, string, *DescribeAccountAttributesResult) {
	return Service, "DescribeAccountAttributes", new(DescribeAccountAttributesResult)
}
func (*CreateVpcRequest) Operation() (*protocol.Service, string, *CreateVpcResult) {
	return Service, "CreateVpc", new(CreateVpcResult)
}
func (*DeleteVpcRequest) Operation() (*protocol.Service, string, *DeleteVpcResult) {
	return Service, "DeleteVpc", new(DeleteVpcResult)
}
func (*ModifyVpcAttributeRequest) Operation() (*protocol.Service, string, *ModifyVpcAttributeResult) {
	return Service, "ModifyVpcAttribute", new(ModifyVpcAttributeResult)
}
func (*ModifyVpcTenancyRequest) Operation() (*protocol.Service, string, *ModifyVpcTenancyResult) {
	return Service, "ModifyVpcTenancy", new(ModifyVpcTenancyResult)
}
func (*AssociateVpcCidrBlockRequest) Operation() (*protocol.Service, string, *AssociateVpcCidrBlockResult) {
	return Service, "AssociateVpcCidrBlock", new(AssociateVpcCidrBlockResult)
}
func (*DisassociateVpcCidrBlockRequest) Operation() (*protocol.Service, string, *DisassociateVpcCidrBlockResult) {
	return Service, "DisassociateVpcCidrBlock", new(DisassociateVpcCidrBlockResult)
}
func (*CreateDefaultVpcRequest) Operation() (*protocol.Service, string, *CreateDefaultVpcResult) {
	return Service, "CreateDefaultVpc", new(CreateDefaultVpcResult)
}
func (*CreateDefaultSubnetRequest) Operation() (*protocol.Service, string, *CreateDefaultSubnetResult) {
	return Service, "CreateDefaultSubnet", new(CreateDefaultSubnetResult)
}
func (*CreateSubnetRequest) Operation() (*protocol.Service, string, *CreateSubnetResult) {
	return Service, "CreateSubnet", new(CreateSubnetResult)
}
func (*DeleteSubnetRequest) Operation() (*protocol.Service, string, *DeleteSubnetResult) {
	return Service, "DeleteSubnet", new(DeleteSubnetResult)
}
func (*ModifySubnetAttributeRequest) Operation() (*protocol.Service, string, *ModifySubnetAttributeResult) {
	return Service, "ModifySubnetAttribute", new(ModifySubnetAttributeResult)
}
func (*AssociateSubnetCidrBlockRequest) Operation() (*protocol.Service, string, *AssociateSubnetCidrBlockResult) {
	return Service, "AssociateSubnetCidrBlock", new(AssociateSubnetCidrBlockResult)
}
func (*DisassociateSubnetCidrBlockRequest) Operation() (*protocol.Service, string, *DisassociateSubnetCidrBlockResult) {
	return Service, "DisassociateSubnetCidrBlock", new(DisassociateSubnetCidrBlockResult)
}
func (*DescribeIpv6PoolsRequest) Operation() (*protocol.Service, string, *DescribeIpv6PoolsResult) {
	return Service, "DescribeIpv6Pools", new(DescribeIpv6PoolsResult)
}
func (*GetAssociatedIpv6PoolCidrsRequest) Operation() (*protocol.Service, string, *GetAssociatedIpv6PoolCidrsResult) {
	return Service, "GetAssociatedIpv6PoolCidrs", new(GetAssociatedIpv6PoolCidrsResult)
}
func (*CreateRouteTableRequest) Operation() (*protocol.Service, string, *CreateRouteTableResult) {
	return Service, "CreateRouteTable", new(CreateRouteTableResult)
}
func (*DeleteRouteTableRequest) Operation() (*protocol.Service, string, *DeleteRouteTableResult) {
	return Service, "DeleteRouteTable", new(DeleteRouteTableResult)
}
func (*AssociateRouteTableRequest) Operation() (*protocol.Service, string, *AssociateRouteTableResult) {
	return Service, "AssociateRouteTable", new(AssociateRouteTableResult)
}
func (*DisassociateRouteTableRequest) Operation() (*protocol.Service, string, *DisassociateRouteTableResult) {
	return Service, "DisassociateRouteTable", new(DisassociateRouteTableResult)
}
func (*ReplaceRouteTableAssociationRequest) Operation() (*protocol.Service, string, *ReplaceRouteTableAssociationResult) {
	return Service, "ReplaceRouteTableAssociation", new(ReplaceRouteTableAssociationResult)
}
func (*CreateRouteRequest) Operation() (*protocol.Service, string, *CreateRouteResult) {
	return Service, "CreateRoute", new(CreateRouteResult)
}
func (*ReplaceRouteRequest) Operation() (*protocol.Service, string, *ReplaceRouteResult) {
	return Service, "ReplaceRoute", new(ReplaceRouteResult)
}
func (*DeleteRouteRequest) Operation() (*protocol.Service, string, *DeleteRouteResult) {
	return Service, "DeleteRoute", new(DeleteRouteResult)
}
func (*CreateInternetGatewayRequest) Operation() (*protocol.Service, string, *CreateInternetGatewayResult) {
	return Service, "CreateInternetGateway", new(CreateInternetGatewayResult)
}
func (*AttachInternetGatewayRequest) Operation() (*protocol.Service, string, *AttachInternetGatewayResult) {
	return Service, "AttachInternetGateway", new(AttachInternetGatewayResult)
}
func (*DetachInternetGatewayRequest) Operation() (*protocol.Service, string, *DetachInternetGatewayResult) {
	return Service, "DetachInternetGateway", new(DetachInternetGatewayResult)
}
func (*DeleteInternetGatewayRequest) Operation() (*protocol.Service, string, *DeleteInternetGatewayResult) {
	return Service, "DeleteInternetGateway", new(DeleteInternetGatewayResult)
}
func (*CreateEgressOnlyInternetGatewayRequest) Operation() (*protocol.Service, string, *CreateEgressOnlyInternetGatewayResult) {
	return Service, "CreateEgressOnlyInternetGateway", new(CreateEgressOnlyInternetGatewayResult)
}
func (*DescribeEgressOnlyInternetGatewaysRequest) Operation() (*protocol.Service, string, *DescribeEgressOnlyInternetGatewaysResult) {
	return Service, "DescribeEgressOnlyInternetGateways", new(DescribeEgressOnlyInternetGatewaysResult)
}
func (*DeleteEgressOnlyInternetGatewayRequest) Operation() (*protocol.Service, string, *DeleteEgressOnlyInternetGatewayResult) {
	return Service, "DeleteEgressOnlyInternetGateway", new(DeleteEgressOnlyInternetGatewayResult)
}
func (*DescribeLocalGatewaysRequest) Operation() (*protocol.Service, string, *DescribeLocalGatewaysResult) {
	return Service, "DescribeLocalGateways", new(DescribeLocalGatewaysResult)
}
func (*CreateVpnGatewayRequest) Operation() (*protocol.Service, string, *CreateVpnGatewayResult) {
	return Service, "CreateVpnGateway", new(CreateVpnGatewayResult)
}
func (*DescribeVpnGatewaysRequest) Operation() (*protocol.Service, string, *DescribeVpnGatewaysResult) {
	return Service, "DescribeVpnGateways", new(DescribeVpnGatewaysResult)
}
func (*AttachVpnGatewayRequest) Operation() (*protocol.Service, string, *AttachVpnGatewayResult) {
	return Service, "AttachVpnGateway", new(AttachVpnGatewayResult)
}
func (*DetachVpnGatewayRequest) Operation() (*protocol.Service, string, *DetachVpnGatewayResult) {
	return Service, "DetachVpnGateway", new(DetachVpnGatewayResult)
}
func (*DeleteVpnGatewayRequest) Operation() (*protocol.Service, string, *DeleteVpnGatewayResult) {
	return Service, "DeleteVpnGateway", new(DeleteVpnGatewayResult)
}
func (*CreateVpnConnectionRequest) Operation() (*protocol.Service, string, *CreateVpnConnectionResult) {
	return Service, "CreateVpnConnection", new(CreateVpnConnectionResult)
}
func (*DescribeVpnConnectionsRequest) Operation() (*protocol.Service, string, *DescribeVpnConnectionsResult) {
	return Service, "DescribeVpnConnections", new(DescribeVpnConnectionsResult)
}
func (*ModifyVpnConnectionRequest) Operation() (*protocol.Service, string, *ModifyVpnConnectionResult) {
	return Service, "ModifyVpnConnection", new(ModifyVpnConnectionResult)
}
func (*ModifyVpnConnectionOptionsRequest) Operation() (*protocol.Service, string, *ModifyVpnConnectionOptionsResult) {
	return Service, "ModifyVpnConnectionOptions", new(ModifyVpnConnectionOptionsResult)
}
func (*ModifyVpnTunnelOptionsRequest) Operation() (*protocol.Service, string, *ModifyVpnTunnelOptionsResult) {
	return Service, "ModifyVpnTunnelOptions", new(ModifyVpnTunnelOptionsResult)
}
func (*DeleteVpnConnectionRequest) Operation() (*protocol.Service, string, *DeleteVpnConnectionResult) {
	return Service, "DeleteVpnConnection", new(DeleteVpnConnectionResult)
}
func (*CreateVpnConnectionRouteRequest) Operation() (*protocol.Service, string, *CreateVpnConnectionRouteResult) {
	return Service, "CreateVpnConnectionRoute", new(CreateVpnConnectionRouteResult)
}
func (*DeleteVpnConnectionRouteRequest) Operation() (*protocol.Service, string, *DeleteVpnConnectionRouteResult) {
	return Service, "DeleteVpnConnectionRoute", new(DeleteVpnConnectionRouteResult)
}
func (*GetVpnConnectionDeviceTypesRequest) Operation() (*protocol.Service, string, *GetVpnConnectionDeviceTypesResult) {
	return Service, "GetVpnConnectionDeviceTypes", new(GetVpnConnectionDeviceTypesResult)
}
func (*GetVpnConnectionDeviceSampleConfigurationRequest) Operation() (*protocol.Service, string, *GetVpnConnectionDeviceSampleConfigurationResult) {
	return Service, "GetVpnConnectionDeviceSampleConfiguration", new(GetVpnConnectionDeviceSampleConfigurationResult)
}
func (*CreateTransitGatewayRequest) Operation() (*protocol.Service, string, *CreateTransitGatewayResult) {
	return Service, "CreateTransitGateway", new(CreateTransitGatewayResult)
}
func (*ModifyTransitGatewayRequest) Operation() (*protocol.Service, string, *ModifyTransitGatewayResult) {
	return Service, "ModifyTransitGateway", new(ModifyTransitGatewayResult)
}
func (*DeleteTransitGatewayRequest) Operation() (*protocol.Service, string, *DeleteTransitGatewayResult) {
	return Service, "DeleteTransitGateway", new(DeleteTransitGatewayResult)
}
func (*DescribeTransitGatewaysRequest) Operation() (*protocol.Service, string, *DescribeTransitGatewaysResult) {
	return Service, "DescribeTransitGateways", new(DescribeTransitGatewaysResult)
}
func (*CreateTransitGatewayVpcAttachmentRequest) Operation() (*protocol.Service, string, *CreateTransitGatewayVpcAttachmentResult) {
	return Service, "CreateTransitGatewayVpcAttachment", new(CreateTransitGatewayVpcAttachmentResult)
}
func (*ModifyTransitGatewayVpcAttachmentRequest) Operation() (*protocol.Service, string, *ModifyTransitGatewayVpcAttachmentResult) {
	return Service, "ModifyTransitGatewayVpcAttachment", new(ModifyTransitGatewayVpcAttachmentResult)
}
func (*DeleteTransitGatewayVpcAttachmentRequest) Operation() (*protocol.Service, string, *DeleteTransitGatewayVpcAttachmentResult) {
	return Service, "DeleteTransitGatewayVpcAttachment", new(DeleteTransitGatewayVpcAttachmentResult)
}
func (*DescribeTransitGatewayVpcAttachmentsRequest) Operation() (*protocol.Service, string, *DescribeTransitGatewayVpcAttachmentsResult) {
	return Service, "DescribeTransitGatewayVpcAttachments", new(DescribeTransitGatewayVpcAttachmentsResult)
}
func (*DescribeTransitGatewayAttachmentsRequest) Operation() (*protocol.Service, string, *DescribeTransitGatewayAttachmentsResult) {
	return Service, "DescribeTransitGatewayAttachments", new(DescribeTransitGatewayAttachmentsResult)
}
func (*CreateTransitGatewayRouteTableRequest) Operation() (*protocol.Service, string, *CreateTransitGatewayRouteTableResult) {
	return Service, "CreateTransitGatewayRouteTable", new(CreateTransitGatewayRouteTableResult)
}
func (*DeleteTransitGatewayRouteTableRequest) Operation() (*protocol.Service, string, *DeleteTransitGatewayRouteTableResult) {
	return Service, "DeleteTransitGatewayRouteTable", new(DeleteTransitGatewayRouteTableResult)
}
func (*DescribeTransitGatewayRouteTablesRequest) Operation() (*protocol.Service, string, *DescribeTransitGatewayRouteTablesResult) {
	return Service, "DescribeTransitGatewayRouteTables", new(DescribeTransitGatewayRouteTablesResult)
}
func (*AssociateTransitGatewayRouteTableRequest) Operation() (*protocol.Service, string, *AssociateTransitGatewayRouteTableResult) {
	return Service, "AssociateTransitGatewayRouteTable", new(AssociateTransitGatewayRouteTableResult)
}
func (*DisassociateTransitGatewayRouteTableRequest) Operation() (*protocol.Service, string, *DisassociateTransitGatewayRouteTableResult) {
	return Service, "DisassociateTransitGatewayRouteTable", new(DisassociateTransitGatewayRouteTableResult)
}
func (*EnableTransitGatewayRouteTablePropagationRequest) Operation() (*protocol.Service, string, *EnableTransitGatewayRouteTablePropagationResult) {
	return Service, "EnableTransitGatewayRouteTablePropagation", new(EnableTransitGatewayRouteTablePropagationResult)
}
func (*DisableTransitGatewayRouteTablePropagationRequest) Operation() (*protocol.Service, string, *DisableTransitGatewayRouteTablePropagationResult) {
	return Service, "DisableTransitGatewayRouteTablePropagation", new(DisableTransitGatewayRouteTablePropagationResult)
}
func (*GetTransitGatewayRouteTableAssociationsRequest) Operation() (*protocol.Service, string, *GetTransitGatewayRouteTableAssociationsResult) {
	return Service, "GetTransitGatewayRouteTableAssociations", new(GetTransitGatewayRouteTableAssociationsResult)
}
func (*GetTransitGatewayRouteTablePropagationsRequest) Operation() (*protocol.Service, string, *GetTransitGatewayRouteTablePropagationsResult) {
	return Service, "GetTransitGatewayRouteTablePropagations", new(GetTransitGatewayRouteTablePropagationsResult)
}
func (*GetTransitGatewayAttachmentPropagationsRequest) Operation() (*protocol.Service, string, *GetTransitGatewayAttachmentPropagationsResult) {
	return Service, "GetTransitGatewayAttachmentPropagations", new(GetTransitGatewayAttachmentPropagationsResult)
}
func (*CreateTransitGatewayRouteRequest) Operation() (*protocol.Service, string, *CreateTransitGatewayRouteResult) {
	return Service, "CreateTransitGatewayRoute", new(CreateTransitGatewayRouteResult)
}
func (*ReplaceTransitGatewayRouteRequest) Operation() (*protocol.Service, string, *ReplaceTransitGatewayRouteResult) {
	return Service, "ReplaceTransitGatewayRoute", new(ReplaceTransitGatewayRouteResult)
}
func (*DeleteTransitGatewayRouteRequest) Operation() (*protocol.Service, string, *DeleteTransitGatewayRouteResult) {
	return Service, "DeleteTransitGatewayRoute", new(DeleteTransitGatewayRouteResult)
}
func (*SearchTransitGatewayRoutesRequest) Operation() (*protocol.Service, string, *SearchTransitGatewayRoutesResult) {
	return Service, "SearchTransitGatewayRoutes", new(SearchTransitGatewayRoutesResult)
}
func (*CreateTransitGatewayPrefixListReferenceRequest) Operation() (*protocol.Service, string, *CreateTransitGatewayPrefixListReferenceResult) {
	return Service, "CreateTransitGatewayPrefixListReference", new(CreateTransitGatewayPrefixListReferenceResult)
}
func (*ModifyTransitGatewayPrefixListReferenceRequest) Operation() (*protocol.Service, string, *ModifyTransitGatewayPrefixListReferenceResult) {
	return Service, "ModifyTransitGatewayPrefixListReference", new(ModifyTransitGatewayPrefixListReferenceResult)
}
func (*DeleteTransitGatewayPrefixListReferenceRequest) Operation() (*protocol.Service, string, *DeleteTransitGatewayPrefixListReferenceResult) {
	return Service, "DeleteTransitGatewayPrefixListReference", new(DeleteTransitGatewayPrefixListReferenceResult)
}
func (*GetTransitGatewayPrefixListReferencesRequest) Operation() (*protocol.Service, string, *GetTransitGatewayPrefixListReferencesResult) {
	return Service, "GetTransitGatewayPrefixListReferences", new(GetTransitGatewayPrefixListReferencesResult)
}
func (*EnableVgwRoutePropagationRequest) Operation() (*protocol.Service, string, *EnableVgwRoutePropagationResult) {
	return Service, "EnableVgwRoutePropagation", new(EnableVgwRoutePropagationResult)
}
func (*DisableVgwRoutePropagationRequest) Operation() (*protocol.Service, string, *DisableVgwRoutePropagationResult) {
	return Service, "DisableVgwRoutePropagation", new(DisableVgwRoutePropagationResult)
}
func (*CreateCustomerGatewayRequest) Operation() (*protocol.Service, string, *CreateCustomerGatewayResult) {
	return Service, "CreateCustomerGateway", new(CreateCustomerGatewayResult)
}
func (*DescribeCustomerGatewaysRequest) Operation() (*protocol.Service, string, *DescribeCustomerGatewaysResult) {
	return Service, "DescribeCustomerGateways", new(DescribeCustomerGatewaysResult)
}
func (*DeleteCustomerGatewayRequest) Operation() (*protocol.Service, string, *DeleteCustomerGatewayResult) {
	return Service, "DeleteCustomerGateway", new(DeleteCustomerGatewayResult)
}
func (*DescribeVpcBlockPublicAccessOptionsRequest) Operation() (*protocol.Service, string, *DescribeVpcBlockPublicAccessOptionsResult) {
	return Service, "DescribeVpcBlockPublicAccessOptions", new(DescribeVpcBlockPublicAccessOptionsResult)
}
func (*ModifyVpcBlockPublicAccessOptionsRequest) Operation() (*protocol.Service, string, *ModifyVpcBlockPublicAccessOptionsResult) {
	return Service, "ModifyVpcBlockPublicAccessOptions", new(ModifyVpcBlockPublicAccessOptionsResult)
}
func (*CreateVpcBlockPublicAccessExclusionRequest) Operation() (*protocol.Service, string, *CreateVpcBlockPublicAccessExclusionResult) {
	return Service, "CreateVpcBlockPublicAccessExclusion", new(CreateVpcBlockPublicAccessExclusionResult)
}
func (*DescribeVpcBlockPublicAccessExclusionsRequest) Operation() (*protocol.Service, string, *DescribeVpcBlockPublicAccessExclusionsResult) {
	return Service, "DescribeVpcBlockPublicAccessExclusions", new(DescribeVpcBlockPublicAccessExclusionsResult)
}
func (*ModifyVpcBlockPublicAccessExclusionRequest) Operation() (*protocol.Service, string, *ModifyVpcBlockPublicAccessExclusionResult) {
	return Service, "ModifyVpcBlockPublicAccessExclusion", new(ModifyVpcBlockPublicAccessExclusionResult)
}
func (*DeleteVpcBlockPublicAccessExclusionRequest) Operation() (*protocol.Service, string, *DeleteVpcBlockPublicAccessExclusionResult) {
	return Service, "DeleteVpcBlockPublicAccessExclusion", new(DeleteVpcBlockPublicAccessExclusionResult)
}
func (*CreateNatGatewayRequest) Operation() (*protocol.Service, string, *CreateNatGatewayResult) {
	return Service, "CreateNatGateway", new(CreateNatGatewayResult)
}
func (*DeleteNatGatewayRequest) Operation() (*protocol.Service, string, *DeleteNatGatewayResult) {
	return Service, "DeleteNatGateway", new(DeleteNatGatewayResult)
}
func (*DescribeNatGatewaysRequest) Operation() (*protocol.Service, string, *DescribeNatGatewaysResult) {
	return Service, "DescribeNatGateways", new(DescribeNatGatewaysResult)
}
func (*AllocateAddressRequest) Operation() (*protocol.Service, string, *AllocateAddressResult) {
	return Service, "AllocateAddress", new(AllocateAddressResult)
}
func (*AssociateAddressRequest) Operation() (*protocol.Service, string, *AssociateAddressResult) {
	return Service, "AssociateAddress", new(AssociateAddressResult)
}
func (*DisassociateAddressRequest) Operation() (*protocol.Service, string, *DisassociateAddressResult) {
	return Service, "DisassociateAddress", new(DisassociateAddressResult)
}
func (*ReleaseAddressRequest) Operation() (*protocol.Service, string, *ReleaseAddressResult) {
	return Service, "ReleaseAddress", new(ReleaseAddressResult)
}
func (*ModifyAddressAttributeRequest) Operation() (*protocol.Service, string, *ModifyAddressAttributeResult) {
	return Service, "ModifyAddressAttribute", new(ModifyAddressAttributeResult)
}
func (*ResetAddressAttributeRequest) Operation() (*protocol.Service, string, *ResetAddressAttributeResult) {
	return Service, "ResetAddressAttribute", new(ResetAddressAttributeResult)
}
func (*CreateVpcPeeringConnectionRequest) Operation() (*protocol.Service, string, *CreateVpcPeeringConnectionResult) {
	return Service, "CreateVpcPeeringConnection", new(CreateVpcPeeringConnectionResult)
}
func (*AcceptVpcPeeringConnectionRequest) Operation() (*protocol.Service, string, *AcceptVpcPeeringConnectionResult) {
	return Service, "AcceptVpcPeeringConnection", new(AcceptVpcPeeringConnectionResult)
}
func (*RejectVpcPeeringConnectionRequest) Operation() (*protocol.Service, string, *RejectVpcPeeringConnectionResult) {
	return Service, "RejectVpcPeeringConnection", new(RejectVpcPeeringConnectionResult)
}
func (*DeleteVpcPeeringConnectionRequest) Operation() (*protocol.Service, string, *DeleteVpcPeeringConnectionResult) {
	return Service, "DeleteVpcPeeringConnection", new(DeleteVpcPeeringConnectionResult)
}
func (*DescribeVpcPeeringConnectionsRequest) Operation() (*protocol.Service, string, *DescribeVpcPeeringConnectionsResult) {
	return Service, "DescribeVpcPeeringConnections", new(DescribeVpcPeeringConnectionsResult)
}
func (*ModifyVpcPeeringConnectionOptionsRequest) Operation() (*protocol.Service, string, *ModifyVpcPeeringConnectionOptionsResult) {
	return Service, "ModifyVpcPeeringConnectionOptions", new(ModifyVpcPeeringConnectionOptionsResult)
}
func (*DescribeStaleSecurityGroupsRequest) Operation() (*protocol.Service, string, *DescribeStaleSecurityGroupsResult) {
	return Service, "DescribeStaleSecurityGroups", new(DescribeStaleSecurityGroupsResult)
}
func (*AllocateHostsRequest) Operation() (*protocol.Service, string, *AllocateHostsResult) {
	return Service, "AllocateHosts", new(AllocateHostsResult)
}
func (*ReleaseHostsRequest) Operation() (*protocol.Service, string, *ReleaseHostsResult) {
	return Service, "ReleaseHosts", new(ReleaseHostsResult)
}
func (*DescribeHostsRequest) Operation() (*protocol.Service, string, *DescribeHostsResult) {
	return Service, "DescribeHosts", new(DescribeHostsResult)
}
func (*ModifyHostsRequest) Operation() (*protocol.Service, string, *ModifyHostsResult) {
	return Service, "ModifyHosts", new(ModifyHostsResult)
}
func (*ModifyInstancePlacementRequest) Operation() (*protocol.Service, string, *ModifyInstancePlacementResult) {
	return Service, "ModifyInstancePlacement", new(ModifyInstancePlacementResult)
}
func (*CreatePlacementGroupRequest) Operation() (*protocol.Service, string, *CreatePlacementGroupResult) {
	return Service, "CreatePlacementGroup", new(CreatePlacementGroupResult)
}
func (*DeletePlacementGroupRequest) Operation() (*protocol.Service, string, *DeletePlacementGroupResult) {
	return Service, "DeletePlacementGroup", new(DeletePlacementGroupResult)
}
func (*DescribePlacementGroupsRequest) Operation() (*protocol.Service, string, *DescribePlacementGroupsResult) {
	return Service, "DescribePlacementGroups", new(DescribePlacementGroupsResult)
}
func (*DescribeReservedInstancesOfferingsRequest) Operation() (*protocol.Service, string, *DescribeReservedInstancesOfferingsResult) {
	return Service, "DescribeReservedInstancesOfferings", new(DescribeReservedInstancesOfferingsResult)
}
func (*PurchaseReservedInstancesOfferingRequest) Operation() (*protocol.Service, string, *PurchaseReservedInstancesOfferingResult) {
	return Service, "PurchaseReservedInstancesOffering", new(PurchaseReservedInstancesOfferingResult)
}
func (*DescribeReservedInstancesRequest) Operation() (*protocol.Service, string, *DescribeReservedInstancesResult) {
	return Service, "DescribeReservedInstances", new(DescribeReservedInstancesResult)
}
func (*CreateCapacityReservationRequest) Operation() (*protocol.Service, string, *CreateCapacityReservationResult) {
	return Service, "CreateCapacityReservation", new(CreateCapacityReservationResult)
}
func (*DescribeCapacityReservationsRequest) Operation() (*protocol.Service, string, *DescribeCapacityReservationsResult) {
	return Service, "DescribeCapacityReservations", new(DescribeCapacityReservationsResult)
}
func (*GetCapacityReservationUsageRequest) Operation() (*protocol.Service, string, *GetCapacityReservationUsageResult) {
	return Service, "GetCapacityReservationUsage", new(GetCapacityReservationUsageResult)
}
func (*ModifyCapacityReservationRequest) Operation() (*protocol.Service, string, *ModifyCapacityReservationResult) {
	return Service, "ModifyCapacityReservation", new(ModifyCapacityReservationResult)
}
func (*CancelCapacityReservationRequest) Operation() (*protocol.Service, string, *CancelCapacityReservationResult) {
	return Service, "CancelCapacityReservation", new(CancelCapacityReservationResult)
}
func (*ModifyInstanceCapacityReservationAttributesRequest) Operation() (*protocol.Service, string, *ModifyInstanceCapacityReservationAttributesResult) {
	return Service, "ModifyInstanceCapacityReservationAttributes", new(ModifyInstanceCapacityReservationAttributesResult)
}
func (*CreateSecurityGroupRequest) Operation() (*protocol.Service, string, *CreateSecurityGroupResult) {
	return Service, "CreateSecurityGroup", new(CreateSecurityGroupResult)
}
func (*DescribeSecurityGroupsRequest) Operation() (*protocol.Service, string, *DescribeSecurityGroupsResult) {
	return Service, "DescribeSecurityGroups", new(DescribeSecurityGroupsResult)
}
func (*DeleteSecurityGroupRequest) Operation() (*protocol.Service, string, *DeleteSecurityGroupResult) {
	return Service, "DeleteSecurityGroup", new(DeleteSecurityGroupResult)
}
func (*AuthorizeSecurityGroupIngressRequest) Operation() (*protocol.Service, string, *AuthorizeSecurityGroupIngressResult) {
	return Service, "AuthorizeSecurityGroupIngress", new(AuthorizeSecurityGroupIngressResult)
}
func (*AuthorizeSecurityGroupEgressRequest) Operation() (*protocol.Service, string, *AuthorizeSecurityGroupEgressResult) {
	return Service, "AuthorizeSecurityGroupEgress", new(AuthorizeSecurityGroupEgressResult)
}
func (*RevokeSecurityGroupIngressRequest) Operation() (*protocol.Service, string, *RevokeSecurityGroupIngressResult) {
	return Service, "RevokeSecurityGroupIngress", new(RevokeSecurityGroupIngressResult)
}
func (*RevokeSecurityGroupEgressRequest) Operation() (*protocol.Service, string, *RevokeSecurityGroupEgressResult) {
	return Service, "RevokeSecurityGroupEgress", new(RevokeSecurityGroupEgressResult)
}
func (*DescribeSecurityGroupRulesRequest) Operation() (*protocol.Service, string, *DescribeSecurityGroupRulesResult) {
	return Service, "DescribeSecurityGroupRules", new(DescribeSecurityGroupRulesResult)
}
func (*ModifySecurityGroupRulesRequest) Operation() (*protocol.Service, string, *ModifySecurityGroupRulesResult) {
	return Service, "ModifySecurityGroupRules", new(ModifySecurityGroupRulesResult)
}
func (*UpdateSecurityGroupRuleDescriptionsIngressRequest) Operation() (*protocol.Service, string, *UpdateSecurityGroupRuleDescriptionsIngressResult) {
	return Service, "UpdateSecurityGroupRuleDescriptionsIngress", new(UpdateSecurityGroupRuleDescriptionsIngressResult)
}
func (*UpdateSecurityGroupRuleDescriptionsEgressRequest) Operation() (*protocol.Service, string, *UpdateSecurityGroupRuleDescriptionsEgressResult) {
	return Service, "UpdateSecurityGroupRuleDescriptionsEgress", new(UpdateSecurityGroupRuleDescriptionsEgressResult)
}
func (*CreateNetworkInterfaceRequest) Operation() (*protocol.Service, string, *CreateNetworkInterfaceResult) {
	return Service, "CreateNetworkInterface", new(CreateNetworkInterfaceResult)
}
func (*AttachNetworkInterfaceRequest) Operation() (*protocol.Service, string, *AttachNetworkInterfaceResult) {
	return Service, "AttachNetworkInterface", new(AttachNetworkInterfaceResult)
}
func (*DetachNetworkInterfaceRequest) Operation() (*protocol.Service, string, *DetachNetworkInterfaceResult) {
	return Service, "DetachNetworkInterface", new(DetachNetworkInterfaceResult)
}
func (*DeleteNetworkInterfaceRequest) Operation() (*protocol.Service, string, *DeleteNetworkInterfaceResult) {
	return Service, "DeleteNetworkInterface", new(DeleteNetworkInterfaceResult)
}
func (*ModifyNetworkInterfaceAttributeRequest) Operation() (*protocol.Service, string, *ModifyNetworkInterfaceAttributeResult) {
	return Service, "ModifyNetworkInterfaceAttribute", new(ModifyNetworkInterfaceAttributeResult)
}
func (*DescribeNetworkInterfaceAttributeRequest) Operation() (*protocol.Service, string, *DescribeNetworkInterfaceAttributeResult) {
	return Service, "DescribeNetworkInterfaceAttribute", new(DescribeNetworkInterfaceAttributeResult)
}
func (*ResetNetworkInterfaceAttributeRequest) Operation() (*protocol.Service, string, *ResetNetworkInterfaceAttributeResult) {
	return Service, "ResetNetworkInterfaceAttribute", new(ResetNetworkInterfaceAttributeResult)
}
func (*AssignPrivateIpAddressesRequest) Operation() (*protocol.Service, string, *AssignPrivateIpAddressesResult) {
	return Service, "AssignPrivateIpAddresses", new(AssignPrivateIpAddressesResult)
}
func (*UnassignPrivateIpAddressesRequest) Operation() (*protocol.Service, string, *UnassignPrivateIpAddressesResult) {
	return Service, "UnassignPrivateIpAddresses", new(UnassignPrivateIpAddressesResult)
}
func (*AssignIpv6AddressesRequest) Operation() (*protocol.Service, string, *AssignIpv6AddressesResult) {
	return Service, "AssignIpv6Addresses", new(AssignIpv6AddressesResult)
}
func (*UnassignIpv6AddressesRequest) Operation() (*protocol.Service, string, *UnassignIpv6AddressesResult) {
	return Service, "UnassignIpv6Addresses", new(UnassignIpv6AddressesResult)
}
func (*CreateNetworkAclRequest) Operation() (*protocol.Service, string, *CreateNetworkAclResult) {
	return Service, "CreateNetworkAcl", new(CreateNetworkAclResult)
}
func (*DeleteNetworkAclRequest) Operation() (*protocol.Service, string, *DeleteNetworkAclResult) {
	return Service, "DeleteNetworkAcl", new(DeleteNetworkAclResult)
}
func (*CreateNetworkAclEntryRequest) Operation() (*protocol.Service, string, *CreateNetworkAclEntryResult) {
	return Service, "CreateNetworkAclEntry", new(CreateNetworkAclEntryResult)
}
func (*ReplaceNetworkAclEntryRequest) Operation() (*protocol.Service, string, *ReplaceNetworkAclEntryResult) {
	return Service, "ReplaceNetworkAclEntry", new(ReplaceNetworkAclEntryResult)
}
func (*DeleteNetworkAclEntryRequest) Operation() (*protocol.Service, string, *DeleteNetworkAclEntryResult) {
	return Service, "DeleteNetworkAclEntry", new(DeleteNetworkAclEntryResult)
}
func (*ReplaceNetworkAclAssociationRequest) Operation() (*protocol.Service, string, *ReplaceNetworkAclAssociationResult) {
	return Service, "ReplaceNetworkAclAssociation", new(ReplaceNetworkAclAssociationResult)
}
func (*CreateDhcpOptionsRequest) Operation() (*protocol.Service, string, *CreateDhcpOptionsResult) {
	return Service, "CreateDhcpOptions", new(CreateDhcpOptionsResult)
}
func (*DeleteDhcpOptionsRequest) Operation() (*protocol.Service, string, *DeleteDhcpOptionsResult) {
	return Service, "DeleteDhcpOptions", new(DeleteDhcpOptionsResult)
}
func (*AssociateDhcpOptionsRequest) Operation() (*protocol.Service, string, *AssociateDhcpOptionsResult) {
	return Service, "AssociateDhcpOptions", new(AssociateDhcpOptionsResult)
}
func (*DescribeSecurityGroupReferencesRequest) Operation() (*protocol.Service, string, *DescribeSecurityGroupReferencesResult) {
	return Service, "DescribeSecurityGroupReferences", new(DescribeSecurityGroupReferencesResult)
}
func (*GetSecurityGroupsForVpcRequest) Operation() (*protocol.Service, string, *GetSecurityGroupsForVpcResult) {
	return Service, "GetSecurityGroupsForVpc", new(GetSecurityGroupsForVpcResult)
}
func (*CreateManagedPrefixListRequest) Operation() (*protocol.Service, string, *CreateManagedPrefixListResult) {
	return Service, "CreateManagedPrefixList", new(CreateManagedPrefixListResult)
}
func (*ModifyManagedPrefixListRequest) Operation() (*protocol.Service, string, *ModifyManagedPrefixListResult) {
	return Service, "ModifyManagedPrefixList", new(ModifyManagedPrefixListResult)
}
func (*DeleteManagedPrefixListRequest) Operation() (*protocol.Service, string, *DeleteManagedPrefixListResult) {
	return Service, "DeleteManagedPrefixList", new(DeleteManagedPrefixListResult)
}
func (*DescribeManagedPrefixListsRequest) Operation() (*protocol.Service, string, *DescribeManagedPrefixListsResult) {
	return Service, "DescribeManagedPrefixLists", new(DescribeManagedPrefixListsResult)
}
func (*GetManagedPrefixListEntriesRequest) Operation() (*protocol.Service, string, *GetManagedPrefixListEntriesResult) {
	return Service, "GetManagedPrefixListEntries", new(GetManagedPrefixListEntriesResult)
}
func (*GetManagedPrefixListAssociationsRequest) Operation() (*protocol.Service, string, *GetManagedPrefixListAssociationsResult) {
	return Service, "GetManagedPrefixListAssociations", new(GetManagedPrefixListAssociationsResult)
}
func (*RestoreManagedPrefixListVersionRequest) Operation() (*protocol.Service, string, *RestoreManagedPrefixListVersionResult) {
	return Service, "RestoreManagedPrefixListVersion", new(RestoreManagedPrefixListVersionResult)
}
func (*DescribePrefixListsRequest) Operation() (*protocol.Service, string, *DescribePrefixListsResult) {
	return Service, "DescribePrefixLists", new(DescribePrefixListsResult)
}
func (*DescribeVpcEndpointServicesRequest) Operation() (*protocol.Service, string, *DescribeVpcEndpointServicesResult) {
	return Service, "DescribeVpcEndpointServices", new(DescribeVpcEndpointServicesResult)
}
func (*CreateVpcEndpointRequest) Operation() (*protocol.Service, string, *CreateVpcEndpointResult) {
	return Service, "CreateVpcEndpoint", new(CreateVpcEndpointResult)
}
func (*DescribeVpcEndpointsRequest) Operation() (*protocol.Service, string, *DescribeVpcEndpointsResult) {
	return Service, "DescribeVpcEndpoints", new(DescribeVpcEndpointsResult)
}
func (*ModifyVpcEndpointRequest) Operation() (*protocol.Service, string, *ModifyVpcEndpointResult) {
	return Service, "ModifyVpcEndpoint", new(ModifyVpcEndpointResult)
}
func (*DeleteVpcEndpointsRequest) Operation() (*protocol.Service, string, *DeleteVpcEndpointsResult) {
	return Service, "DeleteVpcEndpoints", new(DeleteVpcEndpointsResult)
}
func (*CreateVpcEndpointServiceConfigurationRequest) Operation() (*protocol.Service, string, *CreateVpcEndpointServiceConfigurationResult) {
	return Service, "CreateVpcEndpointServiceConfiguration", new(CreateVpcEndpointServiceConfigurationResult)
}
func (*DescribeVpcEndpointServiceConfigurationsRequest) Operation() (*protocol.Service, string, *DescribeVpcEndpointServiceConfigurationsResult) {
	return Service, "DescribeVpcEndpointServiceConfigurations", new(DescribeVpcEndpointServiceConfigurationsResult)
}
func (*ModifyVpcEndpointServiceConfigurationRequest) Operation() (*protocol.Service, string, *ModifyVpcEndpointServiceConfigurationResult) {
	return Service, "ModifyVpcEndpointServiceConfiguration", new(ModifyVpcEndpointServiceConfigurationResult)
}
func (*DeleteVpcEndpointServiceConfigurationsRequest) Operation() (*protocol.Service, string, *DeleteVpcEndpointServiceConfigurationsResult) {
	return Service, "DeleteVpcEndpointServiceConfigurations", new(DeleteVpcEndpointServiceConfigurationsResult)
}
func (*DescribeVpcEndpointServicePermissionsRequest) Operation() (*protocol.Service, string, *DescribeVpcEndpointServicePermissionsResult) {
	return Service, "DescribeVpcEndpointServicePermissions", new(DescribeVpcEndpointServicePermissionsResult)
}
func (*ModifyVpcEndpointServicePermissionsRequest) Operation() (*protocol.Service, string, *ModifyVpcEndpointServicePermissionsResult) {
	return Service, "ModifyVpcEndpointServicePermissions", new(ModifyVpcEndpointServicePermissionsResult)
}
func (*DescribeVpcEndpointConnectionsRequest) Operation() (*protocol.Service, string, *DescribeVpcEndpointConnectionsResult) {
	return Service, "DescribeVpcEndpointConnections", new(DescribeVpcEndpointConnectionsResult)
}
func (*AcceptVpcEndpointConnectionsRequest) Operation() (*protocol.Service, string, *AcceptVpcEndpointConnectionsResult) {
	return Service, "AcceptVpcEndpointConnections", new(AcceptVpcEndpointConnectionsResult)
}
func (*RejectVpcEndpointConnectionsRequest) Operation() (*protocol.Service, string, *RejectVpcEndpointConnectionsResult) {
	return Service, "RejectVpcEndpointConnections", new(RejectVpcEndpointConnectionsResult)
}
func (*CreateFlowLogsRequest) Operation() (*protocol.Service, string, *CreateFlowLogsResult) {
	return Service, "CreateFlowLogs", new(CreateFlowLogsResult)
}
func (*DeleteFlowLogsRequest) Operation() (*protocol.Service, string, *DeleteFlowLogsResult) {
	return Service, "DeleteFlowLogs", new(DeleteFlowLogsResult)
}
func (*DescribeFlowLogsRequest) Operation() (*protocol.Service, string, *DescribeFlowLogsResult) {
	return Service, "DescribeFlowLogs", new(DescribeFlowLogsResult)
}
func (*CreateTrafficMirrorTargetRequest) Operation() (*protocol.Service, string, *CreateTrafficMirrorTargetResult) {
	return Service, "CreateTrafficMirrorTarget", new(CreateTrafficMirrorTargetResult)
}
func (*DeleteTrafficMirrorTargetRequest) Operation() (*protocol.Service, string, *DeleteTrafficMirrorTargetResult) {
	return Service, "DeleteTrafficMirrorTarget", new(DeleteTrafficMirrorTargetResult)
}
func (*DescribeTrafficMirrorTargetsRequest) Operation() (*protocol.Service, string, *DescribeTrafficMirrorTargetsResult) {
	return Service, "DescribeTrafficMirrorTargets", new(DescribeTrafficMirrorTargetsResult)
}
func (*CreateTrafficMirrorFilterRequest) Operation() (*protocol.Service, string, *CreateTrafficMirrorFilterResult) {
	return Service, "CreateTrafficMirrorFilter", new(CreateTrafficMirrorFilterResult)
}
func (*DeleteTrafficMirrorFilterRequest) Operation() (*protocol.Service, string, *DeleteTrafficMirrorFilterResult) {
	return Service, "DeleteTrafficMirrorFilter", new(DeleteTrafficMirrorFilterResult)
}
func (*DescribeTrafficMirrorFiltersRequest) Operation() (*protocol.Service, string, *DescribeTrafficMirrorFiltersResult) {
	return Service, "DescribeTrafficMirrorFilters", new(DescribeTrafficMirrorFiltersResult)
}
func (*ModifyTrafficMirrorFilterNetworkServicesRequest) Operation() (*protocol.Service, string, *ModifyTrafficMirrorFilterNetworkServicesResult) {
	return Service, "ModifyTrafficMirrorFilterNetworkServices", new(ModifyTrafficMirrorFilterNetworkServicesResult)
}
func (*CreateTrafficMirrorFilterRuleRequest) Operation() (*protocol.Service, string, *CreateTrafficMirrorFilterRuleResult) {
	return Service, "CreateTrafficMirrorFilterRule", new(CreateTrafficMirrorFilterRuleResult)
}
func (*DeleteTrafficMirrorFilterRuleRequest) Operation() (*protocol.Service, string, *DeleteTrafficMirrorFilterRuleResult) {
	return Service, "DeleteTrafficMirrorFilterRule", new(DeleteTrafficMirrorFilterRuleResult)
}
func (*DescribeTrafficMirrorFilterRulesRequest) Operation() (*protocol.Service, string, *DescribeTrafficMirrorFilterRulesResult) {
	return Service, "DescribeTrafficMirrorFilterRules", new(DescribeTrafficMirrorFilterRulesResult)
}
func (*ModifyTrafficMirrorFilterRuleRequest) Operation() (*protocol.Service, string, *ModifyTrafficMirrorFilterRuleResult) {
	return Service, "ModifyTrafficMirrorFilterRule", new(ModifyTrafficMirrorFilterRuleResult)
}
func (*CreateTrafficMirrorSessionRequest) Operation() (*protocol.Service, string, *CreateTrafficMirrorSessionResult) {
	return Service, "CreateTrafficMirrorSession", new(CreateTrafficMirrorSessionResult)
}
func (*DeleteTrafficMirrorSessionRequest) Operation() (*protocol.Service, string, *DeleteTrafficMirrorSessionResult) {
	return Service, "DeleteTrafficMirrorSession", new(DeleteTrafficMirrorSessionResult)
}
func (*DescribeTrafficMirrorSessionsRequest) Operation() (*protocol.Service, string, *DescribeTrafficMirrorSessionsResult) {
	return Service, "DescribeTrafficMirrorSessions", new(DescribeTrafficMirrorSessionsResult)
}
func (*ModifyTrafficMirrorSessionRequest) Operation() (*protocol.Service, string, *ModifyTrafficMirrorSessionResult) {
	return Service, "ModifyTrafficMirrorSession", new(ModifyTrafficMirrorSessionResult)
}
func (*CreateNetworkInsightsPathRequest) Operation() (*protocol.Service, string, *CreateNetworkInsightsPathResult) {
	return Service, "CreateNetworkInsightsPath", new(CreateNetworkInsightsPathResult)
}
func (*DeleteNetworkInsightsPathRequest) Operation() (*protocol.Service, string, *DeleteNetworkInsightsPathResult) {
	return Service, "DeleteNetworkInsightsPath", new(DeleteNetworkInsightsPathResult)
}
func (*DescribeNetworkInsightsPathsRequest) Operation() (*protocol.Service, string, *DescribeNetworkInsightsPathsResult) {
	return Service, "DescribeNetworkInsightsPaths", new(DescribeNetworkInsightsPathsResult)
}
func (*StartNetworkInsightsAnalysisRequest) Operation() (*protocol.Service, string, *StartNetworkInsightsAnalysisResult) {
	return Service, "StartNetworkInsightsAnalysis", new(StartNetworkInsightsAnalysisResult)
}
func (*DeleteNetworkInsightsAnalysisRequest) Operation() (*protocol.Service, string, *DeleteNetworkInsightsAnalysisResult) {
	return Service, "DeleteNetworkInsightsAnalysis", new(DeleteNetworkInsightsAnalysisResult)
}
func (*DescribeNetworkInsightsAnalysesRequest) Operation() (*protocol.Service, string, *DescribeNetworkInsightsAnalysesResult) {
	return Service, "DescribeNetworkInsightsAnalyses", new(DescribeNetworkInsightsAnalysesResult)
}
func (*CreateTagsRequest) Operation() (*protocol.Service, string, *CreateTagsResult) {
	return Service, "CreateTags", new(CreateTagsResult)
}
func (*DeleteTagsRequest) Operation() (*protocol.Service, string, *DeleteTagsResult) {
	return Service, "DeleteTags", new(DeleteTagsResult)
}
func (*DescribeTagsRequest) Operation() (*protocol.Service, string, *DescribeTagsResult) {
	return Service, "DescribeTags", new(DescribeTagsResult)
}
func (*DescribeRegionsRequest) Operation() (*protocol.Service, string, *DescribeRegionsResult) {
	return Service, "DescribeRegions", new(DescribeRegionsResult)
}
func (*DescribeAvailabilityZonesRequest) Operation() (*protocol.Service, string, *DescribeAvailabilityZonesResult) {
	return Service, "DescribeAvailabilityZones", new(DescribeAvailabilityZonesResult)
}
func (*CreateInstanceConnectEndpointRequest) Operation() (*protocol.Service, string, *CreateInstanceConnectEndpointResult) {
	return Service, "CreateInstanceConnectEndpoint", new(CreateInstanceConnectEndpointResult)
}
func (*DescribeInstanceConnectEndpointsRequest) Operation() (*protocol.Service, string, *DescribeInstanceConnectEndpointsResult) {
	return Service, "DescribeInstanceConnectEndpoints", new(DescribeInstanceConnectEndpointsResult)
}
func (*DeleteInstanceConnectEndpointRequest) Operation() (*protocol.Service, string, *DeleteInstanceConnectEndpointResult) {
	return Service, "DeleteInstanceConnectEndpoint", new(DeleteInstanceConnectEndpointResult)
}
func (*CreateClientVpnEndpointRequest) Operation() (*protocol.Service, string, *CreateClientVpnEndpointResult) {
	return Service, "CreateClientVpnEndpoint", new(CreateClientVpnEndpointResult)
}
func (*DescribeClientVpnEndpointsRequest) Operation() (*protocol.Service, string, *DescribeClientVpnEndpointsResult) {
	return Service, "DescribeClientVpnEndpoints", new(DescribeClientVpnEndpointsResult)
}
func (*ModifyClientVpnEndpointRequest) Operation() (*protocol.Service, string, *ModifyClientVpnEndpointResult) {
	return Service, "ModifyClientVpnEndpoint", new(ModifyClientVpnEndpointResult)
}
func (*DeleteClientVpnEndpointRequest) Operation() (*protocol.Service, string, *DeleteClientVpnEndpointResult) {
	return Service, "DeleteClientVpnEndpoint", new(DeleteClientVpnEndpointResult)
}
func (*AssociateClientVpnTargetNetworkRequest) Operation() (*protocol.Service, string, *AssociateClientVpnTargetNetworkResult) {
	return Service, "AssociateClientVpnTargetNetwork", new(AssociateClientVpnTargetNetworkResult)
}
func (*DescribeClientVpnTargetNetworksRequest) Operation() (*protocol.Service, string, *DescribeClientVpnTargetNetworksResult) {
	return Service, "DescribeClientVpnTargetNetworks", new(DescribeClientVpnTargetNetworksResult)
}
func (*DisassociateClientVpnTargetNetworkRequest) Operation() (*protocol.Service, string, *DisassociateClientVpnTargetNetworkResult) {
	return Service, "DisassociateClientVpnTargetNetwork", new(DisassociateClientVpnTargetNetworkResult)
}
func (*ApplySecurityGroupsToClientVpnTargetNetworkRequest) Operation() (*protocol.Service, string, *ApplySecurityGroupsToClientVpnTargetNetworkResult) {
	return Service, "ApplySecurityGroupsToClientVpnTargetNetwork", new(ApplySecurityGroupsToClientVpnTargetNetworkResult)
}
func (*AuthorizeClientVpnIngressRequest) Operation() (*protocol.Service, string, *AuthorizeClientVpnIngressResult) {
	return Service, "AuthorizeClientVpnIngress", new(AuthorizeClientVpnIngressResult)
}
func (*DescribeClientVpnAuthorizationRulesRequest) Operation() (*protocol.Service, string, *DescribeClientVpnAuthorizationRulesResult) {
	return Service, "DescribeClientVpnAuthorizationRules", new(DescribeClientVpnAuthorizationRulesResult)
}
func (*RevokeClientVpnIngressRequest) Operation() (*protocol.Service, string, *RevokeClientVpnIngressResult) {
	return Service, "RevokeClientVpnIngress", new(RevokeClientVpnIngressResult)
}
func (*CreateClientVpnRouteRequest) Operation() (*protocol.Service, string, *CreateClientVpnRouteResult) {
	return Service, "CreateClientVpnRoute", new(CreateClientVpnRouteResult)
}
func (*DescribeClientVpnRoutesRequest) Operation() (*protocol.Service, string, *DescribeClientVpnRoutesResult) {
	return Service, "DescribeClientVpnRoutes", new(DescribeClientVpnRoutesResult)
}
func (*DeleteClientVpnRouteRequest) Operation() (*protocol.Service, string, *DeleteClientVpnRouteResult) {
	return Service, "DeleteClientVpnRoute", new(DeleteClientVpnRouteResult)
}
func (*DescribeClientVpnConnectionsRequest) Operation() (*protocol.Service, string, *DescribeClientVpnConnectionsResult) {
	return Service, "DescribeClientVpnConnections", new(DescribeClientVpnConnectionsResult)
}
func (*TerminateClientVpnConnectionsRequest) Operation() (*protocol.Service, string, *TerminateClientVpnConnectionsResult) {
	return Service, "TerminateClientVpnConnections", new(TerminateClientVpnConnectionsResult)
}
func (*ExportClientVpnClientConfigurationRequest) Operation() (*protocol.Service, string, *ExportClientVpnClientConfigurationResult) {
	return Service, "ExportClientVpnClientConfiguration", new(ExportClientVpnClientConfigurationResult)
}
func (*ImportClientVpnClientCertificateRevocationListRequest) Operation() (*protocol.Service, string, *ImportClientVpnClientCertificateRevocationListResult) {
	return Service, "ImportClientVpnClientCertificateRevocationList", new(ImportClientVpnClientCertificateRevocationListResult)
}
func (*ExportClientVpnClientCertificateRevocationListRequest) Operation() (*protocol.Service, string, *ExportClientVpnClientCertificateRevocationListResult) {
	return Service, "ExportClientVpnClientCertificateRevocationList", new(ExportClientVpnClientCertificateRevocationListResult)
}
func (*CreateSubnetCidrReservationRequest) Operation() (*protocol.Service, string, *CreateSubnetCidrReservationResult) {
	return Service, "CreateSubnetCidrReservation", new(CreateSubnetCidrReservationResult)
}
func (*GetSubnetCidrReservationsRequest) Operation() (*protocol.Service, string, *GetSubnetCidrReservationsResult) {
	return Service, "GetSubnetCidrReservations", new(GetSubnetCidrReservationsResult)
}
func (*DeleteSubnetCidrReservationRequest) Operation() (*protocol.Service, string, *DeleteSubnetCidrReservationResult) {
	return Service, "DeleteSubnetCidrReservation", new(DeleteSubnetCidrReservationResult)
}
func (*RequestSpotInstancesRequest) Operation() (*protocol.Service, string, *RequestSpotInstancesResult) {
	return Service, "RequestSpotInstances", new(RequestSpotInstancesResult)
}
func (*DescribeSpotInstanceRequestsRequest) Operation() (*protocol.Service, string, *DescribeSpotInstanceRequestsResult) {
	return Service, "DescribeSpotInstanceRequests", new(DescribeSpotInstanceRequestsResult)
}
func (*CancelSpotInstanceRequestsRequest) Operation() (*protocol.Service, string, *CancelSpotInstanceRequestsResult) {
	return Service, "CancelSpotInstanceRequests", new(CancelSpotInstanceRequestsResult)
}
func (*DescribeSpotPriceHistoryRequest) Operation() (*protocol.Service, string, *DescribeSpotPriceHistoryResult) {
	return Service, "DescribeSpotPriceHistory", new(DescribeSpotPriceHistoryResult)
}
func (*CreateFleetRequest) Operation() (*protocol.Service, string, *CreateFleetResult) {
	return Service, "CreateFleet", new(CreateFleetResult)
}
func (*DescribeFleetsRequest) Operation() (*protocol.Service, string, *DescribeFleetsResult) {
	return Service, "DescribeFleets", new(DescribeFleetsResult)
}
func (*DescribeFleetInstancesRequest) Operation() (*protocol.Service, string, *DescribeFleetInstancesResult) {
	return Service, "DescribeFleetInstances", new(DescribeFleetInstancesResult)
}
func (*RequestSpotFleetRequest) Operation() (*protocol.Service, string, *RequestSpotFleetResponse) {
	return Service, "RequestSpotFleet", new(RequestSpotFleetResponse)
}
func (*ModifySpotFleetRequestRequest) Operation() (*protocol.Service, string, *ModifySpotFleetRequestResponse) {
	return Service, "ModifySpotFleetRequest", new(ModifySpotFleetRequestResponse)
}
func (*CancelSpotFleetRequestsRequest) Operation() (*protocol.Service, string, *CancelSpotFleetRequestsResponse) {
	return Service, "CancelSpotFleetRequests", new(CancelSpotFleetRequestsResponse)
}
func (*DescribeSpotFleetRequestsRequest) Operation() (*protocol.Service, string, *DescribeSpotFleetRequestsResponse) {
	return Service, "DescribeSpotFleetRequests", new(DescribeSpotFleetRequestsResponse)
}
func (*DescribeSpotFleetInstancesRequest) Operation() (*protocol.Service, string, *DescribeSpotFleetInstancesResponse) {
	return Service, "DescribeSpotFleetInstances", new(DescribeSpotFleetInstancesResponse)
}
func (*ModifyFleetRequest) Operation() (*protocol.Service, string, *ModifyFleetResult) {
	return Service, "ModifyFleet", new(ModifyFleetResult)
}
func (*DeleteFleetsRequest) Operation() (*protocol.Service, string, *DeleteFleetsResult) {
	return Service, "DeleteFleets", new(DeleteFleetsResult)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AcceptAddressTransfer",
	"AcceptCapacityReservationBillingOwnership",
	"AcceptReservedInstancesExchangeQuote",
	"AcceptTransitGatewayClientVpnAttachment",
	"AcceptTransitGatewayMulticastDomainAssociations",
	"AcceptTransitGatewayPeeringAttachment",
	"AcceptTransitGatewayVpcAttachment",
	"AcceptVpcEndpointConnections",
	"AcceptVpcPeeringConnection",
	"AdvertiseByoipCidr",
	"AllocateAddress",
	"AllocateHosts",
	"AllocateIpamPoolCidr",
	"ApplySecurityGroupsToClientVpnTargetNetwork",
	"AssignIpv6Addresses",
	"AssignPrivateIpAddresses",
	"AssignPrivateNatGatewayAddress",
	"AssociateAddress",
	"AssociateApplicationStatusCheck",
	"AssociateCapacityReservationBillingOwner",
	"AssociateClientVpnTargetNetwork",
	"AssociateDhcpOptions",
	"AssociateEnclaveCertificateIamRole",
	"AssociateIamInstanceProfile",
	"AssociateInstanceEventWindow",
	"AssociateIpamByoasn",
	"AssociateIpamResourceDiscovery",
	"AssociateNatGatewayAddress",
	"AssociateRouteServer",
	"AssociateRouteTable",
	"AssociateSecurityGroupVpc",
	"AssociateSubnetCidrBlock",
	"AssociateTransitGatewayMulticastDomain",
	"AssociateTransitGatewayPolicyTable",
	"AssociateTransitGatewayRouteTable",
	"AssociateTrunkInterface",
	"AssociateVpcCidrBlock",
	"AttachClassicLinkVpc",
	"AttachImageWatermark",
	"AttachInternetGateway",
	"AttachNetworkInterface",
	"AttachVerifiedAccessTrustProvider",
	"AttachVolume",
	"AttachVpnGateway",
	"AuthorizeClientVpnIngress",
	"AuthorizeSecurityGroupEgress",
	"AuthorizeSecurityGroupIngress",
	"BatchModifyIpamRoutingPolicyRegistrations",
	"BundleInstance",
	"CancelBundleTask",
	"CancelCapacityReservation",
	"CancelCapacityReservationFleets",
	"CancelConversionTask",
	"CancelDeclarativePoliciesReport",
	"CancelExportTask",
	"CancelImageLaunchPermission",
	"CancelImportTask",
	"CancelReservedInstancesListing",
	"CancelSpotFleetRequests",
	"CancelSpotInstanceRequests",
	"ConfirmProductInstance",
	"CopyFpgaImage",
	"CopyImage",
	"CopySnapshot",
	"CopyVolumes",
	"CreateApplicationStatusCheck",
	"CreateCapacityManagerDataExport",
	"CreateCapacityReservation",
	"CreateCapacityReservationBySplitting",
	"CreateCapacityReservationCancellationQuote",
	"CreateCapacityReservationDateChangeQuote",
	"CreateCapacityReservationFleet",
	"CreateCarrierGateway",
	"CreateClientVpnEndpoint",
	"CreateClientVpnRoute",
	"CreateCoipCidr",
	"CreateCoipPool",
	"CreateCustomerGateway",
	"CreateDefaultSubnet",
	"CreateDefaultVpc",
	"CreateDelegateMacVolumeOwnershipTask",
	"CreateDhcpOptions",
	"CreateEgressOnlyInternetGateway",
	"CreateFleet",
	"CreateFlowLogs",
	"CreateFpgaImage",
	"CreateImage",
	"CreateImageUsageReport",
	"CreateInstanceConnectEndpoint",
	"CreateInstanceEventWindow",
	"CreateInstanceExportTask",
	"CreateInternetGateway",
	"CreateInterruptibleCapacityReservationAllocation",
	"CreateIpam",
	"CreateIpamExternalResourceVerificationToken",
	"CreateIpamInternetRegistryAssociation",
	"CreateIpamPolicy",
	"CreateIpamPool",
	"CreateIpamPrefixListResolver",
	"CreateIpamPrefixListResolverTarget",
	"CreateIpamResourceDiscovery",
	"CreateIpamRoutingPolicyRegistration",
	"CreateIpamScope",
	"CreateKeyPair",
	"CreateLaunchTemplate",
	"CreateLaunchTemplateVersion",
	"CreateLocalGatewayRoute",
	"CreateLocalGatewayRouteTable",
	"CreateLocalGatewayRouteTableVirtualInterfaceGroupAssociation",
	"CreateLocalGatewayRouteTableVpcAssociation",
	"CreateLocalGatewayVirtualInterface",
	"CreateLocalGatewayVirtualInterfaceGroup",
	"CreateMacSystemIntegrityProtectionModificationTask",
	"CreateManagedPrefixList",
	"CreateNatGateway",
	"CreateNetworkAcl",
	"CreateNetworkAclEntry",
	"CreateNetworkInsightsAccessScope",
	"CreateNetworkInsightsPath",
	"CreateNetworkInterface",
	"CreateNetworkInterfacePermission",
	"CreatePlacementGroup",
	"CreatePublicIpv4Pool",
	"CreateReplaceRootVolumeTask",
	"CreateReservedInstancesListing",
	"CreateRestoreImageTask",
	"CreateRoute",
	"CreateRouteServer",
	"CreateRouteServerEndpoint",
	"CreateRouteServerPeer",
	"CreateRouteTable",
	"CreateSecondaryNetwork",
	"CreateSecondarySubnet",
	"CreateSecurityGroup",
	"CreateSnapshot",
	"CreateSnapshots",
	"CreateSpotDatafeedSubscription",
	"CreateStoreImageTask",
	"CreateSubnet",
	"CreateSubnetCidrReservation",
	"CreateTags",
	"CreateTrafficMirrorFilter",
	"CreateTrafficMirrorFilterRule",
	"CreateTrafficMirrorSession",
	"CreateTrafficMirrorTarget",
	"CreateTransitGateway",
	"CreateTransitGatewayConnect",
	"CreateTransitGatewayConnectPeer",
	"CreateTransitGatewayMeteringPolicy",
	"CreateTransitGatewayMeteringPolicyEntry",
	"CreateTransitGatewayMulticastDomain",
	"CreateTransitGatewayPeeringAttachment",
	"CreateTransitGatewayPolicyTable",
	"CreateTransitGatewayPolicyTableEntry",
	"CreateTransitGatewayPrefixListReference",
	"CreateTransitGatewayRoute",
	"CreateTransitGatewayRouteTable",
	"CreateTransitGatewayRouteTableAnnouncement",
	"CreateTransitGatewayVpcAttachment",
	"CreateVerifiedAccessEndpoint",
	"CreateVerifiedAccessGroup",
	"CreateVerifiedAccessInstance",
	"CreateVerifiedAccessTrustProvider",
	"CreateVolume",
	"CreateVpc",
	"CreateVpcBlockPublicAccessExclusion",
	"CreateVpcEncryptionControl",
	"CreateVpcEndpoint",
	"CreateVpcEndpointConnectionNotification",
	"CreateVpcEndpointServiceConfiguration",
	"CreateVpcPeeringConnection",
	"CreateVpnConcentrator",
	"CreateVpnConnection",
	"CreateVpnConnectionRoute",
	"CreateVpnGateway",
	"DeleteApplicationStatusCheck",
	"DeleteCapacityManagerDataExport",
	"DeleteCarrierGateway",
	"DeleteClientVpnEndpoint",
	"DeleteClientVpnEndpointAuthorizationPolicy",
	"DeleteClientVpnRoute",
	"DeleteCoipCidr",
	"DeleteCoipPool",
	"DeleteCustomerGateway",
	"DeleteDhcpOptions",
	"DeleteEgressOnlyInternetGateway",
	"DeleteFleets",
	"DeleteFlowLogs",
	"DeleteFpgaImage",
	"DeleteImageUsageReport",
	"DeleteInstanceConnectEndpoint",
	"DeleteInstanceEventWindow",
	"DeleteInternetGateway",
	"DeleteIpam",
	"DeleteIpamExternalResourceVerificationToken",
	"DeleteIpamInternetRegistryAssociation",
	"DeleteIpamPolicy",
	"DeleteIpamPool",
	"DeleteIpamPrefixListResolver",
	"DeleteIpamPrefixListResolverTarget",
	"DeleteIpamResourceDiscovery",
	"DeleteIpamRoutingPolicyRegistration",
	"DeleteIpamScope",
	"DeleteKeyPair",
	"DeleteLaunchTemplate",
	"DeleteLaunchTemplateVersions",
	"DeleteLocalGatewayRoute",
	"DeleteLocalGatewayRouteTable",
	"DeleteLocalGatewayRouteTableVirtualInterfaceGroupAssociation",
	"DeleteLocalGatewayRouteTableVpcAssociation",
	"DeleteLocalGatewayVirtualInterface",
	"DeleteLocalGatewayVirtualInterfaceGroup",
	"DeleteManagedPrefixList",
	"DeleteNatGateway",
	"DeleteNetworkAcl",
	"DeleteNetworkAclEntry",
	"DeleteNetworkInsightsAccessScope",
	"DeleteNetworkInsightsAccessScopeAnalysis",
	"DeleteNetworkInsightsAnalysis",
	"DeleteNetworkInsightsPath",
	"DeleteNetworkInterface",
	"DeleteNetworkInterfacePermission",
	"DeletePlacementGroup",
	"DeletePublicIpv4Pool",
	"DeleteQueuedReservedInstances",
	"DeleteRoute",
	"DeleteRouteServer",
	"DeleteRouteServerEndpoint",
	"DeleteRouteServerPeer",
	"DeleteRouteTable",
	"DeleteSecondaryNetwork",
	"DeleteSecondarySubnet",
	"DeleteSecurityGroup",
	"DeleteSnapshot",
	"DeleteSpotDatafeedSubscription",
	"DeleteSubnet",
	"DeleteSubnetCidrReservation",
	"DeleteTags",
	"DeleteTrafficMirrorFilter",
	"DeleteTrafficMirrorFilterRule",
	"DeleteTrafficMirrorSession",
	"DeleteTrafficMirrorTarget",
	"DeleteTransitGateway",
	"DeleteTransitGatewayClientVpnAttachment",
	"DeleteTransitGatewayConnect",
	"DeleteTransitGatewayConnectPeer",
	"DeleteTransitGatewayMeteringPolicy",
	"DeleteTransitGatewayMeteringPolicyEntry",
	"DeleteTransitGatewayMulticastDomain",
	"DeleteTransitGatewayPeeringAttachment",
	"DeleteTransitGatewayPolicyTable",
	"DeleteTransitGatewayPolicyTableEntry",
	"DeleteTransitGatewayPrefixListReference",
	"DeleteTransitGatewayRoute",
	"DeleteTransitGatewayRouteTable",
	"DeleteTransitGatewayRouteTableAnnouncement",
	"DeleteTransitGatewayVpcAttachment",
	"DeleteVerifiedAccessEndpoint",
	"DeleteVerifiedAccessGroup",
	"DeleteVerifiedAccessInstance",
	"DeleteVerifiedAccessTrustProvider",
	"DeleteVolume",
	"DeleteVpc",
	"DeleteVpcBlockPublicAccessExclusion",
	"DeleteVpcEncryptionControl",
	"DeleteVpcEndpointConnectionNotifications",
	"DeleteVpcEndpointServiceConfigurations",
	"DeleteVpcEndpoints",
	"DeleteVpcPeeringConnection",
	"DeleteVpnConcentrator",
	"DeleteVpnConnection",
	"DeleteVpnConnectionRoute",
	"DeleteVpnGateway",
	"DeprovisionByoipCidr",
	"DeprovisionIpamByoasn",
	"DeprovisionIpamPoolCidr",
	"DeprovisionPublicIpv4PoolCidr",
	"DeregisterImage",
	"DeregisterInstanceEventNotificationAttributes",
	"DeregisterTransitGatewayMulticastGroupMembers",
	"DeregisterTransitGatewayMulticastGroupSources",
	"DescribeAccountAttributes",
	"DescribeAccountVpcEncryptionControl",
	"DescribeAddressTransfers",
	"DescribeAddresses",
	"DescribeAddressesAttribute",
	"DescribeAggregateIdFormat",
	"DescribeApplicationStatus",
	"DescribeApplicationStatusCheckAssociations",
	"DescribeApplicationStatusChecks",
	"DescribeAvailabilityZones",
	"DescribeAwsNetworkPerformanceMetricSubscriptions",
	"DescribeBundleTasks",
	"DescribeByoipCidrs",
	"DescribeCapacityBlockExtensionHistory",
	"DescribeCapacityBlockExtensionOfferings",
	"DescribeCapacityBlockOfferings",
	"DescribeCapacityBlockStatus",
	"DescribeCapacityBlocks",
	"DescribeCapacityManagerDataExports",
	"DescribeCapacityReservationBillingRequests",
	"DescribeCapacityReservationCancellationQuotes",
	"DescribeCapacityReservationDateChangeQuotes",
	"DescribeCapacityReservationFleets",
	"DescribeCapacityReservationTopology",
	"DescribeCapacityReservations",
	"DescribeCarrierGateways",
	"DescribeClassicLinkInstances",
	"DescribeClientVpnAuthorizationRules",
	"DescribeClientVpnConnections",
	"DescribeClientVpnEndpoints",
	"DescribeClientVpnRoutes",
	"DescribeClientVpnTargetNetworks",
	"DescribeCoipPools",
	"DescribeConversionTasks",
	"DescribeCustomerGateways",
	"DescribeDeclarativePoliciesReports",
	"DescribeDhcpOptions",
	"DescribeEgressOnlyInternetGateways",
	"DescribeElasticGpus",
	"DescribeExportImageTasks",
	"DescribeExportTasks",
	"DescribeFastLaunchImages",
	"DescribeFastSnapshotRestores",
	"DescribeFleetHistory",
	"DescribeFleetInstances",
	"DescribeFleets",
	"DescribeFlowLogs",
	"DescribeFpgaImageAttribute",
	"DescribeFpgaImages",
	"DescribeHostReservationOfferings",
	"DescribeHostReservations",
	"DescribeHosts",
	"DescribeIamInstanceProfileAssociations",
	"DescribeIdFormat",
	"DescribeIdentityIdFormat",
	"DescribeImageAttribute",
	"DescribeImageReferences",
	"DescribeImageUsageReportEntries",
	"DescribeImageUsageReports",
	"DescribeImages",
	"DescribeImportImageTasks",
	"DescribeImportSnapshotTasks",
	"DescribeInstanceAttribute",
	"DescribeInstanceConnectEndpoints",
	"DescribeInstanceCreditSpecifications",
	"DescribeInstanceEventNotificationAttributes",
	"DescribeInstanceEventWindows",
	"DescribeInstanceImageMetadata",
	"DescribeInstanceSqlHaHistoryStates",
	"DescribeInstanceSqlHaStates",
	"DescribeInstanceStatus",
	"DescribeInstanceTopology",
	"DescribeInstanceTypeOfferings",
	"DescribeInstanceTypes",
	"DescribeInstances",
	"DescribeInternetGateways",
	"DescribeIpamByoasn",
	"DescribeIpamExternalResourceVerificationTokens",
	"DescribeIpamInternetRegistryAssociations",
	"DescribeIpamPolicies",
	"DescribeIpamPoolAllocations",
	"DescribeIpamPools",
	"DescribeIpamPrefixListResolverTargets",
	"DescribeIpamPrefixListResolvers",
	"DescribeIpamResourceDiscoveries",
	"DescribeIpamResourceDiscoveryAssociations",
	"DescribeIpamScopes",
	"DescribeIpams",
	"DescribeIpv6Pools",
	"DescribeKeyPairs",
	"DescribeLaunchTemplateVersions",
	"DescribeLaunchTemplates",
	"DescribeLocalGatewayRouteTableVirtualInterfaceGroupAssociations",
	"DescribeLocalGatewayRouteTableVpcAssociations",
	"DescribeLocalGatewayRouteTables",
	"DescribeLocalGatewayVirtualInterfaceGroups",
	"DescribeLocalGatewayVirtualInterfaces",
	"DescribeLocalGateways",
	"DescribeLockedSnapshots",
	"DescribeMacHosts",
	"DescribeMacModificationTasks",
	"DescribeManagedPrefixLists",
	"DescribeMovingAddresses",
	"DescribeNatGateways",
	"DescribeNetworkAcls",
	"DescribeNetworkInsightsAccessScopeAnalyses",
	"DescribeNetworkInsightsAccessScopes",
	"DescribeNetworkInsightsAnalyses",
	"DescribeNetworkInsightsPaths",
	"DescribeNetworkInterfaceAttribute",
	"DescribeNetworkInterfacePermissions",
	"DescribeNetworkInterfaces",
	"DescribeOutpostLags",
	"DescribePlacementGroups",
	"DescribePrefixLists",
	"DescribePrincipalIdFormat",
	"DescribePublicIpv4Pools",
	"DescribeRegions",
	"DescribeReplaceRootVolumeTasks",
	"DescribeReservedInstances",
	"DescribeReservedInstancesListings",
	"DescribeReservedInstancesModifications",
	"DescribeReservedInstancesOfferings",
	"DescribeRouteServerEndpoints",
	"DescribeRouteServerPeers",
	"DescribeRouteServers",
	"DescribeRouteTables",
	"DescribeScheduledInstanceAvailability",
	"DescribeScheduledInstances",
	"DescribeSecondaryInterfaces",
	"DescribeSecondaryNetworks",
	"DescribeSecondarySubnets",
	"DescribeSecurityGroupReferences",
	"DescribeSecurityGroupRules",
	"DescribeSecurityGroupVpcAssociations",
	"DescribeSecurityGroups",
	"DescribeServiceLinkVirtualInterfaces",
	"DescribeSnapshotAttribute",
	"DescribeSnapshotTierStatus",
	"DescribeSnapshots",
	"DescribeSpotDatafeedSubscription",
	"DescribeSpotFleetInstances",
	"DescribeSpotFleetRequestHistory",
	"DescribeSpotFleetRequests",
	"DescribeSpotInstanceRequests",
	"DescribeSpotPriceHistory",
	"DescribeStaleSecurityGroups",
	"DescribeStoreImageTasks",
	"DescribeSubnets",
	"DescribeTags",
	"DescribeTrafficMirrorFilterRules",
	"DescribeTrafficMirrorFilters",
	"DescribeTrafficMirrorSessions",
	"DescribeTrafficMirrorTargets",
	"DescribeTransitGatewayAttachments",
	"DescribeTransitGatewayConnectPeers",
	"DescribeTransitGatewayConnects",
	"DescribeTransitGatewayMeteringPolicies",
	"DescribeTransitGatewayMulticastDomains",
	"DescribeTransitGatewayPeeringAttachments",
	"DescribeTransitGatewayPolicyTables",
	"DescribeTransitGatewayRouteTableAnnouncements",
	"DescribeTransitGatewayRouteTables",
	"DescribeTransitGatewayVpcAttachments",
	"DescribeTransitGateways",
	"DescribeTrunkInterfaceAssociations",
	"DescribeVerifiedAccessEndpoints",
	"DescribeVerifiedAccessGroups",
	"DescribeVerifiedAccessInstanceLoggingConfigurations",
	"DescribeVerifiedAccessInstances",
	"DescribeVerifiedAccessTrustProviders",
	"DescribeVolumeAttribute",
	"DescribeVolumeStatus",
	"DescribeVolumes",
	"DescribeVolumesModifications",
	"DescribeVpcAttribute",
	"DescribeVpcBlockPublicAccessExclusions",
	"DescribeVpcBlockPublicAccessOptions",
	"DescribeVpcClassicLink",
	"DescribeVpcClassicLinkDnsSupport",
	"DescribeVpcEncryptionControls",
	"DescribeVpcEndpointAssociations",
	"DescribeVpcEndpointConnectionNotifications",
	"DescribeVpcEndpointConnections",
	"DescribeVpcEndpointServiceConfigurations",
	"DescribeVpcEndpointServicePermissions",
	"DescribeVpcEndpointServices",
	"DescribeVpcEndpoints",
	"DescribeVpcPeeringConnections",
	"DescribeVpcs",
	"DescribeVpnConcentrators",
	"DescribeVpnConnections",
	"DescribeVpnGateways",
	"DetachClassicLinkVpc",
	"DetachImageWatermark",
	"DetachInternetGateway",
	"DetachNetworkInterface",
	"DetachVerifiedAccessTrustProvider",
	"DetachVolume",
	"DetachVpnGateway",
	"DisableAddressTransfer",
	"DisableAllowedImagesSettings",
	"DisableApplicationStatusCheckSuppression",
	"DisableAwsNetworkPerformanceMetricSubscription",
	"DisableCapacityManager",
	"DisableEbsEncryptionByDefault",
	"DisableFastLaunch",
	"DisableFastSnapshotRestores",
	"DisableImage",
	"DisableImageBlockPublicAccess",
	"DisableImageDeprecation",
	"DisableImageDeregistrationProtection",
	"DisableInstanceSqlHaStandbyDetections",
	"DisableIpamOrganizationAdminAccount",
	"DisableIpamPolicy",
	"DisableRouteServerPropagation",
	"DisableSerialConsoleAccess",
	"DisableSnapshotBlockPublicAccess",
	"DisableTransitGatewayRouteTablePropagation",
	"DisableVgwRoutePropagation",
	"DisableVpcClassicLink",
	"DisableVpcClassicLinkDnsSupport",
	"DisassociateAddress",
	"DisassociateApplicationStatusCheck",
	"DisassociateCapacityReservationBillingOwner",
	"DisassociateClientVpnTargetNetwork",
	"DisassociateEnclaveCertificateIamRole",
	"DisassociateIamInstanceProfile",
	"DisassociateInstanceEventWindow",
	"DisassociateIpamByoasn",
	"DisassociateIpamResourceDiscovery",
	"DisassociateNatGatewayAddress",
	"DisassociateRouteServer",
	"DisassociateRouteTable",
	"DisassociateSecurityGroupVpc",
	"DisassociateSubnetCidrBlock",
	"DisassociateTransitGatewayMulticastDomain",
	"DisassociateTransitGatewayPolicyTable",
	"DisassociateTransitGatewayRouteTable",
	"DisassociateTrunkInterface",
	"DisassociateVpcCidrBlock",
	"EnableAddressTransfer",
	"EnableAllowedImagesSettings",
	"EnableApplicationStatusCheckSuppression",
	"EnableAwsNetworkPerformanceMetricSubscription",
	"EnableCapacityManager",
	"EnableEbsEncryptionByDefault",
	"EnableFastLaunch",
	"EnableFastSnapshotRestores",
	"EnableImage",
	"EnableImageBlockPublicAccess",
	"EnableImageDeprecation",
	"EnableImageDeregistrationProtection",
	"EnableInstanceSqlHaStandbyDetections",
	"EnableIpamInternetRegistryAssociation",
	"EnableIpamOrganizationAdminAccount",
	"EnableIpamPolicy",
	"EnableReachabilityAnalyzerOrganizationSharing",
	"EnableRouteServerPropagation",
	"EnableSerialConsoleAccess",
	"EnableSnapshotBlockPublicAccess",
	"EnableTransitGatewayRouteTablePropagation",
	"EnableVgwRoutePropagation",
	"EnableVolumeIO",
	"EnableVpcClassicLink",
	"EnableVpcClassicLinkDnsSupport",
	"ExportClientVpnClientCertificateRevocationList",
	"ExportClientVpnClientConfiguration",
	"ExportImage",
	"ExportTransitGatewayRoutes",
	"ExportVerifiedAccessInstanceClientConfiguration",
	"GetActiveVpnTunnelStatus",
	"GetAllowedImagesSettings",
	"GetAssociatedEnclaveCertificateIamRoles",
	"GetAssociatedIpv6PoolCidrs",
	"GetAwsNetworkPerformanceData",
	"GetCapacityManagerAttributes",
	"GetCapacityManagerMetricData",
	"GetCapacityManagerMetricDimensions",
	"GetCapacityManagerMonitoredTagKeys",
	"GetCapacityReservationUsage",
	"GetClientVpnEndpointAuthorizationPolicy",
	"GetCoipPoolUsage",
	"GetConsoleOutput",
	"GetConsoleScreenshot",
	"GetDeclarativePoliciesReportSummary",
	"GetDefaultCreditSpecification",
	"GetEbsDefaultKmsKeyId",
	"GetEbsEncryptionByDefault",
	"GetEnabledIpamPolicy",
	"GetFlowLogsIntegrationTemplate",
	"GetGroupsForCapacityReservation",
	"GetHostReservationPurchasePreview",
	"GetImageAncestry",
	"GetImageBlockPublicAccessState",
	"GetInstanceMetadataDefaults",
	"GetInstanceTpmEkPub",
	"GetInstanceTypesFromInstanceRequirements",
	"GetInstanceUefiData",
	"GetIpamAddressHistory",
	"GetIpamDiscoveredAccounts",
	"GetIpamDiscoveredPublicAddresses",
	"GetIpamDiscoveredResourceCidrs",
	"GetIpamDiscoveredRoutes",
	"GetIpamInternetRegistryAssociationAsns",
	"GetIpamInternetRegistryAssociationCidrs",
	"GetIpamPolicyAllocationRules",
	"GetIpamPolicyOrganizationTargets",
	"GetIpamPoolAllocations",
	"GetIpamPoolCidrs",
	"GetIpamPrefixListResolverRules",
	"GetIpamPrefixListResolverVersionEntries",
	"GetIpamPrefixListResolverVersions",
	"GetIpamResourceCidrs",
	"GetIpamRouteOriginAuthorizations",
	"GetIpamRouteProtectionFindings",
	"GetIpamRoutingPolicyRegistrationDeltas",
	"GetIpamRoutingPolicyRegistrations",
	"GetLaunchTemplateData",
	"GetManagedPrefixListAssociations",
	"GetManagedPrefixListEntries",
	"GetManagedResourceVisibility",
	"GetNetworkInsightsAccessScopeAnalysisFindings",
	"GetNetworkInsightsAccessScopeContent",
	"GetPasswordData",
	"GetReservedInstancesExchangeQuote",
	"GetRouteServerAssociations",
	"GetRouteServerPropagations",
	"GetRouteServerRoutingDatabase",
	"GetSecurityGroupsForVpc",
	"GetSerialConsoleAccessStatus",
	"GetSnapshotBlockPublicAccessState",
	"GetSpotPlacementScores",
	"GetSubnetCidrReservations",
	"GetTransitGatewayAttachmentPropagations",
	"GetTransitGatewayMeteringPolicyEntries",
	"GetTransitGatewayMulticastDomainAssociations",
	"GetTransitGatewayPolicyTableAssociations",
	"GetTransitGatewayPolicyTableEntries",
	"GetTransitGatewayPrefixListReferences",
	"GetTransitGatewayRouteTableAssociations",
	"GetTransitGatewayRouteTablePropagations",
	"GetVerifiedAccessEndpointPolicy",
	"GetVerifiedAccessEndpointTargets",
	"GetVerifiedAccessGroupPolicy",
	"GetVpcResourcesBlockingEncryptionEnforcement",
	"GetVpnConnectionDeviceSampleConfiguration",
	"GetVpnConnectionDeviceTypes",
	"GetVpnTunnelReplacementStatus",
	"ImportClientVpnClientCertificateRevocationList",
	"ImportImage",
	"ImportInstance",
	"ImportKeyPair",
	"ImportSnapshot",
	"ImportVolume",
	"ListImagesInRecycleBin",
	"ListSnapshotsInRecycleBin",
	"ListVolumesInRecycleBin",
	"LockSnapshot",
	"ModifyAccountVpcEncryptionControl",
	"ModifyAddressAttribute",
	"ModifyApplicationStatusCheck",
	"ModifyAvailabilityZoneGroup",
	"ModifyCapacityReservation",
	"ModifyCapacityReservationFleet",
	"ModifyClientVpnEndpoint",
	"ModifyClientVpnEndpointAuthorizationPolicy",
	"ModifyDefaultCreditSpecification",
	"ModifyEbsDefaultKmsKeyId",
	"ModifyFleet",
	"ModifyFpgaImageAttribute",
	"ModifyHosts",
	"ModifyIdFormat",
	"ModifyIdentityIdFormat",
	"ModifyImageAttribute",
	"ModifyInstanceAttribute",
	"ModifyInstanceCapacityReservationAttributes",
	"ModifyInstanceConnectEndpoint",
	"ModifyInstanceCpuOptions",
	"ModifyInstanceCreditSpecification",
	"ModifyInstanceEventStartTime",
	"ModifyInstanceEventWindow",
	"ModifyInstanceMaintenanceOptions",
	"ModifyInstanceMetadataDefaults",
	"ModifyInstanceMetadataOptions",
	"ModifyInstanceNetworkPerformanceOptions",
	"ModifyInstancePlacement",
	"ModifyIpam",
	"ModifyIpamPolicyAllocationRules",
	"ModifyIpamPool",
	"ModifyIpamPoolAllocation",
	"ModifyIpamPrefixListResolver",
	"ModifyIpamPrefixListResolverTarget",
	"ModifyIpamResourceCidr",
	"ModifyIpamResourceDiscovery",
	"ModifyIpamRoutingPolicyRegistration",
	"ModifyIpamScope",
	"ModifyLaunchTemplate",
	"ModifyLocalGatewayRoute",
	"ModifyManagedPrefixList",
	"ModifyManagedResourceVisibility",
	"ModifyNetworkInterfaceAttribute",
	"ModifyPrivateDnsNameOptions",
	"ModifyPublicIpDnsNameOptions",
	"ModifyReservedInstances",
	"ModifyRouteServer",
	"ModifySecurityGroupRules",
	"ModifySnapshotAttribute",
	"ModifySnapshotTier",
	"ModifySpotFleetRequest",
	"ModifySubnetAttribute",
	"ModifyTrafficMirrorFilterNetworkServices",
	"ModifyTrafficMirrorFilterRule",
	"ModifyTrafficMirrorSession",
	"ModifyTransitGateway",
	"ModifyTransitGatewayMeteringPolicy",
	"ModifyTransitGatewayPolicyTableEntry",
	"ModifyTransitGatewayPrefixListReference",
	"ModifyTransitGatewayVpcAttachment",
	"ModifyVerifiedAccessEndpoint",
	"ModifyVerifiedAccessEndpointPolicy",
	"ModifyVerifiedAccessGroup",
	"ModifyVerifiedAccessGroupPolicy",
	"ModifyVerifiedAccessInstance",
	"ModifyVerifiedAccessInstanceLoggingConfiguration",
	"ModifyVerifiedAccessTrustProvider",
	"ModifyVolume",
	"ModifyVolumeAttribute",
	"ModifyVpcAttribute",
	"ModifyVpcBlockPublicAccessExclusion",
	"ModifyVpcBlockPublicAccessOptions",
	"ModifyVpcEncryptionControl",
	"ModifyVpcEndpoint",
	"ModifyVpcEndpointConnectionNotification",
	"ModifyVpcEndpointPayerResponsibility",
	"ModifyVpcEndpointServiceConfiguration",
	"ModifyVpcEndpointServicePayerResponsibility",
	"ModifyVpcEndpointServicePermissions",
	"ModifyVpcPeeringConnectionOptions",
	"ModifyVpcTenancy",
	"ModifyVpnConnection",
	"ModifyVpnConnectionOptions",
	"ModifyVpnTunnelCertificate",
	"ModifyVpnTunnelOptions",
	"MonitorInstances",
	"MoveAddressToVpc",
	"MoveByoipCidrToIpam",
	"MoveCapacityReservationInstances",
	"ProvisionByoipCidr",
	"ProvisionIpamByoasn",
	"ProvisionIpamPoolCidr",
	"ProvisionPublicIpv4PoolCidr",
	"PurchaseCapacityBlock",
	"PurchaseCapacityBlockExtension",
	"PurchaseHostReservation",
	"PurchaseReservedInstancesOffering",
	"PurchaseScheduledInstances",
	"RebootInstances",
	"RegisterImage",
	"RegisterInstanceEventNotificationAttributes",
	"RegisterTransitGatewayMulticastGroupMembers",
	"RegisterTransitGatewayMulticastGroupSources",
	"RejectCapacityReservationBillingOwnership",
	"RejectTransitGatewayClientVpnAttachment",
	"RejectTransitGatewayMulticastDomainAssociations",
	"RejectTransitGatewayPeeringAttachment",
	"RejectTransitGatewayVpcAttachment",
	"RejectVpcEndpointConnections",
	"RejectVpcPeeringConnection",
	"ReleaseAddress",
	"ReleaseHosts",
	"ReleaseIpamPoolAllocation",
	"ReplaceIamInstanceProfileAssociation",
	"ReplaceImageCriteriaInAllowedImagesSettings",
	"ReplaceImageInstanceTypeSpecification",
	"ReplaceNetworkAclAssociation",
	"ReplaceNetworkAclEntry",
	"ReplaceRoute",
	"ReplaceRouteTableAssociation",
	"ReplaceTransitGatewayRoute",
	"ReplaceVpnTunnel",
	"ReportInstanceStatus",
	"RequestSpotFleet",
	"RequestSpotInstances",
	"ResetAddressAttribute",
	"ResetEbsDefaultKmsKeyId",
	"ResetFpgaImageAttribute",
	"ResetImageAttribute",
	"ResetInstanceAttribute",
	"ResetNetworkInterfaceAttribute",
	"ResetSnapshotAttribute",
	"RestoreAddressToClassic",
	"RestoreImageFromRecycleBin",
	"RestoreManagedPrefixListVersion",
	"RestoreSnapshotFromRecycleBin",
	"RestoreSnapshotTier",
	"RestoreVolumeFromRecycleBin",
	"RevokeClientVpnIngress",
	"RevokeSecurityGroupEgress",
	"RevokeSecurityGroupIngress",
	"RunInstances",
	"RunScheduledInstances",
	"SearchLocalGatewayRoutes",
	"SearchTransitGatewayMulticastGroups",
	"SearchTransitGatewayRoutes",
	"SendDiagnosticInterrupt",
	"StartDeclarativePoliciesReport",
	"StartInstances",
	"StartNetworkInsightsAccessScopeAnalysis",
	"StartNetworkInsightsAnalysis",
	"StartVpcEndpointServicePrivateDnsVerification",
	"StopInstances",
	"TerminateClientVpnConnections",
	"TerminateInstances",
	"UnassignIpv6Addresses",
	"UnassignPrivateIpAddresses",
	"UnassignPrivateNatGatewayAddress",
	"UnlockSnapshot",
	"UnmonitorInstances",
	"UpdateCapacityManagerMonitoredTagKeys",
	"UpdateCapacityManagerOrganizationsAccess",
	"UpdateInterruptibleCapacityReservationAllocation",
	"UpdateSecurityGroupRuleDescriptionsEgress",
	"UpdateSecurityGroupRuleDescriptionsIngress",
	"ValidateSecurityGroupQuotasForInterface",
	"WithdrawByoipCidr",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"RunInstances",
	"DescribeInstances",
	"DescribeInstanceStatus",
	"StartInstances",
	"StopInstances",
	"RebootInstances",
	"TerminateInstances",
	"GetConsoleOutput",
	"GetConsoleScreenshot",
	"DescribeInstanceAttribute",
	"ModifyInstanceAttribute",
	"ResetInstanceAttribute",
	"ModifyInstanceMetadataOptions",
	"GetInstanceMetadataDefaults",
	"ModifyInstanceMetadataDefaults",
	"GetSerialConsoleAccessStatus",
	"EnableSerialConsoleAccess",
	"DisableSerialConsoleAccess",
	"GetInstanceTypesFromInstanceRequirements",
	"DescribeInstanceTopology",
	"ModifyPrivateDnsNameOptions",
	"ModifyInstanceMaintenanceOptions",
	"ModifyInstanceCreditSpecification",
	"ModifyInstanceCpuOptions",
	"DescribeInstanceTypes",
	"DescribeInstanceTypeOfferings",
	"DescribeInstanceCreditSpecifications",
	"GetDefaultCreditSpecification",
	"ModifyDefaultCreditSpecification",
	"GetInstanceUefiData",
	"MonitorInstances",
	"UnmonitorInstances",
	"GetPasswordData",
	"GetEbsEncryptionByDefault",
	"EnableEbsEncryptionByDefault",
	"DisableEbsEncryptionByDefault",
	"GetEbsDefaultKmsKeyId",
	"ModifyEbsDefaultKmsKeyId",
	"ResetEbsDefaultKmsKeyId",
	"AssociateIamInstanceProfile",
	"DescribeIamInstanceProfileAssociations",
	"DisassociateIamInstanceProfile",
	"ReplaceIamInstanceProfileAssociation",
	"CreateLaunchTemplate",
	"CreateLaunchTemplateVersion",
	"DescribeLaunchTemplates",
	"DescribeLaunchTemplateVersions",
	"ModifyLaunchTemplate",
	"DeleteLaunchTemplate",
	"DeleteLaunchTemplateVersions",
	"GetLaunchTemplateData",
	"DescribeImages",
	"DeregisterImage",
	"DescribeImageAttribute",
	"ModifyImageAttribute",
	"RegisterImage",
	"CreateImage",
	"CopyImage",
	"EnableImage",
	"DisableImage",
	"EnableImageDeprecation",
	"DisableImageDeprecation",
	"EnableAllowedImagesSettings",
	"DisableAllowedImagesSettings",
	"GetAllowedImagesSettings",
	"ReplaceImageCriteriaInAllowedImagesSettings",
	"EnableFastLaunch",
	"DisableFastLaunch",
	"DescribeFastLaunchImages",
	"EnableImageDeregistrationProtection",
	"DisableImageDeregistrationProtection",
	"ImportImage",
	"DescribeImportImageTasks",
	"ImportSnapshot",
	"DescribeImportSnapshotTasks",
	"CancelImportTask",
	"ExportImage",
	"DescribeExportImageTasks",
	"CancelExportTask",
	"CreateSnapshot",
	"CreateSnapshots",
	"CopySnapshot",
	"DeleteSnapshot",
	"DescribeSnapshots",
	"ModifySnapshotAttribute",
	"DescribeSnapshotAttribute",
	"ResetSnapshotAttribute",
	"EnableSnapshotBlockPublicAccess",
	"DisableSnapshotBlockPublicAccess",
	"GetSnapshotBlockPublicAccessState",
	"LockSnapshot",
	"UnlockSnapshot",
	"DescribeLockedSnapshots",
	"ModifySnapshotTier",
	"DescribeSnapshotTierStatus",
	"RestoreSnapshotTier",
	"EnableFastSnapshotRestores",
	"DisableFastSnapshotRestores",
	"DescribeFastSnapshotRestores",
	"ListSnapshotsInRecycleBin",
	"RestoreSnapshotFromRecycleBin",
	"ListVolumesInRecycleBin",
	"RestoreVolumeFromRecycleBin",
	"ListImagesInRecycleBin",
	"RestoreImageFromRecycleBin",
	"CreateKeyPair",
	"ImportKeyPair",
	"DescribeKeyPairs",
	"DeleteKeyPair",
	"DescribeVpcs",
	"DescribeVpcAttribute",
	"DescribeSubnets",
	"DescribeRouteTables",
	"DescribeInternetGateways",
	"DescribeNetworkInterfaces",
	"DescribeNetworkAcls",
	"DescribeDhcpOptions",
	"DescribeAddresses",
	"DescribeAddressesAttribute",
	"DescribeVolumes",
	"CreateVolume",
	"DeleteVolume",
	"AttachVolume",
	"DetachVolume",
	"DescribeVolumeStatus",
	"DescribeVolumeAttribute",
	"ModifyVolumeAttribute",
	"EnableVolumeIO",
	"ModifyVolume",
	"DescribeVolumesModifications",
	"CreateReplaceRootVolumeTask",
	"DescribeReplaceRootVolumeTasks",
	"DescribeAccountAttributes",
	"CreateVpc",
	"DeleteVpc",
	"ModifyVpcAttribute",
	"ModifyVpcTenancy",
	"AssociateVpcCidrBlock",
	"DisassociateVpcCidrBlock",
	"CreateDefaultVpc",
	"CreateDefaultSubnet",
	"CreateSubnet",
	"DeleteSubnet",
	"ModifySubnetAttribute",
	"AssociateSubnetCidrBlock",
	"DisassociateSubnetCidrBlock",
	"DescribeIpv6Pools",
	"GetAssociatedIpv6PoolCidrs",
	"CreateRouteTable",
	"DeleteRouteTable",
	"AssociateRouteTable",
	"DisassociateRouteTable",
	"ReplaceRouteTableAssociation",
	"CreateRoute",
	"ReplaceRoute",
	"DeleteRoute",
	"CreateInternetGateway",
	"AttachInternetGateway",
	"DetachInternetGateway",
	"DeleteInternetGateway",
	"CreateEgressOnlyInternetGateway",
	"DescribeEgressOnlyInternetGateways",
	"DeleteEgressOnlyInternetGateway",
	"DescribeLocalGateways",
	"CreateVpnGateway",
	"DescribeVpnGateways",
	"AttachVpnGateway",
	"DetachVpnGateway",
	"DeleteVpnGateway",
	"CreateVpnConnection",
	"DescribeVpnConnections",
	"ModifyVpnConnection",
	"ModifyVpnConnectionOptions",
	"ModifyVpnTunnelOptions",
	"DeleteVpnConnection",
	"CreateVpnConnectionRoute",
	"DeleteVpnConnectionRoute",
	"GetVpnConnectionDeviceTypes",
	"GetVpnConnectionDeviceSampleConfiguration",
	"CreateTransitGateway",
	"ModifyTransitGateway",
	"DeleteTransitGateway",
	"DescribeTransitGateways",
	"CreateTransitGatewayVpcAttachment",
	"ModifyTransitGatewayVpcAttachment",
	"DeleteTransitGatewayVpcAttachment",
	"DescribeTransitGatewayVpcAttachments",
	"DescribeTransitGatewayAttachments",
	"CreateTransitGatewayRouteTable",
	"DeleteTransitGatewayRouteTable",
	"DescribeTransitGatewayRouteTables",
	"AssociateTransitGatewayRouteTable",
	"DisassociateTransitGatewayRouteTable",
	"EnableTransitGatewayRouteTablePropagation",
	"DisableTransitGatewayRouteTablePropagation",
	"GetTransitGatewayRouteTableAssociations",
	"GetTransitGatewayRouteTablePropagations",
	"GetTransitGatewayAttachmentPropagations",
	"CreateTransitGatewayRoute",
	"ReplaceTransitGatewayRoute",
	"DeleteTransitGatewayRoute",
	"SearchTransitGatewayRoutes",
	"CreateTransitGatewayPrefixListReference",
	"ModifyTransitGatewayPrefixListReference",
	"DeleteTransitGatewayPrefixListReference",
	"GetTransitGatewayPrefixListReferences",
	"EnableVgwRoutePropagation",
	"DisableVgwRoutePropagation",
	"CreateCustomerGateway",
	"DescribeCustomerGateways",
	"DeleteCustomerGateway",
	"DescribeVpcBlockPublicAccessOptions",
	"ModifyVpcBlockPublicAccessOptions",
	"CreateVpcBlockPublicAccessExclusion",
	"DescribeVpcBlockPublicAccessExclusions",
	"ModifyVpcBlockPublicAccessExclusion",
	"DeleteVpcBlockPublicAccessExclusion",
	"CreateNatGateway",
	"DeleteNatGateway",
	"DescribeNatGateways",
	"AllocateAddress",
	"AssociateAddress",
	"DisassociateAddress",
	"ReleaseAddress",
	"ModifyAddressAttribute",
	"ResetAddressAttribute",
	"CreateVpcPeeringConnection",
	"AcceptVpcPeeringConnection",
	"RejectVpcPeeringConnection",
	"DeleteVpcPeeringConnection",
	"DescribeVpcPeeringConnections",
	"ModifyVpcPeeringConnectionOptions",
	"DescribeStaleSecurityGroups",
	"AllocateHosts",
	"ReleaseHosts",
	"DescribeHosts",
	"ModifyHosts",
	"ModifyInstancePlacement",
	"CreatePlacementGroup",
	"DeletePlacementGroup",
	"DescribePlacementGroups",
	"DescribeReservedInstancesOfferings",
	"PurchaseReservedInstancesOffering",
	"DescribeReservedInstances",
	"CreateCapacityReservation",
	"DescribeCapacityReservations",
	"GetCapacityReservationUsage",
	"ModifyCapacityReservation",
	"CancelCapacityReservation",
	"ModifyInstanceCapacityReservationAttributes",
	"CreateSecurityGroup",
	"DescribeSecurityGroups",
	"DeleteSecurityGroup",
	"AuthorizeSecurityGroupIngress",
	"AuthorizeSecurityGroupEgress",
	"RevokeSecurityGroupIngress",
	"RevokeSecurityGroupEgress",
	"DescribeSecurityGroupRules",
	"ModifySecurityGroupRules",
	"UpdateSecurityGroupRuleDescriptionsIngress",
	"UpdateSecurityGroupRuleDescriptionsEgress",
	"CreateNetworkInterface",
	"AttachNetworkInterface",
	"DetachNetworkInterface",
	"DeleteNetworkInterface",
	"ModifyNetworkInterfaceAttribute",
	"DescribeNetworkInterfaceAttribute",
	"ResetNetworkInterfaceAttribute",
	"AssignPrivateIpAddresses",
	"UnassignPrivateIpAddresses",
	"AssignIpv6Addresses",
	"UnassignIpv6Addresses",
	"CreateNetworkAcl",
	"DeleteNetworkAcl",
	"CreateNetworkAclEntry",
	"ReplaceNetworkAclEntry",
	"DeleteNetworkAclEntry",
	"ReplaceNetworkAclAssociation",
	"CreateDhcpOptions",
	"DeleteDhcpOptions",
	"AssociateDhcpOptions",
	"DescribeSecurityGroupReferences",
	"GetSecurityGroupsForVpc",
	"CreateManagedPrefixList",
	"ModifyManagedPrefixList",
	"DeleteManagedPrefixList",
	"DescribeManagedPrefixLists",
	"GetManagedPrefixListEntries",
	"GetManagedPrefixListAssociations",
	"RestoreManagedPrefixListVersion",
	"DescribePrefixLists",
	"DescribeVpcEndpointServices",
	"CreateVpcEndpoint",
	"DescribeVpcEndpoints",
	"ModifyVpcEndpoint",
	"DeleteVpcEndpoints",
	"CreateVpcEndpointServiceConfiguration",
	"DescribeVpcEndpointServiceConfigurations",
	"ModifyVpcEndpointServiceConfiguration",
	"DeleteVpcEndpointServiceConfigurations",
	"DescribeVpcEndpointServicePermissions",
	"ModifyVpcEndpointServicePermissions",
	"DescribeVpcEndpointConnections",
	"AcceptVpcEndpointConnections",
	"RejectVpcEndpointConnections",
	"CreateFlowLogs",
	"DeleteFlowLogs",
	"DescribeFlowLogs",
	"CreateTrafficMirrorTarget",
	"DeleteTrafficMirrorTarget",
	"DescribeTrafficMirrorTargets",
	"CreateTrafficMirrorFilter",
	"DeleteTrafficMirrorFilter",
	"DescribeTrafficMirrorFilters",
	"ModifyTrafficMirrorFilterNetworkServices",
	"CreateTrafficMirrorFilterRule",
	"DeleteTrafficMirrorFilterRule",
	"DescribeTrafficMirrorFilterRules",
	"ModifyTrafficMirrorFilterRule",
	"CreateTrafficMirrorSession",
	"DeleteTrafficMirrorSession",
	"DescribeTrafficMirrorSessions",
	"ModifyTrafficMirrorSession",
	"CreateNetworkInsightsPath",
	"DeleteNetworkInsightsPath",
	"DescribeNetworkInsightsPaths",
	"StartNetworkInsightsAnalysis",
	"DeleteNetworkInsightsAnalysis",
	"DescribeNetworkInsightsAnalyses",
	"CreateTags",
	"DeleteTags",
	"DescribeTags",
	"DescribeRegions",
	"DescribeAvailabilityZones",
	"CreateInstanceConnectEndpoint",
	"DescribeInstanceConnectEndpoints",
	"DeleteInstanceConnectEndpoint",
	"CreateClientVpnEndpoint",
	"DescribeClientVpnEndpoints",
	"ModifyClientVpnEndpoint",
	"DeleteClientVpnEndpoint",
	"AssociateClientVpnTargetNetwork",
	"DescribeClientVpnTargetNetworks",
	"DisassociateClientVpnTargetNetwork",
	"ApplySecurityGroupsToClientVpnTargetNetwork",
	"AuthorizeClientVpnIngress",
	"DescribeClientVpnAuthorizationRules",
	"RevokeClientVpnIngress",
	"CreateClientVpnRoute",
	"DescribeClientVpnRoutes",
	"DeleteClientVpnRoute",
	"DescribeClientVpnConnections",
	"TerminateClientVpnConnections",
	"ExportClientVpnClientConfiguration",
	"ImportClientVpnClientCertificateRevocationList",
	"ExportClientVpnClientCertificateRevocationList",
	"CreateSubnetCidrReservation",
	"GetSubnetCidrReservations",
	"DeleteSubnetCidrReservation",
	"RequestSpotInstances",
	"DescribeSpotInstanceRequests",
	"CancelSpotInstanceRequests",
	"DescribeSpotPriceHistory",
	"CreateFleet",
	"DescribeFleets",
	"DescribeFleetInstances",
	"RequestSpotFleet",
	"ModifySpotFleetRequest",
	"CancelSpotFleetRequests",
	"DescribeSpotFleetRequests",
	"DescribeSpotFleetInstances",
	"ModifyFleet",
	"DeleteFleets",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"RunInstances":                                   "MaxCount=1&MinCount=1",
	"DescribeInstances":                              "",
	"DescribeInstanceStatus":                         "",
	"StartInstances":                                 "InstanceId.1=x",
	"StopInstances":                                  "InstanceId.1=x",
	"RebootInstances":                                "InstanceId.1=x",
	"TerminateInstances":                             "InstanceId.1=x",
	"GetConsoleOutput":                               "InstanceId=x",
	"GetConsoleScreenshot":                           "InstanceId=x",
	"DescribeInstanceAttribute":                      "Attribute=instanceType&InstanceId=x",
	"ModifyInstanceAttribute":                        "InstanceId=x",
	"ResetInstanceAttribute":                         "Attribute=instanceType&InstanceId=x",
	"ModifyInstanceMetadataOptions":                  "InstanceId=x",
	"GetInstanceMetadataDefaults":                    "",
	"ModifyInstanceMetadataDefaults":                 "",
	"GetSerialConsoleAccessStatus":                   "",
	"EnableSerialConsoleAccess":                      "",
	"DisableSerialConsoleAccess":                     "",
	"GetInstanceTypesFromInstanceRequirements":       "ArchitectureType.1=i386&InstanceRequirements.MemoryMiB.Min=1&InstanceRequirements.VCpuCount.Min=1&VirtualizationType.1=hvm",
	"DescribeInstanceTopology":                       "",
	"ModifyPrivateDnsNameOptions":                    "InstanceId=x",
	"ModifyInstanceMaintenanceOptions":               "InstanceId=x",
	"ModifyInstanceCreditSpecification":              "InstanceCreditSpecification.1.InstanceId=x",
	"ModifyInstanceCpuOptions":                       "InstanceId=x",
	"DescribeInstanceTypes":                          "",
	"DescribeInstanceTypeOfferings":                  "",
	"DescribeInstanceCreditSpecifications":           "",
	"GetDefaultCreditSpecification":                  "InstanceFamily=t2",
	"ModifyDefaultCreditSpecification":               "CpuCredits=x&InstanceFamily=t2",
	"GetInstanceUefiData":                            "InstanceId=x",
	"MonitorInstances":                               "InstanceId.1=x",
	"UnmonitorInstances":                             "InstanceId.1=x",
	"GetPasswordData":                                "InstanceId=x",
	"GetEbsEncryptionByDefault":                      "",
	"EnableEbsEncryptionByDefault":                   "",
	"DisableEbsEncryptionByDefault":                  "",
	"GetEbsDefaultKmsKeyId":                          "",
	"ModifyEbsDefaultKmsKeyId":                       "KmsKeyId=x",
	"ResetEbsDefaultKmsKeyId":                        "",
	"AssociateIamInstanceProfile":                    "IamInstanceProfile.Arn=x&InstanceId=x",
	"DescribeIamInstanceProfileAssociations":         "",
	"DisassociateIamInstanceProfile":                 "AssociationId=x",
	"ReplaceIamInstanceProfileAssociation":           "AssociationId=x&IamInstanceProfile.Arn=x",
	"CreateLaunchTemplate":                           "LaunchTemplateData.KernelId=x&LaunchTemplateName=x",
	"CreateLaunchTemplateVersion":                    "LaunchTemplateData.KernelId=x",
	"DescribeLaunchTemplates":                        "",
	"DescribeLaunchTemplateVersions":                 "",
	"ModifyLaunchTemplate":                           "",
	"DeleteLaunchTemplate":                           "",
	"DeleteLaunchTemplateVersions":                   "LaunchTemplateVersion.1=x",
	"GetLaunchTemplateData":                          "InstanceId=x",
	"DescribeImages":                                 "",
	"DeregisterImage":                                "ImageId=x",
	"DescribeImageAttribute":                         "Attribute=description&ImageId=x",
	"ModifyImageAttribute":                           "ImageId=x",
	"RegisterImage":                                  "Name=xxx",
	"CreateImage":                                    "InstanceId=x&Name=xxx",
	"CopyImage":                                      "Name=xxx&SourceImageId=x&SourceRegion=x",
	"EnableImage":                                    "ImageId=x",
	"DisableImage":                                   "ImageId=x",
	"EnableImageDeprecation":                         "DeprecateAt=2026-01-01T00%3A00%3A00Z&ImageId=x",
	"DisableImageDeprecation":                        "ImageId=x",
	"EnableAllowedImagesSettings":                    "AllowedImagesSettingsState=enabled",
	"DisableAllowedImagesSettings":                   "",
	"GetAllowedImagesSettings":                       "",
	"ReplaceImageCriteriaInAllowedImagesSettings":    "",
	"EnableFastLaunch":                               "ImageId=x",
	"DisableFastLaunch":                              "ImageId=x",
	"DescribeFastLaunchImages":                       "",
	"EnableImageDeregistrationProtection":            "ImageId=x",
	"DisableImageDeregistrationProtection":           "ImageId=x",
	"ImportImage":                                    "",
	"DescribeImportImageTasks":                       "",
	"ImportSnapshot":                                 "",
	"DescribeImportSnapshotTasks":                    "",
	"CancelImportTask":                               "",
	"ExportImage":                                    "DiskImageFormat=VMDK&ImageId=x&S3ExportLocation.S3Bucket=x",
	"DescribeExportImageTasks":                       "",
	"CancelExportTask":                               "ExportTaskId=x",
	"CreateSnapshot":                                 "VolumeId=x",
	"CreateSnapshots":                                "InstanceSpecification.InstanceId=x",
	"CopySnapshot":                                   "SourceRegion=x&SourceSnapshotId=x",
	"DeleteSnapshot":                                 "SnapshotId=x",
	"DescribeSnapshots":                              "",
	"ModifySnapshotAttribute":                        "SnapshotId=x",
	"DescribeSnapshotAttribute":                      "Attribute=productCodes&SnapshotId=x",
	"ResetSnapshotAttribute":                         "Attribute=productCodes&SnapshotId=x",
	"EnableSnapshotBlockPublicAccess":                "State=block-all-sharing",
	"DisableSnapshotBlockPublicAccess":               "",
	"GetSnapshotBlockPublicAccessState":              "",
	"LockSnapshot":                                   "LockMode=compliance&SnapshotId=x",
	"UnlockSnapshot":                                 "SnapshotId=x",
	"DescribeLockedSnapshots":                        "",
	"ModifySnapshotTier":                             "SnapshotId=x",
	"DescribeSnapshotTierStatus":                     "",
	"RestoreSnapshotTier":                            "SnapshotId=x",
	"EnableFastSnapshotRestores":                     "SourceSnapshotId.1=x",
	"DisableFastSnapshotRestores":                    "SourceSnapshotId.1=x",
	"DescribeFastSnapshotRestores":                   "",
	"ListSnapshotsInRecycleBin":                      "",
	"RestoreSnapshotFromRecycleBin":                  "SnapshotId=x",
	"ListVolumesInRecycleBin":                        "",
	"RestoreVolumeFromRecycleBin":                    "VolumeId=x",
	"ListImagesInRecycleBin":                         "",
	"RestoreImageFromRecycleBin":                     "ImageId=x",
	"CreateKeyPair":                                  "KeyName=x",
	"ImportKeyPair":                                  "KeyName=x&PublicKeyMaterial=eA%3D%3D",
	"DescribeKeyPairs":                               "",
	"DeleteKeyPair":                                  "",
	"DescribeVpcs":                                   "",
	"DescribeVpcAttribute":                           "Attribute=enableDnsSupport&VpcId=x",
	"DescribeSubnets":                                "",
	"DescribeRouteTables":                            "",
	"DescribeInternetGateways":                       "",
	"DescribeNetworkInterfaces":                      "",
	"DescribeNetworkAcls":                            "",
	"DescribeDhcpOptions":                            "",
	"DescribeAddresses":                              "",
	"DescribeAddressesAttribute":                     "",
	"DescribeVolumes":                                "",
	"CreateVolume":                                   "",
	"DeleteVolume":                                   "VolumeId=x",
	"AttachVolume":                                   "Device=x&InstanceId=x&VolumeId=x",
	"DetachVolume":                                   "VolumeId=x",
	"DescribeVolumeStatus":                           "",
	"DescribeVolumeAttribute":                        "Attribute=autoEnableIO&VolumeId=x",
	"ModifyVolumeAttribute":                          "VolumeId=x",
	"EnableVolumeIO":                                 "VolumeId=x",
	"ModifyVolume":                                   "VolumeId=x",
	"DescribeVolumesModifications":                   "",
	"CreateReplaceRootVolumeTask":                    "InstanceId=x",
	"DescribeReplaceRootVolumeTasks":                 "",
	"DescribeAccountAttributes":                      "",
	"CreateVpc":                                      "",
	"DeleteVpc":                                      "VpcId=x",
	"ModifyVpcAttribute":                             "VpcId=x",
	"ModifyVpcTenancy":                               "InstanceTenancy=default&VpcId=x",
	"AssociateVpcCidrBlock":                          "VpcId=x",
	"DisassociateVpcCidrBlock":                       "AssociationId=x",
	"CreateDefaultVpc":                               "",
	"CreateDefaultSubnet":                            "",
	"CreateSubnet":                                   "VpcId=x",
	"DeleteSubnet":                                   "SubnetId=x",
	"ModifySubnetAttribute":                          "SubnetId=x",
	"AssociateSubnetCidrBlock":                       "SubnetId=x",
	"DisassociateSubnetCidrBlock":                    "AssociationId=x",
	"DescribeIpv6Pools":                              "",
	"GetAssociatedIpv6PoolCidrs":                     "PoolId=x",
	"CreateRouteTable":                               "VpcId=x",
	"DeleteRouteTable":                               "RouteTableId=x",
	"AssociateRouteTable":                            "RouteTableId=x",
	"DisassociateRouteTable":                         "AssociationId=x",
	"ReplaceRouteTableAssociation":                   "AssociationId=x&RouteTableId=x",
	"CreateRoute":                                    "RouteTableId=x",
	"ReplaceRoute":                                   "RouteTableId=x",
	"DeleteRoute":                                    "RouteTableId=x",
	"CreateInternetGateway":                          "",
	"AttachInternetGateway":                          "InternetGatewayId=x&VpcId=x",
	"DetachInternetGateway":                          "InternetGatewayId=x&VpcId=x",
	"DeleteInternetGateway":                          "InternetGatewayId=x",
	"CreateEgressOnlyInternetGateway":                "VpcId=x",
	"DescribeEgressOnlyInternetGateways":             "",
	"DeleteEgressOnlyInternetGateway":                "EgressOnlyInternetGatewayId=x",
	"DescribeLocalGateways":                          "",
	"CreateVpnGateway":                               "Type=ipsec.1",
	"DescribeVpnGateways":                            "",
	"AttachVpnGateway":                               "VpcId=x&VpnGatewayId=x",
	"DetachVpnGateway":                               "VpcId=x&VpnGatewayId=x",
	"DeleteVpnGateway":                               "VpnGatewayId=x",
	"CreateVpnConnection":                            "CustomerGatewayId=x&Type=x",
	"DescribeVpnConnections":                         "",
	"ModifyVpnConnection":                            "VpnConnectionId=x",
	"ModifyVpnConnectionOptions":                     "VpnConnectionId=x",
	"ModifyVpnTunnelOptions":                         "TunnelOptions.TunnelInsideCidr=x&VpnConnectionId=x&VpnTunnelOutsideIpAddress=x",
	"DeleteVpnConnection":                            "VpnConnectionId=x",
	"CreateVpnConnectionRoute":                       "DestinationCidrBlock=x&VpnConnectionId=x",
	"DeleteVpnConnectionRoute":                       "DestinationCidrBlock=x&VpnConnectionId=x",
	"GetVpnConnectionDeviceTypes":                    "",
	"GetVpnConnectionDeviceSampleConfiguration":      "VpnConnectionDeviceTypeId=x&VpnConnectionId=x",
	"CreateTransitGateway":                           "",
	"ModifyTransitGateway":                           "TransitGatewayId=x",
	"DeleteTransitGateway":                           "TransitGatewayId=x",
	"DescribeTransitGateways":                        "",
	"CreateTransitGatewayVpcAttachment":              "SubnetIds.1=x&TransitGatewayId=x&VpcId=x",
	"ModifyTransitGatewayVpcAttachment":              "TransitGatewayAttachmentId=x",
	"DeleteTransitGatewayVpcAttachment":              "TransitGatewayAttachmentId=x",
	"DescribeTransitGatewayVpcAttachments":           "",
	"DescribeTransitGatewayAttachments":              "",
	"CreateTransitGatewayRouteTable":                 "TransitGatewayId=x",
	"DeleteTransitGatewayRouteTable":                 "TransitGatewayRouteTableId=x",
	"DescribeTransitGatewayRouteTables":              "",
	"AssociateTransitGatewayRouteTable":              "TransitGatewayAttachmentId=x&TransitGatewayRouteTableId=x",
	"DisassociateTransitGatewayRouteTable":           "TransitGatewayAttachmentId=x&TransitGatewayRouteTableId=x",
	"EnableTransitGatewayRouteTablePropagation":      "TransitGatewayAttachmentId=x&TransitGatewayRouteTableId=x",
	"DisableTransitGatewayRouteTablePropagation":     "TransitGatewayAttachmentId=x&TransitGatewayRouteTableId=x",
	"GetTransitGatewayRouteTableAssociations":        "TransitGatewayRouteTableId=x",
	"GetTransitGatewayRouteTablePropagations":        "TransitGatewayRouteTableId=x",
	"GetTransitGatewayAttachmentPropagations":        "TransitGatewayAttachmentId=x",
	"CreateTransitGatewayRoute":                      "DestinationCidrBlock=x&TransitGatewayRouteTableId=x",
	"ReplaceTransitGatewayRoute":                     "DestinationCidrBlock=x&TransitGatewayRouteTableId=x",
	"DeleteTransitGatewayRoute":                      "DestinationCidrBlock=x&TransitGatewayRouteTableId=x",
	"SearchTransitGatewayRoutes":                     "Filter.1.Name=x&TransitGatewayRouteTableId=x",
	"CreateTransitGatewayPrefixListReference":        "PrefixListId=x&TransitGatewayRouteTableId=x",
	"ModifyTransitGatewayPrefixListReference":        "PrefixListId=x&TransitGatewayRouteTableId=x",
	"DeleteTransitGatewayPrefixListReference":        "PrefixListId=x&TransitGatewayRouteTableId=x",
	"GetTransitGatewayPrefixListReferences":          "TransitGatewayRouteTableId=x",
	"EnableVgwRoutePropagation":                      "GatewayId=x&RouteTableId=x",
	"DisableVgwRoutePropagation":                     "GatewayId=x&RouteTableId=x",
	"CreateCustomerGateway":                          "Type=ipsec.1",
	"DescribeCustomerGateways":                       "",
	"DeleteCustomerGateway":                          "CustomerGatewayId=x",
	"DescribeVpcBlockPublicAccessOptions":            "",
	"ModifyVpcBlockPublicAccessOptions":              "InternetGatewayBlockMode=off",
	"CreateVpcBlockPublicAccessExclusion":            "InternetGatewayExclusionMode=allow-bidirectional",
	"DescribeVpcBlockPublicAccessExclusions":         "",
	"ModifyVpcBlockPublicAccessExclusion":            "ExclusionId=x&InternetGatewayExclusionMode=allow-bidirectional",
	"DeleteVpcBlockPublicAccessExclusion":            "ExclusionId=x",
	"CreateNatGateway":                               "SubnetId=x",
	"DeleteNatGateway":                               "NatGatewayId=x",
	"DescribeNatGateways":                            "",
	"AllocateAddress":                                "",
	"AssociateAddress":                               "",
	"DisassociateAddress":                            "",
	"ReleaseAddress":                                 "",
	"ModifyAddressAttribute":                         "AllocationId=x",
	"ResetAddressAttribute":                          "AllocationId=x&Attribute=domain-name",
	"CreateVpcPeeringConnection":                     "VpcId=x",
	"AcceptVpcPeeringConnection":                     "VpcPeeringConnectionId=x",
	"RejectVpcPeeringConnection":                     "VpcPeeringConnectionId=x",
	"DeleteVpcPeeringConnection":                     "VpcPeeringConnectionId=x",
	"DescribeVpcPeeringConnections":                  "",
	"ModifyVpcPeeringConnectionOptions":              "VpcPeeringConnectionId=x",
	"DescribeStaleSecurityGroups":                    "VpcId=x",
	"AllocateHosts":                                  "",
	"ReleaseHosts":                                   "HostId.1=x",
	"DescribeHosts":                                  "",
	"ModifyHosts":                                    "HostId.1=x",
	"ModifyInstancePlacement":                        "InstanceId=x",
	"CreatePlacementGroup":                           "",
	"DeletePlacementGroup":                           "GroupName=x",
	"DescribePlacementGroups":                        "",
	"DescribeReservedInstancesOfferings":             "",
	"PurchaseReservedInstancesOffering":              "InstanceCount=1&ReservedInstancesOfferingId=x",
	"DescribeReservedInstances":                      "",
	"CreateCapacityReservation":                      "InstanceCount=1&InstancePlatform=Linux%2FUNIX&InstanceType=x",
	"DescribeCapacityReservations":                   "",
	"GetCapacityReservationUsage":                    "CapacityReservationId=x",
	"ModifyCapacityReservation":                      "CapacityReservationId=x",
	"CancelCapacityReservation":                      "CapacityReservationId=x",
	"ModifyInstanceCapacityReservationAttributes":    "CapacityReservationSpecification.CapacityReservationPreference=open&InstanceId=x",
	"CreateSecurityGroup":                            "GroupDescription=x&GroupName=x",
	"DescribeSecurityGroups":                         "",
	"DeleteSecurityGroup":                            "",
	"AuthorizeSecurityGroupIngress":                  "",
	"AuthorizeSecurityGroupEgress":                   "GroupId=x",
	"RevokeSecurityGroupIngress":                     "",
	"RevokeSecurityGroupEgress":                      "GroupId=x",
	"DescribeSecurityGroupRules":                     "",
	"ModifySecurityGroupRules":                       "GroupId=x&SecurityGroupRule.1.SecurityGroupRuleId=x",
	"UpdateSecurityGroupRuleDescriptionsIngress":     "",
	"UpdateSecurityGroupRuleDescriptionsEgress":      "",
	"CreateNetworkInterface":                         "SubnetId=x",
	"AttachNetworkInterface":                         "DeviceIndex=1&InstanceId=x&NetworkInterfaceId=x",
	"DetachNetworkInterface":                         "AttachmentId=x",
	"DeleteNetworkInterface":                         "NetworkInterfaceId=x",
	"ModifyNetworkInterfaceAttribute":                "NetworkInterfaceId=x",
	"DescribeNetworkInterfaceAttribute":              "NetworkInterfaceId=x",
	"ResetNetworkInterfaceAttribute":                 "NetworkInterfaceId=x",
	"AssignPrivateIpAddresses":                       "NetworkInterfaceId=x",
	"UnassignPrivateIpAddresses":                     "NetworkInterfaceId=x",
	"AssignIpv6Addresses":                            "NetworkInterfaceId=x",
	"UnassignIpv6Addresses":                          "NetworkInterfaceId=x",
	"CreateNetworkAcl":                               "VpcId=x",
	"DeleteNetworkAcl":                               "NetworkAclId=x",
	"CreateNetworkAclEntry":                          "Egress=true&NetworkAclId=x&Protocol=x&RuleAction=allow&RuleNumber=1",
	"ReplaceNetworkAclEntry":                         "Egress=true&NetworkAclId=x&Protocol=x&RuleAction=allow&RuleNumber=1",
	"DeleteNetworkAclEntry":                          "Egress=true&NetworkAclId=x&RuleNumber=1",
	"ReplaceNetworkAclAssociation":                   "AssociationId=x&NetworkAclId=x",
	"CreateDhcpOptions":                              "DhcpConfiguration.1.Key=x",
	"DeleteDhcpOptions":                              "DhcpOptionsId=x",
	"AssociateDhcpOptions":                           "DhcpOptionsId=x&VpcId=x",
	"DescribeSecurityGroupReferences":                "GroupId.1=x",
	"GetSecurityGroupsForVpc":                        "VpcId=x",
	"CreateManagedPrefixList":                        "AddressFamily=x&MaxEntries=1&PrefixListName=x",
	"ModifyManagedPrefixList":                        "PrefixListId=x",
	"DeleteManagedPrefixList":                        "PrefixListId=x",
	"DescribeManagedPrefixLists":                     "",
	"GetManagedPrefixListEntries":                    "PrefixListId=x",
	"GetManagedPrefixListAssociations":               "PrefixListId=x",
	"RestoreManagedPrefixListVersion":                "CurrentVersion=1&PrefixListId=x&PreviousVersion=1",
	"DescribePrefixLists":                            "",
	"DescribeVpcEndpointServices":                    "",
	"CreateVpcEndpoint":                              "ServiceName=x&VpcId=x",
	"DescribeVpcEndpoints":                           "",
	"ModifyVpcEndpoint":                              "VpcEndpointId=x",
	"DeleteVpcEndpoints":                             "VpcEndpointId.1=x",
	"CreateVpcEndpointServiceConfiguration":          "",
	"DescribeVpcEndpointServiceConfigurations":       "",
	"ModifyVpcEndpointServiceConfiguration":          "ServiceId=x",
	"DeleteVpcEndpointServiceConfigurations":         "ServiceId.1=x",
	"DescribeVpcEndpointServicePermissions":          "ServiceId=x",
	"ModifyVpcEndpointServicePermissions":            "ServiceId=x",
	"DescribeVpcEndpointConnections":                 "",
	"AcceptVpcEndpointConnections":                   "ServiceId=x&VpcEndpointId.1=x",
	"RejectVpcEndpointConnections":                   "ServiceId=x&VpcEndpointId.1=x",
	"CreateFlowLogs":                                 "ResourceId.1=x&ResourceType=VPC",
	"DeleteFlowLogs":                                 "FlowLogId.1=x",
	"DescribeFlowLogs":                               "",
	"CreateTrafficMirrorTarget":                      "",
	"DeleteTrafficMirrorTarget":                      "TrafficMirrorTargetId=x",
	"DescribeTrafficMirrorTargets":                   "",
	"CreateTrafficMirrorFilter":                      "",
	"DeleteTrafficMirrorFilter":                      "TrafficMirrorFilterId=x",
	"DescribeTrafficMirrorFilters":                   "",
	"ModifyTrafficMirrorFilterNetworkServices":       "TrafficMirrorFilterId=x",
	"CreateTrafficMirrorFilterRule":                  "DestinationCidrBlock=x&RuleAction=accept&RuleNumber=1&SourceCidrBlock=x&TrafficDirection=ingress&TrafficMirrorFilterId=x",
	"DeleteTrafficMirrorFilterRule":                  "TrafficMirrorFilterRuleId=x",
	"DescribeTrafficMirrorFilterRules":               "",
	"ModifyTrafficMirrorFilterRule":                  "TrafficMirrorFilterRuleId=x",
	"CreateTrafficMirrorSession":                     "NetworkInterfaceId=x&SessionNumber=1&TrafficMirrorFilterId=x&TrafficMirrorTargetId=x",
	"DeleteTrafficMirrorSession":                     "TrafficMirrorSessionId=x",
	"DescribeTrafficMirrorSessions":                  "",
	"ModifyTrafficMirrorSession":                     "TrafficMirrorSessionId=x",
	"CreateNetworkInsightsPath":                      "ClientToken=x&Protocol=tcp&Source=x",
	"DeleteNetworkInsightsPath":                      "NetworkInsightsPathId=x",
	"DescribeNetworkInsightsPaths":                   "",
	"StartNetworkInsightsAnalysis":                   "ClientToken=x&NetworkInsightsPathId=x",
	"DeleteNetworkInsightsAnalysis":                  "NetworkInsightsAnalysisId=x",
	"DescribeNetworkInsightsAnalyses":                "",
	"CreateTags":                                     "ResourceId.1=x&Tag.1.Key=x",
	"DeleteTags":                                     "ResourceId.1=x",
	"DescribeTags":                                   "",
	"DescribeRegions":                                "",
	"DescribeAvailabilityZones":                      "",
	"CreateInstanceConnectEndpoint":                  "SubnetId=x",
	"DescribeInstanceConnectEndpoints":               "",
	"DeleteInstanceConnectEndpoint":                  "InstanceConnectEndpointId=x",
	"CreateClientVpnEndpoint":                        "Authentication.1.Type=certificate-authentication&ClientCidrBlock=x&ConnectionLogOptions.Enabled=true&ServerCertificateArn=x",
	"DescribeClientVpnEndpoints":                     "",
	"ModifyClientVpnEndpoint":                        "ClientVpnEndpointId=x",
	"DeleteClientVpnEndpoint":                        "ClientVpnEndpointId=x",
	"AssociateClientVpnTargetNetwork":                "ClientVpnEndpointId=x&SubnetId=x",
	"DescribeClientVpnTargetNetworks":                "ClientVpnEndpointId=x",
	"DisassociateClientVpnTargetNetwork":             "AssociationId=x&ClientVpnEndpointId=x",
	"ApplySecurityGroupsToClientVpnTargetNetwork":    "ClientVpnEndpointId=x&SecurityGroupId.1=x&VpcId=x",
	"AuthorizeClientVpnIngress":                      "ClientVpnEndpointId=x&TargetNetworkCidr=x",
	"DescribeClientVpnAuthorizationRules":            "ClientVpnEndpointId=x",
	"RevokeClientVpnIngress":                         "ClientVpnEndpointId=x&TargetNetworkCidr=x",
	"CreateClientVpnRoute":                           "ClientVpnEndpointId=x&DestinationCidrBlock=x&TargetVpcSubnetId=x",
	"DescribeClientVpnRoutes":                        "ClientVpnEndpointId=x",
	"DeleteClientVpnRoute":                           "ClientVpnEndpointId=x&DestinationCidrBlock=x",
	"DescribeClientVpnConnections":                   "ClientVpnEndpointId=x",
	"TerminateClientVpnConnections":                  "ClientVpnEndpointId=x",
	"ExportClientVpnClientConfiguration":             "ClientVpnEndpointId=x",
	"ImportClientVpnClientCertificateRevocationList": "CertificateRevocationList=x&ClientVpnEndpointId=x",
	"ExportClientVpnClientCertificateRevocationList": "ClientVpnEndpointId=x",
	"CreateSubnetCidrReservation":                    "Cidr=x&ReservationType=prefix&SubnetId=x",
	"GetSubnetCidrReservations":                      "SubnetId=x",
	"DeleteSubnetCidrReservation":                    "SubnetCidrReservationId=x",
	"RequestSpotInstances":                           "",
	"DescribeSpotInstanceRequests":                   "",
	"CancelSpotInstanceRequests":                     "SpotInstanceRequestId.1=x",
	"DescribeSpotPriceHistory":                       "",
	"CreateFleet":                                    "LaunchTemplateConfigs.1.LaunchTemplateSpecification.LaunchTemplateId=x&TargetCapacitySpecification.TotalTargetCapacity=1",
	"DescribeFleets":                                 "",
	"DescribeFleetInstances":                         "FleetId=x",
	"RequestSpotFleet":                               "SpotFleetRequestConfig.IamFleetRole=x&SpotFleetRequestConfig.TargetCapacity=1",
	"ModifySpotFleetRequest":                         "SpotFleetRequestId=x",
	"CancelSpotFleetRequests":                        "SpotFleetRequestId.1=x&TerminateInstances=true",
	"DescribeSpotFleetRequests":                      "",
	"DescribeSpotFleetInstances":                     "SpotFleetRequestId=x",
	"ModifyFleet":                                    "FleetId=x",
	"DeleteFleets":                                   "FleetId.1=x&TerminateInstances=true",
}
