package ec2

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The access_*.go files work out which resources and condition keys a request is authorized with. They run only for
// callers whose policies must be evaluated, so never for an account's root. They do not report invalid requests,
// because the handler does that afterwards.

// accessOf collects the resources of one request.
type accessOf struct {
	*action.Call
	api  *API          // nil in ResourceNamed
	name string        // of the action
	in   reflect.Value // the request
	ids  []string      // the texts of the request that may be ids
	tags []*gen.TagSpecification
	out  []wire.Resource
	seen map[string]conditionKeys // the existing resources in out, by ARN
}

// resources returns the resources that a request is authorized on.
func (a *API) resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	r := &accessOf{Call: c, api: a, name: name, in: reflect.ValueOf(in).Elem()}
	if in, ok := in.(*gen.RunInstancesRequest); ok {
		r.runInstances(in)
		return r.out
	}
	if in, ok := in.(*gen.GetAssociatedIpv6PoolCidrsRequest); ok { // the pool is not a row
		r.existing("ipv6pool-ec2", ptr.Val(in.PoolId))
		return r.out
	}
	types := a.authorizedOn(name)
	if len(types) > 0 {
		r.readMembers(in)
	}
	for _, t := range types {
		switch {
		case t[0] == '+':
			r.created(t[1:], in)
		case t[0] == '?':
			r.makesIfTagged(t[1:], nil)
		case t == "*":
			for _, taggable := range resource.Taggables() {
				r.withIDs(taggable.ResourceType, r.ids...)
			}
		default:
			r.named(t)
		}
	}
	if len(r.out) == 0 && len(types) > 0 && types[0] != "*" { // the request names no valid resource
		r.out = append(r.out, wire.Resource{ARN: r.arnOf(strings.TrimLeft(types[0], "+?"), "*"), Keys: conditionKeys{}})
	}
	r.copySource(in)
	r.changeKeys(in)
	r.laterLaunches(in)
	r.passedRoles(in)
	r.usedKeys(in)
	if len(r.out) > 0 && !slices.ContainsFunc(r.out, func(res wire.Resource) bool { return res.Action == "" }) {
		r.out = append(r.out, wire.Resource{ARN: "*"}) // otherwise the action itself would not be authorized
	}
	return r.out
}

// authorizedOn returns the resource types that an action is authorized on, from the Resource of its wire.Spec (Service
// Authorization Reference, "Actions, resources, and condition keys for Amazon EC2"):
//
//	type     the request names resources of this type
//	+type    the action creates a resource of this type
//	?type    the same, but the resource is authorized only if the request tags it
//	*        the request names resources of any type
//	account  the action changes a setting of the account, and is authorized on "*"
//
// A read-only action without a Resource is also authorized on "*".
func (a *API) authorizedOn(name string) []string {
	action, err := a.env.Registry.Find(wire.EC2, name)
	if err != nil || action.Resource == "account" {
		return nil
	}
	return strings.Fields(action.Resource)
}

// readMembers fills in the ids and the tags of the request.
func (r *accessOf) readMembers(in wire.Input) {
	for i := range r.in.NumField() {
		switch v := r.in.Field(i).Interface().(type) {
		case *string:
			if v != nil {
				r.ids = append(r.ids, *v)
			}
		case []string:
			r.ids = append(r.ids, v...)
		case []*gen.TagSpecification:
			r.tags = v
		case *gen.SpotFleetRequestConfigData:
			r.tags = ptr.Val(v).TagSpecifications
		}
	}
	r.ids = append(r.ids, r.indirectIDs(in)...)
	for _, id := range slices.Clone(r.ids) {
		r.ids = append(r.ids, behind(r.Call, id)...)
	}
}

// field returns a text member of the request, or "" if the request has none of that name.
func (r *accessOf) field(name string) string {
	if f := r.in.FieldByName(name); f.IsValid() {
		if s, ok := f.Interface().(*string); ok {
			return ptr.Val(s)
		}
	}
	return ""
}

// named adds the resources of a type that the request identifies by id or by name.
func (r *accessOf) named(resourceType string) {
	r.withIDs(resourceType, r.ids...)
	r.withIDs(resourceType, r.idByName(resourceType))
}

// withIDs adds the resources of a type. It skips the texts that are not ids of that type.
func (r *accessOf) withIDs(resourceType string, texts ...string) {
	i := slices.IndexFunc(resource.Taggables(), func(t resource.Taggable) bool { return t.ResourceType == resourceType })
	for _, id := range texts {
		if resource.Taggables()[i].Kind.Valid(id) {
			r.existing(resourceType, id)
		}
	}
}

