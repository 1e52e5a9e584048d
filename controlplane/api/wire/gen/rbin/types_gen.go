// Code generated from gen/models and gen/members/rbin.txt; DO NOT EDIT.

// Package rbin holds the generated types of Amazon Recycle Bin; see package gen.
package rbin

import "time"

// CreateRuleRequest is the structure of that name in the model.
type CreateRuleRequest struct {
	RetentionPeriod   *RetentionPeriod
	Description       *string
	Tags              []*Tag
	ResourceType      *string
	ResourceTags      []*ResourceTag
	LockConfiguration *LockConfiguration
}

// CreateRuleResponse is the structure of that name in the model.
type CreateRuleResponse struct {
	Identifier          *string
	RetentionPeriod     *RetentionPeriod
	Description         *string
	Tags                []*Tag
	ResourceType        *string
	ResourceTags        []*ResourceTag
	Status              *string
	LockConfiguration   *LockConfiguration
	LockState           *string
	RuleArn             *string
	ExcludeResourceTags []*ResourceTag
}

// DeleteRuleRequest is the structure of that name in the model.
type DeleteRuleRequest struct {
	Identifier *string `wire:"identifier,uri"`
}

// DeleteRuleResponse is the structure of that name in the model.
type DeleteRuleResponse struct {
}

// GetRuleRequest is the structure of that name in the model.
type GetRuleRequest struct {
	Identifier *string `wire:"identifier,uri"`
}

// GetRuleResponse is the structure of that name in the model.
type GetRuleResponse struct {
	Identifier          *string
	Description         *string
	ResourceType        *string
	RetentionPeriod     *RetentionPeriod
	ResourceTags        []*ResourceTag
	Status              *string
	LockConfiguration   *LockConfiguration
	LockState           *string
	LockEndTime         *time.Time
	RuleArn             *string
	ExcludeResourceTags []*ResourceTag
}

// ListRulesRequest is the structure of that name in the model.
type ListRulesRequest struct {
	MaxResults   *int64
	NextToken    *string
	ResourceType *string
	ResourceTags []*ResourceTag
	LockState    *string
}

// ListRulesResponse is the structure of that name in the model.
type ListRulesResponse struct {
	Rules     []*RuleSummary
	NextToken *string
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceArn *string `wire:"resourceArn,uri"`
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags []*Tag
}

// LockConfiguration is the structure of that name in the model.
type LockConfiguration struct {
	UnlockDelay *UnlockDelay
}

// LockRuleRequest is the structure of that name in the model.
type LockRuleRequest struct {
	Identifier        *string `wire:"identifier,uri"`
	LockConfiguration *LockConfiguration
}

// LockRuleResponse is the structure of that name in the model.
type LockRuleResponse struct {
	Identifier          *string
	Description         *string
	ResourceType        *string
	RetentionPeriod     *RetentionPeriod
	ResourceTags        []*ResourceTag
	Status              *string
	LockConfiguration   *LockConfiguration
	LockState           *string
	RuleArn             *string
	ExcludeResourceTags []*ResourceTag
}

// ResourceTag is the structure of that name in the model.
type ResourceTag struct {
	ResourceTagKey   *string
	ResourceTagValue *string
}

// RetentionPeriod is the structure of that name in the model.
type RetentionPeriod struct {
	RetentionPeriodValue *int64
	RetentionPeriodUnit  *string
}

// RuleSummary is the structure of that name in the model.
type RuleSummary struct {
	Identifier      *string
	Description     *string
	RetentionPeriod *RetentionPeriod
	LockState       *string
	RuleArn         *string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceArn *string `wire:"resourceArn,uri"`
	Tags        []*Tag
}

// TagResourceResponse is the structure of that name in the model.
type TagResourceResponse struct {
}

// UnlockDelay is the structure of that name in the model.
type UnlockDelay struct {
	UnlockDelayValue *int64
	UnlockDelayUnit  *string
}

// UnlockRuleRequest is the structure of that name in the model.
type UnlockRuleRequest struct {
	Identifier *string `wire:"identifier,uri"`
}

// UnlockRuleResponse is the structure of that name in the model.
type UnlockRuleResponse struct {
	Identifier          *string
	Description         *string
	ResourceType        *string
	RetentionPeriod     *RetentionPeriod
	ResourceTags        []*ResourceTag
	Status              *string
	LockConfiguration   *LockConfiguration
	LockState           *string
	LockEndTime         *time.Time
	RuleArn             *string
	ExcludeResourceTags []*ResourceTag
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceArn *string  `wire:"resourceArn,uri"`
	TagKeys     []string `wire:"tagKeys,querystring"`
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}

// UpdateRuleRequest is the structure of that name in the model.
type UpdateRuleRequest struct {
	Identifier      *string `wire:"identifier,uri"`
	RetentionPeriod *RetentionPeriod
	Description     *string
	ResourceType    *string
	ResourceTags    []*ResourceTag
}

// UpdateRuleResponse is the structure of that name in the model.
type UpdateRuleResponse struct {
	Identifier          *string
	RetentionPeriod     *RetentionPeriod
	Description         *string
	ResourceType        *string
	ResourceTags        []*ResourceTag
	Status              *string
	LockState           *string
	LockEndTime         *time.Time
	RuleArn             *string
	ExcludeResourceTags []*ResourceTag
}

// Values of LockState.
const (
	LockStateLocked        = "locked"
	LockStatePendingUnlock = "pending_unlock"
	LockStateUnlocked      = "unlocked"
)

// Values of RetentionPeriodUnit.
const (
	RetentionPeriodUnitDAYS = "DAYS"
)

// Values of RuleStatus.
const (
	RuleStatusAvailable = "available"
)

// Values of UnlockDelayUnit.
const (
	UnlockDelayUnitDAYS = "DAYS"
)
