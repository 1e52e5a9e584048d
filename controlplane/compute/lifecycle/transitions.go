package lifecycle

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// GuestShutdownReason is the state reason for an instance whose guest shut down without being asked to.
var GuestShutdownReason = model.ReasonFor("Client.InstanceInitiatedShutdown", "Instance initiated shutdown")

// nextAction is the transition to apply to an instance next.
type nextAction int

const (
	noTransition          nextAction = iota // there is nothing to do now
	awaitRecovery                           // the host lost contact: wait for Recover or PlaceRestored to restart the instance
	awaitReschedule                         // the host could not start the guest: wait for Reschedule to try another host
	handleGuestShutdown                     // the guest shut itself down: stop or terminate the instance, as its owner chose
	handleCrash                             // the guest crashed: stop, and record the reason
	handleStartFailure                      // the guest never ran: terminate if this was the first launch, otherwise stop
	handleLaunchTimeout                     // the launch took too long: proceed as for handleStartFailure
	forceOff                                // the guest did not shut down in time: destroy it
	forceOffGuestShutdown                   // the guest began to shut itself down, but did not finish in time: destroy it
	setUnresponsiveReason                   // tell the user that the host is not responding
	releaseTerminated                       // the guest has ended: release a terminated instance's interfaces and volumes
	deleteRows                              // the instance was terminated long enough ago: delete it from the database
	startQueued                             // the instance was waiting for its turn to start, and may start now
	setLateReason                           // tell the user that the restart is overdue
)

// situation is the input of decide. It contains an instance and its current boot, which is one run of its guest on a
// host.
type situation struct {
	i              *model.Instance // the instance
	b              *model.Boot     // nil if the instance never had a boot, or the boot was deleted
	hostGone       bool            // the boot's host was removed from the cluster
	holdsDevices   bool            // the instance is terminated, but a host has not yet freed its devices, such as GPUs
	copyingVolumes bool            // a volume of the instance is still being copied to the host
	startAt        time.Time       // when a queued boot may start; zero if it must wait for other boots
}

// alive reports whether the instance has a boot that has not ended.
func (s situation) alive() bool { return s.b != nil && s.b.Phase < model.PhaseEnded }

// immediateRules are the transitions that apply at once, without a deadline. The first rule that matches applies.
var immediateRules = []struct {
	when func(situation) bool // the condition
	then nextAction           // the action to take if the condition holds
}{
	{func(s situation) bool {
		return s.i.Effective() == model.WantTerminated && !s.alive() && s.i.Terminated.IsZero()
	}, releaseTerminated},
	{func(s situation) bool { return s.endedUnexpectedly() && s.b.Cause == model.EndPoweroff }, handleGuestShutdown},
	{func(s situation) bool {
		return s.endedUnexpectedly() && (s.b.Cause == model.EndFenced || s.b.Cause == model.EndRestored)
	}, awaitRecovery},
	{func(s situation) bool { return s.endedUnexpectedly() && s.b.Elsewhere }, awaitReschedule},
	{func(s situation) bool { return s.endedUnexpectedly() && s.b.Cause == model.EndFailed }, handleStartFailure},
	{func(s situation) bool { return s.endedUnexpectedly() }, handleCrash},
	{func(s situation) bool {
		return s.i.Effective() == model.WantRunning && s.b != nil && s.b.Phase < model.PhaseRunning && s.b.Reason.Code != ""
	}, handleStartFailure},
}

// endedUnexpectedly reports whether the guest has ended although the instance should be running.
func (s situation) endedUnexpectedly() bool {
	return s.i.Effective() == model.WantRunning && s.b != nil && !s.alive()
}

// deadlines are the transitions that apply when an instance stays in one of EC2's states, such as pending or stopping,
// for too long. Every state that an instance should leave by itself has a deadline.
var deadlines = []struct {
	in    model.State               // the state in which the deadline applies
	when  func(situation) bool      // a further condition; nil means always
	since func(situation) time.Time // when the waiting began
	after time.Duration             // how long it may last
	then  nextAction                // the action to take at the deadline
}{
	{model.StatePending, func(s situation) bool { return !s.copyingVolumes }, func(s situation) time.Time { return s.i.LaunchTime }, LaunchLimit, handleLaunchTimeout},
	{model.StateRunning, needsLateReason, func(s situation) time.Time { return s.b.Restart.Begun }, LaunchLimit, setLateReason},
	{model.StateStopping, guestInitiated, lastChange, StopLimit, forceOffGuestShutdown},
	{model.StateShuttingDown, guestInitiated, lastChange, StopLimit, forceOffGuestShutdown},
	{model.StateStopping, gracefulShutdown, endDecidedAt, StopLimit, forceOff},
	{model.StateStopping, savingMemory, endDecidedAt, HibernateLimit, forceOff},
	{model.StateShuttingDown, gracefulShutdown, endDecidedAt, StopLimit, forceOff},
	{model.StateStopping, needsUnresponsiveReason, endDecidedAt, UnresponsiveLimit, setUnresponsiveReason},
	{model.StateShuttingDown, needsUnresponsiveReason, endDecidedAt, UnresponsiveLimit, setUnresponsiveReason},
	{model.StateTerminated, removable, func(s situation) time.Time { return s.i.Terminated }, TerminatedVisibleFor, deleteRows},
}

