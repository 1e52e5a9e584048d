// Code generated from gen/models and gen/members/dlm.txt; DO NOT EDIT.

// Package dlm holds the generated types of Amazon Data Lifecycle Manager; see package gen.
package dlm

import "time"

// Action is the structure of that name in the model.
type Action struct {
	Name            *string
	CrossRegionCopy []*CrossRegionCopyAction
}

// ArchiveRetainRule is the structure of that name in the model.
type ArchiveRetainRule struct {
	RetentionArchiveTier *RetentionArchiveTier
}

// ArchiveRule is the structure of that name in the model.
type ArchiveRule struct {
	RetainRule *ArchiveRetainRule
}

// CreateLifecyclePolicyRequest is the structure of that name in the model.
type CreateLifecyclePolicyRequest struct {
	ExecutionRoleArn       *string
	Description            *string
	State                  *string
	PolicyDetails          *PolicyDetails
	Tags                   map[string]string
	DefaultPolicy          *string
	CreateInterval         *int64
	RetainInterval         *int64
	CopyTags               *bool
	ExtendDeletion         *bool
	CrossRegionCopyTargets []*CrossRegionCopyTarget
	Exclusions             *Exclusions
}

// CreateLifecyclePolicyResponse is the structure of that name in the model.
type CreateLifecyclePolicyResponse struct {
	PolicyId *string
}

// CreateRule is the structure of that name in the model.
type CreateRule struct {
	Location       *string
	Interval       *int64
	IntervalUnit   *string
	Times          []string
	CronExpression *string
	Scripts        []*Script
}

// CrossRegionCopyAction is the structure of that name in the model.
type CrossRegionCopyAction struct {
	Target                  *string
	EncryptionConfiguration *EncryptionConfiguration
	RetainRule              *CrossRegionCopyRetainRule
}

// CrossRegionCopyDeprecateRule is the structure of that name in the model.
type CrossRegionCopyDeprecateRule struct {
	Interval     *int64
	IntervalUnit *string
}

// CrossRegionCopyRetainRule is the structure of that name in the model.
type CrossRegionCopyRetainRule struct {
	Interval     *int64
	IntervalUnit *string
}

// CrossRegionCopyRule is the structure of that name in the model.
type CrossRegionCopyRule struct {
	TargetRegion  *string
	Target        *string
	Encrypted     *bool
	CmkArn        *string
	CopyTags      *bool
	RetainRule    *CrossRegionCopyRetainRule
	DeprecateRule *CrossRegionCopyDeprecateRule
}

// CrossRegionCopyTarget is the structure of that name in the model.
type CrossRegionCopyTarget struct {
	TargetRegion *string
}

// DeleteLifecyclePolicyRequest is the structure of that name in the model.
type DeleteLifecyclePolicyRequest struct {
	PolicyId *string `wire:"policyId,uri"`
}

// DeleteLifecyclePolicyResponse is the structure of that name in the model.
type DeleteLifecyclePolicyResponse struct {
}

// DeprecateRule is the structure of that name in the model.
type DeprecateRule struct {
	Count        *int64
	Interval     *int64
	IntervalUnit *string
}

// EncryptionConfiguration is the structure of that name in the model.
type EncryptionConfiguration struct {
	Encrypted *bool
	CmkArn    *string
}

// EventParameters is the structure of that name in the model.
type EventParameters struct {
	EventType        *string
	SnapshotOwner    []string
	DescriptionRegex *string
}

// EventSource is the structure of that name in the model.
type EventSource struct {
	Type       *string
	Parameters *EventParameters
}

// Exclusions is the structure of that name in the model.
type Exclusions struct {
	ExcludeBootVolumes *bool
	ExcludeVolumeTypes []string
	ExcludeTags        []*Tag
}

// FastRestoreRule is the structure of that name in the model.
type FastRestoreRule struct {
	Count               *int64
	Interval            *int64
	IntervalUnit        *string
	AvailabilityZones   []string
	AvailabilityZoneIds []string
}

// GetLifecyclePoliciesRequest is the structure of that name in the model.
type GetLifecyclePoliciesRequest struct {
	PolicyIds         []string `wire:"policyIds,querystring"`
	State             *string  `wire:"state,querystring"`
	ResourceTypes     []string `wire:"resourceTypes,querystring"`
	TargetTags        []string `wire:"targetTags,querystring"`
	TagsToAdd         []string `wire:"tagsToAdd,querystring"`
	DefaultPolicyType *string  `wire:"defaultPolicyType,querystring"`
}

