package server

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Forwarder has changes made by the server that leads.
type Forwarder interface {
	// Leads reports whether this server does.
	Leads() bool
	// Forward has the leader run a call, and returns the members of its answer as Run does. An
	// *apierr.Error is the action's; store.ErrNotLeader says that nothing was done, and
	// anything else is store.ErrUnknownOutcome.
	Forward(ctx context.Context, call Forwarded) ([]byte, error)
	// Settled waits until this server or another leads.
	Settled(ctx context.Context) error
}

// Forwarded is a call that another server has authenticated and decoded.
type Forwarded struct {
	Service string
	wire.Request
	Who       action.Identity
	RequestID string
	// Again says that another leader can be asked as well, though this one may have done it.
	Again bool `json:"-"`
}

// patience is how long a call waits for a leader, when it is certain that nothing was
// done yet or that doing it again is safe.
const patience = 10 * time.Second

// change has an action carried out by the leader, here or elsewhere. While it is
// certain that nothing was done it tries again; with a client token always, as the token
// makes a second run the answer of the first.
func (c *exchange) change(ctx context.Context, in wire.Input) (wire.Output, error) {
	peers := c.s.cfg.Cluster
	again := c.token(in) != nil
	limit := c.began.Add(patience)
	for {
		out, err := c.attempt(ctx, in, again)
		retry := errors.Is(err, store.ErrNotLeader) || (again && errors.Is(err, store.ErrUnknownOutcome))
		if !retry || ctx.Err() != nil || time.Now().After(limit) {
			return out, err
		}
		select { // an election takes longer, and a leader that says no is about to lose one
		case <-ctx.Done():
			return out, err
		case <-time.After(10 * time.Millisecond):
		}
		settle, cancel := context.WithDeadline(ctx, limit)
		lost := peers.Settled(settle)
		cancel()
		if lost != nil {
			return out, err
		}
	}
}

// isElsewhere reports whether the call needs data that this server does not store.
func (c *exchange) isElsewhere() bool { return slices.Contains(c.s.cfg.Elsewhere, c.service.Name) }

func (c *exchange) attempt(ctx context.Context, in wire.Input, again bool) (wire.Output, error) {
	if peers := c.s.cfg.Cluster; !peers.Leads() {
		b, err := peers.Forward(ctx, Forwarded{Service: c.service.Name, Request: *c.request, Who: c.who, RequestID: c.id, Again: again})
		return protocol.Raw(b), err
	}
	return c.lead(ctx, in)
}

// Run carries out a call that another server forwarded, and returns the answer's members, as
// its protocol has them. It does what that server would do if it led: the signature, the
// rate limit and the dry run were there.
func (s *Server) Run(ctx context.Context, call Forwarded) (answer []byte, err error) {
	c := &exchange{
		s: s, began: time.Now(), id: call.RequestID, service: s.registry.Service(call.Service), who: call.Who,
		request: &call.Request, size: call.Size(),
	}
	defer func() {
		if p := recover(); p != nil {
			answer, err = nil, fmt.Errorf("panic: %v\n%s", p, debug.Stack())
		}
		if _, own := clientError(err); err != nil && own {
			s.log.Error("forwarded request failed", "request_id", call.RequestID, "action", call.Action, "account", call.Who.Account, "err", c.redact(err))
		}
	}()
	if c.service == nil {
		return nil, store.ErrNotLeader // an older program than the caller's: nothing was done
	}
	c.speaks = c.service.Agreed(call.Protocol)
	if c.action, err = s.registry.Find(c.service, call.Action); err != nil {
		return nil, err
	}
	c.name = c.action.Name
	s.used(call.Who, c.began)
	s.work.saw(call.Who.Account, c.began)
	var out wire.Output
	err = s.withinShares(ctx, call.Who.Account, c.size, func(ctx context.Context) error {
		in, err := c.action.Read(c.request)
		if err == nil {
			out, err = c.lead(ctx, in)
		}
		return err
	})
	switch {
	case err == nil:
		return c.speaks.AppendMembers(nil, out), nil
	case errors.Is(err, store.ErrNotLeader), errors.Is(err, store.ErrUnknownOutcome):
		return nil, err
	}
	refusal, _ := clientError(err) // what is only late may be tried again, here as on the server that got the request
	return nil, refusal
}

// view returns a state with all that was answered before the call. A question changes
// nothing, so it waits for a leader.
func (s *Server) view(ctx context.Context) (store.View, error) {
	limit := time.Now().Add(patience)
	for {
		v, err := s.db.Read(ctx)
		peers := s.cfg.Cluster
		if err == nil || peers == nil || !errors.Is(err, store.ErrNotLeader) || time.Now().After(limit) {
			return v, err
		}
		if !backoff.Sleep(ctx, 10*time.Millisecond) {
			return v, err
		}
		settle, cancel := context.WithDeadline(ctx, limit)
		_ = peers.Settled(settle) // what comes of it, Read says
		cancel()
	}
}
