// Code generated from gen/models and gen/members/backup.txt; DO NOT EDIT.

// Package backup holds the generated types of AWS Backup; see package gen.
package backup

import "time"

// AdvancedBackupSetting is the structure of that name in the model.
type AdvancedBackupSetting struct {
	ResourceType  *string
	BackupOptions map[string]string
}

// AggregatedScanResult is the structure of that name in the model.
type AggregatedScanResult struct {
	FailedScan   *bool
	Findings     []string
	LastComputed *time.Time
}

// BackupJob is the structure of that name in the model.
type BackupJob struct {
	AccountId              *string
	BackupJobId            *string
	BackupVaultName        *string
	BackupVaultArn         *string
	VaultType              *string
	VaultLockState         *string
	RecoveryPointArn       *string
	RecoveryPointLifecycle *Lifecycle
	EncryptionKeyArn       *string
	IsEncrypted            *bool
	ResourceArn            *string
	CreationDate           *time.Time
	CompletionDate         *time.Time
	State                  *string
	StatusMessage          *string
	PercentDone            *string
	BackupSizeInBytes      *int64
	IamRoleArn             *string
	CreatedBy              *RecoveryPointCreator
	ExpectedCompletionDate *time.Time
	StartBy                *time.Time
	ResourceType           *string
	BytesTransferred       *int64
	BackupOptions          map[string]string
	BackupType             *string
	ParentJobId            *string
	IsParent               *bool
	ResourceName           *string
	InitiationDate         *time.Time
	MessageCategory        *string
}

// BackupPlan is the structure of that name in the model.
type BackupPlan struct {
	BackupPlanName         *string
	Rules                  []*BackupRule
	AdvancedBackupSettings []*AdvancedBackupSetting
	ScanSettings           []*ScanSetting
}

// BackupPlanInput is the structure of that name in the model.
type BackupPlanInput struct {
	BackupPlanName *string
	Rules          []*BackupRuleInput
}

// BackupPlansListMember is the structure of that name in the model.
type BackupPlansListMember struct {
	BackupPlanArn          *string
	BackupPlanId           *string
	CreationDate           *time.Time
	DeletionDate           *time.Time
	VersionId              *string
	BackupPlanName         *string
	CreatorRequestId       *string
	LastExecutionDate      *time.Time
	AdvancedBackupSettings []*AdvancedBackupSetting
}

// BackupRule is the structure of that name in the model.
type BackupRule struct {
	RuleName                               *string
	TargetBackupVaultName                  *string
	TargetLogicallyAirGappedBackupVaultArn *string
	ScheduleExpression                     *string
	StartWindowMinutes                     *int64
	CompletionWindowMinutes                *int64
	Lifecycle                              *Lifecycle
	RecoveryPointTags                      map[string]string
	RuleId                                 *string
	CopyActions                            []*CopyAction
	EnableContinuousBackup                 *bool
	ScheduleExpressionTimezone             *string
	IndexActions                           []*IndexAction
	ScanActions                            []*ScanAction
}

// BackupRuleInput is the structure of that name in the model.
type BackupRuleInput struct {
	RuleName                   *string
	TargetBackupVaultName      *string
	ScheduleExpression         *string
	StartWindowMinutes         *int64
	CompletionWindowMinutes    *int64
	Lifecycle                  *Lifecycle
	RecoveryPointTags          map[string]string
	CopyActions                []*CopyAction
	ScheduleExpressionTimezone *string
}

// BackupSelection is the structure of that name in the model.
type BackupSelection struct {
	SelectionName *string
	IamRoleArn    *string
	Resources     []string
	ListOfTags    []*Condition
	NotResources  []string
	Conditions    *Conditions
}

// BackupSelectionsListMember is the structure of that name in the model.
type BackupSelectionsListMember struct {
	SelectionId      *string
	SelectionName    *string
	BackupPlanId     *string
	CreationDate     *time.Time
	CreatorRequestId *string
	IamRoleArn       *string
}

// BackupVaultListMember is the structure of that name in the model.
type BackupVaultListMember struct {
	BackupVaultName        *string
	BackupVaultArn         *string
	VaultType              *string
	VaultState             *string
	CreationDate           *time.Time
	EncryptionKeyArn       *string
	CreatorRequestId       *string
	NumberOfRecoveryPoints *int64
	Locked                 *bool
	MinRetentionDays       *int64
	MaxRetentionDays       *int64
	LockDate               *time.Time
	EncryptionKeyType      *string
}

