// Package provider maps CloudFormation's resource types to the actions of services. Each service declares its providers
// in its folder cfn. DESIGN.md explains how to write one.
package provider

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/spec"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
)

// Map is value.Map.
type Map = value.Map

// Provider implements one resource type.
type Provider struct {
	Type string
	// Spec is only for a type that AWS publishes no schema for.
	Spec *spec.Type

	// Name describes the property that gets a generated name if the template leaves it out.
	Name Name
	// Key is the member by which requests name the resource. It gets the resource's ID.
	Key string
	// Ref is the attribute that the function Ref returns, if that is not the ID.
	Ref string
	// Live are the attributes that other resources change, such as a VPC's IPv6 blocks. Fn::GetAtt reads them each time.
	Live []string
	// Rename has the path in requests and responses of each property or attribute whose name differs by more than case.
	Rename map[string]string

	// Create gets every property for which its request has a member. Its Result is the ID, which otherwise is the name.
	Create Op
	// Read's Result is the resource, with its properties and attributes. If there is none, the resource does not exist.
	Read Op
	// Settings change properties, in this order. After Create, they also apply the properties that Create does not take.
	Settings []Setting
	// Gets read the properties that have no Setting for drift detection, if Read does not.
	Gets   []Get
	Delete Op

	// Ready waits until the resource can be used. It runs after Create and after an update, with the result of Read.
	Ready func(r *Resource, found Map)
	// Lingers makes a deletion wait until Read no longer finds the resource.
	Lingers bool
	// Snapshot implements the deletion policy of that name.
	Snapshot func(*Resource)
	// Existing returns the ID that the resource will get, so that a stack can refuse to take over one that exists. It is
	// required if Create would overwrite or return such a resource, unless the ID is the name.
	Existing func(*Resource) string

	// Replaces reports whether a change needs a new resource, for a property that the schema does not list as create-only.
	Replaces func(property string, old, next Map) bool
	// DeleteFirst says that a resource and its replacement cannot exist together. Such a resource must hold no data.
	DeleteFirst bool
	// AlwaysUpdate runs the Settings in every update of the stack.
	AlwaysUpdate bool

	Tags Tags

	// Fixed has the properties that are accepted only with one value, which is how Mica behaves anyway.
	Fixed map[string]string
	// Ignored are the properties that only describe or hint.
	Ignored []string
	// Constant are the properties that nobody can change outside the stack: they cannot change at all, or they only steer the
	// stack's operations. Drift detection skips them. For any other property that cannot be read, call Resource.CannotCompare.
	Constant []string
	// Hidden are the properties that are secret, even if the template has them as plain text. Drift detection masks them.
	Hidden []string
	// Ordered are the properties in whose lists the order matters. Filled has the members that the service adds to an object
	// if the template omits them, with their values between "|", or AnyValue. Both use names such as Rules.Filter.
	Ordered []string
	Filled  map[string]string
	// Placeholder says, in the resource's event, why nothing is created. Such a type accepts all of its properties.
	Placeholder string
}

// AnyValue is the value in Filled of a member that the service computes.
const AnyValue = "*"

// Name describes a generated name, which has the form STACK-LOGICALID-RANDOM.
type Name struct {
	Property string
	Max      int // the greatest length
	Lower    bool
	// Suffix returns an ending that the name must have. It may be nil.
	Suffix func(properties Map) string
}

// Op is one call of an action, or a function. The zero Op does nothing.
type Op struct {
	Action string // such as ec2:CreateVpc
	// Key replaces the provider's Key. "-" is none.
	Key string
	// Result is a path in the response.
	Result string
	// Edit changes the request before it is sent.
	Edit func(r *Resource, request Map)
	// Func runs after the action, or instead of it. It gets the response, or for Read the Result, and may change it.
	// Without an action, Create's Func must set the ID, and Read's must fill the empty result or call Resource.Missing.
	Func func(r *Resource, result Map)
	// Uses are the properties that Create's Edit or Func implements, or that only Delete needs. Skips are left to Settings,
	// although Create's request has a member for them.
	Uses, Skips []string
}

