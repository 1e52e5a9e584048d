// Code generated from gen/models and gen/members/elasticfilesystem.txt; DO NOT EDIT.

package elasticfilesystem

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon Elastic File System.
var Service = &protocol.Service{
	Name: "elasticfilesystem", Signs: "elasticfilesystem", Policy: "elasticfilesystem", Protocols: []protocol.Protocol{protocol.RESTJSON},
	Version: "2015-02-01", Namespace: "", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "BadRequest",
	Instead: "Access points need TLS mounts, so mount a subdirectory instead. To replicate a file system, give it the tag mica:replicate.",
	StoresOnly: map[string]string{
		"UpdateFileSystem":           "throughput is neither limited nor reserved",
		"UpdateFileSystemProtection": "no file system can be the destination of a replication",
		"PutLifecycleConfiguration":  "there is one storage class",
		"PutBackupPolicy":            "the operator's backups include every file system",
	},
	Empty: map[string]*protocol.EmptyList{
		"DescribeAccessPoints":              {Members: "MaxResults NextToken AccessPointId FileSystemId", Names: "AccessPointId", NotFound: "AccessPointNotFound", Lists: "AccessPoints"},
		"DescribeReplicationConfigurations": {Members: "FileSystemId NextToken MaxResults", Names: "FileSystemId", NotFound: "ReplicationNotFound", Lists: "Replications"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResult)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResult)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
		{Action: "CreateTags", Request: (*CreateTagsRequest)(nil), Response: (*CreateTagsResult)(nil)},
		{Action: "DeleteTags", Request: (*DeleteTagsRequest)(nil), Response: (*DeleteTagsResult)(nil)},
		{Action: "DescribeTags", Request: (*DescribeTagsRequest)(nil), Response: (*DescribeTagsResponse)(nil)},
	},
	Routes: []protocol.Route{
		{Action: "CreateAccessPoint", Method: "POST", Path: "/2015-02-01/access-points", Status: 200},
		{Action: "CreateFileSystem", Method: "POST", Path: "/2015-02-01/file-systems", Status: 201},
		{Action: "CreateMountTarget", Method: "POST", Path: "/2015-02-01/mount-targets", Status: 200},
		{Action: "CreateReplicationConfiguration", Method: "POST", Path: "/2015-02-01/file-systems/{SourceFileSystemId}/replication-configuration", Status: 200},
		{Action: "CreateTags", Method: "POST", Path: "/2015-02-01/create-tags/{FileSystemId}", Status: 204},
		{Action: "DeleteAccessPoint", Method: "DELETE", Path: "/2015-02-01/access-points/{AccessPointId}", Status: 204},
		{Action: "DeleteFileSystem", Method: "DELETE", Path: "/2015-02-01/file-systems/{FileSystemId}", Status: 204},
		{Action: "DeleteFileSystemPolicy", Method: "DELETE", Path: "/2015-02-01/file-systems/{FileSystemId}/policy", Status: 200},
		{Action: "DeleteMountTarget", Method: "DELETE", Path: "/2015-02-01/mount-targets/{MountTargetId}", Status: 204},
		{Action: "DeleteReplicationConfiguration", Method: "DELETE", Path: "/2015-02-01/file-systems/{SourceFileSystemId}/replication-configuration", Status: 204},
		{Action: "DeleteTags", Method: "POST", Path: "/2015-02-01/delete-tags/{FileSystemId}", Status: 204},
		{Action: "DescribeAccessPoints", Method: "GET", Path: "/2015-02-01/access-points", Status: 200},
		{Action: "DescribeAccountPreferences", Method: "GET", Path: "/2015-02-01/account-preferences", Status: 200},
		{Action: "DescribeBackupPolicy", Method: "GET", Path: "/2015-02-01/file-systems/{FileSystemId}/backup-policy", Status: 200},
		{Action: "DescribeFileSystemPolicy", Method: "GET", Path: "/2015-02-01/file-systems/{FileSystemId}/policy", Status: 200},
		{Action: "DescribeFileSystems", Method: "GET", Path: "/2015-02-01/file-systems", Status: 200},
		{Action: "DescribeLifecycleConfiguration", Method: "GET", Path: "/2015-02-01/file-systems/{FileSystemId}/lifecycle-configuration", Status: 200},
		{Action: "DescribeMountTargetSecurityGroups", Method: "GET", Path: "/2015-02-01/mount-targets/{MountTargetId}/security-groups", Status: 200},
		{Action: "DescribeMountTargets", Method: "GET", Path: "/2015-02-01/mount-targets", Status: 200},
		{Action: "DescribeReplicationConfigurations", Method: "GET", Path: "/2015-02-01/file-systems/replication-configurations", Status: 200},
		{Action: "DescribeTags", Method: "GET", Path: "/2015-02-01/tags/{FileSystemId}/", Status: 200},
		{Action: "ListTagsForResource", Method: "GET", Path: "/2015-02-01/resource-tags/{ResourceId}", Status: 200},
		{Action: "ModifyMountTargetSecurityGroups", Method: "PUT", Path: "/2015-02-01/mount-targets/{MountTargetId}/security-groups", Status: 204},
		{Action: "PutAccountPreferences", Method: "PUT", Path: "/2015-02-01/account-preferences", Status: 200},
		{Action: "PutBackupPolicy", Method: "PUT", Path: "/2015-02-01/file-systems/{FileSystemId}/backup-policy", Status: 200},
		{Action: "PutFileSystemPolicy", Method: "PUT", Path: "/2015-02-01/file-systems/{FileSystemId}/policy", Status: 200},
		{Action: "PutLifecycleConfiguration", Method: "PUT", Path: "/2015-02-01/file-systems/{FileSystemId}/lifecycle-configuration", Status: 200},
		{Action: "TagResource", Method: "POST", Path: "/2015-02-01/resource-tags/{ResourceId}", Status: 200},
		{Action: "UntagResource", Method: "DELETE", Path: "/2015-02-01/resource-tags/{ResourceId}", Status: 200},
		{Action: "UpdateFileSystem", Method: "PUT", Path: "/2015-02-01/file-systems/{FileSystemId}", Status: 202},
		{Action: "UpdateFileSystemProtection", Method: "PUT", Path: "/2015-02-01/file-systems/{FileSystemId}/protection", Status: 200},
	},
}

