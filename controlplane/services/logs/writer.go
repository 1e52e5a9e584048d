package logs

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"math"
	mathrand "math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// Writer keeps events, and passes them through their group's filters.
type Writer struct {
	Events  Events
	Metrics metric.Store
	// Keys open the KMS keys of encrypted groups.
	Keys *seal.Keyring
	// Post sends a document to a webhook, once.
	Post func(ctx context.Context, webhook string, document []byte) error
	Log  *slog.Logger

	limits quota.Limits
	region string // the first one, which has the quota
	usage  usage

	mu     sync.Mutex
	queues map[string][][]byte // by subscription; one goroutine sends each queue until it is empty
	unsent map[string]int      // bytes, by account
}

// maxStreamBytes is the size of an account's streams in the state, above which Write creates no more. It equals about
// 200,000 streams.
const maxStreamBytes = 64 << 20

// maxUnsent limits the bytes that are queued in memory for an account's webhooks.
const maxUnsent = 32 << 20

// eventsOf assigns event ids in a stream to lines, which must be sorted by time.
func eventsOf(s *model.LogStream, lines []model.LogEvent) []model.LogEvent {
	now, batch := time.Now(), mathrand.IntN(1e6)
	for i := range lines {
		e := &lines[i]
		e.ID, e.Group, e.Stream, e.Ingested = fmt.Sprintf("%013d%019d%06d%04d", e.At, now.UnixNano(), batch, i), s.Group, s.ID, now.UnixMilli()
	}
	return lines
}

// Write appends the cloud's own log lines to a stream, and creates the stream if needed. Lines have a time and a
// message, and are in order. It does nothing if the owner has no such group. It drops the lines if the account has no
// room for them or the group's KMS key cannot be used.
func (w *Writer) Write(ctx context.Context, db store.DB, owner model.Owned, group, stream string, lines []model.LogEvent) error {
	find := func(r store.Reader) (*model.LogGroup, *model.LogStream) {
		g := store.LogGroupsByName.First(r, store.Key(owner.Account, owner.Region, group))
		return g, store.LogStreamsByName.First(r, store.Key(ptr.Val(g).ID, stream))
	}
	g, s := find(db.Stale())
	if g != nil && s == nil {
		err := db.Update(ctx, store.Meta{Action: "logs:CreateLogStream", Actor: "control"}, func(tx *store.Tx) error {
			if g, s = find(tx); g == nil || s != nil || store.LogStreamsByName.Count(tx, store.Key(g.ID, "")) >= maxStreams ||
				store.LogStreams.Bytes(tx, g.Account) >= maxStreamBytes {
				return nil
			}
			s = &model.LogStream{ID: rand.Text(), Group: g.ID, Account: g.Account, Name: stream, Created: tx.Now()}
			return store.LogStreams.Put(tx, s)
		})
		if err != nil {
			return err
		}
	}
	if g == nil || s == nil {
		return nil
	}
	if err := w.admit(db.Stale(), g); err != nil {
		w.Log.Warn("dropping log events", "account", g.Account, "group", g.Name, "err", err)
		return nil
	}
	for some := range slices.Chunk(lines, maxEvents) {
		events := eventsOf(s, some)
		stored, err := w.encrypt(db.Stale(), g, events)
		if apierr.Is(err, "AccessDeniedException") { // one account's key must not hold up the deliveries to others
			w.Log.Warn("dropping log events: the group's KMS key cannot be used", "account", g.Account, "group", g.Name, "err", err)
			return nil
		}
		if err == nil {
			err = w.put(g, stored)
		}
		if err != nil {
			return err
		}
		w.filter(g, s, events)
	}
	return nil
}

// filter passes events that were stored through their group's metric filters and subscriptions. Failures are only logged.
func (w *Writer) filter(g *model.LogGroup, s *model.LogStream, events []model.LogEvent) {
	deadline := time.Now().Add(filterTime)
	for _, to := range subscriptionsOf(g) {
		if document := subscribed(g, s, to, until(deadline, events)); document != nil && w.Post != nil {
			w.enqueue(g, to, document)
		}
	}

	var series []metric.Series
	for _, f := range g.Filters {
		series = append(series, samples(g, f, until(deadline, events), events[0].At)...)
	}
	w.putSamples(g, series)
	if time.Now().After(deadline) {
		w.Log.Warn("the filters of a log group are too slow, and skipped some events", "account", g.Account, "group", g.Name)
	}
}

// filterTime limits the filters of one batch. Ordinary filters need milliseconds, but 100 regular expressions can need an hour.
const filterTime = 10 * time.Second

