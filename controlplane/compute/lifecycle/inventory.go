package lifecycle

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// InventoryEntry is what a host knows about one instance or one detached volume. A host's inventory is the list of all
// its entries. The cluster state, which is the servers' database, may be older than an entry because it was restored
// from a backup, or newer because the host was off.
type InventoryEntry struct {
	Instance string        // the instance's ID; empty for a detached volume
	Volumes  []FoundVolume // the volumes whose files the host has

	// Epoch is the sequence number of the instance's latest boot (one run of its guest) on the host, or 0. LastEpoch
	// also counts the epochs that failed migrations have used.
	Epoch, LastEpoch int64
	Cause            model.EndCause // why that boot ended, if it has
	DiskDeleted      bool           // the host has deleted the root volume
	// Assigned means that the host still has the servers' instructions for that boot, and has not finished with it.
	Assigned bool
	// Guest contains the rows that describe the boot's guest. It is nil if Assigned is false or the guest has migrated
	// away.
	Guest *Adoption
}

// ApplyInventoryEntry updates the cluster state from one entry of a host's inventory.
func ApplyInventoryEntry(tx *store.Tx, host string, f InventoryEntry) error {
	i := store.Instances.Get(tx, f.Instance)
	if i == nil && f.Assigned && f.Cause == model.EndNone {
		// The host runs a guest whose instance the cluster state does not know. Skip its unknown volumes: Adopt creates
		// their rows together with the instance's row, if the guest is taken into the cluster state.
		f.Volumes = slices.DeleteFunc(slices.Clone(f.Volumes), func(v FoundVolume) bool { return store.Volumes.Get(tx, v.ID) == nil })
	}

	if i != nil && f.LastEpoch > i.LastEpoch { // the host would refuse an epoch that it has already seen
		next := *i
		next.LastEpoch = f.LastEpoch
		if err := store.Instances.Put(tx, &next); err != nil {
			return err
		}
	}

	if i != nil && !mayUpdateInstance(tx, host, i) {
		i = nil
	}

	for _, v := range f.Volumes {
		if err := applyInventoryVolume(tx, host, f, v, i); err != nil {
			return err
		}
		for _, id := range v.Ancestors {
			if err := forgetReplaced(tx, id); err != nil {
				return err
			}
		}
	}

	if i == nil || i.Effective() == model.WantTerminated {
		return nil
	}
	if err := applyInventoryBoot(tx, host, f); err != nil {
		return err
	}
	_, err := Settle(tx, i.ID)
	return err
}

// restoreInProgress reports whether the operator is restoring the cloud from a backup. Only during a restore may a host
// claim resources that the cluster state places on another host, or have its running guests added to the cluster state
// automatically.
func restoreInProgress(r store.Reader) bool {
	p := store.BackupPlans.Get(r, model.BackupPlanID)
	return p != nil && p.Restore.Running()
}

// mayUpdateInstance reports whether a host's inventory may change an instance.
func mayUpdateInstance(r store.Reader, host string, i *model.Instance) bool {
	root := store.Volumes.Get(r, i.RootVolume)
	return restoreInProgress(r) || root == nil || root.Missing || slices.Contains(root.Hosts(), host)
}

// applyInventoryBoot makes the host's latest boot (one run of a guest) the instance's current boot, if it is later than
// the boot in the cluster state.
func applyInventoryBoot(tx *store.Tx, host string, f InventoryEntry) error {
	i := store.Instances.Get(tx, f.Instance)
	b := Boot(tx, i)
	same := b != nil && b.Epoch == f.Epoch && b.Host == host
	if same && f.Guest != nil && f.Guest.Instance.RebootCount > i.RebootCount {
		next := *i
		next.RebootCount, i = f.Guest.Instance.RebootCount, &next
		if err := store.Instances.Put(tx, i); err != nil {
			return err
		}
	}

	terminated := f.DiskDeleted && f.Cause == model.EndAsked
	runsThere := b != nil && b.Host == host && b.Phase < model.PhaseEnded
	later := f.Epoch > i.Epoch || winsTie(tx, i, host, f)
	switch {
	case !later && !same, !runsThere && restoredSince(tx, i, host, f):
		return nil
	case same && runsThere && !terminated && endedWithoutItsDisk(tx, i, f):
		// Do not restart the instance here. It may have failed over to a host that has not connected yet.
		return stopAtEpoch(tx, i, host, f.Epoch)
	case same && !terminated && (f.Cause != model.EndMoved || b.Phase >= model.PhaseEnded):
		return detachUnused(tx, f) // the host's regular status reports update the rest of the boot
	}

	if err := stopAtEpoch(tx, i, host, f.Epoch); err != nil {
		return err
	}
	if terminated {
		_, err := recordEndAfterBackup(tx, store.Instances.Get(tx, i.ID), true)
		return err
	}

	if f.Guest == nil || !restoreInProgress(tx) || !hasItsVolumes(tx, host, f.Guest) {
		return nil // a running guest is shown to the operator as unknown, to be adopted or ended
	}
	if _, err := Adopt(tx, &model.Stray{Host: host, Instance: i.ID, Epoch: f.Epoch}, f.Guest); err != nil {
		return err
	}
	return detachUnused(tx, f)
}

