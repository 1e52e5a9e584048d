package userdoc

import (
	"encoding/json"
	"math"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var jsonNumber = regexp.MustCompile(`^-?(0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?$`)

// Value converts a tree to the values of encoding/json, with numbers as json.Number.
func Value(n *Node) any {
	switch {
	case IsNull(n):
		return nil
	case n.Kind == Mapping:
		members := make(map[string]any, len(n.Content)/2)
		for entry := range slices.Chunk(n.Content, 2) {
			members[entry[0].Value] = Value(entry[1])
		}
		return members
	case n.Kind == Sequence:
		items := make([]any, len(n.Content))
		for i, item := range n.Content {
			items[i] = Value(item)
		}
		return items
	}
	return scalarValue(n)
}

func scalarValue(n *Node) any {
	switch n.Tag {
	case "!!bool":
		if value, ok := ParseBool(n.Value); ok {
			return value
		}
	case "!!int", "!!float":
		if jsonNumber.MatchString(n.Value) {
			return json.Number(n.Value)
		}
		if number, ok := Number(n); ok { // such as 1_000
			return json.Number(strconv.FormatFloat(number, 'f', -1, 64))
		}
	}
	return String(n)
}

// String returns a scalar as it was written, or "" for null.
func String(n *Node) string {
	var decoded string
	switch {
	case IsNull(n):
		return ""
	case n.Tag == "!!binary" && n.Decode(&decoded) == nil:
		return decoded
	}
	return n.Value
}

// Number returns the value of a finite number, which may be in quotes.
func Number(n *Node) (number float64, ok bool) {
	var err error
	switch {
	case n.Kind != Scalar:
		return 0, false
	case n.Tag == "!!int" || n.Tag == "!!float":
		err = n.Decode(&number)
	default:
		number, err = strconv.ParseFloat(strings.TrimSpace(n.Value), 64)
	}
	return number, err == nil && !math.IsNaN(number) && !math.IsInf(number, 0)
}

// Decode stores a tree in a Go value. Fields have the names that encoding/json gives them, and an unknown field is an error.
//
// The field decides the type of a scalar: "4" and 4.0 are integers, yes is a boolean, and 1.10 is a string. A field of the
// type *Node receives its part of the tree.
func Decode(n *Node, into any) error {
	return decode(n, reflect.ValueOf(into).Elem(), "the document")
}

// decode stores a value. name is its key, for messages.
func decode(n *Node, into reflect.Value, name string) error {
	if IsNull(n) {
		return nil
	}
	switch target := into.Addr().Interface().(type) {
	case **Node:
		*target = n
		return nil
	case json.Unmarshaler:
		text, err := json.Marshal(Value(n))
		if err == nil {
			err = target.UnmarshalJSON(text)
		}
		if err != nil {
			return ErrorAt(n, "%s: %v", name, err)
		}
		return nil
	}

	switch into.Kind() {
	case reflect.Interface:
		into.Set(reflect.ValueOf(Value(n)))
		return nil
	case reflect.Pointer:
		if into.IsNil() {
			into.Set(reflect.New(into.Type().Elem()))
		}
		return decode(n, into.Elem(), name)
	case reflect.Struct, reflect.Map:
		return decodeMapping(n, into, name)
	case reflect.Slice:
		return decodeSequence(n, into, name)
	}
	return decodeScalar(n, into, name)
}

func decodeMapping(n *Node, into reflect.Value, name string) error {
	if n.Kind != Mapping {
		return ErrorAt(n, "%s must be a mapping of names to values", name)
	}
	if into.Kind() == reflect.Map && into.IsNil() {
		into.Set(reflect.MakeMap(into.Type()))
	}

	for entry := range slices.Chunk(n.Content, 2) {
		key, value := entry[0], entry[1]
		quoted := strconv.Quote(key.Value[:min(len(key.Value), 100)])

		if into.Kind() == reflect.Map {
			member := reflect.New(into.Type().Elem()).Elem()
			if err := decode(value, member, quoted); err != nil {
				return err
			}
			into.SetMapIndex(reflect.ValueOf(key.Value), member)
			continue
		}

		field, known := fieldOf(into, key.Value)
		if !known {
			return ErrorAt(key, "Mica does not support the field %s", quoted)
		}
		if err := decode(value, field, quoted); err != nil {
			return err
		}
	}
	return nil
}

func fieldOf(object reflect.Value, key string) (reflect.Value, bool) {
	for _, f := range reflect.VisibleFields(object.Type()) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "" {
			name = f.Name
		}
		if f.IsExported() && !f.Anonymous && name != "-" && strings.EqualFold(name, key) {
			return object.FieldByIndex(f.Index), true
		}
	}
	return reflect.Value{}, false
}

func decodeSequence(n *Node, into reflect.Value, name string) error {
	if n.Kind != Sequence {
		return ErrorAt(n, "%s must be a list", name)
	}

	into.Set(reflect.MakeSlice(into.Type(), len(n.Content), len(n.Content)))
	for i, item := range n.Content {
		if err := decode(item, into.Index(i), "an item of "+name); err != nil {
			return err
		}
	}
	return nil
}

func decodeScalar(n *Node, into reflect.Value, name string) error {
	if n.Kind != Scalar {
		return ErrorAt(n, "%s must be a single value, not a list or a mapping", name)
	}

	switch into.Kind() {
	case reflect.String:
		into.SetString(String(n))
		return nil
	case reflect.Bool:
		value, ok := ParseBool(n.Value)
		if !ok {
			return ErrorAt(n, "%s must be true or false", name)
		}
		into.SetBool(value)
		return nil
	}

	number, ok := Number(n)
	switch {
	case !ok:
		return ErrorAt(n, "%s must be a number without a unit", name)
	case into.CanFloat():
		into.SetFloat(number)
	case number != math.Trunc(number):
		return ErrorAt(n, "%s must be a whole number", name)
	case math.Abs(number) > 1<<53 || into.OverflowInt(int64(number)):
		return ErrorAt(n, "%s is too large", name)
	default:
		into.SetInt(int64(number))
	}
	return nil
}
