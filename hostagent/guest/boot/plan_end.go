package boot

import (
	"fmt"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// planStop plans the stop that want, the control plane's assignment to this host, requests. It hibernates the guest
// (saves its memory to disk) or presses its power button, and destroys a guest that does not power off in time. A
// forced stop destroys the guest at once.
func planStop(want *agentpb.Boot, o Observed) []Step {
	r, g := o.Record, o.Guest
	asked := r.requestedEnding()
	if g == nil || g.State == hypervisor.Ended {
		return planEnd(o, asked)
	}

	destroy := func(why string) []Step {
		return append([]Step{{Op: OpDestroy, Epoch: r.Epoch, Why: why}}, planEnd(o.withGuestEnded(), asked)...)
	}
	switch {
	case want.GetWant() == agentpb.Boot_WANT_DESTROYED:
		return destroy("a forced stop was requested")
	case r.Saved:
		return destroy("its memory is saved")
	case want.GetHibernate() && r.Resumed && r.SaveError == "":
		asked = hibernatedEnding
		return append([]Step{{Op: OpSaveMemory, Epoch: r.Epoch}}, destroy("its memory is saved")...)
	case g.State != hypervisor.Running:
		return destroy("it is not running, so it cannot shut down gracefully")
	case r.StopAsked.IsZero():
		button := []Step{{Op: OpPowerButton, Epoch: r.Epoch}, {Op: OpWait, After: o.Limits.RetryInterval, Why: "for the guest to power off"}}
		return append(button, planEnd(o.withGuestEnded(), asked)...)
	}

	left := r.StopAsked.Add(o.Limits.Stop).Sub(o.Now)
	if left <= 0 {
		return destroy(fmt.Sprintf("it did not power off within %v", o.Limits.Stop))
	}

	// The button is pressed repeatedly, because a guest that is still booting misses a press.
	again := r.Button.Add(o.Limits.RetryInterval).Sub(o.Now)
	wait := Step{Op: OpWait, After: min(left, max(again, 0)), Why: "for the guest to power off"}
	if again <= 0 {
		wait.After = min(left, o.Limits.RetryInterval)
		return append([]Step{{Op: OpPowerButton, Epoch: r.Epoch}, wait}, planEnd(o.withGuestEnded(), asked)...)
	}
	return append([]Step{wait}, planEnd(o.withGuestEnded(), asked)...)
}

// hibernatedEnding is the reported reason for the end of a guest whose memory was saved. The control plane recognizes
// hibernation by its Code.
var hibernatedEnding = Ending{Cause: CauseAsked, Code: "Client.UserInitiatedHibernate"}

// requestedEnding returns the reason to report for the end of a guest whose stop was requested.
func (r *Record) requestedEnding() Ending {
	switch {
	case r.Saved:
		return hibernatedEnding
	case r.SaveError != "":
		return Ending{Cause: CauseAsked, Code: "Client.UserInitiatedShutdown", Message: "The guest was shut down because its memory " +
			"could not be saved: " + r.SaveError}
	}
	return Ending{Cause: CauseAsked}
}

// withGuestEnded returns a copy of o in which the guest has ended, for planning the steps that follow its end.
func (o Observed) withGuestEnded() Observed {
	if o.Guest != nil {
		g := *o.Guest
		g.State = hypervisor.Ended
		o.Guest = &g
	}
	return o
}

// planEnd returns the steps that save e as the reason why a boot (one run of an instance) has ended, and then clean up.
func planEnd(o Observed, e Ending) []Step {
	return append([]Step{{Op: OpRecordEnd, Epoch: o.Record.Epoch, Ending: e}}, planCleanup(o)...)
}

// planCleanup returns the steps that remove what an ended boot leaves on the host: its guest in the hypervisor, its tap
// network devices, and volume files that a migration has made obsolete.
func planCleanup(o Observed) []Step { return planCleanupFor(nil, o) }

// planCleanupFor is like planCleanup, but also takes the assignment, which may be nil. A host that a guest has migrated
// away from keeps the volume files until the assignment confirms the migration.
func planCleanupFor(want *agentpb.Boot, o Observed) []Step {
	r := o.Record
	var steps []Step
	if g := o.Guest; g != nil {
		if g.State != hypervisor.Ended {
			if r.Ended != nil && r.Ended.Cause == CauseMoved {
				steps = append(steps, Step{Op: OpDestroySource, Epoch: g.Epoch})
			}
			steps = append(steps, Step{Op: OpDestroy, Epoch: g.Epoch, Why: "its boot has ended"})
		}
		steps = append(steps, Step{Op: OpUndefine, Epoch: g.Epoch})
	}

	steps = append(steps, planDeleteTaps(&o)...)
	steps = append(steps, planDropVolumes(want, o)...)
	return append(steps, Step{Op: OpRelease, Epoch: r.Epoch})
}

// endReason works out why a guest that was running has ended.
func (o *Observed) endReason(want *agentpb.Boot) Ending {
	r, g := o.Record, o.Guest
	if (want != nil && want.GetWant() != agentpb.Boot_WANT_RUNNING) || !r.StopAsked.IsZero() {
		return r.requestedEnding()
	}

	end := hypervisor.EndUnknown
	if g != nil {
		end = g.End
	}
	crashed := func(why string) Ending {
		return Ending{Cause: CauseCrashed, Code: "Server.InternalError", Message: "Server.InternalError: " + why}
	}

	if r.Incoming != nil && !r.Arrived.IsZero() && !r.Resumed {
		return lostOnArrival("it could not be resumed")
	}
	if o.KilledForMemory {
		const code = agentpb.CodeHostOutOfMemory
		return Ending{Cause: CauseCrashed, Code: code, Message: code + ": the host ran out of memory, and its kernel killed the guest"}
	}
	if e, ok := o.endedByHost(); ok {
		return e
	}

	switch end {
	case hypervisor.EndPoweroff:
		return Ending{Cause: CausePoweroff, Code: "Client.InstanceInitiatedShutdown",
			Message: "Client.InstanceInitiatedShutdown: Instance initiated shutdown"}
	case hypervisor.EndCrashed:
		return crashed("the guest's process died")
	case hypervisor.EndDestroyed:
		return crashed("the guest was destroyed on its host by a program other than Mica")
	case hypervisor.EndFailed:
		return crashed("the guest failed")
	default:
		return crashed("the guest disappeared for an unknown reason: its hypervisor was restarted")
	}
}

// planUnassigned plans for an instance that is no longer assigned to this host. A running guest keeps running. An ended
// guest is cleaned up, and its console log is kept for a while.
func planUnassigned(o Observed) []Step {
	r, g := o.Record, o.Guest
	if r == nil && g == nil {
		return nil
	}

	if g != nil && g.State == hypervisor.Paused && r != nil && r.Incoming != nil && r.Arrived.IsZero() {
		return append([]Step{{Op: OpDestroy, Epoch: g.Epoch, Why: "its incoming " +
			"migration was cancelled"}}, planEnd(o.withGuestEnded(), notArrived("its assignment was withdrawn"))...)
	}

	if g != nil && g.State != hypervisor.Ended {
		return nil
	}
	if r == nil {
		return []Step{{Op: OpUndefine, Epoch: g.Epoch}}
	}

	switch {
	case r.Released.IsZero() && r.Ended == nil:
		e := Ending{Cause: CauseAsked, Message: "its assignment was withdrawn before it ran"}
		if r.Resuming {
			e = o.endReason(nil)
		}
		return planEnd(o, e)
	case r.Released.IsZero():
		return planCleanup(o)
	}

	if left := r.Released.Add(o.Limits.ConsoleRetention).Sub(o.Now); left > 0 {
		return []Step{{Op: OpWait, After: left, Why: "to keep the console"}, {Op: OpDiscard, Epoch: r.Epoch}}
	}
	return []Step{{Op: OpDiscard, Epoch: r.Epoch}}
}
