package dispatch

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// matchKeptDisks compares a host's inventory with the old disks that failovers have left there, and that the state still wants
// renamed. If the host has such a disk under its old name, listed gets the kept volume instead.
//
// It returns the kept volumes whose renaming is already done. The volume may have returned to that host since the restored state was
// saved, and repeating the renaming would then destroy its new file.
func matchKeptDisks(r store.Reader, host string, in *agentpb.Inventory, listed map[string]bool) (renamed []string) {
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

// endRenaming records that some kept volumes have their own files.
func endRenaming(tx *store.Tx, ids []string) error {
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
