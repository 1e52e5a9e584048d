package lifecycle

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
)

// Retired is the reason for the stop of an instance whose host is drained.
var Retired = model.ReasonFor("Server.ScheduledStop", "Stopped due to a scheduled retirement: its host is being drained")

// Cordon lets a host take new boots, or not. It changes nothing that runs. A host that
// is not cordoned is not draining either, and is trusted again if launches failed there.
func Cordon(tx *store.Tx, id string, on bool) error {
	h := store.Hosts.Get(tx, id)
	if h == nil || h.Cordoned == on && (on || !h.Draining && h.Failing == (model.Failing{})) {
		return nil
	}
	next := *h
	next.Cordoned, next.Draining = on, on && h.Draining
	if !on {
		next.Failing = model.Failing{}
	}
	return store.Hosts.Put(tx, &next)
}

// Drain cordons a host and stops what is to run on it, as its users would: guests are
// asked to shut down. It returns the instances that it stopped.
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
	for _, b := range live(tx, id) {
		i := store.Instances.Get(tx, b.Instance)
		if i == nil || i.Epoch != b.Epoch || i.Effective() != model.WantRunning {
			continue
		}
		if err := stopFor(tx, i, model.WantStopped, Retired); err != nil {
			return nil, err
		}
		stopped = append(stopped, i.ID)
	}
	return stopped, nil
}

// stopFor ends an instance's guest for a reason of the operator's.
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

// live returns the boots that a host has not ended.
func live(r store.Reader, host string) []*model.Boot {
	var out []*model.Boot
	for b := range store.Boots.By(r, "host", host) {
		if b.Phase < model.PhaseEnded {
			out = append(out, b)
		}
	}
	return out
}

// Remove takes a host out of the cluster for good: it cannot register again. It refuses
// as long as anything is there that would be lost: guests, instances' volumes, a
// Dedicated Host, reserved capacity. The host must be cordoned, so that nothing new
// comes while it is emptied.
func Remove(tx *store.Tx, id string) error {
	h := store.Hosts.Get(tx, id)
	if h == nil {
		return nil
	}
	held := func(format string, args ...any) error {
		return apierr.New("DependencyViolation", "host %s cannot be removed: %s", id, fmt.Sprintf(format, args...))
	}
	u := usage(tx, id)
	volumes := slices.Collect(store.Volumes.By(tx, "host", id))
	leftovers := slices.Clone(volumes)
	left := func(v *model.Volume) bool { return v.Host != id && v.From != id }
	volumes, leftovers = slices.DeleteFunc(volumes, left), slices.DeleteFunc(leftovers, func(v *model.Volume) bool { return !left(v) })
	switch boots := live(tx, id); {
	case !h.Cordoned:
		return held("it still accepts new instances; run `mica host drain` first")
	case len(boots) > 0:
		return held("it still has %d guests, such as %s; run `mica host drain` to migrate or stop them", len(boots), boots[0].Instance)
	case len(volumes) > 0 && volumes[0].Instance != "":
		return held("it has %d volumes, such as %s of instance %s; terminate the instances, or use --lost if the host will not come back",
			len(volumes), volumes[0].ID, volumes[0].Instance)
	case len(volumes) > 0:
		return held("it has %d volumes, such as %s (%s) of account %s; delete the volumes, or use --lost if the host will not come back",
			len(volumes), volumes[0].ID, volumes[0].State, volumes[0].Account)
	case u.Allocation != "":
		return held("it is the Dedicated Host %s of account %s", u.Allocation, u.AllocatedTo)
	case u.Reserved > 0:
		return held("it holds %d capacity reservation slots, and no other host has capacity for them yet", u.Reserved)
	}
	if s := onlyThere(tx, h); s != nil && h.Up {
		return held("no other host can access its repository, which holds snapshots such as %s of account %s; "+
			"delete the snapshots, or start another host with the same --snapshots", s.ID, s.Account)
	}
	if err := loseSnapshots(tx, id); err != nil {
		return err
	}
	for _, v := range leftovers {
		if err := fileDeleted(tx, v, id); err != nil {
			return err
		}
	}
	if err := errorsOf(forgetDevices(tx, id), store.HostUsage.Delete(tx, id)); err != nil {
		return err
	}
	if err := store.RemovedHosts.Put(tx, &model.RemovedHost{ID: id, Name: h.Name, Removed: tx.Now()}); err != nil {
		return err
	}
	return store.Hosts.Delete(tx, id)
}

