package conformance

import (
	"encoding/base64"
	"encoding/json"
	"encoding/xml"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// request has the parameters of a call, as a form or as a JSON document depending on the service's protocol.
type request struct {
	form url.Values
	doc  map[string]any
}

// smallest is the smallest request that an action's type takes.
func smallest(a *wire.Action[*action.Call]) request {
	if speaksForms(a.Of) {
		return request{form: minimal(a)}
	}
	return document(a.Of.Minimal[a.Name])
}

// speaksForms reports whether a service's first protocol is form-encoded.
func speaksForms(s *wire.Service) bool { return s.Protocols[0] <= protocol.AWSQuery }

// written reads a request that a test has as text: a form, or JSON.
func written(of *wire.Service, text string) request {
	if !speaksForms(of) {
		return document(text)
	}
	form, err := url.ParseQuery(text)
	if err != nil {
		panic(err)
	}
	return request{form: form}
}

func document(text string) request {
	q := request{doc: map[string]any{}}
	if err := json.Unmarshal([]byte(text), &q.doc); err != nil {
		panic(err) // generated, or written in a test
	}
	return q
}

// tops returns the top-level parameter names.
func (q request) tops() []string {
	names := map[string]bool{}
	for name := range q.form {
		top, _, _ := strings.Cut(name, ".")
		names[top] = true
	}
	for name := range q.doc {
		names[name] = true
	}
	return slices.Sorted(maps.Keys(names))
}

// without returns the request without a parameter and its nested members.
func (q request) without(top string) request {
	out := request{maps.Clone(q.form), maps.Clone(q.doc)}
	delete(out.doc, top)
	maps.DeleteFunc(out.form, func(name string, _ []string) bool { return name == top || strings.HasPrefix(name, top+".") })
	return out
}

// with returns the request with one parameter more.
func (q request) with(name, value string) request {
	out := q.without(name)
	if out.form != nil {
		out.form.Set(name, value)
	} else {
		out.doc[name] = value
	}
	return out
}

// String is the request's body.
func (q request) String() string {
	if q.form != nil {
		return q.form.Encode()
	}
	text, _ := json.Marshal(q.doc) // it came from JSON
	return string(text)
}

// route returns an action's REST route.
func route(a *wire.Action[*action.Call]) protocol.Route {
	return a.Of.Routes[slices.IndexFunc(a.Of.Routes, func(x protocol.Route) bool { return x.Action == a.Name })]
}

// rest encodes the request for a REST protocol. Parameters without a location in the route go into the body. They go
// into the query string instead if the route has no body, or if one member is the whole body.
func (q request) rest(a *wire.Action[*action.Call]) (r *http.Request, body string) {
	way, path, rest, query, head := route(a), []string{}, maps.Clone(q.doc), url.Values{}, http.Header{}
	take := func(name string) string {
		value := rest[name]
		delete(rest, name)
		if text, ok := value.(string); ok {
			return text
		}
		text, _ := json.Marshal(value) // it came from JSON
		return string(text)
	}
	for part := range strings.SplitSeq(way.Path, "/") {
		if name, ok := strings.CutPrefix(part, "{"); ok {
			name = strings.TrimSuffix(name, "}")
			part = "-"
			if rest[name] != nil {
				part = url.PathEscape(take(name))
			}
		}
		path = append(path, part)
	}
	for _, name := range way.Headers {
		if rest[name] != nil {
			head.Set(name, take(name))
		}
	}
	for _, name := range way.Selectors {
		query.Set(name, "")
	}
	switch {
	case way.Payload == "" || rest[way.Payload] == nil:
	case way.Root != "":
		body = string(appendElement(nil, way.Root, rest[way.Payload]))
		delete(rest, way.Payload)
	case a.Of.Name == protocol.S3:
		body = take(way.Payload)
	default:
		raw, _ := base64.StdEncoding.DecodeString(take(way.Payload))
		body = string(raw)
	}
	target := strings.Join(path, "/")
	if way.Payload == "" && !slices.Contains([]string{http.MethodGet, http.MethodHead, http.MethodDelete}, way.Method) {
		body = (request{doc: rest}).String()
		if way.Root != "" {
			body = string(appendElement(nil, way.Root, rest))
		}
	} else if len(rest)+len(query) > 0 {
		for name, value := range maps.Clone(rest) {
			if list, ok := value.([]any); ok {
				for _, rest[name] = range list {
					query.Add(name, take(name))
				}
			} else {
				query.Set(name, take(name))
			}
		}
		target += "?" + query.Encode()
	}
	r = httptest.NewRequest(way.Method, target, strings.NewReader(body))
	r.Header = head
	return r, body
}

// sampled parses a client's sample request for a service with a document protocol.
func sampled(of *wire.Service, sent wiretest.Sample) request {
	if !of.Protocols[0].IsREST() {
		return document(string(sent.Body))
	}
	r := httptest.NewRequest(sent.Method, sent.URL, nil)
	for name, value := range sent.Headers {
		r.Header.Set(name, value)
	}
	in, err := of.Read(of.Protocols[0], r, sent.Body)
	if err != nil {
		panic(err) // it came from the client's own library
	}
	q := request{doc: map[string]any{}}
	if in.Payload != "" && in.Root != "" {
		q.doc[in.Payload] = readElements(sent.Body, in.Root)
	} else if in.Payload != "" {
		q.doc[in.Payload] = base64.StdEncoding.EncodeToString(sent.Body)
	} else if len(sent.Body) > 0 && in.Root != "" {
		q.doc = readElements(sent.Body, in.Root)
	} else if len(sent.Body) > 0 {
		q = document(string(sent.Body))
	}
	for name, values := range in.Form {
		q.doc[name] = values[0]
	}
	return q
}

// says returns a service's equivalent of an EC2 error code.
func says(a *wire.Action[*action.Call], code string) string {
	return a.Of.Refusal(apierr.New(code, "")).Code
}

// ask sends a request, which is signed unless as is nil.
func (b *bench) ask(a *wire.Action[*action.Call], as *auth.Signer, q request) answer {
	b.t.Helper()
	body := q.String()
	r := httptest.NewRequest(http.MethodPost, "/", strings.NewReader(body))
	if a.Of.Protocols[0].IsREST() {
		r, body = q.rest(a)
	} else if q.form != nil {
		r.URL.RawQuery = "Action=" + a.Name + "&Version=" + a.Of.Version
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	} else {
		r.Header.Set("Content-Type", "application/x-amz-json-1.1")
		r.Header.Set("X-Amz-Target", a.Of.Target+"."+a.Name)
	}
	if as != nil {
		if err := as.Sign(r, []byte(body), time.Now()); err != nil {
			b.t.Fatal(err)
		}
	}
	w := httptest.NewRecorder()
	b.server.ServeHTTP(w, r)
	got := answer{status: w.Code, text: w.Body.String(), id: w.Header().Get("x-amzn-RequestId")}
	if got.status == http.StatusOK && a.Name == "GetSnapshotBlock" { // it answers with bytes
		return got
	}
	if got.status/100 == 2 && a.Of.Name == protocol.S3 && route(a).AnswerRoot == "" { // the body is empty or a policy
		return got
	}
	if !strings.Contains(w.Header().Get("Content-Type"), "/xml") {
		var doc struct {
			Type string `json:"__type"`
		}
		if err := json.Unmarshal(w.Body.Bytes(), &doc); err != nil || got.id == "" {
			b.t.Errorf("%s: no JSON, or no request id: %v\n%s", a.Name, err, got.text)
		}
		got.code = doc.Type
		return got
	}
	var doc struct {
		EC2   string `xml:"Errors>Error>Code"`
		Query string `xml:"Error>Code"`
		S3    string `xml:"Code"`
	}
	if err := xml.Unmarshal(w.Body.Bytes(), &doc); err != nil {
		b.t.Errorf("%s: not XML: %v\n%s", a.Name, err, got.text)
	}
	onlyInHeader := a.Of.Protocols[0] == protocol.RESTXML && got.status/100 == 2
	if got.id == "" || (!onlyInHeader && !strings.Contains(got.text, got.id)) {
		b.t.Errorf("%s: the answer lacks the request id %q", a.Name, got.id)
	}
	got.code = doc.EC2 + doc.Query + doc.S3
	return got
}
