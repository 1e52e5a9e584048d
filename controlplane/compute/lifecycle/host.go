package lifecycle

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// DrainReason is the explanation that the user sees for an instance that is stopped because its host is being drained,
// that is, emptied of guests.
var DrainReason = model.ReasonFor("Server.ScheduledStop", "Stopped due to a scheduled retirement: its host is being drained")

// Cordon cordons or uncordons a host. A cordoned host accepts no new guests, and its running guests are unaffected.
// Uncordoning also ends a drain and clears the host's record of failed launches.
func Cordon(tx *store.Tx, id string, on bool) error {
	h := store.Hosts.Get(tx, id)
	if h == nil || (h.Cordoned == on && (on || (!h.Draining && h.Failing == (model.Failing{})))) {
		return nil
	}

	next := *h
	next.Cordoned, next.Draining = on, on && h.Draining
	if !on {
		next.Failing, next.Retiring, next.RetireProblem, next.Maintenance = model.Failing{}, false, "", time.Time{}
		if err := cancelStops(tx, id); err != nil {
			return err
		}
	}
	return store.Hosts.Put(tx, &next)
}

// Drain cordons a host and stops the instances that should be running on it. As with a user's stop, the guests are
// asked to shut down. It returns the IDs of the instances that it stopped.
func Drain(tx *store.Tx, id string) (stopped []string, err error) {
	h := store.Hosts.Get(tx, id)
	if h == nil {
		return nil, nil
	}
	if !h.Cordoned || !h.Draining {
		next := *h
		next.Cordoned, next.Draining = true, true
		if err := store.Hosts.Put(tx, &next); err != nil {
			return nil, err
		}
	}

	for _, b := range liveBoots(tx, id) {
		i := store.Instances.Get(tx, b.Instance)
		if i == nil || i.Epoch != b.Epoch || i.Effective() != model.WantRunning {
			continue
		}
		if err := stopFor(tx, i, model.WantStopped, DrainReason); err != nil {
			return nil, err
		}
		stopped = append(stopped, i.ID)
	}
	return stopped, nil
}

// stopFor stops or terminates an instance, according to d, without its user having asked. why is the explanation that
// the user sees.
func stopFor(tx *store.Tx, i *model.Instance, d model.Desired, why model.Reason) error {
	next := *i
	next.Desired, next.DesiredAt, next.ForceStop, next.Reason = d, tx.Now(), false, why
	next.Transition = why.Code
	if err := store.Instances.Put(tx, &next); err != nil {
		return err
	}
	_, err := Settle(tx, i.ID)
	return err
}

// liveBoots returns the boots on a host that have not ended. A boot is one run of an instance's guest.
func liveBoots(r store.Reader, host string) []*model.Boot {
	var out []*model.Boot
	for b := range store.BootsByHost.All(r, host) {
		if b.Phase < model.PhaseEnded {
			out = append(out, b)
		}
	}
	return out
}

// Remove permanently removes a host from the cluster, so that it cannot register again. It fails while the host has
// anything that would be lost: guests, volumes, snapshots, a Dedicated Host or reserved capacity. The host must be
// cordoned, so that nothing new is placed on it while it is being emptied.
func Remove(tx *store.Tx, id string) error { return removeHost(tx, id, false) }

// RemoveLost removes a host that is down and will not come back. Its volumes are restored from their snapshots, and
// data without another copy is abandoned. It returns the affected resources and the outcome for each.
func RemoveLost(tx *store.Tx, id string, policy scheduler.Policy) ([]copies.Item, error) {
	if err := firstError(handOverCeph(tx, id), checkAbandonable(tx, id)); err != nil {
		return nil, err
	}
	items, err := restoreLostVolumes(tx, copies.Machine{Host: id}, policy)
	if err != nil {
		return nil, err
	}
	if err := AbandonHost(tx, id); err != nil {
		return nil, err
	}
	return items, removeHost(tx, id, true)
}

// restoreLostVolumes restores the volumes of a lost machine from their snapshots. It returns the resources that had no
// up-to-date copy on another machine, and the outcome for each.
func restoreLostVolumes(tx *store.Tx, m copies.Machine, policy scheduler.Policy) ([]copies.Item, error) {
	items := copies.Without(tx, m)
	if err := Cordon(tx, m.Host, true); err != nil {
		return nil, err
	}
	if err := promoteCopiesOf(tx, m.Host); err != nil {
		return nil, err
	}
	return items, Revive(tx, m.Host, items, policy)
}

