// Code generated from gen/models and gen/members/backup.txt; DO NOT EDIT.

package backup

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *BackupPlanInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "BackupPlanName":
			v.BackupPlanName = d.Text(k)
		case "Rules":
			v.Rules = []*BackupRuleInput{}
			for k := range d.Items(k, "") {
				e := new(BackupRuleInput)
				e.DecodeQuery(d, k)
				v.Rules = append(v.Rules, e)
			}
		case "AdvancedBackupSettings":
			d.Refuse(k, "false", "0")
		case "ScanSettings":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupPlanName != nil, n, "BackupPlanName")
	d.Require(v.Rules != nil, n, "Rules")
}

// DecodeQuery implements query.Decodable.
func (v *BackupRuleInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RuleName":
			v.RuleName = d.Text(k)
		case "TargetBackupVaultName":
			v.TargetBackupVaultName = d.Text(k)
		case "TargetLogicallyAirGappedBackupVaultArn":
			d.Refuse(k)
		case "ScheduleExpression":
			v.ScheduleExpression = d.Text(k)
		case "StartWindowMinutes":
			v.StartWindowMinutes = d.Int(k, 64)
		case "CompletionWindowMinutes":
			v.CompletionWindowMinutes = d.Int(k, 64)
		case "Lifecycle":
			if e := new(Lifecycle); d.Given(e, k) {
				v.Lifecycle = e
			}
		case "RecoveryPointTags":
			v.RecoveryPointTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.RecoveryPointTags[name] = *e
				}
			}
		case "CopyActions":
			v.CopyActions = []*CopyAction{}
			for k := range d.Items(k, "") {
				e := new(CopyAction)
				e.DecodeQuery(d, k)
				v.CopyActions = append(v.CopyActions, e)
			}
		case "EnableContinuousBackup":
			d.Refuse(k, "false", "0")
		case "ScheduleExpressionTimezone":
			v.ScheduleExpressionTimezone = d.Text(k)
		case "IndexActions":
			d.Refuse(k, "false", "0")
		case "ScanActions":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RuleName != nil, n, "RuleName")
	d.Require(v.TargetBackupVaultName != nil, n, "TargetBackupVaultName")
}

// DecodeQuery implements query.Decodable.
func (v *BackupSelection) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SelectionName":
			v.SelectionName = d.Text(k)
		case "IamRoleArn":
			v.IamRoleArn = d.Text(k)
		case "Resources":
			v.Resources = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Resources = append(v.Resources, *e)
				}
			}
		case "ListOfTags":
			v.ListOfTags = []*Condition{}
			for k := range d.Items(k, "") {
				e := new(Condition)
				e.DecodeQuery(d, k)
				v.ListOfTags = append(v.ListOfTags, e)
			}
		case "NotResources":
			v.NotResources = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.NotResources = append(v.NotResources, *e)
				}
			}
		case "Conditions":
			if e := new(Conditions); d.Given(e, k) {
				v.Conditions = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SelectionName != nil, n, "SelectionName")
	d.Require(v.IamRoleArn != nil, n, "IamRoleArn")
}

// DecodeQuery implements query.Decodable.
func (v *Condition) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConditionType":
			v.ConditionType = d.Enum(k, valuesConditionType)
		case "ConditionKey":
			v.ConditionKey = d.Text(k)
		case "ConditionValue":
			v.ConditionValue = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ConditionType != nil, n, "ConditionType")
	d.Require(v.ConditionKey != nil, n, "ConditionKey")
	d.Require(v.ConditionValue != nil, n, "ConditionValue")
}

// DecodeQuery implements query.Decodable.
func (v *ConditionParameter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ConditionKey":
			v.ConditionKey = d.Text(k)
		case "ConditionValue":
			v.ConditionValue = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Conditions) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StringEquals":
			v.StringEquals = []*ConditionParameter{}
			for k := range d.Items(k, "") {
				e := new(ConditionParameter)
				e.DecodeQuery(d, k)
				v.StringEquals = append(v.StringEquals, e)
			}
		case "StringNotEquals":
			v.StringNotEquals = []*ConditionParameter{}
			for k := range d.Items(k, "") {
				e := new(ConditionParameter)
				e.DecodeQuery(d, k)
				v.StringNotEquals = append(v.StringNotEquals, e)
			}
		case "StringLike":
			v.StringLike = []*ConditionParameter{}
			for k := range d.Items(k, "") {
				e := new(ConditionParameter)
				e.DecodeQuery(d, k)
				v.StringLike = append(v.StringLike, e)
			}
		case "StringNotLike":
			v.StringNotLike = []*ConditionParameter{}
			for k := range d.Items(k, "") {
				e := new(ConditionParameter)
				e.DecodeQuery(d, k)
				v.StringNotLike = append(v.StringNotLike, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CopyAction) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Lifecycle":
			if e := new(Lifecycle); d.Given(e, k) {
				v.Lifecycle = e
			}
		case "DestinationBackupVaultArn":
			v.DestinationBackupVaultArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DestinationBackupVaultArn != nil, n, "DestinationBackupVaultArn")
}

