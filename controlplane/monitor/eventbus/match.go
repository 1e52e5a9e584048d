package eventbus

import (
	"context"
	"errors"
	"maps"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/eventbus/pattern"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/bounded"
)

// Accounts take turns at matching. A turn ends after turnTime or a batch of events. An account whose turn took longer than
// that pauses for pauseFactor times as long.
const (
	turnTime    = 20 * time.Millisecond
	pauseFactor = 10
)

type matcher struct {
	paused map[string]time.Time // until when, by account
}

// match gives a turn to each account that has events.
func (b *Bus) match(ctx context.Context, v store.View) (more bool, err error) {
	if b.matcher.paused == nil {
		b.matcher.paused = map[string]time.Time{}
	}
	maps.DeleteFunc(b.matcher.paused, func(_ string, until time.Time) bool { return time.Now().After(until) })

	for from := ""; ; {
		first := firstOf(store.EventsByAccount.Range(v, "", from))
		if first == nil {
			return more, nil
		}
		from = first.Account + "\x01" // the next account
		if _, paused := b.matcher.paused[first.Account]; paused {
			continue
		}
		left, err := b.matchAccount(ctx, v, first.Account)
		if err != nil {
			return false, err
		}
		more = more || left
	}
}

// matchAccount finds the rules of an account's oldest events, outside the transaction, and then queues their deliveries.
func (b *Bus) matchAccount(ctx context.Context, v store.View, account string) (more bool, err error) {
	var (
		events []*model.Event
		rules  [][]match
	)
	began := time.Now()
	for e := range store.EventsByAccount.All(v, account) {
		if more = len(events) == batch || (len(events) > 0 && time.Since(began) > turnTime); more {
			break
		}
		events, rules = append(events, e), append(rules, b.rulesOf(v, e))
	}

	busy := time.Since(began)
	err = b.DB.Update(ctx, store.Meta{Action: "MatchEvents", Actor: "control"}, func(tx *store.Tx) error {
		began := time.Now()
		defer func() { busy += time.Since(began) }()
		for i, e := range events {
			if err := sendToRules(tx, e, rules[i]); err != nil {
				return err
			}
		}
		return nil
	})
	if busy > 2*turnTime {
		b.matcher.paused[account] = time.Now().Add(pauseFactor * busy)
	}
	return more, err
}

// match is a rule that matches an event. Its messages are made outside the writer, because the account chooses their cost.
type match struct {
	rule     *model.EventRule
	event    string
	messages map[string]string // for the targets that are topics, by their IDs
}

func (b *Bus) rulesOf(v store.View, e *model.Event) (matches []match) {
	from := newSource(JSON(e))
	event, err := from.decoded()
	if err != nil {
		return nil
	}

	text, room := string(from.text), maxUnsentBytes // more would be a backlog
	for r := range store.EventRulesByListens.All(v, store.Key(e.Account, e.Region)) {
		if p := b.pattern(r.Pattern); p != nil && p.Matches(event) {
			matches = append(matches, match{r, text, topicMessages(r, from, &room)})
		}
	}
	return matches
}

// topicMessages returns what a rule publishes for an event, and subtracts the size from room.
func topicMessages(r *model.EventRule, event source, room *int) map[string]string {
	messages := map[string]string{}
	for _, t := range r.All() {
		if _, isTopic := parseTopic(t.ARN); !isTopic || *room <= 0 {
			continue
		}
		message, err := targetInput(r, &t, event)
		if err != nil { // another try would fail as well
			*room -= maxInput
			continue
		}
		messages[t.ID] = string(message)
		*room -= len(message)
	}
	return messages
}

func sendToRules(tx *store.Tx, e *model.Event, matches []match) error {
	if store.Events.Get(tx, e.ID) == nil {
		return nil
	}
	for _, m := range matches {
		if now := store.EventRules.Get(tx, m.rule.ID); now != nil && now.Enabled {
			if err := m.send(tx, e); err != nil {
				return err
			}
		}
	}
	return store.Events.Delete(tx, e.ID)
}

// send queues an event for the rule's targets. It drops the event if the account has a backlog.
func (m match) send(tx *store.Tx, e *model.Event) (err error) {
	r := m.rule
	for _, t := range r.All() {
		if hasBacklog(tx, r.Account) {
			return nil
		}
		if topic, isTopic := parseTopic(t.ARN); !isTopic {
			err = store.Deliveries.Put(tx, &model.Delivery{
				ID: store.Key(e.ID, r.Name, t.ID), Owned: r.Owned, Rule: r.ID, Target: t.ID, Event: m.event, Made: tx.Now(), Next: tx.Now(),
			})
		} else if text, made := m.messages[t.ID]; made {
			owner := model.Owned{Account: r.Account, Region: topic.Region}
			_, err = Publish(tx, owner, Message{TopicARN: t.ARN, Message: text, From: Sender{Service: "events", Source: RuleARN(r)}}, nil)
		}
		if err != nil && !errors.Is(err, ErrNoTopic) {
			return err
		}
	}
	return nil
}

// compiled has the patterns of the rules that were used recently. Rules are read in order, so if they do not all fit, every
// lookup misses. An account's 300 patterns of 4 kB count as 2.5 MiB, and take about five times as much memory.
var compiled = bounded.Memo[*pattern.Pattern]{Bytes: 12 << 20}

func compile(text string) (*pattern.Pattern, error) {
	return compiled.Get(func() (*pattern.Pattern, error) { return pattern.Compile(text) }, text)
}

// pattern returns nil for a text that is not a pattern.
func (b *Bus) pattern(text string) *pattern.Pattern {
	p, err := compile(text)
	if err != nil {
		b.Log.Error("cannot parse the stored event pattern of a rule", "pattern", text, "err", err)
	}
	return p
}
