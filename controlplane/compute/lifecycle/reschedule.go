package lifecycle

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A host may fail to start a guest because its disk is full, the image cannot be fetched, or libvirt fails. The
// instance then stays pending and keeps its ID and addresses, and Reschedule creates its next boot (one run of its
// guest) on another host. This is safe because the host has reported that the guest never ran and never will.

// maxLaunchHosts is the most hosts on which a boot is attempted. If it fails on that many, the hosts are probably not
// the cause.
const maxLaunchHosts = 3

// reconnectGrace is how long a boot that finds no capacity waits for hosts that have just disconnected. All hosts
// disconnect briefly when another server becomes the cluster's leader.
const reconnectGrace = time.Minute

// shouldReschedule reports whether an ended boot should be retried on another host.
func shouldReschedule(tx *store.Tx, i *model.Instance, b *model.Boot) bool {
	if !tx.Knows(schema.BootRetries) || b.Cause != model.EndFailed || i.Effective() != model.WantRunning || len(b.Attempts)+1 >= maxLaunchHosts {
		return false
	}
	if i.Placement.Tenancy == "host" { // the account has chosen a host that is reserved for it (an EC2 Dedicated Host)
		return false
	}
	if TestedHost(tx, i.Account) != "" { // a retry elsewhere would hide the fault that a host's self-test looks for
		return false
	}

	on := hostsWithVolume(tx, i, b)
	for h := range store.HostsByZone.All(tx, store.Key(i.Region, i.Zone)) {
		if h.ID != b.Host && !wasTried(b.Attempts, h.ID) && (on == nil || slices.Contains(on, h.ID)) {
			return true
		}
	}
	return false
}

// wasTried reports whether one of the attempts was made on a host.
func wasTried(all []model.Attempt, host string) bool {
	return slices.ContainsFunc(all, func(a model.Attempt) bool { return a.Host == host })
}

// hostsWithVolume returns the hosts that can access or create the root volume of an ended boot. Nil means all hosts.
func hostsWithVolume(r store.Reader, i *model.Instance, b *model.Boot) []string {
	h := store.Hosts.Get(r, b.Host)
	shared := h != nil && h.Storage != ""
	v := store.Volumes.Get(r, i.RootVolume)
	if b.IsFirst() && (!shared || v == nil || v.State == model.VolumeCreating) {
		return nil // the volume has no data yet
	}
	return HostsSharingStorage(r, i, b.Host)
}

// HostsSharingStorage returns the hosts on which an instance can start if its root volume is on the given host: that
// host, and the hosts that share its storage.
func HostsSharingStorage(r store.Reader, i *model.Instance, host string) []string {
	out := []string{host}
	was := store.Hosts.Get(r, host)
	if was == nil || was.Storage == "" {
		return out
	}
	for h := range store.HostsByZone.All(r, store.Key(i.Region, i.Zone)) {
		if h.ID != host && h.Storage == was.Storage {
			out = append(out, h.ID)
		}
	}
	return out
}