// CalculatedLifecycle is the structure of that name in the model.
type CalculatedLifecycle struct {
	MoveToColdStorageAt *time.Time
	DeleteAt            *time.Time
}

// Condition is the structure of that name in the model.
type Condition struct {
	ConditionType  *string
	ConditionKey   *string
	ConditionValue *string
}

// ConditionParameter is the structure of that name in the model.
type ConditionParameter struct {
	ConditionKey   *string
	ConditionValue *string
}

// Conditions is the structure of that name in the model.
type Conditions struct {
	StringEquals    []*ConditionParameter
	StringNotEquals []*ConditionParameter
	StringLike      []*ConditionParameter
	StringNotLike   []*ConditionParameter
}

// CopyAction is the structure of that name in the model.
type CopyAction struct {
	Lifecycle                 *Lifecycle
	DestinationBackupVaultArn *string
}

// CopyJob is the structure of that name in the model.
type CopyJob struct {
	AccountId                         *string
	CopyJobId                         *string
	SourceBackupVaultArn              *string
	SourceRecoveryPointArn            *string
	DestinationBackupVaultArn         *string
	DestinationVaultType              *string
	DestinationVaultLockState         *string
	DestinationRecoveryPointArn       *string
	DestinationEncryptionKeyArn       *string
	DestinationRecoveryPointLifecycle *Lifecycle
	ResourceArn                       *string
	CreationDate                      *time.Time
	CompletionDate                    *time.Time
	State                             *string
	StatusMessage                     *string
	BackupSizeInBytes                 *int64
	IamRoleArn                        *string
	CreatedBy                         *RecoveryPointCreator
	CreatedByBackupJobId              *string
	ResourceType                      *string
	ParentJobId                       *string
	IsParent                          *bool
	CompositeMemberIdentifier         *string
	NumberOfChildJobs                 *int64
	ChildJobsInState                  map[string]int64
	ResourceName                      *string
	MessageCategory                   *string
}

// CreateBackupPlanInput is the structure of that name in the model.
type CreateBackupPlanInput struct {
	BackupPlan       *BackupPlanInput
	BackupPlanTags   map[string]string
	CreatorRequestId *string
}

// CreateBackupPlanOutput is the structure of that name in the model.
type CreateBackupPlanOutput struct {
	BackupPlanId           *string
	BackupPlanArn          *string
	CreationDate           *time.Time
	VersionId              *string
	AdvancedBackupSettings []*AdvancedBackupSetting
}

// CreateBackupSelectionInput is the structure of that name in the model.
type CreateBackupSelectionInput struct {
	BackupPlanId     *string `wire:"backupPlanId,uri"`
	BackupSelection  *BackupSelection
	CreatorRequestId *string
}

// CreateBackupSelectionOutput is the structure of that name in the model.
type CreateBackupSelectionOutput struct {
	SelectionId  *string
	BackupPlanId *string
	CreationDate *time.Time
}

// CreateBackupVaultInput is the structure of that name in the model.
type CreateBackupVaultInput struct {
	BackupVaultName  *string `wire:"backupVaultName,uri"`
	BackupVaultTags  map[string]string
	EncryptionKeyArn *string
	CreatorRequestId *string
}

// CreateBackupVaultOutput is the structure of that name in the model.
type CreateBackupVaultOutput struct {
	BackupVaultName *string
	BackupVaultArn  *string
	CreationDate    *time.Time
}

// DeleteBackupPlanInput is the structure of that name in the model.
type DeleteBackupPlanInput struct {
	BackupPlanId *string `wire:"backupPlanId,uri"`
}

// DeleteBackupPlanOutput is the structure of that name in the model.
type DeleteBackupPlanOutput struct {
	BackupPlanId  *string
	BackupPlanArn *string
	DeletionDate  *time.Time
	VersionId     *string
}

// DeleteBackupSelectionInput is the structure of that name in the model.
type DeleteBackupSelectionInput struct {
	BackupPlanId *string `wire:"backupPlanId,uri"`
	SelectionId  *string `wire:"selectionId,uri"`
}

// DeleteBackupVaultInput is the structure of that name in the model.
type DeleteBackupVaultInput struct {
	BackupVaultName *string `wire:"backupVaultName,uri"`
}

