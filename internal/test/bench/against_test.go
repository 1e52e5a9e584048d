package main

import (
	"context"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// fakeVersion returns each benchmark's values in turn, and adds its letter to order in each run.
func fakeVersion(order *string, letter string, values map[string][]float64) version {
	return func(_ context.Context, only string) (out []result, _ error) {
		for name, left := range values {
			if regexp.MustCompile(only).MatchString(name) {
				out = append(out, result{Name: name, Ours: left[0]})
				values[name] = left[1:]
			}
		}
		*order += letter
		return out, nil
	}
}

func TestAgainstNamesWhatBecameSlower(t *testing.T) {
	chosen := []bench{
		{name: "x: alarms (s)", better: "lower"},
		{name: "x: rate / raw", better: "higher"},
		{name: "x: noisy / raw", better: "lower"},
		{name: "x: creeping / raw", better: "lower"},
		{name: "x: new / raw", better: "lower"},
		{name: "y: new / raw", better: "lower"},
	}
	// A version panics if it is asked for more values than these.
	order := ""
	now := fakeVersion(&order, "n", map[string][]float64{
		"x: alarms (s)":     {5, 5, 5},
		"x: rate / raw":     {2},
		"x: noisy / raw":    {9, 1},
		"x: creeping / raw": {1.07, 1.2, 1.2},
		"x: new / raw":      {},
		"y: new / raw":      {},
	})
	old := fakeVersion(&order, "o", map[string][]float64{
		"x: alarms (s) / 1 s": {1, 1, 1},
		"x: rate / raw":       {1},
		"x: noisy / raw":      {2, 2},
		"x: creeping / raw":   {1, 1, 1},
	})

	var out strings.Builder
	changes, err := alternate(t.Context(), &out, chosen, 3, now, old)
	require.NoError(t, err)
	printSummary(&out, "abc", changes)

	want := regexp.MustCompile(`(?s)^worse +x: alarms.* 5 times.*better +x: rate.*unclear +x: noisy.*worse +x: creeping` +
		`.*skipped +x: new.*skipped +y: new.*2 of 4 .*\n  x: alarms \(s\)\n  x: creeping / raw\n$`)
	if order != "onnoon"+"o" || !want.MatchString(out.String()) {
		t.Errorf("in the order %s:\n%s", order, &out)
	}
}

func TestEachNameIsUniqueAndHasABaselineOrAUnit(t *testing.T) {
	for _, b := range benches {
		same, err := choose(b.namePattern(), false)
		if err != nil || len(same) != 1 || (b.unit() == "" && !strings.Contains(b.name, " / ")) {
			t.Errorf("%q has the unit %q, and matches %d benchmarks: %v", b.name, b.unit(), len(same), err)
		}
	}
}
