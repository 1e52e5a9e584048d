// Package value handles the untyped values of CloudFormation templates.
//
// A value is nil, a string, a json.Number, a bool, a Map or a []any. Templates write 80 and "80" alike, so scalars are
// compared and converted by their text.
package value

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/userdoc"
)

// Map is an object: the properties of a resource, a request or a response.
type Map map[string]any

// UnmarshalJSON implements json.Unmarshaler, so that the result contains only values.
func (m *Map) UnmarshalJSON(text []byte) error {
	v, err := Parse(string(text))
	*m, _ = v.(Map)
	return err
}

// Parse reads one JSON value of a limited size. An error has the place and the cause of the mistake.
func Parse(text string) (v any, err error) {
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	err = d.Decode(&v)

	if err != nil || strings.TrimSpace(text[d.InputOffset():]) != "" {
		return Walk(v, nil), cmp.Or(userdoc.CheckJSON(text), err)
	}
	return Walk(v, nil), nil
}

// Of converts anything that JSON can hold, such as a generated response, to a value.
func Of(v any) any {
	out, _ := Parse(JSON(v)) // JSON returns valid JSON
	return out
}

// Walk returns a deep copy of a value, without nil members. If change is not nil, it is applied to each string.
func Walk(v any, change func(string) string) any {
	switch v := v.(type) {
	case map[string]any:
		return Walk(Map(v), change)
	case Map:
		out := make(Map, len(v))
		for name, member := range v {
			if member != nil {
				out[name] = Walk(member, change)
			}
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = Walk(item, change)
		}
		return out
	case string:
		if change != nil {
			return change(v)
		}
	}
	return v
}

// JSON returns a value as JSON, with sorted keys.
func JSON(v any) string {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		panic(fmt.Errorf("value: %w", err)) // it was not a value
	}
	return strings.TrimSuffix(b.String(), "\n")
}

// Text returns a string as it is, "" for nil, and JSON for any other value.
func Text(v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case string:
		return v
	}
	return JSON(v)
}

// Equal reports whether two values are the same, apart from the types of their scalars.
func Equal(a, b any) bool {
	switch a := a.(type) {
	case nil:
		return b == nil
	case Map:
		b, ok := b.(Map)
		return ok && maps.EqualFunc(a, b, Equal)
	case []any:
		b, ok := b.([]any)
		return ok && slices.EqualFunc(a, b, Equal)
	}
	return b != nil && Text(a) == Text(b)
}

// Without returns the items of a list that another list lacks.
func Without(list, other []any) []any {
	key := func(v any) string { return JSON(texts(v)) }
	has := map[string]bool{}
	for _, item := range other {
		has[key(item)] = true
	}
	return slices.DeleteFunc(slices.Clone(list), func(item any) bool { return has[key(item)] })
}

// texts returns a copy of a value in which all scalars are strings.
func texts(v any) any {
	switch v := v.(type) {
	case Map:
		out := Map{}
		for name, member := range v {
			out[name] = texts(member)
		}
		return out
	case []any:
		return Each(v, texts)
	}
	return Text(v)
}

// Each converts the items of a list. It leaves out nil results.
func Each[T any](items []T, convert func(T) any) []any {
	out := make([]any, 0, len(items))
	for _, item := range items {
		if v := convert(item); v != nil {
			out = append(out, v)
		}
	}
	return out
}

// Get returns the value at a path such as "Subnets.0.SubnetId", or nil. A step "*" collects the rest of the path from all
// items of a list. The empty path is m itself.
func (m Map) Get(path string) any { return get(m, path) }

func get(v any, path string) any {
	if path == "" {
		return v
	}
	step, rest, _ := strings.Cut(path, ".")
	switch v := v.(type) {
	case Map:
		return get(v[step], rest)
	case []any:
		if step == "*" {
			return Each(v, func(item any) any { return get(item, rest) })
		}
		if i, err := strconv.Atoi(step); err == nil && i >= 0 && i < len(v) {
			return get(v[i], rest)
		}
	}
	return nil
}

// Set stores a value at a path of objects, and creates the objects that are missing. It does nothing for nil.
func (m Map) Set(path string, v any) {
	switch step, rest, deeper := strings.Cut(path, "."); {
	case v == nil:
	case deeper:
		inner := m.Map(step)
		inner.Set(rest, v)
		m[step] = inner
	default:
		m[step] = v
	}
}

// Move moves a member to a path, if it exists.
func (m Map) Move(member, path string) {
	v := m[member]
	delete(m, member)
	m.Set(path, v)
}

// Has reports whether there is a value at a path.
func (m Map) Has(path string) bool { return m.Get(path) != nil }

// Text returns the Text of the value at a path.
func (m Map) Text(path string) string { return Text(m.Get(path)) }

// Bool reports whether the value at a path is true. It is for responses, and for properties that were checked against their
// schema. Use Flag for any other value that a user wrote.
func (m Map) Bool(path string) bool {
	on, _ := m.Flag(path)
	return on
}

// Flag returns the boolean at a path, which may also be a word such as yes. A missing or empty value is false, and any
// other value is an error.
func (m Map) Flag(path string) (bool, error) {
	text := m.Text(path)
	on, ok := userdoc.ParseBool(text)
	if !ok && text != "" {
		return false, fmt.Errorf("%s must be true or false", path)
	}
	return on, nil
}

// Int returns the integer at a path, which may be written as 2.0, or otherwise if there is none.
func (m Map) Int(path string, otherwise int) int {
	whole, fraction, _ := strings.Cut(m.Text(path), ".")
	n, err := strconv.Atoi(whole)
	if err != nil || strings.Trim(fraction, "0") != "" {
		return otherwise
	}
	return n
}

// Map returns the object at a path, or a new, empty one.
func (m Map) Map(path string) Map {
	if inner, ok := m.Get(path).(Map); ok && inner != nil {
		return inner
	}
	return Map{}
}

// List returns the list at a path, or nil.
func (m Map) List(path string) []any {
	list, _ := m.Get(path).([]any)
	return list
}

// Maps returns the objects in the list at a path.
func (m Map) Maps(path string) (out []Map) {
	for _, item := range m.List(path) {
		if inner, ok := item.(Map); ok {
			out = append(out, inner)
		}
	}
	return out
}

// Texts returns the Text of each item of the list at a path.
func (m Map) Texts(path string) (out []string) {
	for _, item := range m.List(path) {
		out = append(out, Text(item))
	}
	return out
}

// Clone returns a deep copy, which is never nil.
func (m Map) Clone() Map { return Walk(m, nil).(Map) }

// Pick returns a deep copy of some members.
func (m Map) Pick(names ...string) Map {
	out := Map{}
	for _, name := range names {
		out[name] = m[name]
	}
	return out.Clone()
}

// With returns a deep copy that also has the members of another object. Those win, unless they are nil.
func (m Map) With(other Map) Map {
	out := m.Clone()
	maps.Copy(out, other.Clone())
	return out
}

// Names returns the names of the members in order.
func (m Map) Names() []string { return slices.Sorted(maps.Keys(m)) }

// Changed returns the names of the members that differ between two objects, in order.
func Changed(a, b Map) []string {
	names := append(a.Names(), b.Names()...)
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return Equal(a[name], b[name]) })
}
