package boot

import (
	"fmt"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// MigrationState is the state of this process's attempt to live-migrate a guest to another host.
type MigrationState int

// The states of an outgoing migration.
const (
	MigrationNone       MigrationState = iota // no attempt exists
	MigrationInProgress                       // the guest is being copied to the destination
	MigrationFailed                           // the guest remains on this host
	MigrationCompleted                        // the destination has the guest's complete state, and the guest is paused here
)

// The steps of a live migration, which copies a running guest from a source host to a destination host.
const (
	OpPrepareIncoming        Op = "receive" // destination: get ready to accept the guest
	OpRecordArrival          Op = "arrive"  // destination: record that the guest now belongs to this host
	OpMigrateOut             Op = "go"      // source: start copying the guest to the destination
	OpCancelMigration        Op = "give-up" // source: cancel the attempt in progress
	OpRecordMigrationFailure Op = "stay"    // source: record that the attempt has failed or was cancelled, so the guest stays here
	OpDestroySource          Op = "let-go"  // source: destroy the paused guest that a completed migration leaves behind
	OpDropVolumes            Op = "drop"    // either host: remove the files of volumes that belong to the other host
)

// planIncoming plans the destination's side of a live migration. It prepares the host and then waits. want is the
// assignment, the state that the control plane wants. The guest is resumed only after the handover: when want stops
// naming a source host, which means that the source will never run the guest again.
func planIncoming(want *agentpb.Boot, o Observed) []Step {
	r, g := o.Record, o.Guest
	step := func(op Op) Step { return Step{Op: op, Epoch: r.Epoch} }

	switch {
	case !r.Arrived.IsZero():
		return planAfterArrival(want, o)
	case want.GetFrom() == nil: // the control plane has handed the guest over to this host
		next := *r
		next.Arrived = o.Now
		o.Record, o.NetworkReady = &next, false
		return append([]Step{step(OpRecordArrival)}, planAfterArrival(want, o)...)
	case g != nil && g.State == hypervisor.Running: // someone resumed the guest by hand, and it may also be running on the source
		return append([]Step{{Op: OpDestroy, Epoch: r.Epoch, Why: "it was resumed before the " +
			"migration finished"}}, planEnd(o.withGuestEnded(), notArrived("it was resumed during the migration"))...)
	case g != nil && g.State == hypervisor.Ended:
		return planEnd(o, notArrived("its process on the destination host exited"))
	case g != nil:
		return []Step{{Op: OpWait, After: o.Limits.Poll, Why: "for the guest to arrive"}}
	}

	var steps []Step
	if !o.ImageReady {
		steps = append(steps, step(OpEnsureImage))
	}
	if !o.VolumeReady {
		steps = append(steps, step(OpEnsureVolumes))
	}
	if !o.NetworkReady {
		steps = append(steps, step(OpApplyNetwork))
	}

	// QEMU can open a tap (the host's end of a guest's network interface) only in the host's network namespace. A tap
	// that has already moved to its VPC's namespace is therefore recreated.
	for _, n := range r.NICs {
		if o.Taps[n.ID] == TapAttached {
			steps = append(steps, Step{Op: OpDeleteTap, Epoch: r.Epoch, NIC: n})
		}
		if o.Taps[n.ID] != TapInHost {
			steps = append(steps, Step{Op: OpCreateTap, Epoch: r.Epoch, NIC: n})
		}
	}

	if !o.ExpectsIncoming {
		steps = append(steps, step(OpPrepareIncoming))
	}
	return append(steps, Step{Op: OpWait, After: o.Limits.Poll, Why: "for the guest to arrive"})
}

// notArrived returns the error that the destination reports if the migration fails before the handover.
func notArrived(why string) Ending {
	return Ending{Cause: CauseFailed, Code: "Server.MigrationFailed", Message: "Server.MigrationFailed: " +
		"the guest did not reach the destination host: " + why}
}

// lostOnArrival returns the error that the destination reports if the guest is lost after the handover, when the source
// can no longer resume it.
func lostOnArrival(why string) Ending {
	return Ending{Cause: CauseCrashed, Code: "Server.MigrationFailed", Message: "Server.MigrationFailed: " +
		"the guest was lost after it migrated to the destination host: " + why}
}

// planAfterArrival returns the steps that connect a migrated guest to this host's network and resume it. The source has
// given the guest up for good, so a guest that is lost here counts as crashed.
//
// An interface that was force-detached during the migration is skipped, because the network no longer includes it. It
// is unplugged once the guest runs.
func planAfterArrival(want *agentpb.Boot, o Observed) []Step {
	r, g := o.Record, o.Guest
	lost := func(why string) []Step {
		e := lostOnArrival(why)
		if g == nil || g.State == hypervisor.Ended {
			return planEnd(o, e)
		}
		return append([]Step{{Op: OpDestroy, Epoch: r.Epoch, Why: why}}, planEnd(o.withGuestEnded(), e)...)
	}

	switch {
	case g == nil || g.State == hypervisor.Ended:
		return lost("its process exited")
	case !r.Arrived.IsZero() && o.Now.Sub(r.Arrived) >= o.Limits.ResumeAfterMigration:
		return lost(fmt.Sprintf("it did not resume within %v", o.Limits.ResumeAfterMigration))
	}

	var steps []Step
	if !o.NetworkReady {
		steps = append(steps, Step{Op: OpApplyNetwork, Epoch: r.Epoch})
	}
	for _, n := range r.NICs {
		if detachOf(want, n.ID) == agentpb.Interface_FORCED {
			continue
		}
		switch o.Taps[n.ID] {
		case TapAbsent:
			return lost("its tap device no longer exists")
		case TapInHost:
			steps = append(steps, Step{Op: OpAttachTap, Epoch: r.Epoch, NIC: n})
		}
	}

	return append(steps, Step{Op: OpResume, Epoch: r.Epoch}, Step{Op: OpRecordRunning, Epoch: r.Epoch})
}

// planOutgoing plans the source's side of a live migration: it starts, cancels or completes an attempt, or records its
// failure. It returns false if no migration needs attention.
func planOutgoing(want *agentpb.Boot, o Observed) ([]Step, bool) {
	r, g := o.Record, o.Guest
	to := want.GetTo()
	wanted := to != nil && !to.GetCancel() && want.GetWant() == agentpb.Boot_WANT_RUNNING && r.StopAsked.IsZero()
	wait := Step{Op: OpWait, After: o.Limits.Poll, Why: "for the guest to move"}

	switch o.Migration {
	case MigrationCompleted:
		// The guest's end on this host is saved first, so that this host never resumes the guest, even after a crash.
		return append([]Step{{Op: OpRecordEnd, Epoch: r.Epoch, Ending: Ending{Cause: CauseMoved}}, {Op: OpDestroySource, Epoch: r.Epoch}}, planCleanup(o)...), true
	case MigrationInProgress:
		if !wanted && !o.MigrationCancelled {
			return []Step{{Op: OpCancelMigration, Epoch: r.Epoch}, wait}, true
		}
		return []Step{wait}, true
	}

	if g == nil || g.State == hypervisor.Ended {
		return nil, false
	}

	// Attempts have increasing numbers (epochs). Going is the last attempt that began, and Stays is the last that
	// failed, so an attempt is unresolved while Going is higher.
	begun := r.Going > r.Stays
	if !begun && (to == nil || to.GetEpoch() <= r.Stays) {
		return nil, false
	}
	if !begun && wanted && r.Resumed && g.State == hypervisor.Running {
		return []Step{{Op: OpMigrateOut, Epoch: r.Epoch, Count: to.GetEpoch()}, wait}, true
	}

	var steps []Step
	if begun && g.State == hypervisor.Paused { // the failed attempt paused the guest, and the destination will never run it
		steps = append(steps, Step{Op: OpResume, Epoch: r.Epoch})
	}
	return append(steps, migrationFailureStep(to, r, o)), true
}

// migrationFailureStep returns the step that records why the guest stays on this host.
func migrationFailureStep(to *agentpb.To, r *Record, o Observed) Step {
	s := Step{Op: OpRecordMigrationFailure, Epoch: r.Epoch, Count: max(r.Going, to.GetEpoch())}
	switch {
	case o.Migration == MigrationFailed:
		s.Why = o.MigrationError
	case r.Going > r.Stays:
		s.Why = "the host agent restarted during the migration"
	case to.GetCancel():
		s.Why = "the migration was cancelled before it started"
	default:
		s.Why = "the guest is not running"
	}
	return s
}

// planDropVolumes returns the steps that remove the volume files that a migration leaves behind. The source removes its
// files once the control plane has confirmed the migration. The destination removes its files if the guest never
// arrived. Files on shared storage are kept.
func planDropVolumes(want *agentpb.Boot, o Observed) []Step {
	r := o.Record
	switch {
	case r.Volume == "": // already removed
	case r.Ended != nil && r.Ended.Cause == CauseMoved && !r.GoingShared:
		if want.GetEpoch() == r.Epoch && want.GetWant() == agentpb.Boot_WANT_RUNNING {
			return []Step{{Op: OpWait, After: 10 * time.Second, Why: "for the control plane to confirm the migration"}, {Op: OpDropVolumes, Epoch: r.Epoch}}
		}
		return []Step{{Op: OpDropVolumes, Epoch: r.Epoch}}
	case r.Incoming != nil && !r.Incoming.Shared && r.Arrived.IsZero():
		return []Step{{Op: OpDropVolumes, Epoch: r.Epoch}}
	}
	return nil
}
