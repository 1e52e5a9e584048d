// Code generated from gen/models and gen/members/secretsmanager.txt; DO NOT EDIT.

package secretsmanager

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *APIErrorType) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SecretId != nil {
			w.Name("SecretId")
			w.String(*v.SecretId)
		}
		if v.ErrorCode != nil {
			w.Name("ErrorCode")
			w.String(*v.ErrorCode)
		}
		if v.Message != nil {
			w.Name("Message")
			w.String(*v.Message)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BatchGetSecretValueResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SecretValues != nil {
			w.Name("SecretValues")
			w.List()
			for _, e := range v.SecretValues {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.Errors != nil {
			w.Name("Errors")
			w.List()
			for _, e := range v.Errors {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateSecretResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.VersionId != nil {
			w.Name("VersionId")
			w.String(*v.VersionId)
		}
		if v.ReplicationStatus != nil {
			w.Name("ReplicationStatus")
			w.List()
			for _, e := range v.ReplicationStatus {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteResourcePolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteSecretResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.DeletionDate != nil {
			w.Name("DeletionDate")
			w.Time(*v.DeletionDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeSecretResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.KmsKeyId != nil {
			w.Name("KmsKeyId")
			w.String(*v.KmsKeyId)
		}
		if v.RotationEnabled != nil {
			w.Name("RotationEnabled")
			w.Bool(*v.RotationEnabled)
		}
		if v.RotationLambdaARN != nil {
			w.Name("RotationLambdaARN")
			w.String(*v.RotationLambdaARN)
		}
		if v.RotationRules != nil {
			w.Name("RotationRules")
			v.RotationRules.AppendDocument(w)
		}
		if v.ExternalSecretRotationMetadata != nil {
			w.Name("ExternalSecretRotationMetadata")
			w.List()
			for _, e := range v.ExternalSecretRotationMetadata {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ExternalSecretRotationRoleArn != nil {
			w.Name("ExternalSecretRotationRoleArn")
			w.String(*v.ExternalSecretRotationRoleArn)
		}
		if v.LastRotatedDate != nil {
			w.Name("LastRotatedDate")
			w.Time(*v.LastRotatedDate)
		}
		if v.LastChangedDate != nil {
			w.Name("LastChangedDate")
			w.Time(*v.LastChangedDate)
		}
		if v.LastAccessedDate != nil {
			w.Name("LastAccessedDate")
			w.Time(*v.LastAccessedDate)
		}
		if v.DeletedDate != nil {
			w.Name("DeletedDate")
			w.Time(*v.DeletedDate)
		}
		if v.NextRotationDate != nil {
			w.Name("NextRotationDate")
			w.Time(*v.NextRotationDate)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.VersionIdsToStages != nil {
			w.Name("VersionIdsToStages")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.VersionIdsToStages)) {
				e := v.VersionIdsToStages[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.OwningService != nil {
			w.Name("OwningService")
			w.String(*v.OwningService)
		}
		if v.CreatedDate != nil {
			w.Name("CreatedDate")
			w.Time(*v.CreatedDate)
		}
		if v.PrimaryRegion != nil {
			w.Name("PrimaryRegion")
			w.String(*v.PrimaryRegion)
		}
		if v.ReplicationStatus != nil {
			w.Name("ReplicationStatus")
			w.List()
			for _, e := range v.ReplicationStatus {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExternalSecretRotationMetadataItem) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetRandomPasswordResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RandomPassword != nil {
			w.Name("RandomPassword")
			w.String(*v.RandomPassword)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetResourcePolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.ResourcePolicy != nil {
			w.Name("ResourcePolicy")
			w.String(*v.ResourcePolicy)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetSecretValueResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.VersionId != nil {
			w.Name("VersionId")
			w.String(*v.VersionId)
		}
		if v.SecretBinary != nil {
			w.Name("SecretBinary")
			w.Blob(v.SecretBinary)
		}
		if v.SecretString != nil {
			w.Name("SecretString")
			w.String(*v.SecretString)
		}
		if v.VersionStages != nil {
			w.Name("VersionStages")
			w.List()
			for _, e := range v.VersionStages {
				w.String(e)
			}
			w.EndList()
		}
		if v.CreatedDate != nil {
			w.Name("CreatedDate")
			w.Time(*v.CreatedDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListSecretVersionIdsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Versions != nil {
			w.Name("Versions")
			w.List()
			for _, e := range v.Versions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListSecretsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SecretList != nil {
			w.Name("SecretList")
			w.List()
			for _, e := range v.SecretList {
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
func (v *PutResourcePolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutSecretValueResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.VersionId != nil {
			w.Name("VersionId")
			w.String(*v.VersionId)
		}
		if v.VersionStages != nil {
			w.Name("VersionStages")
			w.List()
			for _, e := range v.VersionStages {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ReplicationStatusType) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Region != nil {
			w.Name("Region")
			w.String(*v.Region)
		}
		if v.KmsKeyId != nil {
			w.Name("KmsKeyId")
			w.String(*v.KmsKeyId)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusMessage != nil {
			w.Name("StatusMessage")
			w.String(*v.StatusMessage)
		}
		if v.LastAccessedDate != nil {
			w.Name("LastAccessedDate")
			w.Time(*v.LastAccessedDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RestoreSecretResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RotationRulesType) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AutomaticallyAfterDays != nil {
			w.Name("AutomaticallyAfterDays")
			w.Int(*v.AutomaticallyAfterDays)
		}
		if v.Duration != nil {
			w.Name("Duration")
			w.String(*v.Duration)
		}
		if v.ScheduleExpression != nil {
			w.Name("ScheduleExpression")
			w.String(*v.ScheduleExpression)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SecretListEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.KmsKeyId != nil {
			w.Name("KmsKeyId")
			w.String(*v.KmsKeyId)
		}
		if v.RotationEnabled != nil {
			w.Name("RotationEnabled")
			w.Bool(*v.RotationEnabled)
		}
		if v.RotationLambdaARN != nil {
			w.Name("RotationLambdaARN")
			w.String(*v.RotationLambdaARN)
		}
		if v.RotationRules != nil {
			w.Name("RotationRules")
			v.RotationRules.AppendDocument(w)
		}
		if v.ExternalSecretRotationMetadata != nil {
			w.Name("ExternalSecretRotationMetadata")
			w.List()
			for _, e := range v.ExternalSecretRotationMetadata {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ExternalSecretRotationRoleArn != nil {
			w.Name("ExternalSecretRotationRoleArn")
			w.String(*v.ExternalSecretRotationRoleArn)
		}
		if v.LastRotatedDate != nil {
			w.Name("LastRotatedDate")
			w.Time(*v.LastRotatedDate)
		}
		if v.LastChangedDate != nil {
			w.Name("LastChangedDate")
			w.Time(*v.LastChangedDate)
		}
		if v.LastAccessedDate != nil {
			w.Name("LastAccessedDate")
			w.Time(*v.LastAccessedDate)
		}
		if v.DeletedDate != nil {
			w.Name("DeletedDate")
			w.Time(*v.DeletedDate)
		}
		if v.NextRotationDate != nil {
			w.Name("NextRotationDate")
			w.Time(*v.NextRotationDate)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.SecretVersionsToStages != nil {
			w.Name("SecretVersionsToStages")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.SecretVersionsToStages)) {
				e := v.SecretVersionsToStages[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.OwningService != nil {
			w.Name("OwningService")
			w.String(*v.OwningService)
		}
		if v.CreatedDate != nil {
			w.Name("CreatedDate")
			w.Time(*v.CreatedDate)
		}
		if v.PrimaryRegion != nil {
			w.Name("PrimaryRegion")
			w.String(*v.PrimaryRegion)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SecretValueEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.VersionId != nil {
			w.Name("VersionId")
			w.String(*v.VersionId)
		}
		if v.SecretBinary != nil {
			w.Name("SecretBinary")
			w.Blob(v.SecretBinary)
		}
		if v.SecretString != nil {
			w.Name("SecretString")
			w.String(*v.SecretString)
		}
		if v.VersionStages != nil {
			w.Name("VersionStages")
			w.List()
			for _, e := range v.VersionStages {
				w.String(e)
			}
			w.EndList()
		}
		if v.CreatedDate != nil {
			w.Name("CreatedDate")
			w.Time(*v.CreatedDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SecretVersionsListEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.VersionId != nil {
			w.Name("VersionId")
			w.String(*v.VersionId)
		}
		if v.VersionStages != nil {
			w.Name("VersionStages")
			w.List()
			for _, e := range v.VersionStages {
				w.String(e)
			}
			w.EndList()
		}
		if v.LastAccessedDate != nil {
			w.Name("LastAccessedDate")
			w.Time(*v.LastAccessedDate)
		}
		if v.CreatedDate != nil {
			w.Name("CreatedDate")
			w.Time(*v.CreatedDate)
		}
		if v.KmsKeyIds != nil {
			w.Name("KmsKeyIds")
			w.List()
			for _, e := range v.KmsKeyIds {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateSecretResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.VersionId != nil {
			w.Name("VersionId")
			w.String(*v.VersionId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateSecretVersionStageResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ARN != nil {
			w.Name("ARN")
			w.String(*v.ARN)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ValidateResourcePolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PolicyValidationPassed != nil {
			w.Name("PolicyValidationPassed")
			w.Bool(*v.PolicyValidationPassed)
		}
		if v.ValidationErrors != nil {
			w.Name("ValidationErrors")
			w.List()
			for _, e := range v.ValidationErrors {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ValidationErrorsEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CheckName != nil {
			w.Name("CheckName")
			w.String(*v.CheckName)
		}
		if v.ErrorMessage != nil {
			w.Name("ErrorMessage")
			w.String(*v.ErrorMessage)
		}
	}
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
