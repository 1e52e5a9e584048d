package eventbus

import (
	"errors"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
)

func TestTheNewestRefusedAnnouncementIsKept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const target = "https://hook.invalid/"
		b := &Bus{DB: Wrap(store.NewMemory()), Log: slog.New(slog.DiscardHandler)}
		announce := func(text string) {
			time.Sleep(time.Minute)
			put(t, b.DB, func(tx *store.Tx) error { return Announce(tx, owned, target, Message{}, text) })
		}
		settleAll := func(outcome error, want ...string) {
			t.Helper()
			for range stuckTries + 1 {
				for d := range store.Deliveries.List(b.DB.Stale()) {
					put(t, b.DB, func(tx *store.Tx) error { return b.settle(tx, d, outcome) })
				}
			}

			var waiting []string
			for d := range store.Deliveries.List(b.DB.Stale()) {
				waiting = append(waiting, d.Event)
			}
			if !slices.Equal(waiting, want) {
				t.Errorf("%q are waiting, want %q", waiting, want)
			}
		}
		refused := final(errors.New("404 Not Found"))

		announce("first")
		put(t, b.DB, func(tx *store.Tx) error { return Post(tx, owned, target, []byte("another service's")) })
		settleAll(refused, `"first"`)

		announce("second")
		time.Sleep(2 * messageTries.MaxAge)
		settleAll(refused, `"second"`)
		settleAll(nil)

		announce("third")
		put(t, b.DB, func(tx *store.Tx) error { return RemoveProblemTarget(tx, target) })
		settleAll(refused)
	})
}
