package cloudformation

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The values of OnFailure besides ROLLBACK.
const (
	doNothing       = "DO_NOTHING"
	deleteOnFailure = "DELETE"
)

// editor changes a stack and its resources in a transaction. It keeps the first error of the store for save.
type editor struct {
	*Service
	tx    *store.Tx
	stack *model.Stack
	// secrets are masked in events.
	secrets template.Secrets

	topics  []string
	latest  time.Time // of the newest event
	changed bool
	err     error
}

// edit returns an editor that owns the given copy of a stack.
func (s *Service) edit(tx *store.Tx, stack *model.Stack) *editor {
	v := versionOf(tx, stack.Version)
	return &editor{Service: s, tx: tx, stack: stack, topics: v.Topics, secrets: secretArguments(v)}
}

func (e *editor) wrote(err error) { e.changed, e.err = true, cmp.Or(e.err, err) }

func (e *editor) save() error {
	if e.err != nil {
		return e.err
	}
	if err := trimEvents(e.tx, e.stack, keptEvents); err != nil {
		return err
	}
	return store.Stacks.Put(e.tx, e.stack)
}

func (e *editor) put(row *model.StackResource) { e.wrote(store.StackResources.Put(e.tx, row)) }

// event adds an event, and sends it to the stack's topics.
func (e *editor) event(event model.StackEvent) {
	stack := e.stack

	// Clients sort events by their times, which have milliseconds.
	if e.latest.IsZero() {
		e.latest = ptr.Val(store.StackEvents.Get(e.tx, eventKey(stack, stack.Events))).Time
	}
	if e.latest = e.latest.Add(time.Millisecond); e.latest.Before(e.tx.Now()) {
		e.latest = e.tx.Now()
	}

	stack.Events++
	event.ID, event.Owned, event.Time = eventKey(stack, stack.Events), stack.Owned, e.latest
	event.Token, event.Job = stack.Operation.Token, stack.Operation.Job
	e.wrote(store.StackEvents.Put(e.tx, &event))

	for _, topic := range e.topics {
		var lines strings.Builder
		fields := value.Of(toEvent(stack, &event)).(value.Map)
		for _, name := range fields.Names() {
			fmt.Fprintf(&lines, "%s='%s'\n", name, strings.NewReplacer("\n", " ", "'", `"`).Replace(fields.Text(name)))
		}
		// A deleted topic or a full backlog must not stop the stack.
		_, _ = eventbus.Publish(e.tx, stack.Owned, eventbus.Message{
			TopicARN: topic, Subject: "AWS CloudFormation Notification", Message: lines.String(),
			From: eventbus.Sender{Service: principal, Source: stack.ID},
		}, nil)
	}
}

// report adds an event about a resource.
func (e *editor) report(row *model.StackResource, reason string) {
	e.event(model.StackEvent{
		Logical: row.Logical, Type: row.Type, Physical: e.secrets.Mask(row.Physical), Status: shownStatus(e.tx, e.stack, row),
		Reason: clip(e.secrets.Mask(reason)),
	})
}

// setStatus changes the status of a resource. The row of a resource that has left the stack is deleted.
func (e *editor) setStatus(row *model.StackResource, status model.StackStatus, reason string) {
	row.Status, row.Reason, row.Updated, row.Phase = status, clip(e.secrets.Mask(reason)), e.tx.Now(), e.stack.Phase
	if status == model.StackCreated {
		row.Status = shownStatus(e.tx, e.stack, row)
	}
	row.Signals, row.DriftStatus, row.DriftTime, row.Drift = nil, "", time.Time{}, nil
	e.report(row, reason)
	if gone(row) {
		e.wrote(store.StackResources.Delete(e.tx, row.ID))
	} else {
		e.put(row)
	}
}

// shownStatus returns a resource's status for clients, to whom the creation of a replacement is an update.
func shownStatus(r store.Reader, stack *model.Stack, row *model.StackResource) model.StackStatus {
	if rest, creates := strings.CutPrefix(string(row.Status), "CREATE_"); creates && row.New && stack.Previous != "" {
		for other := range store.StackResources.Prefix(r, keyIn(stack, store.Key(row.Logical, ""))) {
			if other.Replaced && !other.Obsolete {
				return model.StackStatus("UPDATE_" + rest)
			}
		}
	}
	return row.Status
}

func gone(row *model.StackResource) bool {
	return row.Status == model.StackDeleted || row.Status == model.StackDeleteSkipped
}

// uncreated reports whether the creation of a current resource has not succeeded.
func uncreated(row *model.StackResource) bool {
	return row.Status != model.StackCreated && !strings.HasPrefix(string(row.Status), "UPDATE_")
}

