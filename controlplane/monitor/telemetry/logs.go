package telemetry

import (
	"context"
	"fmt"
	"log/slog"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// eventsName is the name of the engine of log events, and of its folder.
const eventsName = "events"

// Logs keeps log events.
type Logs struct {
	Mirror
	retention Retention
	swept     time.Time
}

// logBatch has events in the order of their times.
type logBatch []model.LogEvent

func (b logBatch) place() (engine int, windows []string) {
	for _, e := range b {
		windows = append(windows, fmt.Sprintf("%013d", e.At-e.At%hourMillis))
	}
	return 0, slices.Compact(windows)
}

// Retention returns a function that gives the time of the oldest event that a stream keeps, in milliseconds. For a
// deleted stream, that is the maximum time, so the function must not use a stale state.
type Retention func(context.Context) (oldest func(stream string) int64, err error)

// exportEvents is how many events one server gives another at once.
const exportEvents = 2000

// OpenLogs opens the log events in a folder. Run or Close closes them.
func OpenLogs(dir string, log *slog.Logger, retention Retention) *Logs {
	l := &Logs{retention: retention}
	l.open(dir, log, l, eventsName)
	return l
}

// Put returns when events are on disk.
func (l *Logs) Put(events []model.LogEvent) error { return l.accept(logBatch(events), true) }

func (l *Logs) read(ctx context.Context, op operation, text string) (reply, error) {
	return l.engines[0].read(ctx, request{Op: op, Text: text})
}

// inStreams matches the events of the streams with the given IDs.
func inStreams(ids []string) string { return fmt.Sprintf(" {stream=~%q}", strings.Join(ids, "|")) }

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

// idPrefix makes the engine treat IDs as strings, because they have more digits than its numbers can hold.
const idPrefix = "e"

// Read returns events in the order that the query asks for. The result is empty only if there are no more events.
func (l *Logs) Read(ctx context.Context, q model.LogQuery) ([]model.LogEvent, error) {
	text, order := during(q.From, q.To), "id"
	if q.Group != "" {
		text += fmt.Sprintf(" {group=%q}", q.Group)
	}
	if q.Streams != nil {
		text += inStreams(q.Streams)
	}
	for _, part := range q.Contains {
		text += fmt.Sprintf(" _msg:~%q", regexp.QuoteMeta(part))
	}
	low, high := idPrefix+q.Beyond+"!", "f"
	if q.Backward {
		low, order = idPrefix, "id desc"
		if q.Beyond != "" {
			high = idPrefix + q.Beyond
		}
	}
	text += fmt.Sprintf(" id:string_range(%q, %q) | sort by (%s) limit %d", low, high, order, q.Limit)
	r, err := l.read(ctx, opEvents, text)
	return slices.Compact(r.Events), err // two servers may have sent the same events concurrently
}

// Extents returns the extent of each stream in a group, by stream ID. An empty group means all groups.
func (l *Logs) Extents(ctx context.Context, group string) (map[string]model.LogExtent, error) {
	filter := "*"
	if group != "" {
		filter = fmt.Sprintf("{group=%q}", group)
	}
	r, err := l.read(ctx, opExtents, filter)
	return r.Extents, err
}

func (l *Logs) parse(encoded []byte) (batch, error) {
	var b logBatch
	err := decode(encoded, &b)
	return b, err
}

func (l *Logs) export(ctx context.Context, window string) (encoded []byte, next string, err error) {
	hour, after, _ := strings.Cut(window, " ")
	events, err := l.Read(ctx, model.LogQuery{From: number(hour), To: number(hour) + hourMillis - 1, Beyond: after, Limit: exportEvents})
	if err != nil {
		return nil, "", err
	}
	if len(events) > 0 {
		next = hour + " " + events[len(events)-1].ID
	}
	encoded, err = encode(events)
	return encoded, next, err
}

func (l *Logs) maintain(ctx context.Context) error {
	if time.Since(l.swept) < sweepEvery {
		return nil
	}
	err := l.Sweep(ctx)
	if err == nil {
		l.swept = time.Now()
	}
	return err
}

// Sweep deletes expired events, and the events of deleted streams. Readers leave them out before that.
func (l *Logs) Sweep(ctx context.Context) error {
	streams, err := l.Extents(ctx, "")
	if err != nil || len(streams) == 0 {
		return err
	}
	oldest, err := l.retention(ctx) // called after reading the events, so that it knows all their streams
	if err != nil {
		return err
	}
	var gone []string
	for id, has := range streams {
		if from := oldest(id); has.First < from {
			gone = append(gone, fmt.Sprintf("({stream=%q} %s)", id, during(0, from-1)))
		}
	}
	if len(gone) == 0 {
		return nil
	}
	_, err = l.read(ctx, opDelete, strings.Join(gone, " or "))
	return err
}
