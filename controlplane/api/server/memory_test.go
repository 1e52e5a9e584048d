package server

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/test/require"
)

func TestExpandingRequestsStayWithinTheShare(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newRequestMemory(1 << 30)
		var allocated atomic.Int64

		// expand allocates 30 MiB bit by bit, while the other requests do the same.
		expand := func(ctx context.Context) error {
			for range 30 {
				if err := bounded.BudgetOf(ctx).Spend(1 << 20); err != nil {
					return err
				}
				if now := allocated.Add(1 << 20); now > m.share {
					t.Errorf("the requests hold %d MiB", now>>20)
				}
				defer allocated.Add(-1 << 20)
				time.Sleep(time.Millisecond)
			}
			return nil
		}

		var requests sync.WaitGroup
		for range 100 {
			requests.Go(func() {
				r, err := m.reserve(t.Context(), "a", 4096, 0)
				if err == nil {
					err = bounded.Expand(bounded.WithReservation(t.Context(), r), expand)
					r.free()
				}
				if err != nil {
					t.Error(err)
				}
			})
		}
		requests.Wait()

		if !m.empty("a").Grow(int(m.share)) {
			t.Error("the requests have not returned their memory")
		}
	})
}

func TestTurnsShareTheMemoryOfRequests(t *testing.T) {
	s := &Server{memory: newRequestMemory(1 << 30)}
	db := store.NewMemory()
	turn := func(account string, bytes int) error {
		loop := s.WithinMemoryShares(reconcile.Loop{
			Account: func(_ store.Reader, key string) string { return key },
			Do: func(ctx context.Context, _ store.DB, _ string, _ time.Time) (time.Duration, error) {
				return 0, bounded.Expand(ctx, func(ctx context.Context) error { return bounded.BudgetOf(ctx).Spend(bytes) })
			},
		})
		_, err := loop.Do(t.Context(), db, account, time.Time{})
		return err
	}

	request, err := s.memory.reserve(t.Context(), "a", 100<<20, 0)
	require.NoError(t, err)
	if err := turn("a", 10<<20); !errors.Is(err, bounded.ErrNoMemory) {
		t.Errorf("a large turn in a full share: got %v", err)
	}
	require.NoError(t, turn("a", 1000))
	require.NoError(t, turn("b", 10<<20))

	request.free()
	require.NoError(t, turn("a", bounded.MaxBudget))
	require.NoError(t, turn("a", bounded.MaxBudget)) // the first has returned its memory
}