// Reschedule creates the next boot of an instance on another host, after its host could not start the guest. If no host
// has capacity, the boot fails permanently. Reschedule does nothing for an instance in any other state.
func Reschedule(tx *store.Tx, id string, policy scheduler.Policy) error {
	i := store.Instances.Get(tx, id)
	if i == nil || i.Effective() != model.WantRunning {
		return nil
	}
	old := Boot(tx, i)
	if old == nil || !old.Elsewhere {
		return nil
	}

	attempts := append(slices.Clone(old.Attempts), model.Attempt{Host: old.Host, Reason: old.Reason})
	request := rescheduleRequest(tx, i, old, attempts)
	place, why := scheduler.Place(View(tx, i.Region, policy), request)
	if len(place.Assignments) == 0 {
		if hostWentDownWithin(tx, i, reconnectGrace) {
			return nil
		}
		return failUnplaceable(tx, i, old, why.String())
	}

	assignment := place.Assignments[0]
	if r := store.CapacityReservations.Get(tx, old.Reservation); assignment.Reservation == "" && r != nil && r.State == model.ReservationActive && r.Available() > 0 {
		assignment.Reservation = r.ID
	}
	assignment.Why = fmt.Sprintf("%s could not start it (%s); %s", old.Host, old.Reason.Message, assignment.Why)
	if err := setVolumesHost(tx, i, assignment.Host); err != nil {
		return err
	}

	next := *i
	next.Epoch = next.NextEpoch()
	if next.Placement.Chosen {
		next.Placement.Partition = assignment.Partition
	}
	if err := store.Instances.Put(tx, &next); err != nil {
		return err
	}
	if err := BeginIn(tx, &next, Size{old.VCPUs, old.MemoryMiB, old.Network}, assignment); err != nil {
		return err
	}

	b := *Boot(tx, &next)
	b.Attempts, b.First = attempts, old.IsFirst()
	return store.Boots.Put(tx, &b)
}

// rescheduleRequest returns a scheduler request that avoids the hosts on which the instance has already failed to
// start.
func rescheduleRequest(tx *store.Tx, i *model.Instance, old *model.Boot, attempts []model.Attempt) scheduler.Request {
	r := requestOf(tx, i, old)
	r.Hosts = hostsWithVolume(tx, i, old)
	for _, a := range attempts {
		r.Avoid = append(r.Avoid, a.Host)
	}
	if old.IsFirst() {
		r.Volumes = volumesToPlace(tx, i.ID)
	}

	if r.Group != nil && i.Placement.Chosen {
		r.Group.Partition = 0
	}
	if c := store.CapacityReservations.Get(tx, old.Reservation); c != nil && c.State == model.ReservationActive {
		for _, host := range slotHosts(tx, c) {
			r.Slots = append(r.Slots, scheduler.Slot{Reservation: c.ID, Host: host, Count: c.Slots[host]})
		}
	}
	return r
}

// setVolumesHost records that an instance's volumes are now on the given host. It copies no data.
func setVolumesHost(tx *store.Tx, i *model.Instance, host string) error {
	for v := range store.VolumesByInstance.All(tx, i.ID) {
		next := *v
		next.Host = host
		if err := store.Volumes.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// hostWentDownWithin reports whether a host of the instance's zone went down less than d ago, and so may return soon.
// Hosts that are cordoned (closed to new guests) do not count.
func hostWentDownWithin(tx *store.Tx, i *model.Instance, d time.Duration) bool {
	for h := range store.HostsByZone.All(tx, store.Key(i.Region, i.Zone)) {
		if !h.Up && !h.Cordoned && tx.Now().Sub(h.UpChanged) < d {
			return true
		}
	}
	return false
}

// failUnplaceable fails a boot for which no other host is available. why, the scheduler's explanation, reveals other
// accounts' use of the hosts. It therefore goes into the boot's list of events, which only operators see, and not into
// the error that the instance's account sees.
func failUnplaceable(tx *store.Tx, i *model.Instance, old *model.Boot, why string) error {
	if err := addTimelineEvent(tx, old.ID, "no host", why); err != nil {
		return err
	}

	old = store.Boots.Get(tx, old.ID)
	next := *old
	next.Elsewhere = false
	next.Reason = faultReason(old.Reason, "the guest could not be started")
	next.Reason.Message = clip(next.Reason.Message + "; no other host can run the instance")
	if err := store.Boots.Put(tx, &next); err != nil {
		return err
	}
	return releaseAddresses(tx, i)
}

// releaseAddresses releases the auto-assigned public addresses of an instance's interfaces.
func releaseAddresses(tx *store.Tx, i *model.Instance) error {
	for _, id := range i.Interfaces {
		if err := ReleasePublicAddress(tx, id); err != nil {
			return err
		}
	}
	return nil
}
