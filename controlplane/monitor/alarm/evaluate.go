package alarm

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Evaluator is the control loop that sets the states of alarms. It writes only changes.
type Evaluator struct {
	Metrics metric.Reader // nil has no samples
	Actions *Actions

	screenings screenings
}

// lag is how long after a period's end its samples are taken to be readable.
const lag = 5 * time.Second

// Keys yields all alarms.
func (e *Evaluator) Keys(v store.View) iter.Seq[string] {
	return reconcile.Where(store.Alarms, store.Alarms.List(v), nil)
}

// Hint queues the alarms that have new settings, and the composite alarms that refer to a changed alarm.
func (e *Evaluator) Hint(v store.View, w store.Write, hint func(string)) {
	was, is, _ := store.Alarms.In(w)
	if is == nil {
		is = was
	} else if was == nil || !was.Configured.Equal(is.Configured) || is.Held != "" {
		hint(is.ID)
	}
	if is == nil {
		return
	}
	for parent := range store.AlarmsByChild.All(v, is.Name) {
		if parent.Owned == is.Owned {
			hint(parent.ID)
		}
	}
}

var evaluating = store.Meta{Action: "EvaluateAlarm", Actor: "cloudwatch.amazonaws.com"}

// Do evaluates an alarm, and returns how long it is until the next time: a minute, or ten seconds with shorter periods.
func (e *Evaluator) Do(ctx context.Context, db store.DB, id string, now time.Time) (again time.Duration, err error) {
	a := store.Alarms.Get(db.Stale(), id)
	if a == nil {
		return 0, nil
	}
	if a.Rule != "" {
		err = db.Update(ctx, evaluating, func(tx *store.Tx) (err error) {
			again, err = e.composite(ctx, tx, id, now)
			return err
		})
		return again, err
	}

	step := stepOf(a)
	now = now.Add(-db.Stale().Clock().Excess()) // samples have the times of the machines that took them
	end := now.Add(-lag).Truncate(step)
	again = end.Add(step + lag).Sub(now)
	if e.steady(ctx, db.Stale(), a, end) {
		return again, nil
	}

	var to State
	if a.Band != "" {
		to, err = bandState(ctx, db.Stale(), e.Metrics, a, end)
	} else {
		to, err = stateOf(ctx, e.Metrics, a, end)
	}
	if err != nil || (to.Value == a.State && !e.Actions.Repeats(a)) {
		return again, err
	}
	return again, db.Update(ctx, evaluating, func(tx *store.Tx) error {
		switch row := store.Alarms.Get(tx, id); {
		case row == nil || !row.Configured.Equal(a.Configured):
			return nil
		case row.State == to.Value:
			return e.Actions.Stay(ctx, tx, row, to.Newest)
		default:
			return e.Actions.Set(ctx, tx, row, to)
		}
	})
}

// stepOf returns the time between two evaluations of a metric alarm.
func stepOf(a *model.Alarm) time.Duration {
	if (metric.Request{Queries: a.Queries}).Period() < 60 {
		return 10 * time.Second
	}
	return time.Minute
}

// windowOf returns how far an evaluation looks back.
func windowOf(a *model.Alarm) time.Duration {
	return time.Duration((a.N+extraPeriods)*metric.Request{Queries: a.Queries}.Period()) * time.Second
}

// stateOf returns an alarm's state according to the periods up to a time.
func stateOf(ctx context.Context, samples metric.Reader, a *model.Alarm, end time.Time) (State, error) {
	r := metric.Request{Owner: a.Owned, Queries: a.Queries, From: end.Add(-windowOf(a)), To: end}
	period, points := int64(r.Period()), slices.Repeat([]byte{pointMissing}, a.N+extraPeriods)
	counts := a.Queries[0]
	counts.ID, counts.Stat = "counts", "SampleCount"
	if a.Few == "ignore" && a.Of == "" {
		r.Queries = append(slices.Clone(r.Queries), counts)
	}
	lines, unknown, err := answer(ctx, r, samples, a)
	if lines == nil {
		return unknown, err
	}
	var recent []float64
	for i := range points {
		at := r.From.Unix() + int64(i)*period
		v, ok := lines[a.Of][0].Values[at]
		if !ok {
			continue
		}
		if len(r.Queries) > len(a.Queries) && i >= extraPeriods && tooFew(a.Queries[0].Stat, lines[counts.ID][0].Values[at]) {
			return State{Value: a.State}, nil
		}
		recent, points[i] = append(recent, v), pointGood
		if comparisons[a.Compare].breaches(v, a.Limit) {
			points[i] = pointBreaches
		}
	}
	out := State{Value: decide(a, points)}
	if recent = recent[max(0, len(recent)-a.N):]; len(recent) > 0 {
		out.Newest = &recent[len(recent)-1]
	}
	if out.Value == a.State {
		return out, nil
	}
	data, err := json.Marshal(map[string]any{
		"version": "1.0", "queryDate": end.UTC(), "startDate": r.From.UTC(), "statistic": a.Queries[0].Stat, "period": period,
		"recentDatapoints": append([]float64{}, recent[max(0, len(recent)-30):]...), "threshold": a.Limit,
	})
	out.Reason, out.Data = reason(a, out.Value, recent), string(data)
	return out, err
}

