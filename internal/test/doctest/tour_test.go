package doctest

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// TestTheTourNamesRealFunctions requires each function that the tour names in the file that it links to.
// TestLinks checks the other links.
func TestTheTourNamesRealFunctions(t *testing.T) {
	page, err := os.ReadFile(filepath.Join(top, "docs", "tour.md"))
	require.NoError(t, err)

	links := regexp.MustCompile("\\[`(\\w+)`\\]\\(([^)]+\\.go)\\)").FindAllStringSubmatch(string(page), -1)
	if len(links) < 20 {
		t.Fatalf("found only %d links to functions", len(links))
	}

	for _, m := range links {
		name, file := m[1], m[2]
		source, err := os.ReadFile(filepath.Join(top, "docs", file))
		require.NoError(t, err)

		if !regexp.MustCompile(`(?m)^func (\([^)]+\) )?` + name + `\(`).Match(source) {
			t.Errorf("%s does not declare %s", file, name)
		}
	}
}
