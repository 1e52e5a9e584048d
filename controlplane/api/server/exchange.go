package server

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"runtime/debug"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/client/useragent"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/failpoint"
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
	name    string   // of the action, for metrics; empty unless AWS has it
	size    int      // of the body
	held    []func() // frees what the request holds until its answer is made
	unsent  []share
	memory  *reservation // set by admit, except for the URL of a wait condition
	body    *bodyOf
	// slowPolicies says that the last authorization took longer than quickAuthorization.
	slowPolicies bool
	askedForJSON bool              // with the parameter ContentType
	s3           *auth.S3Signature // set if the request is for S3; who is then known before the body is read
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
	if c.memory != nil {
		ctx = bounded.WithReservation(ctx, c.memory)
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
	if !c.action.Mutates && !c.action.Hosts && !c.isElsewhere() {
		return c.read(ctx, in)
	}
	if c.action.IsPoll() {
		return c.poll(ctx, in)
	}
	return c.carryOut(ctx, in)
}

// carryOut has the leader run the action.
func (c *exchange) carryOut(ctx context.Context, in wire.Input) (wire.Output, error) {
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

// try handles a dry run.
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

// call returns the handler's argument for a transaction.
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

// lead runs a write, or an action that needs the hosts, on the leader.
func (c *exchange) lead(ctx context.Context, in wire.Input) (wire.Output, error) {
	if c.isElsewhere() {
		return nil, store.ErrNotLeader // the call waits for the next leader
	}
	if !c.action.Mutates {
		return c.read(ctx, in)
	}
	for range 3 {
		if out, err := c.leadOnce(ctx, in); !errors.Is(err, errAuthorizeAgain) {
			return out, err
		}
	}
	return nil, errOverloaded
}

// errAuthorizeAgain says that a change must be authorized again, and that this takes too long for the single writer.
var errAuthorizeAgain = errors.New("the request's resources may have changed")

// quickAuthorization is the longest authorization that a transaction repeats itself. Most take microseconds.
const quickAuthorization = 10 * time.Millisecond

func (c *exchange) leadOnce(ctx context.Context, in wire.Input) (wire.Output, error) {
	view, began := c.s.db.Stale(), time.Now()
	if err := c.authorize(ctx, view, in); err != nil {
		return nil, err
	}
	c.slowPolicies = time.Since(began) > quickAuthorization

	prepared, err := c.action.Prepare(c.call(ctx, view.ReadOnly(), nil).Within(ctx), in)
	if err != nil {
		return nil, err
	}
	if c.size > rehearsedFrom || c.action.Rehearsed {
		if _, err := store.Rehearse(view, func(tx *store.Tx) error {
			_, err := c.apply(c.call(ctx, tx, prepared), in)
			return err
		}); err != nil {
			return nil, changeError(err)
		}
	}
	return c.mutate(ctx, view, in, prepared)
}

// rehearsedFrom is the size of a request from which its change is first tried on a copy of the state. A request that is
// refused then never occupies the single writer, and an accepted request finds its documents already parsed.
const rehearsedFrom = 8 << 10

// apply runs the handler, once for each client token.
func (c *exchange) apply(call *action.Call, in wire.Input) (wire.Output, error) {
	if token := c.token(in); token != nil {
		return token.once(call, c.action, in)
	}
	return c.action.Call(call, in)
}

func changeError(err error) error {
	if errors.Is(err, store.ErrTooLarge) {
		return errTooMuch
	}
	return err
}

// mutate runs a write. authorized is the state against which it was authorized.
func (c *exchange) mutate(ctx context.Context, authorized store.View, in wire.Input, prepared any) (wire.Output, error) {
	meta := store.Meta{Action: c.service.Policy + ":" + c.action.Name, Actor: c.who.ARN(), RequestID: c.id}
	var out wire.Output
	var made string
	err := c.s.db.Update(ctx, meta, func(tx *store.Tx) (err error) {
		began := time.Now()
		defer func() { c.s.work.chargeTransaction(c.who.Account, time.Since(began)) }()
		account := store.Accounts.Get(tx, c.who.Account)
		if account == nil && store.Accounts.Get(authorized, c.who.Account) != nil { // it was deleted meanwhile
			return auth.Unknown(c.who.Service)
		}
		if account.Locked() || references(tx) != references(authorized) {
			if c.slowPolicies && !account.Locked() {
				return errAuthorizeAgain
			}
			if err := c.authorize(ctx, tx.View, in); err != nil {
				return err
			}
		}
		call := c.call(ctx, tx, prepared)
		defer func() { made = call.Made }()
		before := tx.Savepoint()
		if out, err = c.apply(call, in); err != nil {
			return err
		}
		if c.action.IsPoll() && len(tx.ChangesSince(before)) == 0 {
			return errNothing
		}
		if c.action.Data {
			return nil
		}
		return trail.Announce(tx, c.trailCall(), out)
	})
	failpoint.Hit("server.committed." + c.name)
	if err == nil {
		c.await(ctx, made)
	}
	return out, changeError(err)
}

// awaited is how long a response waits for the action's result. Clients time out after a minute.
const awaited = 20 * time.Second

// await waits a limited time for the change that the action started to take effect.
func (c *exchange) await(ctx context.Context, made string) {
	ctx, cancel := context.WithTimeout(ctx, awaited)
	defer cancel()

	// If the change does not arrive in time, the client gets the response anyway.
	_ = backoff.Between(time.Millisecond, 50*time.Millisecond).Poll(ctx, func() (bool, error) {
		return c.action.Arrived(c.call(ctx, c.s.db.Stale().ReadOnly(), nil), made), nil
	})
}

// fail writes an error, and logs it once if it is the server's own.
func (c *exchange) fail(err error) {
	if c.service == nil {
		c.service = c.guess()
		c.speaks = c.service.Spoken(c.r)
	}
	e, own := clientError(err)
	if own {
		c.s.log.Error("request failed", "request_id", c.id, "action", c.name, "account", c.who.Account, "err", c.redact(err))
	}
	cause := e.Cause
	e = c.service.Refusal(e)
	c.audit(e, nil)
	e = c.withCause(e, cause)
	c.service.SetHead(c.speaks, c.w.Header(), e)
	c.write(e.Status, e.Code, c.service.AppendError(nil, c.speaks, e, c.id))
}

// redact returns the text of an error for the log, without the request's sensitive values.
func (c *exchange) redact(err error) string {
	if c.action == nil {
		return err.Error()
	}
	return trail.Redact(err.Error(), c.request, c.action.Sensitive)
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
	c.leave()
	if size := int64(len(b)); size > trusted {
		c.s.unsent.add(size, c.answers())
		defer c.s.unsent.give(size, c.answers())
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
