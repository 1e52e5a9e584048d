// Package conformance tests the invariants that every API action must meet. It covers all registered actions, so nobody
// has to remember to write these tests for a new action, or to list the action in the documentation.
package conformance

import (
	"bytes"
	"context"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Subject is the assembled API under test.
type Subject struct {
	Registry *wire.Registry[*action.Call]
	// DB creates a state in which the account has its default resources.
	DB              func(testing.TB) store.DB
	Account, Region string
	// Effects has, for every action with a client token, a request that creates a resource in such a state.
	Effects map[string]func(store.View) url.Values
	// PreparedEffects is like Effects, for requests that need other resources first. Each returns a query string.
	PreparedEffects map[string]func(Setup) string
	// Plausible returns values that exist in such a state, keyed by the last part of a parameter's name, so that random
	// requests get past the first lookup. A key with a service prefix, such as ssm.Name, applies only to that service.
	// Services that do not use forms get only prefixed keys.
	Plausible func(store.View) map[string]string
	// Things has, for each service except EC2, requests that create a resource of each kind. Another account must not
	// see any of these resources.
	Things map[string][]Request
	// Foreign creates a second account in such a state, and returns a World with both accounts. call makes calls as an
	// account.
	Foreign func(t testing.TB, db store.DB, call func(account string) func(string, url.Values) Answer) World
}

// Setup is a new state, in which a test can create resources.
type Setup struct {
	T    *testing.T
	DB   store.DB
	Call func(action string, form url.Values) Answer // as the subject's account
}

// Request is an action with its parameters, as a form or as JSON depending on the service's protocol.
type Request struct{ Action, Parameters string }

// Check tests all invariants.
func Check(t *testing.T, s Subject) {
	t.Run("names", s.names)
	t.Run("anonymous", s.anonymous)
	t.Run("unknown parameter", s.unknownParameter)
	t.Run("missing parameter", s.missingParameter)
	t.Run("dry run", s.dryRun)
	t.Run("client token", s.clientToken)
	t.Run("any request", s.anyRequest)
	t.Run("another account", s.anotherAccount)
	t.Run("access", s.access)
}

// access checks that every service reports the resources of its requests, so that policies can evaluate them.
func (s Subject) access(t *testing.T) {
	for service := range s.Registry.Services() {
		if !s.Registry.SaysResources(service) {
			t.Errorf("%s does not say what its requests are about: call ResourcesOf when it is registered", service.Name)
		}
	}
}

// anotherAccount checks that another account's resources appear not to exist.
func (s Subject) anotherAccount(t *testing.T) {
	b := s.bench(t)
	CheckForeign(t, s.Registry, s.Foreign(t, b.db, b.caller))
	s.nameless(t)
	s.unseen(t)
}

// caller returns a function that calls actions as an account.
func (b *bench) caller(account string) func(string, url.Values) Answer {
	actions := slices.Collect(b.Registry.Actions())
	return func(name string, form url.Values) Answer {
		for _, a := range actions {
			// Other services have tag actions with the same names.
			if a.Name == name && (a.Of == wire.EC2 || !strings.HasSuffix(name, "Tags")) {
				got := b.send(a, &auth.Signer{AccessKey: accessKey + account, Secret: secret, Region: b.Region, Service: a.Of.Signs}, form)
				return Answer{got.status, got.code, got.text}
			}
		}
		b.t.Fatalf("%s is not registered", name)
		return Answer{}
	}
}

// nameless checks that the actions with an empty entry in Foreign have no parameter that looks like an ID.
func (s Subject) nameless(t *testing.T) {
	for service := range s.Registry.Services() {
		if !ofEC2(service) {
			continue
		}
		client := wiretest.Start(t, service, "7")
		for a := range s.Registry.Actions() {
			if a.Of != service || len(Foreign[a.Name]) > 0 {
				continue
			}
			form, err := url.ParseQuery(client.Request(a.Name).Form)
			if err != nil {
				t.Fatal(err)
			}
			for name := range form {
				if last := strings.TrimRight(name, ".0123456789"); strings.HasSuffix(last, "Id") && !strings.HasSuffix(last, "ZoneId") {
					t.Errorf("%s has %s: Foreign must say what it answers to another account's", a.Name, name)
				}
			}
		}
	}
}

// names checks that an action is read-only exactly if its name has one of AWS's verbs for reading. The handlers of
// these actions get a read-only transaction.
func (s Subject) names(t *testing.T) {
	reading := []string{"Describe", "Get", "Head", "List", "Search", "Simulate", "Decode", "Encrypt", "Decrypt", "ReEncrypt", "Generate", "Lookup", "Filter", "Test", "ExportClientVpn", "BatchGet", "Validate", "Plan"}
	for a := range s.Registry.Actions() {
		reads := slices.ContainsFunc(reading, func(p string) bool { return strings.HasPrefix(a.Name, p) })
		if a.Name == "GetSessionToken" || a.Name == "GetFederationToken" { // the first call creates the key that seals the tokens
			reads = false
		}
		if slices.Contains([]string{"PutSnapshotBlock", "PutMetricData", "PutLogEvents"}, a.Name) { // their data are kept outside of the state
			reads = true
		}
		if reads == a.Mutates {
			t.Errorf("%s is registered with Mutates: %v", a.Name, a.Mutates)
		}
		if a.Resource == "" && (a.Mutates || a.Of != wire.EC2) {
			t.Errorf("%s is registered without its Resource", a.Name)
		}
		if strings.ContainsAny(a.Partial, "|\n") {
			t.Errorf("%s: Partial does not fit into a table", a.Name)
		}
	}
}

// anonymous checks that a request with no signature, an unknown access key or a wrong secret is refused before any
// other check.
func (s Subject) anonymous(t *testing.T) {
	b := s.bench(t)
	for a := range s.Registry.Actions() {
		if a.Name == "AssumeRoleWithWebIdentity" { // it takes a token instead of a signature
			continue
		}
		// Without a signature or a known bucket, nothing shows that a request is for S3.
		if got := b.ask(a, nil, smallest(a)); got.status/100 != 4 || (got.code != says(a, "MissingAuthenticationToken") && a.Of.Name != "s3") {
			t.Errorf("%s without a signature: %d %s", a.Name, got.status, got.code)
		}
		q := smallest(a).with("Zzz", "not looked at")
		for _, as := range []*auth.Signer{
			{AccessKey: "AKIANOBODY", Secret: secret, Region: s.Region, Service: a.Of.Signs},
			{AccessKey: accessKey, Secret: "wrong", Region: s.Region, Service: a.Of.Signs},
		} {
			if got := b.ask(a, as, q); got.status/100 != 4 || (got.code != says(a, "AuthFailure") && got.code != says(a, "InvalidClientTokenId")) {
				t.Errorf("%s signed by %s: %d %s", a.Name, as.AccessKey, got.status, got.code)
			}
		}
	}
	b.unchanged()
}

func (s Subject) unknownParameter(t *testing.T) {
	b := s.bench(t)
	for a := range s.Registry.Actions() {
		for _, name := range []string{"Zzz", "Zzz.1", "Zzz.1.Name", "action", "version"} {
			if got := b.ask(a, b.signer(a), smallest(a).with(name, "x")); got.code != says(a, "UnknownParameter") || !strings.Contains(got.text, name) {
				t.Errorf("%s with %s: %d %s", a.Name, name, got.status, got.code)
			}
		}
	}
	b.unchanged()
}

func (s Subject) missingParameter(t *testing.T) {
	b := s.bench(t)
	for a := range s.Registry.Actions() {
		for _, top := range smallest(a).tops() {
			if a.Of.Protocols[0].IsREST() && strings.Contains(route(a).Path, "{"+top+"}") {
				continue // without this parameter, it is a different request
			}
			q, want := smallest(a).without(top), says(a, "MissingParameter")
			if a.Name == "TerminateInstances" {
				want, top = "InvalidParameterCombination", "instances" // EC2's own
			}
			if a.Service == "sqs" && strings.HasSuffix(top, "BatchRequestEntry") {
				want, top = "AWS.SimpleQueueService.EmptyBatchRequest", "entry"
			}
			if got := b.ask(a, b.signer(a), q); got.code != want || !strings.Contains(strings.ToLower(got.text), strings.ToLower(top)) {
				t.Errorf("%s without %s: %d %s", a.Name, top, got.status, got.code)
			}
		}
	}
	b.unchanged()
}

// dryRun checks that a dry run changes nothing. Unless the action declares otherwise, the dry run must be answered
// before any check that the named resources exist.
func (s Subject) dryRun(t *testing.T) {
	b := s.bench(t)
	for a := range s.Registry.Actions() {
		if !a.HasDryRun() {
			continue
		}
		if !speaksForms(a.Of) {
			q := smallest(a)
			q.doc["DryRun"] = true
			if got := b.ask(a, b.signer(a), q); got.code != says(a, "DryRunOperation") || got.status != http.StatusBadRequest {
				t.Errorf("%s: %d %s", a.Name, got.status, got.code)
			}
			continue
		}
		forms := []url.Values{minimal(a)}
		if effect := s.Effects[a.Name]; effect != nil {
			forms = append(forms, effect(b.db.Stale()))
		}
		for _, form := range forms {
			form.Set("DryRun", "true")
			want, status := "DryRunOperation", http.StatusPreconditionFailed
			// The action may check values that the model does not; those come first.
			if _, err := a.Decode(form); err != nil {
				want, status = apierr.From(err).Code, http.StatusBadRequest
			}
			if got := b.signed(a, form); got.code != want || got.status != status {
				t.Errorf("%s: %d %s, want %d %s for %s", a.Name, got.status, got.code, status, want, form.Encode())
			}
		}
	}
	b.unchanged()
}

// clientToken checks idempotency: a repeated request creates one resource and returns the same ID, and a different
// request with the same token is refused.
func (s Subject) clientToken(t *testing.T) {
	for a := range s.Registry.Actions() {
		if !a.HasToken() || !a.Mutates || !speaksForms(a.Of) {
			continue // services with document protocols have their own tests
		}
		b := s.bench(t)
		form := b.effect(a.Name)
		if form == nil {
			t.Errorf("%s has a client token: give a request with an effect", a.Name)
			continue
		}
		form.Set("ClientToken", "only-once")
		first := b.signed(a, form)
		if first.status != http.StatusOK {
			t.Errorf("%s: the request has no effect: %s", a.Name, first.text)
			continue
		}
		before := b.db.Stale().Version()
		if before == b.version {
			t.Errorf("%s succeeded and changed nothing", a.Name)
		}
		second := b.signed(a, form)
		if second.status != http.StatusOK || b.db.Stale().Version() != before {
			t.Errorf("%s did it again, or failed to answer again: %s", a.Name, second.text)
		}
		if x, y := first.withoutID(), second.withoutID(); x != y {
			t.Errorf("%s answered\n%s\nand then\n%s", a.Name, x, y)
		}
		form.Set("ClientToken", "another")
		changes := strings.HasPrefix(a.Name, "Modify") // repeating a modification gives the same response
		if third := b.signed(a, form); third.status == http.StatusOK && third.withoutID() == first.withoutID() && !changes {
			t.Errorf("%s: another token gave the first one's answer", a.Name)
		}
		form.Set("ClientToken", "only-once")
		form.Set("TagSpecification.1.ResourceType", "instance")
		form.Set("TagSpecification.1.Tag.1.Key", "other")
		if _, err := a.Decode(form); err != nil {
			continue // the action does not accept these tags, so the request cannot be varied
		}
		if got := b.signed(a, form); got.code != "IdempotentParameterMismatch" {
			t.Errorf("%s with other parameters: %d %s", a.Name, got.status, got.code)
		}
	}
}

// effect returns a request of an action that changes the bench's state, or nil if the subject has none.
func (b *bench) effect(action string) (form url.Values) {
	if effect := b.Effects[action]; effect != nil {
		return effect(b.db.Stale())
	}
	if prepare := b.PreparedEffects[action]; prepare != nil {
		form = parseQuery(b.t, prepare(Setup{b.t, b.db, b.caller("")}))
		b.version = b.db.Stale().Version()
	}
	return form
}

func parseQuery(t *testing.T, query string) url.Values {
	t.Helper()
	form, err := url.ParseQuery(query)
	if err != nil {
		t.Fatal(err)
	}
	return form
}

// anyRequest checks that no request which a client's SDK can send causes a server error, and that a refused request
// changes nothing.
func (s Subject) anyRequest(t *testing.T) {
	const rounds = 10
	r := rand.New(rand.NewPCG(7, 7))
	for service := range s.Registry.Services() {
		client := wiretest.Start(t, service, "7")
		var b *bench
		for a := range s.Registry.Actions() {
			if a.Of != service {
				continue
			}
			if b == nil || b.db.Stale().Version() != b.version { // each action begins with the same state
				b = s.bench(t)
				b.furnish(service)
				b.version = b.db.Stale().Version()
			}
			for range rounds {
				q := s.any(r, a.Of, client.Request(a.Name), b.db.Stale())
				before := b.db.Stale().Version()
				got := b.ask(a, b.signer(a), q)
				if got.status >= 500 {
					t.Errorf("%s: %d %s\n%s\nfor %s", a.Name, got.status, got.text, b.log, q)
					break
				}
				if got.status/100 != 2 && b.db.Stale().Version() != before {
					t.Errorf("%s was refused with %s and changed something", a.Name, got.code)
				}
			}
		}
	}
}

// any derives a random request from a sample that a client sent.
func (s Subject) any(r *rand.Rand, of *wire.Service, sent wiretest.Sample, v store.View) request {
	if !speaksForms(of) {
		q := sampled(of, sent)
		keep, plausible := r.Float64(), s.Plausible(v)
		for _, name := range q.tops() {
			value, ok := plausible[of.Name+"."+name]
			if ok && r.IntN(10) > 0 {
				if _, list := q.doc[name].([]any); list {
					q.doc[name] = []any{value}
				} else {
					q.doc[name] = value
				}
			} else if r.Float64() > keep {
				delete(q.doc, name)
			}
		}
		return q
	}
	form, err := url.ParseQuery(sent.Form)
	if err != nil {
		panic(err) // it came from the client's own library
	}
	form.Del("DryRun")
	s.thin(r, of, form, v)
	return request{form: form}
}

// thin drops random parameters of a request, and sets some of the others to the names of existing resources, so that
// many requests get past validation.
func (s Subject) thin(r *rand.Rand, of *wire.Service, form url.Values, v store.View) {
	keep := r.Float64()
	plausible := s.Plausible(v)
	for _, name := range slices.Sorted(maps.Keys(form)) {
		last := strings.TrimRight(name, ".0123456789")
		last = last[strings.LastIndexByte(last, '.')+1:]
		value, ok := plausible[of.Name+"."+last]
		if !ok {
			value, ok = plausible[last]
		}
		if ok && r.IntN(10) > 0 {
			form.Set(name, value)
		} else if r.Float64() > keep {
			form.Del(name)
		}
	}
}

// minimal is the smallest request that the action's type takes.
func minimal(a *wire.Action[*action.Call]) url.Values {
	form, err := url.ParseQuery(a.Of.Minimal[a.Name])
	if err != nil {
		panic(err) // generated
	}
	return form
}

// bench is a server with its own state.
type bench struct {
	Subject
	t       *testing.T
	server  *server.Server
	db      store.DB
	version store.Version
	log     *bytes.Buffer
}

func (s Subject) bench(t *testing.T) *bench {
	t.Helper()
	b := &bench{Subject: s, t: t, db: s.DB(t), log: new(bytes.Buffer)}
	b.version = b.db.Stale().Version()
	var err error
	b.server, err = server.New(server.Config{Regions: []string{s.Region}, Log: slog.New(slog.NewTextHandler(b.log, nil))}, b.db, s.Registry, server.Signed(&auth.Verifier{Lookup: s.lookup}))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// The access key of the subject's account. With an account ID appended, it is the access key of that account.
const accessKey, secret = "AKIALAW", "law"

func (s Subject) lookup(_ context.Context, key string) (*auth.Key, error) {
	account, ok := strings.CutPrefix(key, accessKey)
	if !ok {
		return nil, nil
	}
	if account == "" {
		account = s.Account
	}
	return &auth.Key{Secret: secret, Account: account, ARN: "arn:aws:iam::" + account + ":root", UserID: account}, nil
}

func (b *bench) unchanged() {
	b.t.Helper()
	if b.db.Stale().Version() != b.version {
		b.t.Error("the state has changed")
	}
}

// answer is what a client sees.
type answer struct {
	status         int
	code, text, id string
}

// withoutID returns the answer's text without the request ID.
func (a answer) withoutID() string { return strings.ReplaceAll(a.text, a.id, "") }

func (b *bench) signed(a *wire.Action[*action.Call], form url.Values) answer {
	return b.send(a, b.signer(a), form)
}

func (b *bench) send(a *wire.Action[*action.Call], as *auth.Signer, form url.Values) answer {
	b.t.Helper()
	return b.ask(a, as, request{form: form})
}

// signer signs as the subject's account.
func (s Subject) signer(a *wire.Action[*action.Call]) *auth.Signer {
	return &auth.Signer{AccessKey: accessKey, Secret: secret, Region: s.Region, Service: a.Of.Signs}
}
