package wire

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Spec describes an action.
type Spec struct {
	Service string // "ec2" if empty
	Name    string
	// Mutates says that the handler writes; it then runs in an update, once, on the
	// leader.
	Mutates bool
	// Hosts says that a read-only handler needs the hosts. It runs on the leader, because the hosts are connected to
	// the leader.
	Hosts bool
	// Data says that the action moves an application's data, as sending a message does. Such actions have their own rate
	// limit, and the audit trail records only their refusals.
	Data bool
	// Bulk says that a request carries a block of a disk. As for S3's objects, only the shares of the server limit its rate.
	Bulk bool
	// Resource is the type of resource that the action concerns, such as "role". EC2's actions list all types that they
	// are authorized on; see authorizedOn in package ec2.
	Resource string
	// Partial describes the unimplemented parts of the action, for the coverage page. It is empty if the action is
	// complete.
	Partial string
}

// Input is a generated request structure.
type Input interface {
	query.Decodable
	// AsksDryRun reports whether the request is a dry run, and whether the action has
	// that parameter.
	AsksDryRun() (asked, has bool)
	// Idempotency returns the client token, and whether the action has that parameter.
	Idempotency() (token *string, has bool)
}

// Action is a registered action. C is what handlers are called with.
type Action[C any] struct {
	Spec
	Of *Service
	// Sensitive are the members that the model or the service marks as sensitive. See protocol.IsSensitive.
	Sensitive []string
	// ResourceMembers is set by Registry.ResourceMembers.
	ResourceMembers map[string]string
	// Rehearsed is set by Registry.Rehearse.
	Rehearsed bool
	// Derived says that the handler was derived from the action's types, and reads every member of the request.
	Derived bool
	// OutputType is the generated structure of the response.
	OutputType reflect.Type

	newInput func() Input
	check    func(Input) error
	prepare  func(context.Context, Input) (any, error)
	handle   func(C, Input) (Output, error)
	replay   func(C, string) (Output, error)
	scope    func(C, Input) string
	try      func(C, Input) error
	awaits   func(C, string) bool
	poll     func(C, Input) (Poll, error)

	resources func(C, Input) []Resource
	registry  *Registry[C]
}

// Registry holds the actions of all services.
type Registry[C any] struct {
	services map[string]*Service
	signs    map[string][]*Service // by the name in a signature
	actions  map[string]*Action[C] // by service and name
	about    map[string]func(C, string, Input) []Resource
	tags     map[string]tagSource[C]                            // by the service's name in ARNs
	policies map[string]func(C, arn.ARN) (owner, policy string) // likewise
	guard    func(C, *Action[C], func() error) error
}

// NewRegistry returns a registry without actions.
//
//go:noinline
func NewRegistry[C any](services ...*Service) *Registry[C] {
	r := &Registry[C]{
		services: map[string]*Service{}, signs: map[string][]*Service{}, actions: map[string]*Action[C]{},
		about: map[string]func(C, string, Input) []Resource{}, tags: map[string]tagSource[C]{},
		policies: map[string]func(C, arn.ARN) (string, string){},
	}
	for _, s := range services {
		r.Add(s)
	}
	return r
}

// Add adds a service to the registry, so that its actions can be registered. The service may already have been added.
//
//go:noinline
func (r *Registry[C]) Add(s *Service) {
	if r.services[s.Name] == nil {
		r.services[s.Name] = s
		r.signs[s.Signs] = append(r.signs[s.Signs], s)
	}
}

// Handle registers an action. In and Out are pointers to generated structures. It panics if AWS has no action of that name,
// or if the name is already registered.
//
//go:noinline
func Handle[C any, In Input, Out any](r *Registry[C], s Spec, handle func(C, In) (Out, error)) {
	HandlePrepared(r, s, nil, handle)
}

