package conformance

import "maps"

// foreignSnapshot is the part of Foreign for the sharing and retention of snapshots.
var foreignSnapshot = map[string][]string{
	"ModifySnapshotAttribute":   {"InvalidSnapshot.NotFound SnapshotId={private-snap}&Attribute=createVolumePermission&OperationType=add&UserId.1={own:account}"},
	"DescribeSnapshotAttribute": {"InvalidSnapshot.NotFound SnapshotId={private-snap}&Attribute=createVolumePermission"},
	"ResetSnapshotAttribute":    {"InvalidSnapshot.NotFound SnapshotId={private-snap}&Attribute=createVolumePermission"},

	"EnableSnapshotBlockPublicAccess": {}, "DisableSnapshotBlockPublicAccess": {}, "GetSnapshotBlockPublicAccessState": {},

	"LockSnapshot":            {"InvalidSnapshot.NotFound SnapshotId={private-snap}&LockMode=governance&LockDuration=1"},
	"UnlockSnapshot":          {"InvalidSnapshot.NotFound SnapshotId={private-snap}"},
	"DescribeLockedSnapshots": {"InvalidSnapshot.NotFound SnapshotId.1={private-snap}", "OK Filter.1.Name=lock-state&Filter.1.Value.1=governance"},

	"ModifySnapshotTier":         {"InvalidSnapshot.NotFound SnapshotId={private-snap}&StorageTier=archive"},
	"RestoreSnapshotTier":        {"InvalidSnapshot.NotFound SnapshotId={private-snap}&PermanentRestore=true"},
	"DescribeSnapshotTierStatus": {"OK Filter.1.Name=snapshot-id&Filter.1.Value.1={private-snap}"},

	"EnableFastSnapshotRestores":   {"InvalidSnapshot.NotFound SourceSnapshotId.1={private-snap}&AvailabilityZone.1=eu-central-1a"},
	"DisableFastSnapshotRestores":  {"InvalidSnapshot.NotFound SourceSnapshotId.1={private-snap}&AvailabilityZone.1=eu-central-1a"},
	"DescribeFastSnapshotRestores": {"OK Filter.1.Name=snapshot-id&Filter.1.Value.1={private-snap}"},

	"ListSnapshotsInRecycleBin":     {"InvalidSnapshot.NotFound SnapshotId.1={private-snap}"},
	"RestoreSnapshotFromRecycleBin": {"InvalidSnapshot.NotFound SnapshotId={private-snap}"},
	"ListVolumesInRecycleBin":       {"InvalidVolume.NotFound VolumeId.1={vol}"},
	"RestoreVolumeFromRecycleBin":   {"InvalidVolume.NotFound VolumeId={vol}"},
	"ListImagesInRecycleBin":        {"InvalidAMIID.NotFound ImageId.1={ami}"},
	"RestoreImageFromRecycleBin":    {"InvalidAMIID.NotFound ImageId={ami}"},
}

func init() { maps.Copy(Foreign, foreignSnapshot) }
