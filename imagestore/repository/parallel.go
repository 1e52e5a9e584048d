package repository

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
)

const (
	// defaultRequests is the maximum number of requests in flight to a store that sets no limit, such as a folder.
	defaultRequests = 16
	minRequests     = 4  // slow requests never lower the limit below this
	initialRequests = 64 // the limit before any request has been timed
	// slowRequest is how long a request may take, with its retries, before the limit on parallel requests is lowered.
	slowRequest = 2 * time.Second
)

// maxRequestsOf returns how many parallel requests a store needs to reach its full speed.
func maxRequestsOf(b Blobs) int {
	if p, ok := b.(interface{ requests() int }); ok {
		return p.requests()
	}
	return defaultRequests
}

// window is a semaphore that limits the parallel requests to one repository, and with them the memory that they use.
// Each request takes one slot. The number of slots grows with each quick request and shrinks with each slow one, so
// that a distant store is kept busy, and a slow link or a store that throttles is not flooded. Waiters are served in
// order.
//
// The holder of a slot must not wait for another slot, or it may deadlock.
type window struct {
	maxLimit int // upper bound for limit

	mu      sync.Mutex
	limit   int             // number of slots
	used    int             // number of slots that are taken
	waiters []chan struct{} // one for each waiting acquire; closed when it gets a slot
}

func newWindow(most int) *window { return &window{maxLimit: most, limit: min(most, initialRequests)} }

// StartSlowly makes the repository begin with few requests at once. On a slow link, many requests would all finish late, and an
// interruption would lose them all.
func (r *Repository) StartSlowly() {
	r.window.mu.Lock()
	defer r.window.mu.Unlock()
	r.window.limit = min(r.window.limit, minRequests)
}

// acquire waits for a slot. The caller calls release when its request has ended.
func (w *window) acquire(ctx context.Context) (release func(), err error) {
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}

	granted := make(chan struct{})
	w.mu.Lock()
	w.waiters = append(w.waiters, granted)
	w.grant()
	w.mu.Unlock()

	select {
	case <-granted:
		began := time.Now()
		return func() { w.release(time.Since(began)) }, nil
	case <-ctx.Done():
	}

	// The context has ended. Leave the queue, or return the slot if it was granted meanwhile.
	w.mu.Lock()
	defer w.mu.Unlock()
	if i := slices.Index(w.waiters, granted); i >= 0 {
		w.waiters = slices.Delete(w.waiters, i, i+1)
	} else {
		w.used--
		w.grant()
	}
	return nil, context.Cause(ctx)
}

// release frees a slot, and adjusts the number of slots by how long the request took.
func (w *window) release(took time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if took > slowRequest {
		w.limit = max(w.limit-2, minRequests)
	} else {
		w.limit = min(w.limit+1, w.maxLimit)
	}
	w.used--
	w.grant()
}

// grant gives the free slots to the longest waiters. The caller holds w.mu.
func (w *window) grant() {
	for w.used < w.limit && len(w.waiters) > 0 {
		close(w.waiters[0])
		w.waiters = w.waiters[1:]
		w.used++
	}
}

// forEachParallel calls do for all items in parallel, each call in a slot of the window. The first error cancels the
// other calls.
func forEachParallel[T any](ctx context.Context, w *window, items []T, do func(context.Context, T) error) error {
	g, running := errgroup.WithContext(ctx)
	for _, item := range items {
		release, err := w.acquire(running)
		if err != nil {
			return cmp.Or(g.Wait(), err) // a request's error is more specific than the context's
		}
		g.Go(func() error {
			defer release()
			return do(running, item)
		})
	}
	return g.Wait()
}
