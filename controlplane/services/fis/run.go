package fis

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/operation"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The error codes of failed experiments. A failure of an EC2 action has EC2's code.
const (
	codeTarget        = "InvalidTarget"
	codeAlarm         = "InvalidAlarmState"
	codeAuthorization = "AuthorizationFailure"
)

// pollInterval is how often an action checks resources that it is waiting for.
const pollInterval = time.Second

// runLoop advances the active experiments. All progress is in the state, so a new leader continues them.
func (a *api) runLoop() reconcile.Loop {
	return operation.Kind[*model.Experiment]{
		Name: "experiment", Table: store.Experiments, Index: store.ExperimentsByActive, Turn: a.advance, StopsWhenLocked: true,
		Interval: 5 * time.Second, Workers: 4, Timeout: time.Minute,
		Hint: func(v store.View, w store.Write, hint func(string)) {
			if _, e, _ := store.Experiments.In(w); e != nil && e.Active() {
				hint(e.ID)
			}
			if changed, _, _ := store.Alarms.In(w); changed != nil {
				for e := range store.ExperimentsByActive.All(v, changed.Account) {
					hint(e.ID)
				}
			}
		},
	}.Loop()
}

// failure is the error of a step. The step's transaction is rolled back, and a second transaction records the failure.
type failure struct {
	location string       // the part of the plan, such as targets.web
	action   string       // the name of the action that failed, if any
	fault    *model.Fault // the fault that could not be undone, if any
	err      error
}

// Error implements error.
func (f *failure) Error() string { return f.location + ": " + f.err.Error() }

// run is one call of the loop for one experiment.
type run struct {
	*api
	ctx context.Context
	// resolved and resolveErr are the result of resolveTargets, if the experiment was initiating.
	resolved   map[string][]string
	resolveErr error
	// postponed has the reasons why faults cannot be undone yet, by faultKey. They must not hold up the other faults.
	postponed map[string]string

	// The remaining fields belong to the current transaction.
	tx   *store.Tx
	e    *model.Experiment // a copy, which commit saves if it has changed
	wait time.Duration     // until the next step is due; 0 if none is
}

// advance takes all steps of an experiment that are due, each in its own transaction.
func (a *api) advance(ctx context.Context, db store.DB, e *model.Experiment, _ time.Time) (time.Duration, error) {
	r := &run{api: a, ctx: ctx, postponed: map[string]string{}}
	v, id := db.Stale(), e.ID
	if e.Status == model.ExperimentInitiating {
		r.resolved, r.resolveErr = a.resolveTargets(ctx, v, e)
	}
	for {
		changed, err := r.commit(db, id, r.step)
		if f, ok := errors.AsType[*failure](err); ok {
			cause := apierr.From(f.err)
			if cause.Code == "InternalError" {
				a.Log.Error("a step of an experiment failed", "experiment", id, "err", f)
			}
			if f.fault != nil && cause.Status >= http.StatusInternalServerError { // such as a lack of capacity
				r.postponed[faultKey(f.fault)] = cause.Message
				continue
			}
			changed, err = r.commit(db, id, func() error { return r.fail(f) })
		}
		if err != nil || !changed {
			return r.wait, err
		}
	}
}

// commit runs change in a transaction, saves the experiment and logs its progress. It reports whether any row was written.
func (r *run) commit(db store.DB, id string, change func() error) (changed bool, err error) {
	var before *model.Experiment
	err = db.Update(r.ctx, store.Meta{Action: "RunExperiment", Actor: "control"}, func(tx *store.Tx) error {
		r.tx, r.wait, changed = tx, 0, false
		if before = store.Experiments.Get(tx, id); before == nil || !before.Active() {
			return nil
		}
		r.e = new(*before)
		r.e.Progress = maps.Clone(before.Progress)
		err := change()
		if r.stopping() || r.e.Status == model.ExperimentStopped {
			tx.MarkCleanup()
		}
		if err == nil && !reflect.DeepEqual(before, r.e) {
			err = store.Experiments.Put(tx, r.e)
		}
		changed = len(tx.Changes()) > 0
		return err
	})
	if err == nil && changed {
		r.writeLog(r.ctx, db, before, r.e)
	}
	return changed, err
}

