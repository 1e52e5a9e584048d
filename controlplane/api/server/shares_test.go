package server

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

func TestWorkIsSharedOnlyUnderContention(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &workShares{share: WorkShare{Writer: 0.1}, exempt: "operator"}
		// run returns how long ten requests wait that each use 300 ms of the writer.
		run := func(account string) time.Duration {
			began := time.Now()
			for range 10 {
				w.saw(account, time.Now())
				done, err := w.wait(t.Context(), account)
				require.NoError(t, err)
				w.charge(account, 300*time.Millisecond, w.share.Writer)
				done()
			}
			return time.Since(began)
		}
		alone, operator, greedy := run("a"), run("operator"), run("a")
		if alone != 0 || operator != 0 || greedy != 17*time.Second { // nine times three seconds, less the credit
			t.Errorf("the account waited %v alone and %v beside the operator, who waited %v", alone, greedy, operator)
		}

		w.charge("a", time.Minute, w.share.Writer)
		if _, err := w.wait(t.Context(), "b"); err != nil {
			t.Errorf("another account: %v", err)
		}
		if _, err := w.wait(t.Context(), "a"); !errors.Is(err, errThrottled) {
			t.Errorf("a large debt: %v", err)
		}
		time.Sleep(contention)
		if run("a") != 0 {
			t.Error("the account waits although it is alone again")
		}
	})
}

func TestShortTransactionsAreLimitedOnlyByTheRequestRate(t *testing.T) {
	for length, wantWait := range map[time.Duration]bool{900 * time.Microsecond: false, 1200 * time.Microsecond: true} {
		synctest.Test(t, func(t *testing.T) {
			w := &workShares{share: WorkShare{Writer: 0.025}}
			var waited time.Duration
			for range 3000 { // a minute of 50 changes a second
				w.saw("other", time.Now())
				w.saw("a", time.Now())
				began := time.Now()
				done, err := w.wait(t.Context(), "a")
				require.NoError(t, err)
				waited += time.Since(began)
				w.chargeTransaction("a", length)
				done()
				time.Sleep(20 * time.Millisecond)
			}
			if (waited > 0) != wantWait {
				t.Errorf("with transactions of %v, the account waited %v", length, waited)
			}
		})
	}
}

func TestAnAccountReservesOnlyItsShareOfMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newRequestMemory(1 << 30)
		first, err := m.reserve(t.Context(), "a", 1<<20, 0)
		_, second := m.reserve(t.Context(), "a", 1<<20, 0)
		_, other := m.reserve(t.Context(), "b", 1<<20, 0)
		if err != nil || !errors.Is(second, errCrowded) || other != nil {
			t.Fatalf("first: %v, second: %v, another account's: %v", err, second, other)
		}
		time.AfterFunc(time.Second, first.free)
		if _, err := m.reserve(t.Context(), "a", 100<<20, 0); err != nil {
			t.Errorf("a request that waited: %v", err)
		}
	})
}
