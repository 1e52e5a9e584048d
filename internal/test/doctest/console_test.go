package doctest

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// TestConsolePathsExist checks each path such as "Network > Subnets" in the manual, the course and the console's own texts.
func TestConsolePathsExist(t *testing.T) {
	root := os.DirFS("../../..")
	declared, err := fs.ReadFile(root, "controlplane/console/dist/pages.json")
	require.NoError(t, err)
	var pages []struct{ Title, Group string }
	require.NoError(t, json.Unmarshal(declared, &pages))

	groups := map[string]string{}
	var titles []string
	for _, p := range pages {
		if p.Group != "" {
			groups[p.Title] = p.Group
			titles = append(titles, regexp.QuoteMeta(p.Title))
		}
	}
	step := regexp.MustCompile(`\b > (` + strings.Join(titles, "|") + `)\b`)
	step.Longest()

	checked := 0
	check := func(name string, _ fs.DirEntry, err error) error {
		if err != nil || (filepath.Ext(name) != ".md" && filepath.Ext(name) != ".ts") {
			return err
		}
		text, err := fs.ReadFile(root, name)
		for _, at := range step.FindAllSubmatchIndex(text, -1) {
			before, title := string(text[:at[0]]), string(text[at[2]:at[3]])
			if strings.HasSuffix(before, "More") { // a group follows, which may have a page's name
				continue
			}
			checked++
			if !strings.HasSuffix(before, groups[title]) {
				t.Errorf("%s: the page %s is under %s", name, title, groups[title])
			}
		}
		return err
	}
	for _, dir := range []string{"docs", "controlplane/services/course/exercises", "controlplane/console/web/src/words"} {
		require.NoError(t, fs.WalkDir(root, dir, check))
	}
	if checked == 0 {
		t.Error("no path was found")
	}
}
