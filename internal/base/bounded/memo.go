package bounded

import (
	"container/list"
	"crypto/sha256"
	"encoding/binary"
	"io"
	"sync"
)

// Memo remembers recent results of a slow function of some texts. With it, a rehearsal outside the store's single writer
// does the work, and the transaction finds the result. The zero Memo keeps nothing; set Bytes.
type Memo[T any] struct {
	// Bytes limits the Footprint of all results. A result that is larger than half of it is not kept, because it would
	// displace most of the others.
	Bytes int

	results recentlyUsed
}

type memoized[T any] struct {
	value T
	err   error
}

// Get returns the result of compute, which must depend only on the texts. Callers share the result, and must not modify it.
func (m *Memo[T]) Get(compute func() (T, error), texts ...string) (T, error) {
	key := digestOf(texts)
	if known, ok := m.results.get(key).(memoized[T]); ok {
		return known.value, known.err
	}

	value, err := compute()
	m.results.put(key, memoized[T]{value, err}, texts, m.Bytes)
	return value, err
}

// Find returns the value that Keep has stored for some texts. Find and Keep are for a function whose errors can pass.
func (m *Memo[T]) Find(texts ...string) (value T, found bool) {
	known, found := m.results.get(digestOf(texts)).(memoized[T])
	return known.value, found
}

// Keep stores a value for some texts.
func (m *Memo[T]) Keep(value T, texts ...string) {
	m.results.put(digestOf(texts), memoized[T]{value: value}, texts, m.Bytes)
}

// Forget removes the result for some texts.
func (m *Memo[T]) Forget(texts ...string) { m.results.forget(digestOf(texts)) }

type digest = [sha256.Size]byte

func digestOf(texts []string) digest {
	h := sha256.New()
	for _, text := range texts {
		h.Write(binary.AppendUvarint(nil, uint64(len(text))))
		_, _ = io.WriteString(h, text) // a hash accepts everything
	}
	return digest(h.Sum(nil))
}

// recentlyUsed is the part of a Memo that does not depend on the type of its results.
type recentlyUsed struct {
	mu    sync.Mutex
	byKey map[digest]*list.Element
	order list.List // of entry, the most recently used first
	bytes int
}

type entry struct {
	key    digest
	result any
	bytes  int
}

// entryOverhead is the memory of an entry, its element of the list, and its slot in the map.
const entryOverhead = 192

// get returns a result, or nil.
func (r *recentlyUsed) get(key digest) any {
	r.mu.Lock()
	defer r.mu.Unlock()

	element := r.byKey[key]
	if element == nil {
		return nil
	}
	r.order.MoveToFront(element)
	return element.Value.(entry).result
}

func (r *recentlyUsed) put(key digest, result any, texts []string, limit int) {
	bytes, hasStrings := measure(result)
	bytes += entryOverhead

	// A string in the result can be a piece of one of the texts, and then keeps the whole text in memory.
	if hasStrings {
		for _, text := range texts {
			bytes += len(text)
		}
	}
	if bytes > limit/2 {
		return
	}

	r.mu.Lock()
	defer r.mu.Unlock()

	r.remove(r.byKey[key])
	for r.bytes+bytes > limit {
		r.remove(r.order.Back())
	}

	if r.byKey == nil {
		r.byKey = map[digest]*list.Element{}
	}
	r.byKey[key] = r.order.PushFront(entry{key, result, bytes})
	r.bytes += bytes
}

func (r *recentlyUsed) forget(key digest) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.remove(r.byKey[key])
}

// remove does nothing for nil.
func (r *recentlyUsed) remove(element *list.Element) {
	if element == nil {
		return
	}
	removed := r.order.Remove(element).(entry)
	delete(r.byKey, removed.key)
	r.bytes -= removed.bytes
}
