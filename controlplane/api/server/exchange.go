package server

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"regexp"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/failpoint"
	"github.com/micacloud/mica/internal/useragent"
)

// exchange is one request and its answer.
type exchange struct {
	s       *Server
	w       http.ResponseWriter
	r       *http.Request
	began   time.Time
	id      string
	service *wire.Service // nil until the signature is checked
	speaks  protocol.Protocol
	who     action.Identity
	request *wire.Request
	action  *wire.Action[*action.Call]
	name    string // of the action, for metrics; empty unless AWS has it
	slot    bool   // it has one of the slots
	unsent  []share
	body    *bodyOf
	s3      *auth.S3Signature // set if the request is for S3; who is then known before the body is read
}

// enter takes a slot. It comes after the signature is checked: who cannot sign, or
// sends slowly, must not keep out those who can.
func (c *exchange) enter() error {
	// The slot is free before the answer is sent. So that a client that reads slowly does
	// not heap up answers instead, its account has no more of them than there are slots.
	own := []share{{c.who.Account, int64(c.s.cfg.MaxInFlight)}}
	if !c.s.unsent.take(1, own...) {
		return errOverloaded
	}
	c.unsent = own
	select {
	case c.s.slots <- struct{}{}:
		c.slot = true
		return nil
	default:
		return errOverloaded
	}
}

// leave gives the slot back, once the answer is made.
func (c *exchange) leave() {
	if c.slot {
		<-c.s.slots
		c.slot = false
	}
}

// end frees what the request held until its answer was sent.
func (c *exchange) end() {
	c.s.unsent.give(1, c.unsent...)
	if c.body != nil {
		c.body.free()
	}
}

// run takes the request through the chain and appends the answer to b.
func (c *exchange) run(ctx context.Context, b []byte) (answer []byte, err error) {
	defer func() {
		if p := recover(); p != nil {
			answer, err = nil, fmt.Errorf("panic: %v\n%s", p, debug.Stack())
		}
	}()
	out, err := c.do(ctx)
	if err != nil {
		return nil, err
	}
	return c.service.AppendAnswer(b, c.speaks, c.action.Name, c.id, out), nil
}

// do takes the request through the chain up to the handler's answer.
func (c *exchange) do(ctx context.Context) (wire.Output, error) {
	if err := c.admit(ctx); err != nil {
		return nil, err
	}
	if c.service.Knows(c.request.Action) {
		c.name = c.request.Action
	}
	var err error
	if c.action, err = c.s.registry.Find(c.service, c.request.Action); err != nil {
		return nil, err
	}
	in, err := c.action.Read(c.request)
	if err != nil {
		return nil, err
	}
	if err := resolveEndpoint(c.s.db.Stale(), &c.who); err != nil {
		return nil, err
	}
	if asked, _ := in.AsksDryRun(); asked {
		return nil, c.try(ctx, in)
	}
	if !c.action.Mutates && !c.action.Hosts {
		return c.read(ctx, in)
	}
	carry := c.lead
	if c.s.cfg.Cluster != nil {
		carry = c.change
	}
	out, err := carry(ctx, in)
	if errors.Is(err, store.ErrUnknownOutcome) && c.token(in) != nil {
		return nil, errOnce
	}
	return out, err
}

// try answers a dry run.
func (c *exchange) try(ctx context.Context, in wire.Input) error {
	view, err := c.s.view(ctx)
	if err != nil {
		return err
	}
	if err := c.authorize(ctx, view, in); err != nil {
		return err
	}
	if !c.action.Tries() {
		return errDryRun
	}
	if err := c.action.Try(c.call(ctx, view.ReadOnly(), nil), in); err != nil {
		return err
	}
	return errDryRun
}

