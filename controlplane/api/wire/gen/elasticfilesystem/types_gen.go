// Code generated from gen/models and gen/members/elasticfilesystem.txt; DO NOT EDIT.

// Package elasticfilesystem holds the generated types of Amazon Elastic File System; see package gen.
package elasticfilesystem

import "time"

// BackupPolicy is the structure of that name in the model.
type BackupPolicy struct {
	Status *string
}

// BackupPolicyDescription is the structure of that name in the model.
type BackupPolicyDescription struct {
	BackupPolicy *BackupPolicy
}

// CreateFileSystemRequest is the structure of that name in the model.
type CreateFileSystemRequest struct {
	CreationToken                *string
	PerformanceMode              *string
	Encrypted                    *bool
	KmsKeyId                     *string
	ThroughputMode               *string
	ProvisionedThroughputInMibps *float64
	AvailabilityZoneName         *string
	Backup                       *bool
	Tags                         []*Tag
}

// CreateMountTargetRequest is the structure of that name in the model.
type CreateMountTargetRequest struct {
	FileSystemId   *string
	SubnetId       *string
	IpAddress      *string
	SecurityGroups []string
}

// CreateTagsRequest is the structure of that name in the model.
type CreateTagsRequest struct {
	FileSystemId *string `wire:"FileSystemId,uri"`
	Tags         []*Tag
}

// DeleteFileSystemPolicyRequest is the structure of that name in the model.
type DeleteFileSystemPolicyRequest struct {
	FileSystemId *string `wire:"FileSystemId,uri"`
}

// DeleteFileSystemRequest is the structure of that name in the model.
type DeleteFileSystemRequest struct {
	FileSystemId *string `wire:"FileSystemId,uri"`
}

// DeleteMountTargetRequest is the structure of that name in the model.
type DeleteMountTargetRequest struct {
	MountTargetId *string `wire:"MountTargetId,uri"`
}

// DeleteTagsRequest is the structure of that name in the model.
type DeleteTagsRequest struct {
	FileSystemId *string `wire:"FileSystemId,uri"`
	TagKeys      []string
}

// DescribeBackupPolicyRequest is the structure of that name in the model.
type DescribeBackupPolicyRequest struct {
	FileSystemId *string `wire:"FileSystemId,uri"`
}

// DescribeFileSystemPolicyRequest is the structure of that name in the model.
type DescribeFileSystemPolicyRequest struct {
	FileSystemId *string `wire:"FileSystemId,uri"`
}

// DescribeFileSystemsRequest is the structure of that name in the model.
type DescribeFileSystemsRequest struct {
	MaxItems      *int64  `wire:"MaxItems,querystring"`
	Marker        *string `wire:"Marker,querystring"`
	CreationToken *string `wire:"CreationToken,querystring"`
	FileSystemId  *string `wire:"FileSystemId,querystring"`
}

// DescribeFileSystemsResponse is the structure of that name in the model.
type DescribeFileSystemsResponse struct {
	Marker      *string
	FileSystems []*FileSystemDescription
	NextMarker  *string
}

// DescribeLifecycleConfigurationRequest is the structure of that name in the model.
type DescribeLifecycleConfigurationRequest struct {
	FileSystemId *string `wire:"FileSystemId,uri"`
}

// DescribeMountTargetSecurityGroupsRequest is the structure of that name in the model.
type DescribeMountTargetSecurityGroupsRequest struct {
	MountTargetId *string `wire:"MountTargetId,uri"`
}

// DescribeMountTargetSecurityGroupsResponse is the structure of that name in the model.
type DescribeMountTargetSecurityGroupsResponse struct {
	SecurityGroups []string
}

// DescribeMountTargetsRequest is the structure of that name in the model.
type DescribeMountTargetsRequest struct {
	MaxItems      *int64  `wire:"MaxItems,querystring"`
	Marker        *string `wire:"Marker,querystring"`
	FileSystemId  *string `wire:"FileSystemId,querystring"`
	MountTargetId *string `wire:"MountTargetId,querystring"`
}

// DescribeMountTargetsResponse is the structure of that name in the model.
type DescribeMountTargetsResponse struct {
	Marker       *string
	MountTargets []*MountTargetDescription
	NextMarker   *string
}

// DescribeTagsRequest is the structure of that name in the model.
type DescribeTagsRequest struct {
	MaxItems     *int64  `wire:"MaxItems,querystring"`
	Marker       *string `wire:"Marker,querystring"`
	FileSystemId *string `wire:"FileSystemId,uri"`
}

// DescribeTagsResponse is the structure of that name in the model.
type DescribeTagsResponse struct {
	Marker     *string
	Tags       []*Tag
	NextMarker *string
}

