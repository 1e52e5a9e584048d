// Package loop runs level-triggered reconciliation. A loop receives hints which key may be
// wrong, never what happened to it; it looks, and makes it right. Hints only cut
// latency: a resync walks every key, desired or observed, so what no hint told is
// found by the same path.
package loop

import (
	"container/heap"
	"context"
	"fmt"
	"iter"
	"log/slog"
	"runtime/debug"
	"sync"
	"time"
)

// Func makes one key right. It must be idempotent and safe to stop anywhere. A
// positive again asks to be called for the key after that time.
type Func[K comparable] func(ctx context.Context, key K) (again time.Duration, err error)

// Loop drives a Func. The exported fields are set before Run and not changed.
type Loop[K comparable] struct {
	Name    string
	Do      Func[K]
	Keys    func() iter.Seq[K] // every key that exists on either side
	Resync  time.Duration      // between full scans
	Backoff [2]time.Duration   // the first pause after an error, and the longest
	Timeout time.Duration      // for one Do
	Workers int                // how many keys at once
	Log     *slog.Logger
	// Share says whose a key is. Shares take turns, and a share that runs nothing need not wait for the others' workers.
	// Nil puts all keys into one share.
	Share func(K) string

	mu      sync.Mutex
	wake    chan struct{}
	due     queue[K]         // the first first
	dirty   map[K]*entry[K]  // those in due
	running map[K]*time.Time // when the key is due again; nil: it is not
	fails   map[K]int
	turns   turns[K] // the keys that are due and wait for a worker
}

// Hint marks key as perhaps wrong. It never blocks and carries no payload.
func (l *Loop[K]) Hint(key K) { l.at(key, time.Now()) }

// HintAll marks every key.
func (l *Loop[K]) HintAll() {
	for k := range l.Keys() {
		l.Hint(k)
	}
}

func (l *Loop[K]) at(key K, t time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.init()
	if again, ok := l.running[key]; ok { // its end puts it in line
		if again == nil || t.Before(*again) {
			l.running[key] = &t
		}
		return
	}
	if !l.turns.has(key) {
		l.put(key, t)
		l.kick()
	}
}

// put has a key due at a time, if it is not before; the caller holds mu.
func (l *Loop[K]) put(key K, t time.Time) {
	switch e := l.dirty[key]; {
	case e == nil:
		e = &entry[K]{key: key, at: t}
		l.dirty[key] = e
		heap.Push(&l.due, e)
	case t.Before(e.at):
		e.at = t
		heap.Fix(&l.due, e.i)
	}
}

// init makes the maps; the caller holds mu.
func (l *Loop[K]) init() {
	if l.dirty == nil {
		l.wake = make(chan struct{}, 1)
		l.dirty, l.running, l.fails = map[K]*entry[K]{}, map[K]*time.Time{}, map[K]int{}
	}
}

func (l *Loop[K]) kick() {
	select {
	case l.wake <- struct{}{}:
	default:
	}
}

// Run works until ctx ends, then waits for the calls in flight.
func (l *Loop[K]) Run(ctx context.Context) {
	l.mu.Lock()
	l.init()
	l.mu.Unlock()
	var wg sync.WaitGroup
	defer wg.Wait()
	resync := time.NewTicker(l.Resync)
	defer resync.Stop()
	l.HintAll()
	for ctx.Err() == nil {
		key, wait, ok := l.next()
		if ok {
			wg.Go(func() { l.one(ctx, key) })
			continue
		}
		due := time.NewTimer(wait)
		select {
		case <-ctx.Done():
			due.Stop()
			return
		case <-resync.C:
			l.HintAll()
		case <-due.C:
		case <-l.wake:
		}
		due.Stop()
	}
}

// next takes a due key for which there is a worker, or says how long until another key is due.
func (l *Loop[K]) next() (key K, wait time.Duration, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for now := time.Now(); len(l.due) > 0 && !l.due[0].at.After(now); {
		key := heap.Pop(&l.due).(*entry[K]).key
		delete(l.dirty, key)
		share := ""
		if l.Share != nil {
			share = l.Share(key)
		}
		l.turns.add(share, key)
	}

	if key, ok = l.turns.start(max(l.Workers, 1)); ok {
		l.running[key] = nil
		return key, 0, true
	}
	if len(l.due) == 0 {
		return key, time.Hour, false
	}
	return key, min(time.Until(l.due[0].at), time.Hour), false
}

func (l *Loop[K]) one(ctx context.Context, key K) {
	c, cancel := context.WithTimeout(ctx, l.Timeout)
	again, err := l.protect(c, key)
	cancel()
	fails := l.finish(key, err)
	if ctx.Err() != nil {
		return
	}
	switch {
	case err == nil && again > 0:
		l.at(key, time.Now().Add(again))
	case err == nil:
	default:
		pause := min(l.Backoff[0]<<min(fails-1, 16), l.Backoff[1])
		l.Log.Warn("reconcile failed", "loop", l.Name, "key", key, "err", err, "retry", pause)
		l.at(key, time.Now().Add(pause))
	}
}

// finish frees the key and returns how often it failed in a row.
func (l *Loop[K]) finish(key K, err error) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	again := l.running[key]
	delete(l.running, key)
	l.turns.end(key)
	if again != nil {
		l.put(key, *again)
	}
	l.kick()
	if err == nil {
		delete(l.fails, key)
		return 0
	}
	l.fails[key]++
	return l.fails[key]
}

// protect turns a panic of Do into an error: one bad key must not stop the others.
func (l *Loop[K]) protect(ctx context.Context, key K) (again time.Duration, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v\n%s", p, debug.Stack())
		}
	}()
	return l.Do(ctx, key)
}
