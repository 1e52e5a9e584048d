// Package backoff has the pauses between attempts: each is twice as long as the previous one, up to a limit.
package backoff

import (
	"context"
	"time"
)

// A Policy has the first and the longest pause.
type Policy struct{ First, Longest time.Duration }

// Between returns a policy.
func Between(first, longest time.Duration) Policy { return Policy{first, longest} }

// Quick suits waiting for a change that a person is watching.
var Quick = Between(50*time.Millisecond, time.Second)

// After returns the pause after a number of consecutive failures, counted from 1.
func (p Policy) After(failures int) time.Duration {
	pause := p.First
	for ; failures > 1 && pause > 0 && pause < p.Longest; failures-- {
		pause *= 2
	}
	return min(pause, p.Longest)
}

// Since returns a pause that is an eighth of the time already waited, within the policy's limits. The end of a wait is then
// noticed at most that fraction late.
func (p Policy) Since(began time.Time) time.Duration {
	return min(max(time.Since(began)/8, p.First), p.Longest)
}

// Poll calls done until it returns true or an error, or until ctx ends.
func (p Policy) Poll(ctx context.Context, done func() (bool, error)) error {
	return poll(ctx, p.After, done)
}

// Follow is Poll with the pauses of Since.
func (p Policy) Follow(ctx context.Context, done func() (bool, error)) error {
	began := time.Now()
	return poll(ctx, func(int) time.Duration { return p.Since(began) }, done)
}

func poll(ctx context.Context, pause func(attempts int) time.Duration, done func() (bool, error)) error {
	for attempts := 1; ; attempts++ {
		if ok, err := done(); ok || err != nil {
			return err
		}
		if !Sleep(ctx, pause(attempts)) {
			return context.Cause(ctx)
		}
	}
}

// Sleep waits for a time. It returns false if ctx ends first.
func Sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
