// Code generated from gen/models and gen/members/backup.txt; DO NOT EDIT.

package backup

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Backup.
var Service = &protocol.Service{
	Name: "backup", Signs: "backup", Policy: "backup", Protocols: []protocol.Protocol{protocol.RESTJSON},
	Version: "2018-11-15", Namespace: "", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "InvalidParameterValueException",
	Instead: "Mica's AWS Backup has vaults, plans, copies and restores for instances, volumes and EFS file systems.",
	Empty: map[string]*protocol.EmptyList{
		"ListBackupAccessPoints":    {Members: "MaxResults NextToken", Lists: "BackupAccessPoints"},
		"ListBackupPlanTemplates":   {Members: "nextToken maxResults", Lists: "BackupPlanTemplatesList"},
		"ListFrameworks":            {Members: "MaxResults NextToken", Lists: "Frameworks"},
		"ListIndexedRecoveryPoints": {Members: "nextToken maxResults sourceResourceArn createdBefore createdAfter resourceType indexStatus", Lists: "IndexedRecoveryPoints"},
		"ListLegalHolds":            {Members: "nextToken maxResults", Lists: "LegalHolds"},
		"ListReportJobs":            {Members: "ReportPlanName CreationBefore CreationAfter Status MaxResults NextToken", Lists: "ReportJobs"},
		"ListReportPlans":           {Members: "MaxResults NextToken", Lists: "ReportPlans"},
		"ListRestoreTestingPlans":   {Members: "MaxResults NextToken", Lists: "RestoreTestingPlans"},
		"ListScanJobs":              {Members: "ByAccountId ByBackupVaultName ByCompleteAfter ByCompleteBefore ByMalwareScanner ByRecoveryPointArn ByResourceArn ByResourceType ByScanResultStatus ByState MaxResults NextToken", Lists: "ScanJobs"},
		"ListTieringConfigurations": {Members: "maxResults nextToken", Lists: "TieringConfigurations"},
	},
	Sensitive: map[string][]string{
		"CreateBackupVault": {"BackupVaultTags"},
		"CreateBackupPlan":  {"BackupPlanTags", "RecoveryPointTags"},
		"UpdateBackupPlan":  {"RecoveryPointTags"},
		"StartBackupJob":    {"RecoveryPointTags"},
		"StartRestoreJob":   {"Metadata"},
		"TagResource":       {"Tags"},
		"UntagResource":     {"TagKeyList"},
	},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceInput)(nil), Response: (*TagResourceResult)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceInput)(nil), Response: (*UntagResourceResult)(nil)},
		{Action: "ListTags", Request: (*ListTagsInput)(nil), Response: (*ListTagsOutput)(nil)},
	},
	Routes: []protocol.Route{
		{Action: "AssociateBackupVaultMpaApprovalTeam", Method: "PUT", Path: "/backup-vaults/{backupVaultName}/mpaApprovalTeam", Status: 204},
		{Action: "CancelLegalHold", Method: "DELETE", Path: "/legal-holds/{legalHoldId}", Status: 201},
		{Action: "CreateBackupAccessPoint", Method: "PUT", Path: "/backup-access-point/create", Status: 201},
		{Action: "CreateBackupPlan", Method: "PUT", Path: "/backup/plans/", Status: 200},
		{Action: "CreateBackupSelection", Method: "PUT", Path: "/backup/plans/{backupPlanId}/selections/", Status: 200},
		{Action: "CreateBackupVault", Method: "PUT", Path: "/backup-vaults/{backupVaultName}", Status: 200},
		{Action: "CreateFramework", Method: "POST", Path: "/audit/frameworks", Status: 200},
		{Action: "CreateLegalHold", Method: "POST", Path: "/legal-holds/", Status: 200},
		{Action: "CreateLogicallyAirGappedBackupVault", Method: "PUT", Path: "/logically-air-gapped-backup-vaults/{backupVaultName}", Status: 200},
		{Action: "CreateReportPlan", Method: "POST", Path: "/audit/report-plans", Status: 200},
		{Action: "CreateRestoreAccessBackupVault", Method: "PUT", Path: "/restore-access-backup-vaults", Status: 200},
		{Action: "CreateRestoreTestingPlan", Method: "PUT", Path: "/restore-testing/plans", Status: 201},
		{Action: "CreateRestoreTestingSelection", Method: "PUT", Path: "/restore-testing/plans/{RestoreTestingPlanName}/selections", Status: 201},
		{Action: "CreateTieringConfiguration", Method: "PUT", Path: "/tiering-configurations", Status: 200},
		{Action: "DeleteBackupAccessPoint", Method: "DELETE", Path: "/backup-access-point/delete/{AccessPointArn}", Status: 204},
		{Action: "DeleteBackupPlan", Method: "DELETE", Path: "/backup/plans/{backupPlanId}", Status: 200},
		{Action: "DeleteBackupSelection", Method: "DELETE", Path: "/backup/plans/{backupPlanId}/selections/{selectionId}", Status: 200},
		{Action: "DeleteBackupVault", Method: "DELETE", Path: "/backup-vaults/{backupVaultName}", Status: 200},
		{Action: "DeleteBackupVaultAccessPolicy", Method: "DELETE", Path: "/backup-vaults/{backupVaultName}/access-policy", Status: 200},
		{Action: "DeleteBackupVaultLockConfiguration", Method: "DELETE", Path: "/backup-vaults/{backupVaultName}/vault-lock", Status: 200},
		{Action: "DeleteBackupVaultNotifications", Method: "DELETE", Path: "/backup-vaults/{backupVaultName}/notification-configuration", Status: 200},
		{Action: "DeleteFramework", Method: "DELETE", Path: "/audit/frameworks/{frameworkName}", Status: 200},
		{Action: "DeleteRecoveryPoint", Method: "DELETE", Path: "/backup-vaults/{backupVaultName}/recovery-points/{recoveryPointArn}", Status: 200},
		{Action: "DeleteReportPlan", Method: "DELETE", Path: "/audit/report-plans/{reportPlanName}", Status: 200},
		{Action: "DeleteRestoreTestingPlan", Method: "DELETE", Path: "/restore-testing/plans/{RestoreTestingPlanName}", Status: 204},
		{Action: "DeleteRestoreTestingSelection", Method: "DELETE", Path: "/restore-testing/plans/{RestoreTestingPlanName}/selections/{RestoreTestingSelectionName}", Status: 204},
		{Action: "DeleteTieringConfiguration", Method: "DELETE", Path: "/tiering-configurations/{tieringConfigurationName}", Status: 200},
		{Action: "DescribeBackupAccessPoint", Method: "GET", Path: "/backup-access-point/{AccessPointArn}", Status: 200},
		{Action: "DescribeBackupJob", Method: "GET", Path: "/backup-jobs/{backupJobId}", Status: 200},
		{Action: "DescribeBackupVault", Method: "GET", Path: "/backup-vaults/{backupVaultName}", Status: 200},
		{Action: "DescribeCopyJob", Method: "GET", Path: "/copy-jobs/{copyJobId}", Status: 200},
		{Action: "DescribeFramework", Method: "GET", Path: "/audit/frameworks/{frameworkName}", Status: 200},
		{Action: "DescribeGlobalSettings", Method: "GET", Path: "/global-settings", Status: 200},
		{Action: "DescribeProtectedResource", Method: "GET", Path: "/resources/{resourceArn}", Status: 200},
		{Action: "DescribeRecoveryPoint", Method: "GET", Path: "/backup-vaults/{backupVaultName}/recovery-points/{recoveryPointArn}", Status: 200},
		{Action: "DescribeRegionSettings", Method: "GET", Path: "/account-settings", Status: 200},
		{Action: "DescribeReportJob", Method: "GET", Path: "/audit/report-jobs/{reportJobId}", Status: 200},
		{Action: "DescribeReportPlan", Method: "GET", Path: "/audit/report-plans/{reportPlanName}", Status: 200},
		{Action: "DescribeRestoreJob", Method: "GET", Path: "/restore-jobs/{restoreJobId}", Status: 200},
		{Action: "DescribeScanJob", Method: "GET", Path: "/scan/jobs/{ScanJobId}", Status: 200},
		{Action: "DisassociateBackupVaultMpaApprovalTeam", Method: "POST", Path: "/backup-vaults/{backupVaultName}/mpaApprovalTeam", Status: 204},
		{Action: "DisassociateRecoveryPoint", Method: "POST", Path: "/backup-vaults/{backupVaultName}/recovery-points/{recoveryPointArn}/disassociate", Status: 200},
		{Action: "DisassociateRecoveryPointFromParent", Method: "DELETE", Path: "/backup-vaults/{backupVaultName}/recovery-points/{recoveryPointArn}/parentAssociation", Status: 204},
		{Action: "ExportBackupPlanTemplate", Method: "GET", Path: "/backup/plans/{backupPlanId}/toTemplate/", Status: 200},
		{Action: "GetBackupPlan", Method: "GET", Path: "/backup/plans/{backupPlanId}/", Status: 200},
		{Action: "GetBackupPlanFromJSON", Method: "POST", Path: "/backup/template/json/toPlan", Status: 200},
		{Action: "GetBackupPlanFromTemplate", Method: "GET", Path: "/backup/template/plans/{templateId}/toPlan", Status: 200},
		{Action: "GetBackupSelection", Method: "GET", Path: "/backup/plans/{backupPlanId}/selections/{selectionId}", Status: 200},
		{Action: "GetBackupVaultAccessPolicy", Method: "GET", Path: "/backup-vaults/{backupVaultName}/access-policy", Status: 200},
		{Action: "GetBackupVaultNotifications", Method: "GET", Path: "/backup-vaults/{backupVaultName}/notification-configuration", Status: 200},
		{Action: "GetLegalHold", Method: "GET", Path: "/legal-holds/{legalHoldId}/", Status: 200},
		{Action: "GetPITRMalwareScanResults", Method: "GET", Path: "/scan/pitr-malware-scan-results", Status: 200},
		{Action: "GetRecoveryPointIndexDetails", Method: "GET", Path: "/backup-vaults/{backupVaultName}/recovery-points/{recoveryPointArn}/index", Status: 200},
		{Action: "GetRecoveryPointRestoreMetadata", Method: "GET", Path: "/backup-vaults/{backupVaultName}/recovery-points/{recoveryPointArn}/restore-metadata", Status: 200},
		{Action: "GetRestoreJobMetadata", Method: "GET", Path: "/restore-jobs/{restoreJobId}/metadata", Status: 200},
		{Action: "GetRestoreTestingInferredMetadata", Method: "GET", Path: "/restore-testing/inferred-metadata", Status: 200},
		{Action: "GetRestoreTestingPlan", Method: "GET", Path: "/restore-testing/plans/{RestoreTestingPlanName}", Status: 200},
		{Action: "GetRestoreTestingSelection", Method: "GET", Path: "/restore-testing/plans/{RestoreTestingPlanName}/selections/{RestoreTestingSelectionName}", Status: 200},
		{Action: "GetSupportedResourceTypes", Method: "GET", Path: "/supported-resource-types", Status: 200},
		{Action: "GetTieringConfiguration", Method: "GET", Path: "/tiering-configurations/{tieringConfigurationName}", Status: 200},
		{Action: "ListBackupAccessPoints", Method: "GET", Path: "/backup-access-point", Status: 200},
		{Action: "ListBackupAccessPointsByRecoveryPoint", Method: "POST", Path: "/backup-access-point/recovery-point/{RecoveryPointArn}", Status: 200},
		{Action: "ListBackupAccessPointsByResource", Method: "POST", Path: "/backup-access-point/resource/{ResourceArn}", Status: 200},
		{Action: "ListBackupJobSummaries", Method: "GET", Path: "/audit/backup-job-summaries", Status: 200},
		{Action: "ListBackupJobs", Method: "GET", Path: "/backup-jobs/", Status: 200},
		{Action: "ListBackupPlanTemplates", Method: "GET", Path: "/backup/template/plans", Status: 200},
		{Action: "ListBackupPlanVersions", Method: "GET", Path: "/backup/plans/{backupPlanId}/versions/", Status: 200},
		{Action: "ListBackupPlans", Method: "GET", Path: "/backup/plans/", Status: 200},
		{Action: "ListBackupSelections", Method: "GET", Path: "/backup/plans/{backupPlanId}/selections/", Status: 200},
		{Action: "ListBackupVaults", Method: "GET", Path: "/backup-vaults/", Status: 200},
		{Action: "ListCopyJobSummaries", Method: "GET", Path: "/audit/copy-job-summaries", Status: 200},
		{Action: "ListCopyJobs", Method: "GET", Path: "/copy-jobs/", Status: 200},
		{Action: "ListFrameworks", Method: "GET", Path: "/audit/frameworks", Status: 200},
		{Action: "ListIndexedRecoveryPoints", Method: "GET", Path: "/indexes/recovery-point/", Status: 200},
		{Action: "ListLegalHolds", Method: "GET", Path: "/legal-holds/", Status: 200},
		{Action: "ListProtectedResources", Method: "GET", Path: "/resources/", Status: 200},
		{Action: "ListProtectedResourcesByBackupVault", Method: "GET", Path: "/backup-vaults/{backupVaultName}/resources/", Status: 200},
		{Action: "ListRecoveryPointsByBackupVault", Method: "GET", Path: "/backup-vaults/{backupVaultName}/recovery-points/", Status: 200},
		{Action: "ListRecoveryPointsByLegalHold", Method: "GET", Path: "/legal-holds/{legalHoldId}/recovery-points", Status: 200},
		{Action: "ListRecoveryPointsByResource", Method: "GET", Path: "/resources/{resourceArn}/recovery-points/", Status: 200},
		{Action: "ListReportJobs", Method: "GET", Path: "/audit/report-jobs", Status: 200},
		{Action: "ListReportPlans", Method: "GET", Path: "/audit/report-plans", Status: 200},
		{Action: "ListRestoreAccessBackupVaults", Method: "GET", Path: "/logically-air-gapped-backup-vaults/{backupVaultName}/restore-access-backup-vaults/", Status: 200},
		{Action: "ListRestoreJobSummaries", Method: "GET", Path: "/audit/restore-job-summaries", Status: 200},
		{Action: "ListRestoreJobs", Method: "GET", Path: "/restore-jobs/", Status: 200},
		{Action: "ListRestoreJobsByProtectedResource", Method: "GET", Path: "/resources/{resourceArn}/restore-jobs/", Status: 200},
		{Action: "ListRestoreTestingPlans", Method: "GET", Path: "/restore-testing/plans", Status: 200},
		{Action: "ListRestoreTestingSelections", Method: "GET", Path: "/restore-testing/plans/{RestoreTestingPlanName}/selections", Status: 200},
		{Action: "ListScanJobSummaries", Method: "GET", Path: "/audit/scan-job-summaries", Status: 200},
		{Action: "ListScanJobs", Method: "GET", Path: "/scan/jobs", Status: 200},
		{Action: "ListTags", Method: "GET", Path: "/tags/{resourceArn}/", Status: 200},
		{Action: "ListTieringConfigurations", Method: "GET", Path: "/tiering-configurations/", Status: 200},
		{Action: "PutBackupVaultAccessPolicy", Method: "PUT", Path: "/backup-vaults/{backupVaultName}/access-policy", Status: 200},
		{Action: "PutBackupVaultLockConfiguration", Method: "PUT", Path: "/backup-vaults/{backupVaultName}/vault-lock", Status: 200},
		{Action: "PutBackupVaultNotifications", Method: "PUT", Path: "/backup-vaults/{backupVaultName}/notification-configuration", Status: 200},
		{Action: "PutRestoreValidationResult", Method: "PUT", Path: "/restore-jobs/{restoreJobId}/validations", Status: 204},
		{Action: "RevokeRestoreAccessBackupVault", Method: "DELETE", Path: "/logically-air-gapped-backup-vaults/{backupVaultName}/restore-access-backup-vaults/{restoreAccessBackupVaultArn}", Status: 200},
		{Action: "StartBackupJob", Method: "PUT", Path: "/backup-jobs", Status: 200},
		{Action: "StartCopyJob", Method: "PUT", Path: "/copy-jobs", Status: 200},
		{Action: "StartReportJob", Method: "POST", Path: "/audit/report-jobs/{reportPlanName}", Status: 200},
		{Action: "StartRestoreJob", Method: "PUT", Path: "/restore-jobs", Status: 200},
		{Action: "StartScanJob", Method: "PUT", Path: "/scan/job", Status: 201},
		{Action: "StopBackupJob", Method: "POST", Path: "/backup-jobs/{backupJobId}", Status: 200},
		{Action: "TagResource", Method: "POST", Path: "/tags/{resourceArn}", Status: 200},
		{Action: "UntagResource", Method: "POST", Path: "/untag/{resourceArn}", Status: 200},
		{Action: "UpdateBackupPlan", Method: "POST", Path: "/backup/plans/{backupPlanId}", Status: 200},
		{Action: "UpdateFramework", Method: "PUT", Path: "/audit/frameworks/{frameworkName}", Status: 200},
		{Action: "UpdateGlobalSettings", Method: "PUT", Path: "/global-settings", Status: 200},
		{Action: "UpdateRecoveryPointIndexSettings", Method: "POST", Path: "/backup-vaults/{backupVaultName}/recovery-points/{recoveryPointArn}/index", Status: 200},
		{Action: "UpdateRecoveryPointLifecycle", Method: "POST", Path: "/backup-vaults/{backupVaultName}/recovery-points/{recoveryPointArn}", Status: 200},
		{Action: "UpdateRegionSettings", Method: "PUT", Path: "/account-settings", Status: 200},
		{Action: "UpdateReportPlan", Method: "PUT", Path: "/audit/report-plans/{reportPlanName}", Status: 200},
		{Action: "UpdateRestoreTestingPlan", Method: "PUT", Path: "/restore-testing/plans/{RestoreTestingPlanName}", Status: 200},
		{Action: "UpdateRestoreTestingSelection", Method: "PUT", Path: "/restore-testing/plans/{RestoreTestingPlanName}/selections/{RestoreTestingSelectionName}", Status: 200},
		{Action: "UpdateTieringConfiguration", Method: "PUT", Path: "/tiering-configurations/{tieringConfigurationName}", Status: 200},
	},
}