// GetLifecyclePoliciesResponse is the structure of that name in the model.
type GetLifecyclePoliciesResponse struct {
	Policies []*LifecyclePolicySummary
}

// GetLifecyclePolicyRequest is the structure of that name in the model.
type GetLifecyclePolicyRequest struct {
	PolicyId *string `wire:"policyId,uri"`
}

// GetLifecyclePolicyResponse is the structure of that name in the model.
type GetLifecyclePolicyResponse struct {
	Policy *LifecyclePolicy
}

// LifecyclePolicy is the structure of that name in the model.
type LifecyclePolicy struct {
	PolicyId         *string
	Description      *string
	State            *string
	StatusMessage    *string
	ExecutionRoleArn *string
	DateCreated      *time.Time
	DateModified     *time.Time
	PolicyDetails    *PolicyDetails
	Tags             map[string]string
	PolicyArn        *string
	DefaultPolicy    *bool
}

// LifecyclePolicySummary is the structure of that name in the model.
type LifecyclePolicySummary struct {
	PolicyId      *string
	Description   *string
	State         *string
	Tags          map[string]string
	PolicyType    *string
	DefaultPolicy *bool
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceArn *string `wire:"resourceArn,uri"`
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags map[string]string
}

// Parameters is the structure of that name in the model.
type Parameters struct {
	ExcludeBootVolume     *bool
	NoReboot              *bool
	ExcludeDataVolumeTags []*Tag
}

// PolicyDetails is the structure of that name in the model.
type PolicyDetails struct {
	PolicyType             *string
	ResourceTypes          []string
	ResourceLocations      []string
	TargetTags             []*Tag
	Schedules              []*Schedule
	Parameters             *Parameters
	EventSource            *EventSource
	Actions                []*Action
	PolicyLanguage         *string
	ResourceType           *string
	CreateInterval         *int64
	RetainInterval         *int64
	CopyTags               *bool
	CrossRegionCopyTargets []*CrossRegionCopyTarget
	ExtendDeletion         *bool
	Exclusions             *Exclusions
}

// RetainRule is the structure of that name in the model.
type RetainRule struct {
	Count        *int64
	Interval     *int64
	IntervalUnit *string
}

// RetentionArchiveTier is the structure of that name in the model.
type RetentionArchiveTier struct {
	Count        *int64
	Interval     *int64
	IntervalUnit *string
}

// Schedule is the structure of that name in the model.
type Schedule struct {
	Name                 *string
	CopyTags             *bool
	TagsToAdd            []*Tag
	VariableTags         []*Tag
	CreateRule           *CreateRule
	RetainRule           *RetainRule
	FastRestoreRule      *FastRestoreRule
	CrossRegionCopyRules []*CrossRegionCopyRule
	ShareRules           []*ShareRule
	DeprecateRule        *DeprecateRule
	ArchiveRule          *ArchiveRule
}

// Script is the structure of that name in the model.
type Script struct {
	Stages                          []string
	ExecutionHandlerService         *string
	ExecutionHandler                *string
	ExecuteOperationOnScriptFailure *bool
	ExecutionTimeout                *int64
	MaximumRetryCount               *int64
}

// ShareRule is the structure of that name in the model.
type ShareRule struct {
	TargetAccounts      []string
	UnshareInterval     *int64
	UnshareIntervalUnit *string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceArn *string `wire:"resourceArn,uri"`
	Tags        map[string]string
}

// TagResourceResponse is the structure of that name in the model.
type TagResourceResponse struct {
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceArn *string  `wire:"resourceArn,uri"`
	TagKeys     []string `wire:"tagKeys,querystring"`
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}

// UpdateLifecyclePolicyRequest is the structure of that name in the model.
type UpdateLifecyclePolicyRequest struct {
	PolicyId               *string `wire:"policyId,uri"`
	ExecutionRoleArn       *string
	State                  *string
	Description            *string
	PolicyDetails          *PolicyDetails
	CreateInterval         *int64
	RetainInterval         *int64
	CopyTags               *bool
	ExtendDeletion         *bool
	CrossRegionCopyTargets []*CrossRegionCopyTarget
	Exclusions             *Exclusions
}

// UpdateLifecyclePolicyResponse is the structure of that name in the model.
type UpdateLifecyclePolicyResponse struct {
}

// Values of SettablePolicyStateValues.
const (
	SettablePolicyStateValuesENABLED  = "ENABLED"
	SettablePolicyStateValuesDISABLED = "DISABLED"
)
