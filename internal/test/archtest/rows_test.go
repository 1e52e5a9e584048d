package archtest

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"

	gopackages "golang.org/x/tools/go/packages"
)

// comparingFunctions apply == to the elements of their first argument.
var comparingFunctions = []string{"slices.Contains", "slices.Index", "slices.Equal", "slices.Compact"}

// comparedType returns the type whose values a node compares with each other, or nil.
func comparedType(info *types.Info, n ast.Node) types.Type {
	switch n := n.(type) {
	case *ast.BinaryExpr:
		if (n.Op == token.EQL || n.Op == token.NEQ) && !info.Types[n.X].IsNil() && !info.Types[n.Y].IsNil() {
			return info.TypeOf(n.X)
		}
	case *ast.SwitchStmt:
		return info.Types[n.Tag].Type
	case *ast.MapType:
		return info.TypeOf(n.Key)
	case *ast.CallExpr:
		if slices.Contains(comparingFunctions, types.ExprString(n.Fun)) {
			if s, ok := info.TypeOf(n.Args[0]).Underlying().(*types.Slice); ok {
				return s.Elem()
			}
		}
	}
	return nil
}

// Two reads of a row return the same pointer only while the row stays in the store's cache. In a small test it almost always does.
func TestRowsAreNotComparedByAddress(t *testing.T) {
	mode := gopackages.NeedName | gopackages.NeedTypes | gopackages.NeedSyntax | gopackages.NeedTypesInfo
	loaded, err := gopackages.Load(&gopackages.Config{Mode: mode}, Module+"/controlplane/...", Module+"/cmd/mica/daemon", "./testdata/rows")
	if err != nil || gopackages.PrintErrors(loaded) > 0 {
		t.Fatalf("load the packages: %v", err)
	}

	examples := 0
	for _, p := range loaded {
		for _, file := range p.Syntax {
			for n := range ast.Preorder(file) {
				switch of := comparedType(p.TypesInfo, n); {
				case of == nil || !strings.HasPrefix(of.String(), "*"+Module+"/controlplane/state/model."):
				case strings.HasSuffix(p.PkgPath, "/testdata/rows"):
					examples++
				default:
					t.Errorf("%s compares rows by address; compare their keys", p.Fset.Position(n.Pos()))
				}
			}
		}
	}
	if examples != 4 {
		t.Errorf("found %d of the 4 faults in testdata/rows", examples)
	}
}
