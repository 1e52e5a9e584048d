package main

import (
	"math"
	"slices"
)

// comparison is the alternating rounds of two sides.
type comparison struct{ ours, baseline []float64 }

// comparisons has all rounds of this run. Several benchmarks can report on one measurement, and some turn its times
// into rates, so rangeOf recognizes a benchmark's rounds by their ratio.
var comparisons []comparison

// noteRounds records rounds whose medians a benchmark is going to report.
func noteRounds[T ~int64 | ~float64](ours, baseline []T) {
	var c comparison
	for n := range min(len(ours), len(baseline)) {
		c.ours = append(c.ours, float64(ours[n]))
		c.baseline = append(c.baseline, float64(baseline[n]))
	}
	if len(c.ours) > 1 {
		comparisons = append(comparisons, c)
	}
}

// rangeOf returns the lowest and the highest ratio of a single round, or nil if no rounds have that ratio.
func rangeOf(ratio float64) []float64 {
	for _, c := range slices.Backward(comparisons) {
		for _, c := range []comparison{c, {c.baseline, c.ours}} {
			if math.Abs(middle(c.ours)/middle(c.baseline)/ratio-1) > 1e-6 {
				continue
			}

			var each []float64
			for n := range c.ours {
				each = append(each, c.ours[n]/c.baseline[n])
			}
			return []float64{slices.Min(each), slices.Max(each)}
		}
	}
	return nil
}