// DeleteBackupVaultLockConfigurationInput is the structure of that name in the model.
type DeleteBackupVaultLockConfigurationInput struct {
	BackupVaultName *string `wire:"backupVaultName,uri"`
}

// DeleteBackupVaultNotificationsInput is the structure of that name in the model.
type DeleteBackupVaultNotificationsInput struct {
	BackupVaultName *string `wire:"backupVaultName,uri"`
}

// DeleteRecoveryPointInput is the structure of that name in the model.
type DeleteRecoveryPointInput struct {
	BackupVaultName  *string `wire:"backupVaultName,uri"`
	RecoveryPointArn *string `wire:"recoveryPointArn,uri"`
}

// DescribeBackupJobInput is the structure of that name in the model.
type DescribeBackupJobInput struct {
	BackupJobId *string `wire:"backupJobId,uri"`
}

// DescribeBackupJobOutput is the structure of that name in the model.
type DescribeBackupJobOutput struct {
	AccountId              *string
	BackupJobId            *string
	BackupVaultName        *string
	RecoveryPointLifecycle *Lifecycle
	BackupVaultArn         *string
	VaultType              *string
	VaultLockState         *string
	RecoveryPointArn       *string
	EncryptionKeyArn       *string
	IsEncrypted            *bool
	ResourceArn            *string
	CreationDate           *time.Time
	CompletionDate         *time.Time
	State                  *string
	StatusMessage          *string
	PercentDone            *string
	BackupSizeInBytes      *int64
	IamRoleArn             *string
	CreatedBy              *RecoveryPointCreator
	ResourceType           *string
	BytesTransferred       *int64
	ExpectedCompletionDate *time.Time
	StartBy                *time.Time
	BackupOptions          map[string]string
	BackupType             *string
	ParentJobId            *string
	IsParent               *bool
	NumberOfChildJobs      *int64
	ChildJobsInState       map[string]int64
	ResourceName           *string
	InitiationDate         *time.Time
	MessageCategory        *string
}

// DescribeBackupVaultInput is the structure of that name in the model.
type DescribeBackupVaultInput struct {
	BackupVaultName *string `wire:"backupVaultName,uri"`
}

// DescribeBackupVaultOutput is the structure of that name in the model.
type DescribeBackupVaultOutput struct {
	BackupVaultName             *string
	BackupVaultArn              *string
	VaultType                   *string
	VaultState                  *string
	EncryptionKeyArn            *string
	CreationDate                *time.Time
	CreatorRequestId            *string
	NumberOfRecoveryPoints      *int64
	Locked                      *bool
	MinRetentionDays            *int64
	MaxRetentionDays            *int64
	LockDate                    *time.Time
	SourceBackupVaultArn        *string
	MpaApprovalTeamArn          *string
	MpaSessionArn               *string
	LatestMpaApprovalTeamUpdate *LatestMpaApprovalTeamUpdate
	EncryptionKeyType           *string
}

// DescribeCopyJobInput is the structure of that name in the model.
type DescribeCopyJobInput struct {
	CopyJobId *string `wire:"copyJobId,uri"`
}

// DescribeCopyJobOutput is the structure of that name in the model.
type DescribeCopyJobOutput struct {
	CopyJob *CopyJob
}

// DescribeProtectedResourceInput is the structure of that name in the model.
type DescribeProtectedResourceInput struct {
	ResourceArn *string `wire:"resourceArn,uri"`
}

// DescribeProtectedResourceOutput is the structure of that name in the model.
type DescribeProtectedResourceOutput struct {
	ResourceArn                            *string
	ResourceType                           *string
	LastBackupTime                         *time.Time
	ResourceName                           *string
	LastBackupVaultArn                     *string
	LastRecoveryPointArn                   *string
	LatestRestoreExecutionTimeMinutes      *int64
	LatestRestoreJobCreationDate           *time.Time
	LatestRestoreRecoveryPointCreationDate *time.Time
}

// DescribeRecoveryPointInput is the structure of that name in the model.
type DescribeRecoveryPointInput struct {
	BackupVaultName  *string `wire:"backupVaultName,uri"`
	RecoveryPointArn *string `wire:"recoveryPointArn,uri"`
}

