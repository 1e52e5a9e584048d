package lifecycle

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// A restore of the whole cloud from a backup edits the saved cluster state before any server uses it. It ends every
// boot (one run of a guest), selects the snapshot from which each volume is restored, and removes every host. Once the
// servers run, they place instances and volumes on new hosts as the hosts join. No step terminates an instance.

// awaitsHostReason is the message that users see while a restored instance waits for a host.
const awaitsHostReason = "Server.Restoring: waiting for a host that reaches the backups"

// CheckVolumeUsable returns an error if a volume's file is missing, or if a restore has not yet removed the volume's
// earlier content.
func CheckVolumeUsable(v *model.Volume) error {
	if v != nil && v.Missing {
		return apierr.New("IncorrectState", "The file of the volume '%s' was not found on its host. The operator must mount the host's storage, "+
			"or run `mica host restore %s` if it is gone.", v.ID, v.Host)
	}
	if v != nil && v.Restore.Blocks() {
		return apierr.New("IncorrectState", "The volume '%s' is being restored from a backup. Try again later.", v.ID)
	}
	return nil
}

// LoseGuest ends the boots of an instance whose hosts no longer exist. An instance that should be running then waits
// for a host (see AwaitsHost), unless stop gives a reason to leave it stopped.
func LoseGuest(tx *store.Tx, id, stop string) error {
	i := store.Instances.Get(tx, id)
	runs := i.Effective() == model.WantRunning
	if b := Boot(tx, i); b != nil {
		if err := releaseBootOnLostHost(tx, i, b.Host); err != nil {
			return err
		}
	}

	for _, b := range slices.Collect(store.BootsByInstance.All(tx, id)) {
		end := *b
		end.Phase = model.PhaseReleased
		if b.Epoch == i.Epoch && runs {
			end.Cause, end.Elsewhere = model.EndRestored, false
		}
		if err := store.Boots.Put(tx, &end); err != nil {
			return err
		}
	}

	next := *store.Instances.Get(tx, id)
	if next.Memory != "" {
		dropMemory(&next, "The saved memory is not in the backup")
	}
	if runs && stop == "" {
		next.Transition = awaitsHostReason
	} else if runs {
		next.Desired, next.DesiredAt, next.Reason = model.WantStopped, tx.Now(), model.ReasonFor("Server.Restored", clip(stop))
		next.Transition = next.Reason.Code
	}

	if err := store.Instances.Put(tx, &next); err != nil || next.Effective() == model.WantRunning {
		return err
	}
	return firstError(releaseAddresses(tx, &next), finishPendingAttachments(tx, id, false))
}

// RestoreVolume marks a volume whose hosts no longer exist to be restored from a snapshot.
func RestoreVolume(tx *store.Tx, v *model.Volume, s *model.Snapshot) error {
	return reviveVolume(tx, v, s, model.RestoreUnchecked, nil)
}

// LoseContent detaches a volume that cannot be restored, and marks it as failed, with why as the explanation. A volume
// that its user had already deleted is removed instead.
func LoseContent(tx *store.Tx, v *model.Volume, why string) error {
	if v.State == model.VolumeDeleting || v.Bin.Holds() {
		return store.Volumes.Delete(tx, v.ID)
	}
	if err := completeVolumeDetach(tx, v); err != nil {
		return err
	}

	lost := *store.Volumes.Get(tx, v.ID)
	lost.State, lost.Fault = model.VolumeError, clip(why)
	lost.Missing = false
	lost.Host, lost.From, lost.Leftovers, lost.Made, lost.Loading, lost.Restore = "", "", nil, false, false, ""
	return store.Volumes.Put(tx, &lost)
}

// Unreadable reports whether a volume's data exists only in a snapshot that cannot be read.
func Unreadable(r store.Reader, v *model.Volume) bool {
	s := store.Snapshots.Get(r, v.SnapshotID) // a deleted snapshot keeps its row while volumes load from it
	// A volume that is being restored from a damaged backup keeps waiting, because the operator may repair the backup.
	readable := s != nil && s.State != model.SnapshotError && (s.Damage == "" || (v.Restore != "" && s.Backup != ""))
	return v.Loading && !readable && v.State != model.VolumeDeleting && !copies.Written(r, v) && !hasLiveBoot(r, v.Instance)
}

