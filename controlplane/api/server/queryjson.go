package server

import (
	"encoding/json"
	"encoding/xml"
	"reflect"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
)

// wantsJSON reports whether the client asks STS or IAM for JSON instead of XML, as Kubernetes' aws-iam-authenticator does.
// CloudFormation's helper scripts ask with a parameter, which also counts if the request is refused before it is parsed.
func (c *exchange) wantsJSON() bool {
	if c.service.Name == cloudFormation {
		return c.askedForJSON || c.r.URL.Query().Get("ContentType") == "JSON"
	}
	return (c.service == wire.STS || c.service.Name == "iam") && strings.HasPrefix(c.r.Header.Get("Accept"), "application/json")
}

// outputType returns the generated structure of the response, or nil if the request was refused before its action was found.
func (c *exchange) outputType() reflect.Type {
	if c.action == nil {
		return nil
	}
	return c.action.OutputType
}

// element is an XML element of an AWS Query response.
type element struct {
	XMLName  xml.Name
	Text     string    `xml:",chardata"`
	Children []element `xml:",any"`
}

// queryJSON rewrites an AWS Query response or error as JSON. It starts from the XML, because the leader may have encoded
// the response. result is the generated structure, which tells lists, numbers and times from text.
func queryJSON(response []byte, result reflect.Type) ([]byte, error) {
	var root element
	if err := xml.Unmarshal(response, &root); err != nil {
		return nil, err
	}
	if root.XMLName.Local == "ErrorResponse" {
		return json.Marshal(root.untyped())
	}
	members := map[string]any{}
	for _, child := range root.Children {
		if name := child.XMLName.Local; strings.HasSuffix(name, "Result") {
			members[name] = child.as(result)
		} else {
			members[name] = child.untyped()
		}
	}
	return json.Marshal(map[string]any{root.XMLName.Local: members})
}

// untyped returns the JSON value of an element that has only structures and text.
func (e element) untyped() any {
	if len(e.Children) == 0 {
		return e.Text
	}
	members := map[string]any{}
	for _, child := range e.Children {
		members[child.XMLName.Local] = child.untyped()
	}
	return members
}

// as returns the JSON value of an element that encodes a value of type t.
func (e element) as(t reflect.Type) any {
	switch t {
	case reflect.TypeFor[[]byte]():
		return e.Text // base64 in both formats
	case reflect.TypeFor[time.Time]():
		if at, err := time.Parse(time.RFC3339, e.Text); err == nil {
			return at.Unix()
		}
		return e.Text
	}
	switch t.Kind() {
	case reflect.Pointer:
		return e.as(t.Elem())
	case reflect.Bool:
		return e.Text == "true"
	case reflect.Int64:
		return json.Number(e.Text)
	case reflect.Slice:
		items := []any{}
		for _, item := range e.Children {
			items = append(items, item.as(t.Elem()))
		}
		return items
	case reflect.Map:
		entries := map[string]any{}
		for _, entry := range e.Children {
			entries[entry.Children[0].Text] = entry.Children[1].as(t.Elem())
		}
		return entries
	case reflect.Struct:
		members := map[string]any{}
		for _, child := range e.Children {
			name := child.XMLName.Local
			if field, ok := t.FieldByName(name); ok {
				members[name] = child.as(field.Type)
			} else { // a newer leader wrote the member
				members[name] = child.untyped()
			}
		}
		return members
	}
	return e.Text
}