// removeHost implements Remove and RemoveLost. If lost is set, backups and snapshots on the host do not prevent the
// removal.
func removeHost(tx *store.Tx, id string, lost bool) error {
	h := store.Hosts.Get(tx, id)
	if h == nil {
		return nil
	}
	held := func(format string, args ...any) error {
		return apierr.New("DependencyViolation", "host %s cannot be removed: %s", id, fmt.Sprintf(format, args...))
	}

	u := usage(tx, id)
	var volumes, leftovers []*model.Volume
	for v := range store.VolumesByHost.All(tx, id) {
		if v.Host == id || v.From == id {
			volumes = append(volumes, v)
		} else {
			leftovers = append(leftovers, v)
		}
	}

	const advice = "run `mica host retire` to move them to other hosts, or use --lost if the host will not come back"
	switch boots, only := liveBoots(tx, id), copies.Without(tx, copies.Machine{Host: id}); {
	case h.CephMiB > 0:
		return held("it is a member of Ceph; run `mica storage ceph remove %s` first, with --lost if it will not return", h.Name)
	case !h.Cordoned:
		return held("it still accepts new instances; run `mica host retire` first")
	case len(boots) > 0 && !h.Up:
		return held("it is down, and still has %d guests, such as %s; start it, or add --lost if it will not return", len(boots), boots[0].Instance)
	case len(boots) > 0:
		return held("it still has %d guests, such as %s; run `mica host retire` to migrate or stop them", len(boots), boots[0].Instance)
	case len(volumes) > 0 && volumes[0].FileSystem != "":
		return held("it has file systems, such as %s of account %s; %s", volumes[0].FileSystem, volumes[0].Account, advice)
	case len(volumes) > 0 && volumes[0].Instance != "":
		return held("it has %d volumes, such as %s of instance %s; %s", len(volumes), volumes[0].ID, volumes[0].Instance, advice)
	case len(volumes) > 0:
		return held("it has %d volumes, such as %s (%s) of account %s; %s", len(volumes), volumes[0].ID, volumes[0].State, volumes[0].Account, advice)
	case (copies.Machine{Host: id}).HasBackups(tx) && !lost:
		return held("the backups and all snapshots are on its disk; move them with `mica backup on PLACE` first")
	case len(only) > 0 && only[0].Kind == copies.SiteStore && !lost:
		return held("it keeps the copies of the site %s; move them with `mica site set %[1]s --host HOST` first", only[0].ID)
	case len(only) > 0 && !lost:
		return held("its repository has the only copy of snapshots, such as %s of account %s; %s", only[0].ID, only[0].Account, advice)
	case u.Allocation != "":
		return held("it is the Dedicated Host %s of account %s", u.Allocation, u.AllocatedTo)
	case u.Reserved > 0:
		return held("it holds %d capacity reservation slots, and no other host has capacity for them yet", u.Reserved)
	}

	if err := firstError(promoteCopiesOf(tx, id), abandonHostSnapshots(tx, id)); err != nil {
		return err
	}
	for _, v := range leftovers {
		if err := handleDeletedFile(tx, v, id); err != nil {
			return err
		}
	}
	if err := firstError(forgetDevices(tx, id), store.HostUsage.Delete(tx, id)); err != nil {
		return err
	}

	if err := store.RemovedHosts.Put(tx, &model.RemovedHost{ID: id, Name: h.Name, Removed: tx.Now()}); err != nil {
		return err
	}
	return firstError(store.Hosts.Delete(tx, id), markUnreachable(tx))
}

// lostReason returns the explanation that the user sees for an instance that is terminated because its host was lost.
func lostReason(host string) model.Reason {
	return model.ReasonFor("Server.HostLost", fmt.Sprintf("host %s was lost, together with the instance's volume", host))
}

// AbandonHost gives up everything on a host that is down and will not come back. It terminates the host's instances,
// deletes its volumes or marks them as lost, and ends any reservation of the host for one account (Dedicated Host). It
// refuses a host with shared storage, whose instances can instead be restarted on other hosts.
func AbandonHost(tx *store.Tx, id string) error {
	if err := checkAbandonable(tx, id); err != nil || store.Hosts.Get(tx, id) == nil {
		return err
	}

	if err := Cordon(tx, id, true); err != nil {
		return err
	}
	if err := loseVolumes(tx, id, slices.Collect(store.VolumesByHost.All(tx, id))); err != nil {
		return err
	}
	for _, b := range liveBoots(tx, id) { // these remaining guests have their root volumes on other hosts
		if err := abandonBoot(tx, b); err != nil {
			return err
		}
	}

	if err := abandonHostSnapshots(tx, id); err != nil {
		return err
	}

	for _, r := range slices.Collect(store.CapacityReservationsBySlot.All(tx, id)) {
		if err := dropSlotsOn(tx, r, id); err != nil {
			return err
		}
	}

	if d := store.DedicatedHostsByHost.First(tx, id); d != nil {
		next := *d
		next.Released, next.Host = tx.Now(), ""
		if err := store.DedicatedHosts.Put(tx, &next); err != nil {
			return err
		}
		return Allocate(tx, id, "", "")
	}
	return nil
}

