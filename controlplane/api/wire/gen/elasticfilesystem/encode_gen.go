// Code generated from gen/models and gen/members/elasticfilesystem.txt; DO NOT EDIT.

package elasticfilesystem

import "github.com/micacloud/mica/controlplane/api/wire/document"

// AppendDocument implements document.Appender.
func (v *BackupPolicy) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BackupPolicyDescription) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BackupPolicy != nil {
			w.Name("BackupPolicy")
			v.BackupPolicy.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeFileSystemsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Marker != nil {
			w.Name("Marker")
			w.String(*v.Marker)
		}
		if v.FileSystems != nil {
			w.Name("FileSystems")
			w.List()
			for _, e := range v.FileSystems {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextMarker != nil {
			w.Name("NextMarker")
			w.String(*v.NextMarker)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeMountTargetSecurityGroupsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SecurityGroups != nil {
			w.Name("SecurityGroups")
			w.List()
			for _, e := range v.SecurityGroups {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeMountTargetsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Marker != nil {
			w.Name("Marker")
			w.String(*v.Marker)
		}
		if v.MountTargets != nil {
			w.Name("MountTargets")
			w.List()
			for _, e := range v.MountTargets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextMarker != nil {
			w.Name("NextMarker")
			w.String(*v.NextMarker)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeTagsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Marker != nil {
			w.Name("Marker")
			w.String(*v.Marker)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextMarker != nil {
			w.Name("NextMarker")
			w.String(*v.NextMarker)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FileSystemDescription) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OwnerId != nil {
			w.Name("OwnerId")
			w.String(*v.OwnerId)
		}
		if v.CreationToken != nil {
			w.Name("CreationToken")
			w.String(*v.CreationToken)
		}
		if v.FileSystemId != nil {
			w.Name("FileSystemId")
			w.String(*v.FileSystemId)
		}
		if v.FileSystemArn != nil {
			w.Name("FileSystemArn")
			w.String(*v.FileSystemArn)
		}
		if v.CreationTime != nil {
			w.Name("CreationTime")
			w.Time(*v.CreationTime)
		}
		if v.LifeCycleState != nil {
			w.Name("LifeCycleState")
			w.String(*v.LifeCycleState)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.NumberOfMountTargets != nil {
			w.Name("NumberOfMountTargets")
			w.Int(*v.NumberOfMountTargets)
		}
		if v.SizeInBytes != nil {
			w.Name("SizeInBytes")
			v.SizeInBytes.AppendDocument(w)
		}
		if v.PerformanceMode != nil {
			w.Name("PerformanceMode")
			w.String(*v.PerformanceMode)
		}
		if v.Encrypted != nil {
			w.Name("Encrypted")
			w.Bool(*v.Encrypted)
		}
		if v.KmsKeyId != nil {
			w.Name("KmsKeyId")
			w.String(*v.KmsKeyId)
		}
		if v.ThroughputMode != nil {
			w.Name("ThroughputMode")
			w.String(*v.ThroughputMode)
		}
		if v.ProvisionedThroughputInMibps != nil {
			w.Name("ProvisionedThroughputInMibps")
			w.Float(*v.ProvisionedThroughputInMibps)
		}
		if v.AvailabilityZoneName != nil {
			w.Name("AvailabilityZoneName")
			w.String(*v.AvailabilityZoneName)
		}
		if v.AvailabilityZoneId != nil {
			w.Name("AvailabilityZoneId")
			w.String(*v.AvailabilityZoneId)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.FileSystemProtection != nil {
			w.Name("FileSystemProtection")
			v.FileSystemProtection.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FileSystemPolicyDescription) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.FileSystemId != nil {
			w.Name("FileSystemId")
			w.String(*v.FileSystemId)
		}
		if v.Policy != nil {
			w.Name("Policy")
			w.String(*v.Policy)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FileSystemProtectionDescription) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ReplicationOverwriteProtection != nil {
			w.Name("ReplicationOverwriteProtection")
			w.String(*v.ReplicationOverwriteProtection)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *FileSystemSize) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Value != nil {
			w.Name("Value")
			w.Int(*v.Value)
		}
		if v.Timestamp != nil {
			w.Name("Timestamp")
			w.Time(*v.Timestamp)
		}
		if v.ValueInIA != nil {
			w.Name("ValueInIA")
			w.Int(*v.ValueInIA)
		}
		if v.ValueInStandard != nil {
			w.Name("ValueInStandard")
			w.Int(*v.ValueInStandard)
		}
		if v.ValueInArchive != nil {
			w.Name("ValueInArchive")
			w.Int(*v.ValueInArchive)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LifecycleConfigurationDescription) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.LifecyclePolicies != nil {
			w.Name("LifecyclePolicies")
			w.List()
			for _, e := range v.LifecyclePolicies {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LifecyclePolicy) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TransitionToIA != nil {
			w.Name("TransitionToIA")
			w.String(*v.TransitionToIA)
		}
		if v.TransitionToPrimaryStorageClass != nil {
			w.Name("TransitionToPrimaryStorageClass")
			w.String(*v.TransitionToPrimaryStorageClass)
		}
		if v.TransitionToArchive != nil {
			w.Name("TransitionToArchive")
			w.String(*v.TransitionToArchive)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MountTargetDescription) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OwnerId != nil {
			w.Name("OwnerId")
			w.String(*v.OwnerId)
		}
		if v.MountTargetId != nil {
			w.Name("MountTargetId")
			w.String(*v.MountTargetId)
		}
		if v.FileSystemId != nil {
			w.Name("FileSystemId")
			w.String(*v.FileSystemId)
		}
		if v.SubnetId != nil {
			w.Name("SubnetId")
			w.String(*v.SubnetId)
		}
		if v.LifeCycleState != nil {
			w.Name("LifeCycleState")
			w.String(*v.LifeCycleState)
		}
		if v.IpAddress != nil {
			w.Name("IpAddress")
			w.String(*v.IpAddress)
		}
		if v.Ipv6Address != nil {
			w.Name("Ipv6Address")
			w.String(*v.Ipv6Address)
		}
		if v.NetworkInterfaceId != nil {
			w.Name("NetworkInterfaceId")
			w.String(*v.NetworkInterfaceId)
		}
		if v.AvailabilityZoneId != nil {
			w.Name("AvailabilityZoneId")
			w.String(*v.AvailabilityZoneId)
		}
		if v.AvailabilityZoneName != nil {
			w.Name("AvailabilityZoneName")
			w.String(*v.AvailabilityZoneName)
		}
		if v.VpcId != nil {
			w.Name("VpcId")
			w.String(*v.VpcId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateTagsResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteFileSystemResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteFileSystemPolicyResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteMountTargetResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteTagsResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ModifyMountTargetSecurityGroupsResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}