// answer returns the results of an alarm's queries, or else the state that says why there are none.
func answer(ctx context.Context, r metric.Request, samples metric.Reader, a *model.Alarm) (map[string][]metric.Line, State, error) {
	lines, err := r.Answer(ctx, samples)
	switch {
	case errors.Is(err, metric.ErrQuery):
		return nil, State{Value: model.AlarmNoData, Reason: "Insufficient Data: " + err.Error()}, nil
	case err != nil:
		return nil, State{}, err
	case len(lines[a.Of]) != 1:
		return nil, State{Value: model.AlarmNoData, Reason: "Insufficient Data: the expression must return exactly one time series."}, nil
	}
	return lines, State{}, nil
}

func reason(a *model.Alarm, state string, recent []float64) string {
	if state == model.AlarmNoData {
		return fmt.Sprintf("Insufficient Data: %d datapoints were unknown.", a.N)
	}
	compare, deciding := comparisons[a.Compare], []string{}
	for _, v := range slices.Backward(recent) {
		if compare.breaches(v, a.Limit) == (state == model.AlarmFires) {
			deciding = append(deciding, fmt.Sprint(v))
		}
	}
	if state == model.AlarmOK {
		compare.words = "not " + compare.words
	}
	out := fmt.Sprintf("Threshold Crossed: %d out of the last %d datapoints [%s] were %s the threshold (%v).", len(deciding), a.N, clip(strings.Join(deciding, ", "), 200), compare.words, a.Limit)
	if n := a.N - len(recent); n > 0 && strings.HasSuffix(a.Missing, "reaching") {
		out += fmt.Sprintf(" %d missing datapoints were treated as [%s].", n, a.Missing)
	}
	return out
}

// composite evaluates an alarm's rule, and runs the actions that are no longer suppressed.
func (e *Evaluator) composite(ctx context.Context, tx *store.Tx, id string, now time.Time) (time.Duration, error) {
	a := store.Alarms.Get(tx, id)
	if a == nil || a.Rule == "" {
		return 0, nil
	}
	rule, err := ParseRule(a.Rule)
	if err != nil {
		return 0, err
	}
	to, seen := State{Value: model.AlarmOK}, []string{}
	if rule.Holds(func(name string) string {
		state := model.AlarmNoData
		if child := Get(tx, a.Owned, name); child != nil {
			state = child.State
		}
		seen = append(seen, name+" is "+state)
		return state
	}) {
		to.Value = model.AlarmFires
	}
	to.Reason = clip("The rule was evaluated: "+strings.Join(seen, ", "), 1023)
	if to.Value != a.State {
		return 0, e.Actions.Set(ctx, tx, a, to)
	}
	why, wait := held(tx, a, now)
	if a.Held == "" || why == a.Held {
		return wait, nil
	}
	next := *a
	next.Held = why
	return wait, errors.Join(store.Alarms.Put(tx, &next), e.Actions.act(ctx, tx, &next, a.State, nil, false))
}

// held returns the reason why an alarm's actions are suppressed, if they are, and the remaining time if it is known.
func held(r store.Reader, a *model.Alarm, now time.Time) (why string, left time.Duration) {
	switch s := Get(r, a.Owned, a.Suppressor); {
	case s == nil:
	case s.State == model.AlarmFires:
		return "Alarm", 0
	case a.Held == "Alarm" || a.Held == "ExtensionPeriod":
		why, left = "ExtensionPeriod", s.Turned.Add(a.Extension).Sub(now)
	default:
		why, left = "WaitPeriod", a.Turned.Add(a.Wait).Sub(now)
	}
	if left <= 0 {
		return "", 0
	}
	return why, left
}
