package cloudformation

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// aim is the desired state of one resource in a stack version. StackResource.Before has it as JSON.
type aim struct {
	Definition          provider.Definition
	Needs               []string
	OnDelete, OnReplace string
}

func (a aim) setOn(row *model.StackResource) {
	row.Needs, row.OnDelete, row.OnReplace = a.Needs, a.OnDelete, a.OnReplace
}

func aimOf(row *model.StackResource) aim {
	return aim{recordOf(row).Definition, row.Needs, row.OnDelete, row.OnReplace}
}

// remember saves the state that a rollback restores for a resource.
func remember(row *model.StackResource) {
	if row.Before == nil && !row.New {
		row.Before = encode(aimOf(row))
	}
}

// apply begins the resources whose dependencies are finished, in a create, an update or the rollback of an update.
func (p *pass) apply() {
	op, reverts := p.stack.Operation, p.stack.Status == model.StackReverting
	if p.stack.Status == model.StackCreating && op.Timeout > 0 && p.tx.Now().Sub(p.stack.Created) > op.Timeout {
		p.fail("Stack creation time exceeded the specified timeout.")
		return
	}
	if err := p.checkRemovals(); err != nil {
		p.fail(reasonOf(err))
		return
	}

	// If no rollback will follow, the resources that do not depend on a failed resource are still completed.
	persists := reverts || op.OnFailure == doNothing
	stopped, working := !persists && p.failures() != "", false
	done := map[string]bool{}
	for _, r := range p.plan.Resources {
		if stopped || slices.ContainsFunc(r.Needs, func(name string) bool { return !done[name] }) {
			continue
		}
		if !p.reached(p.current[r.Name]) && p.hasRoom() {
			if reverts {
				p.revert(r)
			} else {
				p.start(r)
			}
		}

		switch row := p.current[r.Name]; {
		case p.failed(row):
			stopped = !persists
		case p.reached(row) && !row.Status.Busy(), reverts && row == nil:
			done[r.Name] = true
		default:
			working = true
		}
	}

	switch failures := p.failures(); {
	case working && !stopped:
	case failures != "":
		p.fail(failures)
	default:
		p.conclude()
	}
}

