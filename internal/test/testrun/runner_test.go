package main

import (
	"context"
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const sample = "internal/test/testrun/testdata/sample"

func packagesOf(t *testing.T, pattern string) []goPackage {
	t.Helper()
	packages, err := listPackages("../../..", pattern)
	require.NoError(t, err)
	return packages
}

// sampleRunner returns a runner with one worker for the sample package, and its output.
func sampleRunner(t *testing.T, env ...string) (*runner, *strings.Builder) {
	t.Helper()
	tests, err := findLongTests("../../..", packagesOf(t, "./"+sample))
	require.NoError(t, err)
	out, dir := new(strings.Builder), t.TempDir()
	return &runner{
		out: out, dir: "../../..", tempDir: dir, recordFile: filepath.Join(dir, "record"), commit: "abc", catalog: tests, parallel: 1,
		env: append(append(os.Environ(), "SAMPLE_MARK="+filepath.Join(dir, "mark")), env...),
	}, out
}

// TestOutcomes runs the real go test on the sample package.
func TestOutcomes(t *testing.T) {
	for _, c := range []struct {
		test, group string
		lenient, ok bool
		want        string
	}{
		{test: "TestPasses", ok: true, want: "1 passed, 0 failed, 0 skipped"},
		{test: "TestFlakyGuest", ok: true, want: "FLAKY: " + sample + " TestFlakyGuest\n"},
		{test: "TestFlakyWithoutGuest", want: "FAILED: " + sample + " TestFlakyWithoutGuest\n"},
		{test: "TestBrokenGuest", want: "FAILED: " + sample + " TestBrokenGuest\n    sample_test.go"},
		{test: "TestBrokenGuest", want: ": it always fails ... with this error\n"},
		{test: "TestOneOfManyFails", want: ": case 15 is wrong\n    --- FAIL: TestOneOfManyFails/case#15"},
		{test: "TestGuestPanics", want: "FAILED: " + sample + " TestGuestPanics\n"},
		{test: "TestPlainSkip", want: "FAILED: " + sample + " TestPlainSkip/case\n"},
		{test: "TestPlainSkip", lenient: true, ok: true},
		{test: "TestLong", ok: true, want: "0 passed, 0 failed, 1 skipped"},
		{test: "TestLong", group: "lab", want: "it ran"},
		{test: "TestLongByHelper", want: "group lab would not run it"},
	} {
		t.Run(c.test, func(t *testing.T) {
			r, out := sampleRunner(t, "MICA_TEST_GROUP="+c.group)
			r.strict = !c.lenient
			require.NoError(t, r.run(t.Context(), job{packages: []string{sample}, parallel: 1, flags: []string{"-count=1", "-run", "^" + c.test + "$"}}))
			require.NoError(t, r.repeatFailures(t.Context()))
			if err := r.report.print(out); (err == nil) != c.ok || !strings.Contains(out.String(), c.want) {
				t.Errorf("error %v, want success %v and %q in:\n%s", err, c.ok, c.want, out.String())
			}
		})
	}
}

func TestAPackageThatDoesNotBuildFails(t *testing.T) {
	r, out := sampleRunner(t)
	if err := r.run(t.Context(), job{packages: []string{"internal/no-such-package"}, parallel: 1}); err == nil && r.report.print(out) == nil {
		t.Errorf("no error:\n%s", out.String())
	}
}

func TestCacheAnswersOnlyForPureTests(t *testing.T) {
	for test, want := range map[string]bool{"TestPasses": true, "TestUsesAProgram": false} {
		var last string
		for range 2 {
			r, out := sampleRunner(t, testkit.RunVariable+"="+rand.Text())
			r.flags = []string{"-run", "^" + test + "$"}
			require.NoError(t, r.test(t.Context(), packagesOf(t, "./"+sample)))
			last = out.String()
		}
		if strings.Contains(last, "(cached)") != want {
			t.Errorf("%s: want cached %v:\n%s", test, want, last)
		}
	}
	if packagesOf(t, "./deploy")[0].cacheable() {
		t.Error("the tests of deploy run scripts, and must not be cached")
	}
}

func TestLongTestsAreRecorded(t *testing.T) {
	r, out := sampleRunner(t)
	require.NoError(t, r.long(t.Context(), r.catalog.where(func(t longTest) bool { return t.group == "lab" }), 0))

	rec, err := readRecord(r.recordFile)
	require.NoError(t, err)
	for name, want := range map[string]string{"TestLong": "fail", "TestLongPasses": "pass", "TestLongFlaky": "flaky", "TestLongInPart": "skip"} {
		if got := rec[sample+" "+name]; got.Result != want || got.Commit != "abc" {
			t.Errorf("%s: %+v, want %s\n%s", name, got, want, out)
		}
	}
	if r.report.print(out) == nil || !strings.Contains(out.String(), "of that, linker") {
		t.Errorf("the report must fail, and show the time of linking:\n%s", out)
	}
}

func TestTestsThatDoNotFitAreReported(t *testing.T) {
	r, out := sampleRunner(t)
	tests := r.catalog.where(func(t longTest) bool { return t.name == "TestLongPasses" })
	err := r.session(t.Context(), func() error { return r.long(t.Context(), tests, time.Second) })
	if want := "Not started: 1 of 1 tests. The shortest needs about 1m0s."; err == nil || !strings.Contains(out.String(), want) {
		t.Errorf("got the error %v, and want one with the report %q:\n%s", err, want, out)
	}
}

func TestAnInterruptedRunContinues(t *testing.T) {
	r, _ := sampleRunner(t)
	tests := r.catalog.where(func(t longTest) bool { return t.group == "guests" })
	require.NoError(t, appendOutcome(r.recordFile, outcome{Test: "another"})) // an empty record would rotate the order
	ctx, interrupt := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- r.long(ctx, tests, 0) }()

	testkit.Wait(t, 5*time.Minute, "the first result", func() bool {
		rec, _ := readRecord(r.recordFile)
		return len(rec) > 1
	})
	interrupt()
	require.NoError(t, <-done)

	rec, err := readRecord(r.recordFile)
	require.NoError(t, err)
	if got := names(rec.longestWaiting(tests, 0)); len(rec) != 2 || len(r.report.failed) > 0 || got != "TestHangs TestBeforeTheHang" {
		t.Errorf("recorded %v, reported %v, and would continue with %s", rec, r.report.failed, got)
	}
}