// Lost is the reason for the end of an instance whose host was given up.
func lostReason(host string) model.Reason {
	return model.ReasonFor("Server.HostLost", fmt.Sprintf("host %s was lost, together with the instance's volume", host))
}

// GiveUp lets go of all that is on a host that is down and will not come back: its
// instances are terminated, its volumes deleted, its Dedicated Host released. What has
// storage that other hosts have too is for Recover, and is left alone.
func GiveUp(tx *store.Tx, id string) error {
	h := store.Hosts.Get(tx, id)
	switch {
	case h == nil:
		return nil
	case h.Up:
		return apierr.New("IncorrectState", "host %s is up: only one that is down can be removed as lost", id)
	case h.Storage != "":
		return apierr.New("IncorrectState",
			"host %s uses the shared storage %s, so its instances can be recovered; start or terminate them first", id, h.Storage)
	}
	if err := Cordon(tx, id, true); err != nil {
		return err
	}
	volumes := slices.Collect(store.Volumes.By(tx, "host", id))
	for _, v := range volumes {
		if err := giveUp(tx, v); err != nil {
			return err
		}
	}
	for _, v := range volumes {
		if err := loseVolume(tx, v.ID, id); err != nil {
			return err
		}
	}
	if err := loseSnapshots(tx, id); err != nil {
		return err
	}
	for _, r := range slices.Collect(store.CapacityReservations.By(tx, "slot", id)) {
		if err := dropSlotsOn(tx, r, id); err != nil {
			return err
		}
	}
	if d := store.DedicatedHosts.First(tx, "host", id); d != nil {
		next := *d
		next.Released, next.Host = tx.Now(), ""
		if err := store.DedicatedHosts.Put(tx, &next); err != nil {
			return err
		}
		return Allocate(tx, id, "", "")
	}
	return nil
}

// giveUp lets go of an instance whose root volume's host is lost.
func giveUp(tx *store.Tx, v *model.Volume) error {
	if i := store.Instances.Get(tx, v.Instance); i != nil && i.RootVolume == v.ID {
		if i.Terminated.IsZero() { // first: else it would be started again
			if err := stopFor(tx, i, model.WantTerminated, lostReason(v.Host)); err != nil {
				return err
			}
			i = store.Instances.Get(tx, i.ID)
		}
		if b := Boot(tx, i); b != nil && b.Phase < model.PhaseReleased {
			end := BootReport{Instance: i.ID, Epoch: b.Epoch, Phase: model.PhaseReleased, Cause: model.EndCrashed, Reason: lostReason(v.Host)}
			return ReportBoot(tx, b.Host, end)
		}
	}
	return nil
}

// loseVolume notes that a host is lost with what it has of a volume. One that was to stay is shown
// to its owner as lost; one that was on its way there is where it was.
func loseVolume(tx *store.Tx, id, host string) error {
	v := store.Volumes.Get(tx, id)
	if v == nil {
		return nil
	}
	next := *v
	switch {
	case v.State == model.VolumeDeleting, v.Host != host && v.From != host:
		return fileDeleted(tx, v, host)
	case v.From != "" && v.Host == host:
		next.Host, next.From = v.From, ""
		return store.Volumes.Put(tx, &next)
	case v.From == host:
		next.Leftovers = append(slices.Clone(v.Leftovers), v.Host)
	}
	lost := freeVolume(tx, &next)
	lost.State, lost.Host, lost.From, lost.Made = model.VolumeError, "", "", false
	lost.Fault, lost.Restore = "the volume's host was lost, together with the data written there", ""
	return store.Volumes.Put(tx, lost)
}

// dropSlotsOn lets go of a reservation's slots on one host; the control loop looks for
// room elsewhere.
func dropSlotsOn(tx *store.Tx, r *model.CapacityReservation, host string) error {
	row := *r
	row.Slots = row.CloneSlots()
	if err := reserve(tx, &row, host, -row.Slots[host]); err != nil {
		return err
	}
	delete(row.Slots, host)
	return store.CapacityReservations.Put(tx, &row)
}