// step makes the next change that is due, if there is one. Stop conditions are checked in the transaction that injects
// a fault, so no fault begins after an alarm.
func (r *run) step() error {
	if !r.stopping() {
		if err := r.checkStop(); err != nil || r.stopping() {
			return err
		}
	}
	if r.e.Status == model.ExperimentInitiating {
		r.e.Status, r.e.Reason, r.e.Resolved = model.ExperimentRunning, "The experiment is running.", r.resolved
		return r.resolveErr
	}
	ended := true
	for _, name := range sortedKeys(r.e.Plan.Actions) {
		a := r.action(name)
		if changed, err := a.step(); changed || err != nil {
			return err
		}
		ended = ended && !a.progress().Ended.IsZero()
	}
	if ended {
		r.end()
	}
	return nil
}

func (r *run) stopping() bool { return r.e.Status == model.ExperimentStopping }

// checkStop stops the experiment if one of its alarms fires, or if the account can no longer be used.
func (r *run) checkStop() error {
	if account := store.Accounts.Get(r.tx, r.e.Account); account.Locked() {
		r.e.Status, r.e.Reason = model.ExperimentStopping, fmt.Sprintf("The account is %s.", account.State())
		return nil
	}
	for _, s := range r.e.Plan.StopConditions {
		if s.Alarm == "" {
			continue
		}
		watched, err := findAlarm(r.tx, r.e.Owned, s.Alarm)
		switch {
		case err != nil:
		case watched.State != model.AlarmFires:
			continue
		case r.e.Status == model.ExperimentInitiating:
			err = apierr.New(codeAlarm, "The experiment did not start, because the alarm %s is in the state ALARM.", watched.Name)
		default:
			r.e.Status, r.e.Reason = model.ExperimentStopping, fmt.Sprintf("The alarm %s stopped the experiment.", watched.Name)
			return nil
		}
		return &failure{location: "stopConditions", err: err}
	}
	return nil
}

// fail records a failure, and stops the experiment so that its other faults are undone.
func (r *run) fail(f *failure) error {
	cause := apierr.From(f.err)
	code, reason := cause.Code, cause.Message
	if cause.Status == http.StatusForbidden {
		code = codeAuthorization
	}
	if f.fault != nil {
		reason = fmt.Sprintf("Could not restore %s: %s", f.fault.Resource, reason)
		if err := store.Faults.Delete(r.tx, faultKey(f.fault)); err != nil {
			return err
		}
	}
	if f.action != "" {
		p := r.e.Progress[f.action]
		if p.Status == model.ExperimentFailed { // several of its faults could not be undone
			reason = p.Reason + " " + reason
		}
		p.Status, p.Reason, p.Started = model.ExperimentFailed, clipReason(reason), cmp.Or(p.Started, r.tx.Now())
		r.e.Progress[f.action] = p
		reason = fmt.Sprintf("The action %s failed. %s", f.action, reason)
	}
	if r.e.ErrorCode == "" {
		r.e.Status, r.e.Reason, r.e.ErrorCode, r.e.ErrorLocation = model.ExperimentStopping, clipReason(reason), code, f.location
	}
	return nil
}

// clipReason shortens a reason to the length that the API allows.
func clipReason(text string) string { return fmt.Sprintf("%.512s", text) }

func (r *run) end() {
	r.e.Ended = r.tx.Now()
	switch {
	case r.e.ErrorCode != "":
		r.e.Status = model.ExperimentFailed
	case r.stopping():
		r.e.Status = model.ExperimentStopped
	default:
		r.e.Status, r.e.Reason = model.ExperimentCompleted, "The experiment completed."
	}
}

// wakeIn asks for another step after d at the latest.
func (r *run) wakeIn(d time.Duration) { r.wait = min(cmp.Or(r.wait, d), d) }
