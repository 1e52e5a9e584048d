package logs

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/bounded"
)

// The limits of the embedded metric format (CloudWatch user guide, "Specification: Embedded metric format").
const (
	maxEmbeddedMetrics    = 100 // of a directive
	maxEmbeddedValues     = 100 // of a metric
	maxEmbeddedDimensions = 30  // of a dimension set
	maxDimensionValue     = 1024
)

// Mica's own limits for one PutLogEvents call. A small document can multiply its metrics by many dimension sets.
const (
	maxEmbeddedSamples = 100_000
	maxEmbeddedSeries  = 5000
	// bytesPerSample is the length of dimensions that counts as one more sample of each metric.
	bytesPerSample = 256
)

var unitForm = regexp.MustCompile(`^(|None|Percent|Seconds|(Micro|Milli)seconds|(Count|Bytes|Bits|(Kilo|Mega|Giga|Tera)(bytes|bits))(/Second)?)$`)

// embeddedMetadata is the member _aws of an event.
type embeddedMetadata struct {
	Timestamp         int64 // milliseconds since 1970
	CloudWatchMetrics []struct {
		Namespace  string
		Dimensions [][]string
		Metrics    []embeddedMetric
	}
}

// embeddedMetric names the member of an event that holds a metric's values.
type embeddedMetric struct {
	Name, Unit        string
	StorageResolution int
}

// embeddedSamples returns the samples that events define in the embedded metric format. An invalid document gives no
// samples. Documents are ignored from the first that exceeds the limits of a call.
func embeddedSamples(owner model.Owned, events []model.LogEvent, now time.Time) (out []metric.Series) {
	places, room := map[string]int{}, maxEmbeddedSamples
	for _, e := range events {
		if !strings.Contains(e.Message, `"_aws"`) {
			continue
		}
		series := parseEmbedded(e.Message, now, &room)
		if room < 0 {
			break
		}
		for _, s := range series {
			key := fmt.Sprintf("%q %s", s.Metric, s.Unit)
			if i, ok := places[key]; ok {
				out[i].Samples = append(out[i].Samples, s.Samples...)
				continue
			}
			if len(out) == maxEmbeddedSeries {
				return out
			}
			s.Owner, s.Samples = owner, slices.Clone(s.Samples)
			places[key], out = len(out), append(out, s)
		}
	}
	return out
}

// parseEmbedded returns the series of one document, or nil if it is not valid. It subtracts the samples from room, and
// stops when room is negative.
func parseEmbedded(message string, now time.Time, room *int) (out []metric.Series) {
	var (
		members  map[string]any
		document struct {
			Metadata embeddedMetadata `json:"_aws"`
		}
	)
	if bounded.UnmarshalJSON(message, &members) != nil || json.Unmarshal([]byte(message), &document) != nil {
		return nil
	}
	at := time.UnixMilli(document.Metadata.Timestamp)
	if at.Before(now.Add(-metric.MaxAge)) || at.After(now.Add(metric.MaxAhead)) {
		return nil
	}
	for _, d := range document.Metadata.CloudWatchMetrics {
		sets, ok := dimensionSets(d.Dimensions, members)
		if !ok || !isName(d.Namespace) || strings.HasPrefix(d.Namespace, "AWS/") || len(d.Metrics) > maxEmbeddedMetrics {
			return nil
		}
		size := 0
		for _, dimension := range slices.Concat(sets...) {
			size += len(dimension.Name) + len(dimension.Value)
		}
		for _, m := range d.Metrics {
			samples, ok := m.samples(members[m.Name], at)
			if *room -= max(len(samples), 1)*len(sets) + size/bytesPerSample; !ok || *room < 0 {
				return nil
			}
			for _, set := range sets {
				if len(samples) > 0 {
					named := model.Metric{Namespace: d.Namespace, Name: m.Name, Dimensions: set}
					out = append(out, metric.Series{Metric: named, Unit: cmp.Or(m.Unit, "None"), Samples: samples})
				}
			}
		}
	}
	return out
}

// dimensionSets looks up the values of a directive's dimensions. A directive without sets has one empty set.
func dimensionSets(names [][]string, members map[string]any) (sets [][]model.Dimension, ok bool) {
	sets = make([][]model.Dimension, max(len(names), 1))
	for i, set := range names {
		if len(set) > maxEmbeddedDimensions {
			return nil, false
		}
		for _, name := range slices.Compact(slices.Sorted(slices.Values(set))) {
			var value string
			switch v := members[name].(type) {
			case string:
				value = v
			case float64, bool:
				value = fmt.Sprint(v)
			}
			if !isName(name) || len(value) > maxDimensionValue || strings.TrimSpace(value) == "" || strings.ContainsFunc(value, unicode.IsControl) {
				return nil, false
			}
			sets[i] = append(sets[i], model.Dimension{Name: name, Value: value})
		}
	}
	return sets, true
}

// samples converts the member that holds a metric's values: a number or a list of numbers. A missing member gives none.
func (m embeddedMetric) samples(member any, at time.Time) (out []metric.Sample, ok bool) {
	values, isList := member.([]any)
	if !isList && member != nil {
		values = []any{member}
	}
	resolution := cmp.Or(m.StorageResolution, 60)
	if !isName(m.Name) || !unitForm.MatchString(m.Unit) || (resolution != 1 && resolution != 60) || len(values) > maxEmbeddedValues {
		return nil, false
	}
	for _, v := range values {
		n, isNumber := v.(float64)
		if !isNumber || !inRange(n) {
			return nil, false
		}
		out = append(out, metric.One(at.Truncate(time.Duration(resolution)*time.Second), n))
	}
	return out, true
}
