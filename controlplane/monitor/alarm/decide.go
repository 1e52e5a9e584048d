package alarm

import (
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
)

// The possible results for a period.
const (
	pointMissing  = '-'
	pointGood     = '0'
	pointBreaches = 'X'
)

// extraPeriods is how many more periods than EvaluationPeriods are read, to stand in for those without data.
const extraPeriods = 2

// decide returns an alarm's state from its points, oldest first, by CloudWatch's documented rules for missing data.
func decide(a *model.Alarm, points []byte) string {
	bad, good, oldest := 0, 0, 0 // oldest is the age of the last point that counts; the newest is 1
	for age := 1; age <= len(points) && bad+good < a.N; age++ {
		switch points[len(points)-age] {
		case pointBreaches:
			bad, oldest = bad+1, age
		case pointGood:
			good, oldest = good+1, age
		}
	}
	switch a.Missing {
	case "breaching":
		bad = a.N - good
	case "notBreaching":
		good = a.N - bad
	}
	switch {
	case bad >= a.M:
		return model.AlarmFires
	case good > 0:
		return model.AlarmOK
	case a.Missing == "ignore":
		return a.State
	case bad == 0:
		return model.AlarmNoData
	case oldest >= a.M: // all known points breach the threshold, and have done so for long enough
		return model.AlarmFires
	}
	return a.State
}

// comparisons has the comparison for each ComparisonOperator.
var comparisons = map[string]struct {
	words    string
	breaches func(value, limit float64) bool
}{
	"GreaterThanThreshold":          {"greater than", func(v, l float64) bool { return v > l }},
	"GreaterThanOrEqualToThreshold": {"greater than or equal to", func(v, l float64) bool { return v >= l }},
	"LessThanThreshold":             {"less than", func(v, l float64) bool { return v < l }},
	"LessThanOrEqualToThreshold":    {"less than or equal to", func(v, l float64) bool { return v <= l }},
}

// tooFew reports whether a statistic is a percentile that has too few samples to be meaningful.
func tooFew(stat string, samples float64) bool {
	kind, share, _ := metric.Extended(stat)
	return kind == "p" && share > 0 && share < 1 && samples*min(share, 1-share) < 10-1e-9
}