// existing adds a resource once, and returns its condition keys. A resource that the caller cannot see has no keys
// except its id. The front adds the keys of its tags.
func (r *accessOf) existing(resourceType, id string) conditionKeys {
	keys := conditionKeys{}
	keys.set(idKeys[resourceType], id)
	if describe := describers[resourceType]; describe != nil {
		describe(r, id, keys)
	}
	if name := keys["ec2:"+nameKeys[resourceType]]; name != nil {
		id = name[0]
	}
	text := r.arnOf(resourceType, id)
	if old, ok := r.seen[text]; ok {
		return old
	}
	if r.seen == nil {
		r.seen = map[string]conditionKeys{}
	}
	r.seen[text] = keys
	r.out = append(r.out, wire.Resource{ARN: text, Keys: keys})
	return keys
}

// makes adds a resource that the action creates, and takes ownership of keys. Tags on it also need ec2:CreateTags.
// The keys of these tags are set here because the front does not see the tags of a launch template.
func (r *accessOf) makes(resourceType string, keys conditionKeys) {
	if keys == nil {
		keys = conditionKeys{}
	}
	keys.set(idKeys[resourceType], "*")
	for _, s := range r.tags {
		if s != nil && ptr.Val(s.ResourceType) == resourceType {
			keys.setRequestTags(s.Tags)
		}
	}
	name := "*"
	if known := keys["ec2:"+nameKeys[resourceType]]; known != nil {
		name = known[0]
	}
	made := wire.Resource{ARN: r.arnOf(resourceType, name), Keys: keys}
	r.out = append(r.out, made)
	if keys["aws:TagKeys"] != nil {
		made.Action = "ec2:CreateTags"
		r.out = append(r.out, made.With("ec2:CreateAction", r.name))
	}
}

func (r *accessOf) makesIfTagged(resourceType string, keys conditionKeys) {
	if slices.ContainsFunc(r.tags, func(s *gen.TagSpecification) bool { return s != nil && ptr.Val(s.ResourceType) == resourceType }) {
		r.makes(resourceType, keys)
	}
}

// copySource adds the snapshot or image that a request copies, which may be in another region.
func (r *accessOf) copySource(in wire.Input) {
	source := &accessOf{Call: new(*r.Call), api: r.api}
	if region := r.field("SourceRegion"); region != "" {
		source.Region = region
	}
	switch in := in.(type) {
	case *gen.CopySnapshotRequest:
		source.withIDs("snapshot", ptr.Val(in.SourceSnapshotId))
	case *gen.CopyImageRequest:
		source.withIDs("image", ptr.Val(in.SourceImageId))
	}
	for _, res := range source.out { // the front finds tags only in the call's region
		a, _ := arn.Parse(res.ARN)
		conditionKeys(res.Keys).setResourceTags(resourceTags(source.Call, a))
	}
	r.out = append(r.out, source.out...)
}

// forEachValue replaces each resource by one for each value of a condition key, so that every value must be allowed.
func (r *accessOf) forEachValue(key string, values []string) {
	if len(values) == 0 {
		return
	}
	var out []wire.Resource
	for _, res := range r.out {
		for _, value := range slices.Compact(slices.Sorted(slices.Values(values))) {
			res.Keys = maps.Clone(res.Keys)
			conditionKeys(res.Keys).set(key, value)
			out = append(out, res)
		}
	}
	r.out = out
}

// arnOf returns the ARN of a resource in the caller's account and region, or "" without a name.
func (r *accessOf) arnOf(resourceType, name string) string {
	switch {
	case name == "":
		return ""
	case resourceType == "image" || resourceType == "snapshot": // they can be shared, and their ARNs have no account
		return arn.Of("ec2", r.Region, "", resourceType+"/"+name)
	}
	return r.ARN("ec2", resourceType+"/"+name)
}

// typeOf returns the resource type in a resource's ARN.
func typeOf(res wire.Resource) string {
	a, _ := arn.Parse(res.ARN)
	resourceType, _ := a.Split()
	return resourceType
}

// ownRow returns a row of the caller's account and region, or nil.
func ownRow[P resource.OwnedRow](r *accessOf, t *store.Table[P], id string) (none P) {
	if row, ok := resource.OwnedByID(t)(r.Call, id); ok {
		return row
	}
	return none
}
