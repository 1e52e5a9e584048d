package nodes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/operation"
	"github.com/micacloud/mica/controlplane/services/ssm/runbook"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

var automationChange = eventbus.Declare("aws.ssm", "EC2 Automation Execution Status-change Notification")

// stepPause keeps a runbook that loops from writing as fast as the log allows.
const stepPause = 100 * time.Millisecond

var errSealed = errors.New("this server lacks the key that seals the parameters")

func (s *service) automationLoop() reconcile.Loop {
	return operation.Kind[*model.Automation]{
		Name: "ssm-automations", Table: store.Automations, Index: store.AutomationsByEnded, Prefix: operation.Unfinished,
		Turn: s.automate, StopsWhenLocked: true, Workers: 4, Timeout: time.Minute,
		Hint: func(_ store.View, w store.Write, hint func(string)) {
			switch was, is, _ := store.Automations.In(w); {
			case is == nil && was != nil: // its account may have been deleted while it ran
				plans.Forget(was.ID)
			case is == nil:
			case was == nil || is.Status == runbook.Waiting:
				hint(is.ID)
			case !is.Ended.IsZero() && is.Parent != "":
				hint(is.Parent)
			}
		},
	}.Loop()
}

func (s *service) automate(ctx context.Context, db store.DB, seen *model.Automation, _ time.Time) (time.Duration, error) {
	v, id := db.Stale(), seen.ID
	if store.Closed(seen.State) {
		return 0, errSealed
	}

	turn := &runbook.Turn{State: workingState(v, seen), Env: s.env, Execution: id}
	viewer, refusal := s.env.ActOnInputs(ctx, v.ReadOnly(), seen.Owned, seen.ActsFor, seen.ARN())
	if refusal == nil && seen.Abandon == "" && turn.Spread == nil {
		turn.Lookup = s.lookup(viewer)
		if pause := turn.Look(viewer); pause > 0 {
			return pause, nil
		}
	}

	applied := false
	err := db.Update(ctx, store.Meta{Action: "ssm:RunAutomation", Actor: id}, func(tx *store.Tx) error {
		a := store.Automations.Get(tx, id)
		if a == nil || a.State != seen.State || !a.Ended.IsZero() || applied {
			return nil
		}
		applied = true // a turn changes its state, so an update that the store repeats needs a new turn

		who := a.ActsFor
		if refusal == nil {
			who = kit.WithEditors(who, viewer)
		}
		as, err := s.env.ActOnInputs(ctx, tx, a.Owned, who, a.ARN())
		switch err = cmp.Or(refusal, err); {
		case a.Abandon != "":
			return cancelAutomation(tx, id, a.Abandon)
		case err != nil:
			return endAutomation(tx, *a, headOf(a), runbook.Failed, reason(err))
		case turn.Spread != nil:
			return s.spread(as, a, turn.State)
		}
		return applyTurn(as, turn)
	})
	if turn.Spread != nil {
		return slowestPoll, err
	}
	return stepPause, err
}

func applyTurn(as *action.Call, turn *runbook.Turn) error {
	if step := turn.Current(); step.Status == runbook.TimedOut {
		if err := cancelInvocations(as.Tx, store.Commands.Get(as, step.Command()), nil); err != nil {
			return err
		}
	}

	status, failure, err := turn.Apply(as)
	a := *store.Automations.Get(as, turn.Execution) // the step may have tagged or stopped its own execution
	a.ActsFor = kit.WithEditors(a.ActsFor, as)      // later steps can use what this step has read
	a.Status = status
	switch {
	case err != nil || !a.Ended.IsZero():
		return err
	case status == runbook.InProgress || status == runbook.Waiting:
		return saveAutomation(as.Tx, &a, turn.State)
	}
	return endAutomation(as.Tx, a, turn.State, status, failure)
}

