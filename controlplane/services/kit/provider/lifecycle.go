package provider

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

// Apply creates or updates the resource, so that it has its Props.
func (r *Resource) Apply() {
	p := r.Provider
	r.addName(r.Props)
	if r.Removing || (p.DeleteFirst && len(r.From) > 0 && len(p.Replacing(r.From, r.Definition.Properties)) > 0) {
		r.Step("replace", func() {
			next := r.Props
			r.Props, r.Removing = r.Old, true
			r.Remove(false)
			r.Props, r.ID, r.Attributes, r.Applied, r.Removing = next, "", nil, Map{}, false
		})
	}

	if r.ID == "" || r.Creating() {
		r.Old = Map{}
		r.Step("create", r.create)
		r.Step("ready", r.awaitReady)
	} else {
		r.addName(r.Old)
	}

	for _, s := range p.Settings {
		if slices.ContainsFunc(s.Properties, r.pending) {
			r.Step(s.Properties[0], func() { r.set(s) })
		}
	}
	if p.Tags.ARN != nil && r.pending(p.tagProperty()) {
		r.Step("tags", r.setTags)
	}
	if n := len(r.Steps); n == 0 || r.Steps[n-1] != "/ready" {
		r.Step("read", r.awaitReady)
	}
}

// Creating reports whether the operation creates the resource.
func (r *Resource) Creating() bool {
	return slices.ContainsFunc(append([]string{r.step}, r.Steps...), func(step string) bool { return strings.HasPrefix(step, "/create") })
}

// Changed reports whether the operation changes one of some properties.
func (r *Resource) Changed(properties ...string) bool {
	return slices.ContainsFunc(properties, func(name string) bool {
		if r.Creating() {
			return r.Props.Has(name)
		}
		return !value.Equal(r.From[name], r.Definition.Properties[name]) || slices.Contains(r.Unfinished, name)
	})
}

// Diff returns the items that the operation adds to a list property, and those that it removes.
func (r *Resource) Diff(property string) (added, removed []any) {
	old, next := r.Old.List(property), r.Props.List(property)
	return value.Without(next, old), value.Without(old, next)
}

// pending reports whether a Setting has to apply a property.
func (r *Resource) pending(property string) bool {
	p := r.Provider
	if !r.Creating() {
		return r.Changed(property) || p.AlwaysUpdate
	}
	// An import changes nothing, because a rollback would not know what to restore.
	return r.Changed(property) && !r.Adopted && !p.creates(r.Env, property) && !(p.isTags(property) && r.specifiesTags())
}

func (r *Resource) create() {
	p := r.Provider
	r.Applied = r.Definition.Properties.Clone()
	if r.ID == "" && r.Adopt() {
		return
	}

	request := Map{}
	for property, v := range r.Props.Clone() {
		if p.sends(r.Env, property) {
			request.Set(p.path(property), v)
		}
	}
	if r.specifiesTags() && len(r.Props.List(p.tagProperty())) > 0 {
		request["TagSpecifications"] = []any{Map{"ResourceType": p.Tags.EC2, "Tags": r.Props[p.tagProperty()]}}
	}

	response := Map{}
	if p.Create.Action != "" {
		response = r.send(p.Create, request)
	}
	if p.Create.Result != "" {
		r.ID = response.Text(p.Create.Result)
	} else if r.ID == "" {
		r.ID = cmp.Or(value.Text(r.Props[p.Name.Property]), r.GeneratedName(Name{Max: 128}))
	}
	if p.Create.Func != nil && !r.Stopped() {
		p.Create.Func(r, response)
	}
	r.mark()
}

// Adopt looks for a resource that already has the ID. It fails the attempt, unless the stack may import that resource.
func (r *Resource) Adopt() bool {
	p := r.Provider
	named := r.Definition.Properties[p.Name.Property] != nil
	switch {
	case p.Placeholder != "", p.Name.Property != "" && !named:
		return false
	case p.Existing != nil:
		r.ID = p.Existing(r)
	case named && p.Create.Result == "":
		r.ID = r.Props.Text(p.Name.Property)
	}
	if r.ID == "" || !r.Exists() {
		r.ID = ""
		return false
	}

	if r.Adopted = named && r.Stack.Operation.Adopt && strings.HasPrefix(r.Row.OnDelete, "Retain") && !r.inStack(); r.Adopted {
		r.Event("Importing the existing resource")
	} else {
		r.Fail("The %s %s already exists.", p.Type, r.ID)
	}
	return true
}

