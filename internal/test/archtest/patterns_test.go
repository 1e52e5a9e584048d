package archtest

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// TestLargePatternsAreLazy keeps the start of the program fast, and checks the expressions that only their first use compiles.
func TestLargePatternsAreLazy(t *testing.T) {
	eager := regexp.MustCompile("regexp\\.MustCompile\\(`[^`]*[{,]\\d{3,}\\}[^`]*`")
	lazy := regexp.MustCompile("lazy\\.Regexp\\((?:`([^`]+)`\\))?")
	for _, p := range packages(t) {
		for _, base := range p.GoFiles {
			name := filepath.Join(p.Dir, base)
			source, err := os.ReadFile(name)
			require.NoError(t, err)

			if found := eager.Find(source); found != nil {
				t.Errorf("%s: use lazy.Regexp for %s", name, found)
			}
			for _, found := range lazy.FindAllSubmatch(source, -1) {
				if found[1] == nil {
					t.Errorf("%s: give lazy.Regexp one raw string, so that this test can check it", name)
				} else if _, err := regexp.Compile(string(found[1])); err != nil {
					t.Errorf("%s: %v", name, err)
				}
			}
		}
	}
}