// DecodeQuery implements query.Decodable.
func (v *CreateBackupPlanInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "BackupPlan":
			if e := new(BackupPlanInput); d.Given(e, k) {
				v.BackupPlan = e
			}
		case "BackupPlanTags":
			v.BackupPlanTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.BackupPlanTags[name] = *e
				}
			}
		case "CreatorRequestId":
			v.CreatorRequestId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupPlan != nil, n, "BackupPlan")
}

// DecodeQuery implements query.Decodable.
func (v *CreateBackupSelectionInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupPlanId":
			v.BackupPlanId = d.Text(k)
		case "BackupSelection":
			if e := new(BackupSelection); d.Given(e, k) {
				v.BackupSelection = e
			}
		case "CreatorRequestId":
			v.CreatorRequestId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupPlanId != nil, n, "backupPlanId")
	d.Require(v.BackupSelection != nil, n, "BackupSelection")
}

// DecodeQuery implements query.Decodable.
func (v *CreateBackupVaultInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		case "BackupVaultTags":
			v.BackupVaultTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.BackupVaultTags[name] = *e
				}
			}
		case "EncryptionKeyArn":
			v.EncryptionKeyArn = d.Text(k)
		case "CreatorRequestId":
			v.CreatorRequestId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBackupPlanInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupPlanId":
			v.BackupPlanId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupPlanId != nil, n, "backupPlanId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBackupSelectionInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupPlanId":
			v.BackupPlanId = d.Text(k)
		case "selectionId":
			v.SelectionId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupPlanId != nil, n, "backupPlanId")
	d.Require(v.SelectionId != nil, n, "selectionId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBackupVaultInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBackupVaultLockConfigurationInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBackupVaultNotificationsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteRecoveryPointInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		case "recoveryPointArn":
			v.RecoveryPointArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
	d.Require(v.RecoveryPointArn != nil, n, "recoveryPointArn")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeBackupJobInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupJobId":
			v.BackupJobId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupJobId != nil, n, "backupJobId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeBackupVaultInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		case "backupVaultAccountId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeCopyJobInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "copyJobId":
			v.CopyJobId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CopyJobId != nil, n, "copyJobId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeProtectedResourceInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeRecoveryPointInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		case "recoveryPointArn":
			v.RecoveryPointArn = d.Text(k)
		case "backupVaultAccountId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
	d.Require(v.RecoveryPointArn != nil, n, "recoveryPointArn")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeRegionSettingsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeRestoreJobInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "restoreJobId":
			v.RestoreJobId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RestoreJobId != nil, n, "restoreJobId")
}

// DecodeQuery implements query.Decodable.
func (v *GetBackupPlanInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupPlanId":
			v.BackupPlanId = d.Text(k)
		case "versionId":
			v.VersionId = d.Text(k)
		case "MaxScheduledRunsPreview":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupPlanId != nil, n, "backupPlanId")
}

// DecodeQuery implements query.Decodable.
func (v *GetBackupSelectionInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupPlanId":
			v.BackupPlanId = d.Text(k)
		case "selectionId":
			v.SelectionId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupPlanId != nil, n, "backupPlanId")
	d.Require(v.SelectionId != nil, n, "selectionId")
}

// DecodeQuery implements query.Decodable.
func (v *GetBackupVaultNotificationsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
}

// DecodeQuery implements query.Decodable.
func (v *GetRecoveryPointRestoreMetadataInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		case "recoveryPointArn":
			v.RecoveryPointArn = d.Text(k)
		case "backupVaultAccountId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
	d.Require(v.RecoveryPointArn != nil, n, "recoveryPointArn")
}

