package telemetry

import (
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/VictoriaMetrics/VictoriaLogs/lib/logstorage"

	"github.com/micacloud/mica/controlplane/model"
)

// Logs keeps log events.
type Logs struct {
	Mirror
	db        lazy[*logstorage.Storage]
	retention Retention
	swept     time.Time
	unflushed atomic.Bool
}

// Retention returns a function that tells the time of the oldest event that a stream keeps, in milliseconds. For
// one that was deleted it is the end of time, so the state behind it must not be stale.
type Retention func(context.Context) (oldest func(stream string) int64, err error)

// exportEvents is how many events one server gives another at once.
const exportEvents = 2000

// OpenLogs opens the log events in a folder. Run or Close closes them.
func OpenLogs(dir string, log *slog.Logger, retention Retention) *Logs {
	l := &Logs{retention: retention}
	l.db.dir, l.db.open = filepath.Join(dir, "events"), func(dir string) *logstorage.Storage {
		return logstorage.MustOpenStorage(dir, &logstorage.StorageConfig{Retention: 50 * 365 * 24 * time.Hour, FlushInterval: 5 * time.Second, FutureRetention: 48 * time.Hour})
	}
	l.open(dir, log, l)
	return l
}

// Put returns when events are on disk.
func (l *Logs) Put(events []model.LogEvent) error { return l.accept(events, true) }

// query runs one of LogsQL, and passes on each row of its result.
func (l *Logs) query(ctx context.Context, text string, each func(field func(string) string)) error {
	return l.db.read(func(db *logstorage.Storage) error {
		q, err := logstorage.ParseQuery(text)
		if err != nil {
			return err
		}
		if l.unflushed.Swap(false) {
			db.DebugFlush()
		}
		var mu sync.Mutex
		return db.RunQuery(logstorage.NewQueryContext(ctx, &logstorage.QueryStats{}, []logstorage.TenantID{{}}, q, false, nil), func(_ uint, b *logstorage.DataBlock) {
			mu.Lock()
			defer mu.Unlock()
			for i := range b.RowsCount() {
				each(func(name string) string {
					if c := b.GetColumnByName(name); c != nil {
						return strings.Clone(c.Values[i])
					}
					return ""
				})
			}
		})
	})
}

// during matches [from, to]. The engine's times end in 2262.
func during(from, to int64) string {
	stamp := func(ms int64) string {
		return time.UnixMilli(min(max(ms, 0), 9e12)).UTC().Format("2006-01-02T15:04:05.000Z")
	}
	return "_time:[" + stamp(from) + "," + stamp(to) + "]"
}

func number(s string) int64 {
	n, _ := strconv.ParseInt(s, 10, 64) // this package wrote it
	return n
}

// idPrefix makes the engine take ids for text: they have more digits than its numbers.
const idPrefix = "e"

// Read returns events in the order that the query asks for: none only if there are no more.
func (l *Logs) Read(ctx context.Context, q model.LogQuery) (out []model.LogEvent, err error) {
	text, order := during(q.From, q.To), "id"
	if q.Group != "" {
		text += fmt.Sprintf(" {group=%q}", q.Group)
	}
	if q.Streams != nil {
		text += fmt.Sprintf(" {stream=~%q}", strings.Join(q.Streams, "|"))
	}
	for _, part := range q.Contains {
		text += fmt.Sprintf(" _msg:~%q", regexp.QuoteMeta(part))
	}
	low, high := idPrefix+q.Beyond+"!", "f"
	if q.Backward {
		if low, order = idPrefix, "id desc"; q.Beyond != "" {
			high = idPrefix + q.Beyond
		}
	}
	text += fmt.Sprintf(" id:string_range(%q, %q) | sort by (%s) limit %d", low, high, order, q.Limit)
	err = l.query(ctx, text, func(f func(string) string) {
		out = append(out, model.LogEvent{ID: f("id")[len(idPrefix):], Group: f("group"), Stream: f("stream"), At: number(f("at")), Ingested: number(f("ingested")), Message: f("_msg")})
	})
	return slices.Compact(out), err // two servers may have sent the same at once
}

