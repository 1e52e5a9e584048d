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

// Forwarder sends writes to the leader.
type Forwarder interface {
	// Leads reports whether this server is the leader.
	Leads() bool
	// Forward runs a call on the leader, and returns the members of its response as Run does. An *apierr.Error comes
	// from the action. store.ErrNotLeader means that nothing was done. Any other error is store.ErrUnknownOutcome.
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
	// Again says that the call is safe to retry on another leader, even if this leader may have run it.
	Again bool `json:"-"`
}

// patience is how long a call waits for a leader, when it is certain that nothing was
// done yet or that doing it again is safe.
const patience = 10 * time.Second

// change runs an action on the leader, which may be this server. It retries while it is certain that nothing was done.
// With a client token it always retries, because a second run then returns the first run's response.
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
		select { // pause briefly: an election takes longer, and a leader that refuses is about to lose one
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

// Run runs a call that another server forwarded, and returns the response's members in the call's protocol. It does
// what that server would do as the leader. That server has already handled the signature, the rate limit and a dry run.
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
		return nil, store.ErrNotLeader // this server runs an older release than the caller; nothing was done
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
	refusal, _ := clientError(err) // a timeout is retryable, as it is on the server that got the request
	return nil, refusal
}

// view returns a state with all writes that were acknowledged before the call. A read is safe to retry, so it waits for
// a leader.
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
		_ = peers.Settled(settle) // Read reports any failure
		cancel()
	}
}
