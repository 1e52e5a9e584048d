package main

import (
	"slices"
	"testing"
	"time"
)

func TestSplitFlags(t *testing.T) {
	for text, want := range map[string][]string{
		"":                          nil,
		" -v  -run TestA|TestB":     {"-v", "-run", "TestA|TestB"},
		`-run 'TestA|TestB'`:        {"-run", "TestA|TestB"},
		`-run="TestA/it's here" -v`: {"-run=TestA/it's here", "-v"},
	} {
		if got := splitFlags(text); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestParseMinutes(t *testing.T) {
	if got, err := parseMinutes("0.5"); got != 30*time.Second || err != nil {
		t.Errorf("0.5: got %v, %v", got, err)
	}
	for _, text := range []string{"abc", "-1", "NaN", "1e99"} {
		if got, err := parseMinutes(text); err == nil {
			t.Errorf("%s: got %v, want an error", text, got)
		}
	}
}

func TestSelectorsAsPeopleTypeThem(t *testing.T) {
	tests := catalog{
		{testID: testID{"a/b", "TestA"}, group: "lab"},
		{testID: testID{"c", "TestB"}, group: "storage"},
		{testID: testID{"c", "TestC"}, group: "network"},
	}
	for arg, want := range map[string]string{"lab,storage": "TestA TestB", "./a/b/": "TestA", "Test[BC]": "TestB TestC"} {
		if got, err := tests.selected([]string{arg}); err != nil || names(got) != want {
			t.Errorf("%s: got %s, %v; want %s", arg, names(got), err, want)
		}
	}
}
