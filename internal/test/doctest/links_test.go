package doctest

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/micacloud/mica/internal/test/require"
)

var (
	link      = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	heading   = regexp.MustCompile(`(?m)^#+ (.*)$`)
	fenced    = regexp.MustCompile("(?ms)^ *```.*?^ *```")
	notInSlug = regexp.MustCompile(`[^\pL\pN _-]`)
	// mention is the path of a page in a message, a help text or a comment.
	mention = regexp.MustCompile(`(?:^|[^\w/.-])(docs/[\w/-]+\.md(?:#[\w-]+)?)`)
)

// anchors returns the anchors that GitHub gives to the headings of a page.
func anchors(page string) []string {
	var out []string
	for _, m := range heading.FindAllStringSubmatch(fenced.ReplaceAllString(page, ""), -1) {
		out = append(out, strings.ReplaceAll(notInSlug.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-"))
	}
	return out
}

// targets returns what a file refers to, as paths from the repository's root with an optional anchor.
func targets(name, text string) []string {
	var out []string
	if filepath.Ext(name) != ".md" {
		for _, m := range mention.FindAllStringSubmatch(text, -1) {
			out = append(out, m[1])
		}
		return out
	}
	for _, m := range link.FindAllStringSubmatch(fenced.ReplaceAllString(text, ""), -1) {
		if strings.HasPrefix(m[1], "#") {
			out = append(out, name+m[1])
		} else if !strings.Contains(m[1], "://") {
			out = append(out, filepath.Join(filepath.Dir(name), m[1]))
		}
	}
	return out
}

// brokenLinks checks the links of all Markdown files, and the pages that source files name.
func brokenLinks(root fs.FS) (broken []string, checked int, err error) {
	err = fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (slices.Contains([]string{".git", "node_modules", "dist"}, d.Name()) || name == "internal/test/doctest") {
			return fs.SkipDir
		}
		if d.IsDir() || !slices.Contains([]string{".md", ".go", ".sh", ".ts", ".tsx", ".yaml", ".proto", ".txt"}, filepath.Ext(name)) {
			return nil
		}
		text, err := fs.ReadFile(root, name)
		if filepath.Ext(name) != ".md" && !strings.Contains(string(text), "docs/") {
			return err
		}
		for _, target := range targets(name, string(text)) {
			checked++
			file, anchor, _ := strings.Cut(target, "#")
			if _, err := fs.Stat(root, file); err != nil {
				broken = append(broken, fmt.Sprintf("%s: %s does not exist", name, file))
			} else if page, _ := fs.ReadFile(root, file); anchor != "" && !slices.Contains(anchors(string(page)), anchor) {
				broken = append(broken, fmt.Sprintf("%s: %s has no heading #%s", name, file, anchor))
			}
		}
		return err
	})
	return broken, checked, err
}

func TestLinks(t *testing.T) {
	broken, checked, err := brokenLinks(os.DirFS(top))
	if err != nil || checked < 100 {
		t.Errorf("checked %d links: %v", checked, err)
	}
	for _, b := range broken {
		t.Error(b)
	}
}

func TestBrokenLinksAreFound(t *testing.T) {
	broken, _, err := brokenLinks(fstest.MapFS{
		"docs/a.md": {Data: []byte("# A\n## Use `x`, now\n```sh\n# Comment\n```\n[1](#use-x-now) [2](#comment) [3](b.md) [4](../docs) [5](https://x/y)")},
		"main.go":   {Data: []byte(`"see docs/a.md or docs/c.md, and https://example.org/docs/d.md"`)},
	})
	want := []string{"docs/a.md: docs/a.md has no heading #comment", "docs/a.md: docs/b.md does not exist", "main.go: docs/c.md does not exist"}
	if err != nil || !slices.Equal(broken, want) {
		t.Errorf("got %q, %v", broken, err)
	}
}

func TestIndexListsEveryPage(t *testing.T) {
	root := os.DirFS(top)
	index, err := fs.ReadFile(root, "docs/README.md")
	require.NoError(t, err)
	listed := append(targets("docs/README.md", string(index)), "docs/README.md")
	require.NoError(t, fs.WalkDir(root, "docs", func(name string, _ fs.DirEntry, err error) error {
		if filepath.Ext(name) == ".md" && filepath.Dir(name) != "docs/adr" && !slices.Contains(listed, name) {
			t.Errorf("docs/README.md does not list %s", name)
		}
		return err
	}))
}
