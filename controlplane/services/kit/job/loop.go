package job

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/operation"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/failpoint"
)

// Loops returns the control loops that run the jobs and forget old ones.
func (e *Engine) Loops() []reconcile.Loop {
	jobs := operation.Kind[*model.Job]{
		Name: "job", Table: store.Jobs, Index: store.JobsByEnded, Prefix: operation.Unfinished, Only: e.runs,
		Turn: e.advance, Workers: 4, Interval: 10 * time.Second,
	}
	if !e.OfOperator {
		return []reconcile.Loop{jobs.Loop(), history.Loop("ended jobs")} // the history includes the operator's jobs
	}

	jobs.Name = "operator job"
	jobs.Workers = 3 // a shutdown must not wait for the Ask of a maintenance or of an earlier shutdown
	jobs.Timeout = 2 * askLimit
	loop := jobs.Loop()
	loop.Account = nil // the work is the cloud's
	return []reconcile.Loop{loop}
}

var history = &operation.History[*model.Job]{
	Table: store.Jobs, ByEnded: store.JobsByEnded, For: kept,
	Count: maxKept,
	End:   func(j *model.Job) (model.Owned, time.Time) { return j.Owned, j.Ended },
}

// askLimit is how long a step's Ask may take.
const askLimit = 3 * time.Minute

func (e *Engine) runs(j *model.Job) bool { return j.Active() && j.OfOperator() == e.OfOperator }

// advance attempts a job's next step. An error discards the transaction, so a second one records why the attempt did not succeed.
func (e *Engine) advance(ctx context.Context, db store.DB, seen *model.Job, _ time.Time) (time.Duration, error) {
	id := seen.ID
	var tried *model.Job
	var outcome error
	var run Run
	meta := store.Meta{Action: "RunJob", Actor: id}
	ahead := e.prepare(ctx, db.Stale(), id)
	err := db.Update(ctx, meta, func(tx *store.Tx) error {
		if tried = store.Jobs.Get(tx, id); tried == nil || !tried.Active() {
			return nil
		}
		outcome = e.attempt(ctx, tx, clone(tried), ahead, &run)
		return outcome
	})
	full, overQuota := errors.AsType[*reconcile.OverQuotaError](err)
	if overQuota {
		outcome = errors.New(operation.Reason(full))
	}
	if outcome == nil {
		e.waits.Delete(id)
		failpoint.Hit("job.step")
		return 0, err
	}

	err = db.Update(ctx, meta, func(tx *store.Tx) error {
		j := store.Jobs.Get(tx, id)
		if j == nil || j.State != tried.State || current(j) != current(tried) { // it was canceled meanwhile
			return nil
		}

		tx.MarkCleanup()
		if refused := e.step(j, current(j)).Refused; overQuota && refused != nil {
			return refused(&j.Data, tx, outcome.Error())
		}
		return e.record(tx, clone(j), outcome)
	})
	return e.pause(tried, outcome.Error()), err
}

// stall is a step's unchanged reason to wait.
type stall struct {
	step  int
	why   string
	since time.Time
}

// pause returns the time until a job's next attempt. It is short after any progress, however old the job is.
func (e *Engine) pause(j *model.Job, why string) time.Duration {
	now := stall{current(j), why, time.Now()}
	if before, ok := e.waits.Load(j.ID); ok && before.(stall).step == now.step && before.(stall).why == why {
		now = before.(stall)
	}
	e.waits.Store(j.ID, now)
	return backoff.Between(10*time.Millisecond, 5*time.Second).Since(now.since)
}

// preparation is the outcome of a step's Ask, and of preparing its Request.
type preparation struct {
	step    int
	request *kit.Prepared
	found   any
	err     error
}

// prepare returns nil unless a job's next step has an Ask or a Request.
func (e *Engine) prepare(ctx context.Context, v store.View, id string) *preparation {
	j := store.Jobs.Get(v, id)
	if j == nil || j.State != model.JobRunning || !e.prepares(j, current(j)) {
		return nil
	}
	p := &preparation{step: current(j)}
	if ask := e.step(j, p.step).Ask; ask != nil {
		ctx, cancel := context.WithTimeout(ctx, askLimit)
		defer cancel()
		p.found, p.err = ask(ctx, &j.Data, Place{j.ID, j.Steps[p.step].Target, v})
	}
	if p.err != nil || e.step(j, p.step).Request == nil {
		return p
	}

	call, err := e.Env.ActFor(ctx, v.ReadOnly(), j.Owned, j.Delegation, arnOf(j))
	p.err = err
	if err == nil {
		name, form := e.step(j, p.step).Request(&j.Data)
		p.request, p.err = e.Env.Prepare(call, name, form)
	}
	return p
}

func (e *Engine) prepares(j *model.Job, n int) bool {
	return e.step(j, n).Ask != nil || e.step(j, n).Request != nil
}

// attempt does or undoes a job's next step, and records its success.
func (e *Engine) attempt(ctx context.Context, tx *store.Tx, j *model.Job, ahead *preparation, run *Run) error {
	n := current(j)
	do, who := e.step(j, n).Do, j.Delegation
	if j.State == model.JobUndoing { // losing a permission must not leave a job half done
		do, who = e.step(j, n).Undo, model.Delegation{}
		tx.MarkCleanup()
	}
	call, err := e.Env.ActFor(ctx, tx, j.Owned, who, arnOf(j))
	if err != nil {
		return err
	}

	*run = Run{Call: call, Env: e.Env, Job: j, Target: j.Steps[n].Target}
	switch {
	case j.State == model.JobUndoing || !e.prepares(j, n):
	case ahead == nil || ahead.step != n: // the view was behind
		return Wait("")
	case ahead.err != nil:
		return ahead.err
	default:
		run.Found = ahead.found
		if ahead.request == nil {
			break
		}
		if run.Answer, err = e.Env.RunPrepared(call, ahead.request); err != nil {
			return err
		}
	}
	if err := do(&j.Data, run); err != nil {
		return err
	}
	j.Steps[n] = model.JobStep{Name: j.Steps[n].Name, Target: j.Steps[n].Target, Done: j.State == model.JobRunning && !run.Again}
	return save(tx, j)
}

// record notes that a job's step waits or has failed. It writes nothing if the row says that already.
func (e *Engine) record(tx *store.Tx, j *model.Job, outcome error) error {
	n := current(j)
	step, before := &j.Steps[n], j.Steps[n]
	why := outcome.Error()
	if refusal, ok := outcome.(*apierr.Error); ok {
		why = fmt.Sprintf("%s: %s", refusal.Code, refusal.Message)
	}

	w, waits := errors.AsType[*waiting](outcome)
	switch {
	case j.State == model.JobUndoing: // a failed undo is repeated until it works, or the user skips it
	case waits && w.limit == 0:
		step.Troubled = time.Time{}
	case waits && step.Troubled.IsZero():
		step.Troubled = tx.Now()
	case waits && tx.Now().Sub(step.Troubled) < w.limit:
	case e.step(j, n).Final:
		j.State, j.Error = model.JobFailed, fmt.Sprintf("the %s has taken effect, but its step %q failed: %s", j.Kind, e.step(j, n).Title, why)
		return save(tx, j)
	default:
		if step.Target != "" {
			why = e.title(j, n) + ": " + why
		}
		j.State, j.Error = model.JobUndoing, why
		return save(tx, j)
	}

	step.Waiting = why
	if *step == before {
		return nil
	}
	return save(tx, j)
}
