package rebalance

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Moves are kept for a week. Beyond keepMoves, they are kept only until no instance rests because of them.
const (
	keepFor     = 7 * 24 * time.Hour
	keepMoves   = 1000
	keepAtLeast = restPeriods * time.Hour
)

// Loops returns the loop that starts moves, and the loop that records their outcomes.
func (r *Rebalancer) Loops() []reconcile.Loop {
	return []reconcile.Loop{
		{
			Name: "rebalancing", Keys: reconcile.One, Do: r.round, Interval: time.Hour, Timeout: 2 * time.Minute,
			Backoff: backoff.Between(5*time.Second, time.Minute),
			Hint: func(_ store.View, w store.Write, hint func(string)) {
				if _, _, ok := store.RebalanceSettings.In(w); ok {
					hint("all")
				}
			},
		},
		{Name: "rebalancing outcome", Keys: openMoves, Do: recordOutcome, Hint: hintOutcome, Interval: time.Minute},
	}
}

// round starts the moves that are due, and returns the time until the next round.
func (r *Rebalancer) round(ctx context.Context, db store.DB, _ string, now time.Time) (time.Duration, error) {
	v, err := db.Read(ctx) // a new leader must see all moves of the old one
	if err != nil {
		return 0, err
	}
	if old := expired(Moves(v, now), now); len(old) > 0 {
		if err := db.Update(ctx, store.Meta{Action: "ForgetRebalanceMoves", Actor: "control"}, forget(old)); err != nil {
			return 0, err
		}
	}
	s := Settings(v)
	if !s.Enabled {
		return 0, nil
	}
	for _, m := range r.Plan(ctx, v, s, now).Moves {
		err := db.Update(ctx, store.Meta{Action: "RebalanceInstance", Actor: "control"}, func(tx *store.Tx) error { return r.start(tx, m, s) })
		if _, refused := errors.AsType[*apierr.Error](err); err != nil && !refused { // after a refusal, the next round plans again
			return 0, err
		}
	}
	return min(s.Period/6, time.Minute), nil
}

// start begins a planned move, unless the state has changed in a way that matters since it was planned with s.
func (r *Rebalancer) start(tx *store.Tx, m Move, s model.RebalanceSettings) error {
	i := store.Instances.Get(tx, m.Instance)
	if i == nil || Settings(tx) != s {
		return nil
	}
	if b := lifecycle.Boot(tx, i); b == nil || b.Host != m.From || stays(i, b) != "" {
		return nil
	}
	latest, migrating := newRound(Input{Now: tx.Now(), Settings: s, Moves: Moves(tx, tx.Now())}), migratingHosts(tx)
	if latest.moving[m.Zone] >= s.MaxMoves || latest.waits[m.From]+latest.waits[m.To] != "" || migrating[m.From] || migrating[m.To] {
		return nil
	}
	b, err := lifecycle.Migrate(tx, m.Instance, m.To, by, r.Placement)
	if err != nil {
		return err
	}
	return store.RebalanceMoves.Put(tx, &model.RebalanceMove{
		ID: b.ID, Instance: m.Instance, Zone: m.Zone, From: m.From, To: m.To, Why: m.Why, Started: tx.Now(),
	})
}

// Moves returns the stored moves with their present outcomes, newest first.
func Moves(r store.Reader, now time.Time) []model.RebalanceMove {
	return withOutcomes(r, store.RebalanceMoves.List(r), now)
}

// MovesOf is Moves for one instance.
func MovesOf(r store.Reader, instance string, now time.Time) []model.RebalanceMove {
	return withOutcomes(r, store.RebalanceMovesByInstance.All(r, instance), now)
}

func withOutcomes(r store.Reader, rows iter.Seq[*model.RebalanceMove], now time.Time) (out []model.RebalanceMove) {
	for m := range rows {
		out = append(out, withOutcome(r, *m, now))
	}
	slices.SortFunc(out, func(a, b model.RebalanceMove) int {
		return cmp.Or(b.Started.Compare(a.Started), strings.Compare(a.ID, b.ID))
	})
	return out
}

// withOutcome ends a move whose migration is over.
func withOutcome(r store.Reader, m model.RebalanceMove, now time.Time) model.RebalanceMove {
	if !m.Ended.IsZero() {
		return m
	}
	switch b := store.Boots.Get(r, m.ID); {
	case b == nil:
		m.Ended, m.Failure = now, "the instance ended or restarted before the outcome was recorded"
	case b.Move.Done:
		m.Ended = now
	case !b.Incoming():
		m.Ended, m.Failure = now, cmp.Or(b.Reason.Message, "the migration was abandoned")
	}
	return m
}

func openMoves(v store.View) iter.Seq[string] {
	return reconcile.Where(store.RebalanceMoves, store.RebalanceMoves.List(v), func(m *model.RebalanceMove) bool { return m.Ended.IsZero() })
}

func hintOutcome(_ store.View, w store.Write, hint func(string)) {
	if was, _, _ := store.Boots.In(w); was != nil && was.Move.By == by && was.Incoming() {
		hint(was.ID)
	}
}

// recordOutcome stores the outcome of a move, because its boot is deleted after a few restarts.
func recordOutcome(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	ended := func(r store.Reader, now time.Time) *model.RebalanceMove {
		if m := store.RebalanceMoves.Get(r, id); m != nil && m.Ended.IsZero() {
			if next := withOutcome(r, *m, now); !next.Ended.IsZero() {
				return &next
			}
		}
		return nil
	}
	if ended(db.Stale(), now) == nil {
		return 0, nil
	}
	return 0, db.Update(ctx, store.Meta{Action: "RecordRebalanceMove", Actor: "control"}, func(tx *store.Tx) error {
		if m := ended(tx, tx.Now()); m != nil {
			return store.RebalanceMoves.Put(tx, m)
		}
		return nil
	})
}

// expired returns the IDs of the moves to delete. The moves are sorted newest first.
func expired(moves []model.RebalanceMove, now time.Time) (ids []string) {
	for n, m := range moves {
		if age := now.Sub(m.Ended); !m.Ended.IsZero() && (age > keepFor || (n >= keepMoves && age > keepAtLeast)) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

func forget(ids []string) func(*store.Tx) error {
	return func(tx *store.Tx) error {
		for _, id := range ids {
			if err := store.RebalanceMoves.Delete(tx, id); err != nil {
				return err
			}
		}
		return nil
	}
}
