package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestTablesShowThePublishedRuns(t *testing.T) {
	const root = "../../.."
	for _, page := range publishedPages {
		text, err := os.ReadFile(filepath.Join(root, page.record))
		require.NoError(t, err)
		var p publishedRun
		require.NoError(t, json.Unmarshal(text, &p))
		if os.Getenv("MICA_UPDATE") != "" {
			require.NoError(t, writeTables(root, page.tables(p)))
		}

		for name, table := range page.tables(p) {
			text, err := os.ReadFile(filepath.Join(root, name))
			require.NoError(t, err)
			if !strings.Contains(string(text), tableBegins+table+tableEnds) {
				t.Errorf("%s differs from %s: run make docs", name, page.record)
			}
		}
	}
}

func TestEachBenchmarkIsOnOnePage(t *testing.T) {
	count := map[string]int{}
	for name, page := range publishedPages {
		for _, b := range page.benches() {
			count[b.name]++
		}
		for _, peer := range page.peers {
			if versionCommands[peer] == nil {
				t.Errorf("the page %s needs %s, which has no version command", name, peer)
			}
		}
	}
	for _, b := range benches {
		if count[b.name] != 1 {
			t.Errorf("%q is on %d pages", b.name, count[b.name])
		}
	}
}

func TestTheDevelopersPageShowsMissesAndGaps(t *testing.T) {
	p := publishedRun{
		Results: []result{
			bench{name: "change / restore (s)", bar: 1.0 / 15, better: "lower"}.judge(0.05, 0.5),
			bench{name: "placements (1/s)", bar: 10_000, better: "higher"}.judge(15_712, 0),
		},
		Missing: []string{"stacks / OpenTofu (s)"},
	}
	want := `| change / restore (s) | 0.0500 | 0.500 | 0.100 | ≤0.066667×, **missed** |
| placements (1/s) | 15,700 |  |  | ≥10000 |
| stacks / OpenTofu (s) | Not measured |  |  |  |
`
	if got := p.developersTables()["docs/development/benchmarks.md"]; !strings.Contains(got, want) {
		t.Errorf("got:\n%s\nwant these rows:\n%s", got, want)
	}
}

func TestEachFigureIsOneBenchmark(t *testing.T) {
	for _, f := range figures {
		if found := f.benches(); len(found) != 1 {
			t.Errorf("%q matches %d benchmarks", f.prefix, len(found))
		} else if (found[0].unit() == "") != (f.baseline != "") {
			t.Errorf("%q has the baseline %q", found[0].name, f.baseline)
		}
	}
}

func TestRowsShowMissesAndGaps(t *testing.T) {
	noteRounds([]float64{4, 2, 1}, []float64{4, 6, 5})
	results := []result{
		bench{name: "reads / plain", better: "higher"}.judge(1.0/2, 1.0/5),
		bench{name: "rate / direct", bar: 0.85, better: "higher"}.judge(41_640, 1_278_300),
		bench{name: "pause (s)", bar: 0.5, better: "lower"}.judge(0.29, 0),
		bench{name: "copy / cp", better: "higher"}.judge(999.6, 99.96),
	}
	for want, f := range map[string]figure{
		"|41,600/s|Direct: 1,280,000/s|0.0326|≥0.85×, **missed**": {prefix: "rate", baseline: "Direct", unit: "/s"},
		"|0.500/s|Plain: 0.200/s|2.50 (1.00 to 5.00)|":            {prefix: "reads", baseline: "Plain", unit: "/s"},
		"|0.290 s|||≤0.5 s":                {prefix: "pause", unit: "s"},
		"|1,000 MiB/s|cp: 100 MiB/s|10.0|": {prefix: "copy", baseline: "cp", unit: "MiB/s"},
		"|Not measured|etcd||":             {prefix: "failover", baseline: "etcd"},
	} {
		if got := strings.Join(f.cells(results), "|"); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
