package nameserver

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
)

// Grace is how long a server without a leader still answers from the results of health checks. It is much longer than
// an election, and about as long as a check takes to notice a failure.
const Grace = time.Minute

const (
	// catchUpTimeout bounds one attempt to catch up with the leader, and catchUpPause follows a failed one.
	catchUpTimeout = 10 * time.Second
	catchUpPause   = 200 * time.Millisecond
)

// Cluster is what a server knows about the other servers.
type Cluster interface {
	// HasLeader reports whether this server leads, or hears from a leader.
	HasLeader() bool
	// LeaderMoved returns a channel that is closed when the result of HasLeader may have changed.
	LeaderMoved() <-chan struct{}
	// Read returns when this server has all changes that the leader has committed.
	Read(ctx context.Context) (store.View, error)
}

// LeaderWatch knows how far a server's copy of the state can be trusted. With a nil watch, it can be trusted completely.
type LeaderWatch struct {
	caughtUp, healthCurrent atomic.Bool
}

// Incomplete reports whether the server may lack records. A server that has just started has only its last snapshot,
// which can be days old, until a leader tells it which entries of its log are committed.
func (w *LeaderWatch) Incomplete() bool { return w != nil && !w.caughtUp.Load() }

// StaleHealth reports whether the stored results of health checks are too old to answer from. Only the leader runs the
// checks, so the results on a server without a leader never change, even if this site's endpoints have failed.
func (w *LeaderWatch) StaleHealth() bool { return w != nil && !w.healthCurrent.Load() }

// Run follows the cluster until ctx ends.
func (w *LeaderWatch) Run(ctx context.Context, c Cluster) {
	var expiry <-chan time.Time // nil while there is a leader
	for {
		moved := c.LeaderMoved()
		var retry <-chan time.Time

		if c.HasLeader() {
			expiry = nil
			if w.StaleHealth() && !w.catchUp(ctx, c) {
				retry = time.After(catchUpPause)
			}
		} else if expiry == nil {
			expiry = time.After(Grace)
		}

		select {
		case <-moved:
		case <-retry:
		case <-expiry:
			w.healthCurrent.Store(false)
		case <-ctx.Done():
			return
		}
	}
}

// catchUp waits for the changes that the server has missed, and reports whether it has got them.
func (w *LeaderWatch) catchUp(ctx context.Context, c Cluster) bool {
	ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()
	if _, err := c.Read(ctx); err != nil {
		return false
	}

	w.caughtUp.Store(true)
	w.healthCurrent.Store(true)
	return true
}
