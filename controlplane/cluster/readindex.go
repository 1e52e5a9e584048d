package cluster

import (
	"context"
	"sync"

	"github.com/micacloud/mica/controlplane/state/consensus"
)

// asker batches read-index requests. Callers that arrive while a request is in flight share the next request. A
// response is valid only for callers that arrived before its request was sent.
type asker struct {
	ask func(ctx context.Context, leader consensus.Server) (int64, error)

	mu   sync.Mutex
	busy bool
	next *question
}

type question struct {
	leader consensus.Server
	done   chan struct{}
	rev    int64
	err    error
}

// share returns the response to a request that is sent after share was called.
func (a *asker) share(ctx context.Context, leader consensus.Server) (int64, error) {
	a.mu.Lock()
	q := a.next
	if q == nil || q.leader != leader {
		q = &question{leader: leader, done: make(chan struct{})}
		if a.busy && a.next == nil {
			a.next = q
		} else {
			// No request is in flight, or the queued request is for another leader.
			a.busy = true
			go a.run(q)
		}
	}
	a.mu.Unlock()
	select {
	case <-q.done:
		return q.rev, q.err
	case <-ctx.Done():
		return 0, ctx.Err()
	}
}

func (a *asker) run(q *question) {
	for q != nil {
		ctx, cancel := context.WithTimeout(context.Background(), askLimit)
		q.rev, q.err = a.ask(ctx, q.leader)
		cancel()
		close(q.done)
		a.mu.Lock()
		q, a.next = a.next, nil
		a.busy = q != nil
		a.mu.Unlock()
	}
}
