package metric

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/cron"
)

// BandFunction returns two lines: the lower and the upper edge of a query's usual values.
const BandFunction = "ANOMALY_DETECTION_BAND"

const (
	bandWeeks, fewestWeeks = 4, 2
	// bandReach is how many seconds earlier or later than usual a value may come.
	bandReach = 1800
	// bandStep is how many seconds share one computation.
	bandStep = 300
	// bandWork limits the bands of a request, because each reads its metrics again for every week.
	bandWork = maxWork / 100
	// unaggregated is the age until which single samples are certain to exist.
	unaggregated = MaxAge + 12*time.Hour
)

// Median returns the median of at least one value.
func Median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

// Margin returns the usual distance of values from their median. For normally distributed values, it estimates the standard deviation.
// It is at least a tenth of a level, or 0.1 if all is zero, so that a constant series has a band too.
func Margin(values []float64, level float64) float64 {
	middle, distances := Median(values), make([]float64, len(values))
	for n, v := range values {
		distances[n] = math.Abs(v - middle)
	}
	return cmp.Or(max(1.4826*Median(distances), math.Abs(level)/10), 0.1)
}

// IsBand reports whether an expression is a call of BandFunction.
func IsBand(expression string) bool {
	n, err := parse(expression)
	return err == nil && n.call == BandFunction
}

// pastWeek has a query's values some weeks before the requested time.
type pastWeek struct {
	Line
	times []int64
}

// band compares each time with the hour around the same time in the past weeks. It takes the median of the weeks' lowest and highest
// values, so a short peak is usual if most weeks have it.
func (e *evaluation) band(id string, args []value) value {
	width := 2.0
	if len(args) == 2 {
		width = args[1].number
	}
	if id == "" || args[0].array || len(args[0].lines) != 1 || !(width > 0) {
		return e.fail("%s requires the ID of a query with one time series, and optionally a positive number", BandFunction)
	}

	of, r := args[0].lines[0], e.Request
	r.Queries = e.inputsOf(id)
	settings, zone := r.settings()
	earlier := func(t time.Time, weeks int) time.Time { return t.In(zone).AddDate(0, 0, -7*weeks) }
	beyond := time.Duration(bandReach/of.Period*of.Period) * time.Second
	var weeks []pastWeek
	for n := 1; n <= bandWeeks && e.spend(bandWork/bandWeeks*len(r.Queries)); n++ {
		r.From, r.To = earlier(e.From, n).Add(-beyond), earlier(e.To, n).Add(beyond)
		if lost := e.To.Sub(e.From) + 2*beyond - r.To.Sub(r.From); lost > 0 { // the clocks were changed
			r.From, r.To = r.From.Add(-lost), r.To.Add(lost)
		}
		weeks = append(weeks, e.readPast(r, id, settings))
	}

	low, high := of.empty(), of.empty()
	low.Label, high.Label = of.Label+" (lower)", of.Label+" (upper)"
	var computed int64
	var from, to float64
	for n, at := range e.grid(of.Period) {
		if (n == 0 || at/bandStep != computed) && e.err == nil {
			computed = at / bandStep
			from, to = e.edges(weeks, width, func(n int) (int64, int64) {
				// These differ if the clocks are changed during the period.
				period := int64(of.Period)
				return earlier(time.Unix(at, 0), n).Unix(), earlier(time.Unix(at+period, 0), n).Unix() - period
			})
		}
		low.set(at, from)
		high.set(at, to)
	}
	return value{array: true, lines: []Line{low, high}}
}

// edges returns missing values unless enough weeks have data.
func (e *evaluation) edges(weeks []pastWeek, width float64, weeksAgo func(int) (int64, int64)) (low, high float64) {
	var all, lows, highs []float64
	for n, w := range weeks {
		reach, before := int64(max(bandReach, w.Period/2)), len(all)
		a, b := weeksAgo(n + 1)
		first, _ := slices.BinarySearch(w.times, min(a, b)-reach)
		end, _ := slices.BinarySearch(w.times, max(a, b)+reach+1)
		for _, at := range w.times[first:end] {
			all = append(all, w.Values[at])
		}
		if values := all[before:]; len(values) > 0 {
			lows, highs = append(lows, slices.Min(values)), append(highs, slices.Max(values))
		}
	}

	if !e.spend(len(all)) || len(lows) < fewestWeeks {
		return missing, missing
	}
	low, high = Median(lows), Median(highs)
	return low - width*Margin(all, low), high + width*Margin(all, high)
}

// inputsOf returns a query and those that it depends on. They have been evaluated, so they are valid.
func (e *evaluation) inputsOf(id string) (out []model.MetricQuery) {
	seen := map[string]bool{}
	var visit func(*node)
	visit = func(n *node) {
		if n.call == BandFunction {
			e.fail("a band cannot be computed from another band")
		}
		for _, q := range e.Queries {
			if !seen[q.ID] && (q.ID == n.id || (n.call == "METRICS" && q.Expression == "")) {
				seen[q.ID], q.Hidden = true, true
				out = append(out, q)
				if inner, err := parse(q.Expression); err == nil {
					visit(inner)
				}
			}
		}
		for _, a := range n.args {
			visit(a)
		}
	}
	visit(&node{id: id})
	return out
}

// settings returns the detector of the first metric that has one.
func (r Request) settings() (model.AnomalyDetector, *time.Location) {
	for _, q := range r.Queries {
		if r.Detector == nil {
			break
		}
		if d := r.Detector(q); d != nil {
			zone, _ := cron.Zone(d.TimeZone) // it was checked when it was saved
			return *d, cmp.Or(zone, time.UTC)
		}
	}
	return model.AnomalyDetector{}, time.UTC
}

// readPast leaves out the excluded times, and the times whose samples have been summed over more than the query's period.
func (e *evaluation) readPast(r Request, id string, settings model.AnomalyDetector) pastWeek {
	inner := &evaluation{Request: r, done: map[string]*value{}, read: e.read, work: e.work}
	lines, err := inner.answer()
	e.work = inner.work
	if err != nil || len(lines[id]) != 1 {
		e.fail("%w", cmp.Or(err, ErrQuery))
		return pastWeek{}
	}

	l := lines[id][0]
	maps.DeleteFunc(l.Values, func(second int64, _ float64) bool {
		at, end := time.Unix(second, 0), time.Unix(second+int64(l.Period), 0)
		return (l.Period%300 != 0 && time.Since(at) > unaggregated) || (l.Period%3600 != 0 && time.Since(at) > KeepFiveMinutes) ||
			slices.ContainsFunc(settings.Excluded, func(x model.TimeRange) bool { return at.Before(x.End) && x.Start.Before(end) })
	})
	return pastWeek{l, l.Times()}
}