// FileSystemDescription is the structure of that name in the model.
type FileSystemDescription struct {
	OwnerId                      *string
	CreationToken                *string
	FileSystemId                 *string
	FileSystemArn                *string
	CreationTime                 *time.Time
	LifeCycleState               *string
	Name                         *string
	NumberOfMountTargets         *int64
	SizeInBytes                  *FileSystemSize
	PerformanceMode              *string
	Encrypted                    *bool
	KmsKeyId                     *string
	ThroughputMode               *string
	ProvisionedThroughputInMibps *float64
	AvailabilityZoneName         *string
	AvailabilityZoneId           *string
	Tags                         []*Tag
	FileSystemProtection         *FileSystemProtectionDescription
}

// FileSystemPolicyDescription is the structure of that name in the model.
type FileSystemPolicyDescription struct {
	FileSystemId *string
	Policy       *string
}

// FileSystemProtectionDescription is the structure of that name in the model.
type FileSystemProtectionDescription struct {
	ReplicationOverwriteProtection *string
}

// FileSystemSize is the structure of that name in the model.
type FileSystemSize struct {
	Value           *int64
	Timestamp       *time.Time
	ValueInIA       *int64
	ValueInStandard *int64
	ValueInArchive  *int64
}

// LifecycleConfigurationDescription is the structure of that name in the model.
type LifecycleConfigurationDescription struct {
	LifecyclePolicies []*LifecyclePolicy
}

// LifecyclePolicy is the structure of that name in the model.
type LifecyclePolicy struct {
	TransitionToIA                  *string
	TransitionToPrimaryStorageClass *string
	TransitionToArchive             *string
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceId *string `wire:"ResourceId,uri"`
	MaxResults *int64  `wire:"MaxResults,querystring"`
	NextToken  *string `wire:"NextToken,querystring"`
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags      []*Tag
	NextToken *string
}

// ModifyMountTargetSecurityGroupsRequest is the structure of that name in the model.
type ModifyMountTargetSecurityGroupsRequest struct {
	MountTargetId  *string `wire:"MountTargetId,uri"`
	SecurityGroups []string
}

// MountTargetDescription is the structure of that name in the model.
type MountTargetDescription struct {
	OwnerId              *string
	MountTargetId        *string
	FileSystemId         *string
	SubnetId             *string
	LifeCycleState       *string
	IpAddress            *string
	Ipv6Address          *string
	NetworkInterfaceId   *string
	AvailabilityZoneId   *string
	AvailabilityZoneName *string
	VpcId                *string
}

// PutBackupPolicyRequest is the structure of that name in the model.
type PutBackupPolicyRequest struct {
	FileSystemId *string `wire:"FileSystemId,uri"`
	BackupPolicy *BackupPolicy
}

// PutFileSystemPolicyRequest is the structure of that name in the model.
type PutFileSystemPolicyRequest struct {
	FileSystemId                   *string `wire:"FileSystemId,uri"`
	Policy                         *string
	BypassPolicyLockoutSafetyCheck *bool
}

// PutLifecycleConfigurationRequest is the structure of that name in the model.
type PutLifecycleConfigurationRequest struct {
	FileSystemId      *string `wire:"FileSystemId,uri"`
	LifecyclePolicies []*LifecyclePolicy
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceId *string `wire:"ResourceId,uri"`
	Tags       []*Tag
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceId *string  `wire:"ResourceId,uri"`
	TagKeys    []string `wire:"tagKeys,querystring"`
}

// UpdateFileSystemProtectionRequest is the structure of that name in the model.
type UpdateFileSystemProtectionRequest struct {
	FileSystemId                   *string `wire:"FileSystemId,uri"`
	ReplicationOverwriteProtection *string
}

// UpdateFileSystemRequest is the structure of that name in the model.
type UpdateFileSystemRequest struct {
	FileSystemId                 *string `wire:"FileSystemId,uri"`
	ThroughputMode               *string
	ProvisionedThroughputInMibps *float64
}

// CreateTagsResult is the answer to CreateTags, which says no more than that it succeeded.
type CreateTagsResult struct{}

// DeleteFileSystemResult is the answer to DeleteFileSystem, which says no more than that it succeeded.
type DeleteFileSystemResult struct{}

// DeleteFileSystemPolicyResult is the answer to DeleteFileSystemPolicy, which says no more than that it succeeded.
type DeleteFileSystemPolicyResult struct{}

// DeleteMountTargetResult is the answer to DeleteMountTarget, which says no more than that it succeeded.
type DeleteMountTargetResult struct{}

// DeleteTagsResult is the answer to DeleteTags, which says no more than that it succeeded.
type DeleteTagsResult struct{}

// ModifyMountTargetSecurityGroupsResult is the answer to ModifyMountTargetSecurityGroups, which says no more than that it succeeded.
type ModifyMountTargetSecurityGroupsResult struct{}

// TagResourceResult is the answer to TagResource, which says no more than that it succeeded.
type TagResourceResult struct{}

// UntagResourceResult is the answer to UntagResource, which says no more than that it succeeded.
type UntagResourceResult struct{}
