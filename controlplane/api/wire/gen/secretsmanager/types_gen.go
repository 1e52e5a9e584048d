// Code generated from gen/models and gen/members/secretsmanager.txt; DO NOT EDIT.

// Package secretsmanager holds the generated types of AWS Secrets Manager; see package gen.
package secretsmanager

import "time"

// APIErrorType is the structure of that name in the model.
type APIErrorType struct {
	SecretId  *string
	ErrorCode *string
	Message   *string
}

// BatchGetSecretValueRequest is the structure of that name in the model.
type BatchGetSecretValueRequest struct {
	SecretIdList []string
	Filters      []*Filter
	MaxResults   *int64
	NextToken    *string
}

// BatchGetSecretValueResponse is the structure of that name in the model.
type BatchGetSecretValueResponse struct {
	SecretValues []*SecretValueEntry
	NextToken    *string
	Errors       []*APIErrorType
}

// CreateSecretRequest is the structure of that name in the model.
type CreateSecretRequest struct {
	Name                        *string
	ClientRequestToken          *string
	Description                 *string
	KmsKeyId                    *string
	SecretBinary                []byte
	SecretString                *string
	Tags                        []*Tag
	ForceOverwriteReplicaSecret *bool
}

// CreateSecretResponse is the structure of that name in the model.
type CreateSecretResponse struct {
	ARN               *string
	Name              *string
	VersionId         *string
	ReplicationStatus []*ReplicationStatusType
}

// DeleteResourcePolicyRequest is the structure of that name in the model.
type DeleteResourcePolicyRequest struct {
	SecretId *string
}

// DeleteResourcePolicyResponse is the structure of that name in the model.
type DeleteResourcePolicyResponse struct {
	ARN  *string
	Name *string
}

// DeleteSecretRequest is the structure of that name in the model.
type DeleteSecretRequest struct {
	SecretId                   *string
	RecoveryWindowInDays       *int64
	ForceDeleteWithoutRecovery *bool
}

// DeleteSecretResponse is the structure of that name in the model.
type DeleteSecretResponse struct {
	ARN          *string
	Name         *string
	DeletionDate *time.Time
}

// DescribeSecretRequest is the structure of that name in the model.
type DescribeSecretRequest struct {
	SecretId *string
}

// DescribeSecretResponse is the structure of that name in the model.
type DescribeSecretResponse struct {
	ARN                            *string
	Name                           *string
	Type                           *string
	Description                    *string
	KmsKeyId                       *string
	RotationEnabled                *bool
	RotationLambdaARN              *string
	RotationRules                  *RotationRulesType
	ExternalSecretRotationMetadata []*ExternalSecretRotationMetadataItem
	ExternalSecretRotationRoleArn  *string
	LastRotatedDate                *time.Time
	LastChangedDate                *time.Time
	LastAccessedDate               *time.Time
	DeletedDate                    *time.Time
	NextRotationDate               *time.Time
	Tags                           []*Tag
	VersionIdsToStages             map[string][]string
	OwningService                  *string
	CreatedDate                    *time.Time
	PrimaryRegion                  *string
	ReplicationStatus              []*ReplicationStatusType
}

// ExternalSecretRotationMetadataItem is the structure of that name in the model.
type ExternalSecretRotationMetadataItem struct {
	Key   *string
	Value *string
}

// Filter is the structure of that name in the model.
type Filter struct {
	Key    *string
	Values []string
}

// GetRandomPasswordRequest is the structure of that name in the model.
type GetRandomPasswordRequest struct {
	PasswordLength          *int64
	ExcludeCharacters       *string
	ExcludeNumbers          *bool
	ExcludePunctuation      *bool
	ExcludeUppercase        *bool
	ExcludeLowercase        *bool
	IncludeSpace            *bool
	RequireEachIncludedType *bool
}

// GetRandomPasswordResponse is the structure of that name in the model.
type GetRandomPasswordResponse struct {
	RandomPassword *string
}

// GetResourcePolicyRequest is the structure of that name in the model.
type GetResourcePolicyRequest struct {
	SecretId *string
}

// GetResourcePolicyResponse is the structure of that name in the model.
type GetResourcePolicyResponse struct {
	ARN            *string
	Name           *string
	ResourcePolicy *string
}

// GetSecretValueRequest is the structure of that name in the model.
type GetSecretValueRequest struct {
	SecretId     *string
	VersionId    *string
	VersionStage *string
}

// GetSecretValueResponse is the structure of that name in the model.
type GetSecretValueResponse struct {
	ARN           *string
	Name          *string
	VersionId     *string
	SecretBinary  []byte
	SecretString  *string
	VersionStages []string
	CreatedDate   *time.Time
}

// ListSecretVersionIdsRequest is the structure of that name in the model.
type ListSecretVersionIdsRequest struct {
	SecretId          *string
	MaxResults        *int64
	NextToken         *string
	IncludeDeprecated *bool
}

