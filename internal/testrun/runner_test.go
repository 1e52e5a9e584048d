package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/testkit"
)

const sample = "internal/testrun/testdata/sample"

// TestOutcomes runs the real go test on the sample package.
func TestOutcomes(t *testing.T) {
	found, err := findMembers("testdata/sample")
	if err != nil || len(found[testkit.GroupLab]) != 1 || !found[testkit.GroupLab][testID{".", "TestLong"}] {
		t.Fatalf("members: %v, %v", found, err)
	}
	for _, c := range []struct {
		test, group string
		lenient, ok bool
		want        string
	}{
		{test: "TestPasses", ok: true, want: "1 passed, 0 failed, 0 skipped"},
		{test: "TestFlakyGuest", ok: true, want: "FLAKY: " + sample + " TestFlakyGuest\n"},
		{test: "TestFlakyWithoutGuest", want: "FAILED: " + sample + " TestFlakyWithoutGuest\n"},
		{test: "TestBrokenGuest", want: "FAILED: " + sample + " TestBrokenGuest\n    sample_test.go"},
		{test: "TestGuestPanics", want: "FAILED: " + sample + " TestGuestPanics\n"},
		{test: "TestPlainSkip", want: "FAILED: " + sample + " TestPlainSkip/case\n"},
		{test: "TestPlainSkip", lenient: true, ok: true},
		{test: "TestLong", ok: true, want: "0 passed, 0 failed, 1 skipped"},
		{test: "TestLong", group: "lab", want: "it ran"},
		{test: "TestLongByHelper", want: "group lab would not run it"},
	} {
		t.Run(c.test, func(t *testing.T) {
			var out strings.Builder
			r := &runner{
				out: &out, dir: "../..", strict: !c.lenient, members: members{testkit.GroupLab: {{sample, "TestLong"}: true}},
				env: append(os.Environ(), "MICA_TEST_GROUP="+c.group, "SAMPLE_MARK="+filepath.Join(t.TempDir(), "mark")),
			}
			if err := r.run(job{packages: []string{sample}, parallel: 1, flags: []string{"-vet=off", "-run", "^" + c.test + "$"}}); err != nil {
				t.Fatal(err)
			}
			if err := r.report.print(&out); (err == nil) != c.ok || !strings.Contains(out.String(), c.want) {
				t.Errorf("error %v, want success %v and %q in:\n%s", err, c.ok, c.want, out.String())
			}
		})
	}
}

func TestAPackageThatDoesNotBuildFails(t *testing.T) {
	var out strings.Builder
	r := &runner{out: &out, dir: "../..", env: os.Environ()}
	if err := r.run(job{packages: []string{"internal/no-such-package"}, parallel: 1}); err == nil && r.report.print(&out) == nil {
		t.Errorf("no error:\n%s", out.String())
	}
}

// TestGroupsMatchTheRepository: every group that a test names can be run, has tests, and covers paths that exist.
func TestGroupsMatchTheRepository(t *testing.T) {
	found, err := findMembers("../..")
	if err != nil {
		t.Fatal(err)
	}
	for _, g := range groups {
		if g.name != race && len(found[g.name]) == 0 {
			t.Errorf("group %s has no tests", g.name)
		}
		delete(found, g.name)
		for _, path := range g.covers {
			if _, err := os.Stat(filepath.Join("../..", path)); err != nil {
				t.Errorf("group %s: %v", g.name, err)
			}
		}
	}
	for name := range found {
		t.Errorf("tests name the group %s, which groups.go lacks", name)
	}
}

func TestChoose(t *testing.T) {
	all := []group{{name: "a", minutes: 10, covers: []string{"x/y"}}, {name: "b", minutes: 10, covers: []string{"x"}}, {name: "c", minutes: 40}}
	tests := members{"c": {{"z", "TestZ"}: true}}
	for _, c := range []struct {
		changed string
		turn    int
		want    []testkit.Group
	}{
		{"x/y/f.go", 0, []testkit.Group{"a", "b"}},
		{"x/y/f.go", 1, []testkit.Group{"b", "a"}},
		{"x/yy/f.go", 0, []testkit.Group{"b"}},
		{"x/y/DESIGN.md", 1, []testkit.Group{"b"}},    // by rotation
		{"other.go", 2, []testkit.Group{"a"}},         // c does not fit
		{"z/z_test.go", 1, []testkit.Group{"c", "b"}}, // c is due but too long, so b runs
	} {
		var got []testkit.Group
		for _, g := range choose(all, tests, []string{c.changed}, c.turn, 30*time.Minute) {
			got = append(got, g.name)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s, turn %d: %v, want %v", c.changed, c.turn, got, c.want)
		}
	}
}