// HandlePrepared registers an action with a step that runs before the transaction, for slow or random work such as
// generating a key. The handler finds the result in the call's Prepared. The step may run even if the handler then
// refuses the request.
//
//go:noinline
func HandlePrepared[C any, In Input, Out any](r *Registry[C], s Spec, prepare func(context.Context, In) (any, error), handle func(C, In) (Out, error)) {
	a := r.Define(s, reflect.TypeFor[In](), reflect.TypeFor[Out](), func(c C, in Input) (Output, error) {
		out, err := handle(c, in.(In))
		if err != nil {
			return nil, err
		}
		return out, nil
	})
	if prepare != nil {
		a.prepare = func(ctx context.Context, in Input) (any, error) { return prepare(ctx, in.(In)) }
	}
}

// Define is Handle for types that are known only at run time. Both are pointers to generated structures.
//
//go:noinline
func (r *Registry[C]) Define(s Spec, request, response reflect.Type, handle func(C, Input) (Output, error)) *Action[C] {
	if s.Service == "" {
		s.Service = EC2.Name
	}
	of := r.services[s.Service]
	if of == nil || !of.Knows(s.Name) {
		panic(fmt.Sprintf("wire: AWS has no action %s of %q, or the registry lacks the service", s.Name, s.Service))
	}
	if r.Has(of, s.Name) {
		panic(fmt.Sprintf("wire: %s is registered twice", s.Name))
	}
	if !of.Writes(reflect.New(response.Elem()).Interface()) {
		panic(fmt.Sprintf("wire: the response of %s cannot be written in the protocols of %s", s.Name, s.Service))
	}

	a := &Action[C]{
		Spec: s, Of: of, OutputType: response.Elem(), registry: r, Sensitive: slices.Clip(of.Sensitive[s.Name]),
		newInput: func() Input { return reflect.New(request.Elem()).Interface().(Input) },
		handle:   handle,
	}
	r.actions[key(s.Service, s.Name)] = a
	return a
}

// Has reports whether an action is registered.
func (r *Registry[C]) Has(s *Service, name string) bool { return r.actions[key(s.Name, name)] != nil }

// Check adds a validation to a registered action. The validation uses only the request, and also runs for a dry run, as
// in EC2. Here and below, a name without a service prefix (as in ssm:PutParameter) is an EC2 action.
//
//go:noinline
func Check[C any, In Input](r *Registry[C], name string, check func(In) error) {
	r.must(name).check = func(in Input) error { return check(in.(In)) }
}

// Replay sets how an action responds to a repeated client token, from the ID that the first call left in Made. Use it
// if the response must show the current state. Other actions repeat the first response, byte for byte.
//
//go:noinline
func Replay[C, Out any](r *Registry[C], name string, again func(C, string) (Out, error)) {
	r.must(name).replay = func(c C, made string) (Output, error) {
		out, err := again(c, made)
		if err != nil {
			return nil, err
		}
		return out, nil
	}
}

// TokenScope sets the scope in which an action's client tokens are unique, such as a zone. An empty scope is the whole
// region.
//
//go:noinline
func TokenScope[C any, In Input](r *Registry[C], name string, scope func(C, In) string) {
	r.must(name).scope = func(c C, in Input) string { return scope(c, in.(In)) }
}

// DryRun adds checks against the state to a registered action's dry run. try must change nothing. Dry runs of other
// actions do not look up the resources in a request, because clients send them made-up IDs.
//
//go:noinline
func DryRun[C any, In Input](r *Registry[C], name string, try func(C, In) error) {
	r.must(name).try = func(c C, in Input) error { return try(c, in.(In)) }
}

// Sensitive marks one more member of a registered action as sensitive.
func (r *Registry[C]) Sensitive(s *Service, action, member string) {
	a := r.must(key(s.Name, action))
	a.Sensitive = append(a.Sensitive, member)
}

// ResourceMembers gives each registered action of a service the members that name a resource, with the resource's type.
//
//go:noinline
func (r *Registry[C]) ResourceMembers(s *Service, types map[string]string) {
	for _, a := range r.actions {
		if a.Of == s {
			a.ResourceMembers = types
		}
	}
}

