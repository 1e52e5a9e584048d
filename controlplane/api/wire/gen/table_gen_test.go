// Code generated from gen/models and gen/members/ec2.txt; DO NOT EDIT.

package gen_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, gen.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, gen.Service, table) }

var table = wiretest.Table{
	"RunInstances": func() (query.Decodable, protocol.Output) { return new(gen.RunInstancesRequest), new(gen.Reservation) },
	"DescribeInstances": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeInstancesRequest), new(gen.DescribeInstancesResult)
	},
	"DescribeInstanceStatus": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeInstanceStatusRequest), new(gen.DescribeInstanceStatusResult)
	},
	"StartInstances": func() (query.Decodable, protocol.Output) {
		return new(gen.StartInstancesRequest), new(gen.StartInstancesResult)
	},
	"StopInstances": func() (query.Decodable, protocol.Output) {
		return new(gen.StopInstancesRequest), new(gen.StopInstancesResult)
	},
	"RebootInstances": func() (query.Decodable, protocol.Output) {
		return new(gen.RebootInstancesRequest), new(gen.RebootInstancesResult)
	},
	"TerminateInstances": func() (query.Decodable, protocol.Output) {
		return new(gen.TerminateInstancesRequest), new(gen.TerminateInstancesResult)
	},
	"GetConsoleOutput": func() (query.Decodable, protocol.Output) {
		return new(gen.GetConsoleOutputRequest), new(gen.GetConsoleOutputResult)
	},
	"GetConsoleScreenshot": func() (query.Decodable, protocol.Output) {
		return new(gen.GetConsoleScreenshotRequest), new(gen.GetConsoleScreenshotResult)
	},
	"DescribeInstanceAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeInstanceAttributeRequest), new(gen.InstanceAttribute)
	},
	"ModifyInstanceAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyInstanceAttributeRequest), new(gen.ModifyInstanceAttributeResult)
	},
	"ResetInstanceAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ResetInstanceAttributeRequest), new(gen.ResetInstanceAttributeResult)
	},
	"ModifyInstanceMetadataOptions": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyInstanceMetadataOptionsRequest), new(gen.ModifyInstanceMetadataOptionsResult)
	},
	"GetInstanceMetadataDefaults": func() (query.Decodable, protocol.Output) {
		return new(gen.GetInstanceMetadataDefaultsRequest), new(gen.GetInstanceMetadataDefaultsResult)
	},
	"ModifyInstanceMetadataDefaults": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyInstanceMetadataDefaultsRequest), new(gen.ModifyInstanceMetadataDefaultsResult)
	},
	"GetSerialConsoleAccessStatus": func() (query.Decodable, protocol.Output) {
		return new(gen.GetSerialConsoleAccessStatusRequest), new(gen.GetSerialConsoleAccessStatusResult)
	},
	"EnableSerialConsoleAccess": func() (query.Decodable, protocol.Output) {
		return new(gen.EnableSerialConsoleAccessRequest), new(gen.EnableSerialConsoleAccessResult)
	},
	"DisableSerialConsoleAccess": func() (query.Decodable, protocol.Output) {
		return new(gen.DisableSerialConsoleAccessRequest), new(gen.DisableSerialConsoleAccessResult)
	},
	"GetInstanceTypesFromInstanceRequirements": func() (query.Decodable, protocol.Output) {
		return new(gen.GetInstanceTypesFromInstanceRequirementsRequest), new(gen.GetInstanceTypesFromInstanceRequirementsResult)
	},
	"DescribeInstanceTopology": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeInstanceTopologyRequest), new(gen.DescribeInstanceTopologyResult)
	},
	"ModifyPrivateDnsNameOptions": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyPrivateDnsNameOptionsRequest), new(gen.ModifyPrivateDnsNameOptionsResult)
	},
	"ModifyInstanceMaintenanceOptions": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyInstanceMaintenanceOptionsRequest), new(gen.ModifyInstanceMaintenanceOptionsResult)
	},
	"ModifyInstanceCreditSpecification": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyInstanceCreditSpecificationRequest), new(gen.ModifyInstanceCreditSpecificationResult)
	},
	"ModifyInstanceCpuOptions": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyInstanceCpuOptionsRequest), new(gen.ModifyInstanceCpuOptionsResult)
	},
	"DescribeInstanceTypes": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeInstanceTypesRequest), new(gen.DescribeInstanceTypesResult)
	},
	"DescribeInstanceTypeOfferings": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeInstanceTypeOfferingsRequest), new(gen.DescribeInstanceTypeOfferingsResult)
	},
	"DescribeInstanceCreditSpecifications": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeInstanceCreditSpecificationsRequest), new(gen.DescribeInstanceCreditSpecificationsResult)
	},
	"GetInstanceUefiData": func() (query.Decodable, protocol.Output) {
		return new(gen.GetInstanceUefiDataRequest), new(gen.GetInstanceUefiDataResult)
	},
	"MonitorInstances": func() (query.Decodable, protocol.Output) {
		return new(gen.MonitorInstancesRequest), new(gen.MonitorInstancesResult)
	},
	"UnmonitorInstances": func() (query.Decodable, protocol.Output) {
		return new(gen.UnmonitorInstancesRequest), new(gen.UnmonitorInstancesResult)
	},
	"GetPasswordData": func() (query.Decodable, protocol.Output) {
		return new(gen.GetPasswordDataRequest), new(gen.GetPasswordDataResult)
	},
	"GetEbsEncryptionByDefault": func() (query.Decodable, protocol.Output) {
		return new(gen.GetEbsEncryptionByDefaultRequest), new(gen.GetEbsEncryptionByDefaultResult)
	},
	"EnableEbsEncryptionByDefault": func() (query.Decodable, protocol.Output) {
		return new(gen.EnableEbsEncryptionByDefaultRequest), new(gen.EnableEbsEncryptionByDefaultResult)
	},
	"DisableEbsEncryptionByDefault": func() (query.Decodable, protocol.Output) {
		return new(gen.DisableEbsEncryptionByDefaultRequest), new(gen.DisableEbsEncryptionByDefaultResult)
	},
	"GetEbsDefaultKmsKeyId": func() (query.Decodable, protocol.Output) {
		return new(gen.GetEbsDefaultKmsKeyIdRequest), new(gen.GetEbsDefaultKmsKeyIdResult)
	},
	"ModifyEbsDefaultKmsKeyId": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyEbsDefaultKmsKeyIdRequest), new(gen.ModifyEbsDefaultKmsKeyIdResult)
	},
	"ResetEbsDefaultKmsKeyId": func() (query.Decodable, protocol.Output) {
		return new(gen.ResetEbsDefaultKmsKeyIdRequest), new(gen.ResetEbsDefaultKmsKeyIdResult)
	},
	"AssociateIamInstanceProfile": func() (query.Decodable, protocol.Output) {
		return new(gen.AssociateIamInstanceProfileRequest), new(gen.AssociateIamInstanceProfileResult)
	},
	"DescribeIamInstanceProfileAssociations": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeIamInstanceProfileAssociationsRequest), new(gen.DescribeIamInstanceProfileAssociationsResult)
	},
	"DisassociateIamInstanceProfile": func() (query.Decodable, protocol.Output) {
		return new(gen.DisassociateIamInstanceProfileRequest), new(gen.DisassociateIamInstanceProfileResult)
	},
	"ReplaceIamInstanceProfileAssociation": func() (query.Decodable, protocol.Output) {
		return new(gen.ReplaceIamInstanceProfileAssociationRequest), new(gen.ReplaceIamInstanceProfileAssociationResult)
	},
	"CreateLaunchTemplate": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateLaunchTemplateRequest), new(gen.CreateLaunchTemplateResult)
	},
	"CreateLaunchTemplateVersion": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateLaunchTemplateVersionRequest), new(gen.CreateLaunchTemplateVersionResult)
	},
	"DescribeLaunchTemplates": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeLaunchTemplatesRequest), new(gen.DescribeLaunchTemplatesResult)
	},
	"DescribeLaunchTemplateVersions": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeLaunchTemplateVersionsRequest), new(gen.DescribeLaunchTemplateVersionsResult)
	},
	"ModifyLaunchTemplate": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyLaunchTemplateRequest), new(gen.ModifyLaunchTemplateResult)
	},
	"DeleteLaunchTemplate": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteLaunchTemplateRequest), new(gen.DeleteLaunchTemplateResult)
	},
	"DeleteLaunchTemplateVersions": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteLaunchTemplateVersionsRequest), new(gen.DeleteLaunchTemplateVersionsResult)
	},
	"GetLaunchTemplateData": func() (query.Decodable, protocol.Output) {
		return new(gen.GetLaunchTemplateDataRequest), new(gen.GetLaunchTemplateDataResult)
	},
	"DescribeImages": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeImagesRequest), new(gen.DescribeImagesResult)
	},
	"DeregisterImage": func() (query.Decodable, protocol.Output) {
		return new(gen.DeregisterImageRequest), new(gen.DeregisterImageResult)
	},
	"DescribeImageAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeImageAttributeRequest), new(gen.ImageAttribute)
	},
	"ModifyImageAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyImageAttributeRequest), new(gen.ModifyImageAttributeResult)
	},
	"RegisterImage": func() (query.Decodable, protocol.Output) {
		return new(gen.RegisterImageRequest), new(gen.RegisterImageResult)
	},
	"CreateImage": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateImageRequest), new(gen.CreateImageResult)
	},
	"CopyImage": func() (query.Decodable, protocol.Output) { return new(gen.CopyImageRequest), new(gen.CopyImageResult) },
	"EnableImage": func() (query.Decodable, protocol.Output) {
		return new(gen.EnableImageRequest), new(gen.EnableImageResult)
	},
	"DisableImage": func() (query.Decodable, protocol.Output) {
		return new(gen.DisableImageRequest), new(gen.DisableImageResult)
	},
	"EnableImageDeprecation": func() (query.Decodable, protocol.Output) {
		return new(gen.EnableImageDeprecationRequest), new(gen.EnableImageDeprecationResult)
	},
	"DisableImageDeprecation": func() (query.Decodable, protocol.Output) {
		return new(gen.DisableImageDeprecationRequest), new(gen.DisableImageDeprecationResult)
	},
	"EnableAllowedImagesSettings": func() (query.Decodable, protocol.Output) {
		return new(gen.EnableAllowedImagesSettingsRequest), new(gen.EnableAllowedImagesSettingsResult)
	},
	"DisableAllowedImagesSettings": func() (query.Decodable, protocol.Output) {
		return new(gen.DisableAllowedImagesSettingsRequest), new(gen.DisableAllowedImagesSettingsResult)
	},
	"GetAllowedImagesSettings": func() (query.Decodable, protocol.Output) {
		return new(gen.GetAllowedImagesSettingsRequest), new(gen.GetAllowedImagesSettingsResult)
	},
	"ReplaceImageCriteriaInAllowedImagesSettings": func() (query.Decodable, protocol.Output) {
		return new(gen.ReplaceImageCriteriaInAllowedImagesSettingsRequest), new(gen.ReplaceImageCriteriaInAllowedImagesSettingsResult)
	},
	"EnableFastLaunch": func() (query.Decodable, protocol.Output) {
		return new(gen.EnableFastLaunchRequest), new(gen.EnableFastLaunchResult)
	},
	"DisableFastLaunch": func() (query.Decodable, protocol.Output) {
		return new(gen.DisableFastLaunchRequest), new(gen.DisableFastLaunchResult)
	},
	"DescribeFastLaunchImages": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeFastLaunchImagesRequest), new(gen.DescribeFastLaunchImagesResult)
	},
	"EnableImageDeregistrationProtection": func() (query.Decodable, protocol.Output) {
		return new(gen.EnableImageDeregistrationProtectionRequest), new(gen.EnableImageDeregistrationProtectionResult)
	},
	"DisableImageDeregistrationProtection": func() (query.Decodable, protocol.Output) {
		return new(gen.DisableImageDeregistrationProtectionRequest), new(gen.DisableImageDeregistrationProtectionResult)
	},
	"ImportImage": func() (query.Decodable, protocol.Output) {
		return new(gen.ImportImageRequest), new(gen.ImportImageResult)
	},
	"DescribeImportImageTasks": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeImportImageTasksRequest), new(gen.DescribeImportImageTasksResult)
	},
	"ImportSnapshot": func() (query.Decodable, protocol.Output) {
		return new(gen.ImportSnapshotRequest), new(gen.ImportSnapshotResult)
	},
	"DescribeImportSnapshotTasks": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeImportSnapshotTasksRequest), new(gen.DescribeImportSnapshotTasksResult)
	},
	"CancelImportTask": func() (query.Decodable, protocol.Output) {
		return new(gen.CancelImportTaskRequest), new(gen.CancelImportTaskResult)
	},
	"ExportImage": func() (query.Decodable, protocol.Output) {
		return new(gen.ExportImageRequest), new(gen.ExportImageResult)
	},
	"DescribeExportImageTasks": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeExportImageTasksRequest), new(gen.DescribeExportImageTasksResult)
	},
	"CancelExportTask": func() (query.Decodable, protocol.Output) {
		return new(gen.CancelExportTaskRequest), new(gen.CancelExportTaskResult)
	},
	"CreateSnapshot": func() (query.Decodable, protocol.Output) { return new(gen.CreateSnapshotRequest), new(gen.Snapshot) },
	"CreateSnapshots": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateSnapshotsRequest), new(gen.CreateSnapshotsResult)
	},
	"CopySnapshot": func() (query.Decodable, protocol.Output) {
		return new(gen.CopySnapshotRequest), new(gen.CopySnapshotResult)
	},
	"DeleteSnapshot": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteSnapshotRequest), new(gen.DeleteSnapshotResult)
	},
	"DescribeSnapshots": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeSnapshotsRequest), new(gen.DescribeSnapshotsResult)
	},
	"ModifySnapshotAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifySnapshotAttributeRequest), new(gen.ModifySnapshotAttributeResult)
	},
	"DescribeSnapshotAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeSnapshotAttributeRequest), new(gen.DescribeSnapshotAttributeResult)
	},
	"ResetSnapshotAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ResetSnapshotAttributeRequest), new(gen.ResetSnapshotAttributeResult)
	},
	"EnableSnapshotBlockPublicAccess": func() (query.Decodable, protocol.Output) {
		return new(gen.EnableSnapshotBlockPublicAccessRequest), new(gen.EnableSnapshotBlockPublicAccessResult)
	},
	"DisableSnapshotBlockPublicAccess": func() (query.Decodable, protocol.Output) {
		return new(gen.DisableSnapshotBlockPublicAccessRequest), new(gen.DisableSnapshotBlockPublicAccessResult)
	},
	"GetSnapshotBlockPublicAccessState": func() (query.Decodable, protocol.Output) {
		return new(gen.GetSnapshotBlockPublicAccessStateRequest), new(gen.GetSnapshotBlockPublicAccessStateResult)
	},
	"LockSnapshot": func() (query.Decodable, protocol.Output) {
		return new(gen.LockSnapshotRequest), new(gen.LockSnapshotResult)
	},
	"UnlockSnapshot": func() (query.Decodable, protocol.Output) {
		return new(gen.UnlockSnapshotRequest), new(gen.UnlockSnapshotResult)
	},
	"DescribeLockedSnapshots": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeLockedSnapshotsRequest), new(gen.DescribeLockedSnapshotsResult)
	},
	"ModifySnapshotTier": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifySnapshotTierRequest), new(gen.ModifySnapshotTierResult)
	},
	"DescribeSnapshotTierStatus": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeSnapshotTierStatusRequest), new(gen.DescribeSnapshotTierStatusResult)
	},
	"RestoreSnapshotTier": func() (query.Decodable, protocol.Output) {
		return new(gen.RestoreSnapshotTierRequest), new(gen.RestoreSnapshotTierResult)
	},
	"EnableFastSnapshotRestores": func() (query.Decodable, protocol.Output) {
		return new(gen.EnableFastSnapshotRestoresRequest), new(gen.EnableFastSnapshotRestoresResult)
	},
	"DisableFastSnapshotRestores": func() (query.Decodable, protocol.Output) {
		return new(gen.DisableFastSnapshotRestoresRequest), new(gen.DisableFastSnapshotRestoresResult)
	},
	"DescribeFastSnapshotRestores": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeFastSnapshotRestoresRequest), new(gen.DescribeFastSnapshotRestoresResult)
	},
	"ListSnapshotsInRecycleBin": func() (query.Decodable, protocol.Output) {
		return new(gen.ListSnapshotsInRecycleBinRequest), new(gen.ListSnapshotsInRecycleBinResult)
	},
	"RestoreSnapshotFromRecycleBin": func() (query.Decodable, protocol.Output) {
		return new(gen.RestoreSnapshotFromRecycleBinRequest), new(gen.RestoreSnapshotFromRecycleBinResult)
	},
	"ListVolumesInRecycleBin": func() (query.Decodable, protocol.Output) {
		return new(gen.ListVolumesInRecycleBinRequest), new(gen.ListVolumesInRecycleBinResult)
	},
	"RestoreVolumeFromRecycleBin": func() (query.Decodable, protocol.Output) {
		return new(gen.RestoreVolumeFromRecycleBinRequest), new(gen.RestoreVolumeFromRecycleBinResult)
	},
	"ListImagesInRecycleBin": func() (query.Decodable, protocol.Output) {
		return new(gen.ListImagesInRecycleBinRequest), new(gen.ListImagesInRecycleBinResult)
	},
	"RestoreImageFromRecycleBin": func() (query.Decodable, protocol.Output) {
		return new(gen.RestoreImageFromRecycleBinRequest), new(gen.RestoreImageFromRecycleBinResult)
	},
	"CreateKeyPair": func() (query.Decodable, protocol.Output) { return new(gen.CreateKeyPairRequest), new(gen.KeyPair) },
	"ImportKeyPair": func() (query.Decodable, protocol.Output) {
		return new(gen.ImportKeyPairRequest), new(gen.ImportKeyPairResult)
	},
	"DescribeKeyPairs": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeKeyPairsRequest), new(gen.DescribeKeyPairsResult)
	},
	"DeleteKeyPair": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteKeyPairRequest), new(gen.DeleteKeyPairResult)
	},
	"DescribeVpcs": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpcsRequest), new(gen.DescribeVpcsResult)
	},
	"DescribeVpcAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpcAttributeRequest), new(gen.DescribeVpcAttributeResult)
	},
	"DescribeSubnets": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeSubnetsRequest), new(gen.DescribeSubnetsResult)
	},
	"DescribeRouteTables": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeRouteTablesRequest), new(gen.DescribeRouteTablesResult)
	},
	"DescribeInternetGateways": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeInternetGatewaysRequest), new(gen.DescribeInternetGatewaysResult)
	},
	"DescribeNetworkInterfaces": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeNetworkInterfacesRequest), new(gen.DescribeNetworkInterfacesResult)
	},
	"DescribeNetworkAcls": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeNetworkAclsRequest), new(gen.DescribeNetworkAclsResult)
	},
	"DescribeDhcpOptions": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeDhcpOptionsRequest), new(gen.DescribeDhcpOptionsResult)
	},
	"DescribeAddresses": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeAddressesRequest), new(gen.DescribeAddressesResult)
	},
	"DescribeAddressesAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeAddressesAttributeRequest), new(gen.DescribeAddressesAttributeResult)
	},
	"DescribeVolumes": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVolumesRequest), new(gen.DescribeVolumesResult)
	},
	"CreateVolume": func() (query.Decodable, protocol.Output) { return new(gen.CreateVolumeRequest), new(gen.Volume) },
	"DeleteVolume": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteVolumeRequest), new(gen.DeleteVolumeResult)
	},
	"AttachVolume": func() (query.Decodable, protocol.Output) {
		return new(gen.AttachVolumeRequest), new(gen.VolumeAttachment)
	},
	"DetachVolume": func() (query.Decodable, protocol.Output) {
		return new(gen.DetachVolumeRequest), new(gen.VolumeAttachment)
	},
	"DescribeVolumeStatus": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVolumeStatusRequest), new(gen.DescribeVolumeStatusResult)
	},
	"DescribeVolumeAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVolumeAttributeRequest), new(gen.DescribeVolumeAttributeResult)
	},
	"ModifyVolumeAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyVolumeAttributeRequest), new(gen.ModifyVolumeAttributeResult)
	},
	"EnableVolumeIO": func() (query.Decodable, protocol.Output) {
		return new(gen.EnableVolumeIORequest), new(gen.EnableVolumeIOResult)
	},
	"ModifyVolume": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyVolumeRequest), new(gen.ModifyVolumeResult)
	},
	"DescribeVolumesModifications": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVolumesModificationsRequest), new(gen.DescribeVolumesModificationsResult)
	},
	"CreateReplaceRootVolumeTask": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateReplaceRootVolumeTaskRequest), new(gen.CreateReplaceRootVolumeTaskResult)
	},
	"DescribeReplaceRootVolumeTasks": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeReplaceRootVolumeTasksRequest), new(gen.DescribeReplaceRootVolumeTasksResult)
	},
	"DescribeAccountAttributes": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeAccountAttributesRequest), new(gen.DescribeAccountAttributesResult)
	},
	"CreateVpc": func() (query.Decodable, protocol.Output) { return new(gen.CreateVpcRequest), new(gen.CreateVpcResult) },
	"DeleteVpc": func() (query.Decodable, protocol.Output) { return new(gen.DeleteVpcRequest), new(gen.DeleteVpcResult) },
	"ModifyVpcAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyVpcAttributeRequest), new(gen.ModifyVpcAttributeResult)
	},
	"ModifyVpcTenancy": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyVpcTenancyRequest), new(gen.ModifyVpcTenancyResult)
	},
	"AssociateVpcCidrBlock": func() (query.Decodable, protocol.Output) {
		return new(gen.AssociateVpcCidrBlockRequest), new(gen.AssociateVpcCidrBlockResult)
	},
	"DisassociateVpcCidrBlock": func() (query.Decodable, protocol.Output) {
		return new(gen.DisassociateVpcCidrBlockRequest), new(gen.DisassociateVpcCidrBlockResult)
	},
	"CreateDefaultVpc": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateDefaultVpcRequest), new(gen.CreateDefaultVpcResult)
	},
	"CreateDefaultSubnet": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateDefaultSubnetRequest), new(gen.CreateDefaultSubnetResult)
	},
	"CreateSubnet": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateSubnetRequest), new(gen.CreateSubnetResult)
	},
	"DeleteSubnet": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteSubnetRequest), new(gen.DeleteSubnetResult)
	},
	"ModifySubnetAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifySubnetAttributeRequest), new(gen.ModifySubnetAttributeResult)
	},
	"AssociateSubnetCidrBlock": func() (query.Decodable, protocol.Output) {
		return new(gen.AssociateSubnetCidrBlockRequest), new(gen.AssociateSubnetCidrBlockResult)
	},
	"DisassociateSubnetCidrBlock": func() (query.Decodable, protocol.Output) {
		return new(gen.DisassociateSubnetCidrBlockRequest), new(gen.DisassociateSubnetCidrBlockResult)
	},
	"DescribeIpv6Pools": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeIpv6PoolsRequest), new(gen.DescribeIpv6PoolsResult)
	},
	"GetAssociatedIpv6PoolCidrs": func() (query.Decodable, protocol.Output) {
		return new(gen.GetAssociatedIpv6PoolCidrsRequest), new(gen.GetAssociatedIpv6PoolCidrsResult)
	},
	"CreateRouteTable": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateRouteTableRequest), new(gen.CreateRouteTableResult)
	},
	"DeleteRouteTable": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteRouteTableRequest), new(gen.DeleteRouteTableResult)
	},
	"AssociateRouteTable": func() (query.Decodable, protocol.Output) {
		return new(gen.AssociateRouteTableRequest), new(gen.AssociateRouteTableResult)
	},
	"DisassociateRouteTable": func() (query.Decodable, protocol.Output) {
		return new(gen.DisassociateRouteTableRequest), new(gen.DisassociateRouteTableResult)
	},
	"ReplaceRouteTableAssociation": func() (query.Decodable, protocol.Output) {
		return new(gen.ReplaceRouteTableAssociationRequest), new(gen.ReplaceRouteTableAssociationResult)
	},
	"CreateRoute": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateRouteRequest), new(gen.CreateRouteResult)
	},
	"ReplaceRoute": func() (query.Decodable, protocol.Output) {
		return new(gen.ReplaceRouteRequest), new(gen.ReplaceRouteResult)
	},
	"DeleteRoute": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteRouteRequest), new(gen.DeleteRouteResult)
	},
	"CreateInternetGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateInternetGatewayRequest), new(gen.CreateInternetGatewayResult)
	},
	"AttachInternetGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.AttachInternetGatewayRequest), new(gen.AttachInternetGatewayResult)
	},
	"DetachInternetGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.DetachInternetGatewayRequest), new(gen.DetachInternetGatewayResult)
	},
	"DeleteInternetGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteInternetGatewayRequest), new(gen.DeleteInternetGatewayResult)
	},
	"CreateEgressOnlyInternetGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateEgressOnlyInternetGatewayRequest), new(gen.CreateEgressOnlyInternetGatewayResult)
	},
	"DescribeEgressOnlyInternetGateways": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeEgressOnlyInternetGatewaysRequest), new(gen.DescribeEgressOnlyInternetGatewaysResult)
	},
	"DeleteEgressOnlyInternetGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteEgressOnlyInternetGatewayRequest), new(gen.DeleteEgressOnlyInternetGatewayResult)
	},
	"DescribeLocalGateways": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeLocalGatewaysRequest), new(gen.DescribeLocalGatewaysResult)
	},
	"CreateVpnGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateVpnGatewayRequest), new(gen.CreateVpnGatewayResult)
	},
	"DescribeVpnGateways": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpnGatewaysRequest), new(gen.DescribeVpnGatewaysResult)
	},
	"AttachVpnGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.AttachVpnGatewayRequest), new(gen.AttachVpnGatewayResult)
	},
	"DetachVpnGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.DetachVpnGatewayRequest), new(gen.DetachVpnGatewayResult)
	},
	"DeleteVpnGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteVpnGatewayRequest), new(gen.DeleteVpnGatewayResult)
	},
	"EnableVgwRoutePropagation": func() (query.Decodable, protocol.Output) {
		return new(gen.EnableVgwRoutePropagationRequest), new(gen.EnableVgwRoutePropagationResult)
	},
	"DisableVgwRoutePropagation": func() (query.Decodable, protocol.Output) {
		return new(gen.DisableVgwRoutePropagationRequest), new(gen.DisableVgwRoutePropagationResult)
	},
	"CreateCustomerGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateCustomerGatewayRequest), new(gen.CreateCustomerGatewayResult)
	},
	"DescribeCustomerGateways": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeCustomerGatewaysRequest), new(gen.DescribeCustomerGatewaysResult)
	},
	"DeleteCustomerGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteCustomerGatewayRequest), new(gen.DeleteCustomerGatewayResult)
	},
	"DescribeVpnConnections": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpnConnectionsRequest), new(gen.DescribeVpnConnectionsResult)
	},
	"DescribeVpcBlockPublicAccessOptions": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpcBlockPublicAccessOptionsRequest), new(gen.DescribeVpcBlockPublicAccessOptionsResult)
	},
	"ModifyVpcBlockPublicAccessOptions": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyVpcBlockPublicAccessOptionsRequest), new(gen.ModifyVpcBlockPublicAccessOptionsResult)
	},
	"CreateVpcBlockPublicAccessExclusion": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateVpcBlockPublicAccessExclusionRequest), new(gen.CreateVpcBlockPublicAccessExclusionResult)
	},
	"DescribeVpcBlockPublicAccessExclusions": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpcBlockPublicAccessExclusionsRequest), new(gen.DescribeVpcBlockPublicAccessExclusionsResult)
	},
	"ModifyVpcBlockPublicAccessExclusion": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyVpcBlockPublicAccessExclusionRequest), new(gen.ModifyVpcBlockPublicAccessExclusionResult)
	},
	"DeleteVpcBlockPublicAccessExclusion": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteVpcBlockPublicAccessExclusionRequest), new(gen.DeleteVpcBlockPublicAccessExclusionResult)
	},
	"CreateNatGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateNatGatewayRequest), new(gen.CreateNatGatewayResult)
	},
	"DeleteNatGateway": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteNatGatewayRequest), new(gen.DeleteNatGatewayResult)
	},
	"DescribeNatGateways": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeNatGatewaysRequest), new(gen.DescribeNatGatewaysResult)
	},
	"AllocateAddress": func() (query.Decodable, protocol.Output) {
		return new(gen.AllocateAddressRequest), new(gen.AllocateAddressResult)
	},
	"AssociateAddress": func() (query.Decodable, protocol.Output) {
		return new(gen.AssociateAddressRequest), new(gen.AssociateAddressResult)
	},
	"DisassociateAddress": func() (query.Decodable, protocol.Output) {
		return new(gen.DisassociateAddressRequest), new(gen.DisassociateAddressResult)
	},
	"ReleaseAddress": func() (query.Decodable, protocol.Output) {
		return new(gen.ReleaseAddressRequest), new(gen.ReleaseAddressResult)
	},
	"ModifyAddressAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyAddressAttributeRequest), new(gen.ModifyAddressAttributeResult)
	},
	"ResetAddressAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ResetAddressAttributeRequest), new(gen.ResetAddressAttributeResult)
	},
	"CreateVpcPeeringConnection": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateVpcPeeringConnectionRequest), new(gen.CreateVpcPeeringConnectionResult)
	},
	"AcceptVpcPeeringConnection": func() (query.Decodable, protocol.Output) {
		return new(gen.AcceptVpcPeeringConnectionRequest), new(gen.AcceptVpcPeeringConnectionResult)
	},
	"RejectVpcPeeringConnection": func() (query.Decodable, protocol.Output) {
		return new(gen.RejectVpcPeeringConnectionRequest), new(gen.RejectVpcPeeringConnectionResult)
	},
	"DeleteVpcPeeringConnection": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteVpcPeeringConnectionRequest), new(gen.DeleteVpcPeeringConnectionResult)
	},
	"DescribeVpcPeeringConnections": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpcPeeringConnectionsRequest), new(gen.DescribeVpcPeeringConnectionsResult)
	},
	"ModifyVpcPeeringConnectionOptions": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyVpcPeeringConnectionOptionsRequest), new(gen.ModifyVpcPeeringConnectionOptionsResult)
	},
	"DescribeStaleSecurityGroups": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeStaleSecurityGroupsRequest), new(gen.DescribeStaleSecurityGroupsResult)
	},
	"AllocateHosts": func() (query.Decodable, protocol.Output) {
		return new(gen.AllocateHostsRequest), new(gen.AllocateHostsResult)
	},
	"ReleaseHosts": func() (query.Decodable, protocol.Output) {
		return new(gen.ReleaseHostsRequest), new(gen.ReleaseHostsResult)
	},
	"DescribeHosts": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeHostsRequest), new(gen.DescribeHostsResult)
	},
	"ModifyHosts": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyHostsRequest), new(gen.ModifyHostsResult)
	},
	"ModifyInstancePlacement": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyInstancePlacementRequest), new(gen.ModifyInstancePlacementResult)
	},
	"CreatePlacementGroup": func() (query.Decodable, protocol.Output) {
		return new(gen.CreatePlacementGroupRequest), new(gen.CreatePlacementGroupResult)
	},
	"DeletePlacementGroup": func() (query.Decodable, protocol.Output) {
		return new(gen.DeletePlacementGroupRequest), new(gen.DeletePlacementGroupResult)
	},
	"DescribePlacementGroups": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribePlacementGroupsRequest), new(gen.DescribePlacementGroupsResult)
	},
	"DescribeReservedInstancesOfferings": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeReservedInstancesOfferingsRequest), new(gen.DescribeReservedInstancesOfferingsResult)
	},
	"PurchaseReservedInstancesOffering": func() (query.Decodable, protocol.Output) {
		return new(gen.PurchaseReservedInstancesOfferingRequest), new(gen.PurchaseReservedInstancesOfferingResult)
	},
	"DescribeReservedInstances": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeReservedInstancesRequest), new(gen.DescribeReservedInstancesResult)
	},
	"CreateCapacityReservation": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateCapacityReservationRequest), new(gen.CreateCapacityReservationResult)
	},
	"DescribeCapacityReservations": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeCapacityReservationsRequest), new(gen.DescribeCapacityReservationsResult)
	},
	"GetCapacityReservationUsage": func() (query.Decodable, protocol.Output) {
		return new(gen.GetCapacityReservationUsageRequest), new(gen.GetCapacityReservationUsageResult)
	},
	"ModifyCapacityReservation": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyCapacityReservationRequest), new(gen.ModifyCapacityReservationResult)
	},
	"CancelCapacityReservation": func() (query.Decodable, protocol.Output) {
		return new(gen.CancelCapacityReservationRequest), new(gen.CancelCapacityReservationResult)
	},
	"ModifyInstanceCapacityReservationAttributes": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyInstanceCapacityReservationAttributesRequest), new(gen.ModifyInstanceCapacityReservationAttributesResult)
	},
	"CreateSecurityGroup": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateSecurityGroupRequest), new(gen.CreateSecurityGroupResult)
	},
	"DescribeSecurityGroups": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeSecurityGroupsRequest), new(gen.DescribeSecurityGroupsResult)
	},
	"DeleteSecurityGroup": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteSecurityGroupRequest), new(gen.DeleteSecurityGroupResult)
	},
	"AuthorizeSecurityGroupIngress": func() (query.Decodable, protocol.Output) {
		return new(gen.AuthorizeSecurityGroupIngressRequest), new(gen.AuthorizeSecurityGroupIngressResult)
	},
	"AuthorizeSecurityGroupEgress": func() (query.Decodable, protocol.Output) {
		return new(gen.AuthorizeSecurityGroupEgressRequest), new(gen.AuthorizeSecurityGroupEgressResult)
	},
	"RevokeSecurityGroupIngress": func() (query.Decodable, protocol.Output) {
		return new(gen.RevokeSecurityGroupIngressRequest), new(gen.RevokeSecurityGroupIngressResult)
	},
	"RevokeSecurityGroupEgress": func() (query.Decodable, protocol.Output) {
		return new(gen.RevokeSecurityGroupEgressRequest), new(gen.RevokeSecurityGroupEgressResult)
	},
	"DescribeSecurityGroupRules": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeSecurityGroupRulesRequest), new(gen.DescribeSecurityGroupRulesResult)
	},
	"ModifySecurityGroupRules": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifySecurityGroupRulesRequest), new(gen.ModifySecurityGroupRulesResult)
	},
	"UpdateSecurityGroupRuleDescriptionsIngress": func() (query.Decodable, protocol.Output) {
		return new(gen.UpdateSecurityGroupRuleDescriptionsIngressRequest), new(gen.UpdateSecurityGroupRuleDescriptionsIngressResult)
	},
	"UpdateSecurityGroupRuleDescriptionsEgress": func() (query.Decodable, protocol.Output) {
		return new(gen.UpdateSecurityGroupRuleDescriptionsEgressRequest), new(gen.UpdateSecurityGroupRuleDescriptionsEgressResult)
	},
	"CreateNetworkInterface": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateNetworkInterfaceRequest), new(gen.CreateNetworkInterfaceResult)
	},
	"AttachNetworkInterface": func() (query.Decodable, protocol.Output) {
		return new(gen.AttachNetworkInterfaceRequest), new(gen.AttachNetworkInterfaceResult)
	},
	"DetachNetworkInterface": func() (query.Decodable, protocol.Output) {
		return new(gen.DetachNetworkInterfaceRequest), new(gen.DetachNetworkInterfaceResult)
	},
	"DeleteNetworkInterface": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteNetworkInterfaceRequest), new(gen.DeleteNetworkInterfaceResult)
	},
	"ModifyNetworkInterfaceAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyNetworkInterfaceAttributeRequest), new(gen.ModifyNetworkInterfaceAttributeResult)
	},
	"DescribeNetworkInterfaceAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeNetworkInterfaceAttributeRequest), new(gen.DescribeNetworkInterfaceAttributeResult)
	},
	"ResetNetworkInterfaceAttribute": func() (query.Decodable, protocol.Output) {
		return new(gen.ResetNetworkInterfaceAttributeRequest), new(gen.ResetNetworkInterfaceAttributeResult)
	},
	"AssignPrivateIpAddresses": func() (query.Decodable, protocol.Output) {
		return new(gen.AssignPrivateIpAddressesRequest), new(gen.AssignPrivateIpAddressesResult)
	},
	"UnassignPrivateIpAddresses": func() (query.Decodable, protocol.Output) {
		return new(gen.UnassignPrivateIpAddressesRequest), new(gen.UnassignPrivateIpAddressesResult)
	},
	"AssignIpv6Addresses": func() (query.Decodable, protocol.Output) {
		return new(gen.AssignIpv6AddressesRequest), new(gen.AssignIpv6AddressesResult)
	},
	"UnassignIpv6Addresses": func() (query.Decodable, protocol.Output) {
		return new(gen.UnassignIpv6AddressesRequest), new(gen.UnassignIpv6AddressesResult)
	},
	"CreateNetworkAcl": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateNetworkAclRequest), new(gen.CreateNetworkAclResult)
	},
	"DeleteNetworkAcl": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteNetworkAclRequest), new(gen.DeleteNetworkAclResult)
	},
	"CreateNetworkAclEntry": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateNetworkAclEntryRequest), new(gen.CreateNetworkAclEntryResult)
	},
	"ReplaceNetworkAclEntry": func() (query.Decodable, protocol.Output) {
		return new(gen.ReplaceNetworkAclEntryRequest), new(gen.ReplaceNetworkAclEntryResult)
	},
	"DeleteNetworkAclEntry": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteNetworkAclEntryRequest), new(gen.DeleteNetworkAclEntryResult)
	},
	"ReplaceNetworkAclAssociation": func() (query.Decodable, protocol.Output) {
		return new(gen.ReplaceNetworkAclAssociationRequest), new(gen.ReplaceNetworkAclAssociationResult)
	},
	"CreateDhcpOptions": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateDhcpOptionsRequest), new(gen.CreateDhcpOptionsResult)
	},
	"DeleteDhcpOptions": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteDhcpOptionsRequest), new(gen.DeleteDhcpOptionsResult)
	},
	"AssociateDhcpOptions": func() (query.Decodable, protocol.Output) {
		return new(gen.AssociateDhcpOptionsRequest), new(gen.AssociateDhcpOptionsResult)
	},
	"DescribeSecurityGroupReferences": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeSecurityGroupReferencesRequest), new(gen.DescribeSecurityGroupReferencesResult)
	},
	"GetSecurityGroupsForVpc": func() (query.Decodable, protocol.Output) {
		return new(gen.GetSecurityGroupsForVpcRequest), new(gen.GetSecurityGroupsForVpcResult)
	},
	"CreateManagedPrefixList": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateManagedPrefixListRequest), new(gen.CreateManagedPrefixListResult)
	},
	"ModifyManagedPrefixList": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyManagedPrefixListRequest), new(gen.ModifyManagedPrefixListResult)
	},
	"DeleteManagedPrefixList": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteManagedPrefixListRequest), new(gen.DeleteManagedPrefixListResult)
	},
	"DescribeManagedPrefixLists": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeManagedPrefixListsRequest), new(gen.DescribeManagedPrefixListsResult)
	},
	"GetManagedPrefixListEntries": func() (query.Decodable, protocol.Output) {
		return new(gen.GetManagedPrefixListEntriesRequest), new(gen.GetManagedPrefixListEntriesResult)
	},
	"GetManagedPrefixListAssociations": func() (query.Decodable, protocol.Output) {
		return new(gen.GetManagedPrefixListAssociationsRequest), new(gen.GetManagedPrefixListAssociationsResult)
	},
	"RestoreManagedPrefixListVersion": func() (query.Decodable, protocol.Output) {
		return new(gen.RestoreManagedPrefixListVersionRequest), new(gen.RestoreManagedPrefixListVersionResult)
	},
	"DescribePrefixLists": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribePrefixListsRequest), new(gen.DescribePrefixListsResult)
	},
	"DescribeVpcEndpointServices": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpcEndpointServicesRequest), new(gen.DescribeVpcEndpointServicesResult)
	},
	"CreateVpcEndpoint": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateVpcEndpointRequest), new(gen.CreateVpcEndpointResult)
	},
	"DescribeVpcEndpoints": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpcEndpointsRequest), new(gen.DescribeVpcEndpointsResult)
	},
	"ModifyVpcEndpoint": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyVpcEndpointRequest), new(gen.ModifyVpcEndpointResult)
	},
	"DeleteVpcEndpoints": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteVpcEndpointsRequest), new(gen.DeleteVpcEndpointsResult)
	},
	"CreateVpcEndpointServiceConfiguration": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateVpcEndpointServiceConfigurationRequest), new(gen.CreateVpcEndpointServiceConfigurationResult)
	},
	"DescribeVpcEndpointServiceConfigurations": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpcEndpointServiceConfigurationsRequest), new(gen.DescribeVpcEndpointServiceConfigurationsResult)
	},
	"ModifyVpcEndpointServiceConfiguration": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyVpcEndpointServiceConfigurationRequest), new(gen.ModifyVpcEndpointServiceConfigurationResult)
	},
	"DeleteVpcEndpointServiceConfigurations": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteVpcEndpointServiceConfigurationsRequest), new(gen.DeleteVpcEndpointServiceConfigurationsResult)
	},
	"DescribeVpcEndpointServicePermissions": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpcEndpointServicePermissionsRequest), new(gen.DescribeVpcEndpointServicePermissionsResult)
	},
	"ModifyVpcEndpointServicePermissions": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyVpcEndpointServicePermissionsRequest), new(gen.ModifyVpcEndpointServicePermissionsResult)
	},
	"DescribeVpcEndpointConnections": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeVpcEndpointConnectionsRequest), new(gen.DescribeVpcEndpointConnectionsResult)
	},
	"AcceptVpcEndpointConnections": func() (query.Decodable, protocol.Output) {
		return new(gen.AcceptVpcEndpointConnectionsRequest), new(gen.AcceptVpcEndpointConnectionsResult)
	},
	"RejectVpcEndpointConnections": func() (query.Decodable, protocol.Output) {
		return new(gen.RejectVpcEndpointConnectionsRequest), new(gen.RejectVpcEndpointConnectionsResult)
	},
	"CreateFlowLogs": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateFlowLogsRequest), new(gen.CreateFlowLogsResult)
	},
	"DeleteFlowLogs": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteFlowLogsRequest), new(gen.DeleteFlowLogsResult)
	},
	"DescribeFlowLogs": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeFlowLogsRequest), new(gen.DescribeFlowLogsResult)
	},
	"CreateTrafficMirrorTarget": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateTrafficMirrorTargetRequest), new(gen.CreateTrafficMirrorTargetResult)
	},
	"DeleteTrafficMirrorTarget": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteTrafficMirrorTargetRequest), new(gen.DeleteTrafficMirrorTargetResult)
	},
	"DescribeTrafficMirrorTargets": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeTrafficMirrorTargetsRequest), new(gen.DescribeTrafficMirrorTargetsResult)
	},
	"CreateTrafficMirrorFilter": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateTrafficMirrorFilterRequest), new(gen.CreateTrafficMirrorFilterResult)
	},
	"DeleteTrafficMirrorFilter": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteTrafficMirrorFilterRequest), new(gen.DeleteTrafficMirrorFilterResult)
	},
	"DescribeTrafficMirrorFilters": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeTrafficMirrorFiltersRequest), new(gen.DescribeTrafficMirrorFiltersResult)
	},
	"ModifyTrafficMirrorFilterNetworkServices": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyTrafficMirrorFilterNetworkServicesRequest), new(gen.ModifyTrafficMirrorFilterNetworkServicesResult)
	},
	"CreateTrafficMirrorFilterRule": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateTrafficMirrorFilterRuleRequest), new(gen.CreateTrafficMirrorFilterRuleResult)
	},
	"DeleteTrafficMirrorFilterRule": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteTrafficMirrorFilterRuleRequest), new(gen.DeleteTrafficMirrorFilterRuleResult)
	},
	"DescribeTrafficMirrorFilterRules": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeTrafficMirrorFilterRulesRequest), new(gen.DescribeTrafficMirrorFilterRulesResult)
	},
	"ModifyTrafficMirrorFilterRule": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyTrafficMirrorFilterRuleRequest), new(gen.ModifyTrafficMirrorFilterRuleResult)
	},
	"CreateTrafficMirrorSession": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateTrafficMirrorSessionRequest), new(gen.CreateTrafficMirrorSessionResult)
	},
	"DeleteTrafficMirrorSession": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteTrafficMirrorSessionRequest), new(gen.DeleteTrafficMirrorSessionResult)
	},
	"DescribeTrafficMirrorSessions": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeTrafficMirrorSessionsRequest), new(gen.DescribeTrafficMirrorSessionsResult)
	},
	"ModifyTrafficMirrorSession": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyTrafficMirrorSessionRequest), new(gen.ModifyTrafficMirrorSessionResult)
	},
	"CreateNetworkInsightsPath": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateNetworkInsightsPathRequest), new(gen.CreateNetworkInsightsPathResult)
	},
	"DeleteNetworkInsightsPath": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteNetworkInsightsPathRequest), new(gen.DeleteNetworkInsightsPathResult)
	},
	"DescribeNetworkInsightsPaths": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeNetworkInsightsPathsRequest), new(gen.DescribeNetworkInsightsPathsResult)
	},
	"StartNetworkInsightsAnalysis": func() (query.Decodable, protocol.Output) {
		return new(gen.StartNetworkInsightsAnalysisRequest), new(gen.StartNetworkInsightsAnalysisResult)
	},
	"DeleteNetworkInsightsAnalysis": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteNetworkInsightsAnalysisRequest), new(gen.DeleteNetworkInsightsAnalysisResult)
	},
	"DescribeNetworkInsightsAnalyses": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeNetworkInsightsAnalysesRequest), new(gen.DescribeNetworkInsightsAnalysesResult)
	},
	"CreateTags": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateTagsRequest), new(gen.CreateTagsResult)
	},
	"DeleteTags": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteTagsRequest), new(gen.DeleteTagsResult)
	},
	"DescribeTags": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeTagsRequest), new(gen.DescribeTagsResult)
	},
	"DescribeRegions": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeRegionsRequest), new(gen.DescribeRegionsResult)
	},
	"DescribeAvailabilityZones": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeAvailabilityZonesRequest), new(gen.DescribeAvailabilityZonesResult)
	},
	"CreateInstanceConnectEndpoint": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateInstanceConnectEndpointRequest), new(gen.CreateInstanceConnectEndpointResult)
	},
	"DescribeInstanceConnectEndpoints": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeInstanceConnectEndpointsRequest), new(gen.DescribeInstanceConnectEndpointsResult)
	},
	"DeleteInstanceConnectEndpoint": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteInstanceConnectEndpointRequest), new(gen.DeleteInstanceConnectEndpointResult)
	},
	"CreateClientVpnEndpoint": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateClientVpnEndpointRequest), new(gen.CreateClientVpnEndpointResult)
	},
	"DescribeClientVpnEndpoints": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeClientVpnEndpointsRequest), new(gen.DescribeClientVpnEndpointsResult)
	},
	"ModifyClientVpnEndpoint": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyClientVpnEndpointRequest), new(gen.ModifyClientVpnEndpointResult)
	},
	"DeleteClientVpnEndpoint": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteClientVpnEndpointRequest), new(gen.DeleteClientVpnEndpointResult)
	},
	"AssociateClientVpnTargetNetwork": func() (query.Decodable, protocol.Output) {
		return new(gen.AssociateClientVpnTargetNetworkRequest), new(gen.AssociateClientVpnTargetNetworkResult)
	},
	"DescribeClientVpnTargetNetworks": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeClientVpnTargetNetworksRequest), new(gen.DescribeClientVpnTargetNetworksResult)
	},
	"DisassociateClientVpnTargetNetwork": func() (query.Decodable, protocol.Output) {
		return new(gen.DisassociateClientVpnTargetNetworkRequest), new(gen.DisassociateClientVpnTargetNetworkResult)
	},
	"ApplySecurityGroupsToClientVpnTargetNetwork": func() (query.Decodable, protocol.Output) {
		return new(gen.ApplySecurityGroupsToClientVpnTargetNetworkRequest), new(gen.ApplySecurityGroupsToClientVpnTargetNetworkResult)
	},
	"AuthorizeClientVpnIngress": func() (query.Decodable, protocol.Output) {
		return new(gen.AuthorizeClientVpnIngressRequest), new(gen.AuthorizeClientVpnIngressResult)
	},
	"DescribeClientVpnAuthorizationRules": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeClientVpnAuthorizationRulesRequest), new(gen.DescribeClientVpnAuthorizationRulesResult)
	},
	"RevokeClientVpnIngress": func() (query.Decodable, protocol.Output) {
		return new(gen.RevokeClientVpnIngressRequest), new(gen.RevokeClientVpnIngressResult)
	},
	"CreateClientVpnRoute": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateClientVpnRouteRequest), new(gen.CreateClientVpnRouteResult)
	},
	"DescribeClientVpnRoutes": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeClientVpnRoutesRequest), new(gen.DescribeClientVpnRoutesResult)
	},
	"DeleteClientVpnRoute": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteClientVpnRouteRequest), new(gen.DeleteClientVpnRouteResult)
	},
	"DescribeClientVpnConnections": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeClientVpnConnectionsRequest), new(gen.DescribeClientVpnConnectionsResult)
	},
	"TerminateClientVpnConnections": func() (query.Decodable, protocol.Output) {
		return new(gen.TerminateClientVpnConnectionsRequest), new(gen.TerminateClientVpnConnectionsResult)
	},
	"ExportClientVpnClientConfiguration": func() (query.Decodable, protocol.Output) {
		return new(gen.ExportClientVpnClientConfigurationRequest), new(gen.ExportClientVpnClientConfigurationResult)
	},
	"ImportClientVpnClientCertificateRevocationList": func() (query.Decodable, protocol.Output) {
		return new(gen.ImportClientVpnClientCertificateRevocationListRequest), new(gen.ImportClientVpnClientCertificateRevocationListResult)
	},
	"ExportClientVpnClientCertificateRevocationList": func() (query.Decodable, protocol.Output) {
		return new(gen.ExportClientVpnClientCertificateRevocationListRequest), new(gen.ExportClientVpnClientCertificateRevocationListResult)
	},
	"CreateSubnetCidrReservation": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateSubnetCidrReservationRequest), new(gen.CreateSubnetCidrReservationResult)
	},
	"GetSubnetCidrReservations": func() (query.Decodable, protocol.Output) {
		return new(gen.GetSubnetCidrReservationsRequest), new(gen.GetSubnetCidrReservationsResult)
	},
	"DeleteSubnetCidrReservation": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteSubnetCidrReservationRequest), new(gen.DeleteSubnetCidrReservationResult)
	},
	"RequestSpotInstances": func() (query.Decodable, protocol.Output) {
		return new(gen.RequestSpotInstancesRequest), new(gen.RequestSpotInstancesResult)
	},
	"DescribeSpotInstanceRequests": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeSpotInstanceRequestsRequest), new(gen.DescribeSpotInstanceRequestsResult)
	},
	"CancelSpotInstanceRequests": func() (query.Decodable, protocol.Output) {
		return new(gen.CancelSpotInstanceRequestsRequest), new(gen.CancelSpotInstanceRequestsResult)
	},
	"DescribeSpotPriceHistory": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeSpotPriceHistoryRequest), new(gen.DescribeSpotPriceHistoryResult)
	},
	"CreateFleet": func() (query.Decodable, protocol.Output) {
		return new(gen.CreateFleetRequest), new(gen.CreateFleetResult)
	},
	"DescribeFleets": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeFleetsRequest), new(gen.DescribeFleetsResult)
	},
	"DescribeFleetInstances": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeFleetInstancesRequest), new(gen.DescribeFleetInstancesResult)
	},
	"RequestSpotFleet": func() (query.Decodable, protocol.Output) {
		return new(gen.RequestSpotFleetRequest), new(gen.RequestSpotFleetResponse)
	},
	"ModifySpotFleetRequest": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifySpotFleetRequestRequest), new(gen.ModifySpotFleetRequestResponse)
	},
	"CancelSpotFleetRequests": func() (query.Decodable, protocol.Output) {
		return new(gen.CancelSpotFleetRequestsRequest), new(gen.CancelSpotFleetRequestsResponse)
	},
	"DescribeSpotFleetRequests": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeSpotFleetRequestsRequest), new(gen.DescribeSpotFleetRequestsResponse)
	},
	"DescribeSpotFleetInstances": func() (query.Decodable, protocol.Output) {
		return new(gen.DescribeSpotFleetInstancesRequest), new(gen.DescribeSpotFleetInstancesResponse)
	},
	"ModifyFleet": func() (query.Decodable, protocol.Output) {
		return new(gen.ModifyFleetRequest), new(gen.ModifyFleetResult)
	},
	"DeleteFleets": func() (query.Decodable, protocol.Output) {
		return new(gen.DeleteFleetsRequest), new(gen.DeleteFleetsResult)
	},
}
