package provider

import (
	"encoding/json"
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
	found := r.Find()
	if !r.Stopped() {
		return r.Provider.lookUp(found, name)
	}
	return nil
}

// Readable reports whether drift detection supports the type.
func (p *Provider) Readable() bool { return p.Read.given() && p.Placeholder == "" }

// Compares reports whether drift detection looks at a property.
func (p *Provider) Compares(property string) bool {
	return !p.inert(property) && !slices.Contains(p.Constant, property)
}

// CannotCompare says why a property may have changed although its values are equal. It has an effect only during Observe.
func (r *Resource) CannotCompare(property, reason string) {
	if r.Uncompared != nil && r.Props.Has(property) {
		r.Uncompared[property] = reason
	}
}

// Managed returns the resources of a type in the account's stacks. An item that one of them has added to a list, such as a
// role's policies, is not drift.
func (r *Resource) Managed(typeName string) (all []Record) {
	if known, ok := r.Peers[typeName]; ok {
		return known
	}

	isGlobal := strings.HasPrefix(typeName, "AWS::IAM::")
	for row := range store.StackResources.Prefix(r.As, store.Key(r.As.Account, "")) {
		var record Record
		if row.Type == typeName && (isGlobal || row.Region == r.As.Region) && json.Unmarshal(row.Record, &record) == nil {
			all = append(all, record)
		}
	}

	if r.Peers != nil {
		r.Peers[typeName] = all
	}
	return all
}

// IsManaged reports whether one of the Managed resources of a type has properties that match.
func (r *Resource) IsManaged(typeName string, match func(properties Map) bool) bool {
	return slices.ContainsFunc(r.Managed(typeName), func(other Record) bool { return match(other.Actual()) })
}

// ManagedID returns the properties of the Managed resource of a type that has an ID, or nil.
func (r *Resource) ManagedID(typeName, id string) Map {
	for _, other := range r.Managed(typeName) {
		if other.ID == id {
			return other.Actual().Clone()
		}
	}
	return nil
}

// Observe returns the Props that drift detection compares, and their actual values.
func (r *Resource) Observe() (expected, actual Map) {
	p := r.Provider
	expected, actual, r.Uncompared = Map{}, Map{}, map[string]string{}
	for name, v := range r.Props {
		if p.Compares(name) {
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

	readers := slices.Clone(p.Settings)
	for _, get := range p.Gets {
		readers = append(readers, Setting{Properties: get.Properties}.ReadBy(get.Read))
	}
	for _, s := range readers {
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
