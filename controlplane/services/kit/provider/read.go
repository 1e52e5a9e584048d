package provider

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/spec"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Find returns the result of the provider's Read. It fails the attempt if the resource does not exist.
func (r *Resource) Find() Map { return value.Of(r.run(r.Provider.Read, Map{})).(Map) }

// Exists reports whether Read finds the resource.
func (r *Resource) Exists() bool { return r.Tolerate(func() { r.Find() }) }

// inStack reports whether some stack has the resource already.
func (r *Resource) inStack() bool {
	for row := range store.StackResourcesByPhysical.All(r.As, store.Key(r.As.Account, r.As.Region, r.ID)) {
		if row.Type == r.Provider.Type {
			return true
		}
	}
	return false
}

// Physical returns the physical ID of a resource, which is also the value of Ref.
func (p *Provider) Physical(r *Record) string {
	if ref := r.Attributes[p.Ref]; ref != nil {
		return value.Text(ref)
	}
	return r.ID
}

// LiveAttribute returns the current value of one of the provider's Live attributes. It returns nil for any other attribute, and
// if the resource cannot be read. The recorded value then applies.
func (r *Resource) LiveAttribute(name string) any {
	if r.ID == "" || !slices.Contains(r.Provider.Live, name) {
		return nil
	}
	r.Props = r.Actual().Clone()
	if found := r.Find(); !r.Stopped() {
		return r.Provider.lookUp(found, name)
	}
	return nil
}

// Readable reports whether drift detection supports the type.
func (p *Provider) Readable() bool { return p.Read.given() && p.Placeholder == "" }

// Observe returns those of the Props that can be read back, and their actual values.
func (r *Resource) Observe() (expected, actual Map) {
	p := r.Provider
	expected, actual = Map{}, Map{}
	for name, v := range r.Props {
		if !p.inert(name) && !slices.Contains(p.Unread, name) {
			expected[name] = v
		}
	}
	take := func(found Map, properties []string) {
		for _, name := range properties {
			if expected.Has(name) {
				actual.Set(name, reshape(p.lookUp(found, name), p.Schema().Members[name]))
			}
		}
	}

	r.addName(r.Props)
	take(r.Find(), expected.Names())
	for _, s := range p.Settings {
		if s.Get.given() && slices.ContainsFunc(s.Properties, expected.Has) {
			r.Tolerate(func() { take(value.Of(r.run(s.Get, Map{})).(Map), s.Properties) })
		}
	}
	if tags := p.tagProperty(); p.Tags.ARN != nil && expected.Has(tags) && !r.Stopped() {
		actual[tags] = r.readTags()
	}
	return expected, actual
}

// lookUp returns a property or an attribute from a response.
func (p *Provider) lookUp(found Map, name string) any {
	if path := p.Rename[name]; path != "" && found.Has(path) {
		return found.Get(path)
	}
	return inAnyCase(found, name)
}

func inAnyCase(m Map, name string) any {
	if v, ok := m[name]; ok {
		return v
	}
	for member, v := range m {
		if strings.EqualFold(member, name) {
			return v
		}
	}
	return nil
}

// reshape gives a value from a response the names of a schema, and drops the members that the schema lacks.
func reshape(v any, shape *spec.Shape) any {
	if list, ok := v.([]any); ok && shape.Kind == spec.List {
		return value.Each(list, func(item any) any { return reshape(item, shape.Item) })
	}
	object, ok := v.(Map)
	if !ok || shape.Kind != spec.Object {
		return v
	}
	out := Map{}
	for name, member := range shape.Members {
		out.Set(name, reshape(inAnyCase(object, name), member))
	}
	return out
}
