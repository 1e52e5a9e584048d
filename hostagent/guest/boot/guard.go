package boot

import (
	"github.com/micacloud/mica/proto/agentpb"
)

// guard makes sure that a guest never runs on two hosts at once. It is called before a guest is created or resumed.
//
// The control plane restarts a recoverable guest elsewhere when this host's lease, its time-limited permission to run
// guests, expires. guard therefore marks such a guest, that is, registers it with the guardian, a process that kills
// all marked guests at that moment. guard then returns ErrNotYet until the host has a lease. The mark stays until the
// control plane releases the guest, which means that it no longer relies on the guardian to kill it.
func (t *task) guard() error {
	r := t.observed.Record
	switch released := t.want.GetGuard().GetReleased(); {
	case t.Guardian == nil:
		return nil

	// A released guest needs no mark, but its first start still needs a lease. Without one, the order to start may be
	// outdated, and the operator may have started the guest elsewhere.
	case released && t.want.GetRecoverable() && !r.Resuming:
		return t.awaitLease()

	// This guest needs no mark. Remove any mark from an earlier run of the instance, because the guardian finds a guest
	// by its instance ID and would kill this one too.
	case released, !t.want.GetRecoverable() && !r.Guarded:
		return t.Guardian.Unmark(t.instance)
	}

	if err := t.mark(t.want, r); err != nil { // repeated every time, because marks do not survive a restart of the host
		return err
	}
	return t.awaitLease()
}

// awaitLease returns ErrNotYet unless the host has a lease and its guardian is running.
func (t *task) awaitLease() error {
	if err := t.Guardian.CheckLease(); err != nil {
		t.log().Warn("a guest is waiting for the host's lease and guardian", "instance_id", t.instance, "boot", t.observed.Record.Epoch, "why", err)
		return ErrNotYet
	}
	return nil
}

// mark registers a guest with the guardian, and only afterwards saves that in the guest's record. The record is
// reported to the control plane, which must not rely on a mark that does not exist yet.
func (e *Executor) mark(want *agentpb.Boot, r *Record) error {
	if err := e.Guardian.Mark(r.Instance, r.Epoch); err != nil {
		return err
	}
	return e.recordGuard(r, true, want.GetGuard().GetRound())
}

// recordGuard saves in a guest's record whether the guest is marked. round is the version number of the control plane's
// instruction that the host has thereby carried out.
func (e *Executor) recordGuard(r *Record, guarded bool, round int64) error {
	if r.Guarded == guarded && r.GuardRound == round {
		return nil
	}

	r.Guarded, r.GuardRound = guarded, round
	return e.save(r)
}

// syncGuard removes a guest's mark, or marks a guest that is already running, as the control plane asks in want. It
// runs apart from the guest's other steps, because it must work while the hypervisor is unresponsive. waits means that
// the guest still has to be marked once the host has a lease.
func (e *Executor) syncGuard(want *agentpb.Boot) (waits bool, err error) {
	g := want.GetGuard()
	if e.Guardian == nil || g == nil {
		return false, nil
	}
	r, err := e.load(want.InstanceId)
	if err != nil || r == nil || r.Epoch != want.Epoch || r.Ended != nil {
		return false, err
	}

	switch {
	case g.Released:
		if err := e.Guardian.Unmark(r.Instance); err != nil {
			return false, err
		}
		return false, e.recordGuard(r, false, g.Round)

	case !want.Recoverable, r.Guarded && r.GuardRound == g.Round:
		return false, nil
	case !r.Resuming: // the guest has not run yet, and guard will mark it before it does
		return false, nil
	case !e.Guardian.MayMarkRunning():
		return true, nil
	}
	return false, e.mark(want, r)
}
