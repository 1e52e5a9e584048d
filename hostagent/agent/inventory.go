package agent

import (
	"context"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// inventory lists this host's volumes and the last boot (one run, from start to stop) of each instance. A server that
// was restored from a backup asks for the list, to learn what has happened since the backup.
func (a *Agent) inventory() (*agentpb.Inventory, error) {
	boots, err := a.executor.LastBoots()
	if err != nil {
		return nil, err
	}

	// Add the boots that the servers have assigned to those found on disk. An instance's boots are numbered by their
	// epoch. A guest that is still migrating here (From is set) has not run here, so it only raises LastEpoch, the
	// highest number seen.
	a.assignments.Each("boot/", func(i *agentpb.Item) {
		want := proto.CloneOf(i.GetBoot())
		if want.Metadata != nil {
			want.Metadata.UserData, want.Metadata.Tags = nil, nil
		}

		last := boots[want.InstanceId]
		if last == nil || (last.Epoch < want.Epoch && want.From == nil) {
			last = &agentpb.LastBoot{InstanceId: want.InstanceId, LastEpoch: last.GetLastEpoch()}
			boots[want.InstanceId] = last
		}
		last.LastEpoch = max(last.LastEpoch, want.Epoch)
		if want.From == nil && last.Epoch <= want.Epoch {
			last.Epoch, last.Assigned = want.Epoch, want
		}
	})

	out := new(agentpb.Inventory)
	for _, id := range slices.Sorted(maps.Keys(boots)) {
		if !ids.Valid(ids.Template, id) {
			boots[id].DiskDeleted = a.diskDeleted(id)
			out.Boots = append(out.Boots, boots[id])
		}
	}
	a.assignments.Each("volume/", func(i *agentpb.Item) { out.Volumes = append(out.Volumes, a.withLoadingState(i.GetVolume())) })
	return out, nil
}

// withLoadingState returns v, the servers' description of a volume. If v says that data is still being copied from the
// volume's snapshot but that has finished, it returns a corrected copy. v may be nil.
func (a *Agent) withLoadingState(v *agentpb.Volume) *agentpb.Volume {
	if !v.GetLoading() || !a.reports.volumeLoaded(v.Id) {
		return v
	}
	v = proto.CloneOf(v)
	v.Loading, v.Restored, v.Exists = false, false, true
	return v
}

// setAsideObsolete renames this host's old files of volumes that are restored from a backup. The files may be newer
// than the backup, and the next move of the volume to this host would overwrite them.
func (a *Agent) setAsideObsolete(ctx context.Context, volumes []string) error {
	if a.cfg.Images == nil || a.storageName() != "" { // on shared storage, the existing file is already the restored volume
		return nil
	}

	for _, id := range volumes {
		found, err := a.setVolumeAside(ctx, id)
		if err != nil {
			return err
		}
		if found {
			a.cfg.Log.Warn("the volume was restored from a copy; its old file was renamed to *.before-restore-*", "volume", id)
		}
	}
	return nil
}
