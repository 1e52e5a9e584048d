package server

import (
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Limit is a token bucket: PerSecond tokens flow in, up to Burst. A zero PerSecond
// is no limit.
type Limit struct {
	PerSecond float64
	Burst     int
}

// Throttle has the limits of each account, as EC2's for classes of actions.
type Throttle struct {
	Read   Limit
	Mutate Limit
	Work   WorkShare
}

// rateClass chooses one of an account's buckets.
type rateClass int

const (
	readRate rateClass = iota
	mutateRate
	dataRate
	consoleRate // the console's own paths, of which most make a call that is counted too
	noRate      // requests for objects, as at S3, blocks of disks, and the channels of sessions
)

func (t *Throttle) of(class rateClass) Limit {
	return [...]Limit{t.Read, t.Mutate, t.Read, {2 * t.Read.PerSecond, 2 * t.Read.Burst}, {}}[class]
}

// throttle holds the buckets of accounts. Their number is bounded by that of
// accounts, as it is called only for requests with a good signature.
type throttle struct {
	limits Throttle
	mu     sync.Mutex
	by     map[bucket]*rate.Limiter
}

type bucket struct {
	account string
	class   rateClass
}

func newThrottle(limits Throttle) *throttle {
	return &throttle{limits: limits, by: map[bucket]*rate.Limiter{}}
}

func (t *throttle) allow(account string, class rateClass, now time.Time) bool {
	limit := t.limits.of(class)
	if limit.PerSecond == 0 {
		return true
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	k := bucket{account, class}
	l := t.by[k]
	if l == nil {
		l = rate.NewLimiter(rate.Limit(limit.PerSecond), max(limit.Burst, 1))
		t.by[k] = l
	}
	return l.AllowN(now, 1)
}
