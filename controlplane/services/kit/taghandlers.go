package kit

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// TagsByKind implements TagActions for a service with several kinds of resource. The function chooses the kind that a
// reference names.
type TagsByKind func(reference string) TagActions

// Change implements TagActions.
func (kind TagsByKind) Change(c *action.Call, reference string, in wire.Input) error {
	return kind(reference).Change(c, reference, in)
}

// Get implements TagActions.
func (kind TagsByKind) Get(c *action.Call, reference string) (model.Tags, error) {
	return kind(reference).Get(c, reference)
}

// tagsByARN is the default of Service.Tags.
func tagsByARN(of TagActions) func(*action.Call, arn.ARN) model.Tags {
	return func(c *action.Call, resource arn.ARN) model.Tags {
		tags, _ := of.Get(c, resource.String()) // the handler reports a missing resource
		return tags
	}
}

// deriveTagHandlers registers each tag action of a service that Register has left out. It panics if such an action has any
// other member than a resource and its tags, because the derived handler would ignore that member.
func deriveTagHandlers(r *Registry, s Service) {
	for _, x := range s.API.Tagging {
		if r.Has(s.API, x.Action) {
			continue
		}

		request, response := reflect.TypeOf(x.Request), reflect.TypeOf(x.Response)
		spec := Spec(s.API, x.Action, "tag")
		handle := tagLister(s.Taggable, request.Elem(), response.Elem())
		if spec.Mutates {
			handle = tagChanger(s.Taggable, request.Elem(), response.Elem())
		}
		if handle == nil {
			panic(fmt.Sprintf("kit: %s has more than a resource and its tags, so the service must handle it", s.API.Action(x.Action)))
		}
		r.Define(spec, request, response, handle).Derived = true
	}
}

type tagHandler = func(*action.Call, wire.Input) (wire.Output, error)

// tagChanger returns the handler of an action that adds or removes tags, or nil if the types do not fit.
func tagChanger(of TagActions, request, response reflect.Type) tagHandler {
	sample := reflect.New(request).Interface()
	_, adds := sample.(wire.Tagging)
	_, removes := sample.(wire.Untagging)
	if adds == removes || !beginsWithReference(request, 2) || response.NumField() != 0 {
		return nil
	}

	return func(c *action.Call, in wire.Input) (wire.Output, error) {
		if err := of.Change(c, referenceIn(in), in); err != nil {
			return nil, err
		}
		return reflect.New(response).Interface(), nil
	}
}

// tagLister returns the handler of an action that lists a resource's tags, or nil if the types do not fit.
func tagLister(of TagActions, request, response reflect.Type) tagHandler {
	respond := func(tags model.Tags) (out reflect.Value, fits bool) {
		out = reflect.New(response)
		return out, setTags(out.Elem().Field(0), slices.Sorted(maps.Keys(tags)), tags.Clone())
	}
	if !beginsWithReference(request, 1) || response.NumField() != 1 {
		return nil
	}
	if _, fits := respond(model.Tags{"key": "value"}); !fits {
		return nil
	}

	return func(c *action.Call, in wire.Input) (wire.Output, error) {
		tags, err := of.Get(c, referenceIn(in))
		if err != nil {
			return nil, err
		}
		out, _ := respond(tags)
		return out.Interface(), nil
	}
}

// beginsWithReference reports whether a request has the given number of members, of which the first names a resource.
func beginsWithReference(request reflect.Type, members int) bool {
	return request.NumField() == members && request.Field(0).Type == reflect.TypeFor[*string]()
}

func referenceIn(in wire.Input) string {
	return ptr.Val(reflect.ValueOf(in).Elem().Field(0).Interface().(*string))
}
