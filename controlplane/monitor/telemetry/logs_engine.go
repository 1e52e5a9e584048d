package telemetry

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/VictoriaMetrics/VictoriaLogs/lib/logstorage"

	"github.com/micacloud/mica/controlplane/state/model"
)

const (
	dayFormat = "20060102"
	// reindexPrefix and a partition's name form the name of an empty file that asks for the partition's index to be rebuilt.
	reindexPrefix = "reindex-"
	// eventFields selects the stored fields. Without it, a query skips the events whose stream is missing in the index.
	eventFields = " | fields group, stream, id, _msg, at, ingested, size"
)

// logsEngine is the log events in VictoriaLogs' storage.
type logsEngine struct {
	db *logstorage.Storage

	flushing  sync.Mutex
	unflushed bool
}

// openLogsEngine opens the storage, and rebuilds the indexes that have lost a part.
func openLogsEngine(dir string) (*logsEngine, error) {
	open := func() *logsEngine {
		return &logsEngine{db: logstorage.MustOpenStorage(dir, &logstorage.StorageConfig{
			Retention: 50 * 365 * 24 * time.Hour, FlushInterval: 5 * time.Second, FutureRetention: 48 * time.Hour,
		})}
	}
	e := open()
	entries, err := readDir(dir)
	if err != nil {
		return nil, err
	}
	var done []string
	for _, entry := range entries {
		if day, err := time.Parse(reindexPrefix+dayFormat, entry.Name()); err == nil {
			if err := e.reindex(day); err != nil {
				return nil, err
			}
			done = append(done, filepath.Join(dir, entry.Name()))
		}
	}
	if len(done) == 0 {
		return e, nil
	}
	e.close() // only closing waits until the index is on disk
	for _, name := range done {
		err = errors.Join(err, os.Remove(name))
	}
	return open(), err
}

// reindex adds all streams of a day to the index, by writing one event of each stream again. Readers drop the
// duplicates, which are stored with a size of zero.
func (e *logsEngine) reindex(day time.Time) error {
	one := map[string]model.LogEvent{}
	text := during(day.UnixMilli(), day.AddDate(0, 0, 1).UnixMilli()-1) + eventFields
	err := e.query(context.Background(), text, func(f fieldOf) {
		if _, ok := one[f("stream")]; !ok {
			one[f("stream")] = eventOf(f)
		}
	})
	if err == nil {
		e.add(slices.Collect(maps.Values(one)), false)
	}
	return err
}

func (e *logsEngine) close() { e.db.MustClose() }

func (e *logsEngine) handle(ctx context.Context, q *request) (r reply, err error) {
	switch q.Op {
	case opWrite:
		err = e.write(ctx, q.Batch, q.Again)
	case opFlush:
		e.flush()
	case opEvents:
		err = e.query(ctx, q.Text, func(f fieldOf) { r.Events = append(r.Events, eventOf(f)) })
	case opExtents:
		r.Extents = map[string]model.LogExtent{}
		const stats = " | stats by (group, stream) min(at) as oldest, max(at) as newest, max(ingested) as latest, sum(size) as bytes"
		err = e.query(ctx, q.Text+stats, func(f fieldOf) {
			r.Extents[f("stream")] = model.LogExtent{
				Group: f("group"), First: number(f("oldest")), Last: number(f("newest")), Ingested: number(f("latest")), Bytes: number(f("bytes")),
			}
		})
	case opDelete:
		var filter *logstorage.Filter
		if filter, err = logstorage.ParseFilter(q.Text); err == nil {
			err = e.db.DeleteRunTask(ctx, rand.Text(), time.Now().UnixNano(), []logstorage.TenantID{{}}, filter)
		}
	default:
		err = fmt.Errorf("the logs engine has no operation %d", q.Op)
	}
	return r, err
}

func (e *logsEngine) flush() {
	e.flushing.Lock()
	defer e.flushing.Unlock()
	if e.unflushed {
		e.db.DebugFlush()
		e.unflushed = false
	}
}

// fieldOf returns a field of the current row of a query's result.
type fieldOf func(name string) string

func eventOf(f fieldOf) model.LogEvent {
	return model.LogEvent{
		ID: strings.TrimPrefix(f("id"), idPrefix), Group: f("group"), Stream: f("stream"),
		At: number(f("at")), Ingested: number(f("ingested")), Message: f("_msg"),
	}
}

// query runs a LogsQL query, and passes on each row of its result. It sees all events that were added before.
func (e *logsEngine) query(ctx context.Context, text string, each func(fieldOf)) error {
	q, err := logstorage.ParseQuery(text)
	if err != nil {
		return err
	}
	e.flush()
	var mu sync.Mutex
	run := logstorage.NewQueryContext(ctx, &logstorage.QueryStats{}, []logstorage.TenantID{{}}, q, false, nil)
	err = e.db.RunQuery(run, func(_ uint, b *logstorage.DataBlock) {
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
	return errors.Join(err, ctx.Err()) // a query that was cut short has an incomplete result
}

// write adds a batch. With again, it leaves out the events that are stored already.
func (e *logsEngine) write(ctx context.Context, batch []byte, again bool) error {
	var events logBatch
	if err := decode(batch, &events); err != nil || len(events) == 0 {
		return err
	}
	if again {
		streams, stored := map[string]bool{}, map[string]bool{}
		for _, event := range events {
			streams[event.Stream] = true
		}
		// The query names the streams, so that an event counts only if its stream reached the index before a crash.
		text := during(events[0].At, events[len(events)-1].At) + inStreams(slices.Sorted(maps.Keys(streams))) + " | fields id"
		if err := e.query(ctx, text, func(f fieldOf) { stored[f("id")] = true }); err != nil {
			return err
		}
		events = slices.DeleteFunc(events, func(event model.LogEvent) bool { return stored[idPrefix+event.ID] })
	}
	e.add(events, true)
	return nil
}

// add stores events. Only counted events add to the size of their stream.
func (e *logsEngine) add(events []model.LogEvent, counted bool) {
	if len(events) == 0 {
		return
	}
	rows := logstorage.GetLogRows(nil, nil, nil, nil, "")
	defer logstorage.PutLogRows(rows)
	for _, event := range events {
		size := 0
		if counted {
			size = len(event.Message)
		}
		rows.MustAdd(logstorage.TenantID{}, event.At*1e6, []logstorage.Field{
			{Name: "group", Value: event.Group}, {Name: "stream", Value: event.Stream}, // these two identify the stream
			{Name: "id", Value: idPrefix + event.ID}, {Name: "_msg", Value: event.Message},
			{Name: "at", Value: strconv.FormatInt(event.At, 10)}, {Name: "ingested", Value: strconv.FormatInt(event.Ingested, 10)},
			{Name: "size", Value: strconv.Itoa(size)},
		}, 2)
	}
	e.db.MustAddRows(rows)
	e.flushing.Lock()
	defer e.flushing.Unlock()
	e.unflushed = true
}

// verify relies on panics, which is how VictoriaLogs reports all damage.
func (e *logsEngine) verify(merge bool) error {
	for _, text := range []string{"*" + eventFields + ", _time", `{group=~".+"} | fields id`, `{stream=~".+"} | fields id`, "* | fields _stream"} {
		if err := e.query(context.Background(), text, func(fieldOf) {}); err != nil {
			return err
		}
	}
	if merge {
		e.db.MustForceMerge("")
	}
	return nil
}