// The methods Operation implement client.Request.

func (*CreateBackupVaultInput) Operation() (*protocol.Service, string, *CreateBackupVaultOutput) {
	return Service, "CreateBackupVault", new(CreateBackupVaultOutput)
}
func (*DescribeBackupVaultInput) Operation() (*protocol.Service, string, *DescribeBackupVaultOutput) {
	return Service, "DescribeBackupVault", new(DescribeBackupVaultOutput)
}
func (*ListBackupVaultsInput) Operation() (*protocol.Service, string, *ListBackupVaultsOutput) {
	return Service, "ListBackupVaults", new(ListBackupVaultsOutput)
}
func (*DeleteBackupVaultInput) Operation() (*protocol.Service, string, *DeleteBackupVaultResult) {
	return Service, "DeleteBackupVault", new(DeleteBackupVaultResult)
}
func (*PutBackupVaultLockConfigurationInput) Operation() (*protocol.Service, string, *PutBackupVaultLockConfigurationResult) {
	return Service, "PutBackupVaultLockConfiguration", new(PutBackupVaultLockConfigurationResult)
}
func (*DeleteBackupVaultLockConfigurationInput) Operation() (*protocol.Service, string, *DeleteBackupVaultLockConfigurationResult) {
	return Service, "DeleteBackupVaultLockConfiguration", new(DeleteBackupVaultLockConfigurationResult)
}
func (*PutBackupVaultNotificationsInput) Operation() (*protocol.Service, string, *PutBackupVaultNotificationsResult) {
	return Service, "PutBackupVaultNotifications", new(PutBackupVaultNotificationsResult)
}
func (*GetBackupVaultNotificationsInput) Operation() (*protocol.Service, string, *GetBackupVaultNotificationsOutput) {
	return Service, "GetBackupVaultNotifications", new(GetBackupVaultNotificationsOutput)
}
func (*DeleteBackupVaultNotificationsInput) Operation() (*protocol.Service, string, *DeleteBackupVaultNotificationsResult) {
	return Service, "DeleteBackupVaultNotifications", new(DeleteBackupVaultNotificationsResult)
}
func (*CreateBackupPlanInput) Operation() (*protocol.Service, string, *CreateBackupPlanOutput) {
	return Service, "CreateBackupPlan", new(CreateBackupPlanOutput)
}
func (*UpdateBackupPlanInput) Operation() (*protocol.Service, string, *UpdateBackupPlanOutput) {
	return Service, "UpdateBackupPlan", new(UpdateBackupPlanOutput)
}
func (*GetBackupPlanInput) Operation() (*protocol.Service, string, *GetBackupPlanOutput) {
	return Service, "GetBackupPlan", new(GetBackupPlanOutput)
}
func (*ListBackupPlansInput) Operation() (*protocol.Service, string, *ListBackupPlansOutput) {
	return Service, "ListBackupPlans", new(ListBackupPlansOutput)
}
func (*DeleteBackupPlanInput) Operation() (*protocol.Service, string, *DeleteBackupPlanOutput) {
	return Service, "DeleteBackupPlan", new(DeleteBackupPlanOutput)
}
func (*CreateBackupSelectionInput) Operation() (*protocol.Service, string, *CreateBackupSelectionOutput) {
	return Service, "CreateBackupSelection", new(CreateBackupSelectionOutput)
}
func (*GetBackupSelectionInput) Operation() (*protocol.Service, string, *GetBackupSelectionOutput) {
	return Service, "GetBackupSelection", new(GetBackupSelectionOutput)
}
func (*ListBackupSelectionsInput) Operation() (*protocol.Service, string, *ListBackupSelectionsOutput) {
	return Service, "ListBackupSelections", new(ListBackupSelectionsOutput)
}
func (*DeleteBackupSelectionInput) Operation() (*protocol.Service, string, *DeleteBackupSelectionResult) {
	return Service, "DeleteBackupSelection", new(DeleteBackupSelectionResult)
}
func (*StartBackupJobInput) Operation() (*protocol.Service, string, *StartBackupJobOutput) {
	return Service, "StartBackupJob", new(StartBackupJobOutput)
}
func (*StopBackupJobInput) Operation() (*protocol.Service, string, *StopBackupJobResult) {
	return Service, "StopBackupJob", new(StopBackupJobResult)
}
func (*DescribeBackupJobInput) Operation() (*protocol.Service, string, *DescribeBackupJobOutput) {
	return Service, "DescribeBackupJob", new(DescribeBackupJobOutput)
}
func (*ListBackupJobsInput) Operation() (*protocol.Service, string, *ListBackupJobsOutput) {
	return Service, "ListBackupJobs", new(ListBackupJobsOutput)
}
func (*DescribeRecoveryPointInput) Operation() (*protocol.Service, string, *DescribeRecoveryPointOutput) {
	return Service, "DescribeRecoveryPoint", new(DescribeRecoveryPointOutput)
}
func (*ListRecoveryPointsByBackupVaultInput) Operation() (*protocol.Service, string, *ListRecoveryPointsByBackupVaultOutput) {
	return Service, "ListRecoveryPointsByBackupVault", new(ListRecoveryPointsByBackupVaultOutput)
}
func (*ListRecoveryPointsByResourceInput) Operation() (*protocol.Service, string, *ListRecoveryPointsByResourceOutput) {
	return Service, "ListRecoveryPointsByResource", new(ListRecoveryPointsByResourceOutput)
}
func (*DeleteRecoveryPointInput) Operation() (*protocol.Service, string, *DeleteRecoveryPointResult) {
	return Service, "DeleteRecoveryPoint", new(DeleteRecoveryPointResult)
}
func (*UpdateRecoveryPointLifecycleInput) Operation() (*protocol.Service, string, *UpdateRecoveryPointLifecycleOutput) {
	return Service, "UpdateRecoveryPointLifecycle", new(UpdateRecoveryPointLifecycleOutput)
}
func (*ListProtectedResourcesInput) Operation() (*protocol.Service, string, *ListProtectedResourcesOutput) {
	return Service, "ListProtectedResources", new(ListProtectedResourcesOutput)
}
func (*DescribeProtectedResourceInput) Operation() (*protocol.Service, string, *DescribeProtectedResourceOutput) {
	return Service, "DescribeProtectedResource", new(DescribeProtectedResourceOutput)
}
func (*GetRecoveryPointRestoreMetadataInput) Operation() (*protocol.Service, string, *GetRecoveryPointRestoreMetadataOutput) {
	return Service, "GetRecoveryPointRestoreMetadata", new(GetRecoveryPointRestoreMetadataOutput)
}
func (*StartRestoreJobInput) Operation() (*protocol.Service, string, *StartRestoreJobOutput) {
	return Service, "StartRestoreJob", new(StartRestoreJobOutput)
}
func (*DescribeRestoreJobInput) Operation() (*protocol.Service, string, *DescribeRestoreJobOutput) {
	return Service, "DescribeRestoreJob", new(DescribeRestoreJobOutput)
}
func (*ListRestoreJobsInput) Operation() (*protocol.Service, string, *ListRestoreJobsOutput) {
	return Service, "ListRestoreJobs", new(ListRestoreJobsOutput)
}
func (*StartCopyJobInput) Operation() (*protocol.Service, string, *StartCopyJobOutput) {
	return Service, "StartCopyJob", new(StartCopyJobOutput)
}
func (*DescribeCopyJobInput) Operation() (*protocol.Service, string, *DescribeCopyJobOutput) {
	return Service, "DescribeCopyJob", new(DescribeCopyJobOutput)
}
func (*ListCopyJobsInput) Operation() (*protocol.Service, string, *ListCopyJobsOutput) {
	return Service, "ListCopyJobs", new(ListCopyJobsOutput)
}
func (*GetSupportedResourceTypesRequest) Operation() (*protocol.Service, string, *GetSupportedResourceTypesOutput) {
	return Service, "GetSupportedResourceTypes", new(GetSupportedResourceTypesOutput)
}
func (*DescribeRegionSettingsInput) Operation() (*protocol.Service, string, *DescribeRegionSettingsOutput) {
	return Service, "DescribeRegionSettings", new(DescribeRegionSettingsOutput)
}
func (*TagResourceInput) Operation() (*protocol.Service, string, *TagResourceResult) {
	return Service, "TagResource", new(TagResourceResult)
}
func (*UntagResourceInput) Operation() (*protocol.Service, string, *UntagResourceResult) {
	return Service, "UntagResource", new(UntagResourceResult)
}
func (*ListTagsInput) Operation() (*protocol.Service, string, *ListTagsOutput) {
	return Service, "ListTags", new(ListTagsOutput)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AssociateBackupVaultMpaApprovalTeam",
	"CancelLegalHold",
	"CreateBackupAccessPoint",
	"CreateBackupPlan",
	"CreateBackupSelection",
	"CreateBackupVault",
	"CreateFramework",
	"CreateLegalHold",
	"CreateLogicallyAirGappedBackupVault",
	"CreateReportPlan",
	"CreateRestoreAccessBackupVault",
	"CreateRestoreTestingPlan",
	"CreateRestoreTestingSelection",
	"CreateTieringConfiguration",
	"DeleteBackupAccessPoint",
	"DeleteBackupPlan",
	"DeleteBackupSelection",
	"DeleteBackupVault",
	"DeleteBackupVaultAccessPolicy",
	"DeleteBackupVaultLockConfiguration",
	"DeleteBackupVaultNotifications",
	"DeleteFramework",
	"DeleteRecoveryPoint",
	"DeleteReportPlan",
	"DeleteRestoreTestingPlan",
	"DeleteRestoreTestingSelection",
	"DeleteTieringConfiguration",
	"DescribeBackupAccessPoint",
	"DescribeBackupJob",
	"DescribeBackupVault",
	"DescribeCopyJob",
	"DescribeFramework",
	"DescribeGlobalSettings",
	"DescribeProtectedResource",
	"DescribeRecoveryPoint",
	"DescribeRegionSettings",
	"DescribeReportJob",
	"DescribeReportPlan",
	"DescribeRestoreJob",
	"DescribeScanJob",
	"DisassociateBackupVaultMpaApprovalTeam",
	"DisassociateRecoveryPoint",
	"DisassociateRecoveryPointFromParent",
	"ExportBackupPlanTemplate",
	"GetBackupPlan",
	"GetBackupPlanFromJSON",
	"GetBackupPlanFromTemplate",
	"GetBackupSelection",
	"GetBackupVaultAccessPolicy",
	"GetBackupVaultNotifications",
	"GetLegalHold",
	"GetPITRMalwareScanResults",
	"GetRecoveryPointIndexDetails",
	"GetRecoveryPointRestoreMetadata",
	"GetRestoreJobMetadata",
	"GetRestoreTestingInferredMetadata",
	"GetRestoreTestingPlan",
	"GetRestoreTestingSelection",
	"GetSupportedResourceTypes",
	"GetTieringConfiguration",
	"ListBackupAccessPoints",
	"ListBackupAccessPointsByRecoveryPoint",
	"ListBackupAccessPointsByResource",
	"ListBackupJobSummaries",
	"ListBackupJobs",
	"ListBackupPlanTemplates",
	"ListBackupPlanVersions",
	"ListBackupPlans",
	"ListBackupSelections",
	"ListBackupVaults",
	"ListCopyJobSummaries",
	"ListCopyJobs",
	"ListFrameworks",
	"ListIndexedRecoveryPoints",
	"ListLegalHolds",
	"ListProtectedResources",
	"ListProtectedResourcesByBackupVault",
	"ListRecoveryPointsByBackupVault",
	"ListRecoveryPointsByLegalHold",
	"ListRecoveryPointsByResource",
	"ListReportJobs",
	"ListReportPlans",
	"ListRestoreAccessBackupVaults",
	"ListRestoreJobSummaries",
	"ListRestoreJobs",
	"ListRestoreJobsByProtectedResource",
	"ListRestoreTestingPlans",
	"ListRestoreTestingSelections",
	"ListScanJobSummaries",
	"ListScanJobs",
	"ListTags",
	"ListTieringConfigurations",
	"PutBackupVaultAccessPolicy",
	"PutBackupVaultLockConfiguration",
	"PutBackupVaultNotifications",
	"PutRestoreValidationResult",
	"RevokeRestoreAccessBackupVault",
	"StartBackupJob",
	"StartCopyJob",
	"StartReportJob",
	"StartRestoreJob",
	"StartScanJob",
	"StopBackupJob",
	"TagResource",
	"UntagResource",
	"UpdateBackupPlan",
	"UpdateFramework",
	"UpdateGlobalSettings",
	"UpdateRecoveryPointIndexSettings",
	"UpdateRecoveryPointLifecycle",
	"UpdateRegionSettings",
	"UpdateReportPlan",
	"UpdateRestoreTestingPlan",
	"UpdateRestoreTestingSelection",
	"UpdateTieringConfiguration",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateBackupVault",
	"DescribeBackupVault",
	"ListBackupVaults",
	"DeleteBackupVault",
	"PutBackupVaultLockConfiguration",
	"DeleteBackupVaultLockConfiguration",
	"PutBackupVaultNotifications",
	"GetBackupVaultNotifications",
	"DeleteBackupVaultNotifications",
	"CreateBackupPlan",
	"UpdateBackupPlan",
	"GetBackupPlan",
	"ListBackupPlans",
	"DeleteBackupPlan",
	"CreateBackupSelection",
	"GetBackupSelection",
	"ListBackupSelections",
	"DeleteBackupSelection",
	"StartBackupJob",
	"StopBackupJob",
	"DescribeBackupJob",
	"ListBackupJobs",
	"DescribeRecoveryPoint",
	"ListRecoveryPointsByBackupVault",
	"ListRecoveryPointsByResource",
	"DeleteRecoveryPoint",
	"UpdateRecoveryPointLifecycle",
	"ListProtectedResources",
	"DescribeProtectedResource",
	"GetRecoveryPointRestoreMetadata",
	"StartRestoreJob",
	"DescribeRestoreJob",
	"ListRestoreJobs",
	"StartCopyJob",
	"DescribeCopyJob",
	"ListCopyJobs",
	"GetSupportedResourceTypes",
	"DescribeRegionSettings",
	"TagResource",
	"UntagResource",
	"ListTags",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateBackupVault":                  "{\"backupVaultName\":\"x\"}",
	"DescribeBackupVault":                "{\"backupVaultName\":\"x\"}",
	"ListBackupVaults":                   "{}",
	"DeleteBackupVault":                  "{\"backupVaultName\":\"x\"}",
	"PutBackupVaultLockConfiguration":    "{\"backupVaultName\":\"x\"}",
	"DeleteBackupVaultLockConfiguration": "{\"backupVaultName\":\"x\"}",
	"PutBackupVaultNotifications":        "{\"BackupVaultEvents\":[\"BACKUP_JOB_STARTED\"],\"SNSTopicArn\":\"x\",\"backupVaultName\":\"x\"}",
	"GetBackupVaultNotifications":        "{\"backupVaultName\":\"x\"}",
	"DeleteBackupVaultNotifications":     "{\"backupVaultName\":\"x\"}",
	"CreateBackupPlan":                   "{\"BackupPlan\":{\"BackupPlanName\":\"x\",\"Rules\":[{\"RuleName\":\"x\",\"TargetBackupVaultName\":\"x\"}]}}",
	"UpdateBackupPlan":                   "{\"BackupPlan\":{\"BackupPlanName\":\"x\",\"Rules\":[{\"RuleName\":\"x\",\"TargetBackupVaultName\":\"x\"}]},\"backupPlanId\":\"x\"}",
	"GetBackupPlan":                      "{\"backupPlanId\":\"x\"}",
	"ListBackupPlans":                    "{}",
	"DeleteBackupPlan":                   "{\"backupPlanId\":\"x\"}",
	"CreateBackupSelection":              "{\"BackupSelection\":{\"IamRoleArn\":\"x\",\"SelectionName\":\"x\"},\"backupPlanId\":\"x\"}",
	"GetBackupSelection":                 "{\"backupPlanId\":\"x\",\"selectionId\":\"x\"}",
	"ListBackupSelections":               "{\"backupPlanId\":\"x\"}",
	"DeleteBackupSelection":              "{\"backupPlanId\":\"x\",\"selectionId\":\"x\"}",
	"StartBackupJob":                     "{\"BackupVaultName\":\"x\",\"IamRoleArn\":\"x\",\"ResourceArn\":\"x\"}",
	"StopBackupJob":                      "{\"backupJobId\":\"x\"}",
	"DescribeBackupJob":                  "{\"backupJobId\":\"x\"}",
	"ListBackupJobs":                     "{}",
	"DescribeRecoveryPoint":              "{\"backupVaultName\":\"x\",\"recoveryPointArn\":\"x\"}",
	"ListRecoveryPointsByBackupVault":    "{\"backupVaultName\":\"x\"}",
	"ListRecoveryPointsByResource":       "{\"resourceArn\":\"x\"}",
	"DeleteRecoveryPoint":                "{\"backupVaultName\":\"x\",\"recoveryPointArn\":\"x\"}",
	"UpdateRecoveryPointLifecycle":       "{\"backupVaultName\":\"x\",\"recoveryPointArn\":\"x\"}",
	"ListProtectedResources":             "{}",
	"DescribeProtectedResource":          "{\"resourceArn\":\"x\"}",
	"GetRecoveryPointRestoreMetadata":    "{\"backupVaultName\":\"x\",\"recoveryPointArn\":\"x\"}",
	"StartRestoreJob":                    "{\"Metadata\":{\"x\":\"x\"},\"RecoveryPointArn\":\"x\"}",
	"DescribeRestoreJob":                 "{\"restoreJobId\":\"x\"}",
	"ListRestoreJobs":                    "{}",
	"StartCopyJob":                       "{\"DestinationBackupVaultArn\":\"x\",\"IamRoleArn\":\"x\",\"RecoveryPointArn\":\"x\",\"SourceBackupVaultName\":\"x\"}",
	"DescribeCopyJob":                    "{\"copyJobId\":\"x\"}",
	"ListCopyJobs":                       "{}",
	"GetSupportedResourceTypes":          "{}",
	"DescribeRegionSettings":             "{}",
	"TagResource":                        "{\"Tags\":{\"x\":\"x\"},\"resourceArn\":\"x\"}",
	"UntagResource":                      "{\"TagKeyList\":[\"x\"],\"resourceArn\":\"x\"}",
	"ListTags":                           "{\"resourceArn\":\"x\"}",
}
