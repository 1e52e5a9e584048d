package boot

import (
	"os"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

// Offline says whether a host may start a guest again by itself after the host has restarted.
type Offline struct {
	// Allowed is false for a guest that could run on another host by now, or that needs a server to start.
	Allowed bool
	// ServerAnswers leaves the restart to the server.
	ServerAnswers bool
	// Wait is how much longer a server may take to answer.
	Wait time.Duration
}

// The steps of a restart without a server.
const (
	OpInterrupt Op = "interrupt" // record that the host's shutdown has ended the guest
	OpRestart   Op = "restart"   // make the record that of a boot which has not run
)

// StepRestarted is in the timeline of a boot that its host has started again.
const StepRestarted = "restarted-without-server"

// afterEnd plans for a guest that has run and is gone.
func afterEnd(want *agentpb.Boot, o Observed) []Step {
	r, ending := o.Record, o.ending(want)
	if ending.Cause != CauseHost || !o.Offline.Allowed {
		return finish(o, ending)
	}

	// The end stays unreported during a shutdown. Otherwise the server would withdraw the assignment, which the host needs if it
	// returns before the server.
	var steps []Step
	if !r.Interrupted {
		steps = append(steps, Step{Op: OpInterrupt, Epoch: r.Epoch})
	}
	switch {
	case o.GoingDown:
		return append(append(steps, retire(&o)...), Step{Op: OpWait, After: o.Limits.Button, Why: "for the host to restart"})
	case o.Offline.ServerAnswers:
		return finish(o, ending)
	case o.Offline.Wait > 0:
		return append(steps, Step{Op: OpWait, After: o.Offline.Wait, Why: "for a server"})
	}
	return append(append(steps, retire(&o)...), Step{Op: OpRestart, Epoch: r.Epoch})
}

func (t *task) interrupt() error {
	r := t.o.Record
	r.Ran += t.runTime(r)
	r.Interrupted, r.Stopwatch = true, Stopwatch{}
	if err := t.save(); err != nil {
		return err
	}
	t.forgetSighting(t.instance)
	return nil
}

// restart keeps the epoch, so the servers need not hear of it, and the guest keeps running when they return.
func (t *task) restart() error {
	if err := os.RemoveAll(t.storeDir()); err != nil {
		return err
	}
	t.mu.Lock()
	delete(t.live, t.instance)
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
