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
	noTransition          nextAction = iota
	awaitRecovery                    // its host lost contact: Recover or PlaceRestored creates the next boot
	awaitReschedule                  // its host could not start the guest: Reschedule creates the next boot
	handleGuestShutdown              // the guest shut down: stop or terminate, according to the shutdown behavior
	handleCrash                      // the guest crashed: stop, and record the reason
	handleStartFailure               // the guest never ran: terminate if this was the first launch, otherwise stop
	handleLaunchTimeout              // the launch took too long: handled like failed
	forceOff                         // the guest did not shut down in time: destroy it
	forceOffGuestShutdown            // the same, for a guest that shuts down by itself
	setUnresponsiveReason            // tell the user that the host is not responding
	releaseTerminated                // the guest has ended: release a terminated instance's interfaces and volumes
	deleteRows                       // remove the rows
	startQueued                      // a queued restart may start now
	setLateReason                    // tell the user that the restart is overdue
)

// situation is the input of decide. It contains an instance and its current boot, which is one run of its guest on a
// host.
type situation struct {
	i              *model.Instance
	b              *model.Boot // nil if the instance never had a boot, or the boot was deleted
	hostGone       bool        // the boot's host was removed from the cluster
	holdsDevices   bool        // the instance is terminated, and a host has not confirmed that its devices are free
	copyingVolumes bool        // a volume of the instance is still being copied to the host
	startAt        time.Time   // when a queued boot may start; zero if it must wait for other boots
}

// alive reports whether the instance has a boot that has not ended.
func (s situation) alive() bool { return s.b != nil && s.b.Phase < model.PhaseEnded }

// rules are the immediate transitions. The first rule that matches applies.
var rules = []struct {
	when func(situation) bool
	then nextAction
}{
	{func(s situation) bool {
		return s.i.Effective() == model.WantTerminated && !s.alive() && s.i.Terminated.IsZero()
	}, releaseTerminated},
	{func(s situation) bool { return s.ended() && s.b.Cause == model.EndPoweroff }, handleGuestShutdown},
	{func(s situation) bool {
		return s.ended() && (s.b.Cause == model.EndFenced || s.b.Cause == model.EndRestored)
	}, awaitRecovery},
	{func(s situation) bool { return s.ended() && s.b.Elsewhere }, awaitReschedule},
	{func(s situation) bool { return s.ended() && s.b.Cause == model.EndFailed }, handleStartFailure},
	{func(s situation) bool { return s.ended() }, handleCrash},
	{func(s situation) bool {
		return s.i.Effective() == model.WantRunning && s.b != nil && s.b.Phase < model.PhaseRunning && s.b.Reason.Code != ""
	}, handleStartFailure},
}

// ended reports whether the guest has ended although the instance should be running.
func (s situation) ended() bool {
	return s.i.Effective() == model.WantRunning && s.b != nil && !s.alive()
}

// deadlines are the transitions that apply when a state lasts too long. Every state that is not final has a deadline.
// The states are EC2's, as model.StateOf derives them.
var deadlines = []struct {
	in    model.State
	when  func(situation) bool // nil means always
	since func(situation) time.Time
	after time.Duration
	then  nextAction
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

// savingMemory reports whether the guest's memory is being saved.
func savingMemory(s situation) bool { return s.i.Hibernated() && !s.i.ForceStop }

// needsUnresponsiveReason reports whether the guest was told to end, and the user has not yet been told that its host
// is not responding.
func needsUnresponsiveReason(s situation) bool {
	return !guestInitiated(s) && !savingMemory(s) && s.i.Transition != unresponsiveReason(s.b)
}

// needsLateReason reports whether a restart was sent to the host, the guest is not running yet, and the user has not
// been told of the delay.
func needsLateReason(s situation) bool {
	return s.b.Phase < model.PhaseRunning && !s.b.Waits() && s.i.Transition != lateReason(s.b)
}

// removable reports whether no host can still have any resource of a terminated instance.
func removable(s situation) bool {
	return !s.i.Terminated.IsZero() && !s.holdsDevices && (s.b == nil || s.b.Phase == model.PhaseReleased || s.hostGone)
}

func lastChange(s situation) time.Time { return s.b.LastChange }

// endDecidedAt returns the time of the decision to end the guest.
func endDecidedAt(s situation) time.Time {
	if s.i.Outcome.Epoch == s.i.Epoch && s.i.Outcome.At.After(s.i.DesiredAt) {
		return s.i.Outcome.At
	}
	return s.i.DesiredAt
}

// unresponsiveReason returns the state transition reason for an instance whose host has not confirmed the end of its
// guest.
func unresponsiveReason(b *model.Boot) string {
	return fmt.Sprintf(
		"Server.InternalError: host %s has not confirmed that the guest has stopped; the instance stays in this state until it does", b.Host)
}

// decide returns the action to take for an instance now. If there is no action, due is the time at which to check
// again, or zero if only a change of the state can require an action.
func decide(s situation, now time.Time) (v nextAction, due time.Time) {
	for _, r := range rules {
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

// DueAt returns the time at which Settle next has work to do for an instance if the state does not change. The time may
// be in the past. Zero means never.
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

// SettleAt is like Settle, but compares deadlines with the caller's clock. The store's time never goes backward, so it
// stays ahead of the real time for a while after a leader had a fast clock.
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

// outcome returns a desired state that Mica has decided, as opposed to a user. It applies only to the instance's
// current boot.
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

// faultReason returns the state reason for an end that nobody requested. It uses the host's code and message if the
// host gave any.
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

func timeoutText(b *model.Boot) string {
	if b == nil {
		return "the instance had no host"
	}
	return fmt.Sprintf("host %s did not start the guest within %v (last phase: %s)", b.Host, LaunchLimit, b.Phase)
}

// deleteInstanceRows deletes the rows of a terminated instance. A reservation is deleted together with its last
// instance.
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
