// Code generated from gen/models and gen/members/s3.txt; DO NOT EDIT.

// Package s3 holds the generated types of Amazon Simple Storage Service; see package gen.
package s3

import "time"

// AbortIncompleteMultipartUpload is the structure of that name in the model.
type AbortIncompleteMultipartUpload struct {
	DaysAfterInitiation *int64
}

// AccessControlPolicy is the structure of that name in the model.
type AccessControlPolicy struct {
	Grants []*Grant `wire:"AccessControlList"`
	Owner  *Owner
}

// AccessControlTranslation is the structure of that name in the model.
type AccessControlTranslation struct {
	Owner *string
}

// BlockedEncryptionTypes is the structure of that name in the model.
type BlockedEncryptionTypes struct {
	EncryptionType []string
}

// Bucket is the structure of that name in the model.
type Bucket struct {
	Name         *string
	CreationDate *time.Time
	BucketRegion *string
	BucketArn    *string
}

// BucketLifecycleConfiguration is the structure of that name in the model.
type BucketLifecycleConfiguration struct {
	Rules []*LifecycleRule `wire:"Rule"`
}

// BucketLoggingStatus is the structure of that name in the model.
type BucketLoggingStatus struct {
	LoggingEnabled *LoggingEnabled
}

// CORSConfiguration is the structure of that name in the model.
type CORSConfiguration struct {
	CORSRules []*CORSRule `wire:"CORSRule"`
}

// CORSRule is the structure of that name in the model.
type CORSRule struct {
	ID             *string
	AllowedHeaders []string `wire:"AllowedHeader"`
	AllowedMethods []string `wire:"AllowedMethod"`
	AllowedOrigins []string `wire:"AllowedOrigin"`
	ExposeHeaders  []string `wire:"ExposeHeader"`
	MaxAgeSeconds  *int64
}

// Condition is the structure of that name in the model.
type Condition struct {
	HttpErrorCodeReturnedEquals *string
	KeyPrefixEquals             *string
}

// CreateBucketConfiguration is the structure of that name in the model.
type CreateBucketConfiguration struct {
	LocationConstraint *string
	Tags               []*Tag
}

// CreateBucketOutput is the structure of that name in the model.
type CreateBucketOutput struct {
	Location  *string
	BucketArn *string
}

// CreateBucketRequest is the structure of that name in the model.
type CreateBucketRequest struct {
	ACL                        *string `wire:"x-amz-acl,header"`
	Bucket                     *string `wire:"Bucket,uri"`
	CreateBucketConfiguration  *CreateBucketConfiguration
	GrantFullControl           *string `wire:"x-amz-grant-full-control,header"`
	ObjectLockEnabledForBucket *bool   `wire:"x-amz-bucket-object-lock-enabled,header"`
	ObjectOwnership            *string `wire:"x-amz-object-ownership,header"`
}

// DefaultRetention is the structure of that name in the model.
type DefaultRetention struct {
	Mode             *string
	Days             *int64
	Years            *int64
	DefaultEventHold *EventHoldDuration
}

// DeleteBucketCorsRequest is the structure of that name in the model.
type DeleteBucketCorsRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// DeleteBucketEncryptionRequest is the structure of that name in the model.
type DeleteBucketEncryptionRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// DeleteBucketLifecycleRequest is the structure of that name in the model.
type DeleteBucketLifecycleRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// DeleteBucketOwnershipControlsRequest is the structure of that name in the model.
type DeleteBucketOwnershipControlsRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// DeleteBucketPolicyRequest is the structure of that name in the model.
type DeleteBucketPolicyRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// DeleteBucketReplicationRequest is the structure of that name in the model.
type DeleteBucketReplicationRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// DeleteBucketRequest is the structure of that name in the model.
type DeleteBucketRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// DeleteBucketTaggingRequest is the structure of that name in the model.
type DeleteBucketTaggingRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// DeleteMarkerReplication is the structure of that name in the model.
type DeleteMarkerReplication struct {
	Status *string
}

// DeletePublicAccessBlockRequest is the structure of that name in the model.
type DeletePublicAccessBlockRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// Destination is the structure of that name in the model.
type Destination struct {
	Bucket                   *string
	Account                  *string
	StorageClass             *string
	AccessControlTranslation *AccessControlTranslation
	EncryptionConfiguration  *EncryptionConfiguration
	ReplicationTime          *ReplicationTime
	Metrics                  *Metrics
}

