package boot

import (
	"os"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

// Offline says whether a host that has rebooted may restart a guest without asking a server of the control plane.
type Offline struct {
	// Allowed means that the host may restart the guest by itself. It is false for a guest that could run on another
	// host by now, or that cannot start without a server.
	Allowed bool
	// ServerAnswers means that a server is reachable, so the restart is left to the server.
	ServerAnswers bool
	// Wait is how much longer the host waits for a server before it restarts the guest.
	Wait time.Duration
}

// The steps by which a host restarts a guest when no server is reachable.
const (
	OpRecordInterruption Op = "interrupt" // save that the host's shutdown has ended the guest
	OpPrepareRestart     Op = "restart"   // reset the guest's saved state, so that the next plan starts it again
)

// StepRestarted names the event, in an instance's timeline, of its host restarting it without a server.
const StepRestarted = "restarted-without-server"

// planAfterEnd plans for a guest that ran and has ended. Usually it records the end. If the host's shutdown ended the
// guest and no server answers, the host may restart the guest instead.
func planAfterEnd(want *agentpb.Boot, o Observed) []Step {
	r, ending := o.Record, o.endReason(want)
	if ending.Cause != CauseHost || !o.Offline.Allowed {
		return planEnd(o, ending)
	}

	// While the host shuts down, the guest's end is not reported. A server that learned of it would withdraw the order
	// to run the guest. The host needs that order to restart the guest if it comes back before the server does.
	var steps []Step
	if !r.Interrupted {
		steps = append(steps, Step{Op: OpRecordInterruption, Epoch: r.Epoch})
	}
	switch {
	case o.HostShuttingDown:
		return append(append(steps, planRemoveOldEpoch(&o)...), Step{Op: OpWait, After: o.Limits.RetryInterval, Why: "for the host to restart"})
	case o.Offline.ServerAnswers:
		return planEnd(o, ending)
	case o.Offline.Wait > 0:
		return append(steps, Step{Op: OpWait, After: o.Offline.Wait, Why: "for a server"})
	}
	return append(append(steps, planRemoveOldEpoch(&o)...), Step{Op: OpPrepareRestart, Epoch: r.Epoch})
}

// recordInterruption records that the host's shutdown ended the guest, and saves the run time so far.
func (t *task) recordInterruption() error {
	r := t.observed.Record
	r.Ran += t.runTime(r)
	r.Interrupted, r.Stopwatch = true, Stopwatch{}
	if err := t.save(); err != nil {
		return err
	}
	t.forgetSample(t.instance)
	return nil
}

// prepareRestart empties the guest's temporary disks and resets its saved state, so that the next plan starts it again.
// The epoch, which numbers an instance's runs, stays the same. The servers therefore see the run that they had ordered
// when they return, and leave it running.
func (t *task) prepareRestart() error {
	if err := os.RemoveAll(t.instanceStoreDir()); err != nil {
		return err
	}
	t.mu.Lock()
	delete(t.caches, t.instance)
	t.mu.Unlock()

	old, r := t.observed.Record, newRecord(t.want, t.at, t.TapName)
	r.HostRun, r.Ran = t.observed.HostRun, old.Ran
	r.Going, r.Stays, r.StaysWhy = old.Going, old.Stays, old.StaysWhy
	// The servers may still rely on the guest being killed if this host is cut off.
	r.Guarded, r.GuardRound = old.Guarded, old.GuardRound
	r.setEvent(StepRestarted, t.at, "")
	t.observed.Record = r
	t.log().Warn("no server answers; starting a guest that ran before the host restarted", "instance_id", t.instance, "boot", r.Epoch)
	return t.save()
}
