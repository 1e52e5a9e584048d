package alarm

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// BandComparisons has the comparison operators of alarms on a band, and the sides on which they breach.
var BandComparisons = map[string]struct{ Below, Above bool }{
	"LessThanLowerThreshold": {Below: true}, "GreaterThanUpperThreshold": {Above: true}, "LessThanLowerOrGreaterThanUpperThreshold": {true, true},
}

// Detectors returns metric.Request.Detector for an owner.
func Detectors(r store.Reader, o model.Owned) func(model.MetricQuery) *model.AnomalyDetector {
	return func(q model.MetricQuery) *model.AnomalyDetector {
		return store.AnomalyDetectors.Get(r, store.Key(o.Account, o.Region, model.DetectorID(q.Metric, q.Stat)))
	}
}

// bandState is stateOf for an alarm on a band. Without a band, nothing is known, whatever TreatMissingData says.
func bandState(ctx context.Context, v store.Reader, samples metric.Reader, a *model.Alarm, end time.Time) (State, error) {
	r := metric.Request{Owner: a.Owned, Queries: a.Queries, From: end.Add(-windowOf(a)), To: end, Detector: Detectors(v, a.Owned)}
	lines, unknown, err := answer(ctx, r, samples, a)
	if lines == nil {
		return unknown, err
	}
	low, high, sides := lines[a.Band][0].Values, lines[a.Band][1].Values, BandComparisons[a.Compare]
	if _, ok := low[end.Unix()-int64(r.Period())]; !ok {
		return State{Value: model.AlarmNoData, Reason: "Insufficient Data: the band needs data from this hour and weekday in two earlier weeks."}, nil
	}

	points := slices.Repeat([]byte{pointMissing}, a.N+extraPeriods)
	reasons := map[string]string{}
	for n := range points {
		at := r.From.Unix() + int64(n*r.Period())
		value, measured := lines[a.Of][0].Values[at]
		if _, banded := low[at]; !measured || !banded {
			continue
		}
		state, verb := model.AlarmOK, "did not breach"
		points[n] = pointGood
		if (sides.Below && value < low[at]) || (sides.Above && value > high[at]) {
			points[n], state, verb = pointBreaches, model.AlarmFires, "was outside"
		}
		reasons[state] = fmt.Sprintf("Thresholds Crossed: the datapoint %.6g %s the band from %.6g to %.6g.", value, verb, low[at], high[at])
	}

	state := decide(a, points)
	return State{Value: state, Reason: cmp.Or(reasons[state], "Missing datapoints were treated as ["+cmp.Or(a.Missing, "missing")+"].")}, nil
}
