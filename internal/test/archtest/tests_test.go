package archtest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// switchCall matches what tells a test which kind of run it is in.
var switchCall = regexp.MustCompile(`testkit\.InGroup\(|testing\.Short\(\)|os\.Getenv\("MICA_[A-Z_]+"\) == ""|soaking\(\)|raceEnabled`)

// hiddenSkips returns the places in a file where a test or a case is left out without the test runner learning why.
func hiddenSkips(file *ast.File) (found []ast.Node) {
	for node := range ast.Preorder(file) {
		switch n := node.(type) {
		case *ast.CallExpr:
			call, ok := n.Fun.(*ast.SelectorExpr)
			if ok && slices.Contains([]string{"Skip", "Skipf", "SkipNow"}, call.Sel.Name) &&
				regexp.MustCompile(`(^|\.)(t|b|tb)$`).MatchString(types.ExprString(call.X)) {
				found = append(found, n)
			}
		case *ast.IfStmt:
			if len(n.Body.List) != 1 || !switchCall.MatchString(types.ExprString(n.Cond)) {
				continue
			}
			switch statement := n.Body.List[0].(type) {
			case *ast.BranchStmt:
				found = append(found, n)
			case *ast.ReturnStmt:
				if len(statement.Results) == 0 {
					found = append(found, n)
				}
			}
		}
	}
	return found
}

// TestNoHiddenSkips: only testkit may skip a test, and no test leaves out cases silently, depending on the kind of run.
func TestNoHiddenSkips(t *testing.T) {
	root, files := repo(t), token.NewFileSet()
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains([]string{"testkit", "testdata", "node_modules", "gen"}, d.Name()):
			return fs.SkipDir
		case !strings.HasSuffix(path, ".go"):
			return nil
		}
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for _, node := range hiddenSkips(file) {
			t.Errorf("%s: use testkit.Skip, testkit.NotShort or testkit.Long, in a subtest for a single case", files.Position(node.Pos()))
		}
		return nil
	})
	require.NoError(t, err)
}

func TestHiddenSkipsAreFound(t *testing.T) {
	for body, want := range map[string]int{
		`t.Skip("later")`:          1,
		`w.t.Skipf("%v", err)`:     1,
		`testkit.Skip(t, "needs")`: 0,
		`for range cases { if c.long && !testkit.InGroup(g) { continue } }`: 1,
		`if os.Getenv("MICA_SLOW") == "" { return }`:                        1,
		`if testing.Short() { rounds = 2 }`:                                 0,
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p\nfunc f() { "+body+" }", 0)
		require.NoError(t, err)
		if got := len(hiddenSkips(file)); got != want {
			t.Errorf("%s: %d found, want %d", body, got, want)
		}
	}
}
