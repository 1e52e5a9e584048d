// Code generated from gen/models and gen/members/kms.txt; DO NOT EDIT.

package kms

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *AliasListEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AliasName != nil {
			w.Name("AliasName")
			w.String(*v.AliasName)
		}
		if v.AliasArn != nil {
			w.Name("AliasArn")
			w.String(*v.AliasArn)
		}
		if v.TargetKeyId != nil {
			w.Name("TargetKeyId")
			w.String(*v.TargetKeyId)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.LastUpdatedDate != nil {
			w.Name("LastUpdatedDate")
			w.Time(*v.LastUpdatedDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CancelKeyDeletionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateGrantResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.GrantToken != nil {
			w.Name("GrantToken")
			w.String(*v.GrantToken)
		}
		if v.GrantId != nil {
			w.Name("GrantId")
			w.String(*v.GrantId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateKeyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.KeyMetadata != nil {
			w.Name("KeyMetadata")
			v.KeyMetadata.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DecryptResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.Plaintext != nil {
			w.Name("Plaintext")
			w.Blob(v.Plaintext)
		}
		if v.EncryptionAlgorithm != nil {
			w.Name("EncryptionAlgorithm")
			w.String(*v.EncryptionAlgorithm)
		}
		if v.CiphertextForRecipient != nil {
			w.Name("CiphertextForRecipient")
			w.Blob(v.CiphertextForRecipient)
		}
		if v.KeyMaterialId != nil {
			w.Name("KeyMaterialId")
			w.String(*v.KeyMaterialId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeKeyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.KeyMetadata != nil {
			w.Name("KeyMetadata")
			v.KeyMetadata.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EncryptResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CiphertextBlob != nil {
			w.Name("CiphertextBlob")
			w.Blob(v.CiphertextBlob)
		}
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.EncryptionAlgorithm != nil {
			w.Name("EncryptionAlgorithm")
			w.String(*v.EncryptionAlgorithm)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GenerateDataKeyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CiphertextBlob != nil {
			w.Name("CiphertextBlob")
			w.Blob(v.CiphertextBlob)
		}
		if v.Plaintext != nil {
			w.Name("Plaintext")
			w.Blob(v.Plaintext)
		}
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.CiphertextForRecipient != nil {
			w.Name("CiphertextForRecipient")
			w.Blob(v.CiphertextForRecipient)
		}
		if v.KeyMaterialId != nil {
			w.Name("KeyMaterialId")
			w.String(*v.KeyMaterialId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GenerateDataKeyWithoutPlaintextResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CiphertextBlob != nil {
			w.Name("CiphertextBlob")
			w.Blob(v.CiphertextBlob)
		}
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.KeyMaterialId != nil {
			w.Name("KeyMaterialId")
			w.String(*v.KeyMaterialId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GenerateRandomResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Plaintext != nil {
			w.Name("Plaintext")
			w.Blob(v.Plaintext)
		}
		if v.CiphertextForRecipient != nil {
			w.Name("CiphertextForRecipient")
			w.Blob(v.CiphertextForRecipient)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetKeyPolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Policy != nil {
			w.Name("Policy")
			w.String(*v.Policy)
		}
		if v.PolicyName != nil {
			w.Name("PolicyName")
			w.String(*v.PolicyName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetKeyRotationStatusResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.KeyRotationEnabled != nil {
			w.Name("KeyRotationEnabled")
			w.Bool(*v.KeyRotationEnabled)
		}
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.RotationPeriodInDays != nil {
			w.Name("RotationPeriodInDays")
			w.Int(*v.RotationPeriodInDays)
		}
		if v.NextRotationDate != nil {
			w.Name("NextRotationDate")
			w.Time(*v.NextRotationDate)
		}
		if v.OnDemandRotationStartDate != nil {
			w.Name("OnDemandRotationStartDate")
			w.Time(*v.OnDemandRotationStartDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GrantConstraints) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EncryptionContextSubset != nil {
			w.Name("EncryptionContextSubset")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.EncryptionContextSubset)) {
				e := v.EncryptionContextSubset[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.EncryptionContextEquals != nil {
			w.Name("EncryptionContextEquals")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.EncryptionContextEquals)) {
				e := v.EncryptionContextEquals[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.SourceArn != nil {
			w.Name("SourceArn")
			w.String(*v.SourceArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GrantListEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.GrantId != nil {
			w.Name("GrantId")
			w.String(*v.GrantId)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.GranteePrincipal != nil {
			w.Name("GranteePrincipal")
			w.String(*v.GranteePrincipal)
		}
		if v.RetiringPrincipal != nil {
			w.Name("RetiringPrincipal")
			w.String(*v.RetiringPrincipal)
		}
		if v.IssuingAccount != nil {
			w.Name("IssuingAccount")
			w.String(*v.IssuingAccount)
		}
		if v.Operations != nil {
			w.Name("Operations")
			w.List()
			for _, e := range v.Operations {
				w.String(e)
			}
			w.EndList()
		}
		if v.Constraints != nil {
			w.Name("Constraints")
			v.Constraints.AppendDocument(w)
		}
		if v.GranteeServicePrincipal != nil {
			w.Name("GranteeServicePrincipal")
			w.String(*v.GranteeServicePrincipal)
		}
		if v.RetiringServicePrincipal != nil {
			w.Name("RetiringServicePrincipal")
			w.String(*v.RetiringServicePrincipal)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *KeyListEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.KeyArn != nil {
			w.Name("KeyArn")
			w.String(*v.KeyArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *KeyMetadata) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AWSAccountId != nil {
			w.Name("AWSAccountId")
			w.String(*v.AWSAccountId)
		}
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.Time(*v.CreationDate)
		}
		if v.Enabled != nil {
			w.Name("Enabled")
			w.Bool(*v.Enabled)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.KeyUsage != nil {
			w.Name("KeyUsage")
			w.String(*v.KeyUsage)
		}
		if v.KeyState != nil {
			w.Name("KeyState")
			w.String(*v.KeyState)
		}
		if v.DeletionDate != nil {
			w.Name("DeletionDate")
			w.Time(*v.DeletionDate)
		}
		if v.ValidTo != nil {
			w.Name("ValidTo")
			w.Time(*v.ValidTo)
		}
		if v.Origin != nil {
			w.Name("Origin")
			w.String(*v.Origin)
		}
		if v.CustomKeyStoreId != nil {
			w.Name("CustomKeyStoreId")
			w.String(*v.CustomKeyStoreId)
		}
		if v.CloudHsmClusterId != nil {
			w.Name("CloudHsmClusterId")
			w.String(*v.CloudHsmClusterId)
		}
		if v.ExpirationModel != nil {
			w.Name("ExpirationModel")
			w.String(*v.ExpirationModel)
		}
		if v.KeyManager != nil {
			w.Name("KeyManager")
			w.String(*v.KeyManager)
		}
		if v.CustomerMasterKeySpec != nil {
			w.Name("CustomerMasterKeySpec")
			w.String(*v.CustomerMasterKeySpec)
		}
		if v.KeySpec != nil {
			w.Name("KeySpec")
			w.String(*v.KeySpec)
		}
		if v.EncryptionAlgorithms != nil {
			w.Name("EncryptionAlgorithms")
			w.List()
			for _, e := range v.EncryptionAlgorithms {
				w.String(e)
			}
			w.EndList()
		}
		if v.SigningAlgorithms != nil {
			w.Name("SigningAlgorithms")
			w.List()
			for _, e := range v.SigningAlgorithms {
				w.String(e)
			}
			w.EndList()
		}
		if v.KeyAgreementAlgorithms != nil {
			w.Name("KeyAgreementAlgorithms")
			w.List()
			for _, e := range v.KeyAgreementAlgorithms {
				w.String(e)
			}
			w.EndList()
		}
		if v.MultiRegion != nil {
			w.Name("MultiRegion")
			w.Bool(*v.MultiRegion)
		}
		if v.MultiRegionConfiguration != nil {
			w.Name("MultiRegionConfiguration")
			v.MultiRegionConfiguration.AppendDocument(w)
		}
		if v.PendingDeletionWindowInDays != nil {
			w.Name("PendingDeletionWindowInDays")
			w.Int(*v.PendingDeletionWindowInDays)
		}
		if v.MacAlgorithms != nil {
			w.Name("MacAlgorithms")
			w.List()
			for _, e := range v.MacAlgorithms {
				w.String(e)
			}
			w.EndList()
		}
		if v.XksKeyConfiguration != nil {
			w.Name("XksKeyConfiguration")
			v.XksKeyConfiguration.AppendDocument(w)
		}
		if v.CurrentKeyMaterialId != nil {
			w.Name("CurrentKeyMaterialId")
			w.String(*v.CurrentKeyMaterialId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListAliasesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Aliases != nil {
			w.Name("Aliases")
			w.List()
			for _, e := range v.Aliases {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextMarker != nil {
			w.Name("NextMarker")
			w.String(*v.NextMarker)
		}
		if v.Truncated != nil {
			w.Name("Truncated")
			w.Bool(*v.Truncated)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListGrantsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Grants != nil {
			w.Name("Grants")
			w.List()
			for _, e := range v.Grants {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextMarker != nil {
			w.Name("NextMarker")
			w.String(*v.NextMarker)
		}
		if v.Truncated != nil {
			w.Name("Truncated")
			w.Bool(*v.Truncated)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListKeyPoliciesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PolicyNames != nil {
			w.Name("PolicyNames")
			w.List()
			for _, e := range v.PolicyNames {
				w.String(e)
			}
			w.EndList()
		}
		if v.NextMarker != nil {
			w.Name("NextMarker")
			w.String(*v.NextMarker)
		}
		if v.Truncated != nil {
			w.Name("Truncated")
			w.Bool(*v.Truncated)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListKeyRotationsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Rotations != nil {
			w.Name("Rotations")
			w.List()
			for _, e := range v.Rotations {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextMarker != nil {
			w.Name("NextMarker")
			w.String(*v.NextMarker)
		}
		if v.Truncated != nil {
			w.Name("Truncated")
			w.Bool(*v.Truncated)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListKeysResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Keys != nil {
			w.Name("Keys")
			w.List()
			for _, e := range v.Keys {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextMarker != nil {
			w.Name("NextMarker")
			w.String(*v.NextMarker)
		}
		if v.Truncated != nil {
			w.Name("Truncated")
			w.Bool(*v.Truncated)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListResourceTagsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextMarker != nil {
			w.Name("NextMarker")
			w.String(*v.NextMarker)
		}
		if v.Truncated != nil {
			w.Name("Truncated")
			w.Bool(*v.Truncated)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MultiRegionConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MultiRegionKeyType != nil {
			w.Name("MultiRegionKeyType")
			w.String(*v.MultiRegionKeyType)
		}
		if v.PrimaryKey != nil {
			w.Name("PrimaryKey")
			v.PrimaryKey.AppendDocument(w)
		}
		if v.ReplicaKeys != nil {
			w.Name("ReplicaKeys")
			w.List()
			for _, e := range v.ReplicaKeys {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MultiRegionKey) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.Region != nil {
			w.Name("Region")
			w.String(*v.Region)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ReEncryptResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CiphertextBlob != nil {
			w.Name("CiphertextBlob")
			w.Blob(v.CiphertextBlob)
		}
		if v.SourceKeyId != nil {
			w.Name("SourceKeyId")
			w.String(*v.SourceKeyId)
		}
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.SourceEncryptionAlgorithm != nil {
			w.Name("SourceEncryptionAlgorithm")
			w.String(*v.SourceEncryptionAlgorithm)
		}
		if v.DestinationEncryptionAlgorithm != nil {
			w.Name("DestinationEncryptionAlgorithm")
			w.String(*v.DestinationEncryptionAlgorithm)
		}
		if v.SourceKeyMaterialId != nil {
			w.Name("SourceKeyMaterialId")
			w.String(*v.SourceKeyMaterialId)
		}
		if v.DestinationKeyMaterialId != nil {
			w.Name("DestinationKeyMaterialId")
			w.String(*v.DestinationKeyMaterialId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RotateKeyOnDemandResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RotationsListEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.KeyMaterialId != nil {
			w.Name("KeyMaterialId")
			w.String(*v.KeyMaterialId)
		}
		if v.KeyMaterialDescription != nil {
			w.Name("KeyMaterialDescription")
			w.String(*v.KeyMaterialDescription)
		}
		if v.ImportState != nil {
			w.Name("ImportState")
			w.String(*v.ImportState)
		}
		if v.KeyMaterialState != nil {
			w.Name("KeyMaterialState")
			w.String(*v.KeyMaterialState)
		}
		if v.ExpirationModel != nil {
			w.Name("ExpirationModel")
			w.String(*v.ExpirationModel)
		}
		if v.ValidTo != nil {
			w.Name("ValidTo")
			w.Time(*v.ValidTo)
		}
		if v.RotationDate != nil {
			w.Name("RotationDate")
			w.Time(*v.RotationDate)
		}
		if v.RotationType != nil {
			w.Name("RotationType")
			w.String(*v.RotationType)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ScheduleKeyDeletionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.KeyId != nil {
			w.Name("KeyId")
			w.String(*v.KeyId)
		}
		if v.DeletionDate != nil {
			w.Name("DeletionDate")
			w.Time(*v.DeletionDate)
		}
		if v.KeyState != nil {
			w.Name("KeyState")
			w.String(*v.KeyState)
		}
		if v.PendingWindowInDays != nil {
			w.Name("PendingWindowInDays")
			w.Int(*v.PendingWindowInDays)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TagKey != nil {
			w.Name("TagKey")
			w.String(*v.TagKey)
		}
		if v.TagValue != nil {
			w.Name("TagValue")
			w.String(*v.TagValue)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *XksKeyConfigurationType) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateAliasResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteAliasResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DisableKeyResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DisableKeyRotationResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EnableKeyResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EnableKeyRotationResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutKeyPolicyResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RetireGrantResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RevokeGrantResult) AppendDocument(w *document.Writer) {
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

// AppendDocument implements document.Appender.
func (v *UpdateAliasResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateKeyDescriptionResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}