// DescribeRecoveryPointOutput is the structure of that name in the model.
type DescribeRecoveryPointOutput struct {
	RecoveryPointArn          *string
	BackupVaultName           *string
	BackupVaultArn            *string
	SourceBackupVaultArn      *string
	ResourceArn               *string
	ResourceType              *string
	CreatedBy                 *RecoveryPointCreator
	IamRoleArn                *string
	Status                    *string
	StatusMessage             *string
	CreationDate              *time.Time
	InitiationDate            *time.Time
	CompletionDate            *time.Time
	BackupSizeInBytes         *int64
	CalculatedLifecycle       *CalculatedLifecycle
	Lifecycle                 *Lifecycle
	EncryptionKeyArn          *string
	IsEncrypted               *bool
	StorageClass              *string
	LastRestoreTime           *time.Time
	ParentRecoveryPointArn    *string
	CompositeMemberIdentifier *string
	IsParent                  *bool
	ResourceName              *string
	VaultType                 *string
	IndexStatus               *string
	IndexStatusMessage        *string
	EncryptionKeyType         *string
	ScanResults               []*ScanResult
}

// DescribeRegionSettingsInput is the structure of that name in the model.
type DescribeRegionSettingsInput struct {
}

// DescribeRegionSettingsOutput is the structure of that name in the model.
type DescribeRegionSettingsOutput struct {
	ResourceTypeOptInPreference      map[string]bool
	ResourceTypeManagementPreference map[string]bool
}

// DescribeRestoreJobInput is the structure of that name in the model.
type DescribeRestoreJobInput struct {
	RestoreJobId *string `wire:"restoreJobId,uri"`
}

// DescribeRestoreJobOutput is the structure of that name in the model.
type DescribeRestoreJobOutput struct {
	AccountId                     *string
	RestoreJobId                  *string
	RecoveryPointArn              *string
	SourceResourceArn             *string
	BackupVaultArn                *string
	CreationDate                  *time.Time
	CompletionDate                *time.Time
	Status                        *string
	StatusMessage                 *string
	PercentDone                   *string
	BackupSizeInBytes             *int64
	IamRoleArn                    *string
	ExpectedCompletionTimeMinutes *int64
	CreatedResourceArn            *string
	ResourceType                  *string
	RecoveryPointCreationDate     *time.Time
	CreatedBy                     *RestoreJobCreator
	ValidationStatus              *string
	ValidationStatusMessage       *string
	DeletionStatus                *string
	DeletionStatusMessage         *string
	IsParent                      *bool
	ParentJobId                   *string
}

// GetBackupPlanInput is the structure of that name in the model.
type GetBackupPlanInput struct {
	BackupPlanId *string `wire:"backupPlanId,uri"`
	VersionId    *string `wire:"versionId,querystring"`
}

// GetBackupPlanOutput is the structure of that name in the model.
type GetBackupPlanOutput struct {
	BackupPlan             *BackupPlan
	BackupPlanId           *string
	BackupPlanArn          *string
	VersionId              *string
	CreatorRequestId       *string
	CreationDate           *time.Time
	DeletionDate           *time.Time
	LastExecutionDate      *time.Time
	AdvancedBackupSettings []*AdvancedBackupSetting
	ScheduledRunsPreview   []*ScheduledPlanExecutionMember
}

// GetBackupSelectionInput is the structure of that name in the model.
type GetBackupSelectionInput struct {
	BackupPlanId *string `wire:"backupPlanId,uri"`
	SelectionId  *string `wire:"selectionId,uri"`
}

// GetBackupSelectionOutput is the structure of that name in the model.
type GetBackupSelectionOutput struct {
	BackupSelection  *BackupSelection
	SelectionId      *string
	BackupPlanId     *string
	CreationDate     *time.Time
	CreatorRequestId *string
}

// GetBackupVaultNotificationsInput is the structure of that name in the model.
type GetBackupVaultNotificationsInput struct {
	BackupVaultName *string `wire:"backupVaultName,uri"`
}

// GetBackupVaultNotificationsOutput is the structure of that name in the model.
type GetBackupVaultNotificationsOutput struct {
	BackupVaultName   *string
	BackupVaultArn    *string
	SNSTopicArn       *string
	BackupVaultEvents []string
}

// GetRecoveryPointRestoreMetadataInput is the structure of that name in the model.
type GetRecoveryPointRestoreMetadataInput struct {
	BackupVaultName  *string `wire:"backupVaultName,uri"`
	RecoveryPointArn *string `wire:"recoveryPointArn,uri"`
}

// GetRecoveryPointRestoreMetadataOutput is the structure of that name in the model.
type GetRecoveryPointRestoreMetadataOutput struct {
	BackupVaultArn   *string
	RecoveryPointArn *string
	RestoreMetadata  map[string]string
	ResourceType     *string
}