// awaitReady waits until the resource is ready, and records its attributes.
func (r *Resource) awaitReady() {
	p := r.Provider
	if p.Ready == nil && p.Ref == "" && len(p.Schema().Attributes) == 0 {
		return
	}
	found := r.Find()
	if p.Ready != nil && !r.Stopped() {
		p.Ready(r, found)
	}

	r.Attributes = Map{}
	for _, name := range append([]string{p.Ref}, p.Schema().Attributes...) {
		if v := p.lookUp(found, name); v != nil {
			r.Attributes[name] = v
		} else if name == "Id" {
			r.Attributes[name] = r.ID
		}
	}
}

func (r *Resource) set(s Setting) {
	r.noteApplied(s.Properties...)
	changed := slices.DeleteFunc(slices.Clone(s.Properties), func(name string) bool { return !r.Changed(name) })
	others := slices.DeleteFunc(slices.Clone(r.Unfinished), func(name string) bool { return slices.Contains(s.Properties, name) })
	r.Unfinished = append(changed, others...) // this is stored only if the Setting waits after a step
	defer func() { r.Unfinished = others }()

	given := r.Props.Pick(s.Properties...)
	if len(given) == 0 && s.Unset.given() {
		r.run(s.Unset, Map{})
		return
	}

	request := Map{}
	for _, property := range s.Properties {
		if given[property] == nil && r.Changed(property) {
			given[property] = value.Of(s.Defaults[property])
		}
		request.Set(r.Provider.path(property), given[property])
	}
	r.run(s.Set, request)
}

// noteApplied records that the current step changes some properties. A rollback then restores them, if any part of
// the step was kept.
func (r *Resource) noteApplied(properties ...string) {
	maps.DeleteFunc(r.Applied, func(name string, _ any) bool { return slices.Contains(properties, name) })
	maps.Copy(r.Applied, r.Definition.Properties.Pick(properties...))
}

// Remove deletes the resource, unless it is already gone.
func (r *Resource) Remove(snapshot bool) {
	p := r.Provider
	r.addName(r.Props)
	if r.ID == "" {
		return
	}
	if snapshot {
		r.Step("snapshot", func() {
			if r.Exists() {
				p.Snapshot(r)
			}
		})
	}

	r.Step("delete", func() {
		r.run(p.Delete, Map{})
		if _, waits := r.err.(Waiting); r.err == nil || waits || !p.Read.given() {
			return
		}

		// The error may be about something else that is missing, so only Read can tell that the resource is gone.
		failure := r.err
		r.err = nil
		if r.Exists() || r.Stopped() {
			r.err = failure
		}
	})
	if p.Lingers && r.Exists() {
		r.Wait("it is being deleted")
	}
}

func (op Op) given() bool { return op.Action != "" || op.Func != nil }

// run runs an Op on the existing resource, and returns its result.
func (r *Resource) run(op Op, request Map) Map {
	result := Map{}
	if op.Action != "" {
		if key := cmp.Or(op.Key, r.Provider.Key, "-"); key != "-" {
			request.Set(key, r.ID)
		}
		response := r.send(op, request)
		result = response.Map(op.Result)
		if !response.Has(op.Result) {
			r.Missing()
		}
	}
	if op.Func != nil && !r.Stopped() {
		op.Func(r, result)
	}
	return result
}

func (r *Resource) send(op Op, request Map) Map {
	if op.Edit != nil && !r.Stopped() {
		op.Edit(r, request)
	}
	return r.Call(op.Action, request)
}

func (r *Resource) addName(properties Map) {
	if name := r.Provider.Name; name.Property != "" && properties[name.Property] == nil {
		properties[name.Property] = r.GeneratedName(name)
	}
}

// GeneratedName returns a name that is unique to the resource. It is not stored, so it must be the same in later releases.
func (r *Resource) GeneratedName(n Name) string {
	sum := sha256.Sum256([]byte(r.Row.ID))
	end := base32.StdEncoding.EncodeToString(sum[:])[:12]
	if n.Suffix != nil {
		end += n.Suffix(r.Props)
	}

	room := n.Max - len(end) - 2
	stack, logical := r.Stack.Name, r.Row.Logical
	stack = stack[:min(len(stack), max(room/2, room-len(logical)))]
	name := stack + "-" + logical[:min(len(logical), room-len(stack))] + "-" + end
	if n.Lower {
		return strings.ToLower(name)
	}
	return name
}
