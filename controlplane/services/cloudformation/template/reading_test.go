package template

import (
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestReadings(t *testing.T) {
	const body = "Resources: {A: {}}\nMetadata: {a: yes, b: 'no', c: 1, c: 2}\n"
	for how, want := range map[Reading]string{
		{}:                `{"a":true,"b":"no","c":2}`,
		{YesIsText: true}: `{"a":"yes","b":"no","c":2}`,
	} {
		parsed, err := Parse(body, how)
		require.NoError(t, err)
		if got := parsed.Metadata(); got != want {
			t.Errorf("%+v: got %s, want %s", how, got, want)
		}
	}

	const joined = body + "---\nResources: {B: {}}\n"
	wantError(t, joined, "line 4:", "second YAML document")
	_, err := Parse(joined, Reading{Stored: true})
	require.NoError(t, err)

	wantError(t, "AWSTemplateFormatVersion: “2010-09-09”\n"+body, "line 1 has typographic quotes")
}

func TestJavaClasses(t *testing.T) {
	for _, c := range []struct{ pattern, matches, differs string }{
		{`\p{Alnum}+`, "aZ9", "aü"},
		{`[\p{Alpha}\p{Blank}-]+`, "a -b", "a!"},
		{`[^\p{Punct}]\P{Digit}`, "aü", "a1"},
		{`(?=.*\p{Upper})\p{Graph}{3}\P{Alnum}`, "aB!😀", "ab!😀"},
		{`\\p\{Alnum\}\p{Lu}`, `\p{Alnum}Ü`, "aÜ"},
	} {
		for text, want := range map[string]bool{c.matches: true, c.differs: false} {
			budget := patterns{size: 50_000}
			if got, err := budget.matchAll(c.pattern, []string{text}); err != nil || got != want {
				t.Errorf("%s with %q: got %v and %v", c.pattern, text, got, err)
			}
		}
	}
}
