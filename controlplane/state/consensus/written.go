package consensus

import (
	"context"
	"errors"
	"sync/atomic"

	"github.com/micacloud/mica/controlplane/state/store"
)

type writtenKey struct{}

// WatchWrites returns a context, and a function that reports whether an update with that context may have been applied.
// ErrNotLeader speaks only for one update, so a caller that wants to repeat a whole request must also ask this.
func WatchWrites(ctx context.Context) (_ context.Context, written func() bool) {
	flag := new(atomic.Bool)
	return context.WithValue(ctx, writtenKey{}, flag), flag.Load
}

// noteOutcome reports an update's result to WatchWrites.
func noteOutcome(ctx context.Context, err error) {
	if err != nil && !errors.Is(err, store.ErrUnknownOutcome) {
		return
	}
	if flag, watched := ctx.Value(writtenKey{}).(*atomic.Bool); watched {
		flag.Store(true)
	}
}