// DecodeQuery implements query.Decodable.
func (v *GetSupportedResourceTypesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Lifecycle) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MoveToColdStorageAfterDays":
			d.Refuse(k, "false", "0")
		case "DeleteAfterDays":
			v.DeleteAfterDays = d.Int(k, 64)
		case "OptInToArchiveForSupportedResources":
			d.Refuse(k, "false", "0")
		case "DeleteAfterEvent":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListBackupJobsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "nextToken":
			v.NextToken = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "resourceArn":
			v.ByResourceArn = d.Text(k)
		case "state":
			v.ByState = d.Enum(k, valuesBackupJobState)
		case "backupVaultName":
			v.ByBackupVaultName = d.Text(k)
		case "createdBefore":
			v.ByCreatedBefore = d.Time(k)
		case "createdAfter":
			v.ByCreatedAfter = d.Time(k)
		case "resourceType":
			v.ByResourceType = d.Text(k)
		case "accountId":
			v.ByAccountId = d.Text(k)
		case "completeAfter":
			v.ByCompleteAfter = d.Time(k)
		case "completeBefore":
			v.ByCompleteBefore = d.Time(k)
		case "parentJobId":
			d.Refuse(k)
		case "messageCategory":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListBackupPlansInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "nextToken":
			v.NextToken = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "includeDeleted":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListBackupSelectionsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupPlanId":
			v.BackupPlanId = d.Text(k)
		case "nextToken":
			v.NextToken = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupPlanId != nil, n, "backupPlanId")
}

// DecodeQuery implements query.Decodable.
func (v *ListBackupVaultsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "vaultType":
			v.ByVaultType = d.Enum(k, valuesVaultType)
		case "shared":
			v.ByShared = d.Bool(k)
		case "nextToken":
			v.NextToken = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListCopyJobsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "nextToken":
			v.NextToken = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "resourceArn":
			v.ByResourceArn = d.Text(k)
		case "state":
			v.ByState = d.Enum(k, valuesCopyJobState)
		case "createdBefore":
			v.ByCreatedBefore = d.Time(k)
		case "createdAfter":
			v.ByCreatedAfter = d.Time(k)
		case "resourceType":
			v.ByResourceType = d.Text(k)
		case "destinationVaultArn":
			v.ByDestinationVaultArn = d.Text(k)
		case "accountId":
			v.ByAccountId = d.Text(k)
		case "completeBefore":
			v.ByCompleteBefore = d.Time(k)
		case "completeAfter":
			v.ByCompleteAfter = d.Time(k)
		case "parentJobId":
			d.Refuse(k)
		case "messageCategory":
			d.Refuse(k)
		case "sourceRecoveryPointArn":
			v.BySourceRecoveryPointArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListProtectedResourcesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "nextToken":
			v.NextToken = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListRecoveryPointsByBackupVaultInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		case "backupVaultAccountId":
			d.Refuse(k)
		case "nextToken":
			v.NextToken = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "resourceArn":
			v.ByResourceArn = d.Text(k)
		case "resourceType":
			v.ByResourceType = d.Text(k)
		case "backupPlanId":
			v.ByBackupPlanId = d.Text(k)
		case "createdBefore":
			v.ByCreatedBefore = d.Time(k)
		case "createdAfter":
			v.ByCreatedAfter = d.Time(k)
		case "parentRecoveryPointArn":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
}

// DecodeQuery implements query.Decodable.
func (v *ListRecoveryPointsByResourceInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
		case "nextToken":
			v.NextToken = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "managedByAWSBackupOnly":
			v.ManagedByAWSBackupOnly = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListRestoreJobsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "nextToken":
			v.NextToken = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "accountId":
			v.ByAccountId = d.Text(k)
		case "resourceType":
			v.ByResourceType = d.Text(k)
		case "createdBefore":
			v.ByCreatedBefore = d.Time(k)
		case "createdAfter":
			v.ByCreatedAfter = d.Time(k)
		case "status":
			v.ByStatus = d.Enum(k, valuesRestoreJobStatus)
		case "completeBefore":
			v.ByCompleteBefore = d.Time(k)
		case "completeAfter":
			v.ByCompleteAfter = d.Time(k)
		case "restoreTestingPlanArn":
			d.Refuse(k)
		case "parentJobId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
		case "nextToken":
			v.NextToken = d.Text(k)
		case "maxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *PutBackupVaultLockConfigurationInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		case "MinRetentionDays":
			v.MinRetentionDays = d.Int(k, 64)
		case "MaxRetentionDays":
			v.MaxRetentionDays = d.Int(k, 64)
		case "ChangeableForDays":
			v.ChangeableForDays = d.Int(k, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
}

// DecodeQuery implements query.Decodable.
func (v *PutBackupVaultNotificationsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		case "SNSTopicArn":
			v.SNSTopicArn = d.Text(k)
		case "BackupVaultEvents":
			v.BackupVaultEvents = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesBackupVaultEvent); e != nil {
					v.BackupVaultEvents = append(v.BackupVaultEvents, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
	d.Require(v.SNSTopicArn != nil, n, "SNSTopicArn")
	d.Require(v.BackupVaultEvents != nil, n, "BackupVaultEvents")
}

// DecodeQuery implements query.Decodable.
func (v *StartBackupJobInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "BackupVaultName":
			v.BackupVaultName = d.Text(k)
		case "LogicallyAirGappedBackupVaultArn":
			d.Refuse(k)
		case "ResourceArn":
			v.ResourceArn = d.Text(k)
		case "IamRoleArn":
			v.IamRoleArn = d.Text(k)
		case "IdempotencyToken":
			v.IdempotencyToken = d.Text(k)
		case "StartWindowMinutes":
			v.StartWindowMinutes = d.Int(k, 64)
		case "CompleteWindowMinutes":
			v.CompleteWindowMinutes = d.Int(k, 64)
		case "Lifecycle":
			if e := new(Lifecycle); d.Given(e, k) {
				v.Lifecycle = e
			}
		case "RecoveryPointTags":
			v.RecoveryPointTags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.RecoveryPointTags[name] = *e
				}
			}
		case "BackupOptions":
			d.Refuse(k, "false", "0")
		case "Index":
			d.Default(k, "DISABLED")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "BackupVaultName")
	d.Require(v.ResourceArn != nil, n, "ResourceArn")
	d.Require(v.IamRoleArn != nil, n, "IamRoleArn")
}