// winsTie reports whether a guest that a host reports replaces the stored boot (run of the instance) with the same
// epoch (sequence number). After the cluster's state was restored from a backup, the servers do not know the latest
// epochs, and may have reused an epoch on another host. The host with the newer root volume wins.
func winsTie(r store.Reader, i *model.Instance, host string, f InventoryEntry) bool {
	b := Boot(r, i)
	if b == nil || b.Epoch != f.Epoch || b.Host == host || b.Phase >= model.PhaseEnded {
		return false
	}
	root := store.Volumes.Get(r, i.RootVolume)
	return root != nil && root.Host == host && !sameStorage(r, b.Host, host)
}

// endedWithoutItsDisk reports whether a host's guest has ended, and the host no longer has its root volume.
func endedWithoutItsDisk(r store.Reader, i *model.Instance, f InventoryEntry) bool {
	root := store.Volumes.Get(r, i.RootVolume)
	return f.Cause != model.EndNone && root != nil && root.Missing
}

// restoredSince reports whether an instance's root volume was restored on another host after the last restore or
// attachment in the entry f, so that the reporting host's file is outdated.
func restoredSince(r store.Reader, i *model.Instance, host string, f InventoryEntry) bool {
	var known time.Time
	for _, v := range f.Volumes {
		known = slices.MaxFunc([]time.Time{known, v.Filled, v.Attached}, time.Time.Compare)
	}
	return Obsolete(store.Volumes.Get(r, i.RootVolume), host, known)
}

// hasItsVolumes reports whether the cluster state shows all of a guest's volumes as attached to its instance, and as
// accessible from the given host.
func hasItsVolumes(r store.Reader, host string, guest *Adoption) bool {
	return !slices.ContainsFunc(guest.volumes(), func(found model.Volume) bool {
		v := store.Volumes.Get(r, found.ID)
		return v == nil || v.Instance != guest.Instance.ID || (v.Host != host && !sameStorage(r, v.Host, host))
	})
}

// stopAtEpoch frees the resources of all boots (runs) of an instance, and leaves the instance stopped, with epoch as
// the number of its latest boot. If that boot is new to the cluster state, it is recorded as having run on host.
func stopAtEpoch(tx *store.Tx, i *model.Instance, host string, epoch int64) error {
	last := model.Boot{Instance: i.ID, Account: i.Account}
	for _, b := range slices.Collect(store.BootsByInstance.All(tx, i.ID)) {
		if b.Epoch == i.Epoch {
			last.VCPUs, last.MemoryMiB, last.Network = b.VCPUs, b.MemoryMiB, b.Network
		}
		if err := releaseBoot(tx, b); err != nil {
			return err
		}
	}

	last.ID = model.BootID(i.ID, epoch)
	if epoch > i.Epoch {
		last.Epoch, last.Host, last.Phase, last.Cause, last.Created, last.LastChange = epoch, host, model.PhaseReleased, model.EndAsked, tx.Now(), tx.Now()
		if err := firstError(store.Boots.Put(tx, &last), dropTPM(tx, i.ID)); err != nil {
			return err
		}
	}

	next := *i
	next.Epoch, next.Desired, next.DesiredAt, next.ForceStop, next.Outcome = epoch, model.WantStopped, tx.Now(), false, model.Outcome{}
	next.Reason = model.ReasonFor("Server.Restored", "the servers were restored from an earlier state, and no host has reported a running guest")
	next.Transition, next.Memory, next.Saved = next.Reason.Code, "", model.SavedGuest{}
	return firstError(store.Instances.Put(tx, &next), releaseAddresses(tx, &next), finishPendingAttachments(tx, i.ID, false))
}

// releaseBoot marks a boot as released, its final phase, and frees its resources without a report from its host. The
// caller must know that the guest has ended, for example because a later boot exists.
func releaseBoot(tx *store.Tx, b *model.Boot) error {
	if b.Phase >= model.PhaseReleased {
		return nil
	}
	end := *b
	end.Phase, end.LastChange = model.PhaseReleased, tx.Now()
	if b.Phase < model.PhaseEnded {
		end.Cause = model.EndAsked
		if err := releaseUsage(tx, b); err != nil {
			return err
		}
	}
	return firstError(store.Boots.Put(tx, &end), releaseDevices(tx, b.Host, BootReport{Instance: b.Instance, Epoch: b.Epoch, Phase: end.Phase}))
}
