package server

import (
	"context"
	"runtime"
	"sync"
	"time"
)

// A count of requests does not limit their cost, which the caller chooses. So while several accounts use a server, each has
// a share of its time. An account that has used up its share waits, and runs one request at a time.
const (
	// contention is how long after another account's request an account is held to its share.
	contention = 30 * time.Second
	// credit is the time for which an idle account saves its share.
	credit = 10 * time.Second
	// An account waits at most maxWait with at most maxWaiters requests. Further requests are throttled.
	maxWait    = 10 * time.Second
	maxWaiters = 256
	// turnLength ends a turn whose request is waiting for something else, such as a host.
	turnLength = 250 * time.Millisecond
	// freeWriterTime is the part of each request's transaction that is not charged. The request rate already limits it, and
	// nobody notices so short a wait. Without it, ordinary launches would use up a share on a slow machine.
	freeWriterTime = 500 * time.Microsecond
)

// WorkShare is the part of a server that an account may use while other accounts use it too. Zero is no limit.
type WorkShare struct {
	Processors float64 // of all processors together
	Writer     float64 // of the store's single writer
}

// workShares keeps the accounts to their WorkShare.
type workShares struct {
	share  WorkShare
	exempt string // the operator's account

	mu       sync.Mutex
	accounts map[string]*workAccount
	// latest has the last request, and the last request of any other account.
	latest [2]sighting
}

type sighting struct {
	account string
	at      time.Time
}

type workAccount struct {
	paidUntil time.Time // the account's share up to this time is used up
	waiters   int
	turn      chan struct{}
	loops     map[string]*loopShare // by name
}

// saw notes an authenticated request.
func (w *workShares) saw(account string, now time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.latest[0].account != account {
		w.latest[1] = w.latest[0]
	}
	w.latest[0] = sighting{account, now}
}

// limited returns the account's entry if it is held to its share now, or nil. The caller holds mu.
func (w *workShares) limited(account string) *workAccount {
	other := w.latest[0]
	if other.account == account {
		other = w.latest[1]
	}
	if w.share == (WorkShare{}) || account == w.exempt || time.Since(other.at) > contention {
		return nil
	}
	if w.accounts[account] == nil {
		if w.accounts == nil {
			w.accounts = map[string]*workAccount{}
		}
		w.accounts[account] = &workAccount{turn: make(chan struct{}, 1), loops: map[string]*loopShare{}}
	}
	return w.accounts[account]
}

// wait returns when an account may start a request. Call done when the request has ended.
func (w *workShares) wait(ctx context.Context, account string) (done func(), err error) {
	w.mu.Lock()
	a := w.limited(account)
	switch {
	case a == nil || time.Since(a.paidUntil) > credit/2:
		w.mu.Unlock()
		return func() {}, nil
	case a.waiters >= maxWaiters:
		w.mu.Unlock()
		return nil, errThrottled
	}
	a.waiters++
	w.mu.Unlock()
	defer func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		a.waiters--
	}()

	ctx, cancel := context.WithTimeout(ctx, maxWait)
	defer cancel()
	select {
	case a.turn <- struct{}{}:
	case <-ctx.Done():
		return nil, errThrottled
	}

	done = sync.OnceFunc(func() { <-a.turn })
	w.mu.Lock()
	debt := time.Until(a.paidUntil)
	w.mu.Unlock()
	select {
	case <-time.After(debt):
		time.AfterFunc(turnLength, done)
		return done, nil
	case <-ctx.Done():
		done()
		return nil, errThrottled
	}
}

// charge deducts the time that an account has used from its share of a resource.
func (w *workShares) charge(account string, used time.Duration, share float64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.limited(account)
	if a == nil || share == 0 {
		return
	}
	if oldest := time.Now().Add(-credit); a.paidUntil.Before(oldest) {
		a.paidUntil = oldest
	}
	a.paidUntil = a.paidUntil.Add(time.Duration(float64(used) / share))
}

// chargeTransaction charges the time that a request has spent in the store's single writer.
func (w *workShares) chargeTransaction(account string, used time.Duration) {
	if used > freeWriterTime {
		w.charge(account, used-freeWriterTime, w.share.Writer)
	}
}

// measure charges the processor time that this goroutine uses until it calls stop. Waiting costs nothing. The goroutine
// keeps a thread meanwhile, so only call it for a request that has its memory.
func (w *workShares) measure(account string) (stop func()) {
	return w.measureThread(account, func(used time.Duration) { w.charge(account, used, w.processors()) })
}

func (w *workShares) measureThread(account string, charge func(used time.Duration)) (stop func()) {
	w.mu.Lock()
	limited := w.limited(account) != nil
	w.mu.Unlock()
	if !limited {
		return func() {}
	}

	runtime.LockOSThread()
	began := threadTime()
	return func() {
		used := threadTime() - began
		runtime.UnlockOSThread()
		charge(used)
	}
}

// processors returns an account's share as a number of processors.
func (w *workShares) processors() float64 { return w.share.Processors * float64(runtime.GOMAXPROCS(0)) }
