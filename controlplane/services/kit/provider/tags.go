package provider

import (
	"cmp"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/spec"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
)

// The tags that Tags.Mark writes.
const (
	TagStackID   = "aws:cloudformation:stack-id"
	TagStackName = "aws:cloudformation:stack-name"
	TagLogicalID = "aws:cloudformation:logical-id"
)

// ByID is the Tags of a type whose ID is its ARN.
var ByID = Tags{ARN: func(r *Resource) string { return r.ID }}

// ByAttribute returns the Tags of a type that has its ARN in an attribute.
func ByAttribute(name string) Tags {
	return Tags{ARN: func(r *Resource) string { return r.Attributes.Text(name) }}
}

// ByPrefix returns the Tags of a type whose ARN ends in a prefix, such as "vpc/", and the ID.
func ByPrefix(service, prefix string) Tags {
	return Tags{ARN: func(r *Resource) string { return r.As.ARN(service, prefix+r.ID) }}
}

// TagsIn returns the tags in an object, or in a list of Key and Value.
func TagsIn(v any) model.Tags {
	tags, in := model.Tags{}, Map{"tags": v}
	for key, text := range in.Map("tags") {
		tags[key] = value.Text(text)
	}
	for _, tag := range in.Maps("tags") {
		tags[tag.Text("Key")] = tag.Text("Value")
	}
	return tags
}

// TagList returns tags as a list of Key and Value.
func TagList(tags model.Tags) []any {
	return kit.TagList(tags, func(key, text *string) any { return Map{"Key": *key, "Value": *text} })
}

func (p *Provider) tagProperty() string { return cmp.Or(p.Tags.Property, "Tags") }

func (p *Provider) isTags(property string) bool {
	return p.Tags.ARN != nil && property == p.tagProperty()
}

// AddTags adds a stack's tags to the properties of a resource. The resource's own tags win.
func (p *Provider) AddTags(properties Map, tags model.Tags) {
	name := p.tagProperty()
	shape := p.Schema().Members[name]
	if shape == nil || !p.Updates(name) || p.inert(name) {
		return
	}

	own := TagsIn(properties[name])
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		if _, ok := own[key]; ok {
			continue
		}
		if shape.Kind != spec.List {
			properties[name] = properties.Map(name)
			properties.Map(name)[key] = tags[key]
			continue
		}
		tag := Map{"Key": key, "Value": tags[key]}
		if shape.Item.Members["PropagateAtLaunch"] != nil {
			tag["PropagateAtLaunch"] = true
		}
		properties[name] = append(properties.List(name), tag)
	}
}

// specifiesTags reports whether Create takes the tags in EC2's way.
func (r *Resource) specifiesTags() bool {
	return r.Provider.Tags.EC2 != "" && r.Provider.createHas(r.Env, "TagSpecifications")
}

func (r *Resource) mark() {
	if mark := r.Provider.Tags.Mark; mark != nil && !r.Stopped() {
		r.Check(mark(r, model.Tags{TagStackID: r.Stack.ID, TagStackName: r.Stack.Name, TagLogicalID: r.Row.Logical}))
	}
}

func (r *Resource) tagTarget() (kit.TagTarget, kit.Service) {
	t := kit.TagTarget{Env: r.Env, Call: r.As, ARN: r.Provider.Tags.ARN(r)}
	return t, r.Env.Services[slices.IndexFunc(r.Env.Services, func(s kit.Service) bool {
		return s.API.Policy == t.Parsed().Service && s.TagIndex.Tag != nil
	})]
}

// setTags changes the tags that the template has changed, and leaves those that others have added.
func (r *Resource) setTags() {
	name := r.Provider.tagProperty()
	r.noteApplied(name)
	r.Find()
	if r.Stopped() { // a TagIndex relies on the resource's existence
		return
	}

	target, service := r.tagTarget()
	removed, next := TagsIn(r.Old[name]), TagsIn(r.Props[name])
	for key := range next {
		delete(removed, key)
	}
	if len(removed) > 0 {
		r.Check(service.TagIndex.Untag(target, slices.Sorted(maps.Keys(removed))))
	}
	if len(next) > 0 && !r.Stopped() {
		r.Check(service.TagIndex.Tag(target, next))
	}
}

func (r *Resource) readTags() any {
	target, service := r.tagTarget()
	var tags model.Tags
	if service.Tags != nil {
		tags = service.Tags(r.As, target.Parsed()).Clone()
	} else {
		tags = r.Env.Tagged(r.As, service.API.Policy)[target.ARN].Clone()
	}

	maps.DeleteFunc(tags, func(key, _ string) bool { return kit.ReservedTag(key) })
	if r.Provider.Schema().Members[r.Provider.tagProperty()].Kind == spec.List {
		return TagList(tags)
	}
	return value.Of(tags)
}