// authenticate says who sent the request. A server that has just started may not have
// replayed its log: no key is refused as bad before all that was committed is here.
func (c *exchange) authenticate(ctx context.Context, body []byte) (action.Identity, error) {
	if c.s3 != nil {
		return c.who, c.s3.CheckBody(body)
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

// receive checks the head, and then reads the body.
func (c *exchange) receive() ([]byte, error) {
	claimed := c.who.Account
	if c.s3 == nil {
		var err error
		if claimed, err = c.s.auth.Head(c.r); err != nil {
			return nil, err
		}
	}
	c.body = &bodyOf{ledger: &c.s.bodies, shares: c.s.sharesOf(c.r, claimed)}
	return c.s.readBody(c.w, c.r, c.body)
}

// abandonBody closes the connection after the answer if the body is large. Otherwise net/http would wait for the rest of it.
func (c *exchange) abandonBody() {
	if c.r.ContentLength < 0 || c.r.ContentLength > trusted {
		c.w.Header().Set("Connection", "close")
	}
}

// admit reads the request, checks who sent it, finds the service that it is for, and
// throttles.
func (c *exchange) admit(ctx context.Context) error {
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
	raw, err := c.receive()
	if err != nil {
		c.abandonBody()
		return err
	}
	if c.who, err = c.authenticate(ctx, raw); err != nil {
		return err
	}
	if err := c.enter(); err != nil {
		return err
	}
	services := c.s.registry.Signed(c.who.Service)
	if c.s3 != nil {
		services = []*wire.Service{c.service}
	}
	if len(services) == 0 {
		return protocol.ErrAbsent(c.who.Service)
	}
	c.service, c.speaks = services[0], services[0].Spoken(c.r)
	if c.who.IsNobody() {
		c.who.Region = c.s.cfg.Regions[0]
	}
	if !slices.Contains(c.s.cfg.Regions, c.who.Region) {
		// Clients of a service that is one for all regions may sign for AWS's home region.
		if !c.service.Global || c.who.Region != homeRegion {
			return apierr.WithStatus(http.StatusUnauthorized, "AuthFailure", "Credential should be scoped to a valid region. Valid regions: %s.",
				strings.Join(c.s.cfg.Regions, ", "))
		}
		c.who.Region = c.s.cfg.Regions[0]
	}
	if raw, err = c.unpack(raw); err != nil {
		return err
	}
	service, request, err := c.s.registry.Route(services, c.r, raw)
	if err != nil {
		return err
	}
	c.service, c.request = service, request
	if c.who.IsNobody() && request.Action != withoutKey {
		return apierr.WithStatus(http.StatusForbidden, "MissingAuthenticationToken", "Request is missing Authentication Token. Sign it with Signature Version 4.")
	}
	mutates := false
	if a, err := c.s.registry.Find(service, request.Action); err == nil {
		mutates = a.Mutates
	}
	if !c.s.throttle.allow(c.who.Account, mutates, c.began) {
		return errThrottled
	}
	c.s.used(c.who, c.began)
	return nil
}

// homeRegion is AWS's own for what it has once in the world.
const homeRegion = "us-east-1"

// call is what the handler gets, on a transaction.
func (c *exchange) call(ctx context.Context, tx *store.Tx, prepared any) *action.Call {
	return &action.Call{
		Tx: tx, Context: ctx, Account: c.who.Account, Region: c.who.Region, Actor: c.who.ARN(),
		RequestID: c.id, Identity: c.who, Prepared: prepared,
	}
}

func (c *exchange) read(ctx context.Context, in wire.Input) (wire.Output, error) {
	view := c.s.db.Stale()
	if !c.request.Stale {
		var err error
		if view, err = c.s.view(ctx); err != nil {
			return nil, err
		}
	}
	if err := c.authorize(ctx, view, in); err != nil {
		return nil, err
	}
	prepared, err := c.action.Prepare(c.call(ctx, view.ReadOnly(), nil).Within(ctx), in)
	if err != nil {
		return nil, err
	}
	return c.action.Call(c.call(ctx, view.ReadOnly(), prepared), in)
}

// lead carries out a change on the server that leads, or what needs the hosts.
func (c *exchange) lead(ctx context.Context, in wire.Input) (wire.Output, error) {
	if !c.action.Mutates {
		return c.read(ctx, in)
	}
	view := c.s.db.Stale()
	if err := c.authorize(ctx, view, in); err != nil {
		return nil, err
	}
	prepared, err := c.action.Prepare(c.call(ctx, view.ReadOnly(), nil).Within(ctx), in)
	if err != nil {
		return nil, err
	}
	return c.mutate(ctx, view, in, prepared)
}

// mutate runs a change that was authorized by the state authorized.
func (c *exchange) mutate(ctx context.Context, authorized store.View, in wire.Input, prepared any) (wire.Output, error) {
	meta := store.Meta{Action: c.service.Policy + ":" + c.action.Name, Actor: c.who.ARN(), RequestID: c.id}
	token := c.token(in)
	var out wire.Output
	var made string
	err := c.s.db.Update(ctx, meta, func(tx *store.Tx) (err error) {
		account := store.Accounts.Get(tx, c.who.Account)
		if account == nil && store.Accounts.Get(authorized, c.who.Account) != nil { // it was deleted meanwhile
			return auth.Unknown(c.who.Service)
		}
		if account.Locked() || references(tx) != references(authorized) {
			if err := c.authorize(ctx, tx.View, in); err != nil {
				return err
			}
		}
		call := c.call(ctx, tx, prepared)
		defer func() { made = call.Made }()
		if token == nil {
			out, err = c.action.Call(call, in)
		} else {
			out, err = token.once(call, c.action, in)
		}
		return err
	})
	if errors.Is(err, store.ErrTooLarge) {
		return nil, errTooMuch
	}
	failpoint.Hit("server.committed." + c.name)
	if err == nil {
		c.await(ctx, made)
	}
	return out, err
}

// awaited is how long an answer waits for what the action awaits: clients give up after a minute.
const awaited = 20 * time.Second

// await waits until what the action began has come about, but not for ever.
func (c *exchange) await(ctx context.Context, made string) {
	ctx, cancel := context.WithTimeout(ctx, awaited)
	defer cancel()
	for pause := time.Millisecond; !c.action.Arrived(c.call(ctx, c.s.db.Stale().ReadOnly(), nil), made); pause = min(2*pause, 50*time.Millisecond) {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// fail writes an error, and logs it once if it is the server's own.
func (c *exchange) fail(err error) {
	if c.service == nil {
		c.service = c.guess()
		c.speaks = c.service.Spoken(c.r)
	}
	e, own := clientError(err)
	if own {
		c.s.log.Error("request failed", "request_id", c.id, "action", c.name, "account", c.who.Account, "err", err)
	}
	cause := e.Cause
	e = c.service.Refusal(e)
	c.audit(e, nil)
	e = c.withCause(e, cause)
	c.service.SetHead(c.speaks, c.w.Header(), e)
	c.write(e.Status, e.Code, c.service.AppendError(nil, c.speaks, e, c.id))
}

// withCause adds an error's cause to its message for the operator, who could also read the cause in the log. AWS clients
// keep EC2's message.
func (c *exchange) withCause(e *apierr.Error, cause string) *apierr.Error {
	if cause == "" || c.who.Account != c.s.cfg.Operator || !c.who.IsRoot() || !useragent.IsMica(c.who.Agent) {
		return e
	}
	return apierr.WithStatus(e.Status, e.Code, "%s Cause: %s", e.Message, cause)
}

// write sends the answer and counts it.
func (c *exchange) write(status int, code string, b []byte) {
	h := c.w.Header()
	if c.wantsJSON() {
		if text, err := queryJSON(b, c.outputType()); err == nil {
			b = text
			h.Set("Content-Type", "application/json")
		}
	}
	h.Set("Cache-Control", "no-cache, no-store")
	h.Set("Content-Length", strconv.Itoa(len(b)))
	c.w.WriteHeader(status)
	_, _ = c.w.Write(b) // a client that is gone needs no answer
	took := time.Since(c.began)
	c.s.metrics.observe(c.service.Name, c.name, code, took)
	c.s.log.LogAttrs(context.Background(), slog.LevelDebug, "request", slog.String("request_id", c.id), slog.String("action", c.name),
		slog.String("account", c.who.Account), slog.Int("status", status), slog.String("code", code), slog.Duration("took", took))
}

// newRequestID returns a random UUID.
func newRequestID() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // crypto/rand.Read never fails: it ends the program instead
	b[6], b[8] = b[6]&0x0f|0x40, b[8]&0x3f|0x80
	h := hex.EncodeToString(b[:])
	return h[:8] + "-" + h[8:12] + "-" + h[12:16] + "-" + h[16:20] + "-" + h[20:]
}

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