// Setting changes some properties together. It runs if one of them has changed.
type Setting struct {
	Properties []string
	// Defaults have the values that are sent for properties that an update has removed.
	Defaults Map
	// Set gets the Properties. Unset, if it is given, runs instead when none of them is left.
	Set, Unset Op
	// Get reads the Properties for drift detection, if the provider's Read does not.
	Get Op
}

// Get reads some properties. Read returns all of them.
type Get struct {
	Properties []string
	Read       func(*Resource) Map
}

// SetBy returns a Setting that a function applies.
func SetBy(set func(*Resource), properties ...string) Setting {
	return Setting{Properties: properties, Set: Op{Func: func(r *Resource, _ Map) { set(r) }}}
}

// ReadBy returns the Setting with a function as its Get. The function returns all of the Properties.
func (s Setting) ReadBy(get func(*Resource) Map) Setting {
	s.Get = Op{Func: func(r *Resource, found Map) { maps.Copy(found, get(r)) }}
	return s
}

// With returns an Edit that adds some properties to the request.
func With(properties ...string) func(*Resource, Map) {
	return func(r *Resource, request Map) { maps.Copy(request, r.Props.Pick(properties...)) }
}

// Tags connects a type to its service's kit.TagIndex.
type Tags struct {
	// ARN returns the resource's ARN. It is nil if the type has no tags, or if a Setting handles them.
	ARN func(*Resource) string
	// Property is "Tags" if it is empty.
	Property string
	// EC2 is the resource type for TagSpecifications.
	EC2 string
	// Mark writes the tags that begin with aws:cloudformation:, which no action accepts. It may be nil.
	Mark func(*Resource, model.Tags) error
}

// Schema returns the type's properties and attributes.
func (p *Provider) Schema() *spec.Type { return cmp.Or(p.Spec, spec.Of(p.Type)) }

// Supports reports whether a template may have a property.
func (p *Provider) Supports(env *kit.Env, property string) bool {
	return p.inert(property) || p.Updates(property) || p.creates(env, property)
}

// Updates reports whether a property can be changed without a replacement.
func (p *Provider) Updates(property string) bool {
	return p.inert(property) || p.isTags(property) ||
		slices.ContainsFunc(p.Settings, func(s Setting) bool { return slices.Contains(s.Properties, property) })
}

// inert reports whether a property has no effect on the resource while it exists.
func (p *Provider) inert(property string) bool {
	_, fixed := p.Fixed[property]
	return fixed || p.Placeholder != "" || slices.Contains(p.Ignored, property) || slices.Contains(p.Delete.Uses, property)
}

// Replacing returns the changed properties that need a new resource.
func (p *Provider) Replacing(old, next Map) []string {
	return slices.DeleteFunc(value.Changed(old, next), func(property string) bool {
		if _, fixed := p.Fixed[property]; fixed || p.isTags(property) {
			return true
		}
		return !slices.Contains(p.Schema().CreateOnly, property) && (p.Replaces == nil || !p.Replaces(property, old, next))
	})
}

// creates reports whether Create implements a property.
func (p *Provider) creates(env *kit.Env, property string) bool {
	return property == p.Name.Property || slices.Contains(p.Create.Uses, property) || p.sends(env, property)
}

// sends reports whether a property is copied into Create's request.
func (p *Provider) sends(env *kit.Env, property string) bool {
	return !p.inert(property) && !slices.Contains(p.Create.Skips, property) && p.createHas(env, p.path(property))
}

func (p *Provider) createHas(env *kit.Env, path string) bool {
	a, err := env.Action(p.Create.Action)
	if err != nil {
		return false
	}
	member, _, _ := strings.Cut(path, ".")
	_, ok := fieldNamed(reflect.TypeOf(a.NewInput()).Elem(), member)
	return ok
}

func (p *Provider) path(property string) string { return cmp.Or(p.Rename[property], property) }
