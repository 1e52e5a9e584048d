package metric

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"time"
)

// Period is the samples of one period.
type Period []Sample

// Periods sorts samples into periods, the first of which begins at from. Keys are the periods' beginnings in
// seconds since 1970. An empty unit means any.
func Periods(series []Series, unit string, from time.Time, seconds int) map[int64]Period {
	out, first, step := map[int64]Period{}, from.Unix(), int64(seconds)
	for _, s := range series {
		if unit != "" && s.Unit != unit {
			continue
		}
		// Samples are usually in order, so those of one period are copied together.
		for rest := s.Samples; len(rest) > 0; {
			at, n := first+(rest[0].At/1000-first)/step*step, 1
			for n < len(rest) && at <= rest[n].At/1000 && rest[n].At/1000 < at+step {
				n++
			}
			out[at], rest = append(out[at], rest[:n]...), rest[n:]
		}
	}
	return out
}

// Total aggregates a period's samples.
func (p Period) Total() (out Sample) {
	for _, s := range p {
		out.Add(s)
	}
	return out
}

var extended = regexp.MustCompile(`^(p|tm|wm|tc|ts)(100(?:\.0+)?|[0-9]{1,2}(?:\.[0-9]{1,10})?)$`)

// Extended splits a statistic such as p99 or tm90 into its kind and its share, from 0 to 1.
func Extended(stat string) (kind string, share float64, ok bool) {
	m := extended.FindStringSubmatch(stat)
	if m == nil {
		return "", 0, false
	}
	percent, _ := strconv.ParseFloat(m[2], 64) // the pattern has checked it
	return m[1], percent / 100, true
}

// Statistic computes a statistic of a period, which must not be empty. Percentiles and similar statistics need every
// value, so they are not available for summaries.
func (p Period) Statistic(stat string) (v float64, ok bool) {
	total := p.Total()
	switch stat {
	case "SampleCount":
		return total.Count, true
	case "Sum":
		return total.Sum, true
	case "Average":
		return total.Sum / total.Count, true
	case "Minimum":
		return total.Min, true
	case "Maximum":
		return total.Max, true
	}
	kind, share, ok := Extended(stat)
	if !ok || slices.ContainsFunc(p, func(s Sample) bool { return s.Min != s.Max }) {
		return 0, false
	}
	slices.SortFunc(p, func(a, b Sample) int { return cmp.Compare(a.Min, b.Min) })
	var count, sum, edge float64 // of the values up to the percentile
	for _, s := range p {
		n := min(s.Count, share*total.Count-count)
		count, sum, edge = count+n, sum+n*s.Min, s.Min
		if count >= share*total.Count*(1-1e-12) {
			break
		}
	}
	switch kind {
	case "tm":
		return sum / count, count > 0
	case "wm":
		return (sum + (total.Count-count)*edge) / total.Count, true
	case "tc":
		return count, true
	case "ts":
		return sum, true
	}
	return edge, true
}