// DecodeQuery implements query.Decodable.
func (v *StartCopyJobInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RecoveryPointArn":
			v.RecoveryPointArn = d.Text(k)
		case "SourceBackupVaultName":
			v.SourceBackupVaultName = d.Text(k)
		case "DestinationBackupVaultArn":
			v.DestinationBackupVaultArn = d.Text(k)
		case "IamRoleArn":
			v.IamRoleArn = d.Text(k)
		case "IdempotencyToken":
			v.IdempotencyToken = d.Text(k)
		case "Lifecycle":
			if e := new(Lifecycle); d.Given(e, k) {
				v.Lifecycle = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RecoveryPointArn != nil, n, "RecoveryPointArn")
	d.Require(v.SourceBackupVaultName != nil, n, "SourceBackupVaultName")
	d.Require(v.DestinationBackupVaultArn != nil, n, "DestinationBackupVaultArn")
	d.Require(v.IamRoleArn != nil, n, "IamRoleArn")
}

// DecodeQuery implements query.Decodable.
func (v *StartRestoreJobInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RecoveryPointArn":
			v.RecoveryPointArn = d.Text(k)
		case "Metadata":
			v.Metadata = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Metadata[name] = *e
				}
			}
		case "IamRoleArn":
			v.IamRoleArn = d.Text(k)
		case "IdempotencyToken":
			v.IdempotencyToken = d.Text(k)
		case "ResourceType":
			v.ResourceType = d.Text(k)
		case "CopySourceTagsToRestoredResource":
			v.CopySourceTagsToRestoredResource = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RecoveryPointArn != nil, n, "RecoveryPointArn")
	d.Require(v.Metadata != nil, n, "Metadata")
}

// DecodeQuery implements query.Decodable.
func (v *StopBackupJobInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupJobId":
			v.BackupJobId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupJobId != nil, n, "backupJobId")
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
		case "Tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
		case "TagKeyList":
			v.TagKeyList = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TagKeyList = append(v.TagKeyList, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.TagKeyList != nil, n, "TagKeyList")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateBackupPlanInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupPlanId":
			v.BackupPlanId = d.Text(k)
		case "BackupPlan":
			if e := new(BackupPlanInput); d.Given(e, k) {
				v.BackupPlan = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupPlanId != nil, n, "backupPlanId")
	d.Require(v.BackupPlan != nil, n, "BackupPlan")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateRecoveryPointLifecycleInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "backupVaultName":
			v.BackupVaultName = d.Text(k)
		case "recoveryPointArn":
			v.RecoveryPointArn = d.Text(k)
		case "Lifecycle":
			if e := new(Lifecycle); d.Given(e, k) {
				v.Lifecycle = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BackupVaultName != nil, n, "backupVaultName")
	d.Require(v.RecoveryPointArn != nil, n, "recoveryPointArn")
}

var valuesBackupJobState = []string{"CREATED", "PENDING", "RUNNING", "ABORTING", "ABORTED", "COMPLETED", "FAILED", "EXPIRED", "PARTIAL"}

