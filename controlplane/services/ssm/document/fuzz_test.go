package document

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzDocuments(f *testing.F) {
	seeds := []string{
		strings.Repeat("a: 1\n", 6000),
		`{"schemaVersion":"2.2","parameters":{"p":{"type":"String","default":"a","allowedPattern":"(?i)[a-z]+"}},` +
			`"mainSteps":[{"name":"one","action":"aws:runShellScript","inputs":{"runCommand":["{{ p }}"]}}]}`,
	}
	for _, name := range Builtins() {
		_, content, _ := Builtin(name)
		seeds = append(seeds, content)
	}
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		lookup := func(name string) (string, error) { return name, nil }
		for _, format := range []string{"YAML", "JSON"} {
			if d, err := parse(TypeCommand, format, text); err == nil {
				_, _ = d.Steps(Given{}, lookup)
			}
			if d, err := parse(TypeSession, format, text); err == nil {
				_, _ = d.Session(Given{}, lookup)
			}
		}
	}, seeds...)
}
