package report

import (
	"math"
	"slices"
	"testing"
)

func TestTheLimitOfSteadyCosts(t *testing.T) {
	for cost, want := range map[float64]float64{0: 0.3, 0.001: 0.101, 10: 13} {
		if _, got := usualCost(slices.Repeat([]float64{cost}, week)); math.Abs(got-want) > 1e-9 {
			t.Errorf("after a week of %v, the limit is %v, want %v", cost, got, want)
		}
	}
}