// checkAbandonable returns an error unless a host is down and has only local storage, as AbandonHost requires.
func checkAbandonable(r store.Reader, id string) error {
	switch h := store.Hosts.Get(r, id); {
	case h == nil:
		return nil
	case h.Up:
		return apierr.New("IncorrectState", "host %s is up: only one that is down can be removed as lost; `mica host show` lists what its loss would cost", id)
	case h.Storage != "":
		return apierr.New("IncorrectState",
			"host %s uses the shared storage %s, so its instances can be recovered; start or terminate them first", id, h.Storage)
	}
	return nil
}

// abandonBoot records as failed the start of, or the migration to, the guest b on a lost host, which cannot report that
// itself.
func abandonBoot(tx *store.Tx, b *model.Boot) error {
	why := model.ReasonFor("Server.HostLost", fmt.Sprintf("host %s was lost", b.Host))
	return ReportBoot(tx, b.Host, BootReport{Instance: b.Instance, Epoch: b.Epoch, Phase: model.PhaseReleased, Cause: model.EndFailed, Reason: why})
}

// loseVolumes records that a host's files of the given volumes are lost, and terminates the instances that lose their
// root volume.
func loseVolumes(tx *store.Tx, host string, volumes []*model.Volume) error {
	for _, v := range volumes {
		if err := terminateIfRootLost(tx, v, host); err != nil {
			return err
		}
	}
	for _, v := range volumes {
		if err := loseVolume(tx, v.ID, host); err != nil {
			return err
		}
	}
	return nil
}

// terminateIfRootLost terminates an instance whose root volume is lost with a host.
func terminateIfRootLost(tx *store.Tx, v *model.Volume, host string) error {
	if i := store.Instances.Get(tx, v.Instance); i != nil && i.RootVolume == v.ID && v.Holder() == host {
		if i.Terminated.IsZero() { // terminate first, or the instance would be restarted
			if err := stopFor(tx, i, model.WantTerminated, lostReason(host)); err != nil {
				return err
			}
			i = store.Instances.Get(tx, i.ID)
		}
		if b := Boot(tx, i); b != nil && b.Phase < model.PhaseReleased && b.Host == host {
			end := BootReport{Instance: i.ID, Epoch: b.Epoch, Phase: model.PhaseReleased, Cause: model.EndCrashed, Reason: lostReason(host)}
			return ReportBoot(tx, b.Host, end)
		}
	}
	return nil
}

// loseVolume records that a host was lost, and with it the file that it had of a volume. The volume goes into the
// "error" state, unless its data can be recreated. A volume that was still being copied to the lost host stays on its
// source host.
func loseVolume(tx *store.Tx, id, host string) error {
	v := store.Volumes.Get(tx, id)
	if v == nil {
		return nil
	}

	next := *v
	switch {
	case v.State == model.VolumeDeleting, v.Host != host && v.From != host:
		return handleDeletedFile(tx, v, host)
	case v.From != "" && v.Host == host:
		next.Host, next.From = v.From, ""
		return store.Volumes.Put(tx, &next)
	case v.From == host:
		next.Leftovers = append(slices.Clone(v.Leftovers), v.Host)
	case copies.Replaceable(tx, v):
		next.Host = ""
		return store.Volumes.Put(tx, &next)
	}

	lost := detachedCopy(tx, &next)
	lost.State, lost.Host, lost.From, lost.Made = model.VolumeError, "", "", false
	lost.Missing, lost.Loading, lost.Base = false, false, ""
	lost.Fault, lost.Restore = "the volume's host was lost, together with the data written there", ""
	if item := copies.ItemOf(v); item.Kept && item.Kind == copies.Volume {
		// The row stays, because the disk can still be regained if its machine joins again.
		lost.Fault = "this old disk from before a failover was lost with its host; the volume that replaced it is not affected, " +
			"so you can delete this volume"
	}
	return store.Volumes.Put(tx, lost)
}

// dropSlotsOn gives up the slots that a capacity reservation has on one host. A slot is the room that is set aside for
// one instance. The control plane later looks for replacements on other hosts.
func dropSlotsOn(tx *store.Tx, r *model.CapacityReservation, host string) error {
	row := *r
	row.Slots = row.CloneSlots()
	if err := addReservedUsage(tx, &row, host, -row.Slots[host]); err != nil {
		return err
	}
	delete(row.Slots, host)
	return store.CapacityReservations.Put(tx, &row)
}