// Rehearse has some registered actions tried on a copy of the state before their transaction, as large requests are. Use it
// for an action that is slow the first time that it sees a small request, and keeps its results in a bounded.Memo.
func (r *Registry[C]) Rehearse(names ...string) {
	for _, name := range names {
		r.must(name).Rehearsed = true
	}
}

//go:noinline
func (r *Registry[C]) must(name string) *Action[C] {
	if !strings.Contains(name, ":") {
		name = key(EC2.Name, name)
	}
	a := r.actions[name]
	if a == nil {
		panic(fmt.Sprintf("wire: %s is not registered yet", name))
	}
	return a
}

func key(service, name string) string { return service + ":" + name }

// Service returns the service of a name, or nil.
func (r *Registry[C]) Service(name string) *Service { return r.services[name] }

// Signed returns the services that sign under the name of a credential scope.
func (r *Registry[C]) Signed(name string) []*Service { return r.signs[name] }

// Route selects a request's service among the candidates, and reads the request in its protocol.
func (r *Registry[C]) Route(of []*Service, m *http.Request, body []byte) (*Service, *Request, error) {
	in, err := of[0].Read(of[0].Spoken(m), m, body)
	if err != nil {
		return nil, nil, err
	}
	return protocol.Choose(of, in), in, nil
}

// Services yields the services in the order of their names.
//
//go:noinline
func (r *Registry[C]) Services() iter.Seq[*Service] {
	return func(yield func(*Service) bool) {
		for _, name := range slices.Sorted(maps.Keys(r.services)) {
			if !yield(r.services[name]) {
				return
			}
		}
	}
}

// Actions yields the registered actions in the order of service and name.
//
//go:noinline
func (r *Registry[C]) Actions() iter.Seq[*Action[C]] {
	return func(yield func(*Action[C]) bool) {
		for _, k := range slices.Sorted(maps.Keys(r.actions)) {
			if !yield(r.actions[k]) {
				return
			}
		}
	}
}

// Find returns an action, or EC2's error for an unknown action.
func (r *Registry[C]) Find(service *Service, name string) (*Action[C], error) {
	if name == "" {
		return nil, apierr.New("MissingAction", "The request must contain the parameter Action.")
	}
	if a := r.actions[key(service.Name, name)]; a != nil {
		return a, nil
	}
	if service.Empty[name] != nil {
		return r.emptyList(service, name), nil
	}
	if service.Knows(name) && strings.Contains(name, "ClassicLink") {
		// The feature is retired everywhere. Clients know this message, because some regions never had it.
		return nil, apierr.New("UnsupportedOperation", "The functionality you requested is not available in this region.")
	}
	if service.Knows(name) {
		return nil, apierr.New("UnsupportedOperation", "%s", strings.TrimSpace("The operation "+name+" is not supported. "+service.Instead))
	}
	return nil, apierr.New("InvalidAction", "The action %s is not valid for this web service.", apierr.Clip(name))
}

// Decode reads the action's request from a form, which must hold the action's own
// parameters and nothing else.
func (a *Action[C]) Decode(form url.Values) (Input, error) { return a.Read(&Request{Form: form}) }

// Read reads the action's request, which must have the action's own parameters and nothing
// else.
func (a *Action[C]) Read(r *Request) (Input, error) {
	tree, err := r.Tree()
	if err != nil {
		return nil, err
	}
	return a.ReadTree(tree)
}

// ReadTree is Read for a request that is already parsed.
func (a *Action[C]) ReadTree(tree *query.Node) (Input, error) {
	in := a.newInput()
	if err := query.DecodeSensitive(tree, in, a.IsSensitive); err != nil {
		return nil, err
	}
	if token, _ := in.Idempotency(); token != nil && !validToken(*token) {
		return nil, apierr.New("InvalidParameterValue", "The value of parameter ClientToken is invalid. Expecting up to 64 ASCII characters.")
	}
	if a.check != nil {
		return in, a.check(in)
	}
	return in, nil
}

