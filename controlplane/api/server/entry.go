package server

import (
	"cmp"
	"context"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// enter takes a slot. It comes after the signature is checked, so that a client that cannot sign, or sends slowly, does not
// keep others out.
func (c *exchange) enter() error {
	// The slot is free before the answer is sent. A client that reads slowly must not pile up answers instead.
	own := []share{{c.who.Account, int64(c.s.cfg.MaxInFlight)}}
	if c.who.Account != c.s.cfg.Operator && c.s.cfg.Operator != "" {
		own[0].limit = max(own[0].limit/memoryParts, 1)
	}
	if !c.s.unsent.take(0, c.answers()) || !c.s.unsent.take(1, own...) {
		return errOverloaded
	}
	c.unsent = own

	select {
	case c.s.slots <- struct{}{}:
		c.held = append(c.held, func() { <-c.s.slots })
		return nil
	default:
		return errOverloaded
	}
}

// answers is the share of an account's answers that its clients have not read yet, in bytes.
func (c *exchange) answers() share { return share{"answers of " + c.who.Account, c.s.memory.share} }

// leave frees the slot, the memory and the account's turn, once the answer is made.
func (c *exchange) leave() {
	for _, free := range slices.Backward(c.held) {
		free()
	}
	c.held = nil
}

// end frees what the request held until its answer was sent.
func (c *exchange) end() {
	c.leave()
	c.s.unsent.give(1, c.unsent...)
	if c.body != nil {
		c.body.free()
	}
}

// authenticate identifies the sender. A server that has just started may not have replayed its log, so it rejects no
// key as invalid until it has applied all committed entries.
func (c *exchange) authenticate(ctx context.Context, body []byte) (action.Identity, error) {
	if c.s3 != nil {
		return c.who, c.s3.CheckBody(body)
	}
	if c.who.Stack != nil { // by receive
		return c.who, nil
	}
	who, err := c.s.auth.Authenticate(c.r, body)
	if err == nil || c.s.caughtUp.Load() {
		return who, err
	}
	if _, err := c.s.db.Read(ctx); err != nil {
		return action.Identity{}, err
	}
	c.s.caughtUp.Store(true)
	return c.s.auth.Authenticate(c.r, body)
}

// receive checks the head, waits for the account's turn, and then reads the body.
func (c *exchange) receive(ctx context.Context) (body []byte, err error) {
	if c.s3 == nil && claimsInstance(c.r) {
		if c.who, err = c.authenticateInstance(ctx); err != nil {
			return nil, err
		}
	}
	claimed := c.who.Account
	if c.s3 == nil && c.who.Stack == nil {
		if claimed, err = c.s.auth.Head(c.r); err != nil {
			return nil, err
		}
	}
	if err := c.awaitTurn(ctx, claimed); err != nil {
		return nil, err
	}
	return c.readBody(claimed, c.maxBody())
}

// awaitTurn waits while an account has used up its share of the server.
func (c *exchange) awaitTurn(ctx context.Context, account string) error {
	done, err := c.s.work.wait(ctx, account)
	if err == nil {
		c.held = append(c.held, done)
	}
	return err
}

// maxBody returns the limit of the request's body. Clients of CloudWatch Logs and SQS fill a batch to 1 MiB of messages, and
// its encoding makes it larger.
func (c *exchange) maxBody() int64 {
	switch signs := claimedService(c.r); {
	case signs == "sqs":
		return 7 * c.s.cfg.MaxBody / 2 // percent-encoding can triple the messages, and the other parameters need room too
	case signs == "logs" && strings.HasSuffix(c.r.Header.Get("X-Amz-Target"), ".PutLogEvents"):
		return 3 * c.s.cfg.MaxBody
	}
	return c.s.cfg.MaxBody
}

// abandonBody closes the connection after the answer if the body is large. Otherwise net/http would wait for the rest of it.
func (c *exchange) abandonBody() {
	if c.r.ContentLength < 0 || c.r.ContentLength > trusted {
		c.w.Header().Set("Connection", "close")
	}
}

// admit reads the request, checks who sent it, takes the caller through the gate, and finds the service and the action.
func (c *exchange) admit(ctx context.Context) error {
	if c.s3 == nil && isForHandle(c.r) {
		return c.admitToHandle(ctx)
	}

	// This comes before the signature is checked, because some services have other rules for signatures.
	if signs := claimedService(c.r); signs != "" && len(c.s.registry.Signed(signs)) == 0 {
		c.abandonBody()
		return protocol.ErrAbsent(signs)
	}
	if c.r.Method != http.MethodGet && c.r.Method != http.MethodPost && !slices.Contains(c.guess().Methods(), c.r.Method) {
		methods := c.guess().Methods()
		c.w.Header().Set("Allow", strings.Join(methods, ", "))
		return apierr.WithStatus(http.StatusMethodNotAllowed, "UnsupportedHttpVerb", "The HTTP verb %s is not supported; use %s.", c.r.Method, strings.Join(methods, " or "))
	}
	raw, err := c.receive(ctx)
	if err != nil {
		c.abandonBody()
		return err
	}
	if c.who, err = c.authenticate(ctx, raw); err != nil {
		return err
	}
	c.s.work.charge(c.who.Account, receiving(len(raw)), c.s.work.processors())
	if err := c.enter(); err != nil {
		return err
	}
	services, err := c.findServices()
	if err != nil {
		return err
	}
	if raw, err = c.unpack(raw); err != nil {
		return err
	}
	c.size = len(raw)

	// The small requests of a locked account are parsed nevertheless, because the audit trail records them.
	refusal := c.s.admitCaller(ctx, c.who.Account, c.rateClass(services, raw))
	if refusal != nil && (!apierr.Is(refusal, accounts.Blocked) || c.size > trusted) {
		return refusal
	}
	memory, end, err := c.s.begin(ctx, c.who.Account, c.size)
	if err != nil {
		return err
	}
	c.memory = memory
	c.held = append(c.held, end)

	// A refused request is routed too, so that the audit trail can name its action.
	err = c.route(services, raw)
	return cmp.Or(refusal, err)
}

// receiving estimates the processor time for reading a body and checking its signature, which are not measured.
func receiving(size int) time.Duration { return 50*time.Microsecond + 5*time.Duration(size) }

// rateClass finds the bucket of a request without parsing its body.
func (c *exchange) rateClass(services []*wire.Service, body []byte) rateClass {
	name := c.service.ActionOf(c.speaks, c.r, body)
	for _, service := range services {
		if a, err := c.s.registry.Find(service, name); err == nil && a.Bulk && len(body) > trusted {
			return noRate
		} else if err == nil && a.Data {
			return dataRate
		} else if err == nil && !a.Mutates {
			return readRate
		}
	}
	return mutateRate
}

// findServices returns the services that sign as the caller did, and checks the caller's region.
func (c *exchange) findServices() ([]*wire.Service, error) {
	services := c.s.registry.Signed(c.who.Service)
	if c.s3 != nil {
		services = []*wire.Service{c.service}
	}
	if len(services) == 0 {
		return nil, protocol.ErrAbsent(c.who.Service)
	}
	c.service, c.speaks = services[0], services[0].Spoken(c.r)
	if c.who.IsNobody() {
		c.who.Region = c.s.cfg.Regions[0]
	}
	if !slices.Contains(c.s.cfg.Regions, c.who.Region) {
		// Clients of a global service may sign for AWS's home region.
		if !c.service.Global || c.who.Region != homeRegion {
			return nil, apierr.WithStatus(http.StatusUnauthorized, "AuthFailure", "Credential should be scoped to a valid region. Valid regions: %s.",
				strings.Join(c.s.cfg.Regions, ", "))
		}
		c.who.Region = c.s.cfg.Regions[0]
	}
	return services, nil
}

// route parses the request as far as its action.
func (c *exchange) route(services []*wire.Service, body []byte) error {
	service, request, err := c.s.registry.Route(services, c.r, body)
	if err != nil {
		return err
	}
	c.service, c.request = service, request
	if c.who.IsNobody() && request.Action != withoutKey {
		return apierr.WithStatus(http.StatusForbidden, "MissingAuthenticationToken", "Request is missing Authentication Token. Sign it with Signature Version 4.")
	}
	if service.Name == cloudFormation && request.Form.Get("ContentType") == "JSON" {
		request.Form.Del("ContentType")
		c.askedForJSON = true
	}
	c.s.used(c.who, c.began)
	if service.Knows(request.Action) {
		c.name = request.Action
	}
	c.action, err = c.s.registry.Find(service, request.Action)
	return err
}

// homeRegion is the region that AWS uses for global services.
const homeRegion = "us-east-1"

// scopeForm matches a credential scope. That of Signature Version 4a has no region.
var scopeForm = regexp.MustCompile(`/\d{8}(?:/[^/]+)?/([A-Za-z0-9._-]+)/aws4_request`)

// claimedService returns the signing name in the request's unchecked credential scope, or "".
func claimedService(r *http.Request) string {
	scope := r.Header.Get("Authorization")
	if scope == "" {
		scope = r.URL.Query().Get("X-Amz-Credential")
	}
	if m := scopeForm.FindStringSubmatch(scope); m != nil {
		return m[1]
	}
	return ""
}

// guess finds the service from the unchecked head of a request, so that even a refusal is in a form
// that the client understands.
func (c *exchange) guess() *wire.Service {
	if c.s3 != nil {
		return c.service
	}
	if s := c.s.registry.Service(cloudFormation); s != nil && (claimsInstance(c.r) || isForHandle(c.r)) {
		return s
	}
	if signs := claimedService(c.r); signs != "" {
		if of := c.s.registry.Signed(signs); len(of) > 0 {
			return of[0]
		}
		return protocol.Absent(signs, slices.Contains(gen.RESTXML, signs), c.r)
	}
	for s := range c.s.registry.Services() {
		if s.Addressed(c.r) {
			return s
		}
	}
	return wire.EC2
}
