package cloudwatch

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Labels are composed in two steps. labelMetrics fills in what a query says before the queries are evaluated, so that
// expressions pass the result on. resultLabel then fills in what depends on the values.

// maxDynamicValues is how many placeholders of a label are replaced in one step. CloudWatch allows six in a label.
const maxDynamicValues = 6

var placeholder = regexp.MustCompile(`\$\{[^{}]+\}`)

// expand replaces the placeholders of a label, such as ${MAX}, that have a value.
func expand(label string, values map[string]string) string {
	left := maxDynamicValues
	return placeholder.ReplaceAllStringFunc(label, func(text string) string {
		value, ok := values[text[2:len(text)-1]]
		if !ok || left == 0 {
			return text
		}
		left--
		return value
	})
}

// labelParts returns what a default label can consist of, in order, each with the name of its property.
func labelParts(q model.MetricQuery) [][2]string {
	parts := [][2]string{{"Namespace", q.Metric.Namespace}}
	for _, d := range q.Metric.Dimensions {
		parts = append(parts, [2]string{"Dim." + d.Name, d.Value})
	}
	return append(parts, [2]string{"MetricName", q.Metric.Name}, [2]string{"Stat", q.Stat}, [2]string{"Period", strconv.Itoa(q.Period)})
}

// labelMetrics sets the labels of the queries that read a metric. The default label has the metric's name, and each
// other property that is not the same in all of these queries.
func labelMetrics(owner model.Owned, queries []model.MetricQuery) {
	metrics, uses := 0, map[[2]string]int{}
	for _, q := range queries {
		if q.Expression == "" {
			metrics++
			for _, part := range labelParts(q) {
				uses[part]++
			}
		}
	}
	for i, q := range queries {
		if q.Expression != "" {
			continue
		}
		var words []string
		values := map[string]string{"PROP('AccountId')": owner.Account, "PROP('Region')": owner.Region}
		for _, part := range labelParts(q) {
			values["PROP('"+part[0]+"')"] = part[1]
			if uses[part] < metrics || part[0] == "MetricName" {
				words = append(words, part[1])
			}
		}
		values["LABEL"] = strings.Join(words, " ")
		queries[i].Label = expand(q.Label, values)
		if q.Label == "" {
			queries[i].Label = values["LABEL"]
		}
	}
}

// resultLabel returns the label of one line of a query's result. The label of an expression that gives several lines
// is put before the label of each line, unless it places that label with ${LABEL}.
func resultLabel(q model.MetricQuery, l metric.Line, zone *time.Location) string {
	label := l.Label
	switch {
	case q.Expression == "" || q.Label == "":
	case l.Label == q.Label:
		label = expand(q.Label, map[string]string{"LABEL": q.ID})
	case strings.Contains(q.Label, "${LABEL}"):
		label = expand(q.Label, map[string]string{"LABEL": l.Label})
	default:
		label = q.Label + " " + l.Label
	}
	if !strings.Contains(label, "${") {
		return label
	}
	return expand(label, lineValues(l, zone))
}

// lineValues returns the placeholders that summarize a line. Without data points, all but the count are "--".
func lineValues(l metric.Line, zone *time.Location) map[string]string {
	times := l.Times()
	if len(times) == 0 {
		values := lineValues(metric.Line{Values: map[int64]float64{0: 0}}, zone)
		for name := range values {
			values[name] = "--"
		}
		values["DATAPOINT_COUNT"] = "0"
		return values
	}
	first, last, sum := times[0], times[len(times)-1], 0.0
	lowest, highest := first, first
	for _, at := range times {
		sum += l.Values[at]
		if l.Values[at] < l.Values[lowest] {
			lowest = at
		} else if l.Values[at] > l.Values[highest] {
			highest = at
		}
	}
	number := func(v float64) string { return fmt.Sprintf("%.6g", v) }
	span := func(a, b int64) string { return (time.Duration(a-b) * time.Second).Abs().String() }
	values := map[string]string{
		"DATAPOINT_COUNT": strconv.Itoa(len(times)), "SUM": number(sum), "AVG": number(sum / float64(len(times))), "PROP('Period')": strconv.Itoa(l.Period),
		"FIRST_LAST_RANGE": number(math.Abs(l.Values[last] - l.Values[first])), "FIRST_LAST_TIME_RANGE": span(first, last),
		"MIN_MAX_RANGE": number(l.Values[highest] - l.Values[lowest]), "MIN_MAX_TIME_RANGE": span(lowest, highest),
	}
	for name, at := range map[string]int64{"FIRST": first, "LAST": last, "MIN": lowest, "MAX": highest} {
		values[name] = number(l.Values[at])
		values[name+"_TIME"] = time.Unix(at, 0).In(zone).Format(time.DateTime)
		values[name+"_TIME_RELATIVE"] = span(at, time.Now().Unix())
	}
	return values
}

// labelZone returns the time zone for the times in labels. The default is UTC.
func labelZone(options *cloudwatch.LabelOptions) (*time.Location, error) {
	offset := ptr.Or(ptr.Val(options).Timezone, "+0000")
	t, err := time.Parse("-0700", offset)
	if err != nil {
		return nil, invalid("The time zone %q is not valid. Use a sign and four digits, such as +0130.", apierr.Clip(offset))
	}
	_, seconds := t.Zone()
	return time.FixedZone(offset, seconds), nil
}
