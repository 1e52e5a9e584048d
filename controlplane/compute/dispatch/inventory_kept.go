package dispatch

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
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

// matchLostDisks returns the kept volumes that were lost when their host was removed, and whose disks a host that has rejoined still
// has under their old names. listed gets each kept volume instead of that name.
func matchLostDisks(r store.Reader, in *agentpb.Inventory, listed map[string]bool) (regained []string) {
	lost := map[string][]*model.Volume{} // by the old name
	for v := range store.Volumes.List(r) {
		if v.Renames != "" && v.Host == "" && v.State == model.VolumeError {
			lost[v.Renames] = append(lost[v.Renames], v)
		}
	}

	for _, file := range in.Volumes {
		if !listed[file.Id] || file.Loading { // the rest of an incomplete file may be deleted by now
			continue
		}

		// A volume can fail over several times. The first failover after a file was filled has left that file behind.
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

// regainKeptDisks makes some lost kept volumes available on a host, which then renames their files.
func regainKeptDisks(tx *store.Tx, host string, ids []string) error {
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
