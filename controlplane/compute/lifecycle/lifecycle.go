// Package lifecycle implements the state transitions of instances, boots, volumes and public addresses. Its functions
// run in a transaction, and no other code changes those states. Package ec2 calls them for user requests, package
// dispatch for host reports, and package control when time has passed.
//
// A boot is one run of an instance's guest on one host. Its epoch is its sequence number within the instance. Every
// start, automatic restart and live migration creates a new boot.
//
// The pure, table-driven function decide chooses the next transition, and Settle applies it. Settle looks only at the
// current state, so it may be called for any instance at any time. DueAt returns the time at which Settle next has work
// to do. ReportBoot and the functions that change the desired state call Settle in the same transaction, so no reader
// sees a guest that has ended but still holds its address.
package lifecycle

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The deadlines of transitional states, and how long a final state stays visible.
const (
	// LaunchLimit is how long a boot may take until its guest executes the first instruction. The longest step is
	// fetching a large image from another machine.
	LaunchLimit = 15 * time.Minute
	// StopLimit is how long a guest has to shut down, whether on its own or on request. The host normally forces the
	// guest off sooner. This limit applies if the host did not.
	StopLimit = 5 * time.Minute
	// HibernateLimit is how long a host has to save a guest's memory.
	HibernateLimit = 30 * time.Minute
	// UnresponsiveLimit is how long a host may take to end a guest before users are told that the host is not
	// responding.
	UnresponsiveLimit = 10 * time.Minute
	// TerminatedVisibleFor is how long a terminated instance stays visible.
	TerminatedVisibleFor = time.Hour
)

// Boot returns an instance's current boot, which is the latest run of its guest, or nil.
func Boot(r store.Reader, i *model.Instance) *model.Boot {
	return store.Boots.Get(r, model.BootID(i.ID, i.Epoch))
}

// State returns an instance's state as the EC2 API shows it, such as pending, running or stopped.
func State(r store.Reader, i *model.Instance) model.State { return model.StateOf(i, Boot(r, i)) }

// Want is the action that a host must take for a boot.
type Want int

// The actions that can be requested of a host.
const (
	Run     Want = iota // start the guest, or keep it running
	End                 // ask the guest to shut down, then force it off
	Destroy             // force the guest off immediately
)

// WantOf returns the action that the host must take for an instance's current boot. The guest of a terminated instance
// gets time to shut down only if one of its volumes will be kept.
func WantOf(r store.Reader, i *model.Instance, b *model.Boot) Want {
	want := i.Effective()
	switch {
	case want == model.WantRunning:
		if t := ReplacingRoot(r, i.ID); t != nil && t.Old == i.RootVolume && b.Phase == model.PhaseRunning {
			return End
		}
		return Run
	case i.ForceStop || b.Phase < model.PhaseRunning:
		return Destroy
	case want == model.WantTerminated && !keepsVolumes(r, i.ID):
		return Destroy
	}
	return End
}

// Begin creates the boot of an instance's current epoch on a host, and reserves the host's capacity. why is the
// scheduler's explanation of its choice. The caller must have run the scheduler and stored the instance in this
// transaction, so that the capacity is still free. The previous boot is kept for its list of events, and older boots
// are deleted.
func Begin(tx *store.Tx, i *model.Instance, size Size, host, why string) error {
	return BeginIn(tx, i, size, scheduler.Assignment{Host: host, Partition: i.Placement.Partition, Why: why})
}

// BeginIn is like Begin, but takes the scheduler's whole assignment. Besides the host, that can name a partition of a
// placement group, or a capacity reservation to use.
func BeginIn(tx *store.Tx, i *model.Instance, size Size, assignment scheduler.Assignment) error {
	return createBoot(tx, i, newBoot(tx, i, i.Epoch, size, assignment))
}

// createBoot writes an instance's new boot, and reserves the boot's resources.
func createBoot(tx *store.Tx, i *model.Instance, b *model.Boot) error {
	if err := pickDevices(tx, i, b); err != nil {
		return err
	}
	if err := store.Boots.Put(tx, b); err != nil {
		return err
	}
	if err := firstError(reserveResources(tx, b), bringVolumes(tx, i.ID, b.Host)); err != nil {
		return err
	}
	return deleteOldBoots(tx, i)
}

