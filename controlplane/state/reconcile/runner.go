package reconcile

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/loop"
)

// Runner runs loops on the leader. A failure or a panic of one step is logged and retried.
type Runner struct {
	DB      store.DB
	Log     *slog.Logger
	Metrics *Metrics // may be nil
	// Interval replaces the default of Loop.Interval, for tests that let days pass.
	Interval time.Duration
	// Shares limits the time that an account's keys take. It may be nil.
	Shares Shares
	// CheckGrowth returns an error if an account may not store what a transaction has added. It may be nil.
	CheckGrowth func(store.Reader, store.Growth) error
}

// Run runs loops until ctx ends, and then waits for their steps. Call it once for each term as the leader.
func (r Runner) Run(ctx context.Context, loops ...Loop) {
	var all sync.WaitGroup
	defer all.Wait()

	running := make([]*loop.Loop[string], len(loops))
	for n, l := range loops {
		running[n] = r.prepare(l)
	}

	// The feed starts before the first scans, so that no write falls between them.
	if slices.ContainsFunc(loops, func(l Loop) bool { return l.Hint != nil }) {
		feed := r.DB.Follow()
		all.Go(func() { r.follow(ctx, feed, loops, running) })
	}
	for n, l := range loops {
		all.Go(func() { r.runOne(ctx, l, running[n]) })
		if l.Wake != nil {
			all.Go(func() { forward(ctx, l.Wake, running[n]) })
		}
	}
}

// prepare fills in a loop's defaults.
func (r Runner) prepare(l Loop) *loop.Loop[string] {
	pauses := cmp.Or(l.Backoff, backoff.Between(100*time.Millisecond, 10*time.Second))

	out := &loop.Loop[string]{
		Name: l.Name, Log: r.Log, Observe: r.Metrics.observer(l.Name), Backoff: pauses, Workers: max(l.Workers, 1),
		Resync: cmp.Or(l.Interval, r.Interval, time.Second), Timeout: cmp.Or(l.Timeout, 10*time.Second),
		Keys: func() iter.Seq[string] { return l.Keys(r.DB.Stale()) },
		Do: func(ctx context.Context, key string) (time.Duration, error) {
			again, err := r.do(ctx, l, key)
			if errors.Is(err, store.ErrNotLeader) { // the term is ending, and the next leader continues
				return pauses.First, nil
			}
			return again, err
		},
	}
	if l.Account != nil {
		out.Share = func(key string) string { return l.Account(r.DB.Stale(), key) }
	}
	if l.Account != nil && r.Shares != nil && !l.Urgent {
		out.Delay = func(account string) time.Duration { return r.Shares.Delay(account, l.Name) }
	}
	return out
}

func (r Runner) runOne(ctx context.Context, l Loop, running *loop.Loop[string]) {
	defer r.Metrics.forget(l.Name)

	if l.Begin != nil {
		l.Begin()
	}
	if l.End != nil {
		defer l.End()
	}
	running.Run(ctx)
}

// follow passes each written row to the loops that want hints.
func (r Runner) follow(ctx context.Context, feed *store.Follower, loops []Loop, running []*loop.Loop[string]) {
	for range store.Commits(r.DB, ctx.Done()) {
		wrote, known := feed.Next()
		for n, l := range loops {
			if l.Hint == nil {
				continue
			}
			if !known {
				running[n].HintAll()
			}
			for _, w := range wrote {
				l.Hint(feed.View(), w, running[n].Hint)
			}
		}
	}
}

func forward(ctx context.Context, wake <-chan struct{}, to *loop.Loop[string]) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-wake:
			to.HintAll()
		}
	}
}
