package trail

import (
	"cmp"
	"encoding/json"
	"reflect"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/protocol"
)

// RequestOf returns a decoded request in the form in which a client would have sent it. conceal is applied to each text, and
// may be nil.
func RequestOf(in any, conceal func(string) string) *protocol.Request {
	if conceal == nil {
		conceal = func(text string) string { return text }
	}
	document, _ := json.Marshal(members(reflect.ValueOf(in), conceal)) // members returns only what JSON can hold
	return &protocol.Request{Protocol: protocol.JSON11, Document: document}
}

// members converts a part of a generated request. Members get their names on the wire, by which sensitive ones are known.
func members(v reflect.Value, conceal func(string) string) any {
	if !v.IsValid() {
		return nil
	}
	switch value := v.Interface().(type) {
	case time.Time:
		return value.UTC().Format(timeForm)
	case []byte:
		return len(value)
	}

	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		return members(v.Elem(), conceal)
	case reflect.String:
		return conceal(v.String())
	case reflect.Slice:
		items := make([]any, v.Len())
		for i := range items {
			items[i] = members(v.Index(i), conceal)
		}
		return items
	case reflect.Map:
		entries := map[string]any{}
		for key, value := range v.Seq2() {
			entries[conceal(key.String())] = members(value, conceal)
		}
		return entries
	case reflect.Struct:
		return fields(v, conceal)
	}
	return v.Interface()
}

func fields(v reflect.Value, conceal func(string) string) map[string]any {
	out := map[string]any{}
	for i := range v.NumField() {
		if v.Field(i).IsZero() {
			continue
		}
		if field := v.Type().Field(i); field.IsExported() {
			tag := field.Tag.Get("wire") + ","
			name := cmp.Or(tag[:strings.IndexAny(tag, ".,")], field.Name)
			out[name] = members(v.Field(i), conceal)
		}
	}
	return out
}
