package server

import (
	"context"
	"sync"

	"golang.org/x/sync/semaphore"
)

// A request reserves the memory that it may need before its body is parsed, and waits if its account has too much reserved.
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
func (m *requestMemory) reserve(ctx context.Context, account string, body int, stored int64) (free func(), err error) {
	m.mu.Lock()
	own := m.accounts[account]
	if own == nil {
		own = semaphore.NewWeighted(m.share)
		m.accounts[account] = own
	}
	m.mu.Unlock()

	n := min(max(requestBase+expansion*int64(body), min(stored, m.share)/2), m.share)
	ctx, cancel := context.WithTimeout(ctx, maxWait)
	defer cancel()
	if own.Acquire(ctx, n) != nil {
		return nil, errCrowded
	}
	if m.all.Acquire(ctx, n) != nil {
		own.Release(n)
		return nil, errCrowded
	}
	return func() {
		m.all.Release(n)
		own.Release(n)
	}, nil
}
