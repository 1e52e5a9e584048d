package boot

import (
	"os"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

// Offline says whether a host that has rebooted may restart a guest without asking a server of the control plane.
type Offline struct {
	// Allowed is false for a guest that could run on another host by now, or that needs a server to start.
	Allowed bool
	// ServerAnswers means that a server is reachable, so the restart is left to the server.
	ServerAnswers bool
	// Wait is how much longer the host waits for a server before it restarts the guest.
	Wait time.Duration
}

// The steps of a restart without a server.
const (
	OpRecordInterruption Op = "interrupt" // record that the host's shutdown has ended the guest
	OpRestart            Op = "restart"   // reset the record, so that the same epoch is launched again
)

// StepRestarted is the timeline event of a boot that its host restarted without a server.
const StepRestarted = "restarted-without-server"

// planAfterEnd plans for a guest that ran and has ended. Usually it records the end. If the host's shutdown ended the
// guest and no server answers, the host may restart the guest instead.
func planAfterEnd(want *agentpb.Boot, o Observed) []Step {
	r, ending := o.Record, o.endReason(want)
	if ending.Cause != CauseHost || !o.Offline.Allowed {
		return planEnd(o, ending)
	}

	// The end is not reported during a shutdown. Otherwise the server would withdraw the assignment, which the host
	// needs if it comes back before the server does.
	var steps []Step
	if !r.Interrupted {
		steps = append(steps, Step{Op: OpRecordInterruption, Epoch: r.Epoch})
	}
	switch {
	case o.HostShuttingDown:
		return append(append(steps, removeOldEpoch(&o)...), Step{Op: OpWait, After: o.Limits.RetryInterval, Why: "for the host to restart"})
	case o.Offline.ServerAnswers:
		return planEnd(o, ending)
	case o.Offline.Wait > 0:
		return append(steps, Step{Op: OpWait, After: o.Offline.Wait, Why: "for a server"})
	}
	return append(append(steps, removeOldEpoch(&o)...), Step{Op: OpRestart, Epoch: r.Epoch})
}

// recordInterruption records that the host's shutdown ended the guest, and saves the run time so far.
func (t *task) recordInterruption() error {
	r := t.o.Record
	r.Ran += t.runTime(r)
	r.Interrupted, r.Stopwatch = true, Stopwatch{}
	if err := t.save(); err != nil {
		return err
	}
	t.forgetSample(t.instance)
	return nil
}

// restart resets the record so that the guest is launched again. The epoch stays the same, so the servers need not be
// told, and the guest keeps running when they return.
func (t *task) restart() error {
	if err := os.RemoveAll(t.storeDir()); err != nil {
		return err
	}
	t.mu.Lock()
	delete(t.caches, t.instance)
	t.mu.Unlock()

	old, r := t.o.Record, newRecord(t.want, t.at, t.TapName)
	r.HostRun, r.Ran = t.o.HostRun, old.Ran
	r.Going, r.Stays, r.StaysWhy = old.Going, old.Stays, old.StaysWhy
	r.Guarded, r.GuardRound = old.Guarded, old.GuardRound // the servers may still count on the guardian
	r.mark(StepRestarted, t.at, "")
	t.o.Record = r
	t.log().Warn("no server answers; starting a guest that ran before the host restarted", "instance_id", t.instance, "boot", r.Epoch)
	return t.save()
}
