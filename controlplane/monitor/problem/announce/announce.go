// Package announce sends new, worsened and resolved problems to the operator. It uses the deliveries of package eventbus.
package announce

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	// pause is the time between two looks at the problems. All changes of one look go into one message.
	pause = 30 * time.Second
	// settleTime is how long a problem must last before it is announced.
	settleTime = time.Minute
	// clearTime is how long a problem must stay away before its end is announced, so that flapping makes no messages.
	clearTime = 5 * time.Minute
	// growthPause is the least time between two messages about a summary that grows slowly.
	growthPause = time.Hour
	// MaxSeen limits the table SeenProblems. The most severe problems get the free rows.
	MaxSeen = 1000
)

// Announcer records the problems, and sends their changes to the operator's targets.
type Announcer struct {
	DB    store.DB
	Board *problem.Board
	// Owner owns the deliveries.
	Owner model.Owned
	// Console returns the console's address, or "".
	Console func() string
}

// Loop returns the leader's loop.
func (a *Announcer) Loop() reconcile.Loop {
	return reconcile.Every("problems", pause, 5*time.Minute, a.Step)
}

// Step looks at the problems once. It stores the messages together with the record that they were sent, so that a new leader
// neither repeats nor loses them.
func (a *Announcer) Step(ctx context.Context) error {
	v := a.DB.Stale()
	found, err := a.Board.Read(ctx, v, problem.Complete)
	if err != nil || !v.Knows(schema.Problems) {
		return err
	}

	current := found.ForOperator("", "")
	if plan := planChanges(v, current, found.Has, v.Now()); len(plan.put)+len(plan.remove) == 0 {
		return nil
	}
	return a.DB.Update(ctx, store.Meta{Action: "RecordProblems", Actor: "control"}, func(tx *store.Tx) error {
		return a.apply(tx, planChanges(tx, current, found.Has, tx.Now()))
	})
}

type changes struct {
	put     []*model.SeenProblem
	remove  []string
	message Message
}

func planChanges(r store.Reader, current []problem.Problem, lasts func(id string) bool, now time.Time) (c changes) {
	room := MaxSeen - store.SeenProblems.Len(r)
	hasTargets := store.ProblemTargets.Len(r) > 0
	listed := map[string]bool{}

	for _, p := range current {
		listed[p.ID] = true
		old := store.SeenProblems.Get(r, p.ID)
		if old == nil && room <= 0 {
			continue
		}
		if old == nil {
			room--
		}

		next := ptr.Or(old, model.SeenProblem{ID: p.ID, Since: now})
		next.Gone = time.Time{}
		due := hasTargets && !p.Muted && now.Sub(next.Since) >= settleTime
		isNew := next.Announced.IsZero()
		moreSevere := isNew || !problem.Severity(next.Severity).AtLeast(p.Severity)
		if due && (moreSevere || hasGrown(p, next, now)) {
			if moreSevere {
				next.Severity = string(p.Severity)
			}
			next.Title, next.Announced = p.Title, now
			c.message.add(p, isNew)
		}
		if old == nil || next != *old {
			c.put = append(c.put, &next)
		}
	}

	for seen := range store.SeenProblems.List(r) {
		if !listed[seen.ID] {
			c.planAbsent(*seen, lasts(seen.ID), now)
		}
	}
	return c
}

// hasGrown reports whether a summary has gained enough problems for another message. A summary that has doubled does not wait.
func hasGrown(p problem.Problem, seen model.SeenProblem, now time.Time) bool {
	if p.Count == 0 {
		return false
	}
	announced := problem.CountIn(seen.Title)
	return p.Count >= 2*announced || (p.Count > announced && now.Sub(seen.Announced) >= growthPause)
}

// planAbsent handles a recorded problem that the list lacks. It may last as a part of a summary.
func (c *changes) planAbsent(seen model.SeenProblem, lasts bool, now time.Time) {
	announced, muted := !seen.Announced.IsZero(), seen.MutedUntil.After(now)
	switch {
	case lasts && seen.Gone.IsZero():
		return
	case lasts:
		seen.Gone = time.Time{}
	case !announced && muted:
		return
	case !announced:
		c.remove = append(c.remove, seen.ID)
		return
	case seen.Gone.IsZero():
		seen.Gone = now
	case now.Sub(seen.Gone) < clearTime:
		return
	default:
		c.message.Resolved = append(c.message.Resolved, Resolved{ID: seen.ID, Severity: problem.Severity(seen.Severity), Title: seen.Title})
		seen.Announced = time.Time{} // the next look removes the row, unless it holds a mute
		seen.Since = now
	}
	c.put = append(c.put, &seen)
}

func (a *Announcer) apply(tx *store.Tx, c changes) error {
	for _, id := range c.remove {
		if err := store.SeenProblems.Delete(tx, id); err != nil {
			return err
		}
	}
	for _, seen := range c.put {
		if err := store.SeenProblems.Put(tx, seen); err != nil {
			return err
		}
	}

	for _, target := range slices.Collect(store.ProblemTargets.List(tx)) {
		m := c.message.atLeast(problem.Severity(target.Severity))
		if m.isEmpty() {
			continue
		}
		if err := a.queue(tx, target.Target, m); err != nil {
			return fmt.Errorf("queue a message about problems: %w", err)
		}
	}
	return nil
}

func (a *Announcer) queue(tx *store.Tx, target string, m Message) error {
	m.describe(a.Console())
	return eventbus.Announce(tx, a.Owner, target, eventbus.Message{Subject: m.Subject, Message: m.Text}, m)
}
