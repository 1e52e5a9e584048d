// Code generated from gen/models and gen/members/elasticfilesystem.txt; DO NOT EDIT.

package elasticfilesystem

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *BackupPolicy) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Status":
			v.Status = d.Enum(k, valuesStatus, "ENABLING", "DISABLING")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Status != nil, n, "Status")
}

// DecodeQuery implements query.Decodable.
func (v *CreateFileSystemRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CreationToken":
			v.CreationToken = d.Text(k)
			d.Length(k, v.CreationToken, 1, 64)
		case "PerformanceMode":
			v.PerformanceMode = d.Enum(k, valuesPerformanceMode)
		case "Encrypted":
			v.Encrypted = d.Bool(k)
		case "KmsKeyId":
			v.KmsKeyId = d.Text(k)
			d.Length(k, v.KmsKeyId, 0, 2048)
		case "ThroughputMode":
			v.ThroughputMode = d.Enum(k, valuesThroughputMode)
		case "ProvisionedThroughputInMibps":
			v.ProvisionedThroughputInMibps = d.Float(k)
		case "AvailabilityZoneName":
			v.AvailabilityZoneName = d.Text(k)
			d.Length(k, v.AvailabilityZoneName, 1, 64)
		case "Backup":
			v.Backup = d.Bool(k)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CreationToken != nil, n, "CreationToken")
}

// DecodeQuery implements query.Decodable.
func (v *CreateMountTargetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		case "SubnetId":
			v.SubnetId = d.Text(k)
			d.Length(k, v.SubnetId, 15, 47)
		case "IpAddress":
			v.IpAddress = d.Text(k)
			d.Length(k, v.IpAddress, 7, 15)
		case "Ipv6Address":
			d.Refuse(k)
		case "IpAddressType":
			d.Default(k, "IPV4_ONLY")
		case "SecurityGroups":
			v.SecurityGroups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroups = append(v.SecurityGroups, *e)
				}
			}
			d.Count(k, len(v.SecurityGroups), 0, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
	d.Require(v.SubnetId != nil, n, "SubnetId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteFileSystemPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteFileSystemRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteMountTargetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MountTargetId":
			v.MountTargetId = d.Text(k)
			d.Length(k, v.MountTargetId, 13, 45)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.MountTargetId != nil, n, "MountTargetId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
	d.Require(v.TagKeys != nil, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeBackupPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeFileSystemPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeFileSystemsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 9223372036854775807)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 128)
		case "CreationToken":
			v.CreationToken = d.Text(k)
			d.Length(k, v.CreationToken, 1, 64)
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeLifecycleConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMountTargetSecurityGroupsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MountTargetId":
			v.MountTargetId = d.Text(k)
			d.Length(k, v.MountTargetId, 13, 45)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.MountTargetId != nil, n, "MountTargetId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeMountTargetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 9223372036854775807)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 128)
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		case "MountTargetId":
			v.MountTargetId = d.Text(k)
			d.Length(k, v.MountTargetId, 13, 45)
		case "AccessPointId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 9223372036854775807)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 128)
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
}

// DecodeQuery implements query.Decodable.
func (v *LifecyclePolicy) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TransitionToIA":
			v.TransitionToIA = d.Enum(k, valuesTransitionToIARules)
		case "TransitionToPrimaryStorageClass":
			v.TransitionToPrimaryStorageClass = d.Enum(k, valuesTransitionToPrimaryStorageClassRules)
		case "TransitionToArchive":
			v.TransitionToArchive = d.Enum(k, valuesTransitionToArchiveRules)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 0, 128)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 9223372036854775807)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceId != nil, n, "ResourceId")
}

// DecodeQuery implements query.Decodable.
func (v *ModifyMountTargetSecurityGroupsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MountTargetId":
			v.MountTargetId = d.Text(k)
			d.Length(k, v.MountTargetId, 13, 45)
		case "SecurityGroups":
			v.SecurityGroups = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.SecurityGroups = append(v.SecurityGroups, *e)
				}
			}
			d.Count(k, len(v.SecurityGroups), 0, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.MountTargetId != nil, n, "MountTargetId")
}

