package lifecycle

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Before an instance restarts on another host, its old guest must certainly have stopped, or two guests would write to
// one disk. Each host therefore runs a guardian, a watchdog process. The host holds a lease, a time-limited permission
// that it renews while it can reach the cluster. When the lease expires, the guardian kills the guarded guests, which
// are those that may be restarted elsewhere. A host is fenced once that must have happened. A boot is one run of a
// guest, and its epoch is its sequence number.

// Recoverable reports whether an instance may be started on another host if the boot's host is lost. Automatic recovery
// must not be disabled, and the instance must be on shared storage or have automatic failover to a replica (a recent
// copy of its disks on another host). A host that was turned off with the whole cloud keeps its instances.
func Recoverable(r store.Reader, i *model.Instance, b *model.Boot) bool {
	if i.AutoRecovery == "disabled" || (b.Epoch != i.Epoch && !b.Incoming()) {
		return false
	}
	h := store.Hosts.Get(r, b.Host)
	return h != nil && h.Shutdown == "" && (h.Storage != "" || failsOverAutomatically(r, i, h))
}

// NeedsRecovery reports whether an instance that should be running has lost its guest to the guardian, and must be
// restarted by Recover. Either the host has reported that the guardian killed the guest, or the guest is guarded and
// fenced returns true for its host.
func NeedsRecovery(r store.Reader, i *model.Instance, fenced func(host string) bool) bool {
	b := Boot(r, i)
	if b == nil || i.Effective() != model.WantRunning {
		return false
	}
	if b.Phase >= model.PhaseEnded {
		// The guardian may have killed the guest during a shutdown, if the quorum was lost before the guest's release.
		h := store.Hosts.Get(r, b.Host)
		return b.Cause == model.EndFenced && (h == nil || h.Shutdown == "")
	}
	// An automatic restart that is not running yet also counts as guarded: either its host has not received it, or the
	// host guards it before the guest runs. This does not hold once the servers have exempted the boot from the
	// guardian, which raises Guard.Round.
	marked := b.Guarded || (b.Restart.Why != "" && b.Phase < model.PhaseRunning && b.Guard.Round == 0)
	return marked && Recoverable(r, i, b) && fenced(b.Host)
}

// Recover restarts an instance whose host lost contact. With shared storage, it creates the next boot on another host
// with the same storage. With local disks, it starts the instance from their copy on another host. The instance keeps
// its IP addresses. When the old host returns, it learns that its boot has been superseded.
//
// If no host has capacity, Recover changes nothing and must be called again. It also does nothing unless NeedsRecovery
// is true.
func Recover(tx *store.Tx, id string, policy scheduler.Policy, fenced func(host string) bool) error {
	i := store.Instances.Get(tx, id)
	if i == nil || !NeedsRecovery(tx, i, fenced) {
		return nil // the host came back, or the instance has changed since
	}

	old := Boot(tx, i)
	was := store.Hosts.Get(tx, old.Host)
	if was == nil {
		return nil
	}

	request := sharedStorageRequest(tx, i, old, was)
	if was.Storage == "" && !was.Up {
		return failOverAutomatically(tx, i, was, policy)
	} else if was.Storage == "" { // the host is back, and its disks have the newest data
		request.Hosts = []string{was.ID}
	}
	request.Hosts = slices.DeleteFunc(request.Hosts, fenced) // a fenced host may not be marked as down yet
	place, _ := scheduler.Place(View(tx, i.Region, policy), request)
	if len(place.Assignments) == 0 {
		return nil
	}

	assigned := place.Assignments[0]
	if was.Storage != "" {
		assigned.Why = fmt.Sprintf("recovered from %s on shared storage %s: %s", old.Host, was.Storage, assigned.Why)
	}
	if err := endFenced(tx, id, fmt.Sprintf("host %s lost contact with the cluster and stopped the guest when its lease expired", old.Host)); err != nil {
		return err
	}

	i = store.Instances.Get(tx, id)
	if err := setVolumesHost(tx, i, assigned.Host); err != nil {
		return err
	}
	next := *i
	next.Epoch = next.NextEpoch()
	if err := store.Instances.Put(tx, &next); err != nil {
		return err
	}

	b := newBoot(tx, &next, next.Epoch, Size{old.VCPUs, old.MemoryMiB, old.Network}, assigned)
	b.Restart = model.Restart{Why: "its host " + old.Host + " was lost", ByHost: true, After: tx.Now()}
	if err := createBoot(tx, &next, b); err != nil {
		return err
	}
	_, err := Settle(tx, id)
	return err
}