// EncryptionConfiguration is the structure of that name in the model.
type EncryptionConfiguration struct {
	ReplicaKmsKeyID *string
}

// ErrorDocument is the structure of that name in the model.
type ErrorDocument struct {
	Key *string
}

// EventBridgeConfiguration is the structure of that name in the model.
type EventBridgeConfiguration struct {
}

// EventHoldDuration is the structure of that name in the model.
type EventHoldDuration struct {
	Days  *int64
	Years *int64
}

// ExistingObjectReplication is the structure of that name in the model.
type ExistingObjectReplication struct {
	Status *string
}

// FilterRule is the structure of that name in the model.
type FilterRule struct {
	Name  *string
	Value *string
}

// GetBucketAccelerateConfigurationOutput is the structure of that name in the model.
type GetBucketAccelerateConfigurationOutput struct {
	Status         *string
	RequestCharged *string
}

// GetBucketAccelerateConfigurationRequest is the structure of that name in the model.
type GetBucketAccelerateConfigurationRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
	RequestPayer        *string `wire:"x-amz-request-payer,header"`
}

// GetBucketAclOutput is the structure of that name in the model.
type GetBucketAclOutput struct {
	Owner  *Owner
	Grants []*Grant
}

// GetBucketAclRequest is the structure of that name in the model.
type GetBucketAclRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketCorsOutput is the structure of that name in the model.
type GetBucketCorsOutput struct {
	CORSRules []*CORSRule
}

// GetBucketCorsRequest is the structure of that name in the model.
type GetBucketCorsRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketEncryptionOutput is the structure of that name in the model.
type GetBucketEncryptionOutput struct {
	ServerSideEncryptionConfiguration *ServerSideEncryptionConfiguration
}

// GetBucketEncryptionRequest is the structure of that name in the model.
type GetBucketEncryptionRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketLifecycleConfigurationOutput is the structure of that name in the model.
type GetBucketLifecycleConfigurationOutput struct {
	Rules                              []*LifecycleRule
	TransitionDefaultMinimumObjectSize *string
}

// GetBucketLifecycleConfigurationRequest is the structure of that name in the model.
type GetBucketLifecycleConfigurationRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketLocationOutput is the structure of that name in the model.
type GetBucketLocationOutput struct {
	LocationConstraint *string
}

// GetBucketLocationRequest is the structure of that name in the model.
type GetBucketLocationRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketLoggingOutput is the structure of that name in the model.
type GetBucketLoggingOutput struct {
	LoggingEnabled *LoggingEnabled
}

// GetBucketLoggingRequest is the structure of that name in the model.
type GetBucketLoggingRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketNotificationConfigurationRequest is the structure of that name in the model.
type GetBucketNotificationConfigurationRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketOwnershipControlsOutput is the structure of that name in the model.
type GetBucketOwnershipControlsOutput struct {
	OwnershipControls *OwnershipControls
}

// GetBucketOwnershipControlsRequest is the structure of that name in the model.
type GetBucketOwnershipControlsRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketPolicyOutput is the structure of that name in the model.
type GetBucketPolicyOutput struct {
	Policy *string
}

// GetBucketPolicyRequest is the structure of that name in the model.
type GetBucketPolicyRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketPolicyStatusOutput is the structure of that name in the model.
type GetBucketPolicyStatusOutput struct {
	PolicyStatus *PolicyStatus
}

// GetBucketPolicyStatusRequest is the structure of that name in the model.
type GetBucketPolicyStatusRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketReplicationOutput is the structure of that name in the model.
type GetBucketReplicationOutput struct {
	ReplicationConfiguration *ReplicationConfiguration
}

// GetBucketReplicationRequest is the structure of that name in the model.
type GetBucketReplicationRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketRequestPaymentOutput is the structure of that name in the model.
type GetBucketRequestPaymentOutput struct {
	Payer *string
}

// GetBucketRequestPaymentRequest is the structure of that name in the model.
type GetBucketRequestPaymentRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketTaggingOutput is the structure of that name in the model.
type GetBucketTaggingOutput struct {
	TagSet []*Tag
}