// cancellations are AWS's texts, by which clients tell a failure's consequences from its cause.
var cancellations = map[model.StackStatus]string{
	model.StackCreating: "Resource creation cancelled",
	model.StackUpdating: "Resource update cancelled",
	model.StackDeleting: "Resource deletion cancelled",
}

// enter changes the status of the stack. That cancels the work on its resources.
func (e *editor) enter(status model.StackStatus, reason string) {
	stack := e.stack
	for _, row := range resourcesIn(e.tx, stack) {
		if row.Status.Busy() {
			e.setStatus(row, row.Status.Stopped(), cancellations[row.Status])
		}
		if status == model.StackReverting && (row.New || (row.Replaced && !row.Obsolete)) {
			row.Obsolete, row.Replaced = row.New, false
			e.put(row)
		}
	}

	// A rollback uses stored definitions, and so none of the values that the editors have written.
	switch status {
	case model.StackReverting, model.StackRevertCleanup, model.StackRollingBack, model.StackDeleting:
		stack.Operation.Editors = nil
	}

	stack.Phase++
	stack.Status, stack.Reason = status, clip(e.secrets.Mask(reason))
	e.event(model.StackEvent{Logical: stack.Name, Type: stackType, Physical: stack.ID, Status: status, Reason: stack.Reason})

	switch status {
	case model.StackCreated:
		e.commit()
	case model.StackReverted:
		stack.Version = stack.Previous
		e.commit()
		fallthrough
	case model.StackUpdated:
		stack.Imports = versionOf(e.tx, stack.Version).Imports
	case model.StackRolledBack:
		stack.Imports = nil
	case model.StackDeleting:
		stack.Outputs = nil
	case model.StackDeleted:
		stack.Deleted, stack.Version, stack.Previous, stack.Imports, stack.Policy = e.tx.Now(), "", "", nil, ""
		e.dropChangeSets("")
		e.wrote(errors.Join(trimEvents(e.tx, stack, keptEventsOfDeleted), forgetDeleted(e.tx, stack.Owned)))
	}

	e.wrote(e.dropVersions(e.tx, stack))
	if parent := store.Stacks.Get(e.tx, stack.Parent); parent != nil {
		e.wrote(job.Wake(e.tx, parent.Operation.Job))
	}
}

// commit makes the stack's version the one that later rollbacks return to.
func (e *editor) commit() {
	e.stack.Previous = e.stack.Version
	for _, row := range resourcesIn(e.tx, e.stack) {
		if row.New || row.Before != nil || row.Replaced {
			row.New, row.Before, row.Obsolete = false, nil, !row.Current()
			e.put(row)
		}
	}
}

func (e *editor) dropChangeSets(except string) {
	for set := range store.ChangeSetsByStack.All(e.tx, e.stack.ID) {
		if set.ID != except {
			e.wrote(store.ChangeSets.Delete(e.tx, set.ID))
		}
	}
}

// fail ends the stack's current phase, and begins the rollback if there is to be one.
func (e *editor) fail(reason string) {
	op, status := &e.stack.Operation, e.stack.Status
	op.Cause = cmp.Or(op.Cause, clip(e.secrets.Mask(reason)))
	switch {
	case status != model.StackCreating && status != model.StackUpdating, op.OnFailure == doNothing, op.Held:
		e.enter(status.Stopped(), reason)
	case op.OnFailure == deleteOnFailure:
		e.enter(model.StackDeleting, reason)
	default:
		e.enter(rollbackOf(e.stack), reason)
	}
}

// rollbackOf returns the status in which a stack returns to its last complete version.
func rollbackOf(stack *model.Stack) model.StackStatus {
	if stack.Previous == "" {
		return model.StackRollingBack
	}
	return model.StackReverting
}

// begin starts an operation. A job that still works on the stack takes it over.
func (s *Service) begin(c *action.Call, stack *model.Stack, status model.StackStatus, op model.StackOperation) error {
	op.Job = stack.Operation.Job
	stack.Operation = op
	if err := s.ensureJob(c, stack); err != nil {
		return err
	}
	e := s.edit(c.Tx, stack)
	e.dropChangeSets(op.ChangeSet)
	e.enter(status, "User Initiated") // clients find the start of an operation by this text
	return e.save()
}

func (s *Service) ensureJob(c *action.Call, stack *model.Stack) error {
	if j := store.Jobs.Get(c, stack.Operation.Job); j != nil && j.Active() {
		return job.Wake(c.Tx, j.ID)
	}
	j, err := (&job.Engine{Env: s.env}).Begin(c, &job.Plan{
		Kind: s.kind, Subject: stack.ID, Name: stack.Name, Locks: []string{stack.ID}, Steps: []string{jobStep},
		Data: jobData{stack.ID}, AsRoot: true, Part: stack.Parent != "",
	}, "")
	if err == nil {
		stack.Operation.Job = j.ID
	}
	return err
}
