package fis

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// actionRun is one action of an experiment during a transaction.
type actionRun struct {
	*run
	model.ExperimentAction
	name      string
	kind      *actionType
	resources []string // the IDs that its target has selected
}

func (r *run) action(name string) *actionRun {
	planned := r.e.Plan.Actions[name]
	kind := actionTypes[planned.Type]
	return &actionRun{r, planned, name, kind, r.e.Resolved[planned.Targets[kind.targetKey]]}
}

func (a *actionRun) progress() model.ActionProgress { return a.e.Progress[a.name] }

// remaining returns how much of the action's duration is left. It is not positive if the action has no duration.
func (a *actionRun) remaining() time.Duration {
	return a.progress().Started.Add(parseDuration(a.Parameters[a.kind.duration])).Sub(a.tx.Now())
}

// step makes the action's next change, and reports whether one was due.
func (a *actionRun) step() (changed bool, err error) {
	switch p := a.progress(); {
	case !p.Ended.IsZero():
		return false, nil
	case p.Status == model.ExperimentPending:
		changed, err = a.begin()
		return changed, a.failed(err, nil)
	}
	busy := false
	if !a.stopping() {
		if a.kind.poll != nil {
			if busy, err = a.kind.poll(a); err != nil {
				return false, a.failed(err, nil)
			}
		}
		if left := a.remaining(); left > 0 {
			a.wakeIn(left)
			return false, nil
		}
	}
	switch {
	case store.FaultsByAction.Has(a.tx, store.Key(a.e.ID, a.name)):
		return a.undoNext()
	case busy:
		a.wakeIn(pollInterval)
		return false, nil
	case a.progress().Status == model.ExperimentFailed:
		a.endAs(model.ExperimentFailed, a.progress().Reason)
	case a.stopping():
		a.endAs(model.ExperimentStopped, "")
	default:
		a.endAs(model.ExperimentCompleted, "")
	}
	return true, nil
}

// begin starts, skips or cancels a pending action, unless it must wait for other actions.
func (a *actionRun) begin() (changed bool, err error) {
	switch {
	case a.stopping():
		a.endAs(model.ExperimentCancelled, "The experiment ended before the action started.")
	case slices.ContainsFunc(a.StartAfter, func(name string) bool { return a.e.Progress[name].Ended.IsZero() }):
		return false, nil
	case a.e.Preview:
		a.endAs(model.ExperimentSkipped, "The experiment only previews its targets.")
	case a.kind.targetKey != "" && len(a.resources) == 0:
		a.endAs(model.ExperimentSkipped, "The target is empty.")
	default:
		a.e.Progress[a.name] = model.ActionProgress{Status: model.ExperimentRunning, Started: a.tx.Now()}
		role, err := a.asRole()
		if err != nil || a.kind.inject == nil {
			return true, err
		}
		return true, a.kind.inject(a, role)
	}
	return true, nil
}

// undoNext undoes one of the action's faults. If all are postponed, the action's reason says what it is waiting for.
func (a *actionRun) undoNext() (changed bool, err error) {
	p := a.progress()
	for f := range store.FaultsByAction.All(a.tx, store.Key(a.e.ID, a.name)) {
		if why, ok := a.postponed[faultKey(f)]; ok {
			p.Reason = clipReason(fmt.Sprintf("Waiting to restore %s: %s", f.Resource, why))
			continue
		}
		if err := store.Faults.Delete(a.tx, faultKey(f)); err != nil {
			return false, err
		}
		return true, a.failed(a.kind.undo(a, f), f)
	}
	if p.Status != model.ExperimentFailed {
		a.e.Progress[a.name] = p
	}
	a.wakeIn(pollInterval)
	return false, nil
}

func (a *actionRun) endAs(status, reason string) {
	a.e.Progress[a.name] = model.ActionProgress{Status: status, Reason: reason, Started: a.progress().Started, Ended: a.tx.Now()}
}

// failed turns an error into a failure of the action. Both arguments may be nil.
func (a *actionRun) failed(err error, f *model.Fault) error {
	if err == nil {
		return nil
	}
	return &failure{location: "actions." + a.name, action: a.name, fault: f, err: err}
}

// asRole returns a call with the current permissions of the experiment's role.
func (a *actionRun) asRole() (*action.Call, error) {
	return a.ActFor(a.ctx, a.tx, a.e.Owned, a.e.Plan.ActsFor, a.e.ARN())
}

// record saves a fault of the action, so that it will be undone.
func (a *actionRun) record(f model.Fault) error {
	f.Owned, f.Experiment, f.Action = a.e.Owned, a.e.ID, a.name
	return store.Faults.Put(a.tx, &f)
}

func faultKey(f *model.Fault) string { return store.Key(f.Experiment, f.Action, f.Resource) }
