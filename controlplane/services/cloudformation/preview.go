package cloudformation

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/ptr"
)

// previewer evaluates a whole template without changing anything. It finds mistakes, and what an operation would do.
type previewer struct {
	*Service
	*proposal
	*template.Evaluator
	rows    map[string]*model.StackResource
	planned map[string]*api.ResourceChange
	// childOutputs has the previewed outputs of nested stacks, by names such as Network.Outputs.Vpc.
	childOutputs map[string]string
	// changedArguments are the names of the parameters that get another value.
	changedArguments []string
}

// preview sets a proposal's changes and imports. secrets are those of the stack's present versions.
func (s *Service) preview(w *world, plan *template.Plan, to *proposal, secrets template.Secrets) error {
	old := versionOf(w.as, to.stack.Version)
	p := &previewer{
		Service: s, proposal: to, Evaluator: plan.Evaluator(w.forTemplate(), bounded.BudgetOf(w.as)),
		rows: map[string]*model.StackResource{}, planned: map[string]*api.ResourceChange{}, childOutputs: map[string]string{},
		changedArguments: value.Changed(decode[value.Map](old.Parameters), decode[value.Map](to.version.Parameters)),
	}
	maps.Copy(secrets, p.Secrets)
	p.Secrets = secrets
	p.connect(w)

	rows := resourcesIn(w.as, to.stack)
	for _, row := range rows {
		if row.Current() && plan.ByName[row.Logical] != nil {
			p.rows[row.Logical] = row
		}
	}

	size := 0
	for _, r := range plan.Resources {
		d, err := s.define(p.Evaluator, r, to.version.Tags)
		if err != nil {
			return err
		}
		size += len(encode(d))
		if size > maxDefinitions {
			return template.ErrorAt(r.Line, "the stack's resources are larger than %d MiB in total", maxDefinitions>>20)
		}

		err = p.compare(w.as, r, d)
		if err == nil && r.Type == stackType {
			err = p.previewChild(w.as, r, d.Properties)
		}
		if err != nil {
			return err
		}
	}

	for _, row := range rows {
		if kept := p.rows[row.Logical]; kept == nil || kept.ID != row.ID {
			p.add(p.removal(row))
		}
	}

	outputs := p.Outputs()
	slices.SortStableFunc(to.changes, func(a, b *api.Change) int {
		return strings.Compare(*a.ResourceChange.LogicalResourceId, *b.ResourceChange.LogicalResourceId)
	})
	to.outputs = outputs
	to.unchanged = old.ID != "" && len(to.changes)+len(p.changedArguments) == 0 && slices.Equal(outputs, to.stack.Outputs) &&
		maps.Equal(old.Tags, to.version.Tags) && slices.Equal(old.Topics, to.version.Topics) && old.Template == to.version.Template &&
		!to.stack.Status.Failed() && to.stack.Role == store.Stacks.Get(w.as, to.stack.ID).Role
	return cmp.Or(p.Err(), checkExports(w.as, to.stack, outputs))
}

// connect gives the evaluator the answers that are known before the operation.
func (p *previewer) connect(w *world) {
	p.World.Resource = func(r *template.Resource, attribute string) (any, error) {
		if v, ok := p.childOutputs[r.Name+"."+attribute]; ok {
			return v, nil
		}
		if err := p.checkAttribute(r, attribute); err != nil || p.mayChange(r.Name, attribute) {
			return template.Unknown, err
		}
		v, err := p.attributeOf(w.as, p.rows[r.Name], attribute)

		// Another resource, such as an IPv6 block, can change a live attribute.
		if slices.Contains(p.Providers[r.Type].Live, attribute) && slices.ContainsFunc(p.Resources, func(other *template.Resource) bool {
			return p.planned[other.Name] != nil && slices.Contains(other.Needs, r.Name)
		}) {
			return template.Unknown, nil
		}
		return v, err
	}
	p.World.Authored = func(r *template.Resource, reference string) bool { return hasWritten(p.rows[r.Name], reference) }
	p.World.Export = func(name string) (any, error) {
		if _, own := exportsIn(p.stack.Outputs)[name]; own {
			return nil, errors.New("a stack cannot import its own export")
		}
		if !slices.Contains(p.version.Imports, name) {
			p.version.Imports = append(p.version.Imports, name)
		}
		if err := p.in.nesting.pins.pinImport(w.as, name); err != nil {
			return nil, err
		}
		return w.export(name)
	}

	// The stack itself may create the parameter.
	creates := slices.ContainsFunc(p.Resources, func(r *template.Resource) bool { return r.Type == "AWS::SSM::Parameter" || r.Type == stackType })
	p.World.Parameter = func(name string) (any, error) {
		v, err := w.parameter(name)
		if err != nil && creates {
			return template.Unknown, nil
		}
		return v, err
	}
}

