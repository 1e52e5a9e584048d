package protocol

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Request is a call in its protocol's form, before it is decoded into the action's type. Servers forward it to each
// other.
type Request struct {
	Protocol Protocol
	Action   string
	Version  string     // of the API that the client asked for; most protocols have none
	Form     url.Values // the action's parameters, in the Query protocols
	Document []byte     // in the others
	Payload  string     // the member that is the whole document, if any
	Root     string     // the root element that the document must have, in REST-XML
	Stale    bool       // the response may come from a stale read

	parsed *query.Node // by Tree
	err    error
}

// Read splits a request in one of the service's protocols into its parts. It does not decode the parameters.
func (s *Service) Read(p Protocol, r *http.Request, body []byte) (*Request, error) {
	if p.IsREST() {
		return s.readREST(p, r, body)
	}
	if !p.inXML() {
		return s.readDocument(p, r, body), nil
	}
	form, err := parseForm(r, body)
	if err != nil {
		return nil, err
	}
	out := &Request{Protocol: p, Action: form.Get("Action"), Version: form.Get("Version"), Form: form, Stale: form.Get("consistency") == "stale"}
	if out.Version != "" && !versionForm.MatchString(out.Version) {
		return nil, apierr.New("NoSuchVersion", "The requested version does not exist.")
	}
	for _, own := range []string{"Action", "Version"} {
		if len(form[own]) > 1 {
			return nil, apierr.New("MalformedQueryString", "The parameter %s was specified %d times.", own, len(form[own]))
		}
		form.Del(own)
	}
	form.Del("consistency")
	return out, nil
}

// readDocument reads a call whose action is named outside the body: by X-Amz-Target with JSON, and by the path
// /service/TARGET/operation/ACTION with CBOR. An action of another service counts as no action.
func (s *Service) readDocument(p Protocol, r *http.Request, body []byte) *Request {
	action, ok := s.targeted(r.Header.Get(target))
	if p == CBOR {
		var of string
		of, action, ok = strings.Cut(strings.TrimPrefix(r.URL.Path, "/service/"), "/operation/")
		ok = ok && of == s.Target
	}
	if !ok {
		action = ""
	}
	return &Request{Protocol: p, Action: action, Document: body, Stale: r.URL.Query().Get("consistency") == "stale"}
}

// targeted returns the action of a header X-Amz-Target. Some of Amazon's clients leave out what is
// before the last dot of a target: CloudTrail_20131101 of com.amazonaws.cloudtrail.v20131101.
func (s *Service) targeted(header string) (action string, ok bool) {
	at := strings.LastIndexByte(header, '.')
	if at < 0 || s.Target == "" {
		return "", false
	}
	return header[at+1:], header[:at] == s.Target || (at > 0 && strings.HasSuffix(s.Target, "."+header[:at]))
}

// versionForm matches an API version. Every version is accepted, because an action's parameters are the same in all
// versions that clients still send.
var versionForm = regexp.MustCompile(`^20\d\d-\d\d-\d\d$`)

// parseForm merges the parameters of the URL and the body, without those of the
// signature.
func parseForm(r *http.Request, body []byte) (url.Values, error) {
	form, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return nil, apierr.New("MalformedQueryString", "The query string contains a syntax error.")
	}
	for name := range form {
		if strings.HasPrefix(name, "X-Amz-") {
			delete(form, name)
		}
	}
	if len(body) == 0 {
		return form, nil
	}
	kind, _, _ := strings.Cut(r.Header.Get("Content-Type"), ";")
	if kind = strings.TrimSpace(kind); kind != "" && !strings.EqualFold(kind, "application/x-www-form-urlencoded") {
		return nil, apierr.New("MalformedQueryString", "The body must be a form (application/x-www-form-urlencoded), not %q.", apierr.Clip(kind))
	}
	inBody, err := url.ParseQuery(string(body))
	if err != nil {
		return nil, apierr.New("MalformedQueryString", "The request body contains a syntax error.")
	}
	for name, values := range inBody {
		form[name] = append(form[name], values...)
	}
	return form, nil
}

// Size returns about how many bytes the request's parameters have.
func (r *Request) Size() int {
	size := len(r.Document)
	for name, values := range r.Form {
		for _, value := range values {
			size += len(name) + len(value) + len("=&")
		}
	}
	return size
}

// ActionOf returns the action that a request names, without parsing its body. It returns "" if the name is written in an
// unusual way.
func (s *Service) ActionOf(p Protocol, r *http.Request, body []byte) string {
	switch {
	case p.IsREST():
		if route, _ := s.route(r); route != nil {
			return route.Action
		}
		return ""
	case !p.inXML():
		return s.readDocument(p, r, nil).Action
	}
	for _, form := range [][]byte{body, []byte(r.URL.RawQuery)} {
		for pair := range bytes.SplitSeq(form, []byte("&")) {
			if name, ok := bytes.CutPrefix(pair, []byte("Action=")); ok {
				return string(name)
			}
		}
	}
	return ""
}

// Tree returns the request's parameters. It parses them once.
func (r *Request) Tree() (*query.Node, error) {
	if r.parsed == nil && r.err == nil {
		r.parsed, r.err = r.parse()
	}
	return r.parsed, r.err
}

func (r *Request) parse() (*query.Node, error) {
	switch r.Protocol {
	case JSON10, JSON11:
		return query.ParseJSON(r.Document)
	case CBOR:
		return query.ParseCBOR(r.Document)
	case RESTJSON, RESTXML:
		return r.tree()
	}
	return query.Parse(r.Form)
}

// Digest returns a hash of the parameters, independent of their order, and without the client token and DryRun. For a
// document it hashes the bytes, because a client encodes the same parameters in the same way.
func (r *Request) Digest() string {
	if r.Protocol > AWSQuery {
		sum := sha256.Sum256(append([]byte{byte(r.Protocol)}, r.Form.Encode()+"\n"+string(r.Document)...))
		return hex.EncodeToString(sum[:])
	}
	names := make([]string, 0, len(r.Form))
	for name := range r.Form {
		if name != "ClientToken" && name != "DryRun" {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	h := sha256.New()
	for _, name := range names {
		_, _ = io.WriteString(h, url.QueryEscape(name)+"="+url.QueryEscape(r.Form.Get(name))+"&")
	}
	return hex.EncodeToString(h.Sum(nil))
}
