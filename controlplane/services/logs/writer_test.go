package logs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// kept counts events.
type kept struct {
	noEvents
	n int
}

func (k *kept) Put(events []model.LogEvent) error { k.n += len(events); return nil }

// TestASlowWebhook checks that a webhook gets documents in order once it recovers, and does not block writes to the log
// group.
func TestASlowWebhook(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, owner, events := store.NewMemory(), model.Owned{Account: "1", Region: "r"}, new(kept)
		subscriptions, _ := json.Marshal([]model.LogSubscription{{Name: "errors", Pattern: "ERROR", Destination: "https://example.org"}})
		if err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			return store.LogGroups.Put(tx, &model.LogGroup{ID: "g", Owned: owner, Name: "web", Subscriptions: subscriptions})
		}); err != nil {
			t.Fatal(err)
		}
		back, got := time.Now().Add(20*time.Second), make(chan string, 10)
		w := &Writer{Events: events, Log: slog.New(slog.DiscardHandler), Post: func(_ context.Context, _ string, document []byte) error {
			if time.Now().Before(back) {
				return errors.New("away")
			}
			got <- string(document)
			return nil
		}}
		for n, group := range []string{"web", "none", "web"} {
			require.NoError(t, w.Write(t.Context(), db, owner, group, "one", []model.LogEvent{{Message: fmt.Sprint("ERROR ", n)}, {Message: "fine"}}))
		}
		if events.n != 4 {
			t.Errorf("%d events are kept", events.n)
		}
		for _, want := range []string{"ERROR 0", "ERROR 2"} {
			if document := <-got; !strings.Contains(document, want) || strings.Contains(document, "fine") {
				t.Errorf("got %s, want %s", document, want)
			}
		}
	})
}

// measured is an engine that has some bytes in the group g.
type measured struct {
	kept
	bytes int64
}

func (m *measured) Extents(context.Context, string) (map[string]model.LogExtent, error) {
	return map[string]model.LogExtent{"one": {Group: "g", Bytes: m.bytes}}, nil
}

func TestLogStorageQuota(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, owner, events := store.NewMemory(), model.Owned{Account: "1", Region: "r"}, &measured{bytes: 20<<30 - 100}
		if err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			return errors.Join(store.Accounts.Put(tx, &model.Account{ID: "1", Limited: true, QuotaSchema: tx.Schema()}),
				store.LogGroups.Put(tx, &model.LogGroup{ID: "g", Owned: owner, Name: "web"}))
		}); err != nil {
			t.Fatal(err)
		}
		w := &Writer{Events: events, Log: slog.New(slog.DiscardHandler), region: "r"}
		write := func() int {
			// The event count shows the result.
			_ = w.Write(t.Context(), db, owner, "web", "one", []model.LogEvent{{Message: strings.Repeat("x", 200)}})
			synctest.Wait()
			return events.n
		}
		write() // starts the first measurement
		if full := write(); write() != full {
			t.Error("an event was stored beyond the quota")
		}

		events.bytes = 0 // they have expired
		time.Sleep(2 * measureWhenFull)
		if before := write(); write() != before+1 {
			t.Error("no event is stored although there is room again")
		}
	})
}
