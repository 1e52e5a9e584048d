package server

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/base/bounded"
)

// Every way into the server takes an authenticated caller through the steps of this file before it parses a body: actions,
// objects, tunnels, the console's own paths, and calls that another server has forwarded.

// admitCaller refuses a caller whose account is throttled or locked.
func (s *Server) admitCaller(ctx context.Context, account string, class rateClass) error {
	now := time.Now()
	s.work.saw(account, now)
	if !s.throttle.allow(account, class, now) {
		return errThrottled
	}
	if accounts.Refusal(s.db.Stale(), account) == nil {
		return nil
	}
	view, err := s.view(ctx) // the account may just have been resumed
	if err != nil {
		return err
	}
	return accounts.Refusal(view, account)
}

// begin reserves the memory for a body of some size, and counts this goroutine's work for an account until it calls end.
func (s *Server) begin(ctx context.Context, account string, body int) (memory *reservation, end func(), err error) {
	stored := int64(0)
	if account != s.cfg.Operator && account != "" {
		stored = store.AccountBytes(s.db.Stale(), account)
	}
	memory, err = s.memory.reserve(ctx, account, body, stored)
	if err != nil {
		return nil, nil, err
	}
	stop := s.work.measure(account)
	return memory, func() {
		stop()
		memory.free()
	}, nil
}

// Admit is for the console, which authenticates its own callers. It refuses a locked or throttled account, and waits while
// the account has used up its share of the server.
func (s *Server) Admit(ctx context.Context, account string) error {
	if err := s.admitCaller(ctx, account, consoleRate); err != nil {
		return err
	}
	done, err := s.work.wait(ctx, account)
	if err == nil {
		done()
	}
	return err
}

// Work runs fn within an account's shares of memory and processor time. body is the size of what fn parses. fn must not wait
// for a client.
func (s *Server) Work(ctx context.Context, account string, body int, fn func() error) error {
	return s.withinShares(ctx, account, body, func(context.Context) error { return fn() })
}

// withinShares is Work for an action. The context of fn has the reservation, which the action can enlarge.
func (s *Server) withinShares(ctx context.Context, account string, body int, fn func(context.Context) error) error {
	done, err := s.work.wait(ctx, account)
	if err != nil {
		return err
	}
	defer done()
	memory, end, err := s.begin(ctx, account, body)
	if err != nil {
		return err
	}
	defer end()
	return fn(bounded.WithReservation(ctx, memory))
}
