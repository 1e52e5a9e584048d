package lifecycle

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// Revive restores volumes from their snapshots after a host has lost their files, and starts the instances that were
// running. items lists the affected instances and volumes, each volume with the snapshot to restore it from. Revive
// skips the items without a snapshot, which the caller must handle. It writes each instance's outcome into its item.
func Revive(tx *store.Tx, host string, items []copies.Item, policy scheduler.Policy) error {
	lacks := map[string]string{} // instance ID -> a volume that cannot be restored
	for _, item := range items {
		if item.Lost() {
			lacks[item.Instance] = item.ID
		}
		if err := assignToLostHost(tx, item, host); err != nil {
			return err
		}
	}

	for n, item := range items { // an instance comes before its volumes
		if item.Lost() {
			continue
		}
		var err error
		switch item.Kind {
		case copies.Instance:
			i := store.Instances.Get(tx, item.ID)
			if i.Memory != "" {
				items[n].Note = noteMemoryLost
			}
			err = endWithoutDisk(tx, i, host)
		case copies.Volume, copies.FileSystem:
			v := store.Volumes.Get(tx, item.VolumeID())
			others := slices.DeleteFunc(v.Hosts(), func(h string) bool { return h == host })
			step := model.RestoreLoading
			if len(others) > 0 { // other hosts must first delete their outdated or partial files
				step = model.RestoreClearing
			}
			err = reviveVolume(tx, v, store.Snapshots.Get(tx, item.Snapshot), step, others)
		}
		if err != nil {
			return err
		}
	}

	for n, item := range items {
		if item.Kind != copies.Instance || item.Lost() {
			continue
		}
		if err := restartRestored(tx, &items[n], host, lacks[item.ID], policy); err != nil {
			return err
		}
	}
	return nil
}

// assignToLostHost records a lost host as a volume's host if the volume's file is elsewhere, but still depends on a
// snapshot on the lost host. The volume is then restored or lost like the lost host's own volumes.
func assignToLostHost(tx *store.Tx, item copies.Item, host string) error {
	v := store.Volumes.Get(tx, item.VolumeID())
	if v == nil || v.Holder() == host {
		return nil
	}
	next := *v
	next.Host, next.From, next.Leftovers = host, "", slices.DeleteFunc(v.Hosts(), func(h string) bool { return h == host })
	return store.Volumes.Put(tx, &next)
}

// endWithoutDisk ends an instance's guest on a host that has lost its root volume. The memory of a hibernated instance
// was stored with that volume, so it is discarded too.
func endWithoutDisk(tx *store.Tx, i *model.Instance, host string) error {
	if i.Memory != "" {
		next := *i
		dropMemory(&next, "The saved memory was lost with its host")
		if err := store.Instances.Put(tx, &next); err != nil {
			return err
		}
	}
	return releaseBootOnLostHost(tx, i, host)
}

// RestoreMissing abandons the volume files that a host cannot find, for example after a reinstallation. The volumes are
// restored from their snapshots. A volume without a snapshot is lost, and if it is a root volume, its instance is
// terminated. RestoreMissing returns the affected resources and the outcome for each.
func RestoreMissing(tx *store.Tx, host string, policy scheduler.Policy) ([]copies.Item, error) {
	items := copies.Missing(tx, host)
	for _, item := range items {
		if i := store.Instances.Get(tx, item.Instance); i != nil && hasLiveBoot(tx, i.ID) && Boot(tx, i).Phase >= model.PhaseRunning {
			return nil, apierr.New("IncorrectState", "the guest of %s still runs, and has the only copy of %s open; "+
				"copy its data and stop the instance first", i.ID, item.ID)
		}
	}
	if err := Revive(tx, host, items, policy); err != nil {
		return nil, err
	}

	var lost []*model.Volume
	for _, item := range items {
		if item.VolumeID() != "" && item.Lost() {
			lost = append(lost, store.Volumes.Get(tx, item.VolumeID()))
		}
	}
	return items, loseVolumes(tx, host, lost)
}

// reviveVolume resets a volume so that it has no file and is created again from a snapshot. step is the stage at which
// the restore begins. leftovers lists the hosts that must delete the volume's earlier content.
func reviveVolume(tx *store.Tx, v *model.Volume, s *model.Snapshot, step model.VolumeRestore, leftovers []string) error {
	next := *v
	next.Host, next.From, next.Leftovers, next.Made, next.Leaving, next.Restore = "", "", leftovers, false, model.LeaveNot, step
	next.Missing, next.Filled, next.Ancestors = false, tx.Now(), copies.Ancestors(tx, v)
	next.Renames = "" // cancel the pending reuse of an old file, whose name could mean a different file on the next host
	completeModification(&next, tx.Now())
	endPoolMove(tx, &next, "the volume was restored before the move was complete")
	next.SnapshotID, next.Base, next.ImageDigest, next.SizeGiB = s.ID, "", "", max(v.SizeGiB, s.SizeGiB)
	next.Fault, next.State, next.Loading, next.Loaded = "", model.VolumeAvailable, loadsFromSnapshot(tx, &next), 0

	if v.Instance != "" {
		next.State, next.Arriving, next.Attachment = model.VolumeInUse, false, ids.New(ids.VolumeAttach)
	}
	if s.IsHeld() {
		return restoreFromHeldDisk(tx, &next, s)
	}
	return store.Volumes.Put(tx, &next)
}

