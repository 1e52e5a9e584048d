package dispatch

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/proto/agentpb"
)

// toLabel returns a volume's label: a copy of fields of its database row, which the volume's host saves so that a
// server can rebuild the row after losing it. The label leaves out fields that change often, because each change must
// be sent to the host.
func toLabel(v *model.Volume) *agentpb.VolumeLabel {
	return &agentpb.VolumeLabel{
		Account: v.Account, Region: v.Region, Zone: v.Zone, Type: v.Type, Iops: int32(v.IOPS), ThroughputMib: int32(v.ThroughputMiB),
		Snapshot: v.SnapshotID, KmsKey: v.KMSKey, DataKey: v.DataKey,
		Instance: v.Instance, Device: v.Device, DeleteOnTermination: v.DeleteOnTermination, Attachment: v.Attachment, Hotplugged: v.Hotplugged,
		Created: toNanos(v.Created), Attached: toNanos(v.Attached), Detached: toNanos(v.Detached), Filled: toNanos(v.Filled),
		Moves: v.Moves, Ancestors: v.Ancestors, Name: v.Tags["Name"], Origin: v.Tags[model.TagOrigin], EncryptedAs: v.EncryptedAs,
		KeptFrom: v.Tags[model.TagKeptFrom], KeptAt: v.Tags[model.TagKeptAt], KeptUnused: v.Tags[model.TagKeptUnused],
		FileSystem: v.FileSystem,
	}
}

// volumeFromLabel rebuilds a volume's row from in, the description of the volume that a host has saved. in must have a
// label.
func volumeFromLabel(host string, in *agentpb.Volume) model.Volume {
	l := in.Label
	v := model.Volume{
		ID: in.Id, Owned: model.Owned{Account: l.Account, Region: l.Region}, Zone: l.Zone, Host: host,
		SizeGiB: int(in.SizeGib), Type: l.Type, IOPS: int(l.Iops), ThroughputMiB: int(l.ThroughputMib),
		ImageDigest: in.ImageDigest, SnapshotID: l.Snapshot, KMSKey: l.KmsKey, DataKey: l.DataKey, Made: in.Exists, Loading: in.Loading,
		Instance: l.Instance, Device: l.Device, DeleteOnTermination: l.DeleteOnTermination, Attachment: l.Attachment, Hotplugged: l.Hotplugged,
		Created: fromNanos(l.Created), Attached: fromNanos(l.Attached), Detached: fromNanos(l.Detached), Filled: fromNanos(l.Filled),
		Moves: l.Moves, Ancestors: l.Ancestors, EncryptedAs: l.EncryptedAs, Renames: in.Renames, FileSystem: l.FileSystem, Tags: model.Tags{},
	}
	if in.Loading && in.Snapshot != l.Snapshot {
		v.Base = in.Snapshot
	}
	if in.Restored {
		v.Restore = model.RestoreLoading
	}

	tags := model.Tags{
		"Name": l.Name, model.TagOrigin: l.Origin,
		model.TagKeptFrom: l.KeptFrom, model.TagKeptAt: l.KeptAt, model.TagKeptUnused: l.KeptUnused,
	}
	for key, value := range tags {
		if value != "" {
			v.Tags[key] = value
		}
	}
	return v
}

// toNanos converts a time to Unix nanoseconds. The zero time becomes 0.
func toNanos(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixNano()
}

// fromNanos reverses toNanos.
func fromNanos(n int64) time.Time {
	if n == 0 {
		return time.Time{}
	}
	return time.Unix(0, n).UTC()
}
