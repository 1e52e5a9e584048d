package metric

import (
	"math"
	"slices"
)

// function is an operator or a function of expressions.
type function struct {
	least, most int // arguments
	do          func(e *evaluation, args []value) value
}

// missing stands for a point that a line lacks. What is computed from it is missing too, unless it is taken as zero.
var missing = math.NaN()

func orZero(v float64) float64 {
	if math.IsNaN(v) {
		return 0
	}
	return v
}

var functions = map[string]function{
	"+":   pointwise(2, 2, func(v []float64) float64 { return orZero(v[0]) + orZero(v[1]) }),
	"-":   pointwise(2, 2, func(v []float64) float64 { return orZero(v[0]) - orZero(v[1]) }),
	"*":   pointwise(2, 2, func(v []float64) float64 { return v[0] * v[1] }),
	"/":   pointwise(2, 2, func(v []float64) float64 { return v[0] / v[1] }),
	"^":   pointwise(2, 2, func(v []float64) float64 { return math.Pow(v[0], v[1]) }),
	"==":  test(func(a, b float64) bool { return a == b }),
	"!=":  test(func(a, b float64) bool { return a != b }),
	"<":   test(func(a, b float64) bool { return a < b }),
	"<=":  test(func(a, b float64) bool { return a <= b }),
	">":   test(func(a, b float64) bool { return a > b }),
	">=":  test(func(a, b float64) bool { return a >= b }),
	"AND": test(both), "&&": test(both), "OR": test(either), "||": test(either),
	"ABS": each(math.Abs), "CEIL": each(math.Ceil), "FLOOR": each(math.Floor), "LOG": each(math.Log), "LOG10": each(math.Log10),
	"IF": pointwise(2, 3, choose),

	"SUM": reduce(sum), "AVG": reduce(mean), "MIN": reduce(slices.Min[[]float64]), "MAX": reduce(slices.Max[[]float64]), "STDDEV": reduce(deviation),
	"DATAPOINT_COUNT": reduce(func(v []float64) float64 { return float64(len(v)) }),

	"DIFF":        running(func(change, _, _ float64) float64 { return change }),
	"DIFF_TIME":   running(func(_, seconds, _ float64) float64 { return seconds }),
	"RATE":        running(func(change, seconds, _ float64) float64 { return change / seconds }),
	"RUNNING_SUM": running(func(_, _, total float64) float64 { return total }),

	"[":            {do: array},
	BandFunction:   {least: 1, most: 2}, // see evaluation.band
	"FILL":         {2, 2, fill},
	"METRICS":      {0, 1, (*evaluation).metrics},
	"METRIC_COUNT": {1, 1, func(_ *evaluation, a []value) value { return value{number: float64(len(a[0].lines))} }},
	"TIME_SERIES": {1, 1, func(e *evaluation, a []value) value {
		return fill(e, []value{{lines: []Line{{Period: e.Period()}}}, a[0]})
	}},
	"PERIOD": {1, 1, func(e *evaluation, a []value) value {
		if len(a[0].lines) != 1 {
			return e.fail("PERIOD requires a single metric")
		}
		return value{number: float64(a[0].lines[0].Period)}
	}},
}

func both(a, b float64) bool   { return a != 0 && b != 0 }
func either(a, b float64) bool { return a != 0 || b != 0 }

func choose(v []float64) float64 {
	switch {
	case math.IsNaN(v[0]), v[0] == 0 && len(v) == 2:
		return missing
	case v[0] != 0:
		return v[1]
	}
	return v[2]
}

func sum(all []float64) (out float64) {
	for _, v := range all {
		out += v
	}
	return out
}

func mean(all []float64) float64 { return sum(all) / float64(len(all)) }

func deviation(all []float64) float64 {
	m, squares := mean(all), 0.0
	for _, v := range all {
		squares += (v - m) * (v - m)
	}
	return math.Sqrt(squares / float64(len(all)))
}

func each(f func(float64) float64) function {
	return pointwise(1, 1, func(v []float64) float64 { return f(v[0]) })
}