// IsSensitive reports whether a member's values must stay out of errors, logs and the audit trail.
func (a *Action[C]) IsSensitive(member string) bool { return protocol.IsSensitive(member, a.Sensitive) }

// HasDryRun reports whether the action has the parameter DryRun.
func (a *Action[C]) HasDryRun() bool { _, has := a.newInput().AsksDryRun(); return has }

// HasToken reports whether the action has the parameter ClientToken.
func (a *Action[C]) HasToken() bool { _, has := a.newInput().Idempotency(); return has }

// Awaits delays a registered action's response until its change has taken effect. arrived is polled with the ID that
// the call left in Made, for as long as clients wait.
//
//go:noinline
func Awaits[C any](r *Registry[C], name string, arrived func(C, string) bool) {
	r.must(name).awaits = arrived
}

// Arrived reports whether the condition given to Awaits holds.
func (a *Action[C]) Arrived(c C, made string) bool {
	return a.awaits == nil || made == "" || a.awaits(c, made)
}

// Poll says whether a request that waits for something to arrive should run now.
type Poll struct {
	Ready bool
	// Wait is how long the request may wait in all.
	Wait time.Duration
}

// Polls makes a registered action that mutates a long poll. The server calls look again and again on its own copy of the
// state, and runs the handler only when look reports that there is work. If the handler then writes nothing, because another
// request was faster, the wait goes on. At its end, the response is empty.
//
//go:noinline
func Polls[C any, In Input](r *Registry[C], name string, look func(C, In) (Poll, error)) {
	r.must(name).poll = func(c C, in Input) (Poll, error) { return look(c, in.(In)) }
}

// IsPoll reports whether Polls was called for the action.
func (a *Action[C]) IsPoll() bool { return a.poll != nil }

// Poll calls the function that was given to Polls.
func (a *Action[C]) Poll(c C, in Input) (Poll, error) { return a.poll(c, in) }

// Prepares reports whether the action has a part that runs before the transaction.
func (a *Action[C]) Prepares() bool { return a.prepare != nil }

// Prepare runs what the action does ahead of the transaction.
func (a *Action[C]) Prepare(ctx context.Context, in Input) (any, error) {
	if a.prepare == nil {
		return nil, nil
	}
	return a.prepare(ctx, in)
}

// Guard puts a function around the handlers of all actions that mutate, whoever calls them. It must call run once.
func (r *Registry[C]) Guard(guard func(c C, a *Action[C], run func() error) error) { r.guard = guard }

// Call runs the handler, inside the registry's guard.
func (a *Action[C]) Call(c C, in Input) (out Output, err error) {
	if !a.Mutates || a.registry.guard == nil {
		return a.handle(c, in)
	}
	err = a.registry.guard(c, a, func() (err error) {
		out, err = a.handle(c, in)
		return err
	})
	if err != nil {
		return nil, err
	}
	return out, nil
}

// Replay responds to a repeated client token from the resource that the first call created. ok is false if the action
// has no replay function.
func (a *Action[C]) Replay(c C, made string) (out Output, ok bool, err error) {
	if a.replay == nil || made == "" {
		return nil, false, nil
	}
	out, err = a.replay(c, made)
	return out, true, err
}

// TokenScope returns the scope in which the request's client token is unique.
func (a *Action[C]) TokenScope(c C, in Input) string {
	if a.scope == nil {
		return ""
	}
	return a.scope(c, in)
}

// Tries reports whether a dry run looks at the state.
func (a *Action[C]) Tries() bool { return a.try != nil }

// Try runs a dry run's checks against the state, such as whether the request's resources exist.
func (a *Action[C]) Try(c C, in Input) error { return a.try(c, in) }

// Replays reports whether the action has its own way to answer a repeated token.
func (a *Action[C]) Replays() bool { return a.replay != nil }
