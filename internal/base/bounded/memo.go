package bounded

import (
	"crypto/sha256"
	"encoding/binary"
	"io"
	"sync"
)

// Memo remembers recent results of a slow function of some texts. With it, a rehearsal outside the store's single writer
// does the work, and the transaction finds the result. The zero Memo is not usable; set Size.
type Memo[T any] struct {
	// Size is how many results are kept at least. At most twice as many are.
	Size int

	mu          sync.Mutex
	recent, old map[[sha256.Size]byte]memoized[T]
}

type memoized[T any] struct {
	value T
	err   error
}

// Get returns the result of compute, which must depend only on the texts. Callers share the result, and must not modify it.
func (m *Memo[T]) Get(compute func() (T, error), texts ...string) (T, error) {
	h := sha256.New()
	for _, text := range texts {
		h.Write(binary.AppendUvarint(nil, uint64(len(text))))
		_, _ = io.WriteString(h, text) // a hash accepts everything
	}
	key := [sha256.Size]byte(h.Sum(nil))

	m.mu.Lock()
	result, found := m.recent[key]
	if !found {
		result, found = m.old[key]
	}
	m.mu.Unlock()
	if !found {
		result.value, result.err = compute()
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	if m.recent == nil || len(m.recent) >= m.Size {
		m.recent, m.old = map[[sha256.Size]byte]memoized[T]{}, m.recent
	}
	m.recent[key] = result
	return result.value, result.err
}
