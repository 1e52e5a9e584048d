// Code generated from gen/models and gen/members/backup.txt; DO NOT EDIT.

package backup

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *AdvancedBackupSetting) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.BackupOptions != nil {
			w.Name("BackupOptions")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.BackupOptions)) {
				e := v.BackupOptions[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AggregatedScanResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FailedScan != nil {
			w.Name("FailedScan")
			w.Bool(*v.FailedScan)
		}
		if v.Findings != nil {
			w.Name("Findings")
			w.List()
			for _, e := range v.Findings {
				w.String(e)
			}
			w.EndList()
		}
		if v.LastComputed != nil {
			w.Name("LastComputed")
			w.Time(*v.LastComputed)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BackupJob) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("AccountId")
			w.String(*v.AccountId)
		}
		if v.BackupJobId != nil {
			w.Name("BackupJobId")
			w.String(*v.BackupJobId)
		}
		if v.BackupVaultName != nil {
			w.Name("BackupVaultName")
			w.String(*v.BackupVaultName)
		}
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.VaultType != nil {
			w.Name("VaultType")
			w.String(*v.VaultType)
		}
		if v.VaultLockState != nil {
			w.Name("VaultLockState")
			w.String(*v.VaultLockState)
		}
		if v.RecoveryPointArn != nil {
			w.Name("RecoveryPointArn")
			w.String(*v.RecoveryPointArn)
		}
		if v.RecoveryPointLifecycle != nil {
			w.Name("RecoveryPointLifecycle")
			v.RecoveryPointLifecycle.AppendDocument(w)
		}
		if v.EncryptionKeyArn != nil {
			w.Name("EncryptionKeyArn")
			w.String(*v.EncryptionKeyArn)
		}
		if v.IsEncrypted != nil {
			w.Name("IsEncrypted")
			w.Bool(*v.IsEncrypted)
		}
		if v.ResourceArn != nil {
			w.Name("ResourceArn")
			w.String(*v.ResourceArn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.CompletionDate != nil {
			w.Name("CompletionDate")
			w.Time(*v.CompletionDate)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.StatusMessage != nil {
			w.Name("StatusMessage")
			w.String(*v.StatusMessage)
		}
		if v.PercentDone != nil {
			w.Name("PercentDone")
			w.String(*v.PercentDone)
		}
		if v.BackupSizeInBytes != nil {
			w.Name("BackupSizeInBytes")
			w.Int(*v.BackupSizeInBytes)
		}
		if v.IamRoleArn != nil {
			w.Name("IamRoleArn")
			w.String(*v.IamRoleArn)
		}
		if v.CreatedBy != nil {
			w.Name("CreatedBy")
			v.CreatedBy.AppendDocument(w)
		}
		if v.ExpectedCompletionDate != nil {
			w.Name("ExpectedCompletionDate")
			w.Time(*v.ExpectedCompletionDate)
		}
		if v.StartBy != nil {
			w.Name("StartBy")
			w.Time(*v.StartBy)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.BytesTransferred != nil {
			w.Name("BytesTransferred")
			w.Int(*v.BytesTransferred)
		}
		if v.BackupOptions != nil {
			w.Name("BackupOptions")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.BackupOptions)) {
				e := v.BackupOptions[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.BackupType != nil {
			w.Name("BackupType")
			w.String(*v.BackupType)
		}
		if v.ParentJobId != nil {
			w.Name("ParentJobId")
			w.String(*v.ParentJobId)
		}
		if v.IsParent != nil {
			w.Name("IsParent")
			w.Bool(*v.IsParent)
		}
		if v.ResourceName != nil {
			w.Name("ResourceName")
			w.String(*v.ResourceName)
		}
		if v.InitiationDate != nil {
			w.Name("InitiationDate")
			w.Time(*v.InitiationDate)
		}
		if v.MessageCategory != nil {
			w.Name("MessageCategory")
			w.String(*v.MessageCategory)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BackupPlan) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupPlanName != nil {
			w.Name("BackupPlanName")
			w.String(*v.BackupPlanName)
		}
		if v.Rules != nil {
			w.Name("Rules")
			w.List()
			for _, e := range v.Rules {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.AdvancedBackupSettings != nil {
			w.Name("AdvancedBackupSettings")
			w.List()
			for _, e := range v.AdvancedBackupSettings {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ScanSettings != nil {
			w.Name("ScanSettings")
			w.List()
			for _, e := range v.ScanSettings {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BackupPlansListMember) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupPlanArn != nil {
			w.Name("BackupPlanArn")
			w.String(*v.BackupPlanArn)
		}
		if v.BackupPlanId != nil {
			w.Name("BackupPlanId")
			w.String(*v.BackupPlanId)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.DeletionDate != nil {
			w.Name("DeletionDate")
			w.Time(*v.DeletionDate)
		}
		if v.VersionId != nil {
			w.Name("VersionId")
			w.String(*v.VersionId)
		}
		if v.BackupPlanName != nil {
			w.Name("BackupPlanName")
			w.String(*v.BackupPlanName)
		}
		if v.CreatorRequestId != nil {
			w.Name("CreatorRequestId")
			w.String(*v.CreatorRequestId)
		}
		if v.LastExecutionDate != nil {
			w.Name("LastExecutionDate")
			w.Time(*v.LastExecutionDate)
		}
		if v.AdvancedBackupSettings != nil {
			w.Name("AdvancedBackupSettings")
			w.List()
			for _, e := range v.AdvancedBackupSettings {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BackupRule) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RuleName != nil {
			w.Name("RuleName")
			w.String(*v.RuleName)
		}
		if v.TargetBackupVaultName != nil {
			w.Name("TargetBackupVaultName")
			w.String(*v.TargetBackupVaultName)
		}
		if v.TargetLogicallyAirGappedBackupVaultArn != nil {
			w.Name("TargetLogicallyAirGappedBackupVaultArn")
			w.String(*v.TargetLogicallyAirGappedBackupVaultArn)
		}
		if v.ScheduleExpression != nil {
			w.Name("ScheduleExpression")
			w.String(*v.ScheduleExpression)
		}
		if v.StartWindowMinutes != nil {
			w.Name("StartWindowMinutes")
			w.Int(*v.StartWindowMinutes)
		}
		if v.CompletionWindowMinutes != nil {
			w.Name("CompletionWindowMinutes")
			w.Int(*v.CompletionWindowMinutes)
		}
		if v.Lifecycle != nil {
			w.Name("Lifecycle")
			v.Lifecycle.AppendDocument(w)
		}
		if v.RecoveryPointTags != nil {
			w.Name("RecoveryPointTags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.RecoveryPointTags)) {
				e := v.RecoveryPointTags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.RuleId != nil {
			w.Name("RuleId")
			w.String(*v.RuleId)
		}
		if v.CopyActions != nil {
			w.Name("CopyActions")
			w.List()
			for _, e := range v.CopyActions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.EnableContinuousBackup != nil {
			w.Name("EnableContinuousBackup")
			w.Bool(*v.EnableContinuousBackup)
		}
		if v.ScheduleExpressionTimezone != nil {
			w.Name("ScheduleExpressionTimezone")
			w.String(*v.ScheduleExpressionTimezone)
		}
		if v.IndexActions != nil {
			w.Name("IndexActions")
			w.List()
			for _, e := range v.IndexActions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ScanActions != nil {
			w.Name("ScanActions")
			w.List()
			for _, e := range v.ScanActions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BackupSelection) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SelectionName != nil {
			w.Name("SelectionName")
			w.String(*v.SelectionName)
		}
		if v.IamRoleArn != nil {
			w.Name("IamRoleArn")
			w.String(*v.IamRoleArn)
		}
		if v.Resources != nil {
			w.Name("Resources")
			w.List()
			for _, e := range v.Resources {
				w.String(e)
			}
			w.EndList()
		}
		if v.ListOfTags != nil {
			w.Name("ListOfTags")
			w.List()
			for _, e := range v.ListOfTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NotResources != nil {
			w.Name("NotResources")
			w.List()
			for _, e := range v.NotResources {
				w.String(e)
			}
			w.EndList()
		}
		if v.Conditions != nil {
			w.Name("Conditions")
			v.Conditions.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BackupSelectionsListMember) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SelectionId != nil {
			w.Name("SelectionId")
			w.String(*v.SelectionId)
		}
		if v.SelectionName != nil {
			w.Name("SelectionName")
			w.String(*v.SelectionName)
		}
		if v.BackupPlanId != nil {
			w.Name("BackupPlanId")
			w.String(*v.BackupPlanId)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.CreatorRequestId != nil {
			w.Name("CreatorRequestId")
			w.String(*v.CreatorRequestId)
		}
		if v.IamRoleArn != nil {
			w.Name("IamRoleArn")
			w.String(*v.IamRoleArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BackupVaultListMember) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupVaultName != nil {
			w.Name("BackupVaultName")
			w.String(*v.BackupVaultName)
		}
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.VaultType != nil {
			w.Name("VaultType")
			w.String(*v.VaultType)
		}
		if v.VaultState != nil {
			w.Name("VaultState")
			w.String(*v.VaultState)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.EncryptionKeyArn != nil {
			w.Name("EncryptionKeyArn")
			w.String(*v.EncryptionKeyArn)
		}
		if v.CreatorRequestId != nil {
			w.Name("CreatorRequestId")
			w.String(*v.CreatorRequestId)
		}
		if v.NumberOfRecoveryPoints != nil {
			w.Name("NumberOfRecoveryPoints")
			w.Int(*v.NumberOfRecoveryPoints)
		}
		if v.Locked != nil {
			w.Name("Locked")
			w.Bool(*v.Locked)
		}
		if v.MinRetentionDays != nil {
			w.Name("MinRetentionDays")
			w.Int(*v.MinRetentionDays)
		}
		if v.MaxRetentionDays != nil {
			w.Name("MaxRetentionDays")
			w.Int(*v.MaxRetentionDays)
		}
		if v.LockDate != nil {
			w.Name("LockDate")
			w.Time(*v.LockDate)
		}
		if v.EncryptionKeyType != nil {
			w.Name("EncryptionKeyType")
			w.String(*v.EncryptionKeyType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CalculatedLifecycle) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MoveToColdStorageAt != nil {
			w.Name("MoveToColdStorageAt")
			w.Time(*v.MoveToColdStorageAt)
		}
		if v.DeleteAt != nil {
			w.Name("DeleteAt")
			w.Time(*v.DeleteAt)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Condition) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConditionType != nil {
			w.Name("ConditionType")
			w.String(*v.ConditionType)
		}
		if v.ConditionKey != nil {
			w.Name("ConditionKey")
			w.String(*v.ConditionKey)
		}
		if v.ConditionValue != nil {
			w.Name("ConditionValue")
			w.String(*v.ConditionValue)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ConditionParameter) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ConditionKey != nil {
			w.Name("ConditionKey")
			w.String(*v.ConditionKey)
		}
		if v.ConditionValue != nil {
			w.Name("ConditionValue")
			w.String(*v.ConditionValue)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Conditions) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.StringEquals != nil {
			w.Name("StringEquals")
			w.List()
			for _, e := range v.StringEquals {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.StringNotEquals != nil {
			w.Name("StringNotEquals")
			w.List()
			for _, e := range v.StringNotEquals {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.StringLike != nil {
			w.Name("StringLike")
			w.List()
			for _, e := range v.StringLike {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.StringNotLike != nil {
			w.Name("StringNotLike")
			w.List()
			for _, e := range v.StringNotLike {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CopyAction) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Lifecycle != nil {
			w.Name("Lifecycle")
			v.Lifecycle.AppendDocument(w)
		}
		if v.DestinationBackupVaultArn != nil {
			w.Name("DestinationBackupVaultArn")
			w.String(*v.DestinationBackupVaultArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CopyJob) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("AccountId")
			w.String(*v.AccountId)
		}
		if v.CopyJobId != nil {
			w.Name("CopyJobId")
			w.String(*v.CopyJobId)
		}
		if v.SourceBackupVaultArn != nil {
			w.Name("SourceBackupVaultArn")
			w.String(*v.SourceBackupVaultArn)
		}
		if v.SourceRecoveryPointArn != nil {
			w.Name("SourceRecoveryPointArn")
			w.String(*v.SourceRecoveryPointArn)
		}
		if v.DestinationBackupVaultArn != nil {
			w.Name("DestinationBackupVaultArn")
			w.String(*v.DestinationBackupVaultArn)
		}
		if v.DestinationVaultType != nil {
			w.Name("DestinationVaultType")
			w.String(*v.DestinationVaultType)
		}
		if v.DestinationVaultLockState != nil {
			w.Name("DestinationVaultLockState")
			w.String(*v.DestinationVaultLockState)
		}
		if v.DestinationRecoveryPointArn != nil {
			w.Name("DestinationRecoveryPointArn")
			w.String(*v.DestinationRecoveryPointArn)
		}
		if v.DestinationEncryptionKeyArn != nil {
			w.Name("DestinationEncryptionKeyArn")
			w.String(*v.DestinationEncryptionKeyArn)
		}
		if v.DestinationRecoveryPointLifecycle != nil {
			w.Name("DestinationRecoveryPointLifecycle")
			v.DestinationRecoveryPointLifecycle.AppendDocument(w)
		}
		if v.ResourceArn != nil {
			w.Name("ResourceArn")
			w.String(*v.ResourceArn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.CompletionDate != nil {
			w.Name("CompletionDate")
			w.Time(*v.CompletionDate)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.StatusMessage != nil {
			w.Name("StatusMessage")
			w.String(*v.StatusMessage)
		}
		if v.BackupSizeInBytes != nil {
			w.Name("BackupSizeInBytes")
			w.Int(*v.BackupSizeInBytes)
		}
		if v.IamRoleArn != nil {
			w.Name("IamRoleArn")
			w.String(*v.IamRoleArn)
		}
		if v.CreatedBy != nil {
			w.Name("CreatedBy")
			v.CreatedBy.AppendDocument(w)
		}
		if v.CreatedByBackupJobId != nil {
			w.Name("CreatedByBackupJobId")
			w.String(*v.CreatedByBackupJobId)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.ParentJobId != nil {
			w.Name("ParentJobId")
			w.String(*v.ParentJobId)
		}
		if v.IsParent != nil {
			w.Name("IsParent")
			w.Bool(*v.IsParent)
		}
		if v.CompositeMemberIdentifier != nil {
			w.Name("CompositeMemberIdentifier")
			w.String(*v.CompositeMemberIdentifier)
		}
		if v.NumberOfChildJobs != nil {
			w.Name("NumberOfChildJobs")
			w.Int(*v.NumberOfChildJobs)
		}
		if v.ChildJobsInState != nil {
			w.Name("ChildJobsInState")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.ChildJobsInState)) {
				e := v.ChildJobsInState[k]
				w.Name(k)
				w.Int(e)
			}
			w.EndMap()
		}
		if v.ResourceName != nil {
			w.Name("ResourceName")
			w.String(*v.ResourceName)
		}
		if v.MessageCategory != nil {
			w.Name("MessageCategory")
			w.String(*v.MessageCategory)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateBackupPlanOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupPlanId != nil {
			w.Name("BackupPlanId")
			w.String(*v.BackupPlanId)
		}
		if v.BackupPlanArn != nil {
			w.Name("BackupPlanArn")
			w.String(*v.BackupPlanArn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.VersionId != nil {
			w.Name("VersionId")
			w.String(*v.VersionId)
		}
		if v.AdvancedBackupSettings != nil {
			w.Name("AdvancedBackupSettings")
			w.List()
			for _, e := range v.AdvancedBackupSettings {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateBackupSelectionOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SelectionId != nil {
			w.Name("SelectionId")
			w.String(*v.SelectionId)
		}
		if v.BackupPlanId != nil {
			w.Name("BackupPlanId")
			w.String(*v.BackupPlanId)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateBackupVaultOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupVaultName != nil {
			w.Name("BackupVaultName")
			w.String(*v.BackupVaultName)
		}
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteBackupPlanOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupPlanId != nil {
			w.Name("BackupPlanId")
			w.String(*v.BackupPlanId)
		}
		if v.BackupPlanArn != nil {
			w.Name("BackupPlanArn")
			w.String(*v.BackupPlanArn)
		}
		if v.DeletionDate != nil {
			w.Name("DeletionDate")
			w.Time(*v.DeletionDate)
		}
		if v.VersionId != nil {
			w.Name("VersionId")
			w.String(*v.VersionId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeBackupJobOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("AccountId")
			w.String(*v.AccountId)
		}
		if v.BackupJobId != nil {
			w.Name("BackupJobId")
			w.String(*v.BackupJobId)
		}
		if v.BackupVaultName != nil {
			w.Name("BackupVaultName")
			w.String(*v.BackupVaultName)
		}
		if v.RecoveryPointLifecycle != nil {
			w.Name("RecoveryPointLifecycle")
			v.RecoveryPointLifecycle.AppendDocument(w)
		}
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.VaultType != nil {
			w.Name("VaultType")
			w.String(*v.VaultType)
		}
		if v.VaultLockState != nil {
			w.Name("VaultLockState")
			w.String(*v.VaultLockState)
		}
		if v.RecoveryPointArn != nil {
			w.Name("RecoveryPointArn")
			w.String(*v.RecoveryPointArn)
		}
		if v.EncryptionKeyArn != nil {
			w.Name("EncryptionKeyArn")
			w.String(*v.EncryptionKeyArn)
		}
		if v.IsEncrypted != nil {
			w.Name("IsEncrypted")
			w.Bool(*v.IsEncrypted)
		}
		if v.ResourceArn != nil {
			w.Name("ResourceArn")
			w.String(*v.ResourceArn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.CompletionDate != nil {
			w.Name("CompletionDate")
			w.Time(*v.CompletionDate)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.StatusMessage != nil {
			w.Name("StatusMessage")
			w.String(*v.StatusMessage)
		}
		if v.PercentDone != nil {
			w.Name("PercentDone")
			w.String(*v.PercentDone)
		}
		if v.BackupSizeInBytes != nil {
			w.Name("BackupSizeInBytes")
			w.Int(*v.BackupSizeInBytes)
		}
		if v.IamRoleArn != nil {
			w.Name("IamRoleArn")
			w.String(*v.IamRoleArn)
		}
		if v.CreatedBy != nil {
			w.Name("CreatedBy")
			v.CreatedBy.AppendDocument(w)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.BytesTransferred != nil {
			w.Name("BytesTransferred")
			w.Int(*v.BytesTransferred)
		}
		if v.ExpectedCompletionDate != nil {
			w.Name("ExpectedCompletionDate")
			w.Time(*v.ExpectedCompletionDate)
		}
		if v.StartBy != nil {
			w.Name("StartBy")
			w.Time(*v.StartBy)
		}
		if v.BackupOptions != nil {
			w.Name("BackupOptions")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.BackupOptions)) {
				e := v.BackupOptions[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.BackupType != nil {
			w.Name("BackupType")
			w.String(*v.BackupType)
		}
		if v.ParentJobId != nil {
			w.Name("ParentJobId")
			w.String(*v.ParentJobId)
		}
		if v.IsParent != nil {
			w.Name("IsParent")
			w.Bool(*v.IsParent)
		}
		if v.NumberOfChildJobs != nil {
			w.Name("NumberOfChildJobs")
			w.Int(*v.NumberOfChildJobs)
		}
		if v.ChildJobsInState != nil {
			w.Name("ChildJobsInState")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.ChildJobsInState)) {
				e := v.ChildJobsInState[k]
				w.Name(k)
				w.Int(e)
			}
			w.EndMap()
		}
		if v.ResourceName != nil {
			w.Name("ResourceName")
			w.String(*v.ResourceName)
		}
		if v.InitiationDate != nil {
			w.Name("InitiationDate")
			w.Time(*v.InitiationDate)
		}
		if v.MessageCategory != nil {
			w.Name("MessageCategory")
			w.String(*v.MessageCategory)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeBackupVaultOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupVaultName != nil {
			w.Name("BackupVaultName")
			w.String(*v.BackupVaultName)
		}
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.VaultType != nil {
			w.Name("VaultType")
			w.String(*v.VaultType)
		}
		if v.VaultState != nil {
			w.Name("VaultState")
			w.String(*v.VaultState)
		}
		if v.EncryptionKeyArn != nil {
			w.Name("EncryptionKeyArn")
			w.String(*v.EncryptionKeyArn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.CreatorRequestId != nil {
			w.Name("CreatorRequestId")
			w.String(*v.CreatorRequestId)
		}
		if v.NumberOfRecoveryPoints != nil {
			w.Name("NumberOfRecoveryPoints")
			w.Int(*v.NumberOfRecoveryPoints)
		}
		if v.Locked != nil {
			w.Name("Locked")
			w.Bool(*v.Locked)
		}
		if v.MinRetentionDays != nil {
			w.Name("MinRetentionDays")
			w.Int(*v.MinRetentionDays)
		}
		if v.MaxRetentionDays != nil {
			w.Name("MaxRetentionDays")
			w.Int(*v.MaxRetentionDays)
		}
		if v.LockDate != nil {
			w.Name("LockDate")
			w.Time(*v.LockDate)
		}
		if v.SourceBackupVaultArn != nil {
			w.Name("SourceBackupVaultArn")
			w.String(*v.SourceBackupVaultArn)
		}
		if v.MpaApprovalTeamArn != nil {
			w.Name("MpaApprovalTeamArn")
			w.String(*v.MpaApprovalTeamArn)
		}
		if v.MpaSessionArn != nil {
			w.Name("MpaSessionArn")
			w.String(*v.MpaSessionArn)
		}
		if v.LatestMpaApprovalTeamUpdate != nil {
			w.Name("LatestMpaApprovalTeamUpdate")
			v.LatestMpaApprovalTeamUpdate.AppendDocument(w)
		}
		if v.EncryptionKeyType != nil {
			w.Name("EncryptionKeyType")
			w.String(*v.EncryptionKeyType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeCopyJobOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CopyJob != nil {
			w.Name("CopyJob")
			v.CopyJob.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeProtectedResourceOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceArn != nil {
			w.Name("ResourceArn")
			w.String(*v.ResourceArn)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.LastBackupTime != nil {
			w.Name("LastBackupTime")
			w.Time(*v.LastBackupTime)
		}
		if v.ResourceName != nil {
			w.Name("ResourceName")
			w.String(*v.ResourceName)
		}
		if v.LastBackupVaultArn != nil {
			w.Name("LastBackupVaultArn")
			w.String(*v.LastBackupVaultArn)
		}
		if v.LastRecoveryPointArn != nil {
			w.Name("LastRecoveryPointArn")
			w.String(*v.LastRecoveryPointArn)
		}
		if v.LatestRestoreExecutionTimeMinutes != nil {
			w.Name("LatestRestoreExecutionTimeMinutes")
			w.Int(*v.LatestRestoreExecutionTimeMinutes)
		}
		if v.LatestRestoreJobCreationDate != nil {
			w.Name("LatestRestoreJobCreationDate")
			w.Time(*v.LatestRestoreJobCreationDate)
		}
		if v.LatestRestoreRecoveryPointCreationDate != nil {
			w.Name("LatestRestoreRecoveryPointCreationDate")
			w.Time(*v.LatestRestoreRecoveryPointCreationDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeRecoveryPointOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RecoveryPointArn != nil {
			w.Name("RecoveryPointArn")
			w.String(*v.RecoveryPointArn)
		}
		if v.BackupVaultName != nil {
			w.Name("BackupVaultName")
			w.String(*v.BackupVaultName)
		}
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.SourceBackupVaultArn != nil {
			w.Name("SourceBackupVaultArn")
			w.String(*v.SourceBackupVaultArn)
		}
		if v.ResourceArn != nil {
			w.Name("ResourceArn")
			w.String(*v.ResourceArn)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.CreatedBy != nil {
			w.Name("CreatedBy")
			v.CreatedBy.AppendDocument(w)
		}
		if v.IamRoleArn != nil {
			w.Name("IamRoleArn")
			w.String(*v.IamRoleArn)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusMessage != nil {
			w.Name("StatusMessage")
			w.String(*v.StatusMessage)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.InitiationDate != nil {
			w.Name("InitiationDate")
			w.Time(*v.InitiationDate)
		}
		if v.CompletionDate != nil {
			w.Name("CompletionDate")
			w.Time(*v.CompletionDate)
		}
		if v.BackupSizeInBytes != nil {
			w.Name("BackupSizeInBytes")
			w.Int(*v.BackupSizeInBytes)
		}
		if v.CalculatedLifecycle != nil {
			w.Name("CalculatedLifecycle")
			v.CalculatedLifecycle.AppendDocument(w)
		}
		if v.Lifecycle != nil {
			w.Name("Lifecycle")
			v.Lifecycle.AppendDocument(w)
		}
		if v.EncryptionKeyArn != nil {
			w.Name("EncryptionKeyArn")
			w.String(*v.EncryptionKeyArn)
		}
		if v.IsEncrypted != nil {
			w.Name("IsEncrypted")
			w.Bool(*v.IsEncrypted)
		}
		if v.StorageClass != nil {
			w.Name("StorageClass")
			w.String(*v.StorageClass)
		}
		if v.LastRestoreTime != nil {
			w.Name("LastRestoreTime")
			w.Time(*v.LastRestoreTime)
		}
		if v.ParentRecoveryPointArn != nil {
			w.Name("ParentRecoveryPointArn")
			w.String(*v.ParentRecoveryPointArn)
		}
		if v.CompositeMemberIdentifier != nil {
			w.Name("CompositeMemberIdentifier")
			w.String(*v.CompositeMemberIdentifier)
		}
		if v.IsParent != nil {
			w.Name("IsParent")
			w.Bool(*v.IsParent)
		}
		if v.ResourceName != nil {
			w.Name("ResourceName")
			w.String(*v.ResourceName)
		}
		if v.VaultType != nil {
			w.Name("VaultType")
			w.String(*v.VaultType)
		}
		if v.IndexStatus != nil {
			w.Name("IndexStatus")
			w.String(*v.IndexStatus)
		}
		if v.IndexStatusMessage != nil {
			w.Name("IndexStatusMessage")
			w.String(*v.IndexStatusMessage)
		}
		if v.EncryptionKeyType != nil {
			w.Name("EncryptionKeyType")
			w.String(*v.EncryptionKeyType)
		}
		if v.ScanResults != nil {
			w.Name("ScanResults")
			w.List()
			for _, e := range v.ScanResults {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeRegionSettingsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceTypeOptInPreference != nil {
			w.Name("ResourceTypeOptInPreference")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.ResourceTypeOptInPreference)) {
				e := v.ResourceTypeOptInPreference[k]
				w.Name(k)
				w.Bool(e)
			}
			w.EndMap()
		}
		if v.ResourceTypeManagementPreference != nil {
			w.Name("ResourceTypeManagementPreference")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.ResourceTypeManagementPreference)) {
				e := v.ResourceTypeManagementPreference[k]
				w.Name(k)
				w.Bool(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeRestoreJobOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("AccountId")
			w.String(*v.AccountId)
		}
		if v.RestoreJobId != nil {
			w.Name("RestoreJobId")
			w.String(*v.RestoreJobId)
		}
		if v.RecoveryPointArn != nil {
			w.Name("RecoveryPointArn")
			w.String(*v.RecoveryPointArn)
		}
		if v.SourceResourceArn != nil {
			w.Name("SourceResourceArn")
			w.String(*v.SourceResourceArn)
		}
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.CompletionDate != nil {
			w.Name("CompletionDate")
			w.Time(*v.CompletionDate)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusMessage != nil {
			w.Name("StatusMessage")
			w.String(*v.StatusMessage)
		}
		if v.PercentDone != nil {
			w.Name("PercentDone")
			w.String(*v.PercentDone)
		}
		if v.BackupSizeInBytes != nil {
			w.Name("BackupSizeInBytes")
			w.Int(*v.BackupSizeInBytes)
		}
		if v.IamRoleArn != nil {
			w.Name("IamRoleArn")
			w.String(*v.IamRoleArn)
		}
		if v.ExpectedCompletionTimeMinutes != nil {
			w.Name("ExpectedCompletionTimeMinutes")
			w.Int(*v.ExpectedCompletionTimeMinutes)
		}
		if v.CreatedResourceArn != nil {
			w.Name("CreatedResourceArn")
			w.String(*v.CreatedResourceArn)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.RecoveryPointCreationDate != nil {
			w.Name("RecoveryPointCreationDate")
			w.Time(*v.RecoveryPointCreationDate)
		}
		if v.CreatedBy != nil {
			w.Name("CreatedBy")
			v.CreatedBy.AppendDocument(w)
		}
		if v.ValidationStatus != nil {
			w.Name("ValidationStatus")
			w.String(*v.ValidationStatus)
		}
		if v.ValidationStatusMessage != nil {
			w.Name("ValidationStatusMessage")
			w.String(*v.ValidationStatusMessage)
		}
		if v.DeletionStatus != nil {
			w.Name("DeletionStatus")
			w.String(*v.DeletionStatus)
		}
		if v.DeletionStatusMessage != nil {
			w.Name("DeletionStatusMessage")
			w.String(*v.DeletionStatusMessage)
		}
		if v.IsParent != nil {
			w.Name("IsParent")
			w.Bool(*v.IsParent)
		}
		if v.ParentJobId != nil {
			w.Name("ParentJobId")
			w.String(*v.ParentJobId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetBackupPlanOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupPlan != nil {
			w.Name("BackupPlan")
			v.BackupPlan.AppendDocument(w)
		}
		if v.BackupPlanId != nil {
			w.Name("BackupPlanId")
			w.String(*v.BackupPlanId)
		}
		if v.BackupPlanArn != nil {
			w.Name("BackupPlanArn")
			w.String(*v.BackupPlanArn)
		}
		if v.VersionId != nil {
			w.Name("VersionId")
			w.String(*v.VersionId)
		}
		if v.CreatorRequestId != nil {
			w.Name("CreatorRequestId")
			w.String(*v.CreatorRequestId)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.DeletionDate != nil {
			w.Name("DeletionDate")
			w.Time(*v.DeletionDate)
		}
		if v.LastExecutionDate != nil {
			w.Name("LastExecutionDate")
			w.Time(*v.LastExecutionDate)
		}
		if v.AdvancedBackupSettings != nil {
			w.Name("AdvancedBackupSettings")
			w.List()
			for _, e := range v.AdvancedBackupSettings {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ScheduledRunsPreview != nil {
			w.Name("ScheduledRunsPreview")
			w.List()
			for _, e := range v.ScheduledRunsPreview {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetBackupSelectionOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupSelection != nil {
			w.Name("BackupSelection")
			v.BackupSelection.AppendDocument(w)
		}
		if v.SelectionId != nil {
			w.Name("SelectionId")
			w.String(*v.SelectionId)
		}
		if v.BackupPlanId != nil {
			w.Name("BackupPlanId")
			w.String(*v.BackupPlanId)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.CreatorRequestId != nil {
			w.Name("CreatorRequestId")
			w.String(*v.CreatorRequestId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetBackupVaultNotificationsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupVaultName != nil {
			w.Name("BackupVaultName")
			w.String(*v.BackupVaultName)
		}
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.SNSTopicArn != nil {
			w.Name("SNSTopicArn")
			w.String(*v.SNSTopicArn)
		}
		if v.BackupVaultEvents != nil {
			w.Name("BackupVaultEvents")
			w.List()
			for _, e := range v.BackupVaultEvents {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetRecoveryPointRestoreMetadataOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.RecoveryPointArn != nil {
			w.Name("RecoveryPointArn")
			w.String(*v.RecoveryPointArn)
		}
		if v.RestoreMetadata != nil {
			w.Name("RestoreMetadata")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.RestoreMetadata)) {
				e := v.RestoreMetadata[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetSupportedResourceTypesOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceTypes != nil {
			w.Name("ResourceTypes")
			w.List()
			for _, e := range v.ResourceTypes {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *IndexAction) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceTypes != nil {
			w.Name("ResourceTypes")
			w.List()
			for _, e := range v.ResourceTypes {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LatestMpaApprovalTeamUpdate) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MpaSessionArn != nil {
			w.Name("MpaSessionArn")
			w.String(*v.MpaSessionArn)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusMessage != nil {
			w.Name("StatusMessage")
			w.String(*v.StatusMessage)
		}
		if v.InitiationDate != nil {
			w.Name("InitiationDate")
			w.Time(*v.InitiationDate)
		}
		if v.ExpiryDate != nil {
			w.Name("ExpiryDate")
			w.Time(*v.ExpiryDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Lifecycle) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MoveToColdStorageAfterDays != nil {
			w.Name("MoveToColdStorageAfterDays")
			w.Int(*v.MoveToColdStorageAfterDays)
		}
		if v.DeleteAfterDays != nil {
			w.Name("DeleteAfterDays")
			w.Int(*v.DeleteAfterDays)
		}
		if v.OptInToArchiveForSupportedResources != nil {
			w.Name("OptInToArchiveForSupportedResources")
			w.Bool(*v.OptInToArchiveForSupportedResources)
		}
		if v.DeleteAfterEvent != nil {
			w.Name("DeleteAfterEvent")
			w.String(*v.DeleteAfterEvent)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListBackupJobsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupJobs != nil {
			w.Name("BackupJobs")
			w.List()
			for _, e := range v.BackupJobs {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListBackupPlansOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.BackupPlansList != nil {
			w.Name("BackupPlansList")
			w.List()
			for _, e := range v.BackupPlansList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListBackupSelectionsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.BackupSelectionsList != nil {
			w.Name("BackupSelectionsList")
			w.List()
			for _, e := range v.BackupSelectionsList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListBackupVaultsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupVaultList != nil {
			w.Name("BackupVaultList")
			w.List()
			for _, e := range v.BackupVaultList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListCopyJobsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CopyJobs != nil {
			w.Name("CopyJobs")
			w.List()
			for _, e := range v.CopyJobs {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListProtectedResourcesOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Results != nil {
			w.Name("Results")
			w.List()
			for _, e := range v.Results {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListRecoveryPointsByBackupVaultOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.RecoveryPoints != nil {
			w.Name("RecoveryPoints")
			w.List()
			for _, e := range v.RecoveryPoints {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListRecoveryPointsByResourceOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.RecoveryPoints != nil {
			w.Name("RecoveryPoints")
			w.List()
			for _, e := range v.RecoveryPoints {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListRestoreJobsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RestoreJobs != nil {
			w.Name("RestoreJobs")
			w.List()
			for _, e := range v.RestoreJobs {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Tags)) {
				e := v.Tags[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ProtectedResource) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceArn != nil {
			w.Name("ResourceArn")
			w.String(*v.ResourceArn)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.LastBackupTime != nil {
			w.Name("LastBackupTime")
			w.Time(*v.LastBackupTime)
		}
		if v.ResourceName != nil {
			w.Name("ResourceName")
			w.String(*v.ResourceName)
		}
		if v.LastBackupVaultArn != nil {
			w.Name("LastBackupVaultArn")
			w.String(*v.LastBackupVaultArn)
		}
		if v.LastRecoveryPointArn != nil {
			w.Name("LastRecoveryPointArn")
			w.String(*v.LastRecoveryPointArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RecoveryPointByBackupVault) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RecoveryPointArn != nil {
			w.Name("RecoveryPointArn")
			w.String(*v.RecoveryPointArn)
		}
		if v.BackupVaultName != nil {
			w.Name("BackupVaultName")
			w.String(*v.BackupVaultName)
		}
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.SourceBackupVaultArn != nil {
			w.Name("SourceBackupVaultArn")
			w.String(*v.SourceBackupVaultArn)
		}
		if v.ResourceArn != nil {
			w.Name("ResourceArn")
			w.String(*v.ResourceArn)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.CreatedBy != nil {
			w.Name("CreatedBy")
			v.CreatedBy.AppendDocument(w)
		}
		if v.IamRoleArn != nil {
			w.Name("IamRoleArn")
			w.String(*v.IamRoleArn)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusMessage != nil {
			w.Name("StatusMessage")
			w.String(*v.StatusMessage)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.InitiationDate != nil {
			w.Name("InitiationDate")
			w.Time(*v.InitiationDate)
		}
		if v.CompletionDate != nil {
			w.Name("CompletionDate")
			w.Time(*v.CompletionDate)
		}
		if v.BackupSizeInBytes != nil {
			w.Name("BackupSizeInBytes")
			w.Int(*v.BackupSizeInBytes)
		}
		if v.CalculatedLifecycle != nil {
			w.Name("CalculatedLifecycle")
			v.CalculatedLifecycle.AppendDocument(w)
		}
		if v.Lifecycle != nil {
			w.Name("Lifecycle")
			v.Lifecycle.AppendDocument(w)
		}
		if v.EncryptionKeyArn != nil {
			w.Name("EncryptionKeyArn")
			w.String(*v.EncryptionKeyArn)
		}
		if v.IsEncrypted != nil {
			w.Name("IsEncrypted")
			w.Bool(*v.IsEncrypted)
		}
		if v.LastRestoreTime != nil {
			w.Name("LastRestoreTime")
			w.Time(*v.LastRestoreTime)
		}
		if v.ParentRecoveryPointArn != nil {
			w.Name("ParentRecoveryPointArn")
			w.String(*v.ParentRecoveryPointArn)
		}
		if v.CompositeMemberIdentifier != nil {
			w.Name("CompositeMemberIdentifier")
			w.String(*v.CompositeMemberIdentifier)
		}
		if v.IsParent != nil {
			w.Name("IsParent")
			w.Bool(*v.IsParent)
		}
		if v.ResourceName != nil {
			w.Name("ResourceName")
			w.String(*v.ResourceName)
		}
		if v.VaultType != nil {
			w.Name("VaultType")
			w.String(*v.VaultType)
		}
		if v.IndexStatus != nil {
			w.Name("IndexStatus")
			w.String(*v.IndexStatus)
		}
		if v.IndexStatusMessage != nil {
			w.Name("IndexStatusMessage")
			w.String(*v.IndexStatusMessage)
		}
		if v.EncryptionKeyType != nil {
			w.Name("EncryptionKeyType")
			w.String(*v.EncryptionKeyType)
		}
		if v.AggregatedScanResult != nil {
			w.Name("AggregatedScanResult")
			v.AggregatedScanResult.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RecoveryPointByResource) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RecoveryPointArn != nil {
			w.Name("RecoveryPointArn")
			w.String(*v.RecoveryPointArn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusMessage != nil {
			w.Name("StatusMessage")
			w.String(*v.StatusMessage)
		}
		if v.EncryptionKeyArn != nil {
			w.Name("EncryptionKeyArn")
			w.String(*v.EncryptionKeyArn)
		}
		if v.BackupSizeBytes != nil {
			w.Name("BackupSizeBytes")
			w.Int(*v.BackupSizeBytes)
		}
		if v.BackupVaultName != nil {
			w.Name("BackupVaultName")
			w.String(*v.BackupVaultName)
		}
		if v.IsParent != nil {
			w.Name("IsParent")
			w.Bool(*v.IsParent)
		}
		if v.ParentRecoveryPointArn != nil {
			w.Name("ParentRecoveryPointArn")
			w.String(*v.ParentRecoveryPointArn)
		}
		if v.ResourceName != nil {
			w.Name("ResourceName")
			w.String(*v.ResourceName)
		}
		if v.VaultType != nil {
			w.Name("VaultType")
			w.String(*v.VaultType)
		}
		if v.IndexStatus != nil {
			w.Name("IndexStatus")
			w.String(*v.IndexStatus)
		}
		if v.IndexStatusMessage != nil {
			w.Name("IndexStatusMessage")
			w.String(*v.IndexStatusMessage)
		}
		if v.EncryptionKeyType != nil {
			w.Name("EncryptionKeyType")
			w.String(*v.EncryptionKeyType)
		}
		if v.AggregatedScanResult != nil {
			w.Name("AggregatedScanResult")
			v.AggregatedScanResult.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RecoveryPointCreator) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupPlanId != nil {
			w.Name("BackupPlanId")
			w.String(*v.BackupPlanId)
		}
		if v.BackupPlanArn != nil {
			w.Name("BackupPlanArn")
			w.String(*v.BackupPlanArn)
		}
		if v.BackupPlanName != nil {
			w.Name("BackupPlanName")
			w.String(*v.BackupPlanName)
		}
		if v.BackupPlanVersion != nil {
			w.Name("BackupPlanVersion")
			w.String(*v.BackupPlanVersion)
		}
		if v.BackupRuleId != nil {
			w.Name("BackupRuleId")
			w.String(*v.BackupRuleId)
		}
		if v.BackupRuleName != nil {
			w.Name("BackupRuleName")
			w.String(*v.BackupRuleName)
		}
		if v.BackupRuleCron != nil {
			w.Name("BackupRuleCron")
			w.String(*v.BackupRuleCron)
		}
		if v.BackupRuleTimezone != nil {
			w.Name("BackupRuleTimezone")
			w.String(*v.BackupRuleTimezone)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RestoreJobCreator) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RestoreTestingPlanArn != nil {
			w.Name("RestoreTestingPlanArn")
			w.String(*v.RestoreTestingPlanArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RestoreJobsListMember) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("AccountId")
			w.String(*v.AccountId)
		}
		if v.RestoreJobId != nil {
			w.Name("RestoreJobId")
			w.String(*v.RestoreJobId)
		}
		if v.RecoveryPointArn != nil {
			w.Name("RecoveryPointArn")
			w.String(*v.RecoveryPointArn)
		}
		if v.SourceResourceArn != nil {
			w.Name("SourceResourceArn")
			w.String(*v.SourceResourceArn)
		}
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.CompletionDate != nil {
			w.Name("CompletionDate")
			w.Time(*v.CompletionDate)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusMessage != nil {
			w.Name("StatusMessage")
			w.String(*v.StatusMessage)
		}
		if v.PercentDone != nil {
			w.Name("PercentDone")
			w.String(*v.PercentDone)
		}
		if v.BackupSizeInBytes != nil {
			w.Name("BackupSizeInBytes")
			w.Int(*v.BackupSizeInBytes)
		}
		if v.IamRoleArn != nil {
			w.Name("IamRoleArn")
			w.String(*v.IamRoleArn)
		}
		if v.ExpectedCompletionTimeMinutes != nil {
			w.Name("ExpectedCompletionTimeMinutes")
			w.Int(*v.ExpectedCompletionTimeMinutes)
		}
		if v.CreatedResourceArn != nil {
			w.Name("CreatedResourceArn")
			w.String(*v.CreatedResourceArn)
		}
		if v.ResourceType != nil {
			w.Name("ResourceType")
			w.String(*v.ResourceType)
		}
		if v.RecoveryPointCreationDate != nil {
			w.Name("RecoveryPointCreationDate")
			w.Time(*v.RecoveryPointCreationDate)
		}
		if v.IsParent != nil {
			w.Name("IsParent")
			w.Bool(*v.IsParent)
		}
		if v.ParentJobId != nil {
			w.Name("ParentJobId")
			w.String(*v.ParentJobId)
		}
		if v.CreatedBy != nil {
			w.Name("CreatedBy")
			v.CreatedBy.AppendDocument(w)
		}
		if v.ValidationStatus != nil {
			w.Name("ValidationStatus")
			w.String(*v.ValidationStatus)
		}
		if v.ValidationStatusMessage != nil {
			w.Name("ValidationStatusMessage")
			w.String(*v.ValidationStatusMessage)
		}
		if v.DeletionStatus != nil {
			w.Name("DeletionStatus")
			w.String(*v.DeletionStatus)
		}
		if v.DeletionStatusMessage != nil {
			w.Name("DeletionStatusMessage")
			w.String(*v.DeletionStatusMessage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ScanAction) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MalwareScanner != nil {
			w.Name("MalwareScanner")
			w.String(*v.MalwareScanner)
		}
		if v.ScanMode != nil {
			w.Name("ScanMode")
			w.String(*v.ScanMode)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ScanResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MalwareScanner != nil {
			w.Name("MalwareScanner")
			w.String(*v.MalwareScanner)
		}
		if v.ScanJobState != nil {
			w.Name("ScanJobState")
			w.String(*v.ScanJobState)
		}
		if v.LastScanTimestamp != nil {
			w.Name("LastScanTimestamp")
			w.Time(*v.LastScanTimestamp)
		}
		if v.Findings != nil {
			w.Name("Findings")
			w.List()
			for _, e := range v.Findings {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ScanSetting) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MalwareScanner != nil {
			w.Name("MalwareScanner")
			w.String(*v.MalwareScanner)
		}
		if v.ResourceTypes != nil {
			w.Name("ResourceTypes")
			w.List()
			for _, e := range v.ResourceTypes {
				w.String(e)
			}
			w.EndList()
		}
		if v.ScannerRoleArn != nil {
			w.Name("ScannerRoleArn")
			w.String(*v.ScannerRoleArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ScheduledPlanExecutionMember) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ExecutionTime != nil {
			w.Name("ExecutionTime")
			w.Time(*v.ExecutionTime)
		}
		if v.RuleId != nil {
			w.Name("RuleId")
			w.String(*v.RuleId)
		}
		if v.RuleExecutionType != nil {
			w.Name("RuleExecutionType")
			w.String(*v.RuleExecutionType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartBackupJobOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupJobId != nil {
			w.Name("BackupJobId")
			w.String(*v.BackupJobId)
		}
		if v.RecoveryPointArn != nil {
			w.Name("RecoveryPointArn")
			w.String(*v.RecoveryPointArn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.IsParent != nil {
			w.Name("IsParent")
			w.Bool(*v.IsParent)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartCopyJobOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CopyJobId != nil {
			w.Name("CopyJobId")
			w.String(*v.CopyJobId)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.IsParent != nil {
			w.Name("IsParent")
			w.Bool(*v.IsParent)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartRestoreJobOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RestoreJobId != nil {
			w.Name("RestoreJobId")
			w.String(*v.RestoreJobId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateBackupPlanOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupPlanId != nil {
			w.Name("BackupPlanId")
			w.String(*v.BackupPlanId)
		}
		if v.BackupPlanArn != nil {
			w.Name("BackupPlanArn")
			w.String(*v.BackupPlanArn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.VersionId != nil {
			w.Name("VersionId")
			w.String(*v.VersionId)
		}
		if v.AdvancedBackupSettings != nil {
			w.Name("AdvancedBackupSettings")
			w.List()
			for _, e := range v.AdvancedBackupSettings {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ScanSettings != nil {
			w.Name("ScanSettings")
			w.List()
			for _, e := range v.ScanSettings {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateRecoveryPointLifecycleOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupVaultArn != nil {
			w.Name("BackupVaultArn")
			w.String(*v.BackupVaultArn)
		}
		if v.RecoveryPointArn != nil {
			w.Name("RecoveryPointArn")
			w.String(*v.RecoveryPointArn)
		}
		if v.Lifecycle != nil {
			w.Name("Lifecycle")
			v.Lifecycle.AppendDocument(w)
		}
		if v.CalculatedLifecycle != nil {
			w.Name("CalculatedLifecycle")
			v.CalculatedLifecycle.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteBackupSelectionResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteBackupVaultResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteBackupVaultLockConfigurationResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteBackupVaultNotificationsResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteRecoveryPointResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutBackupVaultLockConfigurationResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutBackupVaultNotificationsResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StopBackupJobResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}