// mayChange reports whether the operation can change the Ref or an attribute of a resource.
func (p *previewer) mayChange(logical, attribute string) bool {
	change := p.planned[logical]
	switch {
	case change == nil:
		return false
	case ptr.Val(change.Replacement) != "False", *change.ResourceType == stackType && attribute != "":
		return true
	}
	identifies := attribute == "" || strings.HasSuffix(attribute, "Id") || strings.HasSuffix(attribute, "Arn")
	return !identifies && slices.Contains(change.Scope, "Properties")
}

func (p *previewer) add(change *api.ResourceChange) {
	p.changes = append(p.changes, &api.Change{Type: new("Resource"), ResourceChange: change})
}

func (p *previewer) removal(row *model.StackResource) *api.ResourceChange {
	row.Replaced = row.Replaced || (row.Current() && p.ByName[row.Logical] != nil) // by a reclaimed resource
	protect(&model.Stack{}, p.Plan, row)                                           // the stack policy can still change, so it is left out
	policy := row.OnDelete
	if row.Replaced {
		policy = row.OnReplace
	}
	return &api.ResourceChange{
		Action: new("Remove"), LogicalResourceId: &row.Logical, PhysicalResourceId: p.show(row.Physical), ResourceType: &row.Type,
		PolicyAction: new(strings.TrimSuffix(policy, "ExceptOnCreate")), Scope: []string{}, Details: []*api.ResourceChangeDetail{},
	}
}

// compare adds the change that gives a resource its new definition, if it needs one.
func (p *previewer) compare(as *action.Call, r *template.Resource, next provider.Definition) error {
	change := &api.ResourceChange{
		Action: new("Add"), LogicalResourceId: &r.Name, ResourceType: &r.Type, Scope: []string{}, Details: []*api.ResourceChangeDetail{},
	}
	row := p.rows[r.Name]
	if row != nil && row.Type != r.Type {
		return r.Error([]string{"Type"}, "cannot change from %s. Give the new resource another logical ID", row.Type)
	}
	if back := p.reclaimable(as, p.stack, r, next); back != nil {
		p.rows[r.Name] = back
		if err := p.modification(change, r, back, next); err != nil {
			return err
		}
		change.Action = new("Import")
	} else if row == nil && p.in.adopts {
		p.findImport(as, change, r, next)
	} else if row != nil && !uncreated(row) {
		if err := p.modification(change, r, row, next); err != nil || len(change.Details) == 0 {
			return err
		}
	}
	p.planned[r.Name] = change
	p.add(change)
	return nil
}

// findImport turns an addition into an import if the resource exists.
func (p *previewer) findImport(as *action.Call, change *api.ResourceChange, r *template.Resource, next provider.Definition) {
	stack := *p.stack
	stack.Operation.Adopt = true
	a, _ := p.open(as, &stack, &model.StackResource{Type: r.Type, OnDelete: r.OnDelete, Record: encode(provider.Record{Definition: next})})
	if a.Attempt(func() { a.Adopt() }) == nil && a.Adopted {
		change.Action, change.PhysicalResourceId = new("Import"), p.show(a.ID)
	}
}