// endFenced records that an instance's current boot has ended, without a report from its host. If the guest still
// exists, the host destroys it on its return.
func endFenced(tx *store.Tx, id, why string) error {
	i := store.Instances.Get(tx, id)
	old := Boot(tx, i)
	if old == nil || old.Phase >= model.PhaseEnded {
		return nil
	}

	end := *old
	end.Phase, end.Cause, end.LastChange, end.Reason = model.PhaseEnded, model.EndFenced, tx.Now(), model.ReasonFor("Server.HostLost", why)
	if err := store.Boots.Put(tx, &end); err != nil {
		return err
	}
	return firstError(releaseCapacity(tx, i, old), finishPendingAttachments(tx, id, true), abortMigration(tx, old, "host "+old.Host+" was lost"))
}

// HostWithRoom returns the ID of a host among hosts that has capacity for an instance and for new copies of its
// volumes, or "".
func HostWithRoom(r store.Reader, i *model.Instance, hosts []*model.Host, policy scheduler.Policy) string {
	last := Boot(r, i)
	if last == nil {
		return ""
	}
	request := requestOf(r, i, last)
	request.Volumes, request.Hosts = volumesToPlace(r, i.ID), []string{}
	for _, h := range hosts {
		request.Hosts = append(request.Hosts, h.ID)
	}
	if place, _ := scheduler.Place(View(r, i.Region, policy), request); len(place.Assignments) > 0 {
		return place.Assignments[0].Host
	}
	return ""
}

// sharedStorageRequest returns a scheduler request for an instance's next boot, restricted to the hosts that share the
// storage of source.
func sharedStorageRequest(tx *store.Tx, i *model.Instance, old *model.Boot, source *model.Host) scheduler.Request {
	r := requestOf(tx, i, old)
	r.Hosts = []string{}
	for h := range store.HostsByZone.All(tx, store.Key(i.Region, i.Zone)) {
		if h.Storage != "" && h.Storage == source.Storage {
			r.Hosts = append(r.Hosts, h.ID)
		}
	}
	return r
}

// requestOf returns a scheduler request for a new boot with the same requirements as an instance's current boot.
func requestOf(tx store.Reader, i *model.Instance, old *model.Boot) scheduler.Request {
	r := scheduler.Request{Account: i.Account, Zones: []string{i.Zone}, Arch: i.Arch, Accel: i.Placement.Accel, VCPUs: old.VCPUs, MemoryMiB: old.MemoryMiB, Min: 1, Max: 1, Firmware: i.Firmware, Features: i.Needs(), Disks: len(DataVolumes(tx, i))}
	r.Processor, r.CPULevel = ProcessorToResume(tx, i), Requirements(i).CPULevel
	RequireLANs(tx, i, &r)
	RequireIPv6(tx, i, &r)
	RequireMirroring(tx, i, &r)
	RequireHostedZones(tx, i.VPCID, &r)
	r.Devices = i.Devices
	r.Cores = CoresOf(i)

	switch i.Placement.Tenancy {
	case "dedicated":
		r.Tenancy = scheduler.Dedicated
	case "host":
		r.Tenancy = scheduler.OnDedicatedHost
	}

	if g := store.PlacementGroups.Get(tx, old.Group); g != nil {
		r.Group = GroupOf(tx, g)
		r.Group.Partition = old.Partition
		at := slices.IndexFunc(r.Group.Members, func(m scheduler.Member) bool { return m.Host == old.Host })
		if at >= 0 && old.Phase < model.PhaseEnded { // do not count the boot that is being replaced
			r.Group.Members[at].Boots--
			if r.Group.Members[at].Boots == 0 {
				r.Group.Members = slices.Delete(r.Group.Members, at, at+1)
			}
		}
	}
	return r
}

// releaseCapacity releases the host capacity that a boot holds.
func releaseCapacity(tx *store.Tx, _ *model.Instance, b *model.Boot) error {
	return releaseUsage(tx, b)
}
