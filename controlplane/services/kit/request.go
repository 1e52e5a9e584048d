package kit

import (
	"encoding/json"
	"reflect"

	"github.com/micacloud/mica/controlplane/api/wire"
)

// Members returns the values of a request's top-level text and text list members with the given Go names. It skips
// members that the request lacks or leaves empty. Services use it to find what a request is about, because most of
// their actions name the resource in the same few members.
func Members(in wire.Input, names ...string) (values []string) {
	request := reflect.ValueOf(in).Elem()
	for _, name := range names {
		if f := request.FieldByName(name); f.IsValid() {
			switch v := f.Interface().(type) {
			case *string:
				if v != nil && *v != "" {
					values = append(values, *v)
				}
			case []string:
				values = append(values, v...)
			}
		}
	}
	return values
}

// Member returns the first of Members, or "".
func Member(in wire.Input, names ...string) string {
	if values := Members(in, names...); len(values) > 0 {
		return values[0]
	}
	return ""
}

// Map converts rows for an answer. The result is never nil, so the answer has an empty list instead of no list.
func Map[R, T any](rows []R, convert func(R) T) []T {
	out := make([]T, len(rows))
	for i, row := range rows {
		out[i] = convert(row)
	}
	return out
}

// Alike copies a value of an API into another type that has members of the same names. Members of other types stay empty.
func Alike[T any](from any) *T { return Unpack[T](Pack(from)) }

// Pack returns the JSON of a value that always has an encoding, such as a part of a request.
func Pack(v any) string {
	text, _ := json.Marshal(v)
	return string(text)
}

// Unpack reads what Pack has returned. The result is empty for an empty text.
func Unpack[T any](text string) *T {
	out := new(T)
	_ = json.Unmarshal([]byte(text), out) // this program wrote it
	return out
}
