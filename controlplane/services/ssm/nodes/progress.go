package nodes

import (
	"errors"
	"iter"
	"slices"

	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// failures are the statuses that count towards MaxErrors. As at AWS, a failed delivery does not count.
var failures = []model.RunStatus{model.RunFailed, model.RunExecutionTimedOut, model.RunAccessDenied}

func final(s model.RunStatus) bool { return s != model.RunPending && s != model.RunInProgress }

func invocations(r store.Reader, command string) iter.Seq[*model.Invocation] {
	return store.InvocationsByCommand.All(r, command)
}

func targetCount(r store.Reader, cmd *model.Command) int {
	return store.InvocationsByCommand.Count(r, cmd.ID)
}

// count returns how many of a command's invocations have one of some statuses.
func count(r store.Reader, cmd *model.Command, statuses ...model.RunStatus) (n int) {
	for _, status := range statuses {
		n += store.InvocationsByStatus.Count(r, store.Key(string(status), cmd.ID))
	}
	return n
}

// edit returns a copy of an invocation that may be modified.
func edit(inv *model.Invocation) *model.Invocation {
	next := *inv
	next.Steps = slices.Clone(inv.Steps)
	return &next
}

// aborted returns an invocation whose unfinished steps have ended with a status.
func aborted(inv *model.Invocation, status model.RunStatus, note string) *model.Invocation {
	next := edit(inv)
	next.Status = status
	for i := range next.Steps {
		if step := &next.Steps[i]; !final(step.Status) {
			step.Status, step.Note, note = status, note, ""
		}
	}
	return next
}

// afterStep returns an invocation after its current step has ended. As at AWS, a failed step does not stop the later
// steps unless the document says so.
func afterStep(inv *model.Invocation, steps []document.Step, result model.StepResult) *model.Invocation {
	next, step := edit(inv), steps[inv.Current]
	failed := slices.Contains(failures, result.Status)
	if failed && step.OnFailure == "successAndExit" {
		result.Status = model.RunSuccess
	}
	next.Steps[next.Current] = result
	if !failed && result.Status != model.RunSuccess {
		return aborted(next, result.Status, "")
	}
	exit := (failed && step.OnFailure != "") || (!failed && !step.Skip && step.OnSuccess != "")
	for i := next.Current + 1; exit && i < len(steps); i++ {
		if !steps[i].Finally {
			next.Steps[i].Status, next.Steps[i].Note = model.RunSuccess, "The step was skipped, because "+step.Name+" ended the command."
		}
	}
	if pending := slices.IndexFunc(next.Steps, func(r model.StepResult) bool { return !final(r.Status) }); pending >= 0 {
		next.Current = pending
		return next
	}
	next.Status = model.RunSuccess
	if first := slices.IndexFunc(next.Steps, func(r model.StepResult) bool { return r.Status != model.RunSuccess }); first >= 0 {
		next.Status = next.Steps[first].Status
	}
	return next
}

// putInvocation stores an invocation, and the result that its association shows.
func putInvocation(tx *store.Tx, cmd *model.Command, inv *model.Invocation) error {
	a := store.SSMAssociations.Get(tx, cmd.Association)
	if a == nil || a.Version != cmd.AssociationVersion || store.ManagedNodes.Get(tx, inv.Instance) == nil {
		return store.Invocations.Put(tx, inv)
	}
	return errors.Join(store.Invocations.Put(tx, inv), store.AssociationResults.Put(tx, &model.AssociationResult{
		ID: store.Key(a.ID, inv.Instance), Association: a.ID, Instance: inv.Instance, Command: cmd.ID, Status: inv.Status, At: tx.Now(),
	}))
}

// advance applies MaxErrors and MaxConcurrency to a command's pending invocations, and ends the command after its last
// invocation. Every transaction that ends an invocation calls it.
func advance(tx *store.Tx, cmd *model.Command) error {
	total := targetCount(tx, cmd)
	exceeded := count(tx, cmd, failures...) > share(cmd.MaxErrors, total)
	free := max(share(cmd.MaxConcurrency, total), 1) - count(tx, cmd, model.RunInProgress)
	for inv := range store.InvocationsByStatus.All(tx, store.Key(string(model.RunPending), cmd.ID)) {
		next := edit(inv)
		next.Status, next.StartBy = model.RunInProgress, cmd.Requested.Add(cmd.Delivery)
		if cmd.Association != "" { // it has no TimeoutSeconds that could allow for a long queue
			next.StartBy = tx.Now().Add(cmd.Delivery)
		} else if cmd.Document == patchDocument && tx.Now().Before(cmd.Expires) { // the reboots of other instances do not count
			next.StartBy = tx.Now().Add(cmd.Delivery)
		}
		if exceeded {
			next = aborted(inv, model.RunTerminated, "The command was not started here, because it exceeded MaxErrors.")
		} else {
			free--
			if free < 0 {
				break
			}
		}
		if err := putInvocation(tx, cmd, next); err != nil {
			return err
		}
	}
	if !cmd.Ended.IsZero() || count(tx, cmd, model.RunInProgress) > 0 {
		return nil
	}
	ended := *cmd
	ended.Ended, ended.Steps = tx.Now(), ""
	if a := store.SSMAssociations.Get(tx, cmd.Association); a != nil && count(tx, cmd, model.RunSuccess) == total {
		next := *a
		next.LastSuccess = tx.Now()
		if err := store.SSMAssociations.Put(tx, &next); err != nil {
			return err
		}
	}
	return store.Commands.Put(tx, &ended)
}

// commandStatus returns a command's Status and StatusDetails.
func commandStatus(r store.Reader, cmd *model.Command) (status, details string) {
	total, failed := targetCount(r, cmd), count(r, cmd, failures...)
	if total == 0 {
		return "Success", "NoInstancesInTag"
	}
	for _, s := range []model.RunStatus{model.RunPending, model.RunSuccess, model.RunDeliveryTimedOut, model.RunExecutionTimedOut} {
		if count(r, cmd, s) == total {
			return shortStatus(s), string(s)
		}
	}
	switch {
	case cmd.Ended.IsZero():
		return "InProgress", "InProgress"
	case failed == total || failed > share(cmd.MaxErrors, total):
		return "Failed", "Failed"
	case count(r, cmd, model.RunCancelled) > 0:
		return "Cancelled", "Cancelled"
	}
	return "Failed", "Incomplete"
}

// shortStatus returns the API's Status, which has fewer values than StatusDetails.
func shortStatus(s model.RunStatus) string {
	switch s {
	case model.RunDeliveryTimedOut, model.RunExecutionTimedOut:
		return "TimedOut"
	case model.RunUndeliverable, model.RunAccessDenied:
		return "Failed"
	case model.RunTerminated:
		return "Cancelled"
	}
	return string(s)
}
