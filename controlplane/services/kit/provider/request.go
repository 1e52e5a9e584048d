package provider

import (
	"cmp"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// Call decodes, authorizes and runs an action, such as "ec2:CreateVpc", as if a client had sent it. The members of the
// request and of the response have the names of the generated Go fields. The response is never nil.
//
// A request is converted as its members require: a single value becomes a list, an object becomes JSON text, and a list of
// Key and Value becomes a map or the reverse. Names match in any case, and nil members are left out.
func (r *Resource) Call(name string, request Map) Map {
	a, err := r.Env.Action(name)
	r.Check(err)
	if r.Stopped() {
		return Map{}
	}
	in, members, err := Decode(a, request)
	r.Check(err)

	call := *r.As
	if a.Prepares() && !r.Stopped() && r.Env.Check(&call, name, in) == nil { // otherwise Run refuses the call
		call.Prepared = r.Outside(name+members, func(view *action.Call) (any, error) {
			view.Context, view.Identity = call.Context, call.Identity
			return a.Prepare(view.Within(view.Context), in)
		})
	}
	if r.Stopped() {
		return Map{}
	}

	out, err := r.Env.Run(&call, name, in)
	if err != nil {
		r.Check(err)
		return Map{}
	}
	return Map{"out": value.Of(out)}.Map("out") // a handler may return nil
}

// Decode converts a request as Call does, and decodes it. It also returns the request as JSON.
func Decode(a *wire.Action[*action.Call], request Map) (in wire.Input, document string, err error) {
	members := toWire(value.Of(request), reflect.TypeOf(a.NewInput()))
	in, err = a.ReadTree(query.FromValue(members))
	return in, value.JSON(members), err
}

// Try is Call within Tolerate.
func (r *Resource) Try(name string, request Map, codes ...string) Map {
	response := Map{}
	r.Tolerate(func() { response = r.Call(name, request) }, codes...)
	return response
}

func fieldNamed(t reflect.Type, name string) (reflect.StructField, bool) {
	return t.FieldByNameFunc(func(field string) bool { return strings.EqualFold(field, name) })
}

// toWire returns a value in the form that the decoder of type t reads. What does not fit is left for the decoder to refuse.
func toWire(v any, t reflect.Type) any {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t == reflect.TypeFor[[]byte]() || t == reflect.TypeFor[time.Time]() {
		return value.Text(v)
	}

	object, isObject := v.(Map)
	list, isList := v.([]any)
	switch kind := t.Kind(); {
	case kind == reflect.Slice:
		if !isList {
			list = []any{v}
		}
		if isObject && t.Elem().Kind() == reflect.Pointer && t.Elem().Elem().Name() == "Tag" {
			list = TagList(TagsIn(v))
		}
		return value.Each(list, func(item any) any { return toWire(item, t.Elem()) })
	case kind == reflect.Map && isList:
		return toWire(value.Of(TagsIn(v)), t)
	case kind == reflect.Interface && isList:
		return value.Each(list, func(item any) any { return toWire(item, t) })
	case kind == reflect.Bool:
		if on, isBoolean := userdoc.ParseBool(value.Text(v)); isBoolean { // YAML 1.1 also has words such as yes
			return strconv.FormatBool(on)
		}
		return value.Text(v)
	case !isObject || (kind != reflect.Map && kind != reflect.Struct && kind != reflect.Interface):
		return value.Text(v)
	}

	out := map[string]any{}
	for name, member := range object {
		name, of := memberOf(t, name)
		out[name] = toWire(member, of)
	}
	return out
}

// memberOf returns the name on the wire and the type of a member. A member that Mica refuses has no field.
func memberOf(t reflect.Type, name string) (string, reflect.Type) {
	switch t.Kind() {
	case reflect.Map:
		return name, t.Elem()
	case reflect.Struct:
		if f, ok := fieldNamed(t, name); ok {
			tag := cmp.Or(f.Tag.Get("wire"), f.Name) + ","
			return tag[:strings.IndexAny(tag, ".,")], f.Type
		}
	}
	return name, reflect.TypeFor[any]()
}
