package conformance

import "maps"

// foreignVolume is the part of Foreign on volumes.
var foreignVolume = map[string][]string{
	"CreateVolume":                   {"InvalidSnapshot.NotFound AvailabilityZone=eu-central-1a&SnapshotId={private-snap}"},
	"DeleteVolume":                   {"InvalidVolume.NotFound VolumeId={vol}"},
	"AttachVolume":                   {"InvalidVolume.NotFound VolumeId={vol}&InstanceId={own:i}&Device=/dev/sdf", "InvalidInstanceID.NotFound VolumeId={own:vol}&InstanceId={i}&Device=/dev/sdf"},
	"DetachVolume":                   {"InvalidVolume.NotFound VolumeId={vol}"},
	"ModifyVolume":                   {"InvalidVolume.NotFound VolumeId={vol}&Size=100"},
	"DescribeVolumesModifications":   {"InvalidVolume.NotFound VolumeId.1={vol}", "OK Filter.1.Name=volume-id&Filter.1.Value.1={vol}"},
	"CreateReplaceRootVolumeTask":    {"InvalidInstanceID.NotFound InstanceId={i}"},
	"DescribeReplaceRootVolumeTasks": {"OK Filter.1.Name=instance-id&Filter.1.Value.1={i}"},
	"DescribeVolumeStatus":           {"InvalidVolume.NotFound VolumeId.1={vol}", "OK Filter.1.Name=volume-status.status&Filter.1.Value.1=ok"},
	"DescribeVolumeAttribute":        {"InvalidVolume.NotFound VolumeId={vol}&Attribute=autoEnableIO"},
	"ModifyVolumeAttribute":          {"InvalidVolume.NotFound VolumeId={vol}&AutoEnableIO.Value=true"},
	"EnableVolumeIO":                 {"InvalidVolume.NotFound VolumeId={vol}"},
}

func init() { maps.Copy(Foreign, foreignVolume) }
