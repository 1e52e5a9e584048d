package cloudformation

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// noteIncomplete marks the record of a resource whose creation failed, once its status no longer says so.
const noteIncomplete = "creation failed"

// reclaimable returns a resource that awaits deletion but fits a definition, if the stack would otherwise create a new
// one. A user who returns to an earlier template expects the earlier resource, with its data.
func (s *Service) reclaimable(as *action.Call, stack *model.Stack, r *template.Resource, next provider.Definition) *model.StackResource {
	var found *model.StackResource
	for row := range store.StackResources.Prefix(as, keyIn(stack, store.Key(r.Name, ""))) {
		record := recordOf(row)
		if row.Type != r.Type || row.Status == model.StackCreateFailed || record.Notes[noteIncomplete] != "" || record.ID == "" {
			continue
		}
		switch replacing, err := s.replacing(r, record.Actual(), next); {
		case err != nil || len(replacing) > 0:
		case row.Current():
			return nil
		case row.Status == model.StackDeleteFailed && len(record.Steps) > 0: // a part of it is gone
		case found == nil || found.New:
			if a, _ := s.open(as, stack, row); !provider.IsMissing(a.Attempt(func() { a.Find() })) {
				found = new(*row)
			}
		}
	}

	if found != nil && found.Obsolete {
		// The previous version does not have it, so a rollback lets it go, as it does an imported resource.
		record := recordOf(found)
		record.Adopted = true
		found.New, found.Record = true, encode(record)
	}
	if found != nil {
		found.Replaced, found.Obsolete, found.Status, found.Reason = false, false, model.StackUpdated, ""
	}
	return found
}

// reclaim makes a reclaimable resource the current one.
func (p *pass) reclaim(r *template.Resource, next aim) error {
	as, err := p.actFor(p.ctx, p.tx, p.stack)
	if err != nil {
		return err
	}
	back := p.reclaimable(as, p.stack, r, next.Definition)
	if back == nil {
		return nil
	}
	if row := p.current[r.Name]; row != nil && !gone(row) {
		if err := checkPolicy(p.stack, updateReplace, row); err != nil {
			return err
		}
		remember(row)
		row.Replaced = true
		p.put(row)
	}

	p.rows[slices.IndexFunc(p.rows, func(row *model.StackResource) bool { return row.ID == back.ID })] = back
	p.current[r.Name] = back
	p.put(back)
	p.report(back, "Using the earlier resource again")
	return nil
}

// protect applies the latest template and the stack policy to a resource that awaits deletion, perhaps from an earlier update.
func protect(stack *model.Stack, plan *template.Plan, row *model.StackResource) {
	policy, act := &row.OnDelete, updateDelete
	if row.Replaced {
		policy, act = &row.OnReplace, updateReplace
	}
	if r := plan.ByName[row.Logical]; r != nil && r.Type == row.Type && r.OnReplace != template.Delete {
		*policy = r.OnReplace
	}
	if checkPolicy(stack, act, row) != nil {
		*policy = template.Retain
	}
}

// otherOwner returns another row that has the same resource, or nil. That happens if a policy is moved to another logical ID, or
// if a resource was deleted by hand and another stack has used its name.
func otherOwner(r store.Reader, row *model.StackResource) *model.StackResource {
	for other := range store.StackResourcesByPhysical.All(r, nameKey(row.Owned, row.Physical)) {
		if other.Current() && (other.Stack != row.Stack || !row.Current()) && other.Type == row.Type && recordOf(other).ID == recordOf(row).ID {
			return other
		}
	}
	return nil
}