// GetSupportedResourceTypesOutput is the structure of that name in the model.
type GetSupportedResourceTypesOutput struct {
	ResourceTypes []string
}

// GetSupportedResourceTypesRequest is the structure of that name in the model.
type GetSupportedResourceTypesRequest struct {
}

// IndexAction is the structure of that name in the model.
type IndexAction struct {
	ResourceTypes []string
}

// LatestMpaApprovalTeamUpdate is the structure of that name in the model.
type LatestMpaApprovalTeamUpdate struct {
	MpaSessionArn  *string
	Status         *string
	StatusMessage  *string
	InitiationDate *time.Time
	ExpiryDate     *time.Time
}

// Lifecycle is the structure of that name in the model.
type Lifecycle struct {
	MoveToColdStorageAfterDays          *int64
	DeleteAfterDays                     *int64
	OptInToArchiveForSupportedResources *bool
	DeleteAfterEvent                    *string
}

// ListBackupJobsInput is the structure of that name in the model.
type ListBackupJobsInput struct {
	NextToken         *string    `wire:"nextToken,querystring"`
	MaxResults        *int64     `wire:"maxResults,querystring"`
	ByResourceArn     *string    `wire:"resourceArn,querystring"`
	ByState           *string    `wire:"state,querystring"`
	ByBackupVaultName *string    `wire:"backupVaultName,querystring"`
	ByCreatedBefore   *time.Time `wire:"createdBefore,querystring"`
	ByCreatedAfter    *time.Time `wire:"createdAfter,querystring"`
	ByResourceType    *string    `wire:"resourceType,querystring"`
	ByAccountId       *string    `wire:"accountId,querystring"`
	ByCompleteAfter   *time.Time `wire:"completeAfter,querystring"`
	ByCompleteBefore  *time.Time `wire:"completeBefore,querystring"`
}

// ListBackupJobsOutput is the structure of that name in the model.
type ListBackupJobsOutput struct {
	BackupJobs []*BackupJob
	NextToken  *string
}

// ListBackupPlansInput is the structure of that name in the model.
type ListBackupPlansInput struct {
	NextToken  *string `wire:"nextToken,querystring"`
	MaxResults *int64  `wire:"maxResults,querystring"`
}

// ListBackupPlansOutput is the structure of that name in the model.
type ListBackupPlansOutput struct {
	NextToken       *string
	BackupPlansList []*BackupPlansListMember
}

// ListBackupSelectionsInput is the structure of that name in the model.
type ListBackupSelectionsInput struct {
	BackupPlanId *string `wire:"backupPlanId,uri"`
	NextToken    *string `wire:"nextToken,querystring"`
	MaxResults   *int64  `wire:"maxResults,querystring"`
}

// ListBackupSelectionsOutput is the structure of that name in the model.
type ListBackupSelectionsOutput struct {
	NextToken            *string
	BackupSelectionsList []*BackupSelectionsListMember
}

// ListBackupVaultsInput is the structure of that name in the model.
type ListBackupVaultsInput struct {
	ByVaultType *string `wire:"vaultType,querystring"`
	ByShared    *bool   `wire:"shared,querystring"`
	NextToken   *string `wire:"nextToken,querystring"`
	MaxResults  *int64  `wire:"maxResults,querystring"`
}

// ListBackupVaultsOutput is the structure of that name in the model.
type ListBackupVaultsOutput struct {
	BackupVaultList []*BackupVaultListMember
	NextToken       *string
}

// ListCopyJobsInput is the structure of that name in the model.
type ListCopyJobsInput struct {
	NextToken                *string    `wire:"nextToken,querystring"`
	MaxResults               *int64     `wire:"maxResults,querystring"`
	ByResourceArn            *string    `wire:"resourceArn,querystring"`
	ByState                  *string    `wire:"state,querystring"`
	ByCreatedBefore          *time.Time `wire:"createdBefore,querystring"`
	ByCreatedAfter           *time.Time `wire:"createdAfter,querystring"`
	ByResourceType           *string    `wire:"resourceType,querystring"`
	ByDestinationVaultArn    *string    `wire:"destinationVaultArn,querystring"`
	ByAccountId              *string    `wire:"accountId,querystring"`
	ByCompleteBefore         *time.Time `wire:"completeBefore,querystring"`
	ByCompleteAfter          *time.Time `wire:"completeAfter,querystring"`
	BySourceRecoveryPointArn *string    `wire:"sourceRecoveryPointArn,querystring"`
}

