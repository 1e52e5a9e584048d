package oversized

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/protocol"
)

// Request is a call that is ready to be signed and sent.
type Request struct {
	Name           string // for people: the action, the member and what it has
	Signs          string // the service in the signature
	Method, Target string
	Header         http.Header
	Body           []byte
}

// Size returns the bytes of the request's target, headers and body.
func (r *Request) Size() int {
	size := len(r.Target) + len(r.Body)
	for _, values := range r.Header {
		size += len(strings.Join(values, ""))
	}
	return size
}

// HTTP returns the request for a server's URL.
func (r *Request) HTTP(server string) (*http.Request, error) {
	out, err := http.NewRequest(r.Method, server+r.Target, bytes.NewReader(r.Body))
	if err == nil {
		out.Header = r.Header.Clone()
	}
	return out, err
}

// Encode writes a request in the service's first protocol.
func (m *Model) Encode(action string, members Members) *Request {
	input := m.Operations[action].Input
	r := &Request{Name: m.Service.Name + ":" + action, Signs: m.Service.Signs, Method: http.MethodPost, Target: "/", Header: http.Header{}}
	switch p := m.Service.Protocols[0]; {
	case p.IsREST():
		m.encodeREST(r, action, members)
	case p <= protocol.AWSQuery:
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		r.Body = m.appendForm([]byte("Action="+action+"&Version="+m.Service.Version), "", input, members)
	default:
		r.Header.Set("Content-Type", "application/x-amz-json-1.1")
		r.Header.Set("X-Amz-Target", m.Service.Target+"."+action)
		r.Body = m.json(input, members)
	}
	return r
}

func (m *Model) scalar(of ref, value any) string {
	if m.Shapes[of.Shape].Type == "blob" {
		return base64.StdEncoding.EncodeToString([]byte(value.(string)))
	}
	return fmt.Sprint(value)
}

func (m *Model) appendForm(b []byte, name string, of ref, value any) []byte {
	s, isEC2 := m.Shapes[of.Shape], m.Service.Protocols[0] == protocol.EC2Query
	switch {
	case s == nil:
	case s.Type == "structure":
		for _, member := range slices.Sorted(maps.Keys(value.(Members))) {
			r := s.Members[member]
			wire := cmp.Or(r.QueryName, r.LocationName, m.Shapes[r.Shape].LocationName, member)
			b = m.appendForm(b, strings.TrimPrefix(name+"."+strings.ToUpper(wire[:1])+wire[1:], "."), r, value.(Members)[member])
		}
	case s.Type == "list":
		if !isEC2 && !s.Flattened {
			name += "." + cmp.Or(s.Member.LocationName, "member")
		}
		for i, v := range value.([]any) {
			b = m.appendForm(b, fmt.Sprint(name, ".", i+1), *s.Member, v)
		}
	case s.Type == "map":
		for i, key := range slices.Sorted(maps.Keys(value.(Members))) {
			entry := fmt.Sprint(name, ".entry.", i+1, ".")
			b = m.appendForm(b, entry+cmp.Or(s.Key.LocationName, "key"), *s.Key, key)
			b = m.appendForm(b, entry+cmp.Or(s.Value.LocationName, "value"), *s.Value, value.(Members)[key])
		}
	default:
		b = append(b, "&"+name+"="+url.QueryEscape(m.scalar(of, value))...)
	}
	return b
}

func (m *Model) json(of ref, value any) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(m.document(of, value)) // all values have an encoding
	return b.Bytes()
}

func (m *Model) document(of ref, value any) any {
	switch s := m.Shapes[of.Shape]; {
	case s == nil:
		return Members{}
	case s.Type == "structure" || s.Type == "map":
		out := Members{}
		for name, v := range value.(Members) {
			if s.Type == "map" {
				out[name] = m.document(*s.Value, v)
			} else {
				out[cmp.Or(s.Members[name].LocationName, name)] = m.document(s.Members[name], v)
			}
		}
		return out
	case s.Type == "list":
		out := []any{}
		for _, v := range value.([]any) {
			out = append(out, m.document(*s.Member, v))
		}
		return out
	case s.Type == "blob":
		return m.scalar(of, value)
	}
	return value
}

func (m *Model) writeXML(b *bytes.Buffer, name string, of ref, value any) {
	s := m.Shapes[of.Shape]
	if s.Type == "list" && (s.Flattened || of.Flattened) {
		for _, v := range value.([]any) {
			m.writeXML(b, name, *s.Member, v)
		}
		return
	}

	b.WriteString("<" + name + ">")
	switch s.Type {
	case "structure":
		for _, member := range slices.Sorted(maps.Keys(value.(Members))) {
			m.writeXML(b, cmp.Or(s.Members[member].LocationName, member), s.Members[member], value.(Members)[member])
		}
	case "list":
		for _, v := range value.([]any) {
			m.writeXML(b, cmp.Or(s.Member.LocationName, "member"), *s.Member, v)
		}
	default:
		_ = xml.EscapeText(b, []byte(m.scalar(of, value))) // a buffer does not fail
	}
	b.WriteString("</" + name + ">")
}

func (m *Model) encodeREST(r *Request, action string, members Members) {
	op := m.Operations[action]
	s := cmp.Or(m.Shapes[op.Input.Shape], new(shape))
	path, selectors, _ := strings.Cut(op.HTTP.RequestURI, "?")
	query, _ := url.ParseQuery(selectors)
	body := maps.Clone(members)
	for name, value := range members {
		of := s.Members[name]
		values, isList := value.([]any)
		if !isList {
			values = []any{value}
		}
		for _, v := range values {
			text := fmt.Sprint(v)
			switch of.Location {
			case "uri":
				path = strings.NewReplacer("{"+of.LocationName+"}", url.PathEscape(text), "{"+of.LocationName+"+}", url.PathEscape(text)).Replace(path)
			case "querystring":
				query.Add(of.LocationName, text)
			case "header":
				r.Header.Add(of.LocationName, strings.Join(strings.Fields(text), " "))
			}
		}
		if of.Location != "" {
			delete(body, name)
		}
	}
	r.Method, r.Target = op.HTTP.Method, path
	if len(query) > 0 {
		r.Target += "?" + query.Encode()
	}

	root, of, value := op.Input.LocationName, op.Input, any(body)
	if s.Payload != "" {
		of, value = s.Members[s.Payload], body[s.Payload]
		root = cmp.Or(of.LocationName, s.Payload)
	}
	switch text, isText := value.(string); {
	case len(body) == 0:
	case isText:
		r.Body = []byte(text)
	case m.Service.Protocols[0] == protocol.RESTJSON:
		r.Body = m.json(of, value)
	default:
		var b bytes.Buffer
		m.writeXML(&b, cmp.Or(root, of.Shape), of, value)
		r.Body = b.Bytes()
	}
}
