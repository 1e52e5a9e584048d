package doctor

import (
	"go/ast"
	"go/parser"
	"go/token"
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

// A command in the text of a fix would be printed, and never run by a test. It belongs in fix.go.
func TestAdviceHasNoCommands(t *testing.T) {
	found := 0
	for _, dir := range []string{".", "../topology", "../../../internal/daemon", "../../../internal/cli/doctor"} {
		files, err := filepath.Glob(dir + "/*.go")
		require.NoError(t, err)

		for _, file := range files {
			if strings.HasSuffix(file, "_test.go") || file == "fix.go" {
				continue
			}
			parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
			require.NoError(t, err)
			for _, text := range adviceIn(parsed) {
				found++
				if changesTheHost.MatchString(text) {
					t.Errorf("%s: %s has a command: make it a Remedy", file, text)
				}
			}
		}
	}
	if found < 100 {
		t.Errorf("found only %d texts of advice", found)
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
			yes = yes || ok && aboutFix.MatchString(ident.Name)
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