// Extents returns what each stream of a group has, by the streams' IDs; of all groups if none is named.
func (l *Logs) Extents(ctx context.Context, group string) (map[string]model.LogExtent, error) {
	out, filter := map[string]model.LogExtent{}, "*"
	if group != "" {
		filter = fmt.Sprintf("{group=%q}", group)
	}
	return out, l.query(ctx, filter+" | stats by (group, stream) min(at) as oldest, max(at) as newest, max(ingested) as latest, sum(size) as bytes", func(f func(string) string) {
		out[f("stream")] = model.LogExtent{Group: f("group"), First: number(f("oldest")), Last: number(f("newest")), Ingested: number(f("latest")), Bytes: number(f("bytes"))}
	})
}

func (l *Logs) apply(batch []byte, again bool) (windows []string, err error) {
	var events []model.LogEvent // in the order of their times
	if err := decode(batch, &events); err != nil || len(events) == 0 {
		return nil, err
	}
	have := map[string]bool{}
	if again {
		if err := l.query(context.Background(), during(events[0].At, events[len(events)-1].At)+" | fields id", func(f func(string) string) { have[f("id")] = true }); err != nil {
			return nil, err
		}
	}
	rows := logstorage.GetLogRows(nil, nil, nil, nil, "")
	defer logstorage.PutLogRows(rows)
	for _, e := range events {
		if windows = append(windows, fmt.Sprintf("%013d", e.At-e.At%hourMillis)); have[idPrefix+e.ID] {
			continue
		}
		rows.MustAdd(logstorage.TenantID{}, e.At*1e6, []logstorage.Field{
			{Name: "group", Value: e.Group}, {Name: "stream", Value: e.Stream}, {Name: "id", Value: idPrefix + e.ID}, {Name: "_msg", Value: e.Message},
			{Name: "at", Value: strconv.FormatInt(e.At, 10)}, {Name: "ingested", Value: strconv.FormatInt(e.Ingested, 10)}, {Name: "size", Value: strconv.Itoa(len(e.Message))},
		}, 2)
	}
	defer l.unflushed.Store(true)
	return slices.Compact(windows), l.db.use(func(db *logstorage.Storage) error { db.MustAddRows(rows); return nil })
}

func (l *Logs) export(ctx context.Context, window string) (batch []byte, next string, err error) {
	hour, after, _ := strings.Cut(window, " ")
	events, err := l.Read(ctx, model.LogQuery{From: number(hour), To: number(hour) + hourMillis - 1, Beyond: after, Limit: exportEvents})
	if err != nil {
		return nil, "", err
	}
	if len(events) > 0 {
		next = hour + " " + events[len(events)-1].ID
	}
	batch, err = encode(events)
	return batch, next, err
}

// maintain deletes what has expired, and the events of deleted streams, four times a day. Readers leave them out before that.
func (l *Logs) maintain(ctx context.Context) error {
	if time.Since(l.swept) < 6*time.Hour {
		return nil
	}
	streams, err := l.Extents(ctx, "")
	if err != nil || len(streams) == 0 {
		return err
	}
	oldest, err := l.retention(ctx) // after the events were read: it knows all their streams
	if err != nil {
		return err
	}
	var gone []string
	for id, has := range streams {
		if from := oldest(id); has.First < from {
			gone = append(gone, fmt.Sprintf("({stream=%q} %s)", id, during(0, from-1)))
		}
	}
	if l.swept = time.Now(); len(gone) == 0 {
		return nil
	}
	filter, err := logstorage.ParseFilter(strings.Join(gone, " or "))
	if err != nil {
		return err
	}
	return l.db.use(func(db *logstorage.Storage) error {
		return db.DeleteRunTask(ctx, rand.Text(), time.Now().UnixNano(), []logstorage.TenantID{{}}, filter)
	})
}

func (l *Logs) close() error { return l.db.close() }
