package loop

import (
	"context"
	"fmt"
	"iter"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestBlockedShareDelaysNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var blocked, done atomic.Int64
		var keys []string
		for n := range 100 {
			keys = append(keys, fmt.Sprint("slow/", n))
		}
		l := &Loop[string]{
			Keys: func() iter.Seq[string] { return slices.Values(keys) }, Share: func(key string) string { return key[:4] },
			Workers: 4, Resync: time.Hour, Timeout: time.Hour, Log: slog.New(slog.DiscardHandler),
			Do: func(ctx context.Context, key string) (time.Duration, error) {
				if strings.HasPrefix(key, "slow") {
					blocked.Add(1)
					<-ctx.Done()
				} else {
					done.Add(1)
				}
				return 0, nil
			},
		}
		go l.Run(t.Context())
		synctest.Wait()
		for n := range 20 {
			l.Hint(fmt.Sprint("fast/", n))
		}
		synctest.Wait()
		if blocked.Load() != 4 || done.Load() != 20 {
			t.Errorf("%d keys of the slow share run, want 4; %d of the other are done, want 20", blocked.Load(), done.Load())
		}
	})
}