// GetBucketTaggingRequest is the structure of that name in the model.
type GetBucketTaggingRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketVersioningOutput is the structure of that name in the model.
type GetBucketVersioningOutput struct {
	Status    *string
	MFADelete *string
}

// GetBucketVersioningRequest is the structure of that name in the model.
type GetBucketVersioningRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetBucketWebsiteOutput is the structure of that name in the model.
type GetBucketWebsiteOutput struct {
	RedirectAllRequestsTo *RedirectAllRequestsTo
	IndexDocument         *IndexDocument
	ErrorDocument         *ErrorDocument
	RoutingRules          []*RoutingRule
}

// GetBucketWebsiteRequest is the structure of that name in the model.
type GetBucketWebsiteRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetObjectLockConfigurationOutput is the structure of that name in the model.
type GetObjectLockConfigurationOutput struct {
	ObjectLockConfiguration *ObjectLockConfiguration
}

// GetObjectLockConfigurationRequest is the structure of that name in the model.
type GetObjectLockConfigurationRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// GetPublicAccessBlockOutput is the structure of that name in the model.
type GetPublicAccessBlockOutput struct {
	PublicAccessBlockConfiguration *PublicAccessBlockConfiguration
}

// GetPublicAccessBlockRequest is the structure of that name in the model.
type GetPublicAccessBlockRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// Grant is the structure of that name in the model.
type Grant struct {
	Grantee    *Grantee
	Permission *string
}

// Grantee is the structure of that name in the model.
type Grantee struct {
	DisplayName  *string
	EmailAddress *string
	ID           *string
	Type         *string `wire:"xsi:type"`
	URI          *string
}

// HeadBucketOutput is the structure of that name in the model.
type HeadBucketOutput struct {
	BucketArn          *string
	BucketLocationType *string
	BucketLocationName *string
	BucketRegion       *string
	AccessPointAlias   *bool
}

// HeadBucketRequest is the structure of that name in the model.
type HeadBucketRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// IndexDocument is the structure of that name in the model.
type IndexDocument struct {
	Suffix *string
}

// LambdaFunctionConfiguration is the structure of that name in the model.
type LambdaFunctionConfiguration struct {
	Id                *string
	LambdaFunctionArn *string
	Events            []string
	Filter            *NotificationConfigurationFilter
}

// LifecycleExpiration is the structure of that name in the model.
type LifecycleExpiration struct {
	Date                      *time.Time
	Days                      *int64
	ExpiredObjectDeleteMarker *bool
}

// LifecycleRule is the structure of that name in the model.
type LifecycleRule struct {
	Expiration                     *LifecycleExpiration
	ID                             *string
	Prefix                         *string
	Filter                         *LifecycleRuleFilter
	Status                         *string
	Transitions                    []*Transition                  `wire:"Transition"`
	NoncurrentVersionTransitions   []*NoncurrentVersionTransition `wire:"NoncurrentVersionTransition"`
	NoncurrentVersionExpiration    *NoncurrentVersionExpiration
	AbortIncompleteMultipartUpload *AbortIncompleteMultipartUpload
}

// LifecycleRuleAndOperator is the structure of that name in the model.
type LifecycleRuleAndOperator struct {
	Prefix                *string
	Tags                  []*Tag `wire:"Tag"`
	ObjectSizeGreaterThan *int64
	ObjectSizeLessThan    *int64
}

// LifecycleRuleFilter is the structure of that name in the model.
type LifecycleRuleFilter struct {
	Prefix                *string
	Tag                   *Tag
	ObjectSizeGreaterThan *int64
	ObjectSizeLessThan    *int64
	And                   *LifecycleRuleAndOperator
}

// ListBucketsOutput is the structure of that name in the model.
type ListBucketsOutput struct {
	Buckets           []*Bucket
	Owner             *Owner
	ContinuationToken *string
	Prefix            *string
}

// ListBucketsRequest is the structure of that name in the model.
type ListBucketsRequest struct {
	MaxBuckets        *int64  `wire:"max-buckets,querystring"`
	ContinuationToken *string `wire:"continuation-token,querystring"`
	Prefix            *string `wire:"prefix,querystring"`
	BucketRegion      *string `wire:"bucket-region,querystring"`
}