// ListSecretVersionIdsResponse is the structure of that name in the model.
type ListSecretVersionIdsResponse struct {
	Versions  []*SecretVersionsListEntry
	NextToken *string
	ARN       *string
	Name      *string
}

// ListSecretsRequest is the structure of that name in the model.
type ListSecretsRequest struct {
	IncludePlannedDeletion *bool
	MaxResults             *int64
	NextToken              *string
	Filters                []*Filter
	SortOrder              *string
	SortBy                 *string
}

// ListSecretsResponse is the structure of that name in the model.
type ListSecretsResponse struct {
	SecretList []*SecretListEntry
	NextToken  *string
}

// PutResourcePolicyRequest is the structure of that name in the model.
type PutResourcePolicyRequest struct {
	SecretId          *string
	ResourcePolicy    *string
	BlockPublicPolicy *bool
}

// PutResourcePolicyResponse is the structure of that name in the model.
type PutResourcePolicyResponse struct {
	ARN  *string
	Name *string
}

// PutSecretValueRequest is the structure of that name in the model.
type PutSecretValueRequest struct {
	SecretId           *string
	ClientRequestToken *string
	SecretBinary       []byte
	SecretString       *string
	VersionStages      []string
}

// PutSecretValueResponse is the structure of that name in the model.
type PutSecretValueResponse struct {
	ARN           *string
	Name          *string
	VersionId     *string
	VersionStages []string
}

// ReplicationStatusType is the structure of that name in the model.
type ReplicationStatusType struct {
	Region           *string
	KmsKeyId         *string
	Status           *string
	StatusMessage    *string
	LastAccessedDate *time.Time
}

// RestoreSecretRequest is the structure of that name in the model.
type RestoreSecretRequest struct {
	SecretId *string
}

// RestoreSecretResponse is the structure of that name in the model.
type RestoreSecretResponse struct {
	ARN  *string
	Name *string
}

// RotationRulesType is the structure of that name in the model.
type RotationRulesType struct {
	AutomaticallyAfterDays *int64
	Duration               *string
	ScheduleExpression     *string
}

// SecretListEntry is the structure of that name in the model.
type SecretListEntry struct {
	ARN                            *string
	Name                           *string
	Type                           *string
	Description                    *string
	KmsKeyId                       *string
	RotationEnabled                *bool
	RotationLambdaARN              *string
	RotationRules                  *RotationRulesType
	ExternalSecretRotationMetadata []*ExternalSecretRotationMetadataItem
	ExternalSecretRotationRoleArn  *string
	LastRotatedDate                *time.Time
	LastChangedDate                *time.Time
	LastAccessedDate               *time.Time
	DeletedDate                    *time.Time
	NextRotationDate               *time.Time
	Tags                           []*Tag
	SecretVersionsToStages         map[string][]string
	OwningService                  *string
	CreatedDate                    *time.Time
	PrimaryRegion                  *string
}

// SecretValueEntry is the structure of that name in the model.
type SecretValueEntry struct {
	ARN           *string
	Name          *string
	VersionId     *string
	SecretBinary  []byte
	SecretString  *string
	VersionStages []string
	CreatedDate   *time.Time
}

// SecretVersionsListEntry is the structure of that name in the model.
type SecretVersionsListEntry struct {
	VersionId        *string
	VersionStages    []string
	LastAccessedDate *time.Time
	CreatedDate      *time.Time
	KmsKeyIds        []string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	SecretId *string
	Tags     []*Tag
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	SecretId *string
	TagKeys  []string
}

// UpdateSecretRequest is the structure of that name in the model.
type UpdateSecretRequest struct {
	SecretId           *string
	ClientRequestToken *string
	Description        *string
	KmsKeyId           *string
	SecretBinary       []byte
	SecretString       *string
}

// UpdateSecretResponse is the structure of that name in the model.
type UpdateSecretResponse struct {
	ARN       *string
	Name      *string
	VersionId *string
}

// UpdateSecretVersionStageRequest is the structure of that name in the model.
type UpdateSecretVersionStageRequest struct {
	SecretId            *string
	VersionStage        *string
	RemoveFromVersionId *string
	MoveToVersionId     *string
}

// UpdateSecretVersionStageResponse is the structure of that name in the model.
type UpdateSecretVersionStageResponse struct {
	ARN  *string
	Name *string
}

// ValidateResourcePolicyRequest is the structure of that name in the model.
type ValidateResourcePolicyRequest struct {
	SecretId       *string
	ResourcePolicy *string
}

// ValidateResourcePolicyResponse is the structure of that name in the model.
type ValidateResourcePolicyResponse struct {
	PolicyValidationPassed *bool
	ValidationErrors       []*ValidationErrorsEntry
}

// ValidationErrorsEntry is the structure of that name in the model.
type ValidationErrorsEntry struct {
	CheckName    *string
	ErrorMessage *string
}

// TagResourceResult is the answer to TagResource, which says no more than that it succeeded.
type TagResourceResult struct{}

// UntagResourceResult is the answer to UntagResource, which says no more than that it succeeded.
type UntagResourceResult struct{}
