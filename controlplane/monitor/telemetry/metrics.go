package telemetry

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"hash/maphash"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

// tiers are the engines of metrics, from the finest. Steps are seconds, windows milliseconds.
var tiers = [...]struct {
	name   string
	step   int
	window int64
	keep   time.Duration
}{
	{"samples", 0, windowMillis, metric.KeepSamples},
	{"five-minutes", 300, hourMillis, metric.KeepFiveMinutes},
	{"hours", 3600, 12 * hourMillis, metric.KeepHours},
}

const (
	hourMillis = 3600 * 1000
	// spare is how much longer an engine keeps its data, so that a server that was off can still aggregate it.
	spare = 7 * 24 * time.Hour
	// maxSlots limits the size of the map that tracks which milliseconds are taken.
	maxSlots = 500_000
)

// Metrics is a metric.Store.
type Metrics struct {
	Mirror
	// Remote receives the samples that are put on this server, but not copies from other servers. It may be nil.
	Remote *Remote
	// Retention takes account IDs instead of streams. Nil keeps the samples of all accounts.
	Retention Retention

	swept time.Time
	now   func() time.Time
	slots struct {
		sync.Mutex
		source string
		seed   maphash.Seed
		taken  map[[2]int64]int64 // by the hash of a name and a second
	}
}

type metricBatch struct {
	Tier   int
	Series []metric.Series
}

func (b metricBatch) place() (engine int, windows []string) {
	touched := map[int64]bool{}
	for _, s := range b.Series {
		for _, x := range s.Samples {
			touched[x.At-x.At%tiers[b.Tier].window] = true
		}
	}
	for at := range touched {
		windows = append(windows, metricWindowName(at, b.Tier))
	}
	return b.Tier, windows
}

// OpenMetrics opens the metrics in a folder. Run or Close closes them.
func OpenMetrics(dir string, log *slog.Logger) *Metrics {
	m := &Metrics{now: time.Now}
	var names []string
	for _, t := range tiers {
		names = append(names, t.name)
	}
	if marksLost := m.open(dir, log, m, names...); marksLost {
		// Only marked windows are aggregated, and any window may have samples.
		var all []string
		now := m.now().UnixMilli()
		for at := now - now%windowMillis; at > now-(metric.KeepSamples+spare).Milliseconds(); at -= windowMillis {
			all = append(all, metricWindowName(at, 0))
		}
		m.markWritten(all)
	}
	return m
}

// Put implements metric.Store.
func (m *Metrics) Put(series []metric.Series) error {
	batch := metricBatch{Series: make([]metric.Series, 0, len(series))}
	var put []metric.Series // by users
	for _, s := range series {
		if s.Source != "" {
			batch.Series = append(batch.Series, s)
		} else {
			put = append(put, m.spread(s)...)
		}
	}
	measured := batch.Series
	if batch.Series = append(batch.Series, put...); len(batch.Series) == 0 {
		return nil
	}
	if err := m.accept(batch, len(put) > 0); err != nil {
		return err
	}
	m.Remote.add(measured, true)
	m.Remote.add(put, false)
	return nil
}

// spread gives each sample a unique combination of a source and a millisecond within its second.
func (m *Metrics) spread(s metric.Series) (out []metric.Series) {
	slots := &m.slots
	slots.Lock()
	defer slots.Unlock()
	if slots.taken == nil || len(slots.taken) > maxSlots {
		slots.source, slots.seed, slots.taken = rand.Text()[:12], maphash.MakeSeed(), map[[2]int64]int64{}
	}
	name := int64(maphash.String(slots.seed, fullName(s.Owner, s.Metric)))
	for _, x := range s.Samples {
		key := [2]int64{name, x.At / 1000}
		n := slots.taken[key]
		slots.taken[key]++
		if source := slots.source + strconv.FormatInt(n/1000, 10); len(out) == 0 || out[len(out)-1].Source != source {
			out = append(out, metric.Series{Owner: s.Owner, Metric: s.Metric, Unit: s.Unit, Source: source})
		}
		x.At = key[1]*1000 + n%1000
		out[len(out)-1].Samples = append(out[len(out)-1].Samples, x)
	}
	return out
}

// Read implements metric.Store.
func (m *Metrics) Read(ctx context.Context, owner model.Owned, of model.Metric, from, to time.Time) ([]metric.Series, error) {
	return m.read(ctx, []string{fullName(owner, of)}, from, to)
}

// ReadEach implements metric.BatchReader. The limit on the samples of one read applies to all metrics together.
func (m *Metrics) ReadEach(ctx context.Context, owner model.Owned, metrics []model.Metric, from, to time.Time) ([][]metric.Series, error) {
	if len(metrics) == 0 {
		return nil, nil
	}
	names := make([]string, len(metrics))
	for n, of := range metrics {
		names[n] = fullName(owner, of)
	}
	found, err := m.read(ctx, names, from, to)

	byName := make(map[string][]metric.Series, len(names))
	for _, s := range found {
		name := fullName(s.Owner, s.Metric)
		byName[name] = append(byName[name], s)
	}
	out := make([][]metric.Series, len(names))
	for n, name := range names {
		out[n] = byName[name]
	}
	return out, err
}

