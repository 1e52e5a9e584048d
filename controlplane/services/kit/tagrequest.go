package kit

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
)

// TagWith returns a TagIndex.Tag that runs an action such as "cloudtrail:AddTags". The action's request must have two
// members: the ARN, and then the tags.
func TagWith(action string) func(TagTarget, model.Tags) error {
	return func(t TagTarget, tags model.Tags) error {
		return t.runPlain(action, slices.Sorted(maps.Keys(tags)), tags)
	}
}

// UntagWith returns a TagIndex.Untag that runs an action. The action's request must have two members: the ARN, and then
// the keys, or tags without values.
func UntagWith(action string) func(TagTarget, []string) error {
	return func(t TagTarget, keys []string) error { return t.runPlain(action, keys, nil) }
}

// withDefaults completes an index with the actions that most services have.
func (x TagIndex) withDefaults(service string) TagIndex {
	if x.List == nil {
		return x
	}
	if x.Tag == nil {
		x.Tag = TagWith(service + ":TagResource")
	}
	if x.Untag == nil {
		x.Untag = UntagWith(service + ":UntagResource")
	}
	return x
}

// runPlain fills the request by the types of its members, because each service gives them different names.
func (t TagTarget) runPlain(action string, keys []string, values model.Tags) error {
	a, err := t.Env.Action(action)
	if err != nil {
		return err
	}

	in := a.NewInput()
	request := reflect.ValueOf(in).Elem()
	if request.NumField() != 2 || !setARN(request.Field(0), t.ARN) || !setTags(request.Field(1), keys, values) {
		return fmt.Errorf("kit: the request of %s is not an ARN and tags, so the service must set TagIndex.Tag and Untag", action)
	}
	return t.Run(action, in)
}

func setARN(member reflect.Value, arn string) bool {
	switch to := member.Addr().Interface().(type) {
	case **string:
		*to = &arn
	case *[]string:
		*to = []string{arn}
	default:
		return false
	}
	return true
}

func setTags(member reflect.Value, keys []string, values model.Tags) bool {
	switch to := member.Addr().Interface().(type) {
	case *map[string]string:
		*to = values
		return true
	case *[]string:
		*to = keys
		return true
	}

	// The remaining form is a list of the service's own tag structure.
	if member.Kind() != reflect.Slice || member.Type().Elem().Kind() != reflect.Pointer {
		return false
	}
	member.Set(reflect.MakeSlice(member.Type(), len(keys), len(keys)))
	for i, key := range keys {
		tag := reflect.New(member.Type().Elem().Elem())
		if !setText(tag.Elem(), "Key", key) {
			return false
		}
		if value, ok := values[key]; ok && !setText(tag.Elem(), "Value", value) {
			return false
		}
		member.Index(i).Set(tag)
	}
	return true
}

// setText sets the member of a structure whose name has a suffix, as both Key and TagKey have.
func setText(structure reflect.Value, suffix, text string) bool {
	member := structure.FieldByNameFunc(func(name string) bool { return strings.HasSuffix(name, suffix) })
	if !member.IsValid() || member.Type() != reflect.TypeFor[*string]() {
		return false
	}
	member.Set(reflect.ValueOf(&text))
	return true
}