func test(f func(a, b float64) bool) function {
	return pointwise(2, 2, func(v []float64) float64 {
		if f(orZero(v[0]), orZero(v[1])) {
			return 1
		}
		return 0
	})
}

// at returns the point of a number or of one line.
func (v value) at(t int64) float64 {
	if v.lines == nil {
		return v.number
	}
	if x, ok := v.lines[0].Values[t]; ok {
		return x
	}
	return missing
}

// pointwise applies f at every time at which an argument has a point. With an array it does so for each of its lines.
func pointwise(least, most int, f func([]float64) float64) function {
	var do func(e *evaluation, args []value) value
	do = func(e *evaluation, args []value) value {
		if i := slices.IndexFunc(args, func(v value) bool { return v.array }); i >= 0 {
			if slices.ContainsFunc(args[i+1:], func(v value) bool { return v.array }) {
				return e.fail("two arrays cannot be combined")
			}
			out := value{array: true}
			for _, l := range args[i].lines {
				args[i] = value{lines: []Line{l}}
				made := do(e, args).lines[0]
				made.Label = l.Label
				if !e.spend(len(made.Values)) {
					break
				}
				out.lines = append(out.lines, made)
			}
			return out
		}
		points := make([]float64, len(args))
		at := func(t int64) float64 {
			for i, a := range args {
				points[i] = a.at(t)
			}
			return f(points)
		}
		lines := array(e, slices.DeleteFunc(slices.Clone(args), value.scalar)).lines
		if len(lines) == 0 {
			return value{number: at(0)}
		}
		out := lines[0].empty()
		for _, l := range lines {
			for t := range l.Values {
				out.set(t, at(t))
			}
		}
		return value{lines: []Line{out}}
	}
	return function{least, most, do}
}

func array(e *evaluation, args []value) value {
	out := value{array: true}
	for _, a := range args {
		if a.scalar() {
			return e.fail("an array can contain only time series, not scalars")
		}
		out.lines = append(out.lines, a.lines...)
	}
	return out
}

// reduce aggregates a line into a number, and an array into a line.
func reduce(f func([]float64) float64) function {
	return function{1, 1, func(e *evaluation, args []value) value {
		columns := map[int64][]float64{}
		for _, l := range args[0].lines {
			for _, t := range l.Times() {
				column := t
				if !args[0].array {
					column = 0
				}
				columns[column] = append(columns[column], l.Values[t])
			}
		}
		out := value{lines: []Line{Line{Period: e.Period()}.empty()}}
		for t, column := range columns {
			out.lines[0].set(t, f(column))
		}
		if args[0].array {
			return out
		}
		return value{number: out.at(0)}
	}}
}

// running computes each point from the change since the previous point, the time between the two points, and the
// running total.
func running(f func(change, seconds, total float64) float64) function {
	return function{1, 1, func(_ *evaluation, args []value) value {
		out := value{array: args[0].array}
		for _, l := range args[0].lines {
			made, last, then, total := l.empty(), missing, missing, 0.0
			for _, t := range l.Times() {
				v := l.Values[t]
				total += v
				made.set(t, f(v-last, float64(t)-then, total))
				last, then = v, float64(t)
			}
			out.lines = append(out.lines, made)
		}
		return out
	}}
}

func fill(e *evaluation, args []value) value {
	out, with := value{array: args[0].array}, args[1]
	for _, l := range args[0].lines {
		made, known := l.empty(), l.Times()
		for _, t := range e.grid(l.Period) {
			switch i, found := slices.BinarySearch(known, t); {
			case found:
				made.set(t, l.Values[t])
			case with.text == "":
				made.set(t, with.at(t))
			case with.text == "REPEAT" && i > 0:
				made.set(t, l.Values[known[i-1]])
			case with.text == "LINEAR" && i > 0 && i < len(known):
				a, b := known[i-1], known[i]
				made.set(t, l.Values[a]+(l.Values[b]-l.Values[a])*float64(t-a)/float64(b-a))
			}
		}
		out.lines = append(out.lines, made)
	}
	return out
}