// until yields events until a deadline has passed.
func until(deadline time.Time, events []model.LogEvent) iter.Seq[model.LogEvent] {
	return func(yield func(model.LogEvent) bool) {
		for _, e := range events {
			if time.Now().After(deadline) || !yield(e) {
				return
			}
		}
	}
}

func (w *Writer) putSamples(g *model.LogGroup, series []metric.Series) {
	if len(series) == 0 || w.Metrics == nil {
		return
	}
	if err := w.Metrics.Put(series); err != nil {
		w.Log.Warn("failed to store samples from log events", "account", g.Account, "group", g.Name, "err", err)
	}
}

func inRange(n float64) bool { return math.Abs(n) <= 0x1p360 }

func number(text string) (float64, bool) {
	n, err := strconv.ParseFloat(text, 64)
	return n, err == nil && inRange(n)
}

// samples returns a sample for each event that matches and has the fields that the filter names. first is the time of
// the batch.
func samples(g *model.LogGroup, f model.MetricFilter, events iter.Seq[model.LogEvent], first int64) (out []metric.Series) {
	p, err := parsePattern(f.Pattern)
	if err != nil {
		return nil // it was checked when it was put
	}
	places := map[string]int{}
	add := func(m model.Metric, at int64, value float64) {
		key := fmt.Sprintf("%q", m.Dimensions)
		if _, ok := places[key]; !ok {
			places[key], out = len(out), append(out, metric.Series{Owner: g.Owned, Metric: m, Unit: cmp.Or(f.Unit, "None")})
		}
		out[places[key]].Samples = append(out[places[key]].Samples, metric.One(time.UnixMilli(at), value))
	}
	for e := range events {
		if !p.matches(e.Message) {
			continue
		}
		value, ok := number(f.Value)
		if !ok {
			text, _ := p.field(e.Message, f.Value)
			value, ok = number(text)
		}
		m := f.Metric
		m.Dimensions = slices.Clone(m.Dimensions)
		for n, d := range m.Dimensions {
			text, found := p.field(e.Message, d.Value)
			m.Dimensions[n].Value, ok = text, ok && found && isName(text)
		}
		if ok {
			add(m, e.At, value)
		}
	}
	if len(out) == 0 && f.HasDefault {
		add(f.Metric, first, f.Default)
	}
	return out
}

// subscribed returns the events that match in the form that CloudWatch Logs sends, not compressed; nil if none does.
func subscribed(g *model.LogGroup, s *model.LogStream, to model.LogSubscription, events iter.Seq[model.LogEvent]) []byte {
	p, err := parsePattern(to.Pattern)
	var matches []map[string]any
	for e := range events {
		if err == nil && p.matches(e.Message) {
			matches = append(matches, map[string]any{"id": e.ID, "timestamp": e.At, "message": e.Message})
		}
	}
	if matches == nil {
		return nil
	}
	document, _ := json.Marshal(map[string]any{ // strings and integers always encode
		"messageType": "DATA_MESSAGE", "owner": g.Account, "logGroup": g.Name, "logStream": s.Name, "subscriptionFilters": []string{to.Name}, "logEvents": matches,
	})
	return document
}

// enqueue queues a document for delivery in order. The queue is in memory, because log events never enter the
// replicated log.
func (w *Writer) enqueue(g *model.LogGroup, to model.LogSubscription, document []byte) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.queues == nil {
		w.queues, w.unsent = map[string][][]byte{}, map[string]int{}
	}
	if w.unsent[g.Account]+len(document) > maxUnsent {
		w.Log.Warn("dropping log events: the account's webhooks are too far behind", "account", g.Account, "group", g.Name)
		return
	}
	key := store.Key(g.ID, to.Destination)
	w.unsent[g.Account] += len(document)
	if len(w.queues[key]) == 0 {
		go w.send(key, g, to.Destination)
	}
	w.queues[key] = append(w.queues[key], document)
}

// send empties a queue. A document is tried for about a minute.
func (w *Writer) send(key string, g *model.LogGroup, webhook string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for len(w.queues[key]) > 0 {
		document := w.queues[key][0]
		w.mu.Unlock()
		err := w.Post(context.Background(), webhook, document)
		for failures := 1; err != nil && !errors.Is(err, eventbus.ErrFinal) && failures <= 6; failures++ {
			time.Sleep(backoff.Between(time.Second, time.Minute).After(failures))
			err = w.Post(context.Background(), webhook, document)
		}
		if err != nil {
			w.Log.Warn("failed to deliver log events to a subscription", "account", g.Account, "group", g.Name, "err", err)
		}
		w.mu.Lock()
		w.queues[key][0] = nil
		w.queues[key], w.unsent[g.Account] = w.queues[key][1:], w.unsent[g.Account]-len(document)
	}
	delete(w.queues, key)
}