// spread notes which children have ended, and starts more of them within MaxConcurrency and MaxErrors.
func (s *service) spread(as *action.Call, a *model.Automation, state *runbook.State) error {
	total, running, failed, waiting := len(state.Steps), 0, 0, 0
	for n := range state.Steps {
		step := &state.Steps[n]
		if step.Status == runbook.InProgress {
			followChild(as, step, state.Current().Status == runbook.Pending)
		}

		// The children start in order, so the counts are complete here.
		if step.Status == runbook.Pending && failed <= share(state.Spread.MaxErrors, total) {
			if running >= max(share(state.Spread.MaxConcurrency, total), 1) || (running > 0 && s.roomForAutomation(as) != nil) {
				waiting++
			} else if err := s.startChild(as, a, state, step); err != nil {
				return err
			}
		}
		if step.Status == runbook.InProgress {
			running++
		} else if step.Status != runbook.Success && step.Status != runbook.Pending {
			failed++
		}
	}

	switch {
	case running+waiting > 0 && kit.Pack(state) == a.State:
		return nil
	case running+waiting > 0:
		return saveAutomation(as.Tx, new(*a), state)
	case failed > 0:
		return endAutomation(as.Tx, *a, state, runbook.Failed, fmt.Sprintf("The runbook did not succeed for %d of %d targets.", failed, total))
	}
	return endAutomation(as.Tx, *a, state, runbook.Success, "")
}

// recoveryLimit is how long a restarted instance may take to become healthy in its target groups.
const recoveryLimit = 30 * time.Minute

// followChild ends a step with its child. While other targets wait, an instance that the child has started must also be healthy.
func followChild(as *action.Call, step *runbook.Step, othersWait bool) {
	child := cmp.Or(store.Automations.Get(as, step.ID), &model.Automation{Status: runbook.Failed, Ended: as.Now()})
	changesState := func(s runbook.Step) bool { return s.Action == "aws:changeInstanceState" }
	recovers := othersWait && child.Status == runbook.Success && ownInstance(as, as.Owner(), step.Name) != nil &&
		unhealthyIn(as, step.Name) != "" && slices.ContainsFunc(stateOf(as, child).Steps, changesState)

	switch {
	case child.Ended.IsZero():
	case !recovers:
		step.Status, step.Failure, step.Ended = child.Status, child.Failure, child.Ended
	case as.Now().Sub(child.Ended) > recoveryLimit:
		step.Status, step.Failure, step.Ended = runbook.TimedOut, "The instance did not become healthy in its target groups.", as.Now()
	}
}

func (s *service) startChild(as *action.Call, parent *model.Automation, state *runbook.State, step *runbook.Step) error {
	child, childState, err := s.planAutomation(as, automationRequest{
		document: parent.Document, version: parent.Version, parameters: forTarget(textLists(state.Parameters), state.Spread, step.Name),
	})
	if err != nil {
		step.Status, step.Failure, step.Ended = runbook.Failed, reason(err), as.Now()
		return nil
	}
	step.Status, step.Started = runbook.InProgress, as.Now()
	child.ID, child.Parent, child.Target = step.ID, parent.ID, step.Name
	return saveAutomation(as.Tx, child, childState)
}

func cancelAutomation(tx *store.Tx, id, why string) error {
	switch a := store.Automations.Get(tx, id); {
	case a == nil || !a.Ended.IsZero():
		return nil
	case store.Closed(a.State):
		return errSealed
	default:
		return endAutomation(tx, *a, headOf(a), runbook.Cancelled, why)
	}
}

// endAutomation ends an execution, and cancels the commands and executions that its unfinished steps have started.
func endAutomation(tx *store.Tx, a model.Automation, state *runbook.State, status, failure string) (err error) {
	for n := range state.Steps {
		if step := &state.Steps[n]; step.Ended.IsZero() {
			step.Status, step.Ended = runbook.Cancelled, tx.Now()
			err = errors.Join(err, cancelInvocations(tx, store.Commands.Get(tx, step.Command()), nil), cancelAutomation(tx, step.ID, failure))
		}
	}
	if err != nil {
		return err
	}

	state = withParts(tx, &a, state)
	a.Status, a.Failure, a.Ended, state.Runbook.MainSteps = status, failure, tx.Now(), nil
	if err := deleteParts(tx, &a); err != nil {
		return err
	}
	return saveAutomation(tx, &a, state)
}

// saveAutomation stores an execution, and an event if its status has changed.
func saveAutomation(tx *store.Tx, a *model.Automation, state *runbook.State) error {
	before := ptr.Val(store.Automations.Get(tx, a.ID)).Status
	head, err := storeParts(tx, a, state)
	if err != nil {
		return err
	}
	a.State = kit.Pack(head)
	if err := store.Automations.Put(tx, a); err != nil || before == a.Status {
		return err
	}
	return eventbus.Keep(tx, automationChange.Event(a.Owned, tx.Now(), []string{a.ARN()},
		map[string]string{"ExecutionId": a.ID, "Definition": a.Document, "Status": a.Status, "ExecutedBy": a.Caller}))
}
