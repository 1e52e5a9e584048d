package backoff

import (
	"context"
	"errors"
	"math"
	"testing"
	"testing/synctest"
	"time"
)

func TestPausesDoubleUpToTheLongest(t *testing.T) {
	p := Between(time.Second, 5*time.Second)
	for failures, seconds := range map[int]time.Duration{0: 1, 1: 1, 2: 2, 3: 4, 4: 5, math.MaxInt: 5} {
		if got := p.After(failures); got != seconds*time.Second {
			t.Errorf("after %d failures: %v, want %ds", failures, got, seconds)
		}
	}
}

func TestPollEndsWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()

		calls := 0
		err := Between(time.Second, time.Minute).Poll(ctx, func() (bool, error) { calls++; return false, nil })
		if !errors.Is(err, context.DeadlineExceeded) || calls != 4 { // after 0, 1, 3 and 7 seconds
			t.Errorf("%d calls, and then %v", calls, err)
		}
	})
}

func TestFollowIsAtMostAnEighthLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		err := Between(time.Millisecond, time.Minute).Follow(t.Context(), func() (bool, error) { return time.Since(began) > 9*time.Second, nil })
		if took := time.Since(began); err != nil || took > 9*time.Second*9/8 {
			t.Errorf("after %v: %v", took, err)
		}
	})
}
