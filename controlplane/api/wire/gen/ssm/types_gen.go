// Code generated from gen/models and gen/members/ssm.txt; DO NOT EDIT.

// Package ssm holds the generated types of Amazon Simple Systems Manager (SSM); see package gen.
package ssm

import "time"

// AddTagsToResourceRequest is the structure of that name in the model.
type AddTagsToResourceRequest struct {
	ResourceType *string
	ResourceId   *string
	Tags         []*Tag
}

// AddTagsToResourceResult is the structure of that name in the model.
type AddTagsToResourceResult struct {
}

// DeleteParameterRequest is the structure of that name in the model.
type DeleteParameterRequest struct {
	Name *string
}

// DeleteParameterResult is the structure of that name in the model.
type DeleteParameterResult struct {
}

// DeleteParametersRequest is the structure of that name in the model.
type DeleteParametersRequest struct {
	Names []string
}

// DeleteParametersResult is the structure of that name in the model.
type DeleteParametersResult struct {
	DeletedParameters []string
	InvalidParameters []string
}

// DescribeParametersRequest is the structure of that name in the model.
type DescribeParametersRequest struct {
	Filters          []*ParametersFilter
	ParameterFilters []*ParameterStringFilter
	MaxResults       *int64
	NextToken        *string
	Shared           *bool
}

// DescribeParametersResult is the structure of that name in the model.
type DescribeParametersResult struct {
	Parameters []*ParameterMetadata
	NextToken  *string
}

// GetParameterHistoryRequest is the structure of that name in the model.
type GetParameterHistoryRequest struct {
	Name           *string
	WithDecryption *bool
	MaxResults     *int64
	NextToken      *string
}

// GetParameterHistoryResult is the structure of that name in the model.
type GetParameterHistoryResult struct {
	Parameters []*ParameterHistory
	NextToken  *string
}

// GetParameterRequest is the structure of that name in the model.
type GetParameterRequest struct {
	Name           *string
	WithDecryption *bool
}

// GetParameterResult is the structure of that name in the model.
type GetParameterResult struct {
	Parameter *Parameter
}

// GetParametersByPathRequest is the structure of that name in the model.
type GetParametersByPathRequest struct {
	Path             *string
	Recursive        *bool
	ParameterFilters []*ParameterStringFilter
	WithDecryption   *bool
	MaxResults       *int64
	NextToken        *string
}

// GetParametersByPathResult is the structure of that name in the model.
type GetParametersByPathResult struct {
	Parameters []*Parameter
	NextToken  *string
}

// GetParametersRequest is the structure of that name in the model.
type GetParametersRequest struct {
	Names          []string
	WithDecryption *bool
}

// GetParametersResult is the structure of that name in the model.
type GetParametersResult struct {
	Parameters        []*Parameter
	InvalidParameters []string
}

// LabelParameterVersionRequest is the structure of that name in the model.
type LabelParameterVersionRequest struct {
	Name             *string
	ParameterVersion *int64
	Labels           []string
}

// LabelParameterVersionResult is the structure of that name in the model.
type LabelParameterVersionResult struct {
	InvalidLabels    []string
	ParameterVersion *int64
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceType *string
	ResourceId   *string
}

// ListTagsForResourceResult is the structure of that name in the model.
type ListTagsForResourceResult struct {
	TagList []*Tag
}

// Parameter is the structure of that name in the model.
type Parameter struct {
	Name             *string
	Type             *string
	Value            *string
	Version          *int64
	Selector         *string
	SourceResult     *string
	LastModifiedDate *time.Time
	ARN              *string
	DataType         *string
}

// ParameterHistory is the structure of that name in the model.
type ParameterHistory struct {
	Name             *string
	Type             *string
	KeyId            *string
	LastModifiedDate *time.Time
	LastModifiedUser *string
	Description      *string
	Value            *string
	AllowedPattern   *string
	Version          *int64
	Labels           []string
	Tier             *string
	Policies         []*ParameterInlinePolicy
	DataType         *string
}

// ParameterInlinePolicy is the structure of that name in the model.
type ParameterInlinePolicy struct {
	PolicyText   *string
	PolicyType   *string
	PolicyStatus *string
}

// ParameterMetadata is the structure of that name in the model.
type ParameterMetadata struct {
	Name             *string
	ARN              *string
	Type             *string
	KeyId            *string
	LastModifiedDate *time.Time
	LastModifiedUser *string
	Description      *string
	AllowedPattern   *string
	Version          *int64
	Tier             *string
	Policies         []*ParameterInlinePolicy
	DataType         *string
}

// ParameterStringFilter is the structure of that name in the model.
type ParameterStringFilter struct {
	Key    *string
	Option *string
	Values []string
}

// ParametersFilter is the structure of that name in the model.
type ParametersFilter struct {
	Key    *string
	Values []string
}

// PutParameterRequest is the structure of that name in the model.
type PutParameterRequest struct {
	Name           *string
	Description    *string
	Value          *string
	Type           *string
	KeyId          *string
	Overwrite      *bool
	AllowedPattern *string
	Tags           []*Tag
	Tier           *string
	Policies       *string
	DataType       *string
}

// PutParameterResult is the structure of that name in the model.
type PutParameterResult struct {
	Version *int64
	Tier    *string
}

// RemoveTagsFromResourceRequest is the structure of that name in the model.
type RemoveTagsFromResourceRequest struct {
	ResourceType *string
	ResourceId   *string
	TagKeys      []string
}

// RemoveTagsFromResourceResult is the structure of that name in the model.
type RemoveTagsFromResourceResult struct {
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// UnlabelParameterVersionRequest is the structure of that name in the model.
type UnlabelParameterVersionRequest struct {
	Name             *string
	ParameterVersion *int64
	Labels           []string
}

// UnlabelParameterVersionResult is the structure of that name in the model.
type UnlabelParameterVersionResult struct {
	RemovedLabels []string
	InvalidLabels []string
}

// Values of ParameterTier.
const (
	ParameterTierStandard           = "Standard"
	ParameterTierAdvanced           = "Advanced"
	ParameterTierIntelligentTiering = "Intelligent-Tiering"
)

// Values of ParameterType.
const (
	ParameterTypeString       = "String"
	ParameterTypeSecureString = "SecureString"
)

// Values of ParametersFilterKey.
const (
	ParametersFilterKeyName = "Name"
)

// Values of ResourceTypeForTagging.
const (
	ResourceTypeForTaggingParameter = "Parameter"
)