// LoseUnreadable marks the volumes whose data exists only in an unreadable snapshot as lost. If that snapshot was being
// used to restore the volume, a usable backup of the volume is restored instead, if there is one. It returns a message
// about each volume.
//
// Call it only after the hosts that survived have reported their volumes, because a host may have finished loading such
// a volume after the cluster state was saved.
func LoseUnreadable(tx *store.Tx) (lines []string, err error) {
	all := slices.DeleteFunc(slices.Collect(store.Volumes.List(tx)), func(v *model.Volume) bool { return !Unreadable(tx, v) })
	backups := copies.Choose(tx, all, func(s *model.Snapshot) bool { return s.Usable() && s.Backup != "" })
	for _, v := range all {
		why := "it was never read from its snapshot " + v.SnapshotID + ", which is damaged or was deleted"
		if s := backups[v.ID]; s != nil && v.Restore != "" {
			lines, err = append(lines, fmt.Sprintf("%s returns to %s: %s", v.ID, s.Backup, why)), Revert(tx, v, s)
		} else {
			lines, err = append(lines, v.ID+" is lost: "+why), LoseContent(tx, v, why)
		}
		if err != nil {
			return nil, err
		}
	}
	return lines, nil
}

// ForgetHost deletes a host from the cluster state that is being restored, after its guests and volumes have been
// handled. Unlike an ordinary removal, this lets the same machine join again.
func ForgetHost(tx *store.Tx, id string) error {
	h := *store.Hosts.Get(tx, id)
	h.Up, h.Storage = false, ""
	if err := store.Hosts.Put(tx, &h); err != nil {
		return err
	}

	for _, s := range slices.Collect(store.SnapshotsByBusy.All(tx, id)) {
		next := *s
		next.Host = ""
		// An unfinished snapshot fails; a deleted one later gets a new host from AdoptDeleted.
		if s.State == model.SnapshotPending {
			next.State, next.Message = model.SnapshotError, "the snapshot was not complete when the backup was created"
		}
		if err := putSnapshot(tx, &next); err != nil {
			return err
		}
	}

	for _, s := range slices.Collect(store.StraysByHost.All(tx, id)) {
		if err := store.Strays.Delete(tx, s.ID); err != nil {
			return err
		}
	}

	return firstError(AbandonHost(tx, id), forgetDevices(tx, id), store.HostUsage.Delete(tx, id), store.Hosts.Delete(tx, id), forgetCeph(tx))
}

// AwaitsHost reports whether an instance was running when the backup was created, and has not been started since the
// restore.
func AwaitsHost(r store.Reader, i *model.Instance) bool {
	b := Boot(r, i)
	return b != nil && i.Effective() == model.WantRunning && b.Cause == model.EndRestored
}

// RestoreHosts returns the hosts of a volume's zone that can restore it now.
func RestoreHosts(r store.Reader, v *model.Volume) (hosts []*model.Host) {
	s := store.Snapshots.Get(r, v.SnapshotID)
	for h := range store.HostsByZone.All(r, store.Key(v.Region, v.Zone)) {
		if s != nil && h.Up && CanRead(r, s, h) && canServeFileSystem(h, v) && slices.Contains(h.Features, model.FeatureBackups) {
			hosts = append(hosts, h)
		}
	}
	return hosts
}

