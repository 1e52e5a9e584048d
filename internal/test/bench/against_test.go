package main

import (
	"context"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestAgainstNamesWhatBecameSlower(t *testing.T) {
	order := ""
	fake := func(letter string, rounds map[string][]float64) version {
		return func(_ context.Context, only string) (out []result, _ error) {
			for name, values := range rounds {
				if regexp.MustCompile(only).MatchString(name) {
					out = append(out, result{Name: name, Ours: values[len(order)/2]})
				}
			}
			order += letter
			return out, nil
		}
	}
	chosen := []bench{
		{name: "x: alarms (s)", better: "lower"}, {name: "x: rate / raw", better: "higher"},
		{name: "x: noisy / raw", better: "lower"}, {name: "x: new / raw", better: "lower"},
	}
	now := fake("n", map[string][]float64{"x: alarms (s)": {5, 5}, "x: rate / raw": {2, 2}, "x: noisy / raw": {1, 9}, "x: new / raw": {1, 1}})
	old := fake("o", map[string][]float64{"x: alarms (s) / 1 s": {1, 1}, "x: rate / raw": {1, 1}, "x: noisy / raw": {2, 2}})
	changes, err := alternate(t.Context(), chosen, 2, now, old)
	require.NoError(t, err)

	var out strings.Builder
	printChanges(&out, "abc", changes)
	want := regexp.MustCompile(`(?s)^worse +x: alarms.* 5 times.*better +x: rate.*unclear +x: noisy.*skipped +x: new.*1 of 3 .*\n  x: alarms \(s\)\n$`)
	if order != "noon" || !want.MatchString(out.String()) {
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
