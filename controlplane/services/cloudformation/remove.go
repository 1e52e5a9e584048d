package cloudformation

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
)

// removals has the phases that delete resources, each with the status that follows it.
var removals = map[model.StackStatus]model.StackStatus{
	model.StackDeleting:      model.StackDeleted,
	model.StackRollingBack:   model.StackRolledBack,
	model.StackUpdateCleanup: model.StackUpdated,
	model.StackRevertCleanup: model.StackReverted,
}

func cleansUp(stack *model.Stack) bool {
	return stack.Status == model.StackUpdateCleanup || stack.Status == model.StackRevertCleanup
}

// doomed reports whether the current phase deletes a resource. A rollback deletes only what its operation has created.
func (p *pass) doomed(row *model.StackResource) bool {
	switch p.stack.Status {
	case model.StackDeleting:
		return true
	case model.StackUpdateCleanup:
		return row.Obsolete
	}
	return row.New
}

// remove deletes the resources that nothing depends on any longer.
func (p *pass) remove() {
	if p.stack.Status == model.StackUpdateCleanup && p.stack.Previous != p.stack.Version && !p.retire() {
		return
	}

	var left []*model.StackResource
	users := map[string]int{}
	for _, row := range p.rows {
		if !gone(row) && (p.doomed(row) || p.cleaningChild(row) != nil) {
			left = append(left, row)
			countUsers(users, row, 1)
		}
	}

	working := false
	for again := true; again; {
		again, working = false, false
		left = slices.DeleteFunc(left, func(row *model.StackResource) bool {
			if users[row.Logical] > 0 && !p.reached(row) {
				return false
			}
			p.removeOne(row)
			if gone(row) {
				countUsers(users, row, -1)
				again = true
			}
			working = working || (!gone(row) && !p.failed(row))
			return gone(row)
		})
	}

	switch failures, next := p.failures(), removals[p.stack.Status]; {
	case working:
	case failures == "" && len(left) > 0: // resources of different versions can depend on each other in a circle
		p.removeOne(left[0])
	case failures == "":
		p.enter(next, p.stack.Operation.Cause)
	case cleansUp(p.stack):
		p.enter(next, strings.TrimSpace(p.stack.Operation.Cause+" "+failures+" The next update or deletion of the stack tries again."))
	default:
		p.fail(failures)
	}
}

func countUsers(users map[string]int, row *model.StackResource, n int) {
	for _, name := range row.Needs {
		users[name] += n
	}
}

// retire commits an update, after which it cannot be rolled back. It reports whether it succeeded.
func (p *pass) retire() bool {
	if p.planErr != nil {
		p.fail(reasonOf(p.planErr))
		return false
	}
	for _, row := range p.rows {
		if row.Current() && p.plan.ByName[row.Logical] == nil {
			row.Obsolete = true
		}
		if !row.Current() {
			protect(p.stack, p.plan, row)
			p.put(row)
		}
	}
	p.commit()
	p.wrote(nil)
	p.load()
	return true
}

func (p *pass) removeOne(row *model.StackResource) {
	if !p.doomed(row) {
		p.release(row)
		return
	}
	if !p.reached(row) && p.hasRoom() {
		p.discard(row)
	}
	if p.failed(row) && p.stack.Operation.Force {
		p.setStatus(row, model.StackDeleteSkipped, "The deletion was forced, so the resource remains")
	}
}

// discard begins to delete a resource, or lets it go if it is to be retained.
func (p *pass) discard(row *model.StackResource) {
	record := recordOf(row)
	if row.Status == model.StackCreateFailed {
		record.Notes = maps.Collect(maps.All(record.Notes))
		record.Notes[noteIncomplete] = "true"
	}

	switch {
	case record.ID == "":
		p.setStatus(row, model.StackDeleted, "")
	case otherOwner(p.tx, row) != nil:
		p.setStatus(row, model.StackDeleteSkipped, "The resource belongs to another logical ID or stack now")
	case disposalOf(p.stack, row) == template.Retain, record.Adopted && row.New:
		p.setStatus(row, model.StackDeleteSkipped, "")
	default:
		record.Begin(provider.Definition{Properties: record.Actual(), Metadata: record.Definition.Metadata})
		row.Record = encode(record)
		p.setStatus(row, model.StackDeleting, "")
		p.proceed(row)
	}
}

// disposalOf returns what happens to a resource that leaves its stack: Delete, Retain or Snapshot.
func disposalOf(stack *model.Stack, row *model.StackResource) string {
	policy := row.OnDelete
	if row.Replaced && row.Obsolete {
		policy = row.OnReplace
	}
	switch {
	case stack.Status == model.StackDeleting && slices.Contains(stack.Operation.Skip, row.Logical):
		return template.Retain
	case undoesCreation(stack, row) && (policy == template.RetainExceptOnCreate || stack.Operation.RetainExceptOnCreate):
		return template.Delete
	case policy == template.RetainExceptOnCreate:
		return template.Retain
	}
	return policy
}

// undoesCreation reports whether a resource is deleted because the operation that created it has failed.
func undoesCreation(stack *model.Stack, row *model.StackResource) bool {
	if stack.Operation.Action == "DeleteStack" {
		return stack.Operation.Held // by its parent's rollback
	}
	return row.New
}
