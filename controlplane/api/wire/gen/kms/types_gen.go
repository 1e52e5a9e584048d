// Code generated from gen/models and gen/members/kms.txt; DO NOT EDIT.

// Package kms holds the generated types of AWS Key Management Service; see package gen.
package kms

import "time"

// AliasListEntry is the structure of that name in the model.
type AliasListEntry struct {
	AliasName       *string
	AliasArn        *string
	TargetKeyId     *string
	CreationDate    *time.Time
	LastUpdatedDate *time.Time
}

// CancelKeyDeletionRequest is the structure of that name in the model.
type CancelKeyDeletionRequest struct {
	KeyId *string
}

// CancelKeyDeletionResponse is the structure of that name in the model.
type CancelKeyDeletionResponse struct {
	KeyId *string
}

// CreateAliasRequest is the structure of that name in the model.
type CreateAliasRequest struct {
	AliasName   *string
	TargetKeyId *string
}

// CreateGrantRequest is the structure of that name in the model.
type CreateGrantRequest struct {
	KeyId             *string
	GranteePrincipal  *string
	RetiringPrincipal *string
	Operations        []string
	Constraints       *GrantConstraints
	GrantTokens       []string
	Name              *string
	DryRun            *bool
}

// CreateGrantResponse is the structure of that name in the model.
type CreateGrantResponse struct {
	GrantToken *string
	GrantId    *string
}

// CreateKeyRequest is the structure of that name in the model.
type CreateKeyRequest struct {
	Policy                         *string
	Description                    *string
	KeyUsage                       *string
	CustomerMasterKeySpec          *string
	KeySpec                        *string
	Origin                         *string
	CustomKeyStoreId               *string
	BypassPolicyLockoutSafetyCheck *bool
	Tags                           []*Tag
	MultiRegion                    *bool
	XksKeyId                       *string
}

// CreateKeyResponse is the structure of that name in the model.
type CreateKeyResponse struct {
	KeyMetadata *KeyMetadata
}

// DecryptRequest is the structure of that name in the model.
type DecryptRequest struct {
	CiphertextBlob      []byte
	EncryptionContext   map[string]string
	GrantTokens         []string
	KeyId               *string
	EncryptionAlgorithm *string
	Recipient           *RecipientInfo
	DryRun              *bool
}

// DecryptResponse is the structure of that name in the model.
type DecryptResponse struct {
	KeyId                  *string
	Plaintext              []byte
	EncryptionAlgorithm    *string
	CiphertextForRecipient []byte
	KeyMaterialId          *string
}

// DeleteAliasRequest is the structure of that name in the model.
type DeleteAliasRequest struct {
	AliasName *string
}

// DescribeKeyRequest is the structure of that name in the model.
type DescribeKeyRequest struct {
	KeyId       *string
	GrantTokens []string
}

// DescribeKeyResponse is the structure of that name in the model.
type DescribeKeyResponse struct {
	KeyMetadata *KeyMetadata
}

// DisableKeyRequest is the structure of that name in the model.
type DisableKeyRequest struct {
	KeyId *string
}

// DisableKeyRotationRequest is the structure of that name in the model.
type DisableKeyRotationRequest struct {
	KeyId *string
}

// EnableKeyRequest is the structure of that name in the model.
type EnableKeyRequest struct {
	KeyId *string
}

// EnableKeyRotationRequest is the structure of that name in the model.
type EnableKeyRotationRequest struct {
	KeyId                *string
	RotationPeriodInDays *int64
}

// EncryptRequest is the structure of that name in the model.
type EncryptRequest struct {
	KeyId               *string
	Plaintext           []byte
	EncryptionContext   map[string]string
	GrantTokens         []string
	EncryptionAlgorithm *string
	DryRun              *bool
}

// EncryptResponse is the structure of that name in the model.
type EncryptResponse struct {
	CiphertextBlob      []byte
	KeyId               *string
	EncryptionAlgorithm *string
}

// GenerateDataKeyRequest is the structure of that name in the model.
type GenerateDataKeyRequest struct {
	KeyId             *string
	EncryptionContext map[string]string
	NumberOfBytes     *int64
	KeySpec           *string
	GrantTokens       []string
	Recipient         *RecipientInfo
	DryRun            *bool
}

