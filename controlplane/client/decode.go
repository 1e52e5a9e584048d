package client

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"math"
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/protocol"
)

// errResponse marks a successful response that cannot be read.
var errResponse = errors.New("the response is not that of Mica's API")

// Decode reads the response of an action into its generated structure. It skips the members that a later release adds.
func Decode(service *protocol.Service, action string, header http.Header, body []byte, out any) (err error) {
	v := reflect.ValueOf(out).Elem()

	if p := service.Protocols[0]; p == protocol.EC2Query || p == protocol.AWSQuery {
		var root element
		if err = xml.Unmarshal(body, &root); err == nil {
			err = cmp.Or(root.child(action+"Result"), &root).fill(v)
		}
	} else {
		err = decodeDocument(header, body, v)
	}

	if err != nil {
		return fmt.Errorf("%w: %w", errResponse, err)
	}
	return nil
}

func decodeDocument(header http.Header, body []byte, v reflect.Value) (err error) {
	for m := range members(v) {
		if values := header.Values(m.name); m.location() == "header" && len(values) > 0 {
			err = errors.Join(err, setScalar(m.value, values[0]))
		}
	}

	// A payload is the whole body, and is the only blob of its response.
	if _, ok := v.Addr().Interface().(interface{ Payload() []byte }); ok {
		for m := range members(v) {
			if m.value.Type() == reflect.TypeFor[[]byte]() {
				m.value.SetBytes(body)
			}
		}
		return err
	}
	if len(body) == 0 {
		return err
	}

	var tree any
	d := json.NewDecoder(bytes.NewReader(body))
	d.UseNumber()
	return cmp.Or(err, d.Decode(&tree), fill(v, tree))
}

// allocate returns what v points to, which it creates. It returns any other v as it is.
func allocate(v reflect.Value) reflect.Value {
	if v.Kind() != reflect.Pointer {
		return v
	}
	v.Set(reflect.New(v.Type().Elem()))
	return v.Elem()
}

func isScalar(v reflect.Value) bool {
	_, ok := scalar(v)
	return ok
}

// setScalar reads a text into a value that is not a structure, a list or a map.
func setScalar(v reflect.Value, text string) (err error) {
	switch x := allocate(v).Addr().Interface().(type) {
	case *string:
		*x = text
	case *[]byte:
		*x, err = base64.StdEncoding.DecodeString(text)
	case *time.Time:
		if seconds, notNumber := strconv.ParseFloat(text, 64); notNumber == nil {
			*x = time.UnixMilli(int64(math.Round(seconds * 1000))).UTC()
		} else {
			*x, err = time.Parse(time.RFC3339Nano, text)
		}
	default:
		_, err = fmt.Sscan(text, x)
	}
	return err
}

// fill reads a value of JSON.
func fill(v reflect.Value, from any) (err error) {
	if from == nil {
		return nil
	}
	if v = allocate(v); isScalar(v) {
		return setScalar(v, fmt.Sprint(from))
	}

	list, _ := from.([]any)
	object, _ := from.(map[string]any)
	switch v.Kind() {
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), len(list), len(list)))
		for n, item := range list {
			err = cmp.Or(err, fill(v.Index(n), item))
		}
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for key, item := range object {
			value := reflect.New(v.Type().Elem()).Elem()
			err = cmp.Or(err, fill(value, item))
			v.SetMapIndex(reflect.ValueOf(key), value)
		}
	default:
		for m := range members(v) {
			err = cmp.Or(err, fill(m.value, object[m.name]))
		}
	}
	return err
}

// element is an element of XML.
type element struct {
	XMLName  xml.Name
	Text     string     `xml:",chardata"`
	Children []*element `xml:",any"`
}

// child returns the first child with a name, or nil.
func (e *element) child(name string) *element {
	if n := slices.IndexFunc(e.Children, func(c *element) bool { return c.XMLName.Local == name }); n >= 0 {
		return e.Children[n]
	}
	return nil
}

// gather returns an element around all children with a name, or nil. A flattened list or map lacks that element.
func (e *element) gather(name string) *element {
	if e.child(name) == nil {
		return nil
	}
	return &element{Children: slices.DeleteFunc(slices.Clone(e.Children), func(c *element) bool { return c.XMLName.Local != name })}
}

// fill reads the element. Unlike encoding/xml, it reads maps and blobs, and tells an empty list from an absent one.
func (e *element) fill(v reflect.Value) (err error) {
	if e == nil {
		return nil
	}
	if v = allocate(v); isScalar(v) {
		return setScalar(v, e.Text)
	}

	switch v.Kind() {
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), len(e.Children), len(e.Children)))
		for n, item := range e.Children {
			err = cmp.Or(err, item.fill(v.Index(n)))
		}
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for _, entry := range e.Children {
			value := reflect.New(v.Type().Elem()).Elem()
			if len(entry.Children) == 2 { // a key and a value
				err = cmp.Or(err, entry.Children[1].fill(value))
				v.SetMapIndex(reflect.ValueOf(entry.Children[0].Text), value)
			}
		}
	default:
		for f, value := range v.Fields() {
			name, _, _ := strings.Cut(f.Tag.Get("xml"), ">")
			if f.Tag.Get("flattened") != "" {
				err = cmp.Or(err, e.gather(name).fill(value))
			} else {
				err = cmp.Or(err, e.child(name).fill(value))
			}
		}
	}
	return err
}
