package nodes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/operation"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

var openingChange = eventbus.Declare("aws.ssm", "Maintenance Window Execution State-change Notification")

// The statuses of openings and their tasks.
const (
	windowPending    = "PENDING"
	windowInProgress = "IN_PROGRESS"
	windowSuccess    = "SUCCESS"
	windowFailed     = "FAILED"
	windowTimedOut   = "TIMED_OUT"
	windowCancelling = "CANCELLING"
	windowCancelled  = "CANCELLED"
	windowSkipped    = "SKIPPED_OVERLAPPING"
)

// latestOpening is how late a window may still open. It allows for an election or a restart.
const latestOpening = 5 * time.Minute

// openings returns a window's openings, the newest first.
func openings(r store.Reader, w *model.MaintenanceWindow) []*model.WindowOpening {
	return slices.Collect(store.WindowOpeningsByNewest.Prefix(r, store.Key(w.Account, w.ID, "")))
}

func (s *service) windowLoop() reconcile.Loop {
	return kit.OnSchedule("ssm-windows", store.MaintenanceWindows, func(w *model.MaintenanceWindow) time.Time { return w.Due }, openWindow)
}

func openWindow(_ context.Context, tx *store.Tx, w model.MaintenanceWindow, now time.Time) (err error) {
	o := &model.WindowOpening{
		ID: ids.UUID(), Owned: w.Owned, Window: w.ID, Status: windowInProgress, Started: w.Due,
		Cutoff: w.Due.Add(time.Duration(w.Hours-w.CutoffHours) * time.Hour),
	}
	earlier := openings(tx, &w)
	switch {
	case now.Sub(w.Due) > latestOpening:
		o.Status, o.Ended = windowFailed, now
		o.Details = "The window was missed, because the servers were unavailable until " + *openingText(&w, now) + "."
	case slices.ContainsFunc(earlier, func(o *model.WindowOpening) bool { return o.Ended.IsZero() }):
		o.Status, o.Details, o.Ended = windowSkipped, "The previous execution had not ended.", now
	default:
		for t := range store.WindowTasksByWindow.All(tx, w.ID) {
			o.Tasks = append(o.Tasks, model.WindowTaskRun{
				ID: ids.UUID(), Task: t.ID, Type: t.Type, Document: t.Document, Priority: t.Priority,
				StopAtCutoff: t.CutoffBehavior == "CANCEL_TASK", Status: windowPending,
			})
		}
		slices.SortStableFunc(o.Tasks, func(a, b model.WindowTaskRun) int { return cmp.Compare(a.Priority, b.Priority) })
	}

	w.Due, err = nextOpening(&w, now)
	if err != nil {
		return err
	}
	for _, old := range earlier[min(len(earlier), keptOpenings-1):] {
		if !old.Ended.IsZero() {
			if err := store.WindowOpenings.Delete(tx, old.ID); err != nil {
				return err
			}
		}
	}
	return errors.Join(store.MaintenanceWindows.Put(tx, &w), saveOpening(tx, o))
}

// saveOpening stores an opening, and an event if its status has changed.
func saveOpening(tx *store.Tx, o *model.WindowOpening) error {
	before := ptr.Val(store.WindowOpenings.Get(tx, o.ID)).Status
	if err := store.WindowOpenings.Put(tx, o); err != nil || before == o.Status {
		return err
	}
	return eventbus.Keep(tx, openingChange.Event(o.Owned, tx.Now(),
		[]string{o.ARNOf("ssm", "maintenancewindow/"+o.Window)},
		map[string]any{"window-id": o.Window, "window-execution-id": o.ID, "status": o.Status, "start-time": o.Started}))
}

func (s *service) openingLoop() reconcile.Loop {
	return operation.Kind[*model.WindowOpening]{
		Name: "ssm-window-tasks", Table: store.WindowOpenings, Index: store.WindowOpeningsByEnded, Prefix: operation.Unfinished,
		Turn: s.advanceOpening, StopsWhenLocked: true,
	}.Loop()
}

func (s *service) advanceOpening(ctx context.Context, db store.DB, seen *model.WindowOpening, now time.Time) (time.Duration, error) {
	return retryAfter, db.Update(ctx, store.Meta{Action: "ssm:RunWindowTasks", Actor: seen.ID}, func(tx *store.Tx) error {
		o := store.WindowOpenings.Get(tx, seen.ID)
		if o == nil || !o.Unfinished() {
			return nil
		}
		return s.runTasks(ctx, tx, *o, now)
	})
}

// runTasks starts each task when all tasks with a lower priority number have ended, as AWS does even if they failed.
func (s *service) runTasks(ctx context.Context, tx *store.Tx, o model.WindowOpening, now time.Time) (err error) {
	before := o.Tasks
	o.Tasks = slices.Clone(before)
	late := !now.Before(o.Cutoff)

	var first *model.WindowTaskRun // the first task that has not ended
	for n := range o.Tasks {
		t := &o.Tasks[n]
		switch {
		case !t.Ended.IsZero():
		case t.Status != windowPending:
			if err := followTask(tx, t, o.Abandon, late); err != nil {
				return err
			}
		case o.Status == windowCancelling || o.Abandon != "":
			t.Status, t.Details, t.Ended = windowCancelled, cmp.Or(o.Abandon, "The execution was canceled."), now
		case late:
			t.Status, t.Details, t.Ended = windowTimedOut, "The task did not start before the cutoff.", now
		case first == nil || first.Priority == t.Priority:
			t.Status, t.Started = windowInProgress, now
			point := tx.Savepoint()
			if refusal := s.startTask(ctx, tx, &o, t); refusal != nil {
				t.Status, t.Details, t.Execution, t.Ended = windowFailed, reason(refusal), "", now
				err = cmp.Or(err, tx.RollBack(point))
			}
		}
		if first == nil && t.Ended.IsZero() {
			first = t
		}
	}

	if first == nil {
		endOpening(&o, now)
	} else if slices.Equal(before, o.Tasks) {
		return err
	}
	if err != nil {
		return err
	}
	return saveOpening(tx, &o)
}