// guestInitiated reports whether the guest is shutting down without being asked to.
func guestInitiated(s situation) bool { return s.i.Effective() == model.WantRunning }

// gracefulShutdown reports whether the guest was asked to shut down and has not been forced off yet.
func gracefulShutdown(s situation) bool {
	return !guestInitiated(s) && !s.i.ForceStop && !savingMemory(s)
}

// savingMemory reports whether the instance is hibernating, so that its guest's memory is being saved to disk.
func savingMemory(s situation) bool { return s.i.Hibernated() && !s.i.ForceStop }

// needsUnresponsiveReason reports whether the guest was told to end, and the instance does not yet show the message of
// unresponsiveReason. That message is due if the host does not confirm the end in time.
func needsUnresponsiveReason(s situation) bool {
	return !guestInitiated(s) && !savingMemory(s) && s.i.Transition != unresponsiveReason(s.b)
}

// needsLateReason reports whether a restart was sent to the host, the guest is not running yet, and the user has not
// been told of the delay.
func needsLateReason(s situation) bool {
	return s.b.Phase < model.PhaseRunning && !s.b.Waits() && s.i.Transition != lateReason(s.b)
}

// removable reports whether a terminated instance may be deleted from the database, because no host still has its guest
// or its devices.
func removable(s situation) bool {
	return !s.i.Terminated.IsZero() && !s.holdsDevices && (s.b == nil || s.b.Phase == model.PhaseReleased || s.hostGone)
}

// lastChange returns the time at which the status of the instance's guest last changed.
func lastChange(s situation) time.Time { return s.b.LastChange }

// endDecidedAt returns the time of the decision to end the guest.
func endDecidedAt(s situation) time.Time {
	if s.i.Outcome.Epoch == s.i.Epoch && s.i.Outcome.At.After(s.i.DesiredAt) {
		return s.i.Outcome.At
	}
	return s.i.DesiredAt
}

// unresponsiveReason returns the message that the user sees while the host has not confirmed that the guest has ended.
func unresponsiveReason(b *model.Boot) string {
	return fmt.Sprintf(
		"Server.InternalError: host %s has not confirmed that the guest has stopped; the instance stays in this state until it does", b.Host)
}

// decide returns the action to take for an instance now. If there is no action, due is the time at which to check
// again, or zero if no deadline is ahead.
func decide(s situation, now time.Time) (v nextAction, due time.Time) {
	for _, r := range immediateRules {
		if r.when(s) {
			return r.then, now
		}
	}

	if !s.startAt.IsZero() {
		if !now.Before(s.startAt) {
			return startQueued, now
		}
		due = s.startAt
	}

	state := model.StateOf(s.i, s.b)
	for _, d := range deadlines {
		if d.in != state || (d.when != nil && !d.when(s)) {
			continue
		}
		at := d.since(s).Add(d.after)
		if !now.Before(at) {
			return d.then, now
		}
		if due.IsZero() || at.Before(due) {
			due = at
		}
	}
	return noTransition, due
}

// observe reads an instance's situation from the store.
func observe(r store.Reader, i *model.Instance, now time.Time) situation {
	s := situation{i: i, b: Boot(r, i)}
	s.hostGone = s.b != nil && store.Hosts.Get(r, s.b.Host) == nil
	s.holdsDevices = !i.Terminated.IsZero() && instanceHoldsDevices(r, i.ID)
	s.copyingVolumes = s.alive() && s.b.Phase < model.PhaseRunning && slices.ContainsFunc(volumesOf(r, i.ID), func(v *model.Volume) bool {
		return v.From != "" || fetchesFromPeer(r, v)
	})
	if s.alive() && s.b.Waits() && i.Effective() == model.WantRunning {
		s.startAt = earliestStart(r, i, s.b, now)
	}
	return s
}

// DueAt returns the time at which Settle next has work to do for an instance, unless something changes before then. The
// time may be in the past. Zero means never.
func DueAt(r store.Reader, id string, now time.Time) time.Time {
	i := store.Instances.Get(r, id)
	if i == nil {
		return time.Time{}
	}
	_, due := decide(observe(r, i, now), now)
	return due
}

// Settle applies an instance's immediate and timed transitions until none is left, and reports whether it changed
// anything. DueAt returns the time at which to call it again.
func Settle(tx *store.Tx, id string) (changed bool, err error) { return SettleAt(tx, id, tx.Now()) }