var valuesBackupVaultEvent = []string{"BACKUP_JOB_STARTED", "BACKUP_JOB_COMPLETED", "BACKUP_JOB_SUCCESSFUL", "BACKUP_JOB_FAILED", "BACKUP_JOB_EXPIRED", "RESTORE_JOB_STARTED", "RESTORE_JOB_COMPLETED", "RESTORE_JOB_SUCCESSFUL", "RESTORE_JOB_FAILED", "COPY_JOB_STARTED", "COPY_JOB_SUCCESSFUL", "COPY_JOB_FAILED", "RECOVERY_POINT_MODIFIED", "BACKUP_PLAN_CREATED", "BACKUP_PLAN_MODIFIED", "S3_BACKUP_OBJECT_FAILED", "S3_RESTORE_OBJECT_FAILED", "CONTINUOUS_BACKUP_INTERRUPTED", "RECOVERY_POINT_INDEX_COMPLETED", "RECOVERY_POINT_INDEX_DELETED", "RECOVERY_POINT_INDEXING_FAILED", "EKS_RESTORE_OBJECT_FAILED", "EKS_RESTORE_OBJECT_SKIPPED", "EKS_BACKUP_OBJECT_FAILED", "ACCESS_POINT_AVAILABLE", "ACCESS_POINT_CREATION_FAILED", "ACCESS_POINT_DELETED", "ACCESS_POINT_DELETION_FAILED", "ACCESS_POINT_EXPIRED", "ACCESS_POINT_DISASSOCIATED"}

var valuesConditionType = []string{"STRINGEQUALS"}

var valuesCopyJobState = []string{"CREATED", "RUNNING", "COMPLETED", "FAILED", "PARTIAL"}

var valuesRestoreJobStatus = []string{"PENDING", "RUNNING", "COMPLETED", "ABORTED", "FAILED"}

var valuesVaultType = []string{"BACKUP_VAULT", "LOGICALLY_AIR_GAPPED_BACKUP_VAULT", "RESTORE_ACCESS_BACKUP_VAULT"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateBackupPlanInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateBackupPlanInput) Idempotency() (token *string, has bool) {
	return v.CreatorRequestId, true
}

// RequestTags implements wire.Tagging.
func (v *CreateBackupPlanInput) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.BackupPlanTags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateBackupSelectionInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateBackupSelectionInput) Idempotency() (token *string, has bool) {
	return v.CreatorRequestId, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateBackupVaultInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateBackupVaultInput) Idempotency() (token *string, has bool) {
	return v.CreatorRequestId, true
}

// RequestTags implements wire.Tagging.
func (v *CreateBackupVaultInput) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.BackupVaultTags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBackupPlanInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBackupPlanInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBackupSelectionInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBackupSelectionInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBackupVaultInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBackupVaultInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBackupVaultLockConfigurationInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBackupVaultLockConfigurationInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBackupVaultNotificationsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBackupVaultNotificationsInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteRecoveryPointInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteRecoveryPointInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeBackupJobInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeBackupJobInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeBackupVaultInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeBackupVaultInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeCopyJobInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeCopyJobInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeProtectedResourceInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeProtectedResourceInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeRecoveryPointInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeRecoveryPointInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeRegionSettingsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeRegionSettingsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeRestoreJobInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeRestoreJobInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBackupPlanInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBackupPlanInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBackupSelectionInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBackupSelectionInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBackupVaultNotificationsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBackupVaultNotificationsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetRecoveryPointRestoreMetadataInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetRecoveryPointRestoreMetadataInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetSupportedResourceTypesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetSupportedResourceTypesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListBackupJobsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListBackupJobsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListBackupPlansInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListBackupPlansInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListBackupSelectionsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListBackupSelectionsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListBackupVaultsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListBackupVaultsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListCopyJobsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListCopyJobsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListProtectedResourcesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListProtectedResourcesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRecoveryPointsByBackupVaultInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRecoveryPointsByBackupVaultInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRecoveryPointsByResourceInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRecoveryPointsByResourceInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRestoreJobsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRestoreJobsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBackupVaultLockConfigurationInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBackupVaultLockConfigurationInput) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBackupVaultNotificationsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBackupVaultNotificationsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartBackupJobInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartBackupJobInput) Idempotency() (token *string, has bool) {
	return v.IdempotencyToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartCopyJobInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartCopyJobInput) Idempotency() (token *string, has bool) { return v.IdempotencyToken, true }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StartRestoreJobInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StartRestoreJobInput) Idempotency() (token *string, has bool) {
	return v.IdempotencyToken, true
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *StopBackupJobInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *StopBackupJobInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceInput) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceInput) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceInput) RemovedTagKeys() []string { return v.TagKeyList }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateBackupPlanInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateBackupPlanInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateRecoveryPointLifecycleInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateRecoveryPointLifecycleInput) Idempotency() (token *string, has bool) {
	return nil, false
}
