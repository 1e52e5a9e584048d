package nodes

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/operation"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/services/ssm/guest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

const (
	maxNote = 500
	// A running step is checked after a tenth of its age, within these limits.
	fastestPoll = 250 * time.Millisecond
	slowestPoll = 10 * time.Second
	retryAfter  = 3 * time.Second
	// silenceLimit is how long after a step's timeout its guest may still report the result.
	silenceLimit = 10 * time.Minute

	pollWorkers     = 32
	pollsPerAccount = 8
)

// turns keeps slow guests from occupying all workers. It admits one call for an instance, and a few for an account.
type turns struct {
	mu   sync.Mutex
	busy map[string]string // instance to account
}

func (t *turns) take(inv *model.Invocation) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	n := 0
	for _, account := range t.busy {
		if account == inv.Account {
			n++
		}
	}
	if n == pollsPerAccount || t.busy[inv.Instance] != "" {
		return false
	}
	if t.busy == nil {
		t.busy = map[string]string{}
	}
	t.busy[inv.Instance] = inv.Account
	return true
}

func (t *turns) release(inv *model.Invocation) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.busy, inv.Instance)
}

// invocationLoop takes each invocation that is in progress through its steps.
func (s *service) invocationLoop() reconcile.Loop {
	return operation.Kind[*model.Invocation]{
		Name: "ssm-invocations", Table: store.Invocations, Index: store.InvocationsByStatus, Prefix: string(model.RunInProgress),
		Only: func(inv *model.Invocation) bool { return inv.Status == model.RunInProgress },
		Turn: s.invoke, StopsWhenLocked: true, Interval: 30 * time.Second, Workers: pollWorkers, Timeout: 2 * callTimeout,
		Hint: func(_ store.View, w store.Write, hint func(string)) {
			was, is, _ := store.Invocations.In(w)
			if is != nil && is.Status == model.RunInProgress && (was == nil || was.Status != is.Status || was.Cancel != is.Cancel) {
				hint(is.ID)
			}
		},
	}.Loop()
}

// attempt is one call to a guest about the current step of an invocation.
type attempt struct {
	cmd    *model.Command
	inv    *model.Invocation
	steps  []document.Step
	now    time.Time
	answer guest.Answer
	err    error // why there is no answer
	// unhealthy is a target group in which the patched instance must recover before the next instance is patched.
	unhealthy string
}

func (a *attempt) step() document.Step { return a.steps[a.inv.Current] }

// mode returns Start only until the guest has confirmed the start. A guest that later loses its record of the step,
// for example with its root volume, therefore does not run it again.
func (a *attempt) mode() guest.Mode {
	switch {
	case a.inv.Cancel:
		return guest.Cancel
	case a.inv.Steps[a.inv.Current].Started.IsZero() && a.now.Before(a.inv.StartBy):
		return guest.Start
	}
	return guest.Check
}

func (s *service) invoke(ctx context.Context, db store.DB, inv *model.Invocation, now time.Time) (time.Duration, error) {
	if !s.polling.take(inv) {
		return fastestPoll, nil
	}
	defer s.polling.release(inv)
	v, err := db.Read(ctx) // a former leader must not start a step that was cancelled since
	if err != nil {
		return 0, err
	}
	a := &attempt{cmd: store.Commands.Get(v, inv.Command), inv: store.Invocations.Get(v, inv.ID), now: now}
	if a.inv == nil || a.inv.Status != model.RunInProgress {
		return 0, nil
	}
	if err := json.Unmarshal([]byte(a.cmd.Steps), &a.steps); err != nil {
		return 0, fmt.Errorf("read the steps of command %s: %w", a.cmd.ID, err)
	}
	if !a.step().Skip {
		a.answer, a.err = s.ask(ctx, v, a)
		a.unhealthy = a.awaitedGroup(v)
	}
	result := a.result()
	if final(result.Status) && a.cmd.LogGroup != "" {
		if err := s.logOutput(ctx, db, a); err != nil {
			result.Note = note("%s The output was not sent to CloudWatch Logs: %v", result.Note, err)
		}
	}
	if result != a.inv.Steps[a.inv.Current] {
		err = db.Update(ctx, store.Meta{Action: "ssm:UpdateInvocation", Actor: inv.Instance}, func(tx *store.Tx) error { return a.record(tx, result) })
	}
	switch {
	case final(result.Status):
		return time.Millisecond, err
	case a.err != nil:
		return retryAfter, err
	}
	return operation.Poll(result.Started, now), err
}

