// Package protocol implements AWS's protocols over HTTP: how a request names its service and action, where its
// parameters are, and the envelopes of responses and errors. Each service's descriptor lists its protocols, so the
// package needs no list of services.
package protocol

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
)

// Protocol is how a service writes requests and answers.
type Protocol int

// The protocols. Their numbers are sent between servers, so add new protocols at the end.
const (
	EC2Query Protocol = iota
	AWSQuery
	JSON10
	JSON11
	CBOR // Smithy's RPC v2
	RESTJSON
	RESTXML
)

// String is the protocol's name.
func (p Protocol) String() string {
	return [...]string{"EC2 Query", "AWS Query", "JSON 1.0", "JSON 1.1", "RPC v2 CBOR", "REST-JSON", "REST-XML"}[p]
}

// inXML reports whether answers are XML; otherwise they are documents.
func (p Protocol) inXML() bool { return p <= AWSQuery || p == RESTXML }

// IsREST reports whether requests name their action by method and path.
func (p Protocol) IsREST() bool { return p == RESTJSON || p == RESTXML }

// Service describes an AWS service. The generator writes one from each published model.
type Service struct {
	Name      string     // in Mica's own code, metrics and log
	Signs     string     // in a signature's credential scope; several services may share one
	Policy    string     // before the colon of an action in policies
	Protocols []Protocol // that clients may speak; the first one is the model's
	Version   string     // of the API
	Namespace string     // of answers in XML
	Target    string     // before the action's name, in the protocols that have no form
	Global    bool       // the service is global, so clients may sign for AWS's home region

	Classes map[string]string // the JSON and CBOR names of errors that have a different code in the first protocol

	Invalid string // the code for a request that violates the model; empty means EC2's codes

	StoresOnly map[string]string // the actions that only store a value, each with an explanation

	Empty   map[string]*EmptyList // the actions that list things which cannot exist
	Instead string                // a sentence for the refusal of the other actions that Mica lacks

	Sensitive map[string][]string // by action, the members that the model marks as sensitive

	Tagging []Exchange // the actions that are named after tags

	Routes []Route // with REST, how each action is called

	Operations []string          // all that AWS has, sorted
	Minimal    map[string]string // by action, a smallest request that its type takes, a form or JSON
}

// Exchange has the generated types of an action, as nil pointers.
type Exchange struct {
	Action            string
	Request, Response any
}

// Knows reports whether AWS has an action of that name.
func (s *Service) Knows(name string) bool {
	_, ok := slices.BinarySearch(s.Operations, name)
	return ok
}

// Action is an action's name in policies, such as ec2:RunInstances.
func (s *Service) Action(name string) string { return s.Policy + ":" + Permission(s.Name, name) }

// Permission returns an action's name in policies, without the service's prefix.
func Permission(service, action string) string {
	switch {
	case service == S3:
		return cmp.Or(S3Permissions[action], action)
	case service == "sqs":
		return strings.TrimSuffix(action, "Batch")
	case service != "budgets", strings.HasSuffix(action, "Resource"), strings.Contains(action, "BudgetAction"):
		return action
	case strings.HasPrefix(action, "Describe"):
		return "ViewBudget"
	}
	return "ModifyBudget"
}

// Methods are the HTTP methods that the service's requests may have.
func (s *Service) Methods() []string {
	if len(s.Routes) == 0 {
		return []string{http.MethodGet, http.MethodPost}
	}
	var out []string
	for _, r := range s.Routes {
		out = append(out, r.Method)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// Spoken detects a request's protocol from its headers. If they match none of the service's protocols, it returns the
// first.
func (s *Service) Spoken(r *http.Request) Protocol {
	if len(s.Protocols) == 1 {
		return s.Protocols[0]
	}
	shown := AWSQuery
	switch {
	case r.Header.Get(smithyProtocol) != "":
		shown = CBOR
	case r.Header.Get(target) != "":
		shown = JSON11
		if kind, _, _ := strings.Cut(r.Header.Get("Content-Type"), ";"); kind == JSON10.ContentType() {
			shown = JSON10
		}
	}
	return s.Agreed(shown)
}

// Addressed reports whether a request's path or headers name the service, as they do in the protocols without a form.
func (s *Service) Addressed(r *http.Request) bool {
	if route, _ := s.route(r); route != nil && s.Name != S3 { // S3 has a route for every path
		return true
	}
	return s.Target != "" && (s.isTarget(r.Header.Get(target)) || strings.HasPrefix(r.URL.Path, "/service/"+s.Target+"/"))
}

func (s *Service) isTarget(header string) bool { _, ok := s.targeted(header); return ok }

// These headers identify a request's protocol and action.
const (
	target         = "X-Amz-Target"
	smithyProtocol = "Smithy-Protocol"
	rpcV2          = "rpc-v2-cbor"
)

// Agreed returns p if the service supports it, and otherwise the service's first protocol. Older servers do not send
// the protocol of a forwarded call.
func (s *Service) Agreed(p Protocol) Protocol {
	if slices.Contains(s.Protocols, p) {
		return p
	}
	return s.Protocols[0]
}

// Choose selects a request's service among those with the same signing name, by API version. A request without a
// version goes to the first service that has its action.
func Choose(of []*Service, r *Request) *Service {
	for _, same := range []func(*Service) bool{
		func(s *Service) bool { return s.Version == r.Version },
		func(s *Service) bool { return s.Knows(r.Action) },
	} {
		if i := slices.IndexFunc(of, same); i >= 0 {
			return of[i]
		}
	}
	return of[0]
}
