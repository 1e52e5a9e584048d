package main

import (
	"encoding/json"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestQuick runs every comparison that boots no guest, so that the program keeps working. Only `make bench` on a quiet
// machine checks the targets.
func TestQuick(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip", "qemu-img")
	t.Cleanup(harness.RemoveShared)
	var want, got []string
	for _, b := range benches {
		if !b.guests {
			want = append(want, b.name)
		}
	}
	write := func(line []byte) (int, error) {
		var r result
		if err := json.Unmarshal(line, &r); err != nil {
			t.Errorf("%s: %v", line, err)
		}
		if r.Ours <= 0 || (r.Unit == "" && (r.Baseline <= 0 || r.Ratio != r.Ours/r.Baseline)) {
			t.Errorf("no measurement: %s", line)
		}
		got = append(got, r.Name)
		return len(line), nil
	}
	chosen, err := choose("", true)
	require.NoError(t, err)
	require.NoError(t, run(t.Context(), chosen, true, write))
	if !slices.Equal(got, want) {
		t.Errorf("measured %q, want %q", got, want)
	}
}

func TestJudge(t *testing.T) {
	for _, c := range []struct {
		better         string
		ours, baseline float64
		ok             bool
	}{
		{"lower", 1.1, 1, true}, {"lower", 1.2, 1, false}, {"lower", 0.5, 1, true},
		{"higher", 1.1, 1, true}, {"higher", 1.2, 1, true}, {"higher", 1, 1, false},
	} {
		r := bench{bar: 1.1, better: c.better}.judge(c.ours, c.baseline)
		if *r.OK != c.ok || r.Ratio != c.ours/c.baseline {
			t.Errorf("%s is better, bar 1.1: %+v, want ok %t", c.better, r, c.ok)
		}
	}

	for want, b := range map[string]bench{
		`{"name":"pause (s)","ours":3,"unit":"s","bar":2,"better":"lower","ok":false}`: {name: "pause (s)", bar: 2, better: "lower"},
		`{"name":"a / b (s)","ours":3,"baseline":2,"ratio":1.5,"better":"lower"}`:      {name: "a / b (s)", better: "lower"},
	} {
		if got, _ := json.Marshal(b.judge(3, 2)); string(got) != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestMedian(t *testing.T) {
	for _, c := range []struct {
		d    []time.Duration
		want float64
	}{
		{[]time.Duration{3 * time.Second}, 3},
		{[]time.Duration{9 * time.Second, time.Second}, 5}, // not the larger of two
		{[]time.Duration{9 * time.Second, time.Second, 2 * time.Second}, 2},
		{[]time.Duration{4 * time.Second, 9 * time.Second, time.Second, 2 * time.Second}, 3},
	} {
		if got := median(c.d); got != c.want {
			t.Errorf("median of %v is %v, want %v", c.d, got, c.want)
		}
	}
}

// TestTurns checks that each side goes first equally often, and that the first failure ends the run.
func TestTurns(t *testing.T) {
	order := ""
	side := func(name string) func() (time.Duration, error) {
		return func() (time.Duration, error) { order += name; return time.Second, nil }
	}
	if _, _, err := turns(4, side("a"), side("b")); err != nil || order != "abbaabba" {
		t.Errorf("order %s, %v", order, err)
	}
	order = ""
	broken := func() (time.Duration, error) { return 0, errors.New("no") }
	if _, _, err := turns(4, broken, side("b")); err == nil || order != "" {
		t.Errorf("went on after a failure: %q, %v", order, err)
	}
}

// TestOneBenchAtATime checks the lock. A second run would mistake the first run's guests for leftovers.
func TestOneBenchAtATime(t *testing.T) {
	was := lockFile
	lockFile = t.TempDir() + "/lock"
	defer func() { lockFile = was }()
	unlock, err := lock()
	require.NoError(t, err)
	if _, err := lock(); err == nil {
		t.Fatal("two benches hold the lock")
	}
	unlock()
	if unlock, err = lock(); err != nil {
		t.Fatal(err)
	}
	unlock()
}