// newBoot returns the row of a boot on the host that the scheduler has assigned. It decides the guest's virtual
// hardware.
func newBoot(tx *store.Tx, i *model.Instance, epoch int64, size Size, assignment scheduler.Assignment) *model.Boot {
	now, machine, agent := tx.Now(), "", false
	h := store.Hosts.Get(tx, assignment.Host)
	if h != nil {
		machine, agent = h.Machine, slices.Contains(h.Features, model.FeatureGuestAgent)
	}
	return &model.Boot{
		ID: model.BootID(i.ID, epoch), Instance: i.ID, Epoch: epoch, Host: assignment.Host,
		VCPUs: size.VCPUs, MemoryMiB: size.MemoryMiB, Network: size.Network, Created: now, LastChange: now, Placement: assignment.Why,
		Pinning: pinningOf(assignment),
		Steps:   []model.BootEvent{{Name: "accepted", At: now}, {Name: "placed", At: now, Detail: assignment.Host}},
		Account: i.Account, Dedicated: i.Placement.Tenancy == "dedicated",
		Group: i.Placement.GroupID, Partition: assignment.Partition, Reservation: assignment.Reservation, Machine: machine, GuestAgent: agent, Spot: i.Spot.Request != "",
		Hardware:    hardwareOn(i, h, size.MemoryMiB),
		StatusCheck: firstStatusCheck(tx, i, epoch, h),
	}
}

// deleteOldBoots deletes the boots that are older than the previous boot. The destination boot of a migration is kept
// until its host has reported cleaning it up, because that host may have a guest that never ran.
func deleteOldBoots(tx *store.Tx, i *model.Instance) error {
	boots := slices.Collect(store.BootsByInstance.All(tx, i.ID))
	last := int64(0)
	for _, b := range boots {
		if b.Epoch < i.Epoch && !b.Migrating() {
			last = max(last, b.Epoch)
		}
	}

	for _, b := range boots {
		if b.Epoch >= last || (b.Migrating() && b.Phase < model.PhaseReleased) || holdsDevices(tx, b) {
			continue
		}
		if err := store.Boots.Delete(tx, b.ID); err != nil {
			return err
		}
	}
	return nil
}

// Stop sets an instance's desired state to stopped, and records that the user asked for it. With force, the guest gets
// no time to shut down. If the desired state is already stopped, only force has an effect: it also discards the saved
// memory of a hibernated instance.
func Stop(tx *store.Tx, i *model.Instance, force bool) error {
	if i.Effective() == model.WantStopped {
		if !force || (i.ForceStop && i.Memory == "") {
			return nil
		}
		next := *i
		next.ForceStop = true
		dropMemory(&next, "User initiated shutdown")
		return store.Instances.Put(tx, &next)
	}
	return setDesiredState(tx, i, model.WantStopped, force)
}

// Terminate sets an instance's desired state to terminated. It changes nothing if that is already the desired state.
func Terminate(tx *store.Tx, i *model.Instance, force bool) error {
	if i.Effective() == model.WantTerminated {
		return nil
	}
	return setDesiredState(tx, i, model.WantTerminated, force)
}

// setDesiredState records a user's request to stop or terminate an instance, and applies the transitions that follow.
func setDesiredState(tx *store.Tx, i *model.Instance, d model.Desired, force bool) error {
	next := *i
	next.Desired, next.DesiredAt, next.ForceStop = d, tx.Now(), force
	next.Reason = model.ReasonFor("Client.UserInitiatedShutdown", "User initiated shutdown")
	if next.Hibernated() {
		next.Reason = model.ReasonFor(codeHibernated, "User initiated hibernate")
	}
	next.Transition = "User initiated (" + tx.Now().Format("2006-01-02 15:04:05 GMT") + ")"

	if err := store.Instances.Put(tx, &next); err != nil {
		return err
	}

	if !hasLiveBoot(tx, i.ID) { // no guest exists, so no host report will trigger this cleanup
		if err := firstError(releaseAddresses(tx, i), finishPendingAttachments(tx, i.ID, false)); err != nil {
			return err
		}
	}
	_, err := Settle(tx, i.ID)
	return err
}