// PlaceRestored starts an instance that has been waiting for a host since the restore, or returns the reason that no
// host is suitable.
func PlaceRestored(tx *store.Tx, i *model.Instance, policy scheduler.Policy) (why string, err error) {
	old := Boot(tx, i)
	request := requestOf(tx, i, old)
	for _, v := range volumesOf(tx, i.ID) {
		if v.Restore == "" {
			continue
		}
		request.Hosts = []string{}
		for _, h := range RestoreHosts(tx, v) {
			request.Hosts = append(request.Hosts, h.ID)
		}
		if v.Restore.Blocks() || len(request.Hosts) == 0 {
			return fmt.Sprintf("no host in %s can access the backups", i.Zone), nil
		}
	}

	place, explanation := scheduler.Place(View(tx, i.Region, policy), request)
	if len(place.Assignments) == 0 {
		return explanation.String(), nil
	}
	return "", startRevived(tx, i, old, place.Assignments[0])
}

// FetchRestored tells a host to read a restored volume from its snapshot, although no guest needs the volume yet. For a
// volume without a host, it prefers the host of the instance's other volumes, then the host where the instance last ran
// if that has room, and then the host with the most free space. It does nothing if no host can read the snapshot.
func FetchRestored(tx *store.Tx, v *model.Volume) error {
	next := *v
	next.Restore = model.RestoreFetching
	if v.Host != "" {
		return store.Volumes.Put(tx, &next)
	}

	hosts := slices.DeleteFunc(RestoreHosts(tx, v), func(h *model.Host) bool { return h.Cordoned })
	if len(hosts) == 0 {
		return nil
	}

	room := func(h *model.Host) int {
		mib := poolFreeMiB(h, v)
		for other := range store.VolumesByHost.All(tx, h.ID) {
			if other.Restore != "" {
				mib -= other.SizeGiB << 10
			}
		}
		return mib
	}
	next.Host = slices.MaxFunc(hosts, func(a, b *model.Host) int { return cmp.Compare(room(a), room(b)) }).ID

	if i := store.Instances.Get(tx, v.Instance); i != nil && Boot(tx, i) != nil {
		last := Boot(tx, i).Host
		if slices.ContainsFunc(hosts, func(h *model.Host) bool { return h.ID == last && room(h) >= v.SizeGiB<<10 }) {
			next.Host = last
		}
	}
	for _, h := range hosts { // for a file system, prefer the host that stores its replica
		if s := store.Snapshots.Get(tx, v.SnapshotID); v.FileSystem != "" && s.Replica != "" && h.Mounts(s.Repository) {
			next.Host = h.ID
		}
	}
	for _, other := range volumesOf(tx, v.Instance) {
		if v.Instance != "" && slices.ContainsFunc(hosts, func(h *model.Host) bool { return h.ID == other.Host }) {
			next.Host = other.Host
		}
	}
	return store.Volumes.Put(tx, &next)
}

// Revert replaces the content of a volume that no guest uses with one of its snapshots.
func Revert(tx *store.Tx, v *model.Volume, s *model.Snapshot) error {
	// The saved memory matches only the old disk content.
	if i := store.Instances.Get(tx, v.Instance); i != nil && i.Memory != "" {
		next := *i
		dropMemory(&next, "A volume was restored from a backup")
		if err := store.Instances.Put(tx, &next); err != nil {
			return err
		}
	}
	return reviveVolume(tx, v, s, model.RestoreClearing, v.Hosts())
}

// Prefetch tells a host to read all of the new volume with the given ID from its snapshot, including the guest's
// firmware settings (UEFI variables) and the keys in its virtual TPM chip, and returns that host. The new volume
// replaces the volume old, which may be nil, and takes over its backups. preferred is the host to use. If it is empty,
// Prefetch chooses a host.
func Prefetch(tx *store.Tx, id string, old *model.Volume, preferred string) (host string, err error) {
	v := *store.Volumes.Get(tx, id)
	InheritLineage(tx, &v, old)
	v.Host = preferred
	if !v.Loading { // the volume is based on an image file, so there is no snapshot to read
		return preferred, store.Volumes.Put(tx, &v)
	}

	if err := FetchRestored(tx, &v); err != nil {
		return "", err
	}
	if host = store.Volumes.Get(tx, id).Host; host == "" {
		return "", apierr.New("InsufficientVolumeCapacity", "No host in %s can read the snapshot %s now.", v.Zone, v.SnapshotID)
	}
	return host, nil
}
