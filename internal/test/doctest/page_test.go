package doctest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// top is the repository's root directory.
const top = "../../.."

// reasons are the values of needs=, which marks an example that a simulation cannot run.
var reasons = []string{"host", "guest", "cluster", "internet", "service", "newer-cli"}

// block is a fenced shell example.
type block struct {
	line  int    // of its first command
	needs string // why it is not run; empty if it is
	text  string
}

var (
	fence   = regexp.MustCompile("^( *)```(.*)$")
	command = regexp.MustCompile(`^\s*(sudo |\w+=\$\()?(aws|mica|bin/mica) [a-z]`)
)

// shellBlocks returns the shell examples of a page. It rejects commands that are written in a way that the test would not see.
func shellBlocks(page string) (blocks []block, err error) {
	var inside bool
	var indent string
	var shell *block
	for n, line := range strings.Split(page, "\n") {
		m := fence.FindStringSubmatch(line)
		switch {
		case m != nil && inside:
			if shell != nil {
				blocks = append(blocks, *shell)
			}
			inside, shell = false, nil
		case m != nil:
			inside, indent = true, m[1]
			language, option, _ := strings.Cut(m[2], " ")
			needs, marked := strings.CutPrefix(option, "needs=")
			if language == "" || (option != "" && (!marked || !slices.Contains(reasons, needs))) {
				return nil, fmt.Errorf("line %d: a code block needs a language, optionally followed by needs= and one of %v", n+1, reasons)
			}
			if language == "sh" {
				shell = &block{line: n + 2, needs: needs}
			}
		case shell != nil:
			shell.text += strings.TrimPrefix(line, indent) + "\n"
		case command.MatchString(line):
			return nil, fmt.Errorf("line %d: this command is outside an sh block", n+1)
		}
	}
	if inside {
		return nil, fmt.Errorf("a code block is not closed")
	}
	return blocks, nil
}

// script joins the runnable blocks, and keeps each command on the line that it has in the page.
func script(blocks []block) string {
	var text string
	for _, b := range blocks {
		if b.needs == "" {
			text += strings.Repeat("\n", b.line-1-strings.Count(text, "\n")) + b.text
		}
	}
	return text
}

// guides returns the pages whose examples are run.
func guides(t *testing.T) []string {
	t.Helper()
	pages, err := filepath.Glob(filepath.Join(top, "docs", "how-to", "*.md"))
	if err != nil || len(pages) == 0 {
		t.Fatalf("found no how-to guides: %v", err)
	}
	return append([]string{filepath.Join(top, "docs", "quickstart.md")}, pages...)
}

func blocksOf(t *testing.T, path string) []block {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	blocks, err := shellBlocks(string(text))
	if err != nil {
		t.Errorf("%s: %v", path, err)
	}
	return blocks
}

func TestExamplesAreMarked(t *testing.T) {
	count := map[string]int{}
	for _, path := range guides(t) {
		for _, b := range blocksOf(t, path) {
			count[b.needs]++
		}
	}
	t.Logf("blocks by what they need: %v", count)
	if count[""] < 40 {
		t.Errorf("only %d examples can be run", count[""])
	}
}

func TestShellBlocks(t *testing.T) {
	for _, c := range []struct{ page, script, problem string }{
		{page: "Text\n```sh\na\n```\n```sh needs=guest\nb\n```\n- Item\n  ```sh\n  c\n  ```\n```text\nd\n```", script: "\n\na\n\n\n\n\n\n\nc\n"},
		{page: "```sh needs=luck\na\n```", problem: "line 1: a code block needs"},
		{page: "```\na\n```", problem: "line 1: a code block needs"},
		{page: "Text\n\n    aws ec2 describe-vpcs", problem: "line 3: this command is outside"},
		{page: "```bash\nmica host list\n```", problem: "line 2: this command is outside"},
		{page: "```sh\na", problem: "not closed"},
	} {
		blocks, err := shellBlocks(c.page)
		if got := script(blocks); got != c.script || (err == nil) != (c.problem == "") || !strings.Contains(fmt.Sprint(err), c.problem) {
			t.Errorf("%q: got %q, %v; want %q, %q", c.page, got, err, c.script, c.problem)
		}
	}
}