// checkRemovals applies the stack policy to the resources that an update would delete at its end.
func (p *pass) checkRemovals() error {
	for _, row := range p.rows {
		if p.stack.Status == model.StackUpdating && row.Current() && p.plan.ByName[row.Logical] == nil {
			if err := checkPolicy(p.stack, updateDelete, row); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p *pass) evaluator() (*template.Evaluator, error) {
	as, err := p.actFor(p.ctx, p.tx, p.stack)
	if err != nil {
		return nil, err
	}

	cloud := p.world(as)
	w := cloud.forTemplate()
	w.Parameter = func(name string) (any, error) {
		defer p.noteEditors(as)
		return cloud.parameter(name)
	}
	w.Resource = func(r *template.Resource, attribute string) (any, error) {
		row := p.current[r.Name]
		if row == nil {
			return nil, fmt.Errorf("the stack has no resource %s", r.Name)
		}

		defer p.noteEditors(as)
		if err := p.useOutputs(as, row); err != nil {
			return nil, err
		}
		return p.attributeOf(as, row, attribute)
	}
	w.Authored = func(r *template.Resource, reference string) bool { return hasWritten(p.current[r.Name], reference) }
	return p.plan.Evaluator(w, p.budget), nil
}

// aimFor evaluates a resource.
func (p *pass) aimFor(r *template.Resource) (aim, error) {
	defer p.budget.ReturnTo(p.budget.Held()) // only the definition stays, and it goes into the state

	next := aim{Needs: r.Needs, OnDelete: r.OnDelete, OnReplace: r.OnReplace}
	e, err := p.evaluator()
	if err = cmp.Or(err, p.checkType(r)); err != nil {
		return next, err
	}
	next.Definition, err = p.define(e, r, versionOf(p.tx, p.version).Tags)
	maps.Copy(p.secrets, e.Secrets)
	return next, err
}

// start creates, updates or replaces a resource.
func (p *pass) start(r *template.Resource) {
	row := p.current[r.Name]
	if row != nil && !gone(row) && uncreated(row) { // an earlier operation without a rollback has left it
		p.discard(row)
		return
	}

	next, err := p.aimFor(r)
	if err == nil && p.stack.Status == model.StackUpdating {
		err = p.reclaim(r, next)
		row = p.current[r.Name]
	}
	switch exists := row != nil && !gone(row); {
	case exists && err == nil:
		err = p.change(r, row, next)
	case !exists && err == nil:
		p.create(r, next, "")
	case !exists:
		p.setStatus(p.newRow(r, next), model.StackCreateFailed, reasonOf(err))
		return
	}
	if err != nil {
		p.setStatus(row, model.StackUpdateFailed, reasonOf(err))
	}
}

func (p *pass) newRow(r *template.Resource, next aim) *model.StackResource {
	row := &model.StackResource{
		ID: keyIn(p.stack, store.Key(r.Name, strconv.Itoa(p.stack.Phase))), Owned: p.stack.Owned,
		Stack: p.stack.ID, Logical: r.Name, Type: r.Type, New: true,
	}
	next.setOn(row)
	p.rows, p.current[r.Name] = append(p.rows, row), row
	return row
}

func (p *pass) create(r *template.Resource, next aim, reason string) {
	var record provider.Record
	record.Begin(next.Definition)
	row := p.newRow(r, next)
	row.Record = encode(record)
	p.setStatus(row, model.StackCreating, reason)
	p.proceed(row)
}

// change updates or replaces an existing resource, and keeps what a rollback needs.
func (p *pass) change(r *template.Resource, row *model.StackResource, next aim) error {
	record := recordOf(row)
	replacing, err := p.replacing(r, record.Actual(), next.Definition)
	switch {
	case err != nil:
	case len(replacing) > 0:
		err = checkPolicy(p.stack, updateReplace, row)
	case !value.Equal(record.Actual(), next.Definition.Properties), p.Providers[row.Type].AlwaysUpdate:
		err = checkPolicy(p.stack, updateModify, row)
	}
	if err != nil {
		return err
	}

	if !bytes.Equal(encode(aimOf(row)), encode(next)) || p.Providers[row.Type].AlwaysUpdate {
		remember(row)
	}
	if len(replacing) == 0 || p.Providers[row.Type].DeleteFirst {
		p.update(row, next)
		return nil
	}

	row.Replaced, row.OnReplace = true, next.OnReplace
	p.put(row)
	p.create(r, next, fmt.Sprintf("Replacing %s, because %s changed", row.Physical, strings.Join(replacing, " and ")))
	return nil
}

// update gives a resource a definition without a new row. It calls the provider only if properties differ.
func (p *pass) update(row *model.StackResource, next aim) {
	of, record := p.Providers[row.Type], recordOf(row)
	unfinished := len(record.Steps)+len(record.Unfinished) > 0 || record.Removing
	sameMetadata := value.Equal(record.Definition.Metadata, next.Definition.Metadata)
	record.Begin(next.Definition)
	next.setOn(row)

	if unfinished || of.AlwaysUpdate || !value.Equal(record.From, next.Definition.Properties) {
		row.Record = encode(record)
		p.setStatus(row, model.StackUpdating, "")
		p.proceed(row)
		return
	}

	record.From, record.Applied = nil, nil
	row.Record = encode(record)
	p.finish(row, !sameMetadata)
}

// finish marks a resource as done without calling its provider.
func (p *pass) finish(row *model.StackResource, report bool) {
	if report || row.Status.Failed() {
		p.setStatus(row, model.StackUpdated, "")
		return
	}
	row.Phase = p.stack.Phase
	p.put(row)
}

// revert returns a resource to its stored definition. Evaluating the old template again could give other values, and so
// replace a resource that has data.
func (p *pass) revert(r *template.Resource) {
	row := p.current[r.Name]
	if row == nil {
		return
	}
	before := aimOf(row)
	if row.Before != nil {
		before = decode[aim](row.Before)
	}

	switch moved := p.followLiveAttributes(r, before.Definition.Properties); {
	case row.Before == nil && !moved:
		p.finish(row, false)
	case slices.Contains(p.stack.Operation.Skip, row.Logical):
		record := recordOf(row)
		before.setOn(row)
		record.Begin(before.Definition) // the next update starts from the actual properties
		row.Record, row.Before = encode(record), nil
		p.setStatus(row, model.StackUpdated, "Resource skipped during UpdateRollback")
	default:
		remember(row)
		p.update(row, before)
	}
}

// followLiveAttributes refreshes the properties that have an attribute such as a public IP address, which a rollback cannot
// restore. It never causes a replacement, and reports whether anything has changed.
func (p *pass) followLiveAttributes(r *template.Resource, properties value.Map) (changed bool) {
	isLive := func(use string) bool {
		name, attribute, _ := strings.Cut(use, ".")
		other := p.current[name]
		return other != nil && other.Before != nil && slices.Contains(p.Providers[other.Type].Live, attribute)
	}
	of := p.Providers[r.Type]
	for _, name := range properties.Names() {
		if of.AlwaysUpdate || !of.Updates(name) || !slices.ContainsFunc(r.Uses(name), isLive) {
			continue
		}

		// A rollback is not limited by editors, so it must not use a value that they have written.
		editors := p.stack.Operation.Editors
		now, err := p.aimFor(r)
		if edited := p.forgetEditors(editors); edited {
			continue
		}

		next := properties.With(now.Definition.Properties.Pick(name))
		if err == nil && !value.Equal(next, properties) && len(of.Replacing(properties, next)) == 0 {
			properties[name], changed = next[name], true
		}
	}
	return changed
}

// conclude sets the outputs, after all resources have their definitions.
func (p *pass) conclude() {
	e, err := p.evaluator()
	if err == nil {
		outputs := e.Outputs()
		if err = cmp.Or(e.Err(), p.checkOutputs(outputs)); err == nil {
			p.stack.Outputs = outputs
		}
	}

	switch {
	case p.stack.Status == model.StackReverting: // after an error, the outputs stay as they are
		p.enter(model.StackRevertCleanup, p.stack.Operation.Cause)
	case err != nil:
		p.fail(reasonOf(err))
	case p.stack.Status == model.StackCreating:
		p.enter(model.StackCreated, "")
	default:
		p.enter(model.StackUpdateCleanup, "")
	}
}

func (p *pass) checkOutputs(outputs []model.StackOutput) error {
	if !template.IsKnown(outputs) {
		return invalid("An output must not contain the text %s.", template.Unknown)
	}
	stack := *p.stack
	if stack.Status == model.StackReverting { // an address may have changed, whether or not it is imported
		stack.Outputs = slices.DeleteFunc(slices.Clone(stack.Outputs), func(o model.StackOutput) bool {
			_, stays := exportsIn(outputs)[o.Export]
			return stays
		})
	}
	return checkExports(p.tx, &stack, outputs)
}
