package kit

import (
	"cmp"
	"context"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A delegation covers the content that its user has seen, and not a name. If somebody else later changes an input, such as the
// runbook of a maintenance window, the work has only the permissions that both have. See "Acting for a user" in DESIGN.md.

// maxEditors limits the size of a delegation, and the time that an authorization takes.
const maxEditors = 10

// ActOnInputs is ActFor for work whose inputs say what it does. The call learns of their editors through UseInput.
func (e *Env) ActOnInputs(ctx context.Context, tx *store.Tx, owner model.Owned, d model.Delegation, source string) (*action.Call, error) {
	c, err := e.ActFor(ctx, tx, owner, d, source)
	if err != nil {
		return nil, err
	}
	c.Inputs.Watched = true
	return c, nil
}

// editor is an entry of Edit.By and Delegation.Editors, as JSON.
type editor struct {
	model.Delegation
	// Name and Input are for messages. The name outlasts the user.
	Name, Input string

	// Part and At are set only in a record from WithPart. They say what this editor has changed, and when.
	Part string    `json:",omitempty"`
	At   time.Time `json:",omitzero"`
}

// EditBy returns the record to store with an input that the caller changes. input describes it, as in "the parameter /a".
func EditBy(c *action.Call, input string) (model.Edit, error) {
	d, err := ofCaller(c, "")
	if err != nil {
		return model.Edit{}, err
	}
	return EditFor(WithEditors(d, c), c.Now(), c.Identity.ARN(), input), nil
}

// EditFor is EditBy for an input that a delegation's work produces. name says whose work that is.
func EditFor(d model.Delegation, now time.Time, name, input string) model.Edit {
	by := slices.Clone(d.Editors)
	if isRoot := d.Principal == "" && d.Federated == ""; !isRoot {
		d.Saved = time.Time{}
		d.Editors = nil
		by = append(by, Pack(editor{Delegation: d, Name: name, Input: input}))
	}

	if len(by) == 0 {
		return model.Edit{}
	}
	return model.Edit{At: now, By: by}
}

// EditFromOutside is the record of a change by another account, which has no permissions in the account that reads the input.
func EditFromOutside(at time.Time, account, input string) model.Edit {
	return EditFor(model.Delegation{Principal: "outside"}, at, "The account "+account, input)
}

// WithPart updates the record of an input whose parts change separately, such as the staging labels of a secret. The authors of
// the edits replace the editors of one part. The other parts keep their editors and their times.
func WithPart(record model.Edit, part string, edits ...model.Edit) (next model.Edit) {
	add := func(who *editor, at time.Time) {
		who.At = cmp.Or(who.At, at)
		next.By = append(next.By, Pack(who))
		if who.At.After(next.At) {
			next.At = who.At
		}
	}

	for _, text := range record.By {
		if who := Unpack[editor](text); who.Part != part {
			add(who, record.At)
		}
	}
	for _, edit := range edits {
		for _, text := range edit.By {
			who := Unpack[editor](text)
			who.Part = part
			add(who, edit.At)
		}
	}
	return next
}

// PartOf returns the record of one part of an input. An editor without a part counts for every part.
func PartOf(record model.Edit, part string) model.Edit {
	record.By = slices.DeleteFunc(slices.Clone(record.By), func(text string) bool {
		changed := Unpack[editor](text).Part
		return changed != "" && changed != part
	})
	return record
}

// UseInput limits a call from ActOnInputs, and all its copies, to what the authors of some edits may do too. It ignores edits from
// before the delegation was saved, and does nothing for any other call. Call it before you authorize what the input asks for.
func (e *Env) UseInput(c *action.Call, edits ...model.Edit) error {
	if c.Inputs == nil || !c.Inputs.Watched {
		return nil
	}

	for _, edit := range edits {
		for _, text := range edit.By {
			who := Unpack[editor](text)
			if cmp.Or(who.At, edit.At).Before(c.Inputs.Saved) {
				continue
			}

			who.Part, who.At = "", time.Time{}
			if err := e.addEditor(c, who); err != nil {
				return err
			}
		}
	}
	return nil
}

// addEditor limits a call by one more editor. Of several sessions of one user it keeps the oldest, because a policy that revokes
// sessions denies those that were issued before some time.
func (e *Env) addEditor(c *action.Call, who *editor) error {
	for i, text := range c.Inputs.Editors {
		known := Unpack[editor](text)
		if !differOnlyInIssued(known.Delegation, who.Delegation) {
			continue
		}
		if who.Issued.Before(known.Issued) {
			c.Inputs.Editors = slices.Clone(c.Inputs.Editors) // a stored row shares the slice
			c.Inputs.Editors[i] = Pack(who)
		}
		return nil
	}

	if e.hasSameRights(c, who.Delegation) {
		return nil
	}
	if len(c.Inputs.Editors) == maxEditors {
		return denied("More than %d users have changed the inputs of %s since it was saved. Save it again.", maxEditors, c.Actor)
	}
	c.Inputs.Editors = append(c.Inputs.Editors, Pack(who))
	return nil
}

// differOnlyInIssued reports whether two delegations are equal but for the start of their sessions. The client's address and the
// session's name must be equal too, because a policy can grant rights by aws:SourceIp or aws:userid.
func differOnlyInIssued(a, b model.Delegation) bool {
	if a.Issued.IsZero() != b.Issued.IsZero() {
		return false
	}
	a.Issued = b.Issued
	return reflect.DeepEqual(a, b)
}

// WithEditors returns a delegation that is limited by the editors of a call's inputs. Store it if later turns use those inputs.
func WithEditors(d model.Delegation, c *action.Call) model.Delegation {
	if c.Inputs != nil {
		d.Editors = slices.Clone(c.Inputs.Editors)
	}
	return d
}

// savedAt returns when a person has approved a new delegation. Work that a window starts at night was approved with the window.
func savedAt(c *action.Call) time.Time {
	if c.Inputs != nil && c.Inputs.Watched {
		return c.Inputs.Saved
	}
	return c.Now()
}

// hasSameRights reports whether an editor could act as a call's identity anyway: by being it, or by passing its role to the service.
func (e *Env) hasSameRights(c *action.Call, other model.Delegation) bool {
	own, err := ofCaller(c, "")
	if err != nil {
		return false
	}
	if other.Principal == own.Principal && other.Federated == "" && len(other.Policies) == 0 && maps.Equal(other.Tags, own.Tags) {
		return true
	}

	role := store.Identities.Get(c, own.Principal)
	if role == nil || role.Kind != model.IAMRole {
		return false
	}
	asEditor, err := e.actAsEditor(c, other)
	if err != nil {
		return false
	}
	_, err = e.Delegate(asEditor, c.Identity.InvokedBy, role.ARN(), c.Actor)
	return err == nil
}

func (e *Env) actAsEditor(c *action.Call, d model.Delegation) (*action.Call, error) {
	d.Service = cmp.Or(d.Service, c.Identity.InvokedBy)
	return e.ActFor(c.Context, c.Tx, c.Owner(), d, c.Actor)
}

// withEditors is an Access that also asks the editors of a call's inputs.
type withEditors struct {
	Access
	env *Env
}

// Authorize implements Access.
func (a withEditors) Authorize(c *action.Call, want wire.Access) error {
	if err := a.Access.Authorize(c, want); err != nil || c.Inputs == nil {
		return err
	}

	const remedy = "Review the change, and save the task, association, remediation, pipeline or stack again."
	for _, text := range c.Inputs.Editors {
		who := Unpack[editor](text)
		asEditor, err := a.env.actAsEditor(c, who.Delegation)
		if err != nil {
			return denied("%s has changed %s, and cannot act in this account. %s", who.Name, who.Input, remedy)
		}
		if err := a.Access.Authorize(asEditor, want); err != nil {
			return denied("%s has changed %s, and is not authorized to perform %s. %s", who.Name, who.Input, want.Action, remedy)
		}
	}
	return nil
}