// LoggingEnabled is the structure of that name in the model.
type LoggingEnabled struct {
	TargetBucket          *string
	TargetGrants          []*TargetGrant
	TargetPrefix          *string
	TargetObjectKeyFormat *TargetObjectKeyFormat
}

// Metrics is the structure of that name in the model.
type Metrics struct {
	Status         *string
	EventThreshold *ReplicationTimeValue
}

// NoncurrentVersionExpiration is the structure of that name in the model.
type NoncurrentVersionExpiration struct {
	NoncurrentDays          *int64
	NewerNoncurrentVersions *int64
}

// NoncurrentVersionTransition is the structure of that name in the model.
type NoncurrentVersionTransition struct {
	NoncurrentDays          *int64
	StorageClass            *string
	NewerNoncurrentVersions *int64
}

// NotificationConfiguration is the structure of that name in the model.
type NotificationConfiguration struct {
	TopicConfigurations          []*TopicConfiguration          `wire:"TopicConfiguration"`
	QueueConfigurations          []*QueueConfiguration          `wire:"QueueConfiguration"`
	LambdaFunctionConfigurations []*LambdaFunctionConfiguration `wire:"CloudFunctionConfiguration"`
	EventBridgeConfiguration     *EventBridgeConfiguration
}

// NotificationConfigurationFilter is the structure of that name in the model.
type NotificationConfigurationFilter struct {
	Key *S3KeyFilter `wire:"S3Key"`
}

// ObjectLockConfiguration is the structure of that name in the model.
type ObjectLockConfiguration struct {
	ObjectLockEnabled *string
	Rule              *ObjectLockRule
}

// ObjectLockRule is the structure of that name in the model.
type ObjectLockRule struct {
	DefaultRetention *DefaultRetention
}

// Owner is the structure of that name in the model.
type Owner struct {
	DisplayName *string
	ID          *string
}

// OwnershipControls is the structure of that name in the model.
type OwnershipControls struct {
	Rules []*OwnershipControlsRule `wire:"Rule"`
}

// OwnershipControlsRule is the structure of that name in the model.
type OwnershipControlsRule struct {
	ObjectOwnership *string
}

// PartitionedPrefix is the structure of that name in the model.
type PartitionedPrefix struct {
	PartitionDateSource *string
}

// PolicyStatus is the structure of that name in the model.
type PolicyStatus struct {
	IsPublic *bool
}

// PublicAccessBlockConfiguration is the structure of that name in the model.
type PublicAccessBlockConfiguration struct {
	BlockPublicAcls       *bool
	IgnorePublicAcls      *bool
	BlockPublicPolicy     *bool
	RestrictPublicBuckets *bool
}

