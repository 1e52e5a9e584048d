package server

import (
	"context"
	"log/slog"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// busyLoop takes turns that each use some of the writer, for a minute. It returns how much of the writer they got.
func busyLoop(t *testing.T, w *workShares, turn time.Duration, between func()) time.Duration {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()

	var used time.Duration
	l := reconcile.Loop{
		Name: "busy", Keys: reconcile.One, Account: func(store.Reader, string) string { return "a" },
		Do: func(ctx context.Context, db store.DB, _ string, _ time.Time) (time.Duration, error) {
			return time.Millisecond, db.Update(ctx, store.Meta{}, func(*store.Tx) error {
				time.Sleep(turn)
				used += turn
				return nil
			})
		},
	}

	var running sync.WaitGroup
	running.Go(func() {
		reconcile.Runner{DB: store.NewMemory(), Log: slog.New(slog.DiscardHandler), Shares: BackgroundShares{w}}.Run(ctx, l)
	})
	for ctx.Err() == nil {
		between()
		time.Sleep(100 * time.Millisecond)
	}
	running.Wait()
	return used
}

func TestBackgroundWorkKeepsToItsAccountsShare(t *testing.T) {
	for _, turn := range []time.Duration{10 * time.Millisecond, time.Second} {
		synctest.Test(t, func(t *testing.T) {
			w := &workShares{share: WorkShare{Writer: 0.1}, exempt: "operator"}
			if alone := busyLoop(t, w, turn, func() {}); alone < 50*time.Second {
				t.Errorf("turns of %v got only %v of an idle server's minute", turn, alone)
			}

			w.saw("b", time.Now())
			used := busyLoop(t, w, turn, func() {
				w.saw("b", time.Now())
				done, err := w.wait(t.Context(), "a")
				require.NoError(t, err) // the account can still stop its work
				done()
			})
			if used < 5*time.Second || used > 8*time.Second {
				t.Errorf("turns of %v got %v of a minute beside another account, want 6 s and the credit", turn, used)
			}
		})
	}
}

func TestRequestsDoNotStarveTheirAccountsBackgroundWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &workShares{share: WorkShare{Writer: 0.1}, exempt: "operator"}
		const turn = 10 * time.Millisecond
		used := busyLoop(t, w, turn, func() {
			w.saw("b", time.Now())
			done, err := w.wait(t.Context(), "a")
			require.NoError(t, err)
			w.charge("a", 100*time.Millisecond, w.share.Writer)
			done()
		})
		if used < 20*turn {
			t.Errorf("the loop got only %d turns", used/turn)
		}
	})
}
