package server

import (
	"context"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/bounded"
)

// A request reserves the memory that it may need before its body is parsed, and waits if its account has too much reserved.
// Work that expands its input enlarges the reservation through a bounded.Budget.
const (
	// The reservation is requestBase, and expansion times the body. A test checks every action against these figures.
	requestBase = 1 << 20
	expansion   = 32

	// defaultMemory stands for an unknown Config.Memory.
	defaultMemory = 8 << 30
	// Requests may reserve 1/memoryParts of the server's memory, and one account 1/memoryParts of that.
	memoryParts = 4
	// mostReserved also limits the threads that requests hold while they are measured.
	mostReserved = 4 << 30
)

// requestMemory is the memory of the requests in progress.
type requestMemory struct {
	all   *semaphore.Weighted
	share int64

	mu       sync.Mutex
	accounts map[string]*semaphore.Weighted
}

func newRequestMemory(server int64) *requestMemory {
	total := min(server/memoryParts, mostReserved)
	return &requestMemory{all: semaphore.NewWeighted(total), share: total / memoryParts, accounts: map[string]*semaphore.Weighted{}}
}

// reserve waits for the memory of a request with a body of some size. stored is the size of the account's state, with which
// its answers grow.
func (m *requestMemory) reserve(ctx context.Context, account string, body int, stored int64) (*reservation, error) {
	r := m.empty(account)
	needed := max(requestBase+expansion*int64(body), min(stored, m.share)/2)
	if err := r.Renew(ctx, int(needed)); err != nil {
		return nil, err
	}
	return r, nil
}

// empty returns a reservation that holds nothing yet.
func (m *requestMemory) empty(account string) *reservation {
	m.mu.Lock()
	defer m.mu.Unlock()

	if m.accounts[account] == nil {
		m.accounts[account] = semaphore.NewWeighted(m.share)
	}
	return &reservation{of: m, own: m.accounts[account]}
}

// reservation is the memory of one request. It never exceeds the account's share. On a server whose shares are smaller than
// bounded.MaxBudget, a request that holds the whole share may therefore use more than it has reserved.
type reservation struct {
	of   *requestMemory
	own  *semaphore.Weighted // the account's share
	held int64
}

// Grow implements bounded.Reservation.
func (r *reservation) Grow(bytes int) bool {
	needed := min(int64(bytes), r.of.share)
	if needed <= r.held {
		return true
	}

	// Growing in steps keeps most calls away from the semaphores' locks.
	more := min(needed+requestBase, r.of.share) - r.held
	if !r.own.TryAcquire(more) {
		return false
	}
	if !r.of.all.TryAcquire(more) {
		r.own.Release(more)
		return false
	}

	r.held += more
	return true
}

// Renew implements bounded.Reservation.
func (r *reservation) Renew(ctx context.Context, bytes int) error {
	r.free()

	ctx, cancel := context.WithTimeout(ctx, maxWait)
	defer cancel()

	needed := min(int64(bytes), r.of.share)
	if r.own.Acquire(ctx, needed) != nil {
		return errCrowded
	}
	if r.of.all.Acquire(ctx, needed) != nil {
		r.own.Release(needed)
		return errCrowded
	}

	r.held = needed
	return nil
}

func (r *reservation) free() {
	if r.held == 0 {
		return
	}
	r.of.all.Release(r.held)
	r.own.Release(r.held)
	r.held = 0
}

// turnReservation is the memory of one turn of a control loop. It never waits, because the turn occupies one of the loop's
// few workers, and perhaps the store's writer.
type turnReservation struct{ *reservation }

// Grow implements bounded.Reservation. Small turns reserve nothing, so that a flood of requests cannot stop them.
func (t turnReservation) Grow(bytes int) bool {
	return bytes <= requestBase || t.reservation.Grow(bytes)
}

// Renew implements bounded.Reservation.
func (turnReservation) Renew(context.Context, int) error { return errCrowded }

// WithinMemoryShares returns a loop whose turns take their bounded.Budget from the same shares as requests.
func (s *Server) WithinMemoryShares(l reconcile.Loop) reconcile.Loop {
	if l.Account == nil {
		return l
	}

	do := l.Do
	l.Do = func(ctx context.Context, db store.DB, key string, now time.Time) (time.Duration, error) {
		r := s.memory.empty(l.Account(db.Stale(), key))
		defer r.free()
		return do(bounded.WithReservation(ctx, turnReservation{r}), db, key, now)
	}
	return l
}
