// Code generated from gen/models and gen/members/tagging.txt; DO NOT EDIT.

// Package tagging holds the generated types of AWS Resource Groups Tagging API; see package gen.
package tagging

// ComplianceDetails is the structure of that name in the model.
type ComplianceDetails struct {
	NoncompliantKeys           []string
	KeysWithNoncompliantValues []string
	MissingTagKeys             []string
	ComplianceStatus           *bool
}

// FailureInfo is the structure of that name in the model.
type FailureInfo struct {
	StatusCode   *int64
	ErrorCode    *string
	ErrorMessage *string
}

// GetResourcesInput is the structure of that name in the model.
type GetResourcesInput struct {
	PaginationToken     *string
	TagFilters          []*TagFilter
	ResourcesPerPage    *int64
	TagsPerPage         *int64
	ResourceTypeFilters []string
	ResourceARNList     []string
}

// GetResourcesOutput is the structure of that name in the model.
type GetResourcesOutput struct {
	PaginationToken        *string
	ResourceTagMappingList []*ResourceTagMapping
}

// GetTagKeysInput is the structure of that name in the model.
type GetTagKeysInput struct {
	PaginationToken *string
}

// GetTagKeysOutput is the structure of that name in the model.
type GetTagKeysOutput struct {
	PaginationToken *string
	TagKeys         []string
}

// GetTagValuesInput is the structure of that name in the model.
type GetTagValuesInput struct {
	PaginationToken *string
	Key             *string
}

// GetTagValuesOutput is the structure of that name in the model.
type GetTagValuesOutput struct {
	PaginationToken *string
	TagValues       []string
}

// ResourceTagMapping is the structure of that name in the model.
type ResourceTagMapping struct {
	ResourceARN       *string
	Tags              []*Tag
	ComplianceDetails *ComplianceDetails
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// TagFilter is the structure of that name in the model.
type TagFilter struct {
	Key    *string
	Values []string
}

// TagResourcesInput is the structure of that name in the model.
type TagResourcesInput struct {
	ResourceARNList []string
	Tags            map[string]string
}

// TagResourcesOutput is the structure of that name in the model.
type TagResourcesOutput struct {
	FailedResourcesMap map[string]*FailureInfo
}

// UntagResourcesInput is the structure of that name in the model.
type UntagResourcesInput struct {
	ResourceARNList []string
	TagKeys         []string
}

// UntagResourcesOutput is the structure of that name in the model.
type UntagResourcesOutput struct {
	FailedResourcesMap map[string]*FailureInfo
}
