package cloudformation

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A template names nested templates and exports, and other users may control what those names mean. A version therefore records
// their content. See "What an operation reads later" in DESIGN.md.

// pins are the inputs that the preview of a stack and its nested stacks has read.
type pins struct {
	// parent is the stack whose operation makes the request. It is nil in a user's request.
	parent *model.Stack
	// templates has the texts by their URLs, and imports has the digests of the values by their export names.
	templates, imports map[string]string
}

func newPins(c *action.Call) *pins {
	return &pins{parent: parentOf(c), templates: map[string]string{}, imports: map[string]string{}}
}

func digestOf(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }

// readNested returns the template of a nested stack as it was when the user sent the request for the stack above it.
func (s *Service) readNested(c *action.Call, p *pins, address string) (string, error) {
	if text, found := p.templates[address]; found {
		return text, nil
	}
	if p.parent != nil {
		if key, found := versionOf(c, p.parent.Version).Nested[address]; found {
			return bodyOf(c, &model.StackVersion{Template: key})
		}
	}

	text, modified, err := s.readObject(c, "Template", address)
	if err != nil || p.parent == nil {
		return text, err
	}

	// The user's request did not know this URL yet, or had too many templates to read them all.
	if requested := p.parent.Delegation.Saved; !requested.IsZero() && modified.After(requested) {
		return "", invalid("The template %s has changed since this deployment was requested. Check it, and deploy again.", apierr.Clip(address))
	}
	return text, nil
}

// pinImport records the value of an export. For a nested stack, it refuses a value that the user's request has not seen.
func (p *pins) pinImport(c *action.Call, name string) error {
	exporter := store.StacksByExport.First(c, nameKey(c.Owner(), name))
	if exporter == nil {
		return nil // the evaluator reports it
	}

	digest := digestOf(exportsIn(exporter.Outputs)[name])
	if p.parent != nil && hasChanged(c, p.parent, exporter, name, digest) {
		return errImportChanged(name)
	}
	p.imports[name] = digest
	return nil
}

// hasChanged reports whether somebody else may have changed an export since the request for a parent's operation.
func hasChanged(r store.Reader, parent, exporter *model.Stack, name, digest string) bool {
	if rootOf(exporter) == rootOf(parent) {
		return false // the operation itself changes the exports of its nested stacks
	}
	if seen, found := pinnedImport(r, parent, name); found {
		return seen != digest
	}
	if isImportedWithin(r, parent, name) {
		return false // an export cannot change while it is in use
	}

	// Outputs change when an operation concludes, which can be long after its start. An event is written at the same time.
	latest := store.StackEvents.Get(r, eventKey(exporter, exporter.Events))
	requested := parent.Delegation.Saved
	return !requested.IsZero() && (latest == nil || latest.Time.After(requested))
}

// pinnedImport returns the digest of an export that a stack, or a stack above it in the same operation, has recorded.
func pinnedImport(r store.Reader, stack *model.Stack, name string) (digest string, found bool) {
	for ; stack != nil; stack = store.Stacks.Get(r, stack.Parent) {
		if digest, found := versionOf(r, stack.Version).Imported[name]; found {
			return digest, true
		}
		if !stack.Operation.Held {
			break // a user has begun this operation, so the versions above it belong to earlier requests
		}
	}
	return "", false
}

func rootOf(stack *model.Stack) string {
	if stack.Root != "" {
		return stack.Root
	}
	return stack.ID
}

// isImportedWithin reports whether a stack with the same root as the given one imports an export.
func isImportedWithin(r store.Reader, stack *model.Stack, name string) bool {
	for importer := range store.StacksByImport.All(r, nameKey(stack.Owned, name)) {
		if rootOf(importer) == rootOf(stack) {
			return true
		}
	}
	return false
}

func errImportChanged(name string) error {
	return invalid("The export %s has changed since this deployment was requested. Check its value, and deploy again.", apierr.Clip(name))
}

// checkImports returns an error unless the exports that a version imports still have the values that its preview has seen.
func (s *Service) checkImports(c *action.Call, v *model.StackVersion) error {
	for _, name := range v.Imports {
		current, err := s.world(c).export(name)
		if err != nil {
			return err
		}
		if seen, found := v.Imported[name]; found && seen != digestOf(current.(string)) {
			return errImportChanged(name)
		}
	}
	return nil
}

// setOn records the pins in a version.
func (p *pins) setOn(v *model.StackVersion) {
	if len(p.imports) > 0 {
		v.Imported = p.imports
	}
	if len(p.templates) > 0 {
		v.Nested = map[string]string{}
	}
	for address, text := range p.templates {
		v.Nested[address] = templateKey(v.Account, text)
	}
}

// putTemplates stores the texts of a proposal's version that the account does not have yet.
func putTemplates(c *action.Call, p *proposal) error {
	texts := map[string]string{p.version.Template: p.body}
	for address, key := range p.version.Nested {
		texts[key] = p.in.nesting.pins.templates[address]
	}

	for _, key := range slices.Sorted(maps.Keys(texts)) {
		if store.StackVersionsByTemplate.Has(c, key) {
			continue
		}
		if err := store.StackTemplates.Put(c.Tx, &model.StackTemplate{ID: key, Owned: c.Owner(), Body: texts[key]}); err != nil {
			return err
		}
	}
	return nil
}

// noteEditors limits the rest of the operation to what the editors of the inputs that a call has read may do too.
func (p *pass) noteEditors(as *action.Call) {
	p.stack.Operation.Editors = slices.Clone(as.Inputs.Editors)
}

// ignoringEdits returns a copy of a call that can read inputs without being limited by their editors.
func ignoringEdits(as *action.Call) *action.Call {
	inputs := ptr.Val(as.Inputs)
	inputs.Watched = false

	as = new(*as)
	as.Inputs = &inputs
	return as
}

// forgetEditors returns the operation to an earlier list of editors. It reports whether an evaluation had found a new editor.
func (p *pass) forgetEditors(earlier []string) (found bool) {
	known := slices.Concat(earlier, p.stack.Delegation.Editors)
	found = slices.ContainsFunc(p.stack.Operation.Editors, func(who string) bool { return !slices.Contains(known, who) })
	p.stack.Operation.Editors = earlier
	return found
}

// useOutputs adds the editors of a nested stack's inputs to a call, because its outputs can have their values.
func (p *pass) useOutputs(as *action.Call, row *model.StackResource) error {
	child := store.Stacks.Get(p.tx, row.Physical)
	if row.Type != stackType || child == nil || p.stack.Status == model.StackReverting {
		return nil
	}
	return p.env.UseInput(as, model.Edit{At: p.tx.Now(), By: child.Operation.Editors})
}