func (s *service) ask(ctx context.Context, v store.View, a *attempt) (guest.Answer, error) {
	b, err := s.reachable(ctx, v.ReadOnly(), store.Instances.Get(v, a.inv.Instance))
	if err = cmp.Or(err, a.checkOutage(v)); err != nil {
		return guest.Answer{}, err
	}
	step, limit := a.step(), maxStdout
	if a.cmd.LogGroup != "" {
		limit = maxLogged
	}
	step.Exports += fmt.Sprintf("export AWS_SSM_INSTANCE_ID=%s AWS_SSM_REGION_NAME=%s SSM_COMMAND_ID=%s\n",
		b.Instance, guestexec.Quote(a.cmd.Region), a.cmd.ID)
	output, err := s.run(ctx, b, guest.StepScript(fmt.Sprintf("%s.%d", a.cmd.ID, a.inv.Current), a.mode(), step, limit))
	if err != nil {
		return guest.Answer{}, err
	}
	return guest.ParseAnswer(output, limit)
}

func note(format string, args ...any) string {
	return guestexec.Printable(fmt.Sprintf(format, args...), maxNote)
}

// result decides the state of the step from the guest's answer, or from its silence.
func (a *attempt) result() model.StepResult {
	r, state := a.inv.Steps[a.inv.Current], a.answer.State
	if state != "" {
		r.Note = ""
	}
	if state != "" && state != guest.Absent && r.Started.IsZero() {
		r.Status, r.Started = model.RunInProgress, a.now
	}
	started := !r.Started.IsZero()
	switch {
	case a.step().Skip:
		r.Status, r.Note = model.RunSuccess, "The step was skipped, because its precondition is false."
	case state == guest.Exited && a.answer.Code == 0 && a.unhealthy != "":
		r.Note = note("The updates are installed, but the instance is not healthy in the target group %s.", a.unhealthy)
		if a.now.Sub(r.Started) > a.step().Timeout {
			r.Status = model.RunExecutionTimedOut
		}
	case state == guest.Exited && a.answer.Code == 0:
		r.Status, r.Code = model.RunSuccess, 0
	case state == guest.Exited:
		r.Status, r.Code = model.RunFailed, a.answer.Code
	case state == guest.TimedOut:
		r.Status, r.Code = model.RunExecutionTimedOut, a.answer.Code
	case state == guest.Cancelled, state == guest.Absent && a.inv.Cancel:
		r.Status, r.Code = model.RunCancelled, a.answer.Code
	case state == guest.Absent && !started:
		r.Status, r.Note = model.RunDeliveryTimedOut,
			strings.TrimSpace(note("The step did not start within TimeoutSeconds. %s", a.inv.Steps[a.inv.Current].Note))
	case state == guest.Lost, state == guest.Absent:
		r.Status, r.Note = model.RunFailed, "The step ended without a result, for example because the guest restarted. It was not run again."
	case errors.Is(a.err, errNoInstance):
		r.Status, r.Note = model.RunUndeliverable, "The instance was terminated."
	case started && a.now.Sub(r.Started) > a.step().Timeout+silenceLimit:
		r.Status, r.Note = model.RunExecutionTimedOut, note("The guest reported no result in time. %s", r.Note)
	case a.err == nil:
	case errors.As(a.err, new(heldBack)):
		r.Note = a.err.Error()
	case !started && !a.now.Before(a.inv.StartBy):
		r.Status, r.Note = model.RunDeliveryTimedOut, note("The guest did not confirm the start within TimeoutSeconds: %v.", a.err)
	case r.Note == "": // only the first reason, so that a guest cannot cause a write with each answer
		r.Note = note("Cannot reach the guest: %v.", a.err)
	}
	if final(r.Status) {
		r.Ended = a.now
	}
	return r
}

// record stores the state of the step, and moves on if the step has ended.
func (a *attempt) record(tx *store.Tx, result model.StepResult) error {
	inv := store.Invocations.Get(tx, a.inv.ID)
	if inv == nil || inv.Status != model.RunInProgress || inv.Current != a.inv.Current {
		return nil
	}
	if !final(result.Status) {
		next := edit(inv)
		next.Steps[next.Current] = result
		return store.Invocations.Put(tx, next)
	}
	if err := a.storeReport(tx, result); errors.Is(err, guest.ErrMalformed) {
		result.Status, result.Note = model.RunFailed, "The guest's report is malformed or too large."
	} else if err != nil {
		return err
	}
	if result.HasOutput = a.answer.Stdout != "" || a.answer.Stderr != ""; result.HasOutput {
		if err := a.storeOutput(tx); err != nil {
			return err
		}
	}
	next := afterStep(inv, a.steps, result)
	next.StartBy = tx.Now().Add(a.cmd.Delivery)
	return errors.Join(putInvocation(tx, a.cmd, next), advance(tx, a.cmd))
}
