package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A user can replace a volume manually, by detaching it and attaching a volume that was created from its snapshot. An
// instance's Inheritance row remembers the detached disk, so that the new volume takes over its backups and the state
// of the virtual TPM (the chip that holds the guest's disk encryption keys). This works even if the old volume is
// deleted in between.

// formerDisksKept is the most detached disks that an instance remembers.
const formerDisksKept = 32

// editInheritance applies edit to an instance's Inheritance row. It creates the row if necessary, and deletes the row
// once it has neither disks nor TPM state.
func editInheritance(tx *store.Tx, instance string, edit func(*model.Inheritance)) error {
	next, old := model.Inheritance{ID: instance}, store.Inheritances.Get(tx, instance)
	if old != nil {
		next.Disks, next.TPM = slices.Clone(old.Disks), old.TPM
	}
	edit(&next)

	switch {
	case !tx.Knows(schema.Inheritance):
		return nil
	case len(next.Disks) > 0 || len(next.TPM) > 0:
		return store.Inheritances.Put(tx, &next)
	case old != nil:
		return store.Inheritances.Delete(tx, instance)
	}
	return nil
}

// formerDevice returns the key under which an attached volume is remembered in FormerDisk.Device: its device name, or
// "" for the root volume.
func formerDevice(v *model.Volume, i *model.Instance) string {
	if v.Device == i.RootDevice || v.ID == i.RootVolume {
		return ""
	}
	return v.Device
}

// rememberFormerDisk records the device name and the ancestors of a volume that is about to be detached.
func rememberFormerDisk(tx *store.Tx, v *model.Volume, i *model.Instance) error {
	if v.IsCD() {
		return nil
	}
	disk := model.FormerDisk{Device: formerDevice(v, i), Volumes: lineage(tx, v)}
	return editInheritance(tx, i.ID, func(h *model.Inheritance) {
		h.Disks = slices.DeleteFunc(h.Disks, func(d model.FormerDisk) bool { return d.Device == disk.Device })
		h.Disks = append(h.Disks[max(0, len(h.Disks)+1-formerDisksKept):], disk)
	})
}

// inheritFormerDisk is called when v is being attached, and forgets the disk that was last detached from the same
// device. If v is a new volume from a snapshot of that disk, the disk is first recorded in v.Ancestors, the list of
// volumes that v replaces.
func inheritFormerDisk(tx *store.Tx, v *model.Volume, i *model.Instance) error {
	if store.Inheritances.Get(tx, i.ID) == nil {
		return nil
	}
	source := store.Snapshots.Get(tx, v.SnapshotID)
	isNew := v.Detached.IsZero() && v.Filled.IsZero()

	return editInheritance(tx, i.ID, func(h *model.Inheritance) {
		h.Disks = slices.DeleteFunc(h.Disks, func(d model.FormerDisk) bool {
			if d.Device == formerDevice(v, i) && isNew && source != nil && slices.Contains(d.Volumes, source.Volume) {
				v.Filled, v.Ancestors = tx.Now(), d.Volumes
			}
			return d.Device == formerDevice(v, i) || d.Volumes[0] == v.ID
		})
	})
}

// lineage returns a volume's ID, followed by the IDs of its ancestors that still have snapshots. An ancestor is an
// earlier volume that this volume has replaced.
func lineage(r store.Reader, v *model.Volume) []string {
	all := []string{v.ID}
	for _, id := range copies.Ancestors(r, v) {
		if store.SnapshotsByVolume.First(r, id) != nil {
			all = append(all, id)
		}
	}
	return all
}

// TPMHost returns the host from which the servers must fetch an instance's TPM state before its root volume is
// detached. It returns nil if there is nothing to fetch, or if any host of the zone is too old to receive the state
// later.
func TPMHost(tx *store.Tx, i *model.Instance) *model.Host {
	root := store.Volumes.Get(tx, i.RootVolume)
	if root == nil || root.Missing || !tx.Knows(schema.Inheritance) || !slices.Contains(i.Firmware, model.FirmwareTPM) || InheritedTPM(tx, root) != nil {
		return nil
	}

	holder := store.Hosts.Get(tx, root.Holder())
	for h := range store.HostsByZone.All(tx, store.Key(i.Region, i.Zone)) {
		if !slices.Contains(h.Features, model.FeatureTPMTransfer) {
			return nil
		}
		if holder != nil && !holder.Up && h.Up && sameStorage(tx, holder.ID, h.ID) {
			holder = h
		}
	}
	return holder
}

// TPMAwaitsRestore reports whether an instance's root volume is still being restored, so that its TPM state may exist
// only in the snapshot.
func TPMAwaitsRestore(r store.Reader, i *model.Instance) bool {
	root := store.Volumes.Get(r, i.RootVolume)
	return root != nil && root.Restore != "" && slices.Contains(i.Firmware, model.FirmwareTPM) && InheritedTPM(r, root) == nil
}

// SaveTPM stores the TPM state of an instance whose root volume is being detached.
func SaveTPM(tx *store.Tx, instance string, state []byte) error {
	return editInheritance(tx, instance, func(h *model.Inheritance) { h.TPM = state })
}

// dropTPM deletes the stored TPM state of an instance, once a guest has started with that state.
func dropTPM(tx *store.Tx, instance string) error {
	if h := store.Inheritances.Get(tx, instance); h == nil || len(h.TPM) == 0 {
		return nil
	}
	return SaveTPM(tx, instance, nil)
}

// InheritedTPM returns the TPM state that was saved when an instance's previous root volume was detached. v is the
// current root volume, with which the guest must use that state. It returns nil if there is no such state.
func InheritedTPM(r store.Reader, v *model.Volume) []byte {
	h := store.Inheritances.Get(r, v.Instance)
	if h == nil || len(h.TPM) == 0 || store.Closed(h.TPM) || store.Instances.Get(r, v.Instance).RootVolume != v.ID {
		return nil
	}
	return h.TPM
}