// The methods Operation implement client.Request.

func (*CreateFileSystemRequest) Operation() (*protocol.Service, string, *FileSystemDescription) {
	return Service, "CreateFileSystem", new(FileSystemDescription)
}
func (*DescribeFileSystemsRequest) Operation() (*protocol.Service, string, *DescribeFileSystemsResponse) {
	return Service, "DescribeFileSystems", new(DescribeFileSystemsResponse)
}
func (*UpdateFileSystemRequest) Operation() (*protocol.Service, string, *FileSystemDescription) {
	return Service, "UpdateFileSystem", new(FileSystemDescription)
}
func (*UpdateFileSystemProtectionRequest) Operation() (*protocol.Service, string, *FileSystemProtectionDescription) {
	return Service, "UpdateFileSystemProtection", new(FileSystemProtectionDescription)
}
func (*DeleteFileSystemRequest) Operation() (*protocol.Service, string, *DeleteFileSystemResult) {
	return Service, "DeleteFileSystem", new(DeleteFileSystemResult)
}
func (*CreateMountTargetRequest) Operation() (*protocol.Service, string, *MountTargetDescription) {
	return Service, "CreateMountTarget", new(MountTargetDescription)
}
func (*DescribeMountTargetsRequest) Operation() (*protocol.Service, string, *DescribeMountTargetsResponse) {
	return Service, "DescribeMountTargets", new(DescribeMountTargetsResponse)
}
func (*DeleteMountTargetRequest) Operation() (*protocol.Service, string, *DeleteMountTargetResult) {
	return Service, "DeleteMountTarget", new(DeleteMountTargetResult)
}
func (*DescribeMountTargetSecurityGroupsRequest) Operation() (*protocol.Service, string, *DescribeMountTargetSecurityGroupsResponse) {
	return Service, "DescribeMountTargetSecurityGroups", new(DescribeMountTargetSecurityGroupsResponse)
}
func (*ModifyMountTargetSecurityGroupsRequest) Operation() (*protocol.Service, string, *ModifyMountTargetSecurityGroupsResult) {
	return Service, "ModifyMountTargetSecurityGroups", new(ModifyMountTargetSecurityGroupsResult)
}
func (*PutFileSystemPolicyRequest) Operation() (*protocol.Service, string, *FileSystemPolicyDescription) {
	return Service, "PutFileSystemPolicy", new(FileSystemPolicyDescription)
}
func (*DescribeFileSystemPolicyRequest) Operation() (*protocol.Service, string, *FileSystemPolicyDescription) {
	return Service, "DescribeFileSystemPolicy", new(FileSystemPolicyDescription)
}
func (*DeleteFileSystemPolicyRequest) Operation() (*protocol.Service, string, *DeleteFileSystemPolicyResult) {
	return Service, "DeleteFileSystemPolicy", new(DeleteFileSystemPolicyResult)
}
func (*PutBackupPolicyRequest) Operation() (*protocol.Service, string, *BackupPolicyDescription) {
	return Service, "PutBackupPolicy", new(BackupPolicyDescription)
}
func (*DescribeBackupPolicyRequest) Operation() (*protocol.Service, string, *BackupPolicyDescription) {
	return Service, "DescribeBackupPolicy", new(BackupPolicyDescription)
}
func (*PutLifecycleConfigurationRequest) Operation() (*protocol.Service, string, *LifecycleConfigurationDescription) {
	return Service, "PutLifecycleConfiguration", new(LifecycleConfigurationDescription)
}
func (*DescribeLifecycleConfigurationRequest) Operation() (*protocol.Service, string, *LifecycleConfigurationDescription) {
	return Service, "DescribeLifecycleConfiguration", new(LifecycleConfigurationDescription)
}
func (*TagResourceRequest) Operation() (*protocol.Service, string, *TagResourceResult) {
	return Service, "TagResource", new(TagResourceResult)
}
func (*UntagResourceRequest) Operation() (*protocol.Service, string, *UntagResourceResult) {
	return Service, "UntagResource", new(UntagResourceResult)
}
func (*ListTagsForResourceRequest) Operation() (*protocol.Service, string, *ListTagsForResourceResponse) {
	return Service, "ListTagsForResource", new(ListTagsForResourceResponse)
}
func (*CreateTagsRequest) Operation() (*protocol.Service, string, *CreateTagsResult) {
	return Service, "CreateTags", new(CreateTagsResult)
}
func (*DeleteTagsRequest) Operation() (*protocol.Service, string, *DeleteTagsResult) {
	return Service, "DeleteTags", new(DeleteTagsResult)
}
func (*DescribeTagsRequest) Operation() (*protocol.Service, string, *DescribeTagsResponse) {
	return Service, "DescribeTags", new(DescribeTagsResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"CreateAccessPoint",
	"CreateFileSystem",
	"CreateMountTarget",
	"CreateReplicationConfiguration",
	"CreateTags",
	"DeleteAccessPoint",
	"DeleteFileSystem",
	"DeleteFileSystemPolicy",
	"DeleteMountTarget",
	"DeleteReplicationConfiguration",
	"DeleteTags",
	"DescribeAccessPoints",
	"DescribeAccountPreferences",
	"DescribeBackupPolicy",
	"DescribeFileSystemPolicy",
	"DescribeFileSystems",
	"DescribeLifecycleConfiguration",
	"DescribeMountTargetSecurityGroups",
	"DescribeMountTargets",
	"DescribeReplicationConfigurations",
	"DescribeTags",
	"ListTagsForResource",
	"ModifyMountTargetSecurityGroups",
	"PutAccountPreferences",
	"PutBackupPolicy",
	"PutFileSystemPolicy",
	"PutLifecycleConfiguration",
	"TagResource",
	"UntagResource",
	"UpdateFileSystem",
	"UpdateFileSystemProtection",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateFileSystem",
	"DescribeFileSystems",
	"UpdateFileSystem",
	"UpdateFileSystemProtection",
	"DeleteFileSystem",
	"CreateMountTarget",
	"DescribeMountTargets",
	"DeleteMountTarget",
	"DescribeMountTargetSecurityGroups",
	"ModifyMountTargetSecurityGroups",
	"PutFileSystemPolicy",
	"DescribeFileSystemPolicy",
	"DeleteFileSystemPolicy",
	"PutBackupPolicy",
	"DescribeBackupPolicy",
	"PutLifecycleConfiguration",
	"DescribeLifecycleConfiguration",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
	"CreateTags",
	"DeleteTags",
	"DescribeTags",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateFileSystem":                  "{\"CreationToken\":\"x\"}",
	"DescribeFileSystems":               "{}",
	"UpdateFileSystem":                  "{\"FileSystemId\":\"x\"}",
	"UpdateFileSystemProtection":        "{\"FileSystemId\":\"x\"}",
	"DeleteFileSystem":                  "{\"FileSystemId\":\"x\"}",
	"CreateMountTarget":                 "{\"FileSystemId\":\"x\",\"SubnetId\":\"xxxxxxxxxxxxxxx\"}",
	"DescribeMountTargets":              "{}",
	"DeleteMountTarget":                 "{\"MountTargetId\":\"xxxxxxxxxxxxx\"}",
	"DescribeMountTargetSecurityGroups": "{\"MountTargetId\":\"xxxxxxxxxxxxx\"}",
	"ModifyMountTargetSecurityGroups":   "{\"MountTargetId\":\"xxxxxxxxxxxxx\"}",
	"PutFileSystemPolicy":               "{\"FileSystemId\":\"x\",\"Policy\":\"x\"}",
	"DescribeFileSystemPolicy":          "{\"FileSystemId\":\"x\"}",
	"DeleteFileSystemPolicy":            "{\"FileSystemId\":\"x\"}",
	"PutBackupPolicy":                   "{\"BackupPolicy\":{\"Status\":\"ENABLED\"},\"FileSystemId\":\"x\"}",
	"DescribeBackupPolicy":              "{\"FileSystemId\":\"x\"}",
	"PutLifecycleConfiguration":         "{\"FileSystemId\":\"x\",\"LifecyclePolicies\":[{}]}",
	"DescribeLifecycleConfiguration":    "{\"FileSystemId\":\"x\"}",
	"TagResource":                       "{\"ResourceId\":\"x\",\"Tags\":[{\"Key\":\"x\",\"Value\":\"x\"}]}",
	"UntagResource":                     "{\"ResourceId\":\"x\",\"tagKeys\":[\"x\"]}",
	"ListTagsForResource":               "{\"ResourceId\":\"x\"}",
	"CreateTags":                        "{\"FileSystemId\":\"x\",\"Tags\":[{\"Key\":\"x\",\"Value\":\"x\"}]}",
	"DeleteTags":                        "{\"FileSystemId\":\"x\",\"TagKeys\":[\"x\"]}",
	"DescribeTags":                      "{\"FileSystemId\":\"x\"}",
}
