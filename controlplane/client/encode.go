package client

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"iter"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/protocol"
)

// A member is a field of a generated structure, with its tag "wire".
type member struct {
	name    string
	options []string
	value   reflect.Value
}

// members yields the fields of a structure.
func members(v reflect.Value) iter.Seq[member] {
	return func(yield func(member) bool) {
		for f, value := range v.Fields() {
			tag := strings.Split(cmp.Or(f.Tag.Get("wire"), f.Name), ",")
			if !yield(member{tag[0], tag[1:], value}) {
				return
			}
		}
	}
}

// location returns where a REST message has the member, or "" for the body.
func (m member) location() string { return strings.Join(m.options, "") }

// Encode returns the unsigned request of an action, and its body, in the service's first protocol.
func Encode(service *protocol.Service, action string, in any) (*http.Request, []byte, error) {
	r := &http.Request{Method: http.MethodPost, URL: &url.URL{Path: "/"}, Header: http.Header{}}
	v := reflect.ValueOf(in).Elem()

	switch p := service.Protocols[0]; p {
	case protocol.EC2Query, protocol.AWSQuery:
		form := url.Values{"Action": {action}, "Version": {service.Version}}
		addToForm(form, member{value: v}, p)
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		return r, []byte(form.Encode()), nil
	case protocol.RESTJSON:
		return encodeREST(r, routeOf(service, action), v)
	case protocol.JSON10, protocol.JSON11:
		r.Header.Set("Content-Type", p.ContentType())
		r.Header.Set("X-Amz-Target", service.Target+"."+action)
		body, err := json.Marshal(document(v))
		return r, body, err
	default:
		return nil, nil, fmt.Errorf("the client does not speak %v", p)
	}
}

func routeOf(service *protocol.Service, action string) protocol.Route {
	return service.Routes[slices.IndexFunc(service.Routes, func(r protocol.Route) bool { return r.Action == action })]
}

// scalar returns the text of a value that is not a structure, a list or a map.
func scalar(v reflect.Value) (text string, ok bool) {
	switch x := reflect.Indirect(v).Interface().(type) {
	case time.Time:
		return x.UTC().Format(time.RFC3339Nano), true
	case []byte:
		return base64.StdEncoding.EncodeToString(x), true
	case float64:
		return strconv.FormatFloat(x, 'f', -1, 64), true
	case string, int64, bool:
		return fmt.Sprint(x), true
	}
	return "", false
}

// addToForm adds a value under its full name, which includes the names of its parents.
func addToForm(form url.Values, m member, p protocol.Protocol) {
	if text, ok := scalar(m.value); ok {
		form.Set(m.name, text)
		return
	}

	add := func(v reflect.Value, path ...any) {
		addToForm(form, member{name: m.name + fmt.Sprint(path...), value: v}, p)
	}
	switch v := reflect.Indirect(m.value); v.Kind() {
	case reflect.Struct:
		for inner := range members(v) {
			inner.name = strings.TrimPrefix(m.name+"."+inner.name, ".")
			if !inner.value.IsNil() {
				addToForm(form, inner, p)
			}
		}
	case reflect.Slice:
		if v.Len() == 0 && p == protocol.AWSQuery { // EC2 Query cannot express an empty list
			form.Set(strings.TrimSuffix(m.name, ".member"), "")
		}
		for n := range v.Len() {
			add(v.Index(n), ".", n+1)
		}
	case reflect.Map:
		for n, key := range v.MapKeys() {
			add(key, ".", n+1, ".", m.options[0])
			add(v.MapIndex(key), ".", n+1, ".", m.options[1])
		}
	}
}

// document returns a value as encoding/json must write it.
func document(v reflect.Value) any {
	if v.Kind() == reflect.Pointer && v.IsNil() { // a null in a list or a map
		return nil
	}
	if _, ok := scalar(v); ok {
		return v.Interface()
	}

	object := map[string]any{}
	switch v = reflect.Indirect(v); v.Kind() {
	case reflect.Slice:
		list := []any{}
		for _, item := range v.Seq2() {
			list = append(list, document(item))
		}
		return list
	case reflect.Map:
		for key, value := range v.Seq2() {
			object[key.String()] = document(value)
		}
	default:
		for m := range members(v) {
			if !m.value.IsNil() && m.location() == "" {
				object[m.name] = document(m.value)
			}
		}
	}
	return object
}

func encodeREST(r *http.Request, route protocol.Route, v reflect.Value) (_ *http.Request, body []byte, err error) {
	path, query := route.Path, url.Values{}
	for m := range members(v) {
		if m.value.IsNil() {
			continue
		}

		if m.name == route.Payload {
			body = m.value.Bytes()
			continue
		}
		switch text, isScalar := scalar(m.value); {
		case m.location() == "uri":
			path = strings.Replace(path, "{"+m.name+"}", url.PathEscape(text), 1)
		case m.location() == "header":
			r.Header.Set(m.name, text)
		case m.location() == "querystring" && isScalar:
			query.Set(m.name, text)
		case m.location() == "querystring":
			query[m.name] = m.value.Interface().([]string)
		}
	}

	if r.URL, err = url.Parse(path); err != nil {
		return nil, nil, err
	}
	r.Method, r.URL.RawQuery = route.Method, query.Encode()
	if route.Payload == "" && r.Method != http.MethodGet && r.Method != http.MethodDelete {
		r.Header.Set("Content-Type", "application/json")
		body, err = json.Marshal(document(v))
	}
	return r, body, err
}