// endOpening gives an opening the status of its first task that did not succeed.
func endOpening(o *model.WindowOpening, now time.Time) {
	o.Status, o.Ended = windowSuccess, now
	if len(o.Tasks) == 0 {
		o.Details = "The window has no tasks."
	}
	for _, t := range o.Tasks {
		if t.Details != "" {
			o.Details = note("%s: %s", t.Document, t.Details)
		}
		o.Status = t.Status
		if t.Status != windowSuccess {
			return
		}
	}
}

func (s *service) startTask(ctx context.Context, tx *store.Tx, o *model.WindowOpening, run *model.WindowTaskRun) error {
	w, t := store.MaintenanceWindows.Get(tx, o.Window), store.WindowTasks.Get(tx, run.Task)
	if w == nil || t == nil {
		return doesNotExist("window task", run.Task)
	}
	if store.Closed(t.Invocation) || store.Closed(t.Parameters) {
		return errSealed
	}
	c, refusal := s.env.ActOnInputs(ctx, tx, t.Owned, t.ActsFor, w.ARN())
	instances, err := taskInstances(tx, w, t)
	if err = cmp.Or(refusal, err); err != nil {
		return err
	}

	known := taskValues(t, o.ID, run.ID)
	if t.Type != commandTask {
		shown := &ssm.StartAutomationExecutionRequest{DocumentName: &t.Document}
		return s.env.RunAs(c, "ssm:StartAutomationExecution", shown, func() (wire.Output, error) {
			r, err := s.taskAutomation(c, t, instances, known)
			if err == nil {
				run.Execution, err = s.startAutomation(c, r)
			}
			return nil, err
		})
	}

	if instances = managedAmong(c, instances, run); len(instances) == 0 {
		return fmt.Errorf("the targets select no running, managed instance. %s A managed instance has qemu-guest-agent, "+
			"and a role with the policy AmazonSSMManagedInstanceCore", run.Details)
	}
	shown := &ssm.SendCommandRequest{DocumentName: &t.Document, InstanceIds: instances}
	return s.env.RunAs(c, "ssm:SendCommand", shown, func() (wire.Output, error) {
		cmd, steps, err := s.taskCommand(c, t, instances, known)
		if err = cmp.Or(err, s.require(c, "ssm:SendCommand", runResources(c, cmd.RunRequest)...)); err != nil {
			return nil, err
		}
		if err := s.createCommand(c, cmd, steps, instances); err != nil {
			return nil, err
		}
		run.Execution = cmd.ID
		return nil, advance(tx, cmd)
	})
}

// managedAmong returns the instances that can receive a command, and notes the others in a task's details.
func managedAmong(c *action.Call, instances []string, run *model.WindowTaskRun) (managed []string) {
	var skipped []string
	for _, id := range instances {
		switch i, n := ownInstance(c, c.Owner(), id), ptr.Val(ownNode(c, id)); {
		case i == nil || lifecycle.State(c, i).Name != "running":
			skipped = append(skipped, id+" (not running)")
		case n.LastPing.IsZero() || n.Problem == errRole.Error():
			skipped, run.Incomplete = slices.Insert(skipped, 0, id+" (not managed)"), true
		default:
			managed = append(managed, id)
		}
	}
	if len(skipped) > 0 {
		run.Details = note("Skipped %s.", strings.Join(skipped, ", "))
	}
	return managed
}

// windowStatuses translates the final statuses of commands and automations.
var windowStatuses = map[string]string{"Success": windowSuccess, "TimedOut": windowTimedOut, "Cancelled": windowCancelled}

// followTask ends a task whose command or automation has ended, or cancels that if it is due.
func followTask(tx *store.Tx, t *model.WindowTaskRun, abandon string, late bool) error {
	cmd, automation := store.Commands.Get(tx, t.Execution), store.Automations.Get(tx, t.Execution)
	status, details, ended := "", "The result is no longer known.", tx.Now()
	if cmd != nil {
		status, details = commandStatus(tx, cmd)
		details, ended = "The command has ended with the status "+details+".", cmd.Ended
	} else if automation != nil {
		status, details, ended = automation.Status, automation.Failure, automation.Ended
	}

	switch {
	case !ended.IsZero():
		if t.Status, t.Ended = cmp.Or(windowStatuses[status], windowFailed), ended; t.Status != windowSuccess {
			t.Details = note("%s", strings.TrimSpace(details+" "+t.Details))
		} else if t.Incomplete {
			t.Status = windowFailed
		}
	case t.Status == windowInProgress && (abandon != "" || (late && t.StopAtCutoff)):
		t.Status = windowCancelling
		return errors.Join(cancelInvocations(tx, cmd, nil), cancelAutomation(tx, t.Execution, cmp.Or(abandon, "The window has reached its cutoff.")))
	}
	return nil
}

// windowFindings lists the windows whose last opening has failed.
func windowFindings(r store.Reader) (out []kit.Finding) {
	for w := range store.MaintenanceWindows.List(r) {
		if o := failedOpening(r, w); o != nil && !w.Due.IsZero() {
			out = append(out, kit.Finding{Resource: w.ARN(), Topic: "maintenance windows", Problem: "The last execution did not succeed. " + o.Details})
		}
	}
	return out
}
