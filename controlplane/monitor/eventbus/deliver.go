package eventbus

import (
	"context"
	"errors"
	"iter"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	// These limit the concurrent deliveries. A target that does not respond delays only its own queue, and accounts do
	// not share a limit.
	perQueue, perAccount = 8, 64

	// maxPause is the longest time between two tries.
	maxPause = 10 * time.Minute

	// afterAll sorts after every key of an index that begins with the text before it.
	afterAll = "\xff"
)

// dispatch has the deliveries in progress.
type dispatch struct {
	running sync.WaitGroup

	// Only the goroutine that starts deliveries uses these.
	started map[string]bool // by ID
	busy    map[string]int  // by account, and by queueOf

	mu    sync.Mutex
	ended []*model.Delivery
}

func queueOf(d *model.Delivery) string { return store.Key(d.Account, d.Queue(), "") }

func firstOf[R any](rows iter.Seq[R]) (first R) {
	for first = range rows {
		break
	}
	return first
}

// startDeliveries starts the deliveries that are due, within the concurrency limits. It does not wait.
func (b *Bus) startDeliveries(ctx context.Context) {
	p := &b.dispatch
	p.forgetEnded()
	v, now := b.DB.Stale(), b.DB.Stale().Now() // only now, so that the view has the outcome of each ended delivery

	for from := ""; ctx.Err() == nil; {
		first := firstOf(store.DeliveriesByQueue.Range(v, "", from))
		if first == nil {
			return
		}
		queue := queueOf(first)
		for d := range store.DeliveriesByQueue.Prefix(v, queue) {
			if d.Next.After(now) || p.busy[queue] >= perQueue || p.busy[d.Account] >= perAccount {
				break
			}
			if !p.started[d.ID] {
				p.count(d, 1)
				p.running.Go(func() { b.deliver(ctx, v, d) })
			}
		}
		from = queue + afterAll
		if p.busy[first.Account] >= perAccount {
			from = store.Key(first.Account, afterAll)
		}
	}
}

// count adds a delivery to the counts of its queue and its account, or removes it if n is -1.
func (p *dispatch) count(d *model.Delivery, n int) {
	if p.started == nil {
		p.started, p.busy = map[string]bool{}, map[string]int{}
	}
	p.started[d.ID] = true
	if n < 0 {
		delete(p.started, d.ID)
	}
	for _, share := range []string{d.Account, queueOf(d)} {
		if p.busy[share] += n; p.busy[share] == 0 {
			delete(p.busy, share)
		}
	}
}

func (p *dispatch) forgetEnded() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, d := range p.ended {
		p.count(d, -1)
	}
	p.ended = nil
}

// deliver tries a delivery once, and stores the outcome.
func (b *Bus) deliver(ctx context.Context, v store.View, d *model.Delivery) {
	message, failed := forQueue(v, d)
	switch {
	case failed != nil:
		failed = final(failed)
	case message != nil:
		failed = message.authorize(v, d.Account)
	default:
		failed = b.try(ctx, v, d)
	}

	err := ctx.Err()
	if err == nil {
		err = b.DB.Update(ctx, store.Meta{Action: "DeliverEvents", Actor: "control"}, func(tx *store.Tx) (err error) {
			outcome := failed
			if message != nil && failed == nil && store.Deliveries.Get(tx, d.ID) != nil {
				outcome, err = message.add(tx)
			}
			if err != nil {
				return err
			}
			return b.settle(tx, d, outcome)
		})
	}

	b.dispatch.mu.Lock()
	b.dispatch.ended = append(b.dispatch.ended, d)
	b.dispatch.mu.Unlock()
	if err != nil {
		b.report(ctx, err)
		return
	}
	signal(b.DB.deliverable)
}

// try sends a delivery once. It sends nothing if the target or subscription no longer exists.
func (b *Bus) try(ctx context.Context, v store.View, d *model.Delivery) error {
	if address, ok := strings.CutPrefix(d.Target, model.MailTarget); ok && d.Rule == "" {
		return b.Targets.toMailbox(ctx, d.Account, address, d.Event)
	}
	if d.Rule == "" {
		return b.Targets.Post(ctx, d.Target, []byte(d.Event))
	}
	if s := store.Subscriptions.Get(v, d.Rule); s != nil {
		ctx, cancel := context.WithTimeout(ctx, patience)
		defer cancel()
		return b.Targets.toSubscriber(ctx, s, d.Event)
	}
	if r, t := target(v, d); r != nil {
		return b.Targets.Send(ctx, r, t, []byte(d.Event))
	}
	return nil
}

// target returns a delivery's rule, if it has one, and the target that has its retry policy.
func target(r store.Reader, d *model.Delivery) (*model.EventRule, *model.EventTarget) {
	if d.Rule == "" || store.Subscriptions.Get(r, d.Rule) != nil {
		return nil, &messageTries
	}
	rule := store.EventRules.Get(r, d.Rule)
	if rule == nil {
		return nil, nil
	}
	for _, t := range rule.All() {
		if t.ID == d.Target {
			return rule, &t
		}
	}
	return nil, nil
}

// settle deletes a delivery that succeeded or is abandoned. Otherwise it schedules a retry.
func (b *Bus) settle(tx *store.Tx, d *model.Delivery, failed error) error {
	if failed == nil || store.Deliveries.Get(tx, d.ID) == nil { // its account may have been deleted meanwhile
		b.DB.failures.forget(d.ID)
		return store.Deliveries.Delete(tx, d.ID)
	}
	next := *d
	next.Tries++
	_, t := target(tx, d)
	hopeless := t == nil || errors.Is(failed, ErrFinal) || next.Tries > t.Retries || tx.Now().Sub(d.Made) > t.MaxAge
	if hopeless && !showsBrokenTarget(tx, d) {
		b.Log.Warn("event delivery failed "+
			"permanently; dropping the event", "account", d.Account, "rule", d.Rule, "delivery", d.ID, "tries", next.Tries, "err", failed)
		b.DB.failures.forget(d.ID)
		return store.Deliveries.Delete(tx, d.ID)
	}
	if b.DB.failures.record(d.ID, failed) {
		b.Log.Warn("a delivery failed and will be retried; `mica events` shows its last error",
			"account", d.Account, "rule", d.Rule, "delivery", d.ID, "err", failed)
	}
	next.Next = tx.Now().Add(backoff.Between(time.Second, maxPause).After(next.Tries))
	return store.Deliveries.Put(tx, &next)
}