// ListCopyJobsOutput is the structure of that name in the model.
type ListCopyJobsOutput struct {
	CopyJobs  []*CopyJob
	NextToken *string
}

// ListProtectedResourcesInput is the structure of that name in the model.
type ListProtectedResourcesInput struct {
	NextToken  *string `wire:"nextToken,querystring"`
	MaxResults *int64  `wire:"maxResults,querystring"`
}

// ListProtectedResourcesOutput is the structure of that name in the model.
type ListProtectedResourcesOutput struct {
	Results   []*ProtectedResource
	NextToken *string
}

// ListRecoveryPointsByBackupVaultInput is the structure of that name in the model.
type ListRecoveryPointsByBackupVaultInput struct {
	BackupVaultName *string    `wire:"backupVaultName,uri"`
	NextToken       *string    `wire:"nextToken,querystring"`
	MaxResults      *int64     `wire:"maxResults,querystring"`
	ByResourceArn   *string    `wire:"resourceArn,querystring"`
	ByResourceType  *string    `wire:"resourceType,querystring"`
	ByBackupPlanId  *string    `wire:"backupPlanId,querystring"`
	ByCreatedBefore *time.Time `wire:"createdBefore,querystring"`
	ByCreatedAfter  *time.Time `wire:"createdAfter,querystring"`
}

// ListRecoveryPointsByBackupVaultOutput is the structure of that name in the model.
type ListRecoveryPointsByBackupVaultOutput struct {
	NextToken      *string
	RecoveryPoints []*RecoveryPointByBackupVault
}

// ListRecoveryPointsByResourceInput is the structure of that name in the model.
type ListRecoveryPointsByResourceInput struct {
	ResourceArn            *string `wire:"resourceArn,uri"`
	NextToken              *string `wire:"nextToken,querystring"`
	MaxResults             *int64  `wire:"maxResults,querystring"`
	ManagedByAWSBackupOnly *bool   `wire:"managedByAWSBackupOnly,querystring"`
}

// ListRecoveryPointsByResourceOutput is the structure of that name in the model.
type ListRecoveryPointsByResourceOutput struct {
	NextToken      *string
	RecoveryPoints []*RecoveryPointByResource
}

// ListRestoreJobsInput is the structure of that name in the model.
type ListRestoreJobsInput struct {
	NextToken        *string    `wire:"nextToken,querystring"`
	MaxResults       *int64     `wire:"maxResults,querystring"`
	ByAccountId      *string    `wire:"accountId,querystring"`
	ByResourceType   *string    `wire:"resourceType,querystring"`
	ByCreatedBefore  *time.Time `wire:"createdBefore,querystring"`
	ByCreatedAfter   *time.Time `wire:"createdAfter,querystring"`
	ByStatus         *string    `wire:"status,querystring"`
	ByCompleteBefore *time.Time `wire:"completeBefore,querystring"`
	ByCompleteAfter  *time.Time `wire:"completeAfter,querystring"`
}

// ListRestoreJobsOutput is the structure of that name in the model.
type ListRestoreJobsOutput struct {
	RestoreJobs []*RestoreJobsListMember
	NextToken   *string
}

// ListTagsInput is the structure of that name in the model.
type ListTagsInput struct {
	ResourceArn *string `wire:"resourceArn,uri"`
	NextToken   *string `wire:"nextToken,querystring"`
	MaxResults  *int64  `wire:"maxResults,querystring"`
}

// ListTagsOutput is the structure of that name in the model.
type ListTagsOutput struct {
	NextToken *string
	Tags      map[string]string
}

// ProtectedResource is the structure of that name in the model.
type ProtectedResource struct {
	ResourceArn          *string
	ResourceType         *string
	LastBackupTime       *time.Time
	ResourceName         *string
	LastBackupVaultArn   *string
	LastRecoveryPointArn *string
}

// PutBackupVaultLockConfigurationInput is the structure of that name in the model.
type PutBackupVaultLockConfigurationInput struct {
	BackupVaultName   *string `wire:"backupVaultName,uri"`
	MinRetentionDays  *int64
	MaxRetentionDays  *int64
	ChangeableForDays *int64
}