func (p *previewer) modification(change *api.ResourceChange, r *template.Resource, row *model.StackResource, next provider.Definition) error {
	record := recordOf(row)
	old := record.Actual()
	replacing, err := p.replacing(r, old, next)
	change.Action, change.PhysicalResourceId, change.Replacement = new("Modify"), p.show(row.Physical), new("False")

	for _, name := range value.Changed(old, next.Properties) {
		detail := p.detail(change, "Properties", name, old[name], next.Properties[name])
		certain := p.findCause(detail, r, name) || *detail.Evaluation == "Static"
		if !slices.Contains(replacing, name) {
			continue
		}
		detail.Target.RequiresRecreation, change.PolicyAction = new("Always"), new("ReplaceAnd"+r.OnReplace)
		if certain {
			change.Replacement = new("True")
		} else if *change.Replacement != "True" {
			change.Replacement = new("Conditional")
		}
	}

	before, after := attributesOf(record.Definition, row.OnDelete, row.OnReplace), attributesOf(next, r.OnDelete, r.OnReplace)
	for _, name := range value.Changed(before, after) {
		p.detail(change, name, "", before[name], after[name])
	}
	if len(change.Details) == 0 && (p.Providers[r.Type].AlwaysUpdate || record.Applied != nil) {
		detail := p.detail(change, "Properties", "", nil, nil)
		detail.Evaluation, detail.ChangeSource = new("Dynamic"), new("Automatic")
	}
	return err
}

// attributesOf returns the parts of a resource besides its properties.
func attributesOf(d provider.Definition, onDelete, onReplace string) value.Map {
	return value.Map{
		"Metadata": d.Metadata, "CreationPolicy": d.CreationPolicy, "UpdatePolicy": d.UpdatePolicy,
		"DeletionPolicy": onDelete, "UpdateReplacePolicy": onReplace,
	}
}

// detail adds one difference to a change.
func (p *previewer) detail(change *api.ResourceChange, attribute, name string, before, after any) *api.ResourceChangeDetail {
	target := &api.ResourceTargetDefinition{
		Attribute: &attribute, Name: ptr.NonZero(name), Path: new(strings.TrimSuffix("/"+attribute+"/"+name, "/")),
		RequiresRecreation: new("Never"), AttributeChangeType: new("Modify"), BeforeValue: p.show(before), AfterValue: p.show(after),
	}
	if before == nil && after != nil {
		target.AttributeChangeType = new("Add")
	} else if before != nil && after == nil {
		target.AttributeChangeType = new("Remove")
	}
	if name == "Tags" {
		attribute = name
	}

	detail := &api.ResourceChangeDetail{Target: target, Evaluation: new("Static"), ChangeSource: new("DirectModification")}
	if !template.IsKnown(after) {
		detail.Evaluation = new("Dynamic")
	}
	change.Details = append(change.Details, detail)
	if !slices.Contains(change.Scope, attribute) {
		change.Scope = append(change.Scope, attribute)
	}
	return detail
}

// findCause names the parameter or the resource from which a property's change comes. It reports whether that is a
// resource that will certainly be new.
func (p *previewer) findCause(detail *api.ResourceChangeDetail, r *template.Resource, property string) (certain bool) {
	for _, use := range r.Uses(property) {
		name, attribute, _ := strings.Cut(use, ".")
		switch {
		case slices.Contains(p.changedArguments, name):
			detail.ChangeSource = new("ParameterReference")
		case !p.mayChange(name, attribute):
			continue
		case attribute != "":
			detail.ChangeSource = new("ResourceAttribute")
		default:
			detail.ChangeSource = new("ResourceReference")
			certain = certain || ptr.Or(p.planned[name].Replacement, "True") == "True"
		}
		detail.CausingEntity = &use
	}
	return certain
}

// show returns a value for a change set.
func (p *previewer) show(v any) *string {
	if v == nil {
		return nil
	}
	return new(clip(p.Secrets.Mask(value.Text(v))))
}

// clip limits a text that is stored for people to read.
func clip(text string) string {
	const longest = 1024
	if len(text) <= longest {
		return text
	}
	return strings.ToValidUTF8(text[:longest], "") + "..."
}
