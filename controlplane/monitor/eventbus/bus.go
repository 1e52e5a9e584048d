package eventbus

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/cron"
)

var scheduled = Declare("aws.events", "Scheduled Event")

// Bus delivers events to targets. It runs on the leader.
type Bus struct {
	DB      *DB
	Targets *Targets
	Log     *slog.Logger
	// Every is the polling interval for schedules and retries.
	Every time.Duration

	sealed bool // no target is stored in plain text any more

	matcher  matcher
	dispatch dispatch
}

const batch = 256

// Loops returns the leader's loops of events. Matching and delivering run side by side, so that neither waits for the other.
func (b *Bus) Loops() []reconcile.Loop {
	matching := reconcile.Loop{
		Name: "events", Keys: reconcile.One, Wake: b.DB.wake, Interval: b.Every, Timeout: reconcile.NoTimeout,
		Do: func(ctx context.Context, _ store.DB, _ string, _ time.Time) (_ time.Duration, err error) {
			for more := true; more && err == nil && ctx.Err() == nil; {
				more, err = b.process(ctx)
			}
			return 0, err
		},
	}

	delivering := reconcile.Loop{
		Name: "event deliveries", Keys: reconcile.One, Wake: b.DB.deliverable, Interval: b.Every, Timeout: reconcile.NoTimeout,
		Do: func(ctx context.Context, _ store.DB, _ string, _ time.Time) (time.Duration, error) {
			began := time.Now()
			b.startDeliveries(ctx)
			time.Sleep(4 * time.Since(began)) // a search through many queues must not take a whole processor
			return 0, nil
		},
		End: func() {
			b.dispatch.running.Wait()
			b.DB.failures.reset() // the next leader continues the deliveries
		},
	}
	return []reconcile.Loop{matching, delivering}
}

// process turns schedules and events into deliveries, and reports whether there may be more.
func (b *Bus) process(ctx context.Context) (more bool, _ error) {
	for _, step := range []func(context.Context, store.View) (bool, error){b.seal, b.schedules, b.match} {
		again, err := step(ctx, b.DB.Stale())
		if err != nil {
			return false, err
		}
		more = more || again
	}
	return more, nil
}

func (b *Bus) report(ctx context.Context, err error) {
	if !errors.Is(err, store.ErrNotLeader) && ctx.Err() == nil {
		b.Log.Error("event processing failed and will be retried", "err", err)
	}
}

// seal seals the targets that an earlier release stored in plain text.
func (b *Bus) seal(ctx context.Context, v store.View) (bool, error) {
	if b.sealed || !v.Knows(schema.SealedTargets) {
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
	return true, b.DB.Update(ctx, store.Meta{Action: "SealTargets", Actor: "control"}, func(tx *store.Tx) error {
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

// schedules creates events for the scheduled rules that are due. Times that were missed while there was no leader
// produce one event.
func (b *Bus) schedules(ctx context.Context, v store.View) (bool, error) {
	if !due(v, store.Due(v.Now())) {
		return false, nil
	}
	return false, b.DB.Update(ctx, store.Meta{Action: "ScheduledEvents", Actor: "control"}, func(tx *store.Tx) error {
		var all []*model.EventRule
		for r := range store.EventRulesByDue.Prefix(tx, "") {
			if r.Next.After(tx.Now()) || len(all) == batch {
				break
			}
			all = append(all, r)
		}
		for _, r := range all {
			e := scheduled.Event(r.Owned, r.Next, []string{RuleARN(r)}, struct{}{})
			text := JSON(e) // it is small, so its messages are cheap
			m := match{r, string(text), topicMessages(r, newSource(text), new(maxUnsentBytes))}
			if err := m.send(tx, e); err != nil {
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
	for r := range store.EventRulesByDue.Prefix(v, "") {
		return store.Due(r.Next) <= now
	}
	return false
}

// RuleARN names a rule.
func RuleARN(r *model.EventRule) string {
	return r.ARNOf("events", "rule/"+r.Name)
}
