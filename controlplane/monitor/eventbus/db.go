// Package eventbus delivers events to the targets of EventBridge rules, at least once. An event is stored in the
// transaction that causes it, and is kept until every target has received it. A new leader continues where the previous
// leader stopped.
package eventbus

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// DB is a store whose updates record events. All code that changes instances, volumes or snapshots must use it.
type DB struct {
	store.DB

	mu    sync.Mutex
	watch map[chan []*model.Event]bool
	// wake says that there are new events, and deliverable that a delivery may be able to start.
	wake, deliverable chan struct{}

	failures failures
}

// Wrap returns a DB that wraps db.
func Wrap(db store.DB) *DB {
	return &DB{DB: db, watch: map[chan []*model.Event]bool{}, wake: make(chan struct{}, 1), deliverable: make(chan struct{}, 1)}
}

// Update implements store.DB.
func (d *DB) Update(ctx context.Context, m store.Meta, fn func(*store.Tx) error) error {
	var (
		all    []*model.Event
		queued bool
	)
	err := d.DB.Update(ctx, m, func(tx *store.Tx) error {
		before := store.Deliveries.Len(tx)
		if err := fn(tx); err != nil {
			return err
		}
		all, queued = changeEvents(tx), store.Deliveries.Len(tx) > before
		return Keep(tx, all...)
	})
	if err == nil && len(all) > 0 {
		d.notify(all)
	}
	if err == nil && queued {
		signal(d.deliverable)
	}
	return err
}

// HasRoom reports whether an account may have more events that wait for its rules.
func HasRoom(r store.Reader, account string) bool { return store.Events.Bytes(r, account) < 16<<20 }

// Keep stores events for their accounts' rules, if there are any. It drops the events that exceed an account's limit.
func Keep(tx *store.Tx, all ...*model.Event) error {
	for _, e := range all {
		if !store.EventRulesByListens.Has(tx, store.Key(e.Account, e.Region)) || !HasRoom(tx, e.Account) {
			continue
		}
		if err := store.Events.Put(tx, e); err != nil {
			return err
		}
	}
	return nil
}

func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

func (d *DB) notify(all []*model.Event) {
	signal(d.wake)
	d.mu.Lock()
	defer d.mu.Unlock()
	for w := range d.watch {
		select {
		case w <- all:
		default: // the watcher is too slow, and misses events
		}
	}
}

// Watch returns the events that occur on this server from now on, until stop is called.
func (d *DB) Watch() (events <-chan []*model.Event, stop func()) {
	w := make(chan []*model.Event, 1000)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.watch[w] = true
	return w, func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		delete(d.watch, w)
	}
}

// New returns an event with a new ID. IDs sort by time.
func New(owned model.Owned, at time.Time, source, kind string, resources []string, detail any) *model.Event {
	b, _ := json.Marshal(detail) // cannot fail: only strings, or already JSON
	var id [16]byte
	_, _ = rand.Read(id[:]) // crypto/rand.Read never fails: it ends the program instead
	h := hex.EncodeToString(id[:])
	return &model.Event{
		ID: store.Due(at) + " " + h[:8] + "-" + h[8:12] + "-" + h[12:16] + "-" + h[16:20] + "-" + h[20:], Owned: owned, Time: at,
		Source: source, DetailType: kind, Resources: resources, Detail: string(b),
	}
}

// PublicID returns the event ID that clients see.
func PublicID(e *model.Event) string { return e.ID[len(e.ID)-36:] }

// JSON is an event as rules and targets see it (EventBridge user guide, "Event structure").
func JSON(e *model.Event) []byte {
	resources := e.Resources
	if resources == nil {
		resources = []string{}
	}
	b, _ := json.Marshal(struct {
		Version    string          `json:"version"`
		ID         string          `json:"id"`
		DetailType string          `json:"detail-type"`
		Source     string          `json:"source"`
		Account    string          `json:"account"`
		Time       string          `json:"time"`
		Region     string          `json:"region"`
		Resources  []string        `json:"resources"`
		Detail     json.RawMessage `json:"detail"`
	}{"0", PublicID(e), e.DetailType, e.Source, e.Account, e.Time.UTC().Format("2006-01-02T15:04:05Z"), e.Region, resources, json.RawMessage(e.Detail)})
	return b
}
