package protocol

import (
	"bytes"
	"net/http"
	"net/url"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/document"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Route is how REST calls an action.
type Route struct {
	Action, Method string
	Path           string // with members in braces: /snapshots/{snapshotId}/blocks
	Status         int    // of the answer
	Payload        string // the member that is the whole body; empty: the body is a document of members
	Root           string // the root element of a body in XML
	Headers        []string

	// Selectors are the query parameters that choose the route in S3. One of them, x-amz-copy-source, is a header.
	Selectors []string
	// AnswerRoot is the root element of S3's response. Without it, the response's members are the whole body.
	AnswerRoot string
}

// match returns the members that a path has, if it is the route's. Clients differ in whether they end a path with a slash.
func (r *Route) match(path string) (url.Values, bool) {
	want, have := strings.Split(strings.TrimSuffix(r.Path, "/"), "/"), strings.Split(strings.TrimSuffix(path, "/"), "/")
	if len(want) != len(have) {
		return nil, false
	}
	members := url.Values{}
	for i, part := range want {
		name, ok := strings.CutPrefix(part, "{")
		if !ok && part != have[i] {
			return nil, false
		}
		if ok {
			value, err := url.PathUnescape(have[i])
			if err != nil || value == "" {
				return nil, false
			}
			members.Set(strings.TrimSuffix(name, "}"), value)
		}
	}
	return members, true
}

// route finds the route of a request. The matching route with the fewest path parameters wins.
func (s *Service) route(r *http.Request) (best *Route, members url.Values) {
	if s.Name == S3 {
		members = url.Values{}
		if bucket, _ := SplitS3Path(r.URL.Path); bucket != "" {
			members.Set("Bucket", bucket)
		}
		return s.S3Route(r), members
	}
	for i := range s.Routes {
		route := &s.Routes[i]
		if route.Method != r.Method {
			continue
		}
		if found, ok := route.match(r.URL.EscapedPath()); ok && (best == nil || len(found) < len(members)) {
			best, members = route, found
		}
	}
	return best, members
}

// readREST reads a call whose members are in the path, the query string, headers and the body.
func (s *Service) readREST(p Protocol, r *http.Request, body []byte) (*Request, error) {
	form, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return nil, apierr.New("MalformedQueryString", "The query string contains a syntax error.")
	}
	out := &Request{Protocol: p, Form: form, Document: body, Stale: form.Get("consistency") == "stale"}
	form.Del("consistency")
	for name := range form {
		if strings.HasPrefix(name, "X-Amz-") {
			delete(form, name) // the signature's
		}
	}
	route, members := s.route(r)
	if route == nil {
		return out, nil // an action that AWS lacks
	}
	if s.Name == S3 {
		form.Del("x-id") // SDKs repeat the operation's name
	}
	for _, name := range route.Selectors {
		form.Del(name)
	}
	for _, name := range route.Headers {
		if values := r.Header.Values(name); len(values) > 0 {
			members[name] = values
		}
	}
	for name, values := range members {
		form[name] = append(form[name], values...)
	}
	out.Action, out.Payload, out.Root = route.Action, route.Payload, route.Root
	return out, nil
}

// tree puts the members of the path, the query string and headers beside those of the body.
func (r *Request) tree() (*query.Node, error) {
	if r.Payload != "" && r.Protocol != RESTXML {
		return query.FromParts(nil, r.Form, r.Payload, r.Document)
	}
	var root *query.Node
	var err error
	if r.Payload != "" {
		root, err = query.ParsePayload(r.Document, r.Payload, r.Root != "")
	} else if r.Protocol == RESTXML {
		root, err = query.ParseXML(r.Document, r.Root)
	} else {
		root, err = query.ParseJSON(r.Document)
	}
	if err != nil {
		return nil, err
	}
	return query.FromParts(root, r.Form, "", nil)
}

// appendREST appends a response's headers, one per line, then an empty line and the body. Servers pass responses to
// each other in this form.
func appendREST(b []byte, out Output) []byte {
	b = appendHead(b, out)
	if v, ok := out.(document.Payloaded); ok {
		return append(b, v.Payload()...)
	}
	return append(b, document.JSON(nil, out.(document.Appender))...)
}

func appendHead(b []byte, out Output) []byte {
	if v, ok := out.(document.Headed); ok {
		v.EachHeader(func(name, value string) {
			b = append(b, name+": "+strings.Map(printable, value)+"\n"...)
		})
	}
	return append(b, '\n')
}

// printable drops the characters that a header cannot contain.
func printable(r rune) rune {
	if r < ' ' || r == 0x7f {
		return -1
	}
	return r
}

// Open sets the headers of an answer that AppendAnswer made, and returns its status and its body.
func (s *Service) Open(p Protocol, action string, h http.Header, answer []byte) (status int, body []byte) {
	s.SetHead(p, h, nil)
	if !p.IsREST() {
		return http.StatusOK, answer
	}
	for {
		line, rest, _ := bytes.Cut(answer, []byte("\n"))
		answer = rest
		name, value, ok := strings.Cut(string(line), ": ")
		if !ok {
			break
		}
		h.Set(name, value)
	}
	for _, r := range s.Routes {
		if r.Action == action {
			return r.Status, answer
		}
	}
	return http.StatusOK, answer
}