// PutBackupVaultNotificationsInput is the structure of that name in the model.
type PutBackupVaultNotificationsInput struct {
	BackupVaultName   *string `wire:"backupVaultName,uri"`
	SNSTopicArn       *string
	BackupVaultEvents []string
}

// RecoveryPointByBackupVault is the structure of that name in the model.
type RecoveryPointByBackupVault struct {
	RecoveryPointArn          *string
	BackupVaultName           *string
	BackupVaultArn            *string
	SourceBackupVaultArn      *string
	ResourceArn               *string
	ResourceType              *string
	CreatedBy                 *RecoveryPointCreator
	IamRoleArn                *string
	Status                    *string
	StatusMessage             *string
	CreationDate              *time.Time
	InitiationDate            *time.Time
	CompletionDate            *time.Time
	BackupSizeInBytes         *int64
	CalculatedLifecycle       *CalculatedLifecycle
	Lifecycle                 *Lifecycle
	EncryptionKeyArn          *string
	IsEncrypted               *bool
	LastRestoreTime           *time.Time
	ParentRecoveryPointArn    *string
	CompositeMemberIdentifier *string
	IsParent                  *bool
	ResourceName              *string
	VaultType                 *string
	IndexStatus               *string
	IndexStatusMessage        *string
	EncryptionKeyType         *string
	AggregatedScanResult      *AggregatedScanResult
}

// RecoveryPointByResource is the structure of that name in the model.
type RecoveryPointByResource struct {
	RecoveryPointArn       *string
	CreationDate           *time.Time
	Status                 *string
	StatusMessage          *string
	EncryptionKeyArn       *string
	BackupSizeBytes        *int64
	BackupVaultName        *string
	IsParent               *bool
	ParentRecoveryPointArn *string
	ResourceName           *string
	VaultType              *string
	IndexStatus            *string
	IndexStatusMessage     *string
	EncryptionKeyType      *string
	AggregatedScanResult   *AggregatedScanResult
}

// RecoveryPointCreator is the structure of that name in the model.
type RecoveryPointCreator struct {
	BackupPlanId       *string
	BackupPlanArn      *string
	BackupPlanName     *string
	BackupPlanVersion  *string
	BackupRuleId       *string
	BackupRuleName     *string
	BackupRuleCron     *string
	BackupRuleTimezone *string
}

// RestoreJobCreator is the structure of that name in the model.
type RestoreJobCreator struct {
	RestoreTestingPlanArn *string
}

// RestoreJobsListMember is the structure of that name in the model.
type RestoreJobsListMember struct {
	AccountId                     *string
	RestoreJobId                  *string
	RecoveryPointArn              *string
	SourceResourceArn             *string
	BackupVaultArn                *string
	CreationDate                  *time.Time
	CompletionDate                *time.Time
	Status                        *string
	StatusMessage                 *string
	PercentDone                   *string
	BackupSizeInBytes             *int64
	IamRoleArn                    *string
	ExpectedCompletionTimeMinutes *int64
	CreatedResourceArn            *string
	ResourceType                  *string
	RecoveryPointCreationDate     *time.Time
	IsParent                      *bool
	ParentJobId                   *string
	CreatedBy                     *RestoreJobCreator
	ValidationStatus              *string
	ValidationStatusMessage       *string
	DeletionStatus                *string
	DeletionStatusMessage         *string
}

// ScanAction is the structure of that name in the model.
type ScanAction struct {
	MalwareScanner *string
	ScanMode       *string
}

// ScanResult is the structure of that name in the model.
type ScanResult struct {
	MalwareScanner    *string
	ScanJobState      *string
	LastScanTimestamp *time.Time
	Findings          []string
}

// ScanSetting is the structure of that name in the model.
type ScanSetting struct {
	MalwareScanner *string
	ResourceTypes  []string
	ScannerRoleArn *string
}

// ScheduledPlanExecutionMember is the structure of that name in the model.
type ScheduledPlanExecutionMember struct {
	ExecutionTime     *time.Time
	RuleId            *string
	RuleExecutionType *string
}

// StartBackupJobInput is the structure of that name in the model.
type StartBackupJobInput struct {
	BackupVaultName       *string
	ResourceArn           *string
	IamRoleArn            *string
	IdempotencyToken      *string
	StartWindowMinutes    *int64
	CompleteWindowMinutes *int64
	Lifecycle             *Lifecycle
	RecoveryPointTags     map[string]string
}

