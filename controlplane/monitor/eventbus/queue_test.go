package eventbus

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/queue"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// runBus runs the leader's loops until the test ends.
func runBus(t *testing.T) *DB {
	db := Wrap(store.NewMemory())
	ctx, stop := context.WithCancel(t.Context())
	b := &Bus{DB: db, Targets: new(Targets), Log: slog.New(slog.DiscardHandler), Every: time.Second}
	go reconcile.Runner{DB: db, Log: b.Log}.Run(ctx, b.Loops()...)
	t.Cleanup(stop)
	return db
}

func newQueue(owner model.Owned, effect, source string) *model.Queue {
	q := &model.Queue{ID: owner.ARNOf("sqs", "q"), Owned: owner, Contents: "contents"}
	if effect != "" {
		q.Attributes = map[string]string{"Policy": fmt.Sprintf(`{"Statement":{"Effect":%q,"Principal":{"Service":"events.amazonaws.com"},
			"Action":"sqs:SendMessage","Resource":"*","Condition":{"ArnLike":{"aws:SourceArn":"arn:aws:events:*:*:rule/%s"}}}}`, effect, source)}
	}
	return q
}

// raise stores a queue and a rule that targets it, and raises an event.
func raise(t *testing.T, db *DB, q *model.Queue, role string) {
	r := rule("r", `{"source":["app"]}`, q.ID)
	r.Targets[0].Role, r.Targets[0].InputPath, r.Targets[0].Retries = role, "$.detail", 100
	put(t, db, func(tx *store.Tx) error {
		require.NoError(t, store.Queues.Put(tx, q))
		require.NoError(t, store.EventRules.Put(tx, r))
		return Keep(tx, New(owned, tx.Now(), "app", "done", nil, map[string]int{"n": 1}))
	})
	time.Sleep(time.Minute)
}

func bodies(db *DB) (all []string) {
	for b := range store.QueueBodies.List(db.Stale()) {
		all = append(all, b.Body)
	}
	return all
}

func TestAQueueMustAllowEvents(t *testing.T) {
	other := model.Owned{Account: "222222222222", Region: owned.Region}
	for name, c := range map[string]struct {
		queue   *model.Queue
		role    string
		arrives bool
	}{
		"no policy":                      {newQueue(owned, "", ""), "", false},
		"a policy for the rule":          {newQueue(owned, "Allow", "r"), "", true},
		"a policy for another rule":      {newQueue(owned, "Allow", "x"), "", false},
		"a role":                         {newQueue(owned, "", ""), "role", true},
		"a role and a Deny":              {newQueue(owned, "Deny", "r"), "role", false},
		"another account, with a role":   {newQueue(other, "", ""), "role", false},
		"another account, with a policy": {newQueue(other, "Allow", "r"), "", true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				db := runBus(t)
				raise(t, db, c.queue, c.role)
				if got := bodies(db); slices.Equal(got, []string{`{"n":1}`}) != c.arrives || store.Deliveries.Len(db.Stale()) > 0 {
					t.Errorf("the queue has %q, and %d deliveries wait", got, store.Deliveries.Len(db.Stale()))
				}
			})
		})
	}
}

func TestAnEventWaitsForRoomInAQueue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, q := runBus(t), newQueue(owned, "Allow", "r")
		var last string
		for range queue.MaxBytes >> 20 {
			put(t, db, func(tx *store.Tx) (err error) {
				last, err = queue.Add(tx, q, queue.Message{Body: strings.Repeat("x", 1<<20)}, "", 0)
				return err
			})
		}

		raise(t, db, q, "")
		if slices.Contains(bodies(db), `{"n":1}`) {
			t.Fatal("a full queue took the event")
		}
		put(t, db, func(tx *store.Tx) error { return queue.Delete(tx, last) })
		time.Sleep(maxPause)
		if !slices.Contains(bodies(db), `{"n":1}`) {
			t.Error("the event was lost")
		}
	})
}
