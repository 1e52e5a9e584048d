package eventbus

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/eventbus/pattern"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/cron"
)

// Bus brings events to targets, on the leader.
type Bus struct {
	DB      *DB
	Targets *Targets
	Log     *slog.Logger
	// Every is how often is looked for schedules and second tries.
	Every time.Duration

	patterns map[string]*pattern.Pattern // by their text
	sealed   bool                        // no targets are readable any more
}

const (
	atOnce = 32 // deliveries on their way
	batch  = 256
	// maxPause is the longest time between two tries.
	maxPause = 10 * time.Minute
	// keptPatterns bounds what is kept compiled.
	keptPatterns = 10_000
)

// Run works until ctx ends.
func (b *Bus) Run(ctx context.Context) {
	t := time.NewTicker(b.Every)
	defer t.Stop()
	defer b.DB.failures.reset() // the next leader continues the deliveries
	for {
		for b.Work(ctx) && ctx.Err() == nil {
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		case <-b.DB.wake:
		}
	}
}

// Work does what is due now, and reports whether there may be more.
func (b *Bus) Work(ctx context.Context) (more bool) {
	for _, step := range []func(context.Context, store.View) (bool, error){b.seal, b.schedules, b.match, b.deliver} {
		again, err := step(ctx, b.DB.Stale())
		if err != nil {
			if !errors.Is(err, store.ErrNotLeader) && ctx.Err() == nil {
				b.Log.Error("event processing failed and will be retried", "err", err)
			}
			return false
		}
		more = more || again
	}
	return more
}