// PutBucketAclRequest is the structure of that name in the model.
type PutBucketAclRequest struct {
	ACL                 *string `wire:"x-amz-acl,header"`
	AccessControlPolicy *AccessControlPolicy
	Bucket              *string `wire:"Bucket,uri"`
	ContentMD5          *string `wire:"Content-MD5,header"`
	ChecksumAlgorithm   *string `wire:"x-amz-sdk-checksum-algorithm,header"`
	GrantFullControl    *string `wire:"x-amz-grant-full-control,header"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// PutBucketCorsRequest is the structure of that name in the model.
type PutBucketCorsRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	CORSConfiguration   *CORSConfiguration
	ContentMD5          *string `wire:"Content-MD5,header"`
	ChecksumAlgorithm   *string `wire:"x-amz-sdk-checksum-algorithm,header"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// PutBucketEncryptionRequest is the structure of that name in the model.
type PutBucketEncryptionRequest struct {
	Bucket                            *string `wire:"Bucket,uri"`
	ContentMD5                        *string `wire:"Content-MD5,header"`
	ChecksumAlgorithm                 *string `wire:"x-amz-sdk-checksum-algorithm,header"`
	ServerSideEncryptionConfiguration *ServerSideEncryptionConfiguration
	ExpectedBucketOwner               *string `wire:"x-amz-expected-bucket-owner,header"`
}

// PutBucketLifecycleConfigurationOutput is the structure of that name in the model.
type PutBucketLifecycleConfigurationOutput struct {
	TransitionDefaultMinimumObjectSize *string
}

// PutBucketLifecycleConfigurationRequest is the structure of that name in the model.
type PutBucketLifecycleConfigurationRequest struct {
	Bucket                             *string `wire:"Bucket,uri"`
	ChecksumAlgorithm                  *string `wire:"x-amz-sdk-checksum-algorithm,header"`
	LifecycleConfiguration             *BucketLifecycleConfiguration
	ExpectedBucketOwner                *string `wire:"x-amz-expected-bucket-owner,header"`
	TransitionDefaultMinimumObjectSize *string `wire:"x-amz-transition-default-minimum-object-size,header"`
}

// PutBucketLoggingRequest is the structure of that name in the model.
type PutBucketLoggingRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	BucketLoggingStatus *BucketLoggingStatus
	ContentMD5          *string `wire:"Content-MD5,header"`
	ChecksumAlgorithm   *string `wire:"x-amz-sdk-checksum-algorithm,header"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// PutBucketNotificationConfigurationRequest is the structure of that name in the model.
type PutBucketNotificationConfigurationRequest struct {
	Bucket                    *string `wire:"Bucket,uri"`
	NotificationConfiguration *NotificationConfiguration
	ExpectedBucketOwner       *string `wire:"x-amz-expected-bucket-owner,header"`
	SkipDestinationValidation *bool   `wire:"x-amz-skip-destination-validation,header"`
}

// PutBucketOwnershipControlsRequest is the structure of that name in the model.
type PutBucketOwnershipControlsRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ContentMD5          *string `wire:"Content-MD5,header"`
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
	OwnershipControls   *OwnershipControls
	ChecksumAlgorithm   *string `wire:"x-amz-sdk-checksum-algorithm,header"`
}

// PutBucketPolicyRequest is the structure of that name in the model.
type PutBucketPolicyRequest struct {
	Bucket                        *string `wire:"Bucket,uri"`
	ContentMD5                    *string `wire:"Content-MD5,header"`
	ChecksumAlgorithm             *string `wire:"x-amz-sdk-checksum-algorithm,header"`
	ConfirmRemoveSelfBucketAccess *bool   `wire:"x-amz-confirm-remove-self-bucket-access,header"`
	Policy                        *string
	ExpectedBucketOwner           *string `wire:"x-amz-expected-bucket-owner,header"`
}

// PutBucketReplicationRequest is the structure of that name in the model.
type PutBucketReplicationRequest struct {
	Bucket                   *string `wire:"Bucket,uri"`
	ContentMD5               *string `wire:"Content-MD5,header"`
	ChecksumAlgorithm        *string `wire:"x-amz-sdk-checksum-algorithm,header"`
	ReplicationConfiguration *ReplicationConfiguration
	Token                    *string `wire:"x-amz-bucket-object-lock-token,header"`
	ExpectedBucketOwner      *string `wire:"x-amz-expected-bucket-owner,header"`
}

// PutBucketTaggingRequest is the structure of that name in the model.
type PutBucketTaggingRequest struct {
	Bucket              *string `wire:"Bucket,uri"`
	ContentMD5          *string `wire:"Content-MD5,header"`
	ChecksumAlgorithm   *string `wire:"x-amz-sdk-checksum-algorithm,header"`
	Tagging             *Tagging
	ExpectedBucketOwner *string `wire:"x-amz-expected-bucket-owner,header"`
}

// PutBucketVersioningRequest is the structure of that name in the model.
type PutBucketVersioningRequest struct {
	Bucket                  *string `wire:"Bucket,uri"`
	ContentMD5              *string `wire:"Content-MD5,header"`
	ChecksumAlgorithm       *string `wire:"x-amz-sdk-checksum-algorithm,header"`
	VersioningConfiguration *VersioningConfiguration
	ExpectedBucketOwner     *string `wire:"x-amz-expected-bucket-owner,header"`
}

// PutObjectLockConfigurationOutput is the structure of that name in the model.
type PutObjectLockConfigurationOutput struct {
	RequestCharged *string
}

// PutObjectLockConfigurationRequest is the structure of that name in the model.
type PutObjectLockConfigurationRequest struct {
	Bucket                  *string `wire:"Bucket,uri"`
	ObjectLockConfiguration *ObjectLockConfiguration
	RequestPayer            *string `wire:"x-amz-request-payer,header"`
	Token                   *string `wire:"x-amz-bucket-object-lock-token,header"`
	ContentMD5              *string `wire:"Content-MD5,header"`
	ChecksumAlgorithm       *string `wire:"x-amz-sdk-checksum-algorithm,header"`
	ExpectedBucketOwner     *string `wire:"x-amz-expected-bucket-owner,header"`
}

// PutPublicAccessBlockRequest is the structure of that name in the model.
type PutPublicAccessBlockRequest struct {
	Bucket                         *string `wire:"Bucket,uri"`
	ContentMD5                     *string `wire:"Content-MD5,header"`
	ChecksumAlgorithm              *string `wire:"x-amz-sdk-checksum-algorithm,header"`
	PublicAccessBlockConfiguration *PublicAccessBlockConfiguration
	ExpectedBucketOwner            *string `wire:"x-amz-expected-bucket-owner,header"`
}

// QueueConfiguration is the structure of that name in the model.
type QueueConfiguration struct {
	Id       *string
	QueueArn *string  `wire:"Queue"`
	Events   []string `wire:"Event"`
	Filter   *NotificationConfigurationFilter
}

// Redirect is the structure of that name in the model.
type Redirect struct {
	HostName             *string
	HttpRedirectCode     *string
	Protocol             *string
	ReplaceKeyPrefixWith *string
	ReplaceKeyWith       *string
}

// RedirectAllRequestsTo is the structure of that name in the model.
type RedirectAllRequestsTo struct {
	HostName *string
	Protocol *string
}

// ReplicaModifications is the structure of that name in the model.
type ReplicaModifications struct {
	Status *string
}

// ReplicationConfiguration is the structure of that name in the model.
type ReplicationConfiguration struct {
	Role  *string
	Rules []*ReplicationRule `wire:"Rule"`
}

// ReplicationRule is the structure of that name in the model.
type ReplicationRule struct {
	ID                        *string
	Priority                  *int64
	Prefix                    *string
	Filter                    *ReplicationRuleFilter
	Status                    *string
	SourceSelectionCriteria   *SourceSelectionCriteria
	ExistingObjectReplication *ExistingObjectReplication
	Destination               *Destination
	DeleteMarkerReplication   *DeleteMarkerReplication
}

// ReplicationRuleAndOperator is the structure of that name in the model.
type ReplicationRuleAndOperator struct {
	Prefix *string
	Tags   []*Tag `wire:"Tag"`
}

// ReplicationRuleFilter is the structure of that name in the model.
type ReplicationRuleFilter struct {
	Prefix *string
	Tag    *Tag
	And    *ReplicationRuleAndOperator
}

// ReplicationTime is the structure of that name in the model.
type ReplicationTime struct {
	Status *string
	Time   *ReplicationTimeValue
}

// ReplicationTimeValue is the structure of that name in the model.
type ReplicationTimeValue struct {
	Minutes *int64
}

// RoutingRule is the structure of that name in the model.
type RoutingRule struct {
	Condition *Condition
	Redirect  *Redirect
}

// S3KeyFilter is the structure of that name in the model.
type S3KeyFilter struct {
	FilterRules []*FilterRule `wire:"FilterRule"`
}

// ServerSideEncryptionByDefault is the structure of that name in the model.
type ServerSideEncryptionByDefault struct {
	SSEAlgorithm   *string
	KMSMasterKeyID *string
}

// ServerSideEncryptionConfiguration is the structure of that name in the model.
type ServerSideEncryptionConfiguration struct {
	Rules []*ServerSideEncryptionRule `wire:"Rule"`
}

// ServerSideEncryptionRule is the structure of that name in the model.
type ServerSideEncryptionRule struct {
	ApplyServerSideEncryptionByDefault *ServerSideEncryptionByDefault
	BucketKeyEnabled                   *bool
	BlockedEncryptionTypes             *BlockedEncryptionTypes
}

// SimplePrefix is the structure of that name in the model.
type SimplePrefix struct {
}

// SourceSelectionCriteria is the structure of that name in the model.
type SourceSelectionCriteria struct {
	SseKmsEncryptedObjects *SseKmsEncryptedObjects
	ReplicaModifications   *ReplicaModifications
}

// SseKmsEncryptedObjects is the structure of that name in the model.
type SseKmsEncryptedObjects struct {
	Status *string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// Tagging is the structure of that name in the model.
type Tagging struct {
	TagSet []*Tag
}

// TargetGrant is the structure of that name in the model.
type TargetGrant struct {
	Grantee    *Grantee
	Permission *string
}

// TargetObjectKeyFormat is the structure of that name in the model.
type TargetObjectKeyFormat struct {
	SimplePrefix      *SimplePrefix
	PartitionedPrefix *PartitionedPrefix
}

// TopicConfiguration is the structure of that name in the model.
type TopicConfiguration struct {
	Id       *string
	TopicArn *string  `wire:"Topic"`
	Events   []string `wire:"Event"`
	Filter   *NotificationConfigurationFilter
}

// Transition is the structure of that name in the model.
type Transition struct {
	Date         *time.Time
	Days         *int64
	StorageClass *string
}

// VersioningConfiguration is the structure of that name in the model.
type VersioningConfiguration struct {
	Status *string
}

// DeleteBucketResult is the answer to DeleteBucket, which says no more than that it succeeded.
type DeleteBucketResult struct{}

// DeleteBucketCorsResult is the answer to DeleteBucketCors, which says no more than that it succeeded.
type DeleteBucketCorsResult struct{}

// DeleteBucketEncryptionResult is the answer to DeleteBucketEncryption, which says no more than that it succeeded.
type DeleteBucketEncryptionResult struct{}

// DeleteBucketLifecycleResult is the answer to DeleteBucketLifecycle, which says no more than that it succeeded.
type DeleteBucketLifecycleResult struct{}

// DeleteBucketOwnershipControlsResult is the answer to DeleteBucketOwnershipControls, which says no more than that it succeeded.
type DeleteBucketOwnershipControlsResult struct{}

// DeleteBucketPolicyResult is the answer to DeleteBucketPolicy, which says no more than that it succeeded.
type DeleteBucketPolicyResult struct{}

// DeleteBucketReplicationResult is the answer to DeleteBucketReplication, which says no more than that it succeeded.
type DeleteBucketReplicationResult struct{}

// DeleteBucketTaggingResult is the answer to DeleteBucketTagging, which says no more than that it succeeded.
type DeleteBucketTaggingResult struct{}

// DeletePublicAccessBlockResult is the answer to DeletePublicAccessBlock, which says no more than that it succeeded.
type DeletePublicAccessBlockResult struct{}

// PutBucketAclResult is the answer to PutBucketAcl, which says no more than that it succeeded.
type PutBucketAclResult struct{}

// PutBucketCorsResult is the answer to PutBucketCors, which says no more than that it succeeded.
type PutBucketCorsResult struct{}

// PutBucketEncryptionResult is the answer to PutBucketEncryption, which says no more than that it succeeded.
type PutBucketEncryptionResult struct{}

// PutBucketLoggingResult is the answer to PutBucketLogging, which says no more than that it succeeded.
type PutBucketLoggingResult struct{}

// PutBucketNotificationConfigurationResult is the answer to PutBucketNotificationConfiguration, which says no more than that it succeeded.
type PutBucketNotificationConfigurationResult struct{}

// PutBucketOwnershipControlsResult is the answer to PutBucketOwnershipControls, which says no more than that it succeeded.
type PutBucketOwnershipControlsResult struct{}

// PutBucketPolicyResult is the answer to PutBucketPolicy, which says no more than that it succeeded.
type PutBucketPolicyResult struct{}

// PutBucketReplicationResult is the answer to PutBucketReplication, which says no more than that it succeeded.
type PutBucketReplicationResult struct{}

// PutBucketTaggingResult is the answer to PutBucketTagging, which says no more than that it succeeded.
type PutBucketTaggingResult struct{}

// PutBucketVersioningResult is the answer to PutBucketVersioning, which says no more than that it succeeded.
type PutBucketVersioningResult struct{}

// PutPublicAccessBlockResult is the answer to PutPublicAccessBlock, which says no more than that it succeeded.
type PutPublicAccessBlockResult struct{}
