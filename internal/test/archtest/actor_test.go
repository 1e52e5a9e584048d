package archtest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// TestEveryUpdateNamesItsActor keeps the audit log complete: `mica log show` prints who made each change.
func TestEveryUpdateNamesItsActor(t *testing.T) {
	meta := regexp.MustCompile(`store\.Meta\{\s*Action:[^}]*\}`)
	updates := 0
	for _, p := range packages(t) {
		if strings.HasPrefix(p.ImportPath, Module+"/internal/test/") {
			continue
		}
		for _, base := range p.GoFiles {
			name := filepath.Join(p.Dir, base)
			source, err := os.ReadFile(name)
			require.NoError(t, err)

			for _, found := range meta.FindAllString(string(source), -1) {
				updates++
				if !strings.Contains(found, "Actor:") {
					t.Errorf(`%s: %s has no Actor; the control plane's own loops use "control"`, name, found)
				}
			}
		}
	}
	if updates == 0 {
		t.Error("no update was found")
	}
}
