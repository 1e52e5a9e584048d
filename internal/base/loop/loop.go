// Package loop runs level-triggered reconciliation. A hint names a key that may need work, but never says what changed.
// Hints only reduce latency: a periodic resync reconciles every desired or observed key through the same code path.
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

	"github.com/micacloud/mica/internal/base/backoff"
)

// Func reconciles one key. It must be idempotent and safe to interrupt anywhere. A positive again requeues the key
// after that time.
type Func[K comparable] func(ctx context.Context, key K) (again time.Duration, err error)

// Loop drives a Func. The exported fields are set before Run and not changed.
type Loop[K comparable] struct {
	Name    string
	Do      Func[K]
	Keys    func() iter.Seq[K] // every key that exists on either side
	Resync  time.Duration      // between full scans
	Backoff backoff.Policy     // the first pause after an error, and the longest
	Timeout time.Duration      // for one Do; 0 is none, and Do may then start goroutines that use its context
	Workers int                // how many keys at once
	Log     *slog.Logger
	// Share returns the share that a key belongs to. Shares take turns, and an idle share need not wait for the other
	// shares' workers. Nil puts all keys into one share.
	Share func(K) string
	// Delay says how long a share's next key must wait. If it returns zero, that key starts. It may be nil.
	Delay func(share string) time.Duration
	// Observe is called with each error of Do. It is called with nil after a success or a scan, unless some key is failing.
	Observe func(error)

	mu      sync.Mutex
	wake    chan struct{}
	due     queue[K]         // earliest first
	dirty   map[K]*entry[K]  // those in due
	running map[K]*time.Time // when each running key is due again; nil if it is not
	fails   map[K]failure
	turns   turns[K] // the keys that are due and wait for a worker
}

// failure describes the consecutive errors of a key.
type failure struct {
	count int
	text  string // of the last error
}

// Hint queues a key for reconciliation. It never blocks and carries no payload.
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
	if again, ok := l.running[key]; ok { // the key is queued when its run ends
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

// put schedules a key for a time, unless it is already due earlier. The caller holds mu.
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
		l.dirty, l.running, l.fails = map[K]*entry[K]{}, map[K]*time.Time{}, map[K]failure{}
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
	l.scan()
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
			l.scan()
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

	wait = time.Hour
	ready := func(share string) bool {
		if l.Delay == nil {
			return true
		}
		delay := l.Delay(share)
		if delay > 0 {
			wait = min(wait, delay)
		}
		return delay <= 0
	}
	if key, ok = l.turns.start(max(l.Workers, 1), ready); ok {
		l.running[key] = nil
		return key, 0, true
	}
	if len(l.due) > 0 {
		wait = min(wait, time.Until(l.due[0].at))
	}
	return key, wait, false
}

// scan marks every key. A scan that finds no work is a success.
func (l *Loop[K]) scan() {
	err := protect(func() error { l.HintAll(); return nil })
	if err != nil {
		l.Log.Error("cannot list the keys of a loop", "loop", l.Name, "err", err)
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	if err != nil || len(l.dirty)+len(l.running) == 0 {
		l.observe(err)
	}
}

// observe reports an outcome. The caller holds mu.
func (l *Loop[K]) observe(err error) {
	if l.Observe != nil && (err != nil || len(l.fails) == 0) {
		l.Observe(err)
	}
}

func (l *Loop[K]) one(ctx context.Context, key K) {
	var again time.Duration
	err := protect(func() (err error) {
		ctx := ctx
		if l.Timeout > 0 {
			var cancel context.CancelFunc
			ctx, cancel = context.WithTimeout(ctx, l.Timeout)
			defer cancel()
		}
		again, err = l.Do(ctx, key)
		return err
	})
	if ctx.Err() != nil {
		err, again = nil, 0
	}

	before := l.finish(key, err)
	if err != nil {
		again = l.Backoff.After(before.count + 1)
		if err.Error() != before.text {
			l.Log.Warn("reconcile failed", "loop", l.Name, "key", key, "err", err, "retry", again)
		}
	}
	if again > 0 {
		l.at(key, time.Now().Add(again))
	}
}

// finish frees the key, and returns its consecutive failures before this call.
func (l *Loop[K]) finish(key K, err error) failure {
	l.mu.Lock()
	defer l.mu.Unlock()

	again := l.running[key]
	delete(l.running, key)
	l.turns.end(key)
	if again != nil {
		l.put(key, *again)
	}
	l.kick()

	before := l.fails[key]
	delete(l.fails, key)
	if err != nil {
		l.fails[key] = failure{before.count + 1, err.Error()}
	}
	l.observe(err)
	return before
}

// protect turns a panic into an error, so that one bad key does not stop the others.
func protect(fn func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v\n%s", p, debug.Stack())
		}
	}()
	return fn()
}
