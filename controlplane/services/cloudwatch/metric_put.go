package cloudwatch

import (
	"cmp"
	"fmt"
	"math"
	"net/http"
	"strings"
	"time"
	"unicode"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The limits of one PutMetricData request.
const (
	maxData      = 1000
	maxValues    = 150
	maxMagnitude = 0x1p360
)

func badValue(format string, args ...any) error {
	return apierr.New("InvalidParameterValue", format, args...)
}

func badCombination(format string, args ...any) error {
	return apierr.New("InvalidParameterCombination", format, args...)
}

var errNoMetrics = apierr.New("UnsupportedOperation", "This server does not store metrics.")

func (a *api) putMetricData(c *action.Call, in *cloudwatch.PutMetricDataInput) (*cloudwatch.PutMetricDataResult, error) {
	data := dataOf(in)
	switch {
	case in.MetricData == nil && in.EntityMetricData == nil:
		return nil, apierr.New("MissingParameter", "The request must contain the parameter MetricData or EntityMetricData.")
	case strings.HasPrefix(*in.Namespace, "AWS/"):
		return nil, badValue("The value AWS/ for parameter Namespace is invalid: namespaces that start with AWS/ are reserved.")
	case len(data) > maxData:
		return nil, badValue("MetricData and EntityMetricData together must not have a size greater than %d.", maxData)
	case a.Metrics == nil:
		return nil, errNoMetrics
	}
	var series []metric.Series
	for _, d := range data {
		s := metric.Series{Owner: c.Owner(), Metric: metricOf(*in.Namespace, *d.MetricName, d.Dimensions), Unit: cmp.Or(ptr.Val(d.Unit), "None")}
		err := checkMetric(s.Metric)
		if err == nil {
			s.Samples, err = samplesOf(d.MetricDatum, d.place, time.Now())
		}
		if err != nil {
			return nil, err
		}
		series = append(series, s)
	}
	if err := a.Metrics.Put(series); err != nil {
		return nil, apierr.WithStatus(http.StatusServiceUnavailable, "ServiceUnavailable", "Failed to store the metric data: %s.", err)
	}
	return nil, nil
}

// placedDatum is a datum with its place in the request, for error messages.
type placedDatum struct {
	*cloudwatch.MetricDatum
	place string
}

// dataOf returns all data of a request. The data of an entity are stored like any others, without the entity.
func dataOf(in *cloudwatch.PutMetricDataInput) (out []placedDatum) {
	add := func(parent string, data []*cloudwatch.MetricDatum) {
		for i, d := range data {
			out = append(out, placedDatum{d, fmt.Sprintf("%sMetricData.member.%d", parent, i+1)})
		}
	}
	add("", in.MetricData)
	for i, entity := range in.EntityMetricData {
		add(fmt.Sprintf("EntityMetricData.member.%d.", i+1), entity.MetricData)
	}
	return out
}

func checkMetric(m model.Metric) error {
	names := []string{m.Namespace, m.Name}
	for i, d := range m.Dimensions {
		if i > 0 && m.Dimensions[i-1].Name == d.Name {
			return badValue("The dimension %q is specified more than once.", apierr.Clip(d.Name))
		}
		names = append(names, d.Name, d.Value)
	}
	for _, name := range names {
		if strings.TrimSpace(name) == "" || len(name) > 1024 || strings.ContainsFunc(name, unicode.IsControl) {
			return badValue("%q is not valid in a namespace, metric name or dimension: "+
				"it is empty, is too long, or contains control characters.", apierr.Clip(name))
		}
	}
	if len(m.Dimensions) > 30 {
		return badValue("A metric can have at most 30 dimensions.")
	}
	return nil
}

// samplesOf validates a datum and returns its samples. place identifies the datum in error messages.
func samplesOf(d *cloudwatch.MetricDatum, place string, now time.Time) (out []metric.Sample, err error) {
	at := cmp.Or(ptr.Val(d.Timestamp), now)
	switch resolution := cmp.Or(ptr.Val(d.StorageResolution), 60); {
	case at.Before(now.Add(-metric.MaxAge)):
		return nil, badValue("The parameter %s.Timestamp must specify a time within the past two weeks.", place)
	case at.After(now.Add(metric.MaxAhead)):
		return nil, badValue("The parameter %s.Timestamp must specify a time no more than two hours in the future.", place)
	case resolution != 1 && resolution != 60:
		return nil, badValue("The parameter %s.StorageResolution must be 1 or 60.", place)
	case d.Value != nil && (len(d.Values) > 0 || d.StatisticValues != nil), d.Value == nil && len(d.Values) == 0 && d.StatisticValues == nil:
		return nil, badCombination("%s must specify one of Value, Values or StatisticValues.", place)
	case len(d.Values) > maxValues, len(d.Counts) > 0 && len(d.Counts) != len(d.Values):
		return nil, badValue("%s can have at most %d Values, and Counts must have the same length as Values.", place, maxValues)
	case resolution == 60:
		at = at.Truncate(time.Minute)
	}
	for i, v := range d.Values {
		s := metric.One(at, v)
		if len(d.Counts) > 0 {
			s.Count, s.Sum = d.Counts[i], v*d.Counts[i]
		}
		if s.Count != 0 {
			out = append(out, s)
		}
	}
	// The CloudWatch agent sends both values and their summary. The values are more detailed, so they take precedence.
	if s := d.StatisticValues; s != nil && len(d.Values) == 0 {
		out = append(out, metric.Sample{At: at.UnixMilli(), Count: *s.SampleCount, Sum: *s.Sum, Min: *s.Minimum, Max: *s.Maximum})
	} else if d.Value != nil {
		out = append(out, metric.One(at, *d.Value))
	}
	for _, s := range out {
		if size := max(math.Abs(s.Min), math.Abs(s.Max), math.Abs(s.Sum), s.Count); !(size <= maxMagnitude) || s.Count <= 0 || s.Min > s.Max {
			return nil, badValue("%s must have values within ±2^360, a positive count, and a minimum that does not exceed its maximum.", place)
		}
	}
	return out, nil
}