// SettleAt is like Settle, but compares deadlines with now instead of the transaction's time. Transaction times never
// go backward, so after a server with a fast clock has written, they stay ahead of the real time for a while, and
// deadlines would pass too early.
func SettleAt(tx *store.Tx, id string, now time.Time) (changed bool, err error) {
	for {
		if did, err := settleOnce(tx, id, now); err != nil || !did {
			return changed, err
		}
		changed = true
	}
}

// settleOnce applies the next transition, and reports whether there was one.
func settleOnce(tx *store.Tx, id string, now time.Time) (changed bool, err error) {
	i := store.Instances.Get(tx, id)
	if i == nil {
		return false, nil
	}

	s := observe(tx, i, now)
	v, _ := decide(s, now)
	next := *i
	switch v {
	case noTransition, awaitRecovery, awaitReschedule:
		return false, nil
	case handleGuestShutdown, forceOffGuestShutdown:
		next.Outcome = outcome(tx, i, shutdownOutcome(i), GuestShutdownReason)
		next.ForceStop = next.ForceStop || v == forceOffGuestShutdown
	case handleCrash:
		next.Outcome = outcome(tx, i, model.WantStopped, faultReason(s.b.Reason, "the guest exited unexpectedly"))
	case handleStartFailure:
		next.Outcome = outcome(tx, i, failedOutcome(s), faultReason(s.b.Reason, "the guest could not be started"))
	case handleLaunchTimeout:
		next.Outcome = outcome(tx, i, failedOutcome(s), faultReason(model.Reason{}, timeoutText(s.b)))
	case forceOff:
		next.ForceStop = true
	case setUnresponsiveReason:
		next.Transition = unresponsiveReason(s.b)
	case startQueued:
		return true, dequeueBoot(tx, s.b)
	case setLateReason:
		next.Transition = lateReason(s.b)
	case releaseTerminated:
		if err := firstError(dropInterfaces(tx, i), dropVolumes(tx, i)); err != nil {
			return false, err
		}
		next.Interfaces, next.Terminated = nil, tx.Now()
	case deleteRows:
		return true, deleteInstanceRows(tx, i)
	}
	return true, store.Instances.Put(tx, &next)
}

// firstError returns the first error that is not nil.
func firstError(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// outcome returns the decision that an instance is to be stopped or terminated (d), for the reason why. Mica makes such
// a decision, not a user, so it lapses when the instance is started again.
func outcome(tx *store.Tx, i *model.Instance, d model.Desired, why model.Reason) model.Outcome {
	return model.Outcome{Epoch: i.Epoch, Desired: d, Reason: why, At: tx.Now()}
}

// shutdownOutcome returns an instance's desired state after its guest has shut itself down.
func shutdownOutcome(i *model.Instance) model.Desired {
	if i.ShutdownAction == "terminate" {
		return model.WantTerminated
	}
	return model.WantStopped
}

// failedOutcome returns an instance's desired state after a failed start. An instance that never ran is terminated. An
// instance that has run before has data, so it is only stopped.
func failedOutcome(s situation) model.Desired {
	if s.b == nil || s.b.IsFirst() {
		return model.WantTerminated
	}
	return model.WantStopped
}

// faultReason returns the reason that the user sees when a guest has failed. It uses the code and message that the host
// reported, and falls back to an internal error and the text in otherwise.
func faultReason(host model.Reason, otherwise string) model.Reason {
	code, message := host.Code, host.Message
	if code == "" {
		code = "Server.InternalError"
	}
	if message == "" {
		message = otherwise
	}
	return model.ReasonFor(code, message)
}

// timeoutText returns the message for a launch that took too long.
func timeoutText(b *model.Boot) string {
	if b == nil {
		return "the instance had no host"
	}
	return fmt.Sprintf("host %s did not start the guest within %v (last phase: %s)", b.Host, LaunchLimit, b.Phase)
}

// deleteInstanceRows deletes a terminated instance and the rows that belong to it from the database. Its reservation
// (EC2's group of the instances that one request launched) is deleted with the group's last instance.
func deleteInstanceRows(tx *store.Tx, i *model.Instance) error {
	for b := range store.BootsByInstance.All(tx, i.ID) {
		if err := store.Boots.Delete(tx, b.ID); err != nil {
			return err
		}
	}
	for t := range store.RootTasksByInstance.All(tx, i.ID) {
		if err := store.RootTasks.Delete(tx, t.ID); err != nil {
			return err
		}
	}
	if store.Inheritances.Get(tx, i.ID) != nil {
		if err := store.Inheritances.Delete(tx, i.ID); err != nil {
			return err
		}
	}

	if err := store.Instances.Delete(tx, i.ID); err != nil {
		return err
	}
	for range store.InstancesByReservation.All(tx, i.ReservationID) {
		return nil
	}
	return store.Reservations.Delete(tx, i.ReservationID)
}
