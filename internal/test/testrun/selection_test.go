package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func repository(t *testing.T) ([]goPackage, catalog) {
	t.Helper()
	packages := packagesOf(t, "./...")
	tests, err := findLongTests("../../..", packages)
	require.NoError(t, err)
	return packages, tests
}

func TestEveryPackageSelectsALongTest(t *testing.T) {
	packages, tests := repository(t)
	rules := tests.rules()
	for _, p := range packages {
		excused := slices.ContainsFunc(rules, func(r rule) bool { return r.covers(p.path()) && r.reason != "" })
		if n := len(tests.affectedBy([]string{p.path() + "/x.go"}, rules)); (n == 0) != excused {
			t.Errorf("%s selects %d long tests; a test must cover it, or selection.txt must say why it needs none", p.path(), n)
		}
	}
}

func TestListsMatchTheRepository(t *testing.T) {
	_, tests := repository(t)
	selectors := slices.Clone(everyRun)
	for _, g := range groups {
		selectors = append(selectors, string(g.name))
	}
	for _, r := range tests.rules() {
		selectors = append(selectors, r.selectors...)
		if _, err := os.Stat(filepath.Join("../../..", r.path)); err != nil {
			t.Errorf("the path that selects %v: %v", r.selectors, err)
		}
	}
	if _, err := tests.selected(selectors); err != nil {
		t.Error(err)
	}

	for _, test := range tests {
		if groupNamed(test.group).name == "" {
			t.Errorf("%s is in the group %s, which groups.go lacks", test.key(), test.group)
		}
	}
}

func TestWhatAChangeSelects(t *testing.T) {
	tests := catalog{
		{testID: testID{"z", "TestA"}, group: "lab", file: "z/a_test.go"},
		{testID: testID{"z", "TestB"}, group: "host", file: "z/b_test.go"},
		{testID: testID{"x/y", ""}, group: race},
	}
	rules := parseRules("# x host\nx lab\nx/y *B\nw none: a reason\nv/old host\nv/pure none: a reason")
	for file, want := range map[string]string{
		"x/y/f.go": "TestA TestB", "x/yy/f.go": "TestA", "x/y/DESIGN.md": "", "x/y/f_test.go": "", "w/f.go": "",
		"z/b_test.go": "TestB", "z/helper_test.go": "TestA TestB", "z/testdata/f.tf": "TestA TestB",
		"v/new/f.go": "TestB", "v/new/deeper/f.go": "TestB", "v/new/f.sh": "", "v/pure/f.go": "",
	} {
		if got := names(tests.affectedBy([]string{file}, rules)); got != want {
			t.Errorf("%s selects %q, want %q", file, got, want)
		}
		raced := strings.HasPrefix(file, "x/y/f")
		if got := tests.required([]string{file}); (len(got) == 1) != raced {
			t.Errorf("%s requires %v", file, got)
		}
	}
}
