// Code generated from gen/models and gen/services.txt; DO NOT EDIT.

package gentest

import (
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/acm"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/api/wire/gen/budgets"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudtrail"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/api/wire/gen/costoptimizationhub"
	"github.com/micacloud/mica/controlplane/api/wire/gen/course"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/api/wire/gen/events"
	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/api/wire/gen/imagebuilder"
	"github.com/micacloud/mica/controlplane/api/wire/gen/inspector2"
	"github.com/micacloud/mica/controlplane/api/wire/gen/instanceconnect"
	"github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/api/wire/gen/organizations"
	"github.com/micacloud/mica/controlplane/api/wire/gen/rbin"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3control"
	"github.com/micacloud/mica/controlplane/api/wire/gen/savingsplans"
	"github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sns"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/api/wire/gen/tagging"
)

var services = []service{
	{gen.Service, table{
		"RunInstances":      func() (input, output) { return new(gen.RunInstancesRequest), new(gen.Reservation) },
		"DescribeInstances": func() (input, output) { return new(gen.DescribeInstancesRequest), new(gen.DescribeInstancesResult) },
		"DescribeInstanceStatus": func() (input, output) {
			return new(gen.DescribeInstanceStatusRequest), new(gen.DescribeInstanceStatusResult)
		},
		"StartInstances":     func() (input, output) { return new(gen.StartInstancesRequest), new(gen.StartInstancesResult) },
		"StopInstances":      func() (input, output) { return new(gen.StopInstancesRequest), new(gen.StopInstancesResult) },
		"RebootInstances":    func() (input, output) { return new(gen.RebootInstancesRequest), new(gen.RebootInstancesResult) },
		"TerminateInstances": func() (input, output) { return new(gen.TerminateInstancesRequest), new(gen.TerminateInstancesResult) },
		"GetConsoleOutput":   func() (input, output) { return new(gen.GetConsoleOutputRequest), new(gen.GetConsoleOutputResult) },
		"GetConsoleScreenshot": func() (input, output) {
			return new(gen.GetConsoleScreenshotRequest), new(gen.GetConsoleScreenshotResult)
		},
		"DescribeInstanceAttribute": func() (input, output) { return new(gen.DescribeInstanceAttributeRequest), new(gen.InstanceAttribute) },
		"ModifyInstanceAttribute": func() (input, output) {
			return new(gen.ModifyInstanceAttributeRequest), new(gen.ModifyInstanceAttributeResult)
		},
		"ResetInstanceAttribute": func() (input, output) {
			return new(gen.ResetInstanceAttributeRequest), new(gen.ResetInstanceAttributeResult)
		},
		"ModifyInstanceMetadataOptions": func() (input, output) {
			return new(gen.ModifyInstanceMetadataOptionsRequest), new(gen.ModifyInstanceMetadataOptionsResult)
		},
		"GetInstanceMetadataDefaults": func() (input, output) {
			return new(gen.GetInstanceMetadataDefaultsRequest), new(gen.GetInstanceMetadataDefaultsResult)
		},
		"ModifyInstanceMetadataDefaults": func() (input, output) {
			return new(gen.ModifyInstanceMetadataDefaultsRequest), new(gen.ModifyInstanceMetadataDefaultsResult)
		},
		"GetSerialConsoleAccessStatus": func() (input, output) {
			return new(gen.GetSerialConsoleAccessStatusRequest), new(gen.GetSerialConsoleAccessStatusResult)
		},
		"EnableSerialConsoleAccess": func() (input, output) {
			return new(gen.EnableSerialConsoleAccessRequest), new(gen.EnableSerialConsoleAccessResult)
		},
		"DisableSerialConsoleAccess": func() (input, output) {
			return new(gen.DisableSerialConsoleAccessRequest), new(gen.DisableSerialConsoleAccessResult)
		},
		"GetInstanceTypesFromInstanceRequirements": func() (input, output) {
			return new(gen.GetInstanceTypesFromInstanceRequirementsRequest), new(gen.GetInstanceTypesFromInstanceRequirementsResult)
		},
		"DescribeInstanceTopology": func() (input, output) {
			return new(gen.DescribeInstanceTopologyRequest), new(gen.DescribeInstanceTopologyResult)
		},
		"ModifyPrivateDnsNameOptions": func() (input, output) {
			return new(gen.ModifyPrivateDnsNameOptionsRequest), new(gen.ModifyPrivateDnsNameOptionsResult)
		},
		"ModifyInstanceMaintenanceOptions": func() (input, output) {
			return new(gen.ModifyInstanceMaintenanceOptionsRequest), new(gen.ModifyInstanceMaintenanceOptionsResult)
		},
		"ModifyInstanceCreditSpecification": func() (input, output) {
			return new(gen.ModifyInstanceCreditSpecificationRequest), new(gen.ModifyInstanceCreditSpecificationResult)
		},
		"ModifyInstanceCpuOptions": func() (input, output) {
			return new(gen.ModifyInstanceCpuOptionsRequest), new(gen.ModifyInstanceCpuOptionsResult)
		},
		"DescribeInstanceTypes": func() (input, output) {
			return new(gen.DescribeInstanceTypesRequest), new(gen.DescribeInstanceTypesResult)
		},
		"DescribeInstanceTypeOfferings": func() (input, output) {
			return new(gen.DescribeInstanceTypeOfferingsRequest), new(gen.DescribeInstanceTypeOfferingsResult)
		},
		"DescribeInstanceCreditSpecifications": func() (input, output) {
			return new(gen.DescribeInstanceCreditSpecificationsRequest), new(gen.DescribeInstanceCreditSpecificationsResult)
		},
		"GetDefaultCreditSpecification": func() (input, output) {
			return new(gen.GetDefaultCreditSpecificationRequest), new(gen.GetDefaultCreditSpecificationResult)
		},
		"ModifyDefaultCreditSpecification": func() (input, output) {
			return new(gen.ModifyDefaultCreditSpecificationRequest), new(gen.ModifyDefaultCreditSpecificationResult)
		},
		"GetInstanceUefiData": func() (input, output) { return new(gen.GetInstanceUefiDataRequest), new(gen.GetInstanceUefiDataResult) },
		"MonitorInstances":    func() (input, output) { return new(gen.MonitorInstancesRequest), new(gen.MonitorInstancesResult) },
		"UnmonitorInstances":  func() (input, output) { return new(gen.UnmonitorInstancesRequest), new(gen.UnmonitorInstancesResult) },
		"GetPasswordData":     func() (input, output) { return new(gen.GetPasswordDataRequest), new(gen.GetPasswordDataResult) },
		"GetEbsEncryptionByDefault": func() (input, output) {
			return new(gen.GetEbsEncryptionByDefaultRequest), new(gen.GetEbsEncryptionByDefaultResult)
		},
		"EnableEbsEncryptionByDefault": func() (input, output) {
			return new(gen.EnableEbsEncryptionByDefaultRequest), new(gen.EnableEbsEncryptionByDefaultResult)
		},
		"DisableEbsEncryptionByDefault": func() (input, output) {
			return new(gen.DisableEbsEncryptionByDefaultRequest), new(gen.DisableEbsEncryptionByDefaultResult)
		},
		"GetEbsDefaultKmsKeyId": func() (input, output) {
			return new(gen.GetEbsDefaultKmsKeyIdRequest), new(gen.GetEbsDefaultKmsKeyIdResult)
		},
		"ModifyEbsDefaultKmsKeyId": func() (input, output) {
			return new(gen.ModifyEbsDefaultKmsKeyIdRequest), new(gen.ModifyEbsDefaultKmsKeyIdResult)
		},
		"ResetEbsDefaultKmsKeyId": func() (input, output) {
			return new(gen.ResetEbsDefaultKmsKeyIdRequest), new(gen.ResetEbsDefaultKmsKeyIdResult)
		},
		"AssociateIamInstanceProfile": func() (input, output) {
			return new(gen.AssociateIamInstanceProfileRequest), new(gen.AssociateIamInstanceProfileResult)
		},
		"DescribeIamInstanceProfileAssociations": func() (input, output) {
			return new(gen.DescribeIamInstanceProfileAssociationsRequest), new(gen.DescribeIamInstanceProfileAssociationsResult)
		},
		"DisassociateIamInstanceProfile": func() (input, output) {
			return new(gen.DisassociateIamInstanceProfileRequest), new(gen.DisassociateIamInstanceProfileResult)
		},
		"ReplaceIamInstanceProfileAssociation": func() (input, output) {
			return new(gen.ReplaceIamInstanceProfileAssociationRequest), new(gen.ReplaceIamInstanceProfileAssociationResult)
		},
		"CreateLaunchTemplate": func() (input, output) {
			return new(gen.CreateLaunchTemplateRequest), new(gen.CreateLaunchTemplateResult)
		},
		"CreateLaunchTemplateVersion": func() (input, output) {
			return new(gen.CreateLaunchTemplateVersionRequest), new(gen.CreateLaunchTemplateVersionResult)
		},
		"DescribeLaunchTemplates": func() (input, output) {
			return new(gen.DescribeLaunchTemplatesRequest), new(gen.DescribeLaunchTemplatesResult)
		},
		"DescribeLaunchTemplateVersions": func() (input, output) {
			return new(gen.DescribeLaunchTemplateVersionsRequest), new(gen.DescribeLaunchTemplateVersionsResult)
		},
		"ModifyLaunchTemplate": func() (input, output) {
			return new(gen.ModifyLaunchTemplateRequest), new(gen.ModifyLaunchTemplateResult)
		},
		"DeleteLaunchTemplate": func() (input, output) {
			return new(gen.DeleteLaunchTemplateRequest), new(gen.DeleteLaunchTemplateResult)
		},
		"DeleteLaunchTemplateVersions": func() (input, output) {
			return new(gen.DeleteLaunchTemplateVersionsRequest), new(gen.DeleteLaunchTemplateVersionsResult)
		},
		"GetLaunchTemplateData": func() (input, output) {
			return new(gen.GetLaunchTemplateDataRequest), new(gen.GetLaunchTemplateDataResult)
		},
		"DescribeImages":         func() (input, output) { return new(gen.DescribeImagesRequest), new(gen.DescribeImagesResult) },
		"DeregisterImage":        func() (input, output) { return new(gen.DeregisterImageRequest), new(gen.DeregisterImageResult) },
		"DescribeImageAttribute": func() (input, output) { return new(gen.DescribeImageAttributeRequest), new(gen.ImageAttribute) },
		"ModifyImageAttribute": func() (input, output) {
			return new(gen.ModifyImageAttributeRequest), new(gen.ModifyImageAttributeResult)
		},
		"RegisterImage": func() (input, output) { return new(gen.RegisterImageRequest), new(gen.RegisterImageResult) },
		"CreateImage":   func() (input, output) { return new(gen.CreateImageRequest), new(gen.CreateImageResult) },
		"CopyImage":     func() (input, output) { return new(gen.CopyImageRequest), new(gen.CopyImageResult) },
		"EnableImage":   func() (input, output) { return new(gen.EnableImageRequest), new(gen.EnableImageResult) },
		"DisableImage":  func() (input, output) { return new(gen.DisableImageRequest), new(gen.DisableImageResult) },
		"EnableImageDeprecation": func() (input, output) {
			return new(gen.EnableImageDeprecationRequest), new(gen.EnableImageDeprecationResult)
		},
		"DisableImageDeprecation": func() (input, output) {
			return new(gen.DisableImageDeprecationRequest), new(gen.DisableImageDeprecationResult)
		},
		"EnableAllowedImagesSettings": func() (input, output) {
			return new(gen.EnableAllowedImagesSettingsRequest), new(gen.EnableAllowedImagesSettingsResult)
		},
		"DisableAllowedImagesSettings": func() (input, output) {
			return new(gen.DisableAllowedImagesSettingsRequest), new(gen.DisableAllowedImagesSettingsResult)
		},
		"GetAllowedImagesSettings": func() (input, output) {
			return new(gen.GetAllowedImagesSettingsRequest), new(gen.GetAllowedImagesSettingsResult)
		},
		"ReplaceImageCriteriaInAllowedImagesSettings": func() (input, output) {
			return new(gen.ReplaceImageCriteriaInAllowedImagesSettingsRequest), new(gen.ReplaceImageCriteriaInAllowedImagesSettingsResult)
		},
		"EnableFastLaunch":  func() (input, output) { return new(gen.EnableFastLaunchRequest), new(gen.EnableFastLaunchResult) },
		"DisableFastLaunch": func() (input, output) { return new(gen.DisableFastLaunchRequest), new(gen.DisableFastLaunchResult) },
		"DescribeFastLaunchImages": func() (input, output) {
			return new(gen.DescribeFastLaunchImagesRequest), new(gen.DescribeFastLaunchImagesResult)
		},
		"EnableImageDeregistrationProtection": func() (input, output) {
			return new(gen.EnableImageDeregistrationProtectionRequest), new(gen.EnableImageDeregistrationProtectionResult)
		},
		"DisableImageDeregistrationProtection": func() (input, output) {
			return new(gen.DisableImageDeregistrationProtectionRequest), new(gen.DisableImageDeregistrationProtectionResult)
		},
		"ImportImage": func() (input, output) { return new(gen.ImportImageRequest), new(gen.ImportImageResult) },
		"DescribeImportImageTasks": func() (input, output) {
			return new(gen.DescribeImportImageTasksRequest), new(gen.DescribeImportImageTasksResult)
		},
		"ImportSnapshot": func() (input, output) { return new(gen.ImportSnapshotRequest), new(gen.ImportSnapshotResult) },
		"DescribeImportSnapshotTasks": func() (input, output) {
			return new(gen.DescribeImportSnapshotTasksRequest), new(gen.DescribeImportSnapshotTasksResult)
		},
		"CancelImportTask": func() (input, output) { return new(gen.CancelImportTaskRequest), new(gen.CancelImportTaskResult) },
		"ExportImage":      func() (input, output) { return new(gen.ExportImageRequest), new(gen.ExportImageResult) },
		"DescribeExportImageTasks": func() (input, output) {
			return new(gen.DescribeExportImageTasksRequest), new(gen.DescribeExportImageTasksResult)
		},
		"CancelExportTask":  func() (input, output) { return new(gen.CancelExportTaskRequest), new(gen.CancelExportTaskResult) },
		"CreateSnapshot":    func() (input, output) { return new(gen.CreateSnapshotRequest), new(gen.Snapshot) },
		"CreateSnapshots":   func() (input, output) { return new(gen.CreateSnapshotsRequest), new(gen.CreateSnapshotsResult) },
		"CopySnapshot":      func() (input, output) { return new(gen.CopySnapshotRequest), new(gen.CopySnapshotResult) },
		"DeleteSnapshot":    func() (input, output) { return new(gen.DeleteSnapshotRequest), new(gen.DeleteSnapshotResult) },
		"DescribeSnapshots": func() (input, output) { return new(gen.DescribeSnapshotsRequest), new(gen.DescribeSnapshotsResult) },
		"ModifySnapshotAttribute": func() (input, output) {
			return new(gen.ModifySnapshotAttributeRequest), new(gen.ModifySnapshotAttributeResult)
		},
		"DescribeSnapshotAttribute": func() (input, output) {
			return new(gen.DescribeSnapshotAttributeRequest), new(gen.DescribeSnapshotAttributeResult)
		},
		"ResetSnapshotAttribute": func() (input, output) {
			return new(gen.ResetSnapshotAttributeRequest), new(gen.ResetSnapshotAttributeResult)
		},
		"EnableSnapshotBlockPublicAccess": func() (input, output) {
			return new(gen.EnableSnapshotBlockPublicAccessRequest), new(gen.EnableSnapshotBlockPublicAccessResult)
		},
		"DisableSnapshotBlockPublicAccess": func() (input, output) {
			return new(gen.DisableSnapshotBlockPublicAccessRequest), new(gen.DisableSnapshotBlockPublicAccessResult)
		},
		"GetSnapshotBlockPublicAccessState": func() (input, output) {
			return new(gen.GetSnapshotBlockPublicAccessStateRequest), new(gen.GetSnapshotBlockPublicAccessStateResult)
		},
		"LockSnapshot":   func() (input, output) { return new(gen.LockSnapshotRequest), new(gen.LockSnapshotResult) },
		"UnlockSnapshot": func() (input, output) { return new(gen.UnlockSnapshotRequest), new(gen.UnlockSnapshotResult) },
		"DescribeLockedSnapshots": func() (input, output) {
			return new(gen.DescribeLockedSnapshotsRequest), new(gen.DescribeLockedSnapshotsResult)
		},
		"ModifySnapshotTier": func() (input, output) { return new(gen.ModifySnapshotTierRequest), new(gen.ModifySnapshotTierResult) },
		"DescribeSnapshotTierStatus": func() (input, output) {
			return new(gen.DescribeSnapshotTierStatusRequest), new(gen.DescribeSnapshotTierStatusResult)
		},
		"RestoreSnapshotTier": func() (input, output) { return new(gen.RestoreSnapshotTierRequest), new(gen.RestoreSnapshotTierResult) },
		"EnableFastSnapshotRestores": func() (input, output) {
			return new(gen.EnableFastSnapshotRestoresRequest), new(gen.EnableFastSnapshotRestoresResult)
		},
		"DisableFastSnapshotRestores": func() (input, output) {
			return new(gen.DisableFastSnapshotRestoresRequest), new(gen.DisableFastSnapshotRestoresResult)
		},
		"DescribeFastSnapshotRestores": func() (input, output) {
			return new(gen.DescribeFastSnapshotRestoresRequest), new(gen.DescribeFastSnapshotRestoresResult)
		},
		"ListSnapshotsInRecycleBin": func() (input, output) {
			return new(gen.ListSnapshotsInRecycleBinRequest), new(gen.ListSnapshotsInRecycleBinResult)
		},
		"RestoreSnapshotFromRecycleBin": func() (input, output) {
			return new(gen.RestoreSnapshotFromRecycleBinRequest), new(gen.RestoreSnapshotFromRecycleBinResult)
		},
		"ListVolumesInRecycleBin": func() (input, output) {
			return new(gen.ListVolumesInRecycleBinRequest), new(gen.ListVolumesInRecycleBinResult)
		},
		"RestoreVolumeFromRecycleBin": func() (input, output) {
			return new(gen.RestoreVolumeFromRecycleBinRequest), new(gen.RestoreVolumeFromRecycleBinResult)
		},
		"ListImagesInRecycleBin": func() (input, output) {
			return new(gen.ListImagesInRecycleBinRequest), new(gen.ListImagesInRecycleBinResult)
		},
		"RestoreImageFromRecycleBin": func() (input, output) {
			return new(gen.RestoreImageFromRecycleBinRequest), new(gen.RestoreImageFromRecycleBinResult)
		},
		"CreateKeyPair":    func() (input, output) { return new(gen.CreateKeyPairRequest), new(gen.KeyPair) },
		"ImportKeyPair":    func() (input, output) { return new(gen.ImportKeyPairRequest), new(gen.ImportKeyPairResult) },
		"DescribeKeyPairs": func() (input, output) { return new(gen.DescribeKeyPairsRequest), new(gen.DescribeKeyPairsResult) },
		"DeleteKeyPair":    func() (input, output) { return new(gen.DeleteKeyPairRequest), new(gen.DeleteKeyPairResult) },
		"DescribeVpcs":     func() (input, output) { return new(gen.DescribeVpcsRequest), new(gen.DescribeVpcsResult) },
		"DescribeVpcAttribute": func() (input, output) {
			return new(gen.DescribeVpcAttributeRequest), new(gen.DescribeVpcAttributeResult)
		},
		"DescribeSubnets":     func() (input, output) { return new(gen.DescribeSubnetsRequest), new(gen.DescribeSubnetsResult) },
		"DescribeRouteTables": func() (input, output) { return new(gen.DescribeRouteTablesRequest), new(gen.DescribeRouteTablesResult) },
		"DescribeInternetGateways": func() (input, output) {
			return new(gen.DescribeInternetGatewaysRequest), new(gen.DescribeInternetGatewaysResult)
		},
		"DescribeNetworkInterfaces": func() (input, output) {
			return new(gen.DescribeNetworkInterfacesRequest), new(gen.DescribeNetworkInterfacesResult)
		},
		"DescribeNetworkAcls": func() (input, output) { return new(gen.DescribeNetworkAclsRequest), new(gen.DescribeNetworkAclsResult) },
		"DescribeDhcpOptions": func() (input, output) { return new(gen.DescribeDhcpOptionsRequest), new(gen.DescribeDhcpOptionsResult) },
		"DescribeAddresses":   func() (input, output) { return new(gen.DescribeAddressesRequest), new(gen.DescribeAddressesResult) },
		"DescribeAddressesAttribute": func() (input, output) {
			return new(gen.DescribeAddressesAttributeRequest), new(gen.DescribeAddressesAttributeResult)
		},
		"DescribeVolumes": func() (input, output) { return new(gen.DescribeVolumesRequest), new(gen.DescribeVolumesResult) },
		"CreateVolume":    func() (input, output) { return new(gen.CreateVolumeRequest), new(gen.Volume) },
		"DeleteVolume":    func() (input, output) { return new(gen.DeleteVolumeRequest), new(gen.DeleteVolumeResult) },
		"AttachVolume":    func() (input, output) { return new(gen.AttachVolumeRequest), new(gen.VolumeAttachment) },
		"DetachVolume":    func() (input, output) { return new(gen.DetachVolumeRequest), new(gen.VolumeAttachment) },
		"DescribeVolumeStatus": func() (input, output) {
			return new(gen.DescribeVolumeStatusRequest), new(gen.DescribeVolumeStatusResult)
		},
		"DescribeVolumeAttribute": func() (input, output) {
			return new(gen.DescribeVolumeAttributeRequest), new(gen.DescribeVolumeAttributeResult)
		},
		"ModifyVolumeAttribute": func() (input, output) {
			return new(gen.ModifyVolumeAttributeRequest), new(gen.ModifyVolumeAttributeResult)
		},
		"EnableVolumeIO": func() (input, output) { return new(gen.EnableVolumeIORequest), new(gen.EnableVolumeIOResult) },
		"ModifyVolume":   func() (input, output) { return new(gen.ModifyVolumeRequest), new(gen.ModifyVolumeResult) },
		"DescribeVolumesModifications": func() (input, output) {
			return new(gen.DescribeVolumesModificationsRequest), new(gen.DescribeVolumesModificationsResult)
		},
		"CreateReplaceRootVolumeTask": func() (input, output) {
			return new(gen.CreateReplaceRootVolumeTaskRequest), new(gen.CreateReplaceRootVolumeTaskResult)
		},
		"DescribeReplaceRootVolumeTasks": func() (input, output) {
			return new(gen.DescribeReplaceRootVolumeTasksRequest), new(gen.DescribeReplaceRootVolumeTasksResult)
		},
		"DescribeAccountAttributes": func() (input, output) {
			return new(gen.DescribeAccountAttributesRequest), new(gen.DescribeAccountAttributesResult)
		},
		"CreateVpc":          func() (input, output) { return new(gen.CreateVpcRequest), new(gen.CreateVpcResult) },
		"DeleteVpc":          func() (input, output) { return new(gen.DeleteVpcRequest), new(gen.DeleteVpcResult) },
		"ModifyVpcAttribute": func() (input, output) { return new(gen.ModifyVpcAttributeRequest), new(gen.ModifyVpcAttributeResult) },
		"ModifyVpcTenancy":   func() (input, output) { return new(gen.ModifyVpcTenancyRequest), new(gen.ModifyVpcTenancyResult) },
		"AssociateVpcCidrBlock": func() (input, output) {
			return new(gen.AssociateVpcCidrBlockRequest), new(gen.AssociateVpcCidrBlockResult)
		},
		"DisassociateVpcCidrBlock": func() (input, output) {
			return new(gen.DisassociateVpcCidrBlockRequest), new(gen.DisassociateVpcCidrBlockResult)
		},
		"CreateDefaultVpc":    func() (input, output) { return new(gen.CreateDefaultVpcRequest), new(gen.CreateDefaultVpcResult) },
		"CreateDefaultSubnet": func() (input, output) { return new(gen.CreateDefaultSubnetRequest), new(gen.CreateDefaultSubnetResult) },
		"CreateSubnet":        func() (input, output) { return new(gen.CreateSubnetRequest), new(gen.CreateSubnetResult) },
		"DeleteSubnet":        func() (input, output) { return new(gen.DeleteSubnetRequest), new(gen.DeleteSubnetResult) },
		"ModifySubnetAttribute": func() (input, output) {
			return new(gen.ModifySubnetAttributeRequest), new(gen.ModifySubnetAttributeResult)
		},
		"AssociateSubnetCidrBlock": func() (input, output) {
			return new(gen.AssociateSubnetCidrBlockRequest), new(gen.AssociateSubnetCidrBlockResult)
		},
		"DisassociateSubnetCidrBlock": func() (input, output) {
			return new(gen.DisassociateSubnetCidrBlockRequest), new(gen.DisassociateSubnetCidrBlockResult)
		},
		"DescribeIpv6Pools": func() (input, output) { return new(gen.DescribeIpv6PoolsRequest), new(gen.DescribeIpv6PoolsResult) },
		"GetAssociatedIpv6PoolCidrs": func() (input, output) {
			return new(gen.GetAssociatedIpv6PoolCidrsRequest), new(gen.GetAssociatedIpv6PoolCidrsResult)
		},
		"CreateRouteTable":    func() (input, output) { return new(gen.CreateRouteTableRequest), new(gen.CreateRouteTableResult) },
		"DeleteRouteTable":    func() (input, output) { return new(gen.DeleteRouteTableRequest), new(gen.DeleteRouteTableResult) },
		"AssociateRouteTable": func() (input, output) { return new(gen.AssociateRouteTableRequest), new(gen.AssociateRouteTableResult) },
		"DisassociateRouteTable": func() (input, output) {
			return new(gen.DisassociateRouteTableRequest), new(gen.DisassociateRouteTableResult)
		},
		"ReplaceRouteTableAssociation": func() (input, output) {
			return new(gen.ReplaceRouteTableAssociationRequest), new(gen.ReplaceRouteTableAssociationResult)
		},
		"CreateRoute":  func() (input, output) { return new(gen.CreateRouteRequest), new(gen.CreateRouteResult) },
		"ReplaceRoute": func() (input, output) { return new(gen.ReplaceRouteRequest), new(gen.ReplaceRouteResult) },
		"DeleteRoute":  func() (input, output) { return new(gen.DeleteRouteRequest), new(gen.DeleteRouteResult) },
		"CreateInternetGateway": func() (input, output) {
			return new(gen.CreateInternetGatewayRequest), new(gen.CreateInternetGatewayResult)
		},
		"AttachInternetGateway": func() (input, output) {
			return new(gen.AttachInternetGatewayRequest), new(gen.AttachInternetGatewayResult)
		},
		"DetachInternetGateway": func() (input, output) {
			return new(gen.DetachInternetGatewayRequest), new(gen.DetachInternetGatewayResult)
		},
		"DeleteInternetGateway": func() (input, output) {
			return new(gen.DeleteInternetGatewayRequest), new(gen.DeleteInternetGatewayResult)
		},
		"CreateEgressOnlyInternetGateway": func() (input, output) {
			return new(gen.CreateEgressOnlyInternetGatewayRequest), new(gen.CreateEgressOnlyInternetGatewayResult)
		},
		"DescribeEgressOnlyInternetGateways": func() (input, output) {
			return new(gen.DescribeEgressOnlyInternetGatewaysRequest), new(gen.DescribeEgressOnlyInternetGatewaysResult)
		},
		"DeleteEgressOnlyInternetGateway": func() (input, output) {
			return new(gen.DeleteEgressOnlyInternetGatewayRequest), new(gen.DeleteEgressOnlyInternetGatewayResult)
		},
		"DescribeLocalGateways": func() (input, output) {
			return new(gen.DescribeLocalGatewaysRequest), new(gen.DescribeLocalGatewaysResult)
		},
		"CreateVpnGateway":    func() (input, output) { return new(gen.CreateVpnGatewayRequest), new(gen.CreateVpnGatewayResult) },
		"DescribeVpnGateways": func() (input, output) { return new(gen.DescribeVpnGatewaysRequest), new(gen.DescribeVpnGatewaysResult) },
		"AttachVpnGateway":    func() (input, output) { return new(gen.AttachVpnGatewayRequest), new(gen.AttachVpnGatewayResult) },
		"DetachVpnGateway":    func() (input, output) { return new(gen.DetachVpnGatewayRequest), new(gen.DetachVpnGatewayResult) },
		"DeleteVpnGateway":    func() (input, output) { return new(gen.DeleteVpnGatewayRequest), new(gen.DeleteVpnGatewayResult) },
		"CreateVpnConnection": func() (input, output) { return new(gen.CreateVpnConnectionRequest), new(gen.CreateVpnConnectionResult) },
		"DescribeVpnConnections": func() (input, output) {
			return new(gen.DescribeVpnConnectionsRequest), new(gen.DescribeVpnConnectionsResult)
		},
		"ModifyVpnConnection": func() (input, output) { return new(gen.ModifyVpnConnectionRequest), new(gen.ModifyVpnConnectionResult) },
		"ModifyVpnConnectionOptions": func() (input, output) {
			return new(gen.ModifyVpnConnectionOptionsRequest), new(gen.ModifyVpnConnectionOptionsResult)
		},
		"ModifyVpnTunnelOptions": func() (input, output) {
			return new(gen.ModifyVpnTunnelOptionsRequest), new(gen.ModifyVpnTunnelOptionsResult)
		},
		"DeleteVpnConnection": func() (input, output) { return new(gen.DeleteVpnConnectionRequest), new(gen.DeleteVpnConnectionResult) },
		"CreateVpnConnectionRoute": func() (input, output) {
			return new(gen.CreateVpnConnectionRouteRequest), new(gen.CreateVpnConnectionRouteResult)
		},
		"DeleteVpnConnectionRoute": func() (input, output) {
			return new(gen.DeleteVpnConnectionRouteRequest), new(gen.DeleteVpnConnectionRouteResult)
		},
		"GetVpnConnectionDeviceTypes": func() (input, output) {
			return new(gen.GetVpnConnectionDeviceTypesRequest), new(gen.GetVpnConnectionDeviceTypesResult)
		},
		"GetVpnConnectionDeviceSampleConfiguration": func() (input, output) {
			return new(gen.GetVpnConnectionDeviceSampleConfigurationRequest), new(gen.GetVpnConnectionDeviceSampleConfigurationResult)
		},
		"CreateTransitGateway": func() (input, output) {
			return new(gen.CreateTransitGatewayRequest), new(gen.CreateTransitGatewayResult)
		},
		"ModifyTransitGateway": func() (input, output) {
			return new(gen.ModifyTransitGatewayRequest), new(gen.ModifyTransitGatewayResult)
		},
		"DeleteTransitGateway": func() (input, output) {
			return new(gen.DeleteTransitGatewayRequest), new(gen.DeleteTransitGatewayResult)
		},
		"DescribeTransitGateways": func() (input, output) {
			return new(gen.DescribeTransitGatewaysRequest), new(gen.DescribeTransitGatewaysResult)
		},
		"CreateTransitGatewayVpcAttachment": func() (input, output) {
			return new(gen.CreateTransitGatewayVpcAttachmentRequest), new(gen.CreateTransitGatewayVpcAttachmentResult)
		},
		"ModifyTransitGatewayVpcAttachment": func() (input, output) {
			return new(gen.ModifyTransitGatewayVpcAttachmentRequest), new(gen.ModifyTransitGatewayVpcAttachmentResult)
		},
		"DeleteTransitGatewayVpcAttachment": func() (input, output) {
			return new(gen.DeleteTransitGatewayVpcAttachmentRequest), new(gen.DeleteTransitGatewayVpcAttachmentResult)
		},
		"DescribeTransitGatewayVpcAttachments": func() (input, output) {
			return new(gen.DescribeTransitGatewayVpcAttachmentsRequest), new(gen.DescribeTransitGatewayVpcAttachmentsResult)
		},
		"DescribeTransitGatewayAttachments": func() (input, output) {
			return new(gen.DescribeTransitGatewayAttachmentsRequest), new(gen.DescribeTransitGatewayAttachmentsResult)
		},
		"CreateTransitGatewayRouteTable": func() (input, output) {
			return new(gen.CreateTransitGatewayRouteTableRequest), new(gen.CreateTransitGatewayRouteTableResult)
		},
		"DeleteTransitGatewayRouteTable": func() (input, output) {
			return new(gen.DeleteTransitGatewayRouteTableRequest), new(gen.DeleteTransitGatewayRouteTableResult)
		},
		"DescribeTransitGatewayRouteTables": func() (input, output) {
			return new(gen.DescribeTransitGatewayRouteTablesRequest), new(gen.DescribeTransitGatewayRouteTablesResult)
		},
		"AssociateTransitGatewayRouteTable": func() (input, output) {
			return new(gen.AssociateTransitGatewayRouteTableRequest), new(gen.AssociateTransitGatewayRouteTableResult)
		},
		"DisassociateTransitGatewayRouteTable": func() (input, output) {
			return new(gen.DisassociateTransitGatewayRouteTableRequest), new(gen.DisassociateTransitGatewayRouteTableResult)
		},
		"EnableTransitGatewayRouteTablePropagation": func() (input, output) {
			return new(gen.EnableTransitGatewayRouteTablePropagationRequest), new(gen.EnableTransitGatewayRouteTablePropagationResult)
		},
		"DisableTransitGatewayRouteTablePropagation": func() (input, output) {
			return new(gen.DisableTransitGatewayRouteTablePropagationRequest), new(gen.DisableTransitGatewayRouteTablePropagationResult)
		},
		"GetTransitGatewayRouteTableAssociations": func() (input, output) {
			return new(gen.GetTransitGatewayRouteTableAssociationsRequest), new(gen.GetTransitGatewayRouteTableAssociationsResult)
		},
		"GetTransitGatewayRouteTablePropagations": func() (input, output) {
			return new(gen.GetTransitGatewayRouteTablePropagationsRequest), new(gen.GetTransitGatewayRouteTablePropagationsResult)
		},
		"GetTransitGatewayAttachmentPropagations": func() (input, output) {
			return new(gen.GetTransitGatewayAttachmentPropagationsRequest), new(gen.GetTransitGatewayAttachmentPropagationsResult)
		},
		"CreateTransitGatewayRoute": func() (input, output) {
			return new(gen.CreateTransitGatewayRouteRequest), new(gen.CreateTransitGatewayRouteResult)
		},
		"ReplaceTransitGatewayRoute": func() (input, output) {
			return new(gen.ReplaceTransitGatewayRouteRequest), new(gen.ReplaceTransitGatewayRouteResult)
		},
		"DeleteTransitGatewayRoute": func() (input, output) {
			return new(gen.DeleteTransitGatewayRouteRequest), new(gen.DeleteTransitGatewayRouteResult)
		},
		"SearchTransitGatewayRoutes": func() (input, output) {
			return new(gen.SearchTransitGatewayRoutesRequest), new(gen.SearchTransitGatewayRoutesResult)
		},
		"CreateTransitGatewayPrefixListReference": func() (input, output) {
			return new(gen.CreateTransitGatewayPrefixListReferenceRequest), new(gen.CreateTransitGatewayPrefixListReferenceResult)
		},
		"ModifyTransitGatewayPrefixListReference": func() (input, output) {
			return new(gen.ModifyTransitGatewayPrefixListReferenceRequest), new(gen.ModifyTransitGatewayPrefixListReferenceResult)
		},
		"DeleteTransitGatewayPrefixListReference": func() (input, output) {
			return new(gen.DeleteTransitGatewayPrefixListReferenceRequest), new(gen.DeleteTransitGatewayPrefixListReferenceResult)
		},
		"GetTransitGatewayPrefixListReferences": func() (input, output) {
			return new(gen.GetTransitGatewayPrefixListReferencesRequest), new(gen.GetTransitGatewayPrefixListReferencesResult)
		},
		"EnableVgwRoutePropagation": func() (input, output) {
			return new(gen.EnableVgwRoutePropagationRequest), new(gen.EnableVgwRoutePropagationResult)
		},
		"DisableVgwRoutePropagation": func() (input, output) {
			return new(gen.DisableVgwRoutePropagationRequest), new(gen.DisableVgwRoutePropagationResult)
		},
		"CreateCustomerGateway": func() (input, output) {
			return new(gen.CreateCustomerGatewayRequest), new(gen.CreateCustomerGatewayResult)
		},
		"DescribeCustomerGateways": func() (input, output) {
			return new(gen.DescribeCustomerGatewaysRequest), new(gen.DescribeCustomerGatewaysResult)
		},
		"DeleteCustomerGateway": func() (input, output) {
			return new(gen.DeleteCustomerGatewayRequest), new(gen.DeleteCustomerGatewayResult)
		},
		"DescribeVpcBlockPublicAccessOptions": func() (input, output) {
			return new(gen.DescribeVpcBlockPublicAccessOptionsRequest), new(gen.DescribeVpcBlockPublicAccessOptionsResult)
		},
		"ModifyVpcBlockPublicAccessOptions": func() (input, output) {
			return new(gen.ModifyVpcBlockPublicAccessOptionsRequest), new(gen.ModifyVpcBlockPublicAccessOptionsResult)
		},
		"CreateVpcBlockPublicAccessExclusion": func() (input, output) {
			return new(gen.CreateVpcBlockPublicAccessExclusionRequest), new(gen.CreateVpcBlockPublicAccessExclusionResult)
		},
		"DescribeVpcBlockPublicAccessExclusions": func() (input, output) {
			return new(gen.DescribeVpcBlockPublicAccessExclusionsRequest), new(gen.DescribeVpcBlockPublicAccessExclusionsResult)
		},
		"ModifyVpcBlockPublicAccessExclusion": func() (input, output) {
			return new(gen.ModifyVpcBlockPublicAccessExclusionRequest), new(gen.ModifyVpcBlockPublicAccessExclusionResult)
		},
		"DeleteVpcBlockPublicAccessExclusion": func() (input, output) {
			return new(gen.DeleteVpcBlockPublicAccessExclusionRequest), new(gen.DeleteVpcBlockPublicAccessExclusionResult)
		},
		"CreateNatGateway":    func() (input, output) { return new(gen.CreateNatGatewayRequest), new(gen.CreateNatGatewayResult) },
		"DeleteNatGateway":    func() (input, output) { return new(gen.DeleteNatGatewayRequest), new(gen.DeleteNatGatewayResult) },
		"DescribeNatGateways": func() (input, output) { return new(gen.DescribeNatGatewaysRequest), new(gen.DescribeNatGatewaysResult) },
		"AllocateAddress":     func() (input, output) { return new(gen.AllocateAddressRequest), new(gen.AllocateAddressResult) },
		"AssociateAddress":    func() (input, output) { return new(gen.AssociateAddressRequest), new(gen.AssociateAddressResult) },
		"DisassociateAddress": func() (input, output) { return new(gen.DisassociateAddressRequest), new(gen.DisassociateAddressResult) },
		"ReleaseAddress":      func() (input, output) { return new(gen.ReleaseAddressRequest), new(gen.ReleaseAddressResult) },
		"ModifyAddressAttribute": func() (input, output) {
			return new(gen.ModifyAddressAttributeRequest), new(gen.ModifyAddressAttributeResult)
		},
		"ResetAddressAttribute": func() (input, output) {
			return new(gen.ResetAddressAttributeRequest), new(gen.ResetAddressAttributeResult)
		},
		"CreateVpcPeeringConnection": func() (input, output) {
			return new(gen.CreateVpcPeeringConnectionRequest), new(gen.CreateVpcPeeringConnectionResult)
		},
		"AcceptVpcPeeringConnection": func() (input, output) {
			return new(gen.AcceptVpcPeeringConnectionRequest), new(gen.AcceptVpcPeeringConnectionResult)
		},
		"RejectVpcPeeringConnection": func() (input, output) {
			return new(gen.RejectVpcPeeringConnectionRequest), new(gen.RejectVpcPeeringConnectionResult)
		},
		"DeleteVpcPeeringConnection": func() (input, output) {
			return new(gen.DeleteVpcPeeringConnectionRequest), new(gen.DeleteVpcPeeringConnectionResult)
		},
		"DescribeVpcPeeringConnections": func() (input, output) {
			return new(gen.DescribeVpcPeeringConnectionsRequest), new(gen.DescribeVpcPeeringConnectionsResult)
		},
		"ModifyVpcPeeringConnectionOptions": func() (input, output) {
			return new(gen.ModifyVpcPeeringConnectionOptionsRequest), new(gen.ModifyVpcPeeringConnectionOptionsResult)
		},
		"DescribeStaleSecurityGroups": func() (input, output) {
			return new(gen.DescribeStaleSecurityGroupsRequest), new(gen.DescribeStaleSecurityGroupsResult)
		},
		"AllocateHosts": func() (input, output) { return new(gen.AllocateHostsRequest), new(gen.AllocateHostsResult) },
		"ReleaseHosts":  func() (input, output) { return new(gen.ReleaseHostsRequest), new(gen.ReleaseHostsResult) },
		"DescribeHosts": func() (input, output) { return new(gen.DescribeHostsRequest), new(gen.DescribeHostsResult) },
		"ModifyHosts":   func() (input, output) { return new(gen.ModifyHostsRequest), new(gen.ModifyHostsResult) },
		"ModifyInstancePlacement": func() (input, output) {
			return new(gen.ModifyInstancePlacementRequest), new(gen.ModifyInstancePlacementResult)
		},
		"CreatePlacementGroup": func() (input, output) {
			return new(gen.CreatePlacementGroupRequest), new(gen.CreatePlacementGroupResult)
		},
		"DeletePlacementGroup": func() (input, output) {
			return new(gen.DeletePlacementGroupRequest), new(gen.DeletePlacementGroupResult)
		},
		"DescribePlacementGroups": func() (input, output) {
			return new(gen.DescribePlacementGroupsRequest), new(gen.DescribePlacementGroupsResult)
		},
		"DescribeReservedInstancesOfferings": func() (input, output) {
			return new(gen.DescribeReservedInstancesOfferingsRequest), new(gen.DescribeReservedInstancesOfferingsResult)
		},
		"PurchaseReservedInstancesOffering": func() (input, output) {
			return new(gen.PurchaseReservedInstancesOfferingRequest), new(gen.PurchaseReservedInstancesOfferingResult)
		},
		"DescribeReservedInstances": func() (input, output) {
			return new(gen.DescribeReservedInstancesRequest), new(gen.DescribeReservedInstancesResult)
		},
		"CreateCapacityReservation": func() (input, output) {
			return new(gen.CreateCapacityReservationRequest), new(gen.CreateCapacityReservationResult)
		},
		"DescribeCapacityReservations": func() (input, output) {
			return new(gen.DescribeCapacityReservationsRequest), new(gen.DescribeCapacityReservationsResult)
		},
		"GetCapacityReservationUsage": func() (input, output) {
			return new(gen.GetCapacityReservationUsageRequest), new(gen.GetCapacityReservationUsageResult)
		},
		"ModifyCapacityReservation": func() (input, output) {
			return new(gen.ModifyCapacityReservationRequest), new(gen.ModifyCapacityReservationResult)
		},
		"CancelCapacityReservation": func() (input, output) {
			return new(gen.CancelCapacityReservationRequest), new(gen.CancelCapacityReservationResult)
		},
		"ModifyInstanceCapacityReservationAttributes": func() (input, output) {
			return new(gen.ModifyInstanceCapacityReservationAttributesRequest), new(gen.ModifyInstanceCapacityReservationAttributesResult)
		},
		"CreateSecurityGroup": func() (input, output) { return new(gen.CreateSecurityGroupRequest), new(gen.CreateSecurityGroupResult) },
		"DescribeSecurityGroups": func() (input, output) {
			return new(gen.DescribeSecurityGroupsRequest), new(gen.DescribeSecurityGroupsResult)
		},
		"DeleteSecurityGroup": func() (input, output) { return new(gen.DeleteSecurityGroupRequest), new(gen.DeleteSecurityGroupResult) },
		"AuthorizeSecurityGroupIngress": func() (input, output) {
			return new(gen.AuthorizeSecurityGroupIngressRequest), new(gen.AuthorizeSecurityGroupIngressResult)
		},
		"AuthorizeSecurityGroupEgress": func() (input, output) {
			return new(gen.AuthorizeSecurityGroupEgressRequest), new(gen.AuthorizeSecurityGroupEgressResult)
		},
		"RevokeSecurityGroupIngress": func() (input, output) {
			return new(gen.RevokeSecurityGroupIngressRequest), new(gen.RevokeSecurityGroupIngressResult)
		},
		"RevokeSecurityGroupEgress": func() (input, output) {
			return new(gen.RevokeSecurityGroupEgressRequest), new(gen.RevokeSecurityGroupEgressResult)
		},
		"DescribeSecurityGroupRules": func() (input, output) {
			return new(gen.DescribeSecurityGroupRulesRequest), new(gen.DescribeSecurityGroupRulesResult)
		},
		"ModifySecurityGroupRules": func() (input, output) {
			return new(gen.ModifySecurityGroupRulesRequest), new(gen.ModifySecurityGroupRulesResult)
		},
		"UpdateSecurityGroupRuleDescriptionsIngress": func() (input, output) {
			return new(gen.UpdateSecurityGroupRuleDescriptionsIngressRequest), new(gen.UpdateSecurityGroupRuleDescriptionsIngressResult)
		},
		"UpdateSecurityGroupRuleDescriptionsEgress": func() (input, output) {
			return new(gen.UpdateSecurityGroupRuleDescriptionsEgressRequest), new(gen.UpdateSecurityGroupRuleDescriptionsEgressResult)
		},
		"CreateNetworkInterface": func() (input, output) {
			return new(gen.CreateNetworkInterfaceRequest), new(gen.CreateNetworkInterfaceResult)
		},
		"AttachNetworkInterface": func() (input, output) {
			return new(gen.AttachNetworkInterfaceRequest), new(gen.AttachNetworkInterfaceResult)
		},
		"DetachNetworkInterface": func() (input, output) {
			return new(gen.DetachNetworkInterfaceRequest), new(gen.DetachNetworkInterfaceResult)
		},
		"DeleteNetworkInterface": func() (input, output) {
			return new(gen.DeleteNetworkInterfaceRequest), new(gen.DeleteNetworkInterfaceResult)
		},
		"ModifyNetworkInterfaceAttribute": func() (input, output) {
			return new(gen.ModifyNetworkInterfaceAttributeRequest), new(gen.ModifyNetworkInterfaceAttributeResult)
		},
		"DescribeNetworkInterfaceAttribute": func() (input, output) {
			return new(gen.DescribeNetworkInterfaceAttributeRequest), new(gen.DescribeNetworkInterfaceAttributeResult)
		},
		"ResetNetworkInterfaceAttribute": func() (input, output) {
			return new(gen.ResetNetworkInterfaceAttributeRequest), new(gen.ResetNetworkInterfaceAttributeResult)
		},
		"AssignPrivateIpAddresses": func() (input, output) {
			return new(gen.AssignPrivateIpAddressesRequest), new(gen.AssignPrivateIpAddressesResult)
		},
		"UnassignPrivateIpAddresses": func() (input, output) {
			return new(gen.UnassignPrivateIpAddressesRequest), new(gen.UnassignPrivateIpAddressesResult)
		},
		"AssignIpv6Addresses": func() (input, output) { return new(gen.AssignIpv6AddressesRequest), new(gen.AssignIpv6AddressesResult) },
		"UnassignIpv6Addresses": func() (input, output) {
			return new(gen.UnassignIpv6AddressesRequest), new(gen.UnassignIpv6AddressesResult)
		},
		"CreateNetworkAcl": func() (input, output) { return new(gen.CreateNetworkAclRequest), new(gen.CreateNetworkAclResult) },
		"DeleteNetworkAcl": func() (input, output) { return new(gen.DeleteNetworkAclRequest), new(gen.DeleteNetworkAclResult) },
		"CreateNetworkAclEntry": func() (input, output) {
			return new(gen.CreateNetworkAclEntryRequest), new(gen.CreateNetworkAclEntryResult)
		},
		"ReplaceNetworkAclEntry": func() (input, output) {
			return new(gen.ReplaceNetworkAclEntryRequest), new(gen.ReplaceNetworkAclEntryResult)
		},
		"DeleteNetworkAclEntry": func() (input, output) {
			return new(gen.DeleteNetworkAclEntryRequest), new(gen.DeleteNetworkAclEntryResult)
		},
		"ReplaceNetworkAclAssociation": func() (input, output) {
			return new(gen.ReplaceNetworkAclAssociationRequest), new(gen.ReplaceNetworkAclAssociationResult)
		},
		"CreateDhcpOptions": func() (input, output) { return new(gen.CreateDhcpOptionsRequest), new(gen.CreateDhcpOptionsResult) },
		"DeleteDhcpOptions": func() (input, output) { return new(gen.DeleteDhcpOptionsRequest), new(gen.DeleteDhcpOptionsResult) },
		"AssociateDhcpOptions": func() (input, output) {
			return new(gen.AssociateDhcpOptionsRequest), new(gen.AssociateDhcpOptionsResult)
		},
		"DescribeSecurityGroupReferences": func() (input, output) {
			return new(gen.DescribeSecurityGroupReferencesRequest), new(gen.DescribeSecurityGroupReferencesResult)
		},
		"GetSecurityGroupsForVpc": func() (input, output) {
			return new(gen.GetSecurityGroupsForVpcRequest), new(gen.GetSecurityGroupsForVpcResult)
		},
		"CreateManagedPrefixList": func() (input, output) {
			return new(gen.CreateManagedPrefixListRequest), new(gen.CreateManagedPrefixListResult)
		},
		"ModifyManagedPrefixList": func() (input, output) {
			return new(gen.ModifyManagedPrefixListRequest), new(gen.ModifyManagedPrefixListResult)
		},
		"DeleteManagedPrefixList": func() (input, output) {
			return new(gen.DeleteManagedPrefixListRequest), new(gen.DeleteManagedPrefixListResult)
		},
		"DescribeManagedPrefixLists": func() (input, output) {
			return new(gen.DescribeManagedPrefixListsRequest), new(gen.DescribeManagedPrefixListsResult)
		},
		"GetManagedPrefixListEntries": func() (input, output) {
			return new(gen.GetManagedPrefixListEntriesRequest), new(gen.GetManagedPrefixListEntriesResult)
		},
		"GetManagedPrefixListAssociations": func() (input, output) {
			return new(gen.GetManagedPrefixListAssociationsRequest), new(gen.GetManagedPrefixListAssociationsResult)
		},
		"RestoreManagedPrefixListVersion": func() (input, output) {
			return new(gen.RestoreManagedPrefixListVersionRequest), new(gen.RestoreManagedPrefixListVersionResult)
		},
		"DescribePrefixLists": func() (input, output) { return new(gen.DescribePrefixListsRequest), new(gen.DescribePrefixListsResult) },
		"DescribeVpcEndpointServices": func() (input, output) {
			return new(gen.DescribeVpcEndpointServicesRequest), new(gen.DescribeVpcEndpointServicesResult)
		},
		"CreateVpcEndpoint": func() (input, output) { return new(gen.CreateVpcEndpointRequest), new(gen.CreateVpcEndpointResult) },
		"DescribeVpcEndpoints": func() (input, output) {
			return new(gen.DescribeVpcEndpointsRequest), new(gen.DescribeVpcEndpointsResult)
		},
		"ModifyVpcEndpoint":  func() (input, output) { return new(gen.ModifyVpcEndpointRequest), new(gen.ModifyVpcEndpointResult) },
		"DeleteVpcEndpoints": func() (input, output) { return new(gen.DeleteVpcEndpointsRequest), new(gen.DeleteVpcEndpointsResult) },
		"CreateVpcEndpointServiceConfiguration": func() (input, output) {
			return new(gen.CreateVpcEndpointServiceConfigurationRequest), new(gen.CreateVpcEndpointServiceConfigurationResult)
		},
		"DescribeVpcEndpointServiceConfigurations": func() (input, output) {
			return new(gen.DescribeVpcEndpointServiceConfigurationsRequest), new(gen.DescribeVpcEndpointServiceConfigurationsResult)
		},
		"ModifyVpcEndpointServiceConfiguration": func() (input, output) {
			return new(gen.ModifyVpcEndpointServiceConfigurationRequest), new(gen.ModifyVpcEndpointServiceConfigurationResult)
		},
		"DeleteVpcEndpointServiceConfigurations": func() (input, output) {
			return new(gen.DeleteVpcEndpointServiceConfigurationsRequest), new(gen.DeleteVpcEndpointServiceConfigurationsResult)
		},
		"DescribeVpcEndpointServicePermissions": func() (input, output) {
			return new(gen.DescribeVpcEndpointServicePermissionsRequest), new(gen.DescribeVpcEndpointServicePermissionsResult)
		},
		"ModifyVpcEndpointServicePermissions": func() (input, output) {
			return new(gen.ModifyVpcEndpointServicePermissionsRequest), new(gen.ModifyVpcEndpointServicePermissionsResult)
		},
		"DescribeVpcEndpointConnections": func() (input, output) {
			return new(gen.DescribeVpcEndpointConnectionsRequest), new(gen.DescribeVpcEndpointConnectionsResult)
		},
		"AcceptVpcEndpointConnections": func() (input, output) {
			return new(gen.AcceptVpcEndpointConnectionsRequest), new(gen.AcceptVpcEndpointConnectionsResult)
		},
		"RejectVpcEndpointConnections": func() (input, output) {
			return new(gen.RejectVpcEndpointConnectionsRequest), new(gen.RejectVpcEndpointConnectionsResult)
		},
		"CreateFlowLogs":   func() (input, output) { return new(gen.CreateFlowLogsRequest), new(gen.CreateFlowLogsResult) },
		"DeleteFlowLogs":   func() (input, output) { return new(gen.DeleteFlowLogsRequest), new(gen.DeleteFlowLogsResult) },
		"DescribeFlowLogs": func() (input, output) { return new(gen.DescribeFlowLogsRequest), new(gen.DescribeFlowLogsResult) },
		"CreateTrafficMirrorTarget": func() (input, output) {
			return new(gen.CreateTrafficMirrorTargetRequest), new(gen.CreateTrafficMirrorTargetResult)
		},
		"DeleteTrafficMirrorTarget": func() (input, output) {
			return new(gen.DeleteTrafficMirrorTargetRequest), new(gen.DeleteTrafficMirrorTargetResult)
		},
		"DescribeTrafficMirrorTargets": func() (input, output) {
			return new(gen.DescribeTrafficMirrorTargetsRequest), new(gen.DescribeTrafficMirrorTargetsResult)
		},
		"CreateTrafficMirrorFilter": func() (input, output) {
			return new(gen.CreateTrafficMirrorFilterRequest), new(gen.CreateTrafficMirrorFilterResult)
		},
		"DeleteTrafficMirrorFilter": func() (input, output) {
			return new(gen.DeleteTrafficMirrorFilterRequest), new(gen.DeleteTrafficMirrorFilterResult)
		},
		"DescribeTrafficMirrorFilters": func() (input, output) {
			return new(gen.DescribeTrafficMirrorFiltersRequest), new(gen.DescribeTrafficMirrorFiltersResult)
		},
		"ModifyTrafficMirrorFilterNetworkServices": func() (input, output) {
			return new(gen.ModifyTrafficMirrorFilterNetworkServicesRequest), new(gen.ModifyTrafficMirrorFilterNetworkServicesResult)
		},
		"CreateTrafficMirrorFilterRule": func() (input, output) {
			return new(gen.CreateTrafficMirrorFilterRuleRequest), new(gen.CreateTrafficMirrorFilterRuleResult)
		},
		"DeleteTrafficMirrorFilterRule": func() (input, output) {
			return new(gen.DeleteTrafficMirrorFilterRuleRequest), new(gen.DeleteTrafficMirrorFilterRuleResult)
		},
		"DescribeTrafficMirrorFilterRules": func() (input, output) {
			return new(gen.DescribeTrafficMirrorFilterRulesRequest), new(gen.DescribeTrafficMirrorFilterRulesResult)
		},
		"ModifyTrafficMirrorFilterRule": func() (input, output) {
			return new(gen.ModifyTrafficMirrorFilterRuleRequest), new(gen.ModifyTrafficMirrorFilterRuleResult)
		},
		"CreateTrafficMirrorSession": func() (input, output) {
			return new(gen.CreateTrafficMirrorSessionRequest), new(gen.CreateTrafficMirrorSessionResult)
		},
		"DeleteTrafficMirrorSession": func() (input, output) {
			return new(gen.DeleteTrafficMirrorSessionRequest), new(gen.DeleteTrafficMirrorSessionResult)
		},
		"DescribeTrafficMirrorSessions": func() (input, output) {
			return new(gen.DescribeTrafficMirrorSessionsRequest), new(gen.DescribeTrafficMirrorSessionsResult)
		},
		"ModifyTrafficMirrorSession": func() (input, output) {
			return new(gen.ModifyTrafficMirrorSessionRequest), new(gen.ModifyTrafficMirrorSessionResult)
		},
		"CreateNetworkInsightsPath": func() (input, output) {
			return new(gen.CreateNetworkInsightsPathRequest), new(gen.CreateNetworkInsightsPathResult)
		},
		"DeleteNetworkInsightsPath": func() (input, output) {
			return new(gen.DeleteNetworkInsightsPathRequest), new(gen.DeleteNetworkInsightsPathResult)
		},
		"DescribeNetworkInsightsPaths": func() (input, output) {
			return new(gen.DescribeNetworkInsightsPathsRequest), new(gen.DescribeNetworkInsightsPathsResult)
		},
		"StartNetworkInsightsAnalysis": func() (input, output) {
			return new(gen.StartNetworkInsightsAnalysisRequest), new(gen.StartNetworkInsightsAnalysisResult)
		},
		"DeleteNetworkInsightsAnalysis": func() (input, output) {
			return new(gen.DeleteNetworkInsightsAnalysisRequest), new(gen.DeleteNetworkInsightsAnalysisResult)
		},
		"DescribeNetworkInsightsAnalyses": func() (input, output) {
			return new(gen.DescribeNetworkInsightsAnalysesRequest), new(gen.DescribeNetworkInsightsAnalysesResult)
		},
		"CreateTags":      func() (input, output) { return new(gen.CreateTagsRequest), new(gen.CreateTagsResult) },
		"DeleteTags":      func() (input, output) { return new(gen.DeleteTagsRequest), new(gen.DeleteTagsResult) },
		"DescribeTags":    func() (input, output) { return new(gen.DescribeTagsRequest), new(gen.DescribeTagsResult) },
		"DescribeRegions": func() (input, output) { return new(gen.DescribeRegionsRequest), new(gen.DescribeRegionsResult) },
		"DescribeAvailabilityZones": func() (input, output) {
			return new(gen.DescribeAvailabilityZonesRequest), new(gen.DescribeAvailabilityZonesResult)
		},
		"CreateInstanceConnectEndpoint": func() (input, output) {
			return new(gen.CreateInstanceConnectEndpointRequest), new(gen.CreateInstanceConnectEndpointResult)
		},
		"DescribeInstanceConnectEndpoints": func() (input, output) {
			return new(gen.DescribeInstanceConnectEndpointsRequest), new(gen.DescribeInstanceConnectEndpointsResult)
		},
		"DeleteInstanceConnectEndpoint": func() (input, output) {
			return new(gen.DeleteInstanceConnectEndpointRequest), new(gen.DeleteInstanceConnectEndpointResult)
		},
		"CreateClientVpnEndpoint": func() (input, output) {
			return new(gen.CreateClientVpnEndpointRequest), new(gen.CreateClientVpnEndpointResult)
		},
		"DescribeClientVpnEndpoints": func() (input, output) {
			return new(gen.DescribeClientVpnEndpointsRequest), new(gen.DescribeClientVpnEndpointsResult)
		},
		"ModifyClientVpnEndpoint": func() (input, output) {
			return new(gen.ModifyClientVpnEndpointRequest), new(gen.ModifyClientVpnEndpointResult)
		},
		"DeleteClientVpnEndpoint": func() (input, output) {
			return new(gen.DeleteClientVpnEndpointRequest), new(gen.DeleteClientVpnEndpointResult)
		},
		"AssociateClientVpnTargetNetwork": func() (input, output) {
			return new(gen.AssociateClientVpnTargetNetworkRequest), new(gen.AssociateClientVpnTargetNetworkResult)
		},
		"DescribeClientVpnTargetNetworks": func() (input, output) {
			return new(gen.DescribeClientVpnTargetNetworksRequest), new(gen.DescribeClientVpnTargetNetworksResult)
		},
		"DisassociateClientVpnTargetNetwork": func() (input, output) {
			return new(gen.DisassociateClientVpnTargetNetworkRequest), new(gen.DisassociateClientVpnTargetNetworkResult)
		},
		"ApplySecurityGroupsToClientVpnTargetNetwork": func() (input, output) {
			return new(gen.ApplySecurityGroupsToClientVpnTargetNetworkRequest), new(gen.ApplySecurityGroupsToClientVpnTargetNetworkResult)
		},
		"AuthorizeClientVpnIngress": func() (input, output) {
			return new(gen.AuthorizeClientVpnIngressRequest), new(gen.AuthorizeClientVpnIngressResult)
		},
		"DescribeClientVpnAuthorizationRules": func() (input, output) {
			return new(gen.DescribeClientVpnAuthorizationRulesRequest), new(gen.DescribeClientVpnAuthorizationRulesResult)
		},
		"RevokeClientVpnIngress": func() (input, output) {
			return new(gen.RevokeClientVpnIngressRequest), new(gen.RevokeClientVpnIngressResult)
		},
		"CreateClientVpnRoute": func() (input, output) {
			return new(gen.CreateClientVpnRouteRequest), new(gen.CreateClientVpnRouteResult)
		},
		"DescribeClientVpnRoutes": func() (input, output) {
			return new(gen.DescribeClientVpnRoutesRequest), new(gen.DescribeClientVpnRoutesResult)
		},
		"DeleteClientVpnRoute": func() (input, output) {
			return new(gen.DeleteClientVpnRouteRequest), new(gen.DeleteClientVpnRouteResult)
		},
		"DescribeClientVpnConnections": func() (input, output) {
			return new(gen.DescribeClientVpnConnectionsRequest), new(gen.DescribeClientVpnConnectionsResult)
		},
		"TerminateClientVpnConnections": func() (input, output) {
			return new(gen.TerminateClientVpnConnectionsRequest), new(gen.TerminateClientVpnConnectionsResult)
		},
		"ExportClientVpnClientConfiguration": func() (input, output) {
			return new(gen.ExportClientVpnClientConfigurationRequest), new(gen.ExportClientVpnClientConfigurationResult)
		},
		"ImportClientVpnClientCertificateRevocationList": func() (input, output) {
			return new(gen.ImportClientVpnClientCertificateRevocationListRequest), new(gen.ImportClientVpnClientCertificateRevocationListResult)
		},
		"ExportClientVpnClientCertificateRevocationList": func() (input, output) {
			return new(gen.ExportClientVpnClientCertificateRevocationListRequest), new(gen.ExportClientVpnClientCertificateRevocationListResult)
		},
		"CreateSubnetCidrReservation": func() (input, output) {
			return new(gen.CreateSubnetCidrReservationRequest), new(gen.CreateSubnetCidrReservationResult)
		},
		"GetSubnetCidrReservations": func() (input, output) {
			return new(gen.GetSubnetCidrReservationsRequest), new(gen.GetSubnetCidrReservationsResult)
		},
		"DeleteSubnetCidrReservation": func() (input, output) {
			return new(gen.DeleteSubnetCidrReservationRequest), new(gen.DeleteSubnetCidrReservationResult)
		},
		"RequestSpotInstances": func() (input, output) {
			return new(gen.RequestSpotInstancesRequest), new(gen.RequestSpotInstancesResult)
		},
		"DescribeSpotInstanceRequests": func() (input, output) {
			return new(gen.DescribeSpotInstanceRequestsRequest), new(gen.DescribeSpotInstanceRequestsResult)
		},
		"CancelSpotInstanceRequests": func() (input, output) {
			return new(gen.CancelSpotInstanceRequestsRequest), new(gen.CancelSpotInstanceRequestsResult)
		},
		"DescribeSpotPriceHistory": func() (input, output) {
			return new(gen.DescribeSpotPriceHistoryRequest), new(gen.DescribeSpotPriceHistoryResult)
		},
		"CreateFleet":    func() (input, output) { return new(gen.CreateFleetRequest), new(gen.CreateFleetResult) },
		"DescribeFleets": func() (input, output) { return new(gen.DescribeFleetsRequest), new(gen.DescribeFleetsResult) },
		"DescribeFleetInstances": func() (input, output) {
			return new(gen.DescribeFleetInstancesRequest), new(gen.DescribeFleetInstancesResult)
		},
		"RequestSpotFleet": func() (input, output) { return new(gen.RequestSpotFleetRequest), new(gen.RequestSpotFleetResponse) },
		"ModifySpotFleetRequest": func() (input, output) {
			return new(gen.ModifySpotFleetRequestRequest), new(gen.ModifySpotFleetRequestResponse)
		},
		"CancelSpotFleetRequests": func() (input, output) {
			return new(gen.CancelSpotFleetRequestsRequest), new(gen.CancelSpotFleetRequestsResponse)
		},
		"DescribeSpotFleetRequests": func() (input, output) {
			return new(gen.DescribeSpotFleetRequestsRequest), new(gen.DescribeSpotFleetRequestsResponse)
		},
		"DescribeSpotFleetInstances": func() (input, output) {
			return new(gen.DescribeSpotFleetInstancesRequest), new(gen.DescribeSpotFleetInstancesResponse)
		},
		"ModifyFleet":  func() (input, output) { return new(gen.ModifyFleetRequest), new(gen.ModifyFleetResult) },
		"DeleteFleets": func() (input, output) { return new(gen.DeleteFleetsRequest), new(gen.DeleteFleetsResult) },
	}},
	{sts.Service, table{
		"GetCallerIdentity":  func() (input, output) { return new(sts.GetCallerIdentityRequest), new(sts.GetCallerIdentityResponse) },
		"AssumeRole":         func() (input, output) { return new(sts.AssumeRoleRequest), new(sts.AssumeRoleResponse) },
		"GetSessionToken":    func() (input, output) { return new(sts.GetSessionTokenRequest), new(sts.GetSessionTokenResponse) },
		"GetFederationToken": func() (input, output) { return new(sts.GetFederationTokenRequest), new(sts.GetFederationTokenResponse) },
		"AssumeRoleWithWebIdentity": func() (input, output) {
			return new(sts.AssumeRoleWithWebIdentityRequest), new(sts.AssumeRoleWithWebIdentityResponse)
		},
		"DecodeAuthorizationMessage": func() (input, output) {
			return new(sts.DecodeAuthorizationMessageRequest), new(sts.DecodeAuthorizationMessageResponse)
		},
		"GetAccessKeyInfo": func() (input, output) { return new(sts.GetAccessKeyInfoRequest), new(sts.GetAccessKeyInfoResponse) },
	}},
	{ssm.Service, table{
		"PutParameter":        func() (input, output) { return new(ssm.PutParameterRequest), new(ssm.PutParameterResult) },
		"GetParameter":        func() (input, output) { return new(ssm.GetParameterRequest), new(ssm.GetParameterResult) },
		"GetParameters":       func() (input, output) { return new(ssm.GetParametersRequest), new(ssm.GetParametersResult) },
		"GetParametersByPath": func() (input, output) { return new(ssm.GetParametersByPathRequest), new(ssm.GetParametersByPathResult) },
		"GetParameterHistory": func() (input, output) { return new(ssm.GetParameterHistoryRequest), new(ssm.GetParameterHistoryResult) },
		"DeleteParameter":     func() (input, output) { return new(ssm.DeleteParameterRequest), new(ssm.DeleteParameterResult) },
		"DeleteParameters":    func() (input, output) { return new(ssm.DeleteParametersRequest), new(ssm.DeleteParametersResult) },
		"DescribeParameters":  func() (input, output) { return new(ssm.DescribeParametersRequest), new(ssm.DescribeParametersResult) },
		"LabelParameterVersion": func() (input, output) {
			return new(ssm.LabelParameterVersionRequest), new(ssm.LabelParameterVersionResult)
		},
		"UnlabelParameterVersion": func() (input, output) {
			return new(ssm.UnlabelParameterVersionRequest), new(ssm.UnlabelParameterVersionResult)
		},
		"AddTagsToResource": func() (input, output) { return new(ssm.AddTagsToResourceRequest), new(ssm.AddTagsToResourceResult) },
		"RemoveTagsFromResource": func() (input, output) {
			return new(ssm.RemoveTagsFromResourceRequest), new(ssm.RemoveTagsFromResourceResult)
		},
		"ListTagsForResource": func() (input, output) { return new(ssm.ListTagsForResourceRequest), new(ssm.ListTagsForResourceResult) },
		"SendCommand":         func() (input, output) { return new(ssm.SendCommandRequest), new(ssm.SendCommandResult) },
		"CancelCommand":       func() (input, output) { return new(ssm.CancelCommandRequest), new(ssm.CancelCommandResult) },
		"GetCommandInvocation": func() (input, output) {
			return new(ssm.GetCommandInvocationRequest), new(ssm.GetCommandInvocationResult)
		},
		"ListCommands": func() (input, output) { return new(ssm.ListCommandsRequest), new(ssm.ListCommandsResult) },
		"ListCommandInvocations": func() (input, output) {
			return new(ssm.ListCommandInvocationsRequest), new(ssm.ListCommandInvocationsResult)
		},
		"DescribeInstanceInformation": func() (input, output) {
			return new(ssm.DescribeInstanceInformationRequest), new(ssm.DescribeInstanceInformationResult)
		},
		"CreateDocument": func() (input, output) { return new(ssm.CreateDocumentRequest), new(ssm.CreateDocumentResult) },
		"UpdateDocument": func() (input, output) { return new(ssm.UpdateDocumentRequest), new(ssm.UpdateDocumentResult) },
		"UpdateDocumentDefaultVersion": func() (input, output) {
			return new(ssm.UpdateDocumentDefaultVersionRequest), new(ssm.UpdateDocumentDefaultVersionResult)
		},
		"DeleteDocument":   func() (input, output) { return new(ssm.DeleteDocumentRequest), new(ssm.DeleteDocumentResult) },
		"GetDocument":      func() (input, output) { return new(ssm.GetDocumentRequest), new(ssm.GetDocumentResult) },
		"DescribeDocument": func() (input, output) { return new(ssm.DescribeDocumentRequest), new(ssm.DescribeDocumentResult) },
		"DescribeDocumentPermission": func() (input, output) {
			return new(ssm.DescribeDocumentPermissionRequest), new(ssm.DescribeDocumentPermissionResponse)
		},
		"ListDocuments": func() (input, output) { return new(ssm.ListDocumentsRequest), new(ssm.ListDocumentsResult) },
		"ListDocumentVersions": func() (input, output) {
			return new(ssm.ListDocumentVersionsRequest), new(ssm.ListDocumentVersionsResult)
		},
		"CreateAssociation":   func() (input, output) { return new(ssm.CreateAssociationRequest), new(ssm.CreateAssociationResult) },
		"UpdateAssociation":   func() (input, output) { return new(ssm.UpdateAssociationRequest), new(ssm.UpdateAssociationResult) },
		"DeleteAssociation":   func() (input, output) { return new(ssm.DeleteAssociationRequest), new(ssm.DeleteAssociationResult) },
		"DescribeAssociation": func() (input, output) { return new(ssm.DescribeAssociationRequest), new(ssm.DescribeAssociationResult) },
		"ListAssociations":    func() (input, output) { return new(ssm.ListAssociationsRequest), new(ssm.ListAssociationsResult) },
		"StartAssociationsOnce": func() (input, output) {
			return new(ssm.StartAssociationsOnceRequest), new(ssm.StartAssociationsOnceResult)
		},
		"DescribeAssociationExecutions": func() (input, output) {
			return new(ssm.DescribeAssociationExecutionsRequest), new(ssm.DescribeAssociationExecutionsResult)
		},
		"DescribeAssociationExecutionTargets": func() (input, output) {
			return new(ssm.DescribeAssociationExecutionTargetsRequest), new(ssm.DescribeAssociationExecutionTargetsResult)
		},
		"ListInventoryEntries": func() (input, output) {
			return new(ssm.ListInventoryEntriesRequest), new(ssm.ListInventoryEntriesResult)
		},
		"DescribeInstancePatchStates": func() (input, output) {
			return new(ssm.DescribeInstancePatchStatesRequest), new(ssm.DescribeInstancePatchStatesResult)
		},
		"DescribeInstancePatches": func() (input, output) {
			return new(ssm.DescribeInstancePatchesRequest), new(ssm.DescribeInstancePatchesResult)
		},
		"ListComplianceItems": func() (input, output) { return new(ssm.ListComplianceItemsRequest), new(ssm.ListComplianceItemsResult) },
		"ListResourceComplianceSummaries": func() (input, output) {
			return new(ssm.ListResourceComplianceSummariesRequest), new(ssm.ListResourceComplianceSummariesResult)
		},
		"StartSession":     func() (input, output) { return new(ssm.StartSessionRequest), new(ssm.StartSessionResponse) },
		"TerminateSession": func() (input, output) { return new(ssm.TerminateSessionRequest), new(ssm.TerminateSessionResponse) },
		"ResumeSession":    func() (input, output) { return new(ssm.ResumeSessionRequest), new(ssm.ResumeSessionResponse) },
		"DescribeSessions": func() (input, output) { return new(ssm.DescribeSessionsRequest), new(ssm.DescribeSessionsResponse) },
		"GetConnectionStatus": func() (input, output) {
			return new(ssm.GetConnectionStatusRequest), new(ssm.GetConnectionStatusResponse)
		},
		"CancelMaintenanceWindowExecution": func() (input, output) {
			return new(ssm.CancelMaintenanceWindowExecutionRequest), new(ssm.CancelMaintenanceWindowExecutionResult)
		},
		"CreateMaintenanceWindow": func() (input, output) {
			return new(ssm.CreateMaintenanceWindowRequest), new(ssm.CreateMaintenanceWindowResult)
		},
		"DeleteMaintenanceWindow": func() (input, output) {
			return new(ssm.DeleteMaintenanceWindowRequest), new(ssm.DeleteMaintenanceWindowResult)
		},
		"DeregisterTargetFromMaintenanceWindow": func() (input, output) {
			return new(ssm.DeregisterTargetFromMaintenanceWindowRequest), new(ssm.DeregisterTargetFromMaintenanceWindowResult)
		},
		"DeregisterTaskFromMaintenanceWindow": func() (input, output) {
			return new(ssm.DeregisterTaskFromMaintenanceWindowRequest), new(ssm.DeregisterTaskFromMaintenanceWindowResult)
		},
		"DescribeAutomationExecutions": func() (input, output) {
			return new(ssm.DescribeAutomationExecutionsRequest), new(ssm.DescribeAutomationExecutionsResult)
		},
		"DescribeAutomationStepExecutions": func() (input, output) {
			return new(ssm.DescribeAutomationStepExecutionsRequest), new(ssm.DescribeAutomationStepExecutionsResult)
		},
		"DescribeMaintenanceWindowExecutionTaskInvocations": func() (input, output) {
			return new(ssm.DescribeMaintenanceWindowExecutionTaskInvocationsRequest), new(ssm.DescribeMaintenanceWindowExecutionTaskInvocationsResult)
		},
		"DescribeMaintenanceWindowExecutionTasks": func() (input, output) {
			return new(ssm.DescribeMaintenanceWindowExecutionTasksRequest), new(ssm.DescribeMaintenanceWindowExecutionTasksResult)
		},
		"DescribeMaintenanceWindowExecutions": func() (input, output) {
			return new(ssm.DescribeMaintenanceWindowExecutionsRequest), new(ssm.DescribeMaintenanceWindowExecutionsResult)
		},
		"DescribeMaintenanceWindowSchedule": func() (input, output) {
			return new(ssm.DescribeMaintenanceWindowScheduleRequest), new(ssm.DescribeMaintenanceWindowScheduleResult)
		},
		"DescribeMaintenanceWindowTargets": func() (input, output) {
			return new(ssm.DescribeMaintenanceWindowTargetsRequest), new(ssm.DescribeMaintenanceWindowTargetsResult)
		},
		"DescribeMaintenanceWindowTasks": func() (input, output) {
			return new(ssm.DescribeMaintenanceWindowTasksRequest), new(ssm.DescribeMaintenanceWindowTasksResult)
		},
		"DescribeMaintenanceWindows": func() (input, output) {
			return new(ssm.DescribeMaintenanceWindowsRequest), new(ssm.DescribeMaintenanceWindowsResult)
		},
		"DescribeMaintenanceWindowsForTarget": func() (input, output) {
			return new(ssm.DescribeMaintenanceWindowsForTargetRequest), new(ssm.DescribeMaintenanceWindowsForTargetResult)
		},
		"GetAutomationExecution": func() (input, output) {
			return new(ssm.GetAutomationExecutionRequest), new(ssm.GetAutomationExecutionResult)
		},
		"GetMaintenanceWindow": func() (input, output) {
			return new(ssm.GetMaintenanceWindowRequest), new(ssm.GetMaintenanceWindowResult)
		},
		"GetMaintenanceWindowExecution": func() (input, output) {
			return new(ssm.GetMaintenanceWindowExecutionRequest), new(ssm.GetMaintenanceWindowExecutionResult)
		},
		"GetMaintenanceWindowExecutionTask": func() (input, output) {
			return new(ssm.GetMaintenanceWindowExecutionTaskRequest), new(ssm.GetMaintenanceWindowExecutionTaskResult)
		},
		"GetMaintenanceWindowExecutionTaskInvocation": func() (input, output) {
			return new(ssm.GetMaintenanceWindowExecutionTaskInvocationRequest), new(ssm.GetMaintenanceWindowExecutionTaskInvocationResult)
		},
		"GetMaintenanceWindowTask": func() (input, output) {
			return new(ssm.GetMaintenanceWindowTaskRequest), new(ssm.GetMaintenanceWindowTaskResult)
		},
		"RegisterTargetWithMaintenanceWindow": func() (input, output) {
			return new(ssm.RegisterTargetWithMaintenanceWindowRequest), new(ssm.RegisterTargetWithMaintenanceWindowResult)
		},
		"RegisterTaskWithMaintenanceWindow": func() (input, output) {
			return new(ssm.RegisterTaskWithMaintenanceWindowRequest), new(ssm.RegisterTaskWithMaintenanceWindowResult)
		},
		"SendAutomationSignal": func() (input, output) {
			return new(ssm.SendAutomationSignalRequest), new(ssm.SendAutomationSignalResult)
		},
		"StartAutomationExecution": func() (input, output) {
			return new(ssm.StartAutomationExecutionRequest), new(ssm.StartAutomationExecutionResult)
		},
		"StopAutomationExecution": func() (input, output) {
			return new(ssm.StopAutomationExecutionRequest), new(ssm.StopAutomationExecutionResult)
		},
		"UpdateMaintenanceWindow": func() (input, output) {
			return new(ssm.UpdateMaintenanceWindowRequest), new(ssm.UpdateMaintenanceWindowResult)
		},
		"UpdateMaintenanceWindowTarget": func() (input, output) {
			return new(ssm.UpdateMaintenanceWindowTargetRequest), new(ssm.UpdateMaintenanceWindowTargetResult)
		},
		"UpdateMaintenanceWindowTask": func() (input, output) {
			return new(ssm.UpdateMaintenanceWindowTaskRequest), new(ssm.UpdateMaintenanceWindowTaskResult)
		},
	}},
	{cloudwatch.Service, table{
		"PutDashboard": func() (input, output) { return new(cloudwatch.PutDashboardInput), new(cloudwatch.PutDashboardOutput) },
		"GetDashboard": func() (input, output) { return new(cloudwatch.GetDashboardInput), new(cloudwatch.GetDashboardOutput) },
		"ListDashboards": func() (input, output) {
			return new(cloudwatch.ListDashboardsInput), new(cloudwatch.ListDashboardsOutput)
		},
		"DeleteDashboards": func() (input, output) {
			return new(cloudwatch.DeleteDashboardsInput), new(cloudwatch.DeleteDashboardsOutput)
		},
		"PutMetricData": func() (input, output) { return new(cloudwatch.PutMetricDataInput), new(cloudwatch.PutMetricDataResult) },
		"GetMetricData": func() (input, output) { return new(cloudwatch.GetMetricDataInput), new(cloudwatch.GetMetricDataOutput) },
		"GetMetricStatistics": func() (input, output) {
			return new(cloudwatch.GetMetricStatisticsInput), new(cloudwatch.GetMetricStatisticsOutput)
		},
		"ListMetrics": func() (input, output) { return new(cloudwatch.ListMetricsInput), new(cloudwatch.ListMetricsOutput) },
		"PutMetricAlarm": func() (input, output) {
			return new(cloudwatch.PutMetricAlarmInput), new(cloudwatch.PutMetricAlarmResult)
		},
		"PutCompositeAlarm": func() (input, output) {
			return new(cloudwatch.PutCompositeAlarmInput), new(cloudwatch.PutCompositeAlarmResult)
		},
		"DescribeAlarms": func() (input, output) {
			return new(cloudwatch.DescribeAlarmsInput), new(cloudwatch.DescribeAlarmsOutput)
		},
		"DescribeAlarmsForMetric": func() (input, output) {
			return new(cloudwatch.DescribeAlarmsForMetricInput), new(cloudwatch.DescribeAlarmsForMetricOutput)
		},
		"DeleteAlarms":  func() (input, output) { return new(cloudwatch.DeleteAlarmsInput), new(cloudwatch.DeleteAlarmsResult) },
		"SetAlarmState": func() (input, output) { return new(cloudwatch.SetAlarmStateInput), new(cloudwatch.SetAlarmStateResult) },
		"EnableAlarmActions": func() (input, output) {
			return new(cloudwatch.EnableAlarmActionsInput), new(cloudwatch.EnableAlarmActionsResult)
		},
		"DisableAlarmActions": func() (input, output) {
			return new(cloudwatch.DisableAlarmActionsInput), new(cloudwatch.DisableAlarmActionsResult)
		},
		"DescribeAlarmHistory": func() (input, output) {
			return new(cloudwatch.DescribeAlarmHistoryInput), new(cloudwatch.DescribeAlarmHistoryOutput)
		},
		"TagResource":   func() (input, output) { return new(cloudwatch.TagResourceInput), new(cloudwatch.TagResourceOutput) },
		"UntagResource": func() (input, output) { return new(cloudwatch.UntagResourceInput), new(cloudwatch.UntagResourceOutput) },
		"ListTagsForResource": func() (input, output) {
			return new(cloudwatch.ListTagsForResourceInput), new(cloudwatch.ListTagsForResourceOutput)
		},
		"PutAnomalyDetector": func() (input, output) {
			return new(cloudwatch.PutAnomalyDetectorInput), new(cloudwatch.PutAnomalyDetectorOutput)
		},
		"DescribeAnomalyDetectors": func() (input, output) {
			return new(cloudwatch.DescribeAnomalyDetectorsInput), new(cloudwatch.DescribeAnomalyDetectorsOutput)
		},
		"DeleteAnomalyDetector": func() (input, output) {
			return new(cloudwatch.DeleteAnomalyDetectorInput), new(cloudwatch.DeleteAnomalyDetectorOutput)
		},
	}},
	{ebs.Service, table{
		"StartSnapshot":      func() (input, output) { return new(ebs.StartSnapshotRequest), new(ebs.StartSnapshotResponse) },
		"PutSnapshotBlock":   func() (input, output) { return new(ebs.PutSnapshotBlockRequest), new(ebs.PutSnapshotBlockResponse) },
		"CompleteSnapshot":   func() (input, output) { return new(ebs.CompleteSnapshotRequest), new(ebs.CompleteSnapshotResponse) },
		"ListSnapshotBlocks": func() (input, output) { return new(ebs.ListSnapshotBlocksRequest), new(ebs.ListSnapshotBlocksResponse) },
		"ListChangedBlocks":  func() (input, output) { return new(ebs.ListChangedBlocksRequest), new(ebs.ListChangedBlocksResponse) },
		"GetSnapshotBlock":   func() (input, output) { return new(ebs.GetSnapshotBlockRequest), new(ebs.GetSnapshotBlockResponse) },
	}},
	{elasticfilesystem.Service, table{
		"CreateFileSystem": func() (input, output) {
			return new(elasticfilesystem.CreateFileSystemRequest), new(elasticfilesystem.FileSystemDescription)
		},
		"DescribeFileSystems": func() (input, output) {
			return new(elasticfilesystem.DescribeFileSystemsRequest), new(elasticfilesystem.DescribeFileSystemsResponse)
		},
		"UpdateFileSystem": func() (input, output) {
			return new(elasticfilesystem.UpdateFileSystemRequest), new(elasticfilesystem.FileSystemDescription)
		},
		"UpdateFileSystemProtection": func() (input, output) {
			return new(elasticfilesystem.UpdateFileSystemProtectionRequest), new(elasticfilesystem.FileSystemProtectionDescription)
		},
		"DeleteFileSystem": func() (input, output) {
			return new(elasticfilesystem.DeleteFileSystemRequest), new(elasticfilesystem.DeleteFileSystemResult)
		},
		"CreateMountTarget": func() (input, output) {
			return new(elasticfilesystem.CreateMountTargetRequest), new(elasticfilesystem.MountTargetDescription)
		},
		"DescribeMountTargets": func() (input, output) {
			return new(elasticfilesystem.DescribeMountTargetsRequest), new(elasticfilesystem.DescribeMountTargetsResponse)
		},
		"DeleteMountTarget": func() (input, output) {
			return new(elasticfilesystem.DeleteMountTargetRequest), new(elasticfilesystem.DeleteMountTargetResult)
		},
		"DescribeMountTargetSecurityGroups": func() (input, output) {
			return new(elasticfilesystem.DescribeMountTargetSecurityGroupsRequest), new(elasticfilesystem.DescribeMountTargetSecurityGroupsResponse)
		},
		"ModifyMountTargetSecurityGroups": func() (input, output) {
			return new(elasticfilesystem.ModifyMountTargetSecurityGroupsRequest), new(elasticfilesystem.ModifyMountTargetSecurityGroupsResult)
		},
		"PutFileSystemPolicy": func() (input, output) {
			return new(elasticfilesystem.PutFileSystemPolicyRequest), new(elasticfilesystem.FileSystemPolicyDescription)
		},
		"DescribeFileSystemPolicy": func() (input, output) {
			return new(elasticfilesystem.DescribeFileSystemPolicyRequest), new(elasticfilesystem.FileSystemPolicyDescription)
		},
		"DeleteFileSystemPolicy": func() (input, output) {
			return new(elasticfilesystem.DeleteFileSystemPolicyRequest), new(elasticfilesystem.DeleteFileSystemPolicyResult)
		},
		"PutBackupPolicy": func() (input, output) {
			return new(elasticfilesystem.PutBackupPolicyRequest), new(elasticfilesystem.BackupPolicyDescription)
		},
		"DescribeBackupPolicy": func() (input, output) {
			return new(elasticfilesystem.DescribeBackupPolicyRequest), new(elasticfilesystem.BackupPolicyDescription)
		},
		"PutLifecycleConfiguration": func() (input, output) {
			return new(elasticfilesystem.PutLifecycleConfigurationRequest), new(elasticfilesystem.LifecycleConfigurationDescription)
		},
		"DescribeLifecycleConfiguration": func() (input, output) {
			return new(elasticfilesystem.DescribeLifecycleConfigurationRequest), new(elasticfilesystem.LifecycleConfigurationDescription)
		},
		"TagResource": func() (input, output) {
			return new(elasticfilesystem.TagResourceRequest), new(elasticfilesystem.TagResourceResult)
		},
		"UntagResource": func() (input, output) {
			return new(elasticfilesystem.UntagResourceRequest), new(elasticfilesystem.UntagResourceResult)
		},
		"ListTagsForResource": func() (input, output) {
			return new(elasticfilesystem.ListTagsForResourceRequest), new(elasticfilesystem.ListTagsForResourceResponse)
		},
		"CreateTags": func() (input, output) {
			return new(elasticfilesystem.CreateTagsRequest), new(elasticfilesystem.CreateTagsResult)
		},
		"DeleteTags": func() (input, output) {
			return new(elasticfilesystem.DeleteTagsRequest), new(elasticfilesystem.DeleteTagsResult)
		},
		"DescribeTags": func() (input, output) {
			return new(elasticfilesystem.DescribeTagsRequest), new(elasticfilesystem.DescribeTagsResponse)
		},
	}},
	{rbin.Service, table{
		"CreateRule":    func() (input, output) { return new(rbin.CreateRuleRequest), new(rbin.CreateRuleResponse) },
		"GetRule":       func() (input, output) { return new(rbin.GetRuleRequest), new(rbin.GetRuleResponse) },
		"ListRules":     func() (input, output) { return new(rbin.ListRulesRequest), new(rbin.ListRulesResponse) },
		"UpdateRule":    func() (input, output) { return new(rbin.UpdateRuleRequest), new(rbin.UpdateRuleResponse) },
		"DeleteRule":    func() (input, output) { return new(rbin.DeleteRuleRequest), new(rbin.DeleteRuleResponse) },
		"LockRule":      func() (input, output) { return new(rbin.LockRuleRequest), new(rbin.LockRuleResponse) },
		"UnlockRule":    func() (input, output) { return new(rbin.UnlockRuleRequest), new(rbin.UnlockRuleResponse) },
		"TagResource":   func() (input, output) { return new(rbin.TagResourceRequest), new(rbin.TagResourceResponse) },
		"UntagResource": func() (input, output) { return new(rbin.UntagResourceRequest), new(rbin.UntagResourceResponse) },
		"ListTagsForResource": func() (input, output) {
			return new(rbin.ListTagsForResourceRequest), new(rbin.ListTagsForResourceResponse)
		},
	}},
	{costoptimizationhub.Service, table{
		"ListRecommendations": func() (input, output) {
			return new(costoptimizationhub.ListRecommendationsRequest), new(costoptimizationhub.ListRecommendationsResponse)
		},
		"ListRecommendationSummaries": func() (input, output) {
			return new(costoptimizationhub.ListRecommendationSummariesRequest), new(costoptimizationhub.ListRecommendationSummariesResponse)
		},
	}},
	{course.Service, table{
		"ListExercises": func() (input, output) { return new(course.ListExercisesRequest), new(course.ListExercisesResponse) },
		"GetExercise":   func() (input, output) { return new(course.GetExerciseRequest), new(course.GetExerciseResponse) },
		"CheckStep":     func() (input, output) { return new(course.CheckStepRequest), new(course.CheckStepResponse) },
		"GetHostView":   func() (input, output) { return new(course.GetHostViewRequest), new(course.GetHostViewResponse) },
	}},
	{jobs.Service, table{
		"PlanRollback":  func() (input, output) { return new(jobs.PlanRollbackRequest), new(jobs.PlanRollbackResponse) },
		"StartRollback": func() (input, output) { return new(jobs.StartRollbackRequest), new(jobs.StartRollbackResponse) },
		"PlanClone":     func() (input, output) { return new(jobs.PlanCloneRequest), new(jobs.PlanCloneResponse) },
		"StartClone":    func() (input, output) { return new(jobs.StartCloneRequest), new(jobs.StartCloneResponse) },
		"PlanResize":    func() (input, output) { return new(jobs.PlanResizeRequest), new(jobs.PlanResizeResponse) },
		"StartResize":   func() (input, output) { return new(jobs.StartResizeRequest), new(jobs.StartResizeResponse) },
		"PlanImport":    func() (input, output) { return new(jobs.PlanImportRequest), new(jobs.PlanImportResponse) },
		"StartImport":   func() (input, output) { return new(jobs.StartImportRequest), new(jobs.StartImportResponse) },
		"GetImport":     func() (input, output) { return new(jobs.GetImportRequest), new(jobs.GetImportResponse) },
		"UpdateImport":  func() (input, output) { return new(jobs.UpdateImportRequest), new(jobs.UpdateImportResponse) },
		"ListJobs":      func() (input, output) { return new(jobs.ListJobsRequest), new(jobs.ListJobsResponse) },
		"GetJob":        func() (input, output) { return new(jobs.GetJobRequest), new(jobs.GetJobResponse) },
		"CancelJob":     func() (input, output) { return new(jobs.CancelJobRequest), new(jobs.CancelJobResponse) },
		"DeleteJob":     func() (input, output) { return new(jobs.DeleteJobRequest), new(jobs.DeleteJobResponse) },
	}},
	{dlm.Service, table{
		"CreateLifecyclePolicy": func() (input, output) {
			return new(dlm.CreateLifecyclePolicyRequest), new(dlm.CreateLifecyclePolicyResponse)
		},
		"GetLifecyclePolicy": func() (input, output) { return new(dlm.GetLifecyclePolicyRequest), new(dlm.GetLifecyclePolicyResponse) },
		"GetLifecyclePolicies": func() (input, output) {
			return new(dlm.GetLifecyclePoliciesRequest), new(dlm.GetLifecyclePoliciesResponse)
		},
		"UpdateLifecyclePolicy": func() (input, output) {
			return new(dlm.UpdateLifecyclePolicyRequest), new(dlm.UpdateLifecyclePolicyResponse)
		},
		"DeleteLifecyclePolicy": func() (input, output) {
			return new(dlm.DeleteLifecyclePolicyRequest), new(dlm.DeleteLifecyclePolicyResponse)
		},
		"TagResource":   func() (input, output) { return new(dlm.TagResourceRequest), new(dlm.TagResourceResponse) },
		"UntagResource": func() (input, output) { return new(dlm.UntagResourceRequest), new(dlm.UntagResourceResponse) },
		"ListTagsForResource": func() (input, output) {
			return new(dlm.ListTagsForResourceRequest), new(dlm.ListTagsForResourceResponse)
		},
	}},
	{backup.Service, table{
		"CreateBackupVault": func() (input, output) { return new(backup.CreateBackupVaultInput), new(backup.CreateBackupVaultOutput) },
		"DescribeBackupVault": func() (input, output) {
			return new(backup.DescribeBackupVaultInput), new(backup.DescribeBackupVaultOutput)
		},
		"ListBackupVaults":  func() (input, output) { return new(backup.ListBackupVaultsInput), new(backup.ListBackupVaultsOutput) },
		"DeleteBackupVault": func() (input, output) { return new(backup.DeleteBackupVaultInput), new(backup.DeleteBackupVaultResult) },
		"PutBackupVaultLockConfiguration": func() (input, output) {
			return new(backup.PutBackupVaultLockConfigurationInput), new(backup.PutBackupVaultLockConfigurationResult)
		},
		"DeleteBackupVaultLockConfiguration": func() (input, output) {
			return new(backup.DeleteBackupVaultLockConfigurationInput), new(backup.DeleteBackupVaultLockConfigurationResult)
		},
		"PutBackupVaultNotifications": func() (input, output) {
			return new(backup.PutBackupVaultNotificationsInput), new(backup.PutBackupVaultNotificationsResult)
		},
		"GetBackupVaultNotifications": func() (input, output) {
			return new(backup.GetBackupVaultNotificationsInput), new(backup.GetBackupVaultNotificationsOutput)
		},
		"DeleteBackupVaultNotifications": func() (input, output) {
			return new(backup.DeleteBackupVaultNotificationsInput), new(backup.DeleteBackupVaultNotificationsResult)
		},
		"CreateBackupPlan": func() (input, output) { return new(backup.CreateBackupPlanInput), new(backup.CreateBackupPlanOutput) },
		"UpdateBackupPlan": func() (input, output) { return new(backup.UpdateBackupPlanInput), new(backup.UpdateBackupPlanOutput) },
		"GetBackupPlan":    func() (input, output) { return new(backup.GetBackupPlanInput), new(backup.GetBackupPlanOutput) },
		"ListBackupPlans":  func() (input, output) { return new(backup.ListBackupPlansInput), new(backup.ListBackupPlansOutput) },
		"DeleteBackupPlan": func() (input, output) { return new(backup.DeleteBackupPlanInput), new(backup.DeleteBackupPlanOutput) },
		"CreateBackupSelection": func() (input, output) {
			return new(backup.CreateBackupSelectionInput), new(backup.CreateBackupSelectionOutput)
		},
		"GetBackupSelection": func() (input, output) {
			return new(backup.GetBackupSelectionInput), new(backup.GetBackupSelectionOutput)
		},
		"ListBackupSelections": func() (input, output) {
			return new(backup.ListBackupSelectionsInput), new(backup.ListBackupSelectionsOutput)
		},
		"DeleteBackupSelection": func() (input, output) {
			return new(backup.DeleteBackupSelectionInput), new(backup.DeleteBackupSelectionResult)
		},
		"StartBackupJob":    func() (input, output) { return new(backup.StartBackupJobInput), new(backup.StartBackupJobOutput) },
		"StopBackupJob":     func() (input, output) { return new(backup.StopBackupJobInput), new(backup.StopBackupJobResult) },
		"DescribeBackupJob": func() (input, output) { return new(backup.DescribeBackupJobInput), new(backup.DescribeBackupJobOutput) },
		"ListBackupJobs":    func() (input, output) { return new(backup.ListBackupJobsInput), new(backup.ListBackupJobsOutput) },
		"DescribeRecoveryPoint": func() (input, output) {
			return new(backup.DescribeRecoveryPointInput), new(backup.DescribeRecoveryPointOutput)
		},
		"ListRecoveryPointsByBackupVault": func() (input, output) {
			return new(backup.ListRecoveryPointsByBackupVaultInput), new(backup.ListRecoveryPointsByBackupVaultOutput)
		},
		"ListRecoveryPointsByResource": func() (input, output) {
			return new(backup.ListRecoveryPointsByResourceInput), new(backup.ListRecoveryPointsByResourceOutput)
		},
		"DeleteRecoveryPoint": func() (input, output) {
			return new(backup.DeleteRecoveryPointInput), new(backup.DeleteRecoveryPointResult)
		},
		"UpdateRecoveryPointLifecycle": func() (input, output) {
			return new(backup.UpdateRecoveryPointLifecycleInput), new(backup.UpdateRecoveryPointLifecycleOutput)
		},
		"ListProtectedResources": func() (input, output) {
			return new(backup.ListProtectedResourcesInput), new(backup.ListProtectedResourcesOutput)
		},
		"DescribeProtectedResource": func() (input, output) {
			return new(backup.DescribeProtectedResourceInput), new(backup.DescribeProtectedResourceOutput)
		},
		"GetRecoveryPointRestoreMetadata": func() (input, output) {
			return new(backup.GetRecoveryPointRestoreMetadataInput), new(backup.GetRecoveryPointRestoreMetadataOutput)
		},
		"StartRestoreJob": func() (input, output) { return new(backup.StartRestoreJobInput), new(backup.StartRestoreJobOutput) },
		"DescribeRestoreJob": func() (input, output) {
			return new(backup.DescribeRestoreJobInput), new(backup.DescribeRestoreJobOutput)
		},
		"ListRestoreJobs": func() (input, output) { return new(backup.ListRestoreJobsInput), new(backup.ListRestoreJobsOutput) },
		"StartCopyJob":    func() (input, output) { return new(backup.StartCopyJobInput), new(backup.StartCopyJobOutput) },
		"DescribeCopyJob": func() (input, output) { return new(backup.DescribeCopyJobInput), new(backup.DescribeCopyJobOutput) },
		"ListCopyJobs":    func() (input, output) { return new(backup.ListCopyJobsInput), new(backup.ListCopyJobsOutput) },
		"GetSupportedResourceTypes": func() (input, output) {
			return new(backup.GetSupportedResourceTypesRequest), new(backup.GetSupportedResourceTypesOutput)
		},
		"DescribeRegionSettings": func() (input, output) {
			return new(backup.DescribeRegionSettingsInput), new(backup.DescribeRegionSettingsOutput)
		},
		"TagResource":   func() (input, output) { return new(backup.TagResourceInput), new(backup.TagResourceResult) },
		"UntagResource": func() (input, output) { return new(backup.UntagResourceInput), new(backup.UntagResourceResult) },
		"ListTags":      func() (input, output) { return new(backup.ListTagsInput), new(backup.ListTagsOutput) },
	}},
	{fis.Service, table{
		"CreateExperimentTemplate": func() (input, output) {
			return new(fis.CreateExperimentTemplateRequest), new(fis.CreateExperimentTemplateResponse)
		},
		"GetExperimentTemplate": func() (input, output) {
			return new(fis.GetExperimentTemplateRequest), new(fis.GetExperimentTemplateResponse)
		},
		"ListExperimentTemplates": func() (input, output) {
			return new(fis.ListExperimentTemplatesRequest), new(fis.ListExperimentTemplatesResponse)
		},
		"UpdateExperimentTemplate": func() (input, output) {
			return new(fis.UpdateExperimentTemplateRequest), new(fis.UpdateExperimentTemplateResponse)
		},
		"DeleteExperimentTemplate": func() (input, output) {
			return new(fis.DeleteExperimentTemplateRequest), new(fis.DeleteExperimentTemplateResponse)
		},
		"StartExperiment": func() (input, output) { return new(fis.StartExperimentRequest), new(fis.StartExperimentResponse) },
		"GetExperiment":   func() (input, output) { return new(fis.GetExperimentRequest), new(fis.GetExperimentResponse) },
		"ListExperiments": func() (input, output) { return new(fis.ListExperimentsRequest), new(fis.ListExperimentsResponse) },
		"StopExperiment":  func() (input, output) { return new(fis.StopExperimentRequest), new(fis.StopExperimentResponse) },
		"ListExperimentResolvedTargets": func() (input, output) {
			return new(fis.ListExperimentResolvedTargetsRequest), new(fis.ListExperimentResolvedTargetsResponse)
		},
		"ListActions": func() (input, output) { return new(fis.ListActionsRequest), new(fis.ListActionsResponse) },
		"GetAction":   func() (input, output) { return new(fis.GetActionRequest), new(fis.GetActionResponse) },
		"ListTargetResourceTypes": func() (input, output) {
			return new(fis.ListTargetResourceTypesRequest), new(fis.ListTargetResourceTypesResponse)
		},
		"GetTargetResourceType": func() (input, output) {
			return new(fis.GetTargetResourceTypeRequest), new(fis.GetTargetResourceTypeResponse)
		},
		"TagResource":   func() (input, output) { return new(fis.TagResourceRequest), new(fis.TagResourceResponse) },
		"UntagResource": func() (input, output) { return new(fis.UntagResourceRequest), new(fis.UntagResourceResponse) },
		"ListTagsForResource": func() (input, output) {
			return new(fis.ListTagsForResourceRequest), new(fis.ListTagsForResourceResponse)
		},
	}},
	{imagebuilder.Service, table{
		"CreateComponent": func() (input, output) {
			return new(imagebuilder.CreateComponentRequest), new(imagebuilder.CreateComponentResponse)
		},
		"GetComponent": func() (input, output) {
			return new(imagebuilder.GetComponentRequest), new(imagebuilder.GetComponentResponse)
		},
		"ListComponents": func() (input, output) {
			return new(imagebuilder.ListComponentsRequest), new(imagebuilder.ListComponentsResponse)
		},
		"DeleteComponent": func() (input, output) {
			return new(imagebuilder.DeleteComponentRequest), new(imagebuilder.DeleteComponentResponse)
		},
		"CreateImageRecipe": func() (input, output) {
			return new(imagebuilder.CreateImageRecipeRequest), new(imagebuilder.CreateImageRecipeResponse)
		},
		"GetImageRecipe": func() (input, output) {
			return new(imagebuilder.GetImageRecipeRequest), new(imagebuilder.GetImageRecipeResponse)
		},
		"ListImageRecipes": func() (input, output) {
			return new(imagebuilder.ListImageRecipesRequest), new(imagebuilder.ListImageRecipesResponse)
		},
		"DeleteImageRecipe": func() (input, output) {
			return new(imagebuilder.DeleteImageRecipeRequest), new(imagebuilder.DeleteImageRecipeResponse)
		},
		"CreateInfrastructureConfiguration": func() (input, output) {
			return new(imagebuilder.CreateInfrastructureConfigurationRequest), new(imagebuilder.CreateInfrastructureConfigurationResponse)
		},
		"GetInfrastructureConfiguration": func() (input, output) {
			return new(imagebuilder.GetInfrastructureConfigurationRequest), new(imagebuilder.GetInfrastructureConfigurationResponse)
		},
		"ListInfrastructureConfigurations": func() (input, output) {
			return new(imagebuilder.ListInfrastructureConfigurationsRequest), new(imagebuilder.ListInfrastructureConfigurationsResponse)
		},
		"DeleteInfrastructureConfiguration": func() (input, output) {
			return new(imagebuilder.DeleteInfrastructureConfigurationRequest), new(imagebuilder.DeleteInfrastructureConfigurationResponse)
		},
		"CreateDistributionConfiguration": func() (input, output) {
			return new(imagebuilder.CreateDistributionConfigurationRequest), new(imagebuilder.CreateDistributionConfigurationResponse)
		},
		"GetDistributionConfiguration": func() (input, output) {
			return new(imagebuilder.GetDistributionConfigurationRequest), new(imagebuilder.GetDistributionConfigurationResponse)
		},
		"ListDistributionConfigurations": func() (input, output) {
			return new(imagebuilder.ListDistributionConfigurationsRequest), new(imagebuilder.ListDistributionConfigurationsResponse)
		},
		"DeleteDistributionConfiguration": func() (input, output) {
			return new(imagebuilder.DeleteDistributionConfigurationRequest), new(imagebuilder.DeleteDistributionConfigurationResponse)
		},
		"CreateImagePipeline": func() (input, output) {
			return new(imagebuilder.CreateImagePipelineRequest), new(imagebuilder.CreateImagePipelineResponse)
		},
		"GetImagePipeline": func() (input, output) {
			return new(imagebuilder.GetImagePipelineRequest), new(imagebuilder.GetImagePipelineResponse)
		},
		"ListImagePipelines": func() (input, output) {
			return new(imagebuilder.ListImagePipelinesRequest), new(imagebuilder.ListImagePipelinesResponse)
		},
		"DeleteImagePipeline": func() (input, output) {
			return new(imagebuilder.DeleteImagePipelineRequest), new(imagebuilder.DeleteImagePipelineResponse)
		},
		"CreateImage": func() (input, output) {
			return new(imagebuilder.CreateImageRequest), new(imagebuilder.CreateImageResponse)
		},
		"GetImage": func() (input, output) { return new(imagebuilder.GetImageRequest), new(imagebuilder.GetImageResponse) },
		"ListImages": func() (input, output) {
			return new(imagebuilder.ListImagesRequest), new(imagebuilder.ListImagesResponse)
		},
		"DeleteImage": func() (input, output) {
			return new(imagebuilder.DeleteImageRequest), new(imagebuilder.DeleteImageResponse)
		},
		"UpdateInfrastructureConfiguration": func() (input, output) {
			return new(imagebuilder.UpdateInfrastructureConfigurationRequest), new(imagebuilder.UpdateInfrastructureConfigurationResponse)
		},
		"UpdateDistributionConfiguration": func() (input, output) {
			return new(imagebuilder.UpdateDistributionConfigurationRequest), new(imagebuilder.UpdateDistributionConfigurationResponse)
		},
		"UpdateImagePipeline": func() (input, output) {
			return new(imagebuilder.UpdateImagePipelineRequest), new(imagebuilder.UpdateImagePipelineResponse)
		},
		"ListComponentBuildVersions": func() (input, output) {
			return new(imagebuilder.ListComponentBuildVersionsRequest), new(imagebuilder.ListComponentBuildVersionsResponse)
		},
		"ListImageBuildVersions": func() (input, output) {
			return new(imagebuilder.ListImageBuildVersionsRequest), new(imagebuilder.ListImageBuildVersionsResponse)
		},
		"ListImagePipelineImages": func() (input, output) {
			return new(imagebuilder.ListImagePipelineImagesRequest), new(imagebuilder.ListImagePipelineImagesResponse)
		},
		"StartImagePipelineExecution": func() (input, output) {
			return new(imagebuilder.StartImagePipelineExecutionRequest), new(imagebuilder.StartImagePipelineExecutionResponse)
		},
		"CancelImageCreation": func() (input, output) {
			return new(imagebuilder.CancelImageCreationRequest), new(imagebuilder.CancelImageCreationResponse)
		},
		"ListWorkflowExecutions": func() (input, output) {
			return new(imagebuilder.ListWorkflowExecutionsRequest), new(imagebuilder.ListWorkflowExecutionsResponse)
		},
		"ListWorkflowStepExecutions": func() (input, output) {
			return new(imagebuilder.ListWorkflowStepExecutionsRequest), new(imagebuilder.ListWorkflowStepExecutionsResponse)
		},
		"TagResource": func() (input, output) {
			return new(imagebuilder.TagResourceRequest), new(imagebuilder.TagResourceResponse)
		},
		"UntagResource": func() (input, output) {
			return new(imagebuilder.UntagResourceRequest), new(imagebuilder.UntagResourceResponse)
		},
		"ListTagsForResource": func() (input, output) {
			return new(imagebuilder.ListTagsForResourceRequest), new(imagebuilder.ListTagsForResourceResponse)
		},
	}},
	{inspector2.Service, table{
		"Enable":  func() (input, output) { return new(inspector2.EnableRequest), new(inspector2.EnableResponse) },
		"Disable": func() (input, output) { return new(inspector2.DisableRequest), new(inspector2.DisableResponse) },
		"BatchGetAccountStatus": func() (input, output) {
			return new(inspector2.BatchGetAccountStatusRequest), new(inspector2.BatchGetAccountStatusResponse)
		},
		"ListCoverage": func() (input, output) {
			return new(inspector2.ListCoverageRequest), new(inspector2.ListCoverageResponse)
		},
		"ListFindings": func() (input, output) {
			return new(inspector2.ListFindingsRequest), new(inspector2.ListFindingsResponse)
		},
		"ListFindingAggregations": func() (input, output) {
			return new(inspector2.ListFindingAggregationsRequest), new(inspector2.ListFindingAggregationsResponse)
		},
	}},
	{iam.Service, table{
		"CreateUser":          func() (input, output) { return new(iam.CreateUserRequest), new(iam.CreateUserResponse) },
		"GetUser":             func() (input, output) { return new(iam.GetUserRequest), new(iam.GetUserResponse) },
		"ListUsers":           func() (input, output) { return new(iam.ListUsersRequest), new(iam.ListUsersResponse) },
		"UpdateUser":          func() (input, output) { return new(iam.UpdateUserRequest), new(iam.UpdateUserResult) },
		"DeleteUser":          func() (input, output) { return new(iam.DeleteUserRequest), new(iam.DeleteUserResult) },
		"CreateGroup":         func() (input, output) { return new(iam.CreateGroupRequest), new(iam.CreateGroupResponse) },
		"GetGroup":            func() (input, output) { return new(iam.GetGroupRequest), new(iam.GetGroupResponse) },
		"ListGroups":          func() (input, output) { return new(iam.ListGroupsRequest), new(iam.ListGroupsResponse) },
		"UpdateGroup":         func() (input, output) { return new(iam.UpdateGroupRequest), new(iam.UpdateGroupResult) },
		"DeleteGroup":         func() (input, output) { return new(iam.DeleteGroupRequest), new(iam.DeleteGroupResult) },
		"AddUserToGroup":      func() (input, output) { return new(iam.AddUserToGroupRequest), new(iam.AddUserToGroupResult) },
		"RemoveUserFromGroup": func() (input, output) { return new(iam.RemoveUserFromGroupRequest), new(iam.RemoveUserFromGroupResult) },
		"ListGroupsForUser":   func() (input, output) { return new(iam.ListGroupsForUserRequest), new(iam.ListGroupsForUserResponse) },
		"CreateRole":          func() (input, output) { return new(iam.CreateRoleRequest), new(iam.CreateRoleResponse) },
		"GetRole":             func() (input, output) { return new(iam.GetRoleRequest), new(iam.GetRoleResponse) },
		"ListRoles":           func() (input, output) { return new(iam.ListRolesRequest), new(iam.ListRolesResponse) },
		"UpdateRole":          func() (input, output) { return new(iam.UpdateRoleRequest), new(iam.UpdateRoleResponse) },
		"UpdateRoleDescription": func() (input, output) {
			return new(iam.UpdateRoleDescriptionRequest), new(iam.UpdateRoleDescriptionResponse)
		},
		"UpdateAssumeRolePolicy": func() (input, output) {
			return new(iam.UpdateAssumeRolePolicyRequest), new(iam.UpdateAssumeRolePolicyResult)
		},
		"DeleteRole": func() (input, output) { return new(iam.DeleteRoleRequest), new(iam.DeleteRoleResult) },
		"CreateServiceLinkedRole": func() (input, output) {
			return new(iam.CreateServiceLinkedRoleRequest), new(iam.CreateServiceLinkedRoleResponse)
		},
		"DeleteServiceLinkedRole": func() (input, output) {
			return new(iam.DeleteServiceLinkedRoleRequest), new(iam.DeleteServiceLinkedRoleResponse)
		},
		"GetServiceLinkedRoleDeletionStatus": func() (input, output) {
			return new(iam.GetServiceLinkedRoleDeletionStatusRequest), new(iam.GetServiceLinkedRoleDeletionStatusResponse)
		},
		"PutUserPolicy":     func() (input, output) { return new(iam.PutUserPolicyRequest), new(iam.PutUserPolicyResult) },
		"GetUserPolicy":     func() (input, output) { return new(iam.GetUserPolicyRequest), new(iam.GetUserPolicyResponse) },
		"ListUserPolicies":  func() (input, output) { return new(iam.ListUserPoliciesRequest), new(iam.ListUserPoliciesResponse) },
		"DeleteUserPolicy":  func() (input, output) { return new(iam.DeleteUserPolicyRequest), new(iam.DeleteUserPolicyResult) },
		"PutGroupPolicy":    func() (input, output) { return new(iam.PutGroupPolicyRequest), new(iam.PutGroupPolicyResult) },
		"GetGroupPolicy":    func() (input, output) { return new(iam.GetGroupPolicyRequest), new(iam.GetGroupPolicyResponse) },
		"ListGroupPolicies": func() (input, output) { return new(iam.ListGroupPoliciesRequest), new(iam.ListGroupPoliciesResponse) },
		"DeleteGroupPolicy": func() (input, output) { return new(iam.DeleteGroupPolicyRequest), new(iam.DeleteGroupPolicyResult) },
		"PutRolePolicy":     func() (input, output) { return new(iam.PutRolePolicyRequest), new(iam.PutRolePolicyResult) },
		"GetRolePolicy":     func() (input, output) { return new(iam.GetRolePolicyRequest), new(iam.GetRolePolicyResponse) },
		"ListRolePolicies":  func() (input, output) { return new(iam.ListRolePoliciesRequest), new(iam.ListRolePoliciesResponse) },
		"DeleteRolePolicy":  func() (input, output) { return new(iam.DeleteRolePolicyRequest), new(iam.DeleteRolePolicyResult) },
		"AttachUserPolicy":  func() (input, output) { return new(iam.AttachUserPolicyRequest), new(iam.AttachUserPolicyResult) },
		"DetachUserPolicy":  func() (input, output) { return new(iam.DetachUserPolicyRequest), new(iam.DetachUserPolicyResult) },
		"ListAttachedUserPolicies": func() (input, output) {
			return new(iam.ListAttachedUserPoliciesRequest), new(iam.ListAttachedUserPoliciesResponse)
		},
		"AttachGroupPolicy": func() (input, output) { return new(iam.AttachGroupPolicyRequest), new(iam.AttachGroupPolicyResult) },
		"DetachGroupPolicy": func() (input, output) { return new(iam.DetachGroupPolicyRequest), new(iam.DetachGroupPolicyResult) },
		"ListAttachedGroupPolicies": func() (input, output) {
			return new(iam.ListAttachedGroupPoliciesRequest), new(iam.ListAttachedGroupPoliciesResponse)
		},
		"AttachRolePolicy": func() (input, output) { return new(iam.AttachRolePolicyRequest), new(iam.AttachRolePolicyResult) },
		"DetachRolePolicy": func() (input, output) { return new(iam.DetachRolePolicyRequest), new(iam.DetachRolePolicyResult) },
		"ListAttachedRolePolicies": func() (input, output) {
			return new(iam.ListAttachedRolePoliciesRequest), new(iam.ListAttachedRolePoliciesResponse)
		},
		"PutUserPermissionsBoundary": func() (input, output) {
			return new(iam.PutUserPermissionsBoundaryRequest), new(iam.PutUserPermissionsBoundaryResult)
		},
		"DeleteUserPermissionsBoundary": func() (input, output) {
			return new(iam.DeleteUserPermissionsBoundaryRequest), new(iam.DeleteUserPermissionsBoundaryResult)
		},
		"PutRolePermissionsBoundary": func() (input, output) {
			return new(iam.PutRolePermissionsBoundaryRequest), new(iam.PutRolePermissionsBoundaryResult)
		},
		"DeleteRolePermissionsBoundary": func() (input, output) {
			return new(iam.DeleteRolePermissionsBoundaryRequest), new(iam.DeleteRolePermissionsBoundaryResult)
		},
		"CreatePolicy": func() (input, output) { return new(iam.CreatePolicyRequest), new(iam.CreatePolicyResponse) },
		"GetPolicy":    func() (input, output) { return new(iam.GetPolicyRequest), new(iam.GetPolicyResponse) },
		"ListPolicies": func() (input, output) { return new(iam.ListPoliciesRequest), new(iam.ListPoliciesResponse) },
		"DeletePolicy": func() (input, output) { return new(iam.DeletePolicyRequest), new(iam.DeletePolicyResult) },
		"CreatePolicyVersion": func() (input, output) {
			return new(iam.CreatePolicyVersionRequest), new(iam.CreatePolicyVersionResponse)
		},
		"GetPolicyVersion":    func() (input, output) { return new(iam.GetPolicyVersionRequest), new(iam.GetPolicyVersionResponse) },
		"ListPolicyVersions":  func() (input, output) { return new(iam.ListPolicyVersionsRequest), new(iam.ListPolicyVersionsResponse) },
		"DeletePolicyVersion": func() (input, output) { return new(iam.DeletePolicyVersionRequest), new(iam.DeletePolicyVersionResult) },
		"SetDefaultPolicyVersion": func() (input, output) {
			return new(iam.SetDefaultPolicyVersionRequest), new(iam.SetDefaultPolicyVersionResult)
		},
		"ListEntitiesForPolicy": func() (input, output) {
			return new(iam.ListEntitiesForPolicyRequest), new(iam.ListEntitiesForPolicyResponse)
		},
		"CreateAccessKey": func() (input, output) { return new(iam.CreateAccessKeyRequest), new(iam.CreateAccessKeyResponse) },
		"GetAccessKeyLastUsed": func() (input, output) {
			return new(iam.GetAccessKeyLastUsedRequest), new(iam.GetAccessKeyLastUsedResponse)
		},
		"ListAccessKeys":  func() (input, output) { return new(iam.ListAccessKeysRequest), new(iam.ListAccessKeysResponse) },
		"UpdateAccessKey": func() (input, output) { return new(iam.UpdateAccessKeyRequest), new(iam.UpdateAccessKeyResult) },
		"DeleteAccessKey": func() (input, output) { return new(iam.DeleteAccessKeyRequest), new(iam.DeleteAccessKeyResult) },
		"CreateInstanceProfile": func() (input, output) {
			return new(iam.CreateInstanceProfileRequest), new(iam.CreateInstanceProfileResponse)
		},
		"GetInstanceProfile": func() (input, output) { return new(iam.GetInstanceProfileRequest), new(iam.GetInstanceProfileResponse) },
		"ListInstanceProfiles": func() (input, output) {
			return new(iam.ListInstanceProfilesRequest), new(iam.ListInstanceProfilesResponse)
		},
		"ListInstanceProfilesForRole": func() (input, output) {
			return new(iam.ListInstanceProfilesForRoleRequest), new(iam.ListInstanceProfilesForRoleResponse)
		},
		"DeleteInstanceProfile": func() (input, output) {
			return new(iam.DeleteInstanceProfileRequest), new(iam.DeleteInstanceProfileResult)
		},
		"AddRoleToInstanceProfile": func() (input, output) {
			return new(iam.AddRoleToInstanceProfileRequest), new(iam.AddRoleToInstanceProfileResult)
		},
		"RemoveRoleFromInstanceProfile": func() (input, output) {
			return new(iam.RemoveRoleFromInstanceProfileRequest), new(iam.RemoveRoleFromInstanceProfileResult)
		},
		"TagUser":            func() (input, output) { return new(iam.TagUserRequest), new(iam.TagUserResult) },
		"UntagUser":          func() (input, output) { return new(iam.UntagUserRequest), new(iam.UntagUserResult) },
		"ListUserTags":       func() (input, output) { return new(iam.ListUserTagsRequest), new(iam.ListUserTagsResponse) },
		"TagRole":            func() (input, output) { return new(iam.TagRoleRequest), new(iam.TagRoleResult) },
		"UntagRole":          func() (input, output) { return new(iam.UntagRoleRequest), new(iam.UntagRoleResult) },
		"ListRoleTags":       func() (input, output) { return new(iam.ListRoleTagsRequest), new(iam.ListRoleTagsResponse) },
		"TagPolicy":          func() (input, output) { return new(iam.TagPolicyRequest), new(iam.TagPolicyResult) },
		"UntagPolicy":        func() (input, output) { return new(iam.UntagPolicyRequest), new(iam.UntagPolicyResult) },
		"ListPolicyTags":     func() (input, output) { return new(iam.ListPolicyTagsRequest), new(iam.ListPolicyTagsResponse) },
		"TagInstanceProfile": func() (input, output) { return new(iam.TagInstanceProfileRequest), new(iam.TagInstanceProfileResult) },
		"UntagInstanceProfile": func() (input, output) {
			return new(iam.UntagInstanceProfileRequest), new(iam.UntagInstanceProfileResult)
		},
		"ListInstanceProfileTags": func() (input, output) {
			return new(iam.ListInstanceProfileTagsRequest), new(iam.ListInstanceProfileTagsResponse)
		},
		"GetAccountSummary": func() (input, output) { return new(iam.GetAccountSummaryRequest), new(iam.GetAccountSummaryResponse) },
		"GetAccountAuthorizationDetails": func() (input, output) {
			return new(iam.GetAccountAuthorizationDetailsRequest), new(iam.GetAccountAuthorizationDetailsResponse)
		},
		"CreateAccountAlias":   func() (input, output) { return new(iam.CreateAccountAliasRequest), new(iam.CreateAccountAliasResult) },
		"DeleteAccountAlias":   func() (input, output) { return new(iam.DeleteAccountAliasRequest), new(iam.DeleteAccountAliasResult) },
		"ListAccountAliases":   func() (input, output) { return new(iam.ListAccountAliasesRequest), new(iam.ListAccountAliasesResponse) },
		"SimulateCustomPolicy": func() (input, output) { return new(iam.SimulateCustomPolicyRequest), new(iam.SimulatePolicyResponse) },
		"SimulatePrincipalPolicy": func() (input, output) {
			return new(iam.SimulatePrincipalPolicyRequest), new(iam.SimulatePolicyResponse)
		},
		"GetContextKeysForCustomPolicy": func() (input, output) {
			return new(iam.GetContextKeysForCustomPolicyRequest), new(iam.GetContextKeysForPolicyResponse)
		},
		"GetContextKeysForPrincipalPolicy": func() (input, output) {
			return new(iam.GetContextKeysForPrincipalPolicyRequest), new(iam.GetContextKeysForPolicyResponse)
		},
		"CreateLoginProfile": func() (input, output) { return new(iam.CreateLoginProfileRequest), new(iam.CreateLoginProfileResponse) },
		"GetLoginProfile":    func() (input, output) { return new(iam.GetLoginProfileRequest), new(iam.GetLoginProfileResponse) },
		"UpdateLoginProfile": func() (input, output) { return new(iam.UpdateLoginProfileRequest), new(iam.UpdateLoginProfileResult) },
		"DeleteLoginProfile": func() (input, output) { return new(iam.DeleteLoginProfileRequest), new(iam.DeleteLoginProfileResult) },
		"ChangePassword":     func() (input, output) { return new(iam.ChangePasswordRequest), new(iam.ChangePasswordResult) },
		"GetAccountPasswordPolicy": func() (input, output) {
			return new(iam.GetAccountPasswordPolicyRequest), new(iam.GetAccountPasswordPolicyResponse)
		},
		"UpdateAccountPasswordPolicy": func() (input, output) {
			return new(iam.UpdateAccountPasswordPolicyRequest), new(iam.UpdateAccountPasswordPolicyResult)
		},
		"DeleteAccountPasswordPolicy": func() (input, output) {
			return new(iam.DeleteAccountPasswordPolicyRequest), new(iam.DeleteAccountPasswordPolicyResult)
		},
		"CreateVirtualMFADevice": func() (input, output) {
			return new(iam.CreateVirtualMFADeviceRequest), new(iam.CreateVirtualMFADeviceResponse)
		},
		"EnableMFADevice":     func() (input, output) { return new(iam.EnableMFADeviceRequest), new(iam.EnableMFADeviceResult) },
		"DeactivateMFADevice": func() (input, output) { return new(iam.DeactivateMFADeviceRequest), new(iam.DeactivateMFADeviceResult) },
		"ResyncMFADevice":     func() (input, output) { return new(iam.ResyncMFADeviceRequest), new(iam.ResyncMFADeviceResult) },
		"ListMFADevices":      func() (input, output) { return new(iam.ListMFADevicesRequest), new(iam.ListMFADevicesResponse) },
		"ListVirtualMFADevices": func() (input, output) {
			return new(iam.ListVirtualMFADevicesRequest), new(iam.ListVirtualMFADevicesResponse)
		},
		"GetMFADevice": func() (input, output) { return new(iam.GetMFADeviceRequest), new(iam.GetMFADeviceResponse) },
		"DeleteVirtualMFADevice": func() (input, output) {
			return new(iam.DeleteVirtualMFADeviceRequest), new(iam.DeleteVirtualMFADeviceResult)
		},
		"TagMFADevice":      func() (input, output) { return new(iam.TagMFADeviceRequest), new(iam.TagMFADeviceResult) },
		"UntagMFADevice":    func() (input, output) { return new(iam.UntagMFADeviceRequest), new(iam.UntagMFADeviceResult) },
		"ListMFADeviceTags": func() (input, output) { return new(iam.ListMFADeviceTagsRequest), new(iam.ListMFADeviceTagsResponse) },
		"CreateOpenIDConnectProvider": func() (input, output) {
			return new(iam.CreateOpenIDConnectProviderRequest), new(iam.CreateOpenIDConnectProviderResponse)
		},
		"GetOpenIDConnectProvider": func() (input, output) {
			return new(iam.GetOpenIDConnectProviderRequest), new(iam.GetOpenIDConnectProviderResponse)
		},
		"ListOpenIDConnectProviders": func() (input, output) {
			return new(iam.ListOpenIDConnectProvidersRequest), new(iam.ListOpenIDConnectProvidersResponse)
		},
		"UpdateOpenIDConnectProviderThumbprint": func() (input, output) {
			return new(iam.UpdateOpenIDConnectProviderThumbprintRequest), new(iam.UpdateOpenIDConnectProviderThumbprintResult)
		},
		"AddClientIDToOpenIDConnectProvider": func() (input, output) {
			return new(iam.AddClientIDToOpenIDConnectProviderRequest), new(iam.AddClientIDToOpenIDConnectProviderResult)
		},
		"RemoveClientIDFromOpenIDConnectProvider": func() (input, output) {
			return new(iam.RemoveClientIDFromOpenIDConnectProviderRequest), new(iam.RemoveClientIDFromOpenIDConnectProviderResult)
		},
		"DeleteOpenIDConnectProvider": func() (input, output) {
			return new(iam.DeleteOpenIDConnectProviderRequest), new(iam.DeleteOpenIDConnectProviderResult)
		},
		"TagOpenIDConnectProvider": func() (input, output) {
			return new(iam.TagOpenIDConnectProviderRequest), new(iam.TagOpenIDConnectProviderResult)
		},
		"UntagOpenIDConnectProvider": func() (input, output) {
			return new(iam.UntagOpenIDConnectProviderRequest), new(iam.UntagOpenIDConnectProviderResult)
		},
		"ListOpenIDConnectProviderTags": func() (input, output) {
			return new(iam.ListOpenIDConnectProviderTagsRequest), new(iam.ListOpenIDConnectProviderTagsResponse)
		},
	}},
	{kms.Service, table{
		"CreateKey":   func() (input, output) { return new(kms.CreateKeyRequest), new(kms.CreateKeyResponse) },
		"DescribeKey": func() (input, output) { return new(kms.DescribeKeyRequest), new(kms.DescribeKeyResponse) },
		"ListKeys":    func() (input, output) { return new(kms.ListKeysRequest), new(kms.ListKeysResponse) },
		"CreateAlias": func() (input, output) { return new(kms.CreateAliasRequest), new(kms.CreateAliasResult) },
		"UpdateAlias": func() (input, output) { return new(kms.UpdateAliasRequest), new(kms.UpdateAliasResult) },
		"DeleteAlias": func() (input, output) { return new(kms.DeleteAliasRequest), new(kms.DeleteAliasResult) },
		"ListAliases": func() (input, output) { return new(kms.ListAliasesRequest), new(kms.ListAliasesResponse) },
		"EnableKey":   func() (input, output) { return new(kms.EnableKeyRequest), new(kms.EnableKeyResult) },
		"DisableKey":  func() (input, output) { return new(kms.DisableKeyRequest), new(kms.DisableKeyResult) },
		"ScheduleKeyDeletion": func() (input, output) {
			return new(kms.ScheduleKeyDeletionRequest), new(kms.ScheduleKeyDeletionResponse)
		},
		"CancelKeyDeletion":  func() (input, output) { return new(kms.CancelKeyDeletionRequest), new(kms.CancelKeyDeletionResponse) },
		"EnableKeyRotation":  func() (input, output) { return new(kms.EnableKeyRotationRequest), new(kms.EnableKeyRotationResult) },
		"DisableKeyRotation": func() (input, output) { return new(kms.DisableKeyRotationRequest), new(kms.DisableKeyRotationResult) },
		"GetKeyRotationStatus": func() (input, output) {
			return new(kms.GetKeyRotationStatusRequest), new(kms.GetKeyRotationStatusResponse)
		},
		"RotateKeyOnDemand": func() (input, output) { return new(kms.RotateKeyOnDemandRequest), new(kms.RotateKeyOnDemandResponse) },
		"ListKeyRotations":  func() (input, output) { return new(kms.ListKeyRotationsRequest), new(kms.ListKeyRotationsResponse) },
		"Encrypt":           func() (input, output) { return new(kms.EncryptRequest), new(kms.EncryptResponse) },
		"Decrypt":           func() (input, output) { return new(kms.DecryptRequest), new(kms.DecryptResponse) },
		"ReEncrypt":         func() (input, output) { return new(kms.ReEncryptRequest), new(kms.ReEncryptResponse) },
		"GenerateDataKey":   func() (input, output) { return new(kms.GenerateDataKeyRequest), new(kms.GenerateDataKeyResponse) },
		"GenerateDataKeyWithoutPlaintext": func() (input, output) {
			return new(kms.GenerateDataKeyWithoutPlaintextRequest), new(kms.GenerateDataKeyWithoutPlaintextResponse)
		},
		"GenerateRandom":   func() (input, output) { return new(kms.GenerateRandomRequest), new(kms.GenerateRandomResponse) },
		"PutKeyPolicy":     func() (input, output) { return new(kms.PutKeyPolicyRequest), new(kms.PutKeyPolicyResult) },
		"GetKeyPolicy":     func() (input, output) { return new(kms.GetKeyPolicyRequest), new(kms.GetKeyPolicyResponse) },
		"ListKeyPolicies":  func() (input, output) { return new(kms.ListKeyPoliciesRequest), new(kms.ListKeyPoliciesResponse) },
		"TagResource":      func() (input, output) { return new(kms.TagResourceRequest), new(kms.TagResourceResult) },
		"UntagResource":    func() (input, output) { return new(kms.UntagResourceRequest), new(kms.UntagResourceResult) },
		"ListResourceTags": func() (input, output) { return new(kms.ListResourceTagsRequest), new(kms.ListResourceTagsResponse) },
		"UpdateKeyDescription": func() (input, output) {
			return new(kms.UpdateKeyDescriptionRequest), new(kms.UpdateKeyDescriptionResult)
		},
		"CreateGrant":         func() (input, output) { return new(kms.CreateGrantRequest), new(kms.CreateGrantResponse) },
		"ListGrants":          func() (input, output) { return new(kms.ListGrantsRequest), new(kms.ListGrantsResponse) },
		"RevokeGrant":         func() (input, output) { return new(kms.RevokeGrantRequest), new(kms.RevokeGrantResult) },
		"RetireGrant":         func() (input, output) { return new(kms.RetireGrantRequest), new(kms.RetireGrantResult) },
		"ListRetirableGrants": func() (input, output) { return new(kms.ListRetirableGrantsRequest), new(kms.ListGrantsResponse) },
	}},
	{servicequotas.Service, table{
		"ListServices": func() (input, output) {
			return new(servicequotas.ListServicesRequest), new(servicequotas.ListServicesResponse)
		},
		"ListServiceQuotas": func() (input, output) {
			return new(servicequotas.ListServiceQuotasRequest), new(servicequotas.ListServiceQuotasResponse)
		},
		"GetServiceQuota": func() (input, output) {
			return new(servicequotas.GetServiceQuotaRequest), new(servicequotas.GetServiceQuotaResponse)
		},
		"ListAWSDefaultServiceQuotas": func() (input, output) {
			return new(servicequotas.ListAWSDefaultServiceQuotasRequest), new(servicequotas.ListAWSDefaultServiceQuotasResponse)
		},
		"GetAWSDefaultServiceQuota": func() (input, output) {
			return new(servicequotas.GetAWSDefaultServiceQuotaRequest), new(servicequotas.GetAWSDefaultServiceQuotaResponse)
		},
		"RequestServiceQuotaIncrease": func() (input, output) {
			return new(servicequotas.RequestServiceQuotaIncreaseRequest), new(servicequotas.RequestServiceQuotaIncreaseResponse)
		},
		"GetRequestedServiceQuotaChange": func() (input, output) {
			return new(servicequotas.GetRequestedServiceQuotaChangeRequest), new(servicequotas.GetRequestedServiceQuotaChangeResponse)
		},
		"ListRequestedServiceQuotaChangeHistory": func() (input, output) {
			return new(servicequotas.ListRequestedServiceQuotaChangeHistoryRequest), new(servicequotas.ListRequestedServiceQuotaChangeHistoryResponse)
		},
		"ListRequestedServiceQuotaChangeHistoryByQuota": func() (input, output) {
			return new(servicequotas.ListRequestedServiceQuotaChangeHistoryByQuotaRequest), new(servicequotas.ListRequestedServiceQuotaChangeHistoryByQuotaResponse)
		},
		"TagResource": func() (input, output) {
			return new(servicequotas.TagResourceRequest), new(servicequotas.TagResourceResponse)
		},
		"UntagResource": func() (input, output) {
			return new(servicequotas.UntagResourceRequest), new(servicequotas.UntagResourceResponse)
		},
		"ListTagsForResource": func() (input, output) {
			return new(servicequotas.ListTagsForResourceRequest), new(servicequotas.ListTagsForResourceResponse)
		},
	}},
	{cloudtrail.Service, table{
		"LookupEvents": func() (input, output) {
			return new(cloudtrail.LookupEventsRequest), new(cloudtrail.LookupEventsResponse)
		},
		"CreateTrail": func() (input, output) { return new(cloudtrail.CreateTrailRequest), new(cloudtrail.CreateTrailResponse) },
		"UpdateTrail": func() (input, output) { return new(cloudtrail.UpdateTrailRequest), new(cloudtrail.UpdateTrailResponse) },
		"DeleteTrail": func() (input, output) { return new(cloudtrail.DeleteTrailRequest), new(cloudtrail.DeleteTrailResponse) },
		"GetTrail":    func() (input, output) { return new(cloudtrail.GetTrailRequest), new(cloudtrail.GetTrailResponse) },
		"DescribeTrails": func() (input, output) {
			return new(cloudtrail.DescribeTrailsRequest), new(cloudtrail.DescribeTrailsResponse)
		},
		"ListTrails": func() (input, output) { return new(cloudtrail.ListTrailsRequest), new(cloudtrail.ListTrailsResponse) },
		"StartLogging": func() (input, output) {
			return new(cloudtrail.StartLoggingRequest), new(cloudtrail.StartLoggingResponse)
		},
		"StopLogging": func() (input, output) { return new(cloudtrail.StopLoggingRequest), new(cloudtrail.StopLoggingResponse) },
		"GetTrailStatus": func() (input, output) {
			return new(cloudtrail.GetTrailStatusRequest), new(cloudtrail.GetTrailStatusResponse)
		},
		"PutEventSelectors": func() (input, output) {
			return new(cloudtrail.PutEventSelectorsRequest), new(cloudtrail.PutEventSelectorsResponse)
		},
		"GetEventSelectors": func() (input, output) {
			return new(cloudtrail.GetEventSelectorsRequest), new(cloudtrail.GetEventSelectorsResponse)
		},
		"AddTags":    func() (input, output) { return new(cloudtrail.AddTagsRequest), new(cloudtrail.AddTagsResponse) },
		"RemoveTags": func() (input, output) { return new(cloudtrail.RemoveTagsRequest), new(cloudtrail.RemoveTagsResponse) },
		"ListTags":   func() (input, output) { return new(cloudtrail.ListTagsRequest), new(cloudtrail.ListTagsResponse) },
	}},
	{config.Service, table{
		"PutConfigurationRecorder": func() (input, output) {
			return new(config.PutConfigurationRecorderRequest), new(config.PutConfigurationRecorderResult)
		},
		"DescribeConfigurationRecorders": func() (input, output) {
			return new(config.DescribeConfigurationRecordersRequest), new(config.DescribeConfigurationRecordersResponse)
		},
		"DescribeConfigurationRecorderStatus": func() (input, output) {
			return new(config.DescribeConfigurationRecorderStatusRequest), new(config.DescribeConfigurationRecorderStatusResponse)
		},
		"StartConfigurationRecorder": func() (input, output) {
			return new(config.StartConfigurationRecorderRequest), new(config.StartConfigurationRecorderResult)
		},
		"StopConfigurationRecorder": func() (input, output) {
			return new(config.StopConfigurationRecorderRequest), new(config.StopConfigurationRecorderResult)
		},
		"DeleteConfigurationRecorder": func() (input, output) {
			return new(config.DeleteConfigurationRecorderRequest), new(config.DeleteConfigurationRecorderResult)
		},
		"PutDeliveryChannel": func() (input, output) {
			return new(config.PutDeliveryChannelRequest), new(config.PutDeliveryChannelResult)
		},
		"DescribeDeliveryChannels": func() (input, output) {
			return new(config.DescribeDeliveryChannelsRequest), new(config.DescribeDeliveryChannelsResponse)
		},
		"DescribeDeliveryChannelStatus": func() (input, output) {
			return new(config.DescribeDeliveryChannelStatusRequest), new(config.DescribeDeliveryChannelStatusResponse)
		},
		"DeleteDeliveryChannel": func() (input, output) {
			return new(config.DeleteDeliveryChannelRequest), new(config.DeleteDeliveryChannelResult)
		},
		"ListDiscoveredResources": func() (input, output) {
			return new(config.ListDiscoveredResourcesRequest), new(config.ListDiscoveredResourcesResponse)
		},
		"GetDiscoveredResourceCounts": func() (input, output) {
			return new(config.GetDiscoveredResourceCountsRequest), new(config.GetDiscoveredResourceCountsResponse)
		},
		"GetResourceConfigHistory": func() (input, output) {
			return new(config.GetResourceConfigHistoryRequest), new(config.GetResourceConfigHistoryResponse)
		},
		"BatchGetResourceConfig": func() (input, output) {
			return new(config.BatchGetResourceConfigRequest), new(config.BatchGetResourceConfigResponse)
		},
		"PutConfigRule": func() (input, output) { return new(config.PutConfigRuleRequest), new(config.PutConfigRuleResult) },
		"DescribeConfigRules": func() (input, output) {
			return new(config.DescribeConfigRulesRequest), new(config.DescribeConfigRulesResponse)
		},
		"DeleteConfigRule": func() (input, output) { return new(config.DeleteConfigRuleRequest), new(config.DeleteConfigRuleResult) },
		"StartConfigRulesEvaluation": func() (input, output) {
			return new(config.StartConfigRulesEvaluationRequest), new(config.StartConfigRulesEvaluationResponse)
		},
		"DescribeConfigRuleEvaluationStatus": func() (input, output) {
			return new(config.DescribeConfigRuleEvaluationStatusRequest), new(config.DescribeConfigRuleEvaluationStatusResponse)
		},
		"DescribeComplianceByConfigRule": func() (input, output) {
			return new(config.DescribeComplianceByConfigRuleRequest), new(config.DescribeComplianceByConfigRuleResponse)
		},
		"DescribeComplianceByResource": func() (input, output) {
			return new(config.DescribeComplianceByResourceRequest), new(config.DescribeComplianceByResourceResponse)
		},
		"GetComplianceDetailsByConfigRule": func() (input, output) {
			return new(config.GetComplianceDetailsByConfigRuleRequest), new(config.GetComplianceDetailsByConfigRuleResponse)
		},
		"GetComplianceDetailsByResource": func() (input, output) {
			return new(config.GetComplianceDetailsByResourceRequest), new(config.GetComplianceDetailsByResourceResponse)
		},
		"PutRemediationConfigurations": func() (input, output) {
			return new(config.PutRemediationConfigurationsRequest), new(config.PutRemediationConfigurationsResponse)
		},
		"DescribeRemediationConfigurations": func() (input, output) {
			return new(config.DescribeRemediationConfigurationsRequest), new(config.DescribeRemediationConfigurationsResponse)
		},
		"DeleteRemediationConfiguration": func() (input, output) {
			return new(config.DeleteRemediationConfigurationRequest), new(config.DeleteRemediationConfigurationResponse)
		},
		"StartRemediationExecution": func() (input, output) {
			return new(config.StartRemediationExecutionRequest), new(config.StartRemediationExecutionResponse)
		},
		"DescribeRemediationExecutionStatus": func() (input, output) {
			return new(config.DescribeRemediationExecutionStatusRequest), new(config.DescribeRemediationExecutionStatusResponse)
		},
		"TagResource":   func() (input, output) { return new(config.TagResourceRequest), new(config.TagResourceResult) },
		"UntagResource": func() (input, output) { return new(config.UntagResourceRequest), new(config.UntagResourceResult) },
		"ListTagsForResource": func() (input, output) {
			return new(config.ListTagsForResourceRequest), new(config.ListTagsForResourceResponse)
		},
	}},
	{cloudformation.Service, table{
		"CreateStack": func() (input, output) {
			return new(cloudformation.CreateStackInput), new(cloudformation.CreateStackOutput)
		},
		"UpdateStack": func() (input, output) {
			return new(cloudformation.UpdateStackInput), new(cloudformation.UpdateStackOutput)
		},
		"DeleteStack": func() (input, output) {
			return new(cloudformation.DeleteStackInput), new(cloudformation.DeleteStackResult)
		},
		"DescribeStacks": func() (input, output) {
			return new(cloudformation.DescribeStacksInput), new(cloudformation.DescribeStacksOutput)
		},
		"ListStacks": func() (input, output) {
			return new(cloudformation.ListStacksInput), new(cloudformation.ListStacksOutput)
		},
		"CancelUpdateStack": func() (input, output) {
			return new(cloudformation.CancelUpdateStackInput), new(cloudformation.CancelUpdateStackResult)
		},
		"ContinueUpdateRollback": func() (input, output) {
			return new(cloudformation.ContinueUpdateRollbackInput), new(cloudformation.ContinueUpdateRollbackOutput)
		},
		"RollbackStack": func() (input, output) {
			return new(cloudformation.RollbackStackInput), new(cloudformation.RollbackStackOutput)
		},
		"DescribeStackEvents": func() (input, output) {
			return new(cloudformation.DescribeStackEventsInput), new(cloudformation.DescribeStackEventsOutput)
		},
		"DescribeEvents": func() (input, output) {
			return new(cloudformation.DescribeEventsInput), new(cloudformation.DescribeEventsOutput)
		},
		"DescribeStackResource": func() (input, output) {
			return new(cloudformation.DescribeStackResourceInput), new(cloudformation.DescribeStackResourceOutput)
		},
		"DescribeStackResources": func() (input, output) {
			return new(cloudformation.DescribeStackResourcesInput), new(cloudformation.DescribeStackResourcesOutput)
		},
		"ListStackResources": func() (input, output) {
			return new(cloudformation.ListStackResourcesInput), new(cloudformation.ListStackResourcesOutput)
		},
		"GetTemplate": func() (input, output) {
			return new(cloudformation.GetTemplateInput), new(cloudformation.GetTemplateOutput)
		},
		"GetTemplateSummary": func() (input, output) {
			return new(cloudformation.GetTemplateSummaryInput), new(cloudformation.GetTemplateSummaryOutput)
		},
		"ValidateTemplate": func() (input, output) {
			return new(cloudformation.ValidateTemplateInput), new(cloudformation.ValidateTemplateOutput)
		},
		"CreateChangeSet": func() (input, output) {
			return new(cloudformation.CreateChangeSetInput), new(cloudformation.CreateChangeSetOutput)
		},
		"DescribeChangeSet": func() (input, output) {
			return new(cloudformation.DescribeChangeSetInput), new(cloudformation.DescribeChangeSetOutput)
		},
		"ExecuteChangeSet": func() (input, output) {
			return new(cloudformation.ExecuteChangeSetInput), new(cloudformation.ExecuteChangeSetOutput)
		},
		"DeleteChangeSet": func() (input, output) {
			return new(cloudformation.DeleteChangeSetInput), new(cloudformation.DeleteChangeSetOutput)
		},
		"ListChangeSets": func() (input, output) {
			return new(cloudformation.ListChangeSetsInput), new(cloudformation.ListChangeSetsOutput)
		},
		"ListExports": func() (input, output) {
			return new(cloudformation.ListExportsInput), new(cloudformation.ListExportsOutput)
		},
		"ListImports": func() (input, output) {
			return new(cloudformation.ListImportsInput), new(cloudformation.ListImportsOutput)
		},
		"GetStackPolicy": func() (input, output) {
			return new(cloudformation.GetStackPolicyInput), new(cloudformation.GetStackPolicyOutput)
		},
		"SetStackPolicy": func() (input, output) {
			return new(cloudformation.SetStackPolicyInput), new(cloudformation.SetStackPolicyResult)
		},
		"UpdateTerminationProtection": func() (input, output) {
			return new(cloudformation.UpdateTerminationProtectionInput), new(cloudformation.UpdateTerminationProtectionOutput)
		},
		"SignalResource": func() (input, output) {
			return new(cloudformation.SignalResourceInput), new(cloudformation.SignalResourceResult)
		},
		"DetectStackDrift": func() (input, output) {
			return new(cloudformation.DetectStackDriftInput), new(cloudformation.DetectStackDriftOutput)
		},
		"DetectStackResourceDrift": func() (input, output) {
			return new(cloudformation.DetectStackResourceDriftInput), new(cloudformation.DetectStackResourceDriftOutput)
		},
		"DescribeStackDriftDetectionStatus": func() (input, output) {
			return new(cloudformation.DescribeStackDriftDetectionStatusInput), new(cloudformation.DescribeStackDriftDetectionStatusOutput)
		},
		"DescribeStackResourceDrifts": func() (input, output) {
			return new(cloudformation.DescribeStackResourceDriftsInput), new(cloudformation.DescribeStackResourceDriftsOutput)
		},
		"DescribeAccountLimits": func() (input, output) {
			return new(cloudformation.DescribeAccountLimitsInput), new(cloudformation.DescribeAccountLimitsOutput)
		},
	}},
	{events.Service, table{
		"PutRule":       func() (input, output) { return new(events.PutRuleRequest), new(events.PutRuleResponse) },
		"DescribeRule":  func() (input, output) { return new(events.DescribeRuleRequest), new(events.DescribeRuleResponse) },
		"ListRules":     func() (input, output) { return new(events.ListRulesRequest), new(events.ListRulesResponse) },
		"EnableRule":    func() (input, output) { return new(events.EnableRuleRequest), new(events.EnableRuleResult) },
		"DisableRule":   func() (input, output) { return new(events.DisableRuleRequest), new(events.DisableRuleResult) },
		"DeleteRule":    func() (input, output) { return new(events.DeleteRuleRequest), new(events.DeleteRuleResult) },
		"PutTargets":    func() (input, output) { return new(events.PutTargetsRequest), new(events.PutTargetsResponse) },
		"RemoveTargets": func() (input, output) { return new(events.RemoveTargetsRequest), new(events.RemoveTargetsResponse) },
		"ListTargetsByRule": func() (input, output) {
			return new(events.ListTargetsByRuleRequest), new(events.ListTargetsByRuleResponse)
		},
		"ListRuleNamesByTarget": func() (input, output) {
			return new(events.ListRuleNamesByTargetRequest), new(events.ListRuleNamesByTargetResponse)
		},
		"PutEvents":      func() (input, output) { return new(events.PutEventsRequest), new(events.PutEventsResponse) },
		"ListEventBuses": func() (input, output) { return new(events.ListEventBusesRequest), new(events.ListEventBusesResponse) },
		"TestEventPattern": func() (input, output) {
			return new(events.TestEventPatternRequest), new(events.TestEventPatternResponse)
		},
		"TagResource":   func() (input, output) { return new(events.TagResourceRequest), new(events.TagResourceResponse) },
		"UntagResource": func() (input, output) { return new(events.UntagResourceRequest), new(events.UntagResourceResponse) },
		"ListTagsForResource": func() (input, output) {
			return new(events.ListTagsForResourceRequest), new(events.ListTagsForResourceResponse)
		},
	}},
	{instanceconnect.Service, table{
		"SendSSHPublicKey": func() (input, output) {
			return new(instanceconnect.SendSSHPublicKeyRequest), new(instanceconnect.SendSSHPublicKeyResponse)
		},
		"SendSerialConsoleSSHPublicKey": func() (input, output) {
			return new(instanceconnect.SendSerialConsoleSSHPublicKeyRequest), new(instanceconnect.SendSerialConsoleSSHPublicKeyResponse)
		},
	}},
	{elasticloadbalancing.Service, table{
		"CreateLoadBalancer": func() (input, output) {
			return new(elasticloadbalancing.CreateLoadBalancerInput), new(elasticloadbalancing.CreateLoadBalancerOutput)
		},
		"DescribeLoadBalancers": func() (input, output) {
			return new(elasticloadbalancing.DescribeLoadBalancersInput), new(elasticloadbalancing.DescribeLoadBalancersOutput)
		},
		"DeleteLoadBalancer": func() (input, output) {
			return new(elasticloadbalancing.DeleteLoadBalancerInput), new(elasticloadbalancing.DeleteLoadBalancerOutput)
		},
		"DescribeLoadBalancerAttributes": func() (input, output) {
			return new(elasticloadbalancing.DescribeLoadBalancerAttributesInput), new(elasticloadbalancing.DescribeLoadBalancerAttributesOutput)
		},
		"ModifyLoadBalancerAttributes": func() (input, output) {
			return new(elasticloadbalancing.ModifyLoadBalancerAttributesInput), new(elasticloadbalancing.ModifyLoadBalancerAttributesOutput)
		},
		"SetSecurityGroups": func() (input, output) {
			return new(elasticloadbalancing.SetSecurityGroupsInput), new(elasticloadbalancing.SetSecurityGroupsOutput)
		},
		"SetSubnets": func() (input, output) {
			return new(elasticloadbalancing.SetSubnetsInput), new(elasticloadbalancing.SetSubnetsOutput)
		},
		"SetIpAddressType": func() (input, output) {
			return new(elasticloadbalancing.SetIpAddressTypeInput), new(elasticloadbalancing.SetIpAddressTypeOutput)
		},
		"CreateTargetGroup": func() (input, output) {
			return new(elasticloadbalancing.CreateTargetGroupInput), new(elasticloadbalancing.CreateTargetGroupOutput)
		},
		"DescribeTargetGroups": func() (input, output) {
			return new(elasticloadbalancing.DescribeTargetGroupsInput), new(elasticloadbalancing.DescribeTargetGroupsOutput)
		},
		"ModifyTargetGroup": func() (input, output) {
			return new(elasticloadbalancing.ModifyTargetGroupInput), new(elasticloadbalancing.ModifyTargetGroupOutput)
		},
		"DeleteTargetGroup": func() (input, output) {
			return new(elasticloadbalancing.DeleteTargetGroupInput), new(elasticloadbalancing.DeleteTargetGroupOutput)
		},
		"DescribeTargetGroupAttributes": func() (input, output) {
			return new(elasticloadbalancing.DescribeTargetGroupAttributesInput), new(elasticloadbalancing.DescribeTargetGroupAttributesOutput)
		},
		"ModifyTargetGroupAttributes": func() (input, output) {
			return new(elasticloadbalancing.ModifyTargetGroupAttributesInput), new(elasticloadbalancing.ModifyTargetGroupAttributesOutput)
		},
		"RegisterTargets": func() (input, output) {
			return new(elasticloadbalancing.RegisterTargetsInput), new(elasticloadbalancing.RegisterTargetsOutput)
		},
		"DeregisterTargets": func() (input, output) {
			return new(elasticloadbalancing.DeregisterTargetsInput), new(elasticloadbalancing.DeregisterTargetsOutput)
		},
		"DescribeTargetHealth": func() (input, output) {
			return new(elasticloadbalancing.DescribeTargetHealthInput), new(elasticloadbalancing.DescribeTargetHealthOutput)
		},
		"CreateListener": func() (input, output) {
			return new(elasticloadbalancing.CreateListenerInput), new(elasticloadbalancing.CreateListenerOutput)
		},
		"DescribeListeners": func() (input, output) {
			return new(elasticloadbalancing.DescribeListenersInput), new(elasticloadbalancing.DescribeListenersOutput)
		},
		"ModifyListener": func() (input, output) {
			return new(elasticloadbalancing.ModifyListenerInput), new(elasticloadbalancing.ModifyListenerOutput)
		},
		"DeleteListener": func() (input, output) {
			return new(elasticloadbalancing.DeleteListenerInput), new(elasticloadbalancing.DeleteListenerOutput)
		},
		"DescribeListenerAttributes": func() (input, output) {
			return new(elasticloadbalancing.DescribeListenerAttributesRequest), new(elasticloadbalancing.DescribeListenerAttributesResult)
		},
		"ModifyListenerAttributes": func() (input, output) {
			return new(elasticloadbalancing.ModifyListenerAttributesRequest), new(elasticloadbalancing.ModifyListenerAttributesResult)
		},
		"DescribeCapacityReservation": func() (input, output) {
			return new(elasticloadbalancing.DescribeCapacityReservationRequest), new(elasticloadbalancing.DescribeCapacityReservationResult)
		},
		"DescribeListenerCertificates": func() (input, output) {
			return new(elasticloadbalancing.DescribeListenerCertificatesInput), new(elasticloadbalancing.DescribeListenerCertificatesOutput)
		},
		"AddListenerCertificates": func() (input, output) {
			return new(elasticloadbalancing.AddListenerCertificatesInput), new(elasticloadbalancing.AddListenerCertificatesOutput)
		},
		"RemoveListenerCertificates": func() (input, output) {
			return new(elasticloadbalancing.RemoveListenerCertificatesInput), new(elasticloadbalancing.RemoveListenerCertificatesOutput)
		},
		"CreateTrustStore": func() (input, output) {
			return new(elasticloadbalancing.CreateTrustStoreInput), new(elasticloadbalancing.CreateTrustStoreOutput)
		},
		"DescribeTrustStores": func() (input, output) {
			return new(elasticloadbalancing.DescribeTrustStoresInput), new(elasticloadbalancing.DescribeTrustStoresOutput)
		},
		"ModifyTrustStore": func() (input, output) {
			return new(elasticloadbalancing.ModifyTrustStoreInput), new(elasticloadbalancing.ModifyTrustStoreOutput)
		},
		"DeleteTrustStore": func() (input, output) {
			return new(elasticloadbalancing.DeleteTrustStoreInput), new(elasticloadbalancing.DeleteTrustStoreOutput)
		},
		"DescribeTrustStoreAssociations": func() (input, output) {
			return new(elasticloadbalancing.DescribeTrustStoreAssociationsInput), new(elasticloadbalancing.DescribeTrustStoreAssociationsOutput)
		},
		"CreateRule": func() (input, output) {
			return new(elasticloadbalancing.CreateRuleInput), new(elasticloadbalancing.CreateRuleOutput)
		},
		"DescribeRules": func() (input, output) {
			return new(elasticloadbalancing.DescribeRulesInput), new(elasticloadbalancing.DescribeRulesOutput)
		},
		"ModifyRule": func() (input, output) {
			return new(elasticloadbalancing.ModifyRuleInput), new(elasticloadbalancing.ModifyRuleOutput)
		},
		"DeleteRule": func() (input, output) {
			return new(elasticloadbalancing.DeleteRuleInput), new(elasticloadbalancing.DeleteRuleOutput)
		},
		"SetRulePriorities": func() (input, output) {
			return new(elasticloadbalancing.SetRulePrioritiesInput), new(elasticloadbalancing.SetRulePrioritiesOutput)
		},
		"AddTags": func() (input, output) {
			return new(elasticloadbalancing.AddTagsInput), new(elasticloadbalancing.AddTagsOutput)
		},
		"RemoveTags": func() (input, output) {
			return new(elasticloadbalancing.RemoveTagsInput), new(elasticloadbalancing.RemoveTagsOutput)
		},
		"DescribeTags": func() (input, output) {
			return new(elasticloadbalancing.DescribeTagsInput), new(elasticloadbalancing.DescribeTagsOutput)
		},
		"DescribeSSLPolicies": func() (input, output) {
			return new(elasticloadbalancing.DescribeSSLPoliciesInput), new(elasticloadbalancing.DescribeSSLPoliciesOutput)
		},
		"DescribeAccountLimits": func() (input, output) {
			return new(elasticloadbalancing.DescribeAccountLimitsInput), new(elasticloadbalancing.DescribeAccountLimitsOutput)
		},
	}},
	{autoscaling.Service, table{
		"CreateAutoScalingGroup": func() (input, output) {
			return new(autoscaling.CreateAutoScalingGroupType), new(autoscaling.CreateAutoScalingGroupResult)
		},
		"DescribeAutoScalingGroups": func() (input, output) {
			return new(autoscaling.AutoScalingGroupNamesType), new(autoscaling.AutoScalingGroupsType)
		},
		"UpdateAutoScalingGroup": func() (input, output) {
			return new(autoscaling.UpdateAutoScalingGroupType), new(autoscaling.UpdateAutoScalingGroupResult)
		},
		"SetDesiredCapacity": func() (input, output) {
			return new(autoscaling.SetDesiredCapacityType), new(autoscaling.SetDesiredCapacityResult)
		},
		"DeleteAutoScalingGroup": func() (input, output) {
			return new(autoscaling.DeleteAutoScalingGroupType), new(autoscaling.DeleteAutoScalingGroupResult)
		},
		"CreateLaunchConfiguration": func() (input, output) {
			return new(autoscaling.CreateLaunchConfigurationType), new(autoscaling.CreateLaunchConfigurationResult)
		},
		"DescribeLaunchConfigurations": func() (input, output) {
			return new(autoscaling.LaunchConfigurationNamesType), new(autoscaling.LaunchConfigurationsType)
		},
		"DeleteLaunchConfiguration": func() (input, output) {
			return new(autoscaling.LaunchConfigurationNameType), new(autoscaling.DeleteLaunchConfigurationResult)
		},
		"DescribeAutoScalingInstances": func() (input, output) {
			return new(autoscaling.DescribeAutoScalingInstancesType), new(autoscaling.AutoScalingInstancesType)
		},
		"TerminateInstanceInAutoScalingGroup": func() (input, output) {
			return new(autoscaling.TerminateInstanceInAutoScalingGroupType), new(autoscaling.ActivityType)
		},
		"DescribeScalingActivities": func() (input, output) {
			return new(autoscaling.DescribeScalingActivitiesType), new(autoscaling.ActivitiesType)
		},
		"EnterStandby": func() (input, output) { return new(autoscaling.EnterStandbyQuery), new(autoscaling.EnterStandbyAnswer) },
		"ExitStandby":  func() (input, output) { return new(autoscaling.ExitStandbyQuery), new(autoscaling.ExitStandbyAnswer) },
		"AttachInstances": func() (input, output) {
			return new(autoscaling.AttachInstancesQuery), new(autoscaling.AttachInstancesResult)
		},
		"DetachInstances": func() (input, output) {
			return new(autoscaling.DetachInstancesQuery), new(autoscaling.DetachInstancesAnswer)
		},
		"SetInstanceHealth": func() (input, output) {
			return new(autoscaling.SetInstanceHealthQuery), new(autoscaling.SetInstanceHealthResult)
		},
		"SetInstanceProtection": func() (input, output) {
			return new(autoscaling.SetInstanceProtectionQuery), new(autoscaling.SetInstanceProtectionAnswer)
		},
		"CreateOrUpdateTags": func() (input, output) {
			return new(autoscaling.CreateOrUpdateTagsType), new(autoscaling.CreateOrUpdateTagsResult)
		},
		"DeleteTags":   func() (input, output) { return new(autoscaling.DeleteTagsType), new(autoscaling.DeleteTagsResult) },
		"DescribeTags": func() (input, output) { return new(autoscaling.DescribeTagsType), new(autoscaling.TagsType) },
		"SuspendProcesses": func() (input, output) {
			return new(autoscaling.ScalingProcessQuery), new(autoscaling.SuspendProcessesResult)
		},
		"ResumeProcesses": func() (input, output) {
			return new(autoscaling.ScalingProcessQuery), new(autoscaling.ResumeProcessesResult)
		},
		"DescribeScalingProcessTypes": func() (input, output) {
			return new(autoscaling.DescribeScalingProcessTypesRequest), new(autoscaling.ProcessesType)
		},
		"EnableMetricsCollection": func() (input, output) {
			return new(autoscaling.EnableMetricsCollectionQuery), new(autoscaling.EnableMetricsCollectionResult)
		},
		"DisableMetricsCollection": func() (input, output) {
			return new(autoscaling.DisableMetricsCollectionQuery), new(autoscaling.DisableMetricsCollectionResult)
		},
		"DescribeMetricCollectionTypes": func() (input, output) {
			return new(autoscaling.DescribeMetricCollectionTypesRequest), new(autoscaling.DescribeMetricCollectionTypesAnswer)
		},
		"DescribeAccountLimits": func() (input, output) {
			return new(autoscaling.DescribeAccountLimitsRequest), new(autoscaling.DescribeAccountLimitsAnswer)
		},
		"DescribeTerminationPolicyTypes": func() (input, output) {
			return new(autoscaling.DescribeTerminationPolicyTypesRequest), new(autoscaling.DescribeTerminationPolicyTypesAnswer)
		},
		"AttachLoadBalancerTargetGroups": func() (input, output) {
			return new(autoscaling.AttachLoadBalancerTargetGroupsType), new(autoscaling.AttachLoadBalancerTargetGroupsResultType)
		},
		"DetachLoadBalancerTargetGroups": func() (input, output) {
			return new(autoscaling.DetachLoadBalancerTargetGroupsType), new(autoscaling.DetachLoadBalancerTargetGroupsResultType)
		},
		"DescribeLoadBalancerTargetGroups": func() (input, output) {
			return new(autoscaling.DescribeLoadBalancerTargetGroupsRequest), new(autoscaling.DescribeLoadBalancerTargetGroupsResponse)
		},
		"AttachTrafficSources": func() (input, output) {
			return new(autoscaling.AttachTrafficSourcesType), new(autoscaling.AttachTrafficSourcesResultType)
		},
		"DetachTrafficSources": func() (input, output) {
			return new(autoscaling.DetachTrafficSourcesType), new(autoscaling.DetachTrafficSourcesResultType)
		},
		"DescribeTrafficSources": func() (input, output) {
			return new(autoscaling.DescribeTrafficSourcesRequest), new(autoscaling.DescribeTrafficSourcesResponse)
		},
		"DescribeLoadBalancers": func() (input, output) {
			return new(autoscaling.DescribeLoadBalancersRequest), new(autoscaling.DescribeLoadBalancersResponse)
		},
		"PutLifecycleHook": func() (input, output) {
			return new(autoscaling.PutLifecycleHookType), new(autoscaling.PutLifecycleHookAnswer)
		},
		"DeleteLifecycleHook": func() (input, output) {
			return new(autoscaling.DeleteLifecycleHookType), new(autoscaling.DeleteLifecycleHookAnswer)
		},
		"DescribeLifecycleHooks": func() (input, output) {
			return new(autoscaling.DescribeLifecycleHooksType), new(autoscaling.DescribeLifecycleHooksAnswer)
		},
		"DescribeLifecycleHookTypes": func() (input, output) {
			return new(autoscaling.DescribeLifecycleHookTypesRequest), new(autoscaling.DescribeLifecycleHookTypesAnswer)
		},
		"CompleteLifecycleAction": func() (input, output) {
			return new(autoscaling.CompleteLifecycleActionType), new(autoscaling.CompleteLifecycleActionAnswer)
		},
		"RecordLifecycleActionHeartbeat": func() (input, output) {
			return new(autoscaling.RecordLifecycleActionHeartbeatType), new(autoscaling.RecordLifecycleActionHeartbeatAnswer)
		},
		"PutScalingPolicy": func() (input, output) { return new(autoscaling.PutScalingPolicyType), new(autoscaling.PolicyARNType) },
		"DeletePolicy":     func() (input, output) { return new(autoscaling.DeletePolicyType), new(autoscaling.DeletePolicyResult) },
		"DescribePolicies": func() (input, output) { return new(autoscaling.DescribePoliciesType), new(autoscaling.PoliciesType) },
		"ExecutePolicy": func() (input, output) {
			return new(autoscaling.ExecutePolicyType), new(autoscaling.ExecutePolicyResult)
		},
		"DescribeAdjustmentTypes": func() (input, output) {
			return new(autoscaling.DescribeAdjustmentTypesRequest), new(autoscaling.DescribeAdjustmentTypesAnswer)
		},
		"PutScheduledUpdateGroupAction": func() (input, output) {
			return new(autoscaling.PutScheduledUpdateGroupActionType), new(autoscaling.PutScheduledUpdateGroupActionResult)
		},
		"DeleteScheduledAction": func() (input, output) {
			return new(autoscaling.DeleteScheduledActionType), new(autoscaling.DeleteScheduledActionResult)
		},
		"DescribeScheduledActions": func() (input, output) {
			return new(autoscaling.DescribeScheduledActionsType), new(autoscaling.ScheduledActionsType)
		},
		"BatchPutScheduledUpdateGroupAction": func() (input, output) {
			return new(autoscaling.BatchPutScheduledUpdateGroupActionType), new(autoscaling.BatchPutScheduledUpdateGroupActionAnswer)
		},
		"BatchDeleteScheduledAction": func() (input, output) {
			return new(autoscaling.BatchDeleteScheduledActionType), new(autoscaling.BatchDeleteScheduledActionAnswer)
		},
		"GetPredictiveScalingForecast": func() (input, output) {
			return new(autoscaling.GetPredictiveScalingForecastType), new(autoscaling.GetPredictiveScalingForecastAnswer)
		},
		"PutNotificationConfiguration": func() (input, output) {
			return new(autoscaling.PutNotificationConfigurationType), new(autoscaling.PutNotificationConfigurationResult)
		},
		"DeleteNotificationConfiguration": func() (input, output) {
			return new(autoscaling.DeleteNotificationConfigurationType), new(autoscaling.DeleteNotificationConfigurationResult)
		},
		"DescribeNotificationConfigurations": func() (input, output) {
			return new(autoscaling.DescribeNotificationConfigurationsType), new(autoscaling.DescribeNotificationConfigurationsAnswer)
		},
		"DescribeAutoScalingNotificationTypes": func() (input, output) {
			return new(autoscaling.DescribeAutoScalingNotificationTypesRequest), new(autoscaling.DescribeAutoScalingNotificationTypesAnswer)
		},
		"PutWarmPool": func() (input, output) { return new(autoscaling.PutWarmPoolType), new(autoscaling.PutWarmPoolAnswer) },
		"DeleteWarmPool": func() (input, output) {
			return new(autoscaling.DeleteWarmPoolType), new(autoscaling.DeleteWarmPoolAnswer)
		},
		"DescribeWarmPool": func() (input, output) {
			return new(autoscaling.DescribeWarmPoolType), new(autoscaling.DescribeWarmPoolAnswer)
		},
		"StartInstanceRefresh": func() (input, output) {
			return new(autoscaling.StartInstanceRefreshType), new(autoscaling.StartInstanceRefreshAnswer)
		},
		"CancelInstanceRefresh": func() (input, output) {
			return new(autoscaling.CancelInstanceRefreshType), new(autoscaling.CancelInstanceRefreshAnswer)
		},
		"RollbackInstanceRefresh": func() (input, output) {
			return new(autoscaling.RollbackInstanceRefreshType), new(autoscaling.RollbackInstanceRefreshAnswer)
		},
		"DescribeInstanceRefreshes": func() (input, output) {
			return new(autoscaling.DescribeInstanceRefreshesType), new(autoscaling.DescribeInstanceRefreshesAnswer)
		},
	}},
	{logs.Service, table{
		"CreateLogGroup":     func() (input, output) { return new(logs.CreateLogGroupRequest), new(logs.CreateLogGroupResult) },
		"DescribeLogGroups":  func() (input, output) { return new(logs.DescribeLogGroupsRequest), new(logs.DescribeLogGroupsResponse) },
		"DeleteLogGroup":     func() (input, output) { return new(logs.DeleteLogGroupRequest), new(logs.DeleteLogGroupResult) },
		"PutRetentionPolicy": func() (input, output) { return new(logs.PutRetentionPolicyRequest), new(logs.PutRetentionPolicyResult) },
		"DeleteRetentionPolicy": func() (input, output) {
			return new(logs.DeleteRetentionPolicyRequest), new(logs.DeleteRetentionPolicyResult)
		},
		"CreateLogStream": func() (input, output) { return new(logs.CreateLogStreamRequest), new(logs.CreateLogStreamResult) },
		"DescribeLogStreams": func() (input, output) {
			return new(logs.DescribeLogStreamsRequest), new(logs.DescribeLogStreamsResponse)
		},
		"DeleteLogStream": func() (input, output) { return new(logs.DeleteLogStreamRequest), new(logs.DeleteLogStreamResult) },
		"PutLogEvents":    func() (input, output) { return new(logs.PutLogEventsRequest), new(logs.PutLogEventsResponse) },
		"GetLogEvents":    func() (input, output) { return new(logs.GetLogEventsRequest), new(logs.GetLogEventsResponse) },
		"FilterLogEvents": func() (input, output) { return new(logs.FilterLogEventsRequest), new(logs.FilterLogEventsResponse) },
		"PutMetricFilter": func() (input, output) { return new(logs.PutMetricFilterRequest), new(logs.PutMetricFilterResult) },
		"DescribeMetricFilters": func() (input, output) {
			return new(logs.DescribeMetricFiltersRequest), new(logs.DescribeMetricFiltersResponse)
		},
		"DeleteMetricFilter": func() (input, output) { return new(logs.DeleteMetricFilterRequest), new(logs.DeleteMetricFilterResult) },
		"TestMetricFilter":   func() (input, output) { return new(logs.TestMetricFilterRequest), new(logs.TestMetricFilterResponse) },
		"PutSubscriptionFilter": func() (input, output) {
			return new(logs.PutSubscriptionFilterRequest), new(logs.PutSubscriptionFilterResult)
		},
		"DescribeSubscriptionFilters": func() (input, output) {
			return new(logs.DescribeSubscriptionFiltersRequest), new(logs.DescribeSubscriptionFiltersResponse)
		},
		"DeleteSubscriptionFilter": func() (input, output) {
			return new(logs.DeleteSubscriptionFilterRequest), new(logs.DeleteSubscriptionFilterResult)
		},
		"TagResource":   func() (input, output) { return new(logs.TagResourceRequest), new(logs.TagResourceResult) },
		"UntagResource": func() (input, output) { return new(logs.UntagResourceRequest), new(logs.UntagResourceResult) },
		"ListTagsForResource": func() (input, output) {
			return new(logs.ListTagsForResourceRequest), new(logs.ListTagsForResourceResponse)
		},
		"TagLogGroup":        func() (input, output) { return new(logs.TagLogGroupRequest), new(logs.TagLogGroupResult) },
		"UntagLogGroup":      func() (input, output) { return new(logs.UntagLogGroupRequest), new(logs.UntagLogGroupResult) },
		"ListTagsLogGroup":   func() (input, output) { return new(logs.ListTagsLogGroupRequest), new(logs.ListTagsLogGroupResponse) },
		"AssociateKmsKey":    func() (input, output) { return new(logs.AssociateKmsKeyRequest), new(logs.AssociateKmsKeyResult) },
		"DisassociateKmsKey": func() (input, output) { return new(logs.DisassociateKmsKeyRequest), new(logs.DisassociateKmsKeyResult) },
		"PutLogGroupDeletionProtection": func() (input, output) {
			return new(logs.PutLogGroupDeletionProtectionRequest), new(logs.PutLogGroupDeletionProtectionResult)
		},
		"PutQueryDefinition": func() (input, output) {
			return new(logs.PutQueryDefinitionRequest), new(logs.PutQueryDefinitionResponse)
		},
		"DescribeQueryDefinitions": func() (input, output) {
			return new(logs.DescribeQueryDefinitionsRequest), new(logs.DescribeQueryDefinitionsResponse)
		},
		"DeleteQueryDefinition": func() (input, output) {
			return new(logs.DeleteQueryDefinitionRequest), new(logs.DeleteQueryDefinitionResponse)
		},
	}},
	{acm.Service, table{
		"ImportCertificate":  func() (input, output) { return new(acm.ImportCertificateRequest), new(acm.ImportCertificateResponse) },
		"RequestCertificate": func() (input, output) { return new(acm.RequestCertificateRequest), new(acm.RequestCertificateResponse) },
		"RenewCertificate":   func() (input, output) { return new(acm.RenewCertificateRequest), new(acm.RenewCertificateResult) },
		"UpdateCertificateOptions": func() (input, output) {
			return new(acm.UpdateCertificateOptionsRequest), new(acm.UpdateCertificateOptionsResult)
		},
		"DescribeCertificate": func() (input, output) {
			return new(acm.DescribeCertificateRequest), new(acm.DescribeCertificateResponse)
		},
		"GetCertificate":    func() (input, output) { return new(acm.GetCertificateRequest), new(acm.GetCertificateResponse) },
		"ListCertificates":  func() (input, output) { return new(acm.ListCertificatesRequest), new(acm.ListCertificatesResponse) },
		"DeleteCertificate": func() (input, output) { return new(acm.DeleteCertificateRequest), new(acm.DeleteCertificateResult) },
		"AddTagsToCertificate": func() (input, output) {
			return new(acm.AddTagsToCertificateRequest), new(acm.AddTagsToCertificateResult)
		},
		"RemoveTagsFromCertificate": func() (input, output) {
			return new(acm.RemoveTagsFromCertificateRequest), new(acm.RemoveTagsFromCertificateResult)
		},
		"ListTagsForCertificate": func() (input, output) {
			return new(acm.ListTagsForCertificateRequest), new(acm.ListTagsForCertificateResponse)
		},
	}},
	{organizations.Service, table{
		"CreateOrganization": func() (input, output) {
			return new(organizations.CreateOrganizationRequest), new(organizations.CreateOrganizationResponse)
		},
		"DeleteOrganization": func() (input, output) {
			return new(organizations.DeleteOrganizationRequest), new(organizations.DeleteOrganizationResult)
		},
		"DescribeOrganization": func() (input, output) {
			return new(organizations.DescribeOrganizationRequest), new(organizations.DescribeOrganizationResponse)
		},
		"ListRoots": func() (input, output) {
			return new(organizations.ListRootsRequest), new(organizations.ListRootsResponse)
		},
		"EnablePolicyType": func() (input, output) {
			return new(organizations.EnablePolicyTypeRequest), new(organizations.EnablePolicyTypeResponse)
		},
		"DisablePolicyType": func() (input, output) {
			return new(organizations.DisablePolicyTypeRequest), new(organizations.DisablePolicyTypeResponse)
		},
		"CreateOrganizationalUnit": func() (input, output) {
			return new(organizations.CreateOrganizationalUnitRequest), new(organizations.CreateOrganizationalUnitResponse)
		},
		"UpdateOrganizationalUnit": func() (input, output) {
			return new(organizations.UpdateOrganizationalUnitRequest), new(organizations.UpdateOrganizationalUnitResponse)
		},
		"DeleteOrganizationalUnit": func() (input, output) {
			return new(organizations.DeleteOrganizationalUnitRequest), new(organizations.DeleteOrganizationalUnitResult)
		},
		"DescribeOrganizationalUnit": func() (input, output) {
			return new(organizations.DescribeOrganizationalUnitRequest), new(organizations.DescribeOrganizationalUnitResponse)
		},
		"ListOrganizationalUnitsForParent": func() (input, output) {
			return new(organizations.ListOrganizationalUnitsForParentRequest), new(organizations.ListOrganizationalUnitsForParentResponse)
		},
		"ListChildren": func() (input, output) {
			return new(organizations.ListChildrenRequest), new(organizations.ListChildrenResponse)
		},
		"ListParents": func() (input, output) {
			return new(organizations.ListParentsRequest), new(organizations.ListParentsResponse)
		},
		"CreateAccount": func() (input, output) {
			return new(organizations.CreateAccountRequest), new(organizations.CreateAccountResponse)
		},
		"DescribeCreateAccountStatus": func() (input, output) {
			return new(organizations.DescribeCreateAccountStatusRequest), new(organizations.DescribeCreateAccountStatusResponse)
		},
		"ListCreateAccountStatus": func() (input, output) {
			return new(organizations.ListCreateAccountStatusRequest), new(organizations.ListCreateAccountStatusResponse)
		},
		"DescribeAccount": func() (input, output) {
			return new(organizations.DescribeAccountRequest), new(organizations.DescribeAccountResponse)
		},
		"ListAccounts": func() (input, output) {
			return new(organizations.ListAccountsRequest), new(organizations.ListAccountsResponse)
		},
		"ListAccountsForParent": func() (input, output) {
			return new(organizations.ListAccountsForParentRequest), new(organizations.ListAccountsForParentResponse)
		},
		"MoveAccount": func() (input, output) {
			return new(organizations.MoveAccountRequest), new(organizations.MoveAccountResult)
		},
		"CloseAccount": func() (input, output) {
			return new(organizations.CloseAccountRequest), new(organizations.CloseAccountResult)
		},
		"CreatePolicy": func() (input, output) {
			return new(organizations.CreatePolicyRequest), new(organizations.CreatePolicyResponse)
		},
		"UpdatePolicy": func() (input, output) {
			return new(organizations.UpdatePolicyRequest), new(organizations.UpdatePolicyResponse)
		},
		"DeletePolicy": func() (input, output) {
			return new(organizations.DeletePolicyRequest), new(organizations.DeletePolicyResult)
		},
		"DescribePolicy": func() (input, output) {
			return new(organizations.DescribePolicyRequest), new(organizations.DescribePolicyResponse)
		},
		"ListPolicies": func() (input, output) {
			return new(organizations.ListPoliciesRequest), new(organizations.ListPoliciesResponse)
		},
		"AttachPolicy": func() (input, output) {
			return new(organizations.AttachPolicyRequest), new(organizations.AttachPolicyResult)
		},
		"DetachPolicy": func() (input, output) {
			return new(organizations.DetachPolicyRequest), new(organizations.DetachPolicyResult)
		},
		"ListPoliciesForTarget": func() (input, output) {
			return new(organizations.ListPoliciesForTargetRequest), new(organizations.ListPoliciesForTargetResponse)
		},
		"ListTargetsForPolicy": func() (input, output) {
			return new(organizations.ListTargetsForPolicyRequest), new(organizations.ListTargetsForPolicyResponse)
		},
		"TagResource": func() (input, output) {
			return new(organizations.TagResourceRequest), new(organizations.TagResourceResult)
		},
		"UntagResource": func() (input, output) {
			return new(organizations.UntagResourceRequest), new(organizations.UntagResourceResult)
		},
		"ListTagsForResource": func() (input, output) {
			return new(organizations.ListTagsForResourceRequest), new(organizations.ListTagsForResourceResponse)
		},
	}},
	{route53.Service, table{
		"CreateHostedZone": func() (input, output) {
			return new(route53.CreateHostedZoneRequest), new(route53.CreateHostedZoneResponse)
		},
		"GetHostedZone": func() (input, output) { return new(route53.GetHostedZoneRequest), new(route53.GetHostedZoneResponse) },
		"ListHostedZones": func() (input, output) {
			return new(route53.ListHostedZonesRequest), new(route53.ListHostedZonesResponse)
		},
		"ListHostedZonesByName": func() (input, output) {
			return new(route53.ListHostedZonesByNameRequest), new(route53.ListHostedZonesByNameResponse)
		},
		"ListHostedZonesByVPC": func() (input, output) {
			return new(route53.ListHostedZonesByVPCRequest), new(route53.ListHostedZonesByVPCResponse)
		},
		"GetHostedZoneCount": func() (input, output) {
			return new(route53.GetHostedZoneCountRequest), new(route53.GetHostedZoneCountResponse)
		},
		"UpdateHostedZoneComment": func() (input, output) {
			return new(route53.UpdateHostedZoneCommentRequest), new(route53.UpdateHostedZoneCommentResponse)
		},
		"UpdateHostedZoneFeatures": func() (input, output) {
			return new(route53.UpdateHostedZoneFeaturesRequest), new(route53.UpdateHostedZoneFeaturesResponse)
		},
		"DeleteHostedZone": func() (input, output) {
			return new(route53.DeleteHostedZoneRequest), new(route53.DeleteHostedZoneResponse)
		},
		"AssociateVPCWithHostedZone": func() (input, output) {
			return new(route53.AssociateVPCWithHostedZoneRequest), new(route53.AssociateVPCWithHostedZoneResponse)
		},
		"DisassociateVPCFromHostedZone": func() (input, output) {
			return new(route53.DisassociateVPCFromHostedZoneRequest), new(route53.DisassociateVPCFromHostedZoneResponse)
		},
		"CreateVPCAssociationAuthorization": func() (input, output) {
			return new(route53.CreateVPCAssociationAuthorizationRequest), new(route53.CreateVPCAssociationAuthorizationResponse)
		},
		"DeleteVPCAssociationAuthorization": func() (input, output) {
			return new(route53.DeleteVPCAssociationAuthorizationRequest), new(route53.DeleteVPCAssociationAuthorizationResponse)
		},
		"ListVPCAssociationAuthorizations": func() (input, output) {
			return new(route53.ListVPCAssociationAuthorizationsRequest), new(route53.ListVPCAssociationAuthorizationsResponse)
		},
		"ChangeResourceRecordSets": func() (input, output) {
			return new(route53.ChangeResourceRecordSetsRequest), new(route53.ChangeResourceRecordSetsResponse)
		},
		"ListResourceRecordSets": func() (input, output) {
			return new(route53.ListResourceRecordSetsRequest), new(route53.ListResourceRecordSetsResponse)
		},
		"GetChange":     func() (input, output) { return new(route53.GetChangeRequest), new(route53.GetChangeResponse) },
		"TestDNSAnswer": func() (input, output) { return new(route53.TestDNSAnswerRequest), new(route53.TestDNSAnswerResponse) },
		"ListGeoLocations": func() (input, output) {
			return new(route53.ListGeoLocationsRequest), new(route53.ListGeoLocationsResponse)
		},
		"GetGeoLocation": func() (input, output) { return new(route53.GetGeoLocationRequest), new(route53.GetGeoLocationResponse) },
		"CreateHealthCheck": func() (input, output) {
			return new(route53.CreateHealthCheckRequest), new(route53.CreateHealthCheckResponse)
		},
		"GetHealthCheck": func() (input, output) { return new(route53.GetHealthCheckRequest), new(route53.GetHealthCheckResponse) },
		"ListHealthChecks": func() (input, output) {
			return new(route53.ListHealthChecksRequest), new(route53.ListHealthChecksResponse)
		},
		"GetHealthCheckCount": func() (input, output) {
			return new(route53.GetHealthCheckCountRequest), new(route53.GetHealthCheckCountResponse)
		},
		"UpdateHealthCheck": func() (input, output) {
			return new(route53.UpdateHealthCheckRequest), new(route53.UpdateHealthCheckResponse)
		},
		"DeleteHealthCheck": func() (input, output) {
			return new(route53.DeleteHealthCheckRequest), new(route53.DeleteHealthCheckResponse)
		},
		"GetHealthCheckStatus": func() (input, output) {
			return new(route53.GetHealthCheckStatusRequest), new(route53.GetHealthCheckStatusResponse)
		},
		"GetHealthCheckLastFailureReason": func() (input, output) {
			return new(route53.GetHealthCheckLastFailureReasonRequest), new(route53.GetHealthCheckLastFailureReasonResponse)
		},
		"CreateReusableDelegationSet": func() (input, output) {
			return new(route53.CreateReusableDelegationSetRequest), new(route53.CreateReusableDelegationSetResponse)
		},
		"GetReusableDelegationSet": func() (input, output) {
			return new(route53.GetReusableDelegationSetRequest), new(route53.GetReusableDelegationSetResponse)
		},
		"ListReusableDelegationSets": func() (input, output) {
			return new(route53.ListReusableDelegationSetsRequest), new(route53.ListReusableDelegationSetsResponse)
		},
		"DeleteReusableDelegationSet": func() (input, output) {
			return new(route53.DeleteReusableDelegationSetRequest), new(route53.DeleteReusableDelegationSetResponse)
		},
		"ChangeTagsForResource": func() (input, output) {
			return new(route53.ChangeTagsForResourceRequest), new(route53.ChangeTagsForResourceResponse)
		},
		"ListTagsForResource": func() (input, output) {
			return new(route53.ListTagsForResourceRequest), new(route53.ListTagsForResourceResponse)
		},
		"ListTagsForResources": func() (input, output) {
			return new(route53.ListTagsForResourcesRequest), new(route53.ListTagsForResourcesResponse)
		},
		"GetDNSSEC": func() (input, output) { return new(route53.GetDNSSECRequest), new(route53.GetDNSSECResponse) },
		"ListQueryLoggingConfigs": func() (input, output) {
			return new(route53.ListQueryLoggingConfigsRequest), new(route53.ListQueryLoggingConfigsResponse)
		},
		"GetAccountLimit": func() (input, output) {
			return new(route53.GetAccountLimitRequest), new(route53.GetAccountLimitResponse)
		},
		"GetHostedZoneLimit": func() (input, output) {
			return new(route53.GetHostedZoneLimitRequest), new(route53.GetHostedZoneLimitResponse)
		},
		"GetReusableDelegationSetLimit": func() (input, output) {
			return new(route53.GetReusableDelegationSetLimitRequest), new(route53.GetReusableDelegationSetLimitResponse)
		},
	}},
	{savingsplans.Service, table{
		"DescribeSavingsPlansOfferings": func() (input, output) {
			return new(savingsplans.DescribeSavingsPlansOfferingsRequest), new(savingsplans.DescribeSavingsPlansOfferingsResponse)
		},
		"CreateSavingsPlan": func() (input, output) {
			return new(savingsplans.CreateSavingsPlanRequest), new(savingsplans.CreateSavingsPlanResponse)
		},
		"DescribeSavingsPlans": func() (input, output) {
			return new(savingsplans.DescribeSavingsPlansRequest), new(savingsplans.DescribeSavingsPlansResponse)
		},
		"TagResource": func() (input, output) {
			return new(savingsplans.TagResourceRequest), new(savingsplans.TagResourceResponse)
		},
		"UntagResource": func() (input, output) {
			return new(savingsplans.UntagResourceRequest), new(savingsplans.UntagResourceResponse)
		},
		"ListTagsForResource": func() (input, output) {
			return new(savingsplans.ListTagsForResourceRequest), new(savingsplans.ListTagsForResourceResponse)
		},
	}},
	{secretsmanager.Service, table{
		"CreateSecret": func() (input, output) {
			return new(secretsmanager.CreateSecretRequest), new(secretsmanager.CreateSecretResponse)
		},
		"DescribeSecret": func() (input, output) {
			return new(secretsmanager.DescribeSecretRequest), new(secretsmanager.DescribeSecretResponse)
		},
		"UpdateSecret": func() (input, output) {
			return new(secretsmanager.UpdateSecretRequest), new(secretsmanager.UpdateSecretResponse)
		},
		"ListSecrets": func() (input, output) {
			return new(secretsmanager.ListSecretsRequest), new(secretsmanager.ListSecretsResponse)
		},
		"DeleteSecret": func() (input, output) {
			return new(secretsmanager.DeleteSecretRequest), new(secretsmanager.DeleteSecretResponse)
		},
		"RestoreSecret": func() (input, output) {
			return new(secretsmanager.RestoreSecretRequest), new(secretsmanager.RestoreSecretResponse)
		},
		"GetSecretValue": func() (input, output) {
			return new(secretsmanager.GetSecretValueRequest), new(secretsmanager.GetSecretValueResponse)
		},
		"BatchGetSecretValue": func() (input, output) {
			return new(secretsmanager.BatchGetSecretValueRequest), new(secretsmanager.BatchGetSecretValueResponse)
		},
		"PutSecretValue": func() (input, output) {
			return new(secretsmanager.PutSecretValueRequest), new(secretsmanager.PutSecretValueResponse)
		},
		"ListSecretVersionIds": func() (input, output) {
			return new(secretsmanager.ListSecretVersionIdsRequest), new(secretsmanager.ListSecretVersionIdsResponse)
		},
		"UpdateSecretVersionStage": func() (input, output) {
			return new(secretsmanager.UpdateSecretVersionStageRequest), new(secretsmanager.UpdateSecretVersionStageResponse)
		},
		"GetResourcePolicy": func() (input, output) {
			return new(secretsmanager.GetResourcePolicyRequest), new(secretsmanager.GetResourcePolicyResponse)
		},
		"PutResourcePolicy": func() (input, output) {
			return new(secretsmanager.PutResourcePolicyRequest), new(secretsmanager.PutResourcePolicyResponse)
		},
		"DeleteResourcePolicy": func() (input, output) {
			return new(secretsmanager.DeleteResourcePolicyRequest), new(secretsmanager.DeleteResourcePolicyResponse)
		},
		"ValidateResourcePolicy": func() (input, output) {
			return new(secretsmanager.ValidateResourcePolicyRequest), new(secretsmanager.ValidateResourcePolicyResponse)
		},
		"GetRandomPassword": func() (input, output) {
			return new(secretsmanager.GetRandomPasswordRequest), new(secretsmanager.GetRandomPasswordResponse)
		},
		"TagResource": func() (input, output) {
			return new(secretsmanager.TagResourceRequest), new(secretsmanager.TagResourceResult)
		},
		"UntagResource": func() (input, output) {
			return new(secretsmanager.UntagResourceRequest), new(secretsmanager.UntagResourceResult)
		},
	}},
	{ce.Service, table{
		"GetCostAndUsage":    func() (input, output) { return new(ce.GetCostAndUsageRequest), new(ce.GetCostAndUsageResponse) },
		"GetDimensionValues": func() (input, output) { return new(ce.GetDimensionValuesRequest), new(ce.GetDimensionValuesResponse) },
		"GetTags":            func() (input, output) { return new(ce.GetTagsRequest), new(ce.GetTagsResponse) },
		"GetCostForecast":    func() (input, output) { return new(ce.GetCostForecastRequest), new(ce.GetCostForecastResponse) },
		"GetUsageForecast":   func() (input, output) { return new(ce.GetUsageForecastRequest), new(ce.GetUsageForecastResponse) },
		"ListCostAllocationTags": func() (input, output) {
			return new(ce.ListCostAllocationTagsRequest), new(ce.ListCostAllocationTagsResponse)
		},
		"UpdateCostAllocationTagsStatus": func() (input, output) {
			return new(ce.UpdateCostAllocationTagsStatusRequest), new(ce.UpdateCostAllocationTagsStatusResponse)
		},
		"GetReservationCoverage": func() (input, output) {
			return new(ce.GetReservationCoverageRequest), new(ce.GetReservationCoverageResponse)
		},
		"GetReservationUtilization": func() (input, output) {
			return new(ce.GetReservationUtilizationRequest), new(ce.GetReservationUtilizationResponse)
		},
		"GetSavingsPlansCoverage": func() (input, output) {
			return new(ce.GetSavingsPlansCoverageRequest), new(ce.GetSavingsPlansCoverageResponse)
		},
		"GetSavingsPlansUtilization": func() (input, output) {
			return new(ce.GetSavingsPlansUtilizationRequest), new(ce.GetSavingsPlansUtilizationResponse)
		},
		"CreateAnomalyMonitor": func() (input, output) {
			return new(ce.CreateAnomalyMonitorRequest), new(ce.CreateAnomalyMonitorResponse)
		},
		"UpdateAnomalyMonitor": func() (input, output) {
			return new(ce.UpdateAnomalyMonitorRequest), new(ce.UpdateAnomalyMonitorResponse)
		},
		"GetAnomalyMonitors": func() (input, output) { return new(ce.GetAnomalyMonitorsRequest), new(ce.GetAnomalyMonitorsResponse) },
		"DeleteAnomalyMonitor": func() (input, output) {
			return new(ce.DeleteAnomalyMonitorRequest), new(ce.DeleteAnomalyMonitorResponse)
		},
		"CreateAnomalySubscription": func() (input, output) {
			return new(ce.CreateAnomalySubscriptionRequest), new(ce.CreateAnomalySubscriptionResponse)
		},
		"UpdateAnomalySubscription": func() (input, output) {
			return new(ce.UpdateAnomalySubscriptionRequest), new(ce.UpdateAnomalySubscriptionResponse)
		},
		"GetAnomalySubscriptions": func() (input, output) {
			return new(ce.GetAnomalySubscriptionsRequest), new(ce.GetAnomalySubscriptionsResponse)
		},
		"DeleteAnomalySubscription": func() (input, output) {
			return new(ce.DeleteAnomalySubscriptionRequest), new(ce.DeleteAnomalySubscriptionResponse)
		},
		"GetAnomalies": func() (input, output) { return new(ce.GetAnomaliesRequest), new(ce.GetAnomaliesResponse) },
		"ProvideAnomalyFeedback": func() (input, output) {
			return new(ce.ProvideAnomalyFeedbackRequest), new(ce.ProvideAnomalyFeedbackResponse)
		},
		"TagResource":         func() (input, output) { return new(ce.TagResourceRequest), new(ce.TagResourceResponse) },
		"UntagResource":       func() (input, output) { return new(ce.UntagResourceRequest), new(ce.UntagResourceResponse) },
		"ListTagsForResource": func() (input, output) { return new(ce.ListTagsForResourceRequest), new(ce.ListTagsForResourceResponse) },
	}},
	{budgets.Service, table{
		"CreateBudget":   func() (input, output) { return new(budgets.CreateBudgetRequest), new(budgets.CreateBudgetResponse) },
		"DescribeBudget": func() (input, output) { return new(budgets.DescribeBudgetRequest), new(budgets.DescribeBudgetResponse) },
		"DescribeBudgets": func() (input, output) {
			return new(budgets.DescribeBudgetsRequest), new(budgets.DescribeBudgetsResponse)
		},
		"UpdateBudget": func() (input, output) { return new(budgets.UpdateBudgetRequest), new(budgets.UpdateBudgetResponse) },
		"DeleteBudget": func() (input, output) { return new(budgets.DeleteBudgetRequest), new(budgets.DeleteBudgetResponse) },
		"DescribeBudgetPerformanceHistory": func() (input, output) {
			return new(budgets.DescribeBudgetPerformanceHistoryRequest), new(budgets.DescribeBudgetPerformanceHistoryResponse)
		},
		"CreateNotification": func() (input, output) {
			return new(budgets.CreateNotificationRequest), new(budgets.CreateNotificationResponse)
		},
		"DescribeNotificationsForBudget": func() (input, output) {
			return new(budgets.DescribeNotificationsForBudgetRequest), new(budgets.DescribeNotificationsForBudgetResponse)
		},
		"DescribeBudgetNotificationsForAccount": func() (input, output) {
			return new(budgets.DescribeBudgetNotificationsForAccountRequest), new(budgets.DescribeBudgetNotificationsForAccountResponse)
		},
		"UpdateNotification": func() (input, output) {
			return new(budgets.UpdateNotificationRequest), new(budgets.UpdateNotificationResponse)
		},
		"DeleteNotification": func() (input, output) {
			return new(budgets.DeleteNotificationRequest), new(budgets.DeleteNotificationResponse)
		},
		"CreateSubscriber": func() (input, output) {
			return new(budgets.CreateSubscriberRequest), new(budgets.CreateSubscriberResponse)
		},
		"DescribeSubscribersForNotification": func() (input, output) {
			return new(budgets.DescribeSubscribersForNotificationRequest), new(budgets.DescribeSubscribersForNotificationResponse)
		},
		"UpdateSubscriber": func() (input, output) {
			return new(budgets.UpdateSubscriberRequest), new(budgets.UpdateSubscriberResponse)
		},
		"DeleteSubscriber": func() (input, output) {
			return new(budgets.DeleteSubscriberRequest), new(budgets.DeleteSubscriberResponse)
		},
		"TagResource":   func() (input, output) { return new(budgets.TagResourceRequest), new(budgets.TagResourceResponse) },
		"UntagResource": func() (input, output) { return new(budgets.UntagResourceRequest), new(budgets.UntagResourceResponse) },
		"ListTagsForResource": func() (input, output) {
			return new(budgets.ListTagsForResourceRequest), new(budgets.ListTagsForResourceResponse)
		},
	}},
	{tagging.Service, table{
		"GetResources":   func() (input, output) { return new(tagging.GetResourcesInput), new(tagging.GetResourcesOutput) },
		"GetTagKeys":     func() (input, output) { return new(tagging.GetTagKeysInput), new(tagging.GetTagKeysOutput) },
		"GetTagValues":   func() (input, output) { return new(tagging.GetTagValuesInput), new(tagging.GetTagValuesOutput) },
		"TagResources":   func() (input, output) { return new(tagging.TagResourcesInput), new(tagging.TagResourcesOutput) },
		"UntagResources": func() (input, output) { return new(tagging.UntagResourcesInput), new(tagging.UntagResourcesOutput) },
	}},
	{sns.Service, table{
		"CreateTopic":         func() (input, output) { return new(sns.CreateTopicInput), new(sns.CreateTopicResponse) },
		"DeleteTopic":         func() (input, output) { return new(sns.DeleteTopicInput), new(sns.DeleteTopicResult) },
		"ListTopics":          func() (input, output) { return new(sns.ListTopicsInput), new(sns.ListTopicsResponse) },
		"GetTopicAttributes":  func() (input, output) { return new(sns.GetTopicAttributesInput), new(sns.GetTopicAttributesResponse) },
		"SetTopicAttributes":  func() (input, output) { return new(sns.SetTopicAttributesInput), new(sns.SetTopicAttributesResult) },
		"Subscribe":           func() (input, output) { return new(sns.SubscribeInput), new(sns.SubscribeResponse) },
		"ConfirmSubscription": func() (input, output) { return new(sns.ConfirmSubscriptionInput), new(sns.ConfirmSubscriptionResponse) },
		"Unsubscribe":         func() (input, output) { return new(sns.UnsubscribeInput), new(sns.UnsubscribeResult) },
		"ListSubscriptions":   func() (input, output) { return new(sns.ListSubscriptionsInput), new(sns.ListSubscriptionsResponse) },
		"ListSubscriptionsByTopic": func() (input, output) {
			return new(sns.ListSubscriptionsByTopicInput), new(sns.ListSubscriptionsByTopicResponse)
		},
		"GetSubscriptionAttributes": func() (input, output) {
			return new(sns.GetSubscriptionAttributesInput), new(sns.GetSubscriptionAttributesResponse)
		},
		"SetSubscriptionAttributes": func() (input, output) {
			return new(sns.SetSubscriptionAttributesInput), new(sns.SetSubscriptionAttributesResult)
		},
		"Publish":       func() (input, output) { return new(sns.PublishInput), new(sns.PublishResponse) },
		"TagResource":   func() (input, output) { return new(sns.TagResourceRequest), new(sns.TagResourceResponse) },
		"UntagResource": func() (input, output) { return new(sns.UntagResourceRequest), new(sns.UntagResourceResponse) },
		"ListTagsForResource": func() (input, output) {
			return new(sns.ListTagsForResourceRequest), new(sns.ListTagsForResourceResponse)
		},
	}},
	{sqs.Service, table{
		"CreateQueue":        func() (input, output) { return new(sqs.CreateQueueRequest), new(sqs.CreateQueueResult) },
		"DeleteQueue":        func() (input, output) { return new(sqs.DeleteQueueRequest), new(sqs.DeleteQueueResult) },
		"GetQueueUrl":        func() (input, output) { return new(sqs.GetQueueUrlRequest), new(sqs.GetQueueUrlResult) },
		"ListQueues":         func() (input, output) { return new(sqs.ListQueuesRequest), new(sqs.ListQueuesResult) },
		"GetQueueAttributes": func() (input, output) { return new(sqs.GetQueueAttributesRequest), new(sqs.GetQueueAttributesResult) },
		"SetQueueAttributes": func() (input, output) { return new(sqs.SetQueueAttributesRequest), new(sqs.SetQueueAttributesResult) },
		"AddPermission":      func() (input, output) { return new(sqs.AddPermissionRequest), new(sqs.AddPermissionResult) },
		"RemovePermission":   func() (input, output) { return new(sqs.RemovePermissionRequest), new(sqs.RemovePermissionResult) },
		"ListDeadLetterSourceQueues": func() (input, output) {
			return new(sqs.ListDeadLetterSourceQueuesRequest), new(sqs.ListDeadLetterSourceQueuesResult)
		},
		"PurgeQueue":         func() (input, output) { return new(sqs.PurgeQueueRequest), new(sqs.PurgeQueueResult) },
		"TagQueue":           func() (input, output) { return new(sqs.TagQueueRequest), new(sqs.TagQueueResult) },
		"UntagQueue":         func() (input, output) { return new(sqs.UntagQueueRequest), new(sqs.UntagQueueResult) },
		"ListQueueTags":      func() (input, output) { return new(sqs.ListQueueTagsRequest), new(sqs.ListQueueTagsResult) },
		"SendMessage":        func() (input, output) { return new(sqs.SendMessageRequest), new(sqs.SendMessageResult) },
		"SendMessageBatch":   func() (input, output) { return new(sqs.SendMessageBatchRequest), new(sqs.SendMessageBatchResult) },
		"ReceiveMessage":     func() (input, output) { return new(sqs.ReceiveMessageRequest), new(sqs.ReceiveMessageResult) },
		"DeleteMessage":      func() (input, output) { return new(sqs.DeleteMessageRequest), new(sqs.DeleteMessageResult) },
		"DeleteMessageBatch": func() (input, output) { return new(sqs.DeleteMessageBatchRequest), new(sqs.DeleteMessageBatchResult) },
		"ChangeMessageVisibility": func() (input, output) {
			return new(sqs.ChangeMessageVisibilityRequest), new(sqs.ChangeMessageVisibilityResult)
		},
		"ChangeMessageVisibilityBatch": func() (input, output) {
			return new(sqs.ChangeMessageVisibilityBatchRequest), new(sqs.ChangeMessageVisibilityBatchResult)
		},
	}},
	{s3.Service, table{
		"CreateBucket":        func() (input, output) { return new(s3.CreateBucketRequest), new(s3.CreateBucketOutput) },
		"DeleteBucket":        func() (input, output) { return new(s3.DeleteBucketRequest), new(s3.DeleteBucketResult) },
		"HeadBucket":          func() (input, output) { return new(s3.HeadBucketRequest), new(s3.HeadBucketOutput) },
		"ListBuckets":         func() (input, output) { return new(s3.ListBucketsRequest), new(s3.ListBucketsOutput) },
		"GetBucketLocation":   func() (input, output) { return new(s3.GetBucketLocationRequest), new(s3.GetBucketLocationOutput) },
		"GetBucketVersioning": func() (input, output) { return new(s3.GetBucketVersioningRequest), new(s3.GetBucketVersioningOutput) },
		"PutBucketVersioning": func() (input, output) { return new(s3.PutBucketVersioningRequest), new(s3.PutBucketVersioningResult) },
		"GetBucketTagging":    func() (input, output) { return new(s3.GetBucketTaggingRequest), new(s3.GetBucketTaggingOutput) },
		"PutBucketTagging":    func() (input, output) { return new(s3.PutBucketTaggingRequest), new(s3.PutBucketTaggingResult) },
		"DeleteBucketTagging": func() (input, output) { return new(s3.DeleteBucketTaggingRequest), new(s3.DeleteBucketTaggingResult) },
		"GetBucketPolicy":     func() (input, output) { return new(s3.GetBucketPolicyRequest), new(s3.GetBucketPolicyOutput) },
		"PutBucketPolicy":     func() (input, output) { return new(s3.PutBucketPolicyRequest), new(s3.PutBucketPolicyResult) },
		"DeleteBucketPolicy":  func() (input, output) { return new(s3.DeleteBucketPolicyRequest), new(s3.DeleteBucketPolicyResult) },
		"GetBucketPolicyStatus": func() (input, output) {
			return new(s3.GetBucketPolicyStatusRequest), new(s3.GetBucketPolicyStatusOutput)
		},
		"GetPublicAccessBlock": func() (input, output) { return new(s3.GetPublicAccessBlockRequest), new(s3.GetPublicAccessBlockOutput) },
		"PutPublicAccessBlock": func() (input, output) { return new(s3.PutPublicAccessBlockRequest), new(s3.PutPublicAccessBlockResult) },
		"DeletePublicAccessBlock": func() (input, output) {
			return new(s3.DeletePublicAccessBlockRequest), new(s3.DeletePublicAccessBlockResult)
		},
		"GetBucketOwnershipControls": func() (input, output) {
			return new(s3.GetBucketOwnershipControlsRequest), new(s3.GetBucketOwnershipControlsOutput)
		},
		"PutBucketOwnershipControls": func() (input, output) {
			return new(s3.PutBucketOwnershipControlsRequest), new(s3.PutBucketOwnershipControlsResult)
		},
		"DeleteBucketOwnershipControls": func() (input, output) {
			return new(s3.DeleteBucketOwnershipControlsRequest), new(s3.DeleteBucketOwnershipControlsResult)
		},
		"GetBucketAcl": func() (input, output) { return new(s3.GetBucketAclRequest), new(s3.GetBucketAclOutput) },
		"PutBucketAcl": func() (input, output) { return new(s3.PutBucketAclRequest), new(s3.PutBucketAclResult) },
		"GetBucketLifecycleConfiguration": func() (input, output) {
			return new(s3.GetBucketLifecycleConfigurationRequest), new(s3.GetBucketLifecycleConfigurationOutput)
		},
		"PutBucketLifecycleConfiguration": func() (input, output) {
			return new(s3.PutBucketLifecycleConfigurationRequest), new(s3.PutBucketLifecycleConfigurationOutput)
		},
		"DeleteBucketLifecycle": func() (input, output) {
			return new(s3.DeleteBucketLifecycleRequest), new(s3.DeleteBucketLifecycleResult)
		},
		"GetBucketEncryption": func() (input, output) { return new(s3.GetBucketEncryptionRequest), new(s3.GetBucketEncryptionOutput) },
		"PutBucketEncryption": func() (input, output) { return new(s3.PutBucketEncryptionRequest), new(s3.PutBucketEncryptionResult) },
		"DeleteBucketEncryption": func() (input, output) {
			return new(s3.DeleteBucketEncryptionRequest), new(s3.DeleteBucketEncryptionResult)
		},
		"GetBucketCors":        func() (input, output) { return new(s3.GetBucketCorsRequest), new(s3.GetBucketCorsOutput) },
		"PutBucketCors":        func() (input, output) { return new(s3.PutBucketCorsRequest), new(s3.PutBucketCorsResult) },
		"DeleteBucketCors":     func() (input, output) { return new(s3.DeleteBucketCorsRequest), new(s3.DeleteBucketCorsResult) },
		"GetBucketWebsite":     func() (input, output) { return new(s3.GetBucketWebsiteRequest), new(s3.GetBucketWebsiteOutput) },
		"GetBucketReplication": func() (input, output) { return new(s3.GetBucketReplicationRequest), new(s3.GetBucketReplicationOutput) },
		"PutBucketReplication": func() (input, output) { return new(s3.PutBucketReplicationRequest), new(s3.PutBucketReplicationResult) },
		"DeleteBucketReplication": func() (input, output) {
			return new(s3.DeleteBucketReplicationRequest), new(s3.DeleteBucketReplicationResult)
		},
		"GetBucketLogging": func() (input, output) { return new(s3.GetBucketLoggingRequest), new(s3.GetBucketLoggingOutput) },
		"PutBucketLogging": func() (input, output) { return new(s3.PutBucketLoggingRequest), new(s3.PutBucketLoggingResult) },
		"GetBucketAccelerateConfiguration": func() (input, output) {
			return new(s3.GetBucketAccelerateConfigurationRequest), new(s3.GetBucketAccelerateConfigurationOutput)
		},
		"GetBucketRequestPayment": func() (input, output) {
			return new(s3.GetBucketRequestPaymentRequest), new(s3.GetBucketRequestPaymentOutput)
		},
		"GetBucketNotificationConfiguration": func() (input, output) {
			return new(s3.GetBucketNotificationConfigurationRequest), new(s3.NotificationConfiguration)
		},
		"PutBucketNotificationConfiguration": func() (input, output) {
			return new(s3.PutBucketNotificationConfigurationRequest), new(s3.PutBucketNotificationConfigurationResult)
		},
		"GetObjectLockConfiguration": func() (input, output) {
			return new(s3.GetObjectLockConfigurationRequest), new(s3.GetObjectLockConfigurationOutput)
		},
		"PutObjectLockConfiguration": func() (input, output) {
			return new(s3.PutObjectLockConfigurationRequest), new(s3.PutObjectLockConfigurationOutput)
		},
	}},
	{s3control.Service, table{
		"ListTagsForResource": func() (input, output) {
			return new(s3control.ListTagsForResourceRequest), new(s3control.ListTagsForResourceResult)
		},
		"TagResource":   func() (input, output) { return new(s3control.TagResourceRequest), new(s3control.TagResourceResult) },
		"UntagResource": func() (input, output) { return new(s3control.UntagResourceRequest), new(s3control.UntagResourceResult) },
	}},
}
