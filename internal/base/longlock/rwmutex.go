package longlock

import (
	"context"
	"math"
	"sync"

	"golang.org/x/sync/semaphore"
)

// RWMutex is to sync.RWMutex what Mutex is to sync.Mutex. A waiting writer holds back new readers.
type RWMutex struct {
	once   sync.Once
	shares *semaphore.Weighted
}

// A reader takes one share, and a writer takes them all.
const allShares = math.MaxInt32

func (m *RWMutex) take(shares int64) {
	m.once.Do(func() { m.shares = semaphore.NewWeighted(allShares) })
	_ = m.shares.Acquire(context.Background(), shares) // it fails only when its context ends
}

// Lock takes the mutex for writing.
func (m *RWMutex) Lock() { m.take(allShares) }

// Unlock undoes Lock.
func (m *RWMutex) Unlock() { m.shares.Release(allShares) }

// RLock takes the mutex for reading.
func (m *RWMutex) RLock() { m.take(1) }

// RUnlock undoes RLock.
func (m *RWMutex) RUnlock() { m.shares.Release(1) }