// seal has targets sealed that an earlier release stored readable.
func (b *Bus) seal(ctx context.Context, v store.View) (bool, error) {
	if b.sealed || !v.Knows(3) {
		return false, nil
	}
	var all []string
	for r := range store.EventRules.List(v) {
		if len(r.Targets) > 0 && len(all) < batch {
			all = append(all, r.ID)
		}
	}
	if b.sealed = len(all) == 0; b.sealed {
		return false, nil
	}
	return true, b.DB.Update(ctx, store.Meta{Action: "SealTargets"}, func(tx *store.Tx) error {
		for _, id := range all {
			if r := store.EventRules.Get(tx, id); r != nil && len(r.Targets) > 0 {
				next := *r
				next.Keep(r.Targets, true)
				if err := store.EventRules.Put(tx, &next); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// schedules makes events of the rules whose time has come. A time that passed while nobody led
// counts once.
func (b *Bus) schedules(ctx context.Context, v store.View) (bool, error) {
	if !due(v, store.Due(time.Now())) {
		return false, nil
	}
	return false, b.DB.Update(ctx, store.Meta{Action: "ScheduledEvents"}, func(tx *store.Tx) error {
		var all []*model.EventRule
		for r := range store.EventRules.Prefix(tx, "due", "") {
			if r.Next.After(tx.Now()) || len(all) == batch {
				break
			}
			all = append(all, r)
		}
		for _, r := range all {
			e := New(r.Owned, r.Next, "aws.events", "Scheduled Event", []string{RuleARN(r)}, struct{}{})
			if err := send(tx, r, e); err != nil {
				return err
			}
			next := *r
			next.Next = time.Time{}
			if s, err := cron.Parse(r.Schedule); err == nil {
				if next.Next = s.Next(r.Next); next.Next.Before(tx.Now()) && !next.Next.IsZero() {
					next.Next = s.Next(tx.Now())
				}
			}
			if err := store.EventRules.Put(tx, &next); err != nil {
				return err
			}
		}
		return nil
	})
}

func due(v store.View, now string) bool {
	for r := range store.EventRules.Prefix(v, "due", "") {
		return store.Due(r.Next) <= now
	}
	return false
}

// RuleARN names a rule.
func RuleARN(r *model.EventRule) string {
	return r.ARNOf("events", "rule/"+r.Name)
}

// match finds the rules of events, and has their targets get them.
func (b *Bus) match(ctx context.Context, v store.View) (bool, error) {
	var all []*model.Event
	for e := range store.Events.List(v) {
		if all = append(all, e); len(all) == batch {
			break
		}
	}
	if len(all) == 0 {
		return false, nil
	}
	to := make([][]*model.EventRule, len(all)) // patterns are looked at before anybody waits for it
	for i, e := range all {
		text := JSON(e)
		for r := range store.EventRules.By(v, "listens", store.Key(e.Account, e.Region)) {
			if p := b.pattern(r.Pattern); p != nil {
				if ok, err := p.Match(text); ok && err == nil {
					to[i] = append(to[i], r)
				}
			}
		}
	}
	return len(all) == batch, b.DB.Update(ctx, store.Meta{Action: "MatchEvents"}, func(tx *store.Tx) error {
		for i, e := range all {
			if store.Events.Get(tx, e.ID) == nil {
				continue
			}
			for _, r := range to[i] {
				if now := store.EventRules.Get(tx, r.ID); now != nil && now.Enabled {
					if err := send(tx, now, e); err != nil {
						return err
					}
				}
			}
			if err := store.Events.Delete(tx, e.ID); err != nil {
				return err
			}
		}
		return nil
	})
}

// maxUnsent is how many deliveries of an account may wait for targets that don't take them. What is
// more is lost.
const maxUnsent = 10_000

// send has a rule's targets get an event.
func send(tx *store.Tx, r *model.EventRule, e *model.Event) error {
	for _, t := range r.All() {
		if store.Deliveries.Count(tx, "account", r.Account) >= maxUnsent {
			return nil
		}
		if topic, ok := parseTopic(t.ARN); ok {
			text, err := targetInput(r, &t, JSON(e))
			if err != nil {
				continue // as for other targets: another try would fail as well
			}
			owner := model.Owned{Account: r.Account, Region: topic.Region}
			if _, err := Publish(tx, owner, Message{TopicARN: t.ARN, Message: string(text)}, nil); err != nil && !errors.Is(err, ErrNoTopic) {
				return err
			}
			continue
		}
		d := &model.Delivery{ID: store.Key(e.ID, r.Name, t.ID), Owned: r.Owned, Rule: r.ID, Target: t.ID, Event: string(JSON(e)), Made: tx.Now(), Next: tx.Now()}
		if err := store.Deliveries.Put(tx, d); err != nil {
			return err
		}
	}
	return nil
}

func (b *Bus) pattern(text string) *pattern.Pattern {
	if p, ok := b.patterns[text]; ok {
		return p
	}
	if len(b.patterns) >= keptPatterns || b.patterns == nil {
		b.patterns = map[string]*pattern.Pattern{}
	}
	p, err := pattern.Compile(text)
	if err != nil {
		b.Log.Error("cannot parse the stored event pattern of a rule", "pattern", text, "err", err)
	}
	b.patterns[text] = p
	return p
}

// deliver tries what is due.
func (b *Bus) deliver(ctx context.Context, v store.View) (bool, error) {
	var all []*model.Delivery
	now := store.Due(time.Now())
	for d := range store.Deliveries.Prefix(v, "due", "") {
		if store.Due(d.Next) > now || len(all) == batch {
			break
		}
		all = append(all, d)
	}
	if len(all) == 0 {
		return false, nil
	}
	failed := make([]error, len(all))
	slots := make(chan struct{}, atOnce)
	var wg sync.WaitGroup
	for i, d := range all {
		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			failed[i] = b.try(ctx, v, d)
		})
	}
	wg.Wait()
	if ctx.Err() != nil {
		return false, ctx.Err()
	}
	return len(all) == batch, b.DB.Update(ctx, store.Meta{Action: "DeliverEvents"}, func(tx *store.Tx) error {
		for i, d := range all {
			if err := b.settle(tx, d, failed[i]); err != nil {
				return err
			}
		}
		return nil
	})
}

// try sends a delivery once. A target or subscription that is gone wants nothing.
func (b *Bus) try(ctx context.Context, v store.View, d *model.Delivery) error {
	if address, ok := strings.CutPrefix(d.Target, mailTarget); ok && d.Rule == "" {
		return b.Targets.toMailbox(ctx, address, d.Event)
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

// target returns a delivery's rule, if it has one, and the target that says how often it is tried.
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

// settle forgets a delivery that arrived, or is given up, and has the others tried again later.
func (b *Bus) settle(tx *store.Tx, d *model.Delivery, failed error) error {
	if failed == nil {
		b.DB.failures.forget(d.ID)
		return store.Deliveries.Delete(tx, d.ID)
	}
	next := *d
	next.Tries++
	_, t := target(tx, d)
	if t == nil || errors.Is(failed, ErrFinal) || next.Tries > t.Retries || tx.Now().Sub(d.Made) > t.MaxAge {
		b.Log.Warn("event delivery failed "+
			"permanently; dropping the event", "account", d.Account, "rule", d.Rule, "delivery", d.ID, "tries", next.Tries, "err", failed)
		b.DB.failures.forget(d.ID)
		return store.Deliveries.Delete(tx, d.ID)
	}
	if b.DB.failures.record(d.ID, failed) {
		b.Log.Warn("a delivery failed and will be retried; `mica events` shows its last error",
			"account", d.Account, "rule", d.Rule, "delivery", d.ID, "err", failed)
	}
	next.Next = tx.Now().Add(min(time.Second<<min(next.Tries-1, 10), maxPause))
	return store.Deliveries.Put(tx, &next)
}
