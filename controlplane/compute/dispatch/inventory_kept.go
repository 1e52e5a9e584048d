package dispatch

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// When a volume fails over to another host, its old file stays behind. The cluster's database records that file as a
// new volume, called a kept volume, and has the old host rename the file to the new ID. Until then, the kept volume's
// field Renames contains the original volume's ID.
//
// In this file, an inventory is a host's list of its volumes, and listed says by ID which volumes the host counts as
// having.

// matchKeptVolumes compares a host's inventory with the kept volumes whose files the database still wants renamed. If
// the host has such a file under the original ID, matchKeptVolumes replaces that ID in listed with the kept volume's
// ID.
//
// It returns the kept volumes whose files are already renamed, which a database restored from a backup may not know.
// They must not be renamed again, because the original volume may have returned to the host, and its new file would be
// taken for the old one.
func matchKeptVolumes(r store.Reader, host string, in *agentpb.Inventory, listed map[string]bool) (renamed []string) {
	find := func(id string) *agentpb.Volume {
		if n := slices.IndexFunc(in.Volumes, func(v *agentpb.Volume) bool { return v.Id == id }); n >= 0 {
			return in.Volumes[n]
		}
		return nil
	}

	for kept := range store.VolumesByHost.All(r, host) {
		if kept.Renames == "" {
			continue
		}
		itself, original := find(kept.ID), find(kept.Renames)
		hasReturned := original != nil && !fromNanos(original.Label.GetFilled()).Before(kept.Created)

		switch {
		case itself != nil && itself.Renames == "", itself == nil && hasReturned:
			renamed = append(renamed, kept.ID)
		case listed[kept.Renames] && !hasReturned:
			listed[kept.Renames], listed[kept.ID] = false, true
		}
	}
	return renamed
}

// matchLostVolumes returns the kept volumes that were lost when their host was removed, and whose files a rejoining
// host still has under the original IDs. It replaces each such ID in listed with the kept volume's ID.
func matchLostVolumes(r store.Reader, in *agentpb.Inventory, listed map[string]bool) (regained []string) {
	lost := map[string][]*model.Volume{} // by the original volume's ID
	for v := range store.Volumes.List(r) {
		if v.Renames != "" && v.Host == "" && v.State == model.VolumeError {
			lost[v.Renames] = append(lost[v.Renames], v)
		}
	}

	for _, file := range in.Volumes {
		// A file that was still being filled from a snapshot is useless, because that snapshot may be deleted by now.
		if !listed[file.Id] || file.Loading {
			continue
		}

		// A volume can fail over several times, and each failover creates a kept volume. This file belongs to the first
		// kept volume that was created after the file received its content.
		later := slices.DeleteFunc(lost[file.Id], func(v *model.Volume) bool { return !v.Created.After(fromNanos(file.Label.GetFilled())) })
		if len(later) == 0 {
			continue
		}
		kept := slices.MinFunc(later, func(a, b *model.Volume) int { return a.Created.Compare(b.Created) })
		listed[file.Id], listed[kept.ID] = false, true
		regained = append(regained, kept.ID)
	}
	return regained
}

// regainKeptVolumes marks the lost kept volumes in ids as available on a host, which then renames their files.
func regainKeptVolumes(tx *store.Tx, host string, ids []string) error {
	for _, id := range ids {
		kept := store.Volumes.Get(tx, id)
		if kept == nil || kept.State != model.VolumeError {
			continue
		}
		next := *kept
		next.State, next.Host, next.Made, next.Fault = model.VolumeAvailable, host, true, ""
		if err := store.Volumes.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// markRenamed records that the files of the kept volumes in ids have been renamed.
func markRenamed(tx *store.Tx, ids []string) error {
	for _, id := range ids {
		kept := store.Volumes.Get(tx, id)
		if kept == nil {
			continue
		}
		next := *kept
		next.Renames = ""
		if err := store.Volumes.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}