// DecodeQuery implements query.Decodable.
func (v *PutBackupPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		case "BackupPolicy":
			if e := new(BackupPolicy); d.Given(e, k) {
				v.BackupPolicy = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
	d.Require(v.BackupPolicy != nil, n, "BackupPolicy")
}

// DecodeQuery implements query.Decodable.
func (v *PutFileSystemPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		case "Policy":
			v.Policy = d.Text(k)
			d.Length(k, v.Policy, 1, 20000)
		case "BypassPolicyLockoutSafetyCheck":
			v.BypassPolicyLockoutSafetyCheck = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
	d.Require(v.Policy != nil, n, "Policy")
}

// DecodeQuery implements query.Decodable.
func (v *PutLifecycleConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		case "LifecyclePolicies":
			v.LifecyclePolicies = []*LifecyclePolicy{}
			for k := range d.Items(k, "") {
				e := new(LifecyclePolicy)
				e.DecodeQuery(d, k)
				v.LifecyclePolicies = append(v.LifecyclePolicies, e)
			}
			d.Count(k, len(v.LifecyclePolicies), 0, 3)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
	d.Require(v.LifecyclePolicies != nil, n, "LifecyclePolicies")
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 0, 128)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceId != nil, n, "ResourceId")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 0, 128)
		case "tagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceId != nil, n, "ResourceId")
	d.Require(v.TagKeys != nil, n, "tagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateFileSystemProtectionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		case "ReplicationOverwriteProtection":
			v.ReplicationOverwriteProtection = d.Enum(k, valuesReplicationOverwriteProtection, "REPLICATING")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateFileSystemRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FileSystemId":
			v.FileSystemId = d.Text(k)
			d.Length(k, v.FileSystemId, 0, 128)
		case "ThroughputMode":
			v.ThroughputMode = d.Enum(k, valuesThroughputMode)
		case "ProvisionedThroughputInMibps":
			v.ProvisionedThroughputInMibps = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.FileSystemId != nil, n, "FileSystemId")
}

var valuesPerformanceMode = []string{"generalPurpose", "maxIO"}

var valuesReplicationOverwriteProtection = []string{"ENABLED", "DISABLED"}

var valuesStatus = []string{"ENABLED", "DISABLED"}

var valuesThroughputMode = []string{"bursting", "provisioned", "elastic"}

var valuesTransitionToArchiveRules = []string{"AFTER_1_DAY", "AFTER_7_DAYS", "AFTER_14_DAYS", "AFTER_30_DAYS", "AFTER_60_DAYS", "AFTER_90_DAYS", "AFTER_180_DAYS", "AFTER_270_DAYS", "AFTER_365_DAYS"}

var valuesTransitionToIARules = []string{"AFTER_7_DAYS", "AFTER_14_DAYS", "AFTER_30_DAYS", "AFTER_60_DAYS", "AFTER_90_DAYS", "AFTER_1_DAY", "AFTER_180_DAYS", "AFTER_270_DAYS", "AFTER_365_DAYS"}

var valuesTransitionToPrimaryStorageClassRules = []string{"AFTER_1_ACCESS"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateFileSystemRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateFileSystemRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateFileSystemRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateMountTargetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateMountTargetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateTagsRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteFileSystemPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteFileSystemPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteFileSystemRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteFileSystemRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteMountTargetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteMountTargetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *DeleteTagsRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeBackupPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeBackupPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeFileSystemPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeFileSystemPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeFileSystemsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeFileSystemsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeLifecycleConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeLifecycleConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMountTargetSecurityGroupsRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMountTargetSecurityGroupsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeMountTargetsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeMountTargetsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ModifyMountTargetSecurityGroupsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ModifyMountTargetSecurityGroupsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBackupPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBackupPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutFileSystemPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutFileSystemPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutLifecycleConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutLifecycleConfigurationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateFileSystemProtectionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateFileSystemProtectionRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateFileSystemRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateFileSystemRequest) Idempotency() (token *string, has bool) { return nil, false }
