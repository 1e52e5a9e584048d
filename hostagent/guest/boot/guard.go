package boot

import (
	"github.com/micacloud/mica/proto/agentpb"
)

// guard runs before a guest is created or resumed. If the guest can be recovered on another host, guard marks it for
// the guardian, the process that kills marked guests when this host's lease from the control plane expires. It then
// returns ErrNotYet until the host has a lease. The mark stays until the control plane releases the guest from the
// guardian.
func (t *task) guard() error {
	r := t.o.Record
	switch released := t.want.GetGuard().GetReleased(); {
	case t.Guardian == nil:
		return nil

	// Without a lease the assignment may be old, and the operator may have started the guest elsewhere.
	case released && t.want.GetRecoverable() && !r.Resuming:
		return t.awaitLease()

	// The guardian finds a guest by its instance, so the mark of an earlier epoch would end this guest too.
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
		t.log().Warn("a guest is waiting for the host's lease and guardian", "instance_id", t.instance, "boot", t.o.Record.Epoch, "why", err)
		return ErrNotYet
	}
	return nil
}

// mark registers a guest with the guardian. The record is updated only afterwards, because the control plane relies on
// the reported mark.
func (e *Executor) mark(want *agentpb.Boot, r *Record) error {
	if err := e.Guardian.Mark(r.Instance, r.Epoch); err != nil {
		return err
	}
	return e.recordGuard(r, true, want.GetGuard().GetRound())
}

func (e *Executor) recordGuard(r *Record, guarded bool, round int64) error {
	if r.Guarded == guarded && r.GuardRound == round {
		return nil
	}

	r.Guarded, r.GuardRound = guarded, round
	return e.save(r)
}

// syncGuard removes a guest's mark, or marks a guest that is already running, as its assignment says. It is not a step
// of the plan, because it must work while the hypervisor is unresponsive. waits means that the guest still has to be
// marked once the host has a lease.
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
	case !r.Resuming: // guard marks the guest before it runs
		return false, nil
	case !e.Guardian.MayMarkRunning():
		return true, nil
	}
	return false, e.mark(want, r)
}
