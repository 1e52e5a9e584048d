package main

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func names(tests catalog) string {
	var out []string
	for _, t := range tests {
		out = append(out, t.name)
	}
	return strings.Join(out, " ")
}

// lettered returns a test for each letter, each in its own package.
func lettered(letters string) (tests catalog) {
	for _, name := range strings.Split(letters, "") {
		tests = append(tests, longTest{testID: testID{name, name}, group: "lab"})
	}
	return tests
}

// passedIn returns a record in which each test took some minutes.
func passedIn(tests catalog, minutes ...float64) record {
	rec := record{}
	for i, t := range tests {
		rec[t.key()] = outcome{Result: "pass", Seconds: 60 * minutes[i]}
	}
	return rec
}

// simulate runs a queue on one worker, with each test taking as long as expected.
func simulate(q *queue) string {
	now := time.Unix(0, 0)
	for b := q.next(now, nil); b != nil; b = q.next(now, nil) {
		now = now.Add(q.record.estimate(b.tests...))
	}
	return names(q.started)
}

func TestFailedAndOldTestsComeFirst(t *testing.T) {
	rec := record{
		"a a": {Result: "pass", Began: time.Unix(2, 0)},
		"b b": {Result: "flaky", Began: time.Unix(1, 0)},
		"d d": {Result: "fail", Began: time.Unix(3, 0)},
	}
	if got := names(rec.longestWaiting(lettered("abcd"), 7)); got != "d c b a" {
		t.Error(got)
	}
}

func TestCISharesItsTime(t *testing.T) {
	all := lettered("abcdxyzhr")
	rec := passedIn(all, 5, 5, 5, 1, 4, 4, 4, 40, 30)
	for limit, want := range map[time.Duration]string{0: "r", 20 * time.Minute: "r x a y b d"} {
		if got := simulate(rec.ciQueue(all, lettered("r"), lettered("hxyz"), limit)); got != want {
			t.Errorf("in %v: %s, want %s", limit, got, want)
		}
	}
}

func TestALongCIRunDropsOptionalTests(t *testing.T) {
	all := lettered("abr")
	for latest, want := range map[int64]string{20: "r", 36: "r a", 70: "r a b"} {
		q := passedIn(all, 5, 5, 30).ciQueue(all, lettered("r"), nil, 20*time.Minute)
		q.latest = time.Unix(60*latest, 0)
		if got := simulate(q); got != want {
			t.Errorf("until minute %d: %s, want %s", latest, got, want)
		}
	}
}

func TestRaceTestsEndBeforeCIIsKilled(t *testing.T) {
	all := lettered("abr")
	all[0].group, all[1].group = race, race
	q := passedIn(all, 20, 20, 5).ciQueue(nil, all, nil, 0)
	q.latest = time.Unix(30*60, 0)
	simulate(q)
	if got := names(q.started); got != "r a" {
		t.Errorf("%s ran", got)
	}
}

func TestThoroughTestsRunPastTheCeiling(t *testing.T) {
	all := lettered("ab")
	all[0].group = "thorough"
	for left, want := range map[int64]string{10: "a", -15: "a", -22: ""} {
		q := passedIn(all, 5, 1).ciQueue(all, all.required(nil), nil, 0)
		q.latest = time.Unix(left*60, 0)
		simulate(q)
		if got := names(q.started); got != want {
			t.Errorf("with %d minutes left, %q ran", left, got)
		}
	}
}

func TestThoroughTestsStartBeforeRaceTests(t *testing.T) {
	all := lettered("ab")
	all[0].group, all[1].group = race, "thorough"
	q := passedIn(all, 1, 1).ciQueue(nil, all, nil, 0)
	simulate(q)
	if got := names(q.started); got != "b a" {
		t.Errorf("the order was %s", got)
	}
}

func TestABatchIsCutToFit(t *testing.T) {
	tests := lettered("abc")
	for i := range tests {
		tests[i].pkg = "p"
	}
	rec := passedIn(tests, 1, 3, 1)
	q := &queue{record: rec, waiting: rec.batches(tests), limit: 2 * time.Minute}
	if got := names(q.next(time.Now(), nil).tests); got != "a c" {
		t.Errorf("the batch has %s", got)
	}
}

func TestRaceBatchesDoNotOverlap(t *testing.T) {
	one := batch{tests: catalog{{group: race}}}
	q := &queue{waiting: []batch{one}}
	if q.next(time.Now(), []*batch{&one}) != nil || q.next(time.Now(), nil) == nil {
		t.Error("the batch must wait for the running one, and then start")
	}
}

func TestVirtualHostsLeaveACoreToOtherTests(t *testing.T) {
	for _, c := range []struct {
		groups string // of the waiting batches
		cores  int
		want   string // the batches that run together
	}{
		{"host host host lab", 2, "0 1"},
		{"lab host host lab", 2, "0 1 3"},
		{"lab host host lab", 3, "0 1 2 3"},
		{"host lab", 1, "0"},
	} {
		q := &queue{cores: c.cores}
		for n, name := range strings.Fields(c.groups) {
			q.waiting = append(q.waiting, batch{tests: catalog{{testID: testID{"p", strconv.Itoa(n)}, group: testkit.Group(name)}}})
		}

		var running []*batch
		for b := q.next(time.Time{}, nil); b != nil; b = q.next(time.Time{}, running) {
			running = append(running, b)
		}
		if got := names(q.started); got != c.want {
			t.Errorf("%+v: started %s", c, got)
		}
	}
}

func TestRotationReachesEveryTestWithoutARecord(t *testing.T) {
	_, all := repository(t)
	rec, ran := record{}, map[longTest]bool{}
	for turn := range 100 {
		q := rec.ciQueue(rec.longestWaiting(all, turn), nil, nil, time.Hour)
		simulate(q)
		for _, test := range q.started {
			ran[test] = true
		}
	}
	if missed := all.where(func(test longTest) bool { return !ran[test] }); len(missed) > 0 {
		t.Errorf("never chosen: %v", missed)
	}
}

func TestRecordSurvivesAnIncompleteLine(t *testing.T) {
	file := filepath.Join(t.TempDir(), "record")
	require.NoError(t, os.WriteFile(file, []byte(`{"test":"a a","result":"fail"}`+"\n"+`{"test":"b b","res`), 0o600))
	require.NoError(t, appendOutcome(file, outcome{Test: "a a", Result: "pass", Commit: "abc"}))
	rec, err := readRecord(file)
	require.NoError(t, err)

	var out strings.Builder
	require.NoError(t, rec.printStatus(&out, lettered("ab")))
	for _, want := range []string{"\npass    abc ", "\nnever ", "pass 1, flaky 0, fail 0, skip 0, never run 1"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("want %q in:\n%s", want, &out)
		}
	}
}