// StartBackupJobOutput is the structure of that name in the model.
type StartBackupJobOutput struct {
	BackupJobId      *string
	RecoveryPointArn *string
	CreationDate     *time.Time
	IsParent         *bool
}

// StartCopyJobInput is the structure of that name in the model.
type StartCopyJobInput struct {
	RecoveryPointArn          *string
	SourceBackupVaultName     *string
	DestinationBackupVaultArn *string
	IamRoleArn                *string
	IdempotencyToken          *string
	Lifecycle                 *Lifecycle
}

// StartCopyJobOutput is the structure of that name in the model.
type StartCopyJobOutput struct {
	CopyJobId    *string
	CreationDate *time.Time
	IsParent     *bool
}

// StartRestoreJobInput is the structure of that name in the model.
type StartRestoreJobInput struct {
	RecoveryPointArn                 *string
	Metadata                         map[string]string
	IamRoleArn                       *string
	IdempotencyToken                 *string
	ResourceType                     *string
	CopySourceTagsToRestoredResource *bool
}

// StartRestoreJobOutput is the structure of that name in the model.
type StartRestoreJobOutput struct {
	RestoreJobId *string
}

// StopBackupJobInput is the structure of that name in the model.
type StopBackupJobInput struct {
	BackupJobId *string `wire:"backupJobId,uri"`
}

// TagResourceInput is the structure of that name in the model.
type TagResourceInput struct {
	ResourceArn *string `wire:"resourceArn,uri"`
	Tags        map[string]string
}

// UntagResourceInput is the structure of that name in the model.
type UntagResourceInput struct {
	ResourceArn *string `wire:"resourceArn,uri"`
	TagKeyList  []string
}

// UpdateBackupPlanInput is the structure of that name in the model.
type UpdateBackupPlanInput struct {
	BackupPlanId *string `wire:"backupPlanId,uri"`
	BackupPlan   *BackupPlanInput
}

// UpdateBackupPlanOutput is the structure of that name in the model.
type UpdateBackupPlanOutput struct {
	BackupPlanId           *string
	BackupPlanArn          *string
	CreationDate           *time.Time
	VersionId              *string
	AdvancedBackupSettings []*AdvancedBackupSetting
	ScanSettings           []*ScanSetting
}

// UpdateRecoveryPointLifecycleInput is the structure of that name in the model.
type UpdateRecoveryPointLifecycleInput struct {
	BackupVaultName  *string `wire:"backupVaultName,uri"`
	RecoveryPointArn *string `wire:"recoveryPointArn,uri"`
	Lifecycle        *Lifecycle
}

// UpdateRecoveryPointLifecycleOutput is the structure of that name in the model.
type UpdateRecoveryPointLifecycleOutput struct {
	BackupVaultArn      *string
	RecoveryPointArn    *string
	Lifecycle           *Lifecycle
	CalculatedLifecycle *CalculatedLifecycle
}

// DeleteBackupSelectionResult is the answer to DeleteBackupSelection, which says no more than that it succeeded.
type DeleteBackupSelectionResult struct{}

// DeleteBackupVaultResult is the answer to DeleteBackupVault, which says no more than that it succeeded.
type DeleteBackupVaultResult struct{}

// DeleteBackupVaultLockConfigurationResult is the answer to DeleteBackupVaultLockConfiguration, which says no more than that it succeeded.
type DeleteBackupVaultLockConfigurationResult struct{}

// DeleteBackupVaultNotificationsResult is the answer to DeleteBackupVaultNotifications, which says no more than that it succeeded.
type DeleteBackupVaultNotificationsResult struct{}

// DeleteRecoveryPointResult is the answer to DeleteRecoveryPoint, which says no more than that it succeeded.
type DeleteRecoveryPointResult struct{}

// PutBackupVaultLockConfigurationResult is the answer to PutBackupVaultLockConfiguration, which says no more than that it succeeded.
type PutBackupVaultLockConfigurationResult struct{}

// PutBackupVaultNotificationsResult is the answer to PutBackupVaultNotifications, which says no more than that it succeeded.
type PutBackupVaultNotificationsResult struct{}

// StopBackupJobResult is the answer to StopBackupJob, which says no more than that it succeeded.
type StopBackupJobResult struct{}

// TagResourceResult is the answer to TagResource, which says no more than that it succeeded.
type TagResourceResult struct{}

// UntagResourceResult is the answer to UntagResource, which says no more than that it succeeded.
type UntagResourceResult struct{}
