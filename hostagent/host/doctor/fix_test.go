package doctor

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// changesTheHost matches the programs with which a fix would change a host. Programs that only look, such as ss, may be named.
var changesTheHost = regexp.MustCompile(`\b(apt-get|apt|dnf|yum|modprobe|sysctl|systemctl|ufw|firewall-cmd|nft|semanage|` +
	`chmod|chgrp|chown|mkdir|sed|echo) [-\w%'/]|\bip6?tables -[AIP]|\bip (route|rule|link|addr) (add|set|del)`)

// allAdvice returns the texts of all fixes outside fix.go.
func allAdvice(t *testing.T) (texts []string) {
	for _, dir := range []string{".", "../topology", "../../../cmd/mica/daemon", "../../../cmd/mica/cli/doctor"} {
		files, err := filepath.Glob(dir + "/*.go")
		require.NoError(t, err)

		for _, file := range files {
			if strings.HasSuffix(file, "_test.go") || file == "fix.go" {
				continue
			}
			parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
			require.NoError(t, err)
			texts = append(texts, adviceIn(parsed)...)
		}
	}

	if len(texts) < 100 {
		t.Errorf("found only %d texts of advice", len(texts))
	}
	return texts
}

// A command in the text of a fix would be printed, and never run by a test. It belongs in fix.go.
func TestAdviceHasNoCommands(t *testing.T) {
	for _, text := range allAdvice(t) {
		if changesTheHost.MatchString(text) {
			t.Errorf("%s has a command: make it a Remedy", text)
		}
	}
}

// Advice can name a mica command, for which the operator chooses the arguments. Each mention needs its own test.
func TestAdvisedCommandsAreFollowed(t *testing.T) {
	var (
		advised   = regexp.MustCompile(`\bmica((?: [a-z][a-z-]*)+)`)
		onlyLooks = regexp.MustCompile(`^doctor| (list|ls|show|status|plan)$`)
		followed  = regexp.MustCompile(`FollowAdvice\(t, [^,]+, "([^"]+)"`)
	)

	tests := map[string]int{}
	files, err := filepath.Glob("../../../internal/test/*/*_test.go")
	require.NoError(t, err)
	for _, file := range files {
		source, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, m := range followed.FindAllStringSubmatch(string(source), -1) {
			tests[m[1]]++
		}
	}

	for _, text := range allAdvice(t) {
		for _, m := range advised.FindAllStringSubmatch(text, -1) {
			command := m[1][1:]
			tests[command]--
			if tests[command] < 0 && !onlyLooks.MatchString(command) {
				t.Errorf("no test runs mica %s for the advice %s: add a call of harness.CLI.FollowAdvice", command, text)
			}
		}
	}
}

// adviceIn returns the string literals that are assigned to a fix, or passed to a function that builds one.
func adviceIn(file *ast.File) (texts []string) {
	aboutFix := regexp.MustCompile(`^([fF]ix(es|[A-Z]\w*)?|\w*Advice|suggest|automate|verdict|warning|problem)$`)
	named := func(names ...ast.Expr) (yes bool) {
		for _, name := range names {
			if selector, ok := name.(*ast.SelectorExpr); ok {
				name = selector.Sel
			}
			ident, ok := name.(*ast.Ident)
			yes = yes || (ok && aboutFix.MatchString(ident.Name))
		}
		return yes
	}

	ast.Inspect(file, func(n ast.Node) bool {
		advice := false
		switch n := n.(type) {
		case *ast.AssignStmt:
			advice = named(n.Lhs...)
		case *ast.ValueSpec:
			advice = named(n.Names[0])
		case *ast.KeyValueExpr:
			advice = named(n.Key)
		case *ast.CallExpr:
			advice = named(n.Fun)
		}
		if advice {
			ast.Inspect(n, func(n ast.Node) bool {
				if literal, ok := n.(*ast.BasicLit); ok && literal.Kind == token.STRING {
					texts = append(texts, literal.Value)
				}
				return true
			})
		}
		return !advice
	})
	return texts
}

func TestQuote(t *testing.T) {
	for _, word := range []string{"/var/lib/mica", "/srv/my disks", "it's", "$(id)", "a(/.*)?", ""} {
		out, err := exec.Command("sh", "-c", "printf '[%s]' "+quote(word)).Output()
		if err != nil || string(out) != "["+word+"]" {
			t.Errorf("the shell reads %s as %s, %v", quote(word), out, err)
		}
	}
}

func TestBridgeFilterSuggestsNoModprobe(t *testing.T) {
	h := sick(t, nil, nil)
	expect(t, h.bridgeFilter(t.Context(), Config{}), Pass, "does not filter", "")
	h.loadBridgeFilter = func() error { return errExit }
	if c := h.bridgeFilter(t.Context(), Config{}); c.Status == Pass || c.apply != nil || c.FixKind() != "advice" {
		t.Errorf("%+v", c)
	}
}