// read takes each stretch of time from the finest tier that keeps it.
func (m *Metrics) read(ctx context.Context, names []string, from, to time.Time) (out []metric.Series, err error) {
	end := min(to.UnixMilli(), m.now().Add(2*metric.MaxAhead).UnixMilli())
	for i, t := range tiers {
		begin := max(from.UnixMilli(), m.now().Add(-t.keep).Truncate(time.Hour).UnixMilli())
		if begin >= end {
			continue
		}
		found, err := m.search(ctx, i, names, begin, end)
		if err != nil {
			return nil, err
		}
		out, end = append(out, found...), begin
	}
	return out, nil
}

func (m *Metrics) search(ctx context.Context, tier int, names []string, from, to int64) ([]metric.Series, error) {
	r, err := m.engines[tier].read(ctx, request{Op: opSearch, Names: names, From: from, To: to})
	return unpack(r.Series), err
}

// Flush makes all stored samples readable immediately.
func (m *Metrics) Flush() (err error) {
	for tier := range tiers {
		err = errors.Join(err, m.flush(context.Background(), tier))
	}
	return err
}

func (m *Metrics) flush(ctx context.Context, tier int) error {
	_, err := m.engines[tier].read(ctx, request{Op: opFlush})
	return err
}

// List implements metric.Store. The engine's index has a resolution of one day.
func (m *Metrics) List(ctx context.Context, owner model.Owned, namespace, name string, since time.Time) (out []model.Metric, err error) {
	r, err := m.engines[0].read(ctx, request{Op: opList, Text: scope(owner), From: since.UnixMilli(), To: m.now().Add(metric.MaxAhead).UnixMilli()})
	for _, of := range r.Metrics {
		if (namespace == "" || of.Namespace == namespace) && (name == "" || of.Name == name) {
			out = append(out, of)
		}
	}
	return out, err
}

func (m *Metrics) parse(encoded []byte) (batch, error) {
	var b metricBatch
	if err := decode(encoded, &b); err != nil {
		return nil, err
	}
	if b.Tier < 0 || b.Tier >= len(tiers) {
		return nil, fmt.Errorf("unknown metrics tier %d", b.Tier)
	}
	return b, nil
}

func metricWindowName(from int64, tier int) string { return fmt.Sprintf("%013d %d", from, tier) }

func metricWindow(name string) (from int64, tier int, ok bool) {
	_, err := fmt.Sscanf(name, "%d %d", &from, &tier)
	return from, tier, err == nil && tier >= 0 && tier < len(tiers)
}

func (m *Metrics) export(ctx context.Context, window string) ([]byte, string, error) {
	from, tier, ok := metricWindow(window)
	if !ok {
		return nil, "", fmt.Errorf("invalid window %q", window)
	}
	if err := m.flush(ctx, tier); err != nil {
		return nil, "", err
	}
	series, err := m.search(ctx, tier, nil, from, from+tiers[tier].window)
	if err != nil {
		return nil, "", err
	}
	b, err := encode(metricBatch{tier, series})
	return b, "", err
}

func (m *Metrics) maintain(ctx context.Context) (err error) {
	if time.Since(m.swept) >= sweepEvery {
		if err = m.Sweep(ctx); err == nil {
			m.swept = time.Now()
		}
	}
	return errors.Join(err, m.sumUpHours(ctx))
}

// sumUpHours aggregates the hours for which no more samples can arrive.
func (m *Metrics) sumUpHours(ctx context.Context) error {
	file := filepath.Join(m.dir, "summed-up")
	text, _ := os.ReadFile(file)
	next, _ := strconv.ParseInt(string(text), 10, 64) // without the file, all hours are aggregated again
	if next > m.now().UnixMilli() {
		next = 0 // the file is damaged
	}
	was := next
	for _, w := range m.windows(func(w string) bool {
		from, tier, ok := metricWindow(w)
		return !ok || m.now().Sub(time.UnixMilli(from)) > tiers[tier].keep+spare
	}) {
		from, tier, _ := metricWindow(w)
		if from -= from % hourMillis; tier != 0 || from < next || m.now().Sub(time.UnixMilli(from)) < (metric.MaxAge+metric.KeepSamples)/2 {
			continue
		}
		if err := m.sumUp(ctx, from); err != nil {
			return err
		}
		next = from + hourMillis
	}
	if next == was {
		return nil
	}
	return atomicfile.Write(file, []byte(strconv.FormatInt(next, 10)), 0o600)
}

// sumUp aggregates an hour's samples into the other tiers, and merges all sources of a metric.
func (m *Metrics) sumUp(ctx context.Context, hour int64) error {
	all, err := m.search(ctx, 0, nil, hour, hour+hourMillis)
	if err != nil {
		return err
	}
	metrics := map[[2]string][]metric.Series{}
	for _, s := range all {
		key := [2]string{fullName(s.Owner, s.Metric), s.Unit}
		metrics[key] = append(metrics[key], s)
	}
	for tier := 1; tier < len(tiers); tier++ {
		batch := metricBatch{Tier: tier}
		for _, sources := range metrics {
			s := metric.Series{Owner: sources[0].Owner, Metric: sources[0].Metric, Unit: sources[0].Unit}
			for at, p := range metric.Periods(sources, "", time.UnixMilli(hour), tiers[tier].step) {
				total := p.Total()
				total.At = at * 1000
				s.Samples = append(s.Samples, total)
			}
			batch.Series = append(batch.Series, s)
		}
		if err := m.accept(batch, true); err != nil {
			return err
		}
	}
	return nil
}
