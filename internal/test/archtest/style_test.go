package archtest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// TestOneThingOnEachLine checks every hand-written file, including tests and the files for other systems.
func TestOneThingOnEachLine(t *testing.T) {
	names := goFiles(t)
	if len(names) < 1000 {
		t.Fatalf("found only %d files", len(names))
	}

	for _, name := range names {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, name, nil, parser.ParseComments|parser.SkipObjectResolution)
		require.NoError(t, err)
		if ast.IsGenerated(file) {
			continue
		}

		for _, f := range styleFaults(file) {
			t.Errorf("%s: %s", files.Position(f.at), f.advice)
		}
	}
}

func TestStyleFaultsAreFound(t *testing.T) {
	for statement, want := range map[string]int{
		"if err := f(); err != nil {}":           0,
		"if v, ok := m[k]; ok {}":                0,
		"if p.n = f(); p.n > 1 {}":               0,
		"switch n := f(); { case n > 1: }":       0,
		"switch v := f(); v.(type) {}":           0,
		"x = (a && b) || c":                      0,
		"if f(); done {}":                        1,
		"if n++; n > 1 {}":                       1,
		"if p.state = done; p.kind == last {}":   1,
		"if a {} else if v := f(); ok { g(v) }":  1,
		"switch n := f(); kind { case 1: g(n) }": 1,
		"x = a && b || c && d":                   2,
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p; func _() { "+statement+" }", 0)
		require.NoError(t, err)
		if got := len(styleFaults(file)); got != want {
			t.Errorf("%s has %d faults, want %d", statement, got, want)
		}
	}
}

// goFiles returns the paths of all Go files outside testdata.
func goFiles(t *testing.T) (names []string) {
	t.Helper()
	require.NoError(t, filepath.WalkDir(repo(t), func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if slices.Contains([]string{".git", "node_modules", "testdata"}, d.Name()) && d.IsDir() {
			return fs.SkipDir
		}
		if strings.HasSuffix(path, ".go") {
			names = append(names, path)
		}
		return nil
	}))
	return names
}

type styleFault struct {
	at     token.Pos
	advice string
}

func styleFaults(file *ast.File) (faults []styleFault) {
	for n := range ast.Preorder(file) {
		if s := unrelatedStatement(n); s != nil {
			faults = append(faults, styleFault{s.Pos(), "the condition does not use this statement; put it on its own line"})
		}
		for _, e := range bareConjunctions(n) {
			faults = append(faults, styleFault{e.Pos(), "put parentheses around && inside ||"})
		}
	}
	return faults
}

// unrelatedStatement returns the first statement of an if or a switch, unless it sets something that a condition names.
func unrelatedStatement(n ast.Node) ast.Stmt {
	var first ast.Stmt
	var conditions []ast.Node
	switch n := n.(type) {
	case *ast.IfStmt:
		first = n.Init
		conditions = append(conditions, n.Cond)
	case *ast.TypeSwitchStmt:
		first = n.Init
		conditions = append(conditions, n.Assign)
	case *ast.SwitchStmt:
		first = n.Init
		if n.Tag != nil {
			conditions = append(conditions, n.Tag)
		}
		for _, clause := range n.Body.List {
			for _, e := range clause.(*ast.CaseClause).List {
				conditions = append(conditions, e)
			}
		}
	}

	assignment, ok := first.(*ast.AssignStmt)
	if !ok {
		return first
	}
	for _, target := range assignment.Lhs {
		if slices.ContainsFunc(conditions, func(c ast.Node) bool { return names(c, target) }) {
			return nil
		}
	}
	return first
}

// names reports whether an expression occurs in a condition.
func names(condition ast.Node, target ast.Expr) bool {
	for n := range ast.Preorder(condition) {
		if e, ok := n.(ast.Expr); ok && types.ExprString(e) == types.ExprString(target) {
			return true
		}
	}
	return false
}

// bareConjunctions returns the operands of || that are an && without parentheses.
func bareConjunctions(n ast.Node) (bare []ast.Expr) {
	or, ok := n.(*ast.BinaryExpr)
	if !ok || or.Op != token.LOR {
		return nil
	}

	for _, operand := range []ast.Expr{or.X, or.Y} {
		if and, ok := operand.(*ast.BinaryExpr); ok && and.Op == token.LAND {
			bare = append(bare, and)
		}
	}
	return bare
}