// GenerateDataKeyResponse is the structure of that name in the model.
type GenerateDataKeyResponse struct {
	CiphertextBlob         []byte
	Plaintext              []byte
	KeyId                  *string
	CiphertextForRecipient []byte
	KeyMaterialId          *string
}

// GenerateDataKeyWithoutPlaintextRequest is the structure of that name in the model.
type GenerateDataKeyWithoutPlaintextRequest struct {
	KeyId             *string
	EncryptionContext map[string]string
	KeySpec           *string
	NumberOfBytes     *int64
	GrantTokens       []string
	DryRun            *bool
}

// GenerateDataKeyWithoutPlaintextResponse is the structure of that name in the model.
type GenerateDataKeyWithoutPlaintextResponse struct {
	CiphertextBlob []byte
	KeyId          *string
	KeyMaterialId  *string
}

// GenerateRandomRequest is the structure of that name in the model.
type GenerateRandomRequest struct {
	NumberOfBytes    *int64
	CustomKeyStoreId *string
	Recipient        *RecipientInfo
}

// GenerateRandomResponse is the structure of that name in the model.
type GenerateRandomResponse struct {
	Plaintext              []byte
	CiphertextForRecipient []byte
}

// GetKeyPolicyRequest is the structure of that name in the model.
type GetKeyPolicyRequest struct {
	KeyId      *string
	PolicyName *string
}

// GetKeyPolicyResponse is the structure of that name in the model.
type GetKeyPolicyResponse struct {
	Policy     *string
	PolicyName *string
}

// GetKeyRotationStatusRequest is the structure of that name in the model.
type GetKeyRotationStatusRequest struct {
	KeyId *string
}

// GetKeyRotationStatusResponse is the structure of that name in the model.
type GetKeyRotationStatusResponse struct {
	KeyRotationEnabled        *bool
	KeyId                     *string
	RotationPeriodInDays      *int64
	NextRotationDate          *time.Time
	OnDemandRotationStartDate *time.Time
}

// GrantConstraints is the structure of that name in the model.
type GrantConstraints struct {
	EncryptionContextSubset map[string]string
	EncryptionContextEquals map[string]string
	SourceArn               *string
}

// GrantListEntry is the structure of that name in the model.
type GrantListEntry struct {
	KeyId                    *string
	GrantId                  *string
	Name                     *string
	CreationDate             *time.Time
	GranteePrincipal         *string
	RetiringPrincipal        *string
	IssuingAccount           *string
	Operations               []string
	Constraints              *GrantConstraints
	GranteeServicePrincipal  *string
	RetiringServicePrincipal *string
}

// KeyListEntry is the structure of that name in the model.
type KeyListEntry struct {
	KeyId  *string
	KeyArn *string
}

// KeyMetadata is the structure of that name in the model.
type KeyMetadata struct {
	AWSAccountId                *string
	KeyId                       *string
	Arn                         *string
	CreationDate                *time.Time
	Enabled                     *bool
	Description                 *string
	KeyUsage                    *string
	KeyState                    *string
	DeletionDate                *time.Time
	ValidTo                     *time.Time
	Origin                      *string
	CustomKeyStoreId            *string
	CloudHsmClusterId           *string
	ExpirationModel             *string
	KeyManager                  *string
	CustomerMasterKeySpec       *string
	KeySpec                     *string
	EncryptionAlgorithms        []string
	SigningAlgorithms           []string
	KeyAgreementAlgorithms      []string
	MultiRegion                 *bool
	MultiRegionConfiguration    *MultiRegionConfiguration
	PendingDeletionWindowInDays *int64
	MacAlgorithms               []string
	XksKeyConfiguration         *XksKeyConfigurationType
	CurrentKeyMaterialId        *string
}

// ListAliasesRequest is the structure of that name in the model.
type ListAliasesRequest struct {
	KeyId  *string
	Limit  *int64
	Marker *string
}

// ListAliasesResponse is the structure of that name in the model.
type ListAliasesResponse struct {
	Aliases    []*AliasListEntry
	NextMarker *string
	Truncated  *bool
}

// ListGrantsRequest is the structure of that name in the model.
type ListGrantsRequest struct {
	Limit            *int64
	Marker           *string
	KeyId            *string
	GrantId          *string
	GranteePrincipal *string
}

