package metric

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// ErrQuery means that queries are invalid or exceed a limit.
var ErrQuery = errors.New("the query is not valid")

// maxWork bounds the points that the expressions of one request compute.
const maxWork = 5_000_000

// Line is a result series. Its values are keyed by the start of their period, in Unix seconds.
type Line struct {
	Label  string
	Period int
	Values map[int64]float64
}

// Times returns the timestamps of the values, oldest first.
func (l Line) Times() []int64 { return slices.Sorted(maps.Keys(l.Values)) }

// set stores a value, unless it is not a finite number, as after a division by zero.
func (l Line) set(at int64, v float64) {
	if !math.IsNaN(v) && !math.IsInf(v, 0) {
		l.Values[at] = v
	}
}

func (l Line) empty() Line { return Line{l.Label, l.Period, map[int64]float64{}} }

// value is the result of a subexpression: an array of lines, one line, a number or a string.
type value struct {
	array  bool
	lines  []Line
	number float64
	text   string
}

func (v value) scalar() bool { return !v.array && v.lines == nil }

// Request asks for the results of queries over [From, To).
type Request struct {
	Owner    model.Owned
	Queries  []model.MetricQuery
	From, To time.Time
	// Detector returns the settings for the band of a query, or nil. It may be nil.
	Detector func(model.MetricQuery) *model.AnomalyDetector
}

// Period returns the longest period of the queries, or a minute.
func (r Request) Period() (seconds int) {
	for _, q := range r.Queries {
		seconds = max(seconds, q.Period)
	}
	return cmp.Or(seconds, 60)
}

// Answer returns the lines of each query, by id. Without a reader there are no samples, which checks the queries.
func (r Request) Answer(ctx context.Context, from Reader) (map[string][]Line, error) {
	var unreadable error
	e := &evaluation{Request: r, done: map[string]*value{}, read: func(m model.Metric, start, end time.Time) (series []Series) {
		if from != nil && unreadable == nil {
			series, unreadable = from.Read(ctx, r.Owner, m, start, end)
		}
		return series
	}}
	lines, err := e.answer()
	if unreadable != nil {
		return nil, unreadable
	}
	return lines, err
}

func (e *evaluation) answer() (map[string][]Line, error) {
	for _, q := range e.Queries {
		if q.Expression != "" {
			continue
		}
		l := Line{cmp.Or(q.Label, q.Metric.Name), q.Period, map[int64]float64{}}
		for at, p := range Periods(e.read(q.Metric, e.From, e.To), q.Unit, e.From, q.Period) {
			if v, ok := p.Statistic(q.Stat); ok {
				l.set(at, v)
			}
		}
		e.done[q.ID] = (&value{lines: []Line{l}})
		if !e.spend(len(l.Values)) {
			break
		}
	}
	out := map[string][]Line{}
	for _, q := range e.Queries {
		v := e.query(q.ID)
		if v.scalar() && !q.Hidden {
			e.fail("the result is a scalar: use TIME_SERIES to convert it to a time series")
		}
		if e.err != nil {
			return nil, fmt.Errorf("%w: %s: %w", ErrQuery, q.ID, e.err)
		}
		out[q.ID] = v.lines
	}
	return out, nil
}

// evaluation keeps its first error, and computes nothing after it.
type evaluation struct {
	Request
	done map[string]*value // nil while it is being computed
	read func(m model.Metric, from, to time.Time) []Series
	work int
	err  error
}

func (e *evaluation) fail(format string, args ...any) value {
	if e.err == nil {
		e.err = fmt.Errorf(format, args...)
	}
	return value{}
}

func (e *evaluation) spend(points int) bool {
	if e.work += points + 10; e.work > maxWork {
		e.fail("it requires more than %d data points: use a shorter time range or a longer period", maxWork)
	}
	return e.err == nil
}

func (e *evaluation) query(id string) value {
	if v, begun := e.done[id]; v != nil {
		return *v
	} else if begun {
		return e.fail("%s depends on itself", id)
	}
	i := slices.IndexFunc(e.Queries, func(q model.MetricQuery) bool { return q.ID == id })
	if i < 0 {
		return e.fail("no query has the ID %.40s", id)
	}
	n, err := parse(e.Queries[i].Expression)
	if err != nil {
		return e.fail("%w", err)
	}
	e.done[id] = nil
	v := e.of(n)
	if !v.array && !v.scalar() {
		v.lines = slices.Clone(v.lines)
		v.lines[0].Label = cmp.Or(e.Queries[i].Label, id)
	}
	e.done[id] = &v
	return v
}

func (e *evaluation) of(n *node) value {
	switch {
	case e.err != nil:
		return value{}
	case n.id != "":
		return e.query(n.id)
	case n.call == "":
		return value{number: n.number, text: n.text}
	}
	var args []value
	for _, a := range n.args {
		v := e.of(a)
		for _, l := range v.lines {
			e.spend(len(l.Values))
		}
		args = append(args, v)
	}
	if e.err != nil {
		return value{}
	}
	if n.call == BandFunction {
		return e.band(n.args[0].id, args)
	}
	return functions[n.call].do(e, args)
}

// metrics is METRICS(): the queries of metrics whose ids contain a text.
func (e *evaluation) metrics(args []value) value {
	out := value{array: true}
	for _, q := range e.Queries {
		if q.Expression == "" && (len(args) == 0 || strings.Contains(q.ID, args[0].text)) {
			out.lines = append(out.lines, e.done[q.ID].lines...)
		}
	}
	return out
}

// grid returns the beginnings of all periods.
func (e *evaluation) grid(period int) (out []int64) {
	if !e.spend(int(e.To.Unix()-e.From.Unix()) / period) {
		return nil
	}
	for at := e.From.Unix(); at < e.To.Unix(); at += int64(period) {
		out = append(out, at)
	}
	return out
}
