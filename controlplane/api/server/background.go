package server

import "time"

const (
	// spared is the part of an account's credit that its background work leaves for its requests.
	spared = time.Second
	// backgroundDebt is the longest that background work makes its account's requests wait. A user must be able to stop the work.
	backgroundDebt = maxWait / 4
	// longestPause limits how long a loop's turns pay for one expensive turn.
	longestPause = 5 * time.Minute
)

// BackgroundShares charges the leader's loops to the same shares as the accounts' requests. It implements reconcile.Shares.
type BackgroundShares struct{ work *workShares }

// BackgroundShares returns the shares of this server.
func (s *Server) BackgroundShares() BackgroundShares { return BackgroundShares{s.work} }

// Delay says how long an account's next turn in a loop must wait. A turn waits only for the debt that it has found, so later
// requests and other loops cannot hold it back forever.
func (b BackgroundShares) Delay(account, loop string) time.Duration {
	b.work.mu.Lock()
	defer b.work.mu.Unlock()
	a := b.work.limited(account)
	if a == nil || account == "" {
		return 0
	}

	l := a.loop(loop)
	if l.awaited.IsZero() {
		l.awaited = a.paidUntil
	}
	if delay := time.Until(later(l.awaited, l.paidUntil).Add(spared)); delay > 0 {
		return min(delay, contention) // the other accounts may have left by then
	}
	l.awaited = time.Time{}
	return 0
}

// Measure charges the processor time that this goroutine uses until it calls stop.
func (b BackgroundShares) Measure(account, loop string) (stop func()) {
	return b.work.measureThread(account, func(used time.Duration) { b.charge(account, loop, used, b.work.processors()) })
}

// ChargeWriter charges time in the store's single writer.
func (b BackgroundShares) ChargeWriter(account, loop string, used time.Duration) {
	b.charge(account, loop, used, b.work.share.Writer)
}

// charge adds to the account's debt, up to backgroundDebt. Only the loop's own turns wait for the rest.
func (b BackgroundShares) charge(account, loop string, used time.Duration, share float64) {
	b.work.mu.Lock()
	defer b.work.mu.Unlock()
	a := b.work.limited(account)
	if a == nil || share == 0 {
		return
	}

	now := time.Now()
	cost := time.Duration(float64(used) / share)
	add := func(paidUntil time.Time, most time.Duration) time.Time {
		debt := later(paidUntil, now.Add(-credit)).Add(cost).Sub(now)
		return later(paidUntil, now.Add(min(debt, most)))
	}

	l := a.loop(loop)
	l.paidUntil = add(l.paidUntil, longestPause)
	a.paidUntil = add(a.paidUntil, backgroundDebt)
}

// loopShare is the part of an account's share that one loop has used.
type loopShare struct {
	paidUntil time.Time
	awaited   time.Time // the account's paidUntil when the loop's next turn began to wait
}

// loop returns a loop's entry. The caller holds the lock of the workShares.
func (a *workAccount) loop(name string) *loopShare {
	if a.loops[name] == nil {
		a.loops[name] = new(loopShare)
	}
	return a.loops[name]
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