// ListGrantsResponse is the structure of that name in the model.
type ListGrantsResponse struct {
	Grants     []*GrantListEntry
	NextMarker *string
	Truncated  *bool
}

// ListKeyPoliciesRequest is the structure of that name in the model.
type ListKeyPoliciesRequest struct {
	KeyId  *string
	Limit  *int64
	Marker *string
}

// ListKeyPoliciesResponse is the structure of that name in the model.
type ListKeyPoliciesResponse struct {
	PolicyNames []string
	NextMarker  *string
	Truncated   *bool
}

// ListKeyRotationsRequest is the structure of that name in the model.
type ListKeyRotationsRequest struct {
	KeyId  *string
	Limit  *int64
	Marker *string
}

// ListKeyRotationsResponse is the structure of that name in the model.
type ListKeyRotationsResponse struct {
	Rotations  []*RotationsListEntry
	NextMarker *string
	Truncated  *bool
}

// ListKeysRequest is the structure of that name in the model.
type ListKeysRequest struct {
	Limit  *int64
	Marker *string
}

// ListKeysResponse is the structure of that name in the model.
type ListKeysResponse struct {
	Keys       []*KeyListEntry
	NextMarker *string
	Truncated  *bool
}

// ListResourceTagsRequest is the structure of that name in the model.
type ListResourceTagsRequest struct {
	KeyId  *string
	Limit  *int64
	Marker *string
}

// ListResourceTagsResponse is the structure of that name in the model.
type ListResourceTagsResponse struct {
	Tags       []*Tag
	NextMarker *string
	Truncated  *bool
}

// ListRetirableGrantsRequest is the structure of that name in the model.
type ListRetirableGrantsRequest struct {
	Limit             *int64
	Marker            *string
	RetiringPrincipal *string
}

// MultiRegionConfiguration is the structure of that name in the model.
type MultiRegionConfiguration struct {
	MultiRegionKeyType *string
	PrimaryKey         *MultiRegionKey
	ReplicaKeys        []*MultiRegionKey
}

// MultiRegionKey is the structure of that name in the model.
type MultiRegionKey struct {
	Arn    *string
	Region *string
}

// PutKeyPolicyRequest is the structure of that name in the model.
type PutKeyPolicyRequest struct {
	KeyId                          *string
	PolicyName                     *string
	Policy                         *string
	BypassPolicyLockoutSafetyCheck *bool
}

// ReEncryptRequest is the structure of that name in the model.
type ReEncryptRequest struct {
	CiphertextBlob                 []byte
	SourceEncryptionContext        map[string]string
	SourceKeyId                    *string
	DestinationKeyId               *string
	DestinationEncryptionContext   map[string]string
	SourceEncryptionAlgorithm      *string
	DestinationEncryptionAlgorithm *string
	GrantTokens                    []string
	DryRun                         *bool
}

// ReEncryptResponse is the structure of that name in the model.
type ReEncryptResponse struct {
	CiphertextBlob                 []byte
	SourceKeyId                    *string
	KeyId                          *string
	SourceEncryptionAlgorithm      *string
	DestinationEncryptionAlgorithm *string
	SourceKeyMaterialId            *string
	DestinationKeyMaterialId       *string
}

// RecipientInfo is the structure of that name in the model.
type RecipientInfo struct {
	KeyEncryptionAlgorithm *string
	AttestationDocument    []byte
}

// RetireGrantRequest is the structure of that name in the model.
type RetireGrantRequest struct {
	GrantToken *string
	KeyId      *string
	GrantId    *string
	DryRun     *bool
}

// RevokeGrantRequest is the structure of that name in the model.
type RevokeGrantRequest struct {
	KeyId   *string
	GrantId *string
	DryRun  *bool
}

// RotateKeyOnDemandRequest is the structure of that name in the model.
type RotateKeyOnDemandRequest struct {
	KeyId *string
}

// RotateKeyOnDemandResponse is the structure of that name in the model.
type RotateKeyOnDemandResponse struct {
	KeyId *string
}