// releaseBootOnLostHost records that an instance's current boot (one run of its guest) has ended, if that boot is on a
// host that is gone.
func releaseBootOnLostHost(tx *store.Tx, i *model.Instance, host string) error {
	b := Boot(tx, i)
	if b == nil || b.Host != host || b.Phase >= model.PhaseReleased {
		return nil
	}

	end := *b
	end.Phase, end.Cause, end.LastChange, end.Reason = model.PhaseReleased, model.EndFenced, tx.Now(), model.ReasonFor("Server.HostLost", fmt.Sprintf("host %s was lost", host))
	if err := store.Boots.Put(tx, &end); err != nil {
		return err
	}
	if b.Phase >= model.PhaseEnded {
		return nil
	}
	return firstError(releaseCapacity(tx, i, b), finishPendingAttachments(tx, i.ID, true), abortMigration(tx, b, "host "+host+" was lost"))
}

// restartRestored starts a restored instance that should be running. The instance stays stopped if no host has
// capacity. It also stays stopped if one of its volumes was lost, because its programs might otherwise start over with
// empty data. restartRestored writes the outcome into the instance's item.
func restartRestored(tx *store.Tx, item *copies.Item, host, lostVolume string, policy scheduler.Policy) error {
	id := item.ID
	i := store.Instances.Get(tx, id)
	old := Boot(tx, i)
	// Besides instances that should not run, skip one whose current boot has not ended: it is already starting on
	// another host.
	if old == nil || i.Effective() != model.WantRunning || old.Phase < model.PhaseEnded {
		return nil
	}

	request, choices := requestOf(tx, i, old), HostsToStart(tx, i)
	request.Hosts = choices[len(choices)-1]
	blocked := slices.ContainsFunc(volumesOf(tx, id), func(v *model.Volume) bool { return v.Restore.Blocks() })

	// Prefer a host that stores the snapshots, because it can start the guest at once. Any other host must fetch them
	// first.
	near := request
	near.Hosts = slices.DeleteFunc(append([]string{}, request.Hosts...), func(h string) bool {
		return slices.ContainsFunc(volumesOf(tx, id), func(v *model.Volume) bool {
			there := *v
			there.Host = h
			return fetchesFromPeer(tx, &there)
		})
	})
	place, why := scheduler.Place(View(tx, i.Region, policy), near)
	if len(place.Assignments) == 0 {
		place, why = scheduler.Place(View(tx, i.Region, policy), request)
	}

	next := *i
	switch {
	case lostVolume != "":
		next.Reason = model.ReasonFor("Server.HostLost", fmt.Sprintf("its volume %s was lost with host %s; you can start it without that volume", lostVolume, host))
		item.Stopped = "its volume " + lostVolume + " is lost"
	case blocked:
		item.Stopped = "another host must first delete an old copy of its disks"
		next.Reason = model.ReasonFor("Server.HostLost", fmt.Sprintf("host %s was lost, and %s", host, item.Stopped))
	case len(place.Assignments) == 0:
		item.Stopped = why.String()
		next.Reason = model.ReasonFor("Server.InsufficientInstanceCapacity", fmt.Sprintf("host %s was lost, and %s", host, why))
	default:
		item.StartsOn = store.Hosts.Get(tx, place.Assignments[0].Host).Name
		return startRevived(tx, i, old, place.Assignments[0])
	}

	next.Desired, next.DesiredAt, next.Transition = model.WantStopped, tx.Now(), next.Reason.Code
	return firstError(store.Instances.Put(tx, &next), releaseAddresses(tx, &next))
}

// startRevived creates the next boot of a restored instance on the assigned host.
func startRevived(tx *store.Tx, i *model.Instance, old *model.Boot, assigned scheduler.Assignment) error {
	assigned.Why = fmt.Sprintf("restored from its last snapshot because %s was lost: %s", old.Host, assigned.Why)
	next := *i
	next.Epoch = next.NextEpoch()
	if next.Transition == awaitsHostReason {
		next.Transition = ""
	}
	if err := store.Instances.Put(tx, &next); err != nil {
		return err
	}

	b := newBoot(tx, &next, next.Epoch, Size{old.VCPUs, old.MemoryMiB, old.Network}, assigned)
	b.Restart = model.Restart{Why: "its host " + old.Host + " was lost", ByHost: true, After: tx.Now()}
	return createBoot(tx, &next, b)
}