// RotationsListEntry is the structure of that name in the model.
type RotationsListEntry struct {
	KeyId                  *string
	KeyMaterialId          *string
	KeyMaterialDescription *string
	ImportState            *string
	KeyMaterialState       *string
	ExpirationModel        *string
	ValidTo                *time.Time
	RotationDate           *time.Time
	RotationType           *string
}

// ScheduleKeyDeletionRequest is the structure of that name in the model.
type ScheduleKeyDeletionRequest struct {
	KeyId               *string
	PendingWindowInDays *int64
}

// ScheduleKeyDeletionResponse is the structure of that name in the model.
type ScheduleKeyDeletionResponse struct {
	KeyId               *string
	DeletionDate        *time.Time
	KeyState            *string
	PendingWindowInDays *int64
}

// Tag is the structure of that name in the model.
type Tag struct {
	TagKey   *string
	TagValue *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	KeyId *string
	Tags  []*Tag
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	KeyId   *string
	TagKeys []string
}

// UpdateAliasRequest is the structure of that name in the model.
type UpdateAliasRequest struct {
	AliasName   *string
	TargetKeyId *string
}

// UpdateKeyDescriptionRequest is the structure of that name in the model.
type UpdateKeyDescriptionRequest struct {
	KeyId       *string
	Description *string
}

// XksKeyConfigurationType is the structure of that name in the model.
type XksKeyConfigurationType struct {
	Id *string
}

// CreateAliasResult is the answer to CreateAlias, which says no more than that it succeeded.
type CreateAliasResult struct{}

// DeleteAliasResult is the answer to DeleteAlias, which says no more than that it succeeded.
type DeleteAliasResult struct{}

// DisableKeyResult is the answer to DisableKey, which says no more than that it succeeded.
type DisableKeyResult struct{}

// DisableKeyRotationResult is the answer to DisableKeyRotation, which says no more than that it succeeded.
type DisableKeyRotationResult struct{}

// EnableKeyResult is the answer to EnableKey, which says no more than that it succeeded.
type EnableKeyResult struct{}

// EnableKeyRotationResult is the answer to EnableKeyRotation, which says no more than that it succeeded.
type EnableKeyRotationResult struct{}

// PutKeyPolicyResult is the answer to PutKeyPolicy, which says no more than that it succeeded.
type PutKeyPolicyResult struct{}

// RetireGrantResult is the answer to RetireGrant, which says no more than that it succeeded.
type RetireGrantResult struct{}

// RevokeGrantResult is the answer to RevokeGrant, which says no more than that it succeeded.
type RevokeGrantResult struct{}

// TagResourceResult is the answer to TagResource, which says no more than that it succeeded.
type TagResourceResult struct{}

// UntagResourceResult is the answer to UntagResource, which says no more than that it succeeded.
type UntagResourceResult struct{}

// UpdateAliasResult is the answer to UpdateAlias, which says no more than that it succeeded.
type UpdateAliasResult struct{}

// UpdateKeyDescriptionResult is the answer to UpdateKeyDescription, which says no more than that it succeeded.
type UpdateKeyDescriptionResult struct{}

// Values of DataKeySpec.
const (
	DataKeySpecAES256 = "AES_256"
	DataKeySpecAES128 = "AES_128"
)

// Values of EncryptionAlgorithmSpec.
const (
	EncryptionAlgorithmSpecSYMMETRICDEFAULT = "SYMMETRIC_DEFAULT"
)

// Values of KeyManagerType.
const (
	KeyManagerTypeAWS      = "AWS"
	KeyManagerTypeCUSTOMER = "CUSTOMER"
)

// Values of KeySpec.
const (
	KeySpecSYMMETRICDEFAULT = "SYMMETRIC_DEFAULT"
)

// Values of KeyState.
const (
	KeyStateEnabled         = "Enabled"
	KeyStateDisabled        = "Disabled"
	KeyStatePendingDeletion = "PendingDeletion"
)

// Values of KeyUsageType.
const (
	KeyUsageTypeENCRYPTDECRYPT = "ENCRYPT_DECRYPT"
)

// Values of OriginType.
const (
	OriginTypeAWSKMS = "AWS_KMS"
)

// Values of RotationType.
const (
	RotationTypeAUTOMATIC = "AUTOMATIC"
	RotationTypeONDEMAND  = "ON_DEMAND"
)
